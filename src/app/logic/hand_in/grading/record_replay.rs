//! Verifies the [records](crate::hand_in::records) of the module by replaying them.
//!
//! The cost of a record is bounded. A Lab run has a fixed duration and at most nine added messages, a puzzle's
//! board refuses overlong games, and a problem has one of three sizes.

use std::collections::BTreeMap;

use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::scenes::debris::run::{Run, is_harness_run};

use crate::logic::hand_in::format::records::RecordState;
use crate::logic::hand_in::{Outcome, puzzles, records};
use crate::state::stored::recorded_task::RecordedTask;

/// The fault whose task is to find an altered timestamp, rather than to rescue Draco.
const ATTACKER: &str = "secure";

/// Grades records, and caches the results because many learners submit the same solution.
pub(crate) struct Replayer<'a> {
    puzzles: &'a [Lesson],
    results: BTreeMap<(String, String), Outcome>,
}

/// Returns the ID of the lesson that consists of the first round of `puzzle`.
pub(crate) fn lesson_of(puzzle: &str) -> Option<&'static str> {
    SinglePuzzle::all().find(|single| single.puzzle == puzzle).map(SinglePuzzle::id)
}

impl<'a> Replayer<'a> {
    /// Creates a replayer. A puzzle is unverified unless its [lesson](lesson_of) is in `puzzles`.
    pub(crate) fn new(puzzles: &'a [Lesson]) -> Self {
        Self { puzzles, results: BTreeMap::new() }
    }

    /// Grades the `evidence` for `task`. Returns `None` if there is none.
    pub(crate) fn grade(&mut self, task: RecordedTask, evidence: &str) -> Option<Outcome> {
        match RecordState::of(evidence) {
            RecordState::Open => None,
            RecordState::Shown => Some(Outcome::Shown),
            RecordState::Replayable => {
                let entry = self.results.entry((task.key(), evidence.to_owned()));
                Some(*entry.or_insert_with(|| replay(task, evidence, self.puzzles)))
            }
            RecordState::Ticked | RecordState::Solved => Some(Outcome::Unverified),
        }
    }
}

/// Replays a record. The page records only successes, so a record that fails is rejected.
fn replay(task: RecordedTask, evidence: &str, lessons: &[Lesson]) -> Outcome {
    let is_solved = match task {
        RecordedTask::Lab(fault) => solves_lab_task(fault, evidence),
        RecordedTask::Problem(kind) => records::read_problem(kind, evidence)
            .is_some_and(|(problem, answer)| problem.mark(&answer).is_ok()),
        RecordedTask::Puzzle(id) => {
            let lesson = lessons.iter().find(|lesson| Some(lesson.id) == lesson_of(id));
            let spec = lesson.and_then(|lesson| lesson.steps.first()?.task.puzzle());
            match spec.map(|spec| puzzles::check(spec, evidence, &|_| None)) {
                None | Some(Outcome::Unverified) => return Outcome::Unverified,
                Some(outcome) => outcome == Outcome::Passed,
            }
        }
    };
    if is_solved { Outcome::Passed } else { Outcome::Rejected }
}

fn solves_lab_task(fault: &str, evidence: &str) -> bool {
    let Some((spec, event)) = records::read_lab(evidence) else { return false };
    // `Run::of` refuses other scenes, seeds and settings without simulating them, except for the harness's.
    let Some(run) = Run::of(spec).filter(|run| !is_harness_run(&run.spec)) else { return false };
    if fault == ATTACKER {
        run.faults() == [ATTACKER] && run.is_saved() && event.is_some() && event == run.first_wrong_vector()
    } else {
        run.rescued_from() == Some(fault)
    }
}
