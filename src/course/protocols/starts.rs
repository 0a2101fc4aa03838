//! The versions of a protocol's healthy start. A task names the version for which it was set, and keeps it.

use std::sync::Arc;

use super::{Protocol, headings, load, parser};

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
    if let Some(entry) = headings::entry(former, &format!("{id} {version}")) {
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

fn version_after(former: &str, id: &str) -> u32 {
    1 + former.matches(&format!("\n[{id} ")).count() as u32
}
