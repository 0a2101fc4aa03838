//! Renders a run as text for a terminal, with one column per node, one row per event, and a description
//! beside each row.
//!
//! Rows follow the trace, which is in causal order, so no arrow points upwards. A message is drawn from the
//! sender's column in the row of its receive event. A lost message is drawn in the row of its send.

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, WallReading};
use lightcone_engine::sim::{EventKind, FateEntry, MessageState, Outcome, Span, SpanKind};
use lightcone_words::controls::printable;
use lightcone_words::say;

use crate::layout::KnownEvents;
use crate::source::Source;
use crate::view::ViewAs;
use crate::words;

/// Options for rendering a run as text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextView {
    /// The nodes to show as columns, in order. Empty means all nodes.
    pub lanes: Vec<NodeId>,
    /// The point of view. A node sees its own clock's readings, and no lost or in-flight messages.
    pub view_as: ViewAs,
    /// The number of events to skip at the start.
    pub skip: usize,
    /// The maximum number of events to write, or `None` for all.
    pub take: Option<usize>,
}

/// Maximum width of one column, in characters.
const MAX_COLUMN: usize = 9;
/// Approximate maximum width of all columns together, in characters.
const MAX_COLUMNS: usize = 72;
/// Width of the time column, in characters.
const TIME_WIDTH: usize = 14;

/// Renders the events of a run as text, one per row.
///
/// ```text
///           time  A        B
///          10 ms  ●        │        A · 1 sends “letter” to B
///          54 ms  ├───────▷○        B · 1 receives “letter” from A
/// ```
pub fn write(source: &Source<'_>, view: &TextView) -> String {
    write_described(source, view, &|event| words::what_happened(source.trace, event))
}

/// Like [`write`], but `describe` says what each event's node does.
#[doc(hidden)]
pub fn write_described(source: &Source<'_>, view: &TextView, describe: &dyn Fn(EventId) -> String) -> String {
    let trace = source.trace;
    let lanes: Vec<NodeId> =
        if view.lanes.is_empty() { NodeId::first(trace.nodes()).collect() } else { view.lanes.clone() };
    let longest = lanes.iter().map(|&node| trace.shown_name(node).chars().count()).max().unwrap_or(1) + 1;
    let width = (MAX_COLUMNS / lanes.len().max(1)).clamp(2, MAX_COLUMN).min(longest.max(4)).max(2);
    let is_outside = view.view_as == ViewAs::Outside;
    let outages = trace.spans().filter(|span| is_outside && span.kind == SpanKind::Outage).collect();
    let sight = KnownEvents::of(source, view.view_as);
    let sheet = Sheet { source, lanes, width, outages, is_outside, sight };
    let mut out = match view.view_as {
        ViewAs::Outside => String::new(),
        ViewAs::Node(node, sight) => {
            format!("{}\n", printable(&words::whose_view(trace.shown_name(node), sight)))
        }
    };
    out += &sheet.header();
    let is_shown =
        |event: &EventId| sheet.lanes.contains(&trace.node(*event)) && sheet.sight.sees(trace, *event);
    let all = trace.events().filter(is_shown).count();
    let events = trace.events().filter(is_shown).skip(view.skip).take(view.take.unwrap_or(usize::MAX));
    let mut written = 0;
    for event in events {
        out += &sheet.row(event, &describe(event));
        written += 1;
    }
    let rest = all.saturating_sub(view.skip.min(all) + written);
    if rest > 0 {
        let more = match rest {
            1 => say!("listing.one-more-event").to_owned(),
            _ => say!("listing.more-events", rest),
        };
        out += &format!("{:>TIME_WIDTH$}  {more}\n", "…");
    }
    if is_outside { out + &sheet.in_flight_rows() } else { out }
}

struct Sheet<'a> {
    source: &'a Source<'a>,
    lanes: Vec<NodeId>,
    width: usize,
    outages: Vec<Span>,
    is_outside: bool,
    sight: KnownEvents,
}

impl Sheet<'_> {
    /// Returns the column headers, staggered over several lines if the node names would overlap.
    fn header(&self) -> String {
        let trace = self.source.trace;
        let longest =
            self.lanes.iter().map(|&node| trace.shown_name(node).chars().count()).max().unwrap_or(0);
        let lines = (longest + 1).div_ceil(self.width).max(1);
        let clock = match self.is_outside {
            _ if trace.is_timeless() => say!("listing.line"),
            true => say!("listing.true-time"),
            false => say!("listing.wall-clock"),
        };
        let mut out = String::new();
        for line in 0..lines {
            let mut text = if line + 1 == lines {
                format!("{clock:>TIME_WIDTH$}  ")
            } else {
                " ".repeat(TIME_WIDTH + 2)
            };
            for (index, &node) in self.lanes.iter().enumerate() {
                if index % lines == line {
                    // Pad over the columns whose names are on other lines.
                    let until = TIME_WIDTH + 2 + index * self.width;
                    let gap = until.saturating_sub(text.chars().count());
                    text += &" ".repeat(gap);
                    text += &printable(trace.shown_name(node));
                }
            }
            out += text.trim_end();
            out.push('\n');
        }
        out
    }

    fn row(&self, event: EventId, description: &str) -> String {
        let trace = self.source.trace;
        let mut cells = self.lane_cells(event);
        let own = self.column(trace.node(event)).unwrap_or(0) * self.width;
        let is_lost = |message: &MessageId| self.is_outside && trace.state(*message) == MessageState::Lost;
        let loss = |message| trace.fate(message).into_iter().find(|entry| entry.outcome == Outcome::Lost);
        let lost: Vec<FateEntry> = words::sent_at(trace, event).filter(is_lost).filter_map(loss).collect();
        for entry in &lost {
            let to = self.column(trace.receiver(entry.message)).map(|place| place * self.width);
            self.stroke(&mut cells, own, to.unwrap_or(own + self.width), '╌', '✗');
        }
        if let Some(from) = trace.cause_elsewhere(event) {
            // If the send is not shown, the arrow has no marker to start from.
            match self
                .column(trace.node(from))
                .filter(|_| self.sight.sees(trace, from))
                .map(|place| place * self.width)
            {
                Some(from) => self.arrow(&mut cells, from, own),
                None => cells[own.saturating_sub(1)] = if own > 0 { '▷' } else { ' ' },
            }
        }
        cells[own] = mark(trace.kind(event));
        let row: String = cells.into_iter().collect();
        let time = match self.is_outside {
            _ if trace.is_timeless() => trace.line(event).map_or_else(String::new, |line| line.to_string()),
            _ if trace.is_untimed(event) => String::new(),
            true => trace.at(event).to_string(),
            false => reading(trace.wall(event)),
        };
        let mut why = String::new();
        for entry in &lost {
            let loss = words::loss(self.source.faults, entry);
            let node = trace.shown_name(trace.receiver(entry.message));
            let is_copy = words::sent_at(trace, event).nth(1).is_some();
            why += "; ";
            why += &if is_copy { say!("listing.lost-copy", node, loss) } else { loss };
        }
        let stamp =
            self.source.stamps.map_or_else(String::new, |stamps| format!(" [{}]", (stamps.of)(event)));
        let what = format!("{} {description}{stamp}{why}", words::event_name(trace, event));
        format!("{time:>TIME_WIDTH$}  {row}  {}\n", printable(&what))
    }

    /// Returns the background of an event's row: a vertical line for each lane, or a dot if the node is down.
    fn lane_cells(&self, event: EventId) -> Vec<char> {
        let at = self.source.trace.at(event);
        let mut cells = vec![' '; self.width * self.lanes.len()];
        for (index, &node) in self.lanes.iter().enumerate() {
            let is_down = self.outages.iter().any(|span| {
                span.nodes.contains(&node) && span.from <= at && span.to.is_none_or(|to| to > at)
            });
            cells[index * self.width] = if is_down { '·' } else { '│' };
        }
        cells
    }

    fn arrow(&self, cells: &mut [char], from: usize, to: usize) {
        if from == to {
            return;
        }
        self.stroke(cells, from, to, '─', ' ');
        cells[from] = if from < to { '├' } else { '┤' };
        if from < to { cells[to - 1] = '▷' } else { cells[to + 1] = '◁' }
    }

    /// Draws a horizontal line from cell `from` to cell `to`. If `end` is not a space, the message was lost
    /// and the line stops halfway with that character.
    fn stroke(&self, cells: &mut [char], from: usize, to: usize, line: char, end: char) {
        let is_lost = end != ' ';
        let whole = from.abs_diff(to);
        let length = if is_lost { (whole / 2).max(1) } else { whole };
        for step in 1..=length {
            let at = if from <= to { from + step } else { from - step };
            if let Some(cell) = cells.get_mut(at) {
                *cell = if is_lost && step == length { end } else { line };
            }
        }
    }

    fn column(&self, node: NodeId) -> Option<usize> {
        self.lanes.iter().position(|&lane| lane == node)
    }

    /// Lists the messages that are still in flight at the end of the run.
    fn in_flight_rows(&self) -> String {
        let mut out = String::new();
        for packet in self.source.in_flight {
            let copy = if packet.name.copy > 0 {
                say!("arrow.and-copy", copy = packet.name.copy)
            } else {
                String::new()
            };
            let message = printable(&words::message(self.source.trace, packet.message)).into_owned();
            out += &format!(
                "{:>TIME_WIDTH$}  {}\n",
                "",
                say!("listing.in-flight", message, copy, left = packet.remaining)
            );
        }
        out
    }
}

/// Formats a wall-clock reading, which may be negative, with up to three decimals.
fn reading(wall: WallReading) -> String {
    let sign = if wall.0 < 0 { "−" } else { "" };
    format!("{sign}{}", Duration(wall.0.unsigned_abs()))
}

/// Returns the character that marks an event of the given kind. The shapes correspond to the variants of
/// `Mark`.
const fn mark(kind: EventKind) -> char {
    match kind {
        EventKind::Local => '◆',
        EventKind::Send => '●',
        EventKind::Receive => '○',
        EventKind::Timer => '⧗',
        EventKind::Decide => '★',
        EventKind::Write => '□',
        EventKind::Crash => '✕',
        EventKind::Restart => '▶',
        EventKind::Pause => '‖',
        EventKind::Resume => '▷',
        EventKind::ClockStep => '◷',
    }
}
