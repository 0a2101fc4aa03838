//! Checks that no search of a built-in scene proves a claim that a sweep violates, and that every claim can read the
//! programs of its scene, whatever the dials select.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_course::explore::Sweep;
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::scenes::every_order::{self, EveryOrder};
use lightcone_course::scenes::{self, Evidence, RunSpec, Scene, Scope, Verdict, protocol_dials};
use lightcone_engine::base::{Duration, NodeId, Seed};
use lightcone_engine::sim::{Act, Action, Dial, Tape};

use crate::seeds::{is_extended, seed_count};

/// The settings that keep a sweep within the bounds that a search states, and let it meet a violation there.
struct Bounds {
    dials: &'static [(&'static str, &'static str)],
    /// The time of an election in which a voter restarts, or `None` if the search crashes no node.
    election: Option<Duration>,
    /// The values of `latency.jitter`, in nanoseconds.
    jitters: &'static [&'static str],
    /// The number of seeds in an extended test run.
    seeds: u64,
}

impl Bounds {
    fn of(scene: &Scene) -> Self {
        let usual = Self { dials: &[], election: None, jitters: &["5000000", "100000000"], seeds: 10 };
        match scene.id {
            // Two leaders need a voter that restarts between two requests for its vote.
            "antarctica" => Self {
                dials: &[("antarctica.satellites", "3"), ("antarctica.lost", "s1")],
                election: Some(Duration::millis(500)),
                ..usual
            },
            "in-doubt" => Self { dials: &[("in-doubt.returns", "never")], ..usual },
            // A stale read needs a fast write and slow replication, which few seeds combine.
            "promises" => {
                Self { dials: &[("promises.work", "one-write")], jitters: &["20000000"], seeds: 200, ..usual }
            }
            _ => usual,
        }
    }
}

/// Returns a copy of each of `runs` for every choice of `dial`.
fn varied(runs: &[RunSpec], owner: &str, dial: &Dial) -> Vec<RunSpec> {
    let name = format!("{owner}.{}", dial.id);
    let with = |run: &RunSpec, id| run.clone().with_dials(&[(&name, id)]).expect("a choice of the dial");
    runs.iter().flat_map(|run| dial.choices.iter().map(move |choice| with(run, choice.id))).collect()
}

/// Returns runs of `scene` in which every `depth` of its dials have every combination of their choices.
fn combinations(scene: &'static Scene, depth: usize) -> Vec<RunSpec> {
    let own = scene.dials.iter().map(|dial| (scene.id, dial));
    let dials = own.chain(protocol_dials::ALL.iter().map(|dial| (protocol_dials::OWNER, dial)));
    let mut runs = vec![RunSpec::of(scene)];
    for (owner, dial) in dials {
        let open = Vec::from_iter(runs.iter().filter(|run| run.settings().dials.len() < depth).cloned());
        let is_changed = |run: &RunSpec| run.settings().dial(owner, dial) != dial.default;
        runs.extend(varied(&open, owner, dial).into_iter().filter(is_changed));
    }
    runs
}

/// Returns runs in which the first node is silent until `election`, and crashes and restarts a few turns later. The
/// search covers the silence, because it need not deliver a message.
fn restarts_in_election(run: &RunSpec, election: Duration) -> Vec<RunSpec> {
    let (mut engine, node) = (run.start(), NodeId(0));
    engine.act(&Act::Partition { group: vec![node], one_way: true }).expect("a partition");
    while engine.now().since_epoch() < election {
        engine.step().expect("a turn");
    }
    engine.act(&Act::Join { group: vec![node] }).expect("a repair");
    let restarted = |turns| {
        let (mut run, after_turn) = (run.clone(), engine.turns() + turns);
        let restart = [Act::Crash(node), Act::Restart(node)].map(|act| Action { after_turn, act });
        run.tape = Tape::new([engine.tape().actions(), &restart].concat()).expect("actions in order");
        run
    };
    (1..=8).map(restarted).collect()
}

/// Returns whether the search's claim is violated in `run` for some seed, with varying delays.
fn sweep_violates(run: &RunSpec, orders: &EveryOrder, bounds: &Bounds) -> bool {
    let claim = orders.claim().expect("a claim of the scene");
    // Later elections are outside the search's bounds.
    let until = bounds.election.map(|at| at + at);
    bounds.jitters.iter().any(|jitter| {
        let run = run.clone().with_dials(&[("latency.jitter", jitter)]).expect("a delay");
        let restarts = bounds.election.map(|at| restarts_in_election(&run, at)).unwrap_or_default();
        [run].into_iter().chain(restarts).any(|run| {
            let mut sweep = Sweep::of_claim(run, claim, until);
            let mut seeds = (0..seed_count(bounds.seeds)).map(Seed);
            seeds.any(|seed| matches!(sweep.run(seed)[0].verdict, Verdict::Broken(_)))
        })
    })
}

#[test]
fn no_search_proves_a_claim_that_a_sweep_violates() {
    let (mut false_proofs, mut never_compared) = (Vec::new(), Vec::new());
    for scene in scenes::ALL {
        let Some(orders) = every_order::of(scene) else { continue };
        let bounds = Bounds::of(scene);
        let (mut swept, mut is_proven) = (BTreeSet::new(), BTreeMap::new());
        for run in combinations(scene, if is_extended() { 4 } else { 2 }) {
            let Ok(searched) = orders.run(&run) else { continue };
            let bounded = run.clone().with_dials(bounds.dials).expect("choices of the dials");
            if !swept.insert(bounded.all_settings().dials) || !sweep_violates(&bounded, orders, &bounds) {
                continue;
            }
            let search = || {
                let mut search = searcher::start(&run).expect("settings that fit").expect("a search");
                matches!(search.advance(usize::MAX), Some(Searched::Proven))
            };
            if *is_proven.entry(searched.all_settings().dials).or_insert_with(search) {
                false_proofs.push(format!("{}: {:?}", scene.id, run.settings().dials));
            }
        }
        // A claim about every run, such as agreement in Ben-Or's protocol, has no violation under any dials.
        let can_fail = !matches!(orders.claim().expect("a claim of the scene").scope, Scope::EveryRun);
        if can_fail && is_proven.is_empty() {
            never_compared.push(scene.id);
        }
    }
    assert_eq!(false_proofs, [""; 0]);
    assert_eq!(never_compared, [""; 0], "no sweep violates the claims of these scenes");
}

/// Raft's search never proves anything, and stops the program if it meets a node that it cannot read.
#[test]
fn search_of_raft_reads_every_node_under_every_choice() {
    for run in combinations(scenes::find("raft").expect("a scene"), 1) {
        let mut search = searcher::start(&run).expect("settings that fit").expect("a search");
        assert!(!matches!(search.advance(5), Some(Searched::Proven)));
    }
}

#[test]
fn every_claim_reads_the_programs_of_its_scene_under_every_choice() {
    for scene in scenes::ALL {
        for run in combinations(scene, if is_extended() { 2 } else { 1 }) {
            let mut engine = run.start();
            while engine.turns() < 200 && engine.step().is_ok() {}
            let evidence = Evidence::new(&engine, &run, true);
            for claim in scene.claims {
                let result = evidence.checked(claim.check);
                assert!(result.is_ok(), "{}, {}: {result:?} with {:?}", scene.id, claim.id, run.settings());
            }
        }
    }
}
