//! Lays out a space-time diagram for a view: decides what is visible, where it goes, and what must be
//! aggregated.
//!
//! The cost is proportional to what is visible. Lanes are searched for the window's edges, messages come from
//! the index, and items that are too numerous to draw are counted without being visited.

mod badges;
mod cards;
mod collapse;
mod compressed;
mod dimming;
mod dots;
mod events;
mod faces;
mod ghost;
mod held;
mod labels;
mod lanes;
mod marks;
mod measure;
mod memory;
mod messages;
mod obstacles;
mod reach;
mod spacing;
mod waiting;

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, MessageId, NodeId, Sort};
use lightcone_engine::sim::Item;
use lightcone_words::say;

pub(crate) use self::labels::{LabelAttachment, LabelPriority, Text};
pub(crate) use self::marks::PlacedMark;
pub(crate) use self::measure::MIN_OUTSIDE;
pub use self::memory::LabelMemory;
pub(crate) use self::memory::LabelPosition;
pub(crate) use self::messages::Course;
pub(crate) use self::reach::{KnownEvents, SelectionCones};
pub use self::spacing::Spacing;
pub(crate) use self::waiting::WaitMark;
use crate::frame::Frame;
use crate::kit::label_placement::LabelPlacer;
use crate::picture::{Counts, Label, Picture};
use crate::shape::{Anchor, Font, Point, Shape};
use crate::source::Source;
use crate::stage::card::{self, Size};
use crate::stage::hints::Hints;
use crate::stage::{PlacedCard, Stage, Staging};
use crate::theme::Tone;
use crate::view::{Stack, View, ViewAs};
use crate::{overlays, words};

/// Maximum number of events drawn individually. Above this, the events of crowded lanes are merged into
/// blocks.
pub(crate) const MAX_EVENTS: usize = 1_200;
/// Maximum number of aggregated event blocks across all lanes.
pub(crate) const MAX_BLOCKS: usize = 1_200;
/// Maximum number of messages drawn. Above this, only one in 2, 4, 8 and so on is drawn.
pub(crate) const MAX_ARROWS: usize = 700;
/// Maximum number of lost messages drawn individually. Above this, they are merged into clusters.
pub(crate) const MAX_LOSSES: usize = 160;
/// Maximum number of aggregate markers, such as clusters of lost messages, across all lanes.
pub(crate) const MAX_CLUSTERS: usize = 400;
/// Maximum number of visible messages for full detail. Above this, messages show only their plain labels, and
/// the previous run is not drawn in the background.
const MAX_DETAILED: usize = 300;
/// Maximum number of labels in a picture. A canvas takes as long to draw one text as to draw many lines.
pub(crate) const MAX_TEXTS: usize = 240;
/// Minimum distance between lanes at which one of two stacked diagrams has space for all its labels, in pixels.
const MIN_ROOMY_GAP: f64 = 56.0;
/// The area between two lanes that each arrow needs for its label if they are closer than that, in square pixels.
const MIN_ARROW_AREA: f64 = 2_200.0;

/// Lays out a space-time diagram with the extras in `staging`: node cards, program-defined message labels and
/// a non-linear time scale.
///
/// The source's index must be up to date with the trace for the view's [drawn axis](View::drawn_axis).
pub fn stage(source: &Source<'_>, view: &View, staging: &Staging<'_>) -> Stage {
    stage_keeping_labels(source, view, staging, &[], false)
}

/// Lays out the diagram, keeping labels at their previous positions in `previous_labels` where possible.
fn stage_keeping_labels(
    source: &Source<'_>,
    view: &View,
    staging: &Staging<'_>,
    previous_labels: &[LabelPosition],
    is_moving: bool,
) -> Stage {
    let mut sheet =
        PictureBuilder { previous_labels, is_moving, ..PictureBuilder::new(source, view, staging) };
    sheet.lay_lanes();
    sheet.card_size.or(sheet.dock.map(|(size, _)| size)).into_iter().for_each(|size| sheet.lay_cards(size));
    // A card cannot grow with the user's own words, and a file must not cut them.
    if view.is_export && (view.has_written_labels || source.trace.is_of_log()) && sheet.cuts_cards() {
        return stage(source, view, &Staging { hides_cards: true, ..staging.clone() });
    }
    overlays::bands::lay_explanation(&mut sheet);
    sheet.lay_events();
    crate::aids::lay(&mut sheet);
    sheet.lay_flames();
    sheet.lay_messages();
    overlays::lost::lay_arrows(&mut sheet);
    crate::aids::lay_ribbons(&mut sheet);
    overlays::question::lay(&mut sheet);
    overlays::snapshot::lay(&mut sheet);
    sheet.add_obstacles();
    overlays::stamps::dots::draw(&mut sheet);
    crate::aids::lay_on_arrows(&mut sheet);
    sheet.lay_unseen();
    sheet.lay_faces();
    sheet.lay_footer();
    ghost::mark_end(&mut sheet);
    overlays::fault_signs::lay(&mut sheet);
    // Labels placed earlier take space from later ones. After the timestamps of dots, the order is: verdicts,
    // named or in-flight items, other timestamps (in a lesson on clocks), and then highlighted items.
    let (callouts, mut shown): (Vec<_>, Vec<_>) =
        overlays::ALL.iter().filter(|overlay| view.shows(overlay.id)).partition(|it| it.id == "verdicts");
    callouts.into_iter().for_each(|overlay: &overlays::Overlay| (overlay.draw)(&mut sheet));
    overlays::words::draw_keys(&mut sheet);
    overlays::letters::draw_first(&mut sheet);
    sheet.label_omitted();
    sheet.label_waiting();
    overlays::stamps::draw_named(&mut sheet);
    overlays::words::draw_named(&mut sheet);
    if view.stamps_first || view.is_brief {
        shown.order_by_key(|overlay| overlay.id != "stamps");
    }
    let (stamps, others) = shown.split_at(shown.iter().take_while(|it| it.id == "stamps").count());
    stamps.iter().for_each(|overlay| (overlay.draw)(&mut sheet));
    overlays::letters::draw_lit(&mut sheet);
    others.iter().for_each(|overlay| (overlay.draw)(&mut sheet));
    sheet.lay_bare_badges();
    overlays::cones::name(&mut sheet);
    if view.has_hints {
        overlays::letters::add_hints(&mut sheet);
        overlays::words::add_hints(&mut sheet);
    }
    sheet.picture.ghost = source.ghost.and_then(|former| ghost::lay(former, &sheet)).map(Box::new);
    ghost::label_unsent(&mut sheet);
    sheet.finish()
}

/// A visible lane and its position.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VisibleLane {
    pub(crate) node: NodeId,
    pub(crate) y: f64,
    /// The direction away from the other lanes: −1 for up, 1 for down.
    pub(crate) outward: f64,
}

/// The working state of a space-time diagram during layout.
pub(crate) struct PictureBuilder<'a> {
    pub(crate) source: &'a Source<'a>,
    pub(crate) view: &'a View,
    pub(crate) staging: &'a Staging<'a>,
    pub(crate) frame: Frame,
    /// The size of the node cards at the end of the lanes, if there are any.
    card_size: Option<Size>,
    /// The size and top edge of the node cards, if they are docked in a row below the lanes.
    dock: Option<(Size, f64)>,
    /// The x coordinate at which the nodes' state panels (cards) begin, or the picture's right edge if there
    /// are none.
    pub(crate) cards_begin: f64,
    cards: Vec<PlacedCard>,
    /// The positions of the labels that belong to a message or an event.
    label_positions: Vec<LabelPosition>,
    /// Sentences that describe what the counts do not, such as the subject of a lesson's question.
    pub(crate) sentences: Vec<String>,
    /// The event markers, ordered by lane and then from left to right.
    pub(crate) spots: Vec<PlacedMark>,
    /// The content labels that programs provide for their messages.
    pub(crate) items: BTreeMap<MessageId, Item>,
    /// The priority of each highlighted message, given by its position in the list of messages to highlight.
    pub(crate) ranks: BTreeMap<MessageId, usize>,
    /// The indices of the arrows that already have a chip (message label).
    pub(crate) chipped: BTreeSet<usize>,
    /// The visible lanes, from top to bottom.
    pub(crate) rows: Vec<VisibleLane>,
    /// The y coordinate of each node's lane, even if it is scrolled out of view. `None` for a hidden node.
    y: Vec<Option<f64>>,
    sight: KnownEvents,
    reach: Option<SelectionCones>,
    /// The offsets from their lanes of the events that were moved to avoid covering another.
    lifts: BTreeMap<EventId, f64>,
    /// The x coordinate of each dot, or nothing unless [`Self::drawn_dots`] returns them.
    dot_x: Vec<f64>,
    /// The distance along the axis that a dot's timestamp needs, in pixels, or 0 if none is shown.
    pitch: f64,
    pub(crate) hints: Hints,
    /// The x coordinate of each compressed interval whose messages are not drawn, and their number.
    omitted: Vec<(f64, usize)>,
    field: LabelPlacer,
    /// The label positions from the previous picture. `is_moving` is set while the run is playing.
    previous_labels: &'a [LabelPosition],
    pub(crate) is_moving: bool,
    /// The timestamps that are displayed, each with its event.
    pub(crate) stamped: Vec<(EventId, String)>,
    /// The full labels of the drawn events, collected when the first label is shortened.
    event_labels: OnceCell<BTreeSet<String>>,
    /// The displayed lost messages, as `(arrow index, reason, colour)`.
    pub(crate) lost: Vec<(usize, String, Tone)>,
    pub(crate) picture: Picture,
}

impl<'a> PictureBuilder<'a> {
    fn new(source: &'a Source<'a>, view: &'a View, staging: &'a Staging<'a>) -> Self {
        let measure::Measures { mut frame, y, card, dock } = measure::measure(source, view, staging);
        let selected = view.selected_event().filter(|event| event.index() < source.trace.len());
        let sight = KnownEvents::of(source, view.view_as);
        if view.look.folds_idle && frame.axis.is_time() {
            frame.folds = lanes::folds(source, &y, &sight);
        }
        let reach = selected
            .filter(|&event| sight.sees(source.trace, event))
            .and_then(|event| SelectionCones::of(source, view, staging.dots.as_deref(), event));
        let is_shown = |message: &MessageId| {
            !staging.filter.as_ref().is_some_and(|filter| filter.hides_message(source.trace, *message))
        };
        let shown = || source.index.messages(source.trace, frame.window, 1).filter(is_shown);
        let is_detailed = source.index.count_messages(source.trace, frame.window) <= MAX_DETAILED
            || staging.filter.is_some() && shown().count() <= MAX_ARROWS;
        let item = |message| Some((message, staging.engine?.chip(message, source.trace.payload(message))?));
        let items = is_detailed.then(|| shown().filter_map(item).collect());
        let light = staging.spotlight.as_ref();
        let is_sparse = light.is_some_and(|light| light.is_sparse);
        let mut ranks = BTreeMap::new();
        for (rank, &message) in light.into_iter().flat_map(|light| &light.messages).enumerate() {
            ranks.insert(message, rank);
        }
        let mut sheet = Self {
            ranks,
            chipped: BTreeSet::new(),
            staging,
            card_size: card,
            dock,
            cards_begin: frame.width,
            cards: Vec::new(),
            label_positions: Vec::new(),
            sentences: Vec::new(),
            spots: Vec::new(),
            items: items.unwrap_or_default(),
            source,
            view,
            frame,
            rows: Vec::new(),
            y,
            sight,
            reach,
            lifts: BTreeMap::new(),
            dot_x: Vec::new(),
            pitch: 0.0,
            hints: Hints::default(),
            omitted: Vec::new(),
            stamped: Vec::new(),
            event_labels: OnceCell::new(),
            lost: Vec::new(),
            field: LabelPlacer::new(view.width, view.height),
            previous_labels: &[],
            is_moving: false,
            picture: Picture {
                frame,
                title: say!("diagram.space-time-diagram").to_owned(),
                description: String::new(),
                lanes: Vec::new(),
                vector_order: if staging.dots.is_some() { view.lanes.clone() } else { Vec::new() },
                ticks: Vec::new(),
                bands: Vec::new(),
                blocks: Vec::new(),
                chain: Vec::new(),
                arrows: Vec::new(),
                clusters: Vec::new(),
                dots: Vec::new(),
                labels: Vec::new(),
                leaders: Vec::new(),
                breaches: Vec::new(),
                wedges: Vec::new(),
                ghost: None,
                legend: Vec::new(),
                folds: Vec::new(),
                backward: Vec::new(),
                suspects: Vec::new(),
                cut: None,
                snapshot_cut: None,
                now: Vec::new(),
                counts: Counts { one_of: 1, ..Counts::default() },
                minor_ticks: Vec::new(),
                healthy_end: None,
                wires: Vec::new(),
                waits: Vec::new(),
                signs: Vec::new(),
                aids: crate::aids::Placed::default(),
                flames: Vec::new(),
                badges: Vec::new(),
                cones_closed: view.cones_closed,
                is_sparse,
                is_compact: view.is_compact,
                is_ghost_unsent: view.is_ghost_unsent,
            },
        };
        sheet.place_dots();
        if card.is_some() {
            sheet.cards_begin = sheet.begin_of_cards();
        }
        sheet
    }

    /// Returns whether any card shows a shortened text.
    fn cuts_cards(&self) -> bool {
        let is_cut = |shape: &Shape| matches!(shape, Shape::Text { text, .. } if text.ends_with('…'));
        self.cards.iter().any(|it| card::figure(it).shapes.iter().any(|(shape, _)| is_cut(shape)))
    }

    /// Returns the y coordinate of a node's lane, or `None` if the node is hidden.
    pub(crate) fn y(&self, node: NodeId) -> Option<f64> {
        self.y[node.index()]
    }

    /// Returns the x coordinate of an event.
    pub(crate) fn x(&self, event: EventId) -> f64 {
        match self.drawn_dots().and_then(|dots| self.dot_under(dots, event)) {
            Some(dot) => self.dot_x[dot],
            None => self.frame.x(self.source.index.place(self.source.trace, event)),
        }
    }

    /// Returns the position of an event's marker, or `None` if its node is hidden.
    pub(crate) fn point(&self, event: EventId) -> Option<Point> {
        let y = self.y(self.source.trace.node(event))?;
        Some(Point::new(self.x(event), y + self.lifts.get(&event).copied().unwrap_or(0.0)))
    }

    /// Returns whether the current observer knows about `event`.
    pub(crate) fn sees(&self, event: EventId) -> bool {
        self.sight.sees(self.source.trace, event)
    }

    /// Returns whether the run is shown from outside rather than from one node's point of view.
    pub(crate) fn is_outside(&self) -> bool {
        self.view.view_as == ViewAs::Outside
    }

    /// Returns how many of `node`'s events, counted from its first, are known from the selected point of
    /// view.
    pub(crate) fn limit(&self, node: NodeId) -> usize {
        self.sight.limit(node)
    }

    /// Returns the causal relation of `event` to the selected event, or `None` if no event is selected.
    pub(crate) fn relation(&self, event: EventId) -> Option<Relation> {
        self.reach.as_ref().map(|reach| reach.relation(self.source.trace, event))
    }

    /// Returns the causal past and future of the selected event, if there is one.
    pub(crate) fn reach(&self) -> Option<&SelectionCones> {
        self.reach.as_ref()
    }

    /// Computes an accessible name with `name`, or returns an empty string if the view needs no accessible
    /// names.
    pub(crate) fn accessible_name(&self, name: impl FnOnce() -> String) -> String {
        if self.view.speaks { name() } else { String::new() }
    }

    /// Returns a message's accessible name, followed by the description `what`.
    pub(crate) fn message_name(&self, message: MessageId, what: &str) -> String {
        self.accessible_name(|| format!("{}; {what}", words::message(self.source.trace, message)))
    }

    /// Adds a label at the first candidate position that is free and inside the picture. Returns whether
    /// there was one.
    pub(crate) fn write(
        &mut self,
        text: &str,
        font: Font,
        tone: Tone,
        positions: &[(Point, Anchor)],
    ) -> bool {
        self.write_on_screen(text, font, tone, &self.turned(positions))
    }

    /// Converts candidate label positions from horizontal layout coordinates to screen coordinates.
    pub(crate) fn turned(&self, positions: &[(Point, Anchor)]) -> Vec<(Point, Anchor)> {
        let turned = |&(at, anchor): &(Point, Anchor)| {
            if self.frame.is_vertical { self.beside_lane(at, anchor) } else { (at, anchor) }
        };
        positions.iter().map(turned).collect()
    }

    /// Adds a label at the first free candidate position, given in screen coordinates. Returns whether there
    /// was one.
    pub(crate) fn write_on_screen(
        &mut self,
        text: &str,
        font: Font,
        tone: Tone,
        positions: &[(Point, Anchor)],
    ) -> bool {
        if !self.has_room_for_text() {
            return false;
        }
        let free = positions.iter().find(|(at, anchor)| self.field.take(text, font, *at, *anchor));
        let Some(&(at, anchor)) = free else { return false };
        let at = self.frame.turned(at);
        self.picture.labels.push(Label {
            hit: None,
            owner: None,
            at,
            text: text.to_owned(),
            anchor,
            font,
            tone,
        });
        true
    }

    /// Returns whether the picture may have another label. One with rows shows only a few of them at a time.
    fn has_room_for_text(&self) -> bool {
        // The timestamps of dots come first, and must not use up the allowance of the other labels.
        let stamps = if self.dots().is_some() { self.stamped.len() } else { 0 };
        self.picture.labels.len()
            < stamps + if self.view.has_rows || self.view.is_export { MAX_EVENTS } else { MAX_TEXTS }
    }

    /// Returns whether this is one of two stacked diagrams, and too dense for any but the most important labels.
    pub(crate) fn is_crowded(&self) -> bool {
        self.view.stack != Stack::Alone
            && self.frame.gap < MIN_ROOMY_GAP
            && self.picture.arrows.len() as f64 * MIN_ARROW_AREA > self.frame.width * self.frame.gap
    }

    /// Returns the occupied areas and the obstacles so far.
    pub(crate) fn field(&self) -> &LabelPlacer {
        &self.field
    }

    /// Returns a node's lane, or `None` if it is not visible.
    pub(crate) fn row(&self, node: NodeId) -> Option<VisibleLane> {
        self.rows.iter().find(|row| row.node == node).copied()
    }

    /// Reserves the area within `reach` pixels of a marker, so that labels avoid it.
    pub(crate) fn block(&mut self, at: Point, reach: f64) {
        self.field.block(self.frame.turned(at), reach);
    }

    /// Converts a label position from the horizontal layout to the vertical one. A label below a lane moves
    /// to its right, and one above moves to its left.
    fn beside_lane(&self, at: Point, anchor: Anchor) -> (Point, Anchor) {
        let distance = |row: &VisibleLane| (row.y - at.y).abs();
        let nearest = self.rows.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        let place = |y: f64| Point::new(y, at.x + 3.5);
        match (anchor, nearest) {
            (Anchor::Middle, Some(row)) if at.y > row.y => {
                (place(row.y + 0.55 * (at.y - row.y)), Anchor::Start)
            }
            (Anchor::Middle, Some(_)) => (place(at.y), Anchor::End),
            _ => (place(at.y), anchor),
        }
    }

    fn finish(mut self) -> Stage {
        self.picture.frame = self.frame;
        if let Some(reach) = &self.reach {
            let selected = self.dots().zip(self.view.selected_event());
            let sizes = match selected.and_then(|(dots, event)| Some((dots, dots.get(event)?))) {
                Some((dots, dot)) => dots.count(dot, &|event| self.sees(event)),
                None => reach.counts(&self.sight),
            };
            let counts = &mut self.picture.counts;
            (counts.past, counts.future, counts.concurrent) = sizes;
        }
        self.picture.description = describe(&self) + &self.picture.aids.description;
        Stage {
            picture: self.picture,
            cards: self.cards,
            marks: Vec::new(),
            label_positions: self.label_positions,
            hints: self.hints,
            comparisons: self.field.comparisons(),
        }
    }
}

fn describe(sheet: &PictureBuilder<'_>) -> String {
    let (source, counts) = (sheet.source, sheet.picture.counts);
    let lanes = sheet.y.iter().flatten().count();
    let mut text = say!(
        "summary.counts",
        lanes,
        lanes_word = plural(lanes, say!("word.lane"), say!("word.lanes")),
        events = counts.events,
        events_word = plural(counts.events, say!("word.event"), say!("word.events")),
        about = if counts.is_about { format!("{} ", say!("word.about")) } else { String::new() },
        messages = counts.messages,
        messages_word = plural(counts.messages, say!("word.message"), say!("word.messages"))
    );
    if sheet.is_outside() {
        text += &say!("summary.lost", count = counts.losses);
    }
    if counts.backward > 0 {
        text += &say!("summary.backward", count = counts.backward);
    }
    if counts.suspects > 0 {
        let events = plural(counts.suspects, say!("word.event"), say!("word.events"));
        text += &say!("summary.suspects", count = counts.suspects, events);
    }
    text += match sheet.frame.axis {
        crate::Axis::TrueTime => say!("summary.along-true-time"),
        crate::Axis::Causal => say!("summary.along-causes"),
        crate::Axis::Lamport => say!("summary.along-lamport"),
        crate::Axis::Wall => say!("summary.along-wall-clocks"),
    };
    if sheet.frame.folds.is_stretched() {
        text += &format!(" {}", say!("summary.stretched"));
    }
    text.extend(sheet.sentences.iter().flat_map(|sentence| [" ", sentence.as_str()]));
    if counts.unsaid > 0 {
        text += &format!(" {}", say!("summary.words-left-out", count = counts.unsaid));
    }
    if counts.unstamped > 0 {
        text += &format!(" {}", say!("summary.stamps-left-out", count = counts.unstamped));
    }
    if let ViewAs::Node(node, sight) = sheet.view.view_as {
        let name = source.trace.shown_name(node);
        text += &format!(" {}", words::whose_view(name, sight));
    }
    if let (Some(_), Some(event)) = (&sheet.reach, sheet.view.selected_event()) {
        text += &format!(
            " {}",
            say!(
                "summary.selected",
                event = words::dot_name(source.trace, sheet.dots(), sheet.view.hidden_by_lesson(), event),
                past = counts.past,
                future = counts.future,
                concurrent = counts.concurrent
            )
        );
        let second = sheet.view.second.filter(|event| event.index() < source.trace.len());
        if let Some((second, relation)) = second.and_then(|it| Some((it, sheet.relation(it)?))) {
            let how = match relation {
                Relation::Same => say!("summary.same"),
                Relation::Before => say!("summary.before"),
                Relation::After => say!("summary.after"),
                Relation::Concurrent => say!("summary.concurrent"),
            };
            let name = words::dot_name(source.trace, sheet.dots(), sheet.view.hidden_by_lesson(), second);
            text += &format!(" {name} {how}.");
        }
    }
    text
}

/// Returns `one` if `count` is 1, and `many` otherwise.
pub(crate) fn plural<'a>(count: usize, one: &'a str, many: &'a str) -> &'a str {
    if count == 1 { one } else { many }
}
