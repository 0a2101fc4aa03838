//! The messages that change a `Model`.

pub(crate) mod lesson;
pub(crate) mod view;

use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, Choice, MessageRef, Position, Settings, Tape};

use self::lesson::{LessonMsg, Quizzing};
use self::view::{Comparing, Find, ViewMsg};
use crate::state::model::Dialog;
use crate::state::page::PageMsg;
use crate::state::session::history::BranchId;
use crate::state::session::playback::Speed;
use crate::state::session::until::Until;
use crate::state::view::{Axis, Selection, ViewAs};

/// An input to the model, from the user or from the page's animation clock.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// Executes one turn, or redoes the next recorded action.
    Step,
    /// Goes back by one turn or action.
    StepBack,
    /// Runs until this node has an event.
    StepNode(NodeId),
    /// Starts playback at the selected speed.
    Run,
    /// Pauses playback.
    Pause,
    /// Restarts the scene with its defaults. Earlier branches stay in the history, unless the seed was
    /// changed.
    Reset,
    /// Seeks to the end of the recording. If already there, runs on to the end of the run.
    ToEnd,
    /// Runs until a condition is met.
    Until(Until),
    /// Advances playback after some real time has passed.
    Tick {
        /// The real time elapsed since the last tick.
        passed: Duration,
        /// The maximum number of turns to execute in this tick.
        turns_most: u32,
    },
    /// Sets the playback speed.
    Speed(Speed),
    /// Seeks to the given turn.
    Seek(u64),
    /// Switches to a history branch and seeks to a position in it.
    Branch(BranchId, Position),
    /// Applies a manual intervention, such as crashing a node.
    Act(Act),
    /// Drops, restores or delays a message, wherever in the run it was sent.
    Network(NetworkMsg),
    /// Delivers this copy of a message immediately.
    DeliverNow(MessageRef),
    /// Makes the chosen delivery or timer happen next, and executes it immediately.
    Choose(Choice),
    /// Sets whether the assumption with this ID holds. Passing `false` enables its fault.
    Assume(String, bool),
    /// Sets the dial named `owner.dial` to a value.
    Dial(String, i64),
    /// Sets whether settings changes apply from the current time onwards, instead of to the whole run.
    FromNowOn(bool),
    /// Applies a preset, given by its title and settings.
    Preset(String, Settings),
    /// A message for the current lesson.
    Guide(LessonMsg),
    /// Shows a counterexample found by a search. Holds the settings and recorded actions that reproduce it.
    Order(Settings, Tape),
    /// A message for the quiz about the run.
    Quiz(Quizzing),
    /// Opens the scene with this ID.
    Scene(String),
    /// Restarts the run with a new seed, given as the text that the user typed.
    Seed(String),
    /// Changes the observer from whose point of view the run is shown.
    ViewAs(ViewAs),
    /// Shows the timestamps of the clock with this ID.
    Clock(String),
    /// Sets the quantity shown on the diagram's time axis.
    Axis(Axis),
    /// Shows or hides a lane.
    Lane(NodeId, bool),
    /// Shows these lanes, in this order.
    Lanes(Vec<NodeId>),
    /// Changes the layout of the lanes and axis, moves the cut, or undoes such a change.
    Look(ViewMsg),
    /// Changes the comparison with other runs.
    Compare(Comparing),
    /// Searches the run's events.
    Find(Find),
    /// Changes the selection, which the inspector shows.
    Select(Selection),
    /// Seeks to an event's turn and selects the event.
    GoTo(EventId),
    /// Opens a shared link.
    Open(String),
    /// Shows the execution with this index in the imported log.
    Execution(usize),
    /// Closes the imported log and returns to the previous session.
    CloseLog,
    /// Opens a dialog and pauses playback.
    Dialog(Dialog),
    /// Closes the open dialog.
    Close,
    /// Dismisses the notification with this index.
    Dismiss(usize),
    /// Changes the state of the page's panels and tabs.
    Page(PageMsg),
    /// A message from a lesson step's manual controls.
    Hand(crate::HandMsg),
    /// Selects an instrument (a specialised view), or changes how it is displayed.
    Instrument(view::InstrumentMsg),
}

/// A learner's intervention on a message in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NetworkMsg {
    /// Drops the message, or restores it if the learner had dropped it.
    Toggle(MessageRef),
    /// Sets the total manual delay of the message.
    Delay(MessageRef, Duration),
}
