//! Explains a failing run as a *story*: each fault, the handlers that led to the failure with their state
//! changes, and the failure itself. The *short form* of a story contains only its most important sentences.
//!
//! | module | purpose |
//! |---|---|
//! | `replay` | records each handler call, with the node's fields before and after it |
//! | `chain` | finds the calls and fields that the failure depends on |
//! | `order` | adds the calls that matter only because of their order |
//! | `causes` | selects the calls most likely to contain the bug in a challenge solution |
//! | `faults` | describes the effects of faults |
//! | `handlers` | describes the calls, and selects those for the short form |
//! | `treason` | describes which nodes are traitors, and which face talks to which node |

mod causes;
mod chain;
mod faults;
mod handlers;
mod order;
pub(super) mod replay;
mod treason;

use lightcone_engine::base::{EventId, MessageId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Act, Engine, EventKind, Trace};
use lightcone_words::say;

use super::workload::referee;
use crate::phrases::listed;
use crate::scenes::Evidence;
use crate::scenes::extras::Line;
use chain::Chain;
use faults::Faults;
use order::Order;
use replay::{Replay, rounded};

/// The maximum combined length in bytes of the two values quoted from a failed `assert_eq!`.
const MAX_VALUES: usize = 60;

/// A step-by-step explanation of how a run failed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Story {
    /// The story's sentences, in event order. If the run failed, the last one describes the failure.
    pub sentences: Vec<Sentence>,
}

/// One sentence in the explanation of a failing run. It describes a fault, a handler call or the failure.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sentence {
    /// The event to which the sentence is attached.
    pub event: EventId,
    /// The full text of the sentence.
    pub text: String,
    /// The part of the sentence that lists changed fields, such as `count 1 → 2`. May be empty.
    pub changes: String,
    /// A short form of the first field change, used to label the event. May be empty.
    pub tag: String,
    /// Whether the sentence is included in the short version of the story. Faults and the failure always are.
    pub is_main: bool,
    /// Whether the sentence describes a fault.
    pub has_fault: bool,
    /// All events that the sentence describes.
    pub events: Vec<EventId>,
    /// The messages that the sentence describes.
    pub messages: Vec<MessageId>,
    /// The handler calls that the sentence describes, as indices into [`Turns`](super::turns::Turns).
    pub turns: Vec<usize>,
    /// The intervals, described by this sentence, during which a single node was cut off from all others.
    /// Kept so that consecutive sentences of this kind can be merged.
    cuts: Vec<CutOff>,
}

/// An interval during which one node is partitioned from all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct CutOff {
    node: NodeId,
    from: TrueTime,
    /// The time at which the partition heals, or `None` if it lasts until the run ends.
    to: Option<TrueTime>,
}

/// A failure to explain that is not a failed assertion, such as contradictory replies to clients. The caller
/// detects it and supplies it as the end of the explanation (story).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    /// The events that contradict each other, such as two replies to clients. The story explains how each
    /// came about.
    pub events: Vec<EventId>,
    /// The story's final sentence, which describes the failure.
    pub text: String,
}

impl Sentence {
    fn new(event: EventId, text: String) -> Self {
        let (changes, tag, messages, cuts) = Default::default();
        Self {
            event,
            text,
            changes,
            tag,
            is_main: true,
            has_fault: false,
            events: vec![event],
            messages,
            turns: Vec::new(),
            cuts,
        }
    }
}

impl Story {
    /// Returns the sentences of the short version of the story.
    pub fn short(&self) -> impl Iterator<Item = &Sentence> {
        self.sentences.iter().filter(|it| it.is_main)
    }
}

/// Explains how a sandbox run reached `ending`, or else the failure that halted it. With neither, only the
/// faults are described.
///
/// This replays the run and re-executes individual handlers.
pub fn story(run: &Engine, ending: Option<&Ending>) -> Story {
    let (trace, breach) = (run.trace(), referee::ending(run));
    let ending = ending.or(breach.as_ref());
    let given = ending.map(|it| it.events.iter().copied().filter(|it| it.index() < trace.len()).collect());
    let given: Option<Vec<EventId>> = given;
    let last = match given.as_ref().zip(ending) {
        Some((events, ending)) => events
            .iter()
            .max()
            .map(|&last| Sentence { events: events.clone(), ..Sentence::new(last, ending.text.clone()) }),
        None => {
            run.halt().map(|(event, halt)| Sentence::new(event, strip_assert_boilerplate(&halt.sentence)))
        }
    };
    let Some(end) = last.as_ref().map(|it| it.event).or(trace.events().next_back()) else {
        return Story::default();
    };
    let replay = Replay::of(run, end);
    let mut chain = match (&given, run.halt()) {
        (Some(events), _) => Chain::to_events(&replay, events),
        (None, Some(_)) => Chain::to_halt(&replay),
        (None, None) => Chain::default(),
    };
    let is_endless = run.tape().actions().iter().any(|it| matches!(it.act, Act::End));
    let mut order =
        if given.is_none() { Order::of(&replay, &mut chain, is_endless) } else { Order::default() };
    let faults = Faults::of(&replay, &chain, end);
    let mut sentences = treason::describe(run, &replay.text, end);
    if !referee::calls(run).is_empty() {
        order.main.extend(causes::of(&replay, &chain));
    }
    chain.add_timer_setters(&replay);
    sentences.extend(handlers::describe(&replay, &chain, &faults, &order));
    sentences.extend(faults.sentences);
    sentences.order_by_key(|it| it.event);
    let mut sentences = joined(cuts_folded(sentences, trace), trace);
    sentences.extend(last);
    Story { sentences }
}

/// Strips the `assert_eq!` boilerplate from a failure message, if the learner supplied a custom message.
/// Short values are kept, as is the hint that says where they differ.
pub fn strip_assert_boilerplate(failure: &str) -> String {
    let hint = say!("sandbox.halted.help", help = "\n");
    let opening = hint.lines().next().filter(|opening| !opening.is_empty());
    let Some(start) = opening.and_then(|opening| failure.rfind(&format!(" {opening}"))) else {
        return strip_assert_prefix(failure);
    };
    let (sentence, hint) = (strip_assert_prefix(&failure[..start]), &failure[start..]);
    match sentence.split_once(" (left: ").filter(|(_, values)| values.len() > MAX_VALUES) {
        Some((before, _)) => format!("{before}.{hint}"),
        None => sentence + hint,
    }
}

/// Removes the prefix that `assert_eq!` or `assert_ne!` puts before a custom message, and the compared values
/// if they are long.
pub(crate) fn strip_assert_prefix(failure: &str) -> String {
    let parts = ["==", "!="]
        .iter()
        .find_map(|sign| failure.split_once(&format!("assertion `left {sign} right` failed: ")));
    let Some((before, rest)) = parts else { return failure.to_owned() };
    match rest.split_once(" (left: ").filter(|(_, values)| values.len() > MAX_VALUES) {
        Some((own, _)) => [before, own, if failure.ends_with('.') { "." } else { "" }].concat(),
        None => [before, rest].concat(),
    }
}

/// Merges consecutive sentences that each describe a single node being cut off, provided that their intervals
/// do not overlap. Sentences without `is_main` are ignored when deciding what is consecutive.
fn cuts_folded(sentences: Vec<Sentence>, trace: &Trace) -> Vec<Sentence> {
    let mut all: Vec<Sentence> = Vec::new();
    for next in sentences {
        if let Some(cut) = next.cuts.first()
            && let Some(last) = all.iter_mut().rfind(|it| it.is_main)
            && last.cuts.last().is_some_and(|it| it.to.is_some_and(|to| to <= cut.from))
        {
            last.cuts.extend(next.cuts);
            last.text = series(&last.cuts, trace);
            last.events.extend(next.events);
            last.messages.extend(next.messages);
        } else {
            all.push(next);
        }
    }
    all
}

/// Describes a series of partitions, as in `N0 is cut off 2 times, for 1 s in all, then N1 for 300 ms.`
fn series(cuts: &[CutOff], trace: &Trace) -> String {
    let length = |cut: &CutOff| Some(cut.to?.since(cut.from).0);
    let mut told = cuts.chunk_by(|one, next| one.node == next.node && next.to.is_some()).map(|own| {
        let time = match own.iter().map(length).sum::<Option<u64>>().map(rounded) {
            Some(time) if own.len() > 1 => say!("story.in-all", n = own.len(), time),
            Some(time) => say!("story.for", time),
            None => say!("story.to-the-end").to_owned(),
        };
        (trace.shown_name(own[0].node), time)
    });
    let first = told.next().map(|(node, time)| say!("story.cut-off", node, time)).unwrap_or_default();
    let what = told.fold(first, |what, (node, time)| say!("story.then-cut-off", what, node, time));
    say!("story.plain", what)
}

/// Appends each sentence about a fault to the sentence before it, where the two belong together. The earlier
/// sentence must describe a handler call on the same node, and be part of the short explanation (`is_main`).
fn joined(sentences: Vec<Sentence>, trace: &Trace) -> Vec<Sentence> {
    let mut all: Vec<Sentence> = Vec::new();
    for next in sentences {
        let is_sequel = |last: &&mut Sentence| {
            let is_fault_alone =
                next.has_fault && next.changes.is_empty() && trace.cause_elsewhere(next.event).is_none();
            // Keep a crash with an immediate restart separate, because it is a move of its own in
            // move-by-move play.
            let is_move = trace.kind(next.event) == EventKind::Crash
                && trace.events_from(next.event.index() + 1).next().is_some_and(|it| {
                    trace.kind(it) == EventKind::Restart && trace.at(it) == trace.at(next.event)
                });
            is_fault_alone
                && !is_move
                && last.is_main
                && !last.has_fault
                && trace.node(last.event) == trace.node(next.event)
        };
        match all.last_mut().filter(is_sequel) {
            Some(last) => {
                last.text = format!("{} {}", last.text, next.text);
                last.has_fault = true;
                last.turns.extend(next.turns);
                last.events.extend(next.events);
                last.messages.extend(next.messages);
            }
            None => all.push(next),
        }
    }
    all
}

/// Returns the narration of a sandbox run: the most important sentences from the explanation of how it
/// failed.
pub(super) fn lines(run: &Evidence<'_>) -> Vec<Line> {
    story(run.engine, None).short().map(|it| Line { event: it.event, text: it.text.clone() }).collect()
}

/// Formats node names without duplicates, as in `N0, N1 and N2`.
fn names(trace: &Trace, nodes: impl IntoIterator<Item = NodeId>) -> String {
    let mut all: Vec<String> = Vec::new();
    for name in nodes.into_iter().map(|node| trace.shown_name(node).to_owned()) {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    listed(&all)
}
