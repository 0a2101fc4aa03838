//! The state of the scene `debris`: the learner's ticks, last action and gesture, and the analysed run.

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_course::scenes::debris::harness::Clock;
use lightcone_course::scenes::debris::plan::{AddedMessage, Partition};
use lightcone_course::scenes::debris::run::Run;
use lightcone_diagram::debris::Spot;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Settings;

use crate::state::stored::recorded_task::RecordedTask;

/// The model's state for the debris scene.
#[derive(Default)]
pub(crate) struct State {
    pub(crate) study: RefCell<Option<Arc<AnalysedRun>>>,
    /// The IDs of the network faults whose tasks the learner has solved. Each is shown with a check mark
    /// (tick).
    pub(crate) ticks: Vec<&'static str>,
    /// The evidence for the tasks that the learner has solved since the page was loaded.
    pub(crate) records: Vec<(RecordedTask, String)>,
    /// The learner's most recent action, and the run that it applies to.
    pub(crate) last: Option<(LastAction, Arc<AnalysedRun>)>,
    pub(crate) gesture: Gesture,
    /// Whether the learner has answered the last question about clocks.
    pub(crate) has_finished_inquiry: bool,
    /// The learner's settings, saved for restoring later. They are set aside while the screen shows a test
    /// run in which a clock failed.
    pub(crate) own: Settings,
}

/// A debris run, with cached results that need additional simulations to compute.
pub(crate) struct AnalysedRun {
    pub(crate) run: Run,
    pub(crate) is_rescued: bool,
    pub(crate) rescued_from: Option<&'static str>,
    pub(crate) has_rescue: bool,
}

/// A learner's action that the caption comments on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LastAction {
    Stepped,
    /// The learner toggled a fault, but the outcome did not change.
    FlippedInVain,
    /// The learner added a message that overcame a fault for the first time.
    Earned,
    /// The learner added a message that did not overcome a new fault.
    Added,
    /// The learner opened or answered a question about clocks.
    Inquired(Inquiry),
    FoundForgery,
    /// The learner aimed a message at a satellite that is not the sender's neighbour.
    Overreached,
}

/// The state of a gesture in progress.
#[derive(Clone, Copy, Default)]
pub(crate) struct Gesture {
    /// The position where the pointer was pressed, and whether it has been dragged since.
    pub(crate) press: Option<(Spot, bool)>,
    /// The node and time at which a new message would be sent.
    pub cursor: Option<(NodeId, TrueTime)>,
    /// Whether a first tap has set the cursor, so that a second tap chooses the receiver.
    pub(crate) awaits_tap: bool,
    /// The message to send when the pointer is released or Enter is pressed.
    pub draft: Option<AddedMessage>,
    /// Whether the pointer has been dragged past the lane of the draft message's receiver.
    pub(crate) is_beyond: bool,
    /// The new position of the partition while it is being dragged.
    pub partition: Option<Partition>,
}

/// An answer to the question "Did A happen before B?".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The timestamps prove that A happened before B.
    Yes,
    /// The timestamps prove that A did not happen before B.
    No,
    /// The timestamps prove neither.
    CannotTell,
}

/// One of the three questions about clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inquiry {
    /// The clock whose timestamps are shown.
    pub clock: Clock,
    /// The learner's answer, or `None` while the question is open.
    pub answer: Option<Answer>,
}
