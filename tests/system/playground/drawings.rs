//! Tests a drawing in the Lab: its faults, defences, sentences, links and saved session.

use std::assert_matches;

use expect_test::expect;
use lightcone_analysis::Causality;
use lightcone_app::editor::{EXAMPLES, Editor, Stamps};
use lightcone_app::lab::{actions, address, drawing, fit, menu, protocol, undo};
use lightcone_app::picture::PictureCache;
use lightcone_app::route::{ProtocolRoute, ProtocolRun};
use lightcone_app::{Link, Model, Msg, NetworkMsg, Selection, restore, save};
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes::{self, Verdict};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind, FaultKind, MessageRef, Position, Widget, Word};

use super::drawn_runs::assert_runs_as_drawn;

const CHAT: &str = include_str!("drawings/chat.txt");
const CHECKOUT: &str = include_str!("drawings/checkout.txt");
const CLIENTS: &str = include_str!("drawings/clients.txt");
const COMMIT: &str = include_str!("drawings/commit.txt");
const LETTERS: &str = include_str!("drawings/letters.txt");
pub(super) const TEXTBOOK: &str = include_str!("drawings/textbook.txt");
const WEBHOOK: &str = include_str!("drawings/webhook.txt");
pub(super) const ALL: [&str; 10] = [
    CHAT,
    CHECKOUT,
    CLIENTS,
    COMMIT,
    LETTERS,
    TEXTBOOK,
    WEBHOOK,
    include_str!("drawings/drawn-retry.txt"),
    include_str!("drawings/duplicate.txt"),
    include_str!("drawings/quorum.txt"),
];

/// Presses *Run* in Draw.
pub(super) fn run(model: &mut Model, source: &str) {
    let editor = Editor::with_diagrams(source, Stamps::Lamport);
    let figure = editor.figure().expect("a figure");
    drawing::run(model, figure, &editor.figure_source(), editor.view().stamps).expect("it runs");
}

pub(super) fn opened(source: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    run(&mut model, source);
    model
}

/// Returns the last message with this label.
pub(super) fn named(model: &Model, label: &str) -> MessageRef {
    let trace = model.trace();
    let send = trace.events().rfind(|it| trace.kind(*it) == EventKind::Send && trace.label(*it) == label);
    trace.message_ref(trace.message(send.expect(label)).unwrap(), 0)
}

pub(super) fn lose(model: &mut Model, label: &str) {
    model.dispatch(Msg::Network(NetworkMsg::Toggle(named(model, label))));
}

fn delay(model: &mut Model, label: &str) {
    model.dispatch(Msg::Network(NetworkMsg::Delay(named(model, label), Duration::millis(500))));
}

pub(super) fn defend(model: &mut Model, defence: &str) {
    model.dispatch(Msg::Dial(format!("drawing.{defence}"), 1));
}

pub(super) fn story(model: &Model) -> String {
    Vec::from_iter(drawing::sentences(model).into_iter().map(|it| it.text)).join(" ")
}

pub(super) fn count(model: &Model, label: &str) -> usize {
    let trace = model.trace();
    trace.events().filter(|it| trace.kind(*it) != EventKind::Receive && trace.label(*it) == label).count()
}

fn violated(model: &Model) -> Vec<Word> {
    let properties = protocol::properties(model).into_iter();
    properties.filter(|it| matches!(it.verdict, Verdict::Broken(_))).map(|it| it.id).collect()
}

fn fallacies() -> impl Iterator<Item = &'static str> {
    lightcone_faults::ALL.iter().filter(|it| it.kind == FaultKind::Fallacy).map(|it| it.id)
}

#[test]
fn every_example_runs_as_drawn() {
    for source in ALL.into_iter().chain(EXAMPLES) {
        let editor = Editor::with_diagrams(source, Stamps::None);
        assert_runs_as_drawn(editor.figure().unwrap(), source);
        let model = opened(source);
        assert!(protocol::is_at_end(&model) && violated(&model).is_empty(), "{source}");
        assert_eq!(story(&model), "");
    }
}

#[test]
fn a_lost_reply_leaves_a_debit_unconfirmed_and_a_retry_debits_twice() {
    let mut model = opened(CHECKOUT);
    lose(&mut model, "paid");
    assert_eq!((count(&model, "debit card"), count(&model, "confirmed")), (1, 0));
    expect!["“paid” was lost, so Shop never sent “receipt” or “confirmed”."].assert_eq(&story(&model));
    let awaited = |node: usize| model.engine().cards(model.shown_now())[node].rows[0].widget.clone();
    assert_matches!(awaited(1), Widget::Value(item) if item.text == "paid");
    drawing::show_sentence(&mut model, 0);
    let Selection::Message(message) = model.view.selection else { panic!("no message is selected") };
    assert_eq!(model.trace().message_ref(message, 0), named(&model, "paid"));

    defend(&mut model, "retry");
    assert_eq!((count(&model, "debit card"), count(&model, "confirmed")), (2, 1));
    expect![
        "“paid” was lost, so Shop sent “charge” again. As a result, “debit card” happened twice at Bank."
    ]
    .assert_eq(&story(&model));

    defend(&mut model, "deduplicate");
    assert_eq!((count(&model, "debit card"), violated(&model)), (1, vec![]));
    expect!["“paid” was lost, so Shop sent “charge” again. Bank recognised the second copy of “charge” as a duplicate. The last event happened 520 ms later than in your drawing."].assert_eq(&story(&model));
}

#[test]
fn retries_repeat_the_whole_checkout_but_cannot_repair_an_unanswered_message() {
    let mut model = opened(CHECKOUT);
    defend(&mut model, "retry");
    lose(&mut model, "confirmed");
    assert_eq!((count(&model, "debit card"), count(&model, "receipt")), (2, 2));
    undo::undo(&mut model);
    lose(&mut model, "receipt");
    expect!["“receipt” was lost, so Mail never received it. Shop does not retry, because no reply waits for “receipt”. Draw one from Mail to Shop, just after that message arrives."].assert_eq(&story(&model));
}

#[test]
fn a_retry_that_makes_an_outer_request_time_out_is_reported_too() {
    let mut model = opened("A -> B: order\nB -> C: charge\nC: debit\nC -> B: paid\nB -> A: done");
    lose(&mut model, "paid");
    defend(&mut model, "retry");
    assert_eq!(count(&model, "debit"), 3);
    expect!["“paid” was lost, so B sent “charge” again. There were other duplicates too. As a result, “debit” happened 3 times at C. A timed out and sent “order” again. As a result, B received “order” twice."].assert_eq(&story(&model));
}

#[test]
fn one_lost_or_delayed_arrow_is_named_as_the_cause() {
    let mut stories = String::new();
    let delayed = [
        (WEBHOOK, "payment id"),
        (TEXTBOOK, "m1"),
        (CHAT, "question"),
        (CLIENTS, "write"),
        (LETTERS, "note"),
    ];
    for (source, label) in delayed.into_iter().chain([(CHECKOUT, "charge")]) {
        let mut model = opened(source);
        delay(&mut model, label);
        stories += &(story(&model) + "\n");
    }
    let mut model = opened(COMMIT);
    lose(&mut model, "commit");
    assert_eq!((count(&model, "applyA"), count(&model, "applyB")), (1, 0));
    expect![[r#"
        “payment id” was delayed by 500 ms, so Shop received “webhook” before “payment id”. DB received “mark paid” before “insert order”.
        “m1” was delayed by 500 ms, so Q received “m2” before “m1”. R received “m4” before “m3”.
        “question” to cleo was delayed by 500 ms, so cleo received “answer” before “question”.
        “write” was delayed by 500 ms, so DB received “read” before “write”.
        “note” was delayed by 500 ms, so carol received “parcel” before “note”.
        The same events happened in the same order as in your drawing, but the run ended 500 ms later.
        “commit” to B was lost, so B never reached “applyB”."#]].assert_eq(&(stories + &story(&model)));
}

#[test]
fn a_delay_changes_the_vector_timestamps_of_the_textbook_exercise() {
    let vectors = |model: &Model| {
        let trace = model.trace();
        let causality = Causality::of(trace);
        let key = |it: EventId| (trace.node(it), trace.kind(it) as u8, trace.label(it), causality.vector(it));
        Vec::from_iter(trace.events().map(key))
    };
    let mut model = opened(TEXTBOOK);
    let drawn = vectors(&model);
    delay(&mut model, "m1");
    assert_eq!(vectors(&model).iter().filter(|it| !drawn.contains(it)).count(), 4);
}

/// The expected counts come from a separate model of the rule.
#[test]
#[ignore = "slow"]
fn losing_each_arrow_in_turn_shows_the_value_of_each_defence() {
    let tally = |defences: &[&str]| {
        let mut counts = [0; 3];
        for source in ALL {
            let mut model = opened(source);
            defences.iter().for_each(|defence| defend(&mut model, defence));
            let trace = model.trace().clone();
            for message in trace.message_ids().filter(|it| trace.first_arrival(*it).is_some()) {
                let copies = 0..trace.arrivals(message).len() as u16;
                let toggle = |model: &mut Model| {
                    let toggles =
                        copies.clone().map(|copy| NetworkMsg::Toggle(trace.message_ref(message, copy)));
                    toggles.for_each(|it| model.dispatch(Msg::Network(it)));
                };
                toggle(&mut model);
                let violated = violated(&model);
                counts[if violated.contains(&"complete".into()) {
                    2
                } else {
                    usize::from(violated.contains(&"once".into()))
                }] += 1;
                toggle(&mut model);
            }
        }
        counts
    };
    assert_eq!(tally(&[]), [0, 0, 45]);
    assert_eq!(tally(&["retry"]), [13, 18, 14]);
    assert_eq!(tally(&["retry", "deduplicate"]), [31, 0, 14]);
}

#[test]
#[ignore = "slow"]
fn every_switch_affects_every_example_and_its_link_replays() {
    let mut stories = String::new();
    for source in EXAMPLES {
        let mut model = opened(source);
        let drawn = model.trace().hash();
        for fault in fallacies() {
            fit::flip(&mut model, fault, false);
            assert_ne!(model.trace().hash(), drawn, "{fault}\n{source}");
            assert!((1..=3).contains(&drawing::sentences(&model).len()), "{fault}\n{source}");
            assert!(fault != "reliable" || !violated(&model).is_empty(), "{source}");
            let shared = Model::open(Link::parse(&model.link().write()).unwrap());
            assert_eq!(shared.trace().hash(), model.trace().hash(), "{fault}\n{source}");
            stories += &format!("{fault}: {}\n", story(&model));
            fit::flip(&mut model, fault, true);
            assert_eq!(model.trace().hash(), drawn, "{fault}\n{source}");
        }
    }
    expect_test::expect_file!["drawings/switches.golden.txt"].assert_eq(&stories);
}

#[test]
#[ignore = "slow"]
fn all_faults_together_can_be_stepped_and_drawn() {
    let odd = ["a: alone", "a -x b", "a crashes\nb -x a: gone", "a pauses\nb: waits"];
    for source in odd.into_iter().chain([ALL[8], COMMIT]) {
        let mut model = opened(source);
        defend(&mut model, "retry");
        lightcone_faults::ALL.iter().for_each(|fault| fit::flip(&mut model, fault.id, false));
        let end = model.position();
        PictureCache::default().stage(&model, &model.lab_view((900.0, 400.0)), 0.0);
        model.dispatch(Msg::Seek(0));
        for _ in 0..=end.turn {
            assert!(protocol::is_at_end(&model) || !story(&model).contains("never"), "{source}");
            model.dispatch(Msg::Step);
        }
        assert_eq!(model.position(), end, "{source}");
    }
}

#[test]
fn a_crash_and_a_partition_are_named_as_causes() {
    let after_steps = |steps, act: Act| {
        let mut model = opened(EXAMPLES[0]);
        model.dispatch(Msg::Seek(0));
        (0..steps).for_each(|_| model.dispatch(Msg::Step));
        actions::apply(&mut model, &[act]);
        model.dispatch(Msg::ToEnd);
        story(&model) + "\n"
    };
    let bank = NodeId(2);
    let stories = [
        after_steps(1, Act::Crash(bank)),
        after_steps(5, Act::Crash(bank)),
        after_steps(1, Act::Pause(bank)),
        after_steps(1, Act::Partition { group: vec![bank], one_way: false }),
    ];
    expect![[r#"
        “charge” arrived while Bank was down, so Bank never reached “debit card” or sent “paid”.
        Bank crashed, so it never sent “paid”.
        Bank is paused, so it never received “charge”.
        “charge” could not cross the partition, so Bank never reached “debit card” or sent “paid”.
    "#]]
    .assert_eq(&stories.concat());
}

#[test]
fn another_outcome_changes_the_result_and_can_be_undone() {
    let mut model = opened(CHECKOUT);
    drawing::another_outcome(&mut model);
    assert!(
        model.status().starts_with("Without faults, every run has the same outcome"),
        "{}",
        model.status()
    );
    fit::flip(&mut model, "reliable", false);
    let first = (story(&model), model.trace().hash());
    drawing::another_outcome(&mut model);
    assert!(story(&model) != first.0 && !violated(&model).is_empty(), "{}", story(&model));
    undo::undo(&mut model);
    assert_eq!((story(&model), model.trace().hash()), first);
}

#[test]
fn the_next_run_keeps_the_switches_and_takes_the_new_drawing() {
    let mut model = opened(CHECKOUT);
    fit::flip(&mut model, "latency", false);
    defend(&mut model, "retry");
    protocol::open(&mut model, "paxos").unwrap();
    run(&mut model, EXAMPLES[3]);
    assert_eq!((menu::title(&model).as_str(), model.view.clock.as_str()), ("Textbook exercise", "vector"));
    assert_eq!(drawing::current(&model).unwrap().source, EXAMPLES[3]);
    assert!(!model.settings().assume["latency"] && model.settings().dials["drawing.retry"] == 1);
    model.dispatch(Msg::Reset);
    assert_eq!(model.trace().hash(), opened(EXAMPLES[3]).trace().hash());
}

#[test]
fn the_lesson_offered_with_a_drawing_exists() {
    assert!(syllabus::find(opened(CHAT).lesson_id()).is_some());
}

#[test]
fn a_reload_keeps_the_run_and_the_address_holds_the_drawing() {
    let open = |model: &mut Model, route: &ProtocolRoute| address::open(model, route).unwrap();
    let mut model = opened(WEBHOOK);
    delay(&mut model, "payment id");
    let address = address::shortest(&model).unwrap();

    let mut reloaded = restore(&save(&model)).unwrap();
    open(&mut reloaded, &address);
    assert_eq!(story(&reloaded), story(&model));

    // In release 0.10, the address held only the drawing.
    let plain = Link { position: Position::default(), ..opened(WEBHOOK).link_unhashed() }.write();
    let former = ProtocolRoute { run: Some(ProtocolRun::Link(plain[1..].to_owned())), ..address.clone() };
    open(&mut reloaded, &former);
    assert_eq!(story(&reloaded), story(&model));
    let mut visitor = opened(CHAT);
    open(&mut visitor, &former);
    assert_eq!(visitor.trace().hash(), opened(WEBHOOK).trace().hash());

    let mut visitor = opened(CHAT);
    open(&mut visitor, &address);
    assert_eq!(story(&visitor), story(&model));
    assert!(!undo::is_possible(&visitor));

    let mut visitor = Model::new(scenes::OPENING);
    visitor.dispatch(Msg::Open(model.link().write()));
    assert_eq!(story(&visitor), story(&model));
}

/// A change to the rule, the plan's encoding or the scene's fault settings would break shared links.
#[test]
fn a_stored_link_replays_to_the_same_trace() {
    let link = Link::parse(include_str!("drawings/link.txt")).unwrap();
    let hash = link.hash.clone();
    let model = Model::open(link);
    assert!(model.trace().messages() > 7);
    assert_eq!(model.trace().hash().short(), hash);
}

#[test]
fn the_picture_names_events_and_the_messages_that_were_never_sent() {
    let labels = |model: &Model| {
        let stage = PictureCache::default().stage(model, &model.lab_view((1_090.0, 400.0)), 0.0);
        Vec::from_iter(stage.picture.labels.into_iter().map(|it| it.text))
    };
    let letters = labels(&opened(TEXTBOOK));
    assert!("abcdefhijkln".chars().all(|it| letters.contains(&it.to_string())), "{letters:?}");
    let mut model = opened(EXAMPLES[0]);
    lose(&mut model, "paid");
    let unsent = Vec::from_iter(labels(&model).into_iter().filter(|it| it.ends_with("not sent")));
    assert_eq!(unsent, ["receipt: not sent", "confirmed: not sent"]);
    defend(&mut model, "retry");
    assert!(labels(&model).iter().any(|it| it == "debit card again"), "{:?}", labels(&model));
}
