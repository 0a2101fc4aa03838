//! Checks that text for learners and teachers always says *fix* for a change that is meant to prevent a
//! failure.
//!
//! Keys, ids, block names and Rust items may use the synonyms, so only standalone words are checked.

use super::{assert_no_violations, check};
use crate::source::{File, files, lines_like, strings_of};

const REPLACED: [&str; 11] = [
    "cure", "cures", "cured", "curing", "remedy", "remedies", "remedied", "mend", "mends", "mended",
    "mending",
];

/// Directories whose code contains hard-coded user-facing messages: the CLI, and the lesson and puzzle
/// linter.
const MESSAGES: [&str; 3] = ["src/cli/", "src/course/lesson/", "src/course/puzzle/"];

/// The starts of the string literals that may say "mend" instead of "fix", because they are not prose. One is
/// a lesson block's name, and the other is a list of keys.
const NAMES: [&str; 2] = ["\"mend choices\"", "\"mend. "];

#[test]
fn user_facing_text_uses_no_synonyms_of_the_word_fix() {
    assert_no_violations(&files(&["txt", "md", "rs"]), replaced_words);
    check(replaced_words, "src/a/words.txt", "a.cure: Cure:\nb.remedy: the {remedy} is secure", 1);
    check(replaced_words, "www/lessons/a.md", "## **Mend** it {#mend}\n```cure\nset: a.remedy = none", 1);
    check(replaced_words, "examples/a.md", "The cure's price (remedies).", 2);
    check(
        replaced_words,
        "src/cli/a.rs",
        "/// Your cure\nf(cure, \"cure\", \"no cure; add a `cure` block\")",
        2,
    );
    check(replaced_words, "src/app/a.rs", "/// A cure.", 0);
}

fn replaced_words(File { path, text }: &File) -> Vec<String> {
    let is_in = |folders: &[&str]| folders.iter().any(|folder| path.starts_with(folder));
    let is_text = is_in(&["www/words/", "www/lessons/", "examples/"]) && !path.ends_with(".rs")
        || is_in(&["src/"])
            && ["words.txt", "/protocol.txt", "/task.txt"].iter().any(|it| path.ends_with(it));
    let is_code = is_in(&MESSAGES) && path.ends_with(".rs");
    let lines = if is_text || is_code { lines_like(text, &["cur", "remed", "mend"]) } else { Vec::new() };
    let mut read = Vec::from_iter(lines.into_iter().map(|(_, line)| line));
    if is_code && !read.is_empty() {
        // The CLI's doc comments become its help text.
        read.retain(|line| is_in(&["src/cli/"]) && line.trim_start().starts_with("///"));
        let is_sentence = |it: &&str| it.contains(' ') && !NAMES.iter().any(|name| it.starts_with(name));
        read.extend(strings_of(text).into_iter().map(|(_, quoted)| quoted).filter(is_sentence));
    }
    let words = read.into_iter().flat_map(str::split_whitespace);
    let words = words.map(|word| word.trim_matches(|c| ".,:;!?*()\"“”".contains(c)).trim_end_matches("'s"));
    let found = words.filter(|word| REPLACED.iter().any(|it| word.eq_ignore_ascii_case(it)));
    found.map(|word| format!("`{word}` is `fix` for learners and teachers")).collect()
}
