//! Draws a background of hills behind the nodes, at night or at dawn.

use super::drawings::{self, OBJECT_SIZE, RADIUS};
use super::things;
use crate::instruments::cluster::board::ClusterBuilder;
use crate::shape::{Point, Rect, Style};
use crate::theme::{Colour, Tone};

/// Corner radius of the background, in pixels.
const ROUND: f64 = 12.0;
const STARS: u32 = 46;
/// The position of each tree, as fractions of the width and of the distance from the ridge to the bottom
/// edge.
const TREES: [(f64, f64); 6] =
    [(0.04, 0.04), (0.09, 0.0), (0.14, 0.05), (0.87, 0.02), (0.92, 0.07), (0.96, 0.01)];

fn fill(colour: Colour) -> Style {
    Style::fill(Tone::Stage(colour))
}

/// Draws the landscape over the top `height` pixels of the picture. The hill rises to the highest node.
pub(super) fn draw(board: &mut ClusterBuilder<'_>, height: f64, is_night: bool) {
    let (area, radius) = (Rect::new(5.0, 2.0, board.input.view.width - 10.0, height - 4.0), board.radius);
    let levels = || board.obstacle_nodes.iter().map(|node| board.centres[node.index()].y);
    let horizon = (levels().fold(0.0, f64::max) - 0.6 * radius).min(0.56 * height);
    let peak = levels().fold(horizon, f64::min);
    let ridge = |share: f64| horizon + (peak - horizon) * libm::exp(-9.0 * (share - 0.5) * (share - 0.5));
    let mountains = |share: f64| {
        horizon * (0.6 + 0.2 * libm::sin(11.0 * share + 2.2).abs() + 0.04 * libm::sin(37.0 * share))
    };
    let point = |share: f64, y: f64| Point::new(area.x + share * area.width, y);
    let below = |line: &dyn Fn(f64) -> f64| {
        let top = (0..=60).map(|nth| f64::from(nth) / 60.0).map(|share| point(share, line(share)));
        Vec::from_iter(top.chain([1.0, 0.0].map(|share| point(share, horizon + 2.0 * ROUND))))
    };
    let (pen, light) = (&mut board.pen, (0.62 * radius).min(0.28 * horizon));
    pen.class(if is_night { "cluster-night" } else { "cluster-dawn" });
    if is_night {
        pen.rect(area, ROUND, fill(Colour::OnFill));
        pen.rect(area, ROUND, fill(Colour::Blue).faint(0.14));
        for nth in (1..=STARS).map(f64::from) {
            let at = point(
                0.02 + 0.96 * (0.618 * nth).fract(),
                horizon * (0.06 + 0.55 * (0.137 * nth * nth).fract()),
            );
            pen.circle(at, 0.8 + 0.45 * (nth % 3.0), fill(Colour::White).faint(0.8));
        }
        drawings::draw(pen, "moon", point(0.27, 0.3 * horizon), 2.0 * light / OBJECT_SIZE, None);
    } else {
        let sun = point(if peak < horizon { 0.74 } else { 0.62 }, 0.44 * horizon);
        pen.rect(area, ROUND, fill(Colour::White));
        pen.rect(area, ROUND, fill(Colour::AmberFill).faint(0.45));
        pen.circle(sun, 1.45 * light, fill(Colour::YellowFill).faint(0.7));
        pen.circle(sun, light, fill(Colour::Orange).faint(0.8));
    }
    let ground = fill(if is_night { Colour::Slate } else { Colour::LimeFill });
    pen.class("cluster-hills");
    pen.path(below(&mountains), if is_night { ground.faint(0.45) } else { fill(Colour::VioletFill) });
    pen.rect(Rect::new(area.x, horizon, area.width, area.bottom() - horizon), ROUND, ground);
    pen.path(below(&ridge), ground);
    if !is_night {
        pen.rect(area, ROUND, fill(Colour::White).faint(0.25));
    }
    if let Some(name) = things::illustration_for(board.input, "horizon") {
        let size = (0.8 * radius).min(0.42 * horizon);
        drawings::draw(pen, name, point(0.5, horizon - 0.65 * size), size / RADIUS, None);
    }
    for (share, down) in TREES {
        let at = point(share, ridge(share) + down * (height - ridge(share)));
        if board.centres.iter().all(|seat| seat.distance(at) > 2.0 * radius) {
            drawings::draw(pen, "tree", at, 0.7 * radius / OBJECT_SIZE, None);
        }
    }
}
