//! Makes a failing plan smaller, one run at a time.
//!
//! It removes moves singly and in pairs, and simplifies faults. At a local minimum, it tries to put one new fault in the
//! place of two.

use lightcone_engine::base::Seed;

use super::attempts::{Attempts, Dice};
use super::judge::{Failing, Judge};
use super::plan::{Move, What, fault_count};

/// The number of pairs of moves for which a replacement is sought at a local minimum.
const EXCHANGES: usize = 80;

/// The number of places that are drawn for each replacement.
const PLACES: usize = 6;

pub(super) struct Shrinking {
    pub smallest: Failing,
    /// The plans to try, last first.
    candidates: Vec<Vec<Move>>,
    exchanges_left: usize,
    dice: Dice,
}

impl Shrinking {
    /// Starts to shrink the failure that the attempt with this `number` has found.
    pub(super) fn new(failing: Failing, seed: Seed, number: u64) -> Self {
        let (candidates, dice) = (simpler(&failing.plan), Dice::new(seed, "shrinking", number));
        Self { smallest: failing, candidates, exchanges_left: EXCHANGES, dice }
    }

    /// Simulates one run. Returns `false` if there was none left.
    pub(super) fn advance(&mut self, judge: &Judge, attempts: &Attempts) -> bool {
        if let Some(candidate) = self.candidates.pop() {
            if let Some(failing) =
                judge.attempt(&judge.player.replay(&candidate), Some(&self.smallest)).failing
            {
                (self.candidates, self.exchanges_left) = (simpler(&failing.plan), EXCHANGES);
                self.smallest = failing;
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

/// Returns the plans that are one step simpler than `plan`, with the most promising last.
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
            What::Delay(_) => What::Lose,
            _ => continue,
        };
        all.push(changed);
    }
    for one in 0..plan.len() {
        all.extend((0..one).map(|other| without([one, other])));
    }
    all.extend((0..plan.len()).map(|index| without([index; 2])));
    all
}
