//! A node's card: its icon, name, state and rows, in the form that its room allows.

mod round;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{
    Face, Icon, Item, LogEntry, NodeCard, NodeStatus, NoteKind, Role, Trace, Widget,
};
use lightcone_words::{say, translate_formatted};

pub(crate) use self::round::Side;
use super::chip::{centred, written};
use super::{faces, icons, log, widgets};
use crate::hit::Hit;
use crate::shape::{Anchor, Figure, Font, Point, Shape, Style};
use crate::theme::{Colour, Tone};

/// How many rows a card shows unless a lesson picks them.
const USUAL_ROWS: usize = 3;
/// How many of its rows a traitor's card shows for each face.
const TRAITOR_ROWS: usize = 2;
/// The height of the mask before such a row, in pixels.
const MASK: f64 = 16.0;
/// With more notes in a trace than this, cards do not look for their node's state among them.
const MAX_NOTES: u32 = 5_000;
/// The width of a full card, and of its column for the icon, in pixels.
const WIDTH: f64 = 240.0;
const ICON: f64 = 58.0;
/// The height of a full card's head, and of its rows at most and at least.
pub(super) const HEAD: f64 = 34.0;
const ROW: f64 = 26.0;
pub(super) const MIN_ROW: f64 = 21.5;
/// An upright card narrower than this has its labels above its widgets.
const MIN_SIDE_BY_SIDE: f64 = 140.0;
/// The width that a widget keeps even if no room is left for its label.
const MIN_WIDGET: f64 = 44.0;

/// A row as it is shown.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct RowView {
    /// Its label.
    pub label: String,
    /// What it shows.
    pub widget: Widget,
    /// How brightly it is lit because it has just changed, from 0 to 1.
    pub glow: f64,
    /// On a traitor's card, whose row it is.
    pub(crate) face: Option<Face>,
}

/// What a node's card shows.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct CardView {
    /// The node.
    pub node: NodeId,
    /// Its shown name.
    pub name: String,
    /// Its icon.
    pub icon: Icon,
    /// What it is: `ground station`; empty in a log.
    pub job: &'static str,
    /// What it does or holds at present, which takes the job's place: `leads term 2`, `paused`.
    pub state: Option<String>,
    /// Whether it runs.
    pub status: NodeStatus,
    /// The rows, from the top.
    pub rows: Vec<RowView>,
    /// Whether a claim was broken at this node.
    pub is_broken: bool,
    /// Whether it has two faces, each with its own rows.
    #[doc(hidden)]
    pub is_traitor: bool,
    /// Whether it believes that it leads a replicated log.
    is_crowned: bool,
    /// A person's face on a round card: sad below zero, glad above.
    pub(crate) mood: i8,
    /// The name of an icon that replaces its own, or nothing.
    pub(crate) emblem: &'static str,
    logs: log::Extent,
}

impl CardView {
    /// A node's card with the rows of these labels, or with its first ones.
    pub(crate) fn of(card: NodeCard, picked: &[String]) -> Self {
        let rows: Vec<_> = match picked {
            [] => card.rows.iter().take(USUAL_ROWS).collect(),
            labels => {
                labels.iter().filter_map(|label| card.rows.iter().find(|row| row.label == **label)).collect()
            }
        };
        let view = |row: &lightcone_engine::sim::Row, face| RowView {
            label: match card.is_verbatim {
                true => row.label.to_string(),
                false => translate_formatted(lightcone_engine::label(&row.label)).into_owned(),
            },
            widget: row.widget.clone(),
            glow: 0.0,
            face,
        };
        let rows = match &card.second_face {
            None => rows.into_iter().map(|row| view(row, None)).collect(),
            Some(second) => {
                let twin = |row: &lightcone_engine::sim::Row| second.iter().find(|it| it.label == row.label);
                let both = rows
                    .into_iter()
                    .take(TRAITOR_ROWS)
                    .flat_map(|row| [Some(row), twin(row)].into_iter().zip(faces::BOTH));
                both.filter_map(|(row, face)| Some(view(row?, Some(face)))).collect()
            }
        };
        let is_traitor = card.second_face.is_some();
        let state = match card.status {
            NodeStatus::Up => is_traitor.then(|| say!("card.traitor").to_owned()),
            NodeStatus::Paused => Some(say!("span.paused").to_owned()),
            NodeStatus::Down => Some(say!("span.down").to_owned()),
        };
        let job = card.job.unwrap_or(match card.role {
            Some(Role::Satellite) => say!("card.satellite"),
            Some(Role::Station) => say!("card.station"),
            Some(Role::Server) => say!("card.server"),
            Some(Role::Client) => say!("card.client"),
            Some(Role::Attacker) => say!("card.attacker"),
            None => "",
        });
        let NodeCard { node, name, icon, status, .. } = card;
        Self {
            node,
            name,
            icon,
            job,
            state,
            status,
            rows,
            is_broken: false,
            is_traitor,
            emblem: "",
            is_crowned: false,
            mood: 1,
            logs: log::Extent::default(),
        }
    }

    /// Gives it the icon of this name, which replaces its job too.
    #[doc(hidden)]
    pub fn set_emblem(&mut self, name: &'static str) {
        (self.icon, self.emblem, self.job) = (super::emblems::icon(name).unwrap_or(self.icon), name, "");
    }

    /// The first row that is a log: its place and its entries.
    pub(crate) fn log(&self) -> Option<(usize, &[LogEntry])> {
        self.rows.iter().enumerate().find_map(|(place, row)| match &row.widget {
            Widget::Log(entries) => Some((place, entries.as_slice())),
            _ => None,
        })
    }

    /// Hides all that another node cannot know.
    pub fn hide(&mut self) {
        (self.state, self.status, self.is_broken) = (None, NodeStatus::Up, false);
        (self.is_crowned, self.is_traitor) = (false, false);
        self.rows.retain(|row| row.face != Some(Face::Second));
        for row in &mut self.rows {
            (row.widget, row.glow, row.face) = (Widget::Value(Item::new("?")), 0.0, None);
        }
    }

    /// The card in words: `Vega, satellite. burns: 2. speed: +20 m/s.`
    pub fn says(&self) -> String {
        let head = [self.name.as_str(), self.job, self.state.as_deref().unwrap_or("")];
        let head = head.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ");
        let rows = self.rows.iter().map(|row| {
            let face = row.face.map(|face| format!("{}, ", faces::name(face))).unwrap_or_default();
            format!("{face}{}: {}", row.label, widgets::says(&row.widget))
        });
        let broken = self.is_broken.then(|| say!("card.broken").to_owned());
        std::iter::once(head).chain(rows).chain(broken).collect::<Vec<_>>().join(". ") + "."
    }
}

/// Gives each running node the last stretch that it has begun and not ended.
pub(super) fn add_states(cards: &mut [CardView], trace: &Trace) {
    if trace.noted().0 > MAX_NOTES {
        return;
    }
    for note in trace.notes().rev().filter(|note| note.kind == NoteKind::Stretch && note.to.is_none()) {
        if let Some(card) = cards.get_mut(note.node.index()) {
            card.state.get_or_insert_with(|| note.spoken(trace));
            card.is_crowned |= note.words.starts_with("lead") && card.log().is_some();
        }
    }
}

/// Gives all logs the same cells.
pub(super) fn align_logs(cards: &mut [CardView]) {
    let logs =
        cards.iter().filter_map(CardView::log).fold(log::Extent::default(), |all, (_, log)| all.with(log));
    cards.iter_mut().for_each(|card| card.logs = logs);
}

/// How a card is arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// The icon to the left of name and rows.
    Full,
    /// One line: icon, name, and the first row's widget.
    Line,
    /// Icon and name above the rows, for cards that stand side by side.
    Upright,
    /// The icon alone.
    Icon,
    /// A disc of this radius, with the rows on one side of it.
    Round(u8, Side),
}

/// The form and size of a card, and how many of its rows it has room for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Size {
    pub form: Form,
    pub width: f64,
    pub height: f64,
    pub rows: usize,
}

impl Size {
    /// The same for a card with so many rows, which is no higher than they need.
    pub(crate) fn with_rows(self, rows: usize) -> Self {
        let needed = (HEAD + ROW * rows as f64).max(52.0);
        if self.form == Form::Full { Self { height: self.height.min(needed), ..self } } else { self }
    }
}

/// The size of a card with so many rows in a room of this width and height. Rows get lower before they are left out.
pub(crate) fn size(rows: usize, is_upright: bool, (width, height): (f64, f64)) -> Size {
    let fitting = |head: f64, row: f64| rows.min(((height - head) / row).max(0.0) as usize);
    if is_upright {
        let (head, row) = if width >= MIN_SIDE_BY_SIDE { (46.0, 24.0) } else { (46.0, 37.0) };
        let rows = fitting(head, row);
        return match width {
            ..58.0 => Size { form: Form::Icon, width: width.min(34.0), height: width.min(34.0), rows: 0 },
            _ => Size {
                form: Form::Upright,
                width: width.min(168.0),
                height: head + row * rows as f64 + 3.0,
                rows,
            },
        };
    }
    if height < HEAD + MIN_ROW {
        return Size {
            form: Form::Line,
            width: width.min(WIDTH),
            height: height.min(30.0),
            rows: rows.min(1),
        };
    }
    let rows = fitting(HEAD, MIN_ROW);
    Size {
        form: Form::Full,
        width: width.min(WIDTH),
        height: (HEAD + ROW * rows as f64).max(52.0).min(height),
        rows,
    }
}

/// A card at its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct PlacedCard {
    /// What it shows.
    pub view: CardView,
    /// Its upper left corner on the screen.
    pub at: Point,
    pub(crate) size: Size,
}

impl PlacedCard {
    /// Where rows must be left out, a log stays.
    pub(crate) fn new(mut view: CardView, at: Point, mut size: Size) -> Self {
        if let Some((place, _)) = view.log() {
            let is_narrow = size.form == Form::Upright && size.width < MIN_SIDE_BY_SIDE;
            size.rows = size.rows.min(if is_narrow { 2 } else { usize::MAX });
            let last = size.rows.min(view.rows.len()).saturating_sub(1);
            if let (0, 1.., Some(RowView { widget: Widget::Value(first), .. })) =
                (last, place, view.rows.first())
            {
                // The row that gives way takes the job's place.
                view.state = view.state.take().or_else(|| Some(first.text.clone()));
            }
            if place > last || is_narrow {
                let log = view.rows.remove(place);
                view.rows.insert(last, log);
            }
        }
        Self { view, at, size }
    }

    /// Its width and height in pixels.
    pub fn extent(&self) -> (f64, f64) {
        (self.size.width, self.size.height)
    }

    /// The rows that it has room for.
    pub fn rows(&self) -> &[RowView] {
        &self.view.rows[..self.size.rows.min(self.view.rows.len())]
    }

    pub(crate) fn contains(&self, at: Point) -> bool {
        (0.0..=self.size.width).contains(&(at.x - self.at.x))
            && (0.0..=self.size.height).contains(&(at.y - self.at.y))
    }

    fn point(&self, x: f64, y: f64) -> Point {
        Point::new(self.at.x + x, self.at.y + y)
    }
}

type Shapes = Vec<(Shape, Style)>;

/// A card as a figure. Each needs a layer of its own, since the order of its shapes matters.
pub(crate) fn figure(card: &PlacedCard) -> Figure {
    let (view, Size { form, width, height, .. }) = (&card.view, card.size);
    let is_red = view.is_broken || view.status == NodeStatus::Down;
    let round = (height / 3.0).min(12.0);
    let plate = |down: f64, more: f64| {
        centred(card.point(width / 2.0, height / 2.0 + down), width + more, height + more, round + more / 2.0)
    };
    let shadow = Style::fill(Tone::Stage(Colour::OnFill)).faint(0.045);
    let edge = if is_red { Style::line(Tone::Lost, 2.5) } else { Style::line(Tone::Lane, 1.0).faint(0.6) };
    let mut shapes = vec![
        (plate(3.0, 4.0), shadow),
        (plate(2.0, 1.0), shadow.faint(0.07)),
        (plate(0.0, 0.0), Style::fill(Tone::Panel)),
        (plate(0.0, 0.0), edge),
    ];
    match form {
        Form::Round(radius, side) => shapes = round::draw(card, f64::from(radius), side),
        Form::Full => full(card, &mut shapes),
        Form::Line => line(card, &mut shapes),
        Form::Upright => upright(card, &mut shapes),
        Form::Icon => icon(card, (width / 2.0, height / 2.0), width - 4.0, &mut shapes),
    }
    let figure =
        Figure { shapes, ..Figure::new("node-card", "", if is_red { Tone::Lost } else { Tone::Ink }) };
    figure.named(view.says(), Some(Hit::Node(view.node)))
}

/// The icon in a square of this side; it is faint while the node does not run.
fn icon(card: &PlacedCard, (x, y): (f64, f64), side: f64, shapes: &mut Shapes) {
    let opacity = if card.view.status == NodeStatus::Up { 1.0 } else { 0.35 };
    let rows = card.view.rows.iter().map(|row| &row.widget);
    let emblem = super::emblems::form(card.view.emblem, card.view.is_broken, rows);
    let own = match card.view.is_traitor {
        true => faces::pair(card.point(x, y), side),
        false => super::emblems::figure(emblem, card.view.icon, card.point(x, y), side).shapes,
    };
    shapes.extend(own.into_iter().map(|(shape, style)| (shape, style.faint(opacity))));
    // A disc has its state at the top.
    let (left, up) = if matches!(card.size.form, Form::Round(..)) { (0.38, 0.24) } else { (0.2, 0.5) };
    let crown = card.point(x - left * side, (y - up * side).max(4.0));
    shapes.extend(card.view.is_crowned.then(|| icons::crown(crown, (side / 40.0).max(0.75))));
}

/// The state, or else the job, cut to a width.
fn state(view: &CardView, at: Point, anchor: Anchor, room: f64) -> (Shape, Style) {
    let (text, font, tone) = match &view.state {
        Some(state) if view.status == NodeStatus::Down => (state.as_str(), Font::Bold, Tone::Lost),
        Some(state) if Font::Bold.width(state) <= room => (state.as_str(), Font::Bold, Tone::Ink),
        Some(state) => (state.as_str(), Font::Small, Tone::Ink),
        None if Font::Small.width(view.job) <= room && !view.job.eq_ignore_ascii_case(&view.name) => {
            (view.job, Font::Small, Tone::Dim)
        }
        None => ("", Font::Small, Tone::Dim),
    };
    written(&cut_or_omitted(font, text, room), font, tone, at, anchor)
}

/// A text cut to a width, or nothing where only the ellipsis would be left.
fn cut_or_omitted(font: Font, text: &str, width: f64) -> String {
    Some(font.cut(text, width)).filter(|cut| cut == text || cut != "…").unwrap_or_default()
}

fn full(card: &PlacedCard, shapes: &mut Shapes) {
    let (view, Size { width, height, .. }, rows) = (&card.view, card.size, card.rows());
    icon(card, (ICON / 2.0, height / 2.0), (height - 8.0).min(46.0), shapes);
    let y = if rows.is_empty() { height / 2.0 } else { 17.0 };
    let name = Font::Title.cut(&view.name, width - ICON - 8.0);
    shapes.push(written(&name, Font::Title, Tone::Ink, card.point(ICON, y), Anchor::Start));
    let room = width - ICON - Font::Title.width(&name) - 18.0;
    shapes.push(state(view, card.point(width - 10.0, y + 1.0), Anchor::End, room));
    let high = ((height - HEAD) / rows.len().max(1) as f64).min(ROW);
    for (place, row) in rows.iter().enumerate() {
        let y = HEAD - 4.0 + high * (place as f64 + 0.5);
        side_by_side(view, row, card.point(ICON, y), (width - ICON - 10.0, high), shapes);
    }
}

fn line(card: &PlacedCard, shapes: &mut Shapes) {
    let (view, Size { width, height, .. }) = (&card.view, card.size);
    let name = Font::Bold.cut(&view.name, width - 40.0);
    // That a node does not run matters more than its icon.
    let state_width =
        view.state.as_deref().filter(|_| view.status != NodeStatus::Up).map(|it| Font::Bold.width(it));
    let has_icon = state_width.is_none_or(|needed| 50.0 + Font::Bold.width(&name) + needed <= width);
    if has_icon {
        icon(card, (17.0, height / 2.0), height - 3.0, shapes);
    }
    let (start, gap) = if has_icon { (34.0, 8.0) } else { (6.0, 3.0) };
    shapes.push(written(&name, Font::Bold, Tone::Ink, card.point(start, height / 2.0), Anchor::Start));
    let left = start + Font::Bold.width(&name) + gap;
    let (middle, row) = (height / 2.0, card.rows().first());
    // Beside `down` stands what the disk holds, if there is room.
    let after = left + state_width.map_or(0.0, |needed| needed + gap);
    match row.filter(|_| state_width.is_none() || after + MIN_WIDGET + 8.0 <= width) {
        Some(row) => {
            shapes.extend(state_width.map(|room| state(view, card.point(left, middle), Anchor::Start, room)));
            side_by_side(view, row, card.point(after, middle), (width - after - 8.0, height - 2.0), shapes);
        }
        None => shapes.push(state(view, card.point(width - gap, middle), Anchor::End, width - left - gap)),
    }
}

fn upright(card: &PlacedCard, shapes: &mut Shapes) {
    let (view, width) = (&card.view, card.size.width);
    if width >= MIN_SIDE_BY_SIDE {
        icon(card, (26.0, 23.0), 36.0, shapes);
        shapes.push(written(
            &Font::Bold.cut(&view.name, width - 56.0),
            Font::Bold,
            Tone::Ink,
            card.point(52.0, 16.0),
            Anchor::Start,
        ));
        shapes.push(state(view, card.point(52.0, 32.0), Anchor::Start, width - 56.0));
        for (place, row) in card.rows().iter().enumerate() {
            side_by_side(
                view,
                row,
                card.point(8.0, 57.0 + 24.0 * place as f64),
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
    shapes.push(written(&font.cut(&view.name, width - 2.0), font, tone, below, Anchor::Middle));
    if let [above @ .., RowView { widget: Widget::Log(entries), .. }] = card.rows() {
        let top = if above.is_empty() { 48.0 } else { 68.0 };
        for mut row in above.iter().cloned() {
            // Of `2 · follower` only the number has room.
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
    for (place, row) in card.rows().iter().enumerate() {
        let middle = card.point(width / 2.0, 64.0 + 37.0 * place as f64);
        shapes.extend(glow(row, centred(middle, width - 6.0, 36.0, 6.0)));
        let label = Font::Small.cut(&row.label, width - 4.0);
        shapes.push(written(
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

/// A row from a point to the right: its label, and its widget at the far end. A long label gives way to the widget, and
/// a log takes the whole row.
fn side_by_side(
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
    let room = (width - Font::Small.width(&row.label) - 6.0).max(0.5 * width).max(width.min(MIN_WIDGET));
    let drawn = widgets::draw(&row.widget, room);
    let label = cut_or_omitted(Font::Small, &row.label, width - drawn.width - 4.0);
    shapes.push(written(&label, Font::Small, Tone::Dim, left, Anchor::Start));
    let at = Point::new(left.x + width - drawn.width, left.y);
    shapes.extend(drawn.at(at));
}

/// The mask of a traitor's row, from a point to the right. Gives the width that it takes.
fn mask(row: &RowView, left: Point, shapes: &mut Shapes) -> f64 {
    let Some(face) = row.face else { return 0.0 };
    shapes.extend(faces::mask(face, Point::new(left.x + 0.45 * MASK, left.y), MASK).shapes);
    MASK
}

fn glow(row: &RowView, shape: Shape) -> Option<(Shape, Style)> {
    (row.glow > 0.0).then(|| (shape, Style::fill(Tone::Accent).faint(0.16 * row.glow.min(1.0))))
}
