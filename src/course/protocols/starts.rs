//! The versions of a protocol's healthy start. A task names the version for which it was set, and keeps it.

use std::sync::Arc;

use super::headings::{self, Entry};
use super::{Protocol, load, parser};

const FORMER: &str = include_str!("former_starts.txt");

/// Returns the version of the healthy start with which the Lab opens the protocol `id`. The first is 1.
pub fn current_start(id: &str) -> u32 {
    version_after(FORMER, id)
}

/// Loads a built-in protocol with the given version of its healthy start.
///
/// # Errors
/// Fails like [`load`], or if the version is newer than this release.
pub fn load_start(id: &str, version: u32) -> Result<Arc<Protocol>, String> {
    load_start_from(FORMER, id, version)
}

/// Like [`load_start`], with `former` in place of `former_starts.txt`.
///
/// # Errors
/// Fails like [`load_start`].
pub fn load_start_from(former: &'static str, id: &str, version: u32) -> Result<Arc<Protocol>, String> {
    let current = load(id)?;
    if let Some(mut entry) = headings::entry(former, &format!("{id} {version}")) {
        if entry.value("property").is_empty() {
            inherit(&mut entry, id);
        }
        return parser::protocol(current.heading, &entry, None).map(Arc::new);
    }
    match version_after(former, id) {
        newest if newest == version => Ok(current),
        newest => Err(format!(
            "{id} has no version {version} in this release, whose newest is {newest}; check the number, or \
             upgrade Lightcone"
        )),
    }
}

/// Adds the keys that `former` lacks from the current entry of the protocol `id`, so that its tasks get today's
/// sentences. The scenarios belong to the current start.
fn inherit(former: &mut Entry, id: &str) {
    let Some(current) = headings::entry(headings::FILE, id) else { return };
    let own = former.lines.len();
    for line in current.lines.into_iter().take_while(|line| line.1 != "scenario") {
        if former.lines[..own].iter().all(|it| it.1 != line.1) {
            former.lines.push(line);
        }
    }
}

fn version_after(former: &str, id: &str) -> u32 {
    1 + former.matches(&format!("\n[{id} ")).count() as u32
}
