//! Workloads: the clients that call a learner's nodes, and the checks of what those clients see.
//!
//! | module | job |
//! |---|---|
//! | `timetable` | the phases and the calls of one run, from its unlisted dials |
//! | `load` | the dials of a stress run |
//! | `client` | the program that calls |
//! | `calls` | reads the calls and their answers from a trace |
//! | `rules` | what no answer may contradict |
//! | `owed` | which answers must come |
//! | `referee` | the monitor, which halts a run at the first breach |

pub(crate) mod calls;
mod client;
pub(crate) mod load;
mod owed;
pub(crate) mod referee;
mod rules;
pub(crate) mod timetable;
mod totals;

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Seed};
use lightcone_engine::sim::{Act, Limits, NodeSpec, Place, Role, Script, Topology};
use lightcone_exercises::workload::{APIS, Api};
use lightcone_words::{say, translate};

use super::fault_names;
use super::guest::Guest;
use super::source::{CRASH_STOP, PARTITIONS, Source};
use crate::scenes::{Dials, RunSpec, Stage};
use client::Client;
use referee::Referee;
use timetable::{Kind, Timetable};

/// How long a message between two nodes takes.
pub(crate) const DELAY: Duration = Duration::millis(20);

/// How long one between a node and a client takes, unless that link meets the faults.
const CLIENT_DELAY: Duration = Duration::millis(5);

const CLIENTS: [&str; 3] = ["Ada", "Bo", "Cy"];

/// The faults that a workload's runs can have.
const FAULTS: [&str; 5] = ["reliable", "latency", "crashes", PARTITIONS, CRASH_STOP];

/// The keys of the header whose settings a workload makes itself.
const OWN_KEYS: [&str; 5] = ["nodes", "ends", "delay", "skew", "calm"];

/// Clients, and what they demand of the nodes.
#[derive(Debug)]
pub struct Workload {
    /// Its name in the header: `register`.
    pub name: &'static str,
    /// The seed of its built-in challenge.
    pub seed: Seed,
    /// How many runs of a submission come before its stress runs. Links depend on it.
    pub(crate) basic_runs: u64,
    /// How many nodes run the learner's text. They have the first ids.
    pub nodes: usize,
    /// How many clients follow them.
    pub clients: usize,
    api: &'static Api,
    pub(crate) rule: Rule,
    pub(crate) owed: Owed,
    says: &'static str,
}

/// What no answer may contradict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    Once,
    Ids,
    Broadcast,
    Counter,
    Chat,
    Linearizable,
}

/// Which calls must be answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Owed {
    /// Every call, soon after the storm. The clients repeat their calls, and their links meet the faults.
    All,
    /// Every call to a node that is up.
    Local,
    /// Some calls of each client whose node can reach a majority.
    Majority,
}

/// All workloads, from the easiest to the hardest.
pub static WORKLOADS: [Workload; 7] = [
    Workload::new(&APIS[0], 100, Rule::Once, Owed::All, say!("workload.once")),
    Workload::new(&APIS[1], 100, Rule::Ids, Owed::Local, say!("workload.ids")),
    Workload::new(&APIS[2], 200, Rule::Broadcast, Owed::Local, say!("workload.broadcast")),
    Workload::new(&APIS[3], 200, Rule::Counter, Owed::Local, say!("workload.counter")),
    Workload::new(&APIS[4], 200, Rule::Chat, Owed::Local, say!("workload.chat")),
    Workload::new(&APIS[5], 400, Rule::Linearizable, Owed::Majority, say!("workload.register")),
    Workload::new(&APIS[6], 500, Rule::Linearizable, Owed::Majority, say!("workload.cas")),
];

impl Workload {
    const fn new(api: &'static Api, basic_runs: u64, rule: Rule, owed: Owed, says: &'static str) -> Self {
        let nodes = if matches!(owed, Owed::All) { 1 } else { api.clients };
        Self {
            name: api.name,
            seed: super::SEED,
            basic_runs,
            nodes,
            clients: api.clients,
            api,
            rule,
            owed,
            says,
        }
    }

    /// The workload of this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        WORKLOADS.iter().find(|it| it.name.eq_ignore_ascii_case(name))
    }

    /// The workload that a text's header names.
    pub fn of(text: &str) -> Option<&'static Self> {
        Self::named(Api::of(text)?.name)
    }

    /// Its rule, in a sentence.
    pub fn rule(&self) -> &'static str {
        translate(self.says)
    }

    /// Which answers it demands, in a sentence.
    pub fn owed(&self) -> &'static str {
        translate(match self.owed {
            Owed::All => say!("workload.owed.all"),
            Owed::Local if self.is_gossip() => say!("workload.owed.gossip"),
            Owed::Local => say!("workload.owed.local"),
            Owed::Majority => say!("workload.owed.majority"),
        })
    }

    /// The definitions of `Call`, `Request` and `Answer`, one a line.
    pub fn types(&self) -> String {
        let rust = self.api.rust();
        let is_type = |line: &&str| line.starts_with("struct") || line.starts_with("enum");
        rust.lines().filter(is_type).collect::<Vec<_>>().join("\n")
    }

    /// Whether its calls are also notes of the trace, from which a `History` is read.
    pub fn has_history(&self) -> bool {
        self.rule == Rule::Linearizable
    }

    /// Whether its score is for each change, and not for each call.
    pub fn is_per_change(&self) -> bool {
        self.is_gossip()
    }

    /// Whether changes spread after their answers, so that the clients' last reads must agree.
    pub(crate) fn is_gossip(&self) -> bool {
        matches!(self.rule, Rule::Broadcast | Rule::Counter | Rule::Chat)
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::first(self.nodes + self.clients).skip(self.nodes)
    }
}

impl RunSpec {
    /// The workload of its text, if it has one.
    #[doc(hidden)]
    pub fn workload(&self) -> Option<&'static Workload> {
        self.program.as_ref()?.workload
    }
}

impl Source {
    /// The settings of a text with a workload, before its other header lines.
    pub(super) fn with_workload(mut self) -> Self {
        self.workload = Workload::of(&self.text);
        if let Some(workload) = self.workload {
            self.nodes.truncate(workload.nodes);
            self.delay = DELAY;
        }
        self
    }

    /// Why a header line does not fit the workload, if it does not.
    pub(super) fn workload_refusal(&self, key: &str, items: &[&str]) -> Option<String> {
        let is_fault = |item: &&str| {
            FAULTS.iter().chain(&["none"]).any(|id| id.eq_ignore_ascii_case(fault_names::id_of(item)))
        };
        let named = Workload::named(&items.concat()).map(|it| it.name);
        let own = self.workload.map(|it| it.name);
        Some(match key {
            "workload" if named.is_none() => {
                let names: Vec<&str> = WORKLOADS.iter().map(|it| it.name).collect();
                say!("workload.header.names", names = names.join(", "))
            }
            "workload" if named != own => translate(say!("workload.header.first")).to_owned(),
            _ if own.is_none() => return None,
            "faults" if !items.iter().all(is_fault) => {
                say!("sandbox.header.fault-ids", ids = fault_names::listed(FAULTS))
            }
            _ if OWN_KEYS.contains(&key) => translate(say!("workload.header.own")).to_owned(),
            _ => return None,
        })
    }
}

/// The stage of a text with a workload.
pub(super) fn stage(source: Arc<Source>, workload: &'static Workload, dials: Dials<'_>) -> Stage {
    let timetable = Arc::new(Timetable::new(&source, workload, dials.settings));
    let servers = source.nodes.iter().map(|name| NodeSpec::new(name, Role::Server));
    let clients = CLIENTS[..workload.clients].iter().map(|name| NodeSpec::new(*name, Role::Client));
    let mut script = Script::default();
    script.verbatim().monitor(Arc::new(Referee::new(Arc::clone(&source), Arc::clone(&timetable))));
    if workload.owed != Owed::All {
        script.exempt_from(NodeId(workload.nodes as u16));
    }
    if source.is_fifo {
        script.fifo();
    }
    if timetable.kind == Kind::Storm {
        script.act(timetable.storm.since_epoch(), Act::Assume { fault: "reliable".to_owned(), held: true });
    }
    Stage {
        nodes: servers.chain(clients).collect(),
        topology: topology(workload),
        script,
        horizon: timetable.horizon(),
        stay_least: DELAY,
        limits: Limits::default(),
        spawn: Arc::new(move |node| match node.index().checked_sub(workload.nodes) {
            Some(place) => Box::new(Client::new(Arc::clone(&timetable), place)),
            None => Box::new(Guest::new(Arc::clone(&source))),
        }),
    }
}

/// Every node is linked with every other and with every client, since any node may answer. No client passes a message on.
fn topology(workload: &Workload) -> Topology {
    let mut topology = Topology::mesh(workload.nodes, DELAY);
    let outer = Topology::circle(workload.clients).places;
    let inner = |place: &Place| match *place {
        Place::Fixed { x, y } if workload.nodes > 1 => Place::at(0.25 + x / 2.0, 0.25 + y / 2.0),
        _ => Place::at(0.5, 0.5),
    };
    topology.places = outer[..workload.nodes].iter().map(inner).chain(outer.iter().copied()).collect();
    topology.is_direct = true;
    let delay = if workload.owed == Owed::All { DELAY } else { CLIENT_DELAY };
    for client in workload.client_ids() {
        NodeId::first(workload.nodes).for_each(|node| topology.join(node, client, delay));
    }
    topology
}
