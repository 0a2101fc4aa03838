//! A lock that is lent for a while, stations that borrow it, and the record that only its holder may change.
//!
//! # What it does
//! The lock lends itself to one station after the other, each time under a new number, the token. A station that is told to
//! correct the record looks whether it holds the lease, reads the record, works for a second, and writes what it read plus its
//! correction. It may look at its lease once more before it writes. The record takes whatever comes, or goes by the tokens of
//! those who write, or by the tokens of those who read as well.
//!
//! # The assumption it breaks
//! That whoever looked at its lease and found it valid still holds it when its write arrives. Between the look and the write
//! lies time, and nobody can say how much.
//!
//! # What to look for
//! The lock says who holds the lease, and each station what it believes. Where two lanes say so at once, only the record can
//! prevent harm, by a token that it has seen.
//!
//! # Sources
//! M. Burrows, *The Chubby Lock Service* (2006), for the sequencer, which is a
//! token. M. Kleppmann, *How to do distributed locking* (2016), for the paused holder.

mod lock;
mod record;
mod station;

use lightcone_engine::base::Duration;
use lightcone_engine::sim::TimerId;
use serde::{Deserialize, Serialize};

pub use self::lock::Lock;
pub use self::record::Record;
pub use self::station::{Clock, Station};
use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "lease",
    title: "Lease",
    effect: "grants a time-limited lock on a record, with optional fencing tokens",
    doc: lightcone_engine::module_doc!("lease.rs"),
};

/// The order to borrow the lease.
pub const BORROW: &str = "borrow";

/// The order to correct the record; its number is the correction.
pub const CORRECT: &str = "correct";

/// The order to the lock to say whose power is cut; its number is the station's.
pub const SHOOT: &str = "shoot";

/// The label of a new token, at the lock that issues it.
pub const TOKEN: &str = "token";

/// The label of a write that the record accepts; the number is the new value.
pub const RECORD: &str = "record";

/// The label of the record's promise to refuse lower tokens.
pub const SEES: &str = "sees token";

/// The label of a read or a write that the record refuses; the number is its token.
pub const REFUSES: &str = "refuses token";

/// The label with which a station learns that its correction was written.
pub const KEPT: &str = "kept";

/// The label with which a station abandons a correction.
pub const GIVES_UP: &str = "gives up";

/// The label of a write's message; the number is the new value.
pub const WRITE: &str = "write";

/// For how long the lease is lent.
pub const LENT: Duration = Duration::secs(10);

/// The timer of a lease, at the lock and at its holder.
const OVER: TimerId = TimerId::new("lease over", 0);

/// The messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Word {
    /// Lend me the lease.
    Borrow,
    /// It is yours, under this token.
    Yours {
        /// The token.
        token: u32,
    },
    /// What does the record say?
    Read {
        /// The reader's token.
        token: u32,
    },
    /// The record says this.
    Says {
        /// The value.
        value: u32,
    },
    /// Let the record say this.
    Write {
        /// The writer's token.
        token: u32,
        /// The new value.
        value: u32,
        /// The correction that is in it.
        correction: u32,
    },
    /// The record has taken the write with this correction.
    Kept {
        /// The correction.
        correction: u32,
    },
    /// The record has seen a higher token.
    Refused,
    /// The holder needs its lease no longer.
    #[doc(hidden)]
    Release(u32),
}

/// Which tokens the record checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Tokens {
    /// None.
    None,
    /// Those of writes.
    Writes,
    /// Those of reads and writes.
    All,
}
