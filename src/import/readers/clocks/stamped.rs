//! Parses the two-line events of ShiViz, GoVector and TSViz: one line with the host and clock, and one with
//! the text.
//!
//! Implements their default expressions without a regex engine:
//!
//! - `(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`, with the clock first;
//! - `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`, with the clock last;
//! - either of these with `(?<timestamp>\d*) ` at the start of the first line.
//!
//! Must not depend on which of these formats a file uses.

use lightcone_formats::BadLog;

use crate::log::{Hosts, Log};
use crate::text::{Part, Text, clock};

/// The layout of a two-line log event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Shape {
    /// Whether the clock line comes before the text line.
    pub(crate) clock_first: bool,
    /// Whether the event's first line starts with a timestamp.
    pub(crate) has_time: bool,
}

/// All two-line event layouts, in order of preference.
pub(crate) const SHAPES: [Shape; 4] = [
    Shape { clock_first: true, has_time: true },
    Shape { clock_first: false, has_time: true },
    Shape { clock_first: true, has_time: false },
    Shape { clock_first: false, has_time: false },
];

/// Number of lines sampled to detect a file's event layout.
const LINES_TRIED: usize = 2_000;

/// Minimum number of digits for a leading number to be auto-detected as a timestamp.
const MIN_DIGITS: usize = 10;

impl Shape {
    /// Returns the layout that leaves the fewest lines unparsed, or `None` if no layout finds events.
    pub(crate) fn of(text: Part<'_>) -> Option<Self> {
        let sample = sample(text);
        let tried = SHAPES.into_iter().filter_map(|shape| {
            let mut log = Log::default();
            // Exceeded limits are reported later, when the whole file is read.
            let is_read = shape.read(sample, &mut log, MIN_DIGITS).is_ok();
            // `= {}` in source code looks like a host and a clock, but has no entry for its own host.
            let own = (0_u32..).zip(&log.events).filter(|(event, logged)| log.count(*event, logged.host) > 0);
            // If every line is like `a {"a":1}`, a clock is followed by the next clock, not by event text.
            let stamps = (0..log.events.len()).filter(|&event| is_stamp(log.text(event)));
            let is_log = !log.events.is_empty()
                && own.count() * 2 >= log.events.len()
                && stamps.count() * 2 <= log.events.len();
            (!is_read || is_log).then_some((log.unread.count, shape))
        });
        tried.min_by_key(|(unread, _)| *unread).map(|(_, shape)| shape)
    }

    /// Parses all events in `part` into `log`. Timestamps must have at least `digits` digits.
    pub(crate) fn read(self, part: Part<'_>, log: &mut Log, digits: usize) -> Result<(), BadLog> {
        let mut lines = part.lines().peekable();
        while let Some((line, first)) = lines.next() {
            let second = lines.peek().copied();
            let Some((at, event)) = self.event(line, first, second, digits) else {
                if !first.trim().is_empty() {
                    log.unread.add(line, None);
                }
                continue;
            };
            let before = log.events.len();
            log.add(at, event.host, event.text, event.stated, |hosts, out| {
                clock::read(event.clock, hosts, out)
            })?;
            let is_refused = log.events.len() == before;
            if let Some((line, text)) = second {
                if is_refused && self.clock_first && !text.trim().is_empty() {
                    log.unread.add(line, None);
                }
                lines.next();
            }
            if is_refused && !self.clock_first && !first.trim().is_empty() {
                log.unread.add(line, None);
            }
        }
        Ok(())
    }

    /// Parses two lines as an event. Returns the clock's line number and the event.
    fn event<'a>(
        self,
        line: u32,
        first: &'a str,
        second: Option<(u32, &'a str)>,
        digits: usize,
    ) -> Option<(u32, Event<'a>)> {
        if self.clock_first {
            let (before, host, clock) = stamp_anywhere(first)?;
            let stated = if self.has_time { Some(reading(before.trim_end(), digits)?) } else { None };
            // The last event of a truncated log has no second line.
            let text = second.map_or("", |(_, text)| text);
            return Some((line, Event { host, clock, text, stated }));
        }
        let (at, second) = second?;
        let (host, clock) = stamp_at_start(second)?;
        if !self.has_time {
            return Some((at, Event { host, clock, text: first, stated: None }));
        }
        let (time, text) = first.split_once(' ').unwrap_or((first, ""));
        Some((at, Event { host, clock, text, stated: Some(reading(time, digits)?) }))
    }
}

/// Returns up to `LINES_TRIED` lines, starting one line before the first vector clock.
fn sample(text: Part<'_>) -> Part<'_> {
    let (mut before, mut at) = (0, 0);
    for line in text.text.split_inclusive('\n') {
        let anywhere = stamp_anywhere(line).map(|(_, _, clock)| clock);
        let at_start = stamp_at_start(line).map(|(_, clock)| clock);
        if anywhere.into_iter().chain(at_start).any(is_clock) {
            break;
        }
        (before, at) = (at, at + line.len());
    }
    let rest = &text.text[before..];
    let end = rest.split_inclusive('\n').take(LINES_TRIED).map(str::len).sum();
    Part { text: &rest[..end], ..text }
}

/// Finds the first line that looks like a host and clock but has an invalid clock. Returns its number and the
/// parse error.
pub(crate) fn first_invalid_clock(text: &Text<'_>) -> Option<(u32, String)> {
    let refused = |(line, text): (u32, &str)| {
        let (_, host, clock) = stamp_anywhere(text)?;
        let is_meant = clock.starts_with("{\"") && clock.contains(':');
        let why = clock::read(clock, &mut Hosts::default(), &mut Vec::new()).err();
        why.filter(|_| is_meant && host.starts_with(char::is_alphanumeric)).map(|why| (line, why))
    };
    Part::whole(text).lines().take(LINES_TRIED).find_map(refused)
}

/// Returns whether a line ends with a host name and a vector clock that has an entry for that host.
fn is_stamp(line: &str) -> bool {
    let Some((_, host, clock)) = stamp_anywhere(line) else { return false };
    let (mut hosts, mut entries) = (Hosts::default(), Vec::new());
    clock::read(clock, &mut hosts, &mut entries).is_ok()
        && entries.iter().any(|entry| hosts.name(entry.host) == host)
}

fn is_clock(text: &str) -> bool {
    clock::read(text, &mut Hosts::default(), &mut Vec::new()).is_ok()
}

struct Event<'a> {
    host: &'a str,
    clock: &'a str,
    text: &'a str,
    stated: Option<i64>,
}

/// Matches `(?<host>\S*) (?<clock>{.*})` at the end of a line. Returns the preceding text, the host and the
/// clock.
fn stamp_anywhere(line: &str) -> Option<(&str, &str, &str)> {
    let line = line.trim_end();
    if !line.ends_with('}') {
        return None;
    }
    let at = line.find(" {")?;
    let before = &line[..at];
    let host = before.rfind(char::is_whitespace).map_or(0, |space| space + first_length(&before[space..]));
    Some((&before[..host], &before[host..], &line[at + 1..]))
}

/// Matches a host and a vector clock at the start of a line, ignoring any text after the clock.
fn stamp_at_start(line: &str) -> Option<(&str, &str)> {
    let at = line.find(" {").filter(|&at| !line[..at].contains(char::is_whitespace))?;
    let end = line.rfind('}').filter(|&end| end > at)?;
    Some((&line[..at], &line[at + 1..=end]))
}

fn first_length(text: &str) -> usize {
    text.chars().next().map_or(0, char::len_utf8)
}

/// Parses a timestamp that consists of at least `digits` digits and nothing else.
fn reading(text: &str, digits: usize) -> Option<i64> {
    let is_number = text.len() >= digits.max(1) && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| is_number)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, clock_first: bool, has_time: bool, expected: &[&str], unread: &[u32]) {
        let text = Text::new(text);
        let part = Part::whole(&text);
        assert_eq!(Shape::of(part), Some(Shape { clock_first, has_time }), "{text:?}");
        let mut log = Log::default();
        Shape { clock_first, has_time }.read(part, &mut log, MIN_DIGITS).expect("few events");
        let shown: Vec<String> = (0..log.events.len())
            .map(|event| {
                let logged = log.events[event];
                let stated = logged.stated.map_or(String::new(), |stated| format!(" at {stated}"));
                format!("{}: {} {:?}{stated}", logged.line, log.hosts.name(logged.host), log.text(event))
            })
            .collect();
        assert_eq!(shown, expected);
        assert_eq!(log.unread.lines.iter().map(|(line, _)| *line).collect::<Vec<_>>(), unread);
    }

    #[test]
    fn vector_clock_line_may_precede_or_follow_the_event_text() {
        check("a {\"a\":1}\nx\nb {\"b\":1}\ny y\n", true, false, &["1: a \"x\"", "3: b \"y y\""], &[]);
        check("x\na {\"a\":1}\ny y\nb {\"b\":1}\n", false, false, &["2: a \"x\"", "4: b \"y y\""], &[]);
        check("a {\"a\":1}\n\nb {\"b\":1}", true, false, &["1: a \"\"", "3: b \"\""], &[]);
        check("x\na {\"a\":1} trailing\n", false, false, &["2: a \"x\""], &[]);
        check("noise: a {\"a\":1} \nx\n", true, false, &["1: a \"x\""], &[]);
    }

    #[test]
    fn leading_number_is_read_as_a_timestamp_only_if_it_has_many_digits() {
        check("1234567890 a {\"a\":1}\nx\n", true, true, &["1: a \"x\" at 1234567890"], &[]);
        check("1234567890 x y\na {\"a\":1}\n", false, true, &["2: a \"x y\" at 1234567890"], &[]);
        check("3 ballots\na {\"a\":1}\n", false, false, &["2: a \"3 ballots\""], &[]);
    }

    #[test]
    fn lines_that_belong_to_no_event_are_reported_as_unparsed() {
        check(
            "# hello\n\na {\"a\":1}\nx\nnoise\nb {\"b\":1}\ny\n",
            true,
            false,
            &["3: a \"x\"", "6: b \"y\""],
            &[1, 5],
        );
        check("a {\"a\":1}\nx\nb {\"b\":!}\ny\n", true, false, &["1: a \"x\""], &[3, 4]);
        // The line after a clock is the event's text, even if it looks like a clock.
        check(
            "a {\"a\":1}\ngot {\"n\":7}\nb {\"b\":1}\ny\n",
            true,
            false,
            &["1: a \"got {\\\"n\\\":7}\"", "3: b \"y\""],
            &[],
        );
    }
}
