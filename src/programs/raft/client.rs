//! A client of a Raft cluster, which retries each request until a leader answers it.
//!
//! # What it does
//! The client writes and reads `x` on command, one operation at a time. It contacts the server that it
//! believes to be the leader, follows a redirect, and tries the next server after a timeout. Each request has
//! a sequence number, which is persisted and is reused for retries.
//!
//! # The assumption it breaks
//! That a request without a reply had no effect.
//!
//! # What to look for
//! A retried write that appears in the log twice but is applied once.
//!
//! # Sources
//! D. Ongaro, *Consensus: Bridging Theory and Practice* (2014), sections 6.2 and 6.3.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Call, Card, Context, Item, NoteKind, Order, RuleValue, TimerId};
use serde::Serialize;

use super::{Message, card, labels};
use crate::ProgramEntry;
use crate::customer::{HAS_READ, READ, WROTE};
use crate::store::assigned;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "raft-client",
    title: "Raft client",
    effect: "writes and reads through the leader, and retries with the same sequence number",
    doc: lightcone_engine::module_doc!("client.rs"),
};

const RETRY: TimerId = TimerId::new("retry", 0);
const RETRY_AFTER: Duration = Duration::millis(300);
const SEQUENCE: &str = "sequence";

/// A client of a Raft cluster.
#[derive(Clone, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    servers: u16,
    /// The server that the client believes to be the leader.
    leader: NodeId,
    /// The sequence number of the latest request.
    sequence: u32,
    /// The unanswered operations, starting with the current one. Each is the value to write, or `None` for a
    /// read.
    queue: Vec<Option<u32>>,
    /// A handle to the current request's entry in the recorded history of reads and writes, or `None` when
    /// idle.
    call: Option<Call>,
    /// Whether the client has followed a redirect since the last timeout. It follows only one, because two
    /// stale servers may point at each other.
    is_redirected: bool,
    wrote: Option<u32>,
    read: Option<u32>,
    /// If `Some`, the client waits for replies forever instead of timing out. The number is the default value
    /// for a `write` command that gives none.
    #[serde(skip)]
    patient: Option<u32>,
}

impl Client {
    /// Creates a client for a cluster of `servers` servers, which have the lowest node IDs.
    pub fn new(servers: u16) -> Self {
        let (leader, queue) = (NodeId(0), Vec::new());
        Self {
            servers,
            leader,
            sequence: 0,
            queue,
            call: None,
            is_redirected: false,
            wrote: None,
            read: None,
            patient: None,
        }
    }

    /// Creates a client that contacts `leader` first and waits for replies forever. `value` is the default
    /// for a `write` command that gives no value.
    pub fn patient(servers: u16, leader: NodeId, value: u32) -> Self {
        Self { leader, patient: Some(value), ..Self::new(servers) }
    }

    fn begin_next(&mut self, cx: &mut Context<'_>) {
        let (None, Some(&write)) = (self.call, self.queue.first()) else { return };
        self.call = Some(cx.call(if write.is_some() { NoteKind::Write } else { NoteKind::Read }, "x", write));
        self.sequence += 1;
        self.is_redirected = false;
        cx.persist_nth(SEQUENCE, self.sequence, &self.sequence);
        self.send(false, cx);
    }

    fn send(&self, is_retry: bool, cx: &mut Context<'_>) {
        let Some(&write) = self.queue.first() else { return };
        let request = Message::Request { sequence: self.sequence, write };
        match write {
            Some(value) => cx.again(is_retry).send_nth(self.leader, labels::WRITE, value, &request),
            None => cx.again(is_retry).send(self.leader, READ, &request),
        }
        if self.patient.is_none() {
            cx.set_timer(RETRY, RETRY_AFTER);
        }
    }
}

impl Actor for Client {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.sequence = cx.disk(SEQUENCE).unwrap_or(0);
        rule!(cx, "start");
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        let open = self.call.map(|_| self.sequence);
        match message {
            Message::Done { sequence, value } => {
                rule!(cx, "done", request = sequence, value, openRequest = open);
                let Some(call) = self.call.filter(|_| sequence == self.sequence) else {
                    rule!(cx, "stale");
                    return;
                };
                cx.cancel_timer(RETRY);
                let write = self.queue.remove(0);
                rule!(cx, "finish", isRead = write.is_none(), waiting = self.queue.len());
                if !self.queue.is_empty() {
                    rule!(cx, "next");
                }
                cx.decide_nth(if write.is_some() { WROTE } else { HAS_READ }, write.unwrap_or(value));
                let read = write.is_none().then_some(value);
                cx.answer(call, read);
                (self.call, self.wrote, self.read) = (None, write.or(self.wrote), read.or(self.read));
                self.begin_next(cx);
            }
            Message::NotLeader { sequence, leader: hint } => {
                let servers = NodeId::first(self.servers.into());
                rule!(
                    cx,
                    "not-leader",
                    request = sequence,
                    hint,
                    openRequest = open,
                    servers = servers.collect::<RuleValue>()
                );
                match hint.filter(|leader| leader.0 < self.servers) {
                    _ if open != Some(sequence) => rule!(cx, "stale"),
                    None => rule!(cx, "unknown"),
                    Some(_) if self.is_redirected => rule!(cx, "again", redirected = self.is_redirected),
                    Some(leader) => {
                        rule!(cx, "follow", redirected = self.is_redirected);
                        (self.leader, self.is_redirected) = (leader, true);
                        self.send(true, cx);
                    }
                }
            }
            _ => rule!(cx, "other"),
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        (self.leader, self.is_redirected) = (NodeId((self.leader.0 + 1) % self.servers), false);
        rule!(cx, "retry", server = self.leader, openRequest = self.call.map(|_| self.sequence));
        rule!(cx, if self.queue.is_empty() { "idle" } else { "resend" });
        self.send(true, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let number = u32::try_from(order.number).unwrap_or(u32::MAX);
        let value = self.patient.filter(|_| number == 0).unwrap_or(number);
        self.queue.push((order.what == labels::WRITE).then_some(value));
        let handler = if order.what == labels::WRITE { "write" } else { "read" };
        rule!(cx, handler, value, server = self.leader, openRequest = self.call.map(|_| self.sequence));
        rule!(cx, if self.call.is_some() { "queue" } else { "send" });
        self.begin_next(cx);
    }

    fn card(&self, card: &mut Card) {
        card.maybe(WROTE, self.wrote.map(|value| assigned('x', value)));
        card.maybe(READ, self.read.map(|value| assigned('x', value)));
        card.timer("retry", &RETRY);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        card::chip(sent)
    }
}
