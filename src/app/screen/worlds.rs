//! The table of the `six-worlds` scene, which compares what the observer recorded in each world with what
//! really happened there.
//!
//! A world counts as revealed when its target node's lane is shown, so that state is part of the view and of
//! links. Must not depend on where the table is shown.

use lightcone_course::scenes::six_worlds::{self, World};
use lightcone_engine::base::NodeId;
use lightcone_words::say;

use crate::Model;
use crate::subject::Subject;
use crate::view::ViewAs;

/// One of several parallel worlds in which an observer's request times out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorldRow {
    /// The name of the world's observer node.
    pub name: String,
    /// A summary of what the observer had recorded when it timed out.
    pub record: String,
    /// Whether this observer's record is identical to the first observer's.
    pub is_like_first: bool,
    /// What really happened in this world, or `None` until it is revealed.
    pub truth: Option<String>,
    /// The lanes to show in order to reveal this world, in addition to those already revealed.
    pub lanes: Vec<NodeId>,
}

/// A comparison of what the observers of all parallel worlds recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worlds {
    /// One row per world. Empty until every observer has timed out.
    pub rows: Vec<WorldRow>,
    /// A sentence that states whether the observers' records are identical.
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

/// Returns the lanes of all observers, each followed by its world's other two nodes if that world is shown.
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
    fn true_outcomes_are_revealed_row_by_row_and_hidden_when_viewing_as_a_node() {
        let mut model = model("six-worlds", 80);
        let found = worlds(&model).expect("it has worlds");
        assert!(found.says.contains("all 7 records are equal"), "{}", found.says);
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
    fn comparison_table_is_empty_before_the_timeouts_and_absent_in_other_scenes() {
        let found = worlds(&model("six-worlds", 3)).expect("it has worlds");
        assert!(found.rows.is_empty() && found.says.starts_with("Run until"));
        assert_eq!(worlds(&model("telemetry", 3)), None);
    }
}
