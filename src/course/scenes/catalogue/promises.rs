//! Read and write quorums overlap, yet a client reads the new value and then the old one.
//!
//! # What it does
//! A writes a record at M1, and B reads it at M3. Each write waits for two of the three replicas, and each
//! read queries two. The dials select how reads are served, and whether clients stick to one replica. They
//! can also delay three messages of the first write and the second read, or cut A and M1 off during the
//! write. The clients can use two records, in separate operations or in transactions, because some
//! consistency models can be told apart only with two. A write first queries a quorum for the newest version,
//! unless the dial `query` disables that.
//!
//! # The assumption it breaks
//! That W + R > N makes a store linearizable. It only ensures that every read sees every write that has
//! *completed*.
//!
//! # What to look for
//! A write in progress: one replica has it, and two do not. Which replicas answer a read is a matter of
//! milliseconds.
//!
//! # Sources
//! M. Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 9, "Linearizability and quorums".
//! H. Attiya, A. Bar-Noy and D. Dolev, *Sharing Memory Robustly in Message-Passing Systems* (1995): a reader
//! writes back the value before returning it. Causally ordered replication: W. Lloyd and others, *Don't
//! Settle for Eventual* (2011), whose store stays available on both sides of a partition. For the consistency
//! levels, see the module documentation of `analysis/history/levels.rs`.

mod ladder;

use std::sync::Arc;

use lightcone_analysis::history::{self, History, Level};
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    self, Act, Icon, Limits, MessageRef, NodeSpec, Place, Program, Role, Script, Topology,
};
use lightcone_programs::customer::{Customer, READ, TOGETHER, WRITE};
use lightcone_programs::store::{LEAD, Leads, Member, Pace, Reads, Rules};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::every_order::EveryOrder;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene about the consistency guarantees of a replicated store.
pub(crate) static SCENE: Scene = Scene {
    id: "promises",
    number: "3.4",
    question: Question::Promised,
    title: say!("scene.promises"),
    effect: say!("scene.promises.effect"),
    doc: lightcone_engine::module_doc!("promises.rs"),
    epoch: None,
    seed: Seed(7),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[
        STORE.dial,
        NETWORK.dial,
        CLIENTS.dial,
        WORK.dial,
        LEADS.dial,
        WRITES.dial,
        READS.dial,
        WRITE_BACK_COUNT.dial,
        QUERY.dial,
    ],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

/// The display names of the two clients and three replicas in every scene with a replicated store.
pub(in crate::scenes) const CAST: &[sim::Member] = &[
    sim::Member::new("A", "Alice"),
    sim::Member::new("M1", "Replica 1"),
    sim::Member::new("M2", "Replica 2"),
    sim::Member::new("M3", "Replica 3"),
    sim::Member::new("B", "Bob").icon(Icon::Man),
];

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: CAST,
    breaches: &[
        breach!("promises.monotonic-reads"),
        breach!("promises.linearizable"),
        breach!("promises.causal"),
    ],
    boards: &[&ladder::BOARD],
    instruments: &["history"],
    every_order: Some(&ORDERS),
    ..Entry::of(&SCENE)
};

/// Returns the configuration of a replicated store that never elects a leader. `holds` is the write quorum
/// size, `read_quorum` the read quorum size, and `write_backs` the quorum size for read repair.
const fn store(leads: Leads, holds: usize, read_quorum: usize, write_backs: usize) -> Rules {
    let in_order = matches!(leads, Leads::First);
    Rules {
        leads,
        holds,
        reads: Reads::Newest { of: read_quorum, told: write_backs },
        keeps_votes: true,
        asks_first: false,
        in_order,
    }
}

pub(in crate::scenes) const STORE: DialOf<Rules> = choices!(
    "store",
    say!("dial.promises.store"),
    say!("dial.promises.store.effect"),
    [
        ("own-member", say!("dial.promises.store.own-member"), store(Leads::Nobody, 1, 1, 1)),
        ("leader", say!("dial.promises.store.leader"), store(Leads::First, 1, 1, 1)),
        ("newest-of-two", say!("dial.promises.store.newest-of-two"), store(Leads::Nobody, 2, 2, 1)),
        ("told", say!("dial.promises.store.told"), store(Leads::Nobody, 2, 2, 2)),
        (
            "causal",
            say!("dial.promises.store.causal"),
            Rules { in_order: true, ..store(Leads::Nobody, 1, 1, 1) }
        ),
        ("mixed", say!("dial.promises.store.mixed"), store(Leads::Nobody, MIXED, MIXED, MIXED)),
    ],
    "newest-of-two",
);

/// A sentinel quorum size that marks a custom store. The real sizes are then read from separate scene
/// parameters (dials).
pub(in crate::scenes) const MIXED: usize = 0;

/// Defines a dial that selects a quorum size of one, two or three for a custom store.
macro_rules! members {
    ($id:literal, $title:expr, $effect:expr, $first:literal) => {
        choices!(
            $id,
            $title,
            $effect,
            [
                ("one", say!("dial.promises.one"), 1),
                ("two", say!("dial.promises.two"), 2),
                ("three", say!("dial.promises.three"), 3)
            ],
            $first,
        )
    };
}

pub(in crate::scenes) const LEADS: DialOf<Leads> = choices!(
    "leads",
    say!("dial.promises.leads"),
    say!("dial.promises.leads.effect"),
    [
        ("nobody", say!("dial.promises.leads.nobody"), Leads::Nobody),
        ("first", say!("dial.promises.leads.first"), Leads::First),
    ],
    "nobody",
);

pub(in crate::scenes) const WRITES: DialOf<usize> =
    members!("writes", say!("dial.promises.writes"), say!("dial.promises.writes.effect"), "two");
pub(in crate::scenes) const READS: DialOf<usize> =
    members!("reads", say!("dial.promises.reads"), say!("dial.promises.reads.effect"), "two");
pub(in crate::scenes) const WRITE_BACK_COUNT: DialOf<usize> =
    members!("told", say!("dial.promises.told"), say!("dial.promises.told.effect"), "one");

/// Whether the network works normally, delays messages or is cut during the first write. Applies to the
/// workload in which the clients use a single record.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::scenes) enum Network {
    Steady,
    HoldsBack,
    Cut,
}

pub(in crate::scenes) const NETWORK: DialOf<Network> = choices!(
    "network",
    say!("dial.promises.network"),
    say!("dial.promises.network.effect"),
    [
        ("as-it-comes", say!("dial.promises.network.as-it-comes"), Network::Steady),
        ("holds-back", say!("dial.promises.network.holds-back"), Network::HoldsBack),
        ("cut", say!("dial.promises.network.cut"), Network::Cut)
    ],
    "holds-back",
);

/// The workload that the two clients run.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::scenes) enum Work {
    OneRecord,
    OneWrite,
    TwoRecords,
    LookAndAct,
    Report,
    TwoWriters,
    LateReport,
}

pub(in crate::scenes) const WORK: DialOf<Work> = choices!(
    "work",
    say!("dial.promises.work"),
    say!("dial.promises.work.effect"),
    [
        ("one-record", say!("dial.promises.work.one-record"), Work::OneRecord),
        ("two-records", say!("dial.promises.work.two-records"), Work::TwoRecords),
        ("look-and-act", say!("dial.promises.work.look-and-act"), Work::LookAndAct),
        ("report", say!("dial.promises.work.report"), Work::Report),
        ("one-write", say!("dial.promises.work.one-write"), Work::OneWrite),
        ("two-writers", say!("dial.promises.work.two-writers"), Work::TwoWriters),
        ("late-report", say!("dial.promises.work.late-report"), Work::LateReport)
    ],
    "one-record",
);

pub(in crate::scenes) const CLIENTS: DialOf<bool> = choices!(
    "clients",
    say!("dial.promises.clients"),
    say!("dial.promises.clients.effect"),
    [
        ("stay", say!("dial.promises.clients.stay"), false),
        ("change", say!("dial.promises.clients.change"), true)
    ],
    "stay",
);

/// The dial that sets whether a write first queries a quorum for the newest version.
pub(in crate::scenes) const QUERY: DialOf<bool> = choices!(
    "query",
    say!("dial.promises.query"),
    say!("dial.promises.query.effect"),
    [("first", say!("dial.promises.query.first"), true), ("skip", say!("dial.promises.query.skip"), false)],
    "first",
);

const A: NodeId = NodeId(0);
const M1: NodeId = NodeId(1);
const M2: NodeId = NodeId(2);
const M3: NodeId = NodeId(3);
const B: NodeId = NodeId(4);
const MEMBERS: [NodeId; 3] = [M1, M2, M3];

pub(in crate::scenes) fn stage(dials: Dials<'_>) -> Stage {
    let (mut rules, changes, work) = (dials.get(STORE), dials.get(CLIENTS), dials.get(WORK));
    if rules.holds == MIXED {
        rules = store(dials.get(LEADS), dials.get(WRITES), dials.get(READS), dials.get(WRITE_BACK_COUNT));
    }
    // Ordered replication matters only with two records. With one, the newer version wins regardless of
    // arrival order.
    let has_two = !matches!(work, Work::OneRecord | Work::OneWrite | Work::TwoWriters);
    let queries = dials.get(QUERY);
    rules.in_order &= has_two;
    let at_member = move |own: NodeId| {
        let others = MEMBERS.into_iter().filter(|member| changes && *member != own);
        std::iter::once(own).chain(others).collect::<Vec<_>>()
    };
    let patience = Duration::secs(1);
    let pace =
        Pace { beat: Duration::millis(500), shortest: patience, patience, spread: Duration::ZERO, orders: 0 };
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            A => Box::new(Customer::new(at_member(M1), patience)),
            B => Box::new(Customer::new(at_member(M3), patience)),
            _ => Box::new(Member::new(node, &MEMBERS, rules, pace).naming_records(has_two).querying(queries)),
        }
    };
    let client = |name: &str| NodeSpec::new(name, Role::Client);
    let member = |name: &str| NodeSpec::new(name, Role::Server);
    Stage {
        nodes: vec![client("A"), member("M1"), member("M2"), member("M3"), client("B")],
        topology: topology(),
        spawn: Arc::new(spawn),
        script: script(work, dials.get(NETWORK), rules.leads == Leads::First),
        horizon: TrueTime::ZERO + Duration::secs(if work == Work::TwoRecords { 4 } else { 2 }),
        stay_least: Duration::millis(20),
        limits: Limits::default(),
    }
}

/// Builds the network of two clients and three replicas. The link between replicas M1 and M3 is slightly
/// faster than their links to M2, so M1 and M3 are the first to form a quorum of two.
fn topology() -> Topology {
    let (at, ms) = (Place::at, Duration::millis);
    let mut topology =
        Topology::unlinked(vec![at(0.08, 0.5), at(0.3, 0.5), at(0.5, 0.15), at(0.7, 0.5), at(0.92, 0.5)]);
    for (a, b, way) in [(A, M1, 1), (M1, M2, 20), (M1, M3, 15), (M2, M3, 20), (M3, B, 1)] {
        topology.join(a, b, ms(way));
    }
    topology
}

fn script(work: Work, network: Network, has_leader: bool) -> Script {
    let at = Duration::millis;
    let mut script = Script::default();
    if has_leader {
        script.order(Duration::ZERO, M1, LEAD, 1);
    }
    if work == Work::OneRecord && network == Network::HoldsBack {
        // M1 stores and replicates the value 1 at 131 ms. B's second read starts at 152 ms.
        let copy = |to, nth| MessageRef { from: M1, to, nth, copy: 0 };
        script.act(at(135), Act::Delay(copy(M2, 1), at(100)));
        script.act(at(135), Act::Delay(copy(M3, 1), at(100)));
        script.act(at(175), Act::Delay(copy(M3, 3), at(50)));
    }
    if work == Work::OneRecord && network == Network::Cut {
        script.act(at(50), Act::Partition { group: vec![A, M1], one_way: false });
        script.act(at(1_300), Act::Join { group: vec![A, M1] });
        // Without this cut, a reply would still arrive long after A has given up.
        script.act(at(1_300), Act::Cut { from: M1, to: A, one_way: true });
    }
    for &(after, client, what, value) in orders(work, network) {
        script.order(at(after), client, what, value);
    }
    script
}

/// Returns the clients' scripted operations, as `(time in milliseconds, client, command, value)`.
fn orders(work: Work, network: Network) -> &'static [(u64, NodeId, &'static str, u64)] {
    match (work, network) {
        (Work::OneRecord, Network::Cut) => {
            &[(100, A, WRITE, 1), (300, B, READ, 0), (800, B, READ, 0), (1_700, B, READ, 0)]
        }
        (Work::OneRecord, _) => &[
            (100, A, WRITE, 1),
            (120, B, READ, 0),
            (121, B, READ, 0),
            (400, A, READ, 0),
            (420, A, WRITE, 2),
            (425, B, READ, 0),
            (430, B, WRITE, 3),
            (600, A, READ, 0),
            (605, B, READ, 0),
        ],
        (Work::OneWrite, _) => &[(100, A, WRITE, 1), (120, B, READ, 0), (121, B, READ, 0)],
        (Work::TwoWriters, _) => &[(100, B, WRITE, 1), (190, A, WRITE, 2), (280, A, READ, 0)],
        (Work::TwoRecords, _) => &[
            // Each client writes one record and reads the other.
            (100, A, WRITE, 1),
            (100, A, READ_Y, 0),
            (101, B, WRITE_Y, 2),
            (101, B, READ, 0),
            // A writes both records in turn, and B reads them in the opposite order.
            (500, A, WRITE, 3),
            (500, A, WRITE_Y, 4),
            (530, B, READ_Y, 0),
            (530, B, READ, 0),
            (560, B, READ_Y, 0),
            (560, B, READ, 0),
            (900, A, READ, 0),
            (900, A, WRITE, 5),
            (900, A, READ, 0),
            (900, A, READ, 0),
            (900, A, READ, 0),
            // B reads continuously during a series of writes, so that it notices if the value goes backwards.
            (900, A, WRITE, 6),
            (900, A, WRITE, 7),
            (900, A, WRITE, 8),
            (900, A, WRITE, 9),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
            (900, B, READ, 0),
        ],
        (Work::LookAndAct, _) => &[
            (100, A, TOGETHER, 2),
            (100, A, READ_Y, 0),
            (100, A, WRITE, 1),
            (100, B, TOGETHER, 2),
            (100, B, READ, 0),
            (100, B, WRITE_Y, 1),
        ],
        (Work::LateReport, _) => &[
            (100, A, TOGETHER, 2),
            (100, A, WRITE, 1),
            (100, A, WRITE_Y, 1),
            (125, B, TOGETHER, 2),
            (125, B, READ, 0),
            (125, B, READ_Y, 0),
        ],
        (Work::Report, _) => &[
            (100, A, TOGETHER, 2),
            (100, A, WRITE, 1),
            (100, A, WRITE_Y, 1),
            (106, B, TOGETHER, 2),
            (106, B, READ, 0),
            (106, B, READ_Y, 0),
        ],
    }
}

/// The command that writes the second record, `y`.
const WRITE_Y: &str = "write y";
const READ_Y: &str = "read y";

/// Defines a claim that a run satisfies a consistency level.
macro_rules! level {
    ($id:literal, $says:expr, $level:expr) => {
        Claim { id: $id, says: $says, scope: Scope::ThisRun, check: |run| check_level(run, $level) }
    };
}

/// An exhaustive search in which A writes once and B reads twice, with arbitrary message delays.
static ORDERS: EveryOrder = EveryOrder {
    scene: "promises",
    claim: "linearizable",
    sets: &[("promises.work", "one-write")],
    needs: &[],
    losses: 0,
    crashes: 0,
    loses_patience: |_| Ok(false),
    within: say!("orders.promises"),
    // Record the 1-based number of the first read to start after the write completed, or 0 until it has.
    notes: Some(|noted, nodes| {
        match [nodes[A.index()].program::<Customer>()?, nodes[B.index()].program()?] {
            [Some(writer), Some(reader)] if noted == 0 && !writer.answers().is_empty() => {
                Ok(1 + reader.answers().len() as u32 + u32::from(reader.is_waiting()))
            }
            _ => Ok(noted),
        }
    }),
    // With a single write, linearizability means that a read returns the new value if it starts after the
    // write completed or after a read that returned it.
    is_broken: |nodes, noted| {
        let read = nodes[B.index()].program::<Customer>()?.map_or(&[][..], Customer::answers);
        let is_late = |(nth, value): (u32, &u32)| *value == 0 && noted > 0 && nth >= noted;
        Ok(read == [1, 0] || (1..).zip(read).any(is_late))
    },
};

static CLAIMS: [Claim; 10] = [
    level!("linearizable", say!("claim.promises.linearizable"), Level::Linearizable),
    level!("sequential", say!("claim.promises.sequential"), Level::Sequential),
    level!("causal", say!("claim.promises.causal"), Level::Causal),
    level!("writes-follow-reads", say!("claim.promises.writes-follow-reads"), Level::WritesFollowReads),
    level!("monotonic-writes", say!("claim.promises.monotonic-writes"), Level::MonotonicWrites),
    level!("monotonic-reads", say!("claim.promises.monotonic-reads"), Level::MonotonicReads),
    level!("read-your-writes", say!("claim.promises.read-your-writes"), Level::ReadYourWrites),
    level!(
        "strictly-serializable",
        say!("claim.promises.strictly-serializable"),
        Level::StrictlySerializable
    ),
    level!("serializable", say!("claim.promises.serializable"), Level::Serializable),
    Claim {
        id: "told-linearizable",
        says: say!("claim.promises.told-linearizable"),
        scope: Scope::EveryRun,
        check: |run| {
            let is_told = run.dial(STORE).reads == Reads::Newest { of: 2, told: 2 } && run.dial(QUERY);
            match is_told.then(|| check_level(run, Level::Linearizable)) {
                Some(Verdict::Broken(Some(event)))
                    if run.first_forged().is_none_or(|forged| forged > event) =>
                {
                    Verdict::Broken(Some(event))
                }
                _ => Verdict::Holds,
            }
        },
    },
];

/// Checks whether the run's history so far satisfies the consistency `level`. A violation is reported at the
/// last reply of a minimal violating set of operations.
pub(in crate::scenes) fn check_level(run: &Evidence<'_>, level: Level) -> Verdict {
    verdict(&History::of(run.trace()), level, run.is_over)
}

/// Checks whether `history` satisfies the consistency `level`, and returns the result as a claim's verdict.
pub(in crate::scenes) fn verdict(history: &History, level: Level, is_over: bool) -> Verdict {
    let has_transactions = history.operations().iter().any(|operation| operation.transaction.is_some());
    if Level::TRANSACTIONS.contains(&level) && !has_transactions {
        return Verdict::Undecided;
    }
    match history.judge(level) {
        history::Verdict::Broken if history.is_only_by_reads(level) => Verdict::Undecided,
        history::Verdict::Kept(_) => Verdict::once(is_over),
        history::Verdict::Undecided(_) => Verdict::Undecided,
        history::Verdict::Broken => Verdict::Broken(breaks_at(history, level)),
    }
}

fn breaks_at(history: &History, level: Level) -> Option<EventId> {
    let answers = history.least(level).into_iter().filter_map(|place| history.operations()[place].answer);
    history.moment(answers.max()?)?.event
}
