//! Single-decree Paxos: proposers agree on one value through a majority of acceptors.
//!
//! # What it does
//! A proposer asks the acceptors to promise a new ballot. Once a majority has promised, it asks them to accept a value:
//! the one that they report with the highest ballot, or else its own. A value that a majority accepts is chosen.
//!
//! # The assumption it breaks
//! That agreement needs a single leader, or a reply from every node.
//!
//! # What to look for
//! The second proposer adopts the first one's value, although it wanted another.
//!
//! # Sources
//! L. Lamport, *Paxos Made Simple* (2001).

mod acceptor;
mod messages;
mod proposer;

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Card, Script};
use serde::{Deserialize, Serialize};

pub use self::messages::{Ballot, City, Message, Proposal};
use crate::ProgramEntry;
use crate::net::{DISK, MAX_NUMBER, Net, Node, item};

/// The program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "paxos",
    title: "Single-decree Paxos",
    effect: "proposes or accepts values until a majority has accepted one",
    doc: lightcone_engine::module_doc!("paxos.rs"),
};

/// The nodes that take part.
#[derive(Debug, Default)]
pub struct Members {
    /// The proposers, of which there must be at least one. They take turns in owning the ballots from 1 upwards.
    pub proposers: Vec<Proposer>,
    /// The acceptors.
    pub acceptors: Vec<NodeId>,
    /// The acceptors' disks that are not empty at the start.
    pub given: Vec<GivenDisk>,
    /// Whether a proposer waits for the command `propose` before its first ballot.
    pub waits_for_command: bool,
}

/// The contents of an acceptor's disk before the run starts.
#[derive(Clone, Copy, Debug)]
pub struct GivenDisk {
    /// The acceptor.
    pub node: NodeId,
    /// The highest ballot that it has promised.
    pub promised: Option<Ballot>,
    /// The last proposal that it has accepted.
    pub accepted: Option<Proposal>,
}

/// A proposer's configuration.
#[derive(Clone, Copy, Debug)]
pub struct Proposer {
    /// The proposer's node.
    pub node: NodeId,
    /// The value that it proposes if no acceptor reports one.
    pub wish: City,
    /// The time from its start or restart to its next ballot.
    pub first_ballot: Duration,
}

impl Members {
    /// Returns the smallest number of acceptors that is more than half of them.
    pub fn majority(&self) -> usize {
        self.acceptors.len() / 2 + 1
    }

    /// Makes `script` put the [`given`](Self::given) state on the acceptors' disks.
    pub fn give_disks(&self, script: &mut Script) {
        for &GivenDisk { node, promised, accepted } in &self.given {
            script.give_disk(node, DISK, &Disk { promised, accepted, ..Disk::default() });
        }
    }

    /// Returns the highest ballot on the given disks, or 0. A proposer that reused one could give it a second value.
    fn highest_given_ballot(&self) -> Ballot {
        let highest = |disk: &GivenDisk| disk.promised.max(disk.accepted.map(|it| it.0));
        self.given.iter().filter_map(highest).max().unwrap_or(0)
    }

    /// Returns the index of `node` among the proposers, or `None` for an acceptor.
    fn rank(&self, node: NodeId) -> Option<usize> {
        self.proposers.iter().position(|proposer| proposer.node == node)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Disk {
    /// The highest ballot that the acceptor has promised.
    promised: Option<Ballot>,
    /// The last proposal that the acceptor has accepted.
    accepted: Option<Proposal>,

    /// The proposer's latest ballot, or 0 before its first.
    ballot: Ballot,
    /// The value that the proposer knows to be chosen.
    learned: Option<City>,

    /// Whether the proposer disregards reported values. The command `careless` switches this mistake on.
    ignores_values: bool,
    /// Whether the proposer retries without a random wait. The command `hasty` switches this mistake on.
    is_hasty: bool,
}

/// A proposer or an acceptor. Only a proposer has state that is not on its disk.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Paxos {
    #[serde(skip)]
    members: Arc<Members>,
    /// The fields of the disk that a struck safeguard no longer saves.
    #[serde(skip)]
    unsaved: Vec<&'static str>,

    disk: Disk,
    /// The `Prepare` or `Accept` that awaits a majority.
    request: Option<Message>,
    /// The acceptors that have granted the request, in ascending order.
    replied: Vec<NodeId>,
    /// The reported proposal with the highest ballot.
    highest: Option<Proposal>,
    /// The ballot that the last refusal reported.
    rival: Ballot,
    /// The time for which the next copy of the request awaits its replies, in milliseconds.
    timeout: u64,
}

impl Paxos {
    /// Creates any one of `members`.
    pub fn new(members: Arc<Members>) -> Self {
        Self { members, ..Self::default() }
    }

    /// Returns the nodes that take part.
    pub const fn members(&self) -> &Arc<Members> {
        &self.members
    }
}

impl Node for Paxos {
    type Message = Message;

    const IS_RANDOM: bool = true;

    fn start(&mut self, cx: &mut Net<'_, '_>) {
        self.disk = cx.load();
        for (field, safeguard) in [("promised", "save-promise"), ("accepted", "save-accepted")] {
            if cx.is_struck(safeguard) {
                self.unsaved.push(field);
            }
        }
        let asked = !self.members.waits_for_command || self.disk.ballot > 0;
        rule!(cx, "start", learned = self.disk.learned, promised = self.disk.promised, asked);
        if self.disk.learned.is_some() {
            rule!(cx, "done");
        } else if let Some(rank) = self.members.rank(cx.me()) {
            if !asked {
                return rule!(cx, "idle");
            }
            rule!(cx, "again");
            cx.timer("propose", self.members.proposers[rank].first_ballot);
        }
    }

    fn timer(&mut self, name: &str, cx: &mut Net<'_, '_>) {
        match name {
            "retry" | "send" => {
                self.record_state(if name == "retry" { "retry" } else { "send" }, cx);
                if name == "retry" {
                    rule!(cx, if self.request.is_some() { "resend" } else { "idle" });
                }
                self.send_request(cx);
            }
            "careless" => {
                rule!(cx, "careless");
                self.disk.ignores_values = true;
                cx.save(&self.disk);
            }
            "hasty" => {
                rule!(cx, "hasty");
                self.disk.is_hasty = true;
                cx.save(&self.disk);
            }
            _ => self.propose(cx),
        }
    }

    fn is_valid(&self, message: &Message) -> bool {
        let reported = if let Message::Promise(_, Some((ballot, _))) = *message { ballot } else { 0 };
        message.ballot().max(reported) < MAX_NUMBER
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Net<'_, '_>) {
        let is_proposer = self.members.rank(cx.me()).is_some();
        match message {
            Message::Prepare(ballot) if !is_proposer => self.on_prepare(from, ballot, cx),
            Message::Accept(ballot, value) if !is_proposer => self.on_accept(from, ballot, value, cx),
            Message::Promise(ballot, accepted) if is_proposer => self.on_promise(from, ballot, accepted, cx),
            Message::Accepted(ballot) if is_proposer => self.on_accepted(from, ballot, cx),
            Message::Nack(promised) if is_proposer => self.on_nack(promised, cx),
            _ => rule!(cx, "other"),
        }
    }

    fn card(&self, card: &mut Card) {
        let proposal = |(ballot, value): Proposal| format!("({ballot}, {value})");
        card.maybe("promised", self.disk.promised.map(item));
        card.maybe("accepted", self.disk.accepted.map(proposal));
        card.value("ballot", item(self.disk.ballot));
        card.maybe("learned", self.disk.learned.map(item));
        // The deliberate mistakes are no part of Paxos, so only a proposer that makes one shows it.
        if self.disk.ignores_values {
            card.value("ignores_values", item(true));
        }
        if self.disk.is_hasty {
            card.value("is_hasty", item(true));
        }
        let fields = ["promised", "accepted", "ballot", "learned", "ignores_values", "is_hasty"];
        card.on_disk(fields.into_iter().filter(|field| !self.unsaved.contains(field)));
        card.maybe("request", self.request.map(|request| format!("{request:?}")));
        card.keys("replied", self.replied.iter().map(|acceptor| item(acceptor.0)), 1);
        card.maybe("highest", self.highest.map(proposal));
        card.value("rival", item(self.rival));
        card.value("timeout", item(self.timeout));
    }
}
