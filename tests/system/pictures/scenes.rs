//! Property tests of every scene's diagram, chiefly that the time axis is accurate at every zoom level.

use lightcone_analysis::Causality;
use lightcone_analysis::history::Level;
use lightcone_course::scenes::{self, RunSpec};
use lightcone_diagram::shape::Font;
use lightcone_diagram::{ArrowKind, Axis, Band, BandKind, BlockForm, Index, Picture, Source, View, Window};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, Note, NoteKind, Trace};

use crate::pictures::space_time;
use crate::seeds::first_unless_extended;

/// Width of a single event's mark, in pixels. For a mark that merges several events, the tests use its drawn
/// width.
const MARK: f64 = 11.0;

/// Calls `check` with diagrams of every scene on the true-time and wall-clock axes, at zoom levels from the
/// whole run down to a few milliseconds.
fn each(mut check: impl FnMut(&str, &Trace, &Index, &Picture)) {
    for scene in scenes::ALL {
        let mut engine = RunSpec::of(scene).start();
        while engine.turns() < 1_500 && engine.step().is_ok() {}
        let trace = engine.trace();
        let causality = Causality::of(trace);
        let lane = |name: &&str| trace.names().iter().position(|other| other == name);
        for axis in [Axis::TrueTime, Axis::Wall] {
            let mut index = Index::new();
            index.follow(trace, axis);
            for (width, height) in [(1_000.0, 560.0), (360.0, 420.0)] {
                let mut view = View::new(width, height);
                view.axis = axis;
                view.lanes = scene.lanes.iter().filter_map(lane).map(|place| NodeId(place as u16)).collect();
                let mut window = index.extent(trace);
                let middle = index.place(trace, EventId(trace.len() as u32 / 2));
                while window.length() > 1e6 {
                    view.window = Some(window);
                    let picture = space_time(&Source::new(trace, &index, &causality), &view);
                    check(scene.id, trace, &index, &picture);
                    window = window.zoomed(0.1, middle);
                }
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn event_positions_match_event_times_to_within_one_dot_width() {
    let (mut alone, mut piled) = (0, 0);
    each(|scene, trace, index, picture| {
        let place = |event: EventId| picture.frame.x(index.place(trace, event));
        for dot in &picture.dots {
            assert!((dot.at.x - place(dot.event)).abs() <= MARK, "{scene}: {dot:?}");
            alone += 1;
        }
        for pile in picture.blocks.iter().filter(|block| block.form == BlockForm::Pile) {
            for event in [pile.first, pile.last] {
                let from_middle = (pile.at.x + pile.width / 2.0 - place(event)).abs();
                assert!(from_middle <= pile.width, "{scene}: {pile:?}");
            }
            piled += 1;
        }
        // An unclipped arrow must accurately show how long its message took.
        let whole = picture.arrows.iter().filter(|arrow| arrow.kind == ArrowKind::Arrived && arrow.has_tip);
        for arrow in
            whole.filter(|arrow| picture.frame.left < arrow.from.x && arrow.from.x < picture.frame.right)
        {
            if let (Some(sent), Some(received)) = (arrow.sent, arrow.received) {
                let wrong = (arrow.from.x - place(sent)).abs().max((arrow.to.x - place(received)).abs());
                assert!(wrong <= MARK, "{scene}: {arrow:?}");
            }
        }
    });
    assert!(alone > 10_000 && piled > 100, "{alone} marks of one event and {piled} of several");
}

#[test]
#[ignore = "slow"]
fn event_dots_of_the_same_node_do_not_overlap() {
    each(|scene, trace, _, picture| {
        let mut dots: Vec<_> = picture.dots.iter().map(|dot| (trace.node(dot.event), dot)).collect();
        dots.sort_by(|(a, one), (b, other)| a.cmp(b).then(one.at.x.total_cmp(&other.at.x)));
        let min = MARK * picture.frame.mark_scale() * 0.99;
        for (index, (node, dot)) in dots.iter().enumerate() {
            let near = dots[index + 1..]
                .iter()
                .take_while(|(other, next)| other == node && next.at.x - dot.at.x < min);
            for (_, next) in near {
                // Events of the same turn share one mark, so they may coincide.
                let distance = dot.at.distance(next.at);
                assert!(distance < 1.0 || distance >= min, "{scene}: {dot:?} and {next:?}");
            }
        }
    });
}

#[test]
#[ignore = "slow"]
fn zooming_in_separates_merged_events_with_different_times() {
    let mut parted = 0;
    each(|scene, trace, index, picture| {
        let piles = picture.blocks.iter().filter(|block| block.form == BlockForm::Pile);
        for pile in first_unless_extended(if parted > 20 { 1 } else { usize::MAX }, piles) {
            let (from, to) = (index.place(trace, pile.first), index.place(trace, pile.last));
            if to <= from || index.lane(trace, pile.node).len() > 1_000 {
                continue;
            }
            let room = (to - from) / 4.0;
            let mut view = View::new(1_000.0, 400.0);
            (view.axis, view.lanes) = (picture.frame.axis, vec![pile.node]);
            view.window = Some(Window::new(from - room, to + room));
            let causality = Causality::of(trace);
            let closer = space_time(&Source::new(trace, index, &causality), &view);
            let share = |event: EventId| {
                let is_in = |block: &&lightcone_diagram::Block| block.first <= event && event <= block.last;
                closer.blocks.iter().position(|block| is_in(&block))
            };
            let is_apart = share(pile.first) != share(pile.last) || share(pile.first).is_none();
            assert!(is_apart, "{scene}: {pile:?}");
            parted += 1;
        }
    });
    assert!(parted > 20, "{parted} piles were taken apart");
}

#[test]
fn timestamp_label_is_nearest_to_its_own_event() {
    // Alice receives Bob's letter and replies at the same instant, so the two marks touch.
    let scene = scenes::find("crossed-letters").expect("a scene");
    let mut engine = RunSpec::of(scene).start();
    while engine.step().is_ok() {}
    let causality = Causality::of(engine.trace());
    let mut view = View::new(292.0, 330.0);
    view.look.is_vertical = true;
    view.overlays.push("stamps");
    view.stamps_first = true;
    let picture = super::picture(&engine, &view);
    let stamps = picture.labels.iter().filter(|label| label.font == Font::Cells);
    let mut seen = 0;
    for label in stamps.filter(|label| label.text.parse::<u64>().is_ok()) {
        let (at, width) = (picture.frame.turned(label.at), label.font.width(&label.text));
        let middle = (label.anchor.start(at.x, width) + width / 2.0, at.y - 4.0);
        let far = |dot: &&lightcone_diagram::Dot| {
            let dot = picture.frame.turned(dot.at);
            let (x, y) = (dot.x - middle.0, dot.y - middle.1);
            x * x + y * y
        };
        let nearest = picture.dots.iter().min_by(|a, b| far(a).total_cmp(&far(b))).expect("a mark");
        assert_eq!(label.text, causality.lamport(nearest.event).to_string());
        seen += 1;
    }
    assert!(seen >= 6, "{seen} stamps");
}

#[test]
#[ignore = "slow"]
fn state_label_is_drawn_nearest_to_the_node_that_it_describes() {
    let mut seen = 0;
    for scene in scenes::ALL {
        let mut engine = RunSpec::of(scene).start();
        while engine.turns() < 1_500 && engine.step().is_ok() {}
        let lane = |name: &&str| engine.trace().names().iter().position(|other| other == name);
        let mut view = View::new(320.0, 420.0);
        view.look.is_vertical = true;
        view.lanes = scene.lanes.iter().filter_map(lane).map(|place| NodeId(place as u16)).collect();
        let picture = super::picture(&engine, &view);
        let states = || picture.bands.iter().filter(|band| band.kind == BandKind::State);
        for band in states() {
            let says = |band: &Band| band.name.split_once(": ").map(|(_, says)| says.to_owned());
            let Some(own) = says(band) else { continue };
            // Skip states with identical text, since their labels cannot be told apart.
            let mut labels = picture.labels.iter().filter(|label| label.text == own);
            let (Some(label), None) = (labels.next(), labels.next()) else { continue };
            if states().filter(|other| says(other).as_ref() == Some(&own)).count() > 1 {
                continue;
            }
            let left = label.anchor.start(picture.frame.turned(label.at).x, label.font.width(&label.text));
            let right = left + label.font.width(&label.text);
            let far = |x: f64| (x - x.clamp(left, right)).abs();
            let middle = band.at.y + band.height / 2.0;
            let nearest = picture.lanes.iter().min_by(|a, b| far(a.y).total_cmp(&far(b.y))).expect("a lane");
            assert!(far(middle) <= far(nearest.y), "{}: {} stands at {}", scene.id, band.name, nearest.text);
            seen += 1;
        }
    }
    assert!(seen >= 8, "{seen} states have words");
}

#[test]
fn operations_are_numbered_in_an_order_that_satisfies_the_consistency_level() {
    let spec = RunSpec::of(scenes::find("two-questions").expect("a scene"));
    let spec = spec.with_dials(&[("two-questions.line", "holds")]).expect("a dial of the scene");
    let mut engine = spec.start();
    while engine.step().is_ok() {}
    let trace = engine.trace();
    let mut view = View::new(9_000.0, 560.0);
    let said = |picture: &Picture, what: &str| picture.labels.iter().any(|label| label.text.contains(what));
    assert!(!said(&super::picture(&engine, &view), "satisfies"), "as one record it is broken");
    view.level = Level::Sequential;
    let picture = super::picture(&engine, &view);
    assert!(said(&picture, "satisfies “Sequential”"), "{}", picture.description);
    let mut order: Vec<(u32, Note<'_>)> = Vec::new();
    for lane in &picture.lanes {
        let own = |at: f64| picture.lanes.iter().all(|other| (other.y - at).abs() >= (lane.y - at).abs());
        let labels = picture.labels.iter().filter(|label| own(label.at.y));
        let number = |text: &str| text.split_once(": ")?.0.parse().ok();
        let mut numbers: Vec<(f64, u32)> =
            labels.filter_map(|label| Some((label.at.x, number(&label.text)?))).collect();
        numbers.sort_by(|a, b| a.0.total_cmp(&b.0));
        assert!(numbers.is_sorted_by_key(|(_, number)| *number), "{}: {numbers:?}", lane.text);
        let notes = trace.notes().filter(|note| note.node == lane.node && note.kind.is_operation());
        order.extend(numbers.into_iter().map(|(_, number)| number).zip(notes));
    }
    order.sort_by_key(|(number, _)| *number);
    assert!(order.iter().map(|(number, _)| *number).eq(1..=12), "{order:?}");
    let mut record = 0;
    for (number, note) in order {
        match note.kind {
            NoteKind::Write => record = note.number.expect("it writes a number"),
            _ => assert_eq!(note.number, Some(record), "the operation at {number}"),
        }
    }
    view.level = Level::Causal;
    assert!(said(&super::picture(&engine, &view), " · Bob 2: write"), "each client has an order of its own");
}

#[test]
fn ongoing_outage_extends_to_the_displayed_time() {
    let mut engine = RunSpec::of(scenes::OPENING).start();
    engine.act(&Act::Crash(NodeId(0))).expect("the node is up");
    let mut view = View::new(900.0, 500.0);
    view.now = Some(engine.now() + Duration::millis(250));
    let picture = super::picture(&engine, &view);
    let outage = picture.bands.iter().find(|band| band.kind == BandKind::Outage).expect("an outage");
    assert_eq!(outage.name, "down 250 ms so far");
}
