//! The evidence for the module's tasks that are not lesson steps. Each task has one *record*, a line of text
//! under the key `KIND/ID`.
//!
//! | Key | Evidence of success |
//! |---|---|
//! | `lab/FAULT` | `run link=v2:…`, the run that saves Draco |
//! | `lab/secure` | `run link=v2:… event=INDEX`, the run and the event selected in it |
//! | `puzzle/ID` | `run moves=MOVES`, the win in the first round |
//! | `problem/KIND` | `run at=KIND/SEED[/SIZE] is=ANSWER` |
//!
//! Any record may instead be `shown`, if the learner used a hint or saw the solution, or `solved`, if the
//! evidence did not fit in a learning platform's record. `exercise/ID` is only ever `solved`, because an
//! exercise's evidence is its code.

mod older;

use std::collections::BTreeMap;

use lightcone_analysis::practice::{Answer, Kind, Problem};
use lightcone_course::board::Move;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::debris::run::fallacies;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Position;

pub use self::older::best;
use crate::logic::address::link::{Link, NO_HASH};
use crate::logic::hand_in::{MAX_ITEMS, is_id, problems, puzzles};
use crate::logic::lesson::next::PathItem;
use crate::logic::screens::practice::Address;
use crate::state::stored::evidence::{RUN, SHOWN, SOLVED, kind};
pub use crate::state::stored::recorded_task::RecordedTask;
use crate::state::view;

/// The result of [`best`] for a task that an older release marked as done without evidence. It is never stored.
pub const TICKED: &str = "ticked";

const LINK: &str = "link=";
const EVENT: &str = "event=";
const AT: &str = "at=";

/// A record's claim about its task, ordered from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RecordState {
    /// There is no record, or it has an unknown form.
    Open,
    /// The learner used a hint or saw the solution.
    Shown,
    /// An older release marked the task as done, and kept no evidence.
    Ticked,
    /// The task was solved, but a learning platform had no room for the evidence.
    Solved,
    /// The record has a solution that the grader can replay.
    Replayable,
}

impl RecordState {
    pub(crate) fn of(evidence: &str) -> Self {
        match kind(evidence) {
            SHOWN => Self::Shown,
            TICKED => Self::Ticked,
            SOLVED => Self::Solved,
            RUN => Self::Replayable,
            _ => Self::Open,
        }
    }
}

impl RecordedTask {
    /// Returns the recorded tasks of an activity. Lessons, exercises and dares have none.
    pub fn of(item: PathItem) -> Vec<Self> {
        match item {
            PathItem::Lab => fallacies().map(Self::Lab).collect(),
            PathItem::Puzzle(id) => vec![Self::Puzzle(id)],
            PathItem::Problem(kind) => vec![Self::Problem(kind)],
            _ => Vec::new(),
        }
    }

    /// Returns the activity that contains this task.
    pub fn item(self) -> PathItem {
        match self {
            Self::Lab(_) => PathItem::Lab,
            Self::Puzzle(id) => PathItem::Puzzle(id),
            Self::Problem(kind) => PathItem::Problem(kind),
        }
    }

    /// Returns the key of the task's record, `KIND/ID`.
    pub fn key(self) -> String {
        match self {
            Self::Lab(fault) => ["lab/", fault].concat(),
            Self::Puzzle(id) => ["puzzle/", id].concat(),
            Self::Problem(kind) => ["problem/", kind.id()].concat(),
        }
    }
}

/// Returns the key of the record that replaces an exercise's passing code on a learning platform.
pub fn exercise_key(id: &str) -> String {
    ["exercise/", id].concat()
}

/// A learner's records, by `KIND/ID`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Records(BTreeMap<String, String>);

impl Records {
    /// Returns the evidence under `key`, or an empty string if there is none.
    pub fn get(&self, key: &str) -> &str {
        self.0.get(key).map_or("", String::as_str)
    }

    /// Returns each key with its evidence, in the order of the keys.
    pub fn all(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(key, evidence)| (key.as_str(), evidence.as_str()))
    }

    /// Returns whether there are no records.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Stores a record if it is well formed and better than the existing one. Returns whether it was stored.
    pub fn offer(&mut self, key: &str, evidence: &str) -> bool {
        let is_stored = key.split_once('/').is_some_and(|(kind, id)| is_id(kind) && is_id(id))
            && (matches!(evidence, SOLVED | SHOWN) || kind(evidence) == RUN && !evidence.contains('\n'))
            && self.0.len() < MAX_ITEMS
            && is_better(evidence, self.get(key));
        if is_stored {
            self.0.insert(key.to_owned(), evidence.to_owned());
        }
        is_stored
    }

    /// Replaces the evidence under `key` with `solved`, to save space.
    pub(crate) fn shorten(&mut self, key: String) {
        self.0.insert(key, SOLVED.to_owned());
    }
}

/// Returns whether `evidence` is a strictly better result than `other`.
pub fn is_better(evidence: &str, other: &str) -> bool {
    RecordState::of(evidence) > RecordState::of(other)
}

/// Returns the evidence for a task of the Lab. `event` is the selected event in the attacker's task, and `None`
/// for a rescue.
pub fn of_lab(spec: &RunSpec, event: Option<EventId>) -> String {
    let link = Link {
        spec: spec.clone(),
        position: Position { turn: 0, actions: 0 },
        view: view::view_of(spec.scene),
        format: crate::FORMAT,
        hash: NO_HASH.to_owned(),
    };
    let event = event.map_or_else(String::new, |event| format!(" {EVENT}{}", event.index()));
    format!("{RUN} {LINK}{}{event}", link.write().trim_start_matches('#'))
}

/// Parses the output of [`of_lab`]. The run and the event are not checked against the task.
pub fn read_lab(evidence: &str) -> Option<(RunSpec, Option<EventId>)> {
    let event = problems::field(evidence, EVENT).map(str::parse).transpose().ok()?;
    Some((Link::parse(problems::field(evidence, LINK)?).ok()?.spec, event.map(EventId)))
}

/// Returns the evidence for a win in a puzzle's first round. `is_helped` is whether the game used a hint.
pub fn of_puzzle(moves: &[Move], is_helped: bool) -> String {
    if is_helped { SHOWN.to_owned() } else { puzzles::evidence_of(moves) }
}

/// Returns the evidence for a practice problem, given the learner's correct answer, or `None` if the solution
/// was shown instead.
pub fn of_problem(address: Address, answer: Option<&Answer>) -> String {
    answer.map_or_else(|| SHOWN.to_owned(), |answer| of_answer(address, &answer.to_text()))
}

fn of_answer(address: Address, answer: &str) -> String {
    [RUN, " ", AT, &address.path(), " ", problems::IS, answer].concat()
}

/// Regenerates the problem in `evidence` and parses its answer, without marking it. Returns `None` if the
/// evidence is malformed or the problem is of another kind.
pub fn read_problem(kind: Kind, evidence: &str) -> Option<(Problem, Answer)> {
    let path = Vec::from_iter(problems::field(evidence, AT)?.split('/'));
    let problem = Address::parse(&path).filter(|address| address.kind == kind)?.problem();
    let answer = problems::answer(&problem, evidence)?;
    Some((problem, answer))
}
