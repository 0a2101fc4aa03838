//! Adds an attacker who reads, replays, delays, alters and forges packets.
//!
//! # What it does
//! The attacker is an extra node. It taps a number of links chosen by the run's random seed, counting each
//! direction separately (`taps`), or all the links of one node (`at`). It attacks either all packets on those
//! links or only the urgent ones (`targets`), in five ways:
//!
//! - **Eavesdropping.** It reads a fraction of the packets (`eavesdrop`).
//! - **Replay.** It resends a fraction of the packets that it has read (`replay`) after a delay (`again`). In
//!   some replays (`alter`) it changes the last digit, which may be part of a serial number.
//! - **Delay.** It holds a fraction of the packets (`delay`) for a fixed time (`hold`).
//! - **Tampering.** It flips one bit in a fraction of the packets (`tamper`), and recomputes the checksum.
//! - **Forgery.** At random intervals (with mean `inject`), it modifies a message that it has read, and sends
//!   the result in the original sender's name.
//!
//! To alter one particular message on any link, give its number (`nth`) and the byte to change (`byte`).
//! Messages are counted as they cross their first link.
//!
//! As a `defence`, messages can carry a tag, with which the receiver detects any change, and a counter, with
//! which it detects a replay. A rejected message is lost, unless TCP resends it after `timeout`.
//!
//! # The assumption it breaks
//! *The network is secure.* Every message comes from the sender that it names, and nobody has read, changed
//! or replayed it.
//!
//! # What to look for
//! The attacker has its own lane in the diagram. Every message that it sends starts there, and its state
//! shows what it has learned.
//!
//! A checksum detects noise, but does not stop an attacker. A message authentication code, which needs a
//! secret key, protects against forgery. A counter kept by both ends protects against replay, and encryption
//! protects against eavesdropping. None of these helps if the attacker cuts the link.
//!
//! # Sources
//! An attacker who controls the network: D. Dolev and A. C. Yao, *On the Security of Public Key Protocols*
//! (1983). Names of the attacks: RFC 3552, section 3.

mod attacker;

use lightcone_engine::base::{Duration, LinkId, NodeId, Ratio, Sort, TrueTime};
use lightcone_engine::sim::{
    Agent, Class, Defences, Dial, DialChoice, Effects, Fault, FaultEntry, FaultKind, Hop, NodeSpec, Place,
    Role, Stage, Unit, World, WorldActs,
};
use lightcone_words::say;

use crate::dials::{each, nanos, node, share};
use crate::durations::Distribution;
use crate::{defences, fates, ids};
use attacker::{ALTERED, Attacker, INJECT};

/// The catalogue entry for the `secure` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: ids::SECURE,
    assumption: say!("fault.secure"),
    kind: FaultKind::Fallacy,
    effect: say!("fault.secure.effect"),
    doc: lightcone_engine::module_doc!("secure.rs"),
    dials: &DIALS,
    make: |values| Box::new(Secure { dials: Dials::of(values), ..Secure::default() }),
};

const MILLISECOND: i64 = 1_000_000;
const SECOND: i64 = 1_000 * MILLISECOND;
const HOUR: i64 = 3_600 * SECOND;

const DIALS: [Dial; 15] = [
    Dial::number(
        "taps",
        say!("dial.secure.taps"),
        say!("dial.secure.taps.effect"),
        Unit::Count,
        (1, 10_000),
        8,
    ),
    Dial::number("at", say!("dial.secure.at"), say!("dial.secure.at.effect"), Unit::Count, (0, 10_000), 0),
    Dial::share("eavesdrop", say!("dial.secure.eavesdrop"), say!("dial.secure.eavesdrop.effect"), 1_000_000),
    Dial::share("replay", say!("dial.secure.replay"), say!("dial.secure.replay.effect"), 200_000),
    Dial::nanos("again", say!("dial.secure.again"), say!("dial.secure.again.effect"), (0, HOUR), SECOND),
    Dial::share("delay", say!("dial.secure.delay"), say!("dial.secure.delay.effect"), 50_000),
    Dial::nanos(
        "hold",
        say!("dial.secure.hold"),
        say!("dial.secure.hold.effect"),
        (0, HOUR),
        500 * MILLISECOND,
    ),
    Dial::share("tamper", say!("dial.secure.tamper"), say!("dial.secure.tamper.effect"), 50_000),
    Dial::nanos(
        "inject",
        say!("dial.secure.inject"),
        say!("dial.secure.inject.effect"),
        (0, HOUR),
        2 * SECOND,
    ),
    Dial::choice(
        "targets",
        say!("dial.secure.targets"),
        say!("dial.secure.targets.effect"),
        &[
            DialChoice { id: "all", title: say!("dial.secure.targets.all") },
            DialChoice { id: "urgent", title: say!("dial.secure.targets.urgent") },
        ],
        "all",
    ),
    Dial::share("alter", say!("dial.secure.alter"), say!("dial.secure.alter.effect"), 0),
    Dial::number("nth", say!("dial.secure.nth"), say!("dial.secure.nth.effect"), Unit::Count, (0, 10_000), 0),
    Dial::number(
        "byte",
        say!("dial.secure.byte"),
        say!("dial.secure.byte.effect"),
        Unit::Count,
        (0, 1_000),
        1,
    ),
    defences::SECURE_DIAL,
    defences::TIMEOUT,
];

const TAG: i64 = defences::SECURE_DIAL.value_of("tag");
const COUNTER: i64 = defences::SECURE_DIAL.value_of("counter");
const TCP: i64 = defences::SECURE_DIAL.value_of("tcp");

/// Number of times that the attacker asks a program for a forgery that differs from the real message.
const FORGERY_ATTEMPTS: usize = 8;

/// The current settings of the `secure` fault, converted from its dial values.
#[derive(Clone, Copy, Debug, Default)]
struct Dials {
    taps: usize,
    at: Option<NodeId>,
    eavesdrop: Ratio,
    replay: Ratio,
    again: Duration,
    delay: Ratio,
    hold: Duration,
    tamper: Ratio,
    inject: Duration,
    is_urgent_only: bool,
    alter: Ratio,
    nth: i64,
    byte: usize,
    defence: i64,
    timeout: Duration,
}

impl Dials {
    fn of(values: &[i64]) -> Self {
        let [
            taps,
            at,
            eavesdrop,
            replay,
            again,
            delay,
            hold,
            tamper,
            inject,
            targets,
            alter,
            nth,
            byte,
            defence,
            timeout,
        ] = each(values);
        Self {
            taps: usize::try_from(taps).unwrap_or(1),
            at: node(at),
            eavesdrop: share(eavesdrop),
            replay: share(replay),
            again: nanos(again),
            delay: share(delay),
            hold: nanos(hold),
            tamper: share(tamper),
            inject: nanos(inject),
            is_urgent_only: targets == 1,
            alter: share(alter),
            nth,
            byte: usize::try_from(byte).unwrap_or(1),
            defence,
            timeout: nanos(timeout),
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Secure {
    dials: Dials,
    /// Ids of the tapped links, in ascending order. Links that connect later are not tapped.
    taps: Vec<LinkId>,
    /// Number of forgeries scheduled so far.
    forgeries: u64,
    /// Number of messages still to be counted, including the one that `nth` alters. 0 if none is to be altered.
    countdown: i64,
}

impl Fault for Secure {
    fn stage(&self) -> Stage {
        Stage::Harm
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        let before = std::mem::replace(&mut self.dials, Dials::of(values));
        if (before.taps, before.at) != (self.dials.taps, self.dials.at) {
            self.choose(world);
        }
        if before.nth != self.dials.nth {
            self.countdown = self.dials.nth;
        }
        if before.inject != self.dials.inject {
            acts.sleep();
            self.plan(world, acts);
        }
    }

    fn agent(&self) -> Option<Agent> {
        Some(Agent {
            spec: NodeSpec::new("attacker", Role::Attacker),
            place: Place::Fixed { x: 0.96, y: 0.06 },
            program: Box::new(Attacker::default()),
        })
    }

    fn defences(&self) -> Defences {
        let Dials { defence, timeout, .. } = self.dials;
        Defences {
            resend_after: (defence == TCP).then_some(timeout),
            is_ordered: defence == TCP,
            has_tag: matches!(defence, TAG | COUNTER | TCP),
            has_counter: matches!(defence, COUNTER | TCP),
            ..Defences::default()
        }
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.countdown = self.dials.nth;
        self.choose(world);
        self.plan(world, acts);
    }

    fn hop(&mut self, hop: &Hop<'_>, effects: &mut Effects) {
        if self.countdown > 0 && hop.hop == 0 && hop.copy == 0 && !hop.is_from_agent() {
            self.countdown -= 1;
            if self.countdown == 0
                && let Some(payload) = altered(hop, self.dials.byte)
            {
                return effects.replace(fates::TAMPERED, payload);
            }
        }
        let is_tapped = match self.dials.at {
            Some(node) => hop.link.from == node || hop.link.to == node,
            None => self.taps.binary_search(&hop.id).is_ok(),
        };
        // The attacker does not attack its own packets.
        if !is_tapped || hop.is_from_agent() || (self.dials.is_urgent_only && hop.class != Class::Urgent) {
            return;
        }
        let mut draw = hop.draw("listen");
        if draw.happens(self.dials.eavesdrop) {
            let is_replayed = draw.happens(self.dials.replay);
            let again = if is_replayed { self.dials.again.0 + 1 } else { 0 };
            let altered = if draw.happens(self.dials.alter) { ALTERED } else { 0 };
            effects.overhear("overheard", hop.payload.len(), again | altered);
        }
        if hop.draw("delay").happens(self.dials.delay) {
            effects.delay("held by attacker", self.dials.hold);
        }
        let mut draw = hop.draw("tamper");
        if draw.happens(self.dials.tamper) {
            let mut payload = hop.payload.to_vec();
            let bit = draw.below(payload.len() as u64 * 8);
            if let Some(byte) = payload.get_mut((bit / 8) as usize) {
                *byte ^= 1 << (bit % 8);
                effects.replace(fates::TAMPERED, payload);
            }
        }
    }

    fn remembers(&self, _: TrueTime) -> Vec<i64> {
        if self.countdown > 0 { vec![self.countdown] } else { Vec::new() }
    }

    fn wake(&mut self, _: u32, world: &World<'_>, acts: &mut WorldActs) {
        acts.ask(INJECT, world.draw("forgery", NodeId(0), self.forgeries).bits());
        self.plan(world, acts);
    }
}

/// Returns the packet's payload with the lowest bit of one byte flipped, where `byte` counts from 1 at the end.
/// If `byte` is 0, returns a forgery by the sender's program. Returns `None` if there is no such byte or forgery.
fn altered(hop: &Hop<'_>, byte: usize) -> Option<Vec<u8>> {
    if byte == 0 {
        let mut draw = hop.draw("forge");
        return (0..FORGERY_ATTEMPTS).find_map(|_| hop.forged(&mut draw).filter(|it| it != hop.payload));
    }
    let mut payload = hop.payload.to_vec();
    payload[hop.payload.len().checked_sub(byte)?] ^= 1;
    Some(payload)
}

impl Secure {
    fn choose(&mut self, world: &World<'_>) {
        let drawn = |(id, link): (LinkId, &lightcone_engine::sim::Link)| {
            (world.draw_link("tap", link.from, link.to, 0).bits(), id)
        };
        let mut ranked: Vec<(u64, LinkId)> = world.topology.contacts().map(drawn).collect();
        ranked.order();
        self.taps = ranked.into_iter().take(self.dials.taps).map(|(_, id)| id).collect();
        self.taps.order();
    }

    /// Schedules the next forged message, if forgery is enabled.
    fn plan(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        if self.dials.inject > Duration::ZERO {
            self.forgeries += 1;
            let mut draw = world.draw("pause", NodeId(0), self.forgeries);
            acts.wake_at(world.now + Distribution::Exponential.draw(&mut draw, self.dials.inject), 0);
        }
    }
}
