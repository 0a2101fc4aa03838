//! The checks that run no test: formatting, lints, dependency rules and documentation.

use std::collections::BTreeSet;
use std::process::{Command, Stdio};

use super::native::{SWEEPS, UNITS};
use super::parts::Size;
use super::report::succeeds;
use crate::counts::Counts;
use crate::page::bundle;
use crate::page::module::{PACKAGES, SHARED_BUILD};
use crate::tools::rust::WASM;
use crate::{Done, say, shell, tools};

/// rustfmt.
pub fn format() -> Done<Counts> {
    tools::rust::components()?;
    Ok(succeeds(shell::cargo().args(["fmt", "--all", "--check"])))
}

/// ESLint and tsc. Their configurations in `tests/browser` list the files that are exempt.
pub fn javascript() -> Done<Counts> {
    tools::node::install()?;
    // Where `tsconfig.json` looks for the libraries' types.
    bundle::ALL.iter().try_for_each(|bundle| bundle.install(&shell::root().join("target")))?;
    let run = |script: &str, arguments: &[&str]| -> Done<Counts> {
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

/// actionlint on the GitHub workflows. They are named, because it looks for them only in a git clone.
pub fn workflows() -> Done<Counts> {
    let folder = shell::root().join(".github/workflows");
    let files = folder.read_dir().map_err(|why| format!("cannot read {}: {why}", folder.display()))?;
    Ok(succeeds(shell::command(tools::actionlint::install()?).args(files.flatten().map(|file| file.path()))))
}

/// rustfmt and Clippy on the benchmarks, which are outside the workspace.
pub fn benches() -> Done<Counts> {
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

/// Clippy for both platforms.
pub fn clippy(size: Size) -> Done<Counts> {
    Ok(clippy_native()? + clippy_wasm(size)?)
}

/// Clippy on all native targets.
pub fn clippy_native() -> Done<Counts> {
    tools::rust::components()?;
    let clippy = |targets: &[&str]| {
        let mut cargo = shell::cargo();
        cargo.args(["clippy", "--workspace", "--exclude", UNITS, "--locked", "--quiet"]).args(targets);
        succeeds(cargo.args(["--", "-D", "warnings"]))
    };
    // `--all-targets` leaves out what a plain `cargo test` leaves out.
    let clippy = clippy(&["--all-targets"]) + clippy(&["--test", SWEEPS]);
    Ok(clippy + native_without_wasm_bindgen()?)
}

/// Clippy on the page's programs, the WebAssembly tests, and the workspace packages below them. In the small size it makes
/// the build that the parts `wasm` and `trunk` then use.
pub fn clippy_wasm(size: Size) -> Done<Counts> {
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

/// Whether a build succeeds without a warning. Cargo repeats those of packages that it need not compile again.
fn has_no_warning(build: &mut Command) -> Done<Counts> {
    let built = build.arg("--message-format=json").stderr(Stdio::inherit()).output();
    let built = built.map_err(|why| format!("cannot start `{}`: {why}", shell::line_of(build)))?;
    let found = diagnostics(&String::from_utf8_lossy(&built.stdout));
    found.iter().for_each(|it| say::problem(it));
    Ok(Counts::check(built.status.success() && found.is_empty()))
}

/// The compiler's warnings and errors among cargo's lines of JSON.
fn diagnostics(lines: &str) -> BTreeSet<String> {
    let messages = lines.lines().filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    messages.filter_map(|it| it["message"]["rendered"].as_str().map(str::to_owned)).collect()
}

/// rustdoc, without warnings.
pub fn docs() -> Done<Counts> {
    tools::rust::wasm_target()?;
    let doc = || {
        let mut command = shell::cargo();
        command.args(["doc", "--no-deps", "--locked", "--quiet"]).env("RUSTDOCFLAGS", "-D warnings");
        command
    };
    let native = succeeds(doc().arg("--workspace"));
    // The page's modules exist only for its target.
    let page = ["--package", "lightcone", "--package", "lightcone-web", "--lib", "--target", WASM];
    Ok(native + succeeds(doc().args(page)))
}

/// The native program must not depend on wasm-bindgen.
fn native_without_wasm_bindgen() -> Done<Counts> {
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

/// The page and the WebAssembly tests must give their dependencies the same features, or those are compiled twice.
fn one_wasm_feature_set() -> Done<Counts> {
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

/// The packages of a dependency tree, each as `NAME VERSION FEATURES`.
fn tree(selection: &[&str]) -> Done<BTreeSet<String>> {
    let tree = shell::output(
        shell::cargo().args(["tree", "--locked", "--prefix", "none", "--format", "{p} {f}"]).args(selection),
    )?;
    Ok(tree.lines().map(|line| line.trim_end_matches("(*)").trim().to_owned()).collect())
}
