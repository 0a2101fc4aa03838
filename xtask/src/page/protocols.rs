//! Lists the Lab's protocols for the download limits and the strings, without compiling the package that runs them.

#[path = "../../../src/course/protocols/catalogue.rs"]
#[expect(dead_code, reason = "only the page needs the tasks' IDs and goals separately")]
pub mod catalogue;

/// Returns the protocols' IDs, as in the address `#home/ID`, in the order of the gallery.
pub fn ids() -> impl Iterator<Item = &'static str> {
    catalogue::ENTRIES.split("\n[").skip(1).filter_map(|entry| Some(entry.split_once(']')?.0))
}
