//! Picks the handlers of a chain that most likely hold a challenge's mistake.
//!
//! A wrong answer comes long after its cause, so the handlers nearest to it say little. These rules know no protocol: they
//! look for a node that tells its peers two things that do not agree.

use lightcone_engine::base::NodeId;

use super::chain::{Chain, EARLIER, LATEST, Need};
use super::replay::Replay;

/// To how many of the writes that a panic needs the story leads.
const MAX_WRITERS: usize = 2;

/// The places of those steps.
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
    fn node(&self, place: usize) -> NodeId {
        self.replay.steps[place].node
    }

    /// The step of another node whose message a step handles.
    fn peer(&self, place: usize) -> Option<usize> {
        self.chain.0.get(&place)?.sender.filter(|sender| self.node(*sender) != self.node(place))
    }

    /// The needed steps that handle a peer's message, and whose output is needed.
    fn replies(&self) -> impl Iterator<Item = (usize, &Need)> {
        let all = self.chain.0.iter().map(|(place, need)| (*place, need));
        all.filter(|(place, need)| !need.outputs.is_empty() && self.peer(*place).is_some())
    }

    /// The senders of the messages that the answers rest on. For a panic, also the last writers of what it read, and
    /// their senders.
    fn last_messages(&self) -> Vec<usize> {
        let mut all = Vec::new();
        for (&place, need) in self.chain.0.iter().filter(|(_, need)| need.depth == 0) {
            let call = self.replay.steps[place].call.as_ref();
            if call.is_some_and(|call| call.outcome.mistake().is_some()) {
                for &(writer, _) in need.writes.iter().take(MAX_WRITERS) {
                    all.push(writer);
                    all.extend(self.peer(writer));
                }
            }
            all.extend(self.peer(place));
        }
        all
    }

    /// A reply that sets a field, the handler that gives the field an earlier value again, and a reply that needs that value:
    /// a vote, its loss and a second vote. Two replies to one kind of message are preferred, and then the earliest.
    fn forgetting(&self) -> Option<[usize; 3]> {
        let (steps, trace) = (&self.replay.steps, self.replay.trace);
        let triple = |reader: usize, &(writer, field): &(usize, usize)| {
            let earlier = || (0..writer).rev().filter(|&it| self.node(it) == self.node(writer));
            let setter = earlier().find(|&it| steps[it].written().any(|written| written == field))?;
            let is_old = earlier().any(|it| steps[it].before.get(field) == steps[writer].after.get(field));
            (is_old && self.replies().any(|(place, _)| place == setter)).then_some([setter, writer, reader])
        };
        let all = self
            .replies()
            .flat_map(|(reader, need)| need.writes.iter().filter_map(move |write| triple(reader, write)));
        let kind = |place: usize| steps[place].input.map(|input| trace.label_word(input));
        all.min_by_key(|&[setter, _, reader]| kind(setter) != kind(reader))
    }

    /// The first reply that serves only one side of the contradiction, from a node that has served only the other side in an
    /// earlier reply; and that earlier one. Two majorities meet in this node.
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
