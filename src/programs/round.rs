//! One question to many, and how many answers are enough.
//!
//! Quorum reads and writes, elections and the two phases of a commit are all rounds. A round has a number that goes with the
//! question and with each answer, so that an answer to an earlier one, which was only late, is not counted. Nobody is counted
//! twice. Must not know what is asked.

use std::collections::BTreeMap;

use lightcone_engine::base::NodeId;
use serde::Serialize;

/// A question that is out, and the answers so far.
///
/// # Example
/// ```
/// # mod lightcone { pub use lightcone_engine::base; pub use lightcone_programs as programs; }
/// use lightcone::base::NodeId;
/// use lightcone::programs::round::Round;
///
/// let mut round = Round::new(7, 2);
/// assert!(!round.hear(7, NodeId(1), "yes"));
/// assert!(!round.hear(6, NodeId(2), "late"), "that was another question");
/// assert!(round.hear(7, NodeId(2), "yes"), "two are enough");
/// assert!(!round.hear(7, NodeId(3), "yes"), "and are so once");
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Round<A> {
    /// The number that goes with the question.
    pub number: u32,
    enough: usize,
    answers: BTreeMap<NodeId, A>,
}

impl<A> Round<A> {
    /// A question with this number, for which so many answers are enough.
    pub fn new(number: u32, enough: usize) -> Self {
        Self { number, enough, answers: BTreeMap::new() }
    }

    /// Notes an answer to the question `number`. True for the one answer that makes it enough.
    pub fn hear(&mut self, number: u32, from: NodeId, answer: A) -> bool {
        if number != self.number || self.answers.contains_key(&from) {
            return false;
        }
        self.answers.insert(from, answer);
        self.answers.len() == self.enough
    }

    /// Whether enough have answered.
    pub fn is_enough(&self) -> bool {
        self.answers.len() >= self.enough
    }

    /// How many answers are enough.
    pub(crate) fn quorum(&self) -> usize {
        self.enough
    }

    /// Who has answered what, in the order of the nodes.
    pub fn answers(&self) -> &BTreeMap<NodeId, A> {
        &self.answers
    }
}

/// How many of `members` are a majority: any two majorities share a member.
pub const fn majority(members: usize) -> usize {
    members / 2 + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_that_comes_twice_counts_once() {
        let mut round = Round::new(1, 2);
        let heard =
            [(1, 'a'), (1, 'b'), (2, 'c'), (3, 'd')].map(|(who, said)| round.hear(1, NodeId(who), said));
        assert_eq!(heard, [false, false, true, false]);
        assert!(round.is_enough());
        assert_eq!(round.answers()[&NodeId(1)], 'a');
    }

    #[test]
    fn two_majorities_meet_and_two_halves_may_not() {
        for members in 1..10 {
            assert!(2 * majority(members) > members && 2 * (majority(members) - 1) <= members, "{members}");
        }
    }
}
