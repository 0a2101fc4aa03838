//! Plays through each lesson once and runs the *laws* (lesson checks) along the way. This module depends on
//! no particular law: they are listed in `laws.rs`.
//!
//! The walk enters each step, answers it correctly, tries each other answer, and plays its beats. At each of
//! these stops, pictures are laid out on first use and then cached. Laws that modify the model run last, and
//! share one model.

use std::any::{Any, TypeId, type_name_of_val};
use std::cell::{Cell, OnceCell, RefCell};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use lightcone_app::Progress;
use lightcone_app::beats::{self, BeatMsg};
use lightcone_app::paper::{self, Print, PrintedStep};
use lightcone_app::picture::{PictureCache, PictureKind};
use lightcone_app::{LessonMsg, Model, Msg};
use lightcone_course::lesson::syllabus::Topic;
use lightcone_course::lesson::{Lesson, Offer, PictureSpec, ShownRun, Step, Task};
use lightcone_diagram::Drawing;

use crate::players::learner::{answer, learner, lesson, lesson_path, show_lanes, wait};
use crate::players::pictures::{Layout, SIZES, is_narrow, sizes};
use crate::seeds::{is_extended, min_count};

/// A point within a lesson step at which checks are run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The step has just been opened and is not yet answered.
    Asked,
    /// The correct answer has been given, or the goal has been solved.
    Answered,
    /// The step has been answered, and any specialised state view (instrument) has been replaced by the
    /// space-time diagram.
    Lanes,
    /// The answered step has been opened in the Lab. Skipped if the step has no run or shows a search result.
    Lab,
    /// One of the step's answers has been chosen. Checks run here once for each wrong choice. If the step is
    /// a goal, they also run for the correct choice.
    Chosen,
    /// One of the step's narrated animations (beats) has finished playing.
    Beat,
}

/// A lesson under test, with the state that its checks keep between steps.
pub struct Walked {
    pub topic: &'static Topic,
    pub parsed: Lesson,
    prints: Vec<OnceCell<[PrintedStep; 2]>>,
    memory: RefCell<BTreeMap<TypeId, Box<dyn Any>>>,
    counted: Cell<usize>,
}

impl Walked {
    fn new(topic: &'static Topic) -> Self {
        let parsed = lesson(topic.id);
        let prints = vec![OnceCell::new(); parsed.steps.len()];
        Self { topic, parsed, prints, memory: RefCell::default(), counted: Cell::new(0) }
    }

    /// Returns the printed forms of the step with the given index: first the worksheet, then the answer key.
    pub fn printed(&self, index: usize) -> &[PrintedStep; 2] {
        let print = |print| paper::step(&self.parsed, index, print).expect("a step");
        self.prints[index].get_or_init(|| [Print::Worksheet, Print::Key].map(print))
    }

    /// Calls `with` on a value that persists throughout the lesson. Values are keyed by type, so each check
    /// must use its own `T`.
    pub fn with_state<T: Any + Default, R>(&self, with: impl FnOnce(&mut T) -> R) -> R {
        let mut memory = self.memory.borrow_mut();
        let kept = memory.entry(TypeId::of::<T>()).or_insert_with(|| Box::new(T::default()));
        with(kept.downcast_mut().expect("it is kept under its type"))
    }

    /// Records that one more case was checked, towards the minimum set by [`Law::counting`].
    pub fn count(&self) {
        self.counted.set(self.counted.get() + 1);
    }
}

/// A reference to one step of the lesson under test.
#[derive(Clone, Copy)]
pub struct At<'w> {
    pub lesson: &'w Walked,
    pub index: usize,
    pub step: &'w Step,
    /// The picture of the step's run, or of the earlier run that it keeps.
    pub picture: &'w PictureSpec,
}

impl<'w> At<'w> {
    pub fn id(self) -> &'w str {
        &self.step.id
    }

    pub fn run(self) -> &'w ShownRun {
        self.step.run.as_ref().expect("the law is called for steps with a run")
    }

    /// Returns the lines of code that the step offers as fixes.
    pub fn offers(self) -> &'w [Offer] {
        self.step.task.mend().map_or(&[], |mend| &mend.offers)
    }

    /// Returns the index of the first correct choice if `is_right` is true, or else of the first wrong
    /// choice.
    pub fn choice(self, is_right: bool) -> Option<usize> {
        self.step.text.choices.iter().position(|choice| choice.is_right == is_right)
    }
}

/// A read-only view of what the learner sees at one point in a lesson step.
pub struct Sight<'w> {
    pub at: At<'w>,
    pub model: &'w Model,
    pub stop: Stop,
    pictures: &'w Pictures,
}

/// The lazily computed pictures of one model state at both screen sizes. They share a cache, as they do when
/// the page is resized.
#[derive(Default)]
struct Pictures {
    cache: RefCell<PictureCache>,
    layouts: [OnceCell<Layout>; 2],
    drawings: [OnceCell<Drawing>; 2],
}

impl Sight<'_> {
    /// Returns a name for the current point in the lesson step, such as "Asked" or "Beat 2". The number is
    /// the 1-based position of the chosen answer or of the narrated animation (beat).
    pub fn name(&self) -> String {
        let nth = match self.stop {
            Stop::Chosen => self.model.guide().chosen,
            Stop::Beat => beats::view(self.model).map(|beat| beat.index),
            Stop::Asked | Stop::Answered | Stop::Lanes | Stop::Lab => None,
        };
        format!("{:?}{}", self.stop, nth.map(|nth| format!(" {}", nth + 1)).unwrap_or_default())
    }

    /// Returns the drawing that the page shows at a screen size, given as an index into [`sizes`].
    pub fn painted(&self, index: usize) -> &Drawing {
        if PictureKind::of(self.model) == PictureKind::Lanes {
            return self.layout(index).drawing();
        }
        self.pictures.drawings[index].get_or_init(|| {
            let size = sizes(self.model)[index].0;
            self.pictures.cache.borrow_mut().lesson_drawing(self.model, size, is_narrow(size))
        })
    }

    /// Returns the cached layout of the lane diagram at a screen size, given as an index into [`sizes`].
    pub fn layout(&self, size: usize) -> &Layout {
        self.pictures.layouts[size].get_or_init(|| self.lay_out(sizes(self.model)[size].0))
    }

    /// Lays out the lane diagram at a custom size. The result is not shared with other checks.
    pub fn lay_out(&self, size: (f64, f64)) -> Layout {
        Layout::of(&mut self.pictures.cache.borrow_mut(), self.model, size)
    }

    pub fn wide(&self) -> &Layout {
        self.layout(0)
    }

    /// Runs `check` on the lane diagram at both screen sizes, and returns its findings prefixed with the
    /// size's name.
    pub fn at_each_size<F: Findings>(&self, mut check: impl FnMut(&Layout) -> F) -> Vec<String> {
        let mut all = Vec::new();
        for (size, (_, name)) in SIZES.into_iter().enumerate() {
            all.extend(check(self.layout(size)).list().iter().map(|what| format!("{name}: {what}")));
        }
        all
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Asked,
    Answered,
    Chosen(usize),
    Beat(usize),
}

/// Mutable access to the model at one lesson step, for checks that simulate learner input. The step is
/// entered again only if earlier input may have changed its state.
pub struct Visit<'w> {
    pub at: At<'w>,
    model: &'w mut Model,
    state: Option<State>,
    /// The progress before the step. A completed question keeps its point, so each answer starts from here.
    progress: Progress,
}

impl Visit<'_> {
    /// Puts the step in its unanswered state, and returns the model for reading.
    pub fn look(&mut self) -> &Model {
        self.go(State::Asked);
        self.model
    }

    pub fn asked(&mut self) -> &mut Model {
        self.lend(State::Asked)
    }

    /// Puts the step in its unanswered state, enables animations, and returns the model.
    pub fn in_motion(&mut self) -> &mut Model {
        let model = self.asked();
        model.dispatch(Msg::Guide(LessonMsg::Calm(false)));
        model
    }

    pub fn answered(&mut self) -> &mut Model {
        self.lend(State::Answered)
    }

    /// Answers the step with the choice at index `nth`, and returns the model.
    pub fn chosen(&mut self, nth: usize) -> &mut Model {
        self.lend(State::Chosen(nth))
    }

    fn lend(&mut self, state: State) -> &mut Model {
        self.go(state);
        self.state = None;
        self.model
    }

    fn go(&mut self, state: State) {
        if self.state == Some(state) {
            return;
        }
        if !matches!(state, State::Beat(_)) && self.state != Some(State::Asked) {
            self.model.remember(self.progress.clone());
        }
        let mut guide = |msgs: [LessonMsg; 2]| {
            msgs.into_iter().for_each(|msg| self.model.dispatch(Msg::Guide(msg)));
            wait(self.model);
        };
        // A text step initially keeps the previous step's picture, and shows its own only when entered again.
        let is_text = matches!(self.at.lesson.parsed.steps[self.at.index].task, Task::Text);
        if !matches!(state, State::Beat(_)) && (self.state != Some(State::Asked) || is_text) {
            guide([LessonMsg::Calm(true), LessonMsg::Step(self.at.index)]);
        }
        match state {
            State::Asked => {}
            State::Answered => answer(self.model, self.at.step),
            State::Chosen(nth) => guide([LessonMsg::Choose(nth), LessonMsg::Commit]),
            State::Beat(place) => guide([LessonMsg::Calm(true), LessonMsg::Beat(BeatMsg::Go(place))]),
        }
        self.state = Some(state);
    }
}

/// The return value of a lesson check, convertible to one message per violation. A check that uses assertions
/// returns `()`.
pub trait Findings {
    fn list(self) -> Vec<String>;
}

impl Findings for Vec<String> {
    fn list(self) -> Vec<String> {
        self
    }
}

impl Findings for Option<String> {
    fn list(self) -> Vec<String> {
        Vec::from_iter(self)
    }
}

impl Findings for () {
    fn list(self) -> Vec<String> {
        Vec::new()
    }
}

type OfLesson = dyn Fn(&Walked) -> Vec<String> + Sync;
type OfStep = dyn Fn(At<'_>) -> Vec<String> + Sync;
type OfSight = dyn Fn(&Sight<'_>) -> Vec<String> + Sync;
type OfVisit = dyn Fn(&mut Visit<'_>) -> Vec<String> + Sync;

enum Check {
    Lesson(Box<OfLesson>),
    Step(Box<OfStep>),
    Sight(&'static [Stop], Box<OfSight>),
    Moves(Box<OfVisit>),
}

/// A check that every lesson must pass: a function, and the points in a lesson at which it is called.
pub struct Law {
    /// The name of the check function, in the form `module::function`.
    pub name: &'static str,
    check: Check,
    needs_run: bool,
    min: fn(usize) -> usize,
    /// The check runs on about one lesson in this many, unless the test run is extended.
    period: usize,
}

impl Law {
    /// Creates a check that is called once per lesson, after all steps have been visited.
    pub fn of_lesson<F: Findings>(law: impl Fn(&Walked) -> F + Sync + 'static) -> Self {
        Self::new(type_name_of_val(&law), Check::Lesson(Box::new(move |lesson| law(lesson).list())))
    }

    /// Creates a check that is called once for each step that has a run, without access to the model.
    pub fn of_step<F: Findings>(law: impl Fn(At<'_>) -> F + Sync + 'static) -> Self {
        Self::new(type_name_of_val(&law), Check::Step(Box::new(move |at| law(at).list())))
    }

    /// Creates a check that inspects the screen at the given `stops` of each step that has a run.
    pub fn at<F: Findings>(stops: &'static [Stop], law: impl Fn(&Sight<'_>) -> F + Sync + 'static) -> Self {
        Self::new(type_name_of_val(&law), Check::Sight(stops, Box::new(move |sight| law(sight).list())))
    }

    /// Creates a check that simulates its own learner input in each step that has a run.
    pub fn moving<F: Findings>(law: impl Fn(&mut Visit<'_>) -> F + Sync + 'static) -> Self {
        Self::new(type_name_of_val(&law), Check::Moves(Box::new(move |visit| law(visit).list())))
    }

    fn new(path: &'static str, check: Check) -> Self {
        let name = path.split_once("lessons::").map_or(path, |(_, name)| name);
        Self { name, check, needs_run: true, min: |_| 0, period: 1 }
    }

    pub fn also_without_run(self) -> Self {
        Self { needs_run: false, ..self }
    }

    /// Sets the minimum number of cases that the check must cover over the whole course, so that it cannot
    /// pass vacuously. `min` computes that number from the number of lessons.
    pub fn counting(self, min: fn(usize) -> usize) -> Self {
        Self { min, ..self }
    }

    /// Restricts the check to about one lesson in every `period`, unless the test run is extended.
    pub fn sampled(self, period: usize) -> Self {
        Self { period, ..self }
    }

    /// Returns whether the check runs on `lesson`. This depends only on the lesson's ID, so a new lesson does
    /// not change the sample.
    fn covers(&self, lesson: &Walked) -> bool {
        is_extended() || lesson.topic.id.bytes().map(usize::from).sum::<usize>().is_multiple_of(self.period)
    }

    pub fn makes_moves(&self) -> bool {
        matches!(self.check, Check::Moves(_))
    }
}

/// The violations found and the number of cases covered by each lesson check, identified by its name.
#[derive(Default)]
pub struct WalkReport {
    found: Vec<(&'static str, String)>,
    counts: BTreeMap<&'static str, usize>,
}

impl WalkReport {
    /// Returns one message per distinct violation, sorted by the name of the check.
    pub fn violations(&self) -> Vec<String> {
        let mut all: Vec<String> = self.found.iter().map(|(law, what)| format!("{law}: {what}")).collect();
        all.sort();
        all.dedup();
        all
    }

    /// Returns a message for each check that covered fewer cases than it requires. `lessons` is the number of
    /// lessons in the course.
    pub fn shortfalls(&self, laws: &[Law], lessons: usize) -> Vec<String> {
        let shortfall = |law: &Law| {
            let (count, min) = (self.counts.get(law.name).copied().unwrap_or(0), (law.min)(lessons));
            let min = if law.period > 1 { min_count(min, law.period) } else { min };
            (count < min).then(|| format!("{}: {count} cases, and {min} are needed", law.name))
        };
        laws.iter().filter_map(shortfall).collect()
    }

    /// Runs a check and records its findings. A panic is recorded as a violation, so that the other checks
    /// still run. Returns `false` if the check panicked.
    fn call(
        &mut self,
        name: &'static str,
        lesson: &Walked,
        at: &str,
        law: impl FnOnce() -> Vec<String>,
    ) -> bool {
        let result = catch_unwind(AssertUnwindSafe(law));
        let has_returned = result.is_ok();
        let found = result.unwrap_or_else(|panic| {
            let text = panic.downcast_ref::<String>().map(String::as_str);
            vec![text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("a panic").to_owned()]
        });
        self.found.extend(found.iter().map(|what| (name, format!("{}{at}: {what}", lesson.topic.id))));
        *self.counts.entry(name).or_default() += lesson.counted.take();
        has_returned
    }
}

/// Checks the given lessons against `laws`, in parallel on all cores.
pub fn walk(mut topics: Vec<&'static Topic>, laws: &[Law]) -> WalkReport {
    // Start with the longest lessons, so that no thread is left working alone at the end.
    topics.sort_by_cached_key(|topic| {
        Reverse(std::fs::metadata(lesson_path(topic.id)).map(|it| it.len()).ok())
    });
    let queue = Mutex::new(topics.into_iter());
    let next = || queue.lock().expect("no thread panics with the queue").next();
    let work = || {
        let mut outcome = WalkReport::default();
        std::iter::from_fn(next).for_each(|topic| walk_lesson(&Walked::new(topic), laws, &mut outcome));
        outcome
    };
    std::thread::scope(|scope| {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let (threads, mut all) =
            (Vec::from_iter((0..cores).map(|_| scope.spawn(work))), WalkReport::default());
        for thread in threads {
            let WalkReport { found, counts } = thread.join().expect("every lesson can be opened");
            all.found.extend(found);
            for (law, count) in counts {
                *all.counts.entry(law).or_default() += count;
            }
        }
        all
    })
}

fn walk_lesson(lesson: &Walked, laws: &[Law], outcome: &mut WalkReport) {
    let (parsed, mut model) = (&lesson.parsed, learner(lesson.topic.id));
    let plain = PictureSpec::default();
    let laws = Vec::from_iter(laws.iter().filter(|law| law.covers(lesson)));
    for (index, step) in parsed.steps.iter().enumerate() {
        let pictured =
            if matches!(step.task, Task::Text) { parsed.pictured_index(index) } else { Some(index) };
        let picture = pictured.and_then(|it| parsed.steps[it].run.as_ref()).map_or(&plain, |it| &it.picture);
        let at = At { lesson, index, step, picture };
        let laws: Vec<&Law> =
            laws.iter().copied().filter(|law| step.run.is_some() || !law.needs_run).collect();
        // Driving the model may also panic outside a law. In that case, continue with the next step.
        let mut of_walk = WalkReport::default();
        let has_returned = of_walk.call("the walk", lesson, &format!("/{}", at.id()), || {
            walk_step(
                &mut Visit { at, progress: model.guide().progress.clone(), model: &mut model, state: None },
                &laws,
                outcome,
            );
            Vec::new()
        });
        if !has_returned {
            outcome.found.extend(of_walk.found);
            model = learner(lesson.topic.id);
        }
    }
    for law in laws {
        if let Check::Lesson(check) = &law.check {
            outcome.call(law.name, lesson, "", || check(lesson));
        }
    }
}

fn walk_step(visit: &mut Visit<'_>, laws: &[&Law], outcome: &mut WalkReport) {
    let (at, address) = (visit.at, format!("/{}", visit.at.id()));
    let mut look = |model: &Model, stops: &[Stop]| {
        let pictures = Pictures::default();
        for &stop in stops {
            let sight = Sight { at, model, stop, pictures: &pictures };
            let address = format!("{address}, {}", sight.name());
            for law in laws {
                if let Check::Sight(stops, check) = &law.check
                    && stops.contains(&stop)
                {
                    outcome.call(law.name, at.lesson, &address, || check(&sight));
                }
            }
        }
    };
    look(visit.look(), &[Stop::Asked]);
    visit.go(State::Answered);
    if visit.model.instrument().is_some() {
        look(visit.model, &[Stop::Answered]);
        show_lanes(visit.answered());
        look(visit.model, &[Stop::Lanes]);
    } else {
        look(visit.model, &[Stop::Answered, Stop::Lanes]);
    }
    if at.step.run.is_some() && !visit.model.shows_search_result() {
        visit.model.dispatch(Msg::Guide(LessonMsg::Show(false)));
        look(visit.model, &[Stop::Lab]);
        visit.model.dispatch(Msg::Guide(LessonMsg::Show(true)));
        visit.state = None;
    }
    let is_goal = at.step.task.solution().is_some();
    // Go in reverse to end on the first wrong answer, where the laws that modify the model start.
    for nth in (0..at.step.text.choices.len()).rev().filter(|nth| is_goal || Some(*nth) != at.choice(true)) {
        visit.go(State::Chosen(nth));
        look(visit.model, &[Stop::Chosen]);
    }
    for index in 0..at.step.beats.len() {
        visit.go(State::Beat(index));
        look(visit.model, &[Stop::Beat]);
    }
    for law in laws {
        let has_returned = match &law.check {
            Check::Step(check) => outcome.call(law.name, at.lesson, &address, || check(at)),
            Check::Moves(check) => outcome.call(law.name, at.lesson, &address, || check(visit)),
            Check::Lesson(_) | Check::Sight(..) => true,
        };
        if !has_returned {
            (*visit.model, visit.state) = (learner(at.lesson.topic.id), None);
        }
    }
    // Leave this step answered if a text step follows, since that is how a learner reaches the text.
    let (lesson, next) = (&at.lesson.parsed, at.index + 1);
    if next < lesson.steps.len() && matches!(lesson.steps[next].task, Task::Text) {
        visit.go(State::Answered);
    }
}
