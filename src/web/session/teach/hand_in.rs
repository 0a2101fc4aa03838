//! Moves the learner's work between browser storage and hand-in files: saves the evidence of solved steps,
//! collects all work, and restores it.

mod backup;
mod challenges;
mod files;
mod grading;
mod host;
pub(crate) mod identity;
pub(crate) mod module;
pub(crate) mod restoring;
pub(crate) mod tasks;

use std::sync::Arc;

use lightcone_app::hand_in::backup::{Backup, RestoredCode};
use lightcone_app::hand_in::identity::Identity;
use lightcone_app::hand_in::{Best, HandIn, Program, faulty_question};
use lightcone_app::storage_keys::{
    CODE, EVIDENCE, FIRST_ANSWER, Family, IS_SOLUTION_SHOWN, IS_SOLVED, Key, NAME, PASSED_CODE, PROGRESS,
    RESTORED, STUDENT_NUMBER, UNFORCED,
};
use lightcone_app::{Model, Progress};
use lightcone_course::lesson::syllabus::Course;
use lightcone_course::lesson::{Lesson, retired};
use lightcone_exercises::{Answer, Ask};

pub(crate) use self::grading::{Against, grade, grade_book, grade_if_any, read_roster, take_roster};
use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::versions::SavedText;
use crate::kit::{judge, restores, storage};
use crate::session::lesson::guided;
use crate::session::page::{Page, solved};
use crate::shell::{address, library, records};

/// Returns the storage key for a step's evidence, the record of the learner's solution that grading checks.
/// Each step has its own key, so that a tab with older progress cannot erase another tab's evidence.
fn evidence_key(lesson: &str, step: &str) -> Key {
    EVIDENCE.of(&[lesson, step].join("/"))
}

/// Stores the record of the learner's solution to a lesson step.
fn store_evidence(key: &Key, value: &str) {
    if !value.is_empty() && *key == evidence_key(faulty_question::LESSON, faulty_question::STEP) {
        storage::set_setting(&UNFORCED, "yes");
    }
    storage::set_setting(key, value);
}

/// Loads the stored first answers into `progress`. They override this tab's answers.
fn load_first_answers(progress: &mut Progress) {
    for name in storage::names(&FIRST_ANSWER) {
        let first = storage::setting(&FIRST_ANSWER.of(&name)).filter(|it| !it.is_empty());
        if let Some(((lesson, step), first)) = name.split_once('/').zip(first) {
            progress.set_first_answer(lesson, step, &first);
        }
    }
}

/// Adds the stored grading data to `progress`: each step's recorded solution (evidence) and first answer. The
/// steps themselves must already have been read from storage.
pub(crate) fn load_evidence(progress: &mut Progress) {
    load_first_answers(progress);
    for lesson in progress.lessons().map(str::to_owned).collect::<Vec<_>>() {
        for step in progress.stored_steps(&lesson) {
            let stored = |(lesson, step): (&str, &str)| {
                storage::setting(&evidence_key(lesson, step)).filter(|it| !it.is_empty())
            };
            let of_former = || stored(retired::former_address(&lesson, &step)?);
            let evidence = stored((&lesson, &step)).or_else(of_former).unwrap_or_default();
            progress.set_evidence(&lesson, &step, &evidence);
        }
    }
    if storage::setting(&UNFORCED).is_none() && faulty_question::credit(progress) {
        store_lesson(progress, faulty_question::LESSON);
    }
}

/// Installs effects that save the current step's grading data. The learner's recorded solution (evidence) is
/// saved whenever it changes. Their first answer is saved only once.
pub(crate) fn watch(page: Page) {
    let first = page.part(|model| {
        let (lesson, step) = (model.lesson_id(), model.guide().step_id());
        (
            FIRST_ANSWER.of(&[lesson, step].join("/")),
            model.guide().progress.first_answer(lesson, step).to_owned(),
        )
    });
    follow(move || first.with(|(key, first)| set_if_absent(key, first)));
    let present = page.part(|model| {
        let (lesson, step) = (model.lesson_id(), model.guide().step_id());
        (evidence_key(lesson, step), model.guide().progress.evidence(lesson, step).to_owned())
    });
    challenges::watch(page);
    let mut last_key = None;
    follow(move || {
        let (key, evidence) = present.get();
        // On entering a step, do not overwrite storage: another tab may have saved newer evidence.
        let is_new = storage::setting(&key).is_none_or(|stored| {
            last_key.as_ref() == Some(&key)
                && !Best::beats(&stored, &evidence)
                && !page.read(lacks_stored_point)
        });
        if !evidence.is_empty() && is_new {
            store_evidence(&key, &evidence);
        }
        last_key = Some(key);
    });
}

/// Returns the stored progress in the current lesson, with the grading data of only the current step.
fn stored_step(model: &Model) -> Progress {
    let (lesson, step) = (model.lesson_id(), model.guide().step_id());
    let stored = |key: Key| storage::setting(&key).unwrap_or_default();
    let mut progress = Progress::default();
    progress.restore(lesson, &stored(PROGRESS.of(lesson)));
    progress.set_evidence(lesson, step, &stored(evidence_key(lesson, step)));
    progress.set_first_answer(lesson, step, &stored(FIRST_ANSWER.of(&[lesson, step].join("/"))));
    progress
}

/// Returns whether another tab has earned the current step's point, and this tab has not.
fn lacks_stored_point(model: &Model) -> bool {
    let (lesson, step) = (model.lesson_id(), model.guide().step_id());
    !model.guide().progress.has_point(lesson, step) && stored_step(model).has_point(lesson, step)
}

/// Saves a lesson's progress and the recorded solution (evidence) of one of its steps, which need not be the
/// current step.
pub(crate) fn store_step(page: Page, lesson: &str, step: &str) {
    page.read(|model| {
        let progress = &model.guide().progress;
        if let Some(line) = progress.store(lesson) {
            guided::store_progress(lesson, &line);
            storage::set_setting(&evidence_key(lesson, step), progress.evidence(lesson, step));
        }
    });
    // A SCORM package reports all work when this signal fires.
    page.solved.update(|_| ());
}

/// Collects all of the learner's work in this browser, including that of other tabs.
pub(crate) fn collect(page: Page) -> HandIn {
    let mut work = stored();
    let of_tabs = std::mem::replace(&mut work.progress, page.read(|model| model.guide().progress.clone()));
    work.progress.merge(&of_tabs);
    load_first_answers(&mut work.progress);
    work
}

/// Returns the task on screen, unless the current course lists it. *Hand in* is then for that task.
pub(crate) fn task_on_screen(page: Page) -> Option<Arc<Lesson>> {
    // The model keeps its lesson while another screen is shown.
    let id = address::parse(&address::fragment()).lesson_id()?;
    page.read(|model| lightcone_app::protocol_task::unlisted(model, id))
}

/// Builds the learner's hand-in for `task`, or else for the current course. It holds only what can be graded.
pub(crate) async fn build(page: Page, task: Option<Arc<Lesson>>) -> HandIn {
    let (course, mut work) = (tasks::course(page).await, collect(page));
    work.backup = Backup::of_results(&storage::setting);
    work.set_module(course.effective_module());
    if let Some(task) = task {
        work.set_lone_task(&task);
    } else {
        work.course = Some(tasks::named(course, &work.progress).await);
        work.keep_only(course);
    }
    with_restored_names(work)
}

/// Builds a backup of all of the learner's work. It names the current course, in case it is handed in by mistake.
pub(crate) async fn build_backup(page: Page) -> HandIn {
    let (course, mut work) = (tasks::course(page).await, collect(page));
    work.backup = backup::collect();
    work = with_all_records(work);
    records::stored().all().for_each(|(key, evidence)| _ = work.records.offer(key, evidence));
    work.module = course.effective_module();
    work.course = Some(tasks::named(course, &work.progress).await);
    with_restored_names(work)
}

/// Adds the names in the files from which any part of `work` was restored.
fn with_restored_names(mut work: HandIn) -> HandIn {
    let own = subjects(&work);
    let is_used = |name: &String| {
        storage::setting(&RESTORED.of(name)).is_some_and(|ids| ids.split(' ').any(|id| own.contains(&id)))
    };
    work.restored_from = storage::names(&RESTORED).into_iter().filter(is_used).collect();
    work
}

/// Records the learner's name from a hand-in file that is being restored. A later hand-in that includes the
/// same lessons or exercises then states whose work was restored.
fn note_restored(work: &HandIn) {
    let work = &with_all_records(work.clone());
    for name in work.restored_from.iter().chain([&work.name]).filter(|name| !name.is_empty()) {
        let key = RESTORED.of(name);
        let (known, mut ids) = (storage::setting(&key).unwrap_or_default(), subjects(work));
        ids.retain(|id| known.split(' ').all(|known| known != *id));
        ids.extend(known.split_whitespace());
        storage::set_setting(&key, &ids.join(" "));
    }
}

/// Returns `work` with a record for each task of the module that it has evidence for, including older evidence.
fn with_all_records(mut work: HandIn) -> HandIn {
    work.set_module(Course::default().effective_module());
    work
}

/// Returns the ids of the lessons, exercises and records in a hand-in.
fn subjects(work: &HandIn) -> Vec<&str> {
    let lessons = work.progress.lessons().chain(work.drafts.iter().map(|draft| draft.lesson.as_str()));
    let exercises = work.programs.iter().map(|program| program.exercise.as_str());
    lessons.chain(exercises).chain(work.records.all().map(|(key, _)| key)).collect()
}

/// Reads the learner's work from browser storage.
pub(crate) fn stored() -> HandIn {
    let mut work = HandIn::default();
    (work.name, work.student_number) = identity::get();
    work.progress = guided::stored_progress();
    work.drafts = challenges::stored();
    work.records = records::stored();
    let programs = lightcone_exercises::TITLES.into_iter().map(|(id, _)| stored_program(id));
    work.programs =
        programs.filter(|it| it.is_solved || it.is_shown || !it.editor_text().is_empty()).collect();
    work
}

/// Replaces all work in this browser with `work`. Must be called before any lesson is opened.
pub(crate) fn replace(page: Page, work: HandIn) {
    for kind in [&PROGRESS, &EVIDENCE, &FIRST_ANSWER, &PASSED_CODE, &IS_SOLVED, &IS_SOLUTION_SHOWN] {
        storage::names(kind).iter().for_each(|name| storage::forget_setting(&kind.of(name)));
    }
    for (id, _) in lightcone_exercises::TITLES {
        storage::forget_setting(&CODE.of(id));
    }
    // Work without a module carries no records, so it cannot replace those in the browser.
    if work.module.is_some() {
        records::forget();
    }
    page.change(|model| model.remember(Progress::default()));
    // The platform's record and this storage belong to one learner, however each spells the name.
    set_if_absent(&NAME, &work.name);
    set_if_absent(&STUDENT_NUMBER, &work.student_number);
    merge(page, work, &[], &[]);
}

/// Stores `text` as an exercise's draft, and keeps the previous draft so that the editor can offer to restore
/// it.
pub(crate) fn set_draft(exercise: &str, text: &str) {
    let name = CODE.of(exercise);
    permit(Replacement::UnsentCode(&name, &storage::setting(&name).unwrap_or_default()));
    storage::set_setting(&name, text);
}

fn stored_program(id: &str) -> Program {
    let stored = |kind: &Family| storage::setting(&kind.of(id));
    let mut program = Program::default();
    id.clone_into(&mut program.exercise);
    program.passed = stored(&PASSED_CODE).unwrap_or_default();
    program.draft = stored(&CODE).filter(|draft| *draft != program.passed).unwrap_or_default();
    (program.is_solved, program.is_shown) =
        (stored(&IS_SOLVED).is_some(), stored(&IS_SOLUTION_SHOWN).is_some());
    program
}

/// Returns the starter code of an exercise, or an empty string if it cannot be loaded.
async fn starter_code(exercise: &str) -> String {
    // A new request would cancel the one in progress.
    judge::when_free().await;
    match judge::ask(&Ask { exercise: exercise.to_owned(), text: None }).await {
        Ok(Answer::Task(task)) => task.given,
        _ => String::new(),
    }
}

/// Merges a hand-in into this browser's work. Where an exercise's code conflicts, the local code is kept, and
/// the exercise id and the hand-in's code are returned.
pub(crate) async fn restore(page: Page, work: HandIn) -> Vec<(String, String)> {
    // Progress from an older version of a lesson has different step ids, and the lesson is needed to match
    // them up.
    let own = collect(page).progress;
    let differs = |id: &&str| own.way(id).steps > 0 && own.steps(id) != work.progress.steps(id);
    let mut changed = Vec::new();
    for id in work.progress.lessons().filter(differs) {
        changed.extend(library::load(id).await);
    }
    let mut starters = Vec::new();
    for program in &work.programs {
        // Loading the judge takes time, and only a choice between two texts needs it.
        let has_choice = !program.draft.is_empty() && !program.passed.is_empty()
            || !stored_program(&program.exercise).editor_text().is_empty();
        starters.push(if has_choice { starter_code(&program.exercise).await } else { String::new() });
    }
    identity::store(&identity::stored().completed_from(&Identity::of(&work)));
    merge(page, work, &changed, &starters)
}

/// Merges a hand-in file into the work stored in this browser. Returns the exercises whose code conflicts,
/// each as its id and the file's code. The `changed` lessons are used to match old step ids with new ones.
/// `starters` has the starter code for each of the file's programs, where it is known.
fn merge(page: Page, work: HandIn, changed: &[Lesson], starters: &[String]) -> Vec<(String, String)> {
    let HandIn { progress, programs, drafts, backup, records, .. } = with_all_records(work);
    let restored: Vec<String> = progress.lessons().map(str::to_owned).collect();
    page.change(|model| {
        model.merge_progress(guided::stored_progress(), changed);
        model.merge_progress(progress, changed);
        restored.iter().for_each(|lesson| store_lesson(&model.guide().progress, lesson));
    });
    challenges::restore(page, &drafts);
    let mut kept = Vec::new();
    for (index, program) in programs.iter().enumerate() {
        let id = &program.exercise;
        match program.restored_over(&stored_program(id), starters.get(index).map_or("", String::as_str)) {
            RestoredCode::Unchanged => {}
            RestoredCode::Taken(text) => storage::set_setting(&CODE.of(id), text),
            RestoredCode::Conflict(text) => {
                // A temporary owner frees the handle.
                Owner::new().with(|| SavedText::new(CODE.of(id)).set_aside(text));
                kept.push((id.clone(), text.to_owned()));
            }
        }
        let mark = |is_set| if is_set { "yes" } else { "" };
        let (is_solved, is_shown) = (mark(program.is_solved), mark(program.is_shown));
        for (kind, value) in
            [(&PASSED_CODE, program.passed.as_str()), (&IS_SOLVED, is_solved), (&IS_SOLUTION_SHOWN, is_shown)]
        {
            set_if_absent(&kind.of(id), value);
        }
    }
    backup::restore(&backup);
    records::restore(&records);
    page.solved.set(solved::stored());
    restores::notify();
    kept
}

fn store_lesson(progress: &Progress, lesson: &str) {
    storage::set_setting(&PROGRESS.of(lesson), &progress.store(lesson).unwrap_or_default());
    for step in progress.stored_steps(lesson) {
        let (key, evidence) = (evidence_key(lesson, &step), progress.evidence(lesson, &step));
        if storage::setting(&key).unwrap_or_default() != evidence {
            store_evidence(&key, evidence);
        }
        // Another tab may have stored an earlier answer than this tab's.
        set_if_absent(&FIRST_ANSWER.of(&[lesson, &step].join("/")), progress.first_answer(lesson, &step));
    }
}

fn set_if_absent(key: &Key, value: &str) {
    if !value.is_empty() && storage::setting(key).is_none_or(|own| own.is_empty()) {
        storage::set_setting(key, value);
    }
}
