//! Rust programs for the tests alone: trunk, wasm-pack, and wasm-bindgen's test runner.
//!
//! Where conda-forge's build can be installed, it goes into a private folder in cargo's home. Otherwise cargo compiles
//! the tool without optimisation, in a third of the time: all mostly wait for the compiler. It goes into cargo's `bin`
//! folder, so that it also works by hand, or into the private folder if another version is there.

use std::path::{Path, PathBuf};

use crate::tools::conda;
use crate::tools::rust::cargo_home;
use crate::{Done, say, shell};

/// The oldest trunk that the project takes, and the newest that its oldest Rust compiles. The manual names it too.
const TRUNK: &str = "0.21.14";

/// That trunk locks libdeflate 1.23, whose code for AVX-512 GCC 16 refuses. These flags leave it out.
const TRUNK_C_FLAGS: &str =
    "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI";

const WASM_PACK: &str = "0.14.0";

/// A program that cargo can install, at exactly one version.
struct Tool {
    krate: &'static str,
    program: &'static str,
    version: String,
    options: &'static [&'static str],
    /// Added to `CFLAGS`.
    c_flags: &'static str,
    /// Whether conda-forge has this version, under the crate's name.
    is_prebuilt: bool,
    /// How long it takes on two cores.
    duration: &'static str,
}

/// The folder of trunk, which only its own check needs.
///
/// # Errors
/// When it cannot be built.
pub fn install_trunk() -> Done<PathBuf> {
    trunk().ensure()
}

/// The folder of wasm-pack, likewise.
///
/// # Errors
/// When it cannot be built.
pub fn install_wasm_pack() -> Done<PathBuf> {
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

/// The folder of wasm-bindgen's test runner.
///
/// # Errors
/// When it cannot be built, or `Cargo.lock` names no version of wasm-bindgen.
pub fn install_wasm_bindgen() -> Done<PathBuf> {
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

fn wasm_bindgen() -> Done<Tool> {
    let lock = std::fs::read_to_string(shell::root().join("Cargo.lock"))
        .map_err(|why| format!("cannot read Cargo.lock: {why}"))?;
    let version = locked_version(&lock, "wasm-bindgen")
        .ok_or("Cargo.lock names no version of wasm-bindgen. Run `cargo update --workspace`.")?;
    Ok(Tool {
        krate: "wasm-bindgen-cli",
        program: "wasm-bindgen",
        version: version.to_owned(),
        // Without `--locked`: the lock file inside the crate names a crate version that was withdrawn.
        options: &["--no-default-features"],
        c_flags: "",
        is_prebuilt: false,
        duration: "a few minutes",
    })
}

impl Tool {
    /// The folder of a program with the right version, which is installed first if there is none.
    fn ensure(&self) -> Done<PathBuf> {
        let private = private_root(self.krate, &self.version);
        if self.is_right(&private.join("bin").join(self.program)) {
            return Ok(private.join("bin"));
        }
        let root = match shell::find(self.program) {
            Some(found) if self.is_right(&found) => return Ok(folder_of(&found)),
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
        if !self.is_right(&program) {
            if self.download(&private) {
                return Ok(private.join("bin"));
            }
            self.build(&root)?;
        }
        if self.is_right(&program) {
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

    fn is_right(&self, program: &Path) -> bool {
        // trunk takes this variable for an option of its own and stops at its value.
        shell::capture(shell::command(program).arg("--version").env_remove("NO_COLOR"))
            .is_some_and(|said| said.split_whitespace().any(|word| word == self.version))
    }

    /// Whether a prebuilt program could be installed into `root`, and runs.
    fn download(&self, root: &Path) -> bool {
        self.is_prebuilt
            && conda::install(self.krate, &self.version, root).is_ok()
            && self.is_right(&root.join("bin").join(self.program))
    }

    fn build(&self, root: &Path) -> Done {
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
        // Frees a gigabyte. Only after success, so that an interrupted installation resumes.
        let _absent = std::fs::remove_dir_all(build_folder());
        Ok(())
    }
}

/// Where the tools are built.
fn build_folder() -> PathBuf {
    shell::target_dir().join("xtask-tools")
}

/// Where our version of a tool goes when another version has the usual place.
fn private_root(krate: &str, version: &str) -> PathBuf {
    cargo_home().join("lightcone").join(format!("{krate}-{version}"))
}

fn folder_of(program: &Path) -> PathBuf {
    program.parent().map(Path::to_path_buf).unwrap_or_default()
}

/// The version of `package` in the text of a `Cargo.lock`.
fn locked_version<'lock>(lock: &'lock str, package: &str) -> Option<&'lock str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name).skip(1);
    lines.next()?.strip_prefix("version = \"")?.strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::{locked_version, trunk};

    #[test]
    fn the_manual_compiles_the_oldest_trunk_only_with_its_c_flags() {
        let tool = trunk();
        let install = format!("cargo install --locked trunk --version {}", tool.version);
        let with_flags = format!("CFLAGS=\"{}\" \\\n  {install}", tool.c_flags);
        let page = include_str!("../../../docs/reference/install.md");
        assert_eq!([&install, &with_flags].map(|line| page.matches(line.as_str()).count()), [1, 1]);
    }

    #[test]
    fn the_version_is_the_one_of_that_very_package() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"9.9.9\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.130\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen"), Some("0.2.130"));
        assert_eq!(locked_version(lock, "wasm"), None);
    }
}
