//! A buyer, a shop and a bank with eight defences, each of which can be switched in mid-run.
//!
//! # What it does
//! The buyer orders a download. The shop has the bank check her card, then charge it, and sends the goods. The buyer may retry
//! and back off. The shop may batch both calls, mark charges as idempotent, sign its calls, compress the goods, look the bank's
//! address up after a silence, and negotiate a format.
//!
//! # The assumption it breaks
//! None by itself. Without defences it takes all eight of the fallacies for granted.
//!
//! # What to look for
//! Each defence's limit. A retry repeats the charge. A key stops a replay and no forgery, a signature a forgery and no replay.
//! A lookup comes too late for the call that prompted it.
//!
//! # Sources
//! P. Helland, *Idempotence Is Not a Medical Condition* (2012). RFC 2104 for the signature, an HMAC.

mod agenda;
mod bank;
mod buyer;
mod policy;
mod seller;
mod wire;

use lightcone_engine::base::{Duration, NodeId};

use crate::ProgramEntry;
pub use bank::Bank;
pub use buyer::Buyer;
pub use policy::{Defence, Policy};
pub use seller::Seller;
pub use wire::{Attempt, Body, Message};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "shop",
    title: "Shop",
    effect: "buys, charges and ships, with a defence against each fallacy",
    doc: lightcone_engine::module_doc!("shop.rs"),
};

/// The buyer.
pub const ANN: NodeId = NodeId(0);
/// The seller.
pub const SHOP: NodeId = NodeId(1);
/// The bank.
pub const BANK: NodeId = NodeId(2);

/// How long shop and bank take before they act on a message.
pub const THINK: Duration = Duration::millis(220);

/// The labels of events. Their number is the order's, where the node knows it.
pub mod label {
    /// The script's order to buy, and the buyer's message.
    pub const BUY: &str = "buy";
    /// The buyer has got the goods.
    pub const HAS: &str = "has";
    /// The timer of a retry, and the order that sets its length in nanoseconds.
    pub const TIMEOUT: &str = "timeout";
    /// The buyer waits no longer.
    pub const GAVE_UP: &str = "gave up";
    /// The bank has taken the money.
    pub const CHARGED: &str = "charged";
    /// The bank has recognised an idempotency key.
    pub const SEEN_BEFORE: &str = "seen before";
    /// The bank has refused a call.
    pub const BAD_SIGNATURE: &str = "bad signature";
    /// A message was in a format that its receiver does not read.
    pub const UNREADABLE: &str = "can't read it";
    /// The shop has looked the bank's address up.
    pub const LOOK_UP: &str = "look up";
    /// The shop has taken on the bank's format.
    pub const NEW_FORMAT: &str = "new format";
}
