//! The words that a learner reads, by their names: one file for each language, English for now.
//!
//! Every text is found when the program is compiled, so a module holds only those that it uses. Must not know where a text is shown.
//!
//! Lessons have their own Markdown. These stay in the source, in English:
//!
//! - identifiers that are part of links, traces, hashes or exported files: ids, the names of nodes and agencies, what programs log,
//!   the operations of a history (labels and the effects of faults are identifiers too, and are shown through [`label`]);
//! - the interpreter's errors (`src/code`), which are rustc's words;
//! - the diagnostics of the log readers (`src/traces/formats`), and those for whoever writes a lesson or a row of the matrix;
//! - what only the command line prints, such as its list of programs;
//! - assertion messages;
//! - the Markdown in the opening comments that the page shows.

use std::fmt::{Display, Write};

/// Names and texts, sorted by name: see `build.rs`.
const TEXTS: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/texts.rs"));

/// The text of this name, for constants. Elsewhere use [`say!`]: a call at run time would bring all names and texts into the program.
///
/// # Panics
/// When no text has the name, so that the constant does not compile.
///
/// ```
/// const TITLE: &str = lightcone_words::text("scene.thruster");
/// assert_eq!(TITLE, "One command, two burns");
/// ```
pub const fn text(name: &str) -> &'static str {
    let (mut from, mut to) = (0, TEXTS.len());
    while from < to {
        let middle = from.midpoint(to);
        let (mut wanted, mut there) = (name.as_bytes(), TEXTS[middle].0.as_bytes());
        while let ([a, more @ ..], [b, rest @ ..]) = (wanted, there)
            && *a == *b
        {
            (wanted, there) = (more, rest);
        }
        match (wanted, there) {
            ([], []) => return TEXTS[middle].1,
            ([], _) => to = middle,
            ([a, ..], [b, ..]) if *a < *b => to = middle,
            _ => from = middle + 1,
        }
    }
    panic!("no text in `www/words/en.txt` has this name")
}

/// What a learner reads for a word of a trace: a program's label, or the effect of a fault. It is the text `label.WORD`, or else the word.
///
/// ```
/// assert_eq!(lightcone_words::label("borrow"), "lease?");
/// assert_eq!(lightcone_words::label("a word of my own"), "a word of my own");
/// ```
pub fn label(word: &str) -> &str {
    const LABELS: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/labels.rs"));
    LABELS.binary_search_by_key(&word, |(name, _)| name).map_or(word, |place| LABELS[place].1)
}

/// A text with its braces filled in.
pub fn fill(text: &str, with: &[(&str, &str)]) -> String {
    filled(text, with)
}

/// The same with whatever can be written. It allocates no string for a part: the judge calls it in every run.
pub fn fill_with(text: &str, with: &[(&str, &dyn Display)]) -> String {
    filled(text, with)
}

fn filled(text: &str, with: &[(&str, impl Display)]) -> String {
    let mut pieces = text.split('{');
    let mut told = String::with_capacity(2 * text.len());
    told.push_str(pieces.next().unwrap_or_default());
    for piece in pieces {
        let part =
            with.iter().find_map(|(part, value)| Some((value, piece.strip_prefix(part)?.strip_prefix('}')?)));
        match part {
            Some((value, rest)) => {
                write!(told, "{value}").expect("a string takes whatever is written");
                told.push_str(rest);
            }
            None => told.extend(["{", piece]),
        }
    }
    told
}

/// The text of a name that stands in the source. It is found while the program is compiled: the name is no part of it.
#[macro_export]
macro_rules! say {
    ($name:literal) => {
        const { $crate::text($name) }
    };
}

/// [`say!`] with the braces filled in.
#[macro_export]
macro_rules! tell {
    ($name:literal, $with:expr $(,)?) => {
        $crate::fill($crate::say!($name), $with)
    };
}

/// The same with whatever can be written: `told!("drive.branch", happened, branch = at + 1)`.
#[macro_export]
macro_rules! told {
    (@of $part:ident) => { $part };
    (@of $part:ident $value:expr) => { $value };
    ($name:literal $(, $part:ident $(= $value:expr)?)+ $(,)?) => {
        $crate::fill_with($crate::say!($name), &[$((stringify!($part), &$crate::told!(@of $part $($value)?))),+])
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_found_and_filled_in() {
        assert_eq!(say!("run.step"), "Step");
        assert_eq!(tell!("lesson.step", &[("n", "2"), ("all", "5")]), "Step 2 of 5");
        // What is filled in is no text of ours, whatever stands in it.
        let (happened, branch) = ("{branch} {", 1);
        assert_eq!(told!("drive.branch", happened, branch = branch + 1), "Branch 2. {branch} {");
        TEXTS.iter().for_each(|(name, words)| assert_eq!(text(name), *words));
    }
}
