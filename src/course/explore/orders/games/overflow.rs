//! Arithmetic overflows that occur only after dozens of timeouts, as with a doubling backoff. A search stops
//! at such an overflow and reports a warning.

use lightcone_engine::base::Duration;

use super::{Games, Position};
use crate::board::MAX_MOVES;
use crate::scenes::sandbox::isolated;

/// The number of timeouts from which an arithmetic overflow is a warning rather than a failure.
const MANY_TIMEOUTS: usize = 24;
/// The number of timeouts from which an overflow is only a warning, if one of them lasted at least [`LONG`].
/// It is lower because a delay that grows tenfold overflows sooner.
const SOME_TIMEOUTS: usize = 6;
const LONG: Duration = Duration::secs(3_600);

/// A summary of the timers fired on the path to a position.
#[derive(Clone, Copy, Default)]
pub(super) struct Timeouts {
    pub(super) count: usize,
    has_long: bool,
}

/// The first arithmetic overflow that a search found too late in a run to count as a failure.
#[derive(Clone, Copy)]
pub(crate) struct Overflow {
    pub(crate) line: u32,
    pub(crate) moves: usize,
    /// The number of timeouts before the overflow, or `None` if it takes few timeouts but more moves than a
    /// game allows.
    pub(crate) timeouts: Option<usize>,
}

impl Timeouts {
    pub(super) fn with_timeout(self, length: Duration) -> Self {
        Self { count: self.count + 1, has_long: self.has_long || length >= LONG }
    }

    pub(super) fn are_many(self) -> bool {
        self.count >= if self.has_long { SOME_TIMEOUTS } else { MANY_TIMEOUTS }
    }
}

impl Games {
    pub(crate) fn overflow(&self) -> Option<Overflow> {
        self.overflow.get()
    }

    /// Marks `position` as overflowed if the last handler of `node` overflowed after many timeouts or beyond
    /// the game's move limit.
    pub(super) fn note_overflow(&self, node: usize, position: &mut Position) {
        let timeouts = position.timeouts.are_many().then_some(position.timeouts.count);
        if timeouts.is_none() && position.moves <= MAX_MOVES {
            return;
        }
        let tables = self.orders.tables.borrow();
        if let Some(line) = isolated::overflow(&tables.nodes[position.indices[node] as usize]) {
            position.has_overflowed = true;
            self.overflow.set(self.overflow().or(Some(Overflow { line, moves: position.moves, timeouts })));
        }
    }
}
