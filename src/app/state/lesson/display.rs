//! The state of what a step displays: its beats, camera, open question, drag and replay.

use std::sync::OnceLock;

use lightcone_analysis::plots::Plot;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, Position};

use super::{Phase, Stop, Told};
use crate::state::status::Status;
use crate::{Selection, ViewAs};

/// The learner's progress through the animations (beats) that introduce the current lesson step.
#[derive(Default)]
pub(crate) struct BeatState {
    pub index: Option<usize>,
    /// Whether the learner reached the step's task by continuing from its last introductory animation, rather
    /// than by skipping.
    pub(crate) is_finished: bool,
    /// The simulation time at which the current introductory animation (beat) ends.
    pub(crate) end: TrueTime,
    /// The caption of that beat, as safe HTML with the values at its end.
    pub caption: String,
}

/// The state of a pointer drag in a goal step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Drag {
    #[default]
    None,
    Missing,
    /// The current drag position solves the goal. The solution is recorded if the drag ends here.
    Solving,
}

/// The state of the watch on the current step.
#[derive(Default)]
pub(crate) struct Watch {
    /// Whether the learner opened this step, as opposed to a scene or a link that merely belongs to its lesson.
    pub is_opened: bool,
    /// Whether the answer that was chosen in this visit to the step became the recorded first answer.
    pub is_first_try: bool,
    /// The point at which the question is asked. It is cached, because finding it simulates the run.
    pub(crate) stop: OnceLock<Option<Stop>>,
    /// The displayed state at the last check. A restored session counts only once the learner moves or changes it.
    pub(crate) seen: Option<(Position, TrueTime, bool, ViewAs)>,
}

/// The time, node, kind and label of an event, used to compare events across runs.
pub(crate) type Signature = (TrueTime, NodeId, EventKind, String);

/// The state of the replay that follows a change to the run.
#[derive(Default)]
pub(crate) enum Replay {
    #[default]
    None,
    /// The changed run is being computed. Holds the events of the previous run.
    Due(Vec<Signature>),
    Playing(Box<Verdict>),
}

/// A lesson step's result, such as its feedback text. It is held back while the changed run is replayed, and
/// shown when the replay ends.
pub(crate) struct Verdict {
    pub(crate) end: Stop,
    pub(crate) phase: Phase,
    pub(crate) feedback: Told,
    pub(crate) selection: Selection,
    pub(crate) status: Status,
}

/// Layout information for a step, precomputed by simulating its runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Camera {
    /// The simulation time at which the question is asked.
    pub(crate) asked: Option<TrueTime>,
    /// A time that the axis must include even before playback has reached it.
    pub(crate) end: Option<TrueTime>,
    /// Whether the time scale is fixed, as needed by goals that are solved by dragging.
    pub(crate) is_fixed: bool,
    /// Nodes that have no activity in the time window and are not mentioned by the step.
    pub(crate) idle: Vec<NodeId>,
    /// The fields of node state panels that stay empty throughout the visible time range, as
    /// `(node, row index)`.
    pub(crate) empty: Vec<(NodeId, usize)>,
    /// The fields of node state panels that are empty up to the lesson step's question, as
    /// `(node, row index)`. They are hidden while the question is open, because showing which ones fill later
    /// would reveal the answer.
    pub(crate) empty_when_asked: Vec<(NodeId, usize)>,
    /// Whether a network link is cut during the step, or the learner can cut one.
    pub(crate) has_cut: bool,
    /// The chart of the baseline run in a before-and-after comparison. It stays visible next to the result
    /// once the learner has answered.
    pub(crate) chart_before: Option<Plot>,
    /// The lazily computed index of the caption shown when the goal is solved.
    pub(crate) success: OnceLock<Option<usize>>,
}
