//! Handles lesson messages, and implements what all step kinds share: loading the run, playing it and showing
//! the answer.

pub(super) mod visits;

use std::sync::Arc;

use lightcone_analysis::Frontier;
use lightcone_course::lesson::{Along, Lesson, ShownRun, Task};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{EventId, NodeId, TrueTime};

use super::beats;
use super::frame::{self, REVEAL_DURATION};
use super::kinds::kind::Entry;
use super::{Phase, Progress, Stop, pacing, tidying};
use crate::logic::lab::continued;
use crate::logic::queries;
use crate::state::msg::lesson::LessonMsg;
use crate::state::view::{self, Axis, Selection, Sight, ViewAs};
use crate::{Dialog, Link, Model, Pace, Panel};

impl Model {
    /// Restores the progress saved during earlier visits.
    pub fn remember(&mut self, progress: Progress) {
        self.lesson.remember(progress);
    }

    /// Starts a lesson that has been loaded. Opens `step`, or resumes where the learner left off if `step` is
    /// `None`.
    pub fn begin_lesson(&mut self, lesson: Lesson, step: Option<usize>) {
        // The file may have been requested before the protocol was opened.
        if self.features().is_standalone {
            return;
        }
        let is_named = step.is_some();
        let step = self.lesson.begin(lesson, step);
        if self.guide().is_shown || is_named && self.guide().is_protocol() {
            beats::open_step(self, step);
            self.follow_chart();
            self.step_kind().updated(self);
        } else {
            self.match_step_and_scene(is_named);
            self.lesson.watch_mut().is_opened = is_named;
            super::lab::open_run_of_lesson(self, is_named);
        }
    }

    pub(crate) fn update_lesson(&mut self, what: LessonMsg) {
        match what {
            LessonMsg::Show(is_shown) => {
                if is_shown && self.features().is_standalone {
                    self.open_lesson(self.lesson_id());
                }
                self.page.end_embedding();
                if is_shown {
                    tidying::close_covering_panels(self);
                }
                let is_left = !is_shown && self.guide().is_shown;
                if is_left {
                    continued::leave_step(self);
                }
                if self.lesson.show(is_shown) {
                    beats::open_step(self, self.guide().step);
                }
                if is_left && continued::pictures_step(self) {
                    // The step's status message refers to buttons that the Lab does not show.
                    self.announce(queries::last_turn(self));
                }
            }
            LessonMsg::Calm(is_calm) => self.lesson.set_calm(is_calm),
            LessonMsg::Step(step) if step == self.guide().step && !self.guide().is_in_beats() => {
                self.enter(step);
            }
            LessonMsg::Step(step) => beats::open_step(self, step),
            LessonMsg::Beat(msg) => beats::update(self, msg),
            LessonMsg::Visit(step) => self.visit(step),
            LessonMsg::Choose(nth) => choose(self, nth),
            LessonMsg::Commit => self.step_kind().commit(self),
            LessonMsg::Correct => correct(self),
            LessonMsg::SkipWrong => skip_wrong(self),
            LessonMsg::Advance => self.advance_lecture(),
            LessonMsg::Pick(event) if !self.guide().is_picked() || self.guide().phase != Phase::Asked => {
                if self.picks().contains(&Some(event)) {
                    self.view.selection = Selection::Event(event);
                }
            }
            LessonMsg::Pick(_) if pacing::is_question_pending(self) => pacing::finish_playback(self),
            LessonMsg::Pick(event) => {
                let picks = self.picks();
                if let Some(nth) = picks.iter().position(|pick| *pick == Some(event)) {
                    choose(self, nth);
                    self.step_kind().commit(self);
                }
            }
            LessonMsg::Again => self.step_kind().replay(self),
            LessonMsg::Cell(cell) => self.show_cell(cell),
            LessonMsg::Sentence(nth) => self.go_to_sentence(nth),
            LessonMsg::Story(place) => self.go_to_story(place),
            LessonMsg::Look(_) if self.guide().phase == Phase::Playing => {}
            LessonMsg::Look(instant) => {
                self.pace = Pace::Still;
                self.session.rest_at(TrueTime::ZERO);
                self.run_up_to(instant);
            }
        }
    }

    /// Returns whether all of the lesson's questions are answered, so that there are no answers left to
    /// spoil.
    pub fn is_answered(&self) -> bool {
        self.lesson.is_answered(self.lesson_id())
    }

    /// Returns the event for each choice of a question that is answered by tapping the diagram. An entry is
    /// `None` if its event has not happened yet. After a wrong answer, all entries but the correct one are
    /// `None`.
    pub fn picks(&self) -> Vec<Option<EventId>> {
        let guide = self.guide();
        let is_marked = guide.phase == Phase::Answered && guide.wrong_choice().is_some() && guide.is_picked();
        if guide.phase != Phase::Asked && !is_marked {
            return Vec::new();
        }
        let find = |(nth, pick): (usize, &lightcone_course::lesson::Pick)| {
            pick.find(self.trace()).filter(|_| !is_marked || Some(nth) == guide.right_choice())
        };
        guide.task().picks().iter().enumerate().map(find).collect()
    }

    /// Returns the event that can be dragged along its lane, and the name of the dial that the drag adjusts.
    pub fn draggable(&self) -> Option<(EventId, String)> {
        let (pick, dial) = self.present_run()?.controls.drag.as_ref()?;
        Some((pick.find(self.trace())?, dial.clone()))
    }

    /// Returns the current step's run, if the step defines its own.
    pub fn present_run(&self) -> Option<&ShownRun> {
        self.guide().present_run()
    }

    /// Returns the run being displayed. A step that defines none inherits those of the
    /// previous step.
    pub fn pictured_run(&self) -> Option<&ShownRun> {
        self.guide().pictured_run()
    }

    /// Returns the task that belongs to [`Model::pictured_run`]. It may be an earlier step's.
    pub fn pictured_task(&self) -> &Task {
        self.guide().pictured_task()
    }

    /// Makes the next step that is entered resume from the run and position in `link`.
    pub fn play_from(&mut self, link: &str) {
        match Link::parse(link) {
            Ok(link) => self.lesson.play_from(link.spec, link.position),
            Err(bad) => self.dialog = Some(Dialog::BadLink(bad.to_string())),
        }
    }

    /// Returns whether the next lesson step to open will start from a run and position stored in a link.
    pub fn is_to_play_from(&self) -> bool {
        self.lesson.has_played()
    }

    /// Enters a step in its initial, unanswered state.
    pub(super) fn enter(&mut self, step: usize) {
        let Some(lesson) = self.guide().lesson(self.lesson_id()) else { return };
        let step = step.min(lesson.steps.len().saturating_sub(1));
        // A protocol's task has a session of its own.
        if lesson.steps.get(step).is_none_or(|it| it.task.protocol().is_none()) {
            self.switch_scene(self.scene_of_step(step));
        }
        let played = self.lesson.take_played(self.scene().id);
        let is_next = step == self.guide().step + 1 && self.guide().phase == Phase::Answered;
        self.lesson.enter(self.lesson_id(), step);
        self.lesson.watch_mut().is_opened = true;
        self.lesson.visits_mut().is_resumed = false;
        if self.guide().is_shown {
            tidying::close_covering_panels(self);
        }
        Arc::clone(self.lesson.kind()).enter(self, Entry::new(played, is_next));
    }

    /// Advances lecture mode by revealing the step's answer, or by going to the next step if it is already
    /// revealed.
    fn advance_lecture(&mut self) {
        if self.guide().is_refuted() && self.guide().is_right_run_due() {
            // Page Down does not count as an answer, so show the correct answer's run without recording it.
            reopen_without_animation(self);
        }
        let (phase, next) = (self.guide().phase, self.guide().step + 1);
        if phase == Phase::Playing {
            self.pace = Pace::Still;
            return self.arrive_at_answer();
        }
        let is_revealed = phase == Phase::Asked && self.step_kind().reveal(self);
        if !is_revealed && self.guide().lesson(self.lesson_id()).is_some_and(|it| next < it.steps.len()) {
            beats::open_step(self, next);
        }
    }

    /// Returns whether an answer is selected, or the step has no answers to choose from.
    pub(super) fn is_chosen(&self) -> bool {
        !self.guide().asks() || self.guide().chosen.is_some()
    }

    /// Loads the current lesson step's run and view settings with [`Model::set_stage`], and returns them.
    /// Returns `None` if the step defines none of its own.
    pub(super) fn stage_own_run(&mut self) -> Option<ShownRun> {
        let shown = self.present_run()?.clone();
        self.set_stage(&shown, true);
        Some(shown)
    }

    /// Sets up the diagram from a lesson step's run. Loads the run, finds where
    /// it should stop, and sets the time range. `asks` tells [`Model::apply_picture`] whether the step's
    /// question is still unanswered.
    pub(super) fn set_stage(&mut self, shown: &ShownRun, asks: bool) {
        self.pace = Pace::Still;
        // A rerun may have left the displayed time of the previous run in place.
        self.session.rest_at(TrueTime::ZERO);
        self.stage(&shown.spec);
        if self.guide().is_shown {
            tidying::reset_view(self);
        }
        let reached = shown.reach();
        let target = reached.as_ref().map(|reached| Stop::exact(&shown.until, reached));
        let max = reached.map_or(0, |reached| self.chart_maximum(shown, reached.engine.trace()));
        self.lesson.set_target(target, max);
        self.lesson.set_frame(self.framing(shown));
        self.apply_picture(shown, asks);
        self.lesson.set_camera(self.camera(shown));
    }

    /// Loads a run, unless it is already loaded.
    pub(super) fn stage(&mut self, run: &RunSpec) {
        self.session.cancel_rerun();
        // A run may have halted because the interpreter was not loaded yet.
        if !self.session.is_run_of(run) || self.engine().halt().is_some() {
            self.load(run);
        }
    }

    /// Applies the picture options of `shown`. `asks` is whether the step's question is still
    /// unanswered. Only then can the settings limit the view to what one node sees.
    fn apply_picture(&mut self, shown: &ShownRun, asks: bool) {
        let picture = &shown.picture;
        let node = |name: &String| self.trace().names().iter().position(|known| known == name);
        let node = |name: &String| node(name).map(|place| NodeId(place as u16));
        let lanes: Vec<NodeId> = picture.lanes.iter().filter_map(node).collect();
        let eyes = self.view_of_node(picture.view_as.as_deref().filter(|_| asks));
        // A step that lists no lanes shows the scene's default lanes, not the previous step's.
        self.view.lanes = if lanes.is_empty() { view::view_of(self.scene()).lanes } else { lanes };
        self.view.view_as = eyes;
        self.view.axis = match picture.along {
            Along::Time => Axis::TrueTime,
            Along::Causes => Axis::Causal,
            Along::WallClocks => Axis::Wall,
        };
        if let Some(clock) = picture.clock {
            self.view.clock = clock.to_owned();
        }
        self.view.show_overlay("stamps", picture.clock.is_some());
        self.view.selection = Selection::Nothing;
        self.view.second = None;
        self.view.cut = None;

        self.page.set(Panel::World, picture.is_world);
        // A node's view is always drawn to scale, and the outside view in the answer keeps that scale.
        self.page.set(Panel::TrueScale, picture.is_true_scale || eyes != ViewAs::Outside);
        self.show_instrument(picture.instrument.clone());
    }

    /// Returns the view of the node called `name`, or the outside view if there is no such node.
    pub(super) fn view_of_node(&self, name: Option<&str>) -> ViewAs {
        let index = self.trace().names().iter().position(|known| Some(known.as_str()) == name);
        index.map_or(ViewAs::Outside, |index| ViewAs::Node(NodeId(index as u16), Sight::Saw))
    }

    pub(crate) fn select(&mut self, shown: &ShownRun) {
        // Select the event that was picked as the answer.
        let picked = self
            .guide()
            .prediction()
            .or(self.guide().chosen)
            .and_then(|nth| self.pictured_task().picks().get(nth));
        let event = picked.or(shown.picture.select.as_ref()).and_then(|pick| pick.find(self.trace()));
        self.view.selection = event.map_or(Selection::Nothing, Selection::Event);
        let cut = shown.picture.cut.as_ref().map(|word| {
            let trace = self.trace();
            Frontier::before(trace, self.causality(), |event| trace.label_word(event) == word)
        });
        self.view.cut = cut;
    }

    /// Seeks to `stop`. At the end of the run, also attempts one more turn, so that claims that wait for the
    /// end are decided.
    pub(crate) fn seek_to_stop(&mut self, stop: Stop) {
        self.wind(|run| {
            let _ = run.seek(stop.at);
            if stop.is_over {
                let _ = run.step();
            }
        });
    }

    /// Plays from the time `from` to the event that decides the step's answer.
    pub(crate) fn play_on(&mut self, from: TrueTime) {
        self.lesson.play();
        // A table of search results hides the run, so there is nothing to watch.
        if let Some(target) = self.lesson.target()
            && queries::search_board(self).is_empty()
        {
            frame::play_whole(self, from, target, REVEAL_DURATION);
        } else {
            // Built-in lessons always reach their stopping point, but a third-party lesson may not.
            self.arrive_at_answer();
        }
    }

    /// Seeks to the event that decides the step, and shows the answer.
    pub(super) fn arrive_at_answer(&mut self) {
        let Some(step) = self.guide().present().cloned() else { return };
        if let Some(target) = self.lesson.target() {
            self.seek_to_stop(target);
            self.session.rest_at(target.now);
        }
        self.lesson.set_decides(self.lesson.target().and_then(|target| target.event));
        if let Some(shown) = &step.run {
            // A question in a node's view is answered in the outside view.
            if !step.text.choices.is_empty() {
                self.view.view_as = ViewAs::Outside;
            }
            self.select(shown);
        }
        if self.instrument().is_some_and(|spec| spec.option("answer").is_some()) {
            // The answer replaces the positions that the learner has tried.
            self.page.instrument.positions.clear();
        }
        self.step_kind().fill_texts(self);
        self.answered();
    }

    pub(super) fn answered(&mut self) {
        self.record_answer();
        self.lesson.visits_mut().answered_at = Some(self.position());
        self.lesson.answer(self.lesson_id());
        self.announce_heading();
    }
}

/// Resets the current step to its unanswered state, skipping the opening animation.
pub(super) fn reopen_without_animation(model: &mut Model) {
    let was_calm = model.lesson.reduces_motion();
    model.lesson.set_calm(true);
    model.enter(model.guide().step);
    model.lesson.set_calm(was_calm);
}

/// Selects an answer, first reopening the question if it was answered wrongly.
fn choose(model: &mut Model, nth: usize) {
    if model.guide().is_refuted() {
        reopen_without_animation(model);
    }
    model.lesson.choose(nth);
}

fn skip_wrong(model: &mut Model) {
    if model.guide().phase == Phase::Playing {
        model.pace = Pace::Still;
        model.arrive_at_answer();
    }
    if model.guide().is_refuted() {
        model.lesson.credit_right_answer();
        model.record_answer();
        model.lesson.note_done(model.lesson_id());
    }
}

fn correct(model: &mut Model) {
    let Some(wrong) = model.guide().chosen.filter(|_| model.guide().is_refuted()) else { return };
    if model.guide().is_right_run_due() {
        reopen_without_animation(model);
        model.lesson.correct(wrong);
        model.step_kind().commit(model);
    } else {
        model.lesson.correct(wrong);
        model.record_answer();
        model.lesson.note_done(model.lesson_id());
    }
}
