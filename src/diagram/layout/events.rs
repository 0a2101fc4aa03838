//! Lays out the events on their lanes, individually or aggregated into blocks.
//!
//! A lane keeps individual markers as long as it has no more visible events than it could have blocks. Rare
//! events (crashes, pauses, clock steps) and selected events are never aggregated. Must not depend on
//! messages.

use lightcone_engine::base::{Duration, EventId, NodeId, Sort};
use lightcone_words::say;

use super::{MAX_BLOCKS, MAX_CLUSTERS, MAX_EVENTS, PictureBuilder, VisibleLane, reach};
use crate::picture::{Block, BlockForm};
use crate::shape::Point;
use crate::theme::Tone;

/// Minimum width of a block of aggregated events, in pixels.
const MIN_BLOCK: f64 = 8.0;

/// The index range `first..last` of a lane's events that lie in the visible window.
pub(super) struct Stretch {
    pub(super) row: VisibleLane,
    pub(super) first: usize,
    pub(super) last: usize,
}

impl PictureBuilder<'_> {
    /// Lays out the events.
    pub(super) fn lay_events(&mut self) {
        let (trace, index, window) = (self.source.trace, self.source.index, self.frame.window);
        let mut stretches = Vec::new();
        for &row in &self.rows {
            let visible = index.visible(trace, row.node, self.limit(row.node), window);
            stretches.extend(visible.into_iter().map(|(first, last)| Stretch { row, first, last }));
        }
        let total: usize = stretches.iter().map(|stretch| stretch.last - stretch.first).sum();
        let bucket = self.bucket(MAX_BLOCKS, MIN_BLOCK);
        let buckets = (self.frame.folds.length(window) / bucket) as usize + 1;
        let mut singles: Vec<Vec<EventId>> = vec![Vec::new(); self.rows.len()];
        for stretch in stretches {
            let lane = index.lane(trace, stretch.row.node);
            // Blocks would include the events that a filter hides.
            let alone = if total <= MAX_EVENTS
                || self.staging.filter.is_some()
                || stretch.last - stretch.first <= buckets
            {
                self.lay_collapsed(&stretch)
            } else {
                self.lay_blocks(&stretch, bucket)
            };
            if let Some(place) = self.rows.iter().position(|row| row.node == stretch.row.node) {
                singles[place].extend(alone.into_iter().map(|place| EventId(lane[place])));
            }
        }
        for (row, events) in self.rows.clone().into_iter().zip(singles) {
            self.lay_marks(row, events);
        }
        // Sort into causal order, in which screen readers announce the events.
        self.picture.dots.order_by_key(|dot| dot.event);
    }

    /// Returns the bucket length for aggregating events, in axis units, given a maximum bucket count across
    /// all visible lanes and a minimum width in pixels.
    ///
    /// The length is a power of two, so that the buckets stay the same during panning.
    fn bucket(&self, max: usize, min: f64) -> f64 {
        let (width, length) =
            (self.frame.right - self.frame.left, self.frame.folds.length(self.frame.window));
        let pixels = min.max(width * self.rows.len() as f64 / max as f64);
        let wanted = length * pixels / width.max(1.0);
        let mut bucket = 1.0;
        while bucket < wanted {
            bucket *= 2.0;
        }
        bucket
    }

    /// Groups `(node, axis value)` pairs into buckets on each visible lane. Returns the lane, centre x
    /// coordinate and count of each non-empty bucket.
    pub(crate) fn bucket_counts(&self, marks: &[(NodeId, f64)]) -> Vec<(VisibleLane, f64, u32)> {
        let (bucket, window, folds) = (self.bucket(MAX_CLUSTERS, 24.0), self.frame.window, self.frame.folds);
        let first = libm::floor(folds.folded(window.from) / bucket);
        let across = (folds.length(window) / bucket) as usize + 2;
        let mut row_of: Vec<Option<usize>> = vec![None; self.source.trace.nodes()];
        for (index, row) in self.rows.iter().enumerate() {
            row_of[row.node.index()] = Some(index);
        }
        let mut counts = vec![0_u32; self.rows.len() * across];
        for (node, value) in marks {
            let Some(row) = row_of[node.index()] else { continue };
            let piece = libm::floor(folds.folded(value.clamp(window.from, window.to)) / bucket) - first;
            counts[row * across + piece as usize] += 1;
        }
        let found = counts.into_iter().enumerate().filter(|(_, count)| *count > 0);
        let index = |(index, count): (usize, u32)| {
            let middle = folds.unfolded((first + (index % across) as f64 + 0.5) * bucket);
            let x = self.frame.x(middle).clamp(self.frame.left, self.frame.right);
            (self.rows[index / across], x, count)
        };
        found.map(index).collect()
    }

    /// Aggregates the events of a crowded lane into blocks. Returns the indices of the events that remain to
    /// be drawn individually.
    fn lay_blocks(&mut self, interval: &Stretch, bucket: f64) -> Vec<usize> {
        let (trace, index) = (self.source.trace, self.source.index);
        let events = index.lane(trace, interval.row.node);
        let mut singles: Vec<usize> = index
            .rare(interval.row.node, interval.first, interval.last)
            .iter()
            .map(|&place| place as usize)
            .chain(self.chosen(interval.row.node))
            .filter(|place| (interval.first..interval.last).contains(place))
            .collect();
        singles.order();
        singles.dedup();
        let mut single = Vec::new();
        let mut first = interval.first;
        while first < interval.last {
            let value = index.place(trace, EventId(events[first]));
            let end = (libm::floor(value / bucket) + 1.0) * bucket;
            let in_piece = |&event: &u32| index.place(trace, EventId(event)) < end;
            let last = first + run_length(&events[first..interval.last], in_piece).max(1);
            let from = singles.partition_point(|&place| place < first);
            let to = singles.partition_point(|&place| place < last);
            let alone = &singles[from..to];
            if last - first == 1 {
                single.push(first);
            } else {
                single.extend_from_slice(alone);
                self.lay_block(interval.row, (first, last), alone.len(), (end - bucket, end));
            }
            first = last;
        }
        single
    }

    /// Returns the lane indices of a node's events that are selected, focused or named by the view.
    pub(super) fn chosen(&self, node: NodeId) -> impl Iterator<Item = usize> + use<> {
        let trace = self.source.trace;
        let chosen = [self.view.selected_event(), self.view.second, self.view.focus];
        let places: Vec<usize> = (chosen.into_iter().flatten())
            .chain(self.view.named.iter().copied())
            .filter(|event| event.index() < trace.len() && trace.node(*event) == node)
            .map(|event| trace.own_count(event) as usize - 1)
            .collect();
        places.into_iter()
    }

    pub(super) fn lay_block(
        &mut self,
        row: VisibleLane,
        (first, last): (usize, usize),
        alone: usize,
        (from, to): (f64, f64),
    ) {
        let events = last - first - alone;
        if events == 0 {
            return;
        }
        let trace = self.source.trace;
        let lane = self.source.index.lane(trace, row.node);
        let (first, last) = (EventId(lane[first]), EventId(lane[last - 1]));
        let (start, end) = (self.relation(first), self.relation(last));
        let tone = if start == end { reach::tone(start) } else { Tone::Concurrent };
        let left = self.frame.x(from).max(self.frame.left);
        let width = self.frame.x(to).min(self.frame.right) - left - 1.0;
        // The height is logarithmic, so that blocks of ten and of ten thousand events are both legible.
        let steps = f64::from(events.bit_width());
        let half = (3.0 + steps * 1.2).min(self.frame.half_band() * 0.9);
        let at = Point::new(left, row.y - half);
        let name = self.accessible_name(|| {
            let count = super::plural(events, say!("word.event"), say!("word.events"));
            let name = trace.shown_name(row.node);
            if self.frame.axis.is_time() {
                let length = Duration(trace.at(last).since(trace.at(first)).0);
                say!("block.events-within", name, events, count, length)
            } else {
                say!("block.events", name, events, count)
            }
        });
        self.picture.counts.events += events;
        self.picture.counts.in_blocks += events;
        self.picture.blocks.push(Block {
            node: row.node,
            at,
            width: width.max(1.0),
            height: 2.0 * half,
            events: events as u32,
            first,
            last,
            tone,
            form: BlockForm::Bar,
            name,
        });
    }
}

/// Returns the length of the prefix of `all` that satisfies `passes`, which must fail for all later entries.
///
/// Uses exponential search, because the prefix is usually short and a long lane does not fit in the CPU
/// cache.
fn run_length(all: &[u32], passes: impl Fn(&u32) -> bool) -> usize {
    let mut step = 1;
    while step < all.len() && passes(&all[step]) {
        step *= 2;
    }
    let (low, high) = (step / 2, all.len().min(step + 1));
    low + all[low..high].partition_point(passes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn length_of_the_matching_prefix_agrees_with_a_linear_scan() {
        let all: Vec<u32> = (0..40).collect();
        for length in 0..=all.len() {
            for end in 0..45 {
                let part = &all[..length];
                assert_eq!(run_length(part, |&n| n < end), part.iter().filter(|&&n| n < end).count());
            }
        }
    }
}
