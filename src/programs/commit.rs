//! Commits together or not at all: a coordinator asks everyone, and says *go* when all have said yes.
//!
//! # What it does
//! The coordinator asks each participant whether it can. Who says yes is in doubt from then on: it can neither go nor stay by
//! itself until it hears the decision. When none comes, it waits, asks the others, gives up alone, or settles it: it gets the
//! votes of a majority under a new term, learns what they hold, and writes that again, or *stay* if they hold nothing. Where
//! participants can settle it, the coordinator says *go* only after a majority holds it.
//!
//! # The assumption it breaks
//! *Nodes don't crash*: who has collected all answers will tell what they were.
//!
//! # What to look for
//! The stretch *in doubt* on a lane, and how it ends.
//!
//! # Sources
//! J. Gray, *Notes on Data Base Operating Systems* (1978), for two-phase commit. J. Gray and L. Lamport, *Consensus on
//! Transaction Commit* (2006): a commit whose decision a majority keeps blocks nobody, and two-phase commit is the same with no
//! failure borne.

mod coordinator;
mod items;
mod participant;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Context, TimerId, Word};
use serde::{Deserialize, Serialize};

pub use self::coordinator::Coordinator;
pub use self::participant::Participant;
use crate::ProgramEntry;
use crate::fenced_store::Version;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "commit",
    title: "Commit by a coordinator",
    effect: "commits a transaction on all nodes or on none",
    doc: lightcone_engine::module_doc!("commit.rs"),
};

/// The order to the coordinator to ask everyone.
pub const BEGIN: &str = "begin";

/// The order to a member to propose its value.
pub const PROPOSE: &str = "propose";

/// What is decided. The protocol is the same for each; only the labels differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Matter {
    /// Whether all go: a commit.
    Go,
    /// Who may write: a lock.
    Lock,
    /// Who leads: an election.
    Leader,
    /// Who takes part: the next list of members.
    Members,
}

impl Matter {
    /// The two values that are proposed, P3's and P1's: as they are written, and as they stand beside a decision.
    pub const fn values(self) -> [[&'static str; 2]; 2] {
        match self {
            Self::Go => [["stay", "stays"], ["go", "goes"]],
            Self::Lock => [["P3", "P3 may write"], ["P1", "P1 may write"]],
            Self::Leader => [["P3", "P3 leads"], ["P1", "P1 leads"]],
            Self::Members => [["without P2", "P2 is out"], ["with P4", "P4 is in"]],
        }
    }

    fn written(self, value: bool) -> &'static str {
        self.values()[usize::from(value)][0]
    }

    fn decided(self, value: bool) -> &'static str {
        self.values()[usize::from(value)][1]
    }
}

/// The span while a participant has said yes and knows no decision.
pub const IN_DOUBT: &str = "in doubt";

const DOUBT: TimerId = TimerId::new("timeout", 0);

/// The term that only the coordinator uses.
const FIRST_TERM: u32 = 1;

/// What a participant does when it is in doubt for too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Doubt {
    /// It waits for the coordinator.
    Wait,
    /// It asks the others whether they know more.
    AskOthers,
    /// It stays.
    GiveUp,
    /// It settles it with a majority.
    Settle,
}

/// The messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Say {
    /// Can you go?
    Can,
    /// Yes, or no.
    Vote(bool),
    /// So it is decided.
    Decided(bool),
    /// Do you know the decision?
    Known,
    /// I don't.
    Unknown,
    /// Give me your vote for this term, and tell me what you hold.
    Ask(u32),
    /// You have it, and this is what I hold.
    Holds(u32, Option<(Version, bool)>),
    /// Hold this.
    Keep(Version, bool),
    /// I hold what was written in this term.
    Kept(u32),
    /// I have promised this term to someone.
    Refused(u32),
}

impl Say {
    fn send(&self, to: NodeId, matter: Matter, cx: &mut Context<'_>) {
        if matches!(self, Self::Vote(_) | Self::Unknown | Self::Holds(..) | Self::Kept(_) | Self::Refused(_))
        {
            cx.reply();
        }
        cx.send(to, self.label(matter), self);
    }

    fn label(&self, matter: Matter) -> Word {
        match self {
            Self::Can => "can you?",
            Self::Vote(true) => "yes",
            Self::Vote(false) => "no",
            Self::Decided(value) => matter.written(*value),
            Self::Known => "do you know?",
            Self::Unknown => "I don't know",
            Self::Ask(_) => "your vote?",
            Self::Holds(..) => "you have it",
            Self::Keep(_, value) => return format!("keep: {}", matter.written(*value)).into(),
            Self::Kept(_) => "kept",
            Self::Refused(_) => "refused",
        }
        .into()
    }
}
