//! Reads the failure messages of a lesson program's checks, which say what those checks are about.

use lightcone_words::say;

/// Quotes the messages of the assertions in the function `name` of `program`, such as `“debited twice” or “never
/// debited”`. Returns `None` if there is no such function, or if one of its assertions has no fixed message. One with
/// placeholders makes no sense without their values.
pub(super) fn failures(program: &str, name: &str) -> Option<String> {
    let (_, rest) = program.split_once(&format!("fn {name}("))?;
    let mut all = None;
    for assertion in rest.split("\n}").next()?.split(" assert").skip(1) {
        let failure = format!("“{}”", message(assertion).filter(|text| !text.contains('{'))?);
        all = Some(match all {
            Some(earlier) => say!("said.either-failure", earlier, failure),
            None => failure,
        });
    }
    all
}

/// Returns the last string literal that is an argument of the macro call at the start of `call`.
fn message(call: &str) -> Option<&str> {
    let (mut pieces, mut found) = (call.split('"'), None);
    while let Some(code) = pieces.next()
        && !code.contains(");")
        && let Some(literal) = pieces.next()
    {
        if code.trim_end().ends_with(',') {
            found = Some(literal.trim_end_matches('.'));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::failures;

    const PROGRAM: &str = r#"
fn always(nodes: &[Node]) {
    assert!(nodes[0].state != "down", "debited twice");
    assert!(
        balance >= 70,
        "Ann has too little left."
    );
}

fn check(nodes: &[Node]) {
    assert!(own == real, "{real} leads, but {own} is the leader for {name}.");
}

fn at_end(nodes: &[Node]) {
    assert!(nodes[0].state == "up");
}
"#;

    #[test]
    fn quotes_every_message_of_a_check_or_none() {
        assert_eq!(
            failures(PROGRAM, "always").as_deref(),
            Some("“debited twice” or “Ann has too little left”")
        );
        assert_eq!(["at_end", "check", "missing"].map(|name| failures(PROGRAM, name)), [None, None, None]);
    }
}
