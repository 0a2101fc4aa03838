//! Lists all unsupported features in a rejected program, so that its author learns about them at once.
//!
//! The program is checked a second time, recovering after each error. Code that depends on a rejected part
//! cannot be checked, so the tokens are also scanned for names that the interpreter does not know.

use std::cell::RefCell;
use std::collections::BTreeSet;

use proc_macro2::{Delimiter, TokenStream, TokenTree};

use crate::builtin::UNKNOWN;
use crate::check::{absent_method, is_macro};
use crate::diagnostic::Diagnostic;
use crate::items::{Mode, unknown};
use crate::library;

/// Number of errors after which error recovery stops. A cycle of constants or types would produce errors
/// forever.
const MAX_ERRORS: usize = 200;

/// Maximum number of additional unsupported features listed in an error's help text.
const MAX_NAMED: usize = 20;

impl Mode<'_> {
    /// Recovers from an error so that checking can continue and find more errors.
    ///
    /// In `Survey` mode, if `done` is an `Err`, saves the error and returns `Ok(stand_in())`. In other modes,
    /// or after too many errors, returns `done` unchanged.
    pub(crate) fn recover<T>(
        self,
        done: Result<T, Diagnostic>,
        stand_in: impl FnOnce() -> T,
    ) -> Result<T, Diagnostic> {
        match (done, self) {
            (Err(fault), Self::Survey(faults)) if faults.borrow().len() < MAX_ERRORS => {
                faults.borrow_mut().push(fault);
                Ok(stand_in())
            }
            (done, _) => done,
        }
    }
}

/// Extends `first`, a program's first compile error, so that its help text lists the other unsupported
/// features that the program uses.
pub(crate) fn complete(first: Diagnostic, file: &syn::File, text: &str) -> Diagnostic {
    let faults = RefCell::default();
    let last = crate::check::read_as(file, Mode::Survey(&faults), false).err();
    let mut scan = Scan::default();
    scan.read(text.parse().unwrap_or_default(), true);
    let mut lacks: Vec<Diagnostic> =
        faults.take().into_iter().chain(last).filter(|it| scan.is_unsupported_feature(it)).collect();
    let checked = lacks.len();
    for (name, fault) in scan.suspects {
        let is_told =
            lacks[..checked].iter().chain([&first]).any(|it| it.at == fault.at || subject(it) == name);
        if !is_told && !scan.declared.contains(&name) {
            lacks.push(fault);
        }
    }
    lacks.sort_by_key(|it| it.at);
    let mut told = BTreeSet::from([first.what.clone()]);
    lacks.retain(|it| it.at != first.at && told.insert(it.what.clone()));
    let mut help = first.help.clone();
    for Diagnostic { at, what, help: way_out, .. } in lacks.iter().take(MAX_NAMED) {
        let also = if help.is_empty() {
            "also"
        } else if help.ends_with('?') {
            " Also"
        } else {
            ". Also"
        };
        let way_out = if way_out.is_empty() { String::new() } else { format!(": {way_out}") };
        // The page's editor highlights a quoted name that is directly followed by its line number.
        let place = what.strip_prefix('`').and_then(|rest| rest.find('`')).map_or(what.len(), |end| end + 2);
        help += &format!("{also} {} (line {}){}{way_out}", &what[..place], at.line, &what[place..]);
    }
    if lacks.len() > MAX_NAMED {
        help += &format!(". And {} more", lacks.len() - MAX_NAMED);
    }
    first.help(help)
}

/// Returns the first name in backticks in a diagnostic's message.
fn subject(fault: &Diagnostic) -> &str {
    fault.what.split('`').nth(1).unwrap_or_default().trim_suffix('!')
}

#[derive(Default)]
struct Scan {
    /// The names of the items that the program declares.
    declared: BTreeSet<String>,
    /// The methods, macros and types that the interpreter does not know, as (name, error). The error is
    /// dropped if the program turns out to declare that name itself.
    suspects: Vec<(String, Diagnostic)>,
}

impl Scan {
    /// Returns whether an error reports an unsupported feature and is not caused by an earlier error.
    fn is_unsupported_feature(&self, fault: &Diagnostic) -> bool {
        let is_missing = ["no method named", "no function or associated", "unresolved import"];
        let is_missing = is_missing.iter().any(|start| fault.what.starts_with(start));
        (is_missing && !self.declared.contains(subject(fault)) || fault.what.contains(" here"))
            && !fault.what.contains(UNKNOWN)
// `Survey` mode makes a single pass, which does not infer closure parameter types.
&& !fault.what.starts_with("inferring the type of this ")
    }

    /// Scans `tokens` and collects declared names. If `counts` is true, also collects names that the
    /// interpreter does not support.
    ///
    /// Unsupported names are always ignored in imports, tests and hand-written `Debug` or `Error`
    /// implementations.
    fn read(&mut self, tokens: TokenStream, counts: bool) {
        let tokens: Vec<TokenTree> = tokens.into_iter().collect();
        let is_sign = |at: usize, sign: char| matches!(tokens.get(at), Some(TokenTree::Punct(it)) if it.as_char() == sign);
        let word = |at: usize| {
            if let Some(TokenTree::Ident(it)) = tokens.get(at) { it.to_string() } else { String::new() }
        };
        let mut is_skipped = false;
        for (at, token) in tokens.iter().enumerate() {
            let before = at.wrapping_sub(1);
            match token {
                TokenTree::Group(group) if is_sign(before, '#') => {
                    is_skipped |=
                        matches!(group.stream().to_string().replace(' ', "").as_str(), "test" | "cfg(test)");
                }
                TokenTree::Group(group) => {
                    self.read(group.stream(), counts && !is_skipped);
                    is_skipped &= group.delimiter() != Delimiter::Brace;
                }
                TokenTree::Ident(ident) => {
                    let name = ident.to_string();
                    is_skipped |=
                        name == "use" || matches!(&*name, "Debug" | "Error") && word(at + 1) == "for";
                    if matches!(&*word(before), "fn" | "struct" | "enum" | "type" | "trait" | "mod") {
                        self.declared.insert(name);
                        continue;
                    }
                    let is_group = |at: usize| matches!(tokens.get(at), Some(TokenTree::Group(_)));
                    let has_arguments = matches!(tokens.get(at + 1), Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Parenthesis);
                    let is_path = is_sign(at + 1, ':') && is_sign(at + 2, ':');
                    let fault = if is_sign(before, '.') && !is_sign(at.wrapping_sub(2), '.') {
                        let is_lacking = (has_arguments || is_path)
                            && name != "into_iter"
                            && !library::has_function_named(&name);
                        is_lacking.then(|| {
                            unknown(ident.span(), &name).help(absent_method("", &name).unwrap_or_default())
                        })
                    } else if is_sign(at + 1, '!') && is_group(at + 2) {
                        // `if !(…)` is not a macro call.
                        let is_lacking = !is_macro(&name) && syn::parse_str::<syn::Ident>(&name).is_ok();
                        is_lacking.then(|| unknown(ident.span(), &format!("{name}!")))
                    } else {
                        Some(unknown(ident.span(), &name)).filter(|fault| is_path && !fault.help.is_empty())
                    };
                    self.suspects.extend(fault.filter(|_| counts && !is_skipped).map(|fault| (name, fault)));
                }
                _ => is_skipped &= !is_sign(at, ';'),
            }
        }
    }
}
