//! Runs a program's checks on the isolated nodes that a search uses. The results match those of the monitor
//! in a normal run.

use std::sync::Arc;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::IsolatedNode;
use lightcone_exercises::sandbox::{Call, NodeView};

use super::interpreter::outcome;
use super::sandbox_node::SandboxNode;

/// Which of a program's checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Check {
    /// Runs the program's `always` check. A failed handler also counts as a failure.
    Always,
    /// Runs the `always` check as if the given node had just crashed.
    Crashed(NodeId),
    /// Runs the program's `at_end` check.
    AtEnd,
    /// Asks whether a search's custom condition holds. The condition is embedded in the program's `always`
    /// function, which is called with every node marked as dishonest. That marking is a safe signal, because
    /// it never occurs in a real run without Byzantine nodes.
    Marker,
}

/// Returns the program on `node`, or `None` if the node is down.
fn guest(node: &IsolatedNode) -> Option<&SandboxNode> {
    node.program().expect("the solver refuses a run with any other program")
}

/// Returns the source line at which the node's last handler had an arithmetic overflow, if it did.
pub(crate) fn overflow(node: &IsolatedNode) -> Option<u32> {
    guest(node)?.last.as_ref()?.overflow()
}

/// Returns whether `check` fails on `nodes`, all of which must be running.
pub(crate) fn fails(nodes: &[Arc<IsolatedNode>], check: Check) -> bool {
    let guests: Vec<&SandboxNode> = nodes.iter().filter_map(|node| guest(node)).collect();
    let Some(source) = guests.first().map(|guest| &guest.source) else { return false };
    if guests.iter().any(|guest| guest.last.as_ref().is_some_and(|call| call.failure.is_some())) {
        return true;
    }
    let view = |(node, guest): (u16, &&SandboxNode)| {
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
