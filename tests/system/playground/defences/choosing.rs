//! Tests the row of defences under a switch, and the sentence about the chosen one.

use std::fmt::Write;

use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::lab::fit::flip;
use lightcone_app::lab::{address, defence, drawing, effect, protocol, undo};
use lightcone_app::{LessonMsg, Model, Msg, restore, save};
use lightcone_course::protocols;
use lightcone_course::scenes::{self, Verdict};
use lightcone_engine::sim::Word;
use lightcone_faults::defences;

const DRAWINGS: [(&str, &str); 2] =
    [("checkout", include_str!("../drawings/checkout.txt")), ("chat", include_str!("../drawings/chat.txt"))];

/// Opens a protocol, or one of [`DRAWINGS`].
pub(super) fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    if let Some((_, source)) = DRAWINGS.iter().find(|it| it.0 == id) {
        let editor = Editor::with_diagrams(source, Stamps::Lamport);
        drawing::run(&mut model, editor.figure().unwrap(), &editor.figure_source(), editor.view().stamps)
            .unwrap();
    } else {
        protocol::open(&mut model, id).unwrap();
    }
    model
}

pub(super) fn without(id: &str, fault: &str) -> Model {
    let mut model = opened(id);
    flip(&mut model, fault, false);
    model
}

pub(super) fn sentence(model: &Model) -> String {
    if drawing::current(model).is_some() { effect::change_to_drawing(model) } else { effect::sentence(model) }
        .unwrap_or_default()
}

fn failed(model: &Model) -> Vec<Word> {
    let all = protocol::properties(model).into_iter();
    all.filter(|it| it.is_blocked || matches!(it.verdict, Verdict::Broken(_))).map(|it| it.name).collect()
}

fn fault_dials(model: &Model) -> Vec<(String, i64)> {
    let mut dials = Vec::from_iter(model.spec().settings().dials.clone());
    dials.retain(|(name, _)| !name.ends_with(".defence") && !name.ends_with(".timeout"));
    dials
}

#[test]
fn a_row_appears_only_under_a_switch_that_the_user_turned_off() {
    let mut model = opened("paxos");
    assert!(defences::ALL.iter().all(|menu| defence::row(&model, menu.fault).is_none()));
    flip(&mut model, "secure", false);
    flip(&mut model, "transport-cost", false);
    assert_eq!(defence::row(&model, "secure").unwrap().remedy, None);
    assert_eq!(defence::choices(&model, "secure").options.len(), 4);
    assert_eq!(defence::row(&model, "transport-cost").unwrap().remedy, Some("Batch requests"));
    assert!(defence::row(&without("chat", "latency"), "latency").unwrap().remedy.is_some());
}

#[test]
fn a_tag_does_not_stop_a_replayed_command_but_a_counter_does() {
    let mut model = without("request-retry", "secure");
    assert_eq!(failed(&model), ["At most once"]);
    defence::choose(&mut model, "secure", 1);
    let told = sentence(&model);
    assert!(
        told.contains("“At most once” still fails.") && told.ends_with("A replay has a valid tag."),
        "{told}"
    );
    defence::choose(&mut model, "secure", 2);
    assert!(
        failed(&model).is_empty() && sentence(&model).contains("“At most once” now holds."),
        "{}",
        sentence(&model)
    );
}

#[test]
fn each_choice_is_one_undo_step_and_keeps_the_faults_strength() {
    let mut model = without("snapshot", "reliable");
    let (dials, mut hashes) = (fault_dials(&model), vec![model.trace().hash()]);
    for value in [1, 2] {
        defence::choose(&mut model, "reliable", value);
        assert_eq!(fault_dials(&model), dials);
        assert!(!hashes.contains(&model.trace().hash()));
        hashes.push(model.trace().hash());
    }
    for value in [1, 0] {
        undo::undo(&mut model);
        assert_eq!(defence::choices(&model, "reliable").chosen, value.to_string());
        assert_eq!(model.trace().hash(), hashes[value]);
    }
}

#[test]
fn a_defence_survives_an_address_and_a_reload_and_goes_with_its_switch() {
    let mut model = without("two-phase-commit", "topology");
    defence::choose(&mut model, "topology", 1);
    let mut visitor = Model::new(scenes::OPENING);
    address::open(&mut visitor, &address::shortest(&model).unwrap()).unwrap();
    for mut other in [visitor, restore(&save(&model)).unwrap()] {
        assert_eq!((other.trace().hash(), sentence(&other)), (model.trace().hash(), sentence(&model)));
        flip(&mut other, "topology", true);
        assert!(protocol::is_unchanged(&other));
    }
}

/// Lists the sentence of every defence for the golden file, and asserts that it claims only what the runs show.
pub(crate) fn sentences() -> String {
    let mut sentences = String::new();
    for id in protocols::headings().iter().map(|it| it.id).chain(DRAWINGS.map(|it| it.0)) {
        for menu in defences::ALL.iter().filter(|menu| !menu.defences.is_empty()) {
            let mut model = without(id, menu.fault);
            let before = failed(&model);
            for (value, chosen) in (1..).zip(menu.defences) {
                defence::choose(&mut model, menu.fault, value);
                let (told, after) = (sentence(&model), failed(&model));
                assert!(told.chars().count() <= 200, "{told}");
                for name in protocol::properties(&model).into_iter().map(|it| it.name) {
                    let is_cured = before.contains(&name) && !after.contains(&name);
                    assert!(is_cured || !told.contains(&format!("“{name}” now holds")), "{id}: {told}");
                }
                let is_worse = after.iter().any(|name| !before.contains(name));
                assert!(!is_worse || told.contains(" is now "), "{id}: {told}");
                writeln!(sentences, "{id}, {}, {}: {told}", menu.fault, chosen.id).unwrap();
            }
        }
    }
    sentences
}
