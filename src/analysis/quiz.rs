//! Questions about a run that its own order of causes answers: the next number, before or after, could this cut have been.
//!
//! `practice` invents a run to suit its problem. A quiz has to take the run on screen, so this only picks events and cuts that can
//! be seen there. `practice` says which events are traps, and explains the wrong answers.

use lightcone_engine::base::{Cause, Chance, Draw, EventId, NodeId, Seed, Sort};
use lightcone_engine::sim::{EventKind, Trace};

use crate::practice::{is_misleading, lamport_slip};
use crate::{Causality, Frontier, Relation};

/// What can be asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Which number Lamport's clock gives an event.
    Number,
    /// How two events stand to each other.
    Relation,
    /// Whether a cut is consistent.
    Cut,
}

impl Kind {
    /// All kinds with their names in lessons.
    pub const ALL: [(Self, &'static str); 3] =
        [(Self::Number, "number"), (Self::Relation, "relation"), (Self::Cut, "cut")];

    /// The kind of this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|(_, known)| *known == name).map(|(kind, _)| *kind)
    }
}

/// A question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// Which of these numbers has the event?
    Number(EventId, Vec<u64>),
    /// Is the first event before the second, after it, or neither?
    Relation(EventId, EventId),
    /// Could this have been what was there at one moment?
    Cut(Frontier),
}

/// So many cuts are drawn for a question at most, and how much room its line needs between two events: this part of what is in
/// sight.
const MAX_CUTS: usize = 40;
const ROOM: u64 = 50;

/// So many events are looked at; a question about more could not be seen anyway.
const MAX_EVENTS: usize = 60;

impl Question {
    /// Draws a question of a kind about events that can be seen; `None` where they give none. The same `nth` gives the same
    /// question about the same run.
    pub fn draw(
        kind: Kind,
        trace: &Trace,
        causality: &Causality,
        seen: &[EventId],
        nth: u64,
    ) -> Option<Self> {
        let cause = Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 };
        let mut draw = Chance::new(Seed(nth), "quiz").draw("question", cause);
        let mut seen: Vec<EventId> =
            seen.iter().copied().filter(|event| event.index() < trace.len()).collect();
        seen.order();
        seen.dedup();
        while seen.len() > MAX_EVENTS {
            seen.remove(draw.below(seen.len() as u64) as usize);
        }
        match kind {
            Kind::Number => number(trace, causality, &seen, &mut draw),
            Kind::Relation => relation(trace, causality, &seen, &mut draw),
            Kind::Cut => cut(trace, causality, &seen, &mut draw),
        }
    }

    /// Whether it asks the same, whichever event is named first.
    pub fn is_same(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Relation(a, b), Self::Relation(c, d)) => (a, b) == (c, d) || (a, b) == (d, c),
            (Self::Number(a, _), Self::Number(b, _)) => a == b,
            _ => self == other,
        }
    }

    /// How many answers there are.
    pub fn answers(&self) -> usize {
        match self {
            Self::Number(_, numbers) => numbers.len(),
            Self::Relation(..) => 3,
            Self::Cut(_) => 2,
        }
    }

    /// The place of the right answer: among the numbers; before, after, neither; yes, no.
    pub fn right(&self, causality: &Causality) -> usize {
        match self {
            Self::Number(event, numbers) => {
                let number = causality.lamport(*event);
                numbers.iter().position(|other| *other == number).unwrap_or(0)
            }
            Self::Relation(one, other) => match causality.relation(*one, *other) {
                Relation::Before | Relation::Same => 0,
                Relation::After => 1,
                Relation::Concurrent => 2,
            },
            Self::Cut(cut) => usize::from(!cut.is_consistent(causality)),
        }
    }
}

fn pick<T: Clone>(all: &[T], draw: &mut Draw) -> Option<T> {
    all.get(draw.below(all.len() as u64) as usize).cloned()
}

/// The traps, or all if there is none.
fn traps<T: Copy>(all: &[T], is_trap: impl Fn(T) -> bool) -> Vec<T> {
    let traps: Vec<T> = all.iter().copied().filter(|&candidate| is_trap(candidate)).collect();
    if traps.is_empty() { all.to_vec() } else { traps }
}

/// An event at which one must take a maximum, if there is one, and four numbers in a row.
fn number(trace: &Trace, causality: &Causality, seen: &[EventId], draw: &mut Draw) -> Option<Question> {
    let is_trap = |event: EventId| {
        let causes = [trace.previous(event), trace.cause_elsewhere(event)];
        let counted_on = causes.map(|cause| cause.map_or(0, |cause| causality.lamport(cause)) + 1);
        causes[1].is_some()
            && counted_on.iter().any(|&number| lamport_slip(trace, causality, event, number).is_some())
    };
    let event = pick(&traps(seen, is_trap), draw)?;
    // The mistakes lie nearby; where the right one stands among its neighbours is drawn.
    let right = causality.lamport(event);
    let first = right - draw.below(right.min(4));
    let numbers = (first..first + 4).collect();
    Some(Question::Number(event, numbers))
}

/// Two events of different nodes; each relation in a third of the questions, where there are such pairs.
fn relation(trace: &Trace, causality: &Causality, seen: &[EventId], draw: &mut Draw) -> Option<Question> {
    let pairs = seen.iter().enumerate().flat_map(|(place, &one)| {
        let others = seen[place + 1..].iter().map(move |&other| (one, other));
        others.filter(|(one, other)| trace.node(*one) != trace.node(*other))
    });
    let (apart, chained): (Vec<_>, Vec<_>) =
        pairs.partition(|(one, other)| causality.relation(*one, *other) == Relation::Concurrent);
    let [apart, chained] = [apart, chained]
        .map(|pairs| traps(&pairs, |(one, other)| is_misleading(trace, causality, one, other)));
    let way = draw.below(3);
    let from = match (way, apart.is_empty(), chained.is_empty()) {
        (0, false, _) | (_, false, true) => &apart,
        _ => &chained,
    };
    let (one, other) = pick(from, draw)?;
    // Which of them is named first says nothing.
    let is_turned = if way == 0 { draw.below(2) == 0 } else { way == 1 };
    Some(if is_turned { Question::Relation(other, one) } else { Question::Relation(one, other) })
}

/// A cut that a message crosses: as it went, or received and not yet sent.
fn cut(trace: &Trace, causality: &Causality, seen: &[EventId], draw: &mut Draw) -> Option<Question> {
    let ends = |&received: &EventId| {
        let sent = trace.cause_elsewhere(received).filter(|sent| seen.contains(sent))?;
        (trace.kind(received) == EventKind::Receive).then_some((sent, received))
    };
    let messages: Vec<(EventId, EventId)> = seen.iter().filter_map(ends).collect();
    (0..MAX_CUTS).find_map(|_| {
        let cut = crossed(trace, causality, pick(&messages, draw)?, draw);
        is_clear(trace, causality, &cut, seen).then_some(Question::Cut(cut))
    })
}

/// A cut that this message crosses.
fn crossed(
    trace: &Trace,
    causality: &Causality,
    (sent, received): (EventId, EventId),
    draw: &mut Draw,
) -> Frontier {
    let (from, to) = (trace.node(sent), trace.node(received));
    let (left, arrived) = (trace.own_count(sent), trace.own_count(received));
    if draw.below(2) == 0 {
        let around = Frontier::at(trace, causality, trace.at(received)).with(causality, to, arrived - 1);
        return around.reduced(causality);
    }
    let before = Frontier::at(trace, causality, trace.at(sent)).with(causality, from, left - 1);
    before.with(causality, to, arrived)
}

/// Whether a line can be told to lie between two events on every lane: at one moment there is no room between them.
fn is_clear(trace: &Trace, causality: &Causality, cut: &Frontier, seen: &[EventId]) -> bool {
    let at = |event: EventId| trace.at(event).0;
    let span = seen.last().map_or(0, |last| at(*last)) - seen.first().map_or(0, |first| at(*first));
    (0..trace.nodes()).map(|node| NodeId(node as u16)).all(|node| {
        let beside = cut.last(causality, node).zip(causality.event_at(node, cut.count(node) + 1));
        beside.is_none_or(|(last, next)| (at(next) - at(last)) * ROOM >= span.max(1))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::puppets;

    fn run() -> (Trace, Causality, Vec<EventId>) {
        let trace = puppets::trace(3, &[], "0 a>b, 1 c>b 30, 5 a, 15 b>c, 20 c>a, 22 b, 50 a>c, 51 b>a");
        let causality = Causality::of(&trace);
        let seen = trace.events().collect();
        (trace, causality, seen)
    }

    #[test]
    fn every_answer_is_right_now_and_then() {
        let (trace, causality, seen) = run();
        for (kind, name) in Kind::ALL {
            assert_eq!(Kind::named(name), Some(kind));
            let mut right = [0; 4];
            for nth in 0..300 {
                let question =
                    Question::draw(kind, &trace, &causality, &seen, nth).expect("there is something to ask");
                assert_eq!(Question::draw(kind, &trace, &causality, &seen, nth), Some(question.clone()));
                let place = question.right(&causality);
                assert!(place < question.answers(), "{question:?}");
                if let Question::Number(event, numbers) = &question {
                    assert_eq!(numbers[place], causality.lamport(*event), "{question:?}");
                    assert!(numbers.len() >= 3 && numbers.is_sorted(), "{question:?}");
                }
                right[place] += 1;
            }
            let answers = if kind == Kind::Cut { 2 } else { 3 };
            assert!(right[..answers].iter().all(|count| *count >= 30), "{name}: {right:?}");
        }
    }

    #[test]
    fn a_cut_that_could_not_have_been_shows_why() {
        let (trace, causality, seen) = run();
        for nth in 0..100 {
            let Some(Question::Cut(cut)) = Question::draw(Kind::Cut, &trace, &causality, &seen, nth) else {
                panic!("there are messages");
            };
            assert_eq!(cut.breach(&trace, &causality).is_none(), cut.is_consistent(&causality));
        }
    }

    /// An answer leaves in the moment in which a message arrives: no line fits between the two.
    #[test]
    fn no_line_lies_on_two_events_at_once() {
        let trace = puppets::trace(3, &[], "0 a>b 20, 5 c>a, 20 b>c, 40 c>b, 45 a>b");
        let causality = Causality::of(&trace);
        let seen: Vec<EventId> = trace.events().collect();
        let at = |event: EventId| trace.at(event);
        let is_double =
            |event: &EventId| trace.previous(*event).is_some_and(|before| at(before) == at(*event));
        assert!(seen.iter().any(is_double), "the run has two events at one moment");
        for nth in 0..300 {
            let question = Question::draw(Kind::Cut, &trace, &causality, &seen, nth);
            let Some(Question::Cut(cut)) = question else { panic!("there are messages") };
            for event in seen.iter().copied().filter(|event| is_double(event)) {
                let before = trace.previous(event).expect("it is a second event");
                assert_eq!(cut.contains(&trace, before), cut.contains(&trace, event), "{nth}: {cut:?}");
            }
        }
    }

    #[test]
    fn where_there_is_nothing_to_ask_nothing_is_asked() {
        let (trace, causality, _) = run();
        for (kind, _) in Kind::ALL {
            assert_eq!(Question::draw(kind, &trace, &causality, &[], 1), None);
        }
        assert_eq!(Question::draw(Kind::Relation, &trace, &causality, &[EventId(0)], 1), None);
    }
}
