//! Generates the complete English string catalogue. Translators start from it, and the page uses it to match
//! translations to strings.

#[path = "../../../src/course/protocols/texts.rs"]
mod protocol_texts;

use std::collections::BTreeSet;
use std::fs;

use super::protocols::catalogue;
use crate::{TaskResult, shell};

/// Path of the English string catalogue in the built site.
pub const CATALOGUE: &str = "languages/en/words.txt";

const HEAD: &str = "\
# All short texts of Lightcone. To translate, copy this file to languages/CODE/words.txt and change what follows the first
# \": \" of each line. Keep each {placeholder}, and blanks at either end. A line that you delete stays English.
";

/// The packages that have a `words.txt`.
const PACKAGES: [&str; 9] =
    ["course", "faults", "programs", "engine", "analysis", "diagram", "app", "exercises", "judge"];

/// Builds the complete English string catalogue. The labels of events and messages come first. They are
/// looked up by English text rather than by key, and if several entries share a text, the first one's
/// translation is used.
///
/// # Errors
/// Fails if a source file cannot be read.
pub fn catalogue() -> TaskResult<String> {
    let read = |path: &str| {
        fs::read_to_string(shell::root().join(path)).map_err(|why| format!("cannot read {path}: {why}"))
    };
    // The protocols' words repeat those of `course`, which are written only once.
    let (mut stage, mut protocols) = (read("www/words/stage.txt")?, catalogue::WORDS.to_owned());
    for (name, text) in protocol_texts::all() {
        // An entry's text is looked up by its English, so it must precede other keys with that text.
        let section = if name.starts_with("stage.") { &mut stage } else { &mut protocols };
        *section += &format!("{name}: {text}\n");
    }
    let mut sections = vec![
        (
            "Labels of events and messages. {} and {nth} are a node; a number stands at {n}, or follows.",
            labels(&read("src/engine/labels.txt")?),
        ),
        ("Names of nodes, and texts on cards and messages. {1} to {4} are numbers.", stage),
        ("The page", read("www/words/en.txt")?),
        ("Keys", read("src/app/web_words.txt")?),
    ];
    for package in PACKAGES {
        sections.push((package, read(&format!("src/{package}/words.txt"))?));
    }
    sections.push(("The checks, tasks and rules of the Lab's protocols", protocols));
    let (mut all, mut names) = (HEAD.to_owned(), BTreeSet::new());
    for (title, file) in &sections {
        all += &format!("\n# {title}\n");
        for (name, text) in entries(file).filter(|(name, _)| names.insert(*name)) {
            all += &format!("{name}: {text}\n");
        }
    }
    Ok(all)
}

fn labels(file: &str) -> String {
    entries(file).fold(String::new(), |all, (word, text)| all + &format!("label.{word}: {text}\n"))
}

fn entries(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(": "))
}
