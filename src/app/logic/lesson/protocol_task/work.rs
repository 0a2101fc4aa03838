//! Checks that a run meets a task's goal by the work that the task asks for, by judging the run without parts of it.
//!
//! The grader needs this, so this module must not depend on the model.

use lightcone_course::protocols::task::{GoalState, Objective, ProtocolTask, Role};
use lightcone_course::protocols::{Outcome, Protocol, record_past};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::late;

use crate::logic::lab::safeguards::of_run::struck_in;
use crate::state::session::schedule::{Schedule, Source};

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
    let Ok(restored) = struck.iter().try_fold(run.clone(), |run, it| it.restore(&run)) else { return false };
    let properties = task.protocol.outcome(&carried(&task.protocol, run, restored, &|_| true)).properties;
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

/// Returns `changed` with those actions of `run` whose index `is_kept`, each moved with its event.
fn carried(
    protocol: &Protocol,
    run: &RunSpec,
    mut changed: RunSpec,
    is_kept: &dyn Fn(usize) -> bool,
) -> RunSpec {
    let actions = run.tape.actions();
    if changed.settings() == run.settings() && (0..actions.len()).all(is_kept) {
        return run.clone();
    }
    let recording = record_past(run, protocol.end(run));
    let engine = recording.engine();
    let source = Source { trace: engine.trace(), hidden: &protocol.run.picture.without, engine };
    let mut schedule = Schedule::by_event(source, actions);
    schedule.interventions.retain(|it| it.index.is_none_or(is_kept));
    changed.tape = schedule.record(&changed).tape;
    changed
}
