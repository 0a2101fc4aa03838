//! Checks that CSS declarations which Safari 17.5 ignores are preceded by a fallback that it supports.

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
