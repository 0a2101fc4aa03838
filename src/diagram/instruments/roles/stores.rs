//! Draws the rows of storage nodes: their values as bands, a file's blocks, and fencing tokens as walls
//! around the value.

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, RESTART_WITHOUT_DISK, SpanKind};
use lightcone_words::say;

use super::leaders;
use super::messages::is_named;
use super::read::Roles;
use super::rows::{Rows, draw_fitted_text};
use crate::instruments::pen::Pen;
use crate::instruments::{Direction, Effect, Handle, Input, Rect, timeline};
use crate::shape::{Font, Point, Style};
use crate::theme::{Colour, Tone};

/// Thickness of each brick wall that depicts a fencing token, as a fraction of the row's height.
const WALL: f64 = 0.24;

/// A value that a store holds for an interval, with the event that set it. The initial value 0 has no event.
struct Held {
    number: u32,
    event: Option<EventId>,
    from: TrueTime,
    to: TrueTime,
}

/// Returns the values that a node has held over time, starting from 0. Each is the number in an event's
/// label. `replaces` receives the event and the previous value, and returns whether the value changes. A lost disk
/// resets it to 0.
fn series(input: &Input<'_>, node: NodeId, replaces: &dyn Fn(EventId, u32) -> bool) -> Vec<Held> {
    let (trace, to, mut all) = (input.trace(), input.now(), Vec::new());
    let mut last = Held { number: 0, event: None, from: TrueTime::ZERO, to };
    for event in trace.events().filter(|&event| trace.node(event) == node) {
        let number = match trace.label_number(event) {
            Some(number) if replaces(event, last.number) => Some(number),
            _ => (trace.label_word(event) == RESTART_WITHOUT_DISK && last.number != 0).then_some(0),
        };
        if let Some(number) = number {
            all.push(Held { to: trace.at(event), ..last });
            last = Held { number, event: Some(event), from: trace.at(event), to };
        }
    }
    all.push(last);
    all
}

fn values(input: &Input<'_>, node: NodeId, label: &str) -> Vec<Held> {
    let trace = input.trace();
    series(input, node, &|event, before| {
        trace.label_word(event) == label && trace.label_number(event) != Some(before)
    })
}

/// Returns the outdated value with which a store last answered, if any. Replies are named by the option
/// `reply`. The interval runs from when the value was overwritten until the store answers with another value.
fn old_copy(input: &Input<'_>, node: NodeId) -> Option<Held> {
    input.spec.option("reply")?;
    let (trace, values) = (input.trace(), values(input, node, input.spec.option("kept")?));
    let replies = trace.events().filter(|&it| {
        (trace.node(it), trace.kind(it)) == (node, EventKind::Send) && is_named(input, "reply", it)
    });
    let mut to = input.now();
    for reply in replies.rev() {
        let number = trace.label_number(reply)?;
        let held = values.iter().rfind(|held| held.number == number && held.event < Some(reply))?;
        if held.to < trace.at(reply) {
            return Some(Held { from: held.to, to, ..*held });
        }
        to = trace.at(reply);
    }
    None
}

/// Draws a store's old copy in the lower half of its row.
fn draw_old_copy(pen: &mut Pen, rows: &Rows<'_>, node: NodeId, copy: &Held) {
    let Some(span) = rows.span(node, copy.from, Some(copy.to)) else { return };
    let area = Rect { y: span.middle().y, height: span.height / 2.0, ..span };
    pen.class("old-copy");
    pen.rect(area, 3.0, Style::fill(Tone::Lane.filling()).edged(Tone::Lost, 2.0).dashed(&[6.0, 4.0]));
    let text = say!("roles.old-copy", value = copy.number);
    draw_fitted_text(pen, area, &text, Font::Larger, Tone::Stage(Colour::OnFill));
}

/// Returns the successive highest fencing tokens that a store has received, starting with the first token.
fn fences(input: &Input<'_>, node: NodeId) -> Vec<Held> {
    let (trace, Some(word)) = (input.trace(), input.spec.option("fence")) else { return Vec::new() };
    let raises = |event, before| {
        trace.kind(event) == EventKind::Receive
            && trace.label_word(event).ends_with(word)
            && trace.label_number(event) > Some(before)
    };
    series(input, node, &raises).split_off(1)
}

/// Returns the sender of the message whose handler produced `event`.
fn writer(input: &Input<'_>, event: EventId) -> Option<NodeId> {
    let trace = input.trace();
    let turn = std::iter::successors(Some(event), |later| trace.previous(*later));
    let first = turn.take_while(|earlier| trace.turn_of(*earlier) == trace.turn_of(event)).last()?;
    Some(trace.sender(trace.message(first)?))
}

/// Formats a stored value. If there are several keys, the last word of `label` is shown as the key.
fn value_text(input: &Input<'_>, label: &str, number: u32) -> String {
    match label.rsplit_once(' ').filter(|_| timeline::list(input, "kept").len() > 1) {
        Some((_, key)) => format!("{key} = {number}"),
        None => number.to_string(),
    }
}

/// An interval in which a client's record in a duty roster keeps one state.
struct Duty {
    text: String,
    is_off: bool,
    from: TrueTime,
    to: TrueTime,
}

/// Returns the states of `client`'s record in `store`: on duty at first, and off duty once a request from the
/// client has caused an event named by the option `kept`.
fn duties(input: &Input<'_>, store: NodeId, client: NodeId) -> Vec<Duty> {
    let (trace, now) = (input.trace(), input.now());
    let name = trace.shown_name(client);
    let write = trace.events().find(|&event| {
        trace.node(event) == store && is_named(input, "kept", event) && writer(input, event) == Some(client)
    });
    let written = write.map(|event| trace.at(event));
    let text = say!("roles.on-duty", name);
    let mut all = vec![Duty { text, is_off: false, from: TrueTime::ZERO, to: written.unwrap_or(now) }];
    if let Some(from) = written {
        all.push(Duty { text: say!("roles.off-duty", name), is_off: true, from, to: now });
    }
    all
}

/// Draws a store's row as a duty roster, with one band for each client's record. A record takes its client's
/// colour when the client writes it.
fn draw_roster(pen: &mut Pen, rows: &Rows<'_>, store: NodeId) {
    let clients = &rows.roles.roster;
    pen.class("record");
    for (nth, &client) in clients.iter().enumerate() {
        for duty in duties(rows.input, store, client) {
            let Some(mut span) = rows.span(store, duty.from, Some(duty.to)) else { continue };
            // Widen an unchanged record, so that it is legible from the start of the run.
            if !duty.is_off && duty.to == rows.input.now() {
                span.width =
                    span.width.max((Font::Bold.width(&duty.text) + 12.0).min(rows.time.right - span.x));
            }
            let height = span.height / clients.len() as f64;
            let area = Rect { y: span.y + height * nth as f64, height, ..span };
            let tone = if duty.is_off { rows.tone(client).unwrap_or(Tone::Lane) } else { Tone::Lane };
            pen.rect(area, 3.0, Style::fill(tone.filling()).edged(tone, 1.5));
            let ink = Tone::Stage(Colour::OnFill);
            if !draw_fitted_text(pen, area, &duty.text, Font::Larger, ink) && duty.is_off {
                draw_fitted_text(pen, area, say!("roles.off-duty-short"), Font::Larger, ink);
            }
        }
    }
}

fn first_damage(input: &Input<'_>, node: NodeId) -> Option<EventId> {
    input.trace().events().find(|&event| input.trace().node(event) == node && is_named(input, "lost", event))
}

/// Returns text descriptions of the stores' rows, each with its start and end time.
pub(super) fn sentences(input: &Input<'_>, roles: &Roles<'_>) -> Vec<(String, TrueTime, TrueTime)> {
    let (trace, mut all) = (input.trace(), Vec::new());
    for &node in &roles.stores {
        let mut add =
            |text: String, from, to| all.push((format!("{}: {text}", trace.shown_name(node)), from, to));
        for duty in roles.roster.iter().flat_map(|&client| duties(input, node, client)) {
            add(duty.text, duty.from, duty.to);
        }
        for label in timeline::list(input, "kept").into_iter().filter(|_| roles.roster.is_empty()) {
            for held in values(input, node, label) {
                add(value_text(input, label, held.number), held.from, held.to);
            }
        }
        if let Some(copy) = old_copy(input, node) {
            add(say!("roles.old-copy", value = copy.number), copy.from, copy.to);
        }
        for term in leaders::terms(input, node) {
            add(say!("roles.leader").to_owned(), term.from, term.to.unwrap_or(input.now()));
        }
        for (at, is_undone) in leaders::commands(input, node) {
            add(if is_undone { say!("roles.undone") } else { say!("roles.confirmed") }.to_owned(), at, at);
        }
        for fence in fences(input, node) {
            add(say!("roles.fence", token = fence.number), fence.from, fence.to);
        }
        if let Some(event) = first_damage(input, node) {
            add(trace.spoken_label(event), trace.at(event), input.now());
        }
    }
    all
}

pub(super) fn draw(pen: &mut Pen, rows: &Rows<'_>) {
    let (input, labels) = (rows.input, timeline::list(rows.input, "kept"));
    let margin = if input.spec.option("fence").is_some() { WALL } else { 0.0 };
    for &node in &rows.roles.stores {
        if !rows.roles.roster.is_empty() {
            draw_roster(pen, rows, node);
            continue;
        }
        let outages = timeline::spans(input, SpanKind::Outage, node);
        let crash = outages.iter().find(|outage| outage.to.is_none()).map(|outage| outage.from);
        let copy = old_copy(input, node);
        pen.class("value");
        for (nth, label) in labels.iter().enumerate() {
            for held in values(input, node, label) {
                let to = crash.map_or(held.to, |crash| crash.min(held.to));
                let Some(mut span) = rows.span(node, held.from, Some(to)) else { continue };
                // Widen the newest value, so that it is legible as soon as it appears.
                if to == input.now() {
                    span.width = span.width.max((span.height * 0.45).min(rows.time.right - span.x));
                }
                if copy.as_ref().is_some_and(|copy| (copy.from..copy.to).contains(&held.from)) {
                    span.height /= 2.0;
                }
                let height = span.height * (1.0 - 2.0 * margin) / labels.len() as f64;
                let area = Rect { y: span.y + span.height * margin + height * nth as f64, height, ..span };
                let tone = match rows.roles.holders.is_empty() {
                    true => Tone::conversation(held.number),
                    false => {
                        held.event.and_then(|event| rows.tone(writer(input, event)?)).unwrap_or(Tone::Lane)
                    }
                };
                let font = if height > 60.0 { Font::Giant } else { Font::Larger };
                pen.rect(area, 3.0, Style::fill(tone.filling()).edged(tone, 1.5));
                draw_fitted_text(
                    pen,
                    area,
                    &value_text(input, label, held.number),
                    font,
                    Tone::Stage(Colour::OnFill),
                );
            }
        }
        if let Some(copy) = &copy {
            draw_old_copy(pen, rows, node, copy);
        }
        draw_fences(pen, rows, node);
        draw_blocks(pen, rows, node);
    }
}

/// Draws each fencing token that a store has seen as brick walls above and below the stored value, in the
/// colour of the token's holder. The first token locks nobody out, so it is not drawn.
fn draw_fences(pen: &mut Pen, rows: &Rows<'_>, node: NodeId) {
    pen.class("fence");
    for fence in fences(rows.input, node) {
        let Some(span) = rows.span(node, fence.from, Some(fence.to)) else { continue };
        if rows.roles.tenures.first().is_some_and(|first| first.number == Some(fence.number)) {
            continue;
        }
        let holder = fence.event.and_then(|event| rows.tone(writer(rows.input, event)?));
        let room = span.height * WALL;
        let (height, style) =
            (room / 3.0, Style::fill(holder.unwrap_or(Tone::Stage(Colour::Brown))).edged(Tone::Panel, 1.0));
        for course in 0..3 {
            let inset = room - height * f64::from(course + 1);
            let length = (height * 2.6).max(16.0);
            let mut x = span.x - length / 2.0 * f64::from(course % 2);
            while x < span.right() {
                let (left, right) = (x.max(span.x), (x + length).min(span.right()));
                for y in [span.y + inset, span.bottom() - inset - height] {
                    pen.rect(Rect::new(left, y, right - left, height), 1.0, style);
                }
                x += length;
            }
        }
        let texts = [say!("roles.fence", token = fence.number), fence.number.to_string()];
        if let Some(text) = texts.iter().find(|text| Font::Tag.extent(text).0 + 4.0 < span.width) {
            pen.chip(Point::new(span.middle().x, span.y + room / 2.0), text, Font::Tag, Tone::Ink);
        }
    }
}

/// Draws the drag handle that sets when the store raises its fencing token for the second node to hold the
/// role. The two choices are the arrivals of that node's first and second messages.
pub(super) fn fence_handle(pen: &mut Pen, rows: &Rows<'_>) -> Option<Handle> {
    let (input, trace, store) = (rows.input, rows.input.trace(), *rows.roles.stores.first()?);
    let (name, dial) = rows.roles.raise.as_ref().filter(|(_, dial)| dial.is_movable)?;
    let holder = rows.roles.tenures.get(1)?.node;
    let is_own = |event: &EventId| writer(input, *event) == Some(holder);
    let fence = fences(input, store).into_iter().find(|fence| fence.event.as_ref().is_some_and(is_own))?;
    let arrivals =
        trace.events().filter(|&event| trace.node(event) == store && trace.kind(event) == EventKind::Receive);
    let mut places = arrivals.filter(is_own).map(|event| rows.time.x(trace.at(event)));
    let (early, late, wall) = (places.next()?, places.next()?, rows.span(store, fence.from, Some(fence.to))?);
    let at = Point::new(wall.x.min(input.view.width - 19.0), wall.bottom() - wall.height * WALL / 2.0);
    Some(Handle {
        effect: Effect::Dial((*name).to_owned()),
        name: dial.title.clone(),
        area: pen.knob(at, 17.0),
        direction: Direction::Horizontal,
        value: dial.value,
        shown: dial.shown.clone(),
        track: vec![(dial.range.0, late), (dial.range.1, early)],
        step: 1,
        key_step: 1,
    })
}

/// Draws a storage node's file as a row of blocks, one per write, in the writer's colour. A corrupted block
/// is drawn broken in two, and the row is red from that time on.
fn draw_blocks(pen: &mut Pen, rows: &Rows<'_>, node: NodeId) {
    let (input, trace) = (rows.input, rows.input.trace());
    if let Some(area) = first_damage(input, node).and_then(|event| rows.span(node, trace.at(event), None)) {
        pen.class("damage");
        pen.rect(area, 4.0, Style::fill(Tone::Lost));
    }
    let width = (rows.time.right - rows.time.left) / 38.0;
    let is_block = |&event: &EventId| {
        trace.node(event) == node && ["blocks", "lost"].iter().any(|option| is_named(input, option, event))
    };
    for (nth, event) in trace.events().filter(is_block).enumerate() {
        let Some(span) = rows.span(node, trace.at(event), Some(trace.at(event))) else { continue };
        let tone = writer(input, event).and_then(|writer| rows.tone(writer)).unwrap_or(Tone::Lane);
        let (style, middle) = (Style::fill(tone.filling()).edged(tone, 1.5), span.middle());
        if !is_named(input, "lost", event) {
            pen.class("block");
            pen.rect(Rect::around(middle, (width, span.height * 0.76)), 3.0, style);
            continue;
        }
        pen.class("broken-block");
        let lean = [0.9, -1.3, 0.4, -0.7, 1.4][nth % 5];
        for way in [-1.0, 1.0] {
            let corners = [(-0.5, 0.44), (0.5, 0.4), (0.5, 0.04), (0.15, 0.17), (-0.1, 0.03), (-0.5, 0.14)];
            let corners = corners.map(|(x, y)| {
                middle.moved((x * way + y * lean) * width, (y * way + lean * 0.04) * span.height)
            });
            pen.path(corners.to_vec(), style);
        }
    }
}
