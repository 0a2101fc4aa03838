//! Measures the time to compute the whole fault matrix on one core, and to shrink a long failing run.
//!
//! Run `cargo bench --bench matrix` in this folder. The method is in `docs/development/performance.md`.

mod common {
    #[expect(dead_code, reason = "`compare` is used by other benchmarks")]
    pub mod turns;
}

use std::collections::BTreeMap;

use common::turns::{keep_memory, row, time};
use lightcone_course::explore::matrix::Column;
use lightcone_course::explore::{Row, Sweep, shrink};
use lightcone_course::scenes::{Claim, RunSpec, Scope, Verdict};
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Settings, Tape};

/// Number of runs per cell of the fault matrix, the same as in the web page.
const RUNS: u64 = 1_000;

/// The property that fewer than ten packets are lost. Shrinking a run that violates it must therefore keep
/// ten losses.
static FEW_ARE_LOST: Claim = Claim {
    id: "few-are-lost",
    says: "Fewer than ten packets are lost.",
    scope: Scope::EveryRun,
    check: |run| match run.trace().fates().filter(|fate| fate.effect == "loss").nth(9) {
        Some(_) => Verdict::Broken(None),
        None => Verdict::Holds,
    },
};

fn main() {
    keep_memory();
    count_cells();
    shrink_long_failure();
}

fn count_cells() {
    let rows = Row::read(include_str!("../www/matrix.txt")).unwrap_or_else(|bad| panic!("{}", bad.0));
    let (mut cells, mut total) = (0, 0.0);
    for it in &rows {
        let mut seconds = 0.0;
        for spec in Column::singles().iter().filter_map(|column| it.spec(&column.faults).ok()) {
            let mut sweep = Sweep::of_claim(spec, it.claim, it.until);
            seconds += time(|| sweep.tally_of((0..RUNS).map(Seed))).as_secs_f64();
            cells += 1;
        }
        row(&format!("`{}`", it.id), &format!("{seconds:.2} s"), "");
        total += seconds;
    }
    row(&format!("all {cells} cells, {RUNS} runs each"), &format!("{total:.0} s"), "");
}

fn shrink_long_failure() {
    let assume = ["reliable", "latency", "transport-cost", "clocks"].map(|fault| (fault.to_owned(), false));
    let settings = Settings { assume: assume.into(), dials: BTreeMap::new() };
    let spec = RunSpec::new("clock-sync", None, settings, Tape::default()).expect("valid settings");
    let mut engine = spec.start();
    while engine.step().is_ok() {}
    let work = || shrink(&spec, &FEW_ARE_LOST, None).expect("the run breaks the claim");
    let took = (0..3).map(|_| time(work)).min().unwrap_or_default();
    let (events, shrunk) = (engine.trace().len(), work());
    let what = format!("shrinking a run of {events} events from {} effects to {}", shrunk.of, shrunk.left);
    row(&what, &format!("{:.2} s", took.as_secs_f64()), "at most 5 s");
}
