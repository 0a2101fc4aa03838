//! The conditions under which a `news`, `headline` or `note` line is true of a run.

use lightcone_engine::sim::Settings;

use super::checks::observations::{Observation, Values};
use super::checks::{self, OBSERVATIONS};
use crate::lesson::{Fact, Pick, Reader, read_setting};
use crate::scenes::received::input_of;
use crate::scenes::{Evidence, RunSpec};

#[derive(Debug)]
pub(super) enum Condition {
    /// `observed NAME`
    Observed(Observation),
    /// `DIAL = value`
    Set(Settings),
    /// `EVENT upon INPUT`: the event occurred while its node was handling such an input.
    Upon(Pick, Pick),
    /// A fact in the syntax of lessons.
    Fact(Fact),
}

impl Condition {
    pub(super) fn read(reader: &Reader, run: &RunSpec, text: &str) -> Result<Self, String> {
        if let Some(name) = text.strip_prefix("observed ") {
            let found = checks::find(OBSERVATIONS, name).ok_or_else(|| {
                let names = checks::listed(OBSERVATIONS);
                format!("there is no observation {name:?}; choose one of {names}")
            })?;
            return Ok(Self::Observed(found));
        }
        if let Some((event, input)) = text.split_once(" upon ") {
            return Ok(Self::Upon(reader.pick(event)?, reader.pick(input)?));
        }
        if let Some((name, value)) = text.split_once(" = ")
            && name.contains('.')
            && !name.contains(' ')
        {
            let mut settings = Settings::default();
            read_setting(run, name, value, &mut settings)?;
            return Ok(Self::Set(settings));
        }
        let others = "`DIAL = value`, `EVENT upon EVENT` or `observed NAME`";
        reader.fact(text).map(Self::Fact).map_err(|why| format!("{why}. A condition can also be {others}"))
    }

    fn test(&self, run: &Evidence<'_>) -> Option<Values> {
        let trace = run.trace();
        let holds = match self {
            Self::Observed(observation) => return observation.make(run),
            Self::Set(settings) => settings.dials.iter().all(|(name, value)| {
                let dial = run.spec.find_dial(name);
                dial.is_ok_and(|(owner, dial)| run.spec.settings().dial(owner, dial) == *value)
            }),
            Self::Upon(event, input) => event
                .find(trace)
                .and_then(|it| input_of(trace, it))
                .is_some_and(|it| input.is_like(trace, it)),
            Self::Fact(fact) => fact.is_shown(run),
        };
        holds.then(Vec::new)
    }
}

/// Returns the values that `conditions` name, or `None` unless they all hold in `run`.
pub(super) fn test(conditions: &[Condition], run: &Evidence<'_>) -> Option<Values> {
    let mut values = Vec::new();
    for condition in conditions {
        values.extend(condition.test(run)?);
    }
    Some(values)
}
