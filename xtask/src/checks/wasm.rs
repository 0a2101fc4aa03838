//! Runs the WebAssembly tests with the same commands that a user would. Their settings are in
//! `.cargo/config.toml`.

use std::process::Command;

use super::parts::Size;
use super::report::run_and_count;
use crate::counts::Counts;
use crate::page::module::SHARED_BUILD;
use crate::tools::rust::WASM;
use crate::{TaskResult, shell, tools};

/// Runs `tests/web` in Chromium, through cargo.
pub fn tests(size: Size) -> TaskResult<Counts> {
    let mut cargo = shell::cargo();
    if size == Size::Small {
        tools::rust::components()?;
        cargo.envs(SHARED_BUILD);
    }
    add_runner(cargo.args(["test", "--target", WASM]))?;
    run_and_count(&mut cargo, Counts::read_cargo)
}

/// Runs the WebAssembly tests in Chromium through wasm-pack.
pub fn wasm_pack() -> TaskResult<Counts> {
    let mut wasm_pack = shell::command(tools::cargo_tools::install_wasm_pack()?.join("wasm-pack"));
    // wasm-pack does not read `CHROMEDRIVER`, and would download a driver that is not on the search path.
    wasm_pack
        .args(["test", "--headless", "--chrome", "--chromedriver"])
        .arg(tools::browser::install()?.driver);
    add_runner(&mut wasm_pack)?;
    run_and_count(&mut wasm_pack, Counts::read_cargo)
}

/// Installs the WebAssembly target, wasm-bindgen's test runner and ChromeDriver, and sets up the environment
/// of `command` to use them.
pub fn add_runner(command: &mut Command) -> TaskResult {
    tools::rust::wasm_target()?;
    let browser = tools::browser::install()?;
    let runner = tools::cargo_tools::install_wasm_bindgen()?;
    command.env("PATH", shell::path_with(&[runner])?).env("CHROMEDRIVER", browser.driver);
    Ok(())
}
