//! What a thread keeps between requests: parsed programs, and for each its decoded nodes and the last reply of `always`.
//!
//! Each entry is found by all the bytes that it was computed from, so a cache changes no reply and no count of steps.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::cell::RefCell;
use std::rc::Rc;

use lightcone_exercises::sandbox::{Bytes, NodeView, Outcome};
use lightcone_interpreter::{Diagnostic, Shape, Value};

use super::protocol::Protocol;

/// How many texts each thread keeps parsed.
const TEXTS: usize = 8;

/// How many decoded nodes each text keeps: those of two runs.
const NODES: usize = 16;

type Read = Result<Rc<Protocol>, Diagnostic>;

/// A text, parsed and checked.
pub(super) fn read(text: &str) -> Read {
    thread_local!(static KNOWN: RefCell<Vec<(String, Read)>> = const { RefCell::new(Vec::new()) });
    if let Some(read) = KNOWN.with_borrow(|known| Some(known.iter().find(|it| it.0 == text)?.1.clone())) {
        return read;
    }
    let read = Protocol::read(text).map(Rc::new);
    KNOWN.with_borrow_mut(|known| {
        known.truncate(TEXTS - 1);
        known.insert(0, (text.to_owned(), read.clone()));
    });
    read
}

/// The cache of one text.
pub(super) struct Cache {
    /// States and the nodes that they decode to, the newest last.
    nodes: RefCell<Vec<(Bytes, Value)>>,
    /// What `always` last saw, and its outcome. Most turns change no node.
    always: RefCell<(Vec<NodeView>, Option<Outcome>)>,
    /// Whether the node that a handler leaves is the one that its state decodes to.
    pub(super) round_trips: bool,
}

impl Cache {
    pub(super) fn new(node: &Shape) -> Self {
        Self { nodes: RefCell::default(), always: RefCell::default(), round_trips: round_trips(node) }
    }

    /// Removes the node of a state, so that a handler that fails halfway leaves nothing behind.
    pub(super) fn take_node(&self, state: &[u8]) -> Option<Value> {
        let mut nodes = self.nodes.borrow_mut();
        let place = nodes.iter().rposition(|(known, _)| **known == *state)?;
        Some(nodes.remove(place).1)
    }

    pub(super) fn put_node(&self, state: Bytes, node: Value) {
        let mut nodes = self.nodes.borrow_mut();
        if nodes.len() == NODES {
            nodes.remove(0);
        }
        nodes.push((state, node));
    }

    /// The outcome of `always`: the last one if it sees the same again, or else that of `run`.
    pub(super) fn always(&self, views: &[NodeView], run: impl FnOnce() -> Outcome) -> Outcome {
        let (known, outcome) = &mut *self.always.borrow_mut();
        if known != views {
            views.clone_into(known);
            *outcome = None;
        }
        outcome.get_or_insert_with(run).clone()
    }
}

/// Whether every value of a type is sure to decode from its bytes as it was. Keys of a learner's own type may have another
/// order than the codec expects.
fn round_trips(shape: &Shape) -> bool {
    let is_key =
        |shape: &Shape| matches!(shape, Shape::Int(..) | Shape::Bool | Shape::Str) && round_trips(shape);
    match shape {
        Shape::Int(_, most) => u64::try_from(*most).is_ok(),
        Shape::Bool | Shape::Str => true,
        Shape::Option(of) | Shape::List(of, _) => round_trips(of),
        Shape::Fields(fields) => fields.iter().all(|(_, of)| round_trips(of)),
        Shape::Enum(variants) => {
            variants.iter().flat_map(|(_, fields)| fields).all(|(_, of)| round_trips(of))
        }
        Shape::Set(of, ..) if is_key(of) => true,
        Shape::Map(of, ..) if is_key(&of[0]) => round_trips(&of[1]),
        _ => false,
    }
}
