//! Raft in `cluster`: crowns, votes, logs, and clients who wait for their answers.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{
    EntryState, EventKind, Icon, Item, LogEntry, NodeCard, NodeStatus, Note, NoteKind, Widget,
};
use lightcone_words::say;

use super::board::{Board, GOOD, Paint, WAITING};
use super::seats::{CELL, Seats};
use super::traffic;
use crate::instruments::{Input, Instrument, Rect, commits};
use crate::network::large::{Cargo, Packing};
use crate::shape::{Font, Point, Style};
use crate::stage::widgets;
use crate::theme::{Colour, Tone};

/// How many of the last indices are drawn.
const CELLS: usize = 2;
/// The height of the row of all leaders so far, in pixels.
const LEADERS: f64 = 48.0;

/// The first so many nodes are servers.
pub(super) fn draw(input: &Input<'_>, count: usize) -> Instrument {
    let has_leaders = input.spec.option("leaders") == Some("shown");
    let room = (input.view.width, input.view.height - if has_leaders { LEADERS } else { 0.0 });
    let clients = input.cards.iter().filter(|card| input.row(card.node, "wrote").is_some()).count();
    let Seats { points, radius, is_log_beside } = Seats::new(count, clients, room);
    let mut board = Board::new(input, points, radius);
    let (servers, clients): (Vec<_>, Vec<_>) =
        board.cards().into_iter().partition(|card| card.node.index() < count);
    // Among many pipes, those of a crashed server would hide the ones that matter.
    let linked: Vec<_> =
        servers.iter().copied().filter(|card| count <= 3 || card.status != NodeStatus::Down).collect();
    for (nth, server) in linked.iter().enumerate() {
        let own = clients.iter().filter(|client| contact(input, client.node) == Some(server.node));
        linked[nth + 1..].iter().chain(own).for_each(|other| board.pipe(server, other));
    }
    for card in &servers {
        let mut states = server(&mut board, card, servers.len() > 1);
        states.extend(shelf(&mut board, card, &servers, is_log_beside[card.node.index()]));
        board.describe(card, &states, 1.17);
    }
    clients.iter().for_each(|card| client(&mut board, card));
    if has_leaders {
        leaders(&mut board);
    }
    board.remarks();
    let (mut flights, trace) = (traffic::flights(input), input.trace());
    // Of all that runs into a cut, only an entry's first copy is worth the room.
    flights.retain(|flight| {
        !board.is_cut(flight.name.from, flight.name.to)
            || trace.sent(flight.message).is_some_and(|sent| trace.label_word(sent) == "AppendEntries")
    });
    let has_writes = servers.iter().flat_map(|card| log(input, card.node)).any(|it| is_write(&it.command));
    traffic::draw(&mut board, &flights, if has_writes { look } else { look_before_writes });
    board.finish()
}

/// Whether a command is a write, and not a new leader's no-op. No-ops before the first write are left out.
fn is_write(command: &str) -> bool {
    command.contains('=')
}

fn look_before_writes(label: &str, chip: &Item) -> Cargo {
    if chip.text == "no-op" { look(label, &Item::new("heartbeat")) } else { look(label, chip) }
}

fn look(label: &str, chip: &Item) -> Cargo {
    let (question, own) = (Tone::Stage(Colour::Yellow), widgets::tone(chip));
    let request = |text: &str, tone| Cargo::plain(text, Packing::Chip, tone);
    let reply = |text: &str, tone| Cargo::plain(text, Packing::Reply, tone);
    match label {
        "RequestVote" => request(say!("protocol.vote-for-me"), question),
        "PreVote" => reply(say!("protocol.would-you"), question),
        "granted" => request(say!("protocol.yes"), GOOD),
        "pre-granted" => reply(say!("protocol.i-would"), GOOD),
        "refused" | "pre-refused" => reply(say!("protocol.no"), Tone::Ink),
        "rejected" => reply(&say!("protocol.rejected", term = chip.colour.unwrap_or_default()), own),
        "ack" => reply(say!("protocol.have-it"), own),
        "done" => reply(say!("protocol.done"), GOOD),
        // A write has no term, and so no colour, until a leader takes it.
        "write" => request(chip.text.trim_start_matches(label).trim(), Tone::Lane),
        _ if chip.text == "heartbeat" => request("", Tone::Stage(Colour::Pink)),
        _ => request(&chip.text, own),
    }
}

/// The server to which a client turns.
fn contact(input: &Input<'_>, client: NodeId) -> Option<NodeId> {
    Some(NodeId(input.engine?.memory(client)?.get("leader")?.as_u64()?.try_into().ok()?))
}

/// Each stretch in which a server led, with its term.
fn reigns<'a>(input: &'a Input<'_>) -> impl Iterator<Item = Note<'a>> {
    input.trace().notes().filter(|note| note.kind == NoteKind::Stretch && note.words.starts_with("lead"))
}

/// The term that a server believes it leads.
fn led_term(input: &Input<'_>, node: NodeId) -> Option<u32> {
    reigns(input).find(|reign| reign.node == node && reign.to.is_none())?.number
}

fn log<'a>(input: &'a Input<'_>, node: NodeId) -> &'a [LogEntry] {
    match input.row(node, "log") {
        Some(Widget::Log(log)) => log,
        _ => &[],
    }
}

/// The votes of a candidate, or of a leader until the next write, cut or crash.
fn votes(board: &Board<'_>, node: NodeId) -> Option<(usize, usize)> {
    let (trace, (mut count, total)) = (board.input.trace(), board.tally(node, "quorum"));
    if let Some(term) = led_term(board.input, node) {
        let reign = reigns(board.input).filter(|reign| reign.node == node).last()?;
        let is_outdated = trace.spans().any(|span| span.from > reign.from);
        if is_outdated || log(board.input, node).iter().any(|entry| entry.term == term) {
            return None;
        }
        // A leader stops counting at the quorum, but the later votes are seen to arrive.
        let granted = trace.events().filter(|&event| {
            (trace.node(event), trace.kind(event)) == (node, EventKind::Receive)
                && (trace.label_word(event), trace.label_number(event)) == ("granted", Some(term))
        });
        count = total.min(1 + granted.count());
    }
    (count > 0 && board.shows("votes")).then_some((count, total))
}

/// A server's disc; one that is shown without peers has nobody to lead. Returns its state in words.
fn server(board: &mut Board<'_>, card: &NodeCard, has_peers: bool) -> Vec<String> {
    let (node, led) = (card.node, led_term(board.input, card.node));
    let term = board.value(node, "term").and_then(|item| item.colour).filter(|_| board.shows("term"));
    let role = match (card.status, board.value(node, "role")) {
        (NodeStatus::Up, Some(role)) => role.text.clone(),
        (NodeStatus::Paused, _) => say!("span.paused").to_owned(),
        _ => say!("logs.crashed").to_owned(),
    };
    let line = match card.status {
        NodeStatus::Up => {
            term.map(|term| (say!("protocol.term", term), Paint::Filled, Tone::conversation(term)))
        }
        _ => Some((role.clone(), Paint::Solid, Tone::Lost)),
    };
    board.disc(card, Icon::Server, 0);
    if let Some((text, paint, tone)) = &line {
        board.tag(board.beside(node, 0.0, -0.95), text, board.small(), *paint, *tone);
    }
    if let Some(votes) = votes(board, node).filter(|_| has_peers) {
        board.ballots(node, votes, 0);
    }
    if led.is_some() && has_peers && card.status != NodeStatus::Down {
        board.crown(board.beside(node, -0.1, if line.is_some() { -1.55 } else { -1.2 }));
    }
    [role].into_iter().chain(term.map(|term| say!("protocol.term", term))).collect()
}

/// The count that matters at a server now: its votes, the copies of its last entry, or how few it reaches.
fn count(board: &Board<'_>, node: NodeId, servers: &[&NodeCard]) -> Option<(String, Tone)> {
    // Only a leader has this tally. It counts acknowledgements, which lag behind the copies in the picture.
    let (acknowledged, total) = board.tally(node, "copies");
    let tone = |count: usize| if 2 * count > total { GOOD } else { WAITING };
    let is_reached = |other: &&&NodeCard| {
        other.node == node || other.status != NodeStatus::Down && !board.is_cut(node, other.node)
    };
    let reached = servers.iter().filter(is_reached).count();
    let is_stranded = led_term(board.input, node).is_some() && 2 * reached <= total;
    let last = |node| log(board.input, node).last();
    let is_pending = last(node).is_some_and(|entry| entry.state == EntryState::Stored);
    let held = |node| {
        let entries = LogEntry::placed(log(board.input, node));
        entries.filter(|(_, it)| it.state != EntryState::Overwritten).map(|(place, it)| (place, it.term))
    };
    let newest = held(node).last();
    let copies = servers.iter().filter(|other| held(other.node).any(|entry| Some(entry) == newest)).count();
    let is_pre_vote = board.value(node, "role").is_some_and(|role| role.text == "pre-vote");
    match votes(board, node) {
        _ if servers.len() < total => None,
        _ if is_stranded && !is_pending => Some((say!("protocol.reaches", reached, total), Tone::Lost)),
        // Below a log they would read as votes for an entry.
        Some(_) if servers.iter().any(|server| last(server.node).is_some()) => None,
        Some((votes, total)) if is_pre_vote => Some((say!("protocol.pre-votes", votes, total), tone(votes))),
        Some((votes, total)) => Some((say!("logs.votes", votes, total), tone(votes))),
        None if acknowledged == 0 || copies == total && !is_pending => None,
        None => Some((say!("logs.copies-long", copies, total), if is_pending { WAITING } else { GOOD })),
    }
}

/// A server's log, and below it its count or an overwritten entry. Returns the same in words.
fn shelf(board: &mut Board<'_>, card: &NodeCard, servers: &[&NodeCard], is_beside: bool) -> Vec<String> {
    let (input, node, radius) = (board.input, card.node, board.radius);
    let entries = || servers.iter().flat_map(|server| LogEntry::placed(log(input, server.node)));
    let writes = entries().filter(|(_, entry)| is_write(&entry.command) && board.shows("log"));
    let first_write = writes.map(|(place, _)| place).min();
    let length = first_write.and(entries().map(|(place, _)| place + 1).max()).unwrap_or(0);
    let first = length.saturating_sub(CELLS).max(first_write.unwrap_or(0));
    let pitch = CELL.0 + 0.1;
    let half = pitch * (length - first) as f64 / 2.0;
    let (left, y) = if is_beside { (1.35, 0.0) } else { (-half, 1.97) };
    // The cells move into the picture together, so that none covers another.
    let middle = board.beside(node, left + half, y);
    let x = middle.inside((2.0 * half * radius, 0.0), (input.view.width, input.view.height)).x;
    let origin = Point::new(x + (pitch / 2.0 - half) * radius, middle.y);
    let cell = |place: usize, lower: f64| {
        let at = origin.moved(pitch * radius * (place - first) as f64, lower * radius);
        let size = (CELL.0 * radius, CELL.1 * radius);
        Rect::around(at.inside(size, (input.view.width, input.view.height)), size)
    };
    board.pen.class("cluster-slot");
    (first..length)
        .for_each(|place| board.pen.rect(cell(place, 0.0), 8.0, Style::fill(Tone::Lane).faint(0.12)));
    let font = if radius >= 62.0 { Font::Huge } else { Font::bold(0.55 * radius) };
    for (place, entry) in
        LogEntry::placed(log(input, node)).filter(|(place, _)| (first..length).contains(place))
    {
        let (class, paint, lower) = match entry.state {
            EntryState::Committed => ("cluster-committed", Paint::Filled, 0.0),
            EntryState::Stored => ("cluster-stored", Paint::Dashed, 0.0),
            EntryState::Overwritten if commits::was_committed(input, "log", place, entry) => {
                ("cluster-overwritten", Paint::Filled, 1.05)
            }
            EntryState::Overwritten => ("cluster-overwritten", Paint::Dashed, 1.05),
        };
        let (area, (style, ink)) = (cell(place, lower), paint.styles(Tone::conversation(entry.term)));
        board.pen.class(class);
        board.pen.rect(area, 8.0, style);
        let font = if is_write(&entry.command) { font } else { Font::bold(0.45 * radius) };
        board.text(area.middle(), &entry.command, font, ink);
        if card.status == NodeStatus::Down {
            board.pen.hatch(area, Tone::Lost);
        }
        if entry.state == EntryState::Overwritten {
            let style = Style::line(Tone::Lost, 0.07 * radius).round();
            board.pen.line(Point::new(area.x, area.bottom()), Point::new(area.right(), area.y), style);
        }
    }
    let mut states: Vec<String> =
        input.row(node, "log").filter(|_| length > 0).map(widgets::says).into_iter().collect();
    if let Some((text, tone)) = count(board, node, servers) {
        let (font, lower) = (board.font(), if length > 0 { 0.8 } else { -0.1 * y });
        // Below the log at the top of a ring stand the next server's crown and remark.
        let lower = if servers.len() > 3 && node.index() == 0 { -lower } else { lower };
        let x = if is_beside { left + font.width(&text) / 2.0 / radius } else { 0.0 };
        board.pen.class("cluster-count");
        board.text(board.beside(node, x, y + lower), &text, font, tone);
        states.push(text);
    }
    states
}

/// A client, with what has become of its last write.
fn client(board: &mut Board<'_>, card: &NodeCard) {
    let (input, node) = (board.input, card.node);
    let write = input.trace().notes().rfind(|note| note.node == node && note.kind == NoteKind::Write);
    let fate = write.map(|write| {
        let command = format!("{}={}", write.words, write.number.unwrap_or_default());
        let copies =
            |server: &NodeCard| log(input, server.node).iter().filter(|entry| entry.command == command);
        let holders: Vec<_> = board.cards().into_iter().filter(|server| copies(server).count() > 0).collect();
        let is_lost_at = |server: &&NodeCard| {
            server.status == NodeStatus::Down
                || copies(server).all(|entry| entry.state == EntryState::Overwritten)
        };
        let is_gone = !holders.is_empty() && holders.iter().all(is_lost_at);
        match (write.to.is_some(), is_gone) {
            (true, true) => (say!("protocol.lost", command), Paint::Solid, Tone::Lost, -1),
            (true, false) => (say!("protocol.saved", command), Paint::Solid, GOOD, 1),
            (false, true) => (say!("protocol.not-saved", command), Paint::Hollow, WAITING, 0),
            (false, false) => (say!("protocol.waits").to_owned(), Paint::Hollow, WAITING, 0),
        }
    });
    board.disc(card, card.icon, fate.as_ref().map_or(0, |fate| fate.3));
    board.pen.class("cluster-answer");
    let state = fate.map(|(text, paint, tone, _)| {
        board.tag(board.beside(node, 0.0, 1.45), &text, board.font(), paint, tone);
        text
    });
    board.describe(card, state.as_slice(), if state.is_some() { -1.1 } else { 1.2 });
}

/// All leaders so far in a row, or the last ones that fit.
fn leaders(board: &mut Board<'_>) {
    let (input, font) = (board.input, board.small());
    let (all, pitch): (Vec<_>, _) = (reigns(input).collect(), 4.4 * font.size());
    let (title, y) = (say!("protocol.leaders"), input.view.height - LEADERS / 2.0);
    let left = font.width(title) + 1.5 * font.size();
    let skipped = all.len().saturating_sub(((input.view.width - left) / pitch) as usize);
    board.pen.class("cluster-leaders");
    board.text(Point::new(left / 2.0 + 4.0, y), title, font, Tone::Dim);
    for (nth, reign) in all[skipped..].iter().enumerate() {
        let (at, tone) =
            (Point::new(left + pitch * (nth as f64 + 0.5), y), Tone::conversation(reign.number.unwrap_or(0)));
        board.tag(at, input.trace().shown_name(reign.node), font, Paint::Filled, tone);
    }
}
