//! The edits that add a crash or a restart to a figure.

use lightcone_engine::sim::EventKind;

use super::{Arm, End, Graph, Refusal, Role, Slot};

/// The number of instants between a crash and a newly added restart.
const OUTAGE: u32 = 2;

impl Graph {
    /// Makes a process crash at the position `at`. If all its later events are receives, the process stays
    /// down and those messages are lost. Otherwise it restarts before its next event.
    pub(super) fn crash(&mut self, at: End) -> Result<Option<usize>, Refusal> {
        let (slot, plain, since) = match at {
            End::Event(event) => {
                let (node, slot) = (&self.nodes[event], self.slot(event));
                let is_plain = node.role == Role::Local && node.label.is_empty();
                let instant = slot.instant + u32::from(!is_plain && !node.is_inline());
                (Slot { instant, ..slot }, is_plain.then_some(event), node.at)
            }
            End::Slot(slot) | End::Lost(slot) => (slot, None, f64::from(slot.instant) - 0.1),
        };
        let is_later = |node: &usize| {
            let node = &self.nodes[*node];
            node.is_event() && node.lane == slot.lane && node.at > since
        };
        let later = Vec::from_iter((0..self.nodes.len()).filter(is_later));
        let stays_down = later.iter().all(|&node| self.nodes[node].send().is_some());
        let next = later.first().copied().filter(|_| !stays_down);
        if let Some(instant) = next.map(|next| self.nodes[next].instant) {
            self.make_room(instant, (slot.instant + 2).saturating_sub(instant));
        }
        self.rearrange(|graph| {
            for &receive in later.iter().filter(|_| stays_down) {
                graph.move_head(Arm::To(receive), End::Lost(graph.slot(receive)))?;
            }
            let crash = plain.map_or_else(|| graph.add(slot), Ok)?;
            graph.nodes[crash].role = Role::Other(EventKind::Crash);
            if let Some(next) = next {
                graph.add_restart(Slot { instant: graph.nodes[next].instant - 1, ..slot })?;
            }
            Ok(crash)
        })
    }

    pub(super) fn restart(&mut self, crash: usize) -> Result<Option<usize>, Refusal> {
        let slot = self.slot(crash);
        self.rearrange(|graph| graph.add_restart(Slot { instant: slot.instant + OUTAGE, ..slot }))
    }

    fn add_restart(&mut self, slot: Slot) -> Result<usize, Refusal> {
        let restart = self.add(slot)?;
        self.nodes[restart].role = Role::Other(EventKind::Restart);
        Ok(restart)
    }
}
