//! Reads plain text lines that identify causes or messages, as printed by programs and loggers.
//!
//! # What it does
//! Splits each line into words and fields such as `parent=e1`. The fields are the same as for JSON objects. A
//! message may also be described in words: `P1 sends m1 to P2`. The words that name the host and the message
//! are inferred from all lines together, because whatever is received must have been sent earlier by another
//! host.
//!
//! # What to look for
//! A message name may be reused, as for heartbeats. Messages between two hosts are then assumed to arrive in
//! order. If the wrong word is chosen as the host, specify it with a regular expression.
//!
//! # Sources
//! logfmt, as written by Go loggers and many others; the output of students' programs.

mod line;
mod place;

use std::collections::{BTreeMap, BTreeSet};

use lightcone_formats::{BadLog, Options};
use serde_json::{Map, Value};

use super::message_matching::{MessageMention, MessageMentions, form};
use super::{rows, vector_clock_lines};
use crate::graph::links;
use crate::limits::{self, MAX_WORDED_BYTES, MAX_WORDED_LINES};
use crate::text::{Part, Text, phrase, wrapped};
use crate::{Format, Source};
pub(crate) use line::listed;
use line::{Line, STAMP, TIME};

pub(crate) const ENTRY: Format = Format {
    id: "named",
    title: "Lines that name causes or messages",
    doc: lightcone_engine::module_doc!("id_lines.rs"),
    recognise,
    read,
};

/// Number of lines sampled to recognise the format.
const LINES_TRIED: usize = 1_000;

/// Returns whether the first lines contain at least one causal edge between hosts.
fn recognise(text: &Text<'_>) -> bool {
    if wrapped::holds_clocks(text) {
        return false;
    }
    let sample = lines(text, 0).take(LINES_TRIED).collect();
    read_lines(sample, &Options::default()).is_ok_and(|sources| sources.iter().any(has_causal_edges))
}

fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    check_size(text.lines() as usize, text.whole().len())?;
    read_lines(lines(text, 0).collect(), options)
}

fn check_size(lines: usize, bytes: usize) -> Result<(), BadLog> {
    limits::check(lines, MAX_WORDED_LINES, "plain lines without vector clocks")?;
    limits::check(bytes, MAX_WORDED_BYTES, "bytes of plain lines without vector clocks")
}

/// Parses several files together, to match sends in one file with receives in another. Used when the files
/// have no causal edges on their own. Each `u32` is the total number of lines in the preceding files. Returns
/// `None` if there are still no edges.
pub(crate) fn read_jointly(
    files: &[(Text<'_>, u32)],
    options: &Options,
) -> Result<Option<Vec<Source>>, BadLog> {
    let sum = |of: fn(&Text<'_>) -> usize| files.iter().map(|(text, _)| of(text)).sum::<usize>();
    check_size(sum(|text| text.lines() as usize), sum(|text| text.whole().len()))?;
    let mut all = Vec::new();
    for (text, before) in files {
        let mut lines: Vec<_> = lines(text, *before).collect();
        let host = one_host(&lines.iter().map(|line| &*line.words).collect::<Vec<_>>()).or(text.file());
        lines.iter_mut().for_each(|line| line.host = host);
        all.extend(lines);
    }
    Ok(read_lines(all, options).ok().filter(|sources| sources.iter().any(has_causal_edges)))
}

fn has_causal_edges(source: &Source) -> bool {
    match source {
        Source::Log(log) => !log.links.is_empty() && !links::connect(log).arrows.is_empty(),
        Source::Run(_) => false,
    }
}

/// Detects a file written by a single host, and returns that host's name. The name must be at the same word
/// position in every line, before any verb such as `sends`.
pub(crate) fn one_host<'a>(lines: &[&[&'a str]]) -> Option<&'a str> {
    let first = lines.first()?;
    let is_verb = |word: &str| phrase::verb(&word.to_lowercase()).is_some();
    let own = (0..first.len()).take_while(|&at| !is_verb(first[at]));
    let is_name = |word: &str| word.contains(char::is_alphabetic) && !phrase::is_kind(word);
    own.filter(|&at| lines.iter().all(|line| line.get(at) == first.get(at)))
        .find(|&at| is_name(first[at]) || at > 0 && phrase::is_kind(first[at - 1]))
        .map(|at| first[at])
        .filter(|_| lines.len() > 1)
}

fn lines<'a>(text: &'a Text<'_>, before: u32) -> impl Iterator<Item = Line<'a>> {
    // `{:a 1}` is EDN, which has its own readers.
    let is_line = |line: &str| {
        let text = line.trim_start();
        (1..=vector_clock_lines::MAX_LINE_LENGTH).contains(&text.len())
            && !text.starts_with("{:")
            && !vector_clock_lines::is_code(line)
    };
    // Comments in source code are not log lines.
    let has_code =
        Part::whole(text).lines().take(LINES_TRIED).any(|(_, line)| vector_clock_lines::is_code(line));
    let begins = |line: &str, signs: &[&str]| signs.iter().any(|sign| line.trim_start().starts_with(sign));
    let is_comment = move |line: &str| begins(line, &["//", "/*"]) || has_code && begins(line, &["#", "*"]);
    let lines = Part::whole(text).lines().filter(move |(_, line)| is_line(line) && !is_comment(line));
    lines.flat_map(move |(number, line)| Line::all(number + before, line))
}

fn read_lines(lines: Vec<Line<'_>>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let objects = objects(lines);
    rows::read(objects.iter().map(|(line, object)| (*line, &**object)), &options.fields)
}

/// Converts each line to its line number and a JSON object. The object is an empty string if the line is not
/// an event.
fn objects(mut lines: Vec<Line<'_>>) -> Vec<(u32, String)> {
    // Skip a header row such as `time process event`.
    let is_head = |line: &Line<'_>| {
        line.fields.is_empty() && line.words.len() > 1 && line.words.iter().all(|word| rows::is_usual(word))
    };
    if lines.first().is_some_and(is_head) {
        lines.remove(0);
    }
    if starts_with_timestamps(&lines) {
        lines.iter_mut().filter(|line| !line.words.is_empty()).for_each(|line| {
            let time = line.words.remove(0);
            line.fields.push((TIME.to_owned(), time.into()));
        });
    }
    place::strip_line_numbers(&mut lines);
    place::expand_direction_markers(&mut lines);
    settle_stamps(&mut lines);
    let named = lines.iter().filter(|line| line.field(rows::names_host).is_some()).count();
    let peers: BTreeSet<String> = lines.iter().flat_map(Line::peers).map(str::to_owned).collect();
    let host = if named * 2 > lines.len() { None } else { place::find(&lines, &peers) };
    let sentences: Vec<_> = lines.iter().map(|line| place::sentence(line, host, &peers)).collect();
    // If no word names the host, use the message's endpoints: `SEND n1 -> n2 m1`.
    let by_ends = host.is_none() && named * 2 <= lines.len();
    let fields = |letter: Option<MessageMention<'_>>| {
        let own = letter.iter().filter(|_| by_ends).map(|letter| ("host", letter.host.to_owned()));
        own.chain(letter.iter().flat_map(MessageMention::fields)).collect::<Vec<_>>()
    };
    let letters: Vec<_> = MessageMentions::of(&sentences).all.into_iter().map(fields).collect();
    let causes = lines.iter().flat_map(|line| &line.fields).filter(|(name, _)| rows::names_several(name));
    let causes: BTreeSet<String> = causes.flat_map(|(_, value)| texts(value)).map(str::to_owned).collect();
    // The event ID may be in any field, such as `event=e1`.
    let is_named = |(name, value): &&(String, Value)| {
        let is_other = rows::names_causes(name) || rows::names_event(name) || rows::names_host(name);
        !is_other && value.as_str().is_some_and(|value| causes.contains(value))
    };
    if let Some((id, _)) = lines.iter().flat_map(|line| &line.fields).find(is_named).cloned() {
        let lines = lines.iter_mut().filter(|line| line.field(rows::names_event).is_none());
        let ids = lines.flat_map(|line| &mut line.fields).filter(|(name, _)| *name == id);
        ids.for_each(|(name, _)| "id".clone_into(name));
    }
    // An event that causes nothing is recognised by an ID of the same form as the others.
    let forms: BTreeSet<String> = causes.iter().map(|name| form(name)).collect();
    let events = host.map(|at| EventFilter::of(&lines, at, &peers, &causes));
    let mut counts = BTreeMap::new();
    let object = |(line, letter): (&mut Line<'_>, Vec<(&str, String)>)| {
        if events.as_ref().is_some_and(|events| !events.accepts(line, &peers)) {
            return (line.number, String::new());
        }
        let rank = host.and_then(|at| line.words.get(at)).map(|word| (*word).to_owned());
        let mut object: Map<String, Value> =
            letter.into_iter().map(|(name, value)| (name.to_owned(), value.into())).collect();
        if let Some(name) = rank.and_then(|rank| line.mpi_message_id(&rank, &mut counts)) {
            object.insert("messageId".to_owned(), name.into());
        }
        if let Some(host) = line.host.filter(|_| host.is_some()) {
            object.insert("host".to_owned(), host.into());
            line.words.retain(|word| *word != host);
        } else if let Some(at) =
            host.map(|at| place::host_word_index(line, at, &peers)).filter(|&at| at < line.words.len())
        {
            let word = line.words.remove(at);
            object.insert("host".to_owned(), place::peer_in(word, &peers).unwrap_or(word).into());
            if let Some(kind) = at.checked_sub(1).filter(|&kind| phrase::is_kind(line.words[kind])) {
                line.words.remove(kind);
            }
        }
        // The event ID may be one of the words: `e1 order placed`.
        let is_id =
            |(at, word): (usize, &&str)| causes.contains(*word) || at == 0 && forms.contains(&form(word));
        if !line.fields.iter().any(|(name, _)| rows::names_event(name))
            && let Some(at) = line.words.iter().enumerate().position(is_id)
        {
            object.insert("id".to_owned(), line.words.remove(at).into());
        }
        if !line.words.is_empty() {
            object.insert("text".to_owned(), line.words.join(" ").into());
        }
        object.extend(std::mem::take(&mut line.fields));
        (line.number, Value::Object(object).to_string())
    };
    lines.iter_mut().zip(letters).map(object).collect()
}

/// Decides whether a field such as `ts=3` is the event's Lamport clock or just part of the message. It counts
/// as the clock unless the line has another clock. On receive lines, it also does not count if all receives
/// merely repeat the values from their sends.
fn settle_stamps(lines: &mut [Line<'_>]) {
    let stamped = |line: &Line<'_>| {
        let stamp = line.field(|name| name == STAMP)?;
        let told = phrase::parse_phrase(&line.words, |_| false)?;
        Some((told.role, (told.name.join(" "), stamp.to_owned())))
    };
    let all: Vec<_> = lines.iter().map(stamped).collect();
    let of = |role| all.iter().flatten().filter(|it| it.0 == role).map(|it| &it.1).collect::<BTreeSet<_>>();
    let received = of(phrase::Role::Receives);
    let are_repeated = received.len() > 1 && received.is_subset(&of(phrase::Role::Sends));
    for (line, stamped) in lines.iter_mut().zip(&all) {
        let is_repeated = are_repeated && matches!(stamped, Some((phrase::Role::Receives, _)));
        let is_own = stamped.is_some() && !is_repeated && line.field(rows::names_count).is_none();
        let stamps = line.fields.iter_mut().filter(|(name, _)| is_own && name == STAMP);
        stamps.for_each(|(name, _)| "lamport".clone_into(name));
    }
}

/// Decides which lines are events when no field names the host. Excludes lines such as
/// `Server listening on 8080` and stack traces.
struct EventFilter {
    /// The position, within each log line, of the word that names the host. The `hosts` field holds the names
    /// already known from messages or causes.
    at: usize,
    hosts: BTreeSet<String>,
    /// The formats of the lines that are known to be events, for recognising others. Each is
    /// `(has a timestamp, character before the host name, character after it)`.
    looks: BTreeSet<(bool, Option<char>, Option<char>)>,
}

impl EventFilter {
    fn of(lines: &[Line<'_>], at: usize, peers: &BTreeSet<String>, causes: &BTreeSet<String>) -> Self {
        let (mut hosts, mut looks) = (peers.clone(), BTreeSet::new());
        // `RequestId: 7` may be logged by any handler of the request, so it denotes a message only with a
        // send or receive verb.
        let names_others = |line: &Line<'_>, (name, value): &(String, Value)| {
            rows::names_several(name)
                || rows::names_peer(name)
                || rows::names_message(name) && line.verb().is_some()
                || value.as_str().is_some_and(|value| causes.contains(value))
        };
        let tells = |line: &&Line<'_>| {
            phrase::parse_phrase(&line.words, |_| false).is_some_and(|told| told.identifies_message())
                || line.fields.iter().any(|field| names_others(line, field))
                || line.words.iter().any(|word| causes.contains(*word))
        };
        for line in lines.iter().filter(tells) {
            let word = line.words.get(place::host_word_index(line, at, peers)).copied().unwrap_or_default();
            hosts.insert(place::peer_in(word, peers).unwrap_or(word).to_owned());
            looks.insert(line.style_of(word));
        }
        Self { at, hosts, looks }
    }

    fn accepts(&self, line: &Line<'_>, peers: &BTreeSet<String>) -> bool {
        let look = |word| line.style_of(word);
        let is_timed = |word| self.looks.iter().any(|(is_timed, ..)| *is_timed == look(word).0);
        if line.host.is_some() {
            return is_timed("");
        }
        let Some(&word) = line.words.get(place::host_word_index(line, self.at, peers)) else { return false };
        let is_alike = || {
            let own = form(word);
            own.contains('0') && self.hosts.iter().any(|host| form(host) == own)
        };
        let is_marked = |(_, before, after): &(bool, Option<char>, Option<char>)| before.or(*after).is_some();
        let is_written_so =
            || Some(look(word)).filter(is_marked).is_some_and(|own| self.looks.contains(&own));
        let is_host = self.hosts.contains(place::peer_in(word, peers).unwrap_or(word));
        is_timed(word) && (is_host || is_alike() || is_written_so())
    }
}

/// Returns whether the lines start with a non-decreasing timestamp of at least four digits, as in
/// `002317 S1 sends`.
fn starts_with_timestamps(lines: &[Line<'_>]) -> bool {
    const MIN_DIGITS: usize = 4;
    let number = |line: &Line<'_>| {
        let word = line.words.first().filter(|word| word.len() >= MIN_DIGITS)?;
        word.parse::<u64>().ok()
    };
    let times: Option<Vec<u64>> = lines.iter().filter(|line| !line.words.is_empty()).map(number).collect();
    times.is_some_and(|times| times.first() != times.last() && times.is_sorted())
}

/// Iterates over the strings in a JSON value that is a string or an array.
fn texts(value: &Value) -> impl Iterator<Item = &str> {
    let list = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    list.iter().filter_map(Value::as_str)
}
