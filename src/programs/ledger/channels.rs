//! The reliable FIFO channels that the Chandy-Lamport algorithm assumes, built from sequence numbers,
//! acknowledgements and retransmission.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use super::{Station, Talk};

const RETRY_AFTER: Duration = Duration::secs(1);

/// A packet on a channel.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Packet {
    /// A message with its sequence number, starting at 0.
    Data(u32, Talk),
    /// The number of messages that the sender has delivered from this channel.
    Ack(u32),
}

/// A station's end of the channels to and from one peer.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Channel {
    sent: u32,
    unacknowledged: Vec<(u32, Talk)>,
    delivered: u32,
    /// The messages that arrived ahead of an earlier one.
    early: Vec<(u32, Talk)>,
}

fn retry_timer(peer: NodeId) -> TimerId {
    TimerId::new("retry", peer.0.into())
}

impl Channel {
    pub(super) fn send(&mut self, to: NodeId, talk: Talk, cx: &mut Context<'_>) {
        rule!(cx, "transmit");
        talk.send_as(to, &Packet::Data(self.sent, talk), cx);
        self.unacknowledged.push((self.sent, talk));
        self.sent += 1;
        cx.set_timer(retry_timer(to), RETRY_AFTER);
    }

    fn resend(&self, to: NodeId, cx: &mut Context<'_>) {
        for &(number, talk) in &self.unacknowledged {
            talk.send_as(to, &Packet::Data(number, talk), cx.again(true));
        }
        if !self.unacknowledged.is_empty() {
            cx.set_timer(retry_timer(to), RETRY_AFTER);
        }
    }

    /// Accepts a message, and returns those that can now be delivered in order.
    fn receive(&mut self, number: u32, talk: Talk) -> Vec<Talk> {
        self.early.push((number, talk));
        let mut ready = Vec::new();
        while let Some(&(_, next)) = self.early.iter().find(|it| it.0 == self.delivered) {
            ready.push(next);
            self.delivered += 1;
        }
        self.early.retain(|it| it.0 > self.delivered);
        ready
    }
}

/// A station that communicates over reliable FIFO channels.
#[derive(Clone, Debug, Serialize)]
pub struct FifoStation(Station);

impl FifoStation {
    /// Gives `station` a channel to every other node.
    pub fn new(station: Station) -> Self {
        Self(Station { channels: vec![Channel::default(); station.nodes], ..station })
    }

    /// Lists the channel and the sequence number of each message that is waiting for an earlier one.
    pub fn buffered(&self) -> Vec<(usize, u32)> {
        let mut all = Vec::new();
        for (peer, channel) in self.0.channels.iter().enumerate() {
            all.extend(channel.early.iter().map(|it| (peer, it.0)));
        }
        all
    }
}

impl Actor for FifoStation {
    type Message = Packet;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.0.start(cx);
        self.0.others().for_each(|peer| self.0.channels[peer.index()].resend(peer, cx));
    }

    fn message(&mut self, from: NodeId, packet: Packet, cx: &mut Context<'_>) {
        let Some(channel) = self.0.channels.get_mut(from.index()) else { return };
        match packet {
            Packet::Data(number, talk) => {
                if number > channel.delivered {
                    rule!(cx, "packet", number, expected = channel.delivered);
                    rule!(cx, "early");
                    cx.local("buffers");
                } else if number < channel.delivered {
                    rule!(cx, "packet", number, expected = channel.delivered);
                    rule!(cx, "duplicate");
                }
                let ready = channel.receive(number, talk);
                let ack = Packet::Ack(channel.delivered);
                for talk in ready {
                    self.0.receive(from, talk, cx);
                    rule!(cx, "handled");
                }
                cx.reply().send(from, "ack", &ack);
            }
            Packet::Ack(delivered) => {
                channel.unacknowledged.retain(|it| it.0 >= delivered);
                rule!(cx, "ack", count = delivered, unacknowledged = channel.unacknowledged.len());
                if channel.unacknowledged.is_empty() {
                    rule!(cx, "all");
                    cx.cancel_timer(retry_timer(from));
                } else {
                    rule!(cx, "some");
                }
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let peer = NodeId(timer.nth as u16);
        let unacknowledged = self.0.channels[peer.index()].unacknowledged.len();
        rule!(cx, "retry", peer, unacknowledged);
        rule!(cx, if unacknowledged > 0 { "resend" } else { "idle" });
        self.0.channels[peer.index()].resend(peer, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        self.0.order(order, cx);
    }

    fn card(&self, card: &mut Card) {
        self.0.card(card);
    }

    fn chip(&self, sent: &Packet) -> Option<Item> {
        let Packet::Data(_, talk) = sent else { return None };
        self.0.chip(talk)
    }
}
