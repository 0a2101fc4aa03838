//! A Raft cluster in which any one rule of the protocol can be disabled.
//!
//! # What it does
//! Three, five or seven servers elect a leader and replicate a log of writes to `x`. Writes come from
//! clients, or from a user's command to a server. The scene scripts no failures: a lesson, a learner or the
//! search injects them. The dials select the protocol's options, the initial logs and a bug.
//!
//! # The assumption it breaks
//! That the rules in Figure 2 of the paper are mere details.
//!
//! # What to look for
//! Partition the leader and write on both sides: only the majority commits. Then choose a bug and search for
//! a counterexample.
//!
//! # Sources
//! D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm* (extended version,
//! 2014): the five properties are from Figure 3, and the initial logs from Figures 7 and 8.

pub(crate) mod audit;
mod claims;
mod disks;
mod narration;
mod search;

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Dial, Icon, Limits, Member, NodeSpec, Role, Script, Topology, Unit};
use lightcone_programs::customer::{READ, WRITE};
use lightcone_programs::raft::client::Client;
use lightcone_programs::raft::{Config, Initial, Persistent, Server, Timeouts, labels};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::given_disks;
use crate::scenes::harms::harm;
use crate::scenes::{DialOf, Dials, Question, STEADY, Scene, Stage};

/// The scene that runs a Raft cluster.
pub(crate) static SCENE: Scene = Scene {
    id: "raft",
    number: "3.9",
    question: Question::Decides,
    title: say!("scene.raft"),
    effect: say!("scene.raft.effect"),
    doc: lightcone_engine::module_doc!("raft.rs"),
    epoch: None,
    seed: Seed(1),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[
        BUG.dial,
        NODES.dial,
        NO_OP.dial,
        ENTRIES.dial,
        PRE_VOTE.dial,
        CHECK_QUORUM.dial,
        ELECTIONS.dial,
        LOGS.dial,
        CLIENTS.dial,
        OPERATIONS.dial,
        LENGTH.dial,
        UNIQUE_VALUES.dial,
        FULL_LABELS.dial,
    ],
    stage,
    claims: &claims::ALL,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    disks: Some(&given_disks::Disks {
        nodes: &["S1", "S2", "S3", "S4", "S5"],
        count: "raft.nodes",
        fields: &[&given_disks::LOG, &given_disks::TERM, &given_disks::VOTE],
    }),
    cast: &[
        Member::new("S1", "Vega").labels(&[("alive", "heartbeat ack")]),
        Member::new("S2", "Lyra"),
        Member::new("S3", "Orion"),
        Member::new("S4", "Draco"),
        Member::new("S5", "Cygnus"),
        Member::new("S6", "Hydra"),
        Member::new("S7", "Pavo"),
        Member::new("C1", "Alice"),
        Member::new("C2", "Bob").icon(Icon::Man),
    ],
    overridden: |dials| (!dials.get(LOGS).is_empty()).then_some("nodes"),
    strikes: Some(&BUG),
    orders: &[("write", say!("order.raft.write"))],
    breaches: &[
        breach!("raft.election-safety"),
        breach!("raft.leader-append-only"),
        breach!("raft.log-matching"),
        breach!("raft.leader-completeness"),
        breach!("raft.state-machine-safety"),
        breach!("raft.linearizable"),
    ],
    conversations: Some(&search::PLAN),
    narration: narration::describe,
    instruments: &[
        "logs log; fields = term, prev_index as prevLogIndex, prev_term as prevLogTerm, entries, \
         commit_index as leaderCommit, last_index as lastLogIndex, last_term as lastLogTerm, \
         is_granted as voteGranted, is_success as success, index, sequence, write, value",
    ],
    harms: &[harm!("harm.raft.answered")],
    ..Entry::of(&SCENE)
};

/// The mistakes that lessons and released links name, each with the ID of the safeguard that it strikes out.
const BUG: DialOf<&str> = choices!(
    "bug",
    say!("dial.raft.bug"),
    say!("dial.raft.bug.effect"),
    [
        ("none", say!("dial.raft.bug.none"), ""),
        ("old-term-commit", say!("dial.raft.bug.old-term-commit"), "own-term"),
        ("no-log-check", say!("dial.raft.bug.no-log-check"), "up-to-date"),
        ("longest-log", say!("dial.raft.bug.longest-log"), "last-term"),
        ("unchecked-heartbeat", say!("dial.raft.bug.unchecked-heartbeat"), "check-heartbeats"),
        ("always-truncate", say!("dial.raft.bug.always-truncate"), "only-conflicts"),
        ("wrong-match-index", say!("dial.raft.bug.wrong-match-index"), "reply-index"),
        ("volatile-vote", say!("dial.raft.bug.volatile-vote"), "save-vote"),
        ("volatile-log", say!("dial.raft.bug.volatile-log"), "save-log"),
    ],
    "none",
);

const NODES: DialOf<usize> = choices!(
    "nodes",
    say!("dial.raft.nodes"),
    say!("dial.raft.nodes.effect"),
    [
        ("3", say!("dial.raft.nodes.3"), 3),
        ("5", say!("dial.raft.nodes.5"), 5),
        ("7", say!("dial.raft.nodes.7"), 7)
    ],
    "5",
);

/// Defines an on/off dial that is off by default.
macro_rules! switch {
    ($id:literal, $title:expr, $effect:expr) => {
        choices!(
            $id,
            $title,
            $effect,
            [("off", say!("dial.raft.off"), false), ("on", say!("dial.raft.on"), true)],
            "off"
        )
    };
}

const NO_OP: DialOf<bool> = switch!("no-op", say!("dial.raft.no-op"), say!("dial.raft.no-op.effect"));

const PRE_VOTE: DialOf<bool> =
    switch!("pre-vote", say!("dial.raft.pre-vote"), say!("dial.raft.pre-vote.effect"));

const CHECK_QUORUM: DialOf<bool> =
    switch!("check-quorum", say!("dial.raft.check-quorum"), say!("dial.raft.check-quorum.effect"));

const UNIQUE_VALUES: DialOf<bool> =
    switch!("unique-values", say!("dial.raft.unique-values"), say!("dial.raft.unique-values.effect"));

const FULL_LABELS: DialOf<bool> =
    switch!("full-labels", say!("dial.raft.full-labels"), say!("dial.raft.full-labels.effect"));

const ENTRIES: DialOf<usize> = choices!(
    "entries",
    say!("dial.raft.entries"),
    say!("dial.raft.entries.effect"),
    [("all", say!("dial.raft.entries.all"), usize::MAX), ("one", say!("dial.raft.entries.one"), 1)],
    "all",
);

/// The parameter (dial) that selects when election timers fire. With `Timeouts::First`, only the first server
/// gets a short initial timeout, so that it starts the first election.
const ELECTIONS: DialOf<Timeouts> = choices!(
    "elections",
    say!("dial.raft.elections"),
    say!("dial.raft.elections.effect"),
    [
        ("vega-first", say!("dial.raft.elections.vega-first"), Timeouts::First(Duration::millis(100))),
        ("random", say!("dial.raft.elections.random"), Timeouts::Random),
        ("by-hand", say!("dial.raft.elections.by-hand"), Timeouts::Forced),
    ],
    "vega-first",
);

/// Each server's initial log, as a string with one term digit per entry, and its commit index. An empty slice
/// means that all logs start empty.
type Logs = &'static [(&'static str, u32)];

const UNEVEN: Logs = &[("111", 1), ("12", 2), ("12", 2)];

/// The logs in Figure 8 (b) of the Raft paper.
const FIGURE_8: Logs = &[("12", 1), ("12", 1), ("1", 1), ("1", 1), ("13", 1)];

/// The logs in Figure 7 of the Raft paper: first the server about to stand for term 8, then followers (a) to
/// (f).
const FIGURE_7: Logs = &[
    ("1114455666", 3),
    ("111445566", 3),
    ("1114", 3),
    ("11144556666", 3),
    ("111445566677", 3),
    ("1114444", 3),
    ("11122233333", 3),
];

const LOGS: DialOf<Logs> = choices!(
    "logs",
    say!("dial.raft.logs"),
    say!("dial.raft.logs.effect"),
    [
        ("empty", say!("dial.raft.logs.empty"), &[] as Logs),
        ("uneven", say!("dial.raft.logs.uneven"), UNEVEN),
        ("figure-8", say!("dial.raft.logs.figure-8"), FIGURE_8),
        ("figure-7", say!("dial.raft.logs.figure-7"), FIGURE_7),
    ],
    "empty",
);

/// The parameter (dial) that configures the clients, as `(number of clients, is patient)`. A patient client
/// keeps waiting for one fixed server instead of trying another.
const CLIENTS: DialOf<(usize, bool)> = choices!(
    "clients",
    say!("dial.raft.clients"),
    say!("dial.raft.clients.effect"),
    [
        ("none", say!("dial.raft.clients.none"), (0, false)),
        ("one", say!("dial.raft.clients.one"), (1, false)),
        ("two", say!("dial.raft.clients.two"), (2, false)),
        ("patient", say!("dial.raft.clients.patient"), (2, true)),
    ],
    "none",
);

const OPERATIONS: DialOf<u64> = DialOf::count(Dial::number(
    "operations",
    say!("dial.raft.operations"),
    say!("dial.raft.operations.effect"),
    Unit::Count,
    (0, 100),
    100,
));

const LENGTH: DialOf<Duration> = DialOf::time(Dial::nanos(
    "length",
    say!("dial.raft.length"),
    say!("dial.raft.length.effect"),
    (1_000_000_000, 120_000_000_000),
    6_000_000_000,
));

/// The one-way latency of every link.
const DELAY: Duration = Duration::millis(20);

/// Returns whether the run is one of this scene in which only the user makes a server time out.
pub(crate) fn has_elections_by_hand(dials: Dials<'_>) -> bool {
    dials.scene.id == SCENE.id && dials.get(ELECTIONS) == Timeouts::Forced
}

fn server_count(dials: Dials<'_>) -> usize {
    let logs = dials.get(LOGS);
    if logs.is_empty() { dials.get(NODES) } else { logs.len() }
}

fn config(dials: Dials<'_>) -> Config {
    let mut config = Config::new(server_count(dials));
    config.timeouts = dials.get(ELECTIONS);
    config.no_op = dials.get(NO_OP);
    config.max_entries = dials.get(ENTRIES);
    config.pre_vote = dials.get(PRE_VOTE);
    config.check_quorum = dials.get(CHECK_QUORUM);
    config.has_clients = dials.get(CLIENTS).0 > 0;
    config.has_unique_values = dials.get(UNIQUE_VALUES);
    config.has_full_labels = dials.get(FULL_LABELS);
    config
}

fn timeouts(config: Config, server: NodeId) -> Timeouts {
    match config.timeouts {
        Timeouts::First(_) if server.index() > 0 => Timeouts::Random,
        timeouts => timeouts,
    }
}

fn stage(dials: Dials<'_>) -> Stage {
    let (config, (clients, are_patient), length) = (config(dials), dials.get(CLIENTS), dials.get(LENGTH));
    let count = config.servers;
    let mut nodes: Vec<NodeSpec> =
        (1..=count).map(|nth| NodeSpec::new(format!("S{nth}"), Role::Satellite)).collect();
    nodes.extend((1..=clients).map(|nth| NodeSpec::new(format!("C{nth}"), Role::Client)));
    let mut script = Script::default();
    for (node, initial) in NodeId::first(count).zip(disks::initial_states(dials)) {
        if initial != Initial::default() || matches!(timeouts(config, node), Timeouts::First(_)) {
            script.give_disk(node, labels::INITIAL, &initial);
        }
    }
    // The clients take turns. Each writes, reads a second later, and so on. Every write has a unique value.
    for client in 0..clients as u64 {
        for nth in 0..dials.get(OPERATIONS) {
            let at = Duration::millis(500 + 1_000 * nth + 500 * client);
            let (what, value) =
                if nth % 2 == 0 { (WRITE, nth / 2 * clients as u64 + client + 1) } else { (READ, 0) };
            if at < length {
                script.order(at, NodeId((count as u64 + client) as u16), what, value);
            }
        }
    }
    Stage {
        topology: Topology::mesh(nodes.len(), DELAY),
        nodes,
        spawn: Arc::new(move |node| match node.0.checked_sub(count as u16) {
            None => {
                let mut own = config;
                own.timeouts = timeouts(config, node);
                Box::new(Server::new(node, own, Persistent::default(), 0))
            }
            Some(nth) if are_patient => {
                Box::new(Client::patient(count as u16, NodeId(nth), u32::from(nth) + 2))
            }
            Some(_) => Box::new(Client::new(count as u16)),
        }),
        script,
        horizon: TrueTime::ZERO + length,
        // A server may restart immediately, because two of the bugs depend on state lost in a restart.
        stay_least: Duration::ZERO,
        limits: Limits::default(),
    }
}
