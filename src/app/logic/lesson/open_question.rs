//! Keeps a first answer a prediction, by watching the run while a question is unanswered.
//!
//! In a lesson, the run cannot be changed or played past the question, and a picture that hides something cannot be
//! exchanged for another. Lecture mode and the step's Lab view allow both, and the first answer is then recorded as shown.

use lightcone_course::lesson::{ShownRun, Task, syllabus};
use lightcone_engine::base::TrueTime;
use lightcone_words::say;

use super::frame::{self, REVEAL_DURATION};
use super::hidden_facts::{HidingPicture, restore_picture};
use super::{Phase, Stop};
use crate::logic::lesson::step_view;
use crate::logic::queries;
use crate::logic::queries::subject::Subject;
use crate::state::msg::view::Comparing;
use crate::state::stored::evidence::SHOWN;
use crate::{LessonMsg, Model, Msg, Pace, Panel, Selection};

/// Returns the run and view settings of the current step, if it is a question that awaits its answer.
fn question(model: &Model) -> Option<&ShownRun> {
    let guide = model.guide();
    let is_open = guide.phase == Phase::Asked && guide.asks() && matches!(guide.task(), Task::Question(_));
    let is_watched = guide.watch.is_opened && Subject::of(model).has_steps();
    let shown = model.present_run().filter(|_| is_open && is_watched)?;
    // An embedded link runs in the lesson's layout, but shows no step.
    (shown.spec.scene.id == model.scene().id && guide.is_shown == model.is_guided()).then_some(shown)
}

fn stop(model: &Model) -> Option<Stop> {
    let shown = question(model)?;
    *model.guide().watch.stop.get_or_init(|| Stop::of_question(shown))
}

fn shows_own_run(model: &Model) -> bool {
    question(model).is_some_and(|it| model.session.is_run_of(it.before.as_ref().unwrap_or(&it.spec)))
}

/// Returns whether the run may be neither changed nor played past the current question.
pub fn is_locked(model: &Model) -> bool {
    model.guide().is_shown && !is_lecture(model) && question(model).is_some()
}

/// Returns whether the step offers no other view of its run, because its own picture hides something.
pub fn withholds_views(model: &Model) -> bool {
    model.guide().is_shown && !is_lecture(model) && HidingPicture::of(model).is_some()
}

/// Returns whether even a screen reader must not list the run's events, because the picture hides them on purpose.
pub fn withholds_events(model: &Model) -> bool {
    withholds_views(model) && HidingPicture::of(model).is_some_and(HidingPicture::conceals_events)
}

/// Returns whether a link to the run must not be offered. It would open without the lesson, where the question's result
/// and the facts that its picture hides could be seen without being recorded as shown.
pub fn withholds_run(model: &Model) -> bool {
    let (guide, id) = (model.guide(), model.lesson_id());
    let step = guide.lesson(id).and_then(|lesson| lesson.steps.get(guide.step));
    let is_introduced = guide.is_in_beats() && step.is_some_and(|step| !step.text.choices.is_empty());
    let is_asked = is_introduced || question(model).is_some();
    withholds_views(model)
        || is_asked && guide.progress.awaits_first_answer(id, guide.step)
        || is_locked(model)
}

/// Returns the number of recorded turns that playback may reach.
pub fn reachable_turns(model: &Model) -> u64 {
    let limit = (is_locked(model) && shows_own_run(model)).then(|| stop(model)).flatten();
    model.trace().kept_turns().min(limit.map_or(u64::MAX, |stop| stop.at.turn.max(model.position().turn)))
}

/// Returns whether the model is in lecture mode.
pub fn is_lecture(model: &Model) -> bool {
    model.guide().is_lecture
}

/// Enters or leaves lecture mode.
pub fn set_lecture(model: &mut Model, is_lecture: bool) {
    model.lesson.set_lecture(is_lecture);
}

/// Returns whether the current step is a question whose first answer has yet to be recorded.
pub fn is_at_stake(model: &Model) -> bool {
    let guide = model.guide();
    guide.asks() && guide.progress.awaits_first_answer(model.lesson_id(), guide.step)
}

/// Returns whether playback in the Lab would cost the learner their first answer.
pub(crate) fn is_at_stake_in_lab(model: &Model) -> bool {
    !model.guide().is_shown && question(model).is_some() && is_at_stake(model)
}

/// Returns the short note beside an unanswered question that says whether its answer counts as the first try.
pub fn note(model: &Model) -> Option<&'static str> {
    let guide = model.guide();
    if !guide.asks() || guide.phase == Phase::Answered {
        None
    } else if guide.progress.first_answer(model.lesson_id(), guide.step_id()) == SHOWN {
        Some(say!("first-try.shown"))
    } else if !is_at_stake(model) && !guide.watch.is_first_try {
        Some(say!("first-try.used"))
    } else if model.lesson_id() == syllabus::ENDING.id {
        Some(say!("ending.first-counts"))
    } else {
        Some(say!("first-try.counts"))
    }
}

/// Returns the warning for the Lab view of an unanswered question.
pub fn lab_warning(model: &Model) -> Option<&'static str> {
    let guide = model.guide();
    if is_at_stake_in_lab(model) {
        return Some(say!("first-try.lab"));
    }
    let is_shown = guide.progress.first_answer(model.lesson_id(), guide.step_id()) == SHOWN;
    (is_shown && !guide.is_shown && question(model).is_some()).then(|| say!("first-try.lab-shown"))
}

/// Handles the messages that would pass the question or change its run. Returns any other message.
pub(crate) fn intercept(model: &mut Model, msg: Msg) -> Option<Msg> {
    if matches!(msg, Msg::Open(_)) {
        model.lesson.watch_mut().is_opened = false;
    }
    if matches!(msg, Msg::Guide(LessonMsg::Show(false))) && withholds_views(model) {
        // The lesson has no inspector, so the learner cannot know that the Lab would open with it.
        model.page.set(Panel::Inspector, false);
    }
    let is_change =
        matches!(msg, Msg::Assume(..) | Msg::Dial(..) | Msg::Preset(..) | Msg::Seed(_) | Msg::Reset);
    if is_change && model.guide().is_in_beats() {
        // These messages end the step's introduction, and then apply to its question.
        super::flow::reopen_without_animation(model);
    }
    let Some(stop) = is_locked(model).then(|| stop(model)).flatten() else { return Some(msg) };
    // A host page or one of the step's controls may have changed the run. `check` limits such a run by time.
    let is_own = shows_own_run(model);
    let has_arrived = model.position() >= stop.at;
    match msg {
        Msg::Run if is_own => {
            let start = model.guide().frame.map_or(TrueTime::ZERO, |(start, _)| start.min(stop.now));
            let from = if has_arrived { start } else { model.shown_now().max(start) };
            frame::play_whole(model, from, stop, REVEAL_DURATION);
            model.session.rest_at(stop.now);
        }
        Msg::Step if is_own && has_arrived => return_to(model, stop),
        Msg::Seek(turn) if is_own && turn == stop.at.turn => {
            return_to(model, stop);
            return None;
        }
        Msg::Seek(turn) if is_own && turn > stop.at.turn => return_to(model, stop),
        Msg::ToEnd => return_to(model, stop),
        Msg::Reset if is_own => return Some(Msg::Seek(0)),
        Msg::Reset => return Some(Msg::Guide(LessonMsg::Again)),
        _ if changes_question(model, &msg) => {}
        _ => return Some(msg),
    }
    ask_for_answer(model);
    None
}

/// Returns whether `msg` shows another run or perspective than the question's, in a way that the step does not offer.
fn changes_question(model: &Model, msg: &Msg) -> bool {
    match msg {
        Msg::Assume(name, _) | Msg::Dial(name, _) => {
            let is_dragged = model.draggable().is_some_and(|(_, dial)| dial == *name);
            !is_dragged && !step_view::step(model).is_some_and(|step| step.controls.contains(name))
        }
        Msg::ViewAs(_) => question(model).is_some_and(|shown| shown.picture.view_as.is_some()),
        Msg::Act(_) | Msg::DeliverNow(_) | Msg::Choose(_) | Msg::Preset(..) | Msg::Seed(_) => true,
        Msg::Order(..) | Msg::Branch(..) | Msg::Compare(Comparing::With(_)) => true,
        _ => false,
    }
}

/// Checks what is on screen after the model has changed. If that reveals the result of an unanswered question,
/// or a fact that its picture hides, returns to the question or records the first answer as shown.
pub fn check(model: &mut Model) {
    if withholds_views(model) && HidingPicture::of(model).is_some_and(|it| it.is_replaced(model)) {
        restore_picture(model);
    }
    let guide = model.guide();
    // Page Down in lecture mode reveals the result before the step is marked as answered.
    let is_revealing = guide.phase == Phase::Playing && guide.chosen.is_none();
    if is_locked(model) {
        if let Some(stop) = stop(model).filter(|stop| is_past(model, *stop)) {
            return_to(model, stop);
            model.view.selection = Selection::Nothing;
            ask_for_answer(model);
        }
    } else if (is_revealing || question(model).is_some()) && is_at_stake(model) {
        let seen = (model.position(), model.shown_now(), shows_own_run(model), model.view.view_as);
        let has_changed = model.lesson.watch_mut().seen.replace(seen).is_some_and(|before| before != seen);
        if is_revealing || shows_hidden_fact(model) || has_changed && shows_result(model) {
            let (lesson, step) = (model.lesson_id(), model.guide().step_id().to_owned());
            model.lesson.progress_mut().set_first_answer(lesson, &step, SHOWN);
        }
    }
}

fn is_past(model: &Model, stop: Stop) -> bool {
    let is_later = model.shown_now() > stop.now;
    match &model.pace {
        _ if !shows_own_run(model) => is_later,
        Pace::Planned(playing) if playing.to() <= stop.at => false,
        // A run that has ended may be displayed at its time limit.
        _ => model.position() > stop.at || is_later && model.engine().ended().is_none(),
    }
}

fn shows_hidden_fact(model: &Model) -> bool {
    HidingPicture::of(model).is_some_and(|picture| {
        // Before the first turn there are no events to reveal.
        (model.position().turn > 0 || picture.conceals_state())
            && (picture.is_replaced(model) || picture.is_extended_by_lab(model))
    })
}

fn shows_result(model: &Model) -> bool {
    let Some(shown) = question(model) else { return false };
    // Such a question is about another run, so its result may come at any time.
    let is_other_run = shown.before.is_some() && !shows_own_run(model);
    is_other_run && model.position().turn > 0 || stop(model).is_some_and(|stop| is_past(model, stop))
}

fn return_to(model: &mut Model, stop: Stop) {
    model.pace = Pace::Still;
    if shows_own_run(model) {
        model.seek(stop.at);
    } else {
        model.run_up_to(stop.now);
    }
    model.session.rest_at(stop.now);
    model.announce(queries::last_turn(model));
    model.follow_chart();
}

fn ask_for_answer(model: &mut Model) {
    model.caveat = say!("first-try.answer-first").to_owned();
    model.announce(model.caveat.clone());
}

impl Model {
    /// Returns whether a lesson step is shown and not yet answered.
    pub fn is_asking(&self) -> bool {
        let is_open = self.guide().is_shown && self.guide().phase != Phase::Answered;
        is_open && !self.guide().is_in_beats() && Subject::of(self).has_steps() && !self.shows_search_result()
    }
}
