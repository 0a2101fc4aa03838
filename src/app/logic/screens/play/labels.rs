//! The names of the playground's switches and outcomes.

use lightcone_course::scenes::shop::{Defence, FALLACIES, Flip, OrderStatus};
use lightcone_engine::base::Duration;
use lightcone_words::say;

use crate::state::titles;

/// Returns the wording of the fallacy with index `fault`.
pub fn assumption(fault: usize) -> &'static str {
    lightcone_faults::find(FALLACIES[fault]).map_or("", titles::fault)
}

/// Returns a defence's name and a description of its effect.
pub fn defence(defence: Defence) -> (&'static str, &'static str) {
    match defence {
        Defence::Retry => (say!("playground.defence.retry"), say!("playground.defence.retry.effect")),
        Defence::Key => (say!("playground.defence.key"), say!("playground.defence.key.effect")),
        Defence::Backoff => (say!("playground.defence.backoff"), say!("playground.defence.backoff.effect")),
        Defence::Batch => (say!("playground.defence.batch"), say!("playground.defence.batch.effect")),
        Defence::Compress => {
            (say!("playground.defence.compress"), say!("playground.defence.compress.effect"))
        }
        Defence::Sign => (say!("playground.defence.sign"), say!("playground.defence.sign.effect")),
        Defence::Lookup => (say!("playground.defence.lookup"), say!("playground.defence.lookup.effect")),
        Defence::Negotiate => {
            (say!("playground.defence.negotiate"), say!("playground.defence.negotiate.effect"))
        }
    }
}

/// Returns the display name of an order's outcome.
pub fn outcome(outcome: OrderStatus) -> &'static str {
    match outcome {
        OrderStatus::Open => say!("playground.outcome.under-way"),
        OrderStatus::OnTime => say!("playground.outcome.on-time"),
        OrderStatus::Late => say!("playground.outcome.late"),
        OrderStatus::Unserved => say!("playground.outcome.not-served"),
        OrderStatus::NoGoods => say!("playground.outcome.paid-no-goods"),
        OrderStatus::PaidTwice => say!("playground.outcome.paid-twice"),
    }
}

/// Formats a duration in seconds with one decimal place.
pub fn seconds(time: Duration) -> String {
    let tenths = (time.0 + 50_000_000) / 100_000_000;
    say!("playground.seconds", whole = tenths / 10, tenths = tenths % 10)
}

/// Returns the short name of the fault with this index.
pub(super) fn fault(fault: usize) -> &'static str {
    let faults = [
        say!("playground.fault.loss"),
        say!("playground.fault.latency"),
        say!("playground.fault.narrow-link"),
        say!("playground.fault.attacker"),
        say!("playground.fault.moves"),
        say!("playground.fault.firewall"),
        say!("playground.fault.cost"),
        say!("playground.fault.new-format"),
    ];
    faults[fault]
}

/// Returns a short label for a switch change, such as "+ Retry".
pub(super) fn flip(flip: Flip) -> String {
    let (name, is_added) = match flip {
        Flip::Fault(place, is_broken) => (fault(place), is_broken),
        Flip::Defence(flipped, is_on) => (defence(flipped).0, is_on),
        Flip::Timeout(timeout) => return seconds(timeout),
    };
    format!("{} {name}", if is_added { '+' } else { '−' })
}
