//! The keys of the protocol file with which a user composes a run: the nodes' commands, the empty start, and the
//! tests of edited disks.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, Order, Settings};
use lightcone_words::{fill, say, translate};

use super::Protocol;
use super::commands::next_value;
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

/// What a protocol lets the user do beyond injecting faults.
#[derive(Debug, Default)]
pub(super) struct Composing {
    commands: Vec<CommandOffer>,
    /// The timers that *Time out* may fire, by node ID.
    timeouts: Vec<(&'static str, &'static str)>,
    /// The IDs of the nodes that can restart without their disk.
    wipeable: Vec<&'static str>,
    /// The settings that make a run empty, if it can be.
    empty: Option<Settings>,
    /// The tests of a start state, each with the sentence that names the rule which the state breaks.
    impossible: Vec<(Condition, &'static str)>,
}

#[derive(Debug)]
struct CommandOffer {
    nodes: Vec<&'static str>,
    label: &'static str,
    what: &'static str,
    /// The command's argument. `None` stands for a new value each time.
    number: Option<u64>,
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
                let (what, number) = match order.rsplit_once(' ') {
                    Some((what, "NEXT")) => (what, None),
                    Some((what, number)) if let Ok(number) = number.parse() => (what, Some(number)),
                    _ => (order, Some(0)),
                };
                self.commands.push(CommandOffer { nodes: node_ids(run, nodes)?, label, what, number });
            }
            ("offer", _) => return Err("write `offer: NODE, NODE | Write x={n} | write NEXT`".to_owned()),
            ("timeout", &[nodes, timers]) => {
                for node in node_ids(run, nodes)? {
                    self.timeouts.extend(timers.split(',').map(|timer| (node, timer.trim())));
                }
            }
            ("timeout", _) => return Err("write `timeout: NODE, NODE | TIMER, TIMER`".to_owned()),
            ("wipe", &[nodes]) => self.wipeable.extend(node_ids(run, nodes)?),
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
        for command in self.composing.commands.iter().filter(|it| it.nodes.contains(&id.as_str())) {
            let number = command.number.unwrap_or_else(|| next_value(engine, command.what));
            if engine.would_obey(node, &Order { what: command.what.into(), number }) {
                let label = fill(translate(command.label), &[("n", &number.to_string())]);
                offers.push(Offer { label, act: Act::Order { node, what: command.what.to_owned(), number } });
            }
        }
        if engine.earliest_timer(node).is_some_and(|it| self.composing.timeouts.contains(&(id.as_str(), it)))
        {
            offers.push(Offer { label: say!("protocol.time-out").to_owned(), act: Act::Timeout(node) });
        }
        offers.retain(|offer| engine.check(&offer.act).is_ok());
        offers
    }

    /// Returns whether the node with the ID `node` can restart without its disk.
    pub fn is_wipeable(&self, node: &str) -> bool {
        self.composing.wipeable.contains(&node)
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
