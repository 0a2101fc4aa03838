//! The state of the open protocol, with what is cached about its run.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use lightcone_analysis::dots::Dots;
use lightcone_course::protocols::rules::Replay;
use lightcone_course::protocols::{KeyEvent, Property, Protocol};
use lightcone_course::scenes::drawing::Plan;
use lightcone_diagram::EventFilter;
use lightcone_engine::base::{Duration, MessageId, TrueTime};
use lightcone_engine::sim::{Position, Trace, Word};

use crate::state::lab::effect::Baselines;
use crate::state::lab::predict::Question;
use crate::state::lab::search::{Report, Request};
use crate::state::lab::task::OpenTask;
use crate::state::lab::timeline::{Hold, Timeline};
use crate::state::session::revision::Revision;
use crate::{Model, ViewAs};

/// Everything that decides which events are hidden.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct FilterKey {
    pub(crate) revision: Revision,
    pub(crate) shows_routine: bool,
    /// The message that the sentence about the last change names.
    pub named: Option<MessageId>,
    /// The next question of *Predict*, before which the previewed run ends.
    pub question: Option<Question>,
    /// The last step by hand, after which the previewed run ends while it is held.
    pub hold: Option<Hold>,
}

/// The visible events of a run.
#[derive(Clone)]
pub(crate) struct Projection {
    pub key: FilterKey,
    /// The trace of the whole run, or of the part before the next question or up to the hold.
    pub whole: Arc<Trace>,
    /// The time at which `whole` ends.
    pub end: TrueTime,
    /// The hidden events of `whole`.
    pub filter: EventFilter,
    /// The key events of the active scenario that are in `whole`.
    pub keys: Arc<[KeyEvent]>,
    /// The dots up to the current position.
    pub dots: Arc<Dots>,
    /// The numbers of events and nodes that `dots` covers.
    pub(crate) extent: (usize, usize),
    /// The situation in which `key.named` was found.
    pub(crate) situation: Situation,
}

/// A run, its position, and whether that is its end. They determine the verdicts on its properties.
pub(crate) type RunPoint = (Revision, Position, bool);

/// Everything that decides which message the sentence about the last change names.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Situation {
    pub(crate) point: RunPoint,
    pub(crate) view_as: ViewAs,
    /// The fault and the number of actions of the change that led to this run, if it is known.
    pub(crate) change: Option<(Option<&'static str>, usize)>,
    /// Whether the code that writes the sentence has loaded.
    pub(crate) is_loaded: bool,
}

/// The properties that hold in a run once its rules are restored.
pub(crate) struct Protected {
    pub(crate) ids: Vec<Word>,
    /// Whether that takes the edited lines too, and not only the struck ones.
    pub(crate) needs_original: bool,
}

/// The longest real time that playback takes from one visible step to the next.
pub(crate) const MAX_INTERVAL: Duration = Duration::millis(600);

/// The state of the open protocol.
pub(crate) struct OpenProtocol {
    pub(crate) protocol: Arc<Protocol>,
    /// The timeline of the run that was displayed last.
    pub(crate) timeline: RefCell<Option<(Revision, Arc<Timeline>)>>,
    /// The visible events of the run that was displayed last.
    pub(crate) projection: RefCell<Option<Projection>>,
    /// The handler calls of the run that was explained last, or `None` if its replay differed.
    pub(crate) replay: RefCell<Option<(Revision, Option<Arc<Replay>>)>>,
    /// The properties that were checked last.
    pub(crate) properties: RefCell<Option<(RunPoint, Vec<Property>)>>,
    /// The properties that restoring lines saves in the run that was judged last.
    pub(crate) protected: RefCell<Option<(Revision, Protected)>>,
    /// The number of passes over a run that the caches have not saved.
    pub(crate) passes: Cell<usize>,
    /// Whether this is a pinned run, about which no sentence is shown.
    pub(crate) is_pinned: bool,
    /// The time up to which a pinned run continues although it has settled.
    pub(crate) earliest_end: TrueTime,
    /// The real time that playback takes from one visible step to the next.
    pub(crate) interval: Duration,
    /// The turn at which playback pauses, or `None` if it continues to the end.
    pub(crate) pause_at: Option<u64>,
    /// The real time for which playback still waits at a key event, so that its caption can be read.
    pub(crate) hold: Duration,
    /// The drawing from which the open one was made by changing its answers, if it was.
    pub(crate) before_answer: Option<Arc<Plan>>,
    pub(crate) baselines: Baselines,
    pub(crate) predict: crate::state::lab::predict::State,
    /// The lesson step's task that the run belongs to, if any.
    pub(crate) task: Option<OpenTask>,
    /// The search for a failure that was asked for, until it ends.
    pub(crate) search: Option<Request>,
    /// The result of the last search for a failure.
    pub(crate) search_report: Option<Report>,
}

impl OpenProtocol {
    pub(crate) fn new(protocol: Arc<Protocol>) -> Self {
        Self {
            protocol,
            timeline: RefCell::default(),
            projection: RefCell::default(),
            replay: RefCell::default(),
            properties: RefCell::default(),
            protected: RefCell::default(),
            passes: Cell::new(0),
            is_pinned: false,
            earliest_end: TrueTime::ZERO,
            interval: MAX_INTERVAL,
            pause_at: None,
            hold: Duration::ZERO,
            before_answer: None,
            baselines: Baselines::default(),
            predict: crate::state::lab::predict::State::default(),
            task: None,
            search: None,
            search_report: None,
        }
    }

    /// Counts a pass that simulates or searches a run from its start.
    pub(crate) fn count_pass(&self) {
        self.passes.update(|passes| passes + 1);
    }

    /// Copies what `other` has simulated for its run `from`, which must be the same as this one's run `to`.
    pub(crate) fn copy_simulations(&mut self, other: &Self, from: Revision, to: Revision) {
        if let Some((revision, timeline)) = &*other.timeline.borrow()
            && *revision == from
        {
            *self.timeline.get_mut() = Some((to, Arc::clone(timeline)));
        }
        if let Some((revision, replay)) = &*other.replay.borrow()
            && *revision == from
        {
            *self.replay.get_mut() = Some((to, replay.clone()));
        }
        for (revision, variant, ending) in &*other.baselines.0.borrow() {
            if *revision == from {
                self.baselines.0.get_mut().push((to, *variant, ending.clone()));
            }
        }
    }
}

/// Returns the open protocol, if any.
pub fn current(model: &Model) -> Option<&Arc<Protocol>> {
    model.protocol.as_ref().map(|open| &open.protocol)
}
