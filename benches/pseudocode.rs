//! Compares the time of a turn of Paxos in pseudocode, compiled, and in the sandbox.
//!
//! Run `cargo bench --bench pseudocode` in this folder. The method is in `docs/development/performance.md`.

use std::sync::Arc;
use std::time::Duration;

use cpu_time::ThreadTime;
use lightcone_course::protocols::{self, algorithm, catalogue};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Engine, Setup};

const SEEDS: u64 = 1_000;
/// Number of times that each form repeats all runs. The fastest is reported.
const ROUNDS: usize = 10;

fn main() {
    let text = catalogue::TEXTS.iter().find(|it| it.0 == "paxos").expect("Paxos has a text").1;
    let forms = [
        algorithm::read(text).expect("a valid text").run.spec.clone(),
        protocols::load("paxos").expect("a protocol").run.spec.clone(),
        RunSpec::of(&sandbox::SCENE)
            .with_program(include_str!("programs/paxos-fixed.txt"))
            .expect("a valid header"),
    ]
    .map(|run| Vec::from_iter((0..SEEDS).map(|seed| setup(run.clone(), seed))));
    let mut nanos = [f64::MAX; 3];
    for _ in 0..ROUNDS {
        for (least, setups) in nanos.iter_mut().zip(&forms) {
            let start = ThreadTime::now();
            let turns: u64 = setups.iter().map(finish).sum();
            *least = least.min(start.elapsed().div_duration_f64(Duration::from_nanos(turns)));
        }
    }
    let [own, compiled, sandbox] = nanos;
    println!("ns for each turn: pseudocode {own:.0}, compiled {compiled:.0}, sandbox {sandbox:.0}");
    println!(
        "pseudocode takes {:.1} times as long as compiled, and the sandbox {:.1} times as long as it",
        own / compiled,
        sandbox / own
    );
}

/// Every second run loses and duplicates messages, to resemble a search.
fn setup(mut run: RunSpec, seed: u64) -> Arc<Setup> {
    let mut settings = run.settings().clone();
    settings.assume.insert("reliable".to_owned(), seed.is_multiple_of(2));
    settings.dials.insert("reliable.corrupt".to_owned(), 0);
    run.set(settings).expect("the fault exists");
    run.seed = Seed(seed);
    Arc::new(run.setup())
}

fn finish(setup: &Arc<Setup>) -> u64 {
    let mut engine = Engine::new(Arc::clone(setup));
    while engine.step().is_ok() {}
    engine.turns()
}
