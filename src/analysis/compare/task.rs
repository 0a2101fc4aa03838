//! Compares two runs incrementally, so that the caller can do other work in between.
//!
//! For each node, the common prefix of events is paired directly. The remaining events are hashed into
//! buckets by their keys. Each bucket is sorted, and equal keys are paired in order. Finally, the causes of
//! each pair are compared. Must not depend on how much time is available.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Trace;

use super::acts::{KeyedEvents, LabelInterner, Matching, hash_key, pair};
use super::{Comparison, Standing};
use crate::dots::is_same_instant;

/// The approximate number of events per hash bucket. Each bucket is sorted in a single step of the
/// comparison.
const BUCKET_SIZE: usize = 4_096;

/// An incremental comparison of two traces, up to their current positions.
///
/// Its time is proportional to the number of events, and its buckets temporarily hold the events of one node
/// at a time. The same traces must be passed to every step.
///
/// # Example
/// ```
/// use lightcone_analysis::{Comparison, ComparisonTask};
/// use lightcone_engine::sim::Trace;
///
/// /// Compares, and lets somebody else do something each time that a thousand events have been looked at.
/// fn compare(left: &Trace, right: &Trace, mut others: impl FnMut()) -> Comparison {
///     let mut task = ComparisonTask::new(left, right);
///     loop {
///         if let Some(comparison) = task.step(left, right, 1_000) {
///             return comparison;
///         }
///         others();
///     }
/// }
/// ```
#[derive(Clone, Debug)]
pub struct ComparisonTask {
    /// The identity mapping of the left run's node IDs. Its counterpart `there` maps the right run's node IDs
    /// to the left run's. Nodes that exist only in the right run get IDs above those of the left.
    own: Vec<NodeId>,
    there: Vec<NodeId>,
    words: LabelInterner,
    lanes: [Vec<Vec<EventId>>; 2],
    counterparts: Vec<Option<EventId>>,
    stage: Stage,
    comparison: Comparison,
}

/// The current phase of an incremental comparison.
#[derive(Clone, Debug)]
enum Stage {
    /// Groups the events of both runs by node. Holds the index of the next event to process.
    Lanes(usize),
    /// Pairs a node's leading events for as long as they match in both runs. `node` is the node's index in
    /// the right run, and `at` is the position of the next event.
    Prefix { node: usize, at: usize },
    /// Distributes a node's unpaired events into hash buckets (`heaps`). `at` is the position of the next
    /// event.
    Heaps { node: usize, at: usize, heaps: Vec<[KeyedEvents; 2]> },
    /// Pairs matching events of the two runs within each of a node's hash buckets (`heaps`), last bucket
    /// first.
    Pairs { node: usize, heaps: Vec<[KeyedEvents; 2]> },
    /// Comparing the causes of paired events, starting at this event of the left run.
    Causes(usize),
}

impl ComparisonTask {
    /// Starts a comparison of two traces.
    pub fn new(left: &Trace, right: &Trace) -> Self {
        Self::matching(left, right, Matching::Sequence)
    }

    pub(super) fn matching(left: &Trace, right: &Trace, matching: Matching) -> Self {
        let place = |node: NodeId| {
            let name = right.name(node);
            let found = left.names().iter().position(|other| other == name);
            NodeId(found.unwrap_or(left.nodes() + node.index()) as u16)
        };
        Self {
            own: NodeId::first(left.nodes()).collect(),
            there: NodeId::first(right.nodes()).map(place).collect(),
            words: LabelInterner::of(left, right, matching),
            lanes: [left, right].map(|trace| vec![Vec::new(); trace.nodes()]),
            counterparts: vec![None; left.len()],
            stage: Stage::Lanes(0),
            comparison: Comparison::new(left, right),
        }
    }

    /// Processes about `max_events` events (at least one), and returns the comparison once it is complete.
    pub fn step(&mut self, left: &Trace, right: &Trace, max_events: usize) -> Option<Comparison> {
        let mut room = max_events.max(1);
        while room > 0 {
            let stage = std::mem::replace(&mut self.stage, Stage::Lanes(0));
            let (used, next) = match stage {
                Stage::Lanes(at) => self.fill_lanes([left, right], at, room),
                Stage::Prefix { node, at } => self.pair_prefix([left, right], (node, at), room),
                Stage::Heaps { node, at, heaps } => self.fill_buckets([left, right], (node, at), heaps, room),
                Stage::Pairs { node, heaps } => self.pair_bucket(node, heaps),
                Stage::Causes(at) if at < left.len() => self.judge([left, right], at, room),
                Stage::Causes(_) => return Some(self.finished()),
            };
            self.stage = next;
            room = room.saturating_sub(used);
        }
        None
    }

    pub(super) fn complete(mut self, left: &Trace, right: &Trace) -> Comparison {
        loop {
            if let Some(comparison) = self.step(left, right, usize::MAX) {
                return comparison;
            }
        }
    }

    fn fill_lanes(&mut self, traces: [&Trace; 2], at: usize, room: usize) -> (usize, Stage) {
        let max = traces.map(Trace::len).into_iter().max().unwrap_or(0);
        let to = at.saturating_add(room).min(max);
        for (lanes, trace) in self.lanes.iter_mut().zip(traces) {
            for event in (at.min(trace.len())..to.min(trace.len())).map(|event| EventId(event as u32)) {
                lanes[trace.node(event).index()].push(event);
            }
        }
        (to - at, if to < max { Stage::Lanes(to) } else { Stage::Prefix { node: 0, at: 0 } })
    }

    /// Returns one node's events in both runs, as `[left, right]`. `node` is its index in the right run.
    /// Returns `None` if the index is out of range.
    fn lanes(&self, node: usize) -> Option<[&[EventId]; 2]> {
        let place = self.there.get(node)?.index();
        Some([self.lanes[0].get(place).map_or(&[][..], Vec::as_slice), self.lanes[1][node].as_slice()])
    }

    fn pair_prefix(
        &mut self,
        [left, right]: [&Trace; 2],
        (node, at): (usize, usize),
        room: usize,
    ) -> (usize, Stage) {
        let Some([ours, theirs]) = self.lanes(node) else { return (1, Stage::Causes(0)) };
        let (ours_len, theirs_len) = (ours.len(), theirs.len());
        let to = at.saturating_add(room).min(ours_len.min(theirs_len));
        for place in at..to {
            let (event, twin) = (self.lanes[0][self.there[node].index()][place], self.lanes[1][node][place]);
            let (one, other) =
                (self.words.act(left, event, &self.own), self.words.act(right, twin, &self.there));
            if one.0 != other.0 || !is_same_instant(one.1, other.1) {
                let heaps = ours_len.max(theirs_len) - place;
                let heaps = vec![Default::default(); heaps.div_ceil(BUCKET_SIZE)];
                return (place - at + 1, Stage::Heaps { node, at: place, heaps });
            }
            self.counterparts[event.index()] = Some(twin);
        }
        // Once one list ends, the remaining events of the other have no counterparts.
        let is_over = to == ours_len.min(theirs_len);
        (
            to - at + 1,
            if is_over { Stage::Prefix { node: node + 1, at: 0 } } else { Stage::Prefix { node, at: to } },
        )
    }

    fn fill_buckets(
        &mut self,
        [left, right]: [&Trace; 2],
        (node, at): (usize, usize),
        mut heaps: Vec<[KeyedEvents; 2]>,
        room: usize,
    ) -> (usize, Stage) {
        let Some(lanes) = self.lanes(node) else { return (1, Stage::Causes(0)) };
        let max = lanes[0].len().max(lanes[1].len());
        let to = at.saturating_add(room).min(max);
        let sides = [(left, self.there[node].index()), (right, node)];
        for (side, (trace, lane)) in sides.into_iter().enumerate() {
            let place = if side == 0 { &self.own } else { &self.there };
            let Some(lane) = self.lanes[side].get(lane) else { continue };
            for &event in &lane[at.min(lane.len())..to.min(lane.len())] {
                let (act, time) = self.words.act(trace, event, place);
                let heap = hash_key(&act) % heaps.len();
                heaps[heap][side].push((act, time, event));
            }
        }
        let next = if to < max { Stage::Heaps { node, at: to, heaps } } else { Stage::Pairs { node, heaps } };
        (to - at, next)
    }

    fn pair_bucket(&mut self, node: usize, mut heaps: Vec<[KeyedEvents; 2]>) -> (usize, Stage) {
        let Some([mut ours, mut theirs]) = heaps.pop() else {
            return (1, Stage::Prefix { node: node + 1, at: 0 });
        };
        let twins = &mut self.counterparts;
        pair(&mut ours, &mut theirs, |event, twin| twins[event.index()] = Some(twin));
        (ours.len() + theirs.len(), Stage::Pairs { node, heaps })
    }

    fn judge(&mut self, [left, right]: [&Trace; 2], at: usize, room: usize) -> (usize, Stage) {
        let to = at.saturating_add(room).min(left.len());
        let comparison = &mut self.comparison;
        for event in (at..to).map(|event| EventId(event as u32)) {
            let Some(other) = self.counterparts[event.index()] else { continue };
            let is_same = comparison.have_same_causes((left, event), (right, other));
            let standing = |other| if is_same { Standing::Same(other) } else { Standing::Alike(other) };
            comparison.left[event.index()] = standing(other);
            comparison.right[other.index()] = standing(event);
            comparison.common[left.node(event).index()] += u32::from(is_same);
            comparison.same += usize::from(is_same);
            comparison.alike += usize::from(!is_same);
        }
        (to - at, Stage::Causes(to))
    }

    fn finished(&mut self) -> Comparison {
        let nothing =
            Comparison { left: Vec::new(), right: Vec::new(), common: Vec::new(), ..self.comparison };
        let mut done = std::mem::replace(&mut self.comparison, nothing);
        done.first = done.first_difference(&|_, _, standing| !matches!(standing, Standing::Same(_)));
        done
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_traces;

    /// Returns two repetitive runs that share a prefix and then diverge.
    fn traces() -> [Trace; 2] {
        let common: String =
            (0..40_u32).map(|nth| format!("{} a>b, {} b>c, ", 20 * nth, 20 * nth + 5)).collect();
        let left: String =
            (40..90_u32).map(|nth| format!("{} c>a, {} b, ", 20 * nth, 20 * nth + 3)).collect();
        let right: String = (40..80_u32)
            .map(|nth| format!("{} b, {} c>a, {} a>c, ", 20 * nth, 20 * nth + 2, 20 * nth + 4))
            .collect();
        [left, right].map(|rest| test_traces::trace(3, &[], (common.clone() + &rest).trim_end_matches(", ")))
    }

    #[test]
    fn incremental_comparison_gives_the_same_result_for_any_step_size() {
        let [left, right] = traces();
        let whole = Comparison::of(&left, &right);
        assert!(whole.counts().iter().all(|count| *count > 0), "{:?}", whole.counts());
        for max in [0, 1, 2, 7, 64, 1_000] {
            let mut task = ComparisonTask::new(&left, &right);
            let mut steps = 0;
            let done = loop {
                steps += 1;
                if let Some(done) = task.step(&left, &right, max) {
                    break done;
                }
            };
            assert_eq!(
                (&done.left, &done.right, &done.common),
                (&whole.left, &whole.right, &whole.common),
                "{max}"
            );
            assert_eq!((done.counts(), done.divergence()), (whole.counts(), whole.divergence()), "{max}");
            let min = (left.len() + right.len()) / (4 * max.max(1));
            assert!(steps > min, "{steps} steps of {max} events");
        }
    }

    #[test]
    fn comparison_summary_agrees_with_the_per_event_results() {
        let [left, right] = traces();
        let done = Comparison::of(&left, &right);
        let alike = left.events().filter(|event| matches!(done.left(*event), Standing::Alike(_))).count();
        assert_eq!(done.counts(), [done.only_left().count(), done.only_right().count(), alike]);
        let first = left.events().find(|event| !matches!(done.left(*event), Standing::Same(_)));
        assert_eq!(done.divergence().and_then(|apart| apart.left), first);
        assert_eq!(Comparison::of(&left, &left).counts(), [0; 3]);
        assert_eq!(Comparison::of(&left, &left).divergence(), None);
    }

    #[test]
    fn equal_events_are_paired_in_order_when_there_are_several_hash_buckets() {
        // Use enough events for several buckets, and give the right run one extra event at the front.
        let acts: Vec<String> = (0..3 * BUCKET_SIZE).map(|nth| format!("{} a", nth + 1)).collect();
        let left = test_traces::trace(2, &[], &acts.join(", "));
        let right = test_traces::trace(2, &[], &format!("0 a>b, {}", acts.join(", ")));
        let done = Comparison::of(&left, &right);
        assert_eq!(done.counts()[0], 0);
        let twins: Vec<EventId> = left
            .events()
            .map(|event| match done.left(event) {
                Standing::Same(twin) | Standing::Alike(twin) => twin,
                Standing::Unique => EventId(0),
            })
            .collect();
        assert!(twins.is_sorted() && twins.windows(2).all(|pair| pair[0] < pair[1]));
    }
}
