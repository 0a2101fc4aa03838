//! *Set as task*: finds the tasks that the open protocol's run solves, and checks the teacher's changes to them.

mod starts;

use std::sync::Arc;

use lightcone_course::protocols::algorithm::Algorithm;
use lightcone_course::protocols::task::{Breach, FaultKind, GoalState, Objective, ProtocolTask, Role};
use lightcone_course::protocols::{self, Property, Protocol, rules};
use lightcone_course::scenes::struck::safeguard_of;
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::sim::Act;
use lightcone_words::{say, translate};

use super::{TaskSpec, code, struck};
use crate::Model;
use crate::logic::lab::address::final_properties;
use crate::logic::lab::{protocol, safeguards};
use crate::logic::lesson::file as lesson_file;
use crate::logic::lesson::protocol_task::work;
use crate::state::session::schedule::by_hand;

/// The greatest target that the form accepts.
pub const MAX_TARGET: u8 = 99;

/// A task, and the teacher's run that solves it.
#[derive(Clone, Debug)]
pub struct Draft {
    /// The task. At first, it allows exactly the teacher's own faults.
    pub task: TaskSpec,
    /// The teacher's run, without its faults if its commands and timeouts suffice.
    pub solution: RunSpec,
    /// The kind of each of the solution's faults.
    faults: Vec<FaultKind>,
}

/// Returns the tasks that the open protocol's run solves, with the violations first.
///
/// # Errors
/// Fails if there is none. The sentences say why, and what to do.
pub fn of_run(model: &Model) -> Result<Vec<Draft>, String> {
    let open = protocol::current(model).ok_or_else(|| say!("set-task.no-protocol").to_owned())?;
    let run = model.spec();
    let switches = run.all_settings().assume != open.run.spec.all_settings().assume;
    if switches || run.tape.actions().iter().any(|it| matches!(it.act, Act::Assume { .. } | Act::Turn { .. }))
    {
        return Err(say!("set-task.switches").to_owned());
    }
    let mut properties = final_properties(open, &run);
    properties.retain(|it| it.id != Algorithm::ERROR);
    let (mut drafts, mut refusal) = (Vec::new(), None);
    let unbroken = starts::unbroken(model, &run);
    for property in properties.iter().filter(|it| is_broken(it)) {
        match breaking(open, &unbroken, property, &run) {
            Ok(draft) => drafts.push(draft),
            Err(why) => refusal = refusal.or(Some(why)),
        }
    }
    for (start, is_unlocked) in starts::earlier(model, open, &run) {
        for before in final_properties(open, &start) {
            let Some(property) = properties.iter().find(|it| it.id == before.id) else { continue };
            let is_new = drafts.iter().all(|it: &Draft| it.task.property.id != property.id);
            if is_new && is_broken(&before) && property.verdict == Verdict::Holds {
                let task = TaskSpec { is_unlocked, ..task_from(open, &start, property, Objective::Restore) };
                // The teacher did not ask for this start, so its failure needs no explanation.
                drafts.extend(Draft::new(task, &run).ok());
            }
        }
    }
    if drafts.is_empty() {
        let has_strike = !run.struck().is_empty();
        let nothing = if has_strike { say!("set-task.nothing-struck") } else { say!("set-task.nothing") };
        return Err(refusal.unwrap_or_else(|| nothing.to_owned()));
    }
    Ok(drafts)
}

/// Returns the task of breaking `property` as `run` does, from the first of `starts` that allows it.
///
/// # Errors
/// Fails with the reason why the first start does not.
fn breaking(
    open: &Arc<Protocol>,
    starts: &[RunSpec],
    property: &Property,
    run: &RunSpec,
) -> Result<Draft, String> {
    let objective = if property.is_blocked { Objective::Block } else { Objective::Violate };
    let is_same =
        |it: &Property| is_broken(it) && (&it.id, it.is_blocked) == (&property.id, property.is_blocked);
    let (mut refusal, mut solution) = (None, run);
    for start in starts {
        let draft = match final_properties(open, start).iter().any(is_same) {
            true if start.tape.actions().is_empty() => Err(needs_no_fault(open, start, property)),
            true if start.tape.actions().iter().any(|it| matches!(it.act, Act::Wipe(_))) => {
                Err(say!("set-task.already-given", name = property.name))
            }
            // The commands and timeouts suffice, so finding them is the task.
            true => {
                solution = start;
                continue;
            }
            false => Draft::new(task_from(open, start, property, objective), solution),
        };
        match draft {
            Ok(draft) => return Ok(draft),
            Err(why) => refusal = refusal.or(Some(why)),
        }
    }
    Err(refusal.unwrap_or_default())
}

/// Says that `property` fails in `start`, which has no actions, and what the teacher can do about it.
fn needs_no_fault(open: &Protocol, start: &RunSpec, property: &Property) -> String {
    let (name, has_strike) = (property.name.clone(), !safeguards::struck_in(open, start).is_empty());
    // Other settings would not be the task that the teacher wants.
    if has_strike && open.empty_settings().is_some() && !start.dials().is_empty_run() {
        say!("set-task.already-struck", name)
    } else {
        say!("set-task.already", name)
    }
}

const fn is_broken(property: &Property) -> bool {
    matches!(property.verdict, Verdict::Broken(_))
}

/// Returns the seed and the dials in which `run` differs from `healthy`, each as `NAME = VALUE`. Omits the dials of
/// switches that are on, which have no effect.
fn differences(healthy: &RunSpec, run: &RunSpec) -> Vec<String> {
    let (before, after) = (healthy.all_settings(), run.all_settings());
    let mut all = Vec::from_iter((run.seed != healthy.seed).then(|| format!("seed = {}", run.seed.0)));
    for name in after.dials.keys() {
        let Ok((owner, dial)) = run.find_dial(name) else { continue };
        let value = after.dial(owner, dial);
        // An edit may have removed a struck line.
        let is_gone = |id: &str| run.algorithm().is_some_and(|it| it.strikes.iter().all(|own| own.id != id));
        if value != before.dial(owner, dial)
            && after.assume.get(owner) != Some(&true)
            && !safeguard_of(name).is_some_and(is_gone)
        {
            all.push(code::settings::line(name, dial, value));
        }
    }
    all
}

/// Returns a task that begins with the run `start`, and allows every fault and command.
fn task_from(open: &Arc<Protocol>, start: &RunSpec, property: &Property, objective: Objective) -> TaskSpec {
    TaskSpec {
        protocol: Arc::clone(open),
        version: protocols::current_start(open.heading.id),
        property: property.clone(),
        objective,
        settings: differences(&open.run.spec, start),
        is_unlocked: false,
        has_menus: true,
        needs_strike: objective != Objective::Restore && !safeguards::struck_in(open, start).is_empty(),
        given: start.tape.clone(),
        kinds: FaultKind::ALL.to_vec(),
        target: MAX_TARGET,
    }
}

/// Reads `task` as a student's page and the grader will.
fn parsed(task: &TaskSpec) -> Result<Arc<ProtocolTask>, String> {
    let lesson = lesson_file::read("task.md", &task.lesson_text("")).map_err(|bad| bad.to_string());
    let task = lesson.map(|it| it.steps.first().and_then(|step| step.task.protocol()).cloned());
    task.map_err(|why| say!("set-task.invalid", why))?.ok_or_else(|| say!("set-task.differs").to_owned())
}

/// Returns the given run of `task` with the actions of `run`, and with its values of the unlocked settings.
fn repeated(task: &ProtocolTask, run: &RunSpec) -> Result<RunSpec, String> {
    let mut attempt = task.start.clone();
    attempt.tape = run.tape.clone();
    let mut settings = attempt.settings().clone();
    for name in &task.unlocked {
        let Ok((owner, dial)) = run.find_dial(name) else { continue };
        settings.dials.insert((*name).to_owned(), run.all_settings().dial(owner, dial));
    }
    attempt.set(settings).map_err(|bad| say!("set-task.invalid", why = bad.0))?;
    Ok(attempt)
}

impl Draft {
    /// Limits `task` to the faults and commands of `run`, and checks that a student could repeat that run to solve it.
    fn new(mut task: TaskSpec, run: &RunSpec) -> Result<Self, String> {
        let judge = parsed(&task)?;
        let solution = repeated(&judge, run)?;
        let counted = judge.faults(&solution);
        let kind = |role: &Role| if let Role::Fault(kind) = role { Some(*kind) } else { None };
        let faults = Vec::from_iter(counted.roles.iter().filter_map(kind));
        let is_received = |(index, role): (usize, &Role)| {
            *role == Role::Fault(FaultKind::Reorder) && by_hand::is_marked(run.tape.actions(), index)
        };
        if counted.roles.iter().enumerate().any(is_received) {
            return Err(say!("set-task.by-hand").to_owned());
        }
        match counted.breach {
            Some(Breach::Action) => return Err(say!("set-task.action").to_owned()),
            Some(Breach::TooLong) => return Err(say!("set-task.too-long", n = MAX_TARGET)),
            _ if faults.len() > MAX_TARGET.into() => return Err(say!("set-task.too-long", n = MAX_TARGET)),
            _ => {}
        }
        task.kinds.retain(|kind| faults.contains(kind));
        task.target = faults.len() as u8;
        task.has_menus = counted.roles.contains(&Role::Command);
        let draft = Self { task, solution, faults };
        draft.check()?;
        Ok(draft)
    }

    /// Checks that the teacher's run solves the task as it now is.
    ///
    /// # Errors
    /// Fails with sentences that say what to change.
    pub fn check(&self) -> Result<(), String> {
        let task = &self.task;
        if let Some(kind) = self.faults.iter().find(|kind| !task.kinds.contains(kind)) {
            return Err(say!("set-task.needs-kind", kind = kind_name(*kind)));
        }
        if usize::from(task.target) < self.faults.len() || task.target > MAX_TARGET {
            return Err(say!("set-task.bad-target", least = self.faults.len(), most = MAX_TARGET));
        }
        if task.kinds.is_empty() != (task.target == 0) {
            return Err(say!("set-task.kinds-and-target").to_owned());
        }
        let judge = parsed(task)?;
        match work::goal(&judge, &self.solution) {
            GoalState::Met if judge.allows(&self.solution) => Ok(()),
            GoalState::NotDueToStrike => Err(say!("set-task.not-struck", name = task.property.name)),
            _ => Err(say!("set-task.differs").to_owned()),
        }
    }

    /// Returns a sentence that names a scenario or a reviewed run whose actions and settings solve the task, if any does.
    pub fn given_away(&self) -> Option<String> {
        let task = parsed(&self.task).ok()?;
        let (open, start) = (&self.task.protocol, &task.start);
        let struck = open.safeguards().iter().filter(|it| it.is_struck(start));
        let reviewed = struck.map(|it| [rules::SCENARIO_PREFIX, &it.id].concat());
        let mut ids = reviewed.chain(open.scenarios().into_iter().map(|it| it.id.to_string()));
        ids.find_map(|id| {
            let scenario = open.scenario(&id).ok()?;
            let is_solved = work::earns_point(&task, &repeated(&task, &scenario.run).ok()?);
            is_solved.then(|| say!("set-task.given-away", name = translate(&scenario.heading.name)))
        })
    }

    /// Returns the task as it now is, but with the number of the teacher's own faults as its target.
    pub(super) fn as_solved(&self) -> Option<ProtocolTask> {
        let mut task = Arc::unwrap_or_clone(parsed(&self.task).ok()?);
        task.target = self.faults.len();
        Some(task)
    }

    /// Returns sentences that say what students are given, and how many faults the teacher needed.
    pub fn summary(&self) -> String {
        let given = self.task.given.actions();
        let mut sentences = vec![match self.task.objective {
            _ if self.task.is_unlocked => say!("set-task.given-unlocked"),
            _ if given.is_empty() => say!("set-task.given-settings"),
            Objective::Restore => say!("set-task.given-actions"),
            Objective::Violate | Objective::Block => say!("set-task.given-commands"),
        }];
        if self.task.objective != Objective::Restore && given.iter().any(|it| matches!(it.act, Act::Crash(_)))
        {
            sentences.push(say!("set-task.given-crashes"));
        }
        if !self.task.is_unlocked && !struck::by_settings(&self.task.protocol, &self.task.settings).is_empty()
        {
            sentences.push(say!("set-task.given-struck"));
        }
        sentences.extend(self.task.needs_strike.then(|| say!("set-task.needs-strike")));
        if self.task.has_menus {
            sentences.push(say!("set-task.find-commands"));
            // The teacher's own faults may have been superfluous.
            if self.faults.is_empty() {
                sentences.push(say!("set-task.no-faults"));
                return sentences.join(" ");
            }
        }
        format!("{} {}", sentences.join(" "), say!("set-task.own-count", n = self.faults.len()))
    }
}

/// Returns the label of a kind of fault in the form.
pub fn kind_name(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Lose => say!("set-task.lose"),
        FaultKind::Delay => say!("set-task.delay"),
        FaultKind::Duplicate => say!("set-task.duplicate"),
        FaultKind::Reorder => say!("set-task.reorder"),
        FaultKind::Crash => say!("set-task.crash"),
        FaultKind::Pause => say!("set-task.pause"),
        FaultKind::Partition => say!("set-task.partition"),
        FaultKind::Clock => say!("set-task.clock"),
    }
}
