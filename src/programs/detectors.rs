//! The catalogue of failure detectors, which decide how long a node may be silent before it is suspected.
//!
//! A detector is a plain value: it receives observed delays, and computes the next timeout. To add one, add a
//! file, a `mod` line, a variant and an entry in [`ALL`]. This module must not depend on which node is
//! monitored, how it is monitored, or what a suspicion leads to.

mod fixed;
mod mean;
mod phi;
mod quantile;
mod rfc6298;

pub use fixed::Fixed;
pub use mean::Mean;
pub use phi::{Gaps, Phi};
pub use quantile::Quantile;
pub use rfc6298::Rfc6298;

use lightcone_engine::base::Duration;
use lightcone_engine::sim::Dial;
use serde::Serialize;

/// An entry in the catalogue of failure detectors.
#[derive(Clone, Copy, Debug)]
pub struct DetectorEntry {
    /// The detector's identifier in commands, such as `fixed`.
    pub id: &'static str,
    /// The detector's display name.
    pub title: &'static str,
    /// A one-line description of the detector.
    pub effect: &'static str,
    /// The detector's module documentation. See [`lightcone_engine::module_doc!`].
    pub doc: &'static str,
    /// The kind of measurement that the detector takes as input.
    pub hears: Hears,
    /// The detector's adjustable parameter. Higher values give longer timeouts.
    pub dial: Dial,
    /// Creates the detector from the value of its parameter (`dial`) and its initial settings.
    pub make: fn(i64, Start) -> Detector,
}

/// The kind of measurement that a failure detector takes as input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Hears {
    /// The round-trip time of each probe.
    RoundTrips,
    /// The interval between consecutive heartbeats.
    Gaps,
}

/// The initial settings of a failure detector, which it uses until it has measurements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// The timeout for the first reply.
    pub patience: Duration,
    /// The nominal interval between heartbeats.
    pub period: Duration,
    /// The minimum timeout, for detectors that have one.
    pub floor: Duration,
}

/// All detectors, in the order in which the lesson introduces them.
pub static ALL: &[DetectorEntry] =
    &[fixed::ENTRY, mean::ENTRY, rfc6298::ENTRY, quantile::ENTRY, phi::NORMAL, phi::EXPONENTIAL];

/// Returns the failure detector with the given ID, if there is one.
pub fn find(id: &str) -> Option<&'static DetectorEntry> {
    ALL.iter().find(|entry| entry.id == id)
}

/// A failure detector of any kind, with its current estimates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Detector {
    /// A constant timeout.
    Fixed(Fixed),
    /// A timeout that is a multiple of the mean round-trip time.
    Mean(Mean),
    /// TCP's retransmission timeout.
    Rfc6298(Rfc6298),
    /// A timeout of the 99th percentile of recent round-trip times, plus a margin.
    Quantile(Quantile),
    /// The φ accrual detector, which times out once a further heartbeat has become sufficiently unlikely.
    Phi(Phi),
}

impl Detector {
    /// Returns the current timeout, measured from the request or from the previous heartbeat.
    pub fn patience(&self) -> Duration {
        match self {
            Self::Fixed(fixed) => fixed.patience(),
            Self::Mean(mean) => mean.patience(),
            Self::Rfc6298(rfc) => rfc.patience(),
            Self::Quantile(quantile) => quantile.patience(),
            Self::Phi(phi) => phi.patience(),
        }
    }

    /// Records a round-trip time or heartbeat interval of `after`. `was_repeated` means that the request was
    /// retransmitted, so the reply could belong to either attempt.
    pub fn heard(&mut self, after: Duration, was_repeated: bool) {
        match self {
            Self::Fixed(_) => {}
            Self::Mean(mean) => mean.heard(after),
            Self::Rfc6298(rfc) => rfc.heard(after, was_repeated),
            Self::Quantile(quantile) => quantile.heard(after),
            Self::Phi(phi) => phi.heard(after),
        }
    }

    /// Informs the detector that its timeout expired without a message.
    pub fn timed_out(&mut self) {
        match self {
            Self::Rfc6298(rfc) => rfc.timed_out(),
            Self::Fixed(_) | Self::Mean(_) | Self::Quantile(_) | Self::Phi(_) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::Doc;

    pub(crate) const START: Start =
        Start { patience: Duration::secs(1), period: Duration::secs(1), floor: Duration::ZERO };

    #[test]
    fn every_detector_has_complete_docs_and_a_unique_id() {
        for entry in ALL {
            assert!(Doc::parse(entry.doc).is_whole(), "{}", entry.id);
            assert_eq!(find(entry.id).map(|found| found.title), Some(entry.title), "ids differ");
        }
    }

    #[test]
    fn timeout_adapts_to_observed_delays_in_every_detector_except_the_fixed_timeout() {
        for entry in ALL {
            let patience = |value, gap| {
                let mut detector = (entry.make)(value, START);
                (0..200_u64).for_each(|nth| detector.heard(Duration::millis(gap + nth % 7), false));
                detector.patience()
            };
            let Dial { least: min, default, most: max, .. } = entry.dial;
            let (short, usual, long) = (patience(min, 100), patience(default, 100), patience(max, 100));
            assert!(short <= usual && usual < long, "{}: {short} {usual} {long}", entry.id);
            let learns = patience(default, 900) > patience(default, 100);
            assert_eq!(learns, entry.id != "fixed", "{}", entry.id);
        }
    }
}
