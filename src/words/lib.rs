//! The words that a learner reads, by their names: one file for each language, English for now.
//!
//! What is plain data, such as the title of a scene, takes its words when the program is compiled: [`text`]. Must not know where a
//! text is shown.
//!
//! Lessons have their own Markdown. These stay in the source, in English:
//!
//! - identifiers that are part of links, traces, hashes or exported files: ids, the names of nodes and agencies, what programs label
//!   and log, the effects of faults, the operations of a history;
//! - the interpreter's errors (`src/code`), which are rustc's words;
//! - the diagnostics of the log readers (`src/traces/formats`), and those for whoever writes a lesson or a row of the matrix;
//! - what only the command line prints, such as its list of programs;
//! - assertion messages;
//! - the Markdown in the opening comments that the page shows.

use std::collections::BTreeMap;
use std::fmt::{Display, Write};
use std::sync::OnceLock;

/// The file, for the compiler alone.
const FILE: &[u8] = include_bytes!("../../www/words/en.txt");

/// Its one copy in a program. What a constant or a literal points to would be copied into every package that takes a text from it.
static BYTES: [u8; FILE.len()] = *FILE.first_chunk().expect("it has its own length");

/// The texts as they are written.
static ENGLISH: &str = match str::from_utf8(&BYTES) {
    Ok(texts) => texts,
    Err(_) => panic!("`www/words/en.txt` is not UTF-8"),
};

/// So many places has the table by which a compiler finds a text: a power of two, and more than there are texts.
const PLACES: usize = 4_096;

/// Where the line of each name begins, by the name's hash; whoever finds a place taken has the next one.
static LINES: [u32; PLACES] = lines();

/// The text of this name, found while the program is compiled. A name without a text does not compile.
///
/// Name a single text with `static`: Clippy 1.95 crashes on a `const` of type `&str` that points into a static.
///
/// ```
/// static TITLE: &str = lightcone_words::text("scene.thruster");
/// assert_eq!(TITLE, "One command, two burns");
/// ```
pub const fn text(name: &str) -> &'static str {
    let (file, name) = (ENGLISH.as_bytes(), name.as_bytes());
    let mut place = hash(name, 0);
    while LINES[place] != u32::MAX {
        let start = LINES[place] as usize;
        let mut same = 0;
        while same < name.len() && file[start + same] == name[same] {
            same += 1;
        }
        if same == name.len() && file[start + same] == b':' {
            let (_, rest) = ENGLISH.split_at(start + same + 2);
            let mut end = 0;
            while rest.as_bytes()[end] != b'\n' {
                end += 1;
            }
            return rest.split_at(end).0;
        }
        place = (place + 1) % PLACES;
    }
    panic!("no text in `www/words/en.txt` has this name")
}

/// The hash of the name that begins here and ends with a colon or with the bytes.
const fn hash(bytes: &[u8], from: usize) -> usize {
    let (mut at, mut hash) = (from, 0_u32);
    while at < bytes.len() && bytes[at] != b':' {
        hash = (hash ^ bytes[at] as u32).wrapping_mul(16_777_619);
        at += 1;
    }
    (hash >> 13) as usize % PLACES
}

const fn lines() -> [u32; PLACES] {
    let file = ENGLISH.as_bytes();
    let mut lines = [u32::MAX; PLACES];
    let mut at = 0;
    while at < file.len() {
        if file[at] != b'#' && file[at] != b'\n' {
            let mut place = hash(file, at);
            while lines[place] != u32::MAX {
                place = (place + 1) % PLACES;
            }
            lines[place] = at as u32;
        }
        while file[at] != b'\n' {
            at += 1;
        }
        at += 1;
    }
    lines
}

/// The text of a name that is only known while the program runs. What has none is shown by its name, so that it is found.
pub fn say(name: &'static str) -> &'static str {
    static TEXTS: OnceLock<BTreeMap<&'static str, &'static str>> = OnceLock::new();
    TEXTS.get_or_init(|| texts(ENGLISH).collect()).get(name).copied().unwrap_or(name)
}

/// The same with its braces filled in.
pub fn tell(name: &'static str, with: &[(&str, &str)]) -> String {
    fill(say(name), with)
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

/// Names and texts of a file.
fn texts(file: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = file.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(": "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_found_and_filled_in() {
        assert_eq!(say("run.step"), "Step");
        assert_eq!(tell("lesson.step", &[("n", "2"), ("all", "5")]), "Step 2 of 5");
        assert_eq!(say("no.such"), "no.such");
        // What is filled in is no text of ours, whatever stands in it.
        let (happened, branch) = ("{branch} {", 1);
        assert_eq!(told!("drive.branch", happened, branch = branch + 1), "Branch 2. {branch} {");
        let mut names: Vec<&str> = texts(ENGLISH).map(|(name, _)| name).collect();
        let all = names.len();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), all, "a name stands twice");
    }
}
