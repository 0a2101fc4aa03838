//! The interaction logic of the Lab's first scene, `debris`: toggling faults, stepping and adding messages.
//! The learner earns a *tick* (a check mark) for each fault that they overcome.
//!
//! The run belongs to the session. If *Tools* is open, or was used to change the run, it is displayed like
//! any other scene.

pub(crate) mod gesture;
mod inquiry;
pub(crate) mod sentences;

use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::debris::harness::{self, Breaches, Clock};
use lightcone_course::scenes::debris::plan::{AddedMessage, Partition, Plan};
use lightcone_course::scenes::debris::run::{Run, fallacies, is_harness_run};
use lightcone_course::scenes::debris::{ID, SCENE};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Settings;
use lightcone_faults::ids::SECURE;

pub use self::gesture::{Input, Key, cursor_descriptions, input};
pub use self::inquiry::answer;
pub use self::sentences::{Caption, CaptionTarget};
use super::undo::{self, ChangeKind};
use crate::logic::hand_in::records;
use crate::logic::queries::subject::Subject;
use crate::state::lab::debris::{AnalysedRun, Gesture, LastAction};
pub use crate::state::lab::debris::{Answer, Inquiry};
use crate::state::stored::recorded_task::RecordedTask;
use crate::{Model, Msg, Pace, Panel, Selection};

/// The ID of the fault that adds an attacker, named after the assumption that the network is secure. It is
/// the only fault that lets the satellites' debris warning through.
const STAMPS: &str = "stamps";

pub(crate) fn study(model: &Model) -> Option<Arc<AnalysedRun>> {
    let has_tools = [Panel::Tools, Panel::Table, Panel::Measures].iter().any(|it| model.page.is_open(*it));
    if model.scene().id != ID || has_tools || model.is_guided() || !Subject::of(model).can_run() {
        return None;
    }
    let mut cached = model.debris.study.borrow_mut();
    if cached.as_ref().is_none_or(|it| !model.session.is_run_of(&it.run.spec)) {
        *cached = Run::of(model.spec()).map(|run| {
            let has_rescue = !run.is_saved() && run.rescue().is_some();
            Arc::new(AnalysedRun {
                is_rescued: run.is_rescued(),
                rescued_from: run.rescued_from(),
                has_rescue,
                run,
            })
        });
    }
    cached.clone()
}

/// Returns whether the Lab shows the debris scene's custom diagram and side card.
pub fn is_shown(model: &Model) -> bool {
    study(model).is_some()
}

pub(crate) fn last_action(model: &Model) -> Option<LastAction> {
    let (action, of) = model.debris.last.as_ref()?;
    Arc::ptr_eq(of, &study(model)?).then_some(*action)
}

fn note(model: &mut Model, action: LastAction) {
    model.debris.last = study(model).map(|study| (action, study));
}

/// Returns whether the complete run and its outcome are shown, rather than an intermediate step.
pub(crate) fn is_whole(model: &Model, run: &Run) -> bool {
    let is_stepping = last_action(model) == Some(LastAction::Stepped) && !undo::is_at_end(model);
    model.trace().len() >= run.events.len() && !is_stepping
}

/// Advances to the end of the run.
pub fn show_whole(model: &mut Model) {
    undo::run_to_end(model);
}

/// Handles the messages that have a special meaning in the debris scene, and returns any other message. A
/// step advances by one event, and toggling a fault or resetting shows the complete run.
pub(crate) fn intercept(model: &mut Model, msg: Msg) -> Option<Msg> {
    let is_special = matches!(msg, Msg::Assume(..) | Msg::Step | Msg::StepBack | Msg::Run | Msg::Reset);
    if !is_special {
        return Some(msg);
    }
    match (study(model), msg) {
        (Some(study), Msg::Assume(fault, is_held)) => flip(model, &study, &fault, is_held),
        (_, msg @ (Msg::Step | Msg::StepBack)) if let Some(inquiry) = Inquiry::of(model) => {
            follow_caption_button(model, inquiry.onward(if msg == Msg::Step { 1 } else { -1 }));
        }
        (Some(study), msg @ (Msg::Step | Msg::StepBack | Msg::Run)) => {
            if msg != Msg::StepBack && is_whole(model, &study.run) {
                model.update(Msg::Seek(0));
            }
            model.debris.gesture = Gesture::default();
            let events = model.trace().len();
            loop {
                let before = model.position();
                model.update(msg.clone());
                // The start and end of a partition are turns without an event.
                if msg == Msg::Run || model.position() == before || model.trace().len() != events {
                    break note(model, LastAction::Stepped);
                }
            }
        }
        (_, Msg::Reset) => {
            model.update(Msg::Reset);
            if is_shown(model) {
                choose_clock(model, None);
                set(model, Settings::default());
            }
        }
        (_, msg) => return Some(msg),
    }
    None
}

/// Loads `spec` and advances to its end, as a single undo step.
fn load(model: &mut Model, spec: &RunSpec) {
    (model.pace, model.effect, model.debris.gesture) = (Pace::Still, None, Gesture::default());
    (model.view.selection, model.view.second) = (Selection::Nothing, None);
    model.debris.last = None;
    model.session.cancel_rerun();
    if !model.session.is_run_of(spec) {
        model.change_run(ChangeKind::Edit, |model| model.load_run(spec));
    }
    show_whole(model);
}

fn set(model: &mut Model, settings: Settings) {
    let mut spec = RunSpec::of(&SCENE);
    if spec.set(settings).is_ok() {
        load(model, &spec);
    }
}

/// Returns the settings that the learner's changes should modify. These are normally the current run's. While
/// a failing clock test run is displayed, they are the settings saved beforehand.
fn own_settings(model: &Model) -> Settings {
    let spec = model.session.spec();
    if is_harness_run(spec) { &model.debris.own } else { spec.settings() }.clone()
}

fn set_plan(model: &mut Model, plan: &Plan) {
    set(model, plan.applied_to(&own_settings(model)));
}

fn flip(model: &mut Model, before: &AnalysedRun, fault: &str, is_held: bool) {
    let mut settings = own_settings(model);
    if before.rescued_from.is_some_and(|it| model.debris.ticks.contains(&it)) {
        settings = Plan::default().applied_to(&settings);
    }
    if SCENE.breaks.contains(&fault) == is_held {
        settings.assume.insert(fault.to_owned(), is_held);
    } else {
        settings.assume.remove(fault);
    }
    set(model, settings);
    if fault == SECURE {
        choose_clock(model, (!is_held).then_some(Clock::Vector));
    }
    if study(model).is_some_and(|now| sentences::verdict(&now) == sentences::verdict(before)) {
        note(model, LastAction::FlippedInVain);
    }
}

/// Adds the learner's extra message to the run. If it saves the satellite Draco from the debris, the active
/// fault's task may be marked as solved.
pub fn add(model: &mut Model, added: AddedMessage) {
    let Some(before) = study(model) else { return };
    set_plan(model, &before.run.plan_with(added));
    let has_earned =
        study(model).and_then(|it| it.rescued_from).is_some_and(|fault| solve(model, fault, None));
    note(model, if has_earned { LastAction::Earned } else { LastAction::Added });
}

/// Adds the network partition, or removes it if present.
pub fn toggle_partition(model: &mut Model) {
    let partition = (!has_partition(model)).then_some(Partition::FIRST);
    set_plan(model, &Plan { partition, ..Plan::of(&own_settings(model)) });
}

/// Returns whether the learner has added a partition.
pub fn has_partition(model: &Model) -> bool {
    study(model).is_some_and(|it| it.run.plan.partition.is_some())
}

/// Selects an event, or clears the selection. If the task is to find the timestamp that an attacker altered,
/// selecting the first event with a wrong vector solves it.
pub fn select(model: &mut Model, event: Option<EventId>) {
    (model.view.selection, model.view.second) = (event.map_or(Selection::Nothing, Selection::Event), None);
    if study(model).is_some_and(|it| asks_for_forgery(model, &it.run) && it.run.first_wrong_vector() == event)
    {
        solve(model, SECURE, event);
        choose_clock(model, Some(Clock::Vector));
        note(model, LastAction::FoundForgery);
    }
}

pub(crate) fn selected(model: &Model) -> Option<EventId> {
    match model.view.selection {
        Selection::Event(event) if event.index() < model.trace().len() => Some(event),
        _ => None,
    }
}

/// Returns the selected event, if it is the learner's guess at which timestamp an attacker altered. Unlike an
/// ordinary selection, a guess is only circled. It changes neither the causal highlighting nor the compared
/// events A and B.
pub(crate) fn guess(model: &Model, run: &Run) -> Option<EventId> {
    let is_found =
        last_action(model) == Some(LastAction::FoundForgery) && selected(model) == run.first_wrong_vector();
    selected(model).filter(|_| is_found || asks_for_forgery(model, run))
}

/// Returns the two events that the side panel compares, where they are labelled A and B.
pub(crate) fn pair(model: &Model, run: &Run) -> (EventId, EventId) {
    if let Some(pair) = Inquiry::of(model).and_then(|it| it.pair(run)) {
        return pair;
    }
    let first = model.view.second.filter(|it| it.index() < run.events.len()).unwrap_or(run.sighting);
    let other = if first == run.meeting { run.sighting } else { run.meeting };
    (
        first,
        selected(model).filter(|_| guess(model, run).is_none()).filter(|it| *it != first).unwrap_or(other),
    )
}

/// Returns whether the learner's task is to find the altered timestamp. If so, the diagram does not reveal
/// it.
pub(crate) fn asks_for_forgery(model: &Model, run: &Run) -> bool {
    run.faults() == [SECURE]
        && run.is_saved()
        && run.first_wrong_vector().is_some()
        && last_action(model) != Some(LastAction::FoundForgery)
}

/// Returns the clock whose timestamps are shown, if any.
pub fn clock(model: &Model) -> Option<Clock> {
    Clock::ALL.into_iter().find(|it| it.id() == model.view.clock && model.view.overlays.contains(&STAMPS))
}

/// Shows the timestamps of `clock`, or hides timestamps if it is `None`.
pub fn choose_clock(model: &mut Model, clock: Option<Clock>) {
    model.view.show_overlay(STAMPS, clock.is_some());
    clock.map_or(SCENE.clock, Clock::id).clone_into(&mut model.view.clock);
}

/// Opens the first test run in which `clock` violates one of its properties. Advances to the two events that
/// show the violation, and selects them.
pub fn open_counterexample(model: &mut Model, clock: Clock, breaches: Breaches, has_attacker: bool) {
    model.debris.own = own_settings(model);
    load(model, &harness::spec(breaches.seed, has_attacker));
    model.update(Msg::GoTo(breaches.pair.0.max(breaches.pair.1)));
    choose_clock(model, Some(clock));
    (model.view.second, model.view.selection) = (Some(breaches.pair.0), Selection::Event(breaches.pair.1));
}

/// Returns whether the attacker fault is enabled.
pub fn has_attacker(model: &Model) -> bool {
    study(model).is_some_and(|it| it.run.faults().contains(&SECURE))
}

/// Returns the ID of the next network fault whose task is unsolved. The attacker fault comes last, because
/// its task requires understanding clocks.
pub(crate) fn next_fault(model: &Model) -> Option<&'static str> {
    task_faults().find(|it| !model.debris.ticks.contains(it))
}

/// Returns the faults of the eight tasks, in the order in which the tasks are numbered and offered.
pub(crate) fn task_faults() -> impl Iterator<Item = &'static str> {
    fallacies().filter(|it| *it != SECURE).chain([SECURE])
}

/// Handles a click on the button in the diagram's caption. `OwnRun` restores the learner's run. Every other
/// target loads a fresh run with at most one fault, and without added messages or a partition.
pub fn follow_caption_button(model: &mut Model, to: CaptionTarget) {
    let (fault, clock) = match to {
        CaptionTarget::OwnRun => return set(model, own_settings(model)),
        CaptionTarget::Inquiry(inquiry) => (inquiry.fault(), Some(inquiry.clock)),
        CaptionTarget::FirstFault | CaptionTarget::NextFault => {
            (next_fault(model), (next_fault(model) == Some(SECURE)).then_some(Clock::Vector))
        }
        CaptionTarget::Harness => (None, None),
    };
    let mut settings = Settings::default();
    settings.assume.extend(fault.map(|fault| (fault.to_owned(), false)));
    set(model, settings);
    choose_clock(model, clock);
    if let CaptionTarget::Inquiry(inquiry) = to {
        note(model, LastAction::Inquired(inquiry));
    }
}

/// Records the current run as the solution of the task for `fault`, and ticks it. Returns whether the tick is new.
///
/// The evidence is recorded even if the tick exists, because older releases stored ticks without evidence.
fn solve(model: &mut Model, fault: &'static str, event: Option<EventId>) -> bool {
    let (task, evidence) = (RecordedTask::Lab(fault), records::of_lab(&model.spec(), event));
    model.debris.records.retain(|(known, _)| *known != task);
    model.debris.records.push((task, evidence));
    tick(model, fault)
}

/// Returns the tasks that the learner has solved since the page was loaded, each with its evidence. Opening a
/// link to a solved run adds nothing.
pub fn solved_tasks(model: &Model) -> &[(RecordedTask, String)] {
    &model.debris.records
}

/// Marks `fault` as overcome. Returns whether it was not marked before.
fn tick(model: &mut Model, fault: &'static str) -> bool {
    let is_new = !model.debris.ticks.contains(&fault);
    model.debris.ticks.extend(is_new.then_some(fault));
    is_new
}

/// Returns the IDs of the faults that the learner has overcome.
pub fn ticks(model: &Model) -> &[&'static str] {
    &model.debris.ticks
}

/// Marks faults as overcome from a stored, space-separated list of fault IDs.
pub fn restore_ticks(model: &mut Model, stored: &str) {
    for fault in fallacies().filter(|id| stored.split_whitespace().any(|it| it == *id)) {
        tick(model, fault);
    }
}
