//! Limits on a log's size, which bound time and memory use. They are listed in
//! `docs/reference/log-formats.md`.
//!
//! Each limit is checked before the memory that it guards is allocated.

use lightcone_formats::BadLog;

use crate::text::lines_in;

/// Maximum total size of an import's files after decompression, in bytes.
pub const MAX_BYTES: usize = 1 << 29;

/// Maximum total number of lines in an import's files.
pub const MAX_LINES: usize = 16_000_000;

/// Maximum line length in bytes. JSON, EDN and SVG are exempt, since a whole file may be one line.
pub const MAX_LINE_BYTES: usize = 1 << 24;

/// Maximum number of events in one execution. Also limits the rows of a table and the length of a JSON array.
pub const MAX_EVENTS: usize = 4_000_000;

/// Maximum number of hosts in one execution.
pub const MAX_HOSTS: usize = 2_048;

/// Maximum of hosts × messages in one execution. The happens-before analysis stores one counter per host for
/// each receive.
pub const MAX_HOSTS_BY_MESSAGES: usize = 1_000_000_000;

/// Maximum number of executions in an import.
pub const MAX_EXECUTIONS: usize = 10_000;

/// Maximum number of columns in a table.
pub const MAX_COLUMNS: usize = 4_096;

/// Maximum number of lines in a log whose messages are inferred from free text, which requires holding all
/// its words in memory.
pub const MAX_WORDED_LINES: usize = 1_000_000;

/// Maximum size in bytes of a log whose messages are inferred from free text.
pub const MAX_WORDED_BYTES: usize = 1 << 26;

/// Maximum of hosts × events in a text diagram, which has one column per host.
pub const MAX_TEXT_CELLS: usize = 20_000_000;

/// Maximum number of distinct extra fields in a log. Further fields are discarded.
pub const MAX_FIELDS: usize = 64;

/// Maximum number of runs detected in one file. With more, the file is treated as one run with faulty lines.
pub const MAX_RUNS: usize = 100;

/// Maximum number of nested line wrappers, as added by log collectors, that are removed.
pub const MAX_LAYERS: u32 = 3;

/// Maximum length of a regular expression, in bytes.
pub const MAX_EXPRESSION_BYTES: usize = 4_096;

/// Maximum number of errors reported with a message. The rest are only counted.
pub const MAX_ERRORS: usize = 10_000;

/// The phrase that identifies an error message as an exceeded limit.
const MARK: &str = "which is the maximum";

/// Checks that `count` does not exceed `max`. `what` names the counted items in the error message.
///
/// # Errors
/// Returns a message that states the limit.
pub fn check(count: usize, max: usize, what: &str) -> Result<(), BadLog> {
    if count <= max {
        return Ok(());
    }
    Err(BadLog(format!("there are more than {max} {what}, {MARK}; keep only the part that matters")))
}

/// Returns whether an error is an exceeded limit, in which case trying other formats would only waste time.
pub fn is_exceeded(bad: &BadLog) -> bool {
    bad.0.contains(MARK)
}

/// Checks a text against the limits on line count and line length.
pub(crate) fn check_lines(text: &str) -> Result<(), BadLog> {
    if text.len() <= MAX_LINE_BYTES {
        return Ok(());
    }
    check(lines_in(text) as usize, MAX_LINES, "lines")?;
    let Some(at) = text.split('\n').position(|line| line.len() > MAX_LINE_BYTES) else { return Ok(()) };
    // JSON, EDN and SVG may be a single line, which detection parses before any reader has checked it.
    if text.trim_start().starts_with(['{', '[', '(', '<', '#', ';']) {
        return check_lists(text);
    }
    Err(BadLog(format!("line {} has more than {MAX_LINE_BYTES} bytes, {MARK}; remove or shorten it", at + 1)))
}

/// Checks the number of elements in each JSON array and object, since readers hold them in memory in full.
pub(crate) fn check_lists(json: &str) -> Result<(), BadLog> {
    /// Maximum nesting depth that readers inspect.
    const MAX_DEPTH: usize = 128;
    if !json.trim_start().starts_with(['{', '['])
        || json.bytes().filter(|&it| it == b',').count() < MAX_EVENTS
    {
        return Ok(());
    }
    let (mut commas, mut depth) = ([0; MAX_DEPTH], 0_usize);
    let (mut is_quoted, mut is_escaped) = (false, false);
    for byte in json.bytes() {
        match byte {
            b'\n' => (is_quoted, is_escaped) = (false, false),
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = is_quoted,
            b'"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            b'[' | b'{' => {
                depth += 1;
                commas[depth.min(MAX_DEPTH - 1)] = 0;
            }
            b']' | b'}' => depth = depth.saturating_sub(1),
            b',' if (1..MAX_DEPTH).contains(&depth) => {
                commas[depth] += 1;
                check(commas[depth] + 1, MAX_EVENTS, "entries in one list")?;
            }
            _ => {}
        }
    }
    Ok(())
}

/// Collects the `(line number, JSON object)` pairs generated from a table or other container of log entries.
/// Fails if their number or total size exceeds the limits for a file.
pub(crate) fn expanded(entries: impl Iterator<Item = (u32, String)>) -> Result<Vec<(u32, String)>, BadLog> {
    let (mut all, mut bytes) = (Vec::new(), 0);
    for entry in entries {
        bytes += entry.1.len();
        check_expanded(all.len() + 1, bytes)?;
        all.push(entry);
    }
    Ok(all)
}

/// Checks that a table is still within the limits once its rows are converted to JSON objects, as
/// [`expanded`] does. `entries` is the number of objects and `bytes` their total size.
pub(crate) fn check_expanded(entries: usize, bytes: usize) -> Result<(), BadLog> {
    check(entries, MAX_EVENTS, "rows")?;
    check(bytes, MAX_BYTES, "bytes once each row has the names of its columns")
}
