//! A step that is a puzzle. Its view holds the game while it is played, and submits the moves of a win.

use std::sync::Arc;

use lightcone_course::board::Move;
use lightcone_course::explore::solver::{Solver, Verdict};
use lightcone_course::lesson::puzzle::PuzzleSpec;

use super::{Entry, Kind};
use crate::hand_in::{Outcome, puzzles};
use crate::lesson::credit;
use crate::{Model, Pace, Told};

pub(super) struct Puzzle;

impl Kind for Puzzle {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.pace = Pace::Still;
        model.lesson.aim(None, 0);
        model.say_heading();
    }

    fn commit(&self, _: &mut Model) {}

    fn reveal(&self, model: &mut Model) -> bool {
        model.note_solution_shown();
        finish(model);
        true
    }
}

fn finish(model: &mut Model) {
    let told = spec(model).map(|spec| told(spec)).unwrap_or_default();
    model.lesson.tell_instead(told);
    model.answered();
}

/// What is said once a puzzle is solved.
pub(crate) fn told(spec: &PuzzleSpec) -> Told {
    Told { result: spec.result.clone(), reply: String::new(), answer: spec.answer.clone() }
}

/// The puzzle of the present step.
pub fn spec(model: &Model) -> Option<&Arc<PuzzleSpec>> {
    model.guide().staging()?.puzzle.as_ref()
}

/// The win that is on record for the present step, unless its puzzle has changed so that it wins no more.
pub fn recorded(model: &Model) -> Option<Vec<Move>> {
    let (spec, moves) = (spec(model)?, puzzles::moves(model.present_evidence())?);
    (puzzles::replay(spec, &moves) == Outcome::Passed).then_some(moves)
}

/// A shortest win, for a lecture and a key.
pub fn solution(spec: &PuzzleSpec) -> Option<Vec<Move>> {
    let start = spec.board(None);
    match Solver::new(&start).ok()?.search(&start).run() {
        Verdict::Breakable(moves) => Some(moves),
        Verdict::Safe | Verdict::Unproven(_) | Verdict::BreakableLater(_) => None,
    }
}

/// Takes away the point for a hint on the given program, unless the learner has won before.
pub fn note_hint(model: &mut Model) {
    if spec(model).is_some() {
        model.note_solution_shown();
    }
}

/// Ends the step if the moves break its program.
pub fn submit(model: &mut Model, moves: &[Move]) {
    if spec(model).is_none_or(|spec| puzzles::replay(spec, moves) != Outcome::Passed) {
        return;
    }
    let evidence = puzzles::evidence_of(moves);
    if credit::replaces(&evidence, model.present_evidence()) {
        model.set_present_evidence(&evidence);
    }
    finish(model);
}
