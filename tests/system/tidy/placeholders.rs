//! Checks that the arguments of every `say!` and `fill_parts!` call match the placeholders of its string.
//!
//! `say!("key", count)` fills `{count}`. If the variable is renamed, the call still compiles but leaves the
//! placeholder unfilled.

use std::collections::{BTreeMap, BTreeSet};

use crate::source::{File, code_of, files, strings_of};

/// A macro call that fills at least one placeholder.
struct Call<'a> {
    /// Line number, starting at 1.
    line: usize,
    /// Catalogue key of the string, or `None` if the string is chosen at run time.
    key: Option<&'a str>,
    /// Source of each argument after the string: `name` or `name = value`.
    arguments: Vec<String>,
}

#[test]
fn arguments_of_every_translation_macro_call_match_the_placeholders() {
    let catalogues = files(&["txt"]).into_iter().filter(|file| {
        (file.path.starts_with("src/") && file.path.ends_with("words.txt")) || file.path == "www/words/en.txt"
    });
    let strings = catalogues.flat_map(|file| lightcone_words::entries(&file.text)).collect();
    let (mut checked, mut errors) = (0, Vec::new());
    // The package `words` defines the macros, and tests them with a catalogue of its own.
    let is_caller = |file: &&File| file.path.starts_with("src/") && !file.path.starts_with("src/words/");
    for file in files(&["rs"]).into_iter().filter(is_caller) {
        for call in calls(&file.text) {
            checked += 1;
            errors.extend(
                mismatch(&call, &strings).map(|error| format!("{}:{}: {error}", file.path, call.line)),
            );
        }
    }
    assert!(checked > 1_000, "only {checked} calls were found");
    assert!(errors.is_empty(), "\n{}\n", errors.join("\n"));
}

#[test]
fn arguments_that_do_not_match_the_placeholders_are_reported() {
    let strings = BTreeMap::from([("lost", "{count} lost: {why}")]);
    let error_count = |source: &str| calls(source).iter().filter_map(|call| mismatch(call, &strings)).count();
    for valid in [
        r#"say!("lost", why, count)"#,
        r#"say!("lost", count = f(a, [b, c]), why = ", other = )",)"#,
        r#"fill_parts!(say!("lost"), count, why) // say!("lost", other)"#,
        "fill_parts!(template, why = reason)",
    ] {
        assert_eq!(error_count(valid), 0, "{valid}");
    }
    for invalid in [
        r#"say!("lost", count, reason)"#,
        r#"say!("lost", count)"#,
        r#"say!("lost", count, why, other)"#,
        r#"say!("lost", count, why = say!("lost", why))"#,
        r#"say!("unknown", count)"#,
        r#"fill_parts!(say!("lost"), count, reason)"#,
        "fill_parts!(template, why)",
    ] {
        assert_eq!(error_count(invalid), 1, "{invalid}");
    }
}

/// Describes how the arguments of `call` differ from the placeholders of its string, if they do.
fn mismatch(call: &Call<'_>, strings: &BTreeMap<&str, &str>) -> Option<String> {
    let Some(key) = call.key else {
        let name = call.arguments.iter().find(|argument| !argument.contains('='))?;
        return Some(format!("the string is chosen at run time, so write `{name} = {name}`"));
    };
    let Some(string) = strings.get(key) else {
        return Some(format!("no catalogue has the key `{key}`"));
    };
    let expected: BTreeSet<&str> = lightcone_words::placeholders(string).collect();
    let passed: BTreeSet<&str> =
        call.arguments.iter().filter_map(|argument| argument.split('=').next()).map(str::trim).collect();
    (passed != expected).then(|| format!("`{key}` has the placeholders {expected:?}, but gets {passed:?}"))
}

/// Finds the `say!` and `fill_parts!` calls with arguments in a Rust source file. Calls that only forward
/// another macro's arguments are skipped.
fn calls(source: &str) -> Vec<Call<'_>> {
    const OPENINGS: [&str; 2] = ["say!(", "fill_parts!("];
    if !OPENINGS.iter().any(|opening| source.contains(opening)) {
        return Vec::new();
    }
    let (code, literals) = (code_of(source), strings_of(source));
    let parse = |(offset, opening): (usize, &str)| {
        let parts = split_arguments(&code[offset + opening.len()..]);
        let (string, rest) = parts.split_first()?;
        let arguments: Vec<String> =
            rest.iter().filter(|it| !it.is_empty()).map(ToString::to_string).collect();
        if arguments.first()?.starts_with('$') {
            return None;
        }
        // `code_of` has replaced string literals with spaces.
        let has_key = string.is_empty() || string.starts_with("say!(");
        let literal = literals.iter().find(|(start, _)| has_key && *start > offset);
        let key = literal.map(|(_, quoted)| quoted.trim_matches('"'));
        Some(Call { line: code[..offset].matches('\n').count() + 1, key, arguments })
    };
    OPENINGS.into_iter().flat_map(|opening| code.match_indices(opening)).filter_map(parse).collect()
}

/// Splits the code after an opening bracket at its top-level commas, up to the matching closing bracket.
fn split_arguments(code: &str) -> Vec<&str> {
    let (mut arguments, mut start, mut depth) = (Vec::new(), 0, 0);
    for (offset, character) in code.char_indices() {
        match character {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            ',' | ')' if depth == 0 => {
                arguments.push(code[start..offset].trim());
                start = offset + 1;
                if character == ')' {
                    break;
                }
            }
            _ => {}
        }
    }
    arguments
}
