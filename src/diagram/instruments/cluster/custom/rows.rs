//! Draws the rows of a node's card in large type next to its disc.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Item, NodeCard, Widget};

use super::layout::{Layout, ROW, Side};
use super::{drawings, listed, listing, things, vector};
use crate::instruments::Input;
use crate::instruments::cluster::board::{ClusterBuilder, Paint};
use crate::shape::{Anchor, Font, Point, Rect, Style};
use crate::stage::{CardView, widgets};
use crate::theme::Tone;

/// Minimum font size of a row, in pixels.
const MIN_FONT: f64 = 11.0;
/// Minimum width to which a list item's text may be truncated, in pixels.
const MIN_CUT_TEXT: f64 = 22.0;
/// Height of the shopping cart illustration, in rows.
const CART_ROWS: usize = 4;
/// Margin between the rows and the sides of the picture, in pixels.
const MARGIN: f64 = 8.0;

/// Returns the height, in rows, of the cart or code listing above a node's state rows.
fn block_rows(input: &Input<'_>) -> usize {
    input.spec.option("cart").map_or_else(|| listed(input, "code").count(), |_| CART_ROWS)
}

/// Returns the number of rows for which each node needs space.
pub(super) fn count(input: &Input<'_>) -> usize {
    block_rows(input) + field_rows(input, &input.spec.fields)
}

/// Returns the height of `fields` in rows. A vector timestamp needs a second row for its headings.
fn field_rows(input: &Input<'_>, fields: &[String]) -> usize {
    fields.len() + usize::from(vector::position(input, fields).is_some())
}

/// Draws a node's cart or code listing, if it has one, and returns its bounding box.
fn block(board: &mut ClusterBuilder<'_>, card: &NodeCard, layout: &Layout) -> Option<Rect> {
    let (input, radius, hub) = (board.input, board.radius, board.beside(card.node, 0.0, 0.0));
    let is_cart = input.spec.option("cart").is_some();
    let mut lines = listed(input, "code").filter_map(|row| input.row(card.node, row));
    if !is_cart && lines.all(|line| cells(line).is_empty()) {
        return None;
    }
    let (height, reach) = (ROW * radius * count(input) as f64, 1.45 * radius);
    let (middle, width) = match layout.sides[card.node.index()] {
        Side::Left => (hub.moved(-input.view.width, 0.0), hub.x - reach - MARGIN),
        Side::Right => (hub.moved(input.view.width, 0.0), input.view.width - hub.x - reach - MARGIN),
        Side::Above | Side::Below => (
            hub.moved(0.0, 1.3 * radius + height / 2.0),
            layout.width_below.min(radius * if is_cart { 4.2 } else { 6.4 }),
        ),
    };
    let margin = if input.is_narrow() { MARGIN } else { 4.0 * MARGIN };
    let all =
        Rect::around(board.inside(middle, (width + 2.0 * margin - 4.0, height + MARGIN)), (width, height));
    let area = Rect { height: ROW * radius * block_rows(input) as f64, ..all };
    if is_cart {
        things::cart(board, card.node, area);
    } else {
        listing::draw(board, card.node, area);
    }
    Some(area)
}

/// Returns the items in one row of a node's state panel (card). Empty values such as `false`, `None` and `[]`
/// are omitted.
pub(super) fn cells(widget: &Widget) -> Vec<Item> {
    let mut cells = match widget {
        Widget::Value(item) => vec![item.clone()],
        Widget::Keys(slots) => slots.iter().flatten().cloned().collect(),
        Widget::Queue(items) => items.clone(),
        Widget::Vector { cells, .. } => cells.iter().map(|cell| Item::new(cell.to_string())).collect(),
        Widget::Log(entries) => entries.iter().map(|it| Item::new(&it.command).coloured(it.term)).collect(),
        Widget::Timer(None) => Vec::new(),
        other => vec![Item::new(widgets::says(other))],
    };
    cells.retain(|cell| !["", "false", "None", "{}", "[]"].contains(&cell.text.as_str()));
    // The cell's box replaces a tuple's parentheses.
    for cell in &mut cells {
        if let Some(inner) = cell.text.strip_circumfix('(', ')') {
            cell.text = inner.to_owned();
        }
    }
    cells
}

/// Moves the first node's per-peer values to the state panels (cards) of those peers, if the `spread` option
/// is set. The values come from its first displayed row. Returns `None` if there is nothing to move.
pub(super) fn spread(input: &Input<'_>, seated: &[NodeId], cards: &mut [NodeCard]) -> Option<()> {
    let (field, (owner, others)) =
        (input.spec.option("spread").and(input.spec.fields.first())?, seated.split_first()?);
    let rows = &mut cards[owner.index()].rows;
    let index = rows.iter().position(|row| row.label.as_str() == field)?;
    let Widget::Keys(slots) = rows[index].widget.clone() else { return None };
    let mut row = rows.remove(index);
    for (node, slot) in others.iter().zip(slots) {
        row.widget = Widget::Keys(vec![slot]);
        cards[node.index()].rows.push(row.clone());
    }
    Some(())
}

/// A state row laid out on one line: a label followed by value cells.
struct Line {
    label: String,
    cells: Vec<Item>,
    size: f64,
    /// The name of an illustration to draw for each cell instead of its text, if any.
    drawing: Option<&'static str>,
}

impl Line {
    fn label_font(&self) -> Font {
        Font::bold((0.72 * self.size).max(MIN_FONT))
    }

    fn label_width(&self) -> f64 {
        if self.label.is_empty() { 0.0 } else { self.label_font().width(&self.label) + 0.35 * self.size }
    }

    fn cell_width(&self, cell: &Item) -> f64 {
        self.drawing
            .map_or_else(|| Font::bold(self.size).width(&cell.text) + 0.8 * self.size, |_| 1.5 * self.size)
    }

    fn width(&self) -> f64 {
        self.label_width() + self.cells.iter().map(|cell| self.cell_width(cell) + 3.0).sum::<f64>()
    }

    /// Shrinks the row to `room` pixels. In order, this reduces the font, drops the label, truncates single
    /// words, and replaces the oldest cells with a count.
    fn fit(&mut self, room: f64) {
        while self.width() > room && self.size > MIN_FONT {
            self.size -= 1.0;
        }
        if self.width() > room {
            self.label.clear();
        }
        let all = self.cells.len();
        let share = (room - self.label_width()) / all as f64 - self.size - 3.0;
        let are_words = self.cells.iter().all(|cell| cell.text.chars().all(char::is_alphabetic));
        if self.width() > room && are_words && share >= MIN_CUT_TEXT {
            self.cells
                .iter_mut()
                .for_each(|cell| cell.text = Font::bold(self.size).truncate(&cell.text, share));
        }
        while self.width() > room && self.cells.len() > 1 {
            self.cells.remove(0);
            self.label = format!("+{}", all - self.cells.len());
        }
        let left = room - self.label_width() - self.size;
        self.cells
            .iter_mut()
            .for_each(|cell| cell.text = Font::bold(self.size).truncate(&cell.text, left + 2.0));
    }
}

/// Draws a node's non-empty state rows, each at a fixed position, and returns them as text. The rows of a
/// node shown as a Byzantine traitor are hidden.
pub(super) fn draw(board: &mut ClusterBuilder<'_>, card: &NodeCard, layout: &Layout) -> Vec<String> {
    let (input, radius, side) = (board.input, board.radius, layout.sides[card.node.index()]);
    let (hub, size) = (board.beside(card.node, 0.0, 0.0), board.font().size());
    let is_secret = card.second_face.is_some() && board.shows("masks");
    let is_own = |label: &&String| !is_secret && input.row(card.node, label).is_some();
    let labels: Vec<String> = input.spec.fields.iter().filter(is_own).cloned().collect();
    let (rows, pitch, mut words) = (CardView::of(card.clone(), &labels).rows, 1.62 * size, Vec::new());
    let block = if is_secret { None } else { block(board, card, layout) };
    let drawn = ["looks", "cart", "code", "tiles"].into_iter().flat_map(|option| listed(input, option));
    for row in drawn.filter(|row| !is_secret && !labels.iter().any(|own| own == row)) {
        let widget = input.row(card.node, row).filter(|it| !cells(it).is_empty());
        words.extend(widget.map(|it| format!("{} {}", row.replace('_', " "), widgets::says(it))));
    }
    for (nth, (id, row)) in labels.iter().zip(rows).enumerate() {
        board.pen.class("cluster-row");
        let drawing =
            things::illustration_for(input, id).filter(|_| listed(input, "cart").all(|row| row != id));
        let label = input.spec.option("spread").filter(|_| input.spec.fields.first() == Some(id));
        let mut line = Line {
            label: label.unwrap_or(&row.label).replace('_', " "),
            cells: cells(&row.widget),
            size,
            drawing,
        };
        if line.cells.is_empty() || !board.shows(id) {
            continue;
        }
        words.push(format!("{} {}", line.label, widgets::says(&row.widget)));
        if line.cells[0].text == "true" {
            line.cells[0].text = std::mem::take(&mut line.label);
        }
        let tones: Vec<_> = line.cells.iter().map(|cell| super::tone(input, cell)).collect();
        let down =
            pitch * (field_rows(input, &labels[..nth]) + field_rows(input, &labels[..=nth])) as f64 / 2.0;
        let (reach, y) = (1.45 * radius, hub.y + down - pitch * field_rows(input, &labels) as f64 / 2.0);
        let room = match side {
            Side::Left => hub.x - reach - 6.0,
            Side::Right => input.view.width - hub.x - reach - 6.0,
            Side::Above => input.view.width - 12.0,
            Side::Below => layout.width_below,
        };
        let as_vector = vector::extent(input, &line.cells, size, room)
            .filter(|_| vector::position(input, &labels) == Some(nth));
        let extent = as_vector.unwrap_or_else(|| {
            line.fit(room);
            (line.width(), 1.45 * line.size)
        });
        let middle = match side {
            Side::Left => Point::new(hub.x - reach - extent.0 / 2.0, y),
            Side::Right => Point::new(hub.x + reach + extent.0 / 2.0, y),
            Side::Above => hub.moved(0.0, -1.65 * radius - pitch / 2.0),
            Side::Below => hub.moved(0.0, 1.1 * radius + down),
        };
        let middle = block.map_or(middle, |block| {
            let is_code = input.spec.option("cart").is_none();
            let x = if is_code { block.x + 3.0 + extent.0 / 2.0 } else { block.middle().x };
            Point::new(x, block.bottom() + 4.0 + down)
        });
        let area = Rect::around(board.inside(middle, (extent.0 + MARGIN, extent.1)), extent);
        if as_vector.is_some() {
            vector::draw(&mut board.pen, input, &line.cells, size, area);
            continue;
        }
        // A backing plate keeps the label legible on top of a link.
        let plate = Rect::around(area.middle(), (area.width + 6.0, area.height));
        board.pen.rect(plate, 0.3 * line.size, Style::fill(Tone::Panel).faint(0.85));
        let at = |x| Point::new(x, area.middle().y);
        if !line.label.is_empty() {
            board.pen.text(at(area.x + 1.0), &line.label, line.label_font(), Tone::Dim, Anchor::Start);
        }
        let mut x = area.x + line.label_width();
        for (cell, tone) in line.cells.iter().zip(&tones[tones.len() - line.cells.len()..]) {
            let own = Rect::new(x, area.y, line.cell_width(cell), area.height);
            x = own.right() + 3.0;
            if let Some(name) = drawing {
                drawings::draw(&mut board.pen, name, own.middle(), own.width / drawings::OBJECT_SIZE, *tone);
                continue;
            }
            let (style, ink) = Paint::Filled.styles(tone.unwrap_or(Tone::Lane));
            board.pen.rect(own, 0.3 * line.size, style);
            board.pen.text(own.middle(), &cell.text, Font::bold(line.size), ink, Anchor::Middle);
        }
    }
    words
}
