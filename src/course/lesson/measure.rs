//! The expressions that a lesson evaluates on a run: event selectors, measures for its texts, and the
//! assertions (facts) on which its answers depend.
//!
//! Must not depend on any particular lesson.

use std::cmp::Ordering;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::markup::escape;

use crate::scenes::history::local_history;
use crate::scenes::{Evidence, RunSpec, Verdict, figures, sandbox};

/// A selector that finds an event by label, kind, node and occurrence. Unlike an event ID, it also works in
/// other runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pick {
    /// The 1-based position among the matching events, or `None` for the last match.
    pub nth: Option<u32>,
    /// The event kind to match, or `None` for any kind.
    pub kind: Option<EventKind>,
    /// The event label to match, with or without its number. An empty string matches any label.
    pub label: String,
    /// The node to match, or `None` for any node.
    pub node: Option<NodeId>,
}

impl Pick {
    /// Returns whether `event` matches this selector's kind, node and label, ignoring `nth`.
    pub fn is_like(&self, trace: &Trace, event: EventId) -> bool {
        self.kind.is_none_or(|kind| trace.kind(event) == kind)
            && self.node.is_none_or(|node| trace.node(event) == node)
            && (self.label.is_empty()
                || trace.label_word(event) == self.label
                || trace.label(event) == self.label)
    }

    /// Returns the selected event, or `None` if it has not occurred in `trace`.
    pub fn find(&self, trace: &Trace) -> Option<EventId> {
        let mut like = trace.events().filter(|&event| self.is_like(trace, event));
        match self.nth {
            Some(nth) => like.nth(nth.saturating_sub(1) as usize),
            None => like.next_back(),
        }
    }
}

/// An expression that extracts a value, such as a count or a duration, from a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Measure {
    /// A constant number.
    Number(f64),
    /// A constant duration.
    Length(Duration),
    /// The number of matching events, optionally within a half-open time range.
    Count(Pick, Option<(TrueTime, TrueTime)>),
    /// The time of the selected event.
    Time(Pick),
    /// The time from the first selected event to the second.
    Span(Pick, Pick),
    /// A value in a node's state, given by the node and a dot-separated field path.
    Memory(NodeId, String),
    /// A named metric that the scene computes. See [`figures`].
    Figure(&'static str),
}

/// The result of evaluating a `Measure` on a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// A number, such as a count of events.
    Number(f64),
    /// A duration.
    Length(Duration),
    /// A string from a node's state.
    Word(String),
}

impl Measure {
    fn events(&self) -> Vec<&Pick> {
        match self {
            Self::Time(pick) => vec![pick],
            Self::Span(from, to) => vec![from, to],
            Self::Number(_) | Self::Length(_) | Self::Count(..) | Self::Memory(..) | Self::Figure(..) => {
                Vec::new()
            }
        }
    }

    /// Returns whether this measure depends only on information local to `node`.
    pub fn is_own(&self, node: NodeId) -> bool {
        let is_there = |pick: &Pick| pick.node == Some(node);
        match self {
            Self::Number(_) | Self::Length(_) => true,
            Self::Count(pick, _) | Self::Time(pick) => is_there(pick),
            Self::Span(from, to) => is_there(from) && is_there(to),
            Self::Memory(of, _) => *of == node,
            Self::Figure(_) => false,
        }
    }

    /// Evaluates the measure on the run so far. Returns `None` if it refers to a missing event or field.
    pub fn read(&self, run: &Evidence<'_>) -> Option<Value> {
        let trace = run.trace();
        let at = |pick: &Pick| pick.find(trace).map(|event| trace.at(event));
        Some(match self {
            Self::Number(number) => Value::Number(*number),
            Self::Length(length) => Value::Length(*length),
            Self::Count(pick, within) => {
                let is_within =
                    |event: EventId| within.is_none_or(|(from, to)| (from..to).contains(&trace.at(event)));
                let like = trace.events().filter(|&event| is_within(event) && pick.is_like(trace, event));
                Value::Number(like.count() as f64)
            }
            Self::Figure(name) => Value::Number(f64::from(figures::read(name, run)?)),
            Self::Time(pick) => Value::Length(Duration(at(pick)?.0)),
            Self::Span(from, to) => {
                let (from, to) = (at(from)?, at(to)?);
                (from <= to).then(|| Value::Length(Duration(to.0 - from.0)))?
            }
            Self::Memory(node, path) => {
                let pointer = format!("/{}", path.replace('.', "/"));
                match run.memory(*node)?.pointer(&pointer)? {
                    serde_json::Value::String(word) => Value::Word(word.clone()),
                    serde_json::Value::Null => return None,
                    serde_json::Value::Array(list) => Value::Number(list.len() as f64),
                    other => other.as_f64().map_or_else(|| Value::Word(other.to_string()), Value::Number),
                }
            }
        })
    }
}

impl Value {
    /// Compares two values. Returns `None` if they are of different kinds.
    pub(super) fn compare(&self, other: &Self) -> Option<Ordering> {
        match (self, other) {
            (Self::Number(a), Self::Number(b)) => a.partial_cmp(b),
            (Self::Length(a), Self::Length(b)) => Some(a.cmp(b)),
            (Self::Word(a), Self::Word(b)) => Some(a.cmp(b)),
            _ => None,
        }
    }
}

impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Length(length) => first_digits(*length).fmt(f),
            Self::Word(word) => word.fmt(f),
        }
    }
}

/// Truncates a duration to three significant digits. Diagrams also truncate, so a sentence and a diagram show
/// the same value.
fn first_digits(length: Duration) -> Duration {
    let mut unit = 1;
    while length.0 / unit >= 1_000 {
        unit *= 10;
    }
    Duration(length.0 / unit * unit)
}

/// An assertion about a run on which a lesson's answer depends.
#[derive(Clone, Debug)]
pub enum Fact {
    /// The scene's claim with this ID holds (`true`) or is violated (`false`).
    Claim(&'static str, bool),
    /// A comparison of two measured values, as (left, accepted orderings, right). For example,
    /// `[Less, Equal]` means `left <= right`.
    Compare(Measure, &'static [Ordering], Measure),
    /// The node cannot distinguish this run from the given one: up to the current time, its local events are
    /// identical in both.
    Alike(NodeId, Box<RunSpec>),
    /// Neither of two events happened before the other.
    Concurrent(Pick, Pick),
    /// The first of two events happened before the second.
    Before(Pick, Pick),
    /// A what-if assertion. The current program is executed with the setup of the given run, and the inner
    /// assertion must hold at its end.
    If(Box<RunSpec>, Box<Fact>),
    /// The inner assertion holds in the step's comparison run.
    InTwin(std::sync::Arc<super::aids::Twins>, Box<Fact>),
    /// The learner has changed only the program's code, compared with the given original run. The program's
    /// header and checks must be unchanged.
    Mended(Box<RunSpec>),
}

impl Fact {
    /// Returns whether the assertion holds in the run so far.
    pub fn is_shown(&self, run: &Evidence<'_>) -> bool {
        match self {
            Self::Claim(claim, holds) => {
                run.spec.scene.claim(claim).is_some_and(|claim| match claim.verdict(run) {
                    Verdict::Holds => *holds,
                    Verdict::Broken(_) => !holds,
                    Verdict::Undecided => false,
                })
            }
            Self::Compare(one, ways, other) => {
                let both = one.read(run).zip(other.read(run));
                both.and_then(|(one, other)| one.compare(&other)).is_some_and(|way| ways.contains(&way))
            }
            Self::Alike(node, other) => {
                let mut twin = other.start();
                while super::reach::is_due(&mut twin, run.trace().now()) && twin.step().is_ok() {}
                local_history(run.trace(), *node, None) == local_history(twin.trace(), *node, None)
            }
            Self::Concurrent(one, other) => {
                both(run.trace(), one, other).is_some_and(|(one, other)| run.are_concurrent(one, other))
            }
            Self::Before(one, other) => {
                both(run.trace(), one, other).is_some_and(|(one, other)| run.is_before(one, other))
            }
            Self::InTwin(twins, fact) => twins.shows(fact, run),
            Self::Mended(own) => own.program().zip(run.spec.program()).is_some_and(|(given, text)| {
                super::keeps_checks(given, text)
                    && !sandbox::is_stuck(run.engine)
                    && (own.seed, own.all_settings()) == (run.spec.seed, run.spec.all_settings())
                    && own.rewritten(text).is_ok_and(|own| own.tape == run.spec.tape)
            }),

            Self::If(other, fact) => {
                let rewritten = run.spec.program().and_then(|text| other.rewritten(text).ok());
                let other = rewritten.as_ref().unwrap_or(other);
                let mut engine = other.start();
                while engine.step().is_ok() {}
                // Such a run ends early, so it could satisfy a fact by leaving something out.
                let is_cut_off = sandbox::is_stuck(&engine) && !matches!(**fact, Self::Claim(_, false));
                !is_cut_off && fact.is_shown(&Evidence::new(&engine, other, true))
            }
        }
    }
}

impl Fact {
    /// Returns the specific events that the assertion refers to and that have occurred. Events that are only
    /// counted are not included.
    pub fn events(&self, trace: &Trace) -> Vec<EventId> {
        let picks = match self {
            Self::Concurrent(one, other) | Self::Before(one, other) => vec![one, other],
            Self::Compare(one, _, other) => [one, other].into_iter().flat_map(Measure::events).collect(),
            Self::Claim(..) | Self::Alike(..) | Self::If(..) | Self::InTwin(..) | Self::Mended(_) => {
                Vec::new()
            }
        };
        picks.into_iter().filter_map(|pick| pick.find(trace)).collect()
    }
}

fn both(trace: &Trace, one: &Pick, other: &Pick) -> Option<(EventId, EventId)> {
    one.find(trace).zip(other.find(trace))
}

/// A text template whose placeholders are filled from a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Said(pub(super) Vec<Part>);

/// A segment of a text template.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Part {
    /// Literal HTML.
    Html(String),
    /// A placeholder for a value measured in the run.
    Number(Measure),
}

impl Said {
    /// Returns whether the template is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Renders the template as HTML with values from `run`. An unavailable value is shown as a dash.
    pub fn html(&self, run: &Evidence<'_>) -> String {
        let part = |part: &Part| match part {
            Part::Html(html) => html.clone(),
            Part::Number(measure) => {
                let read = measure.read(run).map_or_else(|| "–".to_owned(), |value| value.to_string());
                escape(&read)
            }
        };
        self.0.iter().map(part).collect()
    }

    /// Returns whether every placeholder in the template has a value in `run`.
    pub fn is_known(&self, run: &Evidence<'_>) -> bool {
        self.0.iter().all(|part| match part {
            Part::Html(_) => true,
            Part::Number(measure) => measure.read(run).is_some(),
        })
    }
}
