//! Draws a node's key state, such as its term, as a tinted strip along its lane, labelled where it changes.
//!
//! A label has the strip's tint and no frame, and lies between the dots if it can. Timestamps have a frame, and
//! lie beside the lane.

use std::ops::Range;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_words::say;

use super::states::half_height;
use crate::layout::{PictureBuilder, Text, VisibleLane};
use crate::picture::{Band, BandKind};
use crate::shape::{Font, Point};
use crate::theme::Tone;
use crate::view::{Axis, ViewAs};

/// Distance from the middle of a dot to a label on its lane, in pixels.
const CLEAR: f64 = 8.0;
/// Distance between the candidate positions of a label, in pixels.
const STEP: f64 = 5.0;
/// Gap between two strips of a lane, in pixels.
const GAP: f64 = 2.0;
/// Minimum distance between lanes at which a label beside one cannot be taken for the other's, in pixels.
const MIN_LANE_GAP: f64 = 56.0;
/// Maximum number of a lane's states that the picture's description lists.
const MAX_DESCRIBED: usize = 8;

/// A change of a node's key state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyState {
    /// The node whose state changes.
    pub node: NodeId,
    /// The time of the change.
    pub at: TrueTime,
    /// The indices of the events of the step that made the change. Empty if it has none, as at the start.
    pub events: Range<usize>,
    /// The label of the new state, followed by ever shorter forms. Empty if the node has no key state now.
    pub labels: Vec<String>,
    /// The number that selects the colour, as on cards and arrows. `None` for a neutral strip.
    pub colour: Option<u32>,
}

/// The visible part of a lane during which a key state lasts.
pub(super) struct Strip<'a> {
    state: &'a KeyState,
    row: VisibleLane,
    from: f64,
    to: f64,
    tone: Tone,
    /// Whether the state still holds.
    is_current: bool,
}

impl Strip<'_> {
    /// Returns the strip's colour if it lies under the middle of the range `from..to` of `node`'s lane.
    pub(super) fn tone_under(&self, node: NodeId, (from, to): (f64, f64)) -> Option<Tone> {
        let covers = self.row.node == node && (self.from..self.to + GAP).contains(&from.midpoint(to));
        if covers { Some(self.tone) } else { None }
    }
}

/// Returns the event at whose dot a step of `node` is drawn, if the step has an event there.
pub(super) fn anchor(sheet: &PictureBuilder<'_>, node: NodeId, events: &Range<usize>) -> Option<EventId> {
    let trace = sheet.source.trace;
    let mut own = events.clone().map(|index| EventId(index as u32)).filter(|it| trace.node(*it) == node);
    own.clone().find(|event| !sheet.is_hidden(*event)).or_else(|| own.next())
}

/// Adds the strips to the picture, and describes them for screen readers.
pub(super) fn lay<'a>(sheet: &mut PictureBuilder<'a>) -> Vec<Strip<'a>> {
    let (staging, half) = (sheet.staging, half_height(sheet) + 1.0);
    let mut strips = Vec::new();
    for row in sheet.rows.clone() {
        if matches!(sheet.view.view_as, ViewAs::Node(own, _) if own != row.node) {
            continue;
        }
        let states = Vec::from_iter(staging.key_states.iter().filter(|it| it.node == row.node));
        let (first, name) = (strips.len(), sheet.source.trace.shown_name(row.node));
        let mut start = f64::MIN;
        for (index, &state) in states.iter().enumerate() {
            // A hidden event is not moved out of the way like a dot, so it may lie before an earlier one.
            start = start.max(start_x(sheet, state));
            let next = states.get(index + 1);
            let end = next.map_or_else(|| end_x(sheet, row.node), |next| start_x(sheet, next)).max(start);
            let Some(label) = state.labels.first() else { continue };
            name_dot(sheet, state, label);
            let (from, to) = (start.max(sheet.frame.left), (end - GAP).min(sheet.frame.right));
            let is_current = next.is_none() && end <= sheet.frame.right + 0.5;
            if start > sheet.frame.right + 0.5 || to <= from && !is_current {
                continue;
            }
            let tone = match state.colour {
                Some(colour) if sheet.reach().is_none() => Tone::conversation(colour),
                _ => Tone::Concurrent,
            };
            let (at, width) = (Point::new(from, row.y - half), (to - from).max(GAP));
            let name = sheet.accessible_name(|| format!("{name}: {label}"));
            sheet.picture.bands.push(Band {
                kind: BandKind::KeyState,
                at,
                width,
                height: 2.0 * half,
                tone,
                name,
            });
            strips.push(Strip { state, row, from, to: from + width, tone, is_current });
        }
        let own = &strips[first.max(strips.len().saturating_sub(MAX_DESCRIBED))..];
        if sheet.view.speaks && !own.is_empty() {
            let labels = Vec::from_iter(own.iter().map(|it| it.state.labels[0].as_str()));
            let states = labels.join(&format!("; {} ", say!("key-state.then")));
            sheet.sentences.push(format!("{name}: {states}."));
        }
    }
    strips
}

fn start_x(sheet: &PictureBuilder<'_>, state: &KeyState) -> f64 {
    match anchor(sheet, state.node, &state.events) {
        Some(event) => sheet.x(event),
        None if state.events.start == 0 => sheet.frame.left.min(time_x(sheet, state.node, state.at)),
        None => time_x(sheet, state.node, state.at),
    }
}

fn end_x(sheet: &PictureBuilder<'_>, node: NodeId) -> f64 {
    let now = sheet.view.present(sheet.source.trace.now());
    sheet.now_x().unwrap_or_else(|| time_x(sheet, node, now))
}

/// Returns the x coordinate of a time on a node's lane. On a logical axis, it is that of the latest event.
fn time_x(sheet: &PictureBuilder<'_>, node: NodeId, at: TrueTime) -> f64 {
    let (frame, trace) = (&sheet.frame, sheet.source.trace);
    match frame.axis {
        Axis::TrueTime => frame.x(at.0 as f64),
        Axis::Wall => frame.x(trace.wall_at(node, at).0 as f64),
        Axis::Causal | Axis::Lamport => {
            let mut earlier = std::iter::successors(trace.last_of(node), |event| trace.previous(*event));
            earlier.find(|event| trace.at(*event) <= at).map_or(frame.left, |event| sheet.x(event))
        }
    }
}

/// Adds the new state to the accessible name of the dot at which it begins.
fn name_dot(sheet: &mut PictureBuilder<'_>, state: &KeyState, label: &str) {
    if !sheet.view.speaks {
        return;
    }
    let event = anchor(sheet, state.node, &state.events);
    if let Some(dot) = sheet.picture.dots.iter_mut().find(|dot| Some(dot.event) == event) {
        dot.name += &format!("; {} {label}", say!("key-state.then"));
    }
}

/// Labels each strip with the longest form that fits.
pub(super) fn label(sheet: &mut PictureBuilder<'_>, strips: &[Strip<'_>]) {
    let mut explained = None;
    for strip in strips {
        // A bare number needs an earlier label on its lane. Neither it nor a vector must be taken for a timestamp.
        let has_stamps = sheet.view.shows("stamps");
        let allows_number = explained == Some(strip.row.node) && !has_stamps;
        let stands_alone =
            |text: &Text<'_>| text.0.contains(char::is_alphabetic) || text.0.starts_with('[') && !has_stamps;
        let forms = Vec::from_iter(strip.state.labels.iter().map(|it| Text(it, Font::State, strip.tone)));
        // A state that has just begun has no length yet, so its label may reach beyond the current time.
        let end = if strip.is_current { sheet.cards_begin - GAP } else { strip.to };
        let is_said = is_written(sheet, strip, &strip.state.labels[0])
            || forms
                .iter()
                .any(|text| (allows_number || stands_alone(text)) && put_inside(sheet, strip, *text, end))
            || strip.is_current
                && forms.iter().any(|text| stands_alone(text) && put_beside(sheet, strip, *text));
        if is_said {
            explained = Some(strip.row.node);
        } else {
            sheet.picture.counts.unsaid += 1;
            sheet.picture.counts.unsaid_states += 1;
        }
    }
}

/// Returns whether another label on the strip, such as `leads term 2`, already ends with `text`.
fn is_written(sheet: &PictureBuilder<'_>, strip: &Strip<'_>, text: &str) -> bool {
    sheet.picture.labels.iter().any(|label| {
        label.text.ends_with(text)
            && (label.at.y - strip.row.y).abs() < CLEAR
            && (strip.from..strip.to).contains(&label.at.x)
    })
}

/// Writes `text` at the first free place between the strip's start and `end`. Returns whether there was one.
fn put_inside(sheet: &mut PictureBuilder<'_>, strip: &Strip<'_>, text: Text<'_>, end: f64) -> bool {
    let length = sheet.label_size(text).x;
    let first = strip.from + if strip.from > sheet.frame.left { CLEAR } else { GAP };
    // The label of the current state must still touch its strip.
    let last = (end - length).min(strip.to + 2.0 * CLEAR);
    let starts = (0..).map(|nth| first + STEP * f64::from(nth)).take_while(|x| *x <= last);
    sheet.put_first(text, starts.map(|x| Point::new(x + length / 2.0, strip.row.y)))
}

fn put_beside(sheet: &mut PictureBuilder<'_>, strip: &Strip<'_>, text: Text<'_>) -> bool {
    let at = Point::new(strip.from.midpoint(strip.to), strip.row.y);
    sheet.frame.gap >= MIN_LANE_GAP
        && sheet.put(text, sheet.beside(text, strip.row, at, half_height(sheet) + 1.0)).is_some()
}
