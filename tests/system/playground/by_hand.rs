//! Tests of runs that the user orders by hand, and of empty runs.

use std::collections::BTreeSet;

use lightcone_app::lab::node_menu::Choice;
use lightcone_app::lab::pin::PinnedRun;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::protocol::{empty, hold, receive};
use lightcone_app::lab::{actions, effect, fit, node_menu, protocol, safeguards, search, undo};
use lightcone_app::task_link::built_in_id;
use lightcone_app::{CompareTarget, Comparing, Model, Msg, screen};
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, EventKind, FaultKind, MessageRef, NodeStatus};

use super::addresses::{assert_carried, fragment, open, visit};
use super::controls::{COMMIT, all, opened, play_out};
use super::task_links::opened_task;
use crate::seeds::is_extended;

const QUORUM: &str = "quorum-store";

fn nodes(model: &Model) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::first(model.engine().setup().nodes.len())
}

fn receivable(model: &Model) -> Vec<MessageRef> {
    nodes(model).flat_map(|node| receive::receivable(model, node)).map(|(_, name)| name).collect()
}

fn commands(model: &Model) -> Vec<Act> {
    let open = protocol::current(model).unwrap();
    nodes(model).flat_map(|node| open.offers(model.engine(), node)).map(|offer| offer.act).collect()
}

fn emptied(id: &str) -> Model {
    let mut model = opened(id);
    empty::set(&mut model, true);
    assert!(empty::is_on(&model), "{id}");
    model
}

/// Returns the prepared run, stepped to its first messages.
fn under_way(id: &str) -> Model {
    let mut model = opened(id);
    model.dispatch(Msg::Seek(0));
    while receivable(&model).is_empty() {
        model.dispatch(Msg::Step);
    }
    model
}

fn arrivals(model: &Model) -> Vec<MessageRef> {
    let trace = model.trace();
    let events = trace.events().filter(|event| trace.kind(*event) == EventKind::Receive);
    events.map(|it| trace.message_ref(trace.message(it).unwrap(), trace.received_copy(it))).collect()
}

/// Receives `count` messages, each time the one that was sent last.
fn receive_newest(model: &mut Model, count: usize) -> Vec<MessageRef> {
    let newest = |_| {
        let name = model.engine().in_flight().last().unwrap().name;
        receive::receive(model, name);
        name
    };
    (0..count).map(newest).collect()
}

#[test]
#[ignore = "slow"]
fn the_chosen_message_comes_next_and_the_link_replays_to_the_same_run() {
    for id in ["raft", "paxos", COMMIT, QUORUM] {
        let (mut longest, required) = (0, if id == "raft" || id == QUORUM { 35 } else { 9 });
        for seed in 0..4_u64 {
            if seed >= 2 && longest >= required && !is_extended() {
                break;
            }
            let mut state = seed;
            let mut below = |bound: usize| {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                (state >> 33) as usize % bound
            };
            let mut model = under_way(id);
            if seed % 2 == 1 {
                empty::set(&mut model, true);
            }
            let mut deliveries = 0;
            for _ in 0..90 {
                let (messages, offered) = (receivable(&model), commands(&model));
                let (before, turns) = (model.trace().len(), model.position().turn);
                let is_command = messages.is_empty() || hold::is_held(&model) && below(8) == 0;
                if is_command && !offered.is_empty() && hold::is_held(&model) {
                    actions::apply(&mut model, &[offered[below(offered.len())].clone()]);
                } else if messages.is_empty() {
                    model.dispatch(Msg::Step);
                    continue;
                } else {
                    let (name, mut expected) = (messages[below(messages.len())], arrivals(&model));
                    receive::receive(&mut model, name);
                    expected.push(name);
                    assert_eq!(arrivals(&model), expected, "{id}, seed {seed}");
                    deliveries += 1;
                }
                let trace = model.trace();
                let new = BTreeSet::from_iter(trace.events_from(before).map(|event| trace.turn_of(event)));
                assert!(new.len() <= 1 && model.position().turn > turns, "{id}, seed {seed}: {new:?}");
                assert!(hold::is_held(&model) && !protocol::is_at_verdict(&model), "{id}, seed {seed}");
                if deliveries == 35 {
                    break;
                }
            }
            longest = longest.max(deliveries);
            let visited = visit(&fragment(&model));
            assert_eq!(visited.trace().hash(), model.trace().hash(), "{id}, seed {seed}");
            assert_eq!(hold::is_held(&visited), hold::is_held(&model), "{id}, seed {seed}");
        }
        assert!(longest >= required, "{id}: {longest}");
    }
}

#[test]
fn a_delivery_is_one_undo_step_and_reopens_held() {
    let mut model = under_way(COMMIT);
    receive_newest(&mut model, 1);
    let first = (model.trace().hash(), model.shown_now());
    receive_newest(&mut model, 1);
    assert!(effect::sentence(&model).unwrap().starts_with("You delivered"));
    assert!(model.ghost().is_none() && !screen::caption(&model).text.contains("properties"));
    assert_carried(&model);
    undo::undo(&mut model);
    assert_eq!((model.trace().hash(), model.shown_now()), first);
    assert!(hold::is_held(&model));
    model.dispatch(Msg::Run);
    play_out(&mut model);
    assert!(protocol::properties(&model).iter().all(|it| it.verdict == Verdict::Holds));
}

#[test]
fn every_control_that_delivers_a_message_holds_the_run() {
    for control in 0..3 {
        let mut model = under_way(COMMIT);
        let name = receivable(&model)[1];
        let edit = edits::of_message(&model, name).remove(0).edit.unwrap();
        match control {
            0 => node_menu::apply(&mut model, &edit),
            1 => model.dispatch(Msg::Act(Act::Deliver(name))),
            _ => model.dispatch(Msg::DeliverNow(name)),
        }
        assert_eq!((arrivals(&model), hold::is_held(&model)), (vec![name], true), "{control}");
    }
}

#[test]
fn stepping_visits_each_delivery_once() {
    let mut model = under_way(COMMIT);
    let order = receive_newest(&mut model, 4);
    for count in (1..4).rev() {
        model.dispatch(Msg::StepBack);
        assert_eq!(arrivals(&model), order[..count]);
    }
    for count in 2..=4 {
        model.dispatch(Msg::Step);
        assert_eq!(arrivals(&model), order[..count]);
    }
}

#[test]
fn removing_a_delivery_keeps_the_others_and_names_those_that_needed_it() {
    let mut model = under_way(COMMIT);
    let order = receive_newest(&mut model, 4);
    let offers = edits::of_message(&model, order[0]);
    let removal = offers.into_iter().find(|it| it.label == "Remove the delivery").unwrap();
    edits::apply(&mut model, &removal.edit.unwrap());
    assert_eq!(arrivals(&model), order[2..]);
    assert!(hold::is_held(&model));
    assert!(effect::sentence(&model).unwrap().contains("no longer sent"), "{:?}", effect::sentence(&model));
    assert_eq!(edits::of_message(&model, order[0])[0].label, "Deliver now");
}

#[test]
fn the_order_survives_other_latencies_and_a_changed_clock() {
    let mut model = under_way(COMMIT);
    let order = receive_newest(&mut model, 4);
    for is_zero in [true, false] {
        fit::flip(&mut model, "latency", is_zero);
        assert!(hold::is_held(&model));
        assert_eq!(arrivals(&model), order);
    }
    let trace = model.trace();
    let event = trace.events().rfind(|event| trace.kind(*event) == EventKind::Receive).unwrap();
    let edit = Edit::SetClock(When::Event(event), trace.node(event), 1_000_000_000);
    edits::apply(&mut model, &edit);
    assert_eq!(arrivals(&model), order);
    let trace = model.trace();
    let event = trace.events().rfind(|event| trace.kind(*event) == EventKind::Receive).unwrap();
    assert!(trace.wall(event).0 > 1_000_000_000);
}

#[test]
fn entries_differ_and_a_node_that_cannot_receive_has_none() {
    let mut model = under_way(COMMIT);
    let name = receivable(&model)[0];
    edits::apply(&mut model, &Edit::Message(Act::Duplicate(name)));
    model.dispatch(Msg::Pause);
    let entries = receive::receivable(&model, name.to);
    assert!(entries.len() == 2 && entries[0].0 != entries[1].0, "{entries:?}");
    for act in [Act::Crash(name.to), Act::Pause(name.to)] {
        actions::apply(&mut model, &[act]);
        assert_eq!(receive::receivable(&model, name.to), []);
        undo::undo(&mut model);
    }
}

#[test]
fn a_pinned_run_is_held_while_the_current_one_is() {
    let mut model = under_way(COMMIT);
    receive_newest(&mut model, 2);
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Current)));
    assert!(hold::is_held(&model));
    let verdict =
        |model: &Model| PinnedRun::of(model, None).unwrap().summary(model).headings[0].verdict.clone();
    let held = verdict(&model);
    model.dispatch(Msg::ToEnd);
    assert_ne!(verdict(&model), held);
}

#[test]
#[ignore = "slow"]
fn an_empty_run_waits_for_a_command_whatever_the_switches() {
    for (id, mut model) in all().filter(|(_, model)| empty::is_offered(model)) {
        empty::set(&mut model, true);
        assert_carried(&model);
        for msg in [Msg::Step, Msg::ToEnd, Msg::Run, Msg::Tick { passed: Duration::secs(9), turns_most: 99 }]
        {
            model.dispatch(msg);
        }
        assert_eq!(screen::caption(&model).text, "Tap a node to give it a command.", "{id}");
        assert!(protocol::properties(&model).iter().all(|it| it.verdict == Verdict::Undecided), "{id}");
        assert!(model.ghost().is_none() && model.trace().messages() == 0 && !model.is_moving(), "{id}");
        for fault in lightcone_faults::ALL.iter().filter(|it| it.kind == FaultKind::Fallacy) {
            fit::flip(&mut model, fault.id, false);
            let says = effect::sentence(&model).unwrap();
            assert!(says.ends_with("any message yet.") || fault.id == "administrator", "{id}: {says}");
            assert_eq!(screen::caption(&model).text, "Tap a node to give it a command.", "{id}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_run_can_be_ordered_by_hand_under_every_switch() {
    for fault in lightcone_faults::ALL.iter().filter(|it| it.kind == FaultKind::Fallacy) {
        let mut model = emptied(QUORUM);
        fit::flip(&mut model, fault.id, false);
        for act in commands(&model) {
            actions::apply(&mut model, &[act]);
            assert!(hold::is_held(&model) && arrivals(&model).is_empty(), "{}", fault.id);
        }
        let mut order = Vec::new();
        for _ in 0..8 {
            let name = *receivable(&model).last().unwrap_or_else(|| panic!("{}: {order:?}", fault.id));
            receive::receive(&mut model, name);
            order.push(name);
            assert!(hold::is_held(&model), "{}", fault.id);
        }
        assert_eq!(arrivals(&model), order, "{}", fault.id);
    }
}

#[test]
fn a_crash_and_a_restart_keep_the_run_held() {
    let mut model = under_way(COMMIT);
    let mut order = receive_newest(&mut model, 1);
    for act in [Act::Crash(order[0].to), Act::Restart(order[0].to)] {
        actions::apply(&mut model, &[act]);
        assert!(hold::is_held(&model));
    }
    order.extend(receive_newest(&mut model, 1));
    assert_eq!(arrivals(&model), order);
    assert_carried(&model);
}

#[test]
#[ignore = "slow"]
fn a_restart_in_an_empty_run_is_immediate() {
    for (id, mut model) in all().filter(|(_, model)| empty::is_offered(model)) {
        empty::set(&mut model, true);
        choose(&mut model, 1, "Crash");
        choose(&mut model, 1, "Restart");
        assert_eq!(model.engine().status(NodeId(1)), NodeStatus::Up, "{id}");
    }
}

#[test]
fn a_task_offers_neither_deliveries_nor_an_empty_run() {
    let mut model = opened_task(built_in_id(COMMIT).unwrap());
    model.dispatch(Msg::Seek(0));
    while model.engine().in_flight().is_empty() {
        model.dispatch(Msg::Step);
    }
    let (name, tape) = (model.engine().in_flight()[0].name, model.spec().tape);
    assert!(receivable(&model).is_empty() && !empty::is_offered(&model));
    assert!(edits::of_message(&model, name).iter().all(|it| it.label != "Deliver now"));
    receive::receive(&mut model, name);
    assert_eq!(model.spec().tape, tape);
}

#[test]
fn two_commands_in_an_empty_run_are_concurrent() {
    let mut model = emptied(QUORUM);
    let offered = commands(&model);
    for act in [&offered[0], &offered[offered.len() - 1]] {
        actions::apply(&mut model, std::slice::from_ref(act));
        assert!(hold::is_held(&model));
    }
    assert_eq!((arrivals(&model).len(), receivable(&model).len()), (0, 6));
    assert_carried(&model);
}

#[test]
fn an_empty_run_keeps_the_settings_and_has_two_ways_back() {
    let mut model = opened(QUORUM);
    let healthy = fragment(&model);
    fit::flip(&mut model, "reliable", false);
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    let (before, settings) = (model.spec().tape, model.spec().settings().clone());
    empty::set(&mut model, true);
    empty::set(&mut model, true);
    assert!(model.spec().tape.actions().is_empty() && model.spec().settings().assume == settings.assume);
    undo::undo(&mut model);
    assert_eq!(model.spec().tape, before);

    empty::set(&mut model, true);
    empty::set(&mut model, false);
    assert_eq!(*model.spec().settings(), settings);

    empty::set(&mut model, true);
    model.dispatch(Msg::Reset);
    assert!(empty::is_on(&model) && model.spec().settings().assume != settings.assume);
    model.dispatch(Msg::Reset);
    assert!(protocol::is_unchanged(&model));

    fit::flip(&mut model, "reliable", false);
    empty::set(&mut model, true);
    open(&mut model, &healthy).unwrap();
    assert!(protocol::is_unchanged(&model));
}

/// Chooses the entry of the menu of `node` whose label starts with `label`, and returns the line that reports it.
fn choose(model: &mut Model, node: u16, label: &str) -> String {
    let mut entries = node_menu::entries(model, NodeId(node), When::Now).concat();
    entries.extend(node_menu::messages(model, NodeId(node)));
    match entries.iter().find(|it| it.label.starts_with(label)).map(|it| &it.choice) {
        Some(Choice::Edit(edit)) => node_menu::apply(model, edit),
        Some(Choice::Receive(message)) => receive::receive(model, *message),
        _ => panic!("{label}: {entries:?}"),
    }
    effect::sentence(model).unwrap()
}

#[test]
fn a_command_is_reported_by_its_label() {
    let mut model = emptied("snapshot");
    let report = choose(&mut model, 0, "Send 20 kg to Perth");
    assert!(report.starts_with("You gave Kourou the command “Send 20 kg to Perth”"), "{report}");
    let listed = search::actions(protocol::current(&model).unwrap(), &model.spec());
    assert!(listed[0].starts_with("“Send 20 kg to Perth” for Kourou"), "{listed:?}");
    let report = choose(&mut emptied("paxos"), 4, "Propose Oslo");
    assert!(report.starts_with("You gave Bo the command “Propose Oslo”"), "{report}");
}

#[test]
fn losing_a_message_after_a_step_leaves_an_empty_run_paused() {
    let mut model = emptied("request-retry");
    choose(&mut model, 0, "Send request");
    model.dispatch(Msg::Step);
    let reply = model.engine().in_flight()[0].name;
    let lose = edits::of_message(&model, reply).into_iter().find(|it| it.label == "Lose");
    edits::apply(&mut model, &lose.unwrap().edit.unwrap());
    assert!(model.engine().tape().actions().iter().any(|it| it.act == Act::Drop(reply)));
    assert!(!model.is_moving() && !protocol::is_at_end(&model));
}

#[test]
fn a_commit_needs_only_the_menus() {
    let mut model = emptied(COMMIT);
    choose(&mut model, 0, "Begin");
    for node in [1, 2, 3, 0, 0, 0] {
        choose(&mut model, node, "Receive “");
    }
    let report = choose(&mut model, 0, "Send the decision");
    assert!(report.contains("the command “Send the decision”"), "{report}");
    assert_eq!((receivable(&model).len(), hold::is_held(&model)), (3, true));
    assert!(screen::share(&model).what.ends_with("including 8 actions that you took"));
}

#[test]
#[ignore = "slow"]
fn a_reviewed_run_that_starts_empty_is_not_the_users() {
    let mut model = visit("#home/raft/scenario=without-own-term");
    assert!(empty::is_on(&model) && !empty::is_users(&model));
    let (safeguard, _) = safeguards::find(&model, "own-term").unwrap();
    safeguards::set(&mut model, &safeguard, false);
    assert!(!empty::is_users(&model));
    empty::set(&mut model, true);
    assert_eq!(model.spec().settings(), emptied("raft").spec().settings());
    choose(&mut model, 0, "Time out");
    assert!(empty::is_users(&model));
}

#[test]
fn a_violation_appears_with_the_delivery_that_causes_it() {
    let mut model = emptied(QUORUM);
    for dial in ["two-questions.writes", "two-questions.reads"] {
        let one =
            protocol::current(&model).unwrap().settings.iter().find(|it| it.name == dial).unwrap().choices[0]
                .0;
        model.dispatch(Msg::Dial(dial.to_owned(), one));
    }
    let command = |model: &mut Model, wanted: &str| {
        let act =
            commands(model).into_iter().rfind(|it| matches!(it, Act::Order { what, .. } if what == wanted));
        actions::apply(model, &[act.unwrap()]);
    };
    command(&mut model, "write");
    // The write reaches only the last replica, and the read only the first.
    while model.engine().in_flight().len() > 2
        && !model.trace().events().any(|it| model.trace().kind(it) == EventKind::Decide)
    {
        receive_newest(&mut model, 1);
    }
    let sent = model.trace().messages();
    command(&mut model, "read");
    let query = model.engine().in_flight().into_iter().find(|it| it.message.index() >= sent).unwrap();
    receive::receive(&mut model, query.name);
    assert!(!screen::caption(&model).is_failure);
    receive_newest(&mut model, 1);
    assert!(hold::is_held(&model) && screen::caption(&model).is_failure, "{}", screen::caption(&model).text);
}
