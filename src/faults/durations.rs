//! Samples random durations, such as a link's uptime, a process's pause or a node's downtime.
//!
//! Must not depend on what the durations are used for.

use lightcone_engine::base::{Draw, Duration};
use lightcone_engine::sim::DialChoice;
use lightcone_words::say;

/// Minimum sampled duration, so that every state is visible and changes cannot flood a run.
const MIN: Duration = Duration::millis(1);

/// Maximum sampled duration, far longer than any scene.
const MAX: Duration = Duration::secs(86_400);

/// The Pareto shape parameter, in thousandths. At 1.5 the mean is finite, and is three times the minimum.
const SHAPE_THOUSANDTHS: u32 = 1_500;

/// The probability distribution of a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Distribution {
    /// Every duration equals the mean.
    Fixed,
    /// An exponential distribution: the remaining time does not depend on the time elapsed.
    Exponential,
    /// A Pareto distribution: most durations are short, but a few are extremely long.
    HeavyTail,
}

impl Distribution {
    /// The options that the user sees when selecting a distribution, in the order that
    /// [`Distribution::chosen`] expects.
    pub(crate) const CHOICES: &'static [DialChoice] = &[
        DialChoice { id: "fixed", title: say!("dial.stays.fixed") },
        DialChoice { id: "exponential", title: say!("dial.stays.exponential") },
        DialChoice { id: "heavy-tail", title: say!("dial.stays.heavy-tail") },
    ];

    /// Returns the distribution selected by a dial value.
    pub(crate) const fn chosen(value: i64) -> Self {
        match value {
            0 => Self::Fixed,
            2 => Self::HeavyTail,
            _ => Self::Exponential,
        }
    }

    /// Samples a duration with the given mean, clamped to `MIN..=MAX`.
    pub(crate) fn draw(self, draw: &mut Draw, mean: Duration) -> Duration {
        let stay = match self {
            Self::Fixed => mean,
            Self::Exponential => Duration(draw.exponential(mean.0)),
            Self::HeavyTail => Duration(draw.pareto(mean.0 / 3, SHAPE_THOUSANDTHS, MAX.0)),
        };
        stay.clamp(MIN, MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::{Cause, Chance, NodeId, Seed};

    const MEAN: Duration = Duration::secs(3);

    fn stays(spread: Distribution) -> Vec<f64> {
        let cause = |nth| Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 };
        let chance = Chance::new(Seed(3), "stays");
        (0..40_000).map(|nth| spread.draw(&mut chance.draw("stay", cause(nth)), MEAN).0 as f64).collect()
    }

    #[test]
    fn fixed_distribution_always_returns_the_mean() {
        assert!(stays(Distribution::Fixed).iter().all(|&stay| stay == MEAN.0 as f64));
    }

    #[test]
    fn sampled_durations_follow_the_requested_exponential_distribution() {
        let stays = stays(Distribution::Exponential);
        let n = stays.len() as f64;
        let mean = stays.iter().sum::<f64>() / n;
        // An exponential distribution's standard deviation equals its mean.
        assert!((mean - MEAN.0 as f64).abs() < 5.0 * MEAN.0 as f64 / n.sqrt(), "mean {mean}");
        // Of the durations that exceed the mean, a fraction 1/e also exceed twice the mean.
        let lasted = |min: f64| stays.iter().filter(|&&stay| stay > min).count() as f64;
        let (one, two) = (lasted(MEAN.0 as f64), lasted(2.0 * MEAN.0 as f64));
        let (share, expected) = (two / one, libm::exp(-1.0));
        let deviation = (expected * (1.0 - expected) / one).sqrt();
        assert!((share - expected).abs() < 5.0 * deviation, "{share} go on, expected {expected}");
    }

    #[test]
    fn heavy_tailed_durations_follow_the_pareto_distribution() {
        let stays = stays(Distribution::HeavyTail);
        let n = stays.len() as f64;
        let min = MEAN.0 as f64 / 3.0;
        for times in [1.5, 2.0, 4.0, 10.0, 30.0] {
            let expected = libm::pow(times, -1.5);
            let seen = stays.iter().filter(|&&stay| stay > min * times).count() as f64 / n;
            let deviation = (expected * (1.0 - expected) / n).sqrt();
            assert!((seen - expected).abs() < 5.0 * deviation, "{seen} beyond {times}, expected {expected}");
        }
    }
}
