//! A whole run, read from its trace: events with stamps, what became of each message, and who had the warning when.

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
use super::plan::{END, Order, Partition, Plan, tenths};
use crate::scenes::RunSpec;

/// The run continues up to here, to find the course of the messages that are under way at its end.
const LOOKAHEAD: TrueTime = tenths(190);

/// The ids of the eight fallacies.
pub fn fallacies() -> impl Iterator<Item = &'static str> {
    lightcone_faults::ALL.iter().filter(|entry| entry.kind == FaultKind::Fallacy).map(|entry| entry.id)
}

/// Why a message is lost or late.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// The link loses it.
    Leak,
    /// The link is slow.
    Latency,
    /// It is the photo, and takes long to transmit.
    Size,
    /// It waits behind the photo.
    Queue,
    /// Its receiver has moved.
    StaleAddress,
    /// Draco's agency has closed its border.
    Firewall,
    /// Its sender is decoding the photo when it is due.
    BusySender,
    /// Its receiver is decoding the photo when it comes.
    BusyReceiver,
    /// The link is an old radio.
    OldRadio,
    /// A partition stops it.
    Partition,
}

/// One copy of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The message.
    pub message: MessageId,
    /// 0 for the original.
    pub copy: u16,
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// Its index among the learner's messages.
    pub added: Option<usize>,
    /// Whether it carries the photo.
    pub is_photo: bool,
    /// Whether it carries the warning.
    pub is_warning: bool,
    /// When it was to be sent.
    pub due: TrueTime,
    /// Its send.
    pub sent: EventId,
    /// When it leaves the link's queue.
    pub leaves: TrueTime,
    /// When it comes to its receiver, or would without a loss.
    pub comes: TrueTime,
    /// Its receive, if that is within the run.
    pub received: Option<EventId>,
    /// Why it is lost, at the instant at which it leaves.
    pub loss: Option<Trouble>,
    /// The longest of its delays.
    pub delay: Option<(Trouble, Duration)>,
}

/// A run to its end.
pub struct Run {
    /// What it was started from.
    pub spec: RunSpec,
    /// The learner's additions.
    pub plan: Plan,
    /// The events up to the end, by their indices.
    pub events: Vec<Stamped>,
    /// The messages that they send.
    pub flights: Vec<Flight>,
    /// Vega sees the debris.
    pub sighting: EventId,
    /// Draco meets it.
    pub meeting: EventId,
    /// Happens-before.
    pub causality: Causality,
    trace: Trace,
}

/// Whether it is one of the harness's runs.
pub fn is_of_harness(spec: &RunSpec) -> bool {
    let has_attacker = spec.settings().assume.contains_key("secure");
    spec.settings() == harness::spec(spec.seed, has_attacker).settings()
}

/// Whether [`Trouble`] covers all that can happen: only the eight switches and the plan are changed, or it is a run of the harness.
pub fn is_readable(spec: &RunSpec) -> bool {
    let is_own = || {
        let settings = Plan::default().applied_to(spec.settings());
        spec.seed == spec.scene.seed
            && settings.dials.is_empty()
            && settings.assume.keys().all(|id| fallacies().any(|it| it == id))
    };
    spec.scene.id == super::ID && spec.tape.actions().is_empty() && (is_own() || is_of_harness(spec))
}

impl Run {
    /// Runs a spec, if it [`is_readable`].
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
        // A node takes its orders in the order in which they are due, and each is one event.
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

    /// The same with another plan.
    pub fn with(&self, plan: &Plan) -> Option<Self> {
        let mut spec = self.spec.clone();
        spec.set(plan.applied_to(spec.settings())).ok()?;
        Self::of(spec)
    }

    /// Its trace, which goes on after the end.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The fallacies whose switches are off.
    pub fn faults(&self) -> Vec<&'static str> {
        fallacies().filter(|id| self.spec.settings().assume.get(*id) == Some(&false)).collect()
    }

    /// Whether `a` is `b` or happened before it.
    pub fn leads(&self, a: EventId, b: EventId) -> bool {
        a == b || self.causality.before(a, b)
    }

    /// Whether Draco dodges.
    pub fn is_saved(&self) -> bool {
        self.leads(self.sighting, self.meeting) && self.trace().at(self.meeting) <= super::IMPACT + NEGLIGIBLE
    }

    /// A node's events.
    pub fn lane(&self, node: NodeId) -> impl Iterator<Item = EventId> {
        self.events.iter().map(|it| it.event).filter(move |&event| self.trace().node(event) == node)
    }

    /// The first event at which a node has the warning.
    pub fn hears(&self, node: NodeId) -> Option<EventId> {
        self.lane(node).find(|&event| self.leads(self.sighting, event))
    }

    /// What an event sends or receives.
    pub fn flight_of(&self, event: EventId) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.sent == event || flight.received == Some(event))
    }

    /// The stamp that a receive got, which an attacker may have altered.
    pub fn got(&self, event: EventId) -> Option<Stamp> {
        let flight = self.flight_of(event).filter(|flight| flight.sent != event)?;
        let incoming =
            Incoming::new(self.trace().received_payload(event)?, self.trace().codec(flight.message));
        Report::read(&incoming).map(|report| report.stamp)
    }

    /// The stamp that an event's node had before it.
    pub fn had(&self, event: EventId) -> Stamp {
        self.trace().previous(event).map(|it| self.events[it.index()].stamp).unwrap_or_default()
    }

    /// Whether it arrives with another stamp than it was sent with.
    pub fn is_altered(&self, flight: &Flight) -> bool {
        flight
            .received
            .and_then(|it| self.got(it))
            .is_some_and(|got| got != self.events[flight.sent.index()].stamp)
    }

    /// Whether an event's vector is not the one that follows from the arrows.
    pub fn has_wrong_vector(&self, event: EventId) -> bool {
        !self.causality.vector(event).starts_with(&self.events[event.index()].stamp.vector.map(u32::from))
    }

    /// The first such event.
    pub fn first_wrong_vector(&self) -> Option<EventId> {
        self.events.iter().map(|it| it.event).find(|&event| self.has_wrong_vector(event))
    }

    /// The firewall and the partitions.
    pub fn walls(&self) -> impl Iterator<Item = (Trouble, Partition)> {
        self.trace().spans().filter(|span| span.from < END).filter_map(|span| {
            let first = *span.nodes.iter().min()?;
            let (trouble, below) = match span.kind {
                SpanKind::Cut => (Trouble::Partition, first),
                _ => (Trouble::Firewall, NodeId(first.0.checked_sub(1)?)),
            };
            Some((trouble, Partition { below, from: span.from, until: span.to.unwrap_or(END).min(END) }))
        })
    }

    /// Until when Lyra's neighbours have its old address.
    pub fn stale_until(&self) -> Option<(NodeId, TrueTime)> {
        let entry = lightcone_faults::find("topology").filter(|entry| self.faults().contains(&entry.id))?;
        let dial =
            |id| Some(self.spec.dials().value(entry.id, entry.dials.iter().find(|dial| dial.id == id)?));
        Some((NodeId(dial("mover")? as u16 - 1), TrueTime(dial("ttl")?.unsigned_abs())))
    }

    /// What a message costs, in millionths of a euro.
    pub fn bill(&self, flight: &Flight) -> u64 {
        let fates = self.trace().fate(flight.message);
        fates.iter().filter(|fate| fate.unit == FateUnit::MicroEuros).map(|fate| fate.size).sum()
    }
}

fn flight(trace: &Trace, (message, copy): (MessageId, u16), sent: EventId, order: Order) -> Flight {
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
        (Trouble::BusySender, trace.at(sent).since(order.at)),
        (Trouble::Queue, queue),
        (Trouble::Size, size),
        (Trouble::Latency, latency),
        (Trouble::OldRadio, radio),
        (Trouble::BusyReceiver, processor),
    ];
    let cause = |fate: &FateEntry<'_>| match (fate.fault, fate.effect) {
        (_, "loss") => Trouble::Leak,
        ("topology", _) => Trouble::StaleAddress,
        ("administrator", _) => Trouble::Firewall,
        _ => Trouble::Partition,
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
        comes: arrival.map_or(leaves + size + latency + radio, |it| TrueTime(trace.at(it).0 - processor.0)),
        received: arrival.filter(|&event| trace.at(event) <= END),
        loss: fates.iter().find(|fate| fate.copy == copy && fate.outcome == Outcome::Lost).map(cause),
        // Several small messages at one instant also delay each other a little.
        delay: delays.into_iter().filter(|(_, by)| by.0 > 2 * NEGLIGIBLE.0).max_by_key(|(_, by)| *by),
    }
}
