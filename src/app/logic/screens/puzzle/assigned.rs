//! Credits the puzzles that a course assigns with the solutions that the learner found elsewhere: on the puzzle
//! screen, or in another lesson that poses the same round.

use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::StepRound;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;

use super::marks::{HELPED, Stored};
use crate::Progress;
use crate::logic::hand_in::puzzles;
use crate::logic::storage::keys::{EVIDENCE, Key, PUZZLE_MOVES, PUZZLE_SOLUTION, PUZZLE_WIN};
use crate::state::stored::evidence::{RUN, kind};

/// A lesson step that poses one round of a built-in puzzle.
#[derive(Clone, Copy)]
struct Step {
    id: &'static str,
    puzzle: SinglePuzzle,
    round: StepRound,
}

/// Returns the steps of `lesson` if it is a single puzzle or a puzzle set, and otherwise none.
fn steps(lesson: &str) -> Vec<Step> {
    if let Some(puzzle) = SinglePuzzle::find(lesson) {
        return puzzle.rounds().iter().map(|&round| Step { id: round.id(), puzzle, round }).collect();
    }
    let of_set = SinglePuzzle::all().filter(|puzzle| puzzle.set.id == lesson);
    of_set.map(|puzzle| Step { id: puzzle.puzzle, puzzle, round: StepRound::Break }).collect()
}

/// Returns whether `lesson` poses the built-in puzzle `id`.
pub fn poses(lesson: &str, id: &str) -> bool {
    steps(lesson).iter().any(|step| step.puzzle.puzzle == id)
}

/// Returns the storage key for the solution of a later round that was won on the puzzle screen.
pub fn solution_key(puzzle: &str, round: StepRound) -> Key {
    PUZZLE_SOLUTION.of(&[puzzle, round.id()].join("/"))
}

fn evidence(lesson: &str, step: &str, stored: Stored<'_>) -> Option<String> {
    stored(&EVIDENCE.of(&[lesson, step].join("/"))).filter(|evidence| !evidence.is_empty())
}

/// Returns evidence that the learner has won the round of `step` without a hint.
fn solution(Step { puzzle, round, .. }: Step, stored: Stored<'_>) -> Option<String> {
    let (id, mut found) = (puzzle.puzzle, Vec::new());
    if round == StepRound::Break {
        if stored(&PUZZLE_WIN.of(id)).is_some_and(|win| !win.ends_with(HELPED))
            && let Some(moves) = stored(&PUZZLE_MOVES.of(id)).and_then(|moves| Move::read(&moves))
            && !moves.is_empty()
        {
            found.push(puzzles::evidence_of(&moves));
        }
        found.extend(evidence(puzzle.set.id, id, stored));
    }
    found.extend(stored(&solution_key(id, round)));
    found.extend(puzzle.levels().filter_map(|level| evidence(level.id(), round.id(), stored)));
    found.into_iter().find(|evidence| kind(evidence) == RUN)
}

/// Returns the progress that solutions from elsewhere add to `lesson`, and the IDs of the steps that they complete.
/// A step that has a result keeps it, so a hint in the lesson still forfeits the point.
pub fn earned(lesson: &str, stored: Stored<'_>) -> (Progress, Vec<&'static str>) {
    let (mut progress, mut solved, mut line) = (Progress::default(), Vec::new(), String::new());
    for step in steps(lesson) {
        line.extend([" ", step.id]);
        if evidence(lesson, step.id, stored).is_none()
            && let Some(solution) = solution(step, stored)
        {
            line.push('+');
            progress.set_evidence(lesson, step.id, &solution);
            solved.push(step.id);
        }
    }
    progress.restore(lesson, &line);
    (progress, solved)
}
