//! A failure detector with a constant timeout.
//!
//! # What it does
//! The detector always uses the timeout set by the dial, for every node.
//!
//! # The assumption it breaks
//! None. It relies on the network staying as it was when the timeout was chosen.
//!
//! # What to look for
//! Near and distant nodes share one timeout. If it is below a distant node's round-trip time, that node is
//! suspected at every probe. If it is above, a near node's crash may go unnoticed for just as long.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Timeouts and unbounded delays".

use lightcone_engine::base::Duration;
use lightcone_engine::sim::Dial;
use lightcone_words::say;
use serde::Serialize;

use super::{Detector, DetectorEntry, Hears};

/// This detector's entry in the catalogue of failure detectors.
pub(super) const ENTRY: DetectorEntry = DetectorEntry {
    id: "fixed",
    title: say!("detector.fixed"),
    effect: say!("detector.fixed.effect"),
    doc: lightcone_engine::module_doc!("fixed.rs"),
    hears: Hears::RoundTrips,
    dial: Dial::nanos(
        "timeout",
        say!("detector.fixed.dial"),
        say!("detector.fixed.dial.effect"),
        (20_000_000, 10_000_000_000),
        500_000_000,
    ),
    make: |value, _| Detector::Fixed(Fixed::new(Duration(value.unsigned_abs()))),
};

/// A failure detector with a constant timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Fixed(Duration);

impl Fixed {
    /// Creates a detector with the given timeout.
    pub const fn new(timeout: Duration) -> Self {
        Self(timeout)
    }

    /// Returns the timeout.
    pub const fn patience(&self) -> Duration {
        self.0
    }
}
