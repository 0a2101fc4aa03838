//! A station that was paused writes with a lease that another one has by now.
//!
//! # What it does
//! L lends a lease for ten seconds, first to G1 and then to G2. Whoever has it corrects the attitude record A: reads it, works
//! for a second, and writes what it read plus its correction. The dial `trouble` says what comes between G1 and its write,
//! `length` how long that takes, `remedy` what is done against it, and `clock` by which clock a station measures its lease.
//!
//! # The assumption it breaks
//! Processes don't pause, and what was sent arrives soon: so that a lease that was valid at the last look is valid when the
//! write arrives.
//!
//! # What to look for
//! Two lanes say at once that they have the lease. Measure the table: each remedy but one fails against some trouble. A token
//! protects only once the record has seen it, and so the next holder has to show it when it reads, not when it writes.
//!
//! # Sources
//! M. Kleppmann, *How to do distributed locking* (2016). Cutting the power of whoever may still be at it is known as STONITH,
//! *shoot the other node in the head*, and as fencing by power.

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime, WallReading};
use lightcone_engine::sim::{
    Act, Dial, Limits, Member, MessageRef, NodeSpec, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::lease::{
    BORROW, CORRECT, Clock, Lock, RECORD, Record, SHOOT, Station, TOKEN, Tokens, Word,
};
use lightcone_words::say;

use super::dials::choices;
use super::extras::board::{Ask, Board, Line};
use super::extras::every_order::EveryOrder;
use super::extras::{Entry, breach};
use super::said::said_by;
use super::{Claim, DialOf, Dials, Question, Scene, Scope, Stage, Verdict};

/// The scene.
pub static SCENE: Scene = Scene {
    id: "ghost",
    number: "2.6",
    question: Question::Decides,
    title: say!("scene.ghost"),
    effect: say!("scene.ghost.effect"),
    doc: lightcone_engine::module_doc!("ghost.rs"),
    epoch: None,
    seed: Seed(33),
    breaks: &["latency", "clocks"],
    turns: &[
        ("latency.jitter", 5_000_000),
        ("latency.tail", 0),
        // The clocks are right until one is set back.
        ("clocks.offset", 0),
        ("clocks.drift", 0),
        ("clocks.sync", 0),
    ],
    dials: &[REMEDY.dial, TROUBLE.dial, LENGTH.dial, CLOCK.dial, FENCE.dial, REFUSED.dial],
    stage,
    claims: &CLAIMS,
    clock: "wall",
    lanes: &[],
};

pub(super) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("L", "Lock"),
        Member::new("G1", "Kourou"),
        Member::new("G2", "Svalbard"),
        Member::new("A", "Storage").labels(&[
            ("record", "stores"),
            ("kept", "added"),
            ("gives up", "gives up adding"),
        ]),
    ],
    breaches: &[breach!("ghost.none-lost"), breach!("ghost.unharmed")],
    boards: &[&BOARD],
    every_order: Some(&ORDERS),
    instruments: &[
        "roles thinks it has lease; among = G1, G2; delay = write; pause = ghost.length; stores = A; \
         kept = record; fence = token; refused = refuses token",
    ],
    ..Entry::of(&SCENE)
};

/// What is done against a holder whose time is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Remedy {
    None,
    LooksAgain,
    /// Its power is cut before the next one gets the lease.
    OffThenNext,
    /// The next one gets the lease, and then its power is cut.
    NextThenOff,
    Tokens(Tokens),
}

const REMEDY: DialOf<Remedy> = choices!(
    "remedy",
    say!("dial.ghost.remedy"),
    say!("dial.ghost.remedy.effect"),
    [
        ("none", say!("dial.ghost.remedy.none"), Remedy::None),
        ("looks-again", say!("dial.ghost.remedy.looks-again"), Remedy::LooksAgain),
        ("off-then-next", say!("dial.ghost.remedy.off-then-next"), Remedy::OffThenNext),
        ("next-then-off", say!("dial.ghost.remedy.next-then-off"), Remedy::NextThenOff),
        ("tokens-at-writes", say!("dial.ghost.remedy.tokens-at-writes"), Remedy::Tokens(Tokens::Writes)),
        (
            "tokens-at-reads-and-writes",
            say!("dial.ghost.remedy.tokens-at-reads-and-writes"),
            Remedy::Tokens(Tokens::All)
        ),
    ],
    "none",
);

/// What comes between G1 and its write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trouble {
    None,
    PausedAtWork,
    PausedWriting,
    SlowWrite,
    ClockSetBack,
}

const TROUBLE: DialOf<Trouble> = choices!(
    "trouble",
    say!("dial.ghost.trouble"),
    say!("dial.ghost.trouble.effect"),
    [
        ("none", say!("dial.ghost.trouble.none"), Trouble::None),
        ("paused-at-work", say!("dial.ghost.trouble.paused-at-work"), Trouble::PausedAtWork),
        ("paused-before-writing", say!("dial.ghost.trouble.paused-before-writing"), Trouble::PausedWriting),
        ("slow-write", say!("dial.ghost.trouble.slow-write"), Trouble::SlowWrite),
        ("clock-set-back", say!("dial.ghost.trouble.clock-set-back"), Trouble::ClockSetBack),
    ],
    "paused-at-work",
);

const LENGTH: DialOf<Duration> = DialOf::time(Dial::nanos(
    "length",
    say!("dial.ghost.length"),
    say!("dial.ghost.length.effect"),
    (1_000_000_000, 30_000_000_000),
    15_000_000_000,
));

const CLOCK: DialOf<Clock> = choices!(
    "clock",
    say!("dial.ghost.clock"),
    say!("dial.ghost.clock.effect"),
    [
        ("monotonic", say!("dial.ghost.clock.monotonic"), Clock::Monotonic),
        ("wall", say!("dial.ghost.clock.wall"), Clock::Wall),
        ("none", say!("dial.ghost.clock.none"), Clock::None),
    ],
    "monotonic",
);

/// Whether the remedy of tokens at writes extends to reads.
const FENCE: DialOf<bool> = choices!(
    "fence",
    say!("dial.ghost.fence"),
    say!("dial.ghost.fence.effect"),
    [
        ("at-write", say!("dial.ghost.fence.at-write"), false),
        ("at-read", say!("dial.ghost.fence.at-read"), true),
    ],
    "at-write",
);

/// What a station does when its write is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Refused {
    GivesUp,
    Retries,
    Resends,
}

const REFUSED: DialOf<Refused> = choices!(
    "refused",
    say!("dial.ghost.refused"),
    say!("dial.ghost.refused.effect"),
    [
        ("gives-up", say!("dial.ghost.refused.gives-up"), Refused::GivesUp),
        ("retries", say!("dial.ghost.refused.retries"), Refused::Retries),
        ("resends", say!("dial.ghost.refused.resends"), Refused::Resends),
    ],
    "gives-up",
);

const L: NodeId = NodeId(0);
const G1: NodeId = NodeId(1);
const G2: NodeId = NodeId(2);
const A: NodeId = NodeId(3);

/// One way, by a relay in a high orbit.
const WAY: Duration = Duration::millis(200);

/// Corrections are powers of two, so that a value says which are in it.
const FIRST: u64 = 1;
const SECOND: u64 = 2;
const THIRD: u64 = 4;

fn stage(dials: Dials<'_>) -> Stage {
    let (remedy, clock) = (dials.get(REMEDY), dials.get(CLOCK));
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.5, 0.12), at(0.12, 0.5), at(0.88, 0.5), at(0.5, 0.88)]);
    for station in [G1, G2] {
        topology.join(L, station, WAY);
        topology.join(station, A, WAY);
    }
    let tokens = match remedy {
        Remedy::Tokens(_) if dials.get(FENCE) => Tokens::All,
        Remedy::Tokens(tokens) => tokens,
        _ => Tokens::None,
    };
    let refused = dials.get(REFUSED);
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            L => Box::new(Lock::default()),
            A => Box::new(Record::new(tokens)),
            _ => Box::new(
                Station::new(L, A, remedy == Remedy::LooksAgain, tokens, clock)
                    .retrying(refused == Refused::Retries)
                    .resending(refused == Refused::Resends),
            ),
        }
    };
    let node = |name, role| NodeSpec::new(name, role);
    Stage {
        nodes: vec![
            node("L", Role::Server),
            node("G1", Role::Station),
            node("G2", Role::Station),
            node("A", Role::Server),
        ],
        topology,
        spawn: Arc::new(spawn),
        script: script(remedy, dials.get(TROUBLE), dials.get(LENGTH)),
        horizon: TrueTime::ZERO + Duration::secs(40),
        stay_least: Duration::millis(20),
        limits: Limits::default(),
    }
}

/// L lends the lease to G1 from 0.3 s to 10.3 s and then to G2. G1 begins its correction at 1 s and writes at 2.1 s, G2 ten
/// seconds later.
fn script(remedy: Remedy, trouble: Trouble, length: Duration) -> Script {
    let mut script = Script::default();
    script.order(Duration::millis(100), G1, BORROW, 0);
    script.order(Duration::secs(1), G1, CORRECT, FIRST);
    match trouble {
        Trouble::None => {}
        Trouble::PausedAtWork | Trouble::PausedWriting => {
            let from = Duration::millis(if trouble == Trouble::PausedAtWork { 1_700 } else { 2_050 });
            script.act(from, Act::Pause(G1)).act(from + length, Act::Resume(G1));
        }
        Trouble::SlowWrite => {
            // The first thing that it says to A is its question.
            let write = MessageRef { from: G1, to: A, nth: 1, copy: 0 };
            script.act(Duration::millis(2_105), Act::Delay(write, length));
        }
        Trouble::ClockSetBack => {
            let at = Duration::secs(9);
            script.act(at, Act::SetClock(G1, WallReading(at.0 as i64 - length.0 as i64)));
            script.order(Duration::millis(12_200), G1, CORRECT, THIRD);
        }
    }
    let off = match remedy {
        Remedy::OffThenNext => Some(Duration::millis(10_350)),
        Remedy::NextThenOff => Some(Duration::secs(12)),
        Remedy::None | Remedy::LooksAgain | Remedy::Tokens(_) => None,
    };
    if let Some(off) = off {
        script.order(off, L, SHOOT, G1.0.into()).act(off, Act::Crash(G1));
    }
    script.order(Duration::millis(10_200), G2, BORROW, 0);
    script.order(Duration::secs(11), G2, CORRECT, SECOND);
    script
}

/// The six troubles against the five remedies and none.
static BOARD: Board = Board {
    id: "troubles",
    scene: "ghost",
    says: say!("board.ghost"),
    asks: &[Ask::Breaks("unharmed", "")],
    runs: 10,
    rows: &[
        Line::new(say!("board.ghost.paused-15-s-at-work"), &["ghost.trouble = paused-at-work"])
            .meaning(say!("board.ghost.paused-15-s-at-work.means")),
        Line::new(say!("board.ghost.paused-15-s-about-to-write"), &["ghost.trouble = paused-before-writing"])
            .meaning(say!("board.ghost.paused-15-s-about-to-write.means")),
        Line::new(
            say!("board.ghost.paused-9.3-s"),
            &["ghost.trouble = paused-at-work", "ghost.length = 9.3 s"],
        )
        .meaning(say!("board.ghost.paused-9.3-s.means")),
        Line::new(
            say!("board.ghost.write-takes-11-s"),
            &["ghost.trouble = slow-write", "ghost.length = 11 s"],
        )
        .meaning(say!("board.ghost.write-takes-11-s.means")),
        Line::new(
            say!("board.ghost.write-takes-9.3-s"),
            &["ghost.trouble = slow-write", "ghost.length = 9.3 s"],
        )
        .meaning(say!("board.ghost.write-takes-9.3-s.means")),
        Line::new(
            say!("board.ghost.wall-clock-set-back-8-s"),
            &["ghost.trouble = clock-set-back", "ghost.length = 8 s", "ghost.clock = wall"],
        )
        .meaning(say!("board.ghost.wall-clock-set-back-8-s.means")),
    ],
    columns: &[
        Line::new(say!("board.ghost.none"), &["ghost.remedy = none"]).meaning(say!("board.ghost.none.means")),
        Line::new(say!("board.ghost.looks-again"), &["ghost.remedy = looks-again"])
            .meaning(say!("board.ghost.looks-again.means")),
        Line::new(say!("board.ghost.power-off-then-next"), &["ghost.remedy = off-then-next"])
            .meaning(say!("board.ghost.power-off-then-next.means")),
        Line::new(say!("board.ghost.next-then-power-off"), &["ghost.remedy = next-then-off"])
            .meaning(say!("board.ghost.next-then-power-off.means")),
        Line::new(say!("board.ghost.tokens-at-writes"), &["ghost.remedy = tokens-at-writes"])
            .meaning(say!("board.ghost.tokens-at-writes.means")),
        Line::new(say!("board.ghost.tokens-at-reads-too"), &["ghost.remedy = tokens-at-reads-and-writes"])
            .meaning(say!("board.ghost.tokens-at-reads-too.means")),
    ],
};

/// However late a message comes and however long a station is paused: with all troubles of the table, and every other.
static ORDERS: EveryOrder = EveryOrder {
    scene: "ghost",
    claim: "none-lost",
    sets: &[("ghost.trouble", "none"), ("ghost.clock", "none"), ("ghost.refused", "gives-up")],
    losses: 0,
    crashes: 0,
    loses_patience: |_| true,
    within: say!("orders.ghost"),
    notes: None,
    is_broken: |nodes, _| nodes[A.index()].program().is_some_and(Record::has_lost),
};

static CLAIMS: [Claim; 4] = [
    Claim {
        id: "one-writes",
        says: say!("claim.ghost.one-writes"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let is_late = |write: &Write| {
                let newer = trace.events().take(write.at.index()).find(|&event| {
                    trace.node(event) == L
                        && trace.label_word(event) == TOKEN
                        && trace.label_number(event) > Some(write.token)
                });
                newer.is_some()
            };
            Verdict::in_the_end(run.is_over, writes(trace).find(is_late).map(|write| write.at))
        },
    },
    Claim {
        id: "none-lost",
        says: say!("claim.ghost.none-lost"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, first_lost(run.trace())),
    },
    Claim {
        id: "unharmed",
        says: say!("claim.ghost.unharmed"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let offender = [first_lost(trace), first_lower(trace)].into_iter().flatten().min();
            Verdict::in_the_end(run.is_over, offender)
        },
    },
    Claim {
        id: "no-lower-token",
        says: say!("claim.ghost.no-lower-token"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(REMEDY) {
            Remedy::Tokens(_) => Verdict::unless(first_lower(run.trace())),
            _ => Verdict::Holds,
        },
    },
];

/// A write that the record has taken.
struct Write {
    at: EventId,
    token: u32,
    value: u32,
}

/// The writes that the record has taken, in order, by what it received.
fn writes(trace: &Trace) -> impl Iterator<Item = Write> {
    let taken = trace.events().filter(|&event| trace.node(event) == A && trace.label_word(event) == RECORD);
    taken.filter_map(|at| match said_by(trace, trace.previous(at)?)? {
        Word::Write { token, value, .. } => Some(Write { at, token, value }),
        _ => None,
    })
}

/// The first write that the record took under a lower token than one before it.
fn first_lower(trace: &Trace) -> Option<EventId> {
    let mut highest = 0;
    let is_lower = |write: &Write| {
        let is_lower = write.token < highest;
        highest = highest.max(write.token);
        is_lower
    };
    writes(trace).find(is_lower).map(|write| write.at)
}

/// The first write that took away a correction that the record had accepted, whether or not its writer heard of that.
fn first_lost(trace: &Trace) -> Option<EventId> {
    let mut before = 0;
    let takes_away = |write: &Write| {
        let lost = before & !write.value;
        before = write.value;
        lost != 0
    };
    writes(trace).find(takes_away).map(|write| write.at)
}
