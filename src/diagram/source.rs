//! The input to a diagram: the trace, the analyses derived from it, and the engine's current state.
//!
//! Must not depend on the diagram's appearance.

use lightcone_analysis::Causality;
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::sim::{FateEntry, FaultSetting, InFlight, SpanKind, Topology, Trace};

use crate::index::Index;

/// Position at which a message is drawn while it waits in a queue, as a fraction of the way from sender to
/// receiver.
pub(crate) const QUEUED: f64 = 0.15;

/// The clock whose timestamps are shown beside events.
#[derive(Clone, Copy)]
pub struct Stamps<'a> {
    /// The clock's name for screen readers, such as `Lamport`.
    pub title: &'a str,
    /// A callback that formats an event's timestamp.
    pub of: &'a dyn Fn(EventId) -> String,
}

/// An event to highlight, because it violates a checked property (claim) or because a lesson refers to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// The event to highlight.
    pub event: EventId,
    /// An earlier event that the highlighted event contradicts, if any.
    pub against: Option<EventId>,
    /// A short description of what happened, such as `one command, two burns`.
    pub says: String,
    /// The highlight's colour.
    pub tone: crate::Tone,
    /// The ID of a fault. If set, the highlight uses that fault's colour instead of `tone`.
    pub fault: Option<&'static str>,
}

impl Broken {
    /// Returns `true` if the event violates a checked property (claim), and `false` if a lesson merely points
    /// it out.
    pub fn is_failure(&self) -> bool {
        self.tone == crate::Tone::Lost && self.fault.is_none()
    }
}

/// Estimates the latency that a lost message would have had, in nanoseconds. Uses the latency of the last
/// message delivered between the same two nodes, or else between any nodes. Returns `None` if no recent
/// message was delivered.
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

/// Returns the time at which `packet` reached a crashed receiver and was lost, if that is before `now`.
///
/// The engine takes no step (turn) for such a loss, so it lists the packet as in flight until its next step.
pub(crate) fn lost_at(trace: &Trace, packet: &InFlight, now: TrueTime) -> Option<TrueTime> {
    let due = trace.now() + packet.remaining;
    let is_down = || {
        trace.spans().any(|span| {
            span.kind == SpanKind::Outage && span.to.is_none() && span.nodes.contains(&packet.name.to)
        })
    };
    (packet.is_last_hop && packet.held_by.is_none() && due < now && is_down()).then_some(due)
}

/// The trace, analyses and engine state from which a diagram is built.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// The trace of the run, up to its current position.
    pub trace: &'a Trace,
    /// The trace's lookup index. It must be up to date for the view's axis.
    pub index: &'a Index,
    /// The happened-before relation of the trace, up to its current position.
    pub causality: &'a Causality,
    /// The packets in flight, sorted by packet name. Empty if the trace does not come from a simulation.
    pub in_flight: &'a [InFlight],
    /// The run's fault settings. They are used to name the assumption that each fault breaks, such as a
    /// reliable network.
    pub faults: &'a [FaultSetting],
    /// The network topology, if known. It determines how far a lost message had travelled.
    pub topology: Option<&'a Topology>,
    /// The timestamps to show beside events, if any.
    pub stamps: Option<Stamps<'a>>,
    /// The events to highlight, such as those that violate a checked property (claim).
    pub broken: &'a [Broken],
    /// The previous run, if any, drawn faintly behind this one.
    pub ghost: Option<&'a Source<'a>>,
}

impl<'a> Source<'a> {
    /// Creates a source from a trace without engine state, such as an imported log.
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

    /// Returns the copies of `message` that are in flight.
    pub(crate) fn copies_in_flight(&self, message: MessageId) -> &'a [InFlight] {
        let first = self.in_flight.partition_point(|packet| packet.message < message);
        let last = self.in_flight.partition_point(|packet| packet.message <= message);
        &self.in_flight[first..last]
    }

    /// Returns the fraction of the distance from sender to receiver that a message had covered when it was
    /// lost.
    ///
    /// A loss on a link counts as halfway along that link. If the link is known not to end at the receiver,
    /// one more hop is assumed to remain.
    pub(crate) fn fraction_travelled(&self, entry: &FateEntry) -> f64 {
        if entry.link.is_none() {
            // The message was lost at the receiver, unless it had no onward route.
            let is_stranded = entry.fault == "network";
            let hops = f64::from(entry.hop);
            return if is_stranded { hops / (hops + 1.0) } else { 1.0 };
        }
        if entry.effect == "checksum" {
            return 1.0;
        }
        let by_hand = entry.effect == "dropped";
        // A manually dropped packet is on the hop that it started most recently.
        let hop = f64::from(if by_hand { entry.hop.saturating_sub(1) } else { entry.hop });
        let link = entry.link.and_then(|link| self.topology?.links.get(link.index()));
        let is_last = link.is_none_or(|link| link.to == self.trace.receiver(entry.message));
        (hop + 0.5) / (hop + if is_last { 1.0 } else { 2.0 })
    }
}
