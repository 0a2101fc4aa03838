//! A fault's view of a packet on one hop.
//!
//! Must not depend on which faults exist.

use super::super::Codec;
use super::super::packet::Class;
use super::super::program::{Incoming, Program};
use super::super::tape::MessageRef;
use super::super::topology::Link;
use super::super::trace::Trace;
use crate::base::{Cause, Chance, Draw, LinkId, MessageId, NodeId, TrueTime};

/// A packet that is about to cross a link, as presented to a fault.
#[derive(Clone, Copy)]
pub struct Hop<'a> {
    /// The simulated time at which the hop starts.
    pub at: TrueTime,
    /// The message's original sender, which need not be the start of this link.
    pub from: NodeId,
    /// The message's final receiver.
    pub to: NodeId,
    /// The zero-based number of the message among those sent from `from` to `to`.
    pub nth: u32,
    /// The packet's copy number, which is 0 for the original.
    pub copy: u16,
    /// Whether the sender sent this copy because it had no acknowledgement: see
    /// [`Defences`](crate::sim::Defences).
    pub is_resend: bool,
    /// The zero-based index of this hop on the packet's route.
    pub hop: u16,
    /// The link that the packet is about to cross.
    pub link: &'a Link,
    /// The link's ID, for faults that keep per-link state.
    pub id: LinkId,
    /// The priority class that the sender gave the message.
    pub class: Class,
    /// The payload as it enters the link.
    pub payload: &'a [u8],
    /// The length of the whole frame in bytes. This includes any tag, unless the packet is a fragment.
    pub frame: usize,
    /// The payload's serialisation format.
    pub codec: Codec,
    pub(crate) message: MessageId,
    pub(crate) trace: &'a Trace,
    pub(crate) sender: Option<&'a dyn Program>,
    pub(crate) is_from_agent: bool,
    pub(crate) chance: Chance,
}

impl Hop<'_> {
    /// Returns the packet's identifier, which a fault needs to release a held packet.
    pub fn name(&self) -> MessageRef {
        MessageRef { from: self.from, to: self.to, nth: self.nth, copy: self.copy }
    }

    /// Returns the label that the sender gave the message, or `None` if the trace has no send event for it.
    pub fn label(&self) -> Option<&str> {
        self.trace.sent(self.message).map(|sent| self.trace.label_word(sent))
    }

    /// Asks the sender's program for a falsified payload, using the random stream `lie`. See
    /// [`Program::forge`].
    pub fn forged(&self, lie: &mut Draw) -> Option<Vec<u8>> {
        self.sender?.forge(&Incoming::new(self.payload, self.codec), lie)
    }

    /// Returns whether the message was sent by a fault's agent, such as an attacker who spoofs its sender.
    pub fn is_from_agent(&self) -> bool {
        self.is_from_agent
    }

    /// Returns the random stream for `effect` on this packet and hop.
    #[inline]
    pub fn draw(&self, effect: &'static str) -> Draw {
        let cause =
            Cause { from: self.from, to: self.to, nth: self.nth.into(), copy: self.copy, hop: self.hop };
        self.chance.draw(effect, cause)
    }

    /// Returns a random stream keyed only by `word` (such as a message's label) and the number `nth`.
    pub fn draw_word(&self, word: &str, nth: u64) -> Draw {
        self.chance.draw(word, Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 })
    }

    /// Returns a random stream that is the same for all packets with this sender and receiver.
    pub fn draw_pair(&self, effect: &'static str) -> Draw {
        self.chance.draw(effect, Cause { from: self.from, to: self.to, nth: 0, copy: 0, hop: 0 })
    }

    /// Returns a random stream that is the same for all packets from this sender.
    pub fn draw_sender(&self, effect: &'static str) -> Draw {
        self.chance.draw(effect, Cause { from: self.from, to: self.from, nth: 0, copy: 0, hop: 0 })
    }

    /// Returns a random stream that is the same for both directions of this link.
    pub fn draw_line(&self, effect: &'static str) -> Draw {
        let Link { from, to, .. } = *self.link;
        let cause = Cause { from: from.min(to), to: from.max(to), nth: 0, copy: 0, hop: 0 };
        self.chance.draw(effect, cause)
    }

    /// Returns the random stream for the state of this link during its `nth` time interval.
    pub fn draw_link(&self, effect: &'static str, nth: u64) -> Draw {
        self.chance.draw(effect, Cause { from: self.link.from, to: self.link.to, nth, copy: 0, hop: 0 })
    }
}
