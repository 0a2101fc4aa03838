//! Installs Rust toolchain components: targets, rustfmt and Clippy.

use std::path::PathBuf;

use crate::{TaskResult, say, shell};

/// The WebAssembly target triple for which the page is compiled.
pub const WASM: &str = "wasm32-unknown-unknown";

/// Returns the Rust toolchain's sysroot.
///
/// # Errors
/// Fails if `rustc` cannot be run.
pub fn sysroot() -> TaskResult<PathBuf> {
    let sysroot = shell::capture(shell::command("rustc").args(["--print", "sysroot"]))
        .ok_or("`rustc` does not run. Install Rust with rustup (rustup.rs) and try again.")?;
    Ok(sysroot.into())
}

/// Returns Cargo's home folder: `CARGO_HOME` if set, otherwise `~/.cargo`.
pub fn cargo_home() -> PathBuf {
    std::env::var_os("CARGO_HOME")
        .map_or_else(|| std::env::home_dir().unwrap_or_default().join(".cargo"), PathBuf::from)
}

/// Installs the WebAssembly target if it is missing.
pub fn wasm_target() -> TaskResult {
    target(WASM)
}

/// Installs the musl target for the host architecture and its C compiler, if missing. Returns the target
/// triple.
pub fn musl_target() -> TaskResult<String> {
    let name = format!("{}-unknown-linux-musl", std::env::consts::ARCH);
    target(&name)?;
    if shell::find("musl-gcc").is_none() {
        let advice = "The program for Linux needs musl-gcc: install your system's package musl-tools.";
        super::system::install(&["musl-tools"], "Installing musl-gcc (once)", advice)?;
    }
    Ok(name)
}

fn target(name: &str) -> TaskResult {
    if sysroot()?.join("lib/rustlib").join(name).join("lib").is_dir() {
        return Ok(());
    }
    let thing = format!("the Rust target {name}");
    rustup(&["target", "add", name], &format!("Adding {thing} (a few seconds)"), &thing)
}

/// Installs rustfmt and clippy if they are missing, as with rustup's minimal profile.
pub fn components() -> TaskResult {
    for (program, component) in [("rustfmt", "rustfmt"), ("clippy-driver", "clippy")] {
        if shell::capture(shell::command(program).arg("--version")).is_none() {
            rustup(
                &["component", "add", component],
                &format!("Adding {component} (a few seconds)"),
                component,
            )?;
        }
    }
    Ok(())
}

fn rustup(arguments: &[&str], saying: &str, component: &str) -> TaskResult {
    if shell::find("rustup").is_none() {
        return Err(format!(
            "{component} is missing and there is no rustup to add it. Install it with your system's packages, or install Rust with rustup (rustup.rs)."
        ));
    }
    say::step(saying);
    shell::run(shell::command("rustup").args(arguments))
}
