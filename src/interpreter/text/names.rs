//! Prevents clashes between a program's own types and the built-in types that the checker recognises by name,
//! such as `Range` or `Ordering`.
//!
//! Wherever the program's declaration shadows the library's, the name gets a prefix. [`demangle`] removes it
//! for display.

use proc_macro2::{Ident, TokenStream, TokenTree};

use super::{is_punct, regrouped};

/// The character prepended to a name that would clash with another. It is valid in identifiers, but no real
/// program uses it.
const PREFIX: char = 'ʘ';

/// Space-separated type names that the checker treats as built in. All names that start with `Range` are also
/// reserved.
const RESERVED: &str = "Any Array BTreeMap BTreeSet Bool Box Copies Each HashMap HashSet Iter Number Option Ordering Result Signed Slice \
     Dereferenced Stretch Subslice Unsigned Vec VecDeque";

/// Removes the internal disambiguation prefixes from a name or message, for display to the learner.
pub(crate) fn demangle(text: &str) -> String {
    text.replace(PREFIX, "")
}

/// Returns a unique identifier for the `nth` of several items called `name` in different modules.
pub(super) fn distinct(name: &str, nth: usize) -> String {
    PREFIX.to_string().repeat(nth + 2) + name.trim_prefix("r#")
}

/// Returns whether `name` is a standard library name that a program may use without importing it explicitly.
pub(super) fn is_of_library(name: &str) -> bool {
    RESERVED.split(' ').any(|word| word == name)
        || crate::builtin::find(name).is_some()
        || ["cmp", "mem", "iter"].iter().any(|module| crate::library::find(module, name).is_some())
}

/// Renames user-defined types that clash with built-in ones, such as `Range`, by adding a prefix.
///
/// Recurses into blocks. `outer` lists the clashing names declared in the enclosing blocks, or is `None` at
/// the top level.
pub(super) fn mangle_reserved(tokens: TokenStream, outer: Option<&[String]>) -> TokenStream {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    let sign = |at: usize, sign| tokens.get(at).is_some_and(|token| is_punct(token, sign));
    let mut own = outer.unwrap_or_default().to_vec();
    for (at, pair) in tokens.windows(2).enumerate() {
        let [TokenTree::Ident(keyword), TokenTree::Ident(name)] = pair else { continue };
        if keyword == "struct" || keyword == "enum" || keyword == "type" && outer.is_none() {
            let name = name.to_string();
            let is_projection = matches!(name.as_str(), "Item" | "Target") && sign(at + 2, '<');
            if is_projection || name.starts_with("Range") || RESERVED.split(' ').any(|word| word == name) {
                own.push(name);
            }
        } else if keyword == "use" && name == "std" && outer.is_some() {
            let import: TokenStream =
                tokens[at..].iter().take_while(|token| !is_punct(token, ';')).cloned().collect();
            let import = import.to_string();
            own.retain(|name| {
                import.split(|letter: char| !letter.is_alphanumeric()).all(|word| word != name)
            });
        }
    }
    let follows_module = |at: usize| {
        let Some(TokenTree::Ident(module)) = tokens.get(at.wrapping_sub(3)) else { return false };
        let is_path = sign(at - 1, ':') && sign(at - 2, ':');
        is_path
            && module.to_string().starts_with(char::is_lowercase)
            && ["self", "crate", "super"].iter().all(|root| module != root)
    };
    let renamed = tokens.iter().enumerate().map(|(at, token)| match token {
        TokenTree::Group(group) if !follows_module(at) => {
            regrouped(group, mangle_reserved(group.stream(), Some(&own)))
        }
        // Leave associated type names alone, as in `Iterator<Item = u8>`.
        TokenTree::Ident(_) if sign(at.wrapping_sub(1), '<') && sign(at + 1, '=') => token.clone(),
        TokenTree::Ident(name) if own.iter().any(|own| name == own) && !follows_module(at) => {
            Ident::new(&format!("{PREFIX}{name}"), name.span()).into()
        }
        _ => token.clone(),
    });
    renamed.collect()
}
