//! Type checking of formatting macros, such as `panic!("{x} of {:?}", list)`. `machine::words` does the
//! formatting at run time.

use syn::Expr;
use syn::parse::ParseStream;

use super::{Checker, Typed, start, strip_parens};
use crate::builtin::{FORMAT_ERROR, FORMATTER, STRING};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::flow::ReturnBorrows;
use crate::ir::{BorrowKind, CallSite, Ir, Piece};
use crate::machine::Native;
use crate::machine::words::{dbg, format, print, stop};
use crate::types::{Int, Ty};
use crate::value::Value;

impl Checker<'_> {
    /// Type-checks a format string and its arguments. Returns the string's pieces, and the arguments as a
    /// tuple. `is_value` means that the program can read the formatted text, as with `format!` but not
    /// `println!`.
    pub(super) fn template(
        &mut self,
        parts: &[Expr],
        is_value: bool,
        at: SourcePos,
    ) -> Result<(Vec<Piece>, Typed), Diagnostic> {
        let Some(Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(lit), .. })) = parts.first().map(strip_parens)
        else {
            if let Some(Expr::Macro(_)) = parts.first() {
                return Err(Diagnostic::unsupported(
                    at,
                    "a macro as a format string",
                    "write `\"{}\"` before it",
                ));
            }
            let fault = Diagnostic::compile_error(at, "format argument must be a string literal");
            return Err(fault.help("write `\"{}\"` before the value"));
        };
        let (pieces, args) = super::template::read(lit, &parts[1..], is_value)?;
        let (mut values, mut types) = (Vec::new(), Vec::new());
        for arg in &args {
            let here = start(&arg.value);
            if !(arg.is_displayed || arg.is_debugged || arg.is_count) {
                return Err(Diagnostic::compile_error(here, "argument never used")
                    .help("write `{}` for it in the format string"));
            }
            let (ir, ty) = self.compared(&arg.value, None)?;
            let count = Ty::Int(Int::Usize);
            if arg.is_count && !self.infer.unify(self.infer.resolve_deep(&ty).pointee(), &count) {
                return Err(self.mismatch(&count, &ty, here));
            }
            if arg.is_debugged {
                self.require_formattable(&ty, true, here)?;
            }
            if arg.is_displayed {
                self.require_formattable(&ty, false, here)?;
            }
            values.push(ir);
            types.push(ty);
        }
        Ok((pieces, Typed { ir: Ir::List(values), ty: Ty::Tuple(types) }))
    }

    /// Stores a parsed format string, and builds a call to the formatting function `code`.
    fn fill(&mut self, code: Native, pieces: Vec<Piece>, values: Typed, gives: Ty, at: SourcePos) -> Typed {
        let site =
            CallSite { holds: ReturnBorrows::Nothing, ..self.site(at, &values.ty, &gives, "template") };
        let number = Ir::Const(Value::Int(self.made.templates.len() as i128));
        self.made.templates.push(pieces);
        Typed { ir: Ir::Native(code, vec![number, values.ir], Box::new(site)), ty: gives }
    }

    /// Checks a format string and appends `end`. The format string is optional if `end` is not empty, as in
    /// `println!()`.
    fn line(
        &mut self,
        parts: &[Expr],
        end: &str,
        is_value: bool,
        at: SourcePos,
    ) -> Result<(Vec<Piece>, Typed), Diagnostic> {
        let (mut pieces, values) = if parts.is_empty() && !end.is_empty() {
            (Vec::new(), Typed { ir: Ir::List(Vec::new()), ty: Ty::unit() })
        } else {
            self.template(parts, is_value, at)?
        };
        pieces.push(Piece::Text(end.to_owned()));
        Ok((pieces, values))
    }

    /// Lowers `format!`, appending `end` to the result.
    pub(super) fn format(&mut self, parts: &[Expr], end: &str, at: SourcePos) -> Result<Typed, Diagnostic> {
        let (pieces, values) = self.line(parts, end, true, at)?;
        Ok(self.fill(format, pieces, values, Ty::named(STRING, []), at))
    }

    /// Lowers `write!` or `writeln!` to a `Formatter` or `String`.
    pub(super) fn write(&mut self, parts: &[Expr], end: &str, at: SourcePos) -> Result<Typed, Diagnostic> {
        let Some((to, parts)) = parts.split_first() else {
            return Err(Diagnostic::compile_error(at, "`write!` needs a destination"));
        };
        let to = self.sink(to)?;
        let text = self.format(parts, end, at)?;
        Ok(self.write_into(to, text, at))
    }

    /// Lowers a chain such as `f.debug_struct("A").field("b", &self.b).finish()`, or its `debug_tuple`
    /// equivalent. Returns `None` for other calls.
    pub(super) fn debug_builder(
        &mut self,
        finish: &syn::ExprMethodCall,
    ) -> Result<Option<Typed>, Diagnostic> {
        let (mut first, mut fields, at) = (finish, Vec::new(), SourcePos::from(finish.method.span()));
        while let Expr::MethodCall(call) = strip_parens(&first.receiver) {
            first = call;
            if call.method != "field" {
                break;
            }
            fields.insert(0, call);
        }
        let is_struct = first.method == "debug_struct";
        if !is_struct && first.method != "debug_tuple" {
            return Ok(None);
        }
        let refusal = || {
            Diagnostic::unsupported(at, &format!("this use of `{}`", first.method), "write `write!(f, …)`")
        };
        let label = |call: &syn::ExprMethodCall| match call.args.first() {
            Some(Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(label), .. })) if !label.value().is_empty() => {
                Ok(label.value())
            }
            _ => Err(refusal()),
        };
        let (to, (open, close)) =
            (self.sink(&first.receiver)?, if is_struct { (" { ", " }") } else { ("(", ")") });
        let (mut pieces, mut values, mut types) = (vec![Piece::Text(label(first)?)], Vec::new(), Vec::new());
        for (nth, field) in fields.into_iter().enumerate() {
            let name = if is_struct { label(field)? + ": " } else { String::new() };
            let value = self.expr(field.args.get(is_struct.into()).ok_or_else(refusal)?, None)?;
            self.require_trait(&value.ty, "Debug", field.method.span().into());
            pieces.extend([
                Piece::Text([if nth == 0 { open } else { ", " }, &name].concat()),
                Piece::Field(nth),
            ]);
            values.push(value.ir);
            types.push(value.ty);
        }
        pieces.extend((!values.is_empty()).then(|| Piece::Text(close.to_owned())));
        let text = self.fill(
            format,
            pieces,
            Typed { ir: Ir::List(values), ty: Ty::Tuple(types) },
            Ty::named(STRING, []),
            at,
        );
        Ok(Some(self.write_into(to, text, at)))
    }

    /// Mutably borrows the `Formatter` or `String` that is the destination of a write.
    fn sink(&mut self, to: &Expr) -> Result<Ir, Diagnostic> {
        let mut placed = self.place(to)?;
        let whole = self.known(&placed.ty, start(to))?;
        while !self.look(&placed.ty).is(FORMATTER) && !self.look(&placed.ty).is(STRING) {
            placed = self.deref_place(placed).ok_or_else(|| {
                let fault = Diagnostic::compile_error(
                    start(to),
                    format!("cannot write into `{}`", self.show(&whole)),
                );
                fault.help("name the `Formatter` or the `String` first")
            })?;
        }
        self.check_mutable(&placed, to, "borrow")?;
        Ok(Ir::Borrow(placed.at, BorrowKind::Receiver, start(to)))
    }

    fn write_into(&mut self, to: Ir, text: Typed, at: SourcePos) -> Typed {
        let gives = Ty::named("Result", [Ty::unit(), Ty::named(FORMAT_ERROR, [])]);
        self.native("Formatter::write_str", vec![to, text.ir], gives, at)
    }

    /// Requires that `ty` implements `Debug` if `is_debug` is set, and `Display` otherwise.
    pub(super) fn require_formattable(
        &mut self,
        ty: &Ty,
        is_debug: bool,
        at: SourcePos,
    ) -> Result<(), Diagnostic> {
        if is_debug {
            self.require_trait(ty, "Debug", at);
            return Ok(());
        }
        let known = self.look(ty);
        if self.has(&known, "Display") {
            self.require_trait(ty, "Display", at);
            return Ok(());
        }
        let what = format!(
            "`{}` doesn't implement `std::fmt::Display`",
            self.show(self.infer.resolve_deep(ty).pointee())
        );
        Err(Diagnostic::compile_error(at, what).help("write `{:?}`"))
    }

    /// Lowers `print!` and related macros, appending `end` to the output.
    pub(super) fn print(&mut self, parts: &[Expr], end: &str, at: SourcePos) -> Result<Typed, Diagnostic> {
        let (pieces, values) = self.line(parts, end, false, at)?;
        Ok(self.fill(print, pieces, values, Ty::unit(), at))
    }

    /// Lowers `dbg!`, which prints each argument with its source text and returns it.
    pub(super) fn dbg(
        &mut self,
        invocation: &syn::Macro,
        want: Option<&Ty>,
        at: SourcePos,
    ) -> Result<Typed, Diagnostic> {
        let parts = invocation
            .parse_body_with(|input: ParseStream<'_>| input.parse_terminated(with_source, syn::Token![,]))
            .map_err(|bad| Diagnostic::compile_error(bad.span(), bad.to_string()))?;
        let label = format!("[line {}]", at.line);
        if parts.is_empty() {
            let lit = syn::Lit::Str(syn::LitStr::new(&label, invocation.bang_token.span));
            return self.print(&[Expr::Lit(syn::ExprLit { attrs: Vec::new(), lit })], "\n", at);
        }
        let mut shown = Vec::new();
        for (part, source) in &parts {
            let Typed { ir, ty } = self.expr(part, want.filter(|_| parts.len() == 1))?;
            self.require_formattable(&ty, true, start(part))?;
            let site = self.site(at, &ty, &ty, "dbg");
            let args = vec![Ir::Const(Value::Str(format!("{label} {source} = ").into())), ir];
            shown.push(Typed { ir: Ir::Native(dbg, args, Box::new(site)), ty });
        }
        if shown.len() == 1 {
            return Ok(shown.remove(0));
        }
        let (values, types) = shown.into_iter().map(|it| (it.ir, it.ty)).unzip();
        Ok(Typed { ir: Ir::List(values), ty: Ty::Tuple(types) })
    }

    /// Lowers a panic whose message is `before` followed by the formatted arguments.
    pub(super) fn stop_with(
        &mut self,
        before: &str,
        parts: &[Expr],
        at: SourcePos,
    ) -> Result<Ir, Diagnostic> {
        let (mut pieces, values) = self.template(parts, false, at)?;
        if let [] | [Piece::Text(_)] = &pieces[..] {
            let text = if let Some(Piece::Text(text)) = pieces.first() { text } else { "" };
            return Ok(Ir::Stop(Box::new(Diagnostic::runtime_error(at, format!("{before}{text}")))));
        }
        pieces.insert(0, Piece::Text(before.to_owned()));
        Ok(self.formatted_panic(stop, pieces, values, at))
    }

    /// Builds a panic whose message is formatted at run time by the native function `code`.
    pub(super) fn formatted_panic(
        &mut self,
        code: Native,
        pieces: Vec<Piece>,
        values: Typed,
        at: SourcePos,
    ) -> Ir {
        let told = self.fill(code, pieces, values, Ty::Never, at).ir;
        // The trailing `Stop` tells the borrow checker that execution does not continue.
        Ir::Block(vec![told, Ir::Stop(Box::new(Diagnostic::runtime_error(at, "explicit panic")))], Vec::new())
    }
}

/// Parses an expression, and returns it with its source text collapsed to one line.
fn with_source(input: ParseStream<'_>) -> syn::Result<(Expr, String)> {
    let mut cursor = input.cursor();
    let mut span = cursor.span();
    let expr = input.parse()?;
    while cursor != input.cursor()
        && let Some((token, next)) = cursor.token_tree()
    {
        span = span.join(token.span()).unwrap_or(span);
        cursor = next;
    }
    let source = span.source_text().unwrap_or_default();
    Ok((expr, source.split_whitespace().collect::<Vec<_>>().join(" ")))
}
