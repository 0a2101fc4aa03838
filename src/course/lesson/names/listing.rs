//! Lists everything in a run that a lesson can refer to, in lesson syntax. `lightcone list SCENE` and the Lab
//! display this.

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Dial, Engine, EventKind};
use lightcone_faults as faults;
use lightcone_words::{in_english, numbers_as_placeholders, say, translate};

use super::{Names, chips, known_rows};
use crate::lesson::syntax::quantity::parse_dial_value;
use crate::scenes::RunSpec;

/// The maximum number of engine turns executed to collect a run's event labels.
const MAX_TURNS: u64 = 20_000;

/// One item that a lesson can refer to, such as a node, an event or a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    /// The text to write in a lesson to refer to this item.
    pub written: String,
    /// Alternative spellings of the item, or its other possible values.
    pub also: Vec<String>,
    /// A description of the item in the current language. May be empty.
    pub about: String,
}

/// Everything in a run that a lesson can refer to by name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Listing {
    /// The nodes' display names, with their IDs as alternatives.
    pub nodes: Vec<Name>,
    /// The run's distinct events other than receives, written as `KIND "LABEL" at NODE` for their first
    /// occurrence. Each also lists a complete example label and the program's own label.
    pub events: Vec<Name>,
    /// The scene's remaining labels, which no event in this run has. They name node states, or events that
    /// occur only with other settings.
    pub labels: Vec<Name>,
    /// The rows of each node's state panel, in the syntax of the `cards` key.
    pub cards: Vec<Name>,
    /// The parameters (dials) of the scene and its enabled faults, in the syntax of the `set` key, with their
    /// choices or ranges.
    pub dials: Vec<Name>,
    /// Each network assumption with its state (`held` or `broken`), in the syntax of the `set` key.
    pub assumptions: Vec<Name>,
    /// The scene's claims, in the syntax of the `shows` key.
    pub claims: Vec<Name>,
}

fn name(written: String, mut also: Vec<String>, about: &'static str) -> Name {
    also.retain(|other| !written.contains(other) || !other.starts_with('"') && written != *other);
    also.dedup();
    Name { written, also, about: translate(about).to_owned() }
}

impl Listing {
    /// Executes `run`, and lists everything in it that a lesson can refer to.
    pub fn of(run: &RunSpec) -> Self {
        let (names, mut engine, mut all) = (Names::of(run), run.start(), Self::default());
        for (index, card) in in_english(|| engine.cards(TrueTime::ZERO)).iter().enumerate() {
            let Some((_, id)) = names.nodes.get(index) else { break };
            let node = names.written_node(index);
            all.nodes.push(name(node.to_owned(), vec![id.clone()], card.job.unwrap_or_default()));
            let labels: Vec<&str> = card.rows.iter().map(|row| row.label.as_str()).collect();
            let rows: Vec<String> =
                known_rows(&labels, card.is_verbatim).into_iter().map(|it| it.0).collect();
            if !rows.is_empty() {
                all.cards.push(name(format!("{node} {}", rows.join(", ")), Vec::new(), ""));
            }
        }
        while engine.turns() < MAX_TURNS && engine.step().is_ok() {}
        let trace = engine.trace();
        for (event, chip) in in_english(|| events(&names, &engine)) {
            all.events
                .push(Name { about: chip.map_or(String::new(), |chip| say!("names.chip", chip)), ..event });
        }
        for (written, id) in names.known() {
            let label = name(format!("\"{written}\""), vec![format!("\"{id}\"")], "");
            if !all.labels.contains(&label) && trace.events().all(|event| trace.label_word(event) != id) {
                all.labels.push(label);
            }
        }
        let settings = run.all_settings();
        let mut owners = vec![(run.scene.id, run.scene.dials)];
        for fault in faults::ALL {
            let is_held = settings.assume.get(fault.id) != Some(&false);
            let written = format!("{} = {}", fault.id, if is_held { "held" } else { "broken" });
            all.assumptions.push(name(written, Vec::new(), fault.assumption));
            owners.extend((!is_held).then_some((fault.id, fault.dials)));
        }
        for (owner, dials) in owners {
            for dial in dials {
                let values = match dial.choices {
                    [] => vec![format!("{} … {}", value(dial, dial.least), value(dial, dial.most))],
                    choices => choices.iter().map(|choice| choice.id.to_owned()).collect(),
                };
                let written = format!("{owner}.{} = {}", dial.id, value(dial, settings.dial(owner, dial)));
                all.dials.push(name(written, values, dial.title));
            }
        }
        let claims = run.scene.claims.iter();
        all.claims = claims.map(|it| name(format!("{} holds", it.id), Vec::new(), it.says)).collect();
        all
    }
}

/// Lists the distinct events in the trace, as (name, arrow text). The arrow text is what the diagram draws on
/// the event's message, and is given only if it differs from the label.
fn events(names: &Names, engine: &Engine) -> Vec<(Name, Option<String>)> {
    let (trace, mut seen, mut rows) = (engine.trace(), Vec::new(), Vec::new());
    for event in trace.events() {
        let (kind, word, node) = (trace.kind(event), trace.label_word(event), trace.node(event).index());
        // Ignore numbers when deduplicating, because a label may contain a measured time.
        let key = (kind, numbers_as_placeholders(word).0);
        if kind == EventKind::Receive || node >= names.nodes.len() || seen.contains(&key) {
            continue;
        }
        seen.push(key);
        let label = if word.is_empty() { String::new() } else { format!(" \"{}\"", names.written(word)) };
        let (whole, own) = (trace.spoken_label(event), trace.label(event));
        let whole = if names.label(&whole) == own { whole } else { String::new() };
        let also = [whole.as_str(), word].into_iter().filter(|it| !it.is_empty() && !it.contains('{'));
        let written = format!("{}{label} at {}", kind.name(), names.written_node(node));
        rows.push((
            name(written, also.map(|it| format!("\"{it}\"")).collect(), ""),
            chips::text(engine, event),
        ));
    }
    rows
}

/// Formats a parameter value with its unit if that parses back exactly, and in raw form otherwise.
fn value(dial: &Dial, value: i64) -> String {
    let shown = dial.show(value);
    if dial.choices.is_empty() && parse_dial_value(dial, "", &shown) == Ok(value) {
        shown
    } else {
        dial.write(value)
    }
}
