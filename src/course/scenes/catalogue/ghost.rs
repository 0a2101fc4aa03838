//! A station resumes from a pause and writes under a lease that now belongs to another station.
//!
//! # What it does
//! L grants a ten-second lease, first to G1 and then to G2. The holder corrects the attitude record A: it
//! reads the value, works for a second, and writes the value plus its correction. The dial `trouble` selects
//! what disrupts G1's write, and `length` for how long. `remedy` selects a mitigation, and `clock` the clock
//! with which a station times its lease.
//!
//! # The assumption it breaks
//! Processes don't pause and messages arrive promptly, so a lease that was valid when last checked is still
//! valid when the write arrives.
//!
//! # What to look for
//! Two stations believe that they hold the lease at the same time. Measure the table: every mitigation but
//! one fails in some case. A fencing token protects the record only once the record has seen it, so the next
//! holder must present it when it reads, not only when it writes.
//!
//! # Sources
//! M. Kleppmann, *How to do distributed locking* (2016). Cutting the power of a node that may still be active
//! is known as STONITH, *shoot the other node in the head*, or power fencing.

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, Seed, TrueTime, WallReading};
use lightcone_engine::sim::{
    Act, Dial, EventKind, Limits, Member, MessageRef, NodeSpec, Place, Program, Role, Script, Topology,
};
use lightcone_programs::lease::{
    BORROW, CORRECT, Clock, Lock, RECORD, Record, SHOOT, Station, TOKEN, Tokens, Word, counter,
};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::board::{Ask, Board, Line};
use crate::scenes::extras::every_order::EveryOrder;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::received::received_message;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene about expired leases and fencing tokens.
pub(crate) static SCENE: Scene = Scene {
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
        // The clocks are accurate until the script sets one back.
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

pub(in crate::scenes) static ENTRY: Entry = Entry {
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

/// The mitigation against writes by a station whose lease has expired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Remedy {
    None,
    LooksAgain,
    /// The old holder is powered off before the next one gets the lease.
    OffThenNext,
    /// The next holder gets the lease, and then the old one is powered off.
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

/// The failure that makes station G1 write after its lease has expired.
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

/// The parameter (dial) that selects when fencing tokens apply: on writes only (`false`), or on both reads
/// and writes (`true`).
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

/// The one-way latency of each link, via a relay in high orbit.
const LATENCY: Duration = Duration::millis(200);

/// The amount that the first lease holder adds to the shared record. Each update adds a different power of
/// two, so the stored sum shows which updates survived.
const FIRST: u64 = 1;
/// The amount that the second update adds.
const SECOND: u64 = 2;
/// The amount that the third update adds.
const THIRD: u64 = 4;

/// Returns whether the stations increment a counter continually. The other fixes and the scripted failures
/// depend on the timing of the lesson's two updates.
fn has_counter(dials: Dials<'_>) -> bool {
    dials.has_recovery()
        && dials.get(TROUBLE) == Trouble::None
        && matches!(dials.get(REMEDY), Remedy::None | Remedy::Tokens(_))
}

fn stage(dials: Dials<'_>) -> Stage {
    let (remedy, clock) = (dials.get(REMEDY), dials.get(CLOCK));
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.5, 0.12), at(0.12, 0.5), at(0.88, 0.5), at(0.5, 0.88)]);
    for station in [G1, G2] {
        topology.join(L, station, LATENCY);
        topology.join(station, A, LATENCY);
    }
    let tokens = match remedy {
        Remedy::Tokens(_) if dials.get(FENCE) => Tokens::All,
        Remedy::Tokens(tokens) => tokens,
        _ => Tokens::None,
    };
    let refused = dials.get(REFUSED);
    let (has_counter, obeys_stale_expiry) = (has_counter(dials), dials.obeys_stale_expiry());
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            L if has_counter => Box::new(counter::Lock::new(obeys_stale_expiry)),
            A if has_counter => Box::new(counter::Storage::new(tokens)),
            G1 if has_counter => Box::new(counter::Client::new(L, A, tokens, Duration::millis(100))),
            G2 if has_counter => Box::new(counter::Client::new(L, A, tokens, Duration::millis(1_200))),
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
        script: if has_counter {
            Script::default()
        } else {
            script(remedy, dials.get(TROUBLE), dials.get(LENGTH))
        },
        horizon: TrueTime::ZERO + Duration::secs(40),
        stay_least: Duration::millis(20),
        limits: Limits::default(),
    }
}

/// Builds the scene's schedule of commands and faults. Station G1 holds the lease from 0.3 s to 10.3 s, and
/// then G2 gets it. G1 starts a read-modify-write of the shared record at 1 s, and writes at 2.1 s. G2 does
/// the same ten seconds later.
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
            // G1's first message to A is the read, so the write has index 1.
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

/// A table that tests six failures against five mitigations and a baseline.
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

/// An exhaustive search with arbitrary message delays and pauses. It covers the failures in `BOARD` and every
/// other timing.
static ORDERS: EveryOrder = EveryOrder {
    scene: "ghost",
    claim: "none-lost",
    sets: &[("ghost.trouble", "none"), ("ghost.clock", "none")],
    needs: &[("ghost.refused", "gives-up")],
    losses: 0,
    crashes: 0,
    loses_patience: |_| Ok(true),
    within: say!("orders.ghost"),
    notes: None,
    is_broken: |nodes, _| Ok(nodes[A.index()].program()?.is_some_and(Record::has_lost)),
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
            Verdict::in_the_end(run.is_over, writes(run).find(is_late).map(|write| write.at))
        },
    },
    Claim {
        id: "none-lost",
        says: say!("claim.ghost.none-lost"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, first_lost(run)),
    },
    Claim {
        id: "unharmed",
        says: say!("claim.ghost.unharmed"),
        scope: Scope::ThisRun,
        check: |run| {
            let offender = [first_lost(run), first_lower(run)].into_iter().flatten().min();
            Verdict::in_the_end(run.is_over, offender)
        },
    },
    Claim {
        id: "no-lower-token",
        says: say!("claim.ghost.no-lower-token"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(REMEDY) {
            Remedy::Tokens(_) => Verdict::unless(first_lower(run)),
            _ => Verdict::Holds,
        },
    },
];

/// A write that the storage node accepted.
struct Write {
    at: EventId,
    message: MessageId,
    token: u32,
    value: u32,
}

/// Returns the writes that the storage node accepted, in order, decoded from the messages that it received.
fn writes<'a>(run: &Evidence<'a>) -> impl Iterator<Item = Write> + use<'a> {
    let trace = run.trace();
    let has_counter = has_counter(run.dials());
    let taken = trace.events().filter(|&event| trace.node(event) == A && trace.label_word(event) == RECORD);
    taken.filter_map(move |at| {
        let mut earlier = std::iter::successors(Some(at), |event| trace.previous(*event));
        let received = earlier.find(|event| trace.kind(*event) == EventKind::Receive)?;
        let message = trace.message(received)?;
        if has_counter {
            let counter::Message::Write(token, value) = received_message(trace, received)? else {
                return None;
            };
            return Some(Write { at, message, token, value });
        }
        let Word::Write { token, value, .. } = received_message(trace, received)? else { return None };
        Some(Write { at, message, token, value })
    })
}

/// Returns the first accepted write whose fencing token is lower than that of an earlier accepted write.
fn first_lower(run: &Evidence<'_>) -> Option<EventId> {
    let mut highest = 0;
    let is_lower = |write: &Write| {
        let is_lower = write.token < highest;
        highest = highest.max(write.token);
        is_lower
    };
    writes(run).find(is_lower).map(|write| write.at)
}

/// Returns the first write that causes a lost update, by erasing an update that the storage node had
/// accepted. The erased update counts even if its writer never received an acknowledgement.
fn first_lost(run: &Evidence<'_>) -> Option<EventId> {
    let has_counter = has_counter(run.dials());
    let (mut before, mut sent_before) = (0, None);
    let takes_away = |write: &Write| {
        // After its token was altered, a write and its retransmission are both stored. That loses nothing.
        let sent = Some(run.trace().payload(write.message));
        let is_repeated = write.value == before && sent == sent_before;
        let is_lost =
            if has_counter { write.value <= before && !is_repeated } else { before & !write.value != 0 };
        (before, sent_before) = (write.value, sent);
        is_lost
    };
    writes(run).find(takes_away).map(|write| write.at)
}
