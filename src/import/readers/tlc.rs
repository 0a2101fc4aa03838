//! Reads error traces of TLC, the TLA+ model checker: plain or `-tool` output, text copied from the Toolbox,
//! `-dumpTrace json`, or Apalache's ITF.
//!
//! # What it does
//! Reads the states of each behaviour as events, labelled with the action name. The clock is a variable or
//! alias named `Clock`, or a variant of that name. It has one of two forms:
//!
//! - One vector clock, as a JSON string from the ShiViz module or a function from host to count. The host is
//!   in a `Host` variable or, for an alias, in the action's argument.
//! - A function from each host to its vector clock. The host is the one whose clock changed.
//!
//! # What to look for
//! The initial state is not an event. The other variables are searchable. Without a clock, states are shown
//! by process if a variable names it, but messages are unknown. An action's argument does not generally name
//! its process: `TMRcvPrepared(r1)` is a step of the transaction manager. One number per process is a Lamport
//! clock or a counter, not a vector clock.
//!
//! # Sources
//! tlaplus/CommunityModules, `modules/ShiViz.tla`; tlaplus/Examples, `EWD998ChanID_shiviz.tla`; Apalache, ADR
//! 015, "Informal Trace Format".

mod states;

use lightcone_formats::{BadLog, Options};

use crate::log::{Hosts, Log};
use crate::text::literal_parser::{self, Item};
use crate::text::{Text, clock};
use crate::{Format, Source};
use states::State;

pub(crate) const ENTRY: Format = Format {
    id: "tlc",
    title: "TLC error trace",
    doc: lightcone_engine::module_doc!("tlc.rs"),
    recognise: states::recognise,
    read,
};

/// Maximum length in bytes of a variable's value that is stored as a searchable field.
const MAX_NOTE: usize = 400;

/// Variable names that denote a vector clock, in lower case without `_`.
const CLOCKS: [&str; 4] = ["clock", "vectorclock", "vclock", "vc"];
/// Variable names that denote the host, in lower case without `_`.
const HOSTS: [&str; 5] = ["host", "node", "process", "self", "proc"];

fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let mut states = states::read(text)?;
    for (given, name) in [(&options.fields.host, "Host"), (&options.fields.clock, "Clock")] {
        let variables = states.iter_mut().flat_map(|state| &mut state.variables);
        variables.filter(|it| Some(&*it.1) == given.as_deref()).for_each(|it| it.1 = name.into());
    }
    let mut logs = split_executions(&states, by_clock)?;
    if logs.iter().all(|log| log.events.is_empty()) {
        let by_host = split_executions(&states, by_host)?;
        if by_host.iter().any(|log| !log.events.is_empty()) {
            logs = by_host;
        }
    }
    Ok(logs.into_iter().map(|log| Source::Log(Box::new(log))).collect())
}

/// Splits a TLA+ trace into its executions, and builds one log for each. Calls `add` with the
/// log, each state, and the previous state if there is one.
fn split_executions(
    states: &[State<'_>],
    add: fn(&mut Log, &State<'_>, Option<&State<'_>>) -> Result<(), BadLog>,
) -> Result<Vec<Log>, BadLog> {
    let (mut logs, mut before) = (Vec::new(), None);
    for state in states {
        if state.number == 1 || logs.is_empty() {
            logs.push(Log::default());
            before = None;
        }
        if let Some(log) = logs.last_mut() {
            add(log, state, before)?;
        }
        before = Some(state);
    }
    Ok(logs)
}

fn by_clock(log: &mut Log, state: &State<'_>, before: Option<&State<'_>>) -> Result<(), BadLog> {
    let Some(index) = find(state, &CLOCKS) else {
        if state.number > 1 {
            let why = "the state has no variable `Clock` with a vector clock, which TLC's module ShiViz adds, \
             and no variable such as `Host` that names the process; name that variable with \
             `--fields host=NAME`, which may also be a function such as `pc` in which each step \
             changes the entry of its process";
            log.unread.add(state.line, Some(why.to_owned()));
        }
        return Ok(());
    };
    let (line, name, text) = &state.variables[index];
    if let Some(clocks) = clocks_by_host(text) {
        let old = before
            .and_then(|before| clocks_by_host(&before.variables.iter().find(|it| it.1 == *name)?.2))
            .unwrap_or_default();
        for (host, clock) in clocks.iter().filter(|it| state.number > 1 && !old.contains(it)) {
            add(log, state, *line, host, clock)?;
        }
        return Ok(());
    }
    // Only an alias or a string is clearly intended as the vector clock of the acting process.
    let is_meant = name.starts_with(char::is_uppercase) || text.starts_with('"');
    match host(state).or_else(|| action_argument(state).filter(|_| is_meant)) {
        // An initial state with an all-zero clock is not an event.
        Some(_) if state.number == 1 && counts_nothing(text) => Ok(()),
        Some(host) => add(log, state, *line, &host, text),
        None if state.number == 1 => Ok(()),
        None => {
            let why = match is_meant {
                true => "the state has a clock but no variable `Host`".to_owned(),
                false => format!(
                    "`{name}` has one number for each process, like a Lamport clock, which does not \
                     determine causal order; give each process a vector clock, or use TLC's module ShiViz"
                ),
            };
            log.unread.add(*line, Some(why));
            Ok(())
        }
    }
}

fn counts_nothing(text: &str) -> bool {
    let mut counted = Vec::new();
    clock::read(without_quotes(text), &mut Hosts::default(), &mut counted).is_ok() && counted.is_empty()
}

/// Strips the quotes from a clock that is stored as a string of JSON.
fn without_quotes(text: &str) -> &str {
    text.strip_circumfix('"', '"').unwrap_or(text)
}

fn by_host(log: &mut Log, state: &State<'_>, before: Option<&State<'_>>) -> Result<(), BadLog> {
    log.has_no_clocks = true;
    match host(state).or_else(|| changed(state, before?)) {
        _ if state.number == 1 => Ok(()),
        Some(host) => add(log, state, state.line, &host, "{}"),
        None => {
            let why = match find(state, &HOSTS) {
                Some(_) => "the host variable does not name a single process for this step",
                None => "the state has no variable `Host`",
            };
            log.unread.add(state.line, Some(why.to_owned()));
            Ok(())
        }
    }
}

/// Returns the process that acted in this TLA+ state, as named by a variable such as `Host`.
fn host(state: &State<'_>) -> Option<String> {
    name(&state.variables[find(state, &HOSTS)?].2)
}

/// Infers which process acted between two TLA+ states. This applies when the variable that identifies the
/// host has one entry per process, like PlusCal's `pc`. Returns `None` unless exactly one entry changed.
fn changed(state: &State<'_>, before: &State<'_>) -> Option<String> {
    let entries = |state: &State<'_>| literal_parser::read(&state.variables[find(state, &HOSTS)?].2).ok();
    let pairs = (1_u32..).zip(entries(state)?.into_iter().zip(entries(before)?));
    let mut changed = pairs.filter(|(_, (new, old))| new != old).map(|(place, (new, _))| match new {
        Item::Pair(process, _) => process,
        Item::Word(..) | Item::Group(_) => place.to_string(),
    });
    changed.next().filter(|_| changed.next().is_none())
}

/// Returns the first argument of the state's action, such as `r1` in `Send(r1)`.
fn action_argument(state: &State<'_>) -> Option<String> {
    name(state.action.split_once('(')?.1.split([',', ')']).next()?)
}

fn name(text: &str) -> Option<String> {
    let name = text.trim().trim_matches('"');
    name.starts_with(|it: char| it.is_alphanumeric()).then(|| name.to_owned())
}

/// Returns the index of the TLA+ variable whose name is one of `names`, ignoring case and underscores. A
/// capitalised name such as `Clock` is preferred, because it indicates an alias that the author defined for
/// the import.
fn find(state: &State<'_>, names: &[&str]) -> Option<usize> {
    let rank = |name: &str| {
        let plain = name.replace('_', "").to_lowercase();
        names
            .iter()
            .position(|known| *known == plain)
            .map(|rank| (!name.starts_with(char::is_uppercase), rank))
    };
    let ranked =
        state.variables.iter().enumerate().filter_map(|(index, (_, name, _))| Some((rank(name)?, index)));
    ranked.min().map(|(_, index)| index)
}

fn add(log: &mut Log, state: &State<'_>, line: u32, host: &str, clock: &str) -> Result<(), BadLog> {
    let before = log.events.len();
    log.add(line, host, &state.action, None, |hosts, out| clock::read(without_quotes(clock), hosts, out))?;
    if log.events.len() > before {
        for (at, name, value) in state.variables.iter().filter(|(_, _, value)| value.len() <= MAX_NOTE) {
            if *at != line || clock != &**value {
                log.note(name, value);
            }
        }
    }
    Ok(())
}

/// Splits a value that holds every host's vector clock into (host, clock text) pairs. Returns `None` for
/// other values.
fn clocks_by_host(text: &str) -> Option<Vec<(String, String)>> {
    let is_number = |count: &Item| matches!(count, Item::Word(count, _) if count.parse::<u32>().is_ok());
    let one = |(place, item): (u32, Item)| match item {
        Item::Pair(host, clock) => matches!(*clock, Item::Group(_)).then(|| (host, clock.to_string())),
        // In `<<<<1, 0>>, <<0, 0>>>>`, hosts are numbered from 1.
        Item::Group(counts) if counts.iter().all(is_number) => {
            let counts = (1..)
                .zip(counts)
                .map(|(host, count): (u32, _)| Item::Pair(host.to_string(), Box::new(count)));
            Some((place.to_string(), Item::Group(counts.collect()).to_string()))
        }
        Item::Word(..) | Item::Group(_) => None,
    };
    let clocks: Option<Vec<_>> = (1..).zip(literal_parser::read(text).ok()?).map(one).collect();
    clocks.filter(|clocks| !clocks.is_empty())
}
