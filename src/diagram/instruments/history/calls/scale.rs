//! A non-linear time axis that preserves order, shortens long waits and widens intervals that need space for
//! a label.

use lightcone_engine::base::{Sort, TrueTime};

/// Number of passes that adjust the interval widths, enough for intervals that compete for space to settle.
const ROUNDS: usize = 8;

/// A piecewise linear mapping from true time to x coordinates.
pub(super) struct Scale {
    /// The control points as `(time, x coordinate)` pairs in ascending order. There are at least two.
    pub(super) knots: Vec<(TrueTime, f64)>,
}

impl Scale {
    /// Creates a scale from the earliest to the latest of `instants`. Each item of `needs` is an interval
    /// between two of the instants, with its requested width in pixels.
    pub(super) fn new(
        mut instants: Vec<TrueTime>,
        needs: &[((TrueTime, TrueTime), f64)],
        (left, right): (f64, f64),
    ) -> Self {
        instants.order();
        instants.dedup();
        while instants.len() < 2 {
            instants.push(TrueTime(instants.last().map_or(0, |last| last.0 + 1_000_000)));
        }
        let weight = |pair: &[TrueTime]| (pair[1].since(pair[0]).0 as f64 / 1e6).min(400.0).sqrt();
        let mut weights: Vec<f64> = instants.windows(2).map(weight).collect();
        let index = |at: TrueTime| instants.partition_point(|it| *it < at).min(instants.len() - 1);
        for _ in 0..ROUNDS {
            let unit = (right - left) / weights.iter().sum::<f64>();
            for &((from, to), pixels) in needs {
                let own = &mut weights[index(from)..index(to)];
                let factor = (pixels / (unit * own.iter().sum::<f64>())).clamp(1.0, 4.0);
                own.iter_mut().for_each(|it| *it *= factor);
            }
        }
        let (unit, mut x) = ((right - left) / weights.iter().sum::<f64>(), left);
        let knot = |(at, weight): (TrueTime, f64)| {
            x += weight * unit;
            (at, x)
        };
        Self { knots: instants.iter().copied().zip([0.0].into_iter().chain(weights)).map(knot).collect() }
    }

    /// Returns the earliest visible time.
    pub(super) fn from(&self) -> TrueTime {
        self.knots[0].0
    }

    /// Returns the latest visible time.
    pub(super) fn to(&self) -> TrueTime {
        self.knots[self.knots.len() - 1].0
    }

    /// Returns the x coordinate of a time, clamped to the visible range.
    pub(super) fn x(&self, at: TrueTime) -> f64 {
        let next = self.knots.partition_point(|it| it.0 < at).clamp(1, self.knots.len() - 1);
        let ((from, left), (to, right)) = (self.knots[next - 1], self.knots[next]);
        left + (right - left) * (at.since(from).0 as f64 / to.since(from).0 as f64).min(1.0)
    }
}
