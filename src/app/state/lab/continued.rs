//! The run and view that the Lab has inherited.

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::shop::Order;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Position;

/// The run and view that were on screen when the user switched to the Lab.
pub(crate) struct Continued {
    pub(crate) run: RunSpec,
    pub(crate) position: Position,
    pub(crate) frame: Option<(TrueTime, TrueTime)>,
    pub(crate) origin: Origin,
}

pub(crate) enum Origin {
    /// The user came from a lesson step, given as `(lesson ID, step index)`. `chosen` lists the nodes
    /// selected for display, and `drawn` those of them that the step's diagram showed.
    Step { step: (&'static str, usize), chosen: Vec<NodeId>, drawn: Vec<NodeId> },
    /// The user came from the shop simulation. Holds the selected customer order and a sentence that explains
    /// its outcome.
    Order(Box<Order>, String),
}
