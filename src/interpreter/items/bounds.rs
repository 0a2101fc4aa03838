//! Bounds on user-defined traits, `From` and the operator traits, and the methods and associated types that
//! they provide.

use std::borrow::Cow;

use syn::{GenericArgument, ItemTrait, PathArguments, TraitItem};

use super::{Declared, Scope};
use crate::diagnostic::Diagnostic;
use crate::impls::{EQUALS, operator};
use crate::library::{Code, Signature};
use crate::types::{MAX_TYPE_PARTS, Ty, too_large};

/// Maximum number of bounds on a function, including those implied by supertraits.
const MAX_BOUNDS: usize = 100;

/// Returns the source declaration of a standard trait that is handled like a user-defined one: `From` or an
/// operator trait.
fn standard(name: &str) -> Option<String> {
    let method = name.replace("Assign", "_assign").to_ascii_lowercase();
    let rest = match name {
        "From" => "<T> { fn from(value: T) -> Self; }",
        "Index" => "<I> { type Output; fn index(&self, index: I) -> &Self::Output; }",
        "IndexMut" => "<I>: Index<I> { fn index_mut(&mut self, index: I) -> &mut Self::Output; }",
        "Neg" | "Not" => "{ type Output; fn METHOD(self) -> Self::Output; }",
        _ if operator(name).is_none() => return None,
        _ if name.ends_with("Assign") => "<Rhs = Self> { fn METHOD(&mut self, rhs: Rhs); }",
        _ => "<Rhs = Self> { type Output; fn METHOD(self, rhs: Rhs) -> Self::Output; }",
    };
    Some(format!("trait {name}{}", rest.replace("METHOD", &method)))
}

fn arguments(segment: &syn::PathSegment) -> Vec<&GenericArgument> {
    if let PathArguments::AngleBracketed(written) = &segment.arguments {
        written.args.iter().collect()
    } else {
        Vec::new()
    }
}

impl Scope {
    /// Returns a copy of this scope with the trait's type parameters bound to `args`.
    pub(super) fn within_trait(&self, item: &ItemTrait, args: &[Ty]) -> Self {
        let params = item
            .generics
            .type_params()
            .zip(args)
            .map(|(param, arg)| (param.ident.to_string().into(), Some(arg.clone())));
        Self { generics: params.chain(self.generics.iter().cloned()).collect(), ..self.clone() }
    }

    /// Returns the type that a bound such as `Add<Output = T>` assigns to the associated type `member`.
    pub(crate) fn equated(&self, member: &Ty) -> Option<Ty> {
        self.bounds.iter().find_map(|(subject, bound)| match bound {
            Ty::Named(_, args) if bound.is(EQUALS) && subject == member => args.first().cloned(),
            _ => None,
        })
    }
}

impl<'a> Declared<'a> {
    /// Converts a trait name in source code to its internal name in `impls`, such as `std::Add`.
    pub(crate) fn trait_name(&self, written: &str) -> Option<String> {
        if self.traits.contains_key(written) {
            Some(written.to_owned())
        } else {
            standard(written).map(|_| format!("std::{written}"))
        }
    }

    /// Returns the declaration of a trait, given a name from [`Declared::trait_name`].
    pub(super) fn trait_item(&self, trait_name: &str) -> Cow<'a, ItemTrait> {
        match trait_name.strip_prefix("std::").and_then(standard) {
            Some(source) => Cow::Owned(syn::parse_str(&source).expect("it is a trait")),
            None => Cow::Borrowed(self.traits[trait_name]),
        }
    }

    /// Resolves a trait's type arguments for the `Self` type `on`, filling in defaults for omitted ones.
    pub(super) fn trait_args(
        &self,
        item: &ItemTrait,
        written: &syn::PathSegment,
        on: &Ty,
        scope: &Scope,
    ) -> Result<Vec<Ty>, Diagnostic> {
        let mut given = arguments(written)
            .into_iter()
            .filter_map(|arg| if let GenericArgument::Type(ty) = arg { Some(ty) } else { None });
        let read = |param: &syn::TypeParam| match (given.next(), &param.default) {
            (Some(ty), _) => self.ty(ty, scope),
            (None, Some((_, default))) => {
                self.ty(default, &Scope { on: Some(on.clone()), ..Scope::default() })
            }
            (None, None) => Err(Diagnostic::compile_error(
                written.ident.span(),
                format!("missing generics for trait `{}`", item.ident),
            )
            .help("write its types in `<…>`")),
        };
        item.generics.type_params().map(read).collect()
    }

    /// Adds the bound `subject: Trait<…>` to `scope`. `written` is the trait as it appears in the source,
    /// with its arguments.
    pub(super) fn trait_bound(
        &self,
        subject: &Ty,
        trait_name: &str,
        written: &syn::PathSegment,
        scope: &mut Scope,
    ) -> Result<(), Diagnostic> {
        let (args, at) =
            (self.trait_args(&self.trait_item(trait_name), written, subject, scope)?, written.ident.span());
        if scope.bounds.len() > MAX_BOUNDS {
            return Err(Diagnostic::compile_error(
                at,
                format!("a function can have at most {MAX_BOUNDS} bounds here"),
            )
            .help("is a trait its own supertrait?"));
        }
        if Ty::bound(trait_name, &args).size(&mut |_| 1) > MAX_TYPE_PARTS {
            return Err(too_large(at.into()));
        }
        self.add_implied(subject, trait_name, &args, scope)?;
        for arg in arguments(written) {
            let name = match arg {
                GenericArgument::AssocType(equated) => equated.ident.to_string(),
                GenericArgument::Constraint(bounded) => bounded.ident.to_string(),
                _ => continue,
            };
            let member =
                self.declares_type(trait_name, &name).then(|| subject.member(trait_name, &args, &name));
            let member = member.or_else(|| self.associated_type(subject, &name, scope)).ok_or_else(|| {
                Diagnostic::compile_error(
                    at,
                    format!("associated type `{name}` not found for `{}`", written.ident),
                )
            })?;
            if let GenericArgument::AssocType(equated) = arg {
                let ty = self.ty(&equated.ty, scope)?;
                scope.bounds.push((member, Ty::named(EQUALS, [ty])));
            } else if let GenericArgument::Constraint(bounded) = arg {
                self.bounds(&member, &bounded.bounds, scope)?;
            }
        }
        Ok(())
    }

    /// Adds a bound to a scope, along with its supertraits and the bounds on its associated types.
    fn add_implied(
        &self,
        subject: &Ty,
        trait_name: &str,
        args: &[Ty],
        scope: &mut Scope,
    ) -> Result<(), Diagnostic> {
        let (item, bound) = (self.trait_item(trait_name), (subject.clone(), Ty::bound(trait_name, args)));
        if scope.bounds.contains(&bound) {
            return Ok(());
        }
        let mut inner =
            Scope { on: Some(subject.clone()), associated: Vec::new(), ..scope.within_trait(&item, args) };
        inner.bounds.push(bound);
        self.bounds(subject, &item.supertraits, &mut inner)?;
        // Limit the depth, since `trait A { type B: A; }` implies infinitely many bounds.
        let is_deep = subject.as_member().is_some_and(|(.., types)| types[0].has_member());
        for part in &item.items {
            if let TraitItem::Type(member) = part
                && !is_deep
            {
                self.bounds(
                    &subject.member(trait_name, args, &member.ident.to_string()),
                    &member.bounds,
                    &mut inner,
                )?;
            }
        }
        (scope.bounds, scope.traits) = (inner.bounds, inner.traits);
        Ok(())
    }

    fn declares_type(&self, trait_name: &str, name: &str) -> bool {
        self.trait_item(trait_name)
            .items
            .iter()
            .any(|part| matches!(part, TraitItem::Type(member) if member.ident == name))
    }

    /// Resolves the associated type `base::name` through a bound in scope or an `impl`.
    fn associated_type(&self, base: &Ty, name: &str, scope: &Scope) -> Option<Ty> {
        let mut bounds = scope
            .bounds
            .iter()
            .filter(|(subject, _)| subject == base)
            .filter_map(|(_, bound)| bound.as_bound());
        if let Some((of, args)) = bounds.find(|(of, _)| self.declares_type(of, name)) {
            let member = base.member(of, args, name);
            return Some(scope.equated(&member).unwrap_or(member));
        }
        let mut own = self.world.impls.iter().filter(|block| self.traits.contains_key(&block.trait_name));
        own.find_map(|block| block.associated_type(name, &block.arguments(std::slice::from_ref(base))?))
    }

    /// Resolves a path such as `T::Value` to an associated type, or returns `None` if it is not one.
    pub(crate) fn associated_path<'p>(
        &self,
        segments: impl IntoIterator<Item = &'p syn::PathSegment>,
        scope: &Scope,
    ) -> Option<Ty> {
        let mut names = segments.into_iter().map(|segment| segment.ident.to_string());
        let (first, second) = (names.next()?, names.next()?);
        let member = if first != "Self" {
            let (param, known) = scope.generics.iter().find(|(param, _)| **param == *first)?;
            self.associated_type(known.as_ref().unwrap_or(&Ty::Param(param.clone())), &second, scope)?
        } else if let Some((_, ty)) = scope.associated.iter().find(|(name, _)| *name == second) {
            ty.clone()
        } else {
            self.associated_type(scope.on.as_ref()?, &second, scope)?
        };
        names.try_fold(member, |base, name| self.associated_type(&base, &name, scope))
    }

    /// Returns the signature of a trait method, generic over `Self`. The signature's first bound is the trait
    /// itself.
    pub(crate) fn trait_method(&self, trait_name: &str, name: &str) -> Result<Option<Signature>, Diagnostic> {
        let (item, on) = (self.trait_item(trait_name), Ty::Param("Self".into()));
        let sig = item.items.iter().find_map(|part| match part {
            TraitItem::Fn(function) if function.sig.ident == name => Some(&function.sig),
            _ => None,
        });
        let Some(sig) = sig else { return Ok(None) };
        let generics =
            item.generics.type_params().map(|param| (param.ident.to_string().into(), None)).collect();
        let mut outer = Scope { on: Some(on.clone()), generics, ..Scope::default() };
        let args: Vec<Ty> = outer.generics.iter().map(|(param, _)| Ty::Param(param.clone())).collect();
        self.add_implied(&on, trait_name, &args, &mut outer)?;
        let mut signature =
            self.signature(sig, &mut self.scope(&sig.generics, Some(&outer))?, Code::Trait)?;
        signature.bounds.drain(1..outer.bounds.len());
        Ok(Some(signature))
    }
}
