//! Tests that recent and unstable Rust which the interpreter lacks is refused, and never run as something else.

use lightcone_interpreter::Program;

/// Programs whose second line is refused, each with the subject of the error.
const REFUSED: &[(&str, &str)] = &[
    ("struct A { n: u8 = 3 }", "a default value for a field"),
    ("enum A { B { n: u8 = 3 } }", "a default value for a field"),
    ("fn f() { #[derive(Default)] struct A { n: u8 = 3 } }", "a default value for a field"),
    ("impl !T for S {}", "a negative `impl`"),
    ("default impl T for S {}", "this modifier"),
    ("impl S { default fn f() {} }", "this modifier"),
    ("impl S { default const N: u8 = 1; }", "this modifier"),
    ("auto trait A {}", "this modifier"),
    ("const trait A {}", "this declaration"),
    ("const impl T for S {}", "this declaration"),
    ("fn f<A: [const] T>(a: A) {}", "this kind of bound"),
    ("fn f() { let g = const || 1; }", "a `const` closure"),
    ("fn f() { assert_matches!(1, 2); }", "`assert_matches!`"),
    ("fn f() { std::debug_assert_matches!(1, 2); }", "`debug_assert_matches!`"),
    ("use std::assert_matches; fn f() { assert_matches!(1, 2); }", "`assert_matches`"),
    ("fn f() -> u8 { cfg_select! { unix => 1, _ => 2 } }", "`cfg_select!`"),
    ("cfg_select! { unix => { fn f() {} } _ => {} }", "`cfg_select!`"),
    ("fn f(a: &str) { a.trim_prefix(\"a\"); }", "`trim_prefix`"),
    ("fn f(a: String) { a.trim_suffix(\"a\"); }", "`trim_suffix`"),
    ("fn f(a: &str) { a.strip_circumfix(\"a\", \"b\"); }", "`strip_circumfix`"),
    ("fn f(a: &[u8]) { a.trim_prefix(&[1]); }", "`trim_prefix`"),
    ("fn f(a: f64) { a.algebraic_add(a); }", "`algebraic_add`"),
    ("fn f(a: f32) { a.algebraic_mul(a); }", "`algebraic_mul`"),
];

#[test]
fn newer_syntax_and_methods_are_refused_with_their_line_and_advice() {
    let mut different = Vec::new();
    for (text, subject) in REFUSED {
        match Program::read(&format!("trait T {{}} struct S;\n{text}")) {
            Err(fault)
                if fault.what.contains(subject)
                    && fault.what.ends_with("isn't supported here")
                    && fault.at.line == 2
                    && !fault.help.is_empty() => {}
            found => different.push(format!("{text}\n    {:?}", found.map(|_| "accepted"))),
        }
    }
    assert!(different.is_empty(), "\n{}", different.join("\n"));
}
