//! Reruns the session after its settings change, and updates the view, status and lesson.

use lightcone_analysis::Causality;
use lightcone_course::scenes::Notes;
use lightcone_engine::sim::{Settings, Trace};
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::rules::predict;
use crate::logic::lab::undo::ChangeKind;
use crate::logic::lab::{effect, protocol};
use crate::logic::lesson::{self, step_view};
use crate::logic::queries;
pub(crate) use crate::state::session::playback::MAX_SYNC_TURNS;
use crate::state::session::playback::Pace;
use crate::state::session::schedule::Carried;
use crate::state::session::{Change, StableSelection, displaced};
use crate::state::view::Selection;

impl Model {
    /// Returns the trace and causal order of the previous run, which is drawn faintly behind the current one
    /// until the next change. It is withheld while it could answer a question of *Predict*, and while the user
    /// holds the run.
    pub fn ghost(&self) -> Option<&(Trace, Causality)> {
        let ghost = self.session.ghost()?;
        (predict::next(self).is_none() && !protocol::hold::is_held(self)).then_some(ghost)
    }

    /// Starts recomputing the run with new settings.
    pub(crate) fn rerun(&mut self, settings: Settings, change: Change) {
        let mut spec = self.session.spec().clone();
        if let Err(bad) = spec.set(settings) {
            self.announce(say!("whole.that-cannot-be-done", bad));
            return;
        }
        let displaced = displaced::exchange(self.session.spec(), &mut spec, change.dial.as_deref());
        if self.protocol.is_some() {
            spec.set_notes(Notes { displaced, ..Notes::default() });
        }
        if protocol::changes_nodes(self, &spec) {
            return protocol::rebuild(self, spec, change.says);
        }
        if let Pace::Planned(playing) = &self.pace {
            // Finish the step's playback first, since the change applies to its end.
            let to = playing.to();
            self.pace = Pace::Still;
            self.seek(to);
            self.step_kind().played(self);
        } else if !matches!(self.pace, Pace::Playing(_)) {
            self.pace = Pace::Still;
        }
        self.pass_timed_acts();
        if let Some(carrier) = protocol::carrier(self) {
            let Carried { run, notices, .. } = carrier.without(|act| change.supersedes(act)).carry(spec);
            self.session.begin_replay(run, notices, self.shown_now(), change);
        } else {
            let schedule = change.prune(self.session.timed_schedule());
            self.session.begin_rerun(spec, &schedule, self.shown_now(), change);
        }
        self.advance_rerun(MAX_SYNC_TURNS);
    }

    /// Continues recomputing the run after a settings change, for at most `max_turns` engine steps. The new
    /// run is shown once it has caught up with the old one.
    pub(crate) fn advance_rerun(&mut self, max_turns: u32) {
        if self.session.advance_rerun(max_turns) {
            self.finish_rerun();
        }
    }

    /// Switches to the run that is being recomputed after a settings change, even if it has not caught up
    /// yet. Does nothing if there is no such run.
    pub(crate) fn finish_rerun(&mut self) {
        if !self.session.is_rerunning() {
            return;
        }
        let second = self.view.second.map_or(Selection::Nothing, Selection::Event);
        let [selection, second] =
            [self.view.selection, second].map(|it| StableSelection::of(self.trace(), it));
        let nodes = self.causality().nodes();
        let claims = (!self.is_guided()).then(|| queries::claims(self));
        let kind = if self.session.adjusts_same_dial() { ChangeKind::Adjustment } else { ChangeKind::Edit };
        let was_held = protocol::hold::is_held(self);
        let Some(outcome) = self.change_run(kind, |model| model.session.finish_rerun()) else { return };
        protocol::hold::show_changed(self, was_held);
        self.view.selection = selection.find(self.trace());
        self.view.second = match second.find(self.trace()) {
            Selection::Event(event) => Some(event),
            _ => None,
        };
        self.follow_session(nodes);
        if let Some(before) = claims {
            effect::record_rerun(self, &outcome, &before);
        }
        let why = outcome.is_same.then(|| self.session.why_same(&outcome.change)).flatten();
        self.announce(outcome.change.says);
        let undone = outcome.missing.join(" ");
        self.caveat = why.into_iter().chain(outcome.missing).collect::<Vec<_>>().join(" ");
        if !self.caveat.is_empty() {
            self.status.append(&self.caveat);
        }
        if self.pace == Pace::Still {
            self.note_stop();
        }
        let compared = self.position();
        let change = self.status.text().to_owned();
        self.step_kind().run_changed(self);
        if self.status.text() != change && self.guide().is_shown {
            // Screen readers announce the change first, and then its result.
            let miss = lesson::plain(&step_view::miss(self));
            self.announce(format!("{change} {}", if miss.is_empty() { self.status.text() } else { &miss }));
        }
        if !undone.is_empty() {
            // The feedback on a failed attempt hides the caveat, so it must mention the undone moves itself.
            self.lesson.prefix_miss(&undone);
        }
        let is_reached = self.guide().task().is_goal() && self.guide().is_shown && !self.is_asking();
        if outcome.is_same && (is_reached || self.position() != compared) {
            // The step has advanced to a point where the change does make a difference.
            self.caveat.clear();
        }
        predict::restart(self);
    }
}
