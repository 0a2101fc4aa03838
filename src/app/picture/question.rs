//! What an open question is about, for the pictures that have no lanes.

use lightcone_diagram::aids::names;
use lightcone_diagram::instruments::Instrument;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{MessageState, Trace};

use crate::{Model, Phase};

/// Whether the step's `about` lines are marked now.
pub(crate) fn is_framed(model: &Model) -> bool {
    model.is_asking()
        && model.guide().phase == Phase::Asked
        && !model.is_advancing()
        && model.present_moment().is_some()
}

/// The nodes that `about` names. An event stands for its node, and a send under way for its receiver.
pub(crate) fn asked_nodes(model: &Model, trace: &Trace) -> Vec<NodeId> {
    let Some(staging) = model.guide().staging().filter(|_| is_framed(model)) else { return Vec::new() };
    let of_events = staging.asked_events.iter().filter_map(|pick| pick.find(trace)).map(|event| {
        let pending = trace.message(event).filter(|message| trace.state(*message) == MessageState::InFlight);
        pending.map_or(trace.node(event), |message| trace.receiver(message))
    });
    let asked: Vec<NodeId> = of_events.chain(staging.asked_nodes.iter().copied()).collect();
    NodeId::first(trace.nodes()).filter(|node| asked.contains(node)).collect()
}

/// The instrument with those nodes marked.
pub(super) fn framed(model: &Model, trace: &Trace, mut instrument: Instrument) -> Instrument {
    for node in asked_nodes(model, trace) {
        names::mark_asked(&mut instrument.drawing, trace.shown_name(node));
    }
    instrument
}
