//! Histories of operations on a store, and the consistency levels that they keep.
//!
//! An operation takes effect at some moment between its call and its answer. One without an answer may take effect at any
//! later time, or never. A [`Level`] asks for an order in which every read finds what the last write before it left; levels
//! differ in which operations stand in that order and which pairs must not be swapped. A [`Checker`] judges them within a
//! [`Budget`]. A register whose writes all have different values can also be drawn: see [`bands`].
//!
//! # Example
//! ```
//! # mod lightcone { pub use lightcone_analysis as analysis; }
//! use lightcone::analysis::history::{Action, History, Level};
//!
//! let mut history = History::default();
//! let one = history.value("1");
//! let zero = history.value("0");
//! // A client writes 1. Then another one reads 0.
//! history.add(0, "x", Action::Write(one), 10, Some(20));
//! history.add(1, "x", Action::Read(zero), 30, Some(40));
//! assert!(history.judge(Level::Linearizable).is_broken());
//! assert!(history.judge(Level::Sequential).is_kept());
//! assert_eq!(history.least(Level::Linearizable), [0, 1]);
//! ```

mod anomalies;
pub mod bands;
mod budget;
mod checker;
mod constraints;
mod excerpt;
mod forced;
mod isolation;
mod levels;
mod names;
mod notes;
mod search;
mod solver;
mod stale;
#[cfg(test)]
mod tests;
mod texts;
mod transactions;
mod witness;

use std::collections::BTreeMap;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

pub use anomalies::Anomaly;
pub use budget::Budget;
pub use checker::Checker;
pub use levels::{Doubt, Level, Line, Verdict};
pub use witness::Witness;

/// A value of a history: its place among all that occur. [`History::text`] gives it as it was written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Value(pub u32);

impl Value {
    /// What a key holds that nobody has written.
    pub const NOTHING: Self = Self(0);
}

/// What an operation does with its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// It found this value.
    Read(Value),
    /// It leaves this value.
    Write(Value),
    /// It found the first value, and leaves the second (*compare and swap*).
    Swap(Value, Value),
    /// It wanted to swap this value, and was told that the key holds another one.
    Refused(Value),
    /// It puts this text behind what the key holds.
    Append(Value),
}

impl Action {
    /// Whether it finds something out.
    pub const fn looks(self) -> bool {
        matches!(self, Self::Read(_) | Self::Swap(..) | Self::Refused(_))
    }

    /// Whether it may change what the key holds.
    pub const fn writes(self) -> bool {
        matches!(self, Self::Write(_) | Self::Swap(..) | Self::Append(_))
    }

    /// The value that it found.
    pub const fn found(self) -> Option<Value> {
        if let Self::Read(value) | Self::Swap(value, _) = self { Some(value) } else { None }
    }

    /// The value with which it replaces what the key holds.
    pub const fn stored(self) -> Option<Value> {
        if let Self::Write(value) | Self::Swap(_, value) = self { Some(value) } else { None }
    }
}

/// An operation of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Who called it: the node, if the history is of a trace.
    pub client: u16,
    /// The place of the key in [`History::keys`].
    pub key: u32,
    /// What it does.
    pub action: Action,
    /// When it was called. What counts is the order of calls and answers alone.
    pub call: u32,
    /// When it was answered, if it was.
    pub answer: Option<u32>,
    /// The transaction that it belongs to, if there are several operations in one.
    pub transaction: Option<u32>,
    /// Which of the trace's notes it is, if the history is of a trace.
    pub note: usize,
}

/// A call or an answer in the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// When it was, in true time.
    pub at: TrueTime,
    /// The event at which it was.
    pub event: Option<EventId>,
}

/// What clients called and were answered, in the order of the calls.
#[derive(Clone, Debug, Default)]
pub struct History {
    keys: Vec<String>,
    key_places: BTreeMap<String, u32>,
    values: Vec<String>,
    places: BTreeMap<String, Value>,
    operations: Vec<Operation>,
    moments: Vec<Moment>,
    initial: Option<Value>,
}

impl History {
    /// Adds an operation; calls must be added in their order.
    pub fn add(&mut self, client: u16, key: &str, action: Action, call: u32, answer: Option<u32>) {
        debug_assert!(self.operations.last().is_none_or(|last| last.call <= call), "calls in their order");
        let key = self.key_places.get(key).copied().unwrap_or_else(|| {
            let place = self.keys.len() as u32;
            self.keys.push(key.to_owned());
            self.key_places.insert(key.to_owned(), place);
            place
        });
        self.operations.push(Operation { client, key, action, call, answer, transaction: None, note: 0 });
    }

    /// Says of the last operation that it belongs to a transaction.
    pub fn in_transaction(&mut self, transaction: u32) {
        if let Some(last) = self.operations.last_mut() {
            last.transaction = Some(transaction);
        }
    }

    /// Sets what each key holds at first. The default is nothing, or 0 if 0 was read before it was written and no read
    /// found nothing.
    pub fn begin_with(&mut self, value: &str) {
        self.initial = Some(self.value(value));
    }

    /// The value that is written so.
    pub fn value(&mut self, text: &str) -> Value {
        if self.values.is_empty() {
            self.values.push(String::new());
            self.places.insert(String::new(), Value::NOTHING);
        }
        if let Some(&known) = self.places.get(text) {
            return known;
        }
        let value = Value(self.values.len() as u32);
        self.values.push(text.to_owned());
        self.places.insert(text.to_owned(), value);
        value
    }

    /// All operations, in the order of their calls.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// The names of the keys.
    pub fn keys(&self) -> &[String] {
        &self.keys
    }

    /// A value as it was written; nothing is empty.
    pub fn text(&self, value: Value) -> &str {
        self.values.get(value.0 as usize).map_or("", String::as_str)
    }

    /// The same for a sentence: without what ends the last element of a list.
    pub fn shown(&self, value: Value) -> &str {
        self.text(value).trim_end_matches(ELEMENT)
    }

    /// Where in the trace a call or an answer was.
    pub fn moment(&self, instant: u32) -> Option<Moment> {
        self.moments.get(instant as usize).copied()
    }

    /// What a client of a trace is called in a sentence. Jepsen's processes are numbers.
    pub fn client_name(trace: &Trace, client: NodeId) -> String {
        let name = trace.shown_name(client);
        if name.parse::<u32>().is_ok() { say!("bands.client", name) } else { name.to_owned() }
    }

    /// The client of an operation, if the history is of a trace.
    pub fn node(&self, operation: usize) -> NodeId {
        NodeId(self.operations[operation].client)
    }

    /// An operation in words: `write 3`, `read nothing`, and with the key where there are several.
    pub fn says(&self, operation: usize) -> String {
        let Operation { key, action, .. } = self.operations[operation];
        let key = match &*self.keys {
            [_] => String::new(),
            keys => format!("{} ", keys[key as usize]),
        };
        let text = |value| match self.shown(value) {
            "" => "nothing".to_owned(),
            text if text.contains(char::is_whitespace) && !text.starts_with(['{', '#', '"']) => {
                format!("{text:?}")
            }
            text => text.to_owned(),
        };
        match action {
            Action::Read(value) => format!("read {key}{}", text(value)),
            Action::Write(value) => format!("write {key}{}", text(value)),
            Action::Append(value) => format!("append {key}{}", text(value)),
            Action::Swap(old, new) => format!("cas {key}{} to {}", text(old), text(new)),
            Action::Refused(old) => format!("cas {key}{}, refused", text(old)),
        }
    }

    /// What each key holds at first, and whether that was stated.
    pub fn initial(&self) -> (Value, bool) {
        match self.initial {
            Some(initial) => (initial, true),
            None => (self.guessed_initial(), false),
        }
    }

    fn guessed_initial(&self) -> Value {
        let Some(&zero) = self.places.get("0") else { return Value::NOTHING };
        let mut first_write = vec![None; self.keys.len()];
        for operation in self.operations.iter().filter(|it| it.action.stored() == Some(zero)) {
            first_write[operation.key as usize].get_or_insert(operation.call);
        }
        let is_early = |it: &Operation| {
            it.answer.is_some_and(|answer| first_write[it.key as usize].is_none_or(|call| answer < call))
        };
        let is_zero = self.operations.iter().any(|it| it.action.found() == Some(zero) && is_early(it));
        let is_empty = |it: &Operation| {
            it.action.found() == Some(Value::NOTHING) || matches!(it.action, Action::Append(_))
        };
        if is_zero && !self.operations.iter().any(is_empty) { zero } else { Value::NOTHING }
    }
}

/// What stands behind each element of a list.
const ELEMENT: char = ',';
