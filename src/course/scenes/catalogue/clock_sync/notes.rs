//! Matches the notes stored on the satellites with the observation events in the trace. Must not check their
//! correctness.

use std::collections::BTreeMap;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::gossip::{Gossiper, Note, OBSERVES};

use crate::scenes::Evidence;

/// An event at which a satellite observed something, together with the timestamped record (note) that the
/// satellite made of it.
#[derive(Clone, Debug)]
pub(super) struct Observation {
    pub(super) event: EventId,
    pub(super) node: NodeId,
    pub(super) note: Note,
}

/// Returns the events at which satellites observed something, in trace order. An event is omitted if no
/// running satellite still has a record (note) of it.
pub(super) fn observations(run: &Evidence<'_>) -> Vec<Observation> {
    let trace = run.trace();
    let mut notes: BTreeMap<(NodeId, u32), Note> = BTreeMap::new();
    for memory in memories(run) {
        for (node, of_node) in (0..).map(NodeId).zip(memory) {
            notes.extend((1..).zip(of_node).map(|(nth, note)| ((node, nth), note.clone())));
        }
    }
    let observed = trace.events().filter(|&event| is_observation(trace, event)).filter_map(|event| {
        let node = trace.node(event);
        let note = notes.remove(&(node, trace.label_number(event)?))?;
        Some(Observation { event, node, note })
    });
    observed.collect()
}

/// Returns whether every satellite has a note of every observation.
pub(super) fn has_all_notes_everywhere(run: &Evidence<'_>) -> bool {
    let memories = memories(run);
    let trace = run.trace();
    let observed = trace.events().filter(|&event| is_observation(trace, event)).count();
    let count = |memory: &[Vec<Note>]| memory.iter().map(Vec::len).sum::<usize>();
    memories.len() == run.engine.setup().nodes.len()
        && memories.iter().all(|memory| count(memory) == observed)
}

fn is_observation(trace: &Trace, event: EventId) -> bool {
    trace.kind(event) == EventKind::Local && trace.label_word(event) == OBSERVES
}

/// Returns the records of observations (notes) that each running satellite has stored. Within each
/// satellite's slice, entry `i` holds the notes that originated at node `i`.
fn memories<'a>(run: &Evidence<'a>) -> Vec<&'a [Vec<Note>]> {
    // Agents such as attackers are numbered after the scene's own nodes, and have no notes.
    let nodes = NodeId::first(run.engine.setup().nodes.len());
    nodes.filter_map(|node| run.state::<Gossiper>(node)).map(Gossiper::notes).collect()
}
