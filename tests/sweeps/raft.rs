//! Tests Raft under random faults with 1,000 seeds, and checks that the search finds every planted bug and
//! none in correct Raft.

use std::assert_matches;

use lightcone_analysis::history::History;
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::scenes::{self, Evidence, RunSpec, Verdict, narration};
use lightcone_engine::base::{Cause, Chance, Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Engine, EventKind, NodeStatus, Settings, Tape};
use lightcone_programs::raft::{Entry, Role, Server};

use crate::memo::Memo;
use crate::seeds::seed_count;

const SAFETY: [&str; 6] = [
    "election-safety",
    "leader-append-only",
    "log-matching",
    "leader-completeness",
    "state-machine-safety",
    "linearizable",
];

const FAULTS: [&str; 3] = ["reliable", "pauses", "crashes"];

/// The time at which faults stop. It leaves the cluster more than the five seconds that the `progress` claim
/// allows for recovery.
const FAULTS_END: Duration = Duration::secs(7);

fn raft(dials: &[(&str, &str)]) -> RunSpec {
    RunSpec::of(scenes::find("raft").expect("a scene")).with_dials(dials).expect("its dials")
}

fn verdict(spec: &RunSpec, engine: &Engine, claim: &str) -> Verdict {
    (spec.scene.claim(claim).expect("a claim").check)(&Evidence::new(engine, spec, true))
}

/// Returns a two-client Raft run with message loss, duplication and reordering, pauses, and mid-turn crashes.
/// The bits of `seed` select the protocol options.
fn stormy(seed: u64, bug: &str) -> RunSpec {
    let assume = FAULTS.iter().map(|fault| ((*fault).to_owned(), false)).collect();
    let settings = Settings { assume, ..Settings::default() };
    let pick = |bit: u64, choices: [&'static str; 2]| choices[(seed >> bit & 1) as usize];
    let dials = [
        ("raft.bug", bug),
        ("raft.nodes", ["3", "5", "7"][(seed % 3) as usize]),
        ("raft.no-op", pick(0, ["off", "on"])),
        ("raft.entries", pick(1, ["all", "one"])),
        ("raft.pre-vote", pick(2, ["off", "on"])),
        ("raft.check-quorum", pick(3, ["off", "on"])),
        ("raft.clients", "two"),
        ("raft.length", "13000000000"),
        ("reliable.loss", "100000"),
        ("reliable.duplicate", "50000"),
        ("reliable.reorder", "100000"),
        ("crashes.every", "4000000000"),
        ("crashes.down", "300000000"),
        ("crashes.torn", "500000"),
    ];
    let spec =
        RunSpec::new("raft", Some(Seed(seed)), settings, Tape::default()).expect("faults of the catalogue");
    spec.with_dials(&dials).expect("its dials")
}

/// Runs `spec` with random partitions, forced timeouts and writes until [`FAULTS_END`], and without faults
/// afterwards. Calls `watch` after each turn.
fn play(spec: &RunSpec, mut watch: impl FnMut(&Engine)) -> Engine {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut draw = Chance::new(spec.seed, "hand").draw("acts", cause);
    let mut engine = spec.start();
    let nodes: Vec<NodeId> = NodeId::first(engine.trace().nodes()).collect();
    let (mut partition, mut next, mut value) = (None, TrueTime::ZERO, 1_000);
    while engine.step().is_ok() {
        watch(&engine);
        if engine.now() < next {
            continue;
        }
        next = engine.now() + Duration::millis(draw.below(500));
        let is_calm = engine.now().since_epoch() >= FAULTS_END;
        let node = nodes[draw.below(nodes.len() as u64 - 2) as usize];
        let mut acts = Vec::new();
        match draw.below(4) {
            _ if is_calm => {
                next = TrueTime::ZERO + Duration::secs(1_000);
                acts.extend(partition.take().map(|group| Act::Join { group }));
                acts.extend(FAULTS.map(|fault| Act::Assume { fault: fault.to_owned(), held: true }));
                acts.extend(nodes.iter().flat_map(|&node| [Act::Restart(node), Act::Resume(node)]));
            }
            0 => {
                acts.extend(partition.take().map(|group| Act::Join { group }));
                let group: Vec<NodeId> = nodes.iter().copied().filter(|_| draw.below(3) == 0).collect();
                partition = Some(group.clone());
                acts.push(Act::Partition { group, one_way: draw.below(4) == 0 });
            }
            1 => acts.push(Act::Timeout(node)),
            _ => {
                for &node in &nodes[..nodes.len() - 2] {
                    value += 1;
                    acts.push(Act::Order { node, what: "write".to_owned(), number: value });
                }
            }
        }
        // Skip acts that are not currently possible, such as a write to a crashed server.
        acts.iter().for_each(|act| drop(engine.act(act)));
    }
    engine
}

/// An independent checker of three Raft safety properties. It inspects the servers' states after each turn
/// instead of reading the trace.
#[derive(Default)]
struct Monitor {
    leaders: Vec<(u32, NodeId)>,
    /// Each committed entry, with the term of the first server that was seen to commit it.
    committed: Vec<(Entry, u32)>,
    broken: Vec<&'static str>,
}

impl Monitor {
    fn watch(&mut self, engine: &Engine) {
        for node in NodeId::first(engine.trace().nodes()) {
            let Some(server) = engine.program::<Server>(node) else { continue };
            for (index, entry) in server.log().iter().take(server.commit_index() as usize).enumerate() {
                match self.committed.get(index) {
                    None => self.committed.push((*entry, server.term())),
                    Some((first, _)) if first != entry => self.broken.push("state-machine-safety"),
                    Some(_) => {}
                }
            }
            if server.role() != Role::Leader {
                continue;
            }
            match self.leaders.iter().find(|(term, _)| *term == server.term()) {
                None => self.leaders.push((server.term(), node)),
                Some((_, other)) if *other != node => self.broken.push("election-safety"),
                Some(_) => {}
            }
            let mut committed = self.committed.iter().enumerate();
            if committed
                .any(|(index, (entry, term))| *term < server.term() && server.log().get(index) != Some(entry))
            {
                self.broken.push("leader-completeness");
            }
        }
    }
}

#[test]
fn correct_raft_stays_safe_and_live_under_random_faults() {
    let (mut elections, mut overwrites, mut reads, mut retried) = (0, 0, 0, 0);
    let seeds = seed_count(1_000);
    for seed in 0..seeds {
        let (spec, mut monitor) = (stormy(seed, "none"), Monitor::default());
        let engine = play(&spec, |engine| monitor.watch(engine));
        assert_eq!(monitor.broken.first(), None, "seed {seed}");
        for claim in SAFETY.into_iter().chain(["progress", "safe"]) {
            assert_eq!(verdict(&spec, &engine, claim), Verdict::Holds, "{claim}, seed {seed}");
        }
        let trace = engine.trace();
        let count = |word: &str| trace.events().filter(|&event| trace.label_word(event) == word).count();
        elections += count("leads");
        overwrites += count("overwrites index");
        reads += count("reads");
        let sessions: Vec<_> = monitor.committed.iter().filter_map(|(entry, _)| entry.session).collect();
        retried += (0..sessions.len()).filter(|&index| sessions[..index].contains(&sessions[index])).count();
    }
    // Check that the runs exercise enough difficult cases.
    let seen = [elections, overwrites, reads, retried];
    let [elections, overwrites, reads, retried] = seen.map(|count| count as u64 * 1_000 / seeds);
    assert!(elections > 3_000 && overwrites > 300 && reads > 5_000 && retried > 300, "{seen:?}");
}

#[test]
fn safety_checks_detect_servers_that_vote_without_comparing_logs() {
    let (mut lost, mut stale) = (0, 0);
    for seed in 0..100 {
        let (spec, mut monitor) = (stormy(seed, "no-log-check"), Monitor::default());
        let engine = play(&spec, |engine| monitor.watch(engine));
        let is_broken = |claim| matches!(verdict(&spec, &engine, claim), Verdict::Broken(_));
        // A leader that crashes in its first turn appears in the trace but is never seen by the monitor.
        assert!(monitor.broken.first().is_none_or(|claim| is_broken(claim)), "seed {seed}");
        lost += usize::from(monitor.broken.contains(&"leader-completeness"));
        stale += usize::from(is_broken("linearizable"));
    }
    assert!(lost > 10 && stale > 0, "{lost} runs lose an entry, and {stale} are not linearizable");
}

fn search(spec: &RunSpec) -> (Searched, usize) {
    let mut search = searcher::start(spec).expect("settings that fit").expect("Raft can be searched");
    let result = std::iter::repeat_with(|| search.advance(10_000)).flatten().next().expect("a search ends");
    (result, search.states())
}

/// Finds and replays a counterexample for these dial settings. Returns the violated claim's ID, the number of
/// turns, and the narration up to the violation.
fn counterexample(dials: &[(&str, &str)]) -> (&'static str, usize, Vec<String>) {
    static FOUND: Memo<(&str, usize, Vec<String>)> = Memo::new();
    FOUND.get(format!("{dials:?}"), || replayed_counterexample(dials))
}

fn replayed_counterexample(dials: &[(&str, &str)]) -> (&'static str, usize, Vec<String>) {
    let (Searched::Counterexample { run, claim, turns, .. }, _) = search(&raft(dials)) else {
        panic!("none found with {dials:?}");
    };
    let (mut engine, mut monitor) = (run.start(), Monitor::default());
    while engine.step().is_ok() {
        monitor.watch(&engine);
    }
    let Verdict::Broken(Some(event)) = verdict(&run, &engine, claim.id) else {
        panic!("{dials:?} keeps {}", claim.id)
    };
    assert!(monitor.broken.contains(&claim.id), "{dials:?}: {:?}", monitor.broken);
    let trace = engine.trace();
    let restarts = trace.events().filter(|&it| it < event && trace.kind(it) == EventKind::Restart).count();
    assert_eq!(trace.turn_of(event) as usize + restarts, turns, "{dials:?}");
    assert!(NodeId::first(3).all(|node| engine.status(node) == NodeStatus::Up));
    let lines = narration::of(&Evidence::new(&engine, &run, true)).into_iter();
    (claim.id, turns, lines.filter(|line| line.event <= event).map(|line| line.text).collect())
}

/// Checks which safety property each planted Raft bug violates, and in how many turns. The expected lengths
/// come from a breadth-first search of a separate model of Raft.
#[test]
fn search_finds_a_counterexample_for_each_planted_bug() {
    let bugs = [
        ("old-term-commit", "leader-completeness", 22),
        ("no-log-check", "leader-completeness", 9),
        ("longest-log", "leader-completeness", 15),
        ("unchecked-heartbeat", "state-machine-safety", 16),
        ("always-truncate", "leader-completeness", 10),
        ("wrong-match-index", "leader-completeness", 9),
        ("volatile-vote", "election-safety", 7),
        ("volatile-log", "leader-completeness", 10),
    ];
    assert_eq!(raft(&[]).find_dial("raft.bug").expect("a dial").1.choices.len(), bugs.len() + 1);
    for (bug, broken, turns) in bugs {
        let found = counterexample(&[("raft.bug", bug)]);
        assert_eq!((found.0, found.1), (broken, turns), "{bug}: {:#?}", found.2);
    }
}

#[test]
fn search_keeps_a_struck_safeguard() {
    assert_eq!(
        counterexample(&[("without.save-vote", "on")]),
        counterexample(&[("raft.bug", "volatile-vote")])
    );
    assert_eq!(counterexample(&[("without.one-vote", "on")]).0, "election-safety");
}

/// Struck safeguards lead to states that correct Raft never has, which the servers and the claims must survive.
#[test]
fn runs_with_several_struck_safeguards_can_be_judged() {
    let safeguards = &lightcone_course::protocols::rules::of("raft").expect("rules").safeguards;
    for seed in 0..seed_count(60) {
        let mut below = crate::rules::runs::generator(seed);
        let mut spec = stormy(seed, "none");
        for safeguard in safeguards {
            if below(3) == 0 {
                spec = safeguard.strike(&spec).expect("its dials");
            }
        }
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        assert_eq!(verdict(&spec, &engine, "safe"), Verdict::Holds, "seed {seed}");
        assert!(!narration::of(&Evidence::new(&engine, &spec, true)).is_empty(), "seed {seed}");
    }
}

#[test]
fn search_finds_no_violation_in_correct_raft() {
    let (result, states) = search(&raft(&[]));
    // An empty reason would mean that the search stopped at its state limit.
    assert_matches!(&result, Searched::NoneFound(why) if why.contains("skips"), "{result:?}");
    assert!(states > 100_000, "{states}");
}

#[test]
fn no_op_entry_hides_the_bug_of_committing_old_terms_only_if_entries_are_batched() {
    let dials = |entries| [("raft.bug", "old-term-commit"), ("raft.no-op", "on"), ("raft.entries", entries)];
    assert_matches!(search(&raft(&dials("all"))).0, Searched::NoneFound(_));
    assert_eq!(counterexample(&dials("one")).0, "leader-completeness");
}

#[test]
fn explanation_of_the_bug_in_figure_8_of_the_raft_paper_matches_the_snapshot() {
    expect_test::expect![[r#"
        Vega times out and starts an election for term 1.
        Lyra votes for Vega in term 1.
        Vega wins term 1 with votes from itself and Lyra.
        Lyra times out and starts an election for term 2.
        Orion votes for Lyra in term 2.
        Lyra wins term 2 with votes from itself and Orion.
        Vega appends x=1 at index 1.
        Vega learns of term 2 and steps down.
        Vega times out and starts an election for term 3.
        Orion votes for Vega in term 3.
        Vega wins term 3 with votes from itself and Orion.
        Orion stores x=1.
        In term 3, Vega marks x=1 from the earlier term 1 as committed (stored on Vega and Orion).
        Lyra appends x=2 at index 1.
        Lyra learns of term 3 and steps down.
        Lyra times out and starts an election for term 4.
        Vega learns of term 4 and steps down. Vega votes for Lyra in term 4, because Lyra’s last log entry has a later term than Vega’s.
        Lyra wins term 4 with votes from itself and Vega. But Lyra’s log lacks x=1, which Vega committed: the entry is lost."#]].assert_eq(&counterexample(&[("raft.bug", "old-term-commit")]).2.join("\n"));
}

/// Reads a value that was in the servers' initial logs. No client wrote it, but this must not count as a
/// linearizability violation.
#[test]
fn reading_a_value_from_the_initial_log_is_linearizable() {
    let spec = raft(&[("raft.logs", "figure-7"), ("raft.clients", "one")]);
    let (mut engine, client) = (spec.start(), NodeId(7));
    // The client is down when its first write is due, so it begins with a read.
    engine.act(&Act::Crash(client)).expect("it is up");
    while engine.now() < TrueTime::ZERO + Duration::secs(1) && engine.step().is_ok() {}
    engine.act(&Act::Restart(client)).expect("it is down");
    while engine.step().is_ok() {}
    let history = History::of(engine.trace());
    assert_eq!(history.says(0), "read 6");
    assert_eq!(verdict(&spec, &engine, "linearizable"), Verdict::Holds);
}

#[test]
fn planted_bugs_cause_no_violation_in_a_fault_free_run() {
    for bug in raft(&[]).find_dial("raft.bug").expect("a dial").1.choices {
        let spec = raft(&[("raft.bug", bug.id), ("raft.clients", "two")]);
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        for claim in SAFETY.into_iter().chain(["progress", "answered", "stable-leader"]) {
            assert_eq!(verdict(&spec, &engine, claim), Verdict::Holds, "{claim} with {}", bug.id);
        }
    }
}

const VEGA: NodeId = NodeId(0);
const LYRA: NodeId = NodeId(1);
const ALICE: NodeId = NodeId(3);
const BOB: NodeId = NodeId(4);

/// Returns a Raft cluster of three servers and two idle clients, in which the server named Vega has been
/// elected leader.
fn quiet_cluster() -> Engine {
    let dials = [
        ("raft.nodes", "3"),
        ("raft.elections", "by-hand"),
        ("raft.clients", "two"),
        ("raft.operations", "0"),
    ];
    let mut engine = raft(&dials).start();
    act_until(&mut engine, &Act::Timeout(VEGA), "leads");
    engine
}

fn order(node: NodeId, what: &str, number: u64) -> Act {
    Act::Order { node, what: what.to_owned(), number }
}

/// Applies the user action `act`, and runs until a new event has the label `word`. Returns the number that
/// accompanies that label, if any.
fn act_until(engine: &mut Engine, act: &Act, word: &str) -> Option<u32> {
    let from = engine.trace().len();
    engine.act(act).expect("an act that is possible");
    loop {
        engine.step().unwrap_or_else(|_| panic!("the run ends without {word:?}"));
        let trace = engine.trace();
        if let Some(event) = trace.events_from(from).find(|&event| trace.label_word(event) == word) {
            return trace.label_number(event);
        }
    }
}

#[test]
fn a_retried_write_is_logged_twice_and_applied_once() {
    let mut engine = quiet_cluster();
    act_until(&mut engine, &order(ALICE, "write", 1), "done");
    let answer = engine.in_flight().into_iter().find(|packet| packet.name.to == ALICE).expect("the answer");
    engine.act(&Act::Drop(answer.name)).expect("it is under way");
    assert_eq!(act_until(&mut engine, &order(BOB, "write", 2), "wrote"), Some(2));
    assert_eq!(act_until(&mut engine, &order(ALICE, "read", 0), "reads"), Some(2));
    let log = engine.program::<Server>(VEGA).expect("it is up").log();
    assert_eq!(log.iter().map(|entry| entry.value).collect::<Vec<_>>(), [Some(1), Some(2), Some(1)]);
}

#[test]
fn deposed_leader_does_not_serve_stale_reads() {
    let mut engine = quiet_cluster();
    act_until(&mut engine, &order(ALICE, "write", 1), "wrote");
    let group = vec![VEGA, ALICE];
    engine.act(&Act::Partition { group: group.clone(), one_way: false }).expect("a partition");
    act_until(&mut engine, &Act::Timeout(LYRA), "leads");
    act_until(&mut engine, &order(BOB, "write", 2), "wrote");
    act_until(&mut engine, &order(ALICE, "read", 0), "retry");
    assert_eq!(engine.program::<Server>(VEGA).map(Server::role), Some(Role::Leader));
    assert_eq!(act_until(&mut engine, &Act::Join { group }, "reads"), Some(2));
}

#[test]
fn reads_complete_when_latency_exceeds_the_client_retry_interval() {
    for (seed, clients) in (0..20).zip(["one", "two"].into_iter().cycle()) {
        let settings = Settings { assume: [("latency".to_owned(), false)].into(), ..Settings::default() };
        let dials = [
            ("raft.clients", clients),
            ("raft.operations", "2"),
            ("raft.length", "30000000000"),
            ("latency.extra", "300000000"),
        ];
        let spec = RunSpec::new("raft", Some(Seed(seed)), settings, Tape::default()).expect("a fault");
        let spec = spec.with_dials(&dials).expect("its dials");
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        for claim in SAFETY.into_iter().chain(["progress"]) {
            assert_eq!(verdict(&spec, &engine, claim), Verdict::Holds, "{claim}, seed {seed}");
        }
        let trace = engine.trace();
        assert!(trace.events().any(|event| trace.label_word(event) == "reads"), "seed {seed}");
    }
}
