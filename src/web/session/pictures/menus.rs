//! The context menus of packets, nodes and links, which offer all manual interventions in a run.
//!
//! They share one menu element, whose content depends on its target. Opening it pauses the run, because a
//! packet would otherwise be gone before an item was chosen. Must not depend on where things are drawn.

mod ask;
mod edits;
mod items;

use std::collections::BTreeSet;

use lightcone_app::lab::protocol::edits::When;
use lightcone_app::{Model, Msg, NetworkMsg, PageMsg, Panel, Selection, message_named, tap_loses};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::MessageRef;
use wasm_bindgen::JsCast;
use web_sys::{DomRect, MouseEvent};

use crate::kit::double_tap::{FirstTap, is_repeat};
use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::{dom, menu};
use crate::session::page::{Page, gesture};

pub(crate) use items::{groups, join_name};

/// The item for which a context menu is opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Target {
    /// A copy of a message in flight.
    Packet(MessageRef),
    /// A message that was tapped, whether or not it is still in flight.
    Message(MessageRef),
    /// A dot of a protocol's diagram, given by its node and its first event.
    Event(NodeId, EventId),
    /// The groups with which a node can be cut off.
    Partition(NodeId, When),
    /// The list of the nodes, from which the user picks one.
    Nodes,
    /// The list of the messages in flight to a node.
    Messages(NodeId),
    /// A node.
    Node(NodeId),
    /// A server of the free cluster, which keeps running while its menu is open.
    Server(NodeId),
    /// The lane of a node in the diagram.
    Lane(NodeId),
    /// The list of a node's links, from which the user picks one.
    LinksOf(NodeId),
    /// The link between two nodes.
    Link(NodeId, NodeId),
}

/// A value that the user must enter in a dialog to complete a menu action, such as how long to delay a
/// message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Prompt {
    /// The duration by which to delay a message in flight.
    Delay(MessageRef),
    /// The duration by which to postpone a message's arrival, which replays the run.
    Arrival(MessageRef),
    /// The offset of a node's wall clock from true time, and where it begins unless the user chooses the start.
    Clock(NodeId, When),
}

/// A handle to the context menus and their dialogs. Copies of this handle share state.
#[derive(Clone, Copy)]
pub(crate) struct Menus {
    page: Page,
    menu: StoredValue<El, LocalStorage>,
    target: RwSignal<Option<(Target, f64, f64)>>,
    asked: RwSignal<Option<Prompt>>,
    /// The nodes selected so far for one side of a partition, or `None` if no such selection is in progress.
    pub group: RwSignal<Option<BTreeSet<NodeId>>>,
    /// The place at which the partition of `group` begins.
    pub group_begins: StoredValue<When>,
    /// Whether the map replaces a protocol's diagram only until `group` is chosen.
    is_map_borrowed: StoredValue<bool>,
}

impl Menus {
    /// Creates the menus, initially closed. Must be called only once, by the root component.
    pub(crate) fn new(page: Page) -> Self {
        Self {
            page,
            menu: StoredValue::new_local(menu::menu("")),
            target: RwSignal::new(None),
            asked: RwSignal::new(None),
            group: RwSignal::new(None),
            group_begins: StoredValue::new(When::Now),
            is_map_borrowed: StoredValue::new(false),
        }
    }

    /// Pauses the run and opens the menu of `target` at the window position (`x`, `y`).
    pub(crate) fn open(self, target: Target, x: f64, y: f64) {
        self.set_target(target, x, y);
        dom::when_settled(move || menu::open(&self.menu.get_value(), x, y));
    }

    /// Like `open`, for a menu that is one row: see [`menu::open_row`].
    pub(crate) fn open_row(self, target: Target, dot: (f64, f64), picture: DomRect, takes_focus: bool) {
        self.set_target(target, dot.0, dot.1);
        dom::when_settled(move || menu::open_row(&self.menu.get_value(), dot, &picture, takes_focus));
    }

    fn set_target(self, target: Target, x: f64, y: f64) {
        if self.page.read(Model::is_moving) && !matches!(target, Target::Server(_)) {
            self.page.send(Msg::Pause);
        }
        self.target.set(Some((target, x, y)));
    }

    fn is_row(self) -> bool {
        matches!(self.target.get(), Some((Target::Event(..), ..)))
    }

    /// Returns whether the menu is a node's, or leads to or from one.
    fn is_of_node(self) -> bool {
        use Target::{Event, Messages, Node, Nodes, Partition};
        matches!(self.target.get(), Some((Event(..) | Messages(_) | Node(_) | Nodes | Partition(..), ..)))
    }

    /// Installs an effect that closes a dot's menu when the run moves.
    fn close_with_run(self) {
        let run = self.page.part(|model| (model.position(), model.is_moving()));
        follow(move || {
            run.with(|_| {});
            if untrack(|| self.is_row()) {
                menu::hide(&self.menu.get_value());
            }
        });
    }

    /// Installs a listener that keeps a double tap from opening a node's menu and choosing from it. A menu that would
    /// reach past the window's edge is moved, so it can open under the finger.
    fn ignore_repeated_opening(self) {
        let opening = FirstTap::new();
        dom::listen_first(&window(), "click", move |click: MouseEvent| {
            let target = click.target().and_then(|it| it.dyn_into::<web_sys::Element>().ok());
            // Safari counts every tap of a finger as a first click.
            let may_be_repeat = is_repeat(&click) || dom::matches("(any-pointer: coarse)");
            if !target.is_some_and(|it| matches!(it.closest(".menu.of-node"), Ok(Some(_)))) {
                opening.note(&click);
            } else if may_be_repeat && opening.is_repeated_by(&click) {
                click.stop_immediate_propagation();
            }
        });
    }

    /// Handles a click or key press on a message. If the learner's task is about message loss, the message is
    /// dropped at once. Otherwise it is selected, and a menu offers to drop it.
    pub(crate) fn tap_message(self, name: MessageRef, click: Option<&MouseEvent>, (x, y): (f64, f64)) {
        let page = self.page;
        match click {
            Some(click) if page.read(tap_loses) => gesture::tap(page, name, click),
            None if page.read(tap_loses) => page.send(Msg::Network(NetworkMsg::Toggle(name))),
            _ => {
                if let Some(message) = page.read(|model| message_named(model.trace(), name)) {
                    page.send(Msg::Select(Selection::Message(message)));
                }
                if page.read(Model::is_network) {
                    self.open(Target::Message(name), x, y);
                }
            }
        }
    }

    /// Returns the window position at which the menu was last opened.
    fn last_position(self) -> (f64, f64) {
        self.target.get_untracked().map_or((0.0, 0.0), |(_, x, y)| (x, y))
    }

    /// Opens the dialog in which the user enters a message's delay or a clock's offset.
    pub(crate) fn ask(self, ask: Prompt) {
        self.asked.set(Some(ask));
    }

    /// Starts selecting the nodes for one side of a partition, with `nodes` preselected.
    pub(crate) fn choose_group(self, nodes: impl IntoIterator<Item = NodeId>, begins: When) {
        self.group_begins.set_value(begins);
        // Nodes are chosen in the world view.
        let is_borrowed = |model: &Model| model.features().has_dots && !model.page().is_open(Panel::World);
        self.is_map_borrowed.set_value(untrack(|| self.page.read(is_borrowed)));
        self.page.arrange(PageMsg::Open(Panel::World));
        self.group.set(Some(nodes.into_iter().collect()));
    }

    /// Adds `node` to the partition group that is being selected, or removes it.
    pub(crate) fn flip_in_group(self, node: NodeId) {
        self.group.update(|group| {
            if let Some(group) = group
                && !group.remove(&node)
            {
                group.insert(node);
            }
        });
    }

    /// Ends the selection of a partition group.
    pub(crate) fn leave_group(self) {
        self.group.set(None);
        if self.is_map_borrowed.get_value() {
            self.is_map_borrowed.set_value(false);
            self.page.arrange(PageMsg::Close(Panel::World));
        }
    }

    /// Builds the menu and its dialogs, initially closed. They must be inserted once, after the page's
    /// layout.
    pub(crate) fn view(self) -> [El; 3] {
        let menu = self.menu.get_value();
        let owner = menu.clone();
        self.close_with_run();
        self.ignore_repeated_opening();
        let menu = menu
            .class_by("is-row", move || self.is_row())
            .class_by("of-node", move || self.is_of_node())
            .attr_by("aria-label", move || {
                self.target.get().map(|(target, ..)| items::heading(self, target).name)
            })
            .shows(move || {
                let Some((target, ..)) = self.target.get() else { return Vec::new() };
                let words = items::heading(self, target);
                let title = el("p").class("menu-title").attr("role", "presentation");
                let title = title.child(el("b").text(&words.title)).text(&words.what);
                let items = items::items(self, target).into_iter().map(|item| menu::item(&owner, item));
                std::iter::once(title).chain(items).collect()
            });
        [menu, ask::delay(self), ask::clock(self)]
    }
}
