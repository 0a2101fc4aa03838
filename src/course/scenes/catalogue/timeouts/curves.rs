//! An incrementally measured plot of false alarms against detection delay, with one curve per failure
//! detector.
//!
//! The caller requests one point at a time, and may stop at any time. Must not depend on how detectors work.

use lightcone_analysis::detection::Point;
use lightcone_analysis::plots::{Axis, Form, Line, Plot, Quantity};
use lightcone_programs::detectors;
use lightcone_words::say;

use super::tradeoff::{LADDERS, curve};
use crate::scenes::extras::measured::Measured;
use crate::scenes::timeouts;

/// The ID of the scene that is measured.
pub const SCENE: &str = timeouts::SCENE.id;

/// An incremental measurement of each failure detector's false alarms against its detection delay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Curves {
    runs: u64,
    /// The points measured so far for each detector, in the order of its parameter values.
    points: Vec<Vec<Point>>,
}

impl Curves {
    /// Creates an empty measurement that will use `runs` runs per data point.
    pub fn new(runs: u64) -> Self {
        Self { runs, points: vec![Vec::new(); detectors::ALL.len()] }
    }

    /// Returns the index of the next detector to measure, and its parameter value. The detectors take turns,
    /// so that they can be compared early.
    fn next(&self) -> Option<(usize, i64)> {
        let open = self.points.iter().zip(LADDERS).enumerate();
        let open = open.filter(|(_, (points, ladder))| points.len() < ladder.len());
        let (place, (points, ladder)) = open.min_by_key(|(_, (points, _))| points.len())?;
        Some((place, ladder[points.len()]))
    }
}

impl Measured for Curves {
    fn progress(&self) -> (usize, usize) {
        (self.points.iter().map(Vec::len).sum(), LADDERS.iter().map(|ladder| ladder.len()).sum())
    }

    fn measure_next(&mut self) {
        let Some((index, value)) = self.next() else { return };
        // This cannot fail: a test checks that the values in `LADDERS` are within their dials' ranges.
        let measured = curve(detectors::ALL[index].id, &[value], 0..self.runs).unwrap_or_default();
        self.points[index].push(measured.first().copied().unwrap_or(Point::new(value)));
    }

    fn plots(&self) -> Vec<Plot> {
        let at = |point: &Point| {
            let alarms = point.false_alarms * 100 / u64::from(point.runs.max(1));
            (point.delay_mean().0, alarms)
        };
        let line = |(entry, points): (&detectors::DetectorEntry, &Vec<Point>)| Line {
            name: entry.title.to_owned(),
            points: points.iter().map(at).collect(),
        };
        let plot = Plot {
            id: "detectors",
            title: say!("plot.patience"),
            says: say!("plot.patience.says"),
            x: Axis::linear(say!("plot.detection-delay"), Quantity::Nanos),
            y: Axis::linear(say!("plot.false-alarms"), Quantity::Hundredths),
            form: Form::Curve,
            lines: detectors::ALL.iter().zip(&self.points).map(line).collect(),
            end: 0,
        };
        vec![plot]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::extras::measured::measure_all;

    #[test]
    fn curve_measured_point_by_point_equals_the_curve_measured_at_once() {
        let mut curves = Curves::new(1);
        measure_all(&mut curves);
        let fixed = curve("fixed", LADDERS[0], 0..1).expect("its ladder");
        assert_eq!(curves.points[0], fixed);
        let plot = &curves.plots()[0];
        assert_eq!(plot.lines.len(), detectors::ALL.len());
        assert_eq!(plot.lines[0].points[0], (fixed[0].delay_mean().0, fixed[0].false_alarms * 100));
    }
}
