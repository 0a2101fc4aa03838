//! Makes a failing plan smaller, one run at a time.
//!
//! Delta debugging removes chunks of moves, from the end. At a local minimum, this module removes pairs of moves,
//! simplifies faults, and tries to put one new fault in the place of two.

use lightcone_analysis::Shrinker;
use lightcone_engine::base::{Duration, Seed};

use super::attempts::{Attempts, Dice};
use super::judge::{Failing, Judge};
use super::plan::{Move, What, fault_count};

/// The number of pairs of moves for which a replacement is sought at a local minimum.
const EXCHANGES: usize = 80;

/// The number of places that are drawn for each replacement.
const PLACES: usize = 6;

/// The length of a plan above which its pairs of moves are too many to try.
const MAX_PAIRED: usize = 24;

pub(super) struct Shrinking {
    pub smallest: Failing,
    /// The removal of chunks from the reversed plan, until it has reached a local minimum.
    chunks: Option<Shrinker<Move>>,
    /// The plans to try at the local minimum, last first.
    candidates: Vec<Vec<Move>>,
    exchanges_left: usize,
    dice: Dice,
}

impl Shrinking {
    /// Starts to shrink the failure that the attempt with this `number` has found.
    pub(super) fn new(failing: Failing, seed: Seed, number: u64) -> Self {
        let (chunks, dice) = (chunks_of(&failing.plan), Dice::new(seed, "shrinking", number));
        Self { smallest: failing, chunks, candidates: Vec::new(), exchanges_left: EXCHANGES, dice }
    }

    /// Simulates one run. Returns `false` if there was none left.
    pub(super) fn advance(&mut self, judge: &Judge, attempts: &Attempts) -> bool {
        let fewer = self.chunks.as_mut().and_then(Shrinker::candidate).map(|it| reversed(&it));
        if fewer.is_none() && self.chunks.take().is_some() {
            self.candidates = simpler(&self.smallest.plan);
        }
        if let Some(candidate) = fewer.or_else(|| self.candidates.pop()) {
            let attempt = judge.attempt(&judge.player.replay(&candidate), Some(&self.smallest));
            if let Some(failing) = attempt.failing {
                match &mut self.chunks {
                    Some(chunks) => chunks.accept(reversed(&failing.plan)),
                    None => (self.chunks, self.candidates) = (chunks_of(&failing.plan), Vec::new()),
                }
                (self.smallest, self.exchanges_left) = (failing, EXCHANGES);
            }
            return true;
        }
        if self.exchanges_left == 0 || fault_count(&self.smallest.plan) <= 2 {
            return false;
        }
        self.exchanges_left -= 1;
        self.add_exchanges(judge, attempts);
        true
    }

    fn add_exchanges(&mut self, judge: &Judge, attempts: &Attempts) {
        let mut rest = self.smallest.plan.clone();
        for _ in 0..2 {
            rest.remove(self.dice.below(rest.len()));
        }
        let sites = judge.player.replay(&rest).sites;
        for _ in 0..PLACES {
            let site = &sites[self.dice.below(sites.len())];
            if self.dice.picks(site, 1)
                && let Some(what) = attempts.random_action(&mut self.dice, site, usize::MAX)
            {
                let candidate = [&rest[..], &[Move(site.anchor, what)]].concat();
                if fault_count(&candidate) < fault_count(&self.smallest.plan) {
                    self.candidates.push(candidate);
                }
            }
        }
    }
}

fn reversed(plan: &[Move]) -> Vec<Move> {
    plan.iter().rev().copied().collect()
}

fn chunks_of(plan: &[Move]) -> Option<Shrinker<Move>> {
    (!plan.is_empty()).then(|| Shrinker::new(reversed(plan)))
}

/// Returns the plans that have a simpler fault than `plan` or lack two of its moves, with the most promising last.
fn simpler(plan: &[Move]) -> Vec<Vec<Move>> {
    let without = |skipped: [usize; 2]| {
        Vec::from_iter((0..plan.len()).filter(|index| !skipped.contains(index)).map(|index| plan[index]))
    };
    let mut all = Vec::new();
    for (index, planned) in plan.iter().enumerate() {
        let mut changed = plan.to_vec();
        changed[index].1 = match planned.1 {
            What::Crash(node, Some(_)) => What::Crash(node, None),
            What::Partition(group, Some(_)) => What::Partition(group, None),
            What::Interrupt(node, time, _) => What::Crash(node, time),
            What::Isolate(_, group, time) => What::Partition(group, Some(time)),
            What::Offer(node, command, wait) if wait > Duration::ZERO => {
                What::Offer(node, command, Duration::ZERO)
            }
            What::Delay(_) => What::Lose,
            _ => continue,
        };
        all.push(changed);
    }
    for one in (0..plan.len()).filter(|_| plan.len() <= MAX_PAIRED) {
        all.extend((0..one).map(|other| without([one, other])));
    }
    all
}
