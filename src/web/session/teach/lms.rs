//! The page's side of a SCORM package, which resumes from the learning platform's record and reports progress
//! to the launch page.
//!
//! Work is stored per learner and attempt. Each launch starts from the platform's record, and any other work
//! in the browser is only offered for restoring.

mod unsent;

use std::rc::Rc;
use std::time::Duration;

use lightcone_app::Progress;
use lightcone_app::hand_in::weights::{Grade, Weights};
use lightcone_app::hand_in::{HandIn, Task, added_lessons, module, points, problems};
use lightcone_course::lesson::syllabus::{Course, Part};
use wasm_bindgen_futures::spawn_local;

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::scorm::{call, field, text};
use crate::kit::{dom, storage, texts};
use crate::session::page::Page;
use crate::session::teach::hand_in;
use crate::shell::library;

/// Delay between the last keystroke and checking whether the learner's code still fits in the platform's record.
const TYPING_PAUSE: Duration = Duration::from_millis(700);

/// For each lesson, its graded tasks and their step ids.
type Tasks = Vec<(points::Tasks, Vec<String>)>;

/// In a SCORM package, restores the learning platform's record and then reports every change. Does nothing
/// elsewhere.
pub(crate) fn watch(page: Page) {
    let Some(suspended) = text("suspended") else { return };
    let read = HandIn::unpack(&suspended);
    if read.is_none() && !suspended.is_empty() {
        call("unreadable", &[]);
    }
    let (mut record, mut own) = (read.unwrap_or_default(), hand_in::stored());
    // Personalised problems are generated from the name under which they were solved.
    let recorded = record.clone();
    record.name = text("name").unwrap_or_default();
    if problems::foreign(&record).len() > problems::foreign(&recorded).len() {
        record.name = recorded.name;
    }
    own.set_module(record.module);
    record.complete_from(&own);
    hand_in::replace(page, record.clone());
    let others = unsent::collect(&own, &record);

    let tasks = RwSignal::new(None::<(Course, Tasks)>);
    // Start with the record's marker, so that a report sent before the course list loads keeps all records.
    let marker = RwSignal::new(record.module);
    let current = move || {
        let mut work = hand_in::collect(page);
        work.set_module(marker.get_untracked());
        work
    };
    // If the record was too long but everything in this browser fits, the rest is in another browser.
    let is_rest_elsewhere =
        HandIn::is_partly_packed(&suspended) && !HandIn::is_partly_packed(&pack(current()));
    let pack_and_warn = move |work: HandIn| {
        let is_missing = is_rest_elsewhere || work.lacks_solutions();
        let packed = pack(work);
        call("gaps", &[HandIn::is_partly_packed(&packed).into(), is_missing.into()]);
        packed
    };
    after_typing(move || drop(pack_and_warn(current())));
    let send = Rc::new(move || {
        let work = current();
        unsent::register(&work);
        let scores = tasks.with_untracked(|tasks| {
            tasks.as_ref().map(|(course, tasks)| scores(*course, tasks, &work)).unwrap_or_default()
        });
        let grade = tasks.with_untracked(|tasks| {
            tasks.as_ref().and_then(|(course, tasks)| weighted_grade(*course, tasks, &work))
        });
        let grade = grade.map(|grade| grade.to_string()).unwrap_or_default();
        call("report", &[pack_and_warn(work).into(), scores.into(), grade.into()]);
    });
    spawn_local(unsent::offer(page, others, send.clone()));
    spawn_local(async move {
        if let Some(listed) = library::list().await.module {
            marker.set(Some(listed));
        }
        match count_tasks().await {
            Some(all) => tasks.set(Some((library::course().await, all))),
            None => call("unscored", &[]),
        }
    });
    // Report the code typed in an exercise when the window loses the focus or is hidden.
    for (target, event) in [(window().into(), "blur"), (document().into(), "visibilitychange")] {
        let (target, send): (web_sys::EventTarget, _) = (target, send.clone());
        dom::listen(&target, event, move |_: web_sys::Event| send());
    }
    let state = page.part(|model| {
        let (progress, lesson) = (&model.guide().progress, model.lesson_id());
        let evidence = progress.evidence(lesson, model.guide().step_id()).to_owned();
        let first = progress.first_answer(lesson, model.guide().step_id());
        (progress.store(lesson), evidence + first, model.dialog.is_some())
    });
    follow(move || {
        state.with(|_| ());
        tasks.track();
        page.screen();
        page.writing.track();
        page.solved.track();
        if marker.get().is_some() {
            storage::track_results();
        }
        let send = send.clone();
        // The launch page reads the learner's position from the URL, which is written in the same round of
        // effects.
        dom::when_settled(move || send());
    });
}

/// Packs `work` for the platform. Returns an empty string if not even its results fit.
fn pack(work: HandIn) -> String {
    let room = field("room").and_then(|room| room.as_f64()).unwrap_or(0.0);
    work.pack(room as usize).unwrap_or_default()
}

/// Calls `then` whenever the learner pauses after typing.
fn after_typing(then: impl Fn() + Copy + 'static) {
    let edits = StoredValue::new(0_u32);
    // The code editor's events do not bubble.
    dom::listen_first(&document(), "input", move |_: web_sys::Event| {
        let edit = edits.get_value().wrapping_add(1);
        edits.set_value(edit);
        let if_last = move || {
            if edits.get_value() == edit {
                then();
            }
        };
        set_timeout(if_last, TYPING_PAUSE);
    });
}

/// Returns the ids of the package's lessons, excluding any that the learner dropped on the page.
async fn lesson_ids() -> Vec<&'static str> {
    let parts = library::course().await.parts.iter().filter(|part| part.id != Part::DROPPED);
    parts.flat_map(|part| part.topics).map(|topic| topic.id).collect()
}

/// Loads the tasks of all the package's lessons. Returns `None` if any lesson fails to load, because omitting
/// it would inflate the score.
async fn count_tasks() -> Option<Tasks> {
    let mut all = Tasks::new();
    for id in lesson_ids().await {
        texts::sleep(Duration::from_millis(20)).await;
        let lesson = library::load(id).await.ok()?;
        let steps = lesson.steps.iter();
        all.push((
            points::Tasks::new(&lesson),
            steps.filter(|step| Task::of(step).is_some()).map(|step| step.id.clone()).collect(),
        ));
    }
    Some(all)
}

/// Formats the score for the launch page. Only a course with a module marker scores tasks outside its lessons.
fn scores(course: Course, tasks: &Tasks, work: &HandIn) -> String {
    if course.module.is_none() {
        return lesson_scores(course, tasks, &problems::counted(work));
    }
    let lessons = Vec::from_iter(tasks.iter().map(|(tasks, _)| tasks.clone()));
    module::scorm_scores(&hand_in::module::assigned(course).concat(), work, &lessons)
}

/// Returns the module's grade, if the teacher built the package with weights.
fn weighted_grade(course: Course, tasks: &Tasks, work: &HandIn) -> Option<Grade> {
    let weights = Weights::parse(&text("weights")?).ok().filter(|_| course.module.is_some())?;
    let lessons = Vec::from_iter(tasks.iter().map(|(tasks, _)| tasks.clone()));
    let [items, added] = hand_in::module::assigned(course);
    weights.grade(module::scorm_components(&items, &added, work, &lessons))
}

/// Formats one line per scored lesson: its id, points, maximum points, tasks answered, steps completed, wrong
/// answers and total steps.
fn lesson_scores(course: Course, tasks: &Tasks, progress: &Progress) -> String {
    let line = |(tasks, ids): &(points::Tasks, Vec<String>)| {
        let lesson = tasks.lesson;
        let (way, steps) = (progress.credited_way(lesson), progress.steps(lesson));
        let points = ids.iter().filter(|id| progress.has_point(lesson, id)).count();
        let is_task = |place: &&usize| steps.get(**place).is_some_and(|id| ids.contains(id));
        let (answered, wrong) =
            (way.done.iter().filter(is_task).count(), way.missed.iter().filter(is_task).count());
        let (points, of) = tasks
            .earlier(progress, true)
            .map_or((points, ids.len()), |earlier| (earlier.points, earlier.total));
        // A point may have been earned in a step that has since been retired.
        let answered = answered.max(points);
        let line = format!("{lesson} {points} {of} {answered} {} {wrong} {}\n", way.done.len(), way.steps);
        (lesson, points == of, line)
    };
    let mut lines: Vec<_> = tasks.iter().map(line).collect();
    if !course.is_listed {
        // A platform overwrites the score, so a half-finished new lesson would cost the learner their full
        // marks.
        let (added, uncounted) = (added_lessons::lessons(progress), added_lessons::uncounted(progress));
        let had_full_marks = lines.iter().all(|(lesson, is_full, _)| *is_full || added.contains(lesson));
        lines.retain(|(lesson, is_full, _)| !uncounted.contains(lesson) && (*is_full || !had_full_marks));
    }
    lines.into_iter().map(|(.., line)| line).collect()
}
