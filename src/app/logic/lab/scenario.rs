//! The scenarios of the open protocol: opening one, and its key events.
//!
//! A scenario is active exactly while the run equals the scenario's run. Any change therefore removes captions
//! that might have become false, and *Undo* restores them.

use lightcone_course::protocols::Scenario;
use lightcone_course::protocols::rules::SCENARIO_PREFIX;
pub use lightcone_course::protocols::{KeyEvent, ScenarioHeading};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Word;
use lightcone_words::{say, translate};

use super::undo::ChangeKind;
use super::{effect, loaded, protocol};
use crate::state::msg::view::InstrumentMsg;
use crate::{Model, Msg, Selection};

/// Lists the scenarios of the open protocol.
pub fn offered(model: &Model) -> Vec<ScenarioHeading> {
    let open = protocol::current(model).filter(|_| !model.features().is_task);
    open.map(|open| open.scenarios()).unwrap_or_default()
}

/// Replaces the run with that of the scenario `id`, as one undo step, and plays it up to its first key event.
///
/// # Errors
/// Fails if the open protocol has no such scenario.
pub fn open(model: &mut Model, id: &str) -> Result<(), String> {
    if model.features().is_task {
        return Err(say!("protocol-task.unavailable").to_owned());
    }
    let open = protocol::current(model).cloned().ok_or(say!("scenario.no-protocol"))?;
    play(model, open.scenario(id)?);
    Ok(())
}

/// Like [`open`], but also shows the picture in which the protocol opens its scenarios.
///
/// # Errors
/// Fails if the open protocol has no such scenario.
pub fn choose(model: &mut Model, id: &str) -> Result<(), String> {
    // A user who has left the picture during one scenario need not do so again for the next.
    let is_first = current(model).is_none();
    open(model, id)?;
    if is_first && protocol::current(model).is_some_and(|open| open.lanes.opens_in_picture) {
        show_picture(model);
    }
    Ok(())
}

/// Shows the open protocol's own picture instead of its diagram, if it has one.
pub(crate) fn show_picture(model: &mut Model) {
    let kind = protocol::current(model).and_then(|open| Some(open.run.picture.instrument.as_ref()?.kind));
    model.update_instrument(InstrumentMsg::Show(kind));
}

/// Replaces the run with `run`, as one undo step. `status` describes the change.
pub(super) fn replace_run(model: &mut Model, run: &RunSpec, status: String) {
    model.view.selection = Selection::Nothing;
    model.view.second = None;
    model.change_run(ChangeKind::Restart, |model| {
        model.update(Msg::Pause);
        model.session.cancel_rerun();
        model.load_run(run);
    });
    protocol::update_ghost(model);
    model.announce(status);
    effect::record_status(model);
}

/// Replaces the run with that of `scenario`, as one undo step. Plays it up to its first key event, or to the
/// end if it has none.
pub(crate) fn play(model: &mut Model, scenario: &Scenario) {
    model.change_run(ChangeKind::Restart, |model| {
        // The title is about the run that is replaced.
        model.page.title.clear();
        replace_run(model, &scenario.run, say!("scenario.opened", name = translate(&scenario.heading.name)));
    });
    match key_turns(model).first() {
        // The pinned run is shown whole, and so is the run that it is compared with.
        _ if model.pinned().is_some() && !super::rules::predict::is_on(model) => {
            protocol::show_outcome(model);
        }
        Some(&turn) => protocol::play_to(model, turn),
        None => protocol::play_from_first_action(model),
    }
    model.sync_compared_runs();
}

fn current(model: &Model) -> Option<&Scenario> {
    // Testing for the healthy run first avoids simulating the scenarios when a protocol opens.
    let open =
        protocol::current(model).filter(|_| !model.features().is_task && !protocol::is_unchanged(model))?;
    let mut scenarios = open.scenarios().into_iter().filter_map(|heading| open.scenario(&heading.id).ok());
    let own = scenarios.find(|scenario| model.session.is_run_of(&scenario.run));
    own.or_else(|| (loaded::EXPLAINER.get().ok()?.reviewed_scenario)(model))
}

/// Returns the scenario whose run is open, if any.
pub fn active(model: &Model) -> Option<ScenarioHeading> {
    current(model).map(|scenario| scenario.heading.clone())
}

/// Returns the key events of the active scenario in order, including those after the current position.
pub fn key_events(model: &Model) -> Vec<KeyEvent> {
    let Some(scenario) = current(model) else { return Vec::new() };
    protocol::whole_trace(model).map(|trace| scenario.key_events(&trace)).unwrap_or_default()
}

/// Returns the turn of each of the [`key_events`].
pub(crate) fn key_turns(model: &Model) -> Vec<u64> {
    let Some(trace) = protocol::whole_trace(model) else { return Vec::new() };
    key_events(model).iter().map(|key| trace.turn_of(key.event)).collect()
}

/// Returns the index of the key event at the current position. During playback, it is the latest one, so that
/// there is time to read its caption.
fn shown_index(model: &Model) -> Option<usize> {
    if protocol::shows_verdict(model) {
        return None;
    }
    let now = model.position().turn;
    key_turns(model).iter().rposition(|turn| *turn == now || model.is_moving() && *turn < now)
}

/// Returns the key event on screen, if any.
pub(crate) fn shown_key(model: &Model) -> Option<KeyEvent> {
    key_events(model).get(shown_index(model)?).cloned()
}

/// Returns the caption of the key event on screen, if any.
pub(crate) fn caption(model: &Model) -> Option<Word> {
    shown_key(model).map(|key| key.caption)
}

/// Says which key event is on screen, if any.
pub(crate) fn progress(model: &Model) -> Option<String> {
    let (scenario, index) = (current(model)?, shown_index(model)?);
    let (name, n, all) = (translate(&scenario.heading.name), index + 1, scenario.key_event_count());
    // The notice above the headline already names a safeguard's run.
    Some(match scenario.heading.id.starts_with(SCENARIO_PREFIX) {
        true if n == all => say!("safeguard.last-stop").to_owned(),
        true => say!("safeguard.stop", n, all),
        false => say!("scenario.progress", name, n, all),
    })
}

/// Returns the node that leads at the displayed time, if the open protocol elects leaders.
pub fn leader(model: &Model) -> Option<NodeId> {
    protocol::current(model)?.leader(model.engine())
}
