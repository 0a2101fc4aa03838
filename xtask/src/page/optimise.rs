//! Finds and runs `wasm-opt` and the minifier.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::{TaskResult, shell, tools::node};

/// The oldest wasm-opt version tested with this project. Some older ones, such as 108 in Debian 12, silently
/// produce modules that fail in the browser.
const MIN_WASM_OPT: u32 = 132;

/// The module that Node loads before npm's `wasm-opt`, to speed it up.
const DENSE_TABLE: &str = "./xtask/src/page/dense-table.mjs";

/// An installed copy of Binaryen's `wasm-opt`.
pub struct Optimiser(Program);

/// An installed copy of esbuild, used to minify JavaScript and CSS.
pub struct Minifier(Program);

/// An external tool: a Node script from an npm package, or a native executable on `PATH`.
enum Program {
    Script(PathBuf),
    Native(PathBuf),
}

impl Optimiser {
    /// Finds the supported `wasm-opt` whose version is closest to the tested one. On a tie, prefers the
    /// native build, which is three times as fast as npm's.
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

    /// Runs `wasm-opt` on a module, optimising workers for speed and everything else for size.
    ///
    /// # Errors
    /// Fails if `wasm-opt` fails.
    pub fn optimise(&self, name: &str, module: &[u8]) -> TaskResult<Vec<u8>> {
        let path = shell::target_dir().join(format!("optimising-{name}.wasm"));
        let failed = |why| format!("cannot use {}: {why}", path.display());
        fs::write(&path, module).map_err(failed)?;
        let is_worker = matches!(name, "reader" | "judge" | "packer");
        let level: &[&str] = match is_worker {
            true => &["-O2"],
            // Do not merge similar functions: gzip deduplicates them better. A second round finds a little more.
            false => &["-Oz", "-Oz", "--skip-pass=merge-similar-functions"],
        };
        // Functions with similar names have similar code, so sorting by name saves a sixteenth after gzip.
        // Pass no `--enable-…` flags: the module declares its own features, and in some versions enabling a
        // few disables the others.
        shell::run(
            self.0
                .command_with(&["--import", DENSE_TABLE])
                .arg(format!("--remove-exports={}*", super::learn::EXPORTS))
                .args(level)
                // Do not inline functions with a single caller. Separate functions compress better, and
                // browsers optimise them sooner.
                .arg("--one-caller-inline-max-function-size=0")
                .args(["--reorder-functions-by-name", "--strip-debug", "--strip-producers"])
                // Browsers ignore the list of features, which every chunk would repeat.
                .arg("--strip-target-features")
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
    /// Finds esbuild among the installed npm packages.
    pub fn find() -> Option<Self> {
        let program = Program::Script(node::script("esbuild/bin/esbuild")?);
        shell::capture(program.command().arg("--version")).map(|_| Self(program))
    }

    /// Minifies a script or style sheet. The extension of `name` selects the language.
    ///
    /// # Errors
    /// Fails if esbuild rejects the input.
    pub fn minify(&self, name: &str, text: &str) -> TaskResult<String> {
        let loader = format!("--loader={}", name.rsplit('.').next().unwrap_or_default());
        shell::filter(
            self.0.command().args(["--minify", "--charset=utf8", "--log-level=warning", &loader]),
            text,
        )
    }
}

impl Program {
    fn command(&self) -> Command {
        self.command_with(&[])
    }

    /// Creates the tool's command. `node_options` apply only to a script.
    fn command_with(&self, node_options: &[&str]) -> Command {
        match self {
            Self::Script(path) => {
                let mut command = shell::command("node");
                command.args(node_options).arg(path);
                command
            }
            Self::Native(path) => shell::command(path),
        }
    }
}

/// Parses the version number from output such as `wasm-opt version 132 (version_132)`.
fn version(output: &str) -> Option<u32> {
    output.split_whitespace().find_map(|word| word.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::{MIN_WASM_OPT, version};

    #[test]
    fn debian_wasm_opt_is_detected_as_too_old() {
        assert_eq!(version("wasm-opt version 132 (version_132)"), Some(132));
        assert!(version("wasm-opt version 108 (version_108)") < Some(MIN_WASM_OPT));
        assert_eq!(version("no such thing"), None);
    }
}
