//! The conditions under which a `news`, `headline` or `note` line is true of a run.

use lightcone_engine::sim::Settings;

use super::checks::observations::Values;
use super::checks::{self, OBSERVATIONS};
use crate::lesson::{Fact, Pick, Reader, read_setting};
use crate::scenes::received::input_of;
use crate::scenes::{Evidence, RunSpec, struck};

#[derive(Debug)]
pub(super) enum Condition {
    /// `observed NAME`
    Observed(String),
    /// `DIAL = value`
    Set(Settings),
    /// `nothing overruled`: no struck safeguard would have applied so far.
    NothingOverruled,
    /// `EVENT upon INPUT`: the event occurred while its node was handling such an input.
    Upon(Pick, Pick),
    /// A fact in the syntax of lessons.
    Fact(Fact),
}

impl Condition {
    pub(super) fn read(reader: &Reader, run: &RunSpec, text: &str) -> Result<Self, String> {
        if let Some(name) = text.strip_prefix("observed ") {
            if let Ok(all) = OBSERVATIONS.get()
                && checks::find(all, name).is_none()
            {
                return Err(format!(
                    "there is no observation {name:?}; choose one of {}",
                    checks::listed(all)
                ));
            }
            return Ok(Self::Observed(name.to_owned()));
        }
        if text == "nothing overruled" {
            return Ok(Self::NothingOverruled);
        }
        if let Some((event, input)) = text.split_once(" upon ") {
            return Ok(Self::Upon(reader.pick(event)?, reader.pick(input)?));
        }
        if let Some((name, value)) = text.split_once(" = ")
            && name.contains('.')
            && !name.contains(' ')
        {
            let mut settings = Settings::default();
            // A protocol's former program, which old links run, lacks the dials. Its safeguards are never struck.
            if run.program().is_some() && struck::safeguard_of(name).is_some() {
                settings.dials.insert(name.to_owned(), i64::from(value == "on"));
            } else {
                read_setting(run, name, value, &mut settings)?;
            }
            return Ok(Self::Set(settings));
        }
        let others = "`DIAL = value`, `EVENT upon EVENT` or `observed NAME`";
        reader.fact(text).map(Self::Fact).map_err(|why| format!("{why}. A condition can also be {others}"))
    }

    fn test(&self, run: &Evidence<'_>) -> Option<Values> {
        let trace = run.trace();
        let holds = match self {
            Self::Observed(name) => return checks::find(OBSERVATIONS.get().ok()?, name)?.make(run),
            Self::Set(settings) => {
                settings.dials.iter().all(|(name, value)| run.spec.has_dial_at(name, *value))
            }
            Self::NothingOverruled => run.engine.overruled() == 0,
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
