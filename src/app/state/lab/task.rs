//! The open Lab task, and the learner's attempt at it.

use std::sync::Arc;

use lightcone_course::protocols::task::{ProtocolTask, Role};
use lightcone_course::scenes::RunSpec;

use crate::Model;
use crate::state::lab::edit::Edit;

/// The learner's current run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The number of faults and the target, such as "Faults: 0, target 3".
    pub count: String,
    /// Whether the run solves the task.
    pub standing: Standing,
    /// The sentences that explain `standing`.
    pub verdict: String,
    /// Whether this run or an earlier one has earned the point.
    pub has_point: bool,
    /// The step's explanation as HTML, which is empty unless the run solves the task.
    pub feedback: String,
    /// The run's actions, in order.
    pub actions: Vec<ActionRow>,
}

/// Whether a run solves its task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// The run misses the goal, or is still playing.
    #[default]
    Open,
    /// The property has the wanted verdict, but the run earns no point.
    Rejected,
    /// The run meets the goal within the target.
    Solved,
}

/// An action in the list of faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionRow {
    /// The description of the action.
    pub text: String,
    /// The reason why the action is not counted, or `None` if it is.
    pub note: Option<&'static str>,
    /// The edit that removes the action, or `None` if it is locked.
    pub removal: Option<Edit>,
}

/// The state of the open task.
pub(crate) struct OpenTask {
    pub(crate) task: Arc<ProtocolTask>,
    /// The session that was open before, which is saved instead of the task's.
    pub(crate) earlier_session: String,
    /// The latest run that kept to the task's rules.
    pub(crate) run: RunSpec,
    /// The role of each action of `run`.
    pub(crate) roles: Vec<Role>,
    /// The description of `run`, as it is once playback has stopped.
    pub(crate) attempt: Attempt,
}

pub(crate) fn open(model: &Model) -> Option<&OpenTask> {
    model.protocol.as_ref()?.task.as_ref()
}
