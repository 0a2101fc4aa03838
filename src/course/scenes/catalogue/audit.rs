//! Three stations add up their stock, and miss 40 kg that is in transit.
//!
//! # What it does
//! G1, G2 and G3 share 300 kg of propellant and pay each other; every link takes 20 ms. Just before noon, G3
//! pays 40 kg to G2. The dial `writes-down` selects when each station records its stock: at noon, or on
//! receiving a marker, which G1 sends at noon. The stations report to G1, which computes the total.
//!
//! # The assumption it breaks
//! Latency is zero, so nothing is ever in transit.
//!
//! # What to look for
//! The clocks are exact to the nanosecond, yet the total is wrong. With markers it is right, and the cut
//! through the three lanes is not straight. No arrow crosses it backwards, yet the stations never held these
//! amounts simultaneously. If messages can be reordered, a payment overtakes a marker and the total is wrong
//! again.
//!
//! # Sources
//! K. M. Chandy, L. Lamport, *Distributed Snapshots: Determining Global States of Distributed Systems*
//! (1985).

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_analysis::Frontier;
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    EventKind, Limits, Member, NodeSpec, Outcome, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::ledger::{FifoStation, PAYS, Packet, SUM, Station, Talk, WRITES_DOWN, payment};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::received::received_message;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene about distributed snapshots.
pub(crate) static SCENE: Scene = Scene {
    id: "audit",
    number: "2.8",
    question: Question::First,
    title: say!("scene.audit"),
    effect: say!("scene.audit.effect"),
    doc: lightcone_engine::module_doc!("audit.rs"),
    // 11:59:59.
    epoch: Some(12 * 3_600 - 1),
    seed: Seed(32),
    breaks: &["latency"],
    // In this scene, an unreliable network only reorders messages.
    turns: &[
        ("latency.jitter", 0),
        ("latency.tail", 0),
        ("reliable.loss", 0),
        ("reliable.duplicate", 0),
        ("reliable.corrupt", 0),
        ("reliable.reorder", 500_000),
    ],
    dials: &[BY_MARKERS.dial],
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[Member::new("G1", "Kourou"), Member::new("G2", "Svalbard"), Member::new("G3", "Perth")],
    breaches: &[breach!("audit.adds-up")],
    instruments: &["cut stock, pays; at = writes down"],
    ..Entry::of(&SCENE)
};

const BY_MARKERS: DialOf<bool> = choices!(
    "writes-down",
    say!("dial.audit.writes-down"),
    say!("dial.audit.writes-down.effect"),
    [
        ("at-noon", say!("dial.audit.writes-down.at-noon"), false),
        ("when-a-marker-comes", say!("dial.audit.writes-down.when-a-marker-comes"), true)
    ],
    "at-noon",
);

const NODES: usize = 3;
const SHARE: u32 = 100;
pub(crate) const ALL: u32 = SHARE * NODES as u32;
const NOON: u64 = 1_000;

/// The commands with which the user makes a station pay G1, G2 or G3.
const TRANSFERS: [&str; NODES] = ["pay-Kourou", "pay-Svalbard", "pay-Perth"];

const G1: NodeId = NodeId(0);
const G2: NodeId = NodeId(1);
const G3: NodeId = NodeId(2);

fn stage(dials: Dials<'_>) -> Stage {
    let by_markers = dials.get(BY_MARKERS);
    let recovers = dials.has_recovery();
    let has_fifo_channels = dials.has_fifo_channels();
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        let station =
            Station::new(node, NODES, SHARE, by_markers).with_recovery(recovers).with_transfers(&TRANSFERS);
        if has_fifo_channels { Box::new(FifoStation::new(station)) } else { Box::new(station) }
    };
    let mut script = Script::default();
    let mut pays = |at: u64, from, to, amount| {
        script.order(Duration::millis(at), from, PAYS, payment(to, amount));
    };
    // The protocol in the Lab omits the earlier payments, so that faults strike the snapshot itself. It
    // also slows the snapshot down, which would otherwise fill a twentieth of the time axis.
    let scale = if recovers { 20 } else { 1 };
    let rounds = if recovers { 0 } else { 3 };
    for round in 0..rounds {
        pays(90 + 300 * round, G1, G2, 10);
        pays(190 + 300 * round, G2, G3, 10);
        pays(290 + 300 * round, G3, G1, 10);
    }
    pays(NOON - 10 * scale, G3, G2, 40);
    // These payments are sent after G1's marker but before G2's.
    pays(NOON + 5 * scale, G1, G2, 30);
    pays(NOON + 12 * scale, G2, G1, 20);
    for station in if by_markers { &[G1][..] } else { &[G1, G2, G3] } {
        script.order(Duration::millis(NOON), *station, WRITES_DOWN, 0);
    }
    Stage {
        nodes: ["G1", "G2", "G3"].map(|name| NodeSpec::new(name, Role::Station)).to_vec(),
        topology: Topology::mesh(NODES, Duration::millis(20 * scale)),
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + Duration::secs(2),
        stay_least: Duration::millis(20),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 3] = [
    Claim {
        id: "adds-up",
        says: say!("claim.audit.adds-up"),
        scope: Scope::ThisRun,
        check: |run| match sum(run.trace()) {
            Some(event) => Verdict::unless((!is_whole(run.trace(), event)).then_some(event)),
            None => Verdict::Undecided,
        },
    },
    Claim {
        id: "markers-add-up",
        says: say!("claim.audit.markers-add-up"),
        scope: Scope::EveryRun,
        check: |run| {
            let trace = run.trace();
            let Some(sum) = sum(trace).filter(|_| run.dial(BY_MARKERS) && is_reliable_fifo(run)) else {
                return Verdict::Holds;
            };
            let is_right = is_whole(trace, sum) && cut(run).is_consistent(run.causality());
            Verdict::unless((!is_right).then_some(sum))
        },
    },
    Claim {
        id: "state-was",
        says: say!("claim.audit.state-was"),
        scope: Scope::ThisRun,
        check: |run| match sum(run.trace()) {
            Some(_) => Verdict::unless(snapshot_never_occurred(run)),
            None => Verdict::Undecided,
        },
    },
];

/// Returns the event at which station G1 computed the snapshot's total.
fn sum(trace: &Trace) -> Option<EventId> {
    trace.events().find(|&event| trace.label_word(event) == SUM)
}

fn is_whole(trace: &Trace, sum: EventId) -> bool {
    trace.label_number(sum) == Some(ALL)
}

/// Returns the snapshot's cut: the point in each node's history just before that node recorded its stock
/// level.
fn cut(run: &Evidence<'_>) -> Frontier {
    let trace = run.trace();
    Frontier::before(trace, run.causality(), |event| trace.label_word(event) == WRITES_DOWN)
}

/// Returns whether the snapshot algorithm's assumptions hold: no message was lost, duplicated, forged or
/// reordered on its link, and no node crashed.
fn is_reliable_fifo(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let has_crashed = trace.events().any(|event| trace.kind(event) == EventKind::Crash);
    let is_lost = trace.fates().any(|entry| entry.outcome == Outcome::Lost);
    let mut next: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
    let mut received = trace.events().filter(|&event| trace.kind(event) == EventKind::Receive);
    let is_in_order = received.all(|event| {
        trace.message(event).is_some_and(|message| {
            let next = next.entry((trace.sender(message), trace.receiver(message))).or_default();
            *next += 1;
            trace.nth(message) + 1 == *next && trace.received_copy(event) == 0
        })
    });
    is_in_order && !has_crashed && !is_lost && run.first_forged().is_none()
}

/// Checks whether the snapshot shows a state that never existed, because the nodes never held all the
/// recorded amounts at the same time. If so, returns the snapshot's last recording event.
fn snapshot_never_occurred(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    // A fault can add a node, such as the attacker, which has no stock.
    let at_stations = || trace.events().filter(|&event| trace.node(event).index() < NODES);
    let written: Vec<EventId> =
        at_stations().filter(|&event| trace.label_word(event) == WRITES_DOWN).collect();
    let mut wanted = [0; NODES];
    for &event in &written {
        wanted[trace.node(event).index()] = trace.label_number(event).unwrap_or(0);
    }
    let mut has = [SHARE; NODES];
    let was_there = has == wanted
        || at_stations().any(|event| {
            let own = &mut has[trace.node(event).index()];
            match trace.kind(event) {
                EventKind::Send if trace.label_word(event) == PAYS => {
                    *own = own.saturating_sub(trace.label_number(event).unwrap_or(0));
                }
                EventKind::Receive => {
                    let talk = match received_message(trace, event) {
                        Some(Packet::Data(_, talk)) if run.dials().has_fifo_channels() => Some(talk),
                        _ => received_message(trace, event),
                    };
                    if let Some(Talk::Pay(amount)) = talk {
                        *own = own.saturating_add(amount);
                    }
                }
                _ => {}
            }
            has == wanted
        });
    written.last().copied().filter(|_| !was_there)
}
