//! The changes that the user can make to a protocol's run from its diagram.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, MessageRef};

/// The place in the run at which an action takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum When {
    /// Before anything else.
    Start,
    /// At an event. The action stays with it when the run changes.
    Event(EventId),
    /// At the displayed time, which the action keeps.
    Now,
}

/// A change to the actions of the open protocol's run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Applies an action on a node or link. At an event, it follows the event's turn.
    Act(When, Act),
    /// Sets a node's wall clock ahead of true time by this many nanoseconds. An event already shows the new time.
    SetClock(When, NodeId, i64),
    /// Loses, delays or duplicates a message as it is sent. A loss or delay replaces an earlier one.
    Message(Act),
    /// Delivers a message before the first other one that reaches its receiver during its flight.
    DeliverFirst(MessageRef),
    /// Removes all the user's actions on a message.
    Restore(MessageRef),
    /// Removes the action with this index on the tape.
    Remove(usize),
}
