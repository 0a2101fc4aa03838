//! Checks each scene's invariants (claims with `Scope::EveryRun`) over many seeds, fault combinations and
//! user actions.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_course::scenes::{self, Evidence, RunSpec, Scene, Scope, Verdict};
use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed, WallReading};
use lightcone_engine::sim::{Act, Dial, Ended, Engine, NodeStatus, Settings, Tape, Unit};
use lightcone_faults as faults;

use crate::seeds::{first_unless_extended, seed_count};

/// The number of seeds to try for each scene.
const SEEDS: u64 = 50;

/// A map from fault ID to whether its assumption is held, that is, whether the fault is disabled.
type Assumptions = BTreeMap<String, bool>;

pub(crate) fn draw(seed: u64, name: &str) -> Draw {
    Chance::new(Seed(seed), name)
        .draw(name, Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 })
}

/// Chooses the enabled faults for a seed: none for seed 0, all for seed 1, and each independently at random
/// otherwise.
pub(crate) fn assumptions(seed: u64) -> Assumptions {
    let mut draw = draw(seed, "assumptions");
    let mut is_held = || if seed < 2 { seed == 0 } else { draw.below(2) == 0 };
    faults::ALL.iter().map(|fault| (fault.id.to_owned(), is_held())).collect()
}

/// Returns whether `sets` covers all faults off, all faults on, and the four on/off combinations of every
/// pair of faults.
fn covers_all_pairs(sets: &[Assumptions]) -> bool {
    let has_all = |held: bool| sets.iter().any(|set| set.values().all(|it| *it == held));
    let ids = || faults::ALL.iter().map(|fault| fault.id);
    let combinations =
        |one, other| sets.iter().map(|set| (set[one], set[other])).collect::<BTreeSet<_>>().len();
    has_all(true)
        && has_all(false)
        && ids().all(|one| ids().all(|other| one == other || combinations(one, other) == 4))
}

#[test]
fn seeds_cover_all_pairwise_fault_combinations() {
    assert!(covers_all_pairs(&(0..SEEDS).map(assumptions).collect::<Vec<_>>()));
    let mixed = (0..seed_count(1_000)).filter(|seed| seed % 3 == 2).map(assumptions);
    assert!(covers_all_pairs(&mixed.chain([0, 1].map(assumptions)).collect::<Vec<_>>()));
    // Negative controls: faults that share a bit of the seed always switch together, so coverage must fail.
    let bits: [fn(usize, &str) -> usize; 2] = [|place, _| place % 6, |_, id| id.len() % 7];
    for bit in bits {
        let set = |seed: u64| {
            let faults = faults::ALL.iter().enumerate();
            faults.map(|(place, it)| (it.id.to_owned(), seed >> bit(place, it.id) & 1 == 0)).collect()
        };
        assert!(!covers_all_pairs(&(0..1_000).map(set).collect::<Vec<_>>()));
    }
}

fn finish(spec: RunSpec) -> (RunSpec, Engine) {
    let mut engine = spec.start();
    let ended = loop {
        if let Err(ended) = engine.step() {
            break ended;
        }
    };
    assert!(ended.is_over(), "{}: {ended}", spec.scene.id);
    (spec, engine)
}

#[test]
fn invariants_hold_across_seeds_and_fault_combinations() {
    for scene in scenes::ALL {
        for seed in first_unless_extended(12, 0..SEEDS) {
            let assume = assumptions(seed);
            // Cycle through every option of each choice dial.
            let choice =
                |dial: &Dial| (format!("{}.{}", scene.id, dial.id), seed as i64 % dial.choices.len() as i64);
            let dials = scene.dials.iter().filter(|dial| dial.unit == Unit::Choice).map(choice).collect();
            let spec = RunSpec::new(scene.id, Some(Seed(seed)), Settings { assume, dials }, Tape::default());
            let (spec, engine) = finish(spec.expect("faults of the catalogue"));
            if let Some(says) = broken_claim_on_every_run(&spec, &engine) {
                let all = spec.all_settings();
                panic!("{says:?}, in {} with seed {seed} and {:?} held", scene.id, all.assume);
            }
        }
    }
}

/// Checks the scene's invariants, the claims with `Scope::EveryRun`. Returns the text of the first one that
/// this run violates or leaves undecided.
fn broken_claim_on_every_run(spec: &RunSpec, engine: &Engine) -> Option<&'static str> {
    let evidence = Evidence::new(engine, spec, true);
    let mut claims = spec.scene.claims.iter().filter(|claim| claim.scope == Scope::EveryRun);
    claims.find(|claim| (claim.check)(&evidence) != Verdict::Holds).map(|claim| claim.says)
}

#[test]
fn invariants_hold_under_random_user_actions() {
    let (mut done, mut runs) = (0, 0);
    for scene in scenes::ALL {
        // The extended size has enough seeds to reach the exceptions that two of the claims allow; without
        // those exceptions this test fails.
        let seeds = if scene.id == "telemetry" { 4 } else { seed_count(6 * SEEDS) };
        let mut actions = 0;
        for seed in 0..seeds {
            let (spec, engine) = run_with_random_acts(scene, seed);
            actions += engine.actions_done() as u64;
            if let Some(says) = broken_claim_on_every_run(&spec, &engine) {
                panic!("{says:?}, in {}, seed {seed}: {:?}", scene.id, engine.tape());
            }
        }
        assert!(actions > 0, "{}: the hand did nothing", scene.id);
        done += actions;
        runs += seeds;
    }
    // Check the average over all scenes, because small ones allow few actions.
    assert!(done > runs * 2, "the hand did {done} things in {runs} runs");
}

/// Runs a scene while applying random user actions, such as dropping messages and crashing nodes.
fn run_with_random_acts(scene: &'static Scene, seed: u64) -> (RunSpec, Engine) {
    let choice = |dial: &Dial| (format!("{}.{}", scene.id, dial.id), seed as i64 % dial.choices.len() as i64);
    let dials = scene.dials.iter().filter(|dial| dial.unit == Unit::Choice).map(choice).collect();
    let settings = Settings { dials, ..Settings::default() };
    let spec =
        RunSpec::new(scene.id, Some(Seed(seed)), settings, Tape::default()).expect("settings that fit");
    let mut engine = spec.start();
    let chance = Chance::new(Seed(seed), "hand");
    let cause = |nth| Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 };
    while let Ok(turn) = engine.step() {
        let mut draw = chance.draw("act", cause(turn.number));
        // Always act in the first ten turns, or a short run could end without any action.
        if turn.number > 10 && draw.below(3 + seed % 40) > 0 {
            continue;
        }
        let nodes = engine.trace().nodes() as u64;
        let node = NodeId(draw.below(nodes) as u16);
        let flying = engine.in_flight();
        let message = flying.get(draw.below(flying.len() as u64) as usize).map(|packet| packet.name);
        let by = Duration(draw.below(2_000_000_000));
        let act = match (draw.below(12), message) {
            (0, Some(message)) => Act::Drop(message),
            (1, Some(message)) => Act::Duplicate(message),
            (2, Some(message)) => Act::Delay(message, by),
            (3, Some(message)) => Act::Deliver(message),
            (4, Some(message)) => Act::Choose(message),
            (5, _) => Act::Crash(node),
            (6, _) => Act::CrashAfter(node, draw.below(4) as u16),
            (7, _) => Act::Pause(node),
            (8, _) => Act::SetClock(node, WallReading(by.0 as i64 - 1_000_000_000)),
            (9, _) => Act::ChooseTimer(node),
            _ if engine.status(node) == NodeStatus::Paused => Act::Resume(node),
            _ => Act::Restart(node),
        };
        // Ignore acts that are not possible in the current state.
        drop(engine.act(&act));
    }
    assert!(engine.ended().is_some_and(Ended::is_over), "{:?}", engine.ended());
    (spec, engine)
}

/// Generates a test per scene that tries 1,000 seeds with random dials. The scenes about clocks are small
/// enough for this.
macro_rules! thousand_seeds {
    ($($scene:ident)*) => {
        mod hold_for_a_thousand_seeds {
            $(#[test]
            fn $scene() {
                super::try_a_thousand_seeds(&stringify!($scene).replace('_', "-"));
            })*
        }
    };
}

thousand_seeds!(crossed_letters last_write_wins two_clocks guards clock_sync logical_clocks ghost stopwatch answer_first phone_call audit inquiry);

fn try_a_thousand_seeds(id: &str) {
    let scene = scenes::find(id).expect("a scene");
    for seed in 0..seed_count(1_000) {
        // A third of the runs use the scene's default faults, a third all faults, and a third a random set.
        let assume = match seed % 3 {
            0 => faults::ALL.iter().map(|it| (it.id.to_owned(), !scene.breaks.contains(&it.id))).collect(),
            1 => assumptions(1),
            _ => assumptions(seed),
        };
        let mut draw = draw(seed, "dials");
        let mut value = |dial: &Dial| dial.least + draw.below((dial.most - dial.least) as u64 + 1) as i64;
        let dials = scene.dials.iter().map(|dial| (format!("{id}.{}", dial.id), value(dial))).collect();
        let spec = RunSpec::new(id, Some(Seed(seed)), Settings { assume, dials }, Tape::default());
        let (spec, engine) = finish(spec.expect("values of the dials"));
        if let Some(says) = broken_claim_on_every_run(&spec, &engine) {
            panic!("{says:?}, in {id} with seed {seed}: {:?}", spec.settings());
        }
    }
}

#[test]
fn message_reordering_sometimes_corrupts_the_snapshot_total_in_the_audit_scene() {
    const RUNS: u64 = 1_000;
    let sum = |seed| {
        let settings = Settings {
            assume: [("reliable".to_owned(), false)].into(),
            dials: [("audit.writes-down".to_owned(), 1)].into(),
        };
        let spec = RunSpec::new("audit", Some(Seed(seed)), settings, Tape::default()).expect("a run");
        let (_, engine) = finish(spec);
        let trace = engine.trace();
        let sum = trace.events().find(|&event| trace.label_word(event) == "sum");
        trace.label_number(sum.expect("nothing is lost")).expect("a number")
    };
    let wrong = (0..RUNS).filter(|&seed| sum(seed) != 300).count() as u64;
    assert!((RUNS / 20..RUNS * 19 / 20).contains(&wrong), "{wrong} of {RUNS}");
}
