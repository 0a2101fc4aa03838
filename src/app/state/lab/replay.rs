//! Repeats a protocol's run to learn which branches its handlers took.

use std::sync::Arc;

use lightcone_course::protocols::{self, rules::Rules};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Engine, HandlerRecord, Trace};

/// The handler calls of a protocol's whole run.
pub struct Replay {
    /// The protocol's rules.
    pub rules: &'static Rules,
    /// The run.
    pub run: RunSpec,
    /// The run's trace.
    pub trace: Arc<Trace>,
    /// The calls, in order.
    pub calls: Vec<HandlerRecord>,
}

impl Replay {
    /// Repeats `run` as far as `trace` goes. Returns `None` if the result differs, as it can if a link carries a
    /// former version of the program.
    pub fn of(rules: &'static Rules, run: RunSpec, trace: Arc<Trace>) -> Option<Self> {
        // Only compiled programs record their rules.
        let setup = protocols::on_compiled_scene(&run).as_ref().unwrap_or(&run).setup();
        let mut engine = Engine::explaining(Arc::new(setup), run.tape.clone());
        while engine.trace().turns() < trace.turns() && engine.step().is_ok() {}
        // Actions can follow the last turn.
        while engine.trace().hash() != trace.hash() {
            if engine.follow_tape() != Ok(true) {
                return None;
            }
        }
        Some(Self { rules, run, trace, calls: engine.take_handler_records() })
    }

    /// Returns the index of the call that `event` belongs to, if any.
    pub(crate) fn call_of(&self, event: EventId) -> Option<usize> {
        let index = self.calls.partition_point(|call| call.events.end <= event.index());
        let call = self.calls.get(index)?;
        (call.events.contains(&event.index()) && call.node == self.trace.node(event)).then_some(index)
    }
}
