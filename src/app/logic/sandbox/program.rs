//! Access to the current run's program: opening the sandbox, and rerunning with edited source code.

use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::TrueTime;

use crate::logic::lab::continued;
use crate::logic::lesson::{self, tidying};
use crate::logic::queries::cast;
use crate::logic::queries::subject::Subject;
use crate::state::view::history::ViewHistory;
use crate::state::view::view_of;
use crate::{Model, Pace, Selection};

impl Model {
    /// Returns the source code that the nodes run, if the run has an interpreted program.
    pub fn program(&self) -> Option<&str> {
        self.session.spec().program().filter(|_| Subject::of(self).can_run())
    }

    /// Returns whether the current lesson step shows a program's source next to its run.
    ///
    /// Summary steps never do. Nor do steps whose program only drives an illustration: these mark no
    /// source line, and have the `seats` option or `absent: program`.
    pub fn has_step_program(&self) -> bool {
        let is_story =
            self.guide().picture().is_some_and(|it| lesson::hides_program(it, self.guide().absent()))
                && self.text_to_mend().is_none();
        self.program().is_some()
            && !is_story
            && !self.guide().is_ending()
            && self.pictured_run().is_some_and(|it| it.spec.program().is_some())
    }

    /// Leaves the lesson and opens the sandbox, keeping the current run if it has a program.
    pub fn open_sandbox(&mut self) {
        self.close_log();
        if self.program().is_none() || self.features().is_standalone {
            self.resume(&sandbox::SCENE);
            self.show_instrument(None);
            tidying::reset_stage(self);
        }
        if self.lesson.id().is_some() {
            self.lesson = std::mem::take(&mut self.lesson).carried_over(false);
            tidying::reset_view(self);
        }
    }

    /// Replaces the program with `text` and runs it to the end.
    ///
    /// Unless `is_fresh` is set, the seed, settings and recorded actions are kept. A lesson step that asks
    /// for a fix always supplies its own. In the sandbox, a counterexample's faults are also kept while the
    /// program's header is unchanged.
    pub fn run_program(&mut self, text: &str, is_fresh: bool) {
        let is_edit = !is_fresh && self.program().is_some_and(|old| header(old).eq(header(text)));
        let is_shown = |run: &RunSpec| self.guide().is_shown || self.session.is_run_of(run);
        let kept = self
            .lesson
            .interrupted()
            .filter(|kept| is_edit && Subject::of(self).own_program().is_some() && is_shown(&kept.by));
        let (searched, found) = kept.map(|kept| (kept.run.clone(), kept.by.clone())).unzip();
        self.leave_counterexample();
        if self.run_workload(text, is_fresh) {
            return;
        }
        let kind = self.step_kind();
        let from = match (kind.run_to_mend(), self.edited.as_ref()) {
            (Some(run), _) => run.clone(),
            _ if is_fresh => self.spec().anew(),
            // Start from the run before the edits, so that an act dropped for one version returns with the
            // next.
            (_, Some((from, to))) if self.session.is_run_of(to) => from.clone(),
            _ => searched.unwrap_or_else(|| self.spec()),
        };
        let Ok(run) = from.rewritten(text) else { return };
        if is_fresh && Subject::of(self).own_program().is_some() {
            // The instrument refers to fields of the previous program.
            self.show_instrument(None);
        }
        self.pace = Pace::Still;
        self.session.cancel_rerun();
        self.session.rest_at(TrueTime::ZERO);
        self.load(&run);
        self.edited = Some((from, run));
        // In a lesson, the goal itself decides how far to run.
        if kind.run_to_mend().is_none() || !self.guide().is_shown {
            self.show_whole_run();
        }
        if let Some(found) = found.and_then(|found| found.with_program(text).ok()) {
            self.lesson.interrupt(self.spec(), self.position(), self.view.clone(), found.clone());
            self.load(&found);
            self.show_whole_run();
            self.session.mark_as_search_result();
        }
        self.step_kind().run_changed(self);
        self.step_kind().updated(self);
        self.sync_compared_runs();
    }

    /// Seeks to the end of the run and fits all of it into the picture.
    pub(crate) fn show_whole_run(&mut self) {
        self.session.rest_at(TrueTime::ZERO);
        self.lesson.set_frame(None);
        self.wind(|run| while run.step().is_ok() {});
    }

    /// Loads another run of the current scene, positioned at its start.
    pub(crate) fn load(&mut self, run: &RunSpec) {
        if run.program() != self.program() {
            // The view may refer to events and nodes that the new program does not have.
            if run.setup().nodes.len() != self.trace().nodes() {
                self.view = view_of(run.scene);
            }
            (self.view.selection, self.view.second, self.view.cut) = (Selection::Nothing, None, None);
            self.view_history = ViewHistory::default();
            // It may quote a line of the former program.
            self.announce("");
        }
        self.change_session(|session| session.load(run));
    }
}

/// Returns the leading `key: value` comments that may configure a program's run.
fn header(program: &str) -> impl Iterator<Item = &str> {
    let comments =
        program.lines().map(str::trim).take_while(|line| line.is_empty() || line.starts_with("//"));
    comments.filter(|line| line.contains(':'))
}

/// Returns whether failure messages omit their line number. A step shows only an excerpt of the program,
/// unless the learner is editing it.
pub(crate) fn hides_line_numbers(model: &Model) -> bool {
    model.guide().is_shown && Subject::of(model).has_steps() && model.text_to_mend().is_none()
        || !model.is_guided() && Subject::of(model).has_steps() && model.workload().is_none()
        || continued::lanes(model).is_some()
        || cast::is_in_lab(model)
}
