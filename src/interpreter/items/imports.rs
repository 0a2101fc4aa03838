//! Checks that `use` declarations resolve, and that names outside the prelude are imported.

use std::collections::BTreeMap;

use syn::UseTree;

use super::{Declared, Scope, UNSUPPORTED_NAMES};
use crate::builtin;
use crate::check::nearest;
use crate::declarations::Imports;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::types::Ty;

/// The known items of the standard library modules that learners commonly import from.
const MODULES: [(&str, &[&str]); 6] = [
    (
        "std",
        &[
            "any",
            "array",
            "borrow",
            "boxed",
            "cell",
            "char",
            "clone",
            "cmp",
            "collections",
            "convert",
            "default",
            "env",
            "error",
            "f64",
            "fmt",
            "fs",
            "hash",
            "hint",
            "io",
            "iter",
            "marker",
            "mem",
            "num",
            "ops",
            "option",
            "panic",
            "process",
            "ptr",
            "rc",
            "result",
            "slice",
            "str",
            "string",
            "sync",
            "thread",
            "time",
            "u64",
            "usize",
            "vec",
        ],
    ),
    (
        "collections",
        &[
            "BTreeMap",
            "BTreeSet",
            "BinaryHeap",
            "binary_heap",
            "HashMap",
            "HashSet",
            "LinkedList",
            "VecDeque",
            "btree_map",
            "btree_set",
            "hash_map",
            "hash_set",
            "vec_deque",
        ],
    ),
    (
        "cmp",
        &[
            "Eq",
            "Ord",
            "Ordering",
            "PartialEq",
            "PartialOrd",
            "Reverse",
            "max",
            "max_by",
            "max_by_key",
            "min",
            "min_by",
            "min_by_key",
        ],
    ),
    ("mem", &["drop", "replace", "size_of", "swap", "take"]),
    ("fmt", &["Debug", "Display", "Error", "Formatter", "Result", "Write"]),
    ("rc", &["Rc", "Weak"]),
];

/// Standard library types that are not in the prelude, with the module to import each from.
const NEEDS_IMPORT: [(&str, &str); 6] = [
    ("BTreeMap", "collections"),
    ("BTreeSet", "collections"),
    ("HashMap", "collections"),
    ("HashSet", "collections"),
    ("VecDeque", "collections"),
    ("Ordering", "cmp"),
];

impl Declared<'_> {
    /// Rejects a path that starts with a standard type, such as `HashMap`, that has not been imported.
    pub(crate) fn check_std_import(&self, path: &syn::Path, scope: &Scope) -> Result<(), Diagnostic> {
        let Some(first) = path.segments.first() else { return Ok(()) };
        let Some((name, module)) = NEEDS_IMPORT.iter().find(|(name, _)| first.ident == name) else {
            return Ok(());
        };
        self.check_imported(first, name, module, scope)
    }

    /// Fails if `path` uses a standard library type such as `Duration` without importing it. `ty` is the type
    /// that the path resolved to.
    pub(crate) fn check_builtin(&self, path: &syn::Path, ty: &Ty, scope: &Scope) -> Result<(), Diagnostic> {
        let Some(first) = path.segments.first() else { return Ok(()) };
        match builtin::find(&first.ident.to_string()).filter(|it| ty.is(it.name) && !it.module.is_empty()) {
            Some(found) => self.check_imported(first, builtin::short(found.name), found.module, scope),
            None => Ok(()),
        }
    }

    fn check_imported(
        &self,
        first: &syn::PathSegment,
        name: &str,
        module: &str,
        scope: &Scope,
    ) -> Result<(), Diagnostic> {
        let is_in = |imports: &Imports| {
            let is_its =
                |glob: &String| module.ends_with(&**glob) || glob == "btree_map" && name.ends_with("Entry");
            imports.names.contains_key(name) || imports.globs.iter().any(is_its)
        };
        // A type declared inside a function may rely on that function's imports.
        let is_there = is_in(&scope.imports)
            || is_in(&self.world.imports)
            || !self.inner.is_empty()
            || self.aliases.contains_key(name)
            || self.world.types.get(name).is_some_and(|own| own.at.line > 0);
        if is_there {
            return Ok(());
        }
        Err(Diagnostic::compile_error(first.ident.span(), format!("cannot find type `{name}` in this scope"))
            .help(format!("write `use std::{module}::{name};` at the top")))
    }

    /// Returns whether a path refers to the standard library, directly or through an import.
    pub(crate) fn is_of_std(&self, path: &syn::Path, scope: &Scope) -> bool {
        let first = path.segments.first().map(|first| first.ident.to_string()).unwrap_or_default();
        let imported = scope.imports.names.get(&first).or_else(|| self.world.imports.names.get(&first));
        matches!(imported.and_then(|full| full.first()).unwrap_or(&first).as_str(), "std" | "core" | "alloc")
    }

    /// Checks that every top-level import exists and that no name is imported twice.
    pub(super) fn check_imports(&self, items: &[&syn::Item]) -> Result<(), Diagnostic> {
        let mut known: BTreeMap<String, SourcePos> = BTreeMap::new();
        for item in items {
            if let syn::Item::Use(item) = item {
                self.mode.recover(self.check_import(&item.tree, &mut Vec::new(), &mut known), || ())?;
            }
        }
        Ok(())
    }

    fn check_import(
        &self,
        tree: &UseTree,
        before: &mut Vec<String>,
        known: &mut BTreeMap<String, SourcePos>,
    ) -> Result<(), Diagnostic> {
        let (word, name) = match tree {
            UseTree::Path(path) => {
                self.check_word(&path.ident, before)?;
                before.push(path.ident.to_string());
                let done = self.check_import(&path.tree, before, known);
                before.pop();
                return done;
            }
            UseTree::Group(group) => {
                return group.items.iter().try_for_each(|tree| self.check_import(tree, before, known));
            }
            UseTree::Glob(_) => return Ok(()),
            UseTree::Name(name) => (&name.ident, &name.ident),
            UseTree::Rename(name) => (&name.ident, &name.rename),
        };
        if word == "self" {
            return Ok(());
        }
        self.check_word(word, before)?;
        let at = SourcePos::from(name.span());
        match known.insert(name.to_string(), at) {
            Some(first) if name != "_" => {
                let fault =
                    Diagnostic::compile_error(at, format!("the name `{name}` is defined multiple times"));
                Err(fault.help(format!("it is already used in line {}", first.line)))
            }
            _ => Ok(()),
        }
    }

    /// Checks that the segment `word` of a `use` path exists. `before` holds the preceding segments. Any name
    /// is accepted in a module whose contents the interpreter does not know.
    fn check_word(&self, word: &syn::Ident, before: &[String]) -> Result<(), Diagnostic> {
        let name = word.to_string();
        let fault = |help: String| {
            Err(Diagnostic::compile_error(word.span(), format!("unresolved import `{name}`")).help(help))
        };
        let Some(last) = before.last() else {
            let is_here = self.world.types.contains_key(&*name)
                || self.aliases.contains_key(&name)
                || self.world.imports.names.get(&name).is_some_and(|full| full.first() != Some(&name));
            return if is_here || matches!(&*name, "std" | "core" | "alloc" | "crate" | "self" | "super") {
                Ok(())
            } else {
                fault("only `std` can be used here: remove this line".to_owned())
            };
        };
        let all = MODULES.iter().find(|(module, _)| module == last).map_or(&[][..], |(_, all)| all);
        if all.is_empty() || all.contains(&&*name) || UNSUPPORTED_NAMES.iter().any(|(it, _)| *it == name) {
            return Ok(());
        }
        if name == "net" {
            return Err(Diagnostic::unsupported(word.span(), "`std::net`", super::NO_IO));
        }
        Err(Diagnostic::unsupported(word.span(), &format!("`{name}`"), &nearest(&name, all.iter().copied())))
    }
}
