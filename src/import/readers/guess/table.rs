//! A table with a head: CSV as spreadsheets save it, apart by commas, semicolons, tabs or bars.
//!
//! # What it does
//! Reads each row as an object of JSON, whose fields are the columns. Columns that are named after the hosts, or numbered, and
//! hold numbers are the parts of a vector clock. Where each column has the events of one host, with their clocks, each cell
//! is an object.
//!
//! # What to look for
//! Rows that have more or fewer columns than the head are read as far as they go. Cells beyond the head, a column
//! name that comes twice and a quote that is never closed are reported.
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

/// What may stand between two columns.
const BETWEEN: [char; 5] = [',', ';', '\t', BAR, '│'];

const BAR: char = '|';

/// How many rows may stand above the head.
const MAX_ABOVE: usize = 10;

/// How much of the first rows is looked at to find the separator.
const BYTES_TRIED: usize = 1 << 18;

/// A row and the line where it begins.
type Row = (u32, Vec<String>);

/// The head names hosts, and what tells causes.
fn recognise(text: &Text<'_>) -> bool {
    // Only JSON and the like get here with a longer line.
    if text.whole().split('\n').take(MAX_ABOVE).any(|line| line.len() > MAX_LINE_BYTES) {
        return false;
    }
    let head = head(text);
    let is_clock = |name: &String| rows::names_clock(name) || rows::names_causes(name);
    let counts_hosts = || {
        let hosts = hosts(text);
        head.iter().filter(|name| hosts.contains(*name)).count() > 1 || !numbered(&head).is_empty()
    };
    let is_log = names_host(&head) && (head.iter().any(is_clock) || names_ends(&head) || counts_hosts());
    is_log || rows::name_trip(&head) || !by_column(text).is_empty()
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
            // Of cells that were merged the first has the text.
            if head.first() == Some(name) && rows::names_host(name) {
                above = if value.is_empty() { std::mem::take(&mut above) } else { value };
                value = above.clone();
            }
            if !has_clock && hosts.contains(name) {
                // Some programs write whole numbers as `1.0` as soon as a cell is empty.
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

/// A doubt about a column that has a meaning and comes twice.
fn repeated_column(text: &Text<'_>) -> Option<(u32, String)> {
    let (line, head) = rows_from_head(text).next()?;
    let mut seen = BTreeSet::new();
    let name = head.iter().find(|name| !seen.insert(*name) && rows::is_usual(name))?;
    Some((line, format!("two columns are called {name:?}, and the later one is read; rename one of them")))
}

/// A doubt about the last row, which begins on `line`, if a quote in it takes in the rest of the file.
fn open_quote(text: &Text<'_>, line: u32) -> Option<(u32, String)> {
    let rest = text.part(line, u32::MAX);
    let rest = rest.whole().trim_end();
    let is_open =
        rest.contains('\n') && record(&format!("{rest}\n."), separator(text.whole())).1 > rest.len() + 1;
    is_open.then(|| {
        (line, "a quote is never closed, so all later lines are read as one cell; close it".to_owned())
    })
}

/// Whether columns say where something happened, or from whom to whom a message went.
fn names_host(head: &[String]) -> bool {
    head.iter().any(|name| rows::names_host(name)) || names_ends(head)
}

/// Whether columns say from whom and to whom a message went.
fn names_ends(head: &[String]) -> bool {
    head.iter().any(|name| rows::names_sender(name))
        && head.iter().any(|name| rows::names_peer(name) && !rows::names_sender(name))
}

/// The columns that are numbered from 0 or 1 on, as `C1;C2` and `V[1];V[2]`.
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

/// The events of a table that has a column for each host, whose cells have vector clocks: `| a (1,0) | b (1,1) |`.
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
    // `read` refuses a table with more rows.
    for (line, row) in rows.take(MAX_EVENTS + MAX_ABOVE) {
        for (host, cell) in head.iter().zip(&row).filter(|(_, cell)| !cell.is_empty()) {
            match clock(cell) {
                Some((event, clock)) if !host.is_empty() => {
                    hosts.insert(host);
                    events.push((line, json!({ "host": host, "event": event, "clock": clock }).to_string()));
                }
                // When it was, or a number.
                _ if !hosts.contains(host) && cell.parse::<f64>().is_ok() => {}
                _ => return Vec::new(),
            }
        }
    }
    if hosts.len() > 1 { events } else { Vec::new() }
}

/// The names of the columns; none if it is no table.
fn head(text: &Text<'_>) -> Vec<String> {
    let mut rows = rows_from_head(text);
    let head = rows.next().map(|(_, row)| row).unwrap_or_default();
    let is_table = head.len() > 1 && rows.next().is_some_and(|(_, row)| row.len() == head.len());
    if is_table { head } else { Vec::new() }
}

/// The head and what follows it. A title or a date may stand above.
fn rows_from_head<'a>(text: &'a Text<'_>) -> impl Iterator<Item = Row> + 'a {
    let is_head = |(_, row): Row| row.len() > 1 && (names_host(&row) || rows::name_trip(&row));
    let above = records(text.whole()).take(MAX_ABOVE).position(is_head);
    records(text.whole()).skip(above.unwrap_or_default())
}

/// What stands in the column of the host.
fn hosts(text: &Text<'_>) -> BTreeSet<String> {
    let mut rows = rows_from_head(text);
    let head = rows.next().map(|(_, row)| row).unwrap_or_default();
    let Some(at) = head.iter().position(|name| rows::names_host(name)) else { return BTreeSet::new() };
    let cells = rows.filter_map(|(_, mut row)| (at < row.len()).then(|| row.swap_remove(at)));
    cells.filter(|host| !host.is_empty()).collect()
}

/// The sign between the columns.
fn separator(text: &str) -> char {
    let text = &text[..text.floor_char_boundary(BYTES_TRIED)];
    // What stands between columns is in the head as well; a comma of `1,5` is not.
    let columns = |sign: &char| {
        let counts = text.lines().take(MAX_ABOVE).map(|line| line.matches(*sign).count());
        (counts.clone().filter(|count| *count > 0).count(), counts.max())
    };
    BETWEEN.into_iter().rev().max_by_key(columns).unwrap_or(',')
}

/// The rows that are not empty.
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
    // `| --- | --- |` under the head of a table in Markdown, and what else is drawn between rows.
    let is_drawn = |it: char| "-: +=".contains(it) || ('\u{2500}'..'\u{2580}').contains(&it);
    rows.filter(move |(_, row)| row.iter().any(|value| value.contains(|it| !is_drawn(it))))
}

/// The values of a row, and where the next one begins.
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
            // One cell more than the limit takes the rest of the row.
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
    fn rows_are_read_as_spreadsheets_save_them() {
        let all = |text: &str| {
            records(text).map(|(line, row)| format!("{line}: {}", row.join("/"))).collect::<Vec<_>>()
        };
        assert_eq!(all("a,b\n\"x, \"\"y\"\"\nz\",2\n\n3,4"), ["1: a/b", "2: x, \"y\"\nz/2", "5: 3/4"]);
        assert_eq!(all("a;b\n1,5;2\n"), ["1: a/b", "2: 1,5/2"]);
        assert_eq!(all("| a | b |\n|---|:-:|\n| 1 | |\n"), ["1: a/b", "3: 1/"]);
    }
}
