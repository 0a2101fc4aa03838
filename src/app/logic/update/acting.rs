//! Applies individual user interventions (acts), in the Lab and in lesson steps that have no dedicated manual
//! controls.

use lightcone_course::lesson::{Task, Until};
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, Choice, NodeStatus, Position};
use lightcone_words::say;

use crate::logic::lab::effect;
use crate::logic::lab::undo::ChangeKind;
use crate::logic::queries;
use crate::state::session::Session;
use crate::{Model, Pace};

impl Model {
    /// Applies a user's intervention at the displayed time `shown`, which may lie between two engine turns.
    pub(crate) fn by_hand(&mut self, act: &Act, shown: TrueTime) {
        self.change_run(ChangeKind::Edit, |model| model.act_at(act, shown));
        effect::record_status(self);
    }

    fn act_at(&mut self, act: &Act, shown: TrueTime) {
        self.pace = Pace::Still;
        let shown = rewind_for(self, act, shown).unwrap_or(shown);
        if self.beat().is_none() && self.engine().check(act).is_ok() {
            self.keep_overwritten_run();
        }
        match self.engine().check(act).and_then(|()| self.wait(shown)).and_then(|()| self.act(act)) {
            Ok(()) => {
                self.announce(queries::done(self, act));
                self.note_stop();
                // When the learner acts as the network, the result is not evaluated until the run continues.
                if self.beat().is_none() {
                    self.step_kind().run_changed(self);
                    self.show_what_follows(true);
                }
            }
            Err(why) => self.announce(say!("update.that-cannot-be-done", why)),
        }
    }

    /// Applies `acts` at `instant`, which may lie between two turns. Returns a sentence that reports them, and
    /// whether the last one was a command or timeout that its node has now handled.
    pub(crate) fn apply_at(&mut self, instant: TrueTime, acts: &[Act]) -> (String, bool) {
        let Some(last) = acts.last() else { return (String::new(), false) };
        if instant > self.engine().now() && self.act(&Act::Idle(instant)).is_ok() {
            while self.engine().now() < instant && self.advance().is_ok() {}
        }
        let refused = acts.iter().find_map(|act| self.act(act).err());
        let says =
            refused.map_or_else(|| queries::done(self, last), |why| say!("update.that-cannot-be-done", why));
        let is_handled = matches!(last, Act::Order { node, .. } | Act::Timeout(node)
            if self.engine().status(*node) == NodeStatus::Up);
        if is_handled {
            let _ = self.advance();
        }
        self.session.rest_at(instant);
        (says, is_handled)
    }

    pub(crate) fn choose(&mut self, choice: Choice) {
        let act = match choice {
            Choice::Message(name) => Act::Choose(name),
            Choice::Timer(node) => Act::ChooseTimer(node),
        };
        self.act_and_step(&act);
    }

    /// Applies a user action and then advances the engine by one step. Stepping back undoes both at once.
    pub(crate) fn act_and_step(&mut self, act: &Act) {
        self.pace = Pace::Still;
        match self.change_run(ChangeKind::Edit, |model| model.act(act)) {
            // If this act was applied before, the tape may have further actions at this position.
            Ok(()) if self.session.has_action_here() => self.announce(queries::done(self, act)),
            Ok(()) => self.step(),
            Err(why) => self.announce(say!("update.that-cannot-be-done", why)),
        }
    }
}

/// Rewinds the run so that `act` can still have an effect, and returns the new time.
///
/// This applies when the learner acts on a node or link after a lesson task's run has reached the end of its
/// diagram. The new time is the earliest visible one at which `act` is valid, after all previous actions.
fn rewind_for(model: &mut Model, act: &Act, shown: TrueTime) -> Option<TrueTime> {
    let is_fault = matches!(act, Act::Crash(_) | Act::Pause(_) | Act::Partition { .. } | Act::Cut { .. });
    let is_repair =
        matches!(act, Act::Restart(_) | Act::Wipe(_) | Act::Resume(_) | Act::Join { .. } | Act::Heal { .. });
    let is_goal = model.guide().is_shown && matches!(model.guide().task(), Task::Goal(_));
    let shown_run = model.present_run().filter(|_| is_goal && (is_fault || is_repair))?;
    let window = shown_run.picture.window;
    let is_at_end = model.session.is_over()
        || matches!(shown_run.until, Until::Time(end) if end <= shown)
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

/// Returns whether `act` only chooses the engine's next event, so that it takes effect when the engine next
/// steps.
pub(crate) const fn selects_next_turn(act: &Act) -> bool {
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
    /// Returns the next recorded act, if it is due at the current position.
    pub(crate) fn next_action_here(&self) -> Option<&Act> {
        let next = self.engine().tape().actions().get(self.position().actions)?;
        (next.after_turn == self.position().turn).then_some(&next.act)
    }
}
