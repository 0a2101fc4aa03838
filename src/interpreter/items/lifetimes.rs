//! Determines from the lifetimes in a function's signature what its return value may borrow.

use syn::{FnArg, GenericArgument, GenericParam, PathArguments, ReturnType, Type, TypeParamBound};

use crate::diagnostic::{Diagnostic, SourcePos};
use crate::types::Ty;

/// The named lifetimes in a type, and the positions of its references with elided lifetimes.
#[derive(Default)]
struct Lifetimes {
    names: Vec<String>,
    unnamed: Vec<SourcePos>,
}

impl Lifetimes {
    fn of(input: &FnArg) -> Self {
        let mut found = Self::default();
        match input {
            FnArg::Receiver(receiver) => match &receiver.kind {
                syn::ReceiverKind::Reference(and, lifetime, _) => found.borrow(and, lifetime.as_ref()),
                syn::ReceiverKind::Typed(_, ty) => found.read(ty),
                _ => {}
            },
            FnArg::Typed(param) => found.read(&param.ty),
        }
        found
    }

    fn borrow(&mut self, and: &syn::token::And, lifetime: Option<&syn::Lifetime>) {
        match lifetime {
            Some(name) if name.ident != "_" => self.names.push(name.ident.to_string()),
            _ => self.unnamed.push(and.span.into()),
        }
    }

    fn read(&mut self, ty: &Type) {
        match ty {
            Type::Reference(to) => {
                self.borrow(&to.and_token, to.lifetime.as_ref());
                self.read(&to.elem);
            }
            Type::Tuple(parts) => parts.elems.iter().for_each(|part| self.read(part)),
            Type::Slice(of) => self.read(&of.elem),
            Type::Array(of) => self.read(&of.elem),
            Type::Paren(of) => self.read(&of.elem),
            Type::Path(path) => {
                for part in &path.path.segments {
                    let PathArguments::AngleBracketed(args) = &part.arguments else { continue };
                    for arg in &args.args {
                        match arg {
                            GenericArgument::Lifetime(name) => self.names.push(name.ident.to_string()),
                            GenericArgument::Type(ty) => self.read(ty),
                            _ => {}
                        }
                    }
                }
            }
            _ => {}
        }
    }
}

/// Returns the position of the first reference in `ty` with an elided lifetime.
pub(super) fn first_elided(ty: &Type) -> Option<SourcePos> {
    let mut named = Lifetimes::default();
    named.read(ty);
    named.unnamed.first().copied()
}

fn has_bounds(sig: &syn::Signature) -> bool {
    let is_bound =
        |param: &GenericParam| matches!(param, GenericParam::Lifetime(it) if !it.bounds.is_empty());
    sig.generics.where_clause.is_some() || sig.generics.params.iter().any(is_bound)
}

/// Determines which references a signature allows to be stored in which parameters. Bit `j` of entry `i` is
/// set if a reference from parameter `j` may be stored in parameter `i`. For example, a `&mut Vec<&'a T>`
/// accepts references with the lifetime `'a`.
pub(crate) fn takers(sig: &syn::Signature) -> Vec<u32> {
    let all: Vec<Lifetimes> = sig.inputs.iter().map(Lifetimes::of).collect();
    let takes = |(place, input): (usize, &FnArg)| {
        let FnArg::Typed(param) = input else { return u32::MAX };
        let Type::Reference(to) = &*param.ty else { return u32::MAX };
        let mut inner = Lifetimes::default();
        inner.read(&to.elem);
        if to.mutability.is_none() || inner.names.is_empty() && inner.unnamed.is_empty() || has_bounds(sig) {
            return u32::MAX;
        }
        let may_be = |(other, named): (usize, &Lifetimes)| {
            other == place || named.names.iter().any(|name| name == "static" || inner.names.contains(name))
        };
        (0..).zip(&all).take(32).filter(|it| may_be(*it)).fold(0, |bits, (other, _)| bits | 1 << other)
    };
    sig.inputs.iter().enumerate().map(takes).collect()
}

/// Returns a bit mask of the parameters from which the return value may borrow.
pub(super) fn lenders(
    sig: &syn::Signature,
    params: &[Ty],
    has_self: bool,
    borrowing: &[String],
) -> Result<u32, Diagnostic> {
    let lends = |ty: &Ty| matches!(ty, Ty::Ref(..));
    let from_self = has_self && params.first().is_some_and(lends);
    // References in a closure's signature have their own lifetimes.
    let (mut lent, mut outside_closures) = (0, 0);
    params.iter().for_each(|ty| {
        _ = ty.any(&mut |part| {
            outside_closures += usize::from(lends(part) && !matches!(ty, Ty::Fn(..)));
            lent += usize::from(lends(part));
            false
        });
    });
    let ReturnType::Type(_, ty) = &sig.output else { return Ok(0) };
    let mut output = Lifetimes::default();
    output.read(ty);
    if let Some(at) = output.unnamed.first()
        && !from_self
        && lent != 1
        && outside_closures != 1
        && !(lent == 0
            && params.iter().any(|ty| ty.any(&mut |part| borrowing.iter().any(|name| part.is(name)))))
    {
        return Err(Diagnostic::compile_error(*at, "missing lifetime specifier").help(if lent == 0 {
            "nothing is borrowed that this could refer to: return the value itself, without `&`"
        } else {
            "say which parameter it refers to: `fn f<'a>(x: &'a T, …) -> &'a T`"
        }));
    }
    let is_silent = output.names.is_empty() && output.unnamed.is_empty();
    if is_silent || has_bounds(sig) {
        return Ok(u32::MAX);
    }
    let mut mask = if output.unnamed.is_empty() {
        0
    } else if from_self {
        1
    } else {
        u32::MAX
    };
    for (index, input) in sig.inputs.iter().enumerate().take(32) {
        let (input_names, is_self) = (Lifetimes::of(input), matches!(input, FnArg::Receiver(_)));
        // A lifetime declared on the `impl` refers to data inside `self`.
        let is_of_impl = |name: &String| {
            is_self && !sig.generics.lifetimes().any(|it| it.lifetime.ident == name) && name != "static"
        };
        if output.names.iter().any(|name| input_names.names.contains(name) || is_of_impl(name)) {
            mask |= 1 << index;
        }
    }
    Ok(mask)
}

/// Returns whether [`lenders`], the bit mask of parameters that the return value borrows from, may be an
/// overestimate. For example, the result of `fn(&[&'a T]) -> &'a T` comes from the parameter but may outlive
/// the borrow of the slice.
pub(crate) fn may_lend_less(sig: &syn::Signature, lenders: u32) -> bool {
    let ReturnType::Type(_, ty) = &sig.output else { return false };
    if let Type::ImplTrait(opaque) = &**ty {
        return opaque.bounds.iter().any(|bound| match bound {
            TypeParamBound::Trait(_) => false,
            TypeParamBound::Lifetime(name) => name.ident != "_" || sig.inputs.len() > 1,
            _ => true,
        });
    }
    let mut output = Lifetimes::default();
    output.read(ty);
    let has_other_lifetime = |input: &FnArg| {
        let own = Lifetimes::of(input);
        !own.unnamed.is_empty() || own.names.iter().any(|name| !output.names.contains(name))
    };
    has_bounds(sig)
        || output.unnamed.is_empty()
            && (0..32)
                .zip(&sig.inputs)
                .any(|(place, input)| lenders >> place & 1 == 1 && has_other_lifetime(input))
}
