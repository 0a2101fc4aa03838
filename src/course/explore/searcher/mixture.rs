//! The random mixture of faults that the sandbox's searches sample for each attempt.
//!
//! Grades depend on it through [`super::mend`], so it must never change. A search that needs other faults
//! must define its own mixture.

use lightcone_engine::base::{Cause, Chance, NodeId, Seed};
use lightcone_engine::sim::Settings;

use crate::scenes::RunSpec;
use crate::scenes::sandbox::Source;

/// The faults that can be sampled, in sampling order. Do not add new catalogue faults here, because grades
/// depend on this list.
const FAULTS: [&str; 12] = [
    "reliable",
    "latency",
    "bandwidth",
    "secure",
    "topology",
    "administrator",
    "transport-cost",
    "homogeneous",
    "clocks",
    "pauses",
    "crashes",
    "liars",
];

/// One percent in millionths, the unit of probability settings.
const PERCENT: i64 = 10_000;

/// Returns the run for attempt `nth`, with its own seed and random fault settings. Attempt 0 is `run`
/// unchanged.
pub(super) fn attempt(run: &RunSpec, source: &Source, nth: u64) -> RunSpec {
    let mut varied = run.clone();
    if nth > 0 {
        varied.seed = Seed(run.seed.0.wrapping_add(nth));
        let settings = settings(run, source, nth);
        varied.set(settings).expect("the faults exist, and the values are clamped to their dials");
    }
    varied
}

/// Returns whether attempts can differ from each other, through randomness in the program, faults or changed
/// settings.
pub(super) fn varies(run: &RunSpec, source: &Source) -> bool {
    source.draws
        || source.traitors.is_some()
        || !source.faults.is_empty()
        || *run.settings() != Settings::default()
}

/// Samples the fault settings for attempt `nth`. Dials and faults that `run` sets explicitly are preserved.
fn settings(run: &RunSpec, source: &Source, nth: u64) -> Settings {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 };
    let mut draw = Chance::new(run.seed, "search").draw("faults", cause);
    let mut pick = |values: &[i64]| values[draw.below(values.len() as u64) as usize];
    let is_broken = |id: &str| run.settings().assume.get(id) == Some(&false);
    let may_break = |id: &str| is_broken(id) || source.faults.contains(&id);
    let (delay, ends) = (source.delay.0 as i64, source.ends.0 as i64);
    // A message delayed until the end of the run would make `at_end` fail even for a correct program.
    let most_lag = source.calm.map_or(ends, |calm| (ends - calm.0 as i64) / 2).max(delay);
    let (unreliable, late) = (i64::from(may_break("reliable")), i64::from(may_break("latency")));
    let dials = [
        ("reliable.loss", unreliable * PERCENT * pick(&[0, 5, 15, 30, 50])),
        ("reliable.duplicate", unreliable * PERCENT * pick(&[0, 0, 10, 30])),
        // Delay individual messages instead of adding jitter to all, so that shrinking can tell which ones
        // must be late.
        ("reliable.reorder", late * PERCENT * pick(&[0, 10, 25, 50])),
        ("reliable.lag", (delay * pick(&[2, 5, 12])).min(most_lag)),
        ("reliable.corrupt", 0),
        ("crashes.every", (ends / pick(&[1, 2, 6])).max(delay)),
        ("crashes.down", delay * pick(&[1, 3, 10]) / 2),
        ("crashes.torn", PERCENT * pick(&[0, 50, 100])),
        ("crashes.nodes", PERCENT * pick(&[40, 100])),
        ("pauses.every", ends),
        ("pauses.length", delay * pick(&[1, 5])),
        ("topology.every", ends),
    ];
    let mut settings = Settings::default();
    for fault in FAULTS {
        let acts = match fault {
            "reliable" => unreliable + late > 0,
            id => may_break(id) && pick(&[0, 1]) == 1,
        };
        if acts && fault != "latency" {
            settings.assume.insert(fault.to_owned(), false);
            for (name, value) in dials.iter().filter(|(name, _)| name.starts_with(fault)) {
                let Ok((_, dial)) = run.find_dial(name) else { continue };
                settings.dials.insert((*name).to_owned(), (*value).clamp(dial.least, dial.most));
            }
        }
    }
    settings.dials.extend(run.settings().dials.clone());
    settings
}
