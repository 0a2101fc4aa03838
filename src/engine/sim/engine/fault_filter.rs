//! Restricts a fault to a subset of its effects, so that a failing run can be shrunk.
//!
//! A fault has two kinds of effect. It affects packets, which are identified as on the tape. It also performs
//! actions, such as a crash or a clock step, which are numbered in the order attempted, whether or not they
//! are allowed. Recovery actions, such as a restart, are not numbered or filtered: if the original action was
//! suppressed, they have nothing to undo. Random streams are keyed by cause, so the remaining effects are
//! unchanged.
//!
//! Must not depend on which faults exist, or on why they are restricted.

use super::super::fault::WorldAct;
use super::super::tape::{Act, MessageRef};
use super::Engine;
use crate::base::{MessageId, Sort};

/// A filter that lets a fault affect only certain packets and perform only certain actions, such as crashes.
/// Used to minimise a failing run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FaultFilter {
    /// The packets that the fault may affect, sorted.
    packets: Vec<MessageRef>,
    /// The actions, such as crashes, that the fault may perform. They are numbered in the order in which the
    /// fault attempts them, and the list is sorted.
    actions: Vec<u32>,
}

impl FaultFilter {
    /// Returns whether the fault may affect `packet`.
    pub(super) fn may_touch(&self, packet: &MessageRef) -> bool {
        self.packets.binary_search(packet).is_ok()
    }

    /// Encodes the filter as a list of numbers for the state digest.
    pub(super) fn numbers(&self) -> Vec<i64> {
        let packet = |p: &MessageRef| [p.from.0.into(), p.to.0.into(), p.nth.into(), p.copy.into()];
        let count = self.packets.len() as i64;
        let actions = self.actions.iter().map(|action| i64::from(*action));
        std::iter::once(count).chain(self.packets.iter().flat_map(packet)).chain(actions).collect()
    }
}

impl Engine {
    /// Returns how many actions, such as crashes, the fault has attempted so far. See [`Act::Only`].
    #[doc(hidden)]
    pub fn deeds(&self, fault: &str) -> u32 {
        self.slot(fault).map_or(0, |slot| self.state.faults[slot].action_count)
    }

    /// Restricts the fault with index `slot` from now on. It may affect only `packets`, and perform only the
    /// actions (such as crashes) whose sequence numbers are in `actions`.
    pub(super) fn restrict_fault(&mut self, slot: usize, packets: &[MessageRef], actions: &[u32]) {
        let mut only = FaultFilter { packets: packets.to_vec(), actions: actions.to_vec() };
        only.packets.order();
        only.actions.order();
        self.state.faults[slot].only = Some(Box::new(only));
    }

    /// Returns whether the fault with index `slot` may perform `act`, according to its `FaultFilter`, and
    /// counts the attempt. Recovery actions, such as restarts, and bookkeeping are always allowed and are not
    /// counted.
    pub(super) fn may_do(&mut self, slot: usize, act: &WorldAct) -> bool {
        let is_deed = match act {
            WorldAct::Act(act) => !matches!(
                act,
                Act::Restart(_) | Act::Wipe(_) | Act::Resume(_) | Act::Heal { .. } | Act::Join { .. }
            ),
            WorldAct::Disconnect(..)
            | WorldAct::Step(..)
            | WorldAct::Source(..)
            | WorldAct::Slew(..)
            | WorldAct::Drift(..)
            | WorldAct::Codec(..)
            | WorldAct::Install(..)
            | WorldAct::Ask(_) => true,
            WorldAct::Connect(_)
            | WorldAct::Wake(..)
            | WorldAct::Sleep
            | WorldAct::Spare(_)
            | WorldAct::Release(..)
            | WorldAct::Lose(..) => false,
        };
        let fault = &mut self.state.faults[slot];
        let nth = fault.action_count;
        fault.action_count += u32::from(is_deed);
        !is_deed || fault.only.as_ref().is_none_or(|only| only.actions.binary_search(&nth).is_ok())
    }

    /// Returns whether the fault with index `slot` may slow down a piece of work on a node. `about` is the
    /// `(message, copy number)` being processed, if any. A fault with a `FaultFilter` may slow only the work
    /// on packets that the filter lists.
    pub(super) fn may_slow(&self, slot: usize, about: Option<(MessageId, u16)>) -> bool {
        let Some(only) = &self.state.faults[slot].only else { return true };
        about.is_some_and(|(message, copy)| only.may_touch(&self.trace.message_ref(message, copy)))
    }
}
