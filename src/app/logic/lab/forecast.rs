//! Predicts the number of turns in a run. A copy of the engine runs ahead, so the session's recording and
//! history are unaffected.

use std::sync::Arc;

use lightcone_engine::sim::Engine;

use crate::Model;
use crate::state::session::Revision;

/// Maximum number of events that the look-ahead engine simulates.
const MAX_EVENTS: usize = 50_000;

/// An incremental count of the turns in a run.
pub struct Forecast {
    revision: Revision,
    /// The look-ahead engine, or `None` once it has stopped.
    ahead: Option<Engine>,
    turns: u64,
    is_exact: bool,
}

impl Forecast {
    /// Starts counting the turns of the model's current run.
    pub fn of(model: &Model) -> Self {
        let (revision, engine) = (model.revision(), model.engine());
        if let Some(turns) = super::protocol::turns(model) {
            return Self { revision, ahead: None, turns, is_exact: true };
        }
        let ahead = Some(Engine::with_tape(Arc::clone(engine.setup()), engine.tape().clone(), false));
        Self { revision, ahead, turns: 0, is_exact: false }
    }

    /// Returns whether this forecast is for the model's current run.
    pub fn is_of(&self, model: &Model) -> bool {
        self.revision == model.revision()
    }

    /// Simulates one more turn. Returns whether more turns may follow.
    pub fn advance(&mut self) -> bool {
        let Some(engine) = &mut self.ahead else { return false };
        self.is_exact = engine.step().is_err();
        self.turns = engine.turns();
        if self.is_exact || engine.trace().len() >= MAX_EVENTS {
            self.ahead = None;
        }
        self.ahead.is_some()
    }

    /// Returns the number of turns counted so far, and whether the end of the run was reached.
    pub fn turns(&self) -> (u64, bool) {
        (self.turns, self.is_exact)
    }
}
