//! Tests retries against closed-form probabilities, and the mechanisms that prevent duplicate execution, over
//! many seeds.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Engine, EventKind, Limits, NodeSpec, Program, Role, Script, Setup, Topology, Trace,
};
use lightcone_programs::commander::{BURN, Commander, DONE, GAVE_UP, Retry};
use lightcone_programs::thruster::{BURNED, Form, Remedy, SET, Thruster};

use crate::players::{A, B, NO_PACKET_FAULTS, assert_proportion, faults_with, run};
use crate::seeds::{min_count, seed_count};

const SEEDS: u64 = 1_000;
const SECOND: i64 = 1_000_000_000;

/// The number of commands sent in each run.
pub(super) const COMMANDS: u32 = 4;

pub(super) const RETRY: Retry = Retry {
    patience: Duration::millis(500),
    base: Duration::millis(200),
    cap: Duration::secs(2),
    attempts: 4,
    has_jitter: true,
};

/// Simulates a ground station that sends `COMMANDS` burn commands to a thruster, at intervals of `apart`.
pub(super) fn commands(
    remedy: Remedy,
    apart: Duration,
    retry: Retry,
    broken: &[&str],
    dials: &[(&str, i64)],
    seed: u64,
) -> Engine {
    let form = match remedy {
        Remedy::Condition => Form::AddIf,
        Remedy::Level | Remedy::LevelIf => Form::Set,
        Remedy::None | Remedy::KeysInOneStep | Remedy::BurnThenRecord | Remedy::RecordThenBurn => Form::Add,
    };
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        if node == A { Box::new(Commander::new(B, form, retry)) } else { Box::new(Thruster::new(remedy, 16)) }
    };
    let mut script = Script::default();
    for key in 1..=COMMANDS {
        let at = Duration::secs(1) + apart.times(u64::from(key) - 1).expect("minutes");
        script.order(at, A, BURN, key.into());
    }
    run(Setup {
        nodes: vec![NodeSpec::new("G", Role::Station), NodeSpec::new("S", Role::Satellite)],
        topology: Topology::mesh(2, Duration::millis(50)),
        spawn: Arc::new(spawn),
        script,
        seed: Seed(seed),
        faults: faults_with(broken, &[dials, &NO_PACKET_FAULTS].concat()),
        horizon: TrueTime::ZERO + apart.times(COMMANDS.into()).expect("minutes") + Duration::secs(30),
        stay_least: Duration::millis(1),
        limits: Limits::default(),
    })
}

/// Returns how many times each burn command was executed, keyed by command number.
pub(super) fn burns(trace: &Trace) -> BTreeMap<u32, u32> {
    let mut burns = BTreeMap::new();
    for event in trace.events().filter(|&event| trace.node(event) == B && trace.label_word(event) == BURNED) {
        let key = match trace.kind(event) {
            EventKind::Write => trace.previous(event).and_then(|received| trace.label_number(received)),
            _ => trace.label_number(event),
        };
        *burns.entry(key.expect("a burn is of a command")).or_default() += 1;
    }
    burns
}

/// Counts the commands that the ground station finished with the outcome label `word`.
pub(super) fn settled(trace: &Trace, word: &str) -> usize {
    trace.events().filter(|&e| trace.kind(e) == EventKind::Decide && trace.label_word(e) == word).count()
}

pub(super) const LOSS: i64 = 300_000;
const APART: Duration = Duration::secs(60);

#[test]
fn retry_outcomes_match_closed_form_probabilities() {
    let runs: Vec<Engine> = (0..SEEDS)
        .map(|seed| commands(Remedy::None, APART, RETRY, &["reliable"], &[("reliable.loss", LOSS)], seed))
        .collect();
    let n = SEEDS as usize * COMMANDS as usize;
    let total = |of: &dyn Fn(&Trace) -> usize| runs.iter().map(|run| of(run.trace())).sum::<usize>();
    let p = LOSS as f64 / 1e6;
    // An attempt is answered if neither command nor answer is lost.
    let answered = (1.0 - p) * (1.0 - p);
    let never = (0..RETRY.attempts).map(|_| 1.0 - answered).product::<f64>();
    assert_proportion(total(&|trace| settled(trace, GAVE_UP)), n, never, "commands that were given up");
    assert_proportion(total(&|trace| settled(trace, DONE)), n, 1.0 - never, "commands that were answered");
    // `open[k]` is the probability that a command is still unanswered and has run `k` times. Each iteration
    // adds one attempt.
    let (arrives_only, lost) = ((1.0 - p) * p, p);
    let (mut open, mut twice) = (vec![1.0], 0.0);
    for _ in 0..RETRY.attempts {
        let mut next = vec![0.0; open.len() + 1];
        for (burns, chance) in open.iter().enumerate() {
            next[burns] += chance * lost;
            next[burns + 1] += chance * arrives_only;
            twice += if burns > 0 { chance * answered } else { 0.0 };
        }
        open = next;
    }
    twice += open[2..].iter().sum::<f64>();
    let doubled = total(&|trace| burns(trace).values().filter(|&&burns| burns > 1).count());
    assert!(twice > 0.2, "{twice}");
    assert_proportion(doubled, n, twice, "commands that burned more than once");
}

#[test]
fn compare_and_set_prevents_retries_from_reordering_commands() {
    let in_order = |remedy, seed| {
        let engine =
            commands(remedy, Duration::millis(100), RETRY, &["reliable"], &[("reliable.loss", LOSS)], seed);
        let trace = engine.trace();
        let sets = trace.events().filter(|&event| trace.label_word(event) == SET);
        sets.zip(1..).all(|(event, nth)| trace.label_number(event) == Some(nth))
            && settled(trace, DONE) <= trace.events().filter(|&event| trace.label_word(event) == SET).count()
    };
    assert!((0..SEEDS).all(|seed| in_order(Remedy::LevelIf, seed)));
    assert!(!(0..SEEDS).all(|seed| in_order(Remedy::Level, seed)));
}

#[test]
fn retry_delays_follow_capped_exponential_backoff_with_jitter() {
    let retry = Retry { attempts: 7, ..RETRY };
    let all_lost = [("reliable.loss", 1_000_000)];
    let mut pauses: BTreeMap<usize, Vec<f64>> = BTreeMap::new();
    for seed in 0..200 {
        let engine = commands(Remedy::None, APART, retry, &["reliable"], &all_lost, seed);
        let trace = engine.trace();
        for key in 1..=COMMANDS {
            let sends = trace.events().filter(|&event| {
                trace.kind(event) == EventKind::Send && trace.label_number(event) == Some(key)
            });
            let at: Vec<u64> = sends.map(|event| trace.at(event).0).collect();
            assert_eq!(at.len(), 7);
            for (nth, two) in at.windows(2).enumerate() {
                pauses.entry(nth).or_default().push((two[1] - two[0] - RETRY.patience.0) as f64);
            }
        }
    }
    for (nth, pauses) in pauses {
        let max = [200e6, 400e6, 800e6, 1_600e6, 2_000e6, 2_000e6][nth];
        assert!(pauses.iter().all(|&pause| (0.0..=max).contains(&pause)), "pause {nth}");
        crate::players::assert_mean(&pauses, max / 2.0, max / 12_f64.sqrt(), "a drawn pause");
    }
}

/// Faults that cause packet loss, duplication and reordering, process pauses, and mid-turn crashes.
const WILD: [&str; 4] = ["reliable", "latency", "pauses", "crashes"];
const WILD_DIALS: [(&str, i64); 9] = [
    ("reliable.loss", 200_000),
    ("reliable.duplicate", 200_000),
    ("reliable.reorder", 200_000),
    ("reliable.lag", 2 * SECOND),
    ("pauses.every", 5 * SECOND),
    ("pauses.length", SECOND),
    ("crashes.every", 2 * SECOND),
    ("crashes.down", SECOND / 4),
    ("crashes.torn", 1_000_000),
];

/// Runs every seed under heavy faults. Returns the number of runs that executed a command twice, and the
/// number that acknowledged an unexecuted command.
fn count_unsafe_runs(remedy: Remedy) -> (usize, usize) {
    let retry = Retry { attempts: 8, ..RETRY };
    let (mut twice, mut never) = (0, 0);
    for seed in 0..seed_count(SEEDS) {
        let engine = commands(remedy, Duration::millis(700), retry, &WILD, &WILD_DIALS, seed);
        let trace = engine.trace();
        let burns = burns(trace);
        twice += usize::from(burns.values().any(|&burns| burns > 1));
        let done = trace
            .events()
            .filter(|&event| trace.kind(event) == EventKind::Decide && trace.label_word(event) == DONE);
        let keys: Vec<u32> = done.filter_map(|event| trace.label_number(event)).collect();
        never += usize::from(keys.iter().any(|key| !burns.contains_key(key)));
    }
    (twice, never)
}

#[test]
fn retries_are_safe_only_with_atomic_deduplication_or_conditional_writes() {
    let (twice, never) = count_unsafe_runs(Remedy::None);
    assert!(
        twice > min_count(500, 5) && never == 0,
        "without a remedy: {twice} runs with two burns, {never} with none"
    );
    assert_eq!(count_unsafe_runs(Remedy::KeysInOneStep), (0, 0));
    assert_eq!(count_unsafe_runs(Remedy::Condition), (0, 0));
    let (twice, never) = count_unsafe_runs(Remedy::BurnThenRecord);
    assert!(
        twice > min_count(20, 5) && never == 0,
        "burn, then record: {twice} runs with two burns, {never} with none"
    );
    let (twice, never) = count_unsafe_runs(Remedy::RecordThenBurn);
    assert!(
        twice == 0 && never > min_count(20, 5),
        "record, then burn: {twice} runs with two burns, {never} with none"
    );
}
