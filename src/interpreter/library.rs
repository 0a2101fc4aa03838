//! The signatures of the supported standard library functions, parsed once from `std.txt`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use syn::{GenericArgument, GenericParam, PathArguments, ReturnType, TypeParamBound, WherePredicate};

use crate::builtin;
use crate::diagnostic::SourcePos;
use crate::machine::Native;
use crate::natives;
use crate::types::{Int, Name, Ty};

/// A function's name, generics, parameter types and return type.
#[derive(Clone, Debug)]
pub(crate) struct Signature {
    pub(crate) name: Name,
    /// The function's `Self` type with its type parameters, or `None` for a free function. `Param("Self")`
    /// stands for any type.
    pub(crate) on: Option<Ty>,
    pub(crate) generics: Vec<Name>,
    /// Number of trailing entries of `generics` that belong to the function rather than to its `Self` type.
    pub(crate) own_generics: usize,
    /// The parameter types, starting with the receiver if there is one.
    pub(crate) params: Vec<Ty>,
    pub(crate) has_self: bool,
    pub(crate) return_type: Ty,
    /// Bitmask of the parameters from which the return value may borrow. Only computed for user-defined
    /// functions.
    pub(crate) lenders: u32,
    /// The trait bounds, as (type, required trait) pairs.
    pub(crate) bounds: Vec<(Ty, Ty)>,
    pub(crate) code: Code,
    /// Source position of the function's definition in the learner's program.
    pub(crate) at: SourcePos,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Code {
    /// A standard library function: its native implementation and its qualified name, such as `Vec::push`.
    Native(Native, &'static str),
    /// A user-defined function, identified by its index in the program.
    Own(u32),
    /// A trait's method, whose `impl` is chosen when it is called.
    Trait,
}

/// The blocks of `std.txt` that hold the free functions of a module.
pub(crate) const MODULES: [&str; 5] = ["cmp", "mem", "iter", "array", "convert"];

type Block = BTreeMap<&'static str, Signature>;

/// Looks up the signature of the supported standard library function `owner::name`, such as `Vec::push`. The
/// signatures are declared in `std.txt`.
pub(crate) fn find(owner: &str, name: &str) -> Option<&'static Signature> {
    LIBRARY.get(owner)?.get(name)
}

/// Returns the names of all supported standard library functions of `owner`, for spelling suggestions.
/// `owner` names a block in `std.txt`, such as `Vec`.
pub(crate) fn all(owner: &str) -> impl Iterator<Item = &'static str> {
    LIBRARY.get(owner).into_iter().flat_map(|block| block.keys().copied())
}

/// Returns every supported standard library function as a pair such as `("Vec", "push")`.
#[cfg(test)]
pub(crate) fn names() -> Vec<(&'static str, &'static str)> {
    LIBRARY.iter().flat_map(|(of, block)| block.keys().map(move |name| (*of, *name))).collect()
}

/// Returns whether the interpreter supports a standard library function called `name`, on any type or module.
pub(crate) fn has_function_named(name: &str) -> bool {
    LIBRARY.values().any(|block| block.contains_key(name))
}

/// Maps a standard library type's name to the internal name used in [`Ty`], such as `Duration` to
/// `std::Duration`. Types without a special internal name keep their own.
fn internal_name(name: &str) -> &str {
    builtin::find(name).map_or(name, |it| it.name)
}

/// Leaks a string, so that names needed at every call site can be `&'static str`.
fn leak(text: String) -> &'static str {
    Box::leak(text.into_boxed_str())
}

static LIBRARY: LazyLock<BTreeMap<&'static str, Block>> = LazyLock::new(|| {
    let file: syn::File = syn::parse_str(include_str!("std.txt")).expect("std.txt can be read");
    let traits = file.items.into_iter().map(|item| match item {
        syn::Item::Trait(block) => {
            let of = leak(block.ident.to_string());
            (internal_name(of), read_block(of, &block))
        }
        _ => unreachable!("std.txt has traits alone"),
    });
    traits.collect()
});

fn read_block(owner: &'static str, block: &syn::ItemTrait) -> Block {
    let generics = generics(&block.generics);
    let on = match owner {
        "Any" | "Number" | "Signed" | "Unsigned" | "Bool" | "Array" | "f64" => Some(Ty::Param("Self".into())),
        "Slice" | "Subslice" => Some(Ty::Slice(Box::new(Ty::Param("T".into())))),
        "str" => Some(Ty::Str),
        _ if MODULES.contains(&owner) => None,
        _ => Some(Ty::Named(internal_name(owner).into(), generics.iter().cloned().map(Ty::Param).collect())),
    };
    let functions = block.items.iter().map(|item| match item {
        syn::TraitItem::Fn(function) => read_function(owner, on.as_ref(), &generics, &function.sig),
        _ => unreachable!("std.txt has functions alone"),
    });
    functions.collect()
}

fn generics(generics: &syn::Generics) -> Vec<Name> {
    let name = |param: &GenericParam| match param {
        GenericParam::Type(param) => Some(param.ident.to_string().into()),
        GenericParam::Lifetime(_) | GenericParam::Const(_) => None,
    };
    generics.params.iter().filter_map(name).collect()
}

fn read_function(
    owner: &str,
    on: Option<&Ty>,
    outer: &[Name],
    sig: &syn::Signature,
) -> (&'static str, Signature) {
    let name = leak(sig.ident.to_string());
    let types = Reader { on };
    let mut has_self = false;
    let params = sig.inputs.iter().map(|input| match input {
        syn::FnArg::Receiver(receiver) => {
            has_self = true;
            let on = on.cloned().unwrap_or_else(Ty::unit);
            match &receiver.kind {
                syn::ReceiverKind::Reference(_, _, mutability) => on.into_ref(mutability.is_some()),
                _ => on,
            }
        }
        syn::FnArg::Typed(param) => types.read(&param.ty),
    });
    let params = params.collect();
    let mut bounds = Vec::new();
    for predicate in sig.generics.where_clause.iter().flat_map(|clause| &clause.predicates) {
        let WherePredicate::Type(predicate) = predicate else { unreachable!("std.txt has no lifetimes") };
        let Some(TypeParamBound::Trait(bound)) = predicate.bounds.first() else { unreachable!("a trait") };
        bounds.push((types.read(&predicate.bounded_ty), types.read_path(&bound.path)));
    }
    let code = natives::find(owner, name);
    let signature = Signature {
        name: name.into(),
        on: on.cloned(),
        generics: outer.iter().cloned().chain(generics(&sig.generics)).collect(),
        own_generics: sig.generics.params.len(),
        params,
        has_self,
        return_type: types.read_return(&sig.output),
        lenders: u32::MAX,
        bounds,
        code: Code::Native(
            code.unwrap_or(|_, _, _| unreachable!("a test holds that")),
            leak(format!("{owner}::{name}")),
        ),
        at: SourcePos::default(),
    };
    (name, signature)
}

struct Reader<'a> {
    on: Option<&'a Ty>,
}

impl Reader<'_> {
    fn read_return(&self, output: &ReturnType) -> Ty {
        match output {
            ReturnType::Default => Ty::unit(),
            ReturnType::Type(_, ty) => self.read(ty),
        }
    }

    fn read(&self, ty: &syn::Type) -> Ty {
        match ty {
            syn::Type::Path(path) => self.read_path(&path.path),
            syn::Type::Reference(to) => self.read(&to.elem).into_ref(to.mutability.is_some()),
            syn::Type::Slice(of) => Ty::Slice(Box::new(self.read(&of.elem))),
            syn::Type::Tuple(parts) => Ty::Tuple(parts.elems.iter().map(|part| self.read(part)).collect()),
            syn::Type::ImplTrait(of) => match of.bounds.first() {
                Some(TypeParamBound::Trait(bound)) => self.read_path(&bound.path),
                _ => unreachable!("std.txt has closures alone behind `impl`"),
            },
            _ => unreachable!("std.txt has no such type"),
        }
    }

    fn read_path(&self, path: &syn::Path) -> Ty {
        let last = path.segments.last().expect("a path has a name");
        let name = last.ident.to_string();
        let args = match &last.arguments {
            PathArguments::None => Vec::new(),
            PathArguments::AngleBracketed(args) => {
                let ty = |arg: &GenericArgument| match arg {
                    GenericArgument::Type(ty) => self.read(ty),
                    _ => unreachable!("std.txt has types alone in brackets"),
                };
                args.args.iter().map(ty).collect()
            }
            PathArguments::Parenthesized(args) => {
                let params = args.inputs.iter().map(|input| self.read(&input.ty)).collect();
                return Ty::Fn(params, Box::new(self.read_return(&args.output)));
            }
        };
        match (name.as_str(), self.on) {
            ("Self", Some(on)) => on.clone(),
            ("bool", _) => Ty::Bool,
            ("str", _) => Ty::Str,
            // The prefix keeps these pseudo-types apart from a learner's types.
            ("Listed" | "Concatenated" | "Mapped", _) => Ty::named(&format!("std::{name}"), args),
            ("u128", _) => Ty::Int(Int::U128),
            (name, _) if name.len() == 1 => Ty::Param(name.into()),
            (name, _) => Int::named(name).map_or_else(|| Ty::named(internal_name(name), args), Ty::Int),
        }
    }
}
