//! The links that open an exercise, with or without a learner's code.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::logic::address::link::text::{packed, unpacked};

/// The prefix of a URL fragment that opens an exercise with given source code.
pub(crate) const PREFIX: &str = "#write=";

/// Returns a URL fragment that opens `text` in an exercise, such as `#write=lamport.` followed by the
/// deflated text in base64url.
#[must_use]
pub fn link(exercise: &str, text: &str) -> String {
    format!("{PREFIX}{exercise}.{}", URL_SAFE_NO_PAD.encode(packed(text)))
}

/// Parses an exercise link into the exercise's ID and optional source code. Returns `None` if it is not a
/// valid exercise link.
#[must_use]
pub fn read_link(link: &str) -> Option<(String, Option<String>)> {
    let (_, rest) = link.split_once(PREFIX)?;
    let (id, packed) = rest.split_once('.').unwrap_or((rest, ""));
    let is_id = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    if !is_id || packed.is_empty() {
        return is_id.then(|| (id.to_owned(), None));
    }
    let text = unpacked(&URL_SAFE_NO_PAD.decode(packed).ok()?)?;
    Some((id.to_owned(), Some(text)))
}
