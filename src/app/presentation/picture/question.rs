//! Highlights the nodes that an open question refers to, in pictures without lanes.

use lightcone_diagram::aids::names;
use lightcone_diagram::instruments::Instrument;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{MessageState, Trace};

use crate::logic::lab::rules::predict;
use crate::{Model, Phase};

/// Returns whether to highlight the events and nodes that the lesson's question is about. This is the case
/// while playback is paused and the question awaits an answer.
pub(crate) fn is_framed(model: &Model) -> bool {
    model.is_asking()
        && model.guide().phase == Phase::Asked
        && !model.is_advancing()
        && model.present_run().is_some()
}

/// Returns the nodes that the lesson's open question is about, according to its `about` lines in the lesson
/// file. A listed event stands for its node or, if it sends a message still in flight, for the receiver. In a
/// protocol, returns the node that *Predict* asks about.
pub(crate) fn asked_nodes(model: &Model, trace: &Trace) -> Vec<NodeId> {
    if let Some(question) = predict::asked(model) {
        return vec![question.node];
    }
    let Some(picture) = model.guide().picture().filter(|_| is_framed(model)) else { return Vec::new() };
    let of_events = picture.asked_events.iter().filter_map(|pick| pick.find(trace)).map(|event| {
        let pending = trace.message(event).filter(|message| trace.state(*message) == MessageState::InFlight);
        pending.map_or(trace.node(event), |message| trace.receiver(message))
    });
    let asked: Vec<NodeId> = of_events.chain(picture.asked_nodes.iter().copied()).collect();
    NodeId::first(trace.nodes()).filter(|node| asked.contains(node)).collect()
}

/// Returns the view `instrument` with highlights on the nodes that the lesson's unanswered question is about.
pub(super) fn framed(model: &Model, trace: &Trace, mut instrument: Instrument) -> Instrument {
    for node in asked_nodes(model, trace) {
        names::mark_asked(&mut instrument.drawing, trace.shown_name(node));
    }
    instrument
}
