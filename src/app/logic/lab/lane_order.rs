//! The order of a protocol's lanes, which the entries of its vector timestamps follow.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{SpanKind, Trace};

use crate::Model;
use crate::state::lab::protocol::Projection;

/// Returns the lanes from top to bottom. Unless the user has ordered them, each side of a scenario's partition stays
/// together, so that no message within one side passes through two walls.
pub(crate) fn of(model: &Model) -> Vec<NodeId> {
    let mut lanes = model.view.drawn_lanes();
    if lanes.is_empty() {
        lanes.extend(NodeId::first(model.trace().nodes()));
        if let Some(projection) = Projection::of(model)
            && !projection.keys.is_empty()
        {
            keep_together(&projection.whole, &mut lanes);
        }
    }
    lanes
}

/// Returns the entries of `vector` in the order of `lanes`, followed by those of the nodes without a lane.
pub(crate) fn arranged(vector: &[u32], lanes: &[NodeId]) -> Vec<u32> {
    let others = NodeId::first(vector.len()).filter(|node| !lanes.contains(node));
    lanes.iter().copied().chain(others).filter_map(|node| vector.get(node.index()).copied()).collect()
}

/// Rotates `lanes` until the first partition of `trace` needs only one wall. Leaves them alone if no rotation does.
fn keep_together(trace: &Trace, lanes: &mut [NodeId]) {
    let Some(partition) = trace.spans().find(|span| span.kind == SpanKind::Partition) else { return };
    let is_wall = |pair: &&[NodeId]| partition.nodes.contains(&pair[0]) != partition.nodes.contains(&pair[1]);
    for _ in 0..lanes.len() {
        if lanes.windows(2).filter(is_wall).count() <= 1 {
            return;
        }
        lanes.rotate_right(1);
    }
}
