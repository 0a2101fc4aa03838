//! Keys that identify an event's action across two runs, and the matching of events by these keys.
//!
//! Must not depend on what a match implies.

use std::collections::BTreeMap;

use lightcone_engine::base::{EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};

use crate::dots::is_same_instant;

/// The key by which events are matched across runs: `(kind, label text, number in the label, message)`. The
/// text is an index in [`LabelInterner`]. The message is given as `(sender, receiver, sequence number)`.
pub(super) type EventKey = (EventKind, u32, Option<u32>, Option<(NodeId, NodeId, u32)>);

/// Events of one node, each with its matching key and its time, which is zero if times are ignored.
pub(super) type KeyedEvents = Vec<(EventKey, TrueTime, EventId)>;

/// The attribute that distinguishes repetitions of an action, besides their order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Matching {
    /// The sequence number of the event's message, if it has one.
    #[default]
    Sequence,
    /// The time of the event.
    Time,
}

/// Hashes the key by which an event is matched across runs.
pub(super) fn hash_key((kind, word, number, message): &EventKey) -> usize {
    // Multiplying by 2^64 divided by the golden ratio spreads nearby values (Knuth 1973, section 6.4).
    let mix = |hash: u64, part: u64| (hash ^ part).wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(29);
    let ends = message.map_or(0, |(from, to, _)| u64::from(from.0) << 32 | u64::from(to.0) << 16);
    let head = ends | *kind as u64;
    let nth = message.map_or(0, |(_, _, nth)| u64::from(nth));
    let label = u64::from(*word) << 32 | u64::from(number.unwrap_or(0));
    mix(mix(mix(0, head), nth), label) as usize
}

/// Calls `visit` for each pair of simultaneous events with equal keys, one from each list. The nth such
/// event in `ours` is paired with the nth in `theirs`.
pub(super) fn pair(
    ours: &mut KeyedEvents,
    theirs: &mut KeyedEvents,
    mut visit: impl FnMut(EventId, EventId),
) {
    ours.order();
    theirs.order();
    let (mut ours, mut theirs) = (ours.as_slice(), theirs.as_slice());
    while let ([one, our_rest @ ..], [other, their_rest @ ..]) = (ours, theirs) {
        if one.0 == other.0 && is_same_instant(one.1, other.1) {
            visit(one.2, other.2);
            (ours, theirs) = (our_rest, their_rest);
        } else if one < other {
            ours = our_rest;
        } else {
            theirs = their_rest;
        }
    }
}

/// A string interner for the event labels of two compared runs. Equal texts get the same integer ID.
#[derive(Clone, Debug, Default)]
pub(super) struct LabelInterner {
    numbers: BTreeMap<String, u32>,
    /// The most recently interned text and its number, cached because consecutive events often share a label.
    last: Option<(String, u32)>,
    /// Whether to compare each label as one string, rather than as a text and a number. Set if either run is
    /// an imported log, where the two parts are not separate.
    is_whole: bool,
    matching: Matching,
}

impl LabelInterner {
    pub(super) fn of(left: &Trace, right: &Trace, matching: Matching) -> Self {
        Self { is_whole: left.is_of_log() || right.is_of_log(), matching, ..Self::default() }
    }

    /// Returns the key and the time by which `event` is matched across runs. `place` maps the node IDs of
    /// `trace` to those of the left run.
    pub(super) fn act(&mut self, trace: &Trace, event: EventId, place: &[NodeId]) -> (EventKey, TrueTime) {
        let is_timed = self.matching == Matching::Time;
        let message = trace.message(event).map(|message| {
            let at = |node: NodeId| place[node.index()];
            (
                at(trace.sender(message)),
                at(trace.receiver(message)),
                if is_timed { 0 } else { trace.nth(message) },
            )
        });
        let (word, number) = self.label(trace, event);
        ((trace.kind(event), word, number, message), if is_timed { trace.at(event) } else { TrueTime::ZERO })
    }

    fn label(&mut self, trace: &Trace, event: EventId) -> (u32, Option<u32>) {
        if self.is_whole {
            return (self.number(trace.label(event)), None);
        }
        let word = trace.label_word(event);
        let number = match &self.last {
            Some((last, number)) if last == word => *number,
            _ => {
                let number = self.number(word.to_owned());
                self.last = Some((word.to_owned(), number));
                number
            }
        };
        (number, trace.label_number(event))
    }

    fn number(&mut self, word: String) -> u32 {
        let next = self.numbers.len() as u32;
        *self.numbers.entry(word).or_insert(next)
    }
}
