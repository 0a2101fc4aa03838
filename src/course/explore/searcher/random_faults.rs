//! The sandbox's search: runs under random mixtures of faults, of which the failing ones are shrunk.
//!
//! Each attempt draws which faults act and how strongly, since a bug that needs a calm network hides in a stormy one. Unlike a
//! search of orders it follows timers, clocks and `at_end` exactly, and it proves nothing.

use std::sync::Arc;

use lightcone_engine::sim::{Engine, Tape};
use lightcone_words::translated;

use super::{Searched, Searcher, mixture};
use crate::explore::shrink::{Shrunk, shrink_within};
use crate::scenes::sandbox::{self, Source};
use crate::scenes::{Claim, RunSpec};

/// After how many turns of all attempts it gives up. The state after each turn counts as one.
const MAX_TURNS: usize = 300_000;

/// What beginning a run counts for, in turns.
const BEGINNING: usize = 10;

/// After how many steps of the interpreter it gives up, so that a slow program ends as soon as a quick one.
const MAX_STEPS: u64 = 500_000_000;

/// How many failing runs are shrunk, and within how many turns after the first one the others must be found.
const SHRUNK: usize = 6;
const FURTHER_TURNS: usize = 6_000;

/// What shrinking one run may cost, in events and in steps of the interpreter.
const SHRINK_EVENTS: u64 = 60_000;
const SHRINK_STEPS: u64 = 30_000_000;

/// A search in progress.
pub(super) struct RandomFaults {
    /// The run that is varied, without its tape.
    run: RunSpec,
    source: Arc<Source>,
    attempts: u64,
    turns: usize,
    steps: u64,
    /// How many runs were shrunk, and the turn count at which the first was found.
    found: (usize, usize),
    best: Option<(Shrunk, &'static Claim)>,
}

impl RandomFaults {
    pub(super) fn new(run: &RunSpec) -> Self {
        let mut run = run.clone();
        run.tape = Tape::default();
        let source = sandbox::source(run.dials());
        Self { run, source, attempts: 0, turns: 0, steps: 0, found: (0, 0), best: None }
    }

    /// Makes one run, and shrinks it if it fails. The first is the run as it was given.
    fn attempt(&mut self) {
        let run = mixture::attempt(&self.run, &self.source, self.attempts);
        self.attempts += 1;
        let mut engine = run.start();
        while engine.step().is_ok() {}
        self.turns += BEGINNING + engine.turns() as usize;
        self.steps += engine.monitored();
        let Some(claim) = engine.halt().and_then(|(_, halt)| run.scene.claim(halt.claim)) else { return };
        self.found = (self.found.0 + 1, if self.found.0 == 0 { self.turns } else { self.found.1 });
        let Some(shrunk) = shrunk(&run, &engine, claim) else { return };
        let size = |it: &Shrunk| (it.left, it.position.turn);
        if self.best.as_ref().is_none_or(|(best, _)| size(&shrunk) < size(best)) {
            self.best = Some((shrunk, claim));
        }
    }

    fn result(&self) -> Option<Searched> {
        let is_spent = self.turns >= MAX_TURNS || self.steps >= MAX_STEPS;
        let Some((best, claim)) = &self.best else {
            if self.attempts > 0 && !mixture::varies(&self.run, &self.source) {
                return Some(Searched::NoneFound(translated!("sandbox.search.no-faults").to_owned()));
            }
            let why = if self.steps >= MAX_STEPS { translated!("sandbox.search.slow") } else { "" };
            return is_spent.then(|| Searched::NoneFound(why.to_owned()));
        };
        let (count, first) = self.found;
        let is_done = is_spent || best.left == 0 || count >= SHRUNK || self.turns >= first + FURTHER_TURNS;
        let (run, turns) = (|| Box::new(best.spec.clone()), best.position.turn as usize);
        is_done.then(|| Searched::Counterexample { run: run(), claim, turns, drawn: None })
    }
}

/// Removes the faults that a failure does not need. `ended` is the run at its end.
pub(super) fn shrunk(run: &RunSpec, ended: &Engine, claim: &'static Claim) -> Option<Shrunk> {
    let steps_an_event = ended.monitored() / (ended.trace().len() as u64).max(1);
    let budget = SHRINK_EVENTS.min(SHRINK_STEPS / steps_an_event.max(1));
    // Without latency the links would lose the delays that the text gives them.
    shrink_within(budget, run, claim, None, &["latency"])
}

impl Searcher for RandomFaults {
    fn states(&self) -> usize {
        self.turns.min(MAX_TURNS)
    }

    fn cap(&self) -> usize {
        MAX_TURNS
    }

    fn bounds(&self) -> String {
        translated!("sandbox.search.bounds").to_owned()
    }

    fn advance(&mut self, states: usize) -> Option<Searched> {
        let until = self.turns.saturating_add(states);
        while self.turns < until && self.result().is_none() {
            self.attempt();
        }
        self.result()
    }
}
