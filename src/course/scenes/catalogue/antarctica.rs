//! Three healthy satellites fail to elect a leader because their votes keep splitting.
//!
//! # What it does
//! S1 leads five satellites and issues a command each second. After two seconds, S1 and S2 lose contact with
//! the others for twelve seconds. A satellite that hears from no leader for half a second becomes a candidate
//! and requests votes. The dials set the number of satellites, which of them lose contact, how a leader is
//! chosen, and the spread of the election timeouts.
//!
//! # The assumption it breaks
//! That one node always acts first.
//!
//! # What to look for
//! Three satellites with equal timeouts become candidates at the same moment. Each votes for itself, none
//! gets a majority, and all retry at the same moment. Then let a satellite lead without votes when it hears
//! from no leader: both sides of the partition confirm commands, and one side's commands are undone when the
//! partition heals.
//!
//! This is Raft's election without its log. Raft denies a vote to a candidate whose log is behind; here any
//! candidate can win, and adopts the newest value among its voters.
//!
//! # Sources
//! D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm* (2014), section 9.3:
//! without randomised timeouts, elections took more than ten seconds; with a spread of 5 ms, the median of
//! 1,000 runs was 287 ms. D. Ongaro, *Consensus: Bridging Theory and Practice* (2014), section 9.6: pre-vote.
//! GitHub, *October 21 post-incident analysis* (2018): a Raft quorum decided the failover, but writes had
//! been confirmed before they were replicated, so two sites diverged.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Ratio, Seed, TrueTime};
use lightcone_engine::sim::{
    self, Act, Dial, EventKind, Limits, NodeSpec, Role, Script, Topology, Trace, Unit,
};
use lightcone_programs::round::majority;
use lightcone_programs::store::{LEAD, LEADS, Leads, Member, Pace, Reads, Rules, UNDONE};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::board::{Ask, Board, Line};
use crate::scenes::extras::every_order::EveryOrder;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene about leader election and split votes.
pub(crate) static SCENE: Scene = Scene {
    id: "antarctica",
    number: "3.1",
    question: Question::Decides,
    title: say!("scene.antarctica"),
    effect: say!("scene.antarctica.effect"),
    doc: lightcone_engine::module_doc!("antarctica.rs"),
    epoch: None,
    seed: Seed(7),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[NEEDS_VOTES.dial, SPREAD.dial, SATELLITES.dial, LOST.dial, ASKS_FIRST.dial, VOTES.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        sim::Member::new("S1", "Vega").labels(&[
            ("yes", "granted: term"),
            ("no", "rejected: term"),
            ("keep", "command"),
            ("kept", "ack"),
            ("order", "confirms command"),
        ]),
        sim::Member::new("S2", "Lyra"),
        sim::Member::new("S3", "Orion"),
        sim::Member::new("S4", "Draco"),
        sim::Member::new("S5", "Cygnus"),
    ],
    breaches: &[
        breach!("antarctica.no-order-undone"),
        breach!("antarctica.leader-stays"),
        breach!("antarctica.one-leads"),
    ],
    boards: &[&BOARD],
    every_order: Some(&ORDERS),
    counterexample: |trace| {
        // Two majorities in one term must share a voter, which can vote twice only after a restart. The
        // search allows one crash, so the restarted node is that voter.
        let restart = trace.events().find(|&event| trace.kind(event) == EventKind::Restart)?;
        Some(say!("antarctica.voted-twice", node = trace.shown_name(trace.node(restart))))
    },
    instruments: &["roles leads term; show = order; cards = command"],
    ..Entry::of(&SCENE)
};

const NEEDS_VOTES: DialOf<bool> = choices!(
    "leader",
    say!("dial.antarctica.leader"),
    say!("dial.antarctica.leader.effect"),
    [
        ("votes", say!("dial.antarctica.leader.votes"), true),
        ("silence", say!("dial.antarctica.leader.silence"), false)
    ],
    "votes",
);

const SPREAD: DialOf<Duration> = DialOf::time(
    Dial::nanos(
        "spread",
        say!("dial.antarctica.spread"),
        say!("dial.antarctica.spread.effect"),
        (0, 500_000_000),
        0,
    )
    .even(),
);

const SATELLITES: DialOf<u64> = DialOf::count(Dial::number(
    "satellites",
    say!("dial.antarctica.satellites"),
    say!("dial.antarctica.satellites.effect"),
    Unit::Count,
    (3, 5),
    5,
));

/// Which satellites are partitioned from the others.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lost {
    /// Only satellite S1 is partitioned, for twelve seconds.
    One,
    /// Satellites S1 and S2 are partitioned, for twelve seconds.
    Two,
    /// The highest-numbered satellite is partitioned, for five seconds.
    Last,
}

const LOST: DialOf<Lost> = choices!(
    "lost",
    say!("dial.antarctica.lost"),
    say!("dial.antarctica.lost.effect"),
    [
        ("s1", say!("dial.antarctica.lost.s1"), Lost::One),
        ("s1-and-s2", say!("dial.antarctica.lost.s1-and-s2"), Lost::Two),
        ("last", say!("dial.antarctica.lost.last"), Lost::Last),
    ],
    "s1-and-s2",
);

const ASKS_FIRST: DialOf<bool> = choices!(
    "asks-first",
    say!("dial.antarctica.asks-first"),
    say!("dial.antarctica.asks-first.effect"),
    [
        ("no", say!("dial.antarctica.asks-first.no"), false),
        ("yes", say!("dial.antarctica.asks-first.yes"), true)
    ],
    "no",
);

const VOTES: DialOf<bool> = choices!(
    "votes",
    say!("dial.antarctica.votes"),
    say!("dial.antarctica.votes.effect"),
    [
        ("disk", say!("dial.antarctica.votes.disk"), true),
        ("memory", say!("dial.antarctica.votes.memory"), false)
    ],
    "disk",
);

const S1: NodeId = NodeId(0);

/// The one-way latency between two satellites.
const LATENCY: Duration = Duration::millis(20);

const HEARTBEAT_INTERVAL: Duration = Duration::millis(200);
const TIMEOUT: Duration = Duration::millis(500);
/// The number of heartbeats per command, chosen so that the leader issues one command a second.
const BEATS_PER_ORDER: u32 = 5;

/// The time at which the network partition starts.
const CUT: Duration = Duration::secs(2);
/// The time at which the partition heals if only the last satellite is cut off.
const BACK: Duration = Duration::secs(7);
/// The time by which a new leader is expected.
const ELECTION_DEADLINE: Duration = Duration::secs(12);
/// The time at which the partition heals in the other cases.
const JOINED: Duration = Duration::secs(14);

fn stage(dials: Dials<'_>) -> Stage {
    let count = dials.get(SATELLITES) as usize;
    let all: Vec<NodeId> = NodeId::first(count).collect();
    let (leads, holds) = match dials.get(NEEDS_VOTES) {
        true => (Leads::Elected { votes: majority(count) }, majority(count)),
        false => (Leads::WhoHearsNone, 1),
    };
    let (keeps_votes, asks_first) = (dials.get(VOTES), dials.get(ASKS_FIRST));
    let rules = Rules { leads, holds, reads: Reads::Leader, keeps_votes, asks_first, in_order: false };
    let spread = dials.get(SPREAD);
    let pace = Pace {
        beat: HEARTBEAT_INTERVAL,
        shortest: TIMEOUT,
        patience: TIMEOUT,
        spread,
        orders: BEATS_PER_ORDER,
    };
    let (group, until) = match dials.get(LOST) {
        Lost::One => (all[..1].to_vec(), JOINED),
        Lost::Two => (all[..2].to_vec(), JOINED),
        Lost::Last => (all[count - 1..].to_vec(), BACK),
    };
    let mut script = Script::default();
    // The offset ensures that no heartbeat is in flight when the partition starts.
    script.order(Duration::millis(100), S1, LEAD, 1);
    script.act(CUT, Act::Partition { group: group.clone(), one_way: false });
    script.act(until, Act::Join { group });
    let members = all.clone();
    Stage {
        nodes: all.iter().map(|node| NodeSpec::new(format!("S{}", node.0 + 1), Role::Satellite)).collect(),
        topology: Topology::mesh(count, LATENCY),
        spawn: Arc::new(move |node| Box::new(Member::new(node, &members, rules, pace))),
        script,
        horizon: TrueTime::ZERO + Duration::secs(16),
        // A crashed node may restart immediately, because the search looks for a vote forgotten in a restart.
        stay_least: Duration::ZERO,
        limits: Limits::default(),
    }
}

/// A table of how often an election succeeds, for different spreads of the election timeout.
static BOARD: Board = Board {
    id: "spread",
    scene: "antarctica",
    says: say!("board.antarctica"),
    asks: &[Ask::Holds("somebody-leads", "")],
    runs: 50,
    rows: &[
        Line::new(say!("board.antarctica.spread-over-1-ms"), &["antarctica.spread = 1 ms"])
            .meaning(say!("board.antarctica.spread-over-1-ms.means")),
        Line::new(say!("board.antarctica.10-ms"), &["antarctica.spread = 10 ms"]),
        Line::new(say!("board.antarctica.20-ms"), &["antarctica.spread = 20 ms"]),
        Line::new(say!("board.antarctica.50-ms"), &["antarctica.spread = 50 ms"]),
        Line::new(say!("board.antarctica.200-ms"), &["antarctica.spread = 200 ms"]),
    ],
    columns: &[
        Line::new(say!("board.antarctica.five-satellites-two-lost"), &["antarctica.satellites = 5"])
            .meaning(say!("board.antarctica.five-satellites-two-lost.means")),
        Line::new(
            say!("board.antarctica.three-one-lost"),
            &["antarctica.satellites = 3", "antarctica.lost = s1"],
        )
        .meaning(say!("board.antarctica.three-one-lost.means")),
    ],
};

/// An exhaustive search of one election among three nodes, with at most one crash and arbitrary message
/// delays.
static ORDERS: EveryOrder = EveryOrder {
    scene: "antarctica",
    claim: "one-leads",
    sets: &[("antarctica.satellites", "3"), ("antarctica.lost", "s1"), ("antarctica.spread", "0")],
    needs: &[("antarctica.leader", "votes")],
    losses: 0,
    crashes: 1,
    // Bound the search: no node starts a third term, and a leader does not repeat its heartbeat.
    loses_patience: |node| {
        Ok(node.program::<Member>()?.is_some_and(|member| member.leads().is_none() && member.term() < 2))
    },
    within: say!("orders.antarctica"),
    notes: None,
    is_broken: |nodes, _| {
        let mut led = Vec::new();
        for node in nodes {
            led.extend(node.program()?.and_then(Member::leads));
        }
        Ok(led.iter().enumerate().any(|(nth, term)| led[..nth].contains(term)))
    },
};

static CLAIMS: [Claim; 6] = [
    Claim {
        id: "somebody-leads",
        says: say!("claim.antarctica.somebody-leads"),
        scope: Scope::ThisRun,
        check: |run| {
            let is_closed = run.is_over || run.trace().now().since_epoch() >= ELECTION_DEADLINE;
            match run.dial(NEEDS_VOTES) && leads_in_time(run.trace()) {
                true => Verdict::Holds,
                false if is_closed => Verdict::Broken(None),
                false => Verdict::Undecided,
            }
        },
    },
    Claim {
        id: "no-order-undone",
        says: say!("claim.antarctica.no-order-undone"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, labelled(run.trace(), UNDONE).next()),
    },
    Claim {
        id: "leader-stays",
        says: say!("claim.antarctica.leader-stays"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let is_later = |&event: &EventId| trace.at(event).since_epoch() >= BACK;
            match run.dial(LOST) {
                Lost::Last => Verdict::in_the_end(run.is_over, labelled(trace, LEADS).find(is_later)),
                Lost::One | Lost::Two => Verdict::once(run.is_over),
            }
        },
    },
    Claim {
        id: "spread-helps",
        says: say!("claim.antarctica.spread-helps"),
        scope: Scope::Rate(Ratio::percent(99)),
        check: |run| {
            let dials = [
                ("antarctica.spread", "200000000"),
                ("antarctica.leader", "votes"),
                ("antarctica.satellites", "5"),
                ("antarctica.lost", "s1-and-s2"),
            ];
            match run.is_over {
                false => Verdict::Undecided,
                true if run.twin(&dials, leads_in_time) => Verdict::Holds,
                true => Verdict::Broken(None),
            }
        },
    },
    Claim {
        id: "one-leads",
        says: say!("claim.antarctica.one-leads"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, second_leader(run)),
    },
    Claim {
        id: "one-leader-a-term",
        says: say!("claim.antarctica.one-leader-a-term"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(NEEDS_VOTES) && run.dial(VOTES) {
            true => Verdict::unless(second_leader(run)),
            false => Verdict::Holds,
        },
    },
];

/// Returns the events labelled `word`.
fn labelled<'t>(trace: &'t Trace, word: &'static str) -> impl Iterator<Item = EventId> + 't {
    trace.events().filter(move |&event| trace.label_word(event) == word)
}

/// Returns whether a satellite became leader between the start of the partition and the deadline
/// `ELECTION_DEADLINE`.
fn leads_in_time(trace: &Trace) -> bool {
    labelled(trace, LEADS).any(|event| (CUT..ELECTION_DEADLINE).contains(&trace.at(event).since_epoch()))
}

/// Returns the first event at which a term gained a second leader, unless a forged message was received by
/// then.
fn second_leader(run: &Evidence<'_>) -> Option<EventId> {
    let (trace, mut leaders) = (run.trace(), BTreeMap::new());
    let is_second = |&event: &EventId| {
        let node = trace.node(event);
        trace.kind(event) == EventKind::Decide
            && *leaders.entry(trace.label_number(event)).or_insert(node) != node
    };
    let second = labelled(trace, LEADS).find(is_second)?;
    Some(second).filter(|&second| run.first_forged().is_none_or(|forged| forged > second))
}
