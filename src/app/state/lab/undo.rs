//! The Lab's undo stack.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::Position;

/// How a change of the run is undone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ChangeKind {
    /// An ordinary change, which is one undo step.
    Edit,
    /// A further value for the setting or delay that was changed last. A drag's values share one undo step.
    Adjustment,
    /// A change that returns to the start of the run. Undoing it also restores the position.
    Restart,
}

/// The changes that *Undo* can revert.
#[derive(Default)]
pub(crate) struct UndoStack {
    /// The entries, oldest first.
    pub(crate) entries: Vec<UndoEntry>,
    /// Whether a drag is the source of the message that is being applied.
    pub(crate) is_dragging: bool,
    /// Whether the newest entry also covers an adjustment that follows.
    pub(crate) is_open: bool,
    /// The move that has prepared the next change, if there was one. *Undo* reverts it together with the change.
    pub(crate) detour: Option<Detour>,
}

/// A move to a protocol's last action, without which a change would drop the later actions.
pub(crate) struct Detour {
    /// The position at which the user made the change.
    pub(crate) from: Position,
    /// The displayed time at that position.
    pub(crate) instant: TrueTime,
    pub(crate) to: Position,
}

/// The run and its position before a change.
pub(crate) struct UndoEntry {
    /// The ID of the lesson in which the change can be undone. Empty for a protocol or a drawing.
    pub(crate) lesson: String,
    pub(crate) run: RunSpec,
    pub(crate) position: Position,
    /// The displayed time, or `None` if the run was at its end.
    pub(crate) instant: Option<TrueTime>,
    pub(crate) kind: ChangeKind,
    /// The run's title, or `None` if the change kept it. A title that the user types later then stays.
    pub(crate) title: Option<String>,
}

impl UndoStack {
    pub(crate) fn clear(&mut self) {
        self.entries.clear();
        self.is_open = false;
    }

    /// Makes the next change a new undo step, unless the message that is being applied comes from a drag.
    pub(crate) fn close_step(&mut self) {
        self.is_open &= self.is_dragging;
    }
}
