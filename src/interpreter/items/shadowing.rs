//! Finds trait functions that share a name with another function of the same type.
//!
//! Trait functions are normally registered under their type's name. A *shadowed* one is registered under
//! `Type#Trait`, so that an ordinary lookup finds the inherent function, as in Rust.

use std::collections::{BTreeMap, BTreeSet};

use super::Declared;

impl Declared<'_> {
    /// Records the shadowed functions of all `impl` blocks. The traits must already be named.
    pub(super) fn find_shadowed(&mut self, items: &[&syn::Item]) {
        let last = |path: &syn::Path| path.segments.last().map(|it| it.ident.to_string());
        // The traits that provide each (type, function) pair. `None` stands for an inherent `impl`.
        let mut providers = BTreeMap::<(String, String), BTreeSet<Option<String>>>::new();
        for item in items {
            let syn::Item::Impl(item) = item else { continue };
            let syn::Type::Path(ty) = &*item.self_ty else { continue };
            let Some(ty) = last(&ty.path) else { continue };
            let of = item.trait_.as_ref().and_then(|(path, _)| last(path));
            let declaration = of.as_ref().and_then(|of| self.traits.get(of));
            let declared = declaration.into_iter().flat_map(|it| &it.items).filter_map(|part| match part {
                syn::TraitItem::Fn(function) => Some(&function.sig.ident),
                _ => None,
            });
            let written = item.items.iter().filter_map(|part| match part {
                syn::ImplItem::Fn(function) => Some(&function.sig.ident),
                _ => None,
            });
            // `Debug` and the operator traits are never registered under the type's name.
            let shares_owner =
                |name: &&syn::Ident| of.as_ref().is_none_or(|of| of != "Debug" && self.may_declare(of, name));
            for name in written.filter(shares_owner).chain(declared) {
                providers.entry((ty.clone(), name.to_string())).or_default().insert(of.clone());
            }
        }
        for ((ty, name), traits) in providers.into_iter().filter(|(_, traits)| traits.len() > 1) {
            self.shadowed.extend(traits.into_iter().flatten().map(|of| [ty.clone(), of, name.clone()]));
        }
    }

    /// Returns the names of the shadowed functions in the `impl` of `trait_name` for the type `ty`.
    pub(super) fn shadowed_in(&self, ty: &str, trait_name: &str) -> Vec<String> {
        let own = self.shadowed.iter().filter(|[on, of, _]| on == ty && of == trait_name);
        own.map(|[.., name]| name.clone()).collect()
    }

    /// Returns the owner under which the function `name` of an `impl` for `ty` is registered. `Debug::fmt`
    /// always counts as shadowed, so that it does not clash with `Display::fmt`.
    pub(super) fn owner_of(&self, ty: &str, trait_name: Option<&str>, name: &str) -> String {
        match trait_name {
            Some(of) if of == "Debug" || self.shadowed.iter().any(|it| *it == [ty, of, name]) => {
                format!("{ty}#{of}")
            }
            _ => ty.to_owned(),
        }
    }
}
