//! Draws the state beside a server in the `cluster` instrument: its log or confirmed commands, and the most
//! relevant count, such as its votes.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EntryState, LogEntry, NodeCard, NodeStatus, Widget};
use lightcone_words::say;

use super::board::{ClusterBuilder, GOOD, Paint, WAITING};
use super::election::{self, leader_intervals, led_term};
use super::seats::{GAP, RaftLayout, Side};
use crate::instruments::{Input, Rect, commits};
use crate::shape::{Font, Point, Style};
use crate::stage::widgets;
use crate::theme::Tone;

/// Maximum number of older log entries drawn as thin stripes in the space of one cell.
const STRIPES: usize = 10;
/// Number of squares in each of the two rows of confirmed commands.
const SQUARES: usize = 7;
/// Spacing of the squares of confirmed commands, in disc radii.
const SQUARE: f64 = 0.48;
/// The trace label of the event in which a replicated store's leader confirms a command.
const CONFIRMS: &str = "order";
/// The trace label of the event that undoes commands.
const UNDOES: &str = "orders undone";

pub(super) fn log<'a>(input: &'a Input<'_>, node: NodeId) -> &'a [LogEntry] {
    match input.row(node, "log") {
        Some(Widget::Log(log)) => log,
        _ => &[],
    }
}

/// Returns whether a log command is a write rather than a new leader's no-op.
pub(super) fn is_write(command: &str) -> bool {
    command.contains('=')
}

/// Returns `true` if logs are shown from their first index. If `false`, only the last entries of each log are
/// shown, and none from before the first write.
pub(super) fn shows_whole_logs(input: &Input<'_>) -> bool {
    input.spec.option("logs") == Some("whole")
}

/// Returns the number of servers that `node` can reach, including itself.
pub(super) fn reachable_count(board: &ClusterBuilder<'_>, node: NodeId, servers: &[&NodeCard]) -> usize {
    let is_reached = |other: &&&NodeCard| {
        other.node == node || other.status != NodeStatus::Down && !board.is_cut(node, other.node)
    };
    servers.iter().filter(is_reached).count()
}

/// Returns the point at which to centre a log or text on the given side of a server. `width` is the element's
/// width and `lower` shifts it down. Both are multiples of a node's radius.
pub(super) fn middle(board: &ClusterBuilder<'_>, node: NodeId, side: Side, width: f64, lower: f64) -> Point {
    let (x, y) = match side {
        Side::Left => (-1.35 - width / 2.0, 0.0),
        Side::Right => (1.35 + width / 2.0, 0.0),
        Side::Below => (0.0, 1.97),
    };
    let (at, view) = (board.beside(node, x, y + lower), board.input.view);
    // Shift all cells into the picture together, so that they do not overlap.
    Point::new(at.inside((width * board.radius, 0.0), (view.width, view.height)).x, at.y)
}

/// Draws a server's log or confirmed commands beside it, with a status such as its vote count. Returns the
/// same information as text.
pub(super) fn draw(
    board: &mut ClusterBuilder<'_>,
    card: &NodeCard,
    servers: &[&NodeCard],
    seats: &RaftLayout,
) -> Vec<String> {
    let (node, side) = (card.node, seats.sides[card.node.index()]);
    let end = cells(board, card, servers, seats);
    let has_cells = end.is_some();
    let confirmed = confirmed(board, node, side);
    let held = board.input.row(node, "log").map(widgets::says);
    let mut states = Vec::from_iter(match shows_whole_logs(board.input) {
        true => held.map(|held| format!("{}: {held}", say!("logs.log"))),
        false => held.filter(|_| has_cells),
    });
    let is_struck = log(board.input, node).iter().any(|entry| entry.state == EntryState::Overwritten);
    let lower = match side {
        // A button needs the space directly below the node.
        Side::Below if !has_cells && confirmed.is_none() && board.input.taps.is_empty() => -0.2,
        _ if !has_cells && confirmed.is_none() => 0.0,
        Side::Left | Side::Right if seats.is_ring => -0.85,
        _ => 0.8,
    };
    if let Some((text, tone)) = confirmed.or_else(|| status_text(board, card, servers)) {
        let is_long = (seats.is_ring || !matches!(side, Side::Below))
            && board.font().width(&text) > SQUARE * SQUARES as f64 * board.radius;
        let font = if is_long { board.small_font() } else { board.font() };
        board.pen.class("cluster-count");
        // An overwritten entry occupies the space below the log.
        if !(seats.is_ring && is_struck && lower > 0.0) {
            let mut at = middle(board, node, side, font.width(&text) / board.radius, lower);
            // A leader's count refers to its last entry, so align the two.
            if let Some(end) = end.filter(|_| led_term(board.input, node).is_some()) {
                at.x = at.x.max(end - font.width(&text) / 2.0);
            }
            if seats.is_ring && matches!(side, Side::Below) {
                // Links pass behind the text, so add a backing plate.
                let plate = Rect::around(
                    board.inside(at, font.extent(&text)),
                    (font.width(&text) + 4.0, font.size() + 2.0),
                );
                board.pen.rect(plate, 4.0, Style::fill(Tone::Panel));
            }
            board.text(at, &text, font, tone);
        }
        states.push(text);
    }
    states
}

/// Returns the text and colour of the status shown beside a server, if any. Picks the most relevant of: its
/// vote count, whom it voted for, the number of copies of its last entry, and the number of servers that it
/// can reach.
fn status_text(board: &ClusterBuilder<'_>, card: &NodeCard, servers: &[&NodeCard]) -> Option<(String, Tone)> {
    // Only a leader has this tally. It counts acknowledgements, which lag behind the copies in the picture.
    let (node, (acknowledged, total)) = (card.node, board.tally(card.node, "copies"));
    let total = total.max(election::tally(board, node).1);
    let tone = |count: usize| if 2 * count > total { GOOD } else { WAITING };
    let reached = reachable_count(board, node, servers);
    let is_stranded = led_term(board.input, node).is_some() && 2 * reached <= total;
    let last = |node| log(board.input, node).last();
    let is_pending = last(node).is_some_and(|entry| entry.state == EntryState::Stored);
    let held = |node| {
        let entries = LogEntry::with_indices(log(board.input, node));
        entries.filter(|(_, it)| it.state != EntryState::Overwritten).map(|(place, it)| (place, it.term))
    };
    let newest = held(node).last();
    let copies = servers.iter().filter(|other| held(other.node).any(|entry| Some(entry) == newest)).count();
    let is_pre_vote = election::role(board, card) == Some("pre-vote");
    let choice = election::voted_for(board, card).filter(|_| board.is_ring);
    match election::votes(board, node) {
        _ if servers.len() < total => None,
        _ if is_stranded && !is_pending => Some((say!("protocol.reaches", reached, total), Tone::Lost)),
        // Below a log, election votes would be misread as votes for an entry.
        Some(_)
            if !shows_whole_logs(board.input) && servers.iter().any(|server| last(server.node).is_some()) =>
        {
            None
        }
        Some((votes, total)) if is_pre_vote => Some((say!("protocol.pre-votes", votes, total), tone(votes))),
        Some((votes, total)) => Some((say!("logs.votes", votes, total), tone(votes))),
        None if acknowledged == 0 || copies == total && !is_pending => {
            choice.map(|name| (say!("logs.voted", name), Tone::Ink))
        }
        None if is_pending && acknowledged < copies => {
            Some((say!("protocol.copies-known", copies, acknowledged), WAITING))
        }
        None => Some((say!("logs.copies-long", copies, total), if is_pending { WAITING } else { GOOD })),
    }
}

/// Draws a server's log, with each overwritten entry below its index. Returns the log's right edge, or `None`
/// if no server has entries to show.
fn cells(
    board: &mut ClusterBuilder<'_>,
    card: &NodeCard,
    servers: &[&NodeCard],
    seats: &RaftLayout,
) -> Option<f64> {
    let (input, node, radius) = (board.input, card.node, board.radius);
    let entries = || servers.iter().flat_map(|server| LogEntry::with_indices(log(input, server.node)));
    let shown = entries()
        .filter(|(_, entry)| (shows_whole_logs(input) || is_write(&entry.command)) && board.shows("log"));
    let start = shown.map(|(index, _)| index).min()?;
    let length = entries().map(|(index, _)| index + 1).max().unwrap_or(0);
    let has_stripes = shows_whole_logs(input) && length > seats.cells;
    let first = length.saturating_sub(seats.cells - usize::from(has_stripes)).max(start);
    let stripes = if has_stripes { first.min(STRIPES) } else { 0 };
    let pitch = seats.cell.0 + GAP;
    let stripe = pitch / stripes.max(3) as f64;
    let width = stripe * stripes as f64 + pitch * (length - first) as f64;
    let origin = middle(board, node, seats.sides[node.index()], width, 0.0)
        .moved((stripe * stripes as f64 - width / 2.0) * radius, 0.0);
    let cell = |index: usize, lower: f64| {
        let (step, wide) = if index < first { (stripe, 0.7 * stripe) } else { (pitch, seats.cell.0) };
        let at = origin.moved(step * radius * (index as f64 + 0.5 - first as f64), lower * radius);
        let size = (wide * radius, seats.cell.1 * radius);
        Rect::around(at.inside(size, (input.view.width, input.view.height)), size)
    };
    board.pen.class("cluster-slot");
    (first..length)
        .for_each(|index| board.pen.rect(cell(index, 0.0), 8.0, Style::fill(Tone::Lane).faint(0.12)));
    let font = if radius >= 62.0 { Font::Huge } else { Font::bold(0.55 * radius) };
    for (index, entry) in
        LogEntry::with_indices(log(input, node)).filter(|(index, _)| *index >= first - stripes)
    {
        let (class, paint, lower) = match entry.state {
            EntryState::Committed => ("cluster-committed", Paint::Filled, 0.0),
            EntryState::Stored => ("cluster-stored", Paint::Dashed, 0.0),
            EntryState::Overwritten if index < first => continue,
            EntryState::Overwritten if commits::was_committed(input, "log", index, entry) => {
                ("cluster-overwritten", Paint::Filled, 1.05)
            }
            EntryState::Overwritten => ("cluster-overwritten", Paint::Dashed, 1.05),
        };
        let (area, (style, ink)) = (cell(index, lower), paint.styles(Tone::conversation(entry.term)));
        if index < first {
            board.pen.class("cluster-stripe");
            board.pen.rect(area, 2.0, Style { width: 1.2, ..style });
            continue;
        }
        board.pen.class(class);
        board.pen.rect(area, 8.0, style);
        let font = if is_write(&entry.command) { font } else { Font::bold(0.45 * radius) };
        let share = (area.width - 4.0) / font.width(&entry.command);
        board.text(
            area.middle(),
            &entry.command,
            if share < 1.0 { Font::bold(share * font.size()) } else { font },
            ink,
        );
        if card.status == NodeStatus::Down {
            board.pen.hatch(area, Tone::Lost);
        }
        if entry.state == EntryState::Overwritten {
            let style = Style::line(Tone::Lost, 0.07 * radius).round();
            board.pen.line(Point::new(area.x, area.bottom()), Point::new(area.right(), area.y), style);
        }
    }
    Some(cell(length - 1, 0.0).right())
}

/// Draws a server's recently confirmed commands as squares, crossing out those later undone. This is for
/// servers that keep no log. Returns a text summary and its colour.
fn confirmed(board: &mut ClusterBuilder<'_>, node: NodeId, side: Side) -> Option<(String, Tone)> {
    let (input, trace, radius) = (board.input, board.input.trace(), board.radius);
    input.row(node, "command").filter(|_| board.shows("log"))?;
    let mut all: Vec<(u32, bool)> = Vec::new();
    for event in trace.events().filter(|event| trace.node(*event) == node) {
        match trace.label_word(event) {
            CONFIRMS => {
                let reign =
                    leader_intervals(input).filter(|it| it.node == node && it.from <= trace.at(event)).last();
                all.push((reign.and_then(|it| it.number).unwrap_or(0), false));
            }
            UNDOES => {
                let count = trace.label_number(event).unwrap_or(0) as usize;
                all.iter_mut().rev().take(count).for_each(|(_, is_undone)| *is_undone = true);
            }
            _ => {}
        }
    }
    let width = SQUARE * SQUARES as f64;
    let origin = middle(board, node, side, width, -SQUARE / 2.0).moved((SQUARE - width) / 2.0 * radius, 0.0);
    board.pen.class("cluster-command");
    for (nth, &(term, is_undone)) in all[all.len().saturating_sub(2 * SQUARES)..].iter().enumerate() {
        let (pitch, paint) = (SQUARE * radius, if is_undone { Paint::Hollow } else { Paint::Filled });
        let at = origin.moved(pitch * (nth % SQUARES) as f64, pitch * (nth / SQUARES) as f64);
        let style = paint.styles(Tone::conversation(term)).0;
        board.pen.rect(Rect::around(at, (0.8 * pitch, 0.8 * pitch)), 3.0, Style { width: 1.5, ..style });
        if is_undone {
            board.pen.cross(at, 0.3 * pitch, Style::line(Tone::Lost, 0.16 * pitch).round());
        }
    }
    match all.iter().filter(|(_, is_undone)| *is_undone).count() {
        0 => (!all.is_empty()).then(|| (say!("protocol.confirmed", count = all.len()), GOOD)),
        count => Some((say!("protocol.undone", count), Tone::Lost)),
    }
}
