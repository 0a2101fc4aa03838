//! The `range` key, which restricts a dial's slider, as in
//! `range: two-clocks.ahead from 0 ms to 40 ms by 1 ms`.

use super::quantity::value_of;
use super::settings::find_dial;
use crate::scenes::RunSpec;

/// The range and step size of a linear slider for a parameter (dial).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialRange {
    /// The parameter's full name, in the form `owner.dial`.
    pub dial: String,
    /// The slider's minimum value.
    pub least: i64,
    /// The slider's maximum value.
    pub most: i64,
    /// The slider's step size, if the lesson sets one.
    pub notch: Option<i64>,
}

impl DialRange {
    pub(super) fn read(run: &RunSpec, text: &str) -> Result<Self, String> {
        let why = || format!("{text:?} is not a range; write `latency.jitter from 0 ms to 40 ms by 1 ms`");
        let (name, rest) = text.split_once(" from ").ok_or_else(why)?;
        let (least, rest) = rest.split_once(" to ").ok_or_else(why)?;
        let (most, notch) = rest.split_once(" by ").map_or((rest, None), |(most, notch)| (most, Some(notch)));
        let (dial, owner) = (find_dial(run, name)?, name.split('.').next().unwrap_or(name));
        let (least, most) = (value_of(dial, owner, least.trim())?, value_of(dial, owner, most.trim())?);
        if least >= most || !dial.choices.is_empty() {
            return Err(why());
        }
        // Validate the step size against its own range, because it may be below the dial's minimum.
        let notches = lightcone_engine::sim::Dial { least: 1, most: most - least, ..*dial };
        let notch = notch.map(|notch| value_of(&notches, owner, notch.trim())).transpose()?;
        Ok(Self { dial: name.to_owned(), least, most, notch })
    }
}
