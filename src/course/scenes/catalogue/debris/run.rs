//! A summary of a complete run of the debris scene: timestamped events, the outcome of each message, and when
//! each satellite got the warning.

use std::sync::Arc;

use lightcone_analysis::Causality;
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::clocks::{Lamport, Vector};
use lightcone_engine::sim::{
    Engine, EventKind, FateEntry, FateUnit, FaultKind, Incoming, Outcome, Setup, SpanKind, Trace,
};
use lightcone_programs::lookout::{MEETS, PHOTO, Report, SEES, Stamp, WARNING};

use super::NEGLIGIBLE;
use super::harness::{self, Stamped};
use super::plan::{END, Partition, Plan, ScheduledCommand, tenths};
use crate::scenes::RunSpec;

/// The time up to which the simulation continues past the scene's end, to find the outcome of messages still
/// in flight.
const LOOKAHEAD: TrueTime = tenths(190);

/// Returns the fault IDs of the eight fallacies.
pub fn fallacies() -> impl Iterator<Item = &'static str> {
    lightcone_faults::ALL.iter().filter(|entry| entry.kind == FaultKind::Fallacy).map(|entry| entry.id)
}

/// The reason why a message is lost or late.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureCause {
    /// An unreliable link drops the message.
    Leak,
    /// The link has high latency.
    Latency,
    /// The message contains a large photo, so it takes a long time to transmit.
    Size,
    /// The message waits in the link's queue while a large photo is transmitted.
    Queue,
    /// The receiver has moved to a new address.
    StaleAddress,
    /// The message is blocked by the firewall of the organisation that operates the satellite Draco.
    Firewall,
    /// The message is sent late, because its sender is busy decoding a large photo.
    BusySender,
    /// The message is handled late, because its receiver is busy decoding a large photo.
    BusyReceiver,
    /// The link uses an old, slow radio.
    OldRadio,
    /// A partition blocks the message.
    Partition,
}

/// The timing and outcome of one copy of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The message's ID in the trace.
    pub message: MessageId,
    /// The number of the duplicate, or 0 for the original message.
    pub copy: u16,
    /// The message's sender.
    pub from: NodeId,
    /// The message's receiver.
    pub to: NodeId,
    /// This message's index among those that the learner added. `None` if it is part of the scene's fixed
    /// schedule.
    pub added: Option<usize>,
    /// Whether the message carries the photo.
    pub is_photo: bool,
    /// Whether the message carries the debris warning.
    pub is_warning: bool,
    /// The time at which the message was scheduled to be sent.
    pub due: TrueTime,
    /// The message's send event.
    pub sent: EventId,
    /// The time at which the message leaves the link's queue.
    pub leaves: TrueTime,
    /// The time at which the message reaches its receiver, or would have if it had not been lost.
    pub arrives: TrueTime,
    /// The message's receive event, or `None` if it is not received before the run ends.
    pub received: Option<EventId>,
    /// Why the message was lost, if it was. A loss occurs at the moment when the message leaves.
    pub loss: Option<FailureCause>,
    /// The cause and length of the message's longest delay, or `None` if all delays are negligible.
    pub delay: Option<(FailureCause, Duration)>,
}

/// A completed run of the debris scene, with the data derived from its trace.
pub struct Run {
    /// The specification from which the run was started.
    pub spec: RunSpec,
    /// The messages and partition that the learner added.
    pub plan: Plan,
    /// The timestamped events up to the scene's end, indexed by event ID.
    pub events: Vec<Stamped>,
    /// The messages sent during the run, with one entry per copy.
    pub flights: Vec<Flight>,
    /// The event at which the satellite Vega sees the debris.
    pub sighting: EventId,
    /// The event at which the debris reaches the satellite Draco.
    pub meeting: EventId,
    /// The run's happened-before relation.
    pub causality: Causality,
    trace: Trace,
}

/// Returns whether `spec` has the settings that the clock test harness uses.
pub fn is_harness_run(spec: &RunSpec) -> bool {
    let has_attacker = spec.settings().assume.contains_key("secure");
    spec.settings() == harness::spec(spec.seed, has_attacker).settings()
}

/// Returns whether the run `spec` can be summarised, which requires a [`FailureCause`] for every loss and
/// delay. The clock test harness's runs qualify. Any other run may differ from the defaults only in the eight
/// fault switches and in the messages and partition that the learner added.
pub fn is_readable(spec: &RunSpec) -> bool {
    let is_own = || {
        let settings = Plan::default().applied_to(spec.settings());
        spec.seed == spec.scene.seed
            && settings.dials.is_empty()
            && settings.assume.keys().all(|id| fallacies().any(|it| it == id))
    };
    spec.scene.id == super::ID && spec.tape.actions().is_empty() && (is_own() || is_harness_run(spec))
}

impl Run {
    /// Runs `spec` to completion and summarises it. Returns `None` unless it [`is_readable`].
    pub fn of(spec: RunSpec) -> Option<Self> {
        if !is_readable(&spec) {
            return None;
        }
        let mut engine = Engine::new(Arc::new(Setup { horizon: LOOKAHEAD, ..spec.setup() }));
        while engine.step().is_ok() {}
        let (trace, plan) = (engine.trace(), Plan::of(spec.settings()));
        let mut events = Stamped::all::<Lamport, Vector>(&engine)?;
        events.retain(|it| trace.at(it.event) <= END);
        let ids = || events.iter().map(|it| it.event);
        let [sighting, meeting] = [SEES, MEETS].map(|word| ids().find(|&it| trace.label_word(it) == word));
        // A node handles its commands in scheduled order, and each produces exactly one event.
        let (mut orders, mut flights) = (plan.orders(), Vec::new());
        for event in ids().filter(|&event| trace.kind(event) != EventKind::Receive) {
            let order = orders.remove(orders.iter().position(|order| order.from == trace.node(event))?);
            let Some(message) = trace.message(event) else { continue };
            let copies = trace.fate(message).iter().map(|fate| fate.copy).max().unwrap_or(0);
            flights.extend((0..=copies).map(|copy| flight(trace, (message, copy), event, order)));
        }
        let causality = Causality::of(trace);
        Some(Self {
            spec,
            plan,
            events,
            flights,
            sighting: sighting?,
            meeting: meeting?,
            causality,
            trace: trace.clone(),
        })
    }

    /// Repeats this run with a different plan.
    pub fn with(&self, plan: &Plan) -> Option<Self> {
        let mut spec = self.spec.clone();
        spec.set(plan.applied_to(spec.settings())).ok()?;
        Self::of(spec)
    }

    /// Returns the run's trace, which extends past the scene's end time.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Returns the IDs of the fallacies whose faults are enabled.
    pub fn faults(&self) -> Vec<&'static str> {
        fallacies().filter(|id| self.spec.settings().assume.get(*id) == Some(&false)).collect()
    }

    /// Returns whether `a` equals `b` or happened before it.
    pub fn leads(&self, a: EventId, b: EventId) -> bool {
        a == b || self.causality.before(a, b)
    }

    /// Returns whether Draco is warned in time to dodge the debris.
    pub fn is_saved(&self) -> bool {
        self.leads(self.sighting, self.meeting) && self.trace().at(self.meeting) <= super::IMPACT + NEGLIGIBLE
    }

    /// Returns the events of `node`, in order.
    pub fn lane(&self, node: NodeId) -> impl Iterator<Item = EventId> {
        self.events.iter().map(|it| it.event).filter(move |&event| self.trace().node(event) == node)
    }

    /// Returns the first event at which `node` knows about the debris.
    pub fn first_warned(&self, node: NodeId) -> Option<EventId> {
        self.lane(node).find(|&event| self.leads(self.sighting, event))
    }

    /// Returns the message that `event` sends or receives.
    pub fn flight_of(&self, event: EventId) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.sent == event || flight.received == Some(event))
    }

    /// Returns the logical timestamp in the message received at `event`. An attacker may have altered it.
    pub fn received_stamp(&self, event: EventId) -> Option<Stamp> {
        let flight = self.flight_of(event).filter(|flight| flight.sent != event)?;
        let incoming =
            Incoming::new(self.trace().received_payload(event)?, self.trace().codec(flight.message));
        Report::read(&incoming).map(|report| report.stamp)
    }

    /// Returns the logical timestamp of the event's node just before `event`.
    pub fn stamp_before(&self, event: EventId) -> Stamp {
        self.trace().previous(event).map(|it| self.events[it.index()].stamp).unwrap_or_default()
    }

    /// Returns whether the message arrived with a different timestamp from the one it was sent with.
    pub fn is_altered(&self, flight: &Flight) -> bool {
        flight
            .received
            .and_then(|it| self.received_stamp(it))
            .is_some_and(|got| got != self.events[flight.sent.index()].stamp)
    }

    /// Returns whether the event's vector timestamp differs from the one implied by the true causal order.
    pub fn has_wrong_vector(&self, event: EventId) -> bool {
        !self.causality.vector(event).starts_with(&self.events[event.index()].stamp.vector.map(u32::from))
    }

    /// Returns the first event whose vector timestamp disagrees with the true causal order.
    pub fn first_wrong_vector(&self) -> Option<EventId> {
        self.events.iter().map(|it| it.event).find(|&event| self.has_wrong_vector(event))
    }

    /// Returns the position and interval of each firewall and partition in the run.
    pub fn barriers(&self) -> impl Iterator<Item = (FailureCause, Partition)> {
        self.trace().spans().filter(|span| span.from < END).filter_map(|span| {
            let first = *span.nodes.iter().min()?;
            let (trouble, below) = match span.kind {
                SpanKind::Cut => (FailureCause::Partition, first),
                _ => (FailureCause::Firewall, NodeId(first.0.checked_sub(1)?)),
            };
            Some((trouble, Partition { below, from: span.from, until: span.to.unwrap_or(END).min(END) }))
        })
    }

    /// Returns the node that moved, and the time until which its neighbours use its old address. Returns
    /// `None` if the topology fault is off.
    pub fn stale_until(&self) -> Option<(NodeId, TrueTime)> {
        let entry = lightcone_faults::find("topology").filter(|entry| self.faults().contains(&entry.id))?;
        let dial =
            |id| Some(self.spec.dials().value(entry.id, entry.dials.iter().find(|dial| dial.id == id)?));
        Some((NodeId(dial("mover")? as u16 - 1), TrueTime(dial("ttl")?.unsigned_abs())))
    }

    /// Returns the cost of sending a message, in millionths of a euro.
    pub fn bill(&self, flight: &Flight) -> u64 {
        let fates = self.trace().fate(flight.message);
        fates.iter().filter(|fate| fate.unit == FateUnit::MicroEuros).map(|fate| fate.size).sum()
    }
}

fn flight(
    trace: &Trace,
    (message, copy): (MessageId, u16),
    sent: EventId,
    order: ScheduledCommand,
) -> Flight {
    let fates = trace.fate(message);
    let sum = |effects: &[&str]| {
        let delays =
            fates.iter().filter(|fate| fate.unit == FateUnit::Nanos && effects.contains(&fate.effect));
        Duration(delays.map(|fate| fate.size).sum())
    };
    let [queue, size, latency, radio, processor] =
        [&["queued"][..], &["transmission"], &["extra", "jitter"], &["far"], &["processor", "run queue"]]
            .map(sum);
    let delays = [
        (FailureCause::BusySender, trace.at(sent).since(order.at)),
        (FailureCause::Queue, queue),
        (FailureCause::Size, size),
        (FailureCause::Latency, latency),
        (FailureCause::OldRadio, radio),
        (FailureCause::BusyReceiver, processor),
    ];
    let cause = |fate: &FateEntry<'_>| match (fate.fault, fate.effect) {
        (_, "loss") => FailureCause::Leak,
        ("topology", _) => FailureCause::StaleAddress,
        ("administrator", _) => FailureCause::Firewall,
        _ => FailureCause::Partition,
    };
    let arrival = trace.arrivals(message).into_iter().find(|&event| trace.received_copy(event) == copy);
    let leaves = trace.at(sent) + queue;
    Flight {
        message,
        copy,
        from: order.from,
        to: order.to,
        added: order.added,
        is_photo: order.what == PHOTO,
        is_warning: trace.label_word(sent) == WARNING,
        due: order.at,
        sent,
        leaves,
        arrives: arrival.map_or(leaves + size + latency + radio, |it| TrueTime(trace.at(it).0 - processor.0)),
        received: arrival.filter(|&event| trace.at(event) <= END),
        loss: fates.iter().find(|fate| fate.copy == copy && fate.outcome == Outcome::Lost).map(cause),
        // Ignore short delays: even small messages sent at the same time delay each other slightly.
        delay: delays.into_iter().filter(|(_, by)| by.0 > 2 * NEGLIGIBLE.0).max_by_key(|(_, by)| *by),
    }
}
