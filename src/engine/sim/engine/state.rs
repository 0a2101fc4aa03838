//! The mutable state of a run, as plain data that can be saved and restored.
//!
//! Must not depend on how one state leads to the next.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::super::agent::SpoofedRoute;
use super::super::fault::Fault;
use super::super::monitor::Halt;
use super::super::network::Network;
use super::super::network::transport::Transport;
use super::super::node::{Input, Node};
use super::super::packet::Packet;
use super::super::queue::Queue;
use super::super::tape::Act;
use super::super::trace::TracePosition;
use super::agents::AgentNode;
use super::fault_filter::FaultFilter;
use super::plans::Plan;
use super::{Ended, FaultSetting, Setup};
use crate::base::{Chance, Duration, EventId, MessageId, NodeId, TrueTime};

/// A saved state of a run, to which the engine can be restored.
pub(crate) struct Snapshot {
    pub(super) state: State,
    pub(super) network: Network,
    pub(super) place: TracePosition,
}

impl Snapshot {
    /// Returns how many recorded interventions had been applied when the snapshot was taken.
    pub(crate) fn actions(&self) -> usize {
        self.state.actions
    }
}

/// All state that determines the run's future, except for the network.
#[derive(Clone)]
pub(crate) struct State {
    pub(crate) nodes: Vec<Node>,
    pub(crate) queue: Queue<Pending>,
    pub(crate) faults: Vec<FaultState>,
    pub(crate) now: TrueTime,
    /// The time at which the run ends. This is the scene's end time, unless the invariant checker (monitor)
    /// ends the run earlier.
    pub(crate) horizon: TrueTime,
    /// What the user has selected to happen next, if anything.
    pub(crate) front: Option<ForcedTurn>,
    /// External commands and forced timer expiries, each with its target node. They are delivered in list
    /// order, before anything else happens.
    pub(crate) forced: Vec<(NodeId, Input)>,
    /// The tape index of the user's command that has caused the input being handled. `None` between turns.
    pub(crate) command: Option<u32>,
    /// The number of turns taken at the current instant.
    pub(crate) turns_at_once: u32,
    /// The indices of the enabled faults that packets pass through, in processing order.
    pub(crate) order: Vec<u16>,
    /// The indices of the enabled faults that slow down the nodes' processors.
    pub(crate) slow: Vec<u16>,
    /// The indices of the scene's scripted inputs that the user has triggered early, ahead of their place in
    /// the event queue.
    pub(crate) script_ahead: Vec<u32>,
    /// The number of recorded interventions that have been applied so far.
    pub(crate) actions: usize,
    /// Interventions that were postponed until an outage, cut or partition has lasted its minimum duration.
    /// The string says who requested each: `"hand"` (the user), `"script"` or a fault's ID.
    pub(crate) deferred_acts: Vec<(Act, &'static str)>,
    /// The faults that interventions have scheduled in advance, with their progress.
    pub(crate) plans: Vec<Plan>,
    /// The one message of the current broadcast that a `Stragglers` fault delays, if any, as
    /// `(sender, receiver, extra delay)`.
    pub(crate) straggler: Option<(NodeId, NodeId, Duration)>,
    /// The nodes that faults have added. Their IDs follow those of the scene's nodes.
    pub(crate) agents: Vec<AgentNode>,
    /// The pending inputs of agents (nodes added by faults), keyed by their sequence number in the event
    /// queue.
    pub(crate) for_agents: BTreeMap<u64, Input>,
    /// The claimed sender and the origin of each spoofed message.
    pub(crate) spoofed_senders: BTreeMap<MessageId, SpoofedRoute>,
    /// The nodes' transport layer, or `None` if no fault has asked for a defence so far.
    pub(crate) transport: Option<Box<Transport>>,
    /// The number of bytes that the transport layer adds to each frame. Kept here because every hop needs it.
    pub(crate) tag_bytes: usize,
    /// The state of the scene's monitor (invariant checker), which the engine passes from each check to the
    /// next without interpreting it.
    pub(crate) monitored: u64,
    /// Like `monitored`, for a monitor that needs more than a counter.
    pub(crate) monitor_memory: Option<crate::sim::Published>,
    /// The event at which the invariant checker (monitor) halted the run, and the reason. `None` if it has
    /// not.
    pub(crate) halt: Option<(EventId, Arc<Halt>)>,
    /// The reason why the run has ended, or `None` if it has not.
    pub(crate) ended: Option<Ended>,
}

impl State {
    /// Creates the initial state, reusing the allocation of the empty `queue`.
    pub(crate) fn at_start(setup: &Setup, queue: Queue<Pending>) -> Self {
        let fault = |fault: &FaultSetting| FaultState {
            rule: None,
            dials: fault.dials.clone(),
            chance: Chance::new(setup.seed, fault.entry.id),
            generation: 0,
            action_count: 0,
            only: None,
        };
        Self {
            nodes: NodeId::first(setup.nodes.len()).map(|id| setup.node(id)).collect(),
            queue,
            faults: setup.faults.iter().map(fault).collect(),
            now: TrueTime::ZERO,
            horizon: setup.horizon,
            front: None,
            forced: Vec::new(),
            command: None,
            turns_at_once: 0,
            order: Vec::new(),
            slow: Vec::new(),
            script_ahead: Vec::new(),
            actions: 0,
            deferred_acts: Vec::new(),
            plans: Vec::new(),
            straggler: None,
            agents: Vec::new(),
            for_agents: BTreeMap::new(),
            spoofed_senders: BTreeMap::new(),
            transport: None,
            tag_bytes: 0,
            monitored: 0,
            monitor_memory: None,
            halt: None,
            ended: None,
        }
    }
}

/// The state of one fault during a run.
#[derive(Clone)]
pub(crate) struct FaultState {
    /// The fault's implementation, or `None` while the fault is disabled.
    pub(crate) rule: Option<Box<dyn Fault>>,
    pub(crate) dials: Vec<i64>,
    /// The source of the fault's random streams.
    pub(crate) chance: Chance,
    /// A generation counter that identifies stale wake-ups. It is incremented whenever the fault's wake-ups
    /// are cancelled, as when the fault is disabled.
    pub(crate) generation: u32,
    /// The number of actions, such as crashes, that the fault has attempted.
    pub(crate) action_count: u32,
    /// The filter that limits which packets the fault may affect and which actions it may perform, or `None`
    /// if it is unrestricted.
    pub(crate) only: Option<Box<FaultFilter>>,
}

/// An entry in the engine's event queue.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Pending {
    /// The packet with this index reaches the next node on its route.
    Packet(u32),
    /// A timer of this node expires, unless it has since been cancelled or rescheduled.
    Timer(NodeId),
    /// The script step with this index is due.
    Script(u32),
    /// The node processes the next input in its inbox.
    Inbox(NodeId),
    /// A timer that a fault set is due. Holds `(fault index, generation, token)`. The generation detects a
    /// cancelled timer, and the token is passed to `Fault::wake`.
    Fault(u16, u32, u32),
    /// The postponed intervention with this index in `State::deferred_acts` is due.
    Later(u32),
    /// Reassembly of a fragmented packet times out. The fields are the message and its copy number.
    Incomplete(MessageId, u16),
    /// The sender of this message stops waiting for an acknowledgement, unless it has one by then.
    Resend(MessageId),
    /// A message from the first node to the second no longer has to wait for earlier ones.
    InTurn(NodeId, NodeId),
    /// A pending input is due for this node, which a fault added (an agent).
    Agent(NodeId),
    /// The planned fault with this index begins or ends.
    Plan(u32),
    /// A turn in which nothing happens.
    Idle,
}

/// What the user has selected to happen in the next turn.
#[derive(Clone, Debug)]
pub(crate) enum ForcedTurn {
    Packet(Box<Packet>),
    Timer(NodeId),
    Script,
    End,
}
