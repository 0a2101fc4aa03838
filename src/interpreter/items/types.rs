//! Resolves type syntax, type parameters and their bounds.

use syn::{GenericParam, ReturnType, TypeParamBound, WherePredicate};

use super::{Declared, Scope, UNSUPPORTED_NAMES, unknown};
use crate::builtin::{self, FORMAT_ERROR, UNKNOWN};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::machine::MAX_LIST_LEN;
use crate::text::in_crate;
use crate::types::{Int, MAX_TYPE_PARTS, Name, Ty, too_large};

/// Marker traits that every supported type implements.
const MARKERS: [&str; 3] = ["Send", "Sync", "Unpin"];

/// Returns the first type argument of a path segment, such as `A` in `Trait<A>`.
pub(super) fn first_argument(segment: &syn::PathSegment) -> Option<&syn::Type> {
    let syn::PathArguments::AngleBracketed(written) = &segment.arguments else { return None };
    if let syn::GenericArgument::Type(ty) = written.args.first()? { Some(ty) } else { None }
}

impl Declared<'_> {
    /// Builds a scope that extends `outer` with the type parameters and bounds in `generics`.
    pub(super) fn scope(&self, generics: &syn::Generics, outer: Option<&Scope>) -> Result<Scope, Diagnostic> {
        let mut scope = outer.cloned().unwrap_or_default();
        for param in &generics.params {
            match param {
                GenericParam::Type(param) => {
                    scope.generics.push((param.ident.to_string().into(), None));
                }
                GenericParam::Lifetime(_) => {}
                GenericParam::Const(param) => {
                    let fault = Diagnostic::compile_error(
                        param.ident.span(),
                        "a number as a type parameter isn't supported here",
                    );
                    return Err(fault.help("use a slice, such as `&[u64]`"));
                }
            }
        }
        for param in generics.type_params() {
            self.bounds(&Ty::Param(param.ident.to_string().into()), &param.bounds, &mut scope)?;
        }
        for predicate in generics.where_clause.iter().flat_map(|clause| &clause.predicates) {
            if let WherePredicate::Type(predicate) = predicate
                && let syn::Type::Path(path) = &predicate.bounded_ty
                && let Some(subject) = path
                    .path
                    .get_ident()
                    .map(|name| Ty::Param(name.to_string().into()))
                    .or_else(|| self.associated_path(&path.path.segments, &scope).filter(Ty::is_opaque))
            {
                self.bounds(&subject, &predicate.bounds, &mut scope)?;
            } else if let WherePredicate::Type(predicate) = predicate {
                scope.ignored_bound = Some(predicate.colon_token.span.into());
            }
        }
        Ok(scope)
    }

    pub(super) fn bounds<'b>(
        &self,
        subject: &Ty,
        bounds: impl IntoIterator<Item = &'b TypeParamBound>,
        scope: &mut Scope,
    ) -> Result<(), Diagnostic> {
        let name = &*subject.to_string();
        for bound in bounds {
            if let TypeParamBound::Verbatim(tokens) = bound
                && let Some(first) = tokens.clone().into_iter().next()
            {
                return Err(Diagnostic::unsupported(
                    first.span(),
                    "this kind of bound",
                    "write only the trait",
                ));
            }
            let TypeParamBound::Trait(bound) = bound else { continue };
            super::unstable::modifiers(bound.modifiers.require_empty())?;
            let Some(last) = bound.path.segments.last() else { continue };
            let of = last.ident.to_string();
            if let Some(ty) = self.trait_type(last, scope)? {
                let param = scope.generics.iter_mut().find(|(it, _)| &**it == name);
                if let Some((_, known)) = param {
                    *known = Some(ty);
                    scope.bounds.retain(|(bounded, _)| bounded != subject);
                }
                continue;
            }
            if let ("Into" | "From", Some(other)) = (of.as_str(), first_argument(last)) {
                let other = self.ty(other, scope)?;
                if of == "Into" && other.is(builtin::STRING) {
                    scope.traits.push((name.into(), builtin::INTO_STRING.into()));
                    scope.bounds.push((subject.clone(), Ty::named(builtin::INTO_STRING, [])));
                } else {
                    let (from, to) =
                        if of == "Into" { (subject.clone(), other) } else { (other, subject.clone()) };
                    scope.bounds.push((from, Ty::named("Into", [to])));
                }
                continue;
            }
            let known = [
                "Clone",
                "Copy",
                "Debug",
                "Default",
                "Display",
                "PartialEq",
                "Eq",
                "PartialOrd",
                "Ord",
                "Sized",
                "Hash",
            ];
            let is_replaced = scope.generics.iter().any(|(it, known)| &**it == name && known.is_some());
            // The built-in closure and iterator types need no such bound.
            if is_replaced && matches!(of.as_str(), "Clone" | "Copy" | "Sized") {
                continue;
            }
            if known.contains(&of.as_str()) {
                scope.bounds.push((subject.clone(), Ty::named(&of, [])));
                scope.traits.push((name.into(), of.into()));
            } else if let Some(of) = self.trait_name(&of) {
                self.trait_bound(subject, &of, last, scope)?;
            } else if !MARKERS.contains(&of.as_str()) {
                return Err(unknown(last.ident.span(), &of));
            }
        }
        Ok(())
    }

    /// Returns the built-in type that represents a closure or iterator bound, such as `Fn(u64) -> bool` or
    /// `Iterator<Item = u64>`.
    pub(super) fn trait_type(
        &self,
        segment: &syn::PathSegment,
        scope: &Scope,
    ) -> Result<Option<Ty>, Diagnostic> {
        match (&segment.arguments, segment.ident.to_string().as_str()) {
            (syn::PathArguments::Parenthesized(args), "Fn" | "FnMut" | "FnOnce") => {
                let params = args.inputs.iter().map(|it| self.ty(&it.ty, scope)).collect::<Result<_, _>>()?;
                let gives = match &args.output {
                    ReturnType::Default => Ty::unit(),
                    ReturnType::Type(_, ty) => self.ty(ty, scope)?,
                };
                Ok(Some(Ty::Fn(params, Box::new(gives))))
            }
            (
                syn::PathArguments::AngleBracketed(args),
                name @ ("Iterator" | "DoubleEndedIterator" | "ExactSizeIterator" | "IntoIterator"),
            ) => {
                let item = args.args.iter().find_map(|arg| match arg {
                    syn::GenericArgument::AssocType(item) if item.ident == "Item" => Some(&item.ty),
                    _ => None,
                });
                let Some(item) = item else { return Ok(None) };
                let name = if name == "IntoIterator" { "Each" } else { "Iter" };
                Ok(Some(Ty::named(name, [self.ty(item, scope)?])))
            }
            _ => Ok(None),
        }
    }

    /// Resolves the type of a function parameter, where `impl Trait` is allowed.
    pub(super) fn ty_of_param(&self, ty: &syn::Type, scope: &mut Scope) -> Result<Ty, Diagnostic> {
        if let syn::Type::ImplTrait(of) = ty
            && let Some(TypeParamBound::Trait(bound)) = of.bounds.first()
            && let Some(last) = bound.path.segments.last()
            && self.trait_type(last, scope)?.is_none()
        {
            // Create an anonymous type parameter. Two uses of the same trait are distinct types.
            let mut name = Name::from(format!("impl {}", last.ident));
            if scope.generics.iter().any(|(it, _)| *it == name) {
                name = format!("{name} #{}", scope.generics.len() + 1).into();
            }
            scope.generics.push((name.clone(), None));
            let param = Ty::Param(name);
            self.bounds(&param, &of.bounds, scope)?;
            return Ok(param);
        }
        match ty {
            syn::Type::Reference(to) => Ok(reference(self.ty_of_param(&to.elem, scope)?, to)),
            syn::Type::Slice(of) => Ok(Ty::Slice(Box::new(self.ty_of_param(&of.elem, scope)?))),
            syn::Type::Paren(inner) => self.ty_of_param(&inner.elem, scope),
            _ => self.ty(ty, scope),
        }
    }

    /// Resolves a type's syntax to a `Ty`.
    pub(crate) fn ty(&self, ty: &syn::Type, scope: &Scope) -> Result<Ty, Diagnostic> {
        self.mode.recover(self.known_ty(ty, scope), || Ty::named(UNKNOWN, []))
    }

    fn known_ty(&self, ty: &syn::Type, scope: &Scope) -> Result<Ty, Diagnostic> {
        Ok(match ty {
            syn::Type::Path(path) if path.qself.is_none() => return self.path(&path.path, scope),
            syn::Type::Path(syn::TypePath { qself: Some(qualified), .. }) => {
                return Err(Diagnostic::unsupported(
                    qualified.lt_token.span,
                    "`<…>::`",
                    "write `T::Name`, or the type itself",
                ));
            }
            syn::Type::Reference(to) => reference(self.ty(&to.elem, scope)?, to),
            syn::Type::Slice(of) => Ty::Slice(Box::new(self.ty(&of.elem, scope)?)),
            syn::Type::Array(of) => Ty::Array(Box::new(self.ty(&of.elem, scope)?), self.length(&of.len)?),
            syn::Type::Tuple(parts) => {
                Ty::Tuple(parts.elems.iter().map(|part| self.ty(part, scope)).collect::<Result<_, _>>()?)
            }
            syn::Type::Paren(inner) => return self.ty(&inner.elem, scope),
            syn::Type::Group(inner) => return self.ty(&inner.elem, scope),
            syn::Type::Never(_) => Ty::Never,
            syn::Type::Infer(_) => Ty::named("_", []),
            syn::Type::FnPtr(function) => {
                let params =
                    function.inputs.iter().map(|it| self.ty(&it.ty, scope)).collect::<Result<_, _>>()?;
                let gives = match &function.output {
                    ReturnType::Default => Ty::unit(),
                    ReturnType::Type(_, ty) => self.ty(ty, scope)?,
                };
                Ty::Fn(params, Box::new(gives))
            }
            syn::Type::ImplTrait(syn::TypeImplTrait {
                bounds,
                impl_token: syn::token::Impl { span },
                ..
            })
            | syn::Type::TraitObject(syn::TypeTraitObject {
                bounds,
                dyn_token: Some(syn::token::Dyn { span }),
                ..
            }) => {
                if let Some(TypeParamBound::Trait(bound)) = bounds.first()
                    && let Some(last) = bound.path.segments.last()
                    && let Some(ty) = self.trait_type(last, scope)?
                {
                    return Ok(ty);
                }
                let (what, help) = match ty {
                    syn::Type::ImplTrait(_) => {
                        ("`impl Trait` in this place", "write the type itself, or a type parameter")
                    }
                    _ => (
                        "`dyn`",
                        "the interpreter has no trait objects: use an enum, or a type parameter with a bound",
                    ),
                };
                return Err(Diagnostic::unsupported(*span, what, help));
            }
            syn::Type::Ptr(to) => {
                let fault =
                    Diagnostic::compile_error(to.star_token.span, "a raw pointer isn't supported here");
                return Err(fault.help("write `&`, or store the value directly in the struct"));
            }
            _ => {
                return Err(Diagnostic::compile_error(
                    SourcePos::default(),
                    "this type isn't supported here",
                ));
            }
        })
    }

    pub(super) fn path(&self, path: &syn::Path, scope: &Scope) -> Result<Ty, Diagnostic> {
        let Some(last) = path.segments.last() else { return Ok(Ty::unit()) };
        self.check_std_import(path, scope)?;
        let at = last.ident.span();
        let mut name = last.ident.to_string();
        let written_module = path.segments.iter().rev().nth(1).map(|it| it.ident.to_string());
        let mut module = None;
        if let Some(full) = scope.imports.names.get(&name).or_else(|| self.world.imports.names.get(&name)) {
            name = full.last().cloned().unwrap_or(name);
            module = full.iter().rev().nth(1).cloned();
        }
        let mut args = match &last.arguments {
            syn::PathArguments::AngleBracketed(args) => {
                let types = args.args.iter().filter_map(|arg| match arg {
                    syn::GenericArgument::Type(ty) => Some(self.ty(ty, scope)),
                    _ => None,
                });
                types.collect::<Result<Vec<_>, _>>()?
            }
            _ => Vec::new(),
        };
        if path.segments.len() == 1 {
            if name == "Self" {
                return scope
                    .on
                    .clone()
                    .ok_or_else(|| Diagnostic::compile_error(at, "`Self` is only supported in `impl` here"));
            }
            if let Some((name, closure)) = scope.generics.iter().find(|(it, _)| **it == *name) {
                return Ok(closure.clone().unwrap_or_else(|| Ty::Param(name.clone())));
            }
        }
        if let Some(ty) = self.associated_path(&path.segments, scope) {
            return Ok(ty);
        }
        // `fmt::Result` and `fmt::Error` are distinct from user-defined types with those names.
        let module = written_module.or(module).filter(|it| !matches!(&**it, "crate" | "self" | "super"));
        if let Some(module @ ("io" | "fs" | "thread" | "mpsc")) = module.as_deref()
            && self.is_of_std(path, scope)
            && name != "Error"
        {
            return Err(unknown(at, module));
        }
        if module.as_deref() == Some("fmt") && name == "Result" {
            return Ok(Ty::named("Result", [Ty::unit(), Ty::named(FORMAT_ERROR, [])]));
        }
        let is_own = self.aliases.contains_key(&name) || self.world.types.contains_key(&*name);
        if let Some(found) =
            builtin::find(&name).filter(|it| (module.is_some() || !is_own) && it.name != builtin::BOUNDS)
        {
            if found.name == builtin::CONTROL_FLOW && args.len() == 1 {
                args.push(Ty::unit());
            }
            if args.len() != found.params {
                return Err(count_error(at.into(), &name, found.params, args.len()));
            }
            let ty = Ty::named(found.name, args);
            return self.check_builtin(path, &ty, scope).map(|()| ty);
        }
        if let Some(int) = Int::named(&name) {
            return Ok(Ty::Int(int));
        }
        match name.as_str() {
            "bool" => return Ok(Ty::Bool),
            "str" => return Ok(Ty::Str),
            _ => {}
        }
        if self.is_elsewhere(&last.ident) {
            return Err(Diagnostic::compile_error(at, format!("cannot find type `{name}` in this scope"))
                .help("it is declared within a function: write it outside"));
        }
        if let Some(alias) = self.aliases.get(&name) {
            return self.expand(alias, &args, scope, at.into());
        }
        let expected = match (name.as_str(), self.world.types.get(&*name)) {
            (_, Some(own)) => own.generics.len(),
            (
                "Vec" | "VecDeque" | "BTreeSet" | "HashSet" | "Box" | "Range" | "RangeInclusive"
                | "RangeFrom",
                _,
            ) => 1,
            ("BTreeMap" | "HashMap", _) => 2,
            ("TryFromIntError", _) => 0,
            _ if path.segments.len() > 1 || self.is_of_std(path, scope) => return Err(unknown(at, &name)),
            _ if UNSUPPORTED_NAMES.iter().any(|(it, _)| *it == name) => return Err(unknown(at, &name)),
            _ => {
                let known = self
                    .world
                    .types
                    .keys()
                    .map(|it| &**it)
                    .chain(["Vec", "u64", "usize", "bool", "String", "BTreeMap"]);
                let near = crate::check::nearest(&name, known);
                return Err(Diagnostic::compile_error(
                    at,
                    format!("cannot find type `{name}` in this scope"),
                )
                .help(near));
            }
        };
        if args.len() != expected {
            return Err(count_error(at.into(), &name, expected, args.len()));
        }
        let boxed = args.first().filter(|_| name == "Box").and_then(|of| match of {
            Ty::Slice(_) => Some(("a list in a `Box` isn't supported here", "use a `Vec`")),
            Ty::Fn(..) => {
                Some(("a closure in a `Box` isn't supported here", "write the closure without its `Box`"))
            }
            _ => None,
        });
        if let Some((what, help)) = boxed {
            return Err(Diagnostic::compile_error(at, what).help(help));
        }
        Ok(Ty::Named(name.into(), args))
    }

    /// Expands a type alias with the given type arguments.
    pub(crate) fn expand(
        &self,
        alias: &syn::ItemType,
        args: &[Ty],
        scope: &Scope,
        at: SourcePos,
    ) -> Result<Ty, Diagnostic> {
        const MAX_EXPANSIONS: u32 = 20_000;
        let (name, mut inner) = (alias.ident.to_string(), scope.clone());
        if scope.expanding.contains(&name) {
            return Err(Diagnostic::compile_error(
                at,
                format!("cycle detected when expanding type alias `{name}`"),
            ));
        }
        inner.expanding.push(name.clone());
        for (nth, param) in alias.generics.type_params().enumerate() {
            if self.expansions.replace(self.expansions.get() + 1) > MAX_EXPANSIONS {
                return Err(too_large(at));
            }
            let arg = match (args.get(nth), &param.default) {
                (Some(arg), _) => arg.clone(),
                (None, Some((_, default))) => self.ty(default, &inner)?,
                (None, None) => {
                    return Err(count_error(at, &name, alias.generics.type_params().count(), args.len()));
                }
            };
            inner.generics.insert(0, (param.ident.to_string().into(), Some(arg)));
        }
        let ty = self.ty(&alias.ty, &inner)?;
        if ty.size(&mut |_| 1) > MAX_TYPE_PARTS { Err(too_large(at)) } else { Ok(ty) }
    }

    /// Looks up a constant by name: in the enclosing function, then at file level, then in any function if
    /// the name is unique.
    fn find_constant(&self, name: &syn::Ident) -> Option<&super::Constant<'_>> {
        let around = self.bodies.iter().rfind(|body| {
            let braces = body.block.brace_token.span;
            (SourcePos::from(braces.open())..SourcePos::from(braces.close()))
                .contains(&SourcePos::from(name.span()))
        });
        let local = around.and_then(|body| {
            self.constants.get(&body.scope.imports.names.get(&name.to_string())?.join("::"))
        });
        if local.is_some() {
            return local;
        }
        let name = name.to_string();
        let mut own = self.constants.iter().filter(|(path, _)| {
            path.rsplit_once("::").is_some_and(|(of, it)| of.contains('#') && *it == name)
        });
        self.constants.get(&name).or_else(|| own.next().filter(|_| own.next().is_none()).map(|it| it.1))
    }

    /// Evaluates an array length and checks it against the list size limit.
    pub(crate) fn length(&self, length: &syn::Expr) -> Result<usize, Diagnostic> {
        let items = self.evaluate_length(length, &mut 0)?;
        usize::try_from(items).ok().filter(|items| *items <= MAX_LIST_LEN).ok_or_else(|| {
            let what = format!("a list can have at most {MAX_LIST_LEN} items here, not {items}");
            Diagnostic::compile_error(crate::check::start(length), what)
        })
    }

    /// Evaluates a constant integer expression. `terms` counts the subexpressions visited, to stop at cyclic
    /// definitions.
    pub(super) fn evaluate_length(&self, length: &syn::Expr, terms: &mut u32) -> Result<u64, Diagnostic> {
        const MAX_TERMS: u32 = 100;
        *terms += 1;
        if *terms > MAX_TERMS {
            let fault = Diagnostic::compile_error(
                crate::check::start(length),
                "this array length can't be evaluated",
            );
            return Err(fault.help("does a constant refer to itself?"));
        }
        let mut number = |length: &syn::Expr| self.evaluate_length(length, terms);
        match length {
            syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Int(lit), .. }) => {
                lit.base10_parse().map_err(|bad| Diagnostic::compile_error(lit.span(), bad.to_string()))
            }
            syn::Expr::Path(path)
                if path.path.get_ident().is_some_and(|it| self.find_constant(it).is_some()) =>
            {
                let constant = path.path.get_ident().and_then(|it| self.find_constant(it));
                constant.map_or(Ok(0), |constant| number(constant.value))
            }
            syn::Expr::Path(path)
                if let Some(constant) =
                    in_crate(&path.path).and_then(|name| self.constants.get(&name.to_string())) =>
            {
                number(constant.value)
            }
            syn::Expr::Paren(inner) => number(&inner.expr),
            syn::Expr::Binary(syn::ExprBinary { left, op: syn::BinOp::Add(_), right, .. }) => {
                Ok(number(left)?.saturating_add(number(right)?))
            }
            syn::Expr::Binary(syn::ExprBinary { left, op: syn::BinOp::Mul(_), right, .. }) => {
                Ok(number(left)?.saturating_mul(number(right)?))
            }
            other => Err(Diagnostic::compile_error(
                crate::check::start(other),
                "this array length isn't supported here",
            )
            .help("write it as a number, or use a `Vec`")),
        }
    }
}

fn count_error(at: SourcePos, name: &str, expected: usize, written: usize) -> Diagnostic {
    Diagnostic::compile_error(at, format!("`{name}` takes {expected} types in `<…>`, but has {written}"))
}

/// Builds a reference type. A reference to a closure is represented by the closure type itself.
fn reference(to: Ty, written: &syn::TypeReference) -> Ty {
    if let Ty::Fn(..) = to { to } else { to.into_ref(written.mutability.is_some()) }
}
