//! The user's work that a run has no place for. It stays in the run's notes, and is tried again at every change.

use std::mem::discriminant;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::Codec;
use serde::{Deserialize, Serialize};

use super::{Anchor, Intervention, Schedule};

/// A time beyond every run, and far from overflow. Notes come from links, so their times are checked.
const NEVER: TrueTime = TrueTime(1 << 60);

/// The inactive actions and disks of a run. Links depend on the order of these fields.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Inactive {
    pub actions: Vec<InactiveAction>,
    /// The names of the nodes that those actions name, and that the run lacks.
    pub absent: Vec<String>,
    /// The dials for the disks of nodes that the run lacks.
    pub disks: Vec<(String, i64)>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct InactiveAction {
    pub intervention: Intervention,
    /// The length of the part of the run's tape that precedes it.
    pub follows: usize,
    /// Whether it is the loss of a message that the network loses anyway.
    pub is_suffered: bool,
}

impl InactiveAction {
    /// Returns whether both stem from the same action. Its nodes and its message may have been renumbered.
    pub(super) fn is(&self, other: &Intervention) -> bool {
        let own = &self.intervention;
        let is_same_message =
            own.message.as_ref().map(|it| &it.label) == other.message.as_ref().map(|it| &it.label);
        own.at == other.at && discriminant(&own.act) == discriminant(&other.act) && is_same_message
    }
}

impl Inactive {
    pub(super) fn of(run: &RunSpec) -> Self {
        let is_valid = |it: &InactiveAction| {
            let Intervention { at, chain_start, anchor, .. } = &it.intervention;
            *at < NEVER && *chain_start < Some(NEVER) && !matches!(anchor, Anchor::Near(_))
        };
        let decoded = Codec::Compact.decode::<Self>(run.inactive());
        decoded.filter(|it| it.actions.iter().all(is_valid)).unwrap_or_default()
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        if !self.actions.is_empty() || !self.disks.is_empty() {
            Codec::Compact.encode(self, &mut bytes);
        }
        bytes
    }
}

/// Returns the names of the inactive actions of `run`, in order.
pub(crate) fn inactive_names(run: &RunSpec) -> Vec<String> {
    Inactive::of(run).actions.into_iter().map(|it| it.intervention.name).collect()
}

impl Schedule {
    /// Inserts each of `actions` after the recorded actions that precede it.
    pub(super) fn include(&mut self, actions: &[InactiveAction]) {
        for InactiveAction { intervention, follows, .. } in actions.iter().rev() {
            let precedes = |it: &Intervention| it.index.is_some_and(|index| index < *follows);
            let place = self.interventions.iter().rposition(precedes).map_or(0, |place| place + 1);
            let mut own = Intervention { is_inactive: true, ..intervention.clone() };
            // Its chain may have been tied to something else since, and must not wait for the former anchor.
            if let Some(link) = self.interventions[..place].iter().rfind(|it| it.chain_start.is_some())
                && own.chain_start.is_some_and(|start| start <= link.at)
            {
                (own.anchor, own.chain_start) = (link.anchor.clone(), link.chain_start);
            }
            self.interventions.insert(place, own);
        }
    }
}
