//! Tests that the Lab's CRDT, Paxos, NTP, gossip and Raft behave as the textbooks say, and that their
//! properties catch broken versions.

use std::assert_matches;
use std::collections::BTreeSet;
use std::sync::Arc;

use lightcone_course::protocols::{self, Property, Protocol};
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Engine;
use lightcone_programs::raft::{Server, labels};

const FILE: &str = protocols::catalogue::ENTRIES;

const LOSS: &str = "reliable = broken; reliable.loss = 30%; reliable.duplicate = 20%";
const TAMPERING: &str = "secure = broken; secure.taps = 10000; secure.tamper = 70%";
const SEEDS: u64 = 12;

/// A run at the moment at which the Lab stops it.
struct Played {
    protocol: Arc<Protocol>,
    engine: Engine,
    end: TrueTime,
    properties: Vec<Property>,
}

impl Played {
    /// Returns the name and detail of each property that does not hold.
    fn failures(&self) -> Vec<String> {
        let failed = self.properties.iter().filter(|it| it.verdict != Verdict::Holds);
        failed.map(|it| format!("{}: {}", it.name, it.detail)).collect()
    }

    fn violates(&self, name: &str) -> bool {
        let property = self.properties.iter().find(|it| it.name == name).expect("a property");
        matches!(property.verdict, Verdict::Broken(_))
    }

    fn count(&self, label: &str) -> usize {
        let trace = self.engine.trace();
        trace.events().filter(|event| trace.label_word(*event) == label).count()
    }
}

/// Runs a protocol with the extra settings and acts of the line `set`.
fn play(id: &str, set: &str) -> Played {
    play_program(id, set, None)
}

/// Like [`play`], but on the protocol's sandbox program, after replacing `old` by `new` in it.
fn play_edited(id: &str, set: &str, (old, new): (&str, &str)) -> Played {
    let source = super::compiled::source(id).expect("a program");
    assert!(source.contains(old), "{old}");
    play_program(id, set, Some(&source.replacen(old, new, 1)))
}

/// Parses a protocol, on the sandbox program `source` if there is one. That of Paxos has only three acceptors.
pub(crate) fn parse(file: &str, id: &str, source: Option<&str>) -> Result<Arc<Protocol>, String> {
    let mut lines = Vec::from_iter(file.lines());
    if id == "paxos" && source.is_some() {
        lines.retain(|line| !line.contains("Draco") && !line.contains("paxos.acceptors"));
    }
    protocols::parse(lines.join("\n").leak(), id, source)
}

fn play_program(id: &str, set: &str, source: Option<&str>) -> Played {
    let file = FILE.replace("\nuntil:", &format!("\nset: {set}\nuntil:"));
    let protocol = parse(&file, id, source).unwrap_or_else(|why| panic!("{set}: {why}"));
    let run = &protocol.run.spec;
    let end = protocol.end(run);
    let mut engine = run.start();
    let mut ahead = run.start();
    while ahead.step().is_ok_and(|turn| turn.at <= end) {
        engine.step().expect("the same step");
    }
    while engine.follow_tape().expect("a valid tape") {}
    assert!(engine.halt().is_none(), "{id}, {set}: {:?}", engine.halt());
    let properties = protocol.properties(run, &engine, true);
    Played { protocol, engine, end, properties }
}

fn seeds(set: &str) -> impl Iterator<Item = String> {
    (1..=SEEDS).map(move |seed| format!("seed = {seed}; {set}"))
}

#[track_caller]
fn assert_holds(id: &str, set: &str) -> Played {
    let played = play(id, set);
    assert_eq!(played.failures(), [""; 0], "{id}, {set}");
    played
}

#[test]
#[ignore = "slow"]
fn crdt_converges_on_all_updates_under_loss() {
    for set in seeds(&format!("{LOSS}; at 2 s add at Ann; at 2 s add at Ann; at 2.1 s add at Cy")) {
        let engine = assert_holds("crdt", &set).engine;
        for node in NodeId::first(3) {
            assert_eq!(engine.memory(node).expect("a running replica")["disk"]["gifts"], 6, "{set}");
        }
    }
}

#[test]
fn gossip_reaches_every_node_under_loss() {
    for set in seeds(LOSS) {
        assert_eq!(assert_holds("gossip", &set).count("learns"), 5, "{set}");
    }
}

#[test]
#[ignore = "slow"]
fn consensus_stays_safe_and_usually_finishes_under_loss_and_crashes() {
    for (id, acts) in [
        ("paxos", "at 0.45 s crash Lyra; at 0.6 s restart Lyra; at 0.9 s crash Ann; at 1 s restart Ann"),
        ("raft", "at 1 s write 2 at C1; at 1.05 s crash S1; at 2 s restart S1; at 3 s write 3 at C1"),
    ] {
        let mut finished = 0;
        for set in seeds(&format!("{LOSS}; latency.jitter = 50 ms; {acts}")) {
            let played = play(id, &set);
            let (liveness, safety) = played.properties.split_last().expect("properties");
            assert!(safety.iter().all(|it| it.verdict == Verdict::Holds), "{set}: {safety:?}");
            finished += u64::from(liveness.verdict == Verdict::Holds);
        }
        assert!(finished >= SEEDS * 3 / 4, "{id} finished {finished} times");
    }
}

#[test]
#[ignore = "slow"]
fn protocols_recover_from_a_crash_or_partition_of_any_node_at_any_time() {
    // `protocols.rs` covers the other built-in scenes.
    for id in super::compiled::IDS.into_iter().chain(["raft"]) {
        for node in play(id, "seed = 1").engine.trace().names() {
            for ms in (25..1_100).step_by(100) {
                // If Raft's client crashes, its write rightly stays unanswered.
                if node != "C1" {
                    assert_holds(id, &format!("at {ms} ms crash {node}; at 2 s restart {node}"));
                }
                assert_holds(id, &format!("at {ms} ms isolate {node}; at 2 s heal"));
            }
        }
    }
}

#[test]
fn a_lasting_fault_is_reported_as_a_missed_deadline() {
    for (id, set, start) in [
        ("crdt", "at 2 s isolate Bo; at 3 s add at Ann", "Convergence: some updates have not reached Bo"),
        ("gossip", "at 0 s isolate Mira", "Eventual delivery: the latest news has not reached Mira"),
        ("ntp", "at 3 s crash Server", "Reachability: Client is still waiting"),
        ("paxos", "at 0 s crash Vega; at 0 s crash Lyra", "Termination: Ann and Bo are still waiting"),
        ("raft", "at 1 s isolate C1; at 2 s write 2 at C1", "Progress: Alice is still waiting"),
        ("raft", "at 1 s crash S1; at 1 s crash S2", "Progress: there is no leader"),
        ("raft", "at 1 s crash S2; at 1 s crash S3", "Progress: the leader, Vega, cannot reach a majority"),
    ] {
        let failures = play(id, set).failures();
        assert_matches!(&failures[..], [it] if it.starts_with(start) && it.contains("deadline"),
            "{set}: {failures:?}"
        );
    }
}

#[test]
fn consensus_needs_only_a_majority() {
    assert_eq!(assert_holds("paxos", "at 0 s crash Orion").count("learns Rome"), 2);
    assert_eq!(assert_holds("paxos", "at 2 s crash Vega; at 3 s propose at Bo").count("learns Rome"), 3);
    assert_holds("raft", "at 0 s pause S3");
    for set in ["at 1 s crash S1", "at 1 s isolate S1; at 1.1 s write 2 at C1"] {
        assert_eq!(assert_holds("raft", set).count(labels::LEADS), 2, "{set}");
    }
}

#[test]
#[ignore = "slow"]
fn properties_catch_broken_programs() {
    let late_accept = "at 0.25 s isolate Ann; at 1.1 s heal";
    let amnesia = "at 0.55 s crash Vega; at 0.55 s crash Lyra; at 0.6 s restart Vega; at 0.6 s restart Lyra";
    for (id, set, edit, property) in [
        ("crdt", LOSS, (".max(theirs[who])", " + theirs[who]"), "Validity"),
        ("crdt", "at 0 s isolate Bo; at 1 s heal", ("= 1500", "= 50000"), "Convergence"),
        (
            "gossip",
            "at 0 s isolate Mira; at 4 s heal",
            ("net.timer(\"round\", 600);", ""),
            "Eventual delivery",
        ),
        ("gossip", LOSS, ("Message::News(version));", "Message::News(version + 1));"), "Integrity"),
        ("ntp", "seed = 1", ("((t2 - t1) + (t3 - t4)) / 2", "t3 - t4"), "Accuracy"),
        ("ntp", "seed = 1", ("(t3 - t4)) / 2", "(t3 - t4))"), "Error bound"),
        ("paxos", "seed = 1", ("self.highest.max(accepted)", "None"), "Agreement"),
        ("paxos", late_accept, ("city) if ballot >= promised", "city)"), "Agreement"),
        (
            "paxos",
            amnesia,
            ("if self.disk.learned.is_some() { return; }", "self.disk.accepted = None;"),
            "Agreement",
        ),
    ] {
        assert_holds(id, set);
        assert!(play_edited(id, set, edit).violates(property), "{id}: {edit:?}");
    }
}

#[test]
fn raft_is_unsafe_without_stable_storage() {
    let set = "at 1 s crash S1; at 1 s crash S2; at 1 s crash S3; at 2 s restart S1; at 2 s restart S2";
    assert_holds("raft", set);
    assert!(play("raft", &format!("raft.bug = volatile-log; {set}")).violates("State machine safety"));
}

#[test]
#[ignore = "slow"]
fn tampering_violates_safety_but_panics_no_program() {
    for (id, property) in [("crdt", "Validity"), ("gossip", "Integrity"), ("ntp", "Error bound")] {
        assert_ne!(seeds(TAMPERING).filter(|set| play(id, set).violates(property)).count(), 0, "{id}");
    }
}

#[test]
fn ntp_keeps_its_error_bound_under_uneven_delays() {
    for set in seeds(&format!("{LOSS}; latency.jitter = 300 ms")) {
        assert!(!play("ntp", &set).violates("Error bound"), "{set}");
    }
}

#[test]
fn each_press_of_write_commits_a_new_value() {
    let Played { protocol, mut engine, end, .. } = play("raft", "seed = 1");
    for _ in 0..3 {
        let write = protocol.commands(&engine).remove(0).act.expect("an enabled button");
        engine.act(&write).expect("a write");
    }
    while engine.step().is_ok_and(|turn| turn.at < end + protocol.deadline().unwrap()) {}
    let follower = engine.program::<Server>(NodeId(1)).expect("a server");
    let committed = &follower.log()[..follower.commit_index() as usize];
    assert_eq!(Vec::from_iter(committed.iter().filter_map(|entry| entry.value)), [1, 2, 3, 4]);
}

#[test]
fn values_picked_by_raft_leaders_repeat_only_by_default() {
    let writes = |second: u32, node: &str| format!("; at {second} s write at {node}").repeat(25);
    let acts = format!("{}; at 2 s timeout S2{}", writes(1, "S1"), writes(3, "S2"));
    for (setting, distinct) in [("off", 35), ("on", 51)] {
        let engine = play("raft", &format!("raft.unique-values = {setting}{acts}")).engine;
        let log = engine.program::<Server>(NodeId(1)).expect("a server").log();
        assert_eq!(BTreeSet::from_iter(log.iter().filter_map(|entry| entry.value)).len(), distinct);
    }
}
