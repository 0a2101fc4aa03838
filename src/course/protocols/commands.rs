//! The buttons that are specific to a protocol, such as *Write* and *Pause*.

use std::cell::{Cell, RefCell};

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, NoteKind, ScriptStep};
use lightcone_programs::ledger::split_payment;
use lightcone_programs::store::KEEPS;
use lightcone_words::translate;

use super::Protocol;
use crate::lesson::Names;
use crate::scenes::RunSpec;

/// The number of new values that a task accepts for a command. It leaves room for the gaps of removed commands.
const MAX_NEW_VALUES: u64 = 50;

/// A button at one moment of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The button's translated label.
    pub label: String,
    /// The button's action, or `None` if it is disabled now.
    pub act: Option<Act>,
}

/// A `command` line of the protocol file.
#[derive(Debug)]
pub(super) struct CommandSpec {
    label: &'static str,
    /// The node's name in the trace. Its index may depend on the settings.
    node: String,
    kind: Kind,
}

#[derive(Debug)]
enum Kind {
    /// A command for the node's program, and its argument. `None` stands for a new value each time.
    Order(&'static str, Option<u64>),
    /// Pauses the node, or resumes it under the given label.
    Pause(&'static str),
}

impl CommandSpec {
    pub(super) fn read(run: &RunSpec, fields: &[&'static str]) -> Result<Self, String> {
        const FORM: &str =
            "write `command: label | write NEXT at A` or `command: label | pause A | label to resume`";
        let (node, kind) = match *fields {
            [_, act, resume] => (act.strip_prefix("pause ").ok_or(FORM)?, Kind::Pause(resume)),
            [_, act] => {
                let (order, node) = act.rsplit_once(" at ").ok_or(FORM)?;
                let kind = match order.rsplit_once(' ') {
                    Some((what, "NEXT")) => Kind::Order(what, None),
                    Some((what, number)) if let Ok(number) = number.parse() => {
                        Kind::Order(what, Some(number))
                    }
                    _ => Kind::Order(order, Some(0)),
                };
                (node, kind)
            }
            _ => return Err(FORM.to_owned()),
        };
        let node = run.setup().nodes.swap_remove(Names::of(run).node(node)?.index()).name;
        Ok(Self { label: fields[0], node, kind })
    }

    fn command(&self, engine: &Engine) -> Command {
        let Some(index) = engine.trace().names().iter().position(|name| *name == self.node) else {
            return Command { label: translate(self.label).to_owned(), act: None };
        };
        let node = NodeId(index as u16);
        let is_paused = engine.check(&Act::Resume(node)).is_ok();
        let (label, act) = match self.kind {
            Kind::Pause(resume) if is_paused => (resume, Act::Resume(node)),
            Kind::Pause(_) => (self.label, Act::Pause(node)),
            Kind::Order(what, number) => {
                let number = number.unwrap_or_else(|| next_value(engine, what));
                (self.label, Act::Order { node, what: what.to_owned(), number })
            }
        };
        Command { label: translate(label).to_owned(), act: engine.check(&act).is_ok().then_some(act) }
    }
}

/// Returns the argument for a new command `name`. It skips the values on edited disks, so that a read shows which write
/// it has seen.
pub(super) fn next_value(engine: &Engine, name: &str) -> u64 {
    let (trace, mut value) = (engine.trace(), above_all_values(engine, name));
    let at_start = || trace.events().take_while(|it| trace.at(*it).0 == 0);
    while at_start()
        .any(|it| trace.label_word(it) == KEEPS && trace.label_number(it).map(u64::from) == Some(value))
    {
        value += 1;
    }
    value
}

/// Returns a number above every value written so far, and above every argument that the script or the user
/// gives to the command `name`.
fn above_all_values(engine: &Engine, name: &str) -> u64 {
    // Later commands count too, since a new one may be inserted before them.
    let recorded = engine.tape().actions().iter().filter_map(|it| number_of(&it.act, name));
    let written =
        engine.trace().notes().filter(|note| note.kind == NoteKind::Write).filter_map(|note| note.number);
    recorded.chain(written.map(u64::from)).fold(last_scripted(engine, name), u64::max).saturating_add(1)
}

/// Returns the amounts that no command of the script or the user has, with the round ones first.
pub(super) fn unused_amounts(engine: &Engine) -> Vec<u64> {
    let mut amounts = vec![20, 10, 30, 15, 25, 5];
    amounts.extend((1..50).filter(|it| it % 5 != 0));
    for action in engine.tape().actions() {
        if let Act::Order { number, .. } = action.act {
            amounts.retain(|it| *it != number);
        }
    }
    let amounts = RefCell::new(amounts);
    engine.setup().script.clone().retain(|step| {
        if let ScriptStep::Order(_, order) = step {
            amounts.borrow_mut().retain(|it| *it != u64::from(split_payment(order.number).1));
        }
        true
    });
    amounts.into_inner()
}

/// Returns the greatest argument that the script gives to the command `name`, or 0.
fn last_scripted(engine: &Engine, name: &str) -> u64 {
    let scripted = Cell::new(0);
    engine.setup().script.clone().retain(|step| {
        if let ScriptStep::Order(_, order) = step
            && order.what.as_str() == name
        {
            scripted.set(order.number.max(scripted.get()));
        }
        true
    });
    scripted.get()
}

/// Returns the argument of `act`, if it is the command `name`.
fn number_of(act: &Act, name: &str) -> Option<u64> {
    match act {
        Act::Order { what, number, .. } if what == name => Some(*number),
        _ => None,
    }
}

impl Protocol {
    /// Returns the protocol's buttons for the engine's current state.
    pub fn commands(&self, engine: &Engine) -> Vec<Command> {
        self.commands.iter().map(|spec| spec.command(engine)).collect()
    }

    /// Returns whether the protocol has a button that gives a node a command.
    pub(crate) fn has_commands(&self) -> bool {
        self.commands.iter().any(|spec| matches!(spec.kind, Kind::Order(..)))
    }

    /// Returns whether one of the protocol's buttons can produce the command `act`. A button that takes a new value
    /// each time cannot repeat that of the script, or of one of the `other` actions.
    pub(super) fn offers_command(&self, engine: &Engine, act: &Act, other: &[&Act]) -> bool {
        let Act::Order { node, what, number } = act else { return false };
        let is_new = || {
            let last = last_scripted(engine, what);
            (last + 1..=last + MAX_NEW_VALUES).contains(number)
                && other.iter().all(|it| number_of(it, what) != Some(*number))
        };
        self.commands.iter().any(|spec| match spec.kind {
            Kind::Order(own, fixed) if own == what => {
                engine.trace().names().get(node.index()) == Some(&spec.node)
                    && fixed.map_or_else(is_new, |fixed| fixed == *number)
            }
            Kind::Order(..) | Kind::Pause(_) => false,
        })
    }

    /// Rewrites a button's English label at the end of a lesson's action, as in `at 1 s Bob reads`, in the syntax of
    /// a command. `earlier` is the number of commands before it. Returns `None` if `text` ends in no label.
    pub(crate) fn spell_command(&self, engine: &Engine, text: &str, earlier: u64) -> Option<String> {
        self.commands.iter().find_map(|spec| {
            let Kind::Order(what, number) = spec.kind else { return None };
            let (time, label) = text.split_at_checked(text.len().checked_sub(spec.label.len())?)?;
            let number = number.unwrap_or_else(|| last_scripted(engine, what) + 1 + earlier);
            label.eq_ignore_ascii_case(spec.label).then(|| format!("{time}{what} {number} at {}", spec.node))
        })
    }
}
