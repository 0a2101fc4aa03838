//! Handles logs that print each event's clock before and after it, as in `[0,1] -> [1,2]`.
//!
//! The earlier clocks form a consistent log too, but a wrong one. A line with a single clock, such as a closing
//! `done [1,2]`, is no event if it only restates a result. Must not depend on which word names the host.

use std::collections::BTreeSet;

use super::line::{Clock, Line};
use super::way::ClockLine;
use crate::graph::links::Name;

/// The layout of a log's pairs of clocks, and the results that it has printed so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Transitions {
    /// Whether the event's own clock is the last one in its line, and not the first.
    pub(super) is_last: bool,
    results: BTreeSet<i64>,
}

impl Transitions {
    /// Returns the layout of `sample`, if most of its events print a clock that continues from an earlier one.
    pub(super) fn of(sample: &[ClockLine<'_>]) -> Option<Self> {
        let total = |clock: &Clock<'_>| clock.counts.iter().map(|&count| u64::from(count)).sum::<u64>();
        let pairs = Vec::from_iter(sample.iter().filter_map(|it| ends(&it.line)));
        let rising = pairs.iter().filter(|(first, last)| total(first) < total(last)).count();
        let layout = Self { is_last: rising * 2 >= pairs.len(), results: BTreeSet::new() };

        let mut seen = layout.clone();
        let events = sample.iter().filter(|it| !seen.restates(&it.line)).count();
        let continues = |&&(first, last): &&(&Clock<'_>, &Clock<'_>)| {
            let (before, after) = if layout.is_last { (first, last) } else { (last, first) };
            total(before) < total(after) && (total(before) == 0 || seen.results.contains(&key(before)))
        };
        (pairs.iter().filter(continues).count() * 2 > events).then_some(layout)
    }

    /// Returns whether `line` has no pair of clocks, and only repeats the result of an earlier pair. Must see the
    /// lines in order.
    pub(super) fn restates(&mut self, line: &Line<'_>) -> bool {
        let Some((first, last)) = ends(line) else {
            let is_initial = |clock: &Clock<'_>| clock.counts.iter().all(|&count| count == 0);
            return line.clocks.iter().any(|clock| is_initial(clock) || self.results.contains(&key(clock)));
        };
        self.results.insert(key(if self.is_last { last } else { first }));
        false
    }
}

/// Returns the first and the last clock of a line, if it has several in the same notation.
fn ends<'l, 'a>(line: &'l Line<'a>) -> Option<(&'l Clock<'a>, &'l Clock<'a>)> {
    let [first, .., last] = &line.clocks[..] else { return None };
    ((first.list_len > 0) == (last.list_len > 0)).then_some((first, last))
}

/// Hashes a clock, regardless of the order of its entries and of those that are zero.
fn key(clock: &Clock<'_>) -> i64 {
    let hash = |(name, &count): (&String, &u32)| Name::of(&[name]).hash().wrapping_mul(count.into());
    clock.names.iter().zip(&clock.counts).map(hash).fold(0, i64::wrapping_add)
}
