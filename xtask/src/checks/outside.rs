//! Builds the examples of `docs/reference/scripting.md` in a crate outside this workspace. The crate's
//! manifest, configuration and expected output are taken from that page.

use std::fs;
use std::process::Command;

use super::report::run_and_count;
use super::wasm;
use crate::counts::Counts;
use crate::page::files::Files;
use crate::page::module;
use crate::shell::Scratch;
use crate::tools::rust::WASM;
use crate::{TaskResult, say, shell};

const MANUAL: &str = "docs/reference/scripting.md";

/// The quoted path to this repository in the manual's example `Cargo.toml`.
const CHECKOUT: &str = "\"../lightcone\"";

/// Runs the manual's example protocol in an external crate, and tests its custom scene natively and in
/// Chromium.
pub fn tests() -> TaskResult<Counts> {
    let manual = read(MANUAL)?;
    let scratch = Scratch::new("outside")?;
    files(&manual)?.write(&scratch.0)?;
    let cargo = |command: &str| {
        let mut cargo = shell::cargo();
        cargo.arg(command).current_dir(&scratch.0);
        share_builds(&mut cargo);
        cargo
    };

    let printed = shell::output(&mut cargo("run"))?;
    let is_as_shown = printed.lines().eq(block(&manual, "text", "A leader")?.lines());
    if !is_as_shown {
        say::problem(&format!("{MANUAL} shows another output than the example's:\n{printed}"));
    }
    let picture = fs::read_to_string(scratch.0.join("election.svg")).unwrap_or_default();
    let is_drawn = picture.contains("<svg") && picture.contains("elect 3");
    if !is_drawn {
        say::problem("the example's election.svg does not show the message `elect 3`");
    }
    let native = run_and_count(cargo("test").args(["--test", "own_scene"]), Counts::read_cargo)?;

    let mut in_browser = cargo("test");
    wasm::add_runner(in_browser.args(["--test", "own_scene", "--target", WASM]))?;
    let (mut browser, mut is_in_browser) = (Counts::default(), false);
    let succeeded = shell::run_reading(&mut in_browser, |line| {
        browser.read_cargo(line);
        is_in_browser |= line.contains("Running headless tests");
    })?;
    if !is_in_browser {
        say::problem("the recipe's test did not start a browser");
    }
    let checks = [is_as_shown, is_drawn, native.is_good(), succeeded && is_in_browser && browser.is_good()];
    Ok(checks.into_iter().fold(Counts::default(), |sum, check| sum + Counts::check(check)))
}

/// Assembles the files of the example crate that the manual describes.
fn files(manual: &str) -> TaskResult<Files> {
    let mut files = Files::default();
    // A JSON string is valid TOML.
    let checkout = serde_json::Value::from(shell::root().display().to_string()).to_string();
    let manifest = [block(manual, "toml", "[package]")?, block(manual, "toml", "[target.'cfg")?].concat();
    files.put("Cargo.toml", manifest.replace(CHECKOUT, &checkout));
    files.put(".cargo/config.toml", block(manual, "toml", "[target.wasm32")?.to_owned());
    files.put("src/main.rs", read("examples/own_protocol.rs")?);
    files.put("tests/own_scene.rs", read("tests/web/own_scene.rs")?);
    // Pin the dependencies, so that a new release of one cannot break the check.
    files.put("Cargo.lock", read("Cargo.lock")?);
    Ok(files)
}

/// Makes `cargo` use the development page's target folder and profile, to reuse its compiled libraries.
fn share_builds(cargo: &mut Command) {
    let profile = module::DEVELOPMENT;
    cargo.env("CARGO_TARGET_DIR", shell::target_dir()).args(["--profile", profile]);
    for setting in ["inherits=\"dev\"", "debug=0", "package.sha2.opt-level=1"] {
        cargo.args(["--config", &format!("profile.{profile}.{setting}")]);
    }
}

/// Returns the contents of the first code block in `language` that begins with `start`.
fn block<'a>(manual: &'a str, language: &str, start: &str) -> TaskResult<&'a str> {
    let mut blocks = manual.split("```").filter_map(|block| Some(block.strip_prefix(language)?.trim_start()));
    let found = blocks.find(|block| block.starts_with(start));
    found.ok_or_else(|| format!("{MANUAL} has no `{language}` block that begins with `{start}`"))
}

fn read(name: &str) -> TaskResult<String> {
    fs::read_to_string(shell::root().join(name)).map_err(|why| format!("cannot read {name}: {why}"))
}
