//! Installs the Rust tools that only the tests need: trunk, wasm-pack and wasm-bindgen's test runner.
//!
//! If possible, conda-forge's build is installed in a private folder under Cargo's home. Otherwise Cargo
//! compiles the tool without optimisation, which takes a third of the time and costs little, since these
//! tools mostly wait for the compiler. The result goes into Cargo's `bin` folder so that it can also be run
//! manually, or into the private folder if another version is already installed.

use std::path::{Path, PathBuf};

use crate::tools::conda;
use crate::tools::rust::cargo_home;
use crate::{TaskResult, say, shell};

/// The version of trunk to install. Older versions are unsupported, and newer ones do not compile with this
/// project's minimum Rust version. The manual also names this version.
const TRUNK: &str = "0.21.14";

/// C flags for building trunk. Trunk's lock file pins libdeflate 1.23, whose AVX-512 code GCC 16 rejects.
/// These flags disable that code.
const TRUNK_C_FLAGS: &str =
    "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI";

const WASM_PACK: &str = "0.14.0";

/// A tool that Cargo can install, pinned to one version.
struct Tool {
    krate: &'static str,
    program: &'static str,
    version: String,
    options: &'static [&'static str],
    /// Flags appended to `CFLAGS` when compiling the tool.
    c_flags: &'static str,
    /// Whether conda-forge has a prebuilt package of this version, with the same name as the crate.
    is_prebuilt: bool,
    /// The approximate compile time on two cores, for the progress message.
    duration: &'static str,
}

/// Installs trunk if necessary and returns the folder of its executable. Only the `trunk` check needs it.
///
/// # Errors
/// Fails if trunk cannot be built.
pub fn install_trunk() -> TaskResult<PathBuf> {
    trunk().ensure()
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
        c_flags: "",
        is_prebuilt: true,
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

fn trunk() -> Tool {
    Tool {
        krate: "trunk",
        program: "trunk",
        version: TRUNK.to_owned(),
        options: &["--locked", "--no-default-features", "--features", "rustls"],
        c_flags: TRUNK_C_FLAGS,
        is_prebuilt: true,
        duration: "about three minutes",
    }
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
        c_flags: "",
        is_prebuilt: false,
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
            if self.download(&private) {
                return Ok(private.join("bin"));
            }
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
        // trunk parses `NO_COLOR` as one of its own options and rejects its value.
        shell::capture(shell::command(program).arg("--version").env_remove("NO_COLOR"))
            .is_some_and(|said| said.split_whitespace().any(|word| word == self.version))
    }

    /// Tries to install a prebuilt copy of the tool into `root`. Returns whether it was installed and runs.
    fn download(&self, root: &Path) -> bool {
        self.is_prebuilt
            && conda::install(self.krate, &self.version, root).is_ok()
            && self.has_required_version(&root.join("bin").join(self.program))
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
        shell::run(
            shell::cargo()
                .args(["install", "--quiet", "--force", "--version", &self.version])
                .arg("--root")
                .arg(root)
                .args(self.options)
                .arg(self.krate)
                .env("CFLAGS", format!("{} {}", std::env::var("CFLAGS").unwrap_or_default(), self.c_flags))
                .env("CARGO_TARGET_DIR", build_folder())
                .env("CARGO_INCREMENTAL", "0")
                .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
                .env("CARGO_PROFILE_RELEASE_LTO", "off")
                .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256")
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
    lines.next()?.strip_prefix("version = \"")?.strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::{locked_version, trunk};

    #[test]
    fn documented_command_to_install_trunk_matches_the_automatic_installation() {
        let tool = trunk();
        let install = format!("cargo install --locked trunk --version {}", tool.version);
        let with_flags = format!("CFLAGS=\"{}\" \\\n  {install}", tool.c_flags);
        let page = include_str!("../../../docs/reference/install.md");
        assert_eq!([&install, &with_flags].map(|line| page.matches(line.as_str()).count()), [1, 1]);
    }

    #[test]
    fn version_lookup_in_the_lock_file_requires_an_exact_package_name() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"9.9.9\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.130\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen"), Some("0.2.130"));
        assert_eq!(locked_version(lock, "wasm"), None);
    }
}
