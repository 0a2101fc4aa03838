//! Finds all matches of a regular expression in linear rather than quadratic time.
//!
//! One search is linear, but each of many searches may scan all the remaining text. From the start of a
//! match, the engine scans no more lines than a match can span. If that is unbounded, the text is searched in
//! windows. The bytes that may have been scanned are counted, and the search fails if it rescans too much.
//! Must not depend on the purpose of the expression.

use std::ops::Range;

use lightcone_formats::BadLog;
use regex::CaptureLocations;

use super::expression::Expression;

/// Number of lines searched at a time when a regex match could span any number of lines. Consecutive search
/// windows overlap by half.
const MAX_LINES: usize = 256;

/// Number of bytes that a regex search may scan before it fails as too slow. Scanning this many takes a
/// second or two. `MAX_TIMES` adds an allowance for long texts.
const MAX_LOOKED_AT: u64 = 1 << 29;

/// How many times over a regex search may scan its text, on top of the `MAX_LOOKED_AT` bytes, before it fails
/// as too slow.
const MAX_TIMES: u64 = 16;

/// Calls `see` with the capture groups of each match, in order. Offsets are relative to the start of `text`.
///
/// # Errors
/// Fails if `see` fails or the expression takes too long.
pub(crate) fn each(
    what: &str,
    expression: &Expression,
    text: &str,
    see: impl FnMut(&CaptureLocations) -> Result<(), BadLog>,
) -> Result<(), BadLog> {
    within(MAX_LOOKED_AT + MAX_TIMES * text.len() as u64, what, expression, text, see)
}

/// Calls `see` for each match, and fails once the budget of `left` scanned bytes is spent.
fn within(
    mut left: u64,
    what: &str,
    expression: &Expression,
    text: &str,
    mut see: impl FnMut(&CaptureLocations) -> Result<(), BadLog>,
) -> Result<(), BadLog> {
    let mut groups = expression.regex.capture_locations();
    let mut windows =
        Windows { text, lines: expression.line_feeds.map(|line_feeds| line_feeds + 1), first: None, end: 0 };
    let mut at = 0;
    while at <= text.len() {
        let end = windows.end_for(at);
        let searched = if windows.lines.is_some() { text } else { &text[..end] };
        let Some(found) = expression.regex.captures_read_at(&mut groups, searched, at) else {
            match windows.next(at) {
                Some(next) => at = next,
                None => break,
            }
            left = left.saturating_sub((end - at.min(end)) as u64);
            continue;
        };
        see(&groups)?;
        // Advance by one character after an empty match, to guarantee progress.
        let step = text[found.end()..].chars().next().map_or(1, char::len_utf8);
        at = if found.is_empty() { found.end() + step } else { found.end() };
        let end = windows.end_for(found.start());
        left = left.saturating_sub((end - found.start()) as u64);
        if left == 0 {
            return Err(BadLog(format!(
                "{what} scans the same text again and again, which would take too long; anchor it at the \
                 start of a line (`^`) and write `\\n` where a line ends"
            )));
        }
    }
    Ok(())
}

/// Limits each regex search to a window of lines, so that repeated searches do not each scan the rest of the
/// text.
struct Windows<'a> {
    text: &'a str,
    /// Maximum number of lines in a match, or `None` if unbounded.
    lines: Option<usize>,
    /// The start offsets for which the cached end of the search window (`end`) is valid. They all lie on one
    /// line. `None` until the first search.
    first: Option<Range<usize>>,
    end: usize,
}

impl Windows<'_> {
    /// Returns the furthest byte offset that a match can reach if it starts on the line containing `at`.
    fn end_for(&mut self, at: usize) -> usize {
        // Cache the result per line, since one line may be the whole text.
        if self.first.as_ref().is_none_or(|first| !first.contains(&at)) {
            let lines = self.lines.unwrap_or(MAX_LINES);
            let mut ends = line_starts(&self.text[at..]).map(|end| at + end);
            let first_end = ends.next().unwrap_or(self.text.len() + 1);
            self.first = Some(at..first_end);
            let end = if lines == 1 { Some(first_end) } else { ends.nth(lines - 2) };
            self.end = end.unwrap_or(self.text.len()).min(self.text.len());
        }
        self.end
    }

    /// Returns the start of the next window after a failed search from `at`, or `None` if the whole text was
    /// searched.
    fn next(&mut self, at: usize) -> Option<usize> {
        let end = self.end_for(at);
        if self.lines.is_some() || end == self.text.len() {
            return None;
        }
        line_starts(&self.text[at..end]).nth(MAX_LINES / 2 - 1).map(|start| at + start)
    }
}

/// Iterates over the byte offsets at which the second and later lines start.
fn line_starts(text: &str) -> impl Iterator<Item = usize> + '_ {
    text.match_indices('\n').map(|(at, _)| at + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all(max: u64, written: &str, text: &str) -> Result<Vec<(usize, usize)>, BadLog> {
        let expression = Expression::new("it", written)?;
        let mut found = Vec::new();
        within(max, "it", &expression, text, |groups| {
            found.extend(groups.get(0));
            Ok(())
        })?;
        Ok(found)
    }

    #[test]
    fn windowed_search_finds_the_same_matches_as_a_full_search() {
        let text = "a1\nb\n\na2 a3\nä4\n".repeat(400);
        for written in
            ["a\\d", "a\\d\\n", "^.*$", "\\s+", "b\\n\\na", "ä?", "x", "a[^ab]*a", "a2[\\s\\S]*?b", ""]
        {
            let expression = Expression::new("it", written).expect("fine");
            let wanted: Vec<_> =
                expression.regex.find_iter(&text).map(|found| (found.start(), found.end())).collect();
            let found = all(1 << 24, written, &text).expect("fast");
            // Unlike `find_iter`, this search may yield an empty match directly after another, which is
            // harmless.
            let is_real = |place: &&(usize, usize)| place.0 < place.1;
            assert_eq!(
                found.iter().filter(is_real).collect::<Vec<_>>(),
                wanted.iter().filter(is_real).collect::<Vec<_>>(),
                "{written}"
            );
        }
    }

    #[test]
    fn regex_search_that_takes_quadratic_time_is_aborted_with_an_error() {
        let text = "a".repeat(3 << 10);
        for written in ["a(?:.*b)?", "a(?:[^b]*b)?", "a(?:\\s*.*b)?"] {
            let bad = all(1 << 20, written, &text).expect_err("a square");
            assert!(bad.0.contains("again and again"), "{bad}");
        }
        assert_eq!(all(1 << 20, ".*[^a]|b", &text).map(|found| found.len()), Ok(0));
    }
}
