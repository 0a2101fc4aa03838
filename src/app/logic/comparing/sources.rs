//! Finds the runs that the user's choice of a comparison refers to.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Settings, Tape, Unit};
use lightcone_words::{in_english, say};

use crate::logic::address::link::Link;
use crate::logic::queries::subject::Subject;
use crate::state::comparing::spec::{CompareTarget, ComparedRunSource, ComparedRunSpec, MAX_BESIDE, PINNED};
use crate::state::model::Model;
use crate::state::session::history::Branch;
use crate::state::titles;

impl ComparedRunSpec {
    /// Returns whether this spec describes the same run as `branch` currently does.
    pub fn is_branch(&self, model: &Model, branch: &Branch) -> bool {
        match &self.of {
            ComparedRunSource::Scene { seed, settings, tape, .. } => {
                (*seed, settings, tape) == (model.session.spec().seed, &branch.settings, &branch.tape)
            }
            ComparedRunSource::Execution(_) => false,
        }
    }
}

impl ComparedRunSource {
    fn of_spec(spec: &RunSpec) -> Self {
        let text = spec.algorithm_text().map(str::to_owned);
        Self::Scene { seed: spec.seed, settings: spec.settings().clone(), tape: spec.tape.clone(), text }
    }
}

impl Model {
    /// Pins `run` above the current one, in place of any compared runs.
    pub(crate) fn pin(&mut self, run: &RunSpec) {
        self.stop_comparing();
        self.compare_with(vec![(PINNED.to_owned(), ComparedRunSource::of_spec(run))]);
        self.sync_compared_runs();
    }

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
            CompareTarget::Current => Ok(vec![(PINNED.to_owned(), ComparedRunSource::of_spec(&self.spec()))]),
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
            let run = ComparedRunSource::Scene {
                seed: self.session.spec().seed,
                settings,
                tape: Tape::default(),
                text: None,
            };
            (in_english(|| titles::dial_value(owner, dial, value)), run)
        };
        let others = (dial.least..=dial.most).filter(|value| *value != present);
        Ok(others.take(MAX_BESIDE).map(run).collect())
    }
}

/// Returns a named run with `settings` and another seed. It has no recorded interventions, since those apply
/// only to the original seed.
fn of_seed(settings: &Settings, seed: u64) -> (String, ComparedRunSource) {
    let run = ComparedRunSource::Scene {
        seed: Seed(seed),
        settings: settings.clone(),
        tape: Tape::default(),
        text: None,
    };
    (in_english(|| say!("rival.seed", seed)), run)
}
