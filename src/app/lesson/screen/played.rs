//! View-models for steps in which the learner acts as the network: each node's next incoming message, and the
//! score.
//!
//! Must not depend on how a message is delayed.

use lightcone_course::scenes::scores;
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::Act;
use lightcone_words::say;

use crate::subject::Subject;
use crate::{Model, Phase};

/// The next message that a node will receive, and the act that lets other messages overtake it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct First {
    /// The receiving node.
    pub node: NodeId,
    /// The act that delays the message until the node's other messages have arrived.
    pub act: Act,
    /// The short label shown next to the node.
    pub text: String,
    /// The full description of the message and of the available action.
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

/// Returns the ID of the claim whose probability the current step shows once it is answered.
pub fn odds_asked(model: &Model) -> Option<&'static str> {
    let guide = model.guide();
    let moment = model.present_moment().filter(|_| guide.is_shown && guide.phase == Phase::Answered)?;
    moment.look.odds
}

/// Returns whether the cut in the picture is defined by the current step, which places it just before certain
/// events.
pub fn is_cut_of_step(model: &Model) -> bool {
    model.guide().is_shown && model.pictured_moment().is_some_and(|moment| moment.look.cut.is_some())
}

/// Returns the run's score, if the scene defines one.
pub fn score(model: &Model) -> Option<String> {
    if model.is_moving() || (model.guide().is_shown && model.beat().is_none()) {
        return None;
    }
    scores::of(model.scene().id, Subject::of(model).engine()?)
}
