//! A step that runs a protocol. It opens the Lab's protocol view, but keeps its lesson, so that a solution is recorded
//! like that of any other goal.
//!
//! The task's run is never saved as a session. Every screen can reach the functions of this file, so they leave the
//! work to its submodules, which they find through [`loaded`].

mod flow;
mod guard;
mod panel;
pub mod work;

use std::sync::Arc;

use lightcone_course::lesson::Lesson;
use lightcone_course::protocols::task::{FaultKind, ProtocolTask};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Act;
use lightcone_words::say;

pub use self::flow::{resume, resume_view, save, save_view};
pub use self::panel::{Brief, attempt, brief};
use super::kinds::kind::{Entry, Kind};
use crate::logic::address::task_link;
use crate::logic::lab::loaded;
use crate::state::lab::edit::Edit;
pub(crate) use crate::state::lab::task::open;
pub use crate::state::lab::task::{ActionRow, Attempt, Standing};
use crate::{Model, Msg};

/// The functions that implement a task.
#[derive(Clone, Copy)]
pub(crate) struct Hooks {
    enter: fn(&mut Model),
    judge: fn(&mut Model),
    intercept: fn(&mut Model, Msg) -> Option<Msg>,
    refusal: fn(&Model, &RunSpec) -> Option<String>,
    allows: fn(&Model, &Edit) -> bool,
}

pub(crate) const HOOKS: Hooks = Hooks {
    enter: flow::enter,
    judge: flow::judge,
    intercept: guard::intercept,
    refusal: guard::refusal,
    allows: guard::allows,
};

/// The behaviour of the step.
pub(super) struct Step;

impl Kind for Step {
    fn enter(&self, model: &mut Model, _: Entry) {
        if let Ok(hooks) = loaded::TASKS.get() {
            (hooks.enter)(model);
        }
    }

    fn commit(&self, _: &mut Model) {}

    fn reveal(&self, _: &mut Model) -> bool {
        false
    }

    fn run_changed(&self, model: &mut Model) {
        judge(model);
    }
}

/// Returns the open task, if any.
pub fn current(model: &Model) -> Option<&Arc<ProtocolTask>> {
    open(model).map(|open| &open.task)
}

fn hooks(model: &Model) -> Option<Hooks> {
    open(model).and(loaded::TASKS.get().ok())
}

/// Judges the run after a change, and reverts a change that the open task forbids.
pub(crate) fn judge(model: &mut Model) {
    if let Some(hooks) = hooks(model) {
        (hooks.judge)(model);
    }
}

/// Handles or refuses the messages that must not reach the open task's run, and returns all others.
pub(crate) fn intercept(model: &mut Model, msg: Msg) -> Option<Msg> {
    match hooks(model) {
        Some(hooks) => (hooks.intercept)(model, msg),
        None => Some(msg),
    }
}

/// Returns the reason why the open task forbids `run`, if it does.
pub(crate) fn refusal(model: &Model, run: &RunSpec) -> Option<String> {
    (hooks(model)?.refusal)(model, run)
}

/// Returns whether a menu may offer `edit`. Without a task, it may.
pub fn allows_edit(model: &Model, edit: &Edit) -> bool {
    hooks(model).is_none_or(|hooks| (hooks.allows)(model, edit))
}

/// Returns whether a menu may offer `act`.
pub fn allows(model: &Model, act: &Act) -> bool {
    allows_edit(model, &Edit::Message(act.clone()))
}

/// Returns whether a menu may offer faults of this `kind`.
pub fn allows_kind(model: &Model, kind: FaultKind) -> bool {
    current(model).is_none_or(|task| task.kinds.contains(&kind))
}

/// Returns whether the open task offers the commands and timeouts that the nodes' menus have in the Lab.
pub(crate) fn has_menus(model: &Model) -> bool {
    current(model).is_some_and(|task| task.has_menus)
}

/// Returns the sentence that says where to tap for the faults that the open task allows, or `None` without a task.
pub fn instruction(model: &Model) -> Option<&'static str> {
    let (mut at_message, mut at_dot) = (false, false);
    for kind in &current(model)?.kinds {
        match kind {
            FaultKind::Lose | FaultKind::Delay | FaultKind::Duplicate | FaultKind::Reorder => {
                at_message = true;
            }
            FaultKind::Crash | FaultKind::Pause | FaultKind::Partition | FaultKind::Clock => at_dot = true,
        }
    }
    Some(match (at_message, at_dot) {
        (true, true) => say!("protocol-task.how"),
        (true, false) => say!("protocol-task.how-message"),
        (false, true) => say!("protocol-task.how-dot"),
        (false, false) => say!("protocol-task.how-no-faults"),
    })
}

/// Returns whether the open task locks the dial `name`.
pub fn locks(model: &Model, name: &str) -> bool {
    current(model).is_some_and(|task| !task.unlocked.contains(&name))
}

/// Returns the lesson `id` if it is the open task, and the current course does not list it.
pub fn unlisted(model: &Model, id: &str) -> Option<Arc<Lesson>> {
    let is_alone = task_link::is_task(id) && model.course().find(id).is_none();
    model.guide().lesson(id).filter(|_| is_alone).cloned()
}
