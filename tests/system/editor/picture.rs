//! Tests the layout of diagrams with named events, as drawn by the figure editor.

use lightcone_app::editor::{Editor, Stamps};
use lightcone_diagram::event_diagram::{Dot, EventDiagram, Target, Viewport};
use lightcone_diagram::instruments::Rect;
use lightcone_diagram::shape::{Drawing, Figure, Point, Shape};

use super::Dice;
use crate::players::flaws::{Rules, Survey, extent};

#[test]
#[ignore = "slow"]
fn timestamp_labels_never_overlap_in_random_diagrams() {
    let mut survey = Survey::new("#draw stamps", 9);
    for seed in 0..120 {
        let mut dice = Dice::new(seed);
        let lanes = 2 + dice.below(5);
        let line = |_| format!("n{} -> n{} +{}\n", dice.below(lanes), dice.below(lanes), 1 + dice.below(3));
        let source: String = (0..12).map(line).collect();
        let diagram = Editor::new(&source, Stamps::ALL[1 + dice.below(2)]).diagram();
        for (width, height) in [(1_400.0, 700.0), (700.0, 300.0), (376.0, 600.0), (300.0, 400.0)] {
            let layout = EventDiagram { has_grid: seed % 2 == 0, ..diagram.clone() }
                .lay_out(&Viewport::new(width, height));
            assert_eq!(layout.boxes().count(), 24);
            for event in 0..24 {
                assert_eq!(layout.place(layout.dot(event)).target, Some(Target::Event(event)));
            }
            let (group, case) = (format!("{width} px"), format!("seed {seed}"));
            survey.look(&group, &case, &layout.draw(), Rules::lettered(layout.radius));
        }
    }
    survey.finish();
}

#[test]
fn exported_textbook_exercise_has_timestamps_of_one_size() {
    let source = include_str!("../../../src/app/logic/screens/editor/examples/textbook.txt");
    let drawing = Editor::new(source, Stamps::Vector).drawing();
    let heights = Vec::from_iter(of_class(&drawing, &["stamp"]).map(|it| bounds(it).height));
    assert!(heights.len() > 10 && heights.iter().all(|it| (it - heights[0]).abs() < 0.5), "{heights:?}");
}

#[test]
fn outage_without_a_restart_is_drawn_to_the_end_of_the_timeline() {
    for (source, lasts) in [("P -> Q\nQ crashes", true), ("P -> Q\nQ crashes\nQ restarts", false)] {
        let editor = Editor::new(source, Stamps::None);
        let on_screen = |width| editor.diagram().lay_out(&Viewport::new(width, 600.0)).draw();
        for drawing in [on_screen(1_400.0), on_screen(376.0), editor.drawing()] {
            let end = |class: &str| {
                let figure = drawing.layers.iter().flatten().rfind(|figure| figure.class == class);
                let Some((Shape::Line(_, end), _)) = figure.and_then(|it| it.shapes.first()) else {
                    panic!("no {class}")
                };
                *end
            };
            assert_eq!(end("span") == end("lane"), lasts, "{source}");
        }
    }
}

#[test]
fn arrow_to_a_crashed_node_ends_at_the_dotted_part_of_its_timeline() {
    let source = "lanes P, Q\nP -x Q\nwait 3\nQ crashes\nwait 3\nP -x Q\nwait 5\nQ restarts";
    let layout = Editor::new(source, Stamps::None).diagram().lay_out(&Viewport::new(1_400.0, 400.0));
    let [crash, restart] = [1, 3].map(|event| layout.dot(event));
    let short = |arrow: usize| crash.y - layout.course(&layout.figure.arrows[arrow])[2].y;
    assert!(short(0) > 60.0 && (0.0..25.0).contains(&short(1)), "{}, {}", short(0), short(1));
    let drawing = layout.draw();
    let lane = drawing.layers.iter().flatten().rfind(|figure| figure.class == "lane").expect("a lane");
    let is_solid_at = |x: f64| {
        lane.shapes.iter().any(|(shape, style)| {
            style.dash.is_empty() && matches!(shape, Shape::Line(from, to) if (from.x..to.x).contains(&x))
        })
    };
    let places = [crash.x - 1.0, crash.x + 1.0, restart.x - 1.0, restart.x + 1.0];
    assert_eq!(places.map(is_solid_at), [true, false, false, true]);
}

#[test]
fn adding_a_crash_does_not_shift_events_on_a_phone() {
    let last = |source: &str| {
        Editor::new(source, Stamps::Vector).diagram().lay_out(&Viewport::new(376.0, 600.0)).dot(2)
    };
    assert_eq!(last("P -> Q\nQ crashes"), last("P -> Q\nQ [c]"));
}

#[test]
fn message_arrow_bends_around_an_event_that_lies_in_its_path() {
    for (lanes, waits) in
        [("P, Q, R", [0, 0]), ("P, Q, R", [3, 3]), ("P, Q, S, R", [0, 1]), ("R, S, Q, P", [1, 3])]
    {
        let [before, after] = waits.map(|wait| "wait\n".repeat(wait));
        let source =
            format!("lanes {lanes}\npinned\nP [a] -> R: ask\n{before}Q [c]\n{after}R [b] receives a");
        for room in [(1_400.0, 640.0), (376.0, 600.0)] {
            let layout =
                Editor::new(&source, Stamps::Vector).diagram().lay_out(&Viewport::new(room.0, room.1));
            let ([tail, bend, head], passed) = (layout.course(&layout.figure.arrows[0]), layout.dot(1));
            let gap = |legs: &[[Point; 2]]| {
                let points = (0..=400).flat_map(|step| {
                    legs.iter().map(move |[from, to]| from.toward(*to, f64::from(step) / 400.0))
                });
                points.map(|point| point.distance(passed)).fold(f64::MAX, f64::min) - layout.radius
            };
            assert!(
                gap(&[[tail, head]]) < 0.0 && gap(&[[tail, bend], [bend, head]]) > 3.0,
                "{room:?} {source}"
            );
            assert!([tail, bend, head].is_sorted_by_key(|at| if layout.is_vertical { at.y } else { at.x }));
        }
    }
}

#[test]
fn exam_mode_hides_causal_hints_for_the_selected_event() {
    let source = "P [a] -> Q [b]\nQ [c]";
    for (mut editor, has_aids) in
        [(Editor::new(source, Stamps::None), true), (Editor::unaided(source), false)]
    {
        editor.select(Some(Target::Event(0)));
        let diagram = editor.diagram();
        let toned = diagram.events.iter().filter(|dot| dot.tone.is_some()).count();
        let shown = (diagram.cones.is_some(), editor.caption().0.contains("After a: b, c"), toned);
        assert_eq!(shown, (has_aids, has_aids, if has_aids { 3 } else { 1 }));
    }
}

/// Generates a dense random figure with labels, long names, lost and external messages, a crash and cuts.
fn crowded(dice: &mut Dice, stamps: Stamps) -> Editor {
    let lanes = 2 + dice.below(4);
    let mut source = format!("lanes {}\n", ["P", "Q", "R", "S", "T"][..lanes].join(", "));
    for nth in 0..4 + dice.below(9) {
        let from = dice.below(lanes);
        let [from, to] = [from, (from + 1 + dice.below(lanes - 1)) % lanes].map(|lane| &"PQRST"[lane..=lane]);
        let label = ["", "", ": ok", ": retry", ": the second request"][dice.below(5)];
        source += &match dice.below(10) {
            0 => format!("{from} [event{nth}]{label}\n"),
            1 => format!("{from} [e{nth}] -x {to}{label}\n"),
            2 => format!("{from} ->{label} & -> {to}\n"),
            3 => format!("{from} -> {to} & {to} -> {from}{label}\n"),
            _ => format!("{from} [s{nth}] -> {to} [r{nth}] +{}{label}\n", 1 + dice.below(4)),
        };
    }
    let mut editor = Editor::new(&(source + "wait 4\nP crashes"), stamps);
    assert!(editor.mistakes().is_empty(), "{:?}", editor.mistakes());
    for _ in 0..dice.below(3) {
        editor.select(Some(Target::Event(dice.below(editor.diagram().events.len()))));
        editor.add_cut();
    }
    let arrows = editor.diagram().arrows.len();
    editor.select((arrows > 0).then_some(Target::Arrow(dice.below(arrows.max(1)))));
    editor
}

fn of_class<'a>(drawing: &'a Drawing, classes: &'a [&str]) -> impl Iterator<Item = &'a Figure> {
    drawing.layers.iter().flatten().filter(|figure| classes.contains(&figure.class))
}

fn bounds(figure: &Figure) -> Rect {
    extent(figure).expect("it has an area")
}

const WORDS: [&str; 5] = ["stamp", "label", "chip", "callout", "lane-name"];

#[test]
#[ignore = "slow"]
fn dense_diagrams_have_no_overlapping_labels() {
    let (mut survey, mut distances) = (Survey::new("#draw", 5), Vec::new());
    for (seed, stamps) in (0..60).flat_map(|seed| [(seed, Stamps::Lamport), (seed, Stamps::Vector)]) {
        let editor = crowded(&mut Dice::new(seed), stamps);
        for room in [(1_400.0, 640.0), (376.0, 600.0)] {
            let layout =
                editor.diagram().lay_out(&Viewport { scroll: Some(0.0), ..Viewport::new(room.0, room.1) });
            let whole = editor.diagram().lay_out(&Viewport::new(room.0, room.1));
            let (screen, file) = (whole.draw(), editor.drawing());
            let boxes =
                |drawing: &Drawing, classes: &[&str]| Vec::from_iter(of_class(drawing, classes).map(bounds));
            let context = format!("in {room:?} with {stamps:?}:\n{}", editor.source());
            let (words, heads) = (boxes(&screen, &WORDS), boxes(&screen, &["head", "loss"]));
            assert!(words.len() > whole.figure.events.len() && heads.len() == whole.figure.arrows.len());
            survey.look(&format!("{} px", room.0), &context, &screen, Rules::lettered(whole.radius));
            // A file has larger dots, so fewer names need a label of their own.
            let kept = ["stamp", "chip", "callout", "lane-name", "head", "loss"];
            assert_eq!(boxes(&file, &kept).len(), boxes(&screen, &kept).len(), "{context}");
            assert!(boxes(&file, &["handle"]).is_empty());
            survey.forbid(&context, Rules::lettered(whole.radius).flaws(&file));
            // Culling off-screen elements must not change the layout of visible ones.
            let in_sight = |rect: &Rect| rect.x < room.0 && rect.y < room.1;
            assert!(layout.boxes().filter(in_sight).eq(whole.boxes().filter(in_sight)), "{context}");
            for (event, stamp) in whole.stamps.iter().flatten().enumerate() {
                let at = whole.dot(event);
                distances.push(
                    (stamp.x - at.x).max(at.x - stamp.right()).max(stamp.y - at.y).max(at.y - stamp.bottom()),
                );
            }
        }
    }
    distances.sort_by(f64::total_cmp);
    let [max, all] = [distances.len() * 95 / 100, distances.len() - 1].map(|nth| distances[nth]);
    assert!(max < 30.0 && all < 80.0, "stamps stay near their events: {max} and {all} px");
    survey.finish();
}

/// Returns whether a point lies inside a polygon, by ray casting.
fn is_inside(at: Point, corners: &[Point]) -> bool {
    let edges = corners.iter().zip(corners.iter().cycle().skip(1));
    let level = edges.filter(|(from, to)| (from.y > at.y) != (to.y > at.y));
    level.filter(|(from, to)| from.toward(**to, (at.y - from.y) / (to.y - from.y)).x > at.x).count() % 2 == 1
}

fn screen_and_file(editor: &Editor, room: (f64, f64)) -> [Drawing; 2] {
    [editor.diagram().lay_out(&Viewport::new(room.0, room.1)).draw(), editor.drawing()]
}

#[test]
#[ignore = "slow"]
fn concurrent_events_are_drawn_outside_the_shaded_causal_past_and_future() {
    let mut concurrent = 0;
    for seed in 0..150 {
        let mut dice = Dice::new(seed);
        let mut editor = crowded(&mut dice, Stamps::Vector);
        let vector = |dot: &Dot| Vec::from_iter(dot.stamp.iter().map(|it| it.text.parse::<u32>().unwrap()));
        let vectors = Vec::from_iter(editor.diagram().events.iter().map(vector));
        let exceeds = |one: usize, other: usize| vectors[one].iter().zip(&vectors[other]).any(|(a, b)| a > b);
        let apex = dice.below(vectors.len());
        editor.select(Some(Target::Event(apex)));
        for drawing in
            [(1_400.0, 640.0), (376.0, 600.0)].into_iter().flat_map(|room| screen_and_file(&editor, room))
        {
            let is_coloured = |at: Point| {
                of_class(&drawing, &["cone"]).any(
                    |cone| matches!(&cone.shapes[0].0, Shape::Glow { points, .. } if is_inside(at, points)),
                )
            };
            for (event, figure) in of_class(&drawing, &["event"]).enumerate() {
                let (at, is_concurrent) =
                    (bounds(figure).middle(), exceeds(event, apex) && exceeds(apex, event));
                let mut around = [-24.0, 0.0, 24.0]
                    .into_iter()
                    .flat_map(|x| [-24.0, 0.0, 24.0].map(|y| Point::new(at.x + x, at.y + y)));
                assert_eq!(around.any(is_coloured), !is_concurrent, "seed {seed}, event {event}");
                assert_eq!(figure.shapes[0].1.dash.is_empty(), !is_concurrent, "seed {seed}, event {event}");
                concurrent += usize::from(is_concurrent);
            }
        }
    }
    assert!(concurrent > 1_000, "{concurrent}");
}

#[test]
#[ignore = "slow"]
fn timestamps_never_hide_arrows_at_phone_size() {
    let (mut faint, mut all) = (0, 0);
    for (seed, stamps) in (0..100).flat_map(|seed| [(seed, Stamps::Lamport), (seed, Stamps::Vector)]) {
        let editor = crowded(&mut Dice::new(seed), stamps);
        for drawing in screen_and_file(&editor, (376.0, 600.0)) {
            assert_eq!(
                Rules::NONE.with_stamps_off_arrows().flaws(&drawing),
                [],
                "seed {seed} with {stamps:?}"
            );
            for stamp in of_class(&drawing, &["stamp"]) {
                (faint, all) = (faint + usize::from(stamp.shapes[0].1.opacity < 0.6), all + 1);
            }
        }
    }
    assert!(1_000 * faint < all, "{faint} of {all} stamps found no room and are translucent");
}
