//! Push gossip: in every round, each node sends the latest news to a random peer.
//!
//! # What it does
//! One node publishes a numbered version of the news. A node that receives a newer version than its own saves it, and
//! pushes it in its rounds. The rounds never stop, so a node that was down or cut off catches up (anti-entropy).
//!
//! # The assumption it breaks
//! That the source must reach every node itself.
//!
//! # What to look for
//! The news survives the source's crash as soon as one other node has it.
//!
//! # Sources
//! A. Demers and others, *Epidemic Algorithms for Replicated Database Maintenance* (1987).

use std::fmt;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::Card;
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::net::{self, MAX_NUMBER, Net, Node, item};

/// The program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "push-gossip",
    title: "Push gossip",
    effect: "sends the latest news to a random peer in every round",
    doc: lightcone_engine::module_doc!("push_gossip.rs"),
};

const FIRST_PUBLICATION: Duration = Duration::millis(50);
const FIRST_ROUND: Duration = Duration::millis(100);
const ROUND_INTERVAL: Duration = Duration::millis(600);

/// A message of the gossip protocol.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Message {
    /// Holds the highest version that the sender has seen.
    News(u64),
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Disk {
    /// The highest version seen, if any.
    news: Option<u64>,
}

/// A node that spreads the news.
#[derive(Clone, Debug, Serialize)]
pub struct Peer {
    /// The number of nodes, including this one.
    #[serde(skip)]
    nodes: usize,
    /// Whether the node publishes the first version by itself.
    #[serde(skip)]
    is_source: bool,

    disk: Disk,
    /// The peers that the node picks before it picks any again.
    untold: Vec<NodeId>,
}

impl Node for Peer {
    type Message = Message;

    const IS_RANDOM: bool = true;

    fn start(&mut self, cx: &mut Net<'_, '_>) {
        self.disk = cx.load();
        rule!(cx, "start", isSource = self.is_source, news = self.disk.news);
        if self.is_source && self.disk.news.is_none() {
            rule!(cx, "source");
            cx.timer("publish", FIRST_PUBLICATION);
        }
        cx.timer("round", FIRST_ROUND);
    }

    fn timer(&mut self, name: &str, cx: &mut Net<'_, '_>) {
        if name == "publish" { self.publish(cx) } else { self.round(cx) }
    }

    fn is_valid(&self, &Message::News(version): &Message) -> bool {
        version < MAX_NUMBER
    }

    fn message(&mut self, _from: NodeId, Message::News(version): Message, cx: &mut Net<'_, '_>) {
        let newest = self.disk.news.unwrap_or(0);
        rule!(cx, "news", version, newest);
        if version != newest && !cx.guard("newer", version < newest) {
            rule!(cx, "learn");
            self.disk.news = Some(version);
            cx.save(&self.disk);
            cx.note("learns", version);
        } else {
            rule!(cx, "known");
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("news", self.disk.news.map(item));
        card.vector("untold", self.untold.iter().map(|peer| peer.0.into()), None);
        card.on_disk(["news"]);
    }
}

impl Peer {
    /// Creates one of `nodes` nodes, of which there must be at least two.
    pub fn new(nodes: usize, is_source: bool) -> Self {
        Self { nodes, is_source, disk: Disk::default(), untold: Vec::new() }
    }

    fn publish(&mut self, cx: &mut Net<'_, '_>) {
        let version = self.disk.news.unwrap_or(0) + 1;
        rule!(cx, "publish", version);
        cx.local(format!("publishes {version}"));
        self.disk.news = Some(version);
        cx.save(&self.disk);
    }

    fn round(&mut self, cx: &mut Net<'_, '_>) {
        rule!(cx, "round", news = self.disk.news, isSource = self.is_source);
        if let Some(version) = self.disk.news
            && (self.is_source || cx.keeps("forward"))
        {
            let peer = self.pick_peer(cx);
            rule!(cx, "push", peer);
            cx.send(peer, &Message::News(version));
        } else {
            rule!(cx, "silent");
        }
        cx.timer("round", ROUND_INTERVAL);
    }

    /// Picks every peer once, in random order, before repeating any.
    fn pick_peer(&mut self, cx: &mut Net<'_, '_>) -> NodeId {
        if self.untold.is_empty() {
            self.untold = NodeId::first(self.nodes).filter(|node| *node != cx.me()).collect();
        }
        self.untold.remove(cx.random(self.untold.len()))
    }
}

impl net::Message for Message {
    fn label(&self) -> (&'static str, Option<i128>) {
        let Self::News(version) = *self;
        ("News", Some(version.into()))
    }

    fn forge(&mut self, _choice: usize) {
        let Self::News(version) = self;
        *version += 1;
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::News(version) = self;
        write!(f, "News {version}")
    }
}
