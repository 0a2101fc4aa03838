//! Tests the choice of branches in a sequence diagram, and the outline of the chosen path.

use lightcone_analysis::outline::Outline;
use lightcone_app::editor::{self, Editor, Stamps, View};
use lightcone_engine::base::NodeId;
use lightcone_formats::notation::sequence::{self, Branches};

const NESTED: &str = "sequenceDiagram
Kiosk->>Desk: price
alt cached
Desk-->>Kiosk: old price
else [not cached]
Desk->>Tariffs: look up
break timeout
Desk-->>Kiosk: error
end
opt audited
Desk->>Desk: log
end
Desk-->>Kiosk: new price
end
Kiosk->>Kiosk: show
";

fn outline(text: &str, options: &[&str]) -> Result<Outline, String> {
    let branches = sequence::parse_branches(text, &Vec::from_iter(options.iter().map(ToString::to_string)))?;
    Ok(sequence::read_with(text, &branches).last().and_then(sequence::Diagram::outline).expect(text))
}

fn labels(outline: &Outline) -> String {
    Vec::from_iter(outline.lines.iter().map(|line| line.label.as_str())).join(", ")
}

#[test]
fn branches_are_chosen_by_label_or_by_line() {
    for (options, path) in [
        (&[][..], "price, look up, log, new price, show"),
        (&["Cached"], "price, old price, show"),
        (&["3=1"], "price, old price, show"),
        (&["not cached", "10=2"], "price, look up, new price, show"),
        (&["timeout"], "price, look up, error, show"),
    ] {
        assert_eq!(labels(&outline(NESTED, options).expect(path)), path);
    }
    let nested = "sequenceDiagram\nalt a\nA->>B: x\nelse b\nalt c\nA->>B: y\nelse d\nA->>B: z\nend\nend";
    assert_eq!(labels(&outline(nested, &["d"]).expect("a path")), "z");
}

#[test]
fn impossible_choice_is_refused_with_the_alternatives() {
    let twice = "sequenceDiagram\nopt a\nA->>B: x\nend\nopt a\nA->>B: y\nend";
    for (text, options, says) in [
        (NESTED, &["fresh"][..], "3=1 “cached”, 3=2 “not cached”; 7=1 “timeout”, 7=2 (skipped)"),
        (NESTED, &["3=0"], "no such branch"),
        (NESTED, &["3=3"], "no such branch"),
        (NESTED, &["cached", "audited"], "block on line 3"),
        (NESTED, &["timeout", "audited"], "before line 10"),
        (twice, &["a"], "2=1 “a”, 5=1 “a”"),
        ("a -> b: x", &["a"], "no `alt`"),
    ] {
        let refusal = outline(text, options).expect_err(says);
        assert!(refusal.contains(says), "{refusal}");
    }
}

#[test]
fn request_with_an_early_reply_is_answered_once() {
    let text = "sequenceDiagram\nA->>B: book\nalt expired\nB-->>A: refused\nend\nB->>B: save\nB-->>A: booked";
    for (text, options, path) in [
        (text, &[][..], "book, save, booked"),
        (text, &["expired"], "book, refused"),
        (&text.replace("-->>", "->>"), &[], "book, save, booked"),
        (&text.replace("B->>B: save", "A->>B: again"), &[], "book, refused, again, booked"),
        ("sequenceDiagram\nA->>B: m\nalt a\nalt b\nB-->>A: x\nend\nelse c\nB-->>A: y\nend", &[], "m, x"),
        ("sequenceDiagram\nrect red\nbreak b\nA->>B: x\nend\nend\nA->>B: y", &["b"], "x"),
    ] {
        assert_eq!(labels(&outline(text, options).expect(path)), path);
    }
}

#[test]
fn outline_keeps_arrow_styles_blocks_and_people() {
    let mermaid = "sequenceDiagram\nparticipant A\nactor B\npar\nA-)B: a\nB-->>A: b\nand\nA->>C: c\nend\n\
                   A<<->>C: d\nopt\nNote over A: e\nend";
    let plantuml = "@startuml\nactor B order 1\nparticipant C order 2\npar\nA ->> B: a\nreturn b\nelse\nA -> C: c\n\
                    end\nA <-> C: d\nopt\nnote over A: e\nend\n@enduml";
    for text in [mermaid, plantuml] {
        let Outline { lines, people, .. } = outline(text, &[]).expect(text);
        let trace = sequence::read(text)[0].figure().expect(text).trace;
        assert_eq!(people, [NodeId(1)]);
        assert!(lines.iter().all(|it| trace.label(it.event) == it.label), "{lines:?}");
        let styles = lines.iter().map(|it| (it.is_async, it.is_dashed, it.is_note, it.optional.len()));
        let plain = (false, false, false, 0);
        let meant =
            [(true, false, false, 0), (false, true, false, 0), plain, plain, plain, (false, false, true, 1)];
        assert_eq!(Vec::from_iter(styles), meant);
        let (block, pair) = (lines[0].parallel[0].0, lines[3].parallel[0].0);
        let parallel = Vec::from_iter(lines.iter().flat_map(|it| it.parallel.clone()));
        assert_eq!(parallel, [(block, 0), (block, 0), (block, 1), (pair, 0), (pair, 1)]);
        assert_ne!(block, pair);
    }
    assert_eq!(outline(NESTED, &[]).expect("a path").lines[1].alternative.as_deref(), Some("cached"));
}

#[test]
fn text_of_an_outline_gives_the_same_diagram_on_its_own() {
    let simple = "@startuml\nA -> B: x\nB -> B: y\n@enduml\n";
    for text in [
        NESTED.to_owned(),
        NESTED.replace('\n', "\r"),
        format!("# Notes\nProse\n```mermaid\n---\ntitle: T\n---\n{NESTED}```\nProse"),
        format!("{simple}{simple}"),
        simple.to_owned(),
        "Prose\n```plantuml\nA -> B: x\nB -> B: y\n```\nProse".to_owned(),
        "```\nparticipant A\nA -> B: x\n```\n\n```\nB -> C: y\n```".to_owned(),
    ] {
        let whole = outline(&text, &[]).expect(&text);
        let alone = outline(&whole.text, &[]).expect(&text);
        let lines = |it: &Outline| {
            Vec::from_iter(
                it.lines.iter().map(|line| (line.number - it.first_line, line.event, line.is_note)),
            )
        };
        assert_eq!((lines(&whole), labels(&whole)), (lines(&alone), labels(&alone)), "{text}");
        assert!(!whole.text.contains("Prose") && whole.text.contains("title") == text.contains("title"));
    }
    assert_eq!(outline(NESTED, &[]).expect("a path").text, NESTED);
}

#[test]
fn plantuml_that_is_also_a_figure_has_an_outline() {
    let text = "@startuml\nA -> B: x\nB --> A: y\n@enduml";
    assert!(outline(text, &[]).expect(text).lines[1].is_dashed);
    for figure in ["A -> B: x", "@startuml\nA -> B +2: x\n@enduml"] {
        assert!(sequence::read_with(figure, &Branches::new()).is_empty(), "{figure}");
    }
}

fn drawn(editor: &Editor) -> String {
    labels(&editor.outline().expect("an outline"))
}

#[test]
fn editor_keeps_branches_through_typing_saving_and_sharing() {
    let (notes, cached) = (format!("Prose\n```mermaid\n{NESTED}```\n"), "price, old price, show");
    let mut editor = Editor::with_diagrams(&notes, Stamps::Lamport);
    assert_eq!(editor.view().stamps, Stamps::None);
    editor.choose_branch(5, 0);
    assert_eq!((drawn(&editor).as_str(), editor.source()), (cached, notes.as_str()));
    editor.type_source(&format!("More\n{notes}"));
    editor.set_view(View { stamps: Stamps::Vector, ..editor.view() });
    assert!(editor.saved().contains("Prose") && !editor.shared().contains("Prose"));
    for text in [editor.saved(), editor.shared()] {
        let opened = Editor::with_diagrams(&text, Stamps::Lamport);
        assert_eq!((drawn(&opened).as_str(), opened.view().stamps), (cached, Stamps::Vector));
        assert!(opened.source().replace("%% view: vector\n", "").contains(NESTED));
        assert!(!opened.source().contains("branches"));
    }
    editor.add_lane();
    assert!(editor.outline().is_some() && editor.caption().0.contains("Only the shown branches"));
    editor.undo();
    assert_eq!(drawn(&editor), cached);
}

#[test]
fn diagram_from_the_lab_changes_only_the_branches_of_its_document() {
    let notes = format!("Prose\n```mermaid\n{NESTED}```\n");
    let mut editor = Editor::with_diagrams(&notes, Stamps::Lamport);
    let returned = |options: &[&str]| {
        let Outline { text, first_line, choices, .. } = outline(&notes, options).expect("a path");
        editor::with_choices(&text, first_line, &choices)
    };
    assert!(!editor.open_linked(&returned(&[])) && !editor.history().0);
    assert!(!editor.open_linked(&returned(&["timeout"])));
    assert_eq!((drawn(&editor).as_str(), editor.source()), ("price, look up, error, show", notes.as_str()));
    let mut other = Editor::with_diagrams("a -> b", Stamps::Lamport);
    assert!(other.open_linked(&returned(&["timeout"])));
    assert_eq!((drawn(&other), other.source()), (drawn(&editor), NESTED));
}
