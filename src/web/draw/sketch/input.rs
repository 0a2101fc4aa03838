//! Pointer and keys on the lanes. Keys, and two taps with a tool, do all that a drag does.

use lightcone_app::sketch::{self, Spot, Stroke};
use lightcone_diagram::shape::Point;
use lightcone_engine::base::EventId;
use web_sys::{Event, KeyboardEvent, PointerEvent};

use super::{Board, Tool};
use crate::dom;
use crate::el::El;
use crate::prelude::*;
use crate::words::say;

/// How far a pointer may move and still tap, in pixels.
const MAX_TAP: f64 = 8.0;

impl Board {
    /// Adds the listeners to the lanes. `shown` holds the picture.
    pub(super) fn listen(self, lanes: El, shown: &El) -> El {
        let on_pointer = |then: fn(Self, Point)| {
            let shown = shown.clone();
            move |event: PointerEvent| {
                if event.is_primary() && event.button() <= 0 {
                    let (x, y) = dom::point_in(shown.raw(), &event);
                    then(self, Point::new(x, y));
                }
            }
        };
        let own = lanes.clone();
        lanes
            .on("pointerdown", move |event: PointerEvent| {
                drop(own.raw().set_pointer_capture(event.pointer_id()));
            })
            .on("pointerdown", on_pointer(|board, at| board.pressed.set_value(Some(at))))
            .on("pointermove", on_pointer(Self::point))
            .on("pointerup", on_pointer(Self::let_go))
            .on("pointercancel", move |_: Event| self.cancel())
            .on("focus", move |_: Event| {
                self.cursor.update(|cursor| *cursor = cursor.or(Some(Spot::default())));
            })
            .on("keydown", move |event: KeyboardEvent| {
                let is_command = event.ctrl_key() || event.meta_key();
                let key = event.key().to_lowercase();
                let key = if is_command && key == "z" {
                    "u"
                } else if is_command {
                    ""
                } else {
                    &key
                };
                if !event.alt_key() && (self.move_cursor(key) || self.act(key)) {
                    event.prevent_default();
                    event.stop_propagation();
                }
            })
    }

    /// The spot nearest to a point of the screen, and the event there.
    fn at(self, point: Point) -> Option<(Spot, Option<EventId>)> {
        self.picture(|picture| {
            let Point { x, y } = picture.frame.turned(point);
            sketch::at(picture, x, y).map(|(spot, _, event)| (spot, event))
        })
    }

    /// The stroke of the drag that is under way, unless the pointer has hardly moved.
    fn drag(self, to: Point) -> Option<Stroke> {
        let is_far = |start: &Point| (to.x - start.x).abs().max((to.y - start.y).abs()) >= MAX_TAP;
        let (from, _) = self.at(self.pressed.get_value().filter(is_far)?)?;
        self.picture(|picture| {
            let Point { x, y } = picture.frame.turned(to);
            Stroke::dragged(picture, from, x, y)
        })
    }

    fn point(self, at: Point) {
        let drag = self.drag(at);
        if let Some(Stroke::Message(from, _) | Stroke::LostAt(from, _)) = drag {
            self.from.set(Some(from));
        }
        self.loss.set(matches!(drag, Some(Stroke::LostAt(..))).then_some(at));
        self.cursor.set(self.at(at).map(|(spot, _)| spot));
    }

    fn let_go(self, at: Point) {
        let (drag, was_pressed) = (self.drag(at), self.pressed.get_value().is_some());
        self.pressed.set_value(None);
        self.loss.set(None);
        let Some((spot, event)) = self.at(at).filter(|_| was_pressed) else { return };
        self.cursor.set(Some(spot));
        let tool = self.tool.get_untracked();
        match (drag, event) {
            (Some(Stroke::Message(from, to)), _) if tool == Tool::Lost => self.add(Stroke::LostAt(from, to)),
            (Some(stroke), _) => self.add(stroke),
            (None, _) if tool != Tool::Event => self.mark_end(spot, tool == Tool::Lost),
            (None, Some(event)) => self.choose(event),
            (None, None) => self.add(Stroke::Event(spot)),
        }
    }

    fn cancel(self) {
        self.pressed.set_value(None);
        self.from.set(None);
        self.loss.set(None);
        self.says.set(String::new());
    }

    /// Begins a message at a spot, or ends the one that was begun.
    fn mark_end(self, spot: Spot, is_lost: bool) {
        if let Some(from) = self.from.get_untracked() {
            return self.add(if is_lost { Stroke::LostAt(from, spot) } else { Stroke::Message(from, spot) });
        }
        self.from.set(Some(spot));
        self.says.set(say!("figure.begun").to_owned());
    }

    /// Does what a key in lower case stands for, and says whether it stands for anything.
    fn act(self, key: &str) -> bool {
        let now = self.cursor.get_untracked().unwrap_or_default();
        let (tool, is_begun) = (self.tool.get_untracked(), self.from.get_untracked().is_some());
        match key {
            "enter" | " " if tool == Tool::Event && !is_begun => self.add(Stroke::Event(now)),
            "enter" | " " => self.mark_end(now, tool == Tool::Lost),
            "m" | "x" => self.mark_end(now, key == "x"),
            "escape" if is_begun => self.cancel(),
            "c" => match self.figure(|figure| sketch::event_at(&figure.trace, now)).flatten() {
                Some(event) => self.choose(event),
                None => self.says.set(say!("figure.no-event").to_owned()),
            },
            "u" => self.undo(),
            _ => return false,
        }
        true
    }

    /// The same for the arrows. The lanes follow the cursor.
    fn move_cursor(self, key: &str) -> bool {
        let (x, y) = match key {
            "arrowleft" => (-1, 0),
            "arrowright" => (1, 0),
            "arrowup" => (0, -1),
            "arrowdown" => (0, 1),
            _ => return false,
        };
        let is_vertical = self.picture(|picture| Some(picture.frame.is_vertical)).unwrap_or(false);
        let (along, across): (i32, i32) = if is_vertical { (y, x) } else { (x, y) };
        let (now, instants) = (self.cursor.get_untracked().unwrap_or_default(), self.instants.get_value());
        let names = self.figure(|figure| figure.trace.names().to_vec()).unwrap_or_default();
        let lane = now.lane.saturating_add_signed(across as isize).min(names.len().saturating_sub(1));
        let instant = now.instant.saturating_add_signed(along).min(self.last() + instants);
        self.cursor.set(Some(Spot { lane, instant }));
        let following = |first: u32| first.min(instant).max((instant + 1).saturating_sub(instants));
        if let Some(first) = self.first.get_untracked().filter(|first| following(*first) != *first) {
            self.first.set(Some(following(first)));
        }
        let name = names.get(lane).map_or("", String::as_str);
        self.says.set(say!("figure.spot", name, instant = instant + 1));
        true
    }
}
