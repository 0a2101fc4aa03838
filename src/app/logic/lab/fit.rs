//! Flips a switch in the Lab, and fits its fault to the run so that the effect is visible.
//!
//! A fault's defaults suit long runs: 5% loss rarely touches nine messages. The fitted values are stored as
//! ordinary dials, so a link replays them without fitting again.

mod candidates;
mod search;
pub(super) mod trial;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::{FaultKind, Position, Tape};

pub(crate) use self::candidates::DAY;
use self::trial::Bench;
use super::{defence, protocol};
use crate::logic::address::link::former_defaults::{LATE_YES, STALE_EXPIRY};
use crate::logic::queries::subject::Subject;
use crate::state::page::Dials;
use crate::state::session::Change;
use crate::state::session::schedule::{Carrier, has_same_settings, origin_of};
use crate::{Model, Msg};

/// The scenes whose authors have tuned every fault.
const TUNED_SCENES: [&str; 5] = ["debris", "fallacies", "switches", "shop", "code-review"];

/// Turns the assumption `fault` on (`held`) or off, as one change that *Undo* reverts.
///
/// Turning it off fits the fault's dials, and turning it on removes them again. Dials that the user has set
/// are kept. Where fitting is not allowed, as in a graded task, this is the same as [`Msg::Assume`].
pub fn flip(model: &mut Model, fault: &str, held: bool) {
    let msg = Msg::Assume(fault.to_owned(), held);
    if !may_fit(model, fault) {
        return model.dispatch(msg);
    }
    let may_leave = model.may_leave_lesson(&msg);
    model.pass_timed_acts();
    if let Some(run) = refitted(model, fault, held) {
        // The message replaces this rerun and inherits its settings, so the run changes only once.
        let change = Change { says: String::new(), fault: None, dial: None };
        model.session.begin_rerun(run, &model.session.timed_schedule(), model.shown_now(), change);
    }
    model.dispatch(msg);
    if may_leave {
        model.leave_lesson_view();
    }
}

fn may_fit(model: &Model, fault: &str) -> bool {
    // The grader rejects a run with dials that the task does not offer.
    let is_graded = model.guide().task().follows_learner() || model.workload().is_some();
    let is_free = model.features().has_address || !(model.is_guided() || is_graded);
    let changes_whole_run = !model.is_from_now_on || model.position() == Position::default();
    is_free && changes_whole_run && is_adjustable(model, fault) && is_held(&start(model), fault)
}

/// Returns whether `fault` is a network fault that the simulation on screen has not been tuned for.
pub(super) fn is_adjustable(model: &Model, fault: &str) -> bool {
    Subject::of(model).scene().is_some_and(|scene| !TUNED_SCENES.contains(&scene.id))
        && lightcone_faults::find(fault).is_some_and(|entry| entry.kind == FaultKind::Fallacy)
}

/// Returns the run as it was before the user changed anything.
pub(super) fn start(model: &Model) -> RunSpec {
    model.run_kind().start().cloned().unwrap_or_else(|| model.session.spec().anew())
}

/// Returns whether the assumption `fault` is on at the beginning of `run`.
pub(super) fn is_held(run: &RunSpec, fault: &str) -> bool {
    run.settings().assume.get(fault).copied().unwrap_or_else(|| !run.scene.breaks.contains(&fault))
}

/// Calls `using` with a bench whose trials repeat the user's actions as a rerun would.
pub(super) fn with_bench<T>(model: &Model, fault: &str, using: impl FnOnce(&Bench<'_>) -> T) -> T {
    let id = lightcone_faults::find(fault).map(|entry| entry.id);
    let protocol = protocol::current(model).map(|it| &**it);
    let change = Change { says: String::new(), fault: id, dial: None };
    let tape_for: &dyn Fn(&RunSpec) -> (Tape, bool) = if let Some(protocol) = protocol {
        let carrier = Carrier::of(protocol, &model.spec(), None).without(|act| change.supersedes(act));
        &move |run: &RunSpec| {
            let carried = carrier.carry(run.clone());
            (carried.run.tape, carried.has_same_faults)
        }
    } else {
        let (schedule, until) =
            (change.prune(model.session.timed_schedule()), model.session.resting_instant());
        &move |run: &RunSpec| (schedule.tape_for(run, until, trial::MAX_TURNS), true)
    };
    using(&Bench { fault, protocol, tape_for })
}

/// Returns whether fitting chose all the dials that the run sets for `faults`, rather than the user.
pub(super) fn is_fitted(model: &Model, faults: &[&str]) -> bool {
    let run = model.spec();
    faults.iter().all(|fault| {
        let mut settings = run.settings().clone();
        defence::remove(&mut settings, fault);
        let mut present = settings.dials.clone();
        present.retain(|name, _| name.split('.').next() == Some(fault));
        let mut plain = run.clone();
        settings.dials.retain(|name, _| !present.contains_key(name));
        present.is_empty()
            || model.page.fitted.contains(&present)
            || plain.set(settings).is_ok()
                && with_bench(model, fault, |bench| search::candidates(bench, &plain).contains(&present))
    })
}

/// Returns the dials that `fault` had when the user last edited the actions, if turning it off in `run` leads back to
/// that run. A new fit could differ, because it would take those actions into account.
fn former_dials(model: &Model, run: &RunSpec, fault: &str) -> Option<Dials> {
    let origin = origin_of(model.session.spec()).filter(|it| !is_held(it, fault))?;
    let mut dials = origin.settings().dials.clone();
    dials.retain(|name, _| name.split('.').next() == Some(fault));
    let (mut flipped, mut settings) = (run.clone(), run.settings().clone());
    settings.assume.insert(fault.to_owned(), false);
    settings.dials.extend(dials.clone());
    flipped.set(settings).ok()?;
    has_same_settings(&flipped, &origin).then_some(dials)
}

/// Returns the run with the dials that `fault` needs after the flip, or `None` if they are invalid.
fn refitted(model: &mut Model, fault: &str, held: bool) -> Option<RunSpec> {
    let mut settings = model.session.wanted_settings().clone();
    // Turning a switch on removes its defence, which the rerun brings back when the switch is next turned off.
    defence::remove(&mut settings, fault);
    // The run changes anyway, so it no longer needs the bug with which it was stored.
    settings.dials.remove(STALE_EXPIRY);
    settings.dials.remove(LATE_YES);
    let undefended = settings.clone();
    let original = start(model).settings().dials.clone();
    let is_of_fault = |name: &String| name.split('.').next() == Some(fault);
    let mut present = settings.dials.clone();
    present.retain(|name, _| is_of_fault(name));
    settings.dials.retain(|name, _| !is_of_fault(name));
    let original: Dials = original.into_iter().filter(|(name, _)| is_of_fault(name)).collect();
    settings.dials.extend(original.clone());
    let mut run = model.spec();
    run.set(settings.clone()).ok()?;

    let with_original = |dials: Dials| -> Dials { original.clone().into_iter().chain(dials).collect() };
    // A link or a reloaded page does not say which dials were fitted, but they equal one of the candidates.
    let is_candidate = |bench: &Bench<'_>| {
        search::candidates(bench, &run).into_iter().any(|it| with_original(it) == present)
    };
    let is_replaceable =
        present == original || model.page.fitted.contains(&present) || with_bench(model, fault, is_candidate);
    if !is_replaceable {
        return run.set(undefended).ok().map(|()| run);
    }
    if !held {
        let fit = || with_original(with_bench(model, fault, |bench| search::fit(bench, &run)));
        let fitted = former_dials(model, &run, fault).unwrap_or_else(fit);
        settings.dials.extend(fitted.clone());
        run.set(settings).ok()?;
        if !model.page.fitted.contains(&fitted) {
            model.page.fitted.push(fitted);
        }
    }
    Some(run)
}
