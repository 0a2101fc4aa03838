//! The properties of a client that retries its requests.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;
use lightcone_programs::commander::{BURN, DONE};
use lightcone_programs::thruster::BURNED;
use lightcone_words::{say, translated};

use super::{PropertyState, events, waiting};
use crate::scenes::Evidence;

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

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("requests-executed", executed), ("requests-acknowledged", acknowledged)],
    milestones: &[("requests-acknowledged", say!("milestone.requests"), last_acknowledgement)],
    observations: &[],
};
