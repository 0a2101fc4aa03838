//! Places the messages in flight while the user chooses which one arrives next.
//!
//! Their travel times mean nothing then, and most were sent a moment ago. They therefore end just short of their
//! receivers' lanes, in the free space after the current time, where each can be tapped.

use lightcone_engine::sim::InFlight;

use super::PictureBuilder;
use crate::shape::Point;

/// Maximum distance between the tips of two messages to one receiver, in pixels. It leaves space for a label.
const PITCH: f64 = 96.0;
/// Maximum distance from a tip to its receiver's lane, in pixels.
const CLEARANCE: f64 = 26.0;

impl PictureBuilder<'_> {
    /// Returns the tip of `packet`. `now` is the current time on its sender's lane, and `lane` the y coordinate of its
    /// receiver's.
    pub(super) fn held_tip(&self, packet: &InFlight, now: Point, lane: f64) -> Point {
        let is_beside = |other: &&InFlight| {
            other.name.to == packet.name.to
                && self.y(other.name.from).is_some_and(|y| (y < lane) == (now.y < lane))
                && self.source.trace.sent(other.message).is_some_and(|sent| !self.is_hidden(sent))
        };
        let row = Vec::from_iter(self.source.in_flight.iter().filter(is_beside));
        let place = row.iter().position(|other| other.name == packet.name).unwrap_or(0);
        let pitch = ((self.frame.right - now.x).max(0.0) / row.len().max(1) as f64).min(PITCH);
        let clearance = (self.frame.gap * 0.3).min(CLEARANCE);
        let y = if now.y < lane { lane - clearance } else { lane + clearance };
        Point::new(now.x + pitch * (place as f64 + 0.6), y)
    }
}
