//! Generates the faults of a stress run. Like a storm's, they are independent of the protocol, and consist of
//! `reliable` dials and planned faults.

use lightcone_engine::base::{Draw, Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{PlannedFault, PlannedFaultKind, Settings};

use super::script::Script;
use crate::explore::storm::{self, PERCENT, Storm, StormFaultKind};

/// The number of nodes that stress faults affect. In the `once` workload, these are the single server and its
/// two clients.
pub(super) const NODES: u16 = 3;

/// A fault in a stress run. Probabilities are in percent, and times in milliseconds. Each run has one
/// *target* node, on which some faults focus.
#[derive(Clone, Copy, Debug)]
pub(super) enum Fault {
    /// Drops this percentage of messages.
    Loss(i64),
    /// Duplicates this percentage of messages.
    Copies(i64),
    /// Delays this percentage of messages.
    Delay(i64),
    /// Sets the maximum delay of a duplicated or delayed message, in milliseconds.
    Lag(u64),
    /// Delays one message of every broadcast by up to this many milliseconds.
    Stragglers(u64),
    /// Creates random partitions, each lasting up to this many milliseconds.
    Partitions(u64),
    /// Isolates the target node from shortly after the start until the end of the fault period.
    LongCut,
    /// Cuts the link between two of the three nodes. Every majority must then include the third, which is the
    /// run's target node.
    Bridge,
    /// Applies a sequence of partitions, each given as the working links and a minimum and maximum duration
    /// in milliseconds. None outlasts the fault period.
    Phases(&'static [(Links, u64, u64)]),
    /// Isolates a node `after` milliseconds after it broadcasts. The victim is the first node to broadcast in
    /// each interval of about `every` milliseconds.
    Ambush { every: u64, after: u64 },
    /// Crashes a random node at this mean interval in milliseconds. The node restarts faster than a message
    /// can travel.
    Restarts(u64),
    /// Crashes and quickly restarts the target node at this mean interval in milliseconds.
    RestartsOfOne(u64),
    /// Crashes the target node in the middle of a broadcast, at this mean interval in milliseconds.
    TornBroadcasts(u64),
    /// Applies a script's faults, and replaces the random client calls with the script's.
    Scripted(Script),
}

/// The links that work during a partition of three nodes. Nodes are numbered relative to the run's target
/// node, which is 0.
#[derive(Clone, Copy, Debug)]
pub(super) enum Links {
    /// Only the links to and from this node work.
    Through(u16),
    /// This node is isolated, and the other two stay connected.
    Without(u16),
    /// All links between nodes are down. A leader can still accept calls from its client, but cannot commit
    /// them.
    Blackout,
}

/// The maximum downtime of a quick restart.
pub(super) const DOWN: Duration = Duration::millis(4);

/// The latest start time of a `LongCut` partition.
const CUT_BY: Duration = Duration::millis(100);

impl Fault {
    /// Returns this fault's category, which a program's header must allow for the fault to be injected.
    /// `None` means that no permission is needed.
    pub(super) fn hazard(self) -> Option<StormFaultKind> {
        Some(match self {
            Self::Lag(_) | Self::Scripted(_) => return None,
            Self::Loss(_) => StormFaultKind::Loss,
            Self::Copies(_) => StormFaultKind::Copies,
            Self::Delay(_) | Self::Stragglers(_) => StormFaultKind::Delay,
            Self::Partitions(_) | Self::LongCut | Self::Bridge | Self::Phases(_) | Self::Ambush { .. } => {
                StormFaultKind::Partitions
            }
            Self::Restarts(_) | Self::RestartsOfOne(_) | Self::TornBroadcasts(_) => StormFaultKind::Crashes,
        })
    }
}

impl Links {
    /// Returns the partitions that leave only these links working.
    pub(super) fn cuts(self, target: NodeId) -> Vec<PlannedFaultKind> {
        let isolate = |node| PlannedFaultKind::Isolate { node, one_way: false };
        match self {
            Self::Through(places) => vec![bridge(node_at_offset(target, places))],
            Self::Without(places) => vec![isolate(node_at_offset(target, places))],
            Self::Blackout => vec![isolate(target), bridge(target)],
        }
    }
}

/// Writes the message loss, duplication and delay rates from `faults` into `settings`.
pub(super) fn set_rates(faults: &[Fault], max_lag: Duration, settings: &mut Settings) {
    let (mut rates, mut lag) = ([0; 3], Duration::millis(1));
    for fault in faults {
        match *fault {
            Fault::Loss(share) => rates[0] = share * PERCENT,
            Fault::Copies(share) => rates[1] = share * PERCENT,
            Fault::Delay(share) => rates[2] = share * PERCENT,
            Fault::Lag(ms) => lag = Duration::millis(ms).min(max_lag),
            _ => {}
        }
    }
    storm::break_reliable(settings, rates, lag);
}

/// Generates the timed faults, such as partitions and crashes, for `faults`. Per-message rates and scripts
/// are handled elsewhere.
pub(super) fn plans(faults: &[Fault], storm: &Storm<'_>, target: NodeId, seed: Seed) -> Vec<PlannedFault> {
    let drawn = |(nth, fault): (u64, &Fault)| {
        plans_of(*fault, storm, target, &mut storm::stream(seed, "stress", nth))
    };
    (0..).zip(faults).flat_map(drawn).collect()
}

fn plans_of(fault: Fault, storm: &Storm<'_>, target: NodeId, draw: &mut Draw) -> Vec<PlannedFault> {
    let lasting = |from, fault| vec![PlannedFault { from, until: storm.interval.end, fault }];
    let units = |ms| Duration::millis(ms).0 / storm.unit.0;
    match fault {
        Fault::Loss(_) | Fault::Copies(_) | Fault::Delay(_) | Fault::Lag(_) | Fault::Scripted(_) => {
            Vec::new()
        }
        Fault::Stragglers(ms) => {
            lasting(TrueTime::ZERO, PlannedFaultKind::Stragglers { most: Duration::millis(ms) })
        }
        Fault::Partitions(ms) => storm.in_intervals(draw, (1, units(ms)), |draw| storm.partition(draw)),
        Fault::LongCut => lasting(
            TrueTime(draw.below(CUT_BY.0)),
            PlannedFaultKind::Isolate { node: target, one_way: false },
        ),
        Fault::Bridge => lasting(TrueTime::ZERO, bridge(target)),
        Fault::Phases(all) => phases(storm, all, target, draw),
        Fault::Ambush { every, after } => {
            storm.in_intervals(draw, (units(every / 2), units(every * 3 / 2)), |_| {
                Some(PlannedFaultKind::Ambush { after: Duration::millis(after) })
            })
        }
        Fault::Restarts(every) => restarts(storm, every, None, None, draw),
        Fault::RestartsOfOne(every) => restarts(storm, every, Some(target), None, draw),
        Fault::TornBroadcasts(every) => restarts(storm, every, Some(target), Some(1), draw),
    }
}

/// Returns the node at the given offset from `node`, wrapping around.
pub(super) fn node_at_offset(node: NodeId, indices: u16) -> NodeId {
    NodeId((node.0 + indices) % NODES)
}

/// Returns the fault that cuts the link between the two nodes other than `node`.
fn bridge(node: NodeId) -> PlannedFaultKind {
    let [one, other] = [1, 2].map(|places| node_at_offset(node, places));
    PlannedFaultKind::Cut { from: one.min(other), to: one.max(other) }
}

fn phases(
    storm: &Storm<'_>,
    all: &[(Links, u64, u64)],
    target: NodeId,
    draw: &mut Draw,
) -> Vec<PlannedFault> {
    let (mut plans, mut from) = (Vec::new(), storm.interval.start);
    for &(links, min, max) in all {
        let until = (from + Duration::millis(draw.between(min, max))).min(storm.interval.end);
        plans.extend(links.cuts(target).into_iter().map(|fault| PlannedFault { from, until, fault }));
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
) -> Vec<PlannedFault> {
    let (mut from, until) = (storm.interval.start, storm.interval.end);
    let next = || {
        from = from + Duration(draw.between(1, Duration::millis(2 * every).0));
        let node = node.unwrap_or_else(|| storm.node(draw));
        let down = Some(Duration(draw.between(DOWN.0 / 4, DOWN.0)));
        (from < until).then_some(PlannedFault {
            from,
            until,
            fault: PlannedFaultKind::Crash { node, sends, down },
        })
    };
    std::iter::from_fn(next).collect()
}
