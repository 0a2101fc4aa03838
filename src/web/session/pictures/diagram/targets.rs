//! Elements over the canvas that make lane names, node cards, messages and arrivals accessible by touch, keyboard and
//! screen reader.

use lightcone_app::badge::Badge;
use lightcone_app::lab::dots;
use lightcone_app::subject::Subject;
use lightcone_app::{Model, Msg, NetworkMsg, Selection, badge_of, protocol_task, tap_loses};
use lightcone_course::protocols::task::FaultKind;
use lightcone_diagram::defended::{self, Rejection};
use lightcone_diagram::shape::Point;
use lightcone_diagram::{ArrowKind, Axis, Lane, Stage, words};
use lightcone_engine::base::{Duration, MessageId, NodeId, Sort};
use lightcone_engine::sim::MessageRef;
use web_sys::{KeyboardEvent, MouseEvent};

use super::Diagram;
use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::keys::{self, Command, Place};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::pictures::menus::Target;

/// The maximum number of cards, or of lane names, that get accessible buttons. If there are more, none gets one, but
/// the canvas still handles taps.
const MAX_CARDS: usize = 16;
/// The maximum number of messages that have accessible buttons at one time, unless a tap drops a message.
const MAX_MESSAGES: usize = 60;
/// The granularity of delaying a message by keyboard. One key press changes the delay by the visible time
/// range divided by this number.
const KEY_STEPS: f64 = 40.0;
/// The size of the drag handle at a message's arrival, in pixels. It also covers the arrowhead, where a touch
/// drag would otherwise scroll the page.
const GRIP: f64 = 52.0;

/// The maximum size of a lane name's button across its lane, in pixels, if time runs rightwards and if it runs
/// downwards.
const NAME_BREADTH: (f64, f64) = (44.0, 96.0);
/// The space between a lane name's button and the lane, which keeps the first dot free, in pixels.
const NAME_GAP: f64 = 8.0;

/// The item in the picture that a target element represents.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// A lane's name, which opens its node's menu even if the cards are not shown.
    Name(NodeId),
    Card(NodeId),
    Arrival(MessageRef),
    Message(MessageRef),
}

#[derive(Clone, PartialEq)]
struct PlacedTarget {
    kind: Kind,
    middle: Point,
    size: (f64, f64),
    name: String,
    badge: Option<Badge>,
}

fn names(stage: &Stage, model: &Model) -> Vec<PlacedTarget> {
    let (frame, lanes) = (&stage.picture.frame, &stage.picture.lanes);
    if !dots::are_shown(model) || lanes.len() > MAX_CARDS {
        return Vec::new();
    }
    let length = frame.left - NAME_GAP;
    let size = match frame.is_vertical {
        true => (frame.gap.min(NAME_BREADTH.1), length),
        false => (length, frame.gap.min(NAME_BREADTH.0)),
    };
    let target = |lane: &Lane| PlacedTarget {
        kind: Kind::Name(lane.node),
        middle: frame.turned(Point::new(length / 2.0 + 2.0, lane.y)),
        size,
        name: say!("menu.do-something-to", name = model.shown_name(lane.node)),
        badge: None,
    };
    lanes.iter().filter(|lane| (0.0..=frame.height).contains(&lane.y)).map(target).collect()
}

fn cards(stage: &Stage) -> impl Iterator<Item = PlacedTarget> {
    stage.cards.iter().filter(|_| stage.cards.len() <= MAX_CARDS).map(|card| {
        let size = card.extent();
        let middle = Point::new(card.at.x + size.0 / 2.0, card.at.y + size.1 / 2.0);
        let (kind, name) = (Kind::Card(card.view.node), card.view.says());
        PlacedTarget { kind, middle, size, name, badge: None }
    })
}

/// Lays out a button on each message's label or arrow, and a drag handle at each arrival that can be delayed.
///
/// A crowded picture gets no handles, and buttons only for the messages around `chosen`, the one that had the focus
/// last. The buttons thus move along as the arrow keys do.
fn messages(stage: &Stage, model: &Model, chosen: Option<MessageRef>) -> Vec<PlacedTarget> {
    let (picture, trace) = (&stage.picture, model.trace());
    if !model.is_network() || model.is_moving() {
        return Vec::new();
    }
    let mut all: Vec<PlacedTarget> = Vec::new();
    let mut arrows: Vec<_> =
        picture.arrows.iter().filter(|it| it.is_whole() && it.message.index() < trace.messages()).collect();
    // Sort by send order, which a loss does not change, because moving a button in the DOM loses its focus.
    arrows.order_by_key(|it| (it.message.index(), it.copy));
    arrows.dedup_by_key(|it| (it.message, it.copy));
    let is_crowded = arrows.len() > MAX_MESSAGES && !tap_loses(model);
    if is_crowded {
        let place = arrows.iter().position(|it| Some(trace.message_ref(it.message, it.copy)) == chosen);
        arrows.drain(..place.unwrap_or(0).saturating_sub(MAX_MESSAGES / 2).min(arrows.len() - MAX_MESSAGES));
        arrows.truncate(MAX_MESSAGES);
    }
    for arrow in arrows {
        let name = trace.message_ref(arrow.message, arrow.copy);
        let resent = defended::resend_label(trace, arrow.message, arrow.copy);
        let can_be_delayed = resent.is_none() && !model.engine().is_internal(name.from, name.to);
        if !is_crowded && can_be_delayed && arrow.received.is_some() && picture.frame.axis == Axis::TrueTime {
            // An arrival that is merged with other events has no dot of its own.
            let dot = picture.dots.iter().find(|dot| Some(dot.event) == arrow.received);
            all.push(PlacedTarget {
                kind: Kind::Arrival(name),
                middle: picture.frame.turned(dot.map_or(arrow.to, |dot| dot.at)),
                size: (GRIP, GRIP),
                name: String::new(),
                badge: None,
            });
        }
        let badge = badge_of(model, name);
        let says = spoken_name(model, arrow.message, badge, arrow.kind == ArrowKind::Lost);
        let says = match resent {
            Some(resent) => format!("{says}, {resent}"),
            None => says,
        };
        let area = stage.button_of(arrow);
        let (middle, size) = (area.middle(), (area.width, area.height));
        all.push(PlacedTarget { kind: Kind::Message(name), middle, size, name: says, badge });
    }
    all
}

/// Returns the accessible name of a message's button.
fn spoken_name(model: &Model, message: MessageId, badge: Option<Badge>, is_lost: bool) -> String {
    let trace = model.trace();
    let what = words::carried(model.engine(), message);
    let (from, to) = (model.shown_name(trace.sender(message)), model.shown_name(trace.receiver(message)));
    let reason = Rejection::drawn(trace, message).filter(|_| is_lost).map(Rejection::reason);
    match (badge, reason, what.is_empty()) {
        (Some(Badge::BringBack), _, false) => say!("stage.bring-back", what, from, to),
        (Some(Badge::BringBack), _, true) => say!("stage.unlabelled.bring-back", from, to),
        (_, Some(reason), false) => say!("stage.is-rejected", what, from, to, reason),
        (_, Some(reason), true) => say!("stage.unlabelled.is-rejected", from, to, reason),
        (_, _, false) if is_lost => say!("stage.is-lost", what, from, to),
        (_, _, true) if is_lost => say!("stage.unlabelled.is-lost", from, to),
        (None, _, false) => say!("stage.message", what, from, to),
        (None, _, true) => say!("stage.unlabelled", from, to),
        (Some(_), _, false) => say!("stage.lose", what, from, to),
        (Some(_), _, true) => say!("stage.unlabelled.lose", from, to),
    }
}

impl Diagram {
    /// Builds the target elements for all lane names, cards and messages. The messages share one tab stop, and the arrow
    /// keys move between them.
    pub(super) fn targets(self) -> El {
        let chosen = RwSignal::new(None::<MessageRef>);
        let all = Memo::new(move || {
            self.painted.track();
            let chosen = chosen.get();
            let of = |stage: &Stage| {
                let others = self.page.read(|model| messages(stage, model, chosen));
                let names = self.page.read(|model| names(stage, model));
                names.into_iter().chain(cards(stage)).chain(others).collect::<Vec<_>>()
            };
            self.kept.with_value(|kept| kept.stage.as_ref().map(of)).unwrap_or_default()
        });
        let names = Memo::new(move || {
            let name = |it: &PlacedTarget| if let Kind::Message(name) = it.kind { Some(name) } else { None };
            all.with(|all| all.iter().filter_map(name).collect::<Vec<_>>())
        });
        // The buttons are removed while the run plays.
        follow(move || {
            self.painted.track();
            if !self.page.read(Model::is_moving) {
                dom::when_focus_is_lost(|lost, has_ring| {
                    if lost.matches(".of-message") != Ok(true) {
                        return None;
                    }
                    dom::by_id(&lost.id()).filter(|_| has_ring).or_else(|| dom::by_id("step-heading"))
                });
            }
        });
        let can_delay = self.page.part(|model| protocol_task::allows_kind(model, FaultKind::Delay));
        let keys =
            move || if can_delay.get() { say!("stage.message-keys") } else { say!("stage.message-arrows") };
        let hint = el("p").attr("id", "message-keys").text_by(move || keys().to_owned());
        let targets =
            el("div").each(move || all.get(), |it| it.kind, move |row| self.target(row, names, chosen));
        el("div").class("stage-targets").child(hint).child(targets)
    }

    fn target(
        self,
        row: RwSignal<PlacedTarget>,
        names: Memo<Vec<MessageRef>>,
        chosen: RwSignal<Option<MessageRef>>,
    ) -> El {
        let button = || {
            el("button")
                .attr("type", "button")
                .attr_by("aria-label", move || Some(row.with(|it| it.name.clone())))
        };
        let target = match row.with_untracked(|it| it.kind) {
            Kind::Arrival(_) => el("span")
                .class("of-arrival")
                .on("touchmove", move |event: web_sys::Event| self.keep_drag(event)),
            Kind::Name(node) => self.name_button(button(), node),
            Kind::Card(node) => {
                let is_chosen = self.page.part(move |model| {
                    let is_toggle = model.is_by_hand() && !model.guide().is_cluster();
                    is_toggle.then(|| lightcone_app::screen::acted_on(model) == Some(node))
                });
                let card = button()
                    .class("of-card")
                    .attr_by("aria-haspopup", move || is_chosen.get().is_none().then(|| "menu".to_owned()))
                    .attr_by("aria-pressed", move || is_chosen.get().map(|it| it.to_string()));
                let own = card.clone();
                card.on("keydown", move |event: KeyboardEvent| keep_activation(&event)).on(
                    "click",
                    move |_: MouseEvent| {
                        let place = own.raw().get_bounding_client_rect();
                        self.open_node(node, (place.left() + 24.0, place.top() + place.height() / 2.0));
                    },
                )
            }
            Kind::Message(name) => {
                let is_stop = move || {
                    names.with(|all| {
                        chosen.get().filter(|it| all.contains(it)).or(all.first().copied()) == Some(name)
                    })
                };
                let own = button();
                own.clone()
                    .class("of-message")
                    .attr_by("aria-haspopup", move || {
                        row.with(|it| it.badge.is_none()).then(|| "menu".to_owned())
                    })
                    .attr_by("data-badge", move || row.with(|it| it.badge).map(|it| it.sign().to_owned()))
                    .on("touchmove", move |event: web_sys::Event| self.keep_drag(event))
                    .attrs(&[("id", &id_of(name)), ("aria-describedby", "message-keys")])
                    .attr_by("tabindex", move || Some(if is_stop() { "0" } else { "-1" }.to_owned()))
                    .on("focus", move |_: web_sys::FocusEvent| {
                        chosen.set(Some(name));
                        self.page.pointed.set(self.page.read(|model| {
                            let trace = model.trace();
                            trace
                                .message_ids()
                                .rfind(|&message| trace.message_ref(message, name.copy) == name)
                        }));
                    })
                    .on("blur", move |_: web_sys::FocusEvent| _ = self.page.pointed.try_set(None))
                    .on("keydown", move |event: KeyboardEvent| {
                        self.message_key(&event, name, &names.get_untracked());
                    })
                    .on("click", move |click: MouseEvent| {
                        // Pointer clicks have already been handled by the picture.
                        if click.detail() == 0 {
                            let place = own.raw().get_bounding_client_rect();
                            self.menus.tap_message(name, None, (place.left(), place.bottom()));
                        }
                    })
            }
        };
        let own = target.clone();
        follow(move || {
            let PlacedTarget { middle, size: (width, height), .. } = row.get();
            for (name, value) in [
                ("--x", middle.x - width / 2.0),
                ("--y", middle.y - height / 2.0),
                ("--w", width),
                ("--h", height),
            ] {
                dom::set_style(own.raw(), name, &format!("{value}px"));
            }
        });
        target
    }

    /// Makes `button` open the menu of `node` by keyboard. The picture handles pointers, which may also drag the lane.
    fn name_button(self, button: El, node: NodeId) -> El {
        let own = button.clone();
        button
            .class("of-name")
            .attr("aria-haspopup", "menu")
            .on("keydown", move |event: KeyboardEvent| keep_activation(&event))
            .on("click", move |click: MouseEvent| {
                if click.detail() == 0 {
                    let place = own.raw().get_bounding_client_rect();
                    self.open_node(node, (place.left(), place.bottom()));
                }
            })
    }

    /// Keeps a finger that drags a message from scrolling the page, unless the picture itself scrolls.
    fn keep_drag(self, event: web_sys::Event) {
        if !self.is_scrolling() {
            crate::shell::host_page::keep_drag(event);
        }
    }

    /// Opens the menu of a node whose card or name was tapped, at the given window position. In the Lab, this also
    /// selects the node for the inspector. If the lesson step has its own node controls, they handle the tap
    /// instead.
    pub(super) fn open_node(self, node: NodeId, (x, y): (f64, f64)) {
        if self.page.read(Model::is_by_hand) {
            return crate::session::lesson::guided::tap_node(self.page, self.menus, node, (x, y));
        }
        if !self.is_guided {
            self.page.send(Msg::Select(Selection::Node(node)));
        }
        let target = if self.page.read(|model| Subject::of(model).can_run()) {
            Target::Node(node)
        } else {
            Target::Lane(node)
        };
        self.menus.open(target, x, y);
    }

    /// Handles a key press on a message's button. An arrow key focuses another message or, with Shift,
    /// changes this message's delay.
    fn message_key(self, event: &KeyboardEvent, name: MessageRef, all: &[MessageRef]) {
        let (way, is_delay): (i8, bool) = match keys::command(Place::Message, event, false) {
            Some(Command::MessageAfter) => (1, false),
            Some(Command::MessageBefore) => (-1, false),
            Some(Command::DelayMore) => (1, true),
            Some(Command::DelayLess) => (-1, true),
            _ => return keep_activation(event),
        };
        event.prevent_default();
        event.stop_propagation();
        if is_delay {
            let step = self.picture(|picture| picture.frame.window.length() / KEY_STEPS).unwrap_or(0.0);
            let delay = self.page.read(|model| model.delay_of(name)).0 as f64 + f64::from(way) * step.round();
            return self.page.send(Msg::Network(NetworkMsg::Delay(name, Duration(delay.max(0.0) as u64))));
        }
        let next = all
            .iter()
            .position(|other| *other == name)
            .and_then(|place| all.get(place.checked_add_signed(way.into())?));
        if let Some(next) = next.and_then(|next| dom::by_id(&id_of(*next))) {
            dom::focus(&next);
        }
    }
}

/// Stops Enter and Space from propagating to the picture, which would select an event instead of activating
/// the button.
pub(super) fn keep_activation(event: &KeyboardEvent) {
    if matches!(event.key().as_str(), "Enter" | " ") {
        event.stop_propagation();
    }
}

pub(super) fn id_of(name: MessageRef) -> String {
    format!("message-{}-{}-{}-{}", name.from.0, name.to.0, name.nth, name.copy)
}
