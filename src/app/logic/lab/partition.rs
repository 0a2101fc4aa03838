//! The options of *Partition…* in a node's menu.

use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::Act;
use lightcone_words::say;

use super::moment::Moment;
use super::protocol::edits::Offer;
use super::{actions, loaded};
use crate::Model;
use crate::state::lab::edit::{Edit, When};
use crate::state::titles;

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
    of_whole_processes(model, lanes.chunks(1).chain(above).map(<[NodeId]>::to_vec).collect())
}

/// Extends each of `groups` to whole processes. Omits those that then hold all nodes, or equal an earlier one.
fn of_whole_processes(model: &Model, groups: Vec<Vec<NodeId>>) -> Vec<Vec<NodeId>> {
    let (engine, mut extended) = (model.engine(), Vec::<Vec<NodeId>>::new());
    for group in groups {
        let whole = engine.whole_processes(&group);
        let is_known =
            extended.iter().any(|it| it.len() == whole.len() && it.iter().all(|node| whole.contains(node)));
        if !is_known && whole.len() < engine.setup().nodes.len() {
            extended.push(if whole.len() == group.len() { group } else { whole });
        }
    }
    extended
}

/// Offers the partitions that cut off `node`: alone, with one other node, or with the lanes above a gap.
pub fn around(model: &Model, node: NodeId, when: When) -> Vec<Offer> {
    let (all, nodes) = (groups(model), model.engine().setup().nodes.len());
    let others = all.iter().filter(|group| nodes > 3 && group.len() == 1 && group[0] != node);
    let pairs = others.map(|other| vec![node, other[0]]);
    let larger = all.iter().filter(|group| group.len() > 2 && group.contains(&node)).cloned();
    let name = Moment::of_menu(when).menu_names(model);
    let offer = |mut group: Vec<NodeId>| {
        let names = Vec::from_iter(group.iter().map(|node| name(*node)));
        let label =
            say!("edits.isolate", nodes = titles::listed(&Vec::from_iter(names.iter().map(String::as_str))));
        group.order();
        Offer { label, edit: Some(Edit::Act(when, Act::Partition { group, one_way: false })) }
    };
    of_whole_processes(model, std::iter::once(vec![node]).chain(pairs).chain(larger).collect())
        .into_iter()
        .map(offer)
        .collect()
}

/// Starts the network partition `act` at `when`.
pub fn begin_at(model: &mut Model, when: When, act: Act) {
    match when {
        When::Now => begin(model, act),
        When::Start | When::Event(_) => loaded::edit(model, &Edit::Act(when, act)),
    }
}

/// Starts the network partition `act`, at the time that [`actions::apply`] chooses.
pub fn begin(model: &mut Model, act: Act) {
    actions::apply(model, &[act]);
}
