//! Checks the string catalogues against the code that uses their keys. The compiler checks only that a
//! compiled-in key exists.

use std::collections::{BTreeMap, BTreeSet};

use crate::source::{File, files, strings_of};

/// Path of the page's string catalogue, which is loaded at run time.
const PAGE_TEXTS: &str = "www/words/en.txt";

#[test]
fn translation_catalogues_match_the_keys_used_in_the_code() {
    let files = files(&["rs", "txt"]);
    assert!(files.iter().filter(|it| user_of(it).is_some()).count() > 10, "the texts have moved");
    let calls: usize = files.iter().map(|it| run_time_names(it).len()).sum();
    assert!(calls > 500, "only {calls} calls of the page's `say!` were found");
    let mistakes = mistakes(&files);
    assert!(mistakes.is_empty(), "\n{}\n", mistakes.join("\n"));
}

#[test]
fn checker_detects_deliberate_errors_in_a_translation_catalogue() {
    let files = [
        ("src/app/words.txt", "# a: comment\nshared: One\nunused: Two"),
        ("src/app/a.rs", r#"say!("shared") // "unused""#),
        (PAGE_TEXTS, "shared: Another\ntwice: A\ntwice: A"),
        ("src/web/a.rs", "say!(\"shared\"); say!(\"twice\"); say!(\n\"absent\", n); f(\"unused\")"),
        ("src/web/b.rs", "use lightcone_words::say;\nsay!(\"compiled-in\")"),
    ];
    assert_eq!(
        mistakes(&files.map(|(path, text)| File { path: path.into(), text: text.into() }).each_ref()),
        [
            "src/app/words.txt: src/app/ does not use `unused`",
            "www/words/en.txt: `shared` has another text in src/app/words.txt",
            "www/words/en.txt: `twice` is there twice",
            "src/web/a.rs: www/words/en.txt lacks `absent`",
        ]
    );
}

fn mistakes(files: &[&File]) -> Vec<String> {
    let mut found = Vec::new();
    let mut first = BTreeMap::new();
    let mut loaded = BTreeSet::new();
    for (file @ File { path, .. }, user) in files.iter().filter_map(|it| Some((it, user_of(it)?))) {
        let sources = files.iter().filter(|it| it.path.starts_with(user) && it.path.ends_with(".rs"));
        let used: BTreeSet<&str> =
            sources.flat_map(|it| strings_of(&it.text)).map(|(_, quoted)| quoted.trim_matches('"')).collect();
        let mut names = BTreeSet::new();
        for (name, text) in lightcone_words::entries(&file.text) {
            if !used.contains(name) {
                found.push(format!("{path}: {user} does not use `{name}`"));
            }
            let (first_text, first_path) = *first.entry(name).or_insert((text, path));
            if !names.insert(name) {
                found.push(format!("{path}: `{name}` is there twice"));
            } else if first_text != text {
                found.push(format!("{path}: `{name}` has another text in {first_path}"));
            }
        }
        if path == PAGE_TEXTS {
            loaded = names;
        }
    }
    for file in files {
        let absent = run_time_names(file).into_iter().filter(|name| !loaded.contains(name));
        found.extend(absent.map(|name| format!("{}: {PAGE_TEXTS} lacks `{name}`", file.path)));
    }
    found
}

/// Returns the folder whose code uses the string catalogue `file`, or `None` if the file is not a catalogue.
fn user_of(file: &File) -> Option<&str> {
    let is_of_page = [PAGE_TEXTS, "src/app/web_words.txt"].contains(&file.path.as_str());
    if is_of_page { Some("src/web/") } else { file.path.strip_suffix("words.txt") }
}

/// Returns the catalogue keys that a file in `src/web` looks up at run time. These are the keys passed to
/// `say!`, except to the compiled-in `say!` of `lightcone_words`.
fn run_time_names(file: &File) -> Vec<&str> {
    let is_compiled_in = |line: &str| line.starts_with("use lightcone_words::") && line.contains("say");
    if !file.path.starts_with("src/web/")
        || !file.path.ends_with(".rs")
        || file.text.lines().any(is_compiled_in)
    {
        return Vec::new();
    }
    let is_name = |(at, _): &(usize, &str)| {
        let before = file.text[..*at].trim_end();
        before.ends_with("say!(") && !before.ends_with("lightcone_words::say!(")
    };
    strings_of(&file.text).into_iter().filter(is_name).map(|(_, quoted)| quoted.trim_matches('"')).collect()
}
