//! Finds the writes that replicas lost, and classifies each by its causal relation to the surviving writes.
//!
//! Must not depend on how the replicas resolve conflicts, so it ignores timestamps.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::author::WRITE;
use lightcone_programs::replica::{IGNORED, KEPT, REPLACED};

use crate::scenes::Evidence;

/// The causal relation between a discarded write and the surviving writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The discarded write was causally later than a surviving write.
    ToItsCause,
    /// The discarded write was concurrent with all surviving writes.
    ToAConcurrent,
}

/// A write that a replica discarded although no causally later write replaced it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Loss {
    /// The event at which the replica discarded the write.
    pub(super) at: EventId,
    /// The number of the discarded write.
    pub(super) write: u32,
    /// How the discarded write relates causally to the surviving writes.
    pub(super) kind: Kind,
}

/// Returns the writes lost at `replicas`, in chronological order.
pub(super) fn losses(run: &Evidence<'_>, replicas: &[NodeId]) -> Vec<Loss> {
    let trace = run.trace();
    let written = writes(trace);
    let mut held: Vec<BTreeSet<u32>> = vec![BTreeSet::new(); trace.nodes()];
    let mut found = Vec::new();
    for event in trace.events().filter(|&event| trace.kind(event) == EventKind::Local) {
        let (node, Some(write)) = (trace.node(event), trace.label_number(event)) else { continue };
        if !replicas.contains(&node) {
            continue;
        }
        let held = &mut held[node.index()];
        match trace.label_word(event) {
            KEPT => {
                held.insert(write);
                continue;
            }
            REPLACED => drop(held.remove(&write)),
            IGNORED => {}
            _ => continue,
        }
        if let Some(kind) = classify_loss(run, &written, write, held) {
            found.push(Loss { at: event, write, kind });
        }
    }
    found
}

/// Maps each write's number to the event at which the write was issued.
fn writes(trace: &Trace) -> BTreeMap<u32, EventId> {
    let is_write =
        |&event: &EventId| trace.kind(event) == EventKind::Local && trace.label_word(event) == WRITE;
    let mut written = BTreeMap::new();
    for event in trace.events().filter(is_write) {
        if let Some(write) = trace.label_number(event) {
            written.entry(write).or_insert(event);
        }
    }
    written
}

/// Classifies the discarded write `gone` relative to the surviving writes. Returns `None` if a causally later
/// write correctly replaced it.
fn classify_loss(
    run: &Evidence<'_>,
    written: &BTreeMap<u32, EventId>,
    gone: u32,
    stayed: &BTreeSet<u32>,
) -> Option<Kind> {
    let gone = *written.get(&gone)?;
    let stayed: Vec<EventId> = stayed.iter().filter_map(|write| written.get(write).copied()).collect();
    if stayed.iter().any(|&other| run.is_before(gone, other)) {
        return None;
    }
    let is_after = stayed.iter().any(|&other| run.is_before(other, gone));
    Some(if is_after { Kind::ToItsCause } else { Kind::ToAConcurrent })
}

/// Returns the event at which write number `write` was issued.
pub(super) fn write_of(trace: &Trace, write: u32) -> Option<EventId> {
    trace.events().find(|&event| {
        trace.kind(event) == EventKind::Local
            && trace.label_word(event) == WRITE
            && trace.label_number(event) == Some(write)
    })
}
