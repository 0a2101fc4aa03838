//! What a picture is made from: the trace, what was worked out from it, and what the engine says of the present.
//!
//! Must not know what the picture looks like.

use lightcone_analysis::Causality;
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::sim::{FateEntry, FaultSetting, InFlight, SpanKind, Topology, Trace};

use crate::index::Index;

/// The share of its way at which an instrument draws a message that waits in a queue.
pub(crate) const QUEUED: f64 = 0.15;

/// The clock whose stamps stand beside events.
#[derive(Clone, Copy)]
pub struct Stamps<'a> {
    /// Its title, for speech: `Lamport`.
    pub title: &'a str,
    /// An event's stamp as it is written beside it.
    pub of: &'a dyn Fn(EventId) -> String,
}

/// An event that breaks a claim, or that a lesson points at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// The event.
    pub event: EventId,
    /// An earlier event that it contradicts, if there is one.
    pub against: Option<EventId>,
    /// What happened there, in a few words: `one command, two burns`.
    pub says: String,
    /// Its colour.
    pub tone: crate::Tone,
    /// The fault whose colour it has instead, by its id.
    pub fault: Option<&'static str>,
}

impl Broken {
    /// Whether it breaks a claim, and is not only pointed at.
    pub fn is_failure(&self) -> bool {
        self.tone == crate::Tone::Lost && self.fault.is_none()
    }
}

/// How long a lost message would have taken, in nanoseconds: as long as the last one before it between the same two nodes, or
/// else between any.
pub(crate) fn flight_time(trace: &Trace, message: MessageId) -> Option<f64> {
    const MAX_LOOKED_AT: u32 = 32;
    let sent = trace.sent(message)?;
    let ends = |message| {
        let (from, to) = (trace.sender(message), trace.receiver(message));
        (from.min(to), from.max(to))
    };
    let time = |other: MessageId| {
        let received = trace.first_arrival(other).filter(|&received| received < sent)?;
        Some(trace.at(received).since(trace.at(trace.sent(other)?)).0 as f64)
    };
    let earlier = || (message.0.saturating_sub(MAX_LOOKED_AT)..message.0).rev().map(MessageId);
    earlier()
        .filter(|&other| ends(other) == ends(message))
        .find_map(time)
        .or_else(|| earlier().find_map(time))
}

/// When a packet was lost at a receiver that is down, if that was before `now`. Such a loss is no turn, so the engine has the
/// packet in flight until the next one.
pub(crate) fn lost_at(trace: &Trace, packet: &InFlight, now: TrueTime) -> Option<TrueTime> {
    let due = trace.now() + packet.remaining;
    let is_down = || {
        trace.spans().any(|span| {
            span.kind == SpanKind::Outage && span.to.is_none() && span.nodes.contains(&packet.name.to)
        })
    };
    (packet.is_last_hop && packet.held_by.is_none() && due < now && is_down()).then_some(due)
}

/// What a picture is made from.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// What happened, up to its mark.
    pub trace: &'a Trace,
    /// The lookup table of that trace, which must have followed it along the view's axis.
    pub index: &'a Index,
    /// Which events of that trace happened before which, up to the same mark.
    pub causality: &'a Causality,
    /// The copies of messages that are under way, in the order of their names, if the trace is of a run.
    pub in_flight: &'a [InFlight],
    /// The faults of the run, for the words of the assumptions that they break.
    pub faults: &'a [FaultSetting],
    /// The links, which tell how far along its way a message was lost.
    pub topology: Option<&'a Topology>,
    /// The stamps to write beside events, if any.
    pub stamps: Option<Stamps<'a>>,
    /// The events that break a claim.
    pub broken: &'a [Broken],
    /// The former run, which is drawn faintly below this one.
    pub ghost: Option<&'a Source<'a>>,
}

impl<'a> Source<'a> {
    /// A trace alone, such as an imported log.
    pub fn new(trace: &'a Trace, index: &'a Index, causality: &'a Causality) -> Self {
        Self {
            trace,
            index,
            causality,
            in_flight: &[],
            faults: &[],
            topology: None,
            stamps: None,
            broken: &[],
            ghost: None,
        }
    }

    /// The copies of a message that are under way.
    pub(crate) fn copies_in_flight(&self, message: MessageId) -> &'a [InFlight] {
        let first = self.in_flight.partition_point(|packet| packet.message < message);
        let last = self.in_flight.partition_point(|packet| packet.message <= message);
        &self.in_flight[first..last]
    }

    /// How much of the way from the sender's lane to the receiver's a message had made when it was lost.
    ///
    /// A link loses a packet somewhere along it, so that it is drawn halfway along the link. Without the
    /// links, or behind the last hop that is known, at least one more hop is taken to be ahead.
    pub(crate) fn way_made(&self, entry: &FateEntry) -> f64 {
        if entry.link.is_none() {
            // At the receiver's door, unless there was no way on from where it was.
            let is_stranded = entry.fault == "network";
            let hops = f64::from(entry.hop);
            return if is_stranded { hops / (hops + 1.0) } else { 1.0 };
        }
        if entry.effect == "checksum" {
            return 1.0;
        }
        let by_hand = entry.effect == "dropped";
        // What is picked out of the air by hand is on the hop that it began last.
        let hop = f64::from(if by_hand { entry.hop.saturating_sub(1) } else { entry.hop });
        let link = entry.link.and_then(|link| self.topology?.links.get(link.index()));
        let is_last = link.is_none_or(|link| link.to == self.trace.receiver(entry.message));
        (hop + 0.5) / (hop + if is_last { 1.0 } else { 2.0 })
    }
}
