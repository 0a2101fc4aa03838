//! Draws card rows that hold lines of code as a listing, with each line's status at its end.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Item;

use super::{listed, rows, tone};
use crate::instruments::cluster::board::{ClusterBuilder, Paint};
use crate::shape::{Anchor, Font, Point, Rect, Style};
use crate::theme::Tone;

/// Width of a code listing, in multiples of its font size.
const WIDTH: f64 = 16.0;

/// Draws rows of a node's state as a code listing. A row's name ends in the line number. Its value is the
/// line of code, followed by an optional status after the last `)`.
pub(super) fn draw(board: &mut ClusterBuilder<'_>, node: NodeId, room: Rect) {
    let input = board.input;
    let pitch = (room.height - 8.0) / listed(input, "code").count() as f64;
    let font = Font::bold((room.width / WIDTH).min(0.7 * pitch));
    let (size, small) = (font.size(), Font::bold(0.85 * font.size()));
    board.pen.class("cluster-code");
    board.pen.card(room);
    for (nth, row) in listed(input, "code").enumerate() {
        let Some(cell) = input.row(node, row).and_then(|it| rows::cells(it).pop()) else { continue };
        let (code, state) = cell.text.split_at(cell.text.rfind(')').map_or(cell.text.len(), |it| it + 1));
        let line = Rect::new(room.x + 4.0, room.y + 5.0 + pitch * nth as f64, room.width - 8.0, pitch - 2.0);
        let (at, state) = (|x: f64| Point::new(x, line.middle().y), small.truncate(state.trim(), 4.0 * size));
        let badge = small.width(&state) + 0.7 * size;
        if !state.is_empty() {
            let tone = tone(input, &Item::new(&state)).unwrap_or(Tone::Lost);
            let (area, (style, ink)) =
                (Rect { x: line.right() - badge, width: badge, ..line }, Paint::Filled.styles(tone));
            board.pen.rect(line, 8.0, Style::fill(tone.filling()).faint(0.3));
            board.pen.rect(area, 8.0, style.edged(tone, 1.0));
            board.pen.text(area.middle(), &state, small, ink, Anchor::Middle);
        }
        let number = row.trim_start_matches(|sign: char| !sign.is_ascii_digit());
        board.pen.text(at(line.x + 0.65 * size), number, small, Tone::Dim, Anchor::Middle);
        let code = font.truncate(code, line.width - badge - 1.4 * size);
        board.pen.text(at(line.x + 1.4 * size), &code, font, Tone::Ink, Anchor::Start);
    }
}
