//! The page side and the worker side of a sandbox program's search, which uses one worker per core.
//!
//! The page owns the schedule. It sends `["job", link, interpreter, kind, …]`, with the link and interpreter
//! only in a worker's first job. The worker replies with `["tried", first, turns, steps, fails, detail, …]`
//! or `["shrunk", attempt, …]`.

use std::cell::OnceCell;

use js_sys::Array;
use lightcone_app::{Link, screen};
use lightcone_course::challenge::RunDetail;
use lightcone_course::explore::searcher::jobs::{AttemptResult, Job, JobResult, ShrunkRun};
use lightcone_course::explore::searcher::random_faults::{self, Attempts, TURNS};
use lightcone_course::explore::searcher::schedule::Schedule;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::sandbox::Coverage;
use wasm_bindgen::JsValue;

use super::{pool, worker};
use crate::kit::worker_client::WorkerClient;

thread_local! {
    /// The generator of the random runs that this worker tries. It is set once, because a worker serves only
    /// one search.
    static ATTEMPTS: OnceCell<Attempts> = const { OnceCell::new() };
}

/// Executes a job in the worker and returns the reply, or `None` if the request is malformed.
pub(super) fn serve(asked: &Array) -> Option<Array> {
    let job = match asked.get(3).as_string()?.as_str() {
        "try" => Job::Try(number(asked, 4)?..number(asked, 5)?),
        "shrink" => Job::Shrink(number(asked, 4)?),
        _ => Job::Finish(number(asked, 4)?, Box::new(run(asked, 5)?)),
    };
    let done = ATTEMPTS.with(|attempts| {
        if let Some(run) = run(asked, 1) {
            attempts.get_or_init(|| Attempts::new(&run));
        }
        Some(attempts.get()?.work(job))
    })?;
    Some(match done {
        JobResult::Tried(first, tried) => {
            let costs = tried
                .iter()
                .flat_map(|run| [run.turns, run.steps, run.fails.into(), run.detail as u64, run.coverage.0]);
            worker::tagged_message("tried", &[first].into_iter().chain(costs).map(value).collect::<Vec<_>>())
        }
        JobResult::Shrunk(attempt, None) => worker::tagged_message("shrunk", &[value(attempt)]),
        JobResult::Shrunk(attempt, Some(ShrunkRun { run, claim, faults, turns, is_minimal })) => {
            let (link, faults) = (screen::run_link(*run).into(), value(faults as u64));
            worker::tagged_message(
                "shrunk",
                &[value(attempt), link, claim.id.into(), faults, value(turns), is_minimal.into()],
            )
        }
    })
}

/// The page side of a parallel search. Dropping it terminates its workers.
pub(super) struct ParallelSearch {
    pub(super) run: RunSpec,
    pub(super) schedule: Schedule,
    workers: Vec<Worker>,
}

struct Worker {
    client: WorkerClient,
    is_idle: bool,
    /// Whether the worker has been sent the base run's link and the interpreter module. Only its first job
    /// includes them.
    has_run: bool,
}

impl ParallelSearch {
    /// Creates a search of `run` under random faults. No workers are started yet.
    pub(super) fn new(run: RunSpec) -> Self {
        let schedule = random_faults::schedule(&run, TURNS);
        Self::with_schedule(run, schedule)
    }

    /// Creates a search of `run` with a custom schedule of jobs, such as that of a submission.
    pub(super) fn with_schedule(run: RunSpec, schedule: Schedule) -> Self {
        Self { run, schedule, workers: Vec::new() }
    }

    /// Starts the workers and returns whether at least one started. The callback receives a worker's index
    /// and its message, or `None` if the worker failed.
    pub(super) fn start_workers(&mut self, hear: impl Fn(usize, Option<Array>) + Clone + 'static) -> bool {
        let start = |place| {
            let hear = hear.clone();
            let client = pool::start_worker(Box::new(move |heard| hear(place, heard.ok())))?;
            Some(Worker { client, is_idle: false, has_run: false })
        };
        self.workers = (0..pool::size()).map_while(start).collect();
        self.has_workers()
    }

    pub(super) fn has_workers(&self) -> bool {
        !self.workers.is_empty()
    }

    /// Terminates the workers but keeps the schedule.
    pub(super) fn stop_workers(&mut self) {
        self.workers.clear();
    }

    /// Records a worker's message and gives each idle worker a job. Returns `None` if the search cannot
    /// continue.
    pub(super) fn on_message(&mut self, index: usize, message: &Array) -> Option<()> {
        match message.get(0).as_string()?.as_str() {
            "ready" => {}
            "tried" => {
                let tried = |at: u32| {
                    let (turns, steps) = (number(message, at)?, number(message, at + 1)?);
                    let detail = *RunDetail::ALL.get(number(message, at + 3)? as usize)?;
                    let coverage = Coverage(number(message, at + 4)?);
                    Some(AttemptResult {
                        turns,
                        steps,
                        detail,
                        coverage,
                        fails: number(message, at + 2)? > 0,
                    })
                };
                let tried = (2..message.length()).step_by(5).map(tried).collect::<Option<_>>()?;
                self.schedule.record(JobResult::Tried(number(message, 1)?, tried));
            }
            "shrunk" => self.schedule.record(JobResult::Shrunk(number(message, 1)?, Some(small(message)?))),
            _ => return None,
        }
        self.workers.get_mut(index)?.is_idle = true;
        for worker in self.workers.iter_mut().filter(|worker| worker.is_idle) {
            let Some(job) = self.schedule.next_job() else { break };
            let setup = match std::mem::replace(&mut worker.has_run, true) {
                true => [JsValue::NULL, JsValue::NULL],
                false => [screen::run_link(self.run.clone()).into(), crate::kit::interpreter::module()],
            };
            let job = match job {
                Job::Try(attempts) => ["try".into(), value(attempts.start), value(attempts.end)],
                Job::Shrink(attempt) => ["shrink".into(), value(attempt), JsValue::NULL],
                Job::Finish(attempt, run) => ["finish".into(), value(attempt), screen::run_link(*run).into()],
            };
            worker.is_idle = false;
            worker.client.post(&worker::tagged_message("job", &[&setup[..], &job[..]].concat())).ok()?;
        }
        Some(())
    }
}

fn small(message: &Array) -> Option<ShrunkRun> {
    let run = Box::new(run(message, 2)?);
    let claim = run.scene.claim(&message.get(3).as_string()?)?;
    let (faults, turns) = (number(message, 4)? as usize, number(message, 5)?);
    Some(ShrunkRun { run, claim, faults, turns, is_minimal: message.get(6).is_truthy() })
}

fn run(message: &Array, index: u32) -> Option<RunSpec> {
    Some(Link::parse(&message.get(index).as_string()?).ok()?.spec)
}

fn number(message: &Array, index: u32) -> Option<u64> {
    Some(message.get(index).as_f64()? as u64)
}

fn value(number: u64) -> JsValue {
    JsValue::from(number as f64)
}
