//! Applies the spotlight: which arrows and marks are dimmed, and which labels the budget allows.

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, MessageId};

use super::Sheet;
use crate::shape::{Font, Point};
use crate::view::Selection;

/// How many labels may stand between the lanes, and how many in a picture narrower than [`NARROW`] pixels.
const BUDGET: usize = 8;
const NARROW_BUDGET: usize = 5;
const NARROW: f64 = 480.0;

impl Sheet<'_> {
    /// Whether labels are limited and marks bear no counts.
    pub(crate) fn is_sparse(&self) -> bool {
        self.details.is_sparse
    }

    /// Whether an event is drawn as a small grey dot, without a tag.
    pub(crate) fn is_dimmed(&self, event: EventId) -> bool {
        self.staging.spotlight.as_ref().is_some_and(|light| light.dims && !light.events.contains(&event))
            && self.relation(event).is_none_or(|relation| relation == Relation::Concurrent)
            && ![self.view.focus, self.view.second].contains(&Some(event))
    }

    /// Whether a message is drawn as a hairline, without a chip. `is_in_cone` is about the cones of a selected event.
    pub(super) fn is_hairline(&self, message: MessageId, is_in_cone: bool) -> bool {
        self.staging.spotlight.as_ref().is_some_and(|light| light.dims)
            && !self.ranks.contains_key(&message)
            && !is_in_cone
            && self.view.selection != Selection::Message(message)
    }

    /// How many more labels may stand between the lanes.
    pub(crate) fn labels_left(&self) -> usize {
        let budget = if self.view.width < NARROW { NARROW_BUDGET } else { BUDGET };
        if self.is_sparse() { budget.saturating_sub(self.labels_between) } else { usize::MAX }
    }

    /// Whether a label around a point of the screen counts against the budget: it has a box, and stands between the
    /// outer lanes. Stamps do not count, since a lesson on clocks needs each of them.
    pub(super) fn is_budgeted(&self, font: Font, middle: Point) -> bool {
        let across = self.frame.turned(middle).y;
        matches!(font, Font::Tag | Font::Chip | Font::Reply | Font::Badge | Font::Alarm)
            && self.rows.first().is_some_and(|row| row.y <= across)
            && self.rows.last().is_some_and(|row| across <= row.y)
    }
}
