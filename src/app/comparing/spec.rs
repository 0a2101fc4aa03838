//! Specifies the runs to compare with the current one: branches, other seeds, links, other dial values, or
//! executions in a log.
//!
//! A spec is a plain value of settings, seed and tape. It can therefore be stored in a link like the current
//! run, and does not change when its branch continues. Must not depend on how far it has been run.

use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Settings, Tape, Unit};
use lightcone_words::{in_english, say};

use crate::history::{Branch, BranchId};
use crate::link::Link;
use crate::model::Model;
use crate::subject::Subject;
use crate::titles;
use crate::view::Axis;

/// The maximum number of runs compared with the current one, so that at most six are shown.
pub const MAX_BESIDE: usize = 5;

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
    },
    /// The execution with this index in the imported log.
    Execution(usize),
}

/// The user's choice of what to compare the current run with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompareTarget {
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

impl ComparedRunSpec {
    /// Returns whether this spec describes the same run as `branch` currently does.
    pub fn is_branch(&self, model: &Model, branch: &Branch) -> bool {
        match &self.of {
            ComparedRunSource::Scene { seed, settings, tape } => {
                (*seed, settings, tape) == (model.session.spec().seed, &branch.settings, &branch.tape)
            }
            ComparedRunSource::Execution(_) => false,
        }
    }
}

impl ComparedRunSource {
    fn of_spec(spec: &RunSpec) -> Self {
        Self::Scene { seed: spec.seed, settings: spec.settings().clone(), tape: spec.tape.clone() }
    }
}

impl Model {
    /// Resolves `target` to one or more named runs. The names are not translated, because they are stored in
    /// links.
    pub(super) fn sources_of(
        &self,
        target: &CompareTarget,
    ) -> Result<Vec<(String, ComparedRunSource)>, String> {
        match target {
            CompareTarget::Execution(place) => {
                let name = self
                    .log
                    .as_ref()
                    .and_then(|log| log.execution_name(*place))
                    .ok_or(say!("rival.there-is-no-such"))?;
                Ok(vec![(name.to_owned(), ComparedRunSource::Execution(*place))])
            }
            _ if !Subject::of(self).can_run() => Err(say!("rival.this-is-a-log").to_owned()),
            CompareTarget::Branch(id) => {
                let branch = self.history().branch(*id).ok_or(say!("rival.there-is-no-such-2"))?;
                let mut spec = self.session.spec().clone();
                spec.set(branch.settings.clone()).map_err(|bad| bad.to_string())?;
                spec.tape = branch.tape.clone();
                Ok(vec![(
                    in_english(|| say!("rival.branch", id = id.0 + 1)),
                    ComparedRunSource::of_spec(&spec),
                )])
            }
            CompareTarget::Written(text) => self.parse_source(text).map(|source| vec![source]),
            CompareTarget::Seeds => {
                let own = self.session.spec().seed.0;
                let seeds = (1..=MAX_BESIDE as u64).map(|on| own.wrapping_add(on));
                Ok(seeds.map(|seed| of_seed(self.session.spec().settings(), seed)).collect())
            }
            CompareTarget::Dial(name) => self.choices(name),
        }
    }

    fn parse_source(&self, text: &str) -> Result<(String, ComparedRunSource), String> {
        if let Ok(seed) = text.trim().parse::<u64>() {
            return Ok(of_seed(self.session.spec().settings(), seed));
        }
        let link = Link::parse(text).map_err(|bad| say!("rival.a-seed-is-a", bad))?;
        if link.spec.scene.id != self.scene().id {
            let (there, here) = (titles::scene(link.spec.scene), titles::scene(self.scene()));
            return Err(say!("rival.the-link-is-of", there, here));
        }
        Ok((in_english(|| say!("rival.the-links-run")).to_owned(), ComparedRunSource::of_spec(&link.spec)))
    }

    /// Returns a named variant of the current run for each other value of the scene parameter `name`. The
    /// variants omit the user's recorded interventions.
    fn choices(&self, name: &str) -> Result<Vec<(String, ComparedRunSource)>, String> {
        let (owner, dial) = self.session.spec().find_dial(name).map_err(|bad| format!("{bad}."))?;
        if owner != self.scene().id || dial.unit != Unit::Choice {
            return Err(say!("rival.is-no-choice-of", title = titles::dial(owner, dial)));
        }
        let present = self.settings().dial(owner, dial);
        let run = |value: i64| {
            let mut settings = self.session.spec().settings().clone();
            settings.dials.insert(name.to_owned(), value);
            let run =
                ComparedRunSource::Scene { seed: self.session.spec().seed, settings, tape: Tape::default() };
            (in_english(|| titles::dial_value(owner, dial, value)), run)
        };
        let others = (dial.least..=dial.most).filter(|value| *value != present);
        Ok(others.take(MAX_BESIDE).map(run).collect())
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
    pub(super) fn add(&mut self, name: String, source: ComparedRunSource) -> bool {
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

/// Returns a named run with `settings` and another seed. It has no recorded interventions, since those apply
/// only to the original seed.
fn of_seed(settings: &Settings, seed: u64) -> (String, ComparedRunSource) {
    let run =
        ComparedRunSource::Scene { seed: Seed(seed), settings: settings.clone(), tape: Tape::default() };
    (in_english(|| say!("rival.seed", seed)), run)
}
