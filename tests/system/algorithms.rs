//! Tests algorithms in pseudocode: the language, the search, the Lab and the command line.

mod errors;
mod lab;
mod language;
mod memory;
mod search;
mod tasks;
mod terminal;

use std::sync::Arc;

use lightcone_course::protocols::catalogue::TEXTS;
use lightcone_course::protocols::{Protocol, algorithm};

use crate::source::files;

/// Returns the name and the text of each sample algorithm.
fn samples() -> Vec<(&'static str, &'static str)> {
    let own = files(&["algo"]).into_iter().filter_map(|file| {
        Some((file.path.strip_circumfix("tests/system/algorithms/texts/", ".algo")?, file.text.as_str()))
    });
    TEXTS.into_iter().chain(own).collect()
}

fn text(name: &str) -> &'static str {
    samples().into_iter().find(|it| it.0 == name).expect(name).1
}

/// Returns `text` with its only occurrence of `old` replaced.
fn edited(text: &str, old: &str, new: &str) -> String {
    assert_eq!(text.matches(old).count(), 1, "{old}");
    text.replace(old, new)
}

fn read(text: &str) -> Arc<Protocol> {
    algorithm::read(text).unwrap_or_else(|why| panic!("{why}\n{text}"))
}
