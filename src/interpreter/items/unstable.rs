//! Rejects syntax in items that `syn` parses but stable Rust lacks. No other pass reads these parts of the
//! syntax tree, so a program would run as if they were absent.

use proc_macro2::Span;
use syn::{ImplItem, Item, TraitItem};

use crate::diagnostic::Diagnostic;

/// Checks an item and its members, but not the bodies of its functions.
pub(super) fn check(item: &Item) -> Result<(), Diagnostic> {
    match item {
        Item::Struct(it) => fields(&it.fields),
        Item::Enum(it) => it.variants.iter().try_for_each(|variant| fields(&variant.fields)),
        Item::Fn(it) => modifiers(it.modifiers.require_empty()),
        Item::Const(it) => modifiers(it.modifiers.require_empty()),
        Item::Type(it) => modifiers(it.modifiers.require_empty()),
        Item::Impl(it) => {
            if let Some(not) = it.modifiers.polarity {
                return Err(Diagnostic::unsupported(not.span, "a negative `impl`", "remove the `impl`"));
            }
            modifiers(it.modifiers.require_empty())?;
            it.items.iter().try_for_each(|member| match member {
                ImplItem::Fn(it) => modifiers(it.modifiers.require_empty()),
                ImplItem::Const(it) => modifiers(it.modifiers.require_empty()),
                ImplItem::Type(it) => modifiers(it.modifiers.require_empty()),
                _ => Ok(()),
            })
        }
        Item::Trait(it) => {
            modifiers(it.modifiers.require_empty())?;
            it.items.iter().try_for_each(|member| match member {
                TraitItem::Fn(it) => modifiers(it.modifiers.require_empty()),
                TraitItem::Const(it) => modifiers(it.modifiers.require_empty()),
                TraitItem::Type(it) => modifiers(it.modifiers.require_empty()),
                TraitItem::Verbatim(tokens) => Err(Diagnostic::unsupported(
                    tokens.clone().into_iter().next().map_or_else(Span::call_site, |it| it.span()),
                    "this declaration",
                    "write a plain `fn`, `const` or `type`",
                )),
                _ => Ok(()),
            })
        }
        _ => Ok(()),
    }
}

fn fields(fields: &syn::Fields) -> Result<(), Diagnostic> {
    fields.iter().try_for_each(|field| match &field.default {
        Some((equals, _)) => Err(Diagnostic::unsupported(
            equals.span,
            "a default value for a field",
            "give the value in `new`, or in `impl Default`",
        )),
        None => modifiers(field.modifiers.require_empty()),
    })
}

/// Converts the result of `require_empty`, which also covers the modifiers that later versions of `syn` add.
pub(crate) fn modifiers(checked: syn::Result<()>) -> Result<(), Diagnostic> {
    checked.map_err(|bad| Diagnostic::unsupported(bad.span(), "this modifier", "remove it"))
}
