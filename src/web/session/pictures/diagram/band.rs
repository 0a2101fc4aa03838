//! The part of a tall picture that its canvas holds. Painting and copying all of it would take most of a frame.

use std::ops::Range;

use web_sys::{Event, HtmlCanvasElement};

use super::{Diagram, PaintCache};
use crate::kit::dom;
use crate::kit::el::El;
use crate::kit::prelude::*;

/// The height of the band, as a multiple of the height of the box.
const BOXES: f64 = 2.5;
/// The distance that the band must keep beyond each edge of the box, as a fraction of the box's height.
const RESERVE: f64 = 0.25;

impl Diagram {
    /// Chooses the band of a picture that is `height` pixels high, and returns whether it has changed.
    pub(super) fn move_band(self, kept: &mut PaintCache, height: f64) -> bool {
        let room = self.size.get_untracked().1;
        let length = (BOXES * room).ceil();
        if !self.is_scrolling() || height <= length || dom::matches("print") {
            return self.set_band(kept, None);
        }
        let top = self.body.with_value(|body| f64::from(body.raw().scroll_top()));
        let needed = (top - RESERVE * room).max(0.0)..(top + room + RESERVE * room).min(height);
        let covers =
            |band: &Range<f64>| band.start <= needed.start && (needed.end..=height).contains(&band.end);
        if kept.painter.band.as_ref().is_some_and(covers) {
            return false;
        }
        let start = (top - (length - room) / 2.0).round().max(0.0);
        let end = (start + length).min(height);
        self.set_band(kept, Some(end - length..end))
    }

    fn set_band(self, kept: &mut PaintCache, band: Option<Range<f64>>) -> bool {
        if kept.painter.band == band {
            return false;
        }
        let lengths =
            band.as_ref().map(|it| [it.start, it.end - it.start].map(|length| format!("{length}px")));
        let [top, height] = lengths.unwrap_or_default();
        self.canvas.with_value(|canvas| {
            dom::set_style(canvas.raw(), "--band-top", &top);
            dom::set_style(canvas.raw(), "--band-height", &height);
        });
        kept.painter.band = band;
        true
    }

    /// Paints another band of the last picture, if the box has scrolled too close to an end of the present one.
    pub(super) fn follow_scroll(self, colours: u32) {
        self.kept.update_value(|kept| {
            if self.move_band(kept, kept.height) {
                self.paint_stage(kept, colours);
            }
        });
    }

    /// Installs the listeners that keep the visible part painted, and the whole picture for printing.
    pub(super) fn watch_band(self, body: El, colours: ReadSignal<u32>) -> El {
        dom::listen_while_shown(&window(), "beforeprint", move |_: Event| {
            self.kept.update_value(|kept| {
                if self.set_band(kept, None) {
                    self.paint_stage(kept, colours.get_untracked());
                }
            });
        });
        body.on("scroll", move |_: Event| self.follow_scroll(colours.get_untracked()))
    }

    /// Paints the last picture again, without laying it out.
    pub(super) fn paint_stage(self, kept: &mut PaintCache, colours: u32) {
        if let Some((stage, canvas)) =
            kept.stage.as_ref().zip(self.canvas.with_value(El::cast::<HtmlCanvasElement>))
        {
            kept.painter.paint(&canvas, &stage.draw(), colours);
        }
    }
}
