//! A simulated node: its program, disk, clock, timers and queued inputs.
//!
//! Must not depend on the network.

use std::collections::{BTreeMap, VecDeque};

use serde::Serialize;

use super::Codec;
use super::agent::{Interception, Overheard};
use super::context::{Context, LocalClock, Outbox, TimerId};
use super::packet::AlteredFrame;
use super::program::{Incoming, Order, Program};
use super::tape::planned::PlannedFault;
use super::word::Word;
use crate::base::{Chance, Duration, MessageId, MonotonicReading, NodeId, SpanId, TrueTime};
use crate::clocks::{ClockSpec, Oscillator};

/// The kind of a node, which determines how it is drawn and described.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// A satellite.
    Satellite,
    /// A ground station.
    Station,
    /// A server or a replica.
    Server,
    /// A client or a person.
    Client,
    /// An attacker added by a fault.
    Attacker,
}

/// The initial configuration of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeSpec {
    /// The node's name, such as `S23`, which is unique within the scene.
    pub name: String,
    /// The kind of node, such as a server or a client.
    pub role: Role,
    /// The initial parameters of the node's clock.
    pub clock: ClockSpec,
    /// The format in which the node serialises messages.
    pub codec: Codec,
    /// The node's processing time per input.
    pub cost: Duration,
}

impl NodeSpec {
    /// Creates a node with a perfect clock, the compact codec and zero processing time.
    pub fn new(name: impl Into<String>, role: Role) -> Self {
        Self {
            name: name.into(),
            role,
            clock: ClockSpec::default(),
            codec: Codec::Compact,
            cost: Duration::ZERO,
        }
    }
}

/// Whether a node is running, paused or crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeStatus {
    /// The node is running.
    Up,
    /// The node is paused, without its program being notified.
    Paused,
    /// The node has crashed.
    Down,
}

/// A running timer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Timer {
    pub(crate) id: TimerId,
    /// The timer's deadline on the node's monotonic clock.
    pub(crate) due: MonotonicReading,
    /// The duration for which the timer was set.
    pub(crate) length: Duration,
    /// The deadline in true time, assuming that the clock's rate does not change.
    pub(crate) at: TrueTime,
    /// The sequence number of the timer's current entry in the event queue. Any other entry for this timer is
    /// stale.
    pub(crate) seq: u64,
    /// The tape index of the user's command without which the timer would not run, if any.
    pub(crate) command: Option<u32>,
}

/// An input that has reached a node and awaits processing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    /// A message that arrived at the time `at`. `flipped` holds its payload if that was altered in transit.
    Message { message: MessageId, from: NodeId, copy: u16, at: TrueTime, flipped: Option<Box<AlteredFrame>> },
    /// An expired timer, with its [`Timer::command`].
    Timer(TimerId, Option<u32>),
    /// An external command from the scene's script. Holds the index of the script step.
    Order(u32),
    /// A message between other nodes that this node intercepted. Only a node added by a fault, such as an
    /// attacker, gets these.
    Overheard(Box<Interception>),
    /// An external command from the user, with its tape index, or from a fault to the node that the fault added.
    Asked(Order, Option<u32>),
}

/// The input passed to a node's program in one handler call (turn).
pub(crate) enum TurnInput<'a> {
    /// The node starts or restarts.
    Start,
    /// A message and its sender.
    Message(NodeId, &'a Incoming<'a>),
    /// An expired timer.
    Timer(&'a TimerId),
    /// A command from outside the network.
    Order(&'a Order),
    /// An intercepted message between other nodes.
    Overheard(&'a Overheard<'a>),
}

/// The state of one node during a run.
#[derive(Clone)]
pub(crate) struct Node {
    /// The program; `None` while the node is down.
    pub(crate) program: Option<Box<dyn Program>>,
    /// The node's persistent key-value store.
    pub(crate) disk: BTreeMap<Word, Vec<u8>>,
    pub(crate) clock: Oscillator,
    /// The codec for outgoing messages.
    pub(crate) codec: Codec,
    /// The codec for incoming messages, or `None` to use each message's own codec.
    pub(crate) reads: Option<Codec>,
    pub(crate) status: NodeStatus,
    /// The timers that are set, in the order in which they were set.
    pub(crate) timers: Vec<Timer>,
    /// The inputs that are waiting because the node is paused or busy.
    pub(crate) inbox: VecDeque<Input>,
    /// Whether the event queue already has an entry to process this node's inbox.
    pub(crate) is_waking: bool,
    /// Whether the processing time of the first input in the inbox has already been accounted for. This is
    /// `false` for an input that arrived while the node was paused.
    pub(crate) is_first_served: bool,
    /// The processing time per input.
    pub(crate) cost: Duration,
    /// The time until which the processor is busy sending messages.
    pub(crate) busy_until: TrueTime,
    /// If set, the node crashes during its next handler call, after this many commands (such as sends) have
    /// taken effect.
    pub(crate) crash_after: Option<u16>,
    /// The number of random streams that the node's program has requested.
    pub(crate) draws: u64,
    /// The number of client operations that the node's program has started.
    pub(crate) calls: u32,
    /// How far the node's time source is ahead of true time, in nanoseconds.
    pub(crate) time_source_offset: i64,
    /// The node's software version.
    pub(crate) version: u16,
    /// The node's current pause or outage, if any, as the ID of its interval in the trace and its start time.
    pub(crate) span: Option<(SpanId, TrueTime)>,
    /// The run's scheduled Byzantine behaviours. The engine only stores them, and it is up to the program to
    /// act them out.
    pub(crate) treason: Vec<PlannedFault>,
    /// The IDs of the safeguards that the program leaves out.
    pub(crate) struck: Option<std::sync::Arc<[String]>>,
    /// How often one of them would have applied. No hash covers this.
    pub(crate) overruled: u32,
}

impl Node {
    pub(crate) fn new(spec: &NodeSpec, program: Box<dyn Program>) -> Self {
        Self {
            program: Some(program),
            disk: BTreeMap::new(),
            clock: Oscillator::new(spec.clock),
            codec: spec.codec,
            reads: None,
            status: NodeStatus::Up,
            timers: Vec::new(),
            inbox: VecDeque::new(),
            is_waking: false,
            is_first_served: false,
            cost: spec.cost,
            busy_until: TrueTime::ZERO,
            crash_after: None,
            draws: 0,
            calls: 0,
            time_source_offset: 0,
            version: 1,
            span: None,
            treason: Vec::new(),
            struck: None,
            overruled: 0,
        }
    }

    /// Runs the program's handler for one input, and collects its commands in `outbox` without executing
    /// them.
    #[inline(always)]
    pub(crate) fn run_handler(
        &mut self,
        me: NodeId,
        given: &TurnInput<'_>,
        at: TrueTime,
        chance: Chance,
        outbox: &mut Outbox,
    ) {
        outbox.clear();
        let Some(program) = &mut self.program else { return };
        let mut cx = Context {
            me,
            local: LocalClock { clock: &self.clock, at },
            disk: &self.disk,
            codec: self.codec,
            version: self.version,
            draws: &mut self.draws,
            calls: &mut self.calls,
            chance,
            treason: &self.treason,
            struck: self.struck.as_deref().unwrap_or_default(),
            overruled: &mut self.overruled,
            outbox,
        };
        match given {
            TurnInput::Start => program.start(&mut cx),
            TurnInput::Message(from, incoming) => program.message(*from, incoming, &mut cx),
            TurnInput::Timer(timer) => program.timer((*timer).clone(), &mut cx),
            TurnInput::Order(order) => program.order(order, &mut cx),
            TurnInput::Overheard(overheard) => program.overhear(overheard, &mut cx),
        }
    }

    /// Writes a value to the disk.
    pub(crate) fn persist(&mut self, key: &Word, value: &[u8]) {
        match self.disk.get_mut(&**key) {
            Some(old) => {
                old.clear();
                old.extend_from_slice(value);
            }
            None => drop(self.disk.insert(key.clone(), value.to_vec())),
        }
    }

    /// Sets a timer that expires once `after` has elapsed on the node's clock, replacing any timer with the
    /// same ID. `schedule` must queue the expiry and return the entry's sequence number. `command` is the user's
    /// command that has caused this call, if any.
    pub(crate) fn set_timer(
        &mut self,
        id: &TimerId,
        after: Duration,
        now: TrueTime,
        command: Option<u32>,
        schedule: impl FnOnce(TrueTime) -> u64,
    ) {
        let due = MonotonicReading(self.clock.monotonic(now).0.saturating_add(after.0));
        let at = self.clock.true_after(now, after);
        // A timer that runs anyway, such as an election timeout, is only postponed by the command.
        let command = command.filter(|_| self.timers.iter().all(|it| it.id != *id || it.command.is_some()));
        self.cancel_timer(id);
        self.timers.push(Timer { id: id.clone(), due, length: after, at, seq: schedule(at), command });
    }

    /// Cancels a timer, if it is set.
    pub(crate) fn cancel_timer(&mut self, id: &TimerId) {
        self.timers.retain(|other| other.id != *id);
    }

    /// Returns the index of the timer that expires first. Ties go to the one set first.
    pub(crate) fn earliest_timer(&self) -> Option<usize> {
        let key = |&index: &usize| (self.timers[index].due, self.timers[index].seq);
        (0..self.timers.len()).min_by_key(key)
    }
}
