//! Serialises everything that a node has observed, so that two runs can be compared from the node's point of
//! view.
//!
//! A node can distinguish two runs only if its local histories differ. Must not depend on which runs are
//! compared.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};

/// Serialises everything that `node` observed before the event `end`, or in the whole run if `end` is `None`.
///
/// Each event contributes its kind, its label and the node's two clock readings. A message adds the peer, and
/// the payload as sent or received. If `end` is `None`, the node's log lines follow.
///
/// The history excludes true time and the simulator's event and message IDs. It also excludes what a node
/// cannot notice: crashes, pauses and clock adjustments. Restarts and later clock readings are included.
pub fn local_history(trace: &Trace, node: NodeId, end: Option<EventId>) -> Vec<u8> {
    history_with(trace, node, end, |other| other.0)
}

/// Serialises a node's local history, with peers renumbered by `called`. This allows comparing the histories
/// of two nodes that have different neighbours.
pub fn history_with(
    trace: &Trace,
    node: NodeId,
    end: Option<EventId>,
    called: impl Fn(NodeId) -> u16,
) -> Vec<u8> {
    let mut bytes = Vec::new();
    let end_or_len = end.map_or(trace.len(), EventId::index);
    let own = trace.events().take(end_or_len).filter(|&event| trace.node(event) == node);
    for event in own.filter(|&event| trace.kind(event).is_noticed()) {
        bytes.push(trace.kind(event) as u8);
        put(&mut bytes, trace.label(event).as_bytes());
        bytes.extend(trace.wall(event).0.to_le_bytes());
        bytes.extend(trace.monotonic(event).0.to_le_bytes());
        let Some(message) = trace.message(event) else { continue };
        let (other, payload) = match trace.kind(event) {
            EventKind::Receive => (trace.sender(message), trace.received_payload(event).unwrap_or_default()),
            _ => (trace.receiver(message), trace.payload(message)),
        };
        bytes.extend(called(other).to_le_bytes());
        put(&mut bytes, payload);
    }
    if end.is_none() {
        trace.log(node).for_each(|line| put(&mut bytes, line.text.as_bytes()));
    }
    bytes
}

/// Appends `part` with a length prefix, so that different histories never have the same encoding.
fn put(bytes: &mut Vec<u8>, part: &[u8]) {
    bytes.extend((part.len() as u32).to_le_bytes());
    bytes.extend(part);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::{RunSpec, find};
    use lightcone_engine::base::WallReading;
    use lightcone_engine::sim::{Act, Engine};

    const BOB: NodeId = NodeId(1);

    /// Returns Bob's local history in the scene `crossed-letters`, with `acts` applied after the first turn.
    fn with(acts: &[Act]) -> Vec<u8> {
        let scene = find("crossed-letters").expect("it is in the catalogue");
        let mut engine: Engine = RunSpec::of(scene).start();
        engine.step().expect("alice writes");
        acts.iter().for_each(|act| engine.act(act).expect("it can be done"));
        while engine.step().is_ok() {}
        local_history(engine.trace(), BOB, None)
    }

    #[test]
    fn local_history_changes_only_for_faults_that_the_node_can_observe() {
        let plain = with(&[]);
        assert_eq!(with(&[Act::Pause(BOB), Act::Resume(BOB)]), plain);
        assert_ne!(with(&[Act::SetClock(BOB, WallReading(5))]), plain, "its clock shows it");
        assert_ne!(with(&[Act::Crash(BOB), Act::Restart(BOB)]), plain, "it starts again");
        assert_ne!(
            with(&[Act::Partition { group: vec![BOB], one_way: false }]),
            plain,
            "letters are missing"
        );
    }

    #[test]
    fn history_before_an_event_is_a_prefix_of_the_full_history() {
        let scene = find("crossed-letters").expect("it is in the catalogue");
        let mut engine = RunSpec::of(scene).start();
        while engine.step().is_ok() {}
        let trace = engine.trace();
        let all = local_history(trace, BOB, None);
        let parts: Vec<Vec<u8>> =
            trace.events().map(|event| local_history(trace, BOB, Some(event))).collect();
        assert!(parts.iter().all(|part| all.starts_with(part)) && parts[0].is_empty());
        assert!(parts.windows(2).all(|pair| pair[0].len() <= pair[1].len()));
    }
}
