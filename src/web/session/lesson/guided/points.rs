//! Shows the learner's points, a link to each task that has not earned its point, and the hand-in button.

use lightcone_app::hand_in::points::{Missing, Tasks};
use lightcone_app::hand_in::{HandIn, Outcome, Task, problems};
use lightcone_app::route::{Form, Route};
use lightcone_app::{Dialog, LessonMsg, Model, Msg, Phase, Progress, titles};
use lightcone_course::lesson::syllabus::{self, Course, challenges_after};
use wasm_bindgen_futures::spawn_local;

use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, scorm};
use crate::session::lesson::ways;
use crate::session::page::Page;
use crate::session::teach::hand_in::{self, tasks};

/// The limit above which the list of unfinished tasks starts collapsed, to keep a lesson's last step
/// uncluttered. Both the tasks and the step's other links count towards it.
const MAX_UNFOLDED: usize = 4;

/// The points earned and available in one or more lessons.
#[derive(Clone, Default, PartialEq)]
struct Points {
    earned: usize,
    total: usize,
    /// The number of lessons whose points are counted against an earlier version (edition) of the lesson.
    earlier: usize,
    /// The number of newly added lessons that do not count towards the score yet.
    added: usize,
    /// For each lesson with missing points: its id, its title, and the tasks that have not earned a point.
    missing: Vec<(&'static str, &'static str, Vec<Missing>)>,
    /// The points available in built-in lessons that have not been started. Their tasks are not listed.
    not_begun: usize,
}

impl Points {
    fn add(&mut self, tasks: &Tasks, title: &'static str, progress: &mut Progress) {
        let counts_solved = !scorm::attempt_scope().is_empty();
        let earlier = tasks.earlier(progress, counts_solved);
        let missing = tasks.missing(progress, counts_solved);
        let present = (tasks.max_points() - missing.len(), tasks.max_points());
        let (earned, of) = earlier.map_or(present, |earlier| (earlier.points, earlier.total));
        self.earned += earned;
        self.total += of;
        self.earlier += usize::from(earlier.is_some());
        if earned < of {
            self.missing.push((tasks.lesson, title, missing));
        }
    }
}

/// Returns whether a teacher collects the learner's work. This is assumed for a custom course, in a SCORM
/// package, or once the learner has entered a name.
pub fn has_teacher(page: Page) -> bool {
    let is_built_in = page.read(|model| model.course() == Course::default());
    !is_built_in || scorm::is_package() || !hand_in::identity::get().0.is_empty()
}

/// Builds the course's points panel, if the learner has a teacher. The built-in course shows it only after a
/// step has been completed.
pub fn of_course(page: Page) -> El {
    let is_wanted = page.read(|model| {
        let progress = &model.guide().progress;
        model.course().is_listed || progress.lessons().any(|id| progress.has_work(id))
    });
    if is_wanted && has_teacher(page) { counted(page, true) } else { el("div") }
}

/// Builds the course's points panel for the hand-in dialog, without the hand-in button.
pub fn in_hand_in(page: Page) -> El {
    counted(page, false)
}

/// Returns a view of the points earned, which appears in a lesson's last step. The last lesson of a custom
/// course shows the whole course's points. A learner without a teacher sees their progress instead.
pub fn at_end(page: Page) -> impl Fn() -> Vec<El> {
    let points = page.part(move |model| {
        let (guide, id) = (model.guide(), model.lesson_id());
        guide.lesson(id).filter(|lesson| guide.step + 1 == lesson.steps.len())?;
        let is_asking = guide.phase != Phase::Answered && Task::of(guide.present()?).is_some();
        let is_beside = model.present_challenge().is_some() || id == syllabus::ENDING.id;
        let is_uncounted = is_beside && model.course().find(id).is_none();
        if is_asking || is_uncounted || page.is_embedded || !guide.is_shown {
            return None;
        }
        // This runs on every frame, so it only collects the inputs that the points depend on.
        let course = model.course();
        let is_last = course.is_listed && course.topics().last().is_some_and(|last| last.id == id);
        Some((id, is_last, guide.progress.store(id), guide.progress.evidence(id, guide.step_id()).to_owned()))
    });
    let foreign = hand_in::identity::foreign(page);
    move || match points.get().inspect(|_| _ = foreign.get()) {
        None => Vec::new(),
        Some((_, true, ..)) => vec![untrack(|| counted(page, true))],
        Some((id, ..)) if !has_teacher(page) && syllabus::find(id).is_some() => {
            let is_stored = RwSignal::new(false);
            // Wait for another effect to save the step as completed.
            dom::when_settled(move || _ = is_stored.try_set(true));
            let says = move || if is_stored.get() { super::path::module_progress(page) } else { Vec::new() };
            vec![el("p").class("how-far").shows(says)]
        }
        Some(_) => page.read(of_lesson).map(|it| fill(page, frame(), &it, true, true)).into_iter().collect(),
    }
}

fn of_lesson(model: &Model) -> Option<Points> {
    let (guide, id, mut points) = (model.guide(), model.lesson_id(), Points::default());
    let mut work = HandIn::default();
    (work.name, work.student_number) = hand_in::identity::get();
    work.progress.clone_from(&guide.progress);
    points.add(&Tasks::new(id, guide.lesson(id)?, guide.ids()), "", &mut problems::counted(&work));
    (points.total > 0).then_some(points)
}

fn frame() -> El {
    el("div").class("points")
}

/// Builds a panel that shows the course's points once its lessons have loaded.
fn counted(page: Page, has_button: bool) -> El {
    let points = RwSignal::new(None);
    spawn_local(async move {
        let counted = count(page, tasks::course(page).await).await;
        // The panel may be gone by now.
        let _ = points.try_set(Some(counted));
    });
    el("div").class("points-place").shows(move || {
        vec![points.with(|points| match points {
            None => frame().child(el("p").class("muted").text(say!("points.counting"))),
            Some(Err(why)) => frame().child(el("p").text(&say!("points.failed", why))),
            Some(Ok(points)) => fill(page, frame(), points, has_button, false),
        })]
    })
}

async fn count(page: Page, course: Course) -> Result<Points, String> {
    let (mut progress, mut points) = (problems::counted(&hand_in::collect(page)), Points::default());
    let uncounted = tasks::uncounted(course, &progress);
    points.added = uncounted.len();
    for topic in course.topics().filter(|topic| !uncounted.contains(&topic.id)) {
        match tasks::untouched(course, &progress, topic.id) {
            Some((of, _)) => (points.total, points.not_begun) = (points.total + of, points.not_begun + of),
            None => points.add(&tasks::load(topic.id).await?, titles::term(topic), &mut progress),
        }
    }
    Ok(points)
}

/// Builds a progress bar that is filled to the fraction `n / all`.
pub fn share_bar(n: usize, all: usize) -> El {
    let (bar, filled) = (el("span").class("share-bar"), el("i").class("is-right"));
    dom::set_style(bar.raw(), "--of", &all.max(1).to_string());
    dom::set_style(filled.raw(), "--count", &n.to_string());
    bar.child(filled)
}

fn fill(page: Page, panel: El, points: &Points, has_button: bool, is_lesson: bool) -> El {
    let (n, all) = (points.earned, points.total);
    let says = if is_lesson { say!("points.of-lesson", n, all) } else { say!("points.of-course", n, all) };
    let hand_in =
        has_button.then(|| button("", move || page.open(Dialog::HandIn)).text(say!("hand-in.title")));
    let panel = panel.child(el("p").child(el("b").text(&says)).child(share_bar(n, all))).maybe(hand_in);
    let changed = || {
        if is_lesson {
            say!("points.lesson-changed").to_owned()
        } else {
            say!("points.lessons-changed", n = points.earlier)
        }
    };
    let panel = panel.maybe((points.earlier > 0).then(|| el("small").text(&changed())));
    let added = || el("small").text(&say!("points.lessons-added", n = points.added));
    let panel = panel.maybe((points.added > 0).then(added));
    if n == all {
        return panel;
    }
    let mut list = el("ul");
    for (lesson, title, missing) in &points.missing {
        // Only retired tasks are missing. The current edition is scored once the learner opens it.
        let open = missing.is_empty().then(|| {
            el("li").child(el("a").attr("href", &["#", lesson].concat()).text(say!("points.open-changed")))
        });
        let tasks = el("ul").children(missing.iter().map(|task| link(page, lesson, task))).maybe(open);
        list = list.child(el("li").maybe((!is_lesson).then(|| el("b").text(title))).child(tasks));
    }
    let rest = (points.not_begun > 0).then(|| el("p").text(&say!("points.not-begun", n = points.not_begun)));
    let fold =
        el("details").child(el("summary").text(&say!("points.missing", n = all - n))).child(list).maybe(rest);
    let links = || ways::count_of_step(page) + challenges_after(page.read(Model::lesson_id)).len();
    let others = if is_lesson { links() } else { 0 };
    panel.child(if all - n + others <= MAX_UNFOLDED { fold.attr("open", "") } else { fold })
}

fn link(page: Page, lesson: &'static str, task: &Missing) -> El {
    let is_personal = page.read(|it| problems::is_personal(it.guide().progress.evidence(lesson, &task.id)));
    let why = match task.outcome {
        Some(Outcome::Rejected) if is_personal => say!("points.foreign"),
        None => say!("points.open"),
        Some(Outcome::Failed) => say!("points.wrong"),
        Some(Outcome::Shown) => say!("points.shown"),
        Some(Outcome::Rejected) => say!("points.rejected"),
        Some(_) => say!("points.unverified"),
    };
    let link =
        el("a").attr("href", &Route::step(lesson, &task.id, Form::Guided).to_fragment()).text(&task.heading);
    let (id, is_wrong) = (task.id.clone(), task.outcome == Some(Outcome::Failed));
    let click = move |_: web_sys::Event| {
        // The link may point to the current address, in which case no navigation closes the dialog.
        if page.read(|model| model.dialog.is_some()) {
            page.send(Msg::Close);
        }
        // Reset the step, because merely visiting it would show the wrong answer again.
        let place = page.read(|model| model.guide().lesson(lesson).and(model.guide().ids().place(&id)));
        if let Some(place) = place.filter(|_| is_wrong) {
            page.send(Msg::Guide(LessonMsg::Step(place)));
        }
    };
    el("li").child(link.on("click", click)).text(" ").child(el("small").text(why))
}
