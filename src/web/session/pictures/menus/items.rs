//! The items of each context menu, and whether they are currently enabled.
//!
//! The engine decides which acts are possible, so the menus contain no rules. Must not depend on how a menu
//! is displayed.

use lightcone_app::lab::moment::Moment;
use lightcone_app::lab::protocol::edits::When;
use lightcone_app::lab::{actions, written};
use lightcone_app::subject::Subject;
use lightcone_app::{
    Model, Msg, NetworkMsg, Selection, ViewAs, ViewMsg, message_named, protocol_task, screen,
};
use lightcone_course::protocols::task::FaultKind;
use lightcone_engine::base::{Duration, NodeId, Sort};
use lightcone_engine::sim::{Act, MessageRef, MessageState, NodeStatus, SpanKind};

use super::{Menus, Prompt, Target, edits};
use crate::kit::menu::Item;
use crate::kit::prelude::*;
use crate::kit::words::say;

/// The accessible name and the heading of a context menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct MenuHeading {
    /// The menu's name for screen readers.
    pub(super) name: String,
    /// The name of the menu's target.
    pub(super) title: String,
    /// A one-line description of the menu's target.
    pub(super) what: String,
}

/// Returns the accessible name and heading of the menu for `target`.
pub(super) fn heading(menus: Menus, target: Target) -> MenuHeading {
    menus.page.read(|model| match target {
        Target::Packet(name) => {
            let flight = screen::in_flight(model).into_iter().find(|flight| flight.name == name);
            let (title, what) = flight.map_or_else(
                || (name.to_string(), say!("menu.no-longer-in-flight").to_owned()),
                |flight| (flight.title, flight.what),
            );
            let what = screen::refusal(model, &Act::Drop(name)).unwrap_or(what);
            MenuHeading { name: say!("menu.packet").to_owned(), title, what }
        }
        Target::Message(name) => {
            let message = message_named(model.trace(), name);
            let whole = message.and_then(|it| written::label(model, model.trace().sent(it)?));
            let title = whole.or_else(|| Some(lightcone_diagram::words::carried(model.engine(), message?)));
            let what = format!("{} → {}", model.shown_name(name.from), model.shown_name(name.to));
            let what = model.engine().check_processes(&Act::Drop(name)).err().unwrap_or(what);
            let name = say!("menu.message").to_owned();
            MenuHeading {
                title: title.filter(|it| !it.is_empty()).unwrap_or_else(|| name.clone()),
                name,
                what,
            }
        }
        Target::Event(node, event) => {
            let title = Moment::Selected(event).menu_names(model)(node);
            // A message's label is in its own menu, and would only make this row longer.
            let what = written::label(model, event).filter(|_| model.trace().message(event).is_none());
            MenuHeading { name: say!("menu.dot", title), title, what: what.unwrap_or_default() }
        }
        Target::Partition(_, when) => {
            let title = say!("partition.partition").to_owned();
            let what = if when == When::Now { say!("menu.from-now") } else { say!("menu.from-event") };
            MenuHeading { name: title.clone(), title, what: what.to_owned() }
        }
        Target::Nodes => {
            let title = say!("actions.nodes").to_owned();
            MenuHeading { name: title.clone(), title, what: say!("actions.choose-node").to_owned() }
        }
        Target::Messages(node) => {
            let title = say!("menu.messages-to", node = model.shown_name(node));
            MenuHeading { name: title.clone(), title, what: String::new() }
        }
        Target::Node(node) | Target::Server(node) => {
            let title = actions::menu_name(model, node);
            // Only the outside observer knows a node's status.
            let status = match model.engine().status(node) {
                _ if model.view.view_as != ViewAs::Outside => "",
                NodeStatus::Up => say!("node.is-running"),
                NodeStatus::Paused => say!("node.is-paused"),
                NodeStatus::Down => say!("node.is-down"),
            };
            let refused = screen::refusal(model, &Act::SetSpeed(node, Duration::ZERO));
            let what = refused.unwrap_or_else(|| status.to_owned());
            MenuHeading { name: say!("menu.node", title), title, what }
        }
        Target::Lane(node) => {
            let title = model.shown_name(node).to_owned();
            MenuHeading { name: say!("menu.lane-of", title), title, what: say!("word.lane").to_owned() }
        }
        Target::LinksOf(node) => {
            let title = say!("menu.links-of", node = model.shown_name(node));
            MenuHeading { name: title.clone(), title, what: String::new() }
        }
        Target::Link(a, b) => {
            let title = format!("{} – {}", model.shown_name(a), model.shown_name(b));
            let refused = screen::refusal(model, &Act::Cut { from: a, to: b, one_way: false });
            MenuHeading {
                name: say!("menu.link", title),
                title,
                what: refused.unwrap_or_else(|| say!("word.link").to_owned()),
            }
        }
    })
}

/// Returns the items of the menu for `target`.
pub(super) fn items(menus: Menus, target: Target) -> Vec<Item> {
    match target {
        Target::Packet(name) => of_packet(menus, name),
        Target::Message(name) if menus.page.read(has_dots) => edits::of_message(menus, name),
        Target::Message(name) => of_message(menus, name),
        Target::Event(node, event) => edits::of_dot(menus, node, event),
        Target::Partition(node, when) => edits::of_partition(menus, node, when),
        Target::Nodes => edits::of_nodes(menus),
        Target::Messages(node) => edits::of_messages(menus, node),
        Target::Node(node) => edits::of_node(menus, node),
        Target::Server(node) => of_server(menus, node),
        Target::Lane(node) => of_lane(menus, node),
        Target::LinksOf(node) => links_of(menus, node),
        Target::Link(a, b) => of_link(menus, a, b),
    }
}

/// Creates a menu item that applies `act`. It is disabled if the engine or the open task would reject the act.
fn act(menus: Menus, name: impl Into<String>, act: Act) -> Item {
    let is_possible =
        menus.page.read(|model| model.engine().check(&act).is_ok() && protocol_task::allows(model, &act));
    Item::when(is_possible, name, move || menus.page.send(Msg::Act(act.clone())))
}

fn allows(menus: Menus, kind: FaultKind) -> bool {
    menus.page.read(|model| protocol_task::allows_kind(model, kind))
}

fn has_dots(model: &Model) -> bool {
    model.features().has_dots
}

/// Returns the item that shows `selection` in the inspector. A protocol has one only while *Tools* is open, because
/// its rules explain its steps.
pub(super) fn select(menus: Menus, selection: Selection) -> Option<Item> {
    let features = menus.page.read(Model::features);
    if features.has_dots {
        let show = move || crate::session::lab::drawer::show_details(menus.page, selection);
        let is_offered = features.follows_drawing || menus.page.has_tools.get();
        return is_offered.then(|| Item::new(say!("menu.details"), show));
    }
    Some(Item::new(say!("menu.inspect"), move || {
        menus.page.send(Msg::Select(selection));
        if menus.page.read(|model| model.is_guided() && lightcone_app::debugger::is_open(model)) {
            return;
        }
        // The inspector is in the Lab.
        if menus.page.read(Model::is_guided) && !menus.page.is_embedded {
            crate::session::lesson::guided::show(menus.page, false);
        }
        menus.page.open_drawer(crate::session::page::Drawer::Details);
    }))
}

/// Returns the items of a lane's menu. The actions on its node are in a submenu.
fn of_lane(menus: Menus, node: NodeId) -> Vec<Item> {
    let page = menus.page;
    let look = move |name: String, is_possible: bool, change: ViewMsg| {
        Item::when(is_possible, name, move || page.send(Msg::Look(change)))
    };
    let (lanes, is_filtered, has_group, name, can_run) = page.read(|model| {
        let all: Vec<NodeId> = NodeId::first(model.trace().nodes()).collect();
        let lanes = if model.view.lanes.is_empty() { all } else { model.view.lanes.clone() };
        let groups = &model.view.look.groups;
        let has_group = groups.iter().any(|group| group.contains(&node));
        let is_filtered = model.view.look.talks_with.is_some();
        (lanes, is_filtered, has_group, model.shown_name(node).to_owned(), Subject::of(model).can_run())
    });
    let index = lanes.iter().position(|lane| *lane == node);
    let above = index.and_then(|index| lanes.get(index.checked_sub(1)?).copied());
    let below = index.and_then(|index| lanes.get(index + 1).copied());
    let other = |id: NodeId| page.read(|model| model.shown_name(id).to_owned());
    let mut items = vec![
        look(say!("menu.move-up").to_owned(), above.is_some(), ViewMsg::MoveLane(node, -1)),
        look(say!("menu.move-down").to_owned(), below.is_some(), ViewMsg::MoveLane(node, 1)),
        Item::when(lanes.len() > 1, say!("menu.hide-this-lane"), move || page.send(Msg::Lane(node, false))),
        Item::new(say!("menu.show-all-lanes"), move || page.send(Msg::Lanes(Vec::new()))),
        Item::Line,
    ];
    items.extend(
        [above, below]
            .into_iter()
            .flatten()
            .map(|to| look(say!("menu.one-band-with", to = other(to)), true, ViewMsg::Join(node, to))),
    );
    items.extend([
        look(say!("menu.a-lane-by-itself").to_owned(), has_group, ViewMsg::Part(node)),
        look(say!("menu.only-who-talks-with", name), !is_filtered, ViewMsg::TalksWith(Some(node))),
        look(say!("menu.all-whoever-talks-with").to_owned(), is_filtered, ViewMsg::TalksWith(None)),
        Item::Line,
    ]);
    items.extend(select(menus, Selection::Node(node)));
    if can_run {
        let (x, y) = menus.last_position();
        items.push(Item::new(say!("menu.do-something-to", name), move || {
            menus.open(Target::Node(node), x, y);
        }));
    }
    items
}

fn of_message(menus: Menus, name: MessageRef) -> Vec<Item> {
    let page = menus.page;
    let toggle = move || page.send(Msg::Network(NetworkMsg::Toggle(name)));
    page.read(|model| {
        if model.is_dropped(name) {
            return vec![Item::new(say!("menu.bring-back"), toggle)];
        }
        let state = message_named(model.trace(), name).map(|message| model.trace().state(message));
        let can_change = state != Some(MessageState::Lost);
        let mut items = vec![
            Item::when(can_change, say!("puzzles.lose"), toggle),
            Item::when(can_change, say!("menu.delay-dialog"), move || menus.ask(Prompt::Arrival(name))),
        ];
        if model.delay_of(name) > Duration::ZERO {
            let remove = move || page.send(Msg::Network(NetworkMsg::Delay(name, Duration::ZERO)));
            items.push(Item::new(say!("menu.remove-delay"), remove));
        }
        items
    })
}

fn of_packet(menus: Menus, name: MessageRef) -> Vec<Item> {
    let page = menus.page;
    let deliver = Act::Deliver(name);
    let is_there = page.read(|model| model.engine().check(&deliver).is_ok());
    let message = page.read(|model| {
        model.engine().in_flight().into_iter().find(|packet| packet.name == name).map(|packet| packet.message)
    });
    let passed = page.read(|model| model.engine().until_passed(name));
    let let_pass = move || page.send(Msg::Act(Act::Delay(name, passed.unwrap_or_default())));
    let mut items = vec![
        Item::when(passed.is_some() && allows(menus, FaultKind::Delay), say!("packet.let-pass"), let_pass),
        Item::when(is_there && allows(menus, FaultKind::Reorder), say!("menu.deliver-now"), move || {
            page.send(Msg::DeliverNow(name));
        }),
        act(menus, say!("menu.drop"), Act::Drop(name)),
        act(menus, say!("menu.duplicate"), Act::Duplicate(name)),
        Item::when(is_there && allows(menus, FaultKind::Delay), say!("menu.delay-dialog"), move || {
            menus.ask(Prompt::Delay(name));
        }),
    ];
    if let Some(details) = message.and_then(|message| select(menus, Selection::Message(message))) {
        items.extend([Item::Line, details]);
    }
    items
}

fn of_server(menus: Menus, node: NodeId) -> Vec<Item> {
    let item = |screen::HandButton { text, msg, .. }| {
        Item::when(msg.is_some(), text, move || msg.iter().for_each(|msg| menus.page.send(msg.clone())))
    };
    menus.page.read(|model| screen::server_actions(model, node)).into_iter().map(item).collect()
}

/// Returns the groups of nodes that are currently partitioned from the rest.
pub(crate) fn groups(model: &Model) -> Vec<Vec<NodeId>> {
    let spans = model.trace().spans();
    let open = spans.filter(|span| span.kind == SpanKind::Partition && span.to.is_none());
    let mut groups: Vec<Vec<NodeId>> = open.map(|span| span.nodes).collect();
    groups.order();
    groups.dedup();
    groups
}

/// Returns the label for the action that heals the partition of `group`.
pub(crate) fn join_name(model: &Model, group: &[NodeId]) -> String {
    match group {
        [a, b, c, _, ..] => {
            let names = [a, b, c].map(|node| model.shown_name(*node)).join(", ");
            say!("menu.join-and-more", names, more = group.len() - 3)
        }
        _ => say!(
            "menu.join",
            node = group.iter().map(|node| model.shown_name(*node)).collect::<Vec<_>>().join(", ")
        ),
    }
}

fn links_of(menus: Menus, node: NodeId) -> Vec<Item> {
    let (x, y) = menus.last_position();
    let mut others: Vec<(NodeId, String)> = menus.page.read(|model| {
        let topology = model.engine().topology();
        let links = topology.links.iter().zip(&topology.contact).filter(|(_, is_in_contact)| **is_in_contact);
        let ends = links.filter_map(|(link, _)| match (link.from == node, link.to == node) {
            (true, _) => Some(link.to),
            (_, true) => Some(link.from),
            _ => None,
        });
        ends.map(|other| (other, say!("menu.to", other = model.shown_name(other)))).collect()
    });
    others.order();
    others.dedup();
    others
        .into_iter()
        .map(|(other, name)| Item::new(name, move || menus.open(Target::Link(node, other), x, y)))
        .collect()
}

fn of_link(menus: Menus, a: NodeId, b: NodeId) -> Vec<Item> {
    let way =
        |from, to| menus.page.read(|model| format!("{} → {}", model.shown_name(from), model.shown_name(to)));
    let cut = |from, to, one_way| Act::Cut { from, to, one_way };
    // Healing a cut requires the same endpoints in the same order.
    let heal = |from, to| Act::Heal { from, to };
    let is_from_b = menus.page.read(|model| model.engine().check(&heal(a, b)).is_err());
    let heal = if is_from_b { heal(b, a) } else { heal(a, b) };
    vec![
        act(menus, say!("menu.cut"), cut(a, b, false)),
        act(menus, say!("menu.cut-one-way", way = way(a, b)), cut(a, b, true)),
        act(menus, say!("menu.cut-one-way", way = way(b, a)), cut(b, a, true)),
        act(menus, say!("menu.heal"), heal),
    ]
}
