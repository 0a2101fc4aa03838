//! An overflow that only dozens of timeouts reach, as of a wait that doubles. A search stops there, and remarks on it.

use lightcone_engine::base::Duration;

use super::{Games, Position};
use crate::board::MAX_MOVES;
use crate::scenes::sandbox::isolated;

/// An overflow after so many timeouts is a remark.
const MANY_TIMEOUTS: usize = 24;
/// So is one after this many, if one of them was [`LONG`]: a wait that grows tenfold overflows sooner.
const SOME_TIMEOUTS: usize = 6;
const LONG: Duration = Duration::secs(3_600);

/// The timeouts on the way to a position.
#[derive(Clone, Copy, Default)]
pub(super) struct Timeouts {
    pub(super) count: usize,
    has_long: bool,
}

/// The first such overflow that a search has seen.
#[derive(Clone, Copy)]
pub(crate) struct Overflow {
    pub(crate) line: u32,
    pub(crate) moves: usize,
    /// `None` if it takes few timeouts, but more moves than a game has.
    pub(crate) timeouts: Option<usize>,
}

impl Timeouts {
    pub(super) fn and(self, length: Duration) -> Self {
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

    /// Marks a position if the node's last handler has overflowed that late.
    pub(super) fn note_overflow(&self, node: usize, position: &mut Position) {
        let timeouts = position.timeouts.are_many().then_some(position.timeouts.count);
        if timeouts.is_none() && position.moves <= MAX_MOVES {
            return;
        }
        let tables = self.orders.tables.borrow();
        if let Some(line) = isolated::overflow(&tables.nodes[position.places[node] as usize]) {
            position.has_overflowed = true;
            self.overflow.set(self.overflow().or(Some(Overflow { line, moves: position.moves, timeouts })));
        }
    }
}
