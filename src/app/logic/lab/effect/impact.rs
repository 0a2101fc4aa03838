//! Reads from a trace what a fault did to each message.

use std::collections::BTreeMap;

use lightcone_diagram::is_left_out;
use lightcone_engine::base::{Duration, MessageId, TrueTime};
use lightcone_engine::sim::{FateEntry, FateUnit, Outcome, SpanKind, Trace};
use lightcone_faults::{fates, ids};

/// The shortest delay that counts. Even the fast links and processors of a mixed network take some time.
pub(super) const MIN_DELAY: Duration = Duration::micros(100);

/// The effect of delivering a message before it is due. Its size is the time saved.
const DELIVERED_EARLY: &str = "delivered early";

/// A way in which a fault affects a message, from most to least serious.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Harm {
    Lost,
    Unreadable,
    Altered,
    Forged,
    Duplicated,
    Queued,
    Delayed,
}

/// The most serious thing that a fault did to one message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Impact<'a> {
    pub message: MessageId,
    pub harm: Harm,
    /// The trace's name for the cause, such as `stale address`.
    pub effect: &'a str,
    /// The total delay that the fault added to the message, less the time that an early delivery saved.
    pub delay: Duration,
}

/// Returns the messages that `fault` has affected, in the order in which they were sent.
pub(crate) fn impacts<'a>(trace: &'a Trace, fault: &str) -> Vec<Impact<'a>> {
    let mut all = BTreeMap::<MessageId, Impact<'_>>::new();
    for mut entry in trace.fates() {
        entry.size = entry.size.saturating_sub(time_paused(trace, &entry).0);
        if (entry.effect, entry.copy) == (DELIVERED_EARLY, 0)
            && let Some(impact) = all.get_mut(&entry.message)
        {
            impact.delay = Duration(impact.delay.0.saturating_sub(entry.size));
        }
        let Some(harm) = harm(trace, &entry, fault) else { continue };
        let new = Impact { message: entry.message, harm, effect: entry.effect, delay: Duration::ZERO };
        let impact = all.entry(entry.message).or_insert(new);
        if harm < impact.harm {
            *impact = Impact { delay: impact.delay, ..new };
        }
        if entry.unit == FateUnit::Nanos && entry.copy == 0 {
            impact.delay = Duration(impact.delay.0.saturating_add(entry.size));
        }
    }
    // Only the delay of the original is counted.
    let has_copies = |it: &Impact<'_>| trace.fate(it.message).iter().any(|entry| entry.copy > 0);
    all.into_values()
        .filter(|it| it.harm < Harm::Queued || it.delay > Duration::ZERO || has_copies(it))
        .collect()
}

/// Returns how much of a message's wait at its receiver was due to a pause. The engine attributes the whole wait
/// to the fault that slows processors.
fn time_paused(trace: &Trace, entry: &FateEntry<'_>) -> Duration {
    if entry.effect != fates::RUN_QUEUE
        || trace.sent(entry.message).is_some_and(|it| trace.at(it) == entry.at)
    {
        return Duration::ZERO;
    }
    let (receiver, arrival) =
        (trace.receiver(entry.message), TrueTime(entry.at.0.saturating_sub(entry.size)));
    let pauses = trace.spans().filter(|it| it.kind == SpanKind::Pause && it.nodes.contains(&receiver));
    let overlaps =
        pauses.map(|it| it.to.unwrap_or(entry.at).min(entry.at).0.saturating_sub(it.from.max(arrival).0));
    Duration(overlaps.sum())
}

fn harm(trace: &Trace, entry: &FateEntry<'_>, fault: &str) -> Option<Harm> {
    if entry.fault != fault {
        // The engine attributes a foreign encoding to the network, as it does an unreadable forgery.
        let is_misread = fault == ids::HOMOGENEOUS
            && (entry.fault, entry.effect) == (fates::NETWORK, fates::GARBLED)
            && trace.fate(entry.message).iter().all(|it| it.effect != fates::POSES_AS);
        return is_misread.then_some(Harm::Unreadable);
    }
    match entry.effect {
        // Another copy of the message has arrived.
        fates::DUPLICATE_DISCARDED => None,
        _ if entry.outcome == Outcome::Lost => Some(Harm::Lost),
        fates::TAMPERED | fates::FLIP => Some(Harm::Altered),
        fates::POSES_AS => Some(Harm::Forged),
        fates::COPY => Some(Harm::Duplicated),
        _ if entry.unit != FateUnit::Nanos || entry.size < MIN_DELAY.0 => None,
        fates::QUEUED => Some(Harm::Queued),
        _ => Some(Harm::Delayed),
    }
}

/// Returns whether the diagram draws `message` when it leaves out the labels in `hidden`.
pub(crate) fn is_drawn(trace: &Trace, hidden: &[String], message: MessageId) -> bool {
    trace.sent(message).is_some_and(|sent| !is_left_out(trace, hidden, sent))
}

/// Returns the first of the most serious impacts, preferring messages that the diagram draws.
pub(crate) fn first<'a>(trace: &Trace, hidden: &[String], impacts: &[Impact<'a>]) -> Option<Impact<'a>> {
    let worst = impacts.iter().min_by_key(|it| it.harm)?;
    let drawn = impacts.iter().find(|it| it.harm == worst.harm && is_drawn(trace, hidden, it.message));
    Some(*drawn.unwrap_or(worst))
}
