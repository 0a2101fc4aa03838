//! Estimates how the probability of violating a claim changes along a run, by sampling random continuations
//! (*futures*).
//!
//! A future starts from the state after a given turn and runs to its own end. At each step, every message in
//! flight, each node's next timer and the script's next step are equally likely.
//!
//! The first samples are taken at evenly spaced turns. Bisection then finds the turn after which all futures
//! have the same outcome. If there is none, or it changed the probability only slightly, the turn with the
//! largest change is used. Must not depend on how the result is shown.
//!
//! # Sources
//! Choosing uniformly is a random walk through the interleavings that [`orders`](super::orders) searches. It
//! estimates probabilities under such a network, but cannot prove that anything is impossible.

use std::collections::BTreeMap;

use lightcone_engine::base::{Cause, Chance, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Choice, Engine};

use crate::scenes::{Claim, Evidence, RunSpec, Verdict};

/// The number of times a run is continued at random from one point, to estimate the probability of a
/// violation there.
pub const FUTURES: u32 = 64;
/// The number of evenly spaced points in a run at which the probability of a violation is first estimated.
/// Bisection then adds more.
const INITIAL_POINTS: u64 = 10;
/// The smallest significant change in the number of failing samples between two points in a run. Smaller
/// changes are treated as noise.
const MIN_JUMP: u32 = FUTURES / 8;
/// The maximum length of a random continuation, in engine turns.
const MAX_TURNS: u32 = 500;

/// An estimate of how likely the claim is to be violated from one point in a run, made by continuing the run
/// at random many times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The simulated time at which the probability was estimated.
    pub at: TrueTime,
    /// How many of the [`FUTURES`] random continuations violated the claim.
    pub broken: u32,
}

/// The simulation step at which the probability of violating a claim rose or fell decisively.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Jump {
    /// The first event of the simulation step at which the probability jumped.
    pub event: EventId,
    /// The number of random samples that violate the claim, as (before the jump, after the jump).
    pub broken: (u32, u32),
}

/// An incremental estimate of how the probability of violating a claim changes along a run.
pub struct Odds {
    spec: RunSpec,
    claim: &'static Claim,
    run: Engine,
    points: BTreeMap<u64, Point>,
    /// The simulation steps, evenly spaced over the run, at which the probability has yet to be estimated.
    open: Vec<u64>,
}

impl Odds {
    /// Prepares to estimate the probability of violating `claim` along the first `turns` turns of a run.
    pub fn new(spec: RunSpec, claim: &'static Claim, turns: u64) -> Self {
        let mut run = spec.start();
        while run.turns() < turns && run.step().is_ok() {}
        let turns = run.turns();
        let steps = turns.clamp(1, INITIAL_POINTS - 1);
        let mut open: Vec<u64> = (0..=steps).map(|nth| turns * nth / steps).collect();
        open.dedup();
        Self { spec, claim, run, points: BTreeMap::new(), open }
    }

    /// Estimates the probability of a violation at one more point in the run. Returns `false` if no more
    /// points are needed.
    pub fn advance(&mut self) -> bool {
        let Some(turn) = self.open.pop().or_else(|| self.bisection_turn()) else { return false };
        let mut engine = self.spec.start();
        while engine.turns() < turn && engine.step().is_ok() {}
        let chance = Chance::new(self.spec.seed, "odds");
        let breaks = |nth: &u32| self.is_broken_in(&engine, chance, turn << 8 | u64::from(*nth));
        let broken = (0..FUTURES).filter(breaks).count() as u32;
        self.points.insert(turn, Point { at: engine.now(), broken });
        true
    }

    /// Returns the claim being examined.
    pub fn claim(&self) -> &'static Claim {
        self.claim
    }

    /// Returns the results sampled so far, in chronological order.
    pub fn points(&self) -> impl DoubleEndedIterator<Item = Point> + '_ {
        self.points.values().copied()
    }

    /// Returns the turn that decisively changed the probability of a violation, or `None` if there is none or
    /// it has not been found yet.
    pub fn jump(&self) -> Option<Jump> {
        let (before, after) = self.decisive_interval().filter(|_| self.open.is_empty())?;
        let event = self.run.trace().turn_first(after);
        let broken = (self.points[&before].broken, self.points[&after].broken);
        (after == before + 1 && event.index() < self.run.trace().len()).then_some(Jump { event, broken })
    }

    /// Returns the two neighbouring sample points that enclose the decisive change in probability.
    ///
    /// Prefers the pair between which the outcome becomes certain, and otherwise takes the pair that differs
    /// most. Returns `None` if all differences are small.
    fn decisive_interval(&self) -> Option<(u64, u64)> {
        let differ =
            |(before, after): &(u64, u64)| self.points[before].broken.abs_diff(self.points[after].broken);
        let pairs = || self.points.keys().copied().zip(self.points.keys().copied().skip(1));
        let end = self.points.values().next_back()?.broken;
        let settles = pairs().rfind(|(before, _)| self.points[before].broken != end);
        let settles = settles.filter(|_| end == 0 || end == FUTURES);
        let is_large = |pair: &(u64, u64)| differ(pair) >= MIN_JUMP;
        settles.filter(is_large).or_else(|| pairs().max_by_key(differ).filter(is_large))
    }

    /// Returns the next simulation step to sample in the binary search for the jump in probability, or `None`
    /// when done.
    fn bisection_turn(&self) -> Option<u64> {
        let (before, after) = self.decisive_interval()?;
        (after - before > 1).then(|| before.midpoint(after))
    }

    /// Continues a copy of `run` with random scheduling, and returns whether it violates the claim. `future`
    /// selects the sequence of random choices.
    fn is_broken_in(&self, run: &Engine, chance: Chance, future: u64) -> bool {
        let mut engine = run.clone();
        let mut is_over = false;
        for step in 0..MAX_TURNS {
            let mut acts: Vec<Act> = engine.choices().into_iter().map(act).collect();
            acts.extend(Some(Act::ChooseScript).filter(|act| engine.check(act).is_ok()));
            let cause = Cause { from: NodeId(0), to: NodeId(0), nth: future, copy: 0, hop: step as u16 };
            let place = chance.draw("next", cause).below(acts.len().max(1) as u64);
            // If the choice is rejected, the engine takes its normal next turn.
            if let Some(act) = acts.get(place as usize) {
                let _ = engine.act(act);
            }
            if engine.step().is_err() {
                is_over = true;
                break;
            }
        }
        matches!(self.claim.verdict(&Evidence::new(&engine, &self.spec, is_over)), Verdict::Broken(_))
    }
}

fn act(choice: Choice) -> Act {
    match choice {
        Choice::Message(name) => Act::Choose(name),
        Choice::Timer(node) => Act::ChooseTimer(node),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::find;

    fn odds(scene: &str, claim: &str) -> Odds {
        let scene = find(scene).expect("a scene");
        let mut odds = Odds::new(RunSpec::of(scene), scene.claim(claim).expect("a claim"), u64::MAX);
        while odds.advance() {}
        odds
    }

    #[test]
    fn violation_probability_at_the_end_of_a_run_matches_the_actual_verdict() {
        for (scene, claim, breaks) in [("thruster", "burns-once", true), ("thruster", "all-done", false)] {
            let last = odds(scene, claim).points().next_back().expect("a point");
            assert_eq!(last.broken, if breaks { FUTURES } else { 0 }, "{claim}");
        }
    }

    #[test]
    fn messages_cross_in_about_half_of_the_sampled_runs() {
        // Once Alice has written, either her letter arrives next or Bob writes, so the letters cross in half
        // of the continuations.
        let odds = odds("crossed-letters", "concurrent");
        let points: Vec<u32> = odds.points().map(|point| point.broken).collect();
        // The tolerance of 16 is four standard deviations for 64 coin tosses.
        assert!(points[0].abs_diff(FUTURES / 2) <= 16, "{points:?}");
        let jump = odds.jump().expect("the second letter decides it");
        assert!(jump.broken.1 == 0 && jump.broken.0 >= MIN_JUMP, "{jump:?}");
    }
}
