//! How a protocol's run ends, for comparison with the other runs of that protocol.

use lightcone_course::protocols::{Cost, Property, Protocol};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::base::{EventId, Sort, TrueTime};
use lightcone_engine::sim::{Engine, EventKind, Trace};

/// The outcome and cost of a protocol's run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Ending {
    /// The properties that do not hold. The harmful violations come first, and then the blocked ones.
    unmet: Vec<Property>,
    pub cost: Option<Cost>,
    /// The time at which the Lab stops the run.
    pub time: TrueTime,
    /// The number of messages sent, not counting an attacker's.
    pub messages: usize,
    /// The labels of the decisions that the nodes made, without their numbers.
    decisions: Vec<String>,
}

impl Ending {
    /// Describes a run of `protocol` that has reached its end, at `time`.
    pub(crate) fn of(protocol: &Protocol, run: &RunSpec, engine: &Engine, time: TrueTime) -> Self {
        let trace = engine.trace();
        let mut unmet = protocol.properties(run, engine, true);
        unmet.retain(|it| it.verdict != Verdict::Holds);
        unmet.order_by_key(|it| (!it.is_harmful(), !it.is_blocked));
        let genuine = trace.message_ids().filter(|it| trace.sender(*it).index() < engine.setup().nodes.len());
        let decisions = decisions(trace).map(|event| trace.label_word(event).to_owned()).collect();
        Self { unmet, cost: protocol.cost(run, engine), time, messages: genuine.count(), decisions }
    }

    /// Returns whether every property holds.
    pub(crate) const fn is_success(&self) -> bool {
        self.unmet.is_empty()
    }

    /// Returns whether the protocol has finished its job, rightly or wrongly.
    pub(crate) fn is_complete(&self) -> bool {
        self.unmet.iter().all(Property::is_violated)
    }

    /// Returns the first decision in `trace`, which is another run's, that no node makes in this run.
    pub(crate) fn other_decision(&self, trace: &Trace) -> Option<EventId> {
        decisions(trace).find(|event| self.decisions.iter().all(|it| it != trace.label_word(*event)))
    }

    /// Returns whether the property with the given ID holds.
    pub(crate) fn holds(&self, id: &str) -> bool {
        self.unmet.iter().all(|it| it.id != id)
    }

    /// Iterates over the harmful violations, the blocked properties and the harmless violations, in that order.
    pub(crate) fn failures(&self) -> impl Iterator<Item = &Property> {
        self.unmet.iter().filter(|it| it.verdict != Verdict::Undecided)
    }

    /// Returns whether `property`, which has failed in another run, fails in the same way in this one.
    pub(crate) fn shares(&self, property: &Property) -> bool {
        self.failures().any(|it| (it.id.clone(), it.is_blocked) == (property.id.clone(), property.is_blocked))
    }

    /// Returns the first failure that `other` does not share.
    pub(crate) fn new_failure(&self, other: &Self) -> Option<&Property> {
        self.failures().find(|it| !other.shares(it))
    }
}

/// Iterates over the events at which a node makes an irrevocable decision.
fn decisions(trace: &Trace) -> impl Iterator<Item = EventId> {
    trace.events().filter(|event| trace.kind(*event) == EventKind::Decide)
}
