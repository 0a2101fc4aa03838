//! The behaviour of each [`Task`]. `Model` holds a [`KindState`], and calls its hooks through [`Kind`].
//!
//! To add a kind, add a variant to `Task` and to `KindState`, and a submodule here.

pub(crate) mod by_hand;
mod challenge;
mod ending;
mod figure;
mod game;
mod goal;
pub(crate) mod kind;
mod mend;
pub mod problem;
pub mod puzzle;
mod question;
mod search;
mod text;

use std::ops::Deref;
use std::sync::Arc;

use lightcone_engine::late;

pub(super) use self::game::is_game_over;
use self::kind::Kind;
use crate::Model;
use crate::state::lesson::kind::KindState;

impl Deref for KindState {
    type Target = dyn Kind;

    fn deref(&self) -> &Self::Target {
        // A step of another kind exists only after a lesson has loaded.
        STEP_KINDS.get().map_or(&text::Text, |hooks| hooks(self))
    }
}

late! {
    /// The behaviour of lesson steps. The release page loads it with the lessons, so that the Lab opens without it.
    const STEP_KINDS: Late<fn(&KindState) -> &(dyn Kind + 'static)> = KindState::hooks;
    pub fn provide_step_kinds;
}

impl KindState {
    fn hooks(&self) -> &(dyn Kind + 'static) {
        match self {
            Self::Text => &text::Text,
            Self::Ending(kind) => kind,
            Self::Beats => &super::beats::Beats,
            Self::Question => &question::Question,
            Self::Goal(kind) => &**kind,
            Self::Mend(kind) => &**kind,
            Self::Challenge(kind) => &**kind,
            Self::ByHand(kind) => &**kind,
            Self::Game(kind) => &**kind,
            Self::Problem => &problem::Problem,
            Self::Puzzle => &puzzle::Puzzle,
            Self::Search => &search::Search,
            Self::Protocol => &super::protocol_task::Step,
            Self::Figure(kind) => kind,
        }
    }
}

impl Model {
    /// Returns the implementation of the current step's behaviour.
    pub(crate) fn step_kind(&self) -> Arc<KindState> {
        Arc::clone(self.active_kind())
    }

    pub(super) fn active_kind(&self) -> &Arc<KindState> {
        let kind = self.lesson.kind();
        kind.delegate(self).unwrap_or(kind)
    }
}
