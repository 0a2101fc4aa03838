//! Checks that the style sheets avoid what Safari 17.5 ignores, and what makes Chromium slow.

use super::{assert_no_violations, check};
use crate::source::{File, files};

#[test]
fn css_that_safari_does_not_support_has_a_fallback() {
    assert_no_violations(&files(&["css"]), fallbacks);
    check(fallbacks, "a.css", "p { user-select: none; align-content: safe center; }", 2);
    check(fallbacks, "a.css", "p { -webkit-user-select: all; user-select: none; }", 1);
    check(fallbacks, "a.css", "p { -webkit-user-select: none; user-select: none; }", 0);
    check(fallbacks, "a.css", "p { align-content: center; align-content: safe center; }", 0);
}

fn fallbacks(file: &File) -> Vec<String> {
    let declarations = Vec::from_iter(file.text.split(['{', '}', ';']).map(str::trim));
    let lacking = |pair: &[&str]| {
        let fallback = match pair[1].split_once(": ")? {
            ("user-select", _) => format!("-webkit-{}", pair[1]),
            (property, value) => format!("{property}: {}", value.strip_prefix("safe ")?),
        };
        (pair[0] != fallback).then(|| format!("write `{fallback}` before `{}`", pair[1]))
    };
    declarations.windows(2).filter_map(lacking).collect()
}

#[test]
fn no_selector_makes_chromium_restyle_the_whole_page() {
    assert_no_violations(&files(&["css"]), broad_selectors);
    check(broad_selectors, "a.css", ".a:has(.b) > *, .c:has(.d) :not(.e) { top: 0; }", 2);
    check(broad_selectors, "a.css", ".a:has(.b) { top: 0; @media (width > 1px) { & span { top: 0; } } }", 1);
    check(broad_selectors, "a.css", ".a:has(.b) :is(.c, .d > button) { top: 0; }", 1);
    check(broad_selectors, "a.css", ".a:has(.b) { &.c, & > .d span.e { top: 0; } } .a > :has(*) {}", 0);
    check(broad_selectors, "a.css", "@media print { .a:has(.b) > * { top: 0; } }", 0);
}

/// Chromium merges the ends of all selectors that lie below a `:has()`. Whenever an element is added, it restyles
/// everything that matches one of them, under every ancestor that any `:has()` tests.
fn broad_selectors(file: &File) -> Vec<String> {
    let code: String =
        file.text.split("/*").map(|part| part.split_once("*/").map_or(part, |it| it.1)).collect();
    // Whether each open block is or lies in a rule with `:has()`, or `None` if it is only for print.
    let (mut open, mut violations) = (vec![Some(false)], Vec::new());
    for piece in code.split_inclusive(['{', '}', ';']).map(str::trim) {
        if piece.ends_with('}') {
            open.pop();
        }
        let Some(head) = piece.strip_suffix('{') else { continue };
        let outer = open[open.len() - 1].filter(|_| !head.starts_with("@media print"));
        open.push(outer.map(|outer| outer || head.contains(":has(")));
        let Some(is_nested) = outer.filter(|_| !head.starts_with('@')) else { continue };
        for selector in outside_brackets(head, ",") {
            let mut compounds = outside_brackets(selector, " >+~");
            let last = compounds.pop().unwrap_or_default();
            if (is_nested || compounds.iter().any(|it| it.contains(":has("))) && is_broad(last) {
                violations.push(format!("end `{selector}` in a class, or set a custom property instead"));
            }
        }
    }
    violations
}

/// Returns whether a compound selector, such as `a.b:hover`, lacks both a class and a rare element type.
fn is_broad(compound: &str) -> bool {
    let (simple, pseudo) = compound.split_once(':').unwrap_or((compound, ""));
    if simple.contains(['.', '#', '[', '&']) {
        return false;
    }
    let arguments = pseudo.strip_prefix("is(").or_else(|| pseudo.strip_prefix("where("));
    match arguments.and_then(|rest| rest.rsplit_once(')')) {
        Some((list, _)) if simple.is_empty() => outside_brackets(list, ",")
            .into_iter()
            .any(|it| outside_brackets(it, " >+~").pop().is_some_and(is_broad)),
        _ => ["", "*", "button", "div", "span", "td"].contains(&simple),
    }
}

/// Splits `text` at the `separators` that are not in brackets.
fn outside_brackets<'t>(text: &'t str, separators: &str) -> Vec<&'t str> {
    let mut depth = 0;
    let is_separator = |it: char| {
        depth += i32::from(matches!(it, '(' | '[')) - i32::from(matches!(it, ')' | ']'));
        depth == 0 && separators.contains(it)
    };
    text.split(is_separator).map(str::trim).filter(|it| !it.is_empty()).collect()
}
