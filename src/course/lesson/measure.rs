//! What a lesson reads from a run: events by their words, numbers in its texts, and facts that its answers rest on.
//!
//! Must not know which lesson asks.

use std::cmp::Ordering;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};

use crate::scenes::history::local_history;
use crate::scenes::{Evidence, RunSpec, Verdict, figures};

/// An event by what stands beside it in the picture, so that it is found again in another run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pick {
    /// The how-manieth of its like, counted from 1; `None` for the last one.
    pub nth: Option<u32>,
    /// Its kind; any if there is none.
    pub kind: Option<EventKind>,
    /// Its word, or its whole label with the number; any if it is empty.
    pub label: String,
    /// The node at which it happens; any if there is none.
    pub node: Option<NodeId>,
}

impl Pick {
    /// Whether an event is of this kind, wherever it stands among its like.
    pub fn is_like(&self, trace: &Trace, event: EventId) -> bool {
        self.kind.is_none_or(|kind| trace.kind(event) == kind)
            && self.node.is_none_or(|node| trace.node(event) == node)
            && (self.label.is_empty()
                || trace.label_word(event) == self.label
                || trace.label(event) == self.label)
    }

    /// The event in a run as far as it has come.
    pub fn find(&self, trace: &Trace) -> Option<EventId> {
        let mut like = trace.events().filter(|&event| self.is_like(trace, event));
        match self.nth {
            Some(nth) => like.nth(nth.saturating_sub(1) as usize),
            None => like.next_back(),
        }
    }
}

/// Something in a run that can be counted or timed.
#[derive(Clone, Debug, PartialEq)]
pub enum Measure {
    /// This number.
    Number(f64),
    /// This length of time.
    Length(Duration),
    /// How many events of a kind there are, perhaps from one time to another.
    Count(Pick, Option<(TrueTime, TrueTime)>),
    /// When an event happened.
    Time(Pick),
    /// How long it took from one event to another.
    Span(Pick, Pick),
    /// A number or a word in a node's memory: the node, and the fields that lead there.
    Memory(NodeId, String),
    /// A number that the scene counts, by its name: see [`figures`].
    Figure(&'static str),
}

/// What a measure says of a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// A number of something.
    Number(f64),
    /// A length of time.
    Length(Duration),
    /// A word.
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

    /// Whether a node can count it for itself: all that it reads happens there.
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

    /// What it says of a run as far as it has come; `None` where an event or a field is not there.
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
    /// How it compares with another, if both are of one kind.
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

/// Its first three digits, which is what a sentence can use. Pictures cut lengths short as well, and both may show the same one.
fn first_digits(length: Duration) -> Duration {
    let mut unit = 1;
    while length.0 / unit >= 1_000 {
        unit *= 10;
    }
    Duration(length.0 / unit * unit)
}

/// What a run must show for an answer to be right.
#[derive(Clone, Debug)]
pub enum Fact {
    /// A claim of the scene, by its id, holds or is broken.
    Claim(&'static str, bool),
    /// One measure compares with another in one of these ways.
    Compare(Measure, &'static [Ordering], Measure),
    /// A node has lived through the same, event for event, in another run of the same length: it can't tell the two
    /// apart.
    Alike(NodeId, Box<RunSpec>),
    /// Neither of two events happened before the other.
    Concurrent(Pick, Pick),
    /// The first of two events happened before the second.
    Before(Pick, Pick),
    /// So it is at the end of another run, of the same program.
    If(Box<RunSpec>, Box<Fact>),
    /// So it is in the run's twin.
    #[doc(hidden)]
    InTwin(std::sync::Arc<super::aids::Twins>, Box<Fact>),
    /// The run is this one with another text, which has kept its header and its checks.
    Mended(Box<RunSpec>),
    /// The run's text may be submitted to this challenge.
    #[doc(hidden)]
    Challenge(Box<super::Challenge>),
}

impl Fact {
    /// Whether it is so in a run as far as it has come.
    pub fn is_shown(&self, run: &Evidence<'_>) -> bool {
        match self {
            Self::Claim(claim, holds) => {
                run.spec.scene.claim(claim).is_some_and(|claim| match (claim.check)(run) {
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
                    && (own.seed, own.all_settings()) == (run.spec.seed, run.spec.all_settings())
                    && own.rewritten(text).is_ok_and(|own| own.tape == run.spec.tape)
            }),
            Self::Challenge(own) => run.spec.program().is_some_and(|text| own.run_of(text).is_some()),
            Self::If(other, fact) => {
                let rewritten = run.spec.program().and_then(|text| other.rewritten(text).ok());
                let other = rewritten.as_ref().unwrap_or(other);
                let mut engine = other.start();
                while engine.step().is_ok() {}
                fact.is_shown(&Evidence::new(&engine, other, true))
            }
        }
    }
}

impl Fact {
    /// The events that it is about, as far as the run has them. Where many are counted, none of them says it.
    pub fn events(&self, trace: &Trace) -> Vec<EventId> {
        let picks = match self {
            Self::Concurrent(one, other) | Self::Before(one, other) => vec![one, other],
            Self::Compare(one, _, other) => [one, other].into_iter().flat_map(Measure::events).collect(),
            Self::Claim(..)
            | Self::Alike(..)
            | Self::If(..)
            | Self::InTwin(..)
            | Self::Mended(_)
            | Self::Challenge(_) => Vec::new(),
        };
        picks.into_iter().filter_map(|pick| pick.find(trace)).collect()
    }
}

fn both(trace: &Trace, one: &Pick, other: &Pick) -> Option<(EventId, EventId)> {
    one.find(trace).zip(other.find(trace))
}

/// A text with numbers that are taken from the run when it is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Said(pub(super) Vec<Part>);

/// A piece of such a text.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Part {
    /// HTML as it stands.
    Html(String),
    /// A number.
    Number(Measure),
}

impl Said {
    /// Whether nothing is said.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The text as HTML, with its numbers out of this run. What the run does not have is a dash.
    pub fn html(&self, run: &Evidence<'_>) -> String {
        let part = |part: &Part| match part {
            Part::Html(html) => html.clone(),
            Part::Number(measure) => {
                let read = measure.read(run).map_or_else(|| "–".to_owned(), |value| value.to_string());
                read.replace('&', "&amp;").replace('<', "&lt;")
            }
        };
        self.0.iter().map(part).collect()
    }

    /// Whether the run has every number that the text names.
    pub fn is_known(&self, run: &Evidence<'_>) -> bool {
        self.0.iter().all(|part| match part {
            Part::Html(_) => true,
            Part::Number(measure) => measure.read(run).is_some(),
        })
    }
}
