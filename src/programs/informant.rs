//! A scripted node whose messages carry every event that it knows of.
//!
//! # What it does
//! A command either causes a local event, or makes the node send a message to another node. The message lists
//! all the events that the sender knows of.
//!
//! # The assumption it breaks
//! That what three nodes know is also known to the fourth.
//!
//! # What to look for
//! A message carries what its sender knew when sending it, not what the sender knows when it arrives.
//!
//! # Sources
//! J. Halpern, Y. Moses, *Knowledge and Common Knowledge in a Distributed Environment* (1990).

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "informant",
    title: "Informant",
    effect: "forwards everything that it has learned",
    doc: lightcone_engine::module_doc!("informant.rs"),
};

/// A special destination for a scripted command: the node records a local event instead of sending a message.
pub const HERE: u64 = u64::MAX;

/// A message that lists all the events known to its sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Told(BTreeSet<String>);

/// A scripted node whose messages carry every event that it knows of.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Informant {
    knows: BTreeSet<String>,
    /// The number of messages received. Used only for display.
    #[serde(skip)]
    received: u32,
    /// The events listed in the last message sent, if any. Used only for display.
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
