//! A step that poses a puzzle. The view holds the game in progress, and submits the evidence of a win.

use std::sync::Arc;

use lightcone_course::board::Move;
use lightcone_course::explore::solver::{Solver, Verdict};
use lightcone_course::lesson::puzzle::PuzzleSpec;

use super::kind::{Entry, Kind};
use crate::logic::hand_in::{Outcome, puzzles};
use crate::logic::lesson::credit;
use crate::logic::screens::puzzle::{Game, GameMsg, Round};
use crate::{Model, Pace, Told};

pub(super) struct Puzzle;

impl Kind for Puzzle {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.pace = Pace::Still;
        model.lesson.set_target(None, 0);
        model.announce_heading();
    }

    fn commit(&self, _: &mut Model) {}

    fn reveal(&self, model: &mut Model) -> bool {
        model.note_solution_shown();
        finish(model);
        true
    }
}

fn finish(model: &mut Model) {
    let told = spec(model).filter(|spec| !spec.has_next_round).map(|spec| feedback(spec)).unwrap_or_default();
    model.lesson.replace_texts(told);
    model.answered();
}

/// Returns the texts shown once the puzzle is solved.
pub(crate) fn feedback(spec: &PuzzleSpec) -> Told {
    Told { result: spec.result.clone(), reply: String::new(), answer: spec.answer.clone() }
}

/// Returns the current step's puzzle, if any.
pub fn spec(model: &Model) -> Option<&Arc<PuzzleSpec>> {
    model.guide().task().puzzle()
}

/// Returns the recorded winning moves for the current step, unless the puzzle has changed so that they no
/// longer win.
pub fn recorded(model: &Model) -> Option<Vec<Move>> {
    win_in(spec(model)?, model.present_evidence())
}

fn win_in(spec: &PuzzleSpec, evidence: &str) -> Option<Vec<Move>> {
    puzzles::moves(evidence).filter(|moves| puzzles::replay(spec, moves) == Outcome::Passed)
}

/// Finds a shortest winning sequence of moves, for lectures and answer keys.
pub fn solution(spec: &PuzzleSpec) -> Option<Vec<Move>> {
    let start = spec.board(spec.attacked());
    match Solver::new(&start).ok()?.search(&start).run() {
        Verdict::Breakable(moves) => Some(moves),
        Verdict::BreakableLater(run) if spec.attacked().is_some() => Some(run.moves),
        Verdict::Safe | Verdict::Unproven(_) | Verdict::BreakableLater(_) => None,
    }
}

/// Returns the index of the first offered fix that is correct.
pub(crate) fn sound_fix(spec: &PuzzleSpec) -> Option<usize> {
    spec.fixes.iter().position(|fix| fix.is_sound && !fix.is_hidden)
}

/// Returns the winning moves of each earlier round of the current puzzle. If a round has no recorded win, a
/// shortest solution is used.
///
/// # Errors
/// Returns the step index of the first round that the learner skipped, because the current round would reveal
/// its solution. Skipping is allowed if `is_lecture` is set.
pub fn earlier_wins(model: &Model, is_lecture: bool) -> Result<Vec<Vec<Move>>, usize> {
    let (guide, mut wins) = (model.guide(), Vec::new());
    let earlier = (0..guide.step).rev().map_while(|place| {
        Some((place, guide.steps().get(place)?.task.puzzle().filter(|spec| spec.has_next_round)?))
    });
    let mut earlier = Vec::from_iter(earlier.filter(|(_, spec)| !spec.asks_for_fix()));
    while let Some((place, spec)) = earlier.pop() {
        let evidence = guide.progress.evidence(model.lesson_id(), &guide.steps()[place].id);
        if evidence.is_empty() && !is_lecture {
            return Err(place);
        }
        wins.push(win_in(spec, evidence).or_else(|| solution(spec)).ok_or(place)?);
    }
    Ok(wins)
}

/// Restores a puzzle game from `stored`, the output of [`Game::write`]. Falls back to the fresh game `new`.
/// If the stored game is not won but the learner's progress records a win, restores that win instead.
pub fn resumed(model: &Model, mut new: Game, stored: &str) -> Game {
    let (Some(spec), evidence) = (spec(model), model.present_evidence()) else { return new };
    let mut old = Game::new(spec);
    // The puzzle may have changed. The game then resumes after the moves that are still valid.
    let _ = old.resume(stored);
    if evidence.is_empty() {
        // A fix left over from another attempt must not earn the point automatically.
        old.update(GameMsg::Stop);
    }
    let fits = spec.round.is_none() || old.round() == Round::of_step(spec);
    let is_won = fits && old.evidence().is_some();
    let is_recorded = if spec.asks_for_fix() { !fits } else { !is_won && recorded(model).is_some() };
    if is_recorded {
        new.restore(evidence);
    }
    // Discard a win without evidence: the progress was erased, along with any record of hints.
    if is_recorded || !fits || is_won && evidence.is_empty() { new } else { old }
}

/// Records that a hint was used, which forfeits the point unless the learner has already won.
pub fn note_hint(model: &mut Model) {
    if spec(model).is_some() {
        model.note_solution_shown();
    }
}

/// Completes the step if `moves` make the puzzle's program fail.
pub fn submit(model: &mut Model, moves: &[Move]) {
    if spec(model).is_some_and(|spec| !spec.asks_for_fix() && puzzles::replay(spec, moves) == Outcome::Passed)
    {
        record(model, &puzzles::evidence_of(moves));
    }
}

/// Completes the step with evidence from [`Game::evidence`].
pub fn record(model: &mut Model, evidence: &str) {
    if credit::replaces(evidence, model.present_evidence()) {
        model.set_present_evidence(evidence);
    }
    finish(model);
}
