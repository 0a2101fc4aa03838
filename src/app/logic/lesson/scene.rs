//! Tracks the current lesson and the scene that each of its steps runs. The lesson's state is kept when a
//! step switches to another scene's session.

use lightcone_course::lesson::syllabus::Course;
use lightcone_course::scenes::{self, Scene, sandbox};

use crate::logic::lab::protocol;
use crate::logic::queries::subject::Subject;
use crate::{Model, Msg};

impl Model {
    /// Returns the current lesson's ID, as used in URLs, stored progress and messages.
    pub fn lesson_id(&self) -> &'static str {
        let of_run = self.run_heading().filter(|_| !self.features().is_task).map(|heading| heading.lesson);
        of_run.or(self.lesson.id()).unwrap_or_else(|| match Subject::of(self) {
            Subject::Sandbox { .. } => self.scene().id,
            Subject::Scene { .. } | Subject::Log { .. } => self.scene().lesson_id(),
        })
    }

    /// Switches to the lesson `id` and requests its source. Pass the loaded lesson to
    /// [`Model::begin_lesson`].
    pub fn open_lesson(&mut self, id: &'static str) {
        if scenes::find(id).is_some_and(|scene| scene.lesson_id() == id) {
            return self.update(Msg::Scene(id.to_owned()));
        }
        self.close_log();
        protocol::leave(self);
        self.update(Msg::Pause);
        self.lesson.request(id);
    }

    /// Requests the lesson's source again after its file has changed.
    pub fn reload_lesson(&mut self) {
        let id = self.lesson_id();
        if self.features().is_task {
            protocol::leave(self);
        }
        self.lesson.request(id);
    }

    /// Returns the current course, which determines the lessons on the map and where *Next* leads.
    pub fn course(&self) -> Course {
        self.session().lesson.course()
    }

    /// Sets the current course.
    pub fn set_course(&mut self, course: Course) {
        self.suspended.as_deref_mut().map_or(&mut self.lesson, |it| &mut it.lesson).set_course(course);
    }

    /// Returns the lesson's main scene. This differs from [`Model::scene`] while a step runs another scene.
    pub fn lesson_scene(&self) -> &'static Scene {
        self.lesson.scene().unwrap_or_else(|| self.scene().lesson())
    }

    /// Returns whether the lesson has been loaded.
    pub fn has_lesson(&self) -> bool {
        self.lesson.scene().is_some()
    }

    /// Returns the scene that `step` runs. A step without a run uses the previous step's scene.
    pub(super) fn scene_of_step(&self, step: usize) -> &'static Scene {
        let has_puzzle = || {
            self.guide()
                .lesson(self.lesson_id())
                .is_some_and(|it| it.steps.iter().any(|step| step.task.puzzle().is_some()))
        };
        match self.guide().run_of_step(step) {
            Some(shown) => shown.spec.scene,
            // A puzzle's program runs on its own board, so the sandbox scene would load a different program.
            None if self.lesson_scene().id == sandbox::SCENE.id && has_puzzle() => scenes::OPENING,
            None => self.lesson_scene(),
        }
    }

    /// Switches to the saved session of `scene`, keeping the lesson's state.
    pub(super) fn switch_scene(&mut self, scene: &'static Scene) {
        if scene.id != self.scene().id {
            let lesson = std::mem::take(&mut self.lesson);
            self.resume(scene);
            self.lesson = lesson;
        }
    }

    /// Makes the current lesson step and the scene on the Lab screen agree. This is needed because the Lab
    /// does not load a step's run. If the URL names a step (`is_step_named`), switches to that step's scene.
    /// Otherwise, selects the first step that uses the displayed scene.
    pub(super) fn match_step_and_scene(&mut self, is_step_named: bool) {
        let (wanted, shown) = (self.scene_of_step(self.guide().step), self.scene().id);
        if wanted.id == shown {
            return;
        }
        let id = self.lesson_id();
        let steps = self.guide().lesson(id).map_or(0, |lesson| lesson.steps.len());
        match (0..steps).find(|step| !is_step_named && self.scene_of_step(*step).id == shown) {
            Some(step) => self.lesson.enter(id, step),
            // A Lab-only scene has no step.
            None if !is_step_named && self.scene().lesson_id() == id => {}
            None => self.switch_scene(wanted),
        }
    }
}
