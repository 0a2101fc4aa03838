//! The changes that a dot or a message of a protocol's diagram offers.

use lightcone_diagram::defended;
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, TrueTime, WallReading};
use lightcone_engine::sim::{Act, EventKind, MessageRef, MessageState, Trace};
use lightcone_words::say;

use super::{acting, controls, receive, schedule, with_source};
use crate::logic::lab::clock;
use crate::logic::lesson::protocol_task;
pub use crate::state::lab::edit::{Edit, When};
use crate::state::session::schedule::{Intervention, Schedule, Source, target_of};
use crate::state::titles;
use crate::{Model, message_named};

/// The delay that is added to a message whose flight takes no time.
const MIN_DELAY: Duration = Duration::millis(100);

/// A menu entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The entry's label.
    pub label: String,
    /// The change to make, or `None` if it is not possible here.
    pub edit: Option<Edit>,
}

impl Offer {
    fn new(label: impl Into<String>, edit: Edit) -> Self {
        Self { label: label.into(), edit: Some(edit) }
    }
}

/// Returns the crash, pause, repairs and removals that are possible directly after `event`.
pub fn of_dot(model: &Model, event: EventId) -> Vec<Offer> {
    let trace = model.trace();
    let Some(schedule) = schedule(model).filter(|_| event.index() < trace.len()) else {
        return Vec::new();
    };
    let (node, turn) = (trace.node(event), trace.turn_of(event));
    let here = |label: String, act| Offer::new(label, Edit::Act(When::Event(event), act));
    let earlier = Vec::from_iter(schedule.interventions.iter().filter(|it| it.turn <= turn));
    let repairs = open_repairs(model, &earlier);
    let process = model.engine().whole_processes(&[node]);
    // A node that a fault adds, such as an attacker, is not the protocol's to fail.
    let can_fail = !is_down_after(model, event) && !model.engine().is_agent(node);
    let mut offers = Vec::new();
    if can_fail {
        offers.push(here(say!("edits.crash").to_owned(), Act::Crash(node)));
    }
    if can_fail && !process.iter().any(|it| repairs.contains(&Act::Resume(*it))) {
        offers.push(here(say!("edits.pause").to_owned(), Act::Pause(node)));
    }
    for repair in repairs {
        offers.push(here(say!("edits.here", action = repair_label(model, &repair)), repair));
    }
    for intervention in earlier.iter().filter(|it| it.turn == turn) {
        let removal =
            process.iter().find_map(|it| removal_label(&intervention.act, *it)).zip(intervention.index);
        offers.extend(removal.map(|(label, index)| Offer::new(label, Edit::Remove(index))));
    }
    allowed(model, offers)
}

/// Returns whether the node of `event` is down after that event, and after the actions that directly follow it.
pub(crate) fn is_down_after(model: &Model, event: EventId) -> bool {
    let (trace, Some(schedule)) = (model.trace(), schedule(model)) else { return false };
    let earlier = Vec::from_iter(schedule.interventions.iter().filter(|it| it.turn <= trace.turn_of(event)));
    let (repairs, process) =
        (open_repairs(model, &earlier), model.engine().whole_processes(&[trace.node(event)]));
    trace.kind(event) == EventKind::Crash || process.iter().any(|it| repairs.contains(&Act::Restart(*it)))
}

/// Omits the offers that the open task forbids.
fn allowed(model: &Model, mut offers: Vec<Offer>) -> Vec<Offer> {
    if model.features().is_task {
        offers
            .retain(|offer| offer.edit.as_ref().is_some_and(|edit| protocol_task::allows_edit(model, edit)));
    }
    offers
}

/// Returns the repairs for the faults among `interventions` that still last after them.
fn open_repairs(model: &Model, interventions: &[&Intervention]) -> Vec<Act> {
    let whole = |nodes: &[NodeId]| model.engine().whole_processes(nodes);
    // A repair of any node of a process repairs the whole process.
    let is_same = |one: &Act, other: &Act| match (one, other) {
        (Act::Restart(one), Act::Restart(other) | Act::Wipe(other))
        | (Act::Resume(one), Act::Resume(other)) => whole(&[*one]).contains(other),
        (Act::Join { group: one }, Act::Join { group: other }) => whole(one) == whole(other),
        _ => one == other,
    };
    let mut open = Vec::new();
    for Intervention { act, .. } in interventions {
        open.retain(|repair| !is_same(repair, act));
        let repair = match act {
            Act::Crash(node) => {
                open.retain(|repair| !is_same(repair, &Act::Resume(*node)));
                Act::Restart(*node)
            }
            Act::Pause(node) => Act::Resume(*node),
            Act::Partition { group, .. } => Act::Join { group: group.clone() },
            Act::Cut { from, to, .. } => Act::Heal { from: *from, to: *to },
            _ => continue,
        };
        if !open.contains(&repair) {
            open.push(repair);
        }
    }
    open
}

/// Returns the name of a repair, such as "Restart Coordinator".
pub fn repair_label(model: &Model, repair: &Act) -> String {
    match repair {
        Act::Restart(node) => say!("edits.restart", node = model.shown_name(*node)),
        Act::Wipe(node) => say!("edits.wipe", node = model.shown_name(*node)),
        Act::Resume(node) => say!("edits.resume", node = model.shown_name(*node)),
        Act::Join { group } => {
            let names = Vec::from_iter(group.iter().map(|node| model.shown_name(*node)));
            say!("edits.reconnect", nodes = titles::listed(&names))
        }
        Act::Heal { from, to } => {
            say!("edits.heal-link", from = model.shown_name(*from), to = model.shown_name(*to))
        }
        _ => say!("edits.heal").to_owned(),
    }
}

/// Returns the label of the entry that removes `act` from a dot of `node`, if it belongs there.
fn removal_label(act: &Act, node: NodeId) -> Option<&'static str> {
    match act {
        Act::Crash(own) if *own == node => Some(say!("edits.remove-crash")),
        Act::Pause(own) if *own == node => Some(say!("edits.remove-pause")),
        Act::Restart(own) | Act::Wipe(own) if *own == node => Some(say!("edits.remove-restart")),
        Act::Resume(own) if *own == node => Some(say!("edits.remove-resume")),
        Act::SetClock(own, _) if *own == node => Some(say!("edits.remove-clock")),
        Act::Partition { group, .. } if group.contains(&node) => Some(say!("edits.remove-partition")),
        _ => None,
    }
}

/// Returns what can be done to the message `name`.
pub fn of_message(model: &Model, name: MessageRef) -> Vec<Offer> {
    let offers = with_source(model, |source| offers_for_message(model, source, name));
    allowed(model, offers.flatten().unwrap_or_default())
}

fn offers_for_message(model: &Model, source: Source<'_>, name: MessageRef) -> Option<Vec<Offer>> {
    let message = message_named(source.trace, name)?;
    let acts = model.engine().tape().actions().iter().map(|action| &action.act);
    let own = Vec::from_iter(acts.filter(|act| is_on_message(act, name)));
    let label =
        if receive::is_only_chosen(model, name) { say!("receive.remove") } else { say!("edits.restore") };
    let restore = Offer::new(label, Edit::Restore(name));
    if own.contains(&&Act::Drop(name)) {
        return Some(vec![restore]);
    }
    let so_far: u64 = own.iter().map(|act| if let Act::Delay(_, by) = act { by.0 } else { 0 }).sum();
    let extra = extra_delay(source.trace, message);
    // An action is tied to the send event, so it cannot reach a resend, even if only that has arrived.
    let is_resend = defended::resend_number(source.trace, message, name.copy).is_some();
    let is_replaced = defended::resends(source.trace, message) > 0
        && source
            .trace
            .fate(message)
            .iter()
            .any(|it| it.copy == name.copy && defended::is_drawn(source.trace, it));
    let is_lost = source.trace.state(message) == MessageState::Lost || is_replaced;
    let is_alive = !is_resend && !model.engine().is_internal(name.from, name.to) && (!is_lost || so_far > 0);
    let when = |is_possible: bool, label: String, edit| Offer { label, edit: is_possible.then_some(edit) };
    let mut offers = vec![
        when(is_alive, say!("edits.lose").to_owned(), Edit::Message(Act::Drop(name))),
        when(
            is_alive,
            say!("edits.delay", time = extra),
            Edit::Message(Act::Delay(name, Duration(so_far) + extra)),
        ),
        when(is_alive, say!("edits.duplicate").to_owned(), Edit::Message(Act::Duplicate(name))),
        when(
            is_alive && rival(source, name).is_some(),
            say!("edits.first").to_owned(),
            Edit::DeliverFirst(name),
        ),
    ];
    if receive::is_receivable(model, name) {
        offers.insert(0, Offer::new(say!("receive.now"), Edit::Act(When::Now, Act::Deliver(name))));
    }
    offers.extend((!own.is_empty()).then_some(restore));
    Some(offers)
}

fn is_on_message(act: &Act, name: MessageRef) -> bool {
    target_of(&mut act.clone()).is_some_and(|own| *own == name || name.copy > 0 && is_copied(act, name))
}

/// Returns whether `act` duplicates the message of which `name` is a copy.
fn is_copied(act: &Act, name: MessageRef) -> bool {
    *act == Act::Duplicate(MessageRef { copy: 0, ..name })
}

/// Returns twice the flight time of `message`, rounded to two significant digits.
fn extra_delay(trace: &Trace, message: MessageId) -> Duration {
    let flight = trace.first_arrival(message).zip(trace.sent(message));
    let nanos = flight.map_or(0, |(arrival, sent)| trace.at(arrival).since(trace.at(sent)).0) * 2;
    if nanos < Duration::millis(1).0 {
        return MIN_DELAY;
    }
    let unit = 10_u64.pow(nanos.ilog10() - 1);
    Duration((nanos + unit / 2) / unit * unit)
}

/// Returns the first arrival of another message at the receiver of `name`, while that is in flight.
fn rival(source: Source<'_>, name: MessageRef) -> Option<EventId> {
    let (trace, message) = (source.trace, message_named(source.trace, name)?);
    let first = source.arrivals_after(trace.sent(message)?).find(|event| trace.node(*event) == name.to)?;
    // The message's own arrival may be hidden, and thus precede `first`.
    trace.first_arrival(message).is_none_or(|own| own > first).then_some(first)
}

/// Makes `edit` as one undo step, and plays its consequences.
pub fn apply(model: &mut Model, edit: &Edit) {
    if let Edit::Act(When::Now, act) = edit {
        return acting::apply(model, std::slice::from_ref(act));
    }
    model.finish_rerun();
    controls::pause(model);
    let Some(mut schedule) = schedule(model) else { return };
    let mut removed_at = None;
    match edit {
        Edit::Message(act) => {
            if let Act::Drop(name) | Act::Delay(name, _) = act {
                schedule.restore(*name);
                schedule.forget_delivery(*name);
            }
            with_source(model, |source| schedule.add_to_message(source, act.clone()));
        }
        Edit::Restore(name) => {
            removed_at = remove(&mut schedule, |it| is_on_message(&it.act, *name));
        }
        Edit::Remove(index) => {
            removed_at = remove(&mut schedule, |it| it.index == Some(*index));
            with_source(model, |source| schedule.detach_from(source.trace, *index));
        }
        Edit::Act(..) | Edit::SetClock(..) | Edit::DeliverFirst(_) => {
            let Some(new) = with_source(model, |source| intervention(model, source, edit)).flatten() else {
                return;
            };
            schedule.insert(new);
        }
    }
    // Only wall-clock timestamps show the effect of a changed clock.
    if matches!(edit, Edit::SetClock(..)) && clock::choices(model).chosen.is_empty() {
        clock::choose(model, "wall".to_owned());
    }
    acting::replace_actions(model, &schedule, removed_at);
}

/// Removes the interventions that `is_unwanted` accepts. Returns the earliest one's turn.
fn remove(schedule: &mut Schedule, is_unwanted: impl Fn(&Intervention) -> bool) -> Option<u64> {
    let turn = schedule.interventions.iter().find(|it| is_unwanted(it))?.turn;
    schedule.interventions.retain(|it| !is_unwanted(it));
    Some(turn)
}

fn intervention(model: &Model, source: Source<'_>, edit: &Edit) -> Option<Intervention> {
    let turn_of = |event: EventId| (event.index() < source.trace.len()).then(|| source.trace.turn_of(event));
    let place = |when: When, act: Act| match when {
        When::Start => Some(source.at_time(act, 0, TrueTime::ZERO)),
        When::Now => Some(source.at_time(act, model.position().turn, model.shown_now())),
        When::Event(event) if matches!(act, Act::SetClock(..)) => {
            Some(source.before_turn(act, turn_of(event)?))
        }
        When::Event(event) => Some(source.after_turn(act, turn_of(event)?)),
    };
    match edit {
        Edit::Act(when, act) => place(*when, act.clone()),
        Edit::SetClock(when, node, offset) => {
            let mut new = place(*when, Act::SetClock(*node, WallReading(0)))?;
            new.act = Act::SetClock(*node, WallReading((new.at.0 as i64).saturating_add(*offset)));
            Some(new)
        }
        Edit::DeliverFirst(name) => Some(source.overtaking(*name, rival(source, *name)?)),
        Edit::Message(_) | Edit::Restore(_) | Edit::Remove(_) => None,
    }
}
