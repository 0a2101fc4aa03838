//! Splits a file that contains several runs, since many programs append to their previous log.
//!
//! Clocks only increase within a run, so a new run starts where the first event recurs with its original
//! clock.

use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Options};

use crate::graph::places;
use crate::limits::MAX_RUNS;
use crate::log::Log;
use crate::{Format, Source, Text};

/// Returns the line numbers at which the second and later runs start.
pub(crate) fn start_lines(log: &Log) -> Vec<u32> {
    let found = if log.links.is_empty() { by_clocks(log) } else { by_times(log) };
    if found.len() < MAX_RUNS { found } else { Vec::new() }
}

/// Parses a file that holds several runs. `lines` gives the first line of each run after the first. The runs
/// are named `run 1`, `run 2` and so on, so that corresponding runs in different files are later merged.
pub(crate) fn read(
    text: &Text<'_>,
    lines: &[u32],
    format: &Format,
    options: &Options,
) -> Result<Vec<Source>, BadLog> {
    let mut all = Vec::new();
    let begins = std::iter::once(&1).chain(lines);
    let ends = lines.iter().copied().chain([u32::MAX]);
    for (nth, (&from, to)) in (1..).zip(begins.zip(ends)) {
        for mut source in (format.read)(&text.part(from, to), options)? {
            if let Source::Log(log) = &mut source {
                log.shift(from - 1);
                log.name = format!("run {nth}");
            }
            all.push(source);
        }
    }
    Ok(all)
}

/// Returns the line numbers at which new runs start, judging by vector clocks. A run starts where a host
/// repeats its first event, with counter 1 and the same text. A counter of 1 alone is not enough, since the
/// lines may just be out of order, for example newest first.
fn by_clocks(log: &Log) -> Vec<u32> {
    let mut settled = None;
    if !log.hosts.all_numbered().is_empty() {
        places::assign_clock_positions(settled.insert(log.clone()));
    }
    let log = settled.as_ref().unwrap_or(log);
    // For each host: its event with count 1, and its highest count so far.
    let mut hosts: BTreeMap<u16, (Option<usize>, u32)> = BTreeMap::new();
    let mut found = Vec::new();
    for (event, logged) in log.events.iter().enumerate() {
        let own = log.count(event as u32, logged.host);
        let is_first = own == 1 && log.clock(event).len() == 1;
        let is_again = |&(first, count): &(Option<usize>, u32)| {
            // If the host's next event continues from the old count, this 1 is just a wrong number.
            let mut later =
                (event + 1..log.events.len()).filter(|&next| log.events[next].host == logged.host);
            count > 1
                && first.is_some_and(|first| log.text(first) == log.text(event))
                && later
                    .next()
                    .is_none_or(|next| log.count(next as u32, logged.host) != count.saturating_add(2))
        };
        if is_first && hosts.get(&logged.host).is_some_and(is_again) {
            found.push(logged.line);
            hosts.clear();
        }
        let (first, count) = hosts.entry(logged.host).or_default();
        *first = first.or((own == 1).then_some(event));
        *count = own.max(*count);
    }
    found
}

/// Returns the line numbers at which new runs start, judging by timestamps. A run starts where the log's
/// first event appears again with the same or an earlier timestamp.
fn by_times(log: &Log) -> Vec<u32> {
    let Some(first) = log.events.first().filter(|first| first.stated.is_some() && !log.links.is_unordered)
    else {
        return Vec::new();
    };
    let is_again = |event: &usize| {
        let (logged, before) = (&log.events[*event], &log.events[event - 1]);
        logged.host == first.host
            && logged.stated.is_some()
            && logged.stated <= first.stated
            && before.stated > first.stated
            && log.text(*event) == log.text(0)
    };
    (1..log.events.len()).filter(is_again).map(|event| log.events[event].line).collect()
}
