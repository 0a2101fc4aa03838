//! Looks up implementations of user-defined traits, `From` and the operator traits.
//!
//! Bounds and trait members are encoded as named types. The bound `Trait<A>` is the type `<Trait>` with the
//! argument `A`. The associated type or method `<T as Trait<A>>::Name` is `<Trait>::Name` with the arguments
//! `T` and `A`. Standard library traits have the prefix `std::`.

use crate::builtin::{FLOAT, FLOAT32, short};
use crate::declarations::{Declarations, substitute};
use crate::ir::Math;
use crate::types::{Int, MAX_TYPE_PARTS, Name, Ty};

pub(crate) const FROM: &str = "std::From";

/// The internal name for a constraint on an associated type, such as the `Output = u64` in
/// `Add<Output = u64>`.
pub(crate) const EQUALS: &str = "=";

/// The placeholder type of an integer literal whose type is not yet inferred.
pub(crate) const INTEGER: &str = "{integer}";

/// The trait of each binary operator. The method name is the trait name in lower case.
pub(crate) const OPERATORS: [(Math, &str); 10] = [
    (Math::Add, "Add"),
    (Math::Sub, "Sub"),
    (Math::Mul, "Mul"),
    (Math::Div, "Div"),
    (Math::Rem, "Rem"),
    (Math::And, "BitAnd"),
    (Math::Or, "BitOr"),
    (Math::Xor, "BitXor"),
    (Math::Left, "Shl"),
    (Math::Right, "Shr"),
];

/// Returns the operator for a trait name such as `Add` or `AddAssign`.
pub(crate) fn operator(trait_name: &str) -> Option<Math> {
    let name = short(trait_name);
    let name = name.trim_suffix("Assign");
    OPERATORS.iter().find(|(_, known)| *known == name).map(|(math, _)| *math)
}

/// The header of a trait implementation.
#[derive(Clone, Debug, Default)]
pub(crate) struct Impl {
    pub(crate) trait_name: String,
    /// The `Self` type, followed by the trait's type arguments.
    pub(crate) types: Vec<Ty>,
    pub(crate) generics: Vec<Name>,
    pub(crate) bounds: Vec<(Ty, Ty)>,
    pub(crate) associated: Vec<(String, Ty)>,
    /// The type name under which this `impl`'s functions are registered.
    pub(crate) owner: Name,
    /// The functions that share a name with another function of the type. They are registered under
    /// `Type#Trait` instead.
    pub(crate) shadowed: Vec<String>,
}

impl Impl {
    /// Returns whether the function `name` shares its name with another function of the type.
    pub(crate) fn is_shadowed(&self, name: &str) -> bool {
        self.shadowed.iter().any(|it| it == name)
    }

    /// Returns the key of this `impl`'s function `name` in [`Declarations::functions`].
    pub(crate) fn key(&self, name: &str) -> (Name, Name) {
        if self.is_shadowed(name) {
            (format!("{}#{}", self.owner, self.trait_name).into(), name.into())
        } else {
            (self.owner.clone(), name.into())
        }
    }

    /// Returns the built-in implementations of an operator trait for primitive numbers, which satisfy bounds
    /// such as `T: Add`.
    pub(crate) fn of_numbers(trait_name: &str) -> Vec<Self> {
        let Some(math) = operator(trait_name).filter(|_| short(trait_name) != trait_name) else {
            return Vec::new();
        };
        let mut numbers = Int::ALL.map(|(_, int)| Ty::Int(int)).to_vec();
        if matches!(math, Math::Add | Math::Sub | Math::Mul | Math::Div | Math::Rem) {
            numbers.extend([Ty::named(FLOAT, []), Ty::named(FLOAT32, [])]);
        }
        let of_number = |ty: Ty| Self {
            types: vec![ty.clone(); 2],
            associated: vec![("Output".to_owned(), ty)],
            ..Self::default()
        };
        numbers.into_iter().map(of_number).collect()
    }

    /// Matches this `impl` against `types`, and returns its type arguments if it applies. Unknown and omitted
    /// types match anything.
    pub(crate) fn arguments(&self, types: &[Ty]) -> Option<Vec<Ty>> {
        let mut found = vec![Ty::Var(0); self.generics.len()];
        self.types
            .iter()
            .zip(types)
            .all(|(pattern, ty)| matches(pattern, ty, &self.generics, &mut found))
            .then_some(found)
    }

    pub(crate) fn associated_type(&self, name: &str, arguments: &[Ty]) -> Option<Ty> {
        let (_, ty) = self.associated.iter().find(|(own, _)| own == name)?;
        Some(substitute(ty, &self.generics, arguments))
    }
}

fn matches(pattern: &Ty, ty: &Ty, generics: &[Name], found: &mut [Ty]) -> bool {
    if let Ty::Param(name) = pattern
        && let Some(nth) = generics.iter().position(|param| param == name)
    {
        return matches(&std::mem::replace(&mut found[nth], ty.clone()), ty, &[], &mut []);
    }
    let mut all = |a: &[Ty], b: &[Ty]| {
        a.len() == b.len() && a.iter().zip(b).all(|(a, b)| matches(a, b, generics, found))
    };
    match (pattern, ty) {
        (Ty::Var(_), _) | (_, Ty::Var(_)) => true,
        (Ty::Int(_), open) | (open, Ty::Int(_)) if open.is(INTEGER) => true,
        (Ty::Tuple(a), Ty::Tuple(b)) => all(a, b),
        (Ty::Named(one, a), Ty::Named(other, b)) => one == other && all(a, b),
        (Ty::Ref(one, a), Ty::Ref(other, b)) => one == other && matches(a, b, generics, found),
        (Ty::Array(a, one), Ty::Array(b, other)) => one == other && matches(a, b, generics, found),
        (Ty::Slice(a), Ty::Slice(b)) => matches(a, b, generics, found),
        _ => pattern == ty,
    }
}

impl Ty {
    pub(crate) fn bound(trait_name: &str, args: &[Self]) -> Self {
        Self::named(&format!("<{trait_name}>"), args)
    }

    /// Decodes a trait bound such as `Add<u64>`, which [`Ty::bound`] encodes as a type. Returns the trait's
    /// name and type arguments, or `None` for any other type.
    pub(crate) fn as_bound(&self) -> Option<(&str, &[Self])> {
        let Self::Named(name, args) = self else { return None };
        Some((name.strip_circumfix('<', '>')?, args))
    }

    /// Encodes the associated type or method `<T as Trait<Args>>::name` as a `Ty`, where `T` is `self`.
    pub(crate) fn member(&self, trait_name: &str, args: &[Self], name: &str) -> Self {
        Self::named(&format!("<{trait_name}>::{name}"), self.followed_by(args))
    }

    /// Decodes a path `<T as Trait<A>>::name`, which [`Ty::member`] encodes as a type. Returns the trait, the
    /// name and the types `[T, A]` (as in [`Impl::types`]), or `None` for any other type.
    pub(crate) fn as_member(&self) -> Option<(&str, &str, &[Self])> {
        let Self::Named(name, types) = self else { return None };
        name.strip_prefix('<')?.split_once(">::").map(|(of, name)| (of, name, types.as_slice()))
    }

    pub(crate) fn followed_by(&self, others: &[Self]) -> Vec<Self> {
        std::iter::once(self).chain(others).cloned().collect()
    }

    pub(crate) fn has_member(&self) -> bool {
        self.any(&mut |part| part.as_member().is_some())
    }

    /// Returns whether the type is known only by its bounds: a type parameter, or an associated type of one.
    pub(crate) fn is_opaque(&self) -> bool {
        matches!(self, Self::Param(_)) || self.as_member().is_some()
    }
}

impl Declarations {
    /// Finds the program's `impl` of the trait `trait_name` for `types`, and returns it with its type
    /// arguments.
    pub(crate) fn find_impl(&self, trait_name: &str, types: &[Ty]) -> Option<(&Impl, Vec<Ty>)> {
        self.impls
            .iter()
            .filter(|block| block.trait_name == trait_name)
            .find_map(|block| Some((block, block.arguments(types)?)))
    }

    /// Returns the IDs of all functions that a call of this trait method may dispatch to.
    pub(crate) fn implementations(&self, trait_name: &str, method: &str) -> Vec<u32> {
        let blocks = self.impls.iter().filter(|block| block.trait_name == trait_name);
        blocks.filter_map(|block| Some(self.id(self.functions.get(&block.key(method))?))).collect()
    }

    /// Replaces each associated type in `ty` with its definition, where the `impl` is known.
    pub(crate) fn normalised(&self, ty: Ty) -> Ty {
        const MAX_REPLACEMENTS: u32 = 64;
        if ty.has_member() { self.replace_members(&ty, &mut { MAX_REPLACEMENTS }) } else { ty }
    }

    fn replace_members(&self, ty: &Ty, budget: &mut u32) -> Ty {
        ty.map(&mut |part| {
            let (of, name, types) = part.as_member()?;
            *budget = budget.checked_sub(1)?;
            let types: Vec<Ty> = types.iter().map(|ty| self.replace_members(ty, budget)).collect();
            let defined = match self.find_impl(of, &types) {
                _ if matches!(types[0], Ty::Var(_)) => None,
                Some((block, arguments)) => block.associated_type(name, &arguments),
                None => Impl::of_numbers(of)
                    .iter()
                    .find(|block| block.types == types)
                    .and_then(|block| block.associated_type(name, &[])),
            };
            Some(match defined.filter(|ty| ty.size(&mut |_| 1) <= MAX_TYPE_PARTS) {
                Some(ty) => self.replace_members(&ty, budget),
                None => types[0].member(of, &types[1..], name),
            })
        })
    }
}
