//! A scene's own programs in every order in which things can happen to them: a [`System`] to be searched.
//!
//! A state is what each node is like and which messages are under way, without trace and without times. Any message may come
//! next, any timer, or the script's next step; besides, some messages may be lost and some nodes crash and come back, as
//! many as the [`Powers`] say.
//!
//! A node that is in the same state and takes the same input does the same. So every such turn is taken once, and most steps
//! of a search only look it up: a state is a list of numbers, each the place of a node's state or of a message.
//!
//! # What it does not see
//! Times. A program that reads a clock or draws by chance is followed through one of the things that it might do, and of
//! several timers of a node each may come first, whatever they were set to: see [`Orders::doubts`]. Faults are not asked: what
//! the network may do to messages are the powers.

pub(crate) mod conversations;
pub(crate) mod games;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{
    Act, Engine, IsolatedNode, IsolatedTurn as Turn, MessageRef, Order, ScriptStep, Sent, Setup, Tape,
    TimerId,
};
use lightcone_words::{say, translated};

use super::search::System;

/// How much may go wrong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Powers {
    /// How many messages may be lost.
    pub losses: u8,
    /// How often a node may crash. Each may start again at any time.
    pub crashes: u8,
}

/// The programs of a scene in every order.
pub struct Orders {
    setup: Arc<Setup>,
    powers: Powers,
    /// The script's steps in the order of their times.
    script: Vec<ScriptStep>,
    /// After each number of its steps, whether a message gets from a node to another, row by row.
    reaches: Vec<Vec<bool>>,
    /// The orders that a search may give besides the script's.
    by_hand: Vec<Order>,
    tables: RefCell<Tables>,
}

/// A state: numbers that mean something to the [`Orders`] that it comes from.
///
/// How many steps of the script were taken, and how many losses and crashes are left; the state of each node; and the
/// messages under way, ascending.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment(Box<[u32]>);

/// What may come next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// This message arrives.
    Deliver(u32),
    /// This message is lost.
    Lose(u32),
    /// A timer of a node runs out: the one at this place among those that are set.
    Timer(NodeId, u16),
    /// The script's next step.
    Script,
    /// A node crashes.
    Crash(NodeId),
    /// A node that a power has crashed starts again.
    Restart(NodeId),
}

/// What a node can be given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Input {
    Message(u32),
    Timer(u16),
    /// A step of the script.
    Script(u16),
    /// One of the orders by hand.
    ByHand(u8),
    Crash,
    Restart,
}

/// All that was found out about single nodes, whatever the others are like.
#[derive(Default)]
struct Tables {
    nodes: Vec<Arc<IsolatedNode>>,
    node_places: BTreeMap<(NodeId, Vec<u8>), u32>,
    messages: Vec<Sent>,
    message_places: BTreeMap<Sent, u32>,
    /// Of each node's state the turns that were taken from it.
    turns: Vec<Vec<(Input, u32)>>,
    /// Of each node's state the messages of which it is known whether they are past.
    past: Vec<Vec<(u32, bool)>>,
    /// How each turn ended: the node's state, and what it sent.
    ends: Vec<(u32, Box<[u32]>)>,
    /// The timers that each of those turns has set, in that order: the place of the name, and the length.
    new_timers: Vec<Box<[(u32, Duration)]>>,
    timer_names: Vec<TimerId>,
    timer_places: BTreeMap<TimerId, u32>,
    has_read_clock: bool,
    has_drawn: bool,
    has_many_timers: bool,
}

/// Where a state keeps what.
const SCRIPT: u32 = 0xffff;
const LOSS: u32 = 1 << 16;
const CRASH: u32 = 1 << 24;

impl Orders {
    /// The programs of a run in which every assumption is held but for these powers.
    pub fn new(mut setup: Setup, powers: Powers) -> Self {
        setup.faults.iter_mut().for_each(|fault| fault.is_held = true);
        let script = setup.script_in_order();
        let reaches = (0..=script.len()).map(|steps| setup.reach(&script[..steps])).collect();
        Self {
            setup: Arc::new(setup),
            powers,
            script,
            reaches,
            by_hand: Vec::new(),
            tables: RefCell::default(),
        }
    }

    /// What all nodes are like in a state.
    pub fn nodes(&self, moment: &Moment) -> Vec<Arc<IsolatedNode>> {
        let tables = self.tables.borrow();
        let (_, nodes, _) = self.parts(moment);
        nodes.iter().map(|&node| Arc::clone(&tables.nodes[node as usize])).collect()
    }

    /// What a node is like in a state.
    pub fn node(&self, moment: &Moment, node: NodeId) -> Arc<IsolatedNode> {
        Arc::clone(&self.tables.borrow().nodes[moment.0[1 + node.index()] as usize])
    }

    /// Why there may be more than a search has seen so far, or less; nothing if it saw exactly what can happen.
    pub fn doubts(&self) -> Vec<&'static str> {
        let many = translated!("orders.many-timers");
        let has_many = self.tables.borrow().has_many_timers;
        self.gaps().into_iter().chain(has_many.then_some(many)).collect()
    }

    /// Why there may be more than a search has seen so far; nothing if it has missed nothing that can happen.
    pub fn gaps(&self) -> Vec<&'static str> {
        let tables = self.tables.borrow();
        let is_ignored = |step: &ScriptStep| match step {
            ScriptStep::Order(..) => false,
            ScriptStep::Act(act) => !matches!(
                act,
                Act::Crash(_)
                    | Act::CrashAfter(..)
                    | Act::Restart(_)
                    | Act::Pause(_)
                    | Act::Resume(_)
                    | Act::Cut { .. }
                    | Act::Heal { .. }
                    | Act::Partition { .. }
                    | Act::Join { .. }
            ),
        };
        let gaps = [
            (tables.has_read_clock, translated!("orders.reads-clock")),
            (tables.has_drawn, translated!("orders.draws-lots")),
            (self.script.iter().any(is_ignored), translated!("orders.needs-time")),
        ];
        gaps.into_iter().filter(|(is_so, _)| *is_so).map(|(_, why)| why).collect()
    }

    /// How many different states single nodes have been in.
    pub fn node_states(&self) -> usize {
        self.tables.borrow().nodes.len()
    }

    /// These steps as an ordinary run of the same set-up in which every assumption is held: its tape.
    ///
    /// # Errors
    /// When they cannot come in this order in time; the sentence says which and why.
    pub fn tape(&self, way: &[Step]) -> Result<Tape, String> {
        let mut engine = Engine::new(Arc::clone(&self.setup));
        let mut moment = self.start();
        for (nth, step) in way.iter().enumerate() {
            let act =
                self.act(&engine, &moment, step).map_err(|why| say!("refused.step", step = nth + 1, why))?;
            engine.act(&act).map_err(|why| say!("refused.step", step = nth + 1, why))?;
            if matches!(step, Step::Deliver(_) | Step::Timer(..) | Step::Script) {
                engine.step().map_err(|why| say!("refused.step", step = nth + 1, why))?;
            }
            moment = self.next(&moment, step);
            let differs = |node: &NodeId| engine.memory(*node) != self.node(&moment, *node).memory();
            if let Some(node) = NodeId::first(self.setup.nodes.len()).find(differs) {
                let name = &self.setup.nodes[node.index()].name;
                return Err(say!("refused.step-differs", step = nth + 1, name));
            }
        }
        Ok(engine.tape().clone())
    }

    /// What a hand does to let this step come next in a run.
    fn act(&self, engine: &Engine, moment: &Moment, step: &Step) -> Result<Act, String> {
        let tables = self.tables.borrow();
        let find = |place: u32| {
            in_flight(engine, &tables.messages[place as usize], &[])
                .ok_or(translated!("refused.not-under-way"))
        };
        Ok(match *step {
            Step::Deliver(message) => Act::Choose(find(message)?),
            Step::Lose(message) => Act::Drop(find(message)?),
            Step::Timer(node, place) => {
                let timer = tables.nodes[moment.0[1 + node.index()] as usize].timers().nth(place.into());
                let first = engine.timers(node).min_by_key(|(_, _, left)| *left);
                match (timer, first) {
                    (Some(timer), Some((name, nth, _))) if timer.name == name && timer.nth == nth => {
                        Act::ChooseTimer(node)
                    }
                    _ => return Err(translated!("refused.other-timer").to_owned()),
                }
            }
            Step::Script => Act::ChooseScript,
            Step::Crash(node) => Act::Crash(node),
            Step::Restart(node) => Act::Restart(node),
        })
    }
}

impl System for Orders {
    type State = Moment;
    type Choice = Step;

    fn start(&self) -> Moment {
        let mut tables = self.tables.borrow_mut();
        let Powers { losses, crashes } = self.powers;
        let mut state = vec![u32::from(losses) * LOSS + u32::from(crashes) * CRASH];
        let mut sent = Vec::new();
        for id in NodeId::first(self.setup.nodes.len()) {
            let end = tables.end(IsolatedNode::new(&self.setup, id).start());
            state.push(tables.ends[end as usize].0);
            sent.extend(tables.ends[end as usize].1.iter().copied());
        }
        self.post(&mut state, &sent, &mut tables);
        Moment(state.into())
    }

    fn choices(&self, state: &Moment, choices: &mut Vec<Step>) {
        let tables = self.tables.borrow();
        let (head, nodes, messages) = self.parts(state);
        let mut before = None;
        for &message in messages.iter().filter(|&&message| before.replace(message) != Some(message)) {
            choices.push(Step::Deliver(message));
            let losses = head / LOSS % 256;
            if losses > 0 {
                choices.push(Step::Lose(message));
            }
        }
        for (id, &node) in NodeId::first(nodes.len()).zip(nodes) {
            let node = &tables.nodes[node as usize];
            choices.extend((0..node.timers().len()).map(|place| Step::Timer(id, place as u16)));
            match node.is_up() {
                true if head / CRASH > 0 => choices.push(Step::Crash(id)),
                false if self.powers.crashes > 0 => choices.push(Step::Restart(id)),
                true | false => {}
            }
        }
        if ((head & SCRIPT) as usize) < self.script.len() {
            choices.push(Step::Script);
        }
    }

    fn next(&self, state: &Moment, step: &Step) -> Moment {
        let tables = &mut *self.tables.borrow_mut();
        let (head, nodes, messages) = self.parts(state);
        let (head, taken, input) = match *step {
            Step::Deliver(message) => {
                (head, Some(message), Some((tables.messages[message as usize].to, Input::Message(message))))
            }
            Step::Lose(message) => (head - LOSS, Some(message), None),
            Step::Timer(node, place) => (head, None, Some((node, Input::Timer(place)))),
            Step::Script => {
                let place = (head & SCRIPT) as u16;
                let node = match &self.script[usize::from(place)] {
                    ScriptStep::Order(node, _) => Some(*node),
                    ScriptStep::Act(Act::Crash(node) | Act::CrashAfter(node, _) | Act::Restart(node)) => {
                        Some(*node)
                    }
                    ScriptStep::Act(_) => None,
                };
                (head + 1, None, node.map(|node| (node, Input::Script(place))))
            }
            Step::Crash(node) => (head - CRASH, None, Some((node, Input::Crash))),
            Step::Restart(node) => (head, None, Some((node, Input::Restart))),
        };
        let mut next = Vec::with_capacity(state.0.len() + 4);
        next.push(head);
        next.extend_from_slice(nodes);
        let Some((node, input)) = input else {
            next.extend_from_slice(messages);
            remove(&mut next, nodes.len(), taken);
            return Moment(next.into());
        };
        let place = 1 + node.index();
        let end = tables.turn(next[place], input, self) as usize;
        next[place] = tables.ends[end].0;
        // What the node has got past now is under way no longer.
        let is_changed = next[place] != state.0[place];
        next.extend_from_slice(messages);
        remove(&mut next, nodes.len(), taken);
        if is_changed {
            let (first, mut kept) = (1 + nodes.len(), 1 + nodes.len());
            for at in first..next.len() {
                let message = next[at];
                let is_its = tables.messages[message as usize].to == node;
                if !is_its || !tables.is_past(next[place], message) {
                    next[kept] = message;
                    kept += 1;
                }
            }
            next.truncate(kept);
        }
        let sent = std::mem::take(&mut tables.ends[end].1);
        self.post(&mut next, &sent, tables);
        tables.ends[end].1 = sent;
        Moment(next.into())
    }

    fn digest(&self, state: &Moment) -> u64 {
        digest(state.0.len() as u64, &state.0)
    }
}

/// Mixes numbers into a digest by folded multiplication, as in wyhash.
fn digest(seed: u64, numbers: &[u32]) -> u64 {
    numbers.iter().fold(seed, |digest, &number| {
        let product = u128::from(digest ^ 0x9e37_79b9_7f4a_7c15)
            * u128::from(u64::from(number) ^ 0xe703_7ed1_a0b4_28db);
        (product >> 64) as u64 ^ product as u64
    })
}

/// A packet of a run that carries this message, other than those in `except`.
fn in_flight(engine: &Engine, sent: &Sent, except: &[MessageRef]) -> Option<MessageRef> {
    let packets = engine.in_flight().into_iter().filter(|packet| !except.contains(&packet.name));
    let mut between = packets.filter(|packet| (packet.name.from, packet.name.to) == (sent.from, sent.to));
    between.find(|packet| engine.trace().payload(packet.message) == &*sent.payload).map(|packet| packet.name)
}

/// Removes a message from those under way, once.
fn remove(state: &mut Vec<u32>, nodes: usize, taken: Option<u32>) {
    let place = taken.and_then(|taken| state[1 + nodes..].iter().position(|&message| message == taken));
    if let Some(place) = place {
        state.remove(1 + nodes + place);
    }
}

impl Orders {
    fn parts<'a>(&self, state: &'a Moment) -> (u32, &'a [u32], &'a [u32]) {
        let (nodes, messages) = state.0[1..].split_at(self.setup.nodes.len());
        (state.0[0], nodes, messages)
    }

    /// Puts messages among those that are under way, unless there is no way or their receivers are past them.
    fn post(&self, state: &mut Vec<u32>, sent: &[u32], tables: &mut Tables) {
        let reaches = &self.reaches[(state[0] & SCRIPT) as usize];
        let nodes = self.setup.nodes.len();
        for &message in sent {
            let &Sent { from, to, .. } = &tables.messages[message as usize];
            let has_way = to.index() < nodes && reaches[from.index() * nodes + to.index()];
            if has_way && !tables.is_past(state[1 + to.index()], message) {
                state.push(message);
            }
        }
        if !sent.is_empty() {
            state[1 + nodes..].sort_unstable();
        }
    }
}

impl Tables {
    /// The end of a turn, taken now if it never was.
    fn turn(&mut self, node: u32, input: Input, orders: &Orders) -> u32 {
        if let Some((_, end)) = self.turns[node as usize].iter().find(|(known, _)| *known == input) {
            return *end;
        }
        let before = Arc::clone(&self.nodes[node as usize]);
        let turn = match input {
            Input::Message(message) => before.message(&self.messages[message as usize]),
            Input::Timer(place) => before.timer(place.into()),
            Input::ByHand(place) => before.order(&orders.by_hand[usize::from(place)]),
            Input::Crash => Turn::still(before.crash()),
            Input::Restart => before.restart(&orders.setup),
            Input::Script(place) => match &orders.script[usize::from(place)] {
                ScriptStep::Order(_, order) => before.order(order),
                ScriptStep::Act(Act::Crash(_)) => Turn::still(before.crash()),
                ScriptStep::Act(Act::CrashAfter(_, commands)) => Turn::still(before.crash_after(*commands)),
                ScriptStep::Act(Act::Restart(_)) if !before.is_up() => before.restart(&orders.setup),
                ScriptStep::Act(_) => Turn::still((*before).clone()),
            },
        };
        let end = self.end(turn);
        self.turns[node as usize].push((input, end));
        end
    }

    /// Keeps how a turn ended.
    fn end(&mut self, turn: Turn) -> u32 {
        self.has_read_clock |= turn.has_read_clock;
        self.has_drawn |= turn.has_drawn;
        self.has_many_timers |= turn.node.timers().len() > 1;
        let named = |(id, length): (&TimerId, Duration)| {
            let place = self.timer_places.entry(id.clone()).or_insert_with(|| {
                self.timer_names.push(id.clone());
                self.timer_names.len() as u32 - 1
            });
            (*place, length)
        };
        self.new_timers.push(turn.node.new_timers().into_iter().map(named).collect());
        let (next, places) = (self.nodes.len() as u32, &mut self.node_places);
        let node = *places.entry((turn.node.id(), turn.node.state())).or_insert(next);
        if node == next {
            self.nodes.push(Arc::new(turn.node));
            self.turns.push(Vec::new());
            self.past.push(Vec::new());
        }
        let place = |message: Sent| {
            let next = self.messages.len() as u32;
            let place = *self.message_places.entry(message.clone()).or_insert(next);
            if place == next {
                self.messages.push(message);
            }
            place
        };
        let sent = turn.sent.into_iter().map(place).collect();
        self.ends.push((node, sent));
        self.ends.len() as u32 - 1
    }

    fn is_past(&mut self, node: u32, message: u32) -> bool {
        let known = &mut self.past[node as usize];
        if let Some((_, is_past)) = known.iter().find(|(it, _)| *it == message) {
            return *is_past;
        }
        let is_past = self.nodes[node as usize].is_past(&self.messages[message as usize]);
        known.push((message, is_past));
        is_past
    }
}
