//! The built-in problem sets, one for each practice kind. They are lessons that only a teacher's course lists.

use lightcone_words::say;

use super::{Topic, extra};

const fn set(id: &'static str, term: &'static str) -> Topic {
    Topic { contents: Some("3"), ..extra(id, term).titled(term) }
}

/// In the order of the kinds.
pub static ALL: [Topic; 8] = [
    set("practice-lamport", say!("term.practice-lamport")),
    set("practice-vector", say!("term.practice-vector")),
    set("practice-relation", say!("term.practice-relation")),
    set("practice-arrows", say!("term.practice-arrows")),
    set("practice-cut", say!("term.practice-cut")),
    set("practice-snapshot", say!("term.practice-snapshot")),
    set("practice-delivery", say!("term.practice-delivery")),
    set("practice-construct", say!("term.practice-construct")),
];

/// An estimate of how long one problem takes.
pub(super) const MINUTES: usize = 4;

/// Whether this is the id of one.
pub fn has(id: &str) -> bool {
    ALL.iter().any(|topic| topic.id == id)
}
