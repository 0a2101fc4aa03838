//! Measures how long a protocol takes to do its job, and how many messages it needs.

use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Engine;

use super::{Protocol, checks};
use crate::scenes::{Evidence, RunSpec};

/// The cost of a run. Unlike the time at which the Lab stops the run, it can be compared with another run's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// A translated clause that describes the measured event, such as "the snapshot completes".
    pub milestone: &'static str,
    /// The time of that event.
    pub time: TrueTime,
    /// The node at which it happens.
    pub node: NodeId,
    /// The number of messages sent, without periodic ones and an attacker's. `None` if it would depend on when
    /// the run is stopped.
    pub messages: Option<usize>,
}

impl Protocol {
    /// Measures a run that has reached its [end](Self::end). Returns `None` if no event marks the completion of
    /// the protocol's job, or that event has not happened.
    pub fn cost(&self, run: &RunSpec, engine: &Engine) -> Option<Cost> {
        let trace = engine.trace();
        let (milestone, find) = self.properties.iter().find_map(|it| checks::milestone(&it.id))?;
        let event = find(&Evidence::new(engine, run, false))?;
        // Nodes may retransmit to an unreachable node for as long as the run lasts.
        let is_endless = self.is_endless || trace.spans().any(|it| it.to.is_none());
        let sends = trace.message_ids().filter_map(|it| trace.sent(it)).filter(|sent| {
            !engine.is_agent(trace.node(*sent)) && !self.background.contains(&trace.label_word(*sent))
        });
        let messages = (!is_endless).then(|| sends.count());
        Some(Cost { milestone, time: trace.at(event), node: trace.node(event), messages })
    }
}
