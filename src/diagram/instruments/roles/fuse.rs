//! A timeout as a fuse on the row of the node that waits. Each sign of life restarts it, until it has burnt down once.

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::STEP;
use super::messages::is_named;
use super::rows::{Rows, inscribe};
use crate::instruments::pen::Pen;
use crate::instruments::{Direction, Effect, Handle, Rect, timeline};
use crate::shape::{Font, Point, Style};
use crate::stage::icons;
use crate::theme::{Colour, Tone};

const TONE: Tone = Tone::Stage(Colour::Amber);

/// Draws the fuse of `timeout NODE`, and returns the handle at its tip.
pub(super) fn draw(pen: &mut Pen, rows: &Rows<'_>) -> Result<Option<Handle>, String> {
    let Some(&(node, name)) = timeline::by_node(rows.input, "timeout")?.first() else { return Ok(None) };
    let dial = (rows.input.dial)(name);
    let length = dial
        .as_ref()
        .map_or_else(|| timeline::duration(name), |dial| Ok(Duration(dial.value.unsigned_abs())))?;
    let tip = draw_bar(pen, rows, node, length);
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

/// Returns its tip.
fn draw_bar(pen: &mut Pen, rows: &Rows<'_>, node: NodeId, length: Duration) -> Option<Point> {
    let (time, trace, track) = (&rows.time, rows.input.trace(), rows.track(node)?);
    let height = (track.height * 0.45).max(16.0);
    let bar = |from: TrueTime, to: TrueTime| {
        Rect::new(
            time.x(from),
            track.middle().y - height / 2.0,
            time.x(to).min(time.right) - time.x(from),
            height,
        )
    };
    let mut lit = TrueTime::ZERO;
    pen.class("fuse");
    for event in
        trace.events().filter(|&event| trace.node(event) == node && trace.kind(event) == EventKind::Receive)
    {
        let at = trace.at(event);
        if is_named(rows.input, "answer", event) && at < lit + length && at <= time.now {
            pen.pale(bar(lit, at), height / 2.0, TONE);
            lit = at;
        }
    }
    let (whole, burnt) = (bar(lit, lit + length), bar(lit, time.now.min(lit + length)));
    pen.rect(whole, height / 2.0, Style::fill(Tone::Stage(Colour::White)).edged(TONE, 1.5));
    pen.rect(burnt, height / 2.0, Style::fill(TONE.filling()).edged(TONE, 1.5));
    inscribe(pen, whole, &say!("roles.timeout", time = length), Font::Title, Tone::Stage(Colour::OnFill));
    if time.now < lit + length {
        for (shape, style) in icons::flame(Point::new(burnt.right(), burnt.y - 4.0), height / 28.0) {
            pen.shape(shape, style);
        }
    }
    Some(Point::new(whole.right(), whole.middle().y))
}
