//! Checks that a run meets a task's goal by the work that the task asks for, by judging the run without parts of it.
//!
//! The grader needs this, so this module must not depend on the model.

use lightcone_course::protocols::task::{GoalState, Objective, ProtocolTask, Role};
use lightcone_course::protocols::{Outcome, Protocol};
use lightcone_course::scenes::{Notes, RunSpec, Verdict};
use lightcone_engine::late;

use crate::logic::lab::safeguards::of_run::{restored_run, struck_in};
use crate::state::session::schedule::Carrier;

late! {
    /// [`goal`], for code that loads before the tasks.
    pub(crate) const GOAL: Late<fn(&ProtocolTask, &RunSpec) -> GoalState> = goal;
    pub fn provide_goal;
}

/// Like [`ProtocolTask::judge`], but rejects a run that meets the goal for a reason that the task excludes.
pub fn judge(task: &ProtocolTask, run: &RunSpec) -> (GoalState, Outcome) {
    let (state, outcome) = task.judge(run);
    let state = match state {
        GoalState::Met if task.needs_strike && !is_due_to_strike(task, run) => GoalState::NotDueToStrike,
        GoalState::Met if is_due_to_commands(task, run) => GoalState::DueToCommands,
        other => other,
    };
    (state, outcome)
}

/// Like [`judge`], but without the final state.
pub fn goal(task: &ProtocolTask, run: &RunSpec) -> GoalState {
    judge(task, run).0
}

/// Returns whether `run` earns the point of `task`.
pub fn earns_point(task: &ProtocolTask, run: &RunSpec) -> bool {
    task.allows(run) && goal(task, run) == GoalState::Met
}

/// Returns whether the task's property survives the actions of `run` once the task's struck safeguards are restored.
pub(crate) fn is_due_to_strike(task: &ProtocolTask, run: &RunSpec) -> bool {
    let struck = struck_in(&task.protocol, &task.start);
    let Some(restored) = restored_run(&task.protocol, &as_handed_in(run), &struck) else { return false };
    let properties = task.protocol.outcome(&restored).properties;
    properties.iter().any(|it| it.id == task.property && !matches!(it.verdict, Verdict::Broken(_)))
}

/// Returns whether the learner's commands take the place of the fault or the setting that `task` asks for.
fn is_due_to_commands(task: &ProtocolTask, run: &RunSpec) -> bool {
    let (protocol, start) = (&task.protocol, &task.start);
    // Any other task accepts every failure of its property.
    let asks_for_more = (task.objective == Objective::Restore || task.needs_strike)
        && (task.target > 0 || !task.unlocked.is_empty());
    let has_commands = |run: &RunSpec| task.faults(run).roles.contains(&Role::Command);
    if !asks_for_more
        || task.has_menus
        || !has_commands(run)
        || task.solution.as_ref().is_some_and(has_commands)
    {
        return false;
    }
    let meets = |run: RunSpec| task.goal(&run) == GoalState::Met;
    let faults = task.faults(run);
    let without_commands = match faults.count() {
        0 => carried(protocol, start, run.clone(), &|_| true),
        _ => carried(protocol, run, run.clone(), &|index| faults.roles[index] != Role::Command),
    };
    // A solution with faults may need commands too, since the author's is unknown.
    let is_free = |index: usize| !matches!(faults.roles[index], Role::Fault(_) | Role::Repair);
    !meets(without_commands) && (task.target == 0 || meets(carried(protocol, run, start.clone(), &is_free)))
}

/// Returns `changed` with those actions of `run` whose index `is_kept`.
fn carried(protocol: &Protocol, run: &RunSpec, changed: RunSpec, is_kept: &dyn Fn(usize) -> bool) -> RunSpec {
    Carrier::of(protocol, &as_handed_in(run), None).only(is_kept).carry(changed).run
}

/// Returns `run` without its inactive actions and its origin, which the grader never sees.
fn as_handed_in(run: &RunSpec) -> RunSpec {
    let mut run = run.clone();
    run.set_notes(Notes::default());
    run
}
