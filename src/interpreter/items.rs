//! Collects a program's declarations: types, signatures, constants and imports. Function bodies are checked
//! later, once all names are known.

mod bounds;
mod impls;
mod imports;
mod inner;
pub(crate) mod lifetimes;
mod shadowing;
mod traits;
mod types;
pub(crate) mod unstable;
mod written;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use syn::{Fields, Item, ReturnType};

use crate::declarations::{Declarations, Imports, Kind, Type, Variant};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::library::{Code, Signature};
use crate::types::{Name, Ty};
pub(crate) use inner::is_allowed_in_body;

/// A function body that has yet to be checked, with its signature and scope.
pub(crate) struct Body<'a> {
    pub(crate) sig: &'a syn::Signature,
    pub(crate) block: &'a syn::Block,
    pub(crate) scope: Scope,
    pub(crate) signature: Signature,
}

/// A `const` or immutable `static`, whose expression is evaluated at each use.
pub(crate) struct Constant<'a> {
    pub(crate) ty: Ty,
    pub(crate) value: &'a syn::Expr,
    pub(crate) is_static: bool,
    pub(crate) scope: Scope,
}

/// The context for resolving types: `Self`, type parameters, bounds and imports.
#[derive(Clone, Debug, Default)]
pub(crate) struct Scope {
    /// The type aliases currently being expanded, for detecting cycles.
    pub(crate) expanding: Vec<String>,
    /// The `Self` type, or `None` outside an `impl` or trait.
    pub(crate) on: Option<Ty>,
    /// The type parameters in scope. A parameter whose bound determines its type for the interpreter, such as
    /// `F: Fn(u64)`, is paired with that type. The others have `None`.
    pub(crate) generics: Vec<(Name, Option<Ty>)>,
    /// The definitions of the associated types (`Self::Name`) in the current trait `impl`.
    pub(crate) associated: Vec<(String, Ty)>,
    /// The standard trait bounds in scope, as (type parameter, trait) pairs.
    pub(crate) traits: Vec<(Name, Name)>,
    /// All bounds in scope, in the same format as [`Signature::bounds`].
    pub(crate) bounds: Vec<(Ty, Ty)>,
    /// The position of an unsupported bound that was ignored, such as `where Vec<T>: Clone`.
    pub(crate) ignored_bound: Option<SourcePos>,
    /// The function's local imports and nested items.
    pub(crate) imports: Imports,
    /// Whether this is a trait's default method, which cannot access the fields of `Self`.
    pub(crate) is_trait: bool,
    /// Whether this scope is inside an `impl Debug`, where `fmt` does not mean `Display::fmt`.
    pub(crate) is_debug: bool,
}

/// How strictly a program is checked, and whether checking stops at the first error.
#[derive(Clone, Copy, Default)]
pub(crate) enum Mode<'a> {
    /// Check the whole program, stopping at the first error.
    #[default]
    Whole,
    /// A lenient fallback that keeps previously saved programs compiling. It ignores `impl Debug` blocks, and
    /// names such as `Some` mean the prelude's variant even if another is imported. Checking stops at the
    /// first error.
    WithoutDebug,
    /// A lenient fallback for previously saved programs, like `WithoutDebug`, that also ignores
    /// `impl Display` blocks.
    WithoutDisplay,
    /// Continue after errors, and collect them all in the given list. The `unsupported` module uses this to
    /// find the unsupported features in a program.
    Survey(&'a RefCell<Vec<Diagnostic>>),
}

impl Mode<'_> {
    pub(crate) fn is_lenient(self) -> bool {
        matches!(self, Self::WithoutDebug | Self::WithoutDisplay)
    }
}

/// All declarations of a program, with the syntax of its function bodies and constants.
#[derive(Default)]
pub(crate) struct Declared<'a> {
    pub(crate) mode: Mode<'a>,
    pub(crate) world: Declarations,
    pub(crate) bodies: Vec<Body<'a>>,
    pub(crate) constants: BTreeMap<String, Constant<'a>>,
    pub(crate) aliases: BTreeMap<String, &'a syn::ItemType>,
    /// The user-defined traits, by name.
    traits: BTreeMap<String, &'a syn::ItemTrait>,
    /// The names of the user-defined types that have lifetime parameters.
    types_with_lifetimes: Vec<String>,
    /// The (trait name, type name) pair of each trait `impl` in the program.
    trait_impls: Vec<(String, String)>,
    /// The type, trait and name of each trait function that shares its name with another of that type.
    shadowed: Vec<[String; 3]>,
    /// The types declared inside functions: each type's name, and the start and end of the enclosing body.
    inner: Vec<(String, SourcePos, SourcePos)>,
    /// Counts expansions of generic type aliases, which must be limited because nesting makes them grow
    /// exponentially.
    expansions: Cell<u32>,
}

const NO_THREADS: &str =
    "the interpreter has no threads: use a timer to wait, and messages to work concurrently";
const NO_ATOMICS: &str =
    "there are no threads here, so use a plain `u64`, `usize` or `bool`, and take `&mut self`";
const NO_IO: &str =
    "the interpreter has no I/O: print with `println!`, keep data in fields, and send messages";

/// Unsupported names and keywords, each with a suggested alternative.
const UNSUPPORTED_NAMES: &[(&str, &str)] = &[
    ("u128", "use `u64`"),
    ("AsRef", "take a slice or a `&str`"),
    ("Cow", "use a `String`"),
    ("Rc", "store the value directly in the struct"),
    ("Arc", "store the value directly in the struct"),
    ("RefCell", "take `&mut self`"),
    ("Cell", "take `&mut self`"),
    ("Mutex", "take `&mut self`; there are no threads here"),
    ("LinkedList", "use a `VecDeque`"),
    ("PhantomData", "remove it: it has no effect on a program that runs here"),
    ("IntoIter", "write `impl Iterator<Item = …>`"),
    ("Iter", "write `impl Iterator<Item = …>`"),
    ("Peekable", "write `impl Iterator<Item = …>`"),
    ("Bound", "write a range: `a..b`, `a..=b`, `a..` or `..b`"),
    ("unsafe", "remove it: everything here can be done without it"),
    ("async", "remove it: a function is called when something arrives"),
    ("await", "remove it: a function is called when something arrives"),
    ("thread", NO_THREADS),
    ("mpsc", NO_THREADS),
    ("RwLock", NO_THREADS),
    ("Condvar", NO_THREADS),
    ("Barrier", NO_THREADS),
    ("atomic", NO_ATOMICS),
    ("Weak", "store an index into a `Vec`"),
    ("OnceCell", "use an `Option`"),
    ("OnceLock", "use an `Option`"),
    ("Wrapping", "use a plain integer, with `wrapping_add` and the like"),
    ("Saturating", "use a plain integer, with `saturating_add` and the like"),
    ("assert_matches!", "write `assert!(matches!(…))`"),
    ("debug_assert_matches!", "write `debug_assert!(matches!(…))`"),
    ("cfg_select!", "write `#[cfg(…)]` or `if cfg!(…)`"),
    ("io", NO_IO),
    ("fs", NO_IO),
    ("File", NO_IO),
    ("TcpStream", NO_IO),
    ("TcpListener", NO_IO),
    ("UdpSocket", NO_IO),
    ("Instant", "use the time that the simulator passes to the node, where there is one"),
    ("SystemTime", "use the time that the simulator passes to the node, where there is one"),
    ("DefaultHasher", "write a function that mixes the numbers, with `wrapping_mul`"),
];

/// Builds the error for an unsupported name, with a suggested alternative if there is one.
pub(crate) fn unknown(at: impl Into<SourcePos>, what: &str) -> Diagnostic {
    let help = match UNSUPPORTED_NAMES.iter().find(|(name, _)| *name == what) {
        Some((_, help)) => *help,
        None if what.starts_with("Atomic") => NO_ATOMICS,
        None if what.starts_with("NonZero") => "use a plain integer",
        None => "",
    };
    Diagnostic::compile_error(at, format!("`{what}` isn't supported here")).help(help)
}

/// Collects and validates all declarations in a file.
pub(crate) fn declare<'a>(file: &'a syn::File, mode: Mode<'a>) -> Result<Declared<'a>, Diagnostic> {
    let mut declared = Declared { mode, world: Declarations::new(), ..Declared::default() };
    let mut items: Vec<&Item> = file.items.iter().filter(|item| !is_test(item)).collect();
    declared.hoist_local_types(&mut items);
    for item in &items {
        mode.recover(unstable::check(item), || ())?;
        match declared.name(item) {
            // Checking cannot continue if a type was not registered.
            Err(fault) if matches!(item, Item::Struct(_) | Item::Enum(_)) => return Err(fault),
            named => mode.recover(named, || ())?,
        }
    }
    // Declare constants first, since array lengths may refer to them.
    for item in &items {
        if let Item::Const(item) = item {
            declared.constant(&item.ident, None, &item.ty, &item.expr, Scope::default())?;
        } else if let Item::Static(item) = item {
            mode.recover(declared.add_static(item, None, Scope::default()), || ())?;
        }
    }
    declared.find_shadowed(&items);
    declared.add_impl_headers(&items);
    for item in &items {
        declared.shape(item)?;
    }
    for item in &items {
        mode.recover(declared.functions(item), || ())?;
    }
    let derived: Vec<Type> = declared.world.types.values().filter(|ty| ty.at.line > 0).cloned().collect();
    declared.check_imports(&items)?;
    derived.iter().try_for_each(|ty| mode.recover(declared.check_traits(ty), || ()))?;
    derived.iter().try_for_each(|ty| mode.recover(declared.check_not_recursive(ty), || ()))?;
    declared.world.find_ordered();
    Ok(declared)
}

/// Returns whether an item has `#[test]` or `#[cfg(test)]`. Such items are handled by `harness`.
pub(crate) fn is_test(item: &Item) -> bool {
    let attrs = match item {
        Item::Fn(it) => &it.attrs,
        Item::Mod(it) => &it.attrs,
        Item::Use(it) => &it.attrs,
        _ => return false,
    };
    attrs.iter().any(|attr| {
        attr.path().is_ident("test")
            || attr.path().is_ident("cfg") && attr.parse_args::<syn::Ident>().is_ok_and(|it| it == "test")
    })
}

impl<'a> Declared<'a> {
    /// Registers an item's name. This is the first pass, so that types can refer to each other.
    fn name(&mut self, item: &'a Item) -> Result<(), Diagnostic> {
        match item {
            Item::Struct(item) => self.add_type(&item.ident, &item.generics, &item.attrs, false),
            Item::Enum(item) => self.add_type(&item.ident, &item.generics, &item.attrs, true),
            Item::Type(item) => {
                self.aliases.insert(item.ident.to_string(), item);
                Ok(())
            }
            Item::Trait(item) => {
                self.traits.insert(item.ident.to_string(), item);
                Ok(())
            }
            Item::Use(item) => {
                self.world.imports.read(&item.tree, Vec::new());
                Ok(())
            }
            Item::Impl(syn::ItemImpl { trait_: Some((path, _)), self_ty, .. }) => {
                let last = |path: &syn::Path| path.segments.last().map(|it| it.ident.to_string());
                if let syn::Type::Path(ty) = &**self_ty {
                    self.trait_impls.extend(last(path).zip(last(&ty.path)));
                }
                Ok(())
            }
            Item::Fn(_) | Item::Const(_) | Item::Static(_) | Item::Impl(_) => Ok(()),
            Item::Mod(item) => Err(Diagnostic::unsupported(
                item.mod_token.span,
                "a module in another file",
                "write its items in braces: `mod name { … }`",
            )),
            Item::Macro(item)
                if let Some(last) = item.mac.path.segments.last()
                    && last.ident == "cfg_select" =>
            {
                Err(unknown(last.ident.span(), "cfg_select!"))
            }
            Item::Macro(item) => {
                let at = item
                    .mac
                    .path
                    .segments
                    .first()
                    .map_or_else(SourcePos::default, |it| it.ident.span().into());
                Err(Diagnostic::compile_error(at, "macros of your own aren't supported here")
                    .help("write a function"))
            }
            Item::Union(item) => {
                Err(Diagnostic::compile_error(item.union_token.span, "`union` isn't supported here")
                    .help("use `enum`"))
            }
            _ => {
                let first =
                    if let Item::Verbatim(tokens) = item { tokens.clone().into_iter().next() } else { None };
                let at = first.map_or_else(SourcePos::default, |it| it.span().into());
                Err(Diagnostic::compile_error(at, "this declaration isn't supported here")
                    .help("use `struct`, `enum`, `impl`, `fn` and `const`"))
            }
        }
    }

    fn add_type(
        &mut self,
        name: &syn::Ident,
        generics: &syn::Generics,
        attrs: &[syn::Attribute],
        is_enum: bool,
    ) -> Result<(), Diagnostic> {
        let mut traits = Vec::new();
        for attr in attrs.iter().filter(|attr| attr.path().is_ident("derive")) {
            let read = attr.parse_nested_meta(|meta| {
                let name = meta.path.segments.last().map_or_else(String::new, |it| it.ident.to_string());
                let known =
                    ["Clone", "Copy", "Debug", "Default", "PartialEq", "Eq", "PartialOrd", "Ord", "Hash"];
                if !known.contains(&name.as_str()) {
                    return Err(meta.error(format!("`{name}` can't be derived here")));
                }
                traits.push(Name::from(name));
                Ok(())
            });
            self.mode
                .recover(read.map_err(|bad| Diagnostic::compile_error(bad.span(), bad.to_string())), || ())?;
        }
        if let Some(param) = generics.type_params().find(|param| param.default.is_some()) {
            let fault = Diagnostic::compile_error(
                param.ident.span(),
                "a type parameter with a default isn't supported here",
            );
            return Err(fault.help("write the type itself where it is needed"));
        }
        if generics.lifetimes().next().is_some() {
            self.types_with_lifetimes.push(name.to_string());
        }
        let at = SourcePos::from(name.span());
        let ty = Type {
            name: name.to_string().into(),
            at,
            generics: generics.type_params().map(|param| param.ident.to_string().into()).collect(),
            is_enum,
            variants: Vec::new(),
            default: 0,
            traits,
            written: Vec::new(),
        };
        match self.world.types.insert(ty.name.clone(), ty) {
            Some(before) if before.at.line > 0 && self.inner.iter().any(|(inner, ..)| name == inner) => {
                let what = format!("a second `{name}`, in a function of its own, isn't supported here");
                Err(Diagnostic::compile_error(at, what).help("give it another name"))
            }
            Some(before) if before.at.line > 0 => {
                Err(Diagnostic::compile_error(at, format!("the name `{name}` is defined multiple times"))
                    .help(format!("the first is in line {}", before.at.line)))
            }
            _ => Ok(()),
        }
    }

    /// Resolves the fields and variants of a struct or enum, after all type names are registered.
    fn shape(&mut self, item: &'a Item) -> Result<(), Diagnostic> {
        match item {
            Item::Struct(item) => {
                let scope = self.scope(&item.generics, None)?;
                let variant = self.variant(&item.ident, &item.fields, &scope)?;
                self.own(&item.ident).variants.push(variant);
            }
            Item::Enum(item) => {
                let scope = self.scope(&item.generics, None)?;
                let mut default = None;
                for (index, variant) in item.variants.iter().enumerate() {
                    let number = self.mode.recover(self.variant_number(item, variant), || index as i128)?;
                    if variant.attrs.iter().any(|attr| attr.path().is_ident("default")) {
                        default = Some(index);
                    }
                    let variant = self.variant(&variant.ident, &variant.fields, &scope)?;
                    self.own(&item.ident).variants.push(Variant { number, ..variant });
                }
                let own = self.own(&item.ident);
                if default.is_none() && own.traits.iter().any(|it| &**it == "Default") {
                    let fault =
                        Diagnostic::compile_error(item.ident.span(), "`Default` needs a default variant");
                    return Err(fault.help("write `#[default]` above one"));
                }
                own.default = default.unwrap_or(0);
            }
            _ => {}
        }
        Ok(())
    }

    fn own(&mut self, name: &syn::Ident) -> &mut Type {
        self.world.types.get_mut(name.to_string().as_str()).expect("its name was read")
    }

    fn variant(&self, name: &syn::Ident, fields: &Fields, scope: &Scope) -> Result<Variant, Diagnostic> {
        let kind = match fields {
            Fields::Named(_) => Kind::Named,
            Fields::Unnamed(_) => Kind::Tuple,
            Fields::Unit => Kind::Unit,
        };
        let mut known: Vec<String> = Vec::new();
        let field = |(place, field): (usize, &syn::Field)| {
            let name = field.ident.as_ref().map_or_else(|| place.to_string(), ToString::to_string);
            if let Some(at) = lifetimes::first_elided(&field.ty) {
                return Err(Diagnostic::compile_error(at, "missing lifetime specifier")
                    .help("write `<'a>` after the type's name, and `&'a` here; or keep a `Vec`"));
            }
            if known.contains(&name) {
                let at = field.ident.as_ref().map_or_else(SourcePos::default, |it| it.span().into());
                return Err(Diagnostic::compile_error(at, format!("field `{name}` is already declared")));
            }
            known.push(name.clone());
            Ok((name.into(), self.ty(&field.ty, scope)?))
        };
        let fields = fields.iter().enumerate().map(field).collect::<Result<_, Diagnostic>>()?;
        Ok(Variant { name: name.to_string().into(), kind, number: 0, fields })
    }

    /// Declares the signatures of a function or `impl` block, after all types are resolved.
    fn functions(&mut self, item: &'a Item) -> Result<(), Diagnostic> {
        match item {
            Item::Fn(item) => {
                let scope = self.scope(&item.sig.generics, None)?;
                self.function("", &item.sig, &item.block, scope)
            }
            Item::Impl(item) => self.implementation(item),
            _ => Ok(()),
        }
    }

    fn constant(
        &mut self,
        name: &syn::Ident,
        owner: Option<&str>,
        ty: &syn::Type,
        value: &'a syn::Expr,
        scope: Scope,
    ) -> Result<(), Diagnostic> {
        let path = owner.map_or_else(|| name.to_string(), |owner| format!("{owner}::{name}"));
        let ty = self.ty(ty, &scope)?;
        if self.constants.insert(path, Constant { ty, value, scope, is_static: false }).is_some()
            && owner.is_some()
        {
            return Err(Diagnostic::unsupported(
                name.span(),
                &format!("a second `{name}`"),
                "give one of them another name",
            ));
        }
        Ok(())
    }

    fn add_static(
        &mut self,
        item: &'a syn::ItemStatic,
        owner: Option<&str>,
        scope: Scope,
    ) -> Result<(), Diagnostic> {
        if let syn::StaticMutability::Mut(_) = item.mutability {
            return Err(Diagnostic::unsupported(
                item.static_token.span,
                "`static mut`",
                "keep the value in a field of your struct",
            ));
        }
        let path = owner.map_or_else(|| item.ident.to_string(), |owner| format!("{owner}::{}", item.ident));
        let ty = self.ty(&item.ty, &scope)?;
        self.constants.insert(path, Constant { ty, value: &item.expr, scope, is_static: true });
        Ok(())
    }

    fn ty_of_receiver(&self, receiver: &syn::Receiver, scope: &Scope) -> Result<Ty, Diagnostic> {
        let at = receiver.self_token.span;
        let Some(on) = scope.on.clone() else {
            let fault = Diagnostic::compile_error(at, "`self` is only allowed in `impl`");
            return Err(fault.help("move the function into `impl`, or give it a parameter"));
        };
        match &receiver.kind {
            syn::ReceiverKind::Value => Ok(on),
            syn::ReceiverKind::Reference(_, _, mutability) => Ok(on.into_ref(mutability.is_some())),
            syn::ReceiverKind::Typed(_, ty) => self.ty(ty, scope),
            _ => Err(Diagnostic::unsupported(
                at,
                "this kind of `self`",
                "write `self`, `&self` or `&mut self`",
            )),
        }
    }

    fn signature(
        &self,
        sig: &syn::Signature,
        scope: &mut Scope,
        code: Code,
    ) -> Result<Signature, Diagnostic> {
        let refused = [
            (sig.asyncness.as_ref().map(|it| it.span), "async"),
            (if let syn::Safety::Unsafe(it) = &sig.safety { Some(it.span) } else { None }, "unsafe"),
            (sig.abi.as_ref().map(|it| it.extern_token.span), "extern"),
        ];
        if let Some((at, what)) = refused.into_iter().find_map(|(at, what)| Some((at?, what))) {
            return Err(unknown(at, what));
        }
        let mut has_self = false;
        let mut params = Vec::new();
        for input in &sig.inputs {
            params.push(match input {
                syn::FnArg::Receiver(receiver) => {
                    has_self = true;
                    self.ty_of_receiver(receiver, scope)?
                }
                syn::FnArg::Typed(param) => self.ty_of_param(&param.ty, scope)?,
            });
        }
        let return_type = match &sig.output {
            ReturnType::Default => Ty::unit(),
            ReturnType::Type(_, ty) => self.ty(ty, scope)?,
        };
        let lenders = lifetimes::lenders(sig, &params, has_self, &self.types_with_lifetimes)?;
        if return_type.any(&mut |it| matches!(it, Ty::Fn(..))) {
            let fault = Diagnostic::compile_error(
                sig.ident.span(),
                "a function that returns a closure isn't supported here",
            );
            return Err(fault.help("write a function that does what the closure does"));
        }
        let is_open = |scope: &Scope, name: &syn::Ident| {
            scope.generics.iter().any(|(it, of)| *name == **it && of.is_none())
        };
        Ok(Signature {
            name: sig.ident.to_string().into(),
            on: scope.on.clone(),
            generics: scope
                .generics
                .iter()
                .filter(|(_, of)| of.is_none())
                .map(|(name, _)| name.clone())
                .collect(),
            own_generics: sig.generics.type_params().filter(|param| is_open(scope, &param.ident)).count(),
            params,
            has_self,
            return_type,
            lenders,
            bounds: scope.bounds.clone(),
            code,
            at: sig.ident.span().into(),
        })
    }

    fn function(
        &mut self,
        owner: &str,
        sig: &'a syn::Signature,
        block: &'a syn::Block,
        mut scope: Scope,
    ) -> Result<(), Diagnostic> {
        let signature = self.signature(sig, &mut scope, Code::Own(self.bodies.len() as u32))?;
        let key = (Name::from(owner), signature.name.clone());
        if let Some(first) = self.world.functions.get(&key) {
            // Rust allows the same name in `impl`s with different type arguments, or for a type and its alias.
            if first.on != signature.on
                || self.trait_impls.iter().any(|(name, ty)| ty == owner && self.may_declare(name, &sig.ident))
            {
                let what = format!("a second `{}` of `{owner}`", sig.ident);
                return Err(Diagnostic::unsupported(
                    sig.ident.span(),
                    &what,
                    "give one of them another name",
                ));
            }
            let fault = Diagnostic::compile_error(
                sig.ident.span(),
                format!("the name `{}` is defined multiple times", sig.ident),
            );
            return Err(fault.help("remove one of them"));
        }
        self.world.functions.insert(key, signature.clone());
        let place = self.bodies.len();
        self.bodies.push(Body { sig, block, scope, signature });
        self.declare_local_items(place, block)
    }
}
