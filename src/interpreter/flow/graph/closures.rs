//! Determines what a closure borrows and moves by analysing its body.

use super::{BorrowsVariable, Graph, Path, Projection, Step, Var};
use crate::declarations::Declarations;
use crate::diagnostic::SourcePos;
use crate::flow::can_lend;
use crate::ir::{CaptureMode, Ir, Lambda, Slot};

impl Lambda {
    /// If `slot` is the closure's copy of a captured reference, returns the slot of the original variable.
    pub(in crate::flow) fn lent(&self, slot: usize) -> Option<usize> {
        let taken =
            self.taken.iter().find(|it| it.how == CaptureMode::Lend && usize::from(it.inner) == slot)?;
        Some(usize::from(taken.outer))
    }
}

/// How a closure uses a captured place, ordered from the weakest access to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CaptureAccess {
    Read,
    Change,
    Move,
}

/// Returns the places that a closure's body uses. Overlapping places are merged as in `rustc` (RFC 2229), so
/// `net.me` and `net` form one capture.
fn captures(mut inside: Graph<'_>, body: &Ir) -> Vec<(Path, CaptureAccess)> {
    inside.body(body);
    let mut all: Vec<(Path, CaptureAccess)> = Vec::new();
    for step in inside.blocks.iter().flat_map(|block| &block.steps) {
        let (path, mut need) = match step {
            Step::Copy(path, ..) => (path, CaptureAccess::Read),
            Step::Set(path, ..) => (path, CaptureAccess::Change),
            Step::Move(path, ..) => (path, CaptureAccess::Move),
            Step::Lend(loan, _) if inside.loans[*loan].is_mutable => {
                (&inside.loans[*loan].path, CaptureAccess::Change)
            }
            Step::Lend(loan, _) => (&inside.loans[*loan].path, CaptureAccess::Read),
            _ => continue,
        };
        // Indexing captures the whole list.
        let way = path.way.iter().copied().take_while(|way| *way != Projection::Item).collect();
        let mut path = Path { root: path.root, way };
        all.retain(|(other, known)| {
            let overlaps = other.root == path.root && other.way.iter().zip(&path.way).all(|(a, b)| a == b);
            if overlaps {
                path.way.truncate(other.way.len());
                need = need.max(*known);
            }
            !overlaps
        });
        all.push((path, need));
    }
    all
}

/// Returns the variables and fields that a closure's body uses, such as `a.b.c`. Each is given as
/// `(variable's stack slot, field indices)`. The list of fields stops at the first dereference.
pub(crate) fn named_fields(
    body: &Ir,
    slots: &[Slot],
    lambdas: &[Lambda],
    world: &Declarations,
) -> Vec<(usize, Vec<u16>)> {
    let part = |way: &Projection| if let Projection::Part(part) = way { Some(*part) } else { None };
    let all = captures(Graph::new(slots, lambdas, world), body);
    all.iter().map(|(path, _)| (path.root, path.way.iter().map_while(part).collect())).collect()
}

impl Graph<'_> {
    /// Adds the steps that create a closure. The resulting value holds its captured borrows for as long as it
    /// is live.
    pub(super) fn closure(&mut self, id: u32, spot: SourcePos) -> Var {
        self.closures.push(id);
        let lambda = &self.lambdas[id as usize];
        let mut held = Vec::new();
        for taken in lambda.taken.iter().filter(|it| it.how != CaptureMode::Lend) {
            let whole = [(Vec::new(), taken.how)];
            for (way, how) in if taken.fields.is_empty() { &whole[..] } else { &taken.fields } {
                let way = way.iter().copied().map(Projection::Part).collect();
                let (path, into) = (Path { root: usize::from(taken.outer), way }, self.var());
                self.add(if *how == CaptureMode::Move {
                    Step::Move(path, into, spot)
                } else {
                    Step::Copy(path, into, spot)
                });
                held.push(into);
            }
        }
        let mut lent = captures(Graph::new(self.slots, self.lambdas, self.world), &lambda.body);
        lent.retain(|(path, _)| {
            path.root < self.slots.len()
                && (!lambda.own.contains(&(path.root as u16)) || lambda.lent(path.root).is_some())
        });
        for (path, _) in lent.extract_if(.., |(_, need)| *need == CaptureAccess::Move) {
            let into = self.var();
            self.add(Step::Move(path, into, spot));
        }
        let is_kept = !lambda.gives.any(&mut |part| can_lend(part));
        for (path, need) in lent {
            let outer = lambda.lent(path.root);
            let path = Path { root: outer.unwrap_or(path.root), ..path };
            held.push(self.lend(path, need == CaptureAccess::Change, false, spot));
            if let Some(loan) = self.loans.last_mut() {
                loan.is_kept = is_kept;
                loan.closure = Some(if outer.is_some() { BorrowsVariable::No } else { BorrowsVariable::Yes });
            }
        }
        let into = self.var();
        self.add(Step::Join(held, into));
        into
    }
}
