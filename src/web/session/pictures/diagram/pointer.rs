//! Mouse, pen and touch input for the diagram: drag to pan, wheel or pinch to zoom, click to select.
//!
//! Each gesture also has a key or button. Must not depend on the picture's structure, and uses hit testing
//! instead.

use lightcone_app::lab::dots;
use lightcone_app::lab::rules::panel;
use lightcone_app::{Axis, NetworkMsg};
use lightcone_app::{LessonMsg, Msg, Selection, ViewMsg, tap_loses};
use lightcone_diagram::Arrow;
use lightcone_diagram::Hit;
use lightcone_diagram::PlacedCard;
use lightcone_diagram::shape::Point;
use lightcone_engine::base::Duration;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::InFlight;
use lightcone_engine::sim::MessageRef;
use web_sys::{Event, MouseEvent, PointerEvent, WheelEvent};

use super::Diagram;
use super::beside::Tile;
use crate::kit::el::El;
use crate::kit::prelude::*;
use crate::kit::{dom, menu};
use crate::session::page::gesture;
use crate::session::pictures::menus::Target;

/// The maximum distance that a pointer may move during a click, in pixels.
const CLICK_TOLERANCE: f64 = 4.0;

/// The maximum distance from an arrowhead at which a drag grabs that message's arrival, in pixels.
const ARRIVAL_GRAB_RADIUS: f64 = 20.0;

/// The maximum time in milliseconds, and the maximum distance in pixels, between the two taps of a double tap.
const DOUBLE_TAP: (f64, f64) = (500.0, 12.0);

/// A pointer that is pressed.
#[derive(Clone, Copy, Debug)]
struct Finger {
    id: i32,
    at: Point,
}

/// The pressed pointers, and whether they have moved since being pressed.
#[derive(Debug, Default)]
pub(super) struct Fingers {
    all: Vec<Finger>,
    start: Point,
    has_moved: bool,
    /// The node on whose lane the user is dragging the cut through the run, if any.
    handle: Option<NodeId>,
    /// The node whose lane is being dragged by its name, if any.
    name: Option<NodeId>,
    /// The message whose arrival is being dragged, and its undelayed arrival time in nanoseconds.
    arrival: Option<(MessageRef, f64)>,
    /// The time and place of the last tap that opened or closed the rule panel, and so moved the picture.
    shifting_tap: Option<(f64, Point)>,
}

/// The state shared by the pointer listeners of a picture's overlay.
#[derive(Clone, Copy)]
pub(super) struct Pointers {
    diagram: Diagram,
    fingers: StoredValue<Fingers>,
    /// The overlay element to which the listeners are attached.
    stage: StoredValue<El, LocalStorage>,
    /// The compared run's picture that the overlay covers, or `None` for the current run's picture.
    beside: Option<Tile>,
}

impl Pointers {
    pub(super) fn new(diagram: Diagram) -> Self {
        let fingers = StoredValue::new(Fingers::default());
        Self { diagram, fingers, stage: diagram.stage, beside: None }
    }

    /// Creates the pointer state for a compared run's picture, which pans and zooms together with `diagram`.
    pub(super) fn beside(diagram: Diagram, stage: El, tile: Tile) -> Self {
        Self { stage: StoredValue::new_local(stage), beside: Some(tile), ..Self::new(diagram) }
    }

    pub(super) fn down(self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let at = self.point(event);
        let handle = if self.beside.is_some() { None } else { self.diagram.handle_at(at) };
        let can_grab = self.beside.is_none() && !self.is_scrolled_by(event);
        let name = if can_grab { self.diagram.name_at(at) } else { None };
        let arrival = if can_grab { self.diagram.arrival_at(at) } else { None };
        self.diagram.is_focused.set(false);
        self.fingers.update_value(|fingers| {
            if fingers.all.is_empty() {
                (fingers.start, fingers.has_moved, fingers.handle) = (at, false, handle);
                (fingers.name, fingers.arrival) = (name, arrival);
            } else {
                fingers.has_moved = true;
            }
            fingers.all.retain(|finger| finger.id != event.pointer_id());
            fingers.all.push(Finger { id: event.pointer_id(), at });
        });
    }

    pub(super) fn moved(self, event: &PointerEvent) {
        let at = self.point(event);
        if self.fingers.with_value(|fingers| fingers.all.is_empty()) {
            if self.beside.is_none() {
                self.diagram.point_at(Some(at));
            }
            return;
        }
        let change =
            self.fingers.try_update_value(|fingers| fingers.move_to(event.pointer_id(), at)).flatten();
        let Some(change) = change else { return };
        // Capture only once a drag has begun, so that a click still reaches the element under the pointer.
        self.stage.with_value(|stage| stage.raw().set_pointer_capture(event.pointer_id()).ok());
        self.diagram.point_at(None);
        if let Some(node) = self.fingers.with_value(|fingers| fingers.handle) {
            return self.diagram.drag_cut(node, at);
        }
        if let Some(node) = self.fingers.with_value(|fingers| fingers.name) {
            return self.diagram.drag_lane(node, at);
        }
        if let Some((name, due)) = self.fingers.with_value(|fingers| fingers.arrival) {
            self.diagram.hold(true);
            return self.diagram.drag_arrival(name, due, at);
        }
        if self.is_scrolled_by(event) {
            return;
        }
        if self.diagram.is_scrolling() {
            // Keep the point that was pressed under the pointer.
            let (start, at) =
                (self.fingers.with_value(|fingers| fingers.start), self.point_in_picture(event));
            return self.diagram.scroll_by(start.x - at.x, start.y - at.y);
        }
        // A lesson step fixes the visible time range, so only the lanes scroll.
        if self.diagram.is_guided {
            return self.diagram.drag(0.0, self.diagram.on_axis(Point::new(change.x, change.y)).y);
        }
        if change.factor != 1.0 {
            self.diagram.zoom_at(change.factor, self.diagram.on_axis(change.at).x);
        }
        let by = self.diagram.on_axis(Point::new(change.x, change.y));
        self.diagram.drag(by.x, by.y);
    }

    /// Returns whether the browser scrolls the picture when this pointer moves. A finger would otherwise delay
    /// a message whenever it starts near an arrowhead.
    fn is_scrolled_by(self, event: &PointerEvent) -> bool {
        self.diagram.is_scrolling() && event.pointer_type() != "mouse"
    }

    pub(super) fn up(self, event: &PointerEvent) {
        self.diagram.hold(false);
        let is_click = self.fingers.try_update_value(|fingers| {
            let was_pressed = fingers.all.iter().any(|finger| finger.id == event.pointer_id());
            fingers.all.retain(|finger| finger.id != event.pointer_id());
            was_pressed && fingers.all.is_empty() && !fingers.has_moved
        });
        match self.beside {
            // A long press that has opened a menu is not a tap.
            _ if is_click != Some(true) || event.default_prevented() => {}
            Some(tile) => tile.choose(self.point(event)),
            None if self.repeats_shifting_tap(event) || self.tap(event) => {}
            None => {
                let had_rule = self.diagram.page.read(panel::is_shown);
                self.diagram.choose(self.point(event), event.shift_key());
                if had_rule != self.diagram.page.read(panel::is_shown) {
                    let tap = Some((event.time_stamp(), self.point(event)));
                    self.fingers.update_value(|fingers| fingers.shifting_tap = tap);
                }
            }
        }
    }

    /// Returns whether this is the second half of a double tap, whose first half has moved the picture from under it.
    fn repeats_shifting_tap(self, event: &PointerEvent) -> bool {
        self.fingers.with_value(|fingers| fingers.shifting_tap).is_some_and(|(time, at)| {
            event.time_stamp() - time < DOUBLE_TAP.0 && at.distance(self.point(event)) < DOUBLE_TAP.1
        })
    }

    pub(super) fn cancelled(self, event: &PointerEvent) {
        if self.is_scrolled_by(event) {
            menu::hide_open();
        }
        self.diagram.hold(false);
        self.fingers.update_value(|fingers| fingers.all.retain(|finger| finger.id != event.pointer_id()));
    }

    /// Prevents the page from scrolling while a finger drags a message's arrowhead. The arrowhead's drag
    /// handle normally does this, but there is no handle during playback.
    pub(super) fn touch_moved(self, event: Event) {
        if self.fingers.with_value(|fingers| fingers.arrival.is_some()) {
            crate::shell::host_page::keep_drag(event);
        }
    }

    pub(super) fn left(self) {
        self.diagram.point_at(None);
    }

    /// Handles the mouse wheel, which zooms, or scrolls the lanes if they overflow. Scrolling sideways or
    /// with Shift pans. Ctrl or a touchpad pinch zooms even if the lanes overflow. In the lesson view, the
    /// event is left to the browser if the lanes fit. A picture that scrolls in its box only zooms, with Ctrl.
    pub(super) fn wheel(self, event: &WheelEvent) {
        let Some(frame) = self.diagram.picture(|picture| picture.frame) else { return };
        if self.diagram.is_scrolling() {
            // A menu would stay behind when its dot or message moves away.
            menu::hide_open();
            if !event.ctrl_key() {
                return;
            }
        }
        let scale = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { 24.0 };
        let (x, y) = (event.delta_x() * scale, event.delta_y() * scale);
        let has_more_lanes = frame.content_height > frame.height + 1.0;
        if self.diagram.is_guided && !has_more_lanes {
            return;
        }
        event.prevent_default();
        if event.ctrl_key() || (x == 0.0 && !event.shift_key() && !has_more_lanes) {
            // One notch of a mouse wheel is a delta of about 100.
            let factor = libm::pow(2.0, (y / 200.0).clamp(-2.0, 2.0));
            self.diagram.zoom_at(factor, self.diagram.on_axis(self.point(event)).x);
        } else if event.shift_key() && x == 0.0 {
            self.diagram.drag(-y, 0.0);
        } else {
            let by = self.diagram.on_axis(Point::new(-x, -y));
            self.diagram.drag(by.x, by.y);
        }
    }

    /// Opens the context menu of the lane or in-flight message under the pointer, if any.
    pub(super) fn menu(self, event: &MouseEvent) {
        if let Some(Hit::Node(node)) = self.diagram.hit(self.point(event)) {
            self.open(Target::Lane(node), event);
        } else {
            self.open_packet_menu(event);
        }
    }

    /// Opens the menu of the clicked item. This cannot be done on `pointerup`, because the click event that
    /// follows would dismiss the menu.
    pub(super) fn clicked(self, event: &MouseEvent) {
        if event.detail() == 0 || self.fingers.with_value(|fingers| fingers.has_moved) {
            return;
        }
        let place = (f64::from(event.client_x()), f64::from(event.client_y()));
        if let Some(node) = self.diagram.card_at(self.point(event)) {
            // A card's own button has opened its menu already.
            let target =
                event.target().and_then(|it| wasm_bindgen::JsCast::dyn_into::<web_sys::Element>(it).ok());
            if target.is_none_or(|it| it.tag_name() != "BUTTON") {
                self.diagram.open_node(node, place);
            }
        } else if let Some(node) = self.named_node(event) {
            self.diagram.open_node(node, place);
        } else if self.has_packet_menus() && !event.shift_key() {
            self.open_packet_menu(event);
        } else if let Some(name) = self.offered_at(event) {
            self.open(Target::Message(name), event);
        } else if self.beside.is_none() && !event.shift_key() {
            self.diagram.offer_dot(false);
        }
    }

    /// Returns the node whose name is under the pointer, if names open menus in this diagram.
    fn named_node(self, event: &MouseEvent) -> Option<NodeId> {
        self.diagram.name_at(self.point(event)).filter(|_| self.diagram.page.read(dots::are_shown))
    }

    /// Returns the message for which this tap should open a menu with the option to drop it. That requires
    /// the tap to have selected the message under the pointer.
    fn offered_at(self, event: &MouseEvent) -> Option<MessageRef> {
        let Some(Hit::Message(message, copy)) = self.diagram.hit(self.point(event)) else { return None };
        self.diagram.page.read(|model| {
            let is_free = model.is_network() && model.others().is_empty() && !tap_loses(model);
            // A tap that answered a question has not selected a message.
            let is_offered =
                is_free && !event.shift_key() && model.view.selection == Selection::Message(message);
            is_offered.then(|| model.trace().message_ref(message, copy))
        })
    }

    /// Returns whether tapping a message opens a menu instead of dropping the message. Menus are used when
    /// the learner chooses the delivery order.
    fn has_packet_menus(self) -> bool {
        self.diagram.page.read(|model| model.beat().is_some())
    }

    /// Handles a tap on a node's state panel (card) or on a message, which the tap may drop or restore.
    /// Returns whether the tap was consumed. With Shift, a message is only selected.
    fn tap(self, event: &MouseEvent) -> bool {
        let (diagram, page, at) = (self.diagram, self.diagram.page, self.point(event));
        if diagram.card_at(at).is_some() {
            return true;
        }
        let Some(Hit::Message(message, copy)) = diagram.hit(at).filter(|_| !event.shift_key()) else {
            return !event.shift_key() && gesture::tap_again(page, event);
        };
        if self.has_packet_menus() {
            return self.flight_at(event).is_some();
        }
        let name = page.read(|model| tap_loses(model).then(|| model.trace().message_ref(message, copy)));
        name.map(|name| gesture::tap(page, name, event)).is_some()
    }

    /// Returns the in-flight message under the pointer, if any.
    fn flight_at(self, event: &MouseEvent) -> Option<MessageRef> {
        let Some(Hit::Message(message, copy)) = self.diagram.hit(self.point(event)) else { return None };
        let flights = self.diagram.page.read(|model| model.engine().in_flight());
        let is_it = |flight: &&InFlight| flight.message == message && flight.name.copy == copy;
        flights.iter().find(is_it).map(|flight| flight.name)
    }

    /// Opens the menu of the in-flight message under the pointer, if any.
    fn open_packet_menu(self, event: &MouseEvent) {
        if let Some(name) = self.flight_at(event) {
            self.open(Target::Packet(name), event);
        }
    }

    fn open(self, target: Target, event: &MouseEvent) {
        event.prevent_default();
        self.diagram.menus.open(target, f64::from(event.client_x()), f64::from(event.client_y()));
    }

    /// Returns the position of a pointer event in the picture's coordinates, as if the fixed lane names of a
    /// scrolled picture were at its top.
    fn point(self, event: &MouseEvent) -> Point {
        self.diagram.unscrolled(self.point_in_picture(event))
    }

    fn point_in_picture(self, event: &MouseEvent) -> Point {
        let (x, y) = self.stage.with_value(|stage| dom::point_in(stage.raw(), event));
        Point::new(x, y)
    }
}

/// The pan and zoom that result from a pointer movement.
#[derive(Clone, Copy, Debug)]
struct PanZoom {
    x: f64,
    y: f64,
    factor: f64,
    at: Point,
}

impl Fingers {
    /// Moves pointer `id` to `at` and returns the resulting pan and zoom. One pointer pans. Two pan by their
    /// midpoint and zoom by their distance.
    fn move_to(&mut self, id: i32, at: Point) -> Option<PanZoom> {
        let index = self.all.iter().position(|finger| finger.id == id)?;
        self.has_moved |= at.distance(self.start) > CLICK_TOLERANCE;
        if !self.has_moved {
            return None;
        }
        let before = self.all[index].at;
        self.all[index].at = at;
        let (mut x, mut y, mut factor) = (at.x - before.x, at.y - before.y, 1.0);
        if let Some(other) = self.all.iter().find(|finger| finger.id != id) {
            let apart = |from: Point| (from.x - other.at.x).abs().max(24.0);
            (x, y, factor) = (x / 2.0, y / 2.0, apart(before) / apart(at));
        }
        Some(PanZoom { x, y, factor, at })
    }
}

impl Diagram {
    /// Converts a screen position or offset to coordinates in which x runs along the time axis.
    fn on_axis(self, at: Point) -> Point {
        self.picture(|picture| picture.frame.turned(at)).unwrap_or(at)
    }

    fn card_at(self, at: Point) -> Option<NodeId> {
        let is_at = |card: &&PlacedCard| {
            let (width, height) = card.extent();
            (0.0..=width).contains(&(at.x - card.at.x)) && (0.0..=height).contains(&(at.y - card.at.y))
        };
        self.kept.with_value(|kept| Some(kept.stage.as_ref()?.cards.iter().find(is_at)?.view.node))
    }

    /// Returns the message whose arrowhead is near `at`, if it can be delayed, with its undelayed arrival
    /// time.
    fn arrival_at(self, at: Point) -> Option<(MessageRef, f64)> {
        let arrow = self.picture(|picture| {
            let at = picture.frame.turned(at);
            let near = picture
                .arrows
                .iter()
                .filter(|it| it.received.is_some() && it.to.distance(at) <= ARRIVAL_GRAB_RADIUS);
            let away = |arrow: &Arrow| {
                // If several arrows end at one event, prefer the one that comes from the pointer's side.
                let head = arrow.to.toward(arrow.from, 1.0 / arrow.to.distance(arrow.from).max(1.0));
                // An arrowhead stops short of its dot, so it can overlap the dot of an earlier arrival.
                let dot = picture.dots.iter().find(|dot| Some(dot.event) == arrow.received);
                dot.map_or(f64::MAX, |dot| dot.at.distance(at)).min(head.distance(at))
            };
            let arrow = near.min_by(|a, b| away(a).total_cmp(&away(b)))?;
            (picture.frame.axis == Axis::TrueTime).then_some((arrow.message, arrow.copy, arrow.received?))
        });
        let (message, copy, received) = arrow.flatten()?;
        self.page.read(|model| {
            let name = model.trace().message_ref(message, copy);
            let due = model.trace().at(received).0.saturating_sub(model.delay_of(name).0);
            (model.is_network() && model.others().is_empty()).then_some((name, due as f64))
        })
    }

    fn drag_arrival(self, name: MessageRef, due: f64, at: Point) {
        // The visible range ends at the current time, so let the drag continue over the cards, up to the end
        // of the step's range.
        let end = self.page.read(|model| model.guide().frame.filter(|_| self.is_guided));
        let to = self.picture(|picture| {
            let frame = &picture.frame;
            let max = end.map_or(f64::MAX, |(_, to)| frame.window.to.max(to.0 as f64));
            frame.value(frame.turned(at).x.min(frame.width)).min(max)
        });
        let nanos = to.map_or(0.0, |to| (to - due).max(0.0)) as u64;
        // Keep three significant digits, so that later clock readings stay short.
        let unit = 10_u64.pow(nanos.max(1).ilog10().saturating_sub(2));
        let delay = Duration(nanos / unit * unit);
        self.page.send_soon(Msg::Network(NetworkMsg::Delay(name, delay)));
    }

    /// Returns the node whose lane name is at the position `at`.
    pub(super) fn name_at(self, at: Point) -> Option<NodeId> {
        match self.hit(at) {
            Some(Hit::Node(node)) => Some(node),
            _ => None,
        }
    }

    /// Moves the lane of `node`, which is being dragged, to the position of the lane nearest to `at`.
    fn drag_lane(self, node: NodeId, at: Point) {
        let onto = self.picture(|picture| {
            let at = picture.frame.turned(at);
            let away = |y: f64| (y - at.y).abs();
            let nearest = picture.lanes.iter().min_by(|a, b| away(a.y).total_cmp(&away(b.y)));
            nearest.map(|lane| lane.node)
        });
        if let Some(onto) = onto.flatten().filter(|onto| *onto != node) {
            self.page.send(Msg::Look(ViewMsg::DragLane(node, onto)));
        }
    }

    fn hit(self, at: Point) -> Option<Hit> {
        let on_stage = self.kept.with_value(|kept| kept.stage.as_ref().map(|stage| stage.hit_on_lanes(at)));
        on_stage.or_else(|| self.picture(|picture| picture.hit(at))).flatten()
    }

    /// Selects the item at the point `at`. If `is_second` is set, an event is compared with the selected
    /// event instead. Clicking a block that stands for many crowded events normally zooms into it.
    fn choose(self, at: Point, is_second: bool) {
        match self.hit(at) {
            Some(Hit::Event(event)) if is_second => self.page.send(Msg::Look(ViewMsg::Second(Some(event)))),
            Some(Hit::Event(event)) => {
                self.tab_stop.set(Some(event));
                self.select(event);
            }
            Some(Hit::Message(message, _)) => {
                // If a step asks for a send event, its message also counts as the answer.
                let sent = self.page.read(|model| {
                    model.trace().sent(message).filter(|sent| model.picks().contains(&Some(*sent)))
                });
                self.page.send(match sent.filter(|_| self.is_guided) {
                    Some(sent) => Msg::Guide(LessonMsg::Pick(sent)),
                    None => Msg::Select(Selection::Message(message)),
                });
            }
            Some(Hit::Node(node)) => self.page.send(Msg::Select(Selection::Node(node))),
            // Zooming cannot separate simultaneous events. Select the first; the rest are reachable by
            // keyboard.
            Some(Hit::Block(from, to))
                if self.is_guided || self.axis_position(from) == self.axis_position(to) =>
            {
                self.tab_stop.set(Some(from));
                self.select(from);
            }
            Some(Hit::Block(from, to)) => self.show(from, to),
            None if self.page.read(dots::are_shown) => self.page.send(Msg::Select(Selection::Nothing)),
            Some(Hit::Link(_)) | None => {}
        }
    }

    /// Updates the hover state for a pointer at `at`, or clears it if `at` is `None`.
    fn point_at(self, at: Option<Point>) {
        let hit = at.and_then(|at| self.hit(at));
        let loses = matches!(hit, Some(Hit::Message(..))) && self.page.read(tap_loses);
        let cursor = if loses { "var(--scissors)" } else { "crosshair" };
        self.stage.with_value(|stage| dom::set_style(stage.raw(), "--cursor", cursor));
        let message = match hit {
            Some(Hit::Message(message, _)) => Some(message),
            Some(Hit::Event(event)) => self.page.read(|model| model.trace().message(event)),
            Some(Hit::Block(..) | Hit::Node(_) | Hit::Link(_)) | None => None,
        };
        if self.page.pointed.get_untracked() != message {
            self.page.pointed.set(message);
        }
        let event = match hit {
            Some(Hit::Event(event)) => Some(event),
            Some(Hit::Message(..) | Hit::Block(..) | Hit::Node(_) | Hit::Link(_)) | None => None,
        };
        self.hover_over(event);
    }
}
