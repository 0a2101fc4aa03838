//! The controls for the layout of the lanes and the axis, with undo and redo.
//!
//! Must not depend on how a layout is drawn.

use lightcone_app::{Model, Msg, Selection, ViewMsg};
use lightcone_diagram::Look;
use lightcone_engine::base::NodeId;

use super::lanes::checkbox;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Builds the layout options for the lanes popover.
pub(super) fn choices(page: Page) -> El {
    let look = page.part(|model| model.view.look.clone());
    let flag = move |name: &str, hint: &str, is_on: fn(&Look) -> bool, change: fn(bool) -> ViewMsg| {
        let flip = move || page.send(Msg::Look(change(!untrack(|| look.with(is_on)))));
        checkbox(name, hint, move || look.with(is_on), flip)
    };
    let boxes = el("div").class("lanes-choice wide").children([
        flag(
            say!("arrange.fold-idle-stretches"),
            say!("arrange.where-nothing-happens"),
            |look| look.folds_idle,
            ViewMsg::FoldIdle,
        ),
        flag(
            say!("arrange.time-runs-down"),
            say!("arrange.lanes-beside-each-other"),
            |look| look.is_vertical,
            ViewMsg::Vertical,
        ),
        flag(
            say!("arrange.local-events-as-blocks"),
            say!("arrange.runs-that-concern-no"),
            |look| look.collapses_local,
            ViewMsg::CollapseLocal,
        ),
        flag(
            say!("arrange.group-by-name"),
            say!("arrange.names-that-differ-in"),
            |look| !look.groups.is_empty(),
            ViewMsg::Group,
        ),
        talks(page),
    ]);
    let row = el("div")
        .class("row")
        .children([mover(page, say!("arrange.lane-up"), -1), mover(page, say!("arrange.lane-down"), 1)]);
    let ways = page.part(Model::can_undo);
    let way = |name: &str, change: ViewMsg, has: fn(&(bool, bool)) -> bool| {
        button("", move || page.send(Msg::Look(change)))
            .has_by("disabled", move || !ways.with(has))
            .text(name)
    };
    let row = row.child(way(say!("arrange.undo-view"), ViewMsg::Undo, |ways| ways.0)).child(way(
        say!("arrange.redo-view"),
        ViewMsg::Redo,
        |ways| ways.1,
    ));
    el("div").child(boxes).child(row)
}

/// Builds the checkbox that shows only the nodes that communicate with the selected node.
fn talks(page: Page) -> El {
    let node = page.part(|model| (model.view.look.talks_with, selected(model)));
    let flip = move || {
        let (shown, selected) = node.get_untracked();
        page.send(Msg::Look(ViewMsg::TalksWith(if shown.is_some() { None } else { selected })));
    };
    checkbox(
        say!("arrange.only-who-talks-with"),
        say!("arrange.select-a-node-or"),
        move || node.with(|(shown, _)| shown.is_some()),
        flip,
    )
}

fn mover(page: Page, name: &str, by: i32) -> El {
    let node = page.part(selected);
    let then = move || {
        if let Some(node) = node.get_untracked() {
            page.send(Msg::Look(ViewMsg::MoveLane(node, by)));
        }
    };
    button("", then)
        .attr("title", say!("arrange.move-the-lane-of"))
        .has_by("disabled", move || node.get().is_none())
        .text(name)
}

/// Returns the selected node, or the node of the selected event.
pub(super) fn selected(model: &Model) -> Option<NodeId> {
    match model.view.selection {
        Selection::Node(node) => Some(node),
        Selection::Event(event) if event.index() < model.trace().len() => Some(model.trace().node(event)),
        Selection::Event(_) | Selection::Message(_) | Selection::Nothing => None,
    }
}
