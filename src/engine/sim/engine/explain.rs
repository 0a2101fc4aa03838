//! Repeats a run while recording each call of a handler. The records are outside the trace.

use std::ops::Range;
use std::sync::Arc;

use super::{Engine, NodeCard, Setup};
use crate::base::{EventId, NodeId};
use crate::sim::context::Command;
use crate::sim::{EventKind, Published, Rule, Tape, Word};

/// One call of a node's handler.
#[derive(Clone, Debug)]
pub struct HandlerRecord {
    /// The node that ran the handler.
    pub node: NodeId,
    /// The indices of the call's events, including the arrival, timer or restart that caused it.
    pub events: Range<usize>,
    /// The sender that the input claims to have, if it is a message.
    pub sender: Option<NodeId>,
    /// The branches taken, in order.
    pub rules: Vec<Rule>,
    /// The values that the handler published.
    pub published: Vec<Published>,
    /// The names of the timers that the handler set.
    pub timers: Vec<Word>,
    /// Whether the node crashed before it had executed all the handler's commands.
    pub is_cut_short: bool,
    /// The program's state afterwards.
    pub memory: serde_json::Value,
    /// The node's card afterwards.
    pub card: NodeCard,
}

/// The records of a run that is being explained.
#[derive(Clone)]
pub(super) struct Explainer {
    calls: Vec<HandlerRecord>,
    /// The claimed sender of the message that is being handled, if any.
    pub(super) sender: Option<NodeId>,
    /// [`Engine::record_call`]. A direct call would add the code for cards and JSON to every download.
    pub(super) record: fn(&mut Engine, NodeId, usize, usize),
}

impl Engine {
    /// Creates a run that records its handler calls. It must only be stepped forwards.
    pub fn explaining(setup: Arc<Setup>, tape: Tape) -> Self {
        let seed = setup.seed;
        let mut engine = Self::with_tape(setup, tape, false);
        engine.scratch.outbox.rules = Some(Vec::new());
        engine.scratch.explainer =
            Some(Explainer { calls: Vec::new(), sender: None, record: Self::record_call });
        engine.start_anew(seed)
    }

    /// Removes and returns the records of an [explaining](Self::explaining) run, in order.
    pub fn take_handler_records(&mut self) -> Vec<HandlerRecord> {
        self.scratch.explainer.as_mut().map(|it| std::mem::take(&mut it.calls)).unwrap_or_default()
    }

    /// Records a call whose first `executed` commands produced the events from index `first` on.
    fn record_call(&mut self, node: NodeId, first: usize, executed: usize) {
        let (memory, card) = (self.memory(node).unwrap_or_default(), self.card_of(node));
        let (Some(explainer), Some(taken)) = (&mut self.scratch.explainer, &mut self.scratch.outbox.rules)
        else {
            return;
        };
        let mut rules = std::mem::take(taken);
        rules.retain(|rule| rule.command <= executed);
        let mut events = first..self.trace.len();
        if first > explainer.calls.last().map_or(0, |call| call.events.end) {
            let previous = EventId(first as u32 - 1);
            let is_input = matches!(
                self.trace.kind(previous),
                EventKind::Receive | EventKind::Timer | EventKind::Restart
            );
            if is_input && self.trace.node(previous) == node {
                events.start -= 1;
            }
        }
        let is_cut_short = executed < self.scratch.outbox.commands.len();
        let sender = explainer.sender.take();
        let mut timers = Vec::new();
        for command in &self.scratch.outbox.commands[..executed] {
            if let Command::SetTimer { timer, .. } = command {
                timers.push(timer.name.clone());
            }
        }
        explainer.calls.push(HandlerRecord {
            node,
            events,
            sender,
            rules,
            published: self.scratch.published.iter().map(|it| it.1.clone()).collect(),
            timers,
            is_cut_short,
            memory,
            card,
        });
    }
}
