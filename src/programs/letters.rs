//! Sends letters and answers them: a minimal program for studying the order of events.
//!
//! # What it does
//! The command `write` makes the node send a letter to the node named in the command. Each letter is answered
//! once. Answers get no reply.
//!
//! # The assumption it breaks
//! That letters are read in the order in which they were written, and that of two letters one always comes
//! first.
//!
//! # What to look for
//! If two letters cross, neither caused the other. An answer comes after its letter on any clock that
//! respects causality.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System".

use lightcone_engine::base::{Draw, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "letters",
    title: "Letter writer",
    effect: "sends a letter on command, and answers every letter once",
    doc: lightcone_engine::module_doc!("letters.rs"),
};

/// The command to send a letter. Its argument is the receiver's node ID.
pub const WRITE: &str = "write";

/// The label of a letter's send and receive events.
pub const LETTER: &str = "letter";

/// The label of an answer's send and receive events.
pub const ANSWER: &str = "answer";

/// A message between letter writers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Post {
    /// A letter, which the receiver answers once.
    Letter {
        /// The number of messages of either kind (letters and answers) that the sender had received before
        /// sending this one.
        read: u32,
    },
    /// The answer to a letter.
    Answer {
        /// The number of letters and answers that the sender had received, including the letter being
        /// answered.
        read: u32,
    },
}

/// A node that sends letters on command, and answers each letter that it receives.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Writer {
    /// The number of letters and answers sent.
    written: u32,
    /// The number of letters and answers received.
    read: u32,
    /// The author of each letter that this node has sent or received, in chronological order. Used only for
    /// display.
    #[serde(skip)]
    authors: Vec<NodeId>,
}

impl Actor for Writer {
    type Message = Post;

    fn message(&mut self, from: NodeId, post: Post, cx: &mut Context<'_>) {
        self.read += 1;
        if let Post::Letter { .. } = post {
            self.written += 1;
            self.authors.push(from);
            cx.reply().send(from, ANSWER, &Post::Answer { read: self.read });
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let Ok(to) = u16::try_from(order.number) else { return };
        if order.what == WRITE {
            self.written += 1;
            self.authors.push(cx.me());
            cx.send(NodeId(to), LETTER, &Post::Letter { read: self.read });
        }
    }

    fn card(&self, card: &mut Card) {
        let letter = |&author: &NodeId| Item::new(card.name(author)).coloured(u32::from(author.0) + 1);
        let letters: Vec<Item> = self.authors.iter().map(letter).collect();
        card.keys("saw", letters, 2);
        let says = match self.authors[..] {
            [first, _, ..] if first == card.me() => Some("“I was first”"),
            [_, _, ..] => Some("“You were first”"),
            _ => None,
        };
        card.maybe("thinks", says);
    }

    /// Simulates a Byzantine node by reporting a random count of received messages.
    fn forge(&self, sent: &mut Post, lie: &mut Draw) -> Option<()> {
        let (Post::Letter { read } | Post::Answer { read }) = sent;
        *read = lie.below(1_000) as u32;
        Some(())
    }
}
