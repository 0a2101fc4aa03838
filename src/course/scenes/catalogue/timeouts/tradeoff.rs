//! Measures the trade-off between false alarms and detection delay as each failure detector's parameter
//! varies.
//!
//! Every point aggregates many runs of the scene `timeouts` with one parameter value, and all points use the
//! same seeds. Counting starts once latency has increased and adaptive detectors have adjusted. Must not
//! depend on how detectors work.

use std::ops::Range;

use lightcone_analysis::detection::Point;
use lightcone_engine::base::{Seed, TrueTime};
use lightcone_engine::sim::{BadSetting, Engine, Settings, Tape};
use lightcone_programs::detectors;
use lightcone_words::say;

use crate::scenes::{RunSpec, timeouts};

/// The parameter values to measure for each detector in the catalogue, from the shortest timeout to the
/// longest. They are chosen so that the curves cover overlapping detection delays.
pub static LADDERS: [&[i64]; 6] = [
    &[
        200_000_000,
        300_000_000,
        500_000_000,
        700_000_000,
        900_000_000,
        1_100_000_000,
        1_300_000_000,
        1_600_000_000,
        2_000_000_000,
        2_500_000_000,
    ],
    &[1_000, 1_050, 1_100, 1_200, 1_300, 1_400, 1_600, 2_000, 2_500, 3_000],
    &[500, 1_000, 1_500, 2_000, 3_000, 4_000, 6_000, 8_000, 12_000, 20_000],
    &[0, 20_000_000, 50_000_000, 100_000_000, 200_000_000, 400_000_000, 800_000_000, 1_500_000_000],
    &[500, 1_000, 1_500, 2_000, 3_000, 4_000, 6_000, 8_000, 12_000, 16_000],
    &[250, 350, 500, 650, 800, 1_000, 1_250, 1_500, 2_000, 3_000],
];

/// Measures one detector's curve, with a point for each parameter in `values` over the given `seeds`.
///
/// The range of seeds can be split and the partial results added, so a page can draw the curve incrementally.
///
/// # Errors
/// Fails if there is no such detector, or a value is outside its dial's range.
pub fn curve(detector: &str, values: &[i64], seeds: Range<u64>) -> Result<Vec<Point>, BadSetting> {
    let Some(index) = detectors::ALL.iter().position(|entry| entry.id == detector) else {
        let ids: Vec<&str> = detectors::ALL.iter().map(|entry| entry.id).collect();
        return Err(BadSetting(say!(
            "refused.no-detector",
            detector = format_args!("{detector:?}"),
            ids = ids.join(", ")
        )));
    };
    values.iter().map(|&value| point(index, value, seeds.clone())).collect()
}

fn point(index: usize, value: i64, seeds: Range<u64>) -> Result<Point, BadSetting> {
    let scene = timeouts::SCENE.id;
    let dials = [("detector", index as i64), (detectors::ALL[index].dial.id, value)];
    let dials = dials.map(|(dial, value)| (format!("{scene}.{dial}"), value)).into();
    let settings = Settings { dials, ..Settings::default() };
    let spec = RunSpec::new(scene, Some(Seed(seeds.start)), settings, Tape::default())?;
    let mut point = Point::new(value);
    let mut engine: Engine = spec.start();
    for seed in seeds {
        engine = engine.start_anew(Seed(seed));
        while engine.step().is_ok() {}
        let (since, end) = (TrueTime::ZERO + timeouts::WARM, TrueTime::ZERO + timeouts::LENGTH);
        point.add(engine.trace(), timeouts::WATCHMAN, since, end);
    }
    Ok(point)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detector_parameter_values_are_sorted_and_in_range() {
        assert_eq!(LADDERS.len(), detectors::ALL.len());
        for (entry, ladder) in detectors::ALL.iter().zip(LADDERS) {
            let range = entry.dial.least..=entry.dial.most;
            assert!(ladder.iter().all(|value| range.contains(value)), "{}", entry.id);
            assert!(ladder.is_sorted() && ladder.len() > 5, "{}", entry.id);
        }
    }

    #[test]
    fn error_for_an_invalid_detector_setting_quotes_the_invalid_input() {
        let unknown = curve("crystal ball", &[1], 0..1).unwrap_err().0;
        assert!(unknown.contains("crystal ball") && unknown.contains("rfc-6298"), "{unknown}");
        let much = curve("phi", &[1_000_000], 0..1).unwrap_err().0;
        assert!(much.contains("timeouts.threshold") && much.contains("1000000"), "{much}");
    }
}
