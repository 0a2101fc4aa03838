//! Decodes the payload that a program actually received, regardless of who sent it.
//!
//! Labels, by contrast, show what the sender intended. Must not depend on any message type.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Incoming, Trace};
use serde::de::DeserializeOwned;

/// Decodes the message received at `event`. Returns `None` if the receiving program could not have decoded
/// it.
pub(super) fn received_message<M: DeserializeOwned>(trace: &Trace, event: EventId) -> Option<M> {
    let message = trace.message(event)?;
    if trace.fate(message).iter().any(|entry| entry.effect == "garbled") {
        return None;
    }
    Incoming::new(trace.received_payload(event)?, trace.codec(message)).read()
}
