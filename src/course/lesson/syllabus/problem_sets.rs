//! The built-in problem sets, one for each practice kind. They are lessons that only a teacher's course lists.

use lightcone_words::say;

use super::{Topic, extra};

const fn set(id: &'static str, term: &'static str) -> Topic {
    Topic { contents: Some("3"), ..extra(id, term).titled(term) }
}

/// Those of release 0.5.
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

static LATER: [Topic; 4] = [
    set("practice-broadcast", say!("term.practice-broadcast")),
    set("practice-holdback", say!("term.practice-holdback")),
    set("practice-history", say!("term.practice-history")),
    set("practice-raft-logs", say!("term.practice-raft-logs")),
];

/// All, in the order of the kinds.
pub fn all() -> impl Iterator<Item = &'static Topic> + Clone {
    ALL.iter().chain(&LATER)
}

/// An estimate of how long one problem takes.
pub(super) const MINUTES: usize = 4;

/// Whether this is the id of one.
pub fn has(id: &str) -> bool {
    all().any(|topic| topic.id == id)
}
