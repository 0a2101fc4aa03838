//! Where a run is: all that what happens next depends on, as plain data that can be kept and restored.
//!
//! Must not know how one state leads to the next.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::super::fault::Fault;
use super::super::monitor::Halt;
use super::super::network::Network;
use super::super::node::{Input, Node};
use super::super::packet::Packet;
use super::super::queue::Queue;
use super::super::tape::Act;
use super::super::trace::Place;
use super::agents::Guest;
use super::fault_filter::Only;
use super::plans::Plan;
use super::{Ended, FaultSetting, Setup};
use crate::base::{Chance, Duration, EventId, MessageId, NodeId, TrueTime};

/// A place in a run, to which it can go back.
pub(crate) struct Snapshot {
    pub(super) state: State,
    pub(super) network: Network,
    pub(super) place: Place,
}

impl Snapshot {
    /// How many actions of the tape had been carried out.
    pub(crate) fn actions(&self) -> usize {
        self.state.actions
    }
}

/// All that what happens next depends on, except for the network.
#[derive(Clone)]
pub(crate) struct State {
    pub(crate) nodes: Vec<Node>,
    pub(crate) queue: Queue<Pending>,
    pub(crate) faults: Vec<FaultState>,
    pub(crate) now: TrueTime,
    /// When the run ends: with the scene, or earlier if its monitor finishes it.
    pub(crate) horizon: TrueTime,
    /// What was picked by hand to be the next to happen.
    pub(crate) front: Option<Front>,
    /// Orders and forced timeouts, which reach their nodes before anything else happens, in this order.
    pub(crate) forced: Vec<(NodeId, Input)>,
    /// How many turns there were at the present instant.
    pub(crate) turns_at_once: u32,
    /// The faults that packets pass, in that order.
    pub(crate) order: Vec<u16>,
    /// The faults that make processors take longer.
    pub(crate) slow: Vec<u16>,
    /// The steps of the script that were taken before their time, by hand.
    pub(crate) script_ahead: Vec<u32>,
    /// How many actions of the tape have been carried out.
    pub(crate) actions: usize,
    /// Acts that wait for the least stay to pass, and by whom they are.
    pub(crate) later: Vec<(Act, &'static str)>,
    /// The faults that the tape has planned.
    pub(crate) plans: Vec<Plan>,
    /// The sender and receiver of the message that is to be late in the present turn, and by how much.
    pub(crate) straggler: Option<(NodeId, NodeId, Duration)>,
    /// The nodes that faults have brought along, behind those of the scene.
    pub(crate) guests: Vec<Guest>,
    /// What waits to reach an agent, by its number in the queue.
    pub(crate) for_agents: BTreeMap<u64, Input>,
    /// In whose name agents have sent what they sent.
    pub(crate) posing: BTreeMap<MessageId, NodeId>,
    /// The monitor's counter.
    pub(crate) monitored: u64,
    /// Where and why the monitor halted the run.
    pub(crate) halt: Option<(EventId, Arc<Halt>)>,
    /// Why the run is over, if it is.
    pub(crate) ended: Option<Ended>,
}

impl State {
    /// Before anything has happened, in the memory of a queue that is empty.
    pub(crate) fn at_start(setup: &Setup, queue: Queue<Pending>) -> Self {
        let node = |(id, spec)| Node::new(spec, (setup.spawn)(id));
        let fault = |fault: &FaultSetting| FaultState {
            rule: None,
            dials: fault.dials.clone(),
            chance: Chance::new(setup.seed, fault.entry.id),
            times: 0,
            deeds: 0,
            only: None,
        };
        Self {
            nodes: NodeId::first(setup.nodes.len()).zip(&setup.nodes).map(node).collect(),
            queue,
            faults: setup.faults.iter().map(fault).collect(),
            now: TrueTime::ZERO,
            horizon: setup.horizon,
            front: None,
            forced: Vec::new(),
            turns_at_once: 0,
            order: Vec::new(),
            slow: Vec::new(),
            script_ahead: Vec::new(),
            actions: 0,
            later: Vec::new(),
            plans: Vec::new(),
            straggler: None,
            guests: Vec::new(),
            for_agents: BTreeMap::new(),
            posing: BTreeMap::new(),
            monitored: 0,
            halt: None,
            ended: None,
        }
    }
}

/// A fault in a run.
#[derive(Clone)]
pub(crate) struct FaultState {
    /// The rule; `None` while the assumption is held.
    pub(crate) rule: Option<Box<dyn Fault>>,
    pub(crate) dials: Vec<i64>,
    /// What its chance grows from.
    pub(crate) chance: Chance,
    /// How often its wake-ups were called off, as when it is shut out, so that one from before is known to
    /// be stale.
    pub(crate) times: u32,
    /// How many deeds it has wanted to do.
    pub(crate) deeds: u32,
    /// What it may do, if it may not do everything.
    pub(crate) only: Option<Box<Only>>,
}

/// What the queue holds.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Pending {
    /// The packet at this place reaches the next node.
    Packet(u32),
    /// A timer of this node runs out, if its number still fits.
    Timer(NodeId),
    /// A step of the script.
    Script(u32),
    /// A node looks into its inbox.
    Inbox(NodeId),
    /// A fault asked to be woken: which, how often its wake-ups had been called off by then, and its token.
    Fault(u16, u32, u32),
    /// An act that had to wait.
    Later(u32),
    /// A receiver has waited long enough for the missing parts of this copy.
    Incomplete(MessageId, u16),
    /// Something reaches an agent.
    Agent(NodeId),
    /// The planned fault at this place begins or ends.
    Plan(u32),
    /// An empty turn.
    Idle,
}

/// What was picked by hand.
#[derive(Clone, Debug)]
pub(crate) enum Front {
    Packet(Box<Packet>),
    Timer(NodeId),
    Script,
    End,
}
