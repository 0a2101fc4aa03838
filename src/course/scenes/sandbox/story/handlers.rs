//! Describes the handler calls that a failure depends on, and selects those for the short version of the
//! story.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, EventId, Sort};
use lightcone_engine::sim::EventKind;
use lightcone_exercises::sandbox::EffectKind;
use lightcone_words::say;

use super::chain::{Chain, ClockError, Dependency};
use super::faults::{Arrival, Faults};
use super::order::Order;
use super::replay::{Change, Replay, Step};
use super::{Sentence, listed, names};

/// The target number of sentences in the short version of a failure's explanation. An explanation that
/// exceeds the target by only one sentence is kept whole.
const SHORT: usize = 6;

/// The maximum number of key handler calls selected for the short explanation of a failure. A key call is one
/// that wrote a field on which the failure directly depends.
const MAX_KEYS: usize = 5;

/// The maximum number of field changes listed for a handler whose writes do not affect the failure.
const MAX_UNNEEDED: usize = 2;

/// The minimum size, in bytes, for tracing a field's value back to its origin. Two equal values of at least
/// this size are assumed to be copies of each other. Shorter values are often equal by coincidence.
const MIN_COPIED: usize = 3;

/// A handler call that the story describes.
struct NarratedCall<'a> {
    index: usize,
    step: &'a Step,
    need: Dependency,
    arrival: Option<Arrival>,
    /// The receive event of the message that this handler's message overtook, if any.
    overtaken: Option<EventId>,
    is_main: bool,
}

/// Describes the handlers that the failure depends on, and those that received a late, duplicated or altered
/// message.
pub(super) fn describe(replay: &Replay<'_>, chain: &Chain, faults: &Faults, order: &Order) -> Vec<Sentence> {
    let mut all: Vec<NarratedCall<'_>> = Vec::new();
    for (index, step) in replay.steps.iter().enumerate().filter(|(_, it)| it.call.is_some()) {
        let arrival = step.input.and_then(|input| faults.arrivals.get(&input).copied());
        let unneeded = || arrival.map(|_| Dependency { depth: u32::MAX, ..Dependency::default() });
        if let Some(need) = chain.0.get(&index).cloned().or_else(unneeded) {
            let overtaking = order.overtaking.filter(|(early, _)| *early == index);
            all.push(NarratedCall {
                index,
                step,
                need,
                arrival,
                overtaken: overtaking.and_then(|(_, late)| replay.steps[late].input),
                is_main: arrival.is_some() || order.main.contains(&index),
            });
        }
    }
    pick(replay, &mut all, SHORT.saturating_sub(faults.sentences.len() + 1));
    let is_repeat = |one: &NarratedCall<'_>, next: &NarratedCall<'_>| {
        let (trace, Some((first, second))) = (replay.trace, one.step.input.zip(next.step.input)) else {
            return false;
        };
        let input = |event| (trace.kind(event), trace.label_word(event), trace.received_payload(event));
        !one.is_main
            && !next.is_main
            && (one.step.node, one.step.face) == (next.step.node, next.step.face)
            && trace.kind(first) != EventKind::Restart
            && input(first) == input(second)
            && !faults.sentences.iter().any(|it| (first..second).contains(&it.event))
    };
    let read: BTreeSet<usize> = chain.0.values().flat_map(|need| need.fields.iter().copied()).collect();
    all.chunk_by(is_repeat).map(|repeats| sentence(replay, repeats, &read)).collect()
}

/// Selects the handlers for the short story:
///
/// - those whose writes the failure depends on directly, and the origins of the values that they copied;
/// - restarts that change a relevant field;
/// - the first handler affected by each crash or clock error;
/// - then the others closest to the failure, until there are `room` in total.
fn pick(replay: &Replay<'_>, all: &mut [NarratedCall<'_>], room: usize) {
    let keys = all.iter_mut().rev().filter(|it| it.need.depth == 0 && it.step.input.is_some());
    keys.take(MAX_KEYS).for_each(|it| it.is_main = true);
    let keys = all.iter().filter(|it| it.is_main);
    let values = keys.flat_map(|&NarratedCall { step, ref need, .. }| {
        need.key_fields.iter().map(move |&it| (it, &step.after[it]))
    });
    for (field, value) in values.filter(|(_, value)| value.len() >= MIN_COPIED).collect::<Vec<_>>() {
        let is_source =
            |it: &&mut NarratedCall<'_>| it.need.fields.contains(&field) && it.step.after[field] == *value;
        all.iter_mut().find(is_source).into_iter().for_each(|source| source.is_main = true);
    }
    let (mut crashes, mut clocks) = (BTreeSet::new(), BTreeSet::new());
    for told in all.iter_mut() {
        let known = crashes.len();
        crashes.extend(told.need.crashes.iter().copied());
        told.need.clock = told.need.clock.filter(|_| clocks.insert(told.step.node));
        let is_restart = told.step.input.is_some_and(|it| replay.trace.kind(it) == EventKind::Restart);
        told.is_main |= is_restart && !told.need.fields.is_empty();
        told.is_main |= crashes.len() > known || told.need.clock.is_some();
    }
    let watched: BTreeSet<usize> = all.iter().flat_map(|it| it.need.key_fields.iter().copied()).collect();
    let mut others: Vec<usize> = (0..all.len()).filter(|&index| !all[index].is_main).collect();
    others.order_by_key(|&index| {
        let NarratedCall { need, step, .. } = &all[index];
        (step.input.is_none(), need.fields.is_disjoint(&watched), need.depth, Reverse(index))
    });
    let room = room.saturating_sub(all.len() - others.len());
    let room = if others.len() <= room + 1 { others.len() } else { room };
    others.into_iter().take(room).for_each(|index| all[index].is_main = true);
}

/// Returns one sentence for `repeats`: a single handler call, or consecutive calls on one node with equal
/// inputs. `read` holds the indices of the fields that are relevant to the failure, whose changes are
/// mentioned in preference to others.
fn sentence(replay: &Replay<'_>, repeats: &[NarratedCall<'_>], read: &BTreeSet<usize>) -> Sentence {
    let (trace, first, last) = (replay.trace, &repeats[0], &repeats[repeats.len() - 1]);
    let is_key = first.is_main && !first.need.key_fields.is_empty();
    let is_needed = |field: usize| match is_key {
        true => first.need.key_fields.contains(&field),
        false => repeats.iter().any(|it| it.need.fields.contains(&field)),
    };
    let mut changes = replay.changes(&first.step.before, &last.step.after);
    match first.is_main && !changes.iter().any(|it| is_needed(it.field)) {
        true => {
            // A field that most handlers write, such as a counter, says little about this one.
            let own = || replay.steps.iter().filter(|it| it.node == first.step.node);
            let is_rare =
                |field| own().filter(|it| it.written().any(|it| it == field)).count() * 2 <= own().count();
            let rank = |change: &Change| (read.contains(&change.field), is_rare(change.field));
            let best = changes.iter().map(rank).max();
            changes.retain(|it| Some(rank(it)) == best);
            changes.truncate(MAX_UNNEEDED);
        }
        false => changes.retain(|it| is_needed(it.field)),
    }
    let mut sentence = with_changes(first.step.event(), &input(replay, repeats), &changes);
    // A start without commands has no event of its own, so its tag would stand at another handler's.
    if first.step.input.is_none() && first.step.outputs.is_empty() {
        sentence.tag.clear();
    }
    let outputs: Vec<EventId> = repeats.iter().flat_map(|it| it.need.outputs.iter().copied()).collect();
    let is_same = |one: &EventId, next: &EventId| {
        let [one, next] =
            [*one, *next].map(|it| (trace.kind(it), trace.message(it).map(|it| trace.payload(it))));
        one == next && one.1.is_some()
    };
    for alike in outputs.chunk_by(is_same).filter(|_| !is_key) {
        let to = names(trace, alike.iter().filter_map(|it| trace.message(*it)).map(|it| trace.receiver(it)));
        sentence.text.push(' ');
        sentence.text += &match trace.kind(alike[0]) {
            // Otherwise the receiver's sentence lists the message's fields.
            EventKind::Send if first.is_main && changes.is_empty() => {
                say!("story.sends", message = replay.quote(alike[0]), to)
            }
            EventKind::Send => say!("story.sends", message = trace.label_word(alike[0]), to),
            EventKind::Write => say!("story.writes").to_owned(),
            _ => say!("story.notes", label = trace.spoken_label(alike[0])),
        };
    }
    // The only effect of a late or duplicated message may be to postpone a timer.
    let is_bare = first.arrival.is_some() && changes.is_empty() && outputs.is_empty();
    let effects = last.step.call.iter().flat_map(|call| &call.outcome.effects);
    for timer in effects.filter(|it| is_bare || last.need.timers.contains(it)) {
        if let EffectKind::Timer { ref name, ms: Some(ms) } = timer.kind {
            sentence.text.push(' ');
            sentence.text += &say!("story.sets", name, time = Duration::millis(ms.into()));
        }
    }
    sentence.turns = repeats.iter().map(|told| told.index).collect();
    sentence.events = repeats.iter().filter_map(|it| it.step.input).chain(outputs).collect();
    sentence.messages = sentence.events.iter().filter_map(|it| trace.message(*it)).collect();
    Sentence { is_main: first.is_main, has_fault: first.arrival.is_some(), ..sentence }
}

/// Describes the input that triggered the handler calls, as in `N0 gets Add(1) from N1`.
fn input(replay: &Replay<'_>, repeats: &[NarratedCall<'_>]) -> String {
    let (trace, first) = (replay.trace, &repeats[0]);
    let node = replay.actor(first.step);
    let Some(event) = first.step.input else { return say!("story.starts", node) };
    let messages = repeats.iter().filter_map(|it| trace.message(it.step.input?));
    let senders: BTreeSet<_> =
        messages.map(|message| (trace.sender(message), replay.sender(message))).collect();
    let senders: Vec<String> = senders.into_iter().map(|(_, name)| name).collect();
    let what = match trace.kind(event) {
        EventKind::Timer | EventKind::Local => say!("story.timer", node, name = trace.label_word(event)),
        EventKind::Receive => {
            let (message, from) = (replay.quote(event), listed(&senders));
            match first.arrival {
                None => say!("story.gets", node, message, from),
                Some(Arrival::Late(time)) => say!("story.gets-late", node, message, from, time),
                Some(Arrival::Again) => say!("story.gets-again", node, message, from),
                Some(Arrival::Altered) => say!("story.gets-altered", node, message, from),
            }
        }
        _ => say!("story.restarts", node),
    };
    let what = match first.overtaken {
        Some(event) => say!("story.overtakes", what, message = trace.label_word(event)),
        None => what,
    };
    match first.need.clock {
        Some(ClockError::Jump) => say!("story.after-jump", what),
        Some(ClockError::Offset(ms)) => match Duration::millis(ms.unsigned_abs()) {
            time if ms > 0 => say!("story.while-ahead", what, time),
            time => say!("story.while-behind", what, time),
        },
        None if repeats.len() > senders.len().max(1) => say!("story.times", what, n = repeats.len()),
        None => what,
    }
}

/// Builds a sentence from `what` and a list of field changes, in the form `WHAT: count 1 → 2.`
pub(super) fn with_changes(event: EventId, what: &str, all: &[Change]) -> Sentence {
    let Some(first) = all.first() else { return Sentence::new(event, say!("story.plain", what)) };
    let changes = all.iter().map(|it| it.text.as_str()).collect::<Vec<_>>().join("; ");
    let text = say!("story.changes", what, changes);
    Sentence { changes, tag: first.tag.clone(), ..Sentence::new(event, text) }
}
