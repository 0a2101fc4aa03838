//! The buttons that are specific to a protocol, such as *Write* and *Pause*.

use std::cell::Cell;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, NoteKind, ScriptStep};
use lightcone_words::translate;

use super::{Protocol, checks};
use crate::lesson::Names;
use crate::scenes::RunSpec;

/// The greatest new value. Programs truncate their arguments, so a much greater one could repeat another.
const MAX_VALUE: u64 = u16::MAX as u64;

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

/// Returns the test of whether a value is new for the command `name`, so that a read shows which write it has seen. It
/// must differ from the values of the script, of edited disks and of the `other` actions.
pub(super) fn is_new_value(engine: &Engine, name: &str, other: &[&Act]) -> impl Fn(&u64) -> bool + use<> {
    let (mut taken, last) = (checks::values_on_disks(engine.trace()), last_scripted(engine, Some(name)));
    taken.extend(other.iter().filter_map(|it| number_of(it, name)));
    move |value| last < *value && *value <= MAX_VALUE && !taken.contains(value)
}

/// Returns the argument for a new command `name`. If possible, it is above every value so far.
pub(super) fn next_value(engine: &Engine, name: &str) -> u64 {
    // Later commands count too, since a new one may be inserted before them.
    let other = recorded(engine);
    let written =
        engine.trace().notes().filter(|note| note.kind == NoteKind::Write).filter_map(|note| note.number);
    let highest = other.iter().filter_map(|it| number_of(it, name)).chain(written.map(u64::from)).max();
    let mut values = (highest.unwrap_or(0)..=MAX_VALUE).skip(1).chain(1..=MAX_VALUE);
    values.find(is_new_value(engine, name, &other)).unwrap_or(0)
}

/// Returns a number above the arguments of all commands of any name, in the script and among the `other` actions.
pub(super) fn unique_value(engine: &Engine, other: &[&Act]) -> u64 {
    let numbers =
        other.iter().filter_map(|it| if let Act::Order { number, .. } = it { Some(*number) } else { None });
    numbers.fold(last_scripted(engine, None), u64::max).saturating_add(1)
}

/// Returns all the actions on the engine's tape.
pub(super) fn recorded(engine: &Engine) -> Vec<&Act> {
    engine.tape().actions().iter().map(|it| &it.act).collect()
}

/// Returns the greatest argument that the script gives to the command `name` or to any command, or 0.
fn last_scripted(engine: &Engine, name: Option<&str>) -> u64 {
    let scripted = Cell::new(0);
    engine.setup().script.clone().retain(|step| {
        if let ScriptStep::Order(_, order) = step
            && name.is_none_or(|name| order.what == name)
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

    /// Returns whether one of the protocol's buttons can produce the command `act`. `other` are the run's other actions.
    pub(super) fn offers_command(&self, engine: &Engine, act: &Act, other: &[&Act]) -> bool {
        let Act::Order { node, what, number } = act else { return false };
        let is_new = || is_new_value(engine, what, other)(number);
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
    ///
    /// A command that `is_given` keeps its value even if a disk has it, because students' solutions contain it.
    pub(crate) fn spell_command(
        &self,
        engine: &Engine,
        text: &str,
        earlier: u64,
        is_given: bool,
    ) -> Option<String> {
        self.commands.iter().find_map(|spec| {
            let Kind::Order(what, number) = spec.kind else { return None };
            let (time, label) = text.split_at_checked(text.len().checked_sub(spec.label.len())?)?;
            if !label.eq_ignore_ascii_case(spec.label) {
                return None;
            }
            let number = match number {
                Some(fixed) => fixed,
                None if is_given => last_scripted(engine, Some(what)) + 1 + earlier,
                None => (1..=MAX_VALUE).filter(is_new_value(engine, what, &[])).nth(earlier as usize)?,
            };
            Some(format!("{time}{what} {number} at {}", spec.node))
        })
    }
}
