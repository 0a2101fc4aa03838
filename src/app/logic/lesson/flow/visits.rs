//! Saves a step's state when the learner leaves it, and restores that state on the next visit.

use lightcone_course::lesson::{ShownRun, Task};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Position;

use crate::logic::hand_in::evidence;
use crate::logic::lesson::{Stop, beats, plain};
use crate::state::lesson::display::Drag;
use crate::state::lesson::visits::{SavedStep, Visits};
use crate::state::stored::evidence::RUN;
use crate::{Model, Phase};

impl SavedStep {
    fn of_goal(model: &Model, run: RunSpec, at: Position, is_over: bool) -> Self {
        let (lesson, step) = (model.lesson_id(), model.guide().step);
        Self {
            lesson,
            step,
            chosen: None,
            corrected: None,
            is_credited: false,
            is_committed: false,
            run,
            at,
            is_over,
        }
    }
}

impl Visits {
    /// Discards the saved steps of a lesson whose source has been replaced.
    pub(crate) fn forget(&mut self, lesson: &str) {
        self.left.retain(|left| left.lesson != lesson);
    }

    fn take(&mut self, lesson: &str, step: usize) -> Option<SavedStep> {
        let index = self.left.iter().position(|left| left.lesson == lesson && left.step == step)?;
        Some(self.left.swap_remove(index))
    }
}

/// Shows the current goal as the learner solved it in an earlier session, if their progress records the run.
pub fn restore_solution(model: &mut Model) {
    if let Some(solved) = stored_solution(model) {
        model.restore_step(solved);
    }
}

/// Serialises the learner's changes to the run of a goal, for [`restore_attempt`]. Returns an empty string if there
/// are none, and `None` if no goal is shown.
pub fn save_attempt(model: &Model) -> Option<String> {
    let goal = shown_goal(model).filter(|_| !model.shows_search_result())?;
    Some(if model.session.is_run_of(&goal.spec) {
        String::new()
    } else {
        evidence::write(goal, &model.spec())
    })
}

/// Shows the current goal with the changes that [`save_attempt`] serialised, or else as the learner solved it.
pub fn restore_attempt(model: &mut Model, saved: &str) {
    let step = model.guide().lesson(model.lesson_id()).and_then(|it| it.steps.get(model.guide().step));
    let goal = step.filter(|step| !saved.is_empty() && step.task.solution().is_some());
    let Some(run) = goal.and_then(|step| evidence::read(step.run.as_ref()?, saved)) else {
        return restore_solution(model);
    };
    if model.guide().is_shown {
        // A goal finds its own stopping point.
        model.restore_step(SavedStep::of_goal(model, run, Position::default(), false));
    }
}

fn shown_goal(model: &Model) -> Option<&ShownRun> {
    let guide = model.guide();
    let is_goal = model.has_lesson() && guide.is_shown && matches!(guide.task(), Task::Goal(_));
    if is_goal { model.present_run() } else { None }
}

fn stored_solution(model: &Model) -> Option<SavedStep> {
    let (guide, lesson) = (model.guide(), model.lesson_id());
    let record = model.present_evidence();
    if !guide.is_shown || evidence::kind(record) != RUN {
        return None;
    }
    let step = guide.lesson(lesson)?.steps.get(guide.step)?;
    let goal = step.run.as_ref()?;
    // The editor restores programs, and a game starts again.
    if matches!(step.task, Task::Mend(_) | Task::Challenge(_) | Task::Game(_)) {
        return None;
    }
    let run = evidence::read(goal, record)?;
    let Stop { at, is_over, .. } = Stop::of(&goal.until.reach(&run)?);
    Some(SavedStep::of_goal(model, run, at, is_over))
}

impl Model {
    /// Returns whether the current step was restored from an earlier visit.
    pub fn is_step_resumed(&self) -> bool {
        self.guide().visits.is_resumed
    }

    /// Returns whether the learner has intervened in the run of a game or a goal, but has not won yet.
    pub fn has_unfinished_moves(&self) -> bool {
        let guide = self.guide();
        let has_moved = self.present_run().is_some_and(|it| it.spec.tape != *self.engine().tape());
        let is_open_goal =
            matches!(guide.task(), Task::Goal(_)) && guide.phase == Phase::Asked && guide.drag == Drag::None;
        let is_played = self.beat().is_some() || self.is_by_hand() && guide.task().is_goal();
        has_moved && (is_open_goal || self.is_asking() && is_played)
    }

    /// Returns the headings of the lesson's steps as plain text.
    pub fn step_headings(&self) -> Vec<String> {
        let steps = self.guide().lesson(self.lesson_id()).map_or(&[][..], |lesson| &lesson.steps);
        steps.iter().map(|step| plain(&step.text.heading)).collect()
    }

    /// Returns the run's position when the step was answered, or `None` if it is unanswered.
    pub(crate) fn answered_at(&self) -> Option<Position> {
        let guide = self.guide();
        guide.visits.answered_at.filter(|_| guide.is_shown && guide.phase == Phase::Answered)
    }

    /// Saves the current step's state and goes to `step`.
    pub(in crate::logic::lesson) fn visit(&mut self, step: usize) {
        let (lesson, here) = (self.lesson_id(), self.guide().step);
        if step == here {
            return;
        }
        self.step_kind().leave(self);
        let left = self.state_to_save();
        let visits = self.lesson.visits_mut();
        visits.take(lesson, here);
        visits.left.extend(left);
        match visits.take(lesson, step) {
            Some(left) if left.run.scene.id == self.scene_of_step(step).id => self.restore_step(left),
            // Going back skips the previous step's beats.
            _ if step + 1 == here => self.enter(step),
            _ => beats::open_step(self, step),
        }
    }

    /// Returns the current lesson step's state, if it needs saving for a later visit. Returns `None` for
    /// programming steps, whose code the editor saves.
    fn state_to_save(&self) -> Option<SavedStep> {
        let (guide, shown) = (self.guide(), self.present_run());
        let has_button = shown.is_some_and(|shown| shown.controls.button.is_some());
        let is_committed = guide.phase != Phase::Asked && (guide.chosen.is_some() || has_button);
        let is_changed = shown.is_some_and(|shown| {
            !shown.before.iter().chain([&shown.spec]).any(|run| self.session.is_run_of(run))
        });
        let is_begun = guide.task().game().is_some()
            && shown
                .and_then(ShownRun::reach_question)
                .is_some_and(|it| it.engine.turns() < self.position().turn);
        let (run, at) = match self.lesson.interrupted() {
            Some(interrupted) => (interrupted.run.clone(), interrupted.at),
            None => (self.spec(), self.position()),
        };
        let is_kept = guide.is_shown
            && !matches!(guide.task(), Task::Mend(_) | Task::Challenge(_) | Task::Protocol(_))
            && !guide.is_ending()
            && (is_committed || is_changed || is_begun);
        let (lesson, step, chosen, corrected) = (self.lesson_id(), guide.step, guide.chosen, guide.corrected);
        let is_over = self.session.is_over() && self.lesson.interrupted().is_none();
        let is_credited = guide.is_credited;
        is_kept.then_some(SavedStep {
            lesson,
            step,
            chosen,
            corrected,
            is_credited,
            is_committed,
            run,
            at,
            is_over,
        })
    }

    /// Enters a saved step and repeats the learner's actions without animation.
    fn restore_step(&mut self, left: SavedStep) {
        let was_calm = self.lesson.reduces_motion();
        self.lesson.set_calm(true);
        self.enter(left.step);
        if matches!(self.guide().task(), Task::Game(_) | Task::ByHand(_)) {
            self.lesson.play_from(left.run, left.at);
            self.enter(left.step);
        } else {
            if left.is_committed && !self.guide().task().is_goal() {
                left.chosen.into_iter().for_each(|nth| self.lesson.choose(nth));
                left.corrected.into_iter().for_each(|wrong| self.lesson.correct(wrong));
                if left.is_credited {
                    self.lesson.credit_right_answer();
                }
                self.step_kind().commit(self);
            }
            if self.present_run().is_some() && !self.session.is_run_of(&left.run) {
                self.stage(&left.run);
                self.seek(left.at);
                self.step_kind().run_changed(self);
            }
        }
        // Some claims are decided only after a turn past the end has been attempted.
        if left.is_over && self.position() == left.at {
            self.wind(|run| _ = run.step());
        }
        self.lesson.set_calm(was_calm);
        self.lesson.visits_mut().is_resumed = true;
    }
}
