//! Grades work on an earlier edition (released version) of a built-in lesson.
//!
//! A task that still exists is graded by the current lesson, so that corrections to the judge also apply to
//! old work. A removed task is graded against the newest archived file that has it.

use lightcone_course::lesson::Lesson;

use crate::Progress;
use crate::logic::hand_in::points::Tasks;
use crate::logic::hand_in::report::task_names::AssignedStep;
use crate::logic::hand_in::{Gradebook, HandIn, Mark, Outcome, Row, editions};
use crate::state::stored::editions::Edition;
use crate::state::stored::task::Task;

/// The learners' work on the removed tasks that one archived lesson file has.
#[derive(Debug)]
pub struct EarlierWork {
    /// The work, to be graded against [`EarlierWork::file`].
    pub book: Gradebook,
    archive: Edition,
    /// For each row of `book`, its index in the main gradebook.
    indices: Vec<usize>,
}

impl EarlierWork {
    /// Returns the path of the archived file, relative to the `www` directory or the web page.
    pub fn file(&self) -> String {
        self.archive.file()
    }
}

impl Gradebook {
    /// Scores each learner who used an earlier edition of `lesson` on that edition's tasks, and returns their work
    /// on removed tasks. Flags any hand-in whose edition is unknown. Call this after grading the current lesson.
    pub fn earlier_work(&mut self, lesson: &Lesson) -> Vec<EarlierWork> {
        let tasks = Tasks::new(lesson);
        let mut all = Vec::<EarlierWork>::new();
        for (index, row) in self.rows.iter_mut().enumerate().filter(|(_, row)| row.is_assigned(lesson.id)) {
            row.marks.retain(|mark| mark.lesson != lesson.id || !is_retired_without_task(mark));
            let Some(edition) = row.choose_lesson_version(&tasks) else { continue };
            row.assign_edition(lesson, edition, tasks.max_points());
            let own = row.progress_in(lesson);
            for archive in Edition::all(lesson.id) {
                let is_graded_there = |id: &str| {
                    edition.tasks().any(|(task, _)| editions::stands_for(lesson.id, id, task))
                        && Edition::archive_of(lesson.id, id) == Some(archive)
                };
                let Some(work) = row.retired_work(lesson, &own, &is_graded_there) else { continue };
                let nth = all.iter().position(|it| it.archive == archive).unwrap_or_else(|| {
                    // An earlier edition keeps the name of the current lesson.
                    let book = Self { names: self.names.clone(), ..Self::default() };
                    all.push(EarlierWork { book, archive, indices: Vec::new() });
                    all.len() - 1
                });
                all[nth].indices.push(index);
                all[nth].book.rows.push(Row::new(String::new(), Ok(work)));
            }
        }
        // The results are listed in the order in which the tasks were removed.
        all.sort_by_key(|work| work.archive.release);
        all
    }

    /// Merges the graded `work` into this gradebook.
    pub fn count_earlier(&mut self, lesson: &Lesson, work: EarlierWork) {
        for (index, earlier) in work.indices.into_iter().zip(work.book.rows) {
            let row = &mut self.rows[index];
            let is_graded = |id: &str| earlier.marks.iter().any(|own| own.id == id);
            row.marks.retain(|mark| mark.lesson != lesson.id || !is_graded(&mark.id));
            for step in &mut row.steps {
                let is_removed = step.lesson == lesson.id && lesson.ids.place(&step.id).is_none();
                if is_removed && let Some(archived) = earlier.steps.iter().find(|it| it.id == step.id) {
                    step.heading.clone_from(&archived.heading);
                }
            }
            row.titles.extend(earlier.titles);
            row.marks.extend(earlier.marks);
            row.firsts.extend(earlier.firsts);
            row.submissions.extend(earlier.submissions);
        }
        self.tallies.extend(work.book.tallies);
    }
}

/// Returns whether the result `mark` is for a removed lesson step that was worth no points. Such results need
/// not be reported.
fn is_retired_without_task(mark: &Mark) -> bool {
    let has_no_task = |edition: Edition| {
        edition.steps().any(|id| id == mark.id) && edition.tasks().all(|(id, _)| id != mark.id)
    };
    mark.outcome == Outcome::Retired && Edition::all(mark.lesson).any(has_no_task)
}

impl Row {
    /// Returns the older lesson version (edition) to grade this hand-in against, if any. Uses the version
    /// recorded in the file, or else infers it from the steps that the file lists.
    fn choose_lesson_version(&mut self, tasks: &Tasks) -> Option<Edition> {
        let (work, lesson) = (self.hand_in.as_ref().ok()?, tasks.lesson);
        let mut named = work.course.iter().flat_map(|course| &course.lessons);
        if let Some((_, named)) = named.find(|(id, named)| id == lesson && !named.is_empty()) {
            if editions::is_same(named, &tasks.fingerprint) {
                return None;
            }
            let is_named = |edition: &Edition| editions::is_same(named, &edition.fingerprint());
            let edition = Edition::all(lesson).find(is_named).filter(|edition| tasks.supersedes(*edition));
            self.mismatched.extend(edition.is_none().then_some(lesson));
            return edition;
        }
        tasks.earlier(&work.progress, false).map(|earlier| earlier.edition).or_else(|| {
            Edition::of_release(self.release?, lesson).filter(|edition| tasks.supersedes(*edition))
        })
    }

    /// Replaces the `present` tasks of `lesson` with those of `edition`, keeping the results of the tasks in both.
    fn assign_edition(&mut self, lesson: &Lesson, edition: Edition, present: usize) {
        let is_kept = |id: &str| {
            lesson
                .ids
                .place(id)
                .is_some_and(|own| edition.tasks().any(|task| lesson.ids.place(task.0) == Some(own)))
        };
        self.marks.retain(|mark| {
            let is_unknown = mark.outcome == Outcome::Retired && edition.steps().all(|id| id != mark.id);
            mark.lesson != lesson.id || is_kept(&mark.id) || is_unknown
        });
        self.steps.retain(|step| step.lesson != lesson.id || is_kept(&step.id));
        for (id, right) in edition.tasks().filter(|(id, _)| lesson.ids.place(id).is_none()) {
            // The archived file, which has the heading, is loaded only if there is work to grade.
            let task = if right.is_some() { Task::Question } else { Task::Goal };
            self.steps.push(AssignedStep {
                lesson: lesson.id,
                id: id.to_owned(),
                heading: id.to_owned(),
                task,
            });
        }
        self.firsts.retain(|(of, id, _)| *of != lesson.id || is_kept(id));
        self.tasks = (self.tasks + edition.tasks().count()).saturating_sub(present);
        self.earlier.push((lesson.id, edition.release));
    }

    /// Returns the work on the removed steps of `lesson` that `is_task` selects, or `None` if there is none.
    fn retired_work(
        &self,
        lesson: &Lesson,
        own: &Progress,
        is_task: &dyn Fn(&str) -> bool,
    ) -> Option<HandIn> {
        let (mut work, mut steps) = (HandIn::default(), Vec::new());
        for step in own.records(lesson.id) {
            if step.is_retired && is_task(&step.id) {
                work.progress.set_evidence(lesson.id, &step.id, own.evidence(lesson.id, &step.id));
                work.progress.set_first_answer(lesson.id, &step.id, own.first_answer(lesson.id, &step.id));
                steps.push(step.word());
            }
        }
        if steps.is_empty() {
            return None;
        }
        work.progress.restore(lesson.id, &steps.join(" "));
        // Personalised problems are generated from the name and student number.
        let whole = self.hand_in.as_ref().ok()?;
        work.name.clone_from(&whole.name);
        work.student_number.clone_from(&whole.student_number);
        Some(work)
    }
}
