//! Remembers where labels stood, so that they keep their places while a run plays.

use super::laid;
use crate::hit::Hit;
use crate::shape::{Point, Rect};
use crate::source::Source;
use crate::stage::{Stage, Staging};
use crate::view::View;

/// Where a label stood, on the screen.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Seat {
    pub owner: Hit,
    pub text: String,
    pub area: Rect,
    /// The first of the places that it was offered. It moves with that one when the axis does.
    pub origin: Point,
    /// Where its leader ends.
    pub foot: Option<Point>,
}

/// The places of the labels in the last picture.
#[derive(Default)]
pub struct LabelMemory {
    seats: Vec<Seat>,
    was_moving: bool,
    /// The size and the instant of the last picture, if it stood still and had kept its labels' places.
    kept: Option<[f64; 3]>,
}

impl LabelMemory {
    /// [`stage`](crate::stage()) after the last picture. When the run stops, labels move only if that makes a cleaner one.
    pub fn stage(
        &mut self,
        source: &Source<'_>,
        view: &View,
        staging: &Staging<'_>,
        is_moving: bool,
    ) -> Stage {
        let key = [view.width, view.height, view.present(source.trace.now()).0 as f64];
        let mut keeps = is_moving || self.was_moving || self.kept == Some(key);
        let mut stage = laid(source, view, staging, if keeps { &self.seats } else { &[] }, is_moving);
        if keeps && !is_moving && blemishes(&stage) > 0 {
            let fresh = laid(source, view, staging, &[], false);
            if blemishes(&fresh) < blemishes(&stage) {
                (stage, keeps) = (fresh, false);
            }
        }
        self.seats = std::mem::take(&mut stage.details.seats);
        (self.was_moving, self.kept) = (is_moving, (keeps && !is_moving).then_some(key));
        stage
    }
}

fn blemishes(Stage { picture, details, .. }: &Stage) -> usize {
    8 * details.misplaced + 3 * (picture.counts.unsaid + picture.counts.unstamped) + picture.leaders.len()
}
