//! The two `twin` lines that define a step's comparison run. It is derived from the run on screen, so an
//! intervention or dial change affects both.

use crate::lesson::syntax::acts;
use crate::lesson::syntax::block::{BlockError, Line};
use crate::lesson::syntax::settings;
use crate::lesson::{Fact, ShownRun, Until};
use crate::scenes::{Evidence, RunSpec};

/// The definition of a comparison run that a lesson step shows alongside its own.
#[derive(Clone, Debug)]
pub struct Twins {
    /// The titles of the step's own run and of the comparison run.
    pub titles: [String; 2],
    /// Whether the step's own run is drawn above the comparison run.
    pub is_own_first: bool,
    /// The settings and interventions in which the comparison run differs, as listed after `twin with`.
    with: Vec<String>,
    /// The point in the run at which the lesson's assertions are checked.
    pub(in crate::lesson) until: Until,
}

impl Twins {
    /// Parses a step's `twin` lines. `lines` must not be empty.
    pub(super) fn read(shown: &ShownRun, lines: &[Line<'_>]) -> Result<Self, BlockError> {
        let own = lines.iter().find(|(_, key, _)| *key == "twin");
        let other = lines
            .iter()
            .find_map(|&(place, key, title)| Some((place, key.strip_prefix("twin with ")?, title)));
        let is_pair = lines.len() == 2 && lines.iter().all(|(.., title)| !title.is_empty());
        let Some((own, (place, with, title))) = own.zip(other).filter(|_| is_pair) else {
            let why = "twin runs need two lines; write `twin: TITLE` for the step's run, and `twin with SETTINGS: TITLE` for the other";
            return Err((lines[0].0, why.to_owned()));
        };
        let twins = Self {
            titles: [own.2, title].map(str::to_owned),
            is_own_first: lines[0].1 == "twin",
            with: with.split(';').map(|set| set.trim().to_owned()).collect(),
            until: shown.until.clone(),
        };
        twins.change(&mut shown.spec.clone()).map_err(|(_, why)| (place, why))?;
        Ok(twins)
    }

    pub(super) fn difference(&self) -> (&[String], bool) {
        (&self.with, self.is_own_first)
    }

    /// Derives the comparison run from `own`. Interventions that the learner has made impossible are omitted.
    pub fn of(&self, own: &RunSpec) -> RunSpec {
        let mut twin = own.clone();
        let _ = self.change(&mut twin);
        twin
    }

    fn change(&self, run: &mut RunSpec) -> Result<(), BlockError> {
        let (acts, sets): (Vec<_>, Vec<_>) =
            self.with.iter().map(|set| (0, set.as_str())).partition(|(_, set)| acts::is_act(set));
        let (own, changed) = (run.clone(), settings::partial_run(run, &sets)?);
        if sets.iter().any(|(_, set)| set.split('=').next().map(str::trim) == Some("seed")) {
            run.seed = changed.seed;
        }
        run.set(own.settings().clone().overlaid(changed.settings())).map_err(|bad| (0, bad.0))?;
        settings::check_limits(run, &sets)?;
        acts::repeat(&own, run, &acts)
    }

    /// Returns whether `fact` holds in the run that is shown for comparison with `own`, at the corresponding
    /// point in time.
    pub(in crate::lesson) fn shows(&self, fact: &Fact, own: &Evidence<'_>) -> bool {
        let until = match self.until {
            Until::Time(at) => Until::Time(at),
            _ if own.is_over => Until::End,
            _ => Until::Time(own.trace().now()),
        };
        let twin = self.of(own.spec);
        until
            .reach(&twin)
            .is_some_and(|reached| fact.is_shown(&Evidence::new(&reached.engine, &twin, reached.is_over)))
    }
}
