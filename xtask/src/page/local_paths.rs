//! Keeps the build machine's paths out of a release. The compiler embeds them in panic messages.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::files::Files;
use crate::{TaskResult, shell, tools};

/// Separates the flags in `CARGO_ENCODED_RUSTFLAGS`.
const SEPARATOR: &str = "\x1f";

/// Folders on the build machine, each with the neutral name that replaces it in a release.
pub struct LocalPaths(Vec<(PathBuf, &'static str)>);

impl LocalPaths {
    /// Collects this machine's home, Cargo, toolchain, repository and target folders.
    ///
    /// # Errors
    /// Fails if `rustc` cannot be run.
    pub fn find() -> TaskResult<Self> {
        Ok(Self::new(vec![
            (env::home_dir().unwrap_or_default(), "~"),
            (tools::rust::cargo_home(), "cargo"),
            (tools::rust::sysroot()?, "rust"),
            (shell::root(), "."),
            (shell::target_dir(), "target"),
        ]))
    }

    fn new(mut folders: Vec<(PathBuf, &'static str)>) -> Self {
        // A home of `/` would match every path.
        folders.retain(|(folder, _)| folder.parent().is_some());
        // The compiler applies the last prefix that matches.
        folders.sort_by_key(|(folder, _)| folder.components().count());
        Self(folders)
    }

    /// Makes a Cargo command pass `--remap-path-prefix` and `flags` to rustc for targets that match `cfg`,
    /// after the user's own flags.
    pub fn remap(&self, cargo: &mut Command, cfg: &str, flags: &[&str]) {
        let [encoded, plain] = ["CARGO_ENCODED_RUSTFLAGS", "RUSTFLAGS"].map(|name| env::var(name).ok());
        self.remap_after(cargo, cfg, flags, encoded, plain);
    }

    /// Appends the path remapping flags to whichever source of rustc flags is in effect. Cargo uses
    /// `CARGO_ENCODED_RUSTFLAGS` (`encoded`) if set, otherwise `RUSTFLAGS` (`plain`), and otherwise its
    /// configuration.
    fn remap_after(
        &self,
        cargo: &mut Command,
        cfg: &str,
        flags: &[&str],
        encoded: Option<String>,
        plain: Option<String>,
    ) {
        let ours = self.0.iter().map(|(from, to)| format!("--remap-path-prefix={}={to}", from.display()));
        let ours = ours.chain(flags.iter().map(|&flag| flag.to_owned()));
        let theirs = encoded.or(plain.map(|it| it.split_whitespace().collect::<Vec<_>>().join(SEPARATOR)));
        if let Some(theirs) = theirs {
            let all: Vec<String> = std::iter::once(theirs).filter(|it| !it.is_empty()).chain(ours).collect();
            cargo.env("CARGO_ENCODED_RUSTFLAGS", all.join(SEPARATOR));
        } else {
            // A JSON array of strings is valid TOML. Cargo joins it with the user's flags for the target.
            let flags: serde_json::Value = ours.collect();
            cargo.arg("--config").arg(format!("target.'cfg({cfg})'.rustflags={flags}"));
        }
    }

    /// Checks that none of `files` contains a path from the build machine.
    ///
    /// # Errors
    /// Reports the first offending file and the path found.
    pub fn check(&self, files: &Files) -> TaskResult {
        let patterns: Vec<String> = self.0.iter().flat_map(|(folder, _)| patterns(folder)).collect();
        for (name, content) in &files.0 {
            let text = String::from_utf8_lossy(content);
            if let Some(at) = patterns.iter().find_map(|pattern| text.find(pattern)) {
                let path: String = text[at..].chars().take_while(char::is_ascii_graphic).take(100).collect();
                return Err(format!(
                    "{name} holds a path of this machine: {path}. Look for `env!` with a folder in the code."
                ));
            }
        }
        Ok(())
    }
}

/// Returns the strings whose presence shows that the path `folder` has leaked.
///
/// A top-level folder such as `/app` also occurs inside relative paths (`src/app/model.rs`), so it is matched
/// only together with one of its subfolders.
fn patterns(folder: &Path) -> Vec<String> {
    if folder.parent().and_then(Path::parent).is_some() {
        return vec![folder.display().to_string()];
    }
    let inside = folder.read_dir().into_iter().flatten().flatten().map(|entry| entry.path());
    inside.filter(|path| path.is_dir()).map(|path| path.join("").display().to_string()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths() -> LocalPaths {
        LocalPaths::new(vec![("/u/a b/.cargo".into(), "cargo"), ("/u/a b".into(), "~"), ("/".into(), ".")])
    }

    fn remapped(encoded: Option<&str>, plain: Option<&str>) -> Command {
        let mut cargo = Command::new("cargo");
        paths().remap_after(&mut cargo, "unix", &[], encoded.map(str::to_owned), plain.map(str::to_owned));
        cargo
    }

    #[test]
    fn path_remapping_flags_are_appended_to_existing_rustflags() {
        let ours = "--remap-path-prefix=/u/a b=~|--remap-path-prefix=/u/a b/.cargo=cargo";
        let flags = |cargo: Command| {
            let (_, value) = cargo.get_envs().next().expect("a variable is set");
            value.expect("it has a value").to_string_lossy().replace(SEPARATOR, "|")
        };
        assert_eq!(flags(remapped(None, Some(" -C  lto "))), format!("-C|lto|{ours}"));
        assert_eq!(flags(remapped(Some("-L\x1fa b"), Some("-g"))), format!("-L|a b|{ours}"));
        assert_eq!(flags(remapped(None, Some(""))), ours);
    }

    #[test]
    fn path_remapping_flags_are_passed_as_cargo_config_when_rustflags_is_unset() {
        let cargo = remapped(None, None);
        assert_eq!(cargo.get_envs().count(), 0);
        let flags =
            r#".rustflags=["--remap-path-prefix=/u/a b=~","--remap-path-prefix=/u/a b/.cargo=cargo"]"#;
        assert!(shell::command_line(&cargo).ends_with(flags), "{cargo:?}");
    }

    #[test]
    fn release_fails_if_a_file_contains_an_absolute_path_of_the_build_machine() {
        let page = |content: &[u8]| Files([("a.wasm".to_owned(), content.to_vec())].into());
        let found = paths().check(&page(b"\xff\0overflow/u/a b/.cargo/x.rs\0"));
        assert!(found.is_err_and(|why| why.starts_with("a.wasm holds a path")));
        assert_eq!(paths().check(&page(b"\xff\0cargo/registry/x.rs")), Ok(()));
        let top_level = LocalPaths::new(vec![("/app".into(), ".")]);
        assert_eq!(top_level.check(&page(b"src/app/model.rs")), Ok(()));
    }
}
