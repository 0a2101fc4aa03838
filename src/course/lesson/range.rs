//! The `range` key, which restricts a dial's slider, as in
//! `range: two-clocks.ahead from 0 ms to 40 ms by 1 ms`.

use super::syntax::quantity::parse_dial_value;
use super::syntax::settings::find_dial;
use crate::scenes::RunSpec;

/// The range and step size of a linear slider for a parameter (dial).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialRange {
    /// The parameter's full name, in the form `owner.dial`.
    pub dial: String,
    /// The slider's minimum value.
    pub min: i64,
    /// The slider's maximum value.
    pub max: i64,
    /// The slider's step size, if the lesson sets one.
    pub notch: Option<i64>,
}

impl DialRange {
    pub(super) fn read(run: &RunSpec, text: &str) -> Result<Self, String> {
        let why = || format!("{text:?} is not a range; write `latency.jitter from 0 ms to 40 ms by 1 ms`");
        let (name, rest) = text.split_once(" from ").ok_or_else(why)?;
        let (min, rest) = rest.split_once(" to ").ok_or_else(why)?;
        let (max, notch) = rest.split_once(" by ").map_or((rest, None), |(max, notch)| (max, Some(notch)));
        let (dial, owner) = (find_dial(run, name)?, name.split('.').next().unwrap_or(name));
        let (min, max) =
            (parse_dial_value(dial, owner, min.trim())?, parse_dial_value(dial, owner, max.trim())?);
        if min >= max || !dial.choices.is_empty() {
            return Err(why());
        }
        // Validate the step size against its own range, because it may be below the dial's minimum.
        let notches = lightcone_engine::sim::Dial { least: 1, most: max - min, ..*dial };
        let notch = notch.map(|notch| parse_dial_value(&notches, owner, notch.trim())).transpose()?;
        Ok(Self { dial: name.to_owned(), min, max, notch })
    }
}
