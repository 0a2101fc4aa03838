//! Displays the entries that `app` offers for a node, and for a protocol's dots and messages.

use lightcone_app::lab::node_menu::{self, Choice, Entry};
use lightcone_app::lab::protocol::edits::{self, Edit, Offer, When};
use lightcone_app::lab::protocol::receive;
use lightcone_app::lab::rules::panel;
use lightcone_app::lab::{actions, partition};
use lightcone_app::{Dialog, Msg, Selection, Sight, ViewAs};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::MessageRef;

use super::items::select;
use super::{Menus, Prompt, Target};
use crate::kit::menu::Item;
use crate::kit::prelude::*;
use crate::kit::words::say;

impl Menus {
    pub(crate) fn edit(self, edit: &Edit) {
        self.page.act(|model| node_menu::apply(model, edit));
    }

    /// Opens the menu of `target` in place of the one that has just closed.
    fn open_next(self, target: Target) {
        let (x, y) = self.last_position();
        self.open(target, x, y);
    }
}

fn item(menus: Menus, Offer { label, edit }: Offer) -> Item {
    Item::when(edit.is_some(), label, move || edit.iter().for_each(|edit| menus.edit(edit)))
}

fn entry_item(menus: Menus, node: NodeId, when: When, Entry { label, choice }: Entry) -> Item {
    Item::new(label, move || match &choice {
        Choice::Edit(edit) => menus.edit(edit),
        Choice::Receive(message) => menus.page.act(|model| receive::receive(model, *message)),
        Choice::Messages => menus.open_next(Target::Messages(node)),
        Choice::EditDisk => menus.page.open(Dialog::Disks(node)),
        Choice::Partition => menus.open_next(Target::Partition(node, when)),
        Choice::SetClock => menus.ask(Prompt::Clock(node, when)),
    })
}

/// Appends `group` to `items`, after a line if neither is empty.
fn add_group(items: &mut Vec<Item>, group: Vec<Item>) {
    if !items.is_empty() && !group.is_empty() {
        items.push(Item::Line);
    }
    items.extend(group);
}

/// Returns the items that `node` offers at `when`.
fn offered(menus: Menus, node: NodeId, when: When) -> Vec<Item> {
    let mut items = Vec::new();
    for group in menus.page.read(|model| node_menu::entries(model, node, when)) {
        add_group(&mut items, group.into_iter().map(|entry| entry_item(menus, node, when, entry)).collect());
    }
    items
}

pub(super) fn of_node(menus: Menus, node: NodeId) -> Vec<Item> {
    let page = menus.page;
    let mut items = offered(menus, node, When::Now);
    if items.is_empty() {
        items.push(Item::when(false, say!("menu.no-action"), || {}));
    }
    let mut tools = Vec::new();
    if page.has_tools.get() {
        let name = page.read(|model| model.shown_name(node).to_owned());
        let view = move || page.send(Msg::ViewAs(ViewAs::Node(node, Sight::Saw)));
        tools.push(Item::new(say!("menu.step-this-node"), move || page.send(Msg::StepNode(node))));
        tools.push(Item::new(say!("menu.view-as", name), view));
    }
    tools.extend(select(menus, Selection::Node(node)));
    add_group(&mut items, tools);
    items
}

pub(super) fn of_dot(menus: Menus, node: NodeId, event: EventId) -> Vec<Item> {
    let mut items = offered(menus, node, When::Event(event));
    // This menu is a row.
    items.retain(|item| !matches!(item, Item::Line));
    if menus.page.read(|model| panel::is_offered(model) && !panel::is_shown(model)) {
        items.push(Item::new(say!("rule.show"), move || menus.page.change(panel::open)));
    }
    items.extend(select(menus, Selection::Event(event)));
    items
}

/// Returns the messages that `node` can receive.
pub(super) fn of_messages(menus: Menus, node: NodeId) -> Vec<Item> {
    let entries = menus.page.read(|model| node_menu::messages(model, node));
    entries.into_iter().map(|entry| entry_item(menus, node, When::Now, entry)).collect()
}

pub(super) fn of_message(menus: Menus, name: MessageRef) -> Vec<Item> {
    let (offers, message) = menus
        .page
        .read(|model| (edits::of_message(model, name), lightcone_app::message_named(model.trace(), name)));
    let details = message.and_then(|message| select(menus, Selection::Message(message)));
    offers.into_iter().map(|offer| item(menus, offer)).chain(details).collect()
}

/// Returns the ways to cut off `node`: with a group, or from one neighbour.
pub(super) fn of_partition(menus: Menus, node: NodeId, when: When) -> Vec<Item> {
    let offers = menus.page.read(|model| partition::around(model, node, when));
    let mut items = Vec::from_iter(offers.into_iter().map(|offer| item(menus, offer)));
    items.extend([Item::Line, Item::new(say!("partition.other"), move || menus.choose_group([node], when))]);
    if when == When::Now {
        items.push(Item::new(say!("partition.link"), move || menus.open_next(Target::LinksOf(node))));
    }
    items
}

/// Returns the repairs that the run needs, followed by an item for each node that opens its menu.
pub(super) fn of_nodes(menus: Menus) -> Vec<Item> {
    menus.page.read(|model| {
        let repair = |(label, act)| item(menus, Offer { label, edit: Some(Edit::Act(When::Now, act)) });
        let node =
            |node| Item::new(actions::menu_name(model, node), move || menus.open_next(Target::Node(node)));
        let mut items = Vec::from_iter(actions::named_repairs(model).into_iter().map(repair));
        add_group(&mut items, node_menu::nodes(model).into_iter().map(node).collect());
        if items.is_empty() {
            items.push(Item::when(false, say!("menu.no-action"), || {}));
        }
        items
    })
}
