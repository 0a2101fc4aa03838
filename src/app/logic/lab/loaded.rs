//! The code that only the Lab needs, although every screen's `Model` can reach it. A direct call would add that code to
//! a lesson's download.

use lightcone_course::protocols::{Property, Scenario};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::MessageId;
use lightcone_engine::late;
use lightcone_engine::sim::Act;

use super::rules::predict::{self, questions};
use super::{drawing, effect, fit, protocol, safeguards};
use crate::logic::lesson::protocol_task;
use crate::logic::queries::Caption;
use crate::state::lab::edit::Edit;
use crate::state::lab::predict::Question;
use crate::state::lab::protocol::Projection;
use crate::{Model, Msg};

/// The functions that describe the effect of a change, for a run's caption and picture.
#[derive(Clone, Copy)]
pub(super) struct Effects {
    pub sentence: fn(&Model) -> Option<String>,
    pub note: fn(&Model) -> Option<&'static str>,
    pub named_message: fn(&Model) -> Option<MessageId>,
    pub of_drawing: fn(&Model) -> Vec<drawing::Sentence>,
    pub headline_of_drawing: fn(&Model) -> Option<Caption>,
}

/// Flips a switch as the Lab does, or as a lesson does if the Lab's code has not loaded.
pub fn flip(model: &mut Model, fault: &str, held: bool) {
    match FLIP.get() {
        Ok(flip) => flip(model, fault, held),
        Err(_) => model.dispatch(Msg::Assume(fault.to_owned(), held)),
    }
}

/// The functions that need the rules.
#[derive(Clone, Copy)]
pub(super) struct Explainer {
    pub questions: fn(&Model) -> Vec<Question>,
    pub reviewed_scenario: fn(&Model) -> Option<&Scenario>,
    pub cause: for<'p> fn(&Model, &'p [Property]) -> Option<safeguards::Blame<'p>>,
    pub struck_start: fn(&Model) -> Option<RunSpec>,
}

/// The functions that control and describe an open protocol or drawing.
#[derive(Clone, Copy)]
pub(crate) struct Protocols {
    pub intercept: fn(&mut Model, Msg) -> Option<Msg>,
    pub act: fn(&mut Model, &[Act]),
    pub edit: fn(&mut Model, &Edit),
    pub caption: fn(&Model) -> Option<Caption>,
    pub projection: fn(&Model) -> Option<Projection>,
    pub question: fn(&Model) -> Option<String>,
    pub answer: fn(&Model) -> Option<predict::Outcome>,
}

/// Makes `edit` in the open protocol or drawing.
pub(super) fn edit(model: &mut Model, edit: &Edit) {
    if let Ok(protocols) = PROTOCOLS.get() {
        (protocols.edit)(model, edit);
    }
}

late! {
    pub(crate) const PROTOCOLS: Late<Protocols> = Protocols {
        intercept: protocol::intercept,
        act: protocol::apply,
        edit: protocol::edits::apply,
        caption: protocol::caption,
        projection: Projection::compute,
        question: predict::headline,
        answer: predict::outcome,
    };
    pub fn provide_protocols;

    pub(super) const EFFECTS: Late<Effects> = Effects {
        sentence: effect::sentence,
        note: effect::note,
        named_message: effect::named_message,
        of_drawing: drawing::sentences,
        headline_of_drawing: drawing::headline,
    };
    pub fn provide_effects;

    const FLIP: Late<fn(&mut Model, &str, bool)> = fit::flip;
    pub fn provide_fitting;

    pub(super) const EXPLAINER: Late<Explainer> = Explainer {
        questions: questions::list,
        reviewed_scenario: safeguards::reviewed_scenario,
        cause: safeguards::cause,
        struck_start: safeguards::struck_start,
    };
    pub fn provide_explainer;

    /// The code of the lesson steps that run a protocol.
    pub(crate) const TASKS: Late<protocol_task::Hooks> = protocol_task::HOOKS;
    pub fn provide_tasks;
}
