//! Tests the comparison of several runs: storing it in links and sessions, undoing it, and viewing it from a
//! node that may be unable to distinguish the runs.

use std::collections::BTreeMap;

use lightcone_app::screen::{self, Side};
use lightcone_app::{
    Axis, CompareTarget, Comparing, Link, MAX_BESIDE, Model, Msg, Sight, ViewAs, ViewMsg, restore, save,
};
use lightcone_course::scenes;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind, Trace};

use super::{letters, settle, steps};

fn compare_with(model: &mut Model, against: CompareTarget) {
    model.dispatch(Msg::Compare(Comparing::With(against)));
    settle(model);
}

fn names(model: &Model) -> Vec<&str> {
    model.others().iter().map(lightcone_app::ComparedRun::name).collect()
}

/// Returns a session of the `telemetry` scene after 40 turns, with an unreliable network so that the seed
/// matters.
fn telemetry() -> Model {
    let mut model = Model::new(scenes::find("telemetry").expect("it exists"));
    model.dispatch(Msg::Assume("reliable".to_owned(), false));
    steps(&mut model, 40);
    model
}

/// Returns a session of the `crossed-letters` scene on a branch that crashes Bob. The branch is compared with
/// the original branch and with seed 8.
fn branch_and_seed() -> Model {
    let mut model = letters();
    steps(&mut model, 8);
    model.dispatch(Msg::Seek(2));
    model.dispatch(Msg::Act(Act::Crash(NodeId(1))));
    steps(&mut model, 4);
    compare_with(&mut model, CompareTarget::Branch(lightcone_app::BranchId(0)));
    compare_with(&mut model, CompareTarget::Written("8".to_owned()));
    assert_eq!(names(&model), ["branch 1", "seed 8"]);
    model
}

#[test]
fn compared_runs_are_stored_in_links_and_saved_sessions() {
    let model = branch_and_seed();
    let hashes = |model: &Model| -> Vec<_> { model.others().iter().map(|o| o.trace().hash()).collect() };
    let link = model.link().write();
    assert!(link.len() < 2_000, "{} characters", link.len());
    let mut opened = Model::open(Link::parse(&link).expect("the page made it"));
    settle(&mut opened);
    assert_eq!(names(&opened), ["the link's branch 1", "seed 8"], "the branch is none of this session");
    assert_eq!(hashes(&opened), hashes(&model));
    assert_eq!(Link::parse(&opened.link().write()).expect("again").view, opened.view);
    let mut restored = restore(&save(&model)).expect("the page saved it");
    settle(&mut restored);
    assert_eq!((names(&restored), &restored.view), (names(&model), &model.view));
    assert_eq!(hashes(&restored), hashes(&model));
    opened.dispatch(Msg::Compare(Comparing::Stop));
    assert_eq!(opened.view.axis, Axis::TrueTime, "the axis from before came along");
}

#[test]
fn comparison_changes_can_be_undone_and_redone() {
    let mut model = branch_and_seed();
    let before = model.link().write();
    model.dispatch(Msg::Compare(Comparing::Drop(0)));
    assert_eq!(names(&model), ["seed 8"]);
    let mut undo = |change: ViewMsg| {
        model.dispatch(Msg::Look(change));
        (names(&model).into_iter().map(str::to_owned).collect::<Vec<_>>(), model.view.axis)
    };
    assert_eq!(undo(ViewMsg::Undo), (vec!["branch 1".to_owned(), "seed 8".to_owned()], Axis::Causal));
    assert_eq!(undo(ViewMsg::Undo), (vec!["branch 1".to_owned()], Axis::Causal));
    assert_eq!(undo(ViewMsg::Undo), (Vec::new(), Axis::TrueTime));
    assert_eq!(undo(ViewMsg::Redo).0, ["branch 1"]);
    assert_eq!(undo(ViewMsg::Redo).0, ["branch 1", "seed 8"]);
    assert_eq!(model.link().write(), before, "and nothing was forgotten on the way");
    // A compared run restored by redo follows the current run's time.
    let now = model.engine().now();
    assert!(model.others().iter().all(|other| other.engine().now() <= now));
    assert_eq!(screen::comparison(&model, 0).expect("it is there").name, "branch 1");
}

#[test]
fn link_with_too_many_compared_runs_or_an_overlong_name_is_rejected() {
    let mut model = letters();
    for seed in 0..MAX_BESIDE + 2 {
        compare_with(&mut model, CompareTarget::Written((100 + seed).to_string()));
    }
    assert_eq!(model.others().len(), MAX_BESIDE);
    assert!(model.status().contains("which is the maximum"), "{}", model.status());
    let mut link = model.link();
    let first = link.view.beside.rivals[0].clone();
    link.view.beside.rivals.push(first.clone());
    let refused = Link::parse(&link.write()).expect_err("six beside it are too many").to_string();
    assert!(refused.contains("the limit is 5"), "{refused}");
    let mut named = (*first).clone();
    named.name = "x".repeat(500);
    link.view.beside.rivals = vec![named.into()];
    let refused = Link::parse(&link.write()).expect_err("no page writes such a name").to_string();
    assert!(refused.contains("its name"), "{refused}");
}

#[test]
fn comparing_seeds_adds_runs_for_the_next_five_seeds() {
    let mut model = telemetry();
    let own = model.spec().seed.0;
    compare_with(&mut model, CompareTarget::Seeds);
    let expected: Vec<String> = (1..=5).map(|on| format!("seed {}", own + on)).collect();
    assert_eq!(names(&model), expected);
    // Each compared run matches a standalone run of its seed up to the current time.
    for (other, seed) in model.others().iter().zip(own + 1..) {
        let mut spec = model.spec();
        spec.seed = lightcone_engine::base::Seed(seed);
        let mut alone = spec.start();
        while alone.next_at().is_some_and(|at| at <= model.engine().now()) && alone.step().is_ok() {}
        assert_eq!(other.trace().len(), alone.trace().len(), "seed {seed}");
    }
    let worlds = screen::side_by_side(&model);
    // An event marked as missing from other runs has a label and a description that identify those runs.
    let mut marked = 0;
    for event in model.trace().events() {
        let Some(differs) = worlds.here(event) else { continue };
        let Some(label) = differs.label else { continue };
        let lacking = (0..5).filter(|place| {
            let comparison = model.comparison(*place).expect("it stands there");
            comparison.left(event) == lightcone_analysis::Standing::Unique
        });
        let lacking: Vec<usize> = lacking.collect();
        assert_eq!(label, if lacking.len() == 5 { "only here" } else { "only in some runs" });
        let is_named = |place: &usize| lacking.len() == 5 || differs.says.contains(names(&model)[*place]);
        assert!(lacking.iter().all(is_named), "{}", differs.says);
        marked += 1;
    }
    assert!(marked > 0, "chance differs");
    assert!(model.status().starts_with("This run is compared with seed "), "{}", model.status());
}

#[test]
fn runs_for_each_value_of_a_parameter_can_be_compared_side_by_side() {
    let mut model = Model::new(scenes::find("real-causes").expect("it exists"));
    steps(&mut model, 30);
    compare_with(&mut model, CompareTarget::Dial("real-causes.cause".to_owned()));
    assert_eq!(model.others().len(), MAX_BESIDE);
    assert_eq!(names(&model)[0], "none");
    for bad in ["real-causes.nothing", "reliable.loss"] {
        compare_with(&mut model, CompareTarget::Dial(bad.to_owned()));
        assert!(model.status().starts_with("Cannot compare these runs: "), "{}", model.status());
    }
}

/// Returns the serialised local history of `node`: everything that its program could have logged. This is
/// independent of the comparison code under test.
fn history(trace: &Trace, node: NodeId) -> Vec<u8> {
    scenes::history::local_history(trace, node, Some(EventId(trace.len() as u32)))
}

#[test]
fn node_can_distinguish_two_runs_if_and_only_if_its_local_histories_differ() {
    let mut verdicts = BTreeMap::new();
    for (scene, turns) in [("crossed-letters", 8), ("telemetry", 60), ("six-worlds", 60), ("clock-sync", 50)]
    {
        let mut model = Model::new(scenes::find(scene).expect("it exists"));
        model.dispatch(Msg::Assume("reliable".to_owned(), false));
        steps(&mut model, turns);
        compare_with(&mut model, CompareTarget::Seeds);
        for node in NodeId::first(model.trace().nodes()).step_by(3) {
            model.dispatch(Msg::ViewAs(ViewAs::Node(node, Sight::Saw)));
            for (index, other) in model.others().iter().enumerate() {
                let is_same = history(model.trace(), node) == history(other.trace(), node);
                let view = screen::comparison(&model, index).expect("it stands there");
                let case = format!("{scene}, {}, {}: {}", model.name(node), view.name, view.says);
                assert_eq!(view.says.contains("cannot distinguish this run from"), is_same, "{case}");
                assert_eq!(view.counts == [0; 3], is_same, "{case}");
                let worlds = screen::side_by_side(&model);
                assert_eq!(worlds.apart_there(index).is_none() && view.first[0].is_none(), is_same, "{case}");
                // Only events that the node itself observed are marked.
                let marked = other.trace().events().filter(|event| worlds.there(index, *event).is_some());
                let kinds = |event: EventId| (other.trace().node(event), other.trace().kind(event));
                let unnoticed = [EventKind::Crash, EventKind::Pause, EventKind::Resume];
                assert!(
                    marked.map(kinds).all(|(at, kind)| at == node && !unnoticed.contains(&kind)),
                    "{case}"
                );
                *verdicts.entry(is_same).or_insert(0) += 1;
            }
        }
    }
    assert!(verdicts.values().all(|count| *count > 10) && verdicts.len() == 2, "{verdicts:?}");
}

#[test]
fn comparison_shows_both_clock_readings_when_the_time_of_an_event_differs() {
    let mut model = Model::new(scenes::find("clock-sync").expect("it exists"));
    model.dispatch(Msg::Assume("latency".to_owned(), false));
    steps(&mut model, 60);
    compare_with(&mut model, CompareTarget::Written("99".to_owned()));
    let mut listed = 0;
    for node in NodeId::first(model.trace().nodes()) {
        model.dispatch(Msg::ViewAs(ViewAs::Node(node, Sight::Saw)));
        let view = screen::comparison(&model, 0).expect("it stands there");
        let at = view.rows.iter().filter(|row| row.how.contains("at the matching event in"));
        for row in at {
            assert_eq!(row.side, Side::Here);
            let (own, other) = row.how.split_once(" at this event, but shows ").expect("two readings");
            let own = own.strip_prefix("the node's clock shows ").expect("a reading");
            let (other, _) = other.split_once(" at the matching event in").expect("a reading");
            assert!(!other.ends_with(own), "{}", row.how);
            listed += 1;
        }
    }
    assert!(listed > 0, "latency differs by seed");
}

#[test]
fn comparison_from_the_viewpoint_of_a_node_shows_only_that_node() {
    let mut model = telemetry();
    let g2 = model.view.lanes[0];
    let stranger = NodeId::first(model.trace().nodes()).find(|node| !model.view.lanes.contains(node));
    let stranger = stranger.expect("the scene does not show every lane");
    // Without a comparison, the observer's lane is added to the selected lanes.
    model.dispatch(Msg::ViewAs(ViewAs::Node(stranger, Sight::Saw)));
    assert_eq!(model.view.drawn_lanes()[0], stranger);
    assert_eq!(model.view.drawn_lanes().len(), model.view.lanes.len() + 1);
    assert_eq!(screen::events(&model, 0, 1_000).all, screen::visible_count(&model), "the table has it too");
    model.dispatch(Msg::ViewAs(ViewAs::Outside));
    // In a comparison, each run shows only the observer's lane, on the axis of its wall clock.
    compare_with(&mut model, CompareTarget::Seeds);
    assert_eq!(model.view.axis, Axis::Causal);
    model.dispatch(Msg::ViewAs(ViewAs::Node(g2, Sight::Saw)));
    assert_eq!((model.view.axis, model.view.drawn_lanes()), (Axis::Wall, vec![g2]));
    for index in 0..model.others().len() {
        let there = model.other_view(index).expect("it stands there");
        assert_eq!((there.axis, there.lanes), (Axis::Wall, vec![g2]), "the names are the same in each");
    }
    model.dispatch(Msg::ViewAs(ViewAs::Node(g2, Sight::CouldKnow)));
    assert!(model.view.drawn_lanes().len() > 1);
    model.dispatch(Msg::ViewAs(ViewAs::Outside));
    assert_eq!((model.view.axis, model.view.drawn_lanes()), (Axis::Causal, model.view.lanes.clone()));
    model.dispatch(Msg::Axis(Axis::Lamport));
    model.dispatch(Msg::ViewAs(ViewAs::Node(g2, Sight::Saw)));
    assert_eq!(model.view.axis, Axis::Lamport, "what was chosen by hand stays");
    model.dispatch(Msg::Compare(Comparing::Stop));
    assert_eq!(model.view.axis, Axis::Lamport);
}
