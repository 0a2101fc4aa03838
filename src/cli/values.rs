//! Parses the values of command-line options. Each error names the option, the invalid value and the fix.
//!
//! Must not depend on how the values are used.

use std::ops::{Range, RangeInclusive};

use lightcone_course::lesson::read_setting;
use lightcone_course::scenes::{RunSpec, given_disks, struck};
use lightcone_diagram::Theme;
use lightcone_engine::base::Seed;
use lightcone_engine::clocks::{self, ClockEntry};
use lightcone_engine::sim::{Settings, Unit};
use lightcone_faults::presets;

use crate::{CliError, names};

/// Maximum number of seeds in a batch, so that a typo cannot start an extremely long job.
const MAX_SEEDS: u64 = 1_000_000;

/// Allowed figure widths in pixels, from a narrow column to a poster.
const WIDTHS: RangeInclusive<u32> = 320..=10_000;

/// Parses the value of `option` as a non-negative integer.
pub(crate) fn whole(option: &str, text: &str) -> Result<u64, CliError> {
    text.parse().map_err(|_| {
        CliError::Refused(format!(
            "{option}: {text:?} is not a whole number; choose one from 0 to {}, such as {option} 7",
            u64::MAX
        ))
    })
}

/// Parses a non-empty seed range `A..B`, which excludes `B`.
pub(crate) fn seeds(text: &str) -> Result<Range<u64>, CliError> {
    let refused = |why: String| {
        Err(CliError::Refused(format!(
            "--seeds: {text:?} {why}; write A..B such as 0..100, which excludes 100"
        )))
    };
    let Some((first, end)) = text.split_once("..") else { return refused("is not a range".to_owned()) };
    let (Ok(first), Ok(end)) = (first.parse::<u64>(), end.parse::<u64>()) else {
        return refused("is not a range of whole numbers".to_owned());
    };
    match end.checked_sub(first) {
        None | Some(0) => refused("is an empty range".to_owned()),
        Some(count) if count > MAX_SEEDS => {
            refused(format!("contains {count} seeds, but the limit is {MAX_SEEDS}"))
        }
        Some(_) => Ok(first..end),
    }
}

/// Applies the raw values of `--seed`, `--preset`, `--assume` and `--dial` to `spec`.
pub(crate) fn with_options(
    mut spec: RunSpec,
    seed: Option<&str>,
    preset: Option<&str>,
    assume: &[String],
    dial: &[String],
) -> Result<RunSpec, CliError> {
    if let Some(text) = seed {
        spec.seed = Seed(whole("--seed", text)?);
    }
    let base = spec.settings().overlaid(&preset.map(preset_settings).transpose()?.unwrap_or_default());
    let mut settings = Settings::default();
    for text in assume {
        let (id, held) = assumption(text)?;
        names::check_assumption("--assume", id)?;
        if settings.assume.insert(id.to_owned(), held).is_some() {
            return Err(twice("--assume", id));
        }
    }
    for text in dial {
        let (name, value) = dial_value(&spec, text)?;
        if settings.dials.insert(name.to_owned(), value).is_some() {
            return Err(twice("--dial", name));
        }
    }
    given_disks::fill_promises(&mut settings);
    spec.add_companions(&mut settings);
    spec.set(base.overlaid(&settings)).map_err(|bad| CliError::Refused(format!("--assume: {bad}")))?;
    spec.check_limits()
        .and_then(|()| spec.check_disks())
        .map_err(|bad| CliError::Refused(format!("--dial: {bad}")))?;
    Ok(spec)
}

/// Parses `--width`, a figure's width in pixels.
pub(crate) fn width(text: &str) -> Result<f64, CliError> {
    match text.parse() {
        Ok(width) if WIDTHS.contains(&width) => Ok(f64::from(width)),
        Ok(_) | Err(_) => Err(CliError::Refused(format!(
            "--width: {text:?} is not a width in pixels from {} to {}; choose one, such as --width 960",
            WIDTHS.start(),
            WIDTHS.end()
        ))),
    }
}

/// Looks up the clock named by `--clock`.
pub(crate) fn clock(id: &str) -> Result<&'static ClockEntry, CliError> {
    clocks::find(id).ok_or_else(|| {
        let ids: Vec<&str> = clocks::ALL.iter().map(|clock| clock.id).collect();
        names::unknown("--clock", "clock", id, &ids)
    })
}

/// Parses `--theme`, which must be `light` or `dark`.
pub(crate) fn theme(text: &str) -> Result<Theme, CliError> {
    match text {
        "light" => Ok(Theme::Light),
        "dark" => Ok(Theme::Dark),
        _ => Err(CliError::Refused(format!("--theme: there is no theme {text:?}; choose light or dark"))),
    }
}

fn preset_settings(id: &str) -> Result<Settings, CliError> {
    presets::find(id).map(presets::Preset::settings).ok_or_else(|| {
        let ids: Vec<&str> = presets::ALL.iter().map(|preset| preset.id).collect();
        names::unknown("--preset", "preset", id, &ids)
    })
}

fn assumption(text: &str) -> Result<(&str, bool), CliError> {
    let refused = |why: &str| {
        Err(CliError::Refused(format!(
            "--assume: {text:?} {why}; write ID=on or ID=off, such as reliable=off (turning an \
             assumption off injects its fault)"
        )))
    };
    match text.split_once('=') {
        Some((id, "on" | "true")) => Ok((id, true)),
        Some((id, "off" | "false")) => Ok((id, false)),
        Some((name, _)) if name.contains('.') => {
            Err(CliError::Refused(format!("--assume: {name:?} is not an assumption; write --dial {text:?}")))
        }
        Some(_) => refused("is neither on nor off"),
        None => refused("has no value"),
    }
}

fn dial_value<'t>(spec: &RunSpec, text: &'t str) -> Result<(&'t str, i64), CliError> {
    let Some((name, value)) = text.split_once('=') else {
        return Err(CliError::Refused(format!(
            "--dial: {text:?} has no value; write ID.DIAL=VALUE, such as reliable.loss=7%"
        )));
    };
    if given_disks::node_of(name).or(struck::safeguard_of(name)).is_some() {
        let parsed =
            spec.find_dial(name).and_then(|(owner, dial)| given_disks::parse_typed(dial, owner, value));
        return parsed
            .map(|number| (name, number))
            .map_err(|bad| CliError::Refused(format!("--dial: {bad}")));
    }
    let (owner, dial) = spec.find_dial(name).map_err(|_| names::unknown_dial(spec, name))?;
    if let (Unit::Share, Ok(number @ 1..=100)) = (dial.unit, value.trim().parse::<u8>()) {
        return Err(CliError::Refused(format!(
            "--dial: {value:?} is ambiguous for {name}, because a plain number counts millionths; write \
             {number}% for a percentage, or 0.{number:04}% for millionths"
        )));
    }
    // Use the lesson syntax only for values with a unit, because it reads a bare factor of 2 as 2000
    // thousandths.
    let parsed = if value.ends_with(['s', '%']) {
        let mut settings = Settings::default();
        read_setting(spec, name, value, &mut settings).map(|()| settings.dials[name])
    } else {
        dial.parse(owner, value).map_err(|bad| bad.0)
    };
    parsed.map(|number| (name, number)).map_err(|why| {
        let with_unit = |example: &str, unit: &str| {
            format!(
                "write a value from {} with its unit, as in {example}, or {unit} from {} to {}",
                dial.range(),
                dial.least,
                dial.most
            )
        };
        let remedy = match dial.unit {
            Unit::Share => with_unit("20%", "millionths"),
            Unit::Nanos => with_unit("40ms", "nanoseconds"),
            Unit::Choice => {
                names::advice(value, &Vec::from_iter(dial.choices.iter().map(|choice| choice.id)))
            }
            _ => return CliError::Refused(format!("--dial: {why}")),
        };
        CliError::Refused(format!("--dial: {value:?} is not a valid value for {name}; {remedy}"))
    })
}

fn twice(option: &str, id: &str) -> CliError {
    CliError::Refused(format!("{option}: {id:?} is set twice; set it once"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal<T: std::fmt::Debug>(result: Result<T, CliError>) -> String {
        match result {
            Err(CliError::Refused(sentence)) => sentence,
            other => panic!("this should be refused: {other:?}"),
        }
    }

    #[test]
    fn seeds_must_be_a_non_empty_half_open_range() {
        assert_eq!(seeds("3..5"), Ok(3..5));
        assert_eq!(seeds("18446744073709551614..18446744073709551615").map(Iterator::count), Ok(1));
        for wrong in
            ["", "7", "..", "1..", "..2", "2..2", "5..3", "a..b", "1..=4", "1...4", "-1..4", "0..9999999"]
        {
            let sentence = refusal(seeds(wrong));
            assert!(sentence.contains(&format!("{wrong:?}")) && sentence.contains("0..100"), "{sentence}");
        }
    }

    #[test]
    fn integer_options_accept_only_u64_values() {
        assert_eq!(whole("--seed", "18446744073709551615"), Ok(u64::MAX));
        for wrong in ["", "-1", "1.5", "7 ", "0x10", "18446744073709551616", "sieben"] {
            let sentence = refusal(whole("--seed", wrong));
            assert!(sentence.contains("--seed") && sentence.contains(&format!("{wrong:?}")), "{sentence}");
        }
    }

    #[test]
    fn assume_option_accepts_only_on_and_off_or_true_and_false() {
        assert_eq!(assumption("reliable=false"), Ok(("reliable", false)));
        assert_eq!(assumption("reliable=off"), Ok(("reliable", false)));
        assert_eq!(assumption("clocks=true"), Ok(("clocks", true)));
        for wrong in ["reliable", "reliable=", "reliable=no", "reliable=true=false", "=", ""] {
            let sentence = refusal(assumption(wrong));
            assert!(
                sentence.contains(&format!("{wrong:?}")) && sentence.contains("reliable=off"),
                "{sentence}"
            );
        }
    }
}
