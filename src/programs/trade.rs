//! A customer, a shop and a bank: the smallest system that people rely on.
//!
//! # What it does
//! On an order `buy` the customer sends a number to the shop. The shop has the bank charge it, and sends the goods when
//! the bank says that it is paid. Shop and bank think for a moment before they do anything. Written like most first
//! versions, nobody expects trouble. The careful version gives every purchase its number throughout: the customer
//! asks again for what does not come, and the bank charges a number once.
//!
//! # The assumption it breaks
//! None by itself. The first version takes all eight of the fallacies for granted, a line of code each.
//!
//! # What to look for
//! Whether each purchase ends with the goods, how long it takes, and how often the bank charges it.
//!
//! # Sources
//! L. Peter Deutsch and J. Gosling, *The Eight Fallacies of Distributed Computing*. P. Helland, *Idempotence Is Not a
//! Medical Condition* (2012), for purchases that are safe to ask for again.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Card, Context, Incoming, Item, Order, Program, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "trade",
    title: "Trade",
    effect: "orders, charges for and ships goods, with or without error handling",
    doc: lightcone_engine::module_doc!("trade.rs"),
};

/// The order to buy something; its number is the purchase's.
pub const BUY: &str = "buy";
/// What stands beside a charge at the bank.
pub const CHARGED: &str = "charged";
/// What stands beside the arrival of goods that the customer was waiting for.
pub const HAS: &str = "has";

const PATIENCE: &str = "timeout";
const THINKS: &str = "thinks";

/// The slots on a card by default, and at most: a corrupted number may be any.
const SLOTS: u32 = 4;
const MAX_SLOTS: u32 = 16;

/// How large goods are, which are sent as a picture.
const PICTURE: usize = 4_000;

/// What they say to each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trade {
    /// The customer to the shop: I want this.
    Buy {
        /// The purchase.
        nth: u32,
    },
    /// The shop to the bank: take the money.
    Charge {
        /// The purchase.
        nth: u32,
    },
    /// The bank to the shop: here it is.
    Paid {
        /// The purchase.
        nth: u32,
    },
    /// The shop to the customer: here you are.
    Goods {
        /// The purchase.
        nth: u32,
        /// What was bought.
        picture: Vec<u8>,
    },
}

/// Who a program is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Part {
    /// Buys at this shop. With a patience it asks again for what has not come by then.
    Customer(NodeId, Option<Duration>),
    /// Sells, and has this bank charge.
    Shop(NodeId),
    /// Charges; with care each number once.
    Bank {
        /// Whether it remembers what it has charged.
        is_careful: bool,
    },
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Trader {
    part: Part,
    /// How long it thinks before it does anything.
    thinks: Duration,
    /// The purchases under way, with who asked for them.
    open: BTreeMap<u32, Option<NodeId>>,
    /// What was charged.
    charged: BTreeSet<u32>,
    /// The purchases that it has received, shipped or charged, repeats included. Only the card reads it.
    #[serde(skip)]
    handled: Vec<u32>,
    /// How many purchases have a slot from the start. Only the card reads it.
    #[serde(skip)]
    slots: u32,
}

impl Trader {
    /// One that plays this part.
    pub fn new(part: Part, thinks: Duration) -> Self {
        Self {
            part,
            thinks,
            open: BTreeMap::new(),
            charged: BTreeSet::new(),
            handled: Vec::new(),
            slots: SLOTS,
        }
    }

    /// The same with a slot on its card for each of so many purchases.
    #[doc(hidden)]
    #[must_use]
    pub fn with_slots(self, slots: u32) -> Self {
        Self { slots: slots.min(MAX_SLOTS), ..self }
    }

    fn buy(&mut self, nth: u32, is_again: bool, cx: &mut Context<'_>) {
        let Part::Customer(shop, patience) = self.part else { return };
        cx.again(is_again).send_nth(shop, BUY, nth, &Trade::Buy { nth });
        if let Some(patience) = patience {
            cx.set_timer(TimerId::new(PATIENCE, nth), patience);
        }
    }

    /// What follows when it has thought about a purchase.
    fn act(&mut self, nth: u32, cx: &mut Context<'_>) {
        match self.part {
            Part::Customer(..) => {}
            Part::Shop(bank) => cx.send_nth(bank, "charge", nth, &Trade::Charge { nth }),
            Part::Bank { is_careful } => {
                if self.charged.insert(nth) || !is_careful {
                    self.handled.push(nth);
                    cx.local_nth(CHARGED, nth);
                }
                if let Some(Some(shop)) = self.open.remove(&nth) {
                    cx.reply().send_nth(shop, "paid", nth, &Trade::Paid { nth });
                }
            }
        }
    }
}

impl Program for Trader {
    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        match (self.part, incoming.read::<Trade>()) {
            (Part::Shop(_), Some(Trade::Buy { nth })) | (Part::Bank { .. }, Some(Trade::Charge { nth })) => {
                self.open.insert(nth, Some(from));
                cx.set_timer(TimerId::new(THINKS, nth), self.thinks);
            }
            (Part::Shop(_), Some(Trade::Paid { nth })) => {
                if let Some(Some(customer)) = self.open.remove(&nth) {
                    self.handled.push(nth);
                    cx.reply().send_nth(
                        customer,
                        "goods",
                        nth,
                        &Trade::Goods { nth, picture: vec![0; PICTURE] },
                    );
                }
            }
            (Part::Customer(..), Some(Trade::Goods { nth, .. })) if self.open.remove(&nth).is_some() => {
                cx.cancel_timer(TimerId::new(PATIENCE, nth));
                self.handled.push(nth);
                cx.decide_nth(HAS, nth);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        match self.part {
            // One that ran out while the process was paused may come after the goods.
            Part::Customer(..) if self.open.contains_key(&timer.nth) => self.buy(timer.nth, true, cx),
            Part::Customer(..) => {}
            Part::Shop(_) | Part::Bank { .. } => self.act(timer.nth, cx),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let Ok(nth) = u32::try_from(order.number) else { return };
        if order.what == BUY {
            self.open.insert(nth, None);
            self.buy(nth, false, cx);
        }
    }

    fn card(&self, card: &mut Card) {
        // Each purchase has its slot; a repeat comes after them.
        let last = self
            .handled
            .iter()
            .chain(self.open.keys())
            .copied()
            .max()
            .unwrap_or(0)
            .clamp(self.slots, MAX_SLOTS);
        let slots = (1..=last).map(|nth| self.handled.contains(&nth).then(|| nth.into()));
        let repeats =
            self.handled.iter().enumerate().filter(|&(place, nth)| self.handled[..place].contains(nth));
        let slots = slots.chain(repeats.map(|(_, nth)| Some(Item::from(nth).wrong(true))));
        match self.part {
            Part::Customer(_, patience) => {
                card.slots(HAS, slots);
                if patience.is_some() {
                    card.timers(PATIENCE, PATIENCE);
                }
            }
            Part::Shop(_) => card.slots("shipped", slots),
            Part::Bank { .. } => card.slots(CHARGED, slots),
        }
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        match incoming.read::<Trade>()? {
            // A picture of zeros tells nobody anything.
            Trade::Goods { nth, picture } => Some(
                serde_json::json!({ "Goods": { "nth": nth, "picture": format!("{} bytes", picture.len()) } }),
            ),
            _ => incoming.explain::<Trade>(),
        }
    }
}
