//! Runs the script's monitor, and records an event when the monitor halts the run.

use std::sync::Arc;

use super::super::monitor::{Halt, Observed};
use super::super::node::NodeStatus;
use super::super::trace::{EndFailure, EventKind, NewEvent};
use super::{Ended, Engine};
use crate::base::{EventId, NodeId};

impl Engine {
    /// Returns the event at which the invariant checker (monitor) halted the run, and the reason. Returns
    /// `None` if it has not halted the run.
    #[doc(hidden)]
    pub fn halt(&self) -> Option<(EventId, &Halt)> {
        self.state.halt.as_ref().map(|(event, halt)| (*event, &**halt))
    }

    /// Returns the counter that the invariant checker (monitor) keeps for its own use between checks: see
    /// [`Observed::spent`].
    #[doc(hidden)]
    pub fn monitored(&self) -> u64 {
        self.state.monitored
    }

    /// Returns the monitor's [memory](Observed::memory), if it is a `T`.
    #[doc(hidden)]
    pub fn monitor_memory<T: 'static>(&self) -> Option<&T> {
        self.state.monitor_memory.as_ref()?.downcast_ref()
    }

    /// Checks the scene's global invariants after `node` has run a handler or crashed, and halts the run if
    /// the checker (monitor) says so.
    #[inline]
    pub(super) fn monitor(&mut self, node: NodeId) {
        if self.setup.script.monitor.is_some()
            && let Some(halt) = self.ask_monitor(Some(node))
        {
            self.halt_after(node, halt);
        }
    }

    #[cold]
    fn halt_after(&mut self, node: NodeId, halt: Halt) {
        let run = self.observed(Some(node));
        let blamed = self.setup.script.monitor.as_ref().and_then(|monitor| monitor.0.blamed(&run));
        let event = EventId(self.trace.len() as u32);
        self.record_halt(blamed.unwrap_or(node), halt);
        if blamed.is_some_and(|blamed| blamed != node) {
            self.trace.end_failure = Some(EndFailure { event, hashed_at: node, is_of_all: false });
        }
    }

    /// Checks the final state with the invariant checker (monitor), and returns `Err(ended)` to end the run.
    /// If the check fails, records the failure as one more step and returns `Ok(false)` instead.
    #[cold]
    pub(super) fn come_to_end(&mut self, ended: Ended) -> Result<bool, Ended> {
        let halt = self.ask_monitor(None).ok_or(ended)?;
        let up = self.state.nodes.iter().position(|node| node.status == NodeStatus::Up);
        let first_up = NodeId(up.unwrap_or(0) as u16);
        let run = self.observed(None);
        let culprit = self.setup.script.monitor.as_ref().and_then(|monitor| monitor.0.culprit(&run));
        self.begin_turn();
        let event = EventId(self.trace.len() as u32);
        self.record_halt(culprit.unwrap_or(first_up), halt);
        self.trace.end_failure =
            Some(EndFailure { event, hashed_at: first_up, is_of_all: culprit.is_none() });
        Ok(false)
    }

    #[inline(never)]
    fn ask_monitor(&mut self, node: Option<NodeId>) -> Option<Halt> {
        let monitor = self.setup.script.monitor.as_ref().filter(|_| self.state.halt.is_none())?;
        let memory = self.state.monitor_memory.take();
        let mut run = Observed { memory, ..self.observed(node) };
        let halt = monitor.0.check(&mut run);
        let Observed { spent, memory, cues, acts, is_finished, .. } = run;
        self.state.monitor_memory = memory;
        self.scratch.published.clear();
        // The final check can be repeated any number of times, so it must not change the state.
        if node.is_some() {
            self.state.monitored = spent;
            if is_finished {
                self.state.horizon = self.state.now;
            }
            for (node, order) in &cues {
                self.cue(*node, order);
            }
            for act in acts.iter().filter(|_| halt.is_none()) {
                // Ignore errors: the monitor may try to heal a link that the user has already healed.
                let _ = self.execute(act, "script");
            }
        }
        halt
    }

    fn observed(&self, node: Option<NodeId>) -> Observed<'_> {
        Observed {
            node,
            events: self.trace.len(),
            spent: self.state.monitored,
            memory: None,
            published: &self.scratch.published,
            cues: Vec::new(),
            trace: &self.trace,
            actions: self.tape.actions().get(..self.state.actions).unwrap_or_default(),
            acts: Vec::new(),
            is_finished: false,
            now: self.state.now,
            nodes: &self.state.nodes,
        }
    }

    #[cold]
    fn record_halt(&mut self, node: NodeId, halt: Halt) {
        let (event, at, word) =
            (EventId(self.trace.len() as u32), self.state.now, &halt.label.clone().into());
        self.trace.event(NewEvent { kind: EventKind::Local, node, at, message: None, word, number: None });
        self.state.halt = Some((event, Arc::new(halt)));
    }
}
