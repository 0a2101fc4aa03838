//! Programs that no lesson uses. Published links and public Rust paths depend on them, so their behaviour
//! must not change.

pub mod channel;
pub mod consumer;
pub mod gossip;
pub mod log_broker;
pub mod producer;
pub mod visitor;
pub mod voter;
