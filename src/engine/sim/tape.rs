//! The tape: a record of the learner's interventions, each with the turn after which it was applied.
//!
//! Actions identify their targets in a way that stays valid in a branch or a shrunk run: nodes by ID, and
//! messages by sender, receiver and per-pair sequence number. Must not depend on how an action is applied.

pub(super) mod planned;

use std::fmt;

use lightcone_words::say;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use self::planned::PlannedFault;
use crate::base::{Duration, NodeId, TrueTime, WallReading};

/// Identifies one copy of a message by its sender, receiver and sequence number. The identifier stays valid
/// when other parts of the run change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageRef {
    /// The message's sender.
    pub from: NodeId,
    /// The message's receiver.
    pub to: NodeId,
    /// The zero-based number of the message among those sent from `from` to `to`.
    pub nth: u32,
    /// The copy number, which is 0 for the original.
    pub copy: u16,
}

impl fmt::Display for MessageRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&say!("refused.message", nth = self.nth + 1, from = self.from, to = self.to))?;
        if self.copy > 0 { f.write_str(&say!("refused.copy", copy = self.copy)) } else { Ok(()) }
    }
}

/// An intervention in a run, such as dropping a message or crashing a node. It comes from the learner or a
/// scene's script.
///
/// Shared links depend on the order of the variants and their fields, so add new ones only before `ByHand`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(remote = "Self", rename_all = "kebab-case")]
pub enum Act {
    /// Enables or disables a fault. Each fault breaks an assumption, such as "the network is reliable".
    Assume {
        /// The fault's id.
        fault: String,
        /// `true` disables the fault, so that an assumption such as "the network is reliable" holds. `false`
        /// enables the fault.
        held: bool,
    },
    /// Sets one of a fault's parameters ("turns a dial"), such as the packet loss rate.
    Turn {
        /// The fault's id.
        fault: String,
        /// The id of the fault parameter to set, such as `loss`.
        dial: String,
        /// The new value.
        value: i64,
    },
    /// Delivers an in-flight message immediately, in the next engine step.
    Deliver(MessageRef),
    /// Drops a message in flight.
    Drop(MessageRef),
    /// Duplicates a message in flight. The duplicate arrives just after the original.
    Duplicate(MessageRef),
    /// Delays a message in flight by the given duration.
    Delay(MessageRef, Duration),
    /// Makes this message's arrival the next event, advancing time to when it is due.
    Choose(MessageRef),
    /// Makes this node's earliest timer the next event, advancing time to when it is due.
    ChooseTimer(NodeId),
    /// Crashes a node's process, which loses all its volatile state.
    ///
    /// The machine keeps running, so the disk is preserved and the monotonic clock does not go backward. Only
    /// a reboot would reset that clock, and no scene has one.
    Crash(NodeId),
    /// Crashes a node partway through handling its next input. The number says how many of the handler's
    /// commands, such as sends, are executed first.
    CrashAfter(NodeId, u16),
    /// Restarts a crashed node.
    Restart(NodeId),
    /// Pauses a node without notifying its program.
    Pause(NodeId),
    /// Resumes a paused node.
    Resume(NodeId),
    /// Sets a node's wall clock to the given reading.
    SetClock(NodeId, WallReading),
    /// Sets a node's processing time per input.
    SetSpeed(NodeId, Duration),
    /// Cuts the link from `from` to `to`, and also the reverse direction unless `one_way` is set.
    Cut {
        /// The sending end of the link to cut.
        from: NodeId,
        /// The receiving end of the link to cut.
        to: NodeId,
        /// Whether packets can still travel from `to` to `from`.
        one_way: bool,
    },
    /// Undoes the `Cut` with the same `from` and `to`.
    Heal {
        /// The sending end of the cut link.
        from: NodeId,
        /// The receiving end of the cut link.
        to: NodeId,
    },
    /// Partitions a group of nodes from all others.
    Partition {
        /// The nodes on one side of the partition, in ascending order.
        group: Vec<NodeId>,
        /// Whether only the group's outgoing packets are dropped, so that it still receives.
        one_way: bool,
    },
    /// Undoes the `Partition` of the same group.
    Join {
        /// The nodes on one side of the partition, in ascending order.
        group: Vec<NodeId>,
    },
    /// Restricts a fault from now on: it may affect only the listed packets and take only the listed actions.
    /// At the very beginning of a run's list of interventions, this applies before the node programs start.
    Only {
        /// The fault's id.
        fault: String,
        /// The packets that the fault may affect.
        packets: Vec<MessageRef>,
        /// The actions, such as crashing a node, that the fault may still take. They are numbered from 0 in
        /// the order in which the fault attempts them.
        deeds: Vec<u32>,
    },
    /// Runs the next entry of the scene's script (its schedule of commands and interventions) ahead of any
    /// other pending event.
    ChooseScript,
    /// Advances time to the given instant. Stops earlier at the next entry in the simulator's event queue, or
    /// at the end of the run.
    Wait(TrueTime),
    /// Gives a node a command, as a script does. The node handles it in the next turn, at the current time.
    Order {
        /// The node that receives the command.
        node: NodeId,
        /// The command's name, which the node's program interprets.
        what: String,
        /// The command's argument.
        number: u64,
    },
    /// Fires a node's earliest timer ahead of its deadline. The timer fires in the next engine step, without
    /// time advancing.
    Timeout(NodeId),
    /// Schedules an empty engine step at the given instant, so that an intervention can be applied at exactly
    /// that time. [`Act::Wait`] cannot guarantee this, because it may stop earlier, at a cancelled timer or a
    /// packet's next hop.
    Idle(TrueTime),
    /// Schedules a fault for a window of simulated time. At the very beginning of a run's list of
    /// interventions, this applies before the node programs start.
    #[doc(hidden)]
    Plan(PlannedFault),
    /// Ends the run now, as if its time were up, so that its final state is checked.
    End,
    /// Restarts a crashed node with an empty disk. The restart's event has the label [`RESTART_WITHOUT_DISK`].
    Wipe(NodeId),
    /// Marks the next action as ordered by hand, and has no effect on the run. It is stored as a [`Act::Wait`] until
    /// the time zero.
    #[serde(skip)]
    ByHand,
}

// `remote = "Self"` turns the derived code into the inherent functions that these wrap.
impl Serialize for Act {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let stored = if matches!(self, Self::ByHand) { &Self::Wait(TrueTime::ZERO) } else { self };
        Self::serialize(stored, serializer)
    }
}

impl<'de> Deserialize<'de> for Act {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(match Self::deserialize(deserializer)? {
            Self::Wait(until) => Self::stored_wait(until),
            act => act,
        })
    }
}

/// The label of the event at which [`Act::Wipe`] restarts a node.
pub const RESTART_WITHOUT_DISK: &str = "restart without disk";

impl Act {
    /// Returns the act that links and JSON store as a wait until this time.
    #[doc(hidden)]
    pub const fn stored_wait(until: TrueTime) -> Self {
        if until.0 == 0 { Self::ByHand } else { Self::Wait(until) }
    }

    /// Returns whether this only says when the next action is applied.
    #[doc(hidden)]
    pub const fn is_timing(&self) -> bool {
        matches!(self, Self::Idle(_) | Self::Wait(_) | Self::ByHand)
    }

    /// Returns whether this kind of intervention can take effect before the node programs start. To do so, it
    /// must precede the first engine step, and follow only interventions for which this is also true.
    pub(crate) const fn can_apply_before_start(&self) -> bool {
        matches!(self, Self::Only { .. } | Self::Plan(_))
    }

    /// Returns whether this intervention configures Byzantine nodes, which programs need to know at start-up.
    /// It either makes a node Byzantine, or chooses which of a Byzantine node's two program instances a peer
    /// talks to.
    #[doc(hidden)]
    pub const fn is_treason(&self) -> bool {
        matches!(self, Self::Plan(planned) if planned.fault.is_treason())
    }
}

/// An intervention, together with the engine step (turn) after which it is applied. Several interventions
/// after the same step are applied in the order in which they are listed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Action {
    /// The number of engine steps (turns) taken before the intervention is applied. 0 means before the first
    /// step.
    pub after_turn: u64,
    /// The intervention to apply.
    pub act: Act,
}

/// The recorded interventions of a run, in the order in which they are applied.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tape {
    actions: Vec<Action>,
}

impl Tape {
    /// Creates a tape from actions sorted by turn.
    ///
    /// # Errors
    /// Fails if the actions are out of order. The message identifies the first offender.
    pub fn new(actions: Vec<Action>) -> Result<Self, String> {
        match actions.windows(2).position(|pair| pair[0].after_turn > pair[1].after_turn) {
            None => Ok(Self { actions }),
            Some(index) => Err(say!(
                "refused.tape-order",
                nth = index + 2,
                turn = actions[index + 1].after_turn,
                before = actions[index].after_turn
            )),
        }
    }

    /// Returns all actions, in order.
    pub fn actions(&self) -> &[Action] {
        &self.actions
    }

    /// Returns a tape of at most the first `length` actions.
    #[must_use]
    pub fn prefix(&self, length: usize) -> Self {
        Self { actions: self.actions[..length.min(self.actions.len())].to_vec() }
    }

    /// Returns a copy that keeps only the interventions that configure Byzantine nodes (see
    /// `Act::is_treason`). They are all moved to the start of the run.
    #[must_use]
    pub fn treason(&self) -> Self {
        let acts = self.actions.iter().map(|action| &action.act).filter(|act| act.is_treason());
        Self { actions: acts.map(|act| Action { after_turn: 0, act: act.clone() }).collect() }
    }

    /// Removes the actions from index `length` on.
    pub(crate) fn truncate(&mut self, length: usize) {
        self.actions.truncate(length);
    }

    /// Appends an action. Panics if its turn is earlier than that of the last action.
    pub(crate) fn push(&mut self, action: Action) {
        assert!(
            self.actions.last().is_none_or(|last| last.after_turn <= action.after_turn),
            "an action is added out of order: the turns of a tape must not decrease"
        );
        self.actions.push(action);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recorded_actions_are_rejected_when_not_in_chronological_order() {
        let action = |after_turn| Action { after_turn, act: Act::Crash(NodeId(1)) };
        assert!(Tape::new(vec![action(1), action(1), action(2)]).is_ok());
        let refused = Tape::new(vec![action(1), action(3), action(2)]).unwrap_err();
        assert!(refused.contains("action 3") && refused.contains("step 2"), "{refused}");
    }
}
