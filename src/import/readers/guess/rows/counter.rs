//! Finds an event's logical time where no field of a known name holds it.

use super::names::{Role, plain};
use super::{EventObject, names_count};
use crate::text::members::scalar;
use crate::text::phrase;

/// Names that a Lamport clock may have, but other numbers too.
const VAGUE_NAMES: [&str; 9] =
    ["time", "timestamp", "ts", "t", "stamp", "clk", "tick", "counter", "localtime"];

/// Words that may follow "Lamport" or "logical" before the number.
const FILLERS: [&str; 10] = ["time", "clock", "timestamp", "ts", "counter", "value", "is", "now", "of", "="];

/// Timestamps below this value may be logical times.
const MAX_LOGICAL: u32 = 1_000;

/// Parses the number in a word such as `4` or `@4`.
fn number(word: &str) -> Option<u32> {
    word.trim_prefix('@').parse().ok()
}

fn is_among(names: &[&str], word: &str) -> bool {
    names.iter().any(|name| name.eq_ignore_ascii_case(word))
}

/// Returns the number in a phrase such as `Lamport time 4`, unless the text may give a message's timestamp
/// or an earlier value instead of the event's own.
pub(super) fn lamport_in(text: &str) -> Option<u32> {
    let is_label = |word: &&str| is_among(&["lamport", "logical"], word);
    let mut words = phrase::words(text);
    let before = words.by_ref().take_while(|word| !is_label(word)).last();
    let time = number(words.find(|word| !is_among(&FILLERS, word))?)?;
    let is_of_message = before.is_some_and(|word| is_among(&["with", "message", "msg", "carrying"], word));
    let changes = words.clone().take(2).any(|word| number(word).is_some()) || words.any(|it| is_label(&it));
    (!is_of_message && !changes).then_some(time)
}

/// Returns a number of `text` that may be a logical time: the last one with a label such as `time`, or else one
/// that begins or ends the text.
fn counter_in(text: &str) -> Option<u32> {
    let words = Vec::from_iter(phrase::words(text).filter(|word| !is_among(&["is", "now", "="], word)));
    let is_label = |word: &str| is_among(&VAGUE_NAMES, word) || word == "logical" || names_count(word);
    let labelled = |at: usize| {
        let time = number(words[at]).filter(|_| is_label(words[at - 1]))?;
        // `clock 2 -> 5`
        let next = words.get(at + 1).filter(|word| is_among(&["to", "->"], word)).and(words.get(at + 2));
        Some(next.and_then(|word| number(word)).unwrap_or(time))
    };
    // In `to 2` and `message 2`, the number is a name.
    let last = || match words[..] {
        [.., before, last] if !phrase::is_kind(before) && (before == "at" || !phrase::is_end(before)) => {
            number(last)
        }
        _ => None,
    };
    (1..words.len()).rev().find_map(labelled).or_else(|| number(words.first()?)).or_else(last)
}

impl EventObject<'_> {
    /// Returns a number that may be the event's Lamport time, although nothing says so.
    pub(super) fn counter(&self) -> Option<u32> {
        let stated = self.text(Role::Time).and_then(|time| number(&time)).filter(|&time| time < MAX_LOGICAL);
        let noted = || {
            let mut numbers = self.notes.iter().filter_map(|(name, it)| Some((name, number(&scalar(it)?)?)));
            numbers.find(|(name, _)| is_among(&VAGUE_NAMES, &plain(name))).map(|(_, time)| time)
        };
        let text = || self.text(Role::Event).filter(|text| text.contains(|it: char| it.is_ascii_digit()));
        stated.or_else(noted).or_else(|| counter_in(&text()?))
    }
}
