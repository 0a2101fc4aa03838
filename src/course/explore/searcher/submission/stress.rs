//! Draws the faults of a stress run. Like a storm's they know no protocol, and are dials of `reliable` and plans on the tape.

use lightcone_engine::base::{Draw, Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Disruption, Planned, Settings};

use super::script::Script;
use crate::explore::storm::{self, Hazard, PERCENT, Storm};

/// How many nodes the faults strike. The one node of `once` meets them together with its two clients.
pub(super) const NODES: u16 = 3;

/// A fault of a stress run. Shares are in percent and times in ms. Each run has one *target* node.
#[derive(Clone, Copy, Debug)]
pub(super) enum Fault {
    /// This share of the messages is lost.
    Loss(i64),
    /// This share is doubled.
    Copies(i64),
    /// This share is held back.
    Delay(i64),
    /// The longest that a copy or a held message takes.
    Lag(u64),
    /// One message of every broadcast is late by up to so long.
    Stragglers(u64),
    /// A storm's partitions, in stretches of up to so long.
    Partitions(u64),
    /// The target is cut off from about the start to the end of the storm.
    LongCut,
    /// The other two nodes reach only the target, so that every majority depends on its memory.
    Bridge,
    /// These cuts in turn, each for a time between two bounds. The last one ends with the storm at the latest.
    Phases(&'static [(Links, u64, u64)]),
    /// In each stretch, the first node that broadcasts is cut off so much later.
    Ambush { every: u64, after: u64 },
    /// So often in the mean, some node crashes and is back before a message could arrive.
    Restarts(u64),
    /// The same for the target alone.
    RestartsOfOne(u64),
    /// The same, between two of its sends.
    TornBroadcasts(u64),
    /// The faults of a script, whose calls replace the random ones.
    Scripted(Script),
}

/// Which links work. Nodes are counted from the target, which is 0.
#[derive(Clone, Copy, Debug)]
pub(super) enum Links {
    /// Only those of this node.
    Through(u16),
    /// Only the one between the other two nodes.
    Without(u16),
    /// None. A leader still takes its own client's calls, which pile up unconfirmed.
    Blackout,
}

/// The longest outage of a quick restart.
pub(super) const DOWN: Duration = Duration::millis(4);

/// By when a long cut begins.
const CUT_BY: Duration = Duration::millis(100);

impl Fault {
    /// What the header must allow for it to act.
    pub(super) fn hazard(self) -> Option<Hazard> {
        Some(match self {
            Self::Lag(_) | Self::Scripted(_) => return None,
            Self::Loss(_) => Hazard::Loss,
            Self::Copies(_) => Hazard::Copies,
            Self::Delay(_) | Self::Stragglers(_) => Hazard::Delay,
            Self::Partitions(_) | Self::LongCut | Self::Bridge | Self::Phases(_) | Self::Ambush { .. } => {
                Hazard::Partitions
            }
            Self::Restarts(_) | Self::RestartsOfOne(_) | Self::TornBroadcasts(_) => Hazard::Crashes,
        })
    }
}

impl Links {
    /// The cuts that leave only these links.
    pub(super) fn cuts(self, target: NodeId) -> Vec<Disruption> {
        let isolate = |node| Disruption::Isolate { node, one_way: false };
        match self {
            Self::Through(places) => vec![bridge(after(target, places))],
            Self::Without(places) => vec![isolate(after(target, places))],
            Self::Blackout => vec![isolate(target), bridge(target)],
        }
    }
}

/// Sets the dials of the faults that strike single messages.
pub(super) fn set_rates(faults: &[Fault], most_lag: Duration, settings: &mut Settings) {
    let (mut rates, mut lag) = ([0; 3], Duration::millis(1));
    for fault in faults {
        match *fault {
            Fault::Loss(share) => rates[0] = share * PERCENT,
            Fault::Copies(share) => rates[1] = share * PERCENT,
            Fault::Delay(share) => rates[2] = share * PERCENT,
            Fault::Lag(ms) => lag = Duration::millis(ms).min(most_lag),
            _ => {}
        }
    }
    storm::break_reliable(settings, rates, lag);
}

/// The plans of the other faults, but for those of a script.
pub(super) fn plans(faults: &[Fault], storm: &Storm<'_>, target: NodeId, seed: Seed) -> Vec<Planned> {
    let drawn = |(nth, fault): (u64, &Fault)| {
        plans_of(*fault, storm, target, &mut storm::stream(seed, "stress", nth))
    };
    (0..).zip(faults).flat_map(drawn).collect()
}

fn plans_of(fault: Fault, storm: &Storm<'_>, target: NodeId, draw: &mut Draw) -> Vec<Planned> {
    let lasting = |from, fault| vec![Planned { from, until: storm.stretch.end, fault }];
    let units = |ms| Duration::millis(ms).0 / storm.unit.0;
    match fault {
        Fault::Loss(_) | Fault::Copies(_) | Fault::Delay(_) | Fault::Lag(_) | Fault::Scripted(_) => {
            Vec::new()
        }
        Fault::Stragglers(ms) => {
            lasting(TrueTime::ZERO, Disruption::Stragglers { most: Duration::millis(ms) })
        }
        Fault::Partitions(ms) => storm.in_stretches(draw, (1, units(ms)), |draw| storm.partition(draw)),
        Fault::LongCut => {
            lasting(TrueTime(draw.below(CUT_BY.0)), Disruption::Isolate { node: target, one_way: false })
        }
        Fault::Bridge => lasting(TrueTime::ZERO, bridge(target)),
        Fault::Phases(all) => phases(storm, all, target, draw),
        Fault::Ambush { every, after } => {
            storm.in_stretches(draw, (units(every / 2), units(every * 3 / 2)), |_| {
                Some(Disruption::Ambush { after: Duration::millis(after) })
            })
        }
        Fault::Restarts(every) => restarts(storm, every, None, None, draw),
        Fault::RestartsOfOne(every) => restarts(storm, every, Some(target), None, draw),
        Fault::TornBroadcasts(every) => restarts(storm, every, Some(target), Some(1), draw),
    }
}

/// The node so many places after another.
pub(super) fn after(node: NodeId, places: u16) -> NodeId {
    NodeId((node.0 + places) % NODES)
}

/// Cuts the link between the other two nodes.
fn bridge(node: NodeId) -> Disruption {
    let [one, other] = [1, 2].map(|places| after(node, places));
    Disruption::Cut { from: one.min(other), to: one.max(other) }
}

fn phases(storm: &Storm<'_>, all: &[(Links, u64, u64)], target: NodeId, draw: &mut Draw) -> Vec<Planned> {
    let (mut plans, mut from) = (Vec::new(), storm.stretch.start);
    for &(links, least, most) in all {
        let until = (from + Duration::millis(draw.between(least, most))).min(storm.stretch.end);
        plans.extend(links.cuts(target).into_iter().map(|fault| Planned { from, until, fault }));
        from = until;
    }
    plans
}

fn restarts(
    storm: &Storm<'_>,
    every: u64,
    node: Option<NodeId>,
    sends: Option<u16>,
    draw: &mut Draw,
) -> Vec<Planned> {
    let (mut from, until) = (storm.stretch.start, storm.stretch.end);
    let next = || {
        from = from + Duration(draw.between(1, Duration::millis(2 * every).0));
        let node = node.unwrap_or_else(|| storm.node(draw));
        let down = Some(Duration(draw.between(DOWN.0 / 4, DOWN.0)));
        (from < until).then_some(Planned { from, until, fault: Disruption::Crash { node, sends, down } })
    };
    std::iter::from_fn(next).collect()
}
