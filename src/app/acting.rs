//! Single acts by hand, in the Lab and in steps that have no hand controls.

use lightcone_course::lesson::{StepKind, Until};
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, Choice, Position};
use lightcone_words::say;

use crate::lab::effect;
use crate::lab::undo::{self, Earlier};
use crate::session::Session;
use crate::{Model, Pace, screen};

impl Model {
    /// Does something at the instant that the learner sees, which may lie between two turns.
    pub(crate) fn by_hand(&mut self, act: &Act, shown: TrueTime) {
        let earlier = Earlier::of(self);
        self.pace = Pace::Still;
        let shown = rewind_for(self, act, shown).unwrap_or(shown);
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
        undo::keep(self, earlier);
        effect::note_status(self);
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
        let earlier = Earlier::of(self);
        let done = self.act(act);
        undo::keep(self, earlier);
        match done {
            // Where this was done before, the tape may have more to do here.
            Ok(()) if self.session.has_action_here() => self.status = screen::done(self, act),
            Ok(()) => self.step(),
            Err(why) => self.status = say!("update.that-cannot-be-done", why),
        }
    }
}

/// At the end of a goal's picture, an act on a node or link could change nothing. Goes back to the first instant of the
/// picture at which it can be done, behind all other acts, and returns that instant.
fn rewind_for(model: &mut Model, act: &Act, shown: TrueTime) -> Option<TrueTime> {
    let is_fault = matches!(act, Act::Crash(_) | Act::Pause(_) | Act::Partition { .. } | Act::Cut { .. });
    let is_repair = matches!(act, Act::Restart(_) | Act::Resume(_) | Act::Join { .. } | Act::Heal { .. });
    let is_goal = model.guide().is_shown && model.guide().kind() == StepKind::Goal;
    let moment = model.present_moment().filter(|_| is_goal && (is_fault || is_repair))?;
    let window = moment.look.window;
    let is_at_end = model.session.is_over()
        || matches!(moment.until, Until::Time(end) if end <= shown)
        || window.is_some_and(|(_, end)| end <= shown);
    if !is_at_end || model.engine().check(act).is_err() {
        return None;
    }
    let (here, from) = (model.position(), window.map_or(TrueTime::ZERO, |(from, _)| from));
    let last = model.engine().tape().actions().iter().take(here.actions).next_back();
    model.seek(Position { turn: last.map_or(0, |last| last.after_turn), actions: here.actions });
    if model.engine().now() <= from {
        model.run_up_to(from);
    }
    while model.engine().check(act).is_err() && model.position() < here && model.advance().is_ok() {}
    Some(from.max(model.engine().now()))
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
            | Act::End
    )
}

impl Session {
    /// The tape's next action, if its place is here.
    pub(crate) fn next_action_here(&self) -> Option<&Act> {
        let next = self.engine().tape().actions().get(self.position().actions)?;
        (next.after_turn == self.position().turn).then_some(&next.act)
    }
}
