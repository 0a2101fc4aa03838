//! Records which checks have passed for the current working tree, for `ci --resume`.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::page::files::Files;
use crate::shell;

/// A record of passed checks, tied to the state of the working tree when the record was opened. Outside a git
/// clone, no pass is recorded.
pub struct Passed {
    root: PathBuf,
    folder: PathBuf,
    tree: Option<String>,
}

impl Passed {
    /// Opens this repository's record of passed checks.
    pub fn open() -> Self {
        Self::of(shell::root(), shell::target_dir().join("passed"))
    }

    fn of(root: PathBuf, folder: PathBuf) -> Self {
        Self { tree: tree_hash(&root), root, folder }
    }

    /// Returns whether the last run of check `name` passed on an identical working tree, and its `output`
    /// folder is unchanged.
    pub fn has(&self, name: &str, output: Option<&Path>) -> bool {
        fs::read_to_string(self.folder.join(name)).is_ok_and(|kept| Some(kept) == self.stamp(output))
    }

    /// Records the result of a check. A pass counts only if the working tree has not changed in the meantime.
    pub fn record(&self, name: &str, output: Option<&Path>, has_passed: bool) {
        let stamp = self.stamp(output).filter(|_| has_passed && tree_hash(&self.root) == self.tree);
        let _only_costs_time = fs::create_dir_all(&self.folder)
            .and_then(|()| fs::write(self.folder.join(name), stamp.unwrap_or_default()));
    }

    fn stamp(&self, output: Option<&Path>) -> Option<String> {
        let output = output.map(Files::read).transpose().ok()?.unwrap_or_default();
        Some(format!("{} {}", self.tree.as_ref()?, output.hash()))
    }
}

/// Hashes the files that git does not ignore, the compiler version, and the environment variables that affect
/// tests.
fn tree_hash(root: &Path) -> Option<String> {
    let list = ["ls-files", "--cached", "--others", "--exclude-standard", "-z"];
    // The list is empty in a copy that an enclosing repository ignores.
    let names =
        shell::capture(shell::command("git").args(list).current_dir(root)).filter(|it| !it.is_empty())?;
    let read = |name: &str| Some((name.to_owned(), fs::read(root.join(name)).ok()?));
    let mut files = Files(names.split_terminator('\0').filter_map(read).collect());
    files.put("$rustc", shell::capture(shell::command("rustc").arg("--version"))?);
    for (name, value) in env::vars_os() {
        let name = name.to_string_lossy();
        if name.starts_with("LIGHTCONE_") || name == "UPDATE_EXPECT" {
            files.0.insert(format!("${name}"), value.into_encoded_bytes());
        }
    }
    Some(files.hash())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cached_check_result_is_invalidated_when_files_change() {
        let scratch = shell::Scratch::new("passed").unwrap();
        let (root, page) = (&scratch.0, scratch.0.join("target/page"));
        let write = |name: &str, text: &str| fs::write(root.join(name), text).unwrap();
        let open = || Passed::of(root.clone(), root.join("target/passed"));
        shell::output(shell::command("git").args(["init", "--quiet"]).current_dir(root)).unwrap();
        write(".gitignore", "target");
        write("a.rs", "one");
        let first = open();
        first.record("format", None, true);
        assert!(open().has("format", None) && !open().has("clippy", None));

        write("a.rs", "two");
        assert!(!open().has("format", None));
        first.record("clippy", None, true);
        assert!(!open().has("clippy", None) && !first.has("clippy", None), "edited during the run");

        write("a.rs", "one");
        assert!(open().has("format", None));
        first.record("format", None, false);
        assert!(!open().has("format", None));

        fs::create_dir(&page).unwrap();
        write("target/page/index.html", "release");
        first.record("page", Some(&page), true);
        assert!(open().has("page", Some(&page)));
        write("target/page/index.html", "development");
        assert!(!open().has("page", Some(&page)));
    }
}
