//! The stored evidence for a puzzle, `run moves=MOVES`, and the replay that verifies it.

use lightcone_course::board::{Board, FailureEnding, Move};
use lightcone_course::explore::solver::Solver;
use lightcone_course::lesson::puzzle::PuzzleSpec;

use crate::logic::hand_in::{Outcome, evidence, fixes};
use crate::state::stored::evidence::{ANSWER, OTHER, RUN, SHOWN};

const MOVES: &str = "moves=";

/// Serialises a winning sequence of moves as the step's evidence.
pub(crate) fn evidence_of(moves: &[Move]) -> String {
    format!("{RUN} {MOVES}{}", Move::write(moves))
}

/// Parses the moves in `evidence`. Returns `None` if it contains anything else.
pub(crate) fn moves(evidence: &str) -> Option<Vec<Move>> {
    Move::read(evidence.strip_prefix(RUN)?.trim_start().strip_prefix(MOVES)?)
}

/// Grades a puzzle solution by replaying its `moves` against the version of the program that the learner had
/// to break. The solution passes if every move is legal and the program fails as a result.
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

/// Returns whether the program fails when the puzzle state `game` runs on without further faults. Only
/// failures that the player's moves cannot reach directly count. The puzzle screen likewise accepts these as
/// defeating a patched program.
fn fails_later(start: &Board, game: &Board) -> bool {
    let run = Solver::new(start).ok().and_then(|solver| solver.continuation(game));
    run.is_some_and(|run| {
        run.close != FailureEnding::Halt || start.after(&[game.moves(), run.rest].concat()).is_err()
    })
}

/// Grades the puzzle solution recorded in `evidence`. If the solution is a corrected program, `holds` decides
/// whether it works.
pub(crate) fn check(spec: &PuzzleSpec, evidence: &str, holds: evidence::Passes<'_>) -> Outcome {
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
