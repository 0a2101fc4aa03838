//! A gradebook's totals, grading warnings and CSV export.

use std::cell::LazyCell;

use csv::QuoteStyle;
use lightcone_course::lesson::syllabus::{self, ModuleMarker};
use lightcone_exercises::TITLES;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::remarks::Remark;
use super::table;
use crate::logic::address::task_link;
use crate::logic::hand_in::grading::courses::course_name;
use crate::logic::hand_in::{First, Gradebook, Mark, Outcome, Row, added_lessons, module_report};
use crate::state::stored::editions::{Edition, RELEASES};
use crate::state::stored::task::Task;

/// The first columns of the CSV. Scripts rely on them, so they are not translated.
const COLUMNS: &str = "file,name,points,of,answers,goals,programs,unverified,shown,rejected,problem";
/// The CSV columns that follow the exercises. Their colons prevent clashes with lesson IDs.
const LAST_COLUMNS: &str = "steps:retired,student:number,answers:first,answers:first-unknown";
/// The CSV columns that follow the challenges.
const NOTE_COLUMNS: &str = "course:title,work:remarks";
/// The number of exercises whose columns precede `LAST_COLUMNS`. The others follow `NOTE_COLUMNS`.
const EARLY_EXERCISES: usize = 5;
/// The index of the release that fixed the positions of the CSV's columns.
const LAYOUT_RELEASE: usize = 7;

impl Row {
    /// Returns the learner's name as a single printable line, or an empty string if the file is unreadable.
    pub fn name(&self) -> String {
        self.hand_in.as_ref().map(|it| printable(&it.name).into_owned()).unwrap_or_default()
    }

    /// Returns the student number as a single printable line. May be empty.
    pub fn student_number(&self) -> String {
        self.hand_in.as_ref().map(|it| printable(&it.student_number).into_owned()).unwrap_or_default()
    }

    /// Returns the number of passed tasks of the given kind.
    pub fn passed(&self, task: Task) -> usize {
        self.count(&|mark| mark.task == task && mark.outcome == Outcome::Passed)
    }

    /// Returns the learner's points: one for each correct answer and each solved goal.
    pub fn points(&self) -> usize {
        self.passed(Task::Question) + self.passed(Task::Goal)
    }

    /// Returns the maximum points for this hand-in, given its course and the lesson editions that apply.
    pub fn max_points(&self) -> usize {
        self.tasks
    }

    /// Returns the number of tasks with the given `outcome`.
    pub fn with(&self, outcome: Outcome) -> usize {
        self.count(&|mark| mark.outcome == outcome)
    }

    fn count(&self, is_counted: &dyn Fn(&Mark) -> bool) -> usize {
        self.marks.iter().filter(|mark| is_counted(mark)).count()
    }
}

impl Gradebook {
    /// Returns the maximum points of all graded lessons.
    pub fn max_points(&self) -> usize {
        self.tasks
    }

    /// Explains why a hand-in was not graded, was only partly graded, or was graded against a different
    /// course or edition. Returns an empty string if there was no such problem.
    pub fn problem(&self, row: &Row) -> String {
        self.problem_naming(row, &|ids| ids.join(" "))
    }

    /// Like [`Self::problem`], but names lessons as the course map does.
    pub fn describe_problem(&self, row: &Row) -> String {
        self.problem_naming(row, &|ids| self.name_lessons(ids))
    }

    fn problem_naming(&self, row: &Row, list: &dyn Fn(&[&str]) -> String) -> String {
        self.for_reader(self.problem_with_options(row, list))
    }

    /// Removes the options of the command line from `message`, if the reader uses the page.
    pub(super) fn for_reader(&self, message: String) -> String {
        if self.is_in_page { crate::logic::hand_in::without_options(&message) } else { message }
    }

    fn problem_with_options(&self, row: &Row, list: &dyn Fn(&[&str]) -> String) -> String {
        let (progress, module) = match &row.hand_in {
            Ok(hand_in) => (&hand_in.progress, hand_in.module),
            Err(why) => return why.clone(),
        };
        // This is slow, and most hand-ins have no work outside their course.
        let uncounted = LazyCell::new(|| {
            row.named_course().map(|_| added_lessons::uncounted(progress)).unwrap_or_default()
        });
        let of_module = row.module_lessons();
        let is_left = |id: &&str| {
            let is_graded = self.lessons.contains(id) && row.is_assigned(id) || of_module.contains(id);
            !is_graded
                && row.submissions.iter().all(|it| it.lesson != *id)
                && !progress.way(id).done.is_empty()
                && !uncounted.contains(id)
        };
        let absent = self.absent_lessons(row);
        // A task's hand-in also holds whatever else the learner has done, and fits any course that lists the task.
        let other_task = row.lone_task().zip(row.assigned_task()).filter(|(named, own)| named != own);
        let is_for_task = row.is_for_assigned_task() || other_task.is_some();
        let mut left = Vec::from_iter(progress.lessons().filter(is_left));
        left.retain(|id| !is_for_task && !absent.contains(id));
        let (textless, absent): (Vec<_>, Vec<_>) =
            absent.into_iter().partition(|id| task_link::needs_text(id));
        let courses = row.named_course().zip(row.course.as_ref());
        let courses = courses.filter(|(named, own)| !is_for_task && named.differs_from(own));
        let listed = |ids: &[&str]| (!ids.is_empty()).then(|| list(ids));
        let other_module = row
            .course
            .as_ref()
            .filter(|own| !is_for_task && courses.is_none() && row.names_other_module(own));
        let problems = [
            other_task.map(|(named, own)| say!("grade.other-task", named, own)),
            courses.map(|(named, own)| {
                let ids = Vec::from_iter(named.lessons.iter().map(|(id, _)| id.as_str()));
                let named = course_name(&named.title, &ids);
                let own = match own.task().filter(|_| own.title.is_empty()) {
                    Some(task) => say!("assignment.task", task),
                    None => course_name(&own.title, &own.lessons),
                };
                say!("grade.other-course", named, own)
            }),
            other_module.map(|own| {
                say!("grade.other-course", named = module_name(module), own = module_name(own.module))
            }),
            listed(&left).map(|ids| say!("grade.other-lessons", ids)),
            listed(&absent).map(|ids| say!("grade.absent-lessons", ids)),
            listed(&textless).map(|ids| say!("grade.absent-texts", ids)),
            listed(&row.mismatched).map(|ids| say!("grade.other-edition", ids)),
        ];
        problems.into_iter().flatten().collect::<Vec<_>>().join("; ")
    }

    fn has_column(&self, exercise: &str) -> bool {
        let is_handed_in =
            |row: &Row| row.count(&|mark| mark.task == Task::Program && mark.id == exercise) > 0;
        let mut modules = self.rows.iter().filter_map(|row| row.course.as_ref()?.module);
        !self.is_assignment
            || modules.any(|module| module.has_exercise(exercise))
            || self.exercises.iter().any(|it| it == exercise)
            || self.rows.iter().any(is_handed_in)
    }

    /// Exports the gradebook as CSV. Each file gets a row with its totals, followed by its points per lesson
    /// and exercise, and then its results in the module.
    pub fn csv(&self) -> String {
        self.csv_in_layout_of(LAYOUT_RELEASE)
    }

    fn csv_in_layout_of(&self, layout: usize) -> String {
        let mut head = vec![COLUMNS.to_owned()];
        let (later_lessons, lessons): (Vec<&str>, Vec<&str>) =
            self.lessons.iter().partition(|id| is_later_lesson(id, layout));
        head.extend(lessons.iter().map(|id| text_cell(id)));
        let [early, late] = [&TITLES[..EARLY_EXERCISES], &TITLES[EARLY_EXERCISES..]]
            .map(|titles| Vec::from_iter(titles.iter().map(|(id, _)| *id).filter(|id| self.has_column(id))));
        head.extend(early.iter().map(|id| format!("program:{id}")));
        // Newer columns go last, so that the released columns keep their positions.
        head.push(LAST_COLUMNS.to_owned());
        head.extend(self.challenge_columns());
        head.push(NOTE_COLUMNS.to_owned());
        head.extend(late.iter().map(|id| format!("program:{id}")));
        head.extend(module_report::csv_columns(None).into_iter().map(|(name, _)| name));
        head.extend(later_lessons.iter().map(|id| text_cell(id)));
        let mut csv = head.join(",") + "\n";
        for (row, remarks) in self.rows.iter().zip(self.remarks_naming(&RELEASES, &|ids| ids.join(" "))) {
            // Leave the cells of an unreadable file empty, since 0 would look like a result.
            let number = |count: usize| if row.hand_in.is_ok() { count.to_string() } else { String::new() };
            let mut cells = vec![text_cell(&row.file), text_cell(&row.name())];
            cells.extend([row.points(), row.tasks].map(number));
            cells.extend([Task::Question, Task::Goal, Task::Program].map(|it| number(row.passed(it))));
            cells.extend(
                [Outcome::Unverified, Outcome::Shown, Outcome::Rejected].map(|it| number(row.with(it))),
            );
            cells.push(text_cell(&self.problem(row)));
            let passed = |lesson: &str, id: &str| {
                let is_it = |mark: &Mark| mark.lesson == lesson && (id.is_empty() || mark.id == id);
                number(row.count(&|mark| is_it(mark) && mark.outcome == Outcome::Passed))
            };
            cells.extend(lessons.iter().map(|lesson| passed(lesson, "")));
            cells.extend(early.iter().map(|id| passed("", id)));
            cells.push(number(row.with(Outcome::Retired)));
            cells.push(number_cell(&row.student_number()));
            let unknown = row.count_first(First::Unknown);
            let is_all_unknown = unknown > 0 && unknown == row.firsts.len();
            cells.push(if is_all_unknown { String::new() } else { number(row.count_first(First::Right)) });
            cells.push(number(unknown));
            cells.extend(self.challenge_cells(row));
            cells.extend([
                text_cell(&row.course_title()),
                text_cell(&Vec::from_iter(remarks.iter().map(Remark::to_string)).join(". ")),
            ]);
            cells.extend(late.iter().map(|id| passed("", id)));
            cells.extend(module_report::csv_columns(row.module()).into_iter().map(|(_, cell)| cell));
            cells.extend(later_lessons.iter().map(|lesson| passed(lesson, "")));
            csv += &(cells.join(",") + "\n");
        }
        with_byte_order_mark(csv)
    }

    /// Exports only the module's columns of [`Self::csv`], directly after each learner's name and number.
    pub fn module_csv(&self) -> String {
        let names = Vec::from_iter(module_report::csv_columns(None).into_iter().map(|(name, _)| name));
        let mut csv = ["name,student:number,", &names.join(","), ",file,problem\n"].concat();
        for row in &self.rows {
            let mut cells = vec![text_cell(&row.name()), number_cell(&row.student_number())];
            cells.extend(module_report::csv_columns(row.module()).into_iter().map(|(_, cell)| cell));
            cells.extend([text_cell(&row.file), text_cell(&self.problem(row))]);
            csv += &(cells.join(",") + "\n");
        }
        with_byte_order_mark(csv)
    }
}

/// Returns whether `id` is a built-in lesson that is newer than the release with the index `layout`. Its column goes last, since it
/// would otherwise move the released columns.
fn is_later_lesson(id: &str, layout: usize) -> bool {
    syllabus::topics().any(|topic| topic.id == id) && Edition::of_release(layout, id).is_none()
}

/// Marks non-ASCII text as UTF-8, which Excel would otherwise read in the system's code page.
pub(super) fn with_byte_order_mark(csv: String) -> String {
    if csv.is_ascii() { csv } else { ["\u{feff}", &csv].concat() }
}

fn module_name(module: Option<ModuleMarker>) -> String {
    match module {
        Some(marker) => say!("report.marked", marker = marker.to_string()),
        None => say!("report.unmarked").to_owned(),
    }
}

/// Formats a student number as a CSV cell, unchanged where possible so that other systems can match it. A
/// cell that starts with a digit is safe because it cannot be a formula.
pub(super) fn number_cell(text: &str) -> String {
    let is_kept = text.starts_with(|first: char| first.is_ascii_digit())
        && text.chars().all(|sign| sign.is_ascii_alphanumeric() || "-./ @_".contains(sign));
    if is_kept { text.to_owned() } else { text_cell(text) }
}

/// Escapes `text` as a CSV cell that spreadsheets treat as neither a formula nor a number.
pub(super) fn text_cell(text: &str) -> String {
    // In locales that separate with semicolons, Excel would start a new cell at one, even inside these
    // quotes.
    let text = printable(text).replace(';', ",");
    match text.chars().next() {
        None => text,
        Some(first) => {
            let guard = if first.is_alphabetic() { "" } else { "'" };
            table::write(&[&[guard, &text].concat()], QuoteStyle::Always)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::stored::editions::VERSIONS;

    /// Release 0.3 lacks `constellation`, so in its layout that lesson stands for a future one.
    #[test]
    fn column_of_a_later_lesson_goes_last_and_moves_no_other() {
        assert_eq!(VERSIONS[LAYOUT_RELEASE], "0.9");
        let mut book = Gradebook { lessons: vec!["thruster", "own"], ..Gradebook::default() };
        book.add("a.txt".to_owned(), Ok("lightcone-hand-in 1\nname Ada\nend\n".to_owned()));
        let before = book.csv_in_layout_of(1);
        book.lessons.insert(1, "constellation");
        let mark =
            Mark { lesson: "constellation", id: "a".to_owned(), task: Task::Goal, outcome: Outcome::Passed };
        book.rows[0].marks.push(mark);
        let after = book.csv_in_layout_of(1);
        let [before, after] = [&before, &after].map(|csv| Vec::from_iter(csv.lines()));
        assert_eq!(after[0], [before[0], ",\"constellation\""].concat());
        assert!(after[1].ends_with(",,1"), "{}", after[1]);
        assert_eq!(after[1].split(',').count(), after[0].split(',').count());
    }
}
