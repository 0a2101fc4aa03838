//! Shows any scene or program in the `cluster` instrument. The lesson arranges the nodes, and names the card
//! rows, events and messages to show.

mod drawings;
mod landscape;
mod layout;
mod listing;
mod rows;
mod things;
mod vector;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Item, NodeCard, NodeStatus};
use lightcone_words::{say, translate};

use self::layout::{Layout, Side};
use super::board::{ClusterBuilder, LIAR, ON_FILL, Paint};
use super::traffic::{self, Flight};
use crate::View;
use crate::instruments::{Input, Instrument};
use crate::network::large::{MessageShape, MessageStyle};
use crate::shape::{Font, Style};
use crate::stage::emblems;
use crate::theme::{Colour, Tone};

const OPTIONS: [&str; 23] = [
    "seats", "icons", "colours", "fill", "says", "crown", "keeps", "replies", "hearts", "eyes", "draws",
    "looks", "cart", "code", "tiles", "dawn", "spread", "pipes", "calls", "arrows", "columns", "vector",
    "column",
];
const MAX_ROWS: usize = 3;
/// Maximum number of nodes in a ring for which all links are drawn. A larger ring shows only links that carry
/// a message.
const MAX_MESHED: usize = 4;
/// How far a node can see along its links when the picture shows its point of view, as a fraction of the
/// link's length. Its incoming and outgoing messages are visible only within that distance.
const VISIBLE_FRACTION: f64 = 0.28;

fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|it| !it.is_empty())
}

fn listed<'a>(input: &Input<'a>, option: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    items(input.spec.option(option).unwrap_or_default())
}

/// Returns an item's colour according to the option `colours`, or the item's own colour if that option is not
/// set.
fn tone(input: &Input<'_>, item: &Item) -> Option<Tone> {
    let has = |word| item.text.split(|sign: char| !sign.is_alphanumeric()).any(|own| own == word);
    let number = match input.spec.option("colours") {
        Some(words) => (1..).zip(items(words)).find(|(_, word)| has(*word)).map(|(number, _)| number),
        None => item.colour,
    };
    if item.is_wrong { Some(Tone::Lost) } else { number.map(Tone::conversation) }
}

/// The node in a seat. It is `None` if the seat's name ends in `?`, and the run has no such node.
type Seat = Option<NodeId>;

/// Parses each `seats` option into a group of nodes. Also returns the node of every seat, in order.
fn groups(input: &Input<'_>) -> Result<(Vec<Vec<NodeId>>, Vec<Seat>), String> {
    let (trace, mut groups, mut seats) = (input.trace(), Vec::new(), Vec::new());
    for (_, names) in input.spec.options.iter().filter(|(name, _)| name == "seats") {
        let mut group = Vec::new();
        for name in names.split(',').map(str::trim) {
            let node = NodeId::first(input.cards.len()).find(|it| trace.name(*it) == name.trim_suffix('?'));
            if (node.is_none() && !name.ends_with('?')) || (node.is_some() && seats.contains(&node)) {
                return Err(say!("protocol.no-seat", name));
            }
            group.extend(node);
            seats.push(node);
        }
        if !group.is_empty() {
            groups.push(group);
        }
    }
    Ok((groups, seats))
}

fn check(input: &Input<'_>) -> Result<(), String> {
    input.spec.check_options(&OPTIONS)?;
    vector::check(input)?;
    let icons = || emblems::names().chain([LIAR]);
    if let Some(name) = listed(input, "icons").find(|name| !icons().any(|own| own == *name)) {
        return Err(say!("protocol.no-icon", name, known = icons().collect::<Vec<_>>().join(", ")));
    }
    let mut drawn = input.spec.options.iter().filter(|(name, _)| name.starts_with("draws"));
    if let Some((_, name)) = drawn.find(|(_, name)| drawings::find(name).is_none()) {
        return Err(say!("protocol.no-icon", name, known = Vec::from_iter(drawings::names()).join(", ")));
    }
    if input.spec.option("pipes").is_some_and(|value| value != "all") {
        return Err(say!("protocol.all-pipes").to_owned());
    }
    if input.spec.option("columns").is_some_and(|value| value != "always") {
        return Err(say!("protocol.always-columns").to_owned());
    }
    if input.spec.fields.len() > MAX_ROWS {
        return Err(say!("protocol.many-rows", most = MAX_ROWS));
    }
    let known: Vec<&str> =
        input.cards.iter().flat_map(|card| &card.rows).map(|it| it.label.as_str()).collect();
    let further = ["fill", "looks", "cart", "code", "tiles"].into_iter().flat_map(|it| listed(input, it));
    let mut rows = input.spec.fields.iter().map(String::as_str).chain(further);
    match rows.find(|row| !known.is_empty() && !known.contains(row)) {
        Some(name) => {
            let known = std::collections::BTreeSet::from_iter(known);
            Err(say!("protocol.no-row", name, known = Vec::from_iter(known).join(", ")))
        }
        None => Ok(()),
    }
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    check(input)?;
    let (groups, seats) = groups(input)?;
    let seated = groups.concat();
    let lanes: Vec<NodeId> = input.nodes().into_iter().filter(|node| seated.contains(node)).collect();
    if lanes.is_empty() {
        return Ok(ClusterBuilder::new(input, Vec::new(), 0.0).finish());
    }
    let view = View { lanes, ..input.view.clone() };
    let eyes = observer(input)?;
    let known = |card: &NodeCard| match eyes.is_none_or(|node| node == card.node) {
        true => card.clone(),
        false => NodeCard::named(card.node, &card.name),
    };
    let mut cards = Vec::from_iter(input.cards.iter().map(known));
    rows::spread(input, &seated, &mut cards);
    let input = &Input { view: &view, cards: &cards, ..*input };
    let height = view.height - things::tiles_height(input);
    let has_landscape = input.spec.option("dawn").is_some();
    let is_level = has_landscape || input.spec.option("columns").is_some();
    let layout = Layout::new(&groups, input.cards.len(), rows::count(input), (view.width, height), is_level);
    let mut board = ClusterBuilder::new(input, layout.points.clone(), layout.radius);
    board.obstacle_nodes = view.lanes.clone();
    if has_landscape {
        landscape::draw(&mut board, height, listed_events(input, "dawn").next().is_none());
    }
    things::tiles(&mut board);
    let (mut cards, mut flights) = (board.cards(), flights(input));
    if let Some(node) = eyes {
        flights.retain(|it| {
            it.name.from == node && it.share < VISIBLE_FRACTION
                || it.name.to == node && it.share > 1.0 - VISIBLE_FRACTION
        });
        flights.iter_mut().for_each(|flight| flight.is_lost = false);
    }
    let group = |card: &NodeCard| groups.iter().position(|group| group.contains(&card.node)).unwrap_or(0);
    for (nth, one) in cards.iter().enumerate() {
        for other in &cards[nth + 1..] {
            let ends = [one.node, other.node];
            let is_used = flights.iter().any(|it| ends.contains(&it.name.from) && ends.contains(&it.name.to));
            let is_meshed =
                groups.len() == 1 && seated.len() <= MAX_MESHED || input.spec.option("pipes").is_some();
            if is_used || is_meshed || group(one).abs_diff(group(other)) == 1 {
                match eyes {
                    Some(_) => board.open_pipe(one, other),
                    None => board.pipe(one, other),
                }
            }
        }
    }
    for card in cards.extract_if(.., |card| eyes.is_some_and(|node| node != card.node)) {
        unknown(&mut board, card);
    }
    flights.retain(|flight| !things::message(&mut board, flight));
    let icons: Vec<&str> = listed(input, "icons").collect();
    for card in &cards {
        let index = seats.iter().position(|seat| *seat == Some(card.node)).unwrap_or(0);
        disc(&mut board, card, icons.get(index).or(icons.last()).copied().unwrap_or_default());
    }
    let mut states: Vec<_> = cards.iter().map(|card| rows::draw(&mut board, card, &layout)).collect();
    for (card, states) in cards.iter().zip(&mut states) {
        states.extend(draw_status(&mut board, card));
        let is_free_below = layout.sides[card.node.index()] != Side::Below || rows::count(input) == 0;
        board.describe(card, states, if is_free_below { 1.25 } else { -1.2 });
    }
    board.draw_annotations();
    if !input.is_asking {
        draw_arrows(&mut board);
    }
    let font = if input.is_narrow() { board.small_font() } else { board.font() };
    traffic::draw(&mut board, &flights, |label, chip| {
        let has = |option| listed(input, option).any(|own| own == label);
        let text = if has("hearts") { String::new() } else { font.truncate(&chip.text, 0.45 * view.width) };
        let packing = if has("replies") { MessageShape::Reply } else { MessageShape::Chip };
        let plain = if packing == MessageShape::Reply { Tone::Ink } else { Tone::Lane };
        MessageStyle::plain(&text, packing, tone(input, chip).unwrap_or(plain))
    });
    Ok(board.finish())
}

/// Draws an arrow for each delivered message whose label is listed in the option `arrows`.
fn draw_arrows(board: &mut ClusterBuilder<'_>) {
    let (input, trace) = (board.input, board.input.trace());
    let arrivals = listed_events(input, "arrows").filter(|event| trace.kind(*event) == EventKind::Receive);
    board.pen.class("cluster-arrow");
    for (event, message) in arrivals.filter_map(|event| Some((event, trace.message(event)?))) {
        let (from, to) = (trace.sender(message), trace.receiver(message));
        if board.obstacle_nodes.contains(&from) && board.obstacle_nodes.contains(&to) {
            board.arrow(from, to, Tone::Stage(Colour::Green));
            let ends = format!("{} → {}", trace.shown_name(from), trace.shown_name(to));
            board.rows.push(vec![ends, trace.spoken_label(event)]);
        }
    }
}

/// Returns the node from whose point of view the picture is drawn, if any. The lesson names it in the option
/// `eyes`. The option `eyes asked` does the same, but only while a question is unanswered.
fn observer(input: &Input<'_>) -> Result<Option<NodeId>, String> {
    let name = input.spec.option("eyes").or(input.spec.option("eyes asked").filter(|_| input.is_asking));
    let node = |name| NodeId::first(input.cards.len()).find(|node| input.trace().name(*node) == name);
    name.map(|name| node(name).ok_or_else(|| say!("protocol.no-seat", name))).transpose()
}

/// Draws a node whose state the observer cannot see, as its name and a question mark.
fn unknown(board: &mut ClusterBuilder<'_>, card: &NodeCard) {
    let (at, radius) = (board.beside(card.node, 0.0, 0.0), board.radius);
    board.pen.class("cluster-unknown");
    board.pen.circle(at, 1.1 * radius, Paint::Filled.styles(Tone::Lane).0.dashed(&[7.0, 5.0]));
    board.text(at.moved(0.0, -0.25 * radius), "?", Font::bold(0.8 * radius), ON_FILL);
    board.text(at.moved(0.0, 0.55 * radius), &card.name, board.small_font(), ON_FILL);
    board.describe(card, &["?".to_owned()], 1.25);
}

/// Returns the messages to draw on the links. These are the messages in flight and the lost ones. Each link
/// also keeps its latest delivered message whose label is listed in the option `keeps`.
///
/// A delivered request listed in the option `calls` is drawn as lost if it got no reply, because a tick mark
/// would suggest success.
fn flights(input: &Input<'_>) -> Vec<Flight> {
    let (trace, mut flights) = (input.trace(), traffic::flights(input));
    let under_way = flights.len();
    for event in listed_events(input, "keeps").filter(|event| trace.kind(*event) == EventKind::Receive) {
        let Some(message) = trace.message(event) else { continue };
        let name = trace.message_ref(message, trace.received_copy(event));
        if !flights[under_way..].iter().any(|it| (it.name.from, it.name.to) == (name.from, name.to)) {
            let is_call = listed(input, "calls").any(|word| word == trace.label_word(event));
            let turn = trace.events_from(event.index());
            let mut turn = turn.take_while(|it| trace.turn_of(*it) == trace.turn_of(event));
            let is_lost = is_call && !turn.any(|it| trace.kind(it) == EventKind::Send);
            flights.push(Flight { is_lost, ..Flight::arrived(message, name) });
        }
    }
    flights.retain(|flight| flight.name.from != flight.name.to);
    flights
}

/// Returns the events so far whose label is listed in `option`, latest first.
fn listed_events<'a>(input: &'a Input<'_>, option: &'a str) -> impl Iterator<Item = EventId> + 'a {
    let trace = input.trace();
    trace.events().rev().filter(move |&event| {
        let sent = trace.message(event).and_then(|message| trace.sent(message)).unwrap_or(event);
        // A list item cannot contain a comma, so the part of the label before its number also matches.
        let stem = trace.label_word(sent).split(" {n},").next();
        trace.at(event) <= input.now()
            && listed(input, option).any(|word| Some(word) == stem || word == trace.label(sent))
    })
}

/// Returns the latest event at `node` whose label is listed in the lesson option named `option`. Events that
/// involve a message are ignored. Returns `None` if there is no such event, or if the node has crashed since.
fn latest(input: &Input<'_>, node: NodeId, option: &str) -> Option<EventId> {
    let trace = input.trace();
    let event =
        listed_events(input, option).find(|it| trace.node(*it) == node && trace.message(*it).is_none())?;
    let mut later = trace.events_from(event.index());
    (!later.any(|it| (trace.node(it), trace.kind(it)) == (node, EventKind::Crash))).then_some(event)
}

/// Returns the description of the last claim violation at a node, if any.
fn failure_label<'a>(input: &Input<'a>, node: NodeId) -> Option<&'a str> {
    let trace = input.source.trace;
    let mut failures =
        input.source.broken.iter().filter(|it| it.is_failure() && it.event.index() < trace.len());
    let own = failures.rfind(|it| trace.node(it.event) == node && !trace.is_of_all_nodes(it.event))?;
    Some(translate(&own.says))
}

/// Draws a node as its custom illustration, or else as a disc with an optional halo and failure starburst.
fn disc(board: &mut ClusterBuilder<'_>, card: &NodeCard, icon: &str) {
    let (input, at) = (board.input, board.beside(card.node, 0.0, 0.0));
    if let Some(name) = things::look(input, card) {
        return things::node(board, card, name);
    }
    let filling = input.spec.option("fill").and_then(|row| rows::cells(input.row(card.node, row)?).pop());
    if let Some(item) = filling.filter(|item| item.text != "0") {
        let tone = tone(input, &item).unwrap_or(Tone::Stage(Colour::Violet));
        board.pen.class("cluster-halo");
        board.pen.circle(at, 1.36 * board.radius, Style::fill(tone.filling()).edged(tone, 3.0));
    }
    let is_harmed = failure_label(input, card.node).is_some();
    if is_harmed {
        board.pen.class("cluster-harm");
        board.pen.burst(at, 1.42 * board.radius);
    }
    board.named_disc(card, icon, card.icon, -i8::from(is_harmed));
}

/// Draws a node's crown and the tag above it, which shows a failure, an outage or its latest event. Returns
/// their text descriptions.
fn draw_status(board: &mut ClusterBuilder<'_>, card: &NodeCard) -> Vec<String> {
    let (input, node) = (board.input, card.node);
    let said = latest(input, node, "says").map(|event| Item::new(input.trace().spoken_label(event)));
    let tag = match (failure_label(input, node), card.status) {
        (Some(harm), _) => Some((harm.to_owned(), Tone::Lost)),
        (_, NodeStatus::Down) => Some((say!("logs.crashed").to_owned(), Tone::Lost)),
        (_, NodeStatus::Paused) => Some((say!("span.paused").to_owned(), Tone::Ink)),
        _ => {
            said.map(|item| (tone(input, &item).unwrap_or(Tone::Ink), item.text)).map(|(tone, it)| (it, tone))
        }
    };
    let mut words = Vec::new();
    if latest(input, node, "crown").is_some() {
        board.crown(board.beside(node, -0.1, if tag.is_some() { -1.8 } else { -1.2 }));
        words.push(say!("protocol.leads").to_owned());
    }
    if let Some((text, tone)) = tag {
        let font = if input.is_narrow() { board.small_font() } else { board.font() };
        board.pen.class("cluster-says");
        let cut = font.truncate(&text, 0.9 * input.view.width);
        board.tag(board.beside(node, 0.0, -1.2), &cut, font, Paint::Solid, tone);
        words.push(text);
    }
    words
}
