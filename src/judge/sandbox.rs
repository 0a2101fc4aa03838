//! The interpreter's side of the sandbox, which handles the simulator's requests about a learner's protocol.
//!
//! A reply depends only on the source code and the request. Their types are defined in
//! [`lightcone_exercises::sandbox`].

mod cache;
mod calls;
mod codec;
mod culprit;
mod fields;
mod lines;
mod protocol;
mod reads;
mod review;
mod runner;
mod show;
mod traitor;

use lightcone_exercises::SourceError;
use lightcone_exercises::sandbox::{
    Bytes, Call, CallResult, Entry, Failure, FailureKind, NodeView, Reply, Request,
};
use lightcone_interpreter::{Diagnostic, DiagnosticKind, Shape, SourcePos, Value};

use cache::read;
use codec::{decode, encode};
use protocol::{Function, Protocol};
use runner::Runner;
use show::sanitise;

/// Maximum length of a printed line or a failure message, in characters.
const MAX_SENTENCE: usize = 300;

/// Maximum length of an error's help text, in characters. The text may list all of a program's unsupported
/// features.
const MAX_HELP: usize = 4_000;

/// Tag byte that starts a serialised state containing the whole node.
const WHOLE: u8 = 1;
/// Tag byte that starts a serialised state containing only the node's `disk` field.
const DISK: u8 = 0;

/// Checks a sandbox program's types, borrows and handler signatures. Also runs the program's tests, so that a
/// caller's time limit covers them.
///
/// # Errors
/// Returns the first compile error.
pub fn check(text: &str) -> Result<(), SourceError> {
    read(text).map(|protocol| _ = protocol.tests(text)).map_err(crate::mistake)
}

/// Handles a simulator request for the program whose source code is `text`.
#[must_use]
pub fn reply(text: &str, request: &Request) -> Reply {
    match read(text) {
        Ok(protocol) => protocol.reply(text, request).unwrap_or(Reply::Nothing),
        Err(fault) => Reply::Refused(failure(&fault)),
    }
}

/// Calls [`reply`] with a serialised request and serialises the result, for callers in another WebAssembly
/// module. The result is never empty.
#[must_use]
pub fn answer(text: &str, request: &[u8]) -> Vec<u8> {
    Request::from_bytes(request).map_or(Reply::Nothing, |request| reply(text, &request)).to_bytes()
}

fn mistake(fault: &Diagnostic) -> SourceError {
    SourceError {
        line: fault.at.line,
        column: fault.at.column,
        what: sanitise(&fault.what, MAX_SENTENCE),
        help: sanitise(&fault.help, MAX_HELP),
    }
}

fn failure(fault: &Diagnostic) -> Failure {
    let kind = match fault.when {
        DiagnosticKind::Running | DiagnosticKind::Unwritten => FailureKind::Panic,
        DiagnosticKind::Endless | DiagnosticKind::Spent | DiagnosticKind::Deep => FailureKind::Stuck,
        DiagnosticKind::Full | DiagnosticKind::Reading => FailureKind::Limit,
    };
    Failure { mistake: mistake(fault), kind }
}

impl Protocol {
    fn reply(&self, text: &str, request: &Request) -> Option<Reply> {
        Some(match request {
            Request::Read { has_traitors } => match &self.lie {
                Err(fault) if *has_traitors => Reply::Refused(failure(fault)),
                _ => Reply::Read,
            },
            Request::Review { has_traitors } => self.review(text, *has_traitors),
            Request::Kinds => {
                Reply::Kinds { labels: show::kinds(&self.message), values: traitor::values(&self.message) }
            }
            Request::Inputs => Reply::Inputs {
                reads_clock: self.graph.uses_any(&["Net::now", "Net::wall"]),
                draws: self.graph.uses_any(&["Net::random", "Net::seed"]),
            },
            Request::Call(call) => Reply::Call(self.outcome(call)),
            Request::Lines(call) => Reply::Lines(self.lines_of(text, call)?),
            Request::Culprit(views) => {
                let check = self.function(Entry::AtEnd)?;
                Reply::Culprit(culprit::find(&self.program, check, &self.check_arguments(check, views))?)
            }
            Request::RowsRead(call) => Reply::RowsRead(self.rows_read(call)?),
            Request::Show(state) => {
                let node = self.decode_node(state);
                Reply::Show { json: show::json(&node, &self.node), rows: show::rows(&node, self.fields()) }
            }
            Request::Split(state) => {
                Reply::Split(fields::split(&[WHOLE], &self.decode_node(state), &self.node))
            }
            Request::Compare(old, new) => {
                Reply::Compare(fields::compare(&self.decode_node(old), &self.decode_node(new), &self.node))
            }
            Request::Fields(old, new) => {
                Reply::Fields(fields::list(&self.decode_node(old), &self.decode_node(new), &self.node))
            }
            Request::Describe(message) => {
                let (message, shape) = self.payload(message)?;
                Reply::Describe { json: show::json(&message, shape), chip: show::chip(&message, shape) }
            }
            Request::Quote { message, is_short } => {
                let (message, shape) = self.payload(message)?;
                Reply::Quote(fields::quote(&message, shape, *is_short))
            }
            Request::Forge { message, random } => {
                let (mut message, mut bytes) = (decode(message, &self.message)?, Vec::new());
                codec::forge(&mut message, &self.message, (*random).into()).then_some(())?;
                encode(&message, &self.message, &mut bytes)?;
                Reply::Forge(Bytes::new(&bytes))
            }
        })
    }

    fn outcome(&self, call: &Call) -> CallResult {
        let run = || Runner::run(self, &self.program, call).0;
        if let Call::Always(views) = call { self.cache.always(views, run) } else { run() }
    }

    /// Decodes a payload as a protocol message, client request or client response, and returns it with its
    /// type.
    fn payload(&self, bytes: &[u8]) -> Option<(Value, &Shape)> {
        decode(bytes, &self.message)
            .map(|it| (it, &self.message))
            .or_else(|| self.calls.as_ref()?.decode(bytes))
    }

    /// Decodes a node's serialised state. A node that is down or about to start has default values, except
    /// for its `disk` field.
    fn decode_node(&self, state: &[u8]) -> Value {
        if let [WHOLE, bytes @ ..] = state
            && let Some(node) = decode(bytes, &self.node)
        {
            return node;
        }
        let mut node = self.default_node.0.clone();
        if let ([DISK, bytes @ ..], Some((index, shape)), Value::List(fields)) =
            (state, self.disk(), &mut node)
            && let Some(disk) = decode(bytes, shape)
        {
            fields[index] = disk;
        }
        node
    }

    /// Takes the decoded node out of the cache, or decodes it with [`Protocol::decode_node`] on a miss.
    fn take_node(&self, state: &[u8]) -> Value {
        self.cache.take_node(state).unwrap_or_else(|| self.decode_node(state))
    }

    fn put_node(&self, state: Bytes, node: Value) {
        // Also compare the debug output, in which NaN equals itself.
        debug_assert!(
            node == self.decode_node(&state)
                || format!("{node:?}") == format!("{:?}", self.decode_node(&state))
        );
        self.cache.put_node(state, node);
    }

    fn review(&self, text: &str, has_traitors: bool) -> Reply {
        let asserting = self.functions.iter().filter(|function| self.graph.asserts(function.path));
        let (mut warnings, mut failed_tests) = (Vec::new(), Vec::new());
        warnings.extend(self.warnings().iter().map(mistake));
        for (fault, has_failed) in self.tests(text) {
            let list = if *has_failed { &mut failed_tests } else { &mut warnings };
            list.push(mistake(fault));
        }
        warnings.extend(self.unused_lie(has_traitors).as_ref().map(mistake));
        Reply::Review {
            asserting: asserting.map(|function| function.entry).collect(),
            has_timer: self.function(Entry::Timer).is_some(),
            warnings,
            failed_tests,
        }
    }

    /// Builds the arguments of an `always` or `at_end` check: the node states, then any further per-node data
    /// that its signature requests.
    fn check_arguments(&self, check: Function, views: &[NodeView]) -> Vec<Value> {
        let nodes = views.iter().map(|view| self.take_node(&view.state)).collect();
        [Value::List(nodes)].into_iter().chain(check.facts(views)).collect()
    }
}

fn exceeded(at: SourcePos, what: String, help: &str) -> Diagnostic {
    Diagnostic { at, when: DiagnosticKind::Full, what, help: help.to_owned() }
}
