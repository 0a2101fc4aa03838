//! Converts a positioned node card to shapes.

use lightcone_engine::sim::{NodeStatus, Widget};

use super::{COMPACT_HEAD, CardView, Form, HEAD, MIN_SIDE_BY_SIDE, PlacedCard, ROW, RowView, Size, round};
use crate::kit::chip::{centred, text_shape};
use crate::kit::icons;
use crate::shape::{Anchor, Figure, Font, Hit, Point, Shape, Style};
use crate::stage::{emblems, faces, log, widgets};
use crate::theme::{Colour, Tone};

/// Height in pixels of the mask icon before each state row of a Byzantine node. The mask shows which of the
/// node's two program copies the row belongs to.
const MASK: f64 = 16.0;
/// Width of the icon column on a full-size card, in pixels.
const ICON: f64 = 58.0;
/// Minimum width in pixels for the value in a row of node state, even if that leaves no space for
/// the row's label.
const MIN_VALUE_WIDTH: f64 = 44.0;

pub(super) type Shapes = Vec<(Shape, Style)>;

/// Draws a node card. Each card needs its own layer, because the order of its shapes matters.
pub(crate) fn figure(card: &PlacedCard) -> Figure {
    let (view, Size { form, width, height, .. }) = (&card.view, card.size);
    let is_red = view.is_broken || view.status == NodeStatus::Down;
    let round = (height / 3.0).min(12.0);
    let plate = |down: f64, more: f64| {
        centred(card.point(width / 2.0, height / 2.0 + down), width + more, height + more, round + more / 2.0)
    };
    let shadow = Style::fill(Tone::Stage(Colour::OnFill)).faint(0.045);
    let edge = if is_red {
        Style::line(Tone::Lost, 2.5)
    } else if view.is_blocked {
        Style::line(Tone::Stage(Colour::Amber), 2.5)
    } else {
        Style::line(Tone::Lane, 1.0).faint(0.6)
    };
    let mut shapes = vec![
        (plate(3.0, 4.0), shadow),
        (plate(2.0, 1.0), shadow.faint(0.07)),
        (plate(0.0, 0.0), Style::fill(Tone::Panel)),
        (plate(0.0, 0.0), edge),
    ];
    match form {
        Form::Round(radius, side) => shapes = round::draw(card, f64::from(radius), side),
        Form::Full => full(card, &mut shapes),
        Form::Compact => compact(card, &mut shapes),
        Form::Line => line(card, &mut shapes),
        Form::Bar => bar(card, &mut shapes),
        Form::Upright => vertical(card, &mut shapes),
        Form::Icon => icon(card, (width / 2.0, height / 2.0), width - 4.0, &mut shapes),
    }
    let figure =
        Figure { shapes, ..Figure::new("node-card", "", if is_red { Tone::Lost } else { Tone::Ink }) };
    figure.named(view.says(), Some(Hit::Node(view.node)))
}

/// Draws a card's icon in a square of length `side`. The icon is faded while the node is paused or down.
pub(super) fn icon(card: &PlacedCard, (x, y): (f64, f64), side: f64, shapes: &mut Shapes) {
    let opacity = if card.view.status == NodeStatus::Up { 1.0 } else { 0.35 };
    let rows = card.view.rows.iter().map(|row| &row.widget);
    let emblem = emblems::form(card.view.emblem, card.view.is_broken, rows);
    let own = match card.view.is_traitor {
        true => faces::pair(card.point(x, y), side),
        false => emblems::figure(emblem, card.view.icon, card.point(x, y), side).shapes,
    };
    shapes.extend(own.into_iter().map(|(shape, style)| (shape, style.faint(opacity))));
    // A round card shows its state at the top, so the crown moves aside.
    let (left, up) = if matches!(card.size.form, Form::Round(..)) { (0.38, 0.24) } else { (0.2, 0.5) };
    let crown = card.point(x - left * side, (y - up * side).max(4.0));
    shapes.extend(card.view.is_crowned.then(|| icons::crown(crown, (side / 40.0).max(0.75))));
}

/// Draws the node's state, or else its role, within the width `room`.
fn state(view: &CardView, at: Point, anchor: Anchor, room: f64) -> (Shape, Style) {
    let (text, font, tone) = match &view.state {
        Some(state) if view.status == NodeStatus::Down => (state.as_str(), Font::Bold, Tone::Lost),
        Some(state) if Font::Bold.width(state) <= room => (state.as_str(), Font::Bold, Tone::Ink),
        Some(state) => (state.as_str(), Font::Small, Tone::Ink),
        None if Font::Small.width(&view.job) <= room && !view.job.eq_ignore_ascii_case(&view.name) => {
            (view.job.as_str(), Font::Small, Tone::Dim)
        }
        None => ("", Font::Small, Tone::Dim),
    };
    text_shape(&cut_or_omitted(font, text, room), font, tone, at, anchor)
}

/// Truncates `text` to `width` pixels. Returns an empty string if only the ellipsis would remain.
fn cut_or_omitted(font: Font, text: &str, width: f64) -> String {
    Some(font.truncate(text, width)).filter(|cut| cut == text || cut != "…").unwrap_or_default()
}

fn full(card: &PlacedCard, shapes: &mut Shapes) {
    let (view, Size { width, height, .. }, rows) = (&card.view, card.size, card.rows());
    icon(card, (ICON / 2.0, height / 2.0), (height - 8.0).min(46.0), shapes);
    let y = if rows.is_empty() { height / 2.0 } else { 17.0 };
    let name = Font::Title.truncate(&view.name, width - ICON - 8.0);
    shapes.push(text_shape(&name, Font::Title, Tone::Ink, card.point(ICON, y), Anchor::Start));
    let room = width - ICON - Font::Title.width(&name) - 18.0;
    shapes.push(state(view, card.point(width - 10.0, y + 1.0), Anchor::End, room));
    let high = ((height - HEAD) / rows.len().max(1) as f64).min(ROW);
    for (index, row) in rows.iter().enumerate() {
        let y = HEAD - 4.0 + high * (index as f64 + 0.5);
        side_by_side(view, row, card.point(ICON, y), (width - ICON - 10.0, high), shapes);
    }
}

fn compact(card: &PlacedCard, shapes: &mut Shapes) {
    let Size { width, height, .. } = card.size;
    let view = &card.view;
    let y = COMPACT_HEAD / 2.0;
    icon(card, (17.0, y + 1.0), 20.0, shapes);
    let name = Font::Bold.truncate(&view.name, width - 40.0);
    shapes.push(text_shape(&name, Font::Bold, Tone::Ink, card.point(32.0, y), Anchor::Start));
    let room = width - Font::Bold.width(&name) - 45.0;
    // A state that would be truncated can still be read on the node's lane.
    if view.state.as_ref().is_none_or(|state| Font::Small.width(state) <= room) {
        shapes.push(state(view, card.point(width - 8.0, y), Anchor::End, room));
    }
    let index_row = card.size.index_row(view.rows.len());
    let pitch = (height - COMPACT_HEAD - index_row) / card.rows().len().max(1) as f64;
    for (index, row) in card.rows().iter().enumerate() {
        let shift = if view.log().is_some_and(|(place, _)| place <= index) { index_row } else { 0.0 };
        let y = COMPACT_HEAD - 2.0 + shift + pitch * (index as f64 + 0.5);
        side_by_side(view, row, card.point(8.0, y), (width - 16.0, pitch), shapes);
    }
}

fn line(card: &PlacedCard, shapes: &mut Shapes) {
    let (view, Size { width, height, .. }) = (&card.view, card.size);
    let name = Font::Bold.truncate(&view.name, width - 40.0);
    // Showing that a node is not running matters more than its icon.
    let state_width =
        view.state.as_deref().filter(|_| view.status != NodeStatus::Up).map(|it| Font::Bold.width(it));
    let has_icon = state_width.is_none_or(|needed| 50.0 + Font::Bold.width(&name) + needed <= width);
    if has_icon {
        icon(card, (17.0, height / 2.0), height - 3.0, shapes);
    }
    let (start, gap) = if has_icon { (34.0, 8.0) } else { (6.0, 3.0) };
    shapes.push(text_shape(&name, Font::Bold, Tone::Ink, card.point(start, height / 2.0), Anchor::Start));
    let left = start + Font::Bold.width(&name) + gap;
    let (middle, row) = (height / 2.0, card.rows().first());
    // Show the contents of the disk beside `down`, if there is space.
    let after = left + state_width.map_or(0.0, |needed| needed + gap);
    match row.filter(|_| state_width.is_none() || after + MIN_VALUE_WIDTH + 8.0 <= width) {
        Some(row) => {
            shapes.extend(state_width.map(|room| state(view, card.point(left, middle), Anchor::Start, room)));
            side_by_side(view, row, card.point(after, middle), (width - after - 8.0, height - 2.0), shapes);
        }
        None => shapes.push(state(view, card.point(width - gap, middle), Anchor::End, width - left - gap)),
    }
}

fn bar(card: &PlacedCard, shapes: &mut Shapes) {
    const GAP: f64 = 12.0;
    let (view, Size { width, height, .. }, rows) = (&card.view, card.size, card.rows());
    let name = Font::Bold.truncate(&view.name, 0.45 * width);
    let tone = if view.status == NodeStatus::Down { Tone::Lost } else { Tone::Ink };
    shapes.push(text_shape(&name, Font::Bold, tone, card.point(8.0, height / 2.0), Anchor::Start));
    let mut left = Font::Bold.width(&name) + 16.0;
    let spare = width - left - 8.0 - GAP * rows.len().saturating_sub(1) as f64;
    // Each row gets space in proportion to what it needs. A log can use any amount.
    let need = |row: &RowView| match row.widget {
        Widget::Log(_) => 0.5 * spare,
        _ => {
            Font::Small.width(&row.label) + 6.0 + widgets::draw(&row.widget, spare / rows.len() as f64).width
        }
    };
    let stretch = spare / rows.iter().map(need).sum::<f64>();
    for row in rows {
        let own = need(row) * if matches!(row.widget, Widget::Log(_)) { stretch } else { stretch.min(1.1) };
        // A whole value says more than the stumps of a label and a value.
        let label = if rows.len() == 1 && stretch < 1.0 { String::new() } else { row.label.clone() };
        let row = RowView { label, ..row.clone() };
        side_by_side(view, &row, card.point(left, height / 2.0), (own, height - 4.0), shapes);
        left += own + GAP;
    }
}

fn vertical(card: &PlacedCard, shapes: &mut Shapes) {
    let (view, width) = (&card.view, card.size.width);
    if width >= MIN_SIDE_BY_SIDE {
        icon(card, (26.0, 23.0), 36.0, shapes);
        shapes.push(text_shape(
            &Font::Bold.truncate(&view.name, width - 56.0),
            Font::Bold,
            Tone::Ink,
            card.point(52.0, 16.0),
            Anchor::Start,
        ));
        shapes.push(state(view, card.point(52.0, 32.0), Anchor::Start, width - 56.0));
        for (index, row) in card.rows().iter().enumerate() {
            side_by_side(
                view,
                row,
                card.point(8.0, 57.0 + 24.0 * index as f64),
                (width - 16.0, 24.0),
                shapes,
            );
        }
        return;
    }
    icon(card, (width / 2.0, 16.0), 27.0, shapes);
    let below = card.point(width / 2.0, 38.0);
    let tone = if view.status == NodeStatus::Down { Tone::Lost } else { Tone::Ink };
    let font = if Font::Bold.width(&view.name) <= width - 4.0 { Font::Bold } else { Font::Small };
    shapes.push(text_shape(&font.truncate(&view.name, width - 2.0), font, tone, below, Anchor::Middle));
    if let [above @ .., RowView { widget: Widget::Log(entries), .. }] = card.rows() {
        let top = if above.is_empty() { 48.0 } else { 68.0 };
        for mut row in above.iter().cloned() {
            // In `2 · follower`, there is only space for the number.
            if let Widget::Value(item) = &mut row.widget {
                item.text.truncate(item.text.find(" · ").unwrap_or(item.text.len()));
            }
            let drawn = widgets::draw(&row.widget, width - 6.0);
            if Font::Small.width(&row.label) + drawn.width + 10.0 <= width {
                side_by_side(view, &row, card.point(3.0, 56.0), (width - 6.0, 18.0), shapes);
            } else {
                let left = card.point((width - drawn.width) / 2.0, 56.0);
                shapes.extend(drawn.at(left));
            }
        }
        let room = (width - 4.0, card.size.height - top - 3.0);
        return shapes.extend(log::draw(entries, view.logs, card.point(2.0, top), room));
    }
    for (index, row) in card.rows().iter().enumerate() {
        let middle = card.point(width / 2.0, 64.0 + 37.0 * index as f64);
        shapes.extend(glow(row, centred(middle, width - 6.0, 36.0, 6.0)));
        let label = Font::Small.truncate(&row.label, width - 4.0);
        shapes.push(text_shape(
            &label,
            Font::Small,
            Tone::Dim,
            Point::new(middle.x, middle.y - 11.5),
            Anchor::Middle,
        ));
        let taken = row.face.map_or(0.0, |_| MASK);
        let drawn = widgets::draw(&row.widget, width - 8.0 - taken);
        let left = Point::new(middle.x - (drawn.width + taken) / 2.0, middle.y + 7.0);
        let left = Point::new(left.x + mask(row, left, shapes), left.y);
        shapes.extend(drawn.at(left));
    }
}

/// Draws a card row with its label on the left and its widget on the right. A long label is truncated to fit
/// the widget, and a replicated log takes the whole row.
pub(super) fn side_by_side(
    view: &CardView,
    row: &RowView,
    left: Point,
    (width, height): (f64, f64),
    shapes: &mut Shapes,
) {
    let middle = Point::new(left.x + width / 2.0, left.y);
    shapes.extend(glow(row, centred(middle, width + 10.0, height - 1.0, 6.0)));
    let taken = mask(row, left, shapes) * 1.2;
    let (left, width) = (Point::new(left.x + taken, left.y), width - taken);
    if let Widget::Log(entries) = &row.widget {
        let corner = Point::new(left.x, left.y - height.min(22.0) / 2.0);
        return shapes.extend(log::draw(entries, view.logs, corner, (width, height.min(22.0))));
    }
    let room = (width - Font::Small.width(&row.label) - 6.0).max(0.5 * width).max(width.min(MIN_VALUE_WIDTH));
    let drawn = widgets::draw(&row.widget, room);
    let label = cut_or_omitted(Font::Small, &row.label, width - drawn.width - 4.0);
    shapes.push(text_shape(&label, Font::Small, Tone::Dim, left, Anchor::Start));
    let at = Point::new(left.x + width - drawn.width, left.y);
    shapes.extend(drawn.at(at));
}

/// Draws the mask icon at the start of a Byzantine node's row. Returns the width used, which is 0 for other
/// rows.
fn mask(row: &RowView, left: Point, shapes: &mut Shapes) -> f64 {
    let Some(face) = row.face else { return 0.0 };
    shapes.extend(faces::mask(face, Point::new(left.x + 0.45 * MASK, left.y), MASK).shapes);
    MASK
}

fn glow(row: &RowView, shape: Shape) -> Option<(Shape, Style)> {
    (row.glow > 0.0).then(|| (shape, Style::fill(Tone::Accent).faint(0.16 * row.glow.min(1.0))))
}
