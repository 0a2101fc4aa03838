//! Method resolution with automatic dereferencing, as in `rustc`.

use syn::Expr;

use super::place::{Owner, TypedPlace};
use super::precedence::Skipped;
use super::{Checker, LISTS, Typed, describe_place, nearest, start};
use crate::builtin::{CHAR, FLOAT, FLOAT32, HEAP};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::{BorrowKind, Ir, PlaceExpr};
use crate::library::{self, Signature};
use crate::types::{Int, Ty};

/// Method names from other languages and their Rust equivalents, for "did you mean" hints. `rustc` suggests
/// some of these too.
const METHOD_ALIASES: [(&str, &str); 12] = [
    ("length", "len"),
    ("size", "len"),
    ("count", "len"),
    ("add", "push"),
    ("append", "push"),
    ("push_back", "push"),
    ("add", "insert"),
    ("push", "insert"),
    ("put", "insert"),
    ("has", "contains"),
    ("includes", "contains"),
    ("delete", "remove"),
];

/// Unsupported standard library methods, as (receiver kind, method names, suggested alternative).
///
/// The kinds are `n` (integer), `l` (list), `i` (iterator), `m` (map or set), `o` (`Option` or `Result`), `t`
/// (string), `c` (`char`), `f` (float) and `h` (heap).
const UNSUPPORTED_METHODS: &[(&str, &[&str], &str)] = &[
    ("l", &["chunks_exact", "chunks_mut", "rchunks"], "write `.chunks(…)`, or a `for` loop over the indices"),
    ("l", &["select_nth_unstable"], "write `.sort()`"),
    ("l", &["make_contiguous"], "write `.iter()`"),
    ("l", &["par_iter"], "write `.iter()`: there are no threads here"),
    ("i", &["by_ref"], "write a `while let` loop with `.next()`"),
    ("i", &["size_hint"], "write `.count()`"),
    ("i", &["next_if_eq"], "write `.next_if(…)`"),
    ("m", &["first_entry", "last_entry"], "write `.iter().next()` or `.iter().next_back()`"),
    ("m", &["append"], "write `.extend(…)`, or a `for` loop"),
    ("o", &["inspect"], "write `if let`"),
    ("h", &["peek_mut"], "write `.pop()`, and `.push(…)` what you have changed"),
    ("t", &["as_ref"], "write `.as_str()`"),
    ("n", &["fetch_add", "fetch_sub"], "write `+=` or `-=` on a plain integer"),
    ("n", &["fetch_max", "fetch_min"], "write `a = a.max(b)` or `a = a.min(b)` on a plain integer"),
    ("n", &["compare_exchange", "compare_exchange_weak", "fetch_update"], "write `if` and an assignment"),
    ("n", &["abs_diff"], "write `(a - b).abs()`"),
    ("n", &["is_multiple_of"], "write `a % b == 0`"),
    ("n", &["midpoint"], "write `(a + b) / 2`"),
    ("n", &["next_power_of_two"], "write a `while` loop"),
    (
        "n",
        &["checked_shl", "checked_shr", "rotate_left", "rotate_right", "swap_bytes", "reverse_bits"],
        "write `<<` and `>>`",
    ),
    ("n", &["to_le_bytes", "to_be_bytes"], "write `>>` and `as u8`"),
    ("n", &["wrapping_pow", "overflowing_pow"], "write `.checked_pow(…)`"),
    ("t", &["bytes", "as_bytes", "char_indices", "find", "pop", "insert", "remove"], "write `.chars()`"),
    (
        "t",
        &["lines", "split_whitespace", "splitn", "rsplit", "rsplit_once"],
        "write `.split(…)` or `.split_once(…)`",
    ),
    (
        "t",
        &["trim_start", "trim_end", "trim_start_matches", "trim_end_matches"],
        "write `.trim()` or `.strip_prefix(…)`",
    ),
    ("t", &["trim_prefix"], "write `text.strip_prefix(…).unwrap_or(text)`"),
    ("t", &["trim_suffix"], "write `text.strip_suffix(…).unwrap_or(text)`"),
    ("t", &["strip_circumfix"], "write `.strip_prefix(…)` and then `.strip_suffix(…)`"),
    (
        "f",
        &["algebraic_add", "algebraic_sub", "algebraic_mul", "algebraic_div", "algebraic_rem"],
        "write the operator, such as `+`, whose result is the same on every machine",
    ),
    ("t", &["replace", "repeat", "to_uppercase", "to_lowercase"], "write a `for` loop with `.push(…)`"),
    (
        "c",
        &["is_ascii_digit", "is_numeric", "is_alphabetic", "is_whitespace"],
        "write `matches!(c, '0'..='9')` or the like",
    ),
    ("c", &["to_digit"], "write `c as u32 - '0' as u32`"),
    ("f", &["log", "log2"], "write `x.ln() / base.ln()`"),
    ("f", &["is_nan"], "write `x != x`"),
    ("f", &["is_finite"], "write `x.abs() < f64::INFINITY`"),
    ("f", &["is_infinite"], "write `x.abs() == f64::INFINITY`"),
    ("f", &["trunc"], "write `as i64`"),
];

/// Returns the suggested alternative to an unsupported method. `kind` is a receiver kind from
/// [`UNSUPPORTED_METHODS`], or empty for any receiver.
pub(crate) fn absent_method(kind: &str, name: &str) -> Option<&'static str> {
    UNSUPPORTED_METHODS
        .iter()
        .find(|(of, names, _)| of.contains(kind) && names.contains(&name))
        .map(|(.., help)| *help)
}

impl Checker<'_> {
    pub(super) fn method_call(
        &mut self,
        call: &syn::ExprMethodCall,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let at = SourcePos::from(call.method.span());
        let name = call.method.to_string();
        if name == "finish"
            && let Some(written) = self.debug_builder(call)?
        {
            return Ok(written);
        }
        if name == "fmt" && self.scope.is_debug {
            return Err(Diagnostic::unsupported(
                at,
                "`fmt` within `Debug`",
                "write `write!(f, \"{:?}\", …)`",
            ));
        }
        let turbofish: Vec<Ty> = match &call.turbofish {
            Some(types) => {
                let types = types.args.iter().filter_map(|arg| match arg {
                    syn::GenericArgument::Type(ty) => Some(self.resolve_annotation(ty)),
                    _ => None,
                });
                types.collect::<Result<_, _>>()?
            }
            None => Vec::new(),
        };
        let args: Vec<&Expr> = call.args.iter().collect();
        let mut placed = self.place(&call.receiver)?;
        // The place and type of a range receiver, if the method advances it.
        let mut range: Option<(PlaceExpr, &'static str)> = None;
        let whole = self.known_receiver(&placed.ty, &call.receiver, &name)?;
        let skipped = self.skipped(&whole, &name, &args);
        loop {
            let ty = self.look(&placed.ty);
            if name == "into_iter"
                && let Some((items, _)) = self.declared.world.items(&self.infer.resolve_deep(&ty))
            {
                let value = self.take(placed, &call.receiver)?;
                let ir = self.coerce_to_iterator(value, &items, at)?;
                return Ok(Typed { ir, ty: Ty::named("Iter", [items]) });
            }
            // The clone of a `&&T` is a `&T`.
            if name == "clone"
                && want.is_some_and(|want| matches!(self.look(want), Ty::Ref(..)))
                && matches!(self.infer.resolve_deep(&whole), Ty::Ref(_, to) if matches!(*to, Ty::Ref(false, _)) && *to == self.infer.resolve_deep(&ty))
            {
                return self.take(placed, &call.receiver);
            }
            if name == "clone" && args.is_empty() && self.infer.resolve_deep(&ty) == Ty::Str.into_ref(false) {
                return self.take(placed, &call.receiver);
            }
            // `as_ref` gives a slice here, whereas `rustc` can also infer a reference to the vector itself.
            if matches!(name.as_str(), "as_ref" | "as_mut")
                && ty.is("Vec")
                && want
                    .is_some_and(|want| matches!(self.look(want), Ty::Ref(_, to) if self.look(&to).is("Vec")))
            {
                return Err(Diagnostic::unsupported(
                    at,
                    &format!("`{name}` to a `Vec`"),
                    "borrow it with `&`",
                ));
            }
            // `clock.max(seen)` is not the element-wise maximum that a beginner expects.
            let is_whole = matches!(name.as_str(), "max" | "min") && !args.is_empty() && self.is_list(&ty);
            let explain = |fault: Diagnostic| if is_whole { fault.help(LISTS) } else { fault };
            if let Some((signature, receiver, on)) =
                self.receiver(&placed, &ty, &name, skipped, &call.receiver).map_err(explain)?
            {
                self.check_not_hidden(&ty, &name, at)?;
                let of_range = library::find("Subslice", &name).filter(|_| {
                    matches!(on, Ty::Slice(_)) && args.first().is_some_and(|arg| self.is_range(arg))
                });
                let signature = of_range.cloned().unwrap_or(signature);
                let iter = match (&range, &receiver.ir) {
                    (Some(_), Ir::Borrow(PlaceExpr::Temp(slot, _), ..)) => Some(*slot),
                    _ => None,
                };
                let called =
                    self.call_function(&signature, Some(&on), &turbofish, Some(receiver), &args, want, at);
                let called = match (called, range.take(), iter) {
                    (Ok(called), Some(range), Some(iter)) => Ok(self.advance_range(called, range, iter, at)),
                    (called, ..) => called,
                };
                let is_of_argument =
                    |fault: &Diagnostic| args.first().is_some_and(|arg| fault.at == start(arg));
                let is_number = |ty: &Ty| matches!(ty, Ty::Ref(_, to) if self.infer.is_number(to));
                let stars = is_number(&ty)
                    && matches!(name.as_str(), "max" | "min" | "cmp" | "partial_cmp" | "clamp");
                return called.map_err(|fault| match args.first() {
                    Some(arg) if is_of_argument(&fault) && stars => {
                        let (a, b) = (describe_place(&call.receiver), describe_place(arg));
                        let star = if fault.what.contains("found `&") { "*" } else { "" };
                        fault.help(format!("use the numbers: `(*{a}).{name}({star}{b})`"))
                    }
                    None if name == "clone"
                        && fault.at == at
                        && matches!(whole, Ty::Ref(false, _))
                        && want.is_none_or(|want| matches!(self.look(want), Ty::Var(_) | Ty::Ref(..))) =>
                    {
                        Diagnostic::unsupported(at, "cloning only the reference", &fault.what)
                    }
                    // The real standard library accepts more argument types for these methods.
                    _ if is_of_argument(&fault)
                        && fault.what.starts_with("mismatched")
                        && (matches!(name.as_str(), "eq" | "ne" | "join")
                            || name.starts_with("get") && fault.what.contains("`Range")) =>
                    {
                        Diagnostic::unsupported(
                            fault.at,
                            &format!("`{name}` with this argument"),
                            &fault.what,
                        )
                    }
                    _ if is_of_argument(&fault) => explain(fault),
                    _ => fault,
                });
            }
            let next = match &ty {
                Ty::Named(of, items) if &**of == "Vec" => {
                    Some(TypedPlace { ty: Ty::Slice(Box::new(items[0].clone())), ..placed.clone() })
                }
                // A slice has no size, so these methods take a reference to it.
                Ty::Slice(_) if matches!(name.as_str(), "into" | "into_iter") => {
                    let ir = Ir::Borrow(placed.at, BorrowKind::Shared, start(&call.receiver));
                    Some(self.materialise(Typed { ir, ty: ty.clone().into_ref(false) }))
                }
                Ty::Array(of, _) => Some(TypedPlace { ty: Ty::Slice(of.clone()), ..placed.clone() }),
                // A range is an iterator itself.
                Ty::Named(of, items)
                    if of.starts_with("Range")
                        && name != "by_ref"
                        && self.declared.world.method(&Ty::named("Iter", []), &name).is_some() =>
                {
                    let item = items[0].clone();
                    let found = self.declared.world.method(&Ty::named("Iter", []), &name);
                    let lent = found.and_then(|it| match it.params.first() {
                        Some(Ty::Ref(is_mutable, _)) => Some(*is_mutable),
                        _ => None,
                    });
                    let value = match lent {
                        // The method only borrows the range, which must stay usable and keep its progress.
                        Some(is_mutable) if placed.owner != Owner::Nobody => {
                            if is_mutable {
                                self.check_mutable(&placed, &call.receiver, "borrow")?;
                                let of = if of.ends_with("Inclusive") { "RangeInclusive" } else { "Range" };
                                range = Some((placed.at.clone(), of));
                            }
                            Typed { ir: Ir::Copy(placed.at, start(&call.receiver)), ty: placed.ty }
                        }
                        _ => self.take(placed, &call.receiver)?,
                    };
                    let ir = self.coerce_to_iterator(value, &item, at)?;
                    let iter = self.materialise(Typed { ir, ty: Ty::named("Iter", [item]) });
                    placed = iter;
                    continue;
                }
                // A `&mut` iterator is itself an iterator, and advances the original.
                Ty::Ref(true, to)
                    if let Ty::Named(of, items) = self.look(to)
                        && &*of == "Iter"
                        && library::find("Iter", &name)
                            .is_some_and(|it| !matches!(it.params[0], Ty::Ref(..))) =>
                {
                    let value = self.take(placed, &call.receiver)?;
                    let ir = self.coerce_to_iterator(value, &items[0], at)?;
                    Some(self.materialise(Typed { ir, ty: Ty::named("Iter", [items[0].clone()]) }))
                }
                _ => self.deref_place(placed),
            };
            match next {
                Some(next) => placed = next,
                None => return Err(explain(self.no_method(&name, &whole, &ty, at))),
            }
        }
    }

    /// Rejects a call of a trait's method if recent Rust gives the receiver an inherent method of that name,
    /// which the interpreter lacks. `rustc` would call the inherent one.
    fn check_not_hidden(&self, receiver: &Ty, name: &str, at: SourcePos) -> Result<(), Diagnostic> {
        let is_on = |test: fn(&Ty) -> bool| test(self.infer.resolve_deep(receiver).pointee());
        let is_hidden = match name {
            "trim_prefix" | "trim_suffix" | "strip_circumfix" => {
                is_on(|ty| matches!(ty, Ty::Str | Ty::Slice(_)))
            }
            "algebraic_add" | "algebraic_sub" | "algebraic_mul" | "algebraic_div" | "algebraic_rem" => {
                is_on(|ty| ty.is(FLOAT) || ty.is(FLOAT32))
            }
            _ => false,
        };
        if is_hidden {
            let help = "Rust calls it instead of your trait's method: give yours another name";
            return Err(Diagnostic::unsupported(at, &format!("the standard method `{name}`"), help));
        }
        Ok(())
    }

    /// Returns whether an expression is evidently a range, without type-checking it.
    fn is_range(&mut self, callee: &Expr) -> bool {
        let is_range = |ty: Ty| matches!(ty, Ty::Named(name, _) if name.starts_with("Range"));
        match super::strip_parens(callee) {
            Expr::Range(_) => true,
            Expr::MethodCall(call) => call.method == "clone" && self.is_range(&call.receiver),
            Expr::Path(_) => self
                .variable(&describe_place(callee))
                .is_some_and(|slot| is_range(self.look(&self.slots[usize::from(slot)].ty))),
            _ => false,
        }
    }

    /// Makes a call such as `range.next()` advance the range itself. The call runs on a temporary iterator in
    /// the stack slot `iter`, so this appends code that copies the remaining bounds back to the range.
    fn advance_range(
        &mut self,
        called: Typed,
        (range, type_name): (PlaceExpr, &'static str),
        iter: u16,
        at: SourcePos,
    ) -> Typed {
        let slot = self.temp(&called.ty);
        let lent = |at_: PlaceExpr, how| Ir::Borrow(at_, how, at);
        let args = vec![lent(range, BorrowKind::Mutable), lent(PlaceExpr::Slot(iter), BorrowKind::Shared)];
        let site = self.site(at, &Ty::unit(), &Ty::unit(), type_name);
        let steps = vec![
            Ir::Set(PlaceExpr::Slot(slot), Box::new(called.ir), at),
            Ir::Native(crate::natives::UPDATE_RANGE, args, Box::new(site)),
            Ir::Move(PlaceExpr::Slot(slot), at),
        ];
        Typed { ir: Ir::Block(steps, Vec::new()), ty: called.ty }
    }

    /// Looks up the method `name` for the type `ty`. Returns its signature, the receiver argument (borrowed
    /// if necessary) and the `Self` type.
    fn receiver(
        &mut self,
        placed: &TypedPlace,
        ty: &Ty,
        name: &str,
        skipped: Skipped,
        callee: &Expr,
    ) -> Result<Option<(Signature, Typed, Ty)>, Diagnostic> {
        let is_open = |ty: &Ty| matches!(ty, Ty::Var(_)) && !self.infer.is_open_number(ty);
        let world = &self.declared.world;
        let method = |on: &Ty| match self.shadowed_method(on, name, Some(ty), start(callee))? {
            None => self.method_or(on, name, world.method(on, name).and_then(|found| skipped.choose(found))),
            found => Ok(found),
        };
        // Try the receiver as it is first. If it is a reference, that includes methods which take `&self` or
        // `&mut self`.
        if let Ty::Ref(is_mutable, to) = ty {
            let to = self.look(to);
            if let Some(found) = method(&to)?.filter(|it| it.has_self && !is_open(&to))
                && let Ty::Ref(asked, _) = found.params[0]
                && (*is_mutable || !asked)
            {
                let inner = self.deref_place(placed.clone()).expect("it is a reference");
                if asked {
                    self.check_mutable(&inner, callee, "borrow")?;
                }
                let ir = Ir::Borrow(
                    inner.at,
                    if asked { BorrowKind::Receiver } else { BorrowKind::Shared },
                    start(callee),
                );
                return Ok(Some((found, Typed { ir, ty: to.clone().into_ref(asked) }, to)));
            }
        }
        let Some(found) = method(ty)? else { return Ok(None) };
        self.check_unambiguous(ty, &found, start(callee))?;
        if !found.has_self {
            let fault = Diagnostic::compile_error(
                start(callee),
                format!("`{name}` is a function of `{}`, not a method", self.show(ty)),
            );
            return Err(fault.help(format!("write `{}::{name}(…)`", self.show(ty))));
        }
        if let Ty::Ref(is_mutable, _) = found.params[0] {
            if is_mutable {
                self.check_mutable(placed, callee, "borrow")?;
            }
            let ir = Ir::Borrow(
                if is_mutable { placed.at.clone() } else { self.promoted(placed.at.clone()) },
                if is_mutable { BorrowKind::Receiver } else { BorrowKind::Shared },
                start(callee),
            );
            return Ok(Some((found, Typed { ir, ty: ty.clone().into_ref(is_mutable) }, ty.clone())));
        }
        if found.params[0].is("Box") && !ty.is("Box") {
            return Err(Diagnostic::unsupported(start(callee), "`self: Box<Self>`", "write `self`"));
        }
        // The method takes `self` by value, which fails for a list behind a reference.
        let value = self.take(placed.clone(), callee)?;
        Ok(Some((found, value, ty.clone())))
    }

    /// Resolves the type of a method's receiver, or returns an error if it is not yet known.
    fn known_receiver(&mut self, ty: &Ty, callee: &Expr, name: &str) -> Result<Ty, Diagnostic> {
        let known = self.look(ty);
        if !matches!(known, Ty::Var(_)) {
            return Ok(known);
        }
        self.resolve_pending()?;
        let known = self.look(ty);
        if self.infer.is_open_number(&known) {
            // A trait provides the method for every integer type.
            if self.method_or(&known, name, self.declared.world.method(&known, name))?.is_some() {
                return Ok(known);
            }
            let what = format!("can't call method `{name}` on ambiguous numeric type `{{integer}}`");
            let help = match super::strip_parens(callee) {
                Expr::Lit(syn::ExprLit { lit: syn::Lit::Int(lit), .. }) => format!("write `{lit}_u64`"),
                Expr::Path(_) => {
                    format!(
                        "write the type where `{}` gets its value: `let {}: u64`",
                        describe_place(callee),
                        describe_place(callee)
                    )
                }
                _ => "add a type suffix to its initial value, as in `0_u64`".to_owned(),
            };
            return Err(Diagnostic::compile_error(start(callee), what).help(help));
        }
        self.known(&known, start(callee))
    }

    /// Returns whether `rustc` would also fail to find the method or other member `name` on `ty`. If not, the
    /// code may be valid Rust, since the interpreter supports only part of the standard library.
    pub(super) fn is_certainly_missing(&self, ty: &Ty, name: &str) -> bool {
        self.declared.world.is_user_defined(ty)
            && !matches!(
                name,
                "hash" | "from" | "try_from" | "borrow" | "borrow_mut" | "clone_into" | "as_ref" | "as_mut"
            )
    }

    pub(super) fn absent_member(&self, ty: &Ty, name: &str, at: SourcePos) -> Diagnostic {
        Diagnostic::unsupported(at, &format!("`{name}` of `{}`", self.show(ty)), "")
    }

    fn no_method(&self, name: &str, whole: &Ty, ty: &Ty, at: SourcePos) -> Diagnostic {
        if self.infer.is_open_number(ty)
            && ["Number", "Signed", "Unsigned"].iter().any(|it| library::find(it, name).is_some())
        {
            let what = format!("can't call method `{name}` on ambiguous numeric type `{{integer}}`");
            return Diagnostic::compile_error(at, what)
                .help("add a type suffix to its initial value, as in `0_u64`");
        }
        let fault = Diagnostic::compile_error(
            at,
            format!("no method named `{name}` found for `{}`", self.show(whole)),
        );
        if ty.is_opaque() && !matches!(name, "fmt" | "hash") {
            return fault.help(format!("add a trait bound to `{ty}` that provides this method"));
        }
        let kind = match ty {
            Ty::Int(_) => "n",
            Ty::Slice(_) => "l",
            Ty::Str => "t",
            Ty::Named(of, _) => match &**of {
                "VecDeque" => "l",
                "Iter" => "i",
                "BTreeMap" | "BTreeSet" | "HashMap" | "HashSet" => "m",
                CHAR => "c",
                FLOAT | FLOAT32 => "f",
                HEAP => "h",
                "Option" | "Result" => "o",
                of if of.starts_with("Range") => "i",
                _ => "-",
            },
            _ => "-",
        };
        if let (Ty::Slice(_), "clone") = (ty, name) {
            let what = format!("`clone` of a `{}`, which is a reference again,", self.show(whole));
            return Diagnostic::unsupported(at, &what, "write `.to_vec()`");
        }
        if name == "fmt" {
            return Diagnostic::compile_error(at, "`fmt` of this type isn't supported here")
                .help("write `write!(f, \"{}\", …)`");
        }
        if let Some(help) = absent_method(kind, name) {
            return Diagnostic::compile_error(at, format!("`{name}` isn't supported here")).help(help);
        }
        let known = self.known_names(ty);
        // Check whether the name comes from another language.
        let other = METHOD_ALIASES.iter().find(|(it, here)| *it == name && known.contains(here));
        let near = match other {
            Some((_, here)) => format!("did you mean `{here}`?"),
            None => nearest(name, known),
        };
        let has = |(_, slot): &&(String, u16)| {
            let mut ty = self.look(&self.slots[usize::from(*slot)].ty);
            while let Ty::Ref(_, to) = &ty {
                ty = self.look(to);
            }
            matches!(&ty, Ty::Named(of, _) if self.declared.world.functions.contains_key(&(of.clone(), name.into())))
        };
        let is_on_items =
            matches!(name, "map" | "filter" | "enumerate" | "zip" | "any" | "all" | "sum" | "rev" | "find");
        let is_mistake = other.is_some()
            || is_on_items && kind == "l"
            || self.is_certainly_missing(ty, name) && !whole.is("Box");
        let fault = if is_mistake { fault } else { self.absent_member(whole, name, at) };
        match (ty, name) {
            _ if near.is_empty() && self.names.iter().any(|it| has(&it)) => {
                let owner = self.names.iter().rfind(has).map_or("", |(owner, _)| owner);
                fault.help(format!("did you mean `{owner}.{name}(…)`?"))
            }
            (Ty::Named(of, _), _)
                if self.declared.world.types.get(of).is_some_and(|own| {
                    !own.is_enum && own.variants[0].fields.iter().any(|(field, _)| &**field == name)
                }) =>
            {
                fault.help("it is a field: write it without `()`")
            }
            (
                Ty::Slice(_),
                "map" | "filter" | "enumerate" | "zip" | "any" | "all" | "max" | "sum" | "rev" | "find",
            ) => fault.help(format!("write `iter()` before it: `.iter().{name}(…)`")),
            (Ty::Named(of, _), "map" | "filter" | "any" | "all")
                if of.starts_with("BTree") || of.starts_with("Hash") =>
            {
                fault.help(format!("write `iter()` before it: `.iter().{name}(…)`"))
            }
            (Ty::Slice(_), "push" | "pop" | "insert" | "remove") => {
                fault.help("only a `Vec` can grow and shrink")
            }
            (Ty::Int(Int::U64 | Int::Usize), "len") => fault.help("a number has no length"),
            _ if !near.is_empty() => fault.help(near),
            _ => fault.help(match kind {
                "l" | "i" | "m" | "h" => "write a `for` loop",
                "o" => "write `match`",
                _ => "",
            }),
        }
    }
}
