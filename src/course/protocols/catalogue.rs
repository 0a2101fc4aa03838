//! The list of the Lab's protocols. Each is a folder in `catalogue`.
//!
//! `xtask` includes this file, so it must use only the standard library.

macro_rules! catalogue {
    ($($id:literal,)*) => {
        /// The text of every `protocol.txt`, each after a line break.
        pub const ENTRIES: &str = concat!($("\n", include_str!(concat!("catalogue/", $id, "/protocol.txt"))),*);

        /// Each protocol's ID and the text of its `rules.txt`.
        pub const RULES: [(&str, &str); [$($id),*].len()] =
            [$(($id, include_str!(concat!("catalogue/", $id, "/rules.txt")))),*];
    };
}

// In the gallery's order.
catalogue! {
    "request-retry",
    "failover",
    "ntp",
    "causal-broadcast",
    "gossip",
    "snapshot",
    "lease",
    "quorum-store",
    "crdt",
    "two-phase-commit",
    "paxos",
    "raft",
}
