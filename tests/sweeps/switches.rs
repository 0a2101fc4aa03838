//! Runs every scene with each fault and with all faults, and computes what the Lab shows of the run.
//!
//! Faults add nodes, such as the attacker, and damage payloads. Code that knows only a scene's own nodes and
//! messages must cope with both, so this test evaluates claims of every scope, whatever their verdicts.

use std::panic::catch_unwind;

use lightcone_analysis::Statistics;
use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, Selection, screen};
use lightcone_course::scenes::{self, Scene};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, Settings};
use lightcone_faults as faults;

use crate::seeds::{is_extended, one_in};

/// The size of the pictures, in pixels.
const SIZE: (f64, f64) = (1_036.0, 720.0);

#[test]
fn every_scene_can_be_shown_with_each_fault_and_with_all() {
    let all = Vec::from_iter(faults::ALL.iter().map(|fault| fault.id));
    let mut failed = Vec::new();
    for round in 0..if is_extended() { 8 } else { 1 } {
        for (place, scene) in scenes::ALL.iter().enumerate() {
            for broken in one_in(4, place, all.chunks(1)).chain([&all[..]]) {
                if catch_unwind(|| run_and_show(scene, broken, round)).is_err() {
                    failed.push(format!("{} with {broken:?} in round {round}", scene.id));
                }
            }
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

/// Round 0 uses the scene's defaults. Each further round takes the next seed and the next option of every
/// choice dial.
fn run_and_show(scene: &'static Scene, broken: &[&str], round: u8) {
    let mut settings = Settings::default();
    settings.assume.extend(broken.iter().map(|id| ((*id).to_owned(), false)));
    for dial in scene.dials.iter().filter(|dial| !dial.choices.is_empty()) {
        let value = (dial.default + i64::from(round)) % dial.choices.len() as i64;
        settings.dials.insert(format!("{}.{}", scene.id, dial.id), value);
    }
    let mut link = Model::new(scene).link_unhashed();
    link.spec.seed.0 += u64::from(round);
    link.spec.set(settings).expect("valid settings");
    link.spec.clamp_dials();
    let mut model = Model::new(scene);
    model.dispatch(Msg::Open(link.write()));
    assert!(broken.iter().all(|id| !model.spec().all_settings().assume[*id]), "the faults are enabled");

    let mut cache = PictureCache::default();
    model.dispatch(Msg::ToEnd);
    finish(&mut model);
    assert!(model.engine().turns() > 0, "the scene has run");
    show(&mut model, &mut cache);
    if round > 0 || broken == ["pauses"] {
        model.dispatch(Msg::Seek(model.engine().turns() / (u64::from(round) + 2)));
        finish(&mut model);
        show(&mut model, &mut cache);
        // Enable some of the other faults in mid-run, which outdates everything cached about later events.
        for fault in
            faults::ALL.iter().filter(|fault| !broken.contains(&fault.id)).step_by(usize::from(round).max(1))
        {
            model.dispatch(Msg::Act(Act::Assume { fault: fault.id.to_owned(), held: false }));
        }
        model.dispatch(Msg::ToEnd);
        finish(&mut model);
        show(&mut model, &mut cache);
    }
}

fn finish(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(20), turns_most: 100_000 });
    }
}

fn show(model: &mut Model, cache: &mut PictureCache) {
    assert_eq!(model.findings().len(), model.scene().claims.len());
    assert_eq!(Statistics::of(model.trace()).events(), model.trace().len() as u64);
    screen::claims(model);
    screen::measures(model);
    screen::caption(model);
    screen::agencies(model);
    screen::exceptions(model);
    screen::in_flight(model);
    screen::worlds(model);

    let diagram = cache.stage(model, &model.lab_view(SIZE), 0.0).draw();
    let map = model.world(&model.world_view(SIZE)).draw();
    for drawing in [diagram, map] {
        assert!(drawing.layers.iter().flatten().next().is_some(), "the picture is not empty");
    }
    for instrument in model.offered_instruments() {
        model.dispatch(Msg::Instrument(InstrumentMsg::Show(Some(instrument.kind))));
        assert!(cache.instrument(model, SIZE).is_some(), "{:?} is shown", instrument.kind);
    }
    model.dispatch(Msg::Instrument(InstrumentMsg::Show(None)));

    // The nodes that faults add come last.
    let node = NodeId(model.trace().nodes() as u16 - 1);
    let event = model.trace().last_of(node).map(Selection::Event);
    for selection in [Selection::Node(node)].into_iter().chain(event) {
        model.dispatch(Msg::Select(selection));
        screen::inspector(model);
        screen::caption(model);
    }
}
