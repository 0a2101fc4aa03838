//! Computes a picture's dimensions: its margins, lane spacing and the space for node cards.

use lightcone_engine::base::NodeId;

use super::lanes::lane_name;
use crate::draw::{NAME_ROW_HEIGHT, name_row_count};
use crate::frame::Frame;
use crate::look;
use crate::overlays::{bands, question, spans::wires};
use crate::shape::Font;
use crate::source::Source;
use crate::stage::Staging;
use crate::stage::card::{self, Form, Size};
use crate::view::{Axis, Stack, View, Window};

/// Minimum distance between lanes, in pixels. The picture scrolls if the lanes then exceed its height.
const MIN_GAP: f64 = 22.0;
/// Minimum distance between lanes in a vertical diagram, in pixels. If the lanes do not all fit even at this
/// distance, `MIN_GAP` applies instead.
const MIN_VERTICAL_GAP: f64 = 11.0;
/// Minimum space outside the first and last lanes, in pixels.
pub(crate) const MIN_OUTSIDE: f64 = 26.0;
/// Minimum space outside the first and last lanes of two stacked diagrams, in pixels.
const MIN_STACKED_OUTSIDE: f64 = 20.0;
/// Minimum distance in pixels between lanes in a strip, the compact form of the space-time diagram.
const MIN_STRIP_GAP: f64 = 11.0;
/// Minimum distance in pixels between lanes in a strip that has a time ruler.
const MIN_RULED_GAP: f64 = 28.0;
/// Minimum outer margin of a strip, in pixels.
const MIN_STRIP_OUTSIDE: f64 = 8.0;
/// Distance between the lanes of one group, in pixels.
pub(super) const GROUPED_LANE_GAP: f64 = 8.0;
/// Height of the footer that holds the legend and the axis name, in pixels.
const FOOT: f64 = 18.0;
/// Height of the footer of the lower of two stacked diagrams, which has no legend, in pixels.
const STACKED_FOOT: f64 = 8.0;
/// Space in pixels between the current time on the axis and the nodes' state panels.
pub(super) const BEFORE_CARDS: f64 = 16.0;
/// Space in pixels below the cards of a vertical diagram, for the note that names their moment.
pub(super) const NOTE_ROOM: f64 = 12.0;
/// Space in pixels after the nodes' state panels.
const AFTER_CARDS: f64 = 10.0;
/// Picture width in pixels below which full cards do not fit beside the lanes, and may be docked below them.
const MAX_DOCKED_WIDTH: f64 = 500.0;
/// Height of the cards that a narrow, compact picture shows below its lanes, in pixels.
const BAR_HEIGHT: f64 = 28.0;
/// Minimum height per lane of a picture with such cards, in pixels.
const MIN_HEIGHT_PER_LANE: f64 = 44.0;
/// Maximum number of lanes for which the nodes' state panels (cards) have their full size. With more lanes,
/// cards that show no log shrink to one line.
const MAX_FULL_CARDS: usize = 6;
/// Minimum width of a card that shows a log, in pixels.
const MIN_LOG_CARD: f64 = 38.0;
const MAX_LOG_CARD: f64 = 316.0;
/// Minimum width of a compact picture whose cards are widened for their logs, in pixels.
const MIN_WIDTH_FOR_WIDE_LOGS: f64 = 900.0;

/// The dimensions of a picture, as computed by [`measure`].
pub(super) struct Measures {
    pub frame: Frame,
    /// The y coordinate of each node's lane, or `None` for a hidden node.
    pub y: Vec<Option<f64>>,
    /// The size of the node cards at the end of the lanes, if there are any.
    pub card: Option<Size>,
    /// The size and top edge of the node cards, if they are docked in a row below the lanes.
    pub dock: Option<(Size, f64)>,
}

pub(super) fn measure(source: &Source<'_>, view: &View, staging: &Staging<'_>) -> Measures {
    let (trace, is_vertical, axis) = (source.trace, view.look.is_vertical, view.drawn_axis());
    let seats = if staging.seats.is_empty() { &view.lanes } else { &staging.seats };
    let bands = view.look.bands(trace, source.index, seats);
    let (width, height) = if is_vertical { (view.height, view.width) } else { (view.width, view.height) };
    let ends_at_present = (view.is_strip || !staging.cards.is_empty()) && !trace.is_of_log();
    let window =
        view.window.map_or_else(|| whole(source, view, ends_at_present), |it| Window::new(it.from, it.to));
    let folds = staging.stretch.filter(|_| axis == Axis::TrueTime).unwrap_or_default();
    let mut frame = Frame {
        width,
        height,
        left: 0.0,
        right: 0.0,
        top: 0.0,
        bottom: 0.0,
        gap: 0.0,
        content_height: 0.0,
        axis,
        window,
        folds,
        is_vertical,
    };
    let sum = if staging.snapshot.is_some() { crate::overlays::snapshot::ROOM } else { 0.0 };
    // A proof or a sum goes above the lanes, or at the bottom of the screen in a vertical diagram.
    let proof = if view.is_strip { 0.0 } else { bands::room(source, view) + sum };
    // A lesson step that shows one node's view uses the dimensions of the outside view that reveals the
    // answer.
    let named_axis = if view.is_brief { view.axis } else { axis };
    let has_note = trace.is_timeless() || view.is_compact && folds.is_stretched();
    let foot = match view.stack {
        Stack::Upper => 0.0,
        Stack::Lower => STACKED_FOOT,
        Stack::Alone if is_vertical && named_axis == Axis::TrueTime && !has_note => 0.0,
        Stack::Alone => FOOT,
    };
    let (above, below, behind) = match is_vertical {
        true => (frame.ruler_room(), 2.0, foot + view.below + proof),
        false => (frame.ruler_room() + proof, foot + view.below, 0.0),
    };
    let docked = docked_size(&frame, &bands, view, staging).filter(|_| !staging.hides_cards);
    let below = below + docked.map_or(0.0, |size| size.height + 2.0);
    let dock = docked.map(|size| (size, height - below));
    let first = match view.is_strip && !is_vertical {
        true => space_strip(&mut frame, &bands, view.below),
        false => space_lanes(&mut frame, &bands, (above, below), view),
    };
    let text = |band: &Vec<NodeId>| lane_name(&look::band_name(trace, band), trace.names(), view, frame.gap);
    let wrapped = bands.iter().map(|band| Font::Bold.extra_height(&text(band))).fold(0.0, f64::max);
    let name = |band: &Vec<NodeId>| {
        let role = Font::Small.width(super::lanes::lane_role(band[0], view, staging, &frame));
        Font::Bold.width(&text(band)).max(role - 8.0)
    };
    let names: Vec<(f64, f64)> =
        (0..).zip(&bands).map(|(nth, band)| (frame.gap * f64::from(nth), name(band))).collect();
    frame.left = match is_vertical {
        true => 20.0 + wrapped + NAME_ROW_HEIGHT * name_row_count(&names) as f64,
        false => (24.0 + names.iter().map(|name| name.1).fold(16.0, f64::max)).max(view.margin),
    };
    let card = card_size(&frame, &bands, view, staging).filter(|_| dock.is_none() && !staging.hides_cards);
    // The Lab always leaves space for the cards' note, so that selecting a dot does not move it.
    let note = if staging.dots.is_some() || !staging.cards_note.is_empty() { NOTE_ROOM } else { 0.0 };
    let beside = match card {
        Some(card) if is_vertical => card.height + BEFORE_CARDS + 7.0 + note,
        Some(card) => card.width + BEFORE_CARDS + AFTER_CARDS,
        // The glow of a starburst at the end of the axis needs this space.
        None if dock.is_some() => 28.0,
        None => 18.0,
    };
    let wires = wires::room(source, view, &frame);
    let end = (width - behind - beside - wires - question_room(view, staging)).min(width - view.end_margin);
    frame.right = end.max(frame.left + 1.0);
    let (mut y, mut down) = (vec![None; trace.nodes()], first - view.scroll);
    for band in &bands {
        for (index, node) in band.iter().enumerate() {
            let is_vacant =
                staging.seats.contains(node) && !view.lanes.is_empty() && !view.lanes.contains(node);
            y[node.index()] = (!is_vacant).then_some(down + GROUPED_LANE_GAP * index as f64);
        }
        down += frame.gap + GROUPED_LANE_GAP * (band.len() - 1) as f64;
    }
    Measures { frame, y, card, dock }
}

/// Returns the width in pixels reserved for the `?` markers of a lesson question. They go between the end of
/// the axis and the nodes' state panels.
pub(super) fn question_room(view: &View, staging: &Staging<'_>) -> f64 {
    let is_wanted = staging.spotlight.as_ref().is_some_and(|light| light.has_question_room);
    if is_wanted && !view.is_strip { question::ROOM } else { 0.0 }
}

/// Spaces the lane groups evenly between the top and bottom margins. Returns the y coordinate of the first
/// lane.
fn space_lanes(frame: &mut Frame, bands: &[Vec<NodeId>], (above, below): (f64, f64), view: &View) -> f64 {
    let is_stacked = view.stack != Stack::Alone;
    let min_outside = if is_stacked { MIN_STACKED_OUTSIDE } else { MIN_OUTSIDE };
    let inside: f64 = bands.iter().map(|band| (band.len() - 1) as f64 * GROUPED_LANE_GAP).sum();
    let (room, gaps) = (frame.height - above - below - inside, bands.len().saturating_sub(1) as f64);
    let share = (room / (gaps + 1.0)).min((room - 2.0 * min_outside) / gaps.max(0.01));
    // The upper of two stacked diagrams cannot scroll.
    let is_tight = is_stacked || frame.is_vertical && share >= MIN_VERTICAL_GAP;
    frame.gap = share.clamp(if is_tight { MIN_VERTICAL_GAP } else { MIN_GAP }, view.gap_most.max(MIN_GAP));
    let outside = (frame.gap / 2.0).max(min_outside);
    (frame.top, frame.bottom) = (above + outside, frame.height - below - outside);
    let lanes = frame.gap * gaps + inside;
    frame.content_height = (frame.top + lanes + outside + below).max(frame.height);
    frame.top + (frame.bottom - frame.top - lanes).max(0.0) / 2.0
}

/// Spaces the lanes of a strip (the compact form of the space-time diagram) to fit its height. Leaves room
/// above them for a time ruler if possible. Returns the y coordinate of the first lane.
fn space_strip(frame: &mut Frame, bands: &[Vec<NodeId>], below: f64) -> f64 {
    let inside: f64 = bands.iter().map(|band| (band.len() - 1) as f64 * GROUPED_LANE_GAP).sum();
    let (count, room) = (bands.len().max(1) as f64, frame.height - below - inside);
    let has_ruler = room - frame.ruler_room() >= MIN_RULED_GAP * count;
    let above = if has_ruler { frame.ruler_room() } else { 0.0 };
    let outside = ((room - above) / count / 2.0).clamp(MIN_STRIP_OUTSIDE, MIN_OUTSIDE);
    frame.gap = ((room - above - 2.0 * outside) / (count - 1.0).max(1.0)).max(MIN_STRIP_GAP);
    (frame.top, frame.bottom) = (above + outside, frame.height - below - outside);
    let lanes = frame.gap * (count - 1.0) + inside;
    let spare = frame.bottom - frame.top - lanes;
    frame.content_height = frame.height - if spare < -0.5 { spare } else { 0.0 };
    frame.top + spare.max(0.0) / 2.0
}

/// Returns the size of the cards if they are docked below the lanes of a narrow picture. If all are, they
/// have the same size as in a vertical diagram.
fn docked_size(frame: &Frame, bands: &[Vec<NodeId>], view: &View, staging: &Staging<'_>) -> Option<Size> {
    if frame.is_vertical || frame.width >= MAX_DOCKED_WIDTH {
        return None;
    }
    if !view.docks_cards {
        let count = staging.subjects.len().min(2);
        if count == 0 || frame.height < MIN_HEIGHT_PER_LANE * bands.len() as f64 {
            return None;
        }
        let width = frame.width / count as f64 - 8.0;
        return Some(Size { form: Form::Bar, width, height: BAR_HEIGHT, rows: 2 / count });
    }
    let gap = frame.width / bands.len().max(1) as f64;
    let turned = Frame { is_vertical: true, width: frame.height, gap, ..*frame };
    card_size(&turned, bands, view, staging).filter(|size| size.rows > 0)
}

fn card_size(frame: &Frame, bands: &[Vec<NodeId>], view: &View, staging: &Staging<'_>) -> Option<Size> {
    let card = |band: &Vec<NodeId>| staging.cards.get(band[0].index()).filter(|_| band.len() == 1);
    let cards: Vec<_> = bands.iter().map(card).collect::<Option<_>>().filter(|_| frame.gap >= MIN_GAP)?;
    let rows = cards.iter().map(|card| card.rows.len()).max()?.max(staging.reserved_rows);
    let has_log = cards.iter().any(|card| card.log().is_some());
    let (across, along) = (frame.gap - 3.0, (0.4 * frame.width).min(140.0));
    if frame.is_vertical && has_log && (MIN_LOG_CARD..140.0).contains(&across) && along >= 90.0 {
        return Some(Size { form: Form::Upright, width: across, height: along, rows: rows.min(2) });
    }
    if frame.is_vertical {
        return Some(card::size(rows, true, (frame.gap - 4.0, 0.38 * frame.width)));
    }
    if view.is_compact && frame.width < MAX_DOCKED_WIDTH {
        // Only icons would fit, and they add nothing to the lanes' names.
        return None;
    }
    if let Some(size) = card::compact_size(rows, frame.gap - 4.0).filter(|_| view.is_compact) {
        let is_wide = has_log && frame.width >= MIN_WIDTH_FOR_WIDE_LOGS;
        return Some(if is_wide { Size { width: card::COMPACT_LOG_WIDTH, ..size } } else { size });
    }
    let height =
        if cards.len() > MAX_FULL_CARDS && !has_log { (frame.gap - 2.0).min(30.0) } else { frame.gap - 5.0 };
    let name = cards.iter().map(|card| Font::Title.width(&card.name)).fold(0.0, f64::max);
    let is_bare = rows == 0 && cards.iter().all(|card| card.job.is_empty());
    let width = if is_bare { (name + 72.0).min(0.2 * frame.width) } else { 0.34 * frame.width };
    let width = if view.is_compact { width.min(card::COMPACT_WIDTH) } else { width };
    let side = height.min(34.0);
    let has_room = width >= if is_bare { (name + 60.0).min(110.0) } else { 170.0 };
    Some(if has_room {
        let size = card::size(rows, false, (width, height));
        if has_log { Size { width: width.min(MAX_LOG_CARD), ..size } } else { size }
    } else {
        Size { form: Form::Icon, width: side, height: side, rows: 0 }
    })
}

/// Returns the axis range that covers the whole run, padded so that no event is on the edge. If
/// `ends_at_present` is set, a true-time axis ends at the current time without padding.
fn whole(source: &Source<'_>, view: &View, ends_at_present: bool) -> Window {
    let extent = source.index.extent(source.trace);
    match view.drawn_axis() {
        Axis::TrueTime => {
            let end = extent.to.max(view.present(source.trace.now()).0 as f64);
            Window::new(extent.from, if ends_at_present { end } else { end + 0.05 * (end - extent.from) })
        }
        Axis::Causal | Axis::Lamport => extent,
        Axis::Wall => Window::new(extent.from - 0.02 * extent.length(), extent.to + 0.05 * extent.length()),
    }
}
