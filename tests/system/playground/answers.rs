//! Tests the comments in which a diagram keeps its author's answers and corrections.

use std::sync::Arc;

use expect_test::expect;
use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::lab::drawing::answers::{self, Answer};
use lightcone_app::lab::drawing::{self, assumptions};
use lightcone_app::lab::{protocol, undo};
use lightcone_app::{Model, Msg, restore, save};
use lightcone_course::scenes::drawing::{FLIPPED_DIAL, Plan};

use super::drawings::{count, lose};
use super::imports::{QUORUM, imported, opened};

const TRANSFER: &str = "@startuml\nAPI -> Ledger: transfer\nalt enough funds\n  Ledger -> DB: debit\n  \
    DB --> Ledger: ok\n  Ledger --> API: done\nelse insufficient funds\n  Ledger -> Mailer: warn owner\n  \
    Ledger --> API: rejected\nend\n@enduml\n";
const ORDER: &str = "sequenceDiagram\n  Shop->>Bank: charge\n  Shop->>Stock: reserve";

fn plan(model: &Model) -> Arc<Plan> {
    Arc::clone(drawing::current(model).unwrap())
}

fn text(model: &Model) -> String {
    plan(model).sequence().unwrap().text.clone()
}

fn waits(model: &Model) -> bool {
    plan(model).sequence().unwrap().is_on(0, assumptions::flipped(model))
}

fn choose(model: &mut Model, option: usize) {
    let line = plan(model).sequence().unwrap().choices[0].line;
    assumptions::choose_branch(model, line, option).unwrap();
}

fn inert(step: &str) -> [Answer; 1] {
    [Answer::ChangesNothing(step.to_owned())]
}

#[test]
fn a_correction_survives_reset_another_branch_a_reload_a_link_and_a_new_reading() {
    let mut model = opened(TRANSFER);
    choose(&mut model, 1);
    assert!(waits(&model));
    assumptions::flip(&mut model, 0);
    assert!(
        text(&model)
            .ends_with("end\n' lightcone: does not wait for: Ledger -> Mailer: warn owner\n@enduml\n")
    );
    lose(&mut model, "warn owner");
    assert_eq!(count(&model, "rejected"), 1);
    model.dispatch(Msg::Reset);
    choose(&mut model, 0);
    assert_eq!(answers::problems(&plan(&model)), [""; 0]);
    choose(&mut model, 1);
    let mut linked = opened(ORDER);
    assert!(protocol::open_link(&mut linked, &model.link().write()));
    let mut edited = opened(&text(&model).replace("API -> Ledger", "User -> API: pay\nAPI -> Ledger"));
    choose(&mut edited, 1);
    for other in [&model, &restore(&save(&model)).unwrap(), &linked, &edited] {
        let plan = plan(other);
        let sequence = plan.sequence().unwrap();
        let switch = sequence.switches.iter().find(|it| sequence.lines[it.line].label == "warn owner");
        assert!(!switch.unwrap().starts_on);
    }
    assumptions::flip(&mut linked, 0);
    assert_eq!((text(&linked).as_str(), waits(&linked)), (TRANSFER, true));
}

#[test]
fn an_answer_keeps_the_run_on_screen_and_undo_takes_it_back() {
    let mut model = opened(ORDER);
    lose(&mut model, "charge");
    let hash = model.trace().hash();
    answers::set(&mut model, &[], &inert("Shop -> Bank: charge"));
    answers::set(&mut model, &[], &inert("Shop -> Bank: charge"));
    assert_eq!(text(&model), format!("{ORDER}\n  %% lightcone: changes nothing: Shop -> Bank: charge\n"));
    assert!(plan(&model).sequence().unwrap().changes_nothing(0));
    assert_eq!(model.trace().hash(), hash);
    undo::undo(&mut model);
    assert_eq!((text(&model).as_str(), model.trace().hash()), (ORDER, hash));
    assert_eq!(answers::latest_change(&model).unwrap().1, ORDER);
    undo::undo(&mut model);
    assert_eq!(count(&model, "reserve"), 1);
}

#[test]
fn a_link_with_a_flipped_dial_keeps_its_correction() {
    let mut model = opened(ORDER);
    model.dispatch(Msg::Dial(FLIPPED_DIAL.to_owned(), 1));
    lose(&mut model, "charge");
    let mut linked = opened(TRANSFER);
    assert!(protocol::open_link(&mut linked, &model.link().write()));
    assert!(plan(&linked).encoded().starts_with("2\n"));
    assert_eq!((waits(&linked), count(&linked, "reserve")), (false, 1));
    linked.dispatch(Msg::Reset);
    assert_eq!((waits(&linked), linked.engine().tape().actions().len()), (false, 0));
    assumptions::flip(&mut linked, 0);
    assert_eq!((waits(&linked), text(&linked).as_str()), (true, ORDER));
}

#[test]
fn answers_from_two_tabs_merge_in_the_saved_document() {
    let answered = |statements: &[&str]| {
        let comments = Vec::from_iter(statements.iter().map(|it| ["  %% lightcone: ", it, "\n"].concat()));
        format!("{ORDER}\n{}", comments.concat())
    };
    let document =
        |statements: &[&str]| format!("# Orders\n```mermaid\n{}```\nMore.\n", answered(statements));
    let [inert, happens, handled] = [
        "changes nothing: Shop -> Stock: reserve",
        "can happen: happens-twice Shop -> Bank: charge",
        "handled: happens-twice Shop -> Bank: charge",
    ];
    let mut editor = Editor::with_diagrams(&document(&[happens]), Stamps::None);
    assert!(editor.merge_answers(&answered(&[]), &answered(&[inert])));
    assert_eq!(editor.source(), document(&[happens, inert]));
    assert!(editor.merge_answers(&answered(&[inert]), &answered(&[inert, handled])));
    assert_eq!(editor.source(), document(&[inert, handled]));
    // *Edit drawing* in a tab that lacks an answer opens the same diagram.
    assert!(!editor.open_linked(&answered(&[inert])));
    assert!(editor.merge_answers(&answered(&[inert]), &answered(&[])));
    assert_eq!(editor.source(), document(&[handled]));
    // Somebody else's review of this diagram is a diagram of its own.
    assert!(!editor.merge_answers(&answered(&[happens]), &answered(&[happens, inert])));
}

#[test]
fn a_comment_may_quote_any_label_and_changes_no_event() {
    let labels =
        ["a / b", "x, y: z", "it's /' odd", "100%% \"sure\"", "ends in \\\\", "$x !y", "größe → 大", "a (2)"];
    for label in labels {
        let lines = format!("A ->> B: {label}\nA ->> B: {label}\nB ->> B: {label}\n");
        for source in [format!("sequenceDiagram\n{lines}"), format!("@startuml\nactor A\n{lines}@enduml")] {
            // In PlantUML, these two labels start a comment and join two lines.
            if source.starts_with('@') && (label.contains("/'") || label.ends_with('\\')) {
                continue;
            }
            let mut model = opened(&source);
            let before = plan(&model);
            let key = |line| before.sequence().unwrap().key(line, &before);
            let question = Answer::Handled(format!("either-order {} / {}", key(0), key(2)));
            answers::set(&mut model, &[], &[Answer::ChangesNothing(key(1)), question.clone()]);
            let (_, after) = imported(&text(&model));
            let sequence = after.sequence().unwrap();
            assert_eq!(after.steps, before.steps, "{source}");
            assert_eq!([0, 1, 2].map(|it| sequence.changes_nothing(it)), [false, true, false], "{source}");
            assert_eq!(
                (&sequence.answers()[1], answers::problems(&after)),
                (&question, Vec::new()),
                "{source}"
            );
        }
    }
}

#[test]
fn the_words_of_a_comment_do_not_influence_the_guesses() {
    let calls = String::from_iter(["A", "B", "C"].map(|it| format!("L->>{it}: append\n")));
    let replies = String::from_iter(["A", "B", "C"].map(|it| format!("{it}-->>L: ok\n")));
    let mut model = opened(&format!("sequenceDiagram\n{calls}{replies}L->>L: commit\n"));
    assumptions::flip(&mut model, 0);
    assert!(text(&model).contains("needs a majority"));
    let (_, plan) = imported(&text(&model));
    assert!(plan.sequence().unwrap().is_guessed_on(0) && !plan.sequence().unwrap().switches[0].starts_on);
}

#[test]
fn stale_and_malformed_comments_are_reported_and_do_no_harm() {
    let comments = [
        "lightcone: changes nothing: Client -> Leader: set y",
        "Lightcone: same process: Leader, F3",
        "lightcone: does not wait for: Client -> Leader: set x",
        "lightcone: handled",
        "lightcone: handled: happens-twice Client -> Leader: set x / Leader: commit",
        "lightcone: handled: twice Client -> Leader: set x",
        "lightcone draws this diagram",
    ];
    let source =
        format!("# Title\n```mermaid\n{QUORUM}\n{}```\n", comments.map(|it| format!("%% {it}\n")).concat());
    let model = opened(&source);
    assert_eq!(model.trace().hash(), opened(QUORUM).trace().hash());
    assert!(plan(&model).sequence().unwrap().processes().is_empty());
    expect![[r#"
        The comment on line 11 is ignored, because it names a step that the diagram lacks. Update or delete it.
        The comment on line 12 names a lane that the diagram lacks. Its lanes are Client, Leader, F1, F2.
        The comment on line 13 is ignored, because Lightcone makes no such assumption about this diagram. Update or delete it.
        The comment on line 14 is ignored, because it is not an answer. Write it like “lightcone: same process: Shop, Cart”, or delete it.
        The comment on line 15 is ignored, because it names a step that the diagram lacks. Update or delete it.
        The comment on line 16 is ignored, because it names no kind of question. Put one of happens-twice, stops-halfway, either-order, vanishes before the step."#]].assert_eq(&answers::problems(&plan(&model)).join("\n"));
}

#[test]
fn a_comment_about_any_branch_is_not_stale() {
    let blocks = "A->>B: start\nbreak early\nA->>B: one\nend\nalt x\nopt y\nA->>B: two\nend\nelse z\n\
        alt p\nA->>B: three\nelse q\nA->>B: four\nelse r\nbreak late\nA->>B: five\nend\nend\nend\n";
    let labels = ["one", "two", "three", "four", "five", "six"];
    let comments = labels.map(|it| format!("%% lightcone: changes nothing: A -> B: {it}\n")).concat();
    let (_, plan) = imported(&format!("Text.\n\n```mermaid\nsequenceDiagram\n{blocks}{comments}```\n"));
    let problems = answers::problems(&plan);
    assert!(problems.len() == 1 && problems[0].contains("line 29 "), "{problems:?}");
}

#[test]
fn removing_a_comment_above_a_block_keeps_its_branch() {
    let comment = "' lightcone: changes nothing: API -> Ledger: transfer\n";
    let mut model = opened(&TRANSFER.replace("alt ", &format!("{comment}alt ")));
    choose(&mut model, 1);
    answers::set(&mut model, &inert("API -> Ledger: transfer"), &[]);
    assert_eq!(drawing::editable_text(&model).unwrap(), format!("{TRANSFER}\n# branches: 3=2"));
    choose(&mut model, 0);
    assert_eq!(count(&model, "done"), 1);
}

/// Runs the editor's diagram, answers twice, and passes both changes back as the page does.
fn answer_twice(editor: &mut Editor, steps: [&str; 2]) -> Model {
    let mut model = opened(ORDER);
    drawing::run_imported(&mut model, editor.figure().unwrap(), &editor.outline().unwrap(), Stamps::None)
        .unwrap();
    for step in steps {
        answers::set(&mut model, &[], &inert(step));
        let (before, after) = answers::latest_change(&model).unwrap();
        let mut stored = Editor::with_diagrams(&editor.saved(), Stamps::None);
        assert!(stored.take_answers(&before, &after), "{before}");
        editor.adopt_answers(&stored.saved());
    }
    assert!(!editor.open_linked(&drawing::editable_text(&model).unwrap()), "{}", editor.source());
    model
}

#[test]
fn the_saved_document_gets_the_answers_in_the_right_block() {
    let quoted = String::from_iter(ORDER.lines().map(|line| format!("> {line}\r\n")));
    let document = format!(
        "```mermaid\r\n{0}\r\n```\r\n> ```mermaid\r\n{quoted}> ```\r\n```plantuml\r\n{1}```\r\n",
        ORDER.replace('\n', "\r\n"),
        TRANSFER.replace('\n', "\r\n")
    );
    let mut editor = Editor::with_diagrams(&document, Stamps::None);
    editor.choose_diagram(2);
    editor.choose_branch(editor.choices()[0].line, 1);
    editor.choose_diagram(1);
    let id = editor.figure_id();
    answer_twice(&mut editor, ["Shop -> Bank: charge", "Shop -> Stock: reserve"]);
    let comments = ">   %% lightcone: changes nothing: Shop -> Bank: charge\r\n\
        >   %% lightcone: changes nothing: Shop -> Stock: reserve\r\n";
    assert_eq!(editor.source(), document.replace("> ```\r\n", &format!("{comments}> ```\r\n")));
    editor.choose_diagram(2);
    assert_eq!((editor.choices()[0].taken, editor.figure_id()), (1, id));
    assert!(!editor.take_answers(ORDER, "sequenceDiagram"));
}

#[test]
fn a_diagram_in_any_form_takes_answers() {
    let arrows = "A -> B: one\nA -> C: two\n";
    for source in [
        format!("@startuml\n{arrows}@enduml"),
        format!("# Title\n\n```plantuml\n@startuml\n{arrows}@enduml\n```"),
        format!("```plantuml\n{arrows}```\n"),
        format!("Text.\n\n```plantuml\n{arrows}```\nMore text."),
        format!("participant A\n{arrows}"),
        format!("participant A\n{}\n\n", arrows.replace("->", "->>")),
        format!("---\ntitle: T\n---\nsequenceDiagram\n{}", arrows.replace("->", "->>")),
        format!("<pre class=\"mermaid\">\nsequenceDiagram\n{}</pre>", arrows.replace("->", "->>")),
        "sequenceDiagram\rA->>B: one\rA->>C: two".to_owned(),
    ] {
        let mut editor = Editor::with_diagrams(&source, Stamps::None);
        let model = answer_twice(&mut editor, ["A -> B: one", "A -> C: two"]);
        let (_, read) = imported(editor.source());
        assert_eq!(read.steps, plan(&model).steps, "{source}");
        assert!([0, 1].iter().all(|it| read.sequence().unwrap().changes_nothing(*it)), "{}", editor.source());
    }
}
