//! The earlier and undone views, for undo and redo.

use lightcone_engine::base::NodeId;

use super::{Selection, View};

/// Maximum number of views in the undo history.
const MAX_KEPT: usize = 100;

/// The undo and redo stacks of view changes.
#[derive(Clone, Debug, Default)]
pub(crate) struct ViewHistory {
    back: Vec<View>,
    forth: Vec<View>,
    /// The node whose lane or cut position was dragged last. Consecutive drags for the same node are merged
    /// into one undo step.
    dragged: Option<NodeId>,
}

impl ViewHistory {
    /// Returns whether undo is possible, and whether redo is possible.
    pub(crate) fn can_undo_and_redo(&self) -> (bool, bool) {
        (!self.back.is_empty(), !self.forth.is_empty())
    }

    /// Returns the view before `now` if `is_back`, or else the one after it. The opposite step then returns `now`.
    pub(crate) fn step(&mut self, is_back: bool, now: &View) -> Option<View> {
        self.dragged = None;
        let (from, to) =
            if is_back { (&mut self.back, &mut self.forth) } else { (&mut self.forth, &mut self.back) };
        let view = from.pop()?;
        to.push(now.clone());
        Some(view)
    }

    /// Pushes `before` onto the undo stack if it differs from `now`. Selection changes are ignored, since
    /// they have their own navigation. Consecutive changes with the same `dragged` node share one entry.
    pub(crate) fn keep(&mut self, before: View, now: &View, dragged: Option<NodeId>) {
        if without_selection(&before) == without_selection(now) {
            return;
        }
        self.forth.clear();
        if dragged.is_some() && dragged == self.dragged {
            return;
        }
        self.dragged = dragged;
        self.back.push(before);
        if self.back.len() > MAX_KEPT {
            self.back.remove(0);
        }
    }
}

fn without_selection(view: &View) -> View {
    View { selection: Selection::Nothing, second: None, ..view.clone() }
}
