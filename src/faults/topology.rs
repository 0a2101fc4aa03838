//! Moves nodes, so that links come and go and cached addresses become stale.
//!
//! # What it does
//! **Satellites pass overhead.** In a simulation with orbits, a ground station connects to a limited number
//! of the satellites above its horizon (`antennas`). When one sets, the station switches to the satellite
//! that will stay visible longest, which takes time (`handover`). Distances and routes are recalculated at
//! regular intervals (`refresh`).
//!
//! **Other nodes move.** A fraction of the remaining nodes (`movers`) move at random intervals (with mean
//! `every`). A moving node is disconnected for the `handover` time, and then reconnects at a different
//! distance.
//!
//! **Addresses go stale.** A node that has moved gets a new address, and packets sent to its old address are
//! lost. Each sender caches an address for a *time to live* (`ttl`), and the caches expire at different
//! times. A fraction of the cached addresses (`sticky`) are never refreshed, unless the program looks them up
//! itself.
//!
//! If `mover` selects a node, it is the only one of the remaining nodes that moves: first after a delay
//! (`after`), and then at fixed intervals (`every`). It always moves at the worst moment, just after the
//! others have refreshed their caches.
//!
//! With the defence *Service discovery* (`defence`), messages are acknowledged and resent as in TCP. A message
//! to an old address is still lost. After the `timeout`, its sender looks up the address again, which takes a
//! round trip (80 % of `timeout`), and then resends the message.
//!
//! # The assumption it breaks
//! *Topology doesn't change.* Neighbours stay neighbours, and an address is valid forever. While this
//! assumption is on, the links stay as they were at the start.
//!
//! # What to look for
//! If the last link to a node disappears while a packet is in flight, the next relay has no route and drops
//! the packet. A list of addresses that was correct in the morning can be wrong within hours. Only some
//! senders fail, because their caches expire at different times.
//!
//! # Sources
//! Satellite passes: Walker, *Satellite constellations* (1984), and Wertz and Larson (1999). Time to live:
//! Mockapetris, RFC 1035 (1987), section 3.2.1. Records that are cached for longer: Jung and others, *DNS
//! Performance and the Effectiveness of Caching* (2002). Addresses of mobile nodes: Perkins, RFC 5944 (2010).

mod roaming;
mod sky;

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, LinkId, NodeId, Ratio, TrueTime};
use lightcone_engine::sim::{
    Defences, Dial, Effects, FateUnit, Fault, FaultEntry, FaultKind, Gauge, Hop, Stage, Topology as Map,
    Unit, World, WorldActs,
};
use lightcone_words::say;

use crate::dials::{each, nanos, node, share};
use crate::{defences, fates, ids};
use roaming::Roaming;
use sky::Sky;

/// The catalogue entry for the `topology` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: ids::TOPOLOGY,
    assumption: say!("fault.topology"),
    kind: FaultKind::Fallacy,
    effect: say!("fault.topology.effect"),
    doc: lightcone_engine::module_doc!("topology.rs"),
    dials: &DIALS,
    make: |values| Box::new(Topology { dials: Dials::of(values), ..Topology::default() }),
};

const MILLISECOND: i64 = 1_000_000;
const SECOND: i64 = 1_000 * MILLISECOND;
const HOUR: i64 = 3_600 * SECOND;

const DIALS: [Dial; 11] = [
    Dial::number(
        "antennas",
        say!("dial.topology.antennas"),
        say!("dial.topology.antennas.effect"),
        Unit::Count,
        (1, 16),
        2,
    ),
    Dial::nanos(
        "handover",
        say!("dial.topology.handover"),
        say!("dial.topology.handover.effect"),
        (0, 60 * SECOND),
        SECOND,
    ),
    Dial::nanos(
        "refresh",
        say!("dial.topology.refresh"),
        say!("dial.topology.refresh.effect"),
        (100 * MILLISECOND, HOUR),
        10 * SECOND,
    ),
    Dial::nanos(
        "every",
        say!("dial.topology.every"),
        say!("dial.topology.every.effect"),
        (10 * MILLISECOND, 24 * HOUR),
        20 * SECOND,
    ),
    Dial::share("movers", say!("dial.topology.movers"), say!("dial.topology.movers.effect"), 500_000),
    Dial::nanos(
        "ttl",
        say!("dial.topology.ttl"),
        say!("dial.topology.ttl.effect"),
        (0, 24 * HOUR),
        5 * SECOND,
    ),
    Dial::share("sticky", say!("dial.topology.sticky"), say!("dial.topology.sticky.effect"), 0),
    Dial::number(
        "mover",
        say!("dial.topology.mover"),
        say!("dial.topology.mover.effect"),
        Unit::Count,
        (0, 10_000),
        0,
    ),
    Dial::nanos("after", say!("dial.topology.after"), say!("dial.topology.after.effect"), (0, HOUR), 0),
    defences::TOPOLOGY_DIAL,
    defences::TIMEOUT,
];

/// The current settings of the `topology` fault, converted from its dial values.
#[derive(Clone, Copy, Debug, Default)]
struct Dials {
    antennas: usize,
    handover: Duration,
    refresh: Duration,
    every: Duration,
    movers: Ratio,
    ttl: Duration,
    sticky: Ratio,
    mover: Option<NodeId>,
    after: Duration,
    /// How long a sender waits for an acknowledgement, or `None` without service discovery.
    timeout: Option<Duration>,
}

impl Dials {
    fn of(values: &[i64]) -> Self {
        let [antennas, handover, refresh, every, movers, ttl, sticky, mover, after, defence, timeout] =
            each(values);
        Self {
            antennas: usize::try_from(antennas).unwrap_or(1),
            handover: nanos(handover),
            refresh: nanos(refresh),
            every: nanos(every),
            movers: share(movers),
            ttl: nanos(ttl),
            sticky: share(sticky),
            mover: node(mover),
            after: nanos(after),
            timeout: (defence != 0).then_some(nanos(timeout)),
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Topology {
    dials: Dials,
    /// The links and distances from before the fault was enabled.
    before: Arc<Map>,
    sky: Sky,
    roaming: Roaming,
    /// When each node last changed its address, or `None` if it still has its original one.
    moved: Vec<Option<TrueTime>>,
    /// Time of the last explicit address lookup, keyed by the requesting node and the target node.
    looked_up: BTreeMap<(NodeId, NodeId), TrueTime>,
    /// When the last lookup by service discovery is answered, with the same keys as `looked_up`.
    answered: BTreeMap<(NodeId, NodeId), TrueTime>,
}

/// Identifies the timer that fires when a satellite rises or sets, or a ground station finishes switching
/// satellites.
const SKY: u32 = 0;
/// Identifies the periodic timer that updates the delays of satellite links as their lengths change.
const REFRESH: u32 = 1;
/// The first of the timer tokens for nodes that move. Timer `NODE + id` fires when node `id` starts or
/// finishes a move.
const NODE: u32 = 2;

impl Fault for Topology {
    fn stage(&self) -> Stage {
        Stage::Harm
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        self.dials = Dials::of(values);
        acts.sleep();
        self.measure(world, acts);
        self.look_up_at_the_sky(world, acts, self.dials.handover);
        self.roaming.plan(&self.dials, world, acts);
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.before = Arc::new(world.topology.clone());
        self.moved = vec![None; world.topology.places.len()];
        self.sky = Sky::of(world.topology);
        self.measure(world, acts);
        self.sky.darken(world, acts);
        // Satellites that are already visible need no handover.
        self.look_up_at_the_sky(world, acts, Duration::ZERO);
        self.roaming = Roaming::of(world.topology);
        self.roaming.plan(&self.dials, world, acts);
    }

    fn remembers(&self, now: TrueTime) -> Vec<i64> {
        // These times matter because a lookup from before a move yields a stale address.
        let moved = self.moved.iter().map(|moved| moved.map_or(-1, |at| now.since(at).0 as i64));
        let looked_up = self.looked_up.iter();
        let looked_up = looked_up
            .flat_map(|((who, whose), at)| [i64::from(who.0), i64::from(whose.0), now.since(*at).0 as i64]);
        let mut state: Vec<i64> = moved.chain(looked_up).collect();
        for ((who, whose), at) in &self.answered {
            state.extend([i64::from(who.0), i64::from(whose.0), (at.0 as i64).wrapping_sub(now.0 as i64)]);
        }
        state
    }

    fn defences(&self) -> Defences {
        let resend_after = self.dials.timeout;
        Defences { resend_after, is_ordered: resend_after.is_some(), ..Defences::default() }
    }

    fn gauges(&self, world: &World<'_>) -> Vec<Gauge> {
        self.sky.gauges(world)
    }

    fn hop(&mut self, hop: &Hop<'_>, effects: &mut Effects) {
        if let Some(timeout) = self.dials.timeout
            && hop.hop == 0
        {
            self.discover(hop, timeout, effects);
        }
        if hop.link.to == hop.to && self.is_stale(hop) {
            effects.lose(fates::STALE_ADDRESS);
        }
    }

    fn looks_up(&mut self, who: NodeId, whose: NodeId, now: TrueTime) {
        self.looked_up.insert((who, whose), now);
    }

    fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        match token {
            SKY => self.look_up_at_the_sky(world, acts, self.dials.handover),
            REFRESH => self.measure(world, acts),
            node => {
                let node = NodeId((node - NODE) as u16);
                if self.roaming.stir(node, &self.dials, &self.before, world, acts) {
                    self.moved[node.index()] = Some(world.now);
                }
            }
        }
    }

    fn end(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        for link in &world.topology.links {
            match self.before.link_between(link.from, link.to).map(LinkId::index) {
                Some(id) if self.before.contact[id] => acts.connect(self.before.links[id]),
                Some(_) | None => acts.disconnect(link.from, link.to),
            }
        }
    }
}

impl Topology {
    /// Looks up the receiver's address before a message is resent, and makes a packet that leaves its sender
    /// wait for any lookup in progress. A sender cannot tell why a message was lost, so any loss causes a
    /// lookup.
    fn discover(&mut self, hop: &Hop<'_>, timeout: Duration, effects: &mut Effects) {
        let pair = (hop.from, hop.to);
        // An answer from after the failed attempt needs no second lookup.
        let is_recent = self.answered.get(&pair).is_some_and(|&answered| hop.at < answered + timeout);
        if hop.is_resend && !is_recent {
            effects.note(fates::LOOKUP_STARTED, 0, FateUnit::None);
            if self.is_stale(hop) {
                effects.note(fates::NEW_ADDRESS, 0, FateUnit::None);
            }
            self.looked_up.insert(pair, hop.at);
            self.answered.insert(pair, hop.at + defences::round_trip(timeout));
        }
        if let Some(answered) = self.answered.get(&pair) {
            effects.postpone(fates::LOOKUP, answered.since(hop.at));
        }
    }

    /// Returns whether a packet's receiver has moved since its sender last looked up the address.
    fn is_stale(&self, hop: &Hop<'_>) -> bool {
        let moved = self.moved.get(hop.to.index()).copied().flatten();
        moved.is_some_and(|moved| self.looked_up(hop, moved) < moved)
    }

    fn look_up_at_the_sky(&mut self, world: &World<'_>, acts: &mut WorldActs, handover: Duration) {
        let Self { sky, moved, dials, .. } = self;
        sky.turn(dials.antennas, handover, world, acts, |station| moved[station.index()] = Some(world.now));
        if let Some(next) = sky.next_change(world.now) {
            acts.wake_at(next, SKY);
        }
    }

    /// Updates the delays of connected satellite links, and schedules the next update. Must be called before
    /// disconnecting links, or it would reconnect them.
    fn measure(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        if self.sky.has_orbits() {
            sky::measure(world, acts);
            acts.wake_at(world.now + self.dials.refresh, REFRESH);
        }
    }

    /// Returns when a packet's sender last looked up the receiver's address, either explicitly or because the
    /// cached address expired. `moved` is when the receiver last changed its address.
    fn looked_up(&self, hop: &Hop<'_>, moved: TrueTime) -> TrueTime {
        let by_itself = self.looked_up.get(&(hop.from, hop.to)).copied().unwrap_or_default();
        by_itself.max(self.record_since(hop, moved))
    }

    /// Returns when a packet's sender last refreshed the receiver's address because the cached copy expired.
    /// Returns time zero if it never has.
    fn record_since(&self, hop: &Hop<'_>, moved: TrueTime) -> TrueTime {
        if self.dials.ttl == Duration::ZERO {
            return hop.at;
        }
        if hop.draw_pair("sticky").happens(self.dials.sticky) {
            return TrueTime::ZERO;
        }
        if self.dials.mover == Some(hop.to) {
            let renewed = moved + self.dials.ttl;
            return if hop.at < renewed { TrueTime::ZERO } else { renewed };
        }
        let ttl = self.dials.ttl.0;
        let phase = hop.draw_pair("looked up").below(ttl);
        match hop.at.0.checked_sub(phase) {
            None => TrueTime::ZERO,
            Some(since) => TrueTime(hop.at.0 - since % ttl),
        }
    }
}
