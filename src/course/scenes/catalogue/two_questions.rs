//! Four stores, compared by the two questions of PACELC: what happens during a partition, and what happens
//! otherwise.
//!
//! # What it does
//! Three replicas store a record. Client A is connected to M1, and client B to M3. Both clients write and
//! read, in normal operation and while M1 and A are partitioned from the others for six seconds. The dial
//! `store` selects one of four stores or a custom one. The dial `work` shortens the run to one write by A and
//! then one read by B, as in the proof of the CAP theorem.
//!
//! # The assumption it breaks
//! That a store can be both consistent and available, whatever the network does.
//!
//! # What to look for
//! Which clients get replies during the partition, and with which values. Also, how long a reply takes when
//! there is no fault.
//!
//! # Sources
//! S. Gilbert and N. Lynch, *Brewer's Conjecture and the Feasibility of Consistent, Available,
//! Partition-Tolerant Web Services* (2002): available means that every request received by a node that has
//! not failed gets a response. D. Abadi, *Consistency Tradeoffs in Modern Distributed Database System Design*
//! (2012): PACELC, its four classes and their examples at the time. There, "PC" means that a store is no less
//! consistent during a partition than otherwise. W. Vogels, *Eventually Consistent* (2009).

mod direct;

use std::sync::Arc;

use lightcone_analysis::history::Level;
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    self, Act, Icon, Limits, NodeSpec, Note, NoteKind, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::customer::{Customer, READ, WRITE};
use lightcone_programs::store::{LEAD, Leads, Member, Pace, Reads, Rules, UNDONE};
use lightcone_words::{say, translated};

use self::direct::{READS, REPLICAS, WRITES};
use super::promises::{LEADS, MIXED, QUERY, WRITE_BACK_COUNT, check_level};
use crate::scenes::dials::choices;
use crate::scenes::extras::board::{Ask, Board, Counted, Line};
use crate::scenes::extras::{Entry, breach};
use crate::scenes::given_disks;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene about CAP and PACELC.
pub(crate) static SCENE: Scene = Scene {
    id: "two-questions",
    number: "3.3",
    question: Question::Promised,
    title: say!("scene.two-questions"),
    effect: say!("scene.two-questions.effect"),
    doc: lightcone_engine::module_doc!("two_questions.rs"),
    epoch: None,
    seed: Seed(7),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[
        STORE.dial,
        LINE.dial,
        LEADS.dial,
        WRITES.dial,
        READS.dial,
        WRITE_BACK_COUNT.dial,
        LAST.dial,
        WORK.dial,
        QUERY.dial,
        REPLICAS.dial,
    ],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    disks: Some(&given_disks::Disks {
        nodes: &["M1", "M2", "M3", "M4", "M5"],
        count: "two-questions.replicas",
        fields: &[&given_disks::VERSION, &given_disks::VALUE],
    }),
    cast: &[
        sim::Member::new("A", "Alice"),
        sim::Member::new("M1", "Replica 1"),
        sim::Member::new("M2", "Replica 2"),
        sim::Member::new("M3", "Replica 3"),
        sim::Member::new("M4", "Replica 4"),
        sim::Member::new("M5", "Replica 5"),
        sim::Member::new("B", "Bob").icon(Icon::Man),
    ],
    overridden: |dials| dials.quorums().is_none().then_some(REPLICAS.dial.id),
    most: direct::most,
    breaches: &[
        breach!("two-questions.all-answered"),
        breach!("two-questions.linearizable"),
        breach!("two-questions.writes-kept"),
    ],
    boards: &[&BOARD, &CHOICES],
    instruments: &["history"],
    ..Entry::of(&SCENE)
};

const fn store(leads: Leads, holds: usize, reads: Reads) -> Rules {
    Rules { leads, holds, reads, keeps_votes: true, asks_first: false, in_order: false }
}

/// The dial that selects one of four predefined stores, or a custom one.
pub(crate) const STORE: DialOf<Rules> = choices!(
    "store",
    say!("dial.two-questions.store"),
    say!("dial.two-questions.store.effect"),
    [
        (
            "nearest",
            say!("dial.two-questions.store.nearest"),
            store(Leads::Nobody, 1, Reads::Newest { of: 1, told: 1 })
        ),
        (
            "majority",
            say!("dial.two-questions.store.majority"),
            store(Leads::Nobody, 2, Reads::Newest { of: 2, told: 2 })
        ),
        ("leader", say!("dial.two-questions.store.leader"), store(Leads::WhoHearsNone, 1, Reads::Leader)),
        (
            "own-reads",
            say!("dial.two-questions.store.own-reads"),
            store(Leads::First, 1, Reads::Newest { of: 1, told: 1 })
        ),
        (
            "mixed",
            say!("dial.promises.store.mixed"),
            store(Leads::Nobody, MIXED, Reads::Newest { of: MIXED, told: MIXED })
        ),
    ],
    "own-reads",
);

/// The dial that enables the network partition.
pub(crate) const LINE: DialOf<bool> = choices!(
    "line",
    say!("dial.two-questions.line"),
    say!("dial.two-questions.line.effect"),
    [
        ("holds", say!("dial.two-questions.line.holds"), false),
        ("cut", say!("dial.two-questions.line.cut"), true)
    ],
    "cut",
);

/// The parameter (dial) that adds a final write by client A. This makes data loss evident: if that value
/// disappears, no newer write can have replaced it.
const LAST: DialOf<bool> = choices!(
    "last",
    say!("dial.two-questions.last"),
    say!("dial.two-questions.last.effect"),
    [("b", say!("dial.two-questions.last.b"), false), ("a", say!("dial.two-questions.last.a"), true)],
    "b",
);

/// The dial that shortens the run to one write and one read.
const WORK: DialOf<bool> = choices!(
    "work",
    say!("dial.promises.work"),
    say!("dial.two-questions.work.effect"),
    [
        ("many", say!("dial.two-questions.work.many"), false),
        ("write-then-read", say!("dial.two-questions.work.write-then-read"), true)
    ],
    "many",
);

const A: NodeId = NodeId(0);
const M1: NodeId = NodeId(1);
const M2: NodeId = NodeId(2);
const M3: NodeId = NodeId(3);
const B: NodeId = NodeId(4);
const MEMBERS: [NodeId; 3] = [M1, M2, M3];

const CUT: TrueTime = TrueTime(2_000_000_000);
const JOINED: TrueTime = TrueTime(8_000_000_000);

/// Returns the rules of the chosen store, with quorums of at most `replicas`.
fn rules(dials: Dials<'_>, replicas: usize) -> Rules {
    let rules = dials.get(STORE);
    if rules.holds != MIXED {
        return rules;
    }
    let reads = Reads::Newest { of: dials.get(READS).min(replicas), told: dials.get(WRITE_BACK_COUNT) };
    store(dials.get(LEADS), dials.get(WRITES).min(replicas), reads)
}

fn pace(node: NodeId, is_short: bool) -> Pace {
    let (min, step) = if is_short { (400, 100) } else { (1_000, 200) };
    let patience = Duration::millis(min + step * u64::from(node.0));
    Pace { beat: Duration::millis(500), shortest: patience, patience, spread: Duration::ZERO, orders: 0 }
}

fn stage(dials: Dials<'_>) -> Stage {
    let (rules, quorums) = (rules(dials, MEMBERS.len()), dials.quorums());
    let (is_short, queries) = (dials.get(WORK), dials.get(QUERY));
    // In the short run a client gives up after a failover and before a replica's first retry.
    let (timeout, end) = if is_short { (480, 2_740) } else { (2_500, 10_000) };
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            A => Box::new(Customer::new(vec![M1], Duration::millis(timeout))),
            B => Box::new(Customer::new(vec![M3], Duration::millis(timeout))),
            _ => Box::new(Member::new(node, &MEMBERS, rules, pace(node, is_short)).querying(queries)),
        }
    };
    let client = |name: &str| NodeSpec::new(name, Role::Client);
    let member = |name: &str| NodeSpec::new(name, Role::Server);
    let bob = quorums.map_or(B, |it| NodeId(it.replicas as u16 + 1));
    let mut stage = Stage {
        nodes: vec![client("A"), member("M1"), member("M2"), member("M3"), client("B")],
        topology: topology(),
        spawn: Arc::new(spawn),
        script: script(dials, rules.leads != Leads::Nobody, bob),
        horizon: TrueTime::ZERO + Duration::millis(end),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    };
    if let Some(quorums) = quorums {
        direct::adapt(dials, quorums, &mut stage);
    }
    stage
}

fn topology() -> Topology {
    let (at, ms) = (Place::at, Duration::millis);
    let mut topology =
        Topology::unlinked(vec![at(0.08, 0.5), at(0.3, 0.5), at(0.5, 0.15), at(0.7, 0.5), at(0.92, 0.5)]);
    for (a, b, way) in [(A, M1, 1), (M1, M2, 20), (M1, M3, 20), (M2, M3, 20), (M3, B, 1)] {
        topology.join(a, b, ms(way));
    }
    topology
}

fn script(dials: Dials<'_>, has_leader: bool, bob: NodeId) -> Script {
    let (at, is_short) = (Duration::millis, dials.get(WORK));
    let mut script = Script::default();
    if has_leader {
        script.order(at(if is_short { 400 } else { 100 }), M1, LEAD, 1);
    }
    if dials.get(LINE) {
        script.act(at(2_000), Act::Partition { group: vec![A, M1], one_way: false });
        script.act(at(8_000), Act::Join { group: vec![A, M1] });
    }
    if is_short {
        let is_early = dials.has_recovery() && !dials.get(LINE);
        let (write, read) = if is_early { (50, 300) } else { (2_100, 2_250) };
        script.order(at(write), A, WRITE, 1);
        script.order(at(read), bob, READ, 0);
        return script;
    }
    for (after, client, what, value) in [
        (1_000, A, WRITE, 1),
        (1_005, bob, READ, 0),
        (1_300, A, READ, 0),
        (1_500, bob, WRITE, 2),
        (1_505, A, READ, 0),
        (1_700, bob, READ, 0),
        // The partition, if enabled, has started by this point.
        (2_300, A, WRITE, 3),
        (2_400, bob, READ, 0),
        (5_000, bob, WRITE, 4),
        (5_200, A, READ, 0),
        (9_000, A, READ, 0),
        (9_100, bob, READ, 0),
    ] {
        script.order(at(after), client, what, value);
    }
    if dials.get(LAST) {
        script.order(at(6_500), A, WRITE, 5);
    }
    script
}

/// A table of how the four stores behave with and without a partition.
static BOARD: Board = Board {
    id: "stores",
    scene: "two-questions",
    says: say!("board.two-questions"),
    asks: &[Ask::Holds("all-answered", "")],
    runs: 10,
    rows: &[
        Line::new(say!("board.two-questions.the-nearest-member-answers"), &["two-questions.store = nearest"])
            .meaning(say!("board.two-questions.the-nearest-member-answers.means")),
        Line::new(say!("board.two-questions.newest-of-a-majority"), &["two-questions.store = majority"])
            .meaning(say!("board.two-questions.newest-of-a-majority.means")),
        Line::new(say!("board.two-questions.one-leader-answers"), &["two-questions.store = leader"])
            .meaning(say!("board.two-questions.one-leader-answers.means")),
        Line::new(
            say!("board.two-questions.one-writes-each-answers-reads"),
            &["two-questions.store = own-reads"],
        )
        .meaning(say!("board.two-questions.one-writes-each-answers-reads.means")),
    ],
    columns: &[
        Line::new(say!("board.two-questions.cut-all-are-answered"), &[JITTER, "two-questions.line = cut"])
            .meaning(say!("board.two-questions.cut-all-are-answered.means")),
        Line::new(say!("board.two-questions.cut-keeps"), &[JITTER, "two-questions.line = cut"])
            .meaning(say!("board.two-questions.cut-keeps.means"))
            .asking(LINEARIZABLE),
        Line::new(say!("board.two-questions.holds-keeps"), &[JITTER, "two-questions.line = holds"])
            .meaning(say!("board.two-questions.holds-keeps.means"))
            .asking(LINEARIZABLE),
        Line::new(say!("board.two-questions.holds-b-reads-writes-in-ms"), &["two-questions.line = holds"])
            .meaning(say!("board.two-questions.holds-b-reads-writes-in-ms.means"))
            .asking(&[Ask::Reads(|run| costs(run.trace(), B))]),
        Line::new(say!("board.two-questions.so-it-is"), &["two-questions.line = cut"])
            .meaning(say!("board.two-questions.so-it-is.means"))
            .asking(&[Ask::Sums(class)]),
    ],
};

/// A table of the PACELC trade-offs of the two stores used in the lesson.
static CHOICES: Board = Board {
    id: "choices",
    scene: "two-questions",
    says: say!("board.two-questions"),
    asks: &[Ask::Holds("all-answered", "")],
    runs: 10,
    rows: &[
        Line::new(
            say!("board.two-questions.the-nearest-member-answers"),
            &[SHORT, "two-questions.store = nearest"],
        ),
        Line::new(say!("board.two-questions.quorum"), &[SHORT, "two-questions.store = majority"]),
    ],
    columns: &[
        Line::new(say!("board.two-questions.cut-all-are-answered"), &[JITTER, "two-questions.line = cut"]),
        Line::new(say!("board.two-questions.cut-keeps"), &[JITTER, "two-questions.line = cut"])
            .asking(LINEARIZABLE),
        Line::new(say!("board.two-questions.else"), &["two-questions.line = holds"])
            .asking(&[Ask::Reads(|run| read_time(run.trace()).unwrap_or_default())]),
    ],
};

fn read_time(trace: &Trace) -> Option<String> {
    let read = trace.notes().find(|note| note.kind == NoteKind::Read)?;
    Some(read.to?.since(read.from).to_string())
}

const SHORT: &str = "two-questions.work = write-then-read";
const JITTER: &str = "latency.jitter = 2 ms";

/// Makes a column of the results table show whether the runs are linearizable. The table omits weaker
/// consistency models: with a single register, runs look sequentially consistent even if the store does not
/// guarantee it.
const LINEARIZABLE: &[Ask] = &[Ask::Holds("linearizable", "")];

/// Formats the latencies of a client's fastest read and fastest write in milliseconds, as `read/write`.
fn costs(trace: &Trace, client: NodeId) -> String {
    let quickest = |kind| {
        let own = trace.notes().filter(|note| (note.node, note.kind) == (client, kind));
        own.filter_map(|note| Some(note.to?.since(note.from))).min()
    };
    let costs = [NoteKind::Read, NoteKind::Write]
        .map(|kind| quickest(kind).map_or_else(|| "–".to_owned(), |took| (took.0 / 1_000_000).to_string()));
    costs.join("/")
}

/// Returns a store's PACELC class, such as `PA/EL`, from the results in its table row.
///
/// The first half is PA if the store answered all requests during the partition. Otherwise it is PC, or
/// "neither" if the store lost linearizability because of the partition. The second half is EC if the store
/// is linearizable without a partition, and EL if not.
fn class(counted: Counted<'_>) -> String {
    let counts = [counted(0, "all-answered"), counted(1, "linearizable"), counted(2, "linearizable")];
    if counts.iter().any(|(_, runs)| *runs == 0) {
        return String::new();
    }
    let [is_available, in_cut, otherwise] = counts.map(|(held, runs)| held == runs);
    let choice = match (is_available, in_cut || !otherwise) {
        (true, _) => "PA",
        (false, true) => "PC",
        (false, false) => translated!("board.two-questions.neither"),
    };
    format!("{choice}/E{}", if otherwise { "C" } else { "L" })
}

/// Returns whether an operation started during the partition and was still unanswered when it healed.
fn is_unanswered(note: &Note<'_>) -> bool {
    note.kind.is_operation()
        && (CUT..JOINED).contains(&note.from)
        && note.to.is_none_or(|answered| answered >= JOINED)
}

static CLAIMS: [Claim; 6] = [
    Claim {
        id: "all-answered",
        says: say!("claim.two-questions.all-answered"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            match run.is_over || trace.now() >= JOINED {
                false => Verdict::Undecided,
                true => match trace.notes().find(is_unanswered) {
                    Some(open) => Verdict::Broken(open.began),
                    None => Verdict::Holds,
                },
            }
        },
    },
    Claim {
        id: "linearizable",
        says: say!("claim.two-questions.linearizable"),
        scope: Scope::ThisRun,
        check: |run| check_level(run, Level::Linearizable),
    },
    Claim {
        id: "sequential",
        says: say!("claim.two-questions.sequential"),
        scope: Scope::ThisRun,
        check: |run| check_level(run, Level::Sequential),
    },
    Claim {
        id: "causal",
        says: say!("claim.two-questions.causal"),
        scope: Scope::ThisRun,
        check: |run| check_level(run, Level::Causal),
    },
    Claim {
        id: "writes-kept",
        says: say!("claim.two-questions.writes-kept"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            Verdict::in_the_end(run.is_over, trace.events().find(|event| trace.label_word(*event) == UNDONE))
        },
    },
    Claim {
        id: "sides-apart",
        says: say!("claim.two-questions.sides-apart"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(LINE) {
            true => Verdict::unless(read_across_partition(run)),
            false => Verdict::Holds,
        },
    },
];

/// Returns the first read that saw data cross the network partition. Such a read ends during the partition,
/// and returns a value that the other side wrote after the partition began. Returns `None` if a forged
/// message had been received by then.
fn read_across_partition(run: &Evidence<'_>) -> Option<EventId> {
    let is_within = |at: TrueTime| (CUT..JOINED).contains(&at);
    let notes = || run.trace().notes();
    let is_crossed = |read: &Note<'_>| {
        read.kind == NoteKind::Read
            && read.to.is_some_and(is_within)
            && notes().any(|write| {
                write.kind == NoteKind::Write
                    && write.node != read.node
                    && write.number == read.number
                    && is_within(write.from)
            })
    };
    let event = notes().find(is_crossed)?.ended?;
    Some(event).filter(|&event| run.first_forged().is_none_or(|forged| forged > event))
}
