//! Tracks which nodes of a sandbox run are traitors (Byzantine), and which of their two faces (program
//! instances) each honest node talks to.
//!
//! The program's header sets the default configuration, and planned faults on the tape change it. Running two
//! instances per Byzantine node is the method of S. Bano et al., *Twins: BFT Systems Made Robust* (OPODIS
//! 2021).

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Action, Face, PlannedFault, PlannedFaultKind, Tape};
use lightcone_exercises::SourceError;
use lightcone_words::{say, translated};

use super::header::Line;
use super::source::{MAX_NODES, Source};
use crate::scenes::RunSpec;

/// The end time of a planned Byzantine fault. It exceeds the length of any run, even if the plan is
/// transferred to another program.
const FOR_EVER: Duration = Duration::secs(3_600);

/// The parsed `// traitors:` header line, which selects the Byzantine nodes.
#[derive(Clone, Debug)]
pub(crate) struct Traitors {
    /// The nodes that are Byzantine by default.
    pub(crate) nodes: Vec<NodeId>,
    /// Whether the header lists the nodes by name rather than giving a count. If so, a search may not choose
    /// others.
    pub(crate) are_named: bool,
}

/// The Byzantine nodes at one point in time, and which of their two program instances each honest node talks
/// to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ByzantineConfig {
    traitors: [Option<NodeId>; MAX_NODES],
    talks: [[bool; 2]; MAX_NODES],
}

impl Traitors {
    /// Parses a count or a list of node names. On error, returns a message that explains the syntax.
    pub(super) fn read(items: &[&str], names: &[String]) -> Result<Self, String> {
        let count = if let [count] = items { count.parse::<usize>().ok() } else { None };
        let nodes: Vec<NodeId> = match count {
            Some(count) => NodeId::first(count.min(names.len())).collect(),
            None => NodeId::first(names.len()).filter(|it| items.contains(&&*names[it.index()])).collect(),
        };
        match nodes.len() == count.unwrap_or(items.len()) && (1..names.len()).contains(&nodes.len()) {
            true => Ok(Self { nodes, are_named: count.is_none() }),
            false => Err(say!("sandbox.header.traitors", name = names[0])),
        }
    }
}

/// Returns an error if the header declares both Byzantine nodes and a workload.
pub(super) fn refusal(source: &Source, lines: &[Line<'_>]) -> Option<SourceError> {
    let has_both = source.traitors.is_some() && source.workload.is_some();
    Some(SourceError {
        line: lines.iter().find(|line| has_both && line.key == "traitors")?.number,
        column: 1,
        what: translated!("sandbox.traitors.workload").to_owned(),
        help: translated!("sandbox.traitors.workload.help").to_owned(),
    })
}

impl Source {
    /// Returns which nodes are Byzantine, and how they communicate with the honest nodes. Starts from the
    /// defaults in the program's header, and applies the active faults in `plans`. Returns `None` if the
    /// program has no Byzantine nodes.
    pub(crate) fn sides(
        &self,
        plans: &mut dyn Iterator<Item = &PlannedFaultKind>,
    ) -> Option<ByzantineConfig> {
        let plain = &self.traitors.as_ref()?.nodes;
        let mut sides = ByzantineConfig {
            traitors: std::array::from_fn(|nth| plain.get(nth).copied()),
            talks: std::array::from_fn(|node| [node % 2 == 0, node % 2 == 1]),
        };
        for plan in plans {
            match *plan {
                PlannedFaultKind::Traitor { nth, node }
                    if usize::from(nth) < plain.len() && !sides.is_traitor(node) =>
                {
                    sides.traitors[usize::from(nth)] = Some(node);
                }
                PlannedFaultKind::Faces { node, first, second } if node.index() < MAX_NODES => {
                    sides.talks[node.index()] = [first, second];
                }
                _ => {}
            }
        }
        Some(sides)
    }
}

impl ByzantineConfig {
    pub(crate) fn is_traitor(&self, node: NodeId) -> bool {
        self.traitors.contains(&Some(node))
    }

    /// Returns which of a Byzantine node's two program copies (faces) the honest `node` communicates with, as
    /// `[first, second]`.
    pub(crate) fn faces(&self, node: NodeId) -> [bool; 2] {
        self.talks.get(node.index()).copied().unwrap_or_default()
    }

    /// Returns whether `face`, one of a Byzantine node's two program copies, can send to `node`. Always true
    /// if `node` is also Byzantine, because each copy talks to the corresponding copy there.
    pub(super) fn reaches(&self, face: Face, node: NodeId) -> bool {
        self.is_traitor(node) || self.faces(node)[face as usize]
    }
}

/// Describes a selection of a Byzantine node's two program instances, such as `the first face` or
/// `both faces`.
pub fn describe_faces(faces: [bool; 2]) -> &'static str {
    match faces {
        [true, false] => translated!("sandbox.faces.first"),
        [false, true] => translated!("sandbox.faces.second"),
        [true, true] => translated!("sandbox.faces.both"),
        [false, false] => translated!("sandbox.faces.neither"),
    }
}

/// Returns a copy of the intervention log `tape` with Byzantine faults added at the front. Each entry of
/// `plans` is a start time and a fault, which lasts until the run ends.
pub(crate) fn with_treason(plans: Vec<(TrueTime, PlannedFaultKind)>, tape: &Tape) -> Tape {
    let until = TrueTime::ZERO + FOR_EVER;
    let action =
        |(from, fault)| Action { after_turn: 0, act: Act::Plan(PlannedFault { from, until, fault }) };
    let actions = plans.into_iter().map(action).chain(tape.actions().iter().cloned());
    Tape::new(actions.collect()).expect("no action comes before turn 0")
}

/// Returns the interventions in `run.tape` that configure Byzantine nodes and are valid for the run's current
/// program. Those that refer to a nonexistent node are omitted. The result is empty if the program declares
/// no Byzantine nodes.
pub(crate) fn treason_for(run: &RunSpec) -> Tape {
    let source = super::source(run.dials());
    let nodes = source.traitors.as_ref().map_or(0, |_| source.nodes.len());
    let mut actions = run.tape.treason().actions().to_vec();
    actions.retain(|action| match action.act {
        Act::Plan(PlannedFault {
            fault: PlannedFaultKind::Traitor { node, .. } | PlannedFaultKind::Faces { node, .. },
            ..
        }) => node.index() < nodes,
        _ => false,
    });
    Tape::new(actions).unwrap_or_default()
}
