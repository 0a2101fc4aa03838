//! Removes unnecessary moves from a failing run that was not found by breadth-first search.

use super::{Choice, Games, Item, Position, Timing, link};
use crate::board::MoveKind;

/// The maximum total number of moves replayed while shortening a failing run.
const MAX_MOVES: usize = 50_000;

/// A description of a move that stays valid when earlier moves are removed.
#[derive(Clone, Copy)]
struct Step {
    kind: MoveKind,
    node: usize,
    /// The message or timer that the move acts on, or `None` for a restart.
    item: Option<Item>,
}

impl Games {
    /// Returns a subsequence of the failing moves in `way` that still leads to a failure. `start` must
    /// include due times.
    pub(crate) fn shortened(&self, start: &Position, way: &[Choice]) -> Vec<Choice> {
        let (mut best, mut position) = (Vec::new(), start.clone());
        for &choice in way {
            best.push((self.step(&position, choice), choice));
            position = self.next(&position, choice);
        }
        let mut moves = 0;
        let mut leave_out = |best: &mut Vec<(Step, Choice)>, is_left_out: &dyn Fn(usize) -> bool| {
            if moves < MAX_MOVES {
                moves += best.len();
                let steps = best.iter().map(|(step, _)| *step).enumerate();
                let kept = steps.filter(|(nth, _)| !is_left_out(*nth)).map(|(_, step)| step);
                if let Some(shorter) = self.replay_until_failure(start, kept) {
                    *best = shorter;
                }
            }
        };
        // A series of timeouts repeats the same kind of move at one node, so first try keeping only the first
        // and last few of those.
        for kind in (0..self.nodes()).flat_map(|node| [(MoveKind::Deliver, node), (MoveKind::Ring, node)]) {
            for kept in 0..3 {
                let is_such = |step: Step| (step.kind, step.node) == kind;
                let all = Vec::from_iter((0..best.len()).filter(|nth| is_such(best[*nth].0)));
                if all.len() > 2 * kept {
                    leave_out(&mut best, &|nth| all[kept..all.len() - kept].binary_search(&nth).is_ok());
                }
            }
        }
        for single in (0..best.len()).rev() {
            leave_out(&mut best, &|nth| nth == single);
        }
        best.into_iter().map(|(_, choice)| choice).collect()
    }

    fn step(&self, position: &Position, (kind, index): Choice) -> Step {
        let (node, item) = match kind {
            MoveKind::Ring => (position.timers[index].node, Some(Item::of(position.timers[index]))),
            MoveKind::Restart | MoveKind::Script => (index, None),
            MoveKind::Deliver | MoveKind::Lose | MoveKind::Copy => {
                let message = position.indices[index];
                (link(message, &self.orders.tables.borrow()).1.index(), Some(Item::Message(message)))
            }
        };
        Step { kind, node, item }
    }

    /// Replays `steps`, skipping illegal ones, and returns those played up to the first failure. Returns
    /// `None` if nothing fails.
    fn replay_until_failure(
        &self,
        start: &Position,
        steps: impl Iterator<Item = Step>,
    ) -> Option<Vec<(Step, Choice)>> {
        let (mut position, mut made, mut offered) = (start.clone(), Vec::new(), Vec::new());
        for step in steps {
            let place = step.item.map_or(Some(step.node), |item| Some(self.choice_of(&position, item)?.1));
            offered.clear();
            self.choices(&position, Timing::Exact, &mut offered);
            let Some(choice) = place.map(|it| (step.kind, it)).filter(|it| offered.contains(it)) else {
                continue;
            };
            position = self.next(&position, choice);
            made.push((step, choice));
            if self.is_broken(&position) {
                return Some(made);
            }
        }
        None
    }
}
