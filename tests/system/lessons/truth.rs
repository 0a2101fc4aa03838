//! Nothing false is on screen: laws for the walks over all steps, and the cases that need a learner's moves.

use lightcone::app::{HandMsg, LessonMsg, Model, Msg, Phase, screen};
use lightcone::base::{Duration, NodeId};
use lightcone::diagram::{ArrowKind, Picture};
use lightcone::scenes::lesson::{StepKind, Until};
use lightcone::sim::{Act, MessageState, Outcome};

use super::pictures::{SIZES, show_lanes, staged, wait};
use crate::instruments::{DESKTOP, asked, shown, solved, texts};

/// The messages that seem to arrive although they are queued or lost. The fates are those of the run's continuation.
pub(super) fn false_arrivals(model: &Model, picture: &Picture) -> Vec<String> {
    let (trace, packets, mut later) = (model.trace(), model.engine().in_flight(), model.engine().clone());
    let _ = later.step();
    let lane = |node| picture.lanes.iter().find(|lane| lane.node == node).map(|lane| lane.y);
    let mut wrong = Vec::new();
    for arrow in picture.arrows.iter().filter(|arrow| arrow.kind == ArrowKind::InFlight) {
        let name = trace.message_ref(arrow.message, arrow.copy);
        let is_queued = packets.iter().any(|packet| packet.name == name && packet.held_by.is_some());
        let share = lane(name.from).zip(lane(name.to)).map(|(from, to)| (arrow.to.y - from) / (to - from));
        if is_queued && share.is_some_and(|share| share > 1.0 / 3.0) {
            wrong.push(format!("{} is queued, and drawn far on its way", arrow.name));
        }
        let fates = later.trace().fate(arrow.message);
        let mut losses = fates.iter().filter(|fate| fate.outcome == Outcome::Lost && fate.copy == arrow.copy);
        if losses.any(|loss| loss.at < model.shown_now()) {
            wrong.push(format!("{} is lost, and drawn in flight", arrow.name));
        }
    }
    if let Some((ghost, (former, _))) = picture.ghost.as_ref().zip(model.ghost()) {
        for message in trace.message_ids().filter(|message| trace.state(*message) == MessageState::Lost) {
            let name = trace.message_ref(message, 0);
            let mut arrived = ghost.arrows.iter().filter(|arrow| arrow.kind == ArrowKind::Arrived);
            if arrived.any(|arrow| former.message_ref(arrow.message, arrow.copy) == name) {
                wrong.push(format!("{name} is lost, and its former path arrives"));
            }
        }
    }
    wrong
}

/// Whether the run of a changed switch or dial stands before the moment that its step is about.
pub(super) fn stops_short(model: &Model) -> bool {
    let moment = model.present_moment().filter(|_| model.guide().kind() == StepKind::Question);
    let moment = moment.filter(|moment| matches!(moment.until, Until::End) || !moment.controls.is_empty());
    let reached = moment.and_then(|moment| moment.until.reach(&model.spec()));
    reached.is_some_and(|reached| model.position().turn < reached.engine.turns())
}

#[test]
fn a_switch_shows_the_same_whichever_was_flipped_before() {
    let mut used = asked("fallacies", "switches");
    for row in screen::flips(&used).into_iter().rev() {
        let mut fresh = asked("fallacies", "switches");
        for model in [&mut used, &mut fresh] {
            model.update(Msg::Assume(row.id.to_owned(), false));
        }
        assert!(!stops_short(&used), "{}", row.id);
        assert_eq!(screen::caption(&used), screen::caption(&fresh), "{}", row.id);
        used.update(Msg::Assume(row.id.to_owned(), true));
    }
}

#[test]
fn a_message_to_a_crashed_node_is_lost_when_it_is_due() {
    let mut model = asked("in-doubt", "freeze");
    show_lanes(&mut model);
    let go_to = |model: &mut Model, millis| {
        model.update(Msg::Hand(HandMsg::GoTo(lightcone::base::TrueTime::ZERO + Duration::millis(millis))));
    };
    go_to(&mut model, 280);
    let coordinator =
        NodeId::first(model.trace().nodes()).find(|node| model.shown_name(*node) == "Coordinator");
    model.update(Msg::Act(Act::Crash(coordinator.expect("a coordinator"))));
    go_to(&mut model, 728);
    let picture = staged(&model, SIZES[0].0).picture;
    assert!(!model.engine().in_flight().is_empty(), "no turn has come since");
    assert!(picture.arrows.iter().any(|arrow| arrow.kind == ArrowKind::Lost));
    assert_eq!(false_arrivals(&model, &picture), [""; 0]);
}

#[test]
fn next_keeps_a_goal_to_which_the_run_is_still_playing() {
    let mut model = asked("models", "spoil");
    assert_eq!(model.shown_name(model.hand_node()), "Lyra");
    model.update(Msg::Guide(LessonMsg::Calm(false)));
    model.update(Msg::Act(Act::Timeout(NodeId(2))));
    assert_eq!((model.is_moving(), model.guide().phase), (true, Phase::Asked));
    model.update(Msg::Guide(LessonMsg::Visit(model.guide().step + 1)));
    wait(&mut model);
    assert!(model.guide().progress.has_point("models", "spoil"));
}

#[test]
fn a_decision_names_its_votes_where_the_board_does_not_show_them() {
    let results = |step| -> Vec<String> {
        shown(&solved("pbft", step), DESKTOP).twin.rows.into_iter().filter_map(|mut row| row.pop()).collect()
    };
    assert_eq!(results("view-change"), ["Oslo by Prepare in view 1", "Oslo by Prepare in view 1", "Oslo"]);
    assert_eq!(results("check-proof")[..2], ["Rome by Commit in view 2", "Rome by Commit in view 0"]);
}

#[test]
fn a_refuted_offset_is_shown_with_the_exchange_that_refutes_it() {
    let mut model = asked("ntp", "four-stamps");
    let program = model.program().expect("a program").replace("t3 - t4;", "t3 - t4 + 100;");
    model.run_program(&program, false);
    let drawn: Vec<String> =
        texts(&shown(&model, DESKTOP).drawing, "").into_iter().map(|text| text.0).collect();
    assert_eq!(drawn.iter().filter(|text| text.ends_with(" 170 ms")).count(), 2, "{drawn:?}");
    assert!(drawn.contains(&"230 ms".to_owned()), "{drawn:?}");
}
