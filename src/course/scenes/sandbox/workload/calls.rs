//! Extracts a run's calls and replies from the clients' events. The workload's checks see nothing else.

use lightcone_engine::base::{EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{EventKind, Incoming, Trace};
use lightcone_exercises::workload::{Packet, Variant};
use lightcone_words::say;

use super::client::{TIMEOUT, packet};
use super::{CLIENTS, Workload};

/// A client's request, with the first reply that reached the client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The client that made the call.
    pub client: NodeId,
    /// The node that was called.
    pub node: NodeId,
    /// The event at which the client first sent the request.
    pub called: EventId,
    /// The event at which the client received the reply, if it has.
    pub answered: Option<EventId>,
    /// The time at which the client timed out, if it did. A reply may still arrive later.
    pub gave_up: Option<TrueTime>,
    pub(crate) at: TrueTime,
    /// The client's name.
    pub(super) who: &'static str,
    pub(crate) asked: Packet,
    pub(crate) answer_packet: Option<Packet>,
}

impl Call {
    /// Formats the request in Rust syntax, such as `Write(7)`.
    pub fn request(&self) -> String {
        self.asked.to_string()
    }

    /// Formats the reply in Rust syntax, such as `Value(7)`. Returns `None` if there is no reply.
    pub fn answer(&self) -> Option<String> {
        self.answer_packet.as_ref().map(Packet::to_string)
    }

    /// Returns whether the call is an update, that is, anything but a read.
    pub fn is_change(&self) -> bool {
        self.asked.variant != Variant::Read
    }

    /// Returns the value that a write or swap request tries to store.
    pub fn written(&self) -> Option<u64> {
        self.asked.values.last().copied()
    }

    /// Returns a short label for the call and its reply, such as `write 7` or `read 7`.
    pub fn label(&self) -> String {
        let (value, new) = (self.asked.value(0), self.asked.value(1));
        let told = self.answer_packet.as_ref().filter(|_| self.has_fitting_answer());
        let found = told.map_or_else(
            || "?".to_owned(),
            |told| told.to_string().trim_start_matches(char::is_alphabetic).replace(['(', ')'], ""),
        );
        match self.asked.variant {
            Variant::Deposit => say!("workload.bar.deposit", value, found),
            Variant::AskId => say!("workload.bar.id", found),
            Variant::Post => say!("workload.bar.post", value),
            Variant::Add => say!("workload.bar.add", value),
            Variant::Write => say!("workload.bar.write", value),
            Variant::Swap if self.has_answer_variant(Variant::Refused) => {
                say!("workload.bar.refused", value, new)
            }
            Variant::Swap => say!("workload.bar.swap", value, new),
            _ => say!("workload.bar.read", found),
        }
    }

    pub(super) fn has_answer_variant(&self, variant: Variant) -> bool {
        self.answer_packet.as_ref().is_some_and(|told| told.variant == variant)
    }

    /// Returns whether the call has a reply of a kind that is valid for its request.
    pub(super) fn has_fitting_answer(&self) -> bool {
        let fitting: &[Variant] = match self.asked.variant {
            Variant::Deposit => &[Variant::Balance],
            Variant::AskId => &[Variant::Id],
            Variant::Read => &[Variant::Posts, Variant::Total, Variant::Value],
            Variant::Swap => &[Variant::Done, Variant::Refused],
            _ => &[Variant::Done],
        };
        fitting.iter().any(|it| self.has_answer_variant(*it))
    }

    /// Returns the number in the call's reply, or 0 if there is none.
    pub(crate) fn reply_value(&self) -> i128 {
        self.answer_packet.as_ref().map_or(0, |told| told.value(0))
    }

    /// Returns the posts that this call confirmed to its client: the post that it made, or those that it
    /// read. Empty until there is a reply.
    pub(crate) fn posts(&self) -> &[u64] {
        self.answer_packet
            .as_ref()
            .map_or(&[], |told| if self.is_change() { &self.asked.values } else { &told.values })
    }

    /// Returns whether this call was answered before `other` was made.
    pub(super) fn precedes(&self, other: &Self) -> bool {
        self.answered.is_some_and(|answered| answered < other.called)
    }
}

/// Extracts the clients' calls from a trace, in the order in which they were made.
pub(crate) fn of(trace: &Trace, workload: &Workload) -> Vec<Call> {
    let mut all: Vec<Call> = Vec::new();
    for (client, who) in workload.client_ids().zip(CLIENTS) {
        let lane: Vec<EventId> =
            std::iter::successors(trace.last_of(client), |it| trace.previous(*it)).collect();
        let first = all.len();
        for &event in lane.iter().rev() {
            let (own, at) = (&mut all[first..], trace.at(event));
            let read = |bytes| packet(&Incoming::new(bytes, trace.codec(trace.message(event)?)));
            match (trace.kind(event), trace.message(event)) {
                (EventKind::Send, Some(message)) if !trace.is_retry(message) => {
                    let Some(asked) = read(trace.payload(message)) else { continue };
                    let (node, called, answered, gave_up) = (trace.receiver(message), event, None, None);
                    all.push(Call {
                        client,
                        node,
                        called,
                        answered,
                        gave_up,
                        at,
                        who,
                        asked,
                        answer_packet: None,
                    });
                }
                (EventKind::Receive, _) => {
                    let Some(told) = trace.received_payload(event).and_then(read) else { continue };
                    let call = own.iter_mut().rfind(|it| it.asked.number == told.number);
                    if let Some(call) = call.filter(|it| it.answer_packet.is_none()) {
                        (call.answered, call.answer_packet) = (Some(event), Some(told));
                    }
                }
                (EventKind::Timer, _) if TIMEOUT.name == trace.label_word(event) => {
                    own.last_mut().into_iter().for_each(|call| call.gave_up = Some(at));
                }
                _ => {}
            }
        }
    }
    all.order_by(|one, other| one.called.cmp(&other.called));
    all
}
