//! A history as textbooks write it: a line for each process, as in `P1: W(x)1 R(x)2`.
//!
//! # What it does
//! Reads `W(x)1`, `w(x,1)`, `write(x=1)` and `R(x) -> 1`. `NIL` or `⊥` is the value of a key that nobody has written. A process
//! may have several lines, or be a row of a table. Dashes and arrows between operations are skipped, and so are a title and a caption.
//!
//! # What to look for
//! Only the order within each process is known: how far right an operation stands means nothing. So every level can be judged
//! except linearizability, which needs times. Write them behind every operation, as in `W(x)1 from 0 to 3`.
//!
//! # Sources
//! The notation is the usual one of courses on consistency models.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_formats::textbook::{
    Operation, TITLE, has_operation, is_caption, is_heading, is_nothing, operation, process, take_span,
};
use lightcone_formats::{BadLog, Execution, Options, Unread, untimed};

use super::caveats::Caveats;
use super::edn::Edn;
use super::step::{Function, Kind, Step};
use super::{Size, events, operations, pairing};
use crate::text::{Part, Text};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "textbook",
    title: TITLE,
    doc: lightcone_engine::module_doc!("textbook.rs"),
    recognise,
    read,
};

/// How many lines decide whether a text is such a history.
const MAX_PROBED: usize = 100;

/// How many lines above and below the processes may be a title or a caption.
const MAX_CAPTIONS: usize = 6;

/// At how many dashes a value is tried to be cut.
const MAX_DASHES: usize = 8;

/// The lines that hold more than a comment or a rule between two processes.
fn lines<'t>(text: &'t Text<'_>) -> impl Iterator<Item = (u32, &'t str)> + Clone {
    let bare = |(number, line): (u32, &'t str)| (number, line.split('#').next().unwrap_or(line).trim());
    Part::whole(text).lines().map(bare).filter(|(_, line)| line.contains(char::is_alphanumeric))
}

/// Every line begins like a process or is a caption, and one is read to its end. So a typo is reported, and a log with clocks is not
/// taken.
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

/// The first mistake of a text that no format recognises, if it was meant as such a history.
pub(crate) fn first_refused(text: &Text<'_>) -> Option<BadLog> {
    let probed = || lines(text).take(MAX_PROBED).map(|(_, line)| line);
    let is_meant = probed().filter(|line| has_operation(line)).count() * 3 >= probed().count()
        && !probed().any(|line| line.contains(['{', '[']));
    is_meant.then(|| listed(lines(text).take(MAX_PROBED), &mut Caveats::default(), |_, _| Ok(())).err())?
}

/// An operation with its line and its process.
type Listed<'t> = (u32, &'t str, Operation<'t>);

/// The times of a call and its answer.
type Span = Option<(u32, u32)>;

/// Calls `take` with each operation.
fn listed<'t>(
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
        // It may begin a second history, which must not be merged with the first.
        if let Some((number, line)) = caption.filter(|_| !rest.is_empty()) {
            return Err(bad(number, line, "is between the processes, but a file can hold only one history"));
        }
        let mut first_index = None;
        while !rest.is_empty() {
            let found = rest;
            let operation = operation(&mut rest)
                .ok_or_else(|| bad(number, found, "is not a read or write with a key and a value"))?;
            // `H: W1(x)1 R2(x)1` is a whole history.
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

/// Refuses a read that misses a write only by the case of its key or value, which would be judged as broken.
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

/// Refuses a value that a time line seems to have joined, as in `W(x)2-t`. One that is written and read with its dash is meant so.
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

/// Refuses `p1` or `P 1` beside `P1`, whose operations would lose their order.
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

/// Refuses times that only some operations have, or that leave the order of two operations open.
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
    let (mut placed, mut counts, mut size) = (Vec::new(), BTreeMap::new(), Size::default());
    let (mut all, mut spans, mut caveats) = (Vec::new(), Vec::new(), Caveats::default());
    listed(lines(text), &mut caveats, |(number, name, operation), span| {
        let Operation { is_write, key, value, .. } = operation;
        let (count, is_read) = (counts.entry(name).or_insert(0_usize), !is_write);
        *count += 1;
        for kind in [Kind::Invoke, Kind::Ok] {
            let step = Step {
                process: name.to_owned(),
                does: if is_read { "read" } else { "write" }.into(),
                function: Some(if is_read { Function::Read } else { Function::Write }),
                key: Edn::Text(key.into()),
                value: if is_read && kind == Kind::Invoke { Edn::Nil } else { value_of(value) },
                has_value: true,
                ..Step::new(number, kind)
            };
            size.add(&step)?;
            let time = span.map(|(start, end)| if kind == Kind::Invoke { start } else { end });
            placed.push((time.map_or(*count, |time| time as usize), step));
        }
        all.push((number, name, operation));
        spans.push(span);
        Ok(())
    })?;
    check_names(&all)?;
    check_case(&all)?;
    check_dashes(&all)?;
    check_times(&all, &spans)?;
    // Without times the processes run side by side, so that the order of their lines decides nothing.
    placed.sort_by_cached_key(|(count, step)| (*count, step.kind == Kind::Ok));
    let steps: Vec<Step> = placed.into_iter().map(|(_, step)| step).collect();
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
