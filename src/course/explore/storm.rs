//! Storms: random faults for a stretch of a run, drawn without knowing its protocol.
//!
//! A storm is an ordinary [`RunSpec`], so a link replays it. Loss, copies and delay are dials of `reliable`, and last until the
//! scene's script holds that assumption again. Every other fault is an [`Act::Plan`] on the tape, which the shrinker removes as a
//! whole. The lengths in the comments are those for a unit of 20 ms.

use std::ops::Range;

use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Action, Disruption, Planned, Settings, Tape};

use crate::scenes::RunSpec;

/// One percent as the value of a dial.
pub(crate) const PERCENT: i64 = 10_000;

/// How many faults of one kind are planned at most, which keeps a link short and within the engine's limit.
const MAX_PLANS: usize = 150;

/// A kind of fault in a storm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hazard {
    /// 10 or 30 % of messages are lost.
    Loss,
    /// As many are doubled. A copy takes up to 60, 200 or 600 ms more.
    Copies,
    /// As many are held back, for as long.
    Delay,
    /// Each kind of message is slow with a chance of 1 in 4, and then comes 200 to 400 ms late.
    SlowKinds,
    /// One message of every broadcast is late, so that quorums differ from round to round.
    Stragglers,
    /// In stretches of up to 300 or 900 ms, a node is cut off or cannot send, a link is cut, or all is well.
    Partitions,
    /// In each stretch of 200 to 700 ms, the first node that broadcasts is cut off. That finds leaders.
    Ambush,
    /// Every 300 or 1,000 ms in the mean, a node or all of them crash for up to 20 or 300 ms.
    Crashes,
    /// Nodes crash for good, but never all of them.
    CrashStop,
}

/// What a storm is drawn for.
#[derive(Clone, Debug)]
pub(crate) struct Storm<'a> {
    /// The nodes that it strikes: the first so many, and at least two.
    pub(crate) nodes: usize,
    /// The labels of the kinds of message.
    pub(crate) kinds: &'a [String],
    /// When it lasts. Its cuts are healed and its nodes restarted by the end, except after [`Hazard::CrashStop`].
    pub(crate) stretch: Range<TrueTime>,
    /// How long a message takes.
    pub(crate) delay: Duration,
    /// What its lengths are multiples of.
    pub(crate) unit: Duration,
    /// The longest that one fault holds a message back.
    pub(crate) most_lag: Duration,
}

/// Those of the allowed hazards that act in the storm of a seed: each in one storm of three.
pub(crate) fn acting(allowed: &[Hazard], seed: Seed) -> Vec<Hazard> {
    allowed.iter().copied().filter(|hazard| stream(seed, "acts", *hazard as u64).below(3) == 0).collect()
}

/// The seed of a search's attempt. Searches from neighbouring seeds share none.
pub(crate) fn seed_of(search: Seed, attempt: u64) -> Seed {
    Seed(stream(search, "seed", attempt).bits() >> 32)
}

/// The random numbers for one purpose.
pub(crate) fn stream(seed: Seed, purpose: &str, nth: u64) -> Draw {
    Chance::new(seed, "storm").draw(purpose, Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 })
}

/// One of these values.
pub(crate) fn pick<T: Copy>(draw: &mut Draw, values: &[T]) -> T {
    values[draw.below(values.len() as u64) as usize]
}

/// Lets `reliable` lose, double and hold back these shares of the messages. Dials that are set stay.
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
    /// The run with this seed, in which these hazards act. Its own dials stay, and its own tape follows the storm's.
    pub(crate) fn draw(&self, run: &RunSpec, seed: Seed, acting: &[Hazard]) -> RunSpec {
        let mut stormy = run.clone();
        let plan = |planned| Action { after_turn: 0, act: Act::Plan(planned) };
        let plans =
            acting.iter().flat_map(|hazard| self.plans(*hazard, &mut stream(seed, "plans", *hazard as u64)));
        let tape = plans.map(plan).chain(run.tape.actions().iter().cloned()).collect();
        (stormy.seed, stormy.tape) = (seed, Tape::new(tape).expect("no action comes before turn 0"));
        self.set_rates(&mut stormy, acting);
        stormy
    }

    fn set_rates(&self, run: &mut RunSpec, acting: &[Hazard]) {
        let mut draw = stream(run.seed, "rates", 0);
        let rates = [Hazard::Loss, Hazard::Copies, Hazard::Delay]
            .map(|hazard| pick(&mut draw, &[10, 30]) * PERCENT * i64::from(acting.contains(&hazard)));
        let lag = self.units(pick(&mut draw, &[3, 10, 30])).min(self.most_lag);
        let mut settings = run.settings().clone();
        break_reliable(&mut settings, rates, lag);
        run.set(settings).expect("the shares are below one, and a lag is from a millisecond to minutes");
    }

    fn plans(&self, hazard: Hazard, draw: &mut Draw) -> Vec<Planned> {
        let throughout = |fault| Planned { from: self.stretch.start, until: self.stretch.end, fault };
        match hazard {
            Hazard::Loss | Hazard::Copies | Hazard::Delay => Vec::new(),
            Hazard::SlowKinds => {
                let most = self.units(20).min(self.most_lag);
                let slow = |kind: &String| Disruption::Slow {
                    kind: kind.clone(),
                    least: Duration(most.0 / 2),
                    most,
                };
                self.kinds
                    .iter()
                    .filter(|_| draw.below(4) == 0)
                    .map(slow)
                    .map(throughout)
                    .take(MAX_PLANS)
                    .collect()
            }
            Hazard::Stragglers => {
                let most = Duration(self.delay.0 * pick(draw, &[6, 12, 12])).min(self.most_lag);
                vec![throughout(Disruption::Stragglers { most })]
            }
            Hazard::Partitions => {
                let longest = pick(draw, &[15, 45]);
                self.in_stretches(draw, (1, longest), |draw| self.partition(draw))
            }
            // From the broadcast on, or just after it has arrived, or just after the answers have.
            Hazard::Ambush => self.in_stretches(draw, (10, 35), |draw| {
                Some(Disruption::Ambush { after: Duration(self.delay.0 * pick(draw, &[0, 0, 5, 9]) / 4) })
            }),
            Hazard::Crashes => self.crashes(draw),
            Hazard::CrashStop => {
                let mut living: Vec<NodeId> = NodeId::first(self.nodes).collect();
                let victims = draw.between(1, self.nodes as u64 - 1);
                let stop = |_| {
                    let node = living.swap_remove(draw.below(living.len() as u64) as usize);
                    // A handler that sends at the start can only be torn by a crash that waits from then on.
                    let length = self.stretch.end.since(self.stretch.start).0 * pick(draw, &[0, 1, 4, 4]) / 4;
                    self.crash(node, self.stretch.start + Duration(draw.below(length)), None, draw)
                };
                (0..victims).map(stop).collect()
            }
        }
    }

    /// A fault or none for each of the stretches that follow one another, whose lengths are between so many units.
    pub(crate) fn in_stretches(
        &self,
        draw: &mut Draw,
        (least, most): (u64, u64),
        fault: impl Fn(&mut Draw) -> Option<Disruption>,
    ) -> Vec<Planned> {
        let (mut plans, mut from) = (Vec::new(), self.stretch.start);
        while from < self.stretch.end && plans.len() < MAX_PLANS {
            let until = (from + Duration(draw.between(self.units(least).0, self.units(most).0)))
                .min(self.stretch.end);
            plans.extend(fault(draw).map(|fault| Planned { from, until, fault }));
            from = until;
        }
        plans
    }

    pub(crate) fn partition(&self, draw: &mut Draw) -> Option<Disruption> {
        let (node, nodes) = (self.node(draw), self.nodes as u64);
        match draw.below(8) {
            0..4 => Some(Disruption::Isolate { node, one_way: false }),
            4 => Some(Disruption::Isolate { node, one_way: true }),
            5 => {
                let other = NodeId(((u64::from(node.0) + draw.between(1, nodes - 1)) % nodes) as u16);
                Some(Disruption::Cut { from: node.min(other), to: node.max(other) })
            }
            _ => None,
        }
    }

    fn crashes(&self, draw: &mut Draw) -> Vec<Planned> {
        let (every, longest) = (self.units(pick(draw, &[15, 50])), self.units(pick(draw, &[1, 15])));
        let (mut plans, mut from) = (Vec::new(), self.stretch.start);
        loop {
            from = from + Duration(draw.exponential(every.0));
            if from >= self.stretch.end || plans.len() >= MAX_PLANS {
                return plans;
            }
            let down = Some(Duration(draw.between(1, longest.0)));
            if draw.below(6) == 0 {
                let crash = |node| Disruption::Crash { node, sends: None, down };
                let until = self.stretch.end;
                plans.extend(NodeId::first(self.nodes).map(|node| Planned {
                    from,
                    until,
                    fault: crash(node),
                }));
            } else {
                plans.push(self.crash(self.node(draw), from, down, draw));
            }
        }
    }

    /// Half of the crashes tear a handler: before its first send, or between two.
    fn crash(&self, node: NodeId, from: TrueTime, down: Option<Duration>, draw: &mut Draw) -> Planned {
        let sends = (draw.below(2) == 0).then(|| draw.below(self.nodes as u64 - 1) as u16);
        Planned { from, until: self.stretch.end, fault: Disruption::Crash { node, sends, down } }
    }

    pub(crate) fn node(&self, draw: &mut Draw) -> NodeId {
        NodeId(draw.below(self.nodes as u64) as u16)
    }

    fn units(&self, count: u64) -> Duration {
        Duration(self.unit.0 * count)
    }
}
