//! Stop conditions for *Run until*: an event, a violation, a clock value or a node's state.
//!
//! Must not depend on how the run is driven.

use lightcone_analysis::Causality;
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Engine, EventKind};
use lightcone_words::say;
use serde_json::Value;

/// An operator that compares a value in a node's state with a target value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compare {
    /// The value equals the target.
    Equal,
    /// The value differs from the target.
    Different,
    /// The value is a number greater than or equal to the target.
    AtLeast,
    /// The value is a number less than or equal to the target.
    AtMost,
}

impl Compare {
    /// All comparison operators, with their symbols.
    pub const ALL: [(Self, &'static str); 4] =
        [(Self::Equal, "="), (Self::Different, "≠"), (Self::AtLeast, "≥"), (Self::AtMost, "≤")];

    fn holds(self, found: &Value, wanted: &str) -> bool {
        let text = match found {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        let numbers = found.as_f64().zip(wanted.trim().parse::<f64>().ok());
        match self {
            Self::Equal => text == wanted.trim(),
            Self::Different => text != wanted.trim(),
            Self::AtLeast => numbers.is_some_and(|(found, wanted)| found >= wanted),
            Self::AtMost => numbers.is_some_and(|(found, wanted)| found <= wanted),
        }
    }
}

/// A condition at which a running simulation stops.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Until {
    /// An event of the given kind occurs at the given node. `None` matches any kind or node.
    Event(Option<EventKind>, Option<NodeId>),
    /// The run ends.
    End,
    /// One of the scene's claims is violated.
    ClaimBroken,
    /// A message is received before it was sent, according to the two nodes' wall clocks.
    WallViolation,
    /// An event has a Lamport timestamp of at least this value.
    Lamport(u64),
    /// The given event enters the causal past of some other node.
    Known(EventId),
    /// A value in a node's state satisfies a comparison.
    Memory {
        /// The node whose state is watched.
        node: NodeId,
        /// The dot-separated path to the value, such as `seen` or `log.0.value`.
        path: String,
        /// The comparison operator.
        compare: Compare,
        /// The target value to compare with.
        value: String,
    },
}

impl Until {
    /// Checks the condition after an engine step, where `first` is the first new event. Returns the event
    /// that satisfies it, if any. A satisfied condition on node state returns the latest event.
    pub(crate) fn met(&self, engine: &Engine, causality: &Causality, first: EventId) -> Option<EventId> {
        let trace = engine.trace();
        let mut new = trace.events_from(first.index());
        match self {
            Self::Event(kind, node) => new.find(|&event| {
                kind.is_none_or(|kind| trace.kind(event) == kind)
                    && node.is_none_or(|node| trace.node(event) == node)
            }),
            Self::End | Self::ClaimBroken => None,
            Self::WallViolation => new.find(|&event| {
                trace.cause_elsewhere(event).is_some_and(|sent| trace.wall(event) < trace.wall(sent))
            }),
            Self::Lamport(min) => new.find(|&event| causality.lamport(event) >= *min),
            Self::Known(known) => new.find(|&event| {
                known.index() < trace.len()
                    && trace.node(event) != trace.node(*known)
                    && causality.before(*known, event)
            }),
            Self::Memory { node, path, compare, value } => {
                let memory = engine.memory(*node);
                let found = memory.as_ref().and_then(|memory| lookup(memory, path));
                found.filter(|found| compare.holds(found, value)).and_then(|_| trace.events().next_back())
            }
        }
    }

    /// Returns whether the condition is that a correctness claim is violated. `met` does not check this, so
    /// the caller must.
    pub(crate) fn is_about_claims(&self) -> bool {
        matches!(self, Self::ClaimBroken)
    }

    /// Describes the condition, using `name` to name nodes.
    pub fn says(&self, name: impl Fn(NodeId) -> String) -> String {
        match self {
            Self::Event(kind, node) => {
                let kind = kind.map_or(say!("word.event").to_owned(), |kind| {
                    say!("until.event-of-kind", kind = kind.name())
                });
                let place =
                    node.map_or(String::new(), |node| format!(" {}", say!("until.place", node = name(node))));
                say!("until.the-next", kind, place)
            }
            Self::End => say!("until.the-end").to_owned(),
            Self::ClaimBroken => say!("until.a-claim-is-broken").to_owned(),
            Self::WallViolation => say!("until.a-message-arrives-before").to_owned(),
            Self::Lamport(min) => say!("until.a-lamport-stamp-of", least = min),
            Self::Known(event) => say!("until.another-node-knows-of", event),
            Self::Memory { node, path, compare, value } => {
                let sign = Compare::ALL.iter().find(|(c, _)| c == compare).map_or("", |(_, sign)| *sign);
                say!("until.has", node = name(*node), path, sign, value)
            }
        }
    }
}

/// Returns whether any of `verdicts` is a violation.
pub(crate) fn is_any_broken(verdicts: impl IntoIterator<Item = Verdict>) -> bool {
    verdicts.into_iter().any(|verdict| matches!(verdict, Verdict::Broken(_)))
}

/// Looks up a dot-separated path of field names and array indices in a JSON value.
fn lookup<'v>(memory: &'v Value, path: &str) -> Option<&'v Value> {
    path.split('.').map(str::trim).filter(|field| !field.is_empty()).try_fold(memory, |value, field| {
        match value {
            Value::Array(items) => items.get(field.parse::<usize>().ok()?),
            other => other.get(field),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lookup_follows_field_names_and_array_indices() {
        let memory = serde_json::json!({"log": [{"value": 7}], "name": "a"});
        assert_eq!(lookup(&memory, "log.0.value"), Some(&Value::from(7)));
        assert_eq!(lookup(&memory, "log.1"), None);
        assert!(Compare::AtLeast.holds(&memory["log"][0]["value"], "7"));
        assert!(Compare::Equal.holds(&memory["name"], "a"));
        assert!(!Compare::AtMost.holds(&memory["name"], "7"));
    }

    #[test]
    fn stop_conditions_compare_a_json_number_with_the_entered_text() {
        let found = Value::from(7);
        for (compare, of) in [
            (Compare::Equal, [false, true, false]),
            (Compare::Different, [true, false, true]),
            (Compare::AtLeast, [true, true, false]),
            (Compare::AtMost, [false, true, true]),
        ] {
            assert_eq!(["6", " 7 ", "8.5"].map(|wanted| compare.holds(&found, wanted)), of, "{compare:?}");
        }
        assert!(!Compare::AtLeast.holds(&found, "") && !Compare::AtMost.holds(&Value::Null, "7"));
    }
}
