//! Unwraps log lines: JSON objects after a collector's prefix, text inside JSON objects, and single- or
//! multi-line records printed by a programming language.
//!
//! Each strategy removes one layer and preserves line numbers. Unwrapping is tried when a file yields no
//! events as it is. Must not depend on the log's content.

use serde_json::{Map, Value};

use super::literal_parser::{self, Item};
use super::{Part, Text, times};
use crate::readers::guess::{rows, vector_clock_lines};

/// Number of lines sampled to detect whether each log entry is wrapped, for example in a log collector's
/// prefix or JSON object.
const LINES_TRIED: usize = 50;

/// Maximum number of lines that are joined into one record.
const MAX_JOINED: usize = 200;

/// Yields versions of the log with one layer of wrapping removed from its entries, such as a log collector's
/// prefix or JSON object. There is one version for each kind of wrapping that fits.
pub(crate) fn layers<'a>(text: &Text<'a>) -> impl Iterator<Item = Text<'a>> {
    let ways: [fn(&str) -> Option<String>; 4] = [trailing_object, record, rows::to_plain_line, strip_level];
    let fits = move |way: &fn(&str) -> Option<String>| {
        let lines = Part::whole(text).lines().map(|(_, line)| line).filter(|line| !line.trim().is_empty());
        let lines: Vec<&str> = lines.take(LINES_TRIED).collect();
        let inner = lines
            .iter()
            .filter(|line| line.len() <= vector_clock_lines::MAX_LINE_LENGTH && way(line).is_some());
        !lines.is_empty() && inner.count() * 2 >= lines.len()
    };
    let of = move |way: fn(&str) -> Option<String>| {
        text.with_lines(|line| way(line).unwrap_or_else(|| line.to_owned()))
    };
    joined(text).into_iter().chain(ways.into_iter().filter(fits).map(of))
}

/// Returns whether most lines are records with a vector clock field, such as
/// `Event { node: "a", clock: {"a": 1} }`. Reading such lines as records gives more information than reading
/// them as plain text.
pub(crate) fn holds_clocks(text: &Text<'_>) -> bool {
    let lines = Part::whole(text).lines().map(|(_, line)| line).filter(|line| !line.trim().is_empty());
    let has_clock = |line: &&str| {
        let record = Some(line)
            .filter(|line| line.len() <= vector_clock_lines::MAX_LINE_LENGTH)
            .and_then(|line| record(line));
        let fields: Option<Map<String, Value>> = record.and_then(|record| serde_json::from_str(&record).ok());
        let is_it = |(name, value): (&String, &Value)| {
            rows::names_clock(name) && value.as_str().is_some_and(|it| it.starts_with(['{', '[', '(', '<']))
        };
        fields.is_some_and(|fields| fields.iter().any(is_it))
    };
    let lines: Vec<&str> = lines.take(LINES_TRIED).collect();
    lines.len() > 1 && lines.iter().filter(|line| has_clock(line)).count() * 2 > lines.len()
}

/// Joins each multi-line record or report onto its first line. Returns `None` if there are none.
fn joined<'a>(text: &Text<'a>) -> Option<Text<'a>> {
    // `taken` counts the lines of the current record. Blank lines are added after it to preserve line
    // numbers.
    let (mut whole, mut taken, mut depth, mut has_first) = (String::new(), 0, 0_usize, false);
    let mut is_joined = false;
    for (_, line) in Part::whole(text).lines() {
        // An indented line continues the previous one, as in .NET and Erlang logs.
        let is_report = line.strip_prefix("    ").is_some_and(|text| !text.trim_start().starts_with('{'));
        let is_within = is_report && has_first;
        if (depth > 0 || is_within) && taken < MAX_JOINED {
            whole.push(' ');
            whole.push_str(line.trim());
            taken += 1;
            is_joined = true;
        } else {
            whole.extend(std::iter::repeat_n('\n', taken));
            whole.push_str(line);
            (taken, depth, has_first) = (1, 0, !line.is_empty());
        }
        let (mut quote, mut before) = (None, ' ');
        for letter in line.chars() {
            match letter {
                _ if before == '\\' => {}
                _ if quote == Some(letter) => quote = None,
                _ if quote.is_some() => {}
                '"' => quote = Some(letter),
                '{' | '[' | '(' => depth += 1,
                '}' | ']' | ')' => depth = depth.saturating_sub(1),
                _ => {}
            }
            before = letter;
        }
    }
    whole.extend(std::iter::repeat_n('\n', taken.saturating_sub(1)));
    is_joined.then(|| text.with_whole(whole))
}

/// Extracts the JSON object at the end of a line such as `web-1 | {"msg":"hi"}`. Any container or pod name,
/// timestamp or text in the prefix is added to the object as a field. The name serves as the host if the
/// object has none.
fn trailing_object(line: &str) -> Option<String> {
    let (before, _) = line.split_once("{\"")?;
    let object = line[before.len()..].trim_end();
    let before = before.trim();
    if before.is_empty() || !rows::is_object(object) {
        return None;
    }
    let pod = before.strip_prefix("[pod/").and_then(|rest| rest.split('/').next());
    let name = pod.or(before.strip_suffix('|').map(str::trim_end));
    let date = before.split_whitespace().next().filter(|word| times::parse_timestamp(word).is_some());
    let text = before
        .rsplit_once('\t')
        .map(|(_, text)| text)
        .filter(|text| !vector_clock_lines::LEVELS.contains(text));
    let added = [("container", name), ("date", date), ("text", text.filter(|_| name.is_none()))];
    let added =
        added.into_iter().filter_map(|(name, value)| Some(format!("{name:?}:{},", Value::from(value?))));
    Some(format!("{{{}{}", added.collect::<String>(), &object[1..]))
}

/// Strips the level from a line in the default format of Python's `logging`, such as `INFO:ann:sent m1`.
fn strip_level(line: &str) -> Option<String> {
    let (level, rest) = line.split_once(':')?;
    let (logger, text) = rest.split_once(':').filter(|_| vector_clock_lines::LEVELS.contains(&level))?;
    // `root` is the default logger, not a host.
    Some(if logger == "root" { text.to_owned() } else { format!("{logger} {text}") })
}

/// Converts a printed record, such as `Event { node: "a", clock: {"a": 1} }`, `Event(node='a')` or
/// `{:node :a}`, to a JSON object.
fn record(line: &str) -> Option<String> {
    if line.trim_start().starts_with('{') && rows::is_object(line) {
        return None;
    }
    let mut end = 0;
    for (open, _) in line.match_indices(['{', '(', '[']).take(vector_clock_lines::MAX_BRACKETS) {
        let Some(close) = vector_clock_lines::closing(&line[open..]).filter(|_| open >= end) else {
            continue;
        };
        end = open + close;
        let object = literal_parser::read(&line[open..end]).map(fields).unwrap_or_default();
        let is_known = |name: &String| {
            let ways = [rows::names_host, rows::names_clock, rows::names_causes, rows::names_peer];
            ways.iter().any(|is_it| is_it(name))
        };
        if object.len() > 1 && object.keys().any(is_known) {
            return Some(Value::Object(object).to_string());
        }
    }
    None
}

fn fields(items: Vec<Item>) -> Map<String, Value> {
    let (mut fields, mut word) = (Map::new(), None::<String>);
    for item in items {
        let (name, value) = match (word.take(), item) {
            (_, Item::Pair(name, value)) => (name, *value),
            // `:node "a"` has no separator between key and value.
            (Some(name), value) => (name, value),
            (None, item) => {
                word = if let Item::Word(name, _) = item { Some(name) } else { None };
                continue;
            }
        };
        let value = value_of(&name, &value);
        fields.insert(name, value);
    }
    fields
}

fn value_of(name: &str, item: &Item) -> Value {
    let word = |item: &Item| match item {
        Item::Word(word, _) => Some(Value::from(word.as_str())),
        Item::Pair(..) | Item::Group(_) => None,
    };
    let list = match item {
        // Keep a clock as text, for the clock parser.
        Item::Group(items) if !rows::names_clock(name) => items.iter().map(word).collect::<Option<Vec<_>>>(),
        _ => None,
    };
    list.map(Value::from).or_else(|| word(item)).unwrap_or_else(|| item.to_string().into())
}
