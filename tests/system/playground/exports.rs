//! Tests that the pictures which Draw, the Lab and `lightcone draw` save are whole, and independent of the window.

use std::fmt::Write;

use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::lab::{drawing, protocol, scenario};
use lightcone_app::log_figure::{self, Form};
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, NetworkMsg, PageMsg, Panel, export};
use lightcone_course::{protocols, scenes};
use lightcone_diagram::{Axis, Drawing, Theme, Tone, svg};
use lightcone_engine::base::MessageId;

use crate::players::flaws::{self, Flaw};

/// Returns a Mermaid diagram whose messages go round the lanes, with a note after every third.
fn sequence(title: &str, names: &[String], labels: &[String]) -> String {
    let mut source = format!("sequenceDiagram\ntitle {title}\n");
    for (lane, name) in names.iter().enumerate() {
        writeln!(source, "participant L{lane} as {name}").unwrap();
    }
    for (nth, label) in labels.iter().enumerate() {
        let (from, to) = (nth % names.len(), (nth + 1) % names.len());
        writeln!(source, "L{from}->>L{to}: {label}").unwrap();
        if nth % 3 == 0 {
            writeln!(source, "Note over L{to}: noted {label}").unwrap();
        }
    }
    source
}

fn samples() -> Vec<(&'static str, String)> {
    let many = |count: usize, text: &str| Vec::from_iter((1..=count).map(|nth| format!("{text} {nth}")));
    let credentials = "POST credentials (username, password, one-time code and device fingerprint)";
    let unbroken = "Qx7Wm".repeat(60);
    let hand = format!(
        "title \"Drawn by hand\"\n\"Participant number one\" -> \"Participant number two\": {credentials}\n\
         \"Participant number two\": {credentials} again\n\
         \"Participant number two\" -> \"Participant number one\": {unbroken}\n\
         \"Participant number one\" -x Third: never {credentials}\n"
    );
    vec![
        ("lanes", sequence("Checkout", &many(11, "Payment Gateway Service"), &many(14, credentials))),
        (
            "cjk",
            sequence(
                "注文の流れ",
                &many(3, "在庫管理サービス"),
                &many(4, &"在庫を確認して注文を確定する".repeat(4)),
            ),
        ),
        ("unbroken", sequence(&unbroken, &many(2, &unbroken), &many(3, &unbroken))),
        ("tall", sequence("Tall", &many(4, "Участник"), &many(80, "send the next part of the file"))),
        ("hand", hand),
    ]
}

fn run(editor: &Editor) -> Model {
    let (mut model, figure) = (Model::new(scenes::OPENING), editor.figure().expect("a figure"));
    match editor.outline() {
        Some(outline) => drawing::run_imported(&mut model, figure, &outline, Stamps::None),
        None => drawing::run(&mut model, figure, &editor.figure_source(), Stamps::None),
    }
    .expect("it runs");
    model
}

fn without_spaces(text: &str) -> String {
    text.replace(' ', "")
}

/// Returns the flaws that a file must not have, and the texts of `expected` that it lacks.
fn faults(name: &str, drawing: &Drawing, expected: &[String]) -> Vec<String> {
    if let Some(folder) = std::env::var_os("LIGHTCONE_PICTURES") {
        let file = std::path::Path::new(&folder).join(format!("export-{name}.svg"));
        std::fs::write(file, svg::write(drawing, Theme::Light)).unwrap();
    }
    let shown = Vec::from_iter(flaws::figures(drawing).map(|it| without_spaces(&flaws::words(it))));
    let missing = expected.iter().filter(|text| !shown.iter().any(|it| it.contains(&without_spaces(text))));
    let cut = shown.iter().filter(|it| it.contains('…'));
    let found = flaws::flaws(drawing).into_iter().filter(|it| matches!(it.0, Flaw::Covered | Flaw::Outside));
    let mut all = Vec::from_iter(found.map(|it| format!("{name}: {it:?}")));
    all.extend(missing.map(|it| format!("{name}: “{it}” is missing")));
    all.extend(cut.map(|it| format!("{name}: “{it}” is cut")));
    all
}

#[test]
fn every_name_and_label_and_the_title_are_whole_and_uncovered() {
    let mut all = Vec::new();
    for (name, source) in samples() {
        let editor = Editor::with_diagrams(&source, Stamps::None);
        let figure = editor.figure().expect(name);
        let mut expected = Vec::from_iter(figure.trace.events().map(|it| figure.trace.label(it)));
        expected.extend(figure.trace.names().iter().chain([&figure.title]).cloned());
        assert!(!figure.title.is_empty());
        let command = |is_vertical| {
            let form = Form { is_vertical, ..Form::new(1_200.0, Theme::Light, Axis::TrueTime) };
            log_figure::export(&figure.title, &figure.trace, &form).0
        };
        let mut model = run(&editor);
        let healthy = export::picture(&model, None);
        model.dispatch(Msg::Network(NetworkMsg::Toggle(model.trace().message_ref(MessageId(1), 0))));
        all.extend(faults(&format!("{name}-lost"), &export::picture(&model, None), &expected[..1]));
        let stamped = Editor::with_diagrams(&source, Stamps::Vector).drawing();
        for (place, drawing) in [
            ("draw", editor.drawing()),
            ("vectors", stamped),
            ("lab", healthy),
            ("across", command(false)),
            ("down", command(true)),
        ] {
            all.extend(faults(&format!("{name}-{place}"), &drawing, &expected));
        }
    }
    assert_eq!(all, [""; 0]);
}

#[test]
fn protocols_and_their_scenarios_are_whole_whichever_panels_are_open() {
    let mut all = Vec::new();
    for heading in protocols::headings() {
        let mut model = Model::new(scenes::OPENING);
        protocol::open(&mut model, heading.id).expect("a protocol");
        let scenarios = Vec::from_iter(scenario::offered(&model).into_iter().map(|it| it.id));
        for id in [None].into_iter().chain(scenarios.into_iter().map(Some)) {
            if let Some(id) = &id {
                scenario::open(&mut model, id).expect("a scenario");
            }
            model.dispatch(Msg::ToEnd);
            let name = format!("{}-{}", heading.id, id.as_deref().unwrap_or("healthy"));
            let drawing = export::picture(&model, None);
            all.extend(faults(&name, &drawing, &[model.title().to_owned()]));
            if id.is_none() {
                for panel in [Panel::Tools, Panel::Inspector, Panel::Predict] {
                    model.dispatch(Msg::Page(PageMsg::Open(panel)));
                }
                model.dispatch(Msg::ToEnd);
                assert!(export::picture(&model, None) == drawing, "{name}");
                model = Model::new(scenes::OPENING);
                protocol::open(&mut model, heading.id).expect("a protocol");
            }
        }
    }
    assert_eq!(all, [""; 0]);
}

#[test]
fn a_drawing_that_a_phone_runs_downwards_is_saved_as_on_a_laptop() {
    let mut model = run(&Editor::with_diagrams("P -> Q: ask\nQ -> P: answer", Stamps::None));
    let on_laptop = export::picture(&model, None);
    model.view.look.is_vertical = true;
    assert!(export::picture(&model, None) == on_laptop);
}

#[test]
fn a_network_map_writes_out_the_names_that_it_shortens() {
    let name = "The payment gateway of the northern region, with its fraud checks and its ledger";
    let mut model = run(&Editor::with_diagrams(&format!("Shop -> \"{name}\": pay"), Stamps::None));
    model.dispatch(Msg::Page(PageMsg::Open(Panel::World)));
    assert!(flaws::figures(&export::picture(&model, None)).any(|it| flaws::words(it) == name));
}

#[test]
fn a_reply_labelled_rejected_arrives_like_any_other() {
    let model = run(&Editor::with_diagrams("sequenceDiagram\nA->>B: pay\nB-->>A: rejected", Stamps::None));
    let picture = PictureCache::default().stage(&model, &model.lab_view((800.0, 600.0)), 0.0).picture;
    assert_eq!(picture.arrows.len(), 2);
    assert!(picture.arrows.iter().all(|arrow| !arrow.is_refusal && arrow.tone != Tone::Dim));
}
