//! Finds the hop at which the debris warning fails, and the extra messages that would get it through.

use lightcone_engine::base::{EventId, NodeId, TrueTime};

use super::plan::{AddedMessage, DRACO, IMPACT, Plan, VEGA, just_after};
use super::run::{Flight, Run};

/// The reason why a message fails to bring the debris warning to Draco.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissReason {
    /// The sender did not yet have the warning.
    Uninformed,
    /// The message travels away from Draco, the satellite to be warned.
    Backwards,
    /// The message is lost.
    Lost,
    /// The message is not received before the debris hits.
    AfterImpact,
    /// The receiver already had the warning.
    Known,
    /// The warning arrives too late to be forwarded, because the receiver has already sent its scheduled
    /// message (report) to the next satellite.
    AfterReport,
}

impl Run {
    /// Returns how many messages the learner may add: one per enabled fault or partition, and at least one.
    pub fn allowance(&self) -> usize {
        (self.faults().len() + usize::from(self.plan.partition.is_some())).max(1)
    }

    /// Returns the plan with `added` appended, dropping the oldest messages if there are more than allowed.
    pub fn plan_with(&self, added: AddedMessage) -> Plan {
        let mut plan = self.plan.clone();
        plan.messages.push(added);
        plan.messages.drain(..plan.messages.len().saturating_sub(self.allowance()));
        plan
    }

    /// Returns the message that the learner added most recently. Returns `None` if the learner added none, or
    /// if that message was never sent because its sender stayed busy.
    pub fn newest(&self) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.added.is_some_and(|nth| nth + 1 == self.plan.messages.len()))
    }

    /// Returns whether `flight` is one of the hops by which the warning reaches Draco.
    pub fn carries(&self, flight: &Flight) -> bool {
        flight.is_warning
            && flight.received == self.first_warned(flight.to)
            && flight.received.is_some_and(|event| self.leads(event, self.meeting))
    }

    /// Returns whether Draco dodges the debris, and would have been hit without the learner's messages.
    pub fn is_rescued(&self) -> bool {
        self.is_saved() && !self.plan.messages.is_empty() && self.unaided().is_some_and(|run| !run.is_saved())
    }

    /// Returns the ID of the network fault that the learner worked around, if any. The run must have exactly
    /// one fault and one message added by the learner. That message must carry the debris warning and thereby
    /// save the satellite Draco.
    pub fn rescued_from(&self) -> Option<&'static str> {
        let is_single = self.allowance() == 1 && self.plan.messages.len() == 1;
        self.faults()
            .pop()
            .filter(|_| is_single && self.newest().is_some_and(|it| self.carries(it)) && self.is_rescued())
    }

    fn unaided(&self) -> Option<Self> {
        self.with(&Plan { messages: Vec::new(), ..self.plan })
    }

    /// Returns the regularly scheduled message (report) that `node` sends to its neighbour in the direction
    /// of Draco, the endangered satellite.
    fn report(&self, node: NodeId) -> Option<&Flight> {
        self.flights.iter().find(|it| it.from == node && it.to > node && it.added.is_none() && !it.is_photo)
    }

    /// Returns why the message `flight` does not bring the debris warning closer to the endangered satellite,
    /// or `None` if it does. Later hops are not considered.
    pub fn miss(&self, flight: &Flight) -> Option<MissReason> {
        match flight.received.filter(|event| *event < self.meeting) {
            _ if flight.to < flight.from => Some(MissReason::Backwards),
            _ if !flight.is_warning => Some(MissReason::Uninformed),
            _ if self.first_warned(flight.to).is_some_and(|heard| heard < flight.sent) => {
                Some(MissReason::Known)
            }
            _ if flight.loss.is_some() => Some(MissReason::Lost),
            None => Some(MissReason::AfterImpact),
            received if received != self.first_warned(flight.to) => Some(MissReason::Known),
            Some(received) => {
                self.report(flight.to).filter(|it| it.sent < received).map(|_| MissReason::AfterReport)
            }
        }
    }

    /// Returns the message that failed to relay the debris warning, and the reason. This is normally the
    /// scheduled message from the furthest satellite that was warned before the impact. If that message left
    /// before the warning arrived, the late incoming message is returned instead.
    pub fn failure(&self) -> Option<(&Flight, MissReason)> {
        let heard = |node: NodeId| self.first_warned(node).filter(|event| *event < self.meeting);
        let last: EventId = (VEGA.0..=DRACO.0).rev().map(NodeId).find_map(heard)?;
        let report = self.report(self.trace().node(last)).filter(|report| report.is_warning);
        let flight = report.or_else(|| self.flight_of(last))?;
        Some((flight, self.miss(flight)?))
    }

    /// Searches for extra messages that get the debris warning to the satellite Draco in time, within the
    /// allowed number of messages. Messages that the learner has added are ignored. The search adds at most
    /// one message per hop, so it may miss a solution.
    pub fn rescue(&self) -> Option<Plan> {
        self.unaided()?.rescue_from(VEGA)
    }

    fn rescue_from(&self, from: NodeId) -> Option<Plan> {
        if from == DRACO || self.is_saved() {
            return self.is_saved().then(|| self.plan.clone());
        }
        let (to, heard) = (NodeId(from.0 + 1), self.trace().at(self.first_warned(from)?));
        let without = self.rescue_from(to);
        if without.is_some() || self.plan.messages.len() >= self.allowance() {
            return without;
        }
        // The best time to send is either immediately, or as soon as an obstacle is gone.
        let instants = [
            Some(heard),
            self.report(from).map(|it| it.due),
            self.stale_until().map(|it| it.1),
            self.plan.partition.map(|it| it.until),
        ];
        let hears =
            |run: &Self| run.first_warned(to).map_or(TrueTime(u64::MAX), |event| run.trace().at(event));
        let instants = instants.into_iter().flatten().filter(|at| (heard..IMPACT).contains(at));
        let runs = instants
            .filter_map(|at| self.with(&self.plan_with(AddedMessage { at: just_after(at), from, to })));
        runs.min_by_key(hears).filter(|run| hears(run) < hears(self))?.rescue_from(to)
    }
}
