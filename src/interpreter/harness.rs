//! Runs the learner's `#[test]` functions.
//!
//! Each test is checked as a program of its own, so one that the interpreter refuses affects neither the other tests nor the
//! rest of the text. The helpers and imports of its module become statements of its body.

use syn::{Item, ItemFn, Stmt, UseTree};

use crate::diagnostic::{Diagnostic, Spot};
use crate::items::is_test;
use crate::value::Value;

/// How many tests of a text are run.
const MAX_TESTS: usize = 32;

/// The name under which a test is called. Its own may be that of a function that it tests.
const ENTRY: &str = "__test";

/// One `#[test]` function and how it went.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tested {
    /// The function's name.
    pub name: String,
    /// How it went.
    pub outcome: Outcome,
    /// The lines that it printed.
    pub printed: Vec<String>,
}

/// How a test went.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// `cargo test` would pass it.
    Passed,
    /// `cargo test` would fail it.
    Failed(Diagnostic),
    /// It is ignored or refused, or it reached a limit of the interpreter.
    NotRun(Diagnostic),
}

/// Runs the tests of a text, in their order. A text that cannot be parsed has none.
#[must_use]
pub fn run_tests(text: &str) -> Vec<Tested> {
    let mut tested = Vec::new();
    if let Ok(file) = crate::text::parse(text, crate::text::Build::Test) {
        let (tests, rest): (Vec<&Item>, Vec<&Item>) = file.items.iter().partition(|item| is_test(item));
        run_module(&rest, &tests, Vec::new(), &mut tested);
        tested.extend(rest.into_iter().flat_map(misplaced));
    }
    proc_macro2::extra::invalidate_current_thread_spans();
    tested
}

fn attribute<'a>(attrs: &'a [syn::Attribute], name: &str) -> Option<&'a syn::Attribute> {
    attrs.iter().find(|attr| attr.path().is_ident(name))
}

/// Runs the tests among `items`. `helpers` are those of the modules around them.
fn run_module(rest: &[&Item], items: &[&Item], mut helpers: Vec<Item>, tested: &mut Vec<Tested>) {
    helpers.extend(items.iter().copied().filter_map(helper));
    for item in items {
        match item {
            Item::Fn(test) if attribute(&test.attrs, "test").is_some() => {
                let mut printed = Vec::new();
                let outcome = match refusal(test, tested.len()) {
                    Some(what) => Outcome::NotRun(Diagnostic::reading(test.sig.ident.span(), what)),
                    None => run(&program_of(test, rest, &helpers), test, &mut printed),
                };
                tested.push(Tested { name: test.sig.ident.to_string(), outcome, printed });
            }
            Item::Mod(syn::ItemMod { content: Some((_, items)), .. }) => {
                run_module(rest, &items.iter().collect::<Vec<_>>(), helpers.clone(), tested);
            }
            _ => {}
        }
    }
}

/// An item as the tests beside it need it. What `use super::…` names is in scope already.
fn helper(item: &Item) -> Option<Item> {
    match item {
        Item::Mod(_) => None,
        Item::Fn(function) if attribute(&function.attrs, "test").is_some() => None,
        Item::Use(import) => match &import.tree {
            UseTree::Path(path) if path.ident == "super" || path.ident == "crate" => {
                let is_nested = matches!(*path.tree, UseTree::Path(_));
                is_nested.then(|| Item::Use(syn::ItemUse { tree: (*path.tree).clone(), ..import.clone() }))
            }
            _ => Some(item.clone()),
        },
        _ => Some(item.clone()),
    }
}

/// Why a test is not run at all, after so many others.
fn refusal(test: &ItemFn, before: usize) -> Option<String> {
    if attribute(&test.attrs, "ignore").is_some() {
        Some("it is marked `ignore`".to_owned())
    } else if !test.sig.inputs.is_empty() {
        Some("functions used as tests can not have any arguments".to_owned())
    } else {
        (before >= MAX_TESTS).then(|| format!("only the first {MAX_TESTS} tests are run"))
    }
}

/// Tests that stand in an `impl`, where `rustc` refuses them.
fn misplaced(item: &Item) -> impl Iterator<Item = Tested> {
    let parts = if let Item::Impl(block) = item { block.items.as_slice() } else { &[] };
    parts.iter().filter_map(|part| {
        let syn::ImplItem::Fn(test) = part else { return None };
        attribute(&test.attrs, "test")?;
        let fault = Diagnostic::reading(test.sig.ident.span(), "a test must be outside `impl`");
        Some(Tested {
            name: test.sig.ident.to_string(),
            outcome: Outcome::NotRun(fault),
            printed: Vec::new(),
        })
    })
}

/// The text without its tests, and one test as the function [`ENTRY`].
fn program_of(test: &ItemFn, rest: &[&Item], helpers: &[Item]) -> syn::File {
    let mut entry = ItemFn { attrs: Vec::new(), ..test.clone() };
    entry.sig.ident = syn::Ident::new(ENTRY, test.sig.ident.span());
    entry.block.stmts.splice(..0, helpers.iter().cloned().map(Stmt::Item));
    let items = rest.iter().copied().cloned().chain([Item::Fn(entry)]).collect();
    syn::File { shebang: None, attrs: Vec::new(), items }
}

fn run(file: &syn::File, test: &ItemFn, printed: &mut Vec<String>) -> Outcome {
    let program = match crate::check::read_file(file, false) {
        Ok(program) => program,
        Err(fault) => return Outcome::NotRun(fault),
    };
    let done = program.call(ENTRY, None, &mut []);
    *printed = program.take_printed();
    let failed = |what| Outcome::Failed(Diagnostic::running(Spot::from(test.sig.ident.span()), what));
    match (done, attribute(&test.attrs, "should_panic").map(expected)) {
        (Err(fault), _) if fault.when.is_limit() => Outcome::NotRun(fault),
        (Err(fault), Some(part)) if fault.what.contains(&part) => Outcome::Passed,
        (Err(fault), Some(part)) => {
            let what = format!("panic did not contain {part:?}: {}", fault.what);
            Outcome::Failed(Diagnostic { what, ..fault })
        }
        (Err(fault), None) => Outcome::Failed(fault),
        (Ok(_), Some(_)) => failed("test did not panic as expected"),
        (Ok(Value::Variant(1, _)), None) => failed("test returned an `Err`"),
        (Ok(_), None) => Outcome::Passed,
    }
}

/// What `should_panic` expects in the panic's message; empty for any.
fn expected(attr: &syn::Attribute) -> String {
    let pair = attr.meta.require_name_value().cloned().or_else(|_| attr.parse_args::<syn::MetaNameValue>());
    match pair.map(|pair| pair.value) {
        Ok(syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(text), .. })) => text.value(),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::{MAX_TESTS, Outcome, run_tests};

    fn told(text: &str) -> Vec<String> {
        let line = |test: super::Tested| match test.outcome {
            Outcome::Passed => format!("{} passed {:?}", test.name, test.printed),
            Outcome::Failed(fault) => format!("{} failed, {fault}", test.name),
            Outcome::NotRun(fault) => format!("{} not run, {fault}", test.name),
        };
        run_tests(text).into_iter().map(line).collect()
    }

    #[test]
    fn each_test_passes_fails_or_is_said_not_to_run() {
        let text = r#"fn half(a: u64) -> u64 { 6 / a }
            #[derive(Debug, PartialEq)] enum Rule { Wait }
            impl Rule { #[test] fn inside() {} }
            #[test] fn top() { assert_eq!(half(2), 4); }
            #[cfg(test)]
            mod tests {
                use super::*;
                use super::Rule::*;
                use std::collections::BTreeSet;
                fn two() -> BTreeSet<u64> { BTreeSet::from([super::half(3)]) }
                #[test] fn helped() { println!("{:?}", two()); assert_eq!(Wait, Rule::Wait); }
                #[test] fn words() { let a: i128 = 1; }
                #[test] #[should_panic] fn zero() { half(0); }
                #[test] #[should_panic(expected = "overflow")] fn other() { half(0); }
                #[test] #[should_panic] fn calm() { half(1); }
                #[test] fn result() -> Result<(), u64> { Err(1) }
                #[test] fn endless() { loop {} }
                #[test] fn given(a: u64) {}
                #[test] #[ ignore] fn later() {}
            }"#;
        assert_eq!(
            told(text),
            [
                "top failed, line 4: assertion `left == right` failed (left: 3, right: 4)",
                r#"helped passed ["{2}"]"#,
                "words not run, line 12: `i128` isn't supported here",
                "zero passed []",
                r#"other failed, line 1: panic did not contain "overflow": attempt to divide by zero"#,
                "calm failed, line 15: test did not panic as expected",
                "result failed, line 16: test returned an `Err`",
                "endless not run, line 17: still running after 100000 steps",
                "given not run, line 18: functions used as tests can not have any arguments",
                "later not run, line 19: it is marked `ignore`",
                "inside not run, line 3: a test must be outside `impl`",
            ]
        );
    }

    #[test]
    fn a_test_in_a_module_sees_that_module_s_items() {
        let text = "fn f() -> u8 { 1 }
            mod a {
                fn f() -> u8 { 2 }
                #[cfg(test)] mod tests { use super::*; #[test] fn both() { assert_eq!((crate::f(), f()), (1, 2)); } }
            }";
        assert_eq!(told(text), ["both passed []"]);
    }

    #[test]
    fn tests_beyond_the_limit_are_named() {
        let tests: Vec<String> = (0..=MAX_TESTS).map(|nth| format!("#[test] fn t{nth}() {{}}")).collect();
        let told = told(&tests.concat());
        assert_eq!(told[MAX_TESTS - 1], "t31 passed []");
        assert_eq!(told[MAX_TESTS], "t32 not run, line 1: only the first 32 tests are run");
    }
}
