//! Tests that the review asks about each run once, and only about runs that the diagram allows.

use std::sync::Arc;

use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::lab::drawing::review::{self, Kind, Question, Status};
use lightcone_app::lab::drawing::{self, answers, assumptions};
use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::Flipped;

use super::imports::{NAMES, TICKETS, imported, input, opened, random_diagram, told};
use super::review::questions;

const PAYMENT: &str = "sequenceDiagram\nShop->>Bank: charge\nBank->>Bank: debit\nBank-->>Shop: paid\n";

fn labels(plan: &Plan) -> Vec<&str> {
    plan.sequence().unwrap().lines.iter().map(|it| it.label.as_str()).collect()
}

#[test]
#[ignore = "slow"]
fn no_two_questions_have_the_same_run() {
    let broadcast = "@startuml\nA -> DB : save\nA -> B & C : publish\n@enduml";
    let texts = NAMES.map(input).into_iter().chain([TICKETS, broadcast].map(str::to_owned));
    for text in texts.chain((0..10).map(random_diagram)) {
        let (all, mut model) = (questions(&text), opened(&text));
        for question in all.iter().filter(|it| it.has_run()) {
            review::play(&mut model, question);
            let shown = all.iter().filter(|it| review::is_shown(&model, it));
            assert_eq!(Vec::from_iter(shown.map(|it| &it.title)), [&question.title], "{text}");
        }
    }
}

#[test]
fn an_answer_about_any_step_of_a_run_stays_in_the_list() {
    let (request, debit) =
        ("happens-twice Shop -> Bank: charge", "happens-twice Shop -> Bank: charge / Bank: debit");
    for (comments, expected) in [
        (vec![], vec![(debit, Status::Open)]),
        (vec![("handled", request)], vec![(request, Status::Handled)]),
        (vec![("can happen", debit)], vec![(debit, Status::CanHappen)]),
        (
            vec![("can happen", request), ("handled", debit)],
            vec![(request, Status::CanHappen), (debit, Status::Handled)],
        ),
    ] {
        let mut text = PAYMENT.to_owned();
        text.extend(comments.iter().map(|(verb, key)| format!("%% lightcone: {verb}: {key}\n")));
        let (all, plan) = (questions(&text), imported(&text).1);
        assert_eq!(Vec::from_iter(all.iter().map(|it| (it.key.as_str(), it.status(&plan)))), expected);
        assert_eq!(answers::problems(&plan), [""; 0]);
    }
}

#[test]
fn the_run_of_a_nested_call_mentions_the_outer_retry() {
    let text = "sequenceDiagram\nApp->>Shop: order\nShop->>Bank: charge\nBank->>Bank: debit\n\
        Bank-->>Shop: paid\nShop-->>App: done";
    let mut model = opened(text);
    let [inner, outer] = ["If “charge” is sent", "If “order” is sent"].map(|start| {
        review::play(&mut model, questions(text).iter().find(|it| it.title.starts_with(start)).unwrap());
        told(&mut model)
    });
    assert!(inner.contains(" 3 times"), "{inner}");
    assert!(inner.contains("so Shop sends “charge” again. The delay also makes App try again."), "{inner}");
    assert!(outer.contains(" twice") && !outer.contains("also"), "{outer}");
}

#[test]
fn blocks_with_the_same_condition_agree_by_default() {
    let start = "sequenceDiagram\nA->>B: order\nalt pickup\nB->>C: hold\nelse by post\nB->>B: print\nend\n";
    for (later, default, by_post) in [
        ("alt By post\nB->>D: send\nend", "hold", "print send"),
        ("opt pickup\nB->>D: call\nend", "hold call", "print"),
        ("alt by post\nB->>D: send\nelse pickup\nB->>B: wait\nend", "hold wait", "print send"),
        ("alt by post\nB->>D: send\nelse\nB->>B: wait\nend", "hold wait", "print send"),
        ("opt gift\nB->>D: wrap\nend", "hold wrap", "print wrap"),
    ] {
        let mut model = opened(&format!("{start}{later}"));
        assert_eq!(labels(drawing::current(&model).unwrap())[1..].join(" "), default);
        assumptions::choose_branch(&mut model, 3, 1).unwrap();
        assert_eq!(labels(drawing::current(&model).unwrap())[1..].join(" "), by_post);
    }
}

#[test]
fn a_name_makes_no_person_in_a_diagram_that_declares_its_actors() {
    let text = "@startuml\nactor Ann\nparticipant \"Backup Operator\" as Op\nAnn -> Op : request backup\n\
        Op -> Vault : create archive\nOp -> Vault : start copy\n@enduml";
    let runs = Vec::from_iter(questions(text).into_iter().map(|it| it.text));
    for start in
        ["This run delivers “create archive” twice.", "In this run, Ann repeats “request backup”, as with"]
    {
        assert!(runs.iter().any(|it| it.starts_with(start)), "{start}\n{runs:#?}");
    }
}

#[test]
fn a_diagram_of_actors_only_is_asked_about_each_request() {
    let text = "sequenceDiagram\nactor Panel\nactor Relay\nactor Pump\nPanel->>Relay: add one dose\n\
        Relay->>Pump: inject dose\nPump->>Relay: dose given\nRelay->>Panel: done";
    let all = questions(text);
    for start in ["If Panel repeats “add one dose”", "If Relay repeats “inject dose”"] {
        assert!(all.iter().any(|it| it.title.starts_with(start)), "{start}");
    }
    assert!(all.iter().all(|it| !it.text.contains("click")));
}

#[test]
fn no_message_overtakes_the_one_that_creates_its_receiver() {
    let is_race = |it: &Question| it.kind == Kind::EitherOrder;
    for (text, creation) in [
        ("@startuml\nBoss ->> Worker ** : launch\nPhone ->> Worker : add job\n@enduml", "** "),
        (
            "@startuml\ncreate Worker\nBoss ->> Worker : launch\nPhone ->> Worker : add job\n@enduml",
            "create Worker",
        ),
        (
            "sequenceDiagram\ncreate participant Worker\nBoss-)Worker: launch\nPhone-)Worker: add job",
            "create ",
        ),
    ] {
        assert!(questions(&text.replace(creation, "")).iter().any(is_race), "{text}");
        assert!(!questions(text).iter().any(is_race), "{text}");

        let mut editor = Editor::with_diagrams(text, Stamps::None);
        editor.add_lane();
        let converted = Plan::of_import("", &editor.figure().unwrap().trace, &editor.outline().unwrap(), "");
        assert!(!review::questions(&Arc::new(converted.unwrap()), Flipped::default()).any(|it| is_race(&it)));
    }
}
