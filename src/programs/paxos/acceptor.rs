//! The handlers of a Paxos acceptor. It saves its state before it replies, so that a crash breaks no promise.

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;

use super::{Ballot, City, Message, Paxos};
use crate::net::Net;

impl Paxos {
    pub(super) fn on_prepare(&mut self, proposer: NodeId, ballot: Ballot, cx: &mut Net<'_, '_>) {
        rule!(cx, "prepare", ballot, promised = self.disk.promised, accepted = self.disk.accepted);
        if self.has_promised_above(ballot) {
            return self.refuse(proposer, cx);
        }
        rule!(cx, "promise");
        rule!(cx, if self.disk.accepted.is_some() { "report" } else { "empty" });
        self.disk.promised = Some(ballot);
        cx.save(&self.disk);
        cx.send(proposer, &Message::Promise(ballot, self.disk.accepted));
    }

    pub(super) fn on_accept(&mut self, proposer: NodeId, ballot: Ballot, value: City, cx: &mut Net<'_, '_>) {
        rule!(cx, "accept", ballot, value, promised = self.disk.promised);
        if self.has_promised_above(ballot) {
            return self.refuse(proposer, cx);
        }
        rule!(cx, "accepts");
        self.disk.promised = Some(ballot);
        self.disk.accepted = Some((ballot, value));
        cx.save(&self.disk);
        cx.send(proposer, &Message::Accepted(ballot));
    }

    fn has_promised_above(&self, ballot: Ballot) -> bool {
        self.disk.promised.is_some_and(|promised| promised > ballot)
    }

    fn refuse(&self, proposer: NodeId, cx: &mut Net<'_, '_>) {
        rule!(cx, "nack");
        cx.send(proposer, &Message::Nack(self.disk.promised.unwrap_or(0)));
    }
}
