//! A service moves, twice, and four callers hold on to its address for as long as each is wont to.
//!
//! # What it does
//! A service runs on relay R1; after 7 seconds it moves to R2, after 15 to R3. Whoever serves registers with the
//! directory, D, once a second. Four callers call it twice a second: A has a list of addresses that was right in the
//! morning, B looked the name up at its start, C looks it up when the record is older than `ttl`, and E, besides, after each
//! call that failed.
//!
//! # The assumption it breaks
//! *Topology doesn't change*, and with it: an address is good for ever.
//!
//! # What to look for
//! Four lanes side by side after each move. A has the second address on its list and not the third. B never finds
//! out. C is late by up to the time to live. E loses one call. Then break the topology itself: relays drift out of
//! contact by themselves.
//!
//! # Sources
//! A fixed address in the code: the fifth fallacy. P. Mockapetris, RFC 1035 (1987), section 3.2.1; J. Jung and others,
//! *DNS Performance and the Effectiveness of Caching* (2002).

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Dial, EventKind, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::directory::{Directory, Instance, LEAVE, SERVE};
use lightcone_programs::seeker::{ANSWERED, FAILED, Rhythm, Seeker, Source};
use lightcone_words::say;

use super::extras::{Entry, breach};
use super::harms::harm;
use super::{Claim, DialOf, Dials, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene.
pub static SCENE: Scene = Scene {
    id: "addresses",
    number: "1.5",
    question: Question::Changes,
    title: say!("scene.addresses"),
    effect: say!("scene.addresses.effect"),
    doc: lightcone_engine::module_doc!("addresses.rs"),
    epoch: None,
    seed: Seed(5),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[TTL.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &["R1", "R2", "R3", "D", "A", "B", "C", "E"],
};

pub(super) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("A", "Alice").job(say!("job.has-a-list")),
        Member::new("B", "Bob").icon(Icon::Man).job(say!("job.asks-once")),
        Member::new("C", "Carol").job(say!("job.has-a-ttl")),
        Member::new("E", "Dave").icon(Icon::Man).job(say!("job.asks-again")),
        Member::new("D", "Directory"),
        Member::new("R1", "Host 1").icon(Icon::Server).job(say!("job.server")),
        Member::new("R2", "Host 2").icon(Icon::Server).job(say!("job.server")),
        Member::new("R3", "Host 3").icon(Icon::Server).job(say!("job.server")),
    ],
    breaches: &[breach!("addresses.a-after-second-move"), breach!("addresses.b-after-first-move")],
    harms: &[harm!("harm.addresses.a-after-first-move")],
    ..Entry::of(&SCENE)
};

const TTL: DialOf<Duration> = DialOf::time(Dial::nanos(
    "ttl",
    say!("dial.addresses.ttl"),
    say!("dial.addresses.ttl.effect"),
    (500_000_000, 60_000_000_000),
    5_000_000_000,
));

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const E: NodeId = NodeId(3);
const D: NodeId = NodeId(4);
const R1: NodeId = NodeId(5);
const R2: NodeId = NodeId(6);
const R3: NodeId = NodeId(7);

const WAY: Duration = Duration::millis(30);
const RHYTHM: Rhythm = Rhythm { every: Duration::millis(500), patience: Duration::millis(300) };
const REGISTERS: Duration = Duration::secs(1);
/// Who has missed two registrations is forgotten.
const LAPSES: Duration = Duration::millis(2_500);
/// When the service moves.
const MOVES: [Duration; 2] = [Duration::secs(7), Duration::secs(15)];
const END: Duration = Duration::secs(22);

fn stage(dials: Dials<'_>) -> Stage {
    let ttl = dials.get(TTL);
    let at = Place::at;
    let callers = [0.1, 0.37, 0.63, 0.9].map(|y| at(0.12, y));
    let relays = [0.2, 0.5, 0.8].map(|y| at(0.88, y));
    let mut topology = Topology::unlinked([&callers[..], &[at(0.5, 0.02)], &relays].concat());
    for other in [A, B, C, E, R1, R2, R3] {
        topology.join(other, D, WAY);
    }
    for caller in [A, B, C, E] {
        [R1, R2, R3].into_iter().for_each(|relay| topology.join(caller, relay, WAY));
    }
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        let source = match node {
            A => Source::List(vec![R1, R2]),
            B => Source::Once,
            C => Source::Ttl(ttl),
            E => Source::Rediscovery(ttl),
            D => return Box::new(Directory::new(LAPSES)),
            relay => return Box::new(Instance::new(D, REGISTERS, relay == R1)),
        };
        Box::new(Seeker::new(D, source, RHYTHM))
    };
    let mut script = Script::default();
    for (at, (from, to)) in MOVES.into_iter().zip([(R1, R2), (R2, R3)]) {
        script.order(at, from, LEAVE, 0).order(at, to, SERVE, 0);
    }
    let named = |name: &str| {
        let role = match name {
            "D" => Role::Server,
            name if name.starts_with('R') => Role::Satellite,
            _ => Role::Client,
        };
        NodeSpec::new(name, role)
    };
    Stage {
        nodes: ["A", "B", "C", "E", "D", "R1", "R2", "R3"].map(named).to_vec(),
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + END,
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "a-after-first-move",
        says: say!("claim.addresses.a-after-first-move"),
        scope: Scope::ThisRun,
        check: |run| answered_after(run, A, MOVES[0], MOVES[1]),
    },
    Claim {
        id: "a-after-second-move",
        says: say!("claim.addresses.a-after-second-move"),
        scope: Scope::ThisRun,
        check: |run| answered_after(run, A, MOVES[1], END),
    },
    Claim {
        id: "b-after-first-move",
        says: say!("claim.addresses.b-after-first-move"),
        scope: Scope::ThisRun,
        check: |run| answered_after(run, B, MOVES[0], END),
    },
    Claim {
        id: "c-within-ttl",
        says: say!("claim.addresses.c-within-ttl"),
        scope: Scope::ThisRun,
        check: |run| {
            let ttl = run.dial(TTL).0 / RHYTHM.every.0;
            at_most(run, C, ttl as usize + 2)
        },
    },
    Claim {
        id: "e-fails-twice",
        says: say!("claim.addresses.e-fails-twice"),
        scope: Scope::ThisRun,
        check: |run| at_most(run, E, 2),
    },
];

/// The ends of a caller's calls from one time to another.
fn ends(trace: &Trace, caller: NodeId, word: &str, from: Duration, until: Duration) -> Vec<EventId> {
    let is_it = |&event: &EventId| {
        trace.node(event) == caller
            && trace.kind(event) == EventKind::Decide
            && trace.label_word(event) == word
            && (from..until).contains(&trace.at(event).since_epoch())
    };
    trace.events().filter(is_it).collect()
}

/// Whether a caller is answered between a move and the next; what was on its way at the move does not count.
fn answered_after(run: &super::Evidence<'_>, caller: NodeId, from: Duration, until: Duration) -> Verdict {
    let trace = run.trace();
    let from = from + RHYTHM.patience;
    let is_past = run.is_over || trace.now().since_epoch() > until;
    match (ends(trace, caller, ANSWERED, from, until).first(), is_past) {
        (Some(_), _) => Verdict::Holds,
        (None, false) => Verdict::Undecided,
        (None, true) => Verdict::Broken(ends(trace, caller, FAILED, from, until).first().copied()),
    }
}

/// Whether a caller fails no more often than this after each move.
fn at_most(run: &super::Evidence<'_>, caller: NodeId, most: usize) -> Verdict {
    let periods = [(MOVES[0], MOVES[1]), (MOVES[1], END)];
    let failed = periods.map(|(from, until)| ends(run.trace(), caller, FAILED, from, until));
    match failed.iter().find_map(|failed| failed.get(most)) {
        Some(&event) => Verdict::Broken(Some(event)),
        None if run.is_over => Verdict::Holds,
        None => Verdict::Undecided,
    }
}
