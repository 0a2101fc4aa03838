//! Storms: random faults over an interval of a run, generated without knowledge of its protocol.
//!
//! A storm produces an ordinary [`RunSpec`], so it can be replayed from a link. Loss, duplication and delay
//! are dials of the `reliable` fault, and last until the scene's script disables that fault. Every other
//! fault is an [`Act::Plan`] on the tape, which the shrinker removes as a whole. Durations in this module's
//! comments assume a time unit of 20 ms.

use std::ops::Range;

use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Action, PlannedFault, PlannedFaultKind, Settings, Tape};

use crate::scenes::RunSpec;

/// One percent in millionths, the unit of probability settings.
pub(crate) const PERCENT: i64 = 10_000;

/// The maximum number of planned faults of one kind, which keeps URLs short and stays within the engine's
/// limit.
const MAX_PLANS: usize = 150;

/// A kind of randomly injected fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StormFaultKind {
    /// Drops 10% or 30% of messages.
    Loss,
    /// Duplicates 10% or 30% of messages. A duplicate is delayed by up to 60, 200 or 600 ms.
    Copies,
    /// Delays 10% or 30% of messages by up to 60, 200 or 600 ms.
    Delay,
    /// Selects each message type with probability 1/4, and delays all messages of those types by 200 to 400
    /// ms.
    SlowKinds,
    /// Delays one message of every broadcast, so that quorums differ from round to round.
    Stragglers,
    /// In successive intervals of up to 300 or 900 ms, randomly isolates a node, blocks its sends, cuts a
    /// link, or does nothing.
    Partitions,
    /// In each interval of 200 to 700 ms, isolates the first node that broadcasts. This tends to hit leaders.
    Ambush,
    /// Crashes one node or all nodes every 300 or 1,000 ms on average, for up to 20 or 300 ms.
    Crashes,
    /// Crashes some nodes permanently, but never all of them.
    CrashStop,
}

/// The parameters for injecting random faults into an interval of a run.
#[derive(Clone, Debug)]
pub(crate) struct Storm<'a> {
    /// The number of nodes affected, starting from ID 0. Must be at least 2.
    pub(crate) nodes: usize,
    /// The labels of the program's message types.
    pub(crate) kinds: &'a [String],
    /// The interval in which faults occur. By its end, partitions are healed and nodes restarted, except
    /// after [`StormFaultKind::CrashStop`].
    pub(crate) interval: Range<TrueTime>,
    /// The normal one-way latency of a message.
    pub(crate) delay: Duration,
    /// The time unit by which fault durations are scaled.
    pub(crate) unit: Duration,
    /// The maximum delay that one fault adds to a message.
    pub(crate) max_lag: Duration,
}

/// Selects the kinds of fault that are active for `seed`. Each allowed kind is chosen with probability 1/3.
pub(crate) fn active_kinds(allowed: &[StormFaultKind], seed: Seed) -> Vec<StormFaultKind> {
    allowed.iter().copied().filter(|hazard| stream(seed, "acts", *hazard as u64).below(3) == 0).collect()
}

/// Derives an attempt's seed from the search's seed, so that searches with adjacent seeds do not share
/// attempts.
pub(crate) fn seed_of(search: Seed, attempt: u64) -> Seed {
    Seed(stream(search, "seed", attempt).bits() >> 32)
}

/// Returns a deterministic random stream for the given seed, purpose and index.
pub(crate) fn stream(seed: Seed, purpose: &str, nth: u64) -> Draw {
    Chance::new(seed, "storm").draw(purpose, Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 })
}

/// Returns a uniformly random element of `values`.
pub(crate) fn pick<T: Copy>(draw: &mut Draw, values: &[T]) -> T {
    values[draw.below(values.len() as u64) as usize]
}

/// Enables the `reliable` fault with the given rates of loss, duplication and delay, unless all are zero.
/// Parameters that are already set are preserved.
pub(crate) fn break_reliable(settings: &mut Settings, rates: [i64; 3], lag: Duration) {
    if rates == [0; 3] {
        return;
    }
    let ([loss, copies, delay], lag) = (rates, lag.0 as i64);
    settings.assume.insert("reliable".to_owned(), false);
    for (dial, value) in
        [("loss", loss), ("duplicate", copies), ("reorder", delay), ("lag", lag), ("corrupt", 0)]
    {
        settings.dials.entry(format!("reliable.{dial}")).or_insert(value);
    }
}

impl Storm<'_> {
    /// Returns `run` with the given seed and random faults of the kinds in `acting`. Its existing parameters
    /// are preserved, and its interventions follow the generated ones.
    pub(crate) fn draw(&self, run: &RunSpec, seed: Seed, acting: &[StormFaultKind]) -> RunSpec {
        let mut stormy = run.clone();
        let plan = |planned| Action { after_turn: 0, act: Act::Plan(planned) };
        let plans =
            acting.iter().flat_map(|hazard| self.plans(*hazard, &mut stream(seed, "plans", *hazard as u64)));
        let tape = plans.map(plan).chain(run.tape.actions().iter().cloned()).collect();
        (stormy.seed, stormy.tape) = (seed, Tape::new(tape).expect("no action comes before turn 0"));
        self.set_rates(&mut stormy, acting);
        stormy
    }

    fn set_rates(&self, run: &mut RunSpec, acting: &[StormFaultKind]) {
        let mut draw = stream(run.seed, "rates", 0);
        let rates = [StormFaultKind::Loss, StormFaultKind::Copies, StormFaultKind::Delay]
            .map(|hazard| pick(&mut draw, &[10, 30]) * PERCENT * i64::from(acting.contains(&hazard)));
        let lag = self.units(pick(&mut draw, &[3, 10, 30])).min(self.max_lag);
        let mut settings = run.settings().clone();
        break_reliable(&mut settings, rates, lag);
        run.set(settings).expect("the shares are below one, and a lag is from a millisecond to minutes");
    }

    fn plans(&self, hazard: StormFaultKind, draw: &mut Draw) -> Vec<PlannedFault> {
        let throughout = |fault| PlannedFault { from: self.interval.start, until: self.interval.end, fault };
        match hazard {
            StormFaultKind::Loss | StormFaultKind::Copies | StormFaultKind::Delay => Vec::new(),
            StormFaultKind::SlowKinds => {
                let max = self.units(20).min(self.max_lag);
                let slow = |kind: &String| PlannedFaultKind::Slow {
                    kind: kind.clone(),
                    least: Duration(max.0 / 2),
                    most: max,
                };
                self.kinds
                    .iter()
                    .filter(|_| draw.below(4) == 0)
                    .map(slow)
                    .map(throughout)
                    .take(MAX_PLANS)
                    .collect()
            }
            StormFaultKind::Stragglers => {
                let max = Duration(self.delay.0 * pick(draw, &[6, 12, 12])).min(self.max_lag);
                vec![throughout(PlannedFaultKind::Stragglers { most: max })]
            }
            StormFaultKind::Partitions => {
                let longest = pick(draw, &[15, 45]);
                self.in_intervals(draw, (1, longest), |draw| self.partition(draw))
            }
            // Isolate the node at its broadcast, just after the broadcast arrives, or just after the replies
            // do.
            StormFaultKind::Ambush => self.in_intervals(draw, (10, 35), |draw| {
                Some(PlannedFaultKind::Ambush {
                    after: Duration(self.delay.0 * pick(draw, &[0, 0, 5, 9]) / 4),
                })
            }),
            StormFaultKind::Crashes => self.crashes(draw),
            StormFaultKind::CrashStop => {
                let mut living: Vec<NodeId> = NodeId::first(self.nodes).collect();
                let victims = draw.between(1, self.nodes as u64 - 1);
                let stop = |_| {
                    let node = living.swap_remove(draw.below(living.len() as u64) as usize);
                    // Include time zero: a handler that sends at start-up can be interrupted only by a crash
                    // armed from the start.
                    let length =
                        self.interval.end.since(self.interval.start).0 * pick(draw, &[0, 1, 4, 4]) / 4;
                    self.crash(node, self.interval.start + Duration(draw.below(length)), None, draw)
                };
                (0..victims).map(stop).collect()
            }
        }
    }

    /// Divides the fault period into consecutive intervals of random length, and plans at most one fault for
    /// each. The bounds on the length are in multiples of `self.unit`.
    pub(crate) fn in_intervals(
        &self,
        draw: &mut Draw,
        (min, max): (u64, u64),
        fault: impl Fn(&mut Draw) -> Option<PlannedFaultKind>,
    ) -> Vec<PlannedFault> {
        let (mut plans, mut from) = (Vec::new(), self.interval.start);
        while from < self.interval.end && plans.len() < MAX_PLANS {
            let until =
                (from + Duration(draw.between(self.units(min).0, self.units(max).0))).min(self.interval.end);
            plans.extend(fault(draw).map(|fault| PlannedFault { from, until, fault }));
            from = until;
        }
        plans
    }

    pub(crate) fn partition(&self, draw: &mut Draw) -> Option<PlannedFaultKind> {
        let (node, nodes) = (self.node(draw), self.nodes as u64);
        match draw.below(8) {
            0..4 => Some(PlannedFaultKind::Isolate { node, one_way: false }),
            4 => Some(PlannedFaultKind::Isolate { node, one_way: true }),
            5 => {
                let other = NodeId(((u64::from(node.0) + draw.between(1, nodes - 1)) % nodes) as u16);
                Some(PlannedFaultKind::Cut { from: node.min(other), to: node.max(other) })
            }
            _ => None,
        }
    }

    fn crashes(&self, draw: &mut Draw) -> Vec<PlannedFault> {
        let (every, longest) = (self.units(pick(draw, &[15, 50])), self.units(pick(draw, &[1, 15])));
        let (mut plans, mut from) = (Vec::new(), self.interval.start);
        loop {
            from = from + Duration(draw.exponential(every.0));
            if from >= self.interval.end || plans.len() >= MAX_PLANS {
                return plans;
            }
            let down = Some(Duration(draw.between(1, longest.0)));
            if draw.below(6) == 0 {
                let crash = |node| PlannedFaultKind::Crash { node, sends: None, down };
                let until = self.interval.end;
                plans.extend(NodeId::first(self.nodes).map(|node| PlannedFault {
                    from,
                    until,
                    fault: crash(node),
                }));
            } else {
                plans.push(self.crash(self.node(draw), from, down, draw));
            }
        }
    }

    /// Plans a crash. With probability 1/2 it interrupts a handler, either before its first send or between
    /// two sends.
    fn crash(&self, node: NodeId, from: TrueTime, down: Option<Duration>, draw: &mut Draw) -> PlannedFault {
        let sends = (draw.below(2) == 0).then(|| draw.below(self.nodes as u64 - 1) as u16);
        PlannedFault { from, until: self.interval.end, fault: PlannedFaultKind::Crash { node, sends, down } }
    }

    pub(crate) fn node(&self, draw: &mut Draw) -> NodeId {
        NodeId(draw.below(self.nodes as u64) as u16)
    }

    fn units(&self, count: u64) -> Duration {
        Duration(self.unit.0 * count)
    }
}
