//! The runs of a submission, on one worker for each core. They are jobs of a search: see [`super::jobs`].

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use js_sys::{Array, Function, Promise};
use lightcone_course::challenge::{self, Outcome, Score};
use lightcone_course::explore::searcher::schedule::Schedule;
use lightcone_course::scenes::RunSpec;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use super::jobs::ParallelSearch;
use crate::kit::interpreter;

/// What is reported of a submission.
pub enum Report {
    /// So many runs have held, out of so many.
    Runs(u64, u64),
    /// A run has failed, and is being shrunk.
    Shrinking,
    /// It has ended.
    Done(Outcome),
    /// A worker has failed.
    Broken,
}

/// A submission under way. Dropping it ends its workers.
pub struct Submitting(Rc<RefCell<ParallelSearch>>);

impl Submitting {
    /// Submits the admitted text of a run 1. `None` where the browser starts no worker.
    pub fn start(first: RunSpec, schedule: Schedule, report: Box<dyn Fn(Report)>) -> Option<Self> {
        let own = Self(Rc::new(RefCell::new(ParallelSearch::with_schedule(first, schedule))));
        let (search, report) = (Rc::downgrade(&own.0), Rc::<dyn Fn(Report)>::from(report));
        let hear = move |place, message: Option<Array>| {
            let Some(search) = search.upgrade() else { return };
            let heard = hear(&mut search.borrow_mut(), place, message);
            report(heard);
        };
        let has_workers = own.0.borrow_mut().start_workers(hear);
        has_workers.then_some(own)
    }
}

fn hear(search: &mut ParallelSearch, place: usize, message: Option<Array>) -> Report {
    let is_heard = message.and_then(|message| search.hear(place, &message)).is_some();
    let (done, all) = search.schedule.runs();
    let last = match challenge::outcome(&search.run, &search.schedule) {
        _ if !is_heard => Report::Broken,
        Some(outcome) => Report::Done(outcome),
        None if search.schedule.has_failure() => return Report::Shrinking,
        None => return Report::Runs(done, all),
    };
    search.stop_workers();
    last
}

/// The score of a run 1's text, or `Some(None)` if it fails; `None` if a worker does.
pub async fn verdict(first: RunSpec) -> Option<Option<Score>> {
    interpreter::admit(first.program()?).await.ok()?;
    let (result, mut submitting) = (Rc::new(Cell::new(None)), None);
    let ended = Promise::new(&mut |done: Function, _| {
        let result = Rc::clone(&result);
        let report = move |report| {
            match report {
                Report::Runs(..) => return,
                Report::Done(Outcome::Passed(pass)) => result.set(Some(Some(pass.score))),
                Report::Shrinking | Report::Done(_) => result.set(Some(None)),
                Report::Broken => {}
            }
            let _ = done.call0(&JsValue::NULL);
        };
        submitting = Submitting::start(first.clone(), challenge::schedule(&first), Box::new(report));
    });
    let _submitting = submitting?;
    JsFuture::from(ended).await.ok()?;
    result.take()
}
