//! Finds and labels the events that decide a protocol's run: a scenario's key events, and those that violate
//! a property.

use lightcone_course::lesson::Pick;
use lightcone_diagram::{EventFilter, Spotlight, Staging, View};
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};

use super::framing::Decisive;
use crate::logic::lab::scenario::KeyEvent;

/// Maximum number of decisions in a run for each of them to stay in view.
const MAX_RARE_DECISIONS: usize = 4;

/// Returns the message that `event` sends or receives, or else the one that its node is reacting to.
fn message_of(trace: &Trace, event: EventId) -> Option<MessageId> {
    trace.message(event).or_else(|| trace.message(arrival_before(trace, event)?))
}

/// Returns the message that a node sent at the instant of `event`, if that is its crash.
fn sent_before_crash(trace: &Trace, event: EventId) -> Option<MessageId> {
    let earlier = std::iter::successors(trace.previous(event), |event| trace.previous(*event));
    let mut at_once =
        earlier.take_while(|it| trace.kind(event) == EventKind::Crash && trace.at(*it) == trace.at(event));
    trace.message(at_once.find(|it| trace.kind(*it) == EventKind::Send)?)
}

/// Returns the arrival to which `event` is a reaction, or `event` if it is an arrival itself.
fn arrival_before(trace: &Trace, event: EventId) -> Option<EventId> {
    let same_turn = std::iter::successors(Some(event), |event| trace.previous(*event));
    same_turn
        .take_while(|it| trace.turn_of(*it) == trace.turn_of(event) && trace.kind(*it).is_noticed())
        .find(|it| trace.kind(*it) == EventKind::Receive)
}

/// Returns the times of `event` and of its direct cause.
pub(super) fn times(trace: &Trace, event: EventId) -> Decisive {
    Decisive { cause: trace.at(origin(trace, event)), at: trace.at(event) }
}

/// Returns the send event of the message to which `event` is a reaction, or else `event`.
pub(super) fn origin(trace: &Trace, event: EventId) -> EventId {
    arrival_before(trace, event).and_then(|arrival| trace.cause_elsewhere(arrival)).unwrap_or(event)
}

/// Returns the visible decisions up to `end`, unless there are so many that they are routine. A local event
/// that matches `spotlight` counts as a decision.
pub(super) fn rare_decisions(
    trace: &Trace,
    filter: &EventFilter,
    spotlight: &[Pick],
    end: TrueTime,
) -> Vec<EventId> {
    let is_decision = |event: &EventId| match trace.kind(*event) {
        EventKind::Local => spotlight.iter().any(|pick| pick.is_like(trace, *event)),
        kind => kind == EventKind::Decide,
    };
    let shown = trace.events().filter(|event| !filter.hides(*event) && trace.at(*event) <= end);
    let all = Vec::from_iter(shown.filter(is_decision));
    if all.len() <= MAX_RARE_DECISIONS { all } else { Vec::new() }
}

/// Returns the disk writes between the first and the last of `keys` that match `spotlight`.
pub(super) fn writes(trace: &Trace, keys: &[KeyEvent], spotlight: &[Pick]) -> Vec<Decisive> {
    let Some((first, last)) = keys.first().zip(keys.last()) else { return Vec::new() };
    let is_shown = |event: &EventId| {
        trace.kind(*event) == EventKind::Write && spotlight.iter().any(|pick| pick.is_like(trace, *event))
    };
    let between = trace.events().filter(|event| (first.event..=last.event).contains(event));
    between.filter(is_shown).map(|event| times(trace, event)).collect()
}

/// Returns the disk write whose value `event` replaces, if `event` is a disk write.
pub(super) fn overwritten(trace: &Trace, event: EventId) -> Option<EventId> {
    if trace.kind(event) != EventKind::Write {
        return None;
    }
    let mut earlier = std::iter::successors(trace.previous(event), |event| trace.previous(*event));
    earlier.find(|it| trace.kind(*it) == EventKind::Write && trace.label_word(*it) == trace.label_word(event))
}

/// Removes the label of each local event that is named in `words` and only repeats what its node did last, unless it
/// is selected or has to be labelled.
pub(super) fn drop_repeated_labels(trace: &Trace, words: &[&str], view: &View, light: &mut Spotlight) {
    let is_listed =
        |event: &EventId| trace.kind(*event) == EventKind::Local && words.contains(&trace.label_word(*event));
    for event in trace.events().filter(is_listed) {
        let mut earlier = std::iter::successors(trace.previous(event), |event| trace.previous(*event));
        let last = earlier.find(|it| trace.kind(*it) != EventKind::Receive);
        let is_selected = view.selected_event().is_some_and(|it| trace.turn_of(it) == trace.turn_of(event));
        if last.is_some_and(|last| trace.label(last) == trace.label(event))
            && !is_selected
            && !light.named_events.contains(&event)
        {
            light.tags.entry(event).or_default();
        }
    }
}

/// Labels `keys`, the events of `evidence`, and the messages that caused them.
pub(super) fn label(
    trace: &Trace,
    keys: &[KeyEvent],
    evidence: &[EventId],
    staging: &mut Staging<'_>,
    light: &mut Spotlight,
) {
    staging.key_events = keys.iter().rev().map(|key| (key.event, key.label.to_string())).collect();
    let events =
        Vec::from_iter(staging.key_events.iter().map(|(event, _)| *event).chain(evidence.iter().copied()));
    let message = |event: &EventId| message_of(trace, *event).or_else(|| sent_before_crash(trace, *event));
    let messages = Vec::from_iter(events.iter().filter_map(message));
    light.named_messages.extend(&messages);
    light.messages.extend(&messages);
    light.events.extend(messages.iter().filter_map(|message| trace.sent(*message)));
    light.events.extend(&events);
    light.named_events.extend(events);
}
