//! Which nodes of a sandbox run are traitors, and who talks with which of their faces.
//!
//! The header gives the plain run, and plans on the tape change it. Two faces that each run the text are the method of
//! S. Bano et al., *Twins: BFT Systems Made Robust* (OPODIS 2021).

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Action, Disruption, Face, Planned, Tape};
use lightcone_exercises::Mistake;
use lightcone_words::{say, translated};

use super::header::Line;
use super::source::{MAX_NODES, Source};
use crate::scenes::RunSpec;

/// Where a plan about traitors ends: beyond every run, whatever text it is carried over to.
const FOR_EVER: Duration = Duration::secs(3_600);

/// What `// traitors:` says.
#[derive(Clone, Debug)]
pub(crate) struct Traitors {
    /// Those of the plain run.
    pub(crate) nodes: Vec<NodeId>,
    /// Whether it names them, so that a search chooses no others.
    pub(crate) are_named: bool,
}

/// The traitors at an instant, and with which faces each honest node talks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sides {
    traitors: [Option<NodeId>; MAX_NODES],
    talks: [[bool; 2]; MAX_NODES],
}

impl Traitors {
    /// Reads a count or names, or says how to write them.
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

/// The mistake of a header with both traitors and a workload.
pub(super) fn refusal(source: &Source, lines: &[Line<'_>]) -> Option<Mistake> {
    let has_both = source.traitors.is_some() && source.workload.is_some();
    Some(Mistake {
        line: lines.iter().find(|line| has_both && line.key == "traitors")?.number,
        column: 1,
        what: translated!("sandbox.traitors.workload").to_owned(),
        help: translated!("sandbox.traitors.workload.help").to_owned(),
    })
}

impl Source {
    /// The sides under the plans that are in force; `None` for a text without traitors.
    pub(crate) fn sides(&self, plans: &mut dyn Iterator<Item = &Disruption>) -> Option<Sides> {
        let plain = &self.traitors.as_ref()?.nodes;
        let mut sides = Sides {
            traitors: std::array::from_fn(|nth| plain.get(nth).copied()),
            talks: std::array::from_fn(|node| [node % 2 == 0, node % 2 == 1]),
        };
        for plan in plans {
            match *plan {
                Disruption::Traitor { nth, node }
                    if usize::from(nth) < plain.len() && !sides.is_traitor(node) =>
                {
                    sides.traitors[usize::from(nth)] = Some(node);
                }
                Disruption::Faces { node, first, second } if node.index() < MAX_NODES => {
                    sides.talks[node.index()] = [first, second];
                }
                _ => {}
            }
        }
        Some(sides)
    }
}

impl Sides {
    pub(crate) fn is_traitor(&self, node: NodeId) -> bool {
        self.traitors.contains(&Some(node))
    }

    /// Whether an honest node talks with the first face, and with the second.
    pub(crate) fn faces(&self, node: NodeId) -> [bool; 2] {
        self.talks.get(node.index()).copied().unwrap_or_default()
    }

    /// Whether a face sends to a node. Among traitors, each face talks with those like it.
    pub(super) fn reaches(&self, face: Face, node: NodeId) -> bool {
        self.is_traitor(node) || self.faces(node)[face as usize]
    }
}

/// `the first face`, `both faces` and so on.
pub fn faces_in_words(faces: [bool; 2]) -> &'static str {
    match faces {
        [true, false] => translated!("sandbox.faces.first"),
        [false, true] => translated!("sandbox.faces.second"),
        [true, true] => translated!("sandbox.faces.both"),
        [false, false] => translated!("sandbox.faces.neither"),
    }
}

/// A tape with these plans about traitors before its own actions. Each lasts from its instant on.
pub(crate) fn with_treason(plans: Vec<(TrueTime, Disruption)>, tape: &Tape) -> Tape {
    let until = TrueTime::ZERO + FOR_EVER;
    let action = |(from, fault)| Action { after_turn: 0, act: Act::Plan(Planned { from, until, fault }) };
    let actions = plans.into_iter().map(action).chain(tape.actions().iter().cloned());
    Tape::new(actions.collect()).expect("no action comes before turn 0")
}

/// The plans about traitors on a run's tape, as far as its text has traitors and their nodes.
pub(crate) fn treason_for(run: &RunSpec) -> Tape {
    let source = super::source(run.dials());
    let nodes = source.traitors.as_ref().map_or(0, |_| source.nodes.len());
    let mut actions = run.tape.treason().actions().to_vec();
    actions.retain(|action| match action.act {
        Act::Plan(Planned {
            fault: Disruption::Traitor { node, .. } | Disruption::Faces { node, .. },
            ..
        }) => node.index() < nodes,
        _ => false,
    });
    Tape::new(actions).unwrap_or_default()
}
