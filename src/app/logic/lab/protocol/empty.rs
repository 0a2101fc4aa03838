//! The empty run, in which the nodes are idle until the user gives them commands.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Tape;
use lightcone_words::say;

use super::{current, hold, replace, timeline};
use crate::Model;
use crate::logic::lab::{effect, loaded, scenario};
use crate::state::session::schedule::Schedule;
use crate::state::session::schedule::by_hand::{has_own_turn, is_marked};

/// Returns whether the open protocol can start empty. A stored run that stays on the interpreter cannot.
pub fn is_offered(model: &Model) -> bool {
    hold::is_possible(model)
        && model.program().is_none()
        && current(model).is_some_and(|open| open.empty_settings().is_some())
}

/// Returns whether the open run has no prepared workload.
pub fn is_on(model: &Model) -> bool {
    hold::is_possible(model) && model.session.spec().dials().is_empty_run()
}

/// Returns whether the open run is an empty one that the user fills by hand. A reviewed run may start empty too, but
/// its commands have fixed times.
pub fn is_users(model: &Model) -> bool {
    let actions = model.engine().tape().actions();
    is_on(model)
        && actions.iter().position(|it| has_own_turn(&it.act)).is_none_or(|first| is_marked(actions, first))
}

/// Returns whether the open run is empty, and still awaits its first command.
pub(super) fn is_idle(model: &Model) -> bool {
    timeline(model).and_then(|timeline| timeline.hold).is_some_and(|hold| hold.is_idle)
}

/// Starts an empty run, or else the prepared one, as one undo step. It keeps the user's settings and switches, and
/// removes the actions. An empty run also keeps the strike of a reviewed run.
pub fn set(model: &mut Model, is_empty: bool) {
    model.finish_rerun();
    let Some(open) = current(model).cloned() else { return };
    let Some(empty) = open.empty_settings() else { return };
    if !is_offered(model) {
        return;
    }
    // A scenario's settings are not the user's, and some have no control.
    let is_scenario = scenario::active(model).is_some() || is_on(model) && !is_users(model);
    let mut run = if is_scenario { open.run.spec.clone() } else { model.spec() };
    if is_scenario
        && is_empty
        && let Ok(explainer) = loaded::EXPLAINER.get()
        && let Some(struck) = (explainer.struck_start)(model)
    {
        run = struck;
    }
    let mut settings = run.settings().overlaid(empty);
    if !is_empty {
        for name in empty.dials.keys() {
            match open.run.spec.settings().dials.get(name) {
                Some(&value) => settings.dials.insert(name.clone(), value),
                None => settings.dials.remove(name),
            };
        }
    }
    if run.set(settings).is_ok() {
        run.tape = Tape::default();
        run.set_notes(Schedule::notes_without_inactive(&model.spec()));
        replace(model, &run, String::new(), false);
        model.announce(if is_empty { say!("empty.started") } else { say!("empty.left") }.to_owned());
        effect::record_status(model);
        model.sync_compared_runs();
    }
}

/// Returns the run to which *Reset* takes a changed empty run. An unchanged one is reset to the prepared run.
pub(super) fn reset_target(model: &Model) -> Option<RunSpec> {
    let open = current(model)?;
    let mut run = open.run.spec.clone();
    run.set(run.settings().overlaid(open.empty_settings()?)).ok()?;
    (is_users(model) && !model.session.is_run_of(&run)).then_some(run)
}
