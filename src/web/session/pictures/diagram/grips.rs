//! Touch drag handles: one at each lane's name, and one at each handle of the cut.
//!
//! Dragging a finger over the picture scrolls the page, so each draggable item gets a 24-pixel area in which
//! it does not. Every drag has alternatives: lanes move with Shift and an arrow key or in the lanes popover,
//! and the cut moves by keyboard or with its number fields. Must not depend on what a drag does.

use lightcone_diagram::Picture;
use lightcone_diagram::shape::Point;

use super::Diagram;
use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;

/// The distance of a lane's drag handle from the edge with the lane names, in pixels.
const INSET: f64 = 12.0;

/// A touch drag handle, as `(is_lane, x, y)` with its centre in pixels. The handle reorders a lane if
/// `is_lane` is true, and otherwise moves the cut through the run.
type Grip = (bool, i32, i32);

/// Builds the layer of touch drag handles over the picture. It is empty on devices without a coarse pointer.
pub(super) fn grips(diagram: Diagram) -> El {
    let layer = el("div").class("grips").attr("aria-hidden", "true");
    if !dom::matches("(any-pointer: coarse)") {
        return layer;
    }
    let part = Memo::new(move || {
        diagram.painted.track();
        diagram.picture(grip_positions).unwrap_or_default()
    });
    // A handle must keep its element during a drag, or the touch would be lost.
    let placed = move || part.get().into_iter().enumerate().collect::<Vec<_>>();
    layer.each(placed, |(place, grip)| (*place, grip.0), grip)
}

fn grip_positions(picture: &Picture) -> Vec<Grip> {
    let at = |is_lane: bool, at: Point| {
        let at = picture.frame.turned(at);
        (is_lane, at.x as i32, at.y as i32)
    };
    let is_seen = |y: f64| y >= picture.frame.top - INSET && y <= picture.frame.bottom + INSET;
    let lanes = picture.lanes.iter().filter(|lane| is_seen(lane.y));
    let lanes = lanes.map(|lane| at(true, Point::new(INSET, lane.y)));
    let handles = picture.cut.iter().flat_map(|cut| &cut.handles).filter(|handle| is_seen(handle.at.y));
    lanes.chain(handles.map(|handle| at(false, handle.at))).collect()
}

fn grip(row: RwSignal<(usize, Grip)>) -> El {
    let (_, (is_lane, ..)) = row.get_untracked();
    let grip = el("span").class(if is_lane { "grip of-lane" } else { "grip" });
    let placed = grip.clone();
    follow(move || {
        let (_, (_, x, y)) = row.get();
        dom::set_style(placed.raw(), "--x", &format!("{x}px"));
        dom::set_style(placed.raw(), "--y", &format!("{y}px"));
    });
    grip
}
