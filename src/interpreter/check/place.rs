//! Type checking of place expressions, which can be borrowed, assigned to or moved from.

use super::{Checker, ClosureScope, Typed, describe_place, start, strip_parens};
use crate::builtin::STRING;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::flow::ReturnBorrows;
use crate::ir::{BorrowKind, CallSite, Ir, PlaceExpr};
use crate::types::{Int, Ty};

/// A place expression with its type and the owner of its value.
#[derive(Clone)]
pub(super) struct TypedPlace {
    pub(super) at: PlaceExpr,
    pub(super) ty: Ty,
    pub(super) owner: Owner,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Owner {
    /// The value is owned by the variable in this slot.
    Variable(u16),
    /// The value is a temporary.
    Nobody,
    /// The value is behind a reference. The `bool` says whether it may be mutated through that reference. The
    /// `u16` is the stack slot of the variable that holds the reference, if there is one.
    Lender(bool, Option<u16>),
    /// The value is a list element, which cannot be moved out. Holds the list's owner.
    List(Box<Owner>),
}

impl Checker<'_> {
    /// Checks an expression as a place, storing it in a temporary if it is not a place expression.
    pub(super) fn place(&mut self, expr: &syn::Expr) -> Result<TypedPlace, Diagnostic> {
        let placed = self.place_of_any_size(expr);
        self.within_size(placed, |placed| &placed.ty, expr)
    }

    fn place_of_any_size(&mut self, syntax: &syn::Expr) -> Result<TypedPlace, Diagnostic> {
        match strip_parens(syntax) {
            syn::Expr::Path(path) if path.path.get_ident().is_some() => {
                let name = path.path.get_ident().map(ToString::to_string).unwrap_or_default();
                if let Some(slot) = self.variable(&name) {
                    let ty = self.slots[usize::from(slot)].ty.clone();
                    return Ok(TypedPlace { at: PlaceExpr::Slot(slot), ty, owner: Owner::Variable(slot) });
                }
                self.fresh_place(syntax)
            }
            syn::Expr::Field(field) => self.field(field),
            syn::Expr::Index(index) => self.index(index),
            syn::Expr::Unary(syn::ExprUnary { op: syn::UnOp::Deref(sign), expr, .. }) => {
                let inner = self.place(expr)?;
                let ty = self.known(&inner.ty, start(expr))?;
                // A reference to a closure has the same type as the closure.
                if let Ty::Fn(..) = ty {
                    return Ok(inner);
                }
                if let Ty::Named(name, items) = &ty
                    && &**name == "Vec"
                {
                    return Ok(TypedPlace { ty: Ty::Slice(Box::new(items[0].clone())), ..inner });
                }
                self.deref_place(inner).ok_or_else(|| {
                    let fault = Diagnostic::compile_error(
                        sign.spans[0],
                        format!("type `{}` cannot be dereferenced", self.show(&ty)),
                    );
                    fault.help("remove the `*`")
                })
            }
            _ => self.fresh_place(syntax),
        }
    }

    fn fresh_place(&mut self, expr: &syn::Expr) -> Result<TypedPlace, Diagnostic> {
        let value = self.expr(expr, None)?;
        if self.is_static(expr) {
            self.made.statics.push(crate::value::Value::Gone);
            let at = PlaceExpr::Promoted((self.made.statics.len() - 1) as u16, Box::new(value.ir));
            return Ok(TypedPlace { at, ty: value.ty, owner: Owner::Lender(false, None) });
        }
        Ok(self.materialise(value))
    }

    /// Stores a value in a temporary, or in a static if it is constant, and returns that place.
    pub(super) fn materialise(&mut self, value: Typed) -> TypedPlace {
        let at = match value.ir {
            // A borrowed constant has the `'static` lifetime.
            Ir::Const(value) => {
                self.made.statics.push(value);
                PlaceExpr::Static((self.made.statics.len() - 1) as u16)
            }
            ir => PlaceExpr::Temp(self.temp(&value.ty), Box::new(ir)),
        };
        TypedPlace { at, ty: value.ty, owner: Owner::Nobody }
    }

    /// Promotes a constant temporary to a static, so that a shared borrow of it has the `'static` lifetime.
    /// Other places are unchanged.
    pub(super) fn promoted(&mut self, at: PlaceExpr) -> PlaceExpr {
        match at {
            PlaceExpr::Part(of, part) => PlaceExpr::Part(Box::new(self.promoted(*of)), part),
            PlaceExpr::Index(of, index, spot) => PlaceExpr::Index(Box::new(self.promoted(*of)), index, spot),
            PlaceExpr::Stretch(of, range, spot) => {
                PlaceExpr::Stretch(Box::new(self.promoted(*of)), range, spot)
            }
            PlaceExpr::Temp(slot, value)
                if is_constant(&value)
                    && !self
                        .infer
                        .resolve_deep(&self.slots[usize::from(slot)].ty)
                        .any(&mut |part| part.is("Vec")) =>
            {
                self.made.statics.push(crate::value::Value::Gone);
                PlaceExpr::Promoted((self.made.statics.len() - 1) as u16, value)
            }
            at => at,
        }
    }

    /// Dereferences a place that holds a reference, `Box` or `String`. Returns `None` for other types.
    pub(super) fn deref_place(&self, base: TypedPlace) -> Option<TypedPlace> {
        match self.look(&base.ty) {
            Ty::Ref(is_mutable, to) => {
                let slot = if let PlaceExpr::Slot(slot) = base.at { Some(slot) } else { None };
                // Nothing can be mutated through a `&`, even if it points to a `&mut`.
                let is_mutable = is_mutable && !matches!(base.owner, Owner::Lender(false, _));
                Some(TypedPlace {
                    at: PlaceExpr::Deref(Box::new(base.at)),
                    ty: *to,
                    owner: Owner::Lender(is_mutable, slot),
                })
            }
            Ty::Named(name, args) if &*name == "Box" => {
                Some(TypedPlace { ty: args.into_iter().next()?, ..base })
            }
            string if string.is(STRING) => Some(TypedPlace { ty: Ty::Str, ..base }),
            _ => None,
        }
    }

    fn field(&mut self, field: &syn::ExprField) -> Result<TypedPlace, Diagnostic> {
        let (name, at) = match &field.member {
            syn::Member::Named(name) => (name.to_string(), name.span()),
            syn::Member::Unnamed(index) => (index.index.to_string(), index.span),
        };
        let mut of = self.place(&field.base)?;
        let whole = self.known(&of.ty, start(&field.base))?;
        loop {
            if let Some((part, ty)) = self.part(&of.ty, &name) {
                if self.scope.is_trait && self.scope.on == Some(self.infer.resolve_deep(&of.ty)) {
                    return Err(Diagnostic::compile_error(at, format!("no field `{name}` on type `Self`"))
                        .help("a trait has no fields: declare a method that returns the value"));
                }
                if let Ty::Named(owner, _) = self.look(&of.ty) {
                    self.made.uses.fields.push((owner, part));
                }
                return Ok(TypedPlace { at: PlaceExpr::Part(Box::new(of.at), part), ty, owner: of.owner });
            }
            let ty = self.look(&of.ty);
            match self.deref_place(of) {
                Some(inner) => of = inner,
                None => return Err(self.no_field(&name, &whole, &ty, at.into())),
            }
        }
    }

    /// Returns the index and type of the field `name` of the type `ty`.
    fn part(&self, ty: &Ty, name: &str) -> Option<(u16, Ty)> {
        match self.look(ty) {
            Ty::Tuple(parts) => {
                let index: usize = name.parse().ok()?;
                Some((index as u16, parts.get(index)?.clone()))
            }
            Ty::Named(ty, args) => {
                if let ("Range", "start" | "end") | ("RangeFrom", "start") = (&*ty, name) {
                    return Some((u16::from(name == "end"), args[0].clone()));
                }
                let own = self.declared.world.types.get(&*ty).filter(|own| !own.is_enum)?;
                let fields = &own.variants[0].fields;
                let index = fields.iter().position(|(it, _)| **it == *name)?;
                Some((index as u16, self.reduced(own.with(&fields[index].1, &args))))
            }
            _ => None,
        }
    }

    fn no_field(&self, name: &str, whole: &Ty, ty: &Ty, at: SourcePos) -> Diagnostic {
        let fault =
            Diagnostic::compile_error(at, format!("no field `{name}` on type `{}`", self.show(whole)));
        if self.known_names(ty).contains(&name) {
            return fault.help(format!("it is a method: write `{name}()`"));
        }
        let Ty::Named(of, _) = ty else { return fault };
        let fields =
            self.declared.world.types.get(of).filter(|own| !own.is_enum).map(|own| &own.variants[0].fields);
        let names: Vec<&str> = fields.into_iter().flatten().map(|(name, _)| &**name).collect();
        let near = super::nearest(name, names.iter().copied());
        if near.is_empty() && !names.is_empty() {
            fault.help(format!("it has `{}`", names.join("`, `")))
        } else {
            fault.help(near)
        }
    }

    fn index(&mut self, index: &syn::ExprIndex) -> Result<TypedPlace, Diagnostic> {
        let at = start(&index.index);
        let mut list = self.place(&index.expr)?;
        let whole = self.known(&list.ty, start(&index.expr))?;
        loop {
            let ty = self.look(&list.ty);
            let of = match &ty {
                Ty::Slice(of) | Ty::Array(of, _) => (**of).clone(),
                Ty::Named(name, args) if matches!(&**name, "Vec" | "VecDeque") => args[0].clone(),
                Ty::Named(name, args) if matches!(&**name, "BTreeMap" | "HashMap") => {
                    return self.index_map(index, list, args);
                }
                Ty::Str => {
                    if let syn::Expr::Range(syn::ExprRange { start: None, end: None, .. }) =
                        strip_parens(&index.index)
                    {
                        return Ok(list);
                    }
                    let args = vec![
                        Ir::Borrow(list.at, BorrowKind::Shared, at),
                        self.value(&index.index, &Ty::named("Stretch", []))?,
                    ];
                    let mut part = self.native("str::index", args, Ty::Str.into_ref(false), at);
                    if let Ir::Native(_, _, site) = &mut part.ir {
                        site.holds = ReturnBorrows::First;
                    }
                    let part = self.materialise(part);
                    return Ok(self.deref_place(part).expect("it is a reference"));
                }
                _ if self.overloads("Index", &ty) => return self.own_index(index, list),
                _ => match self.deref_place(list) {
                    Some(inner) => {
                        list = inner;
                        continue;
                    }
                    None => {
                        let what = format!("cannot index into a value of type `{}`", self.show(&whole));
                        return Err(Diagnostic::compile_error(at, what));
                    }
                },
            };
            if let syn::Expr::Range(range) = strip_parens(&index.index) {
                let stretch = self.slice_bounds(range)?;
                let at = PlaceExpr::Stretch(Box::new(list.at), Box::new(stretch), at);
                return Ok(TypedPlace { at, ty: Ty::Slice(Box::new(of)), owner: list.owner });
            }
            let place = self.expr(&index.index, self.hint(&Ty::Int(Int::Usize)))?;
            if let Ty::Named(range, bounds) = self.look(&place.ty)
                && range.starts_with("Range")
                && self.infer.unify(&bounds[0], &Ty::Int(Int::Usize))
            {
                let stretch = self.bounds(place, &*range == "RangeInclusive", at);
                let at = PlaceExpr::Stretch(Box::new(list.at), Box::new(stretch), at);
                return Ok(TypedPlace { at, ty: Ty::Slice(Box::new(of)), owner: list.owner });
            }
            let found = self.show(&place.ty);
            if !self.infer.unify(&place.ty, &Ty::Int(Int::Usize)) {
                let fault = Diagnostic::compile_error(
                    at,
                    format!("a list is indexed by `usize`, but this is a `{found}`"),
                );
                return Err(fault.help(match self.look(&place.ty) {
                    Ty::Int(_) => "write `as usize` after it",
                    Ty::Ref(..) => "write `*` before it",
                    _ => "",
                }));
            }
            let owner = Owner::List(Box::new(list.owner));
            return Ok(TypedPlace {
                at: PlaceExpr::Index(Box::new(list.at), Box::new(place.ir), at),
                ty: of,
                owner,
            });
        }
    }

    /// Lowers `map[&key]` to a call of `get` that panics if the key is missing.
    fn index_map(
        &mut self,
        index: &syn::ExprIndex,
        map: TypedPlace,
        args: &[Ty],
    ) -> Result<TypedPlace, Diagnostic> {
        let at = start(&index.index);
        let key = self.key(&index.index, &args[0])?;
        let ordered = self.look(&map.ty).is("BTreeMap").then(|| self.type_id(&args[0]));
        let site = CallSite {
            key: ordered,
            holds: ReturnBorrows::First,
            ..self.site(at, &map.ty, &args[1], "BTreeMap::get")
        };
        let get = crate::natives::find("BTreeMap", "get").expect("it is there");
        let found = Ir::Native(get, vec![Ir::Borrow(map.at, BorrowKind::Shared, at), key], Box::new(site));
        let option =
            self.materialise(Typed { ir: found, ty: Ty::named("Option", [args[1].clone().into_ref(false)]) });
        let site = self.site(at, &option.ty, &args[1], "Option::expect");
        let expect = crate::natives::find("Option", "expect").expect("it is there");
        let words = Ir::Const(crate::value::Value::Str("no entry found for key".into()));
        let found = Ir::Native(expect, vec![Ir::Move(option.at, at), words], Box::new(site));
        let found = self.materialise(Typed { ir: found, ty: args[1].clone().into_ref(false) });
        Ok(self.deref_place(found).expect("it is a reference"))
    }

    /// Compiles the range in `list[a..b]` to code that evaluates to `[start, exclusive end]`, or just
    /// `[start]` if the range has no end.
    pub(super) fn slice_bounds(&mut self, range: &syn::ExprRange) -> Result<Ir, Diagnostic> {
        let usize = Ty::Int(Int::Usize);
        let first = match &range.start {
            Some(first) => self.value(first, &usize)?,
            None => Ir::Const(crate::value::Value::Int(0)),
        };
        let end = match &range.end {
            Some(end) => {
                let value = self.value(end, &usize)?;
                if matches!(range.limits, syn::RangeLimits::Closed(_)) {
                    let one = Ir::Const(crate::value::Value::Int(1));
                    let ty = self.type_id(&usize);
                    Ir::Math(crate::ir::Math::Add, ty, Box::new(value), Box::new(one), start(end))
                } else {
                    value
                }
            }
            None => return Ok(Ir::List(vec![first])),
        };
        Ok(Ir::List(vec![first, end]))
    }

    /// Converts an evaluated range to slice bounds in the format of [`Checker::slice_bounds`].
    pub(super) fn bounds(&mut self, range: Typed, is_closed: bool, at: SourcePos) -> Ir {
        if !is_closed {
            return range.ir;
        }
        let slot = self.temp(&range.ty);
        let bound = |part| Ir::Copy(PlaceExpr::Part(Box::new(PlaceExpr::Slot(slot)), part), at);
        let ty = self.type_id(&Ty::Int(Int::Usize));
        let one = Ir::Const(crate::value::Value::Int(1));
        let end = Ir::Math(crate::ir::Math::Add, ty, Box::new(bound(1)), Box::new(one), at);
        Ir::Block(
            vec![Ir::Set(PlaceExpr::Slot(slot), Box::new(range.ir), at), Ir::List(vec![bound(0), end])],
            Vec::new(),
        )
    }

    /// Marks the enclosing closures that capture the variable in `slot` as mutating their captures.
    fn note_change(&self, slot: u16) {
        let is_around = |closure: &&ClosureScope| {
            slot < closure.first || closure.taken.iter().any(|(_, inner)| *inner == slot)
        };
        self.closures.iter().filter(is_around).for_each(|closure| closure.changes.set(true));
    }

    /// Checks that a place is mutable. `action` is the verb for the error message: "assign to" or "borrow".
    pub(super) fn check_mutable(
        &self,
        placed: &TypedPlace,
        expr: &syn::Expr,
        action: &str,
    ) -> Result<(), Diagnostic> {
        let at = start(expr);
        let words = describe_place(expr);
        let tail = if action == "borrow" { " as mutable" } else { "" };
        let mut owner = &placed.owner;
        while let Owner::List(list) = owner {
            owner = list;
        }
        match owner {
            Owner::Nobody | Owner::Lender(true, None) | Owner::List(_) => Ok(()),
            Owner::Lender(true, Some(slot)) => {
                self.note_change(*slot);
                Ok(())
            }
            Owner::Variable(slot) => {
                self.note_change(*slot);
                let slot = &self.slots[usize::from(*slot)];
                if slot.is_mutable
                    || slot.has_deferred_init && matches!(placed.at, PlaceExpr::Slot(_)) && action != "borrow"
                {
                    return Ok(());
                }
                let what = if words == slot.name && action != "borrow" {
                    format!("cannot assign twice to immutable variable `{words}`")
                } else {
                    format!("cannot {action} `{words}`{tail}, as `{}` is not declared as mutable", slot.name)
                };
                let help = if slot.name == "self" {
                    "write `mut self`".to_owned()
                } else {
                    format!("write `mut {}` in line {}", slot.name, slot.at.line)
                };
                Err(Diagnostic::compile_error(at, what).help(help))
            }
            Owner::Lender(false, _) if self.needs_index_mut(&placed.at) => Ok(()),
            Owner::Lender(false, _) if self.is_static(expr) => {
                let fault = Diagnostic::compile_error(
                    at,
                    format!("cannot {action} `{words}`{tail}, as a `static` is immutable"),
                );
                Err(fault.help("keep the value in a field of your struct"))
            }
            Owner::Lender(false, slot) => {
                let what = format!("cannot {action} `{words}`{tail}, which is behind a `&` reference");
                let name = slot.map(|slot| self.slots[usize::from(slot)].name.as_str());
                Err(Diagnostic::compile_error(at, what).help(match name {
                    Some("self") => "write `&mut self` in the function's signature",
                    _ => "borrow it with `&mut`, or go through it with `iter_mut()`",
                }))
            }
        }
    }

    /// Reads the value at a place, by copy or by move.
    pub(super) fn take(&mut self, placed: TypedPlace, expr: &syn::Expr) -> Result<Typed, Diagnostic> {
        let at = start(expr);
        if let (PlaceExpr::Temp(_, value), Owner::Nobody) = (&placed.at, &placed.owner) {
            return Ok(Typed { ir: (**value).clone(), ty: placed.ty });
        }
        if matches!(self.look(&placed.ty), Ty::Slice(_) | Ty::Str) {
            let what = format!("a `{}` has no size known at compile time", self.show(&placed.ty));
            return Err(
                Diagnostic::compile_error(at, what).help("borrow it with `&`, or copy it with `.to_vec()`")
            );
        }
        if let (Owner::Variable(slot), Ty::Ref(true, _)) = (&placed.owner, self.look(&placed.ty)) {
            self.note_change(*slot);
        }
        // A mutable reference is reborrowed rather than moved.
        if self.has(&placed.ty, "Copy") || matches!(self.look(&placed.ty), Ty::Ref(true, _)) {
            return Ok(Typed { ir: Ir::Copy(placed.at, at), ty: placed.ty });
        }
        let from = match &placed.owner {
            Owner::Variable(_) | Owner::Nobody => {
                return Ok(Typed { ir: Ir::Move(placed.at, at), ty: placed.ty });
            }
            Owner::Lender(true, _) => "which is behind a mutable reference",
            Owner::Lender(false, _) => "which is behind a shared reference",
            Owner::List(_) => "which is in a list",
        };
        let words = describe_place(expr);
        let help = if self.has(&placed.ty, "Clone") {
            format!("write `{}.clone()`, or borrow it with `&`", words.trim_start_matches('*'))
        } else {
            "borrow it with `&`".to_owned()
        };
        Err(Diagnostic::compile_error(at, format!("cannot move out of `{words}` {from}")).help(help))
    }
}

fn is_constant(ir: &Ir) -> bool {
    match ir {
        Ir::Const(_) | Ir::Borrow(PlaceExpr::Static(_) | PlaceExpr::Promoted(..), BorrowKind::Shared, _) => {
            true
        }
        Ir::List(parts) | Ir::Variant(_, parts) => parts.iter().all(is_constant),
        Ir::Math(_, _, a, b, _) | Ir::Repeat(a, b, _) => is_constant(a) && is_constant(b),
        Ir::Cast(_, value) | Ir::Negate(_, value, _) | Ir::Not(_, value) => is_constant(value),
        _ => false,
    }
}
