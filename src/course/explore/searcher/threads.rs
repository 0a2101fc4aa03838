//! Does jobs on several threads, or on the caller's own where there is one core or no threads at all, as in a browser.
//!
//! The threads live as long as the search, since each keeps the program that it has parsed.

use std::num::NonZero;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

/// The stack of a thread, as large as that of a main thread.
const STACK: usize = 8 << 20;

/// Threads that turn jobs `J` into results `D`. When it is dropped, each ends after its present job.
pub(crate) struct Threads<J, D> {
    work: Arc<dyn Fn(J) -> D + Send + Sync>,
    /// The ways to the threads and back; `None` without threads.
    channels: Option<(mpsc::Sender<J>, mpsc::Receiver<thread::Result<D>>)>,
    /// The job that the caller's thread is to do.
    own: Option<J>,
    /// How many jobs may be under way, and how many are.
    room: usize,
    busy: usize,
}

impl<J: Send + 'static, D: Send + 'static> Threads<J, D> {
    /// So many threads, or one for each core.
    pub(crate) fn new(count: Option<usize>, work: impl Fn(J) -> D + Send + Sync + 'static) -> Self {
        let mut threads = Self { work: Arc::new(work), channels: None, own: None, room: 1, busy: 0 };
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
            (self.channels, self.room) = (Some((jobs, results)), started);
        }
    }

    /// Whether another job can be started.
    pub(crate) fn has_room(&self) -> bool {
        self.busy < self.room
    }

    /// Starts a job, for which there must be room.
    pub(crate) fn start(&mut self, job: J) {
        self.busy += 1;
        match &self.channels {
            Some((jobs, _)) => jobs.send(job).expect("the threads live until this is dropped"),
            None => self.own = Some(job),
        }
    }

    /// Waits for the result of any job; `None` if none is under way.
    pub(crate) fn finish_one(&mut self) -> Option<D> {
        self.busy = self.busy.checked_sub(1)?;
        match &self.channels {
            Some((_, results)) => Some(results.recv().ok()?.unwrap_or_else(|panic| resume_unwind(panic))),
            None => self.own.take().map(&*self.work),
        }
    }
}
