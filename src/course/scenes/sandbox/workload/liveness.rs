//! The liveness checks of workloads. Without them, a program that never replies would satisfy every safety
//! rule.

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{SpanKind, Trace};
use lightcone_words::{fill_parts, say};

use super::calls::Call;
use super::rules::{Finding, indices, posted};
use super::totals::Totals;
use super::workload_plan::{Kind, TRIES, WorkloadPlan};
use super::{Liveness, Rule};

/// Returns a liveness violation that exists at time `now`, such as an overdue reply.
pub(super) fn check(
    timetable: &WorkloadPlan,
    calls: &[Call],
    trace: &Trace,
    now: TrueTime,
) -> Option<Finding> {
    let due = timetable.due();
    match timetable.workload.liveness {
        Liveness::All => {
            let open = indices(calls, |it| it.answered.is_none() && now >= due).next()?;
            let (call, time) = (&calls[open], Duration::millis(due.since(calls[open].at).0 / 1_000_000));
            let sentence = say!("workload.unanswered.all", who = call.who, request = call.request(), time);
            Some(Finding::new(say!("workload.unanswered.all.label"), sentence, [open]))
        }
        Liveness::Local => local(calls, trace).or_else(|| last_reads(timetable, calls, due)),
        Liveness::Majority if timetable.kind == Kind::Score => {
            let late: Vec<usize> = indices(calls, |it| it.gave_up.is_some()).collect();
            (now >= due && late.len() * 2 > calls.len()).then(|| {
                let sentence = say!("workload.unanswered.half", late = late.len(), all = calls.len());
                Finding::new(say!("workload.unanswered.label"), sentence, late)
            })
        }
        Liveness::Majority => {
            // Clients take turns, so one client's attempts are consecutive.
            let tries = &calls[calls.len().checked_sub(TRIES)?..];
            let (who, is_change) = (tries[0].who, tries[0].is_change());
            let is_miss = |it: &Call| {
                it.at >= due && it.gave_up.is_some() && (it.who, it.is_change()) == (who, is_change)
            };
            tries.iter().all(is_miss).then(|| {
                let node = trace.shown_name(tries[0].node);
                let sentence = match is_change {
                    true => say!("workload.unanswered.changes", who, node),
                    false => say!("workload.unanswered.reads", who, node),
                };
                Finding::new(
                    say!("workload.unanswered.tries.label"),
                    sentence,
                    calls.len() - TRIES..calls.len(),
                )
            })
        }
    }
}

/// Reports the first call that timed out although its node was running throughout.
fn local(calls: &[Call], trace: &Trace) -> Option<Finding> {
    let is_owed = |call: &Call| {
        let mut outages =
            trace.spans().filter(|span| span.kind == SpanKind::Outage && span.nodes == [call.node]);
        call.gave_up.is_some_and(|end| {
            !outages.any(|span| span.from <= end && span.to.is_none_or(|to| to >= call.at))
        })
    };
    let index = indices(calls, is_owed).next()?;
    let (call, node) = (&calls[index], trace.shown_name(calls[index].node));
    let sentence = say!("workload.unanswered.local", who = call.who, request = call.request(), node);
    Some(Finding::new(say!("workload.unanswered.label"), sentence, [index]))
}

/// Returns whether the nodes have already converged, so that the run can end early. Every surviving node must
/// have answered a read made at or after `timetable.early_reads()`. Those reads must pass the same check as a
/// run's final reads.
pub(super) fn agree_early(timetable: &WorkloadPlan, calls: &[Call]) -> bool {
    let Some(since) = timetable.early_reads() else { return false };
    let has_read =
        |node| calls.iter().any(|call| call.node == node && call.at >= since && call.answered.is_some());
    NodeId::first(timetable.workload.nodes).all(|node| timetable.is_dead(node) || has_read(node))
        && last_reads(timetable, calls, since).is_none()
}

/// Checks the reads made from `since` onwards. Reports reads that disagree, or that miss an addition
/// acknowledged by a surviving node.
fn last_reads(timetable: &WorkloadPlan, calls: &[Call], since: TrueTime) -> Option<Finding> {
    let reads: Vec<usize> = indices(calls, |call| call.at >= since && call.answered.is_some()).collect();
    let is_late = timetable.early_reads().is_some();
    let mut pairs = reads.iter().flat_map(|one| reads.iter().map(move |other| (*one, *other)));
    if timetable.workload.rule != Rule::Counter {
        return pairs.find_map(|(one, other)| {
            let post = *calls[one].posts().iter().find(|it| !calls[other].posts().contains(it))?;
            let sentence = match is_late {
                true => say!("workload.late.posts", one = calls[one].who, post, other = calls[other].who),
                false => say!("workload.last.posts", one = calls[one].who, post, other = calls[other].who),
            };
            let concerned = posted(calls, post).into_iter().chain([one, other]);
            Some(Finding::new(fill_parts!(say!("workload.missing"), post), sentence, concerned))
        });
    }
    let additions = || indices(calls, Call::is_change);
    let is_certain = |it: &Call| it.answered.is_some() && !timetable.is_dead(it.node);
    let lacking = reads.iter().find_map(|&read| {
        let (who, total) = (calls[read].who, calls[read].reply_value());
        let totals = Totals::without(total, calls, &is_certain)?;
        let sum = totals.certain;
        let sentence = match totals.are_several() {
            true if is_late => totals.appended_to(&say!("workload.late.others", who, total, sum), total),
            false if is_late => say!("workload.late.sum", who, total, sum),
            true => totals.appended_to(&say!("workload.last.others", who, total, sum), total),
            false => say!("workload.last.sum", who, total, sum),
        };
        Some(Finding::new(totals.label(total), sentence, additions().chain([read])))
    });
    lacking.or_else(|| {
        let (first, second) =
            pairs.find(|(one, other)| calls[*one].reply_value() != calls[*other].reply_value())?;
        let (one, other, total) = (&calls[first], &calls[second], calls[first].reply_value());
        let sentence = match is_late {
            true => {
                say!(
                    "workload.late.totals",
                    one = one.who,
                    total,
                    other = other.who,
                    own = other.reply_value()
                )
            }
            false => {
                say!(
                    "workload.last.totals",
                    one = one.who,
                    total,
                    other = other.who,
                    own = other.reply_value()
                )
            }
        };
        let label = fill_parts!(say!("workload.last.totals.label"), who = one.who, total);
        Some(Finding::new(label, sentence, additions().chain([first, second])))
    })
}
