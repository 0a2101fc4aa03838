//! The controls for a cut through the run: a popover that creates, moves and evaluates it, and its draggable
//! handles.
//!
//! Each handle also has a number field, so no pointer is required. Must not depend on what makes a cut
//! consistent.

use lightcone_app::screen::{self, CutLane};
use lightcone_app::{Model, Msg, Selection, ViewMsg};
use lightcone_diagram::shape::Point;
use lightcone_engine::base::{EventId, NodeId};
use web_sys::HtmlInputElement;

use super::Diagram;
use super::lanes::{checkbox, open};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;

/// The element ids of the cut popover and of the button that opens it.
const IDS: (&str, &str) = ("cut", "cut-opener");

/// Builds the button that opens the cut popover.
pub(super) fn opener() -> El {
    button("chip", || open(IDS))
        .attrs(&[("id", IDS.1), ("aria-haspopup", "dialog")])
        .text(say!("cutting.cut-dialog"))
}

/// Builds the popover for editing the cut.
pub(super) fn popover(diagram: Diagram) -> El {
    let page = diagram.page;
    let cut = page.slow_part(screen::cut);
    let selected = page.part(selected_event);
    let send = move |change: ViewMsg| page.send(Msg::Look(change));
    let flip = move || {
        let has_cut = page.read(|model| model.view.cut.is_some());
        send(if has_cut { ViewMsg::NoCut } else { ViewMsg::CutNow });
    };
    let at_event = move || {
        if let Some(event) = selected.get_untracked() {
            send(ViewMsg::CutAt(event));
        }
    };
    let buttons = el("div")
        .class("row")
        .child(
            button("", at_event)
                .attr("title", say!("cutting.the-first-consistent-cut"))
                .has_by("disabled", move || selected.get().is_none())
                .text(say!("cutting.at-the-selected-event")),
        )
        .child(
            button("", move || send(ViewMsg::ExtendCut))
                .has_by("disabled", move || cut.with(Option::is_none))
                .text(say!("cutting.first-consistent-cut-after")),
        );
    let says = el("p").class("muted").text_by(move || {
        cut.with(|cut| cut.as_ref().map_or_else(|| say!("cutting.no-cut").to_owned(), |cut| cut.says.clone()))
    });
    let shown = move || {
        let lanes = diagram.lanes();
        cut.with(|cut| {
            let all = cut.iter().flat_map(|cut| &cut.lanes);
            all.filter(|lane| lanes.contains(&lane.node)).cloned().collect::<Vec<CutLane>>()
        })
    };
    let field = move |lane: RwSignal<CutLane>| {
        let node = lane.with_untracked(|lane| lane.node);
        let input = el("input")
            .attrs(&[("type", "number"), ("min", "0")])
            .attr_by("max", move || Some(lane.with(|lane| lane.events.to_string())))
            .prop_by("value", move || lane.with(|lane| lane.inside.to_string()))
            .on("change", move |event: web_sys::Event| {
                let input = event
                    .target()
                    .and_then(|target| wasm_bindgen::JsCast::dyn_into::<HtmlInputElement>(target).ok());
                if let Some(count) = input.and_then(|input| input.value().trim().parse().ok()) {
                    send(ViewMsg::SetCut(node, count));
                }
            });
        let name =
            el("span").text_by(move || lane.with(|lane| say!("cutting.events-inside", name = lane.name)));
        el("label")
            .attr_by("title", move || Some(lane.with(|lane| lane.says.clone())))
            .child(name)
            .child(input)
    };
    let lanes = el("div").class("lanes-choice wide").each(shown, |lane| lane.node, field);
    let names = move || cut.with(|cut| cut.as_ref().map(|cut| cut.under_way.clone()).unwrap_or_default());
    let under_way = el("ul").class("muted").has_by("hidden", move || names().is_empty()).shows(move || {
        names().iter().map(|name| el("li").text(&say!("cutting.is-under-way", name))).collect()
    });
    el("div")
        .class("popover")
        .attrs(&[("popover", "auto"), ("id", IDS.0), ("role", "dialog"), ("aria-label", say!("cutting.cut"))])
        .child(checkbox(
            say!("cutting.show-a-cut"),
            say!("cutting.how-far-each-lane"),
            move || cut.with(Option::is_some),
            flip,
        ))
        .child(buttons)
        .child(says)
        .child(lanes)
        .child(under_way)
}

fn selected_event(model: &Model) -> Option<EventId> {
    match model.view.selection {
        Selection::Event(event) if event.index() < model.trace().len() => Some(event),
        Selection::Event(_) | Selection::Message(_) | Selection::Node(_) | Selection::Nothing => None,
    }
}

impl Diagram {
    /// Returns the node whose cut handle is at the screen position `at`.
    pub(super) fn handle_at(self, at: Point) -> Option<NodeId> {
        self.picture(|picture| picture.handle_at(at)).flatten()
    }

    /// Moves the cut on the lane of `node` to the screen position `at`.
    pub(super) fn drag_cut(self, node: NodeId, at: Point) {
        let value = self.picture(|picture| picture.frame.value(picture.frame.turned(at).x));
        let Some(value) = value else { return };
        let change = self.page.read(|model| {
            let inside =
                self.kept.with_value(|kept| kept.cache.index().count_up_to(model.trace(), node, value));
            let before = model.view.cut.as_ref().map(|cut| cut.count(node));
            (before != Some(inside)).then_some(ViewMsg::SetCut(node, inside))
        });
        if let Some(change) = change {
            self.page.send(Msg::Look(change));
        }
    }

    /// Adjusts where the cut through the run crosses the focused event's lane. `Some(n)` moves the cut by `n`
    /// events, and `None` places it at the focused event.
    pub(super) fn cut_by_key(self, by: Option<i32>) {
        let Some(event) = self.tab_stop.get_untracked() else { return };
        let node = self.page.read(|model| model.trace().node(event));
        self.page.send(Msg::Look(by.map_or(ViewMsg::CutAt(event), |by| ViewMsg::MoveCut(node, by))));
    }
}
