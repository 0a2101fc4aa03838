//! What a closure lends and takes along, found by its own steps.

use super::{Graph, Path, Stays, Step, Var, Way};
use crate::declarations::Declarations;
use crate::diagnostic::Spot;
use crate::flow::can_lend;
use crate::ir::{Ir, Lambda, Slot, Taking};

impl Lambda {
    /// The variable outside whose reference the body knows by this slot, if there is one.
    pub(in crate::flow) fn lent(&self, slot: usize) -> Option<usize> {
        let taken = self.taken.iter().find(|it| it.how == Taking::Lend && usize::from(it.inner) == slot)?;
        Some(usize::from(taken.outer))
    }
}

/// How a closure uses a place. The later ones include the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    Read,
    Change,
    Move,
}

/// The places that a closure's body uses. None is part of another, as in `rustc` (RFC 2229): `net.me` and `net` are one capture.
fn captures(mut inside: Graph<'_>, body: &Ir) -> Vec<(Path, Need)> {
    inside.body(body);
    let mut all: Vec<(Path, Need)> = Vec::new();
    for step in inside.blocks.iter().flat_map(|block| &block.steps) {
        let (path, mut need) = match step {
            Step::Copy(path, ..) => (path, Need::Read),
            Step::Set(path, ..) => (path, Need::Change),
            Step::Move(path, ..) => (path, Need::Move),
            Step::Lend(loan, _) if inside.loans[*loan].is_mutable => (&inside.loans[*loan].of, Need::Change),
            Step::Lend(loan, _) => (&inside.loans[*loan].of, Need::Read),
            _ => continue,
        };
        // Of a list the whole is captured.
        let way = path.way.iter().copied().take_while(|way| *way != Way::Item).collect();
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

/// The parts of variables that a closure's body names: each variable's slot, and the way up to the first reference.
pub(crate) fn named_fields(
    body: &Ir,
    slots: &[Slot],
    lambdas: &[Lambda],
    world: &Declarations,
) -> Vec<(usize, Vec<u16>)> {
    let part = |way: &Way| if let Way::Part(part) = way { Some(*part) } else { None };
    let all = captures(Graph::new(slots, lambdas, world), body);
    all.iter().map(|(path, _)| (path.root, path.way.iter().map_while(part).collect())).collect()
}

impl Graph<'_> {
    /// A closure lends what it names from outside, for as long as it is there.
    pub(super) fn closure(&mut self, id: u32, spot: Spot) -> Var {
        self.closures.push(id);
        let lambda = &self.lambdas[id as usize];
        let mut held = Vec::new();
        for taken in lambda.taken.iter().filter(|it| it.how != Taking::Lend) {
            let whole = [(Vec::new(), taken.how)];
            for (way, how) in if taken.fields.is_empty() { &whole[..] } else { &taken.fields } {
                let way = way.iter().copied().map(Way::Part).collect();
                let (path, into) = (Path { root: usize::from(taken.outer), way }, self.var());
                self.add(if *how == Taking::Move {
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
        for (path, _) in lent.extract_if(.., |(_, need)| *need == Need::Move) {
            let into = self.var();
            self.add(Step::Move(path, into, spot));
        }
        let is_kept = !lambda.gives.any(&mut |part| can_lend(part));
        for (path, need) in lent {
            let outer = lambda.lent(path.root);
            let path = Path { root: outer.unwrap_or(path.root), ..path };
            held.push(self.lend(path, need == Need::Change, false, spot));
            if let Some(loan) = self.loans.last_mut() {
                loan.is_kept = is_kept;
                loan.closure = Some(if outer.is_some() { Stays::No } else { Stays::Yes });
            }
        }
        let into = self.var();
        self.add(Step::Join(held, into));
        into
    }
}
