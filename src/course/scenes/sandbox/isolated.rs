//! The checks of a program on nodes outside a run, as a search has them. They agree with the monitor's.

use std::sync::Arc;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::IsolatedNode;
use lightcone_exercises::sandbox::{Call, NodeView};

use super::guest::Guest;
use super::interpreter::outcome;

/// Which check is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Check {
    /// `always`, and whether a handler has failed.
    Always,
    /// `always` just after this node has crashed.
    Crashed(NodeId),
    /// `at_end`.
    AtEnd,
    /// `always` as if no node were honest. No run without traitors makes this call, so a search can ask a condition by it.
    Marker,
}

/// The line at which a node's last handler has overflowed.
pub(crate) fn overflow(node: &IsolatedNode) -> Option<u32> {
    node.program::<Guest>()?.last.as_ref()?.overflow()
}

/// Whether a check fails on nodes that are all up.
pub(crate) fn fails(nodes: &[Arc<IsolatedNode>], check: Check) -> bool {
    let guests: Vec<&Guest> = nodes.iter().filter_map(|node| node.program()).collect();
    let Some(source) = guests.first().map(|guest| &guest.source) else { return false };
    if guests.iter().any(|guest| guest.last.as_ref().is_some_and(|call| call.failure.is_some())) {
        return true;
    }
    let view = |(node, guest): (u16, &&Guest)| {
        let is_up = check != Check::Crashed(NodeId(node));
        NodeView {
            state: if is_up { guest.state.clone() } else { guest.disk.clone() },
            skew: source.skews.get(usize::from(node)).map_or(0, |skew| i64::from(*skew)),
            is_up,
            is_honest: check != Check::Marker,
        }
    };
    let views = (0..).zip(&guests).map(view).collect();
    let call = if check == Check::AtEnd { Call::AtEnd(views) } else { Call::Always(views) };
    outcome(&source.text, call).failure.is_some()
}
