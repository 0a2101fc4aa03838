//! Type checking of closures: parameters, return types and captures.

use std::cell::Cell;

use super::{Checker, ClosureScope, Typed, start};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::flow::named_fields;
use crate::ir::{Capture, CaptureMode, Ir, Lambda, Pat};
use crate::items::unknown;
use crate::types::Ty;

impl Checker<'_> {
    pub(super) fn closure(
        &mut self,
        expr: &syn::ExprClosure,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let at = SourcePos::from(expr.inputs_begin.span);
        if expr.asyncness.is_some() {
            return Err(unknown(at, "async"));
        }
        if let Some(keyword) = expr.constness {
            return Err(Diagnostic::unsupported(keyword.span, "a `const` closure", "remove `const`"));
        }
        crate::items::unstable::modifiers(expr.modifiers.require_empty())?;
        let (wanted, gives) = match want.map(|want| self.look(want)) {
            Some(Ty::Fn(params, gives)) => (params, *gives),
            _ => (expr.inputs.iter().map(|_| self.infer.fresh()).collect(), self.infer.fresh()),
        };
        if wanted.len() != expr.inputs.len() {
            let arguments = |count: usize| {
                if count == 1 { "1 argument".to_owned() } else { format!("{count} arguments") }
            };
            let what = format!(
                "closure is expected to take {}, but it takes {}",
                arguments(wanted.len()),
                arguments(expr.inputs.len())
            );
            return Err(Diagnostic::compile_error(at, what).help(
                if wanted.len() == 1 && expr.inputs.len() > 1 {
                    "write the parts in brackets: `|(a, b)|`"
                } else {
                    ""
                },
            ));
        }
        let gives = match &expr.output {
            syn::ReturnType::Default => gives,
            syn::ReturnType::Type(_, ty) => {
                let written = self.resolve_annotation(ty)?;
                if !self.infer.unify(&gives, &written) {
                    return Err(self.mismatch(&gives, &written, at));
                }
                written
            }
        };
        if self.postpones(expr, &wanted)? {
            return Ok(Typed { ir: Ir::List(Vec::new()), ty: Ty::Fn(wanted, Box::new(gives)) });
        }
        let names = self.names.len();
        let first = self.slots.len() as u16;
        self.closures.push(ClosureScope {
            names,
            is_move: expr.capture.is_some(),
            taken: Vec::new(),
            first,
            changes: Cell::new(false),
            gives: gives.clone(),
        });
        let around = std::mem::take(&mut self.break_scopes);
        let read = self.closure_body(expr, &wanted, &gives);
        self.break_scopes = around;
        self.names.truncate(names);
        let inside = self.closures.pop().expect("it was just added");
        self.changes = inside.changes.get();
        let (params, body) = read?;
        let named = match inside.is_move {
            true => named_fields(&body, &self.slots, &self.made.lambdas, &self.declared.world),
            false => Vec::new(),
        };
        let taken = inside.taken.iter().map(|&(outer, inner)| {
            let ty = self.infer.resolve_deep(&self.slots[usize::from(outer)].ty);
            let how = match self.has(&ty, "Copy") {
                _ if !inside.is_move => CaptureMode::Lend,
                true => CaptureMode::Copy,
                false => CaptureMode::Move,
            };
            let ways = named.iter().filter(|(slot, _)| *slot == usize::from(inner));
            let fields = ways.map(|(_, way)| self.field_capture(&ty, way)).collect::<Option<_>>();
            Capture { outer, inner, how, fields: fields.unwrap_or_default() }
        });
        let taken = taken.collect();
        let own = first..self.slots.len() as u16;
        self.made.lambdas.push(Lambda { params, body, taken, own, gives: gives.clone() });
        let id = (self.made.lambdas.len() - 1) as u32;
        Ok(Typed { ir: Ir::Closure(id, at), ty: Ty::Fn(wanted, Box::new(gives)) })
    }

    /// Returns whether a `move` closure copies or moves a field such as `a.b.c`, together with the field's
    /// path. `way` lists the field indices, starting from the type `whole`. Returns `None` if `way` is empty
    /// or passes through anything but structs and tuples.
    fn field_capture(&self, whole: &Ty, way: &[u16]) -> Option<(Vec<u16>, CaptureMode)> {
        let mut ty = whole.clone();
        for part in way.iter().map(|part| usize::from(*part)) {
            ty = match &ty {
                Ty::Tuple(parts) => parts.get(part)?.clone(),
                Ty::Named(name, _) if !self.declared.world.types.get(name)?.is_enum => {
                    self.fields(&ty, name, 0).get(part)?.1.clone()
                }
                _ => return None,
            };
        }
        (!way.is_empty()).then(|| {
            (way.to_vec(), if self.has(&ty, "Copy") { CaptureMode::Copy } else { CaptureMode::Move })
        })
    }

    fn closure_body(
        &mut self,
        expr: &syn::ExprClosure,
        wanted: &[Ty],
        gives: &Ty,
    ) -> Result<(Vec<(u16, Pat)>, Ir), Diagnostic> {
        let mut params = Vec::new();
        for (input, ty) in expr.inputs.iter().zip(wanted) {
            let slot = self.temp(ty);
            params.push((slot, self.parameter(input, slot, ty)?));
        }
        let value = self.expr(&expr.body, Some(gives))?;
        let body = self.coerce(value, gives, start(&expr.body))?;
        Ok((params, self.mark_expr(body, &expr.body)))
    }
}
