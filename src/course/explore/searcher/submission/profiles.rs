//! The stress runs of each workload. A basic run mixes mild faults. A stress run has a few strong ones,
//! because unrelated faults hide a bug that needs a particular sequence of events.
//!
//! Short runs mostly come first, so that the first failure is short. A run's seed is derived from its number,
//! so a new profile should replace existing runs rather than shift the others. Times are in milliseconds.
//! `tests/sweeps/challenges.rs` tests the profiles against correct and incorrect programs.

use super::script::Script::{LateReply, LostAnswers, ReturningValue};
use super::script::{PAIRS, QUADRUPLES, ROUND, TRIPLES};
use super::stress::Fault::{
    self, Ambush, Bridge, Copies, Delay, Lag, LongCut, Loss, Partitions, Phases, Restarts, RestartsOfOne,
    Scripted, Stragglers, TornBroadcasts,
};
use super::stress::Links::{Blackout, Through, Without};
use crate::scenes::sandbox::workload::load::Load;
use crate::scenes::sandbox::workload::{Rule, Workload};

/// A group of stress runs: their number, their client load and their faults.
type Profile = (u64, Load, &'static [Fault]);

const SHORT: Load =
    Load { storm: 1_500, calls: 40, pause: 30, changes: 50, values: 0, solo: 0, has_turns: false };
const MEDIUM: Load = Load { storm: 3_000, ..SHORT };
const SLOW: Load = Load { storm: 6_000, pause: 300, changes: 85, ..SHORT };
const LONG: Load = Load { storm: 30_000, calls: 300, pause: 150, ..SHORT };

/// A client load with a few updates at the start, followed by a long idle period.
const IDLE: Load = Load { calls: 2, pause: 200, changes: 85, ..LONG };

/// A client load with the minimum duration that the `LostAnswers` script needs.
const MINUTE: Load = Load { storm: 63_000, ..SHORT };

/// The client load for the `EqualDigests` test. It lasts long enough for slow gossip to spread the values
/// that all nodes must share first. Every counter increment is 1, so that the nodes' totals are equal too.
const DIGESTS: Load = Load { storm: 2_000, values: 1, ..SHORT };

/// The client load for the `ReturningValue` test, which interrupts a write slightly later in each round. With
/// eight rounds, the last such write has time for two round trips.
const ROUNDS: Load = Load { storm: 8 * ROUND, ..SHORT };

const ONCE: &[Profile] = &[
    (4, Load { calls: 5, values: 1, ..SHORT }, &[]),
    (16, Load { calls: 10, values: 2, ..SHORT }, &[Loss(25), Copies(30), Lag(300)]),
    (16, Load { calls: 10, values: 3, ..SHORT }, &[Loss(25), Copies(30), Lag(600), Restarts(60)]),
    (8, MEDIUM, &[Copies(30), Lag(3_000)]),
    (1, MINUTE, &[Scripted(LostAnswers)]),
    // A table that is rotated every 40 to 50 s keeps an entry for less than 60 s only if it comes late in a
    // period.
    (1, Load { storm: 100_000, ..MINUTE }, &[Scripted(LostAnswers)]),
    (1, Load { storm: 110_000, ..MINUTE }, &[Scripted(LostAnswers)]),
    (2, Load { pause: 100, ..LONG }, &[Copies(30), Lag(30_000)]),
    (1, Load { values: 3, ..LONG }, &[Loss(10), Copies(30), Lag(30_000), Restarts(3_000)]),
];

/// The stress runs of the unique-ID workload. They have no more restarts than a basic run, because a correct
/// program may skip a block of IDs at each restart.
const IDS: &[Profile] = &[
    (16, Load { storm: 600, pause: 10, ..SHORT }, &[Restarts(70)]),
    (1, Load { calls: 130, ..MEDIUM }, &[]),
    (1, LONG, &[LongCut]),
    (1, Load { storm: 60_000, pause: 400, ..LONG }, &[LongCut]),
    (1, LONG, &[Restarts(6_000), Loss(10)]),
];

const GOSSIP: &[Profile] = &[
    (3, Load { calls: 6, values: 1, pause: 200, ..SHORT }, &[Loss(10), Copies(30), Lag(300)]),
    (1, DIGESTS, &[Scripted(PAIRS)]),
    (1, DIGESTS, &[Scripted(TRIPLES)]),
    (1, DIGESTS, &[Scripted(QUADRUPLES)]),
    (12, Load { calls: 8, values: 2, pause: 300, ..SHORT }, &[Restarts(60), Loss(25)]),
    (
        18,
        Load { calls: 10, pause: 600, ..MEDIUM },
        &[Loss(25), Copies(60), Delay(40), Lag(1_200), Restarts(400)],
    ),
    (9, Load { calls: 10, pause: 600, ..MEDIUM }, &[Bridge, TornBroadcasts(600), Delay(40), Lag(600)]),
    (3, Load { storm: 6_000, ..IDLE }, &[LongCut]),
    (3, Load { calls: 16, changes: 85, pause: 100, ..SHORT }, &[LongCut]),
    (1, Load { values: 1, ..MINUTE }, &[Scripted(LostAnswers)]),
    (3, Load { storm: 60_000, ..IDLE }, &[LongCut]),
    (3, Load { calls: 70, changes: 85, ..SHORT }, &[LongCut]),
    (1, Load { calls: 60, pause: 1_000, ..LONG }, &[Partitions(3_000), Loss(10), Restarts(3_000)]),
    (1, Load { calls: 140, changes: 95, pause: 10, ..SHORT }, &[]),
];

const REGISTER: &[Profile] = &[
    (13, Load { values: 2, pause: 100, ..SHORT }, &[Bridge]),
    REPEATS_WITH_LIVENESS,
    LATE_REPLY,
    READ_BY_WRITER,
    READ_BY_PEER,
    READ_FROM_WRITER,
    READ_FROM_PEER,
    LONGEST_CUT,
    (10, Load { values: 3, pause: 100, ..SHORT }, &[Partitions(600), Copies(60), Lag(300)]),
    (25, Load { values: 2, pause: 300, ..MEDIUM }, &[Stragglers(600)]),
    (10, Load { pause: 100, changes: 35, ..SHORT }, &[Copies(60), Stragglers(300), Lag(1_200)]),
    (10, Load { pause: 100, ..SHORT }, &[Bridge, RestartsOfOne(40)]),
    (20, Load { changes: 35, ..MEDIUM }, &[Copies(60), Delay(70), Stragglers(600), Lag(300)]),
    (15, Load { pause: 300, ..MEDIUM }, &[Bridge, RestartsOfOne(100), Copies(60), Delay(40), Lag(1_200)]),
    (20, Load { pause: 5, changes: 35, ..SLOW }, &[Loss(25), Ambush { every: 300, after: 25 }]),
    (15, Load { pause: 200, changes: 50, ..SLOW }, &[Ambush { every: 400, after: 0 }]),
    (70, Load { solo: 900, ..SLOW }, &[Bridge, TornBroadcasts(1_000), Delay(70), Stragglers(300), Lag(300)]),
    (
        32,
        Load { solo: 900, pause: 100, ..SLOW },
        &[Restarts(300), Copies(60), Delay(70), Stragglers(600), Lag(1_200)],
    ),
    BUSY,
    LONG_CUT,
    LONG_STORM,
];

const CAS: &[Profile] = &[
    (15, Load { values: 3, changes: 85, ..SHORT }, &[Copies(60), Lag(300)]),
    (8, Load { values: 2, pause: 100, ..SHORT }, &[Bridge]),
    REPEATS_WITH_LIVENESS,
    LATE_REPLY,
    READ_BY_WRITER,
    READ_BY_PEER,
    READ_FROM_WRITER,
    READ_FROM_PEER,
    LONGEST_CUT,
    (17, Load { pause: 100, changes: 85, ..SHORT }, &[Copies(60), Stragglers(300), Lag(1_200)]),
    (25, Load { pause: 100, changes: 85, ..SHORT }, &[Bridge, RestartsOfOne(40)]),
    (25, Load { storm: 3_000, ..SLOW }, &[Bridge, RestartsOfOne(100), Copies(60), Delay(40), Lag(1_200)]),
    (10, Load { pause: 100, ..MEDIUM }, &[TornBroadcasts(300), Copies(60), Delay(40), Lag(600)]),
    (20, Load { pause: 600, ..SLOW }, &[Stragglers(400)]),
    (25, Load { pause: 600, ..SLOW }, &[Stragglers(400), RestartsOfOne(60)]),
    (20, Load { storm: 2_500, pause: 100, ..SLOW }, &[SHORT_REIGN, Copies(90), Lag(600)]),
    (15, Load { storm: 8_500, pause: 200, ..SLOW }, &[LONG_BACKLOG]),
    (50, Load { pause: 200, ..SLOW }, &[Ambush { every: 400, after: 0 }]),
    (10, SLOW, &[Ambush { every: 500, after: 0 }, Partitions(300)]),
    BUSY,
    LONG_CUT,
    LONG_STORM,
    // Two candidates compete for one voter, which restarts too often to become a candidate itself. Their
    // messages arrive in any order.
    (
        100,
        Load { pause: 100, changes: 85, ..SHORT },
        &[Bridge, RestartsOfOne(40), Stragglers(300), Copies(90), Lag(200)],
    ),
];

/// A sequence of partitions that forces two leader changes. The first leader is isolated while it has
/// uncommitted calls, and rejoins under a new leader. The new leader is then isolated just after its first
/// replies.
const SHORT_REIGN: Fault = Phases(&[
    (Through(0), 400, 600),
    (Blackout, 600, 800),
    (Through(1), 250, 400),
    (Without(1), 2_000, 2_000),
]);

/// A sequence of partitions that isolates a leader with many uncommitted calls while the other two nodes
/// continue. The old leader is then connected to each of them in turn, while it still has the longer log.
const LONG_BACKLOG: Fault = Phases(&[
    (Without(2), 900, 1_200),
    (Blackout, 5_000, 5_500),
    (Without(0), 600, 900),
    (Without(2), 250, 450),
    (Without(1), 2_000, 2_000),
]);

/// A stress run in which clients repeat values and their calls must be answered. It catches programs that
/// mistake a repeated value for a duplicate call and drop it, which safety checks alone would miss.
const REPEATS_WITH_LIVENESS: Profile = (1, Load { values: 2, changes: 85, has_turns: true, ..SHORT }, &[]);

const LATE_REPLY: Profile = (1, ROUNDS, &[Scripted(LateReply)]);
const READ_BY_WRITER: Profile = (1, ROUNDS, &[Scripted(ReturningValue { holder: 0, reader: 0 })]);
const READ_BY_PEER: Profile = (1, ROUNDS, &[Scripted(ReturningValue { holder: 1, reader: 1 })]);
const READ_FROM_WRITER: Profile = (1, ROUNDS, &[Scripted(ReturningValue { holder: 0, reader: 2 })]);
const READ_FROM_PEER: Profile = (1, ROUNDS, &[Scripted(ReturningValue { holder: 1, reader: 2 })]);
const LONGEST_CUT: Profile = (1, MINUTE, &[Scripted(LostAnswers)]);
const BUSY: Profile = (1, Load { storm: 9_000, pause: 10, changes: 85, has_turns: true, ..LONG }, &[]);
const LONG_CUT: Profile = (1, Load { pause: 600, ..LONG }, &[Partitions(15_000)]);
const LONG_STORM: Profile =
    (1, Load { pause: 400, values: 9, ..LONG }, &[Restarts(2_000), Copies(20), Lag(20_000)]);

impl Workload {
    /// Returns the number of runs in a submission: the basic runs plus the stress runs.
    pub fn runs(&self) -> u64 {
        self.basic_runs + self.profiles().iter().map(|(runs, ..)| runs).sum::<u64>()
    }

    /// Returns the load and faults of the run `number`, or `None` if it is not a stress run. The sequence
    /// repeats in a longer search.
    pub(super) fn stress(&self, number: u64) -> Option<(Load, &'static [Fault])> {
        let nth = (number.checked_sub(1)? % self.runs()).checked_sub(self.basic_runs)?;
        let repeated = |&(runs, load, faults): &Profile| std::iter::repeat_n((load, faults), runs as usize);
        self.profiles().iter().flat_map(repeated).nth(nth as usize)
    }

    fn profiles(&self) -> &'static [Profile] {
        match self.rule {
            Rule::Once => ONCE,
            Rule::Ids => IDS,
            Rule::Broadcast | Rule::Counter | Rule::Chat => GOSSIP,
            Rule::Linearizable if self.name == "cas" => CAS,
            Rule::Linearizable => REGISTER,
        }
    }
}
