//! Describes the repository for `cargo xtask check`: its packages, their dependencies, and its tests.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::browser;
use crate::{TaskResult, shell};

/// A compilation target.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Platform {
    /// The host platform.
    Native,
    /// WebAssembly, for the web page.
    Wasm,
}

/// The repository's packages, dependency graph, tests and lessons.
#[derive(Default)]
pub struct Workspace {
    /// Maps each package name to its folder relative to the root. The root package's folder is the empty
    /// string.
    folders: BTreeMap<String, String>,
    /// Dependency edges, as (dependent, dependency, platform). The platform is `None` if the edge applies to
    /// both.
    edges: Vec<(String, String, Option<Platform>)>,
    /// The root package's test binaries, each with its top-level modules that contain tests.
    pub binaries: BTreeMap<String, BTreeSet<String>>,
    /// Names of the browser test files, without the `.test.mjs` suffix.
    pub browser: BTreeSet<String>,
    /// The IDs of all built-in lessons.
    pub lessons: BTreeSet<String>,
}

impl Workspace {
    /// Reads the layout of this repository.
    ///
    /// # Errors
    /// Fails if Cargo cannot read a manifest.
    pub fn read() -> TaskResult<Self> {
        let mut workspace = Self::from_metadata(&metadata()?);
        let root = shell::root();
        workspace.binaries = stems(&root.join("tests"), |path| path.join("main.rs").is_file())
            .into_iter()
            .map(|name| (name.clone(), stems(&root.join("tests").join(name), has_tests)))
            .collect();
        // Tests in `main.rs` have no module path to filter by.
        workspace.binaries.values_mut().for_each(|modules| modules.retain(|module| module != "main"));
        workspace.browser = browser::names()?.into_iter().collect();
        workspace.lessons = stems(&root.join("www/lessons"), |_| true);
        Ok(workspace)
    }

    /// Builds the package graph from the output of `cargo metadata --no-deps`.
    pub fn from_metadata(metadata: &Value) -> Self {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let root = text(&metadata["workspace_root"]);
        let mut workspace = Self::default();
        // `tests/units` has no sources of its own.
        let packages = metadata["packages"].as_array().into_iter().flatten();
        for package in packages.filter(|package| package["name"] != super::native::UNITS) {
            let manifest = text(&package["manifest_path"]);
            let folder = manifest.trim_prefix(&root).replace('\\', "/");
            let folder = folder.trim_start_matches('/').trim_end_matches("Cargo.toml");
            workspace.folders.insert(text(&package["name"]), folder.to_owned());
            for dependency in package["dependencies"].as_array().into_iter().flatten() {
                let platform = match text(&dependency["target"]).as_str() {
                    r#"cfg(target_arch = "wasm32")"# => Some(Platform::Wasm),
                    r#"cfg(not(target_arch = "wasm32"))"# => Some(Platform::Native),
                    _ => None,
                };
                workspace.edges.push((text(&package["name"]), text(&dependency["name"]), platform));
            }
        }
        workspace
    }

    /// Returns the names of all packages.
    pub fn packages(&self) -> impl Iterator<Item = &str> {
        self.folders.keys().map(String::as_str)
    }

    /// Returns the innermost package whose folder contains `file`.
    pub fn package_of(&self, file: &str) -> Option<&str> {
        let holders = self.folders.iter().filter(|(_, folder)| file.starts_with(*folder));
        holders.max_by_key(|(_, folder)| folder.len()).map(|(name, _)| name.as_str())
    }

    /// Returns `package` and all packages that transitively depend on it on `platform`.
    pub fn with_dependents<'a>(&'a self, package: &'a str, platform: Platform) -> BTreeSet<&'a str> {
        let (mut found, mut left) = (BTreeSet::new(), vec![package]);
        while let Some(next) = left.pop() {
            if found.insert(next) {
                let edges =
                    self.edges.iter().filter(|(_, to, on)| to == next && on.is_none_or(|on| on == platform));
                left.extend(edges.map(|(from, _, _)| from.as_str()));
            }
        }
        found
    }
}

fn metadata() -> TaskResult<Value> {
    let json = shell::output(shell::cargo().args(["metadata", "--no-deps", "--format-version=1"]))?;
    serde_json::from_str(&json).map_err(|why| format!("cannot read cargo's metadata: {why}"))
}

/// Returns the file stems of the entries in `folder` for which `keep` is true.
fn stems(folder: &Path, keep: impl Fn(&Path) -> bool) -> BTreeSet<String> {
    let paths =
        lightcone_pack::files::list_folder(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths.filter(|path| keep(path)).filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned())).collect()
}

/// Returns whether `path` is, or recursively contains, a Rust file that defines a test.
fn has_tests(path: &Path) -> bool {
    if path.is_dir() {
        return !stems(path, has_tests).is_empty();
    }
    path.extension().is_some_and(|it| it == "rs")
        && fs::read_to_string(path).is_ok_and(|it| it.contains("#[test]"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::native::{IN_UNITS, SLOW_UNITS, SWEEPS, UNITS};

    #[test]
    fn plain_cargo_test_runs_all_test_targets_except_the_sweeps_and_the_slow_units() {
        let metadata = metadata().expect("the manifests");
        let defaults = metadata["workspace_default_members"].as_array().expect("a list");
        for package in metadata["packages"].as_array().expect("a list") {
            let folder =
                Path::new(package["manifest_path"].as_str().expect("a path")).parent().expect("a folder");
            let name = package["name"].as_str().expect("a name");
            let is_elsewhere = name == "xtask" || IN_UNITS.contains(&name);
            let is_wanted = ["lightcone", UNITS].contains(&name) || (has_tests(folder) && !is_elsewhere);
            assert_eq!(defaults.contains(&package["id"]), is_wanted, "{}", package["name"]);
            for target in
                package["targets"].as_array().expect("a list").iter().filter(|it| it["kind"][0] == "test")
            {
                let name = target["name"].as_str().expect("a name");
                assert_eq!(target["test"], name != SWEEPS && !SLOW_UNITS.contains(&name), "{name}");
            }
        }
    }

    #[test]
    fn combined_test_package_has_the_same_targets_as_the_original_packages() {
        let metadata = metadata().expect("the manifests");
        let roots = |names: &[&str]| {
            let packages = metadata["packages"].as_array().expect("a list").iter();
            let packages = packages.filter(|package| names.iter().any(|name| package["name"] == *name));
            let targets = packages.flat_map(|package| package["targets"].as_array().expect("a list"));
            let root = |target: &Value| fs::canonicalize(target["src_path"].as_str().expect("a path"));
            BTreeSet::from_iter(targets.map(|target| root(target).expect("a file")))
        };
        assert_eq!(roots(&[UNITS]), roots(&IN_UNITS));
    }
}
