//! The card beside the debris diagram. It shows how two events are causally related, and what one clock's
//! timestamps alone reveal about that.

use std::cmp::Ordering;

use lightcone_course::scenes::debris::NODES;
use lightcone_course::scenes::debris::harness::{Clock, Stamped};
use lightcone_course::scenes::debris::run::Run;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::debris::sentences::{self, joined, node};
use crate::logic::lab::debris::{Inquiry, clock, pair, study};

/// The contents of the side card that compares two events, A and B.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    /// The card's heading, phrased as a question.
    pub question: String,
    /// Descriptions of the two compared events, A and B.
    pub sides: [String; 2],
    /// The answer to the card's question, "yes" or "no". Empty while it is not revealed.
    pub answer: String,
    /// A description of the true causal relation between the two events.
    pub relation: String,
    /// Labelled timestamps, split into cells: those of events A and B, or the inputs and result of the
    /// current event's clock update.
    pub rows: Vec<(&'static str, Vec<String>)>,
    /// The node name for each entry of a vector timestamp.
    pub entries: Vec<String>,
    /// The indices of the highlighted vector entries, which decide the comparison.
    pub lit: Vec<usize>,
    /// An explanation of what can be concluded from the timestamps alone.
    pub reading: String,
    /// A warning that the timestamps contradict the true causal order. Empty if they do not.
    pub warning: String,
}

/// Returns the side card for the debris scene, or `None` if its custom view is not shown.
pub fn card(model: &Model) -> Option<Card> {
    let study = study(model)?;
    let (run, (a, b)) = (&study.run, pair(model, &study.run));
    let question = match (a, b) == (run.sighting, run.meeting) {
        true => say!("debris.question").to_owned(),
        false => say!("debris.question-at-b", node = node(run, b)),
    };
    let is_asking = Inquiry::open(model).is_some();
    let side = |event| {
        if is_asking {
            say!("debris.event-on", node = node(run, event))
        } else if event == run.meeting {
            say!("debris.event-meets").to_owned()
        } else {
            sentences::event(run, event)
        }
    };
    let mut card = Card { question, sides: [a, b].map(side), ..Card::default() };
    if clock(model) == Some(Clock::Vector) {
        card.entries = NodeId::first(NODES).map(|it| run.trace().shown_name(it).to_owned()).collect();
    }
    if a.max(b).index() >= model.trace().len() {
        card.relation = say!("debris.not-yet").to_owned();
        if let Some((event, clock)) = model.trace().events().next_back().zip(clock(model)) {
            card.rows = sum(run, event, clock);
        }
        return Some(card);
    }
    if is_asking {
        card.relation = say!("debris.inquiry-card").to_owned();
    } else {
        card.answer = if run.leads(a, b) { say!("debris.yes") } else { say!("debris.no") }.to_owned();
        card.relation = relation(run, (a, b)).to_owned();
    }
    let Some(clock) = clock(model) else { return Some(card) };
    let (one, other) = (&run.events[a.index()], &run.events[b.index()]);
    let is_close = sentences::stamp(one, clock) == sentences::stamp(other, clock);
    for (name, event) in [("A", one), ("B", other)] {
        let micros = event.wall.0 / 1_000;
        let stamp = match clock {
            Clock::Wall if is_close => format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000),
            _ => sentences::stamp(event, clock),
        };
        card.rows.push((name, cells(&stamp)));
    }
    if is_asking {
        return Some(card);
    }
    card.reading = match clock {
        Clock::Wall => of_wall(run, one, other),
        Clock::Lamport if node(run, a) == node(run, b) => say!("debris.lamport-same", node = node(run, a)),
        Clock::Lamport => match one.stamp.lamport.cmp(&other.stamp.lamport) {
            Ordering::Less => say!("debris.lamport-lower", low = 'A', high = 'B'),
            Ordering::Greater => say!("debris.lamport-lower", low = 'B', high = 'A'),
            Ordering::Equal => say!("debris.lamport-equal").to_owned(),
        },
        Clock::Vector => of_vectors(run, one, other, &mut card),
    };
    let is_misled = |a: &Stamped, b: &Stamped| match (run.leads(a.event, b.event), clock.is_lower(a, b)) {
        (true, false) => clock != Clock::Wall,
        (false, true) => clock == Clock::Vector,
        _ => false,
    };
    if is_misled(one, other) || is_misled(other, one) {
        card.warning = say!("debris.stamps-lie").to_owned();
    }
    Some(card)
}

fn cells(stamp: &str) -> Vec<String> {
    stamp.trim_matches(['[', ']']).split(' ').map(str::to_owned).collect()
}

/// Returns the rows that explain an event's clock update: the node's previous timestamp, the received one,
/// and the result.
fn sum(run: &Run, event: EventId, clock: Clock) -> Vec<(&'static str, Vec<String>)> {
    let before = [
        (say!("debris.row-had"), Some(run.stamp_before(event))),
        (say!("debris.row-got"), run.received_stamp(event)),
    ];
    let before = before.into_iter().filter(|_| clock != Clock::Wall);
    let now = (say!("debris.row-now"), cells(&sentences::stamp(&run.events[event.index()], clock)));
    before
        .filter_map(|(name, stamp)| Some((name, cells(&sentences::logical(stamp?, clock)))))
        .chain([now])
        .collect()
}

/// Describes the causal relation between the events `a` and `b`.
pub(super) fn relation(run: &Run, (a, b): (EventId, EventId)) -> &'static str {
    match (run.leads(a, b), run.leads(b, a)) {
        (true, _) if node(run, a) == node(run, b) => say!("debris.before-on-lane"),
        (true, _) => say!("debris.before"),
        (_, true) => say!("debris.after"),
        _ => say!("debris.concurrent"),
    }
}

fn of_wall(run: &Run, a: &Stamped, b: &Stamped) -> String {
    let order = match a.wall.0.cmp(&b.wall.0) {
        Ordering::Less => say!("debris.wall-lower", low = 'A'),
        Ordering::Greater => say!("debris.wall-lower", low = 'B'),
        Ordering::Equal => String::new(),
    };
    let (ahead, behind, by) = sentences::skew(run, a.event, b.event);
    let skew = match ahead == behind {
        true => say!("debris.wall-same", node = ahead),
        false => say!("debris.wall-skew", ahead, behind, by),
    };
    joined(&[&order, &skew])
}

/// Explains how the vector timestamps of `a` and `b` compare, and highlights the deciding entries on `card`.
fn of_vectors(run: &Run, a: &Stamped, b: &Stamped, card: &mut Card) -> String {
    let (is_before, is_after) = (Clock::Vector.is_lower(a, b), Clock::Vector.is_lower(b, a));
    let mut told = String::new();
    for (one, other, [first, second], is_told) in
        [(a, b, ['A', 'B'], !is_after), (b, a, ['B', 'A'], !is_before)]
    {
        let own = run.trace().node(one.event).index();
        let is_higher = |entry: &usize| one.stamp.vector[*entry] > other.stamp.vector[*entry];
        // The entry of the event's own node decides, unless a timestamp was altered.
        let entry = std::iter::once(own).chain(0..NODES).find(is_higher).unwrap_or(own);
        let (node, n, known) = (&card.entries[entry], one.stamp.vector[entry], other.stamp.vector[entry]);
        let says = match entry == own {
            true => say!("debris.vector-own", first, node, n, second, known),
            false => say!("debris.vector-other", first, node, n, second, known),
        };
        if is_told {
            told = joined(&[&told, &says]);
            card.lit.push(entry);
        }
    }
    let verdict = match (is_before, is_after) {
        (true, _) => say!("debris.vector-before", first = 'A', second = 'B'),
        (_, true) => say!("debris.vector-before", first = 'B', second = 'A'),
        _ => say!("debris.vector-concurrent").to_owned(),
    };
    joined(&[&told, &verdict])
}
