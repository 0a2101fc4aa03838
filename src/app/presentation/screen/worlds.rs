//! The table of the `six-worlds` scene, which compares what the observer recorded in each world with what
//! really happened there.
//!
//! A world counts as revealed when its target node's lane is shown, so that state is part of the view and of
//! links. Must not depend on where the table is shown.

use lightcone_course::scenes::six_worlds::{self, World};
use lightcone_engine::base::NodeId;
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::subject::Subject;
use crate::state::view::ViewAs;

/// A table row for one scenario (world) of the `six-worlds` scene. In every scenario an observer node's
/// request times out, each time for a different reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorldRow {
    /// The name of the world's observer node.
    pub name: String,
    /// A summary of what the observer had recorded when it timed out.
    pub record: String,
    /// Whether the requesting node observed exactly the same in this scenario as in the first scenario.
    pub is_like_first: bool,
    /// A description of the actual events in this world, or `None` until it is revealed.
    pub truth: Option<String>,
    /// The nodes to draw once the user reveals what happened in this scenario. Includes those of scenarios
    /// that are already revealed.
    pub lanes: Vec<NodeId>,
}

/// A table that compares several scenarios (worlds) in which a request times out, by what the requesting node
/// observed in each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worlds {
    /// One row per scenario (world). Empty until the request has timed out in every scenario.
    pub rows: Vec<WorldRow>,
    /// A sentence that says whether all scenarios look the same to their requesting nodes.
    pub says: String,
}

/// Compares the worlds of the run so far. Returns `None` for scenes other than `six-worlds`.
pub fn worlds(model: &Model) -> Option<Worlds> {
    if Subject::of(model).scene()?.id != six_worlds::SCENE.id {
        return None;
    }
    let all = six_worlds::worlds(model.trace());
    let is_shown = |world: &World| model.view.lanes.is_empty() || model.view.lanes.contains(&world.nodes[1]);
    let row = |(place, world): (usize, &World)| WorldRow {
        name: model.shown_name(world.nodes[0]).to_owned(),
        record: say!(
            "worlds.events-bytes",
            events = world.events,
            bytes = world.bytes,
            digest = world.digest
        ),
        is_like_first: world.is_like_first,
        // No node knows the truth, so it is hidden in a node's view.
        truth: (is_shown(world) && model.view.view_as == ViewAs::Outside).then(|| world.truth.clone()),
        lanes: lanes(&all, |other, world| other == place || is_shown(world)),
    };
    let rows: Vec<WorldRow> = all.iter().enumerate().map(row).collect();
    let others = rows.iter().filter(|row| !row.is_like_first).count();
    let says = match (rows.len(), others) {
        (0, _) => say!("worlds.run-until-all-have").to_owned(),
        (all, 0) => say!("worlds.compared-up-to-the", all),
        (_, others) => say!("worlds.compared-up-to-the-2", others),
    };
    Some(Worlds { rows, says })
}

/// Returns the nodes to draw in the diagram. Each scenario (world) contributes its observer node, followed by
/// its other two nodes if `is_shown` accepts it.
fn lanes(all: &[World], is_shown: impl Fn(usize, &World) -> bool) -> Vec<NodeId> {
    let of = |(place, world): (usize, &World)| {
        let shown = if is_shown(place, world) { 3 } else { 1 };
        world.nodes.into_iter().take(shown)
    };
    all.iter().enumerate().flat_map(of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Msg;
    use lightcone_course::scenes;
    use lightcone_diagram::Sight;

    /// Creates a model of `scene` after `turns` turns.
    fn model(scene: &str, turns: usize) -> Model {
        let mut model = Model::new(scenes::find(scene).expect("a scene"));
        (0..turns).for_each(|_| model.update(Msg::Step));
        model
    }

    #[test]
    fn selecting_a_table_row_reveals_the_true_outcome_of_that_row() {
        let mut model = model("six-worlds", 80);
        let found = worlds(&model).expect("it has worlds");
        assert!(found.says.contains("all 7 clients observed exactly the same events"), "{}", found.says);
        assert!(found.rows.iter().all(|row| row.is_like_first && row.truth.is_none()));
        model.update(Msg::Lanes(found.rows[3].lanes.clone()));
        let found = worlds(&model).expect("it has worlds");
        let revealed = |found: &Worlds| found.rows.iter().map(|row| row.truth.is_some()).collect::<Vec<_>>();
        assert_eq!(revealed(&found), [false, false, false, true, false, false, false]);
        model.update(Msg::Lanes(found.rows[0].lanes.clone()));
        let found = worlds(&model).expect("it has worlds");
        assert_eq!(revealed(&found), [true, false, false, true, false, false, false]);
        model.update(Msg::ViewAs(ViewAs::Node(NodeId(0), Sight::CouldKnow)));
        assert_eq!(revealed(&worlds(&model).expect("it has worlds")), [false; 7]);
    }

    #[test]
    fn comparison_table_is_empty_until_the_clients_time_out() {
        let found = worlds(&model("six-worlds", 3)).expect("it has worlds");
        assert!(found.rows.is_empty() && found.says.starts_with("Run until"));
        assert_eq!(worlds(&model("telemetry", 3)), None);
    }
}
