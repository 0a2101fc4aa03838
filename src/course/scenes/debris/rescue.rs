//! Where the warning fails in a run, and which added messages get it through.

use lightcone_engine::base::{EventId, NodeId, TrueTime};

use super::plan::{Added, DRACO, IMPACT, Plan, VEGA, just_after};
use super::run::{Flight, Run};

/// Why a message does not save Draco.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Miss {
    /// Its sender did not have the warning.
    Uninformed,
    /// It goes away from Draco.
    Backwards,
    /// It is lost.
    Lost,
    /// It is not received before the impact.
    AfterImpact,
    /// Its receiver had the warning already.
    Known,
    /// It is received after the receiver's report has left.
    AfterReport,
}

impl Run {
    /// How many messages the learner may add: one for each fault, and at least one.
    pub fn allowance(&self) -> usize {
        (self.faults().len() + usize::from(self.plan.partition.is_some())).max(1)
    }

    /// The plan with a further message, which replaces the oldest beyond the allowance.
    pub fn plan_with(&self, added: Added) -> Plan {
        let mut plan = self.plan.clone();
        plan.messages.push(added);
        plan.messages.drain(..plan.messages.len().saturating_sub(self.allowance()));
        plan
    }

    /// The learner's newest message, unless its sender is busy until the end.
    pub fn newest(&self) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.added.is_some_and(|nth| nth + 1 == self.plan.messages.len()))
    }

    /// Whether it is a hop of the warning's way to Draco.
    pub fn carries(&self, flight: &Flight) -> bool {
        flight.is_warning
            && flight.received == self.hears(flight.to)
            && flight.received.is_some_and(|event| self.leads(event, self.meeting))
    }

    /// Whether Draco dodges, and would be hit without the learner's messages.
    pub fn is_rescued(&self) -> bool {
        self.is_saved() && !self.plan.messages.is_empty() && self.unaided().is_some_and(|run| !run.is_saved())
    }

    /// The fault from which one message rescues Draco by carrying the warning, if there is no other fault and no other message.
    pub fn rescued_from(&self) -> Option<&'static str> {
        let is_single = self.allowance() == 1 && self.plan.messages.len() == 1;
        self.faults()
            .pop()
            .filter(|_| is_single && self.newest().is_some_and(|it| self.carries(it)) && self.is_rescued())
    }

    fn unaided(&self) -> Option<Self> {
        self.with(&Plan { messages: Vec::new(), ..self.plan })
    }

    /// The timetable's report from a node towards Draco.
    fn report(&self, node: NodeId) -> Option<&Flight> {
        self.flights.iter().find(|it| it.from == node && it.to > node && it.added.is_none() && !it.is_photo)
    }

    /// What is wrong with a message's own hop, if anything.
    pub fn miss(&self, flight: &Flight) -> Option<Miss> {
        match flight.received.filter(|event| *event < self.meeting) {
            _ if flight.to < flight.from => Some(Miss::Backwards),
            _ if !flight.is_warning => Some(Miss::Uninformed),
            _ if self.hears(flight.to).is_some_and(|heard| heard < flight.sent) => Some(Miss::Known),
            _ if flight.loss.is_some() => Some(Miss::Lost),
            None => Some(Miss::AfterImpact),
            received if received != self.hears(flight.to) => Some(Miss::Known),
            Some(received) => {
                self.report(flight.to).filter(|it| it.sent < received).map(|_| Miss::AfterReport)
            }
        }
    }

    /// The hop that fails: the report of the last node that has the warning in time, or else the message that came too late for it.
    pub fn failure(&self) -> Option<(&Flight, Miss)> {
        let heard = |node: NodeId| self.hears(node).filter(|event| *event < self.meeting);
        let last: EventId = (VEGA.0..=DRACO.0).rev().map(NodeId).find_map(heard)?;
        let report = self.report(self.trace().node(last)).filter(|report| report.is_warning);
        let flight = report.or_else(|| self.flight_of(last))?;
        Some((flight, self.miss(flight)?))
    }

    /// Messages within the allowance that save Draco, in place of the learner's. It tries at most one a hop, so it may miss some.
    pub fn rescue(&self) -> Option<Plan> {
        self.unaided()?.rescue_from(VEGA)
    }

    fn rescue_from(&self, from: NodeId) -> Option<Plan> {
        if from == DRACO || self.is_saved() {
            return self.is_saved().then(|| self.plan.clone());
        }
        let (to, heard) = (NodeId(from.0 + 1), self.trace().at(self.hears(from)?));
        let without = self.rescue_from(to);
        if without.is_some() || self.plan.messages.len() >= self.allowance() {
            return without;
        }
        // A message is best sent at once, or as soon as an obstacle is gone.
        let instants = [
            Some(heard),
            self.report(from).map(|it| it.due),
            self.stale_until().map(|it| it.1),
            self.plan.partition.map(|it| it.until),
        ];
        let hears = |run: &Self| run.hears(to).map_or(TrueTime(u64::MAX), |event| run.trace().at(event));
        let instants = instants.into_iter().flatten().filter(|at| (heard..IMPACT).contains(at));
        let runs =
            instants.filter_map(|at| self.with(&self.plan_with(Added { at: just_after(at), from, to })));
        runs.min_by_key(hears).filter(|run| hears(run) < hears(self))?.rescue_from(to)
    }
}
