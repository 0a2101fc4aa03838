//! The names under which a trace records what happened to a message, and who did it. A run's hash covers
//! them, so they must not change.

/// A link lost the message.
pub const LOSS: &str = "loss";
/// A link corrupted a bit of the message.
pub const FLIP: &str = "flip";
/// The message waited for a busy link.
pub const QUEUED: &str = "queued";
/// An attacker altered the message.
pub const TAMPERED: &str = "tampered";
/// The message was sent to an address that its recipient had left.
pub const STALE_ADDRESS: &str = "stale address";
/// A firewall rejected the type of the message.
pub const FILTERED: &str = "filtered";
/// A firewall's rate limit rejected the message.
pub const RATE_LIMIT: &str = "rate limit";

// The defences record these names: see `defences.rs`.

/// The message had priority, and overtook this many bytes of other traffic.
pub const OVERTOOK: &str = "overtook";
/// The sender looked up the recipient's address before it resent the message. Recorded once for each lookup.
pub const LOOKUP_STARTED: &str = "lookup started";
/// That lookup replaced a stale address.
pub const NEW_ADDRESS: &str = "new address";
/// The message waited for a lookup. Several messages can wait for the same one.
pub const LOOKUP: &str = "lookup";
/// The message was the first that a rule rejected, so the rule's administrator was asked to lift it.
pub const ASKED: &str = "administrator asked";
/// The message passed only because an administrator had lifted a rule.
pub const RULE_LIFTED: &str = "rule lifted";
/// The message made its sender and recipient negotiate a format. Recorded once for each pair of nodes.
pub const HANDSHAKE_STARTED: &str = "handshake started";
/// The message waited for a handshake. Several messages can wait for the same one.
pub const HANDSHAKE: &str = "handshake";

// The engine records the remaining names itself.

pub use lightcone_engine::sim::defence_fates::*;

/// The message was duplicated.
pub const COPY: &str = "copy";
/// An attacker sent the message under another node's name.
pub const POSES_AS: &str = "poses as";
/// The recipient could not decode the message.
pub const GARBLED: &str = "garbled";
/// The message used processor time at its sender or recipient.
pub const PROCESSOR: &str = "processor";
/// The message waited for the processor of its sender or recipient.
pub const RUN_QUEUE: &str = "run queue";
/// A partition stopped the message. This is the effect if a fault made the partition, and otherwise the cause.
pub const PARTITION: &str = "partition";
/// A cut link stopped the message. It is recorded in the same way as [`PARTITION`].
pub const CUT: &str = "cut";
/// The cause of losing a message whose recipient was down.
pub const CRASH: &str = "crash";
/// The cause of an effect that belongs to no fault.
pub const NETWORK: &str = "network";
/// The cause of an effect that the user requested.
pub const HAND: &str = "hand";
