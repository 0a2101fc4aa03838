//! Tests of EDN parsing and equality against the rules and examples of the specification.

use super::*;

fn edn(text: &str) -> Edn {
    let mut parser = Parser::new(text, 0);
    let value = parser.value().unwrap_or_else(|why| panic!("{text}: {why}"));
    assert_eq!(parser.at, text.len(), "{text}");
    value
}

fn map(text: &str) -> Edn {
    Parser::new(text, 0).map_of_either().unwrap_or_else(|why| panic!("{text}: {why}"))
}

#[test]
fn edn_literals_are_equal_exactly_when_they_denote_the_same_value() {
    let classes: &[&[&str]] = &[
        &["nil"],
        &["\"\""],
        &["[]", "()", "[#_1]", "[ ; ]\n]"],
        &["{}"],
        &["#{}"],
        &["0", "-0", "+0", "0N"],
        &["1", "1N", "+1", "#_2 1", "#_ #_ 2 3 1", "; 2\n1"],
        &["1.0", "1.00", "10e-1", "1E0"],
        &["1M", "1.0M"],
        &["\"1\"", "\"\\u0031\""],
        &[":1"],
        &["\\1", "\\u0031"],
        &["\\newline", "\\u000a"],
        &["\\]"],
        &["a"],
        &[":a"],
        &["\"a\""],
        &["\":a\""],
        &[":a->b"],
        &["true"],
        &["\"true\""],
        &["\"a\nb\"", "\"a\\nb\""],
        &["\"😀\"", "\"\\ud83d\\ude00\""],
        &["123456789012345678901234567890", "123456789012345678901234567890N"],
        &["123456789012345678901234567891"],
        &["[1 2]", "(1 2)", "[1,2]", "[1 #_[3 4] 2]"],
        &["[2 1]"],
        &["[[1 2]]"],
        &["[1 [2]]"],
        &["#{1 2}", "#{2 1}"],
        &["{1 2}"],
        &["{:a 1 :b [2]}", "{:b (2), :a 1N}", "{:a 1 ; }\n :b #_3 [2]}"],
        &["{:x/a 1}", "#:x{:a 1}"],
        &["#p.Point{:a 1 :b 2}", "#p.Point {:b 2 :a 1}"],
        &["#q.Point{:a 1 :b 2}"],
        &["#uuid \"F81D4FAE-7DEC-11D0-A765-00A0C91E6BF6\"", "#uuid \"f81d4fae-7dec-11d0-a765-00a0c91e6bf6\""],
        &["#inst \"1985-04-12T23:20:50.52Z\"", "#inst \"1985-04-13T01:20:50.520+02:00\""],
        &["[:not (= 1 2) (> a b) ##Inf #'a/b #\"\\d\" 1/2 #<Thing 3>]"],
    ];
    let all =
        || classes.iter().enumerate().flat_map(|(class, texts)| texts.iter().map(move |it| (class, *it)));
    for (class, text) in all() {
        for (other_class, other) in all() {
            assert_eq!(edn(text) == edn(other), class == other_class, "{text} and {other}");
            assert_eq!(
                edn(text).to_string() == edn(other).to_string(),
                class == other_class,
                "{text} and {other}"
            );
        }
    }
}

#[test]
fn json_equality_ignores_number_format_and_key_order() {
    let expected = map(r#"{"a" 100 "b" [nil true "x"]}"#);
    for text in [
        r#"{"b":[null,true,"x"],"a":1e2}"#,
        "{'a': 100.0, 'b': [None, True, 'x']}",
        "{a: 100, b: [null, true, 'x']}",
    ] {
        assert_eq!(map(text), expected, "{text}");
    }
}

#[test]
fn malformed_or_too_deeply_nested_input_is_rejected() {
    let deep = ["[".repeat(100_000), "#_".repeat(100_000), "#a ".repeat(100_000)];
    let plain = ["", "[1", "[1}", "{:a}", "{:a 1 :a 2}", "\"a", "\"\\q\"", "\"\\ud83d\"", "#_1", "\\nothing"];
    for text in plain.into_iter().chain(deep.iter().map(String::as_str)) {
        assert!(Parser::new(text, 0).value().is_err(), "{text:.20}");
    }
}
