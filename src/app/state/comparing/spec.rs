//! Specifies the runs to compare with the current one: branches, other seeds, links, other dial values, or
//! executions in a log.
//!
//! A spec is a plain value of settings, seed and tape. It can therefore be stored in a link like the current
//! run, and does not change when its branch continues. Must not depend on how far it has been run.

use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Settings, Tape};
use lightcone_words::{in_english, say};

use crate::state::session::history::BranchId;
use crate::state::view::Axis;

/// The maximum number of runs compared with the current one, so that at most six are shown.
pub const MAX_BESIDE: usize = 5;

/// The name by which a link marks a [pinned](crate::lab::pin) run.
pub(crate) const PINNED: &str = "pinned run";

/// The runs being compared with the current one, and the axis to restore afterwards.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beside {
    /// The compared runs, in the order in which they were added. There are at most [`MAX_BESIDE`].
    pub rivals: Vec<Arc<ComparedRunSpec>>,
    /// The time axis that was selected before the comparison, and is restored when it ends.
    pub axis: Axis,
}

/// The name and source of a run to compare with the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedRunSpec {
    /// The run's display name, such as `branch 2`. It is unique among the compared runs.
    pub name: String,
    /// The simulation or log execution that provides the run.
    pub of: ComparedRunSource,
}

/// The source of a compared run: a simulation, or an execution in an imported log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComparedRunSource {
    /// A simulated run of the current scene.
    Scene {
        /// The random seed.
        seed: Seed,
        /// The overrides of the scene's default settings.
        settings: Settings,
        /// The user's recorded interventions.
        tape: Tape,
        /// The text of the run's algorithm, or `None` for that of the current run.
        text: Option<String>,
    },
    /// The execution with this index in the imported log.
    Execution(usize),
}

/// The user's choice of what to compare the current run with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompareTarget {
    /// The current run as it is now, in place of all compared runs. The Lab [pins](crate::lab::pin) it.
    Current,
    /// Another branch of the session's history.
    Branch(BranchId),
    /// A seed or a link to the same scene, as entered by the learner.
    Written(String),
    /// Runs with the current settings and the next few random seeds, up to the limit on compared runs.
    Seeds,
    /// One run for each other value of a scene parameter (dial), up to the limit on compared runs. Holds the
    /// parameter's name, as `scene.dial`.
    Dial(String),
    /// The execution with this index in the imported log.
    Execution(usize),
}

impl ComparedRunSource {
    /// Returns the text of this run's algorithm, if `current` has another.
    pub(crate) fn other_text(&self, current: &RunSpec) -> Option<&str> {
        let Self::Scene { text: Some(text), .. } = self else { return None };
        current.algorithm_text().is_some_and(|own| own != text).then_some(text)
    }

    /// Returns this run of the scene and the program of `current`, or `None` if it is not a valid simulated run.
    pub(crate) fn run(&self, current: &RunSpec) -> Option<RunSpec> {
        let Self::Scene { seed, settings, tape, .. } = self else { return None };
        let mut run = current.anew();
        if let Some(text) = self.other_text(current) {
            run = run.with_algorithm_text(text)?;
        }
        run.set(settings.clone()).ok()?;
        (run.seed, run.tape) = (*seed, tape.clone());
        Some(run)
    }
}

impl Beside {
    /// Renames runs such as `branch 2` to show that they came from a shared link. Their numbers refer to
    /// branches in the sender's session, not in this one.
    pub(crate) fn rename_linked_branches(&mut self) {
        for spec in &mut self.rivals {
            if spec.name.starts_with(&in_english(|| say!("rival.branch", id = ""))) {
                Arc::make_mut(spec).name = in_english(|| say!("rival.of-link", name = spec.name));
            }
        }
    }

    /// Adds a run, making its name unique if necessary. Returns `false` if the list is full or already
    /// contains the run.
    pub(crate) fn add(&mut self, name: String, source: ComparedRunSource) -> bool {
        if self.rivals.len() >= MAX_BESIDE || self.rivals.iter().any(|spec| spec.of == source) {
            return false;
        }
        let is_taken = |name: &str| self.rivals.iter().any(|spec| spec.name == name);
        let free = (2..).map(|nth| format!("{name} ({nth})")).find(|name| !is_taken(name));
        let name = if is_taken(&name) { free.unwrap_or(name) } else { name };
        self.rivals.push(Arc::new(ComparedRunSpec { name, of: source }));
        true
    }
}
