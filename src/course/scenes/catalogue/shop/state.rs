//! State that the shop's picture shows besides messages: the bank's address and the customer's timeouts.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Engine;
use lightcone_programs::shop::{ANN, BANK, label};

use super::ledger::{Ledger, fault_dial};
use super::order::Kind;
use super::switches::{FALLACIES, Flip};

/// The changes to the bank's network address since the `topology` fault was enabled. That fault moves the
/// bank periodically.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    /// The number of times that the bank has moved. Always at least one.
    pub moves: u32,
    /// The time of the bank's most recent move.
    pub moved: TrueTime,
    /// Whether the shop knows the bank's current address.
    pub is_known: bool,
}

/// Returns how often the bank has changed its network address by the time `now`, and whether the shop knows
/// the new one. `now` must be before the next simulation step. Returns `None` unless the `topology` fault is
/// moving the bank periodically.
///
/// Address changes are not recorded as events, so they are computed from the fault's schedule. Changing the
/// fault's parameters during a run shifts that schedule, which this function does not detect.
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

/// The customer's running timeout for one order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The order's number.
    pub order: u32,
    /// The time of the customer's most recent request for this order.
    pub since: TrueTime,
    /// The time at which the timeout expires.
    pub due: TrueTime,
    /// Whether the customer retries when the timeout expires, rather than giving up.
    pub is_retry: bool,
}

/// Returns the running timeout of each order that the customer is waiting for.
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
