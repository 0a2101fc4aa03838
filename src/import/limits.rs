//! The limits on a log, which bound time and memory. `docs/log-formats.md` lists them.
//!
//! Each is checked before the memory that it guards is taken.

use lightcone_formats::BadLog;

use crate::text::lines_in;

/// Bytes of all files of an import together, after unpacking.
pub const MAX_BYTES: usize = 1 << 29;

/// Lines of all files together.
pub const MAX_LINES: usize = 16_000_000;

/// Bytes of one line, unless the file is JSON, EDN or SVG, which may be one line.
pub const MAX_LINE_BYTES: usize = 1 << 24;

/// Events of one execution; also rows of a table, and entries of one JSON list.
pub const MAX_EVENTS: usize = 4_000_000;

/// Hosts of one execution.
pub const MAX_HOSTS: usize = 2_048;

/// Hosts times messages of one execution: happens-before keeps a count of each host for each receive.
pub const MAX_HOSTS_BY_MESSAGES: usize = 1_000_000_000;

/// Executions of an import.
pub const MAX_EXECUTIONS: usize = 10_000;

/// Columns of a table.
pub const MAX_COLUMNS: usize = 4_096;

/// Lines of a log whose messages are found in its words, all of which are held at once.
pub const MAX_WORDED_LINES: usize = 1_000_000;

/// Bytes of such a log.
pub const MAX_WORDED_BYTES: usize = 1 << 26;

/// Hosts times events of a drawing in text, which has a column for each host.
pub const MAX_TEXT_CELLS: usize = 20_000_000;

/// Further fields of a log. Those beyond it are not kept.
pub const MAX_FIELDS: usize = 64;

/// Runs that are detected in one file. More are taken for wrong lines of one run.
pub const MAX_RUNS: usize = 100;

/// Wrappers around a log.
pub const MAX_LAYERS: u32 = 3;

/// Bytes of an expression.
pub const MAX_EXPRESSION_BYTES: usize = 4_096;

/// Errors that are reported in words. The others are counted.
pub const MAX_ERRORS: usize = 10_000;

/// What every refusal for a limit says.
const MARK: &str = "which is the maximum";

/// Refuses more than `max` of `what`.
///
/// # Errors
/// The sentence that names the limit.
pub fn check(count: usize, max: usize, what: &str) -> Result<(), BadLog> {
    if count <= max {
        return Ok(());
    }
    Err(BadLog(format!("there are more than {max} {what}, {MARK}; keep only the part that matters")))
}

/// Whether a refusal is for a limit, so that another way of reading the file would only take longer to say the same.
pub fn is_exceeded(bad: &BadLog) -> bool {
    bad.0.contains(MARK)
}

/// Checks the number of lines of a text, and their length.
pub(crate) fn check_lines(text: &str) -> Result<(), BadLog> {
    if text.len() <= MAX_LINE_BYTES {
        return Ok(());
    }
    check(lines_in(text) as usize, MAX_LINES, "lines")?;
    let Some(at) = text.split('\n').position(|line| line.len() > MAX_LINE_BYTES) else { return Ok(()) };
    // JSON, EDN and SVG may be one line, which detection parses before any reader has checked it.
    if text.trim_start().starts_with(['{', '[', '(', '<', '#', ';']) {
        return check_lists(text);
    }
    Err(BadLog(format!("line {} has more than {MAX_LINE_BYTES} bytes, {MARK}; remove or shorten it", at + 1)))
}

/// Checks the length of the lists and objects of a JSON text, which readers hold in memory whole.
pub(crate) fn check_lists(json: &str) -> Result<(), BadLog> {
    /// Readers look no deeper.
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

/// Collects the entries of a table or container, each expanded to a JSON object, up to the limits of a file.
pub(crate) fn expanded(entries: impl Iterator<Item = (u32, String)>) -> Result<Vec<(u32, String)>, BadLog> {
    let (mut all, mut bytes) = (Vec::new(), 0);
    for entry in entries {
        bytes += entry.1.len();
        check_expanded(all.len() + 1, bytes)?;
        all.push(entry);
    }
    Ok(all)
}

/// The check of [`expanded`] alone.
pub(crate) fn check_expanded(entries: usize, bytes: usize) -> Result<(), BadLog> {
    check(entries, MAX_EVENTS, "rows")?;
    check(bytes, MAX_BYTES, "bytes once each row has the names of its columns")
}
