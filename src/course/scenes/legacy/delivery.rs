//! Six records pass through a log broker while the consumer crashes, and the delivery policy determines their
//! outcome.
//!
//! # What it does
//! Producer P sends broker B a record every two seconds. B appends them to a log. Consumer K fetches them one
//! by one, applies each, and commits its offset. Some messages are lost. The dial `policy` selects the
//! delivery guarantee, and `crash` selects which node crashes while handling the third record.
//!
//! # The assumption it breaks
//! The network is reliable and nodes don't crash, and hence that every record sent is applied once.
//!
//! # What to look for
//! Count the `applied` events for each record. At-most-once delivery loses records, and at-least-once
//! delivery duplicates them. No policy makes the network deliver exactly once. The two policies that apply
//! each record once do so by detecting duplicates: records still arrive twice.
//!
//! # Sources
//! Kafka's KIP-98 (2016), "Exactly Once Delivery and Transactional Messaging". Kleppmann, *Designing
//! Data-Intensive Applications* (2017), chapter 11, "Fault tolerance".

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime, map_of};
use lightcone_engine::sim::{
    Act, EventKind, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::consumer::Consumer;
use lightcone_programs::log_broker::{APPLIED, LogBroker, Policy, Topic};
use lightcone_programs::producer::{PRODUCE, Producer};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::harms::harm;
use crate::scenes::received::received_message;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The legacy scene about a log broker's delivery guarantees.
pub static SCENE: Scene = Scene {
    id: "delivery",
    number: "1.8",
    question: Question::Arrived,
    title: say!("scene.delivery"),
    effect: say!("scene.delivery.effect"),
    doc: lightcone_engine::module_doc!("delivery.rs"),
    epoch: None,
    seed: Seed(30),
    breaks: &["latency", "reliable"],
    turns: &[
        ("latency.jitter", 0),
        ("latency.tail", 0),
        ("reliable.loss", 80_000),
        ("reliable.duplicate", 0),
        ("reliable.reorder", 0),
        ("reliable.corrupt", 0),
    ],
    dials: &[POLICY.dial, CRASH.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(crate) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("P", "Producer").icon(Icon::Shop),
        Member::new("B", "Broker"),
        Member::new("K", "Consumer"),
    ],
    breaches: &[breach!("delivery.applied-once", again)],
    harms: &[harm!("harm.delivery.all-applied")],
    ..Entry::of(&SCENE)
};

const POLICY: DialOf<Policy> = choices!(
    "policy",
    say!("dial.delivery.policy"),
    say!("dial.delivery.policy.effect"),
    [
        ("at-most-once", say!("dial.delivery.policy.at-most-once"), Policy::AtMostOnce),
        ("at-least-once", say!("dial.delivery.policy.at-least-once"), Policy::AtLeastOnce),
        ("idempotent-consumer", say!("dial.delivery.policy.idempotent-consumer"), Policy::IdempotentConsumer),
        ("transactions", say!("dial.delivery.policy.transactions"), Policy::Transactions),
    ],
    "at-least-once",
);

/// The dial that selects which node crashes, and when. Without losses, the third record is sent at 5.0 s, and
/// reaches the broker at 5.1 s and the consumer at 5.2 s.
const CRASH: DialOf<Option<(NodeId, Duration)>> = choices!(
    "crash",
    say!("dial.delivery.crash"),
    say!("dial.delivery.crash.effect"),
    [
        ("none", say!("dial.delivery.crash.none"), None),
        ("producer", say!("dial.delivery.crash.producer"), Some((P, Duration::millis(4_950)))),
        ("broker", say!("dial.delivery.crash.broker"), Some((B, Duration::millis(5_050)))),
        ("consumer", say!("dial.delivery.crash.consumer"), Some((K, Duration::millis(5_150)))),
    ],
    "consumer",
);

/// The producer node.
pub const P: NodeId = NodeId(0);
/// The broker node.
pub const B: NodeId = NodeId(1);
/// The consumer node.
pub const K: NodeId = NodeId(2);

/// The number of records that the producer sends.
pub const RECORDS: u32 = 6;

const LATENCY: Duration = Duration::millis(100);

fn stage(dials: Dials<'_>) -> Stage {
    let policy = dials.get(POLICY);
    let at = |x: f64| Place::Fixed { x, y: 0.5 };
    let mut topology = Topology::unlinked(vec![at(0.15), at(0.5), at(0.85)]);
    [P, K].into_iter().for_each(|node| topology.join(node, B, LATENCY));
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            P => Box::new(Producer::new(B, policy, Duration::millis(700))),
            B => Box::new(LogBroker::new(policy)),
            _ => Box::new(Consumer::new(B, policy, Duration::millis(1_300))),
        }
    };
    let spec = |name: &str, role| NodeSpec::new(name, role);
    Stage {
        nodes: vec![spec("P", Role::Client), spec("B", Role::Server), spec("K", Role::Server)],
        topology,
        spawn: Arc::new(spawn),
        script: script(dials.get(CRASH)),
        horizon: TrueTime::ZERO + Duration::secs(24),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

fn script(crash: Option<(NodeId, Duration)>) -> Script {
    let mut script = Script::default();
    for key in 1..=RECORDS {
        script.order(Duration::secs(2 * u64::from(key) - 1), P, PRODUCE, key.into());
    }
    if let Some((node, at)) = crash {
        script.act(at, Act::CrashAfter(node, 1));
        // By this time the node has had a turn and crashed, even if a message was lost: retries come within
        // 1.3 s.
        script.act(Duration::millis(6_700), Act::Restart(node));
    }
    script
}

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "all-applied",
        says: say!("claim.delivery.all-applied"),
        scope: Scope::ThisRun,
        check: |run| {
            let counts = counts(run.trace());
            match (counts.values().all(|&count| count > 0), run.is_over) {
                (_, false) => Verdict::Undecided,
                (true, true) => Verdict::Holds,
                (false, true) => Verdict::Broken(None),
            }
        },
    },
    Claim {
        id: "applied-once",
        says: say!("claim.delivery.applied-once"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, applied_again(run.trace())),
    },
    Claim {
        id: "arrives-twice",
        says: say!("claim.delivery.arrives-twice"),
        scope: Scope::ThisRun,
        check: |run| {
            let mut seen = BTreeSet::new();
            let trace = run.trace();
            let mut bears = trace.events().filter(|&event| trace.kind(event) == EventKind::Receive);
            let is_again = |event: EventId| match received_message::<Topic>(trace, event) {
                Some(Topic::Record { key, .. } | Topic::Transaction { key, .. } | Topic::Produce { key }) => {
                    !seen.insert((trace.node(event), trace.label_word(event), key))
                }
                _ => false,
            };
            match (bears.any(is_again), run.is_over) {
                (false, true) => Verdict::Broken(None),
                (is_so, _) => Verdict::once(is_so),
            }
        },
    },
    Claim {
        id: "at-most-once",
        says: say!("claim.delivery.at-most-once"),
        scope: Scope::EveryRun,
        check: |run| never_again(run, &[Policy::AtMostOnce]),
    },
    Claim {
        id: "effectively-once",
        says: say!("claim.delivery.effectively-once"),
        scope: Scope::EveryRun,
        check: |run| never_again(run, &[Policy::IdempotentConsumer, Policy::Transactions]),
    },
];

/// Maps each record that the producer sent to the number of times it was applied.
pub fn counts(trace: &Trace) -> BTreeMap<u32, u32> {
    let is_sent = |&event: &EventId| {
        trace.node(event) == P && trace.kind(event) == EventKind::Send && trace.label_word(event) == PRODUCE
    };
    let sent = trace.events().filter(is_sent).filter_map(|event| trace.label_number(event));
    let mut counts = map_of(sent.map(|key| (key, 0)));
    for (key, _) in applied(trace) {
        *counts.entry(key).or_default() += 1;
    }
    counts
}

/// Returns `(record key, event)` for each time that a record was applied, in order. If the event is a disk
/// write, the key is decoded from the message received just before it.
fn applied(trace: &Trace) -> impl Iterator<Item = (u32, EventId)> {
    trace.events().filter(|&event| trace.label_word(event) == APPLIED).filter_map(|event| {
        let key = match trace.kind(event) {
            EventKind::Write => match received_message::<Topic>(trace, trace.previous(event)?)? {
                Topic::Record { key, .. } | Topic::Transaction { key, .. } => key,
                _ => return None,
            },
            _ => trace.label_number(event)?,
        };
        Some((key, event))
    })
}

/// Returns the first event that applies a record for the second time.
fn applied_again(trace: &Trace) -> Option<EventId> {
    let mut known = BTreeSet::new();
    applied(trace).find(|(key, _)| !known.insert(*key)).map(|(_, event)| event)
}

/// Checks that no record is applied twice. The check always passes if the run's delivery policy is not in
/// `policies`. Duplicates after the first forged message are ignored.
fn never_again(run: &Evidence<'_>, policies: &[Policy]) -> Verdict {
    let policy = run.dial(POLICY);
    let again = applied_again(run.trace()).filter(|_| policies.contains(&policy));
    Verdict::unless(again.filter(|&event| run.first_forged().is_none_or(|forged| forged > event)))
}
