//! Totals of the resources that messages consumed, computed from the trace's fate entries.
//!
//! Faults record each amount in the trace, so a total is simply a sum over it. Must not depend on which
//! faults record what.

use std::collections::BTreeMap;

use lightcone_engine::base::{LinkId, NodeId};
use lightcone_engine::sim::{FateEntry, FateUnit, Trace};

/// The node or link at which a resource was consumed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Holder {
    /// A node's processor.
    Node(NodeId),
    /// A network link.
    Link(LinkId),
}

/// A kind of measurement, as `(effect name, unit)`.
pub type Kind<'a> = (&'a str, FateUnit);

/// Total resource consumption, by location and kind of measurement.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Meters<'a> {
    totals: BTreeMap<(Holder, &'a str, FateUnit), u64>,
}

impl<'a> Meters<'a> {
    /// Sums the resource usage that `fault` recorded in the trace, per node or link and per kind of
    /// measurement.
    ///
    /// The sum is meaningless for gauges such as queue depth, which do not measure consumption.
    pub fn of(trace: &'a Trace, fault: &str) -> Self {
        let mut totals = BTreeMap::new();
        for entry in trace.fates().filter(|entry| entry.fault == fault && entry.unit != FateUnit::None) {
            let total: &mut u64 =
                totals.entry((holder(trace, &entry), entry.effect, entry.unit)).or_default();
            *total = total.saturating_add(entry.size);
        }
        Self { totals }
    }

    /// Returns the total of one kind of measurement at a node or link.
    pub fn at(&self, holder: Holder, (effect, unit): Kind<'_>) -> u64 {
        self.totals.get(&(holder, effect, unit)).copied().unwrap_or(0)
    }

    /// Returns the total of one kind of measurement over all nodes and links.
    pub fn total(&self, (effect, unit): Kind<'_>) -> u64 {
        let all = self.totals.iter().filter(|((_, e, u), _)| (*e, *u) == (effect, unit));
        all.fold(0, |sum, (_, size)| sum.saturating_add(*size))
    }

    /// Iterates over all totals, sorted by location and then by effect name.
    pub fn iter(&self) -> impl Iterator<Item = (Holder, Kind<'a>, u64)> + '_ {
        self.totals.iter().map(|((holder, effect, unit), size)| (*holder, (*effect, *unit), *size))
    }
}

/// Returns the link or node responsible for `entry`, a record of something that happened to a message.
///
/// If the entry names no link, its time decides, since every hop takes time. An entry made at the instant of
/// the send belongs to the sender, and any other to the receiver.
pub fn holder(trace: &Trace, entry: &FateEntry<'_>) -> Holder {
    if let Some(link) = entry.link {
        return Holder::Link(link);
    }
    let sent = trace.sent(entry.message).map(|event| trace.at(event));
    match sent == Some(entry.at) {
        true => Holder::Node(trace.sender(entry.message)),
        false => Holder::Node(trace.receiver(entry.message)),
    }
}
