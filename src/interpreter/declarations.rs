//! The types, functions and imports that a program declares, and queries about which traits a type
//! implements.

use std::collections::BTreeMap;

use crate::builtin::{self, CHAR, CONTROL_FLOW, ENTRY, HEAP, OCCUPIED, REVERSE, STRING, VACANT};
use crate::diagnostic::SourcePos;
use crate::impls::{FROM, Impl};
use crate::library::{self, Code, Signature};
use crate::types::{Int, Name, Ty};

/// A struct or enum definition, from the learner's program or the standard library.
#[derive(Clone, Debug)]
pub(crate) struct Type {
    pub(crate) name: Name,
    pub(crate) at: SourcePos,
    pub(crate) generics: Vec<Name>,
    pub(crate) is_enum: bool,
    /// The variants of an enum. A struct has exactly one.
    pub(crate) variants: Vec<Variant>,
    /// The index of the variant that `Default` returns.
    pub(crate) default: usize,
    /// The traits that the type derives or implements.
    pub(crate) traits: Vec<Name>,
    pub(crate) written: Vec<ManualImpl>,
}

/// The value of [`ManualImpl::method`] for `Debug::fmt`, which distinguishes it from `Display::fmt`.
pub(crate) const DEBUG: &str = "Debug::fmt";

/// The method of a manual `PartialEq`, `PartialOrd`, `Ord`, `Debug` or `Display` implementation.
#[derive(Clone, Debug)]
pub(crate) struct ManualImpl {
    pub(crate) method: &'static str,
    pub(crate) function: u32,
    pub(crate) at: SourcePos,
    /// The names of the type's parameters in this `impl`.
    pub(crate) generics: Vec<Name>,
    /// The bounds of this `impl`, as (type, trait) pairs.
    pub(crate) bounds: Vec<(Ty, Ty)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Variant {
    pub(crate) name: Name,
    pub(crate) kind: Kind,
    /// The variant's discriminant, used by `as` casts and derived ordering.
    pub(crate) number: i128,
    /// The name and type of each field. Tuple fields are named `0`, `1` and so on.
    pub(crate) fields: Vec<(Name, Ty)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Unit,
    Tuple,
    Named,
}

impl Type {
    pub(crate) fn written(&self, method: &str) -> Option<&ManualImpl> {
        self.written.iter().find(|it| it.method == method)
    }

    /// Substitutes the type arguments `args` into the type of a field.
    pub(crate) fn with(&self, field: &Ty, args: &[Ty]) -> Ty {
        substitute(field, &self.generics, args)
    }
}

/// Replaces the type parameters `generics` in `ty` with `args`.
pub(crate) fn substitute(ty: &Ty, generics: &[Name], args: &[Ty]) -> Ty {
    if generics.is_empty() {
        return ty.clone();
    }
    ty.map(&mut |it| match it {
        Ty::Param(name) => {
            generics.iter().position(|it| it == name).and_then(|place| args.get(place).cloned())
        }
        _ => None,
    })
}

/// Returns whether an integer method works for `i128`. The others need spare bits for their results.
fn is_exact_for_i128(method: &str) -> bool {
    matches!(method, "from" | "try_from" | "abs" | "signum" | "is_positive" | "is_negative")
        || ["_add", "_sub", "_mul"].iter().any(|end| method.ends_with(end))
            && !method.starts_with("overflowing")
}

fn mentions(ty: &Ty, names: &[Name]) -> bool {
    ty.any(&mut |part| matches!(part, Ty::Named(name, _) if names.contains(name)))
}

/// All types, functions, imports and trait implementations of a program.
#[derive(Debug, Default)]
pub(crate) struct Declarations {
    pub(crate) types: BTreeMap<Name, Type>,
    /// The functions, keyed by (type name, function name). Free functions have an empty type name.
    pub(crate) functions: BTreeMap<(Name, Name), Signature>,
    /// The top-level `use` declarations.
    pub(crate) imports: Imports,
    /// The types that cannot simply be compared field by field, for example because they implement `Ord` or
    /// `PartialEq` manually. Includes the types that contain them.
    pub(crate) ordered: Vec<Name>,
    /// The types with a manual `PartialEq`, and the types that contain them.
    pub(crate) equated: Vec<Name>,
    pub(crate) impls: Vec<Impl>,
    /// The headers of the manual `impl`s of `Eq`, `PartialOrd`, `Ord` and `Default`.
    pub(crate) derivable_impls: Vec<Impl>,
}

/// The names imported by `use` declarations.
#[derive(Clone, Debug, Default)]
pub(crate) struct Imports {
    /// The full path of each imported name.
    pub(crate) names: BTreeMap<String, Vec<String>>,
    /// The enums and modules imported with `::*`.
    pub(crate) globs: Vec<String>,
}

impl Imports {
    pub(crate) fn read(&mut self, tree: &syn::UseTree, mut before: Vec<String>) {
        match tree {
            syn::UseTree::Path(path) => {
                before.push(path.ident.to_string());
                self.read(&path.tree, before);
            }
            syn::UseTree::Name(name) if name.ident == "self" => {
                self.names.insert(before.last().cloned().unwrap_or_default(), before);
            }
            syn::UseTree::Name(name) => {
                before.push(name.ident.to_string());
                self.names.insert(name.ident.to_string(), before);
            }
            syn::UseTree::Rename(name) => {
                before.push(name.ident.to_string());
                self.names.insert(name.rename.to_string(), before);
            }
            syn::UseTree::Glob(_) => self.globs.extend(before.pop()),
            syn::UseTree::Group(group) => {
                group.items.iter().for_each(|tree| self.read(tree, before.clone()));
            }
        }
    }
}

impl Declarations {
    /// Creates the declarations of the built-in types, such as `Option` and `Result`.
    pub(crate) fn new() -> Self {
        let generic = |names: &[&str]| names.iter().map(|name| Name::from(*name)).collect::<Vec<_>>();
        let holds = |name: &str, of: Option<&str>| Variant {
            name: name.into(),
            number: 0,
            kind: if of.is_some() { Kind::Tuple } else { Kind::Unit },
            fields: of.map(|of| ("0".into(), Ty::Param(of.into()))).into_iter().collect(),
        };
        let of = |name: &str, generics: Vec<Name>, variants: Vec<Variant>| Type {
            written: Vec::new(),
            name: name.into(),
            at: SourcePos::default(),
            generics,
            is_enum: true,
            variants: (-i128::from(name == "Ordering")..)
                .zip(variants)
                .map(|(number, it)| Variant { number, ..it })
                .collect(),
            default: 0,
            traits: Vec::new(),
        };
        let entry = |name: &str, of: &str| {
            let held = Ty::named(of, ["K", "V"].map(|it| Ty::Param(it.into())));
            Variant { fields: vec![("0".into(), held)], ..holds(name, Some("T")) }
        };
        let types = [
            Type { is_enum: false, ..of(REVERSE, generic(&["T"]), vec![holds("Reverse", Some("T"))]) },
            of(ENTRY, generic(&["K", "V"]), vec![entry("Occupied", OCCUPIED), entry("Vacant", VACANT)]),
            of("Option", generic(&["T"]), vec![holds("None", None), holds("Some", Some("T"))]),
            of("Result", generic(&["T", "E"]), vec![holds("Ok", Some("T")), holds("Err", Some("E"))]),
            of(
                CONTROL_FLOW,
                generic(&["B", "C"]),
                vec![holds("Continue", Some("C")), holds("Break", Some("B"))],
            ),
            of("Ordering", Vec::new(), ["Less", "Equal", "Greater"].map(|name| holds(name, None)).to_vec()),
        ];
        let types = types.into_iter().map(|ty| (ty.name.clone(), ty)).collect();
        Self { types, ..Self::default() }
    }

    /// Looks up a manually implemented trait method for `ty`, after removing any references.
    pub(crate) fn written(&self, ty: &Ty, method: &str) -> Option<&ManualImpl> {
        let Ty::Named(name, _) = ty.pointee() else { return None };
        self.types.get(name)?.written(method)
    }

    /// Returns whether values of `ty` need a custom ordering rather than a structural comparison.
    pub(crate) fn has_own_order(&self, ty: &Ty) -> bool {
        mentions(ty, &self.ordered)
    }

    /// Returns whether comparing values of `ty` for equality may involve a manual `PartialEq`.
    pub(crate) fn has_own_equality(&self, ty: &Ty) -> bool {
        mentions(ty, &self.equated)
    }

    /// Returns whether the type is defined in the learner's program.
    pub(crate) fn is_user_defined(&self, ty: &Ty) -> bool {
        matches!(ty, Ty::Named(name, _) if self.types.get(name).is_some_and(|own| own.at.line > 0))
    }

    /// Finds the types that need a custom comparison, such as a manual `Ord` or `PartialEq`, and stores them
    /// in `ordered` and `equated`. Must be called after all items are declared.
    pub(crate) fn find_ordered(&mut self) {
        self.equated = self.containing(|ty| ty.written("eq").is_some());
        self.ordered = self.containing(|ty| {
            &*ty.name == REVERSE
                || ty.written.iter().any(|written| !written.method.ends_with("fmt"))
                || !ty.variants.is_sorted_by_key(|variant| variant.number)
        });
    }

    /// Returns the types that satisfy `test`, or may contain a type that does.
    fn containing(&self, test: fn(&Type) -> bool) -> Vec<Name> {
        let mut found = Vec::new();
        loop {
            let before = found.len();
            for ty in self.types.values() {
                let mut fields = ty.variants.iter().flat_map(|variant| &variant.fields);
                if !found.contains(&ty.name)
                    && (test(ty) || fields.any(|(_, field)| mentions(field, &found) || field.has_member()))
                {
                    found.push(ty.name.clone());
                }
            }
            if found.len() == before {
                return found;
            }
        }
    }

    /// Looks up a user-defined function by its path, such as `Lamport::tick`.
    pub(crate) fn function(&self, path: &str) -> Option<&Signature> {
        let colons = path.as_bytes().windows(2).rposition(|it| it == b"::");
        let (of, name) = colons.map_or(("", path), |at| (&path[..at], &path[at + 2..]));
        // Search linearly: there are few functions, and building a key would cost two allocations per call.
        self.functions
            .iter()
            .find(|(key, _)| *key.1 == *name && *key.0 == *of)
            .map(|(_, signature)| signature)
    }

    pub(crate) fn id(&self, signature: &Signature) -> u32 {
        match signature.code {
            Code::Own(id) => id,
            Code::Native(..) | Code::Trait => unreachable!("the world holds the learner's functions alone"),
        }
    }

    /// Returns the `default` function of a type's manual `impl Default`, if it has one.
    pub(crate) fn default_of(&self, name: &Name) -> Option<&Signature> {
        let own = self.types.get(name)?;
        if own.traits.iter().any(|it| &**it == "impl Default") {
            self.function(&format!("{name}#Default::default"))
                .or_else(|| self.function(&format!("{name}::default")))
        } else {
            None
        }
    }

    /// Looks up a method or associated function of `ty`, without dereferencing.
    pub(crate) fn method(&self, ty: &Ty, name: &str) -> Option<&Signature> {
        let blocks: &[&str] = match ty {
            Ty::Int(Int::U128) => &["Any"],
            Ty::Int(Int::I128) if !is_exact_for_i128(name) => &["Any"],
            Ty::Int(int) if int.is_signed() => &["Number", "Signed", "Any"],
            Ty::Int(_) => &["Number", "Unsigned", "Any"],
            Ty::Bool => &["Bool", "Any"],
            Ty::Slice(_)
                if matches!(name, "cmp" | "partial_cmp" | "eq" | "ne" | "lt" | "le" | "gt" | "ge") =>
            {
                &["Any"]
            }
            Ty::Slice(_) => &["Slice"],
            Ty::Array(..) => &["Array", "Any"],
            Ty::Ref(..) => {
                let any = library::find("Any", name)?;
                return Some(any).filter(|it| !matches!(it.params.first(), Some(Ty::Ref(..))));
            }
            Ty::Named(..) if ty.is_float() => &[builtin::FLOAT, "Any"],
            Ty::Named(of, _) => {
                if let Some(own) = self.functions.get(&(of.clone(), name.into())) {
                    return Some(own);
                }
                // Ranges get only cloning from the common methods. They are compared as iterators.
                let is_any = !of.starts_with("Range") || matches!(name, "clone" | "to_owned" | "clone_from");
                return library::find(of, name).or_else(|| library::find("Any", name).filter(|_| is_any));
            }
            Ty::Fn(..) | Ty::Never => &[],
            // An integer of unknown type has only the methods common to all types.
            Ty::Var(_) => &["Any"],
            Ty::Str => &["str", "Any"],
            Ty::Tuple(_) | Ty::Param(_) => &["Any"],
        };
        blocks.iter().find_map(|block| library::find(block, name))
    }

    /// Returns whether `ty` implements the trait `trait_name`. `params` lists the bounds of the type
    /// parameters in scope. Types that are not yet inferred are assumed to implement the trait.
    pub(crate) fn has(&self, ty: &Ty, trait_name: &str, params: &[(Name, Name)]) -> bool {
        let each = |parts: &[Ty]| parts.iter().all(|part| self.has(part, trait_name, params));
        if ty.as_member().is_some() {
            return self.has(&Ty::Param(ty.to_string().into()), trait_name, params);
        }
        if trait_name == builtin::INTO_STRING && !matches!(ty, Ty::Param(_)) {
            return self.converts(ty, &Ty::named(STRING, []));
        }
        match ty {
            Ty::Int(_) | Ty::Bool | Ty::Never | Ty::Var(_) => true,
            _ if trait_name == "Sized" => true,
            Ty::Str => {
                matches!(trait_name, "PartialEq" | "Eq" | "PartialOrd" | "Ord" | "Hash" | "Debug" | "Display")
            }
            Ty::Tuple(_) | Ty::Array(..) | Ty::Slice(_) if trait_name == "Display" => false,
            Ty::Tuple(parts) => each(parts),
            Ty::Array(of_items, _) => self.has(of_items, trait_name, params),
            Ty::Slice(of_items) => {
                !matches!(trait_name, "Copy" | "Clone" | "Default") && self.has(of_items, trait_name, params)
            }
            Ty::Fn(..) => matches!(trait_name, "Copy" | "Clone"),
            Ty::Ref(true, to) => {
                !matches!(trait_name, "Copy" | "Clone" | "Default") && self.has(to, trait_name, params)
            }
            Ty::Ref(false, to) => match trait_name {
                "Copy" | "Clone" => true,
                "Default" => matches!(**to, Ty::Str | Ty::Slice(_)),
                _ => self.has(to, trait_name, params),
            },
            Ty::Param(name) => params.iter().any(|(param, has)| {
                let implies = |has: &str| match trait_name {
                    "Clone" => has == "Copy",
                    "PartialEq" => matches!(has, "Eq" | "PartialOrd" | "Ord"),
                    "Eq" | "PartialOrd" => has == "Ord",
                    _ => false,
                };
                param == name && (&**has == trait_name || implies(has))
            }),
            Ty::Named(name, args) => match &**name {
                STRING => trait_name != "Copy",
                CHAR => true,
                builtin::FLOAT | builtin::FLOAT32 => !matches!(trait_name, "Eq" | "Ord" | "Hash"),
                builtin::INT_ERROR | builtin::FLOAT_ERROR | builtin::BOOL_ERROR => {
                    matches!(trait_name, "Clone" | "PartialEq" | "Eq" | "Debug" | "Display")
                }
                _ if let Some(written) = self.written_for(name, trait_name) => {
                    written.bounds.iter().all(|(param, bound)| {
                        self.has(&substitute(param, &written.generics, args), &bound.to_string(), params)
                    })
                }
                name if trait_name == "Display" && name != "Box" => name == "TryFromIntError",
                builtin::DURATION => true,
                builtin::FORMAT_ERROR => {
                    matches!(trait_name, "Clone" | "Copy" | "PartialEq" | "Eq" | "Debug")
                }
                REVERSE => each(args),
                HEAP => trait_name == "Default" || matches!(trait_name, "Clone" | "Debug") && each(args),
                "Option" => trait_name == "Default" || each(args),
                "Result" => trait_name != "Default" && each(args),
                CONTROL_FLOW => !matches!(trait_name, "Default" | "PartialOrd" | "Ord") && each(args),
                "Ordering" => trait_name != "Default",
                "Vec" | "VecDeque" | "BTreeSet" | "BTreeMap" => {
                    trait_name == "Default" || (trait_name != "Copy" && each(args))
                }
                "HashSet" | "HashMap" => {
                    trait_name == "Default"
                        || matches!(trait_name, "Clone" | "PartialEq" | "Eq" | "Debug") && each(args)
                }
                "Box" => trait_name != "Copy" && each(args),
                "Range" if trait_name == "Default" => each(args),
                "Range" | "RangeInclusive" | "RangeFrom" => {
                    matches!(trait_name, "Clone" | "PartialEq" | "Eq" | "Debug" | "Hash")
                }
                "Iter" => trait_name == "Clone",
                "TryFromIntError" => !matches!(trait_name, "Default" | "PartialOrd" | "Ord"),
                _ => {
                    let own = self.types.get(name);
                    let has = |own: &Type| own.traits.iter().any(|it| it.trim_prefix("impl ") == trait_name);
                    own.is_some_and(has) && (each(args) || self.has_manually(ty, trait_name, params))
                }
            },
        }
    }

    /// Returns whether `ty` meets the bounds of a manual `impl` of a derivable trait. They may be weaker than
    /// the bounds that `derive` would generate.
    fn has_manually(&self, ty: &Ty, trait_name: &str, params: &[(Name, Name)]) -> bool {
        self.derivable_impls.iter().filter(|block| block.trait_name == trait_name).any(|block| {
            block.arguments(std::slice::from_ref(ty)).is_some_and(|args| {
                block.bounds.iter().all(|(param, bound)| {
                    self.has(&substitute(param, &block.generics, &args), &bound.to_string(), params)
                })
            })
        })
    }

    /// Returns the manual `Display`, `Debug` or `PartialEq` implementation of the type `name`, if any. Such
    /// an `impl` has its own bounds, instead of those that `derive` would generate.
    fn written_for(&self, name: &str, trait_name: &str) -> Option<&ManualImpl> {
        let method = match trait_name {
            "Display" => "fmt",
            "Debug" => DEBUG,
            "PartialEq" => "eq",
            _ => return None,
        };
        self.types.get(name)?.written(method)
    }

    /// Returns whether the interpreter supports an `into` conversion from `from` to `to`.
    pub(crate) fn converts(&self, from: &Ty, to: &Ty) -> bool {
        if from == to || self.find_impl(FROM, &[to.clone(), from.clone()]).is_some() {
            return true;
        }
        match (from, to) {
            (Ty::Bool, Ty::Int(_)) => true,
            (Ty::Int(from), Ty::Int(to)) => {
                let is_sized = |int: Int| matches!(int, Int::Usize | Int::Isize);
                match (is_sized(*from), is_sized(*to)) {
                    (true, _) => false,
                    // `usize` and `isize` are only guaranteed to have 16 bits.
                    (false, true) => {
                        from.bits() < 16 && (to.is_signed() || !from.is_signed())
                            || from.bits() == 16 && from.is_signed() == to.is_signed()
                    }
                    (false, false) => to.holds(from.min()) && to.holds(from.max()),
                }
            }
            (from, Ty::Named(name, args)) if &**name == "Option" => &args[0] == from,
            (Ty::Ref(_, text), to) if to.is(STRING) => **text == Ty::Str || text.is(STRING),
            (from, to) if from.is(CHAR) => to.is(STRING) || matches!(to, Ty::Int(Int::U32 | Int::U64)),
            (from, to) if from.is(builtin::FLOAT32) => to.is(builtin::FLOAT),
            (Ty::Int(int), to) if to.is(builtin::FLOAT32) => int.bits() <= 16,
            (Ty::Int(int), to) => to.is(builtin::FLOAT) && int.bits() <= 32 || to.is(CHAR) && *int == Int::U8,
            (Ty::Ref(_, list), Ty::Named(name, args)) if &**name == "Vec" => {
                matches!(&**list, Ty::Slice(of) | Ty::Array(of, _) if **of == args[0])
            }
            _ => false,
        }
    }

    /// Returns the item type of a `for` loop over `ty`, or `None` if `ty` is not iterable. Also returns a
    /// tag, such as `"values"` or `"pairs"`, that tells the interpreter how to create the iterator.
    pub(crate) fn items(&self, ty: &Ty) -> Option<(Ty, &'static str)> {
        let of = |ty: &Ty| match ty {
            Ty::Array(of, _) | Ty::Slice(of) => Some((**of).clone()),
            Ty::Named(name, args)
                if matches!(&**name, "Vec" | "VecDeque" | "BTreeSet" | "HashSet" | HEAP | "Option") =>
            {
                args.first().cloned()
            }
            _ => None,
        };
        match ty {
            Ty::Ref(is_mutable, list) => match &**list {
                Ty::Named(name, args) if *is_mutable && &**name == "Iter" => Some((args[0].clone(), "lent")),
                Ty::Named(name, args) if matches!(&**name, "BTreeMap" | "HashMap") => {
                    let value = args[1].clone().into_ref(*is_mutable);
                    Some((Ty::Tuple(vec![args[0].clone().into_ref(false), value]), "pairs"))
                }
                list => Some((of(list)?.into_ref(*is_mutable), "values")),
            },
            Ty::Named(name, args) => match &**name {
                "Range" | "RangeInclusive" | "RangeFrom" => {
                    if !matches!(args[0], Ty::Int(_) | Ty::Var(_)) && !args[0].is(CHAR) {
                        return None;
                    }
                    let names = ["Range", "RangeInclusive", "RangeFrom"];
                    Some((args[0].clone(), names.into_iter().find(|it| *it == &**name)?))
                }
                "Iter" | "Each" => Some((args[0].clone(), "values")),
                "BTreeMap" | "HashMap" => Some((Ty::Tuple(args.clone()), "values")),
                "Result" => Some((args[0].clone(), "results")),
                _ => Some((of(ty)?, "values")),
            },
            Ty::Array(of, _) => Some(((**of).clone(), "values")),
            _ => None,
        }
    }
}
