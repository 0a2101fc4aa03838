//! Long series of timeouts, which a limit on timers would hide: "ask twenty times, then give up".
//!
//! During a series the messages that already waited are held back. It proves nothing, and only looks for a failure.

use std::collections::BTreeSet;

use super::{Choice, Ending, Games, Item, Position, Timing, digest, link};
use crate::board::Verb;
use crate::explore::search::Digests;

/// Through how many different states of the nodes a series leads at most.
const MAX_CHANGES: usize = 110;
/// With fewer, a series is no longer than the games that were searched completely, and is not followed to its end.
const MIN_CHANGES: usize = 3;
/// How many moves it may have.
const MAX_LENGTH: usize = 600;
/// How many messages may wait during it.
const MAX_WAITING: usize = 350;

/// How many moves all series of a search may take.
const MAX_MOVES: usize = 200_000;
/// How many moves may follow them.
const MAX_FOLLOWED: usize = 100_000;

/// Which of the messages that are sent during a series arrive at once.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Arriving {
    Nothing,
    /// All but those to this node.
    Except(usize),
    All,
}

/// The series of one search.
#[derive(Default)]
pub(crate) struct Series {
    tried: Digests,
    moves: usize,
    followed: usize,
    /// The moves from the last position that was tried to a failure, or to a position whose ending fails.
    pub(crate) found: Option<Vec<Choice>>,
}

/// Some moves, and the position after them.
#[derive(Clone)]
struct Way {
    choices: Vec<Choice>,
    end: Position,
}

impl Way {
    fn at(position: &Position) -> Self {
        Self { choices: Vec::new(), end: position.clone() }
    }

    /// Makes a move, unless it leads to an overflow that is only a remark.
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

impl Series {
    /// How many moves have been made so far.
    pub(crate) fn work(&self) -> usize {
        self.moves + self.followed
    }

    pub(crate) fn is_spent(&self) -> bool {
        self.moves > MAX_MOVES
    }

    /// Tries the series of each node, and of all together, from a position with times. Returns whether one fails.
    pub(crate) fn fails_from(&mut self, games: &Games, position: &Position) -> bool {
        let mut from = position.clone();
        from.left.rings = None;
        // The messages that are held back matter only to what follows a series.
        let key = if self.follows() { from.digest(Timing::Any) } else { games.nodes_digest(&from) };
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

    fn follows(&self) -> bool {
        self.followed < MAX_FOLLOWED
    }

    /// The timers of `node` ring, or else those of all nodes, until nothing new comes of it.
    fn failure(
        &mut self,
        games: &Games,
        from: &Position,
        node: Option<usize>,
        arriving: Arriving,
    ) -> Option<Vec<Choice>> {
        let (mut way, mut states, mut timings) = (Way::at(from), BTreeSet::new(), BTreeSet::new());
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
        if states.len() < MIN_CHANGES || !self.follows() {
            return None;
        }
        let longest = self.failure_after(games, from, &way)?;
        // The story should have no more timeouts than the failure needs.
        let mut shorter = Way::at(from);
        let shortest = way.choices.iter().find_map(|choice| {
            shorter.play(games, *choice);
            (choice.0 == Verb::Ring).then(|| self.failure_after(games, from, &shorter)).flatten()
        });
        shortest.or(Some(longest))
    }

    /// After a series, all messages arrive when they are due. Or else its own come first, the latest before the others.
    fn failure_after(&mut self, games: &Games, from: &Position, series: &Way) -> Option<Vec<Choice>> {
        let (before, mut way) = (games.moves_followed(), series.clone());
        let fails = |way: &Way| matches!(games.ending(&way.end), Ending::Fails { .. });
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
        digest(0, &position.places[..self.nodes()])
    }

    /// The move that delivers an item, if it is a message that may arrive now.
    fn delivery(&self, position: &Position, item: Item, arriving: Arriving) -> Option<Choice> {
        let Item::Message(message) = item else { return None };
        let tables = self.orders.tables.borrow();
        let own = link(message, &tables);
        if arriving == Arriving::Except(own.1.index()) || !position.left.allows(Verb::Deliver) {
            return None;
        }
        let is_behind =
            |place: usize| place > self.nodes() && link(position.places[place - 1], &tables) == own;
        self.choice_of(position, item).filter(|(_, place)| !self.source.is_fifo || !is_behind(*place))
    }
}
