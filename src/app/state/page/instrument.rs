//! Which instrument is shown, and the positions of its handles.

use std::collections::BTreeMap;

use lightcone_diagram::Hit;
use lightcone_diagram::instruments::InstrumentSpec;

/// The UI state of the displayed instrument: a specialised view, such as of replicated logs or queues.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct InstrumentState {
    /// The selected specialised view (instrument), with the name of the scene or log that was open at the
    /// time. The selection applies only while that name matches.
    pub(crate) chosen: Option<(InstrumentSpec, String)>,
    /// Whether the learner explicitly chose to see only the space-time diagram.
    pub(crate) has_chosen_lanes: bool,
    pub(crate) positions: BTreeMap<String, i64>,
    pub(crate) pointed: Option<Hit>,
}
