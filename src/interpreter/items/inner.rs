//! Imports and items declared inside function bodies.
//!
//! Nested functions and constants are resolved through the enclosing function's imports. Nested types are
//! registered globally, but can only be named inside the function that declares them.

use syn::{Item, Stmt};

use super::{Declared, Scope};
use crate::diagnostic::{Diagnostic, SourcePos};

/// Returns whether this kind of item is supported at the top level of a function body.
pub(crate) fn is_allowed_in_body(item: &Item) -> bool {
    matches!(item, Item::Use(_) | Item::Fn(_) | Item::Const(_) | Item::Static(_)) || is_type(item)
}

/// Returns whether an item is a type definition, type alias or `impl` block.
fn is_type(item: &Item) -> bool {
    matches!(item, Item::Struct(_) | Item::Enum(_) | Item::Impl(_) | Item::Type(_))
}

impl<'a> Declared<'a> {
    /// Hoists the types and `impl` blocks declared inside functions into `items`.
    pub(super) fn hoist_local_types(&mut self, items: &mut Vec<&'a Item>) {
        let mut place = 0;
        while let Some(item) = items.get(place).copied() {
            place += 1;
            match item {
                Item::Fn(function) => self.hoist_from_block(&function.block, items),
                Item::Impl(of) => {
                    for part in &of.items {
                        if let syn::ImplItem::Fn(function) = part {
                            self.hoist_from_block(&function.block, items);
                        }
                    }
                }
                _ => {}
            }
        }
    }

    fn hoist_from_block(&mut self, block: &'a syn::Block, items: &mut Vec<&'a Item>) {
        let braces = block.brace_token.span;
        for statement in &block.stmts {
            let Stmt::Item(item) = statement else { continue };
            let name = match item {
                Item::Struct(item) => Some(&item.ident),
                Item::Enum(item) => Some(&item.ident),
                Item::Type(item) => Some(&item.ident),
                // Nested functions are declared together with their enclosing function.
                Item::Fn(inner) => {
                    self.hoist_from_block(&inner.block, items);
                    continue;
                }
                _ => None,
            };
            let ends = (SourcePos::from(braces.open()), SourcePos::from(braces.close()));
            self.inner.extend(name.map(|name| (name.to_string(), ends.0, ends.1)));
            if is_type(item) {
                items.push(item);
            }
        }
    }

    /// Returns whether `name` refers to a function-local type from outside that function.
    pub(crate) fn is_elsewhere(&self, name: &syn::Ident) -> bool {
        let at = SourcePos::from(name.span());
        self.inner.iter().any(|(inner, start, end)| name == inner && !(*start..=*end).contains(&at))
    }

    /// Declares the imports, functions and constants at the top level of a function's body.
    pub(super) fn declare_local_items(
        &mut self,
        index: usize,
        block: &'a syn::Block,
    ) -> Result<(), Diagnostic> {
        let items =
            || block.stmts.iter().filter_map(|it| if let Stmt::Item(it) = it { Some(it) } else { None });
        let mut imports = self.bodies[index].scope.imports.clone();
        let home = format!("{}#{index}", self.bodies[index].signature.name);
        for item in items() {
            super::unstable::check(item)?;
            match item {
                Item::Use(item) => imports.read(&item.tree, Vec::new()),
                Item::Fn(syn::ItemFn { sig: syn::Signature { ident, .. }, .. })
                | Item::Const(syn::ItemConst { ident, .. })
                | Item::Static(syn::ItemStatic { ident, .. }) => {
                    let name = ident.to_string();
                    imports.names.insert(name.clone(), vec![home.clone(), name]);
                }
                _ => {}
            }
        }
        self.bodies[index].scope.imports = imports.clone();
        for item in items() {
            match item {
                Item::Fn(item) => {
                    let scope = Scope { imports: imports.clone(), ..self.scope(&item.sig.generics, None)? };
                    self.function(&home, &item.sig, &item.block, scope)?;
                }
                Item::Static(item) => self.add_static(
                    item,
                    Some(&home),
                    Scope { imports: imports.clone(), ..Scope::default() },
                )?,
                Item::Const(item) => {
                    let scope = Scope { imports: imports.clone(), ..Scope::default() };
                    self.constant(&item.ident, Some(&home), &item.ty, &item.expr, scope)?;
                }
                _ => {}
            }
        }
        Ok(())
    }
}
