//! What a marker reports: the kind of a mistake, its place and its working.

/// Nothing for a right answer, or else its first mistake.
pub type Marking = Result<(), Box<Mistake>>;

/// A kind of mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slip {
    /// Nothing is wrong so far, but the answer is incomplete.
    Unfinished,
    /// The clock did not advance.
    NoTick,
    /// A receive kept its own clock, or copied the message's.
    NoMaximum,
    /// A receive merged only the sender's own entry.
    SenderOnly,
    /// A receive added the two clocks.
    Sum,
    /// Concurrent events were ordered by where they are drawn.
    FurtherLeft,
    /// A chain of causes was overlooked.
    MissedChain,
    /// An arrow comes straight from a process of which the receiver only heard through another.
    Hearsay,
    /// A message that is received inside a cut and sent outside was accepted.
    Orphan,
    /// A message in flight was taken to break a cut, or was left out of a snapshot.
    InFlight,
    /// A cut was moved further back than needed.
    TooEarly,
    /// A message was recorded that is in its receiver's state already.
    InState,
    /// A message was recorded that follows its channel's marker.
    BehindMarker,
    /// An order was said to be broken by messages that it does not constrain.
    Unconstrained,
    /// A sender's delivery of its own message was overlooked.
    OwnCopy,
    /// A held message was delivered while a cause of it was still missing.
    StillMissing,
    /// An operation was put before one that had ended when it began.
    RealTime,
    /// Two processes that see two writes in different orders were overlooked.
    TwoOrders,
    /// Logs were compared by their lengths before their last terms.
    LongerLog,
    /// An entry was taken to be safe because a majority has it.
    CountedCopies,
    /// None of the usual ones.
    Other,
}

impl Slip {
    /// Its name for programs.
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

/// The first mistake of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// Its kind.
    pub slip: Slip,
    /// The explanation.
    pub says: String,
    /// The events at which it is. A message is part of it if both ends are.
    pub events: Vec<usize>,
    /// The events that show why, such as a chain of causes.
    pub evidence: Vec<usize>,
    /// The calculation of the first event's stamp. The last row is the result.
    pub working: Vec<Row>,
    /// The wrong entries of that stamp.
    pub entries: Vec<usize>,
}

/// A row of the working.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Where the numbers come from.
    pub label: String,
    /// The numbers; `None` for one that the learner has to find.
    pub cells: Vec<Option<u32>>,
}

impl Row {
    pub(super) fn new(label: impl Into<String>, stamp: &[u32]) -> Self {
        Self { label: label.into(), cells: stamp.iter().copied().map(Some).collect() }
    }
}

impl Mistake {
    pub(super) fn new(slip: Slip, says: String, events: &[usize], evidence: &[usize]) -> Box<Self> {
        let (events, evidence) = (events.to_vec(), evidence.to_vec());
        Box::new(Self { slip, says, events, evidence, working: Vec::new(), entries: Vec::new() })
    }

    pub(super) fn unfinished(says: &str) -> Marking {
        Err(Self::new(Slip::Unfinished, says.to_owned(), &[], &[]))
    }
}
