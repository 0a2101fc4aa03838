//! Pairs of file servers that watch each other, and shoot when the other falls silent.
//!
//! # What it does
//! The two of a pair send each other heartbeats. Who has heard nothing for some time takes over, and tells the power
//! supply to cut the other off, so that there are never two. Who is cut off stays off. The power supply obeys whoever
//! comes; or only those whom nobody has shot at before; or only fresh orders, by the date on them. Servers answer
//! visitors in several parts, and refuse a visit whose date is too far from their own.
//!
//! # The assumption it breaks
//! That silence is death, and that an order is as fresh when it arrives as when it was given.
//!
//! # What to look for
//! Two `shoot` that cross. Each was right by what its sender knew, and both are obeyed.
//!
//! # Sources
//! M. Imbriaco, *Downtime last Saturday*, the GitHub blog (2012). STONITH, "shoot the other node in the head": A.
//! Robertson, *Resource Fencing Using STONITH* (2001).

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId, WallReading};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "pair",
    title: "Pair of file servers",
    effect: "two servers that monitor each other and can cut each other's power",
    doc: lightcone_engine::module_doc!("pair.rs"),
};

/// What stands beside a heartbeat.
pub const BEAT: &str = "beat";

/// What stands beside the decision to take over from a partner that is silent.
pub const TAKES_OVER: &str = "takes over";

/// What stands beside the order to cut the partner off.
pub const SHOOT: &str = "shoot";

/// What stands beside the power supply's refusal of such an order.
pub const SPARES: &str = "ignores it";

/// What stands beside a server's end.
pub const OFF: &str = "off";

/// What stands beside a part of an answer.
pub const PART: &str = "part";

/// What stands beside the refusal of a visit for its date.
pub const EXPIRED: &str = "expired";

/// What they say.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Word {
    /// I am here.
    Beat,
    /// Cut this one off.
    Shoot {
        /// The server.
        target: NodeId,
        /// When the order was given.
        at: WallReading,
    },
    /// Your power is cut.
    Off,
    /// A visit.
    Visit {
        /// The visitor's number for it.
        visit: u32,
        /// When, by the visitor's certificate.
        at: WallReading,
    },
    /// A part of the answer.
    Part {
        /// Of which visit.
        visit: u32,
        /// Which part.
        part: u32,
        /// What it says.
        page: Vec<u8>,
    },
    /// Your certificate is not valid yet, or no longer.
    Expired {
        /// Which visit.
        visit: u32,
    },
}

/// How many parts an answer has, and how long each is.
pub const PARTS: u32 = 4;
const PAGE: usize = 500;

/// How far the date of a visit may be off.
const VALID: Duration = Duration::secs(300);

/// How often heartbeats go out, and how long a silence may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Watch {
    /// The time between two heartbeats.
    pub every: Duration,
    /// How long nothing may be heard.
    pub patience: Duration,
}

/// One of a pair.
#[derive(Clone, Debug, Serialize)]
pub struct Member {
    partner: NodeId,
    power: NodeId,
    watch: Watch,
    heard: Option<MonotonicReading>,
    /// Whether it has shot since it heard the partner last.
    has_shot: bool,
    is_off: bool,
    /// How often it has told the power supply to cut the partner off. Only the card reads it.
    #[serde(skip)]
    shots: u32,
}

/// What a member believes whose partner is silent.
const DEAD: &str = "partner is dead";

/// The state of a member from taking over to losing its power. It never hands the files back.
pub(crate) const IN_CHARGE: &str = "is in charge";

const TICK: TimerId = TimerId::new("tick", 0);

impl Member {
    /// One whose partner and power supply these are.
    pub fn new(partner: NodeId, power: NodeId, watch: Watch) -> Self {
        Self { partner, power, watch, heard: None, has_shot: false, is_off: false, shots: 0 }
    }

    fn answer(&self, visitor: NodeId, visit: u32, at: WallReading, cx: &mut Context<'_>) {
        if cx.wall().0.abs_diff(at.0) > VALID.0 {
            return cx.reply().send_nth(visitor, EXPIRED, visit, &Word::Expired { visit });
        }
        for part in 0..PARTS {
            cx.reply().send_nth(visitor, PART, visit, &Word::Part { visit, part, page: vec![0; PAGE] });
        }
    }
}

impl Actor for Member {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        // What has no power does not start.
        self.is_off = cx.disk(OFF).unwrap_or(false);
        if self.is_off {
            cx.begin(OFF, None);
        } else {
            self.heard = Some(cx.monotonic());
            cx.set_timer(TICK, self.watch.every);
        }
    }

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        if self.is_off {
            return;
        }
        match message {
            Word::Beat if from == self.partner => {
                self.heard = Some(cx.monotonic());
                self.has_shot = false;
                cx.doubt(DEAD, None);
            }
            Word::Off if from == self.power => {
                self.is_off = true;
                cx.persist(OFF, &true);
                cx.end(IN_CHARGE, None);
                cx.begin(OFF, None);
                cx.cancel_timer(TICK);
            }
            Word::Visit { visit, at } => self.answer(from, visit, at, cx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        cx.send(self.partner, BEAT, &Word::Beat);
        cx.set_timer(timer, self.watch.every);
        let is_silent = self.heard.is_none_or(|heard| cx.monotonic().since(heard) > self.watch.patience);
        if is_silent && !self.has_shot {
            self.has_shot = true;
            self.shots += 1;
            cx.decide(TAKES_OVER);
            cx.begin(IN_CHARGE, None);
            cx.believe(DEAD, None);
            cx.send(self.power, SHOOT, &Word::Shoot { target: self.partner, at: cx.wall() });
        }
    }

    fn card(&self, card: &mut Card) {
        card.value("power", power(self.is_off));
        card.maybe("partner", (!self.is_off).then_some(if self.has_shot { "seems dead" } else { "alive" }));
        card.countdown(
            "timeout",
            self.heard.filter(|_| !self.is_off).map(|heard| (heard, self.watch.patience)),
        );
        card.count("shots", self.shots);
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        let Word::Part { visit, part, .. } = *sent else { return None };
        Some(Item::new(format!("part {} of {PARTS}", part.saturating_add(1))).coloured(visit))
    }
}

/// A server's power on a card.
pub(crate) fn power(is_off: bool) -> Item {
    Item::from(if is_off { OFF } else { "on" }).wrong(is_off)
}

/// Whom a power supply obeys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Obeys {
    /// Everybody.
    All,
    /// Those at whom nobody has shot.
    First,
    /// Whoever gave the order within the last so long, by the date on it.
    Fresh(Duration),
}

/// A power supply, of both of a pair.
#[derive(Clone, Debug, Serialize)]
pub struct Power {
    obeys: Obeys,
    /// Whom it has cut off.
    off: BTreeSet<NodeId>,
    /// The servers that have a row. Only the card reads it.
    #[serde(skip)]
    shown: Vec<NodeId>,
}

impl Power {
    /// One that obeys these.
    pub fn new(obeys: Obeys) -> Self {
        Self { obeys, off: BTreeSet::new(), shown: Vec::new() }
    }

    /// The same with a row on its card for each of these servers.
    #[must_use]
    pub fn showing(self, servers: &[NodeId]) -> Self {
        Self { shown: servers.to_vec(), ..self }
    }
}

impl Actor for Power {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.off = cx.disk(OFF).unwrap_or_default();
    }

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        let Word::Shoot { target, at } = message else { return };
        let obeys = match self.obeys {
            Obeys::All => true,
            Obeys::First => !self.off.contains(&from),
            Obeys::Fresh(most) => cx.wall().0.abs_diff(at.0) <= most.0,
        };
        if !obeys {
            return cx.local(SPARES);
        }
        self.off.insert(target);
        cx.persist(OFF, &self.off);
        cx.send(target, "power off", &Word::Off);
    }

    fn card(&self, card: &mut Card) {
        let obeys = match self.obeys {
            Obeys::All => "everybody".to_owned(),
            Obeys::First => "not yet shot".to_owned(),
            Obeys::Fresh(age) => format!("under {age} old"),
        };
        card.value("obeys", obeys);
        for &server in &self.shown {
            card.value(card.name(server), power(self.off.contains(&server)));
        }
    }
}
