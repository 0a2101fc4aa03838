//! Chooses the setting under which a fault shows best. The result depends only on the run and the bench.

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::{Comparison, StepKind, compare_trace};
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::Trace;
use lightcone_faults::{fates, ids};

use super::candidates;
use super::trial::{Bench, OPENING, Trial, opening, span};
use crate::logic::lab::effect::impact::{self, Harm, Impact};
use crate::state::page::Dials;

/// The shortest visible delay, as a percentage of the opening's duration.
const VISIBLE_PERCENT: u64 = 3;

/// The visibility of a fault in a run's first messages, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Grade {
    Nothing,
    /// So few messages arrive that there is no protocol left to watch.
    Stalled,
    /// The fault is visible, but could be mistaken for another.
    Effective,
    /// The fault shows its typical effect, such as a queue for a bandwidth limit.
    Characteristic,
}

/// The effect of a fault on a protocol, from least to most instructive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Consequence {
    None,
    /// The protocol recovers from losses, with extra messages that are few enough to follow.
    Recovery,
    /// A property is violated that is not violated without the fault.
    Violation,
    /// As for `Violation`, but the cause is easy to see: it is a replay, or affects only one kind of message.
    ClearViolation,
}

/// The merit of a trial. Earlier fields matter more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    grade: Grade,
    /// Whether the diagram draws the message that the Lab would name.
    is_drawn: bool,
    /// Whether the fault hits the protocol itself, rather than its clients.
    is_on_target: bool,
    consequence: Consequence,
}

/// Returns the dials under which the bench's fault shows best in `run`. They are empty if none affects its messages.
pub(crate) fn fit(bench: &Bench<'_>, run: &RunSpec) -> Dials {
    let mut chosen = Dials::new();
    let Some(base) = bench.run(run, true, &chosen) else { return chosen };
    let good = Score {
        grade: Grade::Characteristic,
        is_drawn: true,
        is_on_target: true,
        consequence: Consequence::None,
    };
    let ideal = bench.protocol.map_or(good, |_| Score { consequence: Consequence::ClearViolation, ..good });
    let is_drawing = run.drawing().is_some();
    let score_of = |dials: &Dials| {
        let trial = bench.run(run, false, dials)?;
        let score = score(bench, &trial, &base)?;
        Some(if is_drawing { for_drawing(score, &compare_trace(run, &trial.trace)) } else { score })
    };
    // A scene's own values may have been chosen to make a point.
    let is_tuned = run.scene.turns.iter().any(|(name, _)| name.split('.').next() == Some(bench.fault));
    // A drawing's own values for these faults leave their defences nothing to act on.
    let is_kept = is_drawing && ![ids::BANDWIDTH, ids::ADMINISTRATOR].contains(&bench.fault);
    let mut best = if is_kept || is_tuned && bench.protocol.is_none() { score_of(&chosen) } else { None };
    for candidate in candidates::of(bench.fault, &base.trace, bench.hidden(), is_drawing, bench.aim()) {
        // An empty run has nothing to score yet.
        if base.trace.messages() == 0 {
            return candidate.dials;
        }
        if best >= Some(if candidate.is_fallback { good } else { ideal }) {
            break;
        }
        let score = score_of(&candidate.dials);
        if score > best {
            best = score;
            chosen = candidate.dials;
        }
    }
    chosen
}

/// Returns all the dials that [`fit`] chooses from, and those that a stored link may hold.
pub(super) fn candidates(bench: &Bench<'_>, run: &RunSpec) -> Vec<Dials> {
    let Some(base) = bench.run(run, true, &Dials::new()) else { return Vec::new() };
    let with = |aim| candidates::of(bench.fault, &base.trace, bench.hidden(), run.drawing().is_some(), aim);
    with(bench.aim()).into_iter().chain(with(None)).map(|it| it.dials).collect()
}

/// Scores `trial` against `base`, the same run without the fault. Returns `None` if no message is affected.
fn score(bench: &Bench<'_>, trial: &Trial, base: &Trial) -> Option<Score> {
    let impacts = impact::impacts(&trial.trace, bench.fault);
    let named = impact::first(&trial.trace, bench.hidden(), &impacts)?;
    Some(Score {
        is_drawn: impact::is_drawn(&trial.trace, bench.hidden(), named.message),
        is_on_target: is_on_target(bench, &trial.trace, named, &impacts),
        consequence: consequence(trial, base, &impacts),
        grade: grade(bench.fault, &trial.trace, &base.trace, impacts),
    })
}

/// Returns whether the fault spares the protocol's clients as far as it can.
fn is_on_target(bench: &Bench<'_>, trace: &Trace, first: Impact<'_>, impacts: &[Impact<'_>]) -> bool {
    let Some(aim) = bench.aim() else { return true };
    let is_between_servers = |it: &Impact<'_>| !aim.involves_client(trace, it.message);
    match bench.fault {
        ids::LATENCY | ids::BANDWIDTH | ids::TRANSPORT_COST => true,
        // These faults hit a node, so they also affect the requests to that server.
        ids::TOPOLOGY | ids::HOMOGENEOUS => {
            is_between_servers(&first)
                && impacts.iter().all(|it| !aim.is_client(trace, trace.receiver(it.message)))
        }
        _ => impacts.iter().all(is_between_servers),
    }
}

/// Ranks every run with a missing, repeated or reordered step above those in which only the timing changes.
fn for_drawing(score: Score, run: &Comparison<'_>) -> Score {
    // The loss or duplication of a last message has no consequence to show.
    let is_action = |step: &usize| run.plan.steps[*step].kind != StepKind::Receive;
    let has_consequence =
        run.missing().iter().chain(&run.repeated()).any(is_action) || !run.swaps().is_empty();
    let consequence = if has_consequence { Consequence::ClearViolation } else { Consequence::Violation };
    match (score.consequence, score.grade) {
        (Consequence::None | Consequence::Recovery, Grade::Nothing | Grade::Stalled) => {
            Score { grade: Grade::Nothing, ..score }
        }
        (Consequence::None | Consequence::Recovery, _) => Score { grade: Grade::Stalled, ..score },
        (_, Grade::Stalled) => Score { grade: Grade::Effective, ..score },
        _ => Score { grade: Grade::Characteristic, consequence, ..score },
    }
}

fn consequence(trial: &Trial, base: &Trial, impacts: &[Impact<'_>]) -> Consequence {
    let (Some(with), Some(without)) = (&trial.ending, &base.ending) else { return Consequence::None };
    let kind = |it: &Impact<'_>| trial.trace.sent(it.message).map(|sent| trial.trace.label_word(sent));
    if with.new_failure(without).is_some() {
        let is_one_kind = impacts.windows(2).all(|pair| kind(&pair[0]) == kind(&pair[1]));
        let is_replay = impacts.iter().all(|it| it.harm == Harm::Forged);
        if is_one_kind || is_replay { Consequence::ClearViolation } else { Consequence::Violation }
    } else if impacts.iter().all(|it| it.harm == Harm::Lost)
        && with.time > without.time
        && (without.messages + 1..=without.messages + OPENING / 2).contains(&with.messages)
    {
        Consequence::Recovery
    } else {
        Consequence::None
    }
}

fn grade(fault: &str, trace: &Trace, base: &Trace, mut impacts: Vec<Impact<'_>>) -> Grade {
    let min_delay = span(trace).max(span(base)).0 / 100 * VISIBLE_PERCENT;
    impacts
        .retain(|it| it.message.index() < OPENING && (it.harm < Harm::Duplicated || it.delay.0 >= min_delay));
    if impacts.is_empty() {
        return Grade::Nothing;
    }
    if 3 * intact(trace) < intact(base) {
        return Grade::Stalled;
    }
    let has = |harm| impacts.iter().any(|it| it.harm == harm);
    let is_characteristic = match fault {
        ids::RELIABLE | ids::TOPOLOGY | ids::ADMINISTRATOR => has(Harm::Lost),
        ids::BANDWIDTH => has(Harm::Lost) || has(Harm::Queued),
        // An unreadable forgery looks like a loss.
        ids::SECURE => impacts.iter().any(|it| {
            matches!(it.harm, Harm::Altered | Harm::Forged)
                && arrives_without(trace, it.message, &[fates::GARBLED])
        }),
        // If every message is slow, the fault looks like latency.
        ids::HOMOGENEOUS => opening(trace).any(|message| {
            trace.first_arrival(message).is_some() && impacts.iter().all(|it| it.message != message)
        }),
        _ => true,
    };
    if is_characteristic { Grade::Characteristic } else { Grade::Effective }
}

/// Counts the genuine messages that arrive unchanged, up to the size of an opening.
fn intact(trace: &Trace) -> usize {
    let is_intact =
        |it: &MessageId| arrives_without(trace, *it, &[fates::GARBLED, fates::TAMPERED, fates::POSES_AS]);
    trace.message_ids().filter(is_intact).take(OPENING).count()
}

fn arrives_without(trace: &Trace, message: MessageId, effects: &[&str]) -> bool {
    trace.first_arrival(message).is_some()
        && trace.fate(message).iter().all(|it| !effects.contains(&it.effect))
}
