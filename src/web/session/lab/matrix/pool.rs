//! The matrix's workers: starts them and sends them tasks.
//!
//! A worker first gets the page's compiled module and chunks. A task is an array of `count` or `find`, the row, the column, the first
//! seed and the seed after the last. An answer is an array of a word and its values.

use js_sys::Array;
use lightcone_app::matrix::{Smallest, Task};
use lightcone_course::explore::Tally;
use lightcone_engine::base::Seed;
use wasm_bindgen::JsCast;

use super::worker;
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::worker_client::{Loss, WorkerClient};
use crate::kit::{dom, loader, panic};

/// The script that starts a worker, beside the page.
const SCRIPT: &str = "crew.js";

/// More workers than this take more memory than they give speed.
const MAX_WORKERS: usize = 16;

/// What a worker says.
#[derive(Debug)]
pub enum Said {
    /// It waits for its first task.
    Ready,
    /// It has counted.
    Counted(Tally),
    /// It has found the smallest failing run; or there is none.
    Found(Option<Smallest>),
    /// It cannot do what was asked.
    Refused(String),
    /// It is no more.
    Gone,
    /// Its script did not come.
    Absent,
}

/// A worker of the pool. Dropping it ends the worker.
pub struct PoolWorker(WorkerClient);

impl PoolWorker {
    /// Starts a worker whose answers go to `hear`; `None` where the browser starts none.
    pub fn start(hear: impl Fn(Said) + 'static) -> Option<Self> {
        let hear = move |heard| match heard {
            Ok(message) => hear(read(&message)),
            Err(Loss::Stopped) => hear(Said::Gone),
            Err(Loss::Absent) => hear(Said::Absent),
        };
        start_worker(Box::new(hear)).map(Self)
    }

    /// Has it count.
    pub fn count(&self, task: &Task) {
        self.send("count", task);
    }

    /// Has it look for the smallest failing run.
    pub fn find(&self, task: &Task) {
        self.send("find", task);
    }

    fn send(&self, what: &str, task: &Task) {
        let message = Array::of3(&what.into(), &task.row.as_str().into(), &task.column.as_str().into());
        for seed in [task.seeds.start, task.seeds.end] {
            message.push(&(seed as f64).into());
        }
        let _ = self.0.post(&message);
    }
}

/// Starts the page's own module as a worker, whose first message is `ready`.
pub(super) fn start_worker(hear: Box<dyn Fn(Result<Array, Loss>)>) -> Option<WorkerClient> {
    let client = WorkerClient::start(SCRIPT, worker::NAME)?;
    client.listen(move |heard| {
        if !panic::is_dead() {
            hear(heard.map(JsCast::unchecked_into));
        }
    });
    client.post(&Array::of2(&wasm_bindgen::module(), &loader::chunks(SplitPoint::Session.name()))).ok()?;
    Some(client)
}

fn read(said: &Array) -> Said {
    let number = |place: u32| said.get(place).as_f64().unwrap_or(0.0);
    let text = |place: u32| said.get(place).as_string().unwrap_or_default();
    match text(0).as_str() {
        "ready" => Said::Ready,
        "counted" => Said::Counted(Tally {
            held: number(1) as u64,
            broken: number(2) as u64,
            undecided: number(3) as u64,
            first_broken: Some(number(4)).filter(|seed| *seed >= 0.0).map(|seed| Seed(seed as u64)),
        }),
        "found" => Said::Found(Some(Smallest {
            link: text(1),
            left: number(2) as usize,
            of: number(3) as usize,
            tries: number(4) as u32,
            is_least: said.get(5).is_truthy(),
        })),
        "none" => Said::Found(None),
        _ => Said::Refused(text(1)),
    }
}

/// How many workers the machine has room for.
pub fn size() -> usize {
    let cores = window().navigator().hardware_concurrency();
    (cores as usize).clamp(1, MAX_WORKERS)
}

/// Milliseconds since the page was opened.
pub fn now() -> f64 {
    dom::now_millis()
}
