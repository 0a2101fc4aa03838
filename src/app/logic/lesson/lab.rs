//! Opens lessons and scenes in the Lab. A step's text and lane selection apply only while the Lab shows the
//! step's run.

use lightcone_course::scenes::{self, RunSpec, Scene};
use lightcone_engine::base::Duration;
use lightcone_engine::sim::Settings;

use crate::logic::lab::{debris, menu, pacing};
use crate::logic::queries::subject::Subject;
use crate::logic::update::rerun::MAX_SYNC_TURNS;
use crate::state::view::view_of;
use crate::{LessonMsg, Model, Msg, Panel, Phase, Until, ViewAs};

impl Model {
    /// Returns whether the user is on the Lab screen with a run other than the current lesson step's. Always
    /// `false` if the step is a task or game, since those apply to any run that the learner creates.
    pub fn has_left_lesson(&self) -> bool {
        !self.is_guided() && !self.guide().task().follows_learner() && !self.is_run_of_step()
    }

    fn is_run_of_step(&self) -> bool {
        let Some(shown) = self.pictured_run() else { return true };
        let is_shown = |run: &RunSpec| {
            (self.session.spec().seed, self.program()) == (run.seed, run.program())
                && self.session.wanted_settings() == run.settings()
                && *self.engine().tape() == run.tape
        };
        // A step that was never entered shows only its question, and loads its run when answered.
        let is_unopened = self.lesson.target().is_none() && self.guide().phase == Phase::Asked;
        is_shown(&shown.spec)
            || shown.before.iter().chain(self.pictured_task().solution()).any(is_shown)
            || is_unopened && is_shown(&RunSpec::of(self.scene()))
    }

    /// Returns whether handling `msg` could cause the Lab screen to show a run other than the current lesson
    /// step's.
    pub(crate) fn may_leave_lesson(&self, msg: &Msg) -> bool {
        match msg {
            Msg::Guide(LessonMsg::Show(false)) => self.is_guided(),
            Msg::Guide(_) | Msg::Tick { .. } => false,
            _ => !self.is_guided() && self.is_run_of_step(),
        }
    }

    /// Undoes the lesson step's choice of visible nodes and of perspective, if a different run is now
    /// displayed.
    pub(crate) fn leave_lesson_view(&mut self) {
        let Some(look) = self.pictured_run().map(|it| &it.picture).filter(|_| !self.is_run_of_step()) else {
            return;
        };
        let has_its_lanes = self.view.lanes.iter().map(|lane| self.name(*lane)).eq(&look.lanes);
        let has_its_eyes = matches!(self.view.view_as, ViewAs::Node(node, _)
            if look.view_as.as_deref() == Some(self.name(node)));
        if has_its_lanes && !look.lanes.is_empty() {
            self.view.lanes = view_of(self.scene()).lanes;
        }
        if has_its_eyes {
            self.view.view_as = ViewAs::Outside;
        }
    }
}

/// Starts the Lab's run if it has not begun. Opens the `debris` scene if the learner has no run of their own.
pub fn fill_lab(model: &mut Model) {
    let (spec, first) = (model.spec(), scenes::OPENING);
    let is_untouched = spec.scene.id == first.id
        && spec.seed == first.seed
        && *spec.settings() == Settings::default()
        && spec.tape.actions().is_empty()
        && model.lesson_id() == first.id
        && model.guide().step == 0;
    if !Subject::of(model).can_run() || model.is_guided() || model.features().is_standalone {
        return;
    }
    if is_untouched {
        open_debris(model);
    } else if model.position().turn == 0 {
        start(model);
    }
}

/// Opens the scene that has a switch for each of the eight fallacies of distributed computing. Resumes its
/// saved session if there is one.
pub fn open_switches(model: &mut Model) {
    open(model, scenes::OF_LAB);
}

/// Opens the `debris` scene in the Lab, resuming its saved session or else showing the whole run. Closes the
/// tools panel, which would hide the picture.
pub fn open_debris(model: &mut Model) {
    let scene = &scenes::debris::SCENE;
    model.close_log();
    model.update(Msg::Guide(LessonMsg::Show(false)));
    model.page.opening = None;
    model.page.set(Panel::Tools, false);
    super::tidying::close_covering_panels(model);
    open(model, scene);
    if model.lesson_id() != scene.lesson_id() {
        // Another lesson runs this scene, or is about to load.
        model.update(Msg::Scene(scene.id.to_owned()));
    }
}

fn open(model: &mut Model, scene: &'static Scene) {
    model.close_log();
    if model.session_key() != scene.id {
        model.resume(scene);
        super::tidying::close_covering_panels(model);
        super::tidying::reset_stage(model);
    }
    if model.position().turn == 0 {
        start(model);
    }
}

/// Opens an entry of the Lab's menu, and starts its run.
pub fn choose(model: &mut Model, id: &str) {
    if model.features().is_task {
        model.update(Msg::Guide(LessonMsg::Show(false)));
        return choose(model, id);
    }
    if !model.features().is_standalone && id == menu::chosen(model) {
        return;
    }
    model.page.opening = menu::lesson(id).map(|topic| topic.id);
    if let Some(lesson) = model.page.opening {
        model.open_lesson(lesson);
    } else {
        model.update(Msg::Scene(id.to_owned()));
        start(model);
    }
}

/// Starts a lesson's run once the lesson file has loaded. Does nothing unless the user chose the lesson from
/// the menu, or the session has another program than the step's. `is_step_named` is whether the URL names the step.
pub(super) fn open_run_of_lesson(model: &mut Model, is_step_named: bool) {
    let (id, present) = (model.lesson_id(), model.guide().step);
    let is_chosen = model.page.opening.take() == Some(id);
    let run_of = |step: usize| Some((step, &model.guide().run_of_step(step)?.spec));
    let has_program = |(_, run): &(usize, &RunSpec)| run.program().is_some();
    let steps = 0..model.guide().lesson(id).map_or(0, |lesson| lesson.steps.len());
    let mut runs = std::iter::once(present).chain(steps).filter_map(run_of);
    // The sandbox and all lessons with programs share one saved session.
    let is_foreign = |wanted: &str, running: &str| {
        let is_of_lesson = runs.clone().any(|(_, run)| run.program() == Some(running));
        wanted != running && if is_of_lesson { is_step_named } else { !is_edit_of(model, wanted, running) }
    };
    let found = match (run_of(present).and_then(|(_, run)| run.program()), model.program()) {
        _ if is_chosen => runs.clone().find(has_program).or_else(|| runs.next()),
        (Some(wanted), Some(running)) if is_foreign(wanted, running) => run_of(present),
        _ => None,
    };
    let Some((step, run)) = found.map(|(step, run)| (step, run.clone())) else { return };
    if step != present {
        model.lesson.enter(id, step);
    }
    model.switch_scene(run.scene);
    model.stage(&run);
    model.update(Msg::Seek(0));
    pacing::by_events(model);
    start(model);
}

/// Returns whether `edited` may be the learner's version of the step's program `given`. It then begins with the
/// same comments, which hold the title and the nodes.
fn is_edit_of(model: &Model, given: &str, edited: &str) -> bool {
    let comments = |text| str::lines(text).take_while(|line| line.starts_with("//"));
    // An answer can change the program too, and a step without a run shows what the previous one has left.
    let is_editable = model.text_to_mend().is_some() || model.guide().asks() || model.present_run().is_none();
    is_editable && comments(given).eq(comments(edited))
}

/// Starts playback. With reduced motion or in the `debris` scene, a run that has not begun is shown in full
/// instead. Nothing plays by itself if that would cost the learner a first answer.
fn start(model: &mut Model) {
    // A long saved run may still be seeking to its saved position.
    if model.pace != crate::Pace::Still {
        return;
    }
    pacing::prefer_events(model);
    if super::open_question::is_at_stake_in_lab(model) {
        return;
    }
    if model.features().has_own_picture {
        if model.position().turn == 0 {
            debris::show_whole(model);
        }
    } else if !model.lesson.reduces_motion() && !model.is_guided() {
        model.update(Msg::Run);
    } else if model.position().turn == 0 {
        model.run_until(Until::End);
        model.tick(Duration::ZERO, MAX_SYNC_TURNS);
    }
}
