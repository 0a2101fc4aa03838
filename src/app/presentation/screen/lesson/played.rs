//! View-models for steps in which the learner acts as the network: each node's next incoming message, and the
//! score.
//!
//! Must not depend on how a message is delayed.

use lightcone_course::scenes::scores;
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::Act;
use lightcone_words::say;

use crate::logic::queries::subject::Subject;
use crate::{Model, Phase};

/// A control for delaying the next message that a node will receive, so that other messages overtake it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct First {
    /// The receiving node.
    pub node: NodeId,
    /// The action that delays the node's next incoming message until its other messages have arrived.
    pub act: Act,
    /// A short label for the node's next incoming message, shown beside the node.
    pub text: String,
    /// The control's full label, which describes the incoming message and offers to delay it.
    pub name: String,
}

/// Returns each node's next incoming message, if another message could overtake it.
pub fn firsts(model: &Model) -> Vec<First> {
    if model.beat().is_none() || model.is_moving() || model.is_played_out() {
        return Vec::new();
    }
    let (engine, trace) = (model.engine(), model.trace());
    let mut under_way = engine.in_flight();
    under_way.retain(|packet| packet.is_last_hop && !engine.is_past(packet.name));
    under_way.order_by_key(|packet| packet.remaining);
    let first = |node: NodeId| {
        let packet = under_way.iter().find(|packet| packet.name.to == node)?;
        let held = engine.until_passed(packet.name)?;
        let what = trace.sent(packet.message).map(|sent| trace.spoken_label(sent)).unwrap_or_default();
        let with = [
            ("from", model.shown_name(packet.name.from)),
            ("to", model.shown_name(node)),
            ("what", what.as_str()),
        ];
        let act = Act::Delay(packet.name, held);
        Some(First {
            node,
            act,
            text: lightcone_words::fill(say!("play.first"), &with),
            name: lightcone_words::fill(say!("play.pass"), &with),
        })
    };
    NodeId::first(trace.nodes()).filter_map(first).collect()
}

/// Returns the ID of the correctness claim whose probability the lesson step displays, if any. Always `None`
/// until the step is answered.
pub fn odds_asked(model: &Model) -> Option<&'static str> {
    let guide = model.guide();
    let shown = model.present_run().filter(|_| guide.is_shown && guide.phase == Phase::Answered)?;
    shown.picture.odds
}

/// Returns whether the cut (snapshot line) in the diagram is defined by the current lesson step, rather than
/// placed by the user. The step specifies the events that come just after the cut.
pub fn is_cut_of_step(model: &Model) -> bool {
    model.guide().is_shown && model.pictured_run().is_some_and(|shown| shown.picture.cut.is_some())
}

/// Returns the run's score, if the scene defines one.
pub fn score(model: &Model) -> Option<String> {
    if model.is_moving() || (model.guide().is_shown && model.beat().is_none()) {
        return None;
    }
    scores::of(model.scene().id, Subject::of(model).engine()?)
}
