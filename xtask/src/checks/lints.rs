//! Static checks: formatting, lints, dependency rules and documentation.

use std::collections::BTreeSet;
use std::process::{Command, Stdio};

use super::native::{SWEEPS, cargo_test};
use super::parts::Size;
use super::report::succeeds;
use crate::counts::Counts;
use crate::page::bundle;
use crate::page::module::{PACKAGES, SHARED_BUILD};
use crate::tools::rust::WASM;
use crate::{TaskResult, say, shell, tools};

/// Checks formatting with rustfmt.
pub fn format() -> TaskResult<Counts> {
    tools::rust::components()?;
    Ok(succeeds(shell::cargo().args(["fmt", "--all", "--check"])))
}

/// Runs ESLint and tsc. Their configurations in `tests/browser` list the exempt files.
pub fn javascript() -> TaskResult<Counts> {
    tools::node::install()?;
    // Install the libraries where `tsconfig.json` looks for their types.
    bundle::ALL.iter().try_for_each(|bundle| bundle.install(&shell::root().join("target")))?;
    let run = |script: &str, arguments: &[&str]| -> TaskResult<Counts> {
        let path = tools::node::script(script).ok_or_else(|| {
            format!("{script} is missing. Delete tests/browser/node_modules and try again.")
        })?;
        Ok(succeeds(shell::command("node").arg(path).args(arguments)))
    };
    Ok(run(
        "eslint/bin/eslint.js",
        &["--config", "tests/browser/eslint.config.mjs", "--max-warnings=0", "."],
    )? + run("typescript/bin/tsc", &["--project", "tests/browser"])?)
}

/// Runs actionlint on the GitHub workflows. The files are passed explicitly, because actionlint discovers
/// them only in a git clone.
pub fn workflows() -> TaskResult<Counts> {
    let folder = shell::root().join(".github/workflows");
    let files = lightcone_pack::files::list_folder(&folder)
        .map_err(|why| format!("cannot read {}: {why}", folder.display()))?;
    Ok(succeeds(shell::command(tools::actionlint::install()?).args(files.flatten().map(|file| file.path()))))
}

/// Runs rustfmt and Clippy on the benchmarks, which are outside the workspace.
pub fn benches() -> TaskResult<Counts> {
    tools::rust::components()?;
    let manifest = ["--manifest-path", "benches/Cargo.toml"];
    let format = succeeds(shell::cargo().args(["fmt", "--check"]).args(manifest));
    let clippy = succeeds(
        shell::cargo()
            .args(["clippy", "--all-targets", "--locked", "--quiet"])
            .args(manifest)
            .args(["--", "-D", "warnings"])
            .env("CARGO_TARGET_DIR", shell::target_dir()),
    );
    Ok(format + clippy)
}

/// Runs Clippy on the comparisons with other simulators, which are a workspace of their own.
pub fn peers() -> TaskResult<Counts> {
    tools::rust::components()?;
    Ok(succeeds(
        shell::cargo()
            .args(["clippy", "--locked", "--quiet", "--manifest-path", "benches/peers/Cargo.toml"])
            .args(["--", "-D", "warnings"])
            .env("RUSTFLAGS", "--cfg madsim")
            // The flag would invalidate the other builds in a shared folder.
            .env("CARGO_TARGET_DIR", shell::target_dir().join("peers")),
    ))
}

/// Runs Clippy for the native and WebAssembly targets.
pub fn clippy(size: Size) -> TaskResult<Counts> {
    // The `units` part lints the other targets, so that CI need not compile them.
    Ok(clippy_native(SWEEPS)? + clippy_wasm(size)?)
}

/// Runs Clippy on the native targets of `cargo test`, and on the test targets that match `others`. The tests'
/// build goes through Clippy already, so only the build tools need a pass of their own.
pub fn clippy_native(others: &str) -> TaskResult<Counts> {
    // Naming the test targets adds those that `cargo test` omits, but drops the examples and the libraries.
    let usual = has_no_warning(cargo_test()?.args(["--no-run", "--quiet"]))?;
    let named = clippy_tests(&[others])?;
    let mut tools = shell::cargo();
    tools.args([
        "clippy",
        "--package",
        "xtask",
        "--package",
        "splitter",
        "--all-targets",
        "--locked",
        "--quiet",
    ]);
    Ok(usual + named + succeeds(tools.args(["--", "-D", "warnings"])) + native_without_wasm_bindgen()?)
}

/// Runs Clippy on the native test targets that match `patterns`.
pub fn clippy_tests(patterns: &[&str]) -> TaskResult<Counts> {
    let targets = patterns.iter().flat_map(|pattern| ["--test", pattern]);
    has_no_warning(cargo_test()?.args(["--no-run", "--quiet"]).args(targets))
}

/// Runs Clippy on the WebAssembly binaries and tests and their workspace dependencies. With `Size::Small`, it
/// lints during a real build that the `wasm` and `hook` checks then reuse.
pub fn clippy_wasm(size: Size) -> TaskResult<Counts> {
    tools::rust::components()?;
    tools::rust::wasm_target()?;
    let cargo = |command: &str| {
        let mut cargo = shell::cargo();
        cargo.arg(command).args(PACKAGES).args(["--lib", "--bins", "--test", "web"]);
        cargo.args(["--target", WASM, "--locked", "--quiet"]);
        cargo
    };
    let clippy = match size {
        Size::Small | Size::Extended => {
            has_no_warning(cargo("build").args(["--profile", "test"]).envs(SHARED_BUILD))?
        }
        Size::All => succeeds(cargo("clippy").args(["--", "-D", "warnings"])),
    };
    Ok(clippy + one_wasm_feature_set()?)
}

/// Checks that `build` succeeds without warnings. Cargo replays cached warnings for packages that are up to
/// date.
fn has_no_warning(build: &mut Command) -> TaskResult<Counts> {
    let built = build.arg("--message-format=json").stderr(Stdio::inherit()).output();
    let built = built.map_err(|why| format!("cannot start `{}`: {why}", shell::command_line(build)))?;
    let found = diagnostics(&String::from_utf8_lossy(&built.stdout));
    found.iter().for_each(|it| say::problem(it));
    Ok(Counts::check(built.status.success() && found.is_empty()))
}

/// Extracts the compiler's warnings and errors from Cargo's JSON output.
fn diagnostics(lines: &str) -> BTreeSet<String> {
    let messages = lines.lines().filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    messages.filter_map(|it| it["message"]["rendered"].as_str().map(str::to_owned)).collect()
}

/// Checks that rustdoc builds the documentation without warnings.
pub fn docs() -> TaskResult<Counts> {
    tools::rust::wasm_target()?;
    let doc = || {
        let mut command = shell::cargo();
        command.args(["doc", "--no-deps", "--locked", "--quiet"]).env("RUSTDOCFLAGS", "-D warnings");
        command
    };
    let native = succeeds(doc().arg("--workspace"));
    // The page's modules are compiled only for WebAssembly.
    let page = ["--package", "lightcone", "--package", "lightcone-web", "--lib", "--target", WASM];
    Ok(native + succeeds(doc().args(page)))
}

/// Checks that the native binary does not depend on wasm-bindgen.
fn native_without_wasm_bindgen() -> TaskResult<Counts> {
    let is_needed = tree(&["--package", "lightcone", "--edges", "normal"])?
        .iter()
        .any(|package| package.starts_with("wasm-bindgen "));
    if is_needed {
        say::problem(
            "the native program needs wasm-bindgen. `cargo tree --edges normal --invert wasm-bindgen` shows which \
             dependency needs it; move that dependency to the WebAssembly section in its Cargo.toml.",
        );
    }
    Ok(Counts::check(!is_needed))
}

/// Checks that the page and the WebAssembly tests enable the same dependency features, so that nothing is
/// compiled twice.
fn one_wasm_feature_set() -> TaskResult<Counts> {
    let mut page = tree(&[&PACKAGES[..], &["--target", WASM, "--edges", "normal,build"]].concat())?;
    page.retain(|package| !package.starts_with("lightcone-workers "));
    let tests = tree(&["--target", WASM, "--edges", "normal,build,dev"])?;
    for package in page.difference(&tests) {
        let name = package.split_inclusive(' ').next().unwrap_or_default();
        let theirs: Vec<_> = tests.iter().filter(|it| it.starts_with(name)).collect();
        say::problem(&format!(
            "the page builds `{package}` and its tests build {theirs:?}, so all that depends on it is compiled twice. \
             Add the missing features in Cargo.toml."
        ));
    }
    Ok(Counts::check(page.is_subset(&tests)))
}

/// Runs `cargo tree` and returns each package as `NAME VERSION FEATURES`.
fn tree(selection: &[&str]) -> TaskResult<BTreeSet<String>> {
    let tree = shell::output(
        shell::cargo().args(["tree", "--locked", "--prefix", "none", "--format", "{p} {f}"]).args(selection),
    )?;
    Ok(tree.lines().map(|line| line.trim_end_matches("(*)").trim().to_owned()).collect())
}
