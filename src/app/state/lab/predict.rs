//! The state of *Predict*: the questions of the run, and the one that was asked last.

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::Position;

use crate::state::session::revision::Revision;

/// A step that the learner predicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Question {
    /// The node that acts.
    pub node: NodeId,
    /// The step's first visible event.
    pub event: EventId,
    /// The event that sent the message which the node receives, if there is one.
    pub sent: Option<EventId>,
    /// The step's turn.
    pub turn: u64,
    /// The step's time.
    pub at: TrueTime,
    /// The last position before the step.
    pub before: Position,
}

/// The state of *Predict* in the open protocol. It is never saved.
#[derive(Default)]
pub(crate) struct State {
    /// The questions of the run that was displayed last.
    pub(crate) questions: RefCell<Option<(Scope, Arc<[Question]>)>>,
    /// The latest question, which is on screen until the run moves or changes.
    pub(crate) latest: Option<(Moment, Question, Phase)>,
}

/// Everything that decides which steps are asked about.
#[derive(PartialEq)]
pub(crate) struct Scope {
    pub(crate) revision: Revision,
    pub(crate) shows_routine: bool,
    pub(crate) lanes: Vec<NodeId>,
}

/// A run, a position in it, and the displayed time.
pub(crate) type Moment = (Revision, Position, TrueTime);

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Phase {
    Asked,
    /// The step has been played. Holds the index of the learner's choice, or `None` if they asked for the answer.
    Answered(Option<usize>),
}
