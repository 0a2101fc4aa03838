//! Splits a block into `key: value` lines, and lists the keys of a `run` block.

use super::nearest::{self, Known};

/// Why a line was refused: how many lines below the first it stands, and what to do.
pub(super) type Bad = (usize, String);

/// The place of a mistake that is about the whole block. It is reported at the first line.
pub(super) const NO_LINE: usize = usize::MAX;

/// The keys that a block can hold.
pub(super) const KEYS: &str = "scene, set, asked at, before, until, as, along, window, lanes, cards, picture, spotlight, caption if, only, without, select, about, ring, harm, cut, clock, board, search, finds, searches, quiz, chart, \
                    fuse, mark, deadline, messages, outcome, twin, \
                    proof, skew, line, tally, matrix, pick, drag, odds, button, beat, lost at, controls, range, by hand, tap, strip, absent, flip, answer, solved by, hint, miss, shows, otherwise";

/// A line of a block: how many lines below the first it stands, its key and its value.
pub(super) type Line<'t> = (usize, &'t str, &'t str);

pub(super) fn keys() -> Vec<Known> {
    nearest::plain(&KEYS.split(", ").collect::<Vec<_>>())
}

/// Splits a block into its `key: value` lines.
pub(super) fn lines(block: &str) -> Result<Vec<Line<'_>>, Bad> {
    let (lines, bad) = lines_and_mistakes(block);
    bad.into_iter().next().map_or(Ok(lines), Err)
}

/// The `key: value` lines of a block, and the mistake of each other line.
pub(super) fn lines_and_mistakes(block: &str) -> (Vec<Line<'_>>, Vec<Bad>) {
    let (mut lines, mut bad) = (Vec::new(), Vec::new());
    for (place, line) in block.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty()) {
        match split_key(line) {
            Some((key, value)) => lines.push((place, key.trim(), value.trim())),
            None => bad.push((
                place,
                format!("{line:?} is not a setting of the run; write `key: value` with one of {KEYS}"),
            )),
        }
    }
    (lines, bad)
}

/// Splits a line at its first colon outside quotes, since a caption's condition may name a label that has one.
pub(super) fn split_key(line: &str) -> Option<(&str, &str)> {
    let mut is_quoted = false;
    let outside = line.split_once(|letter: char| {
        is_quoted ^= matches!(letter, '"' | '“' | '”');
        letter == ':' && !is_quoted
    });
    outside.or_else(|| line.split_once(':'))
}

pub(super) fn list(text: &str) -> Vec<String> {
    text.split(',').map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()).collect()
}
