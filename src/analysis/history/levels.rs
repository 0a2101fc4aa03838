//! Consistency levels, each defined by what its orderings contain and which pairs must stay in order.
//!
//! | Level | Orderings | Contents | Required order |
//! |---|---|---|---|
//! | Linearizable | One | All operations | Real time: one ended before the other began |
//! | Sequential | One | All operations | Each client's program order |
//! | Causal | Per client | Its reads, all writes | Causes before effects |
//! | Writes follow reads | Per client | As above | Its reads; a write before its reader's later writes |
//! | Monotonic writes | Per client | As above | Its reads; each client's writes |
//! | Monotonic reads | Per client | As above | Its reads |
//! | Read your writes | Per client | As above | Its writes before its later reads |
//! | Strictly serializable | One | Whole transactions | Real time |
//! | Serializable | One | Whole transactions | None |
//! | Snapshot isolation | One | Starts and commits | Start before commit; writers of a key do not overlap |
//! | Read committed | One | Reads and commits | A read before its transaction's commit |
//!
//! At every level, an operation without a reply need not precede its client's later operations.
//! Linearizability is checked key by key, and the isolation levels by groups of transactions that share no
//! key. The other levels need the whole history, because a client's program order connects the keys.
//!
//! Sources: M. Herlihy and J. Wing, "Linearizability" (1990), also for checking by key; L. Lamport, "How to
//! Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs" (1979); M. Ahamad and
//! others, "Causal memory" (1995); D. Terry and others, "Session Guarantees for Weakly Consistent Replicated
//! Data" (1994); C. Papadimitriou, "The Serializability of Concurrent Database Updates" (1979).

use lightcone_words::say;

use super::Value;

/// A consistency or isolation level that a store can guarantee. Within each family, the strongest comes
/// first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Every operation takes effect at a single instant between its call and its reply.
    Linearizable,
    /// All clients observe one total order, which respects each client's program order.
    Sequential,
    /// No client observes an effect before its cause.
    Causal,
    /// All clients observe a client's write after the writes that this client had read before.
    WritesFollowReads,
    /// All clients observe each client's writes in the order in which they were issued.
    MonotonicWrites,
    /// Once a client has read a value, it never reads an older one.
    MonotonicReads,
    /// A client's read returns its own latest write, or something newer.
    ReadYourWrites,
    /// Transactions take effect one at a time, each between its call and its reply.
    StrictlySerializable,
    /// Transactions take effect one at a time, in any order.
    Serializable,
    /// A transaction reads from one snapshot, and no other transaction writes a key that it writes between
    /// that snapshot and its commit.
    SnapshotIsolation,
    /// A transaction reads only its own writes and values committed before its own commit.
    ReadCommitted,
}

impl Level {
    /// The consistency levels that apply to individual operations.
    pub const OPERATIONS: [Self; 7] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::WritesFollowReads,
        Self::MonotonicWrites,
        Self::MonotonicReads,
        Self::ReadYourWrites,
    ];

    /// The two serializable levels, at which transactions take effect one at a time.
    pub const TRANSACTIONS: [Self; 2] = [Self::StrictlySerializable, Self::Serializable];

    /// The isolation levels that apply to transactions.
    pub const ISOLATION: [Self; 4] =
        [Self::StrictlySerializable, Self::Serializable, Self::SnapshotIsolation, Self::ReadCommitted];

    /// Returns the level with the given ID, if any.
    pub fn named(id: &str) -> Option<Self> {
        Self::OPERATIONS.into_iter().chain(Self::ISOLATION).find(|level| level.id() == id)
    }

    /// Returns the level's name in exported verdicts and links.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
            Self::WritesFollowReads => "writes-follow-reads",
            Self::MonotonicWrites => "monotonic-writes",
            Self::MonotonicReads => "monotonic-reads",
            Self::ReadYourWrites => "read-your-writes",
            Self::StrictlySerializable => "strictly-serializable",
            Self::Serializable => "serializable",
            Self::SnapshotIsolation => "snapshot-isolation",
            Self::ReadCommitted => "read-committed",
        }
    }

    /// Returns the level's standard name, for display.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Linearizable => say!("level.linearizable"),
            Self::Sequential => say!("level.sequential"),
            Self::Causal => say!("level.causal"),
            Self::WritesFollowReads => say!("level.writes-follow-reads"),
            Self::MonotonicWrites => say!("level.monotonic-writes"),
            Self::MonotonicReads => say!("level.monotonic-reads"),
            Self::ReadYourWrites => say!("level.read-your-writes"),
            Self::StrictlySerializable => say!("level.strictly-serializable"),
            Self::Serializable => say!("level.serializable"),
            Self::SnapshotIsolation => say!("level.snapshot-isolation"),
            Self::ReadCommitted => say!("level.read-committed"),
        }
    }

    /// Returns a one-sentence description of the level's guarantee.
    pub const fn promise(self) -> &'static str {
        match self {
            Self::Linearizable => say!("level.linearizable.says"),
            Self::Sequential => say!("level.sequential.says"),
            Self::Causal => say!("level.causal.says"),
            Self::WritesFollowReads => say!("level.writes-follow-reads.says"),
            Self::MonotonicWrites => say!("level.monotonic-writes.says"),
            Self::MonotonicReads => say!("level.monotonic-reads.says"),
            Self::ReadYourWrites => say!("level.read-your-writes.says"),
            Self::StrictlySerializable => say!("level.strictly-serializable.says"),
            Self::Serializable => say!("level.serializable.says"),
            Self::SnapshotIsolation => say!("level.snapshot-isolation.says"),
            Self::ReadCommitted => say!("level.read-committed.says"),
        }
    }

    /// Returns whether every history that satisfies this level also satisfies `other`.
    pub const fn implies(self, other: Self) -> bool {
        match self {
            Self::Linearizable | Self::Sequential | Self::Causal => {
                self as u8 <= other as u8 && other as u8 <= Self::ReadYourWrites as u8
            }
            Self::StrictlySerializable | Self::Serializable | Self::SnapshotIsolation => {
                self as u8 <= other as u8
            }
            _ => self as u8 == other as u8,
        }
    }
}

/// An ordering of operations which proves that a consistency level is satisfied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The client whose view this ordering is, or `None` if all clients share it.
    pub client: Option<u16>,
    /// The operation indices, in order. Unanswered writes are omitted unless they must have taken effect.
    pub order: Vec<usize>,
}

/// The reason why a consistency level could not be decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The search reached its work limit.
    Limit,
    /// This value was read, but was written more than once, so the read's source is ambiguous.
    Twice(Value),
    /// The only evidence against a write-order guarantee is a violation of monotonic reads. The
    /// counterexample says nothing about write order, because each of its writes is the client's first
    /// operation in it.
    OnlyReads,
}

/// The result of checking a history against a consistency level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The level is satisfied, as these orderings prove.
    Kept(Vec<Line>),
    /// The level is violated: no valid ordering exists. [`History::least`](super::History::least) returns a
    /// small counterexample.
    Broken,
    /// The check was inconclusive, for the given reason.
    Undecided(Doubt),
}

impl Verdict {
    /// Returns whether the level is proven to be satisfied.
    pub const fn is_kept(&self) -> bool {
        matches!(self, Self::Kept(_))
    }

    /// Returns whether the level is proven to be violated.
    pub const fn is_broken(&self) -> bool {
        matches!(self, Self::Broken)
    }
}
