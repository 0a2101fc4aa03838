//! Runs the learner's `#[test]` functions.
//!
//! Each test is compiled as a separate program, so a test that the interpreter rejects affects neither the
//! other tests nor the rest of the code. The helpers and imports of its module are inserted into its body.

use syn::punctuated::Punctuated;
use syn::{Item, ItemFn, Stmt, UseTree};

use crate::diagnostic::{Diagnostic, SourcePos};
use crate::items::is_test;
use crate::value::Value;

/// Maximum number of tests run for one program.
const MAX_TESTS: usize = 32;

/// The name given to the test being run, since its own name may clash with the function that it tests.
const ENTRY: &str = "__test";

/// The result of one `#[test]` function.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tested {
    /// The name of the test function.
    pub name: String,
    /// Whether the test passed, failed or was not run.
    pub outcome: Outcome,
    /// The lines that the test printed.
    pub printed: Vec<String>,
}

/// The outcome of a learner's test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The test passed, as it would under `cargo test`.
    Passed,
    /// The test failed, as it would under `cargo test`.
    Failed(Diagnostic),
    /// The test was ignored, was rejected by the interpreter, or exceeded one of its limits.
    NotRun(Diagnostic),
}

/// Runs the `#[test]` functions of a program in source order. Returns no results if the source cannot be
/// parsed.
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

/// Runs the tests in the module `items` and its submodules, appending the results to `tested`. `rest` is the
/// program's non-test code. `helpers` holds the imports and helper items of the enclosing test modules.
fn run_module(rest: &[&Item], items: &[&Item], mut helpers: Vec<Item>, tested: &mut Vec<Tested>) {
    helpers.extend(items.iter().copied().filter_map(helper));
    for item in items {
        match item {
            Item::Fn(test) if attribute(&test.attrs, "test").is_some() => {
                let mut printed = Vec::new();
                let outcome = match refusal(test, tested.len()) {
                    Some(what) => Outcome::NotRun(Diagnostic::compile_error(test.sig.ident.span(), what)),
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

/// Adapts a test module's item for insertion into a test's body. Returns `None` for tests, modules, and
/// `use super::…` imports that are already in scope.
fn helper(item: &Item) -> Option<Item> {
    match item {
        Item::Mod(_) => None,
        Item::Fn(function) if attribute(&function.attrs, "test").is_some() => None,
        Item::Use(import) => {
            Some(Item::Use(syn::ItemUse { tree: without_parent(&import.tree, false)?, ..import.clone() }))
        }
        _ => Some(item.clone()),
    }
}

/// Removes `super::` and `crate::` from an import, together with the names that are then already in scope.
/// `is_in_parent` means that `tree` follows such a prefix.
fn without_parent(tree: &UseTree, is_in_parent: bool) -> Option<UseTree> {
    match tree {
        UseTree::Path(path) if path.ident == "super" || path.ident == "crate" => {
            without_parent(&path.tree, true)
        }
        UseTree::Group(group) => {
            let mut kept = syn::UseGroup { brace_token: group.brace_token, items: Punctuated::new() };
            for tree in group.items.iter().filter_map(|tree| without_parent(tree, is_in_parent)) {
                kept.items.push(tree);
            }
            Some(UseTree::Group(kept))
        }
        UseTree::Name(_) | UseTree::Glob(_) if is_in_parent => None,
        _ => Some(tree.clone()),
    }
}

/// Returns the reason for skipping a test, if any. `before` is the number of preceding tests.
fn refusal(test: &ItemFn, before: usize) -> Option<String> {
    if attribute(&test.attrs, "ignore").is_some() {
        Some("it is marked `ignore`".to_owned())
    } else if !test.sig.inputs.is_empty() {
        Some("functions used as tests can not have any arguments".to_owned())
    } else {
        (before >= MAX_TESTS).then(|| format!("only the first {MAX_TESTS} tests are run"))
    }
}

/// Reports tests inside an `impl` block as not run, since `rustc` rejects them.
fn misplaced(item: &Item) -> impl Iterator<Item = Tested> {
    let parts = if let Item::Impl(block) = item { block.items.as_slice() } else { &[] };
    parts.iter().filter_map(|part| {
        let syn::ImplItem::Fn(test) = part else { return None };
        attribute(&test.attrs, "test")?;
        let fault = Diagnostic::compile_error(test.sig.ident.span(), "a test must be outside `impl`");
        Some(Tested {
            name: test.sig.ident.to_string(),
            outcome: Outcome::NotRun(fault),
            printed: Vec::new(),
        })
    })
}

/// Builds a program from the non-test items and one test, renamed to [`ENTRY`].
fn program_of(test: &ItemFn, rest: &[&Item], helpers: &[Item]) -> syn::File {
    let mut entry = ItemFn { attrs: Vec::new(), ..test.clone() };
    entry.sig.ident = syn::Ident::new(ENTRY, test.sig.ident.span());
    entry.block.stmts.splice(..0, helpers.iter().cloned().map(Stmt::Item));
    let items = rest.iter().copied().cloned().chain([Item::Fn(entry)]).collect();
    syn::File { shebang: None, frontmatter: None, attrs: Vec::new(), items }
}

fn run(file: &syn::File, test: &ItemFn, printed: &mut Vec<String>) -> Outcome {
    let program = match crate::check::read_file(file, false) {
        Ok(program) => program,
        Err(fault) => return Outcome::NotRun(fault),
    };
    let done = program.call(ENTRY, None, &mut []);
    *printed = program.take_printed();
    let failed =
        |what| Outcome::Failed(Diagnostic::runtime_error(SourcePos::from(test.sig.ident.span()), what));
    match (done, attribute(&test.attrs, "should_panic").map(expected)) {
        (Err(fault), _) if fault.when.is_limit() || fault.when == crate::DiagnosticKind::Endless => {
            Outcome::NotRun(fault)
        }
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

/// Returns the substring that `#[should_panic]` expects in the panic message, or an empty string for any
/// panic.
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

    fn describe(text: &str) -> Vec<String> {
        let line = |test: super::Tested| match test.outcome {
            Outcome::Passed => format!("{} passed {:?}", test.name, test.printed),
            Outcome::Failed(fault) => format!("{} failed, {fault}", test.name),
            Outcome::NotRun(fault) => format!("{} not run, {fault}", test.name),
        };
        run_tests(text).into_iter().map(line).collect()
    }

    #[test]
    fn each_test_is_reported_as_passed_failed_or_not_run() {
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
                #[test] fn words() { let a: u128 = 1; }
                #[test] #[should_panic] fn zero() { half(0); }
                #[test] #[should_panic(expected = "overflow")] fn other() { half(0); }
                #[test] #[should_panic] fn calm() { half(1); }
                #[test] fn result() -> Result<(), u64> { Err(1) }
                #[test] fn endless() { loop {} }
                #[test] fn given(a: u64) {}
                #[test] #[ ignore] fn later() {}
            }"#;
        assert_eq!(
            describe(text),
            [
                "top failed, line 4: assertion `left == right` failed (left: 3, right: 4)",
                r#"helped passed ["{2}"]"#,
                "words not run, line 12: `u128` isn't supported here",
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
    fn test_in_a_nested_module_can_use_items_of_its_parent_module() {
        let text = "fn f() -> u8 { 1 }
            mod a {
                fn f() -> u8 { 2 }
                #[cfg(test)] mod tests { use super::*; #[test] fn both() { assert_eq!((crate::f(), f()), (1, 2)); } }
            }";
        assert_eq!(describe(text), ["both passed []"]);
    }

    #[test]
    fn grouped_and_renamed_imports_from_the_parent_are_kept() {
        let text = "use std::cmp::Ordering::Equal;
            #[derive(Debug, PartialEq)] enum Order { Before, Equal }
            fn compare() -> Order { Order::Equal }
            #[cfg(test)] mod tests {
                use super::{compare as order, Order::{self, *}};
                #[test] fn grouped() { assert_eq!(order(), Equal); assert_ne!(Order::Equal, Before); }
            }";
        assert_eq!(describe(text), ["grouped passed []"]);
    }

    #[test]
    fn tests_beyond_the_limit_are_reported_as_not_run() {
        let tests: Vec<String> = (0..=MAX_TESTS).map(|nth| format!("#[test] fn t{nth}() {{}}")).collect();
        let told = describe(&tests.concat());
        assert_eq!(told[MAX_TESTS - 1], "t31 passed []");
        assert_eq!(told[MAX_TESTS], "t32 not run, line 1: only the first 32 tests are run");
    }
}
