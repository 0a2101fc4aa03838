//! A run of a learner's program as a list of turns, for the debugger: calls of handlers, crashes, and the failed check.
//!
//! The list holds the calls as they were made. Texts and lines are computed for one turn at a time.

mod details;

use std::collections::BTreeMap;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Engine, EventKind, Face, Trace};
use lightcone_exercises::Mistake;
pub use lightcone_exercises::sandbox::{Lines, Skipped};
use lightcone_exercises::sandbox::{Reply, Request};

use super::guest::Guest;
use super::interpreter::{Exchange, ask};
use super::story::replay::{Replay, Step};
pub use details::{Details, Field, Input, Output, OutputKind};

/// The turns of a run so far. A turn is named by its index.
#[derive(Debug, Default)]
pub struct Turns {
    text: String,
    turns: Vec<Turn>,
    /// One for each turn but a last [`TurnKind::Check`].
    steps: Vec<Step>,
    /// The call of `always` or `at_end` that has failed.
    check: Option<Exchange>,
    /// Why the run has halted.
    halt: Option<Mistake>,
    turn_of: BTreeMap<EventId, usize>,
    /// How many lanes the trace has.
    lanes: usize,
}

/// A call of a handler, a crash, or the failed check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// For a check, the node at which the run halts.
    pub node: NodeId,
    /// `None` unless the node is a traitor, for which one input may give two turns.
    pub face: Option<Face>,
    /// What it is.
    pub kind: TurnKind,
    /// Its input, its outputs and its failure. A first start may have none.
    pub events: Vec<EventId>,
    /// `None` if none of the learner's code ran.
    pub function: Option<Function>,
    /// Whether it ends in a panic, a limit or a broken rule.
    pub has_failed: bool,
}

/// The kinds of [`Turn`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TurnKind {
    /// A node's first start.
    Start,
    /// A start after a crash.
    Restart,
    /// A message or a client's request arrives.
    Message,
    /// A timer runs out.
    Timer,
    /// A node loses all but its disk.
    Crash,
    /// The run halts, though no handler has failed.
    Check,
}

/// A handler or a check in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Function {
    /// Without `Node::`.
    pub name: String,
    /// Its first and last line.
    pub lines: (u32, u32),
}

impl Function {
    fn of(exchange: &Exchange) -> Option<Self> {
        exchange.outcome.function.map(|(entry, lines)| Self { name: entry.name().to_owned(), lines })
    }
}

impl Turn {
    fn of(step: &Step, trace: &Trace) -> Self {
        let kind = match step.input.map(|event| trace.kind(event)) {
            None => TurnKind::Start,
            Some(EventKind::Restart) => TurnKind::Restart,
            Some(EventKind::Timer) => TurnKind::Timer,
            Some(EventKind::Crash) => TurnKind::Crash,
            Some(_) => TurnKind::Message,
        };
        Self {
            node: step.node,
            face: step.face,
            kind,
            events: step.input.iter().chain(&step.outputs).copied().collect(),
            function: step.call.as_ref().and_then(Function::of),
            has_failed: step.call.as_ref().is_some_and(|call| call.outcome.failure.is_some()),
        }
    }
}

impl Turns {
    /// Replays a run as far as it has got. A run of another scene has no turns.
    pub fn of(run: &Engine) -> Self {
        if run.setup().nodes.is_empty() || !(run.setup().spawn)(NodeId(0)).as_any().is::<Guest>() {
            return Self::default();
        }
        let end = run.trace().events().next_back().unwrap_or(EventId(0));
        let Replay { trace, text, steps, check, step_of, .. } = Replay::of(run, end);
        let turns = steps.iter().map(|step| Turn::of(step, trace)).collect();
        let mut all = Self { text, turns, steps, turn_of: step_of, lanes: trace.nodes(), ..Self::default() };
        if let Some((event, halt)) = super::failure(run) {
            (all.halt, all.check) = (Some(halt), check.filter(|check| check.outcome.failure.is_some()));
            all.add_halt(event, trace.node(event));
        }
        all
    }

    /// Gives the event of the halt to the handler that has failed, or else to a turn of its own.
    fn add_halt(&mut self, event: EventId, node: NodeId) {
        let latest = self.turns.iter().rposition(|turn| turn.node == node);
        let failed = latest.filter(|&latest| self.turns[latest].has_failed).unwrap_or_else(|| {
            let (kind, function) = (TurnKind::Check, self.check.as_ref().and_then(Function::of));
            self.turns.push(Turn { node, face: None, kind, events: Vec::new(), function, has_failed: true });
            self.turns.len() - 1
        });
        self.turns[failed].events.push(event);
        self.turn_of.insert(event, failed);
    }

    /// In order, beginning with each node's first start.
    pub fn all(&self) -> &[Turn] {
        &self.turns
    }

    /// The turn that an event belongs to, or the first of a traitor's two. A client's event has none, nor has a pause.
    pub fn of_event(&self, event: EventId) -> Option<usize> {
        self.turn_of.get(&event).copied()
    }

    /// The lines that a turn ran. It makes that one call again.
    pub fn lines(&self, turn: usize) -> Lines {
        match self.exchange(turn).map(|exchange| ask(&self.text, &Request::Lines(exchange.call.clone()))) {
            Some(Reply::Lines(lines)) => lines,
            _ => Lines::default(),
        }
    }

    /// The latest turn up to `turn` that changed a field, which is given by its place in that turn's [`Details::fields`].
    pub fn last_change(&self, turn: usize, field: usize) -> Option<usize> {
        self.changes(turn, field)?.rfind(|&changed| changed <= turn)
    }

    /// The same before `turn`.
    pub fn previous_change(&self, turn: usize, field: usize) -> Option<usize> {
        self.changes(turn, field)?.rfind(|&changed| changed < turn)
    }

    /// All turns that change one of the fields that a turn shows.
    fn changes(&self, turn: usize, field: usize) -> Option<impl DoubleEndedIterator<Item = usize>> {
        // The first part of a state is its head.
        let count = self.steps.first()?.after.len().checked_sub(1)?;
        let owner = *self.shown_steps(turn).get(field.checked_div(count)?)?;
        let part = field % count + 1;
        Some((0..self.steps.len()).filter(move |&place| {
            let step = &self.steps[place];
            (step.node, step.face) == (owner.node, owner.face)
                && step.before.get(part) != step.left(&self.text).get(part)
        }))
    }

    /// The steps whose fields a turn shows: its own, or for a check the last of each node.
    fn shown_steps(&self, turn: usize) -> Vec<&Step> {
        if !self.is_check(turn) {
            return self.steps.get(turn).into_iter().collect();
        }
        let last = |node| self.steps.iter().rfind(|step| step.node == node && !step.is_second());
        NodeId::first(self.lanes).filter_map(last).collect()
    }

    fn is_check(&self, turn: usize) -> bool {
        self.turns.get(turn).is_some_and(|turn| turn.kind == TurnKind::Check)
    }

    fn exchange(&self, turn: usize) -> Option<&Exchange> {
        if self.is_check(turn) { self.check.as_ref() } else { self.steps.get(turn)?.call.as_ref() }
    }
}
