//! Reads histories in textbook notation, with one line per process, as in `P1: W(x)1 R(x)2`.
//!
//! # What it does
//! Accepts `W(x)1`, `w(x,1)`, `write(x=1)` and `R(x) -> 1`. `NIL` or `⊥` is the value of a key that has never
//! been written. A process may span several lines or be a table row. Dashes and arrows between operations are
//! ignored, as are a title and a caption.
//!
//! # What to look for
//! Only the order within each process is known; horizontal position means nothing, and a read is drawn after
//! the write of its value. Every consistency level
//! can be checked except linearizability, which needs times. Add them after every operation, as in
//! `W(x)1 from 0 to 3`.
//!
//! # Sources
//! The notation commonly used in courses on consistency models.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_formats::textbook::{
    Operation, TITLE, has_operation, is_caption, is_heading, is_nothing, operation, process, take_span,
};
use lightcone_formats::{BadLog, Execution, Options, Unread, untimed};

use super::caveats::Caveats;
use super::edn::Edn;
use super::step::{Function, Kind, Step};
use super::{Size, events, operations, pairing, placement};
use crate::text::{Part, Text};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "textbook",
    title: TITLE,
    doc: lightcone_engine::module_doc!("textbook.rs"),
    recognise,
    read,
};

/// Number of lines sampled to recognise a textbook history.
const MAX_PROBED: usize = 100;

/// Maximum number of title and caption lines around a history.
const MAX_CAPTIONS: usize = 6;

/// Limits the check for values that have run into the dashes of a drawn timeline, as in `W(x)2-t`. Only a
/// value's first this many dashes are tried as its real end.
const MAX_DASHES: usize = 8;

/// Iterates over the numbered lines, dropping comments, blank lines and horizontal rules.
fn lines<'t>(text: &'t Text<'_>) -> impl Iterator<Item = (u32, &'t str)> + Clone {
    let bare = |(number, line): (u32, &'t str)| (number, line.split('#').next().unwrap_or(line).trim());
    Part::whole(text).lines().map(bare).filter(|(_, line)| line.contains(char::is_alphanumeric))
}

/// Returns whether the text looks like a textbook history, such as `P1: W(x)1 R(x)2`. Every sampled line must
/// be a caption or start with a process name, and at least one must parse completely. This accepts histories
/// with typos, so that those can be reported, but not logs with clocks.
fn recognise(text: &Text<'_>) -> bool {
    let probed = || lines(text).take(MAX_PROBED).map(|(_, line)| line);
    let others = || probed().filter(|line| process(line).is_none());
    let is_whole = |mut rest: &str| {
        while operation(&mut rest).is_some() {
            if rest.is_empty() || rest.starts_with("from") {
                return true;
            }
        }
        false
    };
    others().nth(MAX_CAPTIONS).is_none()
        && others().all(is_caption)
        && probed().filter_map(process).any(|(_, rest)| is_whole(rest))
}

/// Returns the first syntax error in an unrecognised text, if the text looks like an attempt at a textbook
/// history.
pub(crate) fn first_syntax_error(text: &Text<'_>) -> Option<BadLog> {
    let probed = || lines(text).take(MAX_PROBED).map(|(_, line)| line);
    let is_meant = probed().filter(|line| has_operation(line)).count() * 3 >= probed().count()
        && !probed().any(|line| line.contains(['{', '[']));
    is_meant.then(|| {
        for_each_operation(lines(text).take(MAX_PROBED), &mut Caveats::default(), |_, _| Ok(())).err()
    })?
}

/// A line number, a process name and an operation.
type Listed<'t> = (u32, &'t str, Operation<'t>);

/// The invocation and response times of an operation, if given.
type Span = Option<(u32, u32)>;

/// Parses the lines of a history, and calls `take` with each operation and its times.
fn for_each_operation<'t>(
    lines: impl Iterator<Item = (u32, &'t str)>,
    caveats: &mut Caveats,
    mut take: impl FnMut(Listed<'t>, Span) -> Result<(), BadLog>,
) -> Result<(), BadLog> {
    let bad = |number: u32, found: &str, what: &str| {
        BadLog(format!("line {number}: \"{found:.20}\" {what}; write a line such as `P1: W(x)1 R(x)2`"))
    };
    let (mut has_begun, mut caption) = (false, None);
    for (number, line) in lines {
        let Some((name, mut rest)) =
            process(line).filter(|(name, rest)| !rest.is_empty() || !is_heading(name))
        else {
            if process(line).is_none() && !is_caption(line) {
                return Err(bad(number, line, "is not a process with reads and writes"));
            }
            caveats.warn(number, "the text above or below the processes");
            caption = caption.or(has_begun.then_some((number, line)));
            continue;
        };
        // The caption may start a second history, which must not be merged with the first.
        if let Some((number, line)) = caption.filter(|_| !rest.is_empty()) {
            return Err(bad(number, line, "is between the processes, but a file can hold only one history"));
        }
        let mut first_index = None;
        while !rest.is_empty() {
            let found = rest;
            let operation = operation(&mut rest)
                .ok_or_else(|| bad(number, found, "is not a read or write with a key and a value"))?;
            // `H: W1(x)1 R2(x)1` is a whole history, not one process.
            if (name.starts_with('H') || name == "S")
                && *first_index.get_or_insert(operation.index) != operation.index
            {
                return Err(bad(
                    number,
                    found,
                    "belongs to another process, and each process needs its own line",
                ));
            }
            has_begun = true;
            let (found, has_times) = (rest, rest.starts_with("from"));
            let span = take_span(&mut rest);
            if has_times && span.is_none() {
                let advice = "write two whole numbers, the smaller first, as in `W(x)1 from 0 to 3`";
                return Err(BadLog(format!("line {number}: \"{found:.20}\" is not a time range; {advice}")));
            }
            take((number, name, operation), span)?;
        }
    }
    Ok(())
}

/// Rejects a read whose key or value differs from a write's only in letter case, which would otherwise be
/// reported as a consistency violation.
fn check_case(all: &[Listed<'_>]) -> Result<(), BadLog> {
    let writes = || all.iter().filter(|(.., it)| it.is_write);
    let mut written: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    let lower = |it: &Operation<'_>| (it.key.to_lowercase(), it.value.to_lowercase());
    for (.., write) in writes() {
        written.entry(lower(write)).or_default().insert((write.key, write.value));
    }
    let keys = BTreeSet::from_iter(writes().map(|(.., write)| write.key));
    for (number, _, read) in all.iter().filter(|(.., it)| !it.is_write && !is_nothing(it.value)) {
        let alike = written.get(&lower(read)).filter(|alike| !alike.contains(&(read.key, read.value)));
        let is_slip = |(key, _): &&(&str, &str)| *key == read.key || !keys.contains(read.key);
        if let Some((key, value)) = alike.and_then(|alike| alike.iter().find(is_slip)) {
            return Err(BadLog(format!(
                "line {number}: R({}){} differs from W({key}){value} only in case; spell both alike",
                read.key, read.value
            )));
        }
    }
    Ok(())
}

/// Rejects a value that seems to have run into a timeline drawn with dashes, such as `2-t` in `W(x)2-t`,
/// where `t` labels the time axis. Other values with a dash are accepted if they are both written and read.
fn check_dashes(all: &[Listed<'_>]) -> Result<(), BadLog> {
    let uses = BTreeSet::from_iter(all.iter().map(|(.., it)| (it.key, it.value, !it.is_write)));
    for (number, _, Operation { key, value, .. }) in all.iter().filter(|(.., it)| !it.is_enclosed) {
        let Some((stem, end)) = value.rsplit_once(['-', '_', '.']).filter(|(stem, _)| !stem.is_empty())
        else {
            continue;
        };
        let has = |value: &str, is_read| uses.contains(&(*key, value, is_read));
        let is_axis = ["t", "time"].iter().any(|axis| axis.eq_ignore_ascii_case(end));
        let stems = || value.match_indices('-').filter(|(at, _)| *at > 0).map(|(at, _)| &value[..at]);
        let is_unmatched = match has(value, false) {
            true => !has(value, true) && stems().take(MAX_DASHES).any(|stem| has(stem, true)),
            false => stems().next().is_some(),
        };
        if is_axis || is_unmatched {
            return Err(BadLog(format!(
                "line {number}: {value:?} seems to be the value {stem} and a piece of a time line; leave that piece out, or put \
                 the value into the brackets, as in `W({key}, {value})`"
            )));
        }
    }
    Ok(())
}

/// Rejects different spellings of one process name, such as `P1`, `p1` and `P 1`, which would lose the order
/// of its operations.
fn check_names(all: &[Listed<'_>]) -> Result<(), BadLog> {
    let mut spellings = BTreeMap::new();
    for (number, name, _) in all.iter().filter(|(_, name, _)| name.chars().count() > 1) {
        let first = *spellings.entry(name.to_lowercase().replace([' ', '_'], "")).or_insert(*name);
        if first != *name {
            return Err(BadLog(format!(
                "line {number}: {name:?} differs from {first:?} only in spelling; use one spelling if they are the same process, or else rename one"
            )));
        }
    }
    Ok(())
}

/// Validates the operations' start and end times. Fails if only some operations have times, if one starts
/// exactly when another ends (so their order is ambiguous), or if two operations of one process overlap.
fn check_times(all: &[Listed<'_>], spans: &[Span]) -> Result<(), BadLog> {
    let ends = BTreeSet::from_iter(spans.iter().flatten().map(|(_, end)| *end));
    let mut last_ends = BTreeMap::new();
    for ((number, name, _), span) in all.iter().zip(spans) {
        let why = match *span {
            _ if span.is_some() != spans[0].is_some() => {
                "only some operations have times; give them to all or to none"
            }
            Some((start, _)) if ends.contains(&start) => {
                "an operation begins just when another ends, which leaves their order open; move one of them"
            }
            Some((start, end)) if last_ends.insert(*name, end).is_some_and(|last| last > start) => {
                "an operation begins before the previous operation of its process has ended; give it \
                 later times"
            }
            _ => continue,
        };
        return Err(BadLog(format!("line {number}: {why}")));
    }
    Ok(())
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let (mut placed, mut size) = (Vec::new(), Size::default());
    let (mut all, mut spans, mut caveats) = (Vec::new(), Vec::new(), Caveats::default());
    for_each_operation(lines(text), &mut caveats, |(number, name, operation), span| {
        let Operation { is_write, key, value, .. } = operation;
        let is_read = !is_write;
        for kind in [Kind::Invoke, Kind::Ok] {
            let step = Step {
                process: name.to_owned(),
                function_name: if is_read { "read" } else { "write" }.into(),
                function: Some(if is_read { Function::Read } else { Function::Write }),
                key: Edn::Text(key.into()),
                value: if is_read && kind == Kind::Invoke { Edn::Nil } else { value_of(value) },
                has_value: true,
                ..Step::new(number, kind)
            };
            size.add(&step)?;
            let time = span.map(|(start, end)| if kind == Kind::Invoke { start } else { end });
            placed.push((time, all.len(), step));
        }
        all.push((number, name, operation));
        spans.push(span);
        Ok(())
    })?;
    check_names(&all)?;
    check_case(&all)?;
    check_dashes(&all)?;
    check_times(&all, &spans)?;
    let untimed = all.iter().zip(&spans).filter(|(_, span)| span.is_none());
    let untimed = untimed.map(|((_, name, it), _)| (*name, it, value_of(it.value)));
    let columns = placement::columns(&Vec::from_iter(untimed));
    placed.sort_by_cached_key(|(time, index, step)| {
        (time.map_or_else(|| columns[*index], |time| time as usize), step.kind == Kind::Ok)
    });
    let steps: Vec<Step> = placed.into_iter().map(|(.., step)| step).collect();
    let mut trace = events(&steps)?;
    let calls = pairing::pair(&steps, &mut Unread::default(), &mut caveats);
    operations::add_notes(&mut trace, &steps, &calls, &mut caveats);
    let mut read = Execution::drawn(trace);
    if spans.iter().all(Option::is_none) {
        read.remarks.gaps.add(steps.first().map_or(1, |step| step.line), Some(untimed::REMARK.to_owned()));
    }
    caveats.into_gaps(&mut read.remarks.gaps);
    Ok(vec![Source::Run(Box::new(read))])
}

fn value_of(text: &str) -> Edn {
    if is_nothing(text) {
        return Edn::Nil;
    }
    text.parse().map_or_else(|_| Edn::Text(text.into()), Edn::Int)
}
