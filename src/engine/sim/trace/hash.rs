//! The trace hash, which shows whether two runs are identical.
//!
//! It is SHA-256 over canonical little-endian rows:
//!
//! - each event's true time, node, kind, clock readings, causes and message;
//! - each message's endpoints, sequence number, send event and payload;
//! - each fate entry, with its fault and effect identified by stable names.
//!
//! Labels and catalogue order are never hashed. Must not depend on what a row means.

use std::fmt;

use sha2::{Digest, Sha256};

use super::{EndFailure, NONE, Trace, link_number};

/// The hash of a trace, shown as lower-case hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TraceHash([u8; 32]);

impl TraceHash {
    /// Returns the first eight hexadecimal digits, which are enough to notice that a run has changed.
    pub fn short(&self) -> String {
        self.to_string()[..8].to_owned()
    }
}

impl fmt::Display for TraceHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

pub(super) fn of(trace: &Trace) -> TraceHash {
    let mut hasher = Sha256::new();
    let mut row = Vec::with_capacity(64);
    for event in trace.events() {
        row.clear();
        let at = trace.at(event);
        let (node, wall, monotonic, previous) = match trace.end_failure.filter(|it| it.event == event) {
            Some(EndFailure { hashed_at: node, .. }) => (
                node,
                trace.readings.wall(event, node, at),
                trace.readings.monotonic(event, node, at),
                trace.events().rev().find(|&other| other < event && trace.node(other) == node),
            ),
            None => (trace.node(event), trace.wall(event), trace.monotonic(event), trace.previous(event)),
        };
        row.extend(at.0.to_le_bytes());
        row.extend(node.0.to_le_bytes());
        row.push(trace.kind(event) as u8);
        row.extend(wall.0.to_le_bytes());
        row.extend(monotonic.0.to_le_bytes());
        row.extend(previous.map_or(NONE, |cause| cause.0).to_le_bytes());
        row.extend(trace.cause_elsewhere(event).map_or(NONE, |cause| cause.0).to_le_bytes());
        row.extend(trace.message(event).map_or(NONE, |message| message.0).to_le_bytes());
        row.extend(trace.received_copy(event).to_le_bytes());
        if trace.received_copy(event) > 0 || trace.copy_of(event).is_some() {
            row.extend(trace.received_payload(event).unwrap_or_default());
        }
        hasher.update(&row);
    }
    for message in trace.message_ids() {
        row.clear();
        row.extend(trace.sender(message).0.to_le_bytes());
        row.extend(trace.receiver(message).0.to_le_bytes());
        row.extend(trace.nth(message).to_le_bytes());
        row.extend(trace.sent(message).map_or(NONE, |event| event.0).to_le_bytes());
        row.extend((trace.payload(message).len() as u32).to_le_bytes());
        row.extend(trace.payload(message));
        hasher.update(&row);
    }
    for entry in trace.fates() {
        row.clear();
        row.extend(entry.message.0.to_le_bytes());
        for word in [entry.fault, entry.effect, entry.unit.name()] {
            row.push(word.len() as u8);
            row.extend(word.as_bytes());
        }
        row.extend(entry.size.to_le_bytes());
        row.extend(entry.at.0.to_le_bytes());
        row.extend(entry.copy.to_le_bytes());
        row.extend(entry.hop.to_le_bytes());
        row.extend(link_number(entry.link).to_le_bytes());
        row.push(entry.outcome as u8);
        hasher.update(&row);
    }
    TraceHash(hasher.finalize().into())
}
