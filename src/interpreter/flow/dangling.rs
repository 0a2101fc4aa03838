//! Detects dangling references: a return value must not borrow a local variable, and a live value must not
//! borrow from a block that has ended.

use std::collections::BTreeSet;
use std::ops::Range;

use super::graph::{BorrowsVariable, Graph, Loan, Path, Projection, Step, Var};
use super::{Flow, State};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::Lambda;
use crate::types::Ty;

/// Maximum number of parameters whose lifetimes are tracked.
const PARAMS: usize = 32;

/// Returns whether `loan` borrows the storage of a variable whose slot satisfies `is_there`. Such a borrow,
/// like `&x.field`, dangles once the variable is dropped. A borrow through a reference, like `&*x`, does not
/// count.
fn is_of(loan: &Loan, is_there: impl Fn(usize) -> bool) -> bool {
    is_there(loan.path.root) && !loan.path.way.contains(&Projection::Deref)
}

/// Attaches a placeholder borrow (loan) to each reference parameter, to track where that reference ends up.
///
/// `lenders` is a bit mask of the parameters that the return value may borrow from. Returning the placeholder
/// of any other parameter is an error. Those in `lenders` need one only if the signature limits which
/// references may be stored in its parameters.
pub(super) fn add_parameter_loans(graph: &mut Graph<'_>, lenders: u32) {
    let has_takers = graph.takers.iter().any(|bits| *bits < u32::MAX);
    for slot in 0..graph.params.min(PARAMS) {
        let may_be_given = lenders >> slot & 1 == 1;
        if may_be_given && !has_takers {
            continue;
        }
        if graph.slots[slot].ty.any(&mut |part| matches!(part, Ty::Ref(..))) {
            graph.parameter_loans.insert(slot, BTreeSet::from([graph.loans.len()]));
            // Use a root index that no real variable has.
            let place = if may_be_given { slot + PARAMS } else { slot };
            let path = Path { root: usize::MAX - place, way: Vec::new() };
            graph.loans.push(Loan {
                path,
                is_mutable: false,
                is_two_phase: false,
                is_kept: false,
                closure: None,
                at: graph.slots[slot].at,
            });
        }
    }
}

/// Checks that a function or closure returns no dangling reference. The return value must not borrow a local
/// variable, and may borrow from a parameter only if the signature's lifetimes allow it.
pub(super) fn check_return(flow: &Flow<'_, '_>, state: &State, value: Var) -> Result<(), Diagnostic> {
    let slots = &flow.graph.slots;
    let is_own = |slot: usize| {
        let is_inside = |lambda: &Lambda| lambda.own.contains(&(slot as u16)) && lambda.lent(slot).is_none();
        slot < slots.len() && flow.inside.is_none_or(is_inside)
    };
    let ends = |loan: &&Loan| {
        is_of(loan, is_own) || loan.closure == Some(BorrowsVariable::Yes) && is_own(loan.path.root)
    };
    let held = state.of(value);
    if let Some(slot) =
        held.iter().map(|loan| usize::MAX - flow.graph.loans[*loan].path.root).find(|slot| *slot < PARAMS)
    {
        return Err(parameter_error(flow, slot));
    }
    let Some(loan) = held.iter().map(|loan| &flow.graph.loans[*loan]).find(ends) else { return Ok(()) };
    let slot = &slots[loan.path.root];
    if loan.closure.is_some() {
        let what = format!("closure may outlive the current function, but it borrows `{}`", slot.name);
        return Err(Diagnostic::compile_error(loan.at, what).help("write `move` before its `|`"));
    }
    if slot.name.is_empty() {
        let fault = Diagnostic::compile_error(loan.at, "cannot return value referencing temporary value");
        return Err(fault.help("it is dropped when the function ends: return the value itself, without `&`"));
    }
    let kind = if loan.path.root < flow.graph.params { "function parameter" } else { "local variable" };
    let fault =
        Diagnostic::compile_error(loan.at, format!("cannot return value referencing {kind} `{}`", slot.name));
    Err(fault.help(format!(
        "`{}` is dropped when the function ends: return the value itself, without `&`",
        slot.name
    )))
}

/// Checks that references stored through the parameter `into`, as in `into.push(&x)`, live long enough. They
/// end up in the caller's data, which outlives the function. `put` holds the borrows being stored.
pub(super) fn check_stored_references(
    flow: &Flow<'_, '_>,
    into: Var,
    put: &BTreeSet<usize>,
    at: SourcePos,
) -> Result<(), Diagnostic> {
    let (graph, takers) = (&flow.graph, flow.graph.takers.get(into).copied().unwrap_or(u32::MAX));
    if takers == u32::MAX {
        return Ok(());
    }
    for loan in put.iter().map(|loan| &graph.loans[*loan]) {
        let param = (usize::MAX - loan.path.root) % PARAMS;
        if usize::MAX - loan.path.root < 2 * PARAMS {
            if takers >> param & 1 == 0 {
                let (list, value) = (&graph.slots[into].name, &graph.slots[param].name);
                return Err(Diagnostic::compile_error(at, "lifetime may not live long enough").help(format!(
                    "according to the signature, `{list}` may outlive what `{value}` refers to: give both \
                     references the same lifetime, such as `&'a`"
                )));
            }
        } else if is_of(loan, |slot| slot < graph.slots.len()) {
            let name = &graph.slots[loan.path.root].name;
            let name = if name.is_empty() { "this value" } else { name };
            let fault = Diagnostic::compile_error(loan.at, format!("`{name}` does not live long enough"));
            return Err(fault
                .help("it is dropped when the function ends, but the value that borrows it lives longer"));
        }
    }
    Ok(())
}

/// Builds the error for returning a borrow from a parameter whose lifetime does not match the signature's
/// return type.
fn parameter_error(flow: &Flow<'_, '_>, slot: usize) -> Diagnostic {
    let steps = flow.graph.blocks.iter().flat_map(|block| &block.steps);
    let mut uses = steps.filter_map(|step| match step {
        Step::Copy(path, _, at) if path.root == slot => Some(*at),
        _ => None,
    });
    let of = &flow.graph.slots[slot];
    let fault =
        Diagnostic::compile_error(uses.next_back().unwrap_or(of.at), "lifetime may not live long enough");
    fault.help(format!(
        "according to the signature, the value does not borrow from `{}`: give both the same lifetime, such as `&'a`",
        of.name
    ))
}

/// Returns whether the borrow `loan` dangles once the variables in `slots` go out of scope. A borrow through
/// a reference in such a variable, like `&*x`, does not.
pub(super) fn is_ended(loan: &Loan, slots: &Range<u16>) -> bool {
    is_of(loan, |slot| u16::try_from(slot).is_ok_and(|slot| slots.contains(&slot)))
}

/// Checks that no `live` variable borrows from `slots` when they go out of scope.
pub(super) fn check_scope_end(
    flow: &Flow<'_, '_>,
    state: &State,
    slots: &Range<u16>,
    live: &BTreeSet<Var>,
) -> Result<(), Diagnostic> {
    let held = live.iter().flat_map(|holder| state.of(*holder));
    let Some(loan) = held.map(|loan| &flow.graph.loans[loan]).find(|loan| is_ended(loan, slots)) else {
        return Ok(());
    };
    let slot = &flow.graph.slots[loan.path.root];
    if slot.name.is_empty() {
        let fault = Diagnostic::compile_error(loan.at, "temporary value dropped while borrowed");
        return Err(fault.help("it is dropped at the end of the statement: keep it in a variable first"));
    }
    let fault = Diagnostic::compile_error(loan.at, format!("`{}` does not live long enough", slot.name));
    Err(fault.help(format!(
        "it is dropped at the end of its block, but used later: copy it, or move line {} to an outer \
         block",
        slot.at.line
    )))
}
