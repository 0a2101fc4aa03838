//! Tests a session as a learner uses it, without a browser: stepping, intervening, branching, sharing links
//! and saving.
//!
//! Each test sends messages to the model and checks what the screen would show.

mod comparing;
mod exercise_links;
mod former_defaults;
mod kept;
mod lanes;
mod log_inspector;
mod logs;
mod looks;
mod settings;
mod worlds;

use std::assert_matches;

use lightcone_app::screen::{self, Inspector};
use lightcone_app::{self as app, Compare, Dialog, Link, Model, Msg, Selection, Sight, Until, ViewAs};
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, NodeId, WallReading};
use lightcone_engine::sim::{Act, Choice, EventKind, MessageState, Position};

const ALICE: NodeId = NodeId(0);
const BOB: NodeId = NodeId(1);

fn letters() -> Model {
    Model::new(scenes::find("crossed-letters").expect("the first scene"))
}

fn steps(model: &mut Model, n: usize) {
    (0..n).for_each(|_| model.dispatch(Msg::Step));
}

/// Sends ticks to the model until it stops playing or computing.
fn settle(model: &mut Model) {
    for _ in 0..100_000 {
        if !model.is_moving() {
            return;
        }
        model.dispatch(Msg::Tick { passed: Duration::millis(16), turns_most: 100 });
    }
    panic!("the model still moves: {}", model.status());
}

fn hash(model: &Model) -> String {
    model.trace().hash().to_string()
}

/// Returns a session of the `crossed-letters` scene at the point where both letters are in flight.
fn crossing() -> Model {
    let mut model = letters();
    steps(&mut model, 2);
    assert_eq!(model.engine().in_flight().len(), 2, "{}", model.status());
    model
}

#[test]
fn stepping_forward_and_back_updates_the_position_and_status() {
    let mut model = letters();
    model.dispatch(Msg::Step);
    assert!(model.status().starts_with("Alice sends"), "{}", model.status());
    let first = hash(&model);
    model.dispatch(Msg::Step);
    model.dispatch(Msg::StepBack);
    assert_eq!((hash(&model), model.position().turn), (first, 1));
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::StepBack);
    assert_eq!(model.position(), Position::default());
    assert!(model.status().contains("start"), "{}", model.status());
}

#[test]
fn trace_is_the_same_whether_the_user_seeks_or_plays_or_steps_to_the_end() {
    let (mut ran, mut stepped, mut played) = (letters(), letters(), letters());
    ran.dispatch(Msg::ToEnd);
    settle(&mut ran);
    while stepped.engine().ended().is_none() {
        stepped.dispatch(Msg::Step);
    }
    played.dispatch(Msg::Run);
    settle(&mut played);
    assert_eq!((hash(&ran), hash(&played)), (hash(&stepped), hash(&stepped)));
    assert!(screen::claims(&ran).iter().all(|claim| claim.verdict == scenes::Verdict::Holds));
}

#[test]
fn playback_advances_at_the_selected_speed() {
    let mut model = letters();
    model.dispatch(Msg::Speed(app::Speed(Duration::millis(10))));
    model.dispatch(Msg::Run);
    model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 100 });
    assert_eq!(model.shown_now().since_epoch(), Duration::millis(10));
    assert_eq!(model.position().turn, 1, "the first letter is written at 10 ms");
    model.dispatch(Msg::Pause);
    assert!(!model.is_moving());
}

#[test]
fn stepping_back_restores_a_dropped_message() {
    let mut model = crossing();
    let flight = screen::in_flight(&model)[0].clone();
    model.dispatch(Msg::Act(Act::Drop(flight.name)));
    assert!(model.status().contains("is lost"), "{}", model.status());
    assert_eq!(model.trace().state(flight.message), MessageState::Lost);
    model.dispatch(Msg::StepBack);
    assert_eq!(model.trace().state(flight.message), MessageState::InFlight);
    model.dispatch(Msg::Step);
    assert_eq!(model.trace().state(flight.message), MessageState::Lost, "stepping redoes it");
}

#[test]
fn injecting_a_different_fault_after_a_rewind_creates_a_new_branch() {
    let mut model = crossing();
    let names: Vec<_> = screen::in_flight(&model).into_iter().map(|flight| flight.name).collect();
    model.dispatch(Msg::Act(Act::Drop(names[0])));
    let dropped = hash(&model);
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::Act(Act::Drop(names[1])));
    let rows = screen::branches(&model);
    assert_eq!((rows.len(), rows[1].is_current, rows[1].depth), (2, true, 1), "{rows:?}");
    model.dispatch(Msg::Branch(rows[0].branch, rows[0].furthest));
    assert_eq!(hash(&model), dropped);
    // Repeating the other branch's act switches to that branch instead of creating a third.
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::Act(Act::Drop(names[1])));
    assert_eq!(screen::branches(&model).len(), 2);
}

#[test]
fn switching_to_a_branch_restores_the_exact_state_of_that_branch() {
    let mut model = letters();
    steps(&mut model, 4);
    model.dispatch(Msg::Act(Act::Pause(BOB)));
    steps(&mut model, 2);
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::Act(Act::Crash(ALICE)));
    steps(&mut model, 1);
    (0..5).for_each(|_| model.dispatch(Msg::StepBack));
    model.dispatch(Msg::Act(Act::Crash(BOB)));
    steps(&mut model, 1);
    let rows = screen::branches(&model);
    assert_eq!(rows.len(), 3, "{rows:?}");
    // Switch from every branch to every branch, and compare the result with a model opened from its link.
    for (from, to) in (0..9).map(|n| (n / 3, n % 3)) {
        model.dispatch(Msg::Branch(rows[from].branch, rows[from].furthest));
        settle(&mut model);
        model.dispatch(Msg::Branch(rows[to].branch, rows[to].furthest));
        settle(&mut model);
        let fresh = Model::open(model.link());
        assert_eq!(model.position(), fresh.position());
        assert_eq!(hash(&model), hash(&fresh), "from branch {from} to {to}");
        assert_eq!(model.engine().state_digest(), fresh.engine().state_digest());
        let last = model.trace().events().next_back().expect("events");
        assert_eq!(model.causality().vector(last), fresh.causality().vector(last));
    }
}

#[test]
fn status_reports_when_two_branches_reach_the_same_state() {
    let mut model = crossing();
    let names: Vec<_> = screen::in_flight(&model).into_iter().map(|flight| flight.name).collect();
    model.dispatch(Msg::Act(Act::Drop(names[0])));
    model.dispatch(Msg::Act(Act::Drop(names[1])));
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::Act(Act::Drop(names[1])));
    model.dispatch(Msg::Act(Act::Drop(names[0])));
    assert!(
        model.status().contains("in the same state as they were after step")
            && model.status().contains(" in branch 1 "),
        "{}",
        model.status()
    );
    assert_eq!(screen::branches(&model).iter().filter(|row| !row.same.is_empty()).count(), 1);
}

#[test]
fn valid_manual_interventions_are_recorded() {
    let mut model = crossing();
    let name = screen::in_flight(&model)[0].name;
    let acts = [
        Act::Delay(name, Duration::millis(5)),
        Act::Duplicate(name),
        Act::Deliver(name),
        Act::Pause(BOB),
        Act::Resume(BOB),
        Act::SetClock(BOB, WallReading(5)),
        Act::Cut { from: ALICE, to: BOB, one_way: true },
        Act::Partition { group: vec![ALICE], one_way: false },
        Act::Join { group: vec![ALICE] },
        Act::Heal { from: ALICE, to: BOB },
        Act::Crash(BOB),
        Act::Restart(BOB),
    ];
    for act in acts {
        model.dispatch(Msg::Act(act.clone()));
        assert!(!model.status().starts_with("This action is not possible"), "{act:?}: {}", model.status());
    }
    assert_eq!(model.engine().tape().actions().len(), 12);
    model.dispatch(Msg::Act(Act::Resume(ALICE)));
    assert!(model.status().contains("alice is not paused"), "{}", model.status());
    assert_eq!(model.engine().tape().actions().len(), 12, "what cannot be done is not on the tape");
}

#[test]
fn chosen_message_is_delivered_next() {
    let mut model = crossing();
    let second = model.engine().choices()[1];
    assert_matches!(second, Choice::Message(name) if name.from == BOB);
    model.dispatch(Msg::Choose(second));
    let last = model.trace().events().next_back().expect("events");
    let first_read =
        model.trace().events().find(|&e| model.trace().kind(e) == EventKind::Receive).expect("a read");
    assert_eq!(model.trace().node(first_read), ALICE, "bob's letter, the later one, arrived first");
    assert!(model.trace().at(last) >= model.trace().at(first_read));
}

#[test]
fn simulation_stops_when_the_requested_stop_condition_is_met() {
    let until = |until: Until| {
        let mut model = letters();
        model.dispatch(Msg::Until(until));
        settle(&mut model);
        model
    };
    let model = until(Until::Event(Some(EventKind::Receive), Some(ALICE)));
    let is_hers = |&e: &_| model.trace().node(e) == ALICE && model.trace().kind(e) == EventKind::Receive;
    let read = model.trace().events().find(is_hers).expect("a read");
    assert_eq!(model.view.selection, Selection::Event(read), "the event itself, not what came of it");
    let model = until(Until::Lamport(3));
    assert_eq!(model.trace().events().map(|e| model.causality().lamport(e)).max(), Some(3));
    let model = until(Until::Known(lightcone_engine::base::EventId(0)));
    assert_eq!(model.trace().kind(model.trace().events().next_back().expect("events")), EventKind::Send);
    let memory = Until::Memory {
        node: ALICE,
        path: "nothing.here".into(),
        compare: Compare::Equal,
        value: "1".into(),
    };
    let model = until(memory);
    assert!(model.engine().ended().is_some(), "a condition that never comes true ends with the run");
    assert!(
        model
            .status()
            .contains("You asked to run until Alice has nothing.here = 1, but that point was never reached."),
        "{}",
        model.status()
    );
    assert!(until(Until::ClaimBroken).engine().ended().is_some(), "no claim is broken");
    let mut model = letters();
    model.dispatch(Msg::StepNode(BOB));
    settle(&mut model);
    assert!(model.trace().last_of(BOB).is_some());
}

#[test]
fn viewing_as_a_node_hides_events_that_the_node_cannot_know_about() {
    let mut model = letters();
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    let all = screen::visible_events(&model).count();
    model.dispatch(Msg::ViewAs(ViewAs::Node(BOB, Sight::Saw)));
    let saw: Vec<_> = screen::visible_events(&model).collect();
    assert!(saw.iter().all(|&event| model.trace().node(event) == BOB));
    model.dispatch(Msg::ViewAs(ViewAs::Node(BOB, Sight::CouldKnow)));
    let could: Vec<_> = screen::visible_events(&model).collect();
    let last = model.trace().last_of(BOB).expect("events of bob");
    let past = model.trace().events().filter(|&event| event == last || model.causality().before(event, last));
    assert_eq!(could, past.collect::<Vec<_>>());
    assert!(saw.len() < could.len() && could.len() <= all);
    assert!(model.status().contains("Bob could know about: its causal past"), "{}", model.status());
}

#[test]
fn inspector_shows_the_details_of_a_selected_receive_event() {
    let mut model = letters();
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    let read = model.trace().events().find(|&e| model.trace().kind(e) == EventKind::Receive).expect("a read");
    model.dispatch(Msg::Select(Selection::Event(read)));
    let Inspector::Event(event) = screen::inspector(&model) else { panic!("an event is selected") };
    assert_eq!(event.causes.len(), 2, "what was before it here, and the send");
    assert!(event.stamps.iter().any(|row| row.stamp == "2"), "{:?}", event.stamps);
    let message = event.message.expect("a letter");
    assert!(message.decoded.is_some() && message.bytes.len() == message.length);
    let whos: Vec<&str> = message.journey.iter().map(|step| step.who.as_str()).collect();
    assert!(whos.contains(&"“Latency is zero” is off:"), "{whos:?}");
    model.dispatch(Msg::Select(Selection::Node(BOB)));
    assert_matches!(screen::inspector(&model), Inspector::Node(node) if node.memory.is_some());
}

#[test]
fn forced_delivery_is_undone_and_redone_in_one_step() {
    let mut model = crossing();
    let before = (model.position(), hash(&model));
    let late = screen::in_flight(&model)[1].clone();
    model.dispatch(Msg::DeliverNow(late.name));
    assert_eq!(model.trace().state(late.message), MessageState::Arrived, "{}", model.status());
    let after = (model.position(), hash(&model));
    model.dispatch(Msg::StepBack);
    assert_eq!((model.position(), hash(&model)), before);
    model.dispatch(Msg::Step);
    assert_eq!((model.position(), hash(&model)), after);
    let rest = screen::in_flight(&model)[0].name;
    model.dispatch(Msg::Choose(Choice::Message(rest)));
    model.dispatch(Msg::StepBack);
    assert_eq!((model.position(), hash(&model)), after);
    // Delivering a message that is no longer in flight is rejected and changes nothing.
    model.dispatch(Msg::DeliverNow(late.name));
    assert_eq!((model.position(), hash(&model)), after);
    assert!(model.status().starts_with("This action is not possible"), "{}", model.status());
}

#[test]
fn inspector_in_a_node_view_hides_what_the_node_cannot_know() {
    let mut model = crossing();
    steps(&mut model, 1);
    let theirs = model.trace().last_of(BOB).expect("his letter");
    model.dispatch(Msg::ViewAs(ViewAs::Node(ALICE, Sight::Saw)));
    model.dispatch(Msg::Select(Selection::Node(BOB)));
    let Inspector::Empty(says) = screen::inspector(&model) else { panic!("bob's memory is shown to alice") };
    assert!(says.contains("Alice cannot see Bob's internal state"), "{says}");
    model.dispatch(Msg::Select(Selection::Event(theirs)));
    let Inspector::Empty(says) = screen::inspector(&model) else { panic!("bob's event is shown to alice") };
    assert!(says.starts_with("The details are hidden, because Alice"), "{says}");
    assert!(!model.status().contains("Bob"), "{}", model.status());
    assert!(screen::tip(&model, theirs).is_none());
    // Alice sees that her own letter was sent, but not what happens to it afterwards.
    let first = model.trace().events().find(|&e| model.trace().node(e) == ALICE).expect("her letter");
    model.dispatch(Msg::Select(Selection::Event(first)));
    let Inspector::Event(event) = screen::inspector(&model) else { panic!("her own event is hidden") };
    let letter = event.message.expect("it sends a letter");
    assert_eq!((letter.state, letter.journey.len(), letter.in_flight.len()), (None, 1, 0), "{letter:?}");
    assert!(event.readings.iter().all(|(name, _)| *name != "true time"));
    model.dispatch(Msg::Select(Selection::Node(ALICE)));
    assert_matches!(screen::inspector(&model), Inspector::Node(node) if node.memory.is_some());
}

#[test]
fn viewing_as_a_node_hides_steps_that_the_node_cannot_observe() {
    let mut model = letters();
    model.dispatch(Msg::ViewAs(ViewAs::Node(BOB, Sight::Saw)));
    model.dispatch(Msg::Step);
    assert_eq!(model.status(), "Bob observes no event in this step.");
    assert_eq!(screen::strip(&model).bins.iter().sum::<u32>(), 0);
    let rows = screen::events(&model, 0, 10);
    assert_eq!((rows.rows.len(), rows.all), (0, 0));
}

/// Checks that the model reports background work for as long as it is recomputing a long run. The page relies
/// on this to decide whether to fill each animation frame with ticks.
#[test]
#[ignore = "slow"]
fn long_run_is_recomputed_in_the_background_over_many_ticks() {
    let mut model = Model::new(scenes::find("telemetry").expect("a scene"));
    model.dispatch(Msg::Seek(5_000));
    settle(&mut model);
    let former = hash(&model);
    model.dispatch(Msg::Dial("telemetry.cause".to_owned(), 1));
    let mut ticks = 0;
    while model.is_moving() {
        assert!(model.works_unseen() && hash(&model) == former, "after {ticks} ticks");
        model.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 64 });
        ticks += 1;
    }
    assert!(ticks > 10 && hash(&model) != former, "{ticks} ticks");
}

#[test]
#[ignore = "slow"]
fn seeking_far_ahead_is_spread_over_several_frames() {
    let mut there = Model::new(scenes::find("telemetry").expect("a scene"));
    there.dispatch(Msg::Seek(5_000));
    settle(&mut there);
    let link = there.link();
    let mut model = letters();
    model.dispatch(Msg::Open(link.write()));
    assert!(model.is_moving() && model.status().contains("step 5000"), "{}", model.status());
    assert_eq!(model.position().turn, 0);
    model.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 64 });
    assert_eq!(model.position().turn, 64, "no more than was allowed");
    let left_on_the_way = app::save(&model);
    settle(&mut model);
    assert_eq!(hash(&model), hash(&there));
    assert!(model.notices.is_empty(), "{:?}", model.notices);
    let mut again = app::restore(&left_on_the_way).expect("a session");
    settle(&mut again);
    assert_eq!(hash(&again), hash(&there), "a reload goes on to where the link stands");
    let mut given_up = Model::opening(Link::parse(&link.write()).expect("a link"));
    given_up.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 10 });
    given_up.dispatch(Msg::Pause);
    assert_eq!((given_up.position().turn, given_up.is_moving()), (10, false));
    assert_eq!(hash(&Model::open(link)), hash(&there), "without a page it is there at once");
}
