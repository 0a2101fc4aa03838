//! A single node (program, disk and timers) without network, trace or time, for exhaustive search.
//!
//! It wraps the same [`Node`] that a run uses, and handles inputs in the same way. Its state includes the
//! names of its timers but not their deadlines, so it does not determine which expires first.

use std::sync::Arc;

use super::codec::Codec;
use super::context::{Command, Outbox, TimerId};
use super::engine::Setup;
use super::network::{BarrierScope, Network};
use super::node::{Node, NodeStatus, TurnInput};
use super::program::{Incoming, Order, Program, WrongProgram};
use super::script::ScriptStep;
use super::tape::Act;
use crate::base::{Chance, Duration, NodeId, Sort, TrueTime};

/// A single node without network, trace or time. An exhaustive search gives it one input at a time to explore
/// a program's states.
#[derive(Clone)]
pub struct IsolatedNode {
    id: NodeId,
    node: Node,
    chance: Chance,
}

/// A message sent by an `IsolatedNode`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sent {
    /// The sending node.
    pub from: NodeId,
    /// The receiving node.
    pub to: NodeId,
    /// The payload's serialisation format.
    pub codec: Codec,
    /// The serialised message.
    pub payload: Box<[u8]>,
}

/// The result of giving one input to an `IsolatedNode`.
pub struct Turn {
    /// The node's state after handling the input.
    pub node: IsolatedNode,
    /// The messages that the node sent, in order.
    pub sent: Vec<Sent>,
    /// Whether the program read a clock. Readings are meaningless here, because no time passes.
    pub has_read_clock: bool,
    /// Whether the program drew random numbers, not counting nonces. If so, this result is only one of
    /// several possible outcomes.
    pub has_drawn: bool,
}

impl Turn {
    /// Creates the result of a step that sends no messages and ends in the state `node`.
    pub fn still(node: IsolatedNode) -> Self {
        Self { node, sent: Vec::new(), has_read_clock: false, has_drawn: false }
    }
}

impl IsolatedNode {
    /// Creates node `id` of `setup`, without starting its program.
    ///
    /// # Panics
    /// Panics if there is no such node.
    pub fn new(setup: &Setup, id: NodeId) -> Self {
        let node = setup.node(id);
        Self { id, node, chance: Chance::new(setup.seed, "program") }
    }

    /// Runs the program's start handler, and returns the result.
    pub fn start(&self) -> Turn {
        self.take(&TurnInput::Start)
    }

    /// Delivers a message, and returns the result. A crashed node ignores the message.
    pub fn message(&self, message: &Sent) -> Turn {
        self.take(&TurnInput::Message(message.from, &Incoming::new(&message.payload, message.codec)))
    }

    /// Returns whether `message` is obsolete, so that receiving it now or later would change and send
    /// nothing. See [`Program::is_past`].
    pub fn is_past(&self, message: &Sent) -> bool {
        let incoming = Incoming::new(&message.payload, message.codec);
        self.node.program.as_ref().is_some_and(|program| program.is_past(&incoming))
    }

    /// Returns the running timers, sorted by ID.
    pub fn timers(&self) -> impl ExactSizeIterator<Item = &TimerId> {
        self.node.timers.iter().map(|timer| &timer.id)
    }

    /// Returns the index in [`Self::timers`] of the timer with the shortest duration, which is the earliest
    /// because no time passes here.
    pub fn earliest_timer(&self) -> Option<usize> {
        self.node.earliest_timer()
    }

    /// Returns the timers set while handling the last input, with their durations, in the order set.
    pub fn new_timers(&self) -> Vec<(&TimerId, Duration)> {
        let mut timers: Vec<_> = self.node.timers.iter().filter(|timer| timer.seq > 0).collect();
        timers.order_by_key(|timer| timer.seq);
        timers.into_iter().map(|timer| (&timer.id, timer.length)).collect()
    }

    /// Fires the timer with the given index in [`Self::timers`], and returns the result.
    pub fn timer(&self, index: usize) -> Turn {
        let mut node = self.clone();
        let timer = node.node.timers.remove(index);
        node.take(&TurnInput::Timer(&timer.id))
    }

    /// Delivers a command from outside the network, and returns the result.
    pub fn order(&self, order: &Order) -> Turn {
        self.take(&TurnInput::Order(order))
    }

    /// Returns the node after a crash, which loses its program state and timers but keeps its disk.
    #[must_use]
    pub fn crash(&self) -> Self {
        let mut crashed = self.clone();
        crashed.node.program = None;
        crashed.node.status = NodeStatus::Down;
        crashed.node.timers.clear();
        crashed.node.crash_after = None;
        crashed
    }

    /// Returns a copy of the node that will crash while handling its next input. `commands` is how many of
    /// the handler's commands, such as sends, take effect first.
    #[must_use]
    pub fn crash_after(&self, commands: u16) -> Self {
        let mut doomed = self.clone();
        doomed.node.crash_after = self.is_up().then_some(commands);
        doomed
    }

    /// Restarts a crashed node with a fresh program, and returns the result.
    pub fn restart(&self, setup: &Setup) -> Turn {
        let mut restarted = self.clone();
        restarted.node.program = Some((setup.spawn)(self.id));
        restarted.node.status = NodeStatus::Up;
        restarted.start()
    }

    /// Returns the node's ID.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the program's state as JSON for display, or `None` while the node is down.
    pub fn memory(&self) -> Option<serde_json::Value> {
        self.node.program.as_ref().map(|program| program.show())
    }

    /// Returns whether the node is running.
    pub fn is_up(&self) -> bool {
        self.node.status == NodeStatus::Up
    }

    /// Returns the node's program, or `None` if the node is down.
    ///
    /// # Errors
    /// Fails if the program is not a `P`. An invariant that ignored such a node would always hold.
    pub fn program<P: Program + 'static>(&self) -> Result<Option<&P>, WrongProgram> {
        let Some(program) = &self.node.program else { return Ok(None) };
        program.as_any().downcast_ref().map(Some).ok_or(WrongProgram(self.id))
    }

    /// Serialises the node's state, including its program, disk and timer IDs, so that states can be
    /// compared. Times are excluded.
    pub fn state(&self) -> Vec<u8> {
        let node = &self.node;
        let memory = node.program.as_ref().map(|program| program.memory());
        let timers: Vec<&TimerId> = self.timers().collect();
        let mut bytes = Vec::new();
        Codec::Compact.encode(&(memory, &node.disk, timers, node.crash_after, node.calls), &mut bytes);
        bytes
    }

    fn take(&self, given: &TurnInput<'_>) -> Turn {
        let (mut next, mut outbox, mut sent) = (self.clone(), Outbox::default(), Vec::new());
        // Random numbers must depend only on the state and the input, and not on the path to that state.
        next.node.draws = 0;
        next.node.run_handler(self.id, given, TrueTime::ZERO, self.chance, &mut outbox);
        let has_drawn = std::mem::take(&mut next.node.draws) > outbox.nonces;
        let crash_after = next.node.crash_after.take();
        let count = crash_after.map_or(outbox.commands.len(), |after| outbox.commands_before_crash(after));
        // There is no queue here, so `seq` numbers the commands of this turn.
        next.node.timers.iter_mut().for_each(|timer| timer.seq = 0);
        for (seq, command) in (1..).zip(&outbox.commands[..count]) {
            match command {
                Command::Send { to, start, end, .. } => {
                    let payload = outbox.bytes[*start as usize..*end as usize].into();
                    sent.push(Sent { from: self.id, to: *to, codec: next.node.codec, payload });
                }
                Command::SetTimer { timer, after } => {
                    next.node.set_timer(timer, *after, TrueTime::ZERO, None, |_| seq);
                }
                Command::CancelTimer(timer) => next.node.cancel_timer(timer),
                Command::Persist { label, start, end } => {
                    next.node.persist(&label.word, &outbox.bytes[*start as usize..*end as usize]);
                }
                // These commands affect only the trace.
                Command::Local(..) | Command::Decide(..) | Command::Log { .. } | Command::Remark(_) => {}
                // Addresses never become stale here, and only agents, which are not scene nodes, can spoof.
                Command::LookUp(_) | Command::Cue { .. } | Command::Pose { .. } | Command::Publish(_) => {}
            }
        }
        next.node.timers.sort_unstable_by(|one, other| one.id.cmp(&other.id));
        if crash_after.is_some() {
            next = next.crash();
        }
        Turn { node: next, sent, has_read_clock: outbox.has_read_clock.get(), has_drawn }
    }
}

impl Setup {
    /// Returns the script's steps, sorted by time.
    pub fn script_in_order(&self) -> Vec<ScriptStep> {
        let mut steps: Vec<_> = self.script.steps.iter().collect();
        steps.order_by_key(|(at, _)| *at);
        steps.into_iter().map(|(_, step)| step.clone()).collect()
    }

    /// Returns which nodes can reach each other after the cuts, partitions and repairs in `steps`, as a
    /// matrix indexed by `from * nodes + to`.
    pub fn reach(&self, steps: &[ScriptStep]) -> Vec<bool> {
        let mut network = Network::new(Arc::new(self.topology.clone()));
        for step in steps {
            let ScriptStep::Act(act) = step else { continue };
            match act {
                Act::Cut { from, to, one_way } => network.raise(BarrierScope::Link(*from, *to), *one_way),
                Act::Partition { group, one_way } => {
                    network.raise(BarrierScope::Group(group.clone()), *one_way);
                }
                Act::Heal { from, to } => {
                    network.barriers.retain(|it| it.what != BarrierScope::Link(*from, *to));
                }
                Act::Join { group } => {
                    network.barriers.retain(|it| it.what != BarrierScope::Group(group.clone()));
                }
                _ => {}
            }
        }
        let pairs = NodeId::first(self.nodes.len())
            .flat_map(|from| NodeId::first(self.nodes.len()).map(move |to| (from, to)));
        pairs.map(|(from, to)| network.reaches(from, to)).collect()
    }
}
