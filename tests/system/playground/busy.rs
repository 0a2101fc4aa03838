//! Tests that a step or a pin takes few passes over a protocol's run, and that the caches stay up to date.

use lightcone_app::lab::{effect, fit, protocol};
use lightcone_app::picture::{PictureCache, StackedPictures};
use lightcone_app::{CompareTarget, Comparing, Model, Msg, restore, save, screen};
use lightcone_course::scenes;

const FAULTS: [&str; 4] = ["reliable", "bandwidth", "secure", "topology"];

fn with_faults(id: &str, faults: &[&str]) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    for fault in faults {
        fit::flip(&mut model, fault, false);
    }
    model
}

/// Reads what the page reads after a message, and returns the passes over the run so far.
fn show(model: &Model) -> usize {
    PictureCache::default().stage(model, &model.lab_view((1_000.0, 400.0)), 0.0);
    screen::events(model, 0, 100);
    screen::caption(model);
    effect::sentence(model);
    protocol::passes(model)
}

/// Pins the run, lays out both runs, and returns the passes over the pinned one.
fn pin(model: &mut Model) -> usize {
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Current)));
    let mut pictures = StackedPictures::default();
    pictures.stage(model, &mut PictureCache::default(), &model.lab_view((1_000.0, 220.0)), 220.0);
    let pinned = pictures.pinned(model).expect("a pinned run");
    pinned.summary(model);
    pinned.passes()
}

#[test]
fn a_step_checks_the_run_once_and_searches_it_once() {
    let mut model = with_faults("two-phase-commit", &FAULTS);
    let at_end = show(&model);
    assert_eq!(show(&model), at_end);
    model.dispatch(Msg::StepBack);
    assert_eq!(show(&model) - at_end, 2);
}

#[test]
fn pinning_simulates_no_variant_of_the_run_again() {
    for faults in [&FAULTS[..1], &FAULTS] {
        let mut model = with_faults("two-phase-commit", faults);
        show(&model);
        assert_eq!(pin(&mut model), 2, "{faults:?}");
    }
}

#[test]
fn the_search_for_a_cause_stops_at_the_first_fault_that_explains_every_failure() {
    let mut flipped = with_faults("two-phase-commit", &[]);
    // Unlike `flip`, this keeps the default dials, with which all properties hold.
    for fault in ["transport-cost", "homogeneous"] {
        flipped.dispatch(Msg::Assume(fault.to_owned(), false));
    }
    // A restored run has no last change, so every fault is a candidate.
    let model = restore(&save(&flipped)).expect("a session");
    let before = protocol::passes(&model);
    effect::named_message(&model);
    // The run itself, and the run without one fault.
    assert_eq!(protocol::passes(&model) - before, 2);
}

#[test]
fn cached_properties_and_named_messages_follow_flips_and_steps() {
    for id in ["two-phase-commit", "request-retry"] {
        let mut model = with_faults(id, &[]);
        for fault in FAULTS {
            fit::flip(&mut model, fault, false);
            for message in [Msg::Pause, Msg::StepBack, Msg::StepBack, Msg::Step, Msg::Step] {
                model.dispatch(message);
                let open = protocol::current(&model).expect("a protocol");
                let checked = open.properties(&model.spec(), model.engine(), protocol::is_at_end(&model));
                assert_eq!(protocol::properties(&model), checked, "{id}, {fault}");
                let mut cache = PictureCache::default();
                cache.stage(&model, &model.lab_view((1_000.0, 400.0)), 0.0);
                let labelled = &cache.spotlight().expect("a spotlight").named_messages;
                assert!(
                    effect::named_message(&model).is_none_or(|it| labelled.contains(&it)),
                    "{id}, {fault}"
                );
            }
        }
    }
}
