//! Tests the rule by which an imported sequence diagram runs, its switches and branches, and its sentences.

use std::sync::Arc;

use expect_test::expect;
use lightcone_app::editor::Stamps;
use lightcone_app::lab::drawing::{self, assumptions};
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{protocol, undo};
use lightcone_app::{Link, Model, Msg, screen};
use lightcone_course::scenes::drawing::sequence::{MAX_SWITCHES, Role};
use lightcone_course::scenes::drawing::{DEDUPLICATE_DIAL, FLIPPED_DIAL, Plan, RETRY_DIAL, compare_trace};
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::base::{Cause, Chance, Draw, NodeId, Seed};
use lightcone_engine::sim::{Act, Action, EventKind, Settings, Tape};
use lightcone_formats::notation::Figure;
use lightcone_formats::notation::sequence::{self, Branches};

use super::drawings::{count, defend, lose, story};
use super::drawn_runs::{assert_same_causality, finish};

pub(super) const TICKETS: &str = include_str!("../../../examples/tickets.mmd");
pub(super) const NAMES: [&str; 10] = [
    "acknowledged-webhooks",
    "crash-before-ack",
    "early-webhook",
    "long-labels",
    "outbox",
    "payment-page",
    "repeated-transfer",
    "third-party-reply",
    "token-reuse",
    "two-clients",
];

pub(super) const QUORUM: &str = "sequenceDiagram\nClient->>Leader: set x\nLeader->>F1: append\nLeader->>F2: append\n\
    F1-->>Leader: ok 1\nF2-->>Leader: ok 2\nLeader->>Leader: commit on a majority\nLeader-->>Client: done";

pub(super) fn input(name: &str) -> String {
    let path = format!("{}/tests/system/playground/imports/{name}.mmd", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("a test input")
}

pub(super) fn imported(text: &str) -> (Figure, Arc<Plan>) {
    let diagram = sequence::read_with(text, &Branches::new()).remove(0);
    let (figure, outline) = (diagram.figure().expect(text), diagram.outline().expect(text));
    let plan = Plan::of_import("", &figure.trace, &outline, Stamps::None.id()).expect(text);
    (figure, Arc::new(plan))
}

pub(super) fn opened(text: &str) -> Model {
    let diagram = sequence::read_with(text, &Branches::new()).remove(0);
    let mut model = Model::new(scenes::OPENING);
    drawing::run_imported(&mut model, &diagram.figure().unwrap(), &diagram.outline().unwrap(), Stamps::None)
        .unwrap();
    model
}

/// Returns the headline and the sentences at the end of the run.
pub(super) fn told(model: &mut Model) -> String {
    model.dispatch(Msg::ToEnd);
    format!("{}\n  {}\n", screen::caption(model).text, story(model))
}

fn switches(text: &str) -> Vec<String> {
    let (_, plan) = imported(text);
    let sequence = plan.sequence().unwrap();
    let named = |index: usize| {
        format!("{} {}", sequence.switches[index].starts_on, sequence.assumption(index, &plan))
    };
    (0..sequence.switches.len()).map(named).collect()
}

fn with_dials(plan: &Arc<Plan>, dials: &[(&str, i64)]) -> RunSpec {
    let mut settings = Settings::default();
    settings.dials.extend(dials.iter().map(|(name, value)| ((*name).to_owned(), *value)));
    let mut run = RunSpec::of_drawing(Arc::clone(plan));
    run.set(settings).unwrap();
    run
}

#[test]
fn a_step_does_not_run_without_its_cause_and_the_sentence_names_the_guess() {
    let mut outbox = opened(&input("outbox"));
    lose(&mut outbox, "save booking and event");
    let mut stories = told(&mut outbox);
    assert_eq!(count(&outbox, "publish booking event"), 0);
    assumptions::flip(&mut outbox, 0);
    assert_eq!(count(&outbox, "publish booking event"), 1);
    undo::undo(&mut outbox);
    outbox.dispatch(Msg::ToEnd);
    assert_eq!(count(&outbox, "publish booking event"), 0);

    let mut payment = opened(&input("payment-page"));
    lose(&mut payment, "payment page");
    stories += &told(&mut payment);
    assert_eq!(count(&payment, "charge card"), 0);

    let mut clients = opened(&input("two-clients"));
    lose(&mut clients, "refresh B");
    stories += &told(&mut clients);
    assert_eq!(count(&clients, "token A"), 1);
    expect![[r#"
        “save booking and event” never happened at Store.
          “save booking and event” was lost, so Store never sent “saved”. Relay never sent “poll” either, because the run assumes that Relay starts “poll” only after “saved”.
        “charge card” never happened at Provider.
          “payment page” was lost, so Guest never sent “enter card”. This assumes that Guest waits until “press Pay” is handled.
        “refresh B” never happened at Auth.
          “refresh B” was lost, so Auth never sent “token B”.
    "#]].assert_eq(&stories);
}

#[test]
fn sentences_name_the_repeated_effect_and_say_when_the_defences_worked() {
    let mut stories = String::new();
    for (text, reply, effect) in [
        (input("repeated-transfer"), "200", "transfer credit"),
        (input("third-party-reply"), "booked", "hold seat"),
        (TICKETS.to_owned(), "201 booked", "charge the card"),
    ] {
        let mut model = opened(&text);
        lose(&mut model, reply);
        stories += &told(&mut model);
        defend(&mut model, "retry");
        stories += &told(&mut model);
        assert_eq!(count(&model, effect), 2);
        defend(&mut model, "deduplicate");
        stories += &told(&mut model);
        assert_eq!(count(&model, effect), 1);
    }
    let mut votes = opened(&QUORUM.replace(" on a majority", ""));
    lose(&mut votes, "ok 1");
    ["retry", "deduplicate"].into_iter().for_each(|defence| defend(&mut votes, defence));
    stories += &told(&mut votes);
    expect![[r#"
        Provider never received “200”.
          “200” was lost, so Provider cannot tell that “transfer credit” happened at Ledger.
        “transfer credit” happened twice at Ledger.
          “200” was lost, so Provider sent “webhook paid” again. As a result, “transfer credit” happened twice at Ledger.
        The defences worked: every event happened exactly once.
          “200” was lost, so Provider sent “webhook paid” again. Shop recognised the second copy of “webhook paid” as a duplicate. The last event happened 640 ms later than in your drawing.
        Kiosk never received “booked”.
          “booked” was lost, so Kiosk cannot tell that “hold seat” happened at Worker.
        “hold seat” happened twice at Worker.
          “booked” was lost, so Kiosk sent “book” again. As a result, “hold seat” happened twice at Worker.
        The defences worked: every event happened exactly once.
          “booked” was lost, so Kiosk sent “book” again. Desk recognised the second copy of “book” as a duplicate. The last event happened 760 ms later than in your drawing.
        Kiosk never received “201 booked”.
          “201 booked” was lost, so Kiosk cannot tell that “charge the card” happened at Bank.
        “charge the card” happened twice at Bank.
          “201 booked” was lost, so Kiosk sent “POST /tickets” again. As a result, “charge the card” happened twice at Bank, and “book seat 14” at Seats and “print the ticket” at Printer happened again too.
        The defences worked: every event happened exactly once.
          “201 booked” was lost, so Kiosk sent “POST /tickets” again. Desk recognised the second copy of “POST /tickets” as a duplicate. The last event happened 1.12 s later than in your drawing.
        The defences worked: every event happened exactly once.
          “ok 1” was lost, so Leader sent “append” to F1 again. F1 recognised the second copy of “append” as a duplicate. “ok 1” was lost, so Leader received “ok 2” before “ok 1”.
    "#]].assert_eq(&stories);
}

#[test]
fn duplicate_detection_does_not_survive_a_crash() {
    let mut stories = String::new();
    for (crash_after, signings) in [("sign package", 2), ("deliver job", 1)] {
        let mut model = opened(&input("crash-before-ack"));
        defend(&mut model, "retry");
        let trace = model.trace();
        let worker = NodeId(1);
        let event = trace.events().find(|it| trace.node(*it) == worker && trace.label(*it) == crash_after);
        for act in [Act::Crash(worker), Act::Restart(worker)] {
            edits::apply(&mut model, &Edit::Act(When::Event(event.unwrap()), act));
            model.dispatch(Msg::ToEnd);
        }
        defend(&mut model, "deduplicate");
        stories += &told(&mut model);
        assert_eq!(count(&model, "sign package"), signings);
    }
    assert!(!stories.contains("recognised"), "{stories}");
    expect![[r#"
        “sign package” happened twice at Worker.
          Worker crashed, so Queue sent “deliver job” again. As a result, “sign package” happened twice at Worker. Duplicate detection did not help, because Worker lost its memory in the crash.
        Worker received “deliver job” twice.
          Worker crashed, so Queue sent “deliver job” again. As a result, Worker handled “deliver job” twice. Duplicate detection did not help, because Worker lost its memory in the crash.
    "#]].assert_eq(&stories);
}

#[test]
fn a_majority_is_enough_only_if_the_diagram_or_the_user_says_so() {
    assert_eq!(switches(QUORUM), ["false Leader waits for every answer to “append”, not for a majority"]);
    assert!(switches(&QUORUM.replace(" on a majority", "")).is_empty());
    let calls = ["R1", "R2", "R3"].map(|it| format!("C->>{it}: write\n{it}-->>C: ack\n"));
    let (parallel, serial) = (format!("par\n{}end\n", calls.join("and\n")), calls.concat());
    let count_switches = |lines| switches(&format!("sequenceDiagram\n{lines}C->>C: quorum reached")).len();
    assert_eq!((count_switches(parallel), count_switches(serial)), (1, 0));
    let mut model = opened(QUORUM);
    lose(&mut model, "ok 2");
    let mut stories = told(&mut model);
    assert_eq!(count(&model, "done"), 1);
    assumptions::flip(&mut model, 0);
    stories += &told(&mut model);
    assert_eq!(count(&model, "done"), 0);
    expect![[r#"
        A majority was enough: Leader went on without “ok 2”.
          “ok 2” was lost, so Leader went on with a majority of the answers.
        “commit on a majority” never happened at Leader, although “append” happened at F1.
          “ok 2” was lost, so Leader never reached “commit on a majority”. This assumes that Leader waits for every answer to “append”, not for a majority.
    "#]].assert_eq(&stories);
}

fn with_many_guesses() -> String {
    let pairs = (0..18).map(|n| format!("A{0}-)B{0}: go\nC{0}->>C{0}: step {n}\n", n % 3));
    format!("sequenceDiagram\n{}", String::from_iter(pairs))
}

#[test]
fn every_guess_has_a_switch_up_to_the_limit() {
    assert_eq!(switches(TICKETS), ["true Desk waits until “book seat 14” is handled"]);
    assert_eq!(
        switches("sequenceDiagram\nA->>B: notify\nA->>C: save"),
        ["false A waits until “notify” is handled"]
    );
    assert!(switches("sequenceDiagram\nA-)B: event\nNote over C: idle\nA->>C: save").is_empty());
    let background = "sequenceDiagram\nA->>B: upload\nB-)Q: job\nB-->>A: accepted\nQ->>W: deliver";
    assert!(switches(background).is_empty());
    let many = switches(&with_many_guesses());
    assert_eq!(
        (many.len(), many[MAX_SWITCHES - 1].as_str()),
        (MAX_SWITCHES, "true Every further step waits as drawn")
    );
}

#[test]
fn another_branch_is_another_plan_and_a_link_keeps_it() {
    let mut model = opened(&format!("# Tickets\n\n```mermaid\n{TICKETS}```\n"));
    let choice = |model: &Model| drawing::current(model).unwrap().sequence().unwrap().choices[0].clone();
    assumptions::flip(&mut model, 0);
    let first = choice(&model);
    assert_eq!(
        (assumptions::options(&first)[first.taken].as_str(), count(&model, "sold out")),
        ("a seat is free", 0)
    );
    assumptions::choose_branch(&mut model, first.line, 0).unwrap();
    assert_eq!((count(&model, "sold out"), assumptions::flipped(&model).0), (1, 0));
    let mut shared = opened(QUORUM);
    assert!(protocol::open_link(&mut shared, &model.link().write()));
    assert_eq!((choice(&shared).taken, shared.trace().hash()), (0, model.trace().hash()));
}

pub(super) fn random_diagram(seed: u64) -> String {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut draw = Chance::new(Seed(seed), "test").draw("import", cause);
    let lanes = 2 + draw.below(4);
    let lines = String::from_iter((0..2 + draw.below(7)).map(|_| random_statement(&mut draw, lanes, 0)));
    format!("sequenceDiagram\nN0->>N1: start\n{lines}")
}

fn random_statement(draw: &mut Draw, lanes: u64, depth: u32) -> String {
    let a = draw.below(lanes);
    let b = (a + 1 + draw.below(lanes - 1)) % lanes;
    let label = ["save", "get", "notify", "quorum write", "ok"][draw.below(5) as usize];
    let kind = draw.below(if depth < 2 { 15 } else { 10 });
    let mut inner =
        || String::from_iter((0..=draw.below(2)).map(|_| random_statement(draw, lanes, depth + 1)));
    let others = || (0..lanes).filter(|it| *it != a);
    match kind {
        0..=2 => format!("N{a}->>N{b}: {label}\n"),
        3 => format!("N{a}-->>N{b}: {label}\n"),
        4 => format!("N{a}-)N{b}: {label}\n"),
        5 => format!("N{a}-xN{b}: {label}\n"),
        6 => format!("N{a}->>N{a}: {label}\n"),
        7 => format!("Note over N{a}: {label}\n"),
        8 => format!("N{a}<<->>N{b}: {label}\n"),
        9 => {
            let requests = others().map(|it| format!("N{a}->>N{it}: {label}\n"));
            requests.chain(others().map(|it| format!("N{it}-->>N{a}: ack\n"))).collect()
        }
        10 | 11 => format!("N{a}->>N{b}: {label}\n{}N{b}-->>N{a}: done\n", inner()),
        12 => format!("par\n{}and\n{}end\n", inner(), inner()),
        13 => format!("opt maybe\n{}end\n", inner()),
        _ => format!("alt one\n{}else other\n{}end\n", inner(), inner()),
    }
}

#[test]
#[ignore = "slow"]
fn the_healthy_run_equals_the_drawing_under_every_setting_of_the_switches() {
    let texts = NAMES.map(input).into_iter().chain([TICKETS, QUORUM].map(str::to_owned));
    let mut settings = 0;
    for text in texts.chain([with_many_guesses()]).chain((0..120).map(random_diagram)) {
        let (figure, plan) = imported(&text);
        let count = plan.sequence().unwrap().switches.len();
        // Beyond six switches, a large odd step samples 64 settings that vary in every bit.
        for flipped in (0..1_i64 << count.min(6)).map(|nth| nth * 40_503 % (1 << count)) {
            let defends = flipped % 2;
            let run = with_dials(
                &plan,
                &[(FLIPPED_DIAL, flipped), (RETRY_DIAL, defends), (DEDUPLICATE_DIAL, defends)],
            );
            let engine = finish(&run);
            assert_same_causality(&figure.trace, engine.trace(), &text);
            for (step, events) in compare_trace(&run, engine.trace()).occurrences.iter().enumerate() {
                let times = Vec::from_iter(events.iter().map(|it| engine.trace().at(*it)));
                assert_eq!(times, [plan.time(step)], "step {step}, switches {flipped}\n{text}");
            }
            settings += 1;
        }
    }
    assert!(settings > 500, "{settings}");
}

#[test]
fn both_defences_repair_the_loss_of_any_awaited_message() {
    let mut losses = 0;
    for text in NAMES.map(input).into_iter().chain([TICKETS, QUORUM].map(str::to_owned)) {
        let (_, plan) = imported(&text);
        let mut run = with_dials(&plan, &[(RETRY_DIAL, 1), (DEDUPLICATE_DIAL, 1)]);
        let healthy = finish(&run);
        let trace = healthy.trace();
        let sent = compare_trace(&run, trace).transmissions;
        for line in
            plan.sequence().unwrap().lines.iter().filter(|it| it.role != Role::Local && !it.is_one_way)
        {
            let message = sent[line.arrow.unwrap()][0];
            let after_turn = trace.turn_of(trace.sent(message).unwrap());
            run.tape = Tape::new(vec![Action { after_turn, act: Act::Drop(trace.message_ref(message, 0)) }])
                .unwrap();
            let engine = finish(&run);
            let result = compare_trace(&run, engine.trace());
            assert_eq!((result.missing(), result.repeated()), (vec![], vec![]), "{}\n{text}", line.label);
            let sends = engine.trace().events().filter(|it| engine.trace().kind(*it) == EventKind::Send);
            assert!(sends.count() > plan.arrows.len(), "{}", line.label);
            losses += 1;
        }
    }
    assert!(losses > 50, "{losses}");
}

#[test]
#[ignore = "slow"]
fn a_damaged_plan_is_refused_or_can_be_run_and_described() {
    let (_, plan) = imported(&format!("{QUORUM}\nRelay->>F1: poll\nRelay->>F2: save"));
    let (run, text) = (with_dials(&plan, &[(RETRY_DIAL, 1)]), plan.encoded());
    let start = text.find("\"switches\"").unwrap();
    let mut refusals = 0;
    for (index, _) in text.match_indices(|it: char| it.is_ascii_digit()).filter(|(index, _)| *index > start) {
        for number in ["0", "3", "99"] {
            let damaged = [&text[..index], number, &text[index + 1..]].concat();
            let Ok(run) = run.clone().with_linked_program(&damaged) else {
                refusals += 1;
                continue;
            };
            drawing::review::questions(run.drawing().unwrap(), Default::default()).for_each(drop);
            let mut model = opened(TICKETS);
            let link = Link { spec: run, ..model.link_unhashed() }.write();
            assert!(protocol::open_link(&mut model, &link));
            defend(&mut model, "deduplicate");
            told(&mut model);
        }
    }
    assert!(refusals > 100, "{refusals}");
    assert!(run.with_linked_program(&text.replacen('2', "1", 1)).is_err());
}
