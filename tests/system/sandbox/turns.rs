//! Compares what the debugger shows for each turn with the engine's trace and with the programs' own printed
//! output.

use lightcone_course::scenes::sandbox::turns::{Input, OutputKind, TurnKind, Turns};
use lightcone_course::scenes::{self, RunSpec, sandbox};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, EventKind, Face};

use super::{SHIPPED, TOUR, finish, spec, stormy};
use crate::seeds::one_in;

/// A test program whose handlers print their input, and the node's fields on entry and on exit. The test
/// replaces each `LINE` in it with the number of that line.
const REPORTER: &str = r#"// nodes: 3
// ends: 6 s
#[derive(Clone, Debug)]
enum Message { Vote { term: u64, log: Vec<u64> }, Ack(Option<u64>) }
#[derive(Default)]
struct Node { term: u64, share: f64, disk: Vec<u64> }
impl Node {
    fn report(&self) { println!("fields {:?} {:?} {:?}", self.term, self.share, self.disk); }
    fn start(&mut self, net: &mut Net) {
        self.report();
        let wait = 200 + net.random(300) as u64;
        net.timer("tick", wait); println!("LINE");
        self.report();
    }
    fn timer(&mut self, name: &str, net: &mut Net) {
        self.report();
        self.term += 1; println!("LINE");
        net.send_others(Message::Vote { term: self.term, log: self.disk.clone() });
        self.start(net);
    }
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {
        self.report();
        println!("input {from} {message:?}");
        self.take(from, message, net);
        self.report();
    }
    fn take(&mut self, from: usize, message: Message, net: &mut Net) {
        match message {
            Message::Vote { term, .. } if term > self.term => {
                self.term = term; println!("LINE");
                self.disk.push(term);
                net.send(from, Message::Ack(Some(term).filter(|term| term % 2 == 0)));
            }
            Message::Vote { .. } => println!("LINE"),
            Message::Ack(term) => {
                let Some(term) = term else {
                    return println!("LINE");
                };
                self.share += 0.0001 / term as f64; println!("LINE");
            }
        }
    }
}
"#;

fn printed(turns: &Turns, turn: usize) -> Vec<String> {
    let lines = turns.outputs(turn).into_iter().filter_map(|output| match output.kind {
        OutputKind::Print(line) => Some(line),
        _ => None,
    });
    lines.collect()
}

/// Formats each node field at `turn` as `name value`, or as `name old → value` if the turn changed it.
fn fields(turns: &Turns, turn: usize) -> Vec<String> {
    let fields = turns.details(turn).fields.into_iter().map(|field| match field.old {
        Some(old) => format!("{} {old} → {}", field.name, field.value),
        None => format!("{} {}", field.name, field.value),
    });
    fields.collect()
}

fn with_last(engine: &Engine) -> (Turns, usize) {
    let turns = Turns::of(engine);
    let last = turns.all().len() - 1;
    (turns, last)
}

#[test]
#[ignore = "slow"]
fn debugger_shows_the_same_values_that_the_program_prints() {
    for header in ["", "// traitors: 1\n"] {
        let text = [header, REPORTER].concat();
        let lines = || (1_u32..).zip(text.lines());
        let probes: Vec<u32> =
            lines().filter(|(_, line)| line.contains("LINE")).map(|(number, _)| number).collect();
        let text: String =
            lines().map(|(number, line)| line.replace("LINE", &number.to_string()) + "\n").collect();
        let (turns, mut unreached) = (Turns::of(&finish(&stormy(&text))), probes.clone());
        assert!(turns.all().iter().any(|turn| turn.kind == TurnKind::Restart));
        assert_eq!(turns.all().iter().any(|turn| turn.face == Some(Face::Second)), !header.is_empty());
        for place in (0..turns.all().len()).filter(|&place| turns.all()[place].kind != TurnKind::Crash) {
            let (details, printed) = (turns.details(place), printed(&turns, place));
            let mut ran = turns.lines(place).ran;
            ran.retain(|line| probes.contains(line));
            assert!(
                ran.iter().eq(probes.iter().filter(|line| printed.contains(&line.to_string()))),
                "{ran:?} {printed:?}"
            );
            unreached.retain(|line| !ran.contains(line));
            let (old, new): (Vec<&str>, Vec<&str>) = details
                .fields
                .iter()
                .map(|field| (&**field.old.as_ref().unwrap_or(&field.value), &*field.value))
                .unzip();
            assert_eq!(printed.first(), Some(&format!("fields {}", old.join(" "))));
            assert_eq!(printed.last(), Some(&format!("fields {}", new.join(" "))));
            if let Some(Input::Message { from, text }) = details.input {
                assert_eq!(printed[1], format!("input {} {text}", from.0));
            }
        }
        assert!(unreached.is_empty(), "{unreached:?}");
    }
}

#[test]
fn last_change_returns_the_latest_step_that_modified_the_field() {
    let turns = Turns::of(&finish(&stormy(&["// traitors: 1\n", REPORTER].concat())));
    let mut latest = std::collections::BTreeMap::new();
    for (index, turn) in turns.all().iter().enumerate() {
        for (nth, field) in turns.details(index).fields.iter().enumerate() {
            let latest = latest.entry((turn.node, turn.face, nth)).or_insert(None);
            assert_eq!(turns.previous_change(index, nth), *latest);
            *latest = field.old.as_ref().map(|_| index).or(*latest);
            assert_eq!(turns.last_change(index, nth), *latest);
        }
    }
    assert!(latest.values().flatten().count() > 6);
    assert_eq!((turns.last_change(9, 3), turns.last_change(usize::MAX, 0)), (None, None));
}

/// Runs the shipped programs under faults, and compares the debugger's view of each turn with the trace.
/// This also exercises an assertion in the judge: recording a handler call for the debugger must not change
/// its outcome or steps.
#[test]
#[ignore = "slow"]
fn debugger_agrees_with_the_trace_for_every_shipped_program() {
    let mut requests = 0;
    let challenge = ("cas".to_owned(), include_str!("../../challenges/cas/right.txt").to_owned());
    for (name, text) in one_in(4, 0, SHIPPED.iter().cloned()).chain([challenge]) {
        let mut engine = stormy(&text).start();
        while engine.turns() < 100 && engine.step().is_ok() {}
        let (turns, trace) = (Turns::of(&engine), engine.trace());
        for (index, turn) in turns.all().iter().enumerate() {
            let (details, ran) = (turns.details(index), turns.lines(index).ran);
            assert!(turn.events.iter().all(|&event| trace.node(event) == turn.node), "{name}");
            assert!(
                turn.face.is_some() || turn.events.iter().all(|&event| turns.of_event(event) == Some(index))
            );
            assert!(
                turn.function.as_ref().map_or(ran.is_empty(), |function| ran.contains(&function.lines.0)),
                "{name}"
            );
            assert!(ran.iter().all(|&line| line as usize <= text.lines().count()), "{name}");
            requests += turn.function.iter().filter(|function| function.name == "request").count();
            if let Some(Input::Message { from, text }) = details.input {
                assert_eq!(trace.message(turn.events[0]).map(|message| trace.sender(message)), Some(from));
                assert!(trace.label_word(turn.events[0]).starts_with(&text[..1]), "{name}: {text}");
            }
            for output in details.outputs {
                assert!(output.line.is_none_or(|line| ran.contains(&line)), "{name}: {output:?}");
                let Some(event) = output.event else { continue };
                match output.kind {
                    OutputKind::Send { to, .. } => {
                        assert_eq!(trace.message(event).map(|message| trace.receiver(message)), Some(to));
                    }
                    OutputKind::Disk => assert_eq!(trace.kind(event), EventKind::Write),
                    _ => assert_eq!(trace.kind(event), EventKind::Local),
                }
            }
        }
    }
    assert!(requests > 0);
}

#[test]
fn debugger_shows_that_only_disk_state_survives_a_crash() {
    let mut engine = spec(TOUR).start();
    (0..2).for_each(|_| assert!(engine.step().is_ok()));
    engine.act(&Act::Crash(NodeId(1))).expect("it is up");
    let crash =
        Turns::of(&engine).all().iter().position(|turn| turn.kind == TurnKind::Crash).expect("a crash");
    let left =
        ["disk.stay 1", "disk.log [(7, -190)]", "last Some(0) → None", "seen {7} → {}", "counts [0, 0]"];
    assert_eq!(fields(&Turns::of(&engine), crash), left);
    while engine.step().is_ok() {}
    let ((turns, check), (event, failure)) =
        (with_last(&engine), sandbox::failure(&engine).expect("it fails"));
    assert_eq!((turns.all()[check].kind, turns.of_event(event)), (TurnKind::Check, Some(check)));
    assert_eq!(turns.details(check).failure.map(|mistake| mistake.what), Some(failure.what));
    assert_eq!(turns.lines(check).ran, [35, 36, 37]);
    assert_eq!(fields(&turns, check)[5..8], ["disk.stay 1", "disk.log [(7, -190)]", "last None"]);
    assert_eq!([0, 5, 7].map(|field| turns.last_change(check, field)), [None, Some(crash - 1), Some(crash)]);
}

#[test]
fn debugger_shows_that_a_disk_write_interrupted_by_a_crash_is_lost() {
    let mut engine = spec(TOUR).start();
    engine.act(&Act::CrashAfter(NodeId(1), 1)).expect("it is up");
    (0..2).for_each(|_| assert!(engine.step().is_ok()));
    let (turns, crash) = with_last(&engine);
    assert!(
        turns.outputs(crash - 1).iter().map(|output| output.event.is_some()).eq([true, false, false, false])
    );
    assert_eq!(fields(&turns, crash)[0], "disk.stay 1 → 0");
}

#[test]
fn debugger_shows_what_a_handler_did_before_panicking() {
    let engine = finish(&spec(&TOUR.replace("self.last = Some(from)", "self.last = Some(from - 1)")));
    let (turns, last) = with_last(&engine);
    assert_eq!(engine.halt().and_then(|(event, _)| turns.of_event(event)), Some(last));
    assert_eq!(turns.lines(last).ran, [21, 22, 23, 24, 25, 26]);
    assert_eq!(turns.details(last).failure.map(|mistake| mistake.line), Some(26));
    assert_eq!(fields(&turns, last)[..3], ["disk.stay 0 → 1", "disk.log [] → [(7, -190)]", "last None"]);
    assert_eq!(printed(&turns, last), ["at 110 \u{fffd}[2J<b>"]);
}

#[test]
fn truncating_a_long_field_value_keeps_the_changed_part_visible() {
    let text = TOUR
        .replace("if net.me == 0", "self.seen = (0..900).collect(); if net.me == 0")
        .replace("seen.insert(key)", "seen.remove(&890)");
    let (turns, last) = with_last(&finish(&spec(&text)));
    let seen = &fields(&turns, last - 1)[3];
    assert!(
        seen.starts_with("seen …")
            && seen.contains("889, 890")
            && seen.contains("889, 891")
            && seen.len() < 300,
        "{seen}"
    );
}

#[test]
fn debugger_shows_failures_that_occur_outside_any_handler() {
    for text in [include_str!("../../challenges/broadcast/wrong-keeps-to-itself.txt"), "fn"] {
        let engine = finish(&spec(text));
        let (turns, (event, failure)) = (Turns::of(&engine), sandbox::failure(&engine).expect("it fails"));
        let failed = turns.of_event(event).expect("a turn");
        assert_eq!(turns.details(failed).failure.map(|mistake| mistake.what), Some(failure.what));
        assert!(turns.lines(failed).ran.is_empty());
    }
    assert_eq!(Turns::of(&finish(&RunSpec::of(scenes::find("ghost").expect("a scene")))).all(), []);
}
