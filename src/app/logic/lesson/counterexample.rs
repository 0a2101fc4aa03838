//! Temporarily replaces a step's run with a counterexample from a search, and navigates its narration.

use lightcone_course::lesson::{PictureSpec, ShownRun, Until};
use lightcone_course::scenes::{Claim, RunSpec, every_order};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Position, Settings, Tape};
use lightcone_words::say;

use super::{Phase, Stop, Told};
use crate::logic::lab::continued;
use crate::logic::lesson::step_view;
use crate::logic::queries;
use crate::logic::queries::subject::Subject;
use crate::state::lesson::Interrupted;
use crate::state::msg::lesson::LessonMsg;
use crate::state::sandbox::debugger::Debugger;
use crate::state::titles;
use crate::state::view::{Axis, Selection};
use crate::{Counterexample, Model, Msg, Pace};

impl Model {
    /// Returns the narrated counterexample on screen, if any. Programs tested with a client workload always
    /// give `None`, because their failures are drawn without narration.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        // A step may script a traitor's behaviour with the same acts that a search uses.
        let is_staged = || {
            let last = self.engine().tape().actions().last();
            last.is_some_and(|it| it.act.is_treason())
                && self.lesson.id().is_some()
                && Subject::of(self).has_steps()
                && !self.shows_search_result()
        };
        self.workload().is_none().then(|| self.session.counterexample()).flatten().filter(|_| !is_staged())
    }

    /// Returns the time range that the diagram shows. The lesson step's range has priority. Otherwise, a
    /// counterexample's range applies until playback passes the end of that counterexample.
    pub(crate) fn frame(&self) -> Option<(TrueTime, TrueTime)> {
        let narrated = || self.counterexample().filter(|it| self.position().turn <= it.end.turn)?.frame();
        self.guide()
            .frame
            .filter(|_| self.guide().is_shown)
            .or_else(narrated)
            .or_else(|| continued::frame(self))
    }

    /// Returns whether a search result is shown in place of the step's run.
    pub fn shows_search_result(&self) -> bool {
        self.lesson.interrupted().is_some()
    }

    /// Returns whether the run on screen is a counterexample that solves the step's search task.
    pub fn has_solved_search(&self) -> bool {
        self.lesson.interrupted().is_some_and(|it| it.solves_task)
    }

    /// Shows a run that violates `claim`. If the run belongs to a built-in scene and has a narration, it
    /// opens at the first sentence. Any other run, including that of a sandbox program, opens at its end.
    pub fn show_counterexample(&mut self, run: &RunSpec, claim: &'static Claim) {
        if Subject::of(self).scene().is_none_or(|scene| scene.id != run.scene.id) {
            return;
        }
        super::replay::finish(self);
        self.finish_rerun();
        self.session.rest_at(TrueTime::ZERO);
        self.lesson.end_quiz(&mut self.view);
        self.leave_counterexample();
        let is_guided = self.guide().is_shown;
        if is_guided && self.guide().phase == Phase::Playing {
            self.arrive_at_answer();
        }
        let shown = self.present_run().filter(|_| is_guided).cloned();
        self.lesson.interrupt(self.searched_run(), self.position(), self.view.clone(), run.clone());
        let Some(end) = self.show_until_violation(run, [claim].into_iter()) else { return };
        self.session.set_ghost(None);
        self.view.cut = None;
        self.debugger = Debugger::default();
        self.session.mark_as_search_result();
        let found = self.counterexample().cloned();
        if let Some(found) = &found {
            found.fit(&mut self.view, self.session.trace());
        }
        let narrated = found.as_ref().and_then(Counterexample::frame);
        let window = shown.as_ref().and_then(|it| it.picture.window);
        let keeps_start = every_order::of(run.scene).is_some() && self.view.axis == Axis::TrueTime;
        let from = window.filter(|_| keeps_start).map_or(TrueTime::ZERO, |(from, _)| from.min(end));
        self.lesson.set_frame(narrated.or(Some((from, end + Duration((end.since(from).0 / 14).max(1))))));
        self.caveat.clear();
        self.announce(queries::last_turn(self));
        if let Some(shown) = shown {
            // The step's filters and highlights apply only to its own run.
            let PictureSpec { clock, hides_proof, .. } = shown.picture;
            let picture = PictureSpec { clock, hides_proof, ..shown.picture.for_another_run() };
            let until = Until::Claim { claim: claim.id, holds: false };
            self.lesson.override_run(ShownRun { spec: run.clone(), until, picture, ..shown });
            self.describe_counterexample(claim, narrated.is_some());
        }
        match found.and_then(|it| it.story.len().checked_sub(1)) {
            Some(failure) => self.go_to_story(failure),
            None => self.go_to_sentence(0),
        }
        self.sync_compared_runs();
    }

    /// Replaces the lesson step's text with a description of the counterexample. If finding this
    /// counterexample solves the step, shows the step's answer instead.
    fn describe_counterexample(&mut self, claim: &Claim, is_narrated: bool) {
        if self.step_kind().accept_counterexample(self) {
            return;
        }
        let what = match every_order::explain(self.scene(), self.trace()) {
            Some(why) => why,
            None if is_narrated => say!("orders.shown-told", claim = titles::claim(self.scene().id, claim)),
            None => say!("orders.shown-event").to_owned(),
        };
        let axis = match self.view.axis {
            _ if every_order::of(self.scene()).is_none() => "",
            Axis::TrueTime => say!("orders.shown-in-time"),
            _ => say!("orders.shown-says"),
        };
        let (result, answer) = (say!("orders.shown").to_owned(), format!("<p>{what} {axis}</p>"));
        self.lesson.replace_texts(Told { result, answer, ..Told::default() });
    }

    /// Shows the failing interleaving found by an exhaustive search.
    pub(crate) fn show_order(&mut self, settings: Settings, tape: Tape) {
        let Some(claim) = step_view::search(self).and_then(|searched| searched.claim.claim()) else { return };
        let mut run = self.spec();
        run.tape = tape;
        if run.set(settings).is_ok() {
            self.show_counterexample(&run, claim);
        }
    }

    /// Seeks to sentence `nth` (zero-based) of the counterexample's narration.
    pub(crate) fn go_to_sentence(&mut self, nth: usize) {
        let Some(found) = self.counterexample() else { return };
        let main = found.story.iter().enumerate().filter(|(_, it)| it.1.is_main).nth(nth);
        match (main, found.sentences.get(nth).cloned()) {
            (Some((place, _)), _) => self.go_to_story(place),
            (None, Some((at, text))) => self.seek_to_sentence(at, text, Selection::Nothing),
            (None, None) => {}
        }
    }

    /// Seeks to the sentence with this index in a program's full narration, and selects its event.
    pub(crate) fn go_to_story(&mut self, index: usize) {
        if let Some((at, sentence)) = self.counterexample().and_then(|it| it.story.get(index)).cloned() {
            self.seek_to_sentence(at, sentence.text, Selection::Event(sentence.event));
            self.session.choose_sentence(index);
        }
    }

    fn seek_to_sentence(&mut self, at: Position, text: String, selection: Selection) {
        self.pace = Pace::Still;
        self.session.rest_at(TrueTime::ZERO);
        self.seek(at);
        self.view.selection = selection;
        self.announce(text);
    }

    /// Returns the run whose settings a new counterexample search should use. This is normally the current
    /// run. While a counterexample is displayed, it is the run that was shown before.
    pub(crate) fn searched_run(&self) -> RunSpec {
        self.interrupted().map_or_else(|| self.spec(), |it| it.run.clone())
    }

    /// Returns the state that was saved when the displayed counterexample was opened. Returns `None` if the
    /// run has since changed in anything but its recorded interventions.
    fn interrupted(&self) -> Option<&Interrupted> {
        self.lesson.interrupted().filter(|it| {
            let mut shown = it.by.clone();
            shown.tape = self.engine().tape().clone();
            self.session.is_run_of(&shown)
        })
    }

    /// Closes the counterexample if `msg` comes from a button or setting of the lesson step. Those controls
    /// must act on the step's original run.
    pub(crate) fn leave_counterexample_for(&mut self, msg: &Msg) {
        let is_button = matches!(msg, Msg::Guide(LessonMsg::Commit | LessonMsg::Again | LessonMsg::Cell(_)));
        if is_button || matches!(msg, Msg::Assume(..) | Msg::Dial(..) | Msg::Preset(..)) {
            self.leave_counterexample();
        }
    }

    /// Closes the counterexample and restores the step's run, view and text. In the Lab, the counterexample
    /// stays on screen.
    pub fn leave_counterexample(&mut self) {
        let is_shown = self.guide().is_shown && self.interrupted().is_some();
        if !is_shown && self.interrupted().is_some() {
            return;
        }
        if let Some(before) = self.lesson.resume().filter(|_| is_shown) {
            self.pace = Pace::Still;
            self.stage(&before.run);
            self.seek_to_stop(Stop { at: before.at, ..Stop::default() });
            self.view = before.view;
        }
    }
}
