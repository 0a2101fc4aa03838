//! A [`System`] that explores only two-node conversations. It skips most interleavings, and so searches much
//! deeper than [`Orders`].
//!
//! A *move* starts with one input to one node: its earliest timer, a command, a restart or a delayed message.
//! That node and one partner then exchange messages until none is left, or until the conversation is cut off
//! after any message. All other messages are lost, except that one may be delayed until a later move. Only
//! the states between moves are stored.
//!
//! The search is independent of the protocol. Because it skips interleavings, finding no violation proves
//! nothing.

use std::sync::Arc;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, MessageRef, Order, Tape};
use lightcone_words::{say, translated};

use super::{Input, Orders, Tables, digest, in_flight};
use crate::explore::search::System;
use crate::scenes::extras::conversations::{Bounds, Invariants};

/// The maximum number of nodes that this search supports.
const MAX_NODES: usize = 7;

/// The maximum number of messages delivered in one exchange between two nodes.
const MAX_DELIVERIES: u8 = 12;

/// The value of `State::delayed` when no message is being delayed.
const NONE: u32 = u32::MAX;

/// A reduced state space in which each move is an exchange between two nodes. Messages sent at start-up are
/// dropped.
pub(crate) struct Conversations {
    orders: Orders,
    bounds: Bounds,
    start: State,
}

/// The search state between two moves. Node states and messages are indices into the tables of [`Orders`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct State {
    nodes: [u32; MAX_NODES],
    delayed: u32,
    /// The numbers of commands, restarts and delayed messages used so far.
    used: [u8; 3],
}

const ORDERS: usize = 0;
const RESTARTS: usize = 1;
const DELAYS: usize = 2;

/// One transition of the search: `node` receives `input`, then exchanges messages with `partner`, which leads
/// to the state `end`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Move {
    node: NodeId,
    input: Input,
    partner: NodeId,
    deliveries: u8,
    end: State,
}

impl Conversations {
    /// Creates the state space of two-node exchanges within `bounds`.
    ///
    /// # Panics
    /// Panics if the scene has more than seven nodes.
    pub(crate) fn new(mut orders: Orders, bounds: Bounds) -> Self {
        let order = |nth: u8| Order { what: bounds.order.into(), number: nth.into() };
        orders.extra_commands = (1..=bounds.orders).map(order).collect();
        let moment = orders.start();
        let (_, first, _) = orders.parts(&moment);
        let mut nodes = [0; MAX_NODES];
        nodes[..first.len()].copy_from_slice(first);
        Self { orders, bounds, start: State { nodes, delayed: NONE, used: [0; 3] } }
    }

    fn node_count(&self) -> usize {
        self.orders.setup.nodes.len()
    }

    /// Returns the ID of a claim that `state` violates, if any.
    pub(crate) fn broken(&self, state: &State, invariants: Invariants) -> Option<&'static str> {
        let tables = self.orders.tables.borrow();
        invariants(&state.nodes.map(|node| &*tables.nodes[node as usize])[..self.node_count()])
    }

    /// Returns whether the search can skip `node` by symmetry. If the protocol is symmetric and no message is
    /// delayed, nodes that are still in their initial states are interchangeable, so only the lowest-numbered
    /// of them is tried. The node `except` does not count as a substitute.
    fn is_redundant(&self, state: &State, node: usize, except: usize) -> bool {
        let is_unused = |node: usize| state.nodes[node] == self.start.nodes[node];
        self.bounds.is_symmetric
            && state.delayed == NONE
            && is_unused(node)
            && (0..node).any(|other| other != except && is_unused(other))
    }

    /// Applies `input` to a node in `state`, and returns the index of the transition's cached result.
    fn turn(&self, tables: &mut Tables, state: &mut State, node: NodeId, input: Input) -> usize {
        let place = &mut state.nodes[node.index()];
        if input == Input::Restart {
            let crashed = tables.turn(*place, Input::Crash, &self.orders) as usize;
            *place = tables.turn_results[crashed].0;
        }
        let end = tables.turn(*place, input, &self.orders) as usize;
        *place = tables.turn_results[end].0;
        end
    }

    /// Appends to `moves` every two-node message exchange that can follow from giving `input` to `node`. The
    /// caller must already have counted the input in `state.used`.
    fn converse(
        &self,
        tables: &mut Tables,
        mut state: State,
        node: NodeId,
        input: Input,
        moves: &mut Vec<Move>,
    ) {
        let first = self.turn(tables, &mut state, node, input);
        let mut add = |tables: &Tables, partner, deliveries, end: State, turn: usize| {
            moves.push(Move { node, input, partner, deliveries, end });
            if end.delayed == NONE && end.used[DELAYS] < self.bounds.delays {
                for &delayed in &tables.turn_results[turn].1 {
                    let mut end = State { delayed, ..end };
                    end.used[DELAYS] += 1;
                    moves.push(Move { node, input, partner, deliveries, end });
                }
            }
        };
        add(tables, node, 0, state, first);
        let mut queue = Vec::new();
        for partner in NodeId::first(self.node_count()) {
            if partner == node || self.is_redundant(&state, partner.index(), node.index()) {
                continue;
            }
            let (mut end, mut turn) = (state, first);
            queue.clear();
            for deliveries in 1..=MAX_DELIVERIES {
                queue.extend(tables.between(turn, node, partner));
                let Some(&message) = queue.get(usize::from(deliveries) - 1) else { break };
                let to = tables.messages[message as usize].to;
                turn = self.turn(tables, &mut end, to, Input::Message(message));
                add(tables, partner, deliveries, end, turn);
            }
        }
    }

    /// Replays `moves` on a fresh engine, and returns the recorded interventions and the number of turns.
    ///
    /// # Errors
    /// Fails if the run diverges from the search because a program depends on time.
    pub(crate) fn replay(&self, mut engine: Engine, moves: &[Move]) -> Result<(Tape, usize), String> {
        let tables = &mut *self.orders.tables.borrow_mut();
        let (mut state, mut turns) = (self.start, 0);
        let mut delayed: Option<MessageRef> = None;
        for step in moves {
            let (mut node, mut input, mut queue) = (step.node, step.input, Vec::new());
            for deliveries in 0..=usize::from(step.deliveries) {
                turns += 1;
                let refused = |why: String| say!("refused.step", step = turns, why);
                let name = match deliveries.checked_sub(1) {
                    None => delayed.take_if(|_| matches!(input, Input::Message(_))),
                    Some(index) => {
                        let (message, name): (u32, MessageRef) = queue[index];
                        (node, input) = (name.to, Input::Message(message));
                        Some(name)
                    }
                };
                self.play(&mut engine, node, input, name).map_err(refused)?;
                let turn = self.turn(tables, &mut state, node, input);
                if engine.memory(node) != tables.nodes[state.nodes[node.index()] as usize].memory() {
                    return Err(say!("refused.step-differs", step = turns, name = engine.trace().name(node)));
                }

                // Identify the new messages that will be delivered later, and drop the others immediately.
                let mut kept: Vec<MessageRef> = queue.iter().map(|(_, name)| *name).chain(delayed).collect();
                let mut find = |message: u32| {
                    let name = in_flight(&engine, &tables.messages[message as usize], &kept);
                    kept.extend(name);
                    name.ok_or_else(|| refused(translated!("refused.not-under-way").to_owned()))
                };
                let room = usize::from(step.deliveries) - queue.len();
                for message in tables.between(turn, step.node, step.partner).take(room) {
                    queue.push((message, find(message)?));
                }
                if deliveries == usize::from(step.deliveries) && delayed.is_none() && step.end.delayed != NONE
                {
                    delayed = Some(find(step.end.delayed)?);
                }
                for packet in engine.in_flight().iter().filter(|packet| !kept.contains(&packet.name)) {
                    engine.act(&Act::Drop(packet.name)).map_err(refused)?;
                }
            }
        }
        Ok((engine.tape().clone(), turns))
    }

    /// Replays one search input on the real `engine`. Delivers `message` if it is `Some`, and otherwise
    /// applies `input` to `node`.
    fn play(
        &self,
        engine: &mut Engine,
        node: NodeId,
        input: Input,
        message: Option<MessageRef>,
    ) -> Result<(), String> {
        let act = match (input, message) {
            (_, Some(message)) => Act::Choose(message),
            (Input::ByHand(place), _) => {
                let Order { what, number } = &self.orders.extra_commands[usize::from(place)];
                Act::Order { node, what: what.to_string(), number: *number }
            }
            (Input::Restart, _) => {
                return engine.act(&Act::Crash(node)).and_then(|()| engine.act(&Act::Restart(node)));
            }
            _ => Act::ChooseTimer(node),
        };
        engine.act(&act)?;
        engine.step().map(drop).map_err(|ended| ended.to_string())
    }
}

impl System for Conversations {
    type State = State;
    type Choice = Move;

    fn start(&self) -> State {
        self.start
    }

    fn choices(&self, state: &State, moves: &mut Vec<Move>) {
        let tables = &mut *self.orders.tables.borrow_mut();
        let using = |budget: usize| {
            let mut next = *state;
            next.used[budget] += 1;
            next
        };
        for id in
            NodeId::first(self.node_count()).filter(|id| !self.is_redundant(state, id.index(), id.index()))
        {
            let node = Arc::clone(&tables.nodes[state.nodes[id.index()] as usize]);
            if let Some(place) = node.earliest_timer().filter(|_| (self.bounds.may_time_out)(&node)) {
                self.converse(tables, *state, id, Input::Timer(place as u16), moves);
            }
            if state.used[ORDERS] < self.bounds.orders && (self.bounds.takes_order)(&node) {
                self.converse(tables, using(ORDERS), id, Input::ByHand(state.used[ORDERS]), moves);
            }
            if state.used[RESTARTS] < self.bounds.restarts {
                self.converse(tables, using(RESTARTS), id, Input::Restart, moves);
            }
        }
        if state.delayed != NONE {
            let to = tables.messages[state.delayed as usize].to;
            self.converse(
                tables,
                State { delayed: NONE, ..*state },
                to,
                Input::Message(state.delayed),
                moves,
            );
        }
    }

    fn next(&self, _: &State, step: &Move) -> State {
        step.end
    }

    fn digest(&self, state: &State) -> u64 {
        let [orders, restarts, delays] = state.used;
        let rest = [state.delayed, u32::from_le_bytes([orders, restarts, delays, 0])];
        digest(digest(0, &rest), &state.nodes[..self.node_count()])
    }
}

impl Tables {
    /// Returns the messages that the cached transition `turn` sent to either `one` or `other`.
    fn between(&self, turn: usize, one: NodeId, other: NodeId) -> impl Iterator<Item = u32> {
        let sent = self.turn_results[turn].1.iter().copied();
        sent.filter(move |&message| [one, other].contains(&self.messages[message as usize].to))
    }
}
