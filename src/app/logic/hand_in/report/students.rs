//! The gradebook with one row per student: which of a student's files counts, its grade, and what to check.

use lightcone_engine::base::Sort;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::csv::{number_cell, text_cell, with_byte_order_mark};
use super::doubts::Policy;
use super::module_report::{Metric, Score};
use crate::logic::hand_in::format::identity::{Identity, Spelling};
use crate::logic::hand_in::weights::{Components, Grade, Weights};
use crate::logic::hand_in::{First, Gradebook, Outcome, Row};
use crate::logic::lesson::next::PathItem;

/// A student who handed in one or more files. An unreadable file counts as a student of its own.
#[derive(Clone, Debug)]
pub struct Student {
    /// The index of the file that counts, in [`Gradebook::rows`].
    pub row: usize,
    /// The indices of the student's other files.
    pub unused: Vec<usize>,
    /// The grade, or `None` if it is doubtful, the file is unreadable, or nothing with a weight was assigned.
    pub grade: Option<Grade>,
    /// Why the grade is withheld as doubtful, with the remedy.
    pub doubt: Option<String>,
    /// Warnings about the student's identity, files and assignment.
    pub warnings: Vec<String>,
    /// The rank of the file that counts.
    pub(super) rank: Rank,
}

/// The order of a student's files, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    /// The grade, or full marks if it is doubtful, because the file may then be the student's best. A file for
    /// another course or a disputed task has none.
    at_most: Option<Grade>,
    is_certain: bool,
    /// The number of completed tasks.
    tasks: usize,
}

impl Student {
    /// Returns the indices of all of the student's files, starting with the one that counts.
    pub fn files(&self) -> impl Iterator<Item = usize> {
        std::iter::once(self.row).chain(self.unused.iter().copied())
    }

    /// Returns why a readable file gives no grade, or `None` if it gives one.
    pub(super) fn why_no_grade(&self) -> Option<&str> {
        if self.grade.is_some() {
            None
        } else {
            Some(self.doubt.as_deref().unwrap_or(say!("student.no-weight")))
        }
    }
}

impl Row {
    /// Returns the grade of this file, which is its share of the points if the course lacks the module. Returns
    /// `None` if the file is unreadable, or nothing with a weight was assigned.
    fn grade(&self, weights: Weights) -> Option<Grade> {
        let Some(report) = self.module() else {
            let tasks = Score { count: self.points(), of: self.max_points() };
            self.hand_in.as_ref().ok()?;
            return Weights::default().grade(Components { tasks, ..Components::default() });
        };
        weights.grade(Components {
            tasks: report.score(Metric::Tasks),
            first_answers: report.score(Metric::FirstTry),
            exercises: report.score(Metric::Exercises),
        })
    }

    pub(super) fn spelling(&self) -> Spelling {
        self.hand_in.as_ref().map(Identity::of).unwrap_or_default().spelling()
    }

    /// Returns the activities that the grade is computed from, in no particular order.
    fn assignment(&self) -> Vec<PathItem> {
        match self.module() {
            Some(report) => report.activities().map(|activity| activity.item).collect(),
            None => {
                let mut lessons = self.course.as_ref().map(|it| it.lessons.clone()).unwrap_or_default();
                lessons.order();
                lessons.into_iter().map(PathItem::Lesson).collect()
            }
        }
    }

    /// Returns the warnings that need no comparison with other files.
    fn own_warnings(&self) -> Vec<String> {
        let (unknown, unverified) = match self.module() {
            Some(report) => (report.unknown_first_answers(), report.count(Outcome::Unverified)),
            None => (self.count_first(First::Unknown), self.with(Outcome::Unverified)),
        };
        let first_answers =
            self.module().filter(|_| unknown > 0).map(|report| match report.has_first_answers {
                true => say!("student.unknown-first", n = unknown),
                false => say!("student.unrecorded-first").to_owned(),
            });
        let warnings = [
            self.student_number().is_empty().then(|| say!("student.no-number").to_owned()),
            first_answers,
            (unverified > 0).then(|| say!("student.unverified", n = unverified)),
            self.partial_module_warning(),
        ];
        warnings.into_iter().flatten().collect()
    }
}

impl Gradebook {
    /// Groups the files by student, in the order of each student's first file.
    pub fn students(&self, policy: &Policy) -> Vec<Student> {
        self.students_if(policy, &|_, _| true)
    }

    /// Like [`Self::students`], but groups two files only if `may_join` also accepts their identities.
    pub(super) fn students_if(
        &self,
        policy: &Policy,
        may_join: &dyn Fn(&Spelling, &Spelling) -> bool,
    ) -> Vec<Student> {
        let spellings = Vec::from_iter(self.rows.iter().map(Row::spelling));
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for (index, own) in spellings.iter().enumerate() {
            let is_alike = |other: &Spelling| own.is_same_student(other) && may_join(own, other);
            let is_own = |group: &&mut Vec<usize>| group.iter().all(|other| is_alike(&spellings[*other]));
            match groups.iter_mut().find(is_own) {
                Some(group) => group.push(index),
                None => groups.push(vec![index]),
            }
        }
        let mut students = Vec::from_iter(groups.into_iter().map(|files| self.student(files, policy)));
        let graded =
            Vec::from_iter(students.iter().map(|it| it.row).filter(|row| self.rows[*row].hand_in.is_ok()));
        let assignments = Vec::from_iter(self.rows.iter().map(Row::assignment));
        let usual = majority(&Vec::from_iter(graded.iter().map(|row| &assignments[*row])));
        for student in students.iter_mut().filter(|student| self.rows[student.row].hand_in.is_ok()) {
            let own = &spellings[student.row];
            let other = |is_alike: fn(&Spelling, &Spelling) -> bool| {
                let other =
                    graded.iter().find(|row| **row != student.row && is_alike(own, &spellings[**row]))?;
                Some(printable(&self.rows[*other].file))
            };
            let warnings = [
                other(Spelling::has_number_of).map(|file| say!("student.shared-number", file)),
                other(Spelling::is_namesake_of).map(|file| say!("student.shared-name", file)),
                (usual != Some(&assignments[student.row])).then(|| self.rows[student.row].other_assignment()),
            ];
            student.warnings.extend(warnings.into_iter().flatten());
        }
        students
    }

    fn rank(&self, row: &Row, policy: &Policy) -> Rank {
        let is_certain = self.doubt(row, policy).is_none();
        let at_most = if is_certain {
            row.grade(policy.weights)
        } else if row.is_for_another_course() || self.disputed_task(row).is_some() {
            None
        } else {
            Some(Grade { hundredths: 10_000 })
        };
        Rank {
            at_most,
            is_certain,
            tasks: row.module().map_or_else(|| row.points(), |report| report.score(Metric::Tasks).count),
        }
    }

    /// Chooses the file with the highest rank.
    fn student(&self, mut files: Vec<usize>, policy: &Policy) -> Student {
        let rank_of = |index: usize| self.rank(&self.rows[index], policy);
        files.order_by(|one, other| rank_of(*other).cmp(&rank_of(*one)));
        let row = files.remove(0);
        let (rank, doubt) = (rank_of(row), self.doubt(&self.rows[row], policy));
        let grade = if rank.is_certain { rank.at_most } else { None };
        let mut warnings = Vec::new();
        if !files.is_empty() {
            let others =
                Vec::from_iter(files.iter().map(|index| printable(&self.rows[*index].file))).join(", ");
            warnings.push(say!("student.resubmitted", others));
        }
        if self.rows[row].hand_in.is_ok() {
            warnings.extend(self.rows[row].own_warnings());
        }
        Student { row, unused: files, grade, doubt, warnings, rank }
    }

    /// Returns the warnings on each file, in row order. A file that does not count has only that warning.
    pub fn warnings(&self, policy: &Policy) -> Vec<Vec<String>> {
        let mut all = vec![Vec::new(); self.rows.len()];
        for Student { row, unused, warnings, .. } in self.students(policy) {
            for index in unused {
                all[index].push(say!("student.unused", file = printable(&self.rows[row].file)));
            }
            all[row] = warnings;
        }
        all
    }

    /// Returns one line for each readable student without a grade, with the reason.
    pub fn withheld_grades(&self, policy: &Policy) -> Vec<String> {
        let line = |student: &Student| {
            let row = &self.rows[student.row];
            let name = Identity::of(row.hand_in.as_ref().ok()?).says();
            let name = if name.is_empty() { printable(&row.file).into_owned() } else { name };
            Some(say!("student.withheld", student = name, why = student.why_no_grade()?))
        };
        self.students(policy).iter().filter_map(line).collect()
    }

    /// Exports one row per student, with the student's number, name, grade, warnings and file.
    ///
    /// # Errors
    /// Fails if [`Self::check_course`] does.
    pub fn students_csv(&self, policy: &Policy) -> Result<String, String> {
        self.check_course()?;
        let remarks = self.notable_remarks();
        let mut csv = "number,name,grade,warnings,file\n".to_owned();
        for student in self.students(policy) {
            let (row, mut warnings) = (&self.rows[student.row], Vec::new());
            if row.hand_in.is_ok() {
                warnings.extend(student.why_no_grade().map(|why| say!("student.no-grade-because", why)));
            }
            warnings.extend(student.warnings);
            warnings.extend(Some(self.describe_problem(row)).filter(|problem| !problem.is_empty()));
            warnings.extend_from_slice(&remarks[student.row]);
            let cells = [
                number_cell(&row.student_number()),
                text_cell(&row.name()),
                student.grade.map(|grade| grade.to_string()).unwrap_or_default(),
                text_cell(&self.for_reader(warnings.join(". "))),
                text_cell(&row.file),
            ];
            csv += &(cells.join(",") + "\n");
        }
        Ok(with_byte_order_mark(csv))
    }
}

impl Row {
    fn other_assignment(&self) -> String {
        if let Some(id) = self.own_task() {
            return say!("student.other-task", id);
        }
        match self.module() {
            Some(report) => say!("student.other-tasks", n = report.score(Metric::Tasks).of),
            None if self.max_points() == 1 => say!("student.other-lessons-one").to_owned(),
            None => say!("student.other-lessons", n = self.max_points()),
        }
    }
}

/// Returns the value that more than half of `values` have.
fn majority<T: PartialEq + Copy>(values: &[T]) -> Option<T> {
    values
        .iter()
        .copied()
        .find(|value| 2 * values.iter().filter(|other| *other == value).count() > values.len())
}
