//! Tests the mapping from files to checks on a mock workspace, and verifies its hard-coded names against the
//! real one.

use std::assert_matches;

use serde_json::{Value, json};

use super::*;

fn set(names: &str) -> BTreeSet<String> {
    names.split_whitespace().map(str::to_owned).collect()
}

fn workspace() -> Workspace {
    let on =
        |name: &str, target: Option<&str>| json!({ "name": format!("lightcone-{name}"), "target": target });
    let package = |name: &str, dependencies: &[&str]| {
        let dependencies: Vec<Value> = dependencies.iter().map(|name| on(name, None)).collect();
        let manifest = format!("/r/src/{name}/Cargo.toml");
        json!({ "name": format!("lightcone-{name}"), "manifest_path": manifest, "dependencies": dependencies })
    };
    let facade = [
        on("app", None),
        on("web", Some(r#"cfg(target_arch = "wasm32")"#)),
        on("cli", Some(r#"cfg(not(target_arch = "wasm32"))"#)),
    ];
    let packages = [
        json!({ "name": ROOT, "manifest_path": "/r/Cargo.toml", "dependencies": facade }),
        json!({ "name": "xtask", "manifest_path": "/r/xtask/Cargo.toml", "dependencies": [] }),
        package("engine", &[]),
        package("import", &["engine"]),
        package("app", &["engine"]),
        package("web", &["app"]),
        package("cli", &["app", "import"]),
        package("workers", &["import"]),
    ];
    let mut workspace = Workspace::from_metadata(&json!({ "workspace_root": "/r", "packages": packages }));
    let binaries = [
        ("system", "tidy languages lessons guided docs cli"),
        ("sweeps", "swarm"),
        ("released", ""),
        ("web", ""),
    ];
    workspace.binaries = binaries.map(|(name, modules)| (name.to_owned(), set(modules))).into();
    workspace.browser = set("all-lessons harness loading logs matrix page pictures smoke write");
    workspace.lessons = set("crossed-letters ghost");
    workspace
}

/// Returns the checks selected for the space-separated `files`, joined by semicolons.
fn chosen(files: &str) -> String {
    let text = Plan::new(&workspace(), &Vec::from_iter(set(files))).to_string();
    text.lines().skip(1).map(str::trim).collect::<Vec<_>>().join("; ")
}

#[test]
fn changing_a_package_selects_the_tests_of_dependent_packages() {
    assert_eq!(
        chosen("src/import/a.rs"),
        "formatting; native clippy; wasm clippy; unit tests: lightcone, cli, import; \
         tests/released; tests/system; tests/web"
    );
    assert!(chosen("src/engine/sim/a.rs").contains("unit tests: lightcone, app, cli, engine, import;"));
}

#[test]
fn cli_change_selects_no_wasm_or_browser_checks() {
    assert_eq!(
        chosen("src/cli/matrix.rs"),
        "formatting; native clippy; unit tests: lightcone, cli; tests/released; tests/system; tests/web"
    );
}

#[test]
fn ui_change_selects_wasm_clippy_and_related_browser_tests() {
    assert_eq!(
        chosen("src/web/session/pictures/diagram/tip.rs"),
        "formatting; native clippy; wasm clippy; tests/system: tidy; \
         browser tests on the development page: page, pictures; lessons played on the development page: crossed-letters"
    );
    let app = chosen("src/app/logic/lab/matrix.rs");
    assert!(app.contains("unit tests: lightcone, app, cli;") && app.contains("page: matrix, page;"), "{app}");
    assert!(
        chosen("www/style/write.css")
            .starts_with("tests/system: tidy; browser tests on the development page: page, write;")
    );
}

#[test]
fn changing_many_ui_files_selects_a_limited_number_of_browser_tests() {
    let files = "src/web/write.rs src/web/write/a.rs src/web/session/lab/logs.rs src/web/session/lab/matrix.rs src/web/session/pictures/network.rs src/web/loading.rs";
    assert!(chosen(files).contains("development page: logs, matrix, page, write;"), "{}", chosen(files));
}

#[test]
fn changing_an_unrelated_file_in_the_session_folder_does_not_select_session_tests() {
    let mut workspace = workspace();
    workspace.browser.insert("session".to_owned());
    let browser = |file: &str| Plan::new(&workspace, &[file.to_owned()]).browser;
    assert_eq!(browser("src/web/session/lab/matrix.rs"), set("matrix page"));
    assert_eq!(browser("src/web/session/page/saving.rs"), set("page session"));
}

#[test]
fn editing_a_lesson_selects_the_browser_test_for_that_lesson() {
    let native = "tests/released; tests/system: guided, lessons, tidy";
    assert_eq!(
        chosen("www/lessons/ghost.md"),
        format!("{native}; lessons played on the development page: ghost")
    );
    assert_eq!(chosen("www/lessons/deleted.md"), native);
    assert!(
        chosen("www/words/en.txt")
            .starts_with("tests/system: guided, languages, lessons, tidy; browser tests")
    );
}

#[test]
fn edited_browser_test_runs_against_the_build_profile_that_it_requires() {
    let lints = "ESLint and tsc; tests/system: tidy";
    assert_eq!(
        chosen("tests/browser/logs.test.mjs"),
        format!("{lints}; browser tests on the development page: logs")
    );
    assert_eq!(
        chosen("tests/browser/smoke.test.mjs"),
        format!("{lints}; browser tests on the release page: smoke")
    );
    assert_eq!(chosen("tests/browser/deleted.test.mjs"), lints);
    assert!(chosen("tests/browser/package.json").ends_with("page: harness, page"));
}

#[test]
fn editing_a_test_file_selects_the_tests_affected_by_that_file() {
    assert!(chosen("tests/system/cli/a.rs").ends_with("tests/system: cli, tidy"));
    assert!(chosen("tests/system/helper.rs").ends_with("clippy; tests/system"));
    assert!(chosen("tests/sweeps/swarm.rs").contains("tests/sweeps: swarm"));
    assert!(chosen("tests/web/page.rs").ends_with("wasm clippy; wasm tests; tests/system: tidy; tests/web"));
    assert_eq!(chosen("tests/golden/links.txt"), "tests/released; tests/system; tests/web");
}

#[test]
fn changing_docs_or_tooling_selects_only_the_related_checks() {
    assert_eq!(chosen("README.md docs/reference/cli.md"), "xtask's tests; tests/system: docs, tidy");
    assert_eq!(chosen("www/my-course/course.txt www/my-course/a.js"), "tests/system: tidy");
    assert_eq!(chosen("LICENSE-MIT"), "tests/system: tidy");
    assert_eq!(chosen(".github/workflows/pages.yml"), "actionlint; tests/system: tidy");
    assert_eq!(chosen("Trunk.toml"), "trunk; tests/system: tidy");
    assert_eq!(chosen("xtask/src/say.rs"), "formatting; native clippy; xtask's tests; tests/system: tidy");
    assert!(
        chosen("Cargo.lock")
            .contains("wasm clippy; xtask's tests; unit tests: lightcone, app, cli, engine, import;")
    );
}

#[test]
fn slow_checks_are_triggered_by_specific_paths() {
    assert_eq!(chosen("benches/orders.rs"), "the benchmarks' lints; tests/system: tidy");
    assert_eq!(
        chosen("docs/reference/scripting.md"),
        "xtask's tests; the recipes outside the workspace; tests/system: docs, tidy"
    );
    assert!(chosen("src/engine/lib.rs").contains("rustdoc"));
    assert!(!chosen("src/engine/sim.rs").contains("rustdoc"));
    let workspace = workspace();
    let plan = Plan::new(&workspace, &["xtask/src/checks/install.rs".to_owned()]);
    assert!(plan.steps.contains(&Step::Archive) && !plan.has_browser_tests());
    assert_eq!(plan.page(), Some(Page::Release));
}

#[test]
fn plan_lists_the_checks_that_were_not_selected() {
    let workspace = workspace();
    let left = Plan::new(&workspace, &["www/lessons/ghost.md".to_owned()]).left_out();
    for name in ["trunk", "tests/sweeps", "the rest of tests/system", "9 browser test files"] {
        assert!(left.iter().any(|it| it == name), "{name}: {left:?}");
    }
    assert!(!left.iter().any(|it| it.contains("released")), "{left:?}");
}

#[test]
fn hard_coded_paths_and_package_names_exist_in_the_repository() {
    let real = Workspace::read().expect("the repository can be read");
    for name in
        TOPICS.map(|(_, name)| name).into_iter().chain(RELEASE_ONLY).chain([ALL_LESSONS, "harness", "page"])
    {
        assert!(real.browser.contains(name), "there is no tests/browser/{name}.test.mjs");
    }
    for path in BY_PATH.iter().flat_map(|(_, starts)| *starts) {
        assert!(crate::shell::root().join(path).exists(), "there is no {path}");
    }
    for name in INTERFACE {
        assert!(real.packages().any(|it| it == name), "there is no package {name}");
    }
    let files = ["www/lessons/crossed-letters.md", "www/matrix.txt", "www/notation.md"].map(str::to_owned);
    let plan = Plan::new(&real, &files);
    for binary in ["system", SWEEPS] {
        assert_matches!(plan.binaries[binary], Modules::Only(_), "a module of tests/{binary} is missing");
    }
    assert_eq!(plan.lessons, set("crossed-letters"));
    // The page's package is recognised as WebAssembly only.
    assert_eq!(Plan::new(&real, &["src/web/lib.rs".to_owned()]).units, set(""));
}
