//! Checks the source files against project conventions that the compiler does not enforce.
//!
//! Each rule is a function from a file to a list of violations. Each also has a canary: a synthetic file that
//! violates the rule.

mod examples;
mod phrases;
mod placeholders;
mod styles;
mod texts;
mod vocabulary;

use std::collections::BTreeSet;
use std::process::Command;

use crate::source::{File, code_of, files, lines_like};
use phrases::{NO_PROSE, phrases};

/// Maximum number of lines in a source file. A longer file usually covers two topics and should be split.
const MAX_LINES: usize = 600;

/// Files that may exceed `MAX_LINES`, as (path, line limit, reason).
const LONG: [(&str, usize, &str); 0] = [];

/// Extensions of the source, documentation and configuration files to check.
const SOURCE_EXTENSIONS: &[&str] =
    &["rs", "algo", "toml", "md", "html", "css", "js", "mjs", "json", "svg", "lock", ""];

#[test]
fn every_rust_file_starts_with_a_module_comment() {
    assert_no_violations(&files(&["rs"]), opening);
}

#[test]
fn repository_root_contains_only_allowed_entries() {
    const AGREED: &[&str] = &[
        "CHANGELOG.md",
        "Cargo.toml",
        "Cargo.lock",
        "LICENSE-APACHE",
        "LICENSE-MIT",
        "README.md",
        "Trunk.toml",
        "benches",
        "docs",
        "examples",
        "fuzz",
        "src",
        "target",
        "tests",
        "www",
        "xtask",
    ];
    let root = env!("CARGO_MANIFEST_DIR");
    // The manual's examples write their output to the repository root, so only files tracked by git count.
    let is_tracked = |name: &str| {
        let listed = Command::new("git").args(["ls-files", "--", name]).current_dir(root).output();
        listed.is_ok_and(|listed| !listed.stdout.is_empty())
    };
    for entry in std::fs::read_dir(root).expect("the top level can be read") {
        let name = entry.expect("an entry").file_name().to_string_lossy().into_owned();
        let is_agreed = name.starts_with('.') || AGREED.contains(&name.as_str());
        assert!(is_agreed || !is_tracked(&name), "`{name}` is at the top level");
    }
}

#[test]
fn the_page_has_no_inline_styles() {
    assert_no_violations(&files(&["rs", "html"]), inline_styles);
}

#[test]
fn user_visible_strings_are_in_the_translation_catalogue() {
    let files = files(&["rs"]);
    assert_no_violations(&files, phrases);
    for &(path, start) in NO_PROSE {
        let is_there = files.iter().any(|it| it.path == path && it.text.contains(&format!("\"{start}")));
        assert!(is_there, "{path} needs no exception for `{start}` any more");
    }
}

#[test]
fn no_file_is_too_long() {
    let files = files(&["rs", "mjs", "js", "css"]);
    assert_no_violations(&files, length);
    for (path, _, _) in LONG {
        let lines = files.iter().find(|it| it.path == path).map(|it| it.text.lines().count());
        assert!(lines > Some(MAX_LINES), "{path} is {lines:?} lines long and needs no exception any more");
    }
}

#[test]
fn no_file_contains_machine_paths_or_registry_addresses() {
    assert_no_violations(&files(SOURCE_EXTENSIONS), machine_paths);
}

#[test]
fn environment_variable_for_test_size_is_read_in_only_one_file() {
    assert_no_violations(&files(&["rs"]), size_readers);
}

#[test]
fn every_rust_file_belongs_to_a_compiled_target() {
    let files = files(&["rs"]);
    let manifests = concat!(include_str!("../../Cargo.toml"), include_str!("../../benches/Cargo.toml"));
    let orphans = orphans(&files, manifests);
    assert!(orphans.is_empty(), "no `mod` line names: {orphans:?}");
}

#[test]
fn each_lint_rule_detects_a_deliberate_violation() {
    let places_told = [concat!("/wo", "rk/main"), concat!("/ro", "ot/.cargo"), concat!("crates", ".io")];
    check(opening, "src/a.rs", "use a;\n//! Late.", 1);
    check(opening, "src/a.rs", "//! In time.\n", 0);
    check(inline_styles, "src/web/a.rs", "view! { <p style=\"left: 0\"></p> }", 1);
    check(inline_styles, "www/index.html", "<p\n style='left: 0'>", 1);
    check(inline_styles, "src/web/a.rs", "let style = 1; view! { <p style:left=move || left()></p> }", 0);
    check(phrases, "src/diagram/a.rs", r#"f("only here"); format!("{} paused", a)"#, 2);
    check(phrases, "src/web/a.rs", r#"button("icon quiet").text("Try again.")"#, 1);
    check(phrases, "src/app/a.rs", "#[cfg(test)]\nmod tests;\nconst A: &str = \"; not shown\";", 1);
    check(phrases, "src/app/a.rs", "#[cfg(test)]\nmod tests {\nconst A: &str = \"not shown\"; }", 0);
    check(phrases, "src/app/a.rs", r#"f("{a} {b} ms", say!("a.b")).expect("it is so") // "a word""#, 0);
    check(phrases, "src/judge/a.rs", r#"format!("{a} leads twice"); panic!("not so")"#, 1);
    check(phrases, "src/faults/a.rs", r#"effects.lose("queue full"); Some("not your node")"#, 1);
    check(phrases, "src/cli/a.rs", r#"f("no such file")"#, 0);
    places_told.iter().for_each(|text| check(machine_paths, "README.md", text, 1));
    check(size_readers, "tests/a.rs", &format!("var({SIZE});\nvar_os({SIZE});\nconst A: &str = {SIZE};"), 3);
    check(size_readers, "xtask/a.rs", &format!("command.env({SIZE}, all);"), 0);
    check(length, "src/a.rs", &"//!\n".repeat(MAX_LINES + 1), 1);
    check(length, "src/a.rs", &"//!\n".repeat(MAX_LINES), 0);

    let sources = [
        "src/lib.rs",
        "src/a.rs",
        "src/a/b.rs",
        "src/a/c.rs",
        "tests/t.rs",
        "benches/x.rs",
        "benches/y.rs",
        "benches/z/z.rs",
    ];
    let text = |path: &str| match path {
        "src/lib.rs" => "pub mod a;",
        "src/a.rs" => "mod b;\n// mod c;",
        "benches/x.rs" => "#[path = \"../benches/z/z.rs\"]\nmod z;\nmod w {\n    mod w;\n}",
        _ => "",
    };
    let sources = sources.map(|path| File { path: path.into(), text: text(path).into() });
    assert_eq!(orphans(&sources.each_ref(), "path = \"benches/x.rs\""), ["src/a/c.rs", "benches/y.rs"]);
}

/// Asserts that none of `files` violates `rule`.
fn assert_no_violations(files: &[&File], rule: fn(&File) -> Vec<String>) {
    let broken: Vec<String> = files
        .iter()
        .flat_map(|file| rule(file).into_iter().map(|what| format!("{}: {what}", file.path)))
        .collect();
    assert!(broken.is_empty(), "\n{}\n", broken.join("\n"));
}

/// Applies `rule` to a synthetic file and asserts that it reports exactly `wanted` violations.
fn check(rule: fn(&File) -> Vec<String>, path: &str, text: &str, wanted: usize) {
    let found = rule(&File { path: path.into(), text: text.into() });
    assert_eq!(found.len(), wanted, "{path}: {text}: {found:?}");
}

fn opening(file: &File) -> Vec<String> {
    let opens = file.text.starts_with("//!");
    if opens { Vec::new() } else { vec!["does not open with `//!` and what it is for".into()] }
}

/// Reports inline style attributes, which the page's content security policy would block. `style:name=…` is
/// allowed, because it uses the CSS object model.
fn inline_styles(file: &File) -> Vec<String> {
    if !file.path.starts_with("src/web") && !file.path.starts_with("www/") {
        return Vec::new();
    }
    lines_with(&file.text, &[" style="], "is blocked by the content policy: use a class, or `style:name=`")
}

fn length(file: &File) -> Vec<String> {
    let lines = file.text.lines().count();
    let max = LONG.iter().find(|(path, _, _)| *path == file.path).map_or(MAX_LINES, |(_, max, _)| *max);
    if lines <= max { Vec::new() } else { vec![format!("has {lines} lines of {max}: split it")] }
}

fn machine_paths(file: &File) -> Vec<String> {
    // Cargo itself writes the registry's address into its lock file.
    if file.path.ends_with("Cargo.lock") {
        return Vec::new();
    }
    let bans = [
        concat!("/wo", "rk/"),
        concat!("/ro", "ot/"),
        concat!("/tm", "p/wt"),
        concat!("/ho", "me/"),
        concat!("crates", ".io"),
        concat!("npmjs", "."),
        concat!("pypi", "."),
        concat!("debian", ".org"),
    ];
    lines_with(&file.text, &bans, "names a place")
}

/// The name of the environment variable that selects the size of the tests, as a quoted Rust string literal.
const SIZE: &str = concat!("\"LIGHTCONE", "_ALL\"");

/// Reports reads of the test-size environment variable outside `tests/sweeps/size.rs`. If the name is
/// followed by a value, the variable is being set, which is allowed.
fn size_readers(file: &File) -> Vec<String> {
    if file.path == "tests/sweeps/size.rs" {
        return Vec::new();
    }
    let is_read = |line: &str| line.split(SIZE).skip(1).any(|rest| !rest.starts_with(','));
    let found = lines_like(&file.text, &[SIZE]).into_iter().filter(|(_, line)| is_read(line));
    found.map(|(at, _)| format!("line {at}: reads {SIZE}: call `is_all` of tests/sweeps/size.rs")).collect()
}

/// Returns an error message, ending in `what`, for each line that contains one of the strings in `bans`.
fn lines_with(text: &str, bans: &[&str], what: &str) -> Vec<String> {
    let ban_in = |line: &str| bans.iter().find(|ban| line.contains(*ban));
    let found = lines_like(text, bans).into_iter().filter_map(|(at, line)| Some((at, ban_in(line)?)));
    found.map(|(at, found)| format!("line {at}: `{found}` {what}")).collect()
}

/// Returns the paths of Rust files that are neither crate roots nor included by a `mod` declaration.
fn orphans(files: &[&File], manifest: &str) -> Vec<String> {
    let declared: BTreeSet<String> = files.iter().copied().flat_map(declarations).collect();
    files
        .iter()
        .map(|file| &file.path)
        .filter(|path| !is_root(path, manifest) && !declared.contains(*path))
        .cloned()
        .collect()
}

/// Returns the candidate paths of the modules that `file` declares.
fn declarations(file: &File) -> Vec<String> {
    let (folder, name) = file.path.rsplit_once('/').unwrap_or(("", &file.path));
    let stem = name.trim_end_matches(".rs");
    // The submodules of a crate root or `mod.rs` are in the same folder. Those of any other file are in the
    // folder named after it.
    let mut folders = vec![format!("{folder}/{stem}")];
    if ["lib", "main", "mod"].contains(&stem) || ["tests", "benches"].contains(&folder) {
        folders.push(folder.to_owned());
    }
    let code = code_of(&file.text);
    let lines = lines_like(&code, &["mod "]);
    let named = |end: &'static str| {
        lines.iter().filter_map(move |(_, line)| Some(line.trim().strip_suffix(end)?.rsplit_once("mod ")?.1))
    };
    // An inline module, as in `mod common { mod bare; }`, adds one folder level.
    let inline: Vec<String> =
        named(" {").flat_map(|name| folders.iter().map(move |it| format!("{it}/{name}"))).collect();
    folders.extend(inline);
    let names: Vec<&str> = named(";").collect();
    let places = |name: &str| {
        let name = name.to_owned();
        folders
            .iter()
            .flat_map(move |it| [format!("{it}/{name}.rs"), format!("{it}/{name}/mod.rs")])
            .collect::<Vec<_>>()
    };
    let paths = lines_like(&file.text, &["#[path"]);
    let by_path = paths.iter().filter_map(|(_, line)| line.trim().strip_circumfix("#[path = \"", "\"]"));
    names.into_iter().flat_map(places).chain(by_path.map(|path| joined(folder, path))).collect()
}

/// Resolves `path` relative to `folder`. For example, `../common/a.rs` from `benches/peers` gives
/// `benches/common/a.rs`.
fn joined(folder: &str, path: &str) -> String {
    let mut parts: Vec<&str> = folder.split('/').collect();
    for part in path.split('/') {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    parts.join("/")
}

/// Returns whether a file is a crate root, either by its location or because the manifest names it.
fn is_root(path: &str, manifest: &str) -> bool {
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    ["lib.rs", "main.rs", "build.rs"].contains(&name)
        || folder == "tests"
        || ["examples", "src/workers"].contains(&folder)
        || folder.ends_with("fuzz_targets")
        || folder.starts_with("benches/peers")
        || manifest.contains(&format!("\"{path}\""))
        || (folder == "benches" && manifest.contains(&format!("name = \"{}\"", name.trim_end_matches(".rs"))))
}
