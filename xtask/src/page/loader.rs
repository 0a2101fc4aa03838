//! Lists the files that each screen loads, for the manifest of `www/loader.js` and for the download size
//! limits.

use std::collections::BTreeMap;

use adler2::adler32_slice;
use serde_json::json;

use super::files::Files;
use super::module::Program;
use super::split::{LESSONS, is_needed_by};
use super::texts;
use crate::TaskResult;

/// Names of the code splitting points defined in `src/web/kit/split.rs`.
const POINTS: [&str; 8] = ["play", "draw", "step", "lab", "panels", "language", LESSONS, "extras"];

/// Returns the WebAssembly chunk files that a split point needs. A development build has none.
pub fn chunks(files: &Files, point: &str) -> Vec<String> {
    files.0.keys().filter(|name| is_needed_by(point, name)).cloned().collect()
}

/// Returns the lesson files that the page fetches for a route whose first segment is `name`. It requests
/// `lessons/NAME.md` even if `name` is a screen, because a teacher's lesson may have the same name.
fn texts(files: &Files, name: &str) -> Vec<String> {
    let is_needed = |file: &&String| {
        file.starts_with(&format!("lessons/{name}.md"))
            || name == "step" && file.starts_with("lessons/puzzles-")
    };
    files.0.keys().filter(is_needed).cloned().collect()
}

/// Builds the page's inline start-up script from `www/loader.js`, its manifest, and `www/start.js`.
///
/// # Errors
/// Fails if a source file cannot be read.
pub fn script(files: &Files, main: &Program, judge: &Program, is_release: bool) -> TaskResult<String> {
    let modules = files.0.iter().filter(|(name, _)| {
        [&main.wasm, &judge.wasm].contains(name) || POINTS.iter().any(|point| is_needed_by(point, name))
    });
    let lessons = files.0.keys().filter_map(|name| name.strip_circumfix("lessons/", ".md"));
    // The development build's main module is so large that checking it would slow down every reload.
    let checked = modules.clone().filter(|(name, _)| is_release || **name != main.wasm);
    let manifest = json!({
        "main": main.wasm,
        "judge": judge.wasm,
        "chunks": BTreeMap::from(POINTS.map(|point| (point, chunks(files, point)))),
        "sizes": BTreeMap::from_iter(modules.map(|(name, content)| (name, content.len()))),
        "checksums": BTreeMap::from_iter(checked.map(|(name, content)| (name, adler32_slice(content)))),
        "texts": BTreeMap::from(["play", "step"].map(|name| (name, texts(files, name)))),
        "lessons": Vec::from_iter(lessons),
    });
    let loader = texts::source("loader.js")?.replace("$MANIFEST", &manifest.to_string());
    Ok(loader + &texts::source("start.js")?.replace("$SCRIPT", &main.script))
}

/// Returns the files that the route `address` loads before it becomes interactive, excluding those that every
/// route loads.
pub fn files_of(files: &Files, address: &str, judge: &Program) -> Vec<String> {
    let name = address.trim_start_matches('#');
    let point = match name {
        "play" | "draw" | "step" => name,
        "home/algorithm" => "language",
        _ if name.starts_with("home/") => "lab",
        _ => LESSONS,
    };
    let mut all = [chunks(files, point), texts(files, name)].concat();
    if point == "step" {
        all.extend(["judge.js", &judge.script, &judge.wasm].map(str::to_owned));
    }
    all
}
