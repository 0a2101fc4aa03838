//! The learner's state in a lesson: the current step and its phase, the progress, and the quiz.
//!
//! The fields of [`Guide`] are public for reading. Only [`LessonState`] modifies them.

pub(crate) mod cluster;
pub(crate) mod display;
mod flashback;
mod interrupted;
pub(crate) mod kind;
pub(crate) mod picture;
pub(crate) mod plan;
mod prediction;
mod present;
pub(crate) mod progress;
pub(crate) mod quiz;
pub(crate) mod visits;

use std::sync::Arc;

use lightcone_analysis::history::Level;
use lightcone_course::lesson::syllabus::Course;
use lightcone_course::lesson::{Lesson, Reached, ShownRun, Step, Until};
use lightcone_course::scenes::{Evidence, RunSpec, Scene};
use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{Act, Action, Position};
use lightcone_words::markup::escape;

use self::display::{BeatState, Camera, Drag, Replay, Watch};
pub(crate) use self::interrupted::Interrupted;
use self::kind::KindState;
use self::progress::Progress;
pub(crate) use self::quiz::Quiz;
use self::visits::Visits;

/// The phase of a lesson step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// The step is waiting for the learner's answer.
    #[default]
    Asked,
    /// The run is playing up to the event that reveals the answer.
    Playing,
    /// The step has been answered.
    Answered,
}

/// A stopping point in a step's run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Stop {
    pub at: Position,
    pub now: TrueTime,
    pub event: Option<EventId>,
    /// Whether the run ends at this point.
    pub is_over: bool,
}

impl Stop {
    /// Returns the point at which a run satisfied `until`. If `until` is a time, that exact time is used,
    /// even between two turns.
    pub(crate) fn exact(until: &Until, reached: &Reached) -> Self {
        let stop = Self::of(reached);
        let Until::Time(now) = *until else { return stop };
        // Include drops and delays of the messages sent in the last turn.
        let is_done = |action: &&Action| {
            action.after_turn == stop.at.turn && matches!(action.act, Act::Drop(_) | Act::Delay(..))
        };
        let done = reached.engine.tape().actions().iter().skip(stop.at.actions).take_while(is_done).count();
        Self { now, at: Position { actions: stop.at.actions + done, ..stop.at }, ..stop }
    }

    /// Returns the point in the run at which the step asks its question.
    pub(crate) fn of_question(shown: &ShownRun) -> Option<Self> {
        let reached = shown.reach_question()?;
        Some(shown.asked_at.as_ref().map_or_else(|| Self::of(&reached), |until| Self::exact(until, &reached)))
    }

    pub(crate) fn of(reached: &Reached) -> Self {
        let engine = &reached.engine;
        let at = Position { turn: engine.turns(), actions: engine.actions_done() };
        Self { at, now: engine.now(), event: reached.event, is_over: reached.is_over }
    }
}

/// A step's result and feedback texts, as HTML.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Told {
    /// The heading that replaces the question. May be empty.
    pub result: String,
    /// The feedback on the chosen answer. May be empty.
    pub reply: String,
    /// The explanation shown regardless of the chosen answer. May be empty.
    pub answer: String,
}

/// The learner's state in the current lesson.
#[derive(Default)]
pub struct Guide {
    /// The lesson's ID, set as soon as the lesson is requested. `None` means the lesson of the current scene.
    id: Option<&'static str>,
    /// The lesson, or `None` until it has loaded. See [`Guide::lesson`].
    lesson: Option<Arc<Lesson>>,
    course: Course,

    is_cluster: bool,
    /// The index of the current step.
    pub step: usize,
    /// The phase of the current step.
    pub phase: Phase,
    /// The index of the selected answer.
    pub chosen: Option<usize>,
    /// The index of the learner's wrong answer, once `chosen` has been changed to the correct one.
    pub(crate) corrected: Option<usize>,
    /// Whether the learner has been credited with the correct answer, although the screen still shows the
    /// wrong answer in `chosen`.
    pub(crate) is_credited: bool,
    /// The result and feedback texts, filled in once the step is answered.
    pub told: Told,
    /// The feedback on the correct answer, as HTML. It precedes the explanation in some views of the step.
    pub(crate) right_reply: String,
    /// The range of simulation time that the picture shows.
    pub frame: Option<(TrueTime, TrueTime)>,
    /// Precomputed layout information for the current step.
    pub(crate) camera: Camera,
    /// The event that reveals the answer to the lesson step's question, or `None` until it has happened.
    pub decides: Option<EventId>,
    /// The position that the learner reached by single-stepping, or `None` if the run last moved in another
    /// way.
    pub(crate) stepped_to: Option<Position>,
    /// The consistency level to check the displayed run against. Set when the run was opened from a cell of
    /// the lesson's comparison table.
    pub(crate) level: Option<Level>,
    /// Whether the lesson is shown instead of the Lab.
    pub is_shown: bool,
    /// The learner's progress in all lessons.
    pub progress: Progress,
    /// The maximum value that the step's chart reaches by its stopping point.
    pub(crate) max: u64,
    /// A run that replaces the lesson step's own. Used, for example, when the chosen answer
    /// has a run of its own.
    run_override: Option<ShownRun>,
    /// The step's saved state while a counterexample is shown in its place.
    interrupted: Option<Box<Interrupted>>,
    /// The run and position from a link, from which the next step that is entered resumes.
    resume_from: Option<(RunSpec, Position)>,
    pub(crate) visits: Visits,
    pub(crate) beat: BeatState,
    pub(crate) replay: Replay,
    pub(crate) drag: Drag,
    pub(crate) watch: Watch,
    pub(crate) is_lecture: bool,
    /// Whether steps open with their beats (introductory animations).
    has_beats: bool,
    reduces_motion: bool,
    target: Option<Stop>,
}

/// All lesson state: the `Guide`, the current step's behaviour, and the quiz.
pub(crate) struct LessonState {
    guide: Guide,
    kind: Arc<KindState>,
    quiz: Option<Quiz>,
    /// The number of quizzes that have ended.
    quizzes: u64,
}

impl Default for LessonState {
    fn default() -> Self {
        Self::of(Guide::default())
    }
}

impl LessonState {
    fn of(guide: Guide) -> Self {
        Self { kind: guide.behaviour(), guide, quiz: None, quizzes: 0 }
    }

    pub(crate) fn kind(&self) -> &Arc<KindState> {
        &self.kind
    }

    /// Resets the current step's behaviour to its initial state.
    pub(crate) fn reset_kind(&mut self) {
        self.kind = self.guide.behaviour();
    }

    pub(crate) fn guide(&self) -> &Guide {
        &self.guide
    }

    /// Returns the lesson's main scene, or `None` until the lesson has loaded.
    pub(crate) fn scene(&self) -> Option<&'static Scene> {
        self.guide.lesson.as_ref().map(|lesson| lesson.scene)
    }

    pub(crate) fn id(&self) -> Option<&'static str> {
        self.guide.id
    }

    /// Leaves the current lesson and waits for the lesson `id` to load.
    pub(crate) fn request(&mut self, id: &'static str) {
        if self.guide.id == Some(id) {
            self.guide.visits.forget(id);
        }
        *self = std::mem::take(self).carried_over(false);
        self.guide.id = Some(id);
    }

    pub(crate) fn course(&self) -> Course {
        self.guide.course
    }

    pub(crate) fn set_course(&mut self, course: Course) {
        self.guide.course = course;
    }

    /// Returns the state to carry into another session. The quiz is dropped, and so is the lesson unless the
    /// scene stays the same.
    pub(crate) fn carried_over(self, is_same_scene: bool) -> Self {
        let guide = if is_same_scene {
            Guide { replay: Replay::None, ..self.guide }
        } else {
            let is_lecture = self.guide.is_lecture;
            let Guide { is_shown, reduces_motion, progress, resume_from, course, visits, has_beats, .. } =
                self.guide;
            Guide {
                is_lecture,
                course,
                is_shown,
                progress,
                resume_from,
                visits,
                has_beats,
                reduces_motion,
                ..Guide::default()
            }
        };
        Self::of(guide)
    }

    /// Returns the point at which playback stops because the lesson step's outcome is known. `None` until the
    /// step has been opened.
    pub(crate) fn target(&self) -> Option<Stop> {
        self.guide.target
    }

    /// Returns whether reduced motion is enabled, which skips animations.
    pub(crate) fn reduces_motion(&self) -> bool {
        self.guide.reduces_motion
    }

    pub(crate) fn set_calm(&mut self, reduces_motion: bool) {
        self.guide.reduces_motion = reduces_motion;
    }

    /// Returns whether every question of the lesson `id` has been answered.
    pub(crate) fn is_answered(&self, id: &str) -> bool {
        let Some(lesson) = self.guide.lesson(id) else { return false };
        let way = self.guide.progress.way(id);
        let is_open =
            |(place, step): (usize, &Step)| !step.text.choices.is_empty() && !way.done.contains(&place);
        !lesson.steps.iter().enumerate().any(is_open)
    }

    pub(crate) fn visits_mut(&mut self) -> &mut Visits {
        &mut self.guide.visits
    }

    pub(crate) fn beat_mut(&mut self) -> &mut BeatState {
        &mut self.guide.beat
    }

    pub(crate) fn replay_mut(&mut self) -> &mut Replay {
        &mut self.guide.replay
    }

    pub(crate) fn drag_mut(&mut self) -> &mut Drag {
        &mut self.guide.drag
    }

    pub(crate) fn watch_mut(&mut self) -> &mut Watch {
        &mut self.guide.watch
    }

    pub(crate) fn set_lecture(&mut self, is_lecture: bool) {
        self.guide.is_lecture = is_lecture;
    }

    pub(crate) fn enable_beats(&mut self) {
        self.guide.has_beats = true;
    }

    pub(crate) fn progress_mut(&mut self) -> &mut Progress {
        &mut self.guide.progress
    }

    pub(crate) fn remember(&mut self, progress: Progress) {
        self.guide.progress = progress;
    }

    /// Installs a loaded lesson. Returns the index of the step to show: `step` if given, otherwise the one
    /// visited last.
    pub(crate) fn begin(&mut self, lesson: Lesson, step: Option<usize>) -> usize {
        let guide = &mut self.guide;
        let id = lesson.id;
        // A teacher's lesson with the same ID would have different steps.
        guide.is_cluster = id == cluster::CLUSTER && matches!(&lesson.steps[..], [step] if step.id == "play");
        guide.id = Some(id);
        if !guide.is_cluster() {
            guide.progress.migrate(id, &lesson.ids);
        }
        guide.step = step.unwrap_or(guide.progress.way(id).at).min(lesson.steps.len().saturating_sub(1));
        guide.lesson = Some(Arc::new(lesson));
        guide.run_override = None;
        guide.interrupted = None;
        guide.phase = Phase::Asked;
        guide.target = None;
        (guide.beat, guide.replay, guide.watch) = Default::default();
        self.reset_kind();
        self.guide.step
    }

    /// Shows the lesson if `is_shown`, or else the Lab. Returns whether the current step still needs to be
    /// entered.
    pub(crate) fn show(&mut self, is_shown: bool) -> bool {
        let was_shown = std::mem::replace(&mut self.guide.is_shown, is_shown);
        is_shown && !was_shown && self.guide.target.is_none()
    }

    /// Makes the next step that is entered resume from position `at` of `run`.
    pub(crate) fn play_from(&mut self, run: RunSpec, at: Position) {
        self.guide.resume_from = Some((run, at));
    }

    pub(crate) fn has_played(&self) -> bool {
        self.guide.resume_from.is_some()
    }

    /// Removes and returns the run and position that a link asked to resume from. Returns `None` if there are
    /// none, or if the run does not belong to `scene`.
    pub(crate) fn take_played(&mut self, scene: &str) -> Option<(RunSpec, Position)> {
        self.guide.resume_from.take().filter(|(run, _)| run.scene.id == scene)
    }

    /// Switches to `step` and resets it to unanswered.
    pub(crate) fn enter(&mut self, id: &str, step: usize) {
        self.guide.step = step;
        (self.guide.chosen, self.guide.corrected, self.guide.is_credited) = (None, None, false);
        self.guide.run_override = None;
        self.guide.interrupted = None;
        self.guide.level = None;
        (self.guide.beat, self.guide.replay, self.guide.drag, self.guide.watch) = Default::default();
        self.reset_kind();
        if !self.guide.is_cluster() {
            self.guide.progress.at(id, step);
        }
        self.ask(String::new());
    }

    /// Marks the step as unanswered. `reply` is the feedback on the last attempt, and may be empty.
    pub(crate) fn ask(&mut self, reply: String) {
        self.guide.phase = Phase::Asked;
        self.guide.told = Told { reply, ..Told::default() };
        if self.guide.drag == Drag::Solving {
            self.guide.drag = Drag::Missing;
        }
    }

    /// Inserts plain `text` before the feedback on a failed attempt, if there is any.
    pub(crate) fn prefix_miss(&mut self, text: &str) {
        let reply = &mut self.guide.told.reply;
        if self.guide.phase == Phase::Asked && !reply.is_empty() {
            *reply = format!("{} {reply}", escape(text));
        }
    }

    /// Sets the step's stopping point and its chart's maximum up to that point, and clears the deciding
    /// event.
    pub(crate) fn set_target(&mut self, target: Option<Stop>, max: u64) {
        self.guide.target = target;
        self.guide.max = max;
        self.guide.decides = None;
    }

    /// Simulates the run of `shown` to find and store its stopping point.
    pub(crate) fn find_target(&mut self, shown: &ShownRun) {
        self.guide.target = shown.reach().map(|reached| Stop::exact(&shown.until, &reached));
    }

    /// Replaces the lesson step's run, for example with that of the chosen answer.
    pub(crate) fn override_run(&mut self, shown: ShownRun) {
        self.find_target(&shown);
        self.guide.run_override = Some(shown);
    }

    /// Selects answer `nth`. Ignored unless the step is waiting for an answer.
    pub(crate) fn choose(&mut self, nth: usize) {
        if self.guide.phase == Phase::Asked {
            (self.guide.chosen, self.guide.corrected) = (Some(nth), None);
        }
    }

    /// Marks the step as playing towards its answer.
    pub(crate) fn play(&mut self) {
        self.guide.phase = Phase::Playing;
    }

    /// Marks the current step of lesson `id` as answered. If the learner is dragging, the progress is not
    /// recorded until the drag ends.
    pub(crate) fn answer(&mut self, id: &str) {
        self.guide.phase = Phase::Answered;
        match self.guide.drag {
            Drag::None => self.note_done(id),
            Drag::Missing | Drag::Solving => self.guide.drag = Drag::Solving,
        }
    }

    /// Records in the progress that the step is completed, and whether the answer was correct.
    pub(crate) fn note_done(&mut self, id: &str) {
        let guide = &mut self.guide;
        let is_right =
            guide.present().and_then(|step| Some(step.text.choices.get(guide.recorded_choice()?)?.is_right));
        if !guide.is_cluster() && !guide.is_wrong_review(id) {
            guide.progress.done(id, guide.step, is_right);
        }
    }

    /// Fills in the step's result and feedback texts with values from a run.
    pub(crate) fn fill_texts(&mut self, evidence: &Evidence<'_>) {
        let guide = &self.guide;
        let Some(step) = guide.present() else { return };
        let reply = |nth: Option<usize>| {
            nth.and_then(|nth| step.text.choices.get(nth))
                .map(|it| it.reply.html(evidence))
                .unwrap_or_default()
        };
        // After a wrong answer the learner never selects the correct one, so show its feedback too.
        let right = guide.wrong_choice().and(guide.right_choice()).filter(|_| !guide.is_right_run_due());
        let right_reply = reply(guide.right_choice());
        self.guide.told = Told {
            result: step.text.result.html(evidence),
            reply: reply(guide.prediction()),
            answer: reply(right) + &step.text.answer.html(evidence),
        };
        self.guide.right_reply = right_reply;
    }

    /// Replaces the step's result texts, for example to describe a run other than its own.
    pub(crate) fn replace_texts(&mut self, feedback: Told) {
        self.guide.told = feedback;
    }

    pub(crate) fn set_frame(&mut self, frame: Option<(TrueTime, TrueTime)>) {
        self.guide.frame = frame;
    }

    pub(crate) fn set_camera(&mut self, camera: Camera) {
        self.guide.camera = camera;
    }

    pub(crate) fn set_stepped_to(&mut self, position: Option<Position>) {
        self.guide.stepped_to = position;
    }

    pub(crate) fn set_decides(&mut self, event: Option<EventId>) {
        self.guide.decides = event;
    }

    pub(crate) fn set_level(&mut self, level: Option<Level>) {
        self.guide.level = level;
    }
}
