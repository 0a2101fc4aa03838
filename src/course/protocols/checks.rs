//! The checks that a `property` line can name. Unlike a scene's claims, they say which nodes are affected.

pub(super) mod absence;
#[path = "catalogue/causal-broadcast/checks.rs"]
mod broadcast;
#[path = "catalogue/two-phase-commit/checks.rs"]
mod commit;
#[path = "catalogue/crdt/checks.rs"]
mod crdt;
#[path = "catalogue/failover/checks.rs"]
mod failover;
#[path = "catalogue/gossip/checks.rs"]
mod gossip;
#[path = "catalogue/lease/checks.rs"]
mod lease;
mod mishaps;
#[path = "catalogue/ntp/checks.rs"]
mod ntp;
pub(super) mod observations;
#[path = "catalogue/quorum-store/checks.rs"]
mod operations;
#[path = "catalogue/paxos/checks.rs"]
mod paxos;
#[path = "catalogue/raft/checks.rs"]
mod raft;
#[path = "catalogue/request-retry/checks.rs"]
mod requests;
#[path = "catalogue/snapshot/checks.rs"]
mod snapshot;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::late;
use lightcone_engine::sim::{EventKind, NodeStatus, Note, Role, Trace};
use lightcone_words::{say, translate};

use self::observations::Observation::{self, Naming, Plain};
pub(super) use self::operations::values_on_disks;
pub(super) use self::raft::{leaders, sitting_leader, unaffected_majority};
pub use self::snapshot::buffered;
pub(super) use self::snapshot::unused_amounts;
use crate::scenes::{Evidence, RunSpec, by_hand};

pub(super) type Check = fn(&Evidence<'_>) -> PropertyState;

/// Finds the event at which a protocol has done its job.
pub(super) type FindMilestone = fn(&Evidence<'_>) -> Option<EventId>;

pub(super) type FindLandmarks = fn(&Evidence<'_>) -> Vec<super::Landmark>;

/// Says why a run misses the goal of a task, if that is known.
type ExplainMiss = fn(&Trace) -> Option<String>;

/// A safeguard that no single value of a dial strikes.
#[derive(Debug)]
pub(super) struct Combination {
    /// The first of the dials concerned.
    pub dial: &'static str,
    pub is_struck: fn(&RunSpec) -> bool,
    /// Returns the nearest dials and values with which the rule is struck, or else in force.
    pub dials: fn(&RunSpec, bool) -> Vec<(String, &'static str)>,
}

/// The ID of a liveness check, a clause in English that describes the event which satisfies it, and a function that
/// finds that event.
type Milestone = (&'static str, &'static str, FindMilestone);

/// The checks that one protocol's `checks.rs` defines. Any protocol's entry may name them.
struct Table {
    properties: &'static [(&'static str, Check)],
    milestones: &'static [Milestone],
    observations: &'static [(&'static str, Observation)],
    /// The checks that also find landmarks.
    landmarks: &'static [(&'static str, FindLandmarks)],
    /// The IDs of the built-in tasks whose misses neither the picture nor the headline explains.
    misses: &'static [(&'static str, ExplainMiss)],
    /// The combinations that a safeguard can name after `by`.
    combinations: &'static [(&'static str, &'static Combination)],
}

impl Table {
    const EMPTY: Self = Self {
        properties: &[],
        milestones: &[],
        observations: &[],
        landmarks: &[],
        misses: &[],
        combinations: &[],
    };
}

/// Collects each field of the modules' tables separately, so that a screen downloads only those that it uses.
macro_rules! tables {
    ($($module:ident),*) => {
        pub(super) const PROPERTIES: &[&[(&str, Check)]] = &[$($module::TABLE.properties),*];
        pub(super) const LANDMARKS: &[&[(&str, FindLandmarks)]] = &[$($module::TABLE.landmarks),*];
        pub(super) const COMBINATIONS: &[&[(&str, &Combination)]] = &[$($module::TABLE.combinations),*];
        const MISSES: &[&[(&str, ExplainMiss)]] = &[$($module::TABLE.misses),*];
        const MILESTONES: &[&[Milestone]] = &[$($module::TABLE.milestones),*];
        const ALL_OBSERVATIONS: &[&[(&str, Observation)]] =
            &[observations::GENERAL, $($module::TABLE.observations),*];
    };
}

tables!(requests, failover, ntp, broadcast, gossip, snapshot, lease, operations, crdt, commit, paxos, raft);

late! {
    /// The observations load with the Lab, because only its sentences need them.
    pub(super) const OBSERVATIONS: Late<&'static [&'static [(&'static str, Observation)]]> = ALL_OBSERVATIONS;
    pub fn provide_observations;
}

/// Looks up `name` in one of the collected tables, such as [`PROPERTIES`].
pub(super) fn find<T: Copy>(tables: &[&[(&str, T)]], name: &str) -> Option<T> {
    tables.iter().find_map(|table| Some(table.iter().find(|it| it.0 == name)?.1))
}

/// Lists the names in [`PROPERTIES`] or [`OBSERVATIONS`], for an error message.
pub(super) fn listed<T>(tables: &[&[(&str, T)]]) -> String {
    let mut names = Vec::new();
    for table in tables {
        names.extend(table.iter().map(|it| it.0));
    }
    names.join(", ")
}

/// Returns a clause that describes the event which satisfies the liveness check `id`, and a function that finds
/// it. Returns `None` if no single event does.
pub(super) fn milestone(id: &str) -> Option<(&'static str, FindMilestone)> {
    let &(_, clause, find) = MILESTONES.iter().find_map(|table| table.iter().find(|it| it.0 == id))?;
    Some((translate(clause), find))
}

/// Says why the run with this `trace` does not violate the property of the built-in task `id`, if that is known.
pub fn explain_miss(id: &str, trace: &Trace) -> Option<String> {
    find(MISSES, id)?(trace)
}

/// The state of a property at one moment. Each text is a translated clause about the listed nodes.
pub(super) enum PropertyState {
    Holds,
    /// There is nothing to judge yet. This neither prolongs the run nor misses the deadline.
    Unknown(String),
    /// Something has yet to happen. The run continues until it does, or is blocked at the deadline.
    Pending(String, Vec<NodeId>),
    /// A result is wrong, but may still be corrected. If it is wrong at the deadline, the property is violated.
    Wrong(String, Vec<NodeId>),
    /// The property is violated, at the given event if there is one.
    Violated(Option<EventId>, String, Vec<NodeId>),
}

impl PropertyState {
    /// Returns whether the run has to continue for the property to be decided.
    pub(super) const fn is_open(&self) -> bool {
        matches!(self, Self::Pending(..) | Self::Wrong(..))
    }
}

/// Lists the display names of `nodes`, as in "Vega, Lyra and Orion".
pub(super) fn names(run: &Evidence<'_>, nodes: &[NodeId]) -> String {
    crate::phrases::listed(&Vec::from_iter(nodes.iter().map(|node| run.trace().shown_name(*node))))
}

/// Returns the display name of the node of `event`.
fn name_at(run: &Evidence<'_>, event: EventId) -> String {
    run.trace().shown_name(run.trace().node(event)).to_owned()
}

/// Reports that `nodes` are still waiting. The property holds if there are none.
fn waiting(run: &Evidence<'_>, nodes: Vec<NodeId>) -> PropertyState {
    let names = names(run, &nodes);
    match nodes.len() {
        0 => PropertyState::Holds,
        1 => PropertyState::Pending(say!("property.waits", names), nodes),
        _ => PropertyState::Pending(say!("property.wait", names), nodes),
    }
}

/// Returns the first two intervals in which different nodes are in the state `label` at once, earlier first.
fn first_overlap<'a>(run: &Evidence<'a>, label: &str) -> Option<(Note<'a>, Note<'a>)> {
    let notes = || run.trace().notes().filter(|note| note.words == label);
    notes().enumerate().find_map(|(index, later)| {
        let overlaps = |it: &Note<'_>| it.node != later.node && it.to.is_none_or(|to| to > later.from);
        Some((notes().take(index).find(overlaps)?, later))
    })
}

/// Returns the scene's nodes that are neither crashed nor paused. An attacker is not one of the scene's nodes.
fn running<'a>(run: &Evidence<'a>) -> impl Iterator<Item = NodeId> + use<'a> {
    let engine = run.engine;
    NodeId::first(engine.setup().nodes.len()).filter(move |node| engine.status(*node) == NodeStatus::Up)
}

/// Returns the scene's nodes that are not clients.
fn servers(run: &Evidence<'_>) -> Vec<NodeId> {
    let nodes = &run.engine.setup().nodes;
    NodeId::first(nodes.len()).filter(|node| nodes[node.index()].role != Role::Client).collect()
}

/// Returns the first node for which a check is `Pending`.
fn first_waiting(state: &PropertyState) -> Option<NodeId> {
    let PropertyState::Pending(_, nodes) = state else { return None };
    nodes.first().copied()
}

/// Returns the running nodes that can exchange messages with `node`, including `node` itself if it is running.
fn reachable(run: &Evidence<'_>, node: NodeId) -> Vec<NodeId> {
    let is_cut = by_hand::cut_links(run.engine);
    running(run).filter(|&other| other == node || !(is_cut(node, other) || is_cut(other, node))).collect()
}

/// Returns the events of the scene's nodes that have the given kind and label.
fn events<'a>(
    run: &Evidence<'a>,
    kind: EventKind,
    label: &'static str,
) -> impl DoubleEndedIterator<Item = EventId> + use<'a> {
    let engine = run.engine;
    let trace = run.trace();
    trace.events().filter(move |&event| {
        trace.kind(event) == kind && trace.label_word(event) == label && !engine.is_agent(trace.node(event))
    })
}
