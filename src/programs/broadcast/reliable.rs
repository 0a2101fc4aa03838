//! Ordered delivery on top of a reliable broadcast that survives loss and crashes.
//!
//! A node logs each broadcast on disk, and acknowledges it to all others. Every node that has a broadcast
//! resends it to those that have not acknowledged it, so it spreads even if its origin crashes.

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, Received, RuleValue, TimerId};
use serde::{Deserialize, Serialize};

use super::{News, POINT, POINTS, Part, READS, Rule, TARGET, holdback_label};
use crate::counts::spaced;

const LOG: &str = "log";
const RETRY: TimerId = TimerId::new("retry", 0);
const RETRY_AFTER: Duration = Duration::secs(1);

/// The label of the card's row that lists the deliveries.
const ORDER: &str = "order";
/// Maximum number of deliveries in that row.
const MAX_LISTED: usize = 6;

/// A broadcast's origin, and its sequence number there.
pub type BroadcastId = (NodeId, u32);

/// An announcement with its vector timestamp.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Broadcast {
    origin: NodeId,
    vector: Vec<u32>,
    news: News,
}

impl Broadcast {
    /// Returns the broadcast's ID. The sequence number is 0 if the vector has no entry for the origin.
    pub fn id(&self) -> BroadcastId {
        (self.origin, self.vector.get(self.origin.index()).copied().unwrap_or(0))
    }

    fn send(&self, to: NodeId, cx: &mut Context<'_>) {
        let message = Message::Broadcast(self.clone());
        match self.news {
            News::Target(target) => cx.send_nth(to, TARGET, target, &message),
            News::Point => cx.send(to, POINT, &message),
        }
    }
}

/// A message of the reliable broadcast.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Message {
    /// A broadcast, from its origin or from a node that relays it.
    Broadcast(Broadcast),
    /// A confirmation that the sender has logged a broadcast.
    Ack(BroadcastId),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Logged {
    broadcast: Broadcast,
    received: Received,
    is_delivered: bool,
}

/// A member of the broadcast group.
#[derive(Clone, Debug, Serialize)]
pub struct Member {
    rule: Rule,
    part: Part,
    /// Whether the run has no prepared target, so that only the order of delivery matters.
    #[serde(skip)]
    starts_idle: bool,
    log: Vec<Logged>,
    /// The indices in `log` of the delivered broadcasts, in the order of their delivery.
    #[serde(skip)]
    order: Vec<usize>,
    /// The highest sequence number delivered from each node.
    vector: Vec<u32>,
    target: u32,
    /// The broadcasts that other nodes are known to have. After a crash, resending finds this out again.
    acknowledged: BTreeSet<(NodeId, BroadcastId)>,
    is_retry_set: bool,
}

impl Member {
    /// Creates one of `nodes` members.
    pub fn new(nodes: usize, rule: Rule, part: Part) -> Self {
        let acknowledged = BTreeSet::new();
        Self {
            rule,
            part,
            starts_idle: false,
            log: Vec::new(),
            order: Vec::new(),
            vector: vec![0; nodes],
            target: 1,
            acknowledged,
            is_retry_set: false,
        }
    }

    /// Creates a member that has no target, and broadcasts only when it is told to.
    pub fn idle(nodes: usize, rule: Rule) -> Self {
        Self { starts_idle: true, target: 0, ..Self::new(nodes, rule, Part::Tells) }
    }

    /// Returns the broadcasts that this node has delivered, including its own, in the order of their delivery.
    pub fn delivered(&self) -> impl Iterator<Item = BroadcastId> {
        self.order.iter().map(|index| self.log[*index].broadcast.id())
    }

    /// Lists the latest deliveries, as in `2, point, 3`. The colour is that of the last target.
    fn order_item(&self) -> Option<Item> {
        let hidden = self.order.len().saturating_sub(MAX_LISTED);
        let mut text = String::from(if hidden > 0 { "…, " } else { "" });
        for index in &self.order[hidden..] {
            match self.log[*index].broadcast.news {
                News::Target(target) => text += &target.to_string(),
                News::Point => text += POINT,
            }
            text += ", ";
        }
        Some(Item::new(text.strip_suffix(", ")?).coloured(self.target))
    }

    fn held_back(&self) -> impl Iterator<Item = News> {
        self.log.iter().filter(|it| !it.is_delivered).map(|it| it.broadcast.news)
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::first(self.vector.len()).filter(move |node| *node != me)
    }

    fn unacknowledged(&self, me: NodeId) -> impl Iterator<Item = (NodeId, &Broadcast)> {
        let all = self.log.iter().flat_map(move |it| self.others(me).map(move |node| (node, &it.broadcast)));
        all.filter(|(node, it)| *node != it.origin && !self.acknowledged.contains(&(*node, it.id())))
    }

    fn save(&self, cx: &mut Context<'_>) {
        if cx.keeps("save-log") {
            cx.persist(LOG, &(&self.log, &self.order, &self.vector, self.target));
        }
    }

    fn announce(&mut self, news: News, cx: &mut Context<'_>) {
        let origin = cx.me();
        self.vector[origin.index()] += 1;
        let broadcast = Broadcast { origin, vector: self.vector.clone(), news };
        self.order.push(self.log.len());
        self.log.push(Logged {
            broadcast: broadcast.clone(),
            received: Received::default(),
            is_delivered: true,
        });
        self.save(cx);
        self.others(origin).for_each(|node| broadcast.send(node, cx));
    }

    fn is_next(&self, (origin, number): BroadcastId) -> bool {
        self.vector[origin.index()].checked_add(1) == Some(number)
    }

    /// Returns a third node with an undelivered broadcast that `broadcast` depends on, if there is one.
    fn missing_cause(&self, broadcast: &Broadcast) -> Option<NodeId> {
        self.others(broadcast.origin).find(|it| broadcast.vector[it.index()] > self.vector[it.index()])
    }

    fn may_deliver(&self, broadcast: &Broadcast) -> bool {
        match self.rule {
            Rule::AsItComes => true,
            Rule::EachSender => self.is_next(broadcast.id()),
            Rule::CausesFirst => self.is_next(broadcast.id()) && self.missing_cause(broadcast).is_none(),
        }
    }

    /// Records the outcome of the delivery tests for a broadcast that has just arrived.
    #[cold]
    fn record_tests(&self, broadcast: &Broadcast, cx: &mut Context<'_>) {
        let (origin, number) = broadcast.id();
        let branch = match self.may_deliver(broadcast) {
            true => "deliver",
            false if self.is_next(broadcast.id()) => "cause",
            false => "gap",
        };
        let (next, cause) = (u64::from(self.vector[origin.index()]) + 1, self.missing_cause(broadcast));
        rule!(cx, branch, number, next, missingFrom = cause);
    }

    fn deliver_ready(&mut self, cx: &mut Context<'_>) {
        while let Some(index) =
            self.log.iter().position(|it| !it.is_delivered && self.may_deliver(&it.broadcast))
        {
            self.log[index].is_delivered = true;
            self.order.push(index);
            let Logged { broadcast, received, .. } = self.log[index].clone();
            let (origin, number) = broadcast.id();
            self.vector[origin.index()] = number.max(self.vector[origin.index()]);
            cx.end(holdback_label(broadcast.news), None);
            match broadcast.news {
                News::Target(target) => {
                    self.target = target;
                    cx.about(received).local_nth(READS, target);
                    if self.part == Part::Commands {
                        self.announce(News::Point, cx);
                    }
                }
                News::Point => cx.about(received).local_nth(POINTS, self.target),
            }
        }
        self.held_back().for_each(|news| cx.begin(holdback_label(news), None));
    }

    fn receive(&mut self, from: NodeId, broadcast: Broadcast, cx: &mut Context<'_>) {
        let id = broadcast.id();
        let is_well_formed = broadcast.vector.len() == self.vector.len() && id.1 > 0 && id.0 != cx.me();
        let is_new = is_well_formed && self.log.iter().all(|it| it.broadcast.id() != id);
        self.acknowledged.insert((from, id));
        rule!(
            cx,
            if is_well_formed { "broadcast" } else { "malformed" },
            message = broadcast.news.item().text,
            origin = broadcast.origin,
            vector = &broadcast.vector[..],
            logged = !is_new,
            order = self.rule.name()
        );
        if is_new {
            if cx.is_explaining() {
                self.record_tests(&broadcast, cx);
            }
            self.log.push(Logged { broadcast, received: cx.received(), is_delivered: false });
            let arrived = self.log.len() - 1;
            let delivered = self.order.len();
            self.deliver_ready(cx);
            if cx.is_explaining() {
                let freed = self.order[delivered..].iter().filter(|index| **index < arrived);
                let freed: RuleValue =
                    freed.map(|index| self.log[*index].broadcast.news.item().text).collect();
                let has_ready = freed != RuleValue::List(Vec::new());
                let reacts = self.log.len() > arrived + 1;
                rule!(cx, "broadcast", ready = has_ready.then_some(freed), reacts);
                for (branch, is_taken) in [("release", has_ready), ("react", reacts)] {
                    if is_taken {
                        rule!(cx, branch);
                    }
                }
            }
            self.save(cx);
        } else if is_well_formed {
            rule!(cx, "known");
        }
        for node in self.others(cx.me()).filter(|node| is_new || *node == from) {
            cx.reply().send(node, "ack", &Message::Ack(id));
        }
    }

    /// Keeps the retry timer running while any broadcast is unacknowledged.
    fn update_timer(&mut self, cx: &mut Context<'_>) {
        let is_needed = self.unacknowledged(cx.me()).next().is_some();
        if !is_needed {
            cx.cancel_timer(RETRY);
        } else if !self.is_retry_set {
            cx.set_timer(RETRY, RETRY_AFTER);
        }
        self.is_retry_set = is_needed;
    }
}

impl Actor for Member {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "start");
        if let Some(saved) = cx.disk(LOG) {
            (self.log, self.order, self.vector, self.target) = saved;
            self.deliver_ready(cx);
            self.update_timer(cx);
        }
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::Broadcast(broadcast) => self.receive(from, broadcast, cx),
            Message::Ack(id) => {
                rule!(cx, "ack", origin = id.0, number = id.1);
                self.acknowledged.insert((from, id));
            }
        }
        self.update_timer(cx);
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        let missing = self.unacknowledged(cx.me()).count();
        rule!(cx, "retry", missingAcks = missing);
        rule!(cx, if missing > 0 { "resend" } else { "idle" });
        for (node, broadcast) in self.unacknowledged(cx.me()) {
            if broadcast.origin == cx.me() || cx.keeps("relay") {
                broadcast.send(node, cx.again(true));
            }
        }
        self.is_retry_set = false;
        self.update_timer(cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == TARGET {
            self.target = order.number as u32;
            self.announce(News::Target(self.target), cx);
            rule!(cx, "target", newTarget = self.target, vector = &self.vector[..]);
            self.update_timer(cx);
        }
    }

    fn card(&self, card: &mut Card) {
        if self.starts_idle {
            card.maybe(ORDER, self.order_item());
        } else {
            card.value(TARGET, self.target);
        }
        card.vector("read", self.vector.iter().copied().map(u64::from), Some(card.me().index()));
        card.queue("held back", self.held_back().map(News::item));
        // The prepared run has one target and its answer, whose order the target already shows.
        if !self.starts_idle && self.order.len() > 2 {
            card.maybe(ORDER, self.order_item());
        }
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        let Message::Broadcast(broadcast) = sent else { return None };
        let mut item = broadcast.news.item();
        item.text = format!("{} [{}]", item.text, spaced(broadcast.vector.iter().copied()));
        Some(item)
    }
}
