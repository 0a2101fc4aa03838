//! A server that writes a file, a standby that takes over when it falls silent, and a power switch.
//!
//! # What it does
//! The server in charge writes a block every second. The first one also sends heartbeats. When the standby's timeout runs out,
//! it takes over. It may tell the switch to cut the other's power, and it may wait until the switch confirms that.
//!
//! # The assumption it breaks
//! That a silent server has stopped writing.
//!
//! # What to look for
//! Blocks of both servers alternate in the file.
//!
//! # Sources
//! A. Robertson, *Resource Fencing Using STONITH* (2001).

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::pair::{BEAT, IN_CHARGE, OFF, SHOOT, TAKES_OVER, power};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "standby",
    title: "Server and standby",
    effect: "one writes a file, and the other takes over when it hears nothing",
    doc: lightcone_engine::module_doc!("standby.rs"),
};

/// The label of a block whose writer has missed another server's blocks.
pub const CONFLICT: &str = "conflict";

/// The label of the switch's confirmation.
pub const DONE: &str = "done";

const HEARTBEAT: TimerId = TimerId::new("tick", 0);
const WRITE: TimerId = TimerId::new("next", 0);
const TIMEOUT: TimerId = TimerId::new("timeout", 0);

/// What they send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// I am alive.
    Beat,
    /// A block for the file.
    Write,
    /// Cut the first server's power.
    Shoot,
    /// Your power is cut.
    Off,
    /// The power has been cut.
    Done,
}

/// The nodes, and what the standby does.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Setup {
    /// The server that is in charge at first.
    pub first: NodeId,
    /// The other server.
    pub standby: NodeId,
    /// The file.
    pub file: NodeId,
    /// The power switch.
    pub switch: NodeId,
    /// How long the standby waits for a heartbeat.
    pub timeout: Duration,
    /// Whether it then has the first server switched off.
    pub shoots: bool,
    /// Whether it takes over only when the switch confirms.
    pub waits: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum State {
    Listening,
    TimedOut,
    InCharge,
    Off,
}

/// Either server.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    setup: Setup,
    state: State,
}

impl Server {
    /// One that has not started.
    pub fn new(setup: Setup) -> Self {
        Self { setup, state: State::Listening }
    }

    fn take_over(&mut self, cx: &mut Context<'_>) {
        self.state = State::InCharge;
        cx.decide(TAKES_OVER);
        cx.begin(IN_CHARGE, None);
        cx.set_timer(WRITE, Duration::millis(800));
    }

    fn switch_off(&mut self, cx: &mut Context<'_>) {
        self.state = State::Off;
        cx.end(IN_CHARGE, None);
        cx.begin(OFF, None);
        cx.cancel_timer(WRITE);
        cx.cancel_timer(HEARTBEAT);
    }
}

impl Actor for Server {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        if cx.me() == self.setup.standby {
            cx.set_timer(TIMEOUT, self.setup.timeout);
        } else if cx.disk(OFF).unwrap_or(false) {
            self.switch_off(cx);
        } else {
            self.take_over(cx);
            cx.set_timer(HEARTBEAT, Duration::secs(1));
        }
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        match (message, self.state) {
            (Message::Beat, State::Listening) => cx.set_timer(TIMEOUT, self.setup.timeout),
            (Message::Done, State::TimedOut) => self.take_over(cx),
            (Message::Off, State::InCharge) => {
                cx.persist(OFF, &true);
                self.switch_off(cx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == HEARTBEAT {
            cx.send(self.setup.standby, BEAT, &Message::Beat);
            cx.set_timer(timer, Duration::secs(2));
        } else if timer == WRITE {
            cx.send(self.setup.file, "write", &Message::Write);
            cx.set_timer(timer, Duration::secs(1));
        } else {
            self.state = State::TimedOut;
            if self.setup.shoots {
                cx.send(self.setup.switch, SHOOT, &Message::Shoot);
            }
            if !self.setup.waits {
                self.take_over(cx);
            }
        }
    }

    fn card(&self, card: &mut Card) {
        card.value("power", power(self.state == State::Off));
        card.timer("timeout", &TIMEOUT);
    }
}

/// The power switch of one server.
#[derive(Clone, Debug, Serialize)]
pub struct Switch {
    server: NodeId,
    shots: u32,
}

impl Switch {
    /// The switch of this server.
    pub fn new(server: NodeId) -> Self {
        Self { server, shots: 0 }
    }
}

impl Actor for Switch {
    type Message = Message;

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        if message == Message::Shoot {
            self.shots += 1;
            cx.send(self.server, "power off", &Message::Off);
            cx.reply().send(from, DONE, &Message::Done);
        }
    }

    fn card(&self, card: &mut Card) {
        card.count("shots", self.shots);
    }
}

/// The file. A server reads its layout only on taking over, so it does damage if another has written since.
#[derive(Clone, Debug, Default, Serialize)]
pub struct File {
    /// The servers that have written, the latest last.
    writers: Vec<NodeId>,
}

impl Actor for File {
    type Message = Message;

    fn message(&mut self, from: NodeId, _: Message, cx: &mut Context<'_>) {
        let is_outdated = self.writers.contains(&from) && self.writers.last() != Some(&from);
        self.writers.retain(|writer| *writer != from);
        self.writers.push(from);
        cx.local(if is_outdated { CONFLICT } else { "stored" });
    }

    fn card(&self, card: &mut Card) {
        card.maybe("written by", self.writers.last().map(|writer| Item::new(card.name(*writer))));
    }
}
