//! Positions the box that shows the worked calculation for a mistake.

use lightcone_analysis::practice::Mistake;
use lightcone_diagram::event_diagram::Layout;
use lightcone_diagram::instruments::Rect;
use lightcone_diagram::shape::Point;

/// Width in pixels of the label column in the box that shows the correct calculation after a mistake.
const LABELS: f64 = 126.0;
/// Width and height of a number's cell in the calculation box, in pixels.
const CELL: f64 = 30.0;
/// Padding of the calculation box, in pixels.
const PADDING: f64 = 8.0;

/// Spacing in pixels of the grid of candidate positions around the mistake.
const PITCH: f64 = 14.0;
/// Number of grid steps tried in each direction from the mistake.
const STEPS: i32 = 22;

/// Penalties used to position the box that explains a mistake, added to its distance from the mistake in
/// pixels. They apply when the box covers, respectively, the mistaken event, an event that explains it, or
/// anything else.
const COSTS: [f64; 3] = [5_000.0, 400.0, 30.0];

/// Returns where to draw the calculation that corrects `mistake`, or `None` if it has no calculation. Prefers
/// a position that is near the mistake and hides little of the diagram.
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
