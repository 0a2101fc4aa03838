//! Shows the states and beliefs of nodes over time.
//!
//! # What it does
//!
//! Draws each state or activity that a node's program reports as a solid band on its lane, and each belief as
//! a dashed line beside the lane.
//!
//! # The assumption it breaks
//!
//! What a node believes is true. In fact, nobody tells it when things change.
//!
//! # What to look for
//!
//! A belief that continues although another lane shows that it is no longer true.
//!
//! # Sources
//!
//! The scene's own programs. Halpern and Moses 1990, "Knowledge and common knowledge in a distributed
//! environment".

use lightcone_engine::sim::{EventKind, Note, NoteKind};
use lightcone_words::{english, say};

use super::Overlay;
use super::key_state::{self, Strip};
use crate::layout::{LabelAttachment, PictureBuilder, Text, VisibleLane};
use crate::look::is_note_left_out;
use crate::picture::{Band, BandKind};
use crate::shape::{Font, Hit, Point};
use crate::theme::{Colour, Tone};
use crate::view::{Axis, ViewAs};

pub(super) const OVERLAY: Overlay = Overlay {
    id: "states",
    title: english!("overlay.states"),
    effect: english!("overlay.states-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("states.rs"),
    draw,
};

/// Maximum number of intervals drawn that show what state a node was in or what it believed.
const MAX_NOTES: usize = 300;
/// Half the height of a state band, in pixels.
const HALF: f64 = 10.0;
/// Distance in pixels from a lane to the first row of dashed lines that show what its node believes.
const FIRST_ROW_OFFSET: f64 = 24.0;
/// Spacing in pixels of the rows of dashed lines.
const ROW_SPACING: f64 = 21.0;
/// Minimum gap in pixels between consecutive dashed lines that show a node's beliefs in the same row.
const APART: f64 = 8.0;

fn draw(sheet: &mut PictureBuilder<'_>) {
    let strips = key_state::lay(sheet);
    draw_notes(sheet, &strips);
    key_state::label(sheet, &strips);
}

fn draw_notes(sheet: &mut PictureBuilder<'_>, strips: &[Strip<'_>]) {
    let mut drawn = 0;
    for row in sheet.rows.clone() {
        let (trace, without) = (sheet.source.trace, &sheet.view.without);
        let is_left_out = |note: &Note| is_note_left_out(trace, without, note);
        let is_known = |note: &Note| {
            note.node == row.node
                && !note.kind.is_operation()
                && !is_left_out(note)
                && match sheet.view.view_as {
                    ViewAs::Outside => true,
                    ViewAs::Node(own, _) => own == row.node,
                }
        };
        let notes: Vec<Note> = sheet.source.trace.notes().filter(is_known).collect();
        // The x coordinate up to which each row of beliefs is occupied.
        let mut lines: Vec<f64> = Vec::new();
        for note in notes {
            let Some((from, to)) = extent(sheet, &note) else { continue };
            // A belief that was replaced immediately is invisible, and its label would cover its successor's.
            let is_over_at_once = note.kind == NoteKind::Belief && to - from < 1.0;
            if note.to.is_some() && (is_over_at_once || to <= sheet.frame.left) {
                continue;
            }
            drawn += 1;
            if drawn > MAX_NOTES {
                return;
            }
            match note.kind {
                NoteKind::Stretch => draw_interval(sheet, row, &note, (from, to), strips),
                NoteKind::Belief => draw_belief(sheet, row, &note, (from, to), &mut lines),
                NoteKind::Write | NoteKind::Read | NoteKind::Cas | NoteKind::Append => {}
            }
        }
    }
}

fn draw_interval(
    sheet: &mut PictureBuilder<'_>,
    row: VisibleLane,
    note: &Note,
    (from, to): (f64, f64),
    strips: &[Strip<'_>],
) {
    let trace = sheet.source.trace;
    let (half, says) = (half_height(sheet), note.spoken(trace));
    if !name_inside(sheet, row, Text(&says, Font::Small, Tone::Stage(Colour::OnFill)), (from, to))
        && !is_redundant(sheet, note, &says)
    {
        let text = Text(&sheet.wrapped(&says, Font::Tag), Font::Tag, Tone::Ink);
        if follows_band(sheet, row, text, from) {
            name_successor(sheet, row, text, (from, to), note.to.is_none());
        } else {
            name_beside(sheet, row, text, (from, to));
        }
    }
    // States without a number get their colours in order of first occurrence.
    let mut states: Vec<&str> = Vec::new();
    for other in trace
        .notes()
        .take(MAX_NOTES)
        .filter(|it| it.kind == NoteKind::Stretch)
        .take_while(|it| it.words != note.words)
    {
        states.extend((!states.contains(&other.words)).then_some(other.words));
    }
    let tone = match note.number {
        Some(number) => Tone::conversation(number),
        // A second colour would contradict that of the key state.
        None => strips
            .iter()
            .find_map(|strip| strip.tone_under(row.node, (from, to)))
            .unwrap_or(Tone::conversation(states.len() as u32 + 1)),
    };
    let tone = if sheet.reach().is_some() { Tone::Concurrent } else { tone };
    let at = Point::new(from, row.y - half);
    let name = sheet.accessible_name(|| format!("{}: {says}", trace.shown_name(row.node)));
    sheet.picture.bands.push(Band {
        kind: BandKind::State,
        at,
        width: to - from,
        height: 2.0 * half,
        tone,
        name,
    });
}

/// Returns whether, in a compact diagram, `text` could cover another state's band just before `from`.
fn follows_band(sheet: &PictureBuilder<'_>, row: VisibleLane, text: Text<'_>, from: f64) -> bool {
    let is_near = |band: &Band| {
        band.kind == BandKind::State
            && (band.at.y..band.at.y + band.height).contains(&row.y)
            && band.at.x + band.width > from - sheet.label_size(text).x
    };
    sheet.view.is_compact && !sheet.frame.is_vertical && sheet.picture.bands.iter().any(is_near)
}

/// Labels a short band that follows another. The label must stay off the earlier band, which it would seem to name.
fn name_successor(
    sheet: &mut PictureBuilder<'_>,
    row: VisibleLane,
    text: Text<'_>,
    (from, to): (f64, f64),
    is_current: bool,
) {
    let (size, half) = (sheet.label_size(text), half_height(sheet));
    let after = is_current.then(|| Point::new(to + HALF + APART + size.x / 2.0, row.y));
    let across = row.outward * (half + 3.0 + size.y / 2.0);
    let beside = [from + size.x / 2.0, from.midpoint(to), to - size.x / 2.0]
        .into_iter()
        .flat_map(|x| [across, -across].map(|by| Point::new(x, row.y + by)))
        .filter(|at| at.x >= from);
    if !sheet.put_first(text, after.into_iter().chain(beside)) {
        sheet.picture.counts.unsaid += 1;
        sheet.picture.counts.unsaid_states += 1;
    }
}

/// Returns half the height of a band on a lane, in pixels.
pub(super) fn half_height(sheet: &PictureBuilder<'_>) -> f64 {
    let share = if sheet.view.is_strip { 0.47 } else { 0.3 };
    if sheet.frame.is_vertical { 6.0 } else { HALF }.min(sheet.frame.gap * share)
}

/// Places a label inside a shaded interval on a lane, between the event markers. `extent` is the interval's x
/// range. Returns whether there was space.
pub(super) fn name_inside(
    sheet: &mut PictureBuilder<'_>,
    row: VisibleLane,
    text: Text<'_>,
    extent: (f64, f64),
) -> bool {
    if !sheet.frame.has_ruler() {
        let Text(words, _, tone) = text;
        let (room, font) = (extent.1 - extent.0 - 16.0, Font::Small);
        // If `down 2 s so far` does not fit, show at least `down`.
        let first = words.split(' ').next().unwrap_or(words);
        let fitting = [words, first].into_iter().find(|it| font.width(it) <= room);
        if let Some(words) = fitting {
            sheet.set(Text(words, font, tone), Point::new(extent.0 + 10.0 + font.width(words) / 2.0, row.y));
        }
        return fitting.is_some();
    }
    let places = Vec::from_iter(sheet.along_band(text, extent, row.y));
    // In a compact diagram, only its own node's label may cover an outage.
    let owner = (sheet.view.is_compact && text.2 == Tone::Lost).then_some(Hit::Node(row.node));
    let tie = LabelAttachment { owner, ..LabelAttachment::default() };
    half_height(sheet) >= 7.0 && sheet.put_tied(text, &places, tie).is_some()
}

/// Places a label beside a band on a lane, preferably on the side facing the other lanes. In a vertical
/// diagram the label crosses the band.
pub(super) fn name_beside(
    sheet: &mut PictureBuilder<'_>,
    row: VisibleLane,
    text: Text<'_>,
    (from, to): (f64, f64),
) {
    let off = if sheet.frame.is_vertical { 0.0 } else { -row.outward * (half_height(sheet) + 12.0) };
    let middle = Point::new(from.midpoint(to), row.y);
    let across = [from.midpoint(to), to + 14.0, from - 14.0].map(|x| Point::new(x, row.y));
    let others = if sheet.frame.is_vertical {
        across.into()
    } else {
        sheet.beside(text, row, middle, half_height(sheet) + 2.0)
    };
    let places = sheet.along_band(text, (from, to), row.y + off).chain(others);
    sheet.say(text, places, middle);
}

fn draw_belief(
    sheet: &mut PictureBuilder<'_>,
    row: VisibleLane,
    note: &Note,
    (from, to): (f64, f64),
    lines: &mut Vec<f64>,
) {
    let is_tight = sheet.view.is_strip && sheet.frame.gap < 2.0 * FIRST_ROW_OFFSET;
    let max =
        ((sheet.frame.gap * 0.5 - FIRST_ROW_OFFSET) / ROW_SPACING).max(0.0) as usize + usize::from(!is_tight);
    let says = note.spoken(sheet.source.trace);
    let length = if sheet.frame.is_vertical { 20.0 } else { Font::Tag.extent(&says).0 };
    let end = to.max(from + length) + APART;
    let Some(line) = (0..max).find(|&line| lines.get(line).is_none_or(|taken| *taken <= from)) else {
        sheet.picture.counts.unsaid += 1;
        sheet.picture.counts.unsaid_states += 1;
        return;
    };
    match lines.get_mut(line) {
        Some(taken) => *taken = end,
        None => lines.push(end),
    }
    // In a vertical diagram, the axis is to the left of the first lane.
    let is_at_axis = sheet.frame.is_vertical && sheet.rows[0].node == row.node;
    let side = if is_at_axis { 1.0 } else { -row.outward };
    let y = row.y + side * (FIRST_ROW_OFFSET + ROW_SPACING * line as f64);
    // A strip has no space for many rows of beliefs.
    if sheet.view.is_strip
        && !(FIRST_ROW_OFFSET / 2.0..sheet.frame.height - FIRST_ROW_OFFSET / 2.0).contains(&y)
    {
        return;
    }
    let is_coloured = sheet.staging.coloured_nodes.contains(&row.node);
    let tone = if is_coloured { Tone::conversation(row.node.0.into()) } else { Tone::Accent };
    if !is_redundant(sheet, note, &says) {
        let text = Text(&says, Font::Tag, tone);
        let places = sheet.along_band(text, (from, to), y).chain([Point::new(from + length / 2.0, y)]);
        sheet.say(text, places, Point::new(from.midpoint(to), y));
    }
    let name = sheet.accessible_name(|| {
        say!("overlay.states-belief", node = sheet.source.trace.shown_name(row.node), says)
    });
    let at = Point::new(from, y - 3.0);
    sheet
        .picture
        .bands
        .push(Band { tone, ..Band::new(BandKind::Belief, at, (to - from).max(2.0), 6.0, name) });
}

/// Returns whether labelling the state interval `note` with `says` would repeat the label of the visible
/// event that started it.
fn is_redundant(sheet: &PictureBuilder<'_>, note: &Note, says: &str) -> bool {
    let trace = sheet.source.trace;
    let has_words =
        |event| matches!(trace.kind(event), EventKind::Local | EventKind::Decide | EventKind::Write);
    let is_shown = |event| sheet.picture.dots.iter().any(|dot| dot.event == event);
    note.began.is_some_and(|event| trace.spoken_label(event) == says && has_words(event) && is_shown(event))
}

/// Returns the visible x range of `note`, the recorded interval of a node's state, belief or operation. On a
/// logical-time axis, the range runs from its first event to its last. Returns `None` if it is not visible.
pub(super) fn extent(sheet: &PictureBuilder<'_>, note: &Note) -> Option<(f64, f64)> {
    let (frame, trace) = (&sheet.frame, sheet.source.trace);
    let now = sheet.view.present(trace.now());
    let (from, to) = match frame.axis {
        Axis::TrueTime => (frame.x(note.from.0 as f64), frame.x(note.to.unwrap_or(now).0 as f64)),
        Axis::Wall => {
            let x = |at| frame.x(trace.wall_at(note.node, at).0 as f64);
            (x(note.from), x(note.to.unwrap_or(now)))
        }
        Axis::Causal | Axis::Lamport => {
            let last = note.ended.or_else(|| trace.last_of(note.node).filter(|_| note.to.is_none()))?;
            (sheet.x(note.began?), sheet.x(last))
        }
    };
    let (from, to) = (from.max(frame.left), to.min(frame.right));
    (from <= to).then_some((from, to))
}
