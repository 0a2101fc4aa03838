//! Runs a game's searches incrementally and stores their results. [`super::Game`] decides when they start and
//! what is shown.
//!
//! There are three searches: for a win from the current position, to verify an offered fix, and for a dead
//! end. A `fix` argument is the index of the fix on the board, or `None` for the original program. The
//! verification in round 3 is owned by `Defence` instead, and ends with it.

use lightcone_course::board::{Board, Move};
use lightcone_course::explore::solver::{Solver, Solving, Verdict};
use lightcone_course::puzzle::FixVerifier;

use super::fix_status::FixStatus;

/// The running searches of one game, and their results.
pub(super) struct Searches {
    /// The solver for the original program, followed by a lazily created one for each fix.
    solvers: Vec<Option<Solver>>,
    /// The running search from the current position, and whether the player requested it as a hint.
    position_search: Option<(Solving, bool)>,
    position_verdict: Option<PositionVerdict>,
    /// The index of the offered fix being verified, and its verifier.
    fix_search: Option<(usize, FixVerifier)>,
    fix_statuses: Vec<Option<FixStatus>>,
    dead_end: DeadEndSearch,
}

/// The result of searching for a win from the current position.
pub(super) struct PositionVerdict {
    pub(super) verdict: Verdict,
    pub(super) sentence: String,
    /// Whether the program cannot be made to fail within the board's move budget.
    pub(super) is_game_safe: bool,
    /// Whether the result holds only under an extra limit that the search added.
    pub(super) is_limited: bool,
}

/// A search through a game's moves, in order, for the first one that made winning impossible.
#[derive(Default)]
struct DeadEndSearch {
    /// The number of initial moves after which a win has not been ruled out.
    open: usize,
    /// Whether the move after the first `open` moves is known to make winning impossible.
    is_found: bool,
    /// The most recently found winning sequence. Positions along it need no search.
    win: Vec<Move>,
    solving: Option<Solving>,
}

impl Searches {
    /// Creates the search state for the original program on `board` and the given number of fixes.
    pub(super) fn new(board: &Board, fixes: usize) -> Self {
        let mut solvers = vec![Solver::new(board).ok()];
        solvers.resize(fixes + 1, None);
        Self {
            solvers,
            position_search: None,
            position_verdict: None,
            fix_search: None,
            fix_statuses: vec![None; fixes],
            dead_end: DeadEndSearch::default(),
        }
    }

    /// Returns the solver for the original program or a fix, if that program can be searched.
    pub(super) fn solver(&self, fix: Option<usize>) -> Option<&Solver> {
        self.solvers[fix.map_or(0, |fix| fix + 1)].as_ref()
    }
}

/// The search for a win from the current position.
impl Searches {
    pub(super) fn start_position(&mut self, board: &Board, fix: Option<usize>, is_asked: bool) {
        self.position_search = self.solver(fix).map(|solver| (solver.search(board), is_asked));
    }

    /// Advances the search for a win from the current position, and returns whether it has finished. Unless
    /// the player asked for a hint, the result is kept only if winning is impossible.
    pub(super) fn advance_position(&mut self, fix: Option<usize>, states: usize) -> bool {
        let Some((solving, is_asked)) = &mut self.position_search else { return true };
        let Some(verdict) = solving.advance(states) else { return false };
        let (sentence, is_game_safe) = (solving.sentence(&verdict), solving.is_game_safe());
        if *is_asked || verdict == Verdict::Safe || is_game_safe && fix.is_none() {
            self.position_verdict =
                Some(PositionVerdict { verdict, sentence, is_game_safe, is_limited: solving.is_limited() });
        }
        self.position_search = None;
        true
    }

    /// Cancels the search from the current position and discards its verdict.
    pub(super) fn forget_position(&mut self) {
        (self.position_search, self.position_verdict) = (None, None);
    }

    pub(super) fn forget_position_verdict(&mut self) {
        self.position_verdict = None;
    }

    pub(super) fn is_searching_position(&self) -> bool {
        self.position_search.is_some()
    }

    /// Returns whether a search for a requested hint is in progress.
    pub(super) fn is_searching_hint(&self) -> bool {
        matches!(self.position_search, Some((_, true)))
    }

    pub(super) fn position_verdict(&self) -> Option<&PositionVerdict> {
        self.position_verdict.as_ref()
    }
}

/// The verification of an offered fix.
impl Searches {
    /// Creates the solver for a fix if needed, and starts verifying the fix if `verifier` is given.
    pub(super) fn open_fix(&mut self, fix: usize, start: &Board, verifier: Option<FixVerifier>) {
        let solver = &mut self.solvers[fix + 1];
        *solver = solver.take().or_else(|| Solver::new(start).ok());
        self.fix_search = verifier.map(|verifier| (fix, verifier));
    }

    /// Advances the verification of the fix. Returns whether it has finished.
    pub(super) fn advance_fix(&mut self, states: usize) -> bool {
        let Some((fix, verifier)) = &mut self.fix_search else { return true };
        let Some(verdict) = verifier.advance(states) else { return false };
        self.fix_statuses[*fix].get_or_insert(FixStatus::of(verifier, verdict));
        self.fix_search = None;
        true
    }

    /// Cancels the verification of the fix without recording a status.
    pub(super) fn stop_fix(&mut self) {
        self.fix_search = None;
    }

    /// Cancels the verification and marks the fix as unproven for the reason `why`.
    pub(super) fn give_up_fix(&mut self, why: String) {
        if let Some((fix, _)) = self.fix_search.take() {
            self.fix_statuses[fix] = Some(FixStatus::Unproven(why));
        }
    }

    /// Records that a game has broken a fix, either with the original winning moves (`is_same_order`) or with
    /// others.
    pub(super) fn note_broken(&mut self, fix: usize, is_same_order: bool) {
        let status = &mut self.fix_statuses[fix];
        let is_same_order = is_same_order || *status == Some(FixStatus::SameOrder);
        *status = Some(if is_same_order { FixStatus::SameOrder } else { FixStatus::OtherOrder });
    }

    /// Returns the verifier of the fix that is currently being checked, if any.
    pub(super) fn fix_verifier(&self) -> Option<&FixVerifier> {
        self.fix_search.as_ref().map(|(_, verifier)| verifier)
    }

    pub(super) fn fix_status(&self, fix: usize) -> Option<&FixStatus> {
        self.fix_statuses.get(fix)?.as_ref()
    }
}

/// The search for the move that made winning impossible.
impl Searches {
    /// Advances the search for the first move that made winning impossible. Positions are checked in order.
    /// Returns whether the check of one position has finished.
    pub(super) fn advance_dead_end(&mut self, board: &Board, fix: Option<usize>, states: usize) -> bool {
        let mut moves = board.moves();
        moves.truncate(self.dead_end.open + 1);
        if self.dead_end.solving.is_none() && !self.dead_end.win.starts_with(&moves) {
            let position = board.after(&moves).ok();
            self.dead_end.solving =
                self.solver(fix).zip(position).map(|(solver, board)| solver.search(&board));
        }
        let dead_end = &mut self.dead_end;
        if let Some(solving) = &mut dead_end.solving {
            match solving.advance(states) {
                // A failure beyond the move budget breaks a fix, but is not a win against the original
                // program.
                _ if solving.is_game_safe() && fix.is_none() => dead_end.is_found = true,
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

    /// Restarts the dead-end search from the first move.
    pub(super) fn forget_dead_end(&mut self) {
        self.dead_end = DeadEndSearch::default();
    }

    /// Returns the number of initial moves after which a win has not been ruled out.
    pub(super) fn winnable_moves(&self) -> usize {
        self.dead_end.open
    }

    /// Returns whether a move that made winning impossible has been found.
    pub(super) fn has_found_dead_end(&self) -> bool {
        self.dead_end.is_found
    }
}
