//! Evaluates `#[cfg]`, `#[cfg_attr]` and `cfg!` as in a debug build for 64-bit Linux without features.
//!
//! This pass works on tokens, so that it also covers macro arguments.

use proc_macro2::{Delimiter, Group, Ident, TokenStream, TokenTree};
use syn::parse::discouraged::Speculative as _;
use syn::parse::{ParseStream, Parser as _};
use syn::{Token, token};

use super::regrouped;

/// The `cfg` options that are always set. `test` is handled separately.
const OPTIONS: [&str; 9] = [
    "true",
    "debug_assertions",
    "unix",
    "panic = \"unwind\"",
    "target_arch = \"x86_64\"",
    "target_endian = \"little\"",
    "target_family = \"unix\"",
    "target_os = \"linux\"",
    "target_pointer_width = \"64\"",
];

/// Whether a program is compiled for a normal run or with `cfg(test)`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Build {
    Run,
    Test,
}

impl Build {
    /// Removes from `tokens` the code that `cfg` attributes disable in this build.
    pub(super) fn configure(self, tokens: TokenStream, within: Delimiter) -> syn::Result<TokenStream> {
        let parser = |input: ParseStream<'_>| {
            let mut kept = Vec::new();
            while !input.is_empty() {
                let (start, mut is_on) = (kept.len(), true);
                while input.peek(Token![#]) && input.peek2(token::Bracket) {
                    let (sign, brackets): (TokenTree, Group) = (input.parse()?, input.parse()?);
                    for attribute in self.expand(brackets.stream().into_iter().collect()) {
                        is_on &= self.allows(&attribute);
                        kept.extend([sign.clone(), regrouped(&brackets, attribute.into_iter().collect())]);
                    }
                }
                if is_on {
                    self.copy_token(input, &mut kept)?;
                } else {
                    kept.truncate(start);
                    skip_element(input, within)?;
                }
            }
            Ok(kept.into_iter().collect())
        };
        parser.parse2(tokens)
    }

    fn copy_token(self, input: ParseStream<'_>, kept: &mut Vec<TokenTree>) -> syn::Result<()> {
        if input.peek(Token![#]) && input.peek2(Token![!]) && input.peek3(token::Bracket) {
            let (_, _, brackets): (Token![#], Token![!], Group) =
                (input.parse()?, input.parse()?, input.parse()?);
            let attributes = self.expand(brackets.stream().into_iter().collect());
            return match attributes.iter().all(|attribute| self.allows(attribute)) {
                true => Ok(()),
                false => {
                    Err(syn::Error::new(brackets.span(), "`#![cfg]` isn't supported here, only `#[cfg]`"))
                }
            };
        }
        kept.push(match input.parse()? {
            TokenTree::Group(group) => regrouped(&group, self.configure(group.stream(), group.delimiter())?),
            TokenTree::Ident(name) if name == "cfg" && input.peek(Token![!]) && input.peek2(token::Paren) => {
                let (_, condition): (Token![!], Group) = (input.parse()?, input.parse()?);
                Ident::new(&self.all(&arguments(&condition)).to_string(), name.span()).into()
            }
            token => token,
        });
        Ok(())
    }

    /// Expands a `cfg_attr` into the attributes that it enables. Other attributes are returned unchanged.
    fn expand(self, attribute: Vec<TokenTree>) -> Vec<Vec<TokenTree>> {
        match call("cfg_attr", &attribute) {
            Some(parts) if parts.first().is_some_and(|condition| self.holds(condition)) => {
                parts.into_iter().skip(1).flat_map(|part| self.expand(part)).collect()
            }
            Some(_) => Vec::new(),
            None => vec![attribute],
        }
    }

    fn allows(self, attribute: &[TokenTree]) -> bool {
        call("cfg", attribute).is_none_or(|conditions| self.all(&conditions))
    }

    fn all(self, conditions: &[Vec<TokenTree>]) -> bool {
        conditions.iter().all(|condition| self.holds(condition))
    }

    fn holds(self, condition: &[TokenTree]) -> bool {
        if let Some(parts) = call("all", condition) {
            self.all(&parts)
        } else if let Some(parts) = call("not", condition) {
            !self.all(&parts)
        } else if let Some(parts) = call("any", condition) {
            parts.iter().any(|part| self.holds(part))
        } else {
            let option = condition.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
            OPTIONS.contains(&option.as_str()) || option == "test" && self == Self::Test
        }
    }
}

/// Returns the arguments if `tokens` has the form `name(…)`.
fn call(name: &str, tokens: &[TokenTree]) -> Option<Vec<Vec<TokenTree>>> {
    let [TokenTree::Ident(ident), TokenTree::Group(group)] = tokens else { return None };
    (ident == name).then(|| arguments(group))
}

fn arguments(group: &Group) -> Vec<Vec<TokenTree>> {
    let tokens: Vec<TokenTree> = group.stream().into_iter().collect();
    let parts = tokens.split(|token| super::is_punct(token, ','));
    parts.filter(|part| !part.is_empty()).map(<[_]>::to_vec).collect()
}

/// Skips the element that an attribute applies to: a match arm, a statement, an item, or a list element with
/// its comma.
fn skip_element(input: ParseStream<'_>, within: Delimiter) -> syn::Result<()> {
    type Skip = fn(ParseStream<'_>) -> bool;
    let in_braces: [Skip; 3] = [
        |input| input.parse::<syn::Arm>().is_ok(),
        |input| input.parse::<syn::Stmt>().is_ok(),
        |input| input.parse::<syn::TraitItem>().is_ok(),
    ];
    let in_lists: [Skip; 6] = [
        |input| input.call(syn::Field::parse_named).is_ok(),
        |input| input.parse::<syn::FieldValue>().is_ok(),
        |input| input.parse::<syn::Expr>().is_ok(),
        |input| input.parse::<syn::Variant>().is_ok(),
        |input| input.call(syn::Field::parse_unnamed).is_ok(),
        |input| input.parse::<syn::FnArg>().is_ok(),
    ];
    let whole = in_braces.into_iter().filter(|_| within == Delimiter::Brace).map(|skip| (skip, true));
    for (skip, has_end) in whole.chain(in_lists.map(|skip| (skip, false))) {
        let fork = input.fork();
        if skip(&fork) && (fork.parse::<Token![,]>().is_ok() || has_end || fork.is_empty()) {
            input.advance_to(&fork);
            return Ok(());
        }
    }
    // Report a syntax error inside an item or statement at its own position.
    input.fork().parse::<syn::Stmt>()?;
    Err(input.error("`#[cfg]` before this isn't supported here"))
}
