//! Writes letters and answers those that come: the smallest program whose events have an order to ask about.
//!
//! # What it does
//! An order `write` makes it send a letter to the node named in the order. A letter that arrives is answered
//! once; an answer is read and that is all.
//!
//! # The assumption it breaks
//! That what was written first is read first, and that two letters always have a first and a second.
//!
//! # What to look for
//! A letter that was sent before the other one arrived neither caused it nor was caused by it. An answer
//! comes after its letter on any clock that respects causes.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System".

use lightcone_engine::base::{Draw, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "letters",
    title: "Letter writer",
    effect: "sends a letter on command, and answers every letter once",
    doc: lightcone_engine::module_doc!("letters.rs"),
};

/// The order on which it writes; its number is the receiver's.
pub const WRITE: &str = "write";

/// What stands beside the sending and the receiving of a letter.
pub const LETTER: &str = "letter";

/// What stands beside the sending and the receiving of an answer.
pub const ANSWER: &str = "answer";

/// What is in the post.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Post {
    /// A letter: how many the writer had read when it wrote this one.
    Letter {
        /// Letters and answers read so far.
        read: u32,
    },
    /// The answer to a letter: how many the writer had read, that letter included.
    Answer {
        /// Letters and answers read so far.
        read: u32,
    },
}

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Writer {
    /// Letters and answers written.
    written: u32,
    /// Letters and answers read.
    read: u32,
    /// The authors of the letters that it has written or read, in that order. Only the card reads it.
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

    /// Lies about how much it has read.
    fn forge(&self, sent: &mut Post, lie: &mut Draw) -> Option<()> {
        let (Post::Letter { read } | Post::Answer { read }) = sent;
        *read = lie.below(1_000) as u32;
        Some(())
    }
}
