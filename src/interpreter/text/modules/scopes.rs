//! Name resolution for modules and blocks: their declarations, imports and paths.

use std::collections::BTreeMap;

use proc_macro2::Ident;
use syn::UseTree;

/// Index of the file's top-level scope.
pub(super) const ROOT: usize = 0;

/// Maximum number of import resolution passes, which limits how far chains of `use` are followed.
const MAX_ROUNDS: usize = 8;

#[derive(Clone, PartialEq)]
pub(super) enum Meaning {
    Module(usize),
    /// An item, identified by the index of its scope and its declared name.
    Item(usize, String),
    /// An import left for the type checker to resolve: an enum variant or a standard library item.
    External,
}

#[derive(Clone, PartialEq)]
pub(super) struct Binding {
    pub(super) meaning: Meaning,
    /// The name's visibility, as a scope index. The name is accessible in that scope and in all scopes nested
    /// in it.
    pub(super) within: usize,
}

/// A single imported name or glob from a `use` tree.
#[derive(Clone)]
pub(super) struct Import {
    pub(super) path: Vec<Ident>,
    /// The name under which the item is imported, or `None` for a glob import.
    pub(super) name: Option<Ident>,
}

impl Import {
    pub(super) fn leaves(tree: &UseTree, before: &[Ident]) -> Vec<Self> {
        let extended = |last: &Ident| -> Vec<Ident> {
            before
                .iter()
                .chain(Some(last).filter(|last| *last != "self" || before.is_empty()))
                .cloned()
                .collect()
        };
        match tree {
            UseTree::Path(inner) => Self::leaves(&inner.tree, &extended(&inner.ident)),
            UseTree::Group(group) => group.items.iter().flat_map(|tree| Self::leaves(tree, before)).collect(),
            UseTree::Name(leaf) => {
                vec![Self { path: extended(&leaf.ident), name: extended(&leaf.ident).pop() }]
            }
            UseTree::Rename(leaf) => {
                vec![Self { path: extended(&leaf.ident), name: Some(leaf.rename.clone()) }]
            }
            UseTree::Glob(_) => vec![Self { path: before.to_vec(), name: None }],
        }
    }
}

#[derive(Default)]
pub(super) struct Scope {
    pub(super) parent: usize,
    /// Whether the scope is a block, which inherits its parent's names, rather than a module, which does not.
    pub(super) is_block: bool,
    /// Whether flattening moves this scope's items to the top level.
    pub(super) is_hoisted: bool,
    /// The scope's bindings, keyed by name and by whether they are modules. A function and a module may share
    /// a name.
    pub(super) names: BTreeMap<(String, bool), Binding>,
    /// The scope's imports, each with the index of the outermost scope in which it is visible.
    pub(super) imports: Vec<(Import, usize)>,
}

pub(super) struct Scopes(pub(super) Vec<Scope>);

impl Scopes {
    fn ancestors(&self, scope: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(scope), |scope| (*scope != ROOT).then(|| self.0[*scope].parent))
    }

    pub(super) fn is_visible(&self, binding: &Binding, from: usize) -> bool {
        self.ancestors(from).any(|scope| scope == binding.within)
    }

    pub(super) fn find(&self, scope: usize, name: &str, is_module: bool) -> Option<&Binding> {
        let own = &self.0[scope];
        own.names
            .get(&(name.to_owned(), is_module))
            .or_else(|| own.is_block.then(|| self.find(own.parent, name, is_module))?)
    }

    /// Follows the leading module segments of `path`. Returns the scope reached and the number of segments
    /// consumed.
    pub(super) fn enter(&self, mut scope: usize, path: &[Ident]) -> (usize, usize) {
        for (nth, segment) in path.iter().enumerate() {
            let module = self.ancestors(scope).find(|scope| !self.0[*scope].is_block).unwrap_or(ROOT);
            scope = match segment.to_string().as_str() {
                "crate" => ROOT,
                "self" => module,
                "super" => self.0[module].parent,
                name => match self.find(scope, name, true) {
                    Some(Binding { meaning: Meaning::Module(inner), .. }) => *inner,
                    _ => return (scope, nth),
                },
            };
        }
        (scope, path.len())
    }

    /// Adds the imported names to each scope. Imports may depend on each other in any order.
    pub(super) fn resolve_imports(&mut self) {
        for _ in 0..MAX_ROUNDS {
            let mut has_grown = false;
            for scope in 0..self.0.len() {
                for (import, within) in self.0[scope].imports.clone() {
                    for (key, meaning) in self.imported(scope, &import) {
                        let binding = Binding { meaning, within };
                        let known = self.0[scope].names.get(&key);
                        // A path counts as external until its module is imported.
                        if known.is_none_or(|known| {
                            known.meaning == Meaning::External && import.name.is_some() && *known != binding
                        }) {
                            self.0[scope].names.insert(key, binding);
                            has_grown = true;
                        }
                    }
                }
            }
            if !has_grown {
                return;
            }
        }
    }

    fn imported(&self, scope: usize, Import { path, name }: &Import) -> Vec<((String, bool), Meaning)> {
        let (module, entered) = self.enter(scope, path);
        let (Some(name), Some((last, before))) = (name, path.split_last()) else {
            let is_shadowed = |key: &(String, bool)| {
                let own = &self.0[scope];
                own.names.contains_key(key)
                    || !key.1
                        && own
                            .imports
                            .iter()
                            .any(|(import, _)| import.name.as_ref().is_some_and(|name| *name == key.0))
            };
            let names = self.0[module].names.iter().filter(|(key, binding)| {
                entered == path.len() && self.is_visible(binding, scope) && !is_shadowed(key)
            });
            return names.map(|(key, binding)| (key.clone(), binding.meaning.clone())).collect();
        };
        let item = match self.enter(scope, before) {
            (owner, entered) if entered == before.len() => {
                self.find(owner, &last.to_string(), false).map(|binding| binding.meaning.clone())
            }
            _ => Some(Meaning::External),
        };
        let module = (entered == path.len()).then(|| ((name.to_string(), true), Meaning::Module(module)));
        item.map(|item| ((name.to_string(), false), item)).into_iter().chain(module).collect()
    }
}
