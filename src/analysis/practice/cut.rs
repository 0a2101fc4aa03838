//! The kind `cut`: whether a cut is consistent, and the latest consistent one before it.

use lightcone_words::{say, translated};

use super::figure::{Figure, events_on, id};
use super::{Marking, Mistake, Size, Slip, Task};
use crate::Frontier;
use crate::lettered::Run;

/// The task on the cut of this name, or on the first.
pub(super) fn task(run: &Run, name: &str) -> Result<Task, String> {
    match run.cuts.iter().find(|cut| name.is_empty() || cut.name == name) {
        Some(cut) => {
            let count = |lane| events_on(run, lane).take(cut.counts.get(lane).copied().unwrap_or(0)).count();
            Ok(Task::Cut((0..run.lanes.len()).map(count).collect()))
        }
        None if run.cuts.is_empty() => Err(translated!("practice.figure.no-cut").to_owned()),
        None => {
            let cuts: Vec<&str> = run.cuts.iter().map(|cut| cut.name.as_str()).collect();
            Err(say!("practice.figure.unknown-cut", name, cuts = cuts.join(", ")))
        }
    }
}

fn frontier(counts: &[usize]) -> Frontier {
    Frontier::of_counts(counts.iter().map(|&count| count as u32).collect())
}

pub(super) fn reduced(figure: &Figure, counts: &[usize]) -> Vec<usize> {
    frontier(counts).reduced(&figure.causality).counts().iter().map(|&count| count as usize).collect()
}

/// The ends of the first message that is sent inside and received outside.
fn in_flight(figure: &Figure, counts: &[usize]) -> Option<[usize; 2]> {
    frontier(counts)
        .in_flight(&figure.trace)
        .find_map(|transit| Some([transit.sent.index(), transit.received?.index()]))
}

/// The ends of the first message that is received inside and sent outside.
fn orphan(figure: &Figure, counts: &[usize]) -> Option<[usize; 2]> {
    let breach = frontier(counts).breach(&figure.trace, &figure.causality)?;
    Some([breach.sent.index(), breach.received.index()])
}

/// Whether a harmless message crosses the right cut. Except in a small figure, giving up the orphans must also make a new one.
pub(super) fn has_trap(figure: &Figure, given: &[usize], is_consistent: bool, size: Size) -> bool {
    let right = reduced(figure, given);
    let mut without_orphans = given.to_vec();
    for breach in frontier(given).breaches(&figure.trace, &figure.causality) {
        let count = &mut without_orphans[figure.lane(breach.received.index())];
        *count = (*count).min(figure.trace.own_count(breach.received) as usize - 1);
    }
    (right == given) == is_consistent
        && in_flight(figure, &right).is_some()
        && (is_consistent || size == Size::Small || without_orphans != right)
}

pub(super) fn mark(figure: &Figure, given: &[usize], verdict: Option<bool>, counts: &[usize]) -> Marking {
    let Some(is_consistent) = verdict else {
        return Mistake::unfinished(translated!("practice.cut.unjudged"));
    };
    match (is_consistent, orphan(figure, given)) {
        (true, Some(ends)) => {
            let [send, receive] = ends.map(|event| figure.name(event));
            Err(Mistake::new(Slip::Orphan, say!("practice.cut.orphan", send, receive), &ends, &[]))
        }
        (false, None) => Err(match in_flight(figure, given) {
            Some(ends) => Mistake::new(
                Slip::InFlight,
                say!("practice.cut.in-flight", message = figure.path(&ends)),
                &[],
                &ends,
            ),
            None => Mistake::new(Slip::Other, translated!("practice.cut.uncrossed").to_owned(), &[], &[]),
        }),
        (false, Some(_)) if counts == given => Mistake::unfinished(translated!("practice.cut.unmoved")),
        _ => mark_moved(figure, given, counts),
    }
}

fn mark_moved(figure: &Figure, given: &[usize], counts: &[usize]) -> Marking {
    let first_between = |inner: &[usize], outer: &[usize]| {
        let (inner, outer) = (frontier(inner), frontier(outer));
        figure.events().find(|&event| {
            outer.contains(&figure.trace, id(event)) && !inner.contains(&figure.trace, id(event))
        })
    };
    if let Some(added) = first_between(given, counts) {
        return Err(Mistake::new(
            Slip::Other,
            say!("practice.cut.forward", event = figure.name(added)),
            &[added],
            &[],
        ));
    }
    if let Some(ends) = orphan(figure, counts) {
        let [send, receive] = ends.map(|event| figure.name(event));
        return Err(Mistake::new(Slip::Orphan, say!("practice.cut.still-orphan", send, receive), &ends, &[]));
    }
    let Some(lost) = first_between(counts, &reduced(figure, given)) else { return Ok(()) };
    Err(Mistake::new(Slip::TooEarly, say!("practice.cut.too-early", event = figure.name(lost)), &[lost], &[]))
}
