//! Draws a timeout as a bar that burns down like a fuse on the waiting node's row. Either each heartbeat
//! restarts the timeout, or a probe starts it and the reply cancels it.

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::STEP;
use super::messages::is_named;
use super::rows::{Rows, draw_fitted_text};
use crate::instruments::pen::Pen;
use crate::instruments::{Direction, Effect, Handle, Input, Rect, timeline};
use crate::kit::icons;
use crate::shape::{Font, Point, Style};
use crate::theme::{Colour, Tone};

const TONE: Tone = Tone::Stage(Colour::Amber);

pub(super) fn has_timeout(input: &Input<'_>, node: NodeId) -> bool {
    timeline::by_node(input, "timeout").is_ok_and(|all| all.iter().any(|(own, _)| *own == node))
}

/// Returns whether `event` sends a liveness probe from a node whose timeout is drawn. A node that sends
/// probes waits for their replies and ignores heartbeats.
pub(super) fn is_probe(input: &Input<'_>, event: EventId) -> bool {
    input.trace().kind(event) == EventKind::Send
        && is_named(input, "probe", event)
        && has_timeout(input, input.trace().node(event))
}

/// Draws the countdown bars of each node that a `timeout NODE` option names. Returns the drag handle of the
/// first timeout that the learner may adjust, if any.
pub(super) fn draw(pen: &mut Pen, rows: &Rows<'_>) -> Result<Option<Handle>, String> {
    let mut handle = None;
    for (node, name) in timeline::by_node(rows.input, "timeout")? {
        let own = draw_fuse(pen, rows, node, name)?;
        handle = handle.or(own);
    }
    Ok(handle)
}

fn draw_fuse(pen: &mut Pen, rows: &Rows<'_>, node: NodeId, name: &str) -> Result<Option<Handle>, String> {
    let dial = (rows.input.dial)(name);
    let length = dial
        .as_ref()
        .map_or_else(|| timeline::duration(name), |dial| Ok(Duration(dial.value.unsigned_abs())))?;
    let mut tip = None;
    for wait in waits(rows, node, length) {
        tip = draw_bar(pen, rows, node, wait, length);
    }
    Ok(tip.zip(dial.filter(|dial| dial.is_movable)).map(|(tip, dial)| Handle {
        effect: Effect::Dial(name.to_owned()),
        name: dial.title,
        area: pen.knob(Point::new(tip.x.min(rows.input.view.width - 17.0), tip.y), 15.0),
        direction: Direction::Horizontal,
        value: dial.value,
        shown: dial.shown,
        track: [dial.range.0, dial.range.1]
            .map(|value| (value, rows.time.width(Duration(value.unsigned_abs()))))
            .into(),
        step: STEP,
        key_step: 5 * STEP,
    }))
}

/// Returns the periods in which `node` waited for a heartbeat or a reply, as `(start, end)`. `end` is `None`
/// if the wait is still going on or reached the timeout `length`.
fn waits(rows: &Rows<'_>, node: NodeId, length: Duration) -> Vec<(TrueTime, Option<TrueTime>)> {
    let (input, trace) = (rows.input, rows.input.trace());
    let own =
        || trace.events().filter(|&event| trace.node(event) == node && trace.at(event) <= rows.time.now);
    let probes = own().any(|event| is_probe(input, event));
    let (mut all, mut lit) = (Vec::new(), (!probes).then_some(TrueTime::ZERO));
    for event in own() {
        let at = trace.at(event);
        let is_answer = match probes {
            true => trace.message(event).is_some_and(|message| trace.is_reply(message)),
            false => is_named(input, "answer", event),
        };
        if is_probe(input, event) {
            lit = lit.or(Some(at));
        } else if let Some(from) = lit.filter(|_| is_answer && trace.kind(event) == EventKind::Receive) {
            let is_in_time = at < from + length;
            // A suspicion ends with the next heartbeat or reply, but a takeover is final.
            if is_in_time || rows.roles.is_shared {
                all.push((from, is_in_time.then_some(at)));
                lit = (!probes).then_some(at);
            }
        }
    }
    all.extend(lit.map(|from| (from, None)));
    all
}

fn height(track: Rect) -> f64 {
    (track.height * 0.45).max(16.0)
}

/// Returns the height in pixels that a node's timeout bar covers at the bottom of its row, or `None` if the
/// bar is absent or centred.
///
/// The bar is normally centred. If the node holds the role (such as leader) from the start, the bar moves
/// down to make room for the role's label.
pub(super) fn overlap(rows: &Rows<'_>, node: NodeId) -> Option<f64> {
    let is_holder =
        rows.roles.tenures.iter().any(|tenure| tenure.node == node && tenure.from == TrueTime::ZERO);
    (is_holder && has_timeout(rows.input, node)).then_some(height(rows.track(node)?) / 2.0 + 2.0)
}

/// Draws one timeout bar and returns its end point, or `None` if it is not visible.
fn draw_bar(
    pen: &mut Pen,
    rows: &Rows<'_>,
    node: NodeId,
    (lit, put_out): (TrueTime, Option<TrueTime>),
    length: Duration,
) -> Option<Point> {
    let (time, track, due) = (&rows.time, rows.track(node)?, lit + length);
    time.extent(lit, put_out.or(Some(due)))?;
    let height = height(track);
    let y = overlap(rows, node).map_or(track.middle().y, |overlap| track.bottom() - overlap + height / 2.0);
    let bar = |to| Rect::new(time.x(lit), y - height / 2.0, time.x(to).min(time.right) - time.x(lit), height);
    let (whole, burnt) = (bar(due), bar(put_out.unwrap_or(time.now.min(due))));
    // A timeout bar cut off by the picture's edge would appear about to expire.
    if put_out.is_some() || time.x(due) > time.right {
        pen.class("fuse-in-time");
        pen.pale(burnt, height / 2.0, TONE);
        pen.rect(burnt, height / 2.0, Style::line(TONE, 1.2));
    } else {
        pen.class("fuse");
        pen.rect(whole, height / 2.0, Style::fill(Tone::Stage(Colour::White)));
        pen.rect(burnt, height / 2.0, Style::fill(TONE.filling()));
        pen.rect(whole, height / 2.0, Style::line(TONE, 1.5));
        draw_fitted_text(
            pen,
            whole,
            &say!("roles.timeout", time = length),
            Font::Title,
            Tone::Stage(Colour::OnFill),
        );
        if time.now < due {
            for (shape, style) in icons::flame(Point::new(burnt.right(), burnt.y - 4.0), height / 28.0) {
                pen.shape(shape, style);
            }
        }
    }
    Some(Point::new(whole.right(), y))
}
