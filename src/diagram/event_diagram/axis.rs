//! Converts between columns and pixel positions along the lanes.

use super::EventDiagram;

/// A mapping between columns and pixels. Columns have equal width, except where two events on a lane would be
/// too close.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Axis {
    /// The normal width of a column, in pixels.
    pitch: f64,
    /// The control points as `[column, pixel]` pairs, increasing in both. The first is column 0.
    knots: Vec<[f64; 2]>,
}

impl Axis {
    /// Creates an axis with column 0 at pixel `start`, on which the events of each lane are at least
    /// `spacing` pixels apart.
    pub(super) fn new(figure: &EventDiagram, start: f64, pitch: f64, spacing: f64) -> Self {
        let mut knots = vec![[0.0, start]];
        let mut free_from = vec![start; figure.lanes.len()];
        for dots in figure.events.chunk_by(|one, other| one.at == other.at) {
            let [column, pixel] = knots[knots.len() - 1];
            let unstretched = pixel + (dots[0].at - column) * pitch;
            let pixel = dots.iter().map(|dot| free_from[dot.lane]).fold(unstretched, f64::max);
            dots.iter().for_each(|dot| free_from[dot.lane] = pixel + spacing);
            if dots[0].at > column {
                knots.push([dots[0].at, pixel]);
            }
        }
        Self { pitch, knots }
    }

    pub(super) fn pixel(&self, column: f64) -> f64 {
        self.convert(column, 0, self.pitch)
    }

    pub(super) fn column(&self, pixel: f64) -> f64 {
        self.convert(pixel, 1, 1.0 / self.pitch)
    }

    /// Converts `value` from columns to pixels if `from` is 0, or from pixels to columns if `from` is 1.
    /// Interpolates linearly between the points in `knots`, and extrapolates beyond them with the slope
    /// `outer`.
    fn convert(&self, value: f64, from: usize, outer: f64) -> f64 {
        let next = self.knots.partition_point(|knot| knot[from] <= value);
        let Some(knot) = self.knots.get(next.saturating_sub(1)) else { return 0.0 };
        let slope = match self.knots.get(next) {
            Some(after) if next > 0 => (after[1 - from] - knot[1 - from]) / (after[from] - knot[from]),
            _ => outer,
        };
        knot[1 - from] + (value - knot[from]) * slope
    }
}
