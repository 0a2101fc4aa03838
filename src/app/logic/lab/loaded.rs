//! The code that only the Lab needs, although every screen's `Model` can reach it. A direct call would add that code to
//! a lesson's download.

use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::late;

use super::rules::predict::questions;
use super::rules::{self, Explanation};
use super::{drawing, effect};
use crate::Model;
use crate::logic::lesson::protocol_task;
use crate::state::lab::predict::Question;

/// The functions that describe the effect of a change, for a run's caption and picture.
#[derive(Clone, Copy)]
pub(super) struct Effects {
    pub sentence: fn(&Model) -> Option<String>,
    pub note: fn(&Model) -> Option<&'static str>,
    pub named_message: fn(&Model) -> Option<MessageId>,
    pub of_drawing: fn(&Model) -> Vec<drawing::Sentence>,
}

/// The functions that read the explaining replay.
#[derive(Clone, Copy)]
pub(super) struct Explainer {
    pub explain: fn(&Model, EventId) -> Option<Explanation>,
    pub questions: fn(&Model) -> Vec<Question>,
}

late! {
    pub(super) const EFFECTS: Late<Effects> = Effects {
        sentence: effect::sentence,
        note: effect::note,
        named_message: effect::named_message,
        of_drawing: drawing::sentences,
    };
    pub fn provide_effects;

    pub(super) const EXPLAINER: Late<Explainer> =
        Explainer { explain: |model, event| rules::replay(model)?.explain(event), questions: questions::list };
    pub fn provide_explainer;

    /// The code of the lesson steps that run a protocol.
    pub(crate) const TASKS: Late<protocol_task::Hooks> = protocol_task::HOOKS;
    pub fn provide_tasks;
}
