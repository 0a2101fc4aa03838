//! The borrow checker's control-flow graph: basic blocks of simple steps that copy, move, borrow and assign
//! values.

mod closures;
mod places;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::declarations::Declarations;
use crate::diagnostic::SourcePos;
use crate::ir::{BorrowKind, Ir, Label, Lambda, PlaceExpr, Slot};
use crate::types::Ty;
pub(crate) use closures::named_fields;

/// A variable's slot index, or the index of an intermediate value, numbered after all slots.
pub(super) type Var = usize;

/// Collection methods that store their arguments.
const PUTS: [&str; 6] = ["push", "push_back", "push_front", "insert", "extend", "append"];

/// Methods that borrow a collection mutably but do not store their arguments.
const LOOKUPS: [&str; 4] = ["get_mut", "range_mut", "remove", "split_off"];

/// A memory location: a root variable and a sequence of field accesses, indexings and dereferences.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Path {
    pub(super) root: Var,
    pub(super) way: Vec<Projection>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Projection {
    Part(u16),
    /// An unspecified element of a list.
    Item,
    Deref,
}

impl Path {
    fn then(mut self, way: Projection) -> Self {
        self.way.push(way);
        self
    }
}

/// A borrow of a place.
#[derive(Clone, Debug)]
pub(super) struct Loan {
    pub(super) path: Path,
    pub(super) is_mutable: bool,
    /// Whether this is a two-phase borrow, which becomes mutable only after the call's other arguments are
    /// evaluated.
    pub(super) is_two_phase: bool,
    /// Whether the borrow stays inside the closure that captured it. This is the case if the closure's return
    /// type cannot hold references.
    pub(super) is_kept: bool,
    /// How a closure captured this borrow, or `None` if none did. `Yes` means that the closure borrows the
    /// variable itself. `No` means that it has its own copy of the reference that the variable holds.
    pub(super) closure: Option<BorrowsVariable>,
    pub(super) at: SourcePos,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BorrowsVariable {
    Yes,
    No,
}

#[derive(Clone, Debug)]
pub(super) enum Step {
    /// Copies the value at a place into a variable.
    Copy(Path, Var, SourcePos),
    Move(Path, Var, SourcePos),
    /// Takes a reference, as in `v = &x`. Holds the borrow's index in `Graph::loans` and the destination
    /// variable.
    Lend(usize, Var),
    /// Assigns a variable's value to a place.
    Set(Path, Var, SourcePos),
    /// Merges values: the destination (second field) may contain any borrow that one of the sources (first
    /// field) contains.
    Join(Vec<Var>, Var),
    /// Builds a tuple, struct or list from the parts (first field) in the destination (second field). The
    /// result contains the borrows of all parts, without tracking which part has which.
    Build(Vec<Var>, Var),
    /// A function call, whose result may hold the loans of some arguments.
    Call {
        args: Vec<Var>,
        /// The arguments that the result may borrow from.
        holds: Vec<Var>,
        /// The arguments whose borrows may be stored in the receiver, as by `push`.
        stored_args: Vec<Var>,
        into: Var,
        what: ReturnBorrows,
        /// The receiver's two-phase loan, if any, which becomes mutable at this call.
        begins: Option<usize>,
    },
    /// Stores values in a collection, as in `list.push(x)`. Holds the variable that refers to the collection,
    /// and then the values.
    Put(Var, Vec<Var>, SourcePos),
    Use(Var),
    /// Returns the variable's value from the function.
    Return(Var),
    /// Ends the scope of the variables in these slots.
    End(Range<u16>),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Block {
    pub(super) steps: Vec<Step>,
    pub(super) next: Vec<usize>,
}

pub(super) struct Graph<'a> {
    pub(super) world: &'a Declarations,
    pub(super) slots: &'a [Slot],
    /// Number of parameters, which occupy the first slots.
    pub(super) params: usize,
    /// The borrows that each reference parameter holds on entry, as indices into `loans`. They are
    /// placeholders for the caller's data.
    pub(super) parameter_loans: BTreeMap<Var, BTreeSet<usize>>,
    /// Which references the signature allows to be stored in which parameters. Bit `j` of `takers[i]` is set
    /// if a reference from parameter `j` may be stored in parameter `i`, as in `list.push(item)`.
    pub(super) takers: Vec<u32>,
    lambdas: &'a [Lambda],
    pub(super) blocks: Vec<Block>,
    pub(super) loans: Vec<Loan>,
    /// The closures created in this body, which are checked separately.
    pub(super) closures: Vec<u32>,
    pub(super) vars: usize,
    /// Whether to assume that a call's result borrows nothing when that is uncertain. The borrow checker then
    /// tracks only definite borrows, rather than all possible ones.
    pub(super) is_lenient: bool,
    here: usize,
    is_guard: bool,
    /// The enclosing loops and labelled blocks, as (label, `break` target, `continue` target, result
    /// variable).
    labels: Vec<(Label, usize, usize, Var)>,
}

impl<'a> Graph<'a> {
    pub(super) fn new(slots: &'a [Slot], lambdas: &'a [Lambda], world: &'a Declarations) -> Self {
        Self {
            world,
            slots,
            params: 0,
            parameter_loans: BTreeMap::new(),
            takers: Vec::new(),
            lambdas,
            blocks: vec![Block::default()],
            loans: Vec::new(),
            closures: Vec::new(),
            vars: slots.len(),
            is_lenient: false,
            here: 0,
            is_guard: false,
            labels: Vec::new(),
        }
    }

    fn var(&mut self) -> Var {
        self.vars += 1;
        self.vars - 1
    }

    fn add(&mut self, step: Step) {
        self.blocks[self.here].steps.push(step);
    }

    fn block(&mut self) -> usize {
        self.blocks.push(Block::default());
        self.blocks.len() - 1
    }

    fn add_edge(&mut self, to: usize) {
        self.blocks[self.here].next.push(to);
    }

    /// Starts a new, unreachable block after a diverging expression.
    fn end(&mut self) {
        self.here = self.block();
    }

    pub(super) fn body(&mut self, ir: &Ir) {
        let value = self.value(ir);
        self.add(Step::Return(value));
    }

    fn lend(&mut self, path: Path, is_mutable: bool, is_two_phase: bool, at: SourcePos) -> Var {
        let into = self.var();
        self.loans.push(Loan { path, is_mutable, is_two_phase, is_kept: false, closure: None, at });
        self.add(Step::Lend(self.loans.len() - 1, into));
        into
    }

    fn all(&mut self, parts: &[Ir]) -> Var {
        let parts = parts.iter().map(|part| self.value(part)).collect();
        let into = self.var();
        self.add(Step::Build(parts, into));
        into
    }

    /// Adds the steps for an operation, such as arithmetic, that uses the operands `parts` and whose result
    /// borrows nothing. Returns the variable for that result.
    fn plain(&mut self, parts: &[&Ir]) -> Var {
        let parts: Vec<Var> = parts.iter().map(|part| self.value(part)).collect();
        parts.into_iter().for_each(|part| self.add(Step::Use(part)));
        self.nothing()
    }

    fn nothing(&mut self) -> Var {
        let into = self.var();
        self.add(Step::Join(Vec::new(), into));
        into
    }

    fn value(&mut self, ir: &Ir) -> Var {
        match ir {
            Ir::Mark(_, inner) => self.value(inner),
            Ir::Const(_) | Ir::Default(..) => self.nothing(),
            Ir::Copy(at, spot) => {
                let (path, spot) = (self.path(at), *spot);
                // A `&mut` is reborrowed rather than copied.
                if path.way.is_empty()
                    && matches!(self.slots.get(path.root).map(|slot| &slot.ty), Some(Ty::Ref(true, _)))
                {
                    return self.lend(path.then(Projection::Deref), true, false, spot);
                }
                let into = self.var();
                self.add(Step::Copy(path, into, spot));
                into
            }
            Ir::Move(at, spot) => {
                let path = self.path(at);
                let into = self.var();
                self.add(Step::Move(path, into, *spot));
                into
            }
            Ir::Borrow(at, lent, spot) => {
                let path = self.path(at);
                self.lend(path, matches!(lent, BorrowKind::Mutable | BorrowKind::Receiver), false, *spot)
            }
            Ir::Set(at, value, spot) => {
                let value = self.value(value);
                let path = self.path(at);
                self.add(Step::Set(path, value, *spot));
                self.nothing()
            }
            Ir::SetMath(_, _, at, value, spot) => {
                let value = self.value(value);
                let path = self.path(at);
                self.add(Step::Use(value));
                let before = self.var();
                self.add(Step::Copy(path.clone(), before, *spot));
                self.add(Step::Set(path, before, *spot));
                self.nothing()
            }
            Ir::Math(_, _, a, b, _) | Ir::Compare(_, _, a, b) => self.plain(&[a, b]),
            Ir::Not(_, value) | Ir::Negate(_, value, _) | Ir::Cast(_, value) => self.plain(&[value]),
            Ir::And(a, b) | Ir::Guarded(a, b) | Ir::Or(a, b) => {
                let a = self.value(a);
                self.add(Step::Use(a));
                let (more, end) = (self.block(), self.block());
                self.add_edge(more);
                self.add_edge(end);
                self.here = more;
                let b = self.value(b);
                self.add(Step::Use(b));
                self.add_edge(end);
                self.here = end;
                self.nothing()
            }
            Ir::If(test, then, other) => {
                let (yes, no, end, into) = (self.block(), self.block(), self.block(), self.var());
                self.test(test, yes, no);
                for (block, ir) in [(yes, then), (no, other)] {
                    self.here = block;
                    let value = self.value(ir);
                    self.add(Step::Join(vec![value], into));
                    self.add_edge(end);
                }
                self.here = end;
                into
            }
            Ir::Is(at, pat, spot) => {
                let path = self.path(at);
                self.pattern(pat, &path, *spot);
                self.nothing()
            }
            Ir::Match(at, arms, spot) => {
                let path = self.path(at);
                let (end, into) = (self.block(), self.var());
                for arm in arms {
                    let (next, body) = (self.block(), self.block());
                    self.add_edge(next);
                    self.add_edge(body);
                    self.here = body;
                    if let Some(guard) = &arm.guard {
                        // A guard sees the values in place. They are moved only after it succeeds.
                        self.is_guard = true;
                        self.pattern(&arm.pat, &path, *spot);
                        self.is_guard = false;
                        let fits = self.block();
                        self.test(guard, fits, next);
                        self.here = fits;
                    }
                    self.pattern(&arm.pat, &path, *spot);
                    let value = self.value(&arm.body);
                    self.add(Step::Join(vec![value], into));
                    self.add_edge(end);
                    self.here = next;
                }
                // The match is exhaustive, so there is no edge for falling through.
                self.here = end;
                into
            }
            Ir::Loop(label, body, _) => {
                let (start, end, into) = (self.block(), self.block(), self.var());
                self.add_edge(start);
                self.here = start;
                self.labels.push((*label, end, start, into));
                let value = self.value(body);
                self.add(Step::Use(value));
                self.add_edge(start);
                self.labels.pop();
                self.here = end;
                into
            }
            Ir::For(label, pat, slot, items, body, spot) => {
                let items = self.value(items);
                let (start, inside, end, into) = (self.block(), self.block(), self.block(), self.var());
                self.add_edge(start);
                self.here = start;
                // The iterator is used in every iteration, so its loans stay live.
                let into_slot = usize::from(*slot);
                let (args, holds) = (vec![items], vec![items]);
                self.add(Step::Call {
                    args,
                    holds,
                    stored_args: Vec::new(),
                    into: into_slot,
                    what: ReturnBorrows::Values,
                    begins: None,
                });
                self.add_edge(inside);
                self.add_edge(end);
                self.here = inside;
                self.labels.push((*label, end, start, into));
                self.pattern(pat, &Path { root: usize::from(*slot), way: Vec::new() }, *spot);
                let value = self.value(body);
                self.add(Step::Use(value));
                self.add_edge(start);
                self.labels.pop();
                self.here = end;
                self.nothing()
            }
            Ir::Named(label, body) => {
                let (end, into) = (self.block(), self.var());
                self.labels.push((*label, end, end, into));
                let value = self.value(body);
                self.add(Step::Join(vec![value], into));
                self.add_edge(end);
                self.labels.pop();
                self.here = end;
                into
            }
            Ir::Break(label, value) => {
                let value = self.value(value);
                if let Some((_, end, _, into)) = self.labels.iter().rfind(|it| it.0 == *label).copied() {
                    self.add(Step::Join(vec![value], into));
                    self.add_edge(end);
                }
                self.end();
                self.nothing()
            }
            Ir::Continue(label) => {
                if let Some((_, _, start, _)) = self.labels.iter().rfind(|it| it.0 == *label).copied() {
                    self.add_edge(start);
                }
                self.end();
                self.nothing()
            }
            Ir::Return(value) => {
                let value = self.value(value);
                self.add(Step::Return(value));
                self.end();
                self.nothing()
            }
            Ir::Stop(_) => {
                self.end();
                self.nothing()
            }
            Ir::Block(parts, ends) => {
                let mut last = None;
                for (index, part) in parts.iter().enumerate() {
                    last = Some(self.value(part));
                    let ends = ends.iter().filter(|end| end.after == index);
                    ends.for_each(|end| self.add(Step::End(end.slots.clone())));
                }
                last.unwrap_or_else(|| self.nothing())
            }
            Ir::List(parts) | Ir::Variant(_, parts) => self.all(parts),
            Ir::Repeat(value, count, _) => {
                let value = self.value(value);
                let count = self.value(count);
                self.add(Step::Use(count));
                let into = self.var();
                self.add(Step::Join(vec![value], into));
                into
            }
            Ir::Call(_, args, _, ReturnBorrows::AtMost(_), at) if self.is_lenient => {
                self.call(args, ReturnBorrows::Nothing, "", *at)
            }
            Ir::Call(_, args, _, gives, at) => self.call(args, *gives, "", *at),
            Ir::Native(_, args, site) => {
                let holds =
                    if self.is_lenient && site.may_hold_less { ReturnBorrows::Nothing } else { site.holds };
                self.call(args, holds, site.name.rsplit(':').next().unwrap_or_default(), site.at)
            }
            Ir::CallValue(at, args, spot) => {
                let path = self.path(at);
                let closure = self.var();
                self.add(Step::Copy(path, closure, *spot));
                let (mut args, _) = self.arguments(args);
                args.push(closure);
                let into = self.var();
                let what = ReturnBorrows::Nothing;
                self.add(Step::Call {
                    args,
                    holds: Vec::new(),
                    stored_args: Vec::new(),
                    into,
                    what,
                    begins: None,
                });
                into
            }
            Ir::Closure(id, spot) => self.closure(*id, *spot),
        }
    }

    /// Adds a condition that branches to the block `yes` or `no`. `let` bindings exist only on the `yes`
    /// path.
    fn test(&mut self, test: &Ir, yes: usize, no: usize) {
        match test {
            Ir::Mark(_, inner) => self.test(inner, yes, no),
            Ir::And(a, b) | Ir::Guarded(a, b) => {
                let more = self.block();
                self.test(a, more, no);
                self.here = more;
                self.test(b, yes, no);
            }
            Ir::Is(at, pat, spot) => {
                let path = self.path(at);
                let fits = self.block();
                self.add_edge(no);
                self.add_edge(fits);
                self.here = fits;
                self.pattern(pat, &path, *spot);
                self.add_edge(yes);
            }
            test => {
                let value = self.value(test);
                self.add(Step::Use(value));
                self.add_edge(yes);
                self.add_edge(no);
            }
        }
    }

    /// Evaluates a call's arguments. Returns their variables and the receiver's two-phase loan, if any.
    fn arguments(&mut self, args: &[Ir]) -> (Vec<Var>, Option<usize>) {
        let mut ready = Vec::with_capacity(args.len());
        let (mut begins, mut reserved) = (None, Vec::new());
        for (index, arg) in args.iter().enumerate() {
            ready.push(match arg {
                // The receiver is a two-phase borrow, which allows `list.push(list.len())`.
                Ir::Borrow(of, BorrowKind::Receiver, spot) if index == 0 => {
                    let path = self.path(of);
                    let lent = self.lend(path.clone(), true, true, *spot);
                    begins = Some(self.loans.len() - 1);
                    // The next loan index holds the activated version of this loan.
                    let loan = &self.loans[self.loans.len() - 1];
                    self.loans.push(Loan { is_two_phase: false, ..loan.clone() });
                    lent
                }
                // A reborrowed `&mut` argument is also two-phase: `send(net, net.me)`.
                Ir::Copy(of @ PlaceExpr::Slot(slot), spot)
                    if index + 1 < args.len()
                        && matches!(self.slots[usize::from(*slot)].ty, Ty::Ref(true, _)) =>
                {
                    let path = self.path(of).then(Projection::Deref);
                    reserved.push((index, path.clone(), *spot));
                    self.lend(path, true, true, *spot)
                }
                arg => self.value(arg),
            });
        }
        for (index, path, spot) in reserved {
            self.add(Step::Use(ready[index]));
            ready[index] = self.lend(path, true, false, spot);
        }
        (ready, begins)
    }

    /// Adds the steps for a function call. `name` is the library method's name, or empty for a user-defined
    /// function.
    fn call(&mut self, args: &[Ir], what: ReturnBorrows, name: &str, at: SourcePos) -> Var {
        let (ready, begins) = self.arguments(args);
        let into = self.var();
        let values: Vec<Var> = ready
            .iter()
            .zip(args)
            .filter(|(_, arg)| !matches!(arg, Ir::Closure(..)))
            .map(|(var, _)| *var)
            .collect();
        let holds = match what {
            ReturnBorrows::Nothing | ReturnBorrows::Inner => Vec::new(),
            ReturnBorrows::First => ready.iter().take(1).copied().collect(),
            ReturnBorrows::Of(bits) | ReturnBorrows::AtMost(bits) => ready
                .iter()
                .enumerate()
                .filter(|(index, _)| bits >> index.min(&31) & 1 == 1)
                .map(|it| *it.1)
                .collect(),
            ReturnBorrows::Values => values.clone(),
            ReturnBorrows::All => ready.clone(),
        };
        let keeps = if self.is_lenient {
            name.starts_with("push") || name == "insert"
        } else {
            !LOOKUPS.contains(&name)
        };
        let stored_args: Vec<Var> =
            values.into_iter().filter(|var| keeps && Some(var) != ready.first()).collect();
        if let Some(list) = ready.first().filter(|_| PUTS.contains(&name)) {
            self.add(Step::Put(*list, stored_args.clone(), at));
        }
        self.add(Step::Call { args: ready, holds, stored_args, into, what, begins });
        into
    }
}

/// The arguments from which a call's result may borrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReturnBorrows {
    Nothing,
    /// The result may borrow from the receiver.
    First,
    /// The result may borrow from the arguments in this bit mask.
    Of(u32),
    /// The result borrows at most from the arguments in this bit mask. This may be an overestimate:
    /// `fn(&[&'a T]) -> &'a T` borrows what the slice's items refer to, but not the slice.
    AtMost(u32),
    /// The result borrows what the receiver borrows, but not the receiver itself, like an iterator's
    /// `next()`.
    Inner,
    /// The result may borrow from any argument except closures.
    Values,
    All,
}
