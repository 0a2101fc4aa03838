//! Which runs stand beside the present one: branches, seeds, links, the values of a dial, or executions of a log.
//!
//! A spec is a value, settings, seed and tape, so that it is kept in a link as the present run is, and stays the same
//! however its branch goes on. Must not know how far it has been run.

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

/// How many runs can stand beside the present one: six worlds are shown at most.
pub const MAX_BESIDE: usize = 5;

/// The runs that stand beside the present one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beside {
    /// Each of them, in the order in which they were chosen; at most [`MAX_BESIDE`].
    pub rivals: Vec<Arc<ComparedRunSpec>>,
    /// The axis that was looked along before, and is again when one run is shown.
    pub axis: Axis,
}

/// A run that stands beside the present one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedRunSpec {
    /// What it is called: `branch 2`. No two that stand beside one another have the same name.
    pub name: String,
    /// Which run it is.
    pub of: ComparedRunSource,
}

/// Which run it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComparedRunSource {
    /// A run of the present scene.
    Scene {
        /// What chance grows from.
        seed: Seed,
        /// What was set differently from the scene's own settings.
        settings: Settings,
        /// What a hand does.
        tape: Tape,
    },
    /// An execution of the log that is shown, by its place.
    Execution(usize),
}

/// What the present run is to be compared with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompareTarget {
    /// A branch of the history.
    Branch(BranchId),
    /// The run of another seed, as the learner wrote it, or of a link of the same scene.
    Written(String),
    /// The next seeds, as many as there is room for.
    Seeds,
    /// The other choices of one of the scene's own dials, `scene.dial`, as many as there is room for.
    Dial(String),
    /// Another execution of the log, by its place.
    Execution(usize),
}

impl ComparedRunSpec {
    /// Whether it is the run of a branch, as far as that has come.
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
    /// The runs that are meant, by what they are called; at least one. Links hold the names, so they are English.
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
            CompareTarget::Written(text) => self.written(text).map(|source| vec![source]),
            CompareTarget::Seeds => {
                let own = self.session.spec().seed.0;
                let seeds = (1..=MAX_BESIDE as u64).map(|on| own.wrapping_add(on));
                Ok(seeds.map(|seed| of_seed(self.session.spec().settings(), seed)).collect())
            }
            CompareTarget::Dial(name) => self.choices(name),
        }
    }

    fn written(&self, text: &str) -> Result<(String, ComparedRunSource), String> {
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

    /// The present run with each other choice of a dial, from the start and without a tape.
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
    /// They came in a link: what was a branch is one of the session where it was made.
    pub(crate) fn of_elsewhere(&mut self) {
        for spec in &mut self.rivals {
            if spec.name.starts_with(&in_english(|| say!("rival.branch", id = ""))) {
                Arc::make_mut(spec).name = in_english(|| say!("rival.of-link", name = spec.name));
            }
        }
    }

    /// Adds a run under a name that no other has. Says whether there was room, and it did not stand there already.
    pub(super) fn add(&mut self, name: String, of: ComparedRunSource) -> bool {
        if self.rivals.len() >= MAX_BESIDE || self.rivals.iter().any(|spec| spec.of == of) {
            return false;
        }
        let is_taken = |name: &str| self.rivals.iter().any(|spec| spec.name == name);
        let free = (2..).map(|nth| format!("{name} ({nth})")).find(|name| !is_taken(name));
        let name = if is_taken(&name) { free.unwrap_or(name) } else { name };
        self.rivals.push(Arc::new(ComparedRunSpec { name, of }));
        true
    }
}

/// The run of another seed with these settings, and without a tape: what a hand did belongs to one seed.
fn of_seed(settings: &Settings, seed: u64) -> (String, ComparedRunSource) {
    let run =
        ComparedRunSource::Scene { seed: Seed(seed), settings: settings.clone(), tape: Tape::default() };
    (in_english(|| say!("rival.seed", seed)), run)
}
