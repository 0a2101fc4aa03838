//! What the learner can drag and tap in a picture.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::MessageRef;

use super::Rect;
use crate::hit::Hit;

/// A dial of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialState {
    /// Its title.
    pub title: String,
    /// Its value.
    pub value: i64,
    /// The value with its unit.
    pub shown: String,
    /// Its lowest and highest value.
    pub range: (i64, i64),
    /// Whether the learner may set it now. Only then it gets a handle.
    pub is_movable: bool,
}

/// What a handle's value sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A dial, `owner.dial`.
    Dial(String),
    /// How long a message is held back in all, in nanoseconds.
    Delay(MessageRef),
    /// The entry of this name in an instrument's `positions`. The run stays as it is.
    View(String),
}

/// The way a handle is dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Left and right.
    Horizontal,
    /// Up and down.
    Vertical,
}

/// Something that can be dragged, or moved by the arrow keys.
#[derive(Clone, Debug, PartialEq)]
pub struct Handle {
    /// What it sets. No two handles of an instrument have the same effect.
    pub effect: Effect,
    /// Its name in speech.
    pub name: String,
    /// Where it can be grabbed.
    pub area: Rect,
    /// The way it moves.
    pub direction: Direction,
    /// Its value.
    pub value: i64,
    /// The value in speech.
    pub shown: String,
    /// Values in rising order, each with its pixel along the direction; between two of them the scale is linear. The first
    /// and the last bound the value. A drag uses the track as it was when the drag began, and only differences of pixels.
    pub track: Vec<(i64, f64)>,
    /// A dragged value is a multiple of this.
    pub step: i64,
    /// How far an arrow key moves it.
    pub key_step: i64,
}

impl Handle {
    /// The lowest and the highest value.
    pub fn range(&self) -> (i64, i64) {
        let end = |end: Option<&(i64, f64)>| end.map_or(self.value, |(value, _)| *value);
        (end(self.track.first()), end(self.track.last()))
    }

    /// The value after a drag by so many pixels to the right, or down.
    pub fn dragged(&self, by: f64) -> i64 {
        let points: Vec<(f64, f64)> =
            self.track.iter().map(|&(value, pixel)| (value as f64, pixel)).collect();
        let pixel = interpolate(&points, self.value as f64) + by;
        let mut inverse: Vec<(f64, f64)> = points.iter().map(|&(value, pixel)| (pixel, value)).collect();
        if self.is_reversed() {
            inverse.reverse();
        }
        let step = self.step.max(1) as f64;
        self.bounded(((interpolate(&inverse, pixel) / step).round() * step) as i64)
    }

    /// The value after so many presses of the arrow key that points right, or down; negative for the opposite key.
    pub fn stepped(&self, presses: i64) -> i64 {
        let presses = if self.is_reversed() { -presses } else { presses };
        self.bounded(self.value.saturating_add(presses.saturating_mul(self.key_step)))
    }

    /// Whether the value falls to the right, or downwards.
    fn is_reversed(&self) -> bool {
        self.track.first().zip(self.track.last()).is_some_and(|(first, last)| last.1 < first.1)
    }

    fn bounded(&self, value: i64) -> i64 {
        let (low, high) = self.range();
        value.min(high).max(low)
    }
}

/// The piecewise linear function through points in rising order, constant beyond its ends.
fn interpolate(points: &[(f64, f64)], x: f64) -> f64 {
    let next = points.partition_point(|point| point.0 < x);
    match (next.checked_sub(1).map(|before| points[before]), points.get(next)) {
        (Some(a), Some(b)) => a.1 + (b.1 - a.1) * (x - a.0) / (b.0 - a.0),
        (Some(end), None) | (None, Some(&end)) => end.1,
        (None, None) => 0.0,
    }
}

/// What a tap on a target does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The same as a tap on the node's card.
    Node(NodeId),
    /// Loses the message, or brings it back.
    Lose(MessageRef),
    /// Sets an instrument's `pointed`, as the pointer and the focus do. Time stands still meanwhile.
    Point(Hit),
    /// Gives an effect this value.
    Set(Effect, i64),
    /// Opens the debugger at this event, which may lie ahead of the present.
    Debug(EventId),
}

/// Something that can be tapped.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// What a tap does. No two targets of an instrument have the same action.
    pub action: Action,
    /// Its name in speech.
    pub name: String,
    /// Where it is.
    pub area: Rect,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn handle(value: i64, track: &[(i64, f64)]) -> Handle {
        Handle {
            effect: Effect::View(String::new()),
            name: String::new(),
            area: Rect::default(),
            direction: Direction::Horizontal,
            value,
            shown: String::new(),
            track: track.to_vec(),
            step: 5,
            key_step: 10,
        }
    }

    #[test]
    fn a_drag_follows_the_track_in_steps_and_stops_at_its_ends() {
        let handle = handle(50, &[(0, 100.0), (100, 200.0), (1_100, 300.0)]);
        assert_eq!([0.0, 12.0, -900.0, 60.0, 900.0].map(|by| handle.dragged(by)), [50, 60, 0, 200, 1_100]);
        assert_eq!([1, -9].map(|presses| handle.stepped(presses)), [60, 0]);
    }

    #[test]
    fn a_value_that_rises_upwards_falls_with_a_drag_or_a_key_downwards() {
        let handle = handle(50, &[(0, 400.0), (100, 200.0)]);
        assert_eq!((handle.dragged(40.0), handle.stepped(1)), (30, 40));
    }
}
