//! Removes the labels of routine messages and events, so that the others stand out.

use lightcone_diagram::{Spotlight, View};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Engine, EventKind};

/// Keeps only the first label of each of `words` among the events `shown`. An event keeps its label if it is selected
/// or named, or if its node did something else in the same turn.
pub(super) fn label_only_first(
    engine: &Engine,
    words: &[&str],
    shown: &[EventId],
    view: &View,
    light: &mut Spotlight,
) {
    let trace = engine.trace();
    let mut seen = Vec::new();
    for turn in shown.chunk_by(|one, other| trace.turn_of(*one) == trace.turn_of(*other)) {
        let deeds = turn.iter().filter(|it| matches!(trace.kind(**it), EventKind::Local | EventKind::Decide));
        let is_selected = view.selected_event().is_some_and(|it| trace.turn_of(it) == trace.turn_of(turn[0]));
        let is_plain = deeds.count() == 1 && !is_selected;
        for &event in turn {
            let word = trace.label_word(event);
            if !words.contains(&word)
                || trace.kind(event) == EventKind::Receive
                || engine.is_agent(trace.node(event))
            {
                continue;
            }
            if !seen.contains(&word) {
                seen.push(word);
            } else if let Some(message) = trace.message(event) {
                light.unlabelled.insert(message);
            } else if is_plain && !light.named_events.contains(&event) {
                light.tags.entry(event).or_default();
            }
        }
    }
}
