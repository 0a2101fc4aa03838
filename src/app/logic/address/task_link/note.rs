//! The sentence that a teacher adds to a task. It is outside the task's ID, so rewording it affects no work.
//!
//! A link has it in its query, as `note-CHECKSUM=TEXT`, where `CHECKSUM` is the end of the ID. Unlike the fragment, the
//! query stays in the address while the student moves between tasks. `www/maker.js` writes the same pairs.

use lightcone_course::lesson::syllabus::List;
use lightcone_words::controls::printable;
use lightcone_words::say;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::code::CHECKSUM_LENGTH;
use crate::logic::address::route::decoded;

const PREFIX: &str = "note-";

/// Returns the start of the query's pair for the task `id`, up to its text.
fn key(id: &str) -> String {
    [PREFIX, id.get(id.len().saturating_sub(CHECKSUM_LENGTH)..).unwrap_or_default(), "="].concat()
}

fn pairs(query: &str) -> impl Iterator<Item = &str> {
    query.trim_prefix('?').split('&').filter(|pair| !pair.is_empty())
}

/// Returns what the teacher has typed as one line without control characters.
///
/// # Errors
/// Fails if it is too long.
pub fn checked(text: &str) -> Result<String, String> {
    let note = printable(text).trim().to_owned();
    match note.chars().count() {
        n if n > List::MAX_NOTE => Err(say!("set-task.long-note", n, most = List::MAX_NOTE)),
        _ => Ok(note),
    }
}

/// Returns the query and fragment of a link to the task `id` with this `note`, from a page that has this `query`.
pub fn link(query: &str, id: &str, note: &str) -> String {
    let key = key(id);
    // Only a course needs the notes of other tasks.
    let replaced = if pairs(query).any(|pair| pair.starts_with("lessons=")) { key.as_str() } else { PREFIX };
    let own = format!("{key}{}", utf8_percent_encode(note, NON_ALPHANUMERIC)).replace("%20", "+");
    let mut kept = Vec::from_iter(pairs(query).filter(|pair| !pair.starts_with(replaced)));
    if !note.is_empty() {
        kept.push(&own);
    }
    format!("{}{}#{id}", if kept.is_empty() { "" } else { "?" }, kept.join("&"))
}

/// Returns the note of the task `id` from the page's `query`, or else from its course `list`. It is plain text, and is
/// cut short if a link that was written by hand exceeds the limit.
pub fn find(query: &str, list: Option<&List>, id: &str) -> Option<String> {
    let key = key(id);
    let text = match pairs(query).find_map(|pair| pair.strip_prefix(&key)) {
        Some(text) => decoded(&text.replace('+', " ")),
        None => list?.entries.iter().find(|entry| entry.id == id)?.note.clone(),
    };
    let text = printable(&text);
    let mut letters = text.trim().chars();
    let mut note = String::from_iter(letters.by_ref().take(List::MAX_NOTE));
    note.extend(letters.next().map(|_| '…'));
    (!note.is_empty()).then_some(note)
}

/// Returns the rest of `query` if it ends in a task's note. Without a fragment, such a link has lost its task.
pub fn before_last_note(query: &str) -> Option<&str> {
    let (rest, last) = query.rsplit_once(['?', '&'])?;
    let is_note = last.starts_with(PREFIX) || !last.is_empty() && PREFIX.starts_with(last);
    (is_note && !query.contains("lessons=")).then_some(rest)
}
