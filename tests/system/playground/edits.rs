//! Tests of actions on a protocol's dots and messages.

use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{actions, dots, effect, fit, protocol, undo};
use lightcone_app::{Model, Msg};
use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind, MessageRef, MessageState};

use super::controls::{COMMIT, all, is_violated, opened, play_out};

const COORDINATOR: NodeId = NodeId(0);

fn edit(model: &mut Model, edit: &Edit) {
    edits::apply(model, edit);
    play_out(model);
}

fn choose(model: &mut Model, offers: fn(&Model) -> Vec<edits::Offer>, label: &str) {
    let offers = offers(model);
    let offer = offers.iter().find(|it| it.label.starts_with(label)).and_then(|it| it.edit.clone());
    edit(model, &offer.unwrap_or_else(|| panic!("no {label} in {offers:?}")));
}

fn events(model: &Model, node: NodeId, kind: EventKind) -> Vec<EventId> {
    let trace = model.trace();
    trace.events().filter(|event| (trace.node(*event), trace.kind(*event)) == (node, kind)).collect()
}

fn decision(model: &Model) -> EventId {
    events(model, COORDINATOR, EventKind::Decide)[0]
}

fn time_of(model: &Model, node: NodeId, kind: EventKind) -> TrueTime {
    model.trace().at(events(model, node, kind)[0])
}

/// Returns the first message from `from` to `to`.
fn first(from: u16, to: u16) -> MessageRef {
    MessageRef { from: NodeId(from), to: NodeId(to), nth: 0, copy: 0 }
}

fn story(model: &Model) -> Vec<(TrueTime, NodeId, EventKind, String)> {
    let trace = model.trace();
    trace.events().map(|it| (trace.at(it), trace.node(it), trace.kind(it), trace.label(it))).collect()
}

#[test]
fn crash_at_the_decision_blocks_the_commit_and_is_one_undo_step() {
    let mut model = opened(COMMIT);
    let healthy = model.trace().hash();
    choose(&mut model, |model| edits::of_dot(model, decision(model)), "Crash here");
    assert!(is_violated(&model));
    assert_eq!(
        model.trace().turn_of(decision(&model)),
        model.trace().turn_of(events(&model, COORDINATOR, EventKind::Crash)[0])
    );
    undo::undo(&mut model);
    assert_eq!(model.trace().hash(), healthy);
    assert!(!undo::is_possible(&model));
}

#[test]
fn action_on_a_dot_follows_its_event_and_one_at_the_playhead_keeps_its_time() {
    let mut model = opened(COMMIT);
    let decided = model.trace().at(decision(&model));
    choose(&mut model, |model| edits::of_dot(model, decision(model)), "Crash here");
    actions::apply(&mut model, &[Act::Restart(COORDINATOR)]);
    play_out(&mut model);
    let restarted = time_of(&model, COORDINATOR, EventKind::Restart);

    choose(&mut model, |model| edits::of_message(model, first(1, 0)), "Delay");
    let later = model.trace().at(decision(&model));
    assert!(later > decided);
    assert_eq!(time_of(&model, COORDINATOR, EventKind::Crash), later);
    assert_eq!(time_of(&model, COORDINATOR, EventKind::Restart), restarted);

    choose(&mut model, |model| edits::of_message(model, first(1, 0)), "Restore");
    fit::flip(&mut model, "latency", true);
    assert_ne!(model.trace().at(decision(&model)), decided);
    assert_eq!(time_of(&model, COORDINATOR, EventKind::Crash), model.trace().at(decision(&model)));
    assert_eq!(time_of(&model, COORDINATOR, EventKind::Restart), restarted);
}

#[test]
fn crash_stays_with_a_decision_that_turns_out_differently() {
    let mut model = opened(COMMIT);
    let commit = model.trace().label(decision(&model));
    choose(&mut model, |model| edits::of_dot(model, decision(model)), "Crash here");
    choose(&mut model, |model| edits::of_message(model, first(1, 0)), "Lose");
    assert_ne!(model.trace().label(decision(&model)), commit);
    assert_eq!(time_of(&model, COORDINATOR, EventKind::Crash), model.trace().at(decision(&model)));
}

#[test]
fn crash_whose_event_no_longer_happens_keeps_its_time_with_an_explanation() {
    let mut model = opened(COMMIT);
    let vote = events(&model, NodeId(1), EventKind::Send)[0];
    let voted = model.trace().at(vote);
    edit(&mut model, &Edit::Act(When::Event(vote), Act::Crash(NodeId(1))));
    edit(&mut model, &Edit::Act(When::Now, Act::Restart(NodeId(1))));
    edit(&mut model, &Edit::Act(When::Start, Act::Crash(COORDINATOR)));
    assert_eq!(time_of(&model, NodeId(1), EventKind::Crash), voted);
    let says = effect::sentence(&model).unwrap_or_default();
    assert_eq!(says.matches("no longer happens").count(), 1, "{says}");
}

#[test]
fn dot_offers_repairs_only_while_they_apply_and_removes_its_crash() {
    let mut model = opened(COMMIT);
    let labels =
        |model: &Model, event| Vec::from_iter(edits::of_dot(model, event).into_iter().map(|it| it.label));
    assert_eq!(labels(&model, decision(&model)), ["Crash here", "Pause here"]);
    choose(&mut model, |model| edits::of_dot(model, decision(model)), "Crash here");
    let crash = |model: &Model| events(model, COORDINATOR, EventKind::Crash)[0];
    assert_eq!(labels(&model, crash(&model)), ["Restart Coordinator here", "Remove the crash"]);
    assert_eq!(labels(&model, events(&model, NodeId(1), EventKind::Send)[0]), ["Crash here", "Pause here"]);
    choose(
        &mut model,
        |model| edits::of_dot(model, events(model, COORDINATOR, EventKind::Crash)[0]),
        "Remove",
    );
    assert!(protocol::is_unchanged(&model));
}

#[test]
fn message_is_lost_duplicated_or_delivered_first() {
    let mut model = opened(COMMIT);
    let senders = |model: &Model| {
        let arrivals = events(model, COORDINATOR, EventKind::Receive).into_iter();
        Vec::from_iter(
            arrivals.filter_map(|it| Some(model.trace().sender(model.trace().message(it)?).0)).take(4),
        )
    };
    let order = senders(&model);
    let (winner, last) = (first(order[0], 0), first(order[2], 0));
    assert!(
        edits::of_message(&model, winner).iter().any(|it| it.label == "Deliver first" && it.edit.is_none())
    );
    edit(&mut model, &Edit::DeliverFirst(last));
    assert_eq!(senders(&model)[0], last.from.0);
    fit::flip(&mut model, "clocks", false);
    edit(&mut model, &Edit::Message(Act::Duplicate(winner)));
    assert_eq!(senders(&model).iter().filter(|from| **from == winner.from.0).count(), 2);

    model.dispatch(Msg::Reset);
    edit(&mut model, &Edit::Message(Act::Drop(winner)));
    let lost = lightcone_app::message_named(model.trace(), winner).expect("a vote");
    assert_eq!(model.trace().state(lost), MessageState::Lost);
}

#[test]
fn clock_offset_equals_the_typed_value_from_the_chosen_event_on() {
    let offset = |model: &Model, event| model.trace().wall(event).0 - model.trace().at(event).0 as i64;
    let behind = -(Duration::millis(250).0 as i64);
    for is_from_start in [false, true] {
        let mut model = opened(COMMIT);
        let arrivals = |model: &Model| events(model, NodeId(1), EventKind::Receive);
        let before = offset(&model, arrivals(&model)[0]);
        let when = if is_from_start { When::Start } else { When::Event(arrivals(&model)[1]) };
        edit(&mut model, &Edit::SetClock(when, NodeId(1), behind));
        for _ in 0..2 {
            assert_eq!(offset(&model, arrivals(&model)[0]), if is_from_start { behind } else { before });
            assert_eq!(offset(&model, arrivals(&model)[1]), behind);
            let lead =
                model.trace().at(arrivals(&model)[1]).since(time_of(&model, NodeId(1), EventKind::ClockStep));
            assert!(is_from_start || lead < Duration::millis(1), "the change is drawn at its event");
            choose(&mut model, |model| edits::of_message(model, first(2, 0)), "Delay");
        }
    }
}

/// Removing an action records all the others again, so this also shows that recording reproduces them.
#[test]
fn action_on_any_protocol_keeps_the_past_and_is_removed_without_a_trace() {
    for (id, mut model) in all() {
        let shown = Vec::from_iter(model.trace().events().filter(|event| dots::drawn_events(&model)(*event)));
        let (early, late) = (shown[shown.len() / 3], shown[shown.len() * 2 / 3]);
        let (past, node) = (story(&model)[..=late.index()].to_vec(), model.trace().node(late));
        edit(&mut model, &Edit::Act(When::Event(late), Act::Pause(node)));
        assert_eq!(story(&model)[..past.len()], past, "{id}");
        assert_eq!(time_of(&model, node, EventKind::Pause), past[late.index()].0, "{id}");
        edit(&mut model, &Edit::Act(When::Now, Act::Resume(node)));
        let paused = story(&model);

        let other = model.trace().node(early);
        edit(&mut model, &Edit::SetClock(When::Event(early), other, 0));
        let actions = model.engine().tape().actions();
        let index = actions.iter().position(|it| matches!(it.act, Act::SetClock(..))).expect(id);
        edit(&mut model, &Edit::Remove(index));
        assert_eq!(story(&model), paused, "{id}");
    }
}

#[test]
fn delay_adds_to_the_time_that_a_message_spends_in_a_queue() {
    let mut model = opened(COMMIT);
    fit::flip(&mut model, "bandwidth", false);
    let (before, by) = (time_of(&model, NodeId(3), EventKind::Receive), Duration::millis(10));
    edit(&mut model, &Edit::Message(Act::Delay(first(0, 3), by)));
    assert_eq!(time_of(&model, NodeId(3), EventKind::Receive), before + by);
}

#[test]
fn attacker_cannot_be_crashed_or_paused() {
    let mut model = opened("request-retry");
    fit::flip(&mut model, "secure", false);
    let trace = model.trace();
    let replay = trace.events().find(|it| model.engine().is_agent(trace.node(*it))).expect("an attacker");
    assert_eq!(edits::of_dot(&model, replay), []);
}

#[test]
fn sentence_reports_what_the_user_did_with_the_pictures_label() {
    let mut model = opened("snapshot");
    let trace = model.trace();
    let payment = trace.events().find(|it| trace.label(*it) == "pays 40").expect("a payment");
    let name = trace.message_ref(trace.message(payment).expect("a message"), 0);
    edit(&mut model, &Edit::Message(Act::Duplicate(name)));
    assert_eq!(effect::sentence(&model).as_deref(), Some("You duplicated “40 kg” from Perth to Svalbard."));
    edit(&mut model, &Edit::Act(When::Event(payment), Act::Pause(name.from)));
    let says = effect::sentence(&model).unwrap_or_default();
    assert!(says.starts_with("You paused Perth at 800 ms."), "{says}");
}

#[test]
fn action_on_a_message_that_the_network_loses_is_explained_by_its_label() {
    let mut lossy = opened(COMMIT);
    fit::flip(&mut lossy, "reliable", false);
    let name = lossy.trace().message_ref(effect::named_message(&lossy).expect("a loss"), 0);
    edit(&mut lossy, &Edit::Message(Act::Duplicate(name)));
    let says = effect::sentence(&lossy).unwrap_or_default();
    assert!(
        says.starts_with("The duplication of “commit” from Coordinator to ")
            && says.contains("is not possible, because the network has already lost"),
        "{says}"
    );
}

#[test]
fn hidden_message_cannot_overtake_one_that_arrives_after_it() {
    let model = opened("raft");
    let trace = model.trace();
    for message in trace.message_ids() {
        let offers = edits::of_message(&model, trace.message_ref(message, 0));
        let (Some(sent), Some(arrival)) = (trace.sent(message), trace.first_arrival(message)) else {
            continue;
        };
        let arrivals = events(&model, trace.receiver(message), EventKind::Receive);
        let has_rival = arrivals.iter().any(|other| sent < *other && *other < arrival);
        assert!(has_rival || !offers.iter().any(|it| matches!(it.edit, Some(Edit::DeliverFirst(_)))));
    }
}
