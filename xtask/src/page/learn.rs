//! Generates the static pages under `learn/`: one for each built-in lesson, challenge, problem type and main
//! puzzle, with a PNG for link previews, and an index.
//!
//! `learn/main.mjs` generates them in Node by running the site's own WebAssembly modules, so nothing extra is
//! compiled.

use std::path::Path;

use lightcone_pack::kit::{self, Kit};
use lightcone_pack::previews::{self, FOLDER};

use super::BuildMode;
use super::files::Files;
use crate::shell::Scratch;
use crate::tools::node;
use crate::{TaskResult, say, shell};

/// Name prefix of the functions that `src/web/session/exports/learn.rs` exports only for generating the
/// static pages.
pub const EXPORTS: &str = "learn_";

/// Generates the `learn/` pages from a site whose main module still has the [`EXPORTS`]. Without Node, prints
/// a warning and returns no files.
///
/// # Errors
/// Fails if the tools are missing and `form` requires them, or if a lesson contains an error.
pub fn pages(site: &Files, form: BuildMode) -> TaskResult<Files> {
    pages_by("node", site, form, say::warning)
}

fn pages_by(node: &str, site: &Files, form: BuildMode, warn: impl FnOnce(&str)) -> TaskResult<Files> {
    if !node::is_recent(node) || node::script("@resvg/resvg-js/index.js").is_none() {
        let why = "they need Node 26 or newer, and the npm packages that `cargo xtask build` installs";
        if form.needs_tools() {
            return Err(format!("cannot make the pages below {FOLDER}: {why}."));
        }
        warn(&format!(
            "no pages below {FOLDER}: the page works, but links to it have no preview image; {why}."
        ));
        return Ok(Files::default());
    }
    let scratch = Scratch::new("learn")?;
    let [from, to] = ["site", "pages"].map(|name| scratch.0.join(name));
    site.write(&from)?;
    shell::run(shell::command(node).arg("xtask/src/page/learn/main.mjs").arg(from).arg(&to))?;
    Files::read(&to)
}

/// Adds the `learn/` pages to a development build, so that they can be tested without a release build.
///
/// # Errors
/// Fails like [`pages`], or if `folder` does not contain a development build.
pub fn add_to(folder: &Path) -> TaskResult {
    let mut site = Files::read(folder)?;
    let mut kit = Kit::read(&site)?;
    let pages = pages(&site, BuildMode::Optimised)?;
    kit.files.retain(|name| !name.starts_with(FOLDER));
    kit.files.extend(pages.0.keys().cloned());
    site.0.extend(pages.0);
    site.put(kit::FILE, kit.write());
    previews::update(&mut site, None)?;
    site.write(folder)
}

/// Removes the wrapper functions for the [`EXPORTS`] from wasm-bindgen's JavaScript glue.
pub fn without_exports(script: &str) -> String {
    let (start, mut depth) = (format!("export function {EXPORTS}"), 0);
    // The script is not indented, so count braces to find the end of a function.
    let is_kept = |line: &&str| {
        let is_cut = depth > 0 || line.starts_with(&start);
        if is_cut {
            depth = (depth + line.matches('{').count()).saturating_sub(line.matches('}').count());
        }
        !is_cut
    };
    script.split_inclusive('\n').filter(is_kept).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_nodejs_is_an_error_in_optimised_builds_and_a_warning_in_release_builds() {
        let (node, site, mut said) = ("node-that-is-not-installed", Files::default(), String::new());
        let pages = pages_by(node, &site, BuildMode::Release, |warning| said = warning.to_owned());
        assert!(pages.unwrap().0.is_empty() && said.contains("need Node"), "{said}");
        assert!(pages_by(node, &site, BuildMode::Optimised, |_| ()).unwrap_err().contains("need Node"));
    }

    #[test]
    fn exports_used_only_to_generate_static_pages_are_removed_from_the_script() {
        let [own, other] = ["learn_ids", "main"]
            .map(|name| format!("export function {name}() {{\ntry {{\n}} catch {{\n}}\n}}\n"));
        assert_eq!(
            without_exports(&[&own, &other, &own, &own, &other].map(String::as_str).concat()),
            other.repeat(2)
        );
    }
}
