//! Two guards, at least one of whom must stay on duty, and the roster in which they sign out.
//!
//! # What it does
//! A guard reads how many guards are on duty, and signs out if both are. A roster with transactions rejects
//! the sign-out if that read has become stale. It can also serve reads from an old snapshot.
//!
//! # The assumption it breaks
//! That an invariant holds if each individual read and write is correct.
//!
//! # What to look for
//! Both guards read before either has signed out.
//!
//! # Sources
//! M. Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 7, "Write Skew and Phantoms".

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "roster",
    title: "Guards and roster",
    effect: "a guard signs out if the roster shows that the other guard is on duty",
    doc: lightcone_engine::module_doc!("roster.rs"),
};

/// The command that makes a client (guard) ask the store how many guards are on duty.
pub const READ: &str = "read";

/// The command that makes one of two clients (guards) try to go off duty. It first reads the roster, and
/// signs out only if both guards are still on duty.
pub const SIGN_OUT: &str = "sign out";

/// The label shown when a client (guard) goes off duty, both on that event and along the rest of its
/// timeline.
pub const HAS_LEFT: &str = "has left";

const IS_ON_DUTY: &str = "is on duty";
const ON_DUTY: &str = "on duty";
const GUARDS: u32 = 2;
const SNAPSHOT: TimerId = TimerId::new("tick", 0);
const SNAPSHOT_LAG: Duration = Duration::secs(8);

/// A message between a client (guard) and the store that tracks which guards are on duty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// A request for the number of guards on duty.
    Read,
    /// The reply to a read, with the number of guards on duty.
    OnDuty(u32),
    /// A request to go off duty. Carries the number of guards on duty that the sender last read, so that the
    /// store can detect a stale read.
    SignOut(u32),
    /// A confirmation that the guard is signed out.
    Done,
    /// A rejection of `SignOut`, because the number of guards on duty differs from the number that the sender
    /// read.
    Refused,
}

/// The consistency model of the store (roster) that tracks which of two guards are on duty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Guarantee {
    /// Each operation acts on the latest state, but there are no transactions.
    Linearizable,
    /// A write based on a stale read is rejected. Reads come from a snapshot that may be old.
    Serializable,
    /// Strict serialisability: a write based on a stale read is rejected, and reads see the latest state.
    Strict,
}

/// A client that plays one of two guards, at least one of whom must stay on duty. It goes off duty only after
/// reading that both are on duty.
#[derive(Clone, Debug, Serialize)]
pub struct Guard {
    roster: NodeId,
    wants_to_leave: bool,
    has_left: bool,
    read: Option<u32>,
}

impl Guard {
    /// Creates a client that is initially on duty. `roster` is the node that stores who is on duty.
    pub fn new(roster: NodeId) -> Self {
        Self { roster, wants_to_leave: false, has_left: false, read: None }
    }
}

impl Actor for Guard {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.begin(IS_ON_DUTY, None);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        self.wants_to_leave = order.what == SIGN_OUT;
        cx.send(self.roster, READ, &Message::Read);
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::OnDuty(count) => {
                self.read = Some(count);
                if std::mem::take(&mut self.wants_to_leave) && count == GUARDS {
                    cx.send(self.roster, SIGN_OUT, &Message::SignOut(count));
                }
            }
            Message::Done if !self.has_left => {
                self.has_left = true;
                cx.decide(HAS_LEFT);
                cx.end(IS_ON_DUTY, None);
                cx.begin(HAS_LEFT, None);
            }
            _ => {}
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe(READ, self.read);
    }
}

/// An in-memory store that tracks which guards are on duty.
#[derive(Clone, Debug, Serialize)]
pub struct Roster {
    guarantee: Guarantee,
    signed_out: Vec<NodeId>,
    on_duty: u32,
    snapshot: u32,
}

impl Roster {
    /// Creates the store that tracks which of two guards are on duty. Initially both are.
    pub fn new(guarantee: Guarantee) -> Self {
        Self { guarantee, signed_out: Vec::new(), on_duty: GUARDS, snapshot: GUARDS }
    }
}

impl Actor for Roster {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.local_nth("keeps", self.on_duty);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::Read => {
                let count =
                    if self.guarantee == Guarantee::Serializable { self.snapshot } else { self.on_duty };
                cx.reply().send_nth(from, ON_DUTY, count, &Message::OnDuty(count));
            }
            Message::SignOut(read) if read != self.on_duty && self.guarantee != Guarantee::Linearizable => {
                cx.reply().send(from, "refused", &Message::Refused);
            }
            Message::SignOut(_) if !self.signed_out.contains(&from) => {
                self.signed_out.push(from);
                self.on_duty = self.on_duty.saturating_sub(1);
                cx.local_nth("keeps", self.on_duty);
                cx.set_timer(SNAPSHOT, SNAPSHOT_LAG);
                cx.reply().send(from, "done", &Message::Done);
            }
            _ => {}
        }
    }

    fn timer(&mut self, _: TimerId, _: &mut Context<'_>) {
        self.snapshot = self.on_duty;
    }

    fn card(&self, card: &mut Card) {
        card.count(IS_ON_DUTY, self.on_duty);
    }
}
