//! Follows nodes by their names when a setting changes their number, and with it their indices.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;

use super::{Schedule, target_of};

/// The index of the first node that an inactive action names, and that the run lacks.
const FIRST_ABSENT: usize = 0x4000;

/// Returns the names of the nodes of `run`, without those that a fault adds.
pub(super) fn names(run: &RunSpec) -> Vec<String> {
    run.setup().nodes.into_iter().map(|node| node.name).collect()
}

/// Returns whether `act` names a node that the run lacks.
pub(super) fn names_absent_node(act: &Act) -> bool {
    let mut is_absent = false;
    change_nodes(&mut act.clone(), &mut |node| is_absent |= node.index() >= FIRST_ABSENT);
    is_absent
}

impl Schedule {
    /// Changes the indices of the nodes `old` to those of the nodes `new`. `absent` names the nodes from
    /// [`FIRST_ABSENT`] on, and is extended as needed.
    pub(super) fn renumber(&mut self, old: &[String], new: &[String], absent: &mut Vec<String>) {
        let mut change = |node: &mut NodeId| {
            let name = old.get(node.index()).or_else(|| absent.get(node.index().checked_sub(FIRST_ABSENT)?));
            let index = match name.cloned() {
                // The nodes that faults add follow the others.
                None => node.index() - old.len() + new.len(),
                Some(name) => new.iter().position(|it| *it == name).unwrap_or_else(|| {
                    let place = absent.iter().position(|it| *it == name).unwrap_or(absent.len());
                    absent.extend((place == absent.len()).then_some(name));
                    FIRST_ABSENT + place
                }),
            };
            *node = NodeId(index as u16);
        };
        for intervention in &mut self.interventions {
            change_nodes(&mut intervention.act, &mut change);
            intervention.tracked().for_each(|event| event.change_nodes(&mut change));
        }
    }
}

fn change_nodes(act: &mut Act, change: &mut dyn FnMut(&mut NodeId)) {
    if let Some(name) = target_of(act) {
        change(&mut name.from);
        change(&mut name.to);
    }
    match act {
        Act::ChooseTimer(node)
        | Act::Crash(node)
        | Act::CrashAfter(node, _)
        | Act::Restart(node)
        | Act::Wipe(node)
        | Act::Pause(node)
        | Act::Resume(node)
        | Act::SetClock(node, _)
        | Act::SetSpeed(node, _)
        | Act::Order { node, .. }
        | Act::Timeout(node) => change(node),
        Act::Cut { from, to, .. } | Act::Heal { from, to } => {
            change(from);
            change(to);
        }
        Act::Partition { group, .. } | Act::Join { group } => {
            group.iter_mut().for_each(change);
            group.sort_unstable();
        }
        _ => {}
    }
}
