//! A step that asks a question while the run is paused. Answering plays the run to the deciding event, and
//! then shows the verdict.
//!
//! If the step has neither answers nor a button, the run plays immediately.

use lightcone_course::lesson::{Task, Until};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Position;

use super::kind::{Entry, Kind};
use crate::logic::lesson::Stop;
use crate::{Model, Pace, Phase};

/// Maximum duration of the playback before a question is asked.
const INTRO: Duration = Duration::secs(4);

pub(super) struct Question;

impl Kind for Question {
    fn enter(&self, model: &mut Model, _: Entry) {
        let Some(shown) = model.stage_own_run() else { return };
        let asked = || Stop::of_question(&shown);
        if let Some(before) = &shown.before {
            model.stage(before);
            if let Some(asked) = asked() {
                model.seek_to_stop(asked);
                model.session.rest_at(asked.now);
            }
        } else if !model.guide().asks() && shown.controls.button.is_none() {
            return model.play_on(shown.picture.window.map_or(TrueTime::ZERO, |(from, _)| from));
        } else if let Some(asked) = asked() {
            model.play(TrueTime::ZERO, asked, INTRO);
            model.session.rest_at(asked.now);
        } else {
            model.seek(Position::default());
        }
        model.announce_heading();
    }

    /// Advances the changed run to the lesson step's stopping point, since the change may have moved that
    /// point later.
    fn run_changed(&self, model: &mut Model) {
        let guide = model.guide();
        let is_free =
            guide.is_shown && guide.phase == Phase::Answered && matches!(guide.task(), Task::Question(_));
        let Some(shown) = model.present_run().filter(|_| is_free && !model.shows_search_result()) else {
            return;
        };
        if matches!(shown.until, Until::End) {
            model.session.rest_at(TrueTime::ZERO);
            model.wind(|run| while run.step().is_ok() {});
        } else if !(shown.controls.flips.is_empty() && shown.controls.settings.is_empty())
            && let Some(reached) = shown.until.reach(&model.spec())
            && model.position().turn < reached.engine.turns()
        {
            model.seek_to_stop(Stop::of(&reached));
        }
    }
}

/// Plays the step's run, or that of the chosen answer, to the deciding event.
pub(super) fn run(model: &mut Model) {
    if model.guide().chosen.is_some() {
        // Record the answer now, since the learner may leave or reload during playback.
        model.record_answer();
        model.lesson.note_done(model.lesson_id());
    }
    let Some(step) = model.guide().present() else { return };
    let Some(mut shown) = step.run.clone() else { return model.answered() };
    let answer = model.guide().chosen.or(model.guide().right_choice());
    if let Some(tried) = answer.and_then(|nth| step.task.question()?.run_of_answer(&shown, nth)) {
        shown = tried;
        model.lesson.override_run(shown.clone());
        model.lesson.set_frame(model.framing(&shown));
    } else if model.lesson.target().is_none() {
        // In the Lab the step may never have been entered.
        model.lesson.find_target(&shown);
    }
    let from = model.shown_now();
    model.pace = Pace::Still;
    model.stage(&shown.spec);
    let is_unveiled = model.guide().asks() && shown.picture.view_as.is_some();
    if is_unveiled {
        model.view.view_as = crate::ViewAs::Outside;
    }
    if shown.before.is_some() {
        return model.play_on(shown.picture.window.map_or(TrueTime::ZERO, |(from, _)| from));
    }
    if is_unveiled && shown.asked_at.as_ref() == Some(&shown.until) {
        // Everything has already happened, unseen by the node, so replay from the start.
        return model.play_on(shown.picture.window.map_or(TrueTime::ZERO, |(from, _)| from));
    }
    let is_behind =
        model.guide().phase != Phase::Asked || model.lesson.target().is_some_and(|target| from >= target.now);
    if is_behind {
        let asked = Stop::of_question(&shown).map_or(TrueTime::ZERO, |asked| asked.now);
        return model.play_on(asked);
    }
    model.play_on(from);
}
