//! Filters and rewrites the messages of a traitor (a Byzantine node).
//!
//! A traitor runs two instances of the program, called faces. Each sends only to its own set of nodes, and
//! the second instance's messages are rewritten by `fn lie`.

use lightcone_exercises::sandbox::{LIE, Traitor};
use lightcone_interpreter::{Diagnostic, DiagnosticKind, Program, Shape, SourcePos, Traced, Value};
use lightcone_words::say;

use super::protocol::Protocol;
use super::review::CallGraph;
use super::runner::Runner;

const SIGNATURE: &str = "fn lie(message: Message) -> Message";

/// Variant index of `NetCommand::Send`.
const SEND: u16 = 0;

/// Finds the learner's optional `fn lie`, which falsifies a Byzantine node's messages, and returns its
/// position. Fails if the function is misplaced or has the wrong signature.
pub(super) fn find_lie(program: &Program, graph: &CallGraph) -> Result<Option<SourcePos>, Diagnostic> {
    let Some((at, _)) = program.function(LIE) else {
        let misplaced = program.function("Node::lie").filter(|_| !graph.is_called("Node::lie"));
        let help = || say!("sandbox.lie.misplaced.help", signature = SIGNATURE);
        return misplaced.map_or(Ok(None), |(at, _)| Err(finding(at, say!("sandbox.lie.misplaced"), help())));
    };
    program
        .demand(&format!("struct Message; {SIGNATURE} {{}}"))
        .map(|()| Some(at))
        .map_err(|fault| Diagnostic { help: say!("sandbox.signature.help", signature = SIGNATURE), ..fault })
}

/// Returns the names of the values that a Byzantine node (traitor) can lie about.
///
/// Looks for the first message variant that starts with a fieldless enum, such as `Order(Plan)`, and returns
/// that enum's variant names.
pub(super) fn values(message: &Shape) -> Vec<String> {
    let Shape::Enum(kinds) = message else { return Vec::new() };
    let values = kinds.iter().find_map(|(_, fields)| match fields.first() {
        Some((_, Shape::Enum(values))) if values.iter().all(|(_, data)| data.is_empty()) => Some(values),
        _ => None,
    });
    values.into_iter().flatten().map(|(name, _)| name.clone()).collect()
}

impl Runner<'_> {
    /// Rewrites a send command issued by a Byzantine node (traitor). Returns `None` for other commands and
    /// for honest nodes.
    ///
    /// A traitor runs two instances of the program (faces). Receivers that this instance must not reach are
    /// removed. The second instance's message also passes through the learner's `fn lie`.
    pub(super) fn as_sent_by_face(
        &mut self,
        command: &Value,
        traitor: Option<Traitor>,
    ) -> Result<Option<Value>, Diagnostic> {
        let (Value::Variant(SEND, parts), Some(Traitor { is_second, muted, .. })) = (command, traitor) else {
            return Ok(None);
        };
        let [receivers, message] = &parts[..] else { return Ok(None) };
        let hears = |to: &&Value| to.number().is_none_or(|to| to >= 63 || muted >> to & 1 == 0);
        let receivers: Vec<Value> = receivers.parts().iter().filter(hears).cloned().collect();
        let message = match self.protocol.lie.clone()? {
            Some(at) if is_second && !receivers.is_empty() => self.call_lie(message, at)?,
            _ => message.clone(),
        };
        Ok(Some(Value::Variant(SEND, vec![Value::List(receivers), message])))
    }

    fn call_lie(&mut self, message: &Value, at: SourcePos) -> Result<Value, Diagnostic> {
        let Traced { done, steps, entered, .. } =
            self.program.call_traced(LIE, &mut [message.clone()], self.protocol.lines);
        self.outcome.lie_steps += u64::from(steps);
        self.entered.extend(entered);
        done.map_err(|fault| if fault.at.line == 0 { Diagnostic { at, ..fault } } else { fault })
    }
}

impl Protocol {
    /// Returns a warning if the learner's `fn lie` can never run, because no node is Byzantine (a traitor)
    /// and no other function calls it.
    pub(super) fn unused_lie(&self, has_traitors: bool) -> Option<Diagnostic> {
        let at = self.lie.as_ref().ok()?.filter(|_| !has_traitors && !self.graph.is_called(LIE))?;
        Some(finding(at, say!("sandbox.lie.unused"), say!("sandbox.lie.unused.help").to_owned()))
    }
}

fn finding(at: SourcePos, what: &str, help: String) -> Diagnostic {
    Diagnostic { at, when: DiagnosticKind::Reading, what: what.to_owned(), help }
}
