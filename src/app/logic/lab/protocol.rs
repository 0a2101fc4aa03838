//! The classic protocol that is open in the Lab: opening and leaving it, and the state of its properties.
//!
//! A protocol runs on an ordinary scene, but has its own saved session and no lesson, so that playing with it
//! changes neither a lesson's run nor the user's program.

mod acting;
mod controls;
pub mod edits;
pub mod empty;
pub mod hold;
pub mod inactive;
pub(crate) mod projection;
pub mod receive;
mod report;
mod routine;
mod verdict;

use std::sync::Arc;

pub(crate) use lightcone_course::protocols::record_until;
use lightcone_course::protocols::{self, Property, Protocol};
use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::{self, RunSpec, Verdict};
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Position, Settings, Trace};
use lightcone_words::say;

pub(crate) use self::acting::apply;
pub(crate) use self::controls::{
    intercept, play_from_first_action, play_on_to, play_to, show_verdict, stop_after,
};
pub(crate) use self::verdict::{failure, reported_event, reported_violation, shows_verdict};
pub use self::verdict::{is_at_stop, is_at_verdict};
use super::rules::predict;
use super::undo::ChangeKind;
use super::{drawing, effect, loaded, pacing, scenario};
use crate::logic::lesson::{protocol_task, tidying};
use crate::logic::queries::Caption;
pub use crate::state::lab::protocol::current;
use crate::state::lab::protocol::{OpenProtocol, RunPoint};
use crate::state::lab::timeline::Timeline;
use crate::state::session::schedule::{Carried, Carrier, Schedule, Source};
use crate::state::status::Status;
use crate::state::view::view_of;
use crate::{LessonMsg, Link, Model, Msg, Pace, Panel, Selection, View, ViewAs, restore};

/// The prefix of a protocol's key among the saved sessions. No scene ID contains a slash.
pub const KEY_PREFIX: &str = "home/";

/// The time by which a scenario's end follows its last turn. If that turn is a key event, *Step* thus shows its
/// caption first, and then the verdict.
const SCENARIO_MARGIN: Duration = Duration(1);

/// Returns the actions on the open protocol's run, if any, each tied to its event.
pub(crate) fn schedule(model: &Model) -> Option<Schedule> {
    with_source(model, |source| Schedule::by_event(source, model.engine().tape().actions()))
}

/// Returns the actions on the open protocol's run, if any, ready to be carried into a run with other settings.
pub(crate) fn carrier(model: &Model) -> Option<Carrier> {
    let open = current(model)?;
    with_source(model, |source| Carrier::of(open, &model.spec(), Some(source)))
}

/// Calls `using` with the open protocol's whole run, if any.
pub(crate) fn with_source<T>(model: &Model, using: impl FnOnce(Source<'_>) -> T) -> Option<T> {
    let (protocol, timeline) = (current(model)?, timeline(model)?);
    Some(using(Source {
        trace: &timeline.trace,
        hidden: &protocol.run.picture.without,
        engine: model.engine(),
    }))
}

/// Opens the protocol `id` as the user left it, or else at the end of its healthy run.
///
/// # Errors
/// Fails if there is no such protocol.
pub fn open(model: &mut Model, id: &str) -> Result<(), String> {
    let protocol = protocols::load(id)?;
    model.close_log();
    model.update(Msg::Guide(LessonMsg::Show(false)));
    if current(model).is_some_and(|open| open.heading.id == id) {
        return Ok(());
    }
    model.store_session();
    let saved = model.saved_sessions.remove(&format!("{KEY_PREFIX}{id}"));
    let saved = saved.and_then(|text| restore(&text).ok()).filter(|saved| saved.protocol.is_some());
    let title = saved.as_ref().map(|saved| saved.page.title.clone()).unwrap_or_default();
    model.become_another(saved.unwrap_or_else(|| healthy(protocol)));
    reset_page(model);
    model.page.title = title;
    Ok(())
}

/// Closes the panels and views that the previous run has left open.
pub(crate) fn reset_page(model: &mut Model) {
    model.page.opening = None;
    model.is_from_now_on = false;
    for panel in [Panel::Tools, Panel::Table, Panel::Measures, Panel::Inspector, Panel::Heartbeats] {
        model.page.set(panel, false);
    }
    model.page.set(Panel::Predict, false);
    tidying::reset_stage(model);
    model.show_instrument(None);
    pacing::prefer_events(model);
}

/// Returns the view with which `protocol` opens.
pub(super) fn first_view(protocol: &Protocol) -> View {
    let (run, look) = (&protocol.run.spec, &protocol.run.picture);
    let engine = run.start();
    let node = |name: &String| engine.trace().names().iter().position(|known| known == name);
    let mut view = view_of(run.scene);
    view.lanes = look.lanes.iter().filter_map(node).map(|index| NodeId(index as u16)).collect();
    look.clock.unwrap_or(run.scene.clock).clone_into(&mut view.clock);
    view.show_overlay("stamps", look.clock.is_some());
    view.look.is_vertical = run.drawing().is_some_and(|plan| plan.is_imported());
    view
}

pub(crate) fn healthy(protocol: Arc<Protocol>) -> Model {
    let mut model = Model::of(protocol.run.spec.clone(), first_view(&protocol));
    model.protocol = Some(OpenProtocol::new(protocol));
    show_outcome(&mut model);
    model.status = Status::Caption;
    model
}

/// Shows a shared run of the open protocol. *Undo* returns to the run that it replaces. Returns `false`, and
/// changes nothing, if the link is damaged or runs something else.
pub fn open_link(model: &mut Model, text: &str) -> bool {
    let (Some(protocol), Ok(link)) = (current(model).cloned(), Link::parse_of_protocol(text)) else {
        return false;
    };
    let protocol = match link.spec.drawing().filter(|_| drawing::current(model).is_some()) {
        Some(_) if drawing::open_address(model, &link) => return true,
        Some(plan) => protocols::of_drawing(plan),
        None if is_run_of(&protocol, &link.spec) => protocol,
        None if link.spec.scene.id == protocol.run.spec.scene.id
            && let Some(other) = protocols::of_own_work(&link.spec) =>
        {
            other
        }
        None => return false,
    };
    model.change_run(ChangeKind::Edit, |model| {
        model.become_another(Model::opening(link));
        attach(model, protocol);
    });
    true
}

/// Returns whether `run` simulates the protocol's scene with the same drawing or algorithm, or a former program of the protocol.
pub(crate) fn is_run_of(protocol: &Protocol, run: &RunSpec) -> bool {
    let start = &protocol.run.spec;
    match run.program() {
        Some(text) => protocol.heading.has_program(text),
        None => start.has_same_source(run),
    }
}

/// Makes the model's run a run of `protocol`, and keeps its position.
pub(crate) fn attach(model: &mut Model, protocol: Arc<Protocol>) {
    model.protocol = Some(OpenProtocol::new(protocol));
    model.sync_compared_runs();
    update_ghost(model);
    // A position does not record the waiting time after the last turn.
    if timeline(model).is_some_and(|timeline| timeline.last() == model.position()) && !hold::is_held(model) {
        go_to_end(model);
    }
}

/// Makes a run that has just been opened or restored a run of its drawing or algorithm, if it has one.
pub(crate) fn attach_own_work(model: &mut Model) {
    if let Some(protocol) = protocols::of_own_work(model.session.spec()) {
        model.page.title.clear();
        attach(model, protocol);
    }
}

/// Makes `plan` the open protocol, if it differs from the open drawing. It may differ only in its answers, and
/// the caller must load a run of it next.
pub(super) fn revise_drawing(model: &mut Model, plan: &Arc<Plan>) {
    if let Some(earlier) = drawing::current(model).filter(|open| *open != plan).cloned() {
        let revised = OpenProtocol::new(protocols::of_drawing(plan));
        model.protocol = Some(OpenProtocol { before_answer: Some(earlier), ..revised });
    }
}

/// Saves and closes the open protocol, if any, so that a lesson or the sandbox can use its scene.
pub(crate) fn leave(model: &mut Model) {
    if model.protocol.is_some() {
        model.resume(scenes::OPENING);
        model.show_instrument(None);
    }
}

/// Returns whether the open protocol shows its healthy run.
pub fn is_unchanged(model: &Model) -> bool {
    current(model).is_some_and(|protocol| model.session.is_run_of(&protocol.run.spec))
}

fn timeline(model: &Model) -> Option<Arc<Timeline>> {
    let open = model.protocol.as_ref()?;
    let mut cached = open.timeline.borrow_mut();
    cached.take_if(|(revision, _)| *revision != model.revision());
    let simulate = || {
        open.count_pass();
        let mut timeline = Timeline::of(&open.protocol, model.spec(), open.earliest_end);
        if scenario::active(model).is_some() {
            timeline.end = timeline.end + SCENARIO_MARGIN;
        }
        (model.revision(), Arc::new(timeline))
    };
    Some(Arc::clone(&cached.get_or_insert_with(simulate).1))
}

/// Returns the trace of the open protocol's whole run, whatever the current position.
pub(super) fn whole_trace(model: &Model) -> Option<Arc<Trace>> {
    timeline(model).map(|timeline| Arc::clone(&timeline.trace))
}

/// Returns whether a protocol is open, and `run` has another number of nodes than its current run.
pub(crate) fn changes_nodes(model: &Model, run: &RunSpec) -> bool {
    model.protocol.is_some() && run.setup().nodes.len() != model.engine().setup().nodes.len()
}

/// Shows `run`, which has another text or another number of nodes, with the user's actions. `status` describes the change.
pub(crate) fn rebuild(model: &mut Model, run: RunSpec, status: String) {
    let Some(Carried { run, notices, .. }) = carrier(model).map(|it| it.carry(run)) else { return };
    replace(model, &run, [vec![status], notices].concat().join(" "), hold::is_held(model));
}

/// Shows `run` as one undo step, up to its last step by hand if it `stays_held`. `status` describes the change.
pub(super) fn replace(model: &mut Model, run: &RunSpec, status: String, stays_held: bool) {
    model.view.selection = Selection::Nothing;
    model.view.second = None;
    model.change_run(ChangeKind::Edit, |model| {
        model.session.cancel_rerun();
        model.load_run(run);
    });
    hold::show_changed(model, stays_held);
    model.announce(status);
    effect::record_status(model);
    predict::restart(model);
    protocol_task::judge(model);
}

/// Returns the time at which the open protocol's run stops, unless the user acts again.
pub fn end(model: &Model) -> Option<TrueTime> {
    timeline(model).map(|timeline| timeline.end)
}

/// Returns the number of turns up to the [`end`] of the open protocol's run.
pub(crate) fn turns(model: &Model) -> Option<u64> {
    timeline(model).map(|timeline| timeline.last().turn)
}

/// Returns the position after `turn` of the open protocol's run, and after the actions taken at its time.
pub(super) fn position_after(model: &Model, turn: u64) -> Option<Position> {
    timeline(model).map(|timeline| timeline.after(turn))
}

/// Returns whether a protocol is open and has reached the [`end`] of its run.
pub fn is_at_end(model: &Model) -> bool {
    timeline(model).is_some_and(|it| it.last().turn <= model.position().turn && it.end <= model.shown_now())
        && !empty::is_idle(model)
}

fn run_point(model: &Model) -> RunPoint {
    (model.revision(), model.position(), is_at_end(model))
}

/// Returns the open protocol's properties at the displayed time.
pub fn properties(model: &Model) -> Vec<Property> {
    let Some(open) = &model.protocol else { return Vec::new() };
    let point @ (_, _, is_over) = run_point(model);
    // Many parts of a frame ask, and confirming a missed deadline replays the run.
    let mut cached = open.properties.borrow_mut();
    cached.take_if(|(known, _)| *known != point);
    let check = || {
        open.count_pass();
        let mut all = open.protocol.properties(&model.spec(), model.engine(), is_over);
        if empty::is_idle(model) {
            // An edited disk can violate a property from the start.
            for property in all.iter_mut().filter(|it| !it.is_violated()) {
                property.verdict = Verdict::Undecided;
                property.detail.clear();
            }
        }
        (point, all)
    };
    cached.get_or_insert_with(check).1.clone()
}

/// Returns how often the open protocol's runs have been simulated, checked or searched for the message to name. This
/// measures the work that grows with a run.
pub fn passes(model: &Model) -> usize {
    model.protocol.as_ref().map_or(0, |open| open.passes.get())
}

/// Returns the open protocol's landmarks so far. A single node cannot see them.
pub(crate) fn landmarks(model: &Model) -> Vec<protocols::Landmark> {
    match current(model) {
        Some(protocol) if model.view.view_as == ViewAs::Outside => {
            protocol.landmarks(&model.spec(), model.engine())
        }
        _ => Vec::new(),
    }
}

/// Returns whether a property of the open protocol is blocked and none is harmfully violated. A caption that reports a
/// failure is then amber instead of red.
pub fn is_blocked(model: &Model) -> bool {
    let all = properties(model);
    all.iter().any(|it| it.is_blocked) && !all.iter().any(Property::is_harmful)
}

/// Shows the whole run after it has changed. Does nothing unless a protocol is open.
pub(crate) fn show_outcome(model: &mut Model) {
    update_ghost(model);
    go_to_end(model);
}

fn go_to_end(model: &mut Model) {
    let Some(timeline) = timeline(model) else { return };
    if empty::is_idle(model) && hold::go_to_hold(model) {
        return;
    }
    model.pace = Pace::Still;
    model.seek(timeline.last());
    model.session.rest_at(timeline.end);
}

/// Sets the ghost to the run with the same protocol settings, but without the user's faults and actions. An empty
/// run has none, because nothing happens in it without the actions.
pub(super) fn update_ghost(model: &mut Model) {
    let Some(protocol) = current(model) else { return };
    let shown = model.spec();
    let mut healthy = protocol.run.spec.clone();
    healthy.seed = shown.seed;
    let is_own = |name: &str| {
        name.split_once('.').is_some_and(|(owner, _)| ["protocol", "start", shown.scene.id].contains(&owner))
    };
    let mut own = Settings::default();
    own.dials.clone_from(&shown.settings().dials);
    own.dials.retain(|name, _| is_own(name));
    // A released link lacks the dials that were added later, and so must its healthy run.
    let mut others = healthy.settings().clone();
    others.dials.retain(|name, _| !is_own(name));
    let is_valid = healthy.set(others.overlaid(&own)).is_ok();
    let differs = healthy.all_settings() != shown.all_settings() || healthy.tape != shown.tape;
    let ghost =
        (is_valid && differs && !empty::is_on(model)).then(|| record_until(&healthy, protocol.end(&healthy)));
    model.session.set_ghost(ghost.as_ref().map(|run| run.engine().trace()));
}

/// Returns the caption of a scenario's key event, or the verdict on the open protocol's run. The
/// verdict reports a failed property if there is one, and otherwise the protocol's news.
pub(crate) fn caption(model: &Model) -> Option<Caption> {
    if model.view.view_as != ViewAs::Outside {
        return None;
    }
    if !shows_verdict(model) {
        let is_untouched = empty::is_idle(model) && model.position().turn == 0;
        let text = if is_untouched { Some(say!("empty.hint").into()) } else { scenario::caption(model) };
        return text.map(|text| Caption { text: text.to_string(), is_failure: false });
    }
    let all = properties(model);
    let mut failed = failure(&all);
    if let Some(harmless) = failed.filter(|it| it.is_harmless()) {
        return Some(Caption { text: verdict::harmless(model, harmless)?, is_failure: false });
    }
    // The blame must follow a property that the restored rule saves, which need not be the first that fails.
    let mut cause = None;
    if failed.is_some()
        && let Ok(explainer) = loaded::EXPLAINER.get()
        && let Some((property, sentence)) = (explainer.cause)(model, &all)
    {
        (failed, cause) = (Some(property), Some(sentence));
    }
    let Some(property) = failed.or_else(|| all.iter().find(|it| it.verdict == Verdict::Undecided)) else {
        let news = current(model)?.news(&model.spec(), model.engine());
        let sentences: Vec<&str> = news.as_deref().into_iter().chain([say!("protocol.all-hold")]).collect();
        return Some(Caption { text: sentences.join(" "), is_failure: false });
    };
    let name = &property.name;
    let verdict = match failed {
        Some(_) if property.is_blocked => say!("protocol.blocked", name),
        Some(_) => say!("protocol.violated", name),
        None => say!("protocol.undecided", name),
    };
    let explanation = current(model)?.explanation(property, &model.spec(), model.engine());
    let detail = explanation.filter(|_| failed.is_some()).unwrap_or_else(|| property.detail.clone());
    // The sentence below the caption may already give the detail, along with its cause.
    let is_repeated = loaded::EFFECTS
        .get()
        .ok()
        .and_then(|it| (it.sentence)(model))
        .unwrap_or_default()
        .contains(&property.detail);
    let mut text = match detail.strip_prefix(&property.detail) {
        Some(rest) if is_repeated => say!("caption.sentence", what = verdict + rest),
        _ => say!("protocol.with-detail", verdict, detail),
    };
    if let Some(cause) = cause {
        text = [&text, cause].join(" ");
    }
    Some(Caption { text, is_failure: failed.is_some() })
}
