//! The options of the Lab's *Partition* control.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Position};

use super::undo::{is_at_end, run_to_end};
use crate::{Model, Msg};

/// Maximum number of lanes offered for partitioning.
const MAX_LANES: usize = 6;

/// Returns the node groups that the user can cut off with one tap. Single nodes come first. Then come the
/// first `k` displayed nodes, for each `k` that leaves at least two nodes on both sides.
pub fn groups(model: &Model) -> Vec<Vec<NodeId>> {
    let (nodes, mut lanes) = (model.engine().setup().nodes.len(), model.view.drawn_lanes());
    if lanes.is_empty() {
        lanes.extend(NodeId::first(nodes));
    }
    lanes.retain(|lane| lane.index() < nodes && nodes > 1);
    lanes.truncate(MAX_LANES);
    let above = (2..lanes.len().saturating_sub(1)).map(|gap| &lanes[..gap]);
    lanes.chunks(1).chain(above).map(<[NodeId]>::to_vec).collect()
}

/// Starts the network partition `act` at the displayed time. If the run has already ended, that would have no
/// effect, so the partition starts right after the last recorded intervention instead.
pub fn begin(model: &mut Model, act: Act) {
    let has_ended = is_at_end(model) && !model.is_guided();
    if has_ended {
        let done = model.engine().tape().actions();
        let last = Position { turn: done.last().map_or(0, |it| it.after_turn), actions: done.len() };
        model.update(Msg::Pause);
        model.seek(last);
    }
    model.update(Msg::Act(act));
    if has_ended {
        let says = std::mem::take(&mut model.status);
        run_to_end(model);
        model.status = says;
    }
}
