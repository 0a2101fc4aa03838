//! The kinds of evidence, which its first word tells apart, and the evidence that holds a program.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_course::lesson::MAX_LENGTH;
use lightcone_engine::sim::{Codec, Tape};

/// The keyword that starts the stored record of a multiple-choice answer. It is followed by the 1-based
/// number of the choice, as in `answer 2`.
pub(crate) const ANSWER: &str = "answer";

/// The keyword that starts the stored record of a run that solved a lesson step. The changed settings and the
/// learner's actions follow, as in `run reliable=broken thruster.window=1 acts=…`.
pub(crate) const RUN: &str = "run";

/// The completion record for a lesson step that was solved by a run too large to store.
pub(crate) const SOLVED: &str = "solved";

/// The completion record for a lesson step whose solution was revealed before the learner solved it.
pub(crate) const SHOWN: &str = "shown";

/// The completion record for a lesson step that was solved by a change that the step does not offer.
pub(crate) const OTHER: &str = "other";

pub(crate) const ACTS: &str = "acts";

pub(crate) const TEXT: &str = "text";

/// Returns the first word of a lesson step's completion record, such as `answer` or `run`.
pub(crate) fn kind(evidence: &str) -> &str {
    evidence.split_whitespace().next().unwrap_or_default()
}

/// Encodes actions as an `acts=…` token.
pub(crate) fn of_tape(tape: &Tape) -> String {
    let mut bytes = Vec::new();
    Codec::Compact.encode(&tape.actions(), &mut bytes);
    format!("{ACTS}={}", URL_SAFE_NO_PAD.encode(bytes))
}

/// Encodes a program as a compressed `text=…` token.
pub(crate) fn of_text(text: &str) -> String {
    format!("{TEXT}={}", URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec(text.as_bytes(), 9)))
}

/// Decodes the program source from a lesson step's completion record, if the record contains one.
pub(crate) fn program(evidence: &str) -> Option<String> {
    let text = evidence.split_whitespace().find_map(|word| word.strip_prefix(TEXT)?.strip_prefix('='))?;
    let deflated = URL_SAFE_NO_PAD.decode(text).ok()?;
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec_with_limit(&deflated, MAX_LENGTH).ok()?).ok()
}
