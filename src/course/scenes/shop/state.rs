//! What a picture of the shop shows beside messages: the bank's address, and Ann's timeouts.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Engine;
use lightcone_programs::shop::{ANN, BANK, label};

use super::ledger::{Ledger, fault_dial};
use super::order::Kind;
use super::switches::{FALLACIES, Flip};

/// The bank's moves since the topology began to change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    /// How many there were: at least one.
    pub moves: u32,
    /// When the last one was.
    pub moved: TrueTime,
    /// Whether the shop has the new address.
    pub is_known: bool,
}

/// The bank's address at an instant before the next turn; `None` unless it moves regularly.
///
/// A move is no event, so this follows the fault's schedule. Turning its dials in mid-run shifts that schedule unnoticed.
pub fn bank_address(engine: &Engine, ledger: &Ledger, now: TrueTime) -> Option<Address> {
    let dial = |id| fault_dial(engine, "topology", id);
    if dial("mover")? != u64::from(BANK.0) + 1 {
        return None;
    }
    let flip = ledger
        .flips()
        .iter()
        .rfind(|(_, flip)| matches!(flip, Flip::Fault(fault, true) if FALLACIES[*fault] == "topology"));
    let first = flip.map_or(TrueTime::ZERO, |(at, _)| *at) + Duration::MICROSECOND;
    let period = dial("every")? + dial("handover")?;
    let earlier = now.since(first).0 / period;
    let moved = first + Duration(earlier * period);
    let is_known = ledger.looked_up >= moved || now >= moved + Duration(dial("ttl")?);
    Some(Address { moves: earlier as u32 + 1, moved, is_known })
}

/// A running timer of Ann's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The order's number.
    pub order: u32,
    /// When she last asked for it.
    pub since: TrueTime,
    /// When the timer runs out.
    pub due: TrueTime,
    /// Whether she then retries; otherwise she gives up.
    pub is_retry: bool,
}

/// One for each order that Ann waits for.
pub fn waits(engine: &Engine, ledger: &Ledger) -> Vec<Wait> {
    let trace = engine.trace();
    let wait = |(timer, number, left): (&str, u32, Duration)| {
        let order = ledger.orders().iter().rfind(|order| order.number == number)?;
        let (buy, _) = ledger.parcels(order).rfind(|(_, parcel)| parcel.kind == Kind::Buy)?;
        Some(Wait {
            order: number,
            since: trace.at(trace.sent(buy)?),
            due: engine.now() + left,
            is_retry: timer == label::TIMEOUT,
        })
    };
    engine.timers(ANN).filter_map(wait).collect()
}
