//! A verdict in words, which the board, the linter and the command line share.

use lightcone_words::{say, translated};

use super::pass::Limit;
use super::{Solving, Verdict};
use crate::board::Budget;
use crate::explore::orders::games::{Games, MIN_FOLLOWED, Overflow};

/// Why a search is undecided.
#[derive(Clone, Copy)]
pub(super) enum Doubt {
    Clock,
    Chance,
    TooMany,
    /// The shortest failure takes so many moves.
    TooLong(usize),
    /// A run was followed for so many moves.
    Unsettled(usize),
    Slow(usize),
    Starved,
    TimerOrder,
    /// The engine did not do what the search expected.
    Differs,
}

impl Doubt {
    /// What the program depends on that a search does not vary.
    pub(super) fn of_inputs(games: &Games) -> Option<Self> {
        let (reads_clock, draws) = games.source.inputs();
        reads_clock.then_some(Self::Clock).or(draws.then_some(Self::Chance))
    }

    pub(super) fn sentence(self) -> String {
        let why = match self {
            Self::Clock => translated!("verdict.clock").to_owned(),
            Self::Chance => translated!("verdict.chance").to_owned(),
            Self::TooMany => translated!("verdict.too-many").to_owned(),
            Self::TooLong(moves) => say!("verdict.too-long", moves),
            Self::Unsettled(moves) => say!("verdict.unsettled", moves),
            Self::Slow(moves) => say!("verdict.slow", moves),
            Self::Starved => translated!("verdict.starved").to_owned(),
            Self::TimerOrder => translated!("verdict.timer-order").to_owned(),
            Self::Differs => translated!("verdict.differs").to_owned(),
        };
        say!("verdict.undecided", why)
    }
}

/// What a search that found no failure has covered.
#[derive(Default)]
pub(crate) struct Proof {
    limit: Limit,
    overflow: Option<Overflow>,
    bounds: String,
    states: usize,
    notes: Vec<String>,
}

impl Proof {
    /// Takes on the limits of another search of the same program, where they are tighter.
    pub(crate) fn restrict(&mut self, other: &Self) {
        let least = |one: Option<u8>, other: Option<u8>| one.into_iter().chain(other).min();
        self.limit.rings = least(self.limit.rings, other.limit.rings);
        self.limit.deliveries = least(self.limit.deliveries, other.limit.deliveries);
        self.overflow = self.overflow.or(other.overflow);
    }

    /// The limit that the search set itself: `at most 3 timers`.
    pub(crate) fn own_limit(&self) -> Option<String> {
        let Limit { rings, deliveries } = self.limit;
        if self.limit == Limit::NONE {
            return self.overflow.map(|it| say!("verdict.no-overflow", line = it.line));
        }
        Some(say!("verdict.at-most", limits = Budget { rings, deliveries, ..Budget::default() }.limits(&[])))
    }

    pub(crate) fn sentence(&self) -> String {
        let (bounds, states) = (&self.bounds, self.states);
        let mut all = match self.own_limit() {
            Some(limit) => vec![say!("verdict.limited", limit), say!("verdict.tried", bounds, states)],
            None => vec![say!("verdict.proved", bounds, states)],
        };
        all.extend(self.limit.rings.map(|_| translated!("verdict.series").to_owned()));
        all.extend(self.overflow.map(|Overflow { line, moves, timeouts }| match timeouts {
            Some(timeouts) => say!("verdict.overflow", line, timeouts),
            None => say!("verdict.late-overflow", line, moves),
        }));
        all.extend(self.notes.iter().cloned());
        all.join(" ")
    }
}

impl Solving {
    /// The verdict of this search, beginning with *broken*, *proved within these bounds* or *undecided*.
    pub fn sentence(&self, verdict: &Verdict) -> String {
        let made = self.board.columns().len();
        let broken = |moves: usize| match made + moves {
            1 => translated!("verdict.broken-in-one").to_owned(),
            moves => say!("verdict.broken", moves),
        };
        match verdict {
            Verdict::Breakable(way) => broken(way.len()),
            Verdict::BreakableLater(run) => {
                let later = || translated!("verdict.later").to_owned();
                [broken(run.length()), run.close.sentence().unwrap_or_else(later)].join(" ")
            }
            Verdict::Safe => self.proof().sentence(),
            Verdict::Unproven(why) => why.clone(),
        }
    }

    /// After [`Verdict::Safe`], whether that rests on a limit of the search's own.
    pub fn is_limited(&self) -> bool {
        self.proof().own_limit().is_some()
    }

    /// After [`Verdict::Safe`].
    pub(crate) fn proof(&self) -> Proof {
        let (budget, source) = (self.budget(), &self.games.source);
        let bounds = budget.in_words(self.board.engine().trace().names());
        let (has_lap, has_unfinished) = self.games.endless_runs();
        let has_endless = self.games.has_at_end() && (has_lap || has_unfinished);
        let missing = [
            (source.names_fault("reliable") && budget.losses == 0, "lose 1"),
            (source.names_fault("crashes") && budget.restarts == 0, "restart 1"),
        ];
        let missing = Vec::from_iter(missing.into_iter().filter(|(is_so, _)| *is_so).map(|(_, moves)| moves));
        let notes = [
            (budget.restarts > 0, translated!("verdict.restart").to_owned()),
            (has_endless, translated!("verdict.endless").to_owned()),
            (has_endless && !self.has_all_times, translated!("verdict.one-timing").to_owned()),
            (has_unfinished, say!("verdict.unfinished", moves = MIN_FOLLOWED)),
            (!missing.is_empty(), say!("verdict.header", moves = missing.join(", "))),
        ];
        let notes = notes.into_iter().filter(|(is_so, _)| *is_so).map(|(_, note)| note).collect();
        Proof { limit: self.own_limit(), overflow: self.games.overflow(), bounds, states: self.states, notes }
    }
}
