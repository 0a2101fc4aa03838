//! The tooltip that lists all timestamps of the hovered or focused event.
//!
//! The tooltip can itself be hovered, and Escape dismisses it (WCAG 2.2, 1.4.13). Must not depend on how
//! timestamps are computed.

use std::time::Duration;

use lightcone_app::Selection;
use lightcone_app::lab::dots;
use lightcone_app::screen::{self, Tip};
use lightcone_diagram::Picture;
use lightcone_diagram::shape::Point;
use lightcone_engine::base::EventId;
use web_sys::KeyboardEvent;

use super::Diagram;
use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;

/// How long the tooltip stays after the pointer leaves its event, so that the pointer can reach the tooltip.
const LINGER: Duration = Duration::from_millis(300);

/// The distance between the tooltip and its event, in pixels.
const OFFSET: f64 = 14.0;

impl Diagram {
    /// Returns the event whose tooltip is showing, if any.
    fn tipped(self) -> Option<EventId> {
        let event = self.hover.get().or_else(|| self.tab_stop.get().filter(|_| self.is_focused.get()))?;
        // A tooltip would cover the dots that the user is choosing from.
        let is_comparing =
            matches!(self.selected.get(), Selection::Event(_)) && self.page.read(dots::are_shown);
        if is_comparing {
            return None;
        }
        // The inspector already shows the selected event in full, and the tooltip would cover that event's
        // effects.
        (self.selected.get() != Selection::Event(event)).then_some(event)
    }

    /// Returns whether a tooltip is showing.
    pub(super) fn has_tip(self) -> bool {
        self.tipped().is_some()
    }

    /// Hides the tooltip until another event is hovered or focused.
    pub(super) fn hide_tip(self) {
        self.hover.set(None);
        self.is_focused.set(false);
    }

    /// Sets the hovered event. `None` hides the tooltip after a short delay.
    pub(super) fn hover_over(self, event: Option<EventId>) {
        self.pointed.set_value(event);
        if event.is_some() {
            if self.hover.get_untracked() != event {
                self.hover.set(event);
            }
        } else if self.hover.get_untracked().is_some() {
            let leave = move || {
                let is_on_tip = document().query_selector(".tip:hover").is_ok_and(|found| found.is_some());
                if self.pointed.try_get_value() == Some(None) && !is_on_tip {
                    self.hover.set(None);
                }
            };
            set_timeout(leave, LINGER);
        }
    }
}

/// Builds the tooltip, which is positioned next to the hovered or focused event.
pub(super) fn tip(diagram: Diagram) -> El {
    dom::listen_while_shown(&document(), "keydown", move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            diagram.hover.set(None);
        }
    });
    let what = Memo::new(move || {
        diagram.painted.track();
        let event = diagram.tipped()?;
        diagram.page.read(|model| screen::tip(model, event))
    });
    let rows = |tip: &Tip| {
        let row = |(name, value): &(String, String)| [el("dt").text(name), el("dd").text(value)];
        el("dl").children(tip.rows.iter().flat_map(row))
    };
    let tip = el("div")
        .class("tip")
        .attrs(&[("id", "event-tip"), ("role", "tooltip")])
        .has_by("hidden", move || what.with(Option::is_none))
        .on("pointerleave", move |_: web_sys::PointerEvent| diagram.hover_over(None))
        .shows(move || what.get().map(|tip| vec![el("h3").text(&tip.title), rows(&tip)]).unwrap_or_default());
    let placed = tip.clone();
    follow(move || {
        diagram.painted.track();
        what.with(|_| {});
        if let Some(event) = diagram.tipped() {
            diagram.place_tip(&placed, event);
        }
    });
    tip
}

impl Diagram {
    /// Positions the tooltip beside `event`, on a side with enough space, and preferably above it so that a
    /// finger does not cover it.
    fn place_tip(self, tip: &El, event: EventId) {
        let dot = |picture: &Picture| {
            let dot = picture.dots.iter().find(|dot| dot.event == event)?;
            let size = picture.frame.turned(Point::new(picture.frame.width, picture.frame.height));
            Some((picture.frame.turned(dot.at), size.x, size.y))
        };
        let Some((at, width, height)) = self.picture(dot).flatten() else { return };
        // The layout size is in the units of the picture, which may be magnified.
        let size = Point::new(tip.raw().client_width().into(), tip.raw().client_height().into());
        let x = if at.x + OFFSET + size.x < width { at.x + OFFSET } else { at.x - OFFSET - size.x };
        let y =
            if at.y - self.visible_top() > size.y + OFFSET { at.y - OFFSET - size.y } else { at.y + OFFSET };
        dom::set_style(tip.raw(), "--x", &format!("{}px", x.clamp(4.0, (width - size.x - 4.0).max(4.0))));
        dom::set_style(tip.raw(), "--y", &format!("{}px", y.min(height - size.y - 4.0).max(4.0)));
    }
}
