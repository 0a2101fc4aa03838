//! A plausible clock: a vector clock whose nodes share a few entries.
//!
//! A vector stamp has an entry for each node, and messages grow with the nodes. This one always has four.
//!
//! # What it does
//! The nodes share four numbers: the first node, the fifth and the ninth the first of them, and so on. At every event a
//! node adds one to its number. Every message carries all four, and the receiver takes the larger of each pair before it
//! adds. So **a cause always has a smaller stamp than its effect**, and where two stamps are each larger somewhere, the events
//! are concurrent for certain.
//!
//! # What it can't tell
//! Whether a smaller stamp belongs to a cause. Of two nodes that share a number each seems to know what the other did.
//! With four nodes or fewer nothing is shared, and it is a vector clock.
//!
//! # What to look for
//! Choose it in a scene with more than four nodes, and try all clocks on the run: it gets no arrow wrong, and invents some
//! that are not there. The more nodes, the more of them.
//!
//! # Sources
//! Francisco J. Torres-Rojas and Mustaque Ahamad, "Plausible Clocks: Constant Size Logical Clocks for Distributed
//! Systems", Distributed Computing 12(4), 1999: the R-entries vector clock.

use lightcone_words::say;

use super::{ClockEntry, Guarantee, Heard, OWN_ENTRIES, OwnStamp, Reads, vector};

/// The catalogue's line.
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

/// The stamp of an event.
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
    fn nodes_that_share_a_counter_seem_to_know_each_other() {
        let [first, second] = [next(0, OwnStamp::default(), &[]), next(1, OwnStamp::default(), &[])];
        assert_eq!(vector::compare(&first, &second), CausalOrder::Concurrent);
        let heard = next(2, OwnStamp::default(), &[first, second]);
        assert_eq!(heard, [1, 1, 1, 0]);
        // The fifth node has heard of nobody, and its second event seems to come after the first node's first.
        let fifth = next(4, next(4, OwnStamp::default(), &[]), &[]);
        assert_eq!(vector::compare(&first, &fifth), CausalOrder::Before);
    }
}
