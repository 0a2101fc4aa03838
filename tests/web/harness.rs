//! The harness of the Lab's first scene: its laws hold for the library's clocks, and it catches faulty ones.

use lightcone::base::{NodeId, WallReading};
use lightcone::clocks::{Lamport, LamportStamp, LogicalClock, Vector, VectorStamp};
use lightcone::programs::lookout::NodeClock;
use lightcone::scenes::debris::harness::{Harness, RUNS};
use serde::Serialize;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test;

/// Whether each law holds: the wall clock's and its converse, then Lamport's, then the vector clock's.
fn holds<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>>(runs: u64, has_attacker: bool) -> [bool; 6] {
    let mut harness = Harness { has_attacker, ..Harness::default() };
    harness.count::<L, V>(runs);
    assert_eq!(harness.runs, runs);
    harness.breaches.map(|it| it.is_none())
}

/// Takes the message's stamp without comparing it with its own.
#[derive(Clone, Serialize)]
struct Forgetful<C>(C, NodeId, usize);

impl<C: LogicalClock> LogicalClock for Forgetful<C> {
    type Stamp = C::Stamp;

    fn new(node: NodeId, nodes: usize) -> Self {
        Self(C::new(node, nodes), node, nodes)
    }

    fn stamp_local(&mut self, wall: WallReading) -> C::Stamp {
        self.0.stamp_local(wall)
    }

    fn stamp_receive(&mut self, wall: WallReading, seen: &C::Stamp) -> C::Stamp {
        self.0 = C::new(self.1, self.2);
        self.0.stamp_receive(wall, seen)
    }
}

/// Counts in the first entry on every node.
#[derive(Clone, Serialize)]
struct Misindexed(Vector);

impl LogicalClock for Misindexed {
    type Stamp = VectorStamp;

    fn new(_: NodeId, nodes: usize) -> Self {
        Self(Vector::new(NodeId(0), nodes))
    }

    fn stamp_local(&mut self, wall: WallReading) -> VectorStamp {
        self.0.stamp_local(wall)
    }

    fn stamp_receive(&mut self, wall: WallReading, seen: &VectorStamp) -> VectorStamp {
        self.0.stamp_receive(wall, seen)
    }
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn lamport_keeps_one_law_and_vectors_both_until_there_is_an_attacker() {
    assert_eq!(holds::<Lamport, Vector>(RUNS, false), [false, false, true, false, true, true]);
    assert_eq!(holds::<Lamport, Vector>(RUNS / 2, true), [false; 6]);
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn a_fault_in_a_logical_clock_is_caught() {
    assert_eq!(holds::<Forgetful<Lamport>, Vector>(50, false)[2..], [false, false, true, true]);
    assert_eq!(holds::<Lamport, Forgetful<Vector>>(50, false)[2..5], [true, false, false]);
    assert_eq!(holds::<Lamport, Misindexed>(50, false)[2..], [true, false, true, false]);
}
