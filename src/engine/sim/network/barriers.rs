//! Barriers that block packets: cut links and partitions.

use crate::base::{NodeId, SpanId, TrueTime};
use crate::sim::topology::Link;

/// An active link cut or network partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Barrier {
    pub(crate) what: BarrierScope,
    pub(crate) one_way: bool,
    pub(crate) span: SpanId,
    pub(crate) since: TrueTime,
    /// The barrier's originator: `hand` (the user), `script` or a fault's ID.
    pub(crate) by: &'static str,
}

/// The link or node group that a barrier blocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BarrierScope {
    /// The link between two nodes.
    Link(NodeId, NodeId),
    /// All links between these nodes and the others.
    Group(Vec<NodeId>),
}

impl Barrier {
    /// Returns whether the barrier blocks packets on `link`.
    pub(super) fn stops(&self, link: &Link) -> bool {
        match &self.what {
            BarrierScope::Link(from, to) => {
                let ahead = link.from == *from && link.to == *to;
                ahead || (!self.one_way && link.from == *to && link.to == *from)
            }
            BarrierScope::Group(group) => {
                let (from, to) = (group.contains(&link.from), group.contains(&link.to));
                (from && !to) || (!self.one_way && to && !from)
            }
        }
    }

    /// Returns whether `node` is an end of the cut link or a member of the partitioned group.
    pub(super) fn involves(&self, node: NodeId) -> bool {
        match &self.what {
            BarrierScope::Link(from, to) => [*from, *to].contains(&node),
            BarrierScope::Group(group) => group.contains(&node),
        }
    }

    /// Returns `"cut"` or `"partition"`, the name under which the trace records the packets that this barrier
    /// blocks.
    pub(crate) fn name(&self) -> &'static str {
        match self.what {
            BarrierScope::Link(..) => "cut",
            BarrierScope::Group(_) => "partition",
        }
    }
}
