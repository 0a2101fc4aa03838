//! The levels of consistency: who stands in the order that a level asks for, and which pairs must not be swapped.
//!
//! | level | how many orders | who stands in it | which pairs keep their order |
//! |---|---|---|---|
//! | linearizable | one for all | all operations | one had ended before the other began |
//! | sequential | one for all | all operations | two of one client |
//! | causal | one for each client | its reads, and all writes | whatever is a cause of the other |
//! | writes follow reads | one for each client | the same | its reads; and a write before what its reader wrote next |
//! | monotonic writes | one for each client | the same | its reads; and the writes of each client |
//! | monotonic reads | one for each client | the same | its reads |
//! | read your writes | one for each client | the same | its own write before its own later read |
//! | strictly serializable | one for all | all transactions, each as one | one had ended before the other began |
//! | serializable | one for all | all transactions, each as one | none |
//! | snapshot isolation | one for all | the start and the commit of each transaction | start before commit; two writers of a key do not overlap |
//! | read committed | one for all | each read, and the commit of each transaction | a read before the commit of its transaction |
//!
//! At every level an operation without an answer stands before nothing that its client does later. Linearizable is checked
//! key by key, and the isolation levels by parts that share no key. The others need the whole history, since a client's
//! order connects the keys.
//!
//! Sources: M. Herlihy and J. Wing, "Linearizability" (1990), also for the keys; L. Lamport, "How to Make a Multiprocessor
//! Computer That Correctly Executes Multiprocess Programs" (1979); M. Ahamad and others, "Causal memory" (1995); D. Terry
//! and others, "Session Guarantees for Weakly Consistent Replicated Data" (1994); C. Papadimitriou, "The Serializability of
//! Concurrent Database Updates" (1979).

use lightcone_words::say;

use super::Value;

/// What a store can promise, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Every operation takes effect at one moment between its call and its answer.
    Linearizable,
    /// There is one order for all, in which each client's operations stand as it called them.
    Sequential,
    /// Nobody sees an effect before its cause.
    Causal,
    /// What a client writes after a read comes after what it had read, for everybody.
    WritesFollowReads,
    /// The writes of a client come in its order, for everybody.
    MonotonicWrites,
    /// A client that has read something never reads what is older.
    MonotonicReads,
    /// A client reads what it wrote, or something newer.
    ReadYourWrites,
    /// Transactions take effect one after the other, each between its call and its answer.
    StrictlySerializable,
    /// Transactions take effect one after the other, in any order.
    Serializable,
    /// A transaction reads from one snapshot, and no other writes one of its keys between that snapshot and its commit.
    SnapshotIsolation,
    /// A transaction reads only what was committed before its own commit, and its own writes.
    ReadCommitted,
}

impl Level {
    /// What can be promised of single operations.
    pub const OPERATIONS: [Self; 7] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::WritesFollowReads,
        Self::MonotonicWrites,
        Self::MonotonicReads,
        Self::ReadYourWrites,
    ];

    /// The two levels at which transactions take effect one after the other.
    pub const TRANSACTIONS: [Self; 2] = [Self::StrictlySerializable, Self::Serializable];

    /// What can be promised of transactions.
    pub const ISOLATION: [Self; 4] =
        [Self::StrictlySerializable, Self::Serializable, Self::SnapshotIsolation, Self::ReadCommitted];

    /// The level of this id.
    pub fn named(id: &str) -> Option<Self> {
        Self::OPERATIONS.into_iter().chain(Self::ISOLATION).find(|level| level.id() == id)
    }

    /// The name in exported verdicts and in links.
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

    /// The field's name for it.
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

    /// What it promises, in a sentence.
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

    /// Whether a history that keeps this level keeps the other one too.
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

/// An order that proves that a level is kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Whose order it is; `None` if it is one for all.
    pub client: Option<u16>,
    /// The places of the operations in it. Writes that nobody needs to have happened are left out where they had no answer.
    pub order: Vec<usize>,
}

/// Why a level could not be judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The search came to its limit.
    Limit,
    /// Somebody read this value, and it was written more than once: nobody can tell which write was read.
    Twice(Value),
    /// Reads go back already, and what contradicts itself has no two writes of a client, nor a write after a read.
    OnlyReads,
}

/// Whether a history keeps a level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It does, and these orders show it.
    Kept(Vec<Line>),
    /// No order is right. [`History::least`](super::History::least) gives the least operations that forbid it.
    Broken,
    /// It was not decided.
    Undecided(Doubt),
}

impl Verdict {
    /// Whether the level is kept for certain.
    pub const fn is_kept(&self) -> bool {
        matches!(self, Self::Kept(_))
    }

    /// Whether the level is broken for certain.
    pub const fn is_broken(&self) -> bool {
        matches!(self, Self::Broken)
    }
}
