//! The state of grading. `teach::hand_in` sets it, and `dialogs::hand_in` shows it.

use std::sync::Arc;

use lightcone_app::hand_in::courses::Scope;
use lightcone_app::hand_in::doubts::Policy;
use lightcone_app::hand_in::roster::Decisions;
use lightcone_app::hand_in::weights::Weights;
use lightcone_app::hand_in::{Gradebook, roster};
use lightcone_app::storage_keys::GRADE_WEIGHTS;

use crate::kit::storage;
use crate::shell::library::lent::Lent;

/// The progress of grading a batch of hand-in files.
#[derive(Clone)]
pub(crate) enum Grading {
    /// No hand-ins are being graded or shown.
    Idle,
    /// Grading is in progress, with this description.
    Running(String),
    /// Grading has stopped without results, for this reason.
    Stopped(String),
    /// The results are shown.
    Done(Arc<Report>),
}

/// The results of grading.
pub(crate) struct Report {
    /// The graded hand-ins.
    pub book: Arc<Gradebook>,
    /// Set if a hand-in names a course other than the teacher's. It holds an alternative scope to grade against,
    /// and the label of the button that selects it.
    pub other: Option<(Scope, String)>,
    /// Whether the hand-ins are graded against a task's link.
    pub is_for_task: bool,
    /// The lessons and the course list that were dropped with the hand-ins.
    pub lent: Lent,
}

/// The teacher's choices in the report, which outlive its dialog.
pub(crate) struct Settings {
    /// The weights of tasks, first answers and exercises, as typed.
    pub weights: [String; 3],
    /// The heading of the column that is added to a roster.
    pub column: String,
    /// The link of the task that was assigned, as typed.
    pub task_link: String,
    /// The IDs of the changed lessons that are accepted for this batch of hand-ins.
    pub accepted: Vec<String>,
    /// The batch that this one replaced.
    pub earlier: Option<EarlierBatch>,
    /// The roster for this batch. A later batch needs a fresh export, which has the grades imported since.
    pub roster: Option<Arc<RosterFile>>,
    /// The choices that apply only to that roster.
    pub import: ImportChoices,
}

/// A report that later hand-ins have replaced, with the choices that were made for it.
pub(crate) struct EarlierBatch {
    /// The results.
    pub report: Arc<Report>,
    accepted: Vec<String>,
    roster: Option<Arc<RosterFile>>,
    import: ImportChoices,
}

/// A file that was chosen as the roster.
#[derive(PartialEq, Eq)]
pub(crate) struct RosterFile {
    /// The file's name.
    pub name: String,
    /// The contents, or `None` if the file is unreadable or too large.
    pub bytes: Option<Vec<u8>>,
}

/// The choices for turning a roster into an import file. `None` stands for the default.
#[derive(Clone, Default)]
pub(crate) struct ImportChoices {
    /// The roster's code page.
    pub code_page: Option<String>,
    /// The heading of the existing column that receives the grades.
    pub assignment: Option<String>,
    /// That column's maximum, as typed.
    pub maximum: String,
    /// The heading of the column with the student numbers.
    pub numbers: Option<String>,
    /// The decisions on doubtful matches.
    pub decisions: Decisions,
}

impl Default for Settings {
    fn default() -> Self {
        // A late batch must be graded with the same weights as the first.
        let stored = storage::setting(&GRADE_WEIGHTS).and_then(|text| Weights::parse(&text).ok());
        Self {
            weights: stored.unwrap_or_default().values().map(|it| it.to_string()),
            column: roster::COLUMN.to_owned(),
            task_link: String::new(),
            accepted: Vec::new(),
            earlier: None,
            roster: None,
            import: ImportChoices::default(),
        }
    }
}

impl Settings {
    /// Returns the policy for `book`. Without the module, the report has no weights, and the typed ones are ignored.
    ///
    /// # Errors
    /// The same as for [`Weights::parse`].
    pub(crate) fn policy(&self, book: &Gradebook) -> Result<Policy, String> {
        let has_module = book.rows().iter().any(|row| row.module().is_some());
        let weights = if has_module { Weights::parse(&self.weights.join(","))? } else { Weights::default() };
        Ok(Policy { weights, accepted: self.accepted.clone() })
    }

    /// Stores the weights for later reports, if they are valid.
    pub(crate) fn store_weights(&self) {
        let text = self.weights.join(",");
        if Weights::parse(&text).is_ok() {
            storage::set_setting(&GRADE_WEIGHTS, &text);
        }
    }

    /// Sets aside the choices that were made for the `earlier` report, because other hand-ins replace it.
    pub(crate) fn start_batch(&mut self, earlier: Option<Arc<Report>>, roster: Option<RosterFile>) {
        let accepted = std::mem::take(&mut self.accepted);
        self.earlier = earlier.map(|report| EarlierBatch {
            report,
            accepted,
            roster: self.roster.clone(),
            import: self.import.clone(),
        });
        self.import.decisions = Decisions::default();
        self.set_roster(roster);
    }

    /// Brings back the earlier batch's choices for `joined`, which has the files of both. A roster that has been chosen
    /// since then stays.
    pub(crate) fn include_earlier(&mut self, joined: &Gradebook) {
        let Some(EarlierBatch { report, accepted, roster, import }) = &self.earlier else { return };
        self.accepted.extend_from_slice(accepted);
        if self.roster.is_none() {
            self.roster.clone_from(roster);
            self.import = ImportChoices { decisions: Decisions::default(), ..import.clone() };
        }
        if self.roster == *roster && self.import.numbers == import.numbers {
            self.import.decisions.carry_over(&import.decisions, &report.book, joined);
        }
    }

    /// Replaces the roster, and forgets the choices that were made for another file.
    pub(crate) fn set_roster(&mut self, roster: Option<RosterFile>) {
        if self.roster.as_deref() != roster.as_ref() {
            (self.roster, self.import) = (roster.map(Arc::new), ImportChoices::default());
        }
    }
}
