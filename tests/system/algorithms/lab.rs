//! Tests an algorithm in the Lab: its steps, strikes and verdicts, its edits, and what keeps them.

use lightcone_app::lab::node_menu::{self, Choice};
use lightcone_app::lab::protocol::edits::When;
use lightcone_app::lab::rules::{self, Outcome, panel, predict};
use lightcone_app::lab::search::what_if::{self, WhatIf};
use lightcone_app::lab::{
    actions, address, algorithm, defence, fit, pin, protocol, safeguards, scenario, undo,
};
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg, has_saved_algorithm, restore, save, screen};
use lightcone_course::protocols::algorithm::EXAMPLE;
use lightcone_course::protocols::search::Finding;
use lightcone_course::scenes;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, EventKind};

use super::{edited, text};

fn at(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(fragment).unwrap()).unwrap();
    model
}

pub(super) fn open(text: &str) -> Model {
    at(&algorithm::address(text).unwrap())
}

pub(super) fn strike(model: &mut Model, title: &str) {
    let safeguard = safeguards::all(model).iter().find(|it| it.title == title).expect(title).clone();
    safeguards::set(model, &safeguard, true);
}

fn headline(model: &Model) -> String {
    screen::caption(model).text
}

fn crashes(model: &Model) -> usize {
    model.trace().events().filter(|it| model.trace().kind(*it) == EventKind::Crash).count()
}

#[test]
fn a_step_shows_its_lines_values_and_state() {
    let model = open(text("paxos"));
    let trace = model.trace();
    let event = trace
        .events()
        .rfind(|it| trace.kind(*it) == EventKind::Receive && trace.label_word(*it) == "Prepare");
    let step = rules::explain(&model, event.unwrap()).unwrap();
    assert_eq!(step.title, "Orion receives Prepare");
    assert_eq!(
        step.sentence,
        "Orion sets promised to (1, Bo) and sends Promise (1, Bo), ((1, Ann), Rome) to Bo."
    );
    let lines = Vec::from_iter(step.lines.iter().map(|it| (it.outcome, it.test.as_deref())));
    assert_eq!(
        lines[1..],
        [(Outcome::Failed, Some("b = (1, Bo), promised = (1, Ann)")), (Outcome::Taken, None)]
    );
    let choices = Vec::from_iter(step.choices.iter().map(|it| (it.text.as_str(), it.is_right)));
    assert_eq!(choices, [("Runs “return”", false), ("Skips “return”", true)]);
    for line in rules::listed(&model).into_iter().flat_map(|it| it.handlers).flatten() {
        assert_eq!(String::from_iter(line.pieces.iter().map(|it| it.text.as_str())), line.text.as_str());
    }
}

#[test]
fn predict_refutes_a_wrong_answer_with_the_values() {
    let mut model = open(text("paxos"));
    panel::edit(&mut model, false);
    panel::flip_predict(&mut model);
    assert_eq!(predict::prompt(&model).unwrap().input, "Vega receives Prepare");
    predict::answer(&mut model, Some(0));
    let outcome = predict::outcome(&model).unwrap();
    assert!(outcome.is_right == Some(false) && outcome.text.contains("promised = none"), "{}", outcome.text);
}

#[test]
fn a_violation_says_what_conflicts_and_blames_the_strike() {
    let mut model = open(EXAMPLE);
    strike(&mut model, "holder = none");
    let headline = headline(&model);
    assert!(
        headline.starts_with("Mutual exclusion is violated: Ann and Bo have state = inside."),
        "{headline}"
    );
    assert!(
        headline.ends_with("Restoring the rule prevents this outcome.")
            && safeguards::notice(&model).offers_comparison
    );
    assert_eq!(safeguards::notice(&model).why.unwrap().1, "A client waits while another has the lock.");
    let lines = rules::listed(&model).into_iter().flat_map(|it| it.handlers).flatten();
    assert_eq!(lines.filter(|it| it.reason.starts_with("A client waits")).count(), 1);
    undo::undo(&mut model);
    strike(&mut model, "send Release to Vega");
    assert!(
        protocol::properties(&model)[1].detail.contains("is still waiting for Bo (Bo has state = waiting)")
    );
}

#[test]
fn an_edit_keeps_the_actions_and_survives_a_reload_a_link_and_undo() {
    let mut model = open(EXAMPLE);
    model.dispatch(Msg::Seek(3));
    actions::apply(&mut model, &[Act::Crash(NodeId(1))]);
    let (before, slower) = (model.spec().tape, edited(EXAMPLE, "Client: Ann, Bo", "Client: Al, Ann, Bo"));
    algorithm::edit(&mut model, &slower).unwrap();
    assert_eq!(
        (model.trace().nodes(), crashes(&model), algorithm::changed_lines(EXAMPLE, &slower)),
        (4, 1, Some(vec![5]))
    );
    assert!(algorithm::edit(&mut model, "role").is_err() && algorithm::text(&model) == Some(&slower));

    assert!(has_saved_algorithm(&save(&model)) && !has_saved_algorithm(&save(&at("#home/paxos"))));
    let linked = at(&address::shortest(&model).unwrap().to_fragment());
    assert!(panel::is_editing(&linked));
    for mut copy in [restore(&save(&model)).unwrap(), linked] {
        assert_eq!(
            (algorithm::text(&copy), copy.trace().hash()),
            (Some(slower.as_str()), model.trace().hash())
        );
        algorithm::edit(&mut copy, EXAMPLE).unwrap();
        assert_eq!(copy.spec().tape, before);
    }
    undo::undo(&mut model);
    assert_eq!((algorithm::text(&model), model.spec().tape), (Some(EXAMPLE), before));
    assert_eq!(rules::listed(&model).len(), 2);
}

#[test]
fn a_failure_is_blamed_on_the_edited_lines_and_compared_with_the_original() {
    let own = edited(EXAMPLE, "Lock server", "From my notes");
    let mut model = open(&own);
    algorithm::edit(&mut model, &edited(&own, "holder = none and ", "")).unwrap();
    assert!(headline(&model).ends_with("Restoring the edited lines prevents this outcome."));
    assert!(safeguards::may_be_struck(&model) && safeguards::notice(&model).offers_comparison);
    safeguards::compare(&mut model);
    let mut linked = at(&address::shortest(&model).unwrap().to_fragment());
    for model in [&model, &restore(&save(&model)).unwrap(), &linked] {
        let summary = pin::PinnedRun::of(model, None).unwrap().summary(model);
        let [above, below] = summary.headings.map(|it| (it.name, it.outcome));
        assert_eq!(above, ("Original text".to_owned(), pin::Outcome::Holds));
        assert_eq!(below, ("Edited text".to_owned(), pin::Outcome::Violated));
        assert!(summary.difference.contains("Vega"), "{}", summary.difference);
        assert_eq!(algorithm::original(model), Some(own.as_str()));
    }
    // The pinned run keeps its text, whatever the next edit does to the nodes.
    algorithm::edit(&mut linked, &edited(&own, "Ann, Bo", "Al, Ann, Bo, Cy")).unwrap();
    let summary = pin::PinnedRun::of(&linked, None).unwrap().summary(&linked);
    assert_eq!(summary.headings.map(|it| it.lanes), [3, 5]);
}

#[test]
fn an_edit_is_not_blamed_for_what_the_original_suffers_too() {
    let mut model = open(EXAMPLE);
    model.dispatch(Msg::Seek(1));
    actions::apply(&mut model, &[Act::Crash(NodeId(2))]);
    algorithm::edit(&mut model, &edited(EXAMPLE, "leave to 60", "leave to 70")).unwrap();
    assert!(protocol::is_blocked(&model) && !headline(&model).contains("Restoring"), "{}", headline(&model));
}

#[test]
fn another_algorithm_starts_afresh_and_a_variant_knows_its_built_in_text() {
    let mut model = open(EXAMPLE);
    actions::apply(&mut model, &[Act::Crash(NodeId(2))]);
    algorithm::edit(&mut model, text("bully")).unwrap();
    assert!(model.spec().original_text().is_none() && protocol::is_unchanged(&model));
    assert!(protocol::inactive::names(&model).is_empty());
    undo::undo(&mut model);
    assert_eq!((algorithm::text(&model), crashes(&model)), (Some(EXAMPLE), 1));

    let variant = edited(text("paxos"), "if highest ≠ none: value ← highest[2]", "value ← wish");
    algorithm::edit(&mut model, &variant).unwrap();
    safeguards::compare(&mut model);
    let difference = pin::PinnedRun::of(&model, None).unwrap().summary(&model).difference;
    assert!(difference.starts_with("First difference at 80 ms: Bo "), "{difference}");
}

#[test]
fn a_node_that_has_restarted_does_not_seem_to_be_down() {
    let mut model = open(text("paxos"));
    model.dispatch(Msg::Seek(3));
    for act in [Act::Crash, Act::Restart]
        .map(|act| act(NodeId(3)))
        .into_iter()
        .chain([Act::Crash(NodeId(4)), Act::Restart(NodeId(4))])
    {
        actions::apply(&mut model, &[act]);
        model.dispatch(Msg::Pause);
    }
    assert!(
        headline(&model).contains("Lyra restarts") && !headline(&model).contains("Vega crashes"),
        "{}",
        headline(&model)
    );
}

/// Chooses the entry of a node's menu that begins with `label`.
fn choose(model: &mut Model, node: u16, label: &str) {
    let entries = node_menu::entries(model, NodeId(node), When::Now).concat();
    match entries.iter().find(|it| it.label.starts_with(label)).map(|it| &it.choice) {
        Some(Choice::Edit(edit)) => node_menu::apply(model, edit),
        Some(Choice::Receive(message)) => protocol::receive::receive(model, *message),
        _ => panic!("{label} is not among {entries:?}"),
    }
}

#[test]
fn an_empty_run_is_ordered_by_hand() {
    let mut model = open(EXAMPLE);
    protocol::empty::set(&mut model, true);
    assert_eq!(model.trace().messages(), 0);
    for (node, label) in [(0, "enter"), (1, "enter"), (2, "Receive “Request” from Bo")] {
        choose(&mut model, node, label);
    }
    assert!(protocol::hold::is_held(&model));
    let last = model.trace().message_ids().last().unwrap();
    assert_eq!((model.trace().messages(), model.trace().receiver(last)), (3, NodeId(1)));
}

#[test]
fn a_strike_returns_with_its_line() {
    let mut model = open(EXAMPLE);
    strike(&mut model, "send Release to Vega");
    algorithm::edit(&mut model, &edited(EXAMPLE, "send Release to Vega", "send Release to Server")).unwrap();
    assert!(safeguards::notice(&model).struck.is_empty() && !protocol::is_blocked(&model));
    algorithm::edit(&mut model, EXAMPLE).unwrap();
    assert!(protocol::is_blocked(&model));
}

#[test]
fn a_text_has_its_own_title_and_scenarios() {
    let lines = "scenario: lost | A lost grant\ndo: drop send \"Grant\"\nstep: send \"Grant\" | grants | It gets lost.\nexpect: progress blocked";
    let mut model = open(&edited(EXAMPLE, "faults: late", lines));
    scenario::open(&mut model, "lost").unwrap();
    assert_eq!(
        (model.title(), scenario::key_events(&model)[0].caption.as_str()),
        ("Lock server", "It gets lost.")
    );
    model.dispatch(Msg::ToEnd);
    assert!(protocol::is_blocked(&model));
}

#[test]
fn each_switch_changes_the_run_and_each_defence_acts() {
    let hash = |model: &mut Model| {
        model.dispatch(Msg::ToEnd);
        model.trace().hash()
    };
    let (healthy, mut defences) = (hash(&mut open(text("paxos"))), 0);
    for fault in &lightcone_faults::ALL[..8] {
        let mut model = open(text("paxos"));
        // A text's messages take time from the start.
        fit::flip(&mut model, fault.id, fault.id == "latency");
        assert_ne!(hash(&mut model), healthy, "{}", fault.id);
        fit::flip(&mut model, fault.id, false);
        let undefended = hash(&mut model);
        for value in 1..defence::choices(&model, fault.id).options.len() as i64 {
            defence::choose(&mut model, fault.id, value);
            assert_ne!(hash(&mut model), undefended, "{} {value}", fault.id);
            defences += 1;
        }
    }
    assert!(defences >= 8, "{defences}");
}

#[test]
fn what_if_opens_the_run_of_a_strike() {
    let mut model = open(EXAMPLE);
    let mut trials = WhatIf::of(&model).unwrap();
    let entry = std::iter::repeat_with(|| trials.advance())
        .flatten()
        .find(|it| matches!(it.finding, Finding::Violates(_)))
        .unwrap();
    assert_eq!(entry.says, "violates Mutual exclusion");
    what_if::show(&mut model, entry.finding.failure().unwrap());
    assert_eq!(safeguards::notice(&model).struck, [entry.rule.unwrap()]);
    assert!(headline(&model).starts_with("Mutual exclusion is violated"));
}
