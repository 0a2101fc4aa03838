//! Applies the textbook rules to the dots and arrows of the Lab's pictures, and compares the results with the
//! timestamps and cones that those pictures show.

mod stamps;

use lightcone_analysis::Causality;
use lightcone_app::editor::{EXAMPLES, Editor, Stamps};
use lightcone_app::lab::{actions, dots, fit, protocol};
use lightcone_app::picture::PictureCache;
use lightcone_app::screen::{self, Inspector};
use lightcone_app::{Model, Msg, PageMsg, Panel, Selection, ViewMsg, export};
use lightcone_course::protocols;
use lightcone_course::scenes;
use lightcone_diagram::shape::{Font, Point};
use lightcone_diagram::{Hit, Picture, Tone, View, Window};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind};

use super::drawings;
use crate::players::flips::switches;
use crate::seeds::one_in;

/// The size of the Lab's picture in a window of 1366 by 657 pixels.
const LAPTOP: (f64, f64) = (1096.0, 420.0);
/// A size at which the dots of a whole run have distinct positions.
const WIDE: (f64, f64) = (20_000.0, 700.0);

/// A dot as a reader sees it, with the timestamps that the reader computes.
struct Marker {
    at: Point,
    lane: usize,
    events: Vec<EventId>,
    /// The indices of the previous marker on the lane, and of those at which the incoming arrows start.
    causes: Vec<usize>,
    lamport: u32,
    vector: Vec<u32>,
}

pub(super) fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn show_stamps(model: &mut Model, clock: &str) {
    model.dispatch(Msg::Clock(clock.to_owned()));
    model.dispatch(Msg::Look(ViewMsg::Overlay("stamps", true)));
}

pub(super) fn on_laptop(model: &Model) -> Picture {
    PictureCache::default().stage(model, &model.lab_view(LAPTOP), 0.0).picture
}

pub(super) fn whole_run(model: &Model, cache: &mut PictureCache) -> Picture {
    let mut view = model.lab_view(WIDE);
    view.window = Some(Window::new(0.0, model.shown_now().0 as f64 * 1.1 + 1e6));
    view.speaks = true;
    cache.stage(model, &view, 0.0).picture
}

fn marker_of(markers: &[Marker], event: EventId) -> usize {
    markers.iter().position(|it| it.events.contains(&event)).expect("every arrow and label has a dot")
}

/// Reads the markers of a picture from left to right, and computes their timestamps.
fn read(picture: &Picture, nodes: usize) -> Vec<Marker> {
    let mut markers: Vec<Marker> = Vec::new();
    let mut dots = picture.dots.clone();
    dots.sort_by(|a, b| a.at.x.total_cmp(&b.at.x));
    for dot in dots {
        if let Some(marker) = markers.iter_mut().find(|it| it.at == dot.at) {
            marker.events.push(dot.event);
            continue;
        }
        let lane = picture.lanes.iter().find(|it| it.y == dot.at.y).expect("a dot is on a lane").node.index();
        let causes = Vec::from_iter(markers.iter().rposition(|it| it.lane == lane));
        let vector = vec![0; nodes];
        markers.push(Marker { at: dot.at, lane, events: vec![dot.event], causes, lamport: 0, vector });
    }
    for (sent, received) in picture.arrows.iter().filter_map(|it| it.sent.zip(it.received)) {
        let (from, to) = (marker_of(&markers, sent), marker_of(&markers, received));
        assert!(from < to, "an arrow points backwards");
        markers[to].causes.push(from);
    }
    for index in 0..markers.len() {
        let (earlier, rest) = markers.split_at_mut(index);
        let marker = &mut rest[0];
        for cause in marker.causes.iter().map(|cause| &earlier[*cause]) {
            marker.lamport = marker.lamport.max(cause.lamport);
            marker.vector = marker.vector.iter().zip(&cause.vector).map(|(a, b)| *a.max(b)).collect();
        }
        marker.lamport += 1;
        marker.vector[marker.lane] += 1;
    }
    markers
}

fn bracketed(vector: &[u32]) -> String {
    format!("[{}]", Vec::from_iter(vector.iter().map(u32::to_string)).join(" "))
}

/// Returns the colour that each marker should have while `selected` is, by following lanes and arrows.
fn cone_tones(markers: &[Marker], selected: usize) -> Vec<Tone> {
    let mut tones = vec![Tone::Concurrent; markers.len()];
    tones[selected] = Tone::Selected;
    for (index, marker) in markers.iter().enumerate().skip(selected + 1) {
        if marker.causes.iter().any(|cause| tones[*cause] != Tone::Concurrent) {
            tones[index] = Tone::Future;
        }
    }
    for index in (0..=selected).rev() {
        if tones[index] != Tone::Concurrent {
            markers[index].causes.iter().for_each(|cause| tones[*cause] = Tone::Past);
        }
    }
    tones
}

fn assert_stamps(picture: &Picture, markers: &[Marker], stamp: impl Fn(&Marker) -> String, run: &str) {
    for dot in &picture.dots {
        let expected = stamp(&markers[marker_of(markers, dot.event)]);
        assert!(dot.name.contains(&format!(" {expected};")), "{run}: {expected} for {}", dot.name);
    }
    let mut stamped = Vec::new();
    for label in picture.labels.iter().filter(|it| it.font == Font::Cells) {
        let Some(Hit::Event(event)) = label.hit else { continue };
        let index = marker_of(markers, event);
        assert_eq!(label.text, stamp(&markers[index]), "{run}");
        assert!(!stamped.contains(&index), "{run}: a dot has two timestamps");
        stamped.push(index);
    }
    assert!(!stamped.is_empty(), "{run}");
}

/// Checks the Lamport times, the vectors and the cones of one dot, at `share` of the way through the run.
pub(super) fn assert_matches_picture(model: &mut Model, share: f64, run: &str) {
    let mut cache = PictureCache::default();
    show_stamps(model, "lamport");
    let picture = whole_run(model, &mut cache);
    let markers = read(&picture, model.trace().nodes());
    assert_stamps(&picture, &markers, |it| it.lamport.to_string(), run);
    assert_no_hidden_arrival_has_a_visible_effect(model, &markers, run);

    let selected = (share * markers.len() as f64) as usize;
    show_stamps(model, "vector");
    dots::tap(model, *markers[selected].events.last().expect("an event"));
    let picture = whole_run(model, &mut cache);
    let mut order = Vec::from_iter(picture.lanes.iter().map(|lane| lane.node.index()));
    order.extend(order.len()..model.trace().nodes());
    let vector = |it: &Marker| bracketed(&Vec::from_iter(order.iter().map(|node| it.vector[*node])));
    assert_stamps(&picture, &markers, vector, run);
    let tones = cone_tones(&markers, selected);
    for dot in &picture.dots {
        // A concurrent crash keeps its own colour.
        let tone = if dot.tone == Tone::Lost { Tone::Concurrent } else { dot.tone };
        assert_eq!(tone, tones[marker_of(&markers, dot.event)], "{run}: {}", dot.name);
    }
    let count = |tone| tones.iter().filter(|it| **it == tone).count();
    let sizes = (count(Tone::Past), count(Tone::Future), count(Tone::Concurrent));
    assert_eq!((picture.counts.past, picture.counts.future, picture.counts.concurrent), sizes, "{run}");
    let Inspector::Event(inspected) = screen::inspector(model) else { panic!("{run}: no event") };
    assert_eq!(inspected.cones, sizes, "{run}");
    for stamp in [markers[selected].lamport.to_string(), vector(&markers[selected])] {
        assert!(inspected.stamps.iter().any(|row| row.stamp == stamp), "{run}: {stamp}");
    }
}

fn assert_no_hidden_arrival_has_a_visible_effect(model: &Model, markers: &[Marker], run: &str) {
    let trace = model.trace();
    for first in markers.iter().map(|it| it.events[0]).filter(|it| trace.kind(*it).is_noticed()) {
        let trigger = trace.turn_first(trace.turn_of(first));
        let is_arrival =
            trace.kind(trigger) == EventKind::Receive && trace.node(trigger) == trace.node(first);
        assert!(!is_arrival || trigger == first, "{run}: {}", screen::event_sentence(model, trigger));
    }
}

#[test]
fn timestamps_and_cones_of_every_healthy_protocol_follow_from_its_picture() {
    for heading in protocols::headings() {
        assert_matches_picture(&mut opened(heading.id), 0.5, heading.id);
    }
}

#[test]
#[ignore = "slow"]
fn timestamps_and_cones_follow_from_the_picture_under_every_switch() {
    for (place, heading) in protocols::headings().iter().enumerate() {
        for (nth, switch) in one_in(4, place, switches().enumerate()) {
            let mut model = opened(heading.id);
            let is_held = model.settings().assume[switch];
            fit::flip(&mut model, switch, !is_held);
            assert_matches_picture(&mut model, nth as f64 / 8.0, &format!("{}, {switch}", heading.id));
        }
    }
}

#[test]
fn simultaneous_dots_stand_apart_even_at_the_end_of_the_axis() {
    let picture = on_laptop(&opened("paxos"));
    let markers = read(&picture, 5);
    assert_eq!(markers.len(), read(&whole_run(&opened("paxos"), &mut PictureCache::default()), 5).len());
    for marker in &markers {
        assert!(marker.at.x <= picture.frame.right);
        let mut before =
            marker.causes.iter().map(|cause| &markers[*cause]).filter(|it| it.lane == marker.lane);
        assert!(before.all(|it| marker.at.x - it.at.x > 13.0));
    }
}

#[test]
fn routine_events_and_a_crash_count_once_they_are_shown() {
    let mut model = opened("causal-broadcast");
    let hidden = read(&on_laptop(&model), 3).len();
    model.dispatch(Msg::Page(PageMsg::Toggle(Panel::Heartbeats)));
    assert!(read(&on_laptop(&model), 3).len() > hidden);
    assert_matches_picture(&mut model, 0.5, "with routine events");

    let mut model = opened("two-phase-commit");
    model.dispatch(Msg::Seek(0));
    (0..3).for_each(|_| model.dispatch(Msg::Step));
    actions::apply(&mut model, &[Act::Crash(NodeId(2)), Act::Restart(NodeId(2))]);
    model.dispatch(Msg::ToEnd);
    assert_matches_picture(&mut model, 0.3, "with a crash");
}

#[test]
fn broadcasts_get_the_programs_own_vectors_and_exports_still_count_every_event() {
    let mut model = opened("causal-broadcast");
    let exported = (export::json(&model), export::shiviz(&model));
    assert!(on_laptop(&model).labels.iter().any(|it| it.text.ends_with(" [1 1 0]")));
    show_stamps(&mut model, "vector");
    let picture = on_laptop(&model);
    let markers = read(&picture, 3);
    let sends = picture.arrows.iter().filter_map(|it| it.sent);
    let mut sent = Vec::from_iter(sends.map(|event| bracketed(&markers[marker_of(&markers, event)].vector)));
    sent.dedup();
    assert_eq!(sent, ["[1 0 0]", "[1 1 0]"]);
    assert!(picture.labels.iter().all(|it| it.font == Font::Cells || !it.text.contains('[')));
    assert!(picture.labels.iter().any(|it| it.text == "One dot can receive and then send."));
    assert_eq!((export::json(&model), export::shiviz(&model)), exported);
    let stamps = |text: &str| markers.iter().filter(|it| text.contains(&bracketed(&it.vector))).count();
    let svg = lightcone_diagram::svg::write(&export::picture(&model, None), lightcone_diagram::Theme::Light);
    assert_eq!(stamps(&svg), markers.len());
}

#[test]
fn a_drawing_keeps_the_timestamps_of_draw_and_its_arrows_avoid_other_dots() {
    let mut bends = 0;
    // The arrow `m` passes `x`. The slow reply compresses the time axis, which brings the two together.
    let crossing = "lanes P,Q,R\nP -> R +2: m\nQ: x\nR -> P +14: reply";
    for source in drawings::ALL.into_iter().chain(EXAMPLES).chain([crossing]) {
        let editor = Editor::with_diagrams(source, Stamps::None);
        let drawn = &editor.figure().expect("a figure").trace;
        let expected = Causality::of(drawn);
        let mut model = drawings::opened(source);
        let picture = on_laptop(&model);
        let markers = read(&picture, drawn.nodes());
        assert_eq!(markers.len(), drawn.len(), "{source}");
        for marker in &markers {
            let event =
                expected.event_at(NodeId(marker.lane as u16), marker.vector[marker.lane]).expect(source);
            assert_eq!(marker.vector, expected.vector(event), "{source}");
            assert_eq!(u64::from(marker.lamport), expected.lamport(event), "{source}");
        }
        for arrow in picture.arrows.iter().filter(|it| it.received.is_some()) {
            bends += usize::from(arrow.via.is_some() && arrow.from.y != arrow.to.y);
            let bend = arrow.via.unwrap_or(arrow.from);
            let legs = |nth: i32| [arrow.from, arrow.to].map(|end| end.toward(bend, f64::from(nth) / 100.0));
            let (top, bottom) = (arrow.from.y.min(arrow.to.y) + 10.0, arrow.from.y.max(arrow.to.y) - 10.0);
            for marker in markers.iter().filter(|it| (top..bottom).contains(&it.at.y)) {
                assert!((0..=100).flat_map(legs).all(|at| at.distance(marker.at) > 8.0), "{source}");
            }
        }
        assert_matches_picture(&mut model, 0.5, source);
    }
    assert!(bends > 0);
}

#[test]
fn tapping_a_second_dot_says_how_the_two_are_related() {
    let mut model = opened("two-phase-commit");
    let markers = read(&on_laptop(&model), 4);
    let headline = screen::caption(&model);
    let tap = |model: &mut Model, lane, number| {
        let marker = markers.iter().find(|it| it.lane == lane && it.vector[lane] == number).expect("a dot");
        dots::tap(model, *marker.events.last().expect("an event"));
        assert_eq!(model.view.selection, Selection::Event(marker.events[0]));
        // A single dot's rule is the headline.
        assert_eq!(screen::caption(model) == headline, model.view.second.is_some());
        (screen::selected_dots(model).expect("a sentence"), on_laptop(model).chain.len())
    };
    assert!(tap(&mut model, 1, 1).0.ends_with("Tap another dot to compare."));
    let concurrent = "Vega's dot 1 and Lyra's dot 1 are concurrent: neither happened before the other.";
    assert_eq!(tap(&mut model, 2, 1), (concurrent.to_owned(), 0));
    assert_eq!(tap(&mut model, 0, 1), ("Coordinator's dot 1 happened before Lyra's dot 1.".to_owned(), 2));
    assert_eq!(tap(&mut model, 3, 1), ("Coordinator's dot 1 happened before Orion's dot 1.".to_owned(), 2));
    model.dispatch(Msg::Select(Selection::Nothing));
    assert_eq!(model.view.second, None);

    let mut model = drawings::opened(drawings::TEXTBOOK);
    let markers = read(&on_laptop(&model), 3);
    for marker in markers.iter().filter(|it| it.lane == 0).take(2) {
        dots::tap(&mut model, marker.events[0]);
    }
    assert_eq!(screen::selected_dots(&model).as_deref(), Some("“a” happened before “b”."));
}

#[test]
fn event_names_and_the_inspector_count_dots() {
    let mut model = opened("two-phase-commit");
    let all = read(&whole_run(&model, &mut PictureCache::default()), model.trace().nodes());
    for marker in &all {
        let event = marker.events[0];
        let name =
            format!("{} · {}", model.shown_name(model.trace().node(event)), marker.vector[marker.lane]);
        assert_eq!(screen::event_name(&model, event), name);
        dots::tap(&mut model, event);
        let Inspector::Event(view) = screen::inspector(&model) else { panic!("an event is selected") };
        let mut causes = Vec::from_iter(view.causes.iter().map(|cause| marker_of(&all, cause.event)));
        let mut expected = marker.causes.clone();
        causes.sort_unstable();
        expected.sort_unstable();
        assert_eq!(causes, expected, "{name}");
    }
}

#[test]
fn the_selected_dot_keeps_its_timestamp_in_a_crowded_picture() {
    let mut model = opened("paxos");
    show_stamps(&mut model, "vector");
    let mut cache = PictureCache::default();
    // A range that the user has chosen does not scroll to make space.
    let window = Some(Window::new(0.0, 1.1 * model.shown_now().0 as f64));
    let mut on_phone =
        |model: &Model| cache.stage(model, &View { window, ..model.lab_view((374.0, 290.0)) }, 0.0).picture;
    let picture = on_phone(&model);
    assert!(picture.counts.unstamped > 0);
    for dot in picture.dots.iter().step_by(3) {
        dots::tap(&mut model, dot.event);
        let Selection::Event(selected) = model.view.selection else { panic!("a dot is selected") };
        let labels = on_phone(&model).labels;
        assert!(labels.iter().any(|it| it.font == Font::Cells && it.hit == Some(Hit::Event(selected))));
    }
}

#[test]
fn wall_clock_timestamps_are_rounded_to_milliseconds() {
    let mut model = opened("lease");
    fit::flip(&mut model, "bandwidth", false);
    show_stamps(&mut model, "wall");
    let labels = on_laptop(&model).labels;
    let stamps = Vec::from_iter(labels.iter().filter(|it| it.font == Font::Cells).map(|it| &it.text));
    assert!(!stamps.is_empty());
    assert!(stamps.iter().all(|it| it.split_once('.').is_some_and(|it| it.1.len() == 3)), "{stamps:?}");
}
