//! The handlers of a Paxos acceptor. It saves its state before it replies, so that a crash breaks no promise.

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;

use super::{Ballot, City, Disk, Message, Paxos};
use crate::net::Net;

impl Paxos {
    pub(super) fn on_prepare(&mut self, proposer: NodeId, ballot: Ballot, cx: &mut Net<'_, '_>) {
        rule!(cx, "prepare", ballot, promised = self.disk.promised, accepted = self.disk.accepted);
        if cx.guard("refuse-prepare", self.has_promised_above(ballot)) {
            return self.refuse(proposer, cx);
        }
        rule!(cx, "promise");
        rule!(cx, if self.disk.accepted.is_some() { "report" } else { "empty" });
        self.disk.promised = Some(ballot);
        if cx.keeps("save-promise") {
            self.save(!cx.is_struck("save-accepted"), cx);
        }
        cx.send(proposer, &Message::Promise(ballot, self.disk.accepted));
    }

    pub(super) fn on_accept(&mut self, proposer: NodeId, ballot: Ballot, value: City, cx: &mut Net<'_, '_>) {
        rule!(cx, "accept", ballot, value, promised = self.disk.promised);
        if cx.guard("refuse-accept", self.has_promised_above(ballot)) {
            return self.refuse(proposer, cx);
        }
        rule!(cx, "accepts");
        if cx.guard("accept-promises", self.disk.promised != Some(ballot)) {
            self.disk.promised = Some(ballot);
        }
        self.disk.accepted = Some((ballot, value));
        self.save(cx.keeps("save-accepted"), cx);
        cx.send(proposer, &Message::Accepted(ballot));
    }

    /// Writes the promise to disk, and the accepted proposal too if `saves_accepted` is set.
    fn save(&self, saves_accepted: bool, cx: &mut Net<'_, '_>) {
        let accepted = if saves_accepted { self.disk.accepted } else { cx.load::<Disk>().accepted };
        cx.save(&Disk { accepted, ..self.disk.clone() });
    }

    fn has_promised_above(&self, ballot: Ballot) -> bool {
        self.disk.promised.is_some_and(|promised| promised > ballot)
    }

    fn refuse(&self, proposer: NodeId, cx: &mut Net<'_, '_>) {
        rule!(cx, "nack");
        cx.send(proposer, &Message::Nack(self.disk.promised.unwrap_or(0)));
    }
}
