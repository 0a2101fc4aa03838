//! The result of grading an answer: the kind of mistake, its location and a worked calculation.

/// The result of grading: `Ok` for a correct answer, or else the first mistake.
pub type GradeResult = Result<(), Box<Mistake>>;

/// The category of a learner's mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MistakeKind {
    /// Nothing is wrong so far, but the answer is incomplete.
    Unfinished,
    /// The learner did not increment the clock.
    NoTick,
    /// At a receive, the learner used only the process's clock or only the message's, instead of their
    /// maximum.
    NoMaximum,
    /// At a receive, the learner merged only the sender's own vector entry.
    SenderOnly,
    /// At a receive, the learner added the two clocks instead of taking their maximum.
    Sum,
    /// The learner ordered concurrent events by their position in the diagram.
    FurtherLeft,
    /// The learner overlooked a causal chain.
    MissedChain,
    /// The learner drew a direct message from a process whose events the receiver learned of only indirectly.
    Hearsay,
    /// The learner accepted a cut that contains a message's receive but not its send.
    Orphan,
    /// The learner thought that a message in flight makes a cut inconsistent, or left one out of a snapshot.
    InFlight,
    /// The learner moved a cut further back than necessary.
    TooEarly,
    /// The learner recorded a message as in flight although the receiver's recorded state already includes
    /// it.
    InState,
    /// The learner recorded a message that arrives after its channel's snapshot marker.
    BehindMarker,
    /// The learner claimed that an ordering guarantee is violated by messages or operations that it does not
    /// constrain.
    Unconstrained,
    /// The learner overlooked a sender's delivery of its own broadcast.
    OwnCopy,
    /// The learner delivered a held-back message while one of its dependencies was still missing.
    StillMissing,
    /// The learner ordered an operation before one that had ended by the time it began.
    RealTime,
    /// The learner overlooked two processes that see two writes in different orders.
    TwoOrders,
    /// The learner compared Raft logs by length first, instead of by last term.
    LongerLog,
    /// The learner considered a Raft entry safe just because a majority stores it.
    CountedCopies,
    /// A mistake that fits no other category.
    Other,
}

impl MistakeKind {
    /// Returns the category's machine-readable name.
    pub fn id(self) -> &'static str {
        match self {
            Self::Unfinished => "unfinished",
            Self::NoTick => "no-tick",
            Self::NoMaximum => "no-maximum",
            Self::SenderOnly => "sender-only",
            Self::Sum => "sum",
            Self::FurtherLeft => "further-left",
            Self::MissedChain => "missed-chain",
            Self::Hearsay => "hearsay",
            Self::Orphan => "orphan",
            Self::InFlight => "in-flight",
            Self::TooEarly => "too-early",
            Self::InState => "in-state",
            Self::BehindMarker => "behind-marker",
            Self::Unconstrained => "unconstrained",
            Self::OwnCopy => "own-copy",
            Self::StillMissing => "still-missing",
            Self::RealTime => "real-time",
            Self::TwoOrders => "two-orders",
            Self::LongerLog => "longer-log",
            Self::CountedCopies => "counted-copies",
            Self::Other => "other",
        }
    }
}

/// The first mistake in a learner's answer, with its explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The category of the mistake.
    pub kind: MistakeKind,
    /// The explanation shown to the learner.
    pub says: String,
    /// The indices of the events at which the mistake occurs. To refer to a message, the list holds both its
    /// send and its receive.
    pub events: Vec<usize>,
    /// The events that support the explanation, such as a causal chain.
    pub evidence: Vec<usize>,
    /// The steps that calculate the timestamp of `events[0]`, shown to the learner as a table. The last row
    /// is the result.
    pub working: Vec<Row>,
    /// The indices of the timestamp's wrong entries.
    pub entries: Vec<usize>,
}

/// One row of a worked timestamp calculation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// A description of where the row's numbers come from.
    pub label: String,
    /// The row's numbers. `None` is a blank for the learner to fill in.
    pub cells: Vec<Option<u32>>,
}

impl Row {
    pub(super) fn new(label: impl Into<String>, stamp: &[u32]) -> Self {
        Self { label: label.into(), cells: stamp.iter().copied().map(Some).collect() }
    }
}

impl Mistake {
    pub(super) fn new(kind: MistakeKind, says: String, events: &[usize], evidence: &[usize]) -> Box<Self> {
        let (events, evidence) = (events.to_vec(), evidence.to_vec());
        Box::new(Self { kind, says, events, evidence, working: Vec::new(), entries: Vec::new() })
    }

    pub(super) fn unfinished(says: &str) -> GradeResult {
        Err(Self::new(MistakeKind::Unfinished, says.to_owned(), &[], &[]))
    }
}
