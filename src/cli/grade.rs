//! `grade`: checks hand-ins against the lessons, and prints a report or a CSV.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use lightcone_app::hand_in::{EXTENSION, Gradebook, MAX_BYTES, Outcome, Task, is_hand_in};
use lightcone_app::lesson_file;
use lightcone_course::lesson::syllabus::{self, List};
use lightcone_course::lesson::{StagedLesson, decode, id_of};
use lightcone_judge::{Exercise, SEEDS, Verdict};
use lightcone_words::controls::printable;

use crate::import::read_at_most;
use crate::{Status, Stop, lint, say, wildcards};

/// Hand-ins that are to be graded.
#[derive(Debug, clap::Args)]
pub(crate) struct Order {
    /// The files that learners saved with "Hand in", or folders that hold them
    #[arg(required = true, value_name = "FILES")]
    files: Vec<PathBuf>,
    /// Print a table for a spreadsheet, with a row for each file
    #[arg(long)]
    csv: bool,
    /// Grade the lessons of this folder: those that its course.txt lists, or else all its files
    #[arg(long, value_name = "DIR")]
    lessons: Option<PathBuf>,
}

impl Order {
    pub(crate) fn carry_out(self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, Stop> {
        let mut book = Gradebook::default();
        let files = hand_ins(&self.files, err)?;
        for file in &files {
            let text = read_at_most(file, MAX_BYTES).map(|bytes| decode(&bytes));
            book.add(file.display().to_string(), text.map_err(|stop| without_name(stop, file)));
        }
        for lesson in course(self.lessons.as_deref())? {
            book.grade_lesson(&lesson);
        }
        let passes = |(exercise, text): &(String, String)| {
            Some(matches!(Exercise::find(exercise)?.judge(text, SEEDS), Verdict::Kept { .. }))
        };
        book.grade_programs(&book.programs().iter().map(passes).collect::<Vec<_>>());
        for row in book.rows() {
            let problem = book.problem(row);
            if !problem.is_empty() {
                say(err, &format!("{}: {problem}", printable(&row.file)));
            }
        }
        if self.csv {
            out.write_all(book.csv().as_bytes())?;
        } else {
            report(&book, out)?;
        }
        out.flush()?;
        match book.rows().iter().filter(|row| row.hand_in.is_err()).count() {
            0 => Ok(Status::Done),
            damaged => Err(Stop::Refused(format!("files not graded: {damaged} of {}", files.len()))),
        }
    }
}

/// The files to grade: those that are named, and the hand-ins below each named folder.
fn hand_ins(paths: &[PathBuf], err: &mut dyn Write) -> Result<Vec<PathBuf>, Stop> {
    let mut files = Vec::new();
    for path in wildcards::expand(paths) {
        if !path.is_dir() {
            files.push(path);
            continue;
        }
        for file in files_below(&path)? {
            // A damaged or unreadable hand-in gets its row by its name, and a renamed one by its first line.
            let is_named = file.to_string_lossy().to_lowercase().ends_with(EXTENSION);
            if is_named || read_at_most(&file, MAX_BYTES).is_ok_and(|bytes| is_hand_in(&decode(&bytes))) {
                files.push(file);
            } else {
                say(err, &format!("{}: skipped, as it is no hand-in", printable(&file.to_string_lossy())));
            }
        }
    }
    if files.is_empty() {
        let folders: Vec<_> = paths.iter().map(|path| path.to_string_lossy()).collect();
        return Err(Stop::Refused(format!(
            "no hand-in in {}; name the folder of the {EXTENSION} files, and unpack a zip first",
            folders.join(", ")
        )));
    }
    Ok(files)
}

/// The files below a folder, sorted and without hidden ones. Learning platforms export a subfolder for each learner.
fn files_below(folder: &Path) -> Result<Vec<PathBuf>, Stop> {
    let entries =
        std::fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>).map_err(|error| {
            let folder = folder.to_string_lossy();
            Stop::Refused(format!(
                "{} cannot be read ({error}); name a folder that may be read",
                printable(&folder)
            ))
        })?;
    let mut files = Vec::new();
    for entry in entries.iter().filter(|it| !it.file_name().as_encoded_bytes().starts_with(b".")) {
        // `file_type` does not follow links, which could form a cycle.
        if entry.file_type().is_ok_and(|it| it.is_dir()) {
            files.extend(files_below(&entry.path())?);
        } else if entry.path().is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

/// Why a file cannot be read. Its row has the name already.
fn without_name(stop: Stop, file: &Path) -> String {
    let Stop::Refused(sentence) = stop else { return "cannot be read".to_owned() };
    let rest = sentence.strip_prefix(&file.display().to_string()).unwrap_or(&sentence);
    rest.trim_start_matches([':', ' ']).to_owned()
}

/// The lessons that a learner finds in the built-in course, or with `serve --lessons`.
fn course(folder: Option<&Path>) -> Result<Vec<StagedLesson>, Stop> {
    let (mut ids, mut own) = (Vec::new(), Vec::new());
    if let Some(folder) = folder {
        own = lint::files_in(folder)?;
        let list = folder.join(List::FILE);
        if list.is_file() {
            let parsed = List::parse(&lint::text(&list)?);
            ids.extend(parsed.entries.iter().map(|entry| entry.id));
        } else if own.is_empty() {
            let folder = folder.display();
            return Err(Stop::Refused(format!(
                "--lessons: {folder} has no lessons; name the folder of the .md files"
            )));
        } else {
            ids.extend(own.iter().map(|file| id_of(&file.to_string_lossy())));
        }
    }
    if ids.is_empty() {
        ids.extend(syllabus::topics().map(|topic| topic.id));
    }
    let mut seen = std::collections::BTreeSet::new();
    ids.into_iter().filter(|id| seen.insert(*id)).map(|id| lesson(id, &own)).collect()
}

/// The lesson of an id: from one of the teacher's files, or else the built-in one.
fn lesson(id: &str, own: &[PathBuf]) -> Result<StagedLesson, Stop> {
    let file = own.iter().find(|file| id_of(&file.to_string_lossy()) == id);
    let (name, text) = match (file, lightcone_www::LESSONS.iter().find(|(known, _)| *known == id)) {
        (Some(file), _) => (file.display().to_string(), lint::text(file)?),
        (None, Some((_, text))) => (format!("{id}.md"), (*text).to_owned()),
        (None, None) => {
            let list = List::FILE;
            return Err(Stop::Refused(format!(
                "--lessons: {list} names {id}, which has no file; add {id}.md"
            )));
        }
    };
    lesson_file::read(&name, &text).map_err(|bad| Stop::Refused(bad.to_string()))
}

/// Each learner's totals, and below them the attempts that gave no point.
fn report(book: &Gradebook, out: &mut dyn Write) -> io::Result<()> {
    for row in book.rows().iter().filter(|row| row.hand_in.is_ok()) {
        let [answers, goals, programs] = [Task::Question, Task::Goal, Task::Program].map(|it| row.passed(it));
        writeln!(out, "{}: {}", printable(&row.file), row.name())?;
        writeln!(
            out,
            "  points {} of {} (answers {answers}, goals {goals}), programs {programs}, unverified {}",
            row.points(),
            book.max_points(),
            row.with(Outcome::Unverified)
        )?;
        for mark in row.marks.iter().filter(|mark| mark.outcome != Outcome::Passed) {
            writeln!(out, "  {}", mark.says())?;
        }
    }
    Ok(())
}
