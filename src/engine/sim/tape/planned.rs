//! Faults that a tape schedules in simulated time. Each includes its own end, so removing it from a tape
//! leaves no dangling repair action.

use serde::{Deserialize, Serialize};

use super::MessageRef;
use crate::base::{Duration, NodeId, TrueTime};

/// A scheduled fault with its time window.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedFault {
    /// The start of the fault's time window.
    pub from: TrueTime,
    /// The exclusive end of the fault's time window.
    pub until: TrueTime,
    /// What the fault does during its window.
    pub fault: PlannedFaultKind,
}

/// The effect of a [`PlannedFault`], such as isolating a node.
///
/// URLs that users have shared depend on the order of the variants and their fields, so add new ones only at
/// the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PlannedFaultKind {
    /// A node is cut off from all others.
    Isolate {
        /// The node to isolate.
        node: NodeId,
        /// Whether the isolated node can still receive messages.
        one_way: bool,
    },
    /// A link is cut in both directions.
    Cut {
        /// One end of the cut link.
        from: NodeId,
        /// The other end of the cut link.
        to: NodeId,
    },
    /// Isolates the first node that broadcasts, until the fault's time window ends. A node broadcasts when it
    /// sends to at least two others in one engine step.
    Ambush {
        /// The delay between the node's broadcast and its isolation. If it is zero, the broadcast itself is
        /// lost.
        after: Duration,
    },
    /// Every message of one type gets an independent random delay.
    Slow {
        /// The type of message to delay, given as the first word of its label.
        kind: String,
        /// The minimum extra delay.
        least: Duration,
        /// The maximum extra delay.
        most: Duration,
    },
    /// Delays one message of every broadcast at random. A node broadcasts when it sends to at least two
    /// others in one engine step.
    Stragglers {
        /// The maximum extra delay.
        most: Duration,
    },
    /// One specific message is delayed.
    Late {
        /// The message to delay.
        message: MessageRef,
        /// The extra delay.
        by: Duration,
    },
    /// A node crashes.
    Crash {
        /// The node to crash.
        node: NodeId,
        /// When the node crashes. `Some(n)` waits until the node tries to send more than `n` messages in one
        /// engine step, and crashes it after `n` of them. `None` crashes it at the start of the fault's time
        /// window.
        sends: Option<u16>,
        /// How long the node stays down. It restarts earlier if the fault's time window ends first. If
        /// `None`, the node stays down unless the user restarts it.
        down: Option<Duration>,
    },
    /// Makes `node` Byzantine in place of one of the existing Byzantine nodes. The node programs implement
    /// this, not the engine.
    Traitor {
        /// Which of the run's Byzantine nodes to replace, counted from 0.
        nth: u16,
        /// The node that becomes Byzantine.
        node: NodeId,
    },
    /// Selects how the Byzantine nodes appear to `node`. Each of them runs two instances of its program
    /// (*faces*), and `node` may talk to either, both or neither. The node programs implement this, and a
    /// later setting overrides an earlier one.
    Faces {
        /// The node whose communication with the Byzantine nodes is being configured.
        node: NodeId,
        /// Whether `node` talks to the first of the two program instances that each Byzantine node runs.
        first: bool,
        /// Whether `node` talks to the second of the two program instances that each Byzantine node runs.
        second: bool,
    },
}

impl PlannedFaultKind {
    /// Returns whether this is a Byzantine behaviour, which the programs implement rather than the engine.
    pub const fn is_treason(&self) -> bool {
        matches!(self, Self::Traitor { .. } | Self::Faces { .. })
    }
}

/// Returns the planned faults whose time window contains `at`.
pub(crate) fn in_force(plans: &[PlannedFault], at: TrueTime) -> impl Iterator<Item = &PlannedFaultKind> {
    plans.iter().filter(move |plan| (plan.from..plan.until).contains(&at)).map(|plan| &plan.fault)
}
