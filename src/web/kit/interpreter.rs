//! Runs the interpreter on the current thread, using an instance of the WebAssembly module that the judge
//! worker provides.
//!
//! Compiling a program has no step budget, so it could freeze the page. A program is therefore only
//! *admitted* to run here after the worker has compiled it within its time limit.

use std::cell::{Cell, RefCell};

use js_sys::{Function, Object, Reflect, Uint8Array, WebAssembly};
use lightcone_course::protocols;
use lightcone_course::scenes::sandbox;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::kit::judge;
use crate::kit::loader::{self, Download};
use crate::kit::split::SplitPoint;
use crate::kit::words::say;

/// The WebAssembly exports of `src/workers/judge.rs`.
#[derive(Clone)]
struct Exports {
    memory: WebAssembly::Memory,
    buffer: Function,
    text: Function,
    answer: Function,
}

thread_local! {
    static MODULE: RefCell<JsValue> = const { RefCell::new(JsValue::UNDEFINED) };
    static EXPORTS: RefCell<Option<Exports>> = const { RefCell::new(None) };
    /// The source of each learner program that is safe to run on this thread. A web worker has compiled it
    /// within a time limit, so compiling it here will not freeze the page.
    static ADMITTED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    /// The source of the last program that a web worker test-compiled in advance, while the learner was still
    /// typing. Only one is kept, because most such versions never run.
    static READ_AHEAD: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The program currently loaded in the interpreter instance, so that each call need not copy its source.
    static HELD: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The sources of programs that were denied execution because a web worker had not test-compiled them
    /// yet. `admitting` checks these programs and then retries.
    static REFUSED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    /// The source of the last program that failed to load or run, and the error message.
    static FAILED: RefCell<Option<(String, String)>> = const { RefCell::new(None) };
    /// Whether learner programs may run without first being test-compiled under a time limit. True inside a
    /// web worker, because the page can terminate a worker that hangs.
    static ADMITS_ALL: Cell<bool> = const { Cell::new(false) };
}

/// Makes the simulator use this module to execute learner-written (sandbox) programs. The interpreter itself
/// is not loaded yet.
pub(crate) fn install() {
    sandbox::install(answer);
}

/// Returns whether the program with the source `text` may run on this thread. The interpreter must be loaded
/// and, except inside a web worker, `admit` must have approved the program.
pub(crate) fn is_admitted(text: &str) -> bool {
    EXPORTS.with_borrow(Option::is_some)
        && (ADMITS_ALL.get() || ADMITTED.with_borrow(|all| all.iter().rev().any(|known| known == text)))
}

/// Returns the most recent error, if it was for the program `text`.
pub(crate) fn failure(text: &str) -> Option<String> {
    FAILED.with_borrow(|failed| failed.as_ref().filter(|it| it.0 == text).map(|it| it.1.clone()))
}

/// Clears the most recent error, so that [`admit`] tries that program again.
pub(crate) fn forget_failure() {
    FAILED.take();
}

/// Approves the program with the source `text` for running on this thread, and loads the interpreter if
/// necessary.
///
/// A web worker compiles the program first, to check that compiling will not freeze the page. Compile errors
/// in the program do not make this fail.
///
/// # Errors
///
/// Returns the reason why the program cannot run, as a sentence without a full stop.
pub(crate) async fn admit(text: &str) -> Result<(), String> {
    if is_admitted(text) {
        return Ok(());
    }
    if sandbox::awaits_workload_rules(text) {
        SplitPoint::Lab.load().await;
    }
    // The worker may already be compiling this program.
    judge::when_free().await;
    if !is_read(text) {
        read(text).await?;
    }
    if !is_admitted(text) {
        ADMITTED.with_borrow_mut(|all| all.push(text.to_owned()));
    }
    Ok(())
}

/// Returns whether the error `why` from [`admit`] is no fault of the program `text`, so that a retry can succeed.
pub(crate) fn is_temporary(text: &str, why: &str) -> bool {
    why == say!("sandbox.absent") || protocols::headings().iter().any(|it| it.has_program(text))
}

/// Like [`admit`], but offers *Try again* after each temporary failure. [`failure`] returns any other error.
pub(crate) async fn admit_with_retries(text: &str) {
    while let Err(why) = admit(text).await
        && is_temporary(text, &why)
    {
        forget_failure();
        loader::offer_retry(Download::Interpreter, &why).await;
    }
}

/// Compiles a program in the worker ahead of time, so that a later [`admit`] need not wait.
pub(crate) async fn read_ahead(text: &str) {
    if !is_read(text) && read(text).await.is_ok() {
        READ_AHEAD.set(Some(text.to_owned()));
    }
}

fn is_read(text: &str) -> bool {
    is_admitted(text)
        || (EXPORTS.with_borrow(Option::is_some) && READ_AHEAD.with_borrow(|it| it.as_deref() == Some(text)))
}

async fn read(text: &str) -> Result<(), String> {
    if let Some(why) = failure(text) {
        return Err(why);
    }
    let loaded = match judge::read_program(text).await {
        Ok(module) => instantiate(module).await,
        Err(why) => Err(why),
    };
    loaded.inspect_err(|why| FAILED.set(Some((text.to_owned(), why.clone()))))
}

/// Calls `attempt`, which may run learner programs, and returns its result. If it tried programs that were
/// not yet approved to run on this thread, approves them and calls it again, as often as needed.
///
/// # Errors
///
/// Returns any error from [`admit`].
pub(crate) async fn admitting<T>(mut attempt: impl FnMut() -> T) -> Result<T, String> {
    loop {
        REFUSED.take();
        let made = attempt();
        let refused = REFUSED.take();
        if refused.is_empty() {
            return Ok(made);
        }
        for text in &refused {
            admit(text).await?;
        }
    }
}

/// Returns the judge's compiled WebAssembly module, to pass to a worker. It is `undefined` until the first
/// program is loaded.
pub(crate) fn module() -> JsValue {
    MODULE.with_borrow(Clone::clone)
}

/// Sets up the interpreter inside a worker, from the page's compiled [`module`].
pub(crate) async fn adopt(module: JsValue) {
    install();
    ADMITS_ALL.set(true);
    // If this fails, each run stops immediately and reports the problem.
    let _ = instantiate(module).await;
}

async fn instantiate(module: JsValue) -> Result<(), String> {
    if EXPORTS.with_borrow(Option::is_none) {
        let exports = exports(module.unchecked_ref()).await.map_err(|_| say!("sandbox.refused"))?;
        EXPORTS.set(Some(exports));
        MODULE.set(module);
    }
    Ok(())
}

async fn exports(module: &WebAssembly::Module) -> Result<Exports, JsValue> {
    let get = |of: &JsValue, name: &str| Reflect::get(of, &name.into());
    // Only the worker's message loop uses the imports, and it never starts here, so any function will do.
    let (imports, stubs, stub) = (Object::new(), Object::new(), get(&js_sys::global(), "isNaN")?);
    for import in WebAssembly::Module::imports(module) {
        Reflect::set(&imports, &get(&import, "module")?, &stubs)?;
        Reflect::set(&stubs, &get(&import, "name")?, &stub)?;
    }
    let all = get(&JsFuture::from(WebAssembly::instantiate_module(module, &imports)).await?, "exports")?;
    Ok(Exports {
        memory: get(&all, "memory")?.unchecked_into(),
        buffer: get(&all, "sandbox_buffer")?.unchecked_into(),
        text: get(&all, "sandbox_text")?.unchecked_into(),
        answer: get(&all, "sandbox_answer")?.unchecked_into(),
    })
}

/// Sends an encoded request to the program `text` and returns the encoded reply. On failure the reply is
/// empty, which ends the run.
fn answer(text: &str, asked: &[u8]) -> Vec<u8> {
    let is_held = HELD.with_borrow(|held| held.as_deref().is_some_and(|held| fast_str_eq(held, text)));
    let Some(exports) = EXPORTS.with_borrow(Clone::clone).filter(|_| is_held || is_admitted(text)) else {
        REFUSED.with_borrow_mut(|all| all.extend(all.iter().all(|it| it != text).then(|| text.to_owned())));
        return Vec::new();
    };
    let held = if is_held { Ok(()) } else { exports.hold(text) };
    held.and_then(|()| exports.call(asked)).unwrap_or_else(|_| {
        // After a trap, the instance's state is undefined.
        EXPORTS.take();
        HELD.take();
        READ_AHEAD.take();
        ADMITTED.with_borrow_mut(|all| all.retain(|known| known != text));
        FAILED.set(Some((text.to_owned(), say!("sandbox.stopped").to_owned())));
        Vec::new()
    })
}

/// Compares two strings eight bytes at a time. WebAssembly's `memcmp` works byte by byte, and every
/// interpreter call compares the whole source.
fn fast_str_eq(one: &str, other: &str) -> bool {
    let ((words, rest), (other_words, other_rest)) =
        (one.as_bytes().as_chunks(), other.as_bytes().as_chunks());
    let is_equal =
        |(one, other): (&[u8; 8], &[u8; 8])| u64::from_ne_bytes(*one) == u64::from_ne_bytes(*other);
    one.len() == other.len() && rest == other_rest && words.iter().zip(other_words).all(is_equal)
}

impl Exports {
    fn hold(&self, text: &str) -> Result<(), JsValue> {
        self.buffer(text.len() as u32)?.copy_from(text.as_bytes());
        self.text.call0(&JsValue::NULL)?;
        HELD.set(Some(text.to_owned()));
        Ok(())
    }

    fn call(&self, asked: &[u8]) -> Result<Vec<u8>, JsValue> {
        self.buffer(asked.len() as u32)?.copy_from(asked);
        let length = self.answer.call0(&JsValue::NULL)?.as_f64().unwrap_or(0.0);
        Ok(self.buffer(length as u32)?.to_vec())
    }

    fn buffer(&self, length: u32) -> Result<Uint8Array, JsValue> {
        let start = self.buffer.call1(&JsValue::NULL, &length.into())?.as_f64().unwrap_or(0.0);
        Ok(Uint8Array::new_with_byte_offset_and_length(&self.memory.buffer(), start as u32, length))
    }
}
