//! The supported macros: `vec!`, `matches!`, formatting and printing, assertions and panics.

use syn::Expr;

use super::{Checker, Typed, start};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::{Ir, Piece, PlaceExpr, Relation, Style};
use crate::machine::difference::stop_unequal;
use crate::machine::{unwritten, words};
use crate::types::Ty;
use crate::value::Value;

/// Returns whether [`Checker::macro_call`] supports a macro with this name.
pub(crate) fn is_macro(name: &str) -> bool {
    let printing =
        matches!(name, "print" | "println" | "eprint" | "eprintln" | "dbg" | "format" | "write" | "writeln");
    printing
        || matches!(name, "todo" | "unimplemented" | "panic" | "unreachable" | "vec" | "matches")
        || matches!(name.trim_prefix("debug_"), "assert" | "assert_eq" | "assert_ne")
}

impl Checker<'_> {
    pub(super) fn macro_call(
        &mut self,
        invocation: &syn::Macro,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let name = invocation.path.segments.last().map_or_else(String::new, |it| it.ident.to_string());
        let at =
            invocation.path.segments.first().map_or_else(SourcePos::default, |it| it.ident.span().into());
        let parts = |invocation: &syn::Macro| {
            let parse = syn::punctuated::Punctuated::<Expr, syn::Token![,]>::parse_terminated;
            let parts = invocation
                .parse_body_with(parse)
                .map_err(|bad| Diagnostic::compile_error(bad.span(), bad.to_string()))?;
            Ok::<Vec<Expr>, Diagnostic>(parts.into_iter().collect())
        };
        let stop = |fault: Diagnostic| Ok(Typed { ir: Ir::Stop(Box::new(fault)), ty: Ty::Never });
        self.made.uses.asserts |= name == "panic" || name.contains("assert");
        match name.as_str() {
            "todo" | "unimplemented" => stop(unwritten(at)),
            "panic" | "unreachable" => {
                let parts = parts(invocation)?;
                let before = if name == "panic" { "" } else { "internal error: entered unreachable code" };
                let ir = match (parts.is_empty(), before) {
                    (true, "") => Ir::Stop(Box::new(Diagnostic::runtime_error(at, "explicit panic"))),
                    (true, before) => Ir::Stop(Box::new(Diagnostic::runtime_error(at, before))),
                    (false, "") => self.stop_with("", &parts, at)?,
                    (false, before) => self.stop_with(&format!("{before}: "), &parts, at)?,
                };
                Ok(Typed { ir, ty: Ty::Never })
            }
            "assert" | "debug_assert" => {
                let parts = parts(invocation)?;
                let Some(test) = parts.first() else {
                    return Err(Diagnostic::compile_error(at, "`assert!` needs a condition"));
                };
                let test = self.value(test, &Ty::Bool)?;
                let other = if parts.len() > 1 {
                    self.stop_with("", &parts[1..], at)?
                } else {
                    Ir::Stop(Box::new(Diagnostic::runtime_error(at, "assertion failed")))
                };
                Ok(Typed {
                    ir: Ir::If(Box::new(test), Box::new(Ir::List(Vec::new())), Box::new(other)),
                    ty: Ty::unit(),
                })
            }
            "assert_eq" | "assert_ne" | "debug_assert_eq" | "debug_assert_ne" => {
                let parts = parts(invocation)?;
                let [left, right, rest @ ..] = parts.as_slice() else {
                    return Err(Diagnostic::compile_error(at, format!("`{name}!` needs two values")));
                };
                let (relation, sign) =
                    if name.ends_with("eq") { (Relation::Equal, "==") } else { (Relation::Unequal, "!=") };
                let sides = self.comparison_operands(relation, left, right)?;
                // Evaluate both sides once into temporaries, which the failure message reuses.
                let (mut steps, mut ends, mut types) = (Vec::new(), Vec::new(), Vec::new());
                for ((ir, ty), side) in sides.into_iter().zip([left, right]) {
                    self.require_formattable(&ty, true, start(side))?;
                    let slot = self.temp(&ty);
                    steps.push(Ir::Set(PlaceExpr::Slot(slot), Box::new(ir), at));
                    ends.push(Ir::Copy(PlaceExpr::Slot(slot), at));
                    types.push(ty);
                }
                let [a, b] = [ends[0].clone(), ends[1].clone()].map(Box::new);
                let mut text = vec![Piece::Text(format!("assertion `left {sign} right` failed"))];
                let more = if rest.is_empty() {
                    Typed { ir: Ir::List(Vec::new()), ty: Ty::unit() }
                } else {
                    let (pieces, more) = self.template(rest, false, at)?;
                    text.push(Piece::Text(": ".to_owned()));
                    text.extend(pieces);
                    more
                };
                let (Ir::List(mut values), Ty::Tuple(mut known)) = (more.ir, more.ty) else {
                    unreachable!("a text has a list of values")
                };
                for (place, before) in (values.len()..).zip([" (left: ", ", right: "]) {
                    text.extend([Piece::Text(before.to_owned()), Piece::Value(place, Style::debug())]);
                }
                text.push(Piece::Text(")".to_owned()));
                let test = Ir::Compare(relation, self.type_id(&types[0]), a, b);
                values.extend(ends);
                known.extend(types);
                let code = if relation == Relation::Equal { stop_unequal } else { words::stop };
                let told = self.formatted_panic(
                    code,
                    text,
                    Typed { ir: Ir::List(values), ty: Ty::Tuple(known) },
                    at,
                );
                steps.push(Ir::If(Box::new(test), Box::new(Ir::List(Vec::new())), Box::new(told)));
                Ok(Typed { ir: Ir::Block(steps, Vec::new()), ty: Ty::unit() })
            }
            "vec" => self.vec(invocation, want, at),
            "matches" => {
                let (value, pat, guard) = invocation
                    .parse_body_with(|input: syn::parse::ParseStream<'_>| {
                        let value: Expr = input.parse()?;
                        input.parse::<syn::Token![,]>()?;
                        let pat = syn::Pat::parse_multi_with_leading_vert(input)?;
                        let guard = input.parse::<Option<syn::Token![if]>>()?;
                        let guard = guard.map(|_| input.parse::<Expr>()).transpose()?;
                        input.parse::<Option<syn::Token![,]>>()?;
                        Ok((value, pat, guard))
                    })
                    .map_err(|bad| Diagnostic::compile_error(bad.span(), bad.to_string()))?;
                let names = self.names.len();
                let placed = self.scrutinee(&value, None)?;
                self.inferred(&placed.ty, start(&value))?;
                let pat = self.pattern(&pat, &placed.ty)?;
                let mut ir = Ir::Is(placed.at, Box::new(pat), at);
                if let Some(guard) = guard {
                    ir = Ir::Guarded(Box::new(ir), Box::new(self.value(&guard, &Ty::Bool)?));
                }
                self.names.truncate(names);
                Ok(Typed { ir, ty: Ty::Bool })
            }
            "println" | "eprintln" => self.print(&parts(invocation)?, "\n", at),
            "print" | "eprint" => self.print(&parts(invocation)?, "", at),
            "format" => self.format(&parts(invocation)?, "", at),
            "write" => self.write(&parts(invocation)?, "", at),
            "writeln" => self.write(&parts(invocation)?, "\n", at),
            "dbg" => self.dbg(invocation, want, at),
            _ => Err(crate::items::unknown(at, &format!("{name}!"))),
        }
    }

    pub(super) fn vec(
        &mut self,
        invocation: &syn::Macro,
        want: Option<&Ty>,
        at: SourcePos,
    ) -> Result<Typed, Diagnostic> {
        let item = match want.map(|want| self.look(want)) {
            Some(Ty::Named(name, args)) if &*name == "Vec" => args[0].clone(),
            _ => self.infer.fresh(),
        };
        let ty = Ty::named("Vec", [item.clone()]);
        let repeated = invocation.parse_body_with(|input: syn::parse::ParseStream<'_>| {
            let value: Expr = input.parse()?;
            input.parse::<syn::Token![;]>()?;
            Ok((value, input.parse::<Expr>()?))
        });
        if let Ok((value, count)) = repeated {
            self.require_trait(&item, "Clone", start(&value));
            let value = self.value(&value, &item)?;
            let count = self.value(&count, &Ty::Int(crate::types::Int::Usize))?;
            return Ok(Typed { ir: Ir::Repeat(Box::new(value), Box::new(count), at), ty });
        }
        let parse = syn::punctuated::Punctuated::<Expr, syn::Token![,]>::parse_terminated;
        let parts = invocation
            .parse_body_with(parse)
            .map_err(|bad| Diagnostic::compile_error(bad.span(), bad.to_string()))?;
        let mut ir = self.items(parts.iter(), &item)?;
        // A vector is built each time, even if its elements are constants.
        if let Ir::Const(Value::List(values)) = ir {
            ir = Ir::List(values.into_iter().map(Ir::Const).collect());
        }
        Ok(Typed { ir, ty })
    }
}
