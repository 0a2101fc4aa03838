//! Probes long series of consecutive timeouts, as in "retry twenty times, then give up", which a limit on
//! timers would hide.
//!
//! Messages that were already in flight are delayed for the whole series. The probe can find a failure, but
//! cannot prove that there is none.

use std::collections::BTreeSet;

use super::{Choice, Ending, Games, Item, Position, Timing, digest, link};
use crate::board::MoveKind;
use crate::explore::search::Digests;

/// A series of consecutive timeouts is cut off once it has visited more than this many distinct combinations
/// of node states.
const MAX_CHANGES: usize = 110;
/// The number of distinct states that a series of timeouts must visit before the rest of the run is worth
/// simulating. The exhaustive search already covers shorter series.
const MIN_CHANGES: usize = 3;
/// The maximum number of moves in one series of timeouts.
const MAX_LENGTH: usize = 600;
/// The maximum number of messages in flight during a series of timeouts.
const MAX_WAITING: usize = 350;

/// The maximum total number of moves in all timeout series of one search.
const MAX_MOVES: usize = 200_000;
/// The total budget, in moves, for simulating how runs end after a series of consecutive timeouts.
const MAX_FOLLOWED: usize = 100_000;

/// Selects which messages sent during a series of timeouts are delivered immediately.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Arriving {
    Nothing,
    /// All messages are delivered, except those addressed to this node.
    Except(usize),
    All,
}

/// The state of a search for failures that need a long series of timeouts.
#[derive(Default)]
pub(crate) struct TimeoutSeries {
    tried: Digests,
    moves: usize,
    followed: usize,
    /// The result of the last probe: moves that make the program fail, either immediately or when it is left
    /// to run. `None` if no failure was found.
    pub(crate) found: Option<Vec<Choice>>,
}

/// A sequence of moves and the resulting position.
#[derive(Clone)]
struct MovePath {
    choices: Vec<Choice>,
    end: Position,
}

impl MovePath {
    fn at(position: &Position) -> Self {
        Self { choices: Vec::new(), end: position.clone() }
    }

    /// Appends the move `choice` and returns `true`. If the move would cause a tolerated arithmetic overflow,
    /// leaves the path unchanged and returns `false`.
    fn play(&mut self, games: &Games, choice: Choice) -> bool {
        let next = games.next(&self.end, choice);
        let is_played = !next.has_overflowed;
        if is_played {
            self.choices.push(choice);
            self.end = next;
        }
        is_played
    }
}

impl TimeoutSeries {
    /// Returns the total number of moves simulated so far.
    pub(crate) fn work(&self) -> usize {
        self.moves + self.followed
    }

    pub(crate) fn is_spent(&self) -> bool {
        self.moves > MAX_MOVES
    }

    /// Tries a series of timeouts on each node and on all nodes together, and returns whether any leads to a
    /// failure. `position` must include due times.
    pub(crate) fn fails_from(&mut self, games: &Games, position: &Position) -> bool {
        let mut from = position.clone();
        from.left.rings = None;
        // The delayed messages matter only if the run is continued after the series.
        let key = if self.can_follow() { from.digest(Timing::Any) } else { games.nodes_digest(&from) };
        if !self.tried.insert(key) {
            return false;
        }
        let of_node =
            |node| [Arriving::Nothing, Arriving::All, Arriving::Except(node)].map(|it| (Some(node), it));
        let mut kinds =
            (0..games.nodes()).flat_map(of_node).chain([(None, Arriving::Nothing), (None, Arriving::All)]);
        self.found = kinds.find_map(|(node, arriving)| self.failure(games, &from, node, arriving));
        self.found.is_some()
    }

    fn can_follow(&self) -> bool {
        self.followed < MAX_FOLLOWED
    }

    /// Fires timers repeatedly until the state repeats or a limit is reached, and returns the moves if they
    /// lead to a failure. `node` selects whose timers fire, with `None` meaning all nodes.
    fn failure(
        &mut self,
        games: &Games,
        from: &Position,
        node: Option<usize>,
        arriving: Arriving,
    ) -> Option<Vec<Choice>> {
        let (mut way, mut states, mut timings) = (MovePath::at(from), BTreeSet::new(), BTreeSet::new());
        let is_ringing = |item: Item| matches!(item, Item::Timer(own, _) if node.is_none_or(|it| it == own));
        while way.choices.len() < MAX_LENGTH && games.waiting(&way.end) < MAX_WAITING {
            let (here, agenda) = (&way.end, way.end.times());
            let ring = || {
                let state = games.nodes_digest(here);
                states.insert(state);
                let is_new =
                    states.len() <= MAX_CHANGES && timings.insert(agenda.digest_of(state, is_ringing));
                games.choice_of(here, agenda.added_after(None).find(|it| is_new && is_ringing(*it))?)
            };
            let delivery =
                || agenda.added_after(Some(from.moves)).find_map(|it| games.delivery(here, it, arriving));
            let choice = (arriving != Arriving::Nothing).then(delivery).flatten().or_else(ring);
            if !choice.is_some_and(|choice| way.play(games, choice)) {
                break;
            }
            self.moves += 1;
            if games.is_broken(&way.end) {
                return Some(way.choices);
            }
        }
        if states.len() < MIN_CHANGES || !self.can_follow() {
            return None;
        }
        let longest = self.failure_after(games, from, &way)?;
        // The counterexample should have no more timeouts than the failure needs.
        let mut shorter = MovePath::at(from);
        let shortest = way.choices.iter().find_map(|choice| {
            shorter.play(games, *choice);
            (choice.0 == MoveKind::Ring).then(|| self.failure_after(games, from, &shorter)).flatten()
        });
        shortest.or(Some(longest))
    }

    /// Simulates the rest of the run after a series of timeouts, and returns the moves that lead to a
    /// failure, if any.
    ///
    /// Two delivery orders are tried. In the first, every message arrives when due. In the second, the
    /// messages sent during the series arrive first, newest to oldest.
    fn failure_after(&mut self, games: &Games, from: &Position, series: &MovePath) -> Option<Vec<Choice>> {
        let (before, mut way) = (games.moves_followed(), series.clone());
        let fails = |way: &MovePath| matches!(games.ending(&way.end), Ending::Fails { .. });
        let mut has_failed = fails(&way);
        if !has_failed {
            while way.choices.len() < 2 * MAX_LENGTH && !games.is_broken(&way.end) {
                let sent = way.end.times().added_after(Some(from.moves));
                let latest = sent.rev().find_map(|item| games.delivery(&way.end, item, Arriving::All));
                if !latest.is_some_and(|choice| way.play(games, choice)) {
                    break;
                }
            }
            has_failed = fails(&way);
        }
        self.followed += games.moves_followed() - before + way.choices.len() - series.choices.len();
        has_failed.then_some(way.choices)
    }
}

impl Games {
    fn nodes_digest(&self, position: &Position) -> u64 {
        digest(0, &position.indices[..self.nodes()])
    }

    /// Returns the move that delivers `item`, if it is a message that may be delivered now.
    fn delivery(&self, position: &Position, item: Item, arriving: Arriving) -> Option<Choice> {
        let Item::Message(message) = item else { return None };
        let tables = self.orders.tables.borrow();
        let own = link(message, &tables);
        if arriving == Arriving::Except(own.1.index()) || !position.left.allows(MoveKind::Deliver) {
            return None;
        }
        let is_behind =
            |index: usize| index > self.nodes() && link(position.indices[index - 1], &tables) == own;
        self.choice_of(position, item).filter(|(_, index)| !self.source.is_fifo || !is_behind(*index))
    }
}
