//! Tests how a failed `assert_eq!` describes the difference between its operands.

use lightcone_interpreter::Program;

const ITEMS: &str = r##"use std::collections::*;
    #[derive(Debug, PartialEq)] struct Entry { term: u8, votes: Option<BTreeSet<u8>> }
    #[derive(Debug)] struct Loose(u8, u8);
    impl PartialEq for Loose { fn eq(&self, other: &Self) -> bool { println!("eq"); self.1 == other.1 } }
    #[derive(PartialEq)] struct Id(u8);
    impl std::fmt::Debug for Id {
        fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result { write!(f, "#{}", self.0) }
    }
    fn entry(term: u8, vote: u8) -> Entry { Entry { term, votes: Some([0, vote].into()) } }
    fn long(end: char) -> String { format!("{:é>500}", end) }"##;

fn asserting(sides: &str) -> Program {
    Program::read(&format!("{ITEMS} fn f() {{ assert_eq!({sides}); }}")).expect(sides)
}

#[test]
fn failed_assert_eq_reports_where_the_two_values_first_differ() {
    let at = |path: &str, left: &str, right: &str| {
        format!("the sides first differ at `{path}`: {left} on the left, {right} on the right")
    };
    for (sides, expected) in [
        ("1, 2", String::new()),
        ("Some(1), None", String::new()),
        ("vec![0; 5000], vec![0; 5001], \"{} logs\", 2", at("[5000]", "nothing", "0")),
        ("&[9, 1, 2][1..], [1, 3]", at("[1]", "2", "3")),
        ("[entry(1, 1), entry(2, 1)], [entry(1, 1), entry(3, 2)]", at("[1].term", "2", "3")),
        ("entry(1, 2), entry(1, 1)", "only the right side has 1 in `.votes`".to_owned()),
        ("HashSet::from(['a', 'b']), HashSet::from(['a'])", "only the left side has 'b'".to_owned()),
        (
            "HashMap::from([(\"a\", 1), (\"b\", 2)]), HashMap::from([(\"a\", 1), (\"b\", 3)])",
            at("[\"b\"]", "2", "3"),
        ),
        ("BTreeMap::from([(1, 5), (2, 6)]), BTreeMap::from([(2, 6)])", at("[1]", "5", "nothing")),
        ("(1, long('a')), (1, long('b'))", at(".1[998..]", "\"a\"", "\"b\"")),
        ("[Some(long('a'))], [None]", at("[0]", &format!("Some(\"{}…", "é".repeat(34)), "None")),
        ("[f64::NAN], [f64::NAN]", at("[0]", "NaN", "NaN")),
        ("[Loose(1, 0), Loose(1, 1)], [Loose(2, 0), Loose(2, 2)]", at("[1]", "Loose(1, 1)", "Loose(2, 2)")),
        ("[Id(1)], [Id(2)]", at("[0]", "#1", "#2")),
    ] {
        assert_eq!(asserting(sides).call("f", None, &mut []).expect_err(sides).help, expected, "{sides}");
    }
}

#[test]
fn explaining_a_failed_assert_eq_has_no_side_effects() {
    let run = |name: &str, second: u8| {
        let program =
            Program::read(&format!("{ITEMS} fn f() {{ {name}!([Loose(1, 1)], [Loose(1, {second})]); }}"))
                .expect("it is valid");
        (program.call("f", None, &mut []).is_err(), program.spent(), program.take_printed())
    };
    assert_eq!(run("assert_eq", 2), run("assert_ne", 1));
}
