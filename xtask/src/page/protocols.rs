//! Lists the Lab's protocols for the loader, the download limits and the strings, without compiling the package that runs them.

#[path = "../../../src/course/protocols/catalogue.rs"]
#[expect(dead_code, reason = "only the page needs the tasks' IDs and goals separately")]
pub mod catalogue;

/// One of the Lab's protocols.
pub struct Protocol {
    /// The ID, as in the address `#home/ID`.
    pub id: &'static str,
    /// Whether it runs a program in the interpreter, which is a separate download.
    pub is_interpreted: bool,
}

/// Returns the protocols in the order of the gallery.
pub fn all() -> Vec<Protocol> {
    let read = |entry: &'static str| {
        Some(Protocol { id: entry.split_once(']')?.0, is_interpreted: entry.contains("\nprogram:") })
    };
    catalogue::ENTRIES.split("\n[").skip(1).filter_map(read).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_protocols_with_a_program_are_interpreted() {
        let is_interpreted = |id| all().iter().find(|it| it.id == id).map(|it| it.is_interpreted);
        assert_eq!(["request-retry", "paxos", "raft"].map(is_interpreted), [false, true, false].map(Some));
    }
}
