//! Tests the conversion of Mermaid and PlantUML sequence diagrams to figures, its warnings, and its use in
//! the editor.

use lightcone_analysis::{Causality, Relation};
use lightcone_app::editor::{Editor, Stamps, View};
use lightcone_diagram::event_diagram::Target;
use lightcone_formats::notation::sequence::{self, Diagram};
use lightcone_formats::{Options, textbook};
use lightcone_import::import;

use super::Dice;
use crate::playground::drawn_runs::assert_runs_as_drawn;

fn mermaid(body: &str) -> String {
    format!("sequenceDiagram\n{body}")
}

/// Wraps `body` in a PlantUML document. The added comment stops the text from also being valid figure
/// notation.
fn plantuml(body: &str) -> String {
    format!("@startuml\n' a comment\n{body}\n@enduml")
}

/// Returns the only diagram in `text`. If it is valid, this also checks that it runs in the Lab.
fn only(text: &str) -> Diagram {
    let mut all = sequence::read(text);
    assert_eq!(all.len(), 1, "{text}");
    if let (Ok(figure), Ok(document)) = (all[0].figure(), all[0].document()) {
        assert_runs_as_drawn(&figure, document.source());
    }
    all.remove(0)
}

/// Converts a sequence diagram to figure notation, and returns its statements separated by `|`.
fn translation(text: &str) -> String {
    let document = only(text).document().unwrap_or_else(|mistakes| panic!("{text}\n{mistakes:?}"));
    let lines = document.source().lines().filter(|line| !line.starts_with('#') && !line.starts_with("wait"));
    Vec::from_iter(lines).join(" | ")
}

#[test]
fn every_arrow_style_converts_with_the_right_direction() {
    let meanings = ["A -> B: m", "B -> A: m", "A -x B: m", "B -x A: m", "A -> B +2: m | B -> A: m"];
    let of_mermaid = [
        r"-> --> ->> -->> -) --) ->>+ -->>- -|\ --// ()->>()",
        r"/|- \\--",
        "-x --x -x+",
        "",
        "<<->> <<-->>",
    ];
    let of_plantuml = [
        r"-> --> ->> -\ --// ->o o->o x-> -[#red]> -[#00f,bold]-> ->(10)",
        r"<- <<-- \\- o<- <-x <[#red]- (10)<-",
        "->x -->>x -x",
        "x<- x<<--",
        "<-> <<-->> o<->o",
    ];
    for (index, meaning) in meanings.iter().enumerate() {
        let tight = of_mermaid[index].split_whitespace().map(|arrow| mermaid(&format!("A{arrow}B: m")));
        let loose = of_mermaid[index].split_whitespace().map(|arrow| mermaid(&format!("A {arrow} B : m")));
        let others = of_plantuml[index].split(' ').map(|arrow| plantuml(&format!("A {arrow} B : m")));
        for text in tight.chain(loose).chain(others) {
            assert_eq!(translation(&text), format!("lanes A, B | {meaning}"), "{text}");
        }
    }
}

const MERMAID: [(&str, &str); 10] = [
    ("actor B as The<br/>Bank\nparticipant T\nT->>B: pay", r#"lanes "The Bank", T | T -> "The Bank": pay"#),
    (r#"participant "Big Shop" as S; S->>S: x"#, r#"lanes "Big Shop" | "Big Shop": x"#),
    (r#"participant D@{ "type": "database", "alias": "Disk" }"#, "lanes Disk"),
    ("participant a as Copy\nparticipant b as Copy", r#"lanes "Copy (a)", "Copy (b)""#),
    (
        "box Aqua Back end\nparticipant node-x1\nend\nLoop->>node-x1: m1 [1,0]",
        "lanes node-x1, Loop | Loop -> node-x1: m1 [1,0]",
    ),
    ("A->>B: one; B->>A: two; idle -> busy;", "lanes A, B | A -> B: one | B -> A: \"two; idle -> busy\""),
    ("A->>B: #35;1 &lt;T#gt; <b>List<T></b>", "lanes A, B | A -> B: #1 <T> <b>List<T></b>"),
    (
        "title: Größe\nÄ->>中: “x” & y\n中->>Ä:",
        r#"title "Größe" | lanes Ä, 中 | Ä -> 中: """x"" & y" | 中 -> Ä"#,
    ),
    ("Note over A,B: both\nnote left of B: thinks\nNote over A: VC = [1, 0]", "lanes A, B | B: thinks"),
    ("autonumber\naccDescr {\nx->>y: no\n}\ncreate actor B\nA->>B: m\ndestroy B", "lanes B, A | A -> B: m"),
];

const PLANTUML: [(&str, &str); 11] = [
    (
        "database \"Main\\nstore\" as S <<disk>> #red\nqueue Q as \"Jobs\" order -1\nactor Ann as A\nA -> S",
        r#"lanes Jobs, "Main store", Ann | Ann -> "Main store""#,
    ),
    (
        "A -> \"Far end\" as F ++ #gold: **go**\nF --> A --: done",
        r#"lanes A, "Far end" | A -> "Far end": go | "Far end" -> A: done"#,
    ),
    (
        "A->B++: a\nB->C: b\nactivate C\nreturn c\nreturn d\nreturn e",
        "lanes A, B, C | A -> B: a | B -> C: b | C -> B: c | B -> A: d | A -> B: e",
    ),
    ("autoactivate on\nA -> B\nB -> C\nC --> B\nreturn", "lanes A, B, C | A -> B | B -> C | C -> B | B -> A"),
    (
        "[-> A: in\nA ->]: out\n[<- A: left\nA <-? : right\nreturn",
        "lanes A | -> A: in | A ->: out | A ->: left | -> A: right | A ->",
    ),
    ("A -> B & C: all\nA ->x: x\nA -[hidden]> C", "lanes A, B, C, x | A -> B, C: all | A -> x: x"),
    (
        "hnote over A #red\nB -> C: no\nend\nend hnote\nA -> B\nnote left: aside",
        "lanes A, B | A: B -> C: no end | A -> B",
    ),
    (
        "skinparam a {\nb {\nc d\n}\n}\nlegend right\nx -> y\nendlegend\n/' x -> y\n'/\nA -> B: a\\\nb /' c '/",
        "lanes A, B | A -> B: ab",
    ),
    (
        "!theme plain\n!procedure $p()\nx -> y\n!endprocedure\n<style>\nx {\n</style>\n== One ==\n...\n|||\nA -> B",
        "lanes A, B | A -> B",
    ),
    (
        "title\nTwo\nlines\nend title\nbox \"In\"\nentity A\nend box\nref over A\nx -> y\nend ref\ncreate B",
        r#"title "Two lines" | lanes A, B"#,
    ),
    ("A -> B: a\n& B -> C: b\ngroup open\nC -> A", "lanes A, B, C | A -> B +2: a | B -> C: b | C -> A"),
];

#[test]
fn mermaid_and_plantuml_statements_convert_to_equivalent_figures() {
    for (body, meant) in MERMAID {
        assert_eq!(translation(&mermaid(body)), meant, "{body}");
    }
    for (body, meant) in PLANTUML {
        assert_eq!(translation(&plantuml(body)), meant, "{body}");
    }
}

#[test]
fn converting_loops_and_branches_keeps_one_execution_path_with_warnings() {
    let text = mermaid(
        "loop twice\nA->>+B: ask\nalt yes\nB->>A: yes\nelse no\nloop unseen\nB->>A: no\nend\nend\nend\n\
         break on failure\nA->>B: stop\nend\nopt later\nrect red\nA-xB: bye\nend\nend\nNote over A,B: over",
    );
    assert_eq!(translation(&text), "lanes A, B | A -> B: ask | B -> A: yes | A -x B: bye");
    let remarks = [
        "“loop twice” is drawn once (line 2).",
        "“alt yes” is taken, and “else no” is left out (line 4).",
        "“break on failure” is not taken, so its lines are left out (line 12).",
        "“opt later” is taken (line 15).",
        "Left out: activation (line 3); frames (line 16); notes over several lanes (line 20).",
        "An arrow that ends in a cross is a lost message (line 17).",
    ];
    assert_eq!(only(&text).remarks, remarks);
    let trace = only(&text).figure().expect("a figure").trace;
    assert_eq!(Vec::from_iter(trace.events().filter_map(|event| trace.line(event))), [3, 3, 5, 5, 17]);
    assert!(translation(&mermaid(&format!("A->>B: {}", "é".repeat(500)))).ends_with(&"é".repeat(500)));
    let long = only(&mermaid(&format!("A->>B: {}", "é".repeat(501))));
    assert_eq!(long.remarks, ["Left out: the ends of long labels (line 2)."]);
}

/// Returns the causal relation between the first events with each of the two labels.
fn relation(text: &str, labels: [&str; 2]) -> Relation {
    let document = only(text).document().expect("a figure");
    let trace = &document.figure().trace;
    let [one, other] = labels.map(|label| trace.events().find(|&it| trace.label(it) == label).expect(label));
    Causality::of(trace).relation(one, other)
}

#[test]
fn parallel_branches_are_concurrent() {
    let calls = mermaid("par\nC->>A: a\nA->>C: ra\nand\nC->>B: b\nB->>C: rb\nend\nC->>C: done");
    assert_eq!(relation(&calls, ["ra", "rb"]), Relation::Concurrent);
    assert_eq!(relation(&calls, ["rb", "done"]), Relation::Before);
    let ring = plantuml("par\nA -> B: a\nelse\nB -> C: b\nelse\nC -> A: c\nend\nC -> C: done");
    for pair in [["a", "b"], ["b", "c"], ["a", "c"]] {
        assert_eq!(relation(&ring, pair), Relation::Concurrent);
    }
    assert_eq!(relation(&ring, ["b", "done"]), Relation::Before);
}

#[test]
fn sequence_diagram_is_detected_when_embedded_in_other_text() {
    let body = "Shop->>Depot: Send parcel\nactivate Depot\nDepot->>Van: Deliver parcel [1,1,0]";
    let (of_mermaid, of_plantuml) = (mermaid(body), plantuml(body));
    for text in [
        body.to_owned(),
        format!("\u{feff}{}", of_mermaid.replace('\n', "\r\n")),
        of_plantuml.replace('\n', "\r"),
        format!("---\nconfig:\n  theme: dark\n---\n%%{{init: {{\n'a': 1 }}\n}}%%\n%% why\n{of_mermaid}"),
        format!(
            "# Notes\n```mermaid\ngraph LR\nA --> B\n```\n> ~~~mermaid\n> {}\n> ~~~\nProse",
            of_mermaid.replace('\n', "\n> ")
        ),
        format!("```plantuml\n/' a licence '/\n{of_plantuml}\n```"),
        format!("Prose\n```\n{of_plantuml}\n```\nProse"),
        format!("= Notes\n[plantuml, svg]\n....\n{body}\n....\nProse"),
        format!("<p>Prose</p>\n<pre class=\"mermaid\">\n{of_mermaid}\n</pre>\n<p>Prose</p>"),
    ] {
        let meant =
            "lanes Shop, Depot, Van | Shop -> Depot: Send parcel | Depot -> Van: Deliver parcel [1,1,0]";
        assert_eq!(translation(&text), meant, "{text}");
        let refusal = import(text.as_bytes(), &Options::default()).expect_err(&text).0;
        assert!(refusal.contains("diagram, not a log"), "{refusal}");
    }
    assert!(import(body.replace("activate Depot\n", "").as_bytes(), &Options::default()).is_err());
    let figure = "Shop -> Depot: Send parcel\nDepot -> Van: Deliver parcel\nVan -> Shop: done";
    assert!(
        import(figure.as_bytes(), &Options::default())
            .expect_err(figure)
            .0
            .contains("the source of a figure")
    );
    let mention = "a {\"a\":1}\nsequenceDiagram\nb {\"a\":1, \"b\":1}\nreads\n";
    assert!(import(mention.as_bytes(), &Options::default()).is_ok());
}

#[test]
fn syntax_errors_and_other_diagram_types_are_rejected_with_a_line_number() {
    let crowd = Vec::from_iter((0..65).map(|nth| format!("participant p{nth}"))).join("\n");
    for (text, line, says) in [
        (mermaid("A->>B: x\nA=>B: y"), 3, "`A->>B: text`"),
        (mermaid("A->>B: x\nalt a\nelse b"), 3, "“alt a” is not closed"),
        (mermaid("A->>B: x\nend"), 3, "is outside any block"),
        (mermaid(""), 1, "no participant"),
        (mermaid(&crowd), 66, "more than 64"),
        (plantuml("A -> B\nnote left\nA -> B"), 4, "`end note`"),
        (plantuml("$call(A, B)"), 3, "macros"),
        (plantuml("return x"), 3, "no message"),
        ("flowchart LR\nA --> B".to_owned(), 1, "another kind of Mermaid"),
        ("```mermaid\nstateDiagram-v2\nA --> B: send\n```".to_owned(), 2, "another kind of Mermaid"),
        (plantuml("A --> B: send\n[*] --> A"), 4, "another kind of PlantUML"),
        (plantuml("class A {\n}\nA --> B"), 3, "another kind of PlantUML"),
        ("@startmindmap\n* root\n@endmindmap".to_owned(), 1, "another kind of PlantUML"),
    ] {
        let mistake = only(&text).document().expect_err(&text).remove(0);
        assert!(mistake.line == line && mistake.says.contains(says), "{text}: {mistake}");
        assert!(import(text.as_bytes(), &Options::default()).is_err(), "{text}");
    }
}

#[test]
fn native_figure_notation_is_not_converted() {
    let framed =
        ["@startuml\na -> a: x\nb -> a +2: y\n@enduml", "a->>+b: x; y", "note -> loop: x\nloop crashes"];
    for source in super::guide().into_iter().chain(framed) {
        assert!(sequence::read(source).is_empty(), "{source}");
    }
    assert_eq!(translation("```\n@startuml\na -> a: x\n@enduml\n```"), " |  | a -> a: x |  | ");
    assert_eq!(translation("@startuml\na -> b--: x\n@enduml"), "lanes a, b | a -> b: x");
}

#[test]
fn parse_errors_in_randomly_mutated_diagrams_have_valid_line_numbers() {
    let mut dice = Dice::new(1);
    let signs = Vec::from_iter("\n\"“;:#&<>-[]{}()\\'!x é\u{1b}".chars());
    let texts =
        MERMAID.iter().map(|(body, _)| mermaid(body)).chain(PLANTUML.iter().map(|(body, _)| plantuml(body)));
    for text in texts {
        for _ in 0..100 {
            let mut letters = Vec::from_iter(text.chars());
            for _ in 0..3 {
                let at = dice.below(letters.len());
                letters[at] = signs[dice.below(signs.len())];
            }
            let text = String::from_iter(letters);
            for mistake in sequence::read(&text).iter().filter_map(|it| it.document().err()).flatten() {
                assert!((1..=text.lines().count()).contains(&(mistake.line as usize)), "{text}: {mistake}");
                assert!(!mistake.says.contains('\u{1b}'), "{text}");
            }
        }
    }
}

#[test]
fn editor_keeps_mermaid_source_until_the_first_graphical_edit() {
    let notes = "```mermaid\nsequenceDiagram\nA->>B: one\n```\n```mermaid\nsequenceDiagram\nloop\nC->>D: two\nend\n```\n";
    let mut editor = Editor::with_diagrams(notes, Stamps::Lamport);
    editor.choose_diagram(1);
    editor.select(Some(Target::Event(0)));
    assert_eq!((editor.source(), editor.selected_line()), (notes, Some(8)));
    editor.set_view(View { stamps: Stamps::Vector, ..editor.view() });
    let viewed = editor.source().to_owned();
    assert_eq!(viewed, notes.replace("loop", "%% view: vector\nloop"));
    assert_eq!(editor.diagram().lanes, ["C", "D"]);
    editor.add_lane();
    assert!(editor.diagrams().is_empty() && editor.source().contains("C -> D: two"), "{}", editor.source());
    assert_eq!((editor.view().stamps, editor.diagram().lanes.len()), (Stamps::Vector, 3));
    editor.undo();
    assert!(editor.source() == viewed && editor.diagram().lanes == ["C", "D"]);
}

#[test]
fn view_is_stored_as_a_comment_in_the_language_of_the_diagram() {
    for (before, after) in [
        ("sequenceDiagram\nA->>B: x\n", "sequenceDiagram\n%% view: vector\nA->>B: x\n"),
        ("# view: none\nsequenceDiagram\nA->>B: x\n", "sequenceDiagram\n%% view: vector\nA->>B: x\n"),
        ("@startuml\nA -> B: x\n@enduml\n", "@startuml\n' view: vector\nA -> B: x\n@enduml\n"),
        (
            "---\ntitle: T\n---\nsequenceDiagram\nA->>B: x\n",
            "---\ntitle: T\n---\nsequenceDiagram\n%% view: vector\nA->>B: x\n",
        ),
        (
            "> ```mermaid\n> sequenceDiagram\n> A->>B: x\n> ```\n",
            "> ```mermaid\n> sequenceDiagram\n> %% view: vector\n> A->>B: x\n> ```\n",
        ),
        ("A -> B: x\n", "# view: vector\nA -> B: x\n"),
    ] {
        let mut editor = Editor::with_diagrams(before, Stamps::None);
        for stamps in [Stamps::Lamport, Stamps::Vector] {
            editor.set_view(View { stamps, ..editor.view() });
        }
        assert_eq!((editor.source(), editor.mistakes().len()), (after, 0));
        assert_eq!(Editor::with_diagrams(&editor.shared(), Stamps::None).view().stamps, Stamps::Vector);
    }
}

#[test]
fn automatic_names_are_cut_after_a_word() {
    let short = |name| lightcone_app::titles::shortened(name, 14);
    assert_eq!(short(" Shop, Bank, Bo "), "Shop, Bank, Bo");
    assert_eq!(short("Shop, Bank, Books"), "Shop, Bank…");
    assert_eq!(short("A Größenwahnsinniger"), "A Größenwahns…");
}

#[test]
fn read_write_history_in_textbook_notation_is_detected_in_the_editor_source() {
    let source = "# view: vector\nlanes P, Q, R\nA: W(x)a W(x)b\nB: R(x)b from 1 to 2";
    assert_eq!(textbook::in_source(source).as_deref(), Some("\n\nA: W(x)a W(x)b\nB: R(x)b from 1 to 2"));
    for source in super::guide().into_iter().chain(["a: write(x)", "a: W(x)1\nb: waits"]) {
        assert_eq!(textbook::in_source(source), None, "{source}");
    }
}

#[test]
fn several_diagrams_never_merge() {
    let [one, two] = ["A -> B: x", "B -> C: y"].map(|body| format!("@startuml\n{body}\n@enduml\n"));
    for text in [
        format!("{one}{two}"),
        format!("# One\n```plantuml\n{one}```\n# Two\n```plantuml\n{two}```"),
        format!("{one}@startuml\nC <- B: y\n@enduml"),
        format!("{one}@startuml\nB -> C +2: y\n@enduml"),
        "```\nparticipant A\nA -> B: x\n```\n\n```\nB -> C: y\n```".to_owned(),
    ] {
        let messages = |diagram: &Diagram| diagram.figure().expect(&text).trace.messages();
        assert_eq!(Vec::from_iter(sequence::read(&text).iter().map(messages)), [1, 1], "{text}");
    }
}

#[test]
fn figure_in_a_plantuml_frame_keeps_its_crossing_and_self_addressed_messages() {
    for (line, has_remark) in [("A -> B: a & B -> A: b", true), ("B -> B: think", false)] {
        let text = format!("@startuml\nA -> B: first\n{line}\n@enduml");
        let diagram = sequence::read_with(&text, &Default::default()).remove(0);
        let figure = lightcone_formats::notation::read(&text).expect(line);
        assert_eq!(diagram.figure().expect(line).trace.hash(), figure.trace.hash(), "{line}");
        assert_eq!(diagram.remarks.concat().contains("line 3 joins two messages"), has_remark, "{line}");
    }
    assert!(sequence::read("@startuml\nA -> B: x\nB --> A: y\n@enduml").is_empty());
}

#[test]
fn angle_brackets_that_are_not_tags_stay_in_labels() {
    for label in ["ACCEPT <b, v>", "<i, v>", "Vec<&str>", "Map<S,T>", "Option<U>", "if a<b and c>d", "<size>"]
    {
        for text in [mermaid(&format!("A->>B: {label}")), plantuml(&format!("A -> B: {label}"))] {
            assert_eq!(translation(&text), format!("lanes A, B | A -> B: {label}"));
            assert_eq!(only(&text).remarks, [""; 0], "{text}");
        }
    }
}

#[test]
fn less_common_syntax_is_read_as_mermaid_and_plantuml_read_it() {
    for (text, meant) in [
        (mermaid("Class A->>B: hi\nStyle Engine-xB: x"), r#""Class A" -> B: hi | "Style Engine" -x B: x"#),
        (mermaid("A->>B: m\nstyle node-x1 fill:red\nlink node-x1: url"), "lanes A, B, node-x1 | A -> B: m"),
        (mermaid("A->>B: #infin; #le; #Delta; #eacute; &#x2192;"), "∞ ≤ Δ é →"),
        (mermaid("opt\nNote Right Of A: n\nend # c"), "A: n"),
        (mermaid("Note over B: v = 1\nNote over B: v = [1, 0]"), "lanes B | B: v = 1"),
        (plantuml("A -> B: <U+221E> <color:red><b>now</b></color>"), "A -> B: ∞ now"),
        (plantuml("A ->X B: m\nA ->X ++: n"), "A -x B: m | A -> X: n"),
        (plantuml("A -> B: m\nB ++\nB -> C\nreturn r"), "B -> A: r"),
        (plantuml("note over A\n```\nx\n```\nend note\nA -> B"), "A: ``` x ``` | A -> B"),
    ] {
        assert!(translation(&text).ends_with(meant), "{text}\n{}", translation(&text));
    }
}

#[test]
fn plantuml_variables_and_macros_are_expanded() {
    for (body, meant) in [
        ("!$BUSY = \"#36A\"\nA -> B ++ $BUSY : m\nreturn r", "A -> B: m | B -> A: r"),
        ("!include x\nactor A $C\nA -> B ++ $C : m\nnote over B $C: n", "lanes A, B | A -> B: m | B: n"),
        ("!define RED #f00\n!define DB Store\nA -> DB ++ RED: DBA", "A -> Store: DBA"),
        (
            "!$n = 1\n!$n ?= 5\n!$m = \"v\" + $n\n!$n = $n + 1\nA -> B: $m $n $5 $other",
            "A -> B: v1 2 $5 $other",
        ),
        (
            "!procedure $ask($a, $b, $m=\"hi\")\n$a -> $b: $m\nreturn ok\n!endprocedure\n$ask(A, \"B\")",
            "A -> B: hi | B -> A: ok",
        ),
        (
            "!definelong ASK(x)\nA -> x: m\n!enddefinelong\n!define F(x) f of x\nASK(B)\nB -> A: F(1)",
            "A -> B: m | B -> A: f of 1",
        ),
        ("!function $v($x) !return \"v\" + $x\nA -> B: $v(2)%newline()now", "A -> B: v2 now"),
        (
            "!$e = \"b\"\n!if ($e == \"a\")\nA -> B: a\n!elseif $e == \"b\"\nA -> B: b\n!else\nA -> B: c\n!endif",
            "B | A -> B: b",
        ),
        (
            "!include x\n!ifdef X\n!$m = \"a\"\n!else\n!$m = \"b\"\nA -> B: no\n!endif\nA -> B: $m",
            "B | A -> B: a",
        ),
        ("!include x\nactor A AWS_COLOR\nA -> B ++ AWS_COLOR: m", "lanes A, B | A -> B: m"),
        ("note over A\n!urgent\nend note", "A: !urgent"),
        ("!$data = {\n\"a\": [1]\n}\nA -> B", "A -> B"),
        ("!include x\nparticipant \"$PrinterIMG()\\nTicket printer\" as p", "lanes \"Ticket printer\""),
        ("!include <awslib/Lambda>\nLambdaParticipant(f, \"Resize\", \"x\")\nA -> f", "A -> Resize"),
        (
            "!include <C4/C4_Sequence>\nPerson(u, \"Ann\")\nContainerDb(d, \"DB\")\nRel(u, d, \"a, b\")\nSHOW_LEGEND()",
            "Ann -> DB: a, b",
        ),
    ] {
        let translation = translation(&plantuml(body));
        assert!(translation.ends_with(meant), "{body}\n{translation}");
    }
    let doubling = format!("!$a = \"x\"\n{}A -> B", "!$a = $a + $a\n".repeat(40));
    for (body, says) in [("!procedure $p()\n$p()\n!endprocedure\n$p()", "20 deep"), (&doubling, "too much")] {
        assert!(only(&plantuml(body)).document().expect_err(says)[0].says.contains(says), "{says}");
    }
}

#[test]
fn only_the_destroying_message_arrives_despite_its_cross() {
    for (text, meant) in [
        (mermaid("create participant B\nA->>B: m\ndestroy B\nA-xB: end\nA-xC: x"), "A -> B: end | A -x C: x"),
        (mermaid("destroy A\nNote over B: n\nA--xB: end"), "A -> B: end"),
        (mermaid("destroy C\nA-xB: x"), "A -x B: x"),
        (plantuml("A ->x B !!: end"), "A -> B: end"),
    ] {
        assert!(translation(&text).ends_with(meant), "{text}\n{}", translation(&text));
    }
}

#[test]
fn removing_markup_keeps_the_meaning() {
    for (label, meant) in [
        ("fetch 10<sup>3</sup> rows", "fetch 10³ rows"),
        ("2<SUP>k</SUP> x<sub>1</sub>2 t<sub>max</sub>", "2^(k) x₁2 t_(max)"),
        ("pay <s>10</s>12", "pay ~~10~~12"),
        ("//very slow// GET http://a//b __now__", "very slow GET http://a//b now"),
        ("[[https://a.example{tip} docs]] [[1, 2]]", "docs [[1, 2]]"),
        ("<:lock:> <#red$key> <$key,scale=2> open<$key>", "open"),
    ] {
        assert_eq!(
            translation(&plantuml(&format!("A -> B: {label}"))),
            format!("lanes A, B | A -> B: {meant}")
        );
    }
    let text = mermaid("participant A as fa:fa-user <img src='a.png'/> Ann\nA->>B: 10<sup>3</sup>");
    assert_eq!(translation(&text), "lanes Ann, B | Ann -> B: 10³");
}

#[test]
fn unusual_spaces_count_as_spaces() {
    let texts = MERMAID.iter().map(|it| mermaid(it.0)).chain(PLANTUML.iter().map(|it| plantuml(it.0)));
    for text in texts {
        for space in ["\u{a0}", "\u{202f}", "\u{3000}", " \u{200b}"] {
            assert_eq!(translation(&text.replace(' ', space)), translation(&text));
        }
    }
}

#[test]
fn every_omission_gets_a_remark() {
    for (text, says) in [
        (plantuml("A -> B: <&key> open"), "styling"),
        (plantuml("participant A <<leader>>"), "styling"),
        (mermaid(&format!("participant A as {}", "n".repeat(600))), "long names"),
        (mermaid("%% Made by Lightcone. Mermaid draws\nA->>B: m"), "crossings"),
        (format!("```mermaid\ngraph LR\nA --> B\n```\n{}", mermaid("A->>B: m")), "other kinds"),
        (mermaid(&format!("A->>B: m\nB->>A: {}", "x".repeat(sequence::MAX_BYTES))), "after line 2 "),
    ] {
        let remarks = only(&text).remarks;
        assert!(remarks.concat().contains(says), "{says}: {remarks:?}");
    }
}

#[test]
fn only_a_note_that_calculates_the_preceding_timestamp_is_not_an_event() {
    for (note, is_event) in [
        ("B: on receipt: max(0, 1) + 1 = 2", false),
        ("B: LC_B = max(0,1)+1 = 2", false),
        ("B: receives bid from A, max([0,0], [1,0]) → [1,1]", false),
        ("A: on send: 0 + 1 = 1", false),
        ("A: max(0, 1) + 1 = 2", true),
        ("C: max(0, 1) + 1 = 2", true),
        ("B: bid = max(3, 5) + 1 = 6", true),
        ("B: local event: 2 + 1 = 3", true),
        ("B: max(3, 5) = 5", true),
        ("B: writes x at max(0, 1) + 1", true),
    ] {
        let diagram = only(&mermaid(&format!("A->>B: bid\nNote over {note}")));
        assert_eq!(diagram.figure().expect(note).trace.len(), 2 + usize::from(is_event), "{note}");
        assert_eq!(diagram.remarks.concat().contains("calculate"), !is_event, "{note}");
    }
}

#[test]
fn only_par2_chains_the_hops_of_a_relay() {
    let hops = "A -> B: a\nelse\nB -> C: b\nelse\nC -> D: c\nelse\nE -> F: e\nend";
    let row = plantuml(&format!("par2\n{hops}"));
    assert_eq!(relation(&row, ["a", "c"]), Relation::Before);
    assert_eq!(relation(&row, ["a", "e"]), Relation::Concurrent);
    assert!(only(&row).remarks.concat().contains("relay"));
    for body in [
        &format!("par\n{hops}"),
        "par2\nA -> B: a\nelse\nB -> A: b\nend",
        "par2\nA ->x B: a\nelse\nB -> C: b\nend",
    ] {
        assert_eq!(relation(&plantuml(body), ["a", "b"]), Relation::Concurrent, "{body}");
    }
}

#[test]
#[ignore = "slow"]
fn oversized_diagrams_are_shortened_or_refused() {
    let long = "x".repeat(200_000);
    for text in [
        plantuml(&format!("A -> B {}: {long}", "+".repeat(100_000))),
        plantuml(&format!("A -> B: {long}\n{}", "activate B\n".repeat(4_900))),
        mermaid(&format!("participant A as {long}\n{}", "A->>B: m\n".repeat(1_000))),
        mermaid(&"A->>B: a label that needs extra room\n".repeat(2_600)),
    ] {
        assert!(only(&text).document().expect("a figure").source().len() < sequence::MAX_BYTES);
    }
    for (text, says) in [
        (mermaid(&format!("{}A->>B: m\n{}", "opt;".repeat(50_000), "end;".repeat(50_000))), "too many"),
        (
            mermaid(&format!("{}{}", "par\nA->>B: m\nand\n".repeat(1_240), "end\n".repeat(1_240))),
            "nested more than 100",
        ),
        (
            mermaid(&format!("par\n{}end", "A->>B: m\nand\nB->>A: m\nand\n".repeat(620))),
            "more than 1000 messages",
        ),
        (mermaid(&"A->>B: m;".repeat(6_000)), "more than 5000 messages"),
        (plantuml(&format!("A -> {long}\n{}", "return\n".repeat(4_900))), "shorten it"),
    ] {
        assert!(only(&text).document().expect_err(says)[0].says.contains(says), "{says}");
    }
}
