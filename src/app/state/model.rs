//! The `Model`, which owns and coordinates the session, lesson, compared runs, imported log, page state and
//! view.

use std::collections::BTreeMap;

use lightcone_analysis::Causality;
use lightcone_course::scenes::{Finding, RunSpec, Scene};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Ended, Engine, Position, Settings, Trace};

use crate::state::comparing::runs::ComparedRuns;
use crate::state::imported_log::ImportedLog;
use crate::state::lab::continued::Continued;
use crate::state::lab::drawing::Illustration;
use crate::state::lab::effect::Effect;
use crate::state::lab::protocol::OpenProtocol;
use crate::state::lab::undo::UndoStack;
use crate::state::lesson::{Guide, LessonState};
use crate::state::page::PageState;
use crate::state::sandbox::debugger::Debugger;
use crate::state::sandbox::submission::Submission;
use crate::state::session::history::History;
use crate::state::session::playback::{Pace, Speed};
use crate::state::session::{Revision, Session};
use crate::state::status::Status;
use crate::state::view::View;
use crate::state::view::finder::Finder;
use crate::state::view::history::ViewHistory;

/// A dismissible notification for the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// The text of the notification.
    pub text: String,
}

/// A modal dialog shown over the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Shows a shareable link to the current state.
    Share,
    /// Turns the open protocol's run into a task.
    SetTask,
    /// Edits the disks with which the open protocol's nodes start, beginning with that of this node.
    Disks(NodeId),
    /// Lists the export formats.
    Export,
    /// Lists the keyboard shortcuts.
    Help,
    /// Asks for a condition at which to stop running.
    Until,
    /// Lets the user import a log.
    Log,
    /// Lets the user write a figure in the figure notation.
    Figure,
    /// Reports that a link is invalid, with the reason.
    BadLink(String),
    /// Lets the user hand in, restore or grade work.
    HandIn,
}

/// The state from which the page renders lessons, the Lab, the sandbox and imported logs.
pub struct Model {
    pub(crate) session: Session,
    pub(crate) lesson: LessonState,
    pub(crate) compared: ComparedRuns,
    pub(crate) page: PageState,
    /// The imported log shown instead of a simulated run, if any.
    pub(crate) log: Option<ImportedLog>,
    /// The model to restore when the imported log is closed.
    pub(crate) suspended: Option<Box<Self>>,
    /// The settings that determine how the run is displayed.
    pub view: View,
    /// The playback state.
    pub pace: Pace,
    /// The selected playback speed.
    pub speed: Speed,
    /// Whether changes to switches and dials apply from the current time onwards, instead of to the whole
    /// run.
    pub is_from_now_on: bool,
    /// The open dialog, if any.
    pub dialog: Option<Dialog>,
    /// Notifications for the learner, oldest first.
    pub notices: Vec<Notice>,
    /// The latest change, which screen readers announce.
    pub(crate) status: Status,
    /// A warning about the last settings change, usually empty. It says why the change had no effect, or
    /// which of the user's interventions could not be repeated in the new run.
    pub caveat: String,
    /// The undo and redo history of the view.
    pub(crate) view_history: ViewHistory,
    pub(crate) finder: Finder,
    /// The runs before and after the most recent program edit.
    pub(crate) edited: Option<(RunSpec, RunSpec)>,
    pub(crate) submission: Submission,
    pub(crate) debugger: Debugger,
    pub(crate) continued: Option<Continued>,
    pub(crate) debris: crate::state::lab::debris::State,
    pub(crate) protocol: Option<OpenProtocol>,
    pub(crate) undo: UndoStack,
    pub(crate) effect: Option<Effect>,
    /// The run of the review's question that was played last.
    pub(crate) illustration: Option<std::sync::Arc<Illustration>>,
    /// The serialised sessions of previously visited scenes and protocols, by [`Model::session_key`].
    pub(crate) saved_sessions: BTreeMap<String, String>,
}

impl Model {
    /// Returns the state of the page's panels and tabs.
    pub fn page(&self) -> &PageState {
        &self.page
    }

    /// Makes `text` the sentence about the latest change.
    pub fn announce(&mut self, text: impl Into<String>) {
        self.status = Status::Text(text.into());
    }

    /// Returns the current scene.
    pub fn scene(&self) -> &'static Scene {
        self.session.spec().scene
    }

    /// Returns the specification that reproduces the current run, including the current branch's tape.
    pub fn spec(&self) -> RunSpec {
        self.session.current_spec()
    }

    /// Returns a value that changes whenever the run does, for use as a cache key.
    pub fn revision(&self) -> Revision {
        self.session.revision()
    }

    /// Returns the engine that simulates the current run.
    pub fn engine(&self) -> &Engine {
        self.session.engine()
    }

    /// Returns the trace up to the current position.
    pub fn trace(&self) -> &Trace {
        self.session.trace()
    }

    /// Returns the happened-before relation of the trace.
    pub fn causality(&self) -> &Causality {
        self.session.causality()
    }

    /// Returns the history of all branches explored in this session.
    pub fn history(&self) -> &History {
        self.session.history()
    }

    /// Returns the current position in the run.
    pub fn position(&self) -> Position {
        self.session.position()
    }

    /// Returns the display name of `node`.
    pub fn shown_name(&self, node: NodeId) -> &str {
        self.trace().shown_name(node)
    }

    /// Returns the identifier of `node`, as used in links, lessons and JSON.
    pub fn name(&self, node: NodeId) -> &str {
        self.trace().name(node)
    }

    /// Returns the displayed simulation time, which may lie between two turns.
    pub fn shown_now(&self) -> TrueTime {
        match &self.pace {
            Pace::Playing(shown) => (*shown).max(self.engine().now()),
            Pace::Planned(playing) => playing.shown().max(self.engine().now()),
            Pace::Still => self.session.resting_instant().max(self.shown_time_limit()),
            Pace::Until(_) | Pace::Towards(_) => self.engine().now(),
        }
    }

    /// Returns the run's time limit if the display should advance to it, and zero otherwise. It should if the
    /// run was cut off at the limit, within the lesson step's visible time range. Messages still in flight
    /// then appear as too late.
    fn shown_time_limit(&self) -> TrueTime {
        let end = self.engine().setup().horizon;
        let is_shown = self.guide().is_shown && self.guide().frame.is_some_and(|(_, to)| end <= to);
        if is_shown && self.engine().ended() == Some(&Ended::Horizon) { end } else { TrueTime::ZERO }
    }

    /// Returns the verdicts on the scene's claims for the current run.
    pub fn findings(&self) -> &[Finding] {
        if self.log.is_some() { &[] } else { self.session.findings() }
    }

    /// Returns the settings in effect at the start of the current branch.
    pub fn settings(&self) -> Settings {
        self.session.spec().all_settings()
    }

    /// Shows a notification, unless an identical one is already shown.
    pub fn notice(&mut self, text: String) {
        if self.notices.iter().all(|notice| notice.text != text) {
            self.notices.push(Notice { text });
        }
    }
}

impl Model {
    /// Returns the learner's state in the current lesson.
    pub fn guide(&self) -> &Guide {
        self.lesson.guide()
    }
}

impl Model {
    /// Returns the model to save when the page closes: the suspended one if a log is open, otherwise `self`.
    pub fn session(&self) -> &Self {
        self.suspended.as_deref().unwrap_or(self)
    }
}
