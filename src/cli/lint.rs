//! The `lint` command, which checks lesson files, folders of lessons, course lists and translations.

mod language;
pub(crate) mod puzzles;

use std::io::Write;
use std::path::{Path, PathBuf};

use lightcone_app::hand_in::derived_lessons;
use lightcone_app::lesson_file;
use lightcone_app::next::path::{PathPart, assigned};
use lightcone_app::task_link;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::lesson::syllabus::{self, List};
use lightcone_course::lesson::{self, Problem, Report};

use crate::import::{read_at_most, read_text};
use crate::{CliError, Status};

/// Maximum file size in bytes. The lesson parser has its own, lower limit.
const MAX_FILE: usize = 16 << 20;

/// The arguments of `lint`.
#[derive(Debug, clap::Args)]
pub(crate) struct LintCommand {
    /// A Markdown lesson, a folder of lessons, a course.txt, or a translation folder
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Treat warnings as errors
    #[arg(long)]
    strict: bool,
    /// Also print each puzzle's target (`par:`, the fewest moves that win), a shortest solution, how often
    /// random play wins, and whether each fix holds
    #[arg(long)]
    puzzles: bool,
}

impl LintCommand {
    pub(crate) fn execute(self, out: &mut dyn Write) -> Result<Status, CliError> {
        let (mut all, mut count) = (Report::new("in all"), 0);
        for path in &crate::wildcards::expand(&self.files) {
            for report in reports(path)? {
                let file = Path::new(&report.name);
                if self.puzzles
                    && file.is_file()
                    && let Ok(lesson) = lesson_file::read(&report.name, &text(file)?)
                {
                    puzzles::write(&lesson, out)?;
                }
                write!(out, "{report}")?;
                all.problems.extend(report.problems);
                count += 1;
            }
        }
        // End with the totals, because users read the last line as the overall result.
        if count > 1 {
            writeln!(out, "{}", all.summary())?;
        }
        Ok(if all.has_errors() || self.strict && !all.problems.is_empty() {
            Status::Failed
        } else {
            Status::Done
        })
    }
}

fn reports(path: &Path) -> Result<Vec<Report>, CliError> {
    if path.join(language::CATALOGUE).is_file() {
        return language::reports(path);
    }
    if let Some(folder) = path.parent().filter(|_| path.ends_with(language::CATALOGUE)) {
        return language::reports(&Path::new(".").join(folder));
    }
    if path.is_dir() {
        return of_folder(path);
    }
    if path.file_name().is_some_and(|name| name.eq_ignore_ascii_case(List::FILE)) {
        let (list, files) = of_list(path)?;
        return files.iter().map(|file| of_lesson(file)).chain([Ok(list)]).collect();
    }
    // Notepad appends `.txt` to file names, and Windows hides that extension.
    let saved = with_txt(path);
    Ok(vec![of_lesson(if !path.exists() && saved.is_file() { &saved } else { path })?])
}

fn of_lesson(file: &Path) -> Result<Report, CliError> {
    let name = file.display().to_string();
    Ok(match lightcone_import::decode(&read_at_most(file, MAX_FILE)?).checked() {
        Ok(text) => lesson_file::lint(&name, &text),
        Err(why) => {
            let mut report = Report::new(&name);
            report.add(Problem::error(0, why.to_string()));
            report
        }
    })
}

/// Lints the lessons in `folder` or its `lessons` subfolder, and its course list if there is one.
fn of_folder(folder: &Path) -> Result<Vec<Report>, CliError> {
    let (files, mut reports) = (files_in(&lessons_of(folder))?, Vec::new());
    let id = |file: &Path| lesson::id_of(&file.to_string_lossy());
    for (index, file) in files.iter().enumerate() {
        let mut report = of_lesson(file)?;
        if let Some(other) = files[..index].iter().find(|other| id(other) == id(file)) {
            report.add(Problem::error(
                0,
                format!("{} has the same id, {}; rename one", other.display(), id(file)),
            ));
        }
        reports.push(report);
    }
    let list = folder.join(List::FILE);
    if list.is_file() {
        reports.push(of_list(&list)?.0);
    } else {
        reports.extend(stray_lists(folder));
    }
    if reports.is_empty() {
        return Err(CliError::Refused(format!(
            "{} contains no lessons; name a folder with .md files",
            folder.display()
        )));
    }
    Ok(reports)
}

/// Returns a warning for each file that looks like a course list but has the wrong name or location to be
/// loaded.
pub(crate) fn stray_lists(site: &Path) -> Vec<Report> {
    let mut folders = vec![site.to_owned(), lessons_of(site)];
    folders.dedup();
    let is_list = |file: &PathBuf| {
        let name = file.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        [List::FILE, "course.txt.txt", "courses.txt"].contains(&name.as_str())
    };
    let entries = folders.iter().filter_map(|folder| std::fs::read_dir(folder).ok()).flatten().flatten();
    let warn = |file: PathBuf| {
        let mut report = Report::new(&file.display().to_string());
        let wanted = site.join(List::FILE);
        report.add(Problem::warning(
            0,
            format!("the page does not read this list; save it as {}", wanted.display()),
        ));
        report
    };
    entries.map(|entry| entry.path()).filter(is_list).map(warn).collect()
}

/// Lints a course list. Returns the report and the paths of the listed lesson files.
pub(crate) fn of_list(path: &Path) -> Result<(Report, Vec<PathBuf>), CliError> {
    let content = text(path)?;
    let list = List::parse(&content);
    let folder = lessons_of(path.parent().filter(|it| *it != Path::new("")).unwrap_or(Path::new(".")));
    let (mut report, mut files, there) =
        (Report::new(&path.display().to_string()), Vec::new(), files_in(&folder)?);
    list_problems(&list).into_iter().for_each(|problem| report.add(problem));
    if list.entries.is_empty() && content.lines().any(|line| line.trim_start().starts_with('[')) {
        report.add(Problem::warning(
            0,
            "no part has a lesson, so the page shows the built-in course".to_owned(),
        ));
    }
    for entry in list.entries {
        // Compare the names, because a web server is case-sensitive even if this file system is not.
        let wanted = folder.join(&entry.file);
        let file = there.iter().find(|file| **file == wanted || **file == with_txt(&wanted));
        let like = there.iter().find(|file| lesson::id_of(&file.to_string_lossy()) == entry.id);
        files.extend(file.cloned());
        if syllabus::find(entry.id).is_some() {
            // The page fetches a built-in lesson by its id alone.
            let shown = folder.join(format!("{}.md", entry.id));
            let mut own = there.iter().filter(|file| lesson::id_of(&file.to_string_lossy()) == entry.id);
            if let Some(own) = own.find(|file| **file != shown) {
                let (own, shown) = (own.display(), shown.display());
                let text = format!(
                    "{} is built in, so the page shows {shown} and not {own}; rename the file",
                    entry.id
                );
                report.add(Problem::warning(entry.line, text));
            }
        } else if let Some(like) =
            like.filter(|_| file.is_none() && !path.with_file_name("index.html").exists())
        {
            // `pack`, `grade` and `serve` find a lesson by its id. Only a site's web server needs the file's
            // name.
            files.push(like.clone());
        } else if file.is_none() && !derived_lessons::is_generated(entry.id) {
            let way_out = match like.and_then(|file| file.file_name()) {
                Some(name) => format!("write `{}`", name.display()),
                None => missing_advice(entry.id),
            };
            report.add(Problem::error(entry.line, format!("there is no {}; {way_out}", wanted.display())));
        }
    }
    Ok((report, files))
}

/// Returns the problems of `list` that do not depend on any lesson file.
pub(crate) fn list_problems(list: &List) -> Vec<Problem> {
    let (mut all, texts) = (Vec::from_iter(order_warning(list)), list.texts());
    all.extend(list.problems.iter().cloned());
    for entry in list.entries.iter().filter(|it| task_link::needs_text(it.id)) {
        all.extend(task_link::text(entry.id, &texts).err().map(|why| Problem::error(entry.line, why)));
    }
    all
}

/// Returns a warning if a list with a module marker orders its lessons differently from the page.
fn order_warning(list: &List) -> Option<Problem> {
    let parts = assigned(list.module?, &|id| list.entries.iter().any(|entry| entry.id == id));
    let lessons = parts.iter().flat_map(PathPart::lessons);
    let (wanted, entry) = lessons.zip(&list.entries).find(|(id, entry)| *id != entry.id)?;
    let text = format!(
        "learners take {wanted} before {}, because the module comes first and keeps its order; move \
         {wanted} up, or remove the `module:` line",
        entry.id
    );
    Some(Problem::warning(entry.line, text))
}

/// Returns advice for a course list entry that has no lesson file.
pub(crate) fn missing_advice(id: &str) -> String {
    generated_advice(id)
        .unwrap_or_else(|| "add the file, or write the id of a built-in lesson as in its address".to_owned())
}

/// Returns advice for an unknown lesson `id` that resembles the ID of a task or a puzzle.
pub(crate) fn generated_advice(id: &str) -> Option<String> {
    let task = || {
        "add the file, or copy the task's whole id again, since this one is mistyped or cut off".to_owned()
    };
    task_link::is_damaged(id).then(task).or_else(|| puzzle_advice(id))
}

/// Returns advice for an unknown lesson `id` that resembles the name of a built-in puzzle. The advice lists
/// the valid lesson IDs for that puzzle.
fn puzzle_advice(id: &str) -> Option<String> {
    let name = id.trim_prefix("puzzle-");
    let find = |name: &str| SinglePuzzle::all().find(|single| single.puzzle == name);
    let single = find(name).or_else(|| find(id.strip_prefix("puzzle-")?.rsplit_once('-')?.0))?;
    Some(format!(
        "add the file, or for the puzzle write {}",
        Vec::from_iter(single.levels().map(SinglePuzzle::id)).join(" or ")
    ))
}

/// Returns the `lessons` subfolder of `folder` if it exists, as in a built site, or else `folder` itself.
pub(crate) fn lessons_of(folder: &Path) -> PathBuf {
    Some(folder.join("lessons")).filter(|it| it.is_dir()).unwrap_or_else(|| folder.to_owned())
}

/// Returns the lesson files that a course list can refer to: those in `folder`, then those in its `lessons`
/// subfolder.
pub(crate) fn listable_in(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let (mut files, below) = (files_in(folder)?, lessons_of(folder));
    if below != folder {
        files.extend(files_in(&below)?);
    }
    Ok(files)
}

fn with_txt(file: &Path) -> PathBuf {
    let mut name = file.as_os_str().to_owned();
    name.push(".txt");
    name.into()
}

fn is_placeholder(file: &Path) -> bool {
    text(file).is_ok_and(|content| content == lightcone_pack::placeholders::CONTENT)
}

/// Returns the lesson files in `folder`, sorted by name.
pub(crate) fn files_in(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let entries = std::fs::read_dir(folder).map_err(|error| {
        CliError::Refused(format!(
            "{} cannot be read ({error}); check that the folder exists",
            folder.display()
        ))
    })?;
    // Editors and macOS leave files whose names begin with a dot, and Word leaves `~$NAME`.
    let is_lesson = |name: &str| {
        lesson::is_file_name(name)
            && !name.starts_with('.')
            && !name.starts_with("~$")
            && !name.eq_ignore_ascii_case("readme.md")
    };
    let lessons = entries.flatten().filter(|entry| is_lesson(&entry.file_name().to_string_lossy()));
    let mut files: Vec<PathBuf> = lessons.map(|entry| entry.path()).filter(|path| path.is_file()).collect();
    files.retain(|file| !is_placeholder(file));
    files.sort();
    Ok(files)
}

/// Reads a text file, normalising its encoding and line endings.
pub(crate) fn text(file: &Path) -> Result<String, CliError> {
    read_text(file, MAX_FILE)
}
