//! A node on its own: its program, disk and timers, without network, trace or time. It is what a search steps.
//!
//! It is a [`Node`] like those of a run, and takes its inputs in the same way. Timers have names and no instants, so that it
//! does not tell which of several runs out first.

use std::sync::Arc;

use super::codec::Codec;
use super::context::{Command, Outbox, TimerId};
use super::engine::Setup;
use super::network::{Network, Wall};
use super::node::{Given, Node, NodeStatus};
use super::program::{Incoming, Order, Program};
use super::script::ScriptStep;
use super::tape::Act;
use crate::base::{Chance, Duration, NodeId, Sort, TrueTime};

/// A node on its own.
#[derive(Clone)]
pub struct IsolatedNode {
    id: NodeId,
    node: Node,
    chance: Chance,
}

/// A message that a node on its own has sent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sent {
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// How it is written down.
    pub codec: Codec,
    /// What it says.
    pub payload: Box<[u8]>,
}

/// What a node on its own did with an input.
pub struct Turn {
    /// The node afterwards.
    pub node: IsolatedNode,
    /// What it sent, in this order.
    pub sent: Vec<Sent>,
    /// Whether it looked at a clock, which shows nothing here.
    pub has_read_clock: bool,
    /// Whether it asked for chance that can decide something, of which it got one of many answers.
    pub has_drawn: bool,
}

impl Turn {
    /// The node is like this now, and has sent nothing.
    pub fn still(node: IsolatedNode) -> Self {
        Self { node, sent: Vec::new(), has_read_clock: false, has_drawn: false }
    }
}

impl IsolatedNode {
    /// A node of a run before it starts.
    ///
    /// # Panics
    /// When there is no such node.
    pub fn new(setup: &Setup, id: NodeId) -> Self {
        let node = Node::new(&setup.nodes[id.index()], (setup.spawn)(id));
        Self { id, node, chance: Chance::new(setup.seed, "program") }
    }

    /// It starts.
    pub fn start(&self) -> Turn {
        self.take(&Given::Start)
    }

    /// A message reaches it. One that is down takes nothing.
    pub fn message(&self, message: &Sent) -> Turn {
        self.take(&Given::Message(message.from, &Incoming::new(&message.payload, message.codec)))
    }

    /// Whether receiving a message now or later changes nothing and sends nothing: see [`Program::is_past`].
    pub fn is_past(&self, message: &Sent) -> bool {
        let incoming = Incoming::new(&message.payload, message.codec);
        self.node.program.as_ref().is_some_and(|program| program.is_past(&incoming))
    }

    /// The timers that are set, by name.
    pub fn timers(&self) -> impl ExactSizeIterator<Item = &TimerId> {
        self.node.timers.iter().map(|timer| &timer.id)
    }

    /// The place among [`Self::timers`] of the one that was set for the shortest time, since no time passes here.
    pub fn earliest_timer(&self) -> Option<usize> {
        self.node.earliest_timer()
    }

    /// Those of its timers that the last input has set, in that order, each with its length.
    #[doc(hidden)]
    pub fn new_timers(&self) -> Vec<(&TimerId, Duration)> {
        let mut timers: Vec<_> = self.node.timers.iter().filter(|timer| timer.seq > 0).collect();
        timers.order_by_key(|timer| timer.seq);
        timers.into_iter().map(|timer| (&timer.id, timer.length)).collect()
    }

    /// The timer at this place among [`Self::timers`] runs out.
    pub fn timer(&self, place: usize) -> Turn {
        let mut node = self.clone();
        let timer = node.node.timers.remove(place);
        node.take(&Given::Timer(&timer.id))
    }

    /// Someone asks something of it from outside.
    pub fn order(&self, order: &Order) -> Turn {
        self.take(&Given::Order(order))
    }

    /// It crashes: its program is gone, and its disk stays.
    #[must_use]
    pub fn crash(&self) -> Self {
        let mut crashed = self.clone();
        crashed.node.program = None;
        crashed.node.status = NodeStatus::Down;
        crashed.node.timers.clear();
        crashed.node.crash_after = None;
        crashed
    }

    /// It will crash in its next turn, after this many of the commands that it gives.
    #[must_use]
    pub fn crash_after(&self, commands: u16) -> Self {
        let mut doomed = self.clone();
        doomed.node.crash_after = Some(commands).filter(|_| self.is_up());
        doomed
    }

    /// It starts again with a new program, if it is down.
    pub fn restart(&self, setup: &Setup) -> Turn {
        let mut restarted = self.clone();
        restarted.node.program = Some((setup.spawn)(self.id));
        restarted.node.status = NodeStatus::Up;
        restarted.start()
    }

    /// Which node of the run it is.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The program's memory as a person reads it; `None` while the node is down.
    pub fn memory(&self) -> Option<serde_json::Value> {
        self.node.program.as_ref().map(|program| program.show())
    }

    /// Whether it runs.
    pub fn is_up(&self) -> bool {
        self.node.status == NodeStatus::Up
    }

    /// The program that runs on it, if it is of this type.
    pub fn program<P: Program + 'static>(&self) -> Option<&P> {
        self.node.program.as_ref()?.as_any().downcast_ref()
    }

    /// All that tells it from itself in another state, as bytes: memory, disk, timers. Times don't count.
    pub fn state(&self) -> Vec<u8> {
        let node = &self.node;
        let memory = node.program.as_ref().map(|program| program.memory());
        let timers: Vec<&TimerId> = self.timers().collect();
        let mut bytes = Vec::new();
        Codec::Compact.encode(&(memory, &node.disk, timers, node.crash_after, node.calls), &mut bytes);
        bytes
    }

    fn take(&self, given: &Given<'_>) -> Turn {
        let (mut next, mut outbox, mut sent) = (self.clone(), Outbox::default(), Vec::new());
        // What it is told by chance depends on its state and its input, not on how it got there.
        next.node.draws = 0;
        next.node.take(self.id, given, TrueTime::ZERO, self.chance, &mut outbox);
        let has_drawn = std::mem::take(&mut next.node.draws) > outbox.nonces;
        let crash_after = next.node.crash_after.take();
        let count = crash_after.map_or(outbox.commands.len(), |after| outbox.up_to(after));
        // There is no queue here, so `seq` numbers the commands of this turn.
        next.node.timers.iter_mut().for_each(|timer| timer.seq = 0);
        for (seq, command) in (1..).zip(&outbox.commands[..count]) {
            match command {
                Command::Send { to, start, end, .. } => {
                    let payload = outbox.bytes[*start as usize..*end as usize].into();
                    sent.push(Sent { from: self.id, to: *to, codec: next.node.codec, payload });
                }
                Command::SetTimer { timer, after } => {
                    next.node.set_timer(timer, *after, TrueTime::ZERO, |_| seq);
                }
                Command::CancelTimer(timer) => next.node.cancel_timer(timer),
                Command::Persist { label, start, end } => {
                    next.node.persist(&label.word, &outbox.bytes[*start as usize..*end as usize]);
                }
                // What only the trace would show.
                Command::Local(..) | Command::Decide(..) | Command::Log { .. } | Command::Remark(_) => {}
                // Addresses never grow old here, and agents are not of the scene.
                Command::LookUp(_) | Command::Pose { .. } => {}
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
    /// The steps of the script in the order of their times.
    pub fn script_in_order(&self) -> Vec<ScriptStep> {
        let mut steps: Vec<_> = self.script.steps.iter().collect();
        steps.order_by_key(|(at, _)| *at);
        steps.into_iter().map(|(_, step)| step.clone()).collect()
    }

    /// Whether a message gets from each node to each other, row by row, when these steps of a script have cut and healed what
    /// they do.
    pub fn reach(&self, steps: &[ScriptStep]) -> Vec<bool> {
        let mut network = Network::new(Arc::new(self.topology.clone()));
        for step in steps {
            let ScriptStep::Act(act) = step else { continue };
            match act {
                Act::Cut { from, to, one_way } => network.raise(Wall::Link(*from, *to), *one_way),
                Act::Partition { group, one_way } => network.raise(Wall::Group(group.clone()), *one_way),
                Act::Heal { from, to } => network.barriers.retain(|it| it.what != Wall::Link(*from, *to)),
                Act::Join { group } => network.barriers.retain(|it| it.what != Wall::Group(group.clone())),
                _ => {}
            }
        }
        let pairs = NodeId::first(self.nodes.len())
            .flat_map(|from| NodeId::first(self.nodes.len()).map(move |to| (from, to)));
        pairs.map(|(from, to)| network.reaches(from, to)).collect()
    }
}
