//! Selects, from the handler calls that a failure depends on, those most likely to contain the bug in a
//! challenge solution.
//!
//! A wrong reply comes long after its cause, so the calls nearest to it reveal little. The heuristics here
//! are independent of the protocol: they look for a node that sends its peers two conflicting messages.

use lightcone_engine::base::NodeId;

use super::chain::{Chain, Dependency, EARLIER, LATEST};
use super::replay::Replay;

/// The maximum number of earlier writes that the story includes as causes of a panic.
const MAX_WRITERS: usize = 2;

/// Returns the indices of the handler calls most likely to contain the bug.
pub(super) fn of(replay: &Replay<'_>, chain: &Chain) -> Vec<usize> {
    let causes = Causes { replay, chain };
    let mut all = causes.last_messages();
    all.extend(causes.forgetting().into_iter().flatten());
    all.extend(causes.change_of_sides().into_iter().flatten());
    all
}

struct Causes<'a> {
    replay: &'a Replay<'a>,
    chain: &'a Chain,
}

impl Causes<'_> {
    fn node(&self, index: usize) -> NodeId {
        self.replay.steps[index].node
    }

    /// Returns the index of the handler call that sent the message received by call `index`. Returns `None`
    /// if that call was not triggered by another node's message.
    fn peer(&self, index: usize) -> Option<usize> {
        self.chain.0.get(&index)?.sender.filter(|sender| self.node(*sender) != self.node(index))
    }

    /// Returns the handler calls that replied to a peer in a way that contributed to the failure, with their
    /// indices. Each received another node's message and produced an output on which the failure depends.
    fn replies(&self) -> impl Iterator<Item = (usize, &Dependency)> {
        let all = self.chain.0.iter().map(|(place, need)| (*place, need));
        all.filter(|(place, need)| !need.outputs.is_empty() && self.peer(*place).is_some())
    }

    /// Returns the indices of the handler calls whose messages directly triggered the failure. If a handler
    /// panicked, also includes the calls that last wrote the fields that it read, and the calls whose
    /// messages triggered those writes.
    fn last_messages(&self) -> Vec<usize> {
        let mut all = Vec::new();
        for (&index, need) in self.chain.0.iter().filter(|(_, need)| need.depth == 0) {
            let call = self.replay.steps[index].call.as_ref();
            if call.is_some_and(|call| call.outcome.mistake().is_some()) {
                for &(writer, _) in need.writes.iter().take(MAX_WRITERS) {
                    all.push(writer);
                    all.extend(self.peer(writer));
                }
            }
            all.extend(self.peer(index));
        }
        all
    }

    /// Looks for a node that forgot something, for example by voting, losing the vote and voting again.
    /// Returns three step indices. The first step replies and sets a field, the second resets the field to an
    /// earlier value, and the third sends a reply based on that value.
    ///
    /// Prefers a match whose two replies answer the same kind of message, and then the earliest match.
    fn forgetting(&self) -> Option<[usize; 3]> {
        let (steps, trace) = (&self.replay.steps, self.replay.trace);
        let triple = |reader: usize, &(writer, field): &(usize, usize)| {
            let earlier = || (0..writer).rev().filter(|&it| self.node(it) == self.node(writer));
            let setter = earlier().find(|&it| steps[it].written().any(|written| written == field))?;
            let is_old = earlier().any(|it| steps[it].before.get(field) == steps[writer].after.get(field));
            (is_old && self.replies().any(|(index, _)| index == setter)).then_some([setter, writer, reader])
        };
        let all = self
            .replies()
            .flat_map(|(reader, need)| need.writes.iter().filter_map(move |write| triple(reader, write)));
        let kind = |index: usize| steps[index].input.map(|input| trace.label_word(input));
        all.min_by_key(|&[setter, _, reader]| kind(setter) != kind(reader))
    }

    /// Finds the first node that contributed to two conflicting outcomes, such as the node in which two
    /// majorities overlap. Returns the step indices of its earlier and later replies. Each reply contributed
    /// to only one of the outcomes.
    fn change_of_sides(&self) -> Option<[usize; 2]> {
        self.replies().find_map(|(place, need)| {
            let other = match need.heard_by {
                EARLIER => LATEST,
                LATEST => EARLIER,
                _ => return None,
            };
            let before = self.replies().take_while(|(it, _)| *it < place);
            let own =
                before.filter(|(it, need)| self.node(*it) == self.node(place) && need.heard_by == other);
            own.last().map(|(earlier, _)| [earlier, place])
        })
    }
}
