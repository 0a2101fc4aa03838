//! Extracts the outcomes of a station's telemetry requests (pulls) from the trace. Must not depend on their
//! causes.

use lightcone_engine::base::{EventId, NodeId, WallReading};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::satellite::FRAME;
use lightcone_programs::station::{NO_ANSWER, PULL};

/// A telemetry request and its outcome, as seen by the station.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pull {
    /// The event at which the station sent the request.
    pub(super) sent: EventId,
    /// The event at which the reply arrived, if it did so before the timeout.
    pub(super) answered: Option<EventId>,
    /// The event at which the station timed out, if it did.
    pub(super) given_up: Option<EventId>,
}

/// Returns the telemetry requests from `station` to `satellite`, in order.
pub(super) fn pulls(trace: &Trace, station: NodeId, satellite: NodeId) -> Vec<Pull> {
    let mut pulls: Vec<Pull> = Vec::new();
    for event in trace.events().filter(|&event| trace.node(event) == station) {
        match (trace.kind(event), trace.label_word(event)) {
            (EventKind::Send, PULL) if is_with(trace, event, satellite) => {
                pulls.push(Pull { sent: event, answered: None, given_up: None });
            }
            (EventKind::Receive, FRAME) if is_with(trace, event, satellite) => {
                let waits = |pull: &&mut Pull| {
                    pull.given_up.is_none() && trace.label_number(pull.sent) == trace.label_number(event)
                };
                if let Some(pull) = pulls.last_mut().filter(waits) {
                    pull.answered.get_or_insert(event);
                }
            }
            (EventKind::Local, NO_ANSWER)
                if trace.label_number(event) == Some(u32::from(satellite.0) + 1) =>
            {
                if let Some(pull) = pulls.last_mut() {
                    pull.given_up = Some(event);
                }
            }
            _ => {}
        }
    }
    pulls
}

/// Returns the first reply from `satellite` that reached `station` after its request had timed out.
pub(super) fn late_answer(trace: &Trace, station: NodeId, satellite: NodeId) -> Option<EventId> {
    let in_time: Vec<EventId> =
        pulls(trace, station, satellite).into_iter().filter_map(|pull| pull.answered).collect();
    let mut answers = trace.events().filter(|&event| {
        let is_frame = trace.label_word(event) == FRAME;
        trace.node(event) == station && trace.kind(event) == EventKind::Receive && is_frame
    });
    answers.find(|event| is_with(trace, *event, satellite) && in_time.binary_search(event).is_err())
}

/// Returns the write event at which the satellite executed `pull`, if it did.
pub(super) fn execution_event(trace: &Trace, pull: &Pull) -> Option<EventId> {
    let message = trace.message(pull.sent)?;
    let receive = trace.first_arrival(message)?;
    let after = |&event: &EventId| trace.previous(event) == Some(receive);
    let next = trace.events_from(receive.index() + 1).find(after)?;
    (trace.kind(next) == EventKind::Write).then_some(next)
}

/// Returns the events at which `satellite` sent its reply (frame) to request number `nth`, latest first. Only
/// replies sent at the wall-clock time `taken` count. There can be two, if the request arrived twice while
/// the satellite was paused.
pub(super) fn frames(
    trace: &Trace,
    satellite: NodeId,
    station: NodeId,
    (nth, taken): (u32, WallReading),
) -> impl Iterator<Item = EventId> + '_ {
    trace.events().rev().filter(move |&event| {
        trace.kind(event) == EventKind::Send
            && trace.node(event) == satellite
            && trace.label_word(event) == FRAME
            && trace.label_number(event) == Some(nth)
            && trace.wall(event) == taken
            && is_with(trace, event, station)
    })
}

/// Returns whether `event` sends a message to `other` or receives one from it.
fn is_with(trace: &Trace, event: EventId, other: NodeId) -> bool {
    trace.message(event).is_some_and(|message| match trace.kind(event) {
        EventKind::Send => trace.receiver(message) == other,
        _ => trace.sender(message) == other,
    })
}
