//! Repeatable failover, in which every new primary starts a higher epoch.
//!
//! A server that restarts, or learns of a higher epoch, becomes the standby. The storage can fence off a
//! replaced primary by rejecting its epoch.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use super::{CONFLICT, HEARTBEAT, Setup, TIMEOUT, WRITE};
use crate::pair::{BEAT, IN_CHARGE, TAKES_OVER};

/// The label of a write that the storage accepts without noticing a conflict.
pub const STORED: &str = "stored";

/// The label of the storage's reply to a write that it fences off.
pub const REJECTED: &str = "rejected";

const EPOCH: &str = "epoch";
const FIRST_EPOCH: u32 = 1;

/// A message of the failover protocol.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Message {
    /// A heartbeat from the primary of this epoch.
    Heartbeat(u32),
    /// A write by the primary of this epoch.
    Write(u32),
    /// The rejection of a write, with the highest epoch that the storage has seen.
    Rejected(u32),
}

/// A server that is the primary or the standby.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    #[serde(skip)]
    setup: Setup,
    /// The highest epoch that this server knows of.
    epoch: u32,
    is_primary: bool,
}

impl Server {
    /// Creates a server. It uses only the servers, the file and the timeout of `setup`.
    pub fn new(setup: Setup) -> Self {
        Self { setup, epoch: 0, is_primary: false }
    }

    const fn role(&self) -> &'static str {
        if self.is_primary { "primary" } else { "standby" }
    }

    /// Records the entry into the handler `id`, with the variables that the handlers test.
    fn record(&self, id: &'static str, cx: &mut Context<'_>) {
        rule!(cx, id, role = self.role(), epoch = self.epoch, firstPrimary = self.setup.first);
    }

    fn save_epoch(&self, cx: &mut Context<'_>) {
        if cx.keeps("save-epoch") {
            cx.persist_nth(EPOCH, self.epoch, &self.epoch);
        }
    }

    /// Becomes the primary, and records that as the branch `id`.
    fn take_over(&mut self, id: &'static str, cx: &mut Context<'_>) {
        // The first server uses odd epochs and the other even ones, so they never share one. Epoch 1 is taken
        // at the start even if the standby never hears of it.
        let is_own = self.epoch.is_multiple_of(2) == (cx.me() == self.setup.standby);
        self.epoch = self.epoch.saturating_add(if is_own { 2 } else { 1 });
        self.is_primary = true;
        rule!(cx, id, newEpoch = self.epoch);
        self.save_epoch(cx);
        cx.decide(TAKES_OVER);
        cx.begin(IN_CHARGE, None);
        cx.set_timer(WRITE, Duration::millis(300));
        cx.set_timer(HEARTBEAT, Duration::secs(1));
    }
}

impl Actor for Server {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.epoch = cx.disk(EPOCH).unwrap_or(0);
        self.record("start", cx);
        if self.epoch == 0 && cx.me() == self.setup.first {
            self.take_over("first", cx);
        } else {
            rule!(cx, "standby");
            cx.set_timer(TIMEOUT, self.setup.timeout);
        }
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        let (Message::Heartbeat(epoch) | Message::Rejected(epoch)) = message else {
            rule!(cx, "other");
            return;
        };
        let id = if matches!(message, Message::Heartbeat(_)) { "heartbeat" } else { "rejected" };
        rule!(cx, id, senderEpoch = epoch, fileEpoch = epoch);
        self.record(id, cx);
        if self.is_primary && epoch <= self.epoch {
            rule!(cx, "own");
            return;
        }
        if epoch < self.epoch {
            rule!(cx, "stale");
            return;
        }
        rule!(cx, if self.is_primary { "step-down" } else { "standby" });
        if epoch > self.epoch {
            self.epoch = epoch;
            self.save_epoch(cx);
            if std::mem::take(&mut self.is_primary) {
                cx.local("steps down");
                cx.end(IN_CHARGE, None);
                cx.cancel_timer(WRITE);
                cx.cancel_timer(HEARTBEAT);
            }
        }
        cx.set_timer(TIMEOUT, self.setup.timeout);
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let id = if timer == HEARTBEAT {
            "beat"
        } else if timer == WRITE {
            "write"
        } else {
            "timeout"
        };
        self.record(id, cx);
        if !self.is_primary && timer == TIMEOUT {
            self.take_over("take-over", cx);
        } else if self.is_primary && timer == HEARTBEAT {
            rule!(cx, "send");
            cx.send(self.setup.partner(cx.me()), BEAT, &Message::Heartbeat(self.epoch));
            cx.set_timer(timer, Duration::secs(2));
        } else if self.is_primary && timer == WRITE {
            rule!(cx, "send");
            cx.send(self.setup.file, "write", &Message::Write(self.epoch));
            cx.set_timer(timer, Duration::secs(1));
        } else {
            rule!(cx, "stale");
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("role", (!card.is_down()).then_some(self.role()));
        card.value(EPOCH, self.epoch);
        card.timer("timeout", &TIMEOUT);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        match *sent {
            Message::Heartbeat(epoch) => Some(Item::from(BEAT).coloured(epoch)),
            Message::Write(epoch) => Some(Item::new(format!("write, epoch {epoch}")).coloured(epoch)),
            Message::Rejected(_) => None,
        }
    }
}

/// The shared file, which is damaged if it accepts a write from a replaced primary.
#[derive(Clone, Debug, Serialize)]
pub struct Storage {
    has_fencing: bool,
    /// Each epoch that was the highest of any write when it arrived, with its writer, in ascending order.
    epochs: Vec<(u32, NodeId)>,
}

impl Storage {
    /// Creates the storage. With fencing, it rejects writes from old epochs.
    pub fn new(has_fencing: bool) -> Self {
        Self { has_fencing, epochs: Vec::new() }
    }

    fn highest_epoch(&self) -> u32 {
        self.epochs.last().map_or(0, |it| it.0)
    }

    /// Returns whether the other server has written since `writer` began `epoch`. A lower epoch alone proves
    /// nothing: the higher one may be forged, or unknown to a server that took over later.
    fn is_replaced(&self, writer: NodeId, epoch: u32) -> bool {
        let has_begun = epoch == FIRST_EPOCH || self.epochs.contains(&(epoch, writer));
        has_begun && self.epochs.iter().any(|&(later, other)| later > epoch && other != writer)
    }
}

impl Actor for Storage {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "start");
        self.epochs = cx.disk(EPOCH).unwrap_or_default();
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        let Message::Write(epoch) = message else {
            rule!(cx, "other");
            return;
        };
        let highest = self.highest_epoch();
        rule!(cx, "write", epoch, highestEpoch = highest, fencing = self.has_fencing);
        if epoch >= highest {
            rule!(cx, "store");
            if epoch > highest {
                self.epochs.push((epoch, from));
                cx.persist_nth(EPOCH, epoch, &self.epochs);
            }
            cx.local(STORED);
        } else if self.has_fencing {
            rule!(cx, "reject");
            cx.reply().send(from, REJECTED, &Message::Rejected(highest));
        } else {
            let is_replaced = self.is_replaced(from, epoch);
            rule!(cx, "unfenced", successorWrote = is_replaced);
            if is_replaced {
                rule!(cx, "conflict");
            }
            cx.local(if is_replaced { CONFLICT } else { STORED });
        }
    }

    fn card(&self, card: &mut Card) {
        card.value(EPOCH, self.highest_epoch());
    }
}
