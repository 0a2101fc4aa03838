//! What each screen loads: the manifest of `www/loader.js`, and the lists that the limits on weight count.

use std::collections::BTreeMap;

use serde_json::json;

use super::files::Files;
use super::module::Program;
use super::split::{SESSION, is_needed_by};
use super::texts;
use crate::Done;

/// The split points of `src/web/kit/split.rs`.
const POINTS: [&str; 4] = ["play", "draw", "step", SESSION];

/// The chunks that a split point needs. A development page has none.
pub fn chunks(files: &Files, point: &str) -> Vec<String> {
    files.0.keys().filter(|name| is_needed_by(point, name)).cloned().collect()
}

/// The texts that an address needs, by its first part. A teacher's lesson may have a screen's name, so the page looks for one.
fn texts(files: &Files, name: &str) -> Vec<String> {
    let is_needed = |file: &&String| {
        file.starts_with(&format!("lessons/{name}.md"))
            || name == "step" && file.starts_with("lessons/puzzles-")
    };
    files.0.keys().filter(is_needed).cloned().collect()
}

/// The script that stands in the page: `www/loader.js` with its manifest, and `www/start.js`.
///
/// # Errors
/// When a source cannot be read.
pub fn script(files: &Files, main: &Program, judge: &Program) -> Done<String> {
    let modules = files.0.iter().filter(|(name, _)| {
        [&main.wasm, &judge.wasm].contains(name) || POINTS.iter().any(|point| is_needed_by(point, name))
    });
    let lessons = files.0.keys().filter_map(|name| name.strip_prefix("lessons/")?.strip_suffix(".md"));
    let manifest = json!({
        "main": main.wasm,
        "judge": judge.wasm,
        "chunks": BTreeMap::from(POINTS.map(|point| (point, chunks(files, point)))),
        "sizes": BTreeMap::from_iter(modules.map(|(name, content)| (name, content.len()))),
        "texts": BTreeMap::from(["play", "step"].map(|name| (name, texts(files, name)))),
        "lessons": Vec::from_iter(lessons),
    });
    let loader = texts::source("loader.js")?.replace("$MANIFEST", &manifest.to_string());
    Ok(loader + &texts::source("start.js")?.replace("$SCRIPT", &main.script))
}

/// The files that an address of `weight.rs` loads before its first click works, beside those that every visitor loads.
pub fn files_of(files: &Files, address: &str, judge: &Program) -> Vec<String> {
    let name = address.trim_start_matches('#');
    let point = POINTS.into_iter().find(|point| *point == name).unwrap_or(SESSION);
    let of_judge = ["judge.js", &judge.script, &judge.wasm].map(str::to_owned);
    [chunks(files, point), texts(files, name), if point == "step" { of_judge.into() } else { Vec::new() }]
        .concat()
}
