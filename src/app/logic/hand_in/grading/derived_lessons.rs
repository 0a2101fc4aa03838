//! Built-in lessons that have no file, because their source is derived from another lesson: additional
//! problem sets and single puzzles.

use lightcone_course::lesson::puzzle::StepRound;
use lightcone_course::lesson::syllabus;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_words::say;

use crate::logic::address::task_link;
use crate::logic::hand_in::problem_set_copies;

/// Returns the ID of the lesson from which the lesson `id` is derived, if any.
pub fn source(id: &str) -> Option<&'static str> {
    problem_set_copies::origin(id).map(|(first, _)| first.id).or_else(|| Some(SinglePuzzle::find(id)?.set.id))
}

/// Returns whether `id` names a built-in lesson, either with its own file or [generated](is_generated).
pub fn is_built_in(id: &str) -> bool {
    syllabus::find(id).is_some() || is_generated(id)
}

/// Returns whether the lesson `id` needs no file, because it is derived from another or is a [task](task_link).
pub fn is_generated(id: &str) -> bool {
    source(id).is_some() || task_link::is_task(id)
}

/// Generates the text of lesson `id`, a problem set or single puzzle, from the text of its [`source`] lesson.
/// Returns `None` if the source lacks the required puzzle, as a teacher's modified copy might.
pub fn text(id: &str, source: &str) -> Option<String> {
    match problem_set_copies::origin(id) {
        Some((_, n)) => Some(problem_set_copies::text(source, n)),
        None => of_puzzle(SinglePuzzle::find(id)?, source),
    }
}

/// Returns the display name of a puzzle round.
pub fn round_name(round: StepRound) -> &'static str {
    match round {
        StepRound::Break => say!("round.break"),
        StepRound::Patch => say!("round.patch"),
        StepRound::Fix => say!("round.fix"),
        StepRound::Write => say!("round.write"),
    }
}

/// Generates the text of a lesson with just one puzzle. Copies the puzzle's step from the lesson text `set`,
/// then adds a step for each of the puzzle's later rounds. Returns `None` if `set` lacks the puzzle.
fn of_puzzle(single: SinglePuzzle, set: &str) -> Option<String> {
    let (mut lines, id) = (set.lines(), ["{#", single.puzzle, "}"].concat());
    let heading = lines.find_map(|line| line.trim_end().strip_suffix(id.as_str()))?;
    let (mut title, mut steps) = (single.puzzle, [heading, "{#break}\n"].concat());
    for line in lines.take_while(|line| !line.starts_with("## ")) {
        title = line.strip_prefix("title:").map_or(title, str::trim);
        steps.extend([line, "\n"]);
        if line.trim_end() == "```puzzle" {
            steps.extend(["round: ", StepRound::Break.id(), "\n"]);
        }
    }
    for &round in &single.rounds()[1..] {
        steps += &[
            "\n## ",
            round_name(round),
            " {#",
            round.id(),
            "}\n\n```puzzle\nround: ",
            round.id(),
            "\n```\n",
        ]
        .concat();
    }
    Some(["# ", title, "\n\n", &steps].concat())
}
