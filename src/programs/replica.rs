//! A replica of a record that two stations write. It resolves conflicts by timestamp, or keeps concurrent
//! writes as siblings.
//!
//! # What it does
//! A station writes through its local replica, which persists the change, sends it to the other replicas and
//! reports it to the station. With last-write-wins, a replica keeps the version with the higher timestamp,
//! taken from the writer's wall clock or hybrid clock. With dotted version vectors, it keeps concurrent
//! versions as siblings until a write arrives whose author had read them.
//!
//! # The assumption it breaks
//! Clocks are accurate: the write with the latest timestamp is the latest write.
//!
//! # What to look for
//! The labels `ignored` and `replaced` show which write lost, and to which. With wall clocks the later write
//! may lose, and nobody is notified.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Timestamps for ordering events",
//! and chapter 5, "Last write wins". For siblings, see [`lightcone_engine::clocks::dotted`].

use lightcone_engine::base::{Draw, NodeId};
use lightcone_engine::clocks::{Context as Seen, HybridStamp, Siblings};
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::counts::spaced;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "replica",
    title: "Replica of a record",
    effect: "stores and replicates the write with the highest timestamp, or all concurrent writes",
    doc: lightcone_engine::module_doc!("replica.rs"),
};

/// The label of the event in which a replica stores a write. It is followed by the write's number.
pub const KEPT: &str = "kept";

/// The label of the event in which a replica discards a stored write in favour of another.
pub const REPLACED: &str = "replaced";

/// The label of the event in which a replica discards an incoming write.
pub const IGNORED: &str = "ignored";

/// The label shown along a replica's timeline while it holds several concurrent versions (siblings) of the
/// record.
const SIBLINGS: &str = "keeps siblings";

/// A value written to the replicated record: a satellite's orientation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Attitude {
    /// The number that identifies the write in the scene and in labels.
    pub write: u32,
    /// The satellite's roll in thousandths of a degree.
    pub roll: i32,
}

/// The method for resolving conflicts between versions of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Versions {
    /// The version with the highest wall-clock timestamp wins.
    WallClock,
    /// The version with the highest hybrid logical clock timestamp wins.
    HybridClock,
    /// Dotted version vectors: a write replaces only the versions that its author has seen.
    Dotted,
}

/// A write with its timestamp. Fields are compared in declaration order, so the higher node ID wins if the
/// timestamps are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Stamped {
    /// The writer's timestamp. Its logical part is zero if it comes from a wall clock.
    pub stamp: HybridStamp,
    /// The node that made the write.
    pub writer: NodeId,
    /// The written value.
    pub attitude: Attitude,
}

/// A replica's copy of the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Record {
    /// The write with the highest timestamp, or `None` before the first write.
    Latest(Option<Stamped>),
    /// All writes that no later write has replaced. Concurrent writes are kept side by side, as siblings.
    All(Siblings<Attitude>),
}

impl Record {
    /// Creates an empty record that resolves conflicts as `versions` specifies.
    pub fn new(versions: Versions) -> Self {
        match versions {
            Versions::WallClock | Versions::HybridClock => Self::Latest(None),
            Versions::Dotted => Self::All(Siblings::default()),
        }
    }

    /// Returns the writes that the record currently holds.
    pub fn writes(&self) -> Vec<Attitude> {
        match self {
            Self::Latest(latest) => latest.iter().map(|latest| latest.attitude).collect(),
            Self::All(siblings) => siblings.values().copied().collect(),
        }
    }

    fn holds(&self, write: u32) -> bool {
        self.writes().iter().any(|attitude| attitude.write == write)
    }

    fn apply_write(&mut self, me: NodeId, write: &Write) {
        match (self, write) {
            (Self::Latest(latest), Write::Stamped(stamped)) => *latest = (*latest).max(Some(*stamped)),
            (Self::All(siblings), Write::Seen(seen, attitude)) => {
                siblings.write(me, seen, *attitude);
            }
            // The scene is misconfigured if a station and its replica use different kinds of versioning.
            (Self::Latest(_), Write::Seen(..)) | (Self::All(_), Write::Stamped(_)) => {}
        }
    }

    fn merge(&mut self, other: &Self) {
        match (self, other) {
            (Self::Latest(latest), Self::Latest(other)) => *latest = (*latest).max(*other),
            (Self::All(siblings), Self::All(other)) => siblings.merge(other),
            (Self::Latest(_), Self::All(_)) | (Self::All(_), Self::Latest(_)) => {}
        }
    }
}

/// A write request to a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Write {
    /// A write with a timestamp for last-write-wins resolution.
    Stamped(Stamped),
    /// A write with its causal context: the versions that its author had seen.
    Seen(Seen, Attitude),
}

impl Write {
    /// Returns the written value.
    pub fn attitude(&self) -> Attitude {
        match self {
            Self::Stamped(stamped) => stamped.attitude,
            Self::Seen(_, attitude) => *attitude,
        }
    }
}

/// A message between stations and replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Store {
    /// A client's request that the replica store a write.
    Write(Write),
    /// A replica's current copy of the record.
    Holds(Record),
}

impl Store {
    /// Returns the short label (chip) drawn on this message: the IDs of its writes, with a timestamp or
    /// version vector, as in `write 11 [1 0]`. `replicas` gives the order of the vector's entries.
    pub(crate) fn chip(&self, replicas: &[NodeId]) -> Option<Item> {
        let vector = |seen| spaced(counts(seen, replicas));
        let (text, write) = match self {
            Self::Write(Write::Stamped(it)) => (format!("write {}", it.text()), it.attitude.write),
            Self::Write(Write::Seen(seen, it)) => {
                (format!("write {} [{}]", it.write, vector(seen)), it.write)
            }
            Self::Holds(Record::Latest(latest)) => latest.map(|it| (it.text(), it.attitude.write))?,
            Self::Holds(Record::All(siblings)) => {
                let writes: Vec<String> = siblings.values().map(|it| it.write.to_string()).collect();
                let newest = siblings.values().map(|it| it.write).max().unwrap_or(0);
                (format!("{} [{}]", writes.join(", "), vector(siblings.context())), newest)
            }
        };
        Some(Item::new(text).coloured(write))
    }
}

impl Stamped {
    /// Formats the write's number and timestamp, as in `11 @ 1.002`.
    fn text(self) -> String {
        format!("{} @ {}", self.attitude.write, self.stamp)
    }
}

/// Converts the causal context `seen` to a version vector with one counter for each of `replicas`.
pub(crate) fn counts<'a>(seen: &'a Seen, replicas: &'a [NodeId]) -> impl Iterator<Item = u32> + 'a {
    replicas.iter().map(|&replica| seen.seen_of(replica))
}

/// Falsifies the outgoing message of a Byzantine node. Replaces the written value, an angle, with a random
/// one within ±45°, and keeps the timestamp.
///
/// If the message holds a set of concurrent versions (siblings), empties the set instead. Returns `None` if
/// it holds no write to alter.
pub(crate) fn forged(sent: &mut Store, lie: &mut Draw) -> Option<()> {
    let roll = lie.between(0, 90_000) as i32 - 45_000;
    match sent {
        Store::Write(Write::Stamped(Stamped { attitude, .. }) | Write::Seen(_, attitude)) => {
            attitude.roll = roll;
        }
        Store::Holds(Record::Latest(Some(latest))) => latest.attitude.roll = roll,
        Store::Holds(Record::Latest(None)) => return None,
        Store::Holds(Record::All(siblings)) => *siblings = Siblings::default(),
    }
    Some(())
}

/// A node that stores one copy of a replicated record.
#[derive(Clone, Debug, Serialize)]
pub struct Replica {
    /// This replica's copy of the record, which is also persisted.
    record: Record,
    /// The other replicas.
    others: Vec<NodeId>,
    /// The client that is sent the record after every change, if any.
    watcher: Option<NodeId>,
    /// The ID of the last incoming write that lost conflict resolution and was discarded, if any. Used only
    /// for display.
    #[serde(skip)]
    ignored: Option<u32>,
    /// All replicas, in the order of their entries in a version vector. Used only for display.
    #[serde(skip)]
    replicas: Vec<NodeId>,
}

impl Replica {
    /// Returns this replica's copy of the record.
    pub fn record(&self) -> &Record {
        &self.record
    }

    /// Creates a replica with an empty record.
    pub fn new(versions: Versions, others: Vec<NodeId>, watcher: Option<NodeId>) -> Self {
        Self { record: Record::new(versions), others, watcher, ignored: None, replicas: Vec::new() }
    }

    /// Sets the list of all replicas, for display only. Version vectors are shown with one entry per replica,
    /// in this order.
    #[must_use]
    pub fn among(self, replicas: &[NodeId]) -> Self {
        Self { replicas: replicas.to_vec(), ..self }
    }

    /// Replaces the stored record with `next`. `came` lists the IDs of the incoming writes, for the trace.
    ///
    /// If the record changed, it is persisted and sent to the watching client. If `is_news` is true, the
    /// change also goes to the other replicas.
    fn update_record(&mut self, next: Record, came: &[u32], is_news: bool, cx: &mut Context<'_>) {
        let before = std::mem::replace(&mut self.record, next);
        let is_changed = before != self.record;
        if is_changed {
            cx.persist("record", &self.record);
        }
        for write in came.iter().copied().filter(|&write| !before.holds(write)) {
            let is_kept = self.record.holds(write);
            if !is_kept {
                self.ignored = Some(write);
            }
            cx.local_nth(if is_kept { KEPT } else { IGNORED }, write);
        }
        for gone in before.writes().iter().filter(|held| !self.record.holds(held.write)) {
            cx.local_nth(REPLACED, gone.write);
        }
        if is_changed {
            let writes = self.record.writes();
            match (before.writes().len() > 1, writes.len() > 1) {
                (false, true) => cx.begin(SIBLINGS, None),
                (true, false) => cx.end(SIBLINGS, None),
                (false, false) | (true, true) => {}
            }
            let others = self.others.iter().filter(|_| is_news);
            for to in others.chain(&self.watcher) {
                let holds = Store::Holds(self.record.clone());
                match writes[..] {
                    [only] => cx.send_nth(*to, "holds", only.write, &holds),
                    _ => cx.send(*to, "holds siblings", &holds),
                }
            }
        }
    }
}

impl Actor for Replica {
    type Message = Store;

    fn card(&self, card: &mut Card) {
        card.keys("holds", self.record.writes().iter().map(|it| it.write), 1);
        match &self.record {
            Record::Latest(latest) => card.maybe("stamp", latest.map(|it| it.stamp.to_string())),
            Record::All(siblings) => {
                let own = self.replicas.iter().position(|&replica| replica == card.me());
                card.vector("version", counts(siblings.context(), &self.replicas).map(u64::from), own);
            }
        }
        card.maybe(IGNORED, self.ignored);
    }

    fn chip(&self, sent: &Store) -> Option<Item> {
        sent.chip(&self.replicas)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        if let Some(record) = cx.disk("record") {
            self.record = record;
        }
    }

    fn message(&mut self, _: NodeId, message: Store, cx: &mut Context<'_>) {
        let mut next = self.record.clone();
        match message {
            Store::Write(write) => {
                next.apply_write(cx.me(), &write);
                self.update_record(next, &[write.attitude().write], true, cx);
            }
            Store::Holds(other) => {
                next.merge(&other);
                let came: Vec<u32> = other.writes().iter().map(|attitude| attitude.write).collect();
                self.update_record(next, &came, false, cx);
            }
        }
    }

    /// Simulates a Byzantine replica by changing the written value but not its timestamp.
    fn forge(&self, sent: &mut Store, lie: &mut Draw) -> Option<()> {
        forged(sent, lie)
    }
}
