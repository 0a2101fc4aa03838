//! Reads ShiViz logs: two-line events, or any layout described by a regular expression in the header.
//!
//! # What it does
//! Reads events that consist of one line with the host and its vector clock and one line of text, in either
//! order.
//!
//! # What to look for
//! The first line may hold the expression that parses events. The second may hold the expression that
//! separates executions, whose `trace` group names them. Expressions supplied by the user override these.
//!
//! # Sources
//! Beschastnikh, Liu, Xing, Wang, Brun, Ernst, "Visualizing distributed system executions", TOSEM 2020; the
//! log parser of ShiViz.

use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Options};

use super::regex_reader;
use super::stamped::Shape;
use crate::log::Log;
use crate::text::expression::Expression;
use crate::text::{Part, Text, lines_in, matches};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "shiviz",
    title: "ShiViz log",
    doc: lightcone_engine::module_doc!("shiviz.rs"),
    recognise: |text| Header::of(text).is_some() || Shape::of(Part::whole(text)).is_some(),
    read,
};

/// How error messages refer to the regular expression that separates executions.
const BETWEEN: &str = "the expression between executions";

/// Matches the usual `=== name ===` line between executions, as used in ShiViz's examples. The name is
/// optional.
const USUAL_DELIMITER: &str = r"^={3,}(?: *(?<trace>[^=\n]+?) *={3,})?$";

/// A substring used as a quick test for `===` delimiter lines between executions.
const RULE: &str = "\n===";

/// The capture group that holds an execution's name.
const TRACE: &str = "trace";

/// The parser and delimiter expressions on the first two lines of a ShiViz log, and the remaining text.
pub(crate) struct Header<'a> {
    pub(crate) parser: &'a str,
    delimiter: &'a str,
    rest: Part<'a>,
}

impl<'a> Header<'a> {
    pub(crate) fn of(text: &'a Text<'_>) -> Option<Self> {
        text.head().find("(?<")?;
        let (parser, rest) = text.whole().split_once('\n')?;
        let is_parser = ["(?<host>", "(?<clock>"].into_iter().all(|group| parser.contains(group));
        let (delimiter, rest) = rest.split_once('\n').unwrap_or((rest, ""));
        let (parser, delimiter) = (parser.trim(), delimiter.trim());
        is_parser.then_some(Self { parser, delimiter, rest: Part { text: rest, line: 3 } })
    }
}

/// The method for parsing events: a built-in two-line layout or a regular expression.
enum EventParser {
    Shape(Shape),
    Expression(Box<Expression>),
}

impl EventParser {
    /// Selects the parser for an expression. The default expressions of ShiViz and GoVector use faster
    /// built-in parsers.
    fn of(parser: &str) -> Result<Self, BadLog> {
        let clock_first = match parser {
            r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)" => Some(true),
            r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})" => Some(false),
            _ => None,
        };
        Ok(match clock_first {
            Some(clock_first) => Self::Shape(Shape { clock_first, has_time: false }),
            None => Self::Expression(Box::new(regex_reader::compile(parser)?)),
        })
    }

    fn read(&self, part: Part<'_>, log: &mut Log) -> Result<(), BadLog> {
        match self {
            Self::Shape(shape) => shape.read(part, log, 1),
            Self::Expression(expression) => regex_reader::read(expression, part, log),
        }
    }
}

pub(crate) fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let header = Header::of(text);
    let part = header.as_ref().map_or(Part::whole(text), |header| header.rest);
    let parser = options.parser.as_deref().or(header.as_ref().map(|header| header.parser));
    let delimiter = options.delimiter.as_deref().or(header.as_ref().map(|header| header.delimiter));
    if parser.is_none() && delimiter.is_none() && part.text.contains(RULE) {
        let logs = read_pieces(parser, Some(USUAL_DELIMITER), part)?;
        if are_separate_executions(&logs) {
            return Ok(sources(logs));
        }
    }
    read_pieces(parser, delimiter, part).map(sources)
}

fn sources(logs: Vec<Log>) -> Vec<Source> {
    logs.into_iter().map(|log| Source::Log(Box::new(log))).collect()
}

/// Returns whether the parts of a file between `===` lines are separate executions, rather than sections of
/// one. Each later part must restart some host's counter, and must not continue any counter from an earlier
/// part.
fn are_separate_executions(logs: &[Log]) -> bool {
    let mut known: BTreeMap<&str, u32> = BTreeMap::new();
    let mut executions = 0;
    for log in logs.iter().filter(|log| !log.events.is_empty()) {
        let mut own: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
        for (event, logged) in (0..).zip(&log.events) {
            let count = log.count(event, logged.host);
            own.entry(log.hosts.name(logged.host)).or_insert((count, count)).1 = count;
        }
        let before = || own.iter().filter_map(|(host, (first, _))| Some((first, known.get(host)?)));
        if executions > 0 && (before().next().is_none() || before().any(|(first, last)| first > last)) {
            return false;
        }
        executions += 1;
        known.extend(own.into_iter().map(|(host, (_, last))| (host, last)));
    }
    executions > 1
}

fn read_pieces(parser: Option<&str>, delimiter: Option<&str>, part: Part<'_>) -> Result<Vec<Log>, BadLog> {
    let mut logs = match delimiter.filter(|delimiter| !delimiter.is_empty()) {
        Some(delimiter) => split_executions(&Expression::new(BETWEEN, delimiter)?, part)?,
        None => vec![(String::new(), part)],
    };
    let way = match parser {
        Some(parser) => Some(EventParser::of(parser)?),
        // Use the layout of the longest execution for all of them.
        None => logs
            .iter()
            .max_by_key(|(_, part)| part.text.len())
            .and_then(|(_, part)| Shape::of(*part))
            .map(EventParser::Shape),
    };
    let Some(way) = way else { return Ok(Vec::new()) };
    logs.drain(..)
        .map(|(name, part)| {
            let mut log = Log::named(name);
            way.read(part, &mut log).map(|()| log)
        })
        .collect()
}

/// Splits a text into executions at `delimiter`. Each execution is named by the delimiter that precedes it.
fn split_executions<'a>(delimiter: &Expression, part: Part<'a>) -> Result<Vec<(String, Part<'a>)>, BadLog> {
    let trace = delimiter.regex.capture_names().position(|name| name == Some(TRACE));
    let mut pieces = Vec::new();
    let (mut name, mut from, mut line) = (String::new(), 0, part.line);
    matches::each(BETWEEN, delimiter, part.text, |groups| {
        let Some((start, end)) = groups.get(0).filter(|(start, end)| start < end) else { return Ok(()) };
        pieces.push((std::mem::take(&mut name), Part { text: &part.text[from..start], line }));
        line += lines_in(&part.text[from..end]);
        from = end;
        let named = trace.and_then(|place| groups.get(place));
        name = named.map_or(String::new(), |(start, end)| part.text[start..end].trim().to_owned());
        Ok(())
    })?;
    pieces.push((name, Part { text: &part.text[from..], line }));
    Ok(pieces)
}
