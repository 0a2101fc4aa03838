//! Asks the worker that reads logs, figures and zips, and unpacks its answers.
//!
//! A worker that has failed, or whose answer is no longer awaited, is dropped; the next request starts another.

use std::cell::RefCell;
use std::rc::{Rc, Weak};
use std::time::Duration;

use js_sys::{Array, Promise, Uint8Array};
use lightcone_formats::worker_protocol::{Answer, Ask, ask, unpack};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::kit::prelude::set_timeout;
use crate::kit::words::say;
use crate::kit::worker_client::{Loss, WorkerClient};

/// The script that starts the worker, beside the page.
const SCRIPT: &str = "reader.js";

/// Why no answer came, in a sentence without its end.
fn why_lost(loss: Loss) -> &'static str {
    match loss {
        Loss::Stopped => say!("reader.stopped"),
        Loss::Absent => say!("reader.absent"),
    }
}

/// How many bytes of the page's memory are made ready for an answer at most, and how many at a time.
const MAX_WARM: usize = 48 << 20;
const WARM_STEP: usize = 2 << 20;

/// How many bytes a worker makes ready for a log that is expected, and how long it is kept if none comes.
const EXPECTED: u32 = 64 << 20;
const EXPECTED_FOR: Duration = Duration::from_secs(60);

thread_local! {
    static IDLE: RefCell<Option<Reader>> = const { RefCell::new(None) };
}

/// No answer came.
pub struct Failure {
    /// The name of the file that is to blame, if one is.
    pub file: Option<String>,
    /// Why, in a sentence without its end.
    pub why: String,
}

impl From<&str> for Failure {
    fn from(why: &str) -> Self {
        Self { file: None, why: why.to_owned() }
    }
}

/// A worker, and the promise that it is ready.
struct Reader {
    worker: WorkerClient,
    ready: Promise,
    /// Whether it holds memory for a log that is expected.
    is_warm: bool,
}

/// Starts the worker and has it make memory ready, while somebody is still looking for a file.
pub fn expect_log() {
    prepare();
    let Some(ready) = IDLE.with_borrow(|idle| Some(idle.as_ref()?.ready.clone())) else { return };
    spawn_local(async move {
        let is_ready = JsFuture::from(ready).await.is_ok();
        IDLE.with_borrow_mut(|idle| {
            let Some(reader) = idle.as_mut().filter(|reader| is_ready && !reader.is_warm) else { return };
            reader.is_warm = reader.worker.post(&EXPECTED.into()).is_ok();
            set_timeout(|| drop(IDLE.with_borrow_mut(|idle| idle.take_if(|it| it.is_warm))), EXPECTED_FOR);
        });
    });
}

/// Starts the worker ahead of its first request. Returns whether one waits.
pub async fn preload() -> bool {
    if IDLE.with_borrow(Option::is_none)
        && let Some(reader) = start()
        && JsFuture::from(reader.ready.clone()).await.is_ok()
    {
        // A request may have left another meanwhile.
        IDLE.set(IDLE.take().or(Some(reader)));
    }
    IDLE.with_borrow(Option::is_some)
}

/// Starts the worker if none waits.
fn prepare() {
    IDLE.with_borrow_mut(|idle| {
        if idle.is_none() {
            *idle = start();
        }
    });
}

fn start() -> Option<Reader> {
    let worker = WorkerClient::start(SCRIPT, "")?;
    let ready = worker.next_message(why_lost);
    Some(Reader { worker, ready, is_warm: false })
}

/// Has a file read. Dropping the future ends the worker.
///
/// # Errors
/// When no answer comes: why, in a sentence without its end.
pub async fn read(asked: &Ask, file: Uint8Array) -> Result<Answer, String> {
    read_all(asked, Array::of1(&file)).await.map_err(|failure| failure.why)
}

/// The same for several, each a `File` or an array of bytes.
///
/// # Errors
/// When no answer comes.
pub async fn read_all(asked: &Ask, parts: Array) -> Result<Answer, Failure> {
    prepare();
    let reader = IDLE.with_borrow_mut(Option::take).ok_or(say!("reader.no-worker"))?;
    let failure = |why: JsValue| Failure::from(why.as_string().as_deref().unwrap_or(why_lost(Loss::Stopped)));
    JsFuture::from(reader.ready.clone()).await.map_err(failure)?;
    let answer = reader.worker.next_message(why_lost);
    parts.unshift(&Uint8Array::from(ask(asked).as_slice()));
    reader.worker.post(&parts).map_err(failure)?;
    let files = match asked {
        Ask::Log(_, files) => files.as_slice(),
        Ask::Figure => &[],
    };
    let size = files.iter().fold(0, |all, (_, size)| size.saturating_add(all));
    let room = Rc::new(RefCell::new(Vec::with_capacity(size.min(MAX_WARM))));
    let weak = Rc::downgrade(&room);
    // At first the browser needs the other core to bring the file.
    set_timeout(move || warm(weak), Duration::from_millis(100));
    let answer = JsFuture::from(answer).await.map_err(failure)?;
    drop(room);
    if let Some(place) = answer.as_f64() {
        let file = files.get(place as usize).map(|(name, _)| name.clone());
        return Err(Failure { file, ..say!("log.unreadable").into() });
    }
    let answer: Uint8Array = answer.unchecked_into();
    // Its memory never shrinks, so that one that has read much is not kept.
    if answer.length() < 1 << 20 {
        IDLE.with_borrow_mut(|idle| *idle = Some(reader));
    } else {
        // Giving its memory back would hold up the picture.
        set_timeout(move || drop(reader), Duration::from_secs(1));
    }
    unpack(&answer.to_vec()).ok_or_else(|| say!("reader.garbled").into())
}

/// The files in a zip that have `marker` near their start: each path, and then at most `limit` + 1 bytes or why there are none.
/// Other files are listed without bytes.
///
/// # Errors
/// When the zip cannot be read: why, in a sentence without its end.
pub async fn unzip(zip: &JsValue, marker: &str, limit: usize) -> Result<Array, String> {
    let reader = start().ok_or(say!("reader.no-worker"))?;
    let failure = |why: JsValue| why.as_string().unwrap_or_else(|| why_lost(Loss::Stopped).to_owned());
    JsFuture::from(reader.ready.clone()).await.map_err(failure)?;
    let answer = reader.worker.next_message(why_lost);
    reader.worker.post(&Array::of3(&marker.into(), &limit.into(), zip)).map_err(failure)?;
    JsFuture::from(answer).await.and_then(JsCast::dyn_into).map_err(failure)
}

/// Fills `room` step by step, for as long as it is there. The first write to a page of memory is slow, so it is done while the
/// worker reads; the answer is then unpacked into the same memory.
fn warm(room: Weak<RefCell<Vec<u8>>>) {
    let Some(bytes) = room.upgrade() else { return };
    let mut bytes = bytes.borrow_mut();
    let length = bytes.len() + WARM_STEP;
    if length <= bytes.capacity() {
        bytes.resize(length, 1);
        set_timeout(move || warm(room), Duration::from_millis(4));
    }
}

/// The name of the format of figures from text.
pub fn figure_format() -> &'static str {
    say!("log.figure-format")
}
