//! Checks that every key that the page writes to browser storage is explicitly included in or excluded from
//! backups.

use std::collections::BTreeMap;

use lightcone::app::hand_in::backup::keys::is_carried;

use crate::source::{File, code_of, files, strings_of};

/// The functions that write to browser storage. Their first argument is the key.
const WRITERS: [&str; 3] = ["set_setting(", "set_if_absent(", "store_result("];

/// The storage keys that are computed at run time instead of starting with a literal or constant. Each entry
/// is `(key expression, number of occurrences, sample keys)`. The expression omits module paths, and there is
/// one sample for each kind of key that it produces.
const COMPUTED: &[(&str, usize, &str)] = &[
    ("[prefix(editor_id),&id].concat()", 2, "figure-1 program-1"),
    ("self.storage_key()", 1, "write-lamport"),
    ("self.previous_text_key()", 2, "write-lamport-before"),
    ("\"{name}-before\"", 1, "write-lamport-before"),
    ("\"{kind}-{id}\"", 1, "write-lamport passed-lamport solved-lamport shown-lamport"),
    ("name", 2, "write-lamport"),
    ("key", 6, "evidence-a/b first-a/b restored-Ada"),
    ("evidence_key(lesson,step)", 1, "evidence-a/b"),
    ("kept_as(lesson)", 2, "progress-a"),
    ("kept_as(scene)", 1, "progress-a"),
    ("SETTINGS[index]", 1, "name student-number"),
    ("LAST_LESSON", 1, "last-lesson"),
    ("TICKS", 1, lightcone::app::lab::debris::TICKS),
    ("new", 1, "own-lesson-a"),
    ("setting", 2, "unfinished-a/b"),
    ("setting(&exam)", 1, "exam-7"),
    ("setting(id)", 1, "solved-lamport"),
    ("[name,address.kind.id()].concat()", 1, "practised-cut tried-cut"),
    ("round_key(id,round)", 1, "puzzle-oven puzzle-oven/patch puzzle-oven/cured"),
    ("moves_key(id)", 1, "puzzle-oven/moves"),
];

/// Returns the key argument of each call to [`WRITERS`] in `file`, with whitespace, module paths, a leading
/// `&` and `format!` removed.
fn arguments(file: &File) -> Vec<String> {
    let code = code_of(&file.text);
    let calls = WRITERS.iter().flat_map(|writer| code.match_indices(writer));
    let argument = |(at, writer): (usize, &str)| {
        let (start, mut depth) = (at + writer.len(), 0);
        let length = code[start..].find(|sign| {
            depth += i32::from("([".contains(sign)) - i32::from(")]".contains(sign));
            sign == ',' && depth == 0
        });
        let text: String =
            file.text[start..][..length.expect("a second argument")].split_whitespace().collect();
        let text = text.trim_start_matches('&');
        let path = text.split(['(', '[', '"']).next().unwrap_or_default();
        let text = &text[path.rfind("::").map_or(0, |at| at + 2)..];
        text.strip_prefix("format!(").and_then(|it| it.strip_suffix(')')).unwrap_or(text).to_owned()
    };
    calls.filter(|(at, _)| !code[..*at].ends_with("fn ")).map(argument).collect()
}

/// Resolves an argument to the storage key or key prefix in its string literal or constant. Returns `None` if
/// the key is computed.
fn resolve_key(argument: &str, file: &File, all: &[&File]) -> Option<String> {
    let constant = |name: &str| {
        let head = format!("const {name}: &str = \"");
        // If several files define this constant, use the one with the closest path.
        let nearness =
            |other: &File| other.path.bytes().zip(file.path.bytes()).take_while(|(a, b)| a == b).count();
        let defined = all.iter().filter_map(|other| Some((nearness(other), other.text.split_once(&head)?.1)));
        let (_, rest) = defined.max_by_key(|(nearness, _)| *nearness)?;
        rest.split('"').next().map(str::to_owned)
    };
    let first = argument.trim_start_matches('[');
    match first.strip_prefix('"') {
        Some(text) if text.starts_with('{') => constant(text[1..].split('}').next()?),
        Some(text) => text.split(['"', '{']).next().map(str::to_owned),
        None => constant(first.split(',').next()?),
    }
}

fn mistakes(files: &[&File], computed: &[(&str, usize, &str)]) -> Vec<String> {
    let (mut found, mut counts) = (Vec::new(), BTreeMap::<String, usize>::new());
    let mut keys = Vec::from_iter(computed.iter().flat_map(|(.., all)| all.split(' ').map(str::to_owned)));
    for file in files {
        for argument in arguments(file) {
            match resolve_key(&argument, file, files) {
                Some(key) => keys.push(key),
                None => *counts.entry(argument).or_default() += 1,
            }
        }
        let is_storage = file.path.contains("/storage");
        if is_storage {
            let whole =
                strings_of(&file.text).into_iter().filter_map(|(_, it)| it.strip_prefix("\"lightcone-"));
            keys.extend(
                whole.filter(|it| !it.starts_with('{')).map(|it| it.trim_end_matches('"').to_owned()),
            );
        } else if ["local_storage(", "localStorage.setItem"].iter().any(|call| file.text.contains(call)) {
            found.push(format!("{}: write to the storage with `set_setting`", file.path));
        }
    }
    for (argument, count) in counts {
        let listed = computed.iter().find(|(known, ..)| *known == argument).map_or(0, |(_, count, _)| *count);
        if count != listed {
            found.push(format!(
                "`{argument}` is a key in {count} places: list it with its samples in `COMPUTED`"
            ));
        }
    }
    let unlisted = keys.iter().filter(|key| is_carried(key).is_none());
    found.extend(unlisted.map(|key| format!("`{key}` is in neither list of src/app/hand_in/backup/keys.rs")));
    found
}

#[test]
fn every_storage_key_is_backed_up_or_explicitly_excluded() {
    let mut page = files(&["rs", "js"]);
    page.retain(|file| file.path.starts_with("src/web/") || file.path.starts_with("www/"));
    let calls: usize = page.iter().map(|file| arguments(file).len()).sum();
    assert!(calls > 40, "only {calls} writes were found");
    let mistakes = mistakes(&page, COMPUTED);
    assert!(mistakes.is_empty(), "\n{}\n", mistakes.join("\n"));
}

#[test]
fn source_scanner_detects_writes_to_unlisted_storage_keys() {
    let count = |path: &str, text: &str| {
        mistakes(&[&File { path: path.into(), text: text.into() }], &[("name(id)", 1, "dares")]).len()
    };
    for (text, wanted) in [
        (r#"set_setting("theme", x); set_setting(&format!("puzzle-{id}"), x); set_setting(&name(id), x)"#, 0),
        (r#"storage::set_setting("duels", x)"#, 1),
        (r#"set_if_absent(&format!("duel-{id}"), x)"#, 1),
        (
            r#"const A: &str = "duel-"; set_setting(&[A, id].concat(), x); set_setting(&format!("{A}{id}"), x)"#,
            2,
        ),
        (r#"const A: &str = "duels"; set_setting(duel::A, x)"#, 1),
        ("set_setting(&other(id), x)", 1),
        ("set_setting(&name(id), x); set_setting(&name(id), y)", 1),
        ("window().local_storage()", 1),
    ] {
        assert_eq!(count("src/web/duel.rs", text), wanted, "{text}");
    }
    assert_eq!(count("src/web/kit/storage.rs", r#"const DUEL: &str = "lightcone-duel-";"#), 1);
}
