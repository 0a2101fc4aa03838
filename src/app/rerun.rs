//! Routes a change of the whole run's settings: the session reruns, and the view, the status and the lesson follow.

use lightcone_analysis::Causality;
use lightcone_engine::sim::{Settings, Trace};
use lightcone_words::say;

use crate::Model;
use crate::lab::effect;
use crate::lab::undo::{self, Earlier};
use crate::playback::Pace;
use crate::session::{Change, StableSelection};
use crate::view::Selection;

/// Turns that are taken at once, in some 10 milliseconds. A longer rerun continues over the next ticks.
pub(crate) const AT_ONCE: u32 = 4_096;

impl Model {
    /// The former run with its causes, which stays behind the present one until the next change.
    pub fn ghost(&self) -> Option<&(Trace, Causality)> {
        self.session.ghost()
    }

    /// Runs again with other settings.
    pub(crate) fn rerun(&mut self, settings: Settings, change: Change) {
        let mut spec = self.session.spec().clone();
        if let Err(bad) = spec.set(settings) {
            self.status = say!("whole.that-cannot-be-done", bad);
            return;
        }
        if let Pace::Planned(playing) = &self.pace {
            // The change applies to the end of the step's playback.
            let to = playing.to();
            self.pace = Pace::Still;
            self.seek(to);
            self.step_kind().played(self);
        } else if !matches!(self.pace, Pace::Playing(_)) {
            self.pace = Pace::Still;
        }
        self.pass_timed_acts();
        self.session.begin_rerun(spec, self.shown_now(), change);
        self.advance_rerun(AT_ONCE);
    }

    /// Takes at most so many turns of the rerun, and shows it when it reaches its goal.
    pub(crate) fn advance_rerun(&mut self, max_turns: u32) {
        if self.session.advance_rerun(max_turns) {
            self.finish_rerun();
        }
    }

    /// Shows the rerun, if there is one, as far as it has come.
    pub(crate) fn finish_rerun(&mut self) {
        if !self.session.is_rerunning() {
            return;
        }
        let second = self.view.second.map_or(Selection::Nothing, Selection::Event);
        let [selection, second] =
            [self.view.selection, second].map(|it| StableSelection::of(self.trace(), it));
        let nodes = self.causality().nodes();
        let earlier = Earlier::of(self);
        let claims = earlier.is_some().then(|| crate::screen::claims(self));
        let Some(outcome) = self.session.finish_rerun() else { return };
        self.view.selection = selection.find(self.trace());
        self.view.second = match second.find(self.trace()) {
            Selection::Event(event) => Some(event),
            _ => None,
        };
        self.follow_session(nodes);
        undo::keep(self, earlier.filter(|_| !outcome.is_same_dial));
        if let Some(before) = claims {
            effect::note_rerun(self, &outcome, &before);
        }
        let why = outcome.is_same.then(|| self.session.why_same(&outcome.change)).flatten();
        self.status = outcome.change.says;
        self.caveat = why.into_iter().chain(outcome.missing).collect::<Vec<_>>().join(" ");
        if !self.caveat.is_empty() {
            self.status += &format!(" {}", self.caveat);
        }
        if self.pace == Pace::Still {
            self.note_stop();
        }
        let compared = self.position();
        let change = self.status.clone();
        self.step_kind().run_changed(self);
        if self.status != change && self.guide().is_shown {
            // A screen reader hears what was changed, and then what came of it.
            let miss = crate::lesson::plain(&crate::screen::miss(self));
            self.status = format!("{change} {}", if miss.is_empty() { &self.status } else { &miss });
        }
        let is_reached = self.guide().kind().is_goal() && self.guide().is_shown && !self.is_asking();
        if outcome.is_same && (is_reached || self.position() != compared) {
            // The step has gone on to where the change does make a difference.
            self.caveat.clear();
        }
    }
}
