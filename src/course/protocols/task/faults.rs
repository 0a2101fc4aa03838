//! Counts the faults of a run, and finds the changes that a task does not allow.

use lightcone_engine::sim::{Act, Engine};

use super::given::Replay;
use super::{FaultKind, ProtocolTask};
use crate::protocols::released;
use crate::scenes::RunSpec;

/// The maximum number of actions that a learner may add. Repairs and commands are free, so this limits the time that
/// grading takes.
pub const MAX_ACTIONS: usize = 100;

/// The actions of a run, as a task sees them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Faults {
    /// The role of each action on the run's tape.
    pub roles: Vec<Role>,
    /// The first change that the task does not allow, if any. Exceeding the target is not one.
    pub breach: Option<Breach>,
    /// The number of the learner's commands that a node has put off, before a given fault. Nothing tells their messages
    /// from the given ones, so they could take that fault.
    pub put_off: usize,
}

/// The role of an action in a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Belongs to the given run.
    Given,
    /// Counts towards the target. The task may not allow its kind.
    Fault(FaultKind),
    /// Ends one of the learner's own faults.
    Repair,
    /// Is a command or a timeout that the task offers.
    Command,
    /// Only fixes the time of the next action.
    Timing,
    /// Is allowed in no task.
    Forbidden,
}

/// A change that a task does not allow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Breach {
    /// The run has another simulation, program or seed.
    Setup,
    /// The locked setting or switch with this name has changed, or an unlocked one has a value that is not on offer.
    Setting(String),
    /// The run has a fault of a kind that is not allowed.
    Kind(FaultKind),
    /// An action is [`Role::Forbidden`], or cannot be applied.
    Action,
    /// An action of the given run was removed or moved.
    StartingFault,
    /// The learner has added more than [`MAX_ACTIONS`] actions.
    TooLong,
}

impl Faults {
    /// Returns the number of faults that count towards the target.
    pub fn count(&self) -> usize {
        self.roles.iter().filter(|role| matches!(role, Role::Fault(_))).count()
    }
}

pub(super) fn count(task: &ProtocolTask, run: &RunSpec) -> Faults {
    let (start, actions) = (&task.start, run.tape.actions());
    let refused =
        |breach| Faults { roles: vec![Role::Forbidden; actions.len()], breach: Some(breach), put_off: 0 };
    if (run.scene.id, run.text(), run.seed) != (start.scene.id, start.text(), start.seed) {
        return refused(Breach::Setup);
    }
    // Each action may need another to fix its time.
    if actions.len() > start.tape.actions().len() + 2 * MAX_ACTIONS {
        return refused(Breach::TooLong);
    }
    let (mut replay, given) = (Replay::of(run), Replay::of(start));
    let mut missing = Vec::from_iter((0..given.len()).filter(|index| !given.act(*index).is_timing()));
    let mut rules = Rules::new(task, run);
    let mut roles = Vec::new();
    for (index, action) in actions.iter().enumerate() {
        match missing.iter().position(|it| replay.repeats(index, &given, *it)) {
            Some(place) => {
                missing.remove(place);
                rules.note_given(&action.act);
                roles.push(Role::Given);
            }
            None => {
                replay.note_added(index);
                roles.push(rules.role(&action.act));
            }
        }
    }
    let is_given_fault = |it: &usize| roles[*it] == Role::Given && FaultKind::of(&actions[*it].act).is_some();
    let before = 0..(0..actions.len()).rfind(is_given_fault).unwrap_or(0);
    let put_off = before.filter(|it| roles[*it] == Role::Command && replay.is_put_off(*it)).count();
    // In other tasks, released work may have such commands, but they cannot replace what the task asks for.
    let has_given = missing.is_empty() && (put_off == 0 || !task.has_menus);
    let breach = breach(task, run, &roles, has_given, replay.len() == actions.len());
    Faults { roles, breach, put_off }
}

fn breach(
    task: &ProtocolTask,
    run: &RunSpec,
    roles: &[Role],
    has_given: bool,
    is_applied: bool,
) -> Option<Breach> {
    if let Some(name) = changed_setting(task, run) {
        return Some(Breach::Setting(name));
    }
    if !has_given {
        return Some(Breach::StartingFault);
    }
    for role in roles {
        match role {
            Role::Fault(kind) if !task.kinds.contains(kind) => return Some(Breach::Kind(*kind)),
            Role::Forbidden => return Some(Breach::Action),
            _ => {}
        }
    }
    if !is_applied || task.has_menus && fires_hidden_timer(task, run, roles) {
        return Some(Breach::Action);
    }
    let added = roles.iter().filter(|role| !matches!(role, Role::Given | Role::Timing)).count();
    (added > MAX_ACTIONS).then_some(Breach::TooLong)
}

/// Returns whether one of the learner's timeouts fires a timer that the node's menu does not offer at that moment.
fn fires_hidden_timer(task: &ProtocolTask, run: &RunSpec, roles: &[Role]) -> bool {
    let mut engine = run.start();
    for (index, (action, role)) in run.tape.actions().iter().zip(roles).enumerate() {
        while engine.turns() < action.after_turn && engine.step().is_ok() {}
        if let (Act::Timeout(node), Role::Command) = (&action.act, role)
            && task.protocol.offers(&engine, *node).iter().all(|offer| offer.act != action.act)
        {
            return true;
        }
        if engine.actions_done() <= index {
            let _ = engine.follow_tape();
        }
    }
    false
}

/// Returns the name of a switch or dial whose value in `run` the task does not allow.
fn changed_setting(task: &ProtocolTask, run: &RunSpec) -> Option<String> {
    let (before, after) = (task.start.all_settings(), run.all_settings());
    if let Some((name, _)) = after.assume.iter().find(|(name, held)| before.assume.get(*name) != Some(held)) {
        return Some(name.clone());
    }
    let is_allowed = |name: &str| {
        let Ok((owner, dial)) = run.find_dial(name) else { return false };
        let value = after.dial(owner, dial);
        let mut offered = task.protocol.settings.iter().filter(|it| it.name == name);
        value == before.dial(owner, dial)
            || released::is_added_when_read(name)
            || task.unlocked.contains(&name) && offered.any(|it| it.choices.iter().any(|it| it.0 == value))
    };
    // The dials `protocol.*` are listed only where they are set.
    after.dials.keys().chain(before.dials.keys()).find(|name| !is_allowed(name)).cloned()
}

/// The state that decides the role of the learner's next action.
struct Rules<'a> {
    task: &'a ProtocolTask,
    /// The run before its first turn.
    first: Engine,
    /// The repairs that would end a fault of the learner's.
    own_repairs: Vec<Act>,
    /// The repairs that would end a given fault, and are therefore not the learner's to make.
    locked_repairs: Vec<Act>,
    /// The given actions, and the learner's commands so far.
    commands: Vec<&'a Act>,
}

impl<'a> Rules<'a> {
    fn new(task: &'a ProtocolTask, run: &RunSpec) -> Self {
        let commands = task.start.tape.actions().iter().map(|action| &action.act).collect();
        Self { task, first: run.start(), own_repairs: Vec::new(), locked_repairs: Vec::new(), commands }
    }

    fn note_given(&mut self, act: &Act) {
        let ended = if let Act::Wipe(node) = act { &Act::Restart(*node) } else { act };
        self.locked_repairs.retain(|repair| repair != ended);
        self.locked_repairs.extend(repair_of(act));
    }

    fn role(&mut self, act: &'a Act) -> Role {
        if act.is_timing() {
            return Role::Timing;
        }
        if let Some(kind) = FaultKind::of(act) {
            self.own_repairs.extend(repair_of(act));
            return Role::Fault(kind);
        }
        if self.locked_repairs.contains(act) {
            return Role::Forbidden;
        }
        if let Some(place) = self.own_repairs.iter().position(|repair| repair == act) {
            self.own_repairs.remove(place);
            return Role::Repair;
        }
        let (protocol, other) = (&self.task.protocol, &self.commands);
        let is_in_menu =
            || matches!(act, Act::Timeout(_)) || protocol.menu_has_command(&self.first, act, other);
        if protocol.offers_command(&self.first, act, other) || self.task.has_menus && is_in_menu() {
            self.commands.push(act);
            return Role::Command;
        }
        Role::Forbidden
    }
}

/// Returns the action that ends the fault `act`, if it lasts.
fn repair_of(act: &Act) -> Option<Act> {
    match act {
        Act::Crash(node) => Some(Act::Restart(*node)),
        Act::Pause(node) => Some(Act::Resume(*node)),
        Act::Partition { group, .. } => Some(Act::Join { group: group.clone() }),
        Act::Cut { from, to, .. } => Some(Act::Heal { from: *from, to: *to }),
        _ => None,
    }
}
