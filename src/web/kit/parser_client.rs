//! The client of the web worker that parses logs, figures and zip files.
//!
//! A worker that has failed, or whose reply is no longer awaited, is dropped. The next request starts a new
//! one.

use std::cell::RefCell;
use std::rc::{Rc, Weak};
use std::time::Duration;

use js_sys::{Array, Promise, Uint8Array};
use lightcone_formats::worker_protocol::{Answer, Ask, ask, unpack};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::kit::prelude::set_timeout;
use crate::kit::words::say;
use crate::kit::worker_client::{WorkerClient, WorkerFailure};

/// URL of the worker's script, relative to the page.
const SCRIPT: &str = "reader.js";

/// Describes why the worker did not reply, as a sentence without a full stop.
fn why_lost(loss: WorkerFailure) -> &'static str {
    match loss {
        WorkerFailure::Stopped => say!("reader.stopped"),
        WorkerFailure::Absent => say!("reader.absent"),
    }
}

/// Maximum size in bytes of the memory prepared for the log parser's reply. The page writes to it in advance,
/// because first use of a memory page is slow.
const MAX_WARM: usize = 48 << 20;
/// Number of bytes of the reply's memory that are prepared at a time.
const WARM_STEP: usize = 2 << 20;

/// Number of bytes that the parser worker preallocates while the user is choosing a log file.
const PREALLOCATED_BYTES: u32 = 64 << 20;
/// How long a prepared worker waits for a file before it is dropped.
const EXPECTED_FOR: Duration = Duration::from_secs(60);

thread_local! {
    static IDLE: RefCell<Option<Reader>> = const { RefCell::new(None) };
}

/// An error that prevented the worker from returning a result.
pub(crate) struct Failure {
    /// The name of the file that caused the error, if any.
    pub file: Option<String>,
    /// The error message, as a sentence without a full stop.
    pub why: String,
}

impl From<&str> for Failure {
    fn from(why: &str) -> Self {
        Self { file: None, why: why.to_owned() }
    }
}

/// A parser worker, with a promise that resolves when it is ready.
struct Reader {
    worker: WorkerClient,
    ready: Promise,
    /// Whether this worker has been told to preallocate memory, because the user is about to open a log file.
    is_warm: bool,
}

/// Prepares to parse a log file that the user is still choosing. Starts the parser's web worker and has it
/// preallocate memory.
pub(crate) fn expect_log() {
    prepare();
    let Some(ready) = IDLE.with_borrow(|idle| Some(idle.as_ref()?.ready.clone())) else { return };
    spawn_local(async move {
        let is_ready = JsFuture::from(ready).await.is_ok();
        IDLE.with_borrow_mut(|idle| {
            let Some(reader) = idle.as_mut().filter(|reader| is_ready && !reader.is_warm) else { return };
            reader.is_warm = reader.worker.post(&PREALLOCATED_BYTES.into()).is_ok();
            set_timeout(|| drop(IDLE.with_borrow_mut(|idle| idle.take_if(|it| it.is_warm))), EXPECTED_FOR);
        });
    });
}

/// Starts the worker before its first request. Returns whether an idle worker is available.
pub(crate) async fn preload() -> bool {
    if IDLE.with_borrow(Option::is_none)
        && let Some(reader) = start()
        && JsFuture::from(reader.ready.clone()).await.is_ok()
    {
        // A request may have left another idle worker in the meantime.
        IDLE.set(IDLE.take().or(Some(reader)));
    }
    IDLE.with_borrow(Option::is_some)
}

/// Starts a web worker for parsing files, unless an idle one already exists.
fn prepare() {
    IDLE.with_borrow_mut(|idle| {
        if idle.is_none() {
            *idle = start();
        }
    });
}

fn start() -> Option<Reader> {
    let worker = WorkerClient::start(SCRIPT, "")?;
    // Until the worker is ready, its errors are about its download.
    let ready = worker.next_message(|_| why_lost(WorkerFailure::Absent));
    Some(Reader { worker, ready, is_warm: false })
}

/// Parses a file in the worker. Dropping the future terminates the worker.
///
/// # Errors
///
/// If no result arrives, returns the reason as a sentence without a full stop.
pub(crate) async fn read(asked: &Ask, file: Uint8Array) -> Result<Answer, String> {
    read_all(asked, Array::of1(&file)).await.map_err(|failure| failure.why)
}

/// Parses several files in the worker. Each element of `parts` is a `File` or a byte array.
///
/// # Errors
///
/// Fails if a file is unreadable or the worker returns no valid result.
pub(crate) async fn read_all(asked: &Ask, parts: Array) -> Result<Answer, Failure> {
    prepare();
    let reader = IDLE.with_borrow_mut(Option::take).ok_or(say!("reader.no-worker"))?;
    let failure =
        |why: JsValue| Failure::from(why.as_string().as_deref().unwrap_or(why_lost(WorkerFailure::Stopped)));
    JsFuture::from(reader.ready.clone()).await.map_err(failure)?;
    let answer = reader.worker.next_message(why_lost);
    parts.unshift(&Uint8Array::from(ask(asked).as_slice()));
    reader.worker.post(&parts).map_err(failure)?;
    let files = match asked {
        Ask::Log(_, files) => files.as_slice(),
        Ask::Figure | Ask::Drawing => &[],
    };
    let size = files.iter().fold(0, |all, (_, size)| size.saturating_add(all));
    let room = Rc::new(RefCell::new(Vec::with_capacity(size.min(MAX_WARM))));
    let weak = Rc::downgrade(&room);
    // Wait briefly, because the browser initially needs the other core to load the file.
    set_timeout(move || warm(weak), Duration::from_millis(100));
    let answer = JsFuture::from(answer).await.map_err(failure)?;
    drop(room);
    if let Some(place) = answer.as_f64() {
        let file = files.get(place as usize).map(|(name, _)| name.clone());
        return Err(Failure { file, ..say!("log.unreadable").into() });
    }
    let answer: Uint8Array = answer.unchecked_into();
    // A worker's memory never shrinks, so reuse it only after a small result.
    if answer.length() < 1 << 20 {
        IDLE.with_borrow_mut(|idle| *idle = Some(reader));
    } else {
        // Freeing the worker's memory now would delay the first picture.
        set_timeout(move || drop(reader), Duration::from_secs(1));
    }
    unpack(&answer.to_vec()).ok_or_else(|| say!("reader.garbled").into())
}

/// Reads a zip archive and extracts only the files that have the text `marker` near their start.
///
/// The result lists every file's path. For an extracted file, the path is followed by an error message or by
/// the contents, truncated to `limit + 1` bytes.
///
/// # Errors
///
/// If the archive cannot be read, returns the reason as a sentence without a full stop.
pub(crate) async fn unzip(zip: &JsValue, marker: &str, limit: usize) -> Result<Array, String> {
    let reader = start().ok_or(say!("reader.no-worker"))?;
    let failure =
        |why: JsValue| why.as_string().unwrap_or_else(|| why_lost(WorkerFailure::Stopped).to_owned());
    JsFuture::from(reader.ready.clone()).await.map_err(failure)?;
    let answer = reader.worker.next_message(why_lost);
    reader.worker.post(&Array::of3(&marker.into(), &limit.into(), zip)).map_err(failure)?;
    JsFuture::from(answer).await.and_then(JsCast::dyn_into).map_err(failure)
}

/// Gradually fills the buffer `room` with dummy bytes, until it is full or dropped.
///
/// The first write to a memory page is slow, so this pays that cost while the web worker is still parsing.
/// The worker's reply is then decoded into the same memory.
fn warm(room: Weak<RefCell<Vec<u8>>>) {
    let Some(bytes) = room.upgrade() else { return };
    let mut bytes = bytes.borrow_mut();
    let length = bytes.len() + WARM_STEP;
    if length <= bytes.capacity() {
        bytes.resize(length, 1);
        set_timeout(move || warm(room), Duration::from_millis(4));
    }
}

/// Returns the display name of the app's own text notation for diagrams.
pub(crate) fn notation_name() -> &'static str {
    say!("log.figure-format")
}
