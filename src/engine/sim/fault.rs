//! The interface through which faults are injected into a run.
//!
//! A fault acts on packets, links and nodes. It sees one hop at a time, and its effects are recorded under
//! its ID in the packet's fate (its hop-by-hop history). It can also hold packets until it releases them, and
//! change the world at times of its choosing. The effects of several faults accumulate, and faults never
//! interact directly. Must not depend on which faults exist.

mod hop;
mod world;

pub use hop::Hop;
pub(crate) use world::WorldAct;
pub use world::{Gauge, Release, World, WorldActs};

use serde::Serialize;

use super::Codec;
use super::defences::Defences;
use super::dial::Dial;
use super::effects::Effects;
use super::node::NodeSpec;
use super::packet::FateUnit;
use super::program::Program;
use super::tape::Act;
use super::topology::Place;
use crate::base::{Duration, NodeId, TrueTime};

/// The category of a fault: one of the eight fallacies of distributed computing, or a failure of the nodes
/// themselves (a hazard).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    /// One of the eight fallacies of distributed computing.
    Fallacy,
    /// A failure of the nodes themselves, rather than of the network.
    Hazard,
}

/// An entry in the catalogue of faults.
#[derive(Debug)]
pub struct FaultEntry {
    /// The fault's name in commands, links and traces, such as `reliable`.
    pub id: &'static str,
    /// The assumption that the fault breaks, as worded on its switch in the UI.
    pub assumption: &'static str,
    /// Whether the fault is one of the eight fallacies of distributed computing or a node failure.
    pub kind: FaultKind,
    /// A one-line description of what the fault does when enabled, such as
    /// `loses, doubles and reorders packets`.
    pub effect: &'static str,
    /// The module comment of the fault's source file: see [`crate::module_doc!`].
    pub doc: &'static str,
    /// The fault's adjustable parameters.
    pub dials: &'static [Dial],
    /// Creates the fault from its dial values, given in the order of `dials`.
    pub make: fn(&[i64]) -> Box<dyn Fault>,
}

/// An extra node that a fault adds to the run, such as an attacker.
pub struct Agent {
    /// The agent node's name, role and hardware.
    pub spec: NodeSpec,
    /// The position at which the fault's extra node (agent) is drawn.
    pub place: Place,
    /// The program that the fault's extra node (agent) runs.
    pub program: Box<dyn Program>,
}

/// The phase of a hop in which a fault processes packets.
///
/// Packets pass through the stages in declaration order, and through the faults of one stage in catalogue
/// order. Capacity comes before loss, because a lost packet still uses bandwidth.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Admission: filters and limits decide whether the packet may leave at all.
    Gate,
    /// Queueing: the packet waits for, and uses, processor time and link capacity.
    Queue,
    /// Propagation: the packet's travel time is determined.
    #[default]
    Way,
    /// Damage in transit: the packet may be attacked, lost or corrupted.
    Harm,
    /// No stage: the fault does not affect packets, and is never called for them.
    Aside,
}

/// A simulated failure mode that acts on packets, links and nodes.
///
/// A fault must take all randomness from the `Hop` or `World` that it is given, so that the same packet
/// always gets the same random numbers. The state in its fields should advance with time, and never with the
/// packets that it sees.
pub trait Fault: FaultObject {
    /// Applies new dial values without undoing past effects. Scheduled wake-ups still fire, unless cancelled
    /// with [`WorldActs::sleep`].
    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs);

    /// Returns the phase of a hop in which this fault acts. The result must never change.
    fn stage(&self) -> Stage {
        Stage::default()
    }

    /// Returns the extra node that this fault adds while it is enabled, if any.
    fn agent(&self) -> Option<Agent> {
        None
    }

    /// Returns what the nodes do to protect their messages while this fault is enabled. The result may depend
    /// only on the dials.
    fn defences(&self) -> Defences {
        Defences::default()
    }

    /// Called when the fault is enabled, at the start of a run or during it.
    fn begin(&mut self, _world: &World<'_>, _acts: &mut WorldActs) {}

    /// Called when a packet starts a hop, so that the fault can apply effects to it.
    fn hop(&mut self, _hop: &Hop<'_>, _effects: &mut Effects) {}

    /// Called when a program looks up the address of another node.
    fn looks_up(&mut self, _who: NodeId, _whose: NodeId, _now: TrueTime) {}

    /// Called when a wake-up scheduled with [`WorldActs::wake_at`] is due.
    fn wake(&mut self, _token: u32, _world: &World<'_>, _acts: &mut WorldActs) {}

    /// Called when the fault is disabled, so that it can undo its lasting effects. Packets that it holds are
    /// released automatically.
    fn end(&mut self, _world: &World<'_>, _acts: &mut WorldActs) {}

    /// Returns a message that explains why the user may not apply an act while this fault is enabled, or
    /// `None` if the act is allowed. Scripts and faults are never restricted.
    fn forbids(&self, _act: &Act, _world: &World<'_>) -> Option<String> {
        None
    }

    /// Returns whether this fault adds processing time on nodes. If not, `service` is never called.
    fn slows_processors(&self) -> bool {
        false
    }

    /// Returns the extra processing time that this fault adds to a piece of work. During that time, the node
    /// handles no input and its outgoing messages wait.
    fn service(&self, _work: &Work) -> Duration {
        Duration::ZERO
    }

    /// Returns what a piece of work costs besides processor time, if anything, for recording in the trace.
    /// The result is `(effect name, amount, unit)`.
    fn bill(&self, _work: &Work, _took: Duration) -> Option<(&'static str, u64, FateUnit)> {
        None
    }

    /// Returns the internal state that affects the fault's future behaviour, encoded as numbers for the state
    /// digest. Excludes dials and wake-ups. Times must be relative to `now`.
    fn remembers(&self, _now: TrueTime) -> Vec<i64> {
        Vec::new()
    }

    /// Returns the fault's current measurements of links and nodes, omitting idle ones.
    fn gauges(&self, _world: &World<'_>) -> Vec<Gauge> {
        Vec::new()
    }
}

/// A unit of work for a node's processor, such as sending a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work {
    /// The node that does the work.
    pub node: NodeId,
    /// The kind of work.
    pub kind: WorkKind,
    /// The payload size in bytes, or 0 if there is no payload.
    pub bytes: usize,
    /// The payload's serialisation format.
    pub codec: Codec,
}

/// The kind of work that a node's processor performs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WorkKind {
    /// Serialising and sending a message.
    Send,
    /// Receiving and deserialising a message.
    Receive,
    /// Handling an expired timer.
    Timer,
    /// Handling a command from outside the network.
    Order,
}

/// Object-safe cloning, implemented automatically for every [`Fault`] that is `Clone`.
pub trait FaultObject: Send + Sync {
    /// Returns a boxed clone of the fault.
    fn boxed(&self) -> Box<dyn Fault>;
}

impl<F: Fault + Clone + Send + Sync + 'static> FaultObject for F {
    fn boxed(&self) -> Box<dyn Fault> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Fault> {
    fn clone(&self) -> Self {
        self.as_ref().boxed()
    }
}
