//! Reads the calls of a run and their answers from the clients' lanes. The checks see nothing else.

use lightcone_engine::base::{EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{EventKind, Incoming, Trace};
use lightcone_exercises::workload::{Packet, Variant};
use lightcone_words::say;

use super::client::{TIMEOUT, packet};
use super::{CLIENTS, Workload};

/// A call of a client, with the first answer that reached it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// Who called.
    pub client: NodeId,
    /// The node that was called.
    pub node: NodeId,
    /// The event at which the client first sent it.
    pub called: EventId,
    /// The event at which the client got the answer.
    pub answered: Option<EventId>,
    /// When the client stopped waiting, if it did. An answer may still follow.
    pub gave_up: Option<TrueTime>,
    pub(crate) at: TrueTime,
    /// The client's name.
    pub(super) who: &'static str,
    pub(crate) asked: Packet,
    pub(crate) told: Option<Packet>,
}

impl Call {
    /// Its request as in Rust: `Write(7)`.
    pub fn request(&self) -> String {
        self.asked.to_string()
    }

    /// Its answer as in Rust: `Value(7)`.
    pub fn answer(&self) -> Option<String> {
        self.told.as_ref().map(Packet::to_string)
    }

    /// Whether it is no read.
    pub fn is_change(&self) -> bool {
        self.asked.variant != Variant::Read
    }

    /// The value that a write or a swap is to store.
    pub fn written(&self) -> Option<u64> {
        self.asked.values.last().copied()
    }

    /// The call and its answer in few words: `write 7`, `read 7`.
    pub fn words(&self) -> String {
        let (value, new) = (self.asked.value(0), self.asked.value(1));
        let told = self.told.as_ref().filter(|_| self.has_fitting_answer());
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
            Variant::Swap if self.is_told(Variant::Refused) => say!("workload.bar.refused", value, new),
            Variant::Swap => say!("workload.bar.swap", value, new),
            _ => say!("workload.bar.read", found),
        }
    }

    pub(super) fn is_told(&self, variant: Variant) -> bool {
        self.told.as_ref().is_some_and(|told| told.variant == variant)
    }

    /// Whether its answer is of a kind that its request can have.
    pub(super) fn has_fitting_answer(&self) -> bool {
        let fitting: &[Variant] = match self.asked.variant {
            Variant::Deposit => &[Variant::Balance],
            Variant::AskId => &[Variant::Id],
            Variant::Read => &[Variant::Posts, Variant::Total, Variant::Value],
            Variant::Swap => &[Variant::Done, Variant::Refused],
            _ => &[Variant::Done],
        };
        fitting.iter().any(|it| self.is_told(*it))
    }

    /// The number in its answer, or 0.
    pub(crate) fn found(&self) -> i128 {
        self.told.as_ref().map_or(0, |told| told.value(0))
    }

    /// The posts that its client knows of by its answer: the one that it made, or those that it read.
    pub(crate) fn posts(&self) -> &[u64] {
        self.told
            .as_ref()
            .map_or(&[], |told| if self.is_change() { &self.asked.values } else { &told.values })
    }

    /// Whether it was answered before the other call was made.
    pub(super) fn precedes(&self, other: &Self) -> bool {
        self.answered.is_some_and(|answered| answered < other.called)
    }
}

/// The calls of a trace, in the order in which they were made.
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
                    all.push(Call { client, node, called, answered, gave_up, at, who, asked, told: None });
                }
                (EventKind::Receive, _) => {
                    let Some(told) = trace.received_payload(event).and_then(read) else { continue };
                    let call = own.iter_mut().rfind(|it| it.asked.number == told.number);
                    if let Some(call) = call.filter(|it| it.told.is_none()) {
                        (call.answered, call.told) = (Some(event), Some(told));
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
