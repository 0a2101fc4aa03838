//! How many turns a run will have. A copy of it runs ahead, so that the session's recording and history stay as they are.

use std::sync::Arc;

use lightcone_engine::sim::{Engine, Setup, Tape};

use crate::Model;

/// The copy stops after so many events.
const MAX_EVENTS: usize = 50_000;

/// The count of one run's turns.
pub struct Forecast {
    setup: Arc<Setup>,
    tape: Tape,
    /// The copy, until it stops.
    ahead: Option<Engine>,
    turns: u64,
    is_exact: bool,
}

impl Forecast {
    /// Begins to count the model's run.
    pub fn of(model: &Model) -> Self {
        let (setup, tape) = (Arc::clone(model.engine().setup()), model.engine().tape().clone());
        let ahead = Some(Engine::with_tape(Arc::clone(&setup), tape.clone(), false));
        Self { setup, tape, ahead, turns: 0, is_exact: false }
    }

    /// Whether the model still has the run that is counted.
    pub fn is_of(&self, model: &Model) -> bool {
        Arc::ptr_eq(&self.setup, model.engine().setup()) && self.tape == *model.engine().tape()
    }

    /// Counts one more turn. Returns whether there may be others.
    pub fn advance(&mut self) -> bool {
        let Some(engine) = &mut self.ahead else { return false };
        self.is_exact = engine.step().is_err();
        self.turns = engine.turns();
        if self.is_exact || engine.trace().len() >= MAX_EVENTS {
            self.ahead = None;
        }
        self.ahead.is_some()
    }

    /// The turns that were counted, and whether the run ends there.
    pub fn turns(&self) -> (u64, bool) {
        (self.turns, self.is_exact)
    }
}
