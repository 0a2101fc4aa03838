//! Applies the spotlight: which arrows and marks are dimmed.

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, MessageId};

use super::Sheet;
use crate::view::Selection;

impl Sheet<'_> {
    /// Whether labels are never cut and marks bear no counts.
    pub(crate) fn is_sparse(&self) -> bool {
        self.details.is_sparse
    }

    /// Whether all that is lit must get a label.
    pub(crate) fn labels_all(&self) -> bool {
        self.staging.spotlight.as_ref().is_some_and(|light| light.labels_all)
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
}
