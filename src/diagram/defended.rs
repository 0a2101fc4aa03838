//! Reads what the defences did to a message, and decides which of its copies a picture shows.
//!
//! Drawing every copy would bury the protocol. A picture shows the first loss, and the copies that reach the program.
//! Only those have dots, so timestamps still follow from the arrows. Must not depend on the layout.

use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::defence_fates as fates;
use lightcone_engine::sim::{FateEntry, MessageState, Outcome, SpanKind, Trace};
use lightcone_words::say;

/// The number of earlier messages that are searched for one that holds up another.
const MAX_LOOKED_AT: usize = 200;

/// Why a receiver kept a copy of a message from its program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// The named sender never sent these bytes.
    BadTag,
    /// An attacker repeated a message that the receiver already had.
    Replay,
    /// The receiver already had another copy.
    Duplicate,
    /// The receiver had already delivered a later message.
    TooLate,
}

impl Rejection {
    /// Returns the rejection that `entry` records, if any.
    pub fn of(entry: &FateEntry<'_>) -> Option<Self> {
        match entry.effect {
            fates::BAD_TAG => Some(Self::BadTag),
            fates::REPLAY_REJECTED => Some(Self::Replay),
            fates::DUPLICATE_DISCARDED => Some(Self::Duplicate),
            fates::TOO_LATE => Some(Self::TooLate),
            _ => None,
        }
    }

    /// Returns the rejection at which an arrow of `message` ends, if any.
    pub fn drawn(trace: &Trace, message: MessageId) -> Option<Self> {
        trace.fate(message).iter().filter(|entry| is_drawn(trace, entry)).find_map(Self::of)
    }

    /// Returns the translated reason, such as `bad tag`.
    pub fn reason(self) -> &'static str {
        match self {
            Self::BadTag => say!("rejection.bad-tag"),
            Self::Replay => say!("rejection.replay"),
            Self::Duplicate => say!("arrow.copy-label"),
            Self::TooLate => say!("rejection.too-late"),
        }
    }
}

/// Returns whether `message` will never be delivered, because its connection has closed.
pub fn is_cut_off(trace: &Trace, message: MessageId) -> bool {
    trace.first_arrival(message).is_none()
        && trace.fate(message).iter().any(|entry| [fates::CLOSED, fates::TIMED_OUT].contains(&entry.effect))
}

/// Returns how often `message` has been resent.
pub fn resends(trace: &Trace, message: MessageId) -> usize {
    trace.fate(message).iter().filter(|entry| entry.effect == fates::RESENT).count()
}

/// Returns which resend of `message` made `copy`, counted from 1, or `None` if that copy is no resend.
pub fn resend_number(trace: &Trace, message: MessageId, copy: u16) -> Option<usize> {
    if copy == 0 {
        return None;
    }
    let mut resent = trace.fate(message).into_iter().filter(|entry| entry.effect == fates::RESENT);
    resent.position(|entry| entry.copy == copy).map(|index| index + 1)
}

/// Returns `resent` or `resent ×3`, if `copy` is a resend.
pub fn resend_label(trace: &Trace, message: MessageId, copy: u16) -> Option<String> {
    resend_number(trace, message, copy).map(times_resent)
}

pub(crate) fn times_resent(n: usize) -> String {
    if n == 1 { say!("arrow.resent-label").to_owned() } else { say!("arrow.resent-times", n) }
}

/// Returns whether `event` receives a resent copy of its message.
pub fn receives_resend(trace: &Trace, event: EventId) -> bool {
    trace.message(event).is_some_and(|it| resend_number(trace, it, trace.received_copy(event)).is_some())
}

/// Returns whether `entry` is a loss that a picture marks with a cross.
///
/// A lost resend or a discarded duplicate is marked only if its message would otherwise have no arrow.
pub fn is_drawn(trace: &Trace, entry: &FateEntry<'_>) -> bool {
    let message = entry.message;
    if entry.outcome != Outcome::Lost {
        return false;
    }
    if entry.effect != fates::DUPLICATE_DISCARDED && resend_number(trace, message, entry.copy).is_none() {
        return true;
    }
    let losses = Vec::from_iter(trace.fate(message).into_iter().filter(|it| it.outcome == Outcome::Lost));
    let is_plain = |it: &FateEntry<'_>| it.copy == 0 && it.effect != fates::DUPLICATE_DISCARDED;
    trace.state(message) == MessageState::Lost
        && losses.first() == Some(entry)
        && !losses.iter().any(is_plain)
}

/// Returns the first copy of `message` that its receiver acknowledged, if any.
pub(crate) fn acknowledged_copy(trace: &Trace, message: MessageId) -> Option<u16> {
    trace.fate(message).iter().find(|entry| entry.effect == fates::ACKNOWLEDGEMENT).map(|entry| entry.copy)
}

/// Returns whether `message`, which waits at its receiver, does so because an earlier one is missing.
pub(crate) fn waits_its_turn(trace: &Trace, message: MessageId) -> bool {
    let ends = |it| (trace.sender(it), trace.receiver(it));
    let is_missing = |it| {
        trace.first_arrival(it).is_none() && acknowledged_copy(trace, it).is_none() && !is_cut_off(trace, it)
    };
    let mut earlier = (0..message.0).rev().take(MAX_LOOKED_AT).map(MessageId);
    let mut pauses = trace.spans().filter(|span| span.kind == SpanKind::Pause && span.to.is_none());
    acknowledged_copy(trace, message).is_some()
        && !pauses.any(|span| span.nodes.contains(&trace.receiver(message)))
        && earlier.any(|it| ends(it) == ends(message) && is_missing(it))
}
