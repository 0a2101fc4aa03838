//! The stored evidence for a puzzle, `run moves=MOVES`, and the replay that verifies it.

use lightcone_course::board::{Board, FailureEnding, Move};
use lightcone_course::explore::solver::Solver;
use lightcone_course::lesson::puzzle::PuzzleSpec;

use super::evidence::{self, ANSWER, OTHER, RUN, SHOWN};
use super::{Outcome, fixes};

const MOVES: &str = "moves=";

/// Serialises a winning sequence of moves as the step's evidence.
pub(crate) fn evidence_of(moves: &[Move]) -> String {
    format!("{RUN} {MOVES}{}", Move::write(moves))
}

/// Parses the moves in `evidence`. Returns `None` if it contains anything else.
pub(crate) fn moves(evidence: &str) -> Option<Vec<Move>> {
    Move::read(evidence.strip_prefix(RUN)?.trim_start().strip_prefix(MOVES)?)
}

/// Replays `moves` against the program that the learner had to break. They pass if all are legal and lead to
/// a failure.
pub(crate) fn replay(spec: &PuzzleSpec, moves: &[Move]) -> Outcome {
    let start = spec.board(spec.attacked());
    // The program has an error, or the interpreter is not loaded.
    if start.failed_assertion().is_some() {
        return Outcome::Unverified;
    }
    let Ok(game) = start.after(moves) else { return Outcome::Rejected };
    evidence::outcome(Some(
        game.failed_assertion().is_some() || spec.attacked().is_some() && fails_later(&start, &game),
    ))
}

/// Returns whether continuing `game` without faults leads to a failure that moves alone cannot reach. The
/// puzzle screen also counts that as breaking a patch.
fn fails_later(start: &Board, game: &Board) -> bool {
    let run = Solver::new(start).ok().and_then(|solver| solver.continuation(game));
    run.is_some_and(|run| {
        run.close != FailureEnding::Halt || start.after(&[game.moves(), run.rest].concat()).is_err()
    })
}

/// Grades a hand-in's evidence for a puzzle. `holds` supplies the verdict on a fix.
pub(super) fn check(spec: &PuzzleSpec, evidence: &str, holds: evidence::Passes<'_>) -> Outcome {
    match evidence::kind(evidence) {
        RUN if spec.asks_for_fix() => {
            fixes::program(spec, evidence).map_or(Outcome::Rejected, |text| evidence::outcome(holds(&text)))
        }
        RUN => moves(evidence).map_or(Outcome::Rejected, |moves| replay(spec, &moves)),
        ANSWER | OTHER => Outcome::Rejected,
        SHOWN => Outcome::Shown,
        _ => Outcome::Unverified,
    }
}
