//! Checks the large *World* view (the network diagram) against the engine and the trace, frame by frame for
//! the shop and at several points for every small scene.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_app::shop_world::{ShopWorld, shop_world};
use lightcone_app::{Model, Msg, Sight, ViewAs};
use lightcone_course::scenes;
use lightcone_course::scenes::shop::{self, Defence, Flip, Ledger, Switches};
use lightcone_diagram::shape::{Figure, Point, Shape};
use lightcone_diagram::{Drawing, Hit};
use lightcone_engine::base::{Duration, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, MessageState, SpanKind};

use crate::seeds::one_in;

const DEFAULT_SIZE: (f64, f64) = (880.0, 320.0);
const FRAME: Duration = Duration::millis(50);

fn switches(faults: &[&str], defences: &[Defence]) -> Switches {
    let broken = shop::FALLACIES.map(|fault| faults.contains(&fault));
    Switches {
        broken,
        defences: Defence::ALL.map(|defence| defences.contains(&defence)),
        ..Switches::default()
    }
}

/// Simulates the shop scene for `seconds` seconds and calls `look` with each rendered frame.
fn play(switches: Switches, size: (f64, f64), seconds: u64, mut look: impl FnMut(&Engine, &ShopWorld)) {
    let spec = shop::round(1, switches);
    let (mut engine, mut ahead, mut ledger) = (spec.start(), spec.start(), Ledger::new(switches));
    let mut now = TrueTime::ZERO;
    while now.0 < Duration::secs(seconds).0 {
        ahead.step().expect("a long run");
        while now < ahead.now() {
            look(&engine, &shop_world(&engine, &ledger, now, size, 0));
            now = TrueTime(now.0 + FRAME.0);
        }
        engine.step().expect("the same run");
        ledger.sync(&engine);
    }
}

fn figures<'a>(drawing: &'a Drawing, class: &'a str) -> impl Iterator<Item = &'a Figure> {
    drawing.layers.iter().flatten().filter(move |figure| figure.class == class)
}

/// Returns the centre and radius of the circle that represents a node.
fn disc(drawing: &Drawing, node: NodeId) -> (Point, f64) {
    let card = figures(drawing, "node-card").find(|figure| figure.hit == Some(Hit::Node(node)));
    match card.expect("a card").shapes[1].0 {
        Shape::Circle { at, radius } => (at, radius),
        _ => panic!("{node} is not round"),
    }
}

fn assert_within_frame(drawing: &Drawing, case: &str) {
    // An agency's outline is drawn with a margin around its nodes, so it may run along the edge of the frame.
    for figure in drawing.layers.iter().flatten().filter(|figure| figure.class != "agency") {
        let corners = |at: Point, x: f64, y: f64| vec![at, Point::new(at.x + x, at.y + y)];
        let points = figure.shapes.iter().flat_map(|(shape, _)| match shape {
            Shape::Line(from, to) => vec![*from, *to],
            Shape::Path { points, .. } | Shape::Glow { points, .. } => points.clone(),
            Shape::Circle { at, radius } => {
                corners(Point::new(at.x - radius, at.y - radius), 2.0 * radius, 2.0 * radius)
            }
            Shape::Rect { at, width, height, .. } => corners(*at, *width, *height),
            Shape::Text { at, text, anchor, font } => {
                let width = font.width(text);
                corners(Point::new(anchor.start(at.x, width), at.y), width, -0.7 * font.size())
            }
        });
        for at in points {
            let is_inside =
                (-0.5..=drawing.width + 0.5).contains(&at.x) && (-0.5..=drawing.height + 0.5).contains(&at.y);
            assert!(is_inside, "{case}, {} px: {} {} at {at:?}", drawing.width, figure.class, figure.name);
        }
    }
}

#[test]
#[ignore = "slow"]
fn shop_scene_is_drawn_within_the_frame_at_every_size() {
    let sizes = [(374.0, 150.0), (374.0, 250.0), DEFAULT_SIZE, (1300.0, 460.0), (374.0, 420.0)];
    for size in one_in(3, 0, sizes) {
        play(switches(&shop::FALLACIES, &Defence::ALL), size, 25, |_, world| {
            assert_within_frame(&world.drawing, "shop");
        });
    }
}

#[test]
#[ignore = "slow"]
fn messages_of_concurrent_purchases_rarely_overlap() {
    for size in [DEFAULT_SIZE, (374.0, 250.0)] {
        let (mut drawn, mut covered) = (0, 0);
        play(switches(&["reliable", "latency"], &[Defence::Retry, Defence::Key]), size, 30, |_, world| {
            for (index, (_, at)) in world.messages.iter().enumerate() {
                let covers = |other: &Point| (other.x - at.x).abs() < 35.0 && (other.y - at.y).abs() < 16.0;
                drawn += 1;
                covered += usize::from(world.messages[..index].iter().any(|(_, other)| covers(other)));
            }
        });
        assert!(drawn > 100 && 100 * covered < drawn, "{size:?}: {covered} of {drawn}");
    }
}

#[test]
#[ignore = "slow"]
fn only_delivered_messages_are_drawn_reaching_the_receiver() {
    for fault in ["reliable", "bandwidth", "topology", "administrator"] {
        let (mut arrived, mut fallen, mut states) = (BTreeSet::new(), BTreeSet::new(), BTreeMap::new());
        play(switches(&[fault], &[Defence::Retry, Defence::Key]), DEFAULT_SIZE, 30, |engine, world| {
            let trace = engine.trace();
            for &(message, at) in &world.messages {
                let (hub, radius) = disc(&world.drawing, trace.receiver(message));
                let is_queued = engine
                    .in_flight()
                    .iter()
                    .any(|packet| packet.message == message && packet.held_by.is_some());
                let is_stopped = is_queued || trace.state(message) == MessageState::Lost;
                assert!(!is_stopped || at.distance(hub) > 1.7 * radius, "{fault}: {message:?} at {at:?}");
                arrived.extend((at.distance(hub) < 2.6 * radius).then_some(message));
            }
            let drawn = figures(&world.drawing, "chip").chain(figures(&world.drawing, "dot"));
            for figure in drawn.filter(|figure| figure.kind == "lost") {
                let Some(Hit::Message(message, _)) = figure.hit else {
                    panic!("a lost chip names its message")
                };
                assert_eq!(trace.state(message), MessageState::Lost, "{fault}");
                fallen.insert(message);
            }
            if engine.now().0 < Duration::secs(27).0 {
                states = trace.message_ids().map(|message| (message, trace.state(message))).collect();
            }
        });
        let those = |wanted| -> BTreeSet<MessageId> {
            states.iter().filter(|(_, state)| **state == wanted).map(|(message, _)| *message).collect()
        };
        assert!(!fallen.is_empty() && fallen.is_superset(&those(MessageState::Lost)), "{fault}");
        assert!(!arrived.is_empty() && arrived.is_superset(&those(MessageState::Arrived)), "{fault}");
    }
}

#[test]
fn each_fault_or_defence_makes_a_distinct_and_reversible_change_to_the_drawing() {
    let flips = (0..8).flat_map(|nth| {
        [
            [true, false].map(|on| Flip::Fault(nth, on)),
            [true, false].map(|on| Flip::Defence(Defence::ALL[nth], on)),
        ]
    });
    let shapes = |engine: &Engine| -> Vec<_> {
        shop_world(engine, &Ledger::of(engine), engine.now(), DEFAULT_SIZE, 1)
            .drawing
            .shapes()
            .cloned()
            .collect()
    };
    let spec = shop::round(1, Switches::default());
    let mut seen = vec![shapes(&spec.start())];
    for pair in flips {
        let mut engine = spec.start();
        let [on, off] = pair.map(|flip| {
            flip.acts().iter().for_each(|act| engine.act(act).expect("a flip"));
            shapes(&engine)
        });
        assert!(!seen.contains(&on) && off == seen[0], "{pair:?}");
        seen.push(on);
    }
}

#[test]
fn the_firewall_is_closed_while_the_bank_is_cut_off() {
    let mut seen = BTreeSet::new();
    play(switches(&["administrator"], &[]), DEFAULT_SIZE, 15, |engine, world| {
        let is_cut = engine.trace().spans().any(|span| span.kind == SpanKind::Partition && span.to.is_none());
        let kinds: Vec<_> = figures(&world.drawing, "firewall").map(|figure| figure.kind).collect();
        assert_eq!(kinds, [if is_cut { "closed" } else { "open" }]);
        seen.insert(is_cut);
    });
    assert_eq!(seen.len(), 2);
}

#[test]
#[ignore = "slow"]
fn small_scenes_fit_the_frame_without_overlapping_nodes() {
    for scene in scenes::ALL {
        let mut model = crate::lab::with_tools(scene);
        if model.engine().topology().places.len() > 7 {
            continue;
        }
        for round in 0..4 {
            for fault in shop::FALLACIES.into_iter().filter(|_| round == 1) {
                model.dispatch(Msg::Assume(fault.to_owned(), false));
            }
            (0..9).for_each(|_| model.dispatch(Msg::Step));
            for size in [(1030.0, 640.0), (374.0, 420.0), (344.0, 300.0)] {
                let world = model.world(&model.world_view(size));
                let drawing = world.draw();
                assert_within_frame(&drawing, scene.id);
                assert_eq!(figures(&drawing, "pipe").count(), world.contacts, "{}", scene.id);
                let discs: Vec<_> = world.nodes.iter().map(|mark| disc(&drawing, mark.node)).collect();
                for (index, (at, radius)) in discs.iter().enumerate() {
                    let is_apart = discs[..index].iter().all(|other| at.distance(other.0) > radius + other.1);
                    assert!(is_apart, "{}, {size:?}: {discs:?}", scene.id);
                }
                if scene.id != shop::SCENE.id {
                    let flying: Vec<Hit> = model
                        .engine()
                        .in_flight()
                        .iter()
                        .map(|packet| Hit::Message(packet.message, packet.name.copy))
                        .collect();
                    assert!(world.packets.iter().all(|mark| flying.contains(&mark.hit)), "{}", scene.id);
                }
            }
            assert_eq!(model.world(&model.world_view((0.0, 0.0))).draw().width, 1.0, "no room is no error");
        }
    }
}

#[test]
fn node_viewpoint_hides_faults_and_messages_in_flight() {
    let mut model = Model::new(&shop::SCENE);
    for fault in shop::FALLACIES {
        model.dispatch(Msg::Assume(fault.to_owned(), false));
    }
    (0..2).for_each(|_| model.dispatch(Msg::Step));
    let shown = |model: &Model| {
        let drawing = model.world(&model.world_view(DEFAULT_SIZE)).draw();
        ["snail", "wiretap", "firewall", "vacancy", "coins", "foreigner", "chip"]
            .map(|class| figures(&drawing, class).count() > 0)
    };
    assert_eq!(shown(&model), [true; 7]);
    model.dispatch(Msg::ViewAs(ViewAs::Node(shop::ANN, Sight::Saw)));
    assert_eq!(shown(&model), [false; 7]);
}
