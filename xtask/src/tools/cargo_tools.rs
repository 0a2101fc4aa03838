//! Installs the Rust tools that only the tests need: trunk, wasm-pack and wasm-bindgen's test runner.
//!
//! Cargo compiles each tool without optimisation, which takes a third of the time and costs little, since
//! these tools mostly wait for the compiler. Only the libraries that compute much are optimised. The result
//! goes into Cargo's `bin` folder so that it can also be run manually, or into a private folder under Cargo's
//! home if another version is already installed.

use std::path::{Path, PathBuf};

use crate::tools::rust::cargo_home;
use crate::{TaskResult, say, shell};

/// The version of trunk to install. The manual also names it.
const TRUNK: &str = "0.22.1";

const WASM_PACK: &str = "0.15.2";

/// A tool that Cargo can install, pinned to one version.
struct Tool {
    krate: &'static str,
    program: &'static str,
    version: String,
    options: &'static [&'static str],
    /// The dependencies to optimise.
    optimised: &'static [&'static str],
    /// The approximate compile time on two cores, for the progress message.
    duration: &'static str,
}

/// Installs trunk if necessary and returns the folder of its executable. Only the `trunk` check needs it.
///
/// # Errors
/// Fails if trunk cannot be built.
pub fn install_trunk() -> TaskResult<PathBuf> {
    let tool = Tool {
        krate: "trunk",
        program: "trunk",
        version: TRUNK.to_owned(),
        options: &["--locked", "--no-default-features", "--features", "rustls"],
        optimised: &[],
        duration: "about three minutes",
    };
    tool.ensure()
}

/// Installs wasm-pack if necessary and returns the folder of its executable. Only the `wasm-pack` check needs
/// it.
///
/// # Errors
/// Fails if wasm-pack cannot be built.
pub fn install_wasm_pack() -> TaskResult<PathBuf> {
    let tool = Tool {
        krate: "wasm-pack",
        program: "wasm-pack",
        version: WASM_PACK.to_owned(),
        options: &["--locked"],
        optimised: &[],
        duration: "about two minutes",
    };
    tool.ensure()
}

/// Installs wasm-bindgen's test runner if necessary and returns the folder of its executable.
///
/// # Errors
/// Fails if it cannot be built, or `Cargo.lock` has no version of wasm-bindgen.
pub fn install_wasm_bindgen() -> TaskResult<PathBuf> {
    wasm_bindgen()?.ensure()
}

fn wasm_bindgen() -> TaskResult<Tool> {
    let lock = std::fs::read_to_string(shell::root().join("Cargo.lock"))
        .map_err(|why| format!("cannot read Cargo.lock: {why}"))?;
    let version = locked_version(&lock, "wasm-bindgen")
        .ok_or("Cargo.lock names no version of wasm-bindgen. Run `cargo update --workspace`.")?;
    Ok(Tool {
        krate: "wasm-bindgen-cli",
        program: "wasm-bindgen",
        version: version.to_owned(),
        // Omit `--locked`, because the crate's lock file refers to a yanked version.
        options: &["--no-default-features"],
        // Unoptimised, these take minutes to rewrite the tests' module, which has over 100 MB.
        optimised: &["rustc-demangle", "walrus", "wasm-bindgen-cli-support", "wasm-encoder", "wasmparser"],
        duration: "a few minutes",
    })
}

impl Tool {
    /// Returns the folder that contains the required version of the tool, installing it if necessary.
    fn ensure(&self) -> TaskResult<PathBuf> {
        let private = private_root(self.krate, &self.version);
        if self.has_required_version(&private.join("bin").join(self.program)) {
            return Ok(private.join("bin"));
        }
        let root = match shell::find(self.program) {
            Some(found) if self.has_required_version(&found) => return Ok(folder_of(&found)),
            Some(found) => {
                say::line(&format!(
                    "{} is not version {}; leaving it unchanged and installing that version in {}.",
                    found.display(),
                    self.version,
                    private.display()
                ));
                private.clone()
            }
            None => cargo_home(),
        };
        let program = root.join("bin").join(self.program);
        if !self.has_required_version(&program) {
            self.build(&root)?;
        }
        if self.has_required_version(&program) {
            Ok(root.join("bin"))
        } else {
            Err(format!(
                "{} {} was installed to {}, but does not run from there.",
                self.krate,
                self.version,
                root.display()
            ))
        }
    }

    fn has_required_version(&self, program: &Path) -> bool {
        shell::capture(shell::command(program).arg("--version"))
            .is_some_and(|said| said.split_whitespace().any(|word| word == self.version))
    }

    fn build(&self, root: &Path) -> TaskResult {
        say::step(&format!(
            "Installing {} {} into {} (once; {} on two cores)",
            self.krate,
            self.version,
            root.join("bin").display(),
            self.duration
        ));
        let watch = say::Stopwatch::start();
        let optimised =
            self.optimised.iter().map(|name| format!("--config=profile.release.package.{name}.opt-level=1"));
        shell::run(
            shell::cargo()
                .args(["install", "--quiet", "--force", "--version", &self.version])
                .arg("--root")
                .arg(root)
                .args(self.options)
                .args(optimised)
                .arg(self.krate)
                .env("CARGO_TARGET_DIR", build_folder())
                .env("CARGO_INCREMENTAL", "0")
                .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
                .env("CARGO_PROFILE_RELEASE_LTO", "off")
                .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "4")
                .env("CARGO_PROFILE_RELEASE_DEBUG", "0")
                .env_remove("RUSTFLAGS"),
        )?;
        say::line(&format!("    done in {} s", watch.seconds()));
        // This frees a gigabyte. Do it only after success, so that an interrupted installation can resume.
        let _absent = std::fs::remove_dir_all(build_folder());
        Ok(())
    }
}

/// Returns the target folder for compiling tools.
fn build_folder() -> PathBuf {
    shell::target_dir().join("xtask-tools")
}

/// Returns the project's private installation folder for a tool, which avoids replacing another installed
/// version.
fn private_root(krate: &str, version: &str) -> PathBuf {
    cargo_home().join("lightcone").join(format!("{krate}-{version}"))
}

fn folder_of(program: &Path) -> PathBuf {
    program.parent().map(Path::to_path_buf).unwrap_or_default()
}

/// Extracts the version of `package` from the contents of a `Cargo.lock`.
fn locked_version<'lock>(lock: &'lock str, package: &str) -> Option<&'lock str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name).skip(1);
    lines.next()?.strip_circumfix("version = \"", '"')
}

#[cfg(test)]
mod tests {
    use super::{TRUNK, locked_version};

    #[test]
    fn manual_names_the_version_of_trunk_that_is_tested() {
        let page = include_str!("../../../docs/reference/install.md");
        assert!(page.contains(&format!("trunk ({TRUNK} or later)")));
    }

    #[test]
    fn version_lookup_in_the_lock_file_requires_an_exact_package_name() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"9.9.9\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.132\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen"), Some("0.2.132"));
        assert_eq!(locked_version(lock, "wasm"), None);
    }
}
