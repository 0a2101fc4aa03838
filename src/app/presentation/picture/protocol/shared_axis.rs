//! Frames a pinned run and the current run together, so that one time axis suits both.

use lightcone_diagram::{Folds, Frame, View};
use lightcone_engine::base::{EventId, Sort};

use super::framing::{Decisive, Framing, Outline};
use super::{Preview, decisive, is_stretched, space};
use crate::Model;
use crate::logic::lab::protocol;
use crate::presentation::picture::drawing;

/// The framing and the time scale that replace a run's own.
#[derive(Clone)]
pub(in crate::presentation::picture) struct SharedAxis {
    pub(super) framing: Framing,
    /// The time scale, or `None` for a linear one.
    pub(super) scale: Option<Folds>,
}

/// One of the two runs.
pub(crate) struct Run<'a> {
    pub model: &'a Model,
    pub preview: &'a mut Preview,
    /// The run's event at the first difference, if it has one.
    pub difference: Option<EventId>,
}

impl Run<'_> {
    /// Returns the events that must stay in view: the first difference, and the evidence for a verdict.
    fn evidence(&self) -> Vec<Decisive> {
        let mut events = Vec::from_iter(self.difference);
        if protocol::is_at_verdict(self.model) {
            events.extend(self.preview.evidence(self.model));
        }
        events.into_iter().map(|event| decisive::times(self.model.trace(), event)).collect()
    }
}

impl SharedAxis {
    /// Chooses the axis for the `view` of the current run. At its verdict, the axis covers the pinned run's too.
    pub(crate) fn of(pinned: &mut Run<'_>, current: &mut Run<'_>, view: &View) -> Self {
        let model = current.model;
        let outline = merged(&pinned.preview.outline, &current.preview.outline);
        let now = if protocol::is_at_verdict(model) { outline.end } else { model.shown_now() };
        let framing = if view.is_export {
            outline.whole(now)
        } else if current.preview.is_held() && pinned.preview.is_held() {
            outline.held(now, space(model, view))
        } else {
            outline.framing(now, space(model, view), &[pinned.evidence(), current.evidence()].concat())
        };
        let is_linear = model.features().follows_drawing && drawing::fits_linear_axis(view, framing.window);
        if is_linear || !is_stretched(model) {
            return Self { framing, scale: None };
        }
        // The pinned run may have other lanes.
        let all_lanes = View { lanes: Vec::new(), ..view.clone() };
        let scale = match (pinned.preview.scale(&framing, &all_lanes), current.preview.scale(&framing, view))
        {
            (Some(one), Some(other)) => {
                Some(Folds::between(&(one, framing.window), &(other, framing.window), 0.5).0)
            }
            (one, other) => one.or(other),
        };
        Self { framing, scale }
    }

    /// Returns the axis as it is drawn in `frame`, after any animation, panning and spacing of timestamps.
    pub(in crate::presentation::picture) fn as_drawn(&self, frame: &Frame, is_chosen: bool) -> Self {
        let dimmed = if is_chosen { Vec::new() } else { self.framing.dimmed.clone() };
        Self { framing: Framing { window: frame.window, dimmed, room: 0.0 }, scale: Some(frame.folds) }
    }
}

fn merged(pinned: &Outline, current: &Outline) -> Outline {
    let mut columns = [&pinned.columns[..], &current.columns].concat();
    columns.order();
    columns.dedup();
    // Paging follows only the current run's key events, but the pinned run's stay prominent.
    let (keys, more) = match current.keys.is_empty() {
        true => (&pinned.keys, &[][..]),
        false => (&current.keys, &pinned.keys[..]),
    };
    Outline {
        columns,
        named: current.named.or(pinned.named),
        action: current.action.or(pinned.action),
        keys: keys.clone(),
        writes: [&pinned.writes[..], &current.writes, more].concat(),
        decisions: [&pinned.decisions[..], &current.decisions].concat(),
        end: pinned.end.max(current.end),
    }
}
