//! The view-model of the open task: its goal and rules, the learner's actions, and the verdict on them.

use lightcone_course::protocols::task::{FaultKind, Faults, GoalState, Objective, ProtocolTask, Role};
use lightcone_diagram::words::{carried, without_margin};
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Engine, MessageRef};
use lightcone_words::{say, translate};

use super::current;
use crate::logic::address::task_link;
use crate::logic::lab::protocol::{self, edits};
use crate::logic::lab::safeguards;
use crate::logic::lesson::plain;
use crate::state::lab::edit::Edit;
use crate::state::lab::task::{ActionRow, Attempt, Standing, open};
use crate::state::titles;
use crate::{Model, message_named};

/// The parts of a task that stay the same while the learner works on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Brief {
    /// The goal, such as "Violate Linearizability".
    pub goal: String,
    /// The step's heading as HTML, or `None` if it only repeats the goal.
    pub heading: Option<String>,
    /// The step's text, as HTML.
    pub text: String,
    /// The sentences that say what the learner may change.
    pub rules: String,
    /// The names of the unlocked dials.
    pub settings: Vec<String>,
    /// The hints, as HTML.
    pub hints: Vec<String>,
}

/// Describes the open task, if any.
pub fn brief(model: &Model) -> Option<Brief> {
    let (task, step) = (current(model)?, model.guide().present()?);
    let name = task.property_name();
    let heading = plain(&step.text.heading);
    let mut struck = safeguards::struck_in(&task.protocol, &task.start);
    // Restoring such a rule may be the solution.
    struck.retain(|it| it.setting().is_none_or(|dial| !task.unlocked.contains(&dial)));
    let bare_goal = match task.objective {
        Objective::Violate => say!("protocol-task.violate", name),
        Objective::Block => say!("protocol-task.block", name),
        Objective::Restore => say!("protocol-task.restore", name),
    };
    // Only the author can put further conditions into words, and a built-in task keeps the name that lists give it.
    let is_worded = !task.facts.is_empty() || task_link::BUILT_IN.contains(&model.lesson_id());
    let goal = if is_worded { heading.clone() } else { task_link::goal_without(&bare_goal, &struck) };
    let is_repeated = [&goal, &bare_goal]
        .iter()
        .any(|it| heading.trim_end_matches('.').eq_ignore_ascii_case(it.trim_end_matches('.')));
    let mut rules = allowed(task);
    let commands = task.protocol.commands(&task.start.start());
    if task.has_menus {
        rules = say!("protocol-task.menus", rules);
    } else if let Some(command) = commands.iter().find(|it| matches!(it.act, Some(Act::Order { .. }))) {
        rules = say!("protocol-task.commands", rules, command = command.label);
    }
    if task.needs_strike {
        rules = say!("protocol-task.needs-strike", rules);
    }
    Some(Brief {
        goal,
        heading: (!is_repeated).then(|| step.text.heading.clone()),
        text: step.text.body.clone(),
        rules,
        settings: task.unlocked.iter().map(|name| (*name).to_owned()).collect(),
        hints: task.hints.clone(),
    })
}

/// Describes the open task's run. The verdict waits until playback has shown the outcome.
pub fn attempt(model: &Model) -> Option<Attempt> {
    let mut attempt = open(model)?.attempt.clone();
    if model.is_moving() {
        (attempt.standing, attempt.verdict) = (Standing::Open, say!("protocol-task.playing").to_owned());
        attempt.feedback.clear();
    } else if model.guide().progress.has_point(model.lesson_id(), model.guide().step_id()) {
        attempt.has_point = true;
        if attempt.standing != Standing::Solved {
            attempt.verdict = say!("protocol-task.solved-earlier", verdict = attempt.verdict);
        }
    }
    Some(attempt)
}

/// Returns the sentences that say which faults and settings `task` allows.
pub(super) fn allowed(task: &ProtocolTask) -> String {
    let name = |kind: &FaultKind| match kind {
        FaultKind::Lose => say!("protocol-task.kind-lose"),
        FaultKind::Delay => say!("protocol-task.kind-delay"),
        FaultKind::Duplicate => say!("protocol-task.kind-duplicate"),
        FaultKind::Reorder => say!("protocol-task.kind-reorder"),
        FaultKind::Crash => say!("protocol-task.kind-crash"),
        FaultKind::Pause => say!("protocol-task.kind-pause"),
        FaultKind::Partition => say!("protocol-task.kind-partition"),
        FaultKind::Clock => say!("protocol-task.kind-clock"),
    };
    let faults = match Vec::from_iter(task.kinds.iter().map(name)).as_slice() {
        [] => say!("protocol-task.no-faults").to_owned(),
        kinds => say!("protocol-task.faults", kinds = titles::listed(kinds)),
    };
    let settings = task.protocol.settings.iter().filter(|it| task.unlocked.contains(&it.name));
    match Vec::from_iter(settings.map(|it| translate(it.title))).as_slice() {
        [] => faults,
        names => say!("protocol-task.settings", faults, names = titles::listed(names)),
    }
}

/// Describes the model's run, which has just been judged. `end` is its engine at the end.
pub(super) fn describe(
    model: &Model,
    task: &ProtocolTask,
    faults: &Faults,
    state: GoalState,
    end: &Engine,
) -> Attempt {
    let (name, n, target) = (task.property_name(), faults.count(), task.target);
    let (standing, verdict) = match (state, task.objective) {
        (GoalState::Met, _) if n <= target => (Standing::Solved, say!("protocol-task.solved").to_owned()),
        (GoalState::Met, _) => (Standing::Rejected, say!("protocol-task.too-many", target)),
        (GoalState::Incomplete(fact), _) => {
            let missed = task_link::missed_condition(model.lesson_id(), fact);
            (Standing::Open, missed.unwrap_or_else(|| say!("protocol-task.incomplete")).to_owned())
        }
        (GoalState::CutShort, _) => (Standing::Rejected, say!("protocol-task.cut-short").to_owned()),
        (GoalState::Harmed(other), _) => {
            let other = translate(task.protocol.property_names()[other].0);
            (Standing::Rejected, say!("protocol-task.harmed", name, other))
        }
        (GoalState::NotDueToStrike, _) => (Standing::Rejected, say!("protocol-task.not-struck", name)),
        (GoalState::DueToCommands, _) if task.unlocked.is_empty() => {
            (Standing::Rejected, say!("protocol-task.needs-fault").to_owned())
        }
        (GoalState::DueToCommands, _) => (Standing::Rejected, say!("protocol-task.needs-setting").to_owned()),
        (GoalState::Missed, Objective::Violate) => {
            let verdict = say!("protocol-task.not-violated", name);
            match lightcone_course::protocols::explain_miss(model.lesson_id(), end.trace()) {
                Some(reason) => (Standing::Open, format!("{verdict} {reason}")),
                None => (Standing::Open, verdict),
            }
        }
        (GoalState::Missed, Objective::Block) => (Standing::Open, say!("protocol-task.not-blocked", name)),
        (GoalState::Missed, Objective::Restore) => (Standing::Open, say!("protocol-task.not-restored", name)),
    };
    let mut actions = Vec::new();
    for it in protocol::schedule(model).map(|it| it.interventions).unwrap_or_default() {
        let Some((index, role)) = it.index.and_then(|index| Some((index, faults.roles.get(index)?))) else {
            continue;
        };
        let note = match role {
            Role::Given => Some(say!("protocol-task.given")),
            Role::Repair | Role::Command => Some(say!("protocol-task.free")),
            Role::Fault(_) | Role::Timing | Role::Forbidden => None,
        };
        let removal = (*role != Role::Given).then_some(Edit::Remove(index));
        actions.push(ActionRow { text: action(model, end, &it.act, it.at), note, removal });
    }
    let told = &model.guide().told;
    Attempt {
        count: match task.kinds.is_empty() {
            true => say!("protocol-task.no-count").to_owned(),
            false => say!("protocol-task.count", n, target),
        },
        standing,
        verdict,
        has_point: false,
        feedback: [told.result.as_str(), &told.answer].concat(),
        actions,
    }
}

/// Names `act`, which is applied at the time `at`.
fn action(model: &Model, end: &Engine, act: &Act, at: TrueTime) -> String {
    let name = |node: &NodeId| model.shown_name(*node);
    let message = |it: &MessageRef| {
        let label = message_named(end.trace(), *it).map(|it| carried(end, it)).unwrap_or_default();
        match label.as_str() {
            "" => say!("said.a-message-from-to", sender = name(&it.from), receiver = name(&it.to)),
            label => say!("effect.message-between", label, from = name(&it.from), to = name(&it.to)),
        }
    };
    let action = match act {
        Act::Drop(it) => return say!("protocol-task.lose", message = message(it)),
        Act::Delay(it, by) => return say!("protocol-task.delay", message = message(it), by),
        Act::Duplicate(it) => return say!("protocol-task.duplicate", message = message(it)),
        Act::Deliver(it) => return say!("protocol-task.deliver", message = message(it)),
        Act::Crash(node) => say!("protocol-task.crash", node = name(node)),
        Act::Pause(node) => say!("protocol-task.pause", node = name(node)),
        Act::SetClock(node, reading) => {
            let offset = reading.0.saturating_sub(at.0 as i64);
            let (node, by) = (name(node), Duration(offset.unsigned_abs()));
            if offset < 0 {
                say!("protocol-task.clock-behind", node, by)
            } else {
                say!("protocol-task.clock-ahead", node, by)
            }
        }
        Act::Partition { group, .. } => {
            say!("edits.isolate", nodes = titles::listed(&Vec::from_iter(group.iter().map(name))))
        }
        Act::Cut { from, to, .. } => say!("protocol-task.cut", from = name(from), to = name(to)),
        Act::Order { node, what, number } if let Some(open) = protocol::current(model) => {
            say!(
                "protocol-task.command",
                node = name(node),
                what = open.command_label(model.name(*node), what, *number)
            )
        }
        Act::Timeout(node) => say!("protocol-task.timeout", node = name(node)),
        repair => edits::repair_label(model, repair),
    };
    say!("protocol-task.at", action, at = without_margin(at))
}
