//! A fault's view of the simulated system, and the actions that it can request.
//!
//! Must not depend on which faults exist.

use super::super::Codec;
use super::super::network::Network;
use super::super::node::{Node, NodeSpec, NodeStatus};
use super::super::packet::FateUnit;
use super::super::program::Order;
use super::super::tape::{Act, MessageRef};
use super::super::topology::{Link, Topology};
use super::super::word::Word;
use crate::base::{Cause, Chance, Draw, Duration, LinkId, NodeId, TrueTime};
use crate::clocks::Oscillator;

/// A fault's read-only view of the nodes and the network.
#[derive(Clone, Copy)]
pub struct World<'a> {
    /// The current simulated time.
    pub now: TrueTime,
    /// The current node positions, links and orbits.
    pub topology: &'a Topology,
    pub(crate) nodes: &'a [Node],
    pub(crate) network: &'a Network,
    pub(crate) specs: &'a [NodeSpec],
    pub(crate) chance: Chance,
}

impl<'a> World<'a> {
    /// Returns the IDs of all nodes of the scene.
    pub fn nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<> {
        NodeId::first(self.nodes.len())
    }

    /// Returns a node's name.
    pub fn name(&self, node: NodeId) -> &'a str {
        self.specs.get(node.index()).map_or("?", |spec| spec.name.as_str())
    }

    /// Returns whether `node` is running, paused or crashed.
    pub fn status(&self, node: NodeId) -> NodeStatus {
        self.nodes[node.index()].status
    }

    /// Returns a node's initial configuration, including its role and codec.
    pub fn spec(&self, node: NodeId) -> &'a NodeSpec {
        &self.specs[node.index()]
    }

    /// Returns the number of inputs queued at a node, including the one being processed.
    pub fn waiting(&self, node: NodeId) -> usize {
        self.nodes[node.index()].inbox.len()
    }

    /// Returns whether a fault still holds `packet`. The user may have delivered or dropped it in the
    /// meantime.
    pub fn is_held(&self, packet: MessageRef) -> bool {
        self.network.packets().any(|other| other.held.is_some() && other.is_named(packet))
    }

    /// Returns the current state of a node's clock.
    pub fn clock(&self, node: NodeId) -> &'a Oscillator {
        &self.nodes[node.index()].clock
    }

    /// Returns how far a node's time source is ahead of true time, in nanoseconds.
    pub fn time_source(&self, node: NodeId) -> i64 {
        self.nodes[node.index()].time_source_offset
    }

    /// Returns the random stream for the `nth` occurrence of `effect` on a node.
    pub fn draw(&self, effect: &'static str, node: NodeId, nth: u64) -> Draw {
        self.chance.draw(effect, Cause { from: node, to: node, nth, copy: 0, hop: 0 })
    }

    /// Returns the random stream for the `nth` occurrence of `effect` on the link from `from` to `to`.
    pub fn draw_link(&self, effect: &'static str, from: NodeId, to: NodeId, nth: u64) -> Draw {
        self.chance.draw(effect, Cause { from, to, nth, copy: 0, hop: 0 })
    }
}

/// The details to record, and any delay to add, when a held packet is released.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Release {
    /// The name under which the trace records how long the packet was held.
    pub effect: &'static str,
    /// An optional extra delay for the hop, as `(effect name, duration)`.
    pub delay: Option<(&'static str, Duration)>,
    /// An optional measurement to record, as `(effect name, amount, unit)`.
    pub note: Option<(&'static str, u64, FateUnit)>,
}

/// A fault's current measurement of a link or node, such as a queue's length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gauge {
    /// The measured link, or `None` if a node is measured.
    pub link: Option<LinkId>,
    /// The measured node, or the node at which the measured link starts.
    pub node: NodeId,
    /// The name of the measured quantity. The fault uses the same name when it records that effect in the
    /// trace.
    pub effect: &'static str,
    /// The measured amount.
    pub size: u64,
    /// The unit of `size`.
    pub unit: FateUnit,
}

/// A buffer of actions that a fault requests, which the engine executes once the fault returns.
#[derive(Clone, Debug, Default)]
pub struct WorldActs {
    pub(crate) acts: Vec<WorldAct>,
}

#[derive(Clone, Debug)]
pub(crate) enum WorldAct {
    Act(Act),
    Connect(Link),
    Disconnect(NodeId, NodeId),
    Step(NodeId, i64),
    Slew(NodeId, i64, u32),
    Drift(NodeId, i64),
    Codec(NodeId, Codec, Option<Codec>),
    Wake(TrueTime, u32),
    Sleep,
    Spare(NodeId),
    Install(NodeId, u16),
    Source(NodeId, i64),
    Ask(Order),
    Release(MessageRef, Release),
    Lose(MessageRef, &'static str),
}

impl WorldActs {
    /// Applies an intervention that is also available to the user: crash, restart, pause, resume, cut, heal,
    /// partition or join.
    pub fn act(&mut self, act: Act) {
        self.acts.push(WorldAct::Act(act));
    }

    /// Releases a packet that this fault is holding back, and records its waiting time under the name
    /// `effect`. Does nothing if the user has delivered or dropped the packet in the meantime.
    pub fn release(&mut self, packet: MessageRef, effect: &'static str) {
        self.release_with(packet, Release { effect, delay: None, note: None });
    }

    /// Releases a packet that this fault holds, with an optional extra delay and note.
    pub fn release_with(&mut self, packet: MessageRef, release: Release) {
        self.acts.push(WorldAct::Release(packet, release));
    }

    /// Drops a packet that this fault holds.
    pub fn lose(&mut self, packet: MessageRef, effect: &'static str) {
        self.acts.push(WorldAct::Lose(packet, effect));
    }

    /// Brings a directed link up, or changes its delay. Routes are then recomputed.
    pub fn connect(&mut self, link: Link) {
        self.acts.push(WorldAct::Connect(link));
    }

    /// Takes a directed link down. Routes are then recomputed.
    pub fn disconnect(&mut self, from: NodeId, to: NodeId) {
        self.acts.push(WorldAct::Disconnect(from, to));
    }

    /// Steps a node's wall clock by `by` nanoseconds. This records an event, except before the run begins,
    /// when it sets the clock's initial error.
    pub fn step_clock(&mut self, node: NodeId, by: i64) {
        self.acts.push(WorldAct::Step(node, by));
    }

    /// Gradually adjusts a node's wall clock by `by` nanoseconds in total, at a rate of at most `ppm` parts
    /// per million.
    pub fn slew_clock(&mut self, node: NodeId, by: i64, ppm: u32) {
        self.acts.push(WorldAct::Slew(node, by, ppm));
    }

    /// Sets the drift of a node's oscillator in parts per billion. Positive means fast.
    pub fn drift_clock(&mut self, node: NodeId, ppb: i64) {
        self.acts.push(WorldAct::Drift(node, ppb));
    }

    /// Sets a node's serialisation formats. The node encodes outgoing messages with `writes`. It decodes
    /// every incoming message with `reads`, even one that was encoded differently. If `reads` is `None`, it
    /// uses the format in which each message was encoded.
    pub fn set_codec(&mut self, node: NodeId, writes: Codec, reads: Option<Codec>) {
        self.acts.push(WorldAct::Codec(node, writes, reads));
    }

    /// Synchronises a node to a time source that is `ahead` nanoseconds ahead of true time. The node's clock
    /// jumps accordingly. From then on, the clock counts as correct when it matches that source.
    pub fn follow_time(&mut self, node: NodeId, ahead: i64) {
        self.acts.push(WorldAct::Source(node, ahead));
    }

    /// Sends a command to the extra node (agent) that this fault has added: see
    /// [`Program::order`](crate::sim::Program::order).
    pub fn ask(&mut self, what: impl Into<Word>, number: u64) {
        self.acts.push(WorldAct::Ask(Order { what: what.into(), number }));
    }

    /// Installs a software version on a node, which [`crate::sim::Context::version`] returns from the next
    /// turn on. All nodes start with version 1.
    pub fn install(&mut self, node: NodeId, version: u16) {
        self.acts.push(WorldAct::Install(node, version));
    }

    /// Schedules a call to [`Fault::wake`](super::Fault::wake) at the time `at`, which must not be in the
    /// past.
    pub fn wake_at(&mut self, at: TrueTime, token: u32) {
        self.acts.push(WorldAct::Wake(at, token));
    }

    /// Cancels all calls to `Fault::wake` that this fault has scheduled so far.
    pub fn sleep(&mut self) {
        self.acts.push(WorldAct::Sleep);
    }

    /// Cancels a node's pending [`Act::CrashAfter`].
    pub fn spare(&mut self, node: NodeId) {
        self.acts.push(WorldAct::Spare(node));
    }
}
