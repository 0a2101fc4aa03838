//! Sentences that describe a debris run: its verdict, messages, events and timestamp calculations.

use lightcone_course::scenes::debris::harness::{Clock, Stamped};
use lightcone_course::scenes::debris::plan::{DRACO, TENTH};
use lightcone_course::scenes::debris::rescue::MissReason;
use lightcone_course::scenes::debris::run::{FailureCause, Flight, Run};
use lightcone_course::scenes::debris::{NEGLIGIBLE, Stamp};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_words::say;

use super::AnalysedRun;
use crate::state::lab::debris::Inquiry;

/// Formats nanoseconds as seconds with one decimal place.
pub(crate) fn seconds(nanos: u64) -> String {
    let tenths = (nanos + TENTH / 2) / TENTH;
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// Joins the non-empty sentences with spaces.
pub(crate) fn joined(sentences: &[&str]) -> String {
    Vec::from_iter(sentences.iter().copied().filter(|it| !it.is_empty())).join(" ")
}

pub(crate) fn node(run: &Run, event: EventId) -> &str {
    run.trace().shown_name(run.trace().node(event))
}

fn time(run: &Run, event: EventId) -> String {
    seconds(run.trace().at(event).0)
}

/// Returns a phrase that names a message, for use as the subject of a sentence.
fn subject(run: &Run, flight: &Flight) -> String {
    let from = node(run, flight.sent);
    match flight {
        Flight { copy: 1.., .. } => say!("debris.a-copy", from),
        Flight { added: Some(_), .. } => say!("debris.your-message").to_owned(),
        Flight { is_photo: true, .. } => say!("debris.photo-of", from),
        Flight { is_warning: true, .. } => say!("debris.warning-of", from),
        Flight { .. } => say!("debris.report-of", from),
    }
}

/// Returns why a message was lost, or else the main cause of its delay. If both a link queue and a busy
/// receiver delayed the message, reports the queue.
pub(crate) fn cause(run: &Run, flight: &Flight) -> Option<FailureCause> {
    let is_queued = flight.leaves.since(run.trace().at(flight.sent)).0 > TENTH;
    match flight.loss.or(flight.delay.map(|(trouble, _)| trouble)) {
        Some(FailureCause::BusyReceiver) if is_queued => Some(FailureCause::Queue),
        other => other,
    }
}

/// Describes why a message was lost or delayed. Returns an empty string if it was neither.
pub(crate) fn describe_failure(run: &Run, flight: &Flight) -> String {
    let (what, from, to) = (subject(run, flight), node(run, flight.sent), run.trace().shown_name(flight.to));
    let takes = seconds(flight.arrives.since(flight.leaves).0);
    match cause(run, flight) {
        None => String::new(),
        Some(FailureCause::Leak) => say!("debris.is-lost", what, to),
        Some(FailureCause::Latency | FailureCause::Size) => say!("debris.is-slow", what, takes),
        Some(FailureCause::Queue) => say!("debris.is-queued", what),
        Some(FailureCause::StaleAddress) => say!("debris.is-misaddressed", what, to),
        Some(FailureCause::Firewall) => say!("debris.is-filtered", what),
        Some(FailureCause::BusySender) => say!("debris.leaves-late", what, from),
        Some(FailureCause::BusyReceiver) => say!("debris.is-waiting", what, node = to),
        Some(FailureCause::OldRadio) => say!("debris.is-on-old-radio", what, takes),
        Some(FailureCause::Partition) => say!("debris.is-parted", what, to),
    }
}

/// Explains why a message fails to warn the satellite Draco in time.
pub(crate) fn miss(run: &Run, flight: &Flight, miss: MissReason) -> String {
    let (from, to, why) =
        (node(run, flight.sent), run.trace().shown_name(flight.to), describe_failure(run, flight));
    let what = if why.is_empty() { subject(run, flight) } else { say!("debris.it").to_owned() };
    match (miss, flight.received.map(|it| time(run, it))) {
        (MissReason::Uninformed, _) => say!("debris.miss-uninformed", from),
        (MissReason::Backwards, _) => say!("debris.miss-backwards", to),
        (MissReason::Lost, _) => why,
        (MissReason::Known, _) => say!("debris.miss-known", to),
        (MissReason::AfterReport, Some(at)) => {
            joined(&[&why, &say!("debris.miss-after-report", what, to, at)])
        }
        (MissReason::AfterImpact, Some(at)) => {
            joined(&[&why, &say!("debris.miss-after-impact", what, to, at)])
        }
        (_, None) => joined(&[&why, &say!("debris.miss-never", to)]),
    }
}

/// Describes whether the satellite Draco dodges the debris, and why.
pub(crate) fn verdict(AnalysedRun { run, is_rescued, .. }: &AnalysedRun) -> String {
    let Some(heard) = run.first_warned(DRACO).filter(|_| run.is_saved()) else {
        let why = run.failure().map(|(flight, why)| miss(run, flight, why));
        return joined(&[say!("debris.hit"), &why.unwrap_or_default()]);
    };
    let own = || run.flights.iter().filter(|flight| flight.added.is_some());
    let lost = own().find(|flight| flight.loss == Some(FailureCause::Leak));
    let [sighting, meeting] = [run.sighting, run.meeting].map(|it| &run.events[it.index()]);
    match (own().filter(|flight| run.carries(flight)).count(), lost) {
        (0, Some(lost)) if *is_rescued => say!("debris.saved-by-luck", from = node(run, lost.sent)),
        (1, _) if *is_rescued => say!("debris.saved-by-you").to_owned(),
        (2.., _) if *is_rescued => say!("debris.saved-by-yours").to_owned(),
        _ if !Clock::Vector.is_lower(sighting, meeting) => say!("debris.saved-but-denied").to_owned(),
        _ if run.first_wrong_vector().is_some() => say!("debris.saved-but-altered").to_owned(),
        _ => say!("debris.saved", at = time(run, heard)),
    }
}

/// Describes an event, without a final full stop.
pub(crate) fn event(run: &Run, event: EventId) -> String {
    let Some(flight) = run.flight_of(event) else {
        return match event == run.sighting {
            true => say!("debris.event-sees"),
            false if run.is_saved() => say!("debris.event-dodges"),
            false => say!("debris.event-hit"),
        }
        .to_owned();
    };
    let (from, to) = (node(run, flight.sent), run.trace().shown_name(flight.to));
    let what = match flight {
        Flight { copy: 1.., .. } => say!("debris.object-copy"),
        Flight { added: Some(_), .. } => say!("debris.object-yours"),
        Flight { is_photo: true, .. } => say!("debris.object-photo"),
        Flight { is_warning: true, .. } => say!("debris.object-warning"),
        Flight { .. } => say!("debris.object-report"),
    };
    if flight.sent == event {
        say!("debris.event-sends", from, what, to)
    } else {
        say!("debris.event-gets", to, what, from)
    }
}

/// Describes an event and the simulation time at which it occurs.
pub(crate) fn timed_event(run: &Run, id: EventId) -> String {
    say!("debris.event-at", at = time(run, id), event = event(run, id))
}

/// Describes a playback step: the event, what happens to its message, and any messages lost since the
/// previous event.
pub(crate) fn step(run: &Run, event: EventId) -> String {
    let trace = run.trace();
    let mut told = timed_event(run, event);
    for flight in run.flights.iter().filter(|flight| flight.copy == 0) {
        let is_lost_later = flight.loss.is_some() && flight.leaves > trace.at(flight.sent) + NEGLIGIBLE;
        let more = if flight.sent == event {
            describe_failure(run, &Flight { loss: flight.loss.filter(|_| !is_lost_later), ..flight.clone() })
        } else if is_lost_later && trace.events().find(|it| trace.at(*it) >= flight.leaves) == Some(event) {
            describe_failure(run, flight)
        } else {
            continue;
        };
        let is_unaware =
            flight.sent == event && !flight.is_warning && flight.to > flight.from && event > run.sighting;
        let unaware = is_unaware.then(|| say!("debris.has-not-heard", from = node(run, event)));
        told = joined(&[&told, &unaware.unwrap_or_default(), &more]);
    }
    let is_altered = run.flight_of(event).is_some_and(|it| it.sent != event && run.is_altered(it));
    joined(&[&told, if is_altered { say!("debris.was-altered") } else { "" }])
}

/// Returns the first entry of a message's vector clock that was altered in transit, as (node, value sent,
/// value received).
pub(crate) fn altered_entry(run: &Run, flight: &Flight) -> Option<(NodeId, u8, u8)> {
    let (sent, got) =
        (run.events[flight.sent.index()].stamp.vector, run.received_stamp(flight.received?)?.vector);
    NodeId::first(sent.len())
        .map(|it| (it, sent[it.index()], got[it.index()]))
        .find(|(_, sent, got)| sent != got)
}

/// Compares the wall clocks of two events' nodes. Returns (node that is ahead, node that is behind, difference
/// in seconds).
pub(crate) fn skew(run: &Run, a: EventId, b: EventId) -> (&str, &str, String) {
    let [one, other] =
        [a, b].map(|it| (run.trace().wall_at(run.trace().node(it), TrueTime::ZERO).0, node(run, it)));
    (one.max(other).1, one.min(other).1, seconds(one.0.abs_diff(other.0)))
}

/// Formats a logical timestamp, such as `3` or `[1 3 0 0]`.
pub(crate) fn logical(stamp: Stamp, clock: Clock) -> String {
    match clock {
        Clock::Vector => format!("[{}]", stamp.vector.map(|it| it.to_string()).join(" ")),
        Clock::Lamport | Clock::Wall => stamp.lamport.to_string(),
    }
}

/// Formats the timestamp that `clock` assigns to `event`.
pub(crate) fn stamp(event: &Stamped, clock: Clock) -> String {
    if clock == Clock::Wall { seconds(event.wall.0.unsigned_abs()) } else { logical(event.stamp, clock) }
}

/// Explains how the timestamp of `event` was computed.
pub(crate) fn explain_timestamp(run: &Run, event: EventId, clock: Clock) -> String {
    let (node, now) = (node(run, event), stamp(&run.events[event.index()], clock));
    let had = logical(run.stamp_before(event), clock);
    match (clock, run.received_stamp(event).map(|it| logical(it, clock))) {
        (Clock::Wall, _) => say!("debris.sum-wall", node, now),
        (Clock::Lamport, None) => say!("debris.sum-lamport", node, had, now),
        (Clock::Lamport, Some(got)) => say!("debris.sum-lamport-got", node, had, got, now),
        (Clock::Vector, None) => say!("debris.sum-vector", had, now, node),
        (Clock::Vector, Some(got)) => say!("debris.sum-vector-got", had, got, now, node),
    }
}

/// The text shown above the debris scene's diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The run's outcome, or a description of the current event while stepping.
    pub headline: String,
    /// Whether the headline reports a success or a failure. `None` if it is neutral.
    pub is_good: Option<bool>,
    /// An explanation below the headline, such as why an attempt failed or how a timestamp was computed.
    pub remark: String,
    /// Whether a link to the lesson on retries follows the remark.
    pub links_retries: bool,
    /// The instruction that tells the learner what to do next.
    pub task: String,
    /// Whether the caption is an open question about clocks, so that the answer buttons are shown.
    pub is_asking: bool,
    /// The target of the button beside the caption, or `None` if there is no button.
    pub onward: Option<CaptionTarget>,
}

/// The destination of the button in the debris scene's caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaptionTarget {
    /// Starts the first of the eight tasks.
    FirstFault,
    /// Opens the next network fault whose task the learner has not solved.
    NextFault,
    /// Goes to a question about one kind of clock.
    Inquiry(Inquiry),
    /// Goes to the test of clock properties over many runs.
    Harness,
    /// Returns from a counterexample to the learner's own run.
    OwnRun,
}
