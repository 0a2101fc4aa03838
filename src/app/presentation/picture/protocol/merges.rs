//! Works out the latest merge of a protocol whose bands and messages are vectors, such as the CRDT counter.

use lightcone_diagram::{KeyState, Spotlight};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Engine, EventKind};
use lightcone_words::say;

/// Labels the latest arrival among the events `shown` with the two vectors that it merged, and the result. An arrival
/// that the node ignored gets no label.
pub(super) fn label_latest(
    engine: &Engine,
    states: &[KeyState],
    shown: &[EventId],
    is_narrow: bool,
    light: &mut Spotlight,
) {
    let trace = engine.trace();
    let Some(&event) = shown.iter().rfind(|it| trace.kind(**it) == EventKind::Receive) else { return };
    let band_before = |end: usize| {
        let state = states.iter().rfind(|it| it.node == trace.node(event) && it.events.start < end)?;
        vector(state.labels.first()?)
    };
    if let (Some(own), Some(merged)) = (band_before(event.index()), band_before(event.index() + 1))
        && let (Some(message), Some(payload)) = (trace.message(event), trace.received_payload(event))
        && let Some(theirs) = engine.chip(message, payload).and_then(|chip| vector(&chip.text))
        && own.len() == theirs.len()
        && own.iter().zip(&theirs).map(|(one, other)| one.max(other)).eq(&merged)
    {
        let comma = if is_narrow { "," } else { ", " };
        let [own, theirs, merged] = [own, theirs, merged].map(|it| format!("{it:?}").replace(", ", comma));
        light.tags.entry(event).or_insert_with(|| say!("crdt.merge", own, theirs, merged));
    }
}

/// Parses the vector at the end of a label such as `State [1, 0, 1]`.
fn vector(label: &str) -> Option<Vec<u64>> {
    let (_, entries) = label.strip_suffix(']')?.rsplit_once('[')?;
    entries.split(", ").map(|entry| entry.parse().ok()).collect()
}
