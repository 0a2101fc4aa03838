//! The client of the judge, the web worker that checks the learner's code.
//!
//! The worker can be stopped at any time. If it does not reply in time, it is terminated and replaced.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;

use js_sys::{Array, Function, Promise, Uint8Array};
use lightcone_exercises::{Answer, Ask};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

use crate::kit::loader;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::worker_client::WorkerClient;

/// URL of the worker's script, relative to the page.
const SCRIPT: &str = "judge.js";

/// The name of the web worker that checks the learner's code. Having a name tells the worker to get its
/// WebAssembly module from the page, which may already have fetched it.
const NAME: &str = "lightcone-judge";

/// Timeout for the worker's reply. Any program exhausts its step budget long before this.
const MAX_ANSWER_TIME: Duration = Duration::from_secs(10);

/// Timeout for the worker's small script, counted from the arrival of its much larger module.
const MAX_STARTING_TIME: Duration = Duration::from_secs(15);

/// Interval at which to poll whether the worker is idle.
const POLL: Duration = Duration::from_millis(5);

/// The judge worker, with a promise that resolves when it is ready.
#[derive(Clone)]
struct Judge {
    worker: Rc<WorkerClient>,
    ready: Promise,
    has_language: Rc<Cell<bool>>,
}

thread_local! {
    static JUDGE: RefCell<Option<Judge>> = const { RefCell::new(None) };
    /// A request counter, used to detect that a request has been superseded.
    static ASKED: Cell<u32> = const { Cell::new(0) };
    static IS_BUSY: Cell<bool> = const { Cell::new(false) };
}

fn start() -> Option<Judge> {
    let worker = Rc::new(WorkerClient::start(SCRIPT, NAME)?);
    let own = Rc::clone(&worker);
    let failed = future_to_promise(async move {
        let module = JsFuture::from(loader::judge()).await;
        if module.and_then(|module| own.post(&module)).is_ok() {
            drop(own);
            crate::kit::texts::sleep(MAX_STARTING_TIME).await;
        }
        Err(say!("write.absent").into())
    });
    let ready = Promise::race(&Array::of2(&worker.next_message(|_| say!("write.absent")), &failed));
    Some(Judge { worker, ready, has_language: Rc::default() })
}

/// Starts the worker before its first request. Returns whether a worker is running.
pub(crate) async fn preload() -> bool {
    if JUDGE.with_borrow(Option::is_none)
        && let Some(judge) = start()
        && JsFuture::from(judge.ready.clone()).await.is_ok()
    {
        // A request may have started another worker in the meantime.
        JUDGE.set(JUDGE.take().or(Some(judge)));
    }
    JUDGE.with_borrow(Option::is_some)
}

/// Returns a promise of the worker's answer. It rejects if the worker fails or takes too long.
fn next_answer(worker: &WorkerClient) -> Promise {
    let why = say!("write.stopped");
    let late = Promise::new(&mut |_, failed: Function| {
        set_timeout(move || drop(failed.call1(&JsValue::NULL, &why.into())), MAX_ANSWER_TIME);
    });
    Promise::race(&Array::of2(&worker.next_message(move |_| why), &late))
}

/// Sends a request to the judge and waits for the reply. Any request in progress is cancelled by replacing
/// the worker. While offline, this waits for that request instead, because a new worker could not load.
///
/// # Errors
///
/// If no reply arrives, returns the reason as a sentence without a full stop.
pub(crate) async fn ask(asked: &Ask) -> Result<Answer, String> {
    if !window().navigator().on_line() {
        when_free().await;
    }
    let answer = exchange(&serde_json::to_string(asked).unwrap_or_default().into()).await?;
    serde_json::from_str(&answer.as_string().unwrap_or_default())
        .map_err(|_| say!("write.stopped").to_owned())
}

/// Waits until the code-checking web worker has no request in progress. No other task can start a request
/// before the caller's next `await`.
pub(crate) async fn when_free() {
    while IS_BUSY.get() {
        crate::kit::texts::sleep(POLL).await;
    }
}

/// Has the web worker test-compile the learner's program `text`, once the worker is idle. Returns the
/// WebAssembly module that contains the interpreter, so that the page can instantiate its own copy.
///
/// # Errors
///
/// Fails in the same cases as [`ask`].
pub(crate) async fn read_program(text: &str) -> Result<JsValue, String> {
    when_free().await;
    exchange(&Uint8Array::from(text.as_bytes())).await.map_err(|why| match why {
        _ if why == say!("write.absent") => say!("sandbox.absent").to_owned(),
        _ if why == say!("write.stopped") => say!("sandbox.late").to_owned(),
        _ => why,
    })
}

async fn exchange(asked: &JsValue) -> Result<JsValue, String> {
    let mine = ASKED.get().wrapping_add(1);
    ASKED.set(mine);
    if IS_BUSY.replace(true) {
        stop();
    }
    let answer = ask_now(asked).await;
    if ASKED.get() != mine {
        return Err(say!("write.overtaken").to_owned());
    }
    IS_BUSY.set(false);
    answer.map_err(|why| {
        stop();
        why.as_string().unwrap_or_else(|| say!("write.stopped").to_owned())
    })
}

fn stop() {
    if let Some(judge) = JUDGE.take() {
        judge.worker.terminate();
    }
}

async fn ask_now(asked: &JsValue) -> Result<JsValue, JsValue> {
    let judge = JUDGE.with_borrow_mut(|judge| judge.take().or_else(start)).ok_or(JsValue::NULL)?;
    JUDGE.set(Some(judge.clone()));
    JsFuture::from(judge.ready).await?;
    if !judge.has_language.replace(true)
        && let Some(catalogues) = crate::kit::language::catalogues()
    {
        judge.worker.post(&catalogues)?;
    }
    let answer = next_answer(&judge.worker);
    judge.worker.post(asked)?;
    JsFuture::from(answer).await
}
