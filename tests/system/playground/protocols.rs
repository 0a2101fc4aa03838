//! Tests the protocol file, and the textbook behaviour of the protocols that run on built-in scenes.

use std::sync::Arc;

use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, lab};
use lightcone_course::lesson::syllabus;
use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::harms;
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::base::{Duration, Seed, TrueTime};
use lightcone_engine::sim::{Act, Engine, NoteKind};

use crate::seeds::one_in;

const FILE: &str = protocols::catalogue::ENTRIES;

/// Returns every protocol that `programs.rs` does not cover, with the settings that make it safe and live, and the
/// property that it may still violate.
fn robust() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    let scenes =
        protocols::headings().iter().filter(|it| !super::compiled::IDS.contains(&it.id) && it.id != "raft");
    scenes.map(|heading| {
        let fields = super::folders::cases(heading.id, "safe with").pop().unwrap_or_default();
        (heading.id, *fields.first().unwrap_or(&"protocol.length = 300 s"), *fields.get(1).unwrap_or(&""))
    })
}

/// Loads a protocol with more lines at the end of its entry.
fn extended(id: &str, lines: &str) -> Arc<Protocol> {
    let entry = FILE.split("\n[").find(|entry| entry.starts_with(&format!("{id}]"))).unwrap();
    protocols::parse(format!("[{entry}\n{lines}").leak(), id, None)
        .unwrap_or_else(|why| panic!("{lines}: {why}"))
}

/// Executes the turns of `run` up to and including `time`, and all actions due by then.
fn run_to(run: &RunSpec, time: TrueTime) -> Engine {
    let mut scout = run.start();
    let mut engine = run.start();
    while scout.step().is_ok_and(|turn| turn.at <= time) {
        engine.step().unwrap();
    }
    while engine.follow_tape().unwrap() {}
    engine
}

/// Lists the properties that do not hold at the end of `run`. An undecided one begins with a question mark.
fn failures(protocol: &Protocol, run: &RunSpec) -> Vec<String> {
    let properties = protocol.properties(run, &run_to(run, protocol.end(run)), true);
    let failed = properties.into_iter().filter(|it| it.verdict != Verdict::Holds);
    let mark = |verdict| if verdict == Verdict::Undecided { "?" } else { "" };
    failed.map(|it| format!("{}{}: {}", mark(it.verdict), it.name, it.detail)).collect()
}

#[track_caller]
fn check(id: &str, sets: &[&str], expected: &[&str]) {
    let protocol = extended(id, &format!("set: {}", sets.join("; ")));
    assert_eq!(failures(&protocol, &protocol.run.spec), expected, "{sets:?}");
}

/// Presses the button with the given index at the end of `run`.
fn press(protocol: &Protocol, run: &mut RunSpec, index: usize) {
    let mut engine = run_to(run, protocol.end(run));
    engine.act(&protocol.commands(&engine)[index].act.clone().expect("the button is enabled")).unwrap();
    run.tape = engine.tape().clone();
}

#[test]
fn every_start_is_healthy_and_leaves_time_for_its_commands() {
    for heading in protocols::headings() {
        let id = heading.id;
        let protocol = protocols::load(id).unwrap();
        let start = &protocol.run.spec;
        let end = protocol.end(start);
        assert_eq!(failures(&protocol, start), [""; 0], "{id}");
        assert!(end.since_epoch() < protocol.deadline().unwrap(), "{id} ends at {end}");
        assert!(start.setup().horizon.since_epoch() >= Duration::secs(60), "{id}");
        assert!(syllabus::find(heading.lesson).is_some(), "{id}");
        for setting in &protocol.settings {
            let default = start.find_dial(setting.name).unwrap().1.default;
            let value = start.all_settings().dials.get(setting.name).copied().unwrap_or(default);
            assert!(setting.choices.iter().any(|it| it.0 == value), "{id}: {}", setting.name);
        }
        for index in 0..protocol.commands(&start.start()).len() {
            let mut run = start.clone();
            press(&protocol, &mut run, index);
            let later = protocol.end(&run);
            assert!(later > end, "{id}: command {index}");
            assert_ne!(run_to(&run, later).trace().hash(), run_to(start, later).trace().hash(), "{id}");
        }
    }
}

#[test]
fn commit_survives_a_lost_message_but_not_an_unreachable_coordinator() {
    let id = "two-phase-commit";
    let lost = "drop 1st send \"go\" at C";
    let waiting = "Termination: Lyra is still waiting at the 4.37 s deadline";
    check(id, &[lost], &[]);
    check(id, &["drop 1st send \"ack\" at P1"], &[]);
    check(id, &["at 0.365 s isolate P2; at 9 s heal"], &[]);
    check(id, &[lost, "at 0.37 s isolate C"], &[waiting]);
    check(id, &[lost, "protocol.resend = off"], &[waiting]);
    check(id, &[lost, "protocol.resend = off; in-doubt.doubt = ask"], &[]);
    check(id, &[lost, "in-doubt.doubt = give-up"], &["Agreement: Lyra aborted while Coordinator committed"]);
    check(id, &["drop 1st send \"yes\" at P1"], &[]);
    check(id, &["at 0.1 s crash C"], &[]);
    check(id, &["at 0.3 s crash P1; at 1 s restart P1"], &[]);
    let blocked = "Termination: Vega, Lyra and Orion are still waiting at the 4.3 s deadline";
    check(id, &["at 0.3 s crash C", "in-doubt.doubt = ask"], &[blocked]);
}

#[test]
fn deadline_is_not_missed_before_it_passes() {
    let protocol = extended("two-phase-commit", "set: protocol.resend = off; drop 1st send \"go\" at C");
    let run = &protocol.run.spec;
    // The deadline counts from the last action, which drops the message at 370 ms.
    assert_eq!(protocol.end(run).since_epoch(), Duration::millis(4_370));
    let termination = &protocol.properties(run, &run_to(run, TrueTime(880_000_000)), false)[2];
    assert_eq!((termination.verdict, &*termination.detail), (Verdict::Undecided, "Lyra is still waiting"));
}

#[test]
fn abort_is_reported_although_it_violates_no_property() {
    for (vote, expected) in [
        ("yes", "Every participant voted yes, so the transaction commits."),
        ("no", "The transaction aborts, because Orion voted no."),
    ] {
        let protocol = extended("two-phase-commit", &format!("set: in-doubt.third = {vote}"));
        let run = &protocol.run.spec;
        assert_eq!(protocol.news(run, &run_to(run, protocol.end(run))).as_deref(), Some(expected));
    }
}

#[test]
fn plain_commit_scene_does_not_report_a_wait_longer_than_its_run() {
    let run = RunSpec::of(lightcone_course::scenes::find("in-doubt").unwrap());
    let engine = run_to(&run, run.setup().horizon);
    let told = run.findings(&engine, true).iter().find_map(|it| harms::told(run.scene, it)).unwrap();
    assert_eq!(engine.now().since_epoch(), Duration::millis(880));
    assert!(told.contains("blocked") && !told.contains("seconds"), "{told}");
}

#[test]
fn retry_executes_twice_without_idempotency_keys() {
    let id = "request-retry";
    check(id, &["drop 1st send at G"], &[]);
    check(id, &["drop 1st send at S"], &["At most once: Vega executed a request more than once"]);
    check(id, &["drop 1st send at S", "thruster.remedy = keys-in-one-step"], &[]);
    check(id, &["at 2.5 s crash S"], &["Termination: Kourou is still waiting at the 12.5 s deadline"]);
    check(id, &["at 2.5 s crash S; at 40 s restart S"], &[]);
    check(id, &["at 3.05 s crash G"], &["?Termination: Kourou crashed while waiting for a reply"]);
}

#[test]
fn failover_repeats_and_fencing_makes_a_split_brain_harmless() {
    let id = "failover";
    let split = "Single primary: Server B took over while Server A was still the primary";
    let partition = "at 10 s isolate A; at 19.1 s heal";
    check(id, &["at 10 s crash A; at 20 s restart A; at 30 s crash B"], &[]);
    check(id, &[partition], &[split, "Integrity: conflicting writes damaged the file"]);
    check(id, &[partition, "protocol.fencing = on"], &[split]);
    check(id, &["drop 2nd send \"beat\" at A", "failover.timeout = 7 s"], &[]);
    check(
        id,
        &["at 1 s crash A; at 1 s crash B"],
        &["Availability: there is no primary at the 16 s deadline"],
    );
}

#[test]
fn broadcast_needs_causal_delivery_and_outlives_its_sender() {
    let id = "causal-broadcast";
    let early = "Causal order: Vega delivered a message before another message that causally precedes it";
    check(id, &["answer-first.reads = each-sender-in-order"], &[early]);
    check(id, &["drop 2nd send at G1; at 0.6 s crash G1"], &[]);
    check(id, &["at 0 s isolate S17"], &["Agreement: Vega is still waiting at the 6 s deadline"]);
}

#[test]
fn snapshot_needs_markers_and_reliable_fifo_channels() {
    let id = "snapshot";
    let short = "Conservation: the snapshot totals 260 kg instead of 300 kg";
    let overtaken = "delay 1st send \"pays\" at G3 by 2 s";
    check(id, &["audit.writes-down = at-noon"], &[short]);
    check(id, &[overtaken], &[short]);
    check(id, &[overtaken, "protocol.fifo = on"], &[]);
}

#[test]
fn snapshot_picture_shows_no_total_once_a_payment_is_lost() {
    let shows_total = |model: &mut Model| {
        let kind = model.offered_instruments()[0].kind;
        model.dispatch(Msg::Instrument(InstrumentMsg::Show(Some(kind))));
        let picture = PictureCache::default().instrument(model, (1_096.0, 420.0)).unwrap().unwrap();
        picture.text_table.rows.iter().flatten().any(|cell| cell.contains("300 kg"))
    };
    let mut model = Model::new(lightcone_course::scenes::OPENING);
    lab::protocol::open(&mut model, "snapshot").unwrap();
    assert!(shows_total(&mut model));
    lab::fit::flip(&mut model, "reliable", false);
    assert!(lab::protocol::properties(&model)[0].detail.contains("instead of 300 kg"));
    assert!(!shows_total(&mut model));
}

#[test]
fn paused_lease_holder_loses_an_update_unless_it_is_fenced() {
    let shared = "Single holder: Svalbard and Kourou both believed that they held the lease";
    let paused = "?Progress: Kourou is paused, and can complete an update only after it resumes";
    let lost = "Serializability: a write overwrote an earlier increment";
    for (fix, expected) in [("none", &[lost, shared][..]), ("tokens-at-reads-and-writes", &[shared])] {
        let protocol = extended("lease", &format!("set: ghost.remedy = {fix}"));
        let mut run = protocol.run.spec.clone();
        press(&protocol, &mut run, 0);
        assert_eq!(failures(&protocol, &run), [shared, paused]);
        press(&protocol, &mut run, 0);
        assert_eq!(failures(&protocol, &run), expected);
    }
    check("lease", &["at 5.8 s crash G1"], &[]);
}

#[test]
fn an_expiry_that_waited_during_the_locks_pause_ends_no_newer_lease() {
    let pauses = "at 0.6 s pause G1; at 8 s resume G1; at 9.5 s pause L; at 11 s resume L";
    let failures_with = |dial: &str| {
        let protocol = extended("lease", &format!("set: {pauses}; protocol.stale-expiry = {dial}"));
        failures(&protocol, &protocol.run.spec)
    };
    assert_eq!(failures_with("off"), [""; 0]);
    assert!(!failures_with("on").is_empty());
}

#[test]
fn partitioned_quorum_store_is_unavailable_or_inconsistent() {
    let id = "quorum-store";
    let partition = "at 1 s partition A, M1; at 2 s write 2 at A; at 3 s read at B";
    let stale = "Linearizability: Bob read a value that contradicts an earlier read or write";
    let querying =
        "Availability: Alice's write is still waiting for its read quorum (R = 2) at the 7 s deadline";
    check(id, &[partition, "two-questions.writes = one; protocol.write-back = on"], &[querying]);
    check(id, &[partition, "two-questions.writes = one"], &[stale]);
    check(
        id,
        &[partition, "two-questions.reads = one; protocol.replica-delay = 0 ms"],
        &["Availability: Alice is still waiting at the 7 s deadline"],
    );
    check(id, &[partition, "at 9 s heal"], &[]);
    check(id, &[partition, "two-questions.writes = one; two-questions.reads = one"], &[stale]);
    check(id, &["at 0 s crash M1"], &[]);
    check(id, &["two-questions.reads = one"], &[stale]);
}

#[test]
fn write_back_keeps_reads_from_going_backwards() {
    let id = "quorum-store";
    let reads = "drop send \"write\" at A; drop 3rd send \"write\" at A; at 0.3 s crash A; at 0.6 s crash M2; at 0.7 s read at B";
    let undecided = "?Availability: Alice crashed while waiting for replies from a quorum";
    check(
        id,
        &[reads],
        &["Linearizability: Bob read a value that contradicts an earlier read or write", undecided],
    );
    check(id, &[reads, "protocol.write-back = on"], &[undecided]);
}

#[test]
fn each_write_uses_a_new_value_and_a_crashed_client_cannot_write() {
    let protocol = protocols::load("quorum-store").unwrap();
    let mut run = protocol.run.spec.clone();
    for button in [0, 1, 0, 1] {
        press(&protocol, &mut run, button);
    }
    let mut engine = run_to(&run, protocol.end(&run));
    let reads = engine.trace().notes().filter(|note| note.kind == NoteKind::Read);
    let reads =
        reads.map(|note| format!("{} {}", engine.trace().shown_name(note.node), note.number.unwrap()));
    assert_eq!(Vec::from_iter(reads), ["Bob 1", "Bob 2", "Bob 3"]);
    engine.act(&Act::Crash(run.scene.node_named("A").unwrap())).unwrap();
    assert_eq!(protocol.commands(&engine)[0].act, None);
}

#[test]
#[ignore = "slow"]
fn protocols_recover_from_a_crash_or_partition_of_any_node_at_any_moment() {
    for (id, sets, excused) in robust() {
        let healthy = extended(id, &format!("set: {sets}"));
        let engine = run_to(&healthy.run.spec, healthy.end(&healthy.run.spec));
        let trace = engine.trace();
        let mut times = Vec::from_iter(trace.events().map(|event| trace.at(event).0 / 1_000_000));
        times.dedup();
        let cases = times.iter().flat_map(|time| trace.names().iter().map(move |node| (time, node)));
        // A prime period spreads the sample over the nodes.
        for (from, node) in one_in(7, 0, cases) {
            for (harm, repair, length) in
                [("crash", "restart", 250), ("crash", "restart", 12_000), ("isolate", "heal", 12_000)]
            {
                let acts = format!("at {from} ms {harm} {node}; at {} ms {repair} {node}", from + length);
                let protocol = extended(id, &format!("set: {sets}; {acts}"));
                let mut failed = failures(&protocol, &protocol.run.spec);
                // A crash of the node that has the initiative leaves its request undecided.
                failed.retain(|it| !(harm == "crash" && it.starts_with('?')));
                assert!(
                    failed.iter().all(|it| it.split(':').next() == Some(excused)),
                    "{id}: {acts}: {failed:?}"
                );
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn protocols_survive_lost_duplicated_and_reordered_messages() {
    let faults = "reliable = broken; reliable.loss = 30%; reliable.duplicate = 20%; reliable.corrupt = 0%; \
                  latency.jitter = 300 ms";
    for (id, sets, excused) in robust() {
        let protocol = extended(id, &format!("set: {sets}; {faults}\ndeadline: 120 s"));
        let mut run = protocol.run.spec.clone();
        for seed in 0..30 {
            run.seed = Seed(seed);
            let failed = failures(&protocol, &run);
            assert!(
                failed.iter().all(|it| it.split(':').next() == Some(excused)),
                "{id}, seed {seed}: {failed:?}"
            );
        }
    }
}

#[test]
fn example_in_the_manual_runs_and_its_errors_name_the_line() {
    let manual = include_str!("../../../docs/development/protocol.md");
    let example = manual[manual.find("[paxos-commit]").unwrap()..].split("```").next().unwrap();
    let protocol = protocols::parse(example, "paxos-commit", None).unwrap();
    assert_eq!(failures(&protocol, &protocol.run.spec), [""; 0]);
    let place = format!("line {}: ", example.lines().count() + 1);
    for (line, advice) in [
        ("pictur: cluster", "picture"),
        ("note: Beware. | always", "is not a fact"),
        ("watch: soon", "write `2 s`"),
        ("property: luck | Luck | All is well.", "together"),
        ("setting: in-doubt.third | Vote | yes | maybe", "yes, no"),
        ("news: crash at Mars | Mars is down.", "Coordinator"),
        ("command: Go | begin at Mars", "Coordinator"),
    ] {
        let error = protocols::parse(format!("{example}{line}").leak(), "paxos-commit", None).unwrap_err();
        assert!(error.contains(&place) && error.contains(advice), "{error}");
    }
    let stray = example.replace("\nscenario:", "\n# scenario:");
    assert!(
        protocols::parse(stray.leak(), "paxos-commit", None).unwrap_err().contains("below a `scenario:`")
    );
    for heading in protocol.scenarios() {
        let scenario = protocol.scenario(&heading.id).unwrap();
        let failed = failures(&protocol, &protocol.scenario_run(&heading.id).unwrap());
        assert_eq!(failed.len(), scenario.violated.len() + scenario.blocked.len(), "{failed:?}");
    }
    assert!(protocols::load("luck").unwrap_err().contains("two-phase-commit"));
}
