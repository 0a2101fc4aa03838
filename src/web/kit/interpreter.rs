//! The interpreter on this thread: an instance of the judge's module, which its worker hands over.
//!
//! Reading a text has no step budget. So a text is refused here until the worker has read it within its time limit.

use std::cell::{Cell, RefCell};

use js_sys::{Function, Object, Reflect, Uint8Array, WebAssembly};
use lightcone_course::scenes::sandbox;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::kit::judge;
use crate::kit::words::say;

/// What `src/workers/judge.rs` exports.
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
    /// The texts that the worker has read.
    static ADMITTED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    /// The last text that the worker has read while the learner was typing. Most of those never run.
    static READ_AHEAD: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The admitted text that the instance holds, so that the calls of a run need not copy it.
    static HELD: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The texts that were asked about without being admitted.
    static REFUSED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    /// The last text that could not be admitted, and why.
    static FAILED: RefCell<Option<(String, String)>> = const { RefCell::new(None) };
    /// Whether this thread is a worker, which the page can end.
    static ADMITS_ALL: Cell<bool> = const { Cell::new(false) };
}

/// Connects the sandbox's runs with this module. Nothing is loaded yet.
pub fn install() {
    sandbox::install(answer);
}

/// Whether a text can run now.
pub fn is_admitted(text: &str) -> bool {
    EXPORTS.with_borrow(Option::is_some)
        && (ADMITS_ALL.get() || ADMITTED.with_borrow(|all| all.iter().rev().any(|known| known == text)))
}

/// Why a text could not be admitted, if that was the last failure.
pub fn failure(text: &str) -> Option<String> {
    FAILED.with_borrow(|failed| failed.as_ref().filter(|it| it.0 == text).map(|it| it.1.clone()))
}

/// Lets [`admit`] try again.
pub fn forget_failure() {
    FAILED.take();
}

/// Has the worker read a text, and loads the interpreter if it is not there. The text may have mistakes.
///
/// # Errors
/// Why the text cannot run, in a sentence without its end.
pub async fn admit(text: &str) -> Result<(), String> {
    if is_admitted(text) {
        return Ok(());
    }
    // It may be reading this very text.
    judge::when_free().await;
    if !is_read(text) {
        read(text).await?;
    }
    if !is_admitted(text) {
        ADMITTED.with_borrow_mut(|all| all.push(text.to_owned()));
    }
    Ok(())
}

/// Has the worker read a text that may soon be run, so that [`admit`] need not wait for it.
pub async fn read_ahead(text: &str) {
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

/// Repeats `attempt` until every text that it runs is admitted.
///
/// # Errors
/// As [`admit`].
pub async fn admitting<T>(mut attempt: impl FnMut() -> T) -> Result<T, String> {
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

/// The judge's compiled module, for a worker; `undefined` until a text is admitted.
pub fn module() -> JsValue {
    MODULE.with_borrow(Clone::clone)
}

/// Makes the interpreter of a worker from the page's [`module`].
pub async fn adopt(module: JsValue) {
    install();
    ADMITS_ALL.set(true);
    // Without it a run ends at once, and says so.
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
    // The imports serve the worker's message loop, which is never started here. Any function will do.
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

/// An empty answer ends the run.
fn answer(text: &str, asked: &[u8]) -> Vec<u8> {
    let is_held = HELD.with_borrow(|held| held.as_deref().is_some_and(|held| is_same(held, text)));
    let Some(exports) = EXPORTS.with_borrow(Clone::clone).filter(|_| is_held || is_admitted(text)) else {
        REFUSED.with_borrow_mut(|all| all.extend(all.iter().all(|it| it != text).then(|| text.to_owned())));
        return Vec::new();
    };
    let held = if is_held { Ok(()) } else { exports.hold(text) };
    held.and_then(|()| exports.call(asked)).unwrap_or_else(|_| {
        // An instance that has trapped is in no known state.
        EXPORTS.take();
        HELD.take();
        READ_AHEAD.take();
        ADMITTED.with_borrow_mut(|all| all.retain(|known| known != text));
        FAILED.set(Some((text.to_owned(), say!("sandbox.stopped").to_owned())));
        Vec::new()
    })
}

/// `==` on eight bytes at a time: WebAssembly's `memcmp` takes one, and every call compares the whole text.
fn is_same(one: &str, other: &str) -> bool {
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
