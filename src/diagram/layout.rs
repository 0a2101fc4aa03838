//! From a view to a picture: what is in the window, where it stands, and what is too much to show one by one.
//!
//! Costs follow what is visible: lanes are searched for the window's edges, messages come from the index, and
//! where there is too much, it is counted without being visited.

mod badges;
mod cards;
mod collapse;
mod dimming;
mod events;
mod faces;
mod labels;
mod lanes;
mod marks;
mod measure;
mod memory;
mod messages;
mod obstacles;
mod reach;

use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, MessageId, NodeId, Sort};
use lightcone_engine::sim::Item;
use lightcone_words::say;

pub(crate) use self::labels::{Need, Text, Tie};
pub(crate) use self::marks::Spot;
pub(crate) use self::measure::MIN_OUTSIDE;
pub use self::memory::LabelMemory;
pub(crate) use self::memory::Seat;
pub(crate) use self::messages::Course;
pub(crate) use self::reach::{Reach, Sightline};
use crate::frame::Frame;
use crate::picture::{ArrowKind, Counts, Label, Picture};
use crate::place::Field;
use crate::shape::{Anchor, Font, Point};
use crate::source::Source;
use crate::stage::card::Size;
use crate::stage::{Details, PlacedCard, Stage, Staging};
use crate::theme::Tone;
use crate::view::{Selection, View, ViewAs};
use crate::{overlays, words};

/// How many events are drawn one by one; beyond, those of crowded lanes stand in blocks.
pub(crate) const MAX_EVENTS: usize = 1_200;
/// How many blocks all lanes may have together.
pub(crate) const MAX_BLOCKS: usize = 1_200;
/// How many messages are drawn; beyond, every second, fourth, eighth … one is.
pub(crate) const MAX_ARROWS: usize = 700;
/// How many losses are drawn one by one; beyond, they stand in clusters.
pub(crate) const MAX_LOSSES: usize = 160;
/// How many clusters there may be.
pub(crate) const MAX_CLUSTERS: usize = 400;
/// With more messages than this in the window, none has a chip that says more than its label, and there is no ghost.
const MAX_DETAILED: usize = 300;
/// How many texts there may be; a canvas takes as long for each as for many lines.
pub(crate) const MAX_TEXTS: usize = 240;

/// The space-time diagram of a run, for a view.
///
/// The index must have followed the trace along the view's [drawn axis](View::drawn_axis).
pub fn space_time(source: &Source<'_>, view: &View) -> Picture {
    stage(source, view, &Staging::default()).picture
}

/// The same diagram with the nodes' cards, the chips that programs give their messages, and stretched time.
pub fn stage(source: &Source<'_>, view: &View, staging: &Staging<'_>) -> Stage {
    laid(source, view, staging, &[], false)
}

/// The same with the places that labels are to keep.
fn laid(source: &Source<'_>, view: &View, staging: &Staging<'_>, held: &[Seat], is_moving: bool) -> Stage {
    let mut sheet = Sheet { held, is_moving, ..Sheet::new(source, view, staging) };
    sheet.lay_lanes();
    sheet.card_size.or(sheet.dock.map(|(size, _)| size)).into_iter().for_each(|size| sheet.lay_cards(size));
    overlays::bands::say_why(&mut sheet);
    sheet.lay_events();
    crate::aids::lay(&mut sheet);
    sheet.lay_flames();
    sheet.lay_messages();
    overlays::lost::lay_arrows(&mut sheet);
    crate::aids::lay_ribbons(&mut sheet);
    overlays::question::lay(&mut sheet);
    sheet.add_obstacles();
    crate::aids::lay_on_arrows(&mut sheet);
    sheet.lay_unseen();
    sheet.lay_faces();
    sheet.lay_foot();
    overlays::fault_signs::lay(&mut sheet);
    // Earlier labels keep their room from later ones: the point of the picture, what is named or under way, in a lesson on
    // clocks the stamps, and what is lit.
    let (callouts, mut shown): (Vec<_>, Vec<_>) =
        overlays::ALL.iter().filter(|overlay| view.shows(overlay.id)).partition(|it| it.id == "verdicts");
    callouts.into_iter().for_each(|overlay: &overlays::Overlay| (overlay.draw)(&mut sheet));
    overlays::letters::draw_first(&mut sheet);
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
    overlays::letters::draw_pointed(&mut sheet);
    overlays::words::draw_pointed(&mut sheet);
    sheet.picture.ghost = source.ghost.and_then(|former| ghost(former, &sheet)).map(Box::new);
    sheet.finish()
}

/// The messages of the former run, on the same stretch of the axis and the same lanes.
fn ghost(former: &Source<'_>, present: &Sheet<'_>) -> Option<Picture> {
    // With other nodes its lanes would lie elsewhere.
    let is_alike = !present.view.lanes.is_empty() || former.trace.nodes() <= present.source.trace.nodes();
    if !is_alike || present.picture.arrows.len() > MAX_DETAILED {
        return None;
    }
    let view = View {
        selection: Selection::Nothing,
        second: None,
        named: Vec::new(),
        focus: None,
        overlays: vec!["lost"],
        speaks: false,
        ..present.view.clone()
    };
    let (former, staging) = (Source { ghost: None, ..*former }, Staging::default());
    let mut y = present.y.clone();
    y.resize(former.trace.nodes(), None);
    let (frame, cards_begin, card_size) = (present.frame, present.cards_begin, present.card_size);
    let mut sheet = Sheet { frame, y, cards_begin, card_size, ..Sheet::new(&former, &view, &staging) };
    sheet.lay_lanes();
    sheet.lay_messages();
    overlays::lost::lay_arrows(&mut sheet);
    // The former path of a message that is now lost would read as its arrival.
    let lost = present.picture.arrows.iter().filter(|arrow| arrow.kind == ArrowKind::Lost);
    let lost: Vec<_> =
        lost.map(|arrow| present.source.trace.message_ref(arrow.message, arrow.copy)).collect();
    let mut picture = sheet.finish().picture;
    picture.arrows.retain(|arrow| !lost.contains(&former.trace.message_ref(arrow.message, arrow.copy)));
    Some(picture)
}

/// A lane that is in sight.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Row {
    pub(crate) node: NodeId,
    pub(crate) y: f64,
    /// Away from the other lanes: −1 is up, 1 is down.
    pub(crate) outward: f64,
}

/// A picture while it is being laid out.
pub(crate) struct Sheet<'a> {
    pub(crate) source: &'a Source<'a>,
    pub(crate) view: &'a View,
    pub(crate) staging: &'a Staging<'a>,
    pub(crate) frame: Frame,
    /// The size of every card, if there are cards.
    card_size: Option<Size>,
    /// The size and the top of cards that stand below the lanes instead.
    dock: Option<(Size, f64)>,
    /// Where the cards begin along the axis; without cards, the end of the picture.
    pub(crate) cards_begin: f64,
    cards: Vec<PlacedCard>,
    pub(crate) details: Details,
    /// The marks, lane by lane and from left to right.
    pub(crate) spots: Vec<Spot>,
    /// What messages carry, where their programs say so.
    pub(crate) items: BTreeMap<MessageId, Item>,
    /// The place of each lit message in the spotlight's order.
    pub(crate) ranks: BTreeMap<MessageId, usize>,
    /// The arrows, by their index, that a chip stands for.
    pub(crate) chipped: BTreeSet<usize>,
    /// The lanes in sight, from the top.
    pub(crate) rows: Vec<Row>,
    /// How far down each node's lane is, scrolled out of sight or not; `None` where it is not shown at all.
    y: Vec<Option<f64>>,
    sight: Sightline,
    reach: Option<Reach>,
    /// How far from their lane events stand that would cover another.
    lifts: BTreeMap<EventId, f64>,
    field: Field,
    /// Where labels stood in the last picture, and whether the run plays.
    held: &'a [Seat],
    pub(crate) is_moving: bool,
    /// The stamps that are written, each with its event.
    pub(crate) stamped: Vec<(EventId, String)>,
    /// The lost messages that are drawn, each as the index of its arrow, the reason and its tone.
    pub(crate) lost: Vec<(usize, String, Tone)>,
    pub(crate) picture: Picture,
}

impl<'a> Sheet<'a> {
    fn new(source: &'a Source<'a>, view: &'a View, staging: &'a Staging<'a>) -> Self {
        let measure::Measures { mut frame, y, card, dock } = measure::measure(source, view, staging);
        let selected = view.selected_event().filter(|event| event.index() < source.trace.len());
        let sight = Sightline::of(source, view.view_as);
        if view.look.folds_idle && frame.axis.is_time() {
            frame.folds = lanes::folds(source, &y, &sight);
        }
        let reach =
            selected.filter(|&event| sight.sees(source.trace, event)).map(|event| Reach::of(source, event));
        let is_detailed = source.index.count_messages(source.trace, frame.window) <= MAX_DETAILED;
        let item = |message| Some((message, staging.engine?.chip(message, source.trace.payload(message))?));
        let items = is_detailed
            .then(|| source.index.messages(source.trace, frame.window, 1).filter_map(item).collect());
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
            details: Details { cones_closed: staging.cones_closed, is_sparse, ..Details::default() },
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
            stamped: Vec::new(),
            lost: Vec::new(),
            field: Field::new(view.width, view.height),
            held: &[],
            is_moving: false,
            picture: Picture {
                frame,
                title: say!("diagram.space-time-diagram").to_owned(),
                description: String::new(),
                lanes: Vec::new(),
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
                now: Vec::new(),
                counts: Counts { one_of: 1, ..Counts::default() },
            },
        };
        if card.is_some() {
            sheet.cards_begin = sheet.begin_of_cards();
        }
        sheet
    }

    /// How far down a node's lane is, if it is shown.
    pub(crate) fn y(&self, node: NodeId) -> Option<f64> {
        self.y[node.index()]
    }

    /// Where an event stands from left to right.
    pub(crate) fn x(&self, event: EventId) -> f64 {
        self.frame.x(self.source.index.place(self.source.trace, event))
    }

    /// Where an event stands, if its lane is shown.
    pub(crate) fn point(&self, event: EventId) -> Option<Point> {
        let y = self.y(self.source.trace.node(event))?;
        Some(Point::new(self.x(event), y + self.lifts.get(&event).copied().unwrap_or(0.0)))
    }

    /// Whether the observer knows of an event.
    pub(crate) fn sees(&self, event: EventId) -> bool {
        self.sight.sees(self.source.trace, event)
    }

    /// Whether it is the observer outside who looks.
    pub(crate) fn is_outside(&self) -> bool {
        self.view.view_as == ViewAs::Outside
    }

    /// How many of a lane's first events the observer knows of.
    pub(crate) fn limit(&self, node: NodeId) -> usize {
        self.sight.limit(node)
    }

    /// How an event stands to the selected one, if one is.
    pub(crate) fn relation(&self, event: EventId) -> Option<Relation> {
        self.reach.as_ref().map(|reach| reach.relation(self.source.trace, event))
    }

    /// The past and future of the selected event.
    pub(crate) fn reach(&self) -> Option<&Reach> {
        self.reach.as_ref()
    }

    /// The words of `name`, unless the picture is not to speak.
    pub(crate) fn speak(&self, name: impl FnOnce() -> String) -> String {
        if self.view.speaks { name() } else { String::new() }
    }

    /// The name of a message in speech.
    pub(crate) fn message_name(&self, message: MessageId, what: &str) -> String {
        self.speak(|| format!("{}; {what}", words::message(self.source.trace, message)))
    }

    /// Puts a text at the first of these places where it covers no other and stays inside; says whether there
    /// was one.
    pub(crate) fn write(&mut self, text: &str, font: Font, tone: Tone, places: &[(Point, Anchor)]) -> bool {
        self.write_on_screen(text, font, tone, &self.turned(places))
    }

    /// Places that were chosen for an axis to the right, on the screen.
    pub(crate) fn turned(&self, places: &[(Point, Anchor)]) -> Vec<(Point, Anchor)> {
        let turned = |&(at, anchor): &(Point, Anchor)| {
            if self.frame.is_vertical { self.beside_lane(at, anchor) } else { (at, anchor) }
        };
        places.iter().map(turned).collect()
    }

    /// The same for places that are those of the screen already.
    pub(crate) fn write_on_screen(
        &mut self,
        text: &str,
        font: Font,
        tone: Tone,
        places: &[(Point, Anchor)],
    ) -> bool {
        if self.picture.labels.len() >= MAX_TEXTS {
            return false;
        }
        let free = places.iter().find(|(at, anchor)| self.field.take(text, font, *at, *anchor));
        let Some(&(at, anchor)) = free else { return false };
        let at = self.frame.turned(at);
        self.picture.labels.push(Label { hit: None, at, text: text.to_owned(), anchor, font, tone });
        true
    }

    /// The row of a node, if its lane is in sight.
    pub(crate) fn row(&self, node: NodeId) -> Option<Row> {
        self.rows.iter().find(|row| row.node == node).copied()
    }

    /// Keeps texts off a mark.
    pub(crate) fn block(&mut self, at: Point, reach: f64) {
        self.field.block(self.frame.turned(at), reach);
    }

    /// Where a text stands on the screen whose place was chosen for an axis to the right, where it runs down:
    /// what was below a lane is to the right of it, and what was above to the left.
    fn beside_lane(&self, at: Point, anchor: Anchor) -> (Point, Anchor) {
        let distance = |row: &Row| (row.y - at.y).abs();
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
        let counts = &mut self.picture.counts;
        if let Some(reach) = &self.reach {
            (counts.past, counts.future, counts.concurrent) = reach.counts(&self.sight);
        }
        self.picture.description = describe(&self) + &self.details.aids.description;
        Stage { picture: self.picture, cards: self.cards, details: self.details }
    }
}

fn describe(sheet: &Sheet<'_>) -> String {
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
    text.extend(sheet.details.asked.iter().flat_map(|sentence| [" ", sentence.as_str()]));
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
                event = words::event_name(source.trace, event),
                past = counts.past,
                future = counts.future,
                concurrent = counts.concurrent
            )
        );
        let second = sheet.view.second.filter(|event| event.index() < source.trace.len());
        if let Some(second) = second {
            let how = match sheet.source.causality.relation(second, event) {
                Relation::Same => say!("summary.same"),
                Relation::Before => say!("summary.before"),
                Relation::After => say!("summary.after"),
                Relation::Concurrent => say!("summary.concurrent"),
            };
            text += &format!(" {} {how}.", words::event_name(source.trace, second));
        }
    }
    text
}

/// The word for so many.
pub(crate) fn plural<'a>(count: usize, one: &'a str, many: &'a str) -> &'a str {
    if count == 1 { one } else { many }
}
