//! Tests of the story, which explains a failing run in sentences: which events it selects, that every
//! statement is true of the run, and how the page shows it.

use std::collections::BTreeSet;

use lightcone_app::picture::PictureCache;
use lightcone_app::{LessonMsg, Model, Msg, Selection, screen};
use lightcone_course::explore::searcher::Searched;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::sandbox::{self, Ending, Sentence, Story};
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime, WallReading};
use lightcone_engine::sim::{
    Act, Engine, EventKind, MessageRef, MessageState, PlannedFault, PlannedFaultKind, Settings,
};
use serde_json::Value;

use super::texts::{spec, stormy};
use super::{COUNTER, LOCK, PAXOS, finish, search};

/// A lock service whose leases expire by the wall clock. Ada requests the lock at 100 ms and Bo at 400 ms.
/// The heartbeats and the unread `beats` field are irrelevant noise.
const LEASE: &str = r#"// nodes: Lock, Ada, Bo
// delay: 10 ms
// ends: 1 s
#[derive(Clone)]
enum Message { Beat, Ask { tag: u64 }, Grant(u64) }
#[derive(Default)]
struct Node { beats: u64, until: i64, holds: bool }
impl Node {
    fn start(&mut self, net: &mut Net) {
        if net.me > 0 { net.timer("beat", 70); net.timer("ask", 300 * net.me as u64 - 200); }
    }
    fn timer(&mut self, name: &str, net: &mut Net) {
        if name == "ask" { return net.send(0, Message::Ask { tag: 7 * net.me as u64 }); }
        net.send(0, Message::Beat);
        net.timer("beat", 70);
    }
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {
        self.beats += 1;
        match message {
            Message::Ask { tag } if net.wall >= self.until => {
                self.until = net.wall / 1000 * 1000 + 2000;
                net.send(from, Message::Grant(tag));
            }
            Message::Grant(tag) => { self.holds = true; net.note("got", tag); }
            _ => {}
        }
    }
}
fn always(nodes: &[Node]) {
    assert!(!(nodes[1].holds && nodes[2].holds), "both hold the lock");
}
"#;

const LOCK_NODE: NodeId = NodeId(0);

/// Runs the program `text` to its end, applying each act at its given time in milliseconds.
fn run_with_acts(text: &str, acts: &[(u64, Act)]) -> Engine {
    let mut engine = spec(text).start();
    for (ms, act) in acts {
        let at = TrueTime::ZERO + Duration::millis(*ms);
        while engine.next_at().is_some_and(|next| next <= at) && engine.step().is_ok() {}
        for act in [&Act::Wait(at), act] {
            engine.act(act).expect("it can be done");
        }
    }
    while engine.step().is_ok() {}
    engine
}

fn short(story: &Story) -> Vec<&str> {
    story.short().map(|it| &*it.text).collect()
}

fn open_counterexample(text: &str) -> (RunSpec, Model) {
    let (Searched::Counterexample { run, claim, .. }, _) = search(&spec(text)) else { panic!("none found") };
    let mut model = Model::new(&sandbox::SCENE);
    model.run_program(text, true);
    model.show_counterexample(&run, claim);
    (*run, model)
}

#[test]
fn failure_explanation_reports_a_clock_jump_and_the_handler_it_affects() {
    let engine = run_with_acts(LEASE, &[(300, Act::SetClock(LOCK_NODE, WallReading(5_300_000_000)))]);
    let story = sandbox::story(&engine, None);
    assert_eq!(
        short(&story),
        [
            "Lock gets Ask { tag: 7 } from Ada: until 0 → 2000. It sends Grant to Ada.",
            "Ada gets Grant(7) from Lock: holds false → true.",
            "Lock's clock jumps forward by 5 s.",
            "Lock gets Ask { tag: 14 } from Bo (the node's clock jumped before this event): until 2000 → 7000. It sends Grant to Bo.",
            "Bo gets Grant(14) from Lock: holds false → true.",
            "The run stops at line 30: both hold the lock.",
        ]
    );
    // The full story adds the two requests, but does not mention the heartbeats.
    assert_eq!(story.sentences.len(), 8, "{story:#?}");
    assert!(story.sentences.iter().all(|it| !it.text.to_lowercase().contains("beat")), "{story:#?}");
}

/// Ada works for a while after the grant, and then releases the lock.
const WORKER: &str = r#"// nodes: Lock, Ada
// delay: 10 ms
#[derive(Clone)]
enum Message { Ask, Grant, Release }
#[derive(Default)]
struct Node { releases: u64 }
impl Node {
    fn start(&mut self, net: &mut Net) { if net.me == 1 { net.timer("ask", 10); } }
    fn timer(&mut self, name: &str, net: &mut Net) {
        net.send(0, if name == "ask" { Message::Ask } else { Message::Release });
    }
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {
        match message {
            Message::Ask => net.send(from, Message::Grant),
            Message::Grant => net.timer("work", 200),
            Message::Release => self.releases += 1,
        }
    }
}
fn always(nodes: &[Node]) { assert!(nodes[0].releases == 0, "released"); }
"#;

#[test]
fn failure_explanation_traces_a_timeout_back_to_the_handler_that_set_the_timer() {
    let story = sandbox::story(&finish(&spec(WORKER)), None);
    assert_eq!(
        Vec::from_iter(story.sentences.iter().map(|it| &*it.text)),
        [
            "Ada's timer “ask” fires. It sends Ask to Lock.",
            "Lock gets Ask from Ada. It sends Grant to Ada.",
            "Ada gets Grant from Lock. It sets its timer “work” to 200 ms.",
            "Ada's timer “work” fires. It sends Release to Lock.",
            "Lock gets Release from Ada: releases 0 → 1.",
            "The run stops at line 20: released.",
        ]
    );
}

#[test]
fn failure_explanation_does_not_blame_a_clock_jump_for_a_lease_granted_after_the_jump() {
    // Ada acquires her lease after the jump, and it has expired by any clock when Bo requests the lock.
    let text = LEASE.replace("net.wall / 1000 * 1000 + 2000", "net.wall + 200");
    let engine = run_with_acts(&text, &[(50, Act::SetClock(LOCK_NODE, WallReading(350_000_000)))]);
    let told = short(&sandbox::story(&engine, None)).join(" ");
    assert!(told.contains("jumps forward by 300 ms") && told.contains("both hold the lock"), "{told}");
    assert!(!told.contains("clock jumped before this event"), "{told}");
}

#[test]
fn failure_explanation_reports_even_a_tiny_injected_delay() {
    let message = MessageRef { from: NodeId(1), to: LOCK_NODE, nth: 0, copy: 0 };
    let fault = PlannedFaultKind::Late { message, by: Duration(300_000) };
    let plan = Act::Plan(PlannedFault { from: TrueTime::ZERO, until: TrueTime(1_000_000_000), fault });
    let told = short(&sandbox::story(&run_with_acts(LEASE, &[(10, plan)]), None)).join(" ");
    assert!(told.starts_with(&format!("Lock gets Beat from Ada, {} late", Duration(300_000))), "{told}");
}

#[test]
fn failure_explanation_reports_a_delay_even_if_a_crash_drops_the_message() {
    let beat = MessageRef { from: NodeId(1), to: LOCK_NODE, nth: 0, copy: 0 };
    let acts = [
        (72, Act::Delay(beat, Duration::millis(45))),
        (122, Act::Crash(LOCK_NODE)),
        (152, Act::Restart(LOCK_NODE)),
    ];
    let story = sandbox::story(&run_with_acts(LEASE, &acts), None);
    let told: Vec<&str> = story.short().filter(|it| it.has_fault).map(|it| &*it.text).collect();
    assert!(told.len() == 2 && told[0].ends_with("Ada's Beat to Lock is delayed by 45 ms."), "{told:?}");
    assert!(told[1].contains("Lock crashes"), "{told:?}");
}

#[test]
fn failure_explanation_reports_the_state_that_a_crash_erased() {
    let engine = run_with_acts(LEASE, &[(200, Act::Crash(LOCK_NODE)), (350, Act::Restart(LOCK_NODE))]);
    let story = sandbox::story(&engine, None);
    let crash = story.short().find(|it| it.has_fault).expect("a fault");
    assert_eq!(crash.text, "Lock crashes and is down for 150 ms: until 2000 → 0.");
    // Two rounds of heartbeats reach the node that is down.
    assert_eq!((crash.messages.len(), story.short().filter(|it| it.has_fault).count()), (4, 1));
    assert!(short(&story).iter().any(|it| it.starts_with("Lock gets Ask { tag: 14 }")), "{story:#?}");
}

#[test]
fn failure_explanation_reports_each_network_fault_once() {
    let (ada, bo) = (NodeId(1), NodeId(2));
    let beat = |from, nth| MessageRef { from, to: LOCK_NODE, nth, copy: 0 };
    let acts = [
        (72, Act::Drop(beat(ada, 0))),
        (73, Act::Duplicate(beat(bo, 0))),
        (142, Act::Delay(beat(bo, 1), Duration::millis(25))),
        (200, Act::Partition { group: vec![ada], one_way: false }),
        (450, Act::Join { group: vec![ada] }),
        (600, Act::Cut { from: bo, to: LOCK_NODE, one_way: true }),
    ];
    let story = sandbox::story(&run_with_acts(&LEASE.replace("self.beats += 1;", ""), &acts), None);
    assert_eq!(
        short(&story),
        [
            "Ada's Beat to Lock is lost.",
            "Lock gets a second copy of Beat from Bo.",
            "Lock gets Beat from Bo, 25 ms late.",
            "Ada is partitioned for 250 ms.",
            "The link from Bo to Lock is partitioned from here on.",
        ]
    );
}

#[test]
fn failure_explanation_merges_consecutive_partitions_of_one_node() {
    let cut = Act::Partition { group: vec![NodeId(1)], one_way: false };
    let heal = Act::Join { group: vec![NodeId(1)] };
    let engine = run_with_acts(LEASE, &[(200, cut.clone()), (350, heal.clone()), (480, cut), (560, heal)]);
    assert_eq!(short(&sandbox::story(&engine, None)), ["Ada is partitioned 2 times, for 230 ms in total."]);
}

#[test]
fn failure_explanation_merges_partitions_of_different_nodes_unless_they_overlap() {
    let cut = |node| Act::Partition { group: vec![NodeId(node)], one_way: false };
    let heal = |node| Act::Join { group: vec![NodeId(node)] };
    let told = |acts: &[(u64, Act)]| short(&sandbox::story(&run_with_acts(LEASE, acts), None)).join("|");
    assert_eq!(
        told(&[(200, cut(1)), (450, heal(1)), (480, cut(2)), (600, heal(2)), (650, cut(1))]),
        "Ada is partitioned for 250 ms, then Bo is partitioned for 120 ms, then Ada is partitioned until the end."
    );
    assert_eq!(
        told(&[(200, cut(1)), (330, cut(2)), (450, heal(1))]),
        "Ada is partitioned for 250 ms.|Bo is partitioned from here on."
    );
}

#[test]
fn explanation_of_selected_events_omits_unrelated_crashes() {
    let unchecked = LEASE.replace("nodes[2].holds", "nodes[0].holds");
    let engine = run_with_acts(
        &unchecked,
        &[(200, Act::Crash(LOCK_NODE)), (300, Act::Restart(LOCK_NODE)), (600, Act::Crash(NodeId(1)))],
    );
    let trace = engine.trace();
    let events: Vec<EventId> = trace.events().filter(|&it| trace.label_word(it) == "got").collect();
    let story =
        sandbox::story(&engine, Some(&Ending { events: events.clone(), text: "Two got it.".to_owned() }));
    let [.., answer, last] = &story.sentences[..] else { panic!("{story:#?}") };
    assert_eq!((&*last.text, &last.events, events.len()), ("Two got it.", &events, 2));
    assert!(
        answer.text.starts_with("Bo gets Grant(14)") && answer.text.ends_with("It logs “got 14”."),
        "{answer:?}"
    );
    let told = short(&story).join(" ");
    assert!(
        told.contains("“got 7”") && told.contains("Lock crashes") && !told.contains("Ada crashes"),
        "{told}"
    );
}

#[test]
fn failure_explanation_reports_the_write_that_led_to_a_panic() {
    let text = LEASE.replace("self.beats += 1;", "assert!(net.now < 400 || self.until == 0, \"taken\");");
    let story = sandbox::story(&finish(&spec(&text)), None);
    let told = short(&story);
    assert!(told.iter().any(|it| it.contains("from Ada: until 0 → 2000")), "{told:?}");
    assert_eq!(
        told[told.len() - 2..],
        ["Lock gets Ask { tag: 14 } from Bo.", "The run stops at line 18: taken."]
    );
}

#[test]
fn failure_explanation_ends_with_the_assertion_message() {
    let last = |check: &str| {
        let text =
            LEASE.replace("assert!(!(nodes[1].holds && nodes[2].holds), \"both hold the lock\");", check);
        sandbox::story(&finish(&spec(&text)), None).sentences.pop().expect("a failure").text
    };
    let short = last("assert_eq!(nodes[0].until, 0, \"taken\");");
    assert_eq!(short, "The run stops at line 30: taken (left: 2000, right: 0).");
    let hint = "Hint: the sides first differ at `[0]`: 2000 on the left, 0 on the right";
    assert_eq!(
        last("assert_eq!([nodes[0].until; 12], [0; 12], \"taken\");"),
        format!("The run stops at line 30: taken. {hint}")
    );
    assert_eq!(
        last("assert_eq!([nodes[0].until; 200], [0; 200]);"),
        format!("The run stops at line 30: assertion `left == right` failed. {hint}")
    );
}

/// Returns the numbers and booleans that occur in `text`, sorted as strings.
fn atoms(text: &str) -> Vec<&str> {
    let words = text.split(|it: char| !it.is_alphanumeric() && it != '_');
    let mut all: Vec<&str> =
        words.filter(|it| it.parse::<u64>().is_ok() || it.parse::<bool>().is_ok()).collect();
    all.sort_unstable();
    all
}

/// Verifies a sentence that describes a handler call in the explanation of a failing run. The message and
/// state changes that it quotes must match the engine's own JSON. Returns the number of field changes
/// checked.
fn compare_with_memory(run: &RunSpec, ended: &Engine, sentence: &Sentence) -> usize {
    let (trace, Sentence { event, text, .. }) = (ended.trace(), sentence);
    let node = trace.node(*event);
    let is_call = |it: &EventId| matches!(trace.kind(*it), EventKind::Receive | EventKind::Timer);
    let last = sentence.events.iter().copied().filter(|it| is_call(it) && trace.node(*it) == node).max();
    let Some(last) = last.filter(|_| is_call(event) && !text.contains("clock")) else { return 0 };
    assert!(text.starts_with(trace.shown_name(node)), "{text}");
    let mut engine = run.start();
    let mut memory_after = |turn: u64| {
        while engine.turns() < turn && engine.step().is_ok() {}
        engine.memory(node)
    };
    let (before, after) = (memory_after(trace.turn_of(*event) - 1), memory_after(trace.turn_of(last)));
    if let Some(message) = trace.message(*event) {
        let fields = engine.explain(message, trace.received_payload(*event).expect("a payload"));
        let (quote, rest) = text.split_once(" from ").expect("a sender");
        assert!(quote.contains('…') || atoms(quote) == atoms(&fields.expect("JSON").to_string()), "{text}");
        assert!(rest.contains(trace.shown_name(trace.sender(message))), "{text}");
    }
    // A crash does not take a turn of its own, so the engine may not expose the state between a crash and
    // this handler.
    let mut earlier = run.start();
    while earlier.turns() + 1 < trace.turn_of(*event) && earlier.step().is_ok() {}
    let mut unseen = trace.events_from(earlier.trace().len()).take_while(|it| *it <= last);
    let has_crashed = unseen.any(|it| (trace.kind(it), trace.node(it)) == (EventKind::Crash, node));
    let Some((before, after)) = before.zip(after).filter(|_| !has_crashed) else { return 0 };
    let changes = sentence.changes.split("; ").filter(|it| !it.is_empty() && !it.contains('…'));
    let compare = |change: &&str| {
        let (path, values) = change.split_once(' ').expect("a field");
        let (old, new) = values.split_once(" → ").expect("two values");
        let field =
            |memory: &Value| memory.pointer(&format!("/{}", path.replace('.', "/"))).map(Value::to_string);
        let (was, is) = (field(&before).expect(text), field(&after).expect(text));
        assert!(was != is && (atoms(old), atoms(new)) == (atoms(&was), atoms(&is)), "{text}: {was}, {is}");
    };
    changes.inspect(compare).count()
}

#[test]
#[ignore = "slow"]
fn failure_explanation_matches_the_trace_under_random_faults() {
    let no_promise = PAXOS.replace("if b >= self.disk.promised", "");
    let doubling = COUNTER.replace("*mine = theirs.max(*mine)", "*mine += theirs");
    let (mut failures, mut changes, mut kinds) = (0, 0, BTreeSet::new());
    for (text, seed) in [sandbox::DEFAULT, LOCK, LEASE, &no_promise, &doubling]
        .iter()
        .flat_map(|it| (1..9).map(move |seed| (it, seed)))
    {
        let mut run = stormy(text).with_dials(&[("reliable.reorder", "200000")]).expect("a dial");
        let mut assume = run.settings().assume.clone();
        assume.extend(["clocks", "pauses"].map(|fault| (fault.to_owned(), seed % 2 == 0)));
        run.set(Settings { assume, ..run.settings().clone() }).expect("these faults exist");
        run.seed = Seed(seed);
        let engine = finish(&run);
        let (trace, story) = (engine.trace(), sandbox::story(&engine, None));
        assert!(story.sentences.is_sorted_by_key(|it| it.event), "{story:#?}");
        let faults = || story.short().filter(|it| it.has_fault);
        for event in trace.events() {
            let word = match trace.kind(event) {
                EventKind::Crash => "crashes",
                EventKind::Pause => "is paused",
                EventKind::ClockStep => "clock jumps",
                _ => continue,
            };
            assert!(
                faults().any(|it| it.events.contains(&event) && it.text.contains(word)),
                "{event:?}: {story:#?}"
            );
            kinds.insert(word);
        }
        let is_troubled = |&message: &_| {
            let is_harm =
                |effect: &str, size: u64| effect == "copy" || effect == "held back" && size >= 1_000_000;
            trace.state(message) == MessageState::Lost
                || trace.fate(message).iter().any(|it| is_harm(it.effect, it.size))
        };
        for message in trace.message_ids().filter(is_troubled) {
            assert!(faults().any(|it| it.messages.contains(&message)), "{message:?}: {story:#?}");
        }
        for sentence in faults().filter(|it| it.text.ends_with(" lost.") && it.changes.is_empty()) {
            let last = *sentence.messages.last().expect("a message");
            assert_eq!(trace.state(last), MessageState::Lost, "{sentence:?}");
        }
        if let Some((event, halt)) = engine.halt() {
            assert_eq!(story.sentences.last().map(|it| (it.event, &it.text)), Some((event, &halt.sentence)));
            failures += 1;
        }
        changes += story.sentences.iter().map(|it| compare_with_memory(&run, &engine, it)).sum::<usize>();
    }
    assert!(
        failures >= 15 && changes >= 60 && kinds.len() >= 2,
        "{failures} failures, {changes} changes, {kinds:?}"
    );
}

#[test]
#[ignore = "slow"]
fn diagram_highlights_the_messages_mentioned_in_the_failure_explanation() {
    let (run, mut model) = open_counterexample(LOCK);
    let story = sandbox::story(&finish(&run), None).sentences;
    assert!(screen::caption(&model).is_failure, "it opens at the failure");
    let mut cache = PictureCache::default();
    let stage = cache.stage(&model, &model.lab_view((1_000.0, 600.0)), 0.0);
    let light = cache.spotlight().expect("a spotlight");
    let told: BTreeSet<_> = story.iter().flat_map(|it| &it.messages).collect();
    assert!(light.dims && told.len() < model.trace().messages());
    assert_eq!(light.messages.iter().collect::<BTreeSet<_>>(), told);
    assert!(stage.picture.labels.iter().any(|it| it.text == "holds false → true"));
    for (index, sentence) in story.iter().enumerate() {
        model.dispatch(Msg::Guide(LessonMsg::Story(index)));
        assert_eq!(model.view.selection, Selection::Event(sentence.event));
        assert_eq!(screen::caption(&model).text, sentence.text);
        let main = story[..=index].iter().filter(|it| it.is_main).count();
        assert_eq!(screen::sentences_told(&model), main);
    }
}

#[test]
fn failure_is_explained_even_when_no_fault_was_injected() {
    let (_, model) = open_counterexample(&COUNTER.replace("*mine = theirs.max(*mine)", "*mine += theirs"));
    let story = screen::story(&model);
    assert!(story.len() > 2 && story.iter().all(|(_, it)| !it.has_fault), "{story:#?}");
}

#[test]
fn editing_the_program_keeps_the_faults_of_the_counterexample() {
    let (Searched::Counterexample { run, claim, .. }, _) = search(&spec(sandbox::DEFAULT)) else {
        panic!("none found")
    };
    let mut model = Model::new(&sandbox::SCENE);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.run_program(sandbox::DEFAULT, true);
    model.show_counterexample(&run, claim);
    let (story, commented) = (screen::sentences(&model).to_vec(), format!("{} // x", sandbox::DEFAULT));
    let lenient = sandbox::DEFAULT.replace("assert!(", "assert!(true || ");
    for (program, holds) in [(&commented, false), (&lenient, true), (&commented, false)] {
        model.run_program(program, false);
        assert_eq!((screen::has_held(&model), &model.spec().tape), (holds, &run.tape));
        assert_eq!(screen::sentences(&model) == story, !holds);
        let next = lightcone_app::Link::parse(&screen::search_offer(&model).expect("a search").link)
            .expect("a link");
        assert_eq!(
            (next.spec.program(), next.spec.settings()),
            (Some(program.as_str()), &Settings::default())
        );
    }
    model.run_program(&commented, true);
    assert!(screen::has_held(&model) && !model.shows_search_result());
}
