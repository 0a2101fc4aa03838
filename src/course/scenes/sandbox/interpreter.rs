//! The way to the interpreter: a direct call natively, and in a browser a function that the page installs.

use std::cell::RefCell;
use std::sync::OnceLock;

use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::{Record, Tag};
use lightcone_words::translated;

/// Answers a request about a text, as `lightcone_judge::sandbox::answer` does; with no bytes if it cannot.
pub type Interpreter = fn(&str, &[u8]) -> Vec<u8>;

static INSTALLED: OnceLock<Interpreter> = OnceLock::new();

/// Sets the interpreter, once. WebAssembly has none until then, so that it stays out of the page's main module.
pub fn install(interpreter: Interpreter) {
    INSTALLED.get_or_init(|| interpreter);
}

/// Whether there is an interpreter. Without one, a run of the sandbox ends at once with a sentence.
pub fn is_installed() -> bool {
    interpreter().is_some()
}

fn interpreter() -> Option<Interpreter> {
    #[cfg(not(target_arch = "wasm32"))]
    let linked: Option<Interpreter> = Some(lightcone_judge::sandbox::answer);
    #[cfg(target_arch = "wasm32")]
    let linked = None;
    INSTALLED.get().copied().or(linked)
}

/// The reply to a request.
pub(super) fn ask(text: &str, request: &[Record<'_>]) -> Vec<u8> {
    // Room for a usual request.
    let mut bytes = Vec::with_capacity(1_000);
    request.iter().for_each(|record| record.write(&mut bytes));
    let mut reply = interpreter().map(|answer| answer(text, &bytes)).unwrap_or_default();
    if reply.is_empty() {
        Record { text: translated!("sandbox.no-interpreter"), ..Record::of(Tag::Stopped) }.write(&mut reply);
    }
    TRANSCRIPT.with_borrow_mut(|open| open.iter_mut().for_each(|it| it.add(text, request, &bytes, &reply)));
    reply
}

/// A request and its reply.
pub(super) struct Exchange {
    pub(super) request: Vec<u8>,
    pub(super) reply: Vec<u8>,
}

/// What a run has asked of the interpreter.
#[derive(Default)]
pub(super) struct Transcript {
    pub(super) text: String,
    /// The calls of handlers, in order.
    pub(super) handlers: Vec<Exchange>,
    /// The last call of a check.
    pub(super) check: Option<Exchange>,
}

thread_local!(static TRANSCRIPT: RefCell<Option<Transcript>> = const { RefCell::new(None) });

/// Records the calls that `run` makes. An engine shows no state between two handlers of one turn, nor their arguments.
pub(super) fn recorded(run: &mut dyn FnMut()) -> Transcript {
    TRANSCRIPT.set(Some(Transcript::default()));
    run();
    TRANSCRIPT.take().unwrap_or_default()
}

impl Transcript {
    fn add(&mut self, text: &str, records: &[Record<'_>], request: &[u8], reply: &[u8]) {
        let exchange = Exchange { request: request.to_vec(), reply: reply.to_vec() };
        match records.last().map(|call| call.tag) {
            Some(Tag::Start | Tag::Timer | Tag::Message) => self.handlers.push(exchange),
            Some(Tag::Always | Tag::AtEnd) => self.check = Some(exchange),
            _ => {}
        }
        if self.text.is_empty() {
            text.clone_into(&mut self.text);
        }
    }
}

/// The failure that a record reports, if it does.
pub(super) fn mistake(record: &Record<'_>) -> Option<Mistake> {
    matches!(record.tag, Tag::Panicked | Tag::Stopped).then(|| located(record))
}

/// The line and the sentences of a record with the fields of [`Tag::Panicked`].
pub(super) fn located(record: &Record<'_>) -> Mistake {
    Mistake {
        line: record.numbers[0] as u32,
        column: record.numbers[1] as u32,
        what: record.text.to_owned(),
        help: String::from_utf8_lossy(record.bytes).into_owned(),
    }
}
