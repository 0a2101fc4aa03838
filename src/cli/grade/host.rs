//! Runs the grading procedure with lessons from files, the native judge and a progress line.

use std::io::Write;
use std::path::PathBuf;

use lightcone_app::hand_in::courses::{GradedCourse, Scope};
use lightcone_app::hand_in::driver::{self, Checker, Host, Status, Stop, Verdict};
use lightcone_app::hand_in::{Gradebook, derived_lessons};
use lightcone_app::lesson_file;
use lightcone_app::task_link;
use lightcone_course::lesson::syllabus::List;
use lightcone_course::lesson::{Lesson, id_of};
use lightcone_judge::{Exercise, SEEDS};

use super::built_in_text;
use crate::waiting::Waiting;
use crate::{CliError, lint};

struct Terminal<'a> {
    /// The teacher's lesson files.
    own: &'a [PathBuf],
    /// The packed algorithms of the teacher's tasks.
    texts: &'a [String],
    waiting: Waiting<'a>,
}

/// Grades `book` against `course`, whose lessons may be among the teacher's files `own`.
pub(super) fn grade(
    book: &mut Gradebook,
    course: &GradedCourse,
    scope: Scope,
    own: &[PathBuf],
    err: &mut dyn Write,
) -> Result<(), CliError> {
    let mut host = Terminal { own, texts: &course.texts, waiting: Waiting::new(err) };
    let result = driver::run_to_end(driver::grade(book, course, scope, &mut host));
    host.waiting.end();
    result.map_err(|stop| match stop {
        Stop::NoLesson(why) => CliError::Refused(why),
        Stop::Cancelled => CliError::Refused("grading was cancelled".to_owned()),
    })
}

impl Checker for Terminal<'_> {
    async fn pause(&mut self, status: Status) -> Result<(), Stop> {
        self.waiting.report_progress(|_| status.describe());
        Ok(())
    }
}

impl Host for Terminal<'_> {
    fn has_lesson(&self, id: &str) -> bool {
        derived_lessons::is_built_in(id)
    }

    async fn lesson(&mut self, id: &str) -> Result<Lesson, String> {
        lesson(id, self.own, self.texts)
    }

    async fn built_in_challenge(&mut self, id: &str) -> Option<Result<Lesson, String>> {
        Some(lesson(id, &[], &[]))
    }

    async fn edition(&mut self, file: &str) -> Result<Lesson, String> {
        let text =
            lightcone_www::EDITIONS.iter().find(|(path, _)| *path == file).map_or("", |(_, text)| text);
        lesson_file::read(file, text).map_err(|bad| bad.to_string())
    }

    async fn exercise(&mut self, id: &str, text: &str) -> Verdict {
        let verdict = Exercise::find(id).map(|exercise| exercise.judge(text, SEEDS));
        verdict.map(|it| matches!(it, lightcone_judge::Verdict::Kept { .. })).into()
    }
}

/// Loads the lesson `id` from the teacher's files in `own`, falling back to the built-in lessons.
fn lesson(id: &str, own: &[PathBuf], texts: &[String]) -> Result<Lesson, String> {
    let file = own.iter().find(|file| id_of(&file.to_string_lossy()) == id);
    let (name, text) = match (file, built_in_text(id)) {
        (Some(file), _) => match lint::text(file) {
            Ok(text) => (file.display().to_string(), text),
            Err(CliError::Refused(why)) => return Err(why),
            Err(_) => return Err(format!("{} cannot be read", file.display())),
        },
        (None, Some(text)) => (format!("{id}.md"), text),
        (None, None) if task_link::is_task(id) => (format!("{id}.md"), task_link::text(id, texts)?),
        (None, None) => {
            let remedy = lint::generated_advice(id).unwrap_or_else(|| format!("add {id}.md"));
            return Err(format!("--lessons: {} names {id}, which has no file; {remedy}", List::FILE));
        }
    };
    lesson_file::read(&name, &text).map_err(|bad| bad.to_string())
}
