//! The texts of one turn: its input, the node's fields, and its outputs.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::{self, Bytes, Effect, EffectKind, FieldText, Label, Reply, Request};

use super::super::interpreter::{Exchange, ask, quote};
use super::super::story::replay::{Step, joined, makes_event};
use super::Turns;

/// What a turn got, changed and gave. Values are written much as `{:?}` would.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// `None` for a start, a crash or a check.
    pub input: Option<Input>,
    /// In their declared order, with structs taken apart. A check has those of all nodes.
    pub fields: Vec<Field>,
    /// What was printed, the write to the disk, and then the commands in order.
    pub outputs: Vec<Output>,
    /// Why it failed.
    pub failure: Option<Mistake>,
}

/// What a handler ran for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A message, or a client's request.
    Message {
        /// Its sender.
        from: NodeId,
        /// `Prepare { ballot: 3 }`, or its bytes if they are no message.
        text: String,
    },
    /// A timer.
    Timer {
        /// Its name.
        name: String,
    },
}

/// A field of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// Whose it is.
    pub node: NodeId,
    /// Its path: `disk.log`.
    pub name: String,
    /// After the turn, or where its handler failed.
    pub value: String,
    /// Before the turn, if that changed it.
    pub old: Option<String>,
}

/// Something that a turn did besides changing fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// What it is.
    pub kind: OutputKind,
    /// That of a command.
    pub line: Option<u32>,
    /// `None` for a timer, for what a check prints, and for what a crash has cut off.
    pub event: Option<EventId>,
}

/// The kinds of [`Output`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutputKind {
    /// A message, or an answer to a client.
    Send {
        /// Its receiver, which need not exist.
        to: NodeId,
        /// As in [`Input::Message`].
        text: String,
    },
    /// `net.timer`
    SetTimer {
        /// The timer's name.
        name: String,
        /// When it runs out.
        ms: u32,
    },
    /// `net.cancel`
    CancelTimer {
        /// The timer's name.
        name: String,
    },
    /// `net.note`
    Note(String),
    /// A printed line.
    Print(String),
    /// The field `disk` is written.
    Disk,
}

impl Turns {
    /// The texts of a turn; empty if there is no such turn.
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

    /// Only [`Details::outputs`].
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
        let new = joined(&step.left(&self.text));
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
