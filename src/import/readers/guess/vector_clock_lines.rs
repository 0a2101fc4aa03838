//! Reads free-form logs in which each event is a line that contains a vector clock.
//!
//! # What it does
//! Finds the clock in each line, in the notation of any common language. The host is the candidate that makes
//! the clocks consistent: a word that is a key of the clock, a word at a fixed position, a word of the
//! previous line, or the file name. The rest of the line is the event text; if nothing remains, an adjacent
//! line is used.
//!
//! # What to look for
//! Lines without a clock are listed as unparsed. If the wrong word is chosen as the host, specify it with a
//! regular expression.
//!
//! # Sources
//! The output of `print(clock)` in Python, Go, Java, Erlang, Rust and other languages.

mod host_names;
mod line;
mod repeats;
mod transitions;
mod usual;
mod way;

use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Options};

use super::fit;
use crate::log::Log;
use crate::readers::clocks::stamped::Shape;
use crate::text::{Part, Text, clock, origin, times};
use crate::{Format, Source};
use line::{Clock, Line};
pub(crate) use line::{closing, is_code};
use transitions::Transitions;
use usual::ClockShape;
use way::{ClockLine, HostSource, LineLayout};

pub(crate) const ENTRY: Format = Format {
    id: "lines",
    title: "Lines with vector clocks",
    doc: lightcone_engine::module_doc!("vector_clock_lines.rs"),
    recognise,
    read,
};

/// Maximum number of lines sampled per file to detect the layout.
const LINES_TRIED: usize = 400;
/// Maximum number of sampled lines with clocks, shared between the files.
const CLOCKS_TRIED: usize = 200;

/// Maximum length of a line that is examined, in bytes.
pub(crate) const MAX_LINE_LENGTH: usize = 1 << 16;

/// Common log level names.
pub(crate) const LEVELS: [&str; 9] =
    ["TRACE", "DEBUG", "INFO", "NOTICE", "WARN", "WARNING", "ERROR", "FATAL", "CRITICAL"];

/// Maximum number of opening brackets examined per line.
pub(crate) const MAX_BRACKETS: usize = 16;

/// A log line with its location and preceding context.
#[derive(Clone, Copy, Debug)]
struct SourceLine<'a> {
    line: u32,
    /// The name of the line's file, if there are several files.
    file: Option<&'a str>,
    text: &'a str,
    /// The nearest earlier line without a clock. `above_at` is its line number, or 0 if there is none.
    above: &'a str,
    above_at: u32,
}

fn recognise(text: &Text<'_>) -> bool {
    let files = [(text, 0)];
    let sample = Sample::of(&files);
    let Some(way) = sample.infer_layout() else { return false };
    let has_text = |sighted: &&ClockLine<'_>| {
        let stamped = way.stamped(&sighted.line);
        let event =
            stamped.and_then(|it| way.host(&sighted.found, &it).map(|(at, host)| it.event(at, &host)));
        event.is_some_and(|event| !event.text.is_empty())
    };
    // Two-line events have their own readers.
    sample.clock_lines.iter().filter(has_text).count() * 2 > sample.clock_lines.len()
        || Shape::of(Part::whole(text)).is_none()
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let log = read_files(&[(text, 0)])?;
    Ok(log.into_iter().map(|log| Source::Log(Box::new(log))).collect())
}

/// Parses the files written by the processes of one run. Each file comes with the number of lines before it.
/// Returns `None` if they contain no consistent vector clocks.
pub(crate) fn read_files(files: &[(&Text<'_>, u32)]) -> Result<Option<Log>, BadLog> {
    let Some(way) = Sample::of(files).infer_layout() else { return Ok(None) };
    let mut log = Log::default();
    let mut lines = lines(files).peekable();
    // The number of the last line without a clock, unless an event has used it.
    let mut above = None;
    let mut transitions = way.transitions.clone();
    while let Some((found, line)) = lines.next() {
        if transitions.as_mut().zip(line.as_ref()).is_some_and(|(seen, line)| seen.restates(line)) {
            log.unread.add(found.line, Some("it only restates a clock, and so is no event".to_owned()));
            continue;
        }
        let line = match &way.usual {
            Some(usual) => line.and_then(|line| usual.filter_clocks(&line)),
            None => line,
        };
        let stamped = line.as_ref().and_then(|line| way.stamped(line));
        let Some((stamped, (at, host))) = stamped
            .and_then(|stamped| Some((way.host(&found, &stamped)?, stamped)))
            .map(|(host, it)| (it, host))
        else {
            log.lacks_events |= line::has_broken_list(found.text);
            if !found.text.trim().is_empty() {
                above.replace(found.line).into_iter().for_each(|line| log.unread.add(line, None));
            }
            continue;
        };
        let event = stamped.event(at, &host);
        let is_above =
            way.has_line_above && (event.text.is_empty() || matches!(way.name, HostSource::Above(_)));
        let text = if is_above {
            above = None;
            way.text_above(&found, &host)
        } else if event.text.is_empty() {
            let next = lines.next_if(|(next, line)| !next.text.trim().is_empty() && line.is_none());
            next.map_or(event.text, |(next, _)| next.text.to_owned())
        } else {
            event.text
        };
        if matches!(way.name, HostSource::Above(_)) {
            above = None;
        }
        let index = log.events.len();
        log.add(found.line, &host, &text, event.stated, |hosts, out| clock::read(event.clock, hosts, out))?;
        log.set_date(index, event.date);
    }
    above.into_iter().for_each(|line| log.unread.add(line, None));
    log.unread.sort();
    if way.has_split_receives {
        fit::merge_split_receives(&mut log);
    }
    fit::drop_repeated(&mut log);
    if way.name == HostSource::Clock && way.name_owners(&mut log).is_none() {
        return Ok(None);
    }
    Ok(Some(log))
}

/// Iterates over the lines of all files with continuous numbering, and parses those that contain a clock. A
/// `grep`-style prefix is treated as the line's file name.
fn lines<'a>(files: &'a [(&Text<'_>, u32)]) -> impl Iterator<Item = (SourceLine<'a>, Option<Line<'a>>)> {
    files.iter().flat_map(|(text, before)| {
        let has_text = |(_, line): &(u32, &str)| !line.trim().is_empty();
        let mut sample = Part::whole(text).lines().filter(has_text).take(LINES_TRIED).peekable();
        let has_origins = sample.peek().is_some() && sample.all(|(_, line)| origin(line).is_some());
        let (mut above, mut above_at) = ("", 0);
        Part::whole(text).lines().map(move |(number, line)| {
            let (file, own) = match origin(line).filter(|_| has_origins) {
                Some((file, own)) => (Some(file), own),
                None => (text.file(), line),
            };
            let found = SourceLine { line: number + before, file, text: own, above, above_at };
            let line = Line::of(own);
            if line.is_none() && own.len() <= MAX_LINE_LENGTH && !own.trim().is_empty() {
                above = times::leading(own).map_or(own, |(_, rest)| rest);
                above_at = number + before;
            }
            (found, line)
        })
    })
}

/// A sample from the start of each file, used to detect the log's layout.
#[derive(Default)]
struct Sample<'a> {
    clock_lines: Vec<ClockLine<'a>>,
    lines: usize,
    /// Whether the files have more lines than were sampled.
    is_part: bool,
    /// Whether the last sampled line contains a clock.
    ends_with_clock: bool,
    /// The numbers of the sampled lines that contain a matrix.
    matrices: Vec<u32>,
}

impl<'a> Sample<'a> {
    fn of(files: &'a [(&Text<'_>, u32)]) -> Self {
        let mut sample = Self::default();
        for file in files.chunks(1) {
            let (mut tried, mut clocks) = (0, 0);
            for (found, line) in lines(file).filter(|(found, _)| !found.text.trim().is_empty()) {
                if tried >= LINES_TRIED || clocks >= CLOCKS_TRIED.div_ceil(files.len()) {
                    sample.is_part = true;
                    break;
                }
                tried += 1;
                sample.ends_with_clock = false;
                sample.matrices.extend(line::has_matrix(found.text).then_some(found.line));
                if let Some(line) = line {
                    clocks += 1;
                    sample.ends_with_clock = true;
                    sample.clock_lines.push(ClockLine { found, line });
                }
            }
            sample.lines += tried;
        }
        sample
    }

    /// Returns whether at least about half of the sampled lines contain a clock. Half is enough because clock
    /// and text lines may alternate.
    fn is_dense(&self) -> bool {
        self.clock_lines.len() * 2 + 1 >= self.lines
    }

    /// Returns the number of the first line with a matrix, if the log appears to use matrix clocks instead of
    /// vector clocks.
    fn first_matrix(&self) -> Option<u32> {
        let first = *self.matrices.first()?;
        let squares =
            self.clock_lines.iter().filter(|it| it.line.clocks.iter().all(Clock::is_square)).count();
        (squares * 2 >= self.clock_lines.len() && self.matrices.len() * 4 >= squares).then_some(first)
    }

    /// Finds the first line whose only clock, named as a clock, equals that of an earlier line. Returns both
    /// line numbers.
    fn first_repeat(&self) -> Option<(u32, u32)> {
        let mut seen = BTreeMap::new();
        self.clock_lines.iter().find_map(|ClockLine { found, line }| {
            let [clock] = &line.clocks[..] else { return None };
            let is_clock = line::words_of(found.text).any(line::names_clock)
                && (!clock.is_name() || clock.is_labelled(found.text));
            if !is_clock || clock.counts.iter().all(|&count| count == 0) {
                return None;
            }
            Some((found.line, seen.insert((&clock.names, &clock.counts), found.line)?))
        })
    }

    /// Infers the layout of the sampled lines, or returns `None` if they are not a vector clock log.
    fn infer_layout(&self) -> Option<LineLayout> {
        // Several clocks in a row cannot be assigned to events.
        let rows = self.clock_lines.iter().filter(|sighted| sighted.line.is_row_of_clocks()).count();
        let is_row = || rows * 2 > self.clock_lines.len();
        // `[Server 1]` need not be a clock.
        let are_names = || self.clock_lines.iter().flat_map(|it| &it.line.clocks).all(Clock::is_name);
        // `- host: a` followed by `  clock: {a: 1}` is a YAML entry.
        let is_yaml =
            |it: &ClockLine<'_>| it.found.above.starts_with("- ") && it.found.text.starts_with("  ");
        let is_log =
            self.clock_lines.len() > 1 && !are_names() && !is_row() && !self.clock_lines.iter().all(is_yaml);
        if !is_log || self.first_matrix().is_some() {
            return None;
        }
        let transitions = Transitions::of(&self.clock_lines);
        let mut seen = transitions.clone();
        let mut events = self.clock_lines.clone();
        events.retain(|it| !seen.as_mut().is_some_and(|seen| seen.restates(&it.line)));
        let is_last = transitions.as_ref().map(|it| it.is_last);
        let layout = |lines: &[ClockLine<'_>]| LineLayout::of(lines, is_last, self.is_part, self.is_dense());
        // Unrelated lists and maps would otherwise count as faulty clocks.
        let usual = ClockShape::of(&events);
        let own = usual.is_some().then(|| {
            let own = |it: &ClockLine<'a>| {
                Some(ClockLine { found: it.found, line: usual.as_ref()?.filter_clocks(&it.line)? })
            };
            events.iter().filter_map(own).collect::<Vec<_>>()
        });
        // Clocks may also grow as hosts join, in which case lists of all lengths are consistent.
        let all = layout(&events);
        let mut way = match own.filter(|_| all.as_ref().is_none_or(|way| way.error_count > 0)) {
            Some(own) => match layout(&own) {
                Some(mut way) => {
                    way.usual = usual;
                    way
                }
                None => all?,
            },
            None => all?,
        };
        way.has_line_above &= self.ends_with_clock || self.is_part;
        way.transitions = transitions;
        Some(way)
    }
}

/// Returns whether a line contains a list-style vector clock, such as `[1, 0, 2]`.
pub(crate) fn holds_list(line: &str) -> bool {
    Line::of(line).is_some_and(|line| line.clocks.iter().any(|clock| clock.list_len > 0))
}

/// Finds a receive among the numbered `lines` that printed the sender's clock. Returns its line number and an
/// explanation.
pub(crate) fn unmerged_receive<'a>(lines: impl Iterator<Item = (u32, &'a str)>) -> Option<(u32, String)> {
    repeats::first(lines.filter(|(_, text)| !line::has_matrix(text)))
        .map(|(line, earlier)| (line, repeats_clock(earlier)))
}

fn repeats_clock(earlier: u32) -> String {
    format!(
        "repeats the vector clock of line {earlier}, but every event needs a clock of its own; if it is a \
         receipt, print the receiver's clock after the merge, not the clock that arrived"
    )
}

/// Explains why a text with apparent vector clocks was rejected. Returns the first relevant line number and
/// the reason, such as too few clocks or no matching host.
pub(crate) fn rejection_reason(text: &Text<'_>) -> Option<(u32, String)> {
    let files = [(text, 0)];
    let sample = Sample::of(&files);
    if let Some(line) = sample.first_matrix() {
        return Some((line, format!("holds {}", clock::MATRIX)));
    }
    if let Some((line, earlier)) = sample.first_repeat() {
        return Some((line, repeats_clock(earlier)));
    }
    let clocks = || sample.clock_lines.iter().flat_map(|sighted| &sighted.line.clocks);
    // `[rank 1]` need not be a clock.
    let first = sample.clock_lines.first().filter(|_| clocks().any(|clock| clock.names.len() > 1))?;
    let why = if sample.clock_lines.iter().any(|it| it.line.is_row_of_clocks()) {
        "holds several clocks instead of one event; put each event on a line of its own, as `P1 (1,0) \
         sends`"
            .to_owned()
    } else if sample.clock_lines.len() < 2 || !sample.is_dense() {
        "holds what may be a vector clock, but most lines around it hold none; `grep` finds those that do"
            .to_owned()
    } else if clocks().any(|clock| clock.list_len > 0) {
        let is_told = sample.clock_lines.iter().filter(|it| it.speaks_of_events()).count() * 2
            > sample.clock_lines.len();
        let advice = match is_told {
            true => {
                "say which word is the host with `--parser`, and `import` names the clocks that do not fit"
            }
            false => "put the word `clock` before each list",
        };
        format!(
            "holds a list of numbers, but no position in it counts the events of one host clearly enough \
             to tell that it is a vector clock; if it is one, {advice}"
        )
    } else {
        let names = first.line.clocks.first().map(|clock| clock.names.join(", ")).unwrap_or_default();
        format!("holds a vector clock of {names}, and no word beside it is one of these hosts")
    };
    Some((first.found.line, why))
}
