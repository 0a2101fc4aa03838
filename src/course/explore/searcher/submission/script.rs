//! Scripted stress runs, whose calls, values and partitions are coordinated to expose bugs that random runs
//! almost never hit.
//!
//! A script is independent of the protocol. It expands into explicit calls and planned faults, so a shared
//! link does not depend on it. Times are in milliseconds, and nodes are numbered relative to the run's target
//! node.

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{PlannedFault, PlannedFaultKind};

use super::stress::Links::{self, Blackout, Without};
use super::stress::{DOWN, node_at_offset};
use crate::scenes::sandbox::workload::workload_plan::{LITERALS, MAX_LAG, PinnedCall, WorkloadPlan};

/// A scripted pattern of calls and faults that fills a stress run's fault period.
#[derive(Clone, Copy, Debug)]
pub(super) enum Script {
    /// Catches programs that forget too early which updates they have already applied. A node receives
    /// updates but cannot reply, so the senders must retry. The target node is then isolated for 60 s, until
    /// 1 s before the faults end.
    LostAnswers,
    /// Catches programs that compare replicated sets by a weak checksum. All three nodes first receive the
    /// same smallest and largest value. Then, while all links are down, each node receives one of these
    /// lists, which are chosen to have equal checksums.
    EqualDigests([&'static [u64]; 3]),
    /// Catches programs that compare values instead of versions (the ABA problem).
    ///
    /// The target node writes `a` to all nodes, `b` to all but node 2, and then `a` again. The third write is
    /// interrupted, and may reach only the node `holder`.
    ///
    /// Next, `reader` (either `holder` or node 2) reads while only `holder` and node 2 are connected.
    /// Finally, node 2 reads while cut off from `holder`.
    ReturningValue { holder: u16, reader: u16 },
    /// Catches programs that match replies to requests by value.
    ///
    /// The target node writes `a`, `b` and `a` again, and its sends are blocked soon after the third write
    /// begins. A late reply to the first write may then be mistaken for a reply to the third. Another node
    /// then reads while the writer is isolated.
    LateReply,
}

/// Three different sets that a weak checksum cannot tell apart. They have the same size, sum, and bitwise
/// XOR, AND and OR.
pub(super) const PAIRS: Script = Script::EqualDigests([&[8, 15], &[9, 14], &[10, 13]]);

/// Three different sets that a weak checksum cannot tell apart. They have the same size, sum and product.
pub(super) const TRIPLES: Script = Script::EqualDigests([&[14, 50, 54], &[15, 40, 63], &[18, 30, 70]]);

/// Three different sets that collide under the same checksums as `PAIRS`, and also have equal sums of squares
/// and of cubes.
pub(super) const QUADRUPLES: Script =
    Script::EqualDigests([&[3, 13, 18, 28], &[4, 10, 21, 27], &[6, 7, 24, 25]]);

/// The values that all nodes receive before the `EqualDigests` test partitions them. Each client adds one.
const SHARED: [u64; 3] = [1, 2, LITERALS - 1];

/// The length in milliseconds of one round of the `ReturningValue` and `LateReply` tests. Each round writes
/// new values. Otherwise an unfinished write from an earlier round could make a stale read look valid.
pub(super) const ROUND: u64 = 2_000;

/// How much longer a write may run before it is interrupted, from one test round to the next, in
/// milliseconds. This is less than a message's delay, so the rounds skip no protocol step.
const INTERRUPT_STEP: u64 = 12;

/// The client calls and planned faults of a scripted stress run.
pub(super) struct Scripted<'a> {
    timetable: &'a WorkloadPlan,
    pub(super) pins: Vec<PinnedCall>,
    pub(super) plans: Vec<PlannedFault>,
}

impl<'a> Scripted<'a> {
    pub(super) fn new(script: Script, timetable: &'a WorkloadPlan) -> Self {
        let mut run = Self { timetable, pins: Vec::new(), plans: Vec::new() };
        let end = timetable.load.map_or(0, |load| load.storm);
        match script {
            Script::LostAnswers => run.lost_answers(end),
            Script::EqualDigests(lists) => run.equal_digests(lists, end),
            Script::ReturningValue { holder, reader } => {
                (0..end / ROUND).for_each(|round| run.returning_value(holder, reader, round));
            }
            Script::LateReply => (0..end / ROUND).for_each(|round| run.late_reply(round)),
        }
        run
    }

    fn lost_answers(&mut self, end: u64) {
        let (workload, start) = (self.timetable.workload, end - 63_000);
        // In the `once` workload, the target may be a client.
        let node = NodeId(self.timetable.target().0 % workload.nodes as u16);
        self.plan(start + 1_000, start + 2_000, PlannedFaultKind::Isolate { node, one_way: true });
        self.cut(start + 2_000, start + 62_000, Without(0));
        let calls =
            [(10, true), (1_010, true), (4_000, false), (4_600, true), (61_900, false), (62_600, false)];
        for (nth, (at, is_change)) in (0..).zip(calls) {
            for client in 0..workload.clients {
                self.pin(client, start + at, is_change, 3 * nth + client as u64 + 1);
            }
        }
    }

    fn equal_digests(&mut self, lists: [&[u64]; 3], end: u64) {
        let apart = end - 500;
        self.cut(apart, end, Blackout);
        for (node, (shared, list)) in (0..).zip(SHARED.into_iter().zip(lists)) {
            self.change(node, 10, shared);
            (1..).zip(list).for_each(|(nth, post)| self.change(node, apart + 20 * nth, *post));
        }
    }

    fn returning_value(&mut self, holder: u16, reader: u16, round: u64) {
        let (start, a, b) = (round * ROUND, 2 * round + 1, 2 * round + 2);
        // A compare-and-swap needs the current value.
        self.read(0, start + 10);
        self.change(0, start + 300, a);
        self.cut(start + 500, start + 700, Without(2));
        self.change(0, start + 510, b);
        self.cut(start + 700, start + 900, Without(1 + holder));
        self.change(0, start + 895 - INTERRUPT_STEP * round, a);
        // The restart keeps the writer from finishing later, and its client gives up meanwhile.
        self.cut(start + 900, start + 1_400, Blackout);
        let crash = PlannedFaultKind::Crash { node: self.timetable.target(), sends: None, down: Some(DOWN) };
        self.plan(start + 950, start + 1_000, crash);
        self.cut(start + 1_400, start + 1_750, Without(1 - holder));
        self.read(reader, start + 1_410);
        self.cut(start + 1_750, start + ROUND, Without(holder));
        self.read(2, start + 1_760);
    }

    fn late_reply(&mut self, round: u64) {
        let (start, a, b) = (round * ROUND, 2 * round + 1, 2 * round + 2);
        self.read(0, start + 10);
        self.plan(start + 500, start + 600, PlannedFaultKind::Stragglers { most: MAX_LAG });
        [(500, a), (600, b), (700, a)].into_iter().for_each(|(at, value)| self.change(0, start + at, value));
        let node = self.timetable.target();
        self.plan(start + 720, start + 1_300, PlannedFaultKind::Isolate { node, one_way: true });
        self.cut(start + 1_300, start + ROUND, Without(0));
        self.read(1, start + 1_310);
    }

    fn read(&mut self, node: u16, at: u64) {
        self.pin(node_at_offset(self.timetable.target(), node).index(), at, false, 0);
    }

    fn change(&mut self, node: u16, at: u64, value: u64) {
        self.pin(node_at_offset(self.timetable.target(), node).index(), at, true, value);
    }

    fn pin(&mut self, client: usize, at: u64, is_change: bool, value: u64) {
        let earlier = self.pins.iter().filter(|pin| pin.client == client).count() as u64;
        self.pins.push(PinnedCall { client, slot: earlier * LITERALS + value, is_change, at: instant(at) });
    }

    fn cut(&mut self, from: u64, until: u64, links: Links) {
        links.cuts(self.timetable.target()).into_iter().for_each(|cut| self.plan(from, until, cut));
    }

    fn plan(&mut self, from: u64, until: u64, fault: PlannedFaultKind) {
        self.plans.push(PlannedFault { from: instant(from), until: instant(until), fault });
    }
}

fn instant(ms: u64) -> TrueTime {
    TrueTime::ZERO + Duration::millis(ms)
}
