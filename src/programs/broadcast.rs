//! Tells everyone the news, and reads what others tell when its rule says that it may.
//!
//! # What it does
//! Each piece of news goes to all others and bears how many pieces of each sender its author had read, itself included. Who
//! gets it reads it at once, or when it is the next of its sender, or when besides nothing is missing that its author had
//! read: the scene says which. What can't be read yet is held back, and who holds something back asks for what is missing
//! once a second. On a new target some say `point`, and some point where they believe the target to be.
//!
//! # The assumption it breaks
//! That a line which keeps its order keeps the order of everything.
//!
//! # What to look for
//! A message that has arrived and has not been read. The numbers count pieces of news and not events: a program that counted
//! its events would wait for a number that never comes.
//!
//! # Sources
//! K. Birman, A. Schiper, P. Stephenson, *Lightweight Causal and Atomic Group Multicast* (1991).

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, Received, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::counts::spaced;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "herald",
    title: "Herald",
    effect: "broadcasts messages, and delivers each one after its causes",
    doc: lightcone_engine::module_doc!("broadcast.rs"),
};

/// The order on which it tells everyone a new target; its number is the target's. The word beside the message.
pub const TARGET: &str = "target";

/// The word beside the message that asks everyone to point.
pub const POINT: &str = "point";

/// What stands beside the reading of a target.
pub const READS: &str = "reads target";

/// What stands beside the reading of the request to point, with the target that the reader knows.
pub const POINTS: &str = "points at target";

/// How long it holds something back before it asks for what is missing, and asks again.
pub const ASKS_EVERY: Duration = Duration::secs(1);

const MISSING: TimerId = TimerId::new("missing", 0);

/// When a message is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Rule {
    /// When it arrives.
    AsItComes,
    /// When all that its sender said before it have been read.
    EachSender,
    /// When besides all that its sender had read have been read.
    CausesFirst,
}

/// What is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum News {
    /// This is the target from now on.
    Target(u32),
    /// Point at the target.
    Point,
}

impl News {
    fn item(self) -> Item {
        match self {
            Self::Target(target) => Item::new(format!("{TARGET} {target}")).coloured(target),
            Self::Point => Item::new(POINT).coloured(0),
        }
    }
}

/// What heralds say to each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Talk {
    /// News, and how many pieces of each node's news its author had read when it said this, itself included.
    Say(Vec<u32>, News),
    /// Tell me again what you said from this number on.
    Missing(u32),
}

/// What it does besides reading and telling.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Part {
    /// Nothing.
    Tells,
    /// Says `point` when it reads a new target.
    Commands,
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Herald {
    me: NodeId,
    rule: Rule,
    part: Part,
    asks: bool,
    /// How many pieces of each node's news it has read; of its own, how many it has told.
    read: Vec<u32>,
    /// What it has told, to tell it again.
    told: Vec<(Vec<u32>, News)>,
    /// What has arrived and can't be read yet, with its sender.
    held: BTreeSet<(NodeId, Vec<u32>, News, Received)>,
    target: u32,
}

impl Herald {
    /// One of so many nodes that has read nothing and knows target 1. Whether it `asks` for what is missing.
    pub fn new(me: NodeId, nodes: usize, (rule, part): (Rule, Part), asks: bool) -> Self {
        let (told, held) = (Vec::new(), BTreeSet::new());
        Self { me, rule, part, asks, read: vec![0; nodes], told, held, target: 1 }
    }

    /// How many pieces of each node's news it has read.
    pub fn read(&self) -> &[u32] {
        &self.read
    }

    /// How many messages it holds back.
    pub fn held(&self) -> usize {
        self.held.len()
    }

    fn tell(&mut self, news: News, cx: &mut Context<'_>) {
        self.read[self.me.index()] += 1;
        self.told.push((self.read.clone(), news));
        for node in NodeId::first(self.read.len()).filter(|&node| node != self.me) {
            send(node, &self.read, news, cx);
        }
    }

    /// Whether it has read this piece of news of a node, or a later one.
    fn has_read(&self, from: NodeId, counts: &[u32]) -> bool {
        counts.get(from.index()) <= self.read.get(from.index())
    }

    fn may_read(&self, from: NodeId, counts: &[u32]) -> bool {
        let is_next = counts.get(from.index()).copied() == self.read.get(from.index()).map(|read| read + 1);
        let others = || counts.iter().zip(&self.read).enumerate().filter(|(node, _)| *node != from.index());
        match self.rule {
            Rule::AsItComes => true,
            Rule::EachSender => is_next,
            Rule::CausesFirst => is_next && others().all(|(_, (had, have))| had <= have),
        }
    }

    /// Reads what can be read, each of which may let another be read.
    fn read_on(&mut self, cx: &mut Context<'_>) {
        while let Some(next) =
            self.held.iter().find(|(from, counts, ..)| self.may_read(*from, counts)).cloned()
        {
            self.held.remove(&next);
            let (from, counts, news, received) = next;
            let (Some(read), Some(&count)) = (self.read.get_mut(from.index()), counts.get(from.index()))
            else {
                continue;
            };
            *read = count.max(*read);
            cx.end(holds(news), None);
            match news {
                News::Target(target) => {
                    self.target = target;
                    cx.about(received).local_nth(READS, target);
                    if self.part == Part::Commands {
                        self.tell(News::Point, cx);
                    }
                }
                News::Point => {
                    cx.about(received).local_nth(POINTS, self.target);
                }
            }
        }
        let rule = self.rule;
        self.held.retain(|(from, counts, ..)| {
            rule == Rule::AsItComes || counts.get(from.index()) > self.read.get(from.index())
        });
    }

    /// Asks each node whose news is missing for them.
    fn ask(&self, cx: &mut Context<'_>) {
        let needed = |node: NodeId| {
            let of = |(from, counts, ..): &(NodeId, Vec<u32>, News, Received)| {
                counts.get(node.index()).copied().unwrap_or(0).saturating_sub(u32::from(*from == node))
            };
            self.held.iter().map(of).max().unwrap_or(0)
        };
        for node in NodeId::first(self.read.len()).filter(|&node| needed(node) > self.read[node.index()]) {
            let first = self.read[node.index()] + 1;
            cx.send_nth(node, "missing", first, &Talk::Missing(first));
        }
    }
}

impl Actor for Herald {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        card.value(TARGET, self.target);
        card.vector("read", self.read.iter().copied().map(u64::from), Some(self.me.index()));
        card.queue("held back", self.held.iter().map(|(_, _, news, _)| news.item()));
    }

    fn chip(&self, sent: &Talk) -> Option<Item> {
        let Talk::Say(counts, news) = sent else { return None };
        let mut item = news.item();
        item.text = format!("{} [{}]", item.text, spaced(counts.iter().copied()));
        Some(item)
    }

    fn message(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        match talk {
            Talk::Say(counts, _) if self.rule != Rule::AsItComes && self.has_read(from, &counts) => {}
            Talk::Say(counts, news) => {
                let is_first = self.held.is_empty();
                if !self.may_read(from, &counts) {
                    cx.begin(holds(news), None);
                    if is_first && self.asks {
                        cx.set_timer(MISSING, ASKS_EVERY);
                    }
                }
                self.held.insert((from, counts, news, cx.received()));
                self.read_on(cx);
                if self.held.is_empty() {
                    cx.cancel_timer(MISSING);
                }
            }
            Talk::Missing(first) => {
                for (counts, news) in self.told.iter().skip(first.saturating_sub(1) as usize) {
                    cx.again(true).reply();
                    send(from, counts, *news, cx);
                }
            }
        }
    }

    fn timer(&mut self, _timer: TimerId, cx: &mut Context<'_>) {
        self.ask(cx);
        cx.set_timer(MISSING, ASKS_EVERY);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == TARGET {
            self.target = order.number as u32;
            self.tell(News::Target(self.target), cx);
        }
    }
}

fn send(to: NodeId, counts: &[u32], news: News, cx: &mut Context<'_>) {
    let talk = Talk::Say(counts.to_vec(), news);
    match news {
        News::Target(target) => cx.send_nth(to, TARGET, target, &talk),
        News::Point => cx.send(to, POINT, &talk),
    }
}

const fn holds(news: News) -> &'static str {
    match news {
        News::Target(_) => "holds a target back",
        News::Point => "holds \"point\" back",
    }
}
