//! Dials (the adjustable parameters of scenes and faults) and the settings that a learner chose for them.
//!
//! Every value in a `Settings` has been validated against its dial. Must not depend on which faults or scenes
//! own the dials.

use std::collections::BTreeMap;
use std::fmt;

use lightcone_words::say;
use serde::{Deserialize, Serialize};

/// The unit of a dial's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Unit {
    /// A probability or fraction in millionths, shown as a percentage.
    Share,
    /// A duration in nanoseconds, shown in a suitable unit.
    Nanos,
    /// Parts per million, such as drift.
    Ppm,
    /// A plain count.
    Count,
    /// Thousandths of a plain number, such as the shape of a distribution.
    Thousandths,
    /// Bits per second.
    BitsPerSecond,
    /// Bytes.
    Bytes,
    /// Thousandths of a watt.
    Milliwatts,
    /// Billionths of a joule.
    Nanojoules,
    /// Millionths of a euro.
    MicroEuros,
    /// An index into the dial's list of choices.
    Choice,
}

/// One option of a dial whose unit is [`Unit::Choice`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct DialChoice {
    /// The option's name in commands, links and files, such as `keys-in-one-step`. Unique within its dial.
    pub id: &'static str,
    /// The option's display name.
    pub title: &'static str,
}

/// An adjustable parameter of a scene or fault, with its name, unit, range and default value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Dial {
    /// The name in commands and links, such as `loss` in `reliable.loss`.
    pub id: &'static str,
    /// The dial's display name.
    pub title: &'static str,
    /// A one-line description of what the dial controls.
    pub effect: &'static str,
    /// The unit of the dial's value.
    pub unit: Unit,
    /// The minimum value.
    pub least: i64,
    /// The maximum value.
    pub most: i64,
    /// The default value.
    pub default: i64,
    /// The choices of a dial whose unit is [`Unit::Choice`]; empty for others.
    pub choices: &'static [DialChoice],
    /// Whether the dial's slider is always linear, however wide its range is.
    #[serde(skip)]
    pub is_even: bool,
}

impl Dial {
    /// Makes the dial's slider linear, which suits a range whose interesting values lie in the middle.
    #[must_use]
    pub const fn even(self) -> Self {
        Self { is_even: true, ..self }
    }

    /// Creates a dial for a fraction from 0 to 100%. `default` is in millionths.
    pub const fn share(id: &'static str, title: &'static str, effect: &'static str, default: i64) -> Self {
        Self {
            id,
            title,
            effect,
            unit: Unit::Share,
            least: 0,
            most: 1_000_000,
            default,
            choices: &[],
            is_even: false,
        }
    }

    /// Creates a dial for a duration in nanoseconds. `range` is `(minimum, maximum)`.
    pub const fn nanos(
        id: &'static str,
        title: &'static str,
        effect: &'static str,
        range: (i64, i64),
        default: i64,
    ) -> Self {
        Self {
            id,
            title,
            effect,
            unit: Unit::Nanos,
            least: range.0,
            most: range.1,
            default,
            choices: &[],
            is_even: false,
        }
    }

    /// Creates a numeric dial in the given unit. `range` is `(minimum, maximum)`.
    pub const fn number(
        id: &'static str,
        title: &'static str,
        effect: &'static str,
        unit: Unit,
        range: (i64, i64),
        default: i64,
    ) -> Self {
        Self { id, title, effect, unit, least: range.0, most: range.1, default, choices: &[], is_even: false }
    }

    /// Creates a dial that selects one of `choices`. `default` is the ID of the default choice.
    pub const fn choice(
        id: &'static str,
        title: &'static str,
        effect: &'static str,
        choices: &'static [DialChoice],
        default: &str,
    ) -> Self {
        let max = choices.len() as i64 - 1;
        let default = choice_index(choices, default);
        Self { id, title, effect, unit: Unit::Choice, least: 0, most: max, default, choices, is_even: false }
    }

    /// Returns the value (index) of the choice with the given ID. Panics if there is none.
    pub const fn value_of(&self, choice: &str) -> i64 {
        choice_index(self.choices, choice)
    }

    /// Formats `value` for commands, links and files, as the ID of a choice or a plain number.
    pub fn write(&self, value: i64) -> String {
        let choice = usize::try_from(value).ok().and_then(|place| self.choices.get(place));
        choice.map_or_else(|| value.to_string(), |choice| choice.id.to_owned())
    }

    /// Formats `value` with its unit for display.
    pub fn show(&self, value: i64) -> String {
        match self.unit {
            Unit::Share => crate::base::Ratio::per_million(u32::try_from(value).unwrap_or(0)).to_string(),
            Unit::Nanos if value == 0 => "0".to_owned(),
            Unit::Nanos if value < 0 => format!("−{}", crate::base::Duration(value.unsigned_abs())),
            Unit::Nanos => crate::base::Duration(value.unsigned_abs()).to_string(),
            Unit::Ppm => format!("{value} ppm"),
            Unit::Count => value.to_string(),
            Unit::Thousandths => format!("{}.{:03}", value / 1_000, (value % 1_000).abs()),
            Unit::BitsPerSecond => scaled(value, &["bit/s", "kbit/s", "Mbit/s", "Gbit/s"]),
            Unit::Bytes => scaled(value, &["B", "kB", "MB"]),
            Unit::Milliwatts => scaled(value, &["mW", "W"]),
            Unit::Nanojoules => scaled(value, &["nJ", "µJ", "mJ", "J"]),
            Unit::MicroEuros => scaled(value, &["µ€", "m€", "€"]),
            Unit::Choice => usize::try_from(value)
                .ok()
                .and_then(|i| self.choices.get(i))
                .map_or_else(|| value.to_string(), |choice| choice.title.to_owned()),
        }
    }

    /// Parses a value from user input or a link: a number within range, or the ID or title of a choice.
    ///
    /// # Errors
    /// Fails on any other text. The message names the dial, the value and the allowed values.
    pub fn parse(&self, owner: &str, text: &str) -> Result<i64, BadSetting> {
        let is_it = |choice: &DialChoice| choice.id == text || choice.title == text;
        let named = self.choices.iter().position(is_it).map(|i| i as i64);
        let value = named.or_else(|| text.parse().ok());
        value.filter(|v| (self.least..=self.most).contains(v)).ok_or_else(|| {
            let way_out = if self.unit == Unit::Count {
                say!("refused.choose-count", least = self.least, most = self.most)
            } else if self.choices.is_empty() {
                say!("refused.choose-number", least = self.least, most = self.most, range = self.range())
            } else {
                let ids: Vec<&str> = self.choices.iter().map(|choice| choice.id).collect();
                say!("refused.choose-one", ids = ids.join(", "))
            };
            BadSetting(say!("refused.value", owner, dial = self.id, text = format_args!("{text:?}"), way_out))
        })
    }

    /// Formats the dial's range for display.
    pub fn range(&self) -> String {
        say!("refused.range", least = self.show(self.least), most = self.show(self.most))
    }
}

/// Returns the index of the choice with the given ID. Panics if there is none, which is a compile error for
/// constant dials.
const fn choice_index(choices: &[DialChoice], id: &str) -> i64 {
    let mut index = 0;
    while index < choices.len() {
        let (known, id) = (choices[index].id.as_bytes(), id.as_bytes());
        let mut equal = 0;
        while equal < known.len() && equal < id.len() && known[equal] == id[equal] {
            equal += 1;
        }
        if equal == known.len() && equal == id.len() {
            return index as i64;
        }
        index += 1;
    }
    panic!("there is no such choice")
}

/// Formats `value` without rounding, in the largest unit that fits: `9.6 kbit/s`. Each of `units` is 1,000
/// times the previous one.
fn scaled(value: i64, units: &[&str]) -> String {
    let (mut unit, mut index) = (1, 0);
    while value / unit >= 1_000 && index + 1 < units.len() {
        (unit, index) = (unit * 1_000, index + 1);
    }
    let digits = format!("{:0width$}", value % unit, width = 3 * index);
    let digits = digits.trim_end_matches('0');
    format!("{}{}{digits} {}", value / unit, if digits.is_empty() { "" } else { "." }, units[index])
}

/// An invalid setting. The message names the setting, the rejected value and how to correct it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadSetting(pub String);

impl fmt::Display for BadSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for BadSetting {}

/// Overrides of a scene's defaults: which assumptions hold (such as a reliable network), and the values of
/// its parameters (dials).
///
/// Keys are the IDs used in commands and links: `reliable` for an assumption, and `reliable.loss` for a dial.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// The overridden assumptions by ID. `true` means that the assumption holds, so its fault is disabled.
    pub assume: BTreeMap<String, bool>,
    /// The overridden dial values, keyed by `owner.dial`.
    pub dials: BTreeMap<String, i64>,
}

impl Settings {
    /// Returns the value of `owner.dial`, or the dial's default if it is not set.
    pub fn dial(&self, owner: &str, dial: &Dial) -> i64 {
        self.dials.get(&format!("{owner}.{}", dial.id)).copied().unwrap_or(dial.default)
    }

    /// Returns these settings merged with `over`, whose entries take precedence.
    #[must_use]
    pub fn overlaid(&self, over: &Self) -> Self {
        let mut all = self.clone();
        all.assume.extend(over.assume.iter().map(|(id, held)| (id.clone(), *held)));
        all.dials.extend(over.dials.iter().map(|(id, value)| (id.clone(), *value)));
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOSS: Dial = Dial::share("loss", "loss", "loses packets", 70_000);
    const CAUSE: Dial = Dial::choice(
        "cause",
        "cause",
        "what happens",
        &[DialChoice { id: "lost", title: "request lost" }, DialChoice { id: "crash", title: "crash" }],
        "lost",
    );

    #[test]
    fn values_are_displayed_with_readable_units() {
        assert_eq!(LOSS.show(70_000), "7 %");
        assert_eq!(CAUSE.show(1), "crash");
        assert_eq!(Dial::nanos("skew", "skew", "", (-5, 5), 0).show(-3), "−3 ns");
        let capacity = Dial::number("capacity", "Capacity", "", Unit::BitsPerSecond, (0, i64::MAX), 0);
        let shown = [0, 999, 1_000, 9_600, 1_000_001, 10_000_000_000, 2_000_000_000_000];
        let expected =
            ["0 bit/s", "999 bit/s", "1 kbit/s", "9.6 kbit/s", "1.000001 Mbit/s", "10 Gbit/s", "2000 Gbit/s"];
        assert_eq!(shown.map(|value| capacity.show(value)), expected);
        assert_eq!(Dial::number("queue", "Queue", "", Unit::Bytes, (0, 9), 0).show(1_500), "1.5 kB");
    }

    #[test]
    fn error_for_an_out_of_range_parameter_states_the_allowed_range() {
        assert_eq!(LOSS.parse("reliable", "5"), Ok(5));
        assert_eq!(
            ["crash", "lost", "request lost", "1"].map(|text| CAUSE.parse("telemetry", text)),
            [1, 0, 0, 1].map(Ok)
        );
        assert_eq!(
            (CAUSE.value_of("crash"), CAUSE.write(1), LOSS.write(5)),
            (1, "crash".to_owned(), "5".to_owned())
        );
        let refused = LOSS.parse("reliable", "2000000").unwrap_err().to_string();
        assert!(
            refused.contains("reliable.loss")
                && refused.contains("2000000")
                && refused.contains("0 % to 100 %"),
            "{refused}"
        );
        assert!(CAUSE.parse("telemetry", "fire").unwrap_err().to_string().contains("lost, crash"));
    }
}
