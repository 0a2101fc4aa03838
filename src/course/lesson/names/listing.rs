//! All that a lesson can name in a run, as it would write it. `lightcone list SCENE` and the Lab show this.

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Dial, Engine, EventKind};
use lightcone_faults as faults;
use lightcone_words::{in_english, numbers_as_placeholders, say, translate};

use super::{Names, chips, known_rows};
use crate::lesson::quantity::value_of;
use crate::scenes::RunSpec;

/// How many turns of the run are looked at.
const MAX_TURNS: u64 = 20_000;

/// A row of a listing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    /// What a lesson writes.
    pub written: String,
    /// Other ways to write it, or other values.
    pub also: Vec<String>,
    /// What it is, in the language in use; may be empty.
    pub about: String,
}

/// The names of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Listing {
    /// The nodes, with their ids.
    pub nodes: Vec<Name>,
    /// Each kind of event at its first node, with a whole label and the program's word. Arrivals are left out.
    pub events: Vec<Name>,
    /// The scene's labels that no event of this run has: states, and events under other settings.
    pub labels: Vec<Name>,
    /// The rows of each card, as for `cards`.
    pub cards: Vec<Name>,
    /// The dials of the scene and of the broken assumptions, as for `set`, with their choices or their ends.
    pub dials: Vec<Name>,
    /// The assumptions, as for `set`.
    pub assumptions: Vec<Name>,
    /// The claims, as for `shows`.
    pub claims: Vec<Name>,
}

fn name(written: String, mut also: Vec<String>, about: &'static str) -> Name {
    also.retain(|other| !written.contains(other) || !other.starts_with('"') && written != *other);
    also.dedup();
    Name { written, also, about: translate(about).to_owned() }
}

impl Listing {
    /// Plays a run, and lists its names.
    pub fn of(run: &RunSpec) -> Self {
        let (names, mut engine, mut all) = (Names::of(run), run.start(), Self::default());
        for (place, card) in in_english(|| engine.cards(TrueTime::ZERO)).iter().enumerate() {
            let Some((_, id)) = names.nodes.get(place) else { break };
            let node = names.written_node(place);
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

/// The rows of events, each with the text on its arrow.
fn events(names: &Names, engine: &Engine) -> Vec<(Name, Option<String>)> {
    let (trace, mut seen, mut rows) = (engine.trace(), Vec::new(), Vec::new());
    for event in trace.events() {
        let (kind, word, node) = (trace.kind(event), trace.label_word(event), trace.node(event).index());
        // A program may write a measured time into its word.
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

/// A dial's value with its unit, if a lesson reads that back exactly.
fn value(dial: &Dial, value: i64) -> String {
    let shown = dial.show(value);
    if dial.choices.is_empty() && value_of(dial, "", &shown) == Ok(value) { shown } else { dial.write(value) }
}
