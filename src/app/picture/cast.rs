//! A puzzle's cast in other screens. It travels as comments at the end of the program, so that links and reloads keep it.
//!
//! Each line is `// card: NAME (ICON) = ROW, ROW`, in the order of the nodes. The icon and the rows may be missing.
//! A line `// harm: WORDS` has the few words that the board draws for the failure.

use lightcone_course::lesson::puzzle::{Card, ICONS};
use lightcone_course::scenes::sandbox;
use lightcone_diagram::{Spotlight, Staging};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Engine, EventKind, Trace};

use crate::Model;
use crate::subject::Subject;

const CARD: &str = "// card: ";
const HARM: &str = "// harm: ";

/// A program with the cards of the nodes in a trace, and with the words for its harm.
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

/// The cards in a program; none if it did not come from a puzzle.
pub(crate) fn read(program: &str) -> Vec<Card> {
    let card = |line: &str| {
        let (who, rows) = line.split_once('=').map_or((line, None), |(who, rows)| (who, Some(rows)));
        let icon = who.split(['(', ')']).nth(1).and_then(|name| ICONS.iter().copied().find(|it| *it == name));
        Card { icon, rows: rows.map(|rows| rows.split(',').map(|row| row.trim().to_owned()).collect()) }
    };
    program.lines().filter_map(|line| line.strip_prefix(CARD)).map(card).collect()
}

/// The cards in a model's own program.
pub(crate) fn of(model: &Model) -> Vec<Card> {
    model.program().filter(|_| Subject::of(model).own_program().is_some()).map_or_else(Vec::new, read)
}

/// In the Lab and a step's lanes, the icons and rows that a step's `cluster` gives to the nodes of the lesson's program.
pub(crate) fn of_step(model: &Model) -> Vec<Card> {
    let is_elsewhere = !model.is_guided() || model.instrument().is_none();
    let is_of_lesson = is_elsewhere && model.program().is_some() && Subject::of(model).has_steps();
    let spec = model.guide().staging().filter(|_| is_of_lesson).and_then(|it| it.instrument.as_ref());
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

/// Whether the Lab shows a puzzle's run. There is no editor then, to which a line's number could point.
pub(crate) fn is_in_lab(model: &Model) -> bool {
    !model.is_guided() && !of(model).is_empty()
}

/// The board's words for the failure, while the Lab shows the game's own run. Another run may fail differently.
pub(crate) fn harm(model: &Model) -> Option<&str> {
    let is_own_run = !model.is_guided() && model.history().branches().len() == 1;
    model.program().filter(|_| is_own_run)?.lines().find_map(|line| line.strip_prefix(HARM))
}

/// What a failed assertion says, without its line.
pub(crate) fn failure(engine: &Engine) -> Option<String> {
    let (_, halt) = engine.halt()?;
    let says = sandbox::own_words(&halt.label);
    Some(says.split_once(&format!(" {}: ", halt.line)).map_or(says.as_str(), |(_, what)| what).to_owned())
}

/// The rows that the cards pick, by the names of the nodes.
pub(super) fn rows(cards: &[Card], trace: &Trace) -> Vec<(String, Vec<String>)> {
    let named = NodeId::first(trace.nodes()).zip(cards);
    named.filter_map(|(node, card)| Some((trace.name(node).to_owned(), card.rows.clone()?))).collect()
}

/// Gives the cards their icons, and puts a harm on its victims.
pub(super) fn dress(staging: &mut Staging<'_>, cards: &[Card], engine: &Engine) {
    for (view, card) in staging.cards.iter_mut().zip(cards) {
        card.icon.into_iter().for_each(|icon| view.set_emblem(icon));
    }
    if !cards.is_empty() {
        staging.victims = victims(engine);
    }
}

/// The nodes that a failed assertion names, in its order, or else the node that acted last.
fn victims(engine: &Engine) -> Vec<NodeId> {
    let (trace, Some((failure, halt))) = (engine.trace(), engine.halt()) else { return Vec::new() };
    let mut named = named_in(&halt.label, trace);
    if named.is_empty() {
        named.extend(trace.events().rfind(|event| *event < failure).map(|event| trace.node(event)));
    }
    named
}

/// The nodes that a sentence names, in its order.
pub(crate) fn named_in(sentence: &str, trace: &Trace) -> Vec<NodeId> {
    let words =
        |text: &str| format!(" {} ", text.to_lowercase().replace(|it: char| !it.is_alphanumeric(), " "));
    let (sentence, nodes) = (words(sentence), NodeId::first(trace.nodes()));
    let mut named = Vec::from_iter(
        nodes.filter_map(|node| Some((sentence.rfind(&words(trace.shown_name(node)))?, node))),
    );
    named.sort_by_key(|(place, _)| *place);
    named.into_iter().map(|(_, node)| node).collect()
}

/// Lights and labels every message of a failed game, as its board does, and the notes that mark the cause.
pub(super) fn light(engine: &Engine) -> Option<Spotlight> {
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
