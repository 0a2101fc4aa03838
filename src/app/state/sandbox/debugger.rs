//! The debugger's state: whether it is open, and its current turn.

pub(crate) mod recorded;

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::Position;

use self::recorded::RecordedRun;
use crate::Selection;

/// The state of the debugger.
#[derive(Default)]
pub(crate) struct Debugger {
    pub(crate) is_open: bool,
    /// The cached turns of the run, computed on first use and whenever the run changes.
    pub(crate) recorded: RefCell<Option<Arc<RecordedRun>>>,
    pub(crate) cursor: Option<Cursor>,
}

/// The debugger's current turn (a handler call, crash or failed check).
///
/// It cannot be derived from the selected event. A node's start-up may produce no event, and the two program
/// instances of a Byzantine node share one event.
pub(crate) struct Cursor {
    pub(crate) run: Arc<RecordedRun>,
    pub(crate) turn: usize,
    pub(crate) selection: Selection,
    pub(crate) position: Position,
    pub(crate) home: ReturnPoint,
}

/// The position in the run before the debugger's first step, which is restored on closing.
#[derive(Clone, Copy)]
pub(crate) struct ReturnPoint {
    pub(crate) position: Position,
    pub(crate) instant: TrueTime,
    pub(crate) is_over: bool,
}
