//! Tests the replicated store: exhaustive searches of elections and quorums against known results, reads from
//! a deposed leader against a table of expected values, and invariants over 1,000 seeds.

use std::cell::Cell;
use std::sync::Arc;

use lightcone_course::explore::orders::{Moment, Orders, Powers, Step};
use lightcone_course::explore::search::{Outcome, Search, System};
use lightcone_course::scenes::{self, Evidence, RunSpec, Scope, Verdict};
use lightcone_engine::base::{Duration, NodeId, Seed};
use lightcone_engine::sim::{
    Act, Dial, Engine, MessageRef, NoteKind, Script, Settings, Setup, Tape, Topology,
};
use lightcone_programs::customer::Customer;
use lightcone_programs::store::{Leads, Member, Pace, Reads, Rules};

use crate::claims::{assumptions, draw};
use crate::seeds::seed_count;

/// The state space of leader elections up to a maximum term. Each leader announces itself only once.
struct Elections<'o> {
    orders: &'o Orders,
    members: usize,
    /// The highest term for which a member may start an election. The first election is for term 2.
    last: u32,
}

/// A search state, and for each term a bitmask of the members that have led it.
#[derive(Clone)]
struct ElectionState(Moment, [u8; 4]);

impl ElectionState {
    fn has_two(&self) -> bool {
        self.1.iter().any(|leaders| leaders.count_ones() > 1)
    }
}

impl Elections<'_> {
    fn with_leaders(&self, moment: Moment, mut led: [u8; 4]) -> ElectionState {
        for node in NodeId::first(self.members) {
            let term = self
                .orders
                .node(&moment, node)
                .program::<Member>()
                .expect("a member")
                .and_then(Member::leads);
            if let Some(term) = term {
                led[term as usize] |= 1 << node.0;
            }
        }
        ElectionState(moment, led)
    }
}

impl System for Elections<'_> {
    type State = ElectionState;
    type Choice = Step;

    fn start(&self) -> ElectionState {
        self.with_leaders(self.orders.start(), [0; 4])
    }

    fn choices(&self, state: &ElectionState, choices: &mut Vec<Step>) {
        self.orders.choices(&state.0, choices);
        choices.retain(|choice| match choice {
            Step::Timer(node, _) => {
                let node = self.orders.node(&state.0, *node);
                node.program::<Member>()
                    .expect("a member")
                    .is_some_and(|it| it.leads().is_none() && it.term() < self.last)
            }
            _ => true,
        });
    }

    fn next(&self, state: &ElectionState, choice: &Step) -> ElectionState {
        self.with_leaders(self.orders.next(&state.0, choice), state.1)
    }

    fn digest(&self, state: &ElectionState) -> u64 {
        let led = state.1.iter().fold(0_u64, |all, leaders| all << 8 | u64::from(*leaders));
        self.orders.digest(&state.0) ^ led.wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }
}

/// Searches every interleaving of an election. Returns the number of states visited, and the number of steps
/// needed to get two leaders in one term, if that is possible.
fn elect(members: usize, votes: usize, keeps_votes: bool, terms: u32, crashes: u8) -> (usize, Option<usize>) {
    let mut setup = RunSpec::of(scenes::find("antarctica").expect("a scene")).setup();
    setup.nodes.truncate(members);
    setup.topology = Topology::mesh(members, Duration::millis(20));
    setup.script = Script::default();
    let all: Vec<NodeId> = NodeId::first(members).collect();
    let rules = Rules {
        leads: Leads::Elected { votes },
        holds: votes,
        reads: Reads::Leader,
        keeps_votes,
        asks_first: false,
        in_order: false,
    };
    let way = Duration::millis(500);
    let pace = Pace { beat: way, shortest: way, patience: way, spread: Duration::ZERO, orders: 0 };
    setup.spawn = Arc::new(move |node| Box::new(Member::new(node, &all, rules, pace)));
    let orders = Orders::new(setup, Powers { losses: 0, crashes });
    let mut search = Search::new(
        Elections { orders: &orders, members, last: 1 + terms },
        ElectionState::has_two,
        5_000_000,
    );
    let outcome = search.run();
    assert_eq!(orders.doubts(), [""; 0], "nothing is left out");
    match outcome {
        Outcome::Complete => (search.states(), None),
        Outcome::Bad(way) => (search.states(), Some(way.len())),
        Outcome::Stopped => panic!("stopped after {} states", search.states()),
    }
}

#[test]
fn term_can_have_two_leaders_only_if_quorums_are_too_small_or_votes_are_forgotten() {
    // Columns: members, votes needed, whether votes are persisted, terms, crashes, and steps until there are
    // two leaders.
    let cases = [
        (3, 2, true, 1, 0, None),
        (3, 2, true, 1, 1, None),
        (3, 2, true, 1, 2, None),
        // With two candidates, the third member votes, crashes, restarts and votes again. The crash and the
        // restart are one step each.
        (3, 2, false, 1, 1, Some(8)),
        (3, 1, true, 1, 0, Some(2)),
        (4, 3, true, 1, 0, None),
        (4, 2, true, 1, 0, Some(6)),
        (5, 2, true, 1, 0, Some(6)),
        (4, 3, false, 1, 1, None),
    ];
    for (members, votes, keeps_votes, terms, crashes, steps) in cases {
        let (_, found) = elect(members, votes, keeps_votes, terms, crashes);
        assert_eq!(
            found, steps,
            "{members} members, {votes} votes, on disk: {keeps_votes}, {crashes} crashes"
        );
    }
}

#[test]
fn no_term_has_two_leaders_when_a_node_crashes_during_two_elections() {
    let (_, found) = elect(3, 2, true, 2, 1);
    assert_eq!(found, None);
}

/// Returns the percentage of runs that elect a leader in time when election timeouts are randomised over
/// `spread` milliseconds.
fn leads_in_time(spread: i64, runs: u64) -> u64 {
    let dials = [("antarctica.spread".to_owned(), spread * 1_000_000)].into();
    let settings = Settings { dials, ..Settings::default() };
    let is_led = |seed: &u64| {
        let spec = RunSpec::new("antarctica", Some(Seed(*seed)), settings.clone(), Tape::default());
        let spec = spec.expect("settings that fit");
        let claim = spec.scene.claim("somebody-leads").expect("a claim");
        let mut engine = spec.start();
        while engine.step().is_ok() {
            if engine.turns().is_multiple_of(64) {
                match (claim.check)(&Evidence::new(&engine, &spec, false)) {
                    Verdict::Holds => return true,
                    Verdict::Broken(_) => return false,
                    Verdict::Undecided => {}
                }
            }
        }
        false
    };
    (0..runs).filter(is_led).count() as u64 * 100 / runs
}

#[test]
fn elections_succeed_more_often_when_timeouts_are_spread_more_widely() {
    // A separate model of the same rules gave 0, 21, 74, 99.8 and 100 % for increasing spreads, over 4,000
    // runs each.
    for (spread, min, max, runs) in
        [(0, 0, 0, 20), (10, 14, 28, 300), (20, 66, 82, 300), (200, 100, 100, 1_000)]
    {
        let share = leads_in_time(spread, runs);
        assert!((min..=max).contains(&share), "{spread} ms: {share} %");
    }
}

/// The state space of all interleavings in which one client writes 1 and another reads up to twice.
struct Quorums<'o> {
    orders: &'o Orders,
    writer: NodeId,
    reader: NodeId,
    /// The replica that is allowed to take over as leader, at most once per run. `None` allows no takeover.
    heir: Option<NodeId>,
}

/// A state of the quorum search. The array records, for each of the two reads, whether the write had
/// completed before it began: 0 for not yet known, 1 for no and 2 for yes.
#[derive(Clone)]
struct Reading(Moment, [u8; 2]);

/// The maximum number of states that a search may visit.
const MAX_STATES: usize = 40_000_000;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(4);

impl Quorums<'_> {
    fn answers(&self, moment: &Moment, client: NodeId) -> (Vec<u32>, bool) {
        let node = self.orders.node(moment, client);
        let customer = node.program::<Customer>().expect("a customer").expect("nobody crashes");
        (customer.answers().to_vec(), customer.is_waiting())
    }

    fn with_calls(&self, moment: Moment, mut ended: [u8; 2]) -> Reading {
        let (reads, is_waiting) = self.answers(&moment, self.reader);
        if is_waiting && ended[reads.len()] == 0 {
            ended[reads.len()] = if self.answers(&moment, self.writer).0.is_empty() { 1 } else { 2 };
        }
        Reading(moment, ended)
    }
}

impl System for Quorums<'_> {
    type State = Reading;
    type Choice = Step;

    fn start(&self) -> Reading {
        self.with_calls(self.orders.start(), [0; 2])
    }

    fn choices(&self, state: &Reading, choices: &mut Vec<Step>) {
        self.orders.choices(&state.0, choices);
        // Only the designated next leader may time out.
        choices.retain(|choice| match choice {
            Step::Timer(node, _) => {
                let has_run = || {
                    self.orders
                        .node(&state.0, *node)
                        .program::<Member>()
                        .expect("a member")
                        .is_none_or(|it| it.term() > 1)
                };
                Some(*node) == self.heir && !has_run()
            }
            _ => true,
        });
    }

    fn next(&self, state: &Reading, choice: &Step) -> Reading {
        self.with_calls(self.orders.next(&state.0, choice), state.1)
    }

    fn digest(&self, state: &Reading) -> u64 {
        self.orders.digest(&state.0)
            ^ u64::from(state.1[0] << 2 | state.1[1]).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }
}

/// Searches every interleaving for two anomalies. Returns whether the reader can see 1 and then 0, and
/// whether it can see 0 after the write has completed.
fn find_read_anomalies(setup: &Setup, [writer, reader]: [NodeId; 2], heir: Option<NodeId>) -> [bool; 2] {
    let orders = Orders::new(setup.clone(), Powers::default());
    let quorums = || Quorums { orders: &orders, writer, reader, heir };
    // One search looks for both anomalies, and stops early only when it has found both.
    let (seen, found) = (quorums(), Cell::new([false; 2]));
    let has_both = |state: &Reading| {
        let (reads, [goes_back, was_late]) = (seen.answers(&state.0, reader).0, found.get());
        let is_late = reads.iter().zip(state.1).any(|(read, ended)| *read == 0 && ended == 2);
        found.set([goes_back || reads == [1, 0], was_late || is_late]);
        found.get() == [true; 2]
    };
    let mut search = Search::new(quorums(), has_both, MAX_STATES);
    assert!(!matches!(search.run(), Outcome::Stopped), "stopped after {} states", search.states());
    // Allow two caveats: clients pick a random first operation number, which affects nothing, and timers are
    // not allowed to fire.
    assert!(orders.doubts().len() <= 2, "{:?}", orders.doubts());
    found.get()
}

/// Searches a leaderless store for read anomalies, and returns whether `[non-monotonic, stale]` reads are
/// possible. The arguments are the sizes of the write, read and write-back quorums.
fn quorum_violations(holds: usize, read_quorum: usize, write_backs: usize) -> [bool; 2] {
    let mut setup = RunSpec::of(scenes::find("promises").expect("a scene")).setup();
    let rules = Rules {
        leads: Leads::Nobody,
        holds,
        reads: Reads::Newest { of: read_quorum, told: write_backs },
        keeps_votes: true,
        asks_first: false,
        in_order: false,
    };
    let long = Duration::secs(1);
    let pace = Pace { beat: long, shortest: long, patience: long, spread: Duration::ZERO, orders: 0 };
    let members = [1, 2, 3].map(NodeId);
    setup.spawn = Arc::new(move |node| match node {
        A => Box::new(Customer::new(vec![members[0]], long)),
        B => Box::new(Customer::new(vec![members[2], members[1]], long)),
        _ => Box::new(Member::new(node, &members, rules, pace)),
    });
    setup.script = Script::default();
    setup.script.order(Duration::ZERO, A, "write", 1).order(Duration::ZERO, B, "read", 0);
    setup.script.order(Duration::ZERO, B, "read", 0);
    find_read_anomalies(&setup, [A, B], None)
}

/// Checks that a leader's local reads can be stale, but reads confirmed by a majority cannot. Client A reads
/// from the leader M1 while client B writes to server M3, and M2 may take over. With `LIGHTCONE_ALL_ORDERS`
/// set, A reads twice, which takes minutes.
#[test]
fn reads_confirmed_by_a_majority_are_never_stale_in_any_interleaving() {
    for (reads, expected) in [("memory", [false, true]), ("majority", [false, false])] {
        let spec = RunSpec::of(scenes::find("deposed").expect("a scene"))
            .with_dials(&[("deposed.reads", reads)])
            .expect("settings that fit");
        let mut setup = spec.setup();
        setup.script = Script::default();
        setup.script.order(Duration::ZERO, NodeId(1), "lead", 1).order(Duration::ZERO, B, "write", 1);
        for _ in 0..=usize::from(std::env::var_os("LIGHTCONE_ALL_ORDERS").is_some()) {
            setup.script.order(Duration::ZERO, A, "read", 0);
        }
        assert_eq!(find_read_anomalies(&setup, [B, A], Some(NodeId(2))), expected, "{reads}");
    }
}

#[test]
fn stale_reads_are_possible_only_when_read_and_write_quorums_do_not_overlap() {
    // Columns: write quorum, read quorum, and whether each anomaly is possible: new then old, old after the
    // write completed, and new then old despite write-back to a write quorum.
    let cases = [
        (1, 1, true, true, true),
        (1, 2, true, true, true),
        (2, 1, true, true, true),
        (2, 2, true, false, false),
        (3, 2, true, false, false),
        (3, 1, true, false, false),
        (1, 3, false, false, false),
        (2, 3, false, false, false),
        (3, 3, false, false, false),
    ];
    for (holds, of, back, late, back_told) in cases {
        assert_eq!(quorum_violations(holds, of, 1), [back, late], "W {holds}, R {of}");
        assert_eq!(quorum_violations(holds, of, holds)[0], back_told, "W {holds}, R {of}, told to {holds}");
    }
}

/// A test case in which a client reads from a leader that has been replaced. `at` is the time of the read in
/// milliseconds. `reads` holds the expected results of a local read, a majority read and a lease read, where
/// `None` means no reply within a second.
struct ReadAt {
    at: u64,
    /// Whether client B writes the value 2 after the new leader takes over.
    is_written: bool,
    /// The percentage by which the old leader's clock runs slow.
    slow: i64,
    /// Whether both followers crash when the partition begins.
    are_down: bool,
    /// Whether the old leader pauses for three seconds between reading its value and replying.
    is_paused: bool,
    reads: [Option<u32>; 3],
    is_stale: [bool; 3],
}

#[test]
fn whether_a_deposed_leader_serves_stale_data_depends_on_the_read_strategy() {
    const NO: [bool; 3] = [false; 3];
    let row = |at, reads, is_stale| ReadAt {
        at,
        is_written: true,
        slow: 0,
        are_down: false,
        is_paused: false,
        reads,
        is_stale,
    };
    let rows = [
        row(1_700, [Some(1), Some(1), Some(1)], NO),
        // Half a second into the partition, M1 is still the only leader.
        row(2_500, [Some(1), None, Some(1)], NO),
        // 1.95 s after the last acknowledged heartbeat.
        row(3_550, [Some(1), None, None], NO),
        // M2 has become leader, but nothing has been written since.
        ReadAt { is_written: false, ..row(3_900, [Some(1), None, None], NO) },
        row(3_900, [Some(1), None, None], [true, false, false]),
        // 2.2 s after the last acknowledged heartbeat, with a clock that runs 15 % slow.
        ReadAt { slow: 15, ..row(3_880, [Some(1), None, Some(1)], [true, false, true]) },
        // The reply 1 arrives after 2 was written, but the read began before that write.
        ReadAt { is_paused: true, ..row(2_500, [Some(1), None, Some(1)], NO) },
        ReadAt { are_down: true, ..row(3_900, [Some(1), None, None], NO) },
        // The partition has healed, but M1 has not yet learnt of term 2.
        row(8_010, [Some(1), Some(2), Some(2)], [true, false, false]),
        row(9_500, [Some(2), Some(2), Some(2)], NO),
    ];
    let (m1, m2, m3) = (NodeId(1), NodeId(2), NodeId(3));
    let at = Duration::millis;
    for (nth, row) in rows.iter().enumerate() {
        for (index, mode) in ["memory", "majority", "lease"].into_iter().enumerate() {
            let slow = (row.slow * 10_000).to_string();
            let spec = RunSpec::of(scenes::find("deposed").expect("a scene"))
                .with_dials(&[("deposed.reads", mode), ("deposed.slow", &slow)])
                .expect("settings that fit");
            let mut setup = spec.setup();
            let mut script = Script::default();
            script.order(at(1_100), m1, "lead", 1).order(at(1_300), A, "write", 1);
            script.act(at(2_000), Act::Partition { group: vec![A, m1], one_way: false });
            if row.are_down {
                script.act(at(2_000), Act::Crash(m2)).act(at(2_000), Act::Crash(m3));
            }
            if row.is_written {
                script.order(at(3_735), B, "write", 2);
            }
            script.order(at(row.at), A, "read", 0);
            script.act(at(8_000), Act::Join { group: vec![A, m1] });
            if row.is_paused {
                // To other nodes, a delayed reply is indistinguishable from a pause before sending it.
                let answer = MessageRef { from: m1, to: A, nth: 1, copy: 0 };
                script.act(Duration::micros(2_501_500), Act::Delay(answer, Duration::secs(3)));
                let spawn = Arc::clone(&setup.spawn);
                setup.spawn = Arc::new(move |node| match node {
                    A => Box::new(Customer::new(vec![m1], Duration::secs(5))),
                    _ => spawn(node),
                });
            }
            setup.script = script;
            let mut engine = Engine::new(Arc::new(setup));
            while engine.step().is_ok() {}
            let trace = engine.trace();
            let read = trace.notes().find(|note| note.kind == NoteKind::Read).expect("a read");
            let name = format!("row {}, {mode}", nth + 1);
            assert_eq!(read.to.and(read.number), row.reads[index], "{name}");
            let claim = spec.scene.claim("no-stale-read").expect("a claim");
            let verdict = (claim.check)(&Evidence::new(&engine, &spec, true));
            assert_eq!(matches!(verdict, Verdict::Broken(_)), row.is_stale[index], "{name}: {verdict:?}");
        }
    }
}

#[test]
fn store_invariants_hold_for_a_thousand_seeds() {
    for id in ["antarctica", "deposed", "two-questions", "promises"] {
        let scene = scenes::find(id).expect("a scene");
        for seed in 0..seed_count(1_000) {
            // Clock faults and Byzantine faults stay off. Every other fault and each choice dial is sampled
            // independently.
            let mut assume = assumptions(seed);
            assume.extend(["clocks", "liars"].map(|fault| (fault.to_owned(), true)));
            let choices = scene.dials.iter().filter(|dial| !dial.choices.is_empty());
            let choice = |dial: &Dial| {
                let value = draw(seed, dial.id).below(dial.choices.len() as u64);
                (format!("{id}.{}", dial.id), value as i64)
            };
            let mut dials: std::collections::BTreeMap<String, i64> = choices.map(choice).collect();
            dials.insert("latency.jitter".to_owned(), seed as i64 % 50 * 1_000_000);
            let spec = RunSpec::new(id, Some(Seed(seed)), Settings { assume, dials }, Tape::default());
            let spec = spec.expect("settings that fit");
            let mut engine = spec.start();
            while engine.step().is_ok() {}
            let evidence = Evidence::new(&engine, &spec, true);
            for claim in scene.claims.iter().filter(|claim| claim.scope == Scope::EveryRun) {
                assert_eq!((claim.check)(&evidence), Verdict::Holds, "{}, {id}, seed {seed}", claim.says);
            }
        }
    }
}

#[test]
fn setting_quorum_sizes_manually_gives_the_same_run_as_the_equivalent_preset() {
    for (ready, [writes, reads, told]) in [
        ("own-member", ["one", "one", "one"]),
        ("newest-of-two", ["two", "two", "one"]),
        ("told", ["two", "two", "two"]),
    ] {
        let run = |dials: &[(&str, &str)]| {
            let scene = scenes::find("promises").expect("a scene");
            let mut engine = RunSpec::of(scene).with_dials(dials).expect("values of the dials").start();
            while engine.step().is_ok() {}
            engine.trace().hash()
        };
        let own = [
            ("promises.store", "mixed"),
            ("promises.writes", writes),
            ("promises.reads", reads),
            ("promises.told", told),
        ];
        assert_eq!(run(&own), run(&[("promises.store", ready)]), "{ready}");
    }
}
