//! Printed puzzles. A worksheet has the rules and initial state, and the answer key adds a shortest solution
//! and the correct fixes.

use std::sync::Arc;

use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::{PuzzleSpec, StepRound};
use lightcone_diagram::{Theme, svg};
use lightcone_words::markup::escape;
use lightcone_words::say;

use super::{Print, PrintedStep, Task, WIDTH, height};
use crate::logic::hand_in::format::fixes::diff;
use crate::logic::lesson::kinds::puzzle::{feedback, solution, sound_fix};
use crate::logic::screens::puzzle::Game;

/// Adds a puzzle to a printed step whose heading and text are already set.
pub(super) fn complete(mut printed: PrintedStep, spec: &Arc<PuzzleSpec>, print: Print) -> PrintedStep {
    if spec.asks_for_fix() {
        return fix(printed, spec, print);
    }
    if let Some(patch) = spec.attacked().map(|patch| &spec.fixes[patch]) {
        printed.text += &format!("<p>{} <strong>{}</strong></p>", patch.patch, patch.goal);
    }
    let moves = if print == Print::Key { solution(spec) } else { None };
    let game = game_after(spec, moves.as_deref().unwrap_or_default());
    let (shown, names) = (game.shown(), game.board().engine().trace().names());
    printed.text += &list(
        say!("paper.puzzle.rules"),
        spec.version(spec.attacked()).rules.iter().map(|it| it.sentence.clone()),
    );
    printed.text += &paragraph(&say!("paper.puzzle.moves", bounds = spec.budget.describe(names)));
    let drawing = shown.view.picture(WIDTH, height(names.len())).whole();
    printed.picture = svg::write(&drawing, Theme::Light);
    if print == Print::Worksheet {
        say!("paper.puzzle.start").clone_into(&mut printed.caption);
        (printed.task, printed.instruction) = (Some(Task::Goal), say!("paper.task.puzzle"));
        return printed;
    }
    printed.caption = game.board().failed_assertion().map(|harm| harm.what).unwrap_or_default();
    if !spec.has_next_round {
        printed.told = feedback(spec);
    }
    printed.told.answer += &match moves {
        Some(_) => list(say!("paper.puzzle.shortest"), shown.columns.iter().map(|said| escape(said))),
        None => paragraph(say!("paper.puzzle.unsolved")),
    };
    with_fixes(printed, spec)
}

/// Adds a puzzle to a step of a lesson's notes: the rules, a picture of a shortest solution, the bug and the
/// correct fixes.
pub(super) fn complete_for_notes(
    mut printed: PrintedStep,
    spec: &Arc<PuzzleSpec>,
    size: (f64, f64),
) -> PrintedStep {
    printed.text += &list(say!("paper.puzzle.rules"), spec.given.rules.iter().map(|it| it.sentence.clone()));
    (printed.picture, printed.told) = (won_picture(spec, size), feedback(spec));
    with_fixes(printed, spec)
}

/// Fills in the printed step for a puzzle round that asks for a fix.
fn fix(mut printed: PrintedStep, spec: &PuzzleSpec, print: Print) -> PrintedStep {
    let is_written = spec.round == Some(StepRound::Write);
    let code = |text: &str| format!("<pre>{}</pre>", escape(text));
    let slots = spec.slots.slots.iter().map(|(before, options)| format!("{before}[{}]", options.join(" / ")));
    if !is_written {
        printed.text += &paragraph(&String::from_iter(slots.chain([spec.slots.end.clone()])));
    }
    if print == Print::Worksheet {
        printed.text.extend(is_written.then(|| code(&spec.given.text)));
        printed.task = Some(Task::Goal);
        printed.instruction = if is_written { say!("paper.task.cure") } else { say!("paper.task.slots") };
        return printed;
    }
    printed.told = feedback(spec);
    printed = with_fixes(printed, spec);
    if let Some(fix) = sound_fix(spec).map(|fix| &spec.fixes[fix]) {
        printed.told.answer += &match is_written {
            true => code(&diff(&spec.given.text, &fix.version.text).join("\n")),
            false => paragraph(&spec.slots.sentence(&fix.choice)),
        };
    }
    printed
}

/// Adds the correct fixes to the answer key of a puzzle's last step.
fn with_fixes(mut printed: PrintedStep, spec: &PuzzleSpec) -> PrintedStep {
    for fix in spec.fixes.iter().filter(|fix| fix.is_sound && !spec.has_next_round) {
        let label = escape(say!("paper.puzzle.cure"));
        printed.told.answer += &format!("<p><strong>{label}</strong> {} {}</p>", fix.sentence, fix.why);
    }
    printed
}

/// Draws a shortest solution of the puzzle as SVG, at the given size in pixels and in the web page's colours.
pub fn won_picture(spec: &Arc<PuzzleSpec>, (width, height): (f64, f64)) -> String {
    let game = game_after(spec, &solution(spec).unwrap_or_default());
    svg::write(&game.shown().view.picture(width, height).whole(), Theme::Page)
}

/// Draws the puzzle's run without message reordering as SVG. Draws the initial state instead if that run
/// would reveal the bug.
pub fn healthy_picture(spec: &Arc<PuzzleSpec>, (width, height): (f64, f64)) -> String {
    let start = Game::new(spec);
    let run = lightcone_course::puzzle::healthy(start.board());
    let game = if run.failed_assertion().is_none() { game_after(spec, &run.moves()) } else { start };
    svg::write(&game.shown().view.picture(width, height).whole(), Theme::Page)
}

fn game_after(spec: &Arc<PuzzleSpec>, moves: &[Move]) -> Game {
    let first =
        spec.attacked().and_then(|_| solution(&PuzzleSpec { round: None, ..PuzzleSpec::clone(spec) }));
    let mut game = Game::of_step(spec, first.as_slice(), true);
    game.play_from_start(moves);
    game
}

/// Formats HTML items as a numbered list below `label`. Returns an empty string if there are no items.
fn list(label: &str, items: impl Iterator<Item = String>) -> String {
    let items: String = items.flat_map(|item| ["<li>".to_owned(), item, "</li>".to_owned()]).collect();
    if items.is_empty() {
        items
    } else {
        format!("<p><strong>{}</strong></p><ol>{items}</ol>", escape(label))
    }
}

fn paragraph(text: &str) -> String {
    format!("<p>{}</p>", escape(text))
}
