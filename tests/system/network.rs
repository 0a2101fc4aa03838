//! Tests the network picture of running scenes: queues, node ownership, handovers and the legibility of
//! names.
//!
//! The picture's content is compared with the engine and the trace.

use std::collections::BTreeMap;

use lightcone_analysis::plots::Quantity;
use lightcone_app::screen;
use lightcone_app::{Model, Msg, Selection, Sight, ViewAs};
use lightcone_course::scenes;
use lightcone_diagram::Hit;
use lightcone_diagram::PlacedCard;
use lightcone_diagram::network::{self, Agency, LinkState, NetworkPicture, NetworkState, NetworkView};
use lightcone_diagram::shape::{Anchor, Point};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, FateUnit};

use crate::seeds::first_unless_extended;

const NARROW: (f64, f64) = (344.0, 300.0);
const WIDE: (f64, f64) = (780.0, 240.0);

fn model(scene: &str) -> Model {
    Model::new(scenes::find(scene).expect("a scene"))
}

fn steps(model: &mut Model, n: usize) {
    (0..n).for_each(|_| model.dispatch(Msg::Step));
}

fn picture(model: &Model, (width, height): (f64, f64), view_as: ViewAs) -> NetworkPicture {
    let mut state = NetworkState::of(model.engine());
    let agency = |row: screen::AgencyRow| Agency {
        name: row.name.to_owned(),
        nodes: row.nodes,
        is_yours: row.is_yours,
    };
    state.agencies = screen::agencies(model).into_iter().map(agency).collect();
    let view = NetworkView { view_as, ..NetworkView::new(width, height) };
    network::picture(&state.source(model.engine()), &view, &lightcone_diagram::Staging::default())
}

/// Returns whether any link passes through the text of `label`, by sampling points along each link.
fn is_struck(picture: &NetworkPicture, label: &lightcone_diagram::Label) -> bool {
    let (width, size) = (label.font.width(&label.text), label.font.size());
    let left = match label.anchor {
        Anchor::Start => label.at.x,
        Anchor::Middle => label.at.x - width / 2.0,
        Anchor::End => label.at.x - width,
    };
    let is_in = |p: Point| {
        (left..=left + width).contains(&p.x) && (label.at.y - 0.7 * size..=label.at.y).contains(&p.y)
    };
    let pieces = picture.links.iter().flat_map(|link| &link.pieces);
    pieces.into_iter().any(|(a, b)| (0..=2_000).any(|n| is_in(a.toward(*b, f64::from(n) / 2_000.0))))
}

#[test]
#[ignore = "slow"]
fn links_do_not_cross_labels_in_scenes_with_fixed_node_positions() {
    let mut read = 0;
    for scene in scenes::ALL {
        let mut model = crate::lab::with_tools(scene);
        if model.engine().topology().constellation.is_some() {
            continue;
        }
        for turns in [0, 6, 20] {
            steps(&mut model, turns);
            for size in [NARROW, WIDE] {
                let picture = picture(&model, size, ViewAs::Outside);
                // A full mesh may leave no free space for a label, which then relies on its halo to stay
                // legible.
                if picture.links.len() > 15 {
                    continue;
                }
                read += picture.labels.len();
                for label in &picture.labels {
                    assert!(
                        !is_struck(&picture, label),
                        "{}, {size:?}: a link through {:?}",
                        scene.id,
                        label.text
                    );
                }
            }
        }
    }
    assert!(read > 200, "{read}");
}

#[test]
#[ignore = "slow"]
fn network_diagram_shows_the_size_of_every_queue() {
    let mut model = model("clock-sync");
    model.dispatch(Msg::Assume("bandwidth".to_owned(), false));
    model.dispatch(Msg::Dial("bandwidth.capacity".to_owned(), 400));
    model.dispatch(Msg::Dial("bandwidth.queue".to_owned(), 100_000));
    let mut seen = 0;
    for _ in 0..400 {
        model.dispatch(Msg::Step);
        // Sum the bytes queued on each link, according to the engine's gauges.
        let mut waits: BTreeMap<String, u64> = BTreeMap::new();
        for (_, gauge) in model.engine().gauges() {
            let link = model.engine().topology().links[gauge.link.expect("a line").index()];
            assert_eq!(gauge.unit, FateUnit::Bytes);
            *waits
                .entry(format!(
                    "{} for the link to {}",
                    model.shown_name(link.from),
                    model.shown_name(link.to)
                ))
                .or_default() += gauge.size;
        }
        let shown = picture(&model, NARROW, ViewAs::Outside);
        assert_eq!(shown.gauges.len(), waits.len());
        for (place, size) in waits {
            let amount = Quantity::Bytes.show(size);
            let says = format!("{amount} queued at {place}");
            assert!(shown.gauges.iter().any(|gauge| gauge.name == says), "{says}: {:?}", shown.gauges);
            assert!(shown.links.iter().any(|link| link.name.contains(&says)), "the link says so too: {says}");
            seen += 1;
        }
        let inside = picture(&model, NARROW, ViewAs::Node(NodeId(0), Sight::Saw));
        assert!(inside.gauges.is_empty());
    }
    assert!(seen > 10, "{seen}");
}

#[test]
fn organisations_have_outlines_labels_and_accessible_names() {
    let mut model = model("last-write-wins");
    assert!(picture(&model, WIDE, ViewAs::Outside).agencies.is_empty());
    model.dispatch(Msg::Assume("administrator".to_owned(), false));
    let shown = picture(&model, WIDE, ViewAs::Outside);
    let rows = screen::agencies(&model);
    assert_eq!(shown.agencies.len(), rows.len());
    for (mark, row) in shown.agencies.iter().zip(&rows) {
        assert!(
            mark.name.starts_with(row.name) && mark.name.contains("run by you") == row.is_yours,
            "{}",
            mark.name
        );
        assert!(!mark.outline.is_empty());
        assert!(shown.labels.iter().any(|label| label.text.starts_with(row.name)), "{}", row.name);
        for node in &row.nodes {
            assert!(shown.nodes[node.index()].name.contains(row.name), "{}", shown.nodes[node.index()].name);
        }
    }
    let mut model = self::model("telemetry");
    model.dispatch(Msg::Assume("administrator".to_owned(), false));
    let shown = picture(&model, WIDE, ViewAs::Outside);
    assert!(shown.nodes.iter().all(|mark| mark.agency.is_some()), "on a map every node has its ring");
}

#[test]
#[ignore = "slow"]
fn satellite_handover_is_shown_only_while_in_progress() {
    let mut model = model("telemetry");
    model.dispatch(Msg::Assume("topology".to_owned(), false));
    model.dispatch(Msg::Dial("topology.handover".to_owned(), 20_000_000_000));
    model.dispatch(Msg::Dial("topology.antennas".to_owned(), 1));
    steps(&mut model, 3);
    // Adding antennas to a station causes handovers, because each new antenna has to acquire a satellite.
    let (fault, dial) = ("topology".to_owned(), "antennas".to_owned());
    model.dispatch(Msg::Act(Act::Turn { fault, dial, value: 3 }));
    let mut handovers = 0;
    for _ in 0..400 {
        model.dispatch(Msg::Step);
        let gauges = model.engine().gauges();
        let coming = gauges.iter().filter(|(_, gauge)| gauge.effect == "handover").count();
        let shown = picture(&model, WIDE, ViewAs::Outside);
        let drawn = shown.links.iter().filter(|link| link.state == LinkState::Coming).count();
        let said = shown.nodes.iter().filter(|mark| mark.name.contains("handover in")).count();
        assert_eq!(drawn + said, coming);
        handovers += coming;
    }
    assert!(handovers > 0, "some station hands over within the run");
}

#[test]
#[ignore = "slow"]
fn network_is_drawn_without_panicking_at_tiny_sizes() {
    let mut waits = 0;
    for scene in scenes::ALL {
        let mut model = crate::lab::with_tools(scene);
        for fault in lightcone_faults::ALL {
            model.dispatch(Msg::Assume(fault.id.to_owned(), false));
        }
        model.dispatch(Msg::Dial("bandwidth.capacity".to_owned(), 2_000));
        for _ in first_unless_extended(if waits > 100 { 3 } else { 12 }, 0..12) {
            steps(&mut model, 25);
            for room in [(0.0, 0.0), (1.0, 1.0), (9.0, 300.0), (300.0, 9.0)] {
                waits += picture(&model, room, ViewAs::Outside).gauges.len();
            }
        }
    }
    assert!(waits > 100, "{waits} gauges were drawn");
}

/// Width and height of the picture area in pixels, on a laptop and on a phone.
const STAGES: [(f64, f64); 2] = [(1030.0, 640.0), (374.0, 420.0)];

fn world(model: &Model, size: (f64, f64)) -> NetworkPicture {
    model.world(&model.world_view(size))
}

#[test]
fn node_state_panels_fit_in_the_diagram_without_covering_a_node() {
    for (scene, size) in scenes::ALL.iter().flat_map(|scene| STAGES.map(|size| (scene, size))) {
        let mut model = crate::lab::with_tools(scene);
        steps(&mut model, 12);
        model.dispatch(Msg::Select(Selection::Node(NodeId(1))));
        let (world, nodes) = (world(&model, size), model.trace().nodes());
        assert_eq!(world.nodes.len(), nodes, "{}: all are drawn", scene.id);
        assert_eq!(world.cards.len(), if nodes > 7 { 1 } else { nodes }, "{}", scene.id);
        for card in &world.cards {
            let (width, height) = card.extent();
            let is_inside = card.at.x >= 0.0
                && card.at.y >= 0.0
                && card.at.x + width <= size.0
                && card.at.y + height <= size.1;
            assert!(is_inside, "{}, {size:?}: {} leaves the picture", scene.id, card.view.name);
            let own = world.nodes[card.view.node.index()].at;
            for other in world.nodes.iter().filter(|mark| mark.node != card.view.node) {
                let extent = world
                    .cards
                    .iter()
                    .find(|it| it.view.node == other.node)
                    .map_or((16.0, 16.0), PlacedCard::extent);
                let is_apart = 2.0 * (own.x - other.at.x).abs() >= width + extent.0
                    || 2.0 * (own.y - other.at.y).abs() >= height + extent.1;
                assert!(is_apart, "{}, {size:?}: {} covers {}", scene.id, card.view.name, other.name);
            }
        }
    }
}

#[test]
fn partition_line_separates_the_two_node_groups() {
    let mut model = model("clock-sync");
    let group = vec![NodeId(0), NodeId(1)];
    model.dispatch(Msg::Act(Act::Partition { group: group.clone(), one_way: false }));
    let picture = world(&model, STAGES[0]);
    let wall = &picture.regions[0].outline;
    let (a, b) = (wall[0], wall[wall.len() - 1]);
    let is_left = |at: Point| (b.x - a.x) * (at.y - a.y) > (b.y - a.y) * (at.x - a.x);
    for mark in &picture.nodes {
        assert_eq!(
            is_left(mark.at) == is_left(picture.nodes[0].at),
            group.contains(&mark.node),
            "{}",
            mark.name
        );
    }
    assert!(picture.labels.iter().any(|label| label.text == "partition"));
}

#[test]
fn dropped_message_is_marked_in_the_global_view_but_not_in_a_node_view() {
    let mut model = model("crossed-letters");
    steps(&mut model, 1);
    let (shown, flight) = (world(&model, STAGES[0]), model.engine().in_flight()[0]);
    let hit = Hit::Message(flight.message, 0);
    assert_eq!(shown.hit(shown.packets[0].at), Some(hit));
    model.dispatch(Msg::Act(Act::Drop(flight.name)));
    steps(&mut model, 1);
    assert_eq!(world(&model, STAGES[0]).losses().map(|loss| loss.0).collect::<Vec<_>>(), [hit]);
    model.dispatch(Msg::ViewAs(ViewAs::Node(NodeId(0), Sight::Saw)));
    let inside = world(&model, STAGES[0]);
    assert!(inside.packets.is_empty() && inside.losses().next().is_none());
    assert!(inside.cards[1].view.says().contains('?') && !inside.cards[0].view.says().contains('?'));
}
