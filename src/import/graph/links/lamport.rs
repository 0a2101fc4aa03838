//! Checks that logged Lamport clocks increase from cause to effect. Must not depend on how the causes were
//! found.

use std::collections::{BTreeMap, BTreeSet};

use crate::graph::rebuild::Errors;
use crate::log::Log;

/// Reports each event whose Lamport clock does not exceed those of its causes. Each is reported once, against
/// the cause with the highest clock.
pub(super) fn check(log: &Log, previous: &[Option<u32>], arrows: &[(u32, u32)], errors: &mut Errors) {
    let before = (0..).zip(previous).filter_map(|(event, &before)| Some((before?, event)));
    let mut worst = BTreeMap::new();
    for (cause, effect) in before.chain(arrows.iter().copied()).filter(|&step| is_wrong(log, step)) {
        let known = worst.entry(effect).or_insert(cause);
        *known = std::cmp::max_by_key(*known, cause, |&it| clock(log, it));
    }
    worst.into_iter().for_each(|(effect, cause)| errors.lamport(log, effect, cause));
}

/// Looks for a single event whose Lamport clock explains all violations. If one exists, reports it and
/// returns its index with a consistent clock value.
pub(super) fn blame(log: &Log, arrows: &[(u32, u32)], errors: &mut Errors) -> Option<(u32, u32)> {
    if log.events.iter().any(|event| event.lamport == 0) {
        return None;
    }
    // Lines that are merely out of order contradict no message and repeat no clock value.
    let mut readings = BTreeSet::new();
    let are_distinct = log.events.iter().all(|event| readings.insert((event.host, event.lamport)));
    if are_distinct && !arrows.iter().any(|&step| is_wrong(log, step)) {
        return None;
    }
    let mut last = vec![None; log.hosts.len()];
    let hosts = (0..).zip(log.events.iter().map(|event| usize::from(event.host)));
    let in_file = hosts.filter_map(|(event, host)| Some((last[host].replace(event)?, event)));
    let steps: Vec<(u32, u32)> = in_file.chain(arrows.iter().copied()).collect();
    let wrong = || steps.iter().copied().filter(|&step| is_wrong(log, step));
    let (first, second) = wrong().next()?;
    let mut suspects =
        [second, first].into_iter().filter(|&it| wrong().all(|step| step.0 == it || step.1 == it));
    suspects.find_map(|event| {
        let cause = steps.iter().filter(|it| it.1 == event).map(|it| it.0).max_by_key(|&it| clock(log, it));
        let effect = steps.iter().filter(|it| it.0 == event).map(|it| it.1).min_by_key(|&it| clock(log, it));
        let fitting = cause.map_or(0, |cause| clock(log, cause)).checked_add(1)?;
        if effect.is_some_and(|effect| clock(log, effect) <= fitting) {
            return None;
        }
        match clock(log, event) < fitting {
            true => errors.lamport(log, event, cause?),
            false => errors.lamport_ahead(log, event, effect?),
        }
        Some((event, fitting))
    })
}

/// Warns if most events have a number that behaves like a Lamport time, but would be wrong as one. That is not an
/// error, because the number may mean something else.
pub(super) fn warn_of_unchecked(
    log: &Log,
    previous: &[Option<u32>],
    arrows: &[(u32, u32)],
    errors: &mut Errors,
) {
    if log.links.counters.is_empty() || log.links.counters.len() * 2 < log.events.len() {
        return;
    }
    let mut counters = Vec::from_iter(log.events.iter().map(|it| Some(it.lamport).filter(|&it| it > 0)));
    for &(event, counter) in &log.links.counters {
        counters[event as usize].get_or_insert(counter);
    }
    let counted = |(cause, effect): (u32, u32)| {
        Some(((cause, counters[cause as usize]?), (effect, counters[effect as usize]?)))
    };
    let on_hosts = (0..).zip(previous).filter_map(|(event, &before)| counted((before?, event)));
    let messages = arrows.iter().copied().filter_map(counted);
    let rising = on_hosts.clone().filter(|(cause, effect)| cause.1 < effect.1).count();
    // A number that every receive repeats is part of the message.
    let is_payload = messages.clone().all(|(cause, effect)| cause.1 == effect.1);
    if is_payload || rising * 2 < on_hosts.clone().count() {
        return;
    }
    let falling = on_hosts.filter(|(cause, effect)| cause.1 > effect.1);
    let wrong = messages.filter(|(cause, effect)| cause.1 >= effect.1).chain(falling);
    let unchecked = wrong.filter(|(cause, effect)| clock(log, cause.0) == 0 || clock(log, effect.0) == 0);
    if let Some((cause, effect)) = unchecked.min_by_key(|(_, effect)| effect.0) {
        errors.unchecked_counter(log, effect, cause);
    }
}

fn is_wrong(log: &Log, (cause, effect): (u32, u32)) -> bool {
    (1..=clock(log, cause)).contains(&clock(log, effect))
}

/// Returns an event's logged Lamport clock, or 0 if it has none.
fn clock(log: &Log, event: u32) -> u32 {
    log.events[event as usize].lamport
}
