//! The menu of a node, which lists what it can do next. Its name, its card and its dots all open it.

use lightcone_course::protocols::task::FaultKind;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, MessageRef, NodeStatus};
use lightcone_words::say;

use super::protocol::edits::{self, Edit, When};
use super::protocol::{self, receive};
use super::{actions, disks, loaded, moment, partition};
use crate::logic::lesson::protocol_task;
use crate::{Model, Msg};

/// The maximum number of messages that the menu lists itself. More are listed in a submenu.
const MAX_MESSAGES: usize = 2;

/// An entry of a node's menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The translated label.
    pub label: String,
    /// The entry's effect.
    pub choice: Choice,
}

/// The effect of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Choice {
    /// Changes the run, through [`apply`].
    Edit(Edit),
    /// Delivers a message that is in flight, through [`receive::receive`].
    Receive(MessageRef),
    /// Opens a submenu with the entries of [`messages`].
    Messages,
    /// Opens the dialog that edits the disks at the start of the run.
    EditDisk,
    /// Opens a submenu with the ways to partition the network around the node.
    Partition,
    /// Opens the dialog that sets the node's wall clock.
    SetClock,
}

impl Entry {
    fn new(label: impl Into<String>, choice: Choice) -> Self {
        Self { label: label.into(), choice }
    }

    fn act(label: impl Into<String>, when: When, act: Act) -> Self {
        Self::new(label, Choice::Edit(Edit::Act(when, act)))
    }
}

/// Returns the entries for `node` that apply at `when`, in three groups: its commands, the messages that it can
/// receive together with its disk, and its faults and repairs.
pub fn entries(model: &Model, node: NodeId, when: When) -> [Vec<Entry>; 3] {
    let is_stale = node.index() >= model.engine().setup().nodes.len()
        || matches!(when, When::Event(event) if event.index() >= model.trace().len());
    if is_stale {
        return Default::default();
    }
    let mut arrivals = if is_on_screen(model, when) { messages(model, node) } else { Vec::new() };
    if arrivals.len() > MAX_MESSAGES {
        arrivals = vec![Entry::new(say!("menu.receive"), Choice::Messages)];
    }
    if when == When::Now && disks::is_editable(model, node) {
        arrivals.push(Entry::new(say!("disks.edit"), Choice::EditDisk));
    }
    [commands(model, node, when), arrivals, faults(model, node, when)]
}

/// Returns an entry for each message that `node` can receive at the displayed time.
pub fn messages(model: &Model, node: NodeId) -> Vec<Entry> {
    let receivable = receive::receivable(model, node).into_iter();
    receivable.map(|(label, message)| Entry::new(label, Choice::Receive(message))).collect()
}

/// Returns the displayed nodes whose menu has an entry at the displayed time.
pub fn nodes(model: &Model) -> Vec<NodeId> {
    let mut nodes = actions::shown_nodes(model);
    nodes.retain(|node| entries(model, *node, When::Now).iter().any(|group| !group.is_empty()));
    nodes
}

/// Returns whether any node's menu can have an entry. A task may allow only actions on messages.
pub fn is_offered(model: &Model) -> bool {
    const OF_NODES: [FaultKind; 4] =
        [FaultKind::Crash, FaultKind::Pause, FaultKind::Partition, FaultKind::Clock];
    OF_NODES.into_iter().any(|kind| protocol_task::allows_kind(model, kind))
        || protocol_task::has_menus(model)
        || !actions::commands(model).is_empty()
}

/// Makes the change that an entry offers, as one undo step.
pub fn apply(model: &mut Model, edit: &Edit) {
    match edit {
        // A protocol, a task and a lesson each intercept the message, and choose the time themselves.
        Edit::Act(When::Now, act) if model.features().is_previewed || model.is_guided() => {
            model.dispatch(Msg::Act(act.clone()));
        }
        Edit::Act(When::Now, act) => actions::apply(model, std::slice::from_ref(act)),
        _ => loaded::edit(model, edit),
    }
}

/// Returns whether `when` is the displayed moment. Only then does the diagram show which messages are in flight.
fn is_on_screen(model: &Model, when: When) -> bool {
    let When::Event(event) = when else { return when == When::Now };
    model.trace().turn_of(event) == model.position().turn && model.trace().at(event) == model.shown_now()
}

fn commands(model: &Model, node: NodeId, when: When) -> Vec<Entry> {
    let Some(open) = protocol::current(model) else { return Vec::new() };
    let has_only_buttons = model.features().is_task && !protocol_task::has_menus(model);
    let offers = match when {
        When::Now if has_only_buttons => return task_commands(model, node),
        _ if has_only_buttons => Vec::new(),
        When::Event(event) if !edits::is_down_after(model, event) => {
            open.offers(&moment::engine_after(model, event), node)
        }
        When::Now if model.engine().status(node) != NodeStatus::Down => open.offers(model.engine(), node),
        When::Start | When::Event(_) | When::Now => Vec::new(),
    };
    offers.into_iter().map(|offer| Entry::act(offer.label, when, offer.act)).collect()
}

/// Returns the commands that the open task lets the learner give to `node`.
fn task_commands(model: &Model, node: NodeId) -> Vec<Entry> {
    let mut entries = Vec::new();
    for command in actions::commands(model) {
        if let Some(Msg::Act(act)) = command.msg
            && matches!(act, Act::Order { node: own, .. } if own == node)
        {
            entries.push(Entry::act(command.text, When::Now, act));
        }
    }
    entries
}

fn faults(model: &Model, node: NodeId, when: When) -> Vec<Entry> {
    // A node that a fault adds, such as an attacker, is not the protocol's to fail.
    let can_fail = !(model.features().has_dots && model.engine().is_agent(node));
    let mut entries = match when {
        When::Event(event) => faults_at_dot(model, event),
        When::Now if can_fail => faults_now(model, node),
        When::Start | When::Now => Vec::new(),
    };
    if can_fail
        && protocol_task::allows_kind(model, FaultKind::Partition)
        && !partition::around(model, node, When::Now).is_empty()
    {
        entries.push(Entry::new(say!("menu.partition"), Choice::Partition));
    }
    if can_fail && protocol_task::allows_kind(model, FaultKind::Clock) {
        entries.push(Entry::new(say!("menu.set-clock-dialog"), Choice::SetClock));
    }
    entries
}

fn faults_at_dot(model: &Model, event: EventId) -> Vec<Entry> {
    let mut entries = Vec::new();
    for offer in edits::of_dot(model, event) {
        let Some(edit) = offer.edit else { continue };
        entries.push(Entry::new(offer.label, Choice::Edit(edit.clone())));
        // The repairs of other nodes are listed too, but only their usual form.
        if let Edit::Act(when, Act::Restart(node)) = edit
            && node == model.trace().node(event)
            && is_wipeable(model, node)
        {
            let label = say!("edits.here", action = edits::repair_label(model, &Act::Wipe(node)));
            entries.push(Entry::act(label, when, Act::Wipe(node)));
        }
    }
    entries
}

fn faults_now(model: &Model, node: NodeId) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut add = |label: &str, act| entries.push(Entry::act(label, When::Now, act));
    for (label, act) in [(say!("menu.crash"), Act::Crash(node)), (say!("menu.pause"), Act::Pause(node))] {
        if model.engine().check(&act).is_ok() && protocol_task::allows(model, &act) {
            add(label, act);
        }
    }
    if actions::can_repair(model, &Act::Resume(node)) {
        add(say!("menu.resume"), Act::Resume(node));
    }
    if actions::can_repair(model, &Act::Restart(node)) {
        add(say!("menu.restart"), Act::Restart(node));
        if is_wipeable(model, node) {
            add(say!("menu.wipe"), Act::Wipe(node));
        }
    }
    // Every node is on one side of a partition, but a link has only two ends.
    for heal in actions::heals(model) {
        if !matches!(heal, Act::Heal { from, to } if from != node && to != node) {
            add(&edits::repair_label(model, &heal), heal);
        }
    }
    entries
}

fn is_wipeable(model: &Model, node: NodeId) -> bool {
    let id = &model.engine().setup().nodes[node.index()].name;
    !model.features().is_task && protocol::current(model).is_some_and(|open| open.is_wipeable(id))
}
