//! The keys of the protocol file with which a user composes a run: the nodes' commands, the empty start, and
//! the tests of edited disks. All are optional. Built-in tasks offer only the `command` lines instead.
//!
//! - `offer`: the nodes, a label and a command, as in `G1, G2 | Broadcast target {n} | target NEXT`. `{n}` is
//!   the command's argument: a number, `NEXT` for a new value each time, or `AMOUNT` for an amount that no
//!   other command has and that the node can afford. The menu omits a command that would have no effect.
//! - `timeout`: the nodes and the timers that *Time out* may fire, as in `A, B | timeout`. It is offered
//!   while one of these is the node's earliest timer. A third field replaces the label, as in
//!   `C | send | Send the decision`.
//! - `wipe`: the nodes that offer *Restart without disk*.
//! - `empty`: the settings of *Empty run*, beginning with `protocol.workload = empty`, which drops the
//!   script's commands. A program or check that expects work to start by itself must read
//!   `Dials::is_empty_run`.
//! - `impossible`: a test of edited disks, and a sentence that names the rule which they break, as in
//!   `observed NAME | sentence`. The Lab shows the first that applies.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, EventKind, Order, Settings, Trace, Word};
use lightcone_words::{fill, say, translate};

use super::Protocol;
use super::checks::unused_amounts;
use super::commands::{is_new_value, next_value, recorded, unique_value};
use super::conditions::{self, Condition};
use super::lanes::node_ids;
use crate::lesson::{Reader, read_setting};
use crate::scenes::{Evidence, RunSpec};

/// An entry of a node's menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The translated label.
    pub label: String,
    /// The action that the entry applies.
    pub act: Act,
}

/// The actions that a protocol offers besides faults.
#[derive(Debug, Default)]
pub(super) struct Composing {
    pub(super) commands: Vec<CommandOffer>,
    pub(super) timers: Vec<TimerOffer>,
    /// The IDs of the nodes that can restart without their disk.
    pub(super) wipeable: Vec<Word>,
    /// The settings that make a run empty, if it can be.
    pub(super) empty: Option<Settings>,
    /// The tests of a start state, each with the sentence that names the rule which the state breaks.
    impossible: Vec<(Condition, &'static str)>,
}

#[derive(Debug)]
pub(super) struct CommandOffer {
    pub nodes: Vec<Word>,
    pub label: Word,
    pub what: Word,
    pub argument: Argument,
}

/// A timer that the user may fire.
#[derive(Debug)]
pub(super) struct TimerOffer {
    pub node: Word,
    pub timer: Word,
    /// The entry's English label, or `None` for *Time out*. A timer that stands for work needs its own.
    pub label: Option<&'static str>,
}

/// The way in which a command's argument is chosen.
#[derive(Clone, Copy, Debug)]
pub(super) enum Argument {
    Fixed(u64),
    /// `NEXT`: a new value each time.
    Next,
    /// A number that no command of any name has had.
    Unique,
    /// `AMOUNT`: an amount that no other command has, and that the node can afford.
    Amount,
}

impl CommandOffer {
    fn label(&self, number: u64) -> String {
        fill(translate(&self.label), &[("n", &number.to_string())])
    }

    pub(super) fn is_for(&self, node: &str) -> bool {
        self.nodes.iter().any(|it| it == node)
    }

    /// Returns the arguments to try in the engine's state, best first.
    pub(super) fn numbers(&self, engine: &Engine) -> Vec<u64> {
        match self.argument {
            Argument::Fixed(number) => vec![number],
            Argument::Next => vec![next_value(engine, &self.what)],
            Argument::Unique => vec![unique_value(engine, &recorded(engine))],
            Argument::Amount => unused_amounts(engine, &recorded(engine)),
        }
    }
}

impl Composing {
    pub(super) const KEYS: [&'static str; 5] = ["offer", "timeout", "wipe", "empty", "impossible"];

    /// Reads the `fields` of a line with one of [`Self::KEYS`].
    pub(super) fn read(
        &mut self,
        (run, reader): (&RunSpec, &Reader),
        key: &str,
        fields: &[&'static str],
    ) -> Result<(), String> {
        match (key, fields) {
            ("offer", &[nodes, label, order]) => {
                let (what, argument) = match order.rsplit_once(' ') {
                    Some((what, "NEXT")) => (what, Argument::Next),
                    Some((what, "AMOUNT")) => (what, Argument::Amount),
                    Some((what, number)) if let Ok(number) = number.parse() => {
                        (what, Argument::Fixed(number))
                    }
                    _ => (order, Argument::Fixed(0)),
                };
                let nodes = node_ids(run, nodes)?.into_iter().map(Word::new).collect();
                self.commands.push(CommandOffer { nodes, label: label.into(), what: what.into(), argument });
            }
            ("offer", _) => return Err("write `offer: NODE, NODE | Write x={n} | write NEXT`".to_owned()),
            ("timeout", &[nodes, timers] | &[nodes, timers, _]) => {
                let label = fields.get(2).copied();
                for node in node_ids(run, nodes)? {
                    self.timers.extend(timers.split(',').map(|timer| TimerOffer {
                        node: node.into(),
                        timer: timer.trim().into(),
                        label,
                    }));
                }
            }
            ("timeout", _) => return Err("write `timeout: NODE, NODE | TIMER, TIMER`".to_owned()),
            ("wipe", &[nodes]) => self.wipeable.extend(node_ids(run, nodes)?.into_iter().map(Word::new)),
            ("wipe", _) => return Err("write `wipe: NODE, NODE`".to_owned()),
            ("empty", _) => {
                let settings = self.empty.get_or_insert_default();
                for set in fields.iter().flat_map(|field| field.split(';')) {
                    let (name, value) = set
                        .split_once(" = ")
                        .ok_or("write `empty: protocol.workload = empty; DIAL = value`")?;
                    read_setting(run, name.trim(), value.trim(), settings)?;
                }
            }
            (_, &[condition, sentence]) => {
                self.impossible.push((Condition::read(reader, run, condition)?, sentence));
            }
            _ => return Err("write `impossible: observed NAME | sentence`".to_owned()),
        }
        Ok(())
    }
}

impl Protocol {
    /// Returns the commands that `node` would obey now, followed by *Time out* if it is waiting for a timeout.
    pub fn offers(&self, engine: &Engine, node: NodeId) -> Vec<Offer> {
        let Some(id) = engine.trace().names().get(node.index()) else { return Vec::new() };
        let mut offers = Vec::new();
        for command in self.composing.commands.iter().filter(|it| it.is_for(id)) {
            let is_obeyed =
                |&number: &u64| engine.would_obey(node, &Order { what: command.what.clone(), number });
            if let Some(number) = command.numbers(engine).into_iter().find(is_obeyed) {
                let label = command.label(number);
                offers
                    .push(Offer { label, act: Act::Order { node, what: command.what.to_string(), number } });
            }
        }
        if let Some(timer) = engine.earliest_timer(node).and_then(|timer| self.timer_offer(id, timer)) {
            let label = timer.label.map_or(say!("protocol.time-out"), translate).to_owned();
            offers.push(Offer { label, act: Act::Timeout(node) });
        }
        offers.retain(|offer| engine.check(&offer.act).is_ok());
        offers
    }

    /// Returns whether a node's menu can produce the command `act`. `other` are the run's other actions.
    pub(super) fn menu_has_command(&self, engine: &Engine, act: &Act, other: &[&Act]) -> bool {
        let Act::Order { node, what, number } = act else { return false };
        let Some(id) = engine.trace().names().get(node.index()) else { return false };
        let mut own = self.composing.commands.iter().filter(|it| *it.what == **what && it.is_for(id));
        let has_number = |it: &&Act| matches!(it, Act::Order { number: taken, .. } if taken == number);
        own.any(|command| match command.argument {
            Argument::Fixed(fixed) => fixed == *number,
            Argument::Next => is_new_value(engine, what, other)(number),
            Argument::Unique => unique_value(engine, &[]) <= *number && !other.iter().any(has_number),
            Argument::Amount => unused_amounts(engine, other).contains(number),
        })
    }

    fn timer_offer(&self, node: &str, timer: &str) -> Option<&TimerOffer> {
        self.composing.timers.iter().find(|it| it.node == node && it.timer == timer)
    }

    /// Returns the label under which the menu of the node with the ID `node` offers the command `what` with the argument
    /// `number`.
    pub fn command_label(&self, node: &str, what: &str, number: u64) -> String {
        match self.composing.commands.iter().find(|it| it.what == what && it.is_for(node)) {
            Some(command) => command.label(number),
            None if number == 0 => what.to_owned(),
            None => format!("{what} {number}"),
        }
    }

    /// Returns the label of the entry that fired a timer of `node` just after `turn`, unless it is *Time out*.
    pub fn timer_label(&self, trace: &Trace, node: NodeId, turn: u64) -> Option<&'static str> {
        let event = (turn < trace.turns()).then(|| trace.turn_first(turn + 1))?;
        if event.index() >= trace.len() || (trace.node(event), trace.kind(event)) != (node, EventKind::Timer)
        {
            return None;
        }
        self.timer_offer(trace.name(node), trace.label_word(event))?.label.map(translate)
    }

    /// Returns whether the node with the ID `node` can restart without its disk.
    pub fn is_wipeable(&self, node: &str) -> bool {
        self.composing.wipeable.iter().any(|it| it == node)
    }

    /// Returns the settings that remove the prepared workload, or `None` if the protocol cannot start empty.
    pub const fn empty_settings(&self) -> Option<&Settings> {
        self.composing.empty.as_ref()
    }

    /// Returns a sentence that names the first rule which the edited disks of `run` break. `None` does not mean that
    /// the protocol can reach their state.
    pub fn impossible_start(&self, run: &RunSpec) -> Option<String> {
        if !run.dials().has_given_disks() {
            return None;
        }
        let engine = Engine::new(std::sync::Arc::new(run.setup()));
        let evidence = Evidence::new(&engine, run, false);
        self.composing.impossible.iter().find_map(|(condition, sentence)| {
            let values = conditions::test(std::slice::from_ref(condition), &evidence)?;
            let values = Vec::from_iter(values.iter().map(|(key, value)| (*key, value.as_str())));
            Some(fill(translate(sentence), &values))
        })
    }
}
