//! Explains one step of a node: the handler that ran, its tests, and the state before and after.

use std::ops::Range;

use lightcone_course::protocols::rules::{self, Handler, Path, Role, ShownLine};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, HandlerRecord};
use lightcone_words::say;

use super::{Choice, Replay};

/// The reason for one step of a node. A step that runs no handler has only a title and a sentence.
#[derive(Clone, Debug)]
pub struct Explanation {
    /// The node that takes the step.
    pub node: NodeId,
    /// The indices of the step's events.
    pub events: Range<usize>,
    /// The node and its input, such as "Orion receives RequestVote". It does not reveal what the node does.
    pub title: String,
    /// The input's fields and its sender, by their names in the pseudocode.
    pub fields: Vec<(&'static str, String)>,
    /// The handler's pseudocode.
    pub lines: Vec<ShownLine>,
    /// The node's variables.
    pub state: Vec<StateChange>,
    /// A sentence that gives the node's action and its reason.
    pub sentence: String,
    /// The IDs of the handler and of the branch that is the right choice, if there is one.
    pub branch: Option<(&'static str, &'static str)>,
    /// The further values that *Predict* shows, because they decide the branch.
    pub given: Vec<(&'static str, String)>,
    /// The branches that *Predict* offers, in the handler's order. Empty if the step makes no fair question.
    pub choices: Vec<Choice>,
}

/// A variable before and after a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateChange {
    /// The variable's name in the pseudocode.
    pub name: &'static str,
    /// The value after the node's previous handler. For a restart, that is the value before the crash.
    pub before: String,
    /// The value after the step.
    pub after: String,
}

impl Replay {
    /// Explains the step that `event` belongs to. Returns `None` if the run has no such event.
    pub fn explain(&self, event: EventId) -> Option<Explanation> {
        if event.index() >= self.trace.len() {
            return None;
        }
        self.call_of(event).and_then(|index| self.explain_call(index)).or_else(|| self.without_handler(event))
    }

    /// Explains `self.calls[index]`. Returns `None` if that call recorded no handler.
    pub fn explain_call(&self, index: usize) -> Option<Explanation> {
        let call = self.calls.get(index)?;
        let role = self.rules.role_of(self.trace.name(call.node))?;
        let paths = Path::all(role, call, &self.trace, &self.run);
        let path = paths.first()?;
        let (handler, input) = (path.handler, path.values_at(0));
        let node = self.trace.shown_name(call.node);
        let title = match handler.title {
            Some(title) => input.fill(title),
            None => say!("rules.receives", node, message = handler.input()),
        };
        let names = handler.fields().chain([handler.sender().unwrap_or("from")]);
        let fields = names.filter_map(|name| Some((name, input.show(input.get(name)?)))).collect();
        let mut sentence =
            Path::sentence_of(&paths).unwrap_or_else(|| say!("caption.sentence", what = title));
        if call.is_cut_short {
            sentence = say!("rules.cut-short", node);
        }
        let lines = path.lines();
        let answer = path.answer().filter(|_| !call.is_cut_short);
        let branch = answer.and_then(|answer| handler.lines[answer].id).map(|id| (handler.id(), id));
        let (events, state) = (call.events.clone(), self.state(role, handler, index));
        let (node, given, choices) = (call.node, Vec::new(), Vec::new());
        let mut step =
            Explanation { node, events, title, fields, lines, state, sentence, branch, given, choices };
        self.add_choices(&mut step, role, path, index);
        Some(step)
    }

    fn state(&self, role: &Role, handler: &Handler, index: usize) -> Vec<StateChange> {
        let call = &self.calls[index];
        let previous = self.calls[..index].iter().rfind(|it| it.node == call.node).unwrap_or(call);
        // A crash discards what an unfinished handler has computed.
        if call.is_cut_short {
            return Vec::new();
        }
        let change = |field: &rules::StateField| {
            let shown = |call: &HandlerRecord| Some(rules::show(&field.after(call)?, &self.trace));
            Some(StateChange { name: field.name, before: shown(previous)?, after: shown(call)? })
        };
        role.state_of(handler).filter_map(change).collect()
    }

    fn without_handler(&self, event: EventId) -> Option<Explanation> {
        let (trace, id) = (&self.trace, self.trace.node(event));
        let node = trace.shown_name(id);
        let is_garbled = |message| trace.fate(message).iter().any(|entry| entry.effect == "garbled");
        let (title, sentence) = match trace.kind(event) {
            EventKind::Crash => (say!("rules.crash", node), say!("rules.crash.says", node)),
            EventKind::Pause => (say!("rules.pause", node), say!("rules.pause.says", node)),
            EventKind::Resume => (say!("rules.resume", node), say!("rules.resume.says", node)),
            EventKind::ClockStep => (say!("rules.clock", node), say!("rules.clock.says", node)),
            _ if self.rules.role_of(trace.name(id)).is_none() => {
                (say!("rules.attacker", node), say!("rules.attacker.says", node))
            }
            EventKind::Receive if trace.message(event).is_some_and(is_garbled) => {
                (say!("rules.garbled", node), say!("rules.garbled.says", node))
            }
            _ => return None,
        };
        let events = event.index()..event.index() + 1;
        let (fields, lines, state, branch, given, choices) = Default::default();
        Some(Explanation { node: id, events, title, fields, lines, state, sentence, branch, given, choices })
    }
}
