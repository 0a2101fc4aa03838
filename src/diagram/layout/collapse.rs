//! Collapses each sequence of purely local events into one block, if the view asks for it.
//!
//! A sequence ends at every send, receive, decision, rare event (crash, pause, clock step) and selected
//! event, so that none of these is ever hidden. Must not depend on messages.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::PictureBuilder;
use super::events::Stretch;

/// Distance by which a block extends past its first and last events, in pixels.
const BESIDE: f64 = 5.0;

impl PictureBuilder<'_> {
    /// Collapses sequences of local events in a range of a lane into blocks, if the view asks for it. Returns
    /// the indices of the events that remain to be drawn individually.
    pub(super) fn lay_collapsed(&mut self, interval: &Stretch) -> Vec<usize> {
        if !self.view.look.collapses_local {
            return (interval.first..interval.last).collect();
        }
        let (trace, index, node) = (self.source.trace, self.source.index, interval.row.node);
        let lane = index.lane(trace, node);
        let chosen: Vec<usize> = self.chosen(node).collect();
        let is_quiet = |place: &usize| {
            let is_quiet = matches!(
                trace.kind(EventId(lane[*place])),
                EventKind::Local | EventKind::Timer | EventKind::Write
            );
            is_quiet && !chosen.contains(place)
        };
        let mut alone = Vec::new();
        let mut first = interval.first;
        while first < interval.last {
            let last = (first..interval.last).find(|place| !is_quiet(place)).unwrap_or(interval.last);
            if last - first < 2 {
                let end = last.max(first + 1);
                alone.extend(first..end);
                first = end;
                continue;
            }
            let x = |place: usize| self.x(EventId(lane[place]));
            let ends = (self.frame.value(x(first) - BESIDE), self.frame.value(x(last - 1) + BESIDE));
            self.lay_block(interval.row, (first, last), 0, ends);
            let count = last - first;
            let name =
                self.accessible_name(|| say!("block.local-events", name = trace.shown_name(node), count));
            if let Some(block) = self.picture.blocks.last_mut() {
                block.name = name;
            }
            first = last;
        }
        alone
    }
}
