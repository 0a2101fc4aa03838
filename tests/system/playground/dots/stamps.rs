//! Checks that each timestamp in the Lab's diagram stands at its own dot, and that those which should fit do.

use lightcone_app::editor::EXAMPLES;
use lightcone_app::lab::{dots, fit, protocol, scenario};
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, ViewMsg, screen};
use lightcone_course::{protocols, scenes};
use lightcone_diagram::shape::{Font, Point, Rect};
use lightcone_diagram::{Hit, Picture, Theme, Window, svg};
use lightcone_engine::base::Duration;
use lightcone_engine::clocks;

use crate::players::flips::switches;
use crate::playground::drawings;
use crate::seeds::one_in;

/// The size of the Lab's picture in a window of 1366 by 657 pixels.
const LAPTOP: (f64, f64) = (1094.0, 411.0);
/// The size of the Lab's picture in a window of 390 by 664 pixels.
const PHONE: (f64, f64) = (374.0, 378.0);

fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn play(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::millis(500), turns_most: 10_000 });
    }
}

fn show(model: &mut Model, clock: &str) {
    model.dispatch(Msg::Clock(clock.to_owned()));
    model.dispatch(Msg::Look(ViewMsg::Overlay("stamps", true)));
}

fn picture(model: &Model, cache: &mut PictureCache, size: (f64, f64), name: &str) -> Picture {
    let size = cache.scrolled_size(model, size.0).unwrap_or(size);
    let stage = cache.stage(model, &model.lab_view(size), 0.0);
    if let Some(folder) = std::env::var_os("LIGHTCONE_PICTURES") {
        let file = std::path::Path::new(&folder).join(format!("{}.svg", name.replace([' ', '/', ','], "-")));
        std::fs::write(file, svg::write(&stage.draw(), Theme::Light)).expect("the folder is writable");
    }
    stage.picture
}

/// Returns the timestamps that are misplaced: those whose centre or edge is nearer to another dot than to their
/// own, and those that overlap another.
fn misplaced(picture: &Picture) -> Vec<String> {
    let (mut found, mut areas) = (Vec::new(), Vec::<Rect>::new());
    for label in picture.labels.iter().filter(|it| it.font == Font::Cells) {
        let own = picture.dots.iter().find(|dot| label.hit == Some(Hit::Event(dot.event))).expect("a dot");
        let baseline = picture.frame.turned(label.at);
        let middle = Point::new(baseline.x, baseline.y - 0.35 * label.font.size());
        let area = Rect::around(middle, label.font.extent(&label.text));
        let distances = |at: Point| {
            let at = picture.frame.turned(at);
            let edge = Point::new(at.x.clamp(area.x, area.right()), at.y.clamp(area.y, area.bottom()));
            (middle.distance(at), edge.distance(at))
        };
        let (to_middle, to_edge) = distances(own.at);
        let mut others = picture.dots.iter().filter(|dot| dot.at != own.at).map(|dot| distances(dot.at));
        if to_edge > 20.0 || others.any(|other| other.0 <= to_middle || other.1 < to_edge - 0.01) {
            found.push(format!("{} is not at its own dot", label.text));
        }
        if areas.iter().any(|other| other.overlaps(area)) {
            found.push(format!("{} overlaps another timestamp", label.text));
        }
        areas.push(area);
    }
    found
}

/// Returns how many dots have no printed timestamp.
fn unstamped(picture: &Picture) -> usize {
    let is_stamped = |at: Point| {
        let hits = picture.dots.iter().filter(|dot| dot.at == at).map(|dot| Some(Hit::Event(dot.event)));
        let hits = Vec::from_iter(hits);
        picture.labels.iter().any(|label| label.font == Font::Cells && hits.contains(&label.hit))
    };
    picture.dots.iter().filter(|dot| !is_stamped(dot.at)).count()
}

/// Checks the picture on screen with each of `clocks` in both windows, and adds its faults to `found`. With
/// `needs_all`, a laptop must show every Lamport time.
fn check(model: &mut Model, clocks: &[&str], needs_all: bool, run: &str, found: &mut Vec<String>) {
    let mut cache = PictureCache::default();
    for clock in clocks {
        show(model, clock);
        for size in [LAPTOP, PHONE] {
            let name = format!("{run}, {clock}, {}", size.0);
            let picture = picture(model, &mut cache, size, &name);
            found.extend(misplaced(&picture).into_iter().map(|fault| format!("{name}: {fault}")));
            if !picture.labels.iter().any(|it| it.font == Font::Cells) {
                found.push(format!("{name}: no timestamp is printed"));
            }
            let omitted = unstamped(&picture);
            if needs_all && (*clock, size) == ("lamport", LAPTOP) && omitted + picture.counts.unstamped > 0 {
                found.push(format!("{name}: {omitted} of {} events lack a timestamp", picture.dots.len()));
            }
            let caption = screen::caption(model).text;
            let key = scenario::key_events(model).into_iter().find(|key| *key.caption == caption);
            if key.is_some_and(|key| picture.dots.iter().all(|dot| dot.event != key.event)) {
                found.push(format!("{name}: the key event is out of view"));
            }
            if picture.labels.iter().any(|it| it.font == Font::Badge && it.text.contains("00000")) {
                found.push(format!("{name}: the current time has needless digits"));
            }
        }
    }
}

/// Checks each scenario of a protocol at every key event and at its end. The small size uses one of `clocks`
/// for each picture, in rotation.
fn check_scenarios(id: &str, clocks: &[&str], found: &mut Vec<String>) {
    let mut pictures = 0;
    let mut next_clocks = || {
        pictures += 1;
        Vec::from_iter(one_in(clocks.len(), pictures, clocks.iter().copied()))
    };
    for offered in protocols::load(id).expect("a protocol").scenarios() {
        let mut model = opened(id);
        scenario::open(&mut model, &offered.id).expect("a scenario");
        play(&mut model);
        for nth in 1..=scenario::key_events(&model).len() {
            check(&mut model, &next_clocks(), true, &format!("{id}/{}, key {nth}", offered.id), found);
            model.dispatch(Msg::Step);
        }
        check(&mut model, &next_clocks(), true, &format!("{id}/{}, verdict", offered.id), found);
        if !protocol::is_at_end(&model) {
            model.dispatch(Msg::ToEnd);
            check(&mut model, &next_clocks(), true, &format!("{id}/{}, end", offered.id), found);
        }
    }
}

fn all_clocks() -> Vec<&'static str> {
    clocks::ALL.iter().map(|clock| clock.id).collect()
}

#[test]
fn lamport_times_of_paxos_stand_at_their_own_dots() {
    let mut found = Vec::new();
    check(&mut opened("paxos"), &["lamport"], true, "paxos", &mut found);
    assert_eq!(found.join("\n"), "");
}

#[test]
#[ignore = "slow"]
fn every_timestamp_of_every_scenario_stands_at_its_own_dot_at_every_key_event() {
    let mut found = Vec::new();
    for heading in protocols::headings() {
        check_scenarios(heading.id, &all_clocks(), &mut found);
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
#[ignore = "slow"]
fn every_timestamp_stands_at_its_own_dot_under_every_switch() {
    let mut found = Vec::new();
    for (place, id) in protocols::headings().iter().map(|heading| heading.id).enumerate() {
        check(&mut opened(id), &all_clocks(), true, id, &mut found);
        for switch in one_in(4, place, switches()) {
            let mut model = opened(id);
            let is_held = model.settings().assume[switch];
            fit::flip(&mut model, switch, !is_held);
            check(&mut model, &["lamport", "vector"], false, &format!("{id}, {switch}"), &mut found);
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
#[ignore = "slow"]
fn every_timestamp_of_a_drawing_stands_at_its_own_dot_in_both_directions() {
    let mut found = Vec::new();
    for (nth, source) in drawings::ALL.into_iter().chain(EXAMPLES).enumerate() {
        for is_vertical in [false, true] {
            let mut model = drawings::opened(source);
            model.dispatch(Msg::Look(ViewMsg::Vertical(is_vertical)));
            let run = format!("drawing {nth} {}", if is_vertical { "downwards" } else { "rightwards" });
            check(&mut model, &all_clocks(), true, &run, &mut found);
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn dots_that_do_not_fit_scroll_out_of_view_unless_the_user_has_chosen_the_range() {
    let (mut model, mut cache) = (opened("paxos"), PictureCache::default());
    let plain = cache.stage(&model, &model.lab_view(PHONE), 0.0).picture.frame.window;
    show(&mut model, "vector");
    let scrolled = cache.stage(&model, &model.lab_view(PHONE), 0.0).picture;
    assert!(scrolled.frame.window.from > plain.from && scrolled.frame.window.to == plain.to);

    let mut view = model.lab_view(PHONE);
    for window in [scrolled.frame.moved(-100.0), Window::new(0.0, 1.1 * plain.to)] {
        view.window = Some(window);
        let chosen = cache.stage(&model, &view, 0.0).picture;
        assert_eq!(chosen.frame.window, window);
        assert_eq!(misplaced(&chosen), [""; 0]);
    }
}

#[test]
fn selecting_a_dot_moves_no_dot_and_keeps_every_timestamp_at_its_own() {
    let (mut model, mut cache) = (opened("two-phase-commit"), PictureCache::default());
    show(&mut model, "lamport");
    let before = cache.stage(&model, &model.lab_view(LAPTOP), 0.0).picture;
    for dot in before.dots.iter().step_by(5) {
        dots::tap(&mut model, dot.event);
        let after = cache.stage(&model, &model.lab_view(LAPTOP), 0.0).picture;
        assert!(after.dots.iter().map(|it| it.at).eq(before.dots.iter().map(|it| it.at)));
        assert_eq!((misplaced(&after), unstamped(&after)), (Vec::new(), 0));
    }
}

#[test]
fn the_time_axis_follows_the_dots_that_make_space_for_vectors() {
    let mut model = opened("two-phase-commit");
    show(&mut model, "vector");
    let picture = picture(&model, &mut PictureCache::default(), LAPTOP, "axis");
    let time = |event| model.trace().at(event);
    // The last instant extends to the end of the axis.
    for dot in picture.dots.iter().filter(|dot| time(dot.event) < model.shown_now()) {
        let earlier = picture.dots.iter().filter(|it| time(it.event) < time(dot.event));
        let tick = picture.frame.x(time(dot.event).0 as f64);
        assert!(earlier.map(|it| it.at.x).all(|x| x <= tick + 0.01) && tick <= dot.at.x + 0.01, "{dot:?}");
    }
    assert_eq!(unstamped(&picture), 0);
}
