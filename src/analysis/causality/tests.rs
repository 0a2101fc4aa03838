//! Tests of happened-before on small traces with known answers, and on a trace that is rewound and branched.

use lightcone_engine::sim::{Act, MessageRef, Position, Recording};

use super::*;
use crate::test_traces;

/// A test script in which node a sends to b, b to c and c to a. Node d only has a local event.
///
/// The events by ID are: 0 a sends, 1 local on d, 2 b receives, 3 b sends, 4 local on c, 5 c receives, 6 c
/// sends, 7 local on a, 8 a receives.
const ROUND: &str = "1 a>b, 5 d, 12 b>c, 20 c, 23 c>a, 25 a";

fn e(id: u32) -> EventId {
    EventId(id)
}

#[test]
fn causal_relations_in_a_ring_of_messages_match_known_values() {
    let trace = test_traces::trace(4, &[], ROUND);
    let causality = Causality::of(&trace);
    assert_eq!(causality.len(), 9);
    let vectors: Vec<Vec<u32>> = trace.events().map(|event| causality.vector(event)).collect();
    assert_eq!(
        vectors,
        [
            [1, 0, 0, 0],
            [0, 0, 0, 1],
            [1, 1, 0, 0],
            [1, 2, 0, 0],
            [0, 0, 1, 0],
            [1, 2, 2, 0],
            [1, 2, 3, 0],
            [2, 0, 0, 0],
            [3, 2, 3, 0]
        ]
    );
    let lamport: Vec<u64> = trace.events().map(|event| causality.lamport(event)).collect();
    assert_eq!(lamport, [1, 1, 2, 3, 1, 4, 5, 2, 6]);
    assert_eq!(causality.relation(e(0), e(8)), Relation::Before);
    assert_eq!(causality.relation(e(6), e(2)), Relation::After);
    assert_eq!(causality.relation(e(4), e(3)), Relation::Concurrent);
    assert_eq!(causality.relation(e(4), e(4)), Relation::Same);
    // Events in neither the past nor the future are concurrent.
    assert_eq!((causality.past(e(5)).count(), causality.past_count(e(5))), (4, 4));
    assert_eq!(causality.past(e(5)).lanes(), [1..2, 1..3, 1..2, 1..1]);
    assert_eq!(causality.future(e(2)).lanes(), [3..4, 2..3, 2..4, 2..2]);
    assert_eq!(causality.concurrent_count(e(1)), 8);
    // Ordered pairs: the sum of the vectors (1+1+2+3+1+5+6+2+8 = 29) without each event's own count.
    assert_eq!((causality.ordered_pairs(), causality.concurrent_pairs()), (20, 36 - 20));
}

#[test]
fn chain_returns_a_shortest_causal_path() {
    let trace = test_traces::trace(4, &[], ROUND);
    let causality = Causality::of(&trace);
    let chain = |a, b| causality.chain(&trace, e(a), e(b));
    assert_eq!(chain(0, 8), Some(vec![e(0), e(7), e(8)]), "a waited for the answer");
    assert_eq!(chain(2, 8), Some([2, 3, 5, 6, 8].map(e).to_vec()));
    assert_eq!(chain(3, 3), Some(vec![e(3)]));
    assert_eq!((chain(4, 3), chain(8, 0)), (None, None));
}

#[test]
fn unknown_event_is_unrelated_to_all_others() {
    let trace = test_traces::trace(2, &[], "1 a>b");
    let causality = Causality::of(&trace);
    let unknown = e(99);
    assert!(!causality.before(e(0), unknown) && !causality.before(unknown, e(0)));
    assert_eq!(causality.past(unknown).count() + causality.future(unknown).count(), 0);
    assert_eq!((causality.lamport(unknown), causality.vector(unknown)), (0, vec![0, 0]));
    assert_eq!(causality.event_at(NodeId(0), 1), Some(e(0)));
    assert_eq!([0, 2].map(|own| causality.event_at(NodeId(0), own)), [None, None]);
    assert_eq!(causality.event_at(NodeId(7), 1), None);
}

#[test]
fn empty_trace_has_no_causal_relations() {
    let causality = Causality::of(&Trace::new(Vec::new(), Vec::new()));
    assert!(causality.is_empty());
    assert_eq!((causality.concurrent_pairs(), causality.future(e(0)).count()), (0, 0));
}

/// Asserts that two indices agree on all events up to the trace's current position.
fn assert_same(one: &Causality, other: &Causality, trace: &Trace) {
    assert_eq!(one.len(), other.len());
    assert_eq!(one.ordered_pairs(), other.ordered_pairs());
    for event in trace.events() {
        assert_eq!(one.vector(event), other.vector(event), "{event}");
        assert_eq!(one.future(event), other.future(event), "{event}");
        assert_eq!(one.lamport(event), other.lamport(event), "{event}");
    }
    for node in NodeId::first(trace.nodes()) {
        assert_eq!(one.lane_len(node), other.lane_len(node));
    }
}

#[test]
fn incremental_causality_index_matches_a_rebuilt_index_after_rewinding() {
    let setup = test_traces::engine(4, &[], ROUND).setup().clone();
    let mut run = Recording::new(setup);
    while run.step().is_ok() {}
    let mut causality = Causality::of(run.engine().trace());
    for turn in [3, 0, 9, 5] {
        // Seeking past the end stops at the end.
        let _ = run.seek(Position { turn, actions: 0 });
        let trace = run.engine().trace();
        causality.extend(trace);
        assert_same(&causality, &Causality::of(trace), trace);
    }
    // Drop the message from b to c, and finish the new branch before updating the index.
    let letter = MessageRef { from: NodeId(1), to: NodeId(2), nth: 0, copy: 0 };
    run.act(&Act::Drop(letter)).expect("it is under way");
    while run.step().is_ok() {}
    let trace = run.engine().trace();
    causality.extend(trace);
    assert_same(&causality, &Causality::of(trace), trace);
    assert_eq!(causality.relation(e(0), e(5)), Relation::Concurrent, "c sends without a's news");
}
