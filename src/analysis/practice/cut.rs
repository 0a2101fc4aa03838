//! The `cut` problem: decide whether a cut is consistent, and find the largest consistent cut within it.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;
use lightcone_words::{say, translated};

use super::figure::{Figure, events_on, id};
use super::{GradeResult, Mistake, MistakeKind, Size, Task};
use crate::lettered::Run;
use crate::{Causality, Frontier};

/// Creates the task for the cut called `name`, or for the first cut if `name` is empty.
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

/// Returns the send and receive of the first message that is sent inside `cut` and received outside.
fn in_flight(trace: &Trace, cut: &Frontier) -> Option<[EventId; 2]> {
    cut.in_flight(trace).find_map(|transit| Some([transit.sent, transit.received?]))
}

/// Returns whether the cut `given` makes an instructive problem whose answer is `is_consistent`.
///
/// The solution, which is the largest consistent cut within `given`, must have a message in flight. Unless
/// `size` is small, repairing an inconsistent cut must also take several rounds: removing the receives whose
/// sends lie outside must expose another such receive.
pub(super) fn has_trap(figure: &Figure, given: &[usize], is_consistent: bool, size: Size) -> bool {
    let right = reduced(figure, given);
    let mut without_orphans = given.to_vec();
    for breach in frontier(given).breaches(&figure.trace, &figure.causality) {
        let count = &mut without_orphans[figure.lane(breach.received.index())];
        *count = (*count).min(figure.trace.own_count(breach.received) as usize - 1);
    }
    (right == given) == is_consistent
        && in_flight(&figure.trace, &frontier(&right)).is_some()
        && (is_consistent || size == Size::Small || without_orphans != right)
}

pub(super) fn mark(figure: &Figure, given: &[usize], verdict: Option<bool>, counts: &[usize]) -> GradeResult {
    let Some(is_consistent) = verdict else {
        return Mistake::unfinished(translated!("practice.cut.unjudged"));
    };
    let name = |ends: [EventId; 2]| figure.path(&ends.map(EventId::index));
    mark_verdict(&figure.trace, &figure.causality, &frontier(given), is_consistent, &name)?;
    if !is_consistent && counts == given {
        return Mistake::unfinished(translated!("practice.cut.unmoved"));
    }
    mark_moved(figure, given, counts)
}

/// Grades `is_consistent`, the learner's answer to whether `cut` is consistent. Works on any trace. `name`
/// describes a message, given its send and receive events.
///
/// # Errors
/// Returns a mistake that points to the message which disproves the answer, or which probably misled the
/// learner.
pub fn mark_verdict(
    trace: &Trace,
    causality: &Causality,
    cut: &Frontier,
    is_consistent: bool,
    name: &dyn Fn([EventId; 2]) -> String,
) -> GradeResult {
    Err(match (is_consistent, cut.breach(trace, causality), in_flight(trace, cut)) {
        (true, Some(breach), _) => {
            let ends = [breach.sent, breach.received];
            let says = say!("practice.cut.orphan", message = name(ends));
            Mistake::new(MistakeKind::Orphan, says, &ends.map(EventId::index), &[])
        }
        (false, None, Some(ends)) => {
            let says = say!("practice.cut.in-flight", message = name(ends));
            Mistake::new(MistakeKind::InFlight, says, &[], &ends.map(EventId::index))
        }
        (false, None, None) => {
            Mistake::new(MistakeKind::Other, translated!("practice.cut.uncrossed").to_owned(), &[], &[])
        }
        _ => return Ok(()),
    })
}

fn mark_moved(figure: &Figure, given: &[usize], counts: &[usize]) -> GradeResult {
    let first_between = |inner: &[usize], outer: &[usize]| {
        let (inner, outer) = (frontier(inner), frontier(outer));
        figure.events().find(|&event| {
            outer.contains(&figure.trace, id(event)) && !inner.contains(&figure.trace, id(event))
        })
    };
    if let Some(added) = first_between(given, counts) {
        return Err(Mistake::new(
            MistakeKind::Other,
            say!("practice.cut.forward", event = figure.name(added)),
            &[added],
            &[],
        ));
    }
    if let Some(breach) = frontier(counts).breach(&figure.trace, &figure.causality) {
        let ends = [breach.sent.index(), breach.received.index()];
        let [send, receive] = ends.map(|event| figure.name(event));
        return Err(Mistake::new(
            MistakeKind::Orphan,
            say!("practice.cut.still-orphan", send, receive),
            &ends,
            &[],
        ));
    }
    let Some(lost) = first_between(counts, &reduced(figure, given)) else { return Ok(()) };
    Err(Mistake::new(
        MistakeKind::TooEarly,
        say!("practice.cut.too-early", event = figure.name(lost)),
        &[lost],
        &[],
    ))
}
