//! Chooses the colours and remarks that a protocol's diagram has space for.

use lightcone_course::protocols::{Lanes, Remarks};
use lightcone_diagram::{Spotlight, Stack, Staging, View};
use lightcone_engine::base::EventId;

use super::{NARROW, Preview, leases, length, merges, quorums, routine};
use crate::Model;
use crate::logic::lab::rules;

impl Preview {
    /// Adds the colours and remarks that show how the protocol works, and drops routine labels.
    pub(super) fn annotate(
        &self,
        model: &Model,
        view: &View,
        lanes: &Lanes,
        staging: &mut Staging<'_>,
        light: &mut Spotlight,
    ) {
        let (trace, is_narrow) = (model.trace(), length(view) < NARROW);
        let start = view.window.map_or(0.0, |window| window.from);
        let is_prominent = |event: &EventId| {
            start <= trace.at(*event).0 as f64
                && !self.filter.hides(*event)
                && (!light.dims || light.events.contains(event))
        };
        let shown = Vec::from_iter(trace.events().filter(is_prominent));
        // A remark must leave space for a comparison, or for the evidence of a caption.
        let has_room = view.stack == Stack::Alone && (!is_narrow || self.keys.is_empty());
        if let Some((lock, holders)) = &lanes.lease {
            leases::colour(trace, holders, staging);
            // A scenario's key events show the expiry themselves.
            if has_room && self.keys.is_empty() {
                leases::label_expiry(model.engine(), lock, &shown, light);
            }
        }
        if has_room && lanes.remarks == Some(Remarks::Merges) && !view.shows("stamps") {
            merges::label_latest(model.engine(), &staging.key_states, &shown, is_narrow, light);
        }
        if has_room && lanes.remarks == Some(Remarks::Quorums) {
            quorums::label_version(trace, light);
        }
        if view.speaks {
            for event in trace.events().filter(|it| !self.filter.hides(*it)) {
                if let Some(command) = rules::command(model, event) {
                    light.commands.insert(event, command);
                }
            }
        }
        if !view.is_export {
            routine::label_only_first(model.engine(), &lanes.labelled_first, &shown, view, light);
        }
    }
}
