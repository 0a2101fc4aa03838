//! The attacker's program, which records intercepted messages and sends replays and forgeries.
//!
//! The attacker knows the programs' message formats, but none of their secrets. Must not depend on true time.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Card, Context, Disguise, Incoming, Order, Overheard, Posing, Program, TimerId};
use serde::Serialize;

/// Name of the command that tells the attacker to forge a message. The command's numeric argument is used as
/// the source of randomness.
pub(super) const INJECT: &str = "inject";

/// Flag in `Overheard::number` that tells the attacker to alter an intercepted message before resending it.
/// The other bits hold the delay before resending plus 1, or 0 if the message is not to be resent.
pub(super) const ALTERED: u64 = 1 << 63;

/// Maximum number of intercepted messages stored as templates for forgeries.
const KEPT: usize = 16;
/// Maximum number of decoded messages shown in the attacker's state.
const SHOWN: usize = 8;

/// The attacker's program. Its state records what the attacker has learned.
#[derive(Clone, Debug, Default, Serialize)]
pub(super) struct Attacker {
    /// Number of packets intercepted.
    overheard: u32,
    /// Total size of the intercepted packets, in bytes.
    bytes: u64,
    /// Number of packets replayed unchanged.
    replayed: u32,
    /// Number of messages forged, including altered replays.
    forged: u32,
    /// Traffic volume for each sender and receiver, which encryption does not hide.
    talks: Vec<Talk>,
    /// Contents of the most recent messages that the attacker could decode.
    learned: VecDeque<String>,
    /// The most recently intercepted messages, oldest first.
    kept: VecDeque<Kept>,
    /// Messages waiting to be replayed, each with the number of its timer.
    again: Vec<(u32, Kept)>,
    timers: u32,
}

/// The volume of intercepted traffic from one node to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Talk {
    from: NodeId,
    to: NodeId,
    messages: u32,
    bytes: u64,
}

/// An intercepted message, stored for replay or forgery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Kept {
    from: NodeId,
    to: NodeId,
    at: NodeId,
    bytes: Vec<u8>,
    #[serde(skip)]
    label: Disguise,
    #[serde(skip)]
    is_altered: bool,
}

impl Attacker {
    fn note(&mut self, overheard: &Overheard<'_>) {
        let (from, to, bytes) = (overheard.from, overheard.to, overheard.bytes.len() as u64);
        self.overheard += 1;
        self.bytes += bytes;
        let index = match self.talks.iter().position(|talk| (talk.from, talk.to) == (from, to)) {
            Some(index) => index,
            None => {
                self.talks.push(Talk { from, to, messages: 0, bytes: 0 });
                self.talks.len() - 1
            }
        };
        self.talks[index].messages += 1;
        self.talks[index].bytes += bytes;
        if let Some(meaning) = &overheard.meaning {
            push(&mut self.learned, meaning.clone(), SHOWN);
        }
    }

    fn send(kept: &Kept, cx: &mut Context<'_>) {
        cx.pose(&Posing {
            as_node: kept.from,
            at: kept.at,
            to: kept.to,
            bytes: &kept.bytes,
            label: kept.label.clone(),
        });
    }

    /// Sends a copy of a random intercepted message with one bit flipped.
    fn forge(&mut self, chance: u64, cx: &mut Context<'_>) {
        // Take the remainder before casting, because `usize` has only 32 bits in WebAssembly.
        let which = (chance % self.kept.len().max(1) as u64) as usize;
        let Some(mut forged) = self.kept.get(which).cloned() else { return };
        let bits = forged.bytes.len() as u64 * 8;
        if bits > 0 {
            let bit = (chance >> 32) % bits;
            forged.bytes[(bit / 8) as usize] ^= 1 << (bit % 8);
        }
        self.forged += 1;
        cx.log("made a message up, out of one that it has heard");
        Self::send(&forged, cx);
    }
}

impl Program for Attacker {
    fn message(&mut self, _: NodeId, _: &Incoming<'_>, _: &mut Context<'_>) {}

    fn overhear(&mut self, overheard: &Overheard<'_>, cx: &mut Context<'_>) {
        self.note(overheard);
        let kept = Kept {
            from: overheard.from,
            to: overheard.to,
            at: overheard.at,
            bytes: overheard.bytes.to_vec(),
            label: overheard.disguise(),
            is_altered: false,
        };
        if let Some(after) = (overheard.number & !ALTERED).checked_sub(1) {
            let mut copy = kept.clone();
            if overheard.number & ALTERED != 0
                && let Some(digit) = copy.bytes.iter_mut().rfind(|byte| byte.is_ascii_digit())
            {
                *digit ^= 1;
                copy.is_altered = true;
            }
            self.timers += 1;
            self.again.push((self.timers, copy));
            cx.set_timer(TimerId::new("replay", self.timers), Duration(after));
        }
        push(&mut self.kept, kept, KEPT);
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if let Some(index) = self.again.iter().position(|(nth, _)| *nth == timer.nth) {
            let (_, kept) = self.again.remove(index);
            if kept.is_altered {
                self.forged += 1;
                cx.log("made a message up, out of one that it has heard");
            } else {
                self.replayed += 1;
                cx.log("sent a message again");
            }
            Self::send(&kept, cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == INJECT {
            self.forge(order.number, cx);
        }
    }

    fn explain(&self, _: &Incoming<'_>) -> Option<serde_json::Value> {
        None
    }

    fn card(&self, card: &mut Card) {
        card.count("overheard", self.overheard);
        card.count("replayed", self.replayed);
        card.count("forged", self.forged);
    }
}

fn push<T>(queue: &mut VecDeque<T>, item: T, max: usize) {
    if queue.len() == max {
        queue.pop_front();
    }
    queue.push_back(item);
}
