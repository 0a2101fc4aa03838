//! Runs a scene with many seeds, and counts the verdicts of its claims.
//!
//! The runs differ only in their seed, so each reuses the previous run's allocations and network routes.
//! Nothing is computed unless a claim needs it, including the causal order, the hash and descriptions of what
//! an attacker could read. The trace itself is complete, because a claim may inspect any part of it. A run
//! that uses no randomness is the same for every seed, and is executed only once.
//!
//! Must not depend on what the claims say, or on the number of threads. To use several threads, give each its
//! own sweep and merge the tallies.

use std::sync::Arc;

use lightcone_engine::base::{Duration, Seed, TrueTime, times_asked};
use lightcone_engine::sim::Engine;

use super::Tally;
use crate::scenes::{Claim, Evidence, Finding, RunSpec};

/// Runs one scene with fixed settings and interventions for many seeds, and counts the verdicts of its
/// claims.
///
/// # Example
/// ```
/// # mod lightcone {
/// #     pub use lightcone_engine::base;
/// #     pub use lightcone_course::explore;
/// #     pub use lightcone_course::scenes;
/// # }
/// use lightcone::base::Seed;
/// use lightcone::explore::Sweep;
/// use lightcone::scenes::{self, RunSpec};
///
/// let scene = scenes::find("crossed-letters").expect("a scene of this id");
/// let mut sweep = Sweep::new(RunSpec::of(scene));
/// (0..10).for_each(|seed| drop(sweep.run(Seed(seed))));
/// assert!(sweep.tallies().iter().all(|tally| tally.held + tally.broken + tally.undecided == 10));
/// ```
pub struct Sweep {
    spec: RunSpec,
    /// The claims whose verdicts are counted.
    claims: Vec<&'static Claim>,
    /// The time at which to stop each run early, or `None` to run to the scene's end.
    until: Option<Duration>,
    /// The engine of the most recent run, which the next run reuses.
    engine: Option<Engine>,
    /// The cached verdicts of a run that used no randomness, and so apply to every seed.
    seed_independent_findings: Option<Vec<Finding>>,
    tallies: Vec<Tally>,
}

impl Sweep {
    /// Creates a sweep that checks all claims of the scene of `spec`. The seed of `spec` is ignored.
    pub fn new(spec: RunSpec) -> Self {
        let claims: Vec<&'static Claim> = spec.scene.claims.iter().collect();
        let tallies = vec![Tally::default(); claims.len()];
        Self { spec, claims, until: None, engine: None, seed_independent_findings: None, tallies }
    }

    /// Creates a sweep that checks only `claim`. If `until` is given, runs stop at that time at the latest.
    pub fn of_claim(spec: RunSpec, claim: &'static Claim, until: Option<Duration>) -> Self {
        let tallies = vec![Tally::default()];
        Self { spec, claims: vec![claim], until, engine: None, seed_independent_findings: None, tallies }
    }

    /// Runs `seed` to its end, and counts and returns the verdict of each claim.
    pub fn run(&mut self, seed: Seed) -> Vec<Finding> {
        self.spec.seed = seed;
        let asked = times_asked();
        let findings = self.seed_independent_findings.take().unwrap_or_else(|| self.execute_current_seed());
        if times_asked() == asked {
            self.seed_independent_findings = Some(findings.clone());
        }
        for (tally, finding) in self.tallies.iter_mut().zip(&findings) {
            tally.add(seed, finding.verdict);
        }
        findings
    }

    /// Executes the run for the current seed, and returns the verdict of each claim.
    fn execute_current_seed(&mut self) -> Vec<Finding> {
        let mut engine = match self.engine.take() {
            Some(last) => last.start_anew(self.spec.seed),
            None => self.start(),
        };
        let ended = loop {
            if let Err(ended) = engine.step() {
                break ended;
            }
        };
        // A run that was stopped by a resource limit does not count as finished.
        let is_over = ended.is_over();
        let evidence = Evidence::new(&engine, &self.spec, is_over);
        let find = |&claim: &&'static Claim| Finding { claim, verdict: claim.verdict(&evidence) };
        let findings: Vec<Finding> = self.claims.iter().map(find).collect();
        self.engine = Some(engine);
        findings
    }

    /// Runs `seeds`, and returns the first claim's verdict counts for just those seeds.
    pub fn tally_of(&mut self, seeds: impl IntoIterator<Item = Seed>) -> Tally {
        let mut tally = Tally::default();
        for seed in seeds {
            if let Some(first) = self.run(seed).first() {
                tally.add(seed, first.verdict);
            }
        }
        tally
    }

    fn start(&self) -> Engine {
        let mut setup = self.spec.setup();
        if let Some(until) = self.until {
            setup.horizon = setup.horizon.min(TrueTime::ZERO + until);
        }
        let mut engine = Engine::with_tape(Arc::new(setup), self.spec.tape.clone(), false);
        engine.forgo_meanings();
        engine
    }

    /// Returns the verdict counts so far, one for each checked claim.
    pub fn tallies(&self) -> &[Tally] {
        &self.tallies
    }

    /// Returns the engine at the end of the last executed run. A run that uses no randomness is executed only
    /// once, so the engine may have an earlier seed than the last one requested.
    pub fn last(&self) -> Option<&Engine> {
        self.engine.as_ref()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes;
    use lightcone_engine::sim::{Act, Action, Settings, Tape};

    /// Returns a run of `scene` with all faults enabled, so that the seed matters, and with one manual crash.
    fn with_all_faults(scene: &'static scenes::Scene) -> RunSpec {
        let mut settings = Settings::default();
        settings.assume.extend(lightcone_faults::ALL.iter().map(|entry| (entry.id.to_owned(), false)));
        let crash = Action { after_turn: 3, act: Act::Crash(lightcone_engine::base::NodeId(1)) };
        let tape = Tape::new(vec![crash]).expect("one action is in order");
        RunSpec::new(scene.id, None, settings, tape).expect("every fault exists")
    }

    #[test]
    fn run_in_a_batch_matches_a_standalone_run_with_the_same_seed() {
        for scene in scenes::ALL {
            let mut sweep = Sweep::new(with_all_faults(scene));
            let mut hashes = Vec::new();
            for seed in [5, 6, 5] {
                let found = sweep.run(Seed(seed));
                let mut spec = with_all_faults(scene);
                spec.seed = Seed(seed);
                let mut fresh = spec.start();
                let ended = loop {
                    if let Err(ended) = fresh.step() {
                        break ended;
                    }
                };
                // The manual crash may hit a node that a fault has already crashed, which ends the run early.
                let is_over = ended.is_over();
                let swept = sweep.last().expect("a run was made");
                assert_eq!(swept.trace().hash(), fresh.trace().hash(), "{} {seed}", scene.id);
                hashes.push(swept.trace().hash());
                let verdicts = |findings: &[Finding]| findings.iter().map(|f| f.verdict).collect::<Vec<_>>();
                assert_eq!(
                    verdicts(&found),
                    verdicts(&spec.findings(&fresh, is_over)),
                    "{} {seed}",
                    scene.id
                );
            }
            assert_eq!(hashes[0], hashes[2], "{}: what was run in between leaves nothing behind", scene.id);
            assert_ne!(hashes[0], hashes[1], "{}: the seed matters", scene.id);
        }
    }

    /// Returns a run of the `calls` scene with only the fault `broken` enabled.
    fn calls(broken: &str) -> RunSpec {
        let assume = lightcone_faults::ALL.iter().map(|entry| (entry.id.to_owned(), entry.id != broken));
        let settings = Settings { assume: assume.collect(), ..Settings::default() };
        RunSpec::new("calls", None, settings, Tape::default()).expect("every fault exists")
    }

    #[test]
    fn run_without_randomness_is_executed_only_once() {
        let mut made_once = Vec::new();
        for fault in lightcone_faults::ALL {
            let mut sweep = Sweep::new(calls(fault.id));
            let found = sweep.run(Seed(1));
            if sweep.seed_independent_findings.is_none() {
                continue;
            }
            made_once.push(fault.id);
            for seed in [2, 3] {
                let mut spec = calls(fault.id);
                spec.seed = Seed(seed);
                let mut fresh = spec.start();
                while fresh.step().is_ok() {}
                let swept = sweep.last().expect("a run was made");
                assert_eq!(swept.trace().hash(), fresh.trace().hash(), "{} {seed}", fault.id);
                let again = sweep.run(Seed(seed));
                assert!(found.iter().zip(&again).all(|(one, other)| one.verdict == other.verdict));
            }
            assert!(sweep.tallies().iter().all(|tally| tally.runs() == 3), "each of them counts");
        }
        assert!(made_once.contains(&"administrator"), "{made_once:?}");
        assert!(!made_once.contains(&"crashes"), "{made_once:?}");
    }
}
