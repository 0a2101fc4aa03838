//! Labels the nodes' decisions and actions, and messages that were late or delayed.
//!
//! # What it does
//!
//! Puts a tag (a short label) on each event marker with what its node did or decided, and notes which
//! messages were overtaken or delayed. A series of similar tags is merged into one with a count, as are tags
//! that do not fit.
//!
//! # The assumption it breaks
//!
//! An event's name tells you its consequences. In fact, only the arrows do.
//!
//! # What to look for
//!
//! The same result appearing twice.
//!
//! # Sources
//!
//! The scene's own programs.

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, EventId, NodeId, Sort};
use lightcone_engine::sim::{EventKind, Note, NoteKind};
use lightcone_words::{english, say};

use super::Overlay;
use super::letters;
use crate::layout::{LabelAttachment, LabelPriority, PictureBuilder, PlacedMark, Text};
use crate::picture::{Arrow, ArrowKind, BlockForm, Dot};
use crate::shape::{Anchor, Font, Hit, Point};
use crate::stage::spotlight::Spotlight;
use crate::theme::Tone;
use crate::words::rough;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "words",
    title: english!("overlay.words"),
    effect: english!("overlay.words-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("words.rs"),
    draw,
};

/// Maximum number of delayed messages that are labelled with their delay. With more, none is.
const MAX_DELAYS: usize = 6;
/// Minimum number of similar, overlapping event labels that are merged into one.
const MIN_SERIES: usize = 3;
/// Maximum width of an event label, in pixels.
const MAX_TAG_WIDTH: f64 = 220.0;
/// Minimum distance from a dot's centre to the label of its key event, in pixels.
const MIN_KEY_DISTANCE: f64 = 11.0;

/// The priority of an event label. Earlier variants claim space first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rank {
    /// The event is selected, or mentioned in the accompanying text.
    Named,
    Decision,
    Deed,
    Timer,
}

/// The label of an event marker.
struct Tag {
    spot: usize,
    text: String,
    /// The first of the events that the label describes.
    event: EventId,
}

fn draw(sheet: &mut PictureBuilder<'_>) {
    draw_tags(sheet, Rank::Decision);
    draw_tags(sheet, Rank::Deed);
    let (late, delayed) = (overtaken(sheet), draw_delays(sheet));
    for index in late {
        let arrow = &mut sheet.picture.arrows[index];
        if !arrow.name.is_empty() {
            arrow.name += say!("arrow.late");
        }
        // A delay label already implies that the message is late.
        if !delayed.contains(&index) && !arrow.is_hairline() {
            remark(sheet, index, Text(say!("arrow.late-label"), Font::Tag, Tone::Dim));
        }
    }
    draw_counts(sheet);
}

/// Places a note on or beside the arrow at `index`.
fn remark(sheet: &mut PictureBuilder<'_>, index: usize, text: Text<'_>) {
    let hit = Hit::Message(sheet.picture.arrows[index].message, sheet.picture.arrows[index].copy);
    let (mut places, feet) = (letters::along(sheet, index, text.1.extent(text.0)), sheet.on_arrow(index));
    // Leave the middle of the arrow for its chip.
    places.drain(..3.min(feet.len() - 1));
    sheet.put_tied(
        text,
        &places,
        LabelAttachment {
            owner: Some(hit),
            arrows: &[hit],
            leader_targets: &feet,
            need: LabelPriority::Wanted,
        },
    );
}

/// Places a label beside an event marker. Returns whether there was space.
fn put_tag(sheet: &mut PictureBuilder<'_>, text: Text<'_>, spot: &PlacedMark, is_named: bool) -> bool {
    let text = Text(&sheet.wrapped(&sheet.bounded(text.0, text.1), text.1), text.1, text.2);
    let is_needed = is_named || sheet.view.has_rows || sheet.view.is_export && !sheet.view.is_brief;
    let need = if is_needed { LabelPriority::Named } else { LabelPriority::Wanted };
    let tie = LabelAttachment {
        owner: Some(Hit::Event(spot.events[0])),
        leader_targets: &[spot.at],
        need,
        ..LabelAttachment::default()
    };
    let (shorter, is_written) = (sheet.abbreviations(text.0, text.1), sheet.view.has_written_labels);
    for words in [text.0].into_iter().chain(shorter.iter().map(String::as_str)) {
        let text = Text(words, text.1, text.2);
        if let Some(label) = sheet.put_tied(text, &sheet.beside(text, spot.row, spot.at, spot.clear), tie) {
            // A tap on the user's own label leads to its full text.
            label.hit = tie.owner.filter(|_| is_written);
            return true;
        }
    }
    false
}

/// Labels the events of [`Staging::key_events`](crate::Staging), even if no position is free.
pub(crate) fn draw_keys(sheet: &mut PictureBuilder<'_>) {
    let staging = sheet.staging;
    for (nth, (event, label)) in staging.key_events.iter().enumerate().filter(|_| !sheet.view.is_strip) {
        let Some(spot) = sheet.spots.iter().find(|spot| spot.events.contains(event)).cloned() else {
            continue;
        };
        let text = if nth == 0 {
            Text(label, Font::Badge, Tone::Accent)
        } else {
            Text(label, Font::Tag, Tone::Accent)
        };
        // Beside the ruler, only the smaller distance fits. Without it, the label would cover the dot's messages.
        let places =
            [spot.clear + 3.0, MIN_KEY_DISTANCE].map(|it| sheet.beside(text, spot.row, spot.at, it)).concat();
        let tie = LabelAttachment {
            owner: Some(Hit::Event(*event)),
            leader_targets: &[spot.at],
            ..LabelAttachment::default()
        };
        // A label far from its dot seems to describe another lane, which is worse than crossing an arrow.
        let adjacent = LabelAttachment { leader_targets: &[], need: LabelPriority::Named, ..tie };
        if sheet.put_tied(text, &places, adjacent).is_none() {
            sheet.put_required(&[text], &places, tie, places.first().copied().unwrap_or(spot.at));
        }
    }
}

/// Labels the events that are selected or mentioned in the text, before other labels take the space.
pub(crate) fn draw_named(sheet: &mut PictureBuilder<'_>) {
    if sheet.view.shows(OVERLAY.id) {
        draw_spotlight_tags(sheet);
        draw_tags(sheet, Rank::Named);
    }
}

fn given_tag<'a>(sheet: &PictureBuilder<'a>, event: EventId) -> Option<&'a String> {
    sheet.staging.spotlight.as_ref()?.tags.get(&event)
}

/// Places the labels that the highlight settings (the spotlight) assign to particular events. Simultaneous
/// events share a marker, so one marker may get several labels.
fn draw_spotlight_tags(sheet: &mut PictureBuilder<'_>) {
    let is_tagged = |spot: &&PlacedMark| spot.events.iter().any(|event| given_tag(sheet, *event).is_some());
    for spot in sheet.spots.iter().filter(is_tagged).cloned().collect::<Vec<_>>() {
        for &event in &spot.events {
            let Some(tag) = given_tag(sheet, event).filter(|tag| !tag.is_empty()) else { continue };
            if sheet.staging.key_events.iter().any(|(key, label)| *key == event && label == tag) {
                continue;
            }
            let is_written = put_tag(sheet, Text(tag, Font::Tag, Tone::Ink), &spot, true);
            sheet.picture.counts.unsaid += usize::from(!is_written);
        }
    }
}

/// Prepares a hint for each dimmed event that has no message.
pub(crate) fn add_hints(sheet: &mut PictureBuilder<'_>) {
    let trace = sheet.source.trace;
    for index in 0..sheet.picture.dots.len() {
        let Dot { event, at, is_dimmed, .. } = sheet.picture.dots[index];
        if is_dimmed
            && trace.message(event).is_none()
            && let Some(row) = sheet.row(trace.node(event))
        {
            let text = Text(&trace.spoken_label(event), Font::Tag, Tone::Ink);
            sheet.add_hint(Hit::Event(event), text, &sheet.beside(text, row, at, 8.0));
        }
    }
}

/// Truncates an event label to `MAX_TAG_WIDTH` pixels. In a lesson, labels are never truncated, and one wider
/// than the picture is not shown.
fn fitted(sheet: &PictureBuilder<'_>, text: &str) -> String {
    if sheet.is_sparse() { text.to_owned() } else { sheet.shortened(text, Font::Tag, MAX_TAG_WIDTH) }
}

/// Returns whether `event` begins a state band of the same name in a compact diagram, such as that of a leader.
/// The event's label is then the band's only one.
fn begins_role(sheet: &PictureBuilder<'_>, event: EventId) -> bool {
    let trace = sheet.source.trace;
    let is_own = |note: Note| {
        note.kind == NoteKind::Stretch
            && note.began == Some(event)
            && note.spoken(trace) == trace.spoken_label(event)
    };
    sheet.view.is_compact && trace.kind(event) == EventKind::Decide && trace.notes().any(is_own)
}

/// Returns the priority and label of event marker `index`, if it needs a label. If the marker stands for
/// several events, decisions and actions are preferred, then disk writes, then timers.
fn tag(sheet: &PictureBuilder<'_>, index: usize) -> Option<(Rank, Tag)> {
    let (trace, view, events) = (sheet.source.trace, sheet.view, &sheet.spots[index].events);
    let is_key = sheet.staging.key_events.iter().any(|(key, _)| events.contains(key));
    if is_key || events.iter().any(|event| given_tag(sheet, *event).is_some()) {
        return None;
    }
    let in_bar =
        |event| view.shows("operations") && sheet.source.index.operations(trace).ends.contains(&event);
    let has_callout = |event: EventId| {
        // A lesson's callout omits the line number at the start of a failure's label.
        let is_same = |says: &String| {
            let label = trace.spoken_label(event);
            let is_said = *says == label || label.split_once(": ").is_some_and(|(_, rest)| rest == says);
            is_said && !view.without.contains(says)
        };
        view.shows("verdicts") && sheet.source.broken.iter().any(|it| it.event == event && is_same(&it.says))
    };
    let weight = |event: EventId| match trace.kind(event) {
        EventKind::Local if has_callout(event) => None,
        EventKind::Decide | EventKind::Local => (!in_bar(event)).then_some(3),
        EventKind::Write => Some(2),
        EventKind::Timer | EventKind::ClockStep if !trace.is_of_log() => Some(1),
        // In an imported log every event has its own text, including sends and receives.
        _ => (trace.is_of_log() && !repeats_message_label(sheet, event)).then_some(3),
    };
    if let Some(event) = events.iter().copied().find(|event| begins_role(sheet, *event)) {
        return Some((Rank::Named, Tag { spot: index, text: trace.spoken_label(event), event }));
    }
    let heaviest = events.iter().filter_map(|&event| weight(event)).max()?;
    let named: Vec<EventId> =
        events.iter().copied().filter(|&event| weight(event) == Some(heaviest)).collect();
    let mut labels: Vec<String> =
        named.iter().map(|&event| trace.spoken_label(event)).filter(|it| !it.is_empty()).collect();
    labels.dedup();
    let text = match &labels[..] {
        [] => return None,
        [first, _, _, ..] if !view.is_export => format!("{first} +{}", labels.len() - 1),
        few => few.join(", "),
    };
    let is_chosen = |event: &EventId| {
        [view.selected_event(), view.second, view.focus].contains(&Some(*event))
            || view.named.contains(event)
            || sheet.staging.spotlight.as_ref().is_some_and(|light| light.named_events.contains(event))
    };
    let rank = match heaviest {
        _ if named.iter().any(is_chosen) => Rank::Named,
        1 => Rank::Timer,
        _ if named.iter().any(|&event| trace.kind(event) == EventKind::Decide) => Rank::Decision,
        _ => Rank::Deed,
    };
    Some((rank, Tag { spot: index, text: fitted(sheet, &text), event: named[0] }))
}

/// Places all event labels of the given priority.
pub(super) fn draw_tags(sheet: &mut PictureBuilder<'_>, rank: Rank) {
    let trace = sheet.source.trace;
    let all = (0..sheet.spots.len()).filter_map(|place| tag(sheet, place));
    let tags: Vec<Tag> = all.filter(|(own, _)| *own == rank).map(|(_, tag)| tag).collect();
    let tone = if rank == Rank::Timer { Tone::Dim } else { Tone::Ink };
    let touches = |one: &Tag, next: &Tag| {
        let (a, b) = (&sheet.spots[one.spot], &sheet.spots[next.spot]);
        let is_near = b.at.x - a.at.x < sheet.label_size(Text(&one.text, Font::Tag, tone)).x;
        let word = trace.label_word(one.event);
        rank != Rank::Named
            && a.row.node == b.row.node
            && is_near
            && word == trace.label_word(next.event)
            && !word.contains("{}")
    };
    let mut wanted: Vec<(PlacedMark, String, usize)> = Vec::new();
    for series in tags.chunk_by(touches) {
        if series.len() < MIN_SERIES {
            wanted.extend(series.iter().map(|tag| (sheet.spots[tag.spot].clone(), tag.text.clone(), 1)));
            continue;
        }
        // Braces are a placeholder only in a label that has a number to fill in.
        let is_template = trace.label_number(series[0].event).is_some();
        let words = trace
            .spoken(trace.label_word(series[0].event))
            .split([' ', ':'])
            .filter(|it| !(it.is_empty() || is_template && it.contains('{')));
        let text = format!("{} ×{}", fitted(sheet, &words.collect::<Vec<_>>().join(" ")), series.len());
        wanted.push((sheet.spots[series[series.len() / 2].spot].clone(), text, series.len()));
    }
    if sheet.view.is_compact && rank == Rank::Timer {
        // A periodic timer needs its label only once per lane.
        let mut seen = BTreeSet::new();
        wanted.retain(|(spot, text, _)| seen.insert((spot.row.node, text.clone())));
    }
    let mut left_out: Vec<(PlacedMark, usize)> = Vec::new();
    for (spot, text, count) in wanted {
        let is_named = |light: &Spotlight| spot.events.iter().any(|event| light.named_events.contains(event));
        let is_named = sheet.staging.spotlight.as_ref().is_some_and(is_named);
        if put_tag(sheet, Text(&text, Font::Tag, tone), &spot, is_named) {
            continue;
        }
        sheet.picture.counts.unsaid += count;
        match left_out.last_mut() {
            Some((first, all)) if first.row.node == spot.row.node && spot.at.x - first.at.x < 80.0 => {
                *all += count;
            }
            _ => left_out.push((spot, count)),
        }
    }
    let is_counted = rank != Rank::Timer && !sheet.is_sparse();
    for (spot, count) in left_out.into_iter().filter(|(_, count)| is_counted && *count > 1) {
        let text = Text(&format!("+{count}"), Font::Small, Tone::Dim);
        sheet.put(text, sheet.beside(text, spot.row, spot.at, spot.clear));
    }
}

/// Labels messages that were held back or spent most of their time being processed, since both look like high
/// latency. Returns the indices of their arrows.
fn draw_delays(sheet: &mut PictureBuilder<'_>) -> Vec<usize> {
    let trace = sheet.source.trace;
    let delay = |(index, arrow): (usize, &Arrow)| {
        let is_plain = matches!(arrow.kind, ArrowKind::Arrived | ArrowKind::InFlight) && !arrow.is_hairline();
        let fate = (is_plain && sheet.is_outside()).then(|| trace.fate(arrow.message))?;
        let [held, early, worked] = ["held back", "delivered early", "processor"].map(|effect| {
            let own = fate.iter().filter(|entry| entry.effect == effect && entry.copy == arrow.copy);
            Duration(own.map(|entry| entry.size).sum())
        });
        if held > early {
            return Some((index, say!("arrow.delayed-label", time = Duration(held.0 - early.0))));
        }
        let whole = trace.at(arrow.received?).since(trace.at(arrow.sent?));
        // A delay too short to be seen explains nothing in this picture.
        let is_seen = sheet.x(arrow.received?) - sheet.x(arrow.sent?) >= 3.0;
        (is_seen && !sheet.view.marks_waits && worked.0 > whole.0 / 2)
            .then(|| (index, say!("arrow.processor-label", time = rough(worked))))
    };
    let arrows = sheet.picture.arrows.iter().enumerate();
    let delays: Vec<(usize, String)> = arrows.filter_map(delay).take(MAX_DELAYS + 1).collect();
    if delays.len() > MAX_DELAYS {
        return Vec::new();
    }
    for (nth, (index, text)) in delays.iter().enumerate() {
        // A lesson shows each distinct label only once.
        if sheet.is_sparse() && delays[..nth].iter().any(|(_, earlier)| earlier == text) {
            continue;
        }
        remark(sheet, *index, Text(text, Font::Tag, Tone::Ink));
    }
    delays.into_iter().map(|(index, _)| index).collect()
}

/// Returns the indices of the arrows whose message was overtaken by a later one with the same sender and
/// receiver. Duplicates are ignored.
fn overtaken(sheet: &PictureBuilder<'_>) -> BTreeSet<usize> {
    let trace = sheet.source.trace;
    let way = |(place, arrow): (usize, &Arrow)| {
        let (sent, received) = (arrow.sent?, arrow.received?);
        let is_whole = arrow.copy == 0 && arrow.kind != ArrowKind::Through;
        is_whole.then(|| (trace.node(sent), trace.node(received), sent, received, place))
    };
    let mut ways: Vec<_> = sheet.picture.arrows.iter().enumerate().filter_map(way).collect();
    ways.order();
    let mut late = BTreeSet::new();
    // Walk backwards in send order, tracking the earliest arrival of any later message between the same
    // nodes.
    let mut first: Option<(NodeId, NodeId, EventId)> = None;
    for (from, to, _, received, place) in ways.into_iter().rev() {
        match first {
            Some((a, b, earliest)) if (a, b) == (from, to) && earliest < received => {
                late.insert(place);
            }
            _ => first = Some((from, to, received)),
        }
    }
    late
}

/// Labels each block of merged events with its count. The `×` prefix distinguishes the count from a
/// timestamp.
fn draw_counts(sheet: &mut PictureBuilder<'_>) {
    for index in 0..sheet.picture.blocks.len() {
        let block = &sheet.picture.blocks[index];
        let text = format!("×{}", block.events);
        if block.form == BlockForm::Bar
            && block.width > Font::Small.width(&text) + 6.0
            && block.height >= 11.0
        {
            let middle = Point::new(block.at.x + block.width / 2.0, block.at.y + block.height / 2.0 + 3.5);
            sheet.write(&text, Font::Small, Tone::Ink, &[(middle, Anchor::Middle)]);
        }
    }
}

/// Returns whether an event's label merely repeats that of the message it sends or receives.
fn repeats_message_label(sheet: &PictureBuilder<'_>, event: EventId) -> bool {
    let trace = sheet.source.trace;
    let message =
        trace.message(event).filter(|_| matches!(trace.kind(event), EventKind::Send | EventKind::Receive));
    let ends = message.map(|message| (trace.sent(message), trace.first_arrival(message)));
    match ends {
        Some((Some(sent), Some(received))) => trace.label(sent) == trace.label(received),
        Some(_) if trace.is_with_outside(event) => false,
        Some(_) => true,
        None => false,
    }
}
