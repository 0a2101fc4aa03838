//! A sandbox program under the moves of a [`Board`], with its own checks.
//!
//! Unlike in [`Orders`] itself, messages can be copied, a restart is one move, and links may keep their order.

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
pub(crate) use self::series::Series;
use super::{Input, Orders, Powers, Tables, digest};
use crate::board::{Board, Budget, Close, Key, Verb};
use crate::scenes::sandbox::isolated::{self, Check};
use crate::scenes::sandbox::{self, Source};

/// All games of one board.
pub(crate) struct Games {
    orders: Orders,
    pub(crate) source: Arc<Source>,
    budget: Budget,
    at_end: AtEnd,
    overflow: Cell<Option<Overflow>>,
    checked: RefCell<BTreeMap<Check, Failures>>,
    endings: RefCell<Endings>,
}

/// In which states `at_end` must hold. All but the first are for a puzzle's goals.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AtEnd {
    /// At the end of a run.
    Ends,
    /// Wherever no message waits, though timers may.
    Rests,
    /// In every state from the first in which [`Check::Marker`] fails.
    AfterMarker,
}

/// Whether a check fails, by the nodes' states.
type Failures = BTreeMap<Box<[u32]>, bool>;

/// A position.
#[derive(Clone)]
pub(crate) struct Position {
    /// The state of each node, and then the waiting messages in a canonical order.
    places: Vec<u32>,
    /// By node, and then in the order in which they were set; those of one turn by their length.
    timers: Vec<Timer>,
    /// The board's times, where a search needs them.
    agenda: Option<Agenda>,
    pub(crate) left: Budget,
    /// Whether `always` failed between a crash and its restart.
    has_halted: bool,
    /// Whether the marker of [`AtEnd::AfterMarker`] has been passed.
    is_marked: bool,
    /// Whether it ends in an [`Overflow`], which is no failure.
    pub(crate) has_overflowed: bool,
    /// How many moves have led here. No digest has it.
    pub(crate) moves: usize,
    /// Nor these.
    timeouts: Timeouts,
}

/// A timer that is set.
#[derive(Clone, Copy)]
struct Timer {
    node: usize,
    /// Its place in [`Tables::timer_names`].
    name: u32,
    length: Duration,
}

/// Which of a node's timers may ring next.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Timing {
    /// Each that is the earliest under some delays of messages.
    Any,
    /// The earliest on the board. Positions that differ in their times are different.
    Exact,
}

/// A move, with the index of its timer in [`Position::timers`], or of its node or message in [`Position::places`].
pub(crate) type Choice = (Verb, usize);

impl Position {
    /// The same without times, which is quicker to search.
    pub(crate) fn untimed(self) -> Self {
        Self { agenda: None, ..self }
    }

    pub(crate) fn has_timer(&self) -> bool {
        !self.timers.is_empty()
    }

    fn times(&self) -> &Agenda {
        self.agenda.as_ref().expect("endings and series start from a position with times")
    }

    /// A digest of all that decides the further moves under this timing.
    pub(crate) fn digest(&self, timing: Timing) -> u64 {
        let Self { places, timers, left, .. } = self;
        let flags = u8::from(self.has_halted)
            | (u8::from(self.is_marked) << 1)
            | (u8::from(self.has_overflowed) << 2);
        let [deliveries, rings] = [left.deliveries, left.rings].map(Option::unwrap_or_default);
        let [high, low] = (places.len() as u16).to_be_bytes();
        let head = [deliveries, rings, left.losses, left.copies, left.restarts, flags, high, low];
        // The head is mixed on its own, so that it cannot cancel a difference in the first place.
        let untimed =
            timers.iter().fold(digest(digest(u64::from_le_bytes(head), &[0]), places), |sum, it| {
                digest(sum, &[it.node as u32, it.name, it.length.0 as u32, (it.length.0 >> 32) as u32])
            });
        self.agenda.as_ref().filter(|_| timing == Timing::Exact).map_or(untimed, |it| it.digest(untimed))
    }

    fn may_ring(&self, place: usize, timing: Timing) -> bool {
        let Timer { node, name, length } = self.timers[place];
        match (timing, &self.agenda) {
            (Timing::Exact, Some(agenda)) => agenda.earliest_timer(node) == Some(name),
            _ => self.timers[..place].iter().all(|earlier| earlier.node != node || earlier.length > length),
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

    /// Whether the ends of runs are checked.
    pub(crate) fn has_at_end(&self) -> bool {
        self.source.has_at_end && self.at_end == AtEnd::Ends
    }

    /// Whether any node has had a timer so far.
    pub(crate) fn has_timers(&self) -> bool {
        !self.orders.tables.borrow().timer_names.is_empty()
    }

    /// Whether any node has had two at once.
    pub(crate) fn has_many_timers(&self) -> bool {
        self.orders.tables.borrow().has_many_timers
    }

    /// How many messages wait.
    pub(crate) fn waiting(&self, position: &Position) -> usize {
        position.places.len() - self.nodes()
    }

    /// Whether an assertion or a handler has failed.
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

    /// How a board comes to the failure of a broken position.
    pub(crate) fn close(&self, position: &Position) -> Close {
        let halts = self.at_end == AtEnd::Ends || position.has_halted || self.fails(position, Check::Always);
        if halts { Close::Halt } else { Close::Check }
    }

    /// The same as [`Board::key`].
    pub(crate) fn key(&self, position: &Position, (verb, place): Choice) -> Key {
        let tables = self.orders.tables.borrow();
        let of_node =
            |node: usize, timer| Key { verb, node: Some(NodeId(node as u16)), message: None, timer };
        match verb {
            Verb::Ring => {
                let Timer { node, name, .. } = position.timers[place];
                of_node(node, Some(String::from(&*tables.timer_names[name as usize].name)))
            }
            Verb::Restart | Verb::Script => of_node(place, None),
            Verb::Deliver | Verb::Lose | Verb::Copy => {
                let sent = &tables.messages[position.places[place] as usize];
                let message = Some((sent.from, sent.payload.clone(), self.equal_before(position, place)));
                Key { message, ..of_node(sent.to.index(), None) }
            }
        }
    }

    /// The start, with its times.
    pub(crate) fn start(&self) -> Position {
        let mut position = Position {
            places: vec![0; self.nodes()],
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
            let end = tables.end(IsolatedNode::new(&self.orders.setup, node).start());
            self.apply(end, node.index(), &mut position, tables);
        }
        self.marked(position)
    }

    /// Adds the moves that can be made. Without exact times, equal messages in a row give one move of each kind.
    pub(crate) fn choices(&self, position: &Position, timing: Timing, choices: &mut Vec<Choice>) {
        let Position { places, timers, left, .. } = position;
        let (tables, nodes) = (self.orders.tables.borrow(), self.nodes());
        let link = |place: usize| link(places[place], &tables);
        let is_own =
            |place: &usize| timing == Timing::Exact || *place == nodes || places[place - 1] != places[*place];
        let is_first =
            |place: &usize| !self.source.is_fifo || *place == nodes || link(place - 1) != link(*place);
        let messages = || (nodes..places.len()).filter(is_own);
        let on_links = || messages().filter(|place| link(*place).0 != link(*place).1);
        let mut add = |verb: Verb, places: &mut dyn Iterator<Item = usize>| {
            if left.allows(verb) && !position.has_overflowed {
                choices.extend(places.map(|place| (verb, place)));
            }
        };
        add(Verb::Deliver, &mut messages().filter(is_first));
        add(Verb::Ring, &mut (0..timers.len()).filter(|place| position.may_ring(*place, timing)));
        add(Verb::Lose, &mut on_links());
        add(Verb::Copy, &mut on_links());
        add(Verb::Restart, &mut (0..nodes).filter(|node| left.may_restart(NodeId(*node as u16))));
    }

    /// The position after one of those moves.
    pub(crate) fn next(&self, position: &Position, (verb, place): Choice) -> Position {
        let mut next = position.clone();
        (next.left, next.moves) = (position.left.after(verb), position.moves + 1);
        if let Some(agenda) = next.agenda.as_mut().filter(|_| verb != Verb::Restart) {
            let item = match verb {
                Verb::Ring => (Item::of(position.timers[place]), 0),
                _ => (Item::Message(position.places[place]), self.equal_before(position, place)),
            };
            agenda.play(verb, item, self.source.is_fifo);
        }
        match verb {
            Verb::Deliver => {
                let message = next.places.remove(place);
                let (_, to) = link(message, &self.orders.tables.borrow());
                self.give(to.index(), Input::Message(message), &mut next);
            }
            Verb::Ring => {
                let Timer { node, name, length } = next.timers[place];
                next.timeouts = next.timeouts.and(length);
                let own = timer_place(next.places[node], name, &self.orders.tables.borrow());
                self.give(node, Input::Timer(own.expect("the node has this timer") as u16), &mut next);
            }
            Verb::Lose => drop(next.places.remove(place)),
            Verb::Copy => next.places.insert(place, next.places[place]),
            Verb::Restart if self.fails(&next, Check::Crashed(NodeId(place as u16))) => {
                next.has_halted = true;
            }
            Verb::Restart => {
                self.give(place, Input::Crash, &mut next);
                self.give(place, Input::Restart, &mut next);
            }
            Verb::Script => {}
        }
        self.marked(next)
    }

    fn marked(&self, mut position: Position) -> Position {
        if self.at_end == AtEnd::AfterMarker && !position.is_marked {
            position.is_marked = self.fails(&position, Check::Marker);
        }
        position
    }

    /// The move that delivers a waiting message, or rings a timer.
    fn choice_of(&self, position: &Position, item: Item) -> Option<Choice> {
        Some(match item {
            Item::Message(message) => {
                let place = position.places[self.nodes()..].iter().position(|it| *it == message)?;
                (Verb::Deliver, self.nodes() + place)
            }
            Item::Timer(..) => (Verb::Ring, position.timers.iter().position(|it| Item::of(*it) == item)?),
        })
    }

    fn nodes(&self) -> usize {
        self.orders.setup.nodes.len()
    }

    /// How many messages that equal the one at this place wait before it.
    fn equal_before(&self, Position { places, .. }: &Position, place: usize) -> usize {
        places[self.nodes()..place].iter().filter(|other| **other == places[place]).count()
    }

    fn fails(&self, position: &Position, check: Check) -> bool {
        let (nodes, mut checked) = (&position.places[..self.nodes()], self.checked.borrow_mut());
        let known = checked.entry(check).or_default();
        if let Some(fails) = known.get(nodes) {
            return *fails;
        }
        let tables = self.orders.tables.borrow();
        let all: Vec<_> = nodes.iter().map(|&node| Arc::clone(&tables.nodes[node as usize])).collect();
        *known.entry(nodes.into()).or_insert(isolated::fails(&all, check))
    }

    /// Ends a node's turn in a position.
    fn apply(&self, end: u32, node: usize, position: &mut Position, tables: &Tables) {
        let ((state, sent), set) = (&tables.ends[end as usize], &tables.new_timers[end as usize]);
        position.places[node] = *state;
        let has_receiver = |message: &&u32| tables.messages[**message as usize].to.index() < self.nodes();
        position.places.extend(sent.iter().filter(has_receiver));
        let messages = &mut position.places[self.nodes()..];
        match self.source.is_fifo {
            true => messages.order_by_key(|message| link(*message, tables)),
            false => messages.sort_unstable(),
        }
        let stays = |owner: usize, name: u32| {
            owner != node || timer_place(*state, name, tables).is_some() && set.iter().all(|it| it.0 != name)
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

    fn give(&self, node: usize, input: Input, position: &mut Position) {
        let end = self.orders.tables.borrow_mut().turn(position.places[node], input, &self.orders);
        self.apply(end, node, position, &self.orders.tables.borrow());
        self.note_overflow(node, position);
    }
}

fn link(message: u32, tables: &Tables) -> (NodeId, NodeId) {
    let sent = &tables.messages[message as usize];
    (sent.from, sent.to)
}

/// The place of a timer among those of a node's state, if it is set.
fn timer_place(state: u32, name: u32, tables: &Tables) -> Option<usize> {
    tables.nodes[state as usize].timers().position(|id| *id == tables.timer_names[name as usize])
}
