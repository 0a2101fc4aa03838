//! Where the learner plays the network: whom each node is about to hear first, and what the run has come to.
//!
//! Must not know how a message is held back.

use lightcone_course::scenes::scores;
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::Act;
use lightcone_words::say;

use crate::subject::Subject;
use crate::{Model, Phase};

/// What a node is about to hear first, and how the others are let pass it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct First {
    /// Who will hear it.
    pub node: NodeId,
    /// What holds it back until the others have come.
    pub act: Act,
    /// What stands beside the node.
    pub text: String,
    /// The same in full, and what can be done.
    pub name: String,
}

/// What each node is about to hear first, where something else could come before it.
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

/// The claim whose odds the present step shows, once it is answered.
pub fn odds_asked(model: &Model) -> Option<&'static str> {
    let guide = model.guide();
    let moment = model.present_moment().filter(|_| guide.is_shown && guide.phase == Phase::Answered)?;
    moment.look.odds
}

/// Whether the cut in the picture is the present step's own, which lies right before certain events.
pub fn is_cut_of_step(model: &Model) -> bool {
    model.guide().is_shown && model.pictured_moment().is_some_and(|moment| moment.look.cut.is_some())
}

/// What the run has come to, in the scene's own count, where it has one.
pub fn score(model: &Model) -> Option<String> {
    if model.is_moving() || (model.guide().is_shown && model.beat().is_none()) {
        return None;
    }
    scores::of(model.scene().id, Subject::of(model).engine()?)
}
