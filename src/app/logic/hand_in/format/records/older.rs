//! Finds evidence for a recorded task in work that has no record: in the backup, and in lessons that pose the
//! same puzzle or problem.

use lightcone_analysis::practice::{Kind, Size};
use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::StepRound;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;

use super::{TICKED, is_better, of_answer, of_puzzle};
use crate::logic::hand_in::format::identity::Identity;
use crate::logic::hand_in::format::problems::Learner;
use crate::logic::hand_in::{HandIn, problem_set_copies, problems};
use crate::logic::screens::practice::Address;
use crate::logic::screens::puzzle::marks::HELPED;
use crate::logic::storage::keys::{PRACTISED, PUZZLE_MOVES, PUZZLE_WIN, RESCUES};
use crate::state::stored::evidence::{SHOWN, SOLVED};
use crate::state::stored::recorded_task::RecordedTask;

/// Returns the best evidence for `task` anywhere in `work`, in the format of a record. Returns [`TICKED`] if the
/// task is only marked as done, and an empty string if it is open. The record itself wins a tie.
pub fn best(work: &HandIn, task: RecordedTask) -> String {
    let older = match task {
        RecordedTask::Lab(fault) => {
            vec![ticked(work.backup.get(&RESCUES.name()).split_whitespace().any(|id| id == fault))]
        }
        RecordedTask::Puzzle(id) => puzzle_evidence(work, id),
        RecordedTask::Problem(kind) => problem_evidence(work, kind),
    };
    let own = work.records.get(&task.key()).to_owned();
    older.into_iter().fold(own, |best, other| if is_better(&other, &best) { other } else { best })
}

fn ticked(is_ticked: bool) -> String {
    if is_ticked { TICKED } else { "" }.to_owned()
}

fn puzzle_evidence(work: &HandIn, id: &str) -> Vec<String> {
    let [win, moves] = [&PUZZLE_WIN, &PUZZLE_MOVES].map(|family| work.backup.get(&family.of(id).name()));
    let mut all = vec![match Move::read(moves) {
        _ if win.ends_with(HELPED) => SHOWN.to_owned(),
        Some(moves) if !moves.is_empty() => of_puzzle(&moves, false),
        _ => ticked(!win.is_empty()),
    }];
    if let Some(single) = SinglePuzzle::all().find(|single| single.puzzle == id) {
        let steps = single.levels().map(|level| (level.id(), StepRound::Break.id()));
        for (lesson, step) in steps.chain([(single.set.id, single.puzzle)]) {
            all.push(work.progress.evidence(lesson, step).to_owned());
        }
    }
    all
}

fn problem_evidence(work: &HandIn, kind: Kind) -> Vec<String> {
    let mut all = vec![ticked(!work.backup.get(&PRACTISED.of(kind.id()).name()).is_empty())];
    for lesson in work.progress.lessons() {
        let original = problem_set_copies::origin(lesson).map_or(lesson, |(topic, _)| topic.id);
        if original.strip_prefix("practice-") == Some(kind.id()) {
            all.extend(Size::ALL.into_iter().filter_map(|size| of_problem_step(work, lesson, kind, size)));
        }
    }
    all
}

/// Converts the evidence of a built-in problem set's step, whose ID is its size. Returns `None` if the step is
/// open, or was solved under another name.
fn of_problem_step(work: &HandIn, lesson: &str, kind: Kind, size: Size) -> Option<String> {
    let evidence = work.progress.evidence(lesson, size.id());
    if matches!(evidence, SOLVED | SHOWN) {
        return Some(evidence.to_owned());
    }
    let owner = problems::owner(evidence, &Learner::counted(&Identity::of(work), evidence))?;
    let seed = problems::personal_seed(kind, size, (lesson, size.id()), owner);
    Some(of_answer(Address { kind, size, seed }, problems::field(evidence, problems::IS)?))
}
