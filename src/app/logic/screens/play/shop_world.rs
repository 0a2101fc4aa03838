//! Draws the `shop` scene in the large World view, with the parcels, defences and failures recorded in its
//! ledger.

use lightcone_course::scenes::shop::{
    self, ANN, BANK, Defence, Kind, Ledger, MarkKind, Order, OrderStatus, Parcel, SHOP, THINK,
};
use lightcone_diagram::network::large::{
    self, Decorations, Fuse, Glyph, MessageShape, MessageStyle, Mover, Popup,
};
use lightcone_diagram::network::{NetworkPicture, NetworkView, PacketMark};
use lightcone_diagram::shape::{Figure, Point, Shape, Style};
use lightcone_diagram::{Colour, Drawing, Hit, Tone};
use lightcone_engine::base::{Duration, MessageId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Engine, Icon};
use lightcone_words::say;

use crate::logic::queries::badge::Badge;

/// How long a popup stays visible in the shop scene.
const POPUP: Duration = Duration::millis(1_200);
/// How long the bank takes to move to a new address.
const MOVE: Duration = Duration::millis(250);
/// Opacity of the other messages while one customer order is highlighted.
const FAINT: f64 = 0.35;
/// Number of recent orders that are checked for popups.
const RECENT: usize = 64;

/// The icon for each fault-tolerance measure (defence), such as retries, as
/// `(defence, node that displays the icon, icon)`.
const BADGES: [(Defence, NodeId, Glyph); 8] = [
    (Defence::Retry, ANN, Glyph::Again),
    (Defence::Backoff, ANN, Glyph::Hourglass),
    (Defence::Compress, SHOP, Glyph::Squeeze),
    (Defence::Batch, SHOP, Glyph::Stack),
    (Defence::Lookup, SHOP, Glyph::Pin),
    (Defence::Negotiate, SHOP, Glyph::Exchange),
    (Defence::Key, BANK, Glyph::Key),
    (Defence::Sign, BANK, Glyph::Seal),
];

/// One animation frame of the shop scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShopWorld {
    /// The picture, without a background.
    pub drawing: Drawing,
    /// The messages drawn in flight, with their positions. The engine may already have delivered or lost
    /// them.
    pub messages: Vec<(MessageId, Point)>,
}

/// The customer order that the popups describe.
#[derive(Clone, Copy)]
pub(crate) struct Focus<'a> {
    pub order: &'a Order,
    /// Whether this customer order's popups stay on screen instead of expiring. If so, the messages of other
    /// orders are also faded.
    pub is_held: bool,
    /// Whether to present the purchase as saved from a double charge. The customer's popup then says that she
    /// paid only once, rather than that the goods are late.
    pub is_saved: bool,
}

/// Draws the shop at `now`, a time between the last turn and the next. `mood` sets the customer's face: -1
/// (sad), 0 or 1 (happy).
pub fn shop_world(engine: &Engine, ledger: &Ledger, now: TrueTime, size: (f64, f64), mood: i8) -> ShopWorld {
    shop_world_with_focus(engine, ledger, now, size, mood, None, false)
}

/// Draws the shop with an optional focused order. With `can_lose`, messages get a scissors badge to show that
/// a tap drops them.
pub(crate) fn shop_world_with_focus(
    engine: &Engine,
    ledger: &Ledger,
    now: TrueTime,
    size: (f64, f64),
    mood: i8,
    focus: Option<Focus<'_>>,
    can_lose: bool,
) -> ShopWorld {
    let mut world = decorated_world(engine, ledger, now, &view(size), mood, focus);
    if can_lose {
        world.offer_taps(Badge::Lose.sign());
    }
    let mut world = frame(&world);
    let Some(focus) = focus.filter(|focus| focus.is_held) else { return world };
    let is_other = |figure: &Figure| match figure.hit {
        Some(Hit::Message(message, _)) => !focus.order.messages.contains(&message),
        _ => figure.class == "fuse" && focus.order.outcome != OrderStatus::Open,
    };
    for layer in &mut world.drawing.layers {
        // The label of another order's loss would be taken for the loss that the caption describes.
        layer.retain(|figure| figure.class != "callout" || !is_other(figure));
        for figure in layer.iter_mut().filter(|figure| is_other(figure)) {
            figure.shapes = figure.shapes.drain(..).flat_map(faint).collect();
        }
    }
    world
}

/// Fades a shape that is not part of the highlighted customer order. Filled shapes still hide what is behind
/// them, and text stays legible.
fn faint((shape, style): (Shape, Style)) -> Vec<(Shape, Style)> {
    let pale = style.faint(FAINT * style.opacity);
    match shape {
        Shape::Text { .. } => vec![(shape, Style::fill(Tone::Dim))],
        Shape::Rect { .. } | Shape::Circle { .. } | Shape::Path { closed: true, .. }
            if style.fill.is_some() =>
        {
            vec![(shape.clone(), Style::fill(Tone::Panel)), (shape, pale)]
        }
        _ => vec![(shape, pale)],
    }
}

fn view(size: (f64, f64)) -> NetworkView {
    NetworkView::new(size.0.max(1.0), size.1.max(1.0))
}

fn frame(world: &NetworkPicture) -> ShopWorld {
    let message = |packet: &PacketMark| match packet.hit {
        Hit::Message(message, _) => Some((message, packet.at)),
        _ => None,
    };
    ShopWorld { drawing: world.draw(), messages: world.packets.iter().filter_map(message).collect() }
}

/// Lays out the shop scene for a lesson or the Lab screen. The customer's facial expression reflects how her
/// latest purchase ended.
pub(crate) fn in_session(engine: &Engine, now: TrueTime, view: &NetworkView) -> NetworkPicture {
    let ledger = Ledger::of(engine);
    let decided = ledger.orders().iter().filter(|order| order.outcome != OrderStatus::Open);
    let mood = match decided.max_by_key(|order| order.changed).map(|order| order.outcome) {
        None | Some(OrderStatus::OnTime) => 1,
        Some(OrderStatus::Late) => 0,
        Some(_) => -1,
    };
    decorated_world(engine, &ledger, now, view, mood, None)
}

fn decorated_world(
    engine: &Engine,
    ledger: &Ledger,
    now: TrueTime,
    view: &NetworkView,
    mood: i8,
    focus: Option<Focus<'_>>,
) -> NetworkPicture {
    let worn = BADGES.into_iter().filter(|(defence, ..)| ledger.switches().has(*defence));
    let decorations = Decorations {
        now,
        extra_flight_time: THINK,
        icons: &[Icon::Woman, Icon::Shop, Icon::Bank],
        mood,
        style: &|message| ledger.parcel(message).map(message_style),
        bottleneck_node: ANN,
        mover: mover(engine, ledger, now),
        foreigner: Some(BANK),
        badges: worn.map(|(_, node, glyph)| (node, glyph)).collect(),
        popups: popups(ledger, now, focus)
            .into_iter()
            .chain(stale_address(engine, ledger, now))
            .chain(focus.and_then(|focus| earlier_loss(engine, ledger, now, focus)))
            .collect(),
        bill: ledger.orders().iter().map(|order| order.cents).sum(),
        fuses: fuses(engine, ledger, now),
    };
    large::decorated(engine, view, &decorations)
}

fn message_style(parcel: &Parcel) -> MessageStyle {
    let packing = match parcel.kind {
        Kind::Goods if parcel.is_compressed => MessageShape::SmallParcel,
        Kind::Goods => MessageShape::Parcel,
        _ if parcel.is_batched => MessageShape::Batch,
        _ => MessageShape::Chip,
    };
    let text = match (parcel.attack, parcel.kind) {
        (Some(attack), _) => format!("{} {}", attack.text(), parcel.order),
        (None, Kind::Goods) => parcel.order.to_string(),
        (None, Kind::Format) => parcel.kind.text(),
        (None, kind) => format!("{} {}", kind.text(), parcel.order),
    };
    let tone = match parcel.attack.is_some() || parcel.answers_attack {
        true => Tone::Lost,
        false => Tone::Stage(if parcel.is_retry { Colour::Yellow } else { Colour::Violet }),
    };
    let badges = [parcel.is_keyed.then_some(Glyph::Key), parcel.is_signed.then_some(Glyph::Seal)];
    MessageStyle {
        text,
        tone,
        packing,
        is_foreign: parcel.is_new_format,
        badges: badges.into_iter().flatten().collect(),
        price: (parcel.cents > 0).then(|| format!("{}¢", parcel.cents)),
    }
}

fn mover(engine: &Engine, ledger: &Ledger, now: TrueTime) -> Option<Mover> {
    let address = shop::bank_address(engine, ledger, now)?;
    let new = if address.moves.is_multiple_of(2) { 1.0 } else { -1.0 };
    // The first move is not animated, so that flipping the switch has a visible effect in a paused run.
    let done =
        if address.moves == 1 { 1.0 } else { (now.since(address.moved).0 as f64 / MOVE.0 as f64).min(1.0) };
    let position = new * (2.0 * done - 1.0);
    Some(Mover { node: BANK, position, believed: if address.is_known { position } else { -new } })
}

/// Returns a popup that counts down until the shop's cached address of the bank expires. Returns `None`
/// unless that address is out of date.
fn stale_address(engine: &Engine, ledger: &Ledger, now: TrueTime) -> Option<Popup> {
    let address = shop::bank_address(engine, ledger, now).filter(|address| !address.is_known)?;
    let dial = lightcone_faults::find("topology")?.dials.iter().position(|dial| dial.id == "ttl")?;
    let expiry = address.moved + Duration(engine.fault("topology")?.1.get(dial)?.unsigned_abs());
    let seconds = (expiry.since(now).0 / 1_000_000).div_ceil(1_000);
    Some(Popup {
        node: SHOP,
        text: say!("world.stale-address", seconds),
        glyph: Glyph::Pin,
        tone: Tone::Dim,
        age: 1.0,
    })
}

/// Returns a popup that keeps the last lost message of the caption's order in the picture, once the message
/// itself has gone.
fn earlier_loss(engine: &Engine, ledger: &Ledger, now: TrueTime, focus: Focus<'_>) -> Option<Popup> {
    let is_lost = |(_, parcel): &(MessageId, &Parcel)| parcel.loss.is_some() && parcel.attack.is_none();
    let (message, parcel) = ledger.parcels(focus.order).rfind(is_lost).filter(|_| focus.is_held)?;
    let is_gone = engine.trace().fate(message).last()?.at + large::LINGER <= now;
    let ends = [engine.trace().sender(message), engine.trace().receiver(message)];
    is_gone.then(|| Popup {
        // The space above the customer is taken by the order's outcome.
        node: if ends.contains(&BANK) { BANK } else { SHOP },
        text: say!("world.message-lost", message = parcel.kind.text(), number = parcel.order),
        glyph: Glyph::Cross,
        tone: Tone::Lost,
        age: 1.0,
    })
}

/// Returns indicators for the customer's retry timeouts, earliest deadline first.
fn fuses(engine: &Engine, ledger: &Ledger, now: TrueTime) -> Vec<Fuse> {
    let mut waits = shop::waits(engine, ledger);
    waits.retain(|wait| wait.is_retry);
    waits.order_by_key(|wait| wait.due);
    let fuse = |wait: &shop::Wait| Fuse {
        node: ANN,
        number: wait.order,
        length: wait.due.since(wait.since),
        left: wait.due.since(now),
    };
    waits.iter().map(fuse).collect()
}

/// Returns popups for recent failures and defence actions, newest first.
fn popups(ledger: &Ledger, now: TrueTime, focus: Option<Focus<'_>>) -> Vec<Popup> {
    let is_held = focus.is_some_and(|focus| focus.is_held);
    let is_saved = focus.is_some_and(|focus| focus.is_saved);
    let age = |at: TrueTime| {
        (at <= now && (is_held || now < at + POPUP)).then(|| now.since(at).0 as f64 / POPUP.0 as f64)
    };
    let mut popups = Vec::new();
    for order in
        focus.map_or(ledger.orders(), |focus| std::slice::from_ref(focus.order)).iter().rev().take(RECENT)
    {
        for (mark, age) in order.marks.iter().filter_map(|mark| Some((mark, age(mark.at)?))) {
            let tone = if mark.kind.is_harm() { Tone::Lost } else { Tone::Stage(Colour::Green) };
            let text = match mark.kind {
                MarkKind::NewAddress => say!("world.looked-up").to_owned(),
                MarkKind::NewFormat => say!("world.agreed").to_owned(),
                kind => kind.text(),
            };
            let popup = |glyph| Popup { node: mark.node, text, glyph, tone, age };
            popups.extend(glyph(mark.kind).map(popup));
        }
        // Late goods are still drawn in transit when they arrive, so delay their popup.
        let at = if order.outcome == OrderStatus::Late { order.changed + THINK } else { order.changed };
        popups.extend(age(at).and_then(|age| outcome(order, is_saved, age)));
    }
    popups.order_by(|a, b| a.age.total_cmp(&b.age));
    popups.iter_mut().for_each(|popup| popup.age = popup.age.min(1.0));
    popups
}

/// Returns the popup icon for a notable event in a customer order, such as a double charge. Returns `None` if
/// this kind of event has no popup.
const fn glyph(kind: MarkKind) -> Option<Glyph> {
    Some(match kind {
        MarkKind::ChargedAgain => Glyph::Money,
        MarkKind::SeenBefore => Glyph::Key,
        MarkKind::BadSignature => Glyph::Seal,
        MarkKind::Unreadable => Glyph::Question,
        MarkKind::NewAddress => Glyph::Pin,
        MarkKind::NewFormat => Glyph::Exchange,
        MarkKind::Charged | MarkKind::TimedOut | MarkKind::GaveUp => return None,
    })
}

/// Returns the popup that shows an order's outcome next to the customer, if it needs one.
fn outcome(order: &Order, is_saved: bool, age: f64) -> Option<Popup> {
    let (text, glyph, tone) = match order.outcome {
        _ if is_saved => (say!("world.paid-once"), Glyph::Money, Tone::Stage(Colour::Green)),
        OrderStatus::Open | OrderStatus::OnTime => return None,
        OrderStatus::Late => (say!("world.late"), Glyph::Hourglass, Tone::Stage(Colour::Yellow)),
        OrderStatus::Unserved => (say!("world.unserved"), Glyph::Cross, Tone::Dim),
        OrderStatus::NoGoods => (say!("world.no-goods"), Glyph::Cross, Tone::Lost),
        OrderStatus::PaidTwice => (say!("world.paid-twice"), Glyph::Money, Tone::Lost),
    };
    let text =
        if order.charges > 2 { say!("world.paid-often", count = order.charges) } else { text.to_owned() };
    Some(Popup { node: ANN, text: format!("{text} (#{})", order.number), glyph, tone, age })
}
