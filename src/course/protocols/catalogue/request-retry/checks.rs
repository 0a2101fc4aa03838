//! The properties of a client that retries its requests.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Act, Action, EventKind, RESTART_WITHOUT_DISK};
use lightcone_programs::commander::{BURN, DONE};
use lightcone_programs::thruster::BURNED;
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, mishaps, name_at, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

/// Returns the events at which the server executes a request. With idempotency keys, they are disk writes.
fn executions<'a>(run: &Evidence<'a>) -> impl Iterator<Item = EventId> + use<'a> {
    events(run, EventKind::Local, BURNED).chain(events(run, EventKind::Write, BURNED))
}

/// Checks that every acknowledged request had been executed.
pub(super) fn executed(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let is_skipped = |done: &EventId| {
        !executions(run).any(|burn| burn < *done && trace.label_number(burn) == trace.label_number(*done))
    };
    events(run, EventKind::Decide, DONE).find(is_skipped).map_or(PropertyState::Holds, |event| {
        let detail = say!("property.requests.skipped", n = trace.label_number(event).unwrap_or(0));
        PropertyState::Violated(Some(event), detail, vec![trace.node(event)])
    })
}

/// Checks that every request has been acknowledged.
pub(super) fn acknowledged(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let requests = || events(run, EventKind::Send, BURN);
    if requests().next().is_none() {
        return PropertyState::Unknown(translated!("property.no-request").to_owned());
    }
    let is_open = |sent: &EventId| {
        events(run, EventKind::Decide, DONE).all(|done| trace.label_number(done) != trace.label_number(*sent))
    };
    let Some(open) = requests().rfind(is_open) else { return PropertyState::Holds };
    let client = trace.node(open);
    if events(run, EventKind::Crash, "crash").any(|crash| crash > open && trace.node(crash) == client) {
        return PropertyState::Unknown(say!("property.client-crashed", node = trace.shown_name(client)));
    }
    waiting(run, vec![client])
}

pub(super) fn last_acknowledgement(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Decide, DONE).next_back()
}

/// Returns the arrivals that made the server execute one request for the first and for the second time.
fn repetition(run: &Evidence<'_>) -> Option<[EventId; 2]> {
    let trace = run.trace();
    executions(run).find_map(|second| {
        let first = executions(run)
            .find(|it| *it < second && trace.label_number(*it) == trace.label_number(second))?;
        Some([input_of(trace, first)?, input_of(trace, second)?])
    })
}

/// Names the duplicate that is the `cause` of a repeated execution.
fn duplicated_request(run: &Evidence<'_>) -> Option<Values> {
    let [first, second] = repetition(run)?.map(|it| run.trace().message(it));
    if first != second {
        return None;
    }
    Some(vec![("cause", mishaps::about(run.trace(), first?, translated!("mishap.duplicated")))])
}

/// Names the `request` that the server executed again after it had lost the disk with its record.
fn forgotten_request(run: &Evidence<'_>) -> Option<Values> {
    let (trace, [first, second]) = (run.trace(), repetition(run)?);
    let is_between = |it: &EventId| (first..second).contains(it) && trace.node(*it) == trace.node(first);
    let wipe = events(run, EventKind::Restart, RESTART_WITHOUT_DISK).find(is_between)?;
    // A server that records nothing would have executed it again anyway.
    trace.events().find(|it| is_between(it) && *it < wipe && trace.kind(*it) == EventKind::Write)?;
    Some(vec![("request", trace.label_number(trace.cause_elsewhere(second)?)?.to_string())])
}

/// Names the `request` that the server executed both before and after a restart.
fn repeated_after_restart(run: &Evidence<'_>) -> Option<Values> {
    let (trace, [first, second]) = (run.trace(), repetition(run)?);
    let mut between = trace.events_from(first.index()).take_while(|it| *it < second);
    between.find(|it| trace.kind(*it) == EventKind::Restart && trace.node(*it) == trace.node(first))?;
    Some(vec![("request", trace.label_number(trace.cause_elsewhere(second)?)?.to_string())])
}

/// Returns the client's retry that was executed as well as an earlier attempt.
fn executed_retry(run: &Evidence<'_>) -> Option<EventId> {
    let (trace, [first, second]) = (run.trace(), repetition(run)?);
    let retry = trace.cause_elsewhere(first)?.max(trace.cause_elsewhere(second)?);
    (!run.engine.is_agent(trace.node(retry))).then_some(retry)
}

/// Names the `client` of the [`executed_retry`], if the user forced its timeout although nothing was lost.
fn forced_retry(run: &Evidence<'_>) -> Option<Values> {
    let (trace, retry) = (run.trace(), executed_retry(run)?);
    let [first, second] = repetition(run)?;
    // A loss before the earlier of the two executed attempts did not cause the later one.
    let since = trace.cause_elsewhere(first)?.min(trace.cause_elsewhere(second)?);
    let is_same = |event: EventId| {
        (since..retry).contains(&event) && trace.label_number(event) == trace.label_number(retry)
    };
    let timeout = events(run, EventKind::Timer, "timeout").rfind(|it| is_same(*it))?;
    let forces = |it: &Action| {
        it.act == Act::Timeout(trace.node(retry)) && it.after_turn + 1 == trace.turn_of(timeout)
    };
    let is_lost =
        |it| trace.sent(it).is_some_and(is_same) && mishaps::loss(trace, it, trace.at(retry)).is_some();
    let is_forced = run.engine.tape().actions().iter().any(forces) && !trace.message_ids().any(is_lost);
    is_forced.then(|| vec![("client", name_at(run, retry))])
}

/// Names the `client` of the [`executed_retry`], and the `cause` of that retry.
fn retried_request(run: &Evidence<'_>) -> Option<Values> {
    let (trace, retry) = (run.trace(), executed_retry(run)?);
    let is_relevant = |sent| trace.label_number(sent) == trace.label_number(retry);
    let cause = mishaps::silence(
        run,
        retry,
        [trace.node(retry), trace.receiver(trace.message(retry)?)],
        &is_relevant,
    )?;
    Some(vec![("client", name_at(run, retry)), ("cause", cause)])
}

fn absent_executor(run: &Evidence<'_>) -> Option<Values> {
    let request = run.trace().message(events(run, EventKind::Send, BURN).next_back()?)?;
    absence::shortfall(run, run.trace().sender(request), &[run.trace().receiver(request)], 1)
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("requests-executed", executed), ("requests-acknowledged", acknowledged)],
    milestones: &[("requests-acknowledged", say!("milestone.requests"), last_acknowledgement)],
    observations: &[
        ("forgotten-request", super::Naming(forgotten_request)),
        ("repeated-after-restart", super::Naming(repeated_after_restart)),
        ("forced-retry", super::Naming(forced_retry)),
        ("duplicated-request", super::Naming(duplicated_request)),
        ("retried-request", super::Naming(retried_request)),
        ("absent-executor", super::Naming(absent_executor)),
    ],
    ..super::Table::EMPTY
};
