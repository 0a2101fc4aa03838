//! Validates derived traits, and checks `impl` blocks against their trait's declaration.

use super::{Declared, Scope};
use crate::declarations::{Type, Variant, substitute};
use crate::diagnostic::Diagnostic;
use crate::impls::Impl;
use crate::types::{Name, Ty};

impl<'a> Declared<'a> {
    /// Declares the trait's default methods and constants that the `impl` does not override.
    pub(super) fn add_defaults(
        &mut self,
        item: &syn::ItemImpl,
        trait_name: &str,
        name: &str,
        scope: &Scope,
    ) -> Result<(), Diagnostic> {
        let is_own = |name: &syn::Ident| {
            item.items.iter().any(|part| match part {
                syn::ImplItem::Fn(own) => own.sig.ident == *name,
                syn::ImplItem::Const(own) => own.ident == *name,
                _ => false,
            })
        };
        let Some(declaration) = self.traits.get(trait_name).copied() else { return Ok(()) };
        for part in &declaration.items {
            match part {
                syn::TraitItem::Fn(syn::TraitItemFn { sig, default: Some(block), .. })
                    if !is_own(&sig.ident) =>
                {
                    let scope = Scope { is_trait: true, ..self.scope(&sig.generics, Some(scope))? };
                    self.function(
                        &self.owner_of(name, Some(trait_name), &sig.ident.to_string()),
                        sig,
                        block,
                        scope,
                    )?;
                }
                syn::TraitItem::Const(syn::TraitItemConst {
                    ident, ty, default: Some((_, value)), ..
                }) if !is_own(ident) => {
                    self.constant(ident, Some(name), ty, value, scope.clone())?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Returns whether the trait `trait_name` has a function with this name.
    pub(super) fn may_declare(&self, trait_name: &str, name: &syn::Ident) -> bool {
        let is_it = |part: &syn::TraitItem| matches!(part, syn::TraitItem::Fn(function) if function.sig.ident == *name);
        self.traits.get(trait_name).is_some_and(|own| own.items.iter().any(is_it))
            || trait_name == "Default" && name == "default"
            || super::written::WRITABLE
                .iter()
                .any(|(known, method, _)| *known == trait_name && name == method)
    }

    /// Resolves an `impl`'s definitions of the trait's associated types, and checks their bounds.
    pub(super) fn associated(
        &self,
        item: &syn::ItemImpl,
        declaration: &syn::ItemTrait,
        header: &Impl,
        scope: &Scope,
    ) -> Result<Vec<(String, Ty)>, Diagnostic> {
        let mut types = Vec::new();
        for part in &declaration.items {
            let syn::TraitItem::Type(asked) = part else { continue };
            let own = item.items.iter().find_map(|part| match part {
                syn::ImplItem::Type(own) if own.ident == asked.ident => Some(own),
                _ => None,
            });
            let Some(own) = own else {
                let what = format!("not all trait items implemented, missing: `{}`", asked.ident);
                return Err(
                    Diagnostic::compile_error(item.impl_token.span, what).help("write it in this `impl`")
                );
            };
            if !asked.generics.params.is_empty() {
                let fault = Diagnostic::compile_error(
                    asked.ident.span(),
                    "an associated type with `<…>` isn't supported here",
                );
                return Err(fault.help("write the type itself in place of its name"));
            }
            let (name, ty) = (own.ident.to_string(), self.ty(&own.ty, scope)?);
            // The required `impl` may come later in the file.
            let is_written =
                |of: &str| self.trait_impls.iter().any(|(written, owner)| written == of && ty.is(owner));
            let mut bounded =
                Scope { traits: Vec::new(), ..scope.within_trait(declaration, &header.types[1..]) };
            self.bounds(&Ty::Param(name.as_str().into()), &asked.bounds, &mut bounded)?;
            if let Some((_, bound)) = bounded.traits.iter().find(|(subject, of)| {
                **subject == *name && !self.world.has(&ty, of, &scope.traits) && !is_written(of)
            }) {
                let what = format!("the trait bound `{ty}: {bound}` is not satisfied");
                return Err(Diagnostic::compile_error(own.ident.span(), what));
            }
            types.push((name, ty));
        }
        Ok(types)
    }

    /// Checks that an `impl` has all required methods of its trait with matching signatures, and no other
    /// methods.
    pub(super) fn check_complete(
        &self,
        item: &syn::ItemImpl,
        declaration: &syn::ItemTrait,
        of_trait: &Scope,
        scope: &Scope,
    ) -> Result<(), Diagnostic> {
        let of = declaration.ident.to_string();
        let own = item.items.iter().filter_map(|part| match part {
            syn::ImplItem::Fn(function) => Some(&function.sig),
            _ => None,
        });
        let own: Vec<&syn::Signature> = own.collect();
        let asked = declaration.items.iter().filter_map(|part| match part {
            syn::TraitItem::Fn(function) => Some(&function.sig),
            _ => None,
        });
        let asked: Vec<&syn::Signature> = asked.collect();
        if let Some(foreign) = own.iter().find(|own| !asked.iter().any(|it| own.ident == it.ident)) {
            let what = format!("method `{}` is not a member of trait `{of}`", foreign.ident);
            return Err(Diagnostic::compile_error(foreign.ident.span(), what)
                .help(format!("write it in an `impl` without `{of}`")));
        }
        for (asked, own) in asked.iter().flat_map(|asked| own.iter().map(move |own| (asked, own))) {
            if asked.ident == own.ident
                && self.signature_types(asked, of_trait)? != self.signature_types(own, scope)?
            {
                let what = format!("method `{}` has an incompatible type for trait `{of}`", own.ident);
                let fault = Diagnostic::compile_error(own.ident.span(), what);
                if !self.traits.contains_key(&of) {
                    return Err(
                        fault.help(format!("use the parameter and return types that `impl {of}` names"))
                    );
                }
                let line = asked.ident.span().start().line;
                return Err(fault.help(format!("use the same parameter and return types as in line {line}")));
            }
        }
        let has_body = |sig: &syn::Signature| {
            let is_it = |part: &syn::TraitItem| matches!(part, syn::TraitItem::Fn(it) if it.sig.ident == sig.ident && it.default.is_some());
            declaration.items.iter().any(is_it)
        };
        match asked.iter().find(|it| !own.iter().any(|own| own.ident == it.ident) && !has_body(it)) {
            None => Ok(()),
            Some(missing) => {
                let what = format!("not all trait items implemented, missing: `{}`", missing.ident);
                Err(Diagnostic::compile_error(item.impl_token.span, what).help("write it in this `impl`"))
            }
        }
    }

    /// Returns a method's parameter and return types, normalised so that the trait's and the `impl`'s
    /// signatures can be compared.
    fn signature_types(&self, signature: &syn::Signature, outer: &Scope) -> Result<Vec<Ty>, Diagnostic> {
        let mut scope = self.scope(&signature.generics, Some(outer))?;
        let mut types = Vec::new();
        for input in &signature.inputs {
            types.push(match input {
                syn::FnArg::Receiver(receiver) => self.ty_of_receiver(receiver, &scope)?,
                syn::FnArg::Typed(param) => self.ty_of_param(&param.ty, &mut scope)?,
            });
        }
        types.push(match &signature.output {
            syn::ReturnType::Default => Ty::unit(),
            syn::ReturnType::Type(_, ty) => self.ty(ty, &scope)?,
        });
        // The trait and the `impl` may name the function's type parameters differently.
        let own: Vec<Name> =
            scope.generics[outer.generics.len()..].iter().map(|(name, _)| name.clone()).collect();
        let numbered: Vec<Ty> = (0..own.len()).map(Ty::Var).collect();
        Ok(types.iter().map(|ty| substitute(ty, &own, &numbered)).collect())
    }

    /// Rejects recursive types. Their values could nest arbitrarily deep, and so could the calls that clone,
    /// compare and drop them.
    pub(super) fn check_not_recursive(&self, ty: &Type) -> Result<(), Diagnostic> {
        let mut known: Vec<Name> = Vec::new();
        let mut due = vec![ty.name.clone()];
        while let Some(name) = due.pop() {
            let fields = self
                .world
                .types
                .get(&name)
                .into_iter()
                .flat_map(|own| &own.variants)
                .flat_map(|variant| &variant.fields);
            // An associated type may resolve to the definition in any `impl`.
            let defined = self.world.impls.iter().flat_map(|block| {
                block
                    .associated
                    .iter()
                    .filter(|(member, _)| Ty::Never.member(&block.trait_name, &[], member).is(&name))
            });
            for field in fields.map(|(_, ty)| ty).chain(defined.map(|(_, ty)| ty)) {
                field.any(&mut |part| {
                    if let Ty::Named(part, _) = part
                        && !known.contains(part)
                    {
                        known.push(part.clone());
                        due.push(part.clone());
                    }
                    false
                });
            }
        }
        if known.contains(&ty.name) {
            let what = format!("a value contains itself, which isn't supported here: `{}`", ty.name);
            return Err(Diagnostic::compile_error(ty.at, what)
                .help("keep the values in a `Vec`, and let them refer to one another by index"));
        }
        Ok(())
    }

    /// Checks that a type has the supertraits of its traits, and that its fields implement each derived
    /// trait.
    pub(super) fn check_traits(&self, ty: &Type) -> Result<(), Diagnostic> {
        const NEEDS: [(&str, &str); 5] = [
            ("Copy", "Clone"),
            ("Eq", "PartialEq"),
            ("PartialOrd", "PartialEq"),
            ("Ord", "Eq"),
            ("Ord", "PartialOrd"),
        ];
        let params: Vec<(Name, Name)> = ty
            .generics
            .iter()
            .flat_map(|param| ty.traits.iter().map(|it| (param.clone(), it.clone())))
            .collect();
        for of in &ty.traits {
            let bare = of.trim_prefix("impl ");
            let has = |needed: &str| ty.traits.iter().any(|it| it.trim_prefix("impl ") == needed);
            if let Some((_, needed)) = NEEDS.iter().find(|(it, needed)| *it == bare && !has(needed)) {
                let what = format!("`{bare}` needs `{needed}` as well");
                return Err(Diagnostic::compile_error(ty.at, what)
                    .help(format!("add it to the `derive` above `{}`", ty.name)));
            }
            // Unlike a derive, a manual impl puts no bounds on the fields.
            if of.starts_with("impl ") && bare != "Copy" {
                continue;
            }
            let variants: &[Variant] =
                if bare == "Default" { &ty.variants[ty.default..=ty.default] } else { &ty.variants };
            let fields = variants.iter().flat_map(|variant| &variant.fields);
            if let Some((field, of_field)) =
                fields.into_iter().find(|(_, it)| !it.has_member() && !self.world.has(it, bare, &params))
            {
                if of_field.any(&mut |part| matches!(part, Ty::Fn(..))) {
                    return Err(Diagnostic::unsupported(
                        ty.at,
                        &format!("`{bare}` of a function"),
                        "remove it from `derive`",
                    ));
                }
                let what = format!(
                    "`{}` can't derive `{bare}`: its field `{field}` is a `{of_field}`, which does not \
                     implement it",
                    ty.name
                );
                return Err(
                    Diagnostic::compile_error(ty.at, what).help(format!("remove `{bare}` from `derive`"))
                );
            }
        }
        Ok(())
    }
}
