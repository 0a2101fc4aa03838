//! Draws the other elements on and between the rows: client calls, states that name a role holder, partitions
//! and the latest claim violation.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Note, NoteKind, SpanKind};
use lightcone_words::{say, translate};

use super::rows::{Rows, draw_fitted_text};
use crate::instruments::pen::Pen;
use crate::instruments::{Rect, timeline};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};

/// Draws the rows of nodes that cannot hold the role (such as leader): their calls, and any state that refers
/// to a role holder. Returns the areas that labels must avoid.
pub(super) fn draw(pen: &mut Pen, rows: &Rows<'_>) -> Vec<Rect> {
    let (trace, mut taken) = (rows.input.trace(), Vec::new());
    for note in trace.notes().filter(|note| rows.tone(note.node).is_none()) {
        let Some(area) = rows.span(note.node, note.from, note.to) else { continue };
        let named = note.number.filter(|_| note.kind == NoteKind::Stretch && note.words.contains("{}"));
        if matches!(note.kind, NoteKind::Read | NoteKind::Write) {
            call(pen, rows, &note, area, &mut taken);
        } else if let Some(tone) = named.and_then(|number| rows.tone(NodeId(number as u16))) {
            pen.class("bystander");
            pen.pale(area, 8.0, tone);
            draw_fitted_text(pen, area, &note.spoken(trace), Font::Bold, Tone::Ink);
        }
    }
    taken
}

/// Draws a bar from a call to its reply, with the label inside it or else beside it.
fn call(pen: &mut Pen, rows: &Rows<'_>, note: &Note<'_>, area: Rect, taken: &mut Vec<Rect>) {
    let has_keys = timeline::list(rows.input, "kept").len() > 1;
    let value = |number| if has_keys { format!("{} = {number}", note.words) } else { format!("{number}") };
    let text = match note.number.map(value) {
        None => say!("roles.waits").to_owned(),
        Some(value) if note.kind == NoteKind::Read => say!("register.reads", value),
        Some(value) => say!("register.writes", value),
    };
    let tone = note.number.map_or(Tone::Lane, Tone::conversation);
    let style = Style::fill(tone.filling()).edged(tone, 1.5);
    pen.class("call");
    pen.rect(
        Rect { width: area.width.max(5.0), ..area },
        6.0,
        if note.to.is_some() { style } else { style.dashed(&[6.0, 4.0]) },
    );
    if draw_fitted_text(pen, area, &text, Font::Larger, Tone::Stage(Colour::OnFill)) {
        return taken.push(area);
    }
    let font = if rows.input.is_narrow() { Font::Bold } else { Font::Large };
    let width = font.width(&text);
    let is_free = |place: &Rect| {
        rows.time.left <= place.x
            && place.right() <= rows.time.right
            && !taken.iter().any(|other| other.overlaps(*place))
    };
    let place = [area.x - width - 10.0, area.right() + 12.0]
        .map(|x| Rect { x, width, ..area })
        .into_iter()
        .find(is_free);
    if let Some(place) = place {
        pen.text(place.middle(), &text, font, tone, Anchor::Middle);
        taken.extend([place, area]);
    }
}

/// Draws a barrier between each pair of adjacent rows that a partition separates, and returns the barriers'
/// rectangles.
pub(super) fn partitions(pen: &mut Pen, rows: &Rows<'_>) -> Vec<Rect> {
    let mut walls = Vec::new();
    pen.class("partition");
    for span in rows.input.trace().spans().filter(|span| span.kind == SpanKind::Partition) {
        let Some((left, right)) = rows.time.extent(span.from, span.to) else { continue };
        for (index, pair) in rows.tracks.windows(2).enumerate() {
            let is_parted = span.nodes.contains(&pair[0].0) != span.nodes.contains(&pair[1].0);
            let Some(gap) = rows.gap(index).filter(|_| is_parted) else { continue };
            // The middle of a wide gap is reserved for the overlap's duration.
            let lift =
                if rows.roles.shows_overlap_total { (gap.height / 2.0).min(14.0) } else { gap.height / 2.0 };
            let wall = Rect::new(left, gap.bottom() - lift - 6.0, right - left, 12.0);
            pen.rect(wall, 3.0, Style::fill(Tone::Panel).edged(Tone::Lost, 1.2));
            pen.hatch(wall, Tone::Lost);
            walls.push(wall);
        }
    }
    walls
}

/// Labels a partition barrier at its start, or after any lost-message crosses there. Returns the label's box
/// if it fits.
pub(super) fn label_partition(pen: &mut Pen, rows: &Rows<'_>, wall: Rect, crosses: &[Rect]) -> Option<Rect> {
    let text = say!("span.partition");
    let size = Font::Reply.extent(text);
    let starts = [wall.x].into_iter().chain(crosses.iter().map(|cross| cross.right()));
    let starts = starts.filter(|x| wall.width > size.0 + 8.0 && (wall.x..wall.right()).contains(x));
    let mut places = starts.map(|x| Rect::around(Point::new(x + size.0 / 2.0 + 2.0, wall.middle().y), size));
    let is_free = |area: &Rect| {
        // The ends of the box are blank.
        let words = Rect::around(area.middle(), (size.0 - 15.0, 8.0));
        area.right() <= rows.input.view.width && !crosses.iter().any(|cross| cross.overlaps(words))
    };
    places.find(is_free).map(|area| pen.chip(area.middle(), text, Font::Reply, Tone::Lost))
}

/// Marks the last visible event that the lesson step highlights. If there is none, marks the last visible
/// violation of a checked property (claim). Returns the box of the mark's label, if it has one.
pub(super) fn breach(pen: &mut Pen, rows: &Rows<'_>) -> Option<Rect> {
    let (input, trace) = (rows.input, rows.input.trace());
    let place = |event| rows.span(trace.node(event), trace.at(event), Some(trace.at(event)));
    let broken = input
        .source
        .broken
        .iter()
        .filter(|mark| mark.event.index() < trace.len() && place(mark.event).is_some());
    let last = broken.max_by_key(|mark| (!mark.is_failure(), mark.event))?;
    let track = place(last.event)?;
    let is_last = rows.index_of(trace.node(last.event))? + 1 == rows.tracks.len();
    let (at, way) = if is_last {
        (Point::new(track.x, track.y), -1.0)
    } else {
        (Point::new(track.x, track.bottom()), 1.0)
    };
    pen.class("breach");
    if last.is_failure() {
        pen.burst(at, (track.height / 3.0).clamp(8.0, 15.0));
    } else {
        pen.circle(at, 10.0, Style::line(last.tone, 2.5));
    }
    // In a small picture, the text would displace the message labels, and the store's row already shows the
    // failure.
    if (input.is_narrow() || track.height < 48.0) && last.is_failure() && !rows.roles.stores.is_empty() {
        return None;
    }
    let font = if input.is_narrow() || track.height < 36.0 { Font::Badge } else { Font::Alarm };
    let text = font.truncate(translate(&last.says), input.view.width - 30.0);
    let (width, height) = font.extent(&text);
    Some(pen.chip(at.moved(width / 2.0 + 6.0, way * (height / 2.0 + 9.0)), &text, font, last.tone))
}
