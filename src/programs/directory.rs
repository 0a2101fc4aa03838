//! A service directory in which registrations expire unless the instances renew them.
//!
//! # What it does
//! Each active instance registers periodically. A lookup returns the instances whose registrations have not
//! expired, newest first.
//!
//! # The assumption it breaks
//! That a service has a fixed address. An address is only an observation made at a certain time.
//!
//! # What to look for
//! How long the directory returns the old address after a move, and which callers keep using it after that.
//!
//! # Sources
//! Time to live of a record: P. Mockapetris, RFC 1035 (1987), section 3.2.1. Expiring registrations:
//! *Leases*, in the proceedings of SOSP (1989).

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "directory",
    title: "Directory",
    effect: "returns the address that a service's instances have registered",
    doc: lightcone_engine::module_doc!("directory.rs"),
};

/// The label of a registration message.
pub const REGISTER: &str = "register";

/// The label of a lookup request.
pub const LOOK_UP: &str = "look up";

/// The label of the reply to a lookup.
pub const RECORD: &str = "record";

/// The label of a call to the service.
pub const CALL: &str = "call";

/// The label of the service's reply.
pub const ANSWER: &str = "answer";

/// The command that makes a service instance start serving.
pub const SERVE: &str = "serve";
/// The command that makes a service instance stop serving. The opposite of [`SERVE`].
pub const LEAVE: &str = "leave";

/// A message between the directory, the service instances and their callers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Word {
    /// An instance's announcement that it provides the service.
    Register,
    /// A request for the addresses of the service's instances.
    LookUp,
    /// The directory's reply to a lookup.
    Record {
        /// The addresses of the registered instances, newest first.
        at: Vec<NodeId>,
    },
    /// A call to the service.
    Call {
        /// The number that the caller assigned to the call.
        call: u32,
    },
    /// The service's reply to a call.
    Answer {
        /// The number of the call being answered.
        call: u32,
    },
}

/// A directory that tracks the addresses of a service's instances.
#[derive(Clone, Debug, Serialize)]
pub struct Directory {
    lapses: Duration,
    /// The registered instances, newest first, each with the time of its latest registration.
    known: Vec<(NodeId, MonotonicReading)>,
}

impl Directory {
    /// Creates a directory in which a registration expires after the duration `lapses`.
    pub fn new(lapses: Duration) -> Self {
        Self { lapses, known: Vec::new() }
    }
}

impl Actor for Directory {
    type Message = Word;

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        let now = cx.monotonic();
        let lapses = self.lapses;
        match message {
            Word::Register => match self.known.iter_mut().find(|(node, _)| *node == from) {
                Some((_, at)) => *at = now,
                None => self.known.insert(0, (from, now)),
            },
            Word::LookUp => {
                self.known.retain(|(_, at)| now.since(*at) <= lapses);
                let at = self.known.iter().map(|(node, _)| *node).collect();
                // Refresh the sender's address, so that the reply goes to where the request came from.
                cx.look_up(from);
                cx.reply().send(from, RECORD, &Word::Record { at });
            }
            _ => {}
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("service at", self.known.first().map(|&(host, _)| address(host, card)));
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        let Word::Record { at } = sent else { return None };
        Some(
            at.first()
                .map_or_else(|| "no address".into(), |host| Item::from("address").coloured(host.0.into())),
        )
    }
}

/// Returns a host's name for display, in the colour used for its address everywhere.
pub(crate) fn address(host: NodeId, card: &Card) -> Item {
    Item::new(card.name(host)).coloured(host.0.into())
}

/// The label shown along a node's timeline while it provides the service.
const HERE: &str = "the service is here";

const REGISTERS: TimerId = TimerId::new("register", 0);

/// An instance of the service, at the address of its node.
#[derive(Clone, Debug, Serialize)]
pub struct Instance {
    directory: NodeId,
    every: Duration,
    serves: bool,
    served: u32,
}

impl Instance {
    /// Creates a service instance, which is initially active if `serves` is true. While active, it registers
    /// with `directory` at the interval `every`.
    pub fn new(directory: NodeId, every: Duration, serves: bool) -> Self {
        Self { directory, every, serves, served: 0 }
    }

    fn register(&self, cx: &mut Context<'_>) {
        if self.serves {
            // Always refresh the directory's address: registrations get no reply, so a stale one would go
            // unnoticed.
            cx.look_up(self.directory);
            cx.send(self.directory, REGISTER, &Word::Register);
            cx.set_timer(REGISTERS, self.every);
        }
    }
}

impl Actor for Instance {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        if self.serves {
            cx.begin(HERE, None);
        }
        self.register(cx);
    }

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        // An inactive instance stands for an unused address, so it does not even reply with an error.
        if self.serves
            && let Word::Call { call } = message
        {
            self.served += 1;
            // Refresh the sender's address, so that the reply goes to where the request came from.
            cx.look_up(from);
            cx.reply().send_nth(from, ANSWER, call, &Word::Answer { call });
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.register(cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match order.what.as_str() {
            SERVE => {
                self.serves = true;
                cx.begin(HERE, None);
            }
            LEAVE => {
                self.serves = false;
                cx.end(HERE, None);
            }
            _ => return,
        }
        cx.local(&order.what);
        self.register(cx);
    }

    fn card(&self, card: &mut Card) {
        let here = Item::from("here").coloured(card.me().0.into());
        card.value("service", if self.serves { here } else { "not here".into() });
        card.count("served", self.served);
    }
}
