//! A self-contained unit of work on a fault matrix cell: the serialised row, the column's ID and the seeds.
//!
//! A worker needs nothing else, so it can run in a thread with separate memory, and the scheduler has almost
//! nothing to do. Must not depend on how tasks and results are transported.

use std::ops::Range;

use lightcone_course::explore::matrix::{Cell, Column};
use lightcone_course::explore::{Matrix, Row, Sweep, Tally, smallest};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::BadSetting;
use lightcone_words::say;

use super::thousands;
use crate::logic::address::link::{Link, NO_HASH};
use crate::state::view::{Selection, view_of};

/// A request to run one cell of the fault matrix with a range of seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The matrix row, as serialised by [`Row::write`].
    pub row: String,
    /// The matrix column, as identified by [`Column::id`].
    pub column: String,
    /// The random seeds to run.
    pub seeds: Range<u64>,
}

/// The smallest failing run found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Smallest {
    /// A link to the point in the run at which the claim is violated.
    pub link: String,
    /// The number of fault effects that remain after shrinking.
    pub left: usize,
    /// The number of fault effects before shrinking.
    pub of: usize,
    /// The number of runs tried while shrinking.
    pub tries: u32,
    /// Whether the run is minimal, so that none of its remaining fault effects can be removed.
    pub is_least: bool,
}

impl Smallest {
    /// Describes the result of shrinking in one sentence.
    pub fn says(&self) -> String {
        let Self { left, of, tries, is_least, .. } = self;
        let [count, all, runs] = [*left as u64, *of as u64, u64::from(*tries)].map(thousands);
        let kept = match (left, of) {
            (_, 0) => say!("task.the-smallest-failing-run").to_owned(),
            (0, 1) => say!("task.the-smallest-failing-run-2").to_owned(),
            (0, _) => say!("task.the-smallest-failing-run-3", all),
            (1, 1) => say!("task.the-smallest-failing-run-4").to_owned(),
            (1, _) => say!("task.the-smallest-failing-run-5", all),
            _ => say!("task.the-smallest-failing-run-6", all, count),
        };
        let end = match (is_least, left) {
            (false, _) => {
                say!("task.after-runs-the-search", runs)
            }
            (true, 0) => String::new(),
            (true, 1) => say!("task.and-without-it-the").to_owned(),
            (true, _) => say!("task.and-without-any-one").to_owned(),
        };
        format!("{kept}{end}.")
    }
}

impl Task {
    /// Creates a task that runs `cell` with the given seeds.
    pub fn new(matrix: &Matrix, cell: Cell, seeds: Range<u64>) -> Self {
        let (row, column) = (matrix.rows[cell.row].write(), matrix.columns[cell.column].id());
        Self { row, column, seeds }
    }

    fn read(&self) -> Result<(Row, RunSpec), BadSetting> {
        let row = Row::read(&self.row).map_err(|bad| BadSetting(bad.0))?.pop();
        let row = row.ok_or_else(|| BadSetting(say!("task.the-task-names-no").to_owned()))?;
        let spec = row.spec(&Column::read(&self.column)?.faults)?;
        Ok((row, spec))
    }

    /// Searches the task's seeds for the smallest failing run. Returns `None` if no seed violates the claim.
    ///
    /// # Errors
    /// Fails if the task's row or column is invalid.
    pub fn smallest(&self) -> Result<Option<Smallest>, BadSetting> {
        let (row, spec) = self.read()?;
        let seeds = self.seeds.clone().map(Seed);
        Ok(smallest(&spec, row.claim, row.until, seeds).map(|shrunk| {
            let mut view = view_of(shrunk.spec.scene);
            view.selection = shrunk.violation.map_or(Selection::Nothing, Selection::Event);
            let (spec, position) = (shrunk.spec, shrunk.position);
            let (format, hash) = (crate::FORMAT, NO_HASH.to_owned());
            let link = Link { spec, position, view, format, hash }.write();
            let (left, of, tries, is_least) = (shrunk.left, shrunk.of, shrunk.tries, shrunk.is_least);
            Smallest { link, left, of, tries, is_least }
        }))
    }
}

/// Executes fault matrix tasks. Consecutive tasks for the same cell reuse the simulator's memory.
#[derive(Default)]
pub struct Counter {
    last: Option<(Task, Sweep)>,
}

impl Counter {
    /// Runs the task's seeds and counts the verdicts on its claim.
    ///
    /// # Errors
    /// Fails if the task's row or column is invalid.
    pub fn count(&mut self, task: &Task) -> Result<Tally, BadSetting> {
        let is_same = |last: &Task| last.row == task.row && last.column == task.column;
        let mut sweep = match self.last.take() {
            Some((last, sweep)) if is_same(&last) => sweep,
            _ => {
                let (row, spec) = task.read()?;
                Sweep::of_claim(spec, row.claim, row.until)
            }
        };
        let tally = sweep.tally_of(task.seeds.clone().map(Seed));
        self.last = Some((task.clone(), sweep));
        Ok(tally)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Model;
    use lightcone_course::explore::matrix::Worker;
    use lightcone_course::scenes::Verdict;
    use lightcone_engine::base::Duration;

    fn matrix() -> Matrix {
        let rows = Row::read(
            "letters | Both are answered | crossed-letters both-answered | reliable.loss=300000\n\
             telemetry | Others answer | telemetry others-answer | telemetry.cause=4 | 7 s",
        );
        let columns = ["reliable", "latency"].map(|fault| Column { faults: vec![fault] }).to_vec();
        Matrix { rows: rows.expect("rows"), columns, seeds: 0..9 }
    }

    #[test]
    fn serialised_task_gives_the_same_results_as_running_its_seeds_directly() {
        let matrix = matrix();
        let (mut counter, mut worker) = (Counter::default(), Worker::default());
        for chunk in matrix.chunks() {
            let task = Task::new(&matrix, chunk.cell, chunk.seeds.clone());
            let tally = counter.count(&task).expect("a task");
            assert_eq!(Ok(tally), worker.work(&matrix, &chunk), "{chunk:?}");
        }
    }

    #[test]
    fn link_to_the_smallest_failing_run_reproduces_the_failure() {
        let matrix = matrix();
        let task = Task::new(&matrix, Cell::default(), 0..30);
        let smallest = task.smallest().expect("a task").expect("letters are lost");
        assert_eq!(smallest.left, 1);
        let mut model = Model::open(Link::parse(&smallest.link).expect("a link"));
        assert!(model.notices.is_empty(), "{:?}", model.notices);
        while model.is_moving() {
            model.update(crate::Msg::ToEnd);
        }
        model.update(crate::Msg::ToEnd);
        while model.is_moving() {
            model.update(crate::Msg::Tick { passed: Duration::secs(1), turns_most: 1_000 });
        }
        assert_ne!(model.findings()[4].verdict, Verdict::Holds);
        let whole = Task::new(&matrix, Cell { row: 0, column: 1 }, 0..1);
        assert_eq!(whole.smallest(), Ok(None), "latency alone loses nothing");
    }

    #[test]
    fn task_with_unknown_row_or_column_is_rejected() {
        let task = Task::new(&matrix(), Cell::default(), 0..1);
        for (row, column, part) in [
            ("letters | Letters | crossed-letters 99", "reliable", "\"99\" is not a property"),
            ("", "reliable", "does not say which row"),
            (task.row.as_str(), "gravity", "no assumption \"gravity\""),
        ] {
            let wrong = Task { row: row.to_owned(), column: column.to_owned(), seeds: 0..1 };
            assert!(Counter::default().count(&wrong).is_err_and(|why| why.0.contains(part)), "{wrong:?}");
            assert!(wrong.smallest().is_err());
        }
    }

    #[test]
    fn summary_of_a_shrunk_failing_run_says_whether_the_run_is_minimal() {
        let says =
            |left, of, is_least| Smallest { link: String::new(), left, of, tries: 4_321, is_least }.says();
        assert_eq!(
            says(1, 37, true),
            "The run still fails with only one of its 37 injected faults. If that fault is removed, the \
             property holds."
        );
        assert_eq!(
            says(12, 2_000, false),
            "The run fails with 12 of the original 2,000 injected faults. Even fewer faults might cause the \
             failure: the search stopped early, after 4,321 attempts."
        );
        assert!(says(0, 5, true).ends_with("when all 5 of its injected faults are removed."));
    }
}
