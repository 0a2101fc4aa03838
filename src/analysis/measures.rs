//! Time series of a run's traffic and costs: messages, bytes, replies, queues, processor time, energy and
//! money.
//!
//! Each series is computed in one pass over the trace, up to its current position. Must not depend on any
//! fault or program, apart from the effect names under which queue depth and processor time are recorded.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{Duration, LinkId, Sort, TrueTime};
use lightcone_engine::sim::{EventKind, FateUnit, Link, MessageState, Outcome, Trace};
use lightcone_words::say;

use crate::plots::{Axis, Form, Line, Plot, Quantity};
use crate::trips::Trip;

/// The names of the trace entries that record a queue's depth in bytes.
const QUEUE: [&str; 2] = ["queue", "left in queue"];

/// The name of the trace entries that record processor time.
const PROCESSOR: &str = "processor";

/// The maximum number of time intervals into which a run is divided.
const MAX_INTERVALS: u64 = 40;

/// The maximum number of queues that are plotted.
const MAX_PLOTTED_QUEUES: usize = 4;

/// Returns the shortest round duration (1, 2 or 5 times a power of ten) that divides `length` into at most 40
/// intervals.
pub fn stretch(length: Duration) -> Duration {
    let min = length.0.div_ceil(MAX_INTERVALS).max(1);
    let mut power = 1_u64;
    loop {
        for factor in [1, 2, 5] {
            let step = power.saturating_mul(factor);
            if step >= min {
                return Duration(step);
            }
        }
        power = power.saturating_mul(10);
    }
}

/// Message and request counts for each time interval of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flows {
    /// The length of each time interval.
    pub stretch: Duration,
    /// The number of messages sent in each interval.
    pub sent: Vec<u64>,
    /// The number of messages first received in each interval.
    pub arrived: Vec<u64>,
    /// The number of messages whose last copy was lost in each interval.
    pub lost: Vec<u64>,
    /// The number of duplicates received in each interval.
    pub doubled: Vec<u64>,
    /// The number of retries sent in each interval.
    pub repeated: Vec<u64>,
    /// The payload bytes sent in each interval.
    pub bytes: Vec<u64>,
    /// The payload bytes received in each interval, excluding duplicates.
    pub bytes_arrived: Vec<u64>,
    /// The number of new requests in each interval, excluding retries.
    pub asked: Vec<u64>,
    /// The number of requests that got their first reply in each interval (the goodput).
    pub answered: Vec<u64>,
}

impl Flows {
    /// Computes the counts for a trace up to its current position, given the trace's round trips.
    pub fn of(trace: &Trace, trips: &[Trip]) -> Self {
        let stretch = stretch(trace.now().since_epoch());
        // Events at the very end belong to the last interval.
        let count = trace.now().0.div_ceil(stretch.0).max(1) as usize;
        let none = || vec![0; count];
        let mut flows = Self {
            stretch,
            sent: none(),
            arrived: none(),
            lost: none(),
            doubled: none(),
            repeated: none(),
            bytes: none(),
            bytes_arrived: none(),
            asked: none(),
            answered: none(),
        };
        flows.count_events(trace);
        flows.count_losses(trace);
        flows.count_trips(trace, trips);
        flows
    }

    fn index_of(&self, at: TrueTime) -> usize {
        ((at.0 / self.stretch.0) as usize).min(self.sent.len() - 1)
    }

    fn count_events(&mut self, trace: &Trace) {
        for event in trace.events() {
            let (Some(message), at) = (trace.message(event), self.index_of(trace.at(event))) else {
                continue;
            };
            match trace.kind(event) {
                EventKind::Send => {
                    self.sent[at] += 1;
                    self.bytes[at] += trace.payload(message).len() as u64;
                    self.repeated[at] += u64::from(trace.is_retry(message));
                }
                EventKind::Receive if trace.first_arrival(message) == Some(event) => {
                    self.arrived[at] += 1;
                    self.bytes_arrived[at] += trace.payload(message).len() as u64;
                }
                EventKind::Receive if trace.node(event) == trace.receiver(message) => self.doubled[at] += 1,
                _ => {}
            }
        }
    }

    fn count_losses(&mut self, trace: &Trace) {
        let mut last: BTreeMap<_, TrueTime> = BTreeMap::new();
        for entry in trace.fates().filter(|entry| entry.outcome == Outcome::Lost) {
            last.insert(entry.message, entry.at);
        }
        for (message, at) in last {
            if trace.state(message) == MessageState::Lost {
                let index = self.index_of(at);
                self.lost[index] += 1;
            }
        }
    }

    fn count_trips(&mut self, trace: &Trace, trips: &[Trip]) {
        let mut asked = BTreeSet::new();
        let mut answers: BTreeMap<_, TrueTime> = BTreeMap::new();
        for trip in trips {
            let Some(sent) = trace.sent(trip.question) else { continue };
            // Retries of a request share the number in its label. An unnumbered message counts as a separate
            // request.
            let number = trace.label_number(sent).ok_or(trip.question);
            let key = (trip.asker, trace.receiver(trip.question), &trip.word, number);
            if asked.insert(key) {
                let at = self.index_of(trip.sent);
                self.asked[at] += 1;
            }
            if let Some((_, came)) = trip.answer {
                let first = answers.entry(key).or_insert(came);
                *first = came.min(*first);
            }
        }
        for at in answers.into_values() {
            let index = self.index_of(at);
            self.answered[index] += 1;
        }
    }

    /// Returns the number of messages sent per answered request, in hundredths, or `None` if no request was
    /// answered.
    pub fn messages_per_answer(&self) -> Option<u64> {
        let sum = |counts: &[u64]| counts.iter().sum::<u64>();
        (sum(&self.sent) * 100).checked_div(sum(&self.answered))
    }

    fn line(&self, name: &str, counts: &[u64]) -> Line {
        let points = counts.iter().enumerate().map(|(index, &count)| (index as u64 * self.stretch.0, count));
        Line { name: name.to_owned(), points: points.collect() }
    }
}

/// Returns all non-empty time series plots of a run. `links` is used to name the queues.
pub fn plots(trace: &Trace, links: &[Link], flows: &Flows) -> Vec<Plot> {
    let end = trace.now().0;
    let plot =
        |id, title, says, y, lines| Plot { id, title, says, x: Axis::TIME, y, form: Form::Steps, lines, end };
    let per_answer: Vec<u64> = flows
        .sent
        .iter()
        .zip(&flows.answered)
        .map(|(sent, answered)| (sent * 100).checked_div(*answered).unwrap_or(0))
        .collect();
    let counted = |title| Axis::linear(title, Quantity::Count);
    let mut all = vec![
        plot(
            "goodput",
            say!("flow.goodput"),
            say!("flow.goodput.says"),
            counted(say!("flow.questions")),
            vec![
                flows.line(say!("flow.answered"), &flows.answered),
                flows.line(say!("flow.asked"), &flows.asked),
            ],
        ),
        plot(
            "messages",
            say!("flow.messages"),
            say!("flow.messages.says"),
            counted(say!("flow.messages.axis")),
            vec![
                flows.line(say!("flow.sent"), &flows.sent),
                flows.line(say!("flow.arrived"), &flows.arrived),
                flows.line(say!("flow.lost"), &flows.lost),
            ],
        ),
        plot(
            "again",
            say!("flow.again"),
            say!("flow.again.says"),
            counted(say!("flow.messages.axis")),
            vec![
                flows.line(say!("flow.retries"), &flows.repeated),
                flows.line(say!("flow.duplicates"), &flows.doubled),
            ],
        ),
        plot(
            "per-answer",
            say!("flow.per-answer"),
            say!("flow.per-answer.says"),
            Axis::linear(say!("flow.messages.axis"), Quantity::Hundredths),
            vec![flows.line(say!("flow.messages.axis"), &per_answer)],
        ),
        plot(
            "bytes",
            say!("flow.bytes"),
            say!("flow.bytes.says"),
            Axis::linear(say!("flow.bytes.axis"), Quantity::Bytes),
            vec![
                flows.line(say!("flow.sent"), &flows.bytes),
                flows.line(say!("flow.arrived"), &flows.bytes_arrived),
            ],
        ),
        plot(
            "queues",
            say!("flow.queues"),
            say!("flow.queues.says"),
            Axis::linear(say!("flow.waiting"), Quantity::Bytes),
            queues(trace, links),
        ),
    ];
    let costs = [
        ("cpu", say!("flow.cpu"), say!("flow.cpu.says"), Quantity::Nanos),
        ("energy", say!("flow.energy"), say!("flow.energy.says"), Quantity::Nanojoules),
        ("money", say!("flow.money"), say!("flow.money.says"), Quantity::MicroEuros),
    ];
    for (id, title, says, counts) in costs {
        let line = Line { name: title.to_lowercase(), points: cumulative_usage(trace, counts) };
        all.push(plot(id, title, says, Axis::linear(title, counts), vec![line]));
    }
    all.retain(|plot| !plot.is_empty());
    all
}

/// Returns the depth over time of up to four link queues, ordered by peak depth, highest first.
pub fn queues(trace: &Trace, links: &[Link]) -> Vec<Line> {
    let mut depths: BTreeMap<LinkId, Vec<(u64, u64)>> = BTreeMap::new();
    let is_depth = |effect: &str, unit: FateUnit| unit == FateUnit::Bytes && QUEUE.contains(&effect);
    for entry in trace.fates().filter(|entry| is_depth(entry.effect, entry.unit)) {
        let Some(link) = entry.link else { continue };
        put(depths.entry(link).or_insert_with(|| vec![(0, 0)]), entry.at, entry.size);
    }
    let max = |points: &[(u64, u64)]| points.iter().map(|point| point.1).max().unwrap_or(0);
    let mut lines: Vec<(LinkId, Vec<(u64, u64)>)> = depths.into_iter().collect();
    lines.order_by_key(|(link, points)| (std::cmp::Reverse(max(points)), *link));
    lines.truncate(MAX_PLOTTED_QUEUES);
    let line = |(link, points): (LinkId, Vec<(u64, u64)>)| {
        let ends =
            links.get(link.index()).map(|link| (trace.shown_name(link.from), trace.shown_name(link.to)));
        Line {
            name: ends
                .map_or_else(|| say!("flow.link", link = link.0), |(from, to)| format!("{from} → {to}")),
            points,
        }
    };
    lines.into_iter().map(line).collect()
}

/// Returns the cumulative use of a resource, as `(time, total)` points.
fn cumulative_usage(trace: &Trace, counts: Quantity) -> Vec<(u64, u64)> {
    let mut sum = 0_u64;
    let mut points = vec![(0, 0)];
    for entry in trace.fates() {
        let is_it = match counts {
            Quantity::Nanos => entry.unit == FateUnit::Nanos && entry.effect == PROCESSOR,
            Quantity::Nanojoules => entry.unit == FateUnit::Nanojoules,
            Quantity::MicroEuros => entry.unit == FateUnit::MicroEuros,
            Quantity::Count | Quantity::Hundredths | Quantity::Bytes => false,
        };
        if is_it {
            sum = sum.saturating_add(entry.size);
            put(&mut points, entry.at, sum);
        }
    }
    points
}

/// Appends a point, or overwrites the last one if time has not advanced.
fn put(points: &mut Vec<(u64, u64)>, at: TrueTime, value: u64) {
    match points.last_mut() {
        Some(last) if last.0 >= at.0 => last.1 = value,
        _ => points.push((at.0, value)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trips::trips;
    use crate::{Statistics, test_traces};

    #[test]
    fn run_is_divided_into_at_most_40_intervals_of_rounded_length() {
        for (length, expected) in [(0, 1), (39, 1), (41, 2), (1_000, 50), (80_000_000_000, 2_000_000_000)] {
            assert_eq!(stretch(Duration(length)), Duration(expected), "{length}");
        }
        assert!(stretch(Duration(u64::MAX)).0 >= u64::MAX / 40);
    }

    #[test]
    fn per_interval_counts_sum_to_the_run_totals() {
        let trace = test_traces::trace(3, &[], "0 a>b, 1 a>c lost, 2 b, 3 c>a twice, 4 c, 25 b>a");
        let flows = Flows::of(&trace, &trips(&trace));
        let counts = Statistics::of(&trace).messages;
        let sum = |counts: &[u64]| counts.iter().sum::<u64>();
        assert_eq!(sum(&flows.sent), u64::from(counts.all));
        assert_eq!(sum(&flows.arrived), u64::from(counts.arrived));
        assert_eq!(
            (sum(&flows.lost), sum(&flows.doubled)),
            (u64::from(counts.lost), u64::from(counts.doubled))
        );
        assert_eq!((sum(&flows.repeated), sum(&flows.bytes)), (0, counts.bytes));
    }
}
