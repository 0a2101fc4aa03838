//! Two guards, of whom one must stay, and the roster in which they sign out.
//!
//! # What it does
//! A guard reads how many are on duty, and signs out if both are. A roster with transactions refuses that if the read is out of
//! date by then. It may also answer reads from an old snapshot.
//!
//! # The assumption it breaks
//! That a rule holds if every single read and write is right.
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

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "roster",
    title: "Guards and roster",
    effect: "a guard signs out if the roster shows that the other guard is on duty",
    doc: lightcone_engine::module_doc!("roster.rs"),
};

/// The order to read the roster.
pub const READ: &str = "read";

/// The order to read it, and to sign out if the other guard is on duty.
pub const SIGN_OUT: &str = "sign out";

/// The label of a guard's leaving, and its state from then on.
pub const HAS_LEFT: &str = "has left";

const IS_ON_DUTY: &str = "is on duty";
const ON_DUTY: &str = "on duty";
const GUARDS: u32 = 2;
const SNAPSHOT: TimerId = TimerId::new("tick", 0);
const SNAPSHOT_LAG: Duration = Duration::secs(8);

/// What they send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// How many are on duty?
    Read,
    /// So many.
    OnDuty(u32),
    /// Sign me out; I have read this number.
    SignOut(u32),
    /// You are signed out.
    Done,
    /// Your read is out of date.
    Refused,
}

/// What the roster guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Guarantee {
    /// Each operation by itself acts on the newest state.
    Linearizable,
    /// A write needs a current read, but reads come from a snapshot.
    Serializable,
    /// A write needs a current read, and reads see the newest state.
    Strict,
}

/// Either guard.
#[derive(Clone, Debug, Serialize)]
pub struct Guard {
    roster: NodeId,
    wants_to_leave: bool,
    has_left: bool,
    read: Option<u32>,
}

impl Guard {
    /// One on duty.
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

/// The store. It has no disk.
#[derive(Clone, Debug, Serialize)]
pub struct Roster {
    guarantee: Guarantee,
    signed_out: Vec<NodeId>,
    on_duty: u32,
    snapshot: u32,
}

impl Roster {
    /// One with both guards on duty.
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
