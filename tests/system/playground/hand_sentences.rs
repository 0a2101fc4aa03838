//! Tests the headlines and notices of runs that the user composes by hand.

use lightcone_app::lab::node_menu::{self, Choice};
use lightcone_app::lab::protocol::edits::When;
use lightcone_app::lab::protocol::{empty, receive};
use lightcone_app::lab::{actions, effect, fit, protocol};
use lightcone_app::{Link, Model, Msg, screen};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, EventKind};

use super::controls::{COMMIT, opened};

/// Opens the empty run of a protocol, and takes the `steps`, each a node's name and a part of an entry in its menu.
fn composed(id: &str, steps: &[(&str, &str)]) -> Model {
    let mut model = opened(id);
    empty::set(&mut model, true);
    for (name, label) in steps {
        choose(&mut model, name, label);
    }
    model
}

fn node(model: &Model, name: &str) -> NodeId {
    NodeId::first(model.trace().nodes()).find(|it| model.trace().shown_name(*it) == name).expect(name)
}

fn choose(model: &mut Model, name: &str, label: &str) {
    let mut entries = node_menu::entries(model, node(model, name), When::Now).concat();
    entries.extend(node_menu::messages(model, node(model, name)));
    match entries.iter().find(|it| it.label.contains(label)).map(|it| &it.choice) {
        Some(Choice::Edit(edit)) => node_menu::apply(model, edit),
        Some(Choice::Receive(message)) => receive::receive(model, *message),
        _ => panic!("{label}: {entries:?}"),
    }
}

/// Lets Kourou broadcast three targets, and Vega receive those with the numbers in `order`.
fn broadcasts(order: &[u32]) -> Model {
    let mut model = composed("causal-broadcast", &[("Kourou", "Broadcast"); 3]);
    for number in order {
        choose(&mut model, "Vega", &format!("“target {number}"));
    }
    model
}

#[test]
fn held_broadcasts_are_named_in_the_order_of_their_delivery() {
    for (order, released) in [(&[3, 2, 1][..], "“target 2” and “target 3”"), (&[2, 1], "“target 2”")]
    {
        let headline = screen::caption(&broadcasts(order)).text;
        assert!(
            headline.starts_with(&format!("Vega delivers “target 1”, and then {released}, ")),
            "{headline}"
        );
    }
}

#[test]
fn latency_is_reported_only_as_far_as_messages_have_suffered_it() {
    let mut model = broadcasts(&[3, 2, 1]);
    fit::flip(&mut model, "latency", true);
    fit::flip(&mut model, "latency", false);
    let said = effect::sentence(&model).unwrap();
    assert!(said.contains("to Vega and 2 other messages were delayed by up to 5 ms"), "{said}");
}

#[test]
fn variation_in_delay_is_not_said_to_exceed_the_length_of_a_run_by_hand() {
    let steps = [("Ann", "Propose"), ("Vega", "“Prepare"), ("Lyra", "“Prepare"), ("Ann", "“Promise")];
    let mut model = composed("paxos", &steps);
    model.dispatch(Msg::Dial("latency.jitter".to_owned(), 300_000_000));
    let (said, trace) = (effect::sentence(&model).unwrap(), model.trace());
    let (millis, _) = said.split_once("up to ").and_then(|(_, rest)| rest.split_once(" ms")).expect(&said);
    let length = trace.at(trace.events().last().unwrap()).0 as f64 / 1e6;
    assert!(length < 20.0 && millis.parse::<f64>().expect(&said) <= length, "{length} ms: {said}");
}

#[test]
fn partition_says_that_it_spares_messages_in_flight() {
    for (steps, is_said) in [(&[("Ann", "Propose")][..], true), (&[], false)] {
        let mut model = composed("paxos", steps);
        let group = vec![node(&model, "Orion")];
        actions::apply(&mut model, &[Act::Partition { group, one_way: false }]);
        let said = effect::sentence(&model).unwrap();
        assert_eq!(said.contains("already in flight"), is_said, "{said}");
    }
}

#[test]
fn loss_that_is_switched_on_before_the_first_command_shows_in_the_run() {
    for (id, name, command) in [("paxos", "Ann", "Propose"), (COMMIT, "Coordinator", "Begin")] {
        let mut model = composed(id, &[]);
        let settings = model.spec().settings().dials.clone();
        fit::flip(&mut model, "reliable", false);
        let (owner, loss) = model.spec().find_dial("reliable.loss").unwrap();
        assert_eq!(model.settings().dial(owner, loss), 200_000, "{id}: 20%, in millionths");
        choose(&mut model, name, command);
        model.dispatch(Msg::ToEnd);
        assert!(model.trace().fates().any(|it| it.effect == "loss"), "{id}");
        fit::flip(&mut model, "reliable", true);
        assert_eq!(model.spec().settings().dials, settings, "{id}");
    }
}

/// The steps after which Vega gets Prepare although it has aborted.
const LATE_PREPARE: [(&str, &str); 5] = [
    ("Coordinator", "Begin"),
    ("Coordinator", "Time out"),
    ("Coordinator", "Send the decision"),
    ("Vega", "“abort”"),
    ("Vega", "“prepare”"),
];

fn last_send(model: &Model) -> String {
    let trace = model.trace();
    trace.label(trace.events().rfind(|it| trace.kind(*it) == EventKind::Send).unwrap())
}

#[test]
fn participant_that_has_aborted_votes_no() {
    let model = composed(COMMIT, &LATE_PREPARE);
    let (link, headline) = (model.link().write(), screen::caption(&model).text);
    assert_eq!(last_send(&model), "no");
    assert!(headline.starts_with("Vega votes no, because it has already aborted."), "{headline}");
    assert_eq!(Link::parse(&link).unwrap().spec.settings(), model.spec().settings());
}

#[test]
fn stored_run_keeps_its_yes_after_an_abort() {
    let stored = "#v2:LzkqCk2OTc4BQRiEq8fXM-aLGBZNn8COSKwdZn46iNHvpKcRVhI2LiDCgotILBzEOayMhZ939dZTVUmx8ki3E5pGtgW3-v47sQnzIddqpkztA6lQyVS5YUTG5kFmyFJMaSdVemCHlV73e_WPaVT86i0c0sEPzJVOCvTNzcmMUwoTriaZXQSQ102fCbAGeKQGIw1HrrbLkkCpiT953q0YF-BNuPJ-uDBPwHPAGMryfHowX8AvJPAf7Ne3ow8vDSdZsRrAEw";
    let mut model = opened(COMMIT);
    assert!(protocol::open_link(&mut model, stored));
    assert_eq!((last_send(&model).as_str(), model.notices.len()), ("yes", 0));
}
