//! Access to the interpreter: a direct call in native builds, and a function installed by the page in a
//! browser.

use std::cell::RefCell;
use std::sync::OnceLock;

use lightcone_exercises::SourceError;
use lightcone_exercises::sandbox::{Bytes, Call, CallResult, Failure, FailureKind, Reply, Request};
use lightcone_words::translated;

use super::Coverage;

/// A function that answers an encoded request about a program, like `lightcone_judge::sandbox::answer`. It
/// returns an empty vector on failure.
pub type Interpreter = fn(&str, &[u8]) -> Vec<u8>;

static INSTALLED: OnceLock<Interpreter> = OnceLock::new();

/// Installs the interpreter. Only the first call has an effect. WebAssembly builds have no interpreter until
/// then, which keeps it out of the page's main module.
pub fn install(interpreter: Interpreter) {
    INSTALLED.get_or_init(|| interpreter);
}

/// Sends a request about the program `text` to the interpreter, and returns its reply.
pub(super) fn ask(text: &str, request: &Request) -> Reply {
    let installed = INSTALLED.get();
    #[cfg(not(target_arch = "wasm32"))]
    if installed.is_none() {
        return lightcone_judge::sandbox::reply(text, request);
    }
    installed.and_then(|answer| Reply::from_bytes(&answer(text, &request.to_bytes()))).unwrap_or_else(|| {
        let what = translated!("sandbox.no-interpreter").to_owned();
        let mistake = SourceError { line: 0, column: 0, what, help: String::new() };
        Reply::Refused(Failure { mistake, kind: FailureKind::Limit })
    })
}

/// Runs one of the program's handlers or checks. Every call fails if the program does not compile.
pub(super) fn outcome(text: &str, call: Call) -> CallResult {
    let request = Request::Call(call);
    let outcome = match ask(text, &request) {
        Reply::Call(outcome) => outcome,
        Reply::Refused(failure) => CallResult { failure: Some(Box::new(failure)), ..CallResult::default() },
        _ => CallResult::default(),
    };
    Coverage::note(&outcome);
    TRANSCRIPT.with_borrow_mut(|open| {
        if let Some(transcript) = open
            && let Request::Call(call) = request
        {
            transcript.add(text, Exchange { call, outcome: outcome.clone() });
        }
    });
    outcome
}

/// Formats a message with its field names, or returns `None` if the bytes are not a valid message.
pub(super) fn quote(text: &str, message: &Bytes, is_short: bool) -> Option<String> {
    match ask(text, &Request::Quote { message: message.clone(), is_short }) {
        Reply::Quote(quote) => Some(quote),
        _ => None,
    }
}

/// A call to a handler or check, together with its outcome.
#[derive(Debug)]
pub(super) struct Exchange {
    pub(super) call: Call,
    pub(super) outcome: CallResult,
}

/// A record of the interpreter calls made during a run.
#[derive(Default)]
pub(super) struct Transcript {
    pub(super) text: String,
    /// The handler calls, in order.
    pub(super) handlers: Vec<Exchange>,
    /// The most recent call to `always` or `at_end`.
    pub(super) check: Option<Exchange>,
}

thread_local!(static TRANSCRIPT: RefCell<Option<Transcript>> = const { RefCell::new(None) });

/// Records the interpreter calls that `run` makes. This is needed because the engine exposes neither the
/// handlers' arguments nor the state between two handlers in one turn.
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
