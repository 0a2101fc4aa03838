//! Finds and runs `wasm-opt` and the minifier.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::{Done, shell, tools::node};

/// The oldest wasm-opt that was tried on this project's output. Some before it (108 in Debian 12) make
/// modules that build without complaint and fail in the browser.
const MIN_WASM_OPT: u32 = 132;

/// binaryen's wasm-opt.
pub struct Optimiser(Program);

/// esbuild.
pub struct Minifier(Program);

/// A program of the npm packages (a script that Node runs), or one on the search path.
enum Program {
    Script(PathBuf),
    Native(PathBuf),
}

impl Optimiser {
    /// The one whose version is nearest to the tested one. Of two equal ones the native, which is three times as fast as npm's.
    pub fn find() -> Option<Self> {
        [
            shell::find("wasm-opt").map(Program::Native),
            node::script("binaryen/bin/wasm-opt").map(Program::Script),
        ]
        .into_iter()
        .flatten()
        .filter_map(|program| Some((version(&shell::capture(program.command().arg("--version"))?)?, program)))
        .filter(|(version, _)| *version >= MIN_WASM_OPT)
        .min_by_key(|(version, _)| *version)
        .map(|(_, program)| Self(program))
    }

    /// A program's module made smaller, or quicker where that counts.
    ///
    /// # Errors
    /// When it fails on the module.
    pub fn optimise(&self, name: &str, module: &[u8]) -> Done<Vec<u8>> {
        let path = shell::target_dir().join(format!("optimising-{name}.wasm"));
        let failed = |why| format!("cannot use {}: {why}", path.display());
        fs::write(&path, module).map_err(failed)?;
        let is_worker = matches!(name, "reader" | "judge" | "packer");
        let level: &[&str] = match is_worker {
            true => &["-O2"],
            // Similar functions are left to gzip, which does better.
            false => &["-Oz", "--skip-pass=merge-similar-functions"],
        };
        // Functions with similar names have similar code: sorted by name they are a sixteenth smaller after gzip.
        // No `--enable-…`: the module's own feature section says what it uses, and naming a few
        // features has switched off others in some versions.
        shell::run(
            self.0
                .command()
                .arg(format!("--remove-exports={}*", super::learn::EXPORTS))
                .args(level)
                // A function that is called once stays one: it compresses better, and a browser compiles it for speed sooner.
                .arg("--one-caller-inline-max-function-size=0")
                .args(["--reorder-functions-by-name", "--strip-debug", "--strip-producers"])
                .arg(&path)
                .arg("-o")
                .arg(&path),
        )?;
        let smaller = fs::read(&path).map_err(failed)?;
        fs::remove_file(&path).map_err(failed)?;
        Ok(smaller)
    }
}

impl Minifier {
    /// The one of the npm packages.
    pub fn find() -> Option<Self> {
        let program = Program::Script(node::script("esbuild/bin/esbuild")?);
        shell::capture(program.command().arg("--version")).map(|_| Self(program))
    }

    /// A script or style sheet made smaller. Its name tells which of them it is.
    ///
    /// # Errors
    /// When it fails on the text.
    pub fn minify(&self, name: &str, text: &str) -> Done<String> {
        let loader = format!("--loader={}", name.rsplit('.').next().unwrap_or_default());
        shell::filter(
            self.0.command().args(["--minify", "--charset=utf8", "--log-level=warning", &loader]),
            text,
        )
    }
}

impl Program {
    fn command(&self) -> Command {
        match self {
            Self::Script(path) => {
                let mut command = shell::command("node");
                command.arg(path);
                command
            }
            Self::Native(path) => shell::command(path),
        }
    }
}

/// The 132 of `wasm-opt version 132 (version_132)`.
fn version(said: &str) -> Option<u32> {
    said.split_whitespace().find_map(|word| word.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::{MIN_WASM_OPT, version};

    #[test]
    fn debians_wasm_opt_is_known_as_too_old() {
        assert_eq!(version("wasm-opt version 132 (version_132)"), Some(132));
        assert!(version("wasm-opt version 108 (version_108)") < Some(MIN_WASM_OPT));
        assert_eq!(version("no such thing"), None);
    }
}
