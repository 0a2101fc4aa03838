//! Verifies the learner's fix for the current step in a worker, and shows the status below the editor. Once
//! the fix passes, the faults that it survived are listed there.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use lightcone_app::Model;
use lightcone_app::pending_fix::PendingFix;

use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::worker_client::WorkerClient;
use crate::session::lab::matrix::mend::{self, Refutations};
use crate::session::page::Page;

thread_local! {
    /// The workers that are verifying fixes, keyed by lesson and step. They outlive the editor, so that
    /// pressing Next does not discard a fix.
    static WORKERS: RefCell<BTreeMap<(&'static str, String), Rc<WorkerClient>>> = const { RefCell::new(BTreeMap::new()) };
}

/// Starts searching for a counterexample to `fix`, and cancels any earlier search for the same step.
fn start(page: Page, fix: &PendingFix, has_failed: RwSignal<bool>) {
    let searched = fix.clone();
    let conclude = move |result: Refutations| {
        WORKERS.with_borrow_mut(|workers| workers.remove(&(searched.lesson, searched.step.clone())));
        let Some(refuting) = result.and_then(|mut runs| runs.pop()) else {
            has_failed.try_set(true);
            return;
        };
        let has_passed = refuting.is_none();
        page.change(|model| searched.conclude(model, refuting));
        if has_passed {
            crate::session::teach::hand_in::store_step(page, searched.lesson, &searched.step);
        }
    };
    let worker = mend::search(fix.solution.clone(), std::slice::from_ref(&fix.program), true, conclude);
    has_failed.set(worker.is_none());
    if let Some(worker) = worker {
        WORKERS.with_borrow_mut(|workers| workers.insert((fix.lesson, fix.step.clone()), worker));
    }
}

/// Starts verifying each program that the learner submits as a fix. Returns a view that shows whether a
/// verification is in progress or could not be completed.
pub(super) fn status(page: Page) -> impl Fn() -> Vec<El> {
    let waiting = page.part(|model| model.unjudged_mend().map(|(_, text)| text));
    let (has_failed, tries) = (RwSignal::new(false), RwSignal::new(0_u32));
    follow(move || {
        tries.track();
        if let Some(fix) = waiting.with(Option::is_some).then(|| page.read(PendingFix::of)).flatten() {
            start(page, &fix, has_failed);
        }
    });
    move || match (waiting.with(Option::is_some), has_failed.get()) {
        (false, _) => Vec::new(),
        (true, false) => vec![el("p").class("judging").text(say!("sandbox.judging"))],
        (true, true) => vec![
            el("p").class("broken").text(say!("sandbox.unjudged")),
            button("", move || tries.update(|tries| *tries += 1)).text(say!("write.again")),
        ],
    }
}

/// Returns a view that lists the faults that an accepted fix has survived.
pub(super) fn survived(page: Page) -> impl Fn() -> Vec<El> {
    let passed = page.part(|model| model.passed_mend().and_then(|run| run.program().map(str::to_owned)));
    let (says, worker) = (RwSignal::new(String::new()), StoredValue::new_local(None::<Rc<WorkerClient>>));
    follow(move || {
        says.set(String::new());
        let run = passed.with(Option::is_some).then(|| page.read(Model::passed_mend)).flatten();
        worker.set_value(run.and_then(|run| mend::survived(run, move |text| _ = says.try_set(text))));
    });
    move || says.with(|says| Vec::from_iter((!says.is_empty()).then(|| el("p").class("kept").text(says))))
}
