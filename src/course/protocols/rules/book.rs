//! The interface through which the Lab lists a protocol's rules, strikes them, and finds the lines that a step ran.

use std::fmt::Debug;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Engine, HandlerRecord, RESTART_WITHOUT_DISK, Tape, Trace, Word};

use super::{CodeLine, NOT_LOADED, ReviewedRun, Safeguard, TracedLine, loaded};
use crate::protocols::{self, Protocol};
use crate::scenes::RunSpec;

/// The rules of a protocol.
pub trait Rulebook: Debug + Send + Sync {
    /// Returns the rules that can be struck out, in the order of the text.
    fn safeguards(&self) -> &[Safeguard];

    /// Lists the rules that matter to a run with these actions.
    fn listing(&self, tape: &Tape) -> Vec<Listing>;

    /// Returns the English name of the role of the node with the ID `node`, or `None` if it follows no rules.
    fn role(&self, node: &str) -> Option<&str>;

    /// Explains `replay.calls[index]`. Returns `None` if that call ran no handler.
    fn explain(&self, replay: &Replay, index: usize) -> Option<Explanation>;

    /// Returns the names and values of all the node's variables after `replay.calls[index]`.
    fn state_after(&self, replay: &Replay, index: usize) -> Vec<(Word, String)>;

    /// Makes the run that shows what goes wrong without `safeguard`, or returns `None` if nobody has prepared one.
    fn reviewed_run(&self, protocol: &Protocol, safeguard: &Safeguard)
    -> Option<Result<ReviewedRun, String>>;
}

/// The rules of one kind of node.
#[derive(Clone, Debug)]
pub struct Listing {
    /// The role's name in English.
    pub role: Word,
    /// The lines of each handler, procedure or list of definitions.
    pub handlers: Vec<Vec<CodeLine>>,
}

impl Protocol {
    /// Returns the protocol's rules, if it has any and they have loaded.
    pub fn rulebook(&self) -> Option<&Arc<dyn Rulebook>> {
        if self.rulebook.get().is_none() {
            let _ = self.rulebook.set(loaded::rulebook(self.heading.id)?);
        }
        self.rulebook.get()
    }

    /// Returns the rules that can be struck out, or none until they have loaded.
    pub fn safeguards(&self) -> &[Safeguard] {
        self.rulebook().map_or(&[], |rules| rules.safeguards())
    }

    /// Returns the reviewed run of the safeguard `id`.
    ///
    /// # Errors
    /// Fails if the rules have not loaded, or there is no such run.
    pub fn reviewed(&self, id: &str) -> Result<&ReviewedRun, String> {
        let (name, all) = (self.heading.id, self.safeguards());
        let Some(rules) = self.rulebook() else {
            return Err(if loaded::has_loaded() {
                format!("{name} has no safeguards")
            } else {
                NOT_LOADED.to_owned()
            });
        };
        let Some(index) = all.iter().position(|it| it.id == id) else {
            let ids = Vec::from_iter(all.iter().map(|it| it.id.as_str())).join(", ");
            return Err(format!("{name} has no safeguard {id:?}; choose one of {ids}"));
        };
        let runs = self.reviewed.get_or_init(|| all.iter().map(|_| OnceLock::new()).collect());
        let missing = || Err(format!("{name} has no prepared run without {id:?}; search for one"));
        let run = runs[index].get_or_init(|| rules.reviewed_run(self, &all[index]).unwrap_or_else(missing));
        run.as_ref().map_err(String::clone)
    }
}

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
    pub fields: Vec<(Word, String)>,
    /// The handler's pseudocode.
    pub lines: Vec<TracedLine>,
    /// The node's variables.
    pub state: Vec<StateChange>,
    /// A sentence that gives the node's action and its reason.
    pub sentence: String,
    /// The IDs of the handler and of the branch that is the right choice, if there is one.
    pub branch: Option<(Word, Word)>,
    /// The further values that *Predict* shows, because they decide the branch.
    pub given: Vec<(Word, String)>,
    /// The branches that *Predict* offers, in the handler's order. Empty if the step makes no fair question.
    pub choices: Vec<Choice>,
}

impl Explanation {
    /// Returns whether no value that a question would show is abridged. The items that a long list omits may decide.
    pub(in crate::protocols) fn shows_whole_values(&self) -> bool {
        let before = self.state.iter().map(|it| &it.before);
        !self.fields.iter().chain(&self.given).map(|it| &it.1).chain(before).any(|value| value.contains('…'))
    }
}

/// A variable before and after a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateChange {
    /// The variable's name in the pseudocode.
    pub name: Word,
    /// The value after the node's previous handler. For a restart, that is the value before the crash.
    pub before: String,
    /// The value after the step.
    pub after: String,
}

/// A branch that the learner can predict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The translated text.
    pub text: Word,
    /// Whether the node takes this branch.
    pub is_right: bool,
    /// The index in [`Explanation::lines`] of the line whose test ruled this branch out, or in.
    pub deciding_line: usize,
}

/// The handler calls of a protocol's whole run.
pub struct Replay {
    /// The protocol's rules.
    pub rules: Arc<dyn Rulebook>,
    /// The run.
    pub run: RunSpec,
    /// The run's trace.
    pub trace: Arc<Trace>,
    /// The calls, in order.
    pub calls: Vec<HandlerRecord>,
}

impl Replay {
    /// Repeats `run` as far as `trace` goes. Returns `None` if the result differs, as it can if a link carries a
    /// former version of the program.
    pub fn of(rules: Arc<dyn Rulebook>, run: RunSpec, trace: Arc<Trace>) -> Option<Self> {
        // Only compiled programs record their rules.
        let setup = protocols::on_compiled_scene(&run).as_ref().unwrap_or(&run).setup();
        let mut engine = Engine::explaining(Arc::new(setup), run.tape.clone());
        while engine.trace().turns() < trace.turns() && engine.step().is_ok() {}
        // Actions can follow the last turn.
        while engine.trace().hash() != trace.hash() {
            if engine.follow_tape() != Ok(true) {
                return None;
            }
        }
        Some(Self { rules, run, trace, calls: engine.take_handler_records() })
    }

    /// Returns the index of the call that `event` belongs to, if any.
    pub fn call_of(&self, event: EventId) -> Option<usize> {
        let index = self.calls.partition_point(|call| call.events.end <= event.index());
        let call = self.calls.get(index)?;
        (call.events.contains(&event.index()) && call.node == self.trace.node(event)).then_some(index)
    }

    /// Explains `self.calls[index]`. Returns `None` if that call recorded no handler.
    pub fn explain_call(&self, index: usize) -> Option<Explanation> {
        self.rules.explain(self, index)
    }

    /// Returns the call of the same node before `self.calls[index]`, if any.
    pub(in crate::protocols) fn previous_call(&self, index: usize) -> Option<&HandlerRecord> {
        self.calls[..index].iter().rfind(|it| it.node == self.calls[index].node)
    }

    /// Returns whether the state before `self.calls[index]` decides what it does. After a crash within a handler, or the
    /// loss of the disk, the state that is shown may differ from that on disk.
    pub(in crate::protocols) fn is_predictable(&self, index: usize) -> bool {
        let call = &self.calls[index];
        let mut events = self.trace.events_from(call.events.start).take(call.events.len());
        let is_wiped = events.any(|event| self.trace.label_word(event) == RESTART_WITHOUT_DISK);
        !call.is_cut_short && !is_wiped && self.previous_call(index).is_some_and(|it| !it.is_cut_short)
    }
}
