//! Finds a receive that printed the sender's vector clock instead of its own.
//!
//! This only explains why a log was rejected, so it accepts more punctuation around a clock than the reader.

use std::collections::BTreeMap;

use super::line::{is_code, names_clock};
use crate::text::phrase;

/// Maximum number of words examined per line.
const MAX_WORDS: usize = 128;

/// A word, and the punctuation and spaces before it.
struct Word<'a> {
    before: &'a str,
    text: &'a str,
}

/// The host and count of each entry of a clock. The hosts of a list-style clock are empty.
type Entries<'a> = Vec<(&'a str, u32)>;

/// Returns the number of the first receive whose only clock equals that of an earlier line, and the number of
/// that line.
pub(super) fn first<'a>(mut lines: impl Iterator<Item = (u32, &'a str)>) -> Option<(u32, u32)> {
    let mut seen = BTreeMap::new();
    lines.find_map(|(number, line)| {
        let words = words(Some(line).filter(|line| !is_code(line.trim_end().trim_end_matches(';')))?);
        let clock = only_clock(&words)?;
        let is_receive = words.iter().any(|word| phrase::suggests_receive(word.text));
        if is_receive && let Some(&earlier) = seen.get(&clock) {
            return Some((number, earlier));
        }
        // A sender's line names its host outside the clock too, which `(seq=1)` does not.
        let is_host =
            |name: &str| name.is_empty() || words.iter().filter(|word| word.text == name).count() > 1;
        if clock.iter().any(|&(name, count)| count > 0 && is_host(name)) {
            seen.insert(clock, number);
        }
        None
    })
}

fn words(mut rest: &str) -> Vec<Word<'_>> {
    let next = || {
        let (before, after) = rest.split_at(rest.find(char::is_alphanumeric)?);
        let text = after.split(|it: char| !it.is_alphanumeric() && !"_-.".contains(it)).next()?;
        let text = text.trim_end_matches(['-', '.']);
        rest = &after[text.len()..];
        Some(Word { before, text })
    };
    std::iter::from_fn(next).take(MAX_WORDS).collect()
}

/// Returns the clock that follows a word such as `vector`, or else a bracket, if there is exactly one.
fn only_clock<'a>(words: &[Word<'a>]) -> Option<Entries<'a>> {
    let clocks = |starts: fn(&Word<'_>, &Word<'_>) -> bool| {
        let found = (1..words.len()).filter(|&at| starts(&words[at - 1], &words[at]));
        Vec::from_iter(found.filter_map(|at| entries(&words[at..])))
    };
    let mut found = clocks(|label, _| names_clock(label.text));
    if found.is_empty() {
        found = clocks(|_, first| first.before.contains(['(', '[', '{', '<', '⟨']));
    }
    found.pop().filter(|_| found.is_empty())
}

/// Parses the list of counts, or of names and counts, at the start of `words`.
fn entries<'a>(words: &[Word<'a>]) -> Option<Entries<'a>> {
    let continues = |word: &Word<'_>| word.before.chars().all(|it| ",; \"'".contains(it));
    let list = words.iter().enumerate().take_while(|(at, word)| *at == 0 || continues(word));
    let list = Vec::from_iter(list.map_while(|(_, word)| Some(("", word.text.parse().ok()?))));
    if list.len() > 1 {
        return Some(list);
    }
    let pairs =
        words.as_chunks::<2>().0.iter().enumerate().take_while(|(at, pair)| {
            (*at == 0 || continues(&pair[0])) && pair[1].before.contains([':', '='])
        });
    let map =
        BTreeMap::from_iter(pairs.map_while(|(_, pair)| Some((pair[0].text, pair[1].text.parse().ok()?))));
    (list.is_empty() && !map.is_empty()).then(|| map.into_iter().collect())
}
