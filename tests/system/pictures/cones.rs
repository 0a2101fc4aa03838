//! Tests that a point on a lane is tinted if and only if it is in the selected event's causal cone. The drawn
//! shapes are compared with a reachability search of the trace.

use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, Selection};
use lightcone_diagram::shape::{Drawing, Point, Shape};
use lightcone_diagram::{Axis, Picture, Tone, View};
use lightcone_engine::base::{Cause, Chance, EventId, NodeId, Seed};
use lightcone_engine::sim::Trace;

use super::laws::cases;
use crate::seeds::is_extended;

/// Returns `[past, future]`: for each event, whether it is in the causal past of `chosen`, and whether it is
/// in the causal future. Both include `chosen` itself.
fn reachable(trace: &Trace, chosen: EventId) -> [Vec<bool>; 2] {
    let mut last = vec![None; trace.nodes()];
    let causes =
        |event: EventId| [last[trace.node(event).index()].replace(event), trace.cause_elsewhere(event)];
    let causes: Vec<[Option<EventId>; 2]> = trace.events().map(causes).collect();
    let [mut past, mut future] = [(); 2].map(|()| trace.events().map(|it| it == chosen).collect::<Vec<_>>());
    for (index, causes) in causes.iter().enumerate() {
        future[index] |= causes.iter().flatten().any(|cause| future[cause.index()]);
    }
    for (index, causes) in causes.iter().enumerate().rev() {
        for cause in causes.iter().flatten() {
            past[cause.index()] |= past[index];
        }
    }
    [past, future]
}

fn contains(shape: &Shape, at: Point) -> bool {
    match shape {
        Shape::Glow { points, .. } | Shape::Path { points, .. } => {
            let crosses = |(a, b): &(&Point, &Point)| {
                (a.y > at.y) != (b.y > at.y) && at.x < a.x + (b.x - a.x) * (at.y - a.y) / (b.y - a.y)
            };
            points.iter().zip(points.iter().cycle().skip(1)).filter(crosses).count() % 2 == 1
        }
        Shape::Rect { at: corner, width, height, .. } => {
            (0.0..=*width).contains(&(at.x - corner.x)) && (0.0..=*height).contains(&(at.y - corner.y))
        }
        other => panic!("a cone is not drawn as {other:?}"),
    }
}

/// Checks that the drawing highlights exactly the causal past and future (the cones) of the event `chosen`.
/// Samples points on each lane, for both the shaded areas and the thick lane segments. Returns an error for
/// each wrong point, and the number of sampled points inside the cones.
pub fn cone_errors(
    trace: &Trace,
    chosen: EventId,
    picture: &Picture,
    drawing: &Drawing,
    x: &dyn Fn(EventId) -> f64,
) -> (Vec<String>, usize) {
    let (frame, mut wrong, mut tinted) = (&picture.frame, Vec::new(), 0);
    let end = picture.now.first().filter(|_| frame.axis == Axis::TrueTime).map_or(frame.right, |now| now.x);
    for (inside, (class, tone)) in
        reachable(trace, chosen).iter().zip([("cone-past", Tone::Past), ("cone-future", Tone::Future)])
    {
        let figures = || drawing.layers.iter().flatten().filter(|figure| figure.class == class);
        for lane in &picture.lanes {
            let own = trace.events().filter(|it| trace.node(*it) == lane.node && inside[it.index()]).map(x);
            let (from, to) = match tone {
                Tone::Past => (frame.left, own.fold(f64::MIN, f64::max).min(end)),
                _ => (own.fold(f64::MAX, f64::min).max(frame.left), end),
            };
            let evenly = (0..80).map(|nth| frame.width * f64::from(nth) / 80.0);
            let all = evenly.chain([from - 1.0, from + 1.0, to - 1.0, to + 1.0]);
            for along in
                all.filter(|it| [from, to, frame.left, end].iter().all(|edge| (it - edge).abs() > 0.5))
            {
                let (at, expected) = (frame.turned(Point::new(along, lane.y)), (from..to).contains(&along));
                for kind in ["", "lane"] {
                    let mut shapes = figures().filter(|it| it.kind == kind).flat_map(|it| &it.shapes);
                    if (0.0..frame.width).contains(&along)
                        && shapes.any(|(shape, _)| contains(shape, at)) != expected
                    {
                        wrong
                            .push(format!("{class} {kind} on {} at {along}: {expected} is right", lane.text));
                    }
                }
                tinted += usize::from(expected);
            }
        }
    }
    (wrong, tinted)
}

/// Checks the causal cones that the page draws for `model`, whose selected event must be `chosen`. Returns
/// the errors, and the number of sample points inside the cones.
pub fn cone_errors_on_stage(model: &Model, view: &View, chosen: EventId) -> (Vec<String>, usize) {
    let mut cache = PictureCache::default();
    let stage = cache.stage(model, view, 0.0);
    let x = |event| stage.picture.frame.x(cache.index().place(model.trace(), event));
    let (mut wrong, tinted) = cone_errors(model.trace(), chosen, &stage.picture, &stage.draw(), &x);
    wrong
        .extend((tinted > 0 && stage.backdrop().is_some()).then(|| "a backdrop lies under cones".to_owned()));
    (wrong, tinted)
}

#[test]
#[ignore = "slow"]
fn shading_matches_the_causal_past_and_future_in_random_runs() {
    let mut all = 0;
    for case in cases().take(3) {
        if all > 2_000 && case.seed > 2 && !is_extended() {
            break;
        }
        case.each(8, |view, picture, _| {
            // Skip the wall-clock axis: if a clock is set back, the causal past may not be contiguous on it.
            let Some(chosen) = view.selected_event().filter(|_| view.axis != Axis::Wall) else { return };
            let x = |event| picture.frame.x(super::laws::value(&case, view.axis, event));
            let (wrong, tinted) = cone_errors(case.trace(), chosen, picture, &picture.draw(), &x);
            assert_eq!(wrong, [""; 0]);
            all += tinted;
        });
    }
    assert!(all > 2_000, "{all} points are tinted");
}

#[test]
#[ignore = "slow"]
fn shading_matches_the_causal_past_and_future_in_every_scene() {
    let mut all = 0;
    for (nth, scene) in (0..).zip(lightcone_course::scenes::ALL) {
        let cause = Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 };
        let (mut model, mut draw) =
            (crate::lab::with_tools(scene), Chance::new(Seed(1), "cones").draw("event", cause));
        (0..20 + draw.below(60)).for_each(|_| model.dispatch(Msg::Step));
        for is_vertical in [false, true].into_iter().filter(|_| !model.trace().is_empty()).collect::<Vec<_>>()
        {
            let chosen = EventId(draw.below(model.trace().len() as u64) as u32);
            model.dispatch(Msg::Select(Selection::Event(chosen)));
            let mut view = model.lab_view(if is_vertical { (378.0, 460.0) } else { (1036.0, 720.0) });
            (view.look.is_vertical, view.axis) = (is_vertical, Axis::TrueTime);
            let (wrong, tinted) = cone_errors_on_stage(&model, &view, chosen);
            assert_eq!(wrong, [""; 0], "{} {chosen:?}", scene.id);
            all += tinted;
        }
    }
    assert!(all > 2_000, "{all} points are tinted");
}
