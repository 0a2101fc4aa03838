//! Parses Raft logs and operation histories written by a lesson author, with one line per server or process.

use std::collections::BTreeSet;

use lightcone_analysis::practice::{MAX_SERVERS, Operation, Problem, Written, has_times};
use lightcone_engine::base::Sort;
use lightcone_formats::textbook;
use lightcone_words::say;

/// Maximum number of entries in a given log. The size limits let the pictures fit on a phone.
const MAX_ENTRIES: usize = 12;
/// Maximum term of a log entry.
const MAX_TERM: u32 = 99;
/// Maximum number of operations in a given history.
const MAX_OPERATIONS: usize = 12;
/// Maximum number of processes in a given history.
const MAX_PROCESSES: usize = 5;
/// Maximum length of a name.
const MAX_NAME: usize = 8;
/// Maximum length of a register's name or value.
const MAX_WORD: usize = 3;

/// Minimum length of an operation's bar, in the picture's time units.
const BAR: u32 = 3;

/// A parse error: the one-based line number (0 for the whole input) and a message.
type LineError = (usize, String);

/// Returns the numbered lines of `source`, without comments, blank lines and table borders.
fn lines(source: &str) -> impl Iterator<Item = (usize, &str)> {
    let bare = source.lines().map(|line| line.split('#').next().unwrap_or(line).trim());
    (1..).zip(bare).filter(|(_, line)| line.contains(char::is_alphanumeric))
}

fn check_length(found: &str, max: usize) -> Result<String, String> {
    if found.chars().count() > max {
        Err(say!("practice.given.long", found, most = max))
    } else {
        Ok(found.to_owned())
    }
}

fn add_name(names: &mut Vec<String>, name: &str) -> Result<(), String> {
    let plain = |name: &str| name.to_lowercase().replace([' ', '_'], "");
    if names.iter().any(|other| plain(other) == plain(name)) {
        return Err(say!("practice.given.name-twice", name));
    }
    names.push(check_length(name, MAX_NAME)?);
    Ok(())
}

/// Parses Raft logs from lines such as `S1: 5 6 7`.
pub(super) fn logs(source: &str) -> Result<Problem, LineError> {
    let (mut names, mut logs) = (Vec::new(), Vec::new());
    let size =
        |line: usize| (line, say!("practice.given.logs-size", servers = MAX_SERVERS, entries = MAX_ENTRIES));
    for (number, line) in lines(source) {
        add_log(line, &mut names, &mut logs).map_err(|why| (number, why))?;
        if logs.len() > MAX_SERVERS || logs.iter().any(|log| log.len() > MAX_ENTRIES) {
            return Err(size(number));
        }
    }
    if logs.len() < 2 || logs.iter().all(Vec::is_empty) {
        return Err(size(0));
    }
    Problem::on_logs(names, logs).map_err(|why| (0, why))
}

fn add_log(found: &str, names: &mut Vec<String>, logs: &mut Vec<Vec<u32>>) -> Result<(), String> {
    let is_gap = |sign: char| sign.is_whitespace() || ",;|[]".contains(sign);
    let line = found.trim_start_matches(is_gap);
    // Without a colon only `S1` and `(a)` are certain to be names: `Figure 7` and `Server 1 5 6` are not.
    let is_name = |name: &str| {
        name.starts_with('(') || name.starts_with(char::is_alphabetic) && name.ends_with(char::is_numeric)
    };
    let parts =
        line.split_once([':', '=']).or_else(|| line.split_once(is_gap).filter(|(name, _)| is_name(name)));
    let (name, terms) =
        parts.filter(|(name, _)| !name.is_empty()).ok_or_else(|| say!("practice.given.no-log", found))?;
    let term = |found: &str| {
        let term = found.parse::<u32>().ok().filter(|term| *term <= MAX_TERM);
        term.ok_or_else(|| say!("practice.given.no-term", found, most = MAX_TERM))
    };
    let log: Vec<u32> =
        terms.split(is_gap).filter(|it| !it.is_empty()).map(term).collect::<Result<_, _>>()?;
    let name = name.trim();
    if ["index", "indices", "idx", "slot", "entry", "position"]
        .iter()
        .any(|it| name.to_lowercase().ends_with(it))
    {
        let is_from_one = log.iter().copied().eq(1..=log.len() as u32);
        return if is_from_one { Ok(()) } else { Err(say!("practice.given.indices").to_owned()) };
    }
    if !log.is_sorted() {
        return Err(say!("practice.given.falling", name));
    }
    // A term has only one leader, so its entries must follow the same prefix in every log.
    for (other, theirs) in names.iter().zip(logs.iter()) {
        let differs = |term: &&u32| {
            theirs.contains(term)
                && log.iter().take_while(|it| it < term).ne(theirs.iter().take_while(|it| it < term))
        };
        if let Some(term) = log.iter().take(MAX_ENTRIES).find(differs) {
            return Err(say!("practice.given.mismatch", name, other, term));
        }
    }
    logs.push(log);
    add_name(names, name)
}

/// Parses a history from lines such as `P1: W(x)1 R(y)0`, or `P1: W(x)1 from 0 to 3` with times.
pub(super) fn history(source: &str) -> Result<Problem, LineError> {
    let (mut names, mut numbers, mut all) = (Vec::new(), Vec::new(), Vec::new());
    let size = |line: usize| {
        (line, say!("practice.given.history-size", operations = MAX_OPERATIONS, processes = MAX_PROCESSES))
    };
    for (number, line) in lines(source) {
        add_process(line, &mut names, &mut all).map_err(|why| (number, why))?;
        numbers.push(number);
        if all.len() > MAX_OPERATIONS || names.len() > MAX_PROCESSES {
            return Err(size(number));
        }
    }
    if all.len() < 2 {
        return Err(size(0));
    }
    for nth in 0..all.len() {
        let value = check_times(&all, nth).and_then(|()| number_of_value(&all, nth));
        all[nth].value = value.map_err(|why| (numbers[all[nth].process], why))?;
    }
    let mut all = if has_times(&all) { rescaled(&all) } else { in_columns(all) };
    all.order_by_key(|it| (it.start, it.process));
    Problem::on_history(names, all).map_err(|why| (0, why))
}

fn add_process(found: &str, names: &mut Vec<String>, all: &mut Vec<Operation>) -> Result<(), String> {
    let no_process = || say!("practice.given.no-process", found);
    let (name, mut rest) = textbook::process(found).ok_or_else(no_process)?;
    let mut index = None;
    while !rest.is_empty() {
        let found = rest;
        let read =
            textbook::operation(&mut rest).ok_or_else(|| say!("practice.given.no-operation", found))?;
        // Reject a line that mixes processes, such as `H: W1(x)1 R2(x)1`.
        if *index.get_or_insert(read.index) != read.index {
            return Err(no_process());
        }
        let (found, has_times) = (rest, rest.starts_with("from"));
        let span = if has_times { textbook::take_span(&mut rest) } else { Some((0, 0)) };
        let (start, end) = span.ok_or_else(|| say!("practice.given.no-times", found))?;
        let (register, value) = (
            check_length(read.key, MAX_WORD)?,
            if textbook::is_nothing(read.value) { "NIL" } else { read.value },
        );
        let written =
            Written { process: name.to_owned(), register, value: check_length(value, MAX_WORD)?, has_times };
        all.push(Operation {
            process: names.len(),
            is_write: read.is_write,
            value: 0,
            start,
            end,
            written: Some(Box::new(written)),
        });
    }
    add_name(names, name)
}

fn check_times(all: &[Operation], nth: usize) -> Result<(), String> {
    let (own, operation) = (&all[nth], all[nth].name());
    if has_times(&all[nth..=nth]) != has_times(&all[..1]) {
        Err(say!("practice.given.some-times").to_owned())
    } else if all[..nth].iter().any(|it| it.process == own.process && it.end > own.start) {
        Err(say!("practice.given.overlap", operation))
    } else if has_times(all) && all.iter().any(|it| it.end == own.start) {
        Err(say!("practice.given.tie", operation))
    } else {
        Ok(())
    }
}

/// Returns an operation's register and value, as the author wrote them.
fn words(operation: &Operation) -> (&str, &str) {
    operation.written.as_ref().map_or(("", ""), |it| (it.register.as_str(), it.value.as_str()))
}

/// Returns the one-based number of the write that produced the value of operation `nth`, or 0 for the initial
/// value.
fn number_of_value(all: &[Operation], nth: usize) -> Result<u32, String> {
    let ((one, value), operation) = (words(&all[nth]), all[nth].name());
    if let Some((other, _)) =
        all[..nth].iter().map(words).find(|(it, _)| *it != one && it.eq_ignore_ascii_case(one))
    {
        return Err(say!("practice.given.case", one, other));
    }
    let write =
        |among: &[Operation]| among.iter().filter(|it| it.is_write).position(|it| words(it) == (one, value));
    let is_initial = value == "0" || textbook::is_nothing(value);
    if all[nth].is_write && (is_initial || write(&all[..nth]).is_some()) {
        return Err(say!("practice.given.written-twice", operation));
    }
    write(all)
        .map(|place| place as u32 + 1)
        .or(is_initial.then_some(0))
        .ok_or_else(|| say!("practice.given.unwritten", operation))
}

/// Rescales operation times so that each bar has space for its text, preserving the order of all start and
/// end times.
fn rescaled(all: &[Operation]) -> Vec<Operation> {
    let (mut placed, mut now) = (all.to_vec(), 0);
    for instant in BTreeSet::from_iter(all.iter().flat_map(|it| [it.start, it.end])) {
        let ending = all.iter().zip(&placed).filter(|(given, _)| given.end == instant);
        now = ending.map(|(_, it)| it.start + BAR).fold(now, u32::max);
        for (given, it) in all.iter().zip(&mut placed) {
            if given.start == instant {
                it.start = now;
            } else if given.end == instant {
                it.end = now;
            }
        }
        now += 1;
    }
    placed
}

/// Assigns start and end times to operations that were written without any. As in textbooks, each read is
/// placed after the write whose value it returns, unless these dependencies form a cycle.
fn in_columns(mut open: Vec<Operation>) -> Vec<Operation> {
    let feeds =
        |write: &Operation, read: &Operation| write.is_write && !read.is_write && write.value == read.value;
    let mut placed: Vec<Operation> = Vec::new();
    while !open.is_empty() {
        let is_ready = |&nth: &usize| {
            open[..nth].iter().all(|it| it.process != open[nth].process)
                && !open.iter().any(|it| feeds(it, &open[nth]))
        };
        let ready = (0..open.len()).find(is_ready).unwrap_or(0);
        let next = open.remove(ready);
        let causes = placed.iter().filter(|it| it.process == next.process || feeds(it, &next));
        let start = causes.map(|it| it.end + 1).max().unwrap_or(0);
        placed.push(Operation { start, end: start + BAR, ..next });
    }
    placed
}
