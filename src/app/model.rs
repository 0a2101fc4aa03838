//! The model holds the parts (session, lesson, compared runs, imported log, page state) and the view, and routes between them.

use std::collections::BTreeMap;

use lightcone_analysis::Causality;
use lightcone_course::scenes::{Finding, RunSpec, Scene};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Act, Ended, Engine, Position, Recording, Settings, Trace};
use lightcone_words::say;

use crate::comparing::ComparedRuns;
use crate::debugger::Debugger;
use crate::finder::Finder;
use crate::history::History;
use crate::imported_log::ImportedLog;
use crate::lab::undo::Earlier;
use crate::lesson::LessonState;
use crate::link::NO_HASH;
use crate::looks::ViewHistory;
use crate::page_state::PageState;
use crate::playback::{Pace, Speed};
use crate::session::{Session, record};
use crate::subject::Subject;
use crate::submission::Submission;
use crate::view::View;
use crate::{FORMAT, Link, restore, save, titles};

/// Something that the learner should be told and can put away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// What it says.
    pub text: String,
}

/// What lies over the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The link to what is on screen.
    Share,
    /// What can be exported.
    Export,
    /// The keys.
    Help,
    /// What to run until.
    Until,
    /// A log is opened.
    Log,
    /// A figure is written.
    Figure,
    /// A link was refused; the text says why.
    BadLink(String),
    /// Work is handed in, restored or graded.
    HandIn,
}

/// Everything that the page shows.
pub struct Model {
    pub(crate) session: Session,
    pub(crate) lesson: LessonState,
    pub(crate) compared: ComparedRuns,
    pub(crate) page: PageState,
    /// The log that is shown instead of a run.
    pub(crate) log: Option<ImportedLog>,
    /// The model that comes back when the log is closed.
    pub(crate) suspended: Option<Box<Self>>,
    /// How it is looked at.
    pub view: View,
    /// Whether and how it is playing.
    pub pace: Pace,
    /// The speed that was chosen.
    pub speed: Speed,
    /// Whether the learner picks what happens next. Sessions keep it, but the page ignores it.
    pub is_adversary: bool,
    /// Whether switches and dials act from the present instant on, and not on the whole run.
    pub is_from_now_on: bool,
    /// What lies over the page.
    pub dialog: Option<Dialog>,
    /// What the learner should be told, oldest first.
    pub notices: Vec<Notice>,
    /// What happened last, in a sentence that is read aloud.
    pub status: String,
    /// Why the last change of settings made no difference, and what could not be done again after it; often empty.
    pub caveat: String,
    /// What the run was looked at as before.
    pub(crate) looks: ViewHistory,
    pub(crate) finder: Finder,
    /// The run that the last edit of a program began with, and the run that it made.
    pub(crate) edited: Option<(RunSpec, RunSpec)>,
    pub(crate) submission: Submission,
    pub(crate) debugger: Debugger,
    pub(crate) continued: Option<crate::lab::continued::Continued>,
    pub(crate) debris: crate::lab::debris::State,
    /// The Lab's runs before its changes, oldest first.
    pub(crate) undo: Vec<Earlier>,
    pub(crate) effect: Option<crate::lab::effect::Effect>,
    /// The sessions of scenes that were left, as they would be saved.
    pub(crate) left: BTreeMap<String, String>,
}

impl Model {
    /// A session at the start of a scene's own run.
    pub fn new(scene: &'static Scene) -> Self {
        Self::of(RunSpec::of(scene), view_of(scene))
    }

    /// A session at the start of a run.
    pub(crate) fn of(spec: RunSpec, view: View) -> Self {
        let run = record(&spec);
        Self::with(Session::new(spec, run), view)
    }

    /// A model around a session.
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
            is_adversary: false,
            is_from_now_on: false,
            dialog: None,
            notices: Vec::new(),
            status: String::new(),
            caveat: String::new(),
            looks: ViewHistory::default(),
            finder: Finder::default(),
            edited: None,
            continued: None,
            debris: crate::lab::debris::State::default(),
            undo: Vec::new(),
            effect: None,
            submission: Submission::default(),
            debugger: Debugger::default(),
            left: BTreeMap::new(),
        };
        model.set_beside();
        model.status = say!("model.is-ready-step-or", title = titles::scene(model.scene()));
        model
    }

    /// What is open, shown or chosen on the page.
    pub fn page(&self) -> &PageState {
        &self.page
    }

    /// Whether the page has the layout of the guided form, and not of the Lab.
    pub fn is_guided(&self) -> bool {
        self.guide().is_shown || self.page.is_embedded()
    }

    /// What was run.
    pub fn scene(&self) -> &'static Scene {
        self.session.spec().scene
    }

    /// The run as a function of which it is the value, with the present branch's tape.
    pub fn spec(&self) -> RunSpec {
        self.session.current_spec()
    }

    /// The run.
    pub fn engine(&self) -> &Engine {
        self.session.engine()
    }

    /// What was recorded, up to where the session stands.
    pub fn trace(&self) -> &Trace {
        self.session.trace()
    }

    /// What follows from the trace's edges.
    pub fn causality(&self) -> &Causality {
        self.session.causality()
    }

    /// Every branch that was taken.
    pub fn history(&self) -> &History {
        self.session.history()
    }

    /// Where the session stands.
    pub fn position(&self) -> Position {
        self.session.position()
    }

    /// The name under which a node is shown.
    pub fn shown_name(&self, node: NodeId) -> &str {
        self.trace().shown_name(node)
    }

    /// The id of a node, as links, lessons and JSON write it.
    pub fn name(&self, node: NodeId) -> &str {
        self.trace().name(node)
    }

    /// The instant that is shown: between turns while the run is playing.
    pub fn shown_now(&self) -> TrueTime {
        match &self.pace {
            Pace::Playing(shown) => (*shown).max(self.engine().now()),
            Pace::Planned(playing) => playing.shown().max(self.engine().now()),
            Pace::Still => self.session.resting_instant().max(self.closes()),
            Pace::Until(_) | Pace::Towards(_) => self.engine().now(),
        }
    }

    /// When a run is over that had more to do, if a step shows that instant: what was still under way then comes too late.
    fn closes(&self) -> TrueTime {
        let end = self.engine().setup().horizon;
        let is_shown = self.guide().is_shown && self.guide().frame.is_some_and(|(_, to)| end <= to);
        if is_shown && self.engine().ended() == Some(&Ended::Horizon) { end } else { TrueTime::ZERO }
    }

    /// What the run says of the scene's claims.
    pub fn findings(&self) -> &[Finding] {
        match Subject::of(self) {
            Subject::Scene { .. } | Subject::Sandbox { .. } => self.session.findings(),
            Subject::Log { .. } => &[],
        }
    }

    /// The link to what is on screen.
    pub fn link(&self) -> Link {
        Link { hash: self.session().trace().hash().short(), ..self.link_unhashed() }
    }

    /// The same without the hash, for which the whole trace is walked. It is put by after each message, so that
    /// there is a link when a bug leaves nothing else.
    pub fn link_unhashed(&self) -> Link {
        let session = self.session();
        Link {
            spec: session.spec(),
            position: session.position(),
            view: session.view.clone(),
            format: FORMAT,
            hash: NO_HASH.to_owned(),
        }
    }

    /// The settings in force at the start of the present branch.
    pub fn settings(&self) -> Settings {
        self.session.spec().all_settings()
    }

    /// Tells the learner something.
    pub fn notice(&mut self, text: String) {
        if self.notices.iter().all(|notice| notice.text != text) {
            self.notices.push(Notice { text });
        }
    }

    /// Shows another session. What belongs to the learner and not to a run goes along.
    pub fn become_another(&mut self, mut next: Self) {
        next.left = std::mem::take(&mut self.left);
        let is_same_scene = next.scene().id == self.scene().id;
        next.lesson = std::mem::take(&mut self.lesson).carried_over(is_same_scene);
        next.page = std::mem::take(&mut self.page);
        next.debris = std::mem::take(&mut self.debris);
        next.is_from_now_on = self.is_from_now_on;
        *self = next;
    }

    /// Shows another scene's session as it was left, and keeps the present one for later.
    pub(crate) fn resume(&mut self, scene: &'static Scene) {
        let left = std::mem::take(&mut self.left);
        let own = save(self);
        self.left = left;
        self.left.insert(self.scene().id.to_owned(), own);
        let kept = self.left.remove(scene.id).and_then(|text| restore(&text).ok());
        let is_kept = kept.is_some();
        self.become_another(kept.unwrap_or_else(|| Self::new(scene)));
        if is_kept {
            self.status = say!("update.is-as-you-left", title = titles::scene(self.scene()));
        }
    }

    /// Changes the session's run, and has the other parts follow.
    pub(crate) fn change_session<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let nodes = self.causality().nodes();
        let done = change(&mut self.session);
        self.follow_session(nodes);
        done
    }

    /// Updates the view, the search and the compared runs after a change to a run that had so many nodes.
    pub(crate) fn follow_session(&mut self, nodes_before: usize) {
        self.view.follow_nodes(nodes_before, self.session.trace().nodes());
        self.finder.forget();
        self.keep_up();
    }

    /// Moves the recording along its branch, and has the other parts follow.
    pub(crate) fn wind<T>(&mut self, by: impl FnOnce(&mut Recording) -> T) -> T {
        self.change_session(|session| session.wind(by))
    }

    /// Goes to a position of the current branch.
    pub(crate) fn seek(&mut self, to: Position) {
        if let Err(ended) = self.wind(|run| run.seek(to)) {
            self.status = ended.to_string();
        }
    }

    /// Takes one turn, or carries out the tape's next action if that comes first.
    pub(crate) fn advance(&mut self) -> Result<(), Ended> {
        self.wind(
            |run| if run.has_action_here() { run.follow_tape().map(|_| ()) } else { run.step().map(|_| ()) },
        )
    }

    /// Carries out an act and puts it on the tape, or says in a sentence why it cannot be done.
    pub(crate) fn act(&mut self, act: &Act) -> Result<(), String> {
        self.engine().check(act)?;
        self.change_session(|session| session.act(act))
    }

    /// Notes that the run stops here, and says so if another branch had the same state.
    pub(crate) fn note_stop(&mut self) {
        if let Some(meeting) = self.session.note_stop() {
            let (branch, there) = meeting.there;
            self.status += &format!(" {}", say!("model.met", branch = branch.0 + 1, turn = there.turn));
        }
    }
}

/// How a scene is looked at when it is opened.
pub(crate) fn view_of(scene: &'static Scene) -> View {
    let lanes = scene.lanes.iter().filter_map(|name| scene.node_named(name)).collect();
    View::first(scene, lanes)
}
