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

use std::cell::Cell;
use std::ops::Deref;
use std::sync::Arc;

pub(super) use self::game::is_game_over;
use self::kind::Kind;
use super::state::kind::KindState;
use crate::Model;

impl Deref for KindState {
    type Target = dyn Kind;

    fn deref(&self) -> &Self::Target {
        let hooks = if cfg!(feature = "split") { PROVIDED_HOOKS.get() } else { Some(Self::hooks as Hooks) };
        // A step of another kind exists only after a lesson has loaded.
        hooks.map_or(&text::Text, |hooks| hooks(self))
    }
}

type Hooks = fn(&KindState) -> &(dyn Kind + 'static);

thread_local! {
    static PROVIDED_HOOKS: Cell<Option<Hooks>> = const { Cell::new(None) };
}

/// Registers the behaviour of lesson steps. The release page loads it with the lessons, so that the Lab opens without it.
pub fn provide_step_kinds() {
    PROVIDED_HOOKS.set(Some(KindState::hooks));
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
