//! Opens a task, judges each change to its run, and restores earlier work on it.

use std::sync::Arc;

use lightcone_course::lesson::ShownRun;
use lightcone_course::protocols::task::GoalState;
use lightcone_course::scenes::{Evidence, RunSpec};

use super::{current, guard, panel, work};
use crate::logic::address::route::Route;
use crate::logic::hand_in::evidence;
use crate::logic::lab::{address, effect, protocol, undo};
use crate::logic::lesson::credit;
use crate::state::lab::task::{Attempt, OpenTask, open};
use crate::state::stored::evidence::RUN;
use crate::{Link, Model, Selection};

/// Opens the current step's task with the learner's recorded solution, or else with the given run.
pub(super) fn enter(model: &mut Model) {
    let Some(task) = model.guide().task().protocol().cloned() else { return };
    let earlier_session = crate::save(model);
    let lesson = std::mem::take(&mut model.lesson);
    model.store_session();
    model.become_another(protocol::healthy(Arc::clone(&task.protocol)));
    model.lesson = lesson;
    model.lesson.show(false);
    protocol::reset_page(model);
    guard::close_panels(model);
    let run = task.start.clone();
    if let Some(protocol) = &mut model.protocol {
        let (roles, attempt) = (Vec::new(), Attempt::default());
        protocol.task = Some(OpenTask { task, earlier_session, run: run.clone(), roles, attempt });
    }
    let solution = read(model, model.present_evidence());
    show(model, &solution.unwrap_or(run));
    model.announce_heading();
}

/// Serialises the open task's run for [`resume`].
pub fn save(model: &Model) -> Option<String> {
    Some(evidence::write(goal(model)?, &open(model)?.run))
}

/// Shows the run that [`save`] serialised. Does nothing if `saved` is damaged, or breaks the open task's rules.
pub fn resume(model: &mut Model, saved: &str) {
    if let Some(run) = read(model, saved).filter(|run| !model.session.is_run_of(run)) {
        show(model, &run);
    }
}

/// Serialises the step and the view on screen for [`resume_view`].
pub fn save_view(model: &Model) -> Option<String> {
    Some(address::with_link(model)?.to_fragment())
}

/// Shows the step and the view that [`save_view`] serialised. Does nothing unless they belong to the open task's run.
pub fn resume_view(model: &mut Model, saved: &str) {
    let Some(route) = Route::protocol_in(saved) else { return };
    let Some(Ok(link)) = route.link().map(|link| Link::parse_of_protocol(&link)) else { return };
    if open(model).is_none()
        || link.spec.tape != model.spec().tape
        || save_view(model).as_deref() == Some(saved)
    {
        return;
    }
    model.session.set_notes(link.spec.notes().cloned().unwrap_or_default());
    model.view = link.view;
    model.seek(link.position);
    address::show_time(model, route.time);
    model.sync_compared_runs();
    address::show_panels(model, &route);
}

fn goal(model: &Model) -> Option<&ShownRun> {
    model.guide().present()?.run.as_ref()
}

fn read(model: &Model, text: &str) -> Option<RunSpec> {
    let run = evidence::read(goal(model)?, text).filter(|_| evidence::kind(text) == RUN)?;
    current(model)?.faults(&run).breach.is_none().then_some(run)
}

fn show(model: &mut Model, run: &RunSpec) {
    load(model, run);
    judge(model);
}

fn load(model: &mut Model, run: &RunSpec) {
    model.session.cancel_rerun();
    (model.view.selection, model.view.second) = (Selection::Nothing, None);
    model.load_run(run);
    protocol::show_outcome(model);
}

pub(super) fn judge(model: &mut Model) {
    let Some(open) = open(model) else { return };
    let (task, run) = (Arc::clone(&open.task), model.spec());
    let faults = task.faults(&run);
    if let Some(breach) = &faults.breach {
        let earlier = open.run.clone();
        load(model, &earlier);
        undo::forget_reverted(model);
        model.announce(guard::explain(&task, breach));
        return effect::record_status(model);
    }
    let (state, end) = work::judge(&task, &run);
    if state == GoalState::Met && faults.count() <= task.target {
        record(model, &run);
        model.lesson.fill_texts(&Evidence::new(end.engine(), &run, true));
        model.lesson.answer(model.lesson_id());
    } else {
        model.lesson.ask(String::new());
    }
    let attempt = panel::describe(model, &task, &faults, state, end.engine());
    if let Some(open) = model.protocol.as_mut().and_then(|it| it.task.as_mut()) {
        (open.run, open.roles, open.attempt) = (run, faults.roles, attempt);
    }
}

fn record(model: &mut Model, run: &RunSpec) {
    let Some(goal) = goal(model) else { return };
    let new = evidence::of_run(goal, model.guide().task(), run);
    if credit::replaces(&new, model.present_evidence()) {
        model.set_present_evidence(&new);
    }
}
