//! Finds the code that only the Lab needs, although every screen's `Model` can reach it. Outside the release page, it
//! is always there.
//!
//! A direct call would add that code to a lesson's download. With the feature `split`, it can therefore be called only
//! after a chunk has registered it.

use std::cell::Cell;

use lightcone_engine::base::{EventId, MessageId};

use super::effect;
use super::rules::predict::questions;
use super::rules::predict::state::Question;
use super::rules::{self, Explanation};
use crate::{Model, protocol_task};

/// The functions of [`effect`] that a protocol's caption and picture use.
#[derive(Clone, Copy)]
pub(super) struct Effects {
    pub sentence: fn(&Model) -> Option<String>,
    pub note: fn(&Model) -> Option<&'static str>,
    pub named_message: fn(&Model) -> Option<MessageId>,
}

/// The functions that read the explaining replay.
#[derive(Clone, Copy)]
pub(super) struct Explainer {
    pub explain: fn(&Model, EventId) -> Option<Explanation>,
    pub questions: fn(&Model) -> Vec<Question>,
}

const EFFECTS: Effects =
    Effects { sentence: effect::sentence, note: effect::note, named_message: effect::named_message };
const EXPLAINER: Explainer =
    Explainer { explain: |model, event| rules::replay(model)?.explain(event), questions: questions::list };

thread_local! {
    static PROVIDED_EFFECTS: Cell<Option<Effects>> = const { Cell::new(None) };
    static PROVIDED_TASKS: Cell<Option<protocol_task::Hooks>> = const { Cell::new(None) };
    static PROVIDED_EXPLAINER: Cell<Option<Explainer>> = const { Cell::new(None) };
}

/// Registers the code that describes the effects of faults.
pub fn provide_effects() {
    PROVIDED_EFFECTS.set(Some(EFFECTS));
}

/// Registers the protocols' rules, and the code that explains a step with them.
pub fn provide_rules() {
    lightcone_course::protocols::rules::provide();
    PROVIDED_EXPLAINER.set(Some(EXPLAINER));
}

/// Registers the code of the lesson steps that run a protocol.
pub fn provide_tasks() {
    PROVIDED_TASKS.set(Some(protocol_task::HOOKS));
}

pub(crate) fn tasks() -> Option<protocol_task::Hooks> {
    if cfg!(feature = "split") { PROVIDED_TASKS.get() } else { Some(protocol_task::HOOKS) }
}

pub(super) fn effects() -> Option<Effects> {
    if cfg!(feature = "split") { PROVIDED_EFFECTS.get() } else { Some(EFFECTS) }
}

pub(super) fn explainer() -> Option<Explainer> {
    if cfg!(feature = "split") { PROVIDED_EXPLAINER.get() } else { Some(EXPLAINER) }
}
