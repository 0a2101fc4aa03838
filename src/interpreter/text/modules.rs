//! Flattens inline modules by moving their items to the top level and removing module names from paths.
//!
//! This pass works on tokens, so that it also covers macro arguments. An item whose name would clash gets a
//! prefix, which `names::demangle` removes for display. Test modules are left in place for `harness`.

mod scopes;

use std::collections::BTreeMap;

use proc_macro2::{Delimiter, Group, Ident, Punct, Spacing, TokenStream, TokenTree};
use syn::{Error, Result};

use super::{is_punct, names, regrouped};
use crate::diagnostic::SourcePos;
use scopes::{Binding, Import, Meaning, ROOT, Scope, Scopes};

/// The kind of syntax inside a pair of brackets.
#[derive(Clone, Copy, PartialEq)]
enum Content {
    Code,
    /// The associated items of an `impl` or a trait.
    Members,
    Variants,
}

struct Flattener {
    scopes: Scopes,
    /// The scope index of each module and block, keyed by the position of its opening brace.
    braces: BTreeMap<SourcePos, usize>,
    /// For each name, the indices of the scopes that declare it, or import it from an enum or the standard
    /// library. Used to detect name clashes.
    meanings: BTreeMap<String, Vec<usize>>,
    /// The variant names of each enum, keyed by the enum's scope and name.
    variants: BTreeMap<(usize, String), Vec<String>>,
    /// The imports moved to the top level so far. Maps each imported name to (full path, scope index of the
    /// module that contained the `use`).
    imported: BTreeMap<String, (String, usize)>,
}

/// Rewrites a file's tokens so that the items of its inline modules are at the top level.
pub(super) fn flatten(tokens: TokenStream) -> Result<TokenStream> {
    let all: Vec<TokenTree> = tokens.clone().into_iter().collect();
    if !statements(&all).any(|statement| module(statement).is_some() && !is_for_tests(statement)) {
        return Ok(tokens);
    }
    // Report syntax errors against the original source, before rewriting it.
    syn::parse2::<syn::File>(tokens)?;
    let mut flattener = Flattener {
        scopes: Scopes(vec![Scope { is_hoisted: true, ..Scope::default() }]),
        braces: BTreeMap::new(),
        meanings: BTreeMap::new(),
        variants: BTreeMap::new(),
        imported: BTreeMap::new(),
    };
    flattener.declare(&all, ROOT, Content::Code);
    flattener.scopes.resolve_imports();
    for (index, scope) in flattener.scopes.0.iter().enumerate() {
        for ((name, _), binding) in &scope.names {
            if matches!(&binding.meaning, Meaning::Item(owner, _) if *owner == index)
                || binding.meaning == Meaning::External
            {
                flattener.meanings.entry(name.clone()).or_default().push(index);
            }
        }
    }
    flattener.rewrite(&all, ROOT, Content::Code)
}

/// Returns `name` if `path` has the form `crate::name`. Module flattening rewrites `module::name` to that
/// form.
pub(crate) fn in_crate(path: &syn::Path) -> Option<&Ident> {
    (path.segments.len() == 2 && path.segments[0].ident == "crate").then(|| &path.segments[1].ident)
}

fn is_word(token: &TokenTree, words: &[&str]) -> bool {
    matches!(token, TokenTree::Ident(word) if words.iter().any(|known| word == known))
}

fn inside(group: &Group) -> Vec<TokenTree> {
    group.stream().into_iter().collect()
}

/// Splits tokens into statements, each ending at a `;` or at a closing brace that no `;` follows, so that
/// `use a::{b, c};` stays whole.
fn statements(tokens: &[TokenTree]) -> impl Iterator<Item = &[TokenTree]> {
    tokens.chunk_by(|last, next| match last {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => is_punct(next, ';'),
        _ => !is_punct(last, ';'),
    })
}

fn module(statement: &[TokenTree]) -> Option<(&Ident, &Group)> {
    let [.., keyword, TokenTree::Ident(name), TokenTree::Group(body)] = statement else { return None };
    is_word(keyword, &["mod"]).then_some((name, body))
}

fn is_for_tests(statement: &[TokenTree]) -> bool {
    let is_attribute = |group: &Group| {
        group.delimiter() == Delimiter::Bracket && group.to_string().replace(' ', "") == "[cfg(test)]"
    };
    statement.iter().any(|token| matches!(token, TokenTree::Group(group) if is_attribute(group)))
}

fn imports(statement: &[TokenTree]) -> Option<Vec<Import>> {
    let start = statement.iter().position(|token| is_word(token, &["use"]))?;
    let item: syn::ItemUse = syn::parse2(statement[start..].iter().cloned().collect()).ok()?;
    Some(Import::leaves(&item.tree, &[]))
}

/// Returns the token index of the name of the item that `statement` declares, if any.
fn declared_name(statement: &[TokenTree]) -> Option<usize> {
    (1..statement.len()).find(|&at| {
        is_word(&statement[at - 1], &["fn", "struct", "enum", "trait", "type", "const", "static"])
            && matches!(&statement[at], TokenTree::Ident(name) if name != "fn" && name != "mut" && name != "_")
            && !(at > 1 && is_punct(&statement[at - 2], '\''))
    })
}

fn content_of(group: &Group, statement: &[TokenTree]) -> Content {
    match statement.iter().find(|token| is_word(token, &["fn", "impl", "trait", "enum"])) {
        _ if group.delimiter() != Delimiter::Brace => Content::Code,
        Some(keyword) if is_word(keyword, &["impl", "trait"]) => Content::Members,
        Some(keyword) if is_word(keyword, &["enum"]) => Content::Variants,
        _ => Content::Code,
    }
}

fn sign(sign: char) -> TokenTree {
    Punct::new(sign, Spacing::Alone).into()
}

fn joined(path: impl IntoIterator<Item = TokenTree>) -> Vec<TokenTree> {
    path.into_iter()
        .flat_map(|segment| [Punct::new(':', Spacing::Joint).into(), sign(':'), segment])
        .skip(2)
        .collect()
}

fn ambiguous(at: proc_macro2::Span, name: &str) -> Error {
    Error::new(
        at,
        format!("this `{name}` beside another module's isn't supported here: give one of them another name"),
    )
}

impl Flattener {
    fn open(&mut self, braces: &Group, scope: Scope) -> usize {
        self.braces.insert(braces.span().into(), self.scopes.0.len());
        self.scopes.0.push(scope);
        self.scopes.0.len() - 1
    }

    /// Recursively records the scopes in `tokens`, with their items and imports.
    fn declare(&mut self, tokens: &[TokenTree], scope: usize, content: Content) {
        for statement in statements(tokens) {
            let within = if statement.iter().any(|token| is_word(token, &["pub"])) { ROOT } else { scope };
            if let Some(leaves) = imports(statement) {
                self.scopes.0[scope].imports.extend(leaves.into_iter().map(|leaf| (leaf, within)));
                continue;
            }
            if let Some((name, body)) = module(statement) {
                let is_hoisted = self.scopes.0[scope].is_hoisted && !is_for_tests(statement);
                let inner = self.open(body, Scope { parent: scope, is_hoisted, ..Scope::default() });
                self.scopes.0[scope]
                    .names
                    .insert((name.to_string(), true), Binding { meaning: Meaning::Module(inner), within });
                self.declare(&inside(body), inner, Content::Code);
                continue;
            }
            let name = declared_name(statement)
                .filter(|_| content == Content::Code)
                .map(|at| statement[at].to_string());
            if let Some(name) = &name {
                self.scopes.0[scope].names.insert(
                    (name.clone(), false),
                    Binding { meaning: Meaning::Item(scope, name.clone()), within },
                );
            }
            for token in statement {
                let TokenTree::Group(group) = token else { continue };
                let (tokens, content) = (inside(group), content_of(group, statement));
                if let (Some(name), Content::Variants) = (&name, content) {
                    let words = tokens.iter().filter(|token| matches!(token, TokenTree::Ident(_)));
                    self.variants.insert((scope, name.clone()), words.map(ToString::to_string).collect());
                }
                let inner = match group.delimiter() {
                    Delimiter::Brace => {
                        self.open(group, Scope { parent: scope, is_block: true, ..Scope::default() })
                    }
                    _ => scope,
                };
                self.declare(&tokens, inner, content);
            }
        }
    }

    /// Looks up `name` in `scope`, and returns the item's name after it is moved to the top level. A clashing
    /// name gets a prefix, unless the item is already visible in the root scope.
    fn flat_name(&self, scope: usize, name: &str) -> String {
        let Some(Binding { meaning: meaning @ Meaning::Item(owner, name), .. }) =
            self.scopes.find(scope, name, false)
        else {
            return name.to_owned();
        };
        let rivals = self.meanings.get(name).map_or(&[][..], Vec::as_slice);
        let is_kept = !self.scopes.0[*owner].is_hoisted
            || self.scopes.find(ROOT, name, false).is_some_and(|binding| binding.meaning == *meaning)
            || rivals.len() == 1
                && !names::is_of_library(name)
                && !self.variants.values().any(|variants| variants.contains(name));
        if is_kept {
            name.clone()
        } else {
            names::distinct(name, rivals.partition_point(|rival| rival < owner))
        }
    }

    /// Resolves `path` in `scope` and removes its module names, so that `net::Node::new` becomes `Node::new`.
    fn flat_path(&self, scope: usize, path: &[Ident]) -> Result<Vec<Ident>> {
        let (owner, entered) = self.scopes.enter(scope, &path[..path.len() - 1]);
        let (name, at) = (path[entered].to_string(), path[entered].span());
        let has_glob = || self.scopes.0[owner].imports.iter().any(|(import, _)| import.name.is_none());
        match self.scopes.find(owner, &name, false) {
            Some(binding) if !self.scopes.is_visible(binding, scope) => {
                return Err(Error::new(at, format!("`{name}` is private: write `pub` where it is declared")));
            }
            None if entered > 0 && (self.meanings.contains_key(&name) || !has_glob()) => {
                return Err(Error::new(
                    at,
                    format!("cannot find `{name}` in module `{}`", path[entered - 1]),
                ));
            }
            _ => {}
        }
        let (mut flat, flat_name) = (path[entered..].to_vec(), self.flat_name(owner, &name));
        if flat_name != name {
            flat[0] = flat_name
                .strip_prefix("r#")
                .map_or_else(|| Ident::new(&flat_name, at), |raw| Ident::new_raw(raw, at));
        }
        Ok(flat)
    }

    fn rewrite(&mut self, tokens: &[TokenTree], scope: usize, content: Content) -> Result<TokenStream> {
        let mut flat = TokenStream::new();
        for statement in statements(tokens) {
            if let Some(leaves) = imports(statement) {
                for leaf in leaves {
                    flat.extend(self.rewrite_import(leaf, scope)?);
                }
            } else if let Some((_, body)) = module(statement)
                && let Some(&inner) = self.braces.get(&body.span().into())
                && self.scopes.0[inner].is_hoisted
            {
                let items = inside(body);
                let attributes = items
                    .as_chunks::<3>()
                    .0
                    .iter()
                    .take_while(|three| is_punct(&three[0], '#') && is_punct(&three[1], '!'))
                    .count();
                flat.extend(self.rewrite(&items[3 * attributes..], inner, Content::Code)?);
            } else {
                flat.extend(self.rewrite_statement(statement, scope, content)?);
            }
        }
        Ok(flat)
    }

    /// Rewrites an import for the flattened file. Returns no tokens if the `use` is no longer needed.
    fn rewrite_import(&mut self, Import { path, name }: Import, scope: usize) -> Result<Vec<TokenTree>> {
        let (owner, entered) = self.scopes.enter(scope, &path);
        if entered == path.len() {
            return Ok(Vec::new());
        }
        let (flat, at) = (self.flat_path(scope, &path)?, path[entered].span());
        if flat.len() == 1 && name.is_some() && entered > 0 {
            return Ok(Vec::new());
        }
        if self.scopes.0[scope].is_hoisted {
            let source = flat.iter().map(ToString::to_string).collect::<Vec<_>>().join("::");
            let names = match (&name, self.scopes.find(owner, &path[entered].to_string(), false)) {
                (Some(name), _) if name != "_" => vec![(name.to_string(), source)],
                (None, Some(Binding { meaning: Meaning::Item(owner, of), .. })) => {
                    let variants = self.variants.get(&(*owner, of.clone())).into_iter().flatten();
                    variants.map(|variant| (variant.clone(), format!("{source}::{variant}"))).collect()
                }
                _ => Vec::new(),
            };
            for (imported, source) in names {
                match self.imported.insert(imported.clone(), (source.clone(), scope)) {
                    Some((other, module)) if other != source && module != scope => {
                        return Err(ambiguous(at, &imported));
                    }
                    Some((other, _)) if other == source && name.is_some() => return Ok(Vec::new()),
                    _ => {}
                }
            }
        }
        let mut tokens = vec![Ident::new("use", at).into()];
        tokens.extend(joined(flat.into_iter().map(TokenTree::from).chain(name.is_none().then(|| sign('*')))));
        tokens.extend(name.into_iter().flat_map(|name| [Ident::new("as", at).into(), name.into()]));
        tokens.push(sign(';'));
        Ok(tokens)
    }

    fn rewrite_statement(
        &mut self,
        tokens: &[TokenTree],
        scope: usize,
        content: Content,
    ) -> Result<Vec<TokenTree>> {
        let has = |at: usize, sign| tokens.get(at).is_some_and(|token| is_punct(token, sign));
        let (declared, mut flat, mut next) = (declared_name(tokens), Vec::new(), 0);
        while let Some(token) = tokens.get(next) {
            let at = next;
            next += 1;
            let follows = |back: usize, sign| has(at.wrapping_sub(back), sign);
            let is_member = follows(1, '.') && !follows(2, '.')
                || follows(1, ':') && follows(2, ':')
                || follows(1, '\'')
                || (follows(1, '<') || follows(1, ','))
                    && has(next, '=')
                    && !has(next + 1, '=')
                    && !has(next + 1, '>')
                || content == Content::Members && declared == Some(at)
                || content == Content::Variants
                    && tokens[..at]
                        .iter()
                        .rev()
                        .take_while(|token| !is_punct(token, ','))
                        .all(|token| !is_punct(token, '='));
            match token {
                // Attributes and `pub(in path)` do not refer to items.
                TokenTree::Group(group)
                    if !follows(1, '#')
                        && !inside(group).first().is_some_and(|first| is_word(first, &["in"])) =>
                {
                    let inner = self.braces.get(&group.span().into()).copied().unwrap_or(scope);
                    flat.push(regrouped(
                        group,
                        self.rewrite(&inside(group), inner, content_of(group, tokens))?,
                    ));
                }
                TokenTree::Ident(first) if !is_member => {
                    let mut path = vec![first.clone()];
                    while has(next, ':')
                        && has(next + 1, ':')
                        && let Some(TokenTree::Ident(segment)) = tokens.get(next + 2)
                    {
                        path.push(segment.clone());
                        next += 3;
                    }
                    let mut rewritten = self.flat_path(scope, &path)?;
                    // A field must keep its name and a variable must be renamed, but the tokens do not
                    // distinguish them.
                    if path.len() == 1
                        && rewritten != path
                        && has(next, ':')
                        && !has(next + 1, ':')
                        && declared != Some(at)
                    {
                        return Err(ambiguous(first.span(), &first.to_string()));
                    }
                    // Prefix `crate::`, so that a local variable or item cannot shadow the shortened path.
                    let is_alias =
                        rewritten[0] != *first && *first != names::demangle(&rewritten[0].to_string());
                    if rewritten.len() < path.len() || is_alias {
                        rewritten.insert(0, Ident::new("crate", first.span()));
                    }
                    flat.extend(joined(rewritten.into_iter().map(TokenTree::from)));
                }
                TokenTree::Literal(literal) => {
                    let text = literal.to_string();
                    let placeholders =
                        text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
                    let mut captured = placeholders.flat_map(|inner| {
                        inner.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
                    });
                    if let Some(name) = captured.find(|name| self.flat_name(scope, name) != *name) {
                        return Err(ambiguous(literal.span(), name));
                    }
                    flat.push(token.clone());
                }
                _ => flat.push(token.clone()),
            }
        }
        Ok(flat)
    }
}
