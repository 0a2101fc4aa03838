//! One of three backends grows slow, retries pile up, and everything that shares a front with it goes down too.
//!
//! # What it does
//! Clients in three crowds ask a front, F, which hands their requests on to the backends W1, W2 and W3. After 4 seconds
//! W2 takes `slowness` times as long for everything; after 12 seconds it is well again. What is not answered within
//! 2 s is asked again, three times in all. New requests come until 18 s. The dial `remedy` builds one remedy into the front, `load` says how much is
//! asked.
//!
//! # The assumption it breaks
//! That a slow part makes its own share of the work slow, and no more.
//!
//! # What to look for
//! Goodput: how many requests are served a second. It falls far below the two thirds that the well backends could do,
//! and stays down when W2 has been well for seconds, for everybody works off what nobody waits for. Then one
//! remedy at a time. The hedged request helps where there is little to do, and harms where there is much.
//!
//! # Sources
//! M. Nygard, *Release It!* (2nd edition 2018), chapters 4 and 5. N. Bronson and others, *Metastable Failures in
//! Distributed Systems* (HotOS 2021). J. Dean and L. A. Barroso, *The Tail at Scale* (2013).

mod goodput;
pub(super) mod plots;
pub mod remedies;

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Ratio, Seed, TrueTime};
use lightcone_engine::sim::{
    Dial, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Unit,
};
use lightcone_programs::backend::{Backend, SLOW};
use lightcone_programs::crowd::{CLOSE, Crowd, Habits};
use lightcone_programs::front::{Front, Plan, Remedy};
use lightcone_words::say;

use super::dials::choices;
use super::extras::measured::RUNS;
use super::extras::{Entry, Plots};
use super::harms::harm;
use super::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};
use goodput::{asked, attempts, slowest_of_a_hundred};
pub use goodput::{served, until_settled};

/// The scene.
pub static SCENE: Scene = Scene {
    id: "cascade",
    number: "1.12",
    question: Question::Down,
    title: say!("scene.cascade"),
    effect: say!("scene.cascade.effect"),
    doc: lightcone_engine::module_doc!("cascade.rs"),
    epoch: None,
    seed: Seed(8),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[REMEDY.dial, LOAD.dial, SLOWNESS.dial, SHARE.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(super) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("C1", "Clients 1"),
        Member::new("C2", "Clients 2").icon(Icon::Man),
        Member::new("C3", "Clients 3"),
        Member::new("F", "Front"),
        Member::new("W1", "Backend 1"),
        Member::new("W2", "Backend 2"),
        Member::new("W3", "Backend 3"),
    ],
    plots: Plots { ids: &["served", "backlog", "responses", "totals"], make: plots::plots },
    instruments: &[
        "queue queue; at = F; scale = 160; timeout = timeout, retry; refused = busy; held = held back; \
                    useful = served; band = slow; figure = waiting",
    ],
    figures: &[
        ("places-w1", |run| places(run, 0)),
        ("places-w2", |run| places(run, 1)),
        ("places-w3", |run| places(run, 2)),
        ("longest-queue", |run| highest(&plots::front_queue(run.trace()), 1)),
        ("slowest-ms", |run| highest(&plots::response_times(run.trace()), 1_000_000)),
    ],
    measured: Some(|| Box::new(remedies::Remedies::new(RUNS))),
    harms: &[harm!("harm.cascade.recovers")],
    ..Entry::of(&SCENE)
};

/// What the front does.
pub const REMEDY: DialOf<Remedy> = choices!(
    "remedy",
    say!("dial.cascade.remedy"),
    say!("dial.cascade.remedy.effect"),
    [
        ("none", say!("dial.cascade.remedy.none"), Remedy::None),
        ("circuit-breaker", say!("dial.cascade.remedy.circuit-breaker"), Remedy::Breaker),
        ("bulkhead", say!("dial.cascade.remedy.bulkhead"), Remedy::Bulkhead),
        ("backpressure", say!("dial.cascade.remedy.backpressure"), Remedy::Backpressure),
        ("load-shedding", say!("dial.cascade.remedy.load-shedding"), Remedy::Shedding),
        ("rate-limit", say!("dial.cascade.remedy.rate-limit"), Remedy::Limit { rate: 10 }),
        (
            "hedged-request",
            say!("dial.cascade.remedy.hedged-request"),
            Remedy::Hedge { after: Duration::millis(500) }
        ),
    ],
    "none",
);

const LOAD: DialOf<u64> = DialOf::count(Dial::number(
    "load",
    say!("dial.cascade.load"),
    say!("dial.cascade.load.effect"),
    Unit::Count,
    (1, 16),
    9,
));

const SLOWNESS: DialOf<u64> = DialOf::count(Dial::number(
    "slowness",
    say!("dial.cascade.slowness"),
    say!("dial.cascade.slowness.effect"),
    Unit::Count,
    (1, 100),
    20,
));

const SHARE: DialOf<u64> = DialOf::count(Dial::number(
    "share",
    say!("dial.cascade.share"),
    say!("dial.cascade.share.effect"),
    Unit::Count,
    (1, PLACES as i64),
    PLACES as i64,
));

const CROWDS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
const FRONT: NodeId = NodeId(3);
const BACKENDS: [NodeId; 3] = [NodeId(4), NodeId(5), NodeId(6)];
/// The backend that grows slow.
const SLOW_ONE: NodeId = BACKENDS[1];

const WAY: Duration = Duration::millis(5);
/// How long a piece of work takes a backend that is well.
const MEAN: Duration = Duration::millis(200);
const PATIENCE: Duration = Duration::secs(2);
const PLACES: usize = 9;

/// From when to when one is slow, when the last request comes, and when it is over.
const ILL: Duration = Duration::secs(4);
const WELL: Duration = Duration::secs(12);
const LAST: Duration = Duration::secs(18);
const END: Duration = Duration::secs(21);

/// How many requests F has under way with a backend.
fn places(run: &Evidence<'_>, backend: usize) -> Option<u32> {
    u32::try_from(run.state::<Front>(FRONT)?.under_way_with(backend)).ok()
}

/// The highest value of a line, in this unit.
fn highest(points: &[(u64, u64)], unit: u64) -> Option<u32> {
    u32::try_from(points.iter().map(|point| point.1).max()? / unit).ok()
}

fn stage(dials: Dials<'_>) -> Stage {
    let (remedy, load, slowness) = (dials.get(REMEDY), dials.get(LOAD), dials.get(SLOWNESS));
    let share = dials.get(SHARE) as usize;
    let at = Place::at;
    let column = |x: f64| [0.15, 0.5, 0.85].map(|y| at(x, y));
    let places = [&column(0.1)[..], &[at(0.5, 0.5)], &column(0.9)].concat();
    let mut topology = Topology::unlinked(places);
    CROWDS.into_iter().chain(BACKENDS).for_each(|node| topology.join(node, FRONT, WAY));
    let habits = Habits {
        every: Duration(Duration::secs(CROWDS.len() as u64).0 / load),
        patience: PATIENCE,
        attempts: 3,
        critical: 4,
    };
    let plan =
        Plan { crowds: CROWDS.to_vec(), backends: BACKENDS.to_vec(), places: PLACES, patience: PATIENCE };
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            FRONT => Box::new(Front::new(plan.clone(), remedy).with_share(share)),
            node if BACKENDS.contains(&node) => Box::new(Backend::new(MEAN)),
            _ => Box::new(Crowd::new(FRONT, habits)),
        }
    };
    let named = |name: &str| {
        let role = if name.starts_with('C') { Role::Client } else { Role::Server };
        NodeSpec::new(name, role)
    };
    let mut script = Script::default();
    script.order(ILL, SLOW_ONE, SLOW, slowness).order(WELL, SLOW_ONE, SLOW, 1);
    for crowd in CROWDS {
        script.order(LAST, crowd, CLOSE, 0);
    }
    Stage {
        nodes: ["C1", "C2", "C3", "F", "W1", "W2", "W3"].map(named).to_vec(),
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + END,
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

/// When W2 has been well for so long that nothing of its illness is left, were it not for what it brought about.
const WELL_FOR_LONG: Duration = Duration::secs(15);

/// Requests a second with which there is little to do, and with which there is next to too much.
const LOW: &str = "3";
const HIGH: &str = "10";

const NONE: &str = "none";
const HEDGE: &str = "hedged-request";

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "a-fifth-repeated",
        says: say!("claim.cascade.a-fifth-repeated"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let (asked, attempts) = (asked(trace, ILL, WELL), attempts(trace, ILL, WELL));
            let is_over = run.is_over || trace.now().since_epoch() >= WELL;
            match attempts > 20 && (attempts - asked) * 5 > attempts {
                true => Verdict::Holds,
                false if is_over => Verdict::Broken(None),
                false => Verdict::Undecided,
            }
        },
    },
    Claim {
        id: "recovers",
        says: say!("claim.cascade.recovers"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let [asked, served] = [asked, served].map(|count| count(trace, WELL_FOR_LONG, LAST));
            match (run.is_over, served * 3 >= asked * 2) {
                (false, _) => Verdict::Undecided,
                (true, true) => Verdict::Holds,
                (true, false) => Verdict::Broken(None),
            }
        },
    },
    Claim {
        id: "remedy-helps",
        says: say!("claim.cascade.remedy-helps"),
        scope: Scope::Rate(Ratio::percent(70)),
        check: |run| {
            let has_none = run.dial(REMEDY) == Remedy::None;
            let other = if has_none { "bulkhead" } else { NONE };
            at_the_end(run, |run| {
                let own = served(run.trace(), WELL, LAST);
                let other = run.twin(&[("cascade.remedy", other)], |trace| served(trace, WELL, LAST));
                if has_none { own < other } else { own > other }
            })
        },
    },
    Claim {
        id: "hedging-helps",
        says: say!("claim.cascade.hedging-helps"),
        scope: Scope::Rate(Ratio::percent(90)),
        check: |run| {
            at_the_end(run, |run| {
                let slowest = |remedy| {
                    run.twin(&[("cascade.load", LOW), ("cascade.remedy", remedy)], slowest_of_a_hundred)
                };
                slowest(HEDGE) < slowest(NONE)
            })
        },
    },
    Claim {
        id: "hedging-hurts",
        says: say!("claim.cascade.hedging-hurts"),
        scope: Scope::Rate(Ratio::percent(70)),
        check: |run| {
            at_the_end(run, |run| {
                let all = |remedy| {
                    let dials = [("cascade.load", HIGH), ("cascade.remedy", remedy)];
                    run.twin(&dials, |trace| served(trace, Duration::ZERO, END))
                };
                all(HEDGE) < all(NONE)
            })
        },
    },
];

/// What is compared with other runs is compared when this one is over.
fn at_the_end(run: &Evidence<'_>, holds: impl FnOnce(&Evidence<'_>) -> bool) -> Verdict {
    match run.is_over {
        false => Verdict::Undecided,
        true if holds(run) => Verdict::Holds,
        true => Verdict::Broken(None),
    }
}
