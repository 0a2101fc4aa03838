//! The same function is called locally and over a network, and only the local call behaves like a function
//! call.
//!
//! # What it does
//! Four callers each call the same function four times, three seconds apart. One calls it locally. The other
//! three call the machine `remote`: one waits for ever, one gives up after 1.5 s, and one retries once before
//! giving up. Messages are lost and duplicated. In the third round, both machines that host the function lose
//! power in the middle of a call.
//!
//! # The assumption it breaks
//! That a remote call is like a local one. A single machine fails as a whole, together with its callers. Over
//! a network, one side can fail while the other has to continue.
//!
//! # What to look for
//! Compare each call's outcome at the caller with how often the function ran at `remote`. A remote call may
//! return after running once, hang, run twice, or time out without the caller knowing whether it ran. A local
//! call either returns, or its caller has crashed too.
//!
//! # Sources
//! J. Waldo, G. Wyant, A. Wollrath and S. Kendall, *A Note on Distributed Computing* (1994). A. Birrell and
//! B. Nelson, *Implementing Remote Procedure Calls* (1984).

pub mod outcomes;

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, EventKind, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology,
};
use lightcone_programs::callee::{Callee, RAN, ran_for};
use lightcone_programs::caller::{CALL, Caller, GAVE_UP, Manner, RETURNED};
use lightcone_words::say;

use crate::scenes::extras::Entry;
use crate::scenes::harms::harm;
use crate::scenes::{Claim, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};
use outcomes::{Outcome, outcomes};

/// The scene that compares local and remote calls.
pub static SCENE: Scene = Scene {
    id: "local-and-remote",
    number: "1.0",
    question: Question::Arrived,
    title: say!("scene.local-and-remote"),
    effect: say!("scene.local-and-remote.effect"),
    doc: lightcone_engine::module_doc!("local_and_remote.rs"),
    epoch: None,
    seed: Seed(42),
    breaks: &["latency", "reliable"],
    turns: &[
        ("latency.jitter", 30_000_000),
        ("latency.tail", 0),
        ("reliable.loss", 150_000),
        ("reliable.duplicate", 80_000),
        ("reliable.reorder", 0),
        ("reliable.corrupt", 0),
    ],
    dials: &[],
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &["local", "waiter", "quitter", "remote", "retrier"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        // Dave has a server icon because his machine also hosts the function, and crashes.
        Member::new("local", "Dave").icon(Icon::Server).job(say!("job.local-call")),
        Member::new("waiter", "Alice").job(say!("job.waits")),
        Member::new("quitter", "Bob").icon(Icon::Man).job(say!("job.gives-up")),
        Member::new("retrier", "Carol").job(say!("job.retries")),
        // A bare number would read as a count.
        Member::new("remote", "Server").labels(&[
            (GAVE_UP, "gave up on call"),
            (RETURNED, "finished call"),
            (RAN, "ran call"),
            ("ran 1 for {}", "ran {}'s call 1"),
            ("ran 2 for {}", "ran {}'s call 2"),
            ("ran 3 for {}", "ran {}'s call 3"),
            ("ran 4 for {}", "ran {}'s call 4"),
        ]),
    ],
    harms: &[
        harm!("harm.local-and-remote.ran-twice", holds),
        harm!("harm.local-and-remote.gave-up-unknowing", holds),
        harm!("harm.local-and-remote.hangs", holds),
    ],
    ..Entry::of(&SCENE)
};

/// The node that calls the function locally.
pub const LOCAL: NodeId = NodeId(0);
/// The three remote callers. The first waits for ever, the second gives up, and the third retries.
pub const CALLERS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];
/// The server that hosts the function for the remote callers.
pub const REMOTE: NodeId = NodeId(4);

/// The number of calls that each caller makes.
pub const CALLS: u64 = 4;

/// The one-way latency between each remote caller and the server.
const LATENCY: Duration = Duration::millis(200);
/// The interval between a caller's successive calls.
const CALL_INTERVAL: Duration = Duration::secs(3);
/// The offset between different callers' calls, which keeps them apart in the diagram.
const STAGGER: Duration = Duration::millis(100);
/// The time at which the power failure is triggered, just before the third round of calls.
const FAILS: Duration = Duration::millis(6_500);
const BACK: Duration = Duration::millis(8_500);
const TIMEOUT: Duration = Duration::millis(1_500);

fn stage(_: Dials<'_>) -> Stage {
    let place = |x: f64, y: f64| Place::Fixed { x, y };
    let places = vec![place(0.1, 0.1), place(0.2, 0.35), place(0.2, 0.6), place(0.2, 0.85), place(0.85, 0.6)];
    let mut topology = Topology::unlinked(places);
    CALLERS.into_iter().for_each(|caller| topology.join(caller, REMOTE, LATENCY));
    let spawn = |node: NodeId| -> Box<dyn Program> {
        let manner = match node {
            REMOTE => return Box::new(Callee::default().showing(&CALLERS)),
            LOCAL => Manner::Local,
            NodeId(1) => Manner::Waits(REMOTE),
            NodeId(2) => Manner::Asks(REMOTE, 1, TIMEOUT),
            _ => Manner::Asks(REMOTE, 2, TIMEOUT),
        };
        Box::new(Caller::new(manner))
    };
    let mut script = Script::default();
    for round in 0..CALLS {
        let at = Duration::secs(1) + Duration(CALL_INTERVAL.0 * round);
        for (place, node) in (0..).zip([LOCAL].into_iter().chain(CALLERS)) {
            // Each caller gets its own range of ten numbers, so that call numbers are unique.
            script.order(at + Duration(STAGGER.0 * place), node, CALL, u64::from(node.0) * 10 + round + 1);
        }
    }
    for machine in [LOCAL, REMOTE] {
        script.act(FAILS, Act::CrashAfter(machine, 1));
        script.act(BACK, Act::Restart(machine));
    }
    let spec = |name: &str, role| NodeSpec::new(name, role);
    Stage {
        nodes: vec![
            spec("local", Role::Client),
            spec("waiter", Role::Client),
            spec("quitter", Role::Client),
            spec("retrier", Role::Client),
            spec("remote", Role::Server),
        ],
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + Duration::secs(18),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 6] = [
    Claim {
        id: "ran-once",
        says: say!("claim.local-and-remote.ran-once"),
        scope: Scope::ThisRun,
        check: |run| any_call_has(run, Outcome::Returned),
    },
    Claim {
        id: "ran-twice",
        says: say!("claim.local-and-remote.ran-twice"),
        scope: Scope::ThisRun,
        check: |run| any_call_has(run, Outcome::Doubled),
    },
    Claim {
        id: "gave-up-unknowing",
        says: say!("claim.local-and-remote.gave-up-unknowing"),
        scope: Scope::ThisRun,
        check: |run| any_call_has(run, Outcome::Unknown),
    },
    Claim {
        id: "hangs",
        says: say!("claim.local-and-remote.hangs"),
        scope: Scope::ThisRun,
        check: |run| if run.is_over { any_call_has(run, Outcome::Hung) } else { Verdict::Undecided },
    },
    Claim {
        id: "local-returns",
        says: say!("claim.local-and-remote.local-returns"),
        scope: Scope::EveryRun,
        check: |run| {
            let trace = run.trace();
            let own: Vec<EventId> = trace.events().filter(|&event| trace.node(event) == LOCAL).collect();
            let is_neither = |pair: &&[EventId]| {
                let (ran, next) = (pair[0], pair[1]);
                let returns =
                    trace.label_word(next) == RETURNED && trace.label_number(next) == trace.label_number(ran);
                trace.label_word(ran) == RAN && !returns && trace.kind(next) != EventKind::Crash
            };
            Verdict::unless(own.windows(2).find(is_neither).map(|pair| pair[1]))
        },
    },
    Claim {
        id: "returned-means-ran",
        says: say!("claim.local-and-remote.returned-means-ran"),
        scope: Scope::EveryRun,
        check: |run| {
            let trace = run.trace();
            let returned = trace
                .events()
                .filter(|&event| CALLERS.contains(&trace.node(event)) && trace.label_word(event) == RETURNED);
            let has_run = |end: EventId| {
                let ran = trace.label_number(end).map(ran_for).unwrap_or_default();
                trace.events().take(end.index()).any(|event| {
                    trace.node(event) == REMOTE
                        && trace.label_word(event) == ran
                        && trace.label_number(event) == Some(trace.node(end).0.into())
                })
            };
            let early = returned.into_iter().find(|&end| !has_run(end));
            Verdict::unless(early.filter(|&event| run.first_forged().is_none_or(|forged| forged > event)))
        },
    },
];

/// Checks that at least one remote call ends with `outcome`.
fn any_call_has(run: &Evidence<'_>, outcome: Outcome) -> Verdict {
    let is_so = outcomes(run.trace()).iter().any(|call| call.outcome == outcome);
    match (is_so, run.is_over) {
        (false, true) => Verdict::Broken(None),
        (is_so, _) => Verdict::once(is_so),
    }
}
