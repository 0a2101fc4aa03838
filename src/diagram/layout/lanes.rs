//! Lays out the lanes with their names, the ruler, and the footer that names the axis.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, EventId, NodeId, Sort};
use lightcone_words::say;

use super::measure::GROUPED_LANE_GAP;
use super::{KnownEvents, PictureBuilder, Text, VisibleLane};
use crate::draw::ROLE_OFFSET;
use crate::fold::Folds;
use crate::frame::Frame;
use crate::overlays::spans::wires;
use crate::picture::{Band, BandKind, Counts, FoldMark, Lane};
use crate::shape::{Anchor, Font, Point, Rect};
use crate::source::Source;
use crate::stage::Staging;
use crate::theme::Tone;
use crate::view::{Axis, Selection, Sight, View, ViewAs};
use crate::{look, scale, words};

/// Maximum number of characters in a lane's name before it is shortened.
const MAX_NAME_CHARS: usize = 14;
/// Maximum width of a whole name in a picture with rows, as a multiple of the distance between lanes.
const MAX_NAME_GAPS: f64 = 1.5;
/// Minimum distance between lanes for their roles to be written, in pixels.
const MIN_ROLE_GAP: f64 = 36.0;

/// Finds the axis ranges in which no visible event occurs, so that they can be collapsed.
pub(super) fn folds(source: &Source<'_>, y: &[Option<f64>], sight: &KnownEvents) -> Folds {
    let (trace, index) = (source.trace, source.index);
    let shown: Vec<NodeId> = NodeId::first(trace.nodes()).filter(|node| y[node.index()].is_some()).collect();
    Folds::of(index.extent(trace), |piece| {
        let mut extent: Option<(f64, f64)> = None;
        for &node in &shown {
            let lane = index.lane(trace, node);
            let value = |place: usize| index.place(trace, EventId(lane[place]));
            for (first, last) in index.visible(trace, node, sight.limit(node), piece) {
                let (first, last) = (value(first), value(last - 1));
                let (from, to) = extent.unwrap_or((first, last));
                extent = Some((from.min(first), to.max(last)));
            }
        }
        extent
    })
}

/// Returns the name to write above or beside a lane. A picture with rows keeps a long name whole, unless it is
/// much wider than `gap`, the distance between lanes.
pub(super) fn lane_name(name: &str, others: &[String], view: &View, gap: f64) -> String {
    if view.is_export {
        return crate::export::wrap(name, Font::Bold);
    }
    let fits = view.has_rows && Font::Bold.width(name) <= MAX_NAME_GAPS * gap;
    if fits { name.to_owned() } else { shorten_name(name, others) }
}

/// Returns the role to write below the name of `node`'s lane. It is empty if there is no space, or if the name
/// already says it, as `Replica 1` does.
pub(super) fn lane_role<'s>(node: NodeId, view: &View, staging: &'s Staging<'_>, frame: &Frame) -> &'s str {
    let has_room = view.shows_roles && !frame.is_vertical && frame.gap >= MIN_ROLE_GAP;
    match staging.cards.get(node.index()) {
        Some(card) if has_room && !card.name.to_lowercase().starts_with(&card.job) => card.job.as_str(),
        _ => "",
    }
}

/// Shortens a long lane name. Normally the end is cut off, but the middle is cut if the prefix would not
/// distinguish the name from `others`.
fn shorten_name(name: &str, others: &[String]) -> String {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= MAX_NAME_CHARS {
        return name.to_owned();
    }
    let head = |count: usize| letters[..count].iter().collect::<String>();
    let beginning = head(MAX_NAME_CHARS - 1);
    if others.iter().filter(|other| other.starts_with(&beginning)).count() <= 1 {
        return beginning + "…";
    }
    let end: String = letters[letters.len() - MAX_NAME_CHARS / 2..].iter().collect();
    let start = head(MAX_NAME_CHARS / 2 - 1);
    let alike = || others.iter().filter(|other| *other != name && other.starts_with(&start));
    if !alike().any(|other| other.ends_with(&end)) {
        return format!("{start}…{end}");
    }
    // The names differ only in the middle, so show the words that differ.
    let is_sign = |it: char| !it.is_alphanumeric();
    let differs =
        |&(at, word): &(usize, &str)| alike().any(|other| other.split(is_sign).nth(at) != Some(word));
    let own: Vec<&str> =
        name.split(is_sign).enumerate().take(MAX_NAME_CHARS).filter(differs).map(|it| it.1).collect();
    format!("{start}…{}…", own.join("…").chars().take(2 * MAX_NAME_CHARS).collect::<String>())
}

impl PictureBuilder<'_> {
    /// Lays out the lanes and the axis.
    pub(super) fn lay_lanes(&mut self) {
        let frame = self.frame;
        self.lay_ruler();
        if !frame.is_vertical {
            // A strip without a ruler has space only for its band labels.
            let (right, bottom) = if frame.has_ruler() {
                (frame.width, frame.ruler() - 6.0)
            } else {
                (frame.right + 6.0, frame.height)
            };
            self.field.fill(Rect::between(Point::default(), Point::new(right, bottom)));
        }
        self.lay_folds();
        let in_sight = frame.top - 0.5 * frame.gap..=frame.height - 0.3 * frame.gap.min(58.0);
        let trace = self.source.trace;
        // Simultaneous events stack upwards from the lane, or from left to right in a vertical diagram.
        let outward = if frame.is_vertical { 1.0 } else { -1.0 };
        for node in NodeId::first(trace.nodes()) {
            if let Some(y) = self.y(node).filter(|y| in_sight.contains(y)) {
                self.rows.push(VisibleLane { node, y, outward });
            }
        }
        self.rows.order_by(|a, b| a.y.total_cmp(&b.y));
        if let [first, .., last] = &mut self.rows[..] {
            // A strip has no space outside its lanes.
            (first.outward, last.outward) = if self.view.is_strip { (1.0, -1.0) } else { (-1.0, 1.0) };
        }
        let names = self.lay_bands();
        for VisibleLane { node, y, .. } in self.rows.clone() {
            let is_own = self.view.selection == Selection::Node(node)
                || matches!(self.view.view_as, ViewAs::Node(own, _) if own == node);
            let name = self.accessible_name(|| {
                let count = self.limit(node);
                let events = super::plural(count, say!("word.event"), say!("word.events"));
                format!("{}, {count} {events}", trace.shown_name(node))
            });
            let whole = names.get(&node).map_or(trace.shown_name(node), String::as_str);
            let text = lane_name(whole, trace.names(), self.view, frame.gap);
            let (from, to) =
                (frame.left, if self.card_size.is_some() { self.cards_begin } else { frame.right });
            let role = lane_role(node, self.view, self.staging, &frame).to_owned();
            if !frame.is_vertical {
                let height = if role.is_empty() { 13.0 } else { 13.0 + ROLE_OFFSET };
                let name = Rect::new(0.0, y - 6.0, frame.left - 10.0, height);
                self.field.fill(name.grown(0.0, Font::Bold.extra_height(&text) / 2.0));
            }
            self.picture.lanes.push(Lane { node, text, role, y, from, to, is_traitor: false, is_own, name });
        }
        if frame.is_vertical {
            self.field.fill(Rect::between(Point::default(), Point::new(frame.height, frame.left - 13.0)));
        }
        wires::lay(self, self.card_size);
    }

    /// Lays out a frame around each group of related lanes. Returns the name to display for each grouped
    /// lane. The middle lane carries the group's name, and the others get an empty string.
    fn lay_bands(&mut self) -> BTreeMap<NodeId, String> {
        let (trace, frame) = (self.source.trace, self.frame);
        let mut names = BTreeMap::new();
        let bands = self.view.look.bands(trace, self.source.index, &self.view.lanes);
        for band in bands.iter().filter(|band| band.len() > 1) {
            let in_sight = |node: &&NodeId| self.rows.iter().any(|row| row.node == **node);
            let shown: Vec<NodeId> = band.iter().filter(in_sight).copied().collect();
            let (Some(&first), Some(&last)) = (shown.first(), shown.last()) else { continue };
            let (Some(top), Some(bottom)) = (self.y(first), self.y(last)) else { continue };
            let title = look::band_name(trace, band);
            names.extend(shown.iter().map(|&node| (node, String::new())));
            names.insert(shown[shown.len() / 2], title.clone());
            let name = self.accessible_name(|| say!("caption.band", title, count = band.len()));
            self.picture.bands.push(Band::new(
                BandKind::Group,
                Point::new(frame.left - 4.0, top - GROUPED_LANE_GAP),
                frame.right - frame.left + 8.0,
                bottom - top + 2.0 * GROUPED_LANE_GAP,
                name,
            ));
        }
        names
    }

    /// Marks each collapsed range of the axis and labels it with its duration.
    fn lay_folds(&mut self) {
        let frame = self.frame;
        for fold in frame.folds.iter() {
            let (from, to) = (frame.x(fold.from), frame.x(fold.to));
            if to < frame.left || from > frame.right {
                continue;
            }
            let length = words::rough(Duration((fold.to - fold.from) as u64));
            let middle = (from + to) / 2.0;
            let places = [frame.height - 22.0, frame.ruler() + 12.0, frame.height - 36.0]
                .map(|y| (Point::new(middle, y), Anchor::Middle));
            let text = say!("caption.folded", length);
            self.write(&text, Font::Small, Tone::Dim, &places);
            let name = self.accessible_name(|| say!("caption.folded-name", length));
            let (from, to) = (from.max(frame.left), to.min(frame.right));
            self.picture.folds.push(FoldMark { from, to, text, name });
        }
    }

    /// Returns whether a time axis is selected but the trace has no timestamps, so that the axis shows only
    /// an order.
    fn is_timeless(&self) -> bool {
        self.frame.axis.is_time() && self.source.trace.is_timeless()
    }

    /// Adds the footer, which names the axis unless it is plain true time, and notes if only a sample of the
    /// messages is drawn.
    pub(super) fn lay_footer(&mut self) {
        if !self.frame.has_ruler() || self.view.stack == crate::Stack::Upper {
            return;
        }
        let axis = match self.frame.axis {
            _ if self.is_timeless() => say!("caption.timeless"),
            Axis::TrueTime
                if self.frame.folds.is_stretched() && self.view.is_compact && !self.view.is_strip =>
            {
                say!("caption.stretched")
            }
            Axis::TrueTime => "",
            Axis::Causal => say!("caption.causal"),
            Axis::Lamport => say!("caption.lamport"),
            // When a lesson step shows one node's view, its text already says whose clock this is.
            Axis::Wall
                if self.staging.spotlight.as_ref().is_some_and(|it| it.is_sparse) && !self.is_outside() =>
            {
                ""
            }
            Axis::Wall => say!("caption.wall"),
        };
        let Counts { messages, is_about, one_of, .. } = self.picture.counts;
        let sample = (one_of > 1).then(|| {
            let about = if is_about { &format!("{} ", say!("word.about")) } else { "" };
            // The arrows of one message are adjacent in the list, so `dedup` suffices.
            let drawn = self.picture.arrows.iter().filter(|arrow| arrow.kind != crate::ArrowKind::Lost);
            let mut shown: Vec<_> = drawn.map(|arrow| arrow.message).collect();
            shown.dedup();
            say!("arrow.drawn", shown = shown.len(), about, messages)
        });
        let mut end = self.view.width - 8.0;
        for text in sample.as_deref().into_iter().chain([axis]).filter(|text| !text.is_empty()) {
            let width = Font::Small.width(text);
            if width <= end {
                self.set(
                    Text(text, Font::Small, Tone::Dim),
                    Point::new(end - width / 2.0, self.view.height - 10.0),
                );
                end -= width + 16.0;
            }
        }
    }

    /// Lays out the axis ticks. On true time they stop at the current time, so that they reveal nothing about
    /// the rest of the run.
    fn lay_ruler(&mut self) {
        let frame = self.frame;
        let (mut ticks, mut minor) = match frame.folds.is_stretched() {
            _ if self.is_timeless() || !frame.has_ruler() => return,
            true => scale::stretched_ticks(&frame, self.view.is_in_seconds),
            false => (scale::ticks(&frame, self.view.is_in_seconds), Vec::new()),
        };
        if let [first, second, ..] = &ticks[..]
            && minor.is_empty()
            && frame.axis.is_time()
            && frame.folds == Folds::default()
        {
            let step = (second.x - first.x) / 5.0;
            let all = (-4..).map(|nth| first.x + step * f64::from(nth)).take(200);
            minor = all.take_while(|x| *x <= frame.right).filter(|x| *x >= frame.left).collect();
        }
        ticks.retain(|tick| !self.is_passed_by_dot(tick.x));
        let ends_at_present = self.card_size.is_some() || self.dock.is_some() || self.view.is_strip;
        if let Some(now) = self.now_x().filter(|_| ends_at_present && !self.source.trace.is_of_log()) {
            ticks.retain(|tick| tick.x <= now + 0.5);
            minor.retain(|x| *x <= now + 0.5);
        }
        for tick in ticks.iter().filter(|_| frame.is_vertical) {
            self.field.fill(Rect::new(0.0, tick.x - 13.0, Font::Small.width(&tick.text), 13.0));
        }
        (self.picture.ticks, self.picture.minor_ticks) = (ticks, minor);
    }

    /// Covers the other nodes' lanes with fog when the diagram shows only what one node saw. Only one of the
    /// fogged areas is labelled.
    pub(super) fn lay_unseen(&mut self) {
        let ViewAs::Node(own, Sight::Saw) = self.view.view_as else { return };
        let (frame, rows) = (self.frame, self.rows.clone());
        let mut says = say!("caption.unseen", name = self.source.trace.shown_name(own));
        for run in rows.split(|row| row.node == own).filter(|run| !run.is_empty()) {
            let reach = (0.36 * frame.gap).min(90.0);
            let top = (run[0].y - reach).max(frame.ruler() + 2.0);
            let bottom = (run[run.len() - 1].y + reach).min(frame.height - 2.0);
            let at = Point::new(frame.left - 6.0, top);
            let (width, name) = (frame.right - at.x + 6.0, self.accessible_name(|| says.clone()));
            self.picture.bands.push(Band {
                kind: BandKind::Unseen,
                at,
                width,
                height: bottom - top,
                tone: Tone::Lane,
                name,
            });
            let middle =
                Point::new(frame.left.midpoint(self.cards_begin.min(frame.right)), top.midpoint(bottom));
            let font = if frame.is_vertical { Font::Tag } else { Font::Aside };
            if !says.is_empty() {
                let off = if frame.is_vertical { 0.0 } else { 18.0 };
                let x =
                    middle.x.max(frame.left + self.label_size(Text(&says, font, Tone::Dim)).x / 2.0 + 8.0);
                // Prefer a position before the cards, and otherwise go beyond them.
                let along =
                    (0..12).map(|nth| frame.left + (frame.right - frame.left) * f64::from(nth) / 12.0);
                // A question mark on the lane may occupy the first candidate.
                let across = [off, off + 12.0, 0.0].map(|off| Point::new(x, middle.y - off));
                let places = across.into_iter().chain(along.map(|x| Point::new(x, middle.y - off)));
                if self.put(Text(&says, font, Tone::Dim), places).is_some() {
                    says.clear();
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shortened_lane_names_stay_distinct() {
        let names =
            ["asks every second", "asks every second but one", "a short one", "reads once and for all"];
        let names = names.map(str::to_owned);
        let shown: Vec<String> = names.iter().map(|name| shorten_name(name, &names)).collect();
        assert_eq!(shown, ["asks e… second", "asks e…but one", "a short one", "reads once an…"]);
        let names = ["kafka-broker-0.cluster.local", "kafka-broker-1.cluster.local"].map(str::to_owned);
        assert_eq!(names.each_ref().map(|name| shorten_name(name, &names)), ["kafka-…0…", "kafka-…1…"]);
    }
}
