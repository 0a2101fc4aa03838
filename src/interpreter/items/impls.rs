//! Declares `impl` blocks: their headers, functions and constants.

use super::{Declared, Mode, Scope, written};
use crate::declarations::substitute;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::impls::Impl;
use crate::types::Ty;

impl<'a> Declared<'a> {
    /// Registers trait `impl` headers early, since signatures may use their associated types. Errors are
    /// reported later, when each block is processed.
    pub(super) fn add_impl_headers(&mut self, items: &[&syn::Item]) {
        for item in items {
            if let syn::Item::Impl(item) = item
                && let Ok(Some(header)) = self.header(item)
            {
                self.world.impls.push(header);
            }
        }
    }

    /// Resolves the header of an `impl` of a user-defined trait, `From` or an operator trait. Returns `None`
    /// for other blocks.
    fn header(&self, item: &syn::ItemImpl) -> Result<Option<Impl>, Diagnostic> {
        let Some(written) = item.trait_.as_ref().and_then(|(path, _)| path.segments.last()) else {
            return Ok(None);
        };
        let Some(trait_name) = self.trait_name(&written.ident.to_string()) else { return Ok(None) };
        let mut scope = self.scope(&item.generics, None)?;
        let on = self.ty(&item.self_ty, &scope)?;
        scope.on = Some(on.clone());
        let args = self.trait_args(&self.trait_item(&trait_name), written, &on, &scope)?;
        for part in &item.items {
            if let syn::ImplItem::Type(own) = part {
                scope.associated.push((own.ident.to_string(), self.ty(&own.ty, &scope)?));
            }
        }
        let is_only = |name: &str| {
            args.is_empty()
                || self.trait_impls.iter().filter(|(other, ty)| *other == trait_name && ty == name).count()
                    == 1
        };
        let SourcePos { line, column } = item.impl_token.span.into();
        let owner = match &on {
            // Register these functions with the type's inherent ones, where the host looks for the functions
            // that it calls.
            Ty::Named(name, _)
                if self.world.is_user_defined(&on)
                    && self.traits.contains_key(&trait_name)
                    && is_only(name) =>
            {
                name.clone()
            }
            _ => format!("{}#{line}.{column}", written.ident).into(),
        };
        let generics =
            scope.generics.into_iter().filter(|(_, known)| known.is_none()).map(|(name, _)| name).collect();
        Ok(Some(Impl {
            shadowed: self.shadowed_in(&owner, &trait_name),
            trait_name,
            types: on.followed_by(&args),
            generics,
            bounds: scope.bounds,
            associated: scope.associated,
            owner,
        }))
    }

    /// Rejects blanket, orphan and overlapping `impl`s, which could make a call ambiguous.
    fn check_coherence(&self, header: &Impl, at: SourcePos) -> Result<(), Diagnostic> {
        let (on, of) = (&header.types[0], Ty::named(&header.trait_name, &header.types[1..]));
        if on.is_opaque()
            || !self.world.is_user_defined(on)
                && on.any(&mut |part| matches!(part, Ty::Fn(..)) || part.is("Iter") || part.is("Each"))
        {
            return Err(Diagnostic::unsupported(
                at,
                &format!("an `impl` for every `{on}`"),
                "write one for each type, or a generic function",
            ));
        }
        if !self.traits.contains_key(&header.trait_name)
            && !header.types.iter().any(|ty| self.world.is_user_defined(ty.pointee()))
        {
            let fault = Diagnostic::compile_error(
                at,
                format!("only traits defined in the current crate can be implemented for `{on}`"),
            );
            return Err(fault.help("wrap it in a struct of your own"));
        }
        let unknown = vec![Ty::Var(0); header.generics.len()];
        let types: Vec<Ty> =
            header.types.iter().map(|ty| substitute(ty, &header.generics, &unknown)).collect();
        match self
            .world
            .find_impl(&header.trait_name, &types)
            .filter(|(first, _)| first.owner != header.owner)
        {
            Some((first, _)) if first.types == header.types => Err(Diagnostic::compile_error(
                at,
                format!("conflicting implementations of trait `{of}` for type `{on}`"),
            )
            .help("remove one of them")),
            Some(_) => Err(Diagnostic::unsupported(
                at,
                &format!("a second `{of}` that may fit `{on}`"),
                "write one for each type",
            )),
            None => Ok(()),
        }
    }

    /// Returns whether the implemented trait has a type argument other than `Self`, as in `PartialEq<u64>`.
    fn has_other_operand(&self, item: &syn::ItemImpl, scope: &Scope) -> bool {
        let written = item.trait_.as_ref().and_then(|(path, _)| path.segments.last());
        written.and_then(super::types::first_argument).is_some_and(|ty| self.ty(ty, scope).ok() != scope.on)
    }

    pub(super) fn implementation(&mut self, item: &'a syn::ItemImpl) -> Result<(), Diagnostic> {
        let mut scope = self.scope(&item.generics, None)?;
        let on = self.ty(&item.self_ty, &scope)?;
        let at = item.impl_token.span;
        let header = self.header(item)?;
        let name = match (&header, &on) {
            (Some(header), _) => {
                self.check_coherence(header, at.into()).map(|()| header.owner.to_string())?
            }
            (None, Ty::Named(name, _)) if self.world.is_user_defined(&on) => name.to_string(),
            _ => return Err(Diagnostic::unsupported(at, &format!("`impl` for `{on}`"), "write a function")),
        };
        scope.on = Some(on.clone());
        if let (syn::Type::Path(path), true) = (&*item.self_ty, self.types_with_lifetimes.contains(&name))
            && let Some(last) = path.path.segments.last()
            && last.arguments.is_none()
            && last.ident != "Self"
        {
            let fault =
                Diagnostic::compile_error(last.ident.span(), "implicit elided lifetime not allowed here");
            return Err(fault.help(format!("write `{name}<'_>`")));
        }
        let of = item.trait_.as_ref().and_then(|(path, _)| Some(path.segments.last()?.ident.to_string()));
        if let Some(of) = &of {
            // A bound on anything but a type parameter could refer back to this `impl`.
            let bounds = Vec::from_iter(scope.bounds.iter().filter(|it| written::is_plain(it)).cloned());
            let are_on_params = bounds.iter().all(|(subject, _)| matches!(subject, Ty::Param(_)));
            if are_on_params && matches!(of.as_str(), "Eq" | "PartialOrd" | "Ord" | "Default") {
                let generics = scope.generics.iter().map(|(name, _)| name.clone()).collect();
                let (trait_name, types) = (of.clone(), vec![on.clone()]);
                self.world.derivable_impls.push(Impl {
                    trait_name,
                    types,
                    generics,
                    bounds,
                    ..Impl::default()
                });
            }
            match of.as_str() {
                // `impl Error` is accepted, but its methods are never called.
                "Error" => return Ok(()),
                "Debug" if self.mode.is_lenient() => return Ok(()),
                "Debug" if !self.traits.contains_key(of) => scope.is_debug = true,
                "Display" if matches!(self.mode, Mode::WithoutDisplay) => return Ok(()),
                "Copy" | "Eq" | "Default" if let Some(own) = self.world.types.get_mut(&*name) => {
                    own.traits.push(format!("impl {of}").into());
                }
                _ if let Some(header) = &header => {
                    let declaration = self.trait_item(&header.trait_name);
                    scope.associated = self.associated(item, &declaration, header, &scope)?;
                    if header.trait_name == "std::IndexMut" {
                        let output =
                            self.world.normalised(on.member("std::Index", &header.types[1..], "Output"));
                        scope.associated.push(("Output".to_owned(), output));
                    }
                    let of_trait = scope.within_trait(&declaration, &header.types[1..]);
                    self.check_complete(item, &declaration, &of_trait, &scope)?;
                    self.add_defaults(item, of, &name, &of_trait)?;
                }
                "PartialEq" if self.has_other_operand(item, &scope) => {
                    return Err(Diagnostic::unsupported(
                        at,
                        "`PartialEq` between different types",
                        "compare a field, or convert one side",
                    ));
                }
                of if written::WRITABLE.iter().any(|it| it.0 == of) => {}
                of => {
                    let fault =
                        Diagnostic::compile_error(at, format!("`{of}` of your own isn't supported here"));
                    return Err(fault.help(match of {
                        "Into" => "write `impl From<…>` for the other type".to_owned(),
                        "Hash" => {
                            "derive both `Hash` and `PartialEq`, or use a `BTreeMap` or `BTreeSet`".to_owned()
                        }
                        "Clone" => format!("write `#[derive({of})]` above `{name}`"),
                        _ => "write a function with a name".to_owned(),
                    }));
                }
            }
        }
        for part in &item.items {
            match part {
                syn::ImplItem::Fn(function) => {
                    let inner = self.scope(&function.sig.generics, Some(&scope))?;
                    let declared = self.function(
                        &self.owner_of(&name, of.as_deref(), &function.sig.ident.to_string()),
                        &function.sig,
                        &function.block,
                        inner,
                    );
                    self.mode.recover(declared, || ())?;
                }
                syn::ImplItem::Const(constant) => {
                    self.constant(&constant.ident, Some(&name), &constant.ty, &constant.expr, scope.clone())?;
                }
                syn::ImplItem::Type(own) if scope.associated.iter().any(|(name, _)| own.ident == name) => {}
                syn::ImplItem::Type(own) => {
                    let fault = Diagnostic::compile_error(
                        own.type_token.span,
                        "a type within `impl` isn't supported here",
                    );
                    return Err(fault.help("write the type itself in place of its name"));
                }
                _ => {
                    return Err(Diagnostic::compile_error(
                        at,
                        "only functions and constants are supported in `impl` here",
                    ));
                }
            }
        }
        of.filter(|of| !self.traits.contains_key(of)).map_or(Ok(()), |of| self.add_written(item, &of, &on))
    }
}
