//! The bar that replaces the world view's toolbar while the user selects the nodes on one side of a
//! partition.
//!
//! Must not depend on how nodes are selected.

use lightcone_app::lab::partition;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;
use web_sys::HtmlSelectElement;

use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::pictures::menus::Menus;

/// Returns the labels of the traffic directions that a partition can block, in the order of the drop-down
/// list.
fn cuts() -> [&'static str; 3] {
    [say!("partition.both"), say!("partition.out"), say!("partition.in")]
}

/// Builds the partition bar, which is hidden unless a group is being selected.
pub(super) fn bar(page: Page, menus: Menus) -> El {
    let chosen = move || menus.group.get().map(|group| group.into_iter().collect::<Vec<NodeId>>());
    let says = move || {
        let chosen = chosen().unwrap_or_default();
        if chosen.is_empty() {
            return format!(" {}", say!("partition.none"));
        }
        let names = page
            .read(|model| chosen.iter().map(|node| model.shown_name(*node)).collect::<Vec<_>>().join(", "));
        format!(" {}", say!("partition.chosen", count = chosen.len(), names))
    };
    let can_cut = move || {
        let count = chosen().map_or(0, |chosen| chosen.len());
        count > 0 && count < page.read(|model| model.trace().nodes())
    };
    let cut = el("select").children(cuts().map(|name| el("option").text(name)));
    let way = cut.clone();
    let part = move || {
        let way = way.cast::<HtmlSelectElement>().map_or(0, |way| way.selected_index());
        if let Some(group) = untrack(chosen) {
            let begins = menus.group_begins.get_value();
            page.act(|model| partition::begin_at(model, begins, act(group, way, model.trace().nodes())));
        }
        leave(menus);
    };
    let words = el("p")
        .attr("role", "status")
        .child(el("b").text(say!("partition.partition-choose-the-nodes")))
        .child(el("span").text_by(says));
    el("div")
        .class("mode-bar")
        .attrs(&[("role", "group"), ("aria-label", say!("partition.partition"))])
        .has_by("hidden", move || menus.group.with(Option::is_none))
        .child(words)
        .child(el("label").class("field").child(el("span").text(say!("partition.block"))).child(cut))
        .child(button("primary", part).has_by("disabled", move || !can_cut()).text(say!("partition.cut")))
        .child(button("", move || leave(menus)).text(say!("partition.cancel")))
}

/// Returns the action that partitions `group` from the other nodes. `way` selects the traffic to block: 0 for
/// both directions, 1 for outgoing and 2 for incoming. Incoming traffic is blocked by blocking the other
/// nodes' outgoing traffic.
fn act(group: Vec<NodeId>, way: i32, nodes: usize) -> Act {
    match way {
        0 => Act::Partition { group, one_way: false },
        1 => Act::Partition { group, one_way: true },
        _ => {
            let others = NodeId::first(nodes).filter(|node| !group.contains(node)).collect();
            Act::Partition { group: others, one_way: true }
        }
    }
}

/// Closes the partition bar and returns the focus to the button that led to it.
fn leave(menus: Menus) {
    menus.leave_group();
    dom::when_settled(|| {
        if let Some(opener) =
            ["partition", "node-actions"].into_iter().filter_map(dom::by_id).find(|it| it.client_width() > 0)
        {
            dom::focus(&opener);
        }
    });
}
