//! The two parts that share the development page's build: the WebAssembly tests and the comparison with trunk.

use std::fs;
use std::process::Command;
use std::time::Duration;

use super::report::counted;
use crate::counts::Counts;
use crate::page::{self, Form, module};
use crate::tools::rust::WASM;
use crate::{Done, say, shell, tools};

const MAX_TRUNK_SECONDS: u32 = 15 * 60;

/// Runs `tests/web` as WebAssembly in Chromium.
pub fn tests() -> Done<Counts> {
    let mut cargo = shell::cargo();
    cargo.arg("test").args(module::PACKAGES).args(["--test", "web", "--target", WASM]);
    add_runner(cargo.args(["--profile", module::profile(Form::Development), "--locked"]))?;
    // Otherwise the runner falls back to Node.
    cargo.env("WASM_BINDGEN_USE_BROWSER", "1").env("WASM_BINDGEN_TEST_ONLY_WEB", "1");
    counted(&mut cargo, Counts::read_cargo)
}

/// Installs wasm-bindgen's test runner and Chromium's driver, and lets a `cargo test` find them.
pub fn add_runner(cargo: &mut Command) -> Done {
    tools::rust::wasm_target()?;
    let browser = tools::browser::install()?;
    let runner = tools::cargo_tools::install_wasm_bindgen()?;
    cargo
        .env("PATH", shell::path_with(&[runner])?)
        .env("CHROMEDRIVER", browser.driver)
        // Its default limits are 20 and 5 seconds, too tight for a busy machine.
        .env("WASM_BINDGEN_TEST_TIMEOUT", "600")
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "60")
        // The tests block the page, and the driver would wait only 30 seconds for it.
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", shell::root().join("tests/web/webdriver.json"));
    Ok(())
}

/// Checks that `trunk serve` makes the same files as xtask, apart from its reload script.
pub fn trunk() -> Done<Counts> {
    tools::rust::wasm_target()?;
    let installed = tools::cargo_tools::install_trunk()?;
    let [ours, theirs] = ["page-of-xtask", "page-of-trunk"].map(|name| shell::target_dir().join(name));
    page::make(Form::Development, &ours)?;
    let _absent = fs::remove_dir_all(&theirs);
    let mut serving = shell::command(installed.join("trunk"))
        .args(["serve", "--offline=true", "--port=0", "--dist"])
        .arg(&theirs)
        .env("TRUNK_SKIP_VERSION_CHECK", "true")
        // trunk 0.21 rejects `NO_COLOR=1` as a bad value of its own option.
        .env_remove("NO_COLOR")
        .spawn()
        .map_err(|why| format!("cannot start trunk: {why}"))?;
    // After a failed build trunk goes on serving, so the wait is bounded.
    for _ in 0..MAX_TRUNK_SECONDS {
        if theirs.join("index.html").exists() || !matches!(serving.try_wait(), Ok(None)) {
            break;
        }
        std::thread::sleep(Duration::from_secs(1));
    }
    // trunk moves its files one by one.
    std::thread::sleep(Duration::from_secs(2));
    let stopped = serving.kill().and_then(|()| serving.wait());
    stopped.map_err(|why| format!("cannot stop trunk: {why}"))?;
    let differences = page::differences(&ours, &theirs)?;
    differences.iter().for_each(|what| say::problem(what));
    Ok(Counts::check(differences.is_empty()))
}
