//! The part of a link that stores the comparison runs, each with its name and full specification.
//!
//! They use the main run's scene and are validated in the same way. Must not depend on where they are
//! simulated.

use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::Action;
use lightcone_words::say;
use serde::{Deserialize, Serialize};

use super::dial_value::{DialValue, LinkSettings};
use super::{BadLink, MAX_TURN, axis_number, read_axis, read_tape};
use crate::logic::comparing::{Beside, ComparedRunSource, ComparedRunSpec, MAX_BESIDE};
use crate::state::view::View;

/// Maximum length of a run's name, in characters.
const MAX_NAME: usize = 80;

/// The comparison runs stored in a link, and the axis to restore when the comparison ends.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Runs<D> {
    runs: Vec<Run<D>>,
    axis: u8,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Run<D> {
    name: String,
    seed: u64,
    set: LinkSettings<D>,
    tape: Vec<Action>,
}

impl<D: DialValue> Runs<D> {
    /// Converts the comparison runs to their link form. Executions from a log are omitted, because links do
    /// not contain logs.
    pub(super) fn of(beside: &Beside, spec: &RunSpec) -> Self {
        let run = |compared: &Arc<ComparedRunSpec>| match &compared.of {
            ComparedRunSource::Scene { seed, settings, tape, .. } => {
                let mut run = spec.anew();
                run.set(settings.clone()).ok()?;
                run.tape = tape.clone();
                let (name, tape) = (compared.name.clone(), tape.actions().to_vec());
                Some(Run { name, seed: seed.0, set: LinkSettings::of(&run), tape })
            }
            ComparedRunSource::Execution(_) => None,
        };
        Self { runs: beside.rivals.iter().filter_map(run).collect(), axis: axis_number(beside.axis) }
    }

    /// Validates the comparison runs and adds them to `view`. `text` is the first run's algorithm, if `spec` has another.
    pub(super) fn check(
        self,
        view: &mut View,
        spec: &RunSpec,
        mut text: Option<String>,
    ) -> Result<(), BadLink> {
        if self.runs.len() > MAX_BESIDE {
            let runs = self.runs.len();
            return Err(BadLink::Impossible(say!("link.too-many-runs", runs, beside_most = MAX_BESIDE)));
        }
        let runs =
            self.runs.into_iter().map(|run| run.check(spec, text.take())).collect::<Result<Vec<_>, _>>()?;
        view.beside =
            Beside { rivals: runs.into_iter().map(Arc::new).collect(), axis: read_axis(self.axis)? };
        Ok(())
    }
}

impl<D: DialValue> Run<D> {
    fn check(self, own: &RunSpec, text: Option<String>) -> Result<ComparedRunSpec, BadLink> {
        let impossible = |what: String| BadLink::Impossible(say!("link.of-other-run", what));
        let tape = read_tape(self.tape)?;
        let last = tape.actions().last().map_or(0, |action| action.after_turn);
        if last > MAX_TURN {
            return Err(impossible(say!("link.tape-too-long", last, turn_most = MAX_TURN)));
        }
        if self.name.is_empty() || self.name.chars().count() > MAX_NAME {
            return Err(impossible(say!("link.bad-name", name_most = MAX_NAME)));
        }
        let (settings, defaults) = self.set.read(own.scene.id)?;
        let (seed, mut spec) = (Seed(self.seed), own.anew());
        spec.set(settings).and_then(|()| spec.check_limits()).map_err(|bad| impossible(format!("{bad}.")))?;
        spec.tape = tape;
        defaults.apply(&mut spec);
        let text = own.algorithm_text().map(|own| text.unwrap_or_else(|| own.to_owned()));
        let of = ComparedRunSource::Scene { seed, settings: spec.settings().clone(), tape: spec.tape, text };
        if of.run(own).is_none() {
            return Err(impossible(say!("link.its-fields-make-no").to_owned()));
        }
        Ok(ComparedRunSpec { name: self.name, of })
    }
}
