//! The recorded effect of the user's last change, and the runs with which it is compared.

use std::cell::RefCell;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Position;

use super::ending::Ending;
use crate::state::session::Revision;

/// The effect of the user's last change, shown for as long as the resulting run is on screen.
pub(crate) struct Effect {
    pub(crate) run: RunSpec,
    pub(crate) says: String,
    /// A sentence for each of the user's actions that the change removed.
    pub(crate) missing: Vec<String>,
    /// The number of recorded actions that must have happened for `says` to be true.
    pub(crate) actions: usize,
    /// The ID of the fault that the change enabled or adjusted.
    pub(crate) fault: Option<&'static str>,
    /// Whether the change was to a switch or a setting, rather than an action or an undo.
    pub(crate) is_rerun: bool,
    /// The ID of the fault whose switch or dial was changed, even if the fault is now disabled.
    pub(crate) subject: Option<&'static str>,
    /// The position at which the old and new runs were compared, and a description of the result.
    pub(crate) compared: Option<(Position, String)>,
    /// The ids of the claims whose verdicts changed.
    pub(crate) claims: Vec<&'static str>,
}

/// The endings of the variants of the run that was described last.
#[derive(Default)]
pub(crate) struct Baselines(pub(crate) RefCell<Vec<(Revision, Variant, Ending)>>);

/// A choice of the user's changes. Every variant keeps the protocol's settings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Variant {
    /// The run on screen.
    All,
    /// Everything but this fault.
    Without(&'static str),
    /// Everything but the defence against this fault.
    Undefended(&'static str),
    /// This fault, without the other faults and the user's actions.
    Only(&'static str),
    /// All the faults, without the user's actions.
    NoActions,
}
