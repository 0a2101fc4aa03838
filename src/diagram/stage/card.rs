//! Node cards, the panels that show a node's state: their contents, and the layout that fits the available
//! space.

mod paint;
mod round;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{
    Face, Icon, Item, LogEntry, NodeCard, NodeStatus, NoteKind, Role, Trace, Widget,
};
use lightcone_words::{say, translate_formatted};

pub(crate) use self::paint::figure;
pub(crate) use self::round::Side;
use super::{faces, log, widgets};
use crate::shape::Point;

/// Number of rows that a card shows by default, unless a lesson selects them.
const DEFAULT_ROWS: usize = 3;
/// Number of state rows shown for each of the two program copies that a Byzantine node runs.
const TRAITOR_ROWS: usize = 2;
/// Maximum number of trace annotations (notes) to search for the nodes' current states. A trace with more is
/// not searched at all.
const MAX_NOTES: u32 = 5_000;
/// Width of a full-size card, in pixels.
const WIDTH: f64 = 240.0;
/// Height of a full-size card's header, in pixels.
pub(super) const HEAD: f64 = 34.0;
/// Maximum height of a row, in pixels.
const ROW: f64 = 26.0;
/// Minimum height of a row, in pixels.
pub(super) const MIN_ROW: f64 = 21.5;
/// Width of a compact card, in pixels.
pub(crate) const COMPACT_WIDTH: f64 = 176.0;
/// Width of a compact card that shows a replicated log in a wide picture, in pixels.
pub(crate) const COMPACT_LOG_WIDTH: f64 = 224.0;
/// Height of a compact card without its rows, in pixels.
const COMPACT_HEAD: f64 = 24.0;
/// Height of a row on a compact card, in pixels.
const COMPACT_ROW: f64 = 20.0;
/// Minimum card width at which a row's label goes beside its widget rather than above it, in pixels.
const MIN_SIDE_BY_SIDE: f64 = 140.0;

/// One row of a node card, prepared for display.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct RowView {
    /// The row's label.
    pub label: String,
    /// The widget that shows the row's value.
    pub widget: Widget,
    /// The strength of the highlight that marks a recent change, from 0 to 1.
    pub glow: f64,
    /// The number of the card's rows that are kept in preference to this one. If it is 0 in all of them, the first
    /// rows are kept.
    pub rank: usize,
    /// Which of a Byzantine node's two program copies this row belongs to. `None` for an honest node.
    pub(crate) face: Option<Face>,
}

/// The contents of a node's state card.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct CardView {
    /// The node that the card describes.
    pub node: NodeId,
    /// The node's display name.
    pub name: String,
    /// The node's icon.
    pub icon: Icon,
    /// The node's role, such as `ground station`. Empty for an imported log.
    pub job: String,
    /// The node's current state, such as `leads term 2` or `paused`. If present, it is shown instead of
    /// `job`.
    pub state: Option<String>,
    /// Whether the node is up, paused or down.
    pub status: NodeStatus,
    /// The card's rows, from top to bottom.
    pub rows: Vec<RowView>,
    /// Whether a checked property (claim) was violated at this node.
    pub is_broken: bool,
    /// Whether the node has missed the deadline of a checked property.
    pub is_blocked: bool,
    /// Whether the node is Byzantine. It then runs two program instances, each with its own rows.
    pub is_traitor: bool,
    /// Whether the node believes that it is the leader of a replicated log.
    is_crowned: bool,
    /// The facial expression of a person's icon on a round card: negative is sad, positive is happy.
    pub(crate) mood: i8,
    /// The name of an icon that replaces the node's own. Empty for no replacement.
    pub(crate) emblem: &'static str,
    logs: log::Extent,
}

impl CardView {
    /// Creates a card that shows the rows whose labels are in `picked`, or the first few rows if `picked` is
    /// empty.
    pub(crate) fn of(card: NodeCard, picked: &[String]) -> Self {
        let rows: Vec<_> = match picked {
            [] => card.rows.iter().take(DEFAULT_ROWS).collect(),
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
            rank: 0,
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
            job: job.to_owned(),
            state,
            status,
            rows,
            is_broken: false,
            is_blocked: false,
            is_traitor,
            emblem: "",
            is_crowned: false,
            mood: 1,
            logs: log::Extent::default(),
        }
    }

    /// Replaces the card's icon with the one called `name`, and clears its role text.
    pub fn set_emblem(&mut self, name: &'static str) {
        (self.icon, self.emblem, self.job) =
            (super::emblems::icon(name).unwrap_or(self.icon), name, String::new());
    }

    /// Returns the index and entries of the first row that shows a replicated log.
    pub(crate) fn log(&self) -> Option<(usize, &[LogEntry])> {
        self.rows.iter().enumerate().find_map(|(index, row)| match &row.widget {
            Widget::Log(entries) => Some((index, entries.as_slice())),
            _ => None,
        })
    }

    /// Hides everything on the card that other nodes cannot know.
    pub fn hide(&mut self) {
        (self.state, self.status, self.is_broken) = (None, NodeStatus::Up, false);
        (self.is_crowned, self.is_traitor, self.is_blocked) = (false, false, false);
        self.rows.retain(|row| row.face != Some(Face::Second));
        for row in &mut self.rows {
            (row.widget, row.glow, row.face) = (Widget::Value(Item::new("?")), 0.0, None);
        }
    }

    /// Describes the card as text, such as `Vega, satellite. burns: 2. speed: +20 m/s.`
    pub fn says(&self) -> String {
        let head = [self.name.as_str(), &self.job, self.state.as_deref().unwrap_or("")];
        let head = head.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ");
        let rows = self.rows.iter().map(|row| {
            let face = row.face.map(|face| format!("{}, ", faces::name(face))).unwrap_or_default();
            format!("{face}{}: {}", row.label, widgets::says(&row.widget))
        });
        let broken = self.is_broken.then(|| say!("card.broken").to_owned());
        let blocked = self.is_blocked.then(|| say!("card.blocked").to_owned());
        std::iter::once(head).chain(rows).chain(broken).chain(blocked).collect::<Vec<_>>().join(". ") + "."
    }
}

/// Sets the state on each running node's card to the latest state that the node has entered and not yet left.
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

/// Gives the replicated logs on all cards the same cell layout, so that their entries line up.
pub(super) fn align_logs(cards: &mut [CardView]) {
    let logs =
        cards.iter().filter_map(CardView::log).fold(log::Extent::default(), |all, (_, log)| all.with(log));
    cards.iter_mut().for_each(|card| card.logs = logs);
}

/// The layout of a node card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// The icon is to the left of the name and rows.
    Full,
    /// A small icon is beside the name, so that the rows can use the whole width.
    Compact,
    /// A single line with the icon, the name and the first row's widget.
    Line,
    /// A single line with the name and the rows side by side, for a card below the lanes.
    Bar,
    /// The icon and name are above the rows, for cards placed side by side.
    Upright,
    /// Only the icon is shown.
    Icon,
    /// A disc of the given radius, with the rows on the given side.
    Round(u8, Side),
}

/// A card's layout and size, and the number of rows that fit on it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Size {
    pub form: Form,
    pub width: f64,
    pub height: f64,
    pub rows: usize,
}

impl Size {
    /// Reduces a full-size or compact card's height to what `rows` rows need. Other layouts are unchanged.
    pub(crate) fn with_rows(self, rows: usize) -> Self {
        let needed = match self.form {
            Form::Full => (HEAD + ROW * rows as f64).max(52.0),
            Form::Compact => COMPACT_HEAD + 2.0 + (COMPACT_ROW + 3.0) * rows as f64,
            _ => self.height,
        };
        Self { height: self.height.min(needed), ..self }
    }

    /// Returns the size for `card`. A compact card's log gets a row of indices if that fits in `room` pixels.
    pub(crate) fn of_card(self, card: &CardView, room: f64) -> Self {
        let size = self.with_rows(card.rows.len());
        let height = size.height + log::INDEX_ROW;
        let shows_log = size.form == Form::Compact && size.rows >= card.rows.len() && card.log().is_some();
        if shows_log && height <= room { Self { height, ..size } } else { size }
    }

    /// Returns the height of the row of indices that [`Self::of_card`] has added to `rows` rows, or 0.
    fn index_row(self, rows: usize) -> f64 {
        self.height - self.with_rows(rows).height
    }
}

/// Returns the size of a compact card with up to `rows` rows, or `None` if no row fits in `height` pixels.
pub(crate) fn compact_size(rows: usize, height: f64) -> Option<Size> {
    let fitting = ((height - COMPACT_HEAD) / COMPACT_ROW) as usize;
    let size = Size { form: Form::Compact, width: COMPACT_WIDTH, height, rows: rows.min(fitting) };
    (fitting > 0).then(|| size.with_rows(size.rows))
}

/// Chooses the layout and size of a card with `rows` rows for the available width and height. Rows shrink
/// before any is dropped.
pub(crate) fn size(rows: usize, is_vertical: bool, (width, height): (f64, f64)) -> Size {
    let fitting = |head: f64, row: f64| rows.min(((height - head) / row).max(0.0) as usize);
    if is_vertical {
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

/// A node card with its position and size.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct PlacedCard {
    /// The card's contents.
    pub view: CardView,
    /// The card's top-left corner, in screen coordinates.
    pub at: Point,
    pub(crate) size: Size,
}

impl PlacedCard {
    /// Places a card at `at`. If not all rows fit, they are reordered so that those of the lowest rank stay
    /// visible, or else a replicated log.
    pub(crate) fn new(mut view: CardView, at: Point, mut size: Size) -> Self {
        let is_upright_log = size.form == Form::Upright && view.log().is_some();
        if view.rows.iter().any(|row| row.rank > 0) && !is_upright_log {
            let (kept, dropped): (Vec<_>, Vec<_>) =
                view.rows.into_iter().partition(|row| row.rank < size.rows);
            view.rows = kept;
            view.rows.extend(dropped);
        } else if let Some((place, _)) = view.log() {
            let is_narrow = size.form == Form::Upright && size.width < MIN_SIDE_BY_SIDE;
            size.rows = size.rows.min(if is_narrow { 2 } else { usize::MAX });
            let last = size.rows.min(view.rows.len()).saturating_sub(1);
            if let (0, 1.., Some(RowView { widget: Widget::Value(first), .. })) =
                (last, place, view.rows.first())
            {
                // Show the displaced row's value instead of the node's role.
                view.state = view.state.take().or_else(|| Some(first.text.clone()));
            }
            if place > last || is_narrow {
                let log = view.rows.remove(place);
                view.rows.insert(last, log);
            }
        }
        if size.form == Form::Compact {
            view.logs = view.logs.growing(size.index_row(view.rows.len()) > 0.0);
        }
        Self { view, at, size }
    }

    /// Returns the card's width and height in pixels.
    pub fn extent(&self) -> (f64, f64) {
        (self.size.width, self.size.height)
    }

    /// Returns the rows that fit on the card.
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
