//! Removes the punctuation that is copied along with an address at the end of a sentence.

use super::is_version;
use crate::logic::address::route;

/// The characters that can follow an address in a text. Only a title that was typed by hand can end with one.
const MARKS: &str = ".,;:!?)]}>*'\" \u{a0}…’”»。、，）」";

/// Returns an address or its fragment without trailing punctuation, which a browser may have percent-encoded.
pub fn without_punctuation(address: &str) -> &str {
    let mut rest = address;
    while let Some(shorter) = without_mark(rest) {
        rest = shorter;
    }
    let last = rest.rsplit(['/', '#']).next().unwrap_or_default();
    let ends_in_title = rest.contains("/title") && rest.contains("home/") && last != "show";
    if ends_in_title {
        return address;
    }
    // The colon belongs to the shop's `day:`, and to a link that was cut off after `v2:`.
    let has_colon = (last == "day" || is_version(last)) && address[rest.len()..].starts_with(':');
    &address[..rest.len() + usize::from(has_colon)]
}

fn without_mark(text: &str) -> Option<&str> {
    let is_mark = |it: char| MARKS.contains(it);
    // The marks take one to three bytes, and each byte is encoded as three characters.
    let encoded = [3, 6, 9].into_iter().find_map(|length| {
        let (start, end) = text.split_at_checked(text.len().checked_sub(length)?)?;
        route::decoded(end).parse().is_ok_and(is_mark).then_some(start)
    });
    encoded.or_else(|| text.strip_suffix(is_mark))
}
