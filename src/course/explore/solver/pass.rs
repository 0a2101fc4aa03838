//! The breadth-first passes of one search, and which follows which.
//!
//! [`Stage::Games`] comes first, so that a failure within the game is found as a shortest one. A pass lets each timer ring that
//! could be a node's earliest, so a proof holds for any delays. If the board cannot play its failure, it is repeated with the
//! board's times.

use std::rc::Rc;

use super::MAX_STATES;
use crate::board::MAX_MOVES;
use crate::explore::orders::games::{Choice, Ending, Games, Position, Timing};
use crate::explore::search::{Outcome, Search, System};

/// The limits on timers that are tried in turn, where free timers give too many states.
const RINGS: [u8; 5] = [1, 2, 3, 5, 8];

/// How many moves a pass may spend on endings, for each state that it may see.
const FOLLOWED_PER_STATE: usize = 40;

/// How many messages may wait in a game that is longer than a board's.
const MAX_WAITING: usize = 100;

/// What a pass is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    /// The failures within the board's budget.
    Games,
    /// The same games, each state followed to its end.
    Endings,
    /// Both, after one of those has reached its limit; with a limit on timers if they were free.
    Limited,
    /// The first states of a proof again, each with all its times, since an endless failure may depend on them.
    Times,
}

#[derive(Clone, Copy)]
pub(super) struct Pass {
    pub(super) stage: Stage,
    pub(super) timing: Timing,
    /// The search's own limit on timers.
    pub(super) rings: Option<u8>,
}

impl Pass {
    pub(super) const FIRST: Self = Self { stage: Stage::Games, timing: Timing::Any, rings: None };

    /// The pass after this one has found nothing in all its states.
    pub(super) fn after_completion(self, has_at_end: bool, is_small: bool) -> Option<Self> {
        let more_rings = RINGS.into_iter().find(|more| is_small && self.rings.is_some_and(|it| it < *more));
        match self.stage {
            Stage::Limited if more_rings.is_some() => Some(Self { rings: more_rings, ..self }),
            Stage::Games if has_at_end => Some(Self { stage: Stage::Endings, ..self }),
            Stage::Endings | Stage::Limited if has_at_end => Some(self.with_times()),
            _ => None,
        }
    }

    pub(super) fn smaller(self, has_free_timers: bool) -> Self {
        Self { stage: Stage::Limited, rings: has_free_timers.then_some(RINGS[0]), ..self }
    }

    pub(super) fn with_times(self) -> Self {
        Self { stage: Stage::Times, timing: Timing::Exact, ..self }
    }

    /// The first state, from the board's position.
    pub(super) fn start(self, position: &Position) -> Position {
        let mut start = position.clone();
        start.left.rings = self.rings.or(start.left.rings);
        if (self.stage, self.timing) == (Stage::Games, Timing::Any) { start.untimed() } else { start }
    }

    fn max_states(self, games: &Games) -> usize {
        match self.stage {
            Stage::Games | Stage::Endings => MAX_STATES,
            Stage::Limited => MAX_STATES / 4,
            Stage::Times if games.endless_runs() == (false, false) => MAX_STATES / 100,
            Stage::Times => MAX_STATES / 10,
        }
    }
}

/// Whether messages pile up, as behind a retry timer. Each further state would cost more than the last.
pub(super) fn is_flooded(games: &Games, position: &Position) -> bool {
    position.moves > MAX_MOVES && games.waiting(position) > MAX_WAITING
}

/// The games that go on from one position.
struct Onward(Rc<Games>, Position, Timing);

impl System for Onward {
    type State = Position;
    type Choice = Choice;

    fn start(&self) -> Position {
        self.1.clone()
    }

    fn choices(&self, position: &Position, choices: &mut Vec<Choice>) {
        self.0.choices(position, self.2, choices);
    }

    fn next(&self, position: &Position, choice: &Choice) -> Position {
        self.0.next(position, *choice)
    }

    fn digest(&self, position: &Position) -> u64 {
        position.digest(self.2)
    }
}

type Stops = Box<dyn Fn(&Position) -> bool>;

/// A pass under way.
pub(super) struct Passing {
    games: Rc<Games>,
    search: Search<Onward, Stops>,
    max_states: usize,
    /// [`Games::moves_followed`] at its beginning.
    followed: usize,
}

impl Passing {
    pub(super) fn new(games: &Rc<Games>, pass: Pass, position: &Position) -> Self {
        let (own, followed, max_states) = (Rc::clone(games), games.moves_followed(), pass.max_states(games));
        // A limit that the search has set itself must not hide a failure of the plain run.
        let follows = pass.stage != Stage::Games && (games.source.has_at_end || pass.rings.is_some());
        let stops = move |it: &Position| {
            own.is_broken(it)
                || is_flooded(&own, it)
                || follows && !matches!(own.ending(it), Ending::Good)
                || own.moves_followed() - followed > FOLLOWED_PER_STATE * max_states
        };
        let onward = Onward(Rc::clone(games), pass.start(position), pass.timing);
        let search = Search::new(onward, Box::new(stops) as Stops, max_states);
        Self { games: Rc::clone(games), search, max_states, followed }
    }

    pub(super) fn states(&self) -> usize {
        self.search.states()
    }

    /// Whether it has used so little of its limits that a larger pass may end too.
    pub(super) fn is_small(&self) -> bool {
        let followed = self.games.moves_followed() - self.followed;
        self.states().max(followed / FOLLOWED_PER_STATE) < self.max_states / 5
    }

    /// A bad way leads to a failure, to a position without a good ending, or to one at which a limit was reached.
    pub(super) fn advance(&mut self, states: usize) -> Option<Outcome<Choice>> {
        self.search.advance(states)
    }
}
