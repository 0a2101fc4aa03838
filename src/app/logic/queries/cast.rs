//! Carries a puzzle's node icons and card rows to other screens. They are stored as comments at the end of
//! the program, so that links and reloads preserve them.
//!
//! Each node, in order, has a line `// card: NAME (ICON) = ROW, ROW`. The icon and rows are optional. A line
//! `// harm: WORDS` holds the short label that the puzzle draws for the failure.

use lightcone_course::lesson::puzzle::{Card, ICONS};
use lightcone_course::scenes::sandbox;
use lightcone_diagram::{Spotlight, Staging};
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::{Engine, EventKind, Trace};

use crate::Model;
use crate::logic::queries::subject::Subject;

const CARD: &str = "// card: ";
const HARM: &str = "// harm: ";

/// Appends display settings to `program` as comments. Each node gets a `// card:` line with its icon and
/// visible state fields. `harm` is a short label for the program's failure, written as a `// harm:` line.
pub(crate) fn write(program: &str, cards: &[Card], harm: Option<&str>, trace: &Trace) -> String {
    let mut text = [program.trim_end(), "\n\n"].concat();
    for (node, card) in NodeId::first(trace.nodes()).zip(cards) {
        text.extend([CARD, trace.name(node)]);
        text.extend(card.icon.iter().flat_map(|icon| [" (", icon, ")"]));
        text.extend(card.rows.iter().map(|rows| [" = ", &rows.join(", ")].concat()));
        text.push('\n');
    }
    text.extend(harm.into_iter().flat_map(|harm| [HARM, harm, "\n"]));
    text
}

/// Returns `program` without the cards that [`write()`] has appended.
pub(crate) fn strip(program: &str) -> String {
    match program.split_once(CARD) {
        Some((own, _)) => [own.trim_end(), "\n"].concat(),
        None => program.to_owned(),
    }
}

/// Parses each node's icon and visible state fields from the `// card:` comments in `program`. These comments
/// are added when a program is carried over from a puzzle or lesson.
pub(crate) fn read(program: &str) -> Vec<Card> {
    let card = |line: &str| {
        let (who, rows) = line.split_once('=').map_or((line, None), |(who, rows)| (who, Some(rows)));
        let icon = who.split(['(', ')']).nth(1).and_then(|name| ICONS.iter().copied().find(|it| *it == name));
        Card { icon, rows: rows.map(|rows| rows.split(',').map(|row| row.trim().to_owned()).collect()) }
    };
    program.lines().filter_map(|line| line.strip_prefix(CARD)).map(card).collect()
}

/// Returns each node's icon and visible state fields, as declared in the comments of the current sandbox
/// program.
pub(crate) fn of(model: &Model) -> Vec<Card> {
    model.program().filter(|_| Subject::of(model).own_program().is_some()).map_or_else(Vec::new, read)
}

/// Returns each node's icon and visible state fields, as configured for the lesson step's `cluster` view.
/// They are reused when the lesson's program appears on the Lab screen or in a space-time diagram.
pub(crate) fn of_step(model: &Model) -> Vec<Card> {
    let is_elsewhere = !model.is_guided() || model.instrument().is_none();
    let is_of_lesson = is_elsewhere && model.program().is_some() && Subject::of(model).has_steps();
    let spec = match model.run_kind().picture() {
        Some(picture) => picture.instrument.as_ref(),
        None if is_of_lesson => model.guide().picture().and_then(|it| it.instrument.as_ref()),
        None => None,
    };
    let Some(spec) = spec.filter(|spec| spec.option("icons").is_some()) else { return Vec::new() };
    let listed = |option: &str| {
        let lists = spec.options.iter().filter(|(name, _)| name == option);
        Vec::from_iter(lists.flat_map(|(_, list)| list.split(',')).map(str::trim))
    };
    let (seats, icons) = (listed("seats"), listed("icons"));
    let card = |node| {
        let seat = seats.iter().position(|name| *name == model.name(node));
        let name = seat.and_then(|seat| icons.get(seat).or(icons.last()));
        let rows = (!spec.fields.is_empty()).then(|| spec.fields.clone());
        Card { icon: ICONS.iter().find(|icon| Some(*icon) == name).copied(), rows }
    };
    NodeId::first(model.trace().nodes()).map(card).collect()
}

/// Returns whether the Lab screen shows a run carried over from a puzzle. No code editor is visible then, so
/// messages should not cite line numbers.
pub(crate) fn is_in_lab(model: &Model) -> bool {
    !model.is_guided() && !of(model).is_empty()
}

/// Returns the short failure label of a puzzle run that was opened on the Lab screen. Returns `None` once the
/// user has changed the run, because it may then fail differently.
pub(crate) fn harm(model: &Model) -> Option<&str> {
    let is_own_run = !model.is_guided() && model.history().branches().len() == 1;
    model.program().filter(|_| is_own_run)?.lines().find_map(|line| line.strip_prefix(HARM))
}

/// Returns the message of the failed assertion, without its line number.
pub(crate) fn failure(engine: &Engine) -> Option<String> {
    let (_, halt) = engine.halt()?;
    let says = sandbox::strip_assert_boilerplate(&halt.label);
    Some(says.split_once(&format!(" {}: ", halt.line)).map_or(says.as_str(), |(_, what)| what).to_owned())
}

/// Returns the state fields to display, as `(node name, field names)`, for each node whose entry in `cards`
/// lists them.
pub(crate) fn rows(cards: &[Card], trace: &Trace) -> Vec<(String, Vec<String>)> {
    let named = NodeId::first(trace.nodes()).zip(cards);
    named.filter_map(|(node, card)| Some((trace.name(node).to_owned(), card.rows.clone()?))).collect()
}

/// Adds a puzzle's node icons from `cards` to the nodes' state panels. Also marks the nodes affected by the
/// program's failure.
pub(crate) fn decorate(staging: &mut Staging<'_>, cards: &[Card], engine: &Engine) {
    for (view, card) in staging.cards.iter_mut().zip(cards) {
        card.icon.into_iter().for_each(|icon| view.set_emblem(icon));
    }
    if !cards.is_empty() {
        staging.victims = victims(engine);
    }
}

/// Returns the nodes mentioned by the failed assertion in order, or else the node that acted last.
fn victims(engine: &Engine) -> Vec<NodeId> {
    let (trace, Some((failure, halt))) = (engine.trace(), engine.halt()) else { return Vec::new() };
    let mut named = named_in(&halt.label, trace);
    if named.is_empty() {
        named.extend(trace.events().rfind(|event| *event < failure).map(|event| trace.node(event)));
    }
    named
}

/// Returns the nodes mentioned in `sentence`, ordered by their last mention.
pub(crate) fn named_in(sentence: &str, trace: &Trace) -> Vec<NodeId> {
    let words =
        |text: &str| format!(" {} ", text.to_lowercase().replace(|it: char| !it.is_alphanumeric(), " "));
    let (sentence, nodes) = (words(sentence), NodeId::first(trace.nodes()));
    let mut named = Vec::from_iter(
        nodes.filter_map(|node| Some((sentence.rfind(&words(trace.shown_name(node)))?, node))),
    );
    named.order_by_key(|(place, _)| *place);
    named.into_iter().map(|(_, node)| node).collect()
}

/// Highlights and labels every message of a failed puzzle run, as the puzzle screen does, along with the
/// local events that show the cause.
pub(crate) fn failure_spotlight(engine: &Engine) -> Option<Spotlight> {
    let (trace, (failure, _)) = (engine.trace(), engine.halt()?);
    let events = || trace.events().filter(|event| *event != failure);
    let notes = Vec::from_iter(events().filter(|event| trace.kind(*event) == EventKind::Local));
    Some(Spotlight {
        subjects: notes.clone(),
        messages: trace.message_ids().collect(),
        events: events().collect(),
        tags: notes.iter().map(|note| (*note, trace.spoken_label(*note))).collect(),
        named_events: notes,
        dims: true,
        is_sparse: true,
        labels_all: true,
        ..Spotlight::default()
    })
}
