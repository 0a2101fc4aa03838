//! Raft in the `cluster` instrument: servers, leaders' crowns, messages, and clients waiting for replies.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{EntryState, Item, NodeCard, NodeStatus, NoteKind};
use lightcone_words::say;

use super::board::{ClusterBuilder, GOOD, Paint, WAITING};
use super::election::{self, GRANTS, REFUSES, VOTE_REQUESTS, leader_intervals, led_term};
use super::handover::Handover;
use super::seats::{RaftLayout, Side};
use super::shelf::{self, is_write, log, shows_whole_logs};
use super::{pass, traffic};
use crate::instruments::{Input, Instrument};
use crate::network::large::{MessageShape, MessageStyle};
use crate::network::{wall, zigzag};
use crate::shape::Point;
use crate::stage::widgets;
use crate::theme::{Colour, Tone};

/// Height of the row that lists all leaders so far, in pixels.
const LEADERS_HEIGHT: f64 = 48.0;
/// Maximum number of refusal messages drawn with labels. If there are more, they are all drawn as dots. When
/// the servers are laid out in a ring, dots are also used while vote requests are in flight.
const MAX_REFUSALS: usize = 6;

/// Draws a Raft cluster whose first `count` nodes are servers. With `pass_ends`, they are satellites that are
/// over Antarctica until that time.
pub(super) fn draw(input: &Input<'_>, count: usize, pass_ends: Option<Duration>) -> Instrument {
    let has_leaders = input.spec.option("leaders") == Some("shown");
    let room = (input.view.width, input.view.height - if has_leaders { LEADERS_HEIGHT } else { 0.0 });
    let clients = input.cards.iter().filter(|card| input.row(card.node, "wrote").is_some()).count();
    let has_logs = input.row(NodeId(0), "log").is_some();
    // Three servers without logs use the ring layout, so that they keep their sides when servers are added.
    let is_bare_trio = count == 3 && !has_logs;
    let seats = RaftLayout::new(count, clients, room, shows_whole_logs(input) || is_bare_trio);
    let mut board = ClusterBuilder::new(input, seats.points.clone(), seats.radius);
    board.is_ring = seats.is_ring;
    if let Some(end) = pass_ends {
        pass::ground(&mut board);
        pass::countdown(&mut board, end);
    }
    // In a ring, per-link barriers would overlap healthy links.
    let divide = pass::partition_line(&board).filter(|_| seats.is_ring && !has_logs);
    board.has_wall = divide.is_some();
    let (servers, clients): (Vec<_>, Vec<_>) =
        board.cards().into_iter().partition(|card| card.node.index() < count);
    // With many links, those of a crashed server would hide the ones that matter.
    let linked: Vec<_> =
        servers.iter().copied().filter(|card| count <= 3 || card.status != NodeStatus::Down).collect();
    let mut links = Vec::new();
    for (nth, server) in linked.iter().enumerate() {
        let own = clients.iter().filter(|client| believed_leader(input, client.node) == Some(server.node));
        links.extend(linked[nth + 1..].iter().chain(own).map(|other| (*server, *other)));
    }
    // Draw cut links last, so that no crossing link covers a barrier.
    links.sort_by_key(|(one, other)| seats.is_ring && board.is_cut(one.node, other.node));
    links.into_iter().for_each(|(one, other)| board.pipe(one, other));
    if let Some((from, to)) = divide {
        board.pen.figure(wall(&zigzag(from, to)));
    }
    let handover = pass_ends.and_then(|_| Handover::find(input));
    for card in &servers {
        let is_replaced = handover.as_ref().is_some_and(|it| it.has_replaced(input, card.node));
        let may_lead = servers.len() > 1 && !is_replaced;
        let mut states = server(&mut board, card, may_lead, seats.sides[card.node.index()]);
        // Draw the button first, or a count that appears below it would push it aside.
        let button = board.button(card.node, 1.17);
        states.extend(shelf::draw(&mut board, card, &servers, &seats));
        states.extend(handover.as_ref().and_then(|it| it.draw(&mut board, card.node)));
        board.describe_with(card, &states, button);
    }
    if let Some(handover) = &handover {
        handover.draw_votes(&mut board);
    }
    clients.iter().for_each(|card| client(&mut board, card));
    if has_leaders {
        leaders(&mut board);
    }
    board.draw_annotations();
    if shows_whole_logs(input) {
        board.draw_violations();
    }
    let (mut flights, trace) = (traffic::flights(input), input.trace());
    // Of the messages sent into a cut link, show only an entry's first transmission and, in a ring, vote
    // requests that cannot win.
    flights.retain(|flight| {
        let (from, label) =
            (flight.name.from, trace.sent(flight.message).map_or("", |it| trace.label_word(it)));
        !board.blocks(from, flight.name.to)
            || label == "AppendEntries"
            || seats.is_ring
                && VOTE_REQUESTS.contains(&label)
                && 2 * shelf::reachable_count(&board, from, &servers) <= count
    });
    let has_writes = servers.iter().flat_map(|card| log(input, card.node)).any(|it| is_write(&it.command));
    let is_refusal = |label: &str| REFUSES.contains(&label) || label == "rejected";
    let label = |flight: &traffic::Flight| trace.sent(flight.message).map_or("", |it| trace.label_word(it));
    let are_dots = flights.iter().filter(|it| is_refusal(label(it))).count() > MAX_REFUSALS
        || seats.is_ring && flights.iter().any(|it| !it.is_lost && VOTE_REQUESTS.contains(&label(it)));
    // Draw dots first, so that they pass beneath the chips.
    flights.sort_by_key(|it| !(are_dots && is_refusal(label(it))));
    traffic::draw(&mut board, &flights, |label, chip| match chip.text.as_str() {
        _ if are_dots && is_refusal(label) => MessageStyle::plain("", MessageShape::Reply, Tone::Ink),
        // No-op entries before the first write are shown as heartbeats.
        "no-op" if !has_writes && !shows_whole_logs(input) => {
            message_style(label, &Item::new("heartbeat"), seats.is_ring)
        }
        _ => message_style(label, chip, seats.is_ring),
    });
    if seats.is_ring {
        election::verdict(&mut board, &servers);
    }
    board.finish()
}

fn message_style(label: &str, chip: &Item, is_brief: bool) -> MessageStyle {
    let (question, own) = (Tone::Stage(Colour::Yellow), widgets::tone(chip));
    let request = |text: &str, tone| MessageStyle::plain(text, MessageShape::Chip, tone);
    let reply = |text: &str, tone| MessageStyle::plain(text, MessageShape::Reply, tone);
    match label {
        _ if VOTE_REQUESTS.contains(&label) && is_brief => request(say!("protocol.vote"), question),
        _ if VOTE_REQUESTS.contains(&label) => request(say!("protocol.vote-for-me"), question),
        "PreVote" => reply(say!("protocol.would-you"), question),
        _ if GRANTS.contains(&label) => request(say!("protocol.yes"), GOOD),
        "pre-granted" => reply(say!("protocol.i-would"), GOOD),
        _ if REFUSES.contains(&label) || label == "pre-refused" => reply(say!("protocol.no"), Tone::Ink),
        "rejected" => reply(&say!("protocol.rejected", term = chip.colour.unwrap_or_default()), own),
        "ack" | "kept" => reply(say!("protocol.have-it"), own),
        "alive" => reply("", Tone::Stage(Colour::Pink)),
        "done" => reply(say!("protocol.done"), GOOD),
        // A write has no term, and so no colour, until a leader accepts it.
        "write" => request(chip.text.trim_start_matches(label).trim(), Tone::Lane),
        _ if chip.text == "heartbeat" || label == "beat" => request("", Tone::Stage(Colour::Pink)),
        _ => request(&chip.text, own),
    }
}

/// Returns the server that a client believes to be the leader.
fn believed_leader(input: &Input<'_>, client: NodeId) -> Option<NodeId> {
    Some(NodeId(input.engine?.memory(client)?.get("leader")?.as_u64()?.try_into().ok()?))
}

/// Draws a server and returns a text description of its state. Its crown and votes are drawn only if
/// `may_lead` is true.
fn server(board: &mut ClusterBuilder<'_>, card: &NodeCard, may_lead: bool, side: Side) -> Vec<String> {
    let (node, led) = (card.node, led_term(board.input, card.node));
    let term = election::term(board, node).filter(|_| board.shows("term"));
    let role = match (card.status, election::role(board, card)) {
        (_, Some(role)) => role.to_owned(),
        (NodeStatus::Paused, _) => say!("span.paused").to_owned(),
        _ => say!("logs.crashed").to_owned(),
    };
    let line = match card.status {
        NodeStatus::Up => {
            term.map(|term| (say!("protocol.term", term), Paint::Filled, Tone::conversation(term)))
        }
        _ => Some((role.clone(), Paint::Solid, Tone::Lost)),
    };
    board.disc(card, card.icon, 0);
    if let Some((text, paint, tone)) = &line {
        board.tag(board.beside(node, 0.0, -0.95), text, board.small_font(), *paint, *tone);
    }
    if let Some(votes) = election::votes(board, node).filter(|_| may_lead) {
        let against = if role == "candidate" { election::count_replies(board, node, REFUSES) } else { 0 };
        // If there is no log, draw the votes where the log would be.
        let at = match board.input.row(node, "log") {
            Some(_) => Some(board.beside(node, 0.0, 0.1)),
            None => (!board.shows("log")).then(|| shelf::middle(board, node, side, 2.0, 0.6)),
        };
        if let Some(at) = at {
            board.ballots_at(at, votes, against.min(votes.1 - votes.0));
        }
    }
    if led.is_some() && may_lead && card.status != NodeStatus::Down {
        board.crown(board.beside(node, -0.1, if line.is_some() { -1.55 } else { -1.2 }));
    }
    [role].into_iter().chain(term.map(|term| say!("protocol.term", term))).collect()
}

/// Draws a client with the outcome of its last write.
fn client(board: &mut ClusterBuilder<'_>, card: &NodeCard) {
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
        board.tag(board.beside(node, 0.0, 1.2), &text, board.font(), paint, tone);
        text
    });
    board.describe(card, state.as_slice(), if state.is_some() { -1.1 } else { 1.2 });
}

/// Draws a row of all leaders so far, or of the most recent ones that fit.
fn leaders(board: &mut ClusterBuilder<'_>) {
    let (input, font) = (board.input, board.small_font());
    let (all, pitch): (Vec<_>, _) = (leader_intervals(input).collect(), 4.4 * font.size());
    let (title, y) = (say!("protocol.leaders"), input.view.height - LEADERS_HEIGHT / 2.0);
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
