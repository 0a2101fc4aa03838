//! A client that periodically presents a dated certificate and requests a page of several parts.
//!
//! # What it does
//! The client sends requests to the servers in round-robin order, and waits for all parts of each reply. A
//! visit is *served* when the last part arrives in time, *refused* if the server rejects the certificate's
//! date, and *late* otherwise.
//!
//! # The assumption it breaks
//! That the server is to blame when a page does not load.
//!
//! # What to look for
//! Why a visit is late: the request, one part or the last parts may be missing, or everything may just be
//! slow.
//!
//! # Sources
//! Certificates with dates: RFC 5280, section 4.1.2.5.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::pair::{PARTS, Word};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "visitor",
    title: "Visitor",
    effect: "requests a multi-part page with a deadline, and presents a dated certificate",
    doc: lightcone_engine::module_doc!("visitor.rs"),
};

/// The label of a page request.
pub const VISIT: &str = "visit";

/// The label of the event recorded when a page request succeeds.
pub const SERVED: &str = "served";

/// The label of the event recorded when a request is rejected because of its certificate's date.
pub const REFUSED: &str = "refused";

/// The label of the event recorded when a page request times out.
pub const LATE: &str = "late";

const NEXT: TimerId = TimerId::new("next", 0);
const TIMEOUT: TimerId = TimerId::new("timeout", 0);

/// A client that periodically requests a page of several parts.
#[derive(Clone, Debug, Serialize)]
pub struct Visitor {
    servers: Vec<NodeId>,
    every: Duration,
    patience: Duration,
    visits: u32,
    /// The number of the pending request and the indices of the reply parts received so far, or `None` when
    /// idle.
    open: Option<(u32, Vec<u32>)>,
    /// The label of the last request's outcome. Used only for display.
    #[serde(skip)]
    ended: Option<&'static str>,
}

impl Visitor {
    /// Creates a client that sends a request to one of `servers` at the interval `every`. The timeout
    /// `timeout` must be shorter than that interval.
    pub fn new(servers: Vec<NodeId>, every: Duration, timeout: Duration) -> Self {
        Self { servers, every, patience: timeout, visits: 0, open: None, ended: None }
    }

    fn end(&mut self, how: &'static str, cx: &mut Context<'_>) {
        if let Some((visit, _)) = self.open.take() {
            cx.cancel_timer(TIMEOUT);
            self.ended = Some(how);
            cx.decide_nth(how, visit);
        }
    }
}

impl Actor for Visitor {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.set_timer(NEXT, self.every);
    }

    fn message(&mut self, _: NodeId, message: Word, cx: &mut Context<'_>) {
        match (message, &mut self.open) {
            (Word::Part { visit, part, .. }, Some((open, parts))) if visit == *open => {
                if !parts.contains(&part) {
                    parts.push(part);
                }
                if parts.len() == PARTS as usize {
                    self.end(SERVED, cx);
                }
            }
            (Word::Expired { visit }, Some((open, _))) if visit == *open => self.end(REFUSED, cx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        // After a process pause both timers fire together, so either one ends the pending visit.
        self.end(LATE, cx);
        if timer == TIMEOUT {
            return;
        }
        cx.set_timer(NEXT, self.every);
        let turn = self.visits as usize % self.servers.len().max(1);
        self.visits += 1;
        if let Some(&server) = self.servers.get(turn) {
            let visit = self.visits;
            self.open = Some((visit, Vec::new()));
            cx.send_nth(server, VISIT, visit, &Word::Visit { visit, at: cx.wall() });
            cx.set_timer(TIMEOUT, self.patience);
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("last visit", self.ended.map(|how| Item::from(how).wrong(how != SERVED)));
        let part = |part: u32| {
            let (visit, _) = self.open.as_ref().filter(|(_, parts)| parts.contains(&part))?;
            Some(Item::new((part + 1).to_string()).coloured(*visit))
        };
        card.slots("parts", (0..PARTS).map(part));
        card.timer("timeout", &TIMEOUT);
    }
}
