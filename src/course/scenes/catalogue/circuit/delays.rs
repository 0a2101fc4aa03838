//! Measures the delay of sender A's frames, from creation to delivery.
//!
//! Must not depend on the claims.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, EventId, map_of};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::datagrams::FRAME;
use lightcone_programs::multiplexer::{DROPPED, EMPTY};
use lightcone_programs::sink::DELIVERED;
use lightcone_programs::stream::MADE;

use super::{A, LAST, M, OTHERS, Z};

/// Returns the event that created each of node A's frames, keyed by frame number. A frame sent as a datagram
/// has no separate creation event, so its send event is used.
fn creation_events(trace: &Trace) -> BTreeMap<u32, EventId> {
    let mut made = BTreeMap::new();
    let is_making = |event: EventId| match trace.kind(event) {
        EventKind::Send => trace.label_word(event) == FRAME,
        EventKind::Local => trace.label_word(event) == MADE,
        _ => false,
    };
    for event in trace.events().filter(|&event| trace.node(event) == A && is_making(event)) {
        if let Some(nth) = trace.label_number(event) {
            made.entry(nth).or_insert(event);
        }
    }
    made
}

/// Returns each frame's delivery event, and the time since the frame was created.
pub(super) fn delays(trace: &Trace) -> impl Iterator<Item = (EventId, Duration)> {
    let made = creation_events(trace);
    let delivered = trace.events().filter(|&e| trace.node(e) == Z && trace.label_word(e) == DELIVERED);
    delivered.filter_map(move |event| {
        let made = made.get(&trace.label_number(event)?)?;
        Some((event, trace.at(event).since(trace.at(*made))))
    })
}

/// Returns the delay of each of sender A's frames, or `None` if it was never delivered. Frames created near
/// the end of the run are omitted.
pub fn fates(trace: &Trace) -> Vec<Option<Duration>> {
    let took = map_of(delays(trace).filter_map(|(event, took)| Some((trace.label_number(event)?, took))));
    let is_early = |event: EventId| trace.at(event).since_epoch() <= LAST;
    let made = creation_events(trace).into_iter().filter(|(_, event)| is_early(*event));
    made.map(|(nth, _)| took.get(&nth).copied()).collect()
}

/// Returns the first delivery whose delay differs from that of the first delivered frame.
pub(super) fn first_irregular(trace: &Trace) -> Option<EventId> {
    let (_, first) = delays(trace).next()?;
    delays(trace).find(|(_, took)| *took != first).map(|(event, _)| event)
}

/// Returns the first delivery whose delay exceeds `max`.
pub(super) fn first_late(trace: &Trace, max: Duration) -> Option<EventId> {
    delays(trace).find(|(_, took)| *took > max).map(|(event, _)| event)
}

/// Returns the creation event of the first frame that was created by `until` and never delivered.
pub(super) fn first_lost(trace: &Trace, until: Duration) -> Option<EventId> {
    let delivered: std::collections::BTreeSet<u32> = trace
        .events()
        .filter(|&e| trace.node(e) == Z && trace.label_word(e) == DELIVERED)
        .filter_map(|event| trace.label_number(event))
        .collect();
    let made = creation_events(trace).into_iter();
    made.filter(|(_, event)| trace.at(*event).since_epoch() <= until)
        .find(|(nth, _)| !delivered.contains(nth))
        .map(|(_, event)| event)
}

/// Returns the first event at which the multiplexer dropped a frame.
pub(super) fn dropped(trace: &Trace) -> Option<EventId> {
    trace.events().find(|&event| trace.node(event) == M && trace.label_word(event) == DROPPED)
}

/// Returns the first event at which the multiplexer left a slot empty while another sender's frame was
/// waiting.
pub(super) fn wasted(trace: &Trace) -> Option<EventId> {
    let mut waiting = 0_u32;
    trace.events().filter(|&event| trace.node(event) == M).find(|&event| {
        match trace.kind(event) {
            EventKind::Receive => {
                let sender = trace.message(event).map(|message| trace.sender(message));
                waiting += u32::from(sender.is_some_and(|from| from == A || OTHERS.contains(&from)));
            }
            EventKind::Send => waiting = waiting.saturating_sub(1),
            _ if trace.label_word(event) == DROPPED => waiting = waiting.saturating_sub(1),
            _ => return trace.label_word(event) == EMPTY && waiting > 0,
        }
        false
    })
}
