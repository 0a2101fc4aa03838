//! The rows of a node's card, written large at its disc.

use lightcone_engine::sim::{Item, NodeCard, Widget};

use super::layout::{Layout, Side};
use crate::instruments::cluster::board::{Board, Paint};
use crate::shape::{Anchor, Font, Point, Rect, Style};
use crate::stage::{CardView, widgets};
use crate::theme::Tone;

/// The least size of a row's text, in pixels.
const MIN_FONT: f64 = 11.0;

/// What a row holds; nothing for `false` and its like.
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
    // The cell's own box stands for a tuple's brackets.
    for cell in &mut cells {
        if let Some(inner) = cell.text.strip_prefix('(').and_then(|it| it.strip_suffix(')')) {
            cell.text = inner.to_owned();
        }
    }
    cells
}

/// A label and its cells in one line.
struct Line {
    label: String,
    cells: Vec<Item>,
    size: f64,
}

impl Line {
    fn label_font(&self) -> Font {
        Font::bold((0.72 * self.size).max(MIN_FONT))
    }

    fn label_width(&self) -> f64 {
        if self.label.is_empty() { 0.0 } else { self.label_font().width(&self.label) + 0.35 * self.size }
    }

    fn cell_width(&self, cell: &Item) -> f64 {
        Font::bold(self.size).width(&cell.text) + 0.8 * self.size
    }

    fn width(&self) -> f64 {
        self.label_width() + self.cells.iter().map(|cell| self.cell_width(cell) + 3.0).sum::<f64>()
    }

    /// The text shrinks first. Then the label goes, and last the oldest cells are counted.
    fn fit(&mut self, room: f64) {
        while self.width() > room && self.size > MIN_FONT {
            self.size -= 1.0;
        }
        if self.width() > room {
            self.label.clear();
        }
        let all = self.cells.len();
        while self.width() > room && self.cells.len() > 1 {
            self.cells.remove(0);
            self.label = format!("+{}", all - self.cells.len());
        }
        let left = room - self.label_width() - self.size;
        self.cells.iter_mut().for_each(|cell| cell.text = Font::bold(self.size).cut(&cell.text, left + 2.0));
    }
}

/// Draws the rows that have a value, each in its own place. Returns them in words. A traitor's are secret.
pub(super) fn draw(board: &mut Board<'_>, card: &NodeCard, layout: &Layout) -> Vec<String> {
    let (input, radius, side) = (board.input, board.radius, layout.sides[card.node.index()]);
    let (hub, size) = (board.beside(card.node, 0.0, 0.0), board.font().size());
    let is_own = |label: &&String| card.second_face.is_none() && input.row(card.node, label).is_some();
    let labels: Vec<String> = input.spec.fields.iter().filter(is_own).cloned().collect();
    let (rows, pitch, mut words) = (CardView::of(card.clone(), &labels).rows, 1.62 * size, Vec::new());
    board.pen.class("cluster-row");
    for (nth, (id, row)) in labels.iter().zip(rows).enumerate() {
        let mut line = Line { label: row.label.replace('_', " "), cells: cells(&row.widget), size };
        if line.cells.is_empty() || !board.shows(id) {
            continue;
        }
        words.push(format!("{} {}", line.label, widgets::says(&row.widget)));
        if line.cells[0].text == "true" {
            line.cells[0].text = std::mem::take(&mut line.label);
        }
        let tones: Vec<_> = line.cells.iter().map(|cell| super::tone(input, cell)).collect();
        let (reach, y) = (1.45 * radius, hub.y + pitch * (nth as f64 - (labels.len() - 1) as f64 / 2.0));
        line.fit(match side {
            Side::Left => hub.x - reach - 6.0,
            Side::Right => input.view.width - hub.x - reach - 6.0,
            Side::Above => input.view.width - 12.0,
            Side::Below => layout.width_below,
        });
        let extent = (line.width(), 1.45 * line.size);
        let middle = match side {
            Side::Left => Point::new(hub.x - reach - extent.0 / 2.0, y),
            Side::Right => Point::new(hub.x + reach + extent.0 / 2.0, y),
            Side::Above => hub.moved(0.0, -1.65 * radius - pitch / 2.0),
            Side::Below => hub.moved(0.0, 1.1 * radius + pitch * (nth as f64 + 0.5)),
        };
        let area = Rect::around(board.inside(middle, extent), extent);
        // A plate keeps the label legible on a pipe.
        let plate = Rect::around(area.middle(), (area.width + 6.0, area.height));
        board.pen.rect(plate, 0.3 * line.size, Style::fill(Tone::Panel).faint(0.85));
        let at = |x| Point::new(x, area.middle().y);
        if !line.label.is_empty() {
            board.pen.text(at(area.x + 1.0), &line.label, line.label_font(), Tone::Dim, Anchor::Start);
        }
        let mut x = area.x + line.label_width();
        for (cell, tone) in line.cells.iter().zip(&tones[tones.len() - line.cells.len()..]) {
            let own = Rect::new(x, area.y, line.cell_width(cell), area.height);
            let (style, ink) = Paint::Filled.styles(tone.unwrap_or(Tone::Lane));
            board.pen.rect(own, 0.3 * line.size, style);
            board.pen.text(own.middle(), &cell.text, Font::bold(line.size), ink, Anchor::Middle);
            x = own.right() + 3.0;
        }
    }
    words
}
