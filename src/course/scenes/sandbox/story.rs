//! The story of a failing run: each fault, the handlers on the way to the failure with what they changed, and the failure.
//!
//! | module | job |
//! |---|---|
//! | `replay` | records each call of a handler, with the node's fields before and after it |
//! | `chain` | finds the calls and fields that the failure needs |
//! | `order` | adds those that it needs for their order alone |
//! | `causes` | picks those that most likely hold a challenge's mistake |
//! | `faults` | tells what the faults did |
//! | `handlers` | tells the calls, and picks those of the short form |
//! | `treason` | tells who is a traitor, and who talks with which face |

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
use crate::scenes::Evidence;
use crate::scenes::extras::Line;
use chain::Chain;
use faults::Faults;
use order::Order;
use replay::{Replay, rounded};

/// How many bytes the two values of a failed `assert_eq!` may take in the last sentence.
const MAX_VALUES: usize = 60;

/// How a run has come to fail.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Story {
    /// In the order of their events. The last one is the failure, if there is one.
    pub sentences: Vec<Sentence>,
}

/// A fault, a handler, or the failure.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sentence {
    /// The event at which it stands.
    pub event: EventId,
    /// What it says.
    pub text: String,
    /// The part of the text that has the changed fields, `count 1 → 2`; may be empty.
    pub changes: String,
    /// The first change in few characters, for a label at the event; may be empty.
    pub tag: String,
    /// Whether it belongs to the short form. Every fault does, and the failure.
    pub is_main: bool,
    /// Whether it tells of a fault.
    pub has_fault: bool,
    /// All events that it tells of.
    pub events: Vec<EventId>,
    /// The messages that it tells of.
    pub messages: Vec<MessageId>,
    /// The calls of handlers that it tells of, as places in [`Turns`](super::turns::Turns).
    pub turns: Vec<usize>,
    /// The cuts of single nodes that it tells of.
    cuts: Vec<CutOff>,
}

/// A stretch in which a node is cut off from all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct CutOff {
    node: NodeId,
    from: TrueTime,
    /// `None` if the run ends first.
    to: Option<TrueTime>,
}

/// A failure that the caller has found in a run, in place of a failed assertion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    /// The events that contradict each other, such as two answers to clients. The story leads to each of them.
    pub events: Vec<EventId>,
    /// The last sentence.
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
    /// The sentences of the short form.
    pub fn short(&self) -> impl Iterator<Item = &Sentence> {
        self.sentences.iter().filter(|it| it.is_main)
    }
}

/// Tells a run of the sandbox up to `ending`, or else up to where it has halted. Of a run with neither it tells the faults.
/// It replays the run, and runs single handlers again.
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
        None => run.halt().map(|(event, halt)| Sentence::new(event, own_words(&halt.sentence))),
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
    let mut sentences = treason::tell(run, &replay.text, end);
    if !referee::calls(run).is_empty() {
        order.main.extend(causes::of(&replay, &chain));
    }
    sentences.extend(handlers::tell(&replay, &chain, &faults, &order));
    sentences.extend(faults.sentences);
    sentences.order_by_key(|it| it.event);
    let mut sentences = joined(cuts_folded(sentences, trace), trace);
    sentences.extend(last);
    Story { sentences }
}

/// A failure's sentence or label without what `assert_eq!` puts around the learner's own words, if there are any. Short
/// values stay, and so does the hint that says where they differ.
pub fn own_words(failure: &str) -> String {
    let hint = say!("sandbox.halted.help", help = "\n");
    let opening = hint.lines().next().filter(|opening| !opening.is_empty());
    let Some(start) = opening.and_then(|opening| failure.rfind(&format!(" {opening}"))) else {
        return without_frame(failure);
    };
    let (sentence, hint) = (without_frame(&failure[..start]), &failure[start..]);
    match sentence.split_once(" (left: ").filter(|(_, values)| values.len() > MAX_VALUES) {
        Some((before, _)) => format!("{before}.{hint}"),
        None => sentence + hint,
    }
}

/// A failure without the words that `assert_eq!` puts before its message.
pub(crate) fn without_frame(failure: &str) -> String {
    let parts = ["==", "!="]
        .iter()
        .find_map(|sign| failure.split_once(&format!("assertion `left {sign} right` failed: ")));
    let Some((before, rest)) = parts else { return failure.to_owned() };
    match rest.split_once(" (left: ").filter(|(_, values)| values.len() > MAX_VALUES) {
        Some((own, _)) => [before, own, if failure.ends_with('.') { "." } else { "" }].concat(),
        None => [before, rest].concat(),
    }
}

/// Tells cut-off nodes in one sentence, if the cuts follow each other in the short form and do not overlap.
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

/// `N0 is cut off 2 times, for 1 s in all, then N1 for 300 ms.`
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

/// Appends a fault to the handler just before it in the short form, if that ran on the same node.
fn joined(sentences: Vec<Sentence>, trace: &Trace) -> Vec<Sentence> {
    let mut all: Vec<Sentence> = Vec::new();
    for next in sentences {
        let is_sequel = |last: &&mut Sentence| {
            let is_fault_alone =
                next.has_fault && next.changes.is_empty() && trace.cause_elsewhere(next.event).is_none();
            // A crash with an immediate restart is a move of its own on a board.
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

/// The short form, as the scene's narration.
pub(super) fn lines(run: &Evidence<'_>) -> Vec<Line> {
    story(run.engine, None).short().map(|it| Line { event: it.event, text: it.text.clone() }).collect()
}

/// `N0, N1 and N2`, each once.
fn names(trace: &Trace, nodes: impl IntoIterator<Item = NodeId>) -> String {
    let mut all: Vec<String> = Vec::new();
    for name in nodes.into_iter().map(|node| trace.shown_name(node).to_owned()) {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    listed(&all)
}

fn listed(all: &[String]) -> String {
    match all {
        [others @ .., last] if !others.is_empty() => say!("story.and", others = others.join(", "), last),
        _ => all.concat(),
    }
}
