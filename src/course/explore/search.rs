//! Breadth-first search: every state that a system can reach, and the shortest way to one that must not be.
//!
//! Of a state that was seen its digest is kept, and of how it was reached two numbers; only states whose successors are
//! still to be found are kept whole. Two states with one digest would be taken for the same: with digests of 64 good bits
//! that happens once in a million searches of five million states, and never where the digest is the state itself.
//!
//! # Sources
//! A way kept as steps to be taken again, and digests in place of states: Holzmann, *An Analysis of Bitstate Hashing*
//! (1998); Stern and Dill, *Improved Probabilistic Verification by Hash Compaction* (1995).

#![expect(clippy::disallowed_types, reason = "digests are looked up, and never gone through in order")]

#[cfg(test)]
pub(crate) mod commit;
#[cfg(test)]
mod tests;

use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasherDefault, Hasher};
use std::ops::Deref;

/// Something that can go on in several ways from each of its states.
pub trait System {
    /// All that decides how it can go on.
    type State;
    /// One way to go on.
    type Choice;

    /// Where it begins.
    fn start(&self) -> Self::State;

    /// Adds the ways to go on from a state, always in the same order. There are none where it has ended.
    fn choices(&self, state: &Self::State, choices: &mut Vec<Self::Choice>);

    /// The state after one of these choices.
    fn next(&self, state: &Self::State, choice: &Self::Choice) -> Self::State;

    /// A number that is the same for equal states, and as good as never for different ones.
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

/// What a search has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<C> {
    /// Every state that can be reached was seen, and none is bad.
    Complete,
    /// These choices lead to a bad state, and no shorter list of them does.
    Bad(Vec<C>),
    /// The search came to its limit. Nothing bad was found so far, which proves nothing.
    Stopped,
}

/// A search under way.
pub struct Search<S: System, B> {
    system: S,
    is_bad: B,
    /// How many states are seen at most.
    most: usize,
    seen: Digests,
    /// How each state was reached: the place of the state before it, and which of its choices was taken.
    ways: Vec<(u32, u32)>,
    /// The states whose successors are still to be found: the last ones of `ways`.
    open: VecDeque<S::State>,
    choices: Vec<S::Choice>,
    /// Whether a state was found for which there was no room.
    is_full: bool,
    /// The place of the bad state.
    bad: Option<usize>,
}

impl<S: System, B: Fn(&S::State) -> bool> Search<S, B> {
    /// A search for a state that `is_bad`, which gives up when it has seen `most` states.
    pub fn new(system: S, is_bad: B, most: usize) -> Self {
        let start = system.start();
        let mut search = Self {
            system,
            is_bad,
            most: most.clamp(1, u32::MAX as usize),
            seen: HashSet::default(),
            ways: Vec::new(),
            open: VecDeque::new(),
            choices: Vec::new(),
            is_full: false,
            bad: None,
        };
        search.see(start, (0, 0));
        search
    }

    /// How many different states were seen.
    pub fn states(&self) -> usize {
        self.ways.len()
    }

    /// Searches to its end.
    pub fn run(&mut self) -> Outcome<S::Choice> {
        loop {
            if let Some(outcome) = self.advance(usize::MAX) {
                return outcome;
            }
        }
    }

    /// Finds the successors of so many states more; `None` if that did not end the search.
    pub fn advance(&mut self, states: usize) -> Option<Outcome<S::Choice>> {
        for _ in 0..states {
            if let Some(bad) = self.bad {
                return Some(Outcome::Bad(self.way_to(bad)));
            }
            if self.is_full {
                return Some(Outcome::Stopped);
            }
            let before = self.ways.len() - self.open.len();
            let Some(state) = self.open.pop_front() else { return Some(Outcome::Complete) };
            let mut choices = std::mem::take(&mut self.choices);
            self.system.choices(&state, &mut choices);
            for (nth, choice) in choices.drain(..).enumerate() {
                let next = self.system.next(&state, &choice);
                self.see(next, (before as u32, nth as u32));
            }
            self.choices = choices;
        }
        None
    }

    fn see(&mut self, state: S::State, way: (u32, u32)) {
        let digest = self.system.digest(&state);
        if self.bad.is_some() || self.is_full || self.seen.contains(&digest) {
            return;
        }
        if self.ways.len() == self.most {
            self.is_full = true;
            return;
        }
        self.seen.insert(digest);
        if (self.is_bad)(&state) {
            self.bad = Some(self.ways.len());
        }
        self.ways.push(way);
        self.open.push_back(state);
    }

    /// The choices that lead to a state, found by taking them again from the start.
    fn way_to(&self, mut place: usize) -> Vec<S::Choice> {
        let mut taken = Vec::new();
        while place > 0 {
            let (before, nth) = self.ways[place];
            taken.push(nth as usize);
            place = before as usize;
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

/// A set of digests.
pub(super) type Digests = HashSet<u64, BuildHasherDefault<Spread>>;

/// Spreads digests over a table, whichever of their bits differ.
#[derive(Default)]
pub(super) struct Spread(u64);

impl Hasher for Spread {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, _: &[u8]) {
        unreachable!("digests are written as one number");
    }

    fn write_u64(&mut self, digest: u64) {
        // The fraction of the golden ratio; both halves of the product depend on all bits.
        let product = u128::from(digest) * 0x9E37_79B9_7F4A_7C15;
        self.0 = (product >> 64) as u64 ^ product as u64;
    }
}
