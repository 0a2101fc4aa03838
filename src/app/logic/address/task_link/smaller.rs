//! Searches for a solution of a task that has fewer faults than its author's.

use std::sync::Arc;

use lightcone_course::protocols::search::{Question, Search, fitted_budget};
use lightcone_course::protocols::task::{Objective, ProtocolTask};
use lightcone_words::say;

use super::draft::Draft;
use crate::logic::lab::search;
use crate::logic::lesson::protocol_task::work;

/// The number of runs that *Set as task* simulates, including those that shrink a solution.
const RUNS: u64 = 4_000;

/// A search for a solution below a task's target, which advances by one run at a time.
pub struct Smaller {
    search: Search,
    target: usize,
    runs_left: u64,
}

impl Smaller {
    /// Starts a short search below the teacher's own number of faults. Returns `None` like [`Self::new`].
    pub fn of_draft(draft: &Draft) -> Option<Self> {
        let task = draft.as_solved()?;
        let runs = fitted_budget(&task.protocol, &task.start, RUNS);
        Self::new(task, runs)
    }

    /// Starts a search of at most `runs` runs. Returns `None` if the target is 0, or the goal is not a failure.
    pub fn new(task: ProtocolTask, runs: u64) -> Option<Self> {
        if task.target == 0 || task.objective == Objective::Restore {
            return None;
        }
        let (target, usual) =
            (task.target, search::question(&task.protocol, task.start.clone(), Some(&task.property)));
        // The task decides whether a struck rule must be to blame.
        let question = Question { budget: runs, struck: Vec::new(), task: Some(Arc::new(task)), ..usual };
        Some(Self { search: Search::new(&question), target, runs_left: runs })
    }

    /// Simulates the next run. Returns `false` if there was none left.
    pub fn advance(&mut self) -> bool {
        if self.runs_left == 0 || self.search.is_over() {
            return false;
        }
        self.runs_left -= 1;
        self.search.advance();
        true
    }

    /// Returns a sentence about the smaller solution, and its actions, if one has been found.
    pub fn found(&self) -> Option<(String, Vec<String>)> {
        let task = self.search.question().task.as_ref()?;
        let failure =
            self.search.failure().filter(|it| it.faults < self.target && work::earns_point(task, &it.run))?;
        let actions = search::actions(&self.search.question().protocol, &failure.run);
        Some((say!("set-task.smaller", n = failure.faults), actions))
    }
}
