//! Error messages for files without readable events. They name the closest format and the first offending
//! line, and suggest a fix.

use std::collections::BTreeSet;

use lightcone_formats::{BadLog, Options, Unread, notation};

use crate::Format;
use crate::graph::links::Role;
use crate::log::Log;
use crate::readers::clocks::stamped;
use crate::readers::guess::{rows, vector_clock_lines};
use crate::readers::jepsen::textbook;
use crate::readers::packet_capture;
use crate::text::{Part, Text, phrase};

/// Builds the error for a file that matches `format` but has no events. `unread` lists its unparsed lines.
pub(crate) fn closest(text: &Text<'_>, format: &Format, options: &Options, unread: &Unread) -> BadLog {
    if options.parser.is_none() && NO_SPANS.iter().any(|name| text.head().contains(name)) {
        return BadLog(
            "no event was found: these are logs or metrics of OpenTelemetry, which do not record causes; \
             open its traces, whose lines begin with `resourceSpans`"
                .to_owned(),
        );
    }
    let reason = unread.lines.iter().find_map(|(line, why)| Some((line, why.as_ref()?)));
    BadLog(match (&options.parser, reason) {
        (Some(_), Some((line, why))) => {
            format!("the expression matches, but line {line} cannot be read: {why}")
        }
        (Some(parser), None) => {
            format!("the expression `{parser}` matches no event; try it on the first lines of the log")
        }
        (None, Some((line, why))) => {
            format!(
                "no event was found; this was read as \"{}\", and line {line} does not fit: {why}",
                format.title
            )
        }
        (None, None) => format!("no event was found; this was read as \"{}\". {KNOWN}", format.title),
    })
}

/// JSON keys that identify OTLP logs or metrics rather than spans.
const NO_SPANS: [&str; 6] = [
    "\"resourceLogs\"",
    "\"resourceMetrics\"",
    "\"resource_logs\"",
    "\"resource_metrics\"",
    "\"scopeLogs\"",
    "\"scopeMetrics\"",
];

/// A summary of the supported formats, appended to the error for an unrecognised file.
const KNOWN: &str = "Lightcone reads logs that record causes: vector clocks, as `host {\"host\":1}` on a line and what \
 happened on the next, or in JSON; JSON, tables and lines that name causes or messages, as \
 `parent=e1`; spans from OpenTelemetry, Jaeger, Zipkin and X-Ray; TLC error traces. Other logs need \
 a regular expression whose groups are named host, clock and event";

/// Returns whether the log has a single event with unparsed lines on both sides, which suggests an example
/// inside a document.
pub(crate) fn is_alone(log: &Log) -> bool {
    let [event] = log.events.as_slice() else { return false };
    let is_on =
        |side: fn(&u32, &u32) -> bool| log.unread.lines.iter().any(|(line, _)| side(line, &event.line));
    is_on(u32::lt) && is_on(u32::gt)
}

/// Builds the error for a file with only one event among `others` unparsed lines.
pub(crate) fn alone(format: &Format, line: u32, others: u32) -> BadLog {
    BadLog(format!(
        "only line {line} looks like an event (\"{}\"), and {others} other lines do not; a single event shows no causality",
        format.title
    ))
}

/// Rejects Mermaid and PlantUML diagrams, whose labels could be mistaken for events.
pub(crate) fn check_no_diagram(text: &Text<'_>) -> Result<(), BadLog> {
    let Some(language) = notation::sequence::language(text.whole()) else { return Ok(()) };
    Err(BadLog(format!(
        "no event was found: this is a {} diagram, not a log; draw a sequence diagram with `lightcone draw`, or with \"Draw\" on the page",
        language.name()
    )))
}

const FIGURE: &str = "no event was found: this is the source of a figure, not a log; draw it with `lightcone draw`, or with \"Draw\" on the page";

/// Maximum size in bytes for which a successfully parsed log is also tried as figure notation, to detect a
/// figure that was misread as a log.
const MAX_FIGURE_BYTES: usize = 1 << 16;

/// Fails if `text` is really a figure's source, such as `Depot -> Van: deliver parcel`, that was misread as
/// `log`. That is assumed if it also parses as a figure, and one of the figure's senders is not among the
/// log's hosts.
pub(crate) fn check_no_figure(text: &Text<'_>, log: &Log) -> Result<(), BadLog> {
    let text = Some(text.whole()).filter(|text| text.len() <= MAX_FIGURE_BYTES && text.contains("->"));
    let Some(notation::Figure { trace, .. }) = text.and_then(|text| notation::read(text).ok()) else {
        return Ok(());
    };
    let hosts = BTreeSet::from_iter(log.events.iter().map(|event| log.hosts.name(event.host)));
    let is_whole = trace.message_ids().all(|message| hosts.contains(trace.name(trace.sender(message))));
    if is_whole { Ok(()) } else { Err(BadLog(FIGURE.to_owned())) }
}

/// Fails if `text` was read as two-line events only because its receives repeat the senders' clocks. The word
/// before the first clock was then mistaken for the host, so that clock does not count it.
pub(crate) fn check_no_unmerged_receive(text: &Text<'_>, log: &Log) -> Result<(), BadLog> {
    let is_misread = log.hosts.all_numbered().is_empty()
        && log.events.first().is_some_and(|first| log.clock(0).iter().all(|entry| entry.host != first.host));
    match is_misread.then(|| vector_clock_lines::unmerged_receive(sample(text))).flatten() {
        Some((line, why)) => Err(BadLog(format!("line {line} {why}"))),
        None => Ok(()),
    }
}

/// Iterates over the numbered lines that are examined to diagnose `text`.
fn sample<'a>(text: &'a Text<'_>) -> impl Iterator<Item = (u32, &'a str)> {
    let is_line = |line: &str| (1..=vector_clock_lines::MAX_LINE_LENGTH).contains(&line.trim().len());
    Part::whole(text).lines().filter(move |(_, line)| is_line(line)).take(LINES_TRIED)
}

/// Builds the most specific error for a text in no recognised format.
pub(crate) fn unknown(text: &Text<'_>) -> BadLog {
    let whole = text.whole().trim_start();
    let is_figure = |read: Result<notation::Figure, _>| read.is_ok_and(|figure| figure.trace.messages() > 0);
    let lines = || sample(text);
    let code = || lines().filter(|(_, line)| vector_clock_lines::is_code(line) && line.contains(SIGNS));
    let code = code().next().filter(|_| code().count() * 4 > lines().count());
    BadLog(if is_yaml(lines().map(|(_, line)| line)) {
        "no event was found: this is YAML, which is not supported; save it as JSON, as `yq -o=json` does, and open that".to_owned()
    } else if !is_figure(notation::read(text.whole())) && packet_capture::figure_of(text).is_some() {
        "no event was found: each line names both ends of a message, but none says when it was received, \
         so it is unknown what its receiver had done by then; `lightcone draw`, or \"Draw\" on the page, \
         can draw it as a figure in which each message arrives before the next line"
            .to_owned()
    } else if is_figure(packet_capture::read(text)) {
        FIGURE.to_owned()
    } else if let Some(BadLog(why)) = textbook::first_syntax_error(text) {
        why
    } else if let Some((line, _)) = lines().find(|(_, line)| line.contains(NO_ERROR)) {
        format!(
            "no event was found: according to line {line}, TLC found no error, so there is no error trace"
        )
    } else if let Some((line, why)) = vector_clock_lines::unmerged_receive(lines()) {
        format!("no event was found; line {line} {why}")
    } else if let Some((line, why)) = stamped::first_invalid_clock(text) {
        format!("no event was found; line {line} looks like a host and its clock, but {why}")
    } else if whole.strip_prefix('<').is_some_and(|it| it.starts_with(['!', '?']) || it.contains("</")) {
        format!("no event was found: this is an HTML or XML document, not a log. {KNOWN}")
    } else if let Some((line, _)) = code {
        format!(
            "no event was found: line {line} looks like the source of a program; open the program's output instead. {KNOWN}"
        )
    } else if let Some((line, why)) = vector_clock_lines::rejection_reason(text) {
        format!("no event was found; line {line} {why}. {KNOWN}")
    } else if let Some((line, name)) = sent_twice(lines()) {
        format!(
            "no event was found; line {line} sends {name:?} again, so it is unknown which of them was \
             received: messages need unique names. {KNOWN}"
        )
    } else if let Some((line, _)) = lines().find(|(_, line)| names_span(line)) {
        format!("no event was found; line {line} names no cause: {}", rows::NO_PARENT)
    } else if let Some((line, found)) = lines().next() {
        let found: String = found.trim().chars().take(MAX_SHOWN).collect();
        format!(
            "no event was found; line {line}, {found:?}, holds no vector clock, and no message or cause \
             whose name appears on another line. {KNOWN}"
        )
    } else if whole.is_empty() {
        "no event was found: the file is empty".to_owned()
    } else {
        format!("no event was found. {KNOWN}")
    })
}

/// Returns whether the lines look like YAML: mostly `key: value` pairs, some of them indented or in lists.
fn is_yaml<'a>(lines: impl Iterator<Item = &'a str>) -> bool {
    let (mut all, mut named, mut nested) = (0, 0, 0);
    for line in lines.filter(|line| !line.trim_start().starts_with('#')) {
        let inside = line.trim_start();
        let entry = inside.trim_prefix("- ");
        let is_name = |name: &str| {
            !name.is_empty() && !name.contains(|it: char| it.is_whitespace() || "([{".contains(it))
        };
        let is_named = entry.ends_with(':') || entry.split_once(": ").is_some_and(|(name, _)| is_name(name));
        all += 1;
        named += usize::from(is_named || entry.len() < inside.len() || inside == "---");
        nested += usize::from(is_named && line.len() > entry.len());
    }
    nested > 1 && named * 10 >= all * 9
}

/// Characters that indicate source code. Keywords are not enough, since prose can also start with `for` or
/// `if`.
const SIGNS: [char; 6] = ['=', '(', '{', ';', '<', '"'];

/// Finds the first send that reuses an earlier message name. Returns its line number and the name.
fn sent_twice<'a>(lines: impl Iterator<Item = (u32, &'a str)>) -> Option<(u32, String)> {
    let mut sent = BTreeSet::new();
    let told = |text: &'a str| phrase::parse_phrase(&phrase::words(text).collect::<Vec<_>>(), |_| false);
    let sends = lines.filter_map(|(line, text)| Some((line, told(text)?)));
    let sends = sends.filter(|(_, told)| told.role == Role::Sends && !told.name.is_empty());
    sends.map(|(line, told)| (line, told.name.join(" "))).find(|(_, name)| !sent.insert(name.clone()))
}

/// Returns whether a line has trace and span IDs: two numbers of 16 or 32 hex digits, as in
/// `[web,0af7651916cd43dd,b7ad6b7169203331]`.
fn names_span(line: &str) -> bool {
    let is_id =
        |word: &&str| [16, 32].contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let words: Vec<&str> = line.split(|it: char| !it.is_ascii_alphanumeric()).collect();
    words.windows(2).any(|pair| pair.iter().all(is_id))
        || words.iter().filter(|word| is_id(word)).count() > 1 && line.to_lowercase().contains("span")
}

/// The message that TLC prints when model checking succeeds.
const NO_ERROR: &str = "No error has been found";

/// Number of lines examined to diagnose an unrecognised file.
const LINES_TRIED: usize = 400;

/// Maximum number of characters of a line quoted in an error message.
const MAX_SHOWN: usize = 60;
