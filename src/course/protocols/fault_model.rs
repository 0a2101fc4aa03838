//! The faults that a protocol claims to survive. A search stays within them.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_pseudocode::Faults;

use super::task::FaultKind;

#[derive(Clone, Debug)]
pub(super) struct FaultModel {
    pub faults: Faults,
    /// The usual time of a message, and the most by which one that is on time can exceed that.
    pub delay: Duration,
    pub jitter: Duration,
    /// The longest time for which a node waits for anything.
    pub patience: Duration,
}

impl FaultModel {
    /// Returns whether some faults of this kind are allowed.
    pub(super) fn has(&self, kind: FaultKind) -> bool {
        let faults = &self.faults;
        match kind {
            FaultKind::Lose | FaultKind::Partition => faults.loses,
            FaultKind::Delay => faults.is_late || self.jitter > Duration::ZERO,
            FaultKind::Duplicate => faults.duplicates,
            FaultKind::Crash => !faults.crashes.is_empty() || !faults.restarts.is_empty(),
            FaultKind::Pause => faults.pauses,
            FaultKind::Clock => faults.skew > Duration::ZERO,
            FaultKind::Reorder => false,
        }
    }

    pub(super) fn restarts(&self, node: NodeId) -> bool {
        self.faults.restarts.contains(&node)
    }

    /// Returns whether the nodes `down` may stay crashed.
    pub(super) fn tolerates(&self, down: &[NodeId]) -> bool {
        down.iter().all(|node| {
            let mut groups = self.faults.crashes.iter().filter(|(_, group)| group.contains(node));
            groups.any(|(most, group)| down.iter().filter(|it| group.contains(it)).count() <= *most)
        })
    }
}
