//! A plausible clock: a vector clock in which several nodes share each entry.
//!
//! A vector timestamp has one entry per node, so messages grow with the system. This clock always has four
//! entries.
//!
//! # What it does
//! The nodes share four counters: the first, fifth and ninth nodes use the first counter, and so on. At every
//! event, a node increments its counter. Every message carries all four, and the receiver takes the entrywise
//! maximum before it increments. So **a cause always has a smaller timestamp than its effect**. If each of
//! two timestamps is larger in some entry, the events are certainly concurrent.
//!
//! # What it can't tell
//! Whether a smaller timestamp belongs to a cause. Two nodes that share a counter appear to know of each
//! other's events. With four nodes or fewer, no counter is shared, and this is an ordinary vector clock.
//!
//! # What to look for
//! Choose this clock in a scene with more than four nodes, and compare all clocks on the run. It gets every
//! real dependency right, but also reports false ones. The more nodes there are, the more false dependencies
//! it reports.
//!
//! # Sources
//! Francisco J. Torres-Rojas and Mustaque Ahamad, "Plausible Clocks: Constant Size Logical Clocks for
//! Distributed Systems", Distributed Computing 12(4), 1999: the R-entries vector clock.

use lightcone_words::say;

use super::{ClockEntry, Guarantee, Heard, OWN_ENTRIES, OwnStamp, Reads, vector};

/// The catalogue entry of the plausible clock.
pub(super) const ENTRY: ClockEntry = ClockEntry {
    id: "plausible",
    title: say!("clock.plausible"),
    line: say!("clock.plausible.line"),
    doc: crate::module_doc!("plausible.rs"),
    guarantee: Guarantee::CausesComeFirst,
    reads: Reads::Events,
    rule: Some(stamp),
    label: |stamps| stamps.own("plausible").map(|entry| entry.to_string()).join("·"),
    order: |one, other| vector::compare(&one.own("plausible"), &other.own("plausible")),
};

/// Computes the plausible clock's timestamp for an event.
#[expect(clippy::needless_pass_by_value, reason = "the form of every rule")]
fn stamp(heard: Heard<'_>) -> OwnStamp {
    let mut stamp = heard.before;
    heard.received.for_each(|received| vector::raise(&mut stamp, &received));
    let own = &mut stamp[heard.node.index() % OWN_ENTRIES];
    *own = own.saturating_add(1);
    stamp
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{NodeId, WallReading};
    use crate::clocks::CausalOrder;

    fn next(node: u16, before: OwnStamp, received: &[OwnStamp]) -> OwnStamp {
        let received = &mut received.iter().copied();
        stamp(Heard { node: NodeId(node), wall: WallReading(0), before, received })
    }

    #[test]
    fn shared_counter_creates_false_causal_dependencies() {
        let [first, second] = [next(0, OwnStamp::default(), &[]), next(1, OwnStamp::default(), &[])];
        assert_eq!(vector::compare(&first, &second), CausalOrder::Concurrent);
        let heard = next(2, OwnStamp::default(), &[first, second]);
        assert_eq!(heard, [1, 1, 1, 0]);
        // The fifth node has received nothing, yet its second event appears to follow the first node's event.
        let fifth = next(4, next(4, OwnStamp::default(), &[]), &[]);
        assert_eq!(vector::compare(&first, &fifth), CausalOrder::Before);
    }
}
