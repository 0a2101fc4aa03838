//! The breadth-first passes of one search, and which follows which.
//!
//! [`Stage::Games`] comes first, so that a failure within the game is found as a shortest one. A pass lets each timer ring that
//! could be a node's earliest, so a proof holds for any delays. If the board cannot play its failure, it is repeated with the
//! board's times.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::MAX_STATES;
use crate::board::MAX_MOVES;
use crate::explore::orders::games::{Choice, Ending, Games, MAX_WAITING, Position, Series, Timing};
use crate::explore::search::{Outcome, Search, System};

/// The limits on timers and on deliveries that are tried in turn, where free ones give too many states.
const LIMITS: [(u8, u8); 5] = [(1, 20), (2, 30), (3, 40), (5, 60), (8, 80)];

/// How many other timers may ring before a series of timeouts.
const MAX_BEFORE_SERIES: u8 = 2;

/// How many moves a pass may spend on endings, for each state that it may see.
const FOLLOWED_PER_STATE: usize = 40;

/// How many moves of series take about as long as a state of another pass.
const SERIES_MOVES_PER_STATE: usize = 4;

/// What a pass is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    /// The failures within the board's budget.
    Games,
    /// The same games, each state followed to its end.
    Endings,
    /// Both under a [`Limit`], after one of those has had too many states.
    Limited,
    /// The first states of a proof again, each with all its times, since an endless failure may depend on them.
    Times,
    /// Long series of timeouts, from the states in which at most so many timers have rung.
    Series(u8),
}

/// What a search allows where the board's budget has no limit.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Limit {
    pub(super) rings: Option<u8>,
    pub(super) deliveries: Option<u8>,
}

#[derive(Clone, Copy)]
pub(super) struct Pass {
    pub(super) stage: Stage,
    pub(super) timing: Timing,
    pub(super) limit: Limit,
}

impl Limit {
    pub(super) const NONE: Self = Self { rings: None, deliveries: None };

    /// The smallest on these kinds of moves.
    pub(super) fn smallest(on_rings: bool, on_deliveries: bool) -> Self {
        Self { rings: on_rings.then_some(LIMITS[0].0), deliveries: on_deliveries.then_some(LIMITS[0].1) }
    }

    fn larger(self) -> Option<Self> {
        let on_same = |(rings, deliveries): (u8, u8)| Self {
            rings: self.rings.and(Some(rings)),
            deliveries: self.deliveries.and(Some(deliveries)),
        };
        LIMITS.map(on_same).into_iter().find(|it| it.rings > self.rings || it.deliveries > self.deliveries)
    }
}

impl Pass {
    pub(super) const FIRST: Self = Self { stage: Stage::Games, timing: Timing::Any, limit: Limit::NONE };
    pub(super) const SERIES: Self =
        Self { stage: Stage::Series(0), timing: Timing::Exact, limit: Limit::NONE };

    /// The pass after this one has found nothing in all its states.
    pub(super) fn after_completion(self, games: &Games, is_small: bool) -> Option<Self> {
        match self.stage {
            Stage::Limited if let Some(limit) = self.limit.larger().filter(|_| is_small) => {
                Some(Self { limit, ..self })
            }
            // An overflow is a failure after all if the plain run has it.
            Stage::Games if games.has_at_end() || games.overflow().is_some() => {
                Some(Self { stage: Stage::Endings, ..self })
            }
            Stage::Endings | Stage::Limited if games.has_at_end() => Some(self.with_times()),
            Stage::Series(rings) if rings < MAX_BEFORE_SERIES => {
                Some(Self { stage: Stage::Series(rings + 1), ..self })
            }
            _ => None,
        }
    }

    pub(super) fn within(self, limit: Limit) -> Self {
        Self { stage: Stage::Limited, limit, ..self }
    }

    pub(super) fn with_times(self) -> Self {
        Self { stage: Stage::Times, timing: Timing::Exact, ..self }
    }

    pub(super) fn is_series(self) -> bool {
        matches!(self.stage, Stage::Series(_))
    }

    /// The first state, from the board's position.
    fn start(self, position: &Position) -> Position {
        let mut start = position.clone();
        let rings = if let Stage::Series(rings) = self.stage { Some(rings) } else { self.limit.rings };
        start.left.rings = rings.or(start.left.rings);
        start.left.deliveries = self.limit.deliveries.or(start.left.deliveries);
        if (self.stage, self.timing) == (Stage::Games, Timing::Any) { start.untimed() } else { start }
    }

    fn max_states(self, games: &Games) -> usize {
        match self.stage {
            Stage::Games | Stage::Endings => MAX_STATES,
            Stage::Limited => MAX_STATES / 4,
            Stage::Times if games.endless_runs() != (false, false) => MAX_STATES / 10,
            Stage::Times | Stage::Series(_) => MAX_STATES / 100,
        }
    }
}

/// Whether messages pile up, as behind a retry timer. Each further state would cost more than the last.
pub(super) fn is_flooded(games: &Games, position: &Position) -> bool {
    position.moves > MAX_MOVES && games.waiting(position) > MAX_WAITING
}

/// The games that go on from one position.
struct Onward(Rc<Games>, Position, Pass);

impl System for Onward {
    type State = Position;
    type Choice = Choice;

    fn start(&self) -> Position {
        self.1.clone()
    }

    fn choices(&self, position: &Position, choices: &mut Vec<Choice>) {
        self.0.choices(position, self.2.timing, choices);
    }

    fn next(&self, position: &Position, choice: &Choice) -> Position {
        self.0.next(position, *choice)
    }

    fn digest(&self, position: &Position) -> u64 {
        // A series needs moves that the board can play, but not each of their timings.
        position.digest(if self.2.is_series() { Timing::Any } else { self.2.timing })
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
    /// Those parts of its limit that have kept a move from being made.
    reached: Rc<Cell<Limit>>,
    /// If it is a pass of series, those of the whole search.
    series: Option<Rc<RefCell<Series>>>,
}

impl Passing {
    pub(super) fn new(
        games: &Rc<Games>,
        pass: Pass,
        position: &Position,
        series: &Rc<RefCell<Series>>,
    ) -> Self {
        let (own, followed, max_states) = (Rc::clone(games), games.moves_followed(), pass.max_states(games));
        let (reached, series) =
            (Rc::new(Cell::new(Limit::NONE)), pass.is_series().then(|| Rc::clone(series)));
        let noted = Rc::clone(&reached);
        let stops: Stops = match series.clone() {
            Some(series) => Box::new(move |it| {
                let series = &mut *series.borrow_mut();
                own.is_broken(it) || series.is_spent() || !it.has_overflowed && series.fails_from(&own, it)
            }),
            None => Box::new(move |it| {
                let (mut limit, left) = (noted.get(), it.left);
                if left.rings == Some(0) && it.has_timer() {
                    limit.rings = pass.limit.rings;
                }
                if left.deliveries == Some(0) && own.waiting(it) > 0 {
                    limit.deliveries = pass.limit.deliveries;
                }
                noted.set(limit);
                // The first ending is the plain run, so no limit of the search's own hides its failure.
                own.is_broken(it)
                    || is_flooded(&own, it)
                    || pass.stage != Stage::Games && !matches!(own.ending(it), Ending::Good)
                    || own.moves_followed() - followed > FOLLOWED_PER_STATE * max_states
            }),
        };
        let search = Search::new(Onward(Rc::clone(games), pass.start(position), pass), stops, max_states);
        Self { games: Rc::clone(games), search, max_states, followed, reached, series }
    }

    pub(super) fn states(&self) -> usize {
        self.search.states()
    }

    pub(super) fn reached(&self) -> Limit {
        self.reached.get()
    }

    /// Whether it has used so little of its limits that a larger pass may end too.
    pub(super) fn is_small(&self) -> bool {
        let followed = self.games.moves_followed() - self.followed;
        self.states().max(followed / FOLLOWED_PER_STATE) < self.max_states / 5
    }

    /// A bad way leads to a failure, to a position without a good ending, or to one at which a limit was reached.
    pub(super) fn advance(&mut self, states: usize) -> Option<Outcome<Choice>> {
        let Some(series) = &self.series else { return self.search.advance(states) };
        // One state may take thousands of moves, and the page must stay responsive.
        let work = || series.borrow().work();
        let until = work().saturating_add(states.saturating_mul(SERIES_MOVES_PER_STATE));
        let outcome = (0..states).take_while(|_| work() <= until).find_map(|_| self.search.advance(1))?;
        Some(match (outcome, series.borrow_mut().found.take()) {
            (Outcome::Bad(way), Some(series)) => Outcome::Bad([way, series].concat()),
            (outcome, _) => outcome,
        })
    }
}
