//! Places labels in order of importance. Each takes its least obstructed free position.
//!
//! In a lesson, a label must not mislead: if it has no clear position, it gets a leader line or is omitted.

use super::{LabelPosition, PictureBuilder, VisibleLane};
use crate::kit::label_placement::{AMBIGUOUS_COST, LabelRequest, MAX_REACH, MISLEADING_COST, Obstacle};
use crate::kit::shorten::{MAX_WRITTEN_WIDTH, distinctly};
use crate::picture::{Label, Leader};
use crate::shape::{Anchor, Font, Hit, Point, Rect};
use crate::stage::hints::Hint;
use crate::theme::Tone;

/// Candidate positions for a label on its arrow, as fractions of the gap between two lanes, best first.
const ALONG: [f64; 7] = [0.5, 0.36, 0.64, 0.25, 0.75, 0.43, 0.57];
/// Maximum placement cost for an optional label that needs a leader line. The cost includes the
/// line's length in pixels. A label that would cost more is omitted.
const MAX_LEADER_COST: f64 = 60.0;
/// Minimum width of a picture with key events for optional labels to get leader lines, in pixels.
const MIN_LEADER_WIDTH: f64 = 600.0;
/// Distance from an event marker's centre at which a label's leader line ends, in pixels.
const RIM: f64 = 12.0;
/// The widths to which one of the user's own labels is shortened until it fits, in pixels.
const ABBREVIATED_WIDTHS: [f64; 3] = [170.0, 100.0, 55.0];

/// The text, font and colour of a label.
#[derive(Clone, Copy)]
pub(crate) struct Text<'t>(pub &'t str, pub Font, pub Tone);

impl Text<'_> {
    /// Returns the total width and height of vertically stacked lines of text.
    pub(crate) fn size_of(lines: &[Self]) -> (f64, f64) {
        let sizes = lines.iter().map(|line| line.1.extent(line.0));
        sizes.fold((0.0, 0.0), |all: (f64, f64), line| (all.0.max(line.0), all.1 + line.1))
    }
}

/// How a label in a lesson is handled if it has no clear position.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum LabelPriority {
    /// The label is optional. If it does not fit beside its subject, it gets a short callout line or is
    /// omitted.
    #[default]
    Wanted,
    /// The label is required. If it does not fit beside its subject, it gets a callout line of any length or
    /// takes the best available position.
    Named,
    /// The label moves with its message and takes any free position.
    Passing,
}

/// The diagram elements to which a label is attached.
#[derive(Clone, Copy, Default)]
pub(crate) struct LabelAttachment<'t> {
    /// The message or event that the label describes. A label with an owner keeps its position while the run
    /// plays.
    pub owner: Option<Hit>,
    /// The arrows that the label describes.
    pub arrows: &'t [Hit],
    /// The points to which a leader line from the label may point. If empty, the label gets no such
    /// line.
    pub leader_targets: &'t [Point],
    pub need: LabelPriority,
}

impl PictureBuilder<'_> {
    /// Adds a label centred on the best of the candidate points, shifted to stay inside the picture and clear
    /// of the cards. The points are in horizontal layout coordinates.
    pub(crate) fn put(
        &mut self,
        text: Text<'_>,
        middles: impl IntoIterator<Item = Point>,
    ) -> Option<&mut Label> {
        self.put_tied(text, &Vec::from_iter(middles), LabelAttachment::default())
    }

    /// Adds a label centred on the first of the candidate points at which it hides nothing. Unlike [`Self::put`],
    /// it never shifts the label. Returns whether there was such a point.
    pub(crate) fn put_first(&mut self, text: Text<'_>, middles: impl Iterator<Item = Point>) -> bool {
        let (frame, size) = (self.frame, text.1.extent(text.0));
        let request = LabelRequest { size, ..LabelRequest::default() };
        let is_free = |middle: &Point| {
            let area = Rect::around(*middle, size);
            self.field.has_room(area)
                && self.field.overlap_cost(area.grown(1.0, 1.0), &request) < MISLEADING_COST
        };
        let free = middles.map(|middle| frame.turned(middle)).find(is_free);
        free.map(|middle| self.set(text, middle)).is_some()
    }

    /// Adds a label like [`Self::put`], attached to the message, event or points described by `tie`.
    pub(crate) fn put_tied(
        &mut self,
        text: Text<'_>,
        middles: &[Point],
        tie: LabelAttachment<'_>,
    ) -> Option<&mut Label> {
        let middle = self.choose_label_position(text, text.1.extent(text.0), middles, tie)?;
        let label = self.set(text, middle);
        label.owner = tie.arrows.first().copied();
        Some(label)
    }

    /// Chooses the screen position of a label's centre, and adds a leader line if necessary. Returns `None`
    /// if the label must be omitted.
    pub(crate) fn choose_label_position(
        &mut self,
        text: Text<'_>,
        size: (f64, f64),
        middles: &[Point],
        tie: LabelAttachment<'_>,
    ) -> Option<Point> {
        let frame = self.frame;
        let origin = frame
            .turned(*middles.first().or(tie.leader_targets.first()).filter(|_| self.has_room_for_text())?);
        let wish = LabelRequest {
            size,
            owner: tie.owner,
            arrows: tie.arrows,
            is_passing: tie.need == LabelPriority::Passing,
        };
        let (middle, foot, cost) = self
            .previous_position(text.0, &wish, origin)
            .or_else(|| self.chosen_position(&wish, middles, tie))?;
        let area = Rect::around(middle, size);
        self.picture.counts.misplaced += usize::from(cost >= MISLEADING_COST);
        let is_far = |foot: &Point| !tie.arrows.is_empty() || area.nearest(*foot).distance(*foot) > RIM + 5.0;
        if let Some(foot) = foot.filter(is_far) {
            // The leader ends on an arrow, or at the rim of a marker.
            let (edge, rim) = (area.nearest(foot), if tie.arrows.is_empty() { RIM } else { 0.0 });
            let foot = foot.toward(edge, rim / foot.distance(edge).max(1.0));
            self.field.add(Obstacle::Line(edge, foot, MISLEADING_COST));
            let [from, to] = [area.grown(-4.0, -4.0).nearest(foot), foot].map(|at| frame.turned(at));
            self.picture.leaders.push(Leader { from, to, tone: text.2 });
        }
        if let Some(owner) = tie.owner.filter(|_| !wish.is_passing && self.labels_avoid_arrows()) {
            self.label_positions.push(LabelPosition { owner, text: text.0.to_owned(), area, origin, foot });
        }
        Some(middle)
    }

    /// Returns where a label was in the previous frame, or `None` if that position is no longer usable. The
    /// tuple holds the label's centre, the end of its callout line if it has one, and the placement cost.
    fn previous_position(
        &self,
        text: &str,
        request: &LabelRequest<'_>,
        origin: Point,
    ) -> Option<(Point, Option<Point>, f64)> {
        let seat = self
            .previous_labels
            .iter()
            .find(|seat| Some(seat.owner) == request.owner && seat.text == text)?;
        let moved = |at: Point| at.moved(origin.x - seat.origin.x, origin.y - seat.origin.y);
        let (area, foot) = (Rect::around(moved(seat.area.middle()), request.size), seat.foot.map(moved));
        let pointer = foot.map_or(area, |foot| Rect::around(foot, (0.0, 0.0)));
        let cost = self.field.overlap_cost(area, request) + self.field.distance_cost(pointer, request);
        let limit = if self.is_moving { f64::INFINITY } else { MISLEADING_COST };
        (!request.is_passing && cost < limit && self.field.has_room(area)).then_some((
            area.middle(),
            foot,
            cost,
        ))
    }

    /// Returns whether a label may be moved away from its subject and joined to it by a leader
    /// line. This is allowed in pictures with few labels: lessons, and those that label every highlighted
    /// element.
    pub(crate) fn draws_leaders(&self) -> bool {
        self.is_sparse() || self.labels_all() || self.view.has_rows || self.view.is_export
    }

    /// Returns whether a message label (chip) that does not fit beside its arrow is kept by giving it a
    /// callout line. This is done for small imported logs and figures, in which every label matters.
    pub(crate) fn gives_chips_leaders(&self) -> bool {
        self.source.trace.is_of_log() && self.labels_avoid_arrows()
    }

    /// Shortens the label of an event or a message to `width` pixels, or as `View::label_width` asks. A file keeps
    /// all of it.
    pub(crate) fn shortened(&self, text: &str, font: Font, width: f64) -> String {
        if self.view.is_export {
            return text.to_owned();
        }
        let Some(min) = self.view.label_width.filter(|_| font.width(text) > width) else {
            return font.truncate(text, width);
        };
        let events = self.spots.iter().flat_map(|spot| &spot.events);
        let others =
            self.event_labels.get_or_init(|| events.map(|&it| self.source.trace.spoken_label(it)).collect());
        distinctly(text, font, width.max(min), others)
    }

    /// Wraps a label if the picture is for a file.
    pub(crate) fn wrapped(&self, text: &str, font: Font) -> String {
        if self.view.is_export { crate::export::wrap(text, font) } else { text.to_owned() }
    }

    /// Returns a label for a sparse picture. On screen, one of the user's own is shortened if it is very long.
    pub(crate) fn bounded(&self, text: &str, font: Font) -> String {
        match self.view.has_written_labels && !self.view.is_export {
            true => font.truncate(text, MAX_WRITTEN_WIDTH),
            false => text.to_owned(),
        }
    }

    /// Returns ever shorter forms of one of the user's own labels, for a picture with no space for all of it.
    pub(crate) fn abbreviations(&self, text: &str, font: Font) -> Vec<String> {
        let widths = ABBREVIATED_WIDTHS.into_iter().filter(|width| *width < font.width(text));
        widths
            .filter(|_| self.view.has_written_labels && !self.view.is_export)
            .map(|width| font.truncate(text, width))
            .collect()
    }

    /// Chooses a new position for a label. Returns its centre, the end point of its leader line if it needs
    /// one, and its cost.
    fn chosen_position(
        &self,
        request: &LabelRequest<'_>,
        middles: &[Point],
        tie: LabelAttachment<'_>,
    ) -> Option<(Point, Option<Point>, f64)> {
        let mut places = Vec::from_iter(middles.iter().flat_map(|&middle| self.inside(middle, request.size)));
        places.dedup();
        if self.view.has_written_labels && !request.is_passing {
            self.field.avoid_heads(request, &mut places);
        }
        let near = self.field.best(request, &places).map(|(middle, cost)| (middle, None, cost));
        let cost = near.map_or(f64::INFINITY, |near| near.2);
        let is_rescued = near.is_none() && !tie.arrows.is_empty() && self.gives_chips_leaders();
        if cost < AMBIGUOUS_COST || request.is_passing || !(self.draws_leaders() || is_rescued) {
            return near;
        }
        let feet = Vec::from_iter(tie.leader_targets.iter().map(|&foot| self.frame.turned(foot)));
        let searched = Rect::bounding(&feet).unwrap_or_default().grown(0.0, MAX_REACH + request.size.1);
        let mut boxes = self.picture.label_boxes(searched);
        boxes.extend(
            self.cards.iter().map(|card| Rect::new(card.at.x, card.at.y, card.extent().0, card.extent().1)),
        );
        let is_narrow_scenario =
            self.view.is_compact && !self.staging.key_events.is_empty() && self.view.width < MIN_LEADER_WIDTH;
        let led = self.field.best_with_leader(
            request,
            &feet,
            &boxes,
            if tie.need == LabelPriority::Named && is_narrow_scenario && near.is_some() {
                // A label beyond the next lane would seem to belong there, which is worse than covering an arrow.
                cost.min(self.frame.gap)
            } else if tie.need == LabelPriority::Named || is_rescued {
                cost
            } else if is_narrow_scenario {
                0.0
            } else if self.view.is_compact {
                MAX_LEADER_COST / 2.0
            } else {
                MAX_LEADER_COST
            },
        );
        led.map(|(middle, foot, cost)| (middle, Some(foot), cost))
            .or(near.filter(|_| cost < MISLEADING_COST || tie.need == LabelPriority::Named))
    }

    /// Adds a multi-line label like [`Self::put_tied`], but never omits it. If no position is free, the label
    /// goes at `otherwise`, or as close as possible without covering another label.
    pub(crate) fn put_required(
        &mut self,
        lines: &[Text<'_>],
        middles: &[Point],
        tie: LabelAttachment<'_>,
        otherwise: Point,
    ) {
        let Some(&first) = lines.first() else { return };
        let size = Text::size_of(lines);
        let middle = self
            .choose_label_position(
                first,
                size,
                middles,
                LabelAttachment { need: LabelPriority::Named, ..tie },
            )
            .unwrap_or_else(|| {
                let step = self.frame.turned(Point::new(size.0, size.1)).x / 2.0;
                let place = |by: f64| self.inside(otherwise.moved(by * step, 0.0), size)[1];
                let places = [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0, 4.0, 5.0].map(place);
                places
                    .into_iter()
                    .find(|&middle| !self.covers_label(Rect::around(middle, size)))
                    .unwrap_or(places[0])
            });
        for (nth, &line) in lines.iter().enumerate() {
            self.set(line, middle.moved(0.0, size.1 * ((nth as f64 + 0.5) / lines.len() as f64 - 0.5)));
        }
    }

    /// Adds a label that may cover anything but another label, and is omitted if it would.
    pub(crate) fn put_over(&mut self, text: Text<'_>, middles: &[Point]) {
        let extent = text.1.extent(text.0);
        let mut places = middles.iter().map(|&middle| self.inside(middle, extent)[1]);
        if let Some(middle) = places.find(|&middle| !self.covers_label(Rect::around(middle, extent))) {
            self.set(text, middle);
        }
    }

    /// Prepares the label that `subject` gets while the pointer is over it.
    pub(crate) fn add_hint(&mut self, subject: Hit, Text(text, font, tone): Text<'_>, middles: &[Point]) {
        let extent = font.extent(text);
        let middles = middles.iter().map(|&middle| self.inside(middle, extent)[1]).collect();
        self.hints.all.push(Hint { subject, text: text.to_owned(), font, tone, middles });
    }

    fn covers_label(&self, area: Rect) -> bool {
        self.picture.label_boxes(area).iter().any(|label| label.overlaps(area.grown(2.0, 0.0)))
    }

    /// Adds a label for the element at `foot`, like [`Self::put`]. A label that does not fit is added to the
    /// picture's count of omitted labels, since a reader might miss it.
    pub(crate) fn say(&mut self, text: Text<'_>, middles: impl IntoIterator<Item = Point>, foot: Point) {
        if self
            .put_tied(
                text,
                &Vec::from_iter(middles),
                LabelAttachment { leader_targets: &[foot], ..LabelAttachment::default() },
            )
            .is_none()
        {
            self.picture.counts.unsaid += 1;
        }
    }

    /// Adds a label centred on a screen point, without checking for overlaps.
    pub(crate) fn set(&mut self, Text(text, font, tone): Text<'_>, middle: Point) -> &mut Label {
        self.field.fill(Rect::around(middle, font.extent(text)));
        let at = self.frame.turned(Point::new(middle.x, middle.y + font.baseline_offset()));
        let index = self.picture.labels.len();
        self.picture.labels.push(Label {
            hit: None,
            owner: None,
            at,
            text: text.to_owned(),
            anchor: Anchor::Middle,
            font,
            tone,
        });
        &mut self.picture.labels[index]
    }

    /// Clamps a label's centre, `middle`, in two ways and returns both screen positions. The first keeps the
    /// label inside the picture. The second also keeps it clear of the nodes' state panels.
    fn inside(&self, middle: Point, extent: (f64, f64)) -> [Point; 2] {
        let half = self.frame.turned(Point::new(extent.0 / 2.0 + 2.5, extent.1 / 2.0 + 1.0));
        let across = if self.frame.is_vertical || self.view.is_strip {
            middle.y.min(self.frame.height - half.y).max(half.y)
        } else {
            middle.y
        };
        [self.frame.width, self.cards_begin]
            .map(|end| self.frame.turned(Point::new(middle.x.min(end - half.x).max(half.x), across)))
    }

    /// Returns a label's size along the time axis (`x`) and across it (`y`).
    pub(crate) fn label_size(&self, Text(text, font, _): Text<'_>) -> Point {
        let (width, height) = font.extent(text);
        self.frame.turned(Point::new(width, height))
    }

    /// Returns candidate positions for a marker's label, `clear` pixels away from it: on the lane's outer
    /// side, then the inner side, then further out.
    pub(crate) fn beside(&self, text: Text<'_>, row: VisibleLane, at: Point, clear: f64) -> Vec<Point> {
        self.beside_lines(&[text], row, at, clear)
    }

    /// Returns candidate positions for a multi-line label beside the marker at `at`.
    pub(crate) fn beside_lines(
        &self,
        lines: &[Text<'_>],
        row: VisibleLane,
        at: Point,
        clear: f64,
    ) -> Vec<Point> {
        let (width, height) = Text::size_of(lines);
        let size = self.frame.turned(Point::new(width, height));
        let (across, along) = (clear + size.y / 2.0, clear + size.x / 2.0);
        let place = |x: f64, side: f64| Point::new(at.x + x, at.y + side * row.outward);
        if self.frame.is_vertical {
            // A label that reaches another lane would appear to belong to it. A vector timestamp is exempt,
            // because its filled cell identifies its lane. So is a label in a row of its own.
            let is_own = |side: &f64| {
                let reach = 0.0..across + size.y / 2.0 + clear + 7.0;
                let way = side.signum() * row.outward;
                lines[0].1 == Font::Cells
                    || self.view.has_rows
                    || self
                        .rows
                        .iter()
                        .all(|other| other.node == row.node || !reach.contains(&((other.y - at.y) * way)))
            };
            let sides = |x: f64| [across, -across].into_iter().filter(is_own).map(move |side| place(x, side));
            let on_lane = [place(along, 0.0), place(-along, 0.0)];
            let shifted = [0.55, -0.55, 1.0, -1.0].into_iter().flat_map(|by| sides(by * size.x));
            return sides(0.0).chain(on_lane).chain(shifted).collect();
        }
        if self.frame.gap < across + size.y / 2.0 {
            // Above or below the marker, the label would overlap the next lane.
            return vec![place(along, 0.0), place(-along, 0.0)];
        }
        let shift = (size.x / 2.0 - 8.0).max(0.0);
        let near =
            [across, -across].into_iter().flat_map(|side| [0.0, -shift, shift].map(|x| place(x, side)));
        // A diagonal position leaves the marker's arrows uncovered.
        let corners = [across, -across]
            .into_iter()
            .flat_map(|side| [-1.0, 1.0].map(|x| place(x * (shift + 14.0), side)));
        let near = near.chain(corners.filter(|_| self.labels_avoid_arrows()));
        // If the lanes are close, a second row of labels would appear to belong to the next lane.
        let far = across + size.y + 2.0;
        let has_room = far + size.y / 2.0 < self.frame.gap / 2.0;
        near.chain([place(0.0, far), place(0.0, -far)].into_iter().filter(|_| has_room)).collect()
    }

    /// Returns candidate label positions on an arrow, in the gaps between the lanes that it crosses.
    pub(crate) fn on_arrow(&self, arrow: usize) -> Vec<Point> {
        let arrow = &self.picture.arrows[arrow];
        if let Some(via) = arrow.via {
            if arrow.from.y == arrow.to.y || !self.view.bends_arrows {
                return vec![Point::new(via.x, via.y - 10.0)];
            }
            let on_legs = |share| [arrow.from.toward(via, share), via.toward(arrow.to, share)];
            return ALONG.into_iter().flat_map(on_legs).collect();
        }
        let crossed = ((arrow.to.y - arrow.from.y).abs() / self.frame.gap).round().clamp(1.0, 6.0);
        let gaps = ALONG
            .into_iter()
            .flat_map(|along| (0..crossed as u32).map(move |gap| (f64::from(gap) + along) / crossed));
        gaps.map(|share| arrow.from.toward(arrow.to, share)).collect()
    }

    /// Returns the points on an arrow to which a label's leader line may point.
    pub(crate) fn leader_targets_on(&self, arrow: usize) -> Vec<Point> {
        let (mut feet, arrow) = (self.on_arrow(arrow), &self.picture.arrows[arrow]);
        feet.extend(
            [0.15, 0.85]
                .map(|share| arrow.from.toward(arrow.to, share))
                .into_iter()
                .filter(|_| arrow.via.is_none()),
        );
        feet
    }

    /// Returns candidate label positions at height `y`, from left to right. Each keeps the whole label
    /// between the x coordinates `from` and `to`.
    pub(crate) fn along_band(
        &self,
        text: Text<'_>,
        (from, to): (f64, f64),
        y: f64,
    ) -> impl Iterator<Item = Point> + use<> {
        const STEP: f64 = 14.0;
        let length = self.label_size(text).x;
        let steps = ((to - from - length - 16.0) / STEP).floor().min(40.0);
        (0..(steps + 1.0).max(0.0) as u32)
            .map(move |nth| Point::new(from + 11.0 + length / 2.0 + STEP * f64::from(nth), y))
    }
}
