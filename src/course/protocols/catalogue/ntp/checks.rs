//! The properties of the NTP client, [`lightcone_programs::ntp`]. Offsets and errors are in milliseconds.

use lightcone_engine::base::{Duration, EventId, NodeId, WallReading};
use lightcone_engine::sim::{EventKind, NodeStatus, Trace};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

const CLIENT: NodeId = NodeId(0);
const SERVER: NodeId = NodeId(1);

/// The largest acceptable error of the estimate. The property's text in `protocol.txt` repeats this number.
const TOLERANCE: u64 = 10;

/// The error that comes from rounding clock readings and halved values to whole milliseconds.
const ROUNDING: u64 = 2;

/// The time for which a reply shows that the server is reachable. The client polls once per second.
const MAX_REPLY_AGE: Duration = Duration::secs(3);

/// The result of one exchange, which the client records as `offset 300 ± 100`.
struct Sample {
    event: EventId,
    offset: i64,
    bound: u64,
}

fn samples(trace: &Trace) -> impl DoubleEndedIterator<Item = Sample> {
    trace.events().filter_map(move |event| {
        let (offset, bound) = trace.label_word(event).strip_prefix("offset ")?.split_once(" ± ")?;
        Some(Sample { event, offset: offset.parse().ok()?, bound: bound.parse().ok()? })
    })
}

impl Sample {
    /// Returns the event at which the server sent its timestamps.
    fn reply(&self, trace: &Trace) -> Option<EventId> {
        trace.cause_elsewhere(input_of(trace, self.event)?)
    }

    /// Returns the event at which the client sent the request. Both messages are labelled with its timestamp.
    /// Polls within one millisecond share it, but the server answers them in the order of their arrival.
    fn request(&self, trace: &Trace) -> Option<EventId> {
        let reply = self.reply(trace)?;
        let label = trace.label(reply).replace("Reply", "Request");
        let earlier = std::iter::successors(trace.previous(reply), |it| trace.previous(*it));
        let (mut arrivals, mut answered) = (Vec::new(), 0);
        for event in earlier.take_while(|it| trace.kind(*it) != EventKind::Restart) {
            match trace.kind(event) {
                EventKind::Receive if trace.label(event) == label => arrivals.push(event),
                EventKind::Send if trace.label(event) == trace.label(reply) => answered += 1,
                _ => {}
            }
        }
        trace.sent(trace.message(*arrivals.iter().nth_back(answered)?)?)
    }

    /// Returns the distance from the true offset of the clocks that the sample read. If the server's clock was
    /// set while the reply was in flight, that is the offset before.
    fn error(&self, trace: &Trace) -> u64 {
        let error = |event| self.offset.abs_diff(true_offset(trace, event));
        error(self.event).min(error(self.reply(trace).unwrap_or(self.event)))
    }

    /// Returns whether a clock was set between the request and the reply.
    fn spans_clock_step(&self, trace: &Trace) -> bool {
        self.request(trace).is_some_and(|request| is_clock_set(trace, request, Some(self.event)))
    }

    fn is_beyond_bound(&self, trace: &Trace) -> bool {
        self.error(trace).saturating_sub(ROUNDING) > self.bound
    }
}

/// Returns the true offset of the clocks when `event` occurred.
fn true_offset(trace: &Trace, event: EventId) -> i64 {
    offset_of(|node| trace.wall_during(node, event))
}

fn offset_of(clock: impl Fn(NodeId) -> WallReading) -> i64 {
    clock(SERVER).0.saturating_sub(clock(CLIENT).0) / 1_000_000
}

/// Returns whether a clock was set after `event`, and no later than `until`.
fn is_clock_set(trace: &Trace, event: EventId, until: Option<EventId>) -> bool {
    let later = trace.events_from(event.index() + 1).take_while(|it| until.is_none_or(|until| *it <= until));
    later.map(|it| trace.kind(it)).any(|kind| kind == EventKind::ClockStep)
}

/// Checks that no sample was wrong by more than half its round-trip delay.
pub(super) fn error_bound(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let Some(sample) = samples(trace).find(|it| it.is_beyond_bound(trace)) else {
        return PropertyState::Holds;
    };
    let detail = say!("property.ntp.beyond", error = sample.error(trace), bound = sample.bound);
    PropertyState::Violated(Some(sample.event), detail, vec![CLIENT])
}

/// Returns whether a clock was set between the request and the reply of the first sample beyond its bound.
pub(super) fn is_clock_set_in_exchange(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    samples(trace).find(|it| it.is_beyond_bound(trace)).is_some_and(|it| it.spans_clock_step(trace))
}

/// Returns whether the client's estimate comes from a sample after which a clock was set.
pub(super) fn is_clock_set_since_estimate(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    estimate(run).is_some_and(|it| is_clock_set(trace, it.event, None))
}

/// Checks that the client's current estimate is within [`TOLERANCE`].
pub(super) fn accuracy(run: &Evidence<'_>) -> PropertyState {
    let Some(state) = run.memory(CLIENT).filter(|_| run.engine.status(CLIENT) == NodeStatus::Up) else {
        return PropertyState::Unknown(translated!("property.ntp.down").to_owned());
    };
    let actual = offset_of(|node| run.trace().wall_at(node, run.engine.now()));
    match state["offset"].as_i64() {
        Some(offset) if offset.abs_diff(actual) <= TOLERANCE => PropertyState::Holds,
        Some(offset) => PropertyState::Wrong(say!("property.ntp.inaccurate", offset, actual), vec![CLIENT]),
        None => PropertyState::Pending(translated!("property.ntp.no-estimate").to_owned(), vec![CLIENT]),
    }
}

/// Checks that the client has accepted a reply since it last polled.
pub(super) fn reachability(run: &Evidence<'_>) -> PropertyState {
    if run.engine.status(CLIENT) != NodeStatus::Up {
        return PropertyState::Unknown(translated!("property.ntp.down").to_owned());
    }
    let trace = run.trace();
    let answered = samples(trace).next_back().map(|sample| sample.event);
    // A poll on the user's command is a local event.
    let is_waiting = [EventKind::Timer, EventKind::Local]
        .iter()
        .any(|kind| events(run, *kind, "poll").next_back() > answered);
    // An inaccurate client polls until the deadline, which can fall in the middle of a slow but healthy exchange.
    let is_under_way = !run.engine.in_flight().is_empty() || run.engine.timers(SERVER).next().is_some();
    let is_recent = answered.is_some_and(|it| run.engine.now().since(trace.at(it)) <= MAX_REPLY_AGE);
    let is_excused = accuracy(run).is_open() && is_under_way && is_recent;
    if is_waiting && !is_excused { waiting(run, vec![CLIENT]) } else { PropertyState::Holds }
}

pub(super) fn first_accurate_sample(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    samples(trace).find(|it| it.error(trace) <= TOLERANCE).map(|it| it.event)
}

/// Returns the sample from which the client has its estimate.
fn estimate(run: &Evidence<'_>) -> Option<Sample> {
    let state = run.memory(CLIENT)?;
    let (offset, delay) = (state["offset"].as_i64()?, state["delay"].as_u64()?);
    samples(run.trace()).rfind(|it| (it.offset, it.bound) == (offset, delay / 2))
}

fn is_clock_set_in_estimate(run: &Evidence<'_>) -> bool {
    estimate(run).is_some_and(|it| it.spans_clock_step(run.trace()))
}

/// Names the milliseconds that the estimate's `request` and `reply` took, if their difference exceeds the tolerance.
fn unequal_delays(run: &Evidence<'_>) -> Option<Values> {
    let (trace, sample) = (run.trace(), estimate(run)?);
    let delay = |sent: EventId| {
        Some(trace.at(trace.first_arrival(trace.message(sent)?)?).since(trace.at(sent)).0 / 1_000_000)
    };
    let (request, reply) = (delay(sample.request(trace)?)?, delay(sample.reply(trace)?)?);
    // The offset is wrong by half the difference.
    let is_cause = request.abs_diff(reply) / 2 + ROUNDING > TOLERANCE;
    is_cause.then(|| vec![("request", request.to_string()), ("reply", reply.to_string())])
}

/// Names the offset of the client's `fastest` recent sample, if it is within the tolerance.
fn accurate_fastest(run: &Evidence<'_>) -> Option<Values> {
    let state = run.memory(CLIENT)?;
    // Each sample is a delay and an offset.
    let fastest = state["samples"].as_array()?.iter().min_by_key(|it| it[0].as_i64())?[1].as_i64()?;
    let actual = offset_of(|node| run.trace().wall_at(node, run.engine.now()));
    (fastest.abs_diff(actual) <= TOLERANCE).then(|| vec![("fastest", fastest.to_string())])
}

fn absent_server(run: &Evidence<'_>) -> Option<Values> {
    absence::shortfall(run, CLIENT, &[SERVER], 1)
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[
        ("ntp-error-bound", error_bound),
        ("ntp-accuracy", accuracy),
        ("ntp-reachability", reachability),
    ],
    milestones: &[("ntp-accuracy", say!("milestone.ntp"), first_accurate_sample)],
    observations: &[
        ("clock-set-in-estimate", super::Plain(is_clock_set_in_estimate)),
        ("accurate-fastest", super::Naming(accurate_fastest)),
        ("unequal-delays", super::Naming(unequal_delays)),
        ("absent-server", super::Naming(absent_server)),
        ("clock-set-in-exchange", super::Plain(is_clock_set_in_exchange)),
        ("clock-set-since-estimate", super::Plain(is_clock_set_since_estimate)),
    ],
    ..super::Table::EMPTY
};
