//! Type checking of expressions that construct a struct or enum variant.

use syn::Expr;

use super::path::Target;
use super::place::TypedPlace;
use super::{Checker, Typed, start, strip_parens};
use crate::declarations::Kind;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::{Ir, PlaceExpr};
use crate::types::{Name, Ty};

impl Checker<'_> {
    /// Returns the names and types of a struct's or variant's fields, for constructing it. Unlike
    /// [`Checker::fields`], this leaves associated types such as `T::Item` to be resolved later, since `T`
    /// may only be inferred from the field values.
    fn open_fields(&mut self, ty: &Ty, type_name: &Name, variant: usize, at: SourcePos) -> Vec<(Name, Ty)> {
        self.fields(ty, type_name, variant)
            .into_iter()
            .map(|(name, ty)| (name, self.normalised(&ty, at)))
            .collect()
    }

    /// Checks a tuple struct or tuple variant constructor, such as `Some(1)` or `Lamport(0)`.
    pub(super) fn make_tuple(
        &mut self,
        ty: Ty,
        type_name: &Name,
        variant: usize,
        args: &[&Expr],
        want: Option<&Ty>,
        at: SourcePos,
    ) -> Result<Typed, Diagnostic> {
        let own = &self.declared.world.types[type_name];
        let (kind, is_enum, name) =
            (own.variants[variant].kind, own.is_enum, own.variants[variant].name.clone());
        if kind == Kind::Named {
            return Err(Diagnostic::compile_error(at, format!("`{name}` has named fields"))
                .help(format!("write `{name} {{ … }}`")));
        }
        let fields = self.open_fields(&ty, type_name, variant, at);
        self.check_arity(args.len(), fields.len(), if is_enum { "variant" } else { "struct" }, at)?;
        // The expected type is only a hint: `Some(&x)` may still be coerced to a different `Option<&T>`.
        if let Some(Ty::Named(wanted, types)) = want.map(|want| self.look(want))
            && wanted == *type_name
            && let Ty::Named(_, mine) = &ty
        {
            for (mine, wanted) in mine.iter().zip(&types) {
                self.infer.unify(mine, wanted);
            }
        }
        let args = args
            .iter()
            .zip(&fields)
            .map(|(arg, (_, ty))| self.value(arg, ty))
            .collect::<Result<Vec<_>, _>>()?;
        Ok(Typed { ir: made(is_enum, variant, args), ty })
    }

    /// Checks a struct literal such as `Lamport { time: 0 }`.
    pub(super) fn make_struct(
        &mut self,
        make: &syn::ExprStruct,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let at = start(&Expr::Struct(make.clone()));
        let path = syn::ExprPath { attrs: Vec::new(), qself: None, path: make.path.clone() };
        let Target::Make(ty, of, variant) = self.struct_target(&path)? else {
            return Err(Diagnostic::compile_error(at, "expected a struct or a variant"));
        };
        self.apply_variant_turbofish(&ty, &make.path)?;
        if let Some(want) = want.filter(|want| matches!(self.look(want), Ty::Named(name, _) if name == of)) {
            self.infer.unify(&ty, want);
        }
        let fields = self.open_fields(&ty, &of, variant, at);
        let is_enum = self.declared.world.types[&of].is_enum;
        // Fields are evaluated in source order, but stored in declaration order.
        let mut steps = Vec::new();
        let mut parts: Vec<Option<Ir>> = vec![None; fields.len()];
        let in_order = make.rest.is_none()
            && make.fields.iter().zip(&fields).all(|(given, (name, _))| member(&given.member) == **name);
        for given in &make.fields {
            let name = member(&given.member);
            let field_at = start(&given.expr);
            let Some(index) = fields.iter().position(|(it, _)| **it == *name) else {
                let near = super::nearest(&name, fields.iter().map(|(name, _)| &**name));
                return Err(Diagnostic::compile_error(
                    field_at,
                    format!("`{of}` has no field named `{name}`"),
                )
                .help(near));
            };
            if parts[index].is_some() {
                return Err(Diagnostic::compile_error(
                    field_at,
                    format!("field `{name}` specified more than once"),
                ));
            }
            let value = self.value(&given.expr, &fields[index].1)?;
            parts[index] = Some(if in_order {
                value
            } else {
                let slot = self.temp(&fields[index].1);
                steps.push(Ir::Set(PlaceExpr::Slot(slot), Box::new(value), field_at));
                Ir::Move(PlaceExpr::Slot(slot), field_at)
            });
        }
        if let Some(rest) = &make.rest
            && is_simple_place(rest)
        {
            // Move only the missing fields out of the base.
            let base = self.place(rest)?;
            if !self.infer.unify(&base.ty, &ty) {
                return Err(self.mismatch(&ty, &base.ty, start(rest)));
            }
            for (index, part) in parts.iter_mut().enumerate().filter(|(_, part)| part.is_none()) {
                let at = PlaceExpr::Part(Box::new(base.at.clone()), index as u16);
                let taken = TypedPlace { at, ty: fields[index].1.clone(), owner: base.owner.clone() };
                *part = Some(self.take(taken, rest)?.ir);
            }
        } else if let Some(rest) = &make.rest {
            let base = self.expr(rest, Some(&ty))?;
            let base = Typed { ir: self.coerce(base, &ty, start(rest))?, ty: ty.clone() };
            let slot = self.temp(&ty);
            steps.push(Ir::Set(PlaceExpr::Slot(slot), Box::new(base.ir), start(rest)));
            for (index, part) in parts.iter_mut().enumerate() {
                let from = PlaceExpr::Part(Box::new(PlaceExpr::Slot(slot)), index as u16);
                part.get_or_insert(Ir::Move(from, start(rest)));
            }
        }
        let missing: Vec<&str> = parts
            .iter()
            .zip(&fields)
            .filter(|(part, _)| part.is_none())
            .map(|(_, (name, _))| &**name)
            .collect();
        if !missing.is_empty() {
            let what =
                format!("missing fields `{}` in initializer of `{}`", missing.join("`, `"), self.show(&ty));
            return Err(Diagnostic::compile_error(
                at,
                what.replace("fields", if missing.len() == 1 { "field" } else { "fields" }),
            ));
        }
        let ir = made(is_enum, variant, parts.into_iter().flatten().collect());
        if steps.is_empty() {
            return Ok(Typed { ir, ty });
        }
        steps.push(ir);
        Ok(Typed { ir: Ir::Block(steps, Vec::new()), ty })
    }
}

/// Returns whether an expression is a variable or part of one, and so can be evaluated twice without side
/// effects.
fn is_simple_place(callee: &Expr) -> bool {
    match strip_parens(callee) {
        Expr::Path(path) => path.path.get_ident().is_some(),
        Expr::Index(index) => is_simple_place(&index.expr) && is_simple_place(&index.index),
        Expr::Reference(reference) => is_simple_place(&reference.expr),
        Expr::Lit(_) => true,
        Expr::Field(field) => is_simple_place(&field.base),
        Expr::Unary(syn::ExprUnary { op: syn::UnOp::Deref(_), expr, .. }) => is_simple_place(expr),
        _ => false,
    }
}

fn made(is_enum: bool, variant: usize, parts: Vec<Ir>) -> Ir {
    let constant = |part: &Ir| if let Ir::Const(value) = part { Some(value.clone()) } else { None };
    match parts.iter().map(constant).collect::<Option<Vec<_>>>() {
        // A constant can be borrowed for `'static`.
        Some(values) if is_enum => Ir::Const(crate::value::Value::Variant(variant as u16, values)),
        Some(values) => Ir::Const(crate::value::Value::List(values)),
        None if is_enum => Ir::Variant(variant as u16, parts),
        None => Ir::List(parts),
    }
}

fn member(member: &syn::Member) -> String {
    match member {
        syn::Member::Named(name) => name.to_string(),
        syn::Member::Unnamed(index) => index.index.to_string(),
    }
}
