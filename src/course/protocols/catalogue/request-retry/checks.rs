//! The properties of a client that retries its requests.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;
use lightcone_programs::commander::{BURN, DONE};
use lightcone_programs::thruster::BURNED;
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, mishaps, name_at, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

/// Checks that every acknowledged request had been executed.
pub(super) fn executed(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let is_skipped = |done: &EventId| {
        let mut burns = events(run, EventKind::Local, BURNED).chain(events(run, EventKind::Write, BURNED));
        !burns.any(|burn| burn < *done && trace.label_number(burn) == trace.label_number(*done))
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
    let burns = || events(run, EventKind::Local, BURNED);
    burns().find_map(|second| {
        let first =
            burns().find(|it| *it < second && trace.label_number(*it) == trace.label_number(second))?;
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

/// Names the `client` whose retry was executed as well as an earlier attempt, and the `cause` of that retry.
fn retried_request(run: &Evidence<'_>) -> Option<Values> {
    let (trace, [first, second]) = (run.trace(), repetition(run)?);
    let retry = trace.cause_elsewhere(first)?.max(trace.cause_elsewhere(second)?);
    let is_relevant = |sent| trace.label_number(sent) == trace.label_number(retry);
    if run.engine.is_agent(trace.node(retry)) {
        return None;
    }
    let cause = mishaps::silence(run, retry, [trace.node(retry), trace.node(first)], &is_relevant)?;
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
        ("duplicated-request", super::Naming(duplicated_request)),
        ("retried-request", super::Naming(retried_request)),
        ("absent-executor", super::Naming(absent_executor)),
    ],
};
