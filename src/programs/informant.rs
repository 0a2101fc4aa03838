//! Does what a script tells it, and passes on all that it has heard of.
//!
//! # What it does
//! On an order for itself something happens at the node. On an order for another it writes to that node, and its message
//! says all that has happened as far as it knows.
//!
//! # The assumption it breaks
//! That what is known at three places is known at the fourth.
//!
//! # What to look for
//! What a node knows when it writes, and not what it knows when its message arrives.
//!
//! # Sources
//! J. Halpern, Y. Moses, *Knowledge and Common Knowledge in a Distributed Environment* (1990).

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "informant",
    title: "Informant",
    effect: "forwards everything that it has learned",
    doc: lightcone_engine::module_doc!("informant.rs"),
};

/// The number of an order after which something happens at the node itself.
pub const HERE: u64 = u64::MAX;

/// What has happened, as far as the sender knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Told(BTreeSet<String>);

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Informant {
    knows: BTreeSet<String>,
    /// How many messages it has received. Only the card reads it.
    #[serde(skip)]
    received: u32,
    /// What its last message said. Only the card reads it.
    #[serde(skip)]
    told: Option<BTreeSet<String>>,
}

impl Actor for Informant {
    type Message = Told;

    fn card(&self, card: &mut Card) {
        card.keys("knows", self.knows.iter().map(String::as_str), 1);
        let told = self.told.as_ref().map(|told| match told.is_empty() {
            true => "nothing".to_owned(),
            false => told.iter().map(|news| Item::from(news.as_str()).text).collect::<Vec<_>>().join(", "),
        });
        card.maybe("sent knowing", told);
        card.count("received", self.received);
    }

    fn message(&mut self, _from: NodeId, Told(news): Told, _cx: &mut Context<'_>) {
        self.received += 1;
        self.knows.extend(news);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match u16::try_from(order.number) {
            Ok(to) => {
                self.told = Some(self.knows.clone());
                cx.send(NodeId(to), &order.what, &Told(self.knows.clone()));
            }
            Err(_) => {
                self.knows.insert(order.what.to_string());
                cx.local(&order.what);
            }
        }
    }
}
