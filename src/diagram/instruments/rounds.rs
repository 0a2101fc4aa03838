//! The `rounds` instrument. Each column shows, as a token, the value that each node broadcasts in one
//! exchange. Arrows between the columns show whose message each node receives first.

use lightcone_engine::base::{Duration, MessageId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Act, Engine, EventKind, Item, MessageRef};
use lightcone_words::{say, translate};

use super::pen::Pen;
use super::{Action, Effect, Input, Instrument, Rect, Target, TextTable};
use crate::network::large::snail;
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};

/// Extra delay added when the learner swaps two messages, so that the delayed one arrives strictly later.
const MARGIN: Duration = Duration::millis(1);
/// Maximum number of columns, in the phone layout and in the wide layout.
const MAX_COLUMNS: (u32, u32) = (5, 13);

/// One message of a broadcast. Its sequence number on its link determines its column.
struct RoundMessage {
    name: MessageRef,
    item: Item,
    /// The number in the message's label, if any.
    value: Option<u32>,
    sent: TrueTime,
    /// The actual or expected arrival time, or `None` if the message is lost.
    due: Option<TrueTime>,
    is_held: bool,
}

impl RoundMessage {
    fn read(input: &Input<'_>, engine: &Engine, message: MessageId) -> Option<Self> {
        let trace = input.trace();
        let (sent, name) = (trace.sent(message)?, trace.message_ref(message, 0));
        let expected =
            input.source.copies_in_flight(message).first().map(|packet| trace.now() + packet.remaining);
        let mut actions = engine.tape().actions().iter();
        Some(Self {
            name,
            item: engine
                .chip(message, trace.payload(message))
                .unwrap_or_else(|| Item::new(trace.label(sent))),
            value: trace.label_number(sent),
            sent: trace.at(sent),
            due: trace.first_arrival(message).map(|event| trace.at(event)).or(expected),
            is_held: actions.any(|action| matches!(action.act, Act::Delay(held, _) if held == name)),
        })
    }

    /// Returns the text with which the lesson step annotates this message, if any. Lesson files set it with
    /// the `ring` key.
    fn note<'a>(&self, input: &'a Input<'_>) -> Option<&'a str> {
        let trace = input.trace();
        let mut rings =
            input.source.broken.iter().filter(|mark| !mark.is_failure() && mark.event.index() < trace.len());
        let ring = rings
            .find(|mark| (trace.node(mark.event), trace.at(mark.event)) == (self.name.from, self.sent))?;
        Some(translate(&ring.says))
    }

    fn tone(&self) -> Tone {
        self.value.map_or(Tone::Lane, Tone::conversation)
    }
}

/// The layout of the table of broadcast values, with a row per node and a column per exchange.
struct Grid {
    nodes: Vec<NodeId>,
    columns: std::ops::Range<u32>,
    origin: Point,
    pitch: (f64, f64),
    radius: f64,
    font: Font,
}

impl Grid {
    /// Lays out the last `count` columns, or as many as the layout allows.
    fn new(input: &Input<'_>, count: u32) -> Self {
        let (trace, nodes, view) = (input.trace(), input.nodes(), input.view);
        let (left, font, max) = match input.is_narrow() {
            true => (46.0, Font::Bold, MAX_COLUMNS.0),
            false => (110.0, Font::Large, MAX_COLUMNS.1),
        };
        let count = count.min(max);
        let end = trace.message_ids().map(|message| trace.nth(message) + 1).max().unwrap_or(0).max(count);
        let head = 3.6 * font.size();
        let down =
            ((view.height - head - font.size()) / nodes.len().max(1) as f64).min(190.0).min(view.width / 3.0);
        let radius = (0.28 * down).min(0.27 * (view.width - left) / f64::from(count));
        let across = (view.width - left - 2.0 * radius - 1.5 * font.size()) / f64::from(count - 1);
        let top = (view.height + head - font.size() - down * (nodes.len() as f64 - 1.0)) / 2.0;
        Self {
            nodes,
            columns: end - count..end,
            origin: Point::new(left + radius, top),
            pitch: (across, down),
            radius,
            font,
        }
    }

    fn at(&self, node: NodeId, column: u32) -> Point {
        let row = self.nodes.iter().position(|own| *own == node).unwrap_or(0);
        self.origin.moved(self.pitch.0 * f64::from(column - self.columns.start), self.pitch.1 * row as f64)
    }
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    input.spec.check_options(&["columns", "swaps"])?;
    let count = input.spec.option("columns").unwrap_or("5").parse().ok().filter(|count| *count >= 2);
    let phases = &input.spec.fields;
    let (count, engine) =
        count.zip(input.engine).filter(|_| !phases.is_empty()).ok_or(say!("rounds.usage"))?;
    let (grid, trace, mut pen) = (Grid::new(input, count), input.trace(), Pen::new(input.view));
    let messages = trace.message_ids().filter(|message| grid.columns.contains(&trace.nth(*message)));
    let mut all: Vec<RoundMessage> =
        messages.filter_map(|message| RoundMessage::read(input, engine, message)).collect();
    all.retain(|told| grid.nodes.contains(&told.name.from) && grid.nodes.contains(&told.name.to));
    all.order_by_key(|told| told.due);
    let mut text_table = TextTable { head: vec![say!("votes.node").to_owned()], rows: Vec::new() };
    let mut targets = Vec::new();
    for &node in &grid.nodes {
        let (name, at) = (trace.shown_name(node), grid.at(node, grid.columns.start));
        let right = at.x - 1.15 * grid.radius;
        pen.text(
            Point::new(right, at.y),
            &grid.font.truncate(name, right),
            grid.font,
            Tone::Ink,
            Anchor::End,
        );
        text_table.rows.push(vec![name.to_owned()]);
    }
    // If the lesson step annotates some tokens, draw only the arrows into those.
    let is_noted = |told: &RoundMessage| told.note(input).is_some();
    let has_notes = all.iter().any(is_noted);
    let has_decided =
        |node| trace.events().any(|it| (trace.node(it), trace.kind(it)) == (node, EventKind::Decide));
    for column in grid.columns.clone().skip(1) {
        for &node in &grid.nodes {
            let told = sent_by(&all, node, column);
            if told.map_or_else(|| !has_notes && !has_decided(node), |it| !has_notes || is_noted(it)) {
                arrows(
                    &mut pen,
                    &grid,
                    input,
                    &heard_by(&all, node, column),
                    sent_by(&all, node, column - 1),
                );
            }
        }
    }
    for column in grid.columns.clone() {
        let round = say!("rounds.round", round = column as usize / phases.len() + 1);
        let opens_round = (column as usize).is_multiple_of(phases.len());
        if opens_round && all.iter().any(|told| told.name.nth == column) {
            let at = grid.at(grid.nodes[0], column).moved(0.0, -grid.radius - 2.6 * grid.font.size());
            pen.text(at, &round, grid.font, Tone::Ink, Anchor::Middle);
        }
        for (&node, row) in grid.nodes.iter().zip(&mut text_table.rows) {
            let heard = heard_by(&all, node, column);
            let Some(told) = sent_by(&all, node, column) else {
                if heard.iter().any(|told| told.sent < input.now()) && !has_decided(node) {
                    pen.text(grid.at(node, column), "?", Font::bold(grid.radius), Tone::Dim, Anchor::Middle);
                }
                row.push(String::new());
                continue;
            };
            let mut words = token(&mut pen, &grid, input, told, opens_round);
            if let Some(first) = heard.first() {
                words = say!("rounds.heard", words, from = trace.shown_name(first.name.from));
            }
            if let Some(action) =
                swap(&heard).filter(|_| input.is_network && input.spec.option("swaps") == Some("shown"))
            {
                let at = grid.at(node, column);
                pen.knob(at.moved(0.8 * grid.radius, 0.8 * grid.radius), (0.3 * grid.radius).max(10.0));
                let name = say!("rounds.swap", node = trace.shown_name(node), words);
                targets.push(Target {
                    action,
                    name,
                    area: Rect::around(at, (2.4 * grid.radius, 2.4 * grid.radius)),
                });
            }
            row.push(words);
        }
        text_table.head.push(round);
    }
    let drawing = pen.finish(say!("instrument.rounds"), say!("rounds.description").to_owned());
    Ok(Instrument { drawing, targets, text_table, ..Instrument::default() })
}

fn sent_by(all: &[RoundMessage], node: NodeId, column: u32) -> Option<&RoundMessage> {
    all.iter().find(|told| (told.name.from, told.name.nth) == (node, column))
}

/// Returns the messages sent to `node` in the previous broadcast step, `column - 1`, excluding lost ones.
fn heard_by(all: &[RoundMessage], node: NodeId, column: u32) -> Vec<&RoundMessage> {
    all.iter()
        .filter(|told| (told.name.to, told.name.nth + 1) == (node, column) && told.due.is_some())
        .collect()
}

/// Returns the action that swaps the arrival order of the first two messages in `heard`, by adding or
/// removing a delay.
fn swap(heard: &[&RoundMessage]) -> Option<Action> {
    let [first, second, ..] = heard else { return None };
    Some(match heard.iter().find(|told| told.is_held) {
        Some(held) => Action::Set(Effect::Delay(held.name), 0),
        None => Action::Set(
            Effect::Delay(first.name),
            (second.due?.since(first.due?) + MARGIN).0.try_into().ok()?,
        ),
    })
}

/// Draws an arrow for each message that a node is sent in one broadcast step, as far as it has travelled. The
/// first message to arrive is bold. So is the line from `own`, the node's own previous value.
fn arrows(
    pen: &mut Pen,
    grid: &Grid,
    input: &Input<'_>,
    heard: &[&RoundMessage],
    own: Option<&RoundMessage>,
) {
    let (Some(first), width) = (heard.first(), (0.11 * grid.radius).max(2.5)) else { return };
    let to = grid.at(first.name.to, first.name.nth + 1);
    let way = |sender: NodeId, told: &RoundMessage| {
        let from = grid.at(sender, told.name.nth);
        let whole = told.due.map_or(1, |due| due.since(told.sent).0.max(1));
        let share = (input.now().since(told.sent).0 as f64 / whole as f64).min(1.0);
        let rim = 1.2 * grid.radius / from.distance(to);
        (from.toward(to, rim), from.toward(to, rim + (1.0 - 2.0 * rim) * share))
    };
    pen.class("round-message");
    if let Some(own) = own {
        let (from, tip) = way(own.name.from, first);
        pen.line(from, tip, Style::line(own.tone(), width).faint(0.35));
    }
    for late in &heard[1..] {
        let (from, tip) = way(late.name.from, late);
        // The arrow stops short, because this message was still in flight when the first arrived.
        let tip = from.toward(tip, 0.75);
        if late.is_held && late.sent < input.now() {
            pen.arrow(from, tip, Style::line(late.tone(), 0.5 * width));
            // Keep the snail before the first crossing, which comes sooner on an arrow that passes another
            // row.
            let share = if (to.y - from.y).abs() > grid.pitch.1 { 0.17 } else { 0.4 };
            pen.figure(snail(from.toward(tip, share), (0.9 * grid.radius).max(22.0)));
        } else {
            pen.arrow(from, tip, Style::line(Tone::Lane, 1.2).faint(0.4));
        }
    }
    let (from, tip) = way(first.name.from, first);
    pen.arrow(from, tip, Style::line(first.tone(), width));
}

/// Draws the value that a node broadcasts, and returns a text description of it. The shape is a disc in the
/// first step of a round, and a square in later steps.
fn token(pen: &mut Pen, grid: &Grid, input: &Input<'_>, message: &RoundMessage, opens_round: bool) -> String {
    let (trace, node, radius) = (input.trace(), message.name.from, grid.radius);
    let (at, ink) = (grid.at(node, message.name.nth), Tone::Stage(Colour::OnFill));
    let (area, style) =
        (Rect::around(at, (2.0 * radius, 2.0 * radius)), Style::fill(message.tone().filling()));
    pen.class("round-token");
    let round = if opens_round { radius } else { 0.25 * radius };
    pen.rect(area, round, style.edged(message.tone(), 2.0));
    let large = if radius > 44.0 { Font::Giant } else { Font::bold(radius) };
    let (word, value) = message.item.text.split_once(' ').unwrap_or(("", &message.item.text));
    let decides = trace.events().any(|event| {
        (trace.node(event), trace.kind(event), trace.at(event)) == (node, EventKind::Decide, message.sent)
    });
    let word = if decides { "✓" } else { word };
    let small = Font::bold(0.36 * radius);
    pen.text(at.moved(0.0, -0.48 * radius), &small.truncate(word, 2.2 * radius), small, ink, Anchor::Middle);
    let font = if message.value.is_some() { large } else { Font::bold(0.55 * radius) };
    pen.text(at.moved(0.0, 0.27 * radius), &font.truncate(value, 2.2 * radius), font, ink, Anchor::Middle);
    let tosses = trace
        .notes()
        .any(|note| note.node == node && note.from == message.sent && note.words.starts_with("coin"));
    let (remark, tone) = match (decides, tosses, message.note(input)) {
        (false, _, Some(note)) => (note, Colour::Azure),
        (true, ..) => (say!("rounds.decided"), Colour::Green),
        (_, true, _) => (say!("rounds.coin"), Colour::Yellow),
        _ => return message.item.text.clone(),
    };
    pen.rect(area, round, Style::line(Tone::Stage(tone), 0.14 * radius));
    let font = if radius < 44.0 { Font::Badge } else { Font::Alarm };
    // All arrows reach the top row from below.
    let side = if node == grid.nodes[0] { -1.0 } else { 1.0 };
    pen.chip(at.moved(0.0, side * (radius + 0.8 * font.size())), remark, font, Tone::Stage(tone));
    format!("{}, {remark}", message.item.text)
}
