//! Breadth-first search of a system's reachable states, which finds the shortest path to a bad state.
//!
//! For each visited state, the search stores only a digest, the parent's index and the choice taken. Only
//! states on the frontier are stored in full. States with equal digests are treated as equal. With good
//! 64-bit digests, a collision occurs about once in a million searches of five million states. It never
//! occurs if the digest encodes the whole state.
//!
//! # Sources
//! Storing paths as replayable steps, and digests instead of states: Holzmann, *An Analysis of Bitstate
//! Hashing* (1998); Stern and Dill, *Improved Probabilistic Verification by Hash Compaction* (1995).

#![expect(clippy::disallowed_types, reason = "digests are looked up, and never gone through in order")]

#[cfg(test)]
pub(crate) mod commit;
#[cfg(test)]
mod tests;

use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasherDefault, Hasher};
use std::ops::Deref;

/// A nondeterministic transition system whose states can be searched.
pub trait System {
    /// A state, which holds everything that determines the system's future behaviour.
    type State;
    /// A transition from one state to another.
    type Choice;

    /// Returns the initial state.
    fn start(&self) -> Self::State;

    /// Appends the transitions available in `state` to `choices`, in a deterministic order. A final state has
    /// none.
    fn choices(&self, state: &Self::State, choices: &mut Vec<Self::Choice>);

    /// Returns the state reached by taking `choice` in `state`.
    fn next(&self, state: &Self::State, choice: &Self::Choice) -> Self::State;

    /// Returns a hash of `state`. Equal states must have equal hashes, and collisions must be extremely rare.
    fn digest(&self, state: &Self::State) -> u64;
}

impl<S: System + ?Sized, P: Deref<Target = S>> System for P {
    type State = S::State;
    type Choice = S::Choice;

    fn start(&self) -> S::State {
        (**self).start()
    }

    fn choices(&self, state: &S::State, choices: &mut Vec<S::Choice>) {
        (**self).choices(state, choices);
    }

    fn next(&self, state: &S::State, choice: &S::Choice) -> S::State {
        (**self).next(state, choice)
    }

    fn digest(&self, state: &S::State) -> u64 {
        (**self).digest(state)
    }
}

/// The result of a state-space search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<C> {
    /// Every reachable state was visited, and none is bad.
    Complete,
    /// A shortest sequence of transitions that leads to a bad state.
    Bad(Vec<C>),
    /// The search reached its state limit without finding a bad state, so it is inconclusive.
    Stopped,
}

/// A breadth-first search in progress.
pub struct Search<S: System, B> {
    system: S,
    is_bad: B,
    /// The maximum number of states to visit.
    max: usize,
    seen: Digests,
    /// For each visited state, the index of its parent and the index of the transition taken from there.
    parents: Vec<(u32, u32)>,
    /// The frontier of states that have not been expanded yet. They correspond to the last entries of
    /// `parents`.
    frontier: VecDeque<S::State>,
    choices: Vec<S::Choice>,
    /// Whether a new state was found after the state limit had been reached.
    is_full: bool,
    /// The index of the bad state, if one has been found.
    bad: Option<usize>,
}

impl<S: System, B: Fn(&S::State) -> bool> Search<S, B> {
    /// Starts a search for a state that satisfies `is_bad`, visiting at most the given number of states.
    pub fn new(system: S, is_bad: B, max: usize) -> Self {
        let start = system.start();
        let mut search = Self {
            system,
            is_bad,
            max: max.clamp(1, u32::MAX as usize),
            seen: HashSet::default(),
            parents: Vec::new(),
            frontier: VecDeque::new(),
            choices: Vec::new(),
            is_full: false,
            bad: None,
        };
        search.visit(start, (0, 0));
        search
    }

    /// Returns the number of distinct states visited so far.
    pub fn states(&self) -> usize {
        self.parents.len()
    }

    /// Runs the search to completion.
    pub fn run(&mut self) -> Outcome<S::Choice> {
        loop {
            if let Some(outcome) = self.advance(usize::MAX) {
                return outcome;
            }
        }
    }

    /// Expands up to `states` more states. Returns the outcome, or `None` if the search has not finished.
    pub fn advance(&mut self, states: usize) -> Option<Outcome<S::Choice>> {
        for _ in 0..states {
            if let Some(bad) = self.bad {
                return Some(Outcome::Bad(self.path_to(bad)));
            }
            if self.is_full {
                return Some(Outcome::Stopped);
            }
            let before = self.parents.len() - self.frontier.len();
            let Some(state) = self.frontier.pop_front() else { return Some(Outcome::Complete) };
            let mut choices = std::mem::take(&mut self.choices);
            self.system.choices(&state, &mut choices);
            for (nth, choice) in choices.drain(..).enumerate() {
                let next = self.system.next(&state, &choice);
                self.visit(next, (before as u32, nth as u32));
            }
            self.choices = choices;
        }
        None
    }

    fn visit(&mut self, state: S::State, way: (u32, u32)) {
        let digest = self.system.digest(&state);
        if self.bad.is_some() || self.is_full || self.seen.contains(&digest) {
            return;
        }
        if self.parents.len() == self.max {
            self.is_full = true;
            return;
        }
        self.seen.insert(digest);
        if (self.is_bad)(&state) {
            self.bad = Some(self.parents.len());
        }
        self.parents.push(way);
        self.frontier.push_back(state);
    }

    /// Reconstructs the transitions that lead to a visited state, by replaying them from the initial state.
    fn path_to(&self, mut index: usize) -> Vec<S::Choice> {
        let mut taken = Vec::new();
        while index > 0 {
            let (before, nth) = self.parents[index];
            taken.push(nth as usize);
            index = before as usize;
        }
        let mut state = self.system.start();
        let mut way = Vec::with_capacity(taken.len());
        for nth in taken.into_iter().rev() {
            let mut choices = Vec::new();
            self.system.choices(&state, &mut choices);
            let choice = choices.swap_remove(nth);
            state = self.system.next(&state, &choice);
            way.push(choice);
        }
        way
    }
}

/// A set of state hashes.
pub(super) type Digests = HashSet<u64, BuildHasherDefault<DigestHasher>>;

/// A fast hasher that distributes 64-bit digests evenly, whichever of their bits differ.
#[derive(Default)]
pub(super) struct DigestHasher(u64);

impl Hasher for DigestHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, _: &[u8]) {
        unreachable!("digests are written as one number");
    }

    fn write_u64(&mut self, digest: u64) {
        // The multiplier is the fractional part of the golden ratio. Both halves of the product depend on all
        // input bits.
        let product = u128::from(digest) * 0x9E37_79B9_7F4A_7C15;
        self.0 = (product >> 64) as u64 ^ product as u64;
    }
}
