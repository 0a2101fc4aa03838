//! `grade`: checks hand-ins against the lessons, and prints a report or a CSV.

mod class;
mod files;
mod host;
mod module;
mod roster;

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use lightcone_app::hand_in::courses::{GradedCourse, Scope};
use lightcone_app::hand_in::doubts::Policy;
use lightcone_app::hand_in::weights::Weights;
use lightcone_app::hand_in::{First, Gradebook, Mark, Outcome, Task, derived_lessons};
use lightcone_app::lab::address;
use lightcone_course::lesson::id_of;
use lightcone_course::lesson::syllabus::{self, List};
use lightcone_words::controls::printable;

use crate::{CliError, Status, lint, say};

/// The arguments of `grade`.
#[derive(Debug, clap::Args)]
pub(crate) struct GradeCommand {
    /// Files that learners saved with "Hand in", or folders and zips that contain them
    #[arg(required = true, value_name = "FILES")]
    files: Vec<PathBuf>,
    /// Print CSV for a spreadsheet, with one row per file
    #[arg(long)]
    csv: bool,
    /// Print CSV with one row per student: number, name, grade and warnings
    #[arg(long, conflicts_with = "csv")]
    gradebook: bool,
    /// Print the Lab address of each run that was handed in for a task on a protocol
    #[arg(long, conflicts_with_all = ["csv", "gradebook", "roster"])]
    addresses: bool,
    #[command(flatten)]
    roster_options: roster::RosterOptions,
    /// The weights of tasks, first answers and exercises in the grade
    #[arg(long, value_name = "T,F,E", default_value_t, value_parser = Weights::parse, conflicts_with = "csv")]
    weights: Weights,
    /// Grade the whole class although this lesson was changed or removed after students had received it. Repeat
    /// for each lesson
    #[arg(long, value_name = "ID", conflicts_with = "csv")]
    accept_lesson: Vec<String>,
    /// Grade against the lessons in this folder instead of the course that each hand-in names. Uses the
    /// lessons listed in course.txt, or all lessons if that file is missing. --gradebook and --roster need this
    /// or --task, unless every hand-in names the whole module
    #[arg(long, value_name = "DIR")]
    lessons: Option<PathBuf>,
    /// Grade against the Lab task with this link or id, instead of the course that each hand-in names
    #[arg(long, value_name = "LINK", value_parser = GradedCourse::of_task, conflicts_with = "lessons")]
    task: Option<GradedCourse>,
}

impl GradeCommand {
    pub(crate) fn execute(self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, CliError> {
        let roster = self.roster_options.read()?;
        let mut book = files::gather(&self.files, err)?;
        let decisions = self.roster_options.decisions(&book)?;
        let policy = Policy { weights: self.weights, accepted: self.accept_lesson };
        let scope = if self.lessons.is_some() || self.task.is_some() { Scope::All } else { Scope::BuiltIn };
        let (course, own) = match self.task {
            Some(task) => (task, Vec::new()),
            None => course(self.lessons.as_deref(), err)?,
        };
        host::grade(&mut book, &course, scope, &own, err)?;
        for row in book.rows() {
            let problem = book.describe_problem(row);
            if !problem.is_empty() {
                say(err, &format!("{}: {problem}", printable(&row.file)));
            }
        }
        if self.csv {
            warn_of_partial_modules(&book, err);
            out.write_all(book.csv().as_bytes())?;
        } else if self.gradebook {
            let csv = book.students_csv(&policy).map_err(CliError::Refused)?;
            for line in book.withheld_grades(&policy).iter().chain(&book.describe_assignment()) {
                say(err, line);
            }
            out.write_all(csv.as_bytes())?;
        } else if let Some(roster) = &roster {
            let target = self.roster_options.target(roster);
            let file = roster.import_file(&book, &policy, target, &decisions).map_err(CliError::Refused)?;
            roster::explain(&file, &book, &policy, &decisions, err);
            out.write_all(file.csv.as_bytes())?;
        } else {
            module::overview(&book, &policy, out)?;
            report(&book, &policy, self.addresses, out)?;
            class::report(&book, out)?;
        }
        out.flush()?;
        match book.rows().iter().filter(|row| row.hand_in.is_err()).count() {
            0 => Ok(Status::Done),
            damaged => {
                Err(CliError::Refused(format!("files not graded: {damaged} of {}", book.rows().len())))
            }
        }
    }
}

fn warn_of_partial_modules(book: &Gradebook, err: &mut dyn Write) {
    for row in book.rows() {
        if let Some(warning) = row.partial_module_warning() {
            say(err, &format!("{}: {warning}", printable(&row.file)));
        }
    }
}

/// Returns the course to grade against, and the paths of the teacher's lesson files. The course is read from
/// `folder` as `serve --lessons` would read it. The default is the built-in course.
fn course(folder: Option<&Path>, err: &mut dyn Write) -> Result<(GradedCourse, Vec<PathBuf>), CliError> {
    let (mut ids, mut own, mut title, mut module) = (Vec::new(), Vec::new(), String::new(), None);
    let mut texts = Vec::new();
    if let Some(folder) = folder {
        let list = folder.join(List::FILE);
        own = if list.is_file() {
            lint::listable_in(folder)?
        } else {
            lint::files_in(&lint::lessons_of(folder))?
        };
        if list.is_file() {
            let parsed = List::parse(&lint::text(&list)?);
            for problem in &parsed.problems {
                say(
                    err,
                    &printable(&format!(
                        "{}:{}: line ignored: {}",
                        list.display(),
                        problem.line,
                        problem.text
                    )),
                );
            }
            ids.extend(parsed.entries.iter().map(|entry| entry.id));
            texts = parsed.texts();
            if !ids.is_empty() {
                (title, module) = (parsed.title, parsed.module);
            }
        } else if own.is_empty() {
            let folder = folder.display();
            return Err(CliError::Refused(format!(
                "--lessons: {folder} has no lessons; name the folder of the .md files"
            )));
        } else {
            ids.extend(own.iter().map(|file| id_of(&file.to_string_lossy())));
        }
    }
    let is_built_in = ids.is_empty();
    if is_built_in {
        ids.extend(syllabus::topics().map(|topic| topic.id));
    }
    let mut seen = std::collections::BTreeSet::new();
    ids.retain(|id| seen.insert(*id));
    Ok((GradedCourse { title, lessons: ids, module, is_built_in, texts }, own))
}

/// Returns the Markdown of a built-in lesson, including lessons generated from other lessons.
pub(crate) fn built_in_text(id: &str) -> Option<String> {
    match derived_lessons::source(id) {
        Some(source) => derived_lessons::text(id, &built_in_text(source)?),
        None => {
            lightcone_www::LESSONS.iter().find(|(known, _)| *known == id).map(|(_, text)| (*text).to_owned())
        }
    }
}

/// Prints each learner's results in the module and points, followed by other failed or initially wrong
/// attempts, challenge results, warnings and code.
fn report(book: &Gradebook, policy: &Policy, has_addresses: bool, out: &mut dyn Write) -> io::Result<()> {
    let has_module = book.rows().iter().any(|row| row.module().is_some());
    let notes = book.warnings(policy).into_iter().zip(book.remarks());
    for (row, (warnings, remarks)) in book.rows().iter().zip(notes).filter(|(row, _)| row.hand_in.is_ok()) {
        let [answers, goals, programs] = [Task::Question, Task::Goal, Task::Program].map(|it| row.passed(it));
        if has_module {
            writeln!(out)?;
        }
        writeln!(out, "{}: {}", printable(&row.file), row.name())?;
        if !row.student_number().is_empty() {
            writeln!(out, "  student number {}", row.student_number())?;
        }
        if !row.course_title().is_empty() {
            writeln!(out, "  course {}", row.course_title())?;
        }
        if let Some(id) = row.lone_task() {
            writeln!(out, "  task {id}")?;
        }
        if let Some(report) = row.module() {
            module::learner(report, out)?;
        }
        writeln!(
            out,
            "  points {} of {} (answers {answers}, goals {goals}), programs {programs}, unverified {}",
            row.points(),
            row.max_points(),
            row.with(Outcome::Unverified)
        )?;
        if row.module().is_none() && !row.describe_first_answers().is_empty() {
            writeln!(out, "  first answers: {}", row.describe_first_answers())?;
        }
        let is_corrected = |mark: &Mark| matches!(row.first(mark), Some(First::Wrong | First::Shown));
        let is_wanted = |mark: &Mark| {
            (mark.outcome != Outcome::Passed || is_corrected(mark))
                && row.module().is_none_or(|report| !module::covers(report, mark))
        };
        for result in row.describe_results(&is_wanted) {
            writeln!(out, "  {result}")?;
        }
        for (heading, run) in row.task_runs() {
            writeln!(out, "  {heading}")?;
            // An address can take 2 KB, which would bury a class's results.
            if has_addresses {
                writeln!(out, "    {}", address::of_task_run(run))?;
            }
        }
        for warning in warnings {
            writeln!(out, "  warning: {warning}")?;
        }
        for remark in remarks {
            writeln!(out, "  note: {remark}")?;
        }
        for (heading, diff) in row.written_fixes() {
            writeln!(out, "  {heading}")?;
            diff.iter().try_for_each(|line| writeln!(out, "    {line}"))?;
        }
        for (heading, lines) in row.code() {
            writeln!(out, "  {heading}")?;
            lines.iter().try_for_each(|line| writeln!(out, "    | {line}"))?;
        }
    }
    Ok(())
}
