//! The state of the scene `debris`: the learner's ticks, last action and gesture, and the analysed run.

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_course::scenes::debris::harness::Clock;
use lightcone_course::scenes::debris::plan::{AddedMessage, Partition};
use lightcone_course::scenes::debris::run::Run;
use lightcone_diagram::debris::Spot;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Settings;

use crate::hand_in::format::recorded_task::RecordedTask;

/// The model's state for the debris scene.
#[derive(Default)]
pub(crate) struct State {
    pub(super) study: RefCell<Option<Arc<AnalysedRun>>>,
    /// The IDs of the network faults whose tasks the learner has solved. Each is shown with a check mark
    /// (tick).
    pub(super) ticks: Vec<&'static str>,
    /// The evidence for the tasks that the learner has solved since the page was loaded.
    pub(super) records: Vec<(RecordedTask, String)>,
    /// The learner's most recent action, and the run that it applies to.
    pub(super) last: Option<(LastAction, Arc<AnalysedRun>)>,
    pub(super) gesture: Gesture,
    /// Whether the learner has answered the last question about clocks.
    pub(super) has_finished_inquiry: bool,
    /// The learner's settings, saved for restoring later. They are set aside while the screen shows a test
    /// run in which a clock failed.
    pub(super) own: Settings,
}

/// A debris run, with cached results that need additional simulations to compute.
pub(super) struct AnalysedRun {
    pub(super) run: Run,
    pub(super) is_rescued: bool,
    pub(super) rescued_from: Option<&'static str>,
    pub(super) has_rescue: bool,
}

/// A learner's action that the caption comments on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LastAction {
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
pub(super) struct Gesture {
    /// The position where the pointer was pressed, and whether it has been dragged since.
    pub(super) press: Option<(Spot, bool)>,
    /// The node and time at which a new message would be sent.
    pub cursor: Option<(NodeId, TrueTime)>,
    /// Whether a first tap has set the cursor, so that a second tap chooses the receiver.
    pub(super) awaits_tap: bool,
    /// The message to send when the pointer is released or Enter is pressed.
    pub draft: Option<AddedMessage>,
    /// Whether the pointer has been dragged past the lane of the draft message's receiver.
    pub(super) is_beyond: bool,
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
