//! Draws a satellite pass in the `cluster` instrument: Antarctica in the background, the remaining time, and
//! a single barrier for a partition.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::SpanKind;
use lightcone_words::say;

use super::board::{ClusterBuilder, WAITING};
use super::election::leader_intervals;
use crate::instruments::Rect;
use crate::network::coasts;
use crate::shape::{Anchor, Point, Style};
use crate::theme::{Colour, Tone};
use crate::words;

/// Radius of the map around the South Pole, in degrees of latitude.
const REACH: f64 = 28.0;

/// Draws Antarctica as seen from above the pole.
pub(super) fn ground(board: &mut ClusterBuilder<'_>) {
    let view = board.input.view;
    let (middle, radius) =
        (Point::new(view.width / 2.0, view.height / 2.0), view.width.min(view.height) / 2.0);
    let project = |at: &Point| {
        let ((sin, cos), far) = (libm::sincos(at.x.to_radians()), radius * (at.y + 90.0) / REACH);
        middle.moved(far * sin, -far * cos)
    };
    board.pen.class("earth");
    board.pen.circle(middle, radius, Style::fill(Tone::Stage(Colour::Sea)));
    for ring in coasts::rings().filter(|ring| ring.iter().all(|at| at.y + 90.0 < REACH)) {
        // The coastline data is for a flat map, and closes its polygon through the pole.
        let points = ring.iter().filter(|at| at.y > -90.0).map(project).collect();
        board.pen.path(points, Style::fill(Tone::Stage(Colour::Land)));
    }
}

/// Returns the endpoints of a barrier across the ring of nodes, if a single partition splits the ring into
/// two arcs.
pub(super) fn partition_line(board: &ClusterBuilder<'_>) -> Option<(Point, Point)> {
    let mut lasting = board.input.trace().spans().filter(|span| span.to.is_none());
    let (span, count) = (lasting.next()?, board.centres.len());
    let is_inside = |nth: usize| span.nodes.contains(&NodeId((nth % count) as u16));
    let gaps = (0..count).filter(|nth| is_inside(*nth) != is_inside(nth + 1));
    let gaps: Vec<Point> =
        gaps.map(|nth| board.centres[nth].toward(board.centres[(nth + 1) % count], 0.5)).collect();
    let (&[from, to], SpanKind::Partition, None) = (&gaps[..], span.kind, lasting.next()) else {
        return None;
    };
    let more = 0.8 * board.radius / from.distance(to).max(1.0);
    Some((from.toward(to, -more), to.toward(from, -more)))
}

/// Draws a bar that counts down to `end`, when the satellites' pass over Antarctica ends. The bar turns red
/// if no new leader has taken over by then.
pub(super) fn countdown(board: &mut ClusterBuilder<'_>, end: Duration) {
    let (input, font) = (board.input, board.font());
    let left = end.0.saturating_sub(input.now().0);
    let cut = input.trace().spans().next().map(|span| span.from);
    let is_missed = left == 0 && leader_intervals(input).all(|reign| cut.is_some_and(|cut| reign.from < cut));
    let (title, tone) = (say!("protocol.pass-window"), if is_missed { Tone::Lost } else { Tone::Ink });
    let state = match left {
        0 => say!("protocol.pass-closed").to_owned(),
        _ => say!(
            "protocol.pass-left",
            left = words::rough(Duration(left.div_ceil(100_000_000) * 100_000_000))
        ),
    };
    let (line, small) = (1.25 * font.size(), board.small_font());
    let bar = Rect::new(6.0, 2.0 * line + 2.0, (0.25 * input.view.width).min(190.0), 0.45 * font.size());
    board.pen.class("cluster-window");
    board.pen.text(Point::new(6.0, 0.5 * line + 2.0), title, small, tone, Anchor::Start);
    board.pen.text(Point::new(6.0, 1.5 * line), &state, font, tone, Anchor::Start);
    board.pen.rect(bar, 4.0, Style::fill(tone).faint(if is_missed { 1.0 } else { 0.15 }));
    if left > 0 {
        board.pen.rect(
            Rect { width: bar.width * left as f64 / end.0 as f64, ..bar },
            4.0,
            Style::fill(WAITING),
        );
    }
    board.rows.push(vec![title.to_owned(), state]);
}
