//! Seven independent systems (*worlds*) side by side. In each, a client's request times out for a different
//! reason.
//!
//! # What it does
//! In every world, a client A sends a request to a server T, times out after two seconds, and retries a
//! second later. A second client, the witness P, calls the same server in between. In world 1 the request is
//! lost, and in world 2 the reply. In world 3 the server crashes before executing the request, and in world 4
//! afterwards. In world 5 it is paused. In world 6 it is partitioned from A but not from P. World 7 is like
//! world 5, but the pause outlasts the retry. Every fault ends before the run does, so every A gets a reply.
//! The dial `policy` makes the clients give up instead, or the servers skip duplicates.
//!
//! # The assumption it breaks
//! The network is reliable, and hence that a node which does not reply has failed without doing anything.
//!
//! # What to look for
//! The lanes of the seven clients are identical. Show a server's lane beside them to see which world it is.
//! No program on A can base a decision on what A cannot know at its timeout.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Unreliable networks". Chandy and
//! Misra 1986, "How Processes Learn": a node cannot distinguish two worlds in which its local history is the
//! same.

mod truth;
mod worlds;

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, EventKind, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::asker::{ANSWERED, Asker, GAVE_UP, Patience};
use lightcone_programs::worker::Worker;
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::Entry;
use crate::scenes::harms::harm;
use crate::scenes::history::history_with;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};
use truth::{Truth, truth};
pub use worlds::{World, worlds};

/// The scene about indistinguishable causes of a timeout.
pub static SCENE: Scene = Scene {
    id: "six-worlds",
    number: "1.2",
    question: Question::Arrived,
    title: say!("scene.six-worlds"),
    effect: say!("scene.six-worlds.effect"),
    doc: lightcone_engine::module_doc!("six_worlds.rs"),
    epoch: None,
    seed: Seed(6),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[POLICY.dial],
    stage,
    claims: &CLAIMS,
    clock: "wall",
    lanes: &["A1", "A2", "A3", "A4", "A5", "A6", "A7"],
};

const CAST: &[Member] = &[
    Member::new("A1", "Client 1"),
    Member::new("T1", "Server 1"),
    Member::new("P1", "Witness 1").icon(Icon::Man),
    Member::new("A2", "Client 2"),
    Member::new("T2", "Server 2"),
    Member::new("P2", "Witness 2").icon(Icon::Man),
    Member::new("A3", "Client 3"),
    Member::new("T3", "Server 3"),
    Member::new("P3", "Witness 3").icon(Icon::Man),
    Member::new("A4", "Client 4"),
    Member::new("T4", "Server 4"),
    Member::new("P4", "Witness 4").icon(Icon::Man),
    Member::new("A5", "Client 5"),
    Member::new("T5", "Server 5"),
    Member::new("P5", "Witness 5").icon(Icon::Man),
    Member::new("A6", "Client 6"),
    Member::new("T6", "Server 6"),
    Member::new("P6", "Witness 6").icon(Icon::Man),
    Member::new("A7", "Client 7"),
    Member::new("T7", "Server 7"),
    Member::new("P7", "Witness 7").icon(Icon::Man),
];

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: CAST,
    figures: &[
        ("done-in-2", |run| times_done(run, 1)),
        ("done-in-7", |run| times_done(run, 6)),
        ("worlds-done-never", |run| worlds_done(run, 0)),
        ("worlds-done-once", |run| worlds_done(run, 1)),
        ("worlds-done-twice", |run| worlds_done(run, 2)),
    ],
    instruments: &["waits request; by = A1, A2, A3, A4, A5, A6, A7; timeout = 2 s; top = 4 s"],
    harms: &[harm!("harm.six-worlds.all-answered"), harm!("harm.six-worlds.twice-in-three-worlds", holds)],
    ..Entry::of(&SCENE)
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Policy {
    Retry,
    GiveUp,
    Deduplicate,
}

const POLICY: DialOf<Policy> = choices!(
    "policy",
    say!("dial.six-worlds.policy"),
    say!("dial.six-worlds.policy.effect"),
    [
        ("retry", say!("dial.six-worlds.policy.retry"), Policy::Retry),
        ("give-up", say!("dial.six-worlds.policy.give-up"), Policy::GiveUp),
        ("deduplicate", say!("dial.six-worlds.policy.deduplicate"), Policy::Deduplicate),
    ],
    "retry",
);

const WORLDS: u16 = 7;

/// The name prefix and role of each world's three nodes: the client, the server and the witness.
const ROLES: [(&str, Role); 3] = [("A", Role::Client), ("T", Role::Server), ("P", Role::Client)];

const LATENCY: Duration = Duration::millis(50);
const OBSERVER: Patience =
    Patience { first: Duration::secs(1), waits: Duration::secs(2), rests: Duration::secs(1), times: 3 };
/// The timing of the second client (the witness), which calls between the first client's request and its
/// timeout.
const WITNESS: Patience = Patience { first: Duration::secs(2), ..OBSERVER };

/// The time at which the faults start, before the first request.
const BEGINS: Duration = Duration::millis(500);
/// The time at which the faults end: after the client's timeout and before its retry.
const ENDS: Duration = Duration::millis(3_500);
/// The time at which the fault ends in the last of the scene's independent systems (worlds). Unlike the other
/// faults, it lasts until after the client's retry.
const ENDS_LATE: Duration = Duration::millis(4_500);

/// Returns the nodes of one of the scene's independent systems, as `[client, server, second client]`. `world`
/// is the system's 0-based index.
fn nodes(world: u16) -> [NodeId; 3] {
    [0, 1, 2].map(|role| NodeId(world * 3 + role))
}

fn stage(dials: Dials<'_>) -> Stage {
    let policy = dials.get(POLICY);
    let patience = if policy == Policy::GiveUp { Patience { times: 1, ..OBSERVER } } else { OBSERVER };
    let all = || (0..WORLDS).flat_map(|world| nodes(world).into_iter().zip(ROLES).map(move |it| (world, it)));
    let place = |world: u16, role: u16| Place::Fixed {
        x: [0.1, 0.5, 0.9][usize::from(role)],
        y: 0.05 + 0.9 * f64::from(world) / f64::from(WORLDS - 1),
    };
    let places = all().map(|(world, (node, _))| place(world, node.0 % 3)).collect();
    let mut topology = Topology::unlinked(places);
    for [observer, target, witness] in (0..WORLDS).map(nodes) {
        topology.join(observer, target, LATENCY);
        topology.join(target, witness, LATENCY);
    }
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        let [observer, target, _] = nodes(node.0 / 3);
        match node.0 % 3 {
            0 => Box::new(Asker::new(target, patience)),
            1 => Box::new(Worker::default().deduplicating(policy == Policy::Deduplicate).showing(observer)),
            _ => Box::new(Asker::new(target, WITNESS)),
        }
    };
    Stage {
        nodes: all()
            .map(|(world, (_, (name, role)))| NodeSpec::new(format!("{name}{}", world + 1), role))
            .collect(),
        topology,
        spawn: Arc::new(spawn),
        script: script(),
        horizon: TrueTime::ZERO + Duration::secs(12),
        stay_least: Duration::secs(1),
        limits: Limits::default(),
    }
}

/// Builds the script that starts and ends each world's fault.
fn script() -> Script {
    let mut script = Script::default();
    for world in 0..WORLDS {
        let [observer, target, witness] = nodes(world);
        let group = vec![target, witness];
        let one_way = |from, to| (Act::Cut { from, to, one_way: true }, Act::Heal { from, to });
        let (begins, ends) = match world {
            0 => one_way(observer, target),
            1 => one_way(target, observer),
            2 => (Act::CrashAfter(target, 0), Act::Restart(target)),
            3 => (Act::CrashAfter(target, 1), Act::Restart(target)),
            5 => (Act::Partition { group: group.clone(), one_way: false }, Act::Join { group }),
            _ => (Act::Pause(target), Act::Resume(target)),
        };
        script.act(BEGINS, begins);
        script.act(if world + 1 == WORLDS { ENDS_LATE } else { ENDS }, ends);
    }
    script
}

/// Returns how often the server executed the client's request in the world with this 0-based index.
fn times_done(run: &Evidence<'_>, world: u16) -> Option<u32> {
    truth::executions(run.trace(), nodes(world)).count().try_into().ok()
}

/// Counts the scene's independent client-server systems (worlds) in which the server executed the request
/// exactly `times` times.
fn worlds_done(run: &Evidence<'_>, times: u32) -> Option<u32> {
    (0..WORLDS).filter(|&world| times_done(run, world) == Some(times)).count().try_into().ok()
}

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "same-history",
        says: say!("claim.six-worlds.same-history"),
        scope: Scope::ThisRun,
        check: |run| {
            with_timeouts(run, |trace, timeouts| {
                let history = |world: u16| history(trace, world, timeouts[usize::from(world)]);
                let first = history(0);
                let other = (1..WORLDS).find(|&world| history(world) != first);
                Verdict::unless(other.map(|world| timeouts[usize::from(world)]))
            })
        },
    },
    Claim {
        id: "no-word-yet",
        says: say!("claim.six-worlds.no-word-yet"),
        scope: Scope::ThisRun,
        check: |run| {
            with_timeouts(run, |trace, timeouts| {
                let heard = |&timeout: &EventId| {
                    let is_other = |event: &EventId| trace.node(*event) != trace.node(timeout);
                    trace.events().filter(is_other).find(|&event| run.is_before(event, timeout))
                };
                Verdict::unless(timeouts.iter().find_map(heard))
            })
        },
    },
    Claim {
        id: "truths-differ",
        says: say!("claim.six-worlds.truths-differ"),
        scope: Scope::ThisRun,
        check: |run| {
            with_timeouts(run, |trace, timeouts| {
                let truths: Vec<Truth> = (0..6)
                    .map(|world: u16| truth(trace, nodes(world), timeouts[usize::from(world)]))
                    .collect();
                let is_twin = |place: &usize| truths[..*place].contains(&truths[*place]);
                Verdict::unless((0..truths.len()).find(is_twin).map(|world| timeouts[world]))
            })
        },
    },
    Claim {
        id: "all-answered",
        says: say!("claim.six-worlds.all-answered"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let is_answered = |world: u16| {
                events_at(trace, nodes(world)[0], EventKind::Decide)
                    .any(|event| trace.label_word(event) == ANSWERED)
            };
            Verdict::once((0..WORLDS).all(is_answered))
        },
    },
    Claim {
        id: "twice-in-three-worlds",
        says: say!("claim.six-worlds.twice-in-three-worlds"),
        scope: Scope::ThisRun,
        check: |run| {
            let second = |world: u16| truth::executions(run.trace(), nodes(world)).nth(1);
            let twice: Vec<u16> = (0..WORLDS).filter(|&world| second(world).is_some()).collect();
            match twice.iter().find(|world| ![1, 3, 6].contains(*world)) {
                Some(&other) => Verdict::Broken(second(other)),
                None if run.is_over && twice.len() < 3 => Verdict::Broken(None),
                None => Verdict::once(twice.len() == 3),
            }
        },
    },
];

/// Calls `judge` with each client's first timeout event. Returns `Undecided` until all clients have timed
/// out.
fn with_timeouts(run: &Evidence<'_>, judge: impl Fn(&Trace, &[EventId]) -> Verdict) -> Verdict {
    let trace = run.trace();
    timeouts(trace).map_or(Verdict::Undecided, |timeouts| judge(trace, &timeouts))
}

/// Returns the first timeout event of each world's client, or `None` until all have timed out.
fn timeouts(trace: &Trace) -> Option<Vec<EventId>> {
    let timeout = |world: u16| {
        events_at(trace, nodes(world)[0], EventKind::Local).find(|&event| trace.label_word(event) == GAVE_UP)
    };
    (0..WORLDS).map(timeout).collect()
}

/// Serialises a client's local history up to and including `end`. Peers are identified by role, so that
/// worlds can be compared.
fn history(trace: &Trace, world: u16, end: EventId) -> Vec<u8> {
    let behind = EventId(end.0 + 1);
    history_with(trace, nodes(world)[0], Some(behind), |other| other.0 % 3)
}

/// Returns the events of `kind` at `node`.
fn events_at(trace: &Trace, node: NodeId, kind: EventKind) -> impl Iterator<Item = EventId> + '_ {
    trace.events().filter(move |&event| trace.node(event) == node && trace.kind(event) == kind)
}
