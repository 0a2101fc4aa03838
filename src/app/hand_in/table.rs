//! A gradebook's totals, problems and CSV.

use lightcone_exercises::TITLES;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::courses::course_name;
use super::editions::RELEASES;
use super::{First, Gradebook, Mark, Outcome, Row, Task, added};

/// The first columns of the CSV. Scripts rely on them, so they are not translated.
const COLUMNS: &str = "file,name,points,of,answers,goals,programs,unverified,shown,rejected,problem";
/// The columns after the exercises. No lesson's id has a colon.
const LAST_COLUMNS: &str = "steps:retired,student:number,answers:first,answers:first-unknown";
/// The columns after the challenges.
const NOTE_COLUMNS: &str = "course:title,work:remarks";

impl Row {
    /// The learner's name for one line; empty for a damaged file.
    pub fn name(&self) -> String {
        self.hand_in.as_ref().map(|it| printable(&it.name).into_owned()).unwrap_or_default()
    }

    /// The student number for one line; may be empty.
    #[doc(hidden)]
    pub fn student_number(&self) -> String {
        self.hand_in.as_ref().map(|it| printable(&it.student_number).into_owned()).unwrap_or_default()
    }

    /// How many tasks of a kind have passed.
    pub fn passed(&self, task: Task) -> usize {
        self.count(&|mark| mark.task == task && mark.outcome == Outcome::Passed)
    }

    /// One point for each right answer and each solved goal.
    pub fn points(&self) -> usize {
        self.passed(Task::Question) + self.passed(Task::Goal)
    }

    /// The points that its course offers, in the editions that count for it.
    #[doc(hidden)]
    pub fn max_points(&self) -> usize {
        self.tasks
    }

    /// How many tasks have this outcome.
    pub fn with(&self, outcome: Outcome) -> usize {
        self.count(&|mark| mark.outcome == outcome)
    }

    fn count(&self, is_counted: &dyn Fn(&Mark) -> bool) -> usize {
        self.marks.iter().filter(|mark| is_counted(mark)).count()
    }
}

impl Gradebook {
    /// The points that the graded lessons offer.
    pub fn max_points(&self) -> usize {
        self.tasks
    }

    /// Why a file was not graded, or not all of it, or not against what it names; empty if it was.
    pub fn problem(&self, row: &Row) -> String {
        let progress = match &row.hand_in {
            Ok(hand_in) => &hand_in.progress,
            Err(why) => return why.clone(),
        };
        let uncounted = row.named_course().map(|_| added::uncounted(progress)).unwrap_or_default();
        let is_left = |id: &&str| {
            let is_graded = self.lessons.contains(id) && row.is_set(id);
            !is_graded
                && row.submissions.iter().all(|it| it.lesson != *id)
                && !uncounted.contains(id)
                && !progress.way(id).done.is_empty()
        };
        let set = row.course.iter().flat_map(|course| &course.lessons);
        let absent: Vec<&str> = set.copied().filter(|id| !self.lessons.contains(id)).collect();
        let left: Vec<&str> = progress.lessons().filter(is_left).filter(|id| !absent.contains(id)).collect();
        let courses =
            row.named_course().zip(row.course.as_ref()).filter(|(named, own)| named.differs_from(own));
        let listed = |ids: &[&str]| (!ids.is_empty()).then(|| ids.join(" "));
        let problems = [
            courses.map(|(named, own)| {
                let named = course_name(&named.title, named.lessons.len());
                say!("grade.other-course", named, own = course_name(&own.title, own.lessons.len()))
            }),
            listed(&left).map(|ids| say!("grade.other-lessons", ids)),
            listed(&absent).map(|ids| say!("grade.absent-lessons", ids)),
            listed(&row.mismatched).map(|ids| say!("grade.other-edition", ids)),
        ];
        problems.into_iter().flatten().collect::<Vec<_>>().join("; ")
    }

    fn has_column(&self, exercise: &str) -> bool {
        let is_handed_in =
            |row: &Row| row.count(&|mark| mark.task == Task::Program && mark.id == exercise) > 0;
        !self.is_assignment
            || self.exercises.iter().any(|it| it == exercise)
            || self.rows.iter().any(is_handed_in)
    }

    /// A row for each file: the totals, then the points of each lesson and exercise.
    pub fn csv(&self) -> String {
        let mut head = vec![COLUMNS.to_owned()];
        head.extend(self.lessons.iter().map(|id| text_cell(id)));
        let exercises = || TITLES.iter().map(|(id, _)| *id).filter(|id| self.has_column(id));
        head.extend(exercises().map(|id| format!("program:{id}")));
        // Last, so that the released columns keep their places.
        head.push(LAST_COLUMNS.to_owned());
        head.extend(self.challenge_columns());
        head.push(NOTE_COLUMNS.to_owned());
        let mut csv = head.join(",") + "\n";
        for (row, remarks) in self.rows.iter().zip(self.remarks_naming(&RELEASES)) {
            // A damaged file has no numbers, since a 0 would pass for a result.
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
            cells.extend(self.lessons.iter().map(|lesson| passed(lesson, "")));
            cells.extend(exercises().map(|id| passed("", id)));
            cells.push(number(row.with(Outcome::Retired)));
            cells.push(number_cell(&row.student_number()));
            let unknown = row.count_first(First::Unknown);
            let is_all_unknown = unknown > 0 && unknown == row.firsts.len();
            cells.push(if is_all_unknown { String::new() } else { number(row.count_first(First::Right)) });
            cells.push(number(unknown));
            cells.extend(self.challenge_cells(row));
            cells.extend([text_cell(&row.course_title()), text_cell(&remarks.join(". "))]);
            csv += &(cells.join(",") + "\n");
        }
        // Without a byte order mark Excel reads UTF-8 as the system's code page.
        if csv.is_ascii() { csv } else { ["\u{feff}", &csv].concat() }
    }
}

/// A student number as it is, so that a gradebook can match it. No formula begins with a digit.
fn number_cell(text: &str) -> String {
    let is_kept = text.starts_with(|first: char| first.is_ascii_digit())
        && text.chars().all(|sign| sign.is_ascii_alphanumeric() || "-./ ".contains(sign));
    if is_kept { text.to_owned() } else { text_cell(text) }
}

/// A cell that a spreadsheet takes neither for a formula nor for a number.
fn text_cell(text: &str) -> String {
    // Where the separator is a semicolon, Excel would begin a new cell at one, even between these quotes.
    let text = printable(text).replace(';', ",").replace('"', "\"\"");
    match text.chars().next() {
        None => text,
        Some(first) => ["\"", if first.is_alphabetic() { "" } else { "'" }, &text, "\""].concat(),
    }
}
