//! Checks the corners of Mermaid's and PlantUML's grammars, and of names and quotes in any notation.
//!
//! The rows of `MERMAID` and `PLANTUML` give the participants and messages that Mermaid 13.0.0 and PlantUML
//! 1.2026.5 read.

use lightcone_app::editor::{Editor, Stamps};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_formats::notation::sequence::{self, Branches, Diagram};
use lightcone_formats::notation::{self, source::Document};

/// Lists the lanes, and then each message as `A>B label` and each local event as `A label`.
fn summary(trace: &Trace) -> String {
    let mut parts = vec![trace.names().join(",")];
    for event in trace.events().filter(|event| trace.kind(*event) != EventKind::Receive) {
        let sent = trace.message_ids().filter(|message| trace.sent(*message) == Some(event));
        let receivers: String =
            sent.map(|message| format!(">{}", trace.name(trace.receiver(message)))).collect();
        parts.push(format!("{}{receivers} {}", trace.name(trace.node(event)), trace.label(event)));
    }
    parts.join(" | ")
}

fn diagram(text: &str) -> Diagram {
    sequence::read_with(text, &Branches::new()).into_iter().next().unwrap_or_else(|| panic!("{text}"))
}

fn read(text: &str) -> String {
    summary(&diagram(text).figure().unwrap_or_else(|mistakes| panic!("{text}\n{mistakes:?}")).trace)
}

fn plantuml(body: &str) -> String {
    format!("@startuml\n{body}\n@enduml\n")
}

const ONE: &str = "A,B | A>B x";

const MERMAID: &[(&str, &str)] = &[
    // The header's line.
    (" autonumber\nA->>B: x", ONE),
    ("; autonumber\nA->>B: x", ONE),
    ("%% why\nA->>B: x", ONE),
    (" participant B\nA->>B: x", "B,A | A>B x"),
    // Comments and directives.
    ("\n% A->>C: no\nA->>B: x", ONE),
    ("\nA->>B: x; # why; B->>A: no", ONE),
    ("\nA->>B: x\n%% lightcone: a; B->>A: no %%{ #", ONE),
    ("\nloop daily # why; A->>C: no\nA->>B: x\nend", ONE),
    ("\nA->>B: 100%% sure", "A,B | A>B 100%% sure"),
    ("\n%%{wrap}%% A->>B: x %%{wrap}%%", ONE),
    ("\n%%{init: {\n\"theme\": \"dark\"}\n}%% A->>B: x", ONE),
    ("\naccTitle: a; A->>C: no\nA->>B: x", ONE),
    ("\naccdescr { a: b\nA->>C: no\n} A->>B: x", ONE),
    // Semicolons and quotes.
    ("\nA->>B: R&D; B->>A: y", "A,B | A>B R&D | B>A y"),
    ("\nA->>B: \"x\" & \"y\"", "A,B | A>B \"x\" & \"y\""),
    // Participants.
    ("\nparticipant A as Ann # why\nA->>B: x", "Ann,B | Ann>B x"),
    ("\nparticipant A as Say \"hi\"\nA->>B: x", "Say \"hi\",B | Say \"hi\">B x"),
    ("\nparticipant A as user@{x}\nparticipant a+b", "user@{x},a+b"),
    ("\nparticipant A@{ \"type\": \"queue\", \"alias\": \"Jobs, EU; \\\"new\\\"\" }", "Jobs, EU; \"new\""),
    ("\nparticipant A@{ alias: 'It''s' }; A->>B: x", "It's,B | It's>B x"),
    ("\nparticipant A@{\ntype: database\nalias: Orders, EU\n}", "Orders, EU"),
    ("\nparticipant A@{\nalias: Inner\n} as Outer", "Outer"),
    ("\nlink C: Docs @ https://c.example\nA->>B: x", "C,A,B | A>B x"),
    // Keywords before something that looks like an arrow.
    ("\nalt ok\nA->>B: x\nelse --> retry: later\nA->>B: y\nend", ONE),
    ("\nopt --dry-run not set\nA->>B: x\nend", ONE),
    ("\nopt -x given: yes\nA->>B: x\nend", ONE),
    ("\npar -> a: b\nA->>B: x\nand -> c: d\nA->>C: y\nend", "A,B,C | A>B x | A>C y"),
    ("\ntitle --> a: b\nA->>B: x", ONE),
    ("\nloop a\nloop b\nA->>B: x\nend end B->>A: y", "A,B | A>B x | B>A y"),
    (
        "\nlink->>optimizer: x\nendpoint->>link: y",
        "link,optimizer,endpoint | link>optimizer x | endpoint>link y",
    ),
];

const PLANTUML: &[(&str, &str)] = &[
    // These are also valid in the figure notation.
    ("A -> B & C: x", "A,B,C | A>B>C x"),
    ("A -> B: one\\ntwo", "A,B | A>B one two"),
    ("A -> B #red: x", ONE),
    ("A -> B**: x", ONE),
    ("A -> B: x # y", "A,B | A>B x # y"),
    // Statements.
    ("A <- B & C: x", "A,B,C | B>A>C x"),
    ("A -> B ++: a\\\\nb #65;", "A,B | A>B a\\nb #65;"),
    ("' why \\\nA -> C: no\nA -> B: x", ONE),
    ("A -> B: x\n@pause\nA -> C: no\n@unpause\n@newpage", ONE),
    ("participant \"One\" as A\nparticipant \"Two\" as A ORDER 1", "One"),
    ("A -> B: x\nparticipant A\nC -> A: y", "B,A,C | A>B x | C>A y"),
    ("A -> B: x\nactor A as \"Z\" order -5\nB -> C: y", "B,A,C | A>B x | B>C y"),
    ("A -> B: x\ncreate A", ONE),
    ("ref over C, \"a:b\"\nA -> D: no\nend ref", "C,a:b"),
    ("A -> B: x\ndestroy C", "A,B,C | A>B x"),
    ("hide unlinked\nactor C\nactor D\nA -> B: x\nactivate D", "D,A,B | A>B x"),
    ("opt --\nA -> B: x\nend", ONE),
    ("legend\n```\nendlegend\nnote over A #red-blue\n```\nend note", "A | A ```"),
    ("rotate\nsprite s <svg viewBox=\"0 0 1 1\">\n<path d=\"M0 0\"/>\n</svg>\nA -> B: x", ONE),
    // Conditions.
    ("!$v = \"b\"\n!if ($v == \"a\") || ($v == \"c\")\nA -> C: no\n!else\nA -> B: x\n!endif", ONE),
    ("!$n = 1\n!if $n > 2\nA -> C: no\n!elseif $n >= 1 && %not(\"\")\nA -> B: x\n!endif", ONE),
    ("!ifdef X\nA -> C: no\n!else\nA -> B: x\n!endif", ONE),
    ("!if %variable_exists(\"$x\") || $x == \"a|b\"\nA -> C: no\n!endif\nA -> B: x", ONE),
    // Loops.
    ("!foreach $r in [\"R1\", \"R2\"]\nA -> $r: x\n!endfor", "A,R1,R2 | A>R1 x | A>R2 x"),
    (
        "!foreach $r in %splitstr(\"B,C\", \",\")\n!foreach $n in [1, 2]\nA -> $r: $n\n!endfor\n!endfor",
        "A,B,C | A>B 1 | A>B 2 | A>C 1 | A>C 2",
    ),
    ("!$i = 0\n!while $i < 2\n!$i = $i + 1\nA -> R$i: x\n!endwhile", "A,R1,R2 | A>R1 x | A>R2 x"),
    ("!$d = {\"B\": [1, 2]}\n!foreach $r in $d\nA -> $r: x\n!endfor", ONE),
    // Values.
    ("!$a = 2 * (3 + 4) - 10 / 3\n!$b = 1 + 2 + \"x\"\nA -> B: $a $b", "A,B | A>B 11 3x"),
    ("!$d = {\n\"to\": \"B\", \"all\": [1, 2]\n}\nA -> $d.to: $d.all[1]", "A,B | A>B 2"),
    ("A -> B: %upper(\"a\")%strlen(\"abc\")%substr(\"abc\", 1, 1)", "A,B | A>B A3b"),
    // Macros.
    ("!define F(a, m) A -> a: m\nF(B, get [0)", "A,B | A>B get [0"),
    (
        "!define F(a) A -> a##1: 1 + 2\n!define F(a, b) a -> b: y\nF(B)\nF(B1, A)",
        "A,B1 | A>B1 1 + 2 | B1>A y",
    ),
    ("!unquoted procedure $p($m)\nA -> B: $m\n!endprocedure\n$p(a + b)", "A,B | A>B a + b"),
    ("!$t = \"x\"\n!procedure $p()\n!local $t = \"no\"\n!endprocedure\n$p()\nA -> B: $t", ONE),
    (
        "!procedure $p($n)\n!if $n > 0\nA -> B: $n\n$p($n - 1)\n!endif\n!endprocedure\n$p(2)",
        "A,B | A>B 2 | A>B 1",
    ),
    ("!function $f($a)\n!if $a > 1\n!return \"no\"\n!endif\n!return \"x\"\n!endfunction\nA -> B: $f(1)", ONE),
];

#[test]
fn diagrams_are_read_as_their_own_parsers_read_them() {
    let mermaid = MERMAID.iter().map(|(body, meant)| (format!("sequenceDiagram{body}\n"), meant));
    for (text, meant) in mermaid.chain(PLANTUML.iter().map(|(body, meant)| (plantuml(body), meant))) {
        assert_eq!(read(&text), *meant, "{text}");
        assert_eq!(read(&format!("\u{feff}{}", text.replace('\n', "\r\n"))), *meant, "{text}");
    }
}

#[test]
fn mermaid_that_its_own_parser_refuses_or_cuts_keeps_opening_whole() {
    for (body, meant) in [
        ("Loop->>B: x", "Loop,B | Loop>B x"),
        ("loop daily\nEnd User->>B: x\nend", "End User,B | End User>B x"),
        ("loop daily\noption ->> B: x\nend", "option,B | option>B x"),
        ("A->>B: order #12 paid", "A,B | A>B order #12 paid"),
        ("A->>B: save; then notify", "A,B | A>B save; then notify"),
    ] {
        assert_eq!(read(&format!("sequenceDiagram\n{body}")), meant);
    }
}

#[test]
fn unsupported_construct_is_named_with_its_line() {
    let unknown_loop = "!include lanes.puml\n!foreach $r in $replicas\nA -> $r: no\n!endfor";
    for (body, says) in [
        (unknown_loop, "loops over unknown values (line 3)"),
        ("!include lanes.puml", "included files (line 2)"),
        ("title %date()", "functions (line 2)"),
    ] {
        let text = plantuml(&format!("{body}\nA -> B ++: x"));
        assert_eq!(read(&text), ONE);
        assert!(diagram(&text).remarks.concat().contains(says), "{:?}", diagram(&text).remarks);
    }
    for (body, line, says) in [
        ("!include lanes.puml", 2, "included files are not supported"),
        ("!while 1\n!endwhile", 2, "too much text"),
        ("A -> B\n!foreach $r in [1]", 3, "add `!endfor`"),
    ] {
        let mistake = diagram(&plantuml(body)).figure().expect_err(body).remove(0);
        assert!(mistake.line == line && mistake.says.contains(says), "{mistake}");
    }
}

#[test]
fn stored_choice_of_a_preprocessor_condition_still_applies() {
    let text = plantuml("!ifdef DEBUG\nA -> B: trace\n!else\nA -> B: x\n!endif");
    let editor = Editor::with_diagrams(&format!("{text}\n# branches: 2=1"), Stamps::None);
    assert_eq!(summary(&editor.figure().expect("a figure").trace), "A,B | A>B trace");
}

#[test]
fn diagram_after_the_first_mib_is_located() {
    let prose = "A line of prose.\n".repeat(70_000);
    for block in ["mermaid\nsequenceDiagram\nA->>B: x", "plantuml\n@startuml\nA -> B: x\n@enduml"] {
        let mistake = diagram(&format!("{prose}```{block}\n```\n")).figure().expect_err(block).remove(0);
        assert!(mistake.line == 70_002 && mistake.says.contains("first MiB"), "{mistake}");
    }
    assert!(sequence::read(&format!("{prose}sequenceDiagram\n")).is_empty());
}

#[test]
fn composed_and_decomposed_letters_name_the_same_thing() {
    let names = [
        ("Zo\u{eb}", "Zoe\u{308}"),
        ("Vi\u{1ec7}t", "Vie\u{323}\u{302}t"),
        ("\u{439}", "\u{438}\u{306}"),
        ("\u{304c}", "\u{304b}\u{3099}"),
        ("\u{d55c}", "\u{1112}\u{1161}\u{11ab}"),
    ];
    for (first, later) in names.into_iter().flat_map(|(one, other)| [(one, other), (other, one)]) {
        let meant = format!("{first},B | B>{first} x");
        let source = format!(
            "lanes {first}, B\nB -> {later} as {first}1: x\n{later} receives {later}1\ncut C: {later} 1"
        );
        assert_eq!(summary(&notation::read(&source).expect(&source).trace), meant);
        assert_eq!(read(&format!("sequenceDiagram\nparticipant {first}\nB->>{later}: x")), meant);
        assert_eq!(read(&plantuml(&format!("participant {first}\nB -> {later}: x"))), meant);
    }
    let others = notation::read("Zo\u{e9} -> Zoe\u{308}").expect("two lanes");
    assert_eq!(others.trace.nodes(), 2);
}

#[test]
fn label_keeps_its_double_quotes_through_import_and_editing() {
    let label = "write x <1> & \"y\" # z";
    for text in [format!("sequenceDiagram\nA->>B: {label}"), plantuml(&format!("A -> B: {label}"))] {
        assert_eq!(read(&text), format!("A,B | A>B {label}"));
        let converted = diagram(&text).document().expect("a figure");
        assert_eq!(Document::read(converted.source()).expect("a figure").label(0), label);
    }
    let typed = notation::source::Edit::Label(0, label.to_owned());
    let (edited, _) = Document::read("A -> B").expect("a figure").edited(&typed).expect("a valid edit");
    assert_eq!(edited.label(0), label);
}

#[test]
fn line_ends_may_be_mixed() {
    for (head, arrow) in [("sequenceDiagram", "->>"), ("@startuml\nautonumber", "->")] {
        let text = format!("{head}\r\nA{arrow}B: x\rB{arrow}A: y\nA{arrow}C: z\r");
        assert_eq!(read(&text), "A,B,C | A>B x | B>A y | A>C z");
        let kept = diagram(&text).outline().expect("an imported diagram").text;
        assert_eq!(kept.lines().count(), head.lines().count() + 3, "{kept:?}");
    }
}

#[test]
fn only_the_top_level_of_front_matter_has_the_title() {
    let name = |keys: &str| diagram(&format!("---\n{keys}\n---\nsequenceDiagram\nA->>B: x")).name;
    assert_eq!(name("config:\n  theme:\n    title: red\ntitle: Shop"), "Shop");
    assert_eq!(name("  title: Shop\n  config:\n    title: red"), "Shop");
    assert_eq!(name("config:\n  title: red"), "");
}
