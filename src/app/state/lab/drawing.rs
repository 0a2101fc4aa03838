//! The open drawing's plan, and the run that illustrates a question of its review.

use std::sync::Arc;

use lightcone_course::scenes::drawing::{self, Comparison, Plan};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Settings, Tape};

use crate::{Model, Selection};

/// A run with one fault.
#[derive(Debug, PartialEq)]
pub(crate) struct Illustration {
    /// The plan on which the run was confirmed.
    pub plan: Arc<Plan>,
    pub settings: Settings,
    pub tape: Tape,
    /// The run's fault and assumption.
    pub text: String,
    /// The headline of the finished run.
    pub outcome: String,
    /// The message that suffers the fault, or the crash.
    pub subject: Selection,
    /// The event that shows the outcome, or else the fault.
    pub event: EventId,
}

impl Illustration {
    /// Returns whether `plan` has this run too.
    pub(crate) fn fits(&self, plan: &Arc<Plan>) -> bool {
        run_alike(&self.plan, plan)
    }
}

/// Returns whether two imported plans differ at most in answers that change no run.
pub(crate) fn run_alike(one: &Arc<Plan>, other: &Arc<Plan>) -> bool {
    let Some((first, second)) = one.sequence().zip(other.sequence()) else { return false };
    Arc::ptr_eq(one, other)
        || one.lanes == other.lanes
            && one.steps == other.steps
            && first.lines == second.lines
            && first.switches == second.switches
            && first.processes() == second.processes()
}

/// Returns the drawing that is open in the Lab, if any.
pub fn current(model: &Model) -> Option<&Arc<Plan>> {
    if model.log.is_some() { None } else { crate::state::lab::protocol::current(model)?.run.spec.drawing() }
}

/// Compares the run up to the moment on screen with the open drawing, if any.
pub(crate) fn comparison(model: &Model) -> Option<Comparison<'_>> {
    current(model).map(|_| drawing::compare_trace(model.session.spec(), model.engine().trace()))
}
