//! The solver's breadth-first passes and their order.
//!
//! [`Stage::Games`] comes first, so that a failure within the game is found with the fewest moves. A pass
//! fires every timer that could be a node's earliest, so its proof holds for any message delays. If the board
//! cannot reproduce a failure, the pass is repeated with the board's exact times.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::MAX_STATES;
use crate::board::MAX_MOVES;
use crate::explore::orders::games::{Choice, Ending, Games, MAX_WAITING, Position, TimeoutSeries, Timing};
use crate::explore::search::{Outcome, Search, System};

/// The increasing limits on (timer firings, deliveries) to try when an unlimited search has too many states.
const LIMITS: [(u8, u8); 5] = [(1, 20), (2, 30), (3, 40), (5, 60), (8, 80)];

/// The solver tries long series of consecutive timeouts only from states in which at most this many timers
/// have fired.
const MAX_BEFORE_SERIES: u8 = 2;

/// Sets a search pass's budget for simulating runs to their end. The budget in moves is this factor times the
/// pass's state limit.
const FOLLOWED_PER_STATE: usize = 40;

/// The cost of expanding one search state, expressed in moves of a series of consecutive timeouts. Used to
/// limit the work done per call.
const SERIES_MOVES_PER_STATE: usize = 4;

/// The purpose of a solver pass.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    /// Searches for failures within the board's move budget.
    Games,
    /// Searches within the game's move budget, and also checks how the run would end from each state if the
    /// player stopped there.
    Endings,
    /// Repeats the search under an extra [`Limit`] on moves, after an earlier pass had too many states. Also
    /// checks how each run would end.
    Limited,
    /// Searches the states nearest the start again, this time modelling exact due times. A failure in an
    /// endless run may depend on them.
    Times,
    /// Tries firing many timeouts in a row, for example to exhaust a retry limit. Starts from each state in
    /// which at most the given number of timers have fired.
    Series(u8),
}

/// Limits on timer firings and deliveries that the solver adds where the board's budget has none.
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

    /// Returns the tightest entry of `LIMITS`. It restricts timer firings if `on_rings` is set, and
    /// deliveries if `on_deliveries` is set.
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

    /// Returns the pass to run after this one has completed without finding a failure, if there is one.
    pub(super) fn after_completion(self, games: &Games, is_small: bool) -> Option<Self> {
        match self.stage {
            Stage::Limited if let Some(limit) = self.limit.larger().filter(|_| is_small) => {
                Some(Self { limit, ..self })
            }
            // A late overflow does count as a failure if it occurs in the run without any player moves.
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

    /// Returns this pass's initial state: `position` with the pass's move limits applied.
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

/// Returns whether messages are piling up, for example because of a retry timer. Each further state would
/// then cost more than the last.
pub(super) fn is_flooded(games: &Games, position: &Position) -> bool {
    position.moves > MAX_MOVES && games.waiting(position) > MAX_WAITING
}

/// The state space that one solver pass explores from a given position.
struct PassSystem(Rc<Games>, Position, Pass);

impl System for PassSystem {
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
        // A series of timeouts needs moves that the board can play, but need not be tried for every timing of
        // a state.
        position.digest(if self.2.is_series() { Timing::Any } else { self.2.timing })
    }
}

type StopCondition = Box<dyn Fn(&Position) -> bool>;

/// A solver pass in progress.
pub(super) struct RunningPass {
    games: Rc<Games>,
    search: Search<PassSystem, StopCondition>,
    max_states: usize,
    /// The value of [`Games::moves_followed`] when the pass started.
    followed: usize,
    /// The move limits of this pass that have actually prevented a move.
    reached: Rc<Cell<Limit>>,
    /// The shared state for trying many timeouts in a row, or `None` if this pass does not do that.
    series: Option<Rc<RefCell<TimeoutSeries>>>,
}

impl RunningPass {
    pub(super) fn new(
        games: &Rc<Games>,
        pass: Pass,
        position: &Position,
        series: &Rc<RefCell<TimeoutSeries>>,
    ) -> Self {
        let (own, followed, max_states) = (Rc::clone(games), games.moves_followed(), pass.max_states(games));
        let (reached, series) =
            (Rc::new(Cell::new(Limit::NONE)), pass.is_series().then(|| Rc::clone(series)));
        let noted = Rc::clone(&reached);
        let stops: StopCondition = match series.clone() {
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
                // The first ending checked is the run without further player moves, so the search's own
                // limits cannot hide its failure.
                own.is_broken(it)
                    || is_flooded(&own, it)
                    || pass.stage != Stage::Games && !matches!(own.ending(it), Ending::Good)
                    || own.moves_followed() - followed > FOLLOWED_PER_STATE * max_states
            }),
        };
        let search = Search::new(PassSystem(Rc::clone(games), pass.start(position), pass), stops, max_states);
        Self { games: Rc::clone(games), search, max_states, followed, reached, series }
    }

    pub(super) fn states(&self) -> usize {
        self.search.states()
    }

    pub(super) fn reached(&self) -> Limit {
        self.reached.get()
    }

    /// Returns whether this pass used so little of its budget that one with larger move limits may also
    /// complete.
    pub(super) fn is_small(&self) -> bool {
        let followed = self.games.moves_followed() - self.followed;
        self.states().max(followed / FOLLOWED_PER_STATE) < self.max_states / 5
    }

    /// Expands up to `states` more states, and returns the outcome once the pass has finished.
    ///
    /// `Outcome::Bad` does not always mean a failure. Its path may also lead to a position whose ending is in
    /// doubt, or at which a resource limit was reached.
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
