//! A small thread pool. It runs jobs on the caller's thread if there is only one core or no thread support,
//! as in a browser.
//!
//! The threads live as long as the search, because each caches the program that it has parsed.

use std::num::NonZero;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

/// The stack size of a worker thread in bytes, equal to that of a typical main thread.
const STACK: usize = 8 << 20;

/// A thread pool that turns jobs of type `J` into results of type `D`. When the pool is dropped, each thread
/// exits after its current job.
pub(crate) struct ThreadPool<J, D> {
    work: Arc<dyn Fn(J) -> D + Send + Sync>,
    /// The channels for sending jobs and receiving results, or `None` if there are no worker threads.
    channels: Option<(mpsc::Sender<J>, mpsc::Receiver<thread::Result<D>>)>,
    /// The pending job to run on the caller's thread when there are no worker threads.
    local_job: Option<J>,
    /// The maximum number of jobs in progress.
    capacity: usize,
    busy: usize,
}

impl<J: Send + 'static, D: Send + 'static> ThreadPool<J, D> {
    /// Creates a pool of `count` threads, or of one per core if `count` is `None`.
    pub(crate) fn new(count: Option<usize>, work: impl Fn(J) -> D + Send + Sync + 'static) -> Self {
        let mut threads =
            Self { work: Arc::new(work), channels: None, local_job: None, capacity: 1, busy: 0 };
        if cfg!(not(target_arch = "wasm32")) {
            threads.spawn(count.unwrap_or_else(|| thread::available_parallelism().map_or(1, NonZero::get)));
        }
        threads
    }

    fn spawn(&mut self, count: usize) {
        if count < 2 {
            return;
        }
        let ((jobs, queue), (report, results)) = (mpsc::channel::<J>(), mpsc::channel());
        let queue = Arc::new(Mutex::new(queue));
        let spawn = |_: &usize| {
            let (queue, report, work) = (Arc::clone(&queue), report.clone(), Arc::clone(&self.work));
            let next = move || queue.lock().ok()?.recv().ok();
            let serve = move || {
                while let Some(job) = next()
                    && report.send(catch_unwind(AssertUnwindSafe(|| work(job)))).is_ok()
                {}
            };
            thread::Builder::new().stack_size(STACK).spawn(serve).is_ok()
        };
        let started = (0..count).filter(spawn).count();
        if started > 0 {
            (self.channels, self.capacity) = (Some((jobs, results)), started);
        }
    }

    /// Returns whether another job can be started.
    pub(crate) fn has_room(&self) -> bool {
        self.busy < self.capacity
    }

    /// Starts a job. The caller must check `has_room` first.
    pub(crate) fn start(&mut self, job: J) {
        self.busy += 1;
        match &self.channels {
            Some((jobs, _)) => jobs.send(job).expect("the threads live until this is dropped"),
            None => self.local_job = Some(job),
        }
    }

    /// Waits for any job to finish and returns its result, or `None` if no job is in progress.
    pub(crate) fn finish_one(&mut self) -> Option<D> {
        self.busy = self.busy.checked_sub(1)?;
        match &self.channels {
            Some((_, results)) => Some(results.recv().ok()?.unwrap_or_else(|panic| resume_unwind(panic))),
            None => self.local_job.take().map(&*self.work),
        }
    }
}
