//! The shapes of an exchange, up to the instant shown.

use lightcone_engine::base::EventId;

use super::layout::{END, Layout, TICK_FONT};
use super::{Diagram, Event, Message, Note};
use crate::overlays::cones;
use crate::shape::{Anchor, Drawing, Figure, Point, Shape, Style};
use crate::stage::chip::{self, written};
use crate::theme::{Colour, Tone};

pub(super) fn diagram(layout: &Layout<'_>) -> Diagram {
    let exchange = layout.exchange;
    let has_happened = |event: &&Event| event.at <= exchange.now;
    let cones: Vec<(Tone, Vec<&Event>)> = exchange.selected.map_or_else(Vec::new, |apex| {
        let future = exchange.future(apex).into_iter().filter(has_happened).collect();
        vec![(Tone::Past, exchange.past(apex)), (Tone::Future, future)]
    });
    let mut targets: Vec<(EventId, Point, String)> = Vec::new();
    for event in exchange.events.iter().filter(has_happened) {
        let at = layout.dot(event.id);
        match targets.iter_mut().find(|target| target.1 == at) {
            Some(target) => target.2 += &format!("; {}", event.name),
            None => targets.push((event.id, at, event.name.clone())),
        }
    }
    let dot = |&(id, at, _): &(EventId, Point, String)| {
        let cone = cones.iter().find(|(_, events)| events.iter().any(|event| event.id == id));
        let (tone, radius) = match cone {
            _ if exchange.selected == Some(id) => (Tone::Selected, 9.0),
            Some((tone, _)) => (*tone, 6.5),
            None => (Tone::Concurrent, 5.5),
        };
        Figure::new("event", "", tone)
            .with(Shape::Circle { at, radius }, Style::fill(tone).edged(Tone::Panel, 1.5))
    };
    let sent = || exchange.messages.iter().filter(|message| exchange.event(message.sent).at <= exchange.now);
    let lost =
        sent().filter(|message| message.received().is_none() && exchange.end_of(message) <= exchange.now);
    let labels = layout.labels.iter().filter(|(label, _)| label.since <= exchange.now);
    let layers = vec![
        cones.iter().filter_map(|(tone, events)| cone(layout, *tone, events)).collect(),
        grid(layout),
        lanes(layout),
        exchange.notes.iter().filter_map(|note| timeout(layout, note)).collect(),
        sent().filter_map(|message| arrow(layout, message)).collect(),
        targets.iter().map(dot).chain(lost.map(|message| cross(layout.tip(message)))).collect(),
        labels.map(|(label, at)| chip::figure(label.text, label.font, label.tone, *at)).collect(),
    ];
    let Point { x: width, y: height } = layout.point(layout.length, layout.breadth);
    let name =
        |(node, name): &(_, String)| (name.clone(), layout.point(layout.start / 2.0, layout.across(*node)));
    Diagram {
        drawing: Drawing { width, height, title: exchange.title.clone(), layers, ..Drawing::default() },
        targets,
        names: exchange.lanes.iter().map(name).collect(),
    }
}

fn grid(layout: &Layout<'_>) -> Vec<Figure> {
    let tick = |&(along, tone, text, at): &(f64, Tone, &str, Option<Point>)| {
        let line = Shape::Line(layout.point(along, 0.0), layout.point(along, layout.breadth));
        let style = match tone {
            Tone::Dim => Style::line(tone, 1.0).faint(0.25),
            _ => Style::line(tone, 1.5).dashed(&[5.0, 4.0]),
        };
        let mut shapes = vec![(line, style)];
        shapes.extend(at.map(|at| written(text, TICK_FONT, tone, at, Anchor::Middle)));
        Figure { shapes, ..Figure::new("tick", "", tone) }
    };
    layout.ticks.iter().map(tick).collect()
}

fn lanes(layout: &Layout<'_>) -> Vec<Figure> {
    let lane = |(node, _): &(_, String)| {
        let [from, to] =
            [layout.start, layout.length - END].map(|along| layout.point(along, layout.across(*node)));
        Figure::new("lane", "", Tone::Lane)
            .with(Shape::Line(from, to), Style::line(Tone::Lane, 2.0))
            .with(head(from, to.toward(from, -4.0 / from.distance(to)), 9.0), Style::fill(Tone::Lane))
    };
    layout.exchange.lanes.iter().map(lane).collect()
}

/// A bar on the lane of a node that waits in vain.
fn timeout(layout: &Layout<'_>, note: &Note) -> Option<Figure> {
    let (exchange, since) = (layout.exchange, note.waited_since?);
    let event = exchange.event(note.event);
    let to = layout.point(layout.along(event.at.min(exchange.now)), layout.across(event.node));
    let tone = Tone::Stage(Colour::Gold);
    let bar =
        Figure::new("timeout", "", tone).with(Shape::Line(layout.dot(since), to), Style::line(tone, 7.0));
    (exchange.event(since).at < exchange.now).then_some(bar)
}

fn arrow(layout: &Layout<'_>, message: &Message) -> Option<Figure> {
    let exchange = layout.exchange;
    let [sent, now, end] =
        [exchange.event(message.sent).at, exchange.now, exchange.end_of(message)].map(|at| layout.along(at));
    let from = layout.dot(message.sent);
    let to = from.toward(layout.tip(message), if now < end { (now - sent) / (end - sent) } else { 1.0 });
    let length = Some(from.distance(to)).filter(|&length| length > 16.0)?;
    let figure = Figure::new("arrow", "", message.tone);
    let line = Style::line(message.tone, 2.5);
    Some(if message.label.is_empty() {
        figure.with(Shape::Line(from, to), line.dashed(&[3.0, 5.0]))
    } else if message.received().is_none() && now >= end {
        figure.with(Shape::Line(from, to), line)
    } else {
        let short_by = |pixels: f64| to.toward(from, pixels / length);
        figure
            .with(Shape::Line(from, short_by(14.0)), line)
            .with(head(from, short_by(5.0), 12.0), Style::fill(message.tone))
    })
}

fn head(from: Point, tip: Point, size: f64) -> Shape {
    let base = tip.toward(from, size / from.distance(tip));
    let wing = |side: f64| Point::new(base.x + side * (tip.y - base.y), base.y - side * (tip.x - base.x));
    Shape::Path { points: vec![tip, wing(0.45), wing(-0.45)], closed: true }
}

fn cross(at: Point) -> Figure {
    let stroke =
        |rise: f64| Shape::Line(Point::new(at.x - 4.0, at.y - rise), Point::new(at.x + 4.0, at.y + rise));
    let ink = Style::line(Tone::Stage(Colour::OnLine), 2.5).round();
    Figure::new("loss", "", Tone::Lost)
        .with(Shape::Circle { at, radius: 10.0 }, Style::fill(Tone::Lost))
        .with(stroke(4.0), ink)
        .with(stroke(-4.0), ink)
}

fn cone(layout: &Layout<'_>, tone: Tone, events: &[&Event]) -> Option<Figure> {
    let (edge, way) = if tone == Tone::Past { (layout.start, 1.0) } else { (layout.length - END, -1.0) };
    let depth = |(node, _): &(_, String)| {
        let on_lane = events.iter().filter(|event| event.node == *node);
        Point::new(
            on_lane.map(|event| way * (layout.along(event.at) - edge)).fold(0.0, f64::max),
            layout.across(*node),
        )
    };
    let depths: Vec<Point> = layout.exchange.lanes.iter().map(depth).collect();
    let corners = cones::cone(&depths, layout.lane_gap(), (0.0, layout.breadth))?;
    let points = corners.into_iter().map(|corner| layout.point(edge + way * corner.x, corner.y)).collect();
    let area = Shape::Glow { points, at: layout.dot(layout.exchange.selected?), radius: 1.5 * layout.length };
    Some(Figure::new("cone", "", tone).with(area, Style::fill(tone.filling()).faint(0.6)))
}
