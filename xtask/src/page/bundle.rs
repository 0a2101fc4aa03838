//! Bundles the scripts that use npm libraries: the code editor and the course search. Each bundle starts with
//! the libraries' licences.
//!
//! Packages and bundles are cached in the target folder, and rebuilt only when the lock file or a source
//! changes.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::Path;
use std::process::Command;

use super::BuildMode;
use super::files::Files;
use crate::tools::node;
use crate::{TaskResult, say, shell};

/// A JavaScript project in `www`, with a `main.js` and a lock file, that is bundled into one script.
pub struct Bundle {
    /// The name of the bundle's source folder in `www`, and of its build folder in Cargo's target folder.
    name: &'static str,
    /// The warning to print if the bundle cannot be built, which says what the page will lack.
    missing_warning: &'static str,
    /// The fallback script to use when building without Node.
    fallback: &'static str,
}

/// The code editor bundle. Its fallback defines no custom element, so the page keeps a plain `textarea`.
pub const EDITOR: Bundle = Bundle {
    name: "editor",
    missing_warning: "no code editor: the page works, but has a plain text field in its place.",
    fallback: "// This page was built without its code editor.\n",
};

/// The JavaScript bundle for searching the course. If it cannot be built, a stub replaces it, and the page
/// reports that search is unavailable.
pub const SEARCH: Bundle = Bundle {
    name: "search",
    missing_warning: "no search: the page works, but its course cannot be searched.",
    fallback: "// This page was built without its search.\n",
};

/// All JavaScript bundles of the page.
pub const ALL: [Bundle; 2] = [EDITOR, SEARCH];

/// Path of esbuild, relative to a bundle's build folder.
const ESBUILD: &str = "node_modules/esbuild/bin/esbuild";

/// Returns a command that runs the editor bundle's copy of esbuild, if [`Bundle::script`] has installed it
/// and Node is available.
pub fn esbuild() -> Option<Command> {
    let script = shell::target_dir().join(EDITOR.name).join(ESBUILD);
    let mut command = shell::command("node");
    command.arg(&script);
    (script.is_file() && node::is_recent("node")).then_some(command)
}

impl Bundle {
    /// Returns the bundle's file name in the built site.
    pub fn file(&self) -> String {
        format!("{}.js", self.name)
    }

    /// Builds the bundle. If its tools are unavailable, prints a warning and returns the fallback script.
    ///
    /// # Errors
    /// Fails if bundling fails, or if the tools are unavailable and `form` requires them.
    pub fn script(&self, form: BuildMode) -> TaskResult<String> {
        self.script_by("node", form, &shell::target_dir().join(self.name), say::warning)
    }

    /// Copies the bundle's sources to its folder under `target` and installs its npm packages there.
    ///
    /// # Errors
    /// Fails if a file cannot be read or written, or npm fails.
    pub fn install(&self, target: &Path) -> TaskResult {
        let folder = target.join(self.name);
        let _lock = lock(&folder)?;
        self.sources()?.write(&folder)?;
        node::packages(&folder)
    }

    fn script_by(
        &self,
        node: &str,
        form: BuildMode,
        folder: &Path,
        warn: impl FnOnce(&str),
    ) -> TaskResult<String> {
        let sources = self.sources()?;
        let (stamp, bundle) = (folder.join("bundle.hash"), folder.join("bundle.js"));
        let _lock = lock(folder)?;
        if fs::read_to_string(&stamp).is_ok_and(|made| made == sources.hash())
            && let Ok(script) = fs::read_to_string(&bundle)
        {
            return Ok(script);
        }
        let installed = match node::is_recent(node) {
            true => sources.write(folder).and_then(|()| node::packages(folder)),
            false => Err(node::ADVICE.to_owned()),
        };
        match installed {
            Ok(()) => {}
            Err(why) if form.needs_tools() => return Err(why),
            Err(why) => {
                warn(&format!("{} {why}", self.missing_warning));
                return Ok(self.fallback.to_owned());
            }
        }
        let mut esbuild = shell::command(node);
        esbuild.current_dir(folder).args([ESBUILD, "main.js", "--bundle", "--minify"]);
        esbuild.args(["--format=iife", "--target=es2022", "--log-level=warning"]);
        let script = notices(folder, &sources.text("package-lock.json")?)? + &shell::output(&mut esbuild)?;
        fs::write(&bundle, &script)
            .and_then(|()| fs::write(&stamp, sources.hash()))
            .map_err(|why| format!("cannot write into {}: {why}", folder.display()))?;
        Ok(script)
    }

    /// Reads the files in the bundle's source folder under `www`, without subfolders.
    fn sources(&self) -> TaskResult<Files> {
        let failed = |why| format!("cannot read www/{}: {why}", self.name);
        let mut files = Files::default();
        for entry in lightcone_pack::files::list_folder(shell::root().join("www").join(self.name))
            .map_err(failed)?
            .flatten()
        {
            if entry.path().is_file() {
                files.0.insert(
                    entry.file_name().to_string_lossy().into(),
                    fs::read(entry.path()).map_err(failed)?,
                );
            }
        }
        Ok(files)
    }
}

/// Takes an exclusive lock on a build folder, waiting if necessary. Dropping the returned file releases the
/// lock.
fn lock(folder: &Path) -> TaskResult<File> {
    fs::create_dir_all(folder)
        .and_then(|()| File::create(folder.join("build.lock")))
        .and_then(|file| file.lock().map(|()| file))
        .map_err(|why| format!("cannot use {}: {why}", folder.display()))
}

/// Returns a JavaScript comment with the licences of all non-dev npm packages, grouping packages with
/// identical licence text.
fn notices(folder: &Path, lock: &str) -> TaskResult<String> {
    let lock: serde_json::Value = serde_json::from_str(lock)
        .map_err(|why| format!("package-lock.json in {} is no JSON: {why}", folder.display()))?;
    let mut by_text = BTreeMap::<String, Vec<&str>>::new();
    for (path, package) in lock["packages"].as_object().into_iter().flatten() {
        let Some((_, name)) = path.rsplit_once("node_modules/").filter(|_| package["dev"] != true) else {
            continue;
        };
        let read = |file: &&str| fs::read_to_string(folder.join(path).join(file)).ok();
        let text = ["LICENSE", "LICENSE.txt", "license"].iter().find_map(read);
        let text = text.ok_or_else(|| format!("cannot read the licence of the package {name}"))?;
        by_text.entry(text.trim().replace('\r', "").replace("*/", "* /")).or_default().push(name);
    }
    let notices =
        Vec::from_iter(by_text.iter().map(|(text, names)| format!("{}:\n\n{text}", names.join(", "))));
    Ok(format!("/*! This script contains the following packages.\n\n{}\n*/\n", notices.join("\n\n")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::Scratch;

    const NO_NODE: &str = "node-that-is-not-installed";

    #[test]
    fn missing_nodejs_is_an_error_in_optimised_builds_and_a_warning_otherwise() {
        let folder = Scratch::new("editor-plain").unwrap();
        for form in [BuildMode::Development, BuildMode::Release] {
            let mut said = String::new();
            let script = EDITOR.script_by(NO_NODE, form, &folder.0, |warning| said = warning.to_owned());
            assert_eq!(script.as_deref(), Ok(EDITOR.fallback));
            assert!(said.contains("plain text field") && said.contains("Node 26"), "{said}");
        }
        assert!(
            EDITOR
                .script_by(NO_NODE, BuildMode::Optimised, &folder.0, |_| ())
                .unwrap_err()
                .contains("Node 26")
        );
    }

    #[test]
    fn a_bundle_is_reused_only_for_the_same_sources() {
        let folder = Scratch::new("editor-kept").unwrap();
        let script = |hash: String| {
            fs::write(folder.0.join("bundle.js"), "kept()").unwrap();
            fs::write(folder.0.join("bundle.hash"), hash).unwrap();
            EDITOR.script_by(NO_NODE, BuildMode::Development, &folder.0, |_| ()).unwrap()
        };
        let mut sources = EDITOR.sources().unwrap();
        assert_eq!(script(sources.hash()), "kept()");
        sources.put("package-lock.json", "{}".to_owned());
        assert_eq!(script(sources.hash()), EDITOR.fallback);
    }

    #[test]
    fn bundling_fails_if_a_package_has_no_licence_file() {
        let folder = Scratch::new("editor-notices").unwrap();
        let lock = r#"{"packages": {"": {}, "node_modules/a": {}, "node_modules/@b/c": {}, "node_modules/tool": {"dev": true}}}"#;
        let mut files = Files::default();
        files.put("node_modules/a/LICENSE", "Free */\r\n".to_owned());
        files.write(&folder.0).unwrap();
        assert!(notices(&folder.0, lock).unwrap_err().contains("package @b/c"));
        files.put("node_modules/@b/c/LICENSE", "Free */".to_owned());
        files.write(&folder.0).unwrap();
        assert!(notices(&folder.0, lock).unwrap().ends_with("\n\n@b/c, a:\n\nFree * /\n*/\n"));
    }
}
