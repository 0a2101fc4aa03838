//! The state of the rule panel.

use lightcone_engine::sim::Position;

use crate::state::session::Revision;

/// The state of the rule panel, as the user's actions have left it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Visibility {
    /// Closed, until the user steps or taps a dot in a wide window.
    #[default]
    Unused,
    /// Like `Open`, but hidden during a presentation, because the panel has opened by itself.
    Automatic,
    /// Open, except at the end of the run while no dot is selected.
    Open,
    /// Open, also at the end of this run, because the user asked for it there.
    OpenAtEnd(Revision),
    /// Closed by the user, so that it does not open by itself.
    Dismissed,
}

/// The state of the rule panel, which is kept when the run changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PanelState {
    pub(crate) visibility: Visibility,
    /// Whether the panel lists the whole protocol instead of explaining a step.
    pub(crate) lists_all: bool,
    /// Whether the panel is the editor, as long as an algorithm is open.
    pub(crate) is_editing: bool,
    /// Whether the window has space for the panel beside the diagram.
    pub(crate) is_wide: bool,
    /// Whether the run is being presented.
    pub(crate) is_presented: bool,
    /// The run and the position at which the user made the selection, or `None` if they have stepped since.
    pub(crate) selected_at: Option<(Revision, Position)>,
}
