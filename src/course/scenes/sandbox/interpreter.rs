//! The way to the interpreter: a direct call natively, and in a browser a function that the page installs.

use std::cell::RefCell;
use std::sync::OnceLock;

use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::{Bytes, Call, Failure, Outcome, Reply, Request};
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
    cfg!(not(target_arch = "wasm32")) || INSTALLED.get().is_some()
}

/// The reply to a request.
pub(super) fn ask(text: &str, request: &Request) -> Reply {
    let installed = INSTALLED.get();
    #[cfg(not(target_arch = "wasm32"))]
    if installed.is_none() {
        return lightcone_judge::sandbox::reply(text, request);
    }
    installed.and_then(|answer| Reply::from_bytes(&answer(text, &request.to_bytes()))).unwrap_or_else(|| {
        let what = translated!("sandbox.no-interpreter").to_owned();
        let mistake = Mistake { line: 0, column: 0, what, help: String::new() };
        Reply::Refused(Failure { mistake, is_panic: false })
    })
}

/// Runs a handler or a check. Every call of a text that cannot be read fails.
pub(super) fn outcome(text: &str, call: Call) -> Outcome {
    let request = Request::Call(call);
    let outcome = match ask(text, &request) {
        Reply::Call(outcome) => outcome,
        Reply::Refused(failure) => Outcome { failure: Some(Box::new(failure)), ..Outcome::default() },
        _ => Outcome::default(),
    };
    TRANSCRIPT.with_borrow_mut(|open| {
        if let Some(transcript) = open
            && let Request::Call(call) = request
        {
            transcript.add(text, Exchange { call, outcome: outcome.clone() });
        }
    });
    outcome
}

/// A message with the names of its fields, if the bytes are one.
pub(super) fn quote(text: &str, message: &Bytes, is_short: bool) -> Option<String> {
    match ask(text, &Request::Quote { message: message.clone(), is_short }) {
        Reply::Quote(quote) => Some(quote),
        _ => None,
    }
}

/// A call and what it did.
#[derive(Debug)]
pub(super) struct Exchange {
    pub(super) call: Call,
    pub(super) outcome: Outcome,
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
    fn add(&mut self, text: &str, exchange: Exchange) {
        match exchange.call {
            Call::Handler(_) => self.handlers.push(exchange),
            Call::Always(_) | Call::AtEnd(_) => self.check = Some(exchange),
        }
        if self.text.is_empty() {
            text.clone_into(&mut self.text);
        }
    }
}
