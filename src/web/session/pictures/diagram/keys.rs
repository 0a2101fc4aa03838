//! Keyboard navigation in the diagram: along a lane, across lanes, and along a message.
//!
//! The focused event is represented by a button over the picture. Must not depend on how the picture is
//! drawn.

use lightcone_app::lab::dots;
use lightcone_app::screen::{Eyes, is_visible};
use lightcone_app::{Model, Msg, Selection, ViewMsg};
use lightcone_diagram::Index;
use lightcone_diagram::shape::Point;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use web_sys::KeyboardEvent;

use super::Diagram;
use crate::kit::dom;
use crate::kit::keys::{self, Command, Place};
use crate::kit::prelude::*;
use crate::session::pictures::menus::Target;

impl Diagram {
    /// Selects `event`, and moves the debugger to it if the debugger is open.
    pub(super) fn select(self, event: EventId) {
        if self.page.read(dots::are_shown) {
            return self.page.change(|model| dots::tap(model, event));
        }
        self.page.send(Msg::Select(Selection::Event(event)));
        if self.page.read(lightcone_app::debugger::is_open) {
            self.page.change(lightcone_app::debugger::follow_selection);
        }
    }

    /// Selects `event` and opens its menu, if it has one.
    fn activate(self, event: EventId) {
        self.select(event);
        self.offer_dot(true);
    }

    /// Handles a key press while the diagram has the focus.
    pub(super) fn on_key(self, event: &KeyboardEvent) {
        let singles = self.page.has_single_keys.get_untracked();
        if event.key() == "Escape" && self.has_tip() {
            self.hide_tip();
            event.prevent_default();
            return;
        }
        let Some(command) = keys::command(Place::Diagram, event, singles) else { return };
        match turned(command, self.is_vertical()) {
            Command::Search => super::search::open_search(),
            Command::CutHere => self.cut_by_key(None),
            Command::CutBack => self.cut_by_key(Some(-1)),
            Command::CutOn => self.cut_by_key(Some(1)),
            Command::CutWhole => self.page.send(Msg::Look(ViewMsg::ExtendCut)),
            Command::UndoView => self.page.send(Msg::Look(ViewMsg::Undo)),
            Command::RedoView => self.page.send(Msg::Look(ViewMsg::Redo)),
            Command::EventBefore => self.walk(|diagram, model, at| diagram.along(model, at, -1)),
            Command::EventAfter => self.walk(|diagram, model, at| diagram.along(model, at, 1)),
            Command::LaneAbove => self.walk(|diagram, model, at| diagram.across(model, at, -1)),
            Command::LaneBelow => self.walk(|diagram, model, at| diagram.across(model, at, 1)),
            Command::FollowMessage => self.follow_message(),
            Command::Select => match self.tab_stop.get_untracked() {
                Some(event) => self.activate(event),
                None => self.walk(|_, _, at| Some(at)),
            },
            Command::Second => {
                let event = self.tab_stop.get_untracked();
                self.page.send(Msg::Look(ViewMsg::Second(event)));
            }
            Command::LaneUp => self.move_lane(-1),
            Command::LaneDown => self.move_lane(1),
            Command::LaneMenu => self.lane_menu(),
            Command::ZoomIn => self.zoom(0.5),
            Command::ZoomOut => self.zoom(2.0),
            Command::Fit => self.fit(),
            Command::PanBack => self.pan(false),
            Command::PanOn => self.pan(true),
            // Other commands are handled elsewhere.
            _ => return,
        }
        event.prevent_default();
    }

    /// Moves the focus to the event that `next` returns. The first key press focuses the selected event, or
    /// else the last event.
    fn walk(self, next: impl FnOnce(Self, &Model, EventId) -> Option<EventId>) {
        let to = self.page.read(|model| match self.tab_stop.get_untracked() {
            Some(at) if is_visible(model, at) => next(self, model, at),
            _ => self.start(model),
        });
        if let Some(to) = to {
            self.focus(to);
        }
    }

    /// Returns the event to focus initially: the selected one if it is shown, or else the last one shown.
    fn start(self, model: &Model) -> Option<EventId> {
        let lanes = self.lanes();
        let (eyes, is_drawn) = (Eyes::of(model), dots::drawn_events(model));
        let is_shown = |event: &EventId| {
            eyes.see(model, *event) && is_drawn(*event) && lanes.contains(&model.trace().node(*event))
        };
        let selected = match model.view.selection {
            Selection::Event(event) => Some(event).filter(is_shown),
            Selection::Nothing | Selection::Message(_) | Selection::Node(_) => None,
        };
        selected.or_else(|| model.trace().events().rev().find(is_shown))
    }

    /// Focuses `event` and scrolls it into view.
    pub(super) fn focus(self, event: EventId) {
        self.tab_stop.set(Some(event));
        self.is_focused.set(true);
        self.reveal(event);
        // Wait until the button exists and has got its label from the repainted picture.
        dom::when_settled(|| {
            if let Some(stop) = dom::by_id("event-stop") {
                dom::focus(&stop);
            }
        });
    }

    /// Returns the nodes whose lanes are drawn, including lanes that are scrolled out of view.
    pub(super) fn lanes(self) -> Vec<NodeId> {
        self.page.read(|model| {
            let (lanes, look) = (model.view.drawn_lanes(), model.view.drawn_look());
            self.kept.with_value(|kept| look.lanes(model.trace(), kept.cache.index(), &lanes))
        })
    }

    fn along(self, model: &Model, at: EventId, by: isize) -> Option<EventId> {
        let is_drawn = dots::drawn_events(model);
        let to = self.kept.with_value(|kept| {
            let next = |at: &EventId| along(model.trace(), kept.cache.index(), *at, by);
            std::iter::successors(next(&at), next).find(|event| is_drawn(*event))
        });
        to.filter(|event| is_visible(model, *event))
    }

    fn across(self, model: &Model, at: EventId, by: isize) -> Option<EventId> {
        let (lanes, eyes, is_drawn) = (self.lanes(), Eyes::of(model), dots::drawn_events(model));
        let sees = |event| eyes.see(model, event) && is_drawn(event);
        self.kept.with_value(|kept| across((model.trace(), kept.cache.index()), &lanes, &sees, at, by))
    }

    /// Returns the node of the focused event, or else of the selection.
    fn lane_in_focus(self) -> Option<NodeId> {
        self.page.read(|model| {
            let stop = self.tab_stop.get_untracked().filter(|event| event.index() < model.trace().len());
            stop.map(|event| model.trace().node(event)).or_else(|| super::arrange::selected(model))
        })
    }

    fn move_lane(self, by: i32) {
        if let Some(node) = self.lane_in_focus() {
            self.page.send(Msg::Look(ViewMsg::MoveLane(node, by)));
        }
    }

    /// Opens the focused lane's menu next to the lane's name.
    fn lane_menu(self) {
        let Some(node) = self.lane_in_focus() else { return };
        let place = self.picture(|picture| {
            let lane = picture.lanes.iter().find(|lane| lane.node == node)?;
            Some(picture.frame.turned(Point::new(12.0, lane.y + 12.0)))
        });
        let stage = self.stage.with_value(|stage| stage.raw().get_bounding_client_rect());
        let at = place.flatten().unwrap_or(Point::new(12.0, 12.0));
        self.menus.open(Target::Lane(node), stage.left() + at.x, stage.top() + at.y);
    }

    /// Moves the focus to the other end of the focused event's message. If there is none yet, selects the
    /// message so that the inspector explains why.
    fn follow_message(self) {
        let Some(at) = self.tab_stop.get_untracked() else { return self.walk(|_, _, at| Some(at)) };
        let (message, other) = self.page.read(|model| {
            let trace = model.trace();
            let message = trace.message(at);
            let other = match trace.kind(at) {
                EventKind::Send => message.and_then(|message| trace.first_arrival(message)),
                _ => trace.cause_elsewhere(at),
            };
            (message, other.filter(|other| is_visible(model, *other)))
        });
        match (other, message) {
            (Some(other), _) => self.focus(other),
            (None, Some(message)) => self.page.send(Msg::Select(Selection::Message(message))),
            (None, None) => {}
        }
    }
}

/// Returns the event `by` positions after `at` on the same lane. A negative `by` goes backwards.
pub(super) fn along(trace: &Trace, index: &Index, at: EventId, by: isize) -> Option<EventId> {
    let lane = index.lane(trace, trace.node(at));
    let place = lane.binary_search(&at.0).ok()?.checked_add_signed(by)?;
    lane.get(place).map(|event| EventId(*event))
}

/// Returns the visible event that is closest to `at` on a neighbouring lane. `by` gives the direction, and
/// lanes without visible events are skipped.
pub(super) fn across(
    (trace, index): (&Trace, &Index),
    lanes: &[NodeId],
    sees: &dyn Fn(EventId) -> bool,
    at: EventId,
    by: isize,
) -> Option<EventId> {
    let mut place = lanes.iter().position(|lane| *lane == trace.node(at))?;
    let here = index.place(trace, at);
    loop {
        place = place.checked_add_signed(by)?;
        let lane = index.lane(trace, *lanes.get(place)?);
        let visible = lane.iter().map(|event| EventId(*event)).filter(|event| sees(*event));
        let distance = |event: &EventId| (index.place(trace, *event) - here).abs();
        let nearest = visible.min_by(|a, b| distance(a).total_cmp(&distance(b)));
        if nearest.is_some() {
            return nearest;
        }
    }
}

/// Remaps a keyboard command for a vertical time axis, so that each arrow key still moves in the direction it
/// points.
pub(super) fn turned(command: Command, is_vertical: bool) -> Command {
    match command {
        Command::EventBefore if is_vertical => Command::LaneAbove,
        Command::EventAfter if is_vertical => Command::LaneBelow,
        Command::PanBack if is_vertical => Command::LaneUp,
        Command::PanOn if is_vertical => Command::LaneDown,
        Command::LaneUp if is_vertical => Command::PanBack,
        Command::LaneDown if is_vertical => Command::PanOn,
        Command::LaneAbove if is_vertical => Command::EventBefore,
        Command::LaneBelow if is_vertical => Command::EventAfter,
        command => command,
    }
}
