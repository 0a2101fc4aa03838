//! Evaluates each clock by comparing its ordering of events with the true causal order.
//!
//! The clock implementations are run over the trace (see [`fold`]), and their results are compared with
//! [`Causality`], which uses no clock. Must not depend on any clock except through its catalogue entry.

mod ranks;

use lightcone_engine::base::EventId;
use lightcone_engine::clocks::{self, CausalOrder, ClockEntry, Guarantee};
use lightcone_engine::sim::Trace;

use crate::{Causality, EventStamps, fold};
use ranks::Ranks;

/// The maximum number of event pairs to compare one by one, which corresponds to about 3,000 events.
const MAX_PAIRS: u64 = 4_500_000;

/// The maximum number of vector timestamp entries (16 MB) to store for the all-pairs comparison. Larger runs
/// skip it.
const MAX_ENTRIES: usize = 4_000_000;

/// Counts of the event pairs that a clock ordered correctly and incorrectly.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The number of causally related pairs.
    pub causal: u64,
    /// The number of causally related pairs for which the clock puts the effect first.
    pub reversed: u64,
    /// The number of causally related pairs with equal timestamps.
    pub tied: u64,
    /// The number of causally related pairs that the clock reports as concurrent.
    pub untold: u64,
    /// The number of concurrent pairs.
    pub concurrent: u64,
    /// The number of concurrent pairs that the clock nevertheless orders.
    pub invented: u64,
}

impl Tally {
    /// Returns the number of causally related pairs that the clock orders correctly.
    pub const fn right(&self) -> u64 {
        self.causal - self.reversed - self.tied - self.untold
    }

    /// Returns the number of event pairs that count as errors for a clock with the given guarantee.
    ///
    /// An effect ordered before its cause always counts. Nothing else counts for a physical clock, because
    /// equal readings or overlapping intervals make no claim about order. A clock that promises to put causes
    /// first must not leave them tied or unordered either. A clock that captures causality exactly must also
    /// leave concurrent events unordered.
    pub const fn violations(&self, guarantee: Guarantee) -> u64 {
        match guarantee {
            Guarantee::Nothing | Guarantee::WithinBounds => self.reversed,
            Guarantee::CausesComeFirst => self.reversed + self.tied + self.untold,
            Guarantee::CausesExactly => self.reversed + self.tied + self.untold + self.invented,
        }
    }

    fn count(&mut self, truth: CausalOrder, reported: CausalOrder) {
        let reported = match truth {
            CausalOrder::Before => reported,
            CausalOrder::After => reported.reverse(),
            CausalOrder::Concurrent => {
                self.concurrent += 1;
                self.invented += u64::from(matches!(reported, CausalOrder::Before | CausalOrder::After));
                return;
            }
            CausalOrder::Same => return,
        };
        self.causal += 1;
        match reported {
            CausalOrder::Before => {}
            CausalOrder::After => self.reversed += 1,
            CausalOrder::Same => self.tied += 1,
            CausalOrder::Concurrent => self.untold += 1,
        }
    }
}

/// The accuracy of one clock on one run.
#[derive(Clone, Copy, Debug)]
pub struct Judgement {
    /// The clock that was evaluated.
    pub clock: &'static ClockEntry,
    /// The counts over direct causal edges: consecutive events on a node, and sends with their receives.
    pub arrows: Tally,
    /// The counts over all pairs of events, or `None` if the run is too large.
    ///
    /// For a totally ordered clock, the limit is about a million events with 4 nodes, or 60,000 with 60.
    /// Other clocks are compared pair by pair, up to 3,000 events.
    pub pairs: Option<Tally>,
    /// The first direct `(cause, effect)` pair that the clock orders wrongly, or `None` if there is none.
    /// Pairs are examined in the order of their effects.
    pub first: Option<(EventId, EventId)>,
}

impl Judgement {
    /// Returns the clock's number of errors: over all pairs if they were compared, and otherwise over direct
    /// edges.
    pub fn violations(&self) -> u64 {
        self.pairs.unwrap_or(self.arrows).violations(self.clock.guarantee)
    }
}

/// Evaluates every clock on a trace, in catalogue order. `causality` must cover the trace.
///
/// The time is proportional to events × nodes, and quadratic in events for small runs: tens of milliseconds
/// for 2,000 events. Call it only while the run is paused.
pub fn of(trace: &Trace, causality: &Causality) -> Vec<Judgement> {
    let mut all: Vec<Judgement> = clocks::ALL.iter().map(Judgement::open).collect();
    fold::each_arrow(trace, |cause, effect| {
        for judgement in &mut all {
            let before = judgement.arrows.violations(judgement.clock.guarantee);
            let said = (judgement.clock.order)(&cause.1.as_clocks(), &effect.1.as_clocks());
            judgement.arrows.count(CausalOrder::Before, said);
            if judgement.arrows.violations(judgement.clock.guarantee) > before {
                judgement.first.get_or_insert((cause.0, effect.0));
            }
        }
    });
    if trace.len() * trace.nodes() <= MAX_ENTRIES {
        let stamps: Vec<EventStamps> = fold::run_all(trace).collect();
        for judgement in &mut all {
            judgement.pairs = pairs(trace, causality, &stamps, judgement.clock.order);
        }
    }
    all
}

impl Judgement {
    fn open(clock: &'static ClockEntry) -> Self {
        Self { clock, arrows: Tally::default(), pairs: None, first: None }
    }
}

/// Evaluates the comparison function `order` on all pairs of events, or returns `None` if that would take too
/// long. `stamps` must hold every event's timestamps, in order.
pub fn pairs(
    trace: &Trace,
    causality: &Causality,
    stamps: &[EventStamps],
    order: fn(&clocks::Stamps<'_>, &clocks::Stamps<'_>) -> CausalOrder,
) -> Option<Tally> {
    let stamps: Vec<clocks::Stamps<'_>> = stamps.iter().map(EventStamps::as_clocks).collect();
    let said = |one: u32, other: u32| order(&stamps[one as usize], &stamps[other as usize]);
    if let Some(ranks) = Ranks::of(stamps.len(), said) {
        return Some(ranks.tally(trace, causality));
    }
    let n = stamps.len() as u64;
    (n * n / 2 <= MAX_PAIRS).then(|| one_by_one(trace, causality, said))
}

fn one_by_one(trace: &Trace, causality: &Causality, reported: impl Fn(u32, u32) -> CausalOrder) -> Tally {
    let mut tally = Tally::default();
    let mut counts = vec![0; trace.nodes()];
    let places: Vec<(usize, u32)> =
        trace.events().map(|event| (trace.node(event).index(), trace.own_count(event))).collect();
    for other in trace.events() {
        causality.vector_into(other, &mut counts);
        // A cause always has a smaller ID than its effect.
        for (one, &(node, own)) in (0..other.0).zip(&places) {
            let truth = if own <= counts[node] { CausalOrder::Before } else { CausalOrder::Concurrent };
            tally.count(truth, reported(one, other.0));
        }
    }
    tally
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_traces;

    fn judge(nodes: usize, ahead_ms: &[i64], text: &str) -> (Trace, Vec<Judgement>) {
        let trace = test_traces::trace(nodes, ahead_ms, text);
        let judgements = of(&trace, &Causality::of(&trace));
        (trace, judgements)
    }

    fn find<'a>(all: &'a [Judgement], id: &str) -> &'a Judgement {
        all.iter().find(|it| it.clock.id == id).expect("a clock of the catalogue")
    }

    #[test]
    fn wall_clock_orders_receive_before_send_when_skew_exceeds_delay() {
        // a's clock is 25 ms ahead and the message takes 10 ms. b's local event comes 20 ms after the send.
        let (_, all) = judge(2, &[25], "0 a>b, 20 b, 40 a");
        let wall = find(&all, "wall");
        assert_eq!((wall.arrows.causal, wall.arrows.reversed), (3, 1));
        assert_eq!(wall.first, Some((EventId(0), EventId(1))));
        // Pairs: a1→b1, a1→b2, a1→a2, b1→b2; a1 reads 25, b1 10, b2 20, a2 65.
        let pairs = wall.pairs.expect("a small run");
        assert_eq!((pairs.causal, pairs.reversed, pairs.concurrent, pairs.invented), (4, 2, 2, 2));
        assert_eq!(wall.violations(), 2);
        for id in ["lamport", "vector", "hybrid"] {
            assert_eq!(find(&all, id).violations(), 0, "{id}");
        }
        assert_eq!(find(&all, "vector").pairs.map(|it| it.invented), Some(0));
        // The Lamport timestamps are a1 = 1, b1 = 2, b2 = 3 and a2 = 2. Both concurrent pairs get an order.
        assert_eq!(find(&all, "lamport").pairs.map(|it| it.invented), Some(2));
        // The intervals are only 2 ms wide, so they are as wrong as the wall clock.
        assert_eq!(find(&all, "interval").violations(), 2);
        assert_eq!(find(&all, "monotonic").pairs.map(|it| (it.reversed, it.untold)), Some((0, 2)));
    }

    #[test]
    fn no_clock_contradicts_causal_order_when_skew_is_zero() {
        let (_, all) = judge(3, &[], "0 a>b, 1 b>c, 15 b>c, 16 c>a, 40 a, 41 a>b twice");
        assert!(all.iter().all(|it| it.violations() == 0 && it.first.is_none()));
    }

    #[test]
    fn equal_wall_clock_readings_do_not_count_as_a_causality_violation() {
        // Both of a's events happen at one instant.
        let (_, all) = judge(2, &[], "5 a, 5 a");
        let wall = find(&all, "wall");
        assert_eq!((wall.arrows.causal, wall.arrows.tied, wall.violations()), (1, 1, 0));
        assert_eq!(wall.arrows.right(), 0);
    }

    #[test]
    fn counting_misordered_events_by_rank_matches_checking_every_pair() {
        let text = "0 a>b, 2 b>c, 3 c>a, 13 a>c, 14 b>a 30, 20 c>b twice, 31 a>b, 32 b, 33 c, 34 c>a";
        let (trace, all) = judge(3, &[40, -7, 3], text);
        let (causality, stamps) = (Causality::of(&trace), fold::run_all(&trace).collect::<Vec<_>>());
        let mut in_line = 0;
        for judgement in &all {
            let said = |one: u32, other: u32| {
                (judgement.clock.order)(
                    &stamps[one as usize].as_clocks(),
                    &stamps[other as usize].as_clocks(),
                )
            };
            let slow = one_by_one(&trace, &causality, said);
            assert_eq!(judgement.pairs, Some(slow), "{}", judgement.clock.id);
            in_line += usize::from(Ranks::of(stamps.len(), said).is_some());
        }
        assert!(0 < in_line && in_line < all.len(), "{in_line} clocks put all events into one line");
        assert!(find(&all, "wall").violations() > 0);
    }
}
