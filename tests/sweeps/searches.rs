//! Checks that no search of a built-in scene proves a claim that a sweep violates, and that every claim can read the
//! programs of its scene, whatever the dials select.

use std::collections::BTreeMap;

use lightcone_course::explore::Sweep;
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::scenes::{self, Claim, Evidence, RunSpec, Scene, Verdict, every_order, protocol_dials};
use lightcone_engine::base::Seed;
use lightcone_engine::sim::Dial;

use crate::seeds::{is_extended, seed_count};

/// The dial values that keep a sweep within the bounds that a search states.
const BOUNDS: [(&str, &str); 2] = [("promises.work", "one-write"), ("in-doubt.returns", "never")];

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

/// Returns whether `claim` is violated in `run` for some seed, with varying delays and no other fault.
fn sweep_violates(run: &RunSpec, claim: &'static Claim) -> bool {
    let mut run = run.clone();
    if let Some(bound) = BOUNDS.into_iter().find(|(name, _)| name.starts_with(run.scene.id)) {
        run = run.with_dials(&[bound]).expect("a choice of the dial");
    }
    ["5000000", "100000000"].into_iter().any(|jitter| {
        let run = run.clone().with_dials(&[("latency.jitter", jitter)]).expect("a delay");
        let mut sweep = Sweep::of_claim(run, claim, None);
        (0..seed_count(10)).any(|seed| matches!(sweep.run(Seed(seed))[0].verdict, Verdict::Broken(_)))
    })
}

#[test]
fn no_search_proves_a_claim_that_a_sweep_violates() {
    let mut false_proofs = Vec::new();
    for scene in scenes::ALL {
        let Some(orders) = every_order::of(scene) else { continue };
        let claim = orders.claim().expect("a claim of the scene");
        let mut is_proven = BTreeMap::new();
        for run in combinations(scene, if is_extended() { 4 } else { 2 }) {
            let Ok(searched) = orders.run(&run) else { continue };
            if !sweep_violates(&run, claim) {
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
    }
    assert_eq!(false_proofs, [""; 0]);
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
