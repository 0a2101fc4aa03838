//! The borrow checker: a moved value must not be used again, and a borrowed value must not be changed while
//! the reference is live.
//!
//! It follows `rustc`'s non-lexical lifetimes (RFC 2094), computed as a set of *loans* (borrows) for each
//! variable at each program point. It is more permissive than `rustc` about explicit lifetimes. It does not
//! distinguish between the references inside one value, so an error that depends on such a loan is reported
//! as unsupported.

mod dangling;
mod graph;
mod liveness;

use std::collections::{BTreeMap, BTreeSet};

use crate::builtin::{ENTRY, OCCUPIED, VACANT};
use crate::declarations::Declarations;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::{Function, Ir, Lambda, Slot};
use crate::types::Ty;
use graph::{BorrowsVariable, Graph, Path, Projection, Step, Var};

pub(crate) use graph::{ReturnBorrows, named_fields};

/// Borrow-checks a function and all closures inside it.
pub(crate) fn check(function: &Function, lambdas: &[Lambda], world: &Declarations) -> Result<(), Diagnostic> {
    let Err(fault) = check_with(function, lambdas, world, false) else { return Ok(()) };
    check_with(function, lambdas, world, true)?;
    let help = format!("clone or copy the value; if the borrow lasts, the error is: {}", fault.what);
    Err(Diagnostic::unsupported(fault.at, "inferring how long this borrow lasts", &help))
}

fn check_with(
    function: &Function,
    lambdas: &[Lambda],
    world: &Declarations,
    is_lenient: bool,
) -> Result<(), Diagnostic> {
    let mut graph = Graph::new(&function.slots, lambdas, world);
    graph.is_lenient = is_lenient;
    graph.params = function.params.len();
    graph.takers.clone_from(&function.takers);
    dangling::add_parameter_loans(&mut graph, function.borrowed_params);
    for (slot, pat) in function.params.iter().enumerate() {
        graph.pattern(pat, &Path { root: slot, way: Vec::new() }, SourcePos::default());
    }
    check_body(&mut graph, &function.body, lambdas, None)
}

fn check_body(
    graph: &mut Graph<'_>,
    body: &Ir,
    lambdas: &[Lambda],
    inside: Option<&Lambda>,
) -> Result<(), Diagnostic> {
    graph.body(body);
    Flow { graph, inside }.run()?;
    for id in std::mem::take(&mut graph.closures) {
        let lambda = &lambdas[id as usize];
        let mut inner = Graph::new(graph.slots, lambdas, graph.world);
        inner.is_lenient = graph.is_lenient;
        for (slot, pat) in &lambda.params {
            inner.pattern(pat, &Path { root: usize::from(*slot), way: Vec::new() }, SourcePos::default());
        }
        check_body(&mut inner, &lambda.body, lambdas, Some(lambda))?;
    }
    Ok(())
}

/// The borrow checker's dataflow state at one program point.
#[derive(Clone, Debug, Default, PartialEq)]
struct State {
    /// The places that may have been moved out of, each with the position of the move.
    moved: BTreeMap<Path, SourcePos>,
    /// The variables that have been assigned on at least one path to this point. `unset` holds those that are
    /// uninitialised on at least one path, so a variable can be in both.
    set: BTreeSet<Var>,
    unset: BTreeSet<Var>,
    /// The borrows that each variable's value may contain, as indices into `Graph::loans`.
    held: BTreeMap<Var, BTreeSet<usize>>,
}

impl State {
    /// Merges the state from another control-flow path, and returns whether anything changed.
    fn join(&mut self, other: &Self) -> bool {
        let size = |state: &Self| {
            let held = state.held.values().map(BTreeSet::len).sum::<usize>();
            (state.moved.len(), state.set.len(), state.unset.len(), held)
        };
        let before = size(self);
        for (path, at) in &other.moved {
            self.moved.entry(path.clone()).or_insert(*at);
        }
        self.set.extend(&other.set);
        self.unset.extend(&other.unset);
        for (var, loans) in &other.held {
            self.held.entry(*var).or_default().extend(loans);
        }
        before != size(self)
    }

    fn of(&self, var: Var) -> BTreeSet<usize> {
        self.held.get(&var).cloned().unwrap_or_default()
    }

    fn hold(&mut self, var: Var, loans: BTreeSet<usize>) {
        if loans.is_empty() {
            self.held.remove(&var);
        } else {
            self.held.insert(var, loans);
        }
    }
}

struct Flow<'g, 'a> {
    graph: &'g Graph<'a>,
    /// The closure being checked, or `None` for a function. Variables outside a closure are treated as
    /// initialised.
    inside: Option<&'a Lambda>,
}

/// The kind of access to a place.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AccessKind {
    Read,
    Borrow,
    BorrowMutably,
    Assign,
    Move,
}

impl Flow<'_, '_> {
    fn run(&self) -> Result<(), Diagnostic> {
        let blocks = &self.graph.blocks;
        let live = self.live();
        let mut states: Vec<Option<State>> = vec![None; blocks.len()];
        let is_own = |slot: usize| self.inside.is_none_or(|lambda| lambda.own.contains(&(slot as u16)));
        let late = (0..self.graph.slots.len())
            .filter(|slot| self.graph.slots[*slot].has_deferred_init && is_own(*slot));
        states[0] = Some(State {
            unset: late.collect(),
            held: self.graph.parameter_loans.clone(),
            ..State::default()
        });
        let mut due = BTreeSet::from([0]);
        while let Some(block) = due.pop_first() {
            let mut state = states[block].clone().unwrap_or_default();
            for step in &blocks[block].steps {
                self.step(&mut state, step);
            }
            for next in &blocks[block].next {
                let is_new = match &mut states[*next] {
                    Some(known) => known.join(&state),
                    unknown => {
                        *unknown = Some(state.clone());
                        true
                    }
                };
                if is_new {
                    due.insert(*next);
                }
            }
        }
        for (block, state) in states.into_iter().enumerate() {
            // Unreachable code is not checked.
            let Some(mut state) = state else { continue };
            let after = self.live_after(block, &live);
            for (step, live) in blocks[block].steps.iter().zip(&after) {
                self.check_step(&state, step, live)?;
                self.step(&mut state, step);
            }
        }
        Ok(())
    }

    /// Updates `state` with the effect of one step.
    fn step(&self, state: &mut State, step: &Step) {
        match step {
            Step::Copy(path, into, _) => state.hold(*into, self.held_at(state, path)),
            Step::Move(path, into, at) => {
                state.hold(*into, self.held_at(state, path));
                // A constant has no slot, and is recreated for each use.
                if path.root < self.graph.slots.len() {
                    state.moved.insert(path.clone(), *at);
                }
            }
            Step::Lend(loan, into) => {
                let of = &self.graph.loans[*loan].path;
                let mut held = BTreeSet::from([*loan]);
                let derefs = of.way.iter().filter(|way| **way == Projection::Deref).count();
                if derefs == 1 || derefs > 1 && !self.graph.is_lenient {
                    held.extend(state.of(of.root));
                }
                state.hold(*into, held);
            }
            Step::Set(path, value, _) => {
                let mut held = state.of(*value);
                if path.way.is_empty() {
                    if !held.is_empty() && self.slot(path.root).is_some_and(|slot| !self.can_borrow(&slot.ty))
                    {
                        held.clear();
                    }
                    // Reassigning a reference, as in `rest = &mut rest[1..]`, ends the loans made through it.
                    let stays = |loan: &usize| {
                        let loan = &self.graph.loans[*loan];
                        loan.path.root != path.root
                            || loan.path.way.first() != Some(&Projection::Deref)
                            || loan.closure == Some(BorrowsVariable::Yes)
                    };
                    held.retain(stays);
                    state.held.values_mut().for_each(|loans| loans.retain(stays));
                    state.moved.retain(|moved, _| moved.root != path.root);
                    state.set.insert(path.root);
                    state.unset.remove(&path.root);
                } else {
                    state
                        .moved
                        .retain(|moved, _| !moved.way.starts_with(&path.way) || moved.root != path.root);
                    held.extend(state.of(path.root));
                }
                state.hold(path.root, held);
            }
            Step::Build(from, into)
                if self.graph.is_lenient
                    && from.iter().filter(|var| state.held.contains_key(var)).count() > 1 =>
            {
                state.hold(*into, BTreeSet::new());
            }
            Step::Join(from, into) | Step::Build(from, into) => {
                let held = from.iter().flat_map(|var| state.of(*var)).collect();
                state.hold(*into, held);
            }
            Step::Call { args, holds, stored_args, into, what, begins } => {
                let mut held: BTreeSet<usize> = holds.iter().flat_map(|var| state.of(*var)).collect();
                if matches!(what, ReturnBorrows::First | ReturnBorrows::Inner)
                    || matches!(what, ReturnBorrows::Of(bits) | ReturnBorrows::AtMost(bits) if bits & 1 == 1)
                {
                    let first = args.first().map_or_else(BTreeSet::new, |first| state.of(*first));
                    held.extend(first.iter().flat_map(|loan| state.of(self.graph.loans[*loan].path.root)));
                }
                if let Some(loan) = begins
                    && held.remove(loan)
                {
                    held.insert(loan + 1);
                }
                if *what != ReturnBorrows::All {
                    held.retain(|loan| !self.graph.loans[*loan].is_kept);
                }
                state.hold(*into, held);
                state.moved.retain(|moved, _| moved.root != *into);
                // After `list.push(&x)`, the list holds the loan of `x`.
                let poured: BTreeSet<usize> = stored_args.iter().flat_map(|var| state.of(*var)).collect();
                if poured.is_empty() {
                    return;
                }
                for loan in args.first().map_or_else(BTreeSet::new, |first| state.of(*first)) {
                    let Loaned { root, is_mutable } = self.loaned(loan);
                    if is_mutable && self.slot(root).is_some_and(|slot| keeps_references(&slot.ty)) {
                        state.held.entry(root).or_default().extend(&poured);
                    }
                }
            }
            Step::Put(..) | Step::Use(_) | Step::Return(_) => {}
            Step::End(slots) => {
                // Any later use is reported separately. In the next loop iteration, these slots are new
                // variables.
                for held in state.held.values_mut() {
                    held.retain(|loan| !dangling::is_ended(&self.graph.loans[*loan], slots));
                }
                state.held.retain(|_, held| !held.is_empty());
                let slots = slots.clone().map(usize::from);
                for slot in slots.filter(|slot| self.graph.slots[*slot].has_deferred_init) {
                    state.set.remove(&slot);
                    state.unset.insert(slot);
                }
            }
        }
    }

    /// Returns the loans that the value at `path` may hold. Types without references, such as integers, hold
    /// none.
    fn held_at(&self, state: &State, path: &Path) -> BTreeSet<usize> {
        let Some(slot) = self.slot(path.root) else { return state.of(path.root) };
        let mut ty = slot.ty.clone();
        for way in &path.way {
            ty = match (way, &ty) {
                (Projection::Deref, Ty::Ref(_, to)) => (**to).clone(),
                (Projection::Item, Ty::Slice(of) | Ty::Array(of, _)) => (**of).clone(),
                (Projection::Item, Ty::Named(_, args)) if !args.is_empty() => args[0].clone(),
                (Projection::Part(part), Ty::Tuple(parts)) => {
                    parts.get(usize::from(*part)).cloned().unwrap_or(Ty::Never)
                }
                // For other types, it is enough to know whether the whole value can hold a reference.
                _ => break,
            };
        }
        // A reference copied from behind another reference can outlive that one.
        let is_inner = self.graph.is_lenient && path.way.contains(&Projection::Deref);
        if !is_inner && ty.any(&mut can_lend) { state.of(path.root) } else { BTreeSet::new() }
    }

    /// Returns whether a value of this type may contain a borrow. This is conservative: if any user-defined
    /// type has a reference field, every user-defined type is assumed to have one.
    fn can_borrow(&self, ty: &Ty) -> bool {
        let types = &self.graph.world.types;
        let is_own = |part: &Ty| matches!(part, Ty::Named(name, _) if types.get(name).is_some_and(|own| own.at.line > 0));
        let mut fields = types
            .values()
            .filter(|own| own.at.line > 0)
            .flat_map(|own| &own.variants)
            .flat_map(|variant| &variant.fields);
        ty.any(&mut can_lend) || ty.any(&mut { is_own }) && fields.any(|(_, field)| field.any(&mut can_lend))
    }

    fn loaned(&self, loan: usize) -> Loaned {
        let loan = &self.graph.loans[loan];
        Loaned { root: loan.path.root, is_mutable: loan.is_mutable }
    }

    fn slot(&self, var: Var) -> Option<&Slot> {
        self.graph.slots.get(var)
    }

    /// Checks one step for move and borrow errors, given the `state` before it and the variables `live` after
    /// it.
    fn check_step(&self, state: &State, step: &Step, live: &BTreeSet<Var>) -> Result<(), Diagnostic> {
        match step {
            Step::Copy(path, into, at) => {
                self.check_access(state, path, (AccessKind::Read, *at), live, &[*into])
            }
            Step::Move(path, into, at) => {
                self.check_access(state, path, (AccessKind::Move, *at), live, &[*into])
            }
            Step::Lend(loan, into) => {
                let loan = &self.graph.loans[*loan];
                // Two-phase borrow: a receiver is only borrowed as shared until the call starts.
                let touch = |action| self.check_access(state, &loan.path, (action, loan.at), live, &[*into]);
                if loan.is_mutable && (!loan.is_two_phase || touch(AccessKind::Borrow).is_err()) {
                    return touch(AccessKind::BorrowMutably);
                }
                touch(AccessKind::Borrow)
            }
            Step::Set(path, value, at) => {
                if path.way.is_empty() {
                    self.set_once(state, path.root, *at)?;
                }
                if path.way.contains(&Projection::Deref) {
                    dangling::check_stored_references(self, path.root, &state.of(*value), *at)?;
                }
                self.check_access(state, path, (AccessKind::Assign, *at), live, &[*value])
            }
            Step::Put(list, values, at) => {
                let put = values.iter().flat_map(|value| state.of(*value)).collect();
                let lists = state.of(*list).into_iter().map(|loan| self.loaned(loan));
                lists
                    .filter(|list| list.is_mutable)
                    .try_for_each(|list| dangling::check_stored_references(self, list.root, &put, *at))
            }
            Step::Call { args, begins: Some(loan), into, .. } => {
                let loan = &self.graph.loans[*loan];
                let needed: BTreeSet<Var> = live.iter().chain(&args[1..]).copied().collect();
                self.check_access(
                    state,
                    &loan.path,
                    (AccessKind::BorrowMutably, loan.at),
                    &needed,
                    &[args[0], *into],
                )
            }
            Step::Return(value) => dangling::check_return(self, state, *value),
            Step::End(slots) => dangling::check_scope_end(self, state, slots, live),
            Step::Call { .. } | Step::Join(..) | Step::Build(..) | Step::Use(_) => Ok(()),
        }
    }

    /// Checks that a variable declared without `mut` is assigned at most once.
    fn set_once(&self, state: &State, var: Var, at: SourcePos) -> Result<(), Diagnostic> {
        match self.slot(var) {
            Some(slot) if slot.has_deferred_init && !slot.is_mutable && state.set.contains(&var) => {
                let what = format!("cannot assign twice to immutable variable `{}`", slot.name);
                Err(Diagnostic::compile_error(at, what)
                    .help(format!("write `mut {}` in line {}", slot.name, slot.at.line)))
            }
            _ => Ok(()),
        }
    }

    /// Checks that a place may be read, borrowed, assigned or moved in the current state. Loans held by the
    /// variables in `done` are ignored.
    fn check_access(
        &self,
        state: &State,
        path: &Path,
        (access, at): (AccessKind, SourcePos),
        live: &BTreeSet<Var>,
        done: &[Var],
    ) -> Result<(), Diagnostic> {
        let name = self.name(path);
        if access != AccessKind::Assign
            && state.unset.contains(&path.root)
            && let Some(slot) = self.slot(path.root)
        {
            let fault =
                Diagnostic::compile_error(at, format!("used binding `{}` isn't initialized", slot.name));
            return Err(fault.help("give it a value on every path that leads here"));
        }
        let empties = |moved: &Path| {
            let is_part = path.root == moved.root
                && (path.way.starts_with(&moved.way) || moved.way.starts_with(&path.way));
            // A moved place may be assigned a new value.
            is_part && (access != AccessKind::Assign || moved.way.len() < path.way.len())
        };
        if let Some((moved, from)) = state.moved.iter().find(|(moved, _)| empties(moved)) {
            let verb = if matches!(access, AccessKind::Borrow | AccessKind::BorrowMutably) {
                "borrow"
            } else {
                "use"
            };
            let what = format!("{verb} of moved value: `{}`", self.name(moved));
            let help = if *from == at {
                "the next iteration of the loop uses it again: clone it, or borrow it with `&`".to_owned()
            } else {
                format!("it was moved in line {}: clone it there, or borrow it with `&`", from.line)
            };
            return Err(Diagnostic::compile_error(at, what).help(help));
        }
        for (holder, loans) in &state.held {
            let is_gone = done.contains(holder)
                || access == AccessKind::Assign && path.way.is_empty() && *holder == path.root;
            if is_gone || !live.contains(holder) {
                continue;
            }
            for loan in loans {
                let loan = &self.graph.loans[*loan];
                if clashes(path, access, loan) {
                    return Err(self.clash(&name, (access, at), loan));
                }
            }
        }
        Ok(())
    }

    fn clash(&self, name: &str, (access, at): (AccessKind, SourcePos), loan: &graph::Loan) -> Diagnostic {
        let how = if loan.is_mutable { "mutable" } else { "immutable" };
        let what = match access {
            AccessKind::Read => format!("cannot use `{name}` because it was mutably borrowed"),
            AccessKind::Borrow => {
                format!("cannot borrow `{name}` as immutable because it is also borrowed as {how}")
            }
            AccessKind::BorrowMutably if loan.is_mutable => {
                format!("cannot borrow `{name}` as mutable more than once at a time")
            }
            AccessKind::BorrowMutably => {
                format!("cannot borrow `{name}` as mutable because it is also borrowed as {how}")
            }
            AccessKind::Assign => format!("cannot assign to `{name}` because it is borrowed"),
            AccessKind::Move => format!("cannot move out of `{name}` because it is borrowed"),
        };
        let at = if at.line == 0 { loan.at } else { at };
        let help = if loan.at.line == at.line || loan.at.line == 0 {
            "copy what you need of it into a variable first".to_owned()
        } else {
            format!(
                "it is borrowed in line {}, and needed after this: copy what you need into a variable first",
                loan.at.line
            )
        };
        Diagnostic::compile_error(at, what).help(help)
    }

    fn name(&self, path: &Path) -> String {
        let Some(slot) = self.slot(path.root) else { return "this".to_owned() };
        let mut name = if slot.name.is_empty() { "this".to_owned() } else { slot.name.clone() };
        let mut ty = slot.ty.clone();
        for way in &path.way {
            match (way, ty.clone()) {
                (Projection::Deref, Ty::Ref(_, to)) => ty = *to,
                (Projection::Item, _) => name += "[_]",
                (Projection::Part(part), Ty::Named(of, _)) => {
                    let own = self.graph.world.types.get(&of).filter(|own| !own.is_enum);
                    let Some((field, of)) =
                        own.and_then(|own| own.variants[0].fields.get(usize::from(*part)))
                    else {
                        return name;
                    };
                    name += &format!(".{field}");
                    ty = of.clone();
                }
                (Projection::Part(part), Ty::Tuple(parts)) => {
                    name += &format!(".{part}");
                    ty = parts.get(usize::from(*part)).cloned().unwrap_or(Ty::Never);
                }
                _ => return name,
            }
        }
        if path.way == [Projection::Deref] { format!("*{name}") } else { name }
    }
}

struct Loaned {
    root: Var,
    is_mutable: bool,
}

/// Returns whether this standard library type borrows from its source, as iterators and map entries do.
pub(crate) fn borrows_from_source(name: &str) -> bool {
    matches!(name, "Iter" | ENTRY | OCCUPIED | VACANT)
}

/// Returns whether a type can hold a borrow directly, ignoring its fields and type arguments.
fn can_lend(ty: &Ty) -> bool {
    match ty {
        Ty::Ref(..) | Ty::Fn(..) => true,
        Ty::Named(name, _) => borrows_from_source(name),
        _ => false,
    }
}

/// Returns whether a type, or the type that it points to, can store references. Iterators and map entries do
/// not count.
fn keeps_references(ty: &Ty) -> bool {
    match ty {
        Ty::Named(name, _) if borrows_from_source(name) => false,
        Ty::Ref(_, to) => keeps_references(to),
        ty => ty.any(&mut |part| matches!(part, Ty::Ref(..))),
    }
}

/// Returns whether accessing the memory location `path` conflicts with the active borrow `loan`, as when
/// assigning to `x` while `&x` is in use.
fn clashes(path: &Path, access: AccessKind, loan: &graph::Loan) -> bool {
    let is_mutable = loan.is_mutable && !loan.is_two_phase;
    if path.root != loan.path.root || !is_mutable && matches!(access, AccessKind::Read | AccessKind::Borrow) {
        return false;
    }
    let (here, there) = (&path.way, &loan.path.way);
    let common = here.iter().zip(there).all(|(a, b)| a == b);
    if !common {
        return false;
    }
    // Reassigning or moving a reference does not affect the data that it points to.
    let behind = there.get(here.len()..).unwrap_or(&[]);
    !(matches!(access, AccessKind::Assign | AccessKind::Move) && behind.contains(&Projection::Deref))
}
