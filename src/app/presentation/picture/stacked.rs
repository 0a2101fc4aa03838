//! Lays out a pinned run above the current run, with the same time at the same x coordinate in both.

use lightcone_diagram::{Broken, Frame, Stack, Stage, Staging, Tone, View, Window};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

use super::PictureCache;
use super::protocol::{Preview, Run, SharedAxis};
use crate::logic::lab::pin::PinnedRun;
use crate::state::session::Revision;
use crate::{Axis, Model};

/// Builds the pictures of a pinned run and the current run, caching the pinned run between frames.
#[derive(Default)]
pub struct StackedPictures {
    run: Option<PinnedRun>,
    cache: PictureCache,
    /// The space that the pinned run needs before and after the axis, with the current run and the picture's width.
    margins: Option<((Revision, f64), [f64; 2])>,
}

impl StackedPictures {
    /// Returns the run that is pinned in `model`, if any.
    pub fn pinned(&mut self, model: &Model) -> Option<&mut PinnedRun> {
        self.run = PinnedRun::of(model, self.run.take());
        self.run.as_mut()
    }

    /// Lays out the pinned run, `height` pixels high, and the current run, whose `cache` and `view` are given.
    /// Returns `None` unless a run is pinned.
    pub fn stage(
        &mut self,
        model: &Model,
        cache: &mut PictureCache,
        view: &View,
        height: f64,
    ) -> Option<[Stage; 2]> {
        let difference = self.pinned(model)?.difference(model).cloned();
        let [above, below] = difference.as_ref().map_or([None; 2], |it| it.events);
        let pinned = &self.run.as_ref()?.model;
        let mut lower = View { stack: Stack::Lower, ..view.clone() };
        let mut upper =
            View { stack: Stack::Upper, speaks: view.speaks, ..pinned.lab_view((view.width, height)) };
        if view.is_export {
            (upper.is_export, upper.gap_most) = (true, view.gap_most);
            upper.has_written_labels = view.has_written_labels;
        }
        lower.overlays.retain(|id| *id != "legend");
        upper.overlays.retain(|id| !["legend", "now"].contains(id));

        self.cache.preview = Preview::of(pinned, self.cache.preview.take());
        cache.preview = Preview::of(model, cache.preview.take());
        let axis = SharedAxis::of(
            &mut Run { model: pinned, preview: self.cache.preview.as_mut()?, difference: above },
            &mut Run { model, preview: cache.preview.as_mut()?, difference: below },
            &lower,
        );
        if lower.drawn_axis() != Axis::TrueTime && lower.window.is_none() {
            self.cache.follow(pinned, &upper);
            cache.follow(model, &lower);
            let (one, other) = (self.cache.index.extent(pinned.trace()), cache.index.extent(model.trace()));
            lower.window = Some(Window::new(one.from.min(other.from), one.to.max(other.to)));
        }

        let key = (model.revision(), view.width);
        let mut margins = self.margins.filter(|(known, _)| *known == key).map_or([0.0; 2], |(_, it)| it);
        let mut lay_out = |[margin, end_margin]: [f64; 2]| {
            let second =
                cache.stacked(model, &View { margin, end_margin, ..lower.clone() }, axis.clone(), below);
            let frame = &second.picture.frame;
            let [margin, end_margin] = margins_of(frame);
            let lanes = lanes_like(pinned, model, &second);
            let upper = View { margin, end_margin, window: Some(frame.window), lanes, ..upper.clone() };
            [self.cache.stacked(pinned, &upper, axis.as_drawn(frame, view.window.is_some()), above), second]
        };
        let mut stages = lay_out(margins);
        let [needed, given] = [0, 1].map(|index| margins_of(&stages[index].picture.frame));
        if needed[0] > given[0] + 0.5 || needed[1] > given[1] + 0.5 {
            margins = needed;
            stages = lay_out(margins);
        }
        self.margins = Some((key, margins));

        if view.drawn_axis() == Axis::TrueTime {
            stages[0].mark_present(model.shown_now());
            if let Some(difference) = difference {
                for stage in &mut stages {
                    stage.mark_divergence(difference.at);
                }
            }
        }
        Some(stages)
    }
}

impl PictureCache {
    /// Gives a label to the message at the first difference, if there is one.
    pub(super) fn name_difference(&self, model: &Model, staging: &mut Staging<'_>) {
        if let (Some(mark), Some(light)) = (&self.difference, &mut staging.spotlight) {
            light.named_messages.extend(model.trace().message(mark.event));
        }
    }

    /// Lays out one of the two runs on `axis`, and labels its dot at the first difference.
    fn stacked(
        &mut self,
        model: &Model,
        view: &View,
        axis: SharedAxis,
        difference: Option<EventId>,
    ) -> Stage {
        let says = say!("pin.first-difference").to_owned();
        self.shared_axis = Some(axis);
        self.difference =
            difference.map(|event| Broken { event, against: None, says, tone: Tone::Accent, fault: None });
        let stage = self.stage(model, view, 0.0);
        (self.shared_axis, self.difference) = (None, None);
        stage
    }
}

fn margins_of(frame: &Frame) -> [f64; 2] {
    [frame.left, frame.width - frame.right]
}

/// Returns the lanes of the pinned run: those that the current run's `stage` shows, in its order, and any attacker.
/// If the runs have different nodes, the list is empty, which stands for all.
fn lanes_like(pinned: &Model, current: &Model, stage: &Stage) -> Vec<NodeId> {
    let nodes = pinned.engine().setup().nodes.len();
    if nodes != current.engine().setup().nodes.len() {
        return Vec::new();
    }
    let mut lanes = current.view.drawn_lanes();
    if lanes.is_empty() && stage.picture.lanes.len() >= nodes {
        lanes.extend(stage.picture.lanes.iter().map(|lane| lane.node));
    }
    if !lanes.is_empty() {
        lanes.retain(|node| node.index() < nodes);
        lanes.extend(NodeId::first(pinned.trace().nodes()).skip(nodes));
    }
    lanes
}
