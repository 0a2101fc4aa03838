//! A verdict in words, which the board, the linter and the command line share.

use lightcone_words::{say, translated};

use super::{Solving, Verdict};
use crate::explore::orders::games::{Games, MAX_FOLLOWED, MIN_FOLLOWED};

/// Why a search is undecided.
#[derive(Clone, Copy)]
pub(super) enum Doubt {
    Clock,
    Chance,
    TooMany,
    /// The shortest failure takes so many moves.
    TooLong(usize),
    Unsettled,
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
            Self::Unsettled => say!("verdict.unsettled", moves = MAX_FOLLOWED),
            Self::Starved => translated!("verdict.starved").to_owned(),
            Self::TimerOrder => translated!("verdict.timer-order").to_owned(),
            Self::Differs => translated!("verdict.differs").to_owned(),
        };
        say!("verdict.undecided", why)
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
            Verdict::Safe => self.proof_in_words(),
            Verdict::Unproven(why) => why.clone(),
        }
    }

    fn proof_in_words(&self) -> String {
        let (budget, source) = (self.budget(), &self.games.source);
        let bounds = budget.in_words(self.board.engine().trace().names());
        let (has_lap, has_unfinished) = self.games.endless_runs();
        let has_endless = source.has_at_end && (has_lap || has_unfinished);
        let missing = [
            (source.names_fault("reliable") && budget.losses == 0, "lose 1"),
            (source.names_fault("crashes") && budget.restarts == 0, "restart 1"),
        ];
        let missing = Vec::from_iter(missing.into_iter().filter(|(is_so, _)| *is_so).map(|(_, moves)| moves));
        let notes = [
            (true, say!("verdict.proved", bounds, states = self.states)),
            (self.pass.rings.is_some(), translated!("verdict.own-limit").to_owned()),
            (budget.restarts > 0, translated!("verdict.restart").to_owned()),
            (has_endless, translated!("verdict.endless").to_owned()),
            (has_endless && !self.has_all_times, translated!("verdict.one-timing").to_owned()),
            (has_unfinished, say!("verdict.unfinished", moves = MIN_FOLLOWED)),
            (!missing.is_empty(), say!("verdict.header", moves = missing.join(", "))),
        ];
        Vec::from_iter(notes.into_iter().filter(|(is_so, _)| *is_so).map(|(_, note)| note)).join(" ")
    }
}
