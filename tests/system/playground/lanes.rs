//! Tests what the protocols' lanes show besides events: roles, bands of key state, a snapshot's cut and clock
//! readings.

use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::lab::{address, protocol, scenario};
use lightcone_app::picture::PictureCache;
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg, screen};
use lightcone_course::protocols;
use lightcone_diagram::shape::{Font, Rect, Shape};
use lightcone_diagram::{Band, BandKind, Picture, Sight, Stage, Theme, Tone, View, ViewAs, svg};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::Widget;

/// The size of the Lab's picture in a window of 1366 by 657 pixels.
const LAPTOP: (f64, f64) = (1096.0, 420.0);

fn play(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::millis(500), turns_most: 10_000 });
    }
}

fn open(text: &str) -> Model {
    let mut model = Model::new(lightcone_course::scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(text).expect("an address")).expect("a protocol");
    play(&mut model);
    model
}

/// Opens a scenario's diagram at its first key event.
fn opened(id: &str, scenario: &str) -> Model {
    open(&format!("#home/{id}/scenario={scenario}/view=diagram"))
}

fn finished(id: &str, scenario: &str) -> Model {
    let mut model = opened(id, scenario);
    model.dispatch(Msg::ToEnd);
    play(&mut model);
    model
}

fn stage(model: &Model) -> Stage {
    PictureCache::default().stage(model, &model.lab_view(LAPTOP), 0.0)
}

/// Returns the strips on the lane of the node called `name`, each with its state.
fn strips<'p>(picture: &'p Picture, name: &str) -> Vec<(&'p str, &'p Band)> {
    let all = picture.bands.iter().filter(|band| band.kind == BandKind::KeyState);
    all.filter_map(|band| Some((band.name.strip_prefix(name)?.strip_prefix(": ")?, band))).collect()
}

/// Calls `check` at each stop of *Step* through each scenario.
fn at_every_stop(mut check: impl FnMut(&Model, &str)) {
    for heading in protocols::headings() {
        for offered in protocols::load(heading.id).unwrap().scenarios() {
            let mut model = opened(heading.id, &offered.id);
            for stop in 0..=scenario::key_events(&model).len() {
                check(&model, &format!("{}/{}, stop {stop}", heading.id, offered.id));
                model.dispatch(Msg::Step);
                play(&mut model);
            }
        }
    }
}

/// Returns the view of the run up to the displayed time, without paging.
fn up_to_now(model: &Model) -> View {
    let window = lightcone_diagram::Window::new(0.0, model.shown_now().0 as f64 * 1.5);
    View { window: Some(window), ..model.lab_view((4_000.0, 600.0)) }
}

#[test]
#[ignore = "slow"]
fn every_band_ends_at_the_displayed_time_with_the_value_on_the_nodes_card() {
    let mut with_bands = std::collections::BTreeSet::new();
    at_every_stop(|model, place| {
        let open = protocol::current(model).unwrap();
        let picture = PictureCache::default().stage(model, &up_to_now(model), 0.0).picture;
        let now = picture.now.first().map_or(picture.frame.x(model.shown_now().0 as f64), |it| it.x);
        let last_dot = picture.dots.iter().map(|dot| dot.at.x).fold(now, f64::max);
        for card in model.engine().cards(model.shown_now()) {
            let parts = open.lanes.band(model.trace().name(card.node), &card).parts;
            let expected = Vec::from_iter(parts.into_iter().map(|(text, _)| text)).join(", ");
            let own = strips(&picture, &card.name);
            assert!(own.iter().all(|(_, it)| it.at.x + it.width <= last_dot + 2.5), "{place}: {own:?}");
            if !expected.is_empty() {
                assert_eq!(own.last().map(|it| it.0), Some(expected.as_str()), "{place}");
                assert!(picture.description.contains(&format!("{expected}.")), "{place}");
                with_bands.insert(open.heading.id);
            }
        }
    });
    assert_eq!(with_bands.len(), protocols::headings().len());
}

#[test]
fn a_rewound_run_shows_no_later_state() {
    let (mut model, mut cache) = (finished("two-phase-commit", "abort-alone"), PictureCache::default());
    let mut states = |model: &Model| {
        let picture = cache.stage(model, &model.lab_view(LAPTOP), 0.0).picture;
        Vec::from_iter(strips(&picture, "Vega").into_iter().map(|it| it.0.to_owned()))
    };
    assert_eq!(states(&model), ["voted yes", "voted yes, abort"]);
    while scenario::key_events(&model)[2].event.index() < model.trace().len() {
        model.dispatch(Msg::StepBack);
        play(&mut model);
    }
    assert_eq!(states(&model), ["voted yes"]);
}

#[test]
fn the_storages_band_shows_the_lost_update_in_the_exported_picture() {
    let stage = stage(&finished("lease", "paused-holder"));
    let values = Vec::from_iter(strips(&stage.picture, "Storage").into_iter().map(|it| it.0)).join("; ");
    assert!(values.contains("value 4; value 3"), "{values}");
    assert!(svg::write(&stage.draw(), Theme::Light).contains(">value 3</text>"));
    assert!(stage.picture.dots.iter().any(|dot| dot.name.ends_with("; then value 3")));
}

#[test]
fn an_epoch_has_one_colour_on_bands_cards_and_arrows() {
    let model = finished("failover", "split-brain");
    let (stage, trace) = (stage(&model), model.trace());
    for (name, epoch) in [("Server A", 1), ("Server B", 2)] {
        let tone = Tone::conversation(epoch);
        let own = strips(&stage.picture, name);
        let as_primary = own.iter().find(|it| it.0 == format!("primary, epoch {epoch}")).expect(name);
        assert_eq!(as_primary.1.tone, tone, "{name}");
        let mut sent =
            stage.picture.arrows.iter().filter(|it| trace.shown_name(trace.sender(it.message)) == name);
        assert!(sent.clone().count() > 0 && sent.all(|arrow| arrow.tone == tone), "{name}");
    }
    // The cards show the violation, and with it the epoch of the new primary's writes.
    let file = stage.cards.iter().find(|card| card.view.name == "File").unwrap();
    assert!(
        file.view.rows.iter().any(|row| matches!(&row.widget, Widget::Value(it) if it.colour == Some(2)))
    );
}

#[test]
fn a_node_sees_only_its_own_band_and_no_cut() {
    let model = finished("snapshot", "fixed-time");
    let view = View { view_as: ViewAs::Node(NodeId(1), Sight::Saw), window: None, ..model.lab_view(LAPTOP) };
    let picture = PictureCache::default().stage(&model, &view, 0.0).picture;
    let counts = ["Kourou", "Svalbard", "Perth"].map(|name| strips(&picture, name).len().min(1));
    assert_eq!((counts, picture.snapshot_cut), ([0, 1, 0], None));
}

#[test]
#[ignore = "slow"]
fn band_labels_cover_no_timestamp_and_look_like_none() {
    let mut labels = 0;
    at_every_stop(|model, place| {
        let mut view = model.lab_view(LAPTOP);
        view.overlays.push("stamps");
        let picture = PictureCache::default().stage(model, &view, 0.0).picture;
        let with_font = |font| picture.labels.iter().filter(move |label| label.font == font);
        for label in with_font(Font::State) {
            assert!(label.text.contains(char::is_alphabetic), "{place}: {}", label.text);
            let area = picture.box_of(label);
            assert!(with_font(Font::Cells).all(|stamp| !picture.box_of(stamp).overlaps(area)), "{place}");
            labels += 1;
        }
    });
    assert!(labels > 200, "{labels}");
}

#[test]
fn the_snapshots_diagram_draws_its_cut_and_adds_up_the_records() {
    let sum = |model: &Model| {
        let picture = stage(model).picture;
        let sum = picture.labels.iter().find_map(|label| label.text.strip_prefix("Cut: ")).map(str::to_owned);
        assert_eq!(picture.snapshot_cut.is_some(), sum.is_some());
        assert!(sum.iter().all(|sum| picture.description.contains(sum)));
        sum
    };
    assert_eq!(sum(&opened("snapshot", "fixed-time")), None);
    assert_eq!(sum(&opened("snapshot", "marker-overtaken")).unwrap(), "100 + ? + ?");
    assert_eq!(sum(&finished("snapshot", "fixed-time")).unwrap(), "100 + 100 + 60 = 260 kg, not 300 kg");
    assert!(sum(&finished("snapshot", "marker-overtaken")).unwrap().ends_with("= 330 kg, not 300 kg"));
    assert!(sum(&open("#home/snapshot")).unwrap().ends_with("in transit = 300 kg"));
}

#[test]
fn every_node_has_its_role_in_the_protocol() {
    for heading in protocols::headings() {
        let model = open(&format!("#home/{}", heading.id));
        let (stage, open) = (stage(&model), protocol::current(&model).unwrap());
        for (lane, card) in stage.picture.lanes.iter().zip(&stage.cards) {
            let role = open.lanes.role(model.trace().name(lane.node)).expect(&lane.name);
            assert_eq!(card.view.job, role);
            assert!(lane.role == role || lane.text.to_lowercase().starts_with(role), "{}", lane.name);
        }
        let map = model.world(&model.world_view(LAPTOP)).draw();
        let shown =
            [stage.draw(), map].map(|it| svg::write(&it, Theme::Light)).concat() + &screen::cast(&model);
        assert!(!shown.contains("satellite"), "{}", heading.id);
    }
}

#[test]
fn ntps_scenarios_open_with_their_clocks_unless_the_address_names_the_diagram() {
    let fragment = |model: &Model| address::shortest(model).unwrap().to_fragment();
    let plain = "#home/ntp/scenario=slow-reply";
    assert!(open(&format!("{plain}/view=picture")).instrument().is_some());
    let mut model = open("#home/ntp");
    assert!(model.instrument().is_none());
    scenario::choose(&mut model, "slow-reply").unwrap();
    play(&mut model);
    assert!(model.instrument().is_some() && open(&fragment(&model)).instrument().is_some());
    assert!(open(plain).instrument().is_some());
    model.dispatch(Msg::Instrument(InstrumentMsg::Show(None)));
    assert_eq!(fragment(&model), format!("{plain}/view=diagram"));
    assert!(open(&fragment(&model)).instrument().is_none());
    assert_eq!(fragment(&opened("raft", "old-leader")), "#home/raft/scenario=old-leader");
}

#[test]
fn ntps_dots_carry_the_four_timestamps_of_the_captions() {
    let mut model = opened("ntp", "slow-reply");
    model.dispatch(Msg::Step);
    play(&mut model);
    let labels = stage(&model).picture.labels;
    for reading in ["t1 = 100", "t2 = 500", "t3 = 600", "t4 = 400"] {
        assert!(labels.iter().any(|label| label.text == reading), "{reading}");
    }
}

#[test]
fn a_wrong_line_is_refused_with_its_remedy() {
    let file = protocols::catalogue::ENTRIES;
    for (line, remedy) in [
        ("band: S9 = term {term}", "choose one of S1"),
        ("band: S1 = term", "must name one row"),
        ("band: S1 = {term} {x}", "must name one row"),
        ("role: S1", "write `role:"),
        ("reading: t1", "write `reading:"),
        ("snapshot: term | log", "four card rows"),
        ("scenarios open in: map", "scenarios open in: picture"),
    ] {
        let text = file.replace("[raft]\n", &format!("[raft]\n{line}\n"));
        let error = protocols::parse(text.leak(), "raft", None).unwrap_err();
        assert!(error.contains(remedy), "{line}: {error}");
    }
}

#[test]
fn a_buffered_message_continues_to_its_release_beyond_the_cut() {
    let labels = |picture: &Picture| picture.labels.iter().filter(|it| it.text == "buffered").count();
    assert_eq!(labels(&stage(&finished("snapshot", "marker-overtaken")).picture), 0);
    assert_eq!(labels(&stage(&opened("snapshot", "fifo-channels")).picture), 0);
    let model = finished("snapshot", "fifo-channels");
    let (picture, keys) = (stage(&model).picture, scenario::key_events(&model));
    assert_eq!(labels(&picture), 1);
    let x = |nth: usize| {
        let turn = model.trace().turn_of(keys[nth].event);
        picture.dots.iter().find(|dot| model.trace().turn_of(dot.event) == turn).unwrap().at.x
    };
    let spans_cut = |(shape, _): &(Shape, _)| {
        matches!(shape, Shape::Path { points, .. }
            if (points[0].x - x(1)).abs() < 1.0 && points[points.len() - 1].x > x(2) + 10.0)
    };
    let line = picture.snapshot_cut.as_ref().unwrap().shapes.iter().find(|it| spans_cut(it));
    let Some((Shape::Path { points, .. }, _)) = line else { panic!("no line crosses the cut") };
    let tip = points[points.len() - 1];
    let head = Rect::new(tip.x - 3.0, tip.y + 4.0, 6.0, 6.0);
    assert!(picture.labels.iter().all(|label| !picture.box_of(label).overlaps(head)));
}

#[test]
fn ntps_clocks_show_a_sample_that_the_client_does_not_use() {
    let mut model = open("#home/ntp/scenario=slow-reply");
    let mut shown = Vec::new();
    for _ in 0..scenario::key_events(&model).len() {
        let drawing = PictureCache::default().instrument(&model, LAPTOP).unwrap().unwrap().drawing;
        let picture = svg::write(&drawing, Theme::Light);
        shown.push((picture.contains("this sample"), picture.contains(">this sample: 200 ms<")));
        model.dispatch(Msg::Step);
        play(&mut model);
    }
    assert_eq!(shown, [(false, false), (false, false), (true, true), (false, false)]);
}
