//! Tests the Lab's initial run, and how each of the eight fallacy switches is visualised.

use std::assert_matches;
use std::collections::BTreeSet;

use lightcone_app::lab::{choose, opening};
use lightcone_app::picture::PictureCache;
use lightcone_app::shell::{fill_lab, open_switches};
use lightcone_app::{LessonMsg, Model, Msg, PageMsg, Panel, screen};
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes;
use lightcone_diagram::instruments::InstrumentKind;
use lightcone_diagram::{Drawing, Stage};
use lightcone_engine::sim::{FaultKind, Widget};

use crate::instruments::{DESKTOP, texts};

fn lab_without(assumptions: &[&str]) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.dispatch(Msg::Page(PageMsg::Open(Panel::Tools)));
    open_switches(&mut model);
    assumptions.iter().for_each(|id| model.dispatch(Msg::Assume((*id).to_owned(), false)));
    model
}

fn stage(model: &Model) -> Stage {
    PictureCache::default().stage(model, &model.lab_view(DESKTOP), 0.0)
}

fn signs(drawing: &Drawing, kind: &str) -> usize {
    drawing.layers.iter().flatten().filter(|figure| figure.class == "sign" && figure.kind == kind).count()
}

#[test]
fn playground_opens_with_a_completed_demo_run_by_default() {
    let mut fresh = Model::new(scenes::OPENING);
    fill_lab(&mut fresh);
    fresh.begin_lesson(crate::course::lesson(fresh.lesson_id()), None);
    assert!(opening::is_shown(&fresh) && !fresh.is_moving() && fresh.engine().next_at().is_none());
    fresh.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    choose(&mut fresh, "shop");
    // The shop's six orders take six messages each.
    for (mut model, id, arrows) in [(fresh, "shop", 36), (lab_without(&[]), "switches", 16)] {
        model.begin_lesson(crate::course::lesson(model.lesson_id()), None);
        assert!(!model.is_moving() && model.engine().next_at().is_none(), "{id}");
        assert_eq!((model.scene().id, stage(&model).picture.arrows.len()), (id, arrows));
    }
    let mut own = Model::new(scenes::OPENING);
    own.dispatch(Msg::Assume("reliable".to_owned(), false));
    fill_lab(&mut own);
    assert_eq!(own.scene().id, scenes::OPENING.id);
    opening::open(&mut own);
    assert!(opening::is_shown(&own) && opening::saved_session(&own, scenes::OPENING.id).is_some());
}

#[test]
fn each_network_fault_has_a_unique_visual_indicator() {
    let look = |model: &Model| -> BTreeSet<String> {
        let drawing = stage(model).draw();
        let kinds =
            drawing.layers.iter().flatten().filter(|it| it.class == "sign").map(|it| it.kind.to_owned());
        let labels = ["callout", "label"].into_iter().flat_map(|class| texts(&drawing, class)).map(|it| it.0);
        let instrument = model.instrument().map(|spec| spec.kind.id().to_owned());
        kinds.chain(labels).chain(instrument).collect()
    };
    let own = [
        ("reliable", "lost: the network is not reliable"),
        ("latency", "delayed"),
        ("bandwidth", "queue"),
        ("secure", "replayed"),
        ("topology", "moved"),
        ("administrator", "rule"),
        ("transport-cost", "coin"),
        ("homogeneous", "misread"),
    ];
    let fallacies = lightcone_faults::ALL.iter().filter(|it| it.kind == FaultKind::Fallacy).map(|it| it.id);
    assert!(fallacies.eq(own.map(|(id, _)| id)));
    for (id, _) in own {
        let seen = look(&lab_without(&[id]));
        for (other, sign) in own {
            assert_eq!(seen.contains(sign), other == id, "{sign:?} without {id}: {seen:?}");
        }
    }
}

#[test]
fn one_fault_icon_is_drawn_per_affected_message() {
    for (id, kind, effect) in [
        ("topology", "moved", "stale address"),
        ("administrator", "rule", "filtered"),
        ("transport-cost", "coin", "charge"),
        ("homogeneous", "misread", "garbled"),
    ] {
        let model = lab_without(&[id]);
        let struck = model.trace().fates().filter(|entry| entry.effect == effect).count();
        assert!(struck > 0);
        assert_eq!(signs(&stage(&model).draw(), kind), struck, "{id}");
    }
}

#[test]
fn displayed_cost_of_a_node_equals_the_price_of_the_traffic_it_sent() {
    let model = lab_without(&["transport-cost"]);
    let trace = model.trace();
    for card in stage(&model).cards {
        let frames =
            trace.fates().filter(|it| it.effect == "carried" && trace.sender(it.message) == card.view.node);
        // The scene charges 25 cents per 1,000 bytes and 5 cents per frame.
        let euros: f64 = frames.map(|frame| frame.size as f64 * 0.25 / 1_000.0 + 0.05).sum();
        let bill = card.view.rows.iter().find(|row| row.label == "cost").map(|row| &row.widget);
        assert_matches!(bill, Some(Widget::Value(item)) if item.text == format!("{euros:.2} €"),
            "{bill:?} {euros}"
        );
    }
}

#[test]
fn queue_view_closes_when_any_fault_is_toggled() {
    let mut model = lab_without(&["bandwidth"]);
    assert_eq!(model.instrument().map(|spec| spec.kind), Some(InstrumentKind::Queue));
    model.dispatch(Msg::Assume("bandwidth".to_owned(), true));
    assert!(model.instrument().is_none());
    assert!(lab_without(&["bandwidth", "reliable"]).instrument().is_none());
}

#[test]
fn scene_menu_uses_the_names_and_order_of_the_syllabus() {
    let options = screen::header(&lab_without(&[])).scenes.options;
    let own: Vec<_> = options.iter().filter(|(id, _)| syllabus::find(id).is_some()).cloned().collect();
    let course = syllabus::topics().filter(|topic| scenes::find(topic.id).is_some());
    assert_eq!(own, course.map(|topic| (topic.id.to_owned(), topic.term.to_owned())).collect::<Vec<_>>());
    assert_eq!(options.iter().map(|(_, name)| name).collect::<BTreeSet<_>>().len(), scenes::ALL.len());
}
