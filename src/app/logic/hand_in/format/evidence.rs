//! A step's *evidence*, which is a line of text that records how the learner completed it, and the replay
//! that verifies it.
//!
//! A run is stored as its difference from the step's own run, so it cannot select another scene or seed.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_course::lesson::retired::Retired;
use lightcone_course::lesson::{ShownRun, Task};
use lightcone_course::protocols::task::GoalState;
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_engine::sim::{Act, Action, Codec, Tape};

use crate::logic::address::link::former_defaults::{self, Defaults};
use crate::logic::hand_in::Outcome;
use crate::logic::lesson::protocol_task::work;
use crate::state::stored::evidence::{ACTS, ANSWER, OTHER, TEXT, of_tape};
pub(crate) use crate::state::stored::evidence::{RUN, SHOWN, SOLVED, kind, of_text, program};

const HELD: &str = "held";
const BROKEN: &str = "broken";

/// Parses a completion record such as `answer 2`, and returns the 0-based index of the chosen answer.
pub(crate) fn choice(evidence: &str) -> Option<usize> {
    evidence.strip_prefix(ANSWER)?.trim().parse::<usize>().ok()?.checked_sub(1)
}

/// Returns whether `evidence`, a lesson step's completion record, is empty or has a recognised form.
pub(crate) fn is_well_formed(evidence: &str) -> bool {
    matches!(evidence, "" | SOLVED | SHOWN | OTHER) || kind(evidence) == RUN || choice(evidence).is_some()
}

/// Serialises a run that solved the lesson task `goal`, so that a grader can replay it.
pub(crate) fn of_run(goal: &ShownRun, task: &Task, run: &RunSpec) -> String {
    if is_offered(goal, task, run) { write(goal, run) } else { OTHER.to_owned() }
}

/// Serialises `run` as its difference from the run of the task `goal`, for [`read`].
pub(crate) fn write(goal: &ShownRun, run: &RunSpec) -> String {
    let mut words = vec![RUN.to_owned()];
    words.extend(changes(&goal.spec, run).into_iter().map(|(name, value)| format!("{name}={value}")));
    if former_defaults::needs_mark(run) {
        words.push(format!("{}=current", former_defaults::MARK));
    }
    if run.tape != goal.spec.tape {
        words.push(of_tape(&run.tape));
    }
    words.extend(run.program().filter(|text| goal.spec.program() != Some(text)).map(of_text));
    words.join(" ")
}

/// A callback that searches for a counterexample to a learner's corrected program, given its source. Returns
/// whether the program passes, or `None` if there is no verdict.
pub(crate) type Passes<'a> = &'a dyn Fn(&str) -> Option<bool>;

/// Replays the run recorded in `evidence` and checks that it solves the lesson task `goal`. If the task was
/// to correct a program, `passes` must also find no counterexample to the new version.
pub(crate) fn replay(goal: &ShownRun, task: &Task, evidence: &str, passes: Passes<'_>) -> Outcome {
    let Some(run) = read(goal, evidence).filter(|run| is_offered(goal, task, run)) else {
        return Outcome::Rejected;
    };
    if let Some(task) = task.protocol() {
        return outcome(work::GOAL.get().ok().map(|goal| goal(task, &run) == GoalState::Met));
    }
    let Some(reached) = goal.until.reach(&run) else { return Outcome::Failed };
    let (trace, seen) = (reached.engine.trace(), Evidence::new(&reached.engine, &run, reached.is_over));
    let is_solved = if let Task::Game(game) = task {
        let lost = game.lost_at.as_ref().and_then(|event| event.find(trace));
        lost.is_none_or(|event| trace.at(event) >= reached.engine.now())
    } else {
        goal.shows.iter().all(|fact| fact.is_shown(&seen))
    };
    let mended = run.program().filter(|_| is_solved && task.mend().is_some());
    outcome(mended.map_or(Some(is_solved), passes))
}

/// Grades the program recorded in `evidence` against `goal`, an old task that the lesson has since replaced.
/// Returns `None` unless the record holds a program written for that task.
pub(crate) fn replay_retired(goal: &Retired, evidence: &str) -> Option<Outcome> {
    let text = program(evidence).filter(|text| goal.is_answered_by(text))?;
    Some(outcome(Some(goal.is_solved_by(&text))))
}

pub(crate) fn outcome(is_solved: Option<bool>) -> Outcome {
    match is_solved {
        Some(true) => Outcome::Passed,
        Some(false) => Outcome::Failed,
        None => Outcome::Unverified,
    }
}

/// Reconstructs the run that `evidence` records for the task `goal`.
pub(crate) fn read(goal: &ShownRun, evidence: &str) -> Option<RunSpec> {
    let (mut run, mut settings) = (goal.spec.clone(), goal.spec.settings().clone());
    let mut defaults = Defaults::Former;
    for word in evidence.split_whitespace().skip(1) {
        match word.split_once('=')? {
            (former_defaults::MARK, "current") => defaults = Defaults::Current,
            (ACTS, text) => {
                let actions: Vec<Action> = Codec::Compact.decode(&URL_SAFE_NO_PAD.decode(text).ok()?)?;
                run.tape = Tape::new(actions).ok()?;
            }
            (TEXT, _) => run = run.with_program(&program(evidence)?).ok()?,
            (name, value) if name.contains('.') => {
                let (owner, dial) = run.find_dial(name).ok()?;
                settings.dials.insert(name.to_owned(), dial.parse(owner, value).ok()?);
            }
            (name, value @ (HELD | BROKEN)) => {
                settings.assume.insert(name.to_owned(), value == HELD);
            }
            _ => return None,
        }
    }
    run.set(settings).ok()?;
    defaults.apply(&mut run);
    Some(run)
}

/// Returns the effective settings of `run` that differ from `base`, as `(name, value)` pairs.
fn changes(base: &RunSpec, run: &RunSpec) -> Vec<(String, String)> {
    let (before, after) = (base.all_settings(), run.all_settings());
    let mut changes = Vec::new();
    for (name, is_held) in after.assume {
        if before.assume.get(&name) != Some(&is_held) {
            changes.push((name, if is_held { HELD } else { BROKEN }.to_owned()));
        }
    }
    for (name, value) in after.dials {
        if before.dials.get(&name) != Some(&value) {
            let value =
                run.find_dial(&name).map_or_else(|_| value.to_string(), |(_, dial)| dial.write(value));
            changes.push((name, value));
        }
    }
    changes
}

/// Returns whether the learner could have produced `run` from the initial run of the task `goal`. Only the
/// task's controls and interventions in the diagram, such as dropping a message, are allowed. A task on a
/// protocol also limits their kinds and their number.
fn is_offered(goal: &ShownRun, task: &Task, run: &RunSpec) -> bool {
    if let Some(task) = task.protocol() {
        return task.allows(run);
    }
    let Some(solution) = task.solution() else { return false };
    // Always allow the settings in the author's solution, even if they need the assumptions drawer.
    let intended = changes(&goal.spec, solution);
    let is_control = |name: &str| {
        goal.controls.settings.iter().any(|control| control == name)
            || goal.controls.flips.iter().any(|(fault, _)| *fault == name)
            || goal.controls.drag.as_ref().is_some_and(|(_, dial)| dial == name)
            || intended.iter().any(|(setting, _)| setting == name)
            || former_defaults::changed_dial(run) == Some(name)
    };
    let is_possible = |action: &Action| match &action.act {
        Act::Assume { fault, .. } => is_control(fault),
        Act::Turn { fault, dial, .. } => is_control(&format!("{fault}.{dial}")),
        Act::Drop(_) | Act::Delay(..) | Act::Duplicate(_) | Act::Deliver(_) | Act::Wait(_) => true,
        Act::Crash(_) | Act::Restart(_) | Act::Pause(_) | Act::Resume(_) | Act::SetClock(..) => true,
        Act::Cut { .. } | Act::Heal { .. } | Act::Partition { .. } | Act::Join { .. } => true,
        Act::Order { .. } | Act::Timeout(_) | Act::Idle(_) | Act::ByHand => true,
        Act::Choose(_) | Act::ChooseTimer(_) | Act::ChooseScript | Act::End => false,
        Act::Plan(_) if action.act.is_treason() => goal.spec.tape.actions().contains(action),
        Act::Wipe(_) | Act::CrashAfter(..) | Act::SetSpeed(..) | Act::Only { .. } | Act::Plan(_) => false,
    };
    run.scene.id == goal.spec.scene.id
        && (run.program() == goal.spec.program() || solution.program() != goal.spec.program())
        && run.seed == goal.spec.seed
        && changes(&goal.spec, run).iter().all(|(name, _)| is_control(name))
        && run.tape.actions().iter().all(is_possible)
}
