//! Looks up the texts that a learner reads, by name. This package holds no texts itself.
//!
//! A file of texts has one `name: text` a line, and `#` for comments. Each package compiles in its own `words.txt`, so a
//! changed word rebuilds that package and its dependents only. The page's own texts, `www/words/en.txt`, are [`load`]ed at
//! run time.
//!
//! A [translation](install_translation) replaces texts at run time. `docs/languages.md` lists what stays in the source, in
//! English.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod catalogue;
pub mod controls;
mod loaded;
mod translation;

use std::fmt::{Display, Write};

pub use catalogue::Catalogue;
pub use loaded::{load, loaded};
pub use translation::{
    has_placeholders_of, in_english, install_translation, numbers_as_placeholders, placeholders, tag,
    translate, translate_formatted, translate_tagged,
};

/// The names and texts of a file, in its order.
pub fn entries(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(": "))
}

/// A text with its placeholders filled in.
pub fn fill(text: &str, with: &[(&str, &str)]) -> String {
    filled(text, with)
}

/// [`fill`] with any printable values. It allocates no string for a value, since the judge calls it in every run.
pub fn fill_with(text: &str, with: &[(&str, &dyn Display)]) -> String {
    filled(text, with)
}

/// [`fill_with`] for the translation of a text.
#[doc(hidden)]
pub fn fill_translated(english: &'static str, tag: u16, with: &[(&str, &dyn Display)]) -> String {
    filled(translate_tagged(english, tag), with)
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

/// A text from the calling package's [`Catalogue`], `crate::WORDS`. An unknown name does not compile.
///
/// `say!("lesson.step", n = at + 1, all)` is a translated `String` with the placeholders filled in.
///
/// `say!("run.step")` is `crate::plain_text!`, which each package imports: [`translated!`] where texts are made for the
/// screen, and [`english!`] where most stand in statics.
#[macro_export]
#[expect(clippy::crate_in_macro_def, reason = "each package chooses for itself")]
macro_rules! say {
    ($name:literal) => {
        crate::plain_text!($name)
    };
    ($name:literal, $($parts:tt)+) => {
        $crate::fill_translated(
            $crate::english!($name),
            const { $crate::tag($name) },
            $crate::fill_parts!(@list $($parts)+),
        )
    };
}

/// The English text of a name, as a constant. Code that shows it calls [`translate`].
#[macro_export]
#[expect(clippy::crate_in_macro_def, reason = "each package has its own catalogue")]
macro_rules! english {
    ($name:literal) => {
        const {
            // A copy: a slice would bring the whole file into the program.
            const TEXT: &[u8] = crate::WORDS.text($name).as_bytes();
            const COPY: &[u8; TEXT.len()] = &$crate::Catalogue::copy(TEXT);
            $crate::Catalogue::as_str(COPY)
        }
    };
}

/// The text of a name in the language in use.
#[macro_export]
macro_rules! translated {
    ($name:literal) => {
        $crate::translate_tagged($crate::english!($name), const { $crate::tag($name) })
    };
}

/// [`fill_with`] with placeholders written as `name = value`, or as `name` for a variable of that name.
#[macro_export]
macro_rules! fill_parts {
    (@value $part:ident) => { $part };
    (@value $part:ident $value:expr) => { $value };
    (@list $($part:ident $(= $value:expr)?),+ $(,)?) => {
        &[$((stringify!($part), &$crate::fill_parts!(@value $part $($value)?))),+]
    };
    ($text:expr, $($parts:tt)+) => {
        $crate::fill_with($text, $crate::fill_parts!(@list $($parts)+))
    };
}

#[cfg(test)]
use english as plain_text;

#[cfg(test)]
const WORDS: Catalogue = catalogue!("# a: comment\nstep: Step\r\n\nbranch: Branch {branch}: {happened}");

#[cfg(test)]
mod tests {
    #[test]
    fn texts_are_found_and_filled_in() {
        const STEP: &str = say!("step");
        assert_eq!(STEP, "Step");
        assert_eq!(crate::WORDS.find("# a"), None);
        // A value that looks like a placeholder stays as it is.
        let (happened, branch) = ("{branch} {", 1);
        assert_eq!(say!("branch", happened, branch = branch + 1), "Branch 2: {branch} {");
    }
}
