//! Read-only accessors for inspecting a run.

use std::sync::Arc;

use super::super::Incoming;
use super::super::context::Outbox;
use super::super::network::{Choice, InFlight};
use super::super::node::{NodeStatus, TurnInput};
use super::super::packet::Packet;
use super::super::program::{Order, Program};
use super::super::tape::{MessageRef, Tape};
use super::super::topology::Topology;
use super::super::trace::Trace;
use super::{Ended, Engine, ForcedTurn, Setup};
use crate::base::{Duration, MessageId, NodeId, Sort, TrueTime};
use crate::clocks::Oscillator;

impl Engine {
    /// Returns the run's initial configuration.
    #[doc(hidden)]
    pub fn setup(&self) -> &Arc<Setup> {
        &self.setup
    }

    /// Returns the trace recorded so far.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Returns the tape of recorded interventions, including those not yet applied.
    #[doc(hidden)]
    pub fn tape(&self) -> &Tape {
        &self.tape
    }

    /// Returns the number of recorded interventions that have been applied so far.
    #[doc(hidden)]
    pub fn actions_done(&self) -> usize {
        self.state.actions
    }

    /// Returns the number of turns (engine steps) taken.
    pub fn turns(&self) -> u64 {
        self.trace.turns()
    }

    /// Returns the current simulated time.
    pub fn now(&self) -> TrueTime {
        self.state.now
    }

    /// Returns why the run has ended, if the last attempt to take a turn failed.
    pub fn ended(&self) -> Option<&Ended> {
        self.state.ended.as_ref()
    }

    /// Returns the current positions of the nodes and the links between them.
    pub fn topology(&self) -> &Topology {
        &self.network.topology
    }

    /// Returns whether `node` is running, paused or crashed.
    pub fn status(&self, node: NodeId) -> NodeStatus {
        self.state.nodes[node.index()].status
    }

    /// Returns a node's program state as JSON for display, or `None` while the node is down.
    pub fn memory(&self, node: NodeId) -> Option<serde_json::Value> {
        self.state.nodes[node.index()].program.as_ref().map(|program| program.show())
    }

    /// Returns a node's program, or `None` if the node is down or the program is not a `P`.
    pub fn program<P: Program + 'static>(&self, node: NodeId) -> Option<&P> {
        self.state.nodes[node.index()].program.as_ref()?.as_any().downcast_ref()
    }

    /// Returns the `(key, size in bytes)` of each value on a node's disk.
    pub fn disk(&self, node: NodeId) -> impl Iterator<Item = (&str, usize)> + '_ {
        self.state.nodes[node.index()].disk.iter().map(|(key, bytes)| (key.as_str(), bytes.len()))
    }

    /// Returns a node's software version.
    pub fn version(&self, node: NodeId) -> u16 {
        self.state.nodes[node.index()].version
    }

    /// Returns how far a node's time source is ahead of true time, in nanoseconds.
    #[doc(hidden)]
    pub fn time_source(&self, node: NodeId) -> i64 {
        self.state.nodes[node.index()].time_source_offset
    }

    /// Returns the current state of a node's clock.
    #[doc(hidden)]
    pub fn clock(&self, node: NodeId) -> &Oscillator {
        &self.state.nodes[node.index()].clock
    }

    /// Returns the name of the timer that [`Act::Timeout`](super::super::Act::Timeout) would fire on `node`.
    #[doc(hidden)]
    pub fn earliest_timer(&self, node: NodeId) -> Option<&str> {
        let node = &self.state.nodes[node.index()];
        Some(node.timers[node.earliest_timer()?].id.name.as_str())
    }

    /// Returns whether the program of `node` would do anything if it were given `order` now.
    #[doc(hidden)]
    pub fn would_obey(&self, node: NodeId, order: &Order) -> bool {
        let (mut copy, mut outbox) = (self.state.nodes[node.index()].clone(), Outbox::default());
        copy.run_handler(node, &TurnInput::Order(order), self.state.now, self.chance, &mut outbox);
        !outbox.commands.is_empty()
    }

    /// Returns how often a struck safeguard would have applied. While this is 0, striking has changed nothing.
    #[doc(hidden)]
    pub fn overruled(&self) -> u32 {
        self.state.nodes.iter().map(|node| node.overruled).sum()
    }

    /// Returns a node's running timers as `(name, number, remaining true time)`.
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = (&str, u32, Duration)> + '_ {
        let timers = self.state.nodes[node.index()].timers.iter();
        timers.map(|timer| (timer.id.name.as_str(), timer.id.nth, timer.at.since(self.state.now)))
    }

    /// Returns the number of inputs queued at a node because it is paused or busy.
    #[doc(hidden)]
    pub fn waiting(&self, node: NodeId) -> usize {
        self.state.nodes[node.index()].inbox.len()
    }

    /// Returns the number of messages that a node's transport holds back until earlier ones have arrived.
    #[doc(hidden)]
    pub fn held_back(&self, node: NodeId) -> usize {
        self.state.transport.iter().flat_map(|it| &it.waiting).filter(|it| it.delivery.to == node).count()
    }

    /// Returns the number of message fragments awaiting reassembly at a node.
    #[doc(hidden)]
    pub fn gathering(&self, node: NodeId) -> usize {
        let piles = self.network.reassembly.iter();
        let own = piles.filter(|((message, _), _)| self.trace.receiver(*message) == node);
        own.map(|(_, pile)| pile.parts.len()).sum()
    }

    /// Decodes a message's payload, as sent or as received, into JSON for display. Tries the sender's program
    /// and then the receiver's.
    #[doc(hidden)]
    pub fn explain(&self, message: MessageId, payload: &[u8]) -> Option<serde_json::Value> {
        let codec = self.trace.codec(message);
        [self.trace.sender(message), self.trace.receiver(message)].into_iter().find_map(|node| {
            let program = self.state.nodes[node.index()].program.as_ref()?;
            program.explain(&Incoming::new(payload, codec))
        })
    }

    /// Returns `(is_disabled, parameter values)` for the fault `id`, or `None` if there is no such fault. A
    /// disabled fault means that its assumption holds.
    pub fn fault(&self, id: &str) -> Option<(bool, &[i64])> {
        let slot = self.slot(id)?;
        let fault = &self.state.faults[slot];
        Some((fault.rule.is_none(), &fault.dials))
    }

    pub(super) fn slot(&self, id: &str) -> Option<usize> {
        self.setup.faults.iter().position(|fault| fault.entry.id == id)
    }

    /// Returns the packets in flight, sorted by message ID and copy number.
    #[doc(hidden)]
    pub fn in_flight(&self) -> Vec<InFlight> {
        let now = self.state.now;
        let show = |packet: &Packet| InFlight {
            message: packet.message,
            name: MessageRef { from: packet.from, to: packet.to, nth: packet.nth, copy: packet.copy },
            link: packet.link,
            progress: packet.progress(now),
            remaining: packet.remaining(now),
            held_by: packet.held.as_ref().map(|held| self.setup.faults[usize::from(held.slot)].entry.id),
            is_last_hop: packet.next == packet.to,
        };
        let mut all: Vec<InFlight> = self.network.packets().map(show).collect();
        if let Some(ForcedTurn::Packet(packet)) = &self.state.front {
            all.push(show(packet));
        }
        all.order_by_key(|packet| (packet.message, packet.name.copy));
        all
    }

    /// Returns the extra delay that would make the message `name` arrive after the other messages to its
    /// receiver. Only messages on their last hop are considered.
    ///
    /// Returns `None` if the message would already arrive last, or is not on its last hop.
    pub fn until_passed(&self, name: MessageRef) -> Option<Duration> {
        let (mut own, mut last) = (None, Duration::ZERO);
        for packet in self.in_flight().into_iter().filter(|it| it.is_last_hop && it.name.to == name.to) {
            match packet.name == name {
                true => own = Some(packet.remaining),
                false => last = last.max(packet.remaining),
            }
        }
        own.filter(|own| *own <= last).map(|own| Duration(last.0 - own.0) + Duration::millis(1))
    }

    /// Returns whether the receiver considers a message in flight obsolete, so that its arrival would change
    /// nothing. See [`Program::is_past`].
    pub fn is_past(&self, name: MessageRef) -> bool {
        let Some(packet) = self.in_flight().into_iter().find(|packet| packet.name == name) else {
            return true;
        };
        let incoming = Incoming::new(self.trace.payload(packet.message), self.trace.codec(packet.message));
        let node = self.state.nodes.get(name.to.index()).and_then(|node| node.program.as_ref());
        node.is_none_or(|program| program.is_past(&incoming))
    }

    /// Returns what an adversarial scheduler can choose to happen next: any message in flight, or any running
    /// node's earliest timer.
    #[doc(hidden)]
    pub fn choices(&self) -> Vec<Choice> {
        let messages = self.in_flight().into_iter().map(|packet| Choice::Message(packet.name));
        let has_timer = |node: &NodeId| {
            let node = &self.state.nodes[node.index()];
            node.status == NodeStatus::Up && !node.timers.is_empty()
        };
        let timers = NodeId::first(self.state.nodes.len()).filter(has_timer).map(Choice::Timer);
        messages.chain(timers).collect()
    }

    /// Returns the time of the next pending item, or `None` if nothing is pending.
    pub fn next_at(&self) -> Option<TrueTime> {
        match self.state.front.is_some() || !self.state.forced.is_empty() {
            true => Some(self.state.now),
            false => self.state.queue.next_at(),
        }
    }
}
