//! The protection that a fault can ask the nodes to apply to every message, below their programs.
//!
//! Must not depend on which faults exist.

use crate::base::{Duration, Ratio};

/// What senders and receivers do to protect their messages. The default does nothing.
///
/// The defences of all enabled faults are combined, and apply to every message between two nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Defences {
    /// How long a sender waits for an acknowledgement before it resends a message, which it does at most five
    /// times. `None` if nothing is acknowledged or resent.
    pub resend_after: Option<Duration>,
    /// Whether a receiver discards duplicates, and delivers each sender's messages in order, as TCP does. A
    /// sender then also doubles its timeout after each resend, and closes the connection when it gives up.
    pub is_ordered: bool,
    /// Whether messages carry an ideal authentication tag, so that a receiver rejects any bytes that the named
    /// sender did not send.
    pub has_tag: bool,
    /// Whether the tag also covers a counter, so that a receiver accepts no message twice, even after a crash.
    pub has_counter: bool,
    /// The probability that the fault loses an acknowledgement on each link. Acknowledgements are not packets,
    /// so [`Fault::hop`](super::Fault::hop) never sees them.
    pub acknowledgement_loss: Ratio,
}

/// The names under which a trace records the work of [`Defences`]. A run's hash covers them.
pub mod fates {
    /// The sender sent another copy of the message, because it had no acknowledgement.
    pub const RESENT: &str = "resent";
    /// The recipient acknowledged the message.
    pub const ACKNOWLEDGEMENT: &str = "acknowledgement";
    /// That acknowledgement did not reach the sender.
    pub const ACKNOWLEDGEMENT_LOST: &str = "acknowledgement lost";
    /// The recipient discarded a copy of a message that it already had.
    pub const DUPLICATE_DISCARDED: &str = "duplicate discarded";
    /// The recipient discarded the message, because it had already delivered a later one.
    pub const TOO_LATE: &str = "too late";
    /// The last resend went unacknowledged too, so the sender closed the connection.
    pub const TIMED_OUT: &str = "connection timed out";
    /// The message's connection has closed, so the message is neither resent nor delivered.
    pub const CLOSED: &str = "connection closed";
    /// The message waited at its recipient for an earlier one.
    pub const WAITS_ITS_TURN: &str = "waits its turn";
    /// A tag added this many bytes to the message.
    pub const TAG: &str = "tag";
    /// The recipient rejected a message that the named sender never sent.
    pub const BAD_TAG: &str = "bad tag";
    /// The recipient rejected an attacker's copy of a message, because its counter was old.
    pub const REPLAY_REJECTED: &str = "replay rejected";
}
