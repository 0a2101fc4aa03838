//! Round trips: how long each request waited for its reply, and how a given timeout would have classified it.
//!
//! A trace does not record which message answers which, so that is inferred from endpoints, order and label
//! numbers:
//! - A reply travels in the opposite direction, and is sent after the request has arrived.
//! - Among such messages, the reply is the first with the request's number and a different label.
//!   Failing that, it is the first sent in the turn in which the request arrived.
//! - A reply is not itself a request.
//! - An unanswered message counts as a request only if others with the same label were answered.
//!
//! Each attempt is thus paired with its own reply, so Karn's ambiguity (Karn and Partridge 1987) affects only
//! the requester and not this analysis. Must not depend on any program.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use crate::plots::{Axis, Form, Line, Plot, Quantity};

/// A request and its reply, if one arrived.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trip {
    /// The request message.
    pub question: MessageId,
    /// The request's label, without its number.
    pub word: String,
    /// The node that sent the request.
    pub asker: NodeId,
    /// The time at which the request was sent.
    pub sent: TrueTime,
    /// The reply and the time of its first arrival, or `None` if no reply has arrived.
    pub answer: Option<(MessageId, TrueTime)>,
}

impl Trip {
    /// Returns the round-trip time, or `None` if no reply has arrived.
    pub fn took(&self) -> Option<Duration> {
        self.answer.map(|(_, at)| at.since(self.sent))
    }
}

/// Counts of requests by their outcome under a given timeout.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    /// The number of requests answered within the timeout.
    pub in_time: u64,
    /// The number of requests that timed out although a reply arrived later.
    pub false_alarms: u64,
    /// The number of requests that timed out and have no reply.
    pub noticed: u64,
    /// The number of requests that have no reply, but that the timeout has not caught because it has yet to
    /// expire.
    pub missed: u64,
}

/// Returns all round trips of a trace up to its current position, in the order in which the requests were
/// sent.
pub fn trips(trace: &Trace) -> Vec<Trip> {
    let answers = Answers::of(trace);
    let mut answering: BTreeSet<MessageId> = BTreeSet::new();
    let mut all = Vec::new();
    for question in trace.message_ids() {
        let Some(sent) = trace.sent(question).filter(|_| !answering.contains(&question)) else { continue };
        let answer = answers.to(trace, question, sent);
        answering.extend(answer);
        let came = answer.and_then(|answer| Some((answer, trace.at(trace.first_arrival(answer)?))));
        let (word, asker) = (word(trace, sent), trace.sender(question));
        all.push((Trip { question, word, asker, sent: trace.at(sent), answer: came }, answer.is_some()));
    }
    let asks: BTreeSet<String> =
        all.iter().filter(|(_, is_asked)| *is_asked).map(|(trip, _)| trip.word.clone()).collect();
    // A reply always follows its request, so no entry can later turn out to be a reply.
    all.into_iter().map(|(trip, _)| trip).filter(|trip| asks.contains(&trip.word)).collect()
}

/// Returns an event's label without its trailing number.
fn word(trace: &Trace, event: EventId) -> String {
    trace.label(event).trim_end_matches(|c: char| c.is_ascii_digit()).trim_end().to_owned()
}

/// Returns the number in an event's label. For a log event, it is parsed from the end of the text.
fn number(trace: &Trace, event: EventId) -> Option<u32> {
    trace.label_number(event).or_else(|| {
        let label = trace.label(event);
        let digits = label.len() - label.trim_end_matches(|c: char| c.is_ascii_digit()).len();
        label[label.len() - digits..].parse().ok()
    })
}

/// An index of possible replies, by sender and receiver.
struct Answers {
    /// The messages whose labels have a number, such as `ack 3`, keyed by `(sender, receiver, number)`. Each
    /// list holds `(send event, message)` in sending order.
    numbered: BTreeMap<(NodeId, NodeId, u32), Vec<(EventId, MessageId)>>,
    all: BTreeMap<(NodeId, NodeId), Vec<(EventId, MessageId)>>,
}

impl Answers {
    fn of(trace: &Trace) -> Self {
        let mut found = Self { numbered: BTreeMap::new(), all: BTreeMap::new() };
        for message in trace.message_ids() {
            let Some(sent) = trace.sent(message) else { continue };
            let ends = (trace.sender(message), trace.receiver(message));
            found.all.entry(ends).or_default().push((sent, message));
            if let Some(number) = number(trace, sent) {
                found.numbered.entry((ends.0, ends.1, number)).or_default().push((sent, message));
            }
        }
        found
    }

    fn to(&self, trace: &Trace, question: MessageId, sent: EventId) -> Option<MessageId> {
        let arrived = trace.first_arrival(question)?;
        let (asker, asked) = (trace.sender(question), trace.receiver(question));
        let behind = |list: &'_ [(EventId, MessageId)]| list.partition_point(|(sent, _)| *sent <= arrived);
        let under_number = number(trace, sent).and_then(|number| {
            let list = self.numbered.get(&(asked, asker, number))?;
            let own = word(trace, sent);
            list[behind(list)..].iter().find(|(sent, _)| word(trace, *sent) != own)
        });
        let in_turn = || {
            let list = self.all.get(&(asked, asker))?;
            let turn = trace.turn_of(arrived);
            list[behind(list)..].first().filter(|(sent, _)| trace.turn_of(*sent) == turn)
        };
        under_number.or_else(in_turn).map(|(_, message)| *message)
    }
}

/// Classifies `trips` by how they would have fared under `timeout`, as of the time `now`.
pub fn outcomes<'t>(trips: impl IntoIterator<Item = &'t Trip>, timeout: Duration, now: TrueTime) -> Outcomes {
    let mut found = Outcomes::default();
    for trip in trips {
        let count = match trip.took() {
            Some(took) if took <= timeout => &mut found.in_time,
            Some(_) => &mut found.false_alarms,
            None if now.since(trip.sent) > timeout => &mut found.noticed,
            None => &mut found.missed,
        };
        *count += 1;
    }
    found
}

/// The eight logarithmically spaced bin edges within one decade, in hundredths: 10^(n/8), rounded.
const STEPS: [u64; 8] = [100, 133, 178, 237, 316, 422, 562, 750];

/// Returns the lower edge of the histogram bin with the given index. There are eight bins per decade.
fn edge(index: usize) -> u64 {
    10_u64.saturating_pow((index / 8) as u32).saturating_mul(STEPS[index % 8]).div_ceil(100)
}

/// The number of histogram bins. The last one starts far beyond the length of any run.
const BIN_COUNT: usize = 8 * 17;

/// Returns a histogram of the round-trip times of answered requests, with logarithmic bins.
pub fn histogram<'t>(trips: impl IntoIterator<Item = &'t Trip>) -> Plot {
    let mut bins: BTreeMap<usize, u64> = BTreeMap::new();
    for took in trips.into_iter().filter_map(Trip::took) {
        let place = (0..BIN_COUNT).rev().find(|place| edge(*place) <= took.0).unwrap_or(0);
        *bins.entry(place).or_default() += 1;
    }
    let (first, last) = (bins.keys().next().copied(), bins.keys().next_back().copied());
    let places = first.zip(last).map_or(0..0, |(first, last)| first.saturating_sub(1)..last + 2);
    let points = places.map(|place| (edge(place), bins.get(&place).copied().unwrap_or(0))).collect();
    Plot {
        id: "round-trips",
        title: say!("flow.trips"),
        says: say!("flow.trips.says"),
        x: Axis { title: say!("flow.trips.axis"), counts: Quantity::Nanos, is_logarithmic: true },
        y: Axis::linear(say!("flow.answers"), Quantity::Count),
        form: Form::Bars,
        lines: vec![Line { name: say!("flow.answers").to_owned(), points }],
        end: 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn trip(sent: u64, took: Option<u64>) -> Trip {
        let answer = took.map(|took| (MessageId(1), TrueTime(sent + took)));
        Trip {
            question: MessageId(0),
            word: "ask".to_owned(),
            asker: NodeId(0),
            sent: TrueTime(sent),
            answer,
        }
    }

    #[test]
    fn timeout_length_determines_whether_a_reply_counts_as_late() {
        let trips =
            [trip(0, Some(50)), trip(0, Some(51)), trip(0, Some(500)), trip(10, None), trip(960, None)];
        let at = |timeout| outcomes(&trips, Duration(timeout), TrueTime(1_000));
        assert_eq!(at(50), Outcomes { in_time: 1, false_alarms: 2, noticed: 1, missed: 1 });
        assert_eq!(at(51).false_alarms, 1);
        assert_eq!(at(39), Outcomes { in_time: 0, false_alarms: 3, noticed: 2, missed: 0 });
        assert_eq!(at(990), Outcomes { in_time: 3, false_alarms: 0, noticed: 0, missed: 2 });
    }

    #[test]
    fn histogram_counts_every_round_trip_in_a_logarithmic_bin() {
        assert_eq!((edge(0), edge(8), edge(16)), (1, 10, 100));
        assert_eq!((edge(17), edge(20), edge(23), edge(24)), (133, 316, 750, 1_000));
        assert!((0..BIN_COUNT).all(|index| edge(index) <= edge(index + 1)));
        let trips: Vec<Trip> = [1_000, 1_329, 1_330, 9_999, 10_000].map(|took| trip(0, Some(took))).into();
        let plot = histogram(&trips);
        let count = |low: u64| plot.lines[0].points.iter().find(|point| point.0 == low).map(|point| point.1);
        assert_eq!(
            (count(1_000), count(1_330), count(7_500), count(10_000)),
            (Some(2), Some(1), Some(1), Some(1))
        );
        assert_eq!(plot.lines[0].points.iter().map(|point| point.1).sum::<u64>(), 5);
        assert_eq!(plot.lines[0].points.last().map(|point| point.1), Some(0), "the last bin is closed");
    }
}
