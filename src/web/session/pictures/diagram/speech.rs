//! Screen reader support for the diagram: the overlay on the canvas, the focused event's button, and
//! accessible names for the drawn items.
//!
//! The names and the pixels come from the same picture, so they cannot disagree. Must not depend on how the
//! picture is painted.

use lightcone_app::{Model, Selection, screen};
use lightcone_diagram::{ArrowKind, Picture};
use lightcone_engine::base::EventId;
use web_sys::{Element, FocusEvent, KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};

use super::Diagram;
use super::pointer::Pointers;
use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;

/// The limit on events plus messages up to which all of them are described to screen readers. In a larger
/// picture, lost messages and spans are still described, and the event table lists everything.
const MAX_NAMES: usize = 400;

impl Diagram {
    /// Adds the input listeners and the accessible content to `stage`, the overlay on the canvas.
    pub(super) fn set_up_overlay(self, stage: El) -> El {
        let pointers = Pointers::new(self);
        let names = el("div").class("visually-hidden");
        let spoken = names.clone();
        let is_moving = self.page.part(Model::is_moving);
        follow(move || {
            self.painted.track();
            if !is_moving.get() {
                self.picture(|picture| set_accessible_names(spoken.raw(), &names_of(picture)));
            }
        });
        let description = el("p").class("visually-hidden").attr("id", "picture-says").text_by(move || {
            self.painted.track();
            self.picture(|picture| picture.description.clone()).unwrap_or_default()
        });
        crate::kit::context_menu::attach(stage, move |event| pointers.menu(event))
            .attrs(&[
                ("role", "group"),
                ("aria-label", say!("speech.events-and-messages")),
                ("aria-describedby", "picture-says"),
            ])
            .attr_by("tabindex", move || {
                Some(if self.tab_stop.with(Option::is_some) { "-1" } else { "0" }.to_owned())
            })
            .on("keydown", move |event: KeyboardEvent| self.on_key(&event))
            .on("pointerdown", move |event: PointerEvent| pointers.down(&event))
            .on("pointermove", move |event: PointerEvent| pointers.moved(&event))
            .on("pointerup", move |event: PointerEvent| pointers.up(&event))
            .on("click", move |event: MouseEvent| pointers.clicked(&event))
            .on("pointercancel", move |event: PointerEvent| pointers.cancelled(&event))
            .on("touchmove", move |event: web_sys::Event| pointers.touch_moved(event))
            .on("pointerleave", move |_: PointerEvent| pointers.left())
            .on("wheel", move |event: WheelEvent| pointers.wheel(&event))
            .child(self.lane_names())
            .child(description)
            .child(names)
            .child(super::grips::grips(self))
            .child(self.targets())
            .shows(move || self.tab_stop.get().map(|event| self.stop_button(event)).into_iter().collect())
    }

    /// Builds the button over `event` that serves as the diagram's tab stop.
    fn stop_button(self, event: EventId) -> El {
        let stop = el("button")
            .class("event-stop")
            .attrs(&[("type", "button"), ("id", "event-stop")])
            .attr_by("aria-label", move || Some(self.event_name(event)))
            .attr_by("aria-current", move || {
                (self.selected.get() == Selection::Event(event)).then(|| "true".to_owned())
            })
            .attr_by("aria-describedby", move || self.has_tip().then(|| "event-tip".to_owned()))
            .on("click", move |click: MouseEvent| {
                // Pointer clicks have already been handled by the picture.
                if click.detail() == 0 {
                    self.select(event);
                }
            })
            .on("focus", move |_: FocusEvent| self.is_focused.set(true))
            .on("blur", move |_: FocusEvent| self.is_focused.set(false));
        let placed = stop.clone();
        follow(move || {
            self.painted.track();
            let at = |picture: &Picture| {
                picture.dots.iter().find(|dot| dot.event == event).map(|dot| picture.frame.turned(dot.at))
            };
            if let Some(at) = self.picture(at).flatten() {
                dom::set_style(placed.raw(), "--x", &format!("{}px", at.x));
                dom::set_style(placed.raw(), "--y", &format!("{}px", at.y));
            }
        });
        stop
    }

    /// Returns an event's accessible name from the picture, or a shorter one if the picture is too crowded to
    /// draw that event.
    fn event_name(self, event: EventId) -> String {
        self.painted.track();
        let drawn = self.picture(|picture| {
            let dot = picture.dots.iter().find(|dot| dot.event == event);
            dot.map(|dot| dot.name.clone()).filter(|name| !name.is_empty())
        });
        drawn.flatten().unwrap_or_else(|| {
            self.page.read(|model| {
                if event.index() < model.trace().len() {
                    screen::event_in_full(model, event)
                } else {
                    say!("speech.an-event-that-has").to_owned()
                }
            })
        })
    }
}

/// Returns the accessible names of the drawn items, in reading order for a screen reader.
pub(super) fn names_of(picture: &Picture) -> Vec<&str> {
    let is_little = picture.dots.len() + picture.arrows.len() <= MAX_NAMES;
    let is_lost = |kind: ArrowKind| matches!(kind, ArrowKind::Lost | ArrowKind::Corrupted);
    let bands = picture.bands.iter().map(|band| &band.name);
    let blocks =
        picture.blocks.iter().map(|block| &block.name).chain(picture.clusters.iter().map(|c| &c.name));
    let arrows =
        picture.arrows.iter().filter(|arrow| is_little || is_lost(arrow.kind)).map(|arrow| &arrow.name);
    let dots = picture.dots.iter().filter(|_| is_little).map(|dot| &dot.name);
    let cut = picture.cut.iter().flat_map(|cut| cut.breaking.iter().map(|it| &it.name).chain([&cut.name]));
    let wrong = picture.backward.iter().chain(&picture.suspects).map(|c| &c.name);
    let folds = picture.folds.iter().map(|fold| &fold.name).chain(wrong);
    let breaches = picture.breaches.iter().map(|breach| &breach.name);
    let all = cut.chain(breaches).chain(dots).chain(arrows).chain(bands).chain(blocks).chain(folds);
    all.map(String::as_str).filter(|name| !name.is_empty()).take(2 * MAX_NAMES).collect()
}

/// Fills the element `names` with one `role="img"` child per name in `all`, reusing existing children.
pub(super) fn set_accessible_names(names: &Element, all: &[&str]) {
    let mut next = names.first_element_child();
    for name in all {
        let there = next.take();
        next = there.as_ref().and_then(Element::next_element_sibling);
        let made = there.or_else(|| {
            let made = document().create_element("span").ok()?;
            made.set_attribute("role", "img").ok()?;
            names.append_child(&made).ok()?;
            Some(made)
        });
        if let Some(element) =
            made.filter(|element| element.get_attribute("aria-label").as_deref() != Some(*name))
        {
            let _ = element.set_attribute("aria-label", name);
        }
    }
    while names.child_element_count() > all.len() as u32 {
        let Some(last) = names.last_element_child() else { break };
        last.remove();
    }
}
