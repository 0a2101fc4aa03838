//! The algorithm of a teacher's task. It travels beside the task's ID, which holds its hash.
//!
//! A *packed* text is the stored one, deflated and in base64url. A link has it as `/text=PACKED` at the end of its fragment,
//! because servers refuse long queries. `www/maker.js` writes the same parts.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_course::protocols::algorithm::digest;
use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::{RunSpec, algorithm};

use crate::logic::address::link::text;

const PART: &str = "/text=";

/// Splits an address into its start, and the packed texts at its end.
pub fn split(address: &str) -> (&str, Vec<String>) {
    let mut parts = address.split(PART);
    (parts.next().unwrap_or_default(), parts.map(str::to_owned).collect())
}

/// Returns the stored text of `protocol`, if it is an algorithm. It omits the text of which that is an edit.
pub(super) fn stored(protocol: &Protocol) -> Option<String> {
    Some(algorithm::stored(protocol.run.spec.algorithm_text()?, None))
}

pub(super) fn pack(stored: &str) -> String {
    URL_SAFE_NO_PAD.encode(text::packed(stored))
}

/// Returns the end of a link that carries the `packed` text, which may be empty.
pub fn part(packed: &str) -> String {
    if packed.is_empty() { String::new() } else { [PART, packed].concat() }
}

/// Returns the stored text with this `hash`, if it is among the `packed` ones.
pub(super) fn find(hash: &[u8], packed: &[String]) -> Option<String> {
    let mut all = packed.iter().filter_map(|it| text::unpacked(&URL_SAFE_NO_PAD.decode(it).ok()?));
    all.find(|stored| digest(stored) == hash)
}

/// Returns the protocol of a `stored` text, unless that is invalid.
pub(super) fn protocol(stored: &str) -> Option<Arc<Protocol>> {
    protocols::of_own_work(&RunSpec::of(&algorithm::SCENE).with_linked_program(stored).ok()?)
}
