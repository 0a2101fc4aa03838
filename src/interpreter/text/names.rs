//! Keeps a program's own types apart from those that the checker knows by name, such as `Range` or `Ordering`.
//!
//! Such a name gets a prefix wherever the program's declaration hides the library's. [`shown`] takes it off again.

use proc_macro2::{Ident, TokenStream, TokenTree};

use super::{is_sign, regrouped};

/// A letter that no program has a use for.
const PREFIX: char = 'ʘ';

/// Names that the checker takes for the library's, besides all that begin with `Range`.
const RESERVED: &str = "Any Array BTreeMap BTreeSet Bool Box Copies Each HashMap HashSet Iter Number Option Ordering Result Signed Slice \
     Dereferenced Stretch Subslice Unsigned Vec VecDeque";

/// A name or a message as the learner is to read it.
pub(crate) fn shown(text: &str) -> String {
    text.replace(PREFIX, "")
}

/// The `nth` of several items of one name in different modules.
pub(super) fn distinct(name: &str, nth: usize) -> String {
    PREFIX.to_string().repeat(nth + 2) + name.trim_start_matches("r#")
}

/// Whether a program may use this name of the library without importing it by name.
pub(super) fn is_of_library(name: &str) -> bool {
    RESERVED.split(' ').any(|word| word == name)
        || crate::builtin::find(name).is_some()
        || ["cmp", "mem", "iter"].iter().any(|module| crate::library::find(module, name).is_some())
}

/// `outer` are the names that the blocks around these tokens declare; `None` at the top of the file.
pub(super) fn separate(tokens: TokenStream, outer: Option<&[String]>) -> TokenStream {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    let sign = |at: usize, sign| tokens.get(at).is_some_and(|token| is_sign(token, sign));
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
                tokens[at..].iter().take_while(|token| !is_sign(token, ';')).cloned().collect();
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
            regrouped(group, separate(group.stream(), Some(&own)))
        }
        // `Iterator<Item = u8>`
        TokenTree::Ident(_) if sign(at.wrapping_sub(1), '<') && sign(at + 1, '=') => token.clone(),
        TokenTree::Ident(name) if own.iter().any(|own| name == own) && !follows_module(at) => {
            Ident::new(&format!("{PREFIX}{name}"), name.span()).into()
        }
        _ => token.clone(),
    });
    renamed.collect()
}
