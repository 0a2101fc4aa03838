//! Tells the events that a command has caused from the others.
//!
//! An event is recognised in another run by its rank among equal ones. A command that only one of the runs has adds
//! equal events, which must not count.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, Action, EventKind, Trace};

/// The turn in which a node handles a command.
#[derive(Clone, Copy, Debug)]
pub struct CommandTurn {
    turn: u64,
    node: NodeId,
}

impl CommandTurn {
    /// Returns the turn of the action `index`, or `None` if that is not a command.
    pub fn of(actions: &[Action], index: usize) -> Option<Self> {
        let &Action { after_turn, act: Act::Order { node, .. } } = actions.get(index)? else { return None };
        let is_ahead = |it: &&Action| {
            it.after_turn == after_turn && matches!(it.act, Act::Order { .. } | Act::Timeout(_))
        };
        let waiting = actions[..index].iter().filter(is_ahead).count() as u64;
        Some(Self { turn: after_turn.saturating_add(waiting + 1), node })
    }

    /// Returns whether `event` belongs to this turn, or to a chain of messages that begins in it.
    pub fn has_caused(self, trace: &Trace, mut event: EventId) -> bool {
        while trace.turn_of(event) > self.turn {
            let input = trace.turn_first(trace.turn_of(event));
            let message = trace.message(input).filter(|_| trace.kind(input) == EventKind::Receive);
            let Some(sent) = message.and_then(|it| trace.sent(it)).filter(|it| *it < input) else {
                return false;
            };
            event = sent;
        }
        (trace.turn_of(event), trace.node(event)) == (self.turn, self.node)
    }
}
