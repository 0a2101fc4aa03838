//! The programs of the customer Ann, a bank, and a shop that makes a code snippet's remote calls in sequence.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Order, TimerId};
use lightcone_programs::trade::{BUY, CHARGED, HAS};
use serde::{Deserialize, Serialize};

use crate::scenes::catalogue::fallacies::{ANN, BANK, SHOP};

/// A node's processing delay before it sends a message.
const PROCESSING_DELAY: Duration = Duration::millis(70);
/// How long a remote call waits for its reply before returning an error.
const TIMEOUT: Duration = Duration::millis(450);

const THINKING: &str = "thinks";
const WAITING: &str = "timeout";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Kind {
    Buy,
    Charge,
    Paid,
    Receipt,
    Thanks,
    Goods,
}

impl Kind {
    const fn label(self) -> &'static str {
        match self {
            Self::Buy => BUY,
            Self::Charge => "charge",
            Self::Paid => "paid",
            Self::Receipt => "receipt",
            Self::Thanks => "thanks",
            Self::Goods => "goods",
        }
    }
}

/// A remote call made by the shop, classified by how the code handles its error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Call {
    /// A call followed by `?`. An error aborts the current order.
    Try(Kind),
    /// A call followed by `.unwrap()`. An error makes the program panic.
    Unwrap(Kind),
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Message {
    kind: Kind,
    order: u32,
    /// The sequence number shown in the message's label. Each kind of remote call is counted separately, and
    /// the count continues from one purchase to the next.
    nth: u32,
    /// The index of the corresponding call in the shop's list of calls.
    line: usize,
}

/// The program shared by the customer, the shop and the bank.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Handler {
    me: NodeId,
    #[serde(skip)]
    listing: &'static [Call],
    /// Maps each open order to the index of the call that it is waiting on.
    lines: BTreeMap<u32, usize>,
    /// Outgoing messages with their recipients, keyed by the number of the timer that sends them.
    outbox: BTreeMap<u32, (NodeId, Message)>,
    queued: u32,
    /// The number of goods received (customer), goods shipped (shop) or charges made (bank).
    handled: u32,
    has_panicked: bool,
}

impl Handler {
    pub(super) fn new(me: NodeId, listing: &'static [Call]) -> Self {
        let (lines, outbox) = (BTreeMap::new(), BTreeMap::new());
        Self { me, listing, lines, outbox, queued: 0, handled: 0, has_panicked: false }
    }

    fn send_soon(&mut self, to: NodeId, message: Message, cx: &mut Context<'_>) {
        self.queued += 1;
        self.outbox.insert(self.queued, (to, message));
        cx.set_timer(TimerId::new(THINKING, self.queued), PROCESSING_DELAY);
    }

    /// Advances purchase number `order` to the remote call at index `line` in the shop's code, and makes that
    /// call. Ships the goods if no calls remain.
    fn go_to(&mut self, line: usize, order: u32, cx: &mut Context<'_>) {
        let Some(&call) = self.listing.get(line) else {
            self.lines.remove(&order);
            self.handled += 1;
            return self.send_soon(ANN, Message { kind: Kind::Goods, order, nth: order, line }, cx);
        };
        let (Call::Try(kind) | Call::Unwrap(kind)) = call;
        let alike = |calls: &[Call]| calls.iter().filter(|other| **other == call).count() as u32;
        let earlier = order.saturating_sub(1).saturating_mul(alike(self.listing));
        let nth = earlier.saturating_add(alike(&self.listing[..=line]));
        self.lines.insert(order, line);
        self.send_soon(if kind == Kind::Charge { BANK } else { ANN }, Message { kind, order, nth, line }, cx);
        cx.set_timer(TimerId::new(WAITING, order), PROCESSING_DELAY + TIMEOUT);
    }
}

impl Actor for Handler {
    type Message = Message;

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if let Ok(nth) = u32::try_from(order.number)
            && order.what == BUY
            && self.me == ANN
        {
            cx.send_nth(SHOP, BUY, nth, &Message { kind: Kind::Buy, order: nth, nth, line: 0 });
        }
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        let Message { kind, order, nth, line } = message;
        match kind {
            _ if self.has_panicked => {}
            Kind::Buy => self.go_to(0, order, cx),
            Kind::Charge => {
                self.handled += 1;
                cx.local_nth(CHARGED, nth);
                self.send_soon(from, Message { kind: Kind::Paid, ..message }, cx);
            }
            Kind::Receipt => self.send_soon(from, Message { kind: Kind::Thanks, ..message }, cx),
            Kind::Paid | Kind::Thanks if self.lines.get(&order) == Some(&line) => {
                cx.cancel_timer(TimerId::new(WAITING, order));
                self.go_to(line + 1, order, cx);
            }
            Kind::Paid | Kind::Thanks => {}
            Kind::Goods => {
                self.handled += 1;
                cx.decide_nth(HAS, order);
            }
        }
    }

    fn card(&self, card: &mut Card) {
        let row = match self.me {
            ANN => HAS,
            SHOP => "shipped",
            _ => CHARGED,
        };
        card.count(row, self.handled);
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if self.has_panicked {
            return;
        }
        if timer.name == THINKING {
            if let Some((to, message)) = self.outbox.remove(&timer.nth) {
                cx.send_nth(to, message.kind.label(), message.nth, &message);
            }
            return;
        }
        match self.lines.remove(&timer.nth).and_then(|line| self.listing.get(line)) {
            Some(Call::Try(_)) => cx.local("gives up"),
            Some(Call::Unwrap(_)) => {
                self.has_panicked = true;
                cx.local("panics");
            }
            None => {}
        }
    }
}
