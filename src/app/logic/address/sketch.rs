//! Links to figures, and the source of an empty figure.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::logic::address::link::text::{packed, unpacked};

/// Returns the source of a figure with these lanes and no events.
pub fn empty(lanes: &[String]) -> String {
    format!("lanes {}\n", lanes.iter().map(|name| quoted(name)).collect::<Vec<_>>().join(", "))
}

/// Formats a lane name for the figure notation, quoting it if necessary.
pub(crate) fn quoted(name: &str) -> String {
    let is_keyword = ["title", "lanes", "wait"].iter().any(|word| word.eq_ignore_ascii_case(name));
    // `1.` would be parsed as a list item's number.
    let is_plain =
        name.chars().all(|letter| letter.is_alphanumeric() || "_.".contains(letter)) && !name.ends_with('.');
    if is_plain && !is_keyword { name.to_owned() } else { lightcone_formats::notation::quote(name) }
}

/// The prefix of a URL fragment that opens a figure.
const PREFIX: &str = "#figure=";

/// Returns a URL fragment that opens the figure with the source `text`.
pub fn link(text: &str) -> String {
    format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(packed(text)))
}

/// Extracts a figure's source from a link. Returns `None` if it is not a valid figure link.
pub fn read_link(link: &str) -> Option<String> {
    let (_, text) = link.split_once(PREFIX)?;
    unpacked(&URL_SAFE_NO_PAD.decode(text).ok()?)
}
