//! The `words` command, which prints the English strings that a translator needs for the chosen lessons.

mod page;
mod play;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::{Path, PathBuf};

use lightcone_app::lesson_file;
use lightcone_course::lesson::syllabus::{self, List};
use lightcone_course::{protocols, scenes};
use lightcone_words::{Catalogue, entries};

use crate::lint::{self, text};
use crate::{CliError, Status};

const HEAD: &str = "\
# Save this as languages/CODE/words.txt, and translate what follows the first \": \" of each line. Keep each {placeholder}, and
# blanks at either end. In a label, {} and {nth} are a node and {n} a number. A line that you delete stays English.";

const PACKAGES: [Catalogue; 10] = [
    lightcone_analysis::WORDS,
    lightcone_app::WEB_WORDS,
    lightcone_app::WORDS,
    lightcone_course::WORDS,
    lightcone_diagram::WORDS,
    lightcone_engine::WORDS,
    lightcone_exercises::WORDS,
    lightcone_faults::WORDS,
    lightcone_judge::WORDS,
    lightcone_programs::WORDS,
];

/// The English interface strings, by key.
pub(crate) type English = BTreeMap<String, &'static str>;

/// The name and contents of a lesson file.
pub(crate) type File = (String, String);

/// The arguments of `words`.
#[derive(Debug, clap::Args)]
pub(crate) struct WordsCommand {
    /// A built-in lesson's id, a lesson file, a folder of lessons, or a course.txt (default: print all
    /// strings)
    #[arg(value_name = "LESSON")]
    lessons: Vec<PathBuf>,
    /// Include the lessons of the core course
    #[arg(long)]
    core: bool,
    /// Print only the strings that are missing from this translation folder
    #[arg(long, value_name = "FOLDER")]
    missing_in: Option<PathBuf>,
}

impl WordsCommand {
    pub(crate) fn execute(self, out: &mut dyn Write) -> Result<Status, CliError> {
        let own = self.missing_in.map(|it| text(&if it.is_file() { it } else { it.join("words.txt") }));
        let own = own.transpose()?.unwrap_or_default();
        let mut files = Vec::new();
        for path in crate::wildcards::expand(&self.lessons) {
            files.extend(files_of(&path)?);
        }
        files.extend(syllabus::core_path().filter(|_| self.core).filter_map(|topic| built_in(topic.id, &[])));
        for (name, text) in &files {
            lesson_file::read(name, text).map_err(|bad| CliError::Refused(bad.0))?;
        }
        let english = english();
        let mut names: BTreeSet<&str> = match files.is_empty() {
            true => english.keys().map(String::as_str).collect(),
            false => needed(&english, &files).into_iter().flatten().collect(),
        };
        for (name, _) in entries(&own) {
            names.remove(name);
        }
        writeln!(out, "{HEAD}")?;
        let sections = ["Titles", "Nodes, labels and cards", "Controls and sentences"];
        for (index, heading) in sections.iter().enumerate() {
            let lines: Vec<&str> = names.iter().copied().filter(|name| section(name) == index).collect();
            if !lines.is_empty() {
                writeln!(out, "\n# {heading}")?;
            }
            for name in lines {
                writeln!(out, "{name}: {}", english[name])?;
            }
        }
        Ok(Status::Done)
    }
}

fn section(name: &str) -> usize {
    match name.split('.').next() {
        Some("term" | "title" | "scene") => 0,
        Some("label" | "job" | "stage") => 1,
        _ => 2,
    }
}

/// Returns all English strings, as published in `languages/en/words.txt`.
pub(crate) fn english() -> English {
    let compiled = PACKAGES.iter().flat_map(|catalogue| catalogue.0.iter().flatten().copied());
    let named = compiled.chain(entries(lightcone_www::WORDS)).chain(entries(lightcone_www::STAGE_WORDS));
    let labels = entries(lightcone_engine::LABELS).map(|(word, text)| (format!("label.{word}"), text));
    named.map(|(name, text)| (name.to_owned(), text)).chain(labels).chain(protocols::texts::all()).collect()
}

/// Returns the catalogue keys of a built-in lesson's topic and title.
pub(crate) fn title_names(id: &str) -> Option<[String; 2]> {
    let title = syllabus::find(id)?.title();
    let is_of_scene = scenes::find(id).is_some_and(|scene| Some(scene.title) == title);
    Some([format!("term.{id}"), format!("{}.{id}", if is_of_scene { "scene" } else { "title" })])
}

/// Returns the keys of the strings that each lesson displays. The set is empty for a lesson that fails to
/// parse.
pub(crate) fn needed<'e>(english: &'e English, files: &[File]) -> Vec<BTreeSet<&'e str>> {
    let mut all = play::shown(english, files);
    for ((name, text), names) in files.iter().zip(&mut all) {
        let Ok(lesson) = lesson_file::read(name, text) else { continue };
        let mut patterns = page::patterns(&lesson);
        patterns.extend(title_names(lesson.id).into_iter().flatten());
        names.extend(english.keys().map(String::as_str).filter(|name| page::selects(&patterns, name)));
    }
    all
}

fn built_in(id: &str, texts: &[String]) -> Option<File> {
    let text = crate::grade::built_in_text(id).or_else(|| lightcone_app::task_link::text(id, texts).ok())?;
    Some((format!("{id}.md"), text))
}

fn files_of(path: &Path) -> Result<Vec<File>, CliError> {
    let read = |file: &PathBuf| Ok((file.display().to_string(), text(file)?));
    let name = path.to_string_lossy();
    let files: Vec<File> = if let Some(file) = built_in(&name, &[]).filter(|_| !path.is_file()) {
        vec![file]
    } else if path.is_dir() {
        lint::files_in(&lint::lessons_of(path))?.iter().map(read).collect::<Result<_, CliError>>()?
    } else if path.file_name().is_some_and(|name| name.eq_ignore_ascii_case(List::FILE)) {
        let (report, own) = lint::of_list(path)?;
        if let Some(error) = report.problems.iter().find(|it| it.is_error) {
            return Err(CliError::Refused(format!("{name}, line {}: {}", error.line, error.text)));
        }
        let is_own =
            |id: &str| own.iter().any(|it| lightcone_course::lesson::id_of(&it.to_string_lossy()) == id);
        let list = List::parse(&text(path)?);
        let built_in =
            list.entries.iter().filter(|it| !is_own(it.id)).filter_map(|it| built_in(it.id, &list.texts()));
        own.iter().map(read).chain(built_in.map(Ok)).collect::<Result<_, CliError>>()?
    } else if path.exists() {
        vec![read(&path.to_owned())?]
    } else {
        let known = Vec::from_iter(syllabus::topics().map(|topic| topic.id));
        let guess = crate::names::guess(&name, &known).map(|guess| guess + ", or ").unwrap_or_default();
        let way_out = guess + "write a lesson's id as in its address, such as thruster, or name its file";
        return Err(CliError::Refused(format!("there is no lesson {name:?}; {way_out}")));
    };
    if files.is_empty() {
        return Err(CliError::Refused(format!(
            "{name} contains no lessons; name a lesson, or omit the argument to print the whole catalogue"
        )));
    }
    Ok(files)
}
