//! Finds the place for a mistake's working in the picture.

use lightcone_analysis::practice::Mistake;
use lightcone_diagram::instruments::Rect;
use lightcone_diagram::lettered::Layout;
use lightcone_diagram::shape::Point;

/// The working's measures in pixels: the column of labels, a cell, and the padding.
const LABELS: f64 = 126.0;
const CELL: f64 = 30.0;
const PADDING: f64 = 8.0;

/// The places that are tried lie on a grid around the mistake: its pitch in pixels, and its steps to each side.
const PITCH: f64 = 14.0;
const STEPS: i32 = 22;

/// What it costs to cover the wrong event, one that explains it, and any other, in pixels of distance.
const COSTS: [f64; 3] = [5_000.0, 400.0, 30.0];

/// The box for the working, if there is one: near the mistake, and covering little.
pub fn working_box(layout: &Layout, mistake: &Mistake) -> Option<Rect> {
    let (&wrong, cells) = (mistake.events.first()?, mistake.working.first()?.cells.len());
    let size =
        (LABELS + CELL * cells as f64 + 2.0 * PADDING, CELL * mistake.working.len() as f64 + 2.0 * PADDING);
    let spaced = (size.0 + PADDING, size.1 + PADDING);
    let mut obstacles = Vec::new();
    for (event, stamp) in layout.stamps.iter().enumerate() {
        let explains = mistake.events.contains(&event) || mistake.evidence.contains(&event);
        let cost = COSTS[usize::from(event != wrong) + usize::from(!explains)];
        let dot = Rect::around(layout.dot(event), (2.0 * layout.radius, 2.0 * layout.radius));
        obstacles.extend(stamp.iter().copied().chain([dot]).map(|rect| (rect, cost)));
    }
    for arrow in layout.figure.arrows.iter().filter(|arrow| arrow.is_selected) {
        let [tail, _, head] = layout.course(arrow);
        obstacles.extend(
            [0.25, 0.5, 0.75].map(|share| (Rect::around(tail.toward(head, share), (CELL, CELL)), COSTS[2])),
        );
    }
    obstacles.extend((0..layout.figure.lanes.len()).map(|lane| (layout.head(lane), COSTS[2])));
    let anchor = (*layout.stamps.get(wrong)?)?.middle();
    let cost = |middle: Point| {
        let covered = obstacles.iter().filter(|(rect, _)| rect.overlaps(Rect::around(middle, spaced)));
        (middle, anchor.distance(middle) + covered.map(|(_, cost)| cost).sum::<f64>())
    };
    let grid = |middle: f64, extent: f64, room: f64| {
        (-STEPS..=STEPS)
            .map(move |step| (middle + PITCH * f64::from(step)).min(room - extent / 2.0).max(extent / 2.0))
    };
    let (width, height) = layout.size();
    let places = grid(anchor.x, spaced.0, width)
        .flat_map(|x| grid(anchor.y, spaced.1, height).map(move |y| Point::new(x, y)));
    places
        .map(cost)
        .min_by(|one, other| one.1.total_cmp(&other.1))
        .map(|(middle, _)| Rect::around(middle, size))
}
