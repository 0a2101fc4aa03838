//! Makes clocks disagree, drift, and jump when they are corrected.
//!
//! # What it does
//! Each node's wall clock starts ahead or behind by a random amount (at most `offset`). It also runs slightly
//! fast or slow (by at most `drift`).
//!
//! At regular intervals (`sync`), a time service measures each clock's error and corrects it. The measurement
//! has an error of its own (at most `sync-error`). By default, corrections work as in NTP (`method`). A large
//! error is corrected in one *step*, which can move the clock backwards. A small error is corrected by
//! *slewing*: the clock runs a little faster or slower for a while.
//!
//! # The assumption it breaks
//! *Clocks are accurate.* A later event always has a later timestamp, even on another node, and the
//! difference between two clock readings is the time that passed.
//!
//! # What to look for
//! A reply can have an earlier timestamp than its request. A node's clock can go backwards between two of its
//! own events. A timeout lasts too long if the clock that measures it is set back.
//!
//! The monotonic clock never jumps, but it still drifts, and its readings cannot be compared between nodes.
//!
//! # Sources
//! D. L. Mills and others, *Network Time Protocol Version 4* (RFC 5905). NTP steps the clock for errors of
//! 128 ms or more, and otherwise slews it by at most 500 parts per million (ppm). An ordinary quartz clock
//! drifts by up to 50 ppm, or about 4 seconds a day.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::clocks::{Oscillator, SLEW_PPM_NTP, STEP_THRESHOLD_NS};
use lightcone_engine::sim::{Dial, DialChoice, Fault, FaultEntry, FaultKind, Stage, Unit, World, WorldActs};
use lightcone_words::say;

use crate::dials::{each, nanos};

/// The catalogue entry for the `clocks` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: "clocks",
    assumption: say!("fault.clocks"),
    kind: FaultKind::Hazard,
    effect: say!("fault.clocks.effect"),
    doc: lightcone_engine::module_doc!("clocks.rs"),
    dials: &DIALS,
    make: |values| Box::new(Clocks { dials: Dials::of(values), found: Vec::new(), syncs: Vec::new() }),
};

const MILLISECOND: i64 = 1_000_000;
const HOUR: i64 = 3_600_000 * MILLISECOND;

const DIALS: [Dial; 5] = [
    Dial::nanos(
        "offset",
        say!("dial.clocks.offset"),
        say!("dial.clocks.offset.effect"),
        (0, HOUR),
        500 * MILLISECOND,
    ),
    Dial::number(
        "drift",
        say!("dial.clocks.drift"),
        say!("dial.clocks.drift.effect"),
        Unit::Ppm,
        (0, 100_000),
        50,
    ),
    Dial::nanos(
        "sync",
        say!("dial.clocks.sync"),
        say!("dial.clocks.sync.effect"),
        (0, 24 * HOUR),
        10_000 * MILLISECOND,
    ),
    Dial::nanos(
        "sync-error",
        say!("dial.clocks.sync-error"),
        say!("dial.clocks.sync-error.effect"),
        (0, HOUR),
        5 * MILLISECOND,
    ),
    Dial::choice(
        "method",
        say!("dial.clocks.method"),
        say!("dial.clocks.method.effect"),
        &[
            DialChoice { id: "ntp", title: say!("dial.clocks.method.ntp") },
            DialChoice { id: "step", title: say!("dial.clocks.method.step") },
            DialChoice { id: "slew", title: say!("dial.clocks.method.slew") },
        ],
        "ntp",
    ),
];

/// How a clock is corrected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Method {
    AsNtp,
    Step,
    Slew,
}

/// The current settings of the `clocks` fault, converted from its dial values.
#[derive(Clone, Copy, Debug)]
struct Dials {
    offset: Duration,
    drift_ppb: u64,
    sync: Duration,
    sync_error: Duration,
    method: Method,
}

impl Dials {
    fn of(values: &[i64]) -> Self {
        let [offset, drift_ppm, sync, sync_error, method] = each(values);
        Self {
            offset: nanos(offset),
            drift_ppb: drift_ppm.unsigned_abs() * 1_000,
            // Enforce a minimum interval, so that corrections cannot swamp the run.
            sync: if sync == 0 { Duration::ZERO } else { nanos(sync).max(Duration::millis(1)) },
            sync_error: nanos(sync_error),
            method: match method {
                1 => Method::Step,
                2 => Method::Slew,
                _ => Method::AsNtp,
            },
        }
    }

    /// Returns a node's initial clock offset in nanoseconds: a random positive or negative fraction of the
    /// `offset` setting.
    fn offset_of(&self, node: NodeId, world: &World<'_>) -> i64 {
        scaled(world.draw("offset", node, 0).bits(), self.offset.0)
    }

    /// Returns a node's clock drift in parts per billion. Positive values mean a fast clock.
    fn drift_of(&self, node: NodeId, world: &World<'_>) -> i64 {
        scaled(world.draw("drift", node, 0).bits(), self.drift_ppb)
    }
}

#[derive(Clone, Debug)]
struct Clocks {
    dials: Dials,
    /// Each node's oscillator and time-source offset from before the fault was enabled.
    found: Vec<(Oscillator, i64)>,
    /// Number of corrections applied to each node's clock.
    syncs: Vec<u64>,
}

impl Fault for Clocks {
    fn stage(&self) -> Stage {
        Stage::Aside
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        let before = std::mem::replace(&mut self.dials, Dials::of(values));
        for (node, (found, _)) in world.nodes().zip(&self.found) {
            step(acts, node, self.dials.offset_of(node, world) - before.offset_of(node, world));
            if self.dials.drift_ppb != before.drift_ppb {
                acts.drift_clock(node, found.drift_ppb() + self.dials.drift_of(node, world));
            }
        }
        if self.dials.sync != before.sync {
            acts.sleep();
            self.start_syncing(world, acts);
        }
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.found = world.nodes().map(|node| (*world.clock(node), world.time_source(node))).collect();
        self.syncs = vec![0; self.found.len()];
        for (node, (found, _)) in world.nodes().zip(&self.found) {
            step(acts, node, self.dials.offset_of(node, world));
            acts.drift_clock(node, found.drift_ppb() + self.dials.drift_of(node, world));
        }
        self.start_syncing(world, acts);
    }

    fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        let node = NodeId(token as u16);
        acts.wake_at(world.now + self.dials.sync, token);
        // Only a running node has its clock corrected.
        if world.status(node) == lightcone_engine::sim::NodeStatus::Up {
            self.correct(node, world, acts);
        }
    }

    fn end(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        for (node, (found, source)) in world.nodes().zip(&self.found) {
            acts.slew_clock(node, 0, SLEW_PPM_NTP);
            acts.drift_clock(node, found.drift_ppb());
            // The node's time source may have changed since the fault was enabled.
            let right = found.wall(world.now).0 - source + world.time_source(node);
            step(acts, node, right - world.clock(node).wall(world.now).0);
        }
    }
}

impl Clocks {
    /// Schedules each node's first clock correction at a random time within the first interval.
    fn start_syncing(&self, world: &World<'_>, acts: &mut WorldActs) {
        if self.dials.sync == Duration::ZERO {
            return;
        }
        for node in world.nodes() {
            let first = world.draw("first sync", node, 0).between(1, self.dials.sync.0);
            acts.wake_at(world.now + Duration(first), node.0.into());
        }
    }

    fn correct(&mut self, node: NodeId, world: &World<'_>, acts: &mut WorldActs) {
        let nth = self.syncs[node.index()];
        self.syncs[node.index()] += 1;
        let error = scaled(world.draw("sync", node, nth).bits(), self.dials.sync_error.0);
        let by = error + world.time_source(node) - world.clock(node).ahead_ns(world.now);
        let is_step = match self.dials.method {
            Method::AsNtp => by.unsigned_abs() >= STEP_THRESHOLD_NS,
            Method::Step => true,
            Method::Slew => false,
        };
        if is_step { step(acts, node, by) } else { acts.slew_clock(node, by, SLEW_PPM_NTP) }
    }
}

/// Makes a node's clock jump by `by` nanoseconds, unless that is zero.
fn step(acts: &mut WorldActs, node: NodeId, by: i64) {
    if by != 0 {
        acts.step_clock(node, by);
    }
}

/// Maps uniform random bits to the range `-max..=max`. For the same bits, the result is proportional to
/// `max`.
fn scaled(bits: u64, max: u64) -> i64 {
    let size = ((u128::from(bits >> 1) * (u128::from(max) + 1)) >> 63) as i64;
    if bits & 1 == 0 { size } else { -size }
}
