//! Tests of a learner's program running in the simulator: its events, node cards, claims, links, saved
//! sessions and the counterexample search.

mod bounds;
mod calm;
mod commands;
mod coverage;
mod culprit;
mod download;
mod examples;
mod header;
mod library;
mod programs;
mod storms;
mod story;
mod story_picture;
mod survived;
mod texts;
mod traitors;
mod turns;
mod unchecked;
mod unrun;

use std::assert_matches;

use lightcone_app::{FORMAT, Link, Model, Msg, View, export, figure, restore, save};
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::scenes::{RunSpec, Verdict, narration, sandbox};
use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Engine, EventKind, Item, Position, Widget};
use programs::{COUNTER, LOCK, PAXOS, SHIPPED, TOUR, finish};
use serde_json::json;
use texts::{spec, stormy};

/// Returns the verdicts of the claims `always`, `at-end` and `handlers`, one character each: `+` for holds,
/// `-` for violated and `?` for undecided.
fn verdicts(run: &RunSpec, engine: &Engine) -> String {
    let sign = |verdict| match verdict {
        Verdict::Holds => '+',
        Verdict::Broken(_) => '-',
        Verdict::Undecided => '?',
    };
    run.findings(engine, true).into_iter().map(|finding| sign(finding.verdict)).collect()
}

fn search(run: &RunSpec) -> (Searched, usize) {
    let mut search = searcher::start(run).expect("its settings fit").expect("the sandbox can be searched");
    loop {
        if let Some(searched) = search.advance(500) {
            return (searched, search.states());
        }
    }
}

#[test]
fn program_actions_appear_in_the_trace_with_the_configured_delays() {
    assert_eq!(sandbox::check(TOUR), Ok(()));
    let engine = finish(&spec(TOUR));
    let trace = engine.trace();
    let line = |event| {
        let (ms, node) = (trace.at(event).0 / 1_000_000, trace.name(trace.node(event)));
        let origin = sandbox::origin(&engine, event).expect("a handler made it");
        format!(
            "{ms} {node} {} | {} {:?} {:?}",
            trace.spoken_label(event),
            origin.function,
            origin.lines,
            origin.line
        )
    };
    let expected = [
        "100 Client borrow | timer (16, 20) None",
        "100 Client Put 7 | timer (16, 20) Some(18)",
        "110 Store Put 7 | message (21, 33) None",
        "110 Store at 110 \u{fffd}[2J<b> | message (21, 33) None",
        "110 Store disk | message (21, 33) None",
        "110 Store stored 7 | message (21, 33) Some(28)",
        "110 Store Done | message (21, 33) Some(29)",
        "140 Client Done | message (21, 33) None",
    ];
    assert_eq!(trace.events().map(line).collect::<Vec<_>>(), expected);
    assert_eq!(engine.setup().horizon, TrueTime::ZERO + Duration::millis(1_500));
    let svg =
        figure::svg("", &engine, &View::default(), &[], (figure::WIDTH, lightcone_diagram::Theme::Light));
    assert!(!svg.contains("<b>") && !svg.contains('\x1b') && svg.contains("&lt;b"));
}

#[test]
fn program_fields_are_shown_in_node_state_panels_and_json() {
    let engine = finish(&spec(TOUR));
    let rows = engine.cards(engine.now()).remove(1).rows;
    let rows: Vec<(&str, &Widget)> = rows.iter().map(|row| (&*row.label, &row.widget)).collect();
    let expected = [
        ("stay", &Widget::Value(Item::new("1"))),
        ("log", &Widget::Queue(vec![Item::new("(7, -190)")])),
        ("last", &Widget::Value(Item::new("0"))),
        ("seen", &Widget::Keys(vec![Some(Item::new("7"))])),
        ("counts", &Widget::Vector { cells: vec![0, 0], own: None }),
    ];
    assert_eq!(rows, expected);
    let memory = json!({"disk": {"stay": 1, "log": [[7, -190]]}, "last": 0, "seen": [7], "counts": [0, 0]});
    assert_eq!(engine.memory(NodeId(1)), Some(memory));
    let put = engine.trace().message_ids().next().expect("a message");
    let payload = engine.trace().payload(put);
    assert_eq!(engine.chip(put, payload), Some(Item::new("Put 7 (-2, true)")));
    assert_eq!(engine.explain(put, payload), Some(json!({"Put": [7, [-2, true]]})));
}

#[test]
fn message_labels_are_shortened_for_display() {
    let engine = finish(&spec(
        "// nodes: A, B
#[derive(Clone)]
enum Message { AckEpoch(u64, u64, Vec<u64>) }
#[derive(Default)]
struct Node { heard: u64 }
impl Node {
    fn start(&mut self, net: &mut Net) {
        if net.me == 0 {
            net.send(1, Message::AckEpoch(3, 0, vec![]));
            net.send(1, Message::AckEpoch(3, 1, vec![1]));
            net.send(1, Message::AckEpoch(3, 12, vec![11, 12]));
        }
    }
    fn message(&mut self, from: usize, message: Message, net: &mut Net) { self.heard += 1; }
}",
    ));
    let trace = engine.trace();
    let chips = trace.message_ids().filter_map(|message| engine.chip(message, trace.payload(message)));
    let texts: Vec<String> = chips.map(|item| item.text).collect();
    assert_eq!(texts, ["AckEpoch 3 0", "AckEpoch 3 1 [1]", "AckEpoch 3 12 …"]);
}

#[test]
fn invariant_check_sees_only_the_disk_state_of_a_crashed_node() {
    let run = spec(TOUR);
    let mut engine = finish(&run);
    assert_eq!(verdicts(&run, &engine), "+++");
    engine.act(&Act::Crash(NodeId(1))).expect("the store can crash");
    assert_eq!(engine.step().expect_err("it is halted").to_string(), "The run stops at line 37: forgot 1.");
    assert_eq!(verdicts(&run, &engine), "-?+");
    let last = EventId(engine.trace().len() as u32 - 1);
    assert_eq!(engine.trace().label(last), "line 37: forgot 1");
    let broken = figure::broken(run.scene, &run.findings(&engine, true), &engine);
    assert_eq!((broken[0].event, &*broken[0].says), (last, "line 37: forgot 1"));
    assert_eq!(
        sandbox::origin(&engine, last).map(|it| (it.function, it.line)),
        Some(("always".to_owned(), Some(37)))
    );
}

#[test]
fn final_check_passes_when_nodes_have_time_to_recover_from_crashes() {
    let short = spec(&COUNTER.replace("ends: 12 s", "ends: 100 ms"));
    assert_eq!(verdicts(&short, &finish(&short)), "+-+");
    let run = stormy(COUNTER).with_dials(&[("crashes.every", "300000000")]).expect("a dial");
    let engine = finish(&run);
    let trace = engine.trace();
    let crashes: Vec<_> = trace.events().filter(|event| trace.kind(*event) == EventKind::Crash).collect();
    assert!(crashes.len() > 3 && crashes.iter().all(|event| trace.at(*event).0 <= 1_000_000_000));
    assert_eq!(verdicts(&run, &engine), "+++");
}

#[test]
fn shared_and_saved_runs_include_the_program_source() {
    let run = stormy(PAXOS);
    let engine = finish(&run);
    let (position, hash) = (Position { turn: engine.turns(), actions: 0 }, engine.trace().hash());
    let view = figure::first_view(run.scene, &engine);
    let written = Link { spec: run.clone(), position, view, format: FORMAT, hash: hash.short() }.write();
    assert!(written.len() < PAXOS.len() * 2 / 3, "the text is compressed: {}", written.len());
    let link = Link::parse(&written).expect("it opens");
    assert_eq!((link.spec.program(), finish(&link.spec).trace().hash()), (Some(PAXOS), hash));

    let mut model = Model::new(&sandbox::SCENE);
    model.dispatch(Msg::Open(written));
    model.dispatch(Msg::Seed("5".to_owned()));
    for msg in [Msg::Seek(8), Msg::Seek(4), Msg::Assume("pauses".to_owned(), false)] {
        model.dispatch(msg);
    }
    assert_eq!(model.history().branches().count(), 2);
    let restored = restore(&save(&model)).expect("it opens");
    assert_eq!((restored.spec().program(), restored.spec().seed.0), (Some(PAXOS), 5));
    let exported: serde_json::Value = serde_json::from_str(&export::json(&restored)).expect("it is JSON");
    assert_eq!((&exported["scene"], &exported["program"]), (&json!("sandbox"), &json!(PAXOS)));
}

#[test]
#[ignore = "slow"]
fn search_finds_small_reproducible_counterexamples() {
    let no_promise = PAXOS.replace("if b >= self.disk.promised", "");
    let forgetful = PAXOS.replace("self.heard.values().flatten().max().map_or(net.me, |it| it.1)", "net.me");
    // Each case is (program, expected failure message, maximum number of faults in the counterexample).
    let cases = [
        (sandbox::DEFAULT, "added twice", 1),
        (LOCK, "2 nodes hold the lock", 1),
        (&no_promise, "two values were chosen", 5),
        (&forgetful, "two values were chosen", 0),
        (&COUNTER.replace("*mine = theirs.max(*mine)", "*mine += theirs"), "counted twice", 0),
    ];
    for (text, sentence, max) in cases {
        let (Searched::Counterexample { run, claim, turns, .. }, states) = search(&spec(text)) else {
            panic!("{sentence}: nothing was found")
        };
        let engine = finish(&run);
        let (_, failure) = sandbox::failure(&engine).expect("it replays");
        assert_eq!((claim.id, &*failure.what, run.program()), ("always", sentence, Some(text)));
        assert!(engine.turns().abs_diff(turns as u64) <= 1 && states < 60_000, "{sentence}: {states} states");
        let faults = run.tape.actions().iter().map(|action| match &action.act {
            Act::Only { packets, deeds: actions, .. } => packets.len() + actions.len(),
            _ => 1,
        });
        assert!(faults.sum::<usize>() <= max, "{sentence}: {:?}", run.tape);
        let told = narration::of(&lightcone_course::scenes::Evidence::new(&engine, &run, true));
        assert!(told.len() > max.min(1) && told[told.len() - 1].text.contains(sentence), "{told:?}");
    }
}

#[test]
#[ignore = "slow"]
fn search_injects_only_faults_listed_in_the_header() {
    // Without retries, only a message that the network duplicates can be added twice.
    let start = |faults: &str| {
        let run =
            spec(&sandbox::DEFAULT.replace("loss, delay", faults).replace("net.timer(\"retry\", 300);", ""));
        searcher::start(&run).expect("its settings fit").expect("the sandbox can be searched")
    };
    let nothing = start("").advance(3_000);
    assert_matches!(&nothing, Some(Searched::NoneFound(why)) if why.contains("// faults:"), "{nothing:?}");
    assert!(start("latency, pauses").advance(3_000).is_none());
    assert_matches!(start("reliable").advance(3_000), Some(Searched::Counterexample { .. }));
}

#[test]
fn status_forgets_the_failure_of_a_replaced_program() {
    let mut model = Model::new(&sandbox::SCENE);
    model.run_program(&COUNTER.replace("*mine = theirs.max(*mine)", "*mine += theirs"), true);
    model.dispatch(Msg::Step);
    assert!(model.status().contains("The run stops at line"), "{}", model.status());
    model.run_program(sandbox::DEFAULT, true);
    assert!(!model.status().contains("The run stops"), "{}", model.status());
}

#[test]
fn reset_after_changing_the_seed_keeps_the_program() {
    let (mut model, text) = (Model::new(&sandbox::SCENE), format!("{}// Edited.\n", sandbox::DEFAULT));
    model.run_program(&text, true);
    model.dispatch(Msg::Seed("77".to_owned()));
    assert_ne!(model.spec().seed, sandbox::SCENE.seed);
    model.dispatch(Msg::Reset);
    assert_eq!((model.spec().seed, model.spec().program()), (sandbox::SCENE.seed, Some(text.as_str())));
}
