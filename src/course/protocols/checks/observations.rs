//! The observations that an `observed NAME` condition can name: what a run shows, beyond counts and times.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{EventKind, defence_fates};

use crate::scenes::Evidence;
use crate::scenes::received::is_garbled;

/// Placeholders and their values.
pub(in crate::protocols) type Values = Vec<(&'static str, String)>;

/// A test of a run.
#[derive(Clone, Copy, Debug)]
pub(in crate::protocols) enum Observation {
    Plain(fn(&Evidence<'_>) -> bool),
    /// If it succeeds, this test also names the nodes or values concerned.
    Naming(fn(&Evidence<'_>) -> Option<Values>),
}

use Observation::{Naming, Plain};

/// The observations that belong to no single protocol.
pub(super) const GENERAL: &[(&str, Observation)] = &[
    ("nothing-altered", Plain(is_nothing_altered)),
    ("all-decoded", Plain(is_all_decoded)),
    ("no-transport", Plain(has_no_transport)),
];

impl Observation {
    /// Returns the values that the observation names, or `None` if `run` does not show it.
    pub(in crate::protocols) fn make(self, run: &Evidence<'_>) -> Option<Values> {
        match self {
            Plain(test) => test(run).then(Vec::new),
            Naming(find) => find(run),
        }
    }
}

/// Returns whether every message that a node has decoded was written by a node. An exact replay was.
fn is_nothing_altered(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let is_genuine = |message| !run.engine.is_agent(trace.sender(message));
    let is_written = |event, message| {
        let is_same = |it| is_genuine(it) && trace.received_payload(event) == Some(trace.payload(it));
        is_same(message) || !is_genuine(message) && trace.message_ids().any(is_same)
    };
    let is_at_node =
        |it: &EventId| trace.kind(*it) == EventKind::Receive && !run.engine.is_agent(trace.node(*it));
    trace.events().filter(is_at_node).all(|event| {
        trace.message(event).is_none_or(|message| is_written(event, message) || is_garbled(trace, message))
    })
}

/// Returns whether the nodes have decoded every message that reached them.
fn is_all_decoded(run: &Evidence<'_>) -> bool {
    run.trace().message_ids().all(|message| !is_garbled(run.trace(), message))
}

/// Returns whether the nodes send plain messages, which no transport such as TCP acknowledges.
fn has_no_transport(run: &Evidence<'_>) -> bool {
    run.trace().fates().all(|it| it.effect != defence_fates::ACKNOWLEDGEMENT)
}
