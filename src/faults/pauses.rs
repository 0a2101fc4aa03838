//! Pauses processes at random times, without their noticing.
//!
//! # What it does
//! A fraction of the nodes (`nodes`) are paused repeatedly. You can set the mean time between pauses
//! (`every`), their mean duration (`length`), and whether the durations are fixed, exponential or
//! heavy-tailed (`shape`).
//!
//! During a pause, the node's clocks keep running, and incoming messages and expired timers pile up. When the
//! node resumes, it immediately handles them one after another, as if no time had passed.
//!
//! Real processes are paused by garbage collection, swapping, the migration of a virtual machine, or a closed
//! laptop lid.
//!
//! # The assumption it breaks
//! *The process is not paused.* Almost no time passes between two lines of a program, so a condition checked
//! in one line still holds in the next.
//!
//! # What to look for
//! A node checks that its *lease* (a lock with an expiry time) is valid, is paused, and then writes long
//! after the lease has expired. Meanwhile the other nodes have declared it dead and chosen a successor, so
//! two nodes believe that they are in charge.
//!
//! Checking again does not solve this, because the pause can come just after the check. The receiver of the
//! write can solve it: each lease gets a higher number, called a *fencing token*, and the receiver rejects
//! requests with an outdated one.
//!
//! # Sources
//! *Leases*, in the proceedings of SOSP (1989). Fencing tokens: M. Kleppmann, *How to do distributed locking*
//! (2016).

use lightcone_engine::base::{Duration, NodeId, Ratio};
use lightcone_engine::sim::{Act, Dial, Fault, FaultEntry, FaultKind, NodeStatus, Stage, World, WorldActs};
use lightcone_words::say;

use crate::dials::{each, nanos, share};
use crate::durations::Distribution;

/// The catalogue entry for the `pauses` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: "pauses",
    assumption: say!("fault.pauses"),
    kind: FaultKind::Hazard,
    effect: say!("fault.pauses.effect"),
    doc: lightcone_engine::module_doc!("pauses.rs"),
    dials: &DIALS,
    make: |values| Box::new(Pauses { dials: Dials::of(values), nodes: Vec::new() }),
};

const MILLISECOND: i64 = 1_000_000;
const HOUR: i64 = 3_600_000 * MILLISECOND;

const DIALS: [Dial; 4] = [
    Dial::nanos(
        "every",
        say!("dial.pauses.every"),
        say!("dial.pauses.every.effect"),
        (MILLISECOND, HOUR),
        2_000 * MILLISECOND,
    ),
    Dial::nanos(
        "length",
        say!("dial.pauses.length"),
        say!("dial.pauses.length.effect"),
        (MILLISECOND, HOUR),
        200 * MILLISECOND,
    ),
    Dial::choice(
        "shape",
        say!("dial.pauses.shape"),
        say!("dial.pauses.shape.effect"),
        Distribution::CHOICES,
        "exponential",
    ),
    Dial::share("nodes", say!("dial.pauses.nodes"), say!("dial.pauses.nodes.effect"), 1_000_000),
];

/// The current settings of the `pauses` fault, converted from its dial values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Dials {
    every: Duration,
    length: Duration,
    spread: Distribution,
    nodes: Ratio,
}

impl Dials {
    fn of(values: &[i64]) -> Self {
        let [every, length, shape, nodes] = each(values);
        Self {
            every: nanos(every),
            length: nanos(length),
            spread: Distribution::chosen(shape),
            nodes: share(nodes),
        }
    }
}

#[derive(Clone, Debug)]
struct Pauses {
    dials: Dials,
    nodes: Vec<Paused>,
}

/// The pause state of one node.
#[derive(Clone, Copy, Debug, Default)]
struct Paused {
    /// Number of running and paused intervals sampled so far. It selects the random stream for the next
    /// sample.
    stays: u64,
    /// Whether this fault has paused the node and not yet resumed it.
    is_paused: bool,
}

impl Fault for Pauses {
    fn stage(&self) -> Stage {
        Stage::Aside
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        self.dials = Dials::of(values);
        acts.sleep();
        world.nodes().for_each(|node| self.stay(node, world, acts));
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.nodes = world.nodes().map(|_| Paused::default()).collect();
        world.nodes().for_each(|node| self.stay(node, world, acts));
    }

    fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        let node = NodeId(token as u16);
        let paused = &mut self.nodes[node.index()];
        if paused.is_paused {
            acts.act(Act::Resume(node));
            paused.is_paused = false;
        } else if world.status(node) == NodeStatus::Up {
            acts.act(Act::Pause(node));
            paused.is_paused = true;
        }
        self.stay(node, world, acts);
    }

    fn end(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        for node in world.nodes().filter(|node| self.nodes[node.index()].is_paused) {
            acts.act(Act::Resume(node));
        }
    }
}

impl Pauses {
    /// Schedules the node's next pause or resumption. A paused node always resumes, even if it is no longer
    /// selected for pauses.
    fn stay(&mut self, node: NodeId, world: &World<'_>, acts: &mut WorldActs) {
        let Paused { stays, is_paused } = &mut self.nodes[node.index()];
        let mut draw = world.draw("stay", node, *stays);
        *stays += 1;
        let stay = match is_paused {
            true => self.dials.spread.draw(&mut draw, self.dials.length),
            false if !world.draw("chosen", node, 0).happens(self.dials.nodes) => return,
            false => Distribution::Exponential.draw(&mut draw, self.dials.every),
        };
        acts.wake_at(world.now + stay, node.0.into());
    }
}
