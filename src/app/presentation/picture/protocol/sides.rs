//! Orders a scenario's lanes so that each side of its partition stays together. Otherwise, a message within one side
//! would pass through two walls.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{SpanKind, Trace};

/// Rotates `lanes` until the first partition of `trace` needs only one wall. Leaves them alone if no rotation does.
pub(super) fn keep_together(trace: &Trace, lanes: &mut [NodeId]) {
    let Some(partition) = trace.spans().find(|span| span.kind == SpanKind::Partition) else { return };
    let is_wall = |pair: &&[NodeId]| partition.nodes.contains(&pair[0]) != partition.nodes.contains(&pair[1]);
    for _ in 0..lanes.len() {
        if lanes.windows(2).filter(is_wall).count() <= 1 {
            return;
        }
        lanes.rotate_right(1);
    }
}
