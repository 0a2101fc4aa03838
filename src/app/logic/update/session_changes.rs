//! Creates a model, and changes its session together with the state that depends on it.

use std::collections::BTreeMap;

use lightcone_course::protocols;
use lightcone_course::scenes::{RunSpec, Scene};
use lightcone_engine::sim::{Act, Ended, Position, Recording};
use lightcone_words::say;

use crate::state::comparing::runs::ComparedRuns;
use crate::state::lab::protocol::OpenProtocol;
use crate::state::lab::undo::UndoStack;
use crate::state::lesson::LessonState;
use crate::state::model::Model;
use crate::state::page::PageState;
use crate::state::sandbox::debugger::Debugger;
use crate::state::sandbox::submission::Submission;
use crate::state::session::playback::{Pace, Speed};
use crate::state::session::{Session, record};
use crate::state::status::Status;
use crate::state::titles;
use crate::state::view::finder::Finder;
use crate::state::view::history::ViewHistory;
use crate::state::view::{View, view_of};

impl Model {
    /// Creates a model at the start of the scene's default run.
    pub fn new(scene: &'static Scene) -> Self {
        Self::of(RunSpec::of(scene), view_of(scene))
    }

    /// Creates a model at the start of the run `spec`.
    pub(crate) fn of(spec: RunSpec, view: View) -> Self {
        let run = record(&spec);
        Self::with(Session::new(spec, run), view)
    }

    /// Creates a model for an existing session.
    pub(crate) fn with(session: Session, view: View) -> Self {
        let length = session.engine().setup().horizon.since_epoch();
        let mut model = Self {
            session,
            lesson: LessonState::default(),
            compared: ComparedRuns::default(),
            page: PageState::default(),
            log: None,
            suspended: None,
            view,
            pace: Pace::Still,
            speed: Speed::fitting(length),
            is_from_now_on: false,
            dialog: None,
            notices: Vec::new(),
            status: Status::default(),
            caveat: String::new(),
            view_history: ViewHistory::default(),
            finder: Finder::default(),
            edited: None,
            continued: None,
            debris: crate::state::lab::debris::State::default(),
            protocol: None,
            undo: UndoStack::default(),
            effect: None,
            illustration: None,
            submission: Submission::default(),
            debugger: Debugger::default(),
            saved_sessions: BTreeMap::new(),
        };
        model.sync_compared_runs();
        model.announce(say!("model.is-ready-step-or", title = titles::scene(model.scene())));
        model
    }

    /// Replaces this model with `next`, keeping state that is independent of the run, such as progress and
    /// open panels.
    pub fn become_another(&mut self, mut next: Self) {
        next.saved_sessions = std::mem::take(&mut self.saved_sessions);
        let is_same_scene = next.session_key() == self.session_key();
        next.lesson = std::mem::take(&mut self.lesson).carried_over(is_same_scene);
        next.page = std::mem::take(&mut self.page);
        next.debris = std::mem::take(&mut self.debris);
        next.is_from_now_on = self.is_from_now_on;
        *self = next;
    }

    /// Applies `change` to the session, then updates the state that depends on it.
    pub(crate) fn change_session<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let nodes = self.causality().nodes();
        let done = change(&mut self.session);
        self.follow_session(nodes);
        done
    }

    /// Replaces the run with `spec`, which must be a run of the same scene, and moves to its start.
    pub(crate) fn load_run(&mut self, spec: &RunSpec) {
        if spec.algorithm_text() != self.session.spec().algorithm_text() {
            // Runs side by side must have the same nodes.
            if self.pinned().is_none() || spec.algorithm_text().is_none() {
                self.view.beside.rivals.clear();
            }
            self.protocol = protocols::of_own_work(spec).map(OpenProtocol::new);
        }
        self.change_session(|session| session.load(spec));
    }

    /// Updates the view, the search and the compared runs after the run has changed. `nodes_before` is the
    /// previous node count.
    pub(crate) fn follow_session(&mut self, nodes_before: usize) {
        self.view.follow_nodes(nodes_before, self.session.trace().nodes());
        self.finder.forget();
        self.keep_up();
    }

    /// Calls `by` to move the recording within its branch, then updates the state that depends on it.
    pub(crate) fn wind<T>(&mut self, by: impl FnOnce(&mut Recording) -> T) -> T {
        self.change_session(|session| session.wind(by))
    }

    /// Seeks to a position in the current branch.
    pub(crate) fn seek(&mut self, to: Position) {
        if let Err(ended) = self.wind(|run| run.seek(to)) {
            self.announce(ended.to_string());
        }
    }

    /// Executes one turn, or applies the tape's next action if that comes first.
    pub(crate) fn advance(&mut self) -> Result<(), Ended> {
        self.wind(
            |run| if run.has_action_here() { run.follow_tape().map(|_| ()) } else { run.step().map(|_| ()) },
        )
    }

    /// Applies `act` and records it on the tape. Returns an error message if it cannot be applied.
    pub(crate) fn act(&mut self, act: &Act) -> Result<(), String> {
        self.engine().check(act)?;
        self.change_session(|session| session.act(act))
    }

    /// Records that the run has stopped here, and reports in the status if another branch reached the same
    /// state.
    pub(crate) fn note_stop(&mut self) {
        if let Some(meeting) = self.session.note_stop() {
            let (branch, there) = meeting.there;
            self.status.append(&say!("model.met", branch = branch.0 + 1, turn = there.turn));
        }
    }
}
