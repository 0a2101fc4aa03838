//! Single acts by hand, in the Lab and in steps that have no hand controls.

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, Choice};
use lightcone_words::say;

use crate::session::Session;
use crate::{Model, Pace, screen};

impl Model {
    /// Does something at the instant that the learner sees, which may lie between two turns.
    pub(crate) fn by_hand(&mut self, act: &Act, shown: TrueTime) {
        self.pace = Pace::Still;
        if self.beat().is_none() && self.engine().check(act).is_ok() {
            self.keep_future_as_ghost();
        }
        match self.engine().check(act).and_then(|()| self.wait(shown)).and_then(|()| self.act(act)) {
            Ok(()) => {
                self.status = screen::done(self, act);
                self.note_stop();
                // Where the learner plays the network, nothing is found out before the run goes on.
                if self.beat().is_none() {
                    self.step_kind().run_changed(self);
                    self.show_what_follows(true);
                }
            }
            Err(why) => self.status = say!("update.that-cannot-be-done", why),
        }
    }

    pub(crate) fn choose(&mut self, choice: Choice) {
        let act = match choice {
            Choice::Message(name) => Act::Choose(name),
            Choice::Timer(node) => Act::ChooseTimer(node),
        };
        self.let_happen(&act);
    }

    /// Applies an act and runs its turn. Stepping back undoes both at once.
    pub(crate) fn let_happen(&mut self, act: &Act) {
        self.pace = Pace::Still;
        match self.act(act) {
            // Where this was done before, the tape may have more to do here.
            Ok(()) if self.session.has_action_here() => self.status = screen::done(self, act),
            Ok(()) => self.step(),
            Err(why) => self.status = say!("update.that-cannot-be-done", why),
        }
    }
}

/// Whether an act only picks what the next turn is.
pub(crate) const fn lets_happen(act: &Act) -> bool {
    matches!(
        act,
        Act::Deliver(_)
            | Act::Choose(_)
            | Act::ChooseTimer(_)
            | Act::ChooseScript
            | Act::Order { .. }
            | Act::Timeout(_)
    )
}

impl Session {
    /// The tape's next action, if its place is here.
    pub(crate) fn next_action_here(&self) -> Option<&Act> {
        let next = self.engine().tape().actions().get(self.position().actions)?;
        (next.after_turn == self.position().turn).then_some(&next.act)
    }
}
