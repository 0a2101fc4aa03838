//! The messages that change how a run is shown, or what is shown beside it.

use lightcone_diagram::Hit;
use lightcone_diagram::instruments::InstrumentKind;
use lightcone_engine::base::{EventId, NodeId};

use crate::state::comparing::spec::CompareTarget;

/// A message that changes how a run is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewMsg {
    /// Sets whether periods without events are compressed on the time axis.
    FoldIdle(bool),
    /// Makes time run downwards if `true`, or to the right if `false`.
    Vertical(bool),
    /// Sets whether consecutive local events are drawn as one block.
    CollapseLocal(bool),
    /// Shows only this node and the nodes that it communicates with. `None` removes the filter.
    TalksWith(Option<NodeId>),
    /// Sets whether lanes whose names differ only in their digits are grouped.
    Group(bool),
    /// Moves a lane down by this many positions, or up if negative.
    MoveLane(NodeId, i32),
    /// Turns the overlay with this ID on or off.
    Overlay(&'static str, bool),
    /// Compares this event with the selected one. `None` ends the comparison.
    Second(Option<EventId>),
    /// Moves the first node's lane (its timeline in the diagram) to the position of the second's. Consecutive
    /// drags of one lane are undone together.
    DragLane(NodeId, NodeId),
    /// Groups two lanes, which are then drawn close together.
    Join(NodeId, NodeId),
    /// Removes a lane from its group.
    Part(NodeId),
    /// Places a cut at the current position of the run. Such a cut is always consistent.
    CutNow,
    /// Places the earliest consistent cut that includes this event.
    CutAt(EventId),
    /// Moves the cut along a lane by this many events.
    MoveCut(NodeId, i32),
    /// Sets the number of a lane's events that are inside the cut.
    SetCut(NodeId, u32),
    /// Extends the cut to the earliest consistent cut that contains it.
    ExtendCut,
    /// Removes the cut.
    NoCut,
    /// Undoes the last view change.
    Undo,
    /// Redoes the most recently undone view change.
    Redo,
}

/// A command for the event search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Find {
    /// Starts a search for this text. See [`Query`](lightcone_analysis::search::Query) for the syntax.
    Text(String),
    /// Selects the next match after the selection, wrapping around at the end.
    Next,
    /// Selects the match before the selection, wrapping around at the start.
    Previous,
}

/// A UI action that controls the side-by-side comparison of runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Comparing {
    /// Adds one or more runs to the side-by-side comparison.
    With(CompareTarget),
    /// Selects an event in the compared run with this index, and its counterpart in the current run.
    Select(usize, EventId),
    /// Removes the compared run with this index.
    Drop(usize),
    /// Ends the comparison, and shows only the current run.
    Stop,
}

/// A message that changes an instrument (a specialised state view) without affecting the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InstrumentMsg {
    /// Shows the given instrument, or only the space-time diagram if `None`.
    Show(Option<InstrumentKind>),
    /// Sets the value of the named drag handle, which affects only the view.
    Move(String, i64),
    /// Highlights an element and pauses time, or clears the highlight if `None`.
    Point(Option<Hit>),
}
