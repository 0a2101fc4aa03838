//! Looks up and translates user-facing strings by key. This package contains no strings itself.
//!
//! A string file has one `key: text` entry per line, and `#` starts a comment line. Each package embeds its
//! own `words.txt` as a [`Catalogue`] and reads it with [`say!`], so changing a string rebuilds only that
//! package and its dependents. The page's own strings, in `www/words/en.txt`, are [`load`]ed at run time.
//!
//! A [translation](install_translation) replaces strings at run time. `docs/reference/languages.md` lists the
//! strings that stay in English in the source code.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod catalogue;
pub mod controls;
pub mod fnv;
mod loaded;
pub mod markup;
mod translation;

use std::fmt::{Display, Write};

pub use catalogue::Catalogue;
pub use loaded::{load, loaded};
pub use translation::{
    has_placeholders_of, in_english, install_translation, numbers_as_placeholders, placeholders, tag,
    translate, translate_formatted, translate_tagged,
};

/// Parses a string file into (key, text) pairs, in file order.
pub fn entries(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(": "))
}

/// Replaces each `{name}` placeholder in `text` with its value from `with`.
pub fn fill(text: &str, with: &[(&str, &str)]) -> String {
    filled(text, with)
}

/// Fills placeholders like [`fill`], with any `Display` values. Avoids allocating a string per value, because
/// the judge calls this in every run.
pub fn fill_with(text: &str, with: &[(&str, &dyn Display)]) -> String {
    filled(text, with)
}

/// Translates `english`, then fills its placeholders like [`fill_with`].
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

/// Looks up a string in the calling package's [`Catalogue`], `crate::WORDS`. An unknown key is a compile
/// error.
///
/// With arguments, as in `say!("lesson.step", n = at + 1, all)`, returns a translated `String` with the
/// placeholders filled in.
///
/// Without arguments, `say!("run.step")` expands to `crate::plain_text!`. Each package imports a macro under
/// that name: [`translated!`] if it produces strings for display, or [`english!`] if most of its strings are
/// stored in statics.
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

/// Expands to the English string for a key, as a constant. Code that displays the string must call
/// [`translate`].
#[macro_export]
#[expect(clippy::crate_in_macro_def, reason = "each package has its own catalogue")]
macro_rules! english {
    ($name:literal) => {
        const {
            // Copy the text, because a slice would link the whole file into the binary.
            const TEXT: &[u8] = crate::WORDS.text($name).as_bytes();
            const COPY: &[u8; TEXT.len()] = &$crate::Catalogue::copy(TEXT);
            $crate::Catalogue::as_str(COPY)
        }
    };
}

/// Returns the string for a key in the current language.
#[macro_export]
macro_rules! translated {
    ($name:literal) => {
        $crate::translate_tagged($crate::english!($name), const { $crate::tag($name) })
    };
}

/// Calls [`fill_with`] with arguments written as `name = value`, or just `name` to use the variable of that
/// name.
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
    fn say_macro_fills_the_placeholders_of_the_named_string() {
        const STEP: &str = say!("step");
        assert_eq!(STEP, "Step");
        assert_eq!(crate::WORDS.find("# a"), None);
        // A value that looks like a placeholder is not expanded.
        let (happened, branch) = ("{branch} {", 1);
        assert_eq!(say!("branch", happened, branch = branch + 1), "Branch 2: {branch} {");
    }
}
