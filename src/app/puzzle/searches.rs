//! Runs a game's searches in slices, and keeps their results. [`super::Game`] decides when one starts and what is shown of it.
//!
//! There are three: from the present position, of a listed cure, and for a dead end. An argument `cure` names the program on
//! the board, and is `None` for the given one. The referee of round 3 belongs to its `Defence`, and ends with it.

use lightcone_course::board::{Board, Move};
use lightcone_course::explore::solver::{Solver, Solving, Verdict};
use lightcone_course::puzzle::Referee;

use super::cure_status::CureStatus;

/// The searches of one game.
pub(super) struct Searches {
    /// For the given program and then each cure, once it was needed.
    solvers: Vec<Option<Solver>>,
    /// The search from the present position, and whether the player asked for it.
    position_search: Option<(Solving, bool)>,
    position_verdict: Option<PositionVerdict>,
    /// The listed cure that is being searched, with its referee.
    cure_search: Option<(usize, Referee)>,
    cure_statuses: Vec<Option<CureStatus>>,
    dead_end: DeadEndSearch,
}

/// The result of the search from the present position.
pub(super) struct PositionVerdict {
    pub(super) verdict: Verdict,
    pub(super) sentence: String,
    /// Whether no game within the board's own budget fails.
    pub(super) is_game_safe: bool,
    /// Whether a proof rests on a limit that the search has set itself.
    pub(super) is_limited: bool,
}

/// The search for the move that has lost a game, from its start onwards.
#[derive(Default)]
struct DeadEndSearch {
    /// After so many moves a win is not ruled out.
    open: usize,
    /// Whether the next move has ruled it out.
    is_found: bool,
    /// The last win that was found. No position on it needs a search.
    win: Vec<Move>,
    solving: Option<Solving>,
}

impl Searches {
    /// For the given program on this board, and so many cures.
    pub(super) fn new(board: &Board, cures: usize) -> Self {
        let mut solvers = vec![Solver::new(board).ok()];
        solvers.resize(cures + 1, None);
        Self {
            solvers,
            position_search: None,
            position_verdict: None,
            cure_search: None,
            cure_statuses: vec![None; cures],
            dead_end: DeadEndSearch::default(),
        }
    }

    /// The solver of a program, if that can be searched.
    pub(super) fn solver(&self, cure: Option<usize>) -> Option<&Solver> {
        self.solvers[cure.map_or(0, |cure| cure + 1)].as_ref()
    }
}

/// From the present position.
impl Searches {
    pub(super) fn start_position(&mut self, board: &Board, cure: Option<usize>, is_asked: bool) {
        self.position_search = self.solver(cure).map(|solver| (solver.search(board), is_asked));
    }

    /// Returns whether the search has ended. Unless the player asked for it, a verdict is kept only if no win is left.
    pub(super) fn advance_position(&mut self, cure: Option<usize>, states: usize) -> bool {
        let Some((solving, is_asked)) = &mut self.position_search else { return true };
        let Some(verdict) = solving.advance(states) else { return false };
        let (sentence, is_game_safe) = (solving.sentence(&verdict), solving.is_game_safe());
        if *is_asked || verdict == Verdict::Safe || is_game_safe && cure.is_none() {
            self.position_verdict =
                Some(PositionVerdict { verdict, sentence, is_game_safe, is_limited: solving.is_limited() });
        }
        self.position_search = None;
        true
    }

    /// Ends the search, and drops its verdict.
    pub(super) fn forget_position(&mut self) {
        (self.position_search, self.position_verdict) = (None, None);
    }

    pub(super) fn forget_position_verdict(&mut self) {
        self.position_verdict = None;
    }

    pub(super) fn is_searching_position(&self) -> bool {
        self.position_search.is_some()
    }

    /// Whether it is under way because the player asked for a hint.
    pub(super) fn is_searching_hint(&self) -> bool {
        matches!(self.position_search, Some((_, true)))
    }

    pub(super) fn position_verdict(&self) -> Option<&PositionVerdict> {
        self.position_verdict.as_ref()
    }
}

/// Of a listed cure.
impl Searches {
    /// Prepares a cure's solver. With a referee, it also starts the search for its status.
    pub(super) fn open_cure(&mut self, cure: usize, start: &Board, referee: Option<Referee>) {
        let solver = &mut self.solvers[cure + 1];
        *solver = solver.take().or_else(|| Solver::new(start).ok());
        self.cure_search = referee.map(|referee| (cure, referee));
    }

    /// Returns whether the search has ended.
    pub(super) fn advance_cure(&mut self, states: usize) -> bool {
        let Some((cure, referee)) = &mut self.cure_search else { return true };
        let Some(verdict) = referee.advance(states) else { return false };
        self.cure_statuses[*cure].get_or_insert(CureStatus::of(referee, verdict));
        self.cure_search = None;
        true
    }

    /// Ends the search without a status.
    pub(super) fn stop_cure(&mut self) {
        self.cure_search = None;
    }

    /// Ends the search, and leaves the cure unproven for this reason.
    pub(super) fn give_up_cure(&mut self, why: String) {
        if let Some((cure, _)) = self.cure_search.take() {
            self.cure_statuses[cure] = Some(CureStatus::Unproven(why));
        }
    }

    /// Notes that a run on the board has broken a cure: the winning order, or another.
    pub(super) fn note_broken(&mut self, cure: usize, is_same_order: bool) {
        let status = &mut self.cure_statuses[cure];
        let is_same_order = is_same_order || *status == Some(CureStatus::SameOrder);
        *status = Some(if is_same_order { CureStatus::SameOrder } else { CureStatus::OtherOrder });
    }

    /// The referee, while the search is under way.
    pub(super) fn cure_referee(&self) -> Option<&Referee> {
        self.cure_search.as_ref().map(|(_, referee)| referee)
    }

    pub(super) fn cure_status(&self, cure: usize) -> Option<&CureStatus> {
        self.cure_statuses.get(cure)?.as_ref()
    }
}

/// For a dead end.
impl Searches {
    /// Searches the position after the first move that is not known to be open. Returns whether that position is decided.
    pub(super) fn advance_dead_end(&mut self, board: &Board, cure: Option<usize>, states: usize) -> bool {
        let mut moves = board.moves();
        moves.truncate(self.dead_end.open + 1);
        if self.dead_end.solving.is_none() && !self.dead_end.win.starts_with(&moves) {
            let position = board.after(&moves).ok();
            self.dead_end.solving =
                self.solver(cure).zip(position).map(|(solver, board)| solver.search(&board));
        }
        let dead_end = &mut self.dead_end;
        if let Some(solving) = &mut dead_end.solving {
            match solving.advance(states) {
                // A failure beyond the game's budget breaks a cure, but does not win against the given program.
                _ if solving.is_game_safe() && cure.is_none() => dead_end.is_found = true,
                None => return false,
                Some(Verdict::Safe) => dead_end.is_found = true,
                Some(Verdict::Breakable(way)) => dead_end.win = [moves, way].concat(),
                Some(Verdict::BreakableLater(_) | Verdict::Unproven(_)) => {}
            }
        }
        dead_end.solving = None;
        dead_end.open += usize::from(!dead_end.is_found);
        true
    }

    /// Begins again at the first move.
    pub(super) fn forget_dead_end(&mut self) {
        self.dead_end = DeadEndSearch::default();
    }

    /// After so many moves a win is not ruled out.
    pub(super) fn open_moves(&self) -> usize {
        self.dead_end.open
    }

    /// Whether the move after those has ruled it out.
    pub(super) fn has_found_dead_end(&self) -> bool {
        self.dead_end.is_found
    }
}
