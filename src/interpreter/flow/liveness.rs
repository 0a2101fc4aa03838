//! Liveness analysis. A loan can cause a conflict only while a variable that holds it is live.

use std::collections::BTreeSet;

use super::Flow;
use super::graph::{Projection, Step, Var};

impl Flow<'_, '_> {
    /// Returns the variables that are live at the start of each block.
    pub(super) fn live(&self) -> Vec<BTreeSet<Var>> {
        let blocks = &self.graph.blocks;
        let mut live: Vec<BTreeSet<Var>> = vec![BTreeSet::new(); blocks.len()];
        let mut is_changed = true;
        while is_changed {
            is_changed = false;
            for block in (0..blocks.len()).rev() {
                let mut needed: BTreeSet<Var> =
                    blocks[block].next.iter().flat_map(|next| live[*next].iter().copied()).collect();
                for step in blocks[block].steps.iter().rev() {
                    self.before(&mut needed, step);
                }
                if needed.len() != live[block].len() {
                    live[block] = needed;
                    is_changed = true;
                }
            }
        }
        live
    }

    /// Returns the variables that are live after each step of a block.
    pub(super) fn live_after(&self, block: usize, live: &[BTreeSet<Var>]) -> Vec<BTreeSet<Var>> {
        let block = &self.graph.blocks[block];
        let mut needed: BTreeSet<Var> =
            block.next.iter().flat_map(|next| live[*next].iter().copied()).collect();
        let mut after = Vec::with_capacity(block.steps.len());
        for step in block.steps.iter().rev() {
            after.push(needed.clone());
            self.before(&mut needed, step);
        }
        after.reverse();
        after
    }

    /// Updates `needed` from the variables live after a step to those live before it.
    fn before(&self, needed: &mut BTreeSet<Var>, step: &Step) {
        match step {
            Step::Copy(path, into, _) | Step::Move(path, into, _) => {
                needed.remove(into);
                needed.insert(path.root);
            }
            Step::Lend(loan, into) => {
                needed.remove(into);
                needed.insert(self.graph.loans[*loan].path.root);
            }
            Step::Set(path, value, _) => {
                if path.way.is_empty() {
                    needed.remove(&path.root);
                } else if path.way.contains(&Projection::Deref) {
                    needed.insert(path.root);
                }
                needed.insert(*value);
            }
            Step::Join(from, into) | Step::Build(from, into) => {
                needed.remove(into);
                needed.extend(from);
            }
            Step::Call { args, into, .. } => {
                needed.remove(into);
                needed.extend(args);
            }
            Step::Put(list, values, _) => {
                needed.insert(*list);
                needed.extend(values);
            }
            Step::Use(var) | Step::Return(var) => {
                needed.insert(*var);
            }
            Step::End(_) => {}
        }
    }
}
