//! The state space of a sandbox program under the moves of a [`Board`], checked with the program's own
//! assertions.
//!
//! Unlike in [`Orders`], messages can be duplicated, a crash and restart is one move, and links may be FIFO.

mod agenda;
mod ending;
mod overflow;
mod series;
mod shorten;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Sort};
use lightcone_engine::sim::IsolatedNode;

use self::agenda::{Agenda, Item};
use self::ending::Endings;
pub(crate) use self::ending::{Ending, MAX_WAITING, MIN_FOLLOWED};
pub(crate) use self::overflow::Overflow;
use self::overflow::Timeouts;
pub(crate) use self::series::TimeoutSeries;
use super::{Input, Orders, Powers, Tables, digest};
use crate::board::{Board, Budget, FailureEnding, MoveKey, MoveKind};
use crate::scenes::sandbox::isolated::{self, Check};
use crate::scenes::sandbox::{self, Source};

/// The state space of a game in which the player schedules a program's messages, timers and faults move by
/// move.
pub(crate) struct Games {
    orders: Orders,
    pub(crate) source: Arc<Source>,
    budget: Budget,
    at_end: AtEnd,
    overflow: Cell<Option<Overflow>>,
    checked: RefCell<BTreeMap<Check, Failures>>,
    endings: RefCell<Endings>,
}

/// Selects the states in which a program's `at_end` check must hold. `Ends` is the normal mode. The other
/// variants are used to check puzzle goals.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AtEnd {
    /// The `at_end` check must hold at the end of a run.
    Ends,
    /// The `at_end` check must hold whenever no message is in flight, even if timers are pending.
    Rests,
    /// The `at_end` check must hold from a marked state onwards. The program marks that state by failing
    /// [`Check::Marker`] for the first time.
    AfterMarker,
}

/// A cache of whether a check fails, keyed by the indices of all nodes' states.
type Failures = BTreeMap<Box<[u32]>, bool>;

/// A game position in the solver's search: node states, pending messages and timers, and the remaining
/// budget.
#[derive(Clone)]
pub(crate) struct Position {
    /// The table index of each node's state, followed by those of the messages in flight in a canonical
    /// order.
    indices: Vec<u32>,
    /// The pending timers, sorted by node and then by when they were set. Timers set in the same turn are
    /// sorted by duration.
    timers: Vec<Timer>,
    /// The due times of pending messages and timers, or `None` if the search ignores time.
    agenda: Option<Agenda>,
    pub(crate) left: Budget,
    /// Whether the program's `always` check failed between a crash and its restart.
    has_halted: bool,
    /// Whether the run has reached the state from which [`AtEnd::AfterMarker`] requires the `at_end` check to
    /// hold.
    is_marked: bool,
    /// Whether the program stopped on an arithmetic [`Overflow`] so far into the run that it does not count
    /// as a failure.
    pub(crate) has_overflowed: bool,
    /// The number of moves that led to this position. Not part of its digest.
    pub(crate) moves: usize,
    /// A summary of the timers fired on the way to this position. It is not included in the position's hash.
    timeouts: Timeouts,
}

/// A pending timer.
#[derive(Clone, Copy)]
struct Timer {
    node: usize,
    /// The index of the timer's name in [`Tables::timer_names`].
    name: u32,
    length: Duration,
}

/// The rule for which of a node's timers may fire next.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Timing {
    /// A timer may fire if some choice of message delays would make it the node's earliest.
    Any,
    /// Only the timer with the earliest due time may fire. Positions with different due times are distinct.
    Exact,
}

/// A move's kind and target. The target is an index into [`Position::timers`] for a timer, and into
/// [`Position::indices`] for a node or message.
pub(crate) type Choice = (MoveKind, usize);

impl Position {
    /// Returns this position without due times, which makes it faster to search.
    pub(crate) fn untimed(self) -> Self {
        Self { agenda: None, ..self }
    }

    pub(crate) fn has_timer(&self) -> bool {
        !self.timers.is_empty()
    }

    fn times(&self) -> &Agenda {
        self.agenda.as_ref().expect("endings and series start from a position with times")
    }

    /// Returns a hash of everything that determines the further moves from this position. Due times are
    /// included only if `timing` is exact.
    pub(crate) fn digest(&self, timing: Timing) -> u64 {
        let Self { indices, timers, left, .. } = self;
        let flags = u8::from(self.has_halted)
            | (u8::from(self.is_marked) << 1)
            | (u8::from(self.has_overflowed) << 2);
        let [deliveries, rings] = [left.deliveries, left.rings].map(Option::unwrap_or_default);
        let [high, low] = (indices.len() as u16).to_be_bytes();
        let head = [deliveries, rings, left.losses, left.copies, left.restarts, flags, high, low];
        // Hash the header separately, so that it cannot cancel out a difference in the first node's state.
        let untimed =
            timers.iter().fold(digest(digest(u64::from_le_bytes(head), &[0]), indices), |sum, it| {
                digest(sum, &[it.node as u32, it.name, it.length.0 as u32, (it.length.0 >> 32) as u32])
            });
        self.agenda.as_ref().filter(|_| timing == Timing::Exact).map_or(untimed, |it| it.digest(untimed))
    }

    fn may_ring(&self, index: usize, timing: Timing) -> bool {
        let Timer { node, name, length } = self.timers[index];
        match (timing, &self.agenda) {
            (Timing::Exact, Some(agenda)) => agenda.earliest_timer(node) == Some(name),
            _ => self.timers[..index].iter().all(|earlier| earlier.node != node || earlier.length > length),
        }
    }
}

impl Games {
    pub(crate) fn new(board: &Board, at_end: AtEnd) -> Self {
        let run = board.run();
        Self {
            orders: Orders::new(run.setup(), Powers::default()),
            source: sandbox::source(run.dials()),
            budget: board.budget(),
            at_end,
            overflow: Cell::default(),
            checked: RefCell::default(),
            endings: RefCell::default(),
        }
    }

    /// Returns whether the program has an `at_end` check that applies at the ends of runs.
    pub(crate) fn has_at_end(&self) -> bool {
        self.source.has_at_end && self.at_end == AtEnd::Ends
    }

    /// Returns whether any explored state has had a timer.
    pub(crate) fn has_timers(&self) -> bool {
        !self.orders.tables.borrow().timer_names.is_empty()
    }

    /// Returns whether any explored state has had two timers pending on one node.
    pub(crate) fn has_many_timers(&self) -> bool {
        self.orders.tables.borrow().has_many_timers
    }

    /// Returns the number of messages in flight at `position`.
    pub(crate) fn waiting(&self, position: &Position) -> usize {
        position.indices.len() - self.nodes()
    }

    /// Returns whether an assertion or a handler has failed at `position`.
    pub(crate) fn is_broken(&self, position: &Position) -> bool {
        let is_end = match self.at_end {
            AtEnd::Ends => self.waiting(position) == 0 && !position.has_timer(),
            AtEnd::Rests => self.waiting(position) == 0,
            AtEnd::AfterMarker => position.is_marked,
        };
        !position.has_overflowed
            && (position.has_halted
                || self.fails(position, Check::Always)
                || is_end && self.fails(position, Check::AtEnd))
    }

    /// Returns how a replay must end to reproduce the failure at `position`. Either the last move fails by
    /// itself, or the `at_end` check must be called explicitly.
    pub(crate) fn close(&self, position: &Position) -> FailureEnding {
        let halts = self.at_end == AtEnd::Ends || position.has_halted || self.fails(position, Check::Always);
        if halts { FailureEnding::Halt } else { FailureEnding::Check }
    }

    /// Returns the key that identifies a move by its effect. It matches the one from [`Board::key`].
    pub(crate) fn key(&self, position: &Position, (kind, index): Choice) -> MoveKey {
        let tables = self.orders.tables.borrow();
        let of_node =
            |node: usize, timer| MoveKey { kind, node: Some(NodeId(node as u16)), message: None, timer };
        match kind {
            MoveKind::Ring => {
                let Timer { node, name, .. } = position.timers[index];
                of_node(node, Some(String::from(&*tables.timer_names[name as usize].name)))
            }
            MoveKind::Restart | MoveKind::Script => of_node(index, None),
            MoveKind::Deliver | MoveKind::Lose | MoveKind::Copy => {
                let sent = &tables.messages[position.indices[index] as usize];
                let message = Some((sent.from, sent.payload.clone(), self.equal_before(position, index)));
                MoveKey { message, ..of_node(sent.to.index(), None) }
            }
        }
    }

    /// Returns the initial position, including due times.
    pub(crate) fn start(&self) -> Position {
        let mut position = Position {
            indices: vec![0; self.nodes()],
            timers: Vec::new(),
            agenda: Some(Agenda::default()),
            left: self.budget,
            has_halted: false,
            is_marked: false,
            has_overflowed: false,
            moves: 0,
            timeouts: Timeouts::default(),
        };
        for node in NodeId::first(self.nodes()) {
            let tables = &mut *self.orders.tables.borrow_mut();
            let end = tables.intern_result(IsolatedNode::new(&self.orders.setup, node).start());
            self.apply(end, node.index(), &mut position, tables);
        }
        self.marked(position)
    }

    /// Appends the legal moves at `position` to `choices`. Adjacent identical messages are interchangeable
    /// unless `timing` is exact, so moves are generated only for the first of them.
    pub(crate) fn choices(&self, position: &Position, timing: Timing, choices: &mut Vec<Choice>) {
        let Position { indices, timers, left, .. } = position;
        let (tables, nodes) = (self.orders.tables.borrow(), self.nodes());
        let link = |index: usize| link(indices[index], &tables);
        let is_own = |index: &usize| {
            timing == Timing::Exact || *index == nodes || indices[index - 1] != indices[*index]
        };
        let is_first =
            |index: &usize| !self.source.is_fifo || *index == nodes || link(index - 1) != link(*index);
        let messages = || (nodes..indices.len()).filter(is_own);
        let on_links = || messages().filter(|index| link(*index).0 != link(*index).1);
        let mut add = |verb: MoveKind, indices: &mut dyn Iterator<Item = usize>| {
            if left.allows(verb) && !position.has_overflowed {
                choices.extend(indices.map(|index| (verb, index)));
            }
        };
        add(MoveKind::Deliver, &mut messages().filter(is_first));
        add(MoveKind::Ring, &mut (0..timers.len()).filter(|index| position.may_ring(*index, timing)));
        add(MoveKind::Lose, &mut on_links());
        add(MoveKind::Copy, &mut on_links());
        add(MoveKind::Restart, &mut (0..nodes).filter(|node| left.may_restart(NodeId(*node as u16))));
    }

    /// Returns the position after a legal move.
    pub(crate) fn next(&self, position: &Position, (verb, index): Choice) -> Position {
        let mut next = position.clone();
        (next.left, next.moves) = (position.left.after(verb), position.moves + 1);
        if let Some(agenda) = next.agenda.as_mut().filter(|_| verb != MoveKind::Restart) {
            let item = match verb {
                MoveKind::Ring => (Item::of(position.timers[index]), 0),
                _ => (Item::Message(position.indices[index]), self.equal_before(position, index)),
            };
            agenda.play(verb, item, self.source.is_fifo);
        }
        match verb {
            MoveKind::Deliver => {
                let message = next.indices.remove(index);
                let (_, to) = link(message, &self.orders.tables.borrow());
                self.apply_input(to.index(), Input::Message(message), &mut next);
            }
            MoveKind::Ring => {
                let Timer { node, name, length } = next.timers[index];
                next.timeouts = next.timeouts.with_timeout(length);
                let own = timer_index(next.indices[node], name, &self.orders.tables.borrow());
                self.apply_input(node, Input::Timer(own.expect("the node has this timer") as u16), &mut next);
            }
            MoveKind::Lose => drop(next.indices.remove(index)),
            MoveKind::Copy => next.indices.insert(index, next.indices[index]),
            MoveKind::Restart if self.fails(&next, Check::Crashed(NodeId(index as u16))) => {
                next.has_halted = true;
            }
            MoveKind::Restart => {
                self.apply_input(index, Input::Crash, &mut next);
                self.apply_input(index, Input::Restart, &mut next);
            }
            MoveKind::Script => {}
        }
        self.marked(next)
    }

    fn marked(&self, mut position: Position) -> Position {
        if self.at_end == AtEnd::AfterMarker && !position.is_marked {
            position.is_marked = self.fails(&position, Check::Marker);
        }
        position
    }

    /// Returns the move that delivers or fires `item`, if that message or timer is pending.
    fn choice_of(&self, position: &Position, item: Item) -> Option<Choice> {
        Some(match item {
            Item::Message(message) => {
                let index = position.indices[self.nodes()..].iter().position(|it| *it == message)?;
                (MoveKind::Deliver, self.nodes() + index)
            }
            Item::Timer(..) => (MoveKind::Ring, position.timers.iter().position(|it| Item::of(*it) == item)?),
        })
    }

    fn nodes(&self) -> usize {
        self.orders.setup.nodes.len()
    }

    /// Counts the identical messages queued before the message at the given index.
    fn equal_before(&self, Position { indices, .. }: &Position, index: usize) -> usize {
        indices[self.nodes()..index].iter().filter(|other| **other == indices[index]).count()
    }

    fn fails(&self, position: &Position, check: Check) -> bool {
        let (nodes, mut checked) = (&position.indices[..self.nodes()], self.checked.borrow_mut());
        let known = checked.entry(check).or_default();
        if let Some(fails) = known.get(nodes) {
            return *fails;
        }
        let tables = self.orders.tables.borrow();
        let all: Vec<_> = nodes.iter().map(|&node| Arc::clone(&tables.nodes[node as usize])).collect();
        *known.entry(nodes.into()).or_insert(isolated::fails(&all, check))
    }

    /// Applies the cached transition `end` of `node` to `position`, updating the node's state, messages and
    /// timers.
    fn apply(&self, end: u32, node: usize, position: &mut Position, tables: &Tables) {
        let ((state, sent), set) = (&tables.turn_results[end as usize], &tables.new_timers[end as usize]);
        position.indices[node] = *state;
        let has_receiver = |message: &&u32| tables.messages[**message as usize].to.index() < self.nodes();
        position.indices.extend(sent.iter().filter(has_receiver));
        let messages = &mut position.indices[self.nodes()..];
        match self.source.is_fifo {
            true => messages.order_by_key(|message| link(*message, tables)),
            false => messages.sort_unstable(),
        }
        let stays = |owner: usize, name: u32| {
            owner != node || timer_index(*state, name, tables).is_some() && set.iter().all(|it| it.0 != name)
        };
        position.timers.retain(|timer| stays(timer.node, timer.name));
        let new = set.iter().map(|&(name, length)| Timer { node, name, length });
        if !set.is_empty() {
            let old = position.timers.len();
            position.timers.extend(new.clone());
            position.timers[old..].order_by_key(|timer| timer.length);
            position.timers.order_by_key(|timer| timer.node);
        }
        let Some(agenda) = &mut position.agenda else { return };
        agenda.retain_timers(stays);
        for &message in sent.iter().filter(has_receiver) {
            agenda.add(Item::Message(message), self.delay(link(message, tables)), position.moves);
        }
        new.for_each(|timer| agenda.add(Item::of(timer), timer.length, position.moves));
    }

    fn delay(&self, (from, to): (NodeId, NodeId)) -> Duration {
        let topology = &self.orders.setup.topology;
        topology.link_between(from, to).map_or(Duration::MICROSECOND, |id| topology.links[id.index()].delay)
    }

    fn apply_input(&self, node: usize, input: Input, position: &mut Position) {
        let end = self.orders.tables.borrow_mut().turn(position.indices[node], input, &self.orders);
        self.apply(end, node, position, &self.orders.tables.borrow());
        self.note_overflow(node, position);
    }
}

fn link(message: u32, tables: &Tables) -> (NodeId, NodeId) {
    let sent = &tables.messages[message as usize];
    (sent.from, sent.to)
}

/// Returns the index of the timer `name` among a node state's pending timers, if it is set.
fn timer_index(state: u32, name: u32, tables: &Tables) -> Option<usize> {
    tables.nodes[state as usize].timers().position(|id| *id == tables.timer_names[name as usize])
}
