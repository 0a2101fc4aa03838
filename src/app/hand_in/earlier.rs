//! Grades work on an earlier edition of a built-in lesson.
//!
//! A task that the lesson still has keeps the present lesson's verdict, so a corrected judge applies to old work too. Only the
//! others are graded against the edition's file.

use lightcone_course::lesson::{StagedLesson, retired};

use super::editions::{self, Edition};
use super::points::Tasks;
use super::{Gradebook, HandIn, Mark, Outcome, Row};

/// The files for which one earlier edition of a lesson counts.
#[derive(Debug)]
pub struct EarlierWork {
    /// Their work on the tasks that the lesson no longer has. Grade it against [`EarlierWork::file`].
    pub book: Gradebook,
    edition: Edition,
    /// Whether it only adds the marks of a [replaced goal](successor) to those of an older edition.
    is_for_successor: bool,
    /// The place of each of its rows in the whole gradebook.
    places: Vec<usize>,
}

impl EarlierWork {
    /// The path of the edition's file, below `www` and beside the page; `None` if no work needs it.
    pub fn file(&self) -> Option<String> {
        let mut works = self.book.rows.iter().flat_map(|row| &row.hand_in);
        works.any(|work| work.progress.lessons().next().is_some()).then(|| self.edition.file())
    }
}

impl Gradebook {
    /// After a lesson is graded: the work on its earlier editions. Notes the files whose edition cannot be had.
    #[doc(hidden)]
    pub fn earlier_work(&mut self, lesson: &StagedLesson) -> Vec<EarlierWork> {
        let (tasks, mut all) =
            (Tasks::new(lesson.id, &lesson.lesson, &lesson.ids), Vec::<EarlierWork>::new());
        for (place, row) in self.rows.iter_mut().enumerate().filter(|(_, row)| row.is_set(lesson.id)) {
            row.marks.retain(|mark| mark.lesson != lesson.id || !is_retired_without_task(mark));
            let Some(edition) = row.choose_edition(&tasks) else { continue };
            let mut add = |edition, is_for_successor, is_task: &dyn Fn(&str) -> bool| {
                let is_it =
                    |it: &EarlierWork| it.edition == edition && it.is_for_successor == is_for_successor;
                let nth = all.iter().position(is_it).unwrap_or_else(|| {
                    all.push(EarlierWork {
                        book: Self::default(),
                        edition,
                        is_for_successor,
                        places: Vec::new(),
                    });
                    all.len() - 1
                });
                all[nth].places.push(place);
                all[nth].book.rows.push(Row::new(String::new(), Ok(row.retired_work(lesson, is_task))));
            };
            let later = successor(lesson.id, edition);
            let is_replaced = |id: &str| later.is_some_and(|(_, ids)| ids.contains(&id));
            add(edition, false, &|id| !is_replaced(id) && edition.tasks().any(|task| task.0 == id));
            if let Some((later, _)) = later {
                add(later, true, &is_replaced);
            }
        }
        // They add to an edition's marks, so they come after it.
        all.sort_by_key(|work| work.is_for_successor);
        all
    }

    /// Makes the edition's tasks count for those files, in place of the lesson's.
    #[doc(hidden)]
    pub fn count_earlier(&mut self, lesson: &StagedLesson, work: EarlierWork) {
        let EarlierWork { book, edition, is_for_successor, places } = work;
        let present = Tasks::new(lesson.id, &lesson.lesson, &lesson.ids).max_points();
        let is_kept = |id: &str| {
            lesson
                .ids
                .place(id)
                .is_some_and(|own| edition.tasks().any(|task| lesson.ids.place(task.0) == Some(own)))
        };
        for (place, earlier) in places.into_iter().zip(book.rows) {
            let row = &mut self.rows[place];
            row.titles.extend(earlier.titles);
            if is_for_successor {
                let is_graded = |id: &str| earlier.marks.iter().any(|own| own.id == id);
                row.marks.retain(|mark| mark.lesson != lesson.id || !is_graded(&mark.id));
                row.marks.extend(earlier.marks);
                continue;
            }
            row.marks.retain(|mark| {
                let is_unknown = mark.outcome == Outcome::Retired && edition.steps().all(|id| id != mark.id);
                mark.lesson != lesson.id || is_kept(&mark.id) || is_unknown
            });
            row.firsts.retain(|(of, id, _)| *of != lesson.id || is_kept(id));
            row.marks.extend(earlier.marks);
            row.firsts.extend(earlier.firsts);
            row.submissions.extend(earlier.submissions);
            row.tasks = (row.tasks + edition.tasks().count()).saturating_sub(present);
            row.earlier.push((lesson.id, edition.release));
        }
        self.tallies.extend(book.tallies);
    }
}

/// If a goal of an edition was replaced: the newest edition with its successor, and the ids of the two.
///
/// Work on the goal may be stored under either id, and may answer either task.
fn successor(lesson: &str, edition: Edition) -> Option<(Edition, [&'static str; 2])> {
    Edition::all(lesson).find_map(|later| {
        let pairs = later.steps().filter_map(|id| Some([retired::replaced_by(lesson, id)?.id, id]));
        pairs.map(|ids| (later, ids)).find(|(_, [goal, _])| edition.steps().any(|id| id == *goal))
    })
}

/// Whether a mark is of a retired step that never gave a point, and so needs no mention.
fn is_retired_without_task(mark: &Mark) -> bool {
    let has_no_task = |edition: Edition| {
        edition.steps().any(|id| id == mark.id) && edition.tasks().all(|(id, _)| id != mark.id)
    };
    mark.outcome == Outcome::Retired && Edition::all(mark.lesson).any(has_no_task)
}

impl Row {
    /// The earlier edition that counts: the one that the file names, or else the one that its steps tell.
    fn choose_edition(&mut self, tasks: &Tasks) -> Option<Edition> {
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

    fn retired_work(&self, lesson: &StagedLesson, is_task: &dyn Fn(&str) -> bool) -> HandIn {
        let (own, mut work, mut steps) = (self.progress_in(lesson), HandIn::default(), Vec::new());
        // A personal problem follows from these.
        if let Ok(whole) = &self.hand_in {
            work.name.clone_from(&whole.name);
            work.student_number.clone_from(&whole.student_number);
        }
        for step in own.records(lesson.id) {
            if step.is_retired && is_task(&step.id) {
                work.progress.set_evidence(lesson.id, &step.id, own.evidence(lesson.id, &step.id));
                work.progress.set_first_answer(lesson.id, &step.id, own.first_answer(lesson.id, &step.id));
                steps.push(step.word());
            }
        }
        if !steps.is_empty() {
            work.progress.restore(lesson.id, &steps.join(" "));
        }
        work
    }
}
