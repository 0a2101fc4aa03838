//! Reads tables with a header row, such as CSV from a spreadsheet, separated by commas, semicolons, tabs or
//! bars.
//!
//! # What it does
//! Converts each row to a JSON object with one field per column. Numeric columns that are named after hosts,
//! or numbered, form a vector clock. If each column instead holds one host's events with their clocks, each
//! cell becomes an object.
//!
//! # What to look for
//! Rows with more or fewer cells than the header are read as far as possible. Extra cells, a duplicate column
//! name and an unclosed quote are reported.
//!
//! # Sources
//! RFC 4180; GitHub Flavored Markdown for tables with bars.

use std::collections::BTreeSet;
use std::ops::Range;

use lightcone_formats::{BadLog, Options, Unread};
use serde_json::{Map, Value, json};

use super::{id_lines, rows};
use crate::limits::{self, MAX_COLUMNS, MAX_EVENTS, MAX_LINE_BYTES};
use crate::text::{Text, lines_in};
use crate::{Format, Source, source};

pub(crate) const ENTRY: Format =
    Format { id: "table", title: "Table", doc: lightcone_engine::module_doc!("table.rs"), recognise, read };

/// The supported column separators.
const SEPARATORS: [char; 5] = [',', ';', '\t', BAR, '│'];

const BAR: char = '|';

/// Number of rows at the start of a table that are searched for the header.
const MAX_ABOVE: usize = 10;

/// Number of bytes sampled to detect the column separator.
const BYTES_TRIED: usize = 1 << 18;

/// A table row: its starting line number and its cells.
type Row = (u32, Vec<String>);

/// Returns whether the text is a table whose columns give hosts and causal information.
fn recognise(text: &Text<'_>) -> bool {
    // Only JSON and similar formats can get here with a longer line.
    if text.whole().split('\n').take(MAX_ABOVE).any(|line| line.len() > MAX_LINE_BYTES) {
        return false;
    }
    let head = head(text);
    let is_clock = |name: &String| rows::names_clock(name) || rows::names_causes(name);
    let counts_hosts = || {
        let hosts = hosts(text);
        head.iter().filter(|name| hosts.contains(*name)).count() > 1 || !numbered(&head).is_empty()
    };
    let is_log =
        names_host(&head) && (head.iter().any(is_clock) || has_sender_and_receiver(&head) || counts_hosts());
    is_log || rows::describe_whole_message(&head) || !by_column(text).is_empty()
}

fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    limits::check((text.lines() as usize).saturating_sub(MAX_ABOVE), MAX_EVENTS, "rows")?;
    let events = by_column(text);
    if !events.is_empty() {
        return rows::read(events.iter().map(|(line, object)| (*line, &**object)), &options.fields);
    }
    let (head, hosts) = (head(text), hosts(text));
    limits::check(head.len(), MAX_COLUMNS, "columns")?;
    let has_clock = head.iter().any(|name| rows::names_clock(name));
    let has_parts = has_clock || head.iter().any(|name| hosts.contains(name));
    let numbered = if has_parts { &[][..] } else { &head[numbered(&head)] };
    let (mut above, mut doubts) = (String::new(), Unread::default());
    let object = |(line, row): Row| {
        if let Some(cell) = row.iter().skip(head.len()).find(|cell| !cell.is_empty()) {
            doubts.add_by(line, || {
                format!(
                    "the row has more cells than the header, so {:?} is left out and others may be \
                     shifted; put a cell that holds the separator in quotes",
                    cell.chars().take(40).collect::<String>()
                )
            });
        }
        let (mut object, mut clock) = (Map::new(), Map::new());
        for (name, mut value) in head.iter().zip(row) {
            // Only the first of several merged cells holds the text.
            if head.first() == Some(name) && rows::names_host(name) {
                above = if value.is_empty() { std::mem::take(&mut above) } else { value };
                value = above.clone();
            }
            if !has_clock && hosts.contains(name) {
                // Some programs write integers as `1.0` if any cell in the column is empty.
                let value = value.strip_suffix(".0").map_or(value.clone(), str::to_owned);
                if value.is_empty() {
                    continue;
                }
                clock.insert(name.clone(), value.parse::<u32>().map_or(Value::String(value), Value::from));
            } else if !value.is_empty() {
                let value = if rows::names_several(name) { id_lines::listed(&value) } else { value.into() };
                object.insert(name.clone(), value);
            }
        }
        if !numbered.is_empty() {
            let count = |name| object.remove(name).and_then(|count| Some(count.as_str()?.to_owned()));
            let counts: Vec<String> = numbered.iter().map(count).map(Option::unwrap_or_default).collect();
            object.insert("clock".to_owned(), format!("[{}]", counts.join(",")).into());
        }
        if !clock.is_empty() {
            object.insert("clock".to_owned(), clock.into());
        }
        (line, Value::Object(object).to_string())
    };
    let objects = limits::expanded(rows_from_head(text).skip(1).map(object))?;
    let mut sources = rows::read(objects.iter().map(|(line, object)| (*line, &**object)), &options.fields)?;
    let of_rows = doubts.lines.into_iter().filter_map(|(line, why)| Some((line, why?)));
    let last = objects.last().map_or(1, |(line, _)| *line);
    for (line, why) in repeated_column(text).into_iter().chain(of_rows).chain(open_quote(text, last)) {
        source::doubt(&mut sources, line, why);
    }
    Ok(sources)
}

/// Returns a line number and warning if a recognised column name occurs twice.
fn repeated_column(text: &Text<'_>) -> Option<(u32, String)> {
    let (line, head) = rows_from_head(text).next()?;
    let mut seen = BTreeSet::new();
    let name = head.iter().find(|name| !seen.insert(*name) && rows::is_usual(name))?;
    Some((line, format!("two columns are called {name:?}, and the later one is read; rename one of them")))
}

/// Returns a warning if the last row, which starts on `line`, has an unclosed quote that consumes the rest of
/// the file.
fn open_quote(text: &Text<'_>, line: u32) -> Option<(u32, String)> {
    let rest = text.part(line, u32::MAX);
    let rest = rest.whole().trim_end();
    let is_open =
        rest.contains('\n') && record(&format!("{rest}\n."), separator(text.whole())).1 > rest.len() + 1;
    is_open.then(|| {
        (line, "a quote is never closed, so all later lines are read as one cell; close it".to_owned())
    })
}

/// Returns whether the header has a host column, or both sender and receiver columns.
fn names_host(head: &[String]) -> bool {
    head.iter().any(|name| rows::names_host(name)) || has_sender_and_receiver(head)
}

/// Returns whether the header has both sender and receiver columns.
fn has_sender_and_receiver(head: &[String]) -> bool {
    head.iter().any(|name| rows::names_sender(name))
        && head.iter().any(|name| rows::names_peer(name) && !rows::names_sender(name))
}

/// Returns the first range of columns numbered consecutively from 0 or 1, such as `C1;C2` or `V[1];V[2]`.
fn numbered(head: &[String]) -> Range<usize> {
    let parts = |name: &String| {
        let name = name.trim_end_matches([']', ')']);
        let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
        Some((stem.to_owned(), name[stem.len()..].parse::<usize>().ok()?))
    };
    let is_next = |at: usize, from: usize| {
        let (stem, first) = parts(&head[from])?;
        Some(first <= 1 && parts(head.get(at)?)? == (stem, first + at - from))
    };
    let run = |from: usize| from..(from..).find(|&at| is_next(at, from) != Some(true)).unwrap_or(from);
    (0..head.len()).map(run).find(|run| run.len() > 1).unwrap_or(0..0)
}

/// Parses a table with one column per host and a vector clock in each cell, such as `| a (1,0) | b (1,1) |`.
/// Returns each event's line number and JSON object, or nothing for other tables.
fn by_column(text: &Text<'_>) -> Vec<(u32, String)> {
    let says_more =
        |name: &String| rows::names_host(name) || rows::names_clock(name) || rows::names_causes(name);
    let mut rows = records(text.whole());
    let Some((_, head)) = rows.next().filter(|(_, head)| !head.iter().any(says_more)) else {
        return Vec::new();
    };
    let clock = |cell: &str| {
        let open = cell.rfind(['(', '[', '<', '⟨'])?;
        let inside = cell[open..].trim_matches(|it: char| "()[]<>⟨⟩".contains(it));
        let is_clock = inside.contains(',') && inside.split(',').all(|it| it.trim().parse::<u32>().is_ok());
        is_clock.then(|| (cell[..open].trim().to_owned(), format!("[{inside}]")))
    };
    let (mut events, mut hosts) = (Vec::new(), BTreeSet::new());
    // `read` rejects a table with more rows.
    for (line, row) in rows.take(MAX_EVENTS + MAX_ABOVE) {
        for (host, cell) in head.iter().zip(&row).filter(|(_, cell)| !cell.is_empty()) {
            match clock(cell) {
                Some((event, clock)) if !host.is_empty() => {
                    hosts.insert(host);
                    events.push((line, json!({ "host": host, "event": event, "clock": clock }).to_string()));
                }
                // Ignore a column of times or row numbers.
                _ if !hosts.contains(host) && cell.parse::<f64>().is_ok() => {}
                _ => return Vec::new(),
            }
        }
    }
    if hosts.len() > 1 { events } else { Vec::new() }
}

/// Returns the column names, or an empty vector if the text is not a table.
fn head(text: &Text<'_>) -> Vec<String> {
    let mut rows = rows_from_head(text);
    let head = rows.next().map(|(_, row)| row).unwrap_or_default();
    let is_table = head.len() > 1 && rows.next().is_some_and(|(_, row)| row.len() == head.len());
    if is_table { head } else { Vec::new() }
}

/// Iterates over the header and the rows after it, skipping any title or date above the header.
fn rows_from_head<'a>(text: &'a Text<'_>) -> impl Iterator<Item = Row> + 'a {
    let is_head = |(_, row): Row| row.len() > 1 && (names_host(&row) || rows::describe_whole_message(&row));
    let above = records(text.whole()).take(MAX_ABOVE).position(is_head);
    records(text.whole()).skip(above.unwrap_or_default())
}

/// Returns the distinct values of the host column.
fn hosts(text: &Text<'_>) -> BTreeSet<String> {
    let mut rows = rows_from_head(text);
    let head = rows.next().map(|(_, row)| row).unwrap_or_default();
    let Some(at) = head.iter().position(|name| rows::names_host(name)) else { return BTreeSet::new() };
    let cells = rows.filter_map(|(_, mut row)| (at < row.len()).then(|| row.swap_remove(at)));
    cells.filter(|host| !host.is_empty()).collect()
}

/// Detects the column separator.
fn separator(text: &str) -> char {
    let text = &text[..text.floor_char_boundary(BYTES_TRIED)];
    // The separator also occurs in the header, unlike the decimal comma in `1,5`.
    let columns = |sign: &char| {
        let counts = text.lines().take(MAX_ABOVE).map(|line| line.matches(*sign).count());
        (counts.clone().filter(|count| *count > 0).count(), counts.max())
    };
    SEPARATORS.into_iter().rev().max_by_key(columns).unwrap_or(',')
}

/// Iterates over the non-empty rows of a table.
fn records(text: &str) -> impl Iterator<Item = Row> + '_ {
    let between = separator(text);
    let (mut rest, mut line) = (text, 1);
    let rows = std::iter::from_fn(move || {
        (!rest.is_empty()).then(|| {
            let (row, end) = record(rest, between);
            let at = line;
            line += lines_in(&rest[..end]);
            rest = &rest[end..];
            (at, row)
        })
    });
    // Skip Markdown's `| --- | --- |` and other rules drawn between rows.
    let is_drawn = |it: char| "-: +=".contains(it) || ('\u{2500}'..'\u{2580}').contains(&it);
    rows.filter(move |(_, row)| row.iter().any(|value| value.contains(|it| !is_drawn(it))))
}

/// Parses one row. Returns its cells and the byte offset of the next row.
fn record(text: &str, between: char) -> (Vec<String>, usize) {
    let (mut row, mut value, mut is_quoted, mut end) = (Vec::new(), String::new(), false, text.len());
    let mut letters = text.char_indices().peekable();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '"' if is_quoted && letters.next_if(|(_, next)| *next == '"').is_some() => value.push('"'),
            '"' if is_quoted || value.trim().is_empty() => is_quoted = !is_quoted,
            '\n' if !is_quoted => {
                end = at + 1;
                break;
            }
            // Past the column limit, one extra cell takes the rest of the row.
            letter if letter == between && !is_quoted && row.len() < MAX_COLUMNS => {
                row.push(std::mem::take(&mut value));
            }
            letter => value.push(letter),
        }
    }
    row.push(value);
    let mut row: Vec<String> = row.iter().map(|value| value.trim().to_owned()).collect();
    // Tables in Markdown have bars at both ends.
    if [BAR, '│'].contains(&between) && row.len() > 2 && text.trim_start().starts_with(between) {
        row.remove(0);
        row.pop_if(|last| last.is_empty());
    }
    (row, end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn csv_and_markdown_tables_are_parsed_into_rows() {
        let all = |text: &str| {
            records(text).map(|(line, row)| format!("{line}: {}", row.join("/"))).collect::<Vec<_>>()
        };
        assert_eq!(all("a,b\n\"x, \"\"y\"\"\nz\",2\n\n3,4"), ["1: a/b", "2: x, \"y\"\nz/2", "5: 3/4"]);
        assert_eq!(all("a;b\n1,5;2\n"), ["1: a/b", "2: 1,5/2"]);
        assert_eq!(all("| a | b |\n|---|:-:|\n| 1 | |\n"), ["1: a/b", "3: 1/"]);
    }
}
