//! Linear and logarithmic scales for a chart's axes. Must not depend on what the values measure.

/// A mapping between integer values and pixel positions on an axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Scale {
    first: u64,
    last: u64,
    from: f64,
    to: f64,
    is_logarithmic: bool,
}

impl Scale {
    /// Creates a scale that maps the values `first..=last` to the pixel positions `from..=to`.
    pub(super) fn new((first, last): (u64, u64), (from, to): (f64, f64), is_logarithmic: bool) -> Self {
        let first = if is_logarithmic { first.max(1) } else { first };
        Self { first, last: last.max(first + 1), from, to, is_logarithmic }
    }

    /// Returns the pixel position of `value`, clamped to the ends of the axis.
    pub(super) fn position(&self, value: u64) -> f64 {
        let value = value.clamp(self.first, self.last);
        let share = if self.is_logarithmic {
            let log = |value: u64| libm::log(value as f64);
            (log(value) - log(self.first)) / (log(self.last) - log(self.first))
        } else {
            (value - self.first) as f64 / (self.last - self.first) as f64
        };
        self.from + (self.to - self.from) * share
    }

    /// Returns the value at pixel position `at`.
    pub(super) fn value(&self, at: f64) -> u64 {
        let share = ((at - self.from) / (self.to - self.from)).clamp(0.0, 1.0);
        let value = if self.is_logarithmic {
            self.first as f64 * libm::pow(self.last as f64 / self.first as f64, share)
        } else {
            self.first as f64 + (self.last - self.first) as f64 * share
        };
        (libm::round(value) as u64).clamp(self.first, self.last)
    }

    /// Returns the pixel position at which the axis ends.
    pub(super) fn end(&self) -> f64 {
        self.to
    }

    /// Returns round tick values, chosen for a minimum spacing of `apart` pixels.
    pub(super) fn round_values(&self, apart: f64) -> Vec<u64> {
        let room = ((self.to - self.from).abs() / apart).max(1.0);
        if !self.is_logarithmic {
            let step = round_step((self.last - self.first).div_ceil(room as u64));
            let first = self.first.div_ceil(step) * step;
            return (0..64).map(|n| first + n * step).take_while(|value| *value <= self.last).collect();
        }
        let powers = (0..20).map(|power| 10_u64.saturating_pow(power));
        let within = |value: &u64| (self.first..=self.last).contains(value);
        let powers: Vec<u64> = powers.filter(within).collect();
        // If the range holds few powers of ten, there is space for ticks between them.
        if powers.len() < 3 && room >= 3.0 {
            let between = (0..20)
                .flat_map(|power| [1, 2, 5].map(|n| n * 10_u64.saturating_pow(power).min(u64::MAX / 5)));
            return thin(between.filter(within).collect(), room);
        }
        thin(powers, room)
    }
}

/// Keeps every n-th value, choosing n so that about `room` values at most remain.
fn thin(values: Vec<u64>, room: f64) -> Vec<u64> {
    let each = (values.len() as f64 / room).ceil().max(1.0) as usize;
    values.into_iter().step_by(each).collect()
}

/// Rounds a step up to 1, 2 or 5 times a power of ten.
fn round_step(min: u64) -> u64 {
    let powers = (0..20).map(|power| 10_u64.saturating_pow(power));
    let steps = powers.flat_map(|power| [1, 2, 5].map(|factor| power.saturating_mul(factor)));
    steps.into_iter().find(|step| *step >= min.max(1)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_values_with_enough_spacing() {
        let scale = Scale::new((0, 80_000_000_000), (0.0, 300.0), false);
        assert_eq!(
            scale.round_values(74.0),
            [0, 20_000_000_000, 40_000_000_000, 60_000_000_000, 80_000_000_000]
        );
        let scale = Scale::new((750_000, 13_300_000_000), (0.0, 300.0), true);
        assert_eq!(scale.round_values(74.0), [1_000_000, 100_000_000, 10_000_000_000]);
        let narrow = Scale::new((100, 900), (0.0, 300.0), true);
        assert_eq!(narrow.round_values(74.0), [100, 200, 500]);
        let empty = Scale::new((0, 0), (0.0, 300.0), false);
        assert_eq!(empty.round_values(74.0), [0, 1]);
    }
}
