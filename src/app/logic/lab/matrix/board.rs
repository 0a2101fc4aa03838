//! Schedules the runs of a fault matrix: assigns chunks to workers, collects their results, and reassigns
//! lost chunks.
//!
//! Partial results are always valid and survive a stop. Must not depend on the kind of worker or read a
//! clock: the elapsed time is passed in.

use std::collections::VecDeque;

use lightcone_course::explore::matrix::{Cell, Chunk, Figures};
use lightcone_course::explore::{Matrix, Tally};
use lightcone_engine::base::Duration;
use lightcone_words::say;

use super::thousands;

/// Number of times a chunk of work may be lost before it is abandoned, since it may be what crashes the
/// workers.
const MAX_LOSSES: usize = 3;

/// Minimum elapsed time before the remaining time is estimated.
const MIN_TIME_FOR_ESTIMATE: Duration = Duration::secs(1);

/// The work queue and partial results of a fault matrix that is being computed.
#[derive(Clone, Debug)]
pub struct Board {
    matrix: Matrix,
    figures: Figures,
    /// The queue of unassigned chunks.
    waiting: VecDeque<Chunk>,
    /// The chunks in progress, each with the ID of its worker.
    taken: Vec<(u32, Chunk)>,
    /// The cell and first seed of each chunk whose worker died, with one entry per failure.
    losses: Vec<(Cell, u64)>,
    /// Chunks that were abandoned after repeated worker failures.
    given_up: Vec<Chunk>,
    /// The total time spent computing.
    spent: Duration,
}

impl Board {
    /// Creates the work queue for `matrix`, with no results yet.
    pub fn new(matrix: Matrix) -> Self {
        let (figures, waiting) = (Figures::new(&matrix), matrix.chunks().into());
        Self {
            matrix,
            figures,
            waiting,
            taken: Vec::new(),
            losses: Vec::new(),
            given_up: Vec::new(),
            spent: Duration::ZERO,
        }
    }

    /// Returns the matrix being computed.
    pub fn matrix(&self) -> &Matrix {
        &self.matrix
    }

    /// Returns the results so far.
    pub fn figures(&self) -> &Figures {
        &self.figures
    }

    /// Assigns the next chunk of work to `worker` and returns it, or returns `None` if none is left.
    pub fn take(&mut self, worker: u32) -> Option<Chunk> {
        let chunk = self.waiting.pop_front()?;
        self.release(worker);
        self.taken.push((worker, chunk.clone()));
        Some(chunk)
    }

    /// Records a worker's result. Ignored if the worker has no assigned chunk.
    pub fn done(&mut self, worker: u32, tally: &Tally) {
        if let Some(chunk) = self.release(worker) {
            self.figures.add(chunk.cell, tally);
        }
    }

    /// Returns the chunk of a deliberately stopped worker to the front of the queue.
    pub fn put_back(&mut self, worker: u32) {
        if let Some(chunk) = self.release(worker) {
            self.waiting.push_front(chunk);
        }
    }

    /// Handles the death of a worker by requeuing its chunk, unless that chunk has been lost too often.
    pub fn lost(&mut self, worker: u32) {
        let Some(chunk) = self.release(worker) else { return };
        let lost = (chunk.cell, chunk.seeds.start);
        self.losses.push(lost);
        if self.losses.iter().filter(|it| **it == lost).count() < MAX_LOSSES {
            self.waiting.push_front(chunk);
        } else {
            self.given_up.push(chunk);
        }
    }

    /// Removes and returns the chunk assigned to `worker`.
    fn release(&mut self, worker: u32) -> Option<Chunk> {
        let index = self.taken.iter().position(|(own, _)| *own == worker)?;
        Some(self.taken.swap_remove(index).1)
    }

    /// Adds `time` to the total time spent computing.
    pub fn spend(&mut self, time: Duration) {
        self.spent = self.spent + time;
    }

    /// Returns whether no work is queued or in progress.
    pub fn is_done(&self) -> bool {
        self.waiting.is_empty() && self.taken.is_empty()
    }

    /// Returns the total number of runs to compute, excluding abandoned ones.
    pub fn runs(&self) -> u64 {
        let lost: u64 = self.given_up.iter().map(|chunk| chunk.seeds.end - chunk.seeds.start).sum();
        self.matrix.runs() - lost
    }

    /// Sets the number of runs per cell. Increasing it keeps the existing results, and decreasing it starts
    /// over.
    pub fn resize(&mut self, runs: u64) {
        let (start, end) = (self.matrix.seeds.start, self.matrix.seeds.end);
        let mut matrix = self.matrix.clone();
        matrix.seeds = start..start + runs;
        if start + runs < end {
            *self = Self::new(matrix);
            return;
        }
        matrix.seeds = end..start + runs;
        if !matrix.seeds.is_empty() {
            self.waiting.extend(matrix.chunks());
        }
        self.matrix.seeds = start..start + runs;
    }

    /// Describes the progress, given the number of active workers.
    pub fn progress(&self, workers: usize) -> String {
        let (done, all) = (self.figures.runs(), self.runs());
        let mut says = say!("board.of-runs", done = thousands(done), all = thousands(all));
        if self.is_done() {
            says += &format!(" {}", say!("matrix.time-spent", time = seconds(self.spent)));
        } else if workers == 0 && done == 0 {
            says.clear();
        } else if workers == 0 {
            says += say!("board.stopped-and-what-was");
        } else if self.spent >= MIN_TIME_FOR_ESTIMATE && done > 0 {
            let left = u128::from(self.spent.0) * u128::from(all.saturating_sub(done)) / u128::from(done);
            says +=
                &say!("board.about-left", left = seconds(Duration(u64::try_from(left).unwrap_or(u64::MAX))));
        }
        if !self.given_up.is_empty() {
            let given_up = self.matrix.runs() - all;
            says += &say!("board.stopped-their-workers-three", given_up = thousands(given_up));
        }
        says
    }
}

/// Formats a waiting time in whole seconds, or in minutes above 90 seconds.
fn seconds(time: Duration) -> String {
    match time.0.div_ceil(1_000_000_000) {
        0..=90 => format!("{} s", time.0.div_ceil(1_000_000_000)),
        long => say!("matrix.minutes", count = long.div_ceil(60)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_course::explore::Row;
    use lightcone_course::explore::matrix::{Column, Worker};
    use lightcone_course::scenes::Verdict;
    use lightcone_engine::base::Seed;

    fn matrix(runs: u64) -> Matrix {
        let rows =
            Row::read("letters | Both are answered | crossed-letters both-answered | reliable.loss=300000");
        let columns = ["reliable", "crashes"].map(|fault| Column { faults: vec![fault] }).to_vec();
        Matrix { rows: rows.expect("a row"), columns, seeds: 0..runs }
    }

    /// Completes all remaining work with a single worker.
    fn finish(board: &mut Board) {
        let mut worker = Worker::default();
        while let Some(chunk) = board.take(7) {
            let tally = worker.work(board.matrix(), &chunk).expect("settings that fit");
            board.done(7, &tally);
        }
    }

    fn counted(runs: u64) -> Figures {
        let mut board = Board::new(matrix(runs));
        finish(&mut board);
        assert!(board.is_done());
        board.figures().clone()
    }

    #[test]
    fn work_assigned_to_a_dead_worker_is_redone_without_double_counting() {
        let mut board = Board::new(matrix(50));
        let first = board.take(1).expect("work");
        board.take(2).expect("work");
        board.take(3).expect("work");
        board.lost(1);
        board.put_back(2);
        assert!(!board.is_done());
        // A late result from a worker presumed dead must not be counted twice.
        let mut late = Tally::default();
        late.add(Seed(0), Verdict::Holds);
        board.done(1, &late);
        board.lost(3);
        finish(&mut board);
        assert!(board.is_done());
        assert_eq!((board.figures(), board.runs()), (&counted(50), 100));
        assert_eq!(first.cell, Cell::default());
    }

    #[test]
    fn work_chunk_is_abandoned_after_crashing_three_workers() {
        let mut board = Board::new(matrix(4));
        // The first chunk has two runs, and is attempted three times.
        for worker in 0..3 {
            assert_eq!(
                board.take(worker).map(|chunk| (chunk.cell, chunk.seeds)),
                Some((Cell::default(), 0..2))
            );
            board.lost(worker);
        }
        finish(&mut board);
        assert!(board.is_done());
        assert_eq!((board.runs(), board.figures().tally(Cell::default()).runs()), (6, 2));
        assert!(board.progress(0).contains("2 runs were skipped"), "{}", board.progress(0));
    }

    #[test]
    fn results_are_discarded_only_when_the_number_of_runs_is_lowered() {
        let mut board = Board::new(matrix(30));
        finish(&mut board);
        board.resize(200);
        assert_eq!(board.figures().runs(), 60);
        finish(&mut board);
        assert_eq!(board.figures(), &counted(200));
        board.resize(200);
        assert!(board.is_done());
        board.resize(30);
        assert_eq!(board.figures().runs(), 0);
        finish(&mut board);
        assert_eq!(board.figures(), &counted(30));
    }

    #[test]
    fn progress_text_estimates_the_remaining_time() {
        let mut board = Board::new(matrix(1_000));
        assert_eq!(board.progress(0), "");
        assert_eq!(board.progress(2), "0 of 2,000 runs");
        board.take(1).expect("work");
        let mut tally = Tally { held: 500, ..Tally::default() };
        board.done(1, &tally);
        board.spend(Duration::millis(900));
        assert_eq!(board.progress(2), "500 of 2,000 runs");
        board.spend(Duration::millis(1_100));
        assert_eq!(board.progress(2), "500 of 2,000 runs; about 6 s remaining");
        assert_eq!(board.progress(0), "500 of 2,000 runs; stopped early, and the results so far are kept");
        tally.held = 0;
        while board.take(1).is_some() {
            board.done(1, &tally);
        }
        assert_eq!(board.progress(0), "500 of 2,000 runs in 2 s");
        assert_eq!(seconds(Duration::secs(91)), "2 min");
    }
}
