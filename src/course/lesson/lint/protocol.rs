//! Checks that a task on a protocol is not solved from the start, and that its solution earns the point.

use super::Check;
use crate::lesson::source::StepSource;
use crate::protocols::task::{Breach, GoalState, MAX_ACTIONS, ProtocolTask};
use crate::scenes::{Evidence, RunSpec, Verdict};

impl Check<'_> {
    pub(super) fn protocol_task(&mut self, task: &ProtocolTask) {
        if task.faults(&task.start).breach.is_some() {
            let why = "the recorded actions do not fit this run; undo your changes to `protocol` and `set`";
            return self.error(self.source.line("recorded"), why.to_owned());
        }
        if task.goal(&task.start) == GoalState::Met {
            let why = "the goal is reached before the learner has done anything; change `shows` or `set`";
            self.error(self.source.line("shows"), why.to_owned());
        }
        if task.target == 0 && task.unlocked.is_empty() && !task.has_menus && !task.protocol.has_commands() {
            let why = "the learner can change nothing; allow a fault, or name a setting in `controls`";
            self.error(self.source.line("faults"), why.to_owned());
        }
        let Some(solution) = &task.solution else { return self.words(None) };
        if let Some(why) = why_unsolved(task, solution, self.source) {
            return self.error(self.source.line("solved by"), why);
        }
        self.answer(&Evidence::new(task.protocol.outcome(solution).engine(), solution, true));
    }
}

fn why_unsolved(task: &ProtocolTask, solution: &RunSpec, source: &StepSource) -> Option<String> {
    let faults = task.faults(solution);
    if let Some(breach) = &faults.breach {
        return Some(describe(task, breach));
    }
    let (count, target) = (faults.count(), task.target);
    if count > target {
        return Some(format!("this has {count} faults, but the target is {target}; write `at most {count}`"));
    }
    let (state, outcome) = task.judge(solution);
    let why = match state {
        // The package `app` checks why a solution meets the goal.
        GoalState::Met | GoalState::NotDueToStrike | GoalState::DueToCommands => return None,
        GoalState::Missed => {
            let verdict = match outcome.properties.iter().find(|it| it.id == task.property) {
                Some(own) if own.is_blocked => "is blocked",
                Some(own) if own.is_violated() => "breaks",
                Some(own) if own.verdict == Verdict::Holds => "holds",
                _ => "is undecided",
            };
            format!("{} {verdict}; try the actions in the Lab", task.property_name())
        }
        GoalState::Incomplete(index) => {
            let line = source.lines("shows").nth(index + 1)?;
            format!("the fact on line {line} is false; correct one of the two")
        }
        GoalState::CutShort => "the simulation stops before the protocol's deadline; act earlier".to_owned(),
        GoalState::Harmed(name) => format!("{name} now fails; find a solution that keeps it"),
    };
    Some(format!("this does not solve the goal: {why}"))
}

fn describe(task: &ProtocolTask, breach: &Breach) -> String {
    match breach {
        Breach::Setup => "the learner cannot change the seed; move it to a `set:` line".to_owned(),
        Breach::Setting(name) => match task.protocol.settings.iter().find(|it| it.name == name) {
            Some(own) if task.unlocked.contains(&own.name) => {
                let labels = Vec::from_iter(own.choices.iter().map(|it| it.1)).join(", ");
                format!("the learner cannot give {} this value; choose one of {labels}", own.title)
            }
            Some(own) => format!("the learner cannot set {0}; add `controls: {0}`", own.title),
            None => format!("the learner cannot set {name}; move it to a `set:` line"),
        },
        Breach::Kind(kind) => format!("the task does not allow this fault; add `{}` to `faults:`", kind.id()),
        Breach::Action => "the learner can only add faults, repair those, and give the task's commands (see \
                           `commands:`); move the other actions to a `set:` line"
            .to_owned(),
        Breach::StartingFault => {
            "this moves or removes an action of `set:`, which is locked; change the solution".to_owned()
        }
        Breach::TooLong => format!("this has more than {MAX_ACTIONS} actions; remove some"),
    }
}
