//! Has a worker search the mend that the present step waits for, and says so below the editor. Once it has passed, the
//! faults that it survived stand there.

use std::rc::Rc;

use lightcone_app::Model;

use crate::el::{El, button, el, follow};
use crate::matrix::mend::{self, Refutations};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;
use crate::worker_client::WorkerClient;

/// The lines about the search. Its worker ends with the editor, or when the text changes.
pub(super) fn status(page: Page) -> impl Fn() -> Vec<El> {
    let waiting = page.part(|model| model.unjudged_mend().map(|(_, text)| text));
    let (has_failed, tries) = (RwSignal::new(false), RwSignal::new(0_u32));
    let worker = StoredValue::new_local(None::<Rc<WorkerClient>>);
    follow(move || {
        tries.track();
        let task = waiting.with(Option::is_some).then(|| page.read(Model::unjudged_mend)).flatten();
        let started = task.map(|(solution, text)| {
            let texts = [text.clone()];
            mend::search(solution, &texts, true, move |result: Refutations| {
                match result.and_then(|mut it| it.pop()) {
                    Some(refuting) => page.change(|model| model.judge_mend(&text, refuting)),
                    None => has_failed.set(true),
                }
            })
        });
        has_failed.set(matches!(started, Some(None)));
        worker.set_value(started.flatten());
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

/// The line about the faults that a mend has survived.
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
