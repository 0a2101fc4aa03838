//! Tests the side-by-side comparison of two runs: where they diverge, and that the compared run moves in
//! lockstep with the current one.

use std::collections::BTreeMap;

use lightcone_analysis::Standing;
use lightcone_app::screen::{self, ComparisonView, Side};
use lightcone_app::{
    Axis, BranchId, CompareTarget, ComparedRun, Comparing, Model, Msg, Selection, Sight, ViewAs,
};
use lightcone_course::scenes;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, Trace};

use super::{ALICE, BOB, letters, settle, steps};

fn compare(model: &mut Model, rival: CompareTarget) {
    model.dispatch(Msg::Compare(Comparing::With(rival)));
    settle(model);
}

fn view(model: &Model) -> ComparisonView {
    screen::comparison(model, 0).expect("two runs are compared")
}

fn other(model: &Model) -> &ComparedRun {
    model.others().first().expect("two runs are compared")
}

/// Returns a session that compares two branches of the `crossed-letters` scene. The current branch drops the
/// first letter after two turns.
fn letter_lost() -> Model {
    let mut model = letters();
    steps(&mut model, 8);
    model.dispatch(Msg::Seek(2));
    let letter = model.engine().in_flight().first().expect("both letters are on their way").name;
    model.dispatch(Msg::Act(Act::Drop(letter)));
    steps(&mut model, 6);
    assert_eq!(model.history().branches().len(), 2, "{}", model.status());
    compare(&mut model, CompareTarget::Branch(BranchId(0)));
    model
}

/// Counts the events of a trace, grouped by node and by kind and label. Causality is ignored.
fn event_counts(trace: &Trace) -> BTreeMap<(String, String), usize> {
    let mut counts = BTreeMap::new();
    for event in trace.events() {
        let act = (
            trace.name(trace.node(event)).to_owned(),
            format!("{:?} {}", trace.kind(event), trace.label(event)),
        );
        *counts.entry(act).or_insert(0) += 1;
    }
    counts
}

#[test]
fn comparing_branches_reports_where_they_diverge() {
    let model = letter_lost();
    let comparison = view(&model);
    assert!(
        comparison.says.starts_with("The runs are the same up to step 2. What happens next in this run: "),
        "{}",
        comparison.says
    );
    assert_eq!(model.status(), comparison.says);
    let (here, there) = (event_counts(model.trace()), event_counts(other(&model).trace()));
    let beyond = |one: &BTreeMap<_, usize>, other: &BTreeMap<_, usize>| -> usize {
        one.iter().map(|(act, count)| count.saturating_sub(other.get(act).copied().unwrap_or(0))).sum()
    };
    assert_eq!(comparison.counts[..2], [beyond(&here, &there), beyond(&there, &here)], "{comparison:?}");
    assert!(comparison.counts[1] > 0, "a letter arrived there alone");
    let rows = |side| comparison.rows.iter().filter(|row| row.side == side).count();
    assert_eq!(
        rows(Side::Here) + rows(Side::There) + comparison.more,
        comparison.counts.iter().sum::<usize>()
    );
    assert_eq!(rows(Side::There), comparison.counts[1]);
}

#[test]
fn compared_runs_rewind_together_to_their_common_prefix() {
    let mut model = letter_lost();
    for turn in (0..=2).rev() {
        model.dispatch(Msg::Seek(turn));
        assert!(view(&model).says.contains("are the same so far"), "turn {turn}: {}", view(&model).says);
        assert_eq!(other(&model).position().turn, turn);
    }
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    assert!(view(&model).says.starts_with("The runs are the same up to step 2"), "{}", view(&model).says);
    let (here, there) = (model.engine().now(), other(&model).engine().now());
    assert!(there <= here, "{there:?} is behind {here:?}");
}

#[test]
#[ignore = "slow"]
fn run_compared_with_itself_never_diverges() {
    for scene in scenes::ALL {
        let mut model = crate::lab::with_tools(scene);
        let seed = model.spec().seed.0.to_string();
        compare(&mut model, CompareTarget::Written(seed));
        for _ in 0..40 {
            model.dispatch(Msg::Step);
            let comparison = model.comparison(0).expect("two are compared");
            assert_eq!(comparison.divergence(), None, "{} at turn {}", scene.id, model.position().turn);
            assert_eq!(other(&model).trace().len(), model.trace().len(), "{}", scene.id);
        }
        model.dispatch(Msg::StepBack);
        model.dispatch(Msg::Seek(13));
        assert_eq!(model.comparison(0).expect("two are compared").divergence(), None, "{}", scene.id);
    }
}

#[test]
fn identical_runs_with_an_injected_crash_do_not_diverge_while_stepping_back() {
    let mut model = letters();
    steps(&mut model, 2);
    model.dispatch(Msg::Act(Act::Crash(BOB)));
    steps(&mut model, 3);
    let link = model.link().write();
    compare(&mut model, CompareTarget::Written(link));
    assert_eq!(other(&model).name(), "the link's run");
    for _ in 0..model.position().turn + 1 {
        assert_eq!(
            model.comparison(0).expect("two are compared").divergence(),
            None,
            "{:?}",
            model.position()
        );
        model.dispatch(Msg::StepBack);
    }
    assert_eq!(model.position().turn, 0);
}

#[test]
fn invalid_comparison_target_leaves_the_current_comparison_unchanged() {
    let mut model = Model::new(scenes::find("telemetry").expect("it exists"));
    model.dispatch(Msg::Assume("reliable".to_owned(), false));
    steps(&mut model, 60);
    compare(&mut model, CompareTarget::Written(" 4711 ".to_owned()));
    assert_eq!(view(&model).name, "seed 4711");
    assert!(view(&model).counts.iter().sum::<usize>() > 0, "{}", view(&model).says);
    let elsewhere = letters().link().write();
    for (text, says) in [
        (elsewhere.as_str(), "Only runs of the same simulation"),
        ("-3", "whole number"),
        ("#v1:zz", "damaged"),
    ] {
        model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Written(text.to_owned()))));
        assert!(model.status().contains(says), "{text}: {}", model.status());
        assert_eq!(view(&model).name, "seed 4711", "what was compared stays");
    }
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Branch(BranchId(99)))));
    assert!(model.status().contains("the chosen branch does not exist"), "{}", model.status());
    assert_eq!(model.others().len(), 1, "what was compared stays");
}

#[test]
fn selecting_an_event_also_selects_the_matching_event_in_the_other_run() {
    let mut model = letter_lost();
    let there: Vec<EventId> = other(&model).trace().events().collect();
    let mut alone = 0;
    for event in there {
        let standing = model.comparison(0).expect("two are compared").right(event);
        model.dispatch(Msg::Compare(Comparing::Select(0, event)));
        assert_eq!(model.other_view(0).expect("the other is looked at").selection, Selection::Event(event));
        match standing {
            Standing::Same(here) | Standing::Alike(here) => {
                assert_eq!(model.view.selection, Selection::Event(here));
                assert_eq!(view(&model).chosen, None);
            }
            Standing::Unique => {
                alone += 1;
                assert_eq!(model.view.selection, Selection::Nothing);
                assert!(model.status().ends_with("only in branch 1."), "{}", model.status());
            }
        }
    }
    assert_eq!(alone, view(&model).counts[1]);
    model.dispatch(Msg::Select(Selection::Event(EventId(0))));
    assert_eq!(view(&model).chosen, None, "another choice lets it go");
}

#[test]
fn node_with_identical_observations_cannot_distinguish_the_runs() {
    let mut model = letter_lost();
    let lost = model.engine().tape().actions().iter().find_map(|action| match &action.act {
        Act::Drop(name) => Some((name.from, name.to)),
        _ => None,
    });
    let (sender, receiver) = lost.expect("a letter was dropped");
    assert!([ALICE, BOB].contains(&sender));
    // Lists the kind and label of each of a node's events, ignoring causality.
    let saw = |trace: &Trace, node: NodeId| -> Vec<String> {
        let own = trace.events().filter(|event| trace.node(*event) == node);
        own.map(|event| format!("{:?} {}", trace.kind(event), trace.label(event))).collect()
    };
    let mut untold = 0;
    while model.position().turn > 0 {
        model.dispatch(Msg::ViewAs(ViewAs::Outside));
        let is_apart = view(&model).counts.iter().sum::<usize>() > 0;
        for node in [sender, receiver] {
            model.dispatch(Msg::ViewAs(ViewAs::Node(node, Sight::Saw)));
            let says = view(&model).says;
            let is_same = saw(model.trace(), node) == saw(other(&model).trace(), node);
            assert_eq!(says.contains("cannot distinguish this run from branch 1"), is_same, "{says}");
            assert!(!is_same || view(&model).counts[..2] == [0, 0], "nothing is marked that it cannot know");
            untold += usize::from(is_apart && is_same && node == sender);
        }
        model.dispatch(Msg::StepBack);
    }
    assert!(untold > 0, "for a while only the receiver knows");
}

#[test]
fn ending_a_comparison_restores_the_previous_time_axis() {
    let mut model = letter_lost();
    assert_eq!(model.view.axis, Axis::Causal);
    model.dispatch(Msg::Compare(Comparing::Stop));
    assert_eq!(model.view.axis, Axis::TrueTime);
    assert!(model.others().is_empty() && screen::comparison(&model, 0).is_none());
}
