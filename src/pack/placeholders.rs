//! Placeholder files for lesson IDs that coincide with built-in routes.
//!
//! A teacher's `lessons/lab.md` overrides the route `#lab` even if it is unlisted, so the page has to request
//! that file. The placeholder prevents a 404 from a static host.

/// The names of built-in URL routes, such as `#lab`, that a teacher can override with a lesson of the same
/// ID.
const IDS: [&str; 5] = ["lab", "challenges", "play", "practice", "step"];

/// The contents of a placeholder lesson file, which exists only to prevent a 404. The web app treats a lesson
/// file that starts with `<` as missing.
pub const CONTENT: &str = "<!-- A placeholder. Replace it if your lesson has this name. -->\n";

/// Returns the paths of all placeholder files in a site.
pub fn paths() -> impl Iterator<Item = String> {
    IDS.into_iter().flat_map(|id| ["md", "md.txt"].map(|ending| format!("{}{id}.{ending}", crate::LESSONS)))
}
