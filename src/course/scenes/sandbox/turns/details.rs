//! The debugger's view of one turn: its input, the node's fields, and its outputs.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_exercises::SourceError;
use lightcone_exercises::sandbox::{self, Bytes, Effect, EffectKind, FieldText, Label, Reply, Request};

use super::super::interpreter::{Exchange, ask, quote};
use super::super::story::replay::{Step, joined, makes_event};
use super::Turns;

/// A turn's input, field changes and outputs, for display in the debugger. Values are formatted much like
/// `{:?}`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// The message or timer that triggered the handler. `None` for a start, a crash or a check.
    pub input: Option<Input>,
    /// The node's fields in declaration order, with nested structs flattened. For a check, the fields of all
    /// nodes.
    pub fields: Vec<Field>,
    /// The turn's outputs: printed lines, then the disk write, then the commands in order.
    pub outputs: Vec<Output>,
    /// The error, if the turn failed.
    pub failure: Option<SourceError>,
}

/// The input that triggered a handler.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A message, or a client's request.
    Message {
        /// The message's sender.
        from: NodeId,
        /// The formatted message, such as `Prepare { ballot: 3 }`, or its raw bytes if it cannot be decoded.
        text: String,
    },
    /// A timer that fired.
    Timer {
        /// The timer's name.
        name: String,
    },
}

/// One field of a node's state, as shown in the debugger.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The node that the field belongs to.
    pub node: NodeId,
    /// The field's path, such as `disk.log`.
    pub name: String,
    /// The field's value after the turn, or at the point where the handler failed.
    pub value: String,
    /// The field's value before the turn, or `None` if it did not change.
    pub old: Option<String>,
}

/// A side effect of a turn other than changing fields, such as a send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// The kind of output, with its data.
    pub kind: OutputKind,
    /// The source line of the command that produced this output, if any.
    pub line: Option<u32>,
    /// The trace event for this output. `None` for timer commands, for lines printed by a check, and for
    /// outputs that a crash prevented.
    pub event: Option<EventId>,
}

/// The kinds of [`Output`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutputKind {
    /// A message sent to a node, or a reply sent to a client.
    Send {
        /// The message's receiver, which may be a node that does not exist.
        to: NodeId,
        /// The formatted message, as in [`Input::Message`].
        text: String,
    },
    /// A timer set with `net.timer`.
    SetTimer {
        /// The timer's name.
        name: String,
        /// The delay until the timer fires, in milliseconds.
        ms: u32,
    },
    /// A timer cancelled with `net.cancel`.
    CancelTimer {
        /// The timer's name.
        name: String,
    },
    /// A note recorded with `net.note`.
    Note(String),
    /// A line that the program printed.
    Print(String),
    /// The node's `disk` field was persisted.
    Disk,
}

impl Turns {
    /// Returns a turn's input, fields and outputs. The result is empty if there is no such turn.
    pub fn details(&self, turn: usize) -> Details {
        let (exchange, is_check) = (self.exchange(turn), self.is_check(turn));
        let failure = exchange.and_then(|exchange| exchange.outcome.mistake());
        Details {
            input: exchange.and_then(|exchange| self.input(exchange)),
            fields: self.shown_steps(turn).into_iter().flat_map(|step| self.fields(step, is_check)).collect(),
            outputs: self.outputs(turn),
            failure: failure.or(self.halt.as_ref().filter(|_| is_check)).cloned(),
        }
    }

    /// Returns a turn's [`Details::outputs`] without computing its other details.
    pub fn outputs(&self, turn: usize) -> Vec<Output> {
        let mut events = self.steps.get(turn).into_iter().flat_map(|step| &step.outputs).copied();
        let output = |effect: &Effect| Output {
            kind: self.output_kind(effect.kind.clone()),
            line: Some(effect.line).filter(|line| *line > 0),
            event: if makes_event(effect, self.lanes) { events.next() } else { None },
        };
        self.exchange(turn).into_iter().flat_map(|exchange| &exchange.outcome.effects).map(output).collect()
    }

    fn output_kind(&self, effect: EffectKind) -> OutputKind {
        match effect {
            EffectKind::Print(line) => OutputKind::Print(line),
            EffectKind::Disk(_) => OutputKind::Disk,
            EffectKind::Send { to, message, .. } => {
                OutputKind::Send { to: NodeId(to), text: self.quote(&message) }
            }
            EffectKind::Timer { name, ms: Some(ms) } => OutputKind::SetTimer { name, ms },
            EffectKind::Timer { name, ms: None } => OutputKind::CancelTimer { name },
            EffectKind::Note(Label { word, number: Some(number) }) => {
                OutputKind::Note(format!("{word} {number}"))
            }
            EffectKind::Note(Label { word, number: None }) => OutputKind::Note(word),
        }
    }

    fn input(&self, exchange: &Exchange) -> Option<Input> {
        match &exchange.call.handler()?.input {
            sandbox::Input::Start => None,
            sandbox::Input::Timer(name) => Some(Input::Timer { name: name.clone() }),
            sandbox::Input::Message { from, message } => {
                Some(Input::Message { from: NodeId(*from), text: self.quote(message) })
            }
        }
    }

    fn fields(&self, step: &Step, is_check: bool) -> Vec<Field> {
        let new = joined(&step.final_fields(&self.text));
        let old = if is_check { new.clone() } else { joined(&step.before) };
        let Reply::Fields(fields) = ask(&self.text, &Request::Fields(old, new)) else { return Vec::new() };
        fields
            .into_iter()
            .map(|FieldText { name, value, old }| Field { node: step.node, name, value, old })
            .collect()
    }

    fn quote(&self, message: &Bytes) -> String {
        quote(&self.text, message, false).unwrap_or_else(|| format!("{:?}", &**message))
    }
}
