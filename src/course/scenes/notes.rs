//! The Lab's notes on a run, which travel with it but have no effect on its simulation.

use std::sync::Arc;

use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Settings, Tape};
use serde::{Deserialize, Serialize};

use super::RunSpec;

/// The data with which the Lab carries the user's work into a changed run. The Lab encodes each part, and links store them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[doc(hidden)]
pub struct Notes {
    /// The actions and disks that the run has no place for. Empty if there are none.
    pub inactive: Vec<u8>,
    /// The run in which the user last edited the actions. Empty if that is this run.
    pub origin: Vec<u8>,
    /// The former values of the dials that changes have altered as a side effect. Empty if there are none.
    pub displaced: Vec<u8>,
}

/// Notes, and the inputs of the run that they were written for.
#[derive(Debug)]
pub(super) struct NotedRun(Notes, Seed, Settings, Tape);

impl RunSpec {
    /// Returns the run's notes. They lapse when its seed, its settings or its tape change.
    #[doc(hidden)]
    pub fn notes(&self) -> Option<&Notes> {
        let NotedRun(notes, seed, settings, tape) = self.noted.as_deref()?;
        (*seed == self.seed && settings == self.settings() && *tape == self.tape).then_some(notes)
    }

    /// Returns [`Notes::inactive`], which is empty without notes.
    #[doc(hidden)]
    pub fn inactive(&self) -> &[u8] {
        self.notes().map_or(&[], |notes| &notes.inactive)
    }

    /// Replaces the run's notes. Call this once its other inputs are in place.
    #[doc(hidden)]
    pub fn set_notes(&mut self, notes: Notes) {
        self.noted = (notes != Notes::default())
            .then(|| Arc::new(NotedRun(notes, self.seed, self.settings().clone(), self.tape.clone())));
    }
}
