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

/// What a [`PlannedFault`] fault does.
///
/// Shared links depend on the order of the variants and their fields, so add new ones only at the end.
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
    /// The first node that sends to at least two others in one turn is isolated for the rest of the fault's
    /// window.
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
    /// Whenever a node sends to at least two others in one turn, one of those messages is delayed at random.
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
        /// The number of sends after which the node crashes, in its first turn with more sends than that. If
        /// `None`, it crashes at the start of the window.
        sends: Option<u16>,
        /// The downtime before the node restarts, cut short by the end of the window. If `None`, the node
        /// stays down unless the user restarts it.
        down: Option<Duration>,
    },
    /// A different node takes the role of one of the traitors (Byzantine nodes). The programs implement this,
    /// not the engine.
    Traitor {
        /// The zero-based index of the traitor to replace.
        nth: u16,
        /// The node that becomes a traitor.
        node: NodeId,
    },
    /// Selects which of each Byzantine node's two program instances (*faces*) a node communicates with. The
    /// programs implement this, and a later plan overrides an earlier one.
    Faces {
        /// The node whose communication with the traitors is configured.
        node: NodeId,
        /// Whether the node communicates with each traitor's first program instance.
        first: bool,
        /// Whether the node communicates with each traitor's second program instance.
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
