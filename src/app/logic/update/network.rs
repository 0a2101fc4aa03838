//! Lets the learner act as the network by dropping, restoring or delaying any message of the run.
//!
//! The run is recomputed with the changed tape. The previous run is kept as a *ghost*, which is drawn faintly
//! for comparison.

use lightcone_diagram::is_left_out;
use lightcone_engine::base::{Duration, EventId, TrueTime};
use lightcone_engine::sim::{Act, Action, MessageRef, MessageState, Position};
use lightcone_words::say;

use crate::logic::lab::protocol;
use crate::logic::queries;
use crate::logic::queries::badge::Badge;
use crate::logic::queries::subject::Subject;
use crate::state::msg::NetworkMsg;
use crate::state::session::playback::MAX_SYNC_TURNS;
use crate::state::session::{Change, message_named};
use crate::{Model, Pace, Phase, Selection, ViewAs};

/// Maximum number of extra events that a lesson's diagram is extended to include, in order to show the
/// consequences of the learner's change.
const MAX_FOLLOWING: usize = 20;
/// Maximum number of engine steps simulated to find a change's consequences. Also the maximum number of
/// events in a run that is kept for comparison.
const MAX_TURNS: usize = 4_000;

impl Model {
    /// Returns whether the learner may act as the network by dropping and delaying messages. This is disabled
    /// while a question is open, since the answer determines the run.
    pub fn is_network(&self) -> bool {
        let is_playing = self.guide().is_shown && self.guide().phase == Phase::Playing;
        Subject::of(self).can_run()
            && self.view.view_as == ViewAs::Outside
            && !self.has_open_question()
            && !is_playing
            && !self.guide().is_in_beats()
    }

    /// Returns whether the message was dropped manually.
    pub fn is_dropped(&self, name: MessageRef) -> bool {
        self.applied_acts().any(|act| *act == Act::Drop(name))
    }

    /// Returns the total delay that was added to the message manually.
    pub fn delay_of(&self, name: MessageRef) -> Duration {
        let delay = |act: &Act| match act {
            Act::Delay(own, by) if *own == name => by.0,
            _ => 0,
        };
        Duration(self.applied_acts().map(delay).sum())
    }

    fn applied_acts(&self) -> impl Iterator<Item = &Act> {
        self.engine().tape().actions().iter().take(self.position().actions).map(|action| &action.act)
    }

    pub(crate) fn play_network(&mut self, what: NetworkMsg) {
        let (NetworkMsg::Toggle(name) | NetworkMsg::Delay(name, _)) = what;
        let Some(message) = message_named(self.trace(), name).filter(|_| self.is_network()) else { return };
        if let Err(why) = self.engine().check_processes(&Act::Drop(name)) {
            self.caveat = why;
            return self.announce(self.caveat.clone());
        }
        let act = match what {
            NetworkMsg::Toggle(_) if self.is_dropped(name) => None,
            NetworkMsg::Toggle(_) if self.trace().state(message) == MessageState::Lost => {
                self.view.selection = Selection::Message(message);
                self.caveat = say!("network.not-yours").to_owned();
                return self.announce(self.caveat.clone());
            }
            NetworkMsg::Toggle(_) => Some(Act::Drop(name)),
            NetworkMsg::Delay(_, by) => (by > Duration::ZERO).then_some(Act::Delay(name, by)),
        };
        let says =
            act.as_ref().map_or_else(|| say!("network.restored").to_owned(), |act| queries::done(self, act));
        // All movements of one drag count as a single change.
        let dial = matches!(what, NetworkMsg::Delay(..)).then(|| name.to_string());
        let is_drag = dial.is_some();
        let arrival = self.trace().first_arrival(message).map(|event| self.trace().at(event));
        let until = match (what, arrival) {
            (NetworkMsg::Delay(_, by), Some(at)) => TrueTime(at.0.saturating_sub(self.delay_of(name).0)) + by,
            _ => TrueTime::ZERO,
        };
        self.pace = Pace::Still;
        let change = Change { says, fault: None, dial };
        self.pass_timed_acts();
        let mut schedule = self.schedule();
        schedule.restore(name);
        if self.features().is_previewed {
            if let Some(act) = act {
                schedule.forget_delivery(name);
                protocol::with_source(self, |source| schedule.add_to_message(source, act));
            }
            let (run, recorded) = schedule.record_edit(self.spec());
            self.session.begin_replay(run, recorded.missing, self.shown_now(), change);
            return self.advance_rerun(MAX_SYNC_TURNS);
        }
        let scripted = self.present_run().map_or(&[][..], |shown| shown.spec.tape.actions());
        schedule.track_messages(self.trace(), scripted, is_drag);
        if let Some(act) = act {
            schedule.add_by_number(act);
        }
        self.session.begin_rerun(self.spec(), &schedule, self.shown_now().max(until), change);
        self.advance_rerun(MAX_SYNC_TURNS);
        if !self.session.is_rerunning() {
            self.show_what_follows(!is_drag);
        }
    }

    /// Saves the recorded run before a user action overwrites the part after the current position. The saved
    /// run is drawn faintly for comparison.
    pub(crate) fn keep_overwritten_run(&mut self) {
        let (here, kept) = (self.position(), self.trace().kept_turns());
        if kept > here.turn && self.trace().kept_events() <= MAX_TURNS {
            let end = Position { turn: kept, actions: self.engine().tape().actions().len() };
            let future = self.wind(|run| {
                let future = run.seek(end).ok().map(|()| run.engine().trace().clone());
                // Cannot fail, because the run has been at this position.
                let _ = run.seek(here);
                future
            });
            self.session.set_ghost(future.as_ref());
        }
    }

    /// Plays the run to the end of the diagram's time window, if the lesson step has been answered. If
    /// `may_grow` is set and few events remain, the window is extended to include them.
    pub(crate) fn show_what_follows(&mut self, may_grow: bool) {
        let is_free = !self.guide().task().follows_learner();
        let is_answered = self.guide().is_shown && self.guide().phase == Phase::Answered;
        let Some((from, mut to)) =
            self.guide().frame.filter(|_| is_free && is_answered && !self.is_by_hand())
        else {
            return;
        };
        let without = self.hidden_labels().to_vec();
        let is_over = self.wind(|run| (0..MAX_TURNS).any(|_| run.step().is_err()));
        let trace = self.trace();
        let is_later = |event: &EventId| trace.at(*event) > to && !is_left_out(trace, &without, *event);
        let later: Vec<EventId> = trace.events().filter(is_later).collect();
        match later.last().map(|&last| trace.at(last)) {
            None if is_over => {}
            Some(last) if is_over && may_grow && later.len() <= MAX_FOLLOWING => {
                to = last + Duration(last.since(from).0 / 14);
                self.lesson.set_frame(Some((from, to)));
            }
            _ => self.run_up_to(to),
        }
    }
}

/// Returns whether tapping a message drops it instead of selecting it. This is so in lesson tasks whose
/// solution drops a message.
pub fn tap_loses(model: &Model) -> bool {
    let is_loss = |action: &&Action| matches!(action.act, Act::Drop(_));
    let task = model.guide().task();
    model.is_network()
        && model.guide().is_shown
        && model.others().is_empty()
        && task.mend().is_none()
        && task.game().is_none()
        && model.present_run().is_some_and(|shown| task.solving_actions(shown).iter().any(is_loss))
}

/// Returns the drop or restore badge to show on a message. A message that the network itself lost has none.
pub fn badge_of(model: &Model, name: MessageRef) -> Option<Badge> {
    if !tap_loses(model) {
        return None;
    }
    if model.is_dropped(name) {
        return Some(Badge::BringBack);
    }
    let message = message_named(model.trace(), name)?;
    (model.trace().state(message) != MessageState::Lost).then_some(Badge::Lose)
}
